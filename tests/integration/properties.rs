//! Property tests that must hold for every cluster:
//!
//! - The order of objects and unrelated objects do not change the result.
//! - A kind that was not read never improves the verdict.
//! - An empty node is safe to drain.
//! - One more Ready replica on another node never worsens the verdict.

use gpustack_ha::remediation::write_remedies;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use gpustack_ha::checks::drain::preflight::{DrainRequest, assess};
use gpustack_ha::checks::{leases, pdb, placement, results};
use gpustack_ha::cluster::files;
use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::document::drained_by::DrainedBy;
use gpustack_ha::document::kubectl::CommandBuilder;
use gpustack_ha::gpustack::install::{self, Installations};
use gpustack_ha::kubernetes::drain::DrainFlags;
use proptest::prelude::*;
use proptest::sample::{Index, subsequence};
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::sample::{Extent, OneIn};

/// The clusters recorded from a real control plane.
static CLUSTERS: LazyLock<Vec<Vec<Value>>> = LazyLock::new(|| {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clusters/recorded");
    let mut files: Vec<_> =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    files.retain(|path| {
        let name = path.file_stem().unwrap().to_string_lossy();
        Extent::from_switches().includes(&name, OneIn { quick: 6, ci: 1 })
    });
    files.sort();
    let read = |path| {
        let list: Value = serde_yaml::from_str(&fs::read_to_string(path).unwrap()).unwrap();
        list["items"].as_array().unwrap().clone()
    };
    files.iter().map(read).collect()
});

fn is_kind(object: &Value, kind: Kind) -> bool {
    let version = object["apiVersion"].as_str().unwrap_or_default();
    Kind::from_type_meta(version, object["kind"].as_str().unwrap_or_default()) == Some(kind)
}

fn node_names(objects: &[Value]) -> Vec<String> {
    let nodes = objects.iter().filter(|object| is_kind(object, Kind::Node));
    nodes.map(|node| node["metadata"]["name"].as_str().unwrap().to_owned()).collect()
}

/// Builds a snapshot in which the `withheld` kinds are unread and all others are complete.
fn snapshot_without(objects: &[Value], withheld: &[Kind]) -> Snapshot {
    let mut documents: Vec<Value> = objects
        .iter()
        .filter(|object| !withheld.iter().any(|kind| is_kind(object, *kind)))
        .cloned()
        .collect();
    for kind in Kind::ALL.iter().filter(|kind| !withheld.contains(kind)) {
        documents.push(json!({"apiVersion": kind.api_version(), "kind": format!("{}List", kind.info().kind), "items": []}));
    }
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("cluster.json");
    fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": documents}).to_string())
        .unwrap();
    files::read(&[file], false).unwrap()
}

fn find_installations(snapshot: &Snapshot) -> Installations<'_> {
    match install::find(snapshot, None, None) {
        Installations::Several(mut installs) => Installations::One(installs.swap_remove(0)),
        other => other,
    }
}

/// Returns the `placement`, `pdb` and `leases` documents for the whole cluster.
fn view_documents(objects: &[Value], withheld: &[Kind]) -> [Value; 3] {
    let snapshot = snapshot_without(objects, withheld);
    let installations = find_installations(&snapshot);
    let install = match &installations {
        Installations::One(install) => Some(install),
        _ => None,
    };
    let request = results::ViewOptions { whole_cluster: true, ..Default::default() };
    [
        serde_json::to_value(placement::assess(&snapshot, install, &request)).unwrap(),
        serde_json::to_value(pdb::assess(&snapshot, install, &request)).unwrap(),
        serde_json::to_value(leases::assess(&snapshot, install, &request)).unwrap(),
    ]
}

/// Returns the preflight document for `node`.
fn run_preflight(objects: &[Value], node: &str, force: bool, withheld: &[Kind]) -> Value {
    let snapshot = snapshot_without(objects, withheld);
    let installations = find_installations(&snapshot);
    let request = DrainRequest {
        nodes: vec![node.to_owned()],
        flags: DrainFlags {
            force,
            ignore_daemonsets: true,
            delete_emptydir_data: true,
            ..DrainFlags::default()
        },
        flag_args: Vec::new(),
        max_downtime: None,
        one_by_one: false,
        later_nodes: Vec::new(),
        drained_by: DrainedBy::KUBECTL,
        accept: Vec::new(),
        kubectl: CommandBuilder::default(),
        release: None,
        namespace: None,
    };
    let mut document = assess(&snapshot, &installations, &request);
    write_remedies(&mut document.findings, &[], &request.kubectl);
    serde_json::to_value(document).unwrap()
}

fn is_pdb_named(object: &Value, namespace: &str, name: &str) -> bool {
    let meta = &object["metadata"];
    is_kind(object, Kind::PodDisruptionBudget)
        && meta["name"] == name
        && meta["namespace"] == namespace
}

/// Applies a suggested `kubectl patch pdb` command, and updates the status as the disruption
/// controller would. Returns the objects and the PDB's name, or `None` for other commands.
fn apply_pdb_patch(objects: &[Value], command: &str) -> Option<(Vec<Value>, String)> {
    let words: Vec<&str> = command.split(' ').collect();
    let ["kubectl", "patch", "pdb", name, "-n", namespace, "--type=json", "-p", patch] = words[..]
    else {
        return None;
    };
    let patch: json_patch::Patch = serde_json::from_str(patch.trim_matches('\'')).unwrap();
    let mut objects = objects.to_vec();
    let budget = objects.iter_mut().find(|object| is_pdb_named(object, namespace, name)).unwrap();
    json_patch::patch(budget, &patch).unwrap();
    let (spec, status) = (&budget["spec"], &budget["status"]);
    let count = |field: &str| status[field].as_i64().unwrap_or(0);
    let wanted = match spec["maxUnavailable"].as_i64() {
        Some(unavailable) => count("expectedPods") - unavailable,
        None => spec["minAvailable"].as_i64().unwrap(),
    };
    let allowed = count("currentHealthy") - wanted;
    budget["status"]["disruptionsAllowed"] = allowed.max(0).into();
    Some((objects, name.to_owned()))
}

#[test]
fn suggested_pdb_patch_unblocks_the_drain() {
    let mut tried = 0;
    for objects in CLUSTERS.iter() {
        for node in node_names(objects) {
            let document = run_preflight(objects, &node, true, &[]);
            for finding in document["findings"].as_array().unwrap() {
                let command = finding["remedy"]["command"].as_str().unwrap_or_default();
                if finding["code"] != "pdb-blocks-drain" {
                    continue;
                }
                let Some((objects, budget)) = apply_pdb_patch(objects, command) else {
                    continue;
                };
                tried += 1;
                let after = run_preflight(&objects, &node, true, &[]);
                let mut left = after["findings"].as_array().unwrap().iter();
                let same = |finding: &&Value| {
                    finding["code"] == "pdb-blocks-drain" && finding["object"]["name"] == budget
                };
                assert_eq!(left.find(same), None, "after {command}");
            }
        }
    }
    let expected = if crate::support::sample::is_quick() { 0 } else { 5 };
    assert!(tried > expected, "{tried} budgets were patched");
}

/// Returns objects that cannot affect the drain of an existing node. A Namespace is not among them,
/// because webhooks can match it.
fn irrelevant_objects() -> Vec<Value> {
    let metadata = json!({"name": "beside", "namespace": "beside"});
    let template = json!({"metadata": {"labels": {"beside": "yes"}}, "spec": {"containers": [{"name": "main", "image": "main"}]}});
    vec![
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"a": "b"}}),
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata,
            "spec": {"replicas": 0, "selector": {"matchLabels": {"beside": "yes"}}, "template": template}}),
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata,
            "spec": {"minAvailable": "100%", "selector": {}}, "status": {"disruptionsAllowed": 0}}),
        json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": {"hard": {"pods": "0"}}, "status": {"hard": {"pods": "0"}}}),
        json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": {"holderIdentity": "nobody"}}),
        json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"selector": {"beside": "yes"}, "ports": [{"port": 443}]}}),
        json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"suspend": true, "template": template}}),
    ]
}

fn empty_node() -> Value {
    json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "empty", "labels": {"kubernetes.io/hostname": "empty"}},
        "status": {"allocatable": {"cpu": "1", "memory": "1Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn is_unconstrained_replica_set(set: &Value) -> bool {
    let spec = &set["spec"]["template"]["spec"];
    let constraints = [
        "topologySpreadConstraints",
        "affinity",
        "hostNetwork",
        "nodeName",
        "nodeSelector",
        "volumes",
        "schedulingGates",
    ];
    let ports = spec["containers"]
        .as_array()
        .into_iter()
        .flatten()
        .flat_map(|container| container["ports"].as_array().into_iter().flatten());
    is_kind(set, Kind::ReplicaSet)
        && set["metadata"]["ownerReferences"][0]["kind"] == "Deployment"
        && constraints.iter().all(|field| spec.get(field).is_none())
        && ports.clone().all(|port| port.get("hostPort").is_none())
}

/// Returns the indexes of the Deployments' ReplicaSets that have a Ready pod which could run on any
/// node: it has no spread, affinity, host ports, node constraints or volumes.
fn movable_replica_sets(objects: &[Value]) -> Vec<usize> {
    (0..objects.len())
        .filter(|index| {
            is_unconstrained_replica_set(&objects[*index])
                && ready_pod_of(objects, &objects[*index]).is_some()
        })
        .collect()
}

fn ready_pod_of<'a>(objects: &'a [Value], set: &Value) -> Option<&'a Value> {
    objects.iter().find(|pod| {
        let ready =
            |condition: &Value| condition["type"] == "Ready" && condition["status"] == "True";
        is_kind(pod, Kind::Pod)
            && pod["metadata"]["namespace"] == set["metadata"]["namespace"]
            && pod["metadata"]["ownerReferences"][0]["name"] == set["metadata"]["name"]
            && pod["metadata"].get("deletionTimestamp").is_none()
            && pod["status"]["conditions"].as_array().into_iter().flatten().any(ready)
    })
}

/// Resolves a PDB's number or percentage of `expected` pods, rounding up.
fn pod_count(expected: i64, value: &Value) -> i64 {
    match value.as_str() {
        Some(percent) => {
            let percent: i64 = percent.trim_end_matches('%').parse().unwrap();
            (expected * percent + 99) / 100
        }
        None => value.as_i64().unwrap(),
    }
}

/// Adds a Ready replica of a ReplicaSet on a new node, and updates the status of its PDBs as the
/// disruption controller would.
fn with_standby(objects: &[Value], set: usize) -> Vec<Value> {
    let mut standby = ready_pod_of(objects, &objects[set]).unwrap().clone();
    let (labels, namespace) =
        (standby["metadata"]["labels"].clone(), standby["metadata"]["namespace"].clone());
    standby["metadata"]["name"] = json!("standby");
    standby["metadata"]["uid"] = json!("standby");
    standby["spec"]["nodeName"] = json!("standby");
    standby["status"]["podIP"] = json!("10.255.255.1");
    standby["status"]["podIPs"] = json!([{"ip": "10.255.255.1"}]);
    let deployment = objects[set]["metadata"]["ownerReferences"][0]["name"].clone();
    let mut objects = objects.to_vec();
    for object in &mut objects {
        let own = is_kind(object, Kind::Deployment)
            && object["metadata"]["name"] == deployment
            && object["metadata"]["namespace"] == namespace;
        if own {
            object["spec"]["replicas"] =
                json!(object["spec"]["replicas"].as_i64().unwrap_or(1) + 1);
        }
        if is_kind(object, Kind::PodDisruptionBudget)
            && object["metadata"]["namespace"] == namespace
        {
            let wanted = object["spec"]["selector"]["matchLabels"].as_object().cloned();
            if wanted.is_some_and(|wanted| wanted.iter().all(|(key, value)| labels[key] == *value))
            {
                let (spec, status) = (object["spec"].clone(), &mut object["status"]);
                let expected = status["expectedPods"].as_i64().unwrap_or(0) + 1;
                let healthy = status["currentHealthy"].as_i64().unwrap_or(0) + 1;
                let desired = match spec.get("minAvailable") {
                    Some(least) => pod_count(expected, least),
                    None => (expected - pod_count(expected, &spec["maxUnavailable"])).max(0),
                };
                *status = json!({"observedGeneration": status["observedGeneration"], "expectedPods": expected, "currentHealthy": healthy,
                    "desiredHealthy": desired, "disruptionsAllowed": (healthy - desired).max(0)});
            }
        }
    }
    let set = &mut objects[set];
    set["spec"]["replicas"] = json!(set["spec"]["replicas"].as_i64().unwrap_or(1) + 1);
    let mut node = empty_node();
    node["metadata"] = json!({"name": "standby", "labels": {"kubernetes.io/hostname": "standby"}});
    node["status"]["allocatable"] = json!({"cpu": "16", "memory": "64Gi", "pods": "110"});
    objects.extend([node, standby]);
    objects
}

/// The number of cases for each property. CI sets `ALL=1`.
fn case_count() -> u32 {
    if crate::support::sample::is_exhaustive() { 96 } else { 12 }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: case_count(), failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn object_order_does_not_change_the_result(
        cluster: Index,
        node: Index,
        force: bool,
        keys in prop::collection::vec(any::<u32>(), 300)
    ) {
        let objects = &CLUSTERS[cluster.index(CLUSTERS.len())];
        let node = node.get(&node_names(objects)).clone();
        let mut keyed: Vec<(u32, &Value)> = objects.iter().enumerate().map(|(index, object)| (keys[index % keys.len()], object)).collect();
        keyed.sort_by_key(|(key, _)| *key);
        let shuffled: Vec<Value> = keyed.into_iter().map(|(_, object)| object.clone()).collect();
        prop_assert_eq!(run_preflight(&shuffled, &node, force, &[]), run_preflight(objects, &node, force, &[]));
    }

    #[test]
    fn unrelated_objects_do_not_change_the_result(
        cluster: Index,
        node: Index,
        force: bool,
        more in subsequence(irrelevant_objects(), 1..=7)
    ) {
        let objects = &CLUSTERS[cluster.index(CLUSTERS.len())];
        let node = node.get(&node_names(objects)).clone();
        let with: Vec<Value> = objects.iter().cloned().chain(more).collect();
        prop_assert_eq!(run_preflight(&with, &node, force, &[]), run_preflight(objects, &node, force, &[]));
    }

    #[test]
    fn unread_kinds_never_improve_a_drain_verdict(
        cluster: Index,
        node: Index,
        force: bool,
        withheld in subsequence(Kind::ALL.to_vec(), 1..=6)
    ) {
        let objects = &CLUSTERS[cluster.index(CLUSTERS.len())];
        let node = node.get(&node_names(objects)).clone();
        let full = run_preflight(objects, &node, force, &[]);
        let withheld: Vec<Kind> = withheld.into_iter().filter(|kind| *kind != Kind::Node).collect();
        let document = run_preflight(objects, &node, force, &withheld);
        let verdicts = BTreeSet::from([full["verdict"].as_str().unwrap(), "unknown"]);
        prop_assert!(
            verdicts.contains(document["verdict"].as_str().unwrap()),
            "{} instead of {} without {:?}", document["verdict"], full["verdict"], withheld
        );
    }

    #[test]
    fn unread_kinds_never_improve_a_view_verdict(
        cluster: Index,
        withheld in subsequence(Kind::ALL.to_vec(), 1..=6)
    ) {
        let objects = &CLUSTERS[cluster.index(CLUSTERS.len())];
        for (full, document) in view_documents(objects, &[]).iter().zip(view_documents(objects, &withheld)) {
            // Views do not need volumes and quotas. Without them, they say that a rollout could stall.
            let has = |list: &Value, field: &str, text: &str| {
                list.as_array().unwrap().iter().any(|entry| entry[field].as_str().unwrap().contains(text))
            };
            let is_stated = has(&full["findings"], "code", "rollout-stalls")
                && has(&document["notAssessed"], "what", "let rollouts finish");
            prop_assert!(
                document["verdict"] == full["verdict"] || document["verdict"] == "unknown" || is_stated,
                "{}: {} instead of {} without {:?}: {}", document["kind"], document["verdict"], full["verdict"], withheld, full["findings"]
            );
        }
    }

    #[test]
    fn an_empty_node_can_be_drained(
        cluster: Index,
        force: bool,
        withheld in subsequence(Kind::ALL.to_vec(), 0..=6)
    ) {
        let mut objects = CLUSTERS[cluster.index(CLUSTERS.len())].clone();
        objects.push(empty_node());
        let document = run_preflight(&objects, "empty", force, &[]);
        prop_assert_eq!(&document["verdict"], "safe", "{}", document["findings"]);
        let withheld: Vec<Kind> = withheld.into_iter().filter(|kind| ![Kind::Node, Kind::Pod].contains(kind)).collect();
        let document = run_preflight(&objects, "empty", force, &withheld);
        prop_assert_eq!(&document["verdict"], "safe", "without {:?}: {}", withheld, document["findings"]);
    }

    #[test]
    fn extra_replica_on_a_new_node_never_worsens_the_verdict(
        cluster: Index,
        node: Index,
        set: Index,
        force: bool
    ) {
        let objects = &CLUSTERS[cluster.index(CLUSTERS.len())];
        let sets = movable_replica_sets(objects);
        prop_assume!(!sets.is_empty());
        let node = node.get(&node_names(objects)).clone();
        let without = run_preflight(objects, &node, force, &[]);
        let with = run_preflight(&with_standby(objects, *set.get(&sets)), &node, force, &[]);
        let rank = |document: &Value| ["safe", "at-risk", "unknown", "unsafe"].iter().position(|verdict| document["verdict"] == *verdict);
        prop_assert!(
            rank(&with) <= rank(&without),
            "{} instead of {} on {node}: {}", with["verdict"], without["verdict"], with["findings"]
        );
    }
}
