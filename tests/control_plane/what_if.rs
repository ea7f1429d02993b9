//! Differential test of `--with`: runs seeded random commands with the real kubectl and in the
//! simulation. Both must accept or reject each command, and leave the same specs and pods.

mod commands;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use gpustack_ha::cluster::files;
use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::what_if::Invocation;
use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::str_at;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::switches;

/// The variable that names the state file in the trial's own process.
pub const CHANGES_ENV_VAR: &str = "CONTROL_PLANE_CHANGES";

const NAMESPACE: &str = "team";
const COMMAND_COUNT: usize = 200;
/// Lower bounds that keep the generator from testing only one side.
const MIN_ACCEPTED: usize = 100;
const MIN_REJECTED: usize = 25;

const COMPARED_KINDS: [Kind; 5] =
    [Kind::Node, Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::PodDisruptionBudget];

pub fn trial() -> Trial {
    harness::trial(
        "with_matches_kubectl",
        CHANGES_ENV_VAR,
        "tests/control_plane/what_if/cluster.yaml",
    )
}

/// Runs all commands on one control plane, and returns the disagreements.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let context = ["config", "set-context", "--current", "--namespace", NAMESPACE];
        assert!(harness.cluster.run_kubectl(&context.map(str::to_owned)).status.success());
        let mut problems = Vec::from_iter(check_piped_manifest(harness).err());
        let seed = switches::seeds_or([1])[0];
        let mut rng = fastrand::Rng::with_seed(seed);
        let (mut accepted, mut rejected) = (0, 0);
        let mut before = wait_until_settled(harness);
        for _ in 0..COMMAND_COUNT {
            let line = commands::random_command(
                &mut rng,
                &before,
                &harness.cluster.file_path("manifest.json"),
            );
            let args = shlex::split(&line).expect("a command");
            let real = harness.cluster.run_kubectl(&args[1..]);
            let after = wait_until_settled(harness);
            let result = match real.status.success() {
                true => Ok(&after),
                false => Err(String::from_utf8_lossy(&real.stderr).into_owned()),
            };
            *(if result.is_ok() { &mut accepted } else { &mut rejected }) += 1;
            problems
                .extend(compare(&before, &line, result).err().map(|it| format!("{line}: {it}")));
            before = after;
        }
        println!("kubectl accepted {accepted} commands and rejected {rejected}");
        if accepted < MIN_ACCEPTED || rejected < MIN_REJECTED {
            problems.push("too few commands were accepted or rejected".to_owned());
        }
        problems
    })
}

/// Checks that a manifest on standard input lands in the namespace of the context.
fn check_piped_manifest(harness: &Harness) -> Result<(), String> {
    let manifest = harness.cluster.file_path("piped.json");
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "web"}, "spec": {"minAvailable": 2}});
    fs::write(&manifest, budget.to_string()).expect("a manifest");
    let output = Command::new(plugin_binary())
        .args(["drain-preflight", "n1", "--with", "-", "-o", "json", "--kubeconfig"])
        .arg(&harness.cluster.kubeconfig)
        .stdin(fs::File::open(manifest).expect("a manifest"))
        .output()
        .expect("the plugin");
    let document: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    match str_at(&document, "/drain/outcome") {
        "hangs" => Ok(()),
        _ => Err(format!("the piped PDB does not block the drain: {output:?}")),
    }
}

fn compare(before: &Snapshot, line: &str, real: Result<&Snapshot, String>) -> Result<(), String> {
    let invocation = Invocation::new(Some(NAMESPACE.to_owned()), None);
    // The generated manifests are complete, and odd seeds remove the fields that they omit.
    let simulated = invocation.apply(before.clone(), &[line.to_owned()], 1);
    let (simulated, real) = match (simulated, real) {
        (Ok(simulated), Ok(real)) => (summary(&simulated), summary(real)),
        (Err(_), Err(_)) => return Ok(()),
        (Ok(_), Err(why)) => return Err(format!("only kubectl rejects it: {why}")),
        (Err(why), Ok(_)) => return Err(format!("only --with rejects it: {why}")),
    };
    match simulated.keys().chain(real.keys()).find(|it| simulated.get(*it) != real.get(*it)) {
        Some(name) => Err(format!(
            "{name} is {} with --with, but {}",
            json!(simulated.get(name)),
            json!(real.get(name))
        )),
        None => Ok(()),
    }
}

/// Returns the labels and spec of each object, and the number of pods by owner kind and labels.
fn summary(snapshot: &Snapshot) -> BTreeMap<String, Value> {
    let mut summary = BTreeMap::new();
    for kind in COMPARED_KINDS {
        for meta in snapshot.objects.metas(kind) {
            let object = snapshot.objects.to_json(kind, &meta.namespace, &meta.name).expect("JSON");
            let fields = json!({"labels": object["metadata"]["labels"], "spec": object["spec"]});
            summary.insert(
                format!("{kind:?} {}/{}", *meta.namespace, meta.name),
                without_defaults(&fields),
            );
        }
    }
    for pod in snapshot.pods.loaded() {
        let owner = pod.metadata.controller().map_or("nobody", |owner| &owner.kind);
        let name = format!(
            "the number of pods of {owner} with app={:?}",
            pod.metadata.labels.get_str("app")
        );
        let count = summary.entry(name).or_insert(json!(0));
        *count = json!(count.as_i64().unwrap_or(0) + 1);
    }
    summary
}

/// Drops the fields that the API server fills in. The simulation treats their absence alike.
fn without_defaults(value: &Value) -> Value {
    let defaults = json!({"protocol": "TCP", "restartPolicy": "Always", "type": "RollingUpdate",
        "schedulerName": "default-scheduler", "terminationGracePeriodSeconds": 30,
        "maxSurge": "25%", "maxUnavailable": "25%", "partition": 0});
    match value {
        Value::Array(list) => list.iter().map(without_defaults).collect(),
        Value::Object(fields) => {
            let fields = fields.iter().map(|(key, value)| (key, without_defaults(value)));
            // The node controller adds this taint some time after a cordon.
            let mut kept: Value =
                fields.filter(|(key, value)| is_set(key, value, &defaults)).collect();
            if let Some(Value::Array(mut taints)) =
                kept.as_object_mut().and_then(|it| it.remove("taints"))
            {
                taints.retain(|taint| taint["key"] != "node.kubernetes.io/unschedulable");
                if !taints.is_empty() {
                    kept["taints"] = taints.into();
                }
            }
            kept
        }
        scalar => scalar.clone(),
    }
}

/// Returns whether a field has a value that the user chose, rather than one that is filled in.
fn is_set(key: &str, value: &Value, defaults: &Value) -> bool {
    defaults[key] != *value
        && !["timeAdded", "restartedAt", "digest"].contains(&key)
        && !(value == &json!({})
            && ["spec", "strategy", "updateStrategy", "rollingUpdate"].contains(&key))
}

/// Waits until the controllers have caught up, and returns the cluster.
fn wait_until_settled(harness: &Harness) -> Snapshot {
    let started = Instant::now();
    loop {
        let kinds =
            COMPARED_KINDS.into_iter().chain([Kind::Namespace, Kind::ReplicaSet, Kind::Pod]);
        let objects = Vec::from_iter(kinds.flat_map(|kind| list(harness, kind)));
        if is_settled(&objects) {
            let file = harness.cluster.file_path("cluster.json");
            let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
            fs::write(&file, list.to_string()).expect("a capture");
            return files::read(&[file], true).expect("a snapshot");
        }
        assert!(
            started.elapsed() < Duration::from_secs(90),
            "the cluster does not settle: {}",
            json!(objects)
        );
        std::thread::sleep(Duration::from_millis(100));
    }
}

fn list(harness: &Harness, kind: Kind) -> Vec<Value> {
    let list = harness.api.get(&kind.list_path(None)).expect("a list");
    let mut items = list["items"].as_array().cloned().unwrap_or_default();
    for item in &mut items {
        item["apiVersion"] = kind.api_version().into();
        item["kind"] = kind.info().kind.into();
    }
    items
}

/// Returns whether `web` and `agent`, the workloads with pods, run exactly the pods that they want.
fn is_settled(objects: &[Value]) -> bool {
    let of_kind = |kind: &'static str| objects.iter().filter(move |object| object["kind"] == kind);
    let owned = |kind: &'static str| {
        of_kind("Pod").filter(move |pod| str_at(pod, "/metadata/ownerReferences/0/kind") == kind)
    };
    let web = of_kind("Deployment").find(|it| it["metadata"]["name"] == "web").expect("web");
    let replicas = web["spec"]["replicas"].as_u64().expect("replicas");
    let mut pool = of_kind("Node").filter(|node| node["metadata"]["labels"]["pool"] == "a");
    let has_agent = |node: &Value| {
        owned("DaemonSet").any(|it| it["spec"]["nodeName"] == node["metadata"]["name"])
    };
    web["status"]["observedGeneration"] == web["metadata"]["generation"]
        && web["status"]["updatedReplicas"] == replicas
        && owned("ReplicaSet").count() as u64 == replicas
        && owned("ReplicaSet").all(|pod| pod["metadata"]["labels"]["app"] == "web")
        && owned("DaemonSet").count() == pool.clone().count()
        && pool.all(has_agent)
        && of_kind("Pod").all(|pod| {
            crate::api::has_condition(pod, "Ready")
                && pod["metadata"]["deletionTimestamp"].is_null()
        })
}
