//! Runs Karpenter with its KWOK provider, which creates nodes without machines. The fixture's nodes
//! a and b are set up as if Karpenter had created them.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};

use crate::drainers::ObservedRun;
use crate::third_party::ThirdPartyProgram;

use super::{BUDGET, Case, DrainerCluster};

pub const CASES: [Case; 11] = [
    case("karpenter-free", "", "karpenter", deleted_node_is_drained),
    case("karpenter-budget", BUDGET, "karpenter", drain_waits_forever),
    case("karpenter-awaited", NOTEBOOK, "karpenter", drain_waits_forever),
    case("karpenter-awaited-everywhere", AGENT, "karpenter", drain_waits_forever),
    case("karpenter-grace", BUDGET, "karpenter", grace_period_forces_deletion),
    case("karpenter-finalizer", FINALIZER, "karpenter", deleted_node_is_drained),
    case("karpenter-tolerates", TOLERATES, "karpenter", deleted_node_is_drained),
    case("karpenter-room", SEARCH, "karpenter", deleted_node_is_drained),
    case("karpenter-drift-free", "", "karpenter-drift", drifted_node_is_replaced),
    case("karpenter-drift-budget", BUDGET, "karpenter-drift", blocked_node_is_skipped),
    case("karpenter-drift-grace", BUDGET, "karpenter-drift", drifted_node_is_replaced_by_force),
];

const fn case(
    name: &'static str,
    with: &'static str,
    by: &'static str,
    run: fn(&mut DrainerCluster<'_>),
) -> Case {
    Case { name, program: "karpenter", by, with, run }
}

/// A pod with the `do-not-disrupt` annotation.
const NOTEBOOK: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: notebook, namespace: app}
spec:
  selector: {matchLabels: {app: notebook}}
  template:
    metadata: {labels: {app: notebook}, annotations: {karpenter.sh/do-not-disrupt: \"true\"}}
    spec: {nodeSelector: {kubernetes.io/hostname: a}, containers: [{name: notebook, image: notebook}]}
";

/// A DaemonSet whose pods have the `do-not-disrupt` annotation.
const AGENT: &str = "
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: app}
spec:
  template: {metadata: {annotations: {karpenter.sh/do-not-disrupt: \"true\"}}}
";

/// A pod with a finalizer that nothing removes.
const FINALIZER: &str = "
apiVersion: v1
kind: Pod
metadata: {name: held, namespace: app, finalizers: [example.com/nobody]}
spec: {nodeName: a, containers: [{name: held, image: held}]}
";

/// A pod that tolerates every taint, with a PDB that never allows an eviction.
const TOLERATES: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: app}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec: {nodeSelector: {kubernetes.io/hostname: a}, tolerations: [{operator: Exists}], containers: [{name: operator, image: operator}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: operator, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: operator}}}
";

/// One pod per node, too large for a node to fit two.
const SEARCH: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: search, namespace: app}
spec:
  replicas: 3
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec: {containers: [{name: search, image: search, resources: {requests: {cpu: \"3\"}}}]}
";

const NODE_CLAIMS_PATH: &str = "/apis/karpenter.sh/v1/nodeclaims";

/// Returns the directory with the binary and its CRDs, building it if needed.
pub fn ensure_built() -> Result<PathBuf, String> {
    let karpenter = ThirdPartyProgram {
        name: "karpenter",
        module: "sigs.k8s.io/karpenter",
        version: "v1.14.1",
        package: "kwok",
        folders: &[("pkg/apis/crds", "crd"), ("kwok/apis/crds", "crd")],
    };
    karpenter.ensure_built()
}

/// Checks that a deleted node is drained and removed.
fn deleted_node_is_drained(env: &mut DrainerCluster<'_>) {
    install(env, None);
    let predicted = env.predict(&["a"]);
    delete_node(env);
    env.wait_until(240, "a is gone", || env.node("a").is_none());
    if !env.has_running_pod("ledger", "b") && !env.has_running_pod("ledger", "spare") {
        env.problems.push("ledger has not moved".to_owned());
    }
    env.compare(&["a"], &predicted, ObservedRun { done: 1, ..ObservedRun::default() });
}

/// Checks that the drain of a deleted node never finishes.
fn drain_waits_forever(env: &mut DrainerCluster<'_>) {
    install(env, None);
    let predicted = env.predict(&["a"]);
    delete_node(env);
    env.wait_until(120, "a does not drain", || env.has_event("FailedDraining", "a"));
    std::thread::sleep(std::time::Duration::from_secs(30));
    assert!(env.node("a").is_some(), "a is gone");
    env.compare(&["a"], &predicted, ObservedRun { stopped: Some(0), ..ObservedRun::default() });
}

/// Checks that `terminationGracePeriod` deletes a pod despite its PDB.
fn grace_period_forces_deletion(env: &mut DrainerCluster<'_>) {
    install(env, Some("60s"));
    let predicted = env.predict(&["a"]);
    delete_node(env);
    env.wait_until(60, "a does not drain", || env.has_event("FailedDraining", "a"));
    env.wait_until(120, "a is gone", || env.node("a").is_none());
    let observed = ObservedRun { forced: vec![0], done: 1, ..ObservedRun::default() };
    env.compare(&["a"], &predicted, observed);
}

/// Checks that a drifted node is replaced.
fn drifted_node_is_replaced(env: &mut DrainerCluster<'_>) {
    install(env, None);
    let predicted = env.predict(&["a"]);
    mark_drifted(env);
    env.wait_until(180, "a is gone", || env.node("a").is_none());
    env.compare(&["a"], &predicted, ObservedRun { done: 1, ..ObservedRun::default() });
}

/// Checks that a drifted node is skipped if a PDB protects one of its pods.
fn blocked_node_is_skipped(env: &mut DrainerCluster<'_>) {
    install(env, None);
    let predicted = env.predict(&["a"]);
    mark_drifted(env);
    env.wait_until(120, "a is left alone", || env.has_event("DisruptionBlocked", "a"));
    std::thread::sleep(std::time::Duration::from_secs(30));
    let node = env.node("a").expect("a is gone");
    assert!(!node["spec"]["taints"].to_string().contains("karpenter.sh/disrupted"), "{node}");
    env.compare(&["a"], &predicted, ObservedRun { skipped: vec![0], ..ObservedRun::default() });
}

/// Checks that a drifted node with `terminationGracePeriod` is replaced despite a PDB.
fn drifted_node_is_replaced_by_force(env: &mut DrainerCluster<'_>) {
    install(env, Some("60s"));
    let predicted = env.predict(&["a"]);
    mark_drifted(env);
    env.wait_until(240, "a is gone", || env.node("a").is_none());
    let observed = ObservedRun { forced: vec![0], done: 1, ..ObservedRun::default() };
    env.compare(&["a"], &predicted, observed);
}

/// Installs Karpenter's CRDs, and a NodePool that owns the nodes a and b.
fn install(env: &DrainerCluster<'_>, grace: Option<&str>) {
    for file in fs::read_dir(env.program.join("crd")).expect("the definitions") {
        let file = fs::read_to_string(file.expect("a file").path()).expect("a definition");
        env.apply(&file);
    }
    let class = json!({"group": "karpenter.kwok.sh", "kind": "KWOKNodeClass", "name": "default"});
    let pool = json!({"apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": {"name": "default"}, "spec": {
        "disruption": {"consolidateAfter": "Never", "budgets": [{"nodes": "100%"}]},
        "template": {"spec": {"nodeClassRef": class, "expireAfter": "Never", "requirements": [
            {"key": "kubernetes.io/os", "operator": "In", "values": ["linux"]},
            {"key": "karpenter.sh/capacity-type", "operator": "In", "values": ["on-demand"]}]}}}});
    env.apply(&format!("{{apiVersion: karpenter.kwok.sh/v1alpha1, kind: KWOKNodeClass, metadata: {{name: default}}}}\n---\n{pool}"));
    let labels = json!({"karpenter.sh/nodepool": "default", "karpenter.sh/capacity-type": "on-demand",
        "node.kubernetes.io/instance-type": "c-4x-amd64-linux", "topology.kubernetes.io/zone": "test-zone-a",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"});
    for name in ["a", "b"] {
        let provider = format!("kwok://{name}");
        let node = json!({"spec": {"providerID": provider}, "metadata": {"labels": labels, "finalizers": ["karpenter.sh/termination"]}});
        let more = json!({"metadata": {"labels": {"karpenter.sh/registered": "true", "karpenter.sh/initialized": "true",
            "karpenter.kwok.sh/kwoknodeclass": "default"}}});
        for change in [node, more] {
            env.api.merge_patch(&format!("/api/v1/nodes/{name}"), &change).expect("the node");
        }
        let mut claim = json!({"apiVersion": "karpenter.sh/v1", "kind": "NodeClaim",
            "metadata": {"name": name, "labels": labels, "finalizers": ["karpenter.sh/termination"]},
            "spec": {"nodeClassRef": class, "expireAfter": "Never",
                "requirements": [{"key": "karpenter.sh/nodepool", "operator": "In", "values": ["default"]}]}});
        if let Some(grace) = grace {
            claim["spec"]["terminationGracePeriod"] = json!(grace);
        }
        env.api.post(NODE_CLAIMS_PATH, &claim).expect("a NodeClaim");
        let conditions: Vec<Value> = ["Launched", "Registered", "Initialized", "Ready"]
            .map(|kind| json!({"type": kind, "status": "True", "reason": kind, "message": "", "lastTransitionTime": crate::kubelet::now()}))
            .into();
        let status = json!({"status": {"providerID": provider, "nodeName": name, "conditions": conditions,
            "capacity": {"cpu": "4"}, "allocatable": {"cpu": "4"}}});
        env.api
            .merge_patch(&format!("{NODE_CLAIMS_PATH}/{name}/status"), &status)
            .expect("its status");
    }
}

fn start(env: &mut DrainerCluster<'_>) {
    let mut command = Command::new(env.program.join("kwok"));
    command
        .args(["--disable-leader-election=true", "--log-level=debug"])
        .env("KUBECONFIG", &env.cluster.kubeconfig);
    env.start_process("karpenter", command);
}

/// Starts Karpenter and deletes node a, as happens to an expired or interrupted node.
fn delete_node(env: &mut DrainerCluster<'_>) {
    start(env);
    env.api.delete("/api/v1/nodes/a", &json!({})).expect("a deletion");
}

/// Starts Karpenter and marks node a as created from an older template of its NodePool.
fn mark_drifted(env: &mut DrainerCluster<'_>) {
    start(env);
    let key = "karpenter.sh/nodepool-hash-version";
    let version = || {
        let pool = env.api.get("/apis/karpenter.sh/v1/nodepools/default").ok()?;
        pool["metadata"]["annotations"][key].as_str().map(str::to_owned)
    };
    env.wait_until(60, "the pool has a hash", || version().is_some());
    let old =
        json!({"metadata": {"annotations": {"karpenter.sh/nodepool-hash": "1", key: version()}}});
    env.api.merge_patch(&format!("{NODE_CLAIMS_PATH}/a"), &old).expect("the NodeClaim");
}
