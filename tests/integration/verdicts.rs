//! Runs the binary on small clusters with a known result. Covers what an unavailable webhook breaks
//! apart from pod creation, and the effects of flags and priorities.

use std::process::Command;

use serde_json::{Value, json};

/// Builds a Ready node with free capacity.
fn node(name: &str, cpu: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
        "status": {"allocatable": {"cpu": cpu, "memory": "32Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}})
}

/// Builds a Deployment with its ReplicaSet and one Ready pod on each of `nodes`.
fn deployment(name: &str, nodes: &[&str], spec: &Value) -> Vec<Value> {
    let owner = |kind: &str, name: &str| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": name, "controller": true}]);
    let labels = json!({"app": name, "pod-template-hash": "1"});
    let (set, count) = (format!("{name}-1"), nodes.len());
    let template = json!({"metadata": {"labels": labels}, "spec": spec});
    let mut objects = vec![
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": "app", "uid": name},
            "spec": {"replicas": count, "selector": {"matchLabels": {"app": name}}, "template": template}}),
        json!({"apiVersion": "apps/v1", "kind": "ReplicaSet",
            "metadata": {"name": set, "namespace": "app", "uid": set, "labels": labels, "ownerReferences": owner("Deployment", name)},
            "spec": {"replicas": count, "selector": {"matchLabels": labels}, "template": template}}),
    ];
    for (index, node) in nodes.iter().enumerate() {
        let mut spec = spec.clone();
        spec["nodeName"] = json!(node);
        objects.push(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("{set}-{index}"), "namespace": "app", "labels": labels, "ownerReferences": owner("ReplicaSet", &set)},
            "spec": spec, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}));
    }
    objects
}

fn plain_spec() -> Value {
    json!({"containers": [{"name": "main", "image": "example"}]})
}

fn spec_requesting(cpu: &str, priority: i64) -> Value {
    json!({"priority": priority, "containers": [{"name": "main", "image": "example", "resources": {"requests": {"cpu": cpu}}}]})
}

/// Builds a webhook that fails closed, and whose Service does not exist.
fn dead_webhook(group: &str, resource: &str, operation: &str) -> Value {
    json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "dead"},
        "webhooks": [{"name": "dead.example.com", "failurePolicy": "Fail", "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "clientConfig": {"service": {"namespace": "app", "name": "dead"}},
            "rules": [{"apiGroups": [group], "apiVersions": ["*"], "operations": [operation], "resources": [resource]}]}]})
}

fn budget(name: &str, max_unavailable: u32) -> Value {
    json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "namespace": "app"},
        "spec": {"maxUnavailable": max_unavailable, "selector": {"matchLabels": {"app": name}}}})
}

/// Returns the preflight document for `n1`, in a cluster with the nodes `n1` and `n2`.
fn preflight_n1(objects: Vec<Value>, flags: &[&str]) -> Value {
    let mut items = vec![
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "app", "labels": {"kubernetes.io/metadata.name": "app"}}}),
        node("n1", "8"),
        node("n2", "2"),
        json!({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "system-node-critical"}, "value": 2_000_001_000}),
    ];
    items.extend(objects);
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("cluster.json");
    std::fs::write(&path, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())
        .unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(["drain-preflight", "n1", "--complete", "-o", "json", "-f"])
        .arg(&path)
        .args(flags)
        .output()
        .unwrap();
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Returns the verdict and the outcome for `objects` plus a Deployment with a pod on each node.
fn result_with_two_replicas(mut objects: Vec<Value>) -> (String, String) {
    objects.extend(deployment("web", &["n1", "n2"], &plain_spec()));
    verdict_and_outcome(&preflight_n1(objects, &[]))
}

fn verdict_and_outcome(document: &Value) -> (String, String) {
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    (text(&document["verdict"]), text(&document["drain"]["outcome"]))
}

fn owned_pair(verdict: &str, outcome: &str) -> (String, String) {
    (verdict.to_owned(), outcome.to_owned())
}

#[test]
fn a_plain_drain_is_safe() {
    assert_eq!(result_with_two_replicas(vec![]), owned_pair("safe", "finishes"));
    assert_eq!(
        result_with_two_replicas(vec![dead_webhook("apps", "deployments", "*")]),
        owned_pair("safe", "finishes")
    );
}

#[test]
fn dead_webhook_on_pod_deletion_or_status_hangs_the_drain() {
    assert_eq!(
        result_with_two_replicas(vec![dead_webhook("", "pods", "DELETE")]),
        owned_pair("unsafe", "hangs")
    );
    assert_eq!(
        result_with_two_replicas(vec![dead_webhook("", "pods/status", "UPDATE")]),
        owned_pair("unsafe", "hangs")
    );
    assert_eq!(
        result_with_two_replicas(vec![dead_webhook("", "pods/*", "UPDATE")]),
        owned_pair("unsafe", "hangs")
    );
    // The API server removes a finished pod by itself.
    let mut objects = vec![dead_webhook("", "pods/status", "UPDATE")];
    objects.extend(deployment("web", &["n1"], &plain_spec()));
    objects[3]["status"]["phase"] = json!("Succeeded");
    assert_eq!(preflight_n1(objects, &[])["drain"]["outcome"], "finishes");
}

#[test]
fn dead_webhook_on_bindings_blocks_replacements() {
    assert_eq!(
        result_with_two_replicas(vec![dead_webhook("", "pods/binding", "CREATE")]),
        owned_pair("at-risk", "finishes")
    );
    let mut objects = vec![dead_webhook("", "pods/binding", "CREATE")];
    objects.extend(deployment("web", &["n1"], &plain_spec()));
    assert_eq!(verdict_and_outcome(&preflight_n1(objects, &[])), owned_pair("unsafe", "finishes"));
}

#[test]
fn dead_webhook_on_pdb_status_fails_the_drain() {
    let dead = || dead_webhook("policy", "poddisruptionbudgets/status", "UPDATE");
    assert_eq!(
        result_with_two_replicas(vec![dead(), budget("web", 1)]),
        owned_pair("unsafe", "fails")
    );
    assert_eq!(result_with_two_replicas(vec![dead()]), owned_pair("safe", "finishes"));
}

#[test]
fn dead_webhook_on_nodes_prevents_the_cordon() {
    let mut objects = vec![dead_webhook("", "nodes", "UPDATE")];
    objects.extend(deployment("web", &["n1", "n2"], &plain_spec()));
    let document = preflight_n1(objects.clone(), &[]);
    assert_eq!(verdict_and_outcome(&document), owned_pair("at-risk", "finishes"));
    assert!(document.to_string().contains("n1 is not cordoned"), "{document}");
    // In the worst case, the replacement is scheduled on the drained node again.
    assert_eq!(document["evictions"][0]["replacement"]["nodes"], json!(["n1"]));
    // kubectl does not patch a node that is already cordoned.
    objects.push(
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}, "spec": {"unschedulable": true},
        "status": {"conditions": [{"type": "Ready", "status": "True"}]}}),
    );
    assert_eq!(preflight_n1(objects, &[])["verdict"], "safe");
}

#[test]
fn replacement_with_node_name_returns_to_the_drained_node() {
    let mut spec = plain_spec();
    spec["nodeName"] = json!("n1");
    let document = preflight_n1(deployment("web", &["n1"], &spec), &[]);
    assert_eq!(document["evictions"][0]["replacement"]["nodes"], json!(["n1"]));
    assert!(document.to_string().contains("replacement-returns"), "{document}");
}

/// Builds `web` with priority 1000 and a Deployment with priority `low`, which together fill n2.
fn competing_deployments(low: i64) -> Vec<Value> {
    let mut objects = deployment("web", &["n1", "n2"], &spec_requesting("1", 1000));
    objects.extend(deployment("low", &["n2"], &spec_requesting("1", low)));
    objects
}

#[test]
fn replacement_that_preempts_another_workload_is_unsafe() {
    let document = preflight_n1(competing_deployments(0), &[]);
    assert_eq!(document["verdict"], "unsafe");
    assert!(document.to_string().contains("replacement-preempts"), "{document}");
    assert_eq!(preflight_n1(competing_deployments(1000), &[])["verdict"], "at-risk");
    let mut never = competing_deployments(0);
    never[2]["spec"]["preemptionPolicy"] = json!("Never");
    assert_eq!(preflight_n1(never, &[])["verdict"], "at-risk");
}

#[test]
fn timeout_that_may_expire_before_the_last_eviction_is_at_risk() {
    let mut objects = deployment("web", &["n1", "n1", "n2"], &plain_spec());
    objects.push(budget("web", 1));
    let timeout =
        |text: &str| verdict_and_outcome(&preflight_n1(objects.clone(), &["--timeout", text]));
    assert_eq!(timeout("0s"), owned_pair("safe", "finishes"));
    assert_eq!(timeout("4s"), owned_pair("at-risk", "fails"));
    assert_eq!(timeout("5s"), owned_pair("at-risk", "fails"));
    // A pod may take its grace period of 30 seconds to end.
    assert_eq!(timeout("30s"), owned_pair("at-risk", "fails"));
    assert_eq!(timeout("36s"), owned_pair("safe", "finishes"));
}

#[test]
fn fix_for_a_non_gpustack_workload_does_not_mention_helm_values() {
    let mut objects = deployment("web", &["n1"], &plain_spec());
    objects.push(budget("web", 0));
    assert!(!preflight_n1(objects, &[]).to_string().contains("in your Helm values"));
}

#[test]
fn replacement_on_a_not_ready_node_hangs_the_drain() {
    let mut spec = plain_spec();
    spec["tolerations"] = json!([{"key": "node.kubernetes.io/not-ready", "operator": "Exists"}]);
    let mut objects = deployment("web", &["n1", "n1"], &spec);
    objects.push(budget("web", 1));
    assert_eq!(
        verdict_and_outcome(&preflight_n1(objects.clone(), &[])),
        owned_pair("safe", "finishes")
    );
    // No kubelet starts the replacement there, so the PDB never allows another eviction.
    objects.push(json!({"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": "n2", "labels": {"kubernetes.io/hostname": "n2"}},
        "spec": {"taints": [{"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}]},
        "status": {"allocatable": {"cpu": "2", "memory": "32Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "Unknown"}]}}));
    assert_eq!(verdict_and_outcome(&preflight_n1(objects, &[])), owned_pair("unsafe", "hangs"));
}

#[test]
fn kueue_on_a_not_ready_node_removes_no_finalizers() {
    let mut objects = deployment("kueue", &["n2"], &plain_spec());
    for object in &mut objects {
        let labels =
            json!({"app.kubernetes.io/name": "kueue", "control-plane": "controller-manager"});
        if object["kind"] == "Pod" {
            object["metadata"]["labels"] = labels;
        }
    }
    let mut queued = deployment("web", &["n1"], &plain_spec());
    queued[2]["metadata"]["finalizers"] = json!(["kueue.x-k8s.io/managed"]);
    objects.extend(queued);
    assert_eq!(preflight_n1(objects.clone(), &[])["drain"]["outcome"], "finishes");
    let mut silent = node("n2", "2");
    silent["status"]["conditions"][0]["status"] = json!("Unknown");
    objects.push(silent);
    assert_eq!(preflight_n1(objects, &[])["drain"]["outcome"], "hangs");
}
