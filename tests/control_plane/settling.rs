//! Waits for a cluster to settle.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, has_condition, namespace, str_at};
use crate::observed;

/// The lists that a drain affects. Leases and events are left out.
const WATCHED_PATHS: [&str; 7] = [
    "/api/v1/pods",
    "/api/v1/nodes",
    "/apis/policy/v1/poddisruptionbudgets",
    "/apis/discovery.k8s.io/v1/endpointslices",
    "/apis/apps/v1/replicasets",
    "/apis/apps/v1/statefulsets",
    "/apis/batch/v1/jobs",
];

/// The time in which the controllers react to a change.
const MIN_QUIET_PERIOD: Duration = Duration::from_secs(2);

/// Returns when any watched object last changed.
pub fn last_changed(api: &Api) -> Instant {
    api.last_changed(&WATCHED_PATHS)
}

/// Waits until nothing has changed for two seconds and `done` is true, or nothing has changed for
/// `quiet_period`, or `deadline` has passed.
pub fn settle(api: &Api, quiet_period: Duration, deadline: Duration, done: impl Fn() -> bool) {
    let start = Instant::now();
    while start.elapsed() < deadline {
        std::thread::sleep(Duration::from_millis(500));
        // An action just before this call may not have had an effect yet.
        let quiet_for = || last_changed(api).max(start).elapsed();
        if is_settled(quiet_period, quiet_for, &done) {
            return;
        }
    }
}

fn is_settled(
    quiet_period: Duration,
    quiet_for: impl Fn() -> Duration,
    done: impl Fn() -> bool,
) -> bool {
    if quiet_for() > quiet_period {
        return true;
    }
    // A pod may become Ready while `done` runs. Its endpoint then lags, so the time is read again.
    quiet_for() > MIN_QUIET_PERIOD && done() && quiet_for() > MIN_QUIET_PERIOD
}

pub fn selftest() -> Trial {
    Trial::test("selftest::a change during the last check delays settling", || {
        let (quiet_period, quiet_for) = (MIN_QUIET_PERIOD * 5, Cell::new(MIN_QUIET_PERIOD * 2));
        assert!(is_settled(quiet_period, || quiet_for.get(), || true));

        let done_just_now = || {
            quiet_for.set(Duration::ZERO);
            true
        };
        assert!(!is_settled(quiet_period, || quiet_for.get(), done_just_now));
        Ok(())
    })
}

/// Like [`settle`], but does not mistake a controller's backoff for a settled cluster.
pub fn settle_without_backoff(
    api: &Api,
    quiet_period: Duration,
    deadline: Duration,
    done: impl Fn() -> bool,
) {
    let start = Instant::now();
    settle(api, quiet_period, deadline, &done);
    while !done() && skip_backoff(api) {
        settle(api, quiet_period, deadline, &done);
        if start.elapsed() > deadline {
            return;
        }
    }
}

/// Makes the controllers that lack pods try again now, and returns whether that created a pod.
///
/// Each rejected pod doubles a controller's backoff, so a short outage of a webhook can delay the
/// next attempt by minutes (`pkg/controller/replicaset/replica_set.go`, processNextWorkItem). An
/// update of the object ends the wait.
pub fn skip_backoff(api: &Api) -> bool {
    let pod_uids = || {
        let pods = api.list_cached("/api/v1/pods");
        BTreeSet::from_iter(pods.iter().map(|pod| str_at(pod, "/metadata/uid").to_owned()))
    };
    let (before, mut is_retrying) = (pod_uids(), false);
    for resource in ["replicasets", "statefulsets"] {
        for owner in api.list_cached(&format!("/apis/apps/v1/{resource}")) {
            if owner["status"]["replicas"].as_u64() < owner["spec"]["replicas"].as_u64() {
                let (namespace, name) = (namespace(&owner), str_at(&owner, "/metadata/name"));
                let path = format!("/apis/apps/v1/namespaces/{namespace}/{resource}/{name}");
                let mark = json!({"test.gpustack-ha/retry": owner["metadata"]["resourceVersion"]});
                let patch = json!({"metadata": {"annotations": mark}});
                is_retrying |= api.merge_patch(&path, &patch).is_ok();
            }
        }
    }
    if is_retrying {
        std::thread::sleep(Duration::from_secs(2));
    }
    !pod_uids().is_subset(&before)
}

/// Returns whether every APIService is Available.
pub fn api_services_available(api: &Api) -> bool {
    api.list("/apis/apiregistration.k8s.io/v1/apiservices")
        .iter()
        .all(|service| has_condition(service, "Available"))
}

/// Returns the workloads that have fewer pods than desired, with the shortfall. A pod does not
/// count as missing while its controller waits for the old one to terminate.
pub fn missing_pods(api: &Api) -> Vec<(String, usize)> {
    let (pods, sets) =
        (api.list_cached("/api/v1/pods"), api.list_cached("/apis/apps/v1/replicasets"));
    let mut owned: BTreeMap<String, Vec<&Value>> = BTreeMap::new();
    for pod in &pods {
        owned.entry(observed::workload_key(pod, &sets)).or_default().push(pod);
    }
    let mut missing = Vec::new();
    for (kind, path) in [
        ("Deployment", "/apis/apps/v1/deployments"),
        ("ReplicaSet", "/apis/apps/v1/replicasets"),
        ("StatefulSet", "/apis/apps/v1/statefulsets"),
        ("Job", "/apis/batch/v1/jobs"),
    ] {
        for owner in api.list_cached(path) {
            let controlled = owner["metadata"]["ownerReferences"].is_array();
            if controlled {
                continue;
            }
            let key = format!("{kind}/{}/{}", namespace(&owner), str_at(&owner, "/metadata/name"));
            let own = owned.get(&key).into_iter().flatten();
            let existing =
                own.filter(|pod| is_active(pod) || delays_replacement(kind, &owner, pod)).count();
            let wanted = usize::try_from(desired_pods(kind, &owner)).unwrap_or_default();
            if wanted > existing {
                missing.push((key, wanted - existing));
            }
        }
    }
    missing
}

/// Returns whether the controller waits for an inactive pod before it replaces it. A StatefulSet
/// waits until the pod is deleted, and a Job with the policy `Failed` until it has finished.
fn delays_replacement(kind: &str, owner: &Value, pod: &Value) -> bool {
    match kind {
        "StatefulSet" => true,
        "Job" => owner["spec"]["podReplacementPolicy"] == "Failed" && !is_finished(pod),
        _ => false,
    }
}

fn desired_pods(kind: &str, owner: &Value) -> u64 {
    let number = |pointer: &str| owner.pointer(pointer).and_then(Value::as_u64);
    if kind != "Job" {
        return number("/spec/replicas").unwrap_or(1);
    }
    let finished =
        owner["status"]["conditions"].as_array().into_iter().flatten().any(|condition| {
            ["Complete", "Failed", "FailureTarget", "SuccessCriteriaMet"]
                .iter()
                .any(|kind| condition["type"] == *kind)
                && condition["status"] == "True"
        });
    let left = number("/spec/completions")
        .unwrap_or(1)
        .saturating_sub(number("/status/succeeded").unwrap_or(0));
    if finished { 0 } else { number("/spec/parallelism").unwrap_or(1).min(left) }
}

/// Returns whether the pod is neither finished nor terminating.
pub fn is_active(pod: &Value) -> bool {
    !pod["metadata"]["deletionTimestamp"].is_string() && !is_finished(pod)
}

fn is_finished(pod: &Value) -> bool {
    matches!(str_at(pod, "/status/phase"), "Succeeded" | "Failed")
}
