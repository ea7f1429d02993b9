//! Checks that a live answer equals the answer from a complete dump, although it reads less, and
//! that the role of the first release still gets an answer.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use libtest_mimic::Trial;
use serde_json::Value;

use crate::cluster::Cluster;
use crate::harness::{self, Harness, plugin_binary};
use crate::record;
use crate::relay::Relay;

/// Holds the state file for the process of the trial.
pub const LIVE_ENV_VAR: &str = "CONTROL_PLANE_LIVE";

/// Each command line, with text that shows that it followed a provider or an autoscaler.
/// The flag says whether it reads a Service, without which routes do not matter.
const QUESTIONS: [(&str, &str, bool); 9] = [
    ("drain-preflight nfs --max-downtime 1h", "cms and quorum hang", true),
    ("drain-preflight export", "loader hangs", false),
    ("drain-preflight longhorn", "store hangs", false),
    ("drain-preflight karpenter", "Karpenter may add a node to pool general", false),
    ("drain-preflight gke", "Cluster Autoscaler may add a node to pool l4", false),
    ("drain-preflight --each", "store hangs", true),
    ("node-failure --each", "loader hangs", true),
    ("rollout-preflight -A", "to pool l4", true),
    ("audit", "loader hangs", true),
];

/// The fields that say where an answer came from. The headline repeats the flags.
const SOURCE_FIELDS: [&str; 4] = ["cluster", "source", "observedAt", "headline"];

pub fn trial() -> Trial {
    harness::trial("live", LIVE_ENV_VAR, "tests/control_plane/fixtures/providers.yaml")
}

fn ask(cluster: &Cluster, line: &str, flags: &[&str]) -> Value {
    let output = Command::new(plugin_binary())
        .args(line.split(' ').chain(["-o", "json"]).chain(flags.iter().copied()))
        .env("KUBECONFIG", &cluster.kubeconfig)
        .output()
        .expect("the binary");
    let mut document: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{line}: {output:?}"));
    document.as_object_mut().expect("an object").retain(|key, _| !SOURCE_FIELDS.contains(&&**key));
    document
}

fn kubectl(cluster: &Cluster, words: &[&str]) -> Vec<u8> {
    let output = cluster.run_kubectl(&Vec::from_iter(words.iter().map(ToString::to_string)));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |Harness { cluster, .. }| {
        let role = file.with_file_name("released-role.yaml");
        kubectl(cluster, &["apply", "-f", &role.to_string_lossy()]);
        let (usual, add_ons) = (record::capture(cluster), cluster.file_path("add-ons.yaml"));
        let kinds = "nodepools.karpenter.sh,replicas.longhorn.io,configmaps";
        let mut dump = kubectl(cluster, &["get", kinds, "-A", "-o", "yaml"]);
        // The cluster does not serve this kind, which only an empty list can show.
        dump.extend(b"---\n{apiVersion: longhorn.io/v1beta2, kind: SettingList, items: []}\n");
        fs::write(&add_ons, dump).expect("a dump");
        let files = [&usual, &add_ons].map(|path| format!("--filename={}", path.display()));
        let mut problems = Vec::new();
        for (line, expected, needs_routes) in QUESTIONS {
            let live = ask(cluster, line, &[]);
            if !live.to_string().contains(expected) {
                problems.push(format!("{line} does not say `{expected}`: {live:#}"));
            }
            let dumped = ask(cluster, line, &[&files[0], &files[1], "--complete"]);
            let differences = json_patch::diff(&live, &dumped);
            if !differences.is_empty() {
                problems.push(format!("{line} differs for a dump: {differences:#}"));
            }
            let restricted = ask(cluster, line, &["--as", "released"]);
            problems.extend(check_released_role(line, &restricted, needs_routes));
        }
        problems.extend(check_connections_of_watch(cluster));
        problems
    })
}

/// A watch connects only in its first poll.
fn check_connections_of_watch(cluster: &Cluster) -> Option<String> {
    let relay = Relay::start(Duration::ZERO);
    let mut watch = Command::new(plugin_binary())
        .args(["placement", "-A", "--watch", "--verbose", &relay.flag])
        .env("KUBECONFIG", &cluster.kubeconfig)
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary");
    // Each poll ends with the sum of its requests.
    let log = BufReader::new(watch.stderr.take().expect("a pipe")).lines().map_while(Result::ok);
    let polls = log.filter(|line| line.starts_with("in all"));
    let counts: Vec<usize> = polls.take(3).map(|_| relay.connections()).collect();
    watch.kill().and_then(|()| watch.wait()).expect("the end of the watch");

    (counts.len() < 3 || counts[2] > counts[0])
        .then(|| format!("after each poll, a watch has opened {counts:?} connections"))
}

/// Returns a problem unless the kinds that the role lacks are only assumed.
fn check_released_role(line: &str, answer: &Value, needs_routes: bool) -> Option<String> {
    let assumed = answer["assumed"].to_string();
    let unread = ["nodepools.karpenter.sh", "replicas.longhorn.io", "cluster-autoscaler-status"];
    let is_answered = !answer.to_string().contains(r#""affectsVerdict":true"#);
    let is_assumed = unread.iter().all(|kind| assumed.contains(kind))
        && assumed.contains("ingresses") == needs_routes;
    (!is_answered || !is_assumed).then(|| format!("{line} with the released role: {answer:#}"))
}
