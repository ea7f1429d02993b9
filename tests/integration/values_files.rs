//! Tests `audit --values-to` on files, where the keys come from the catalog.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;

/// Writes a cluster with one replica of ingress-nginx, and of a workload that the catalog lacks.
fn write_cluster(folder: &Path, other_chart: &str) {
    let mut items = Vec::new();
    for node in ["n1", "n2"] {
        items.push(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node, "labels": {"kubernetes.io/hostname": node}},
            "status": {"allocatable": {"cpu": "8", "memory": "8Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}}));
    }
    for (name, chart) in [("ingress-nginx", "ingress-nginx-4.12.0"), ("backend", other_chart)] {
        let labels =
            json!({"app.kubernetes.io/name": name, "app.kubernetes.io/component": "controller"});
        let pod = json!({"containers": [{"name": "main", "image": "app:1"}]});
        let spec = json!({"replicas": 1, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}});
        let owner = |kind| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true}]);
        let marks =
            json!({"meta.helm.sh/release-name": "edge", "meta.helm.sh/release-namespace": "app"});
        items.extend([
            json!({"apiVersion": "apps/v1", "kind": "Deployment", "spec": spec,
                "metadata": {"name": name, "namespace": "app", "labels": {"helm.sh/chart": chart}, "annotations": marks}}),
            json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "spec": spec,
                "metadata": {"name": name, "namespace": "app", "ownerReferences": owner("Deployment")}}),
            json!({"apiVersion": "v1", "kind": "Pod", "spec": {"nodeName": "n1", "containers": pod["containers"]},
                "metadata": {"name": name, "namespace": "app", "labels": labels, "ownerReferences": owner("ReplicaSet")},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}),
        ]);
    }
    let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
    fs::write(folder.join("cluster.json"), list.to_string()).unwrap();
}

/// Returns the page on one line.
fn audit(folder: &Path, flags: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .current_dir(folder)
        .args(["audit", "-f", "cluster.json", "--complete"])
        .args(flags)
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let page = String::from_utf8(output.stdout).unwrap();
    page.split_whitespace().filter(|word| *word != "\\").collect::<Vec<_>>().join(" ")
}

#[test]
fn a_known_key_replaces_the_command_and_can_be_declined() {
    let folder = tempfile::tempdir().unwrap();
    write_cluster(folder.path(), "ingress-nginx-4.12.0");
    let plain = audit(folder.path(), &[]);
    assert!(plain.contains("Values for release edge: controller: replicaCount: 2"), "{plain}");
    assert!(!plain.contains("kubectl scale"), "{plain}");

    let page = audit(folder.path(), &["--values-to", "v", "--context", "prod"]);
    let upgrade = "helm upgrade edge CHART --version=VERSION -n app --reset-then-reuse-values -f v/app.edge.yaml --kube-context=prod";
    assert!(page.contains(upgrade), "{page}");
    assert!(page.contains("no key is known to run 2 replicas of backend"), "{page}");

    let file = folder.path().join("v/app.edge.yaml");
    let edited = fs::read_to_string(&file).unwrap().replace("replicaCount: 2", "image: mine");
    fs::write(&file, edited).unwrap();
    let page = audit(folder.path(), &["--values-to", "v"]);
    assert!(page.contains("Declined in that file: run 2 replicas"), "{page}");
    let values: serde_json::Value =
        serde_yaml::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
    assert_eq!(values, json!({"controller": {"image": "mine"}}));
}

#[test]
fn a_file_of_the_users_is_not_changed() {
    let folder = tempfile::tempdir().unwrap();
    write_cluster(folder.path(), "ingress-nginx-4.12.0");
    let file = folder.path().join("app.edge.yaml");
    fs::write(&file, "a: 1\n").unwrap();

    let page = audit(folder.path(), &["--values-to", "."]);
    assert!(
        page.contains("was not written by `audit`") && !page.contains("helm upgrade edge"),
        "{page}"
    );
    assert_eq!(fs::read_to_string(file).unwrap(), "a: 1\n");
}

#[test]
fn no_key_is_guessed_for_a_chart_with_a_parent() {
    let folder = tempfile::tempdir().unwrap();
    write_cluster(folder.path(), "platform-1.0.0");

    let page = audit(folder.path(), &["--values-to", "v"]);
    assert!(page.contains("No key is known for the fixes of edge"), "{page}");
    assert!(!folder.path().join("v").exists());
}
