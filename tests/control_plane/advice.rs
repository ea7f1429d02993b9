//! Runs the first plan of `drain-preflight` exactly as printed: the preparation, the drain and the
//! undo commands. Checks that the drain finishes, that only the predicted workloads go down, and
//! that every spec is restored.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::api::{Api, has_condition, namespace, str_at};
use crate::cluster::Cluster;
use crate::harness::Harness;
use crate::harness::plugin_binary;
use crate::state::Drain;
use crate::{COMPONENTS_ENV_VAR, components, observed, random, settling, switches};

/// Environment variable that tells the isolated child process which state file to test.
pub const ADVICE_ENV_VAR: &str = "CONTROL_PLANE_ADVICE";

/// Seeds of states whose drain hangs, fails, is refused or takes something down.
const SEEDS: [u64; 4] = [1, 4, 6, 14];

/// Fixed states in which an extra replica looks like a fix, but is not.
const STATES: [&str; 5] = [
    "preemption-webhook",
    "webhook-external-name",
    "creation-quota-unstated",
    "creation-limit-range",
    "creation-runtime-class",
];

/// Time limit for one command.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(180);

/// Returns a trial for the random state of each of `SEEDS`, or else for a few seeds and fixed states.
pub fn trials() -> Vec<Trial> {
    let seeds = switches::seeds_or(crate::sample::first(SEEDS, 2));
    let mut trials: Vec<Trial> = seeds.into_iter().map(trial_for_seed).collect();
    if !switches::SEEDS.is_on() {
        let here = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane");
        let states = STATES.map(|name| trial_for_file(here.join(format!("states/{name}.yaml"))));
        trials.extend(trials_for_folder(&here.join("advice")));
        trials.extend(crate::sample::first(states, 2));
    }
    trials
}

fn trial_for_seed(seed: u64) -> Trial {
    Trial::test(format!("advice-{seed}"), move || run_isolated_trial(&random::write_state(seed)))
}

fn trials_for_folder(folder: &Path) -> impl Iterator<Item = Trial> {
    let files = std::fs::read_dir(folder).expect("the folder");
    files.map(|file| trial_for_file(file.expect("a file").path()))
}

fn trial_for_file(file: PathBuf) -> Trial {
    let name = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    Trial::test(format!("advice-{name}"), move || run_isolated_trial(&file))
}

fn run_isolated_trial(file: &Path) -> Result<(), Failed> {
    let components = components::ensure_built()?;
    let (passed, output) =
        crate::run_state_isolated(&[(ADVICE_ENV_VAR, file), (COMPONENTS_ENV_VAR, &components)])?;
    if let Some(line) = output.lines().find(|line| line.starts_with("ADVICE: ")) {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        println!("{name}: {}", line.trim_start_matches("ADVICE: "));
    }
    if passed { Ok(()) } else { Err(crate::outcome::failure(&output)) }
}

/// Runs the preflight, follows its advice, and returns the problems found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, api, .. } = harness;
        let drain = harness.run_steps();
        let mut problems = Vec::new();
        let summary = AdviceTrial { cluster, components, api, drain }.follow_advice(&mut problems);
        println!("ADVICE: {summary}");
        problems
    })
}

struct AdviceTrial<'a> {
    cluster: &'a Cluster,
    components: &'a Path,
    api: &'a Api,
    drain: &'a Drain,
}

impl AdviceTrial<'_> {
    fn follow_advice(&self, problems: &mut Vec<String>) -> String {
        let document = self.preflight();
        let verdict = str_at(&document, "/verdict").to_owned();
        let outcome = str_at(&document, "/drain/outcome").to_owned();
        let prediction = format!("{verdict}, {outcome}");
        let Some(plan) = document["ways"].get(0) else {
            let reasons = document["noWayOut"].as_array().into_iter().flatten();
            let reasons: Vec<&str> = reasons.filter_map(Value::as_str).collect();
            if verdict == "unsafe" && reasons.is_empty() {
                problems.push(format!("neither a plan nor a reason: {}", document["drain"]));
            }
            return format!("{prediction}; no plan: {reasons:?}");
        };
        println!("{}", serde_json::to_string_pretty(plan).expect("JSON"));
        let specs = self.mutable_specs();
        let done = AtomicBool::new(false);
        let limits = pod_limits(self.api);
        let (drain_result, undo_result, (down, over_limit)) = std::thread::scope(|scope| {
            let kubeconfig = self.cluster.kubeconfig.as_path();
            let watch = scope.spawn(|| watch_until(&Api::new(kubeconfig), &limits, &done));
            let drain_result =
                self.run_commands(strings(&plan["before"]).chain([str_at(plan, "/drainCommand")]));
            let undo_result = self.run_commands(strings(&plan["after"]));
            // Pods that were scaled down take a moment to terminate.
            std::thread::sleep(Duration::from_secs(5));
            done.store(true, Ordering::Relaxed);
            (drain_result, undo_result, watch.join().expect("the watch"))
        });
        // A dry run is expected to fail if a webhook rejects the eviction.
        if let Err(why) = &drain_result
            && !why.contains("--dry-run=server")
        {
            problems.push(format!("the plan: {why}"));
        }
        let named: Vec<&str> = strings(&plan["downtime"]).collect();
        for workload in &down {
            let (kind, name) = workload.split_once('/').expect("kind/namespace/name");
            let name = name.rsplit('/').next().expect("a name");
            let start = format!("{kind} {name} ").to_lowercase();
            let is_named = named.iter().any(|named| named.to_lowercase().starts_with(&start));
            let is_side_effect = strings(&plan["sideEffects"]).any(|clause| clause.contains(name));
            if !(is_named
                || kind == "Job" && (is_side_effect || has_finding(&document, kind, name)))
            {
                problems.push(format!("{workload} went down, which was not named: {named:?}"));
            }
        }
        for workload in over_limit {
            problems.push(format!("{workload} got an extra pod without evidence"));
        }
        if let Err(why) = undo_result {
            problems.push(format!("putting back: {why}"));
        }
        self.check_specs_restored(&specs, "putting back", problems);
        self.check_drain_restore(plan, &specs, problems);
        format!(
            "{prediction}; the plan {}",
            if drain_result.is_ok() { "finishes" } else { "fails" }
        )
    }

    fn check_specs_restored(
        &self,
        specs: &BTreeMap<String, String>,
        phase: &str,
        problems: &mut Vec<String>,
    ) {
        // The plan uncordons the drained nodes, even if they were cordoned before.
        let drained = |object: &str| {
            object.starts_with("/api/v1/nodes")
                && self.drain.nodes.iter().any(|node| object.ends_with(&format!("/{node}")))
        };
        for (object, spec) in
            self.mutable_specs().into_iter().filter(|(object, _)| !drained(object))
        {
            if specs.get(&object).is_some_and(|before| *before != spec) {
                problems.push(format!("{phase}: {object} is not as before: {spec}"));
            }
        }
    }

    /// Checks that `drain --prepare` runs the same plan, and undoes everything but the cordon.
    fn check_drain_restore(
        &self,
        plan: &Value,
        specs: &BTreeMap<String, String>,
        problems: &mut Vec<String>,
    ) {
        let is_manual =
            strings(&plan["before"]).any(|line| line.starts_with('#') || line.contains(" drain "));
        let document = self.preflight();
        let certain = document["ways"][0]["certainty"] == "certain";
        // `drain` does not run an unsafe plan without interactive confirmation.
        let is_unsafe = document["ways"][0]["verdict"] == "unsafe";
        let command = str_at(&document, "/ways/0/drainCommand");
        let uncordons =
            strings(&document["ways"][0]["before"]).any(|line| line.contains(" uncordon "));
        let is_manual = is_manual || uncordons || command.contains("--skip-wait");
        if is_manual || !certain || is_unsafe || str_at(plan, "/drainCommand").contains("&&") {
            return;
        }
        let output = self.run_plugin("drain", &["--yes", "--prepare", "--stuck-after=60s"]);
        let stderr = String::from_utf8_lossy(&output.stderr);
        println!("{stderr}\n{}", String::from_utf8_lossy(&output.stdout));
        if output.status.code() != Some(0) {
            problems.push(format!("drain --prepare: {}: {stderr}", output.status));
        }
        if let Err(why) =
            self.run_commands(strings(&plan["after"]).filter(|line| line.contains(" uncordon ")))
        {
            problems.push(format!("uncordon: {why}"));
        }
        self.check_specs_restored(specs, "drain --prepare", problems);
    }

    fn run_plugin(&self, command: &str, more: &[&str]) -> std::process::Output {
        let path = std::env::var("PATH").unwrap_or_default();
        Command::new(plugin_binary())
            .arg(command)
            .args(self.drain.nodes.iter().chain(&self.drain.flags))
            .args(more)
            .args(["-o", "json", "--kubeconfig"])
            .arg(&self.cluster.kubeconfig)
            .env("PATH", format!("{}:{path}", self.components.display()))
            .stdin(Stdio::null())
            .output()
            .expect("the binary")
    }

    fn preflight(&self) -> Value {
        let output = self.run_plugin("drain-preflight", &[]);
        serde_json::from_slice(&output.stdout).unwrap_or_else(|error| {
            crate::outcome::exit_with_wrong_result(format!(
                "no document ({error}): {}",
                String::from_utf8_lossy(&output.stderr)
            ))
        })
    }

    /// Runs commands in a shell, as if pasted, and stops at the first failure.
    fn run_commands<'c>(&self, commands: impl Iterator<Item = &'c str>) -> Result<(), String> {
        let path = std::env::var("PATH").unwrap_or_default();
        let path = format!("{}:{path}", self.components.display());
        for command in commands {
            let limit = COMMAND_TIMEOUT.as_secs().to_string();
            let words = ["--signal=KILL", &limit, "sh", "-c", command];
            let mut shell = Command::new("timeout");
            let shell = shell.args(words).env("PATH", &path).stdin(Stdio::null());
            let output = shell.output().expect("timeout");
            let text = [output.stdout, output.stderr].concat();
            let text = String::from_utf8_lossy(&text).into_owned();
            println!("$ {command}\n{text}");
            if !output.status.success() {
                let last = text.lines().last().unwrap_or_default();
                return Err(format!("{command}: {}: {last}", output.status));
            }
        }
        Ok(())
    }

    /// Returns the user-set fields of the objects that a plan may change.
    fn mutable_specs(&self) -> BTreeMap<String, String> {
        // Autoscaled workloads are skipped: without metrics, an autoscaler never scales down.
        let scalers = self.api.list("/apis/autoscaling/v2/horizontalpodautoscalers");
        let mut specs = BTreeMap::new();
        for (path, fields) in [
            ("/api/v1/nodes", ["/spec/unschedulable", ""]),
            ("/apis/apps/v1/deployments", ["/spec", ""]),
            ("/apis/apps/v1/statefulsets", ["/spec", ""]),
            ("/apis/autoscaling/v2/horizontalpodautoscalers", ["/spec", ""]),
            ("/apis/batch/v1/jobs", ["/spec/suspend", ""]),
            ("/apis/policy/v1/poddisruptionbudgets", ["/spec", "/metadata/annotations"]),
        ] {
            for mut object in
                self.api.list(path).into_iter().filter(|object| !is_autoscaled(object, &scalers))
            {
                remove_restart_annotation(&mut object);
                let values = fields.iter().filter(|field| !field.is_empty());
                let values = values.map(|field| match object.pointer(field) {
                    // An absent field and `false` are equivalent.
                    None | Some(Value::Bool(false)) => "-".to_owned(),
                    Some(value) => value.to_string(),
                });
                let name = format!("{}/{}", namespace(&object), str_at(&object, "/metadata/name"));
                specs.insert(format!("{path} {name}"), values.collect::<Vec<_>>().join(" "));
            }
        }
        specs
    }
}

fn is_autoscaled(object: &Value, scalers: &[Value]) -> bool {
    object["spec"]["replicas"].is_number()
        && scalers.iter().any(|scaler| {
            str_at(scaler, "/spec/scaleTargetRef/name") == str_at(object, "/metadata/name")
        })
}

fn has_finding(document: &Value, kind: &str, name: &str) -> bool {
    let mut findings = document["findings"].as_array().into_iter().flatten();
    findings.any(|finding| finding["object"]["kind"] == kind && finding["object"]["name"] == name)
}

/// Returns the largest number of pods for each workload whose spec gives no evidence that it
/// tolerates more. This restates the rule instead of asking the code under test.
fn pod_limits(api: &Api) -> BTreeMap<String, usize> {
    let scalers = api.list("/apis/autoscaling/v2/horizontalpodautoscalers");
    let running = pod_counts(api);
    let mut limits = BTreeMap::new();
    for (kind, path) in [("Deployment", "deployments"), ("StatefulSet", "statefulsets")] {
        for object in api.list(&format!("/apis/apps/v1/{path}")) {
            let name = str_at(&object, "/metadata/name");
            let replicas = object["spec"]["replicas"].as_u64().unwrap_or(1);
            let autoscaled =
                scalers.iter().any(|it| str_at(it, "/spec/scaleTargetRef/name") == name);
            let ours = namespace(&object) == "gpustack-system";
            if kind == "Deployment" && (replicas > 1 || autoscaled || ours) {
                continue;
            }
            let surge = &object["spec"]["strategy"]["rollingUpdate"]["maxSurge"];
            let surges = !surge.is_null() && *surge != 0 && *surge != "0%";
            let key = format!("{kind}/{}/{name}", namespace(&object));
            let wanted = usize::try_from(replicas).expect("a small number") + usize::from(surges);
            limits.insert(key.clone(), wanted.max(running.get(&key).copied().unwrap_or(0)));
        }
    }
    limits
}

/// Counts the pods of each workload that are neither finished nor terminating.
fn pod_counts(api: &Api) -> BTreeMap<String, usize> {
    let sets = api.list_cached("/apis/apps/v1/replicasets");
    let mut counts = BTreeMap::new();
    for pod in api.list_cached("/api/v1/pods").iter().filter(|pod| settling::is_active(pod)) {
        *counts.entry(observed::workload_key(pod, &sets)).or_default() += 1;
    }
    counts
}

/// Watches the cluster until `done` is set. Returns the workloads that lost their last Ready pod,
/// and those that exceeded their limit of pods.
fn watch_until(
    api: &Api,
    limits: &BTreeMap<String, usize>,
    done: &AtomicBool,
) -> (BTreeSet<String>, BTreeSet<String>) {
    let mut over_limit = BTreeSet::new();
    let before = ready_workloads(api);
    let mut down = BTreeSet::new();
    let mut missing: BTreeMap<String, Instant> = BTreeMap::new();
    while !done.load(Ordering::Relaxed) {
        std::thread::sleep(Duration::from_millis(200));
        let exceeds = |(key, pods): &(String, usize)| limits.get(key).is_some_and(|it| pods > it);
        over_limit.extend(pod_counts(api).into_iter().filter(exceeds).map(|(key, _)| key));
        let now = ready_workloads(api);
        for workload in before.difference(&now) {
            missing.entry(workload.clone()).or_insert_with(Instant::now);
        }
        missing.retain(|workload, _| !now.contains(workload));
        // Ignore short gaps: the watch may see the old pod go before the new one is Ready.
        let gone = missing.iter().filter(|(_, since)| since.elapsed().as_millis() > 500);
        down.extend(gone.map(|(workload, _)| workload.clone()));
    }
    (down, over_limit)
}

/// Returns the workloads with a Ready pod, apart from bare pods.
fn ready_workloads(api: &Api) -> BTreeSet<String> {
    let sets = api.list_cached("/apis/apps/v1/replicasets");
    let pods = api.list_cached("/api/v1/pods");
    let ready = pods.iter().filter(|pod| settling::is_active(pod) && has_condition(pod, "Ready"));
    let owners = ready.map(|pod| observed::workload_key(pod, &sets));
    owners.filter(|owner| !owner.starts_with("Pod/")).collect()
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// Removes the timestamp that `kubectl rollout restart` leaves in a pod template. Undoing it would
/// start another rollout.
fn remove_restart_annotation(object: &mut Value) {
    let Some(Value::Object(metadata)) = object.pointer_mut("/spec/template/metadata") else {
        return;
    };
    let Some(Value::Object(annotations)) = metadata.get_mut("annotations") else { return };
    annotations.remove("kubectl.kubernetes.io/restartedAt");
    if annotations.is_empty() {
        metadata.remove("annotations");
    }
}
