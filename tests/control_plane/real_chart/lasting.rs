//! Takes the values that `placement` advises through drains and restarts.

use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};

use super::journey::{self, Step, UPGRADE, User, ensure};
use super::layouts;
use super::runtime::NAMESPACE;
use crate::api::str_at;
use crate::settling;

const WEAK_VALUES: &str = include_str!("../../values/weak.yaml");

/// Runs the trial for `SIZE-nodes` or `SIZE-weak-values`, or one of `layouts`, on a cluster of its own.
pub fn run_trial(name: &Path, components: &Path) -> Vec<String> {
    let name = name.to_string_lossy();
    if layouts::NAMES.contains(&name.as_ref()) {
        return layouts::run_trial(&name, components);
    }
    if super::clean_bill::NAMES.contains(&name.as_ref()) {
        return super::clean_bill::run_trial(&name, components);
    }
    if name == super::latency::NAME {
        return super::latency::run_trial(components);
    }
    let (size, start) = name.split_once('-').expect("a size");
    let size: usize = size.parse().expect("a size");
    let nodes: Vec<_> = (1..=size).map(|index| json!({"name": format!("n{index}")})).collect();
    run_on_nodes(&nodes, components, &|user| {
        let values = if start == "weak-values" { WEAK_VALUES } else { "{}" };
        user.succeed(&format!("echo '{values}' | {UPGRADE} --install --create-namespace -f -"))?;
        user.wait_until_settled();
        run(user, size)?;
        layouts::check_result(user, "n1")
    })
}

/// Runs a user's steps on a new cluster with these nodes.
pub fn run_on_nodes(
    nodes: &[Value],
    components: &Path,
    steps: &dyn Fn(&User<'_>) -> Step,
) -> Vec<String> {
    let state = json!({"kind": "State", "title": "lasting", "rule": "the advised values last",
        "nodes": nodes, "steps": [{"drain": {"nodes": ["n1"]}}]});
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&file, state.to_string()).expect("a file");
    let helm = crate::tools::HELM4.path().expect("Helm");
    super::run_in_state(file.path(), &helm, components, steps)
}

/// Applies the values, and maintains the nodes `n1` to `nSIZE`.
pub fn run(user: &User<'_>, size: usize) -> Step {
    let nodes: Vec<String> = (1..=size).map(|index| format!("n{index}")).collect();
    fill_halfway(user, &nodes[..size - 1])?;
    journey::paste_values(user)?;

    for node in nodes.iter().chain(&nodes) {
        let preflight = user.document(&format!("kubectl gpustack-ha drain-preflight {node}"))?;
        ensure(preflight["verdict"] == "safe", &format!("{node}: {}", preflight["headline"]))?;
        user.succeed(&drain(node))?;
        wait_for_scheduler(user);
        user.succeed(&format!("kubectl uncordon {node}"))?;
        verify(user)?;
    }

    user.succeed(&format!("kubectl rollout restart deployment -n {NAMESPACE}"))?;
    user.succeed(&format!("kubectl rollout status deployment -n {NAMESPACE} --timeout=180s"))?;
    verify(user)?;
    drain_beside_cordons(user, &nodes)?;
    // kubectl refuses to drain a node that still has an orphaned pod of it.
    user.succeed("kubectl delete daemonset ballast -n default --cascade=foreground").map(drop)
}

pub fn drain(node: &str) -> String {
    format!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --timeout=120s")
}

/// Makes the scheduler prefer the one idle node.
fn fill_halfway(user: &User<'_>, nodes: &[String]) -> Step {
    user.succeed(&format!("kubectl label node {} ballast=true", nodes.join(" ")))?;
    let container = json!({"name": "main", "image": "example", "resources": {"requests": {"cpu": "8", "memory": "32Gi"}}});
    let set = json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "ballast"},
        "spec": {"selector": {"matchLabels": {"app": "ballast"}}, "template": {"metadata": {"labels": {"app": "ballast"}},
        "spec": {"nodeSelector": {"ballast": "true"}, "containers": [container]}}}});
    user.succeed(&format!("echo '{set}' | kubectl create -n default -f -"))?;
    user.succeed("kubectl rollout status daemonset/ballast -n default --timeout=60s").map(drop)
}

/// Waits until the scheduler has placed or rejected each replacement.
pub fn wait_for_scheduler(user: &User<'_>) {
    settling::settle(user.api, Duration::from_secs(20), Duration::from_secs(60), || {
        let pods = user.api.list_cached("/api/v1/pods");
        settling::missing_pods(user.api).is_empty()
            && pods.iter().all(|pod| pod["status"]["conditions"].is_array())
    });
}

fn verify(user: &User<'_>) -> Step {
    user.wait_until_settled();
    user.succeed("kubectl gpustack-ha verify").map(drop)
}

/// Drains the node of one NFS controller, while only that of the other is schedulable.
fn drain_beside_cordons(user: &User<'_>, nodes: &[String]) -> Step {
    let before = nfs_nodes(user);
    for node in nodes.iter().filter(|node| !before.contains(node)) {
        user.succeed(&format!("kubectl cordon {node}"))?;
    }
    user.succeed(&drain(&before[0]))?;
    wait_for_scheduler(user);
    let after = nfs_nodes(user);
    ensure(after == before[1..], &format!("the NFS controllers are on {after:?}"))?;

    user.succeed(&format!("kubectl uncordon {}", nodes.join(" ")))?;
    verify(user)
}

fn nfs_nodes(user: &User<'_>) -> Vec<String> {
    let mut pods = user.api.list("/api/v1/pods");
    pods.retain(|pod| {
        pod["metadata"]["labels"]["app"] == "csi-nfs-controller" && settling::is_active(pod)
    });
    let nodes = pods.iter().map(|pod| str_at(pod, "/spec/nodeName").to_owned());
    nodes.filter(|node| !node.is_empty()).collect()
}
