//! Real drainers on a real control plane: kured, Karpenter and the cluster-autoscaler, the last two with
//! the nodes that their KWOK providers make. `drain-plan --by` predicts what each does, and `stuck` is
//! asked about what it leaves.

mod karpenter;
mod kured;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::api::{Api, text};
use crate::cluster::Cluster;
use crate::drainers::{self, Happened};
use crate::scene::{self, Scene};
use crate::{load, quiet};

/// Names the case that a process inside a namespace plays.
pub const REAL: &str = "CONTROL_PLANE_REAL_DRAINER";
/// Names the drainer's program, or the folder with it and what comes with it.
const PROGRAM: &str = "CONTROL_PLANE_REAL_DRAINER_PROGRAM";

const STATE: &str = "tests/control_plane/fixtures/three-nodes.yaml";

/// A budget that never allows an eviction.
const BUDGET: &str = "
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
";

/// What a drainer is given to do.
struct Case {
    name: &'static str,
    program: &'static str,
    /// Its name behind `--by`.
    by: &'static str,
    /// Objects beside those of the fixture, as YAML.
    with: &'static str,
    /// Asks, has the drainer do its work, and tells what was predicted wrongly.
    play: fn(&mut Stage<'_>),
}

fn cases() -> impl Iterator<Item = Case> {
    kured::CASES.into_iter().chain(karpenter::CASES)
}

/// Those whose program is in the folder that `DRAINERS` names. Karpenter's is built.
pub fn trials() -> Vec<Trial> {
    let Some(folder) = std::env::var_os("DRAINERS").map(PathBuf::from) else {
        return Vec::new();
    };
    let there = |case: &Case| case.program == "karpenter" || folder.join(case.program).is_file();
    let trial = |case: Case| {
        let program = folder.join(case.program);
        Trial::test(format!("real-{}", case.name), move || apart(&case, program.clone()))
    };
    cases().filter(there).map(trial).collect()
}

fn apart(case: &Case, program: PathBuf) -> Result<(), Failed> {
    let program = match case.program {
        "karpenter" => karpenter::built()?,
        _ => fs::canonicalize(program).map_err(|error| error.to_string())?,
    };
    scene::apart(&[(REAL, Path::new(case.name)), (PROGRAM, &program)])
}

/// Plays a case, and returns what was predicted wrongly.
pub fn play(name: &Path, components: &Path) -> Vec<String> {
    let case = cases().find(|case| Path::new(case.name) == name).expect("a case");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(STATE);
    Scene::play(&file, components, |scene| play_in(scene, &case))
}

fn play_in(Scene { cluster, api, .. }: &Scene, case: &Case) -> Vec<String> {
    let program = std::env::var_os(PROGRAM).expect("a program").into();
    let mut stage =
        Stage { cluster, api, program, by: case.by, problems: Vec::new(), children: Vec::new() };
    stage.apply(case.with);
    (case.play)(&mut stage);
    let problems = std::mem::take(&mut stage.problems);
    if !problems.is_empty() {
        println!("{}", stage.logs());
    }
    problems
}

/// A cluster with a drainer.
struct Stage<'a> {
    cluster: &'a Cluster,
    api: &'a Api,
    program: PathBuf,
    by: &'static str,
    problems: Vec<String>,
    /// The drainer's processes, by the names of their logs.
    children: Vec<(String, Child)>,
}

impl Stage<'_> {
    /// Creates or changes the objects, and waits until nothing moves.
    fn apply(&self, text: &str) {
        let objects: Vec<Value> = serde_saphyr::from_multiple(text).expect("objects");
        objects.iter().filter(|object| !object.is_null()).for_each(|object| {
            load::apply(self.api, object);
        });
        self.rest();
    }

    fn rest(&self) {
        quiet::settle(self.api, Duration::from_secs(6), Duration::from_secs(40), || {
            quiet::missing(self.api).is_empty()
        });
    }

    /// What is predicted for these nodes.
    fn ask(&self, nodes: &[&str]) -> Value {
        let words = [&["drain-plan"], nodes, &["--by", self.by]].concat();
        drainers::ask(self.cluster, &words)
    }

    /// Holds a prediction against what happened, and asks `stuck`.
    fn compare(&mut self, nodes: &[&str], predicted: &Value, mut happened: Happened) {
        self.rest();
        happened.pending = drainers::pending(self.api);
        println!("{happened:#?}");
        let mut problems = happened.compare(predicted);
        problems.extend(drainers::stuck(self.cluster, nodes, &happened, self.by));
        if !problems.is_empty() {
            println!("{}", serde_json::to_string_pretty(predicted).expect("a document"));
        }
        self.problems.extend(problems);
    }

    /// Starts a process of the drainer, and keeps what it says.
    fn start(&mut self, name: &str, mut command: Command) {
        let log = File::create(self.log(name)).expect("a log");
        command.stdin(Stdio::null()).stdout(log.try_clone().expect("a log")).stderr(log);
        self.children.push((name.to_owned(), command.spawn().expect("the drainer")));
    }

    fn log(&self, name: &str) -> PathBuf {
        self.cluster.file(&format!("{name}.log"))
    }

    /// Whether the process has said this.
    fn said(&self, name: &str, words: &str) -> bool {
        fs::read_to_string(self.log(name)).unwrap_or_default().contains(words)
    }

    /// Waits until this holds, for so many seconds at most.
    fn until(&self, seconds: u64, what: &str, holds: impl Fn() -> bool) {
        let started = Instant::now();
        while !holds() {
            let late = started.elapsed() > Duration::from_secs(seconds);
            assert!(!late, "not within {seconds} s: {what}\n{}", self.logs());
            std::thread::sleep(Duration::from_millis(300));
        }
        println!("{:5.1}s {what}", started.elapsed().as_secs_f64());
    }

    fn node(&self, name: &str) -> Option<Value> {
        self.api.get(&format!("/api/v1/nodes/{name}")).ok()
    }

    fn cordoned(&self, name: &str) -> bool {
        self.node(name).is_some_and(|node| node["spec"]["unschedulable"] == true)
    }

    /// Whether a pod of the workload is on the node, and not on its way out.
    fn runs(&self, workload: &str, node: &str) -> bool {
        self.api.list("/api/v1/pods").iter().any(|pod| {
            text(pod, "/metadata/labels/app") == workload
                && text(pod, "/spec/nodeName") == node
                && quiet::active(pod)
        })
    }

    /// Whether an event about the node or its NodeClaim has this reason.
    fn told(&self, reason: &str, about: &str) -> bool {
        let events = self.api.list("/api/v1/events");
        events
            .iter()
            .any(|event| event["reason"] == reason && text(event, "/involvedObject/name") == about)
    }

    fn logs(&self) -> String {
        let logs = self.children.iter().map(|(name, _)| {
            let text = fs::read_to_string(self.log(name)).unwrap_or_default();
            let lines: Vec<&str> = text.lines().collect();
            format!("--- {name}\n{}\n", lines[lines.len().saturating_sub(60)..].join("\n"))
        });
        logs.collect()
    }
}

impl Drop for Stage<'_> {
    fn drop(&mut self) {
        for (_, child) in &mut self.children {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}
