//! Runs the preflight live, on captured files and on a snapshot, and compares the documents.

use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::record;
use crate::state::Drain;

/// The fields that describe the input source, and therefore differ between live and files.
const SOURCE_FIELDS: [&str; 4] = ["source", "cluster", "observedAt", "drainCommand"];

/// Number of attempts, in case the cluster changes between two reads.
const MAX_ATTEMPTS: usize = 3;

/// Returns the live document after checking that captured files and a snapshot give the same one.
pub fn run(cluster: &Cluster, drain: &Drain, captured: &Path) -> Result<Value, String> {
    let mut flags = drain.flags.clone();
    if has_eviction_rule(captured) {
        flags.push("--dry-run=none".to_owned());
    }
    let drain = &Drain { nodes: drain.nodes.clone(), flags };
    let mut tries = 1;
    loop {
        match compare_with_capture(cluster, drain, captured) {
            Err(_) if tries < MAX_ATTEMPTS => record::capture(cluster),
            result => return result,
        };
        tries += 1;
    }
}

/// By default, a live run tries the evictions that a webhook sees, and so knows more than any file.
fn has_eviction_rule(captured: &Path) -> bool {
    std::fs::read_to_string(captured).expect("the capture").contains("pods/eviction")
}

/// Returns the default live document, if [`run`] has turned its dry runs off.
pub fn run_with_tried_evictions(
    cluster: &Cluster,
    drain: &Drain,
    captured: &Path,
) -> Option<Result<Value, String>> {
    has_eviction_rule(captured).then(|| run_to_document(&mut preflight_command(cluster, drain)))
}

fn compare_with_capture(
    cluster: &Cluster,
    drain: &Drain,
    captured: &Path,
) -> Result<Value, String> {
    let live = compare_with_snapshot(cluster, drain)?;
    let mut files = run_to_document(
        preflight_command(cluster, drain).arg("-f").arg(captured).arg("--complete"),
    )?;
    crate::record::drop_assumed_routes(&mut files);
    // Plain files do not show how long a pod has been Terminating, so the result may be unknown.
    let skips = drain.flags.iter().any(|flag| flag.starts_with("--skip-wait-for-delete-timeout"));
    if skips && (files["verdict"] == "unknown" || files["verdict"] == live["verdict"]) {
        return Ok(live);
    }
    let [left, right] = [&live, &files].map(|document| without_commands(without_source(document)));
    let differing: Vec<String> = left
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(key, value)| right.get(key) != Some(value))
        .map(|(key, value)| format!("  {key} live:  {value}\n  {key} files: {}", right[key]))
        .collect();
    if left == right {
        Ok(live)
    } else {
        Err(format!("the live and the file form differ:\n{}", differing.join("\n")))
    }
}

/// Returns the live document after checking that a snapshot gives the same one, apart from its
/// source and time. Retries, because the cluster may change between the two reads.
fn compare_with_snapshot(cluster: &Cluster, drain: &Drain) -> Result<Value, String> {
    let file = cluster.file_path("snapshot.json");
    let mut tries = 0;
    loop {
        let mut live = run_to_document(&mut preflight_command(cluster, drain))?;
        record::drop_assumed_calls(&mut live);
        let mut command = Command::new(plugin_binary());
        command.args(["snapshot", "--kubeconfig"]).arg(&cluster.kubeconfig).arg("-O").arg(&file);
        let output = command.stdin(Stdio::null()).output().map_err(|error| error.to_string())?;
        if !output.status.success() || !output.stderr.is_empty() {
            return Err(format!("snapshot: {}", String::from_utf8_lossy(&output.stderr)));
        }
        let mut from_snapshot =
            run_to_document(preflight_command(cluster, drain).arg("-f").arg(&file))?;
        let original = live.clone();
        for document in [&mut live, &mut from_snapshot] {
            document["source"] = Value::Null;
            document["observedAt"] = Value::Null;
            remove_countdown(document);
        }
        tries += 1;
        if live == from_snapshot {
            return Ok(original);
        }
        if tries == MAX_ATTEMPTS {
            return Err(format!(
                "a snapshot answers otherwise:\n  live:     {live}\n  snapshot: {from_snapshot}"
            ));
        }
    }
}

/// Builds the preflight command. The connection flags are passed even for files, because suggested
/// commands repeat them.
pub fn preflight_command(cluster: &Cluster, drain: &Drain) -> Command {
    let mut command = command_for_drain(&drain.nodes, &drain.flags);
    command.arg("--kubeconfig").arg(&cluster.kubeconfig);
    command
}

/// Runs the preflight with `--dry-run=server`.
pub fn run_with_server_dry_run(cluster: &Cluster, drain: &Drain) -> Result<Value, String> {
    run_to_document(preflight_command(cluster, drain).arg("--dry-run=server"))
}

/// Builds a preflight of the same drain as kubectl's. The preflight turns on two flags by default
/// that kubectl does not, so these are set to false unless the drain uses them.
fn command_for_drain(nodes: &[String], flags: &[String]) -> Command {
    let mut command = Command::new(plugin_binary());
    command.arg("drain-preflight").args(nodes).args(flags).args(["-o", "json"]);
    for assumed in ["--ignore-daemonsets", "--delete-emptydir-data"] {
        if !flags.iter().any(|flag| flag.starts_with(assumed)) {
            command.arg(format!("{assumed}=false"));
        }
    }
    command
}

/// Runs a preflight, checks that its exit code matches its verdict, and returns its document.
pub fn run_to_document(command: &mut Command) -> Result<Value, String> {
    let Output { status, stdout, stderr } =
        command.stdin(Stdio::null()).output().map_err(|error| format!("{command:?}: {error}"))?;
    let errors = String::from_utf8_lossy(&stderr);
    let document: Value = serde_json::from_slice(&stdout).map_err(|error| {
        format!("{command:?} printed no document ({error}), {status}\n{errors}")
    })?;
    let expected = match document["verdict"].as_str() {
        Some("safe") => 0,
        Some("at-risk" | "unsafe") => 1,
        _ => 3,
    };
    if status.code() == Some(expected) {
        Ok(document)
    } else {
        Err(format!("verdict {} but {status}\n{errors}", document["verdict"]))
    }
}

fn without_source(document: &Value) -> Value {
    let mut document = document.clone();
    if let Some(fields) = document.as_object_mut() {
        SOURCE_FIELDS.iter().for_each(|field| drop(fields.remove(*field)));
    }
    remove_countdown(&mut document);
    document
}

/// Removes the time for which the drain waits, because it runs down between two reads.
fn remove_countdown(value: &mut Value) {
    match value {
        Value::String(text) if text.contains("drain waits about") => {
            text.retain(|character| !character.is_ascii_digit());
        }
        Value::Array(items) => items.iter_mut().for_each(remove_countdown),
        Value::Object(fields) => {
            fields.remove("waitSeconds");
            fields.values_mut().for_each(remove_countdown);
        }
        _ => {}
    }
}

/// Removes the commands from the suggested fixes and keeps only their effects. The right command
/// depends on how long a pod has been Terminating or not Ready, which plain files do not show.
fn without_commands(mut document: Value) -> Value {
    let has_plan = document["ways"][0].is_object();
    for plan in document["ways"].as_array_mut().into_iter().flatten() {
        for field in ["steps", "before", "after", "verdict"] {
            plan[field].take();
        }
        // For the same reason, a plan with this flag has a condition in the answer from files.
        if plan["drainCommand"].to_string().contains("--skip-wait-for-delete-timeout") {
            plan["sideEffects"] = Value::Null;
        }
    }
    if has_plan {
        // These fields describe the commands.
        document["headline"]["todo"].take();
        for risk in document["risks"].as_array_mut().into_iter().flatten() {
            risk["cure"].take();
        }
    }
    document["noWayOut"].take();
    document
}
