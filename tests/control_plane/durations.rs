//! Compares the predicted duration of outages with the measured one. The drains are run by the
//! `drain` command, as a user with the role that `drain --explain-rbac` prints.
//!
//! Durations depend on the machine's load, so the default run is small and only checks bounds that
//! hold under any load. `REAL_TIMES=1` runs the whole measurement.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, has_condition, str_at};
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::settling;
use crate::switches;

/// The environment variable that passes the state file to the namespaced child process.
pub const DURATIONS_ENV_VAR: &str = "CONTROL_PLANE_DURATIONS";

/// Start delays of the measurement, in seconds. Each gets a Deployment and a StatefulSet.
const DELAYS: [u32; 12] = [2, 3, 4, 6, 8, 12, 16, 22, 30, 40, 50, 60];

const PODS: &str = "/api/v1/pods";

const DEADLINE: Duration = Duration::from_secs(240);

pub fn trial() -> Trial {
    harness::trial("durations", DURATIONS_ENV_VAR, "tests/control_plane/durations/empty.yaml")
}

/// One outage, in seconds.
struct Outage {
    workload: String,
    delay: u32,
    predicted: Option<(f64, f64)>,
    measured: f64,
}

impl Outage {
    fn is_within_range(&self) -> bool {
        self.predicted.is_some_and(|(least, most)| (least..=most).contains(&self.measured))
    }

    fn is_narrow(&self) -> bool {
        self.predicted.is_some_and(|(_, most)| most <= 2.0 * self.measured + 10.0)
    }
}

/// Drains the nodes in turn, and returns what is wrong.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    let is_whole = switches::REAL_TIMES.is_on();
    let (delays, nodes): (&[u32], &[&str]) =
        if is_whole { (&DELAYS, &["n1", "n2", "n1"]) } else { (&[8], &["n1"]) };
    Harness::run(file, components, |harness| {
        let run = Run { harness, components, workloads: create(harness, delays) };
        run.grant();
        let mut outages = Vec::new();
        for node in nodes {
            match run.drain(node) {
                Ok(measured) => outages.extend(measured),
                Err(problem) => return vec![problem],
            }
        }
        for Outage { workload, predicted, measured, .. } in &outages {
            println!("{workload:16} predicted {predicted:?}, measured {measured:.1} s");
        }
        if is_whole { too_many_misses(&outages) } else { ignored_delays(&outages) }
    })
}

fn too_many_misses(outages: &[Outage]) -> Vec<String> {
    let within = outages.iter().filter(|outage| outage.is_within_range());
    let (hits, useful) = (within.clone().count(), within.filter(|it| it.is_narrow()).count());
    let all = outages.len();
    let summary =
        format!("{hits} of {all} outages are within their range, {useful} in a narrow one");
    println!("{summary}");
    Vec::from_iter((10 * useful < 9 * all).then_some(summary))
}

/// Load can only lengthen a start, so a range must always reach the start delay.
fn ignored_delays(outages: &[Outage]) -> Vec<String> {
    let reaches = |it: &Outage| it.predicted.is_some_and(|(_, most)| most >= f64::from(it.delay));
    let wrong = outages.iter().filter(|outage| !reaches(outage));
    wrong.map(|it| format!("{} is predicted as {:?}", it.workload, it.predicted)).collect()
}

fn kubectl(harness: &Harness, line: &str) -> Output {
    harness.cluster.run_kubectl(&Vec::from_iter(line.split(' ').map(str::to_owned)))
}

fn run_kubectl_checked(harness: &Harness, line: &str) {
    let output = kubectl(harness, line);
    assert!(output.status.success(), "{line}: {output:?}");
}

/// Starts single replicas on n1, and returns the start delay of each.
fn create(harness: &Harness, delays: &[u32]) -> BTreeMap<String, u32> {
    run_kubectl_checked(harness, "cordon n2");
    let mut workloads = BTreeMap::new();
    for delay in delays {
        for kind in ["Deployment", "StatefulSet"] {
            let name = format!("{}-{delay}", kind.to_lowercase());
            let template = json!({
                "metadata": {"labels": {"app": name}, "annotations": {"test.gpustack-ha/start-delay": delay.to_string()}},
                "spec": {"containers": [{"name": "main", "image": "example"}]},
            });
            let workload = json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name},
                "spec": {"selector": {"matchLabels": {"app": name}}, "template": template}});
            let path = format!("/apis/apps/v1/namespaces/default/{}s", kind.to_lowercase());
            harness.api.post(&path, &workload).expect("a workload");
            workloads.insert(name, *delay);
        }
    }
    let started = Instant::now();
    while workloads.keys().any(|name| serving_node(&harness.api, name).is_none()) {
        assert!(started.elapsed() < DEADLINE, "the workloads do not start");
        thread::sleep(Duration::from_millis(200));
    }
    run_kubectl_checked(harness, "uncordon n2");
    workloads
}

/// Returns the node of the workload's Ready pod. A terminating pod is no endpoint any more.
fn serving_node(api: &Api, workload: &str) -> Option<String> {
    let pods = api.list_cached(PODS);
    let mut own = pods.iter().filter(|pod| str_at(pod, "/metadata/labels/app") == workload);
    let pod = own.find(|pod| has_condition(pod, "Ready") && settling::is_active(pod))?;
    Some(str_at(pod, "/spec/nodeName").to_owned())
}

struct Run<'a> {
    harness: &'a Harness,
    components: &'a Path,
    workloads: BTreeMap<String, u32>,
}

impl Run<'_> {
    fn plugin(&self, args: &[&str]) -> Command {
        let path = std::env::var("PATH").unwrap_or_default();
        let mut command = Command::new(plugin_binary());
        command
            .args(args)
            .arg("--kubeconfig")
            .arg(&self.harness.cluster.kubeconfig)
            .env("PATH", format!("{}:{path}", self.components.display()))
            .stdin(Stdio::null());
        command
    }

    fn grant(&self) {
        let role = self.plugin(&["drain", "--explain-rbac"]).output().expect("the binary").stdout;
        let file = self.harness.cluster.file_path("role.yaml");
        fs::write(&file, role).expect("the role");
        run_kubectl_checked(self.harness, &format!("apply -f {}", file.display()));
        run_kubectl_checked(
            self.harness,
            "create clusterrolebinding sre --clusterrole=gpustack-ha-drain --user=sre",
        );
        let started = Instant::now();
        while !kubectl(self.harness, "get nodes --as sre").status.success() {
            assert!(started.elapsed() < DEADLINE, "the role does not come into force");
            thread::sleep(Duration::from_millis(100));
        }
    }

    /// Predicts the drain of a node, runs it, and uncordons the node.
    fn drain(&self, node: &str) -> Result<Vec<Outage>, String> {
        let preflight = self.plugin(&["drain-preflight", node, "-o", "json"]).output();
        let document: Value = serde_json::from_slice(&preflight.expect("the binary").stdout)
            .map_err(|error| format!("no document: {error}"))?;
        let mut drain =
            self.plugin(&["drain", node, "--yes", "--accept=single-replica", "--as=sre"]);
        let (output, measured) = thread::scope(|scope| {
            let drain = scope.spawn(move || drain.output().expect("the binary"));
            let measured = self.measure(node);
            (drain.join().expect("the drain's thread"), measured)
        });
        if !output.status.success() || measured.len() < self.workloads.len() {
            return Err(format!("the drain of {node} does not move every pod: {output:?}"));
        }
        run_kubectl_checked(self.harness, &format!("uncordon {node}"));
        let outages = measured.into_iter().map(|(workload, measured)| Outage {
            delay: self.workloads[&workload],
            predicted: predicted(&document, &workload),
            measured: measured.as_secs_f64(),
            workload,
        });
        Ok(outages.collect())
    }

    /// Returns for how long each workload had no Ready pod before it had one on another node.
    fn measure(&self, node: &str) -> BTreeMap<String, Duration> {
        let (mut down_since, mut measured) = (BTreeMap::new(), BTreeMap::new());
        let started = Instant::now();
        while measured.len() < self.workloads.len() && started.elapsed() < DEADLINE {
            for name in self.workloads.keys() {
                let serving = serving_node(&self.harness.api, name);
                if serving.as_deref() == Some(node) {
                    continue;
                }
                let since = down_since.entry(name).or_insert_with(Instant::now);
                if serving.is_some() {
                    measured.entry(name.clone()).or_insert_with(|| since.elapsed());
                }
            }
            thread::sleep(Duration::from_millis(100));
        }
        measured
    }
}

fn predicted(document: &Value, workload: &str) -> Option<(f64, f64)> {
    let loss = document["losses"].as_array()?.iter().find(|loss| loss["name"] == workload)?;
    let range = &loss["downtimeSeconds"];
    range["least"].as_f64().zip(range["most"].as_f64())
}
