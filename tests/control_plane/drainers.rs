//! Tests `drain-plan --by` on a real control plane. A simulated drainer follows its entry in
//! `src/catalog/drainers/table.rs`, with timeouts of seconds, and evicts with the real `kubectl
//! drain`. Afterwards, `stuck` must explain a drain that did not finish.

use std::path::Path;
use std::process::{Command, Output};
use std::time::Duration;

use gpustack_ha::catalog::drainers::{
    self, Drainer, NewNodeTiming, OldNodeFate, PdbPrecondition, TimeoutAction,
};
use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::settling;

/// The environment variable that passes the drainer's name to the namespaced child process.
pub const DRAINER_ENV_VAR: &str = "CONTROL_PLANE_DRAINER";

const STATE: &str = "tests/control_plane/fixtures/pool.yaml";

const POOL: [&str; 3] = ["old-1", "old-2", "old-3"];

/// The suffix of a trial that runs without the PDB that never allows an eviction.
const NO_PDB_SUFFIX: &str = "-free";

/// The drainers that always run.
const CORE_DRAINERS: [&str; 3] = ["eks", "gke", "cluster-api-free"];

/// The drainers that run only with `ALL=1`. cluster-autoscaler is left out: it first simulates
/// where pods would go, which the simulated drainer does not.
const EXTRA_DRAINERS: [&str; 8] = [
    "aks",
    "cluster-api",
    "eks-free",
    "eks-scale-in",
    "eks-scale-in-free",
    "kops-reconcile",
    "kured",
    "kured-free",
];

pub fn trials() -> Vec<Trial> {
    let all = crate::sample::is_exhaustive();
    let more = EXTRA_DRAINERS.into_iter().filter(|_| all);
    let trial = |name: &'static str| {
        Trial::test(format!("drainer-{name}"), move || run_isolated_trial(name))
    };
    CORE_DRAINERS.into_iter().chain(more).map(trial).collect()
}

fn run_isolated_trial(name: &str) -> Result<(), Failed> {
    harness::run_isolated_trial(&[(DRAINER_ENV_VAR, Path::new(name))])
}

/// Predicts the run, simulates the drainer, and returns the wrong predictions.
pub fn run_trial(name: &Path, components: &Path) -> Vec<String> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(STATE);
    Harness::run(&file, components, |harness| {
        compare_with_drainer(harness, name.to_str().expect("a name"))
    })
}

fn compare_with_drainer(Harness { cluster, api, .. }: &Harness, name: &str) -> Vec<String> {
    let by = name.strip_suffix(NO_PDB_SUFFIX).unwrap_or(name);
    let mut new: Vec<Value> = Vec::new();
    for number in (1..=POOL.len()).rev() {
        let path = format!("/api/v1/nodes/new-{number}");
        let mut node = api.get(&path).expect("a node that is to come");
        for field in ["uid", "resourceVersion", "creationTimestamp", "managedFields"] {
            node["metadata"].as_object_mut().expect("metadata").remove(field);
        }
        api.delete(&path, &json!({})).expect("the node");
        new.push(node);
    }
    if by != name {
        api.delete("/apis/policy/v1/namespaces/app/poddisruptionbudgets/ledger", &json!({}))
            .expect("the budget");
    }
    let drainer = drainers::find_by_name(by).expect("a drainer");
    let mut simulated = SimulatedDrainer { drainer, cluster, api, new };
    simulated.wait_until_settled();
    let args = ["drain-plan", POOL[0], POOL[1], POOL[2], "--by", by];
    let predicted = run_plugin(cluster, &args);
    // Also predict a single node, for which the plugin reads fewer objects.
    let single_node = run_plugin(cluster, &["drain-preflight", POOL[1], "--by", by]);
    let observed = simulated.run();
    println!("{observed:#?}");
    let mut problems = observed.compare(&predicted);
    let outcomes = [&single_node, &predicted].map(|document| str_at(document, "/drain/outcome"));
    if by != name && outcomes[0] != "finishes" || by == name && outcomes[0] != outcomes[1] {
        problems.push(format!("{} alone: {outcomes:?}, {}", POOL[1], single_node["findings"]));
    }
    // The cordon came from kubectl, on behalf of the drainer.
    problems.extend(check_stuck(cluster, &POOL, &observed, "kubectl"));
    if !problems.is_empty() {
        println!("{}", serde_json::to_string_pretty(&predicted).expect("a document"));
    }
    problems
}

pub fn run_plugin(cluster: &Cluster, args: &[&str]) -> Value {
    let output = Command::new(plugin_binary())
        .args(args)
        .args(["-o", "json"])
        .env("KUBECONFIG", &cluster.kubeconfig)
        .output()
        .expect("the plugin");
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| {
        crate::outcome::exit_with_wrong_result(format!(
            "no document: {}",
            String::from_utf8_lossy(&output.stderr)
        ))
    })
}

/// Returns the Prometheus metrics of `drain-preflight --each`.
pub fn check_metrics(kubeconfig: &Path) -> String {
    let output = Command::new(plugin_binary())
        .args(["drain-preflight", "--each", "-o", "prometheus"])
        .env("KUBECONFIG", kubeconfig)
        .output()
        .expect("the plugin");
    String::from_utf8(output.stdout).expect("text")
}

/// What the drainer did.
#[derive(Debug, Default)]
pub struct ObservedRun {
    pub refused: bool,
    /// The index of the node at which the drainer stopped permanently.
    pub stopped: Option<usize>,
    /// The nodes that the drainer skipped.
    pub skipped: Vec<usize>,
    /// The nodes on which the drainer deleted pods despite their PDBs.
    pub forced: Vec<usize>,
    pub done: i64,
    /// Number of unscheduled pods at the end.
    pub pending: usize,
}

impl ObservedRun {
    pub fn compare(&self, predicted: &Value) -> Vec<String> {
        let mut problems = Vec::new();
        let incomplete = self.refused || self.stopped.is_some() || !self.skipped.is_empty();
        let finishes = str_at(predicted, "/drain/outcome") == "finishes";
        problems.extend(mismatch(
            "whether it goes through",
            finishes.to_string(),
            (!incomplete).to_string(),
        ));
        let steps: Vec<&Value> = predicted["steps"].as_array().into_iter().flatten().collect();
        let is_blocked = |step: &&Value| step["outcome"] != "finishes" || step["forced"] != 0;
        let first = [self.stopped, self.skipped.first().copied(), self.forced.first().copied()];
        problems.extend(mismatch(
            "the first node with a pod that may not go",
            format!("{:?}", steps.iter().position(is_blocked)),
            format!("{:?}", first.into_iter().flatten().min()),
        ));
        let number = |pointer: &str| predicted.pointer(pointer).and_then(Value::as_i64);
        let done = (number("/done/least"), number("/done/most"));
        if done.0 > Some(self.done) || done.1 < Some(self.done) {
            problems.push(format!("done: predicted {done:?}, but it was {}", self.done));
        }
        let pending = predicted["pending"].as_array().map_or(0, Vec::len);
        if pending != self.pending {
            problems.push(format!("Pending: predicted {pending}, but it was {}", self.pending));
        }
        problems
    }
}

fn mismatch(what: &str, predicted: String, real: String) -> Option<String> {
    (predicted != real).then(|| format!("{what}: predicted {predicted}, but it was {real}"))
}

/// Checks that `stuck` reports the node at which the drainer stopped, and who is draining it.
pub fn check_stuck(
    cluster: &Cluster,
    nodes: &[&str],
    observed: &ObservedRun,
    by: &str,
) -> Option<String> {
    let stopped = nodes[observed.stopped?];
    let document = run_plugin(cluster, &["stuck"]);
    let mut nodes = document["nodes"].as_array().into_iter().flatten();
    let node = nodes.find(|node| node["node"] == stopped);
    let reported = node.is_some_and(|node| {
        node["state"] == "stuck" && node["by"] == by && node["since"].is_string()
    });
    (!reported).then(|| format!("stuck does not tell of {stopped}, held by {by}: {document:#}"))
}

/// Counts the unscheduled pods.
pub fn count_pending(api: &Api) -> usize {
    let pods = api.list("/api/v1/pods");
    pods.iter().filter(|pod| str_at(pod, "/spec/nodeName").is_empty()).count()
}

struct SimulatedDrainer<'a> {
    drainer: &'static Drainer,
    cluster: &'a Cluster,
    api: &'a Api,
    /// The nodes that have not been added yet, in reverse order.
    new: Vec<Value>,
}

impl SimulatedDrainer<'_> {
    fn run(&mut self) -> ObservedRun {
        let mut observed =
            ObservedRun { refused: self.refuses_to_start(), ..ObservedRun::default() };
        if observed.refused {
            return observed;
        }
        let (deletes_node, cordons_all) =
            (self.drainer.old_node == OldNodeFate::Gone, self.drainer.cordons_all);
        if cordons_all {
            self.add_node();
            POOL.iter().for_each(|node| drop(self.kubectl(&["cordon", node])));
        }
        for (index, node) in POOL.into_iter().enumerate() {
            if self.drainer.new_node == NewNodeTiming::First
                && !cordons_all
                && (deletes_node || index == 0)
            {
                self.add_node();
            }
            self.wait_until_settled();
            if !self.drain(node, "--timeout=12s") {
                match self.drainer.on_timeout {
                    TimeoutAction::Never | TimeoutAction::Fails | TimeoutAction::Refuses => {
                        observed.stopped = Some(index);
                        break;
                    }
                    TimeoutAction::Skips => {
                        observed.skipped.push(index);
                        self.kubectl(&["uncordon", node]);
                        continue;
                    }
                    TimeoutAction::ForcesDeletion => {
                        observed.forced.push(index);
                        assert!(self.drain(node, "--disable-eviction"), "{node} is not free");
                    }
                }
            }
            observed.done += 1;
            if deletes_node {
                self.kubectl(&["delete", "node", node]);
                if cordons_all && !self.new.is_empty() {
                    self.add_node();
                }
            } else {
                self.kubectl(&["uncordon", node]);
            }
        }
        self.wait_until_settled();
        observed.pending = count_pending(self.api);
        observed
    }

    fn refuses_to_start(&self) -> bool {
        let budgets = self.api.list("/apis/policy/v1/poddisruptionbudgets");
        budgets.iter().any(|budget| {
            let status = |field: &str| budget["status"][field].as_i64().unwrap_or(0);
            match self.drainer.pdb_precondition {
                PdbPrecondition::Nothing => false,
                PdbPrecondition::CanEverAllow => status("desiredHealthy") >= status("expectedPods"),
                PdbPrecondition::AllowsNow => status("disruptionsAllowed") == 0,
            }
        })
    }

    fn add_node(&mut self) {
        if let Some(node) = self.new.pop() {
            self.api.post("/api/v1/nodes", &node).expect("a new node");
        }
    }

    fn drain(&self, node: &str, flag: &str) -> bool {
        let flags = ["--ignore-daemonsets", "--delete-emptydir-data", "--force"];
        let args: Vec<&str> = ["drain", node, flag].into_iter().chain(flags).collect();
        self.kubectl(&args).status.success()
    }

    fn kubectl(&self, args: &[&str]) -> Output {
        let args: Vec<String> = args.iter().map(|word| (*word).to_owned()).collect();
        let output = self.cluster.run_kubectl(&args);
        println!("{args:?}: {}", output.status);
        output
    }

    fn wait_until_settled(&self) {
        settling::settle(self.api, Duration::from_secs(6), Duration::from_secs(40), || {
            settling::missing_pods(self.api).is_empty()
        });
    }
}
