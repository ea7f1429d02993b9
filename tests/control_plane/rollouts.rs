//! Compares `rollout-preflight` with real, random rollouts.
//!
//! A trial predicts the change of each namespace, applies all changes at once, and records every
//! workload's Ready pods until nothing moves. Then it runs the printed fixes.

mod generate;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::api::{Api, has_condition, namespace, str_at};
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::settling;
use crate::switches;

/// The variable that names the state file in the trial's own process.
pub const ROLLOUTS_ENV_VAR: &str = "CONTROL_PLANE_ROLLOUTS";

/// How long nothing may change until a rollout counts as stalled.
const PATIENCE: Duration = Duration::from_secs(20);

const DEADLINE: Duration = Duration::from_secs(240);

/// Returns 20 random rollouts, or with `SEEDS=1..10` 30 rollouts for each of these seeds.
pub fn trials() -> Vec<Trial> {
    let size = if switches::SEEDS.is_on() { 30 } else { 20 };
    let trial = |seed| Trial::test(format!("rollouts-{seed}"), move || random(seed, size));
    switches::seeds_or([0]).into_iter().map(trial).collect()
}

fn random(seed: u64, size: usize) -> Result<(), Failed> {
    let batch = generate::batch(seed, size);
    let state = json!({"nodes": batch.nodes, "place": batch.place});
    run_apart(state, &batch.objects, &batch.manifests)
}

pub fn write_state(file: &Path, mut state: Value, objects: &[Value]) {
    let rest = json!({"kind": "State", "title": "rollouts", "rule": "", "steps": [{"drain": {"nodes": []}}]});
    json_patch::merge(&mut state, &rest);
    let documents = std::iter::once(&state).chain(objects).map(Value::to_string);
    fs::write(file, Vec::from_iter(documents).join("\n---\n")).expect("a state");
}

fn run_apart(state: Value, objects: &[Value], manifests: &[Value]) -> Result<(), Failed> {
    let scratch = tempfile::tempdir()?;
    let file = scratch.path().join("rollouts.yaml");
    write_state(&file, state, objects);
    fs::write(file.with_extension("json"), json!(manifests).to_string())?;
    harness::run_isolated_trial(&[(ROLLOUTS_ENV_VAR, &file)])
}

/// A real rollout beside its prediction.
struct Observed<'a> {
    manifest: &'a Value,
    /// Its row in the document, and the findings of its namespace.
    predicted: Value,
    findings: Value,
    outcome: &'static str,
    before: usize,
    lowest: usize,
    nodes: usize,
}

/// Runs the rollouts of a state, and returns the disagreements that fail the trial.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    let manifests = fs::read_to_string(file.with_extension("json")).expect("the manifests");
    let manifests: Vec<Value> = serde_json::from_str(&manifests).expect("JSON");
    Harness::run(file, components, |scene| {
        // Pods that the scheduler could not place may stay Pending.
        settling::settle(&scene.api, PATIENCE / 2, DEADLINE, || false);
        scene.run_steps();
        let documents = predict(scene, &manifests);
        let counts = ReadyCounts::start(scene);
        let generations = Vec::from_iter(
            manifests.iter().map(|it| live(scene, it)["metadata"]["generation"].clone()),
        );
        let before = Vec::from_iter(manifests.iter().map(|it| counts.of(it).0.len()));
        // Like Helm, `replace` removes the fields that a manifest omits.
        let all = write_list(scene, "all.json", manifests.iter());
        scene.cluster.run_kubectl(&["replace", "--validate=false", "-f", &all].map(str::to_owned));
        wait_for_rollouts(scene, || manifests.iter().all(|it| has_finished(&live(scene, it))));
        let mut rollouts = Vec::new();
        for ((manifest, generation), before) in manifests.iter().zip(generations).zip(before) {
            let (object, document) = (live(scene, manifest), &documents[namespace(manifest)]);
            let mut rows = document["rollouts"].as_array().into_iter().flatten();
            let row = rows.find(|row| row["name"] == manifest["metadata"]["name"]);
            let (nodes, lowest) = counts.of(manifest);
            rollouts.push(Observed {
                manifest,
                predicted: row.cloned().unwrap_or_default(),
                findings: document["findings"].clone(),
                outcome: match has_finished(&object) {
                    _ if object["metadata"]["generation"] == generation => "rejected",
                    true => "finishes",
                    false => "stalls",
                },
                before,
                lowest,
                nodes: BTreeSet::from_iter(nodes).len(),
            });
        }
        let unfixed = run_fixes(scene, &rollouts);
        summarize(&rollouts, &unfixed)
    })
}

/// Waits until the rollouts are `done` or have stalled. A controller's backoff is not a stall, but
/// a full quota makes it longer than `PATIENCE`.
fn wait_for_rollouts(scene: &Harness, done: impl Fn() -> bool) {
    settling::settle_without_backoff(&scene.api, PATIENCE, DEADLINE, done);
}

fn write_list<'a>(scene: &Harness, name: &str, objects: impl Iterator<Item = &'a Value>) -> String {
    let file = scene.cluster.file_path(name);
    let list = json!({"apiVersion": "v1", "kind": "List", "items": Vec::from_iter(objects)});
    fs::write(&file, list.to_string()).expect("a list");
    file.to_string_lossy().into_owned()
}

/// Predicts the change of each namespace: the first one live, and the others from a snapshot.
fn predict<'a>(scene: &Harness, manifests: &'a [Value]) -> BTreeMap<&'a str, Value> {
    let plugin = || Command::new(plugin_binary());
    let (kubeconfig, snapshot) =
        (&scene.cluster.kubeconfig, scene.cluster.file_path("snapshot.json"));
    let output =
        plugin().arg("snapshot").arg("--kubeconfig").arg(kubeconfig).output().expect("the plugin");
    fs::write(&snapshot, output.stdout).expect("a snapshot");
    let mut documents = BTreeMap::new();
    for name in BTreeSet::from_iter(manifests.iter().map(namespace)) {
        let change =
            write_list(scene, "change.json", manifests.iter().filter(|it| namespace(it) == name));
        let mut command = plugin();
        command.args(["rollout-preflight", "-o", "json", "--with", &change]);
        match documents.is_empty() {
            true => command.arg("--kubeconfig").arg(kubeconfig),
            false => command.arg("-f").arg(&snapshot),
        };
        let output = command.output().expect("the plugin");
        eprint!("{}", String::from_utf8_lossy(&output.stderr));
        documents.insert(name, serde_json::from_slice(&output.stdout).unwrap_or_default());
    }
    documents
}

fn live(scene: &Harness, manifest: &Value) -> Value {
    let objects = scene
        .api
        .list_cached(&format!("/apis/apps/v1/{}s", str_at(manifest, "/kind").to_lowercase()));
    let is_same = |it: &Arc<Value>| {
        namespace(it) == namespace(manifest)
            && it["metadata"]["name"] == manifest["metadata"]["name"]
    };
    let mut object = Value::clone(&objects.into_iter().find(is_same).expect("the workload"));
    object["kind"] = manifest["kind"].clone();
    object
}

/// Follows `kubectl rollout status` (`k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go`).
fn has_finished(object: &Value) -> bool {
    let number = |pointer: &str| object.pointer(pointer).and_then(Value::as_i64).unwrap_or(0);
    let status = |field: &str| number(&format!("/status/{field}"));
    let replicas = number("/spec/replicas");
    status("observedGeneration") >= number("/metadata/generation")
        && match str_at(object, "/kind") {
            "Deployment" => ["replicas", "updatedReplicas", "availableReplicas"]
                .iter()
                .all(|it| status(it) == replicas),
            "StatefulSet" => {
                let partition = number("/spec/updateStrategy/rollingUpdate/partition");
                status("readyReplicas") >= replicas
                    && status("updatedReplicas") >= replicas - partition
            }
            _ => ["updatedNumberScheduled", "numberAvailable"]
                .iter()
                .all(|it| status(it) >= status("desiredNumberScheduled")),
        }
}

/// Passes each pod to `record` now, and from then on each change, with whether it is a deletion.
pub fn watch_pods(scene: &Harness, record: impl Fn(&Value, bool) + Send + 'static) {
    let list = scene.api.get("/api/v1/pods").expect("the pods");
    list["items"].as_array().into_iter().flatten().for_each(|pod| record(pod, false));
    let mut version = str_at(&list, "/metadata/resourceVersion").to_owned();
    let kubeconfig = scene.cluster.kubeconfig.clone();
    std::thread::spawn(move || {
        let api = Api::new(&kubeconfig);
        loop {
            api.watch(
                &format!("/api/v1/pods?watch=true&resourceVersion={version}"),
                |pod, deleted| {
                    str_at(&pod, "/metadata/resourceVersion").clone_into(&mut version);
                    record(&pod, deleted);
                },
            );
            std::thread::sleep(Duration::from_millis(50));
        }
    });
}

/// The Ready pods of all workloads, followed by a watch so that no short gap is missed.
#[derive(Clone, Default)]
struct ReadyCounts(Arc<Mutex<BTreeMap<(String, String), ReadyPods>>>);

#[derive(Default)]
struct ReadyPods {
    /// The node of each Ready pod, by UID.
    nodes: BTreeMap<String, String>,
    lowest: usize,
}

impl ReadyCounts {
    fn start(scene: &Harness) -> Self {
        let counts = Self::default();
        let shared = counts.clone();
        watch_pods(scene, move |pod, deleted| shared.record(pod, deleted));
        counts.0.lock().expect("counts").values_mut().for_each(|it| it.lowest = it.nodes.len());
        counts
    }

    fn record(&self, pod: &Value, deleted: bool) {
        let owner = str_at(pod, "/metadata/ownerReferences/0/name");
        let hash = format!("-{}", str_at(pod, "/metadata/labels/pod-template-hash"));
        let key =
            (namespace(pod).to_owned(), owner.strip_suffix(&hash).unwrap_or(owner).to_owned());
        let mut counts = self.0.lock().expect("counts");
        let (pods, uid) = (counts.entry(key).or_default(), str_at(pod, "/metadata/uid"));
        match !deleted && settling::is_active(pod) && has_condition(pod, "Ready") {
            true => pods.nodes.insert(uid.to_owned(), str_at(pod, "/spec/nodeName").to_owned()),
            false => pods.nodes.remove(uid),
        };
        pods.lowest = pods.lowest.min(pods.nodes.len());
    }

    /// Returns the nodes of a workload's Ready pods, and their lowest number so far.
    fn of(&self, manifest: &Value) -> (Vec<String>, usize) {
        let key = (namespace(manifest).to_owned(), str_at(manifest, "/metadata/name").to_owned());
        let counts = self.0.lock().expect("counts");
        counts
            .get(&key)
            .map(|it| (it.nodes.values().cloned().collect(), it.lowest))
            .unwrap_or_default()
    }
}

impl Observed<'_> {
    fn fix(&self) -> Option<&str> {
        self.predicted["fix"]["command"].as_str().filter(|_| self.outcome == "stalls")
    }

    fn is_hedged(&self) -> bool {
        self.predicted["certainty"] == "possible"
    }

    fn is_as_predicted(&self) -> bool {
        match self.is_hedged() {
            true => {
                self.outcome != "rejected"
                    && self.predicted["lowest"].as_u64() <= Some(self.lowest as u64)
            }
            false => {
                self.predicted["outcome"] == self.outcome && self.predicted["lowest"] == self.lowest
            }
        }
    }

    fn has_finding(&self, code: &str) -> bool {
        let mut findings = self.findings.as_array().into_iter().flatten();
        findings.any(|it| {
            it["code"] == code && it["object"]["name"] == self.manifest["metadata"]["name"]
        })
    }

    fn is_missed_stall(&self) -> bool {
        self.outcome != "finishes"
            && !self.has_finding("rollout-stalls")
            && !self.has_finding("rollout-rejected")
    }

    fn is_unnamed_outage(&self) -> bool {
        self.before > 0 && self.lowest == 0 && !self.has_finding("single-replica")
    }

    fn describe(&self) -> String {
        let mut predicted = self.predicted.clone();
        predicted.as_object_mut().map(|row| row.remove("timeline"));
        let Self { outcome, before, lowest, nodes, manifest, .. } = self;
        format!(
            "{outcome}, {before} Ready before, {lowest} at least, on {nodes} nodes\n  predicted: {predicted}\n  manifest: {manifest}"
        )
    }
}

/// Runs the printed fixes of the stalled rollouts, and returns those that still do not finish.
fn run_fixes<'a>(scene: &Harness, rollouts: &'a [Observed<'a>]) -> Vec<&'a Observed<'a>> {
    for command in rollouts.iter().filter_map(Observed::fix) {
        let output = scene.cluster.run_kubectl(&shlex::split(command).expect("a command")[1..]);
        eprint!("{}", String::from_utf8_lossy(&output.stderr));
    }
    let unfixed = || {
        rollouts.iter().filter(|it| it.fix().is_some() && !has_finished(&live(scene, it.manifest)))
    };
    wait_for_rollouts(scene, || unfixed().count() == 0);
    unfixed().collect()
}

/// Prints the figures of a trial. The scheduler is random, so a few wrong counts do not fail it.
fn summarize(rollouts: &[Observed<'_>], unfixed: &[&Observed<'_>]) -> Vec<String> {
    let count = |is: fn(&Observed<'_>) -> bool| rollouts.iter().filter(|it| is(it)).count();
    let wrong = Vec::from_iter(rollouts.iter().filter(|it| !it.is_as_predicted()));
    wrong.iter().for_each(|it| println!("wrong: {}", it.describe()));
    unfixed.iter().for_each(|it| println!("not fixed: {}", it.describe()));
    let figures = json!({"rollouts": rollouts.len(), "stalled": count(|it| it.outcome == "stalls"),
        "rejected": count(|it| it.outcome == "rejected"), "outages": count(|it| it.before > 0 && it.lowest == 0),
        "wrong": wrong.len(), "possible": count(|it| it.is_hedged()),
        "missedStalls": count(|it| it.is_missed_stall()), "unnamedOutages": count(|it| it.is_unnamed_outage()),
        "fixes": count(|it| it.fix().is_some()), "failedFixes": unfixed.len()});
    println!("figures: {figures}");
    let missed = rollouts.iter().filter(|it| it.is_missed_stall() || it.is_unnamed_outage());
    let mut problems = Vec::from_iter(missed.map(|it| format!("not predicted: {}", it.describe())));
    if wrong.len() + unfixed.len() > rollouts.len() / 10 {
        problems.push("more than a tenth of the predictions and fixes are wrong".to_owned());
    }
    problems
}
