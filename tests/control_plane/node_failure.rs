//! Stops kubelets in generated clusters, and compares what follows with `node-failure`.
//!
//! A trial watches each workload's Ready pods until all that should recover have, then runs the
//! printed emergency steps and watches again. Times are only reported, because they depend on the
//! load of the machine.

mod generate;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use std::{env, fs};

use libtest_mimic::{Failed, Trial};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::api::{Api, has_condition, str_at};
use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::kubelet::Kubelets;
use crate::state::State;
use crate::{
    COMPONENTS_ENV_VAR, components, load, preflight, run_state_isolated, settling, switches,
};

/// Holds the seed for the process of a trial.
pub const NODE_FAILURE_ENV_VAR: &str = "CONTROL_PLANE_NODE_FAILURE";

/// The seeds without `SEEDS`: two nodes, and a zone.
const CI_SEEDS: [u64; 2] = [1, 2];

/// The flags of kube-apiserver and kube-controller-manager, unless `REAL_TIMES=1` is set.
const SHORT_TIMERS: [&[&str]; 2] = [
    &["--default-unreachable-toleration-seconds=15"],
    &[
        "--node-monitor-grace-period=30s",
        "--node-eviction-rate=0.5",
        "--resource-quota-sync-period=10s",
    ],
];

/// By how many seconds a recovery may miss the predicted range.
const TOLERANCE: f64 = 20.0;

/// Begins a line of a trial's output that holds an [`Observation`].
const RESULT_PREFIX: &str = "observed: ";

static OBSERVATIONS: Mutex<Vec<Observation>> = Mutex::new(Vec::new());

#[derive(Clone, Copy, Debug, Deserialize, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Recovery {
    Automatic,
    Manual,
    NodeReturns,
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
struct Range {
    least: u32,
    most: u32,
}

/// A row of the document's `workloads`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
struct Prediction {
    name: String,
    before: u32,
    lowest: u32,
    after: Range,
    recovery: Recovery,
    certainty: String,
    recovery_seconds: Option<Range>,
    cause: String,
}

#[derive(Debug, Deserialize, Serialize)]
struct Observation {
    predicted: Prediction,
    before: u32,
    lowest: u32,
    after: u32,
    recovery: Recovery,
    seconds: Option<f64>,
}

impl Observation {
    fn has_predicted_count(&self) -> bool {
        (self.predicted.after.least..=self.predicted.after.most).contains(&self.after)
    }

    /// Returns whether the prediction names one outcome, and that outcome happened.
    fn is_exact(&self) -> bool {
        let after = &self.predicted.after;
        self.predicted.certainty == "certain" && after.least == after.most && self.is_allowed()
    }

    /// Returns whether this is one of the outcomes that the prediction allows.
    fn is_allowed(&self) -> bool {
        let is_better =
            self.predicted.certainty == "possible" && self.recovery < self.predicted.recovery;
        (self.before, self.lowest) == (self.predicted.before, self.predicted.lowest)
            && (self.recovery == self.predicted.recovery || is_better)
            && self.has_predicted_count()
    }

    /// Returns whether a predicted recovery came in time, or `None` if none was predicted.
    fn is_in_time(&self) -> Option<bool> {
        let range = self.predicted.recovery_seconds?;
        let range = f64::from(range.least) - TOLERANCE..=f64::from(range.most) + TOLERANCE;
        Some(self.seconds.is_some_and(|seconds| range.contains(&seconds)))
    }
}

/// Returns a trial for each seed of `SEEDS`, or for the seeds of CI.
pub fn trials() -> Vec<Trial> {
    switches::seeds_or(CI_SEEDS)
        .into_iter()
        .map(|seed| Trial::test(format!("node-failure-{seed}"), move || run_isolated_trial(seed)))
        .collect()
}

fn run_isolated_trial(seed: u64) -> Result<(), Failed> {
    let (components, seed) = (components::ensure_built()?, seed.to_string());
    let (passed, output) = run_state_isolated(&[
        (NODE_FAILURE_ENV_VAR, Path::new(&seed)),
        (COMPONENTS_ENV_VAR, &components),
    ])?;
    let results = output.lines().filter_map(|line| line.strip_prefix(RESULT_PREFIX));
    let results = results.map(|line| serde_json::from_str::<Observation>(line).expect("a result"));
    OBSERVATIONS.lock().expect("the results").extend(results);
    if switches::VERBOSE.is_on() {
        println!("{output}");
    }
    if passed { Ok(()) } else { Err(crate::outcome::failure(&output)) }
}

/// Prints the totals of all trials that ran.
pub fn print_totals() {
    let all = OBSERVATIONS.lock().expect("the results");
    if all.is_empty() {
        return;
    }
    let count = |is: fn(&Observation) -> bool| all.iter().filter(|one| is(one)).count();
    println!("workloads that lost a pod with a node: {}", all.len());
    println!("  exact: {}", count(Observation::is_exact));
    println!("  among the possible outcomes: {}", count(|it| it.is_allowed() && !it.is_exact()));
    println!(
        "  recovered later than predicted, or never: {}",
        count(|it| it.recovery > it.predicted.recovery)
    );
    println!(
        "  times in the predicted range, give or take {TOLERANCE} s: {} of {}",
        count(|it| it.is_in_time() == Some(true)),
        count(|it| it.is_in_time().is_some())
    );
}

/// Runs one trial in its own namespaces, and returns the wrong predictions.
pub fn run_trial(seed: &Path, components: &Path) -> Vec<String> {
    let seed = seed.to_string_lossy().parse().expect("a seed");
    let long_timers = switches::REAL_TIMES.is_on();
    let flags = if long_timers { [&[][..]; 2] } else { SHORT_TIMERS };
    let workloads = if switches::SEEDS.is_on() { 50 } else { 20 };
    let mut cluster = Cluster::start_with_flags(components, flags);
    let file = cluster.file_path("state.yaml");
    let settings = generate::Settings { workloads, long_timers, flags };
    fs::write(&file, generate::state_file_text(seed, &settings)).expect("a written file");
    let (state, api) = (State::read(&file), Api::new(&cluster.kubeconfig));
    let kubelets = Kubelets::start(&cluster, &state);
    load::load(&state, &api, &mut cluster);
    let all_ready =
        || api.list_cached("/api/v1/pods").iter().all(|pod| has_condition(pod, "Ready"));
    settling::settle(&api, Duration::from_secs(20), Duration::from_secs(120), all_ready);
    assert!(all_ready(), "not all pods became Ready");

    let failed = generate::failed_nodes(seed);
    let mut command = Command::new(plugin_binary());
    command.arg("node-failure").args(failed).args(["-o", "json", "--kubeconfig"]);
    let document = match preflight::run_to_document(command.arg(&cluster.kubeconfig)) {
        Ok(document) => document,
        Err(problem) => return vec![problem],
    };
    let predictions: Vec<Prediction> =
        serde_json::from_value(document["workloads"].clone()).expect("the workloads");
    let before = ready_pods(&api, &[]);
    let lowest = ready_pods(&api, failed);
    let affected = before.iter().filter(|(name, ready)| lowest.get(*name) != Some(ready));
    let missing = affected.filter(|(name, _)| predictions.iter().all(|row| row.name != **name));
    let mut problems = Vec::from_iter(missing.map(|(name, _)| format!("{name} is not listed")));

    failed.iter().for_each(|node| kubelets.power_off(node));
    let watch = Watch { api: &api, failed, predictions: &predictions };
    // Long enough for the slowest toleration and for the last node of a zone.
    let shortest = if long_timers { 480 } else { 85 };
    let longest = predictions.iter().filter_map(|row| row.recovery_seconds).map(|it| it.most).max();
    let times = watch.wait_for_recovery(Recovery::Automatic, shortest, longest.unwrap_or(0) + 90);
    let after = ready_pods(&api, failed);
    problems.extend(run_emergency_steps(&document, components).err());
    // The garbage collector looks every 20 s. A replacement that tolerates every taint may attach its
    // volume to a failed node, and then needs the forced detach after six minutes.
    watch.wait_for_recovery(Recovery::Manual, 25, 540);
    let released = ready_pods(&api, failed);

    for predicted in predictions {
        let count =
            |counts: &BTreeMap<String, u32>| counts.get(&predicted.name).copied().unwrap_or(0);
        let recovery = match count(&before) {
            before if count(&after) >= before => Recovery::Automatic,
            before if count(&released) >= before => Recovery::Manual,
            _ => Recovery::NodeReturns,
        };
        let (before, lowest, after) = (count(&before), count(&lowest), count(&after));
        let seconds = times.get(&predicted.name).copied();
        let observation = Observation { predicted, before, lowest, after, recovery, seconds };
        println!("{RESULT_PREFIX}{}", serde_json::to_string(&observation).expect("JSON"));
        if !observation.is_allowed() {
            let name = &observation.predicted.name;
            let object = state.objects.iter().find(|it| it["metadata"]["labels"]["app"] == **name);
            problems.push(format!("{observation:?}\n{}", object.unwrap_or(&Value::Null)));
        }
    }
    if !problems.is_empty() {
        let pods = cluster.run_kubectl(&["get", "pods", "-A", "-o", "wide"].map(str::to_owned));
        println!("{}", String::from_utf8_lossy(&pods.stdout));
    }
    kubelets.stop();
    problems
}

/// Returns the number of Ready pods by workload, without those on the `failed` nodes.
fn ready_pods(api: &Api, failed: &[&str]) -> BTreeMap<String, u32> {
    let mut counts = BTreeMap::new();
    for pod in api.list_cached("/api/v1/pods") {
        let name = str_at(&pod, "/metadata/labels/app");
        let runs = has_condition(&pod, "Ready") && settling::is_active(&pod);
        if runs && !name.is_empty() && !failed.contains(&str_at(&pod, "/spec/nodeName")) {
            *counts.entry(name.to_owned()).or_default() += 1;
        }
    }
    counts
}

struct Watch<'a> {
    api: &'a Api,
    failed: &'a [&'a str],
    predictions: &'a [Prediction],
}

impl Watch<'_> {
    /// Waits `shortest` seconds, and up to `longest` for the workloads that should recover in this
    /// way. Returns after how many seconds each workload had all its Ready pods.
    fn wait_for_recovery(
        &self,
        recovery: Recovery,
        shortest: u32,
        longest: u32,
    ) -> BTreeMap<String, f64> {
        let start = Instant::now();
        let mut times = BTreeMap::new();
        loop {
            std::thread::sleep(Duration::from_secs(1));
            self.check_other_nodes();
            let (ready, now) = (ready_pods(self.api, self.failed), start.elapsed().as_secs_f64());
            for row in
                self.predictions.iter().filter(|row| ready.get(&row.name) >= Some(&row.before))
            {
                times.entry(row.name.clone()).or_insert(now.round());
            }
            let mut expected = self.predictions.iter().filter(|row| row.recovery == recovery);
            let done = expected.all(|row| times.contains_key(&row.name));
            if now >= f64::from(shortest) && (done || now >= f64::from(longest)) {
                return times;
            }
        }
    }

    /// Ends the trial as a harness failure if the machine was too busy for a heartbeat.
    fn check_other_nodes(&self) {
        for node in self.api.list_cached("/api/v1/nodes") {
            let name = str_at(&node, "/metadata/name");
            assert!(
                self.failed.contains(&name) || has_condition(&node, "Ready"),
                "{name} failed too"
            );
        }
    }
}

/// Runs the printed steps in a shell, as they would be pasted.
fn run_emergency_steps(document: &Value, components: &Path) -> Result<(), String> {
    let steps = document["emergencySteps"].as_array().into_iter().flatten();
    let script = Vec::from_iter(steps.filter_map(Value::as_str)).join("\n");
    println!("{script}");
    let path = format!("{}:{}", components.display(), env::var("PATH").unwrap_or_default());
    let output = Command::new("sh").args(["-ec", &script]).env("PATH", path).output().expect("sh");
    match output.status.success() {
        true => Ok(()),
        false => {
            Err(format!("an emergency step failed: {}", String::from_utf8_lossy(&output.stderr)))
        }
    }
}
