//! Runs the steps of the example workflow as a runner would, on a cluster with an old problem.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

const TRACKING_ID: &str = "argocd.argoproj.io/tracking-id";

fn tracked(mut object: Value) -> Value {
    let group =
        object["apiVersion"].as_str().unwrap().split_once('/').map_or("", |(group, _)| group);
    let id = format!(
        "shop:{group}/{}:shop/{}",
        object["kind"].as_str().unwrap(),
        object["metadata"]["name"].as_str().unwrap()
    );
    json_patch::merge(
        &mut object,
        &json!({"metadata": {"namespace": "shop", "annotations": {TRACKING_ID: id}}}),
    );
    object
}

fn workload(kind: &str, name: &str, replicas: u32, image: &str) -> Value {
    let labels = json!({"app": name});
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "shop"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": image}]}}}})
}

fn claim() -> Value {
    tracked(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "invoices"},
        "spec": {"accessModes": ["ReadWriteMany"], "volumeName": "disk", "resources": {"requests": {"storage": "1Gi"}}}}),
    )
}

fn budget(name: &str) -> Value {
    json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "namespace": "shop"},
        "spec": {"maxUnavailable": 0, "selector": {"matchLabels": {"app": name}}}})
}

/// Returns a cluster in which the PDB of `legacy`, which is not in git, already blocks the drain of n1.
fn cluster() -> Value {
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let mut blocking = budget("legacy");
    blocking["status"] = json!({"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1, "disruptionsAllowed": 0});
    let mut items = vec![
        blocking,
        claim(),
        tracked(workload("Deployment", "web", 2, "app:1")),
        workload("Deployment", "legacy", 1, "app:1"),
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": {"persistentVolumeReclaimPolicy": "Delete"}}),
    ];
    for node in ["n1", "n2", "n3"] {
        items.push(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node, "labels": {"kubernetes.io/hostname": node}},
            "status": {"allocatable": {"cpu": "8", "memory": "8Gi", "pods": "110"}, "conditions": ready}}));
    }
    for (name, nodes) in [("web", &["n2", "n3"][..]), ("legacy", &["n1"])] {
        let owner = |kind| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true}]);
        let mut set = workload("ReplicaSet", name, nodes.len().try_into().unwrap(), "app:1");
        set["metadata"]["ownerReferences"] = owner("Deployment");
        items.push(set);
        items.extend(nodes.iter().map(|node| {
            json!({"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Running", "conditions": ready},
                "metadata": {"name": format!("{name}-{node}"), "namespace": "shop", "labels": {"app": name}, "ownerReferences": owner("ReplicaSet")},
                "spec": {"nodeName": node, "containers": [{"name": "main", "image": "app:1"}]}})
        }));
    }
    json!({"apiVersion": "v1", "kind": "List", "items": items})
}

/// Returns the name of the step that fails, if one does, and the annotations of all that ran.
fn run_workflow(manifests: &[Value]) -> (Option<String>, String) {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: String| {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        path
    };
    let documents: Vec<String> = manifests.iter().map(Value::to_string).collect();
    write("deploy/shop.yaml", documents.join("\n---\n"));
    write("all.json", cluster().to_string());
    let plugin = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");

    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(root.join("examples/preflight.github.yaml")).unwrap();
    let job = &serde_yaml::from_str::<Value>(&text).unwrap()["jobs"]["preflight"];
    let kubectl = write(
        "bin/kubectl",
        format!("#!/bin/sh\n[ \"$1\" = gpustack-ha ] && shift && exec '{plugin}' \"$@\"\n"),
    );
    fs::set_permissions(&kubectl, fs::Permissions::from_mode(0o755)).unwrap();
    let run = |script: &str| {
        Command::new("sh")
            .args(["-ec", script])
            .current_dir(folder.path())
            .env(
                "PATH",
                format!("{}/bin:{}", folder.path().display(), std::env::var("PATH").unwrap()),
            )
            .env("CHANGE", job["env"]["CHANGE"].as_str().unwrap())
            .output()
            .unwrap()
    };
    assert!(
        run("kubectl gpustack-ha snapshot -f all.json --complete -O cluster.json").status.success()
    );
    assert_eq!(
        run("kubectl gpustack-ha audit -f cluster.json").status.code(),
        Some(1),
        "no old problem"
    );

    let mut annotations = String::new();
    // The first two steps check the repository out, and install the plugin.
    for step in &job["steps"].as_array().unwrap()[2..] {
        let output = run(step["run"].as_str().unwrap());
        annotations.push_str(&String::from_utf8_lossy(&output.stdout));
        if !output.status.success() {
            assert_eq!(output.status.code(), Some(1), "{output:?}");
            return (step["name"].as_str().map(str::to_owned), annotations);
        }
    }
    (None, annotations)
}

fn new_image() -> Value {
    tracked(workload("Deployment", "web", 2, "app:2"))
}

#[test]
fn a_harmless_change_passes_despite_the_old_problem() {
    let (failed, annotations) = run_workflow(&[new_image(), claim()]);
    let notice = "::notice title=passed::Nothing is new. The gate passes, because no finding is \
                  new (--fail-on new). The verdict is unsafe.\n";
    assert_eq!((failed, annotations.as_str()), (None, notice));
}

#[test]
fn a_blocking_pdb_fails_at_its_line_and_gets_no_patch() {
    let (failed, annotations) = run_workflow(&[new_image(), claim(), tracked(budget("web"))]);
    assert!(
        failed.is_some() && annotations.contains("file=deploy/shop.yaml,line=5,"),
        "{annotations}"
    );
    assert!(!annotations.contains("kubectl") && !annotations.contains("legacy"), "{annotations}");
}

#[test]
fn a_pruned_claim_fails() {
    let (failed, annotations) = run_workflow(&[new_image()]);
    assert_eq!(failed.as_deref(), Some("Does the change go through?"));
    assert!(
        annotations.contains("deletes claim invoices") && annotations.contains("Prune=false"),
        "{annotations}"
    );
}

#[test]
fn a_change_that_only_makes_failures_worse_fails_in_the_audit() {
    let (failed, annotations) =
        run_workflow(&[tracked(workload("Deployment", "web", 1, "app:1")), claim()]);
    assert_eq!(failed.as_deref(), Some("Does it make a drain or a failure worse?"));
    assert!(
        annotations.contains("correct the change") && !annotations.contains("kubectl"),
        "{annotations}"
    );
}
