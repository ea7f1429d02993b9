//! Tests what `snapshot` writes, and that commands give the same results on it as on the live
//! cluster.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::atomic::Ordering;

use crate::support::api_server::{ApiServer, ListRequest, Reply, forbidden_response, is_kind};
use crate::support::sample;
use gpustack_ha::cluster::kinds::Kind;
use serde_json::{Value, json};
use tempfile::TempDir;

/// Returns the read-only command lines to compare, for a cluster that has `node`.
fn read_only_commands(node: &str) -> Vec<Vec<String>> {
    [
        vec!["drain-preflight", node],
        vec!["drain-preflight", node, "--force", "--disable-eviction"],
        vec!["drain-preflight", "-l", "kubernetes.io/hostname", "--one-by-one"],
        vec!["drain-preflight", "--each"],
        vec!["drain-preflight", "--each", "-l", "kubernetes.io/hostname"],
        vec!["placement"],
        vec!["placement", "-A"],
        vec!["pdb"],
        vec!["pdb", "-A"],
        vec!["leases"],
    ]
    .iter()
    .map(|words| words.iter().map(|word| (*word).to_owned()).collect())
    .collect()
}

pub(crate) fn run_binary(words: &[impl AsRef<str>]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(words.iter().map(AsRef::as_ref))
        .env_remove("KUBECONFIG")
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

pub(crate) fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}

/// Runs a command and returns its standard output, which must not be empty.
#[track_caller]
fn successful_stdout(words: &[impl AsRef<str>]) -> String {
    let output = run_binary(words);
    assert!(!output.stdout.is_empty(), "{}", text(&output.stderr));
    text(&output.stdout)
}

fn example_objects() -> Vec<Value> {
    read_objects(Path::new("examples/two-kueue-replicas.yaml"))
}

pub(crate) fn read_objects(file: &Path) -> Vec<Value> {
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).unwrap();
    let documents: Vec<Value> = serde_saphyr::from_multiple(&text).unwrap();
    match documents.as_slice() {
        [list] => list["items"].as_array().unwrap().clone(),
        _ => documents,
    }
}

/// Returns a sample of the recordings, chosen by name.
fn recordings() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clusters/recorded");
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<PathBuf> = files
        .filter(|path| path.extension().is_some_and(|extension| extension == "yaml"))
        .collect();
    files.sort();
    let one_in = if sample::is_exhaustive() { 16 } else { 32 };
    files.retain(|file| sample::contains(file.file_stem().unwrap().to_str().unwrap(), one_in));
    assert!(!files.is_empty());
    files
}

fn first_node(objects: &[Value]) -> String {
    let node = objects.iter().find(|object| is_kind(object, Kind::Node)).unwrap();
    node["metadata"]["name"].as_str().unwrap().to_owned()
}

/// Runs a command, and returns the part of its output that must not depend on the source.
fn comparable_output(command: &[String], more: &[&str]) -> String {
    let words: Vec<&str> = command
        .iter()
        .map(String::as_str)
        .chain(["-o", "json"])
        .chain(more.iter().copied())
        .collect();
    let output = run_binary(&words);
    // If there is no document, compare standard error. Skip the notes, which describe attempts that
    // only happen on a live cluster.
    match output.stdout.is_empty() {
        true => text(&output.stderr)
            .lines()
            .filter(|line| !line.starts_with("note: "))
            .collect::<Vec<_>>()
            .join("\n"),
        false => {
            // A live run makes no assumptions about kinds that it did not request.
            let mut document: Value = serde_json::from_slice(&output.stdout).unwrap();
            document.as_object_mut().unwrap().remove("assumed");
            format!("{document:#}")
        }
    }
}

/// Runs each command on a fake API server and on a snapshot of it, and returns the differences.
fn assert_round_trip(
    objects: Vec<Value>,
    reply: impl Fn(&ListRequest) -> Reply + Send + Sync + 'static,
) -> Vec<String> {
    let folder = TempDir::new().unwrap();
    let node = first_node(&objects);
    let server = ApiServer::start(objects, reply);
    let kubeconfig = server.write_kubeconfig(folder.path());
    let file = folder.path().join("snapshot.json").display().to_string();
    let output = run_binary(&["snapshot", "-O", &file, &kubeconfig]);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    let mut problems = Vec::new();
    for command in read_only_commands(&node) {
        let live = comparable_output(&command, &[&kubeconfig]).replacen(
            "\"source\": \"live\"",
            "\"source\": \"files\"",
            1,
        );
        // Suggested commands repeat the source.
        let read = comparable_output(&command, &[&kubeconfig, "-f", &file])
            .replace(&format!(" -f {file}"), "");
        if live != read {
            let pairs = live.lines().zip(read.lines()).filter(|(live, read)| live != read);
            let lines: Vec<String> = pairs
                .take(8)
                .map(|(live, read)| format!("  live  {live}\n  files {read}"))
                .collect();
            problems.push(format!("{}:\n{}", command.join(" "), lines.join("\n")));
        }
    }
    problems
}

#[test]
fn snapshot_gives_the_same_results_as_the_live_cluster() {
    let mut problems = Vec::new();
    let count = if sample::is_quick() { 1 } else { usize::MAX };
    for file in recordings().into_iter().take(count) {
        for problem in assert_round_trip(read_objects(&file), |_| Reply::Normal) {
            problems.push(format!("{}: {problem}", file.file_stem().unwrap().display()));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn an_older_snapshot_gets_no_finding_about_fields_that_it_lacks() {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("snapshot.json");
    let run_on = |snapshot: &str, command: &[&str]| {
        std::fs::write(&file, snapshot).unwrap();
        text(&run_binary(&[command, &["-f", file.to_str().unwrap()]].concat()).stdout).to_string()
    };
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/high-availability.yaml");
    let current = text(&run_binary(&["snapshot", "-f", example, "--complete"]).stdout).to_string();
    let older = current.replace("  \"fieldsVersion\": 1,\n", "");
    let drain = ["drain-preflight", "cp-1", "-o", "json"];
    assert!(run_on(&current, &drain).contains("pre-stop-missing"));
    let answer = run_on(&older, &drain);
    assert!(answer.contains("\"risks\"") && !answer.contains("pre-stop-missing"), "{answer}");
    let saved_again = run_on(&older, &["snapshot"]);
    assert!(saved_again.contains("\"items\"") && !saved_again.contains("fieldsVersion"));
}

#[test]
fn a_snapshot_of_files_keeps_what_was_assumed_about_them() {
    let folder = TempDir::new().unwrap();
    let saved = folder.path().join("snapshot.json");
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/high-availability.yaml");
    fs::write(&saved, successful_stdout(&["snapshot", "-f", example])).unwrap();

    let [from_files, from_snapshot] = [example, saved.to_str().unwrap()].map(|file| {
        let answer = successful_stdout(&["drain-preflight", "cp-1", "-o", "json", "-f", file]);
        serde_json::from_str::<Value>(&answer).unwrap()["assumed"].to_string()
    });

    assert!(from_files.contains("the files hold all pods"), "{from_files}");
    assert_eq!(from_snapshot, from_files);
}

/// Returns the numbers in the row for `path` of the request table that `-v` prints.
fn request_row(command: &[&str], stderr: &str, path: &str) -> Vec<u64> {
    let words = stderr.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    let mut rows =
        words.filter(|words| words.len() > 4 && words.join(" ").starts_with(&format!("{path} ")));
    let row = rows.next().unwrap_or_else(|| panic!("{command:?}: no {path}: {stderr}"));
    assert_eq!(rows.next(), None, "{command:?}: {path} twice");
    row.iter().filter_map(|word| word.parse().ok()).collect()
}

#[test]
fn verbose_output_counts_every_request() {
    let folder = TempDir::new().unwrap();
    let mut objects = example_objects();
    for index in 0..1200 {
        let name = format!("filler-{index}");
        objects.push(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": "filler"}, "spec": {}}));
    }
    let (pods, node) =
        (objects.iter().filter(|object| is_kind(object, Kind::Pod)).count(), first_node(&objects));
    let server = ApiServer::start(objects, |_| Reply::Normal);
    let kubeconfig = server.write_kubeconfig(folder.path());
    for command in [
        &["drain-preflight", &node][..],
        &["placement", "-A"],
        &["pdb", "-A"],
        &["leases"],
        &["snapshot"],
    ] {
        let output = run_binary(&[command, &[&kubeconfig, "-v"]].concat());
        let stderr = text(&output.stderr);
        let received = server.request_count.swap(0, Ordering::Relaxed);
        let count_logged = |log: &str| log.matches(&server.address).count() as u64;
        assert_eq!(count_logged(&stderr), received, "{command:?}: {stderr}");
        // The probe of the webhooks follows the table.
        let (before_table, _) = stderr.split_once("\nREQUEST ").unwrap();
        assert_eq!(
            request_row(command, &stderr, "in all")[0],
            count_logged(before_table),
            "{command:?}: {stderr}"
        );
        if command[0] != "leases" {
            let all = request_row(command, &stderr, "/api/v1/pods");
            assert_eq!(all[..2], [3, pods as u64], "{command:?}: {stderr}");
            assert!(
                all[2] > 50_000 && request_row(command, &stderr, "in all")[2] > all[2],
                "{stderr}"
            );
        }
        // A stale watch cache could hide a PDB.
        assert!(!stderr.contains("resourceVersion"), "{stderr}");
    }
    assert!(text(&run_binary(&["leases", &kubeconfig]).stderr).is_empty());
}

#[test]
fn forbidden_kinds_survive_the_round_trip() {
    let mut problems = Vec::new();
    const DECISIVE_KINDS: &[Kind] = &[Kind::Pod, Kind::PodDisruptionBudget, Kind::Deployment];
    let count = if sample::is_quick() { 1 } else { DECISIVE_KINDS.len() };
    for kind in if sample::is_exhaustive() { Kind::ALL } else { &DECISIVE_KINDS[..count] } {
        let differences =
            assert_round_trip(example_objects(), move |request| match request.kind == *kind {
                true => forbidden_response(request),
                false => Reply::Normal,
            });
        problems
            .extend(differences.into_iter().map(|problem| format!("without {kind}: {problem}")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn namespaced_access_survives_the_round_trip() {
    let problems =
        assert_round_trip(example_objects(), |request| match request.namespace.as_deref() {
            None if request.kind.info().namespaced && request.kind != Kind::Pod => {
                forbidden_response(request)
            }
            Some(namespace) if namespace != "gpustack-system" => forbidden_response(request),
            _ => Reply::Normal,
        });
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn snapshot_records_what_was_read_and_what_was_not() {
    let folder = TempDir::new().unwrap();
    let server = ApiServer::start(example_objects(), |request| match request.kind {
        Kind::PodDisruptionBudget => forbidden_response(request),
        Kind::Lease => Reply::Bytes(crate::support::api_server::status_response(
            "400 Bad Request",
            "",
            "no \u{1b}[2J",
        )),
        _ => Reply::Normal,
    });
    let kubeconfig = server.write_kubeconfig(folder.path());
    let output = run_binary(&["snapshot", &kubeconfig]);
    let stderr = text(&output.stderr);
    assert!(stderr.contains("note: not allowed to list poddisruptionbudgets.policy\n"), "{stderr}");
    assert!(
        stderr.contains("note: cannot list leases.coordination.k8s.io: the server answers 400"),
        "{stderr}"
    );
    let written = text(&output.stdout);
    assert!(!written.contains('\u{1b}') && !stderr.contains('\u{1b}'));
    let document: Value = serde_json::from_str(&written).unwrap();
    assert_eq!(document["apiVersion"], "gpustack-ha/v1");
    assert_eq!(document["kind"], "Snapshot");
    assert_eq!(document["observedAt"], "2026-01-01T00:00:10Z");
    assert_eq!(
        document["cluster"],
        json!({"context": "prod", "server": server.address, "serverVersion": "v1.36.3"})
    );
    let gaps = document["notRead"].as_array().unwrap();
    let budgets = |namespace: Value| json!({"group": "policy", "resource": "poddisruptionbudgets", "namespace": namespace, "reason": "forbidden", "missingVerb": "list"});
    assert!(
        gaps.contains(&budgets(Value::Null)) && gaps.contains(&budgets(json!("gpustack-system"))),
        "{gaps:?}"
    );
    assert!(
        gaps.iter().any(|gap| gap["resource"] == "leases" && gap["reason"] == "failed"),
        "{gaps:?}"
    );
    let read = document["read"].as_array().unwrap();
    assert!(
        read.contains(&json!({"group": "", "resource": "nodes", "namespace": null})),
        "{read:?}"
    );
    // A second snapshot is byte-identical, and so is a snapshot of the snapshot.
    assert_eq!(text(&run_binary(&["snapshot", &kubeconfig]).stdout), written);
    let file = folder.path().join("first.json");
    fs::write(&file, &written).unwrap();
    assert_eq!(successful_stdout(&["snapshot", "-f", &file.display().to_string()]), written);
    // Another file can supply a missing kind, but `--complete` cannot.
    let file = file.display().to_string();
    let verdict = |more: &[&str]| {
        let words = [&["drain-preflight", "cp-1", "-o", "json", "-f", &file], more].concat();
        serde_json::from_str::<Value>(&successful_stdout(&words)).unwrap()["verdict"].clone()
    };
    assert_eq!(verdict(&[]), "unknown");
    assert_eq!(verdict(&["--complete"]), "unknown");
    let budgets: Vec<Value> = example_objects()
        .into_iter()
        .filter(|object| is_kind(object, Kind::PodDisruptionBudget))
        .collect();
    let more = folder.path().join("more.json");
    fs::write(&more, json!({"apiVersion": "v1", "kind": "List", "items": budgets}).to_string())
        .unwrap();
    assert_eq!(verdict(&["-f", &more.display().to_string()]), "unsafe");
}

#[test]
fn the_order_of_fields_and_objects_changes_nothing() {
    let folder = TempDir::new().unwrap();
    let path = |name: &str| folder.path().join(name).display().to_string();
    let mut objects = example_objects();
    objects.reverse();
    let server = ApiServer::start(objects, |_| Reply::Normal);
    let kubeconfig = server.write_kubeconfig(folder.path());
    let written = successful_stdout(&["snapshot", &kubeconfig]);
    fs::write(path("a.json"), &written).unwrap();
    // Rewrite it with sorted keys, which puts `items` before `kind`, and as YAML.
    let Value::Object(document) = serde_json::from_str(&written).unwrap() else {
        panic!("{written}")
    };
    let sorted: std::collections::BTreeMap<_, _> = document.into_iter().collect();
    let mut sorted = serde_json::to_value(sorted).unwrap();
    fs::write(path("b.json"), sorted.to_string()).unwrap();
    fs::write(path("c.yaml"), serde_saphyr::to_string(&sorted).unwrap()).unwrap();
    for name in ["a.json", "b.json", "c.yaml"] {
        assert_eq!(successful_stdout(&["snapshot", "-f", &path(name)]), written, "{name}");
    }
    // Only the `read` field marks a kind as read.
    sorted["read"] = json!([]);
    fs::write(path("d.json"), sorted.to_string()).unwrap();
    let output = run_binary(&["placement", "-A", "-f", &path("d.json")]);
    assert_eq!(output.status.code(), Some(3), "{}", text(&output.stdout));
    assert!(text(&output.stdout).contains("Node, "), "{}", text(&output.stdout));
}

#[test]
fn a_snapshot_of_files_keeps_their_time_or_none() {
    let folder = TempDir::new().unwrap();
    let document: Value = serde_json::from_str(&successful_stdout(&[
        "snapshot",
        "-f",
        "examples/two-kueue-replicas.yaml",
    ]))
    .unwrap();
    assert_eq!(document["observedAt"], Value::Null);
    let path = folder.path().join("s.json").display().to_string();
    let words = ["snapshot", "-f", "examples/two-kueue-replicas.yaml", "--complete", "-O", &path];
    assert_eq!(run_binary(&words).status.code(), Some(0));
    let preflight = |words: &[&str]| {
        successful_stdout(&[&["drain-preflight", "cp-1", "-o", "json"], words].concat())
    };
    assert_eq!(
        preflight(&["-f", &path]),
        preflight(&["-f", "examples/two-kueue-replicas.yaml", "--complete"])
    );
}

#[test]
fn output_shows_the_capture_time() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("s.json").display().to_string();
    let written = successful_stdout(&["snapshot", "-f", "examples/two-kueue-replicas.yaml"]);
    fs::write(
        &path,
        written.replace("\"observedAt\": null", "\"observedAt\": \"2026-01-01T10:00:00Z\""),
    )
    .unwrap();
    for words in [
        &["drain-preflight", "cp-2"][..],
        &["drain-preflight", "--each"],
        &["placement"],
        &["pdb"],
        &["leases"],
    ] {
        let output = run_binary(&[words, &["-f", &path]].concat());
        assert!(text(&output.stdout).contains("Snapshot of 2026-01-01 10:00 UTC"), "{words:?}");
    }
}

#[test]
fn snapshot_contains_no_secrets() {
    let mut objects = example_objects();
    let hidden = "h1dden";
    for object in &mut objects {
        object["metadata"]["managedFields"] = json!([{"manager": hidden}]);
        object["metadata"]["annotations"] = json!({
            "kubectl.kubernetes.io/last-applied-configuration": hidden, "objectset.rio.cattle.io/applied": hidden, "note": hidden,
        });
        let environment = json!([{"name": hidden, "value": hidden}]);
        for pointer in ["/spec/containers/0", "/spec/template/spec/containers/0"] {
            if let Some(container) = object.pointer_mut(pointer) {
                container["env"] = environment.clone();
            }
        }
        if let Some(template) = object.pointer_mut("/spec/template/metadata") {
            template["annotations"] =
                json!({"kubectl.kubernetes.io/last-applied-configuration": hidden});
        }
    }
    objects.push(
        json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": hidden, "namespace": "gpustack-system"}, "data": {"a": hidden}}),
    );
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("all.json");
    fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string())
        .unwrap();
    let written = successful_stdout(&["snapshot", "-f", &file.display().to_string()]);
    assert!(written.contains("kueue-controller-manager"));
    assert!(!written.contains(hidden) && !written.contains("env\""), "{written}");
}

#[test]
fn output_file_is_written_atomically() {
    let folder = TempDir::new().unwrap();
    let path = |name: &str| folder.path().join(name).display().to_string();
    let write = |target: &str, from: &str| run_binary(&["snapshot", "-f", from, "-O", target]);
    fs::write(path("old"), "old").unwrap();
    assert_eq!(write(&path("old"), &path("missing")).status.code(), Some(3));
    assert_eq!(fs::read_to_string(path("old")).unwrap(), "old");
    let output = write(&path("old"), "examples/two-kueue-replicas.yaml");
    assert_eq!((output.status.code(), text(&output.stdout)), (Some(0), String::new()));
    assert!(fs::read_to_string(path("old")).unwrap().ends_with("  ]\n}\n"));
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        assert_eq!(fs::metadata(path("old")).unwrap().permissions().mode() & 0o777, 0o600);
    }
    let left: Vec<_> = fs::read_dir(folder.path()).unwrap().collect();
    assert_eq!(left.len(), 1, "{left:?}");
    let output = write(&path("no/folder"), "examples/two-kueue-replicas.yaml");
    assert_eq!(output.status.code(), Some(3));
    assert!(text(&output.stderr).starts_with("error: cannot write "));
    // A directory is not replaced with a file.
    let output = write(&folder.path().display().to_string(), "examples/two-kueue-replicas.yaml");
    assert_eq!(output.status.code(), Some(2), "{}", text(&output.stderr));
}

#[test]
fn second_snapshot_or_unknown_version_is_rejected() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("s.json").display().to_string();
    let words = ["snapshot", "-f", "examples/two-kueue-replicas.yaml", "-O", &path];
    assert_eq!(run_binary(&words).status.code(), Some(0));
    let output = run_binary(&["drain-preflight", "cp-1", "-f", &path, "-f", &path]);
    assert_eq!(output.status.code(), Some(3));
    assert!(text(&output.stderr).contains("a second snapshot"), "{}", text(&output.stderr));
    // A snapshot of a future version is rejected instead of being read in part.
    let later = fs::read_to_string(&path).unwrap().replacen("gpustack-ha/v1", "gpustack-ha/v9", 1);
    fs::write(&path, later).unwrap();
    let output = run_binary(&["drain-preflight", "cp-1", "-f", &path]);
    assert_eq!(output.status.code(), Some(3));
    assert!(text(&output.stderr).contains("gpustack-ha/v9"), "{}", text(&output.stderr));
}
