//! Runs the views live, on files and in watch mode. Compares them with each other, with the state's
//! expectations, and with the status that the real controllers report.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

use serde_json::Value;

use crate::cluster::Cluster;
use crate::fields::{list, text};
use crate::harness::plugin_binary;
use crate::state::Expect;
use crate::{compare, record};

/// The views that run for every state, with `-A`. Other views always cover the whole cluster.
const VIEWS: [&str; 3] = ["placement", "leases", "pdb"];

/// Fields that describe the source and time of the input, or that depend on the time.
const SOURCE_FIELDS: [&str; 8] =
    ["source", "cluster", "observedAt", "headline", "verdict", "risks", "findings", "notAssessed"];

/// Returns every mismatch between the live result, the result on files, the state's expectations
/// and the controllers' status.
pub fn run(cluster: &Cluster, captured: &Path, expect: &Expect) -> Vec<String> {
    let mut problems = compare_views(cluster, captured, expect);
    // A controller may have changed something in between, such as a taint, so retry.
    for _ in 0..2 {
        if problems.is_empty() {
            break;
        }
        sleep(Duration::from_secs(2));
        problems = compare_views(cluster, &record::capture(cluster), expect);
    }
    problems
}

/// Drops the outages of webhooks and aggregated APIs that only the files show. The live answer may name
/// the component that serves them instead.
fn drop_outages_of_webhooks(live: &mut Value, files: &mut Value) {
    const SUBJECTS: [&str; 3] = ["webhook", "aggregated API", "the API server rejects"];
    let (mut seen, mut expected) = (list(&live["brokenNow"]).to_vec(), Vec::new());
    let mut dropped = 0;
    for outage in list(&files["brokenNow"]) {
        if !seen.contains(outage) && SUBJECTS.iter().any(|word| text(outage).contains(word)) {
            dropped += 1;
        } else {
            expected.push(outage.clone());
        }
    }
    if seen.iter().filter(|outage| !expected.contains(outage)).count() <= dropped {
        seen.retain(|outage| expected.contains(outage));
    }
    (live["brokenNow"], files["brokenNow"]) = (seen.into(), expected.into());
}

fn compare_views(cluster: &Cluster, captured: &Path, expect: &Expect) -> Vec<String> {
    // This also compares the decoders: the server sends protobuf, and kubectl writes JSON or YAML.
    let mut problems = match (snapshot_pods(cluster, None), snapshot_pods(cluster, Some(captured)))
    {
        (Ok(live), Ok(files)) => diff_pods(&live, &files),
        (live, files) => [live.err(), files.err()].into_iter().flatten().collect(),
    };
    let extra_views = expect.views.keys().map(String::as_str).filter(|view| !VIEWS.contains(view));
    for view in VIEWS.into_iter().chain(extra_views) {
        let live = document(&mut command(cluster, view));
        let files = document(command(cluster, view).arg("-f").arg(captured).arg("--complete"));
        match (live, files) {
            (Ok(mut live), Ok(mut files)) => {
                // The role of `pdb` does not cover webhooks, so only a file shows their outages.
                if view == "pdb" {
                    drop_outages_of_webhooks(&mut live, &mut files);
                }
                let (left, right) =
                    (without_volatile_fields(&live), without_volatile_fields(&files));
                if left != right {
                    problems.push(format!(
                        "{view}: the live and the file form differ:\n  live:  {left}\n  files: \
                            {right}"
                    ));
                }
                if let Some(expected) = expect.views.get(view) {
                    problems.extend(compare::check_codes(
                        &expected.findings,
                        &expected.absent,
                        &live,
                    ));
                }
                if view == "placement" {
                    problems.extend(check_replica_counts(&live, captured));
                    problems.extend(check_stalled_rollouts(&live, captured));
                }
            }
            (live, files) => problems.extend([live.err(), files.err()].into_iter().flatten()),
        }
    }
    problems
}

/// Reads the objects of a capture.
fn objects(captured: &Path) -> Vec<Value> {
    let text = fs::read_to_string(captured).expect("the capture");
    let list: Value = serde_saphyr::from_str(&text).expect("YAML");
    list["items"].as_array().cloned().unwrap_or_default()
}

/// Reports rollouts that are stalled on an unschedulable pod but have no finding.
fn check_stalled_rollouts(placement: &Value, captured: &Path) -> Vec<String> {
    let objects = objects(captured);
    let of_kind = |kind: &'static str| objects.iter().filter(move |item| item["kind"] == kind);
    let owned = |item: &Value, owner: &Value| {
        let mut owners = item["metadata"]["ownerReferences"].as_array().into_iter().flatten();
        owners.any(|reference| reference["uid"] == owner["metadata"]["uid"])
    };
    let revision =
        |item: &Value| item["metadata"]["annotations"]["deployment.kubernetes.io/revision"].clone();
    let wedged = of_kind("Deployment").filter(|deployment| {
        let wanted = deployment["spec"]["replicas"].as_i64().unwrap_or(1);
        let may_be_missing = match &deployment["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] {
            Value::Number(number) => number.as_i64().unwrap_or(0),
            share => {
                share
                    .as_str()
                    .and_then(|text| text.strip_suffix('%')?.parse::<i64>().ok())
                    .unwrap_or(0)
                    * wanted
                    / 100
            }
        };
        let newest = of_kind("ReplicaSet").find(|set| owned(set, deployment) && revision(set) == revision(deployment));
        let has_unscheduled_pod = |set: &Value| of_kind("Pod").any(|pod| owned(pod, set) && pod["spec"]["nodeName"].is_null());
        let others = deployment["status"]["replicas"].as_i64() > deployment["status"]["updatedReplicas"].as_i64();
        may_be_missing == 0 && others && newest.is_some_and(has_unscheduled_pod)
    });
    let names = wedged
        .map(|deployment| &deployment["metadata"]["name"])
        .filter(|name| !has_stall_finding(placement, name));
    names
        .map(|name| format!("placement: the rollout of {name} stands still, and nothing says so"))
        .collect()
}

fn has_stall_finding(placement: &Value, name: &Value) -> bool {
    let mut findings = placement["findings"].as_array().into_iter().flatten();
    findings.any(|finding| {
        finding["object"]["name"] == *name
            && (finding["code"] == "rollout-stalls" || finding["code"] == "surge-port-collision")
    })
}

/// Reports Deployments whose replica counts in the view differ from their status.
fn check_replica_counts(placement: &Value, captured: &Path) -> Vec<String> {
    let objects = objects(captured);
    let deployments = objects.iter().filter(|item| item["kind"] == "Deployment");
    let rows = placement["components"].as_array();
    let mut problems = Vec::new();
    for deployment in deployments {
        let (name, namespace) =
            (&deployment["metadata"]["name"], &deployment["metadata"]["namespace"]);
        let reported = rows.into_iter().flatten().find(|row| {
            row["kind"] == "Deployment" && row["name"] == *name && row["namespace"] == *namespace
        });
        let ready = deployment["status"]["readyReplicas"].as_i64().unwrap_or(0);
        if reported.is_none_or(|row| {
            row["ready"] != ready || row["desired"] != deployment["spec"]["replicas"]
        }) {
            problems.push(format!(
                "placement: {namespace}/{name} has {ready} Ready, but told is {reported:?}"
            ));
        }
    }
    problems
}

/// Takes a snapshot of the cluster or of `files`, and returns each pod as one line of JSON.
fn snapshot_pods(cluster: &Cluster, files: Option<&Path>) -> Result<Vec<String>, String> {
    let mut command = Command::new(plugin_binary());
    command.args(["snapshot", "--kubeconfig"]).arg(&cluster.kubeconfig);
    if let Some(files) = files {
        command.arg("--complete").arg("-f").arg(files);
    }
    let output = command.stdin(Stdio::null()).output().map_err(|error| error.to_string())?;
    if !output.status.success() {
        return Err(format!("{command:?}: {}", String::from_utf8_lossy(&output.stderr)));
    }
    let text = String::from_utf8_lossy(&output.stdout);
    let pods = text.lines().filter(|line| line.contains(r#""kind":"Pod""#));
    Ok(pods.map(|line| line.trim().trim_end_matches(',').to_owned()).collect())
}

/// Reports the pods that differ, showing each from shortly before the first difference.
fn diff_pods(live: &[String], files: &[String]) -> Vec<String> {
    if live.len() != files.len() {
        return vec![format!("the server has {} pods, the files {}", live.len(), files.len())];
    }
    let pairs = live.iter().zip(files).filter(|(live, files)| live != files);
    pairs
        .map(|(live, files)| {
            let same =
                live.bytes().zip(files.bytes()).take_while(|(one, other)| one == other).count();
            let rest = |text: &str| {
                String::from_utf8_lossy(&text.as_bytes()[same.saturating_sub(80)..]).into_owned()
            };
            format!("a pod differs:\n  live:  {}\n  files: {}", rest(live), rest(files))
        })
        .collect()
}

fn command(cluster: &Cluster, view: &str) -> Command {
    let mut command = Command::new(plugin_binary());
    command.args([view, "-o", "json", "--kubeconfig"]).arg(&cluster.kubeconfig);
    if VIEWS.contains(&view) {
        command.arg("-A");
    }
    command
}

fn document(command: &mut Command) -> Result<Value, String> {
    let output =
        command.stdin(Stdio::null()).output().map_err(|error| format!("{command:?}: {error}"))?;
    let errors = String::from_utf8_lossy(&output.stderr);
    let document: Value = serde_json::from_slice(&output.stdout).map_err(|error| {
        format!("{command:?} printed no document ({error}), {}\n{errors}", output.status)
    })?;
    let gate = document["kind"] == "Verification" && document["verdict"] != "safe";
    let expected = match document["verdict"].as_str() {
        Some("unknown") => 3,
        _ => i32::from(gate),
    };
    match output.status.code() {
        Some(code) if code == expected => Ok(document),
        _ => Err(format!(
            "{command:?}: verdict {} but {}\n{errors}",
            document["verdict"], output.status
        )),
    }
}

/// Returns the document without the fields that depend on the source or the time.
fn without_volatile_fields(document: &Value) -> Value {
    let mut document = document.clone();
    if let Some(fields) = document.as_object_mut() {
        SOURCE_FIELDS.iter().for_each(|field| drop(fields.remove(*field)));
    }
    without_ages(&mut document);
    record::drop_assumed_routes(&mut document);
    record::drop_assumed_calls(&mut document);
    document
}

/// Clears the time-dependent Lease fields and the leaders derived from them.
pub fn without_ages(document: &mut Value) {
    for component in
        document.get_mut("components").and_then(Value::as_array_mut).into_iter().flatten()
    {
        for field in ["elections", "leaders", "leaderNodes"] {
            component[field] = Value::Null;
        }
        for replica in
            component.get_mut("replicas").and_then(Value::as_array_mut).into_iter().flatten()
        {
            replica["leads"] = Value::Null;
        }
    }
    for lease in document.get_mut("leases").and_then(Value::as_array_mut).into_iter().flatten() {
        for field in ["ageSeconds", "stale", "transitions"] {
            lease[field] = Value::Null;
        }
    }
}

/// A `placement --watch` process that runs while the cluster changes.
pub struct Watch {
    child: Child,
    output: PathBuf,
}

impl Watch {
    pub fn begin(cluster: &Cluster) -> Self {
        let output = cluster.file_path("watched.json");
        let file = File::create(&output).expect("a file");
        let child = command(cluster, "placement")
            .arg("--watch")
            .stdin(Stdio::null())
            .stdout(file)
            .stderr(Stdio::null())
            .spawn()
            .expect("a watch");
        Self { child, output }
    }

    fn documents(&self) -> Result<Vec<Value>, String> {
        let text = fs::read_to_string(&self.output).map_err(|error| error.to_string())?;
        Ok(serde_json::Deserializer::from_str(&text).into_iter().map_while(Result::ok).collect())
    }

    /// Stops the watch with SIGINT, and checks that its last document matches the current cluster.
    pub fn end(mut self, cluster: &Cluster) -> Result<(), String> {
        // The watch polls, and on a busy machine one poll can take many seconds.
        let mut now = document(&mut command(cluster, "placement"));
        for _ in 0..15 {
            let last = self.documents()?.last().map(watched_fields);
            if now.as_ref().ok().map(watched_fields) == last {
                break;
            }
            sleep(Duration::from_secs(2));
            now = document(&mut command(cluster, "placement"));
        }
        let interrupted =
            Command::new("kill").args(["-INT", &self.child.id().to_string()]).status();
        if interrupted.is_err() {
            let _ = self.child.kill();
        }
        let Some(status) = wait_for_exit(&mut self.child) else {
            return Err("the watch goes on after an interrupt".to_owned());
        };
        let shown = self.documents()?;
        let last = shown.last().map(watched_fields).unwrap_or_default();
        if status.code() != Some(0) {
            return Err(format!("the watch ended with {status}"));
        }
        match now {
            Ok(now) if watched_fields(&now) == last => Ok(()),
            Ok(now) => Err(format!(
                "the last of {} watched documents is not how it is:\n  now:  {}\n  last: {last}",
                shown.len(),
                watched_fields(&now)
            )),
            Err(problem) => Err(problem),
        }
    }
}

/// Waits up to ten seconds for the process to exit. Kills it and returns `None` otherwise.
fn wait_for_exit(child: &mut Child) -> Option<std::process::ExitStatus> {
    for _ in 0..100 {
        if let Ok(Some(status)) = child.try_wait() {
            return Some(status);
        }
        sleep(Duration::from_millis(100));
    }
    let _ = child.kill();
    let _ = child.wait();
    None
}

/// Returns the stable fields of `placement` that a watch prints. It simulates no node failures.
fn watched_fields(document: &Value) -> Value {
    let mut document = without_volatile_fields(document);
    for component in document["components"].as_array_mut().into_iter().flatten() {
        let losses = component["lossOfNode"].as_array_mut().into_iter().flatten();
        losses.filter_map(Value::as_object_mut).for_each(|loss| _ = loss.remove("outage"));
    }
    document
}
