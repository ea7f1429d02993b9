//! `drain-plan --by` on a real control plane: beside it, something stands for the drainer and does what
//! its entry in `src/catalog/drainers/table.rs` says, with a patience of seconds; it evicts by the real
//! `kubectl drain`. `stuck` is asked about what it leaves.

use std::path::Path;
use std::process::{Command, Output};
use std::time::Duration;

use gpustack_ha::catalog::drainers::{self, Demand, Drainer, End, NewNode, OldNode};
use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::api::{Api, text};
use crate::cluster::Cluster;
use crate::quiet;
use crate::scene::{self, Scene};

/// Names the drainer for which a process inside a namespace stands.
pub const DRAINER: &str = "CONTROL_PLANE_DRAINER";

const STATE: &str = "tests/control_plane/fixtures/pool.yaml";

const POOL: [&str; 3] = ["old-1", "old-2", "old-3"];

/// Behind the name of a drainer: without the budget that never allows an eviction.
const FREE: &str = "-free";

/// Those that are always played.
const CORE: [&str; 3] = ["eks", "gke", "cluster-api-free"];

/// The others, with `ALL=1`. cluster-autoscaler is not among them: it first simulates where pods
/// would go, which no stand-in does.
const MORE: [&str; 8] = [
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
    let all = std::env::var_os("ALL").is_some_and(|value| value == "1");
    let more = MORE.into_iter().filter(|_| all);
    let trial = |name: &'static str| Trial::test(format!("drainer-{name}"), move || apart(name));
    CORE.into_iter().chain(more).map(trial).collect()
}

fn apart(name: &str) -> Result<(), Failed> {
    scene::apart(&[(DRAINER, Path::new(name))])
}

/// Asks, lets the drainer do its work, and returns what was predicted wrongly.
pub fn play(name: &Path, components: &Path) -> Vec<String> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(STATE);
    Scene::play(&file, components, |scene| play_in(scene, name.to_str().expect("a name")))
}

fn play_in(Scene { cluster, api, .. }: &Scene, name: &str) -> Vec<String> {
    let by = name.strip_suffix(FREE).unwrap_or(name);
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
    let drainer = drainers::named(by).expect("a drainer");
    let mut stand_in = StandIn { drainer, cluster, api, new };
    stand_in.rest();
    let asked = ["drain-plan", POOL[0], POOL[1], POOL[2], "--by", by];
    let predicted = ask(cluster, &asked);
    // The same of one node, for which less is read.
    let alone = ask(cluster, &["drain-preflight", POOL[1], "--by", by]);
    let happened = stand_in.run();
    println!("{happened:#?}");
    let mut problems = happened.compare(&predicted);
    let outcomes = [&alone, &predicted].map(|document| text(document, "/drain/outcome"));
    if by != name && outcomes[0] != "finishes" || by == name && outcomes[0] != outcomes[1] {
        problems.push(format!("{} alone: {outcomes:?}, {}", POOL[1], alone["findings"]));
    }
    // The cordon came from kubectl, on behalf of the drainer.
    problems.extend(stuck(cluster, &POOL, &happened, "kubectl"));
    if !problems.is_empty() {
        println!("{}", serde_json::to_string_pretty(&predicted).expect("a document"));
    }
    problems
}

pub fn ask(cluster: &Cluster, words: &[&str]) -> Value {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(words)
        .args(["-o", "json"])
        .env("KUBECONFIG", &cluster.kubeconfig)
        .output()
        .expect("the plugin");
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| {
        crate::outcome::wrong(format!("no document: {}", String::from_utf8_lossy(&output.stderr)))
    })
}

/// What a run for Prometheus says of every node.
pub fn metrics(kubeconfig: &Path) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(["drain-preflight", "--each", "-o", "prometheus"])
        .env("KUBECONFIG", kubeconfig)
        .output()
        .expect("the plugin");
    String::from_utf8(output.stdout).expect("text")
}

/// What the drainer did.
#[derive(Debug, Default)]
pub struct Happened {
    pub refused: bool,
    /// The node at which it stopped for good.
    pub stopped: Option<usize>,
    /// Nodes that it left out.
    pub skipped: Vec<usize>,
    /// Nodes on which it deleted pods past their budgets.
    pub forced: Vec<usize>,
    pub done: i64,
    /// Pods without a node in the end.
    pub pending: usize,
}

impl Happened {
    pub fn compare(&self, predicted: &Value) -> Vec<String> {
        let mut problems = Vec::new();
        let mut check = |what: &str, told: String, real: String| {
            if told != real {
                problems.push(format!("{what}: predicted {told}, but it was {real}"));
            }
        };
        let ends = self.refused || self.stopped.is_some() || !self.skipped.is_empty();
        let finishes = text(predicted, "/drain/outcome") == "finishes";
        check("whether it goes through", finishes.to_string(), (!ends).to_string());
        let steps: Vec<&Value> = predicted["steps"].as_array().into_iter().flatten().collect();
        let held = |step: &&Value| step["outcome"] != "finishes" || step["forced"] != 0;
        let first = [self.stopped, self.skipped.first().copied(), self.forced.first().copied()];
        check(
            "the first node with a pod that may not go",
            format!("{:?}", steps.iter().position(held)),
            format!("{:?}", first.into_iter().flatten().min()),
        );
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

/// Whether `stuck` tells of the node at which it stopped, and who holds it.
pub fn stuck(cluster: &Cluster, nodes: &[&str], happened: &Happened, by: &str) -> Option<String> {
    let stopped = nodes[happened.stopped?];
    let document = ask(cluster, &["stuck"]);
    let mut nodes = document["nodes"].as_array().into_iter().flatten();
    let node = nodes.find(|node| node["node"] == stopped);
    let told = node.is_some_and(|node| {
        node["state"] == "stuck" && node["by"] == by && node["since"].is_string()
    });
    (!told).then(|| format!("stuck does not tell of {stopped}, held by {by}: {document:#}"))
}

/// How many pods have no node.
pub fn pending(api: &Api) -> usize {
    let pods = api.list("/api/v1/pods");
    pods.iter().filter(|pod| text(pod, "/spec/nodeName").is_empty()).count()
}

struct StandIn<'a> {
    drainer: &'static Drainer,
    cluster: &'a Cluster,
    api: &'a Api,
    /// The nodes that are still to come, the next one last.
    new: Vec<Value>,
}

impl StandIn<'_> {
    fn run(&mut self) -> Happened {
        let mut happened = Happened { refused: self.refuses(), ..Happened::default() };
        if happened.refused {
            return happened;
        }
        let (goes, all) = (self.drainer.old_node == OldNode::Gone, self.drainer.cordons_all);
        if all {
            self.new_node();
            POOL.iter().for_each(|node| drop(self.kubectl(&["cordon", node])));
        }
        for (index, node) in POOL.into_iter().enumerate() {
            if self.drainer.new_node == NewNode::First && !all && (goes || index == 0) {
                self.new_node();
            }
            self.rest();
            if !self.drain(node, "--timeout=12s") {
                match self.drainer.end {
                    End::Never | End::Fails | End::Refuses => {
                        happened.stopped = Some(index);
                        break;
                    }
                    End::Skips => {
                        happened.skipped.push(index);
                        self.kubectl(&["uncordon", node]);
                        continue;
                    }
                    End::Breaks => {
                        happened.forced.push(index);
                        assert!(self.drain(node, "--disable-eviction"), "{node} is not free");
                    }
                }
            }
            happened.done += 1;
            if goes {
                self.kubectl(&["delete", "node", node]);
                if all && !self.new.is_empty() {
                    self.new_node();
                }
            } else {
                self.kubectl(&["uncordon", node]);
            }
        }
        self.rest();
        happened.pending = pending(self.api);
        happened
    }

    fn refuses(&self) -> bool {
        let budgets = self.api.list("/apis/policy/v1/poddisruptionbudgets");
        budgets.iter().any(|budget| {
            let status = |field: &str| budget["status"][field].as_i64().unwrap_or(0);
            match self.drainer.demands {
                Demand::Nothing => false,
                Demand::Possible => status("desiredHealthy") >= status("expectedPods"),
                Demand::Now => status("disruptionsAllowed") == 0,
            }
        })
    }

    fn new_node(&mut self) {
        if let Some(node) = self.new.pop() {
            self.api.post("/api/v1/nodes", &node).expect("a new node");
        }
    }

    fn drain(&self, node: &str, more: &str) -> bool {
        let flags = ["--ignore-daemonsets", "--delete-emptydir-data", "--force"];
        let words: Vec<&str> = ["drain", node, more].into_iter().chain(flags).collect();
        self.kubectl(&words).status.success()
    }

    fn kubectl(&self, words: &[&str]) -> Output {
        let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        let output = self.cluster.run_kubectl(&words);
        println!("{words:?}: {}", output.status);
        output
    }

    fn rest(&self) {
        quiet::settle(self.api, Duration::from_secs(6), Duration::from_secs(40), || {
            quiet::missing(self.api).is_empty()
        });
    }
}
