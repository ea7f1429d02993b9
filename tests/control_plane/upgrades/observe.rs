//! Runs the real upgrade, and finds the harm that it does. It uses no code of the product.

use std::collections::{BTreeMap, BTreeSet};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{has_condition, str_at};

use super::derive::Upgrade;
use super::release::Release;

pub const INSTALL_TIME: Duration = Duration::from_secs(40);

/// The time for a rollout that is known to finish.
pub const MAX_ROLLOUT_TIME: Duration = Duration::from_secs(120);

/// The time after which a rollout counts as stalled. One takes about three seconds.
const ROLLOUT_TIME: Duration = Duration::from_secs(20);

/// The time after which something that clients lack counts as lost.
const SETTLING_TIME: Duration = Duration::from_secs(8);

/// Kinds that are in use even if no other object names them, and even if they are created again.
const ALWAYS_IN_USE: [&str; 8] = [
    "CustomResourceDefinition",
    "DaemonSet",
    "Deployment",
    "Namespace",
    "PersistentVolumeClaim",
    "Service",
    "ServiceAccount",
    "StatefulSet",
];

#[derive(Debug, PartialEq)]
pub enum Outcome {
    Fails(String),
    Deletes(String),
    /// A stall, an outage, or pods that cannot start.
    Disrupts(String),
    /// Clients lose something, although all rollouts finish.
    CutsOff(String),
    Harmless,
}

impl Release<'_> {
    fn workloads(&self) -> Vec<Value> {
        let path = |plural| format!("/apis/apps/v1/namespaces/{}/{plural}", self.namespace);
        let lists = ["deployments", "statefulsets", "daemonsets"]
            .map(|it| self.api.get(&path(it)).unwrap());
        lists.iter().flat_map(|it| it["items"].as_array().unwrap().clone()).collect()
    }

    /// Counts the Ready pods by the label `app`.
    fn ready_pods(&self) -> BTreeMap<String, usize> {
        let mut counts = BTreeMap::new();
        for pod in self.api.list(&format!("/api/v1/namespaces/{}/pods", self.namespace)) {
            if has_condition(&pod, "Ready") && pod["metadata"]["deletionTimestamp"].is_null() {
                *counts.entry(str_at(&pod, "/metadata/labels/app").to_owned()).or_default() += 1;
            }
        }
        counts.remove("");
        counts
    }

    /// Returns the live object of a manifest, unless it is gone or being deleted.
    fn live(&self, manifest: &Value) -> Option<Value> {
        let mut object = self.resolve(manifest);
        object["metadata"]["namespace"] = self.namespace.as_str().into();
        let path = self.api.collection_path(&object).ok()?;
        let live = self.api.get(&format!("{path}/{}", str_at(&object, "/metadata/name"))).ok()?;
        live["metadata"]["deletionTimestamp"].is_null().then_some(live)
    }
}

fn is_rolled_out(workload: &Value) -> bool {
    let count = |field: &str| workload["status"][field].as_u64().unwrap_or(0);
    let (wanted, fields) = match workload["spec"]["replicas"].as_u64() {
        Some(replicas) => (replicas, ["updatedReplicas", "readyReplicas", "replicas"]),
        None => (
            count("desiredNumberScheduled"),
            ["updatedNumberScheduled", "numberReady", "currentNumberScheduled"],
        ),
    };
    workload["status"]["observedGeneration"] == workload["metadata"]["generation"]
        && fields.iter().all(|it| count(it) == wanted)
}

/// Waits until all workloads are rolled out, and calls `sample` meanwhile.
fn watch_rollouts(release: &Release<'_>, limit: Duration, mut sample: impl FnMut()) -> bool {
    let start = Instant::now();
    while start.elapsed() < limit {
        let is_done = release.workloads().iter().all(is_rolled_out);
        sample();
        if is_done {
            return true;
        }
        thread::sleep(Duration::from_millis(200));
    }
    false
}

pub fn settles(release: &Release<'_>, limit: Duration) -> bool {
    watch_rollouts(release, limit, || {})
}

/// Returns the values of all fields with one of these names.
fn values_of<'a>(value: &'a Value, names: &[&str]) -> Vec<&'a Value> {
    let fields = value.as_object().into_iter().flatten();
    let own = fields.clone().filter(|(name, _)| names.contains(&name.as_str())).map(|(_, it)| it);
    let children = fields.map(|(_, it)| it).chain(value.as_array().into_iter().flatten());
    own.chain(children.flat_map(|it| values_of(it, names))).collect()
}

fn is_in_use(object: &Value, is_gone: bool, remaining: &[Value]) -> bool {
    let name = &object["metadata"]["name"];
    let is_named = remaining
        .iter()
        .filter(|it| it["kind"] != object["kind"])
        .any(|other| values_of(other, &["name", "priorityClassName"]).contains(&name));
    // Helm creates a renamed binding before it deletes the old one, so no permission is ever lost.
    let is_renamed = remaining.iter().any(|other| {
        ["kind", "roleRef", "subjects"].iter().all(|field| other[field] == object[field])
    });
    let kind = str_at(object, "/kind");
    ALWAYS_IN_USE.contains(&kind)
        || is_gone && (is_named || kind == "Ingress" || kind == "RoleBinding" && !is_renamed)
}

/// Upgrades the release.
pub fn upgrade(
    release: &Release<'_>,
    upgrade: &Upgrade,
    run_helm: impl FnOnce() -> std::process::Output + Send,
) -> Outcome {
    let installed =
        Vec::from_iter(upgrade.before.iter().filter_map(|it| Some((it, release.live(it)?))));
    let image = |objects: &[Value]| {
        let web = objects.iter().find(|object| object["metadata"]["name"] == "web");
        web.map(|web| str_at(web, "/spec/template/spec/containers/0/image").to_owned())
    };
    let keeps_image = image(&upgrade.before) == image(&upgrade.after);
    let offered = release.offers(keeps_image);
    let (before, mut down) = (release.ready_pods(), BTreeSet::new());
    let mut sample = || {
        let now = release.ready_pods();
        down.extend(before.keys().filter(|it| !now.contains_key(*it)).cloned());
    };
    let output = thread::scope(|scope| {
        let helm = scope.spawn(run_helm);
        while !helm.is_finished() {
            sample();
            thread::sleep(Duration::from_millis(100));
        }
        helm.join().unwrap()
    });
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        return Outcome::Fails(
            errors.split_once("Error: ").map_or(&*errors, |it| it.1).chars().take(300).collect(),
        );
    }
    for (manifest, old) in &installed {
        let new = release.live(manifest);
        let is_replaced =
            new.as_ref().is_none_or(|it| it["metadata"]["uid"] != old["metadata"]["uid"]);
        if is_replaced && is_in_use(manifest, new.is_none(), &upgrade.after) {
            return Outcome::Deletes(format!(
                "{} {}",
                manifest["kind"], manifest["metadata"]["name"]
            ));
        }
    }
    let limit = if upgrade.finishes { MAX_ROLLOUT_TIME } else { ROLLOUT_TIME };
    let finishes = watch_rollouts(release, limit, sample);
    let disruption = (!finishes).then(|| "a rollout stalls".to_owned());
    let disruption = disruption
        .or_else(|| down.first().map(|it| format!("{it} has no Ready pod")))
        .or_else(|| lost_replicas(release, upgrade, &before))
        .or_else(|| missing_config(release))
        .or_else(|| broken_service(release));
    if let Some(disruption) = disruption {
        return Outcome::Disrupts(disruption);
    }

    // The status of a PDB follows its pods with a delay.
    let start = Instant::now();
    loop {
        match offered.difference(&release.offers(keeps_image)).next() {
            None => return Outcome::Harmless,
            Some(lost) if start.elapsed() > SETTLING_TIME => return Outcome::CutsOff(lost.clone()),
            Some(_) => thread::sleep(Duration::from_secs(1)),
        }
    }
}

/// Finds a workload that has fewer pods, although its manifest does not name a number.
fn lost_replicas(
    release: &Release<'_>,
    upgrade: &Upgrade,
    before: &BTreeMap<String, usize>,
) -> Option<String> {
    let now = release.ready_pods();
    let omits = |name: &str| {
        upgrade
            .after
            .iter()
            .any(|it| it["metadata"]["name"] == name && it["spec"]["replicas"].is_null())
    };
    let lost = before.iter().find(|(name, count)| now.get(*name) < Some(count) && omits(name));
    lost.map(|(name, _)| format!("{name} loses replicas"))
}

/// The simulated kubelets start a pod even if its Secret or ConfigMap is missing.
fn missing_config(release: &Release<'_>) -> Option<String> {
    let workloads =
        Value::from_iter(release.workloads().into_iter().map(|mut it| it["spec"].take()));
    [("configMap", "configmaps"), ("secretKeyRef", "secrets")].into_iter().find_map(
        |(field, plural)| {
            let missing = values_of(&workloads, &[field]).into_iter().find(|it| {
                let path = format!(
                    "/api/v1/namespaces/{}/{plural}/{}",
                    release.namespace,
                    str_at(it, "/name")
                );
                !release.api.get(&path).is_ok_and(|found| {
                    it["key"].as_str().is_none_or(|key| !found["data"][key].is_null())
                })
            });
            missing.map(|it| format!("a pod lacks {field} {it}"))
        },
    )
}

/// Finds out whether the webhook, which the Service `front` leads to, still answers.
fn broken_service(release: &Release<'_>) -> Option<String> {
    let namespace = &release.namespace;
    let widget = json!({"apiVersion": format!("{namespace}.example.com/v1"), "kind": "Widget", "metadata": {"name": "probe"}});
    let path =
        format!("/apis/{namespace}.example.com/v1/namespaces/{namespace}/widgets?dryRun=All");
    // The endpoints follow a change of the Service with a delay.
    thread::sleep(Duration::from_millis(500));
    let fails = || release.api.post(&path, &widget).is_err_and(|it| it.code == 500);
    (fails() && fails()).then(|| "the webhook does not answer".to_owned())
}
