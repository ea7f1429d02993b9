//! Applies the fixes of `audit` in seeded clusters, and checks the gains that they promise.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use std::{fs, thread};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{has_condition, str_at};
use crate::cluster::Cluster;
use crate::harness::{self, Harness, plugin_binary};
use crate::switches;

/// Holds the seed for the process of a trial.
pub const AUDIT_ENV_VAR: &str = "CONTROL_PLANE_AUDIT";

/// Returns a trial for each seed of `SEEDS`, or for two.
pub fn trials() -> Vec<Trial> {
    let trial = |seed: u64| {
        Trial::test(format!("audit-{seed}"), move || {
            harness::run_isolated_trial(&[(AUDIT_ENV_VAR, Path::new(&seed.to_string()))])
        })
    };
    switches::seeds_or(1..=2).into_iter().map(trial).collect()
}

/// A webhook that must admit its own pod, and a StatefulSet whose PDB allows no eviction.
const FIXED_FAULTS: &str = include_str!("fixtures/audit.yaml");

/// Returns a cluster, and the workloads in it that need a fix. Three Deployments get a random fault,
/// and the first of them has the marks of a Helm release.
fn generate(seed: u64) -> (String, BTreeSet<&'static str>) {
    let mut rng = fastrand::Rng::with_seed(seed);
    let nodes = Vec::from_iter((1..=rng.usize(3..=4)).map(|it| format!("n{it}")));
    let mut place = json!({"Deployment/guard/guard": ["n1"], "StatefulSet/app/set": nodes[..3]});
    let (mut objects, mut faulty) = (Vec::new(), BTreeSet::from(["a", "b", "c", "guard", "set"]));
    for name in ["a", "b", "c"] {
        let (mut labels, selector) = (json!({"app": name}), json!({"matchLabels": {"app": name}}));
        let mut metadata = json!({"name": name, "namespace": "app"});
        if name == "a" {
            metadata["annotations"] = json!({"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "app"});
        }
        let mut spec = json!({"terminationGracePeriodSeconds": 1, "containers": [{"name": "main", "image": "example"}]});
        let node = &nodes[rng.usize(..nodes.len())];
        let on = match rng.usize(..4) {
            0 => {
                labels["app.kubernetes.io/name"] = "metrics-server".into();
                vec![node]
            }
            1 => vec![node, node],
            2 => {
                objects.push(json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
                    "metadata": metadata, "spec": {"selector": selector, "minAvailable": 2}}));
                nodes.iter().take(2).collect()
            }
            _ => {
                let term =
                    json!({"topologyKey": "kubernetes.io/hostname", "labelSelector": selector});
                spec["affinity"] = json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}});
                // With a spare node, the rollout does not stall.
                faulty.retain(|it| *it != name || nodes.len() == 3);
                nodes.iter().take(3).collect()
            }
        };
        objects.push(json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata,
            "spec": {"replicas": on.len(), "selector": selector, "template": {"metadata": {"labels": labels}, "spec": spec}}}));
        place[format!("Deployment/app/{name}")] = json!(on);
    }
    let state = json!({"kind": "State", "title": "audit", "rule": "fixes prevent what they promise", "place": place,
        "nodes": Vec::from_iter(nodes.iter().map(|it| json!({"name": it}))), "steps": [{"drain": {"nodes": ["n1"]}}]});
    let documents = std::iter::once(&state).chain(&objects).map(Value::to_string);
    (Vec::from_iter(documents.chain([FIXED_FAULTS.to_owned()])).join("\n---\n"), faulty)
}

fn kubectl(cluster: &Cluster, line: &str) -> bool {
    cluster.run_kubectl(&shlex::split(line).expect("a command")).status.success()
}

fn wait_for_rollouts(cluster: &Cluster) -> bool {
    ["deployment -n app", "statefulset -n app", "deployment -n guard"]
        .iter()
        .all(|it| kubectl(cluster, &format!("rollout status {it} --timeout=90s")))
}

/// Returns the nodes of a workload's Ready pods.
fn ready_nodes(harness: &Harness, name: &str) -> Vec<String> {
    let mut pods = harness.api.list("/api/v1/pods");
    pods.retain(|it| it["metadata"]["labels"]["app"] == name);
    let ready = pods
        .iter()
        .filter(|it| has_condition(it, "Ready") && it["metadata"]["deletionTimestamp"].is_null());
    ready.map(|it| str_at(it, "/spec/nodeName").to_owned()).collect()
}

/// Returns whether the event finishes, and the workload has a Ready pod throughout. The webhook has
/// one replica, so it only has to come back.
fn holds(harness: &Harness, problem: &Value) -> bool {
    let (name, node) = (str_at(problem, "/object/name"), str_at(problem, "/node"));
    let runs_elsewhere = ready_nodes(harness, name).iter().any(|it| it != node);
    let (cluster, mut stays_up) = (&harness.cluster, true);
    let finishes = thread::scope(|scope| {
        let event = scope.spawn(|| {
            let finishes = match str_at(problem, "/event") {
                "drain" => {
                    // Another workload's PDB may block the node, until its own fix.
                    let drain = format!("drain {node} --pod-selector=app={name} --timeout=60s");
                    kubectl(cluster, &drain) & kubectl(cluster, &format!("uncordon {node}"))
                }
                "rollout" => kubectl(cluster, &format!("rollout restart deployment/{name} -n app")),
                _ if name == "guard" => kubectl(cluster, "delete pod -n guard -l app=guard"),
                _ => runs_elsewhere,
            };
            finishes & wait_for_rollouts(cluster)
        });
        while !event.is_finished() {
            stays_up &= !ready_nodes(harness, name).is_empty();
            thread::sleep(Duration::from_millis(50));
        }
        event.join().expect("the event")
    });
    finishes && (stays_up || name == "guard")
}

fn audit(harness: &Harness) -> Value {
    let mut audit = Command::new(plugin_binary());
    let output = audit
        .args(["audit", "-o", "json"])
        .env("KUBECONFIG", &harness.cluster.kubeconfig)
        .output()
        .unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
}

/// Drains and uncordons every node, and restarts the Deployments. Returns the fixes that are needed
/// again after any of these steps.
fn returning_risks(harness: &Harness) -> Vec<String> {
    let mut steps = Vec::new();
    for node in harness.api.list("/api/v1/nodes") {
        let name = str_at(&node, "/metadata/name");
        steps.push(vec![format!("drain {name} --timeout=90s"), format!("uncordon {name}")]);
    }
    steps.push(vec!["rollout restart deployment -n app".to_owned()]);

    let mut returned = Vec::new();
    for lines in steps {
        let cluster = &harness.cluster;
        assert!(
            lines.iter().all(|line| kubectl(cluster, line)) && wait_for_rollouts(cluster),
            "{lines:?}"
        );
        let document = audit(harness);
        let fixes = document["fixes"].as_array().into_iter().flatten();
        let needed = fixes.filter(|fix| fix["commands"] != json!([]));
        returned.extend(needed.map(|fix| format!("after {}: {}", lines[0], fix["text"])));
    }
    returned
}

pub fn run_trial(seed: &Path, components: &Path) -> Vec<String> {
    let state = tempfile::NamedTempFile::new().unwrap();
    let (objects, mut unfixed) = generate(seed.to_string_lossy().parse().expect("a seed"));
    fs::write(&state, objects).unwrap();
    Harness::run(state.path(), components, |harness| {
        assert!(wait_for_rollouts(&harness.cluster), "the cluster does not start");
        let document = audit(harness);
        let items = |list: &Value| list.as_array().cloned().unwrap_or_default();
        let mut promised = Vec::new();
        for fix in items(&document["fixes"]).iter().filter(|it| it["commands"] != json!([])) {
            for command in items(&fix["commands"]) {
                let line = command.as_str().unwrap().trim_start_matches("kubectl ");
                assert!(
                    kubectl(&harness.cluster, line) && wait_for_rollouts(&harness.cluster),
                    "{command}"
                );
            }
            let name = str_at(fix, "/prevents/0/object/name");
            unfixed.remove(name);
            assert_eq!(
                fix["warnings"].to_string().contains("Helm release shop"),
                name == "a",
                "{fix}"
            );
            promised.extend(items(&fix["prevents"]));
        }
        // The failures come first, because the other events move pods.
        promised.sort_by_key(|it| it["event"] != "nodeFailure");
        let broken = Vec::from_iter(
            promised
                .iter()
                .filter(|it| !holds(harness, it))
                .map(|it| format!("still happens: {it}")),
        );
        println!("{} of {} gains hold", promised.len() - broken.len(), promised.len());
        broken
            .into_iter()
            .chain(returning_risks(harness))
            .chain(unfixed.iter().map(|it| format!("no fix for {it}")))
            .collect()
    })
}
