//! Plants a marked secret in each place that can hold one, and looks for it in every output.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::snapshot::{run_binary, text};

const MARK: &str = "CANARY";

const FORMATS: [&str; 7] = ["table", "wide", "json", "yaml", "markdown", "html", "github"];

/// Returns a Deployment with `secret` wherever its name or its place shows what it is. `unnamed` is
/// in the places that show nothing.
fn deployment(secret: &str, unnamed: &str) -> Value {
    let url = format!("postgres://app:{secret}@db:5432/shop");
    let command =
        json!(["sh", "-c", format!("mysql -uroot -p{secret} && PGPASSWORD={secret} psql")]);
    let container = json!({
        "name": "main", "image": "web:1",
        "command": command,
        "args": [format!("--api-key={secret}"), "--password", secret, url, unnamed, format!("--license={unnamed}"), "--port=8080"],
        "env": [{"name": "DB_PASSWORD", "value": secret}, {"name": "DB", "value": url}, {"name": "LICENSE", "value": unnamed}],
        "lifecycle": {"preStop": {"exec": {"command": command}}, "postStart": {"exec": {"command": command}}},
        "livenessProbe": {"exec": {"command": ["redis-cli", "-a", secret, "ping"]}},
        "readinessProbe": {"httpGet": {"port": 8080, "path": format!("/ready?token={secret}"),
            "httpHeaders": [{"name": "Authorization", "value": format!("Bearer {secret}")}]}},
    });
    let annotations = json!({"example.com/api-token": secret, "example.com/note": unnamed});
    json!({"apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "web", "namespace": "shop", "annotations": annotations},
        "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "web"}}, "template": {
            "metadata": {"labels": {"app": "web"}, "annotations": annotations},
            "spec": {"containers": [container], "initContainers": [{"name": "init", "image": "init:1", "args": [unnamed]}]}}}})
}

fn cluster(secret: &str, unnamed: &str) -> Value {
    let deployment = deployment(secret, unnamed);
    let template = &deployment["spec"]["template"];
    let message = format!(
        "exec: \"app --password={secret}\": dial postgres://app:{secret}@db: run `kubectl delete ns shop`"
    );
    let owner = |kind, name| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true}]);
    let node = |name, ready| {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "status": {
            "allocatable": {"cpu": "8", "memory": "8Gi", "pods": "110"},
            "conditions": [{"type": "Ready", "status": ready, "message": format!("{message} {}", "and\nso on ".repeat(1000))}]}})
    };
    let mut spec = template["spec"].clone();
    spec["nodeName"] = json!("n1");
    let items = json!([
        node("n1", "True"), node("n2", "False"), deployment,
        {"apiVersion": "apps/v1", "kind": "ReplicaSet",
            "metadata": {"name": "web-1", "namespace": "shop", "ownerReferences": owner("Deployment", "web")},
            "spec": deployment["spec"],
            "status": {"conditions": [{"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate", "message": message}]}},
        {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "web-1-a", "namespace": "shop", "labels": {"app": "web"}, "ownerReferences": owner("ReplicaSet", "web-1")},
            "spec": spec,
            "status": {"phase": "Pending", "message": message, "conditions": [{"type": "Ready", "status": "False", "message": message}],
                "containerStatuses": [{"name": "main", "state": {"waiting": {"reason": "CreateContainerError", "message": message}}}]}},
        {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "guard"},
            "webhooks": [{"name": "guard.example.com", "failurePolicy": "Fail",
                "clientConfig": {"url": format!("https://app:{secret}@guard.example.com:8443/{unnamed}?key={secret}")},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}]},
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db", "namespace": "shop"}, "stringData": {"user": secret}},
    ]);
    json!({"apiVersion": "v1", "kind": "List", "items": items})
}

fn write(folder: &TempDir, name: &str, content: &impl ToString) -> String {
    let path = folder.path().join(name);
    fs::write(&path, content.to_string()).unwrap();
    path.to_str().unwrap().to_owned()
}

/// Returns both streams of a command, which must not have the mark.
#[track_caller]
fn output(words: &[&str]) -> String {
    let output = run_binary(words);
    let all = text(&output.stdout) + &text(&output.stderr);
    let leaks: Vec<&str> = all.lines().filter(|line| line.contains(MARK)).collect();
    assert!(!all.is_empty() && leaks.is_empty(), "{words:?}: {leaks:#?}");
    all
}

fn snapshot(folder: &TempDir, cluster: &Value, flags: &[&str]) -> String {
    let file = write(folder, "cluster.json", cluster);
    output(&[&["snapshot", "--complete", "-f", &file], flags].concat())
}

#[test]
fn no_snapshot_has_a_secret_or_changes_with_a_credential() {
    let folder = TempDir::new().unwrap();
    for flags in [&[][..], &["--no-digests"]] {
        let saved = snapshot(&folder, &cluster(MARK, MARK), flags);
        assert!(saved.contains("--port=8080") && saved.contains("https://guard.example.com:8443"));
        assert_eq!(saved, snapshot(&folder, &cluster("other", MARK), flags));
    }
    let [one, other] =
        ["a", "b"].map(|word| snapshot(&folder, &cluster(MARK, word), &["--no-digests"]));
    assert_eq!(one, other);
}

#[test]
fn no_answer_has_a_secret() {
    let folder = TempDir::new().unwrap();
    let file = write(&folder, "cluster.json", &cluster(MARK, MARK));
    let manifest = write(&folder, "web.json", &deployment(&format!("{MARK}2"), MARK));
    let set_env = format!("kubectl set env deployment/web -n shop LICENSE={MARK}");
    let annotate = format!("kubectl annotate deployment/web -n shop password={MARK}");
    for question in [
        &["audit"][..],
        &["placement", "-A"],
        &["drain-preflight", "n1"],
        &["drain-preflight", "n2"],
        &["node-failure", "n1"],
        &["rollout-preflight", "--with", &manifest, "--with", &set_env, "--with", &annotate],
    ] {
        for format in FORMATS {
            let answer = output(&[question, &["--complete", "-f", &file, "-o", format]].concat());
            assert!(!answer.starts_with("error"), "{question:?}: {answer}");
        }
    }
}

#[test]
fn a_status_message_is_one_short_line_of_text() {
    let folder = TempDir::new().unwrap();
    let mut cluster = cluster(MARK, MARK);
    cluster["items"][0]["status"]["conditions"][0]["status"] = json!("False");
    let file = write(&folder, "cluster.json", &cluster);
    let audit = |format| output(&["audit", "--complete", "-f", &file, "-o", format]);
    let page = audit("html");
    assert!(page.contains("kubectl delete ns shop") && !page.contains("<code>kubectl delete ns"));
    let page = audit("table");
    assert!(page.contains("n1 is NotReady") && page.lines().count() < 60, "{page}");
}

#[test]
fn a_snapshot_tells_which_manifests_restart_a_workload() {
    let folder = TempDir::new().unwrap();
    let answer = |before: &str, after: &Value| {
        let saved = write(&folder, "saved.json", &snapshot(&folder, &cluster(before, "a"), &[]));
        let manifest = write(&folder, "web.json", after);
        let words = ["rollout-preflight", "-f", &saved, "--with", &manifest, "-o", "json"];
        let document: Value = text(&run_binary(&words).stdout).parse().unwrap();
        let restarts = document["rollouts"].as_array().unwrap().len() == 1;
        (restarts, document["assumed"].to_string().contains("has a credential"))
    };
    let reference = "$(DB_PASSWORD)";
    assert_eq!(answer(reference, &deployment(reference, "a")), (false, false));
    let mut changed = deployment(reference, "a");
    changed["spec"]["template"]["spec"]["containers"][0]["args"][4] = json!("b");
    assert_eq!(answer(reference, &changed), (true, false));
    assert_eq!(answer(MARK, &deployment("other", "a")), (true, true));
}

#[test]
fn no_excerpt_of_a_file_has_a_secret() {
    let folder = TempDir::new().unwrap();
    let start = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";
    for broken in [
        format!("{start}stringData:\n  password: \"{MARK}\n   user: [\n"),
        format!("{start}stringData:\n  user: *{MARK}\n"),
        format!(r#"{{"kind": "Secret", "data": {{"user": "{MARK}" "b": 1}}}}"#),
    ] {
        let file = write(&folder, "broken.yaml", &broken);
        assert!(output(&["audit", "-f", &file]).contains("cannot read"));
    }

    let values = format!(
        "csi-driver-s3:\n  secret:\n    accessKey: {MARK}\n    secretKey: {MARK}\n  license: {MARK}\n  controller:\n    replica: 2\n\
        worker: {{replica: 2, token: {MARK}}}\n"
    );
    let file = write(&folder, "values.yaml", &values.replace(&format!("  license: {MARK}\n"), ""));
    for format in FORMATS {
        assert!(output(&["values", "lint", &file, "-o", format]).contains("replica"));
    }
    assert!(output(&["values", "lint", "--fix", &file]).contains("+    replicas: 2"));

    // No name shows that the neighbor of a fix is a secret.
    let file = write(&folder, "values.yaml", &values);
    let diff = text(&run_binary(&["values", "lint", "--fix", &file]).stdout);
    assert!(diff.contains("\n   license: …\n"), "{diff}");
}
