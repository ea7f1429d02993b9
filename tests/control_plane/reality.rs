//! Runs the real `kubectl drain` and records what it does.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, has_condition, namespace, str_at};
use crate::cluster::Cluster;
use crate::gpustack;
use crate::kubelet;
use crate::kueue;
use crate::load;
use crate::observed::{self, Fate, NodeReality, PodReality, ProbeReality, Reality, Replacements};
use crate::settling;
use crate::state::{Drain, Kueue, Probe, State};

/// kubectl retries a rejected eviction every 5 s. This covers two retries plus a margin.
const QUIET_PERIOD: Duration = Duration::from_secs(12);
const DEADLINE: Duration = Duration::from_secs(120);
/// A Job replaces failed pods after 10 s, then 20, then 40.
const JOB_BACKOFF: Duration = Duration::from_secs(45);

/// Returns how long the cluster must be unchanged to count as settled. That is longer if a Job may
/// still create pods, or a real Kueue is starting.
fn settle_period(api: &Api, state: &State, missing_before: &BTreeMap<String, usize>) -> Duration {
    if state.kueue == Kueue::Real {
        return kueue::STARTUP_TIMEOUT;
    }
    let late = |(key, count): &(String, usize)| {
        key.starts_with("Job/") && missing_before.get(key).copied().unwrap_or(0) < *count
    };
    if settling::missing_pods(api).iter().any(late) { JOB_BACKOFF } else { QUIET_PERIOD }
}

/// Runs the drain, waits for the cluster to settle, and returns what was observed.
pub fn observe(cluster: &Cluster, api: &Api, state: &State, drain: &Drain) -> Reality {
    let before = api.list("/api/v1/pods");
    let sets = api.list("/apis/apps/v1/replicasets");
    let missing_before: BTreeMap<String, usize> = settling::missing_pods(api).into_iter().collect();
    let leaders = drained_leaders(api, state, drain, &before, &sets);
    let stop = Arc::new(AtomicBool::new(false));
    let probes: Vec<JoinHandle<ProbeReality>> =
        state.probe.iter().map(|probe| start_probe(&cluster.kubeconfig, probe, &stop)).collect();

    let (ended, output, late_output) = run_drain(cluster, api, state, drain, &missing_before);
    let quiet_period = settle_period(api, state, &missing_before);
    settling::settle_without_backoff(api, quiet_period, Duration::from_secs(60), || {
        has_recovered(api, &missing_before)
    });
    stop.store(true, Ordering::Relaxed);

    let after = api.list("/api/v1/pods");
    let sets_after = api.list("/apis/apps/v1/replicasets");
    let pods = before
        .iter()
        .filter(|pod| drain.nodes.iter().any(|node| str_at(pod, "/spec/nodeName") == node))
        .map(|pod| PodReality {
            namespace: namespace(pod).to_owned(),
            name: str_at(pod, "/metadata/name").to_owned(),
            node: str_at(pod, "/spec/nodeName").to_owned(),
            workload: observed::workload_key(pod, &sets),
            fate: pod_fate(pod, &after),
            ending: pod["metadata"]["deletionTimestamp"].is_string(),
        })
        .collect();
    let per_node = parse_node_outcomes(drain, ended, &output);
    let (ready_before, ready_after) =
        (count_ready(&before, &sets), count_ready(&after, &sets_after));
    let fewer = |least: usize| workloads_below(&ready_before, &ready_after, least);
    let (outcome, short) = (overall_outcome(&per_node).to_owned(), fewer(usize::MAX));
    let budgets = exhausted_budgets(&api.list("/apis/policy/v1/poddisruptionbudgets"));
    let replacements = observe_replacements(api, &before, &after, &sets_after, &missing_before);
    let after_uncordon = (!short.is_empty()).then(|| {
        uncordon(cluster, api, drain);
        let ready = count_ready(&api.list("/api/v1/pods"), &api.list("/apis/apps/v1/replicasets"));
        let count = |workload: &String| ready.get(workload).copied().unwrap_or(0);
        short.iter().map(|workload| (workload.clone(), count(workload))).collect()
    });
    Reality {
        nodes: drain.nodes.clone(),
        flags: drain.flags.clone(),
        outcome,
        per_node,
        pods,
        replacements,
        short,
        without_ready: fewer(1),
        leaders: Some(leaders),
        after_uncordon,
        exhausted_budgets: budgets,
        probes: probes.into_iter().map(|probe| probe.join().expect("a probe")).collect(),
        retried: (!ended).then(|| retried_pods(&late_output)),
        kubectl: unique_lines(&output),
    }
}

/// Returns the workloads that have fewer Ready pods than before, and fewer than `least`.
fn workloads_below(
    ready_before: &BTreeMap<String, usize>,
    ready_after: &BTreeMap<String, usize>,
    least: usize,
) -> BTreeSet<String> {
    let fell = |(workload, count): &(&String, &usize)| {
        ready_after.get(*workload).copied().unwrap_or(0) < *(*count).min(&least)
    };
    ready_before.iter().filter(fell).map(|(workload, _)| workload.clone()).collect()
}

/// Returns whether every pod and APIService that can come back after the drain has done so.
fn has_recovered(api: &Api, missing_before: &BTreeMap<String, usize>) -> bool {
    // An APIService becomes Available only a few seconds after its backend is back.
    settling::api_services_available(api)
        && gpustack::all_recreated()
        && !api.list_cached("/api/v1/pods").iter().any(|pod| is_starting(pod))
        && settling::missing_pods(api)
            .iter()
            .all(|(key, count)| missing_before.get(key).copied().unwrap_or(0) >= *count)
}

/// Returns whether a pod is active and bound but not Ready yet, and is neither crashing nor
/// annotated as never Ready.
fn is_starting(pod: &Value) -> bool {
    let annotated = pod["metadata"]["annotations"]["test.gpustack-ha/never-ready"].is_string();
    settling::is_active(pod)
        && !str_at(pod, "/spec/nodeName").is_empty()
        && !has_condition(pod, "Ready")
        && !annotated
        && !is_crashing(pod)
}

/// Uncordons the drained nodes and waits for the pods that can run on them.
fn uncordon(cluster: &Cluster, api: &Api, drain: &Drain) {
    let arguments: Vec<String> =
        std::iter::once("uncordon".to_owned()).chain(drain.nodes.iter().cloned()).collect();
    cluster.run_kubectl(&arguments);
    let ready = |pod: &Value| !settling::is_active(pod) || has_condition(pod, "Ready");
    let complete = || {
        api.list_cached("/api/v1/pods").iter().all(|pod| ready(pod))
            && settling::missing_pods(api).is_empty()
    };
    settling::settle_without_backoff(api, QUIET_PERIOD, Duration::from_secs(60), complete);
}

/// Returns whether `kubectl drain --dry-run=server` succeeds within 8 s. Like a real drain, it
/// retries rejected evictions.
pub fn dry_run_succeeds(cluster: &Cluster, drain: &Drain) -> bool {
    let arguments =
        ["drain"].into_iter().chain(drain.nodes.iter().chain(&drain.flags).map(String::as_str));
    let arguments: Vec<String> =
        arguments.chain(["--dry-run=server", "--timeout=8s"]).map(str::to_owned).collect();
    cluster.run_kubectl(&arguments).status.success()
}

/// Runs the drain. Returns whether kubectl exited by itself, its output, and the part of the output
/// that followed the last change in the cluster.
fn run_drain(
    cluster: &Cluster,
    api: &Api,
    state: &State,
    drain: &Drain,
    missing_before: &BTreeMap<String, usize>,
) -> (bool, String, String) {
    let log = cluster.file_path("drain.log");
    let log_file = File::create(&log).expect("a log");
    let arguments: Vec<String> = ["drain".to_owned()]
        .into_iter()
        .chain(drain.nodes.iter().cloned())
        .chain(drain.flags.iter().cloned())
        .collect();
    let mut command = cluster.kubectl(&arguments);
    let mut child = command
        .stdout(log_file.try_clone().expect("a log"))
        .stderr(log_file)
        .spawn()
        .expect("kubectl");
    let start = Instant::now();
    let mut since = start;
    let read_log = || fs::read_to_string(&log).unwrap_or_default();
    let mut length_at_last_change = 0;
    let deadline = DEADLINE + timeout(drain);
    let ended = loop {
        if child.try_wait().expect("kubectl").is_some() {
            break true;
        }
        let changed = settling::last_changed(api);
        if changed > since {
            since = changed;
            length_at_last_change = read_log().len();
        }
        let quiet = QUIET_PERIOD + timeout(drain);
        let is_quiet =
            since.elapsed() > quiet && since.elapsed() > settle_period(api, state, missing_before);
        if start.elapsed() > deadline || is_quiet && !settling::skip_backoff(api) {
            child.kill().expect("kubectl");
            child.wait().expect("kubectl");
            break false;
        }
        std::thread::sleep(Duration::from_millis(500));
    };
    let output = read_log();
    let late_output = output.get(length_at_last_change..).unwrap_or_default().to_owned();
    (ended, output, late_output)
}

/// Counts the Ready pods of each workload.
fn count_ready(pods: &[Value], sets: &[Value]) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for pod in pods.iter().filter(|pod| settling::is_active(pod) && has_condition(pod, "Ready")) {
        *counts.entry(observed::workload_key(pod, sets)).or_default() += 1;
    }
    counts
}

/// Returns the state's Leases whose holder is on a drained node, each with that pod. A holder
/// identity names either the pod or its node.
fn drained_leaders(
    api: &Api,
    state: &State,
    drain: &Drain,
    pods: &[Value],
    sets: &[Value],
) -> BTreeMap<String, String> {
    let leases = api.list("/apis/coordination.k8s.io/v1/leases");
    state
        .objects
        .iter()
        .filter(|object| object["kind"] == "Lease")
        .filter_map(|stated| drained_leader(stated, &leases, drain, pods, sets))
        .collect()
}

/// Returns the names of one of the state's Leases and of its holder, if that is on a drained node.
fn drained_leader(
    stated: &Value,
    leases: &[Value],
    drain: &Drain,
    pods: &[Value],
    sets: &[Value],
) -> Option<(String, String)> {
    let workload = stated["metadata"]["annotations"].get(load::HOLDER_ANNOTATION)?;
    let same = |lease: &&Value| {
        namespace(lease) == namespace(stated)
            && lease["metadata"]["name"] == stated["metadata"]["name"]
    };
    let identity = str_at(leases.iter().find(same)?, "/spec/holderIdentity");
    let is_drained =
        |pod: &&Value| drain.nodes.iter().any(|node| node == str_at(pod, "/spec/nodeName"));
    let named =
        pods.iter().filter(is_drained).filter(|pod| holds_lease(pod, identity, workload, sets));
    // Two pods on one node share its name. The one that crashes on their port holds no Lease.
    let holder = named.min_by_key(|pod| {
        let statuses = pod["status"]["containerStatuses"].as_array().into_iter().flatten();
        statuses.filter_map(|status| status["restartCount"].as_u64()).sum::<u64>()
    })?;
    let lease = format!("{}/{}", namespace(stated), str_at(stated, "/metadata/name"));
    Some((lease, str_at(holder, "/metadata/name").to_owned()))
}

fn holds_lease(pod: &Value, identity: &str, workload: &Value, sets: &[Value]) -> bool {
    let (name, node) = (str_at(pod, "/metadata/name"), str_at(pod, "/spec/nodeName"));
    (identity_names(identity, name) || identity_names(identity, node))
        && *workload == observed::workload_key(pod, sets)
}

/// Returns whether a Lease's holder identity is `name`, with or without a suffix after `_`.
fn identity_names(identity: &str, name: &str) -> bool {
    identity.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('_'))
}

fn exhausted_budgets(budgets: &[Value]) -> BTreeSet<String> {
    let none_left = |budget: &&Value| {
        budget["status"]["expectedPods"] != 0 && budget["status"]["disruptionsAllowed"] == 0
    };
    let name =
        |budget: &Value| format!("{}/{}", namespace(budget), str_at(budget, "/metadata/name"));
    budgets.iter().filter(none_left).map(name).collect()
}

/// Extracts the pods from lines like `error when evicting pods/"web-1" -n "app" (will retry after
/// 5s): …`.
fn retried_pods(output: &str) -> BTreeSet<String> {
    output.lines().filter_map(retried_pod).collect()
}

fn retried_pod(line: &str) -> Option<String> {
    let mut quoted = line.strip_prefix("error when evicting pods/")?.split('"').skip(1).step_by(2);
    let (name, namespace) = (quoted.next()?, quoted.next()?);
    line.contains("(will retry").then(|| format!("{namespace}/{name}"))
}

/// Returns the time after which kubectl gives up on a node or skips Terminating pods, even if
/// nothing changes.
fn timeout(drain: &Drain) -> Duration {
    let flag = |name: &str| drain.flags.iter().find_map(|flag| flag.strip_prefix(name));
    let seconds = |text: &str| text.strip_suffix('s').unwrap_or(text).parse().unwrap_or(0);
    let stated = flag("--timeout=").map_or(0, seconds);
    // This timeout starts at the end of the grace period.
    let skip = flag("--skip-wait-for-delete-timeout=").map_or(0, |text| seconds(text) + 32);
    Duration::from_secs(stated + skip)
}

fn pod_fate(pod: &Value, after: &[Value]) -> Fate {
    match after.iter().find(|other| other["metadata"]["uid"] == pod["metadata"]["uid"]) {
        None => Fate::Gone,
        Some(other) if other["metadata"]["deletionTimestamp"].is_string() => Fate::Terminating,
        Some(_) => Fate::Kept,
    }
}

/// Parses kubectl's output into the outcome of each node.
fn parse_node_outcomes(drain: &Drain, ended: bool, output: &str) -> Vec<NodeReality> {
    let mut hanging = !ended;
    drain
        .nodes
        .iter()
        .map(|node| {
            let failure = output
                .lines()
                .find(|line| line.contains(&format!("unable to drain node \"{node}\"")));
            let outcome = if output.contains(&format!("node/{node} drained")) {
                "finishes"
            } else if let Some(failure) = failure {
                if failure.contains("cannot delete") { "refused" } else { "fails" }
            } else if std::mem::take(&mut hanging) {
                "hangs"
            } else if ended {
                "fails"
            } else {
                "not-reached"
            };
            NodeReality { node: node.clone(), outcome: outcome.to_owned() }
        })
        .collect()
}

fn overall_outcome(nodes: &[NodeReality]) -> &'static str {
    ["hangs", "fails", "refused"]
        .into_iter()
        .find(|outcome| nodes.iter().any(|node| node.outcome == *outcome))
        .unwrap_or("finishes")
}

fn is_crashing(pod: &Value) -> bool {
    pod["status"]["containerStatuses"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|container| container["state"]["waiting"]["reason"] == "CrashLoopBackOff")
}

fn observe_replacements(
    api: &Api,
    before: &[Value],
    after: &[Value],
    sets: &[Value],
    missing_before: &BTreeMap<String, usize>,
) -> BTreeMap<String, Replacements> {
    let old: BTreeSet<&str> = before.iter().map(|pod| str_at(pod, "/metadata/uid")).collect();
    let mut replacements: BTreeMap<String, Replacements> = BTreeMap::new();
    for pod in after
        .iter()
        .filter(|pod| !old.contains(str_at(pod, "/metadata/uid")) && settling::is_active(pod))
    {
        let entry = replacements.entry(observed::workload_key(pod, sets)).or_default();
        let node = str_at(pod, "/spec/nodeName").to_owned();
        if node.is_empty()
            && pod["spec"]["schedulingGates"].as_array().is_some_and(|gates| !gates.is_empty())
        {
            entry.gated += 1;
        } else if node.is_empty() {
            entry.pending += 1;
        } else if is_crashing(pod) {
            entry.crash_looping.push(node);
        } else if has_condition(pod, "Ready") {
            entry.landed.push(node);
        } else {
            entry.never_ready.push(node);
        }
    }
    let missing: BTreeMap<String, usize> = settling::missing_pods(api).into_iter().collect();
    for (key, count) in &missing {
        let new = count.saturating_sub(missing_before.get(key).copied().unwrap_or(0));
        if new > 0 {
            replacements.entry(key.clone()).or_default().not_created = new;
        }
    }
    // Pods that were already missing, for example during a Job's backoff, are not replacements for
    // this drain.
    for (key, before) in missing_before {
        let made = before.saturating_sub(missing.get(key).copied().unwrap_or(0));
        if let Some(entry) = replacements.get_mut(key) {
            let landed = made.min(entry.landed.len());
            entry.landed.truncate(entry.landed.len() - landed);
            entry.pending = entry.pending.saturating_sub(made - landed);
        }
    }
    for pod in after.iter().filter(|pod| cannot_run(pod)) {
        let entry = replacements.entry(observed::workload_key(pod, sets)).or_default();
        entry.not_running.insert(str_at(pod, "/spec/nodeName").to_owned());
        (entry.never_ready, entry.not_created) = (Vec::new(), 0);
    }
    replacements
}

/// Returns whether the kubelet rejected a pod, or cannot mount its volumes.
fn cannot_run(pod: &Value) -> bool {
    [str_at(pod, "/status/reason"), str_at(pod, "/status/containerStatuses/0/state/waiting/reason")]
        .iter()
        .any(|reason| kubelet::NOT_RUNNING_REASONS.contains(reason))
}

/// Returns the non-empty lines in order, without duplicates.
fn unique_lines(output: &str) -> Vec<String> {
    let mut seen = BTreeSet::new();
    output
        .lines()
        .filter(|line| !line.trim().is_empty() && seen.insert(*line))
        .map(str::to_owned)
        .collect()
}

/// Starts a thread that sends the probe every 100 ms until `stop` is set. Returns after the first
/// response.
fn start_probe(
    kubeconfig: &Path,
    probe: &Probe,
    stop: &Arc<AtomicBool>,
) -> JoinHandle<ProbeReality> {
    let (what, name) = match probe {
        Probe::Webhook { name, .. } => ("webhook", name.clone()),
        Probe::Apiservice(name) => ("apiservice", name.clone()),
    };
    let (path, body) = match probe {
        Probe::Webhook { namespace, labels, .. } => (
            format!("/api/v1/namespaces/{namespace}/pods?dryRun=All"),
            Some(
                json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "probe-", "labels": labels},
                "spec": {"containers": [{"name": "probe", "image": "probe"}]}}),
            ),
        ),
        Probe::Apiservice(name) => {
            let (version, group) = name.split_once('.').expect("version.group");
            (format!("/apis/{group}/{version}"), None)
        }
    };
    let (kubeconfig, stop) = (kubeconfig.to_owned(), Arc::clone(stop));
    let (ready, first) = std::sync::mpsc::channel();
    let thread = std::thread::spawn(move || {
        let api = Api::new(&kubeconfig);
        let refused = || probe_fails(&api, &path, body.as_ref());
        let mut seen = ProbeReality {
            what: what.to_owned(),
            name,
            before: refused(),
            refused_seconds: 0.0,
            at_end: false,
        };
        let _ = ready.send(());
        let mut failing_since: Option<Instant> = None;
        while !stop.load(Ordering::Relaxed) {
            seen.at_end = refused();
            failing_since = seen.at_end.then(|| failing_since.unwrap_or_else(Instant::now));
            if let Some(start) = failing_since {
                seen.refused_seconds = seen.refused_seconds.max(start.elapsed().as_secs_f64());
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        seen
    });
    let _ = first.recv_timeout(Duration::from_secs(10));
    thread
}

/// Sends a probe, and returns whether it failed because a webhook or an aggregated API is down.
fn probe_fails(api: &Api, path: &str, body: Option<&Value>) -> bool {
    match body.map_or_else(|| api.get(path), |body| api.post(path, body)) {
        Ok(_) => false,
        Err(error) => {
            error.message.contains("failed calling webhook")
                || (body.is_none() && error.code >= 500)
        }
    }
}
