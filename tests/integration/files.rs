//! Tests what commands may conclude from partial captures, and what must stay unknown.

use std::fs;
use std::process::{Command, Output};

use serde_json::{Value, json};
use tempfile::TempDir;

const FORBIDDEN: &str = "Error from server (Forbidden): poddisruptionbudgets.policy is forbidden\n";

/// The output of one command, as text with single spaces and as a document.
struct CommandResult {
    text: String,
    errors: String,
    document: Value,
    exit: i32,
}

impl CommandResult {
    #[track_caller]
    fn assert_verdict(&self, verdict: &str) -> &Self {
        assert_eq!(self.document["verdict"], verdict, "{}{}", self.text, self.errors);
        assert_eq!(verdict == "unknown", self.exit == 3);
        self
    }

    #[track_caller]
    fn assert_contains(&self, part: &str) -> &Self {
        assert!(self.text.contains(part), "{part:?} is not in: {}", self.text);
        self
    }

    #[track_caller]
    fn assert_lacks(&self, part: &str) -> &Self {
        let all = format!("{} {}", self.text, self.document);
        assert!(self.document.is_object() && !all.contains(part), "{part:?} is in: {all}");
        self
    }
}

fn run_binary_in(directory: &TempDir, command: &str, more: &[&str]) -> Output {
    let mut binary = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    binary.current_dir(directory.path()).env("HOME", "/nonexistent");
    binary.args(command.split(' ')).args(["-f", "."]).args(more).output().unwrap()
}

/// Runs a command on a directory with these files.
fn run_on_folder(command: &str, files: &[(&str, &str)]) -> CommandResult {
    let directory = TempDir::new().unwrap();
    for (name, content) in files {
        fs::write(directory.path().join(name), content).unwrap();
    }
    let output = run_binary_in(&directory, command, &[]);
    let text = String::from_utf8(output.stdout).unwrap();
    CommandResult {
        text: Vec::from_iter(text.split_whitespace()).join(" "),
        errors: String::from_utf8(output.stderr).unwrap(),
        document: serde_json::from_slice(
            &run_binary_in(&directory, command, &["-o", "json"]).stdout,
        )
        .unwrap_or_default(),
        exit: output.status.code().unwrap(),
    }
}

fn run_on_documents(command: &str, documents: &[Value]) -> CommandResult {
    run_on_folder(command, &[("cluster.json", &text(documents))])
}

fn text(documents: &[Value]) -> String {
    Vec::from_iter(documents.iter().map(Value::to_string)).join("\n")
}

fn list(kind: &str, items: &[Value]) -> Value {
    json!({"apiVersion": "v1", "kind": format!("{kind}List"), "items": items})
}

fn ready_node(index: usize) -> Value {
    json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": format!("n{index}")},
            "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"},
                "conditions": [{"type": "Ready", "status": "True"}],
                "nodeInfo": {"containerRuntimeVersion": "containerd://2.1"}}})
}

/// Builds nodes `n1` and up, with real kubelets.
fn nodes(count: usize) -> Value {
    list("", &Vec::from_iter((1..=count).map(ready_node)))
}

/// Builds a Ready pod of ReplicaSet `APP-abc`.
fn pod(namespace: &str, app: &str, node: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("{app}-abc-{node}"), "namespace": namespace,
            "labels": {"app": app, "pod-template-hash": "abc"},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet",
                "name": format!("{app}-abc"), "controller": true}]},
        "spec": {"nodeName": node, "containers": [{"name": "main"}]},
        "status": {"phase": "Running", "startTime": "2026-01-01T00:00:00Z",
            "conditions": [{"type": "Ready", "status": "True"}]}})
}

/// Builds two replicas each of `web` and `dns`, on n1 and n2.
fn pods() -> Vec<Value> {
    let apps = [("shop", "web"), ("kube-system", "dns")].into_iter();
    apps.flat_map(|(namespace, app)| ["n1", "n2"].map(|node| pod(namespace, app, node))).collect()
}

fn workload(kind: &str, namespace: &str, name: &str, app: &str) -> Value {
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": 2, "selector": {"matchLabels": {"app": app}}, "template": {
            "metadata": {"labels": {"app": app}}, "spec": {"containers": [{"name": "main"}]}}}})
}

/// Builds a PDB that allows no eviction of `web`.
fn pdb() -> Value {
    json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "web", "namespace": "shop"},
        "spec": {"minAvailable": 2, "selector": {"matchLabels": {"app": "web"}}},
        "status": {"currentHealthy": 2, "desiredHealthy": 2, "expectedPods": 2}})
}

fn priority_class(name: &str) -> Value {
    json!({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}})
}

/// Builds a cluster dump with one pod list per namespace.
fn dump(namespaces: &[&str]) -> Vec<Value> {
    let mut documents = vec![nodes(3)];
    for namespace in namespaces {
        let mut here = pods();
        here.retain(|pod| pod["metadata"]["namespace"] == *namespace);
        let sets = json!({"apiVersion": "apps/v1", "kind": "ReplicaSetList", "items": []});
        documents.extend([list("Event", &[]), list("Service", &[]), sets, list("Pod", &here)]);
    }
    documents
}

#[test]
fn complete_does_not_cover_namespaces_that_were_not_captured() {
    let all = dump(&["default", "kube-node-lease", "kube-public", "kube-system", "shop"]);
    run_on_documents("drain-preflight n3 --complete", &all).assert_verdict("safe");
    let one_namespace = [nodes(3), list("", &pods()[..2])];
    for capture in [&dump(&["kube-system", "default"])[..], &one_namespace] {
        for command in ["drain-preflight n3", "drain-preflight --each", "placement -A", "verify"] {
            let answer = run_on_documents(&format!("{command} --complete"), capture);
            answer.assert_verdict("unknown").assert_lacks("add --complete");
        }
    }
    let pdbs_of_all_namespaces = [nodes(3), list("", &pods()[2..]), list("", &[pdb()])];
    run_on_documents("drain-preflight n3 --complete", &pdbs_of_all_namespaces)
        .assert_verdict("unknown");
}

#[test]
fn a_forbidden_list_is_named() {
    let cluster = text(&[nodes(3), list("", &pods())]);
    run_on_folder("drain-preflight n1 --complete", &[("all.json", &cluster)])
        .assert_verdict("safe");
    let files = [("all.json", cluster.as_str()), ("pdb.yaml", FORBIDDEN)];
    let answer = run_on_folder("drain-preflight n1 --complete", &files);
    answer
        .assert_verdict("unknown")
        .assert_contains("pdb.yaml holds a Forbidden error")
        .assert_lacks("add --complete");
    assert!(answer.errors.contains("pdb.yaml"), "{}", answer.errors);
}

#[test]
fn a_skipped_file_does_not_hide_a_proven_hang() {
    let cluster = text(&[nodes(3), list("", &pods())]);
    let notes = "Ours:\n```\napiVersion: policy/v1\nkind: PodDisruptionBudget\n```\n";
    let pdb = pdb().to_string();
    let files = [("all.json", cluster.as_str()), ("pdb.txt", &pdb), ("notes.md", notes)];
    let answer = run_on_folder("drain-preflight n1 --complete", &files);
    assert_eq!(answer.assert_verdict("unsafe").document["drain"]["outcome"], "hangs");
}

#[test]
fn unknown_mentions_complete_only_where_it_helps() {
    let cluster = [nodes(3), list("", &pods())];
    run_on_documents("drain-preflight n1", &cluster).assert_contains(
        "if the cluster has no PDBs, and the files lack nothing else, add --complete",
    );
    let all = dump(&["default", "kube-node-lease", "kube-public", "kube-system", "shop"]);
    run_on_documents("drain-preflight n1", &all)
        .assert_verdict("unknown")
        .assert_lacks("--complete");
}

#[test]
fn unknown_pdbs_are_not_also_assumed() {
    let all = dump(&["default", "kube-node-lease", "kube-public", "kube-system", "shop"]);
    run_on_documents("drain-preflight n1 --complete", &all)
        .assert_verdict("unknown")
        .assert_lacks("there are no PDBs");
    let cluster = text(&[nodes(3), list("", &pods()), list("", &[pdb()])]);
    let files = [("all.json", cluster.as_str()), ("more.yaml", FORBIDDEN)];
    run_on_folder("pdb -A", &files).assert_lacks("there are no PDBs");
}

#[test]
fn owners_that_were_not_captured_are_not_reported_as_deleted() {
    let cluster = |more: Value| [nodes(3), list("", &pods()), more];
    let classes = cluster(priority_class("system-node-critical"));
    let other_set = cluster(workload("ReplicaSet", "shop", "old-abc", "old"));
    for capture in [&classes, &other_set] {
        run_on_documents("drain-preflight n1 --complete", capture)
            .assert_verdict("safe")
            .assert_contains("still exists");
    }
    let one_set = cluster(workload("ReplicaSet", "kube-system", "dns-abc", "dns"));
    run_on_documents("drain-preflight n1", &one_set).assert_lacks("orphaned-pod");
    // Complete files with most of the owners show that one was deleted.
    run_on_documents("drain-preflight n1 --complete", &one_set).assert_contains("orphaned-pod");
}

/// Runs a preflight in which `field` of the `web` pods names an object that was not captured. The
/// capture includes `other`.
fn preflight_with_reference(field: &str, other: Value) -> CommandResult {
    let mut pods = pods();
    pods[..2].iter_mut().for_each(|pod| pod["spec"][field] = json!("web"));
    run_on_documents("drain-preflight n1 --complete", &[nodes(3), list("", &pods), other])
}

#[test]
fn what_a_running_pod_uses_exists_despite_a_partial_list() {
    let account = |name: &str| {
        json!({"apiVersion": "v1", "kind": "ServiceAccount",
            "metadata": {"name": name, "namespace": "shop"}})
    };
    preflight_with_reference("serviceAccountName", account("webhook"))
        .assert_verdict("safe")
        .assert_contains("admission accepts");
    preflight_with_reference("priorityClassName", priority_class("batch")).assert_verdict("safe");
    // A list that has the objects which every cluster has counts as complete.
    preflight_with_reference("serviceAccountName", account("default"))
        .assert_contains("replacement-not-created");
    preflight_with_reference("priorityClassName", priority_class("system-node-critical"))
        .assert_contains("replacement-not-created");
}

#[test]
fn storage_that_was_not_captured_is_not_reported_as_deleted() {
    let mut pods = pods();
    pods[0]["spec"]["volumes"] =
        json!([{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]);
    let volume =
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "other"}});
    for (name, volume_name) in [("other", "other"), ("data", "missing")] {
        let claim = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim",
            "metadata": {"name": name, "namespace": "shop"},
            "spec": {"volumeName": volume_name}, "status": {"phase": "Bound"}});
        let capture = [nodes(3), list("", &pods), claim, volume.clone()];
        run_on_documents("drain-preflight n1 --complete", &capture)
            .assert_verdict("unknown")
            .assert_lacks("not found");
    }
}

#[test]
fn an_undecided_filter_is_no_permanent_outage() {
    let mut unread_claim = vec![pod("shop", "web", "n1"), pod("kube-system", "dns", "n1")];
    unread_claim[0]["spec"]["volumes"] =
        json!([{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]);
    let no_pdbs =
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudgetList", "items": []});
    for pods in [vec![pod("shop", "web", "n1")], unread_claim] {
        let answer =
            run_on_documents("drain-preflight n1", &[nodes(1), list("", &pods), no_pdbs.clone()]);
        answer.assert_verdict("unsafe").assert_contains("until you uncordon");
        answer
            .assert_lacks("even after you uncordon")
            .assert_lacks("The scheduler says: not known");
    }
}

#[test]
fn a_node_is_only_called_the_only_one_if_it_is() {
    let on_n1 = list("", &[pod("shop", "web", "n1"), pod("kube-system", "dns", "n1")]);
    run_on_documents("placement -A --complete", &[nodes(1), on_n1.clone()])
        .assert_contains("n1 is the only node");
    run_on_documents("placement -A --complete", &[nodes(14), on_n1.clone()])
        .assert_lacks("the only node");
    run_on_documents("placement -A --complete", &[on_n1]).assert_lacks("the only node");
}

#[test]
fn a_pdb_without_pods_is_still_found() {
    for kind in ["Deployment", "StatefulSet"] {
        let mut pdb = pdb();
        pdb["status"] = json!({});
        let rendered = [workload(kind, "shop", "web", "web"), pdb];
        for command in ["pdb -A", "pdb -A --complete"] {
            let answer = run_on_documents(command, &rendered);
            answer
                .assert_lacks("No PDB found")
                .assert_lacks("-A also shows")
                .assert_lacks("WITHOUT A PDB");
        }
        run_on_documents("pdb -A", &rendered)
            .assert_verdict("unknown")
            .assert_contains("1 PDB cannot be checked");
    }
}

#[test]
fn node_labels_show_a_managed_control_plane() {
    let mut nodes = nodes(2);
    let cluster =
        |nodes: &Value| run_on_documents("control-plane", &[nodes.clone(), list("", &pods()[..2])]);
    cluster(&nodes).assert_verdict("unknown");
    nodes["items"][0]["metadata"]["labels"] = json!({"eks.amazonaws.com/nodegroup": "a"});
    cluster(&nodes).assert_verdict("safe");
    nodes["items"][1]["metadata"]["labels"] = json!({"node-role.kubernetes.io/control-plane": ""});
    cluster(&nodes).assert_verdict("unknown");
}

#[test]
fn the_hint_for_missing_nodes_overwrites_no_file() {
    let answer = run_on_documents("drain-preflight n1", &[pdb()]);
    assert!(answer.errors.contains("kubectl gpustack-ha snapshot"), "{}", answer.errors);
    assert!(!answer.errors.contains('>'), "{}", answer.errors);
}
