//! Runs kured, and Karpenter with its KWOK provider, on a real control plane. `drain-plan --by`
//! must predict what each does, and `stuck` must explain the drains that do not finish.

mod karpenter;
mod kured;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::drainers::{self, ObservedRun};
use crate::harness::{self, Harness};
use crate::tools::{self, KURED};
use crate::{load, settling, switches};

/// The environment variable that passes the case's name to the namespaced child process.
pub const CASE_ENV_VAR: &str = "CONTROL_PLANE_REAL_DRAINER";
/// The environment variable that passes the drainer's binary, or the directory with the binary and
/// its manifests.
const PROGRAM_ENV_VAR: &str = "CONTROL_PLANE_REAL_DRAINER_PROGRAM";

const STATE: &str = "tests/control_plane/fixtures/three-nodes.yaml";

/// A PDB that never allows an eviction.
const BUDGET: &str = "
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
";

/// A test case for one drainer.
struct Case {
    name: &'static str,
    program: &'static str,
    /// The drainer's name for `--by`.
    by: &'static str,
    /// Objects to add to the fixture, as YAML.
    with: &'static str,
    /// Predicts the run, starts the drainer, and records the wrong predictions.
    run: fn(&mut DrainerCluster<'_>),
}

fn cases() -> impl Iterator<Item = Case> {
    kured::CASES.into_iter().chain(karpenter::CASES)
}

/// Returns the trials, if `REAL_DRAINERS` is on. Karpenter is built from source.
pub fn trials() -> Vec<Trial> {
    if !switches::REAL_DRAINERS.is_on() {
        return Vec::new();
    }
    cases().map(case_trial).collect()
}

fn case_trial(case: Case) -> Trial {
    let name = format!("real-{}", case.name);
    if case.program == KURED.name() {
        tools::trial(name, &[KURED], move || run_isolated_trial(&case, &KURED.path()?))
    } else {
        Trial::test(name, move || run_isolated_trial(&case, &karpenter::ensure_built()?))
    }
}

fn run_isolated_trial(case: &Case, program: &Path) -> Result<(), Failed> {
    harness::run_isolated_trial(&[(CASE_ENV_VAR, Path::new(case.name)), (PROGRAM_ENV_VAR, program)])
}

/// Runs a case, and returns the wrong predictions.
pub fn run_trial(name: &Path, components: &Path) -> Vec<String> {
    let case = cases().find(|case| Path::new(case.name) == name).expect("a case");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(STATE);
    Harness::run(&file, components, |harness| run_case(harness, &case))
}

fn run_case(Harness { cluster, api, .. }: &Harness, case: &Case) -> Vec<String> {
    let program = std::env::var_os(PROGRAM_ENV_VAR).expect("a program").into();
    let mut env = DrainerCluster {
        cluster,
        api,
        program,
        by: case.by,
        problems: Vec::new(),
        children: Vec::new(),
    };
    env.apply(case.with);
    (case.run)(&mut env);
    let problems = std::mem::take(&mut env.problems);
    if !problems.is_empty() {
        println!("{}", env.logs());
    }
    problems
}

/// A cluster with a drainer.
struct DrainerCluster<'a> {
    cluster: &'a Cluster,
    api: &'a Api,
    program: PathBuf,
    by: &'static str,
    problems: Vec<String>,
    /// The drainer's processes, by the names of their logs.
    children: Vec<(String, Child)>,
}

impl DrainerCluster<'_> {
    /// Applies the objects, and waits for the cluster to settle.
    fn apply(&self, text: &str) {
        let objects: Vec<Value> = serde_saphyr::from_multiple(text).expect("objects");
        objects.iter().filter(|object| !object.is_null()).for_each(|object| {
            load::apply(self.api, object);
        });
        self.wait_until_settled();
    }

    fn wait_until_settled(&self) {
        settling::settle(self.api, Duration::from_secs(6), Duration::from_secs(40), || {
            settling::missing_pods(self.api).is_empty()
        });
    }

    /// Returns the `drain-plan --by` document for these nodes.
    fn predict(&self, nodes: &[&str]) -> Value {
        let args = [&["drain-plan"], nodes, &["--by", self.by]].concat();
        drainers::run_plugin(self.cluster, &args)
    }

    /// Compares a prediction with the observed run, and checks the output of `stuck`.
    fn compare(&mut self, nodes: &[&str], predicted: &Value, mut observed: ObservedRun) {
        self.wait_until_settled();
        observed.pending = drainers::count_pending(self.api);
        println!("{observed:#?}");
        let mut problems = observed.compare(predicted);
        problems.extend(drainers::check_stuck(self.cluster, nodes, &observed, self.by));
        if !problems.is_empty() {
            println!("{}", serde_json::to_string_pretty(predicted).expect("a document"));
        }
        self.problems.extend(problems);
    }

    /// Starts a drainer process that logs to a file.
    fn start_process(&mut self, name: &str, mut command: Command) {
        let log = File::create(self.log_path(name)).expect("a log");
        command.stdin(Stdio::null()).stdout(log.try_clone().expect("a log")).stderr(log);
        self.children.push((name.to_owned(), command.spawn().expect("the drainer")));
    }

    fn log_path(&self, name: &str) -> PathBuf {
        self.cluster.file_path(&format!("{name}.log"))
    }

    /// Returns whether the process has logged `text`.
    fn log_contains(&self, name: &str, text: &str) -> bool {
        fs::read_to_string(self.log_path(name)).unwrap_or_default().contains(text)
    }

    /// Waits until `holds` is true, and panics after `seconds`.
    fn wait_until(&self, seconds: u64, what: &str, holds: impl Fn() -> bool) {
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

    fn is_cordoned(&self, name: &str) -> bool {
        self.node(name).is_some_and(|node| node["spec"]["unschedulable"] == true)
    }

    /// Returns whether the workload has an active pod on the node.
    fn has_running_pod(&self, workload: &str, node: &str) -> bool {
        self.api.list("/api/v1/pods").iter().any(|pod| {
            str_at(pod, "/metadata/labels/app") == workload
                && str_at(pod, "/spec/nodeName") == node
                && settling::is_active(pod)
        })
    }

    /// Returns whether an event about the node or its NodeClaim has this reason.
    fn has_event(&self, reason: &str, about: &str) -> bool {
        let events = self.api.list("/api/v1/events");
        events.iter().any(|event| {
            event["reason"] == reason && str_at(event, "/involvedObject/name") == about
        })
    }

    fn logs(&self) -> String {
        let logs = self.children.iter().map(|(name, _)| {
            let text = fs::read_to_string(self.log_path(name)).unwrap_or_default();
            let lines: Vec<&str> = text.lines().collect();
            format!("--- {name}\n{}\n", lines[lines.len().saturating_sub(60)..].join("\n"))
        });
        logs.collect()
    }
}

impl Drop for DrainerCluster<'_> {
    fn drop(&mut self) {
        for (_, child) in &mut self.children {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}
