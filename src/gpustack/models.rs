//! Model pods that GPUStack runs without a controller, and how they are recreated.
//!
//! GPUStack's worker is a DaemonSet pod that creates a pod for each model instance on its node
//! (`gpustack_runtime/deployer/kuberentes.py`, `_create_pod`). When that pod is deleted, the worker
//! recreates it on the same node with the same name, bypassing the scheduler
//! (`gpustack/worker/serve_manager.py`).

use crate::catalog::models::{Member, ModelPods};
use crate::catalog::replicas::Replicas;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{DaemonSet, Pod, PodSpec, StringMap};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::finding::Remedy;
use crate::document::preflight::name_with_role;
use crate::kubernetes::health;

/// Label that GPUStack sets on the pods it creates. The value is the instance name.
pub(crate) const WORKLOAD_LABEL: &str = "runtime.gpustack.ai/workload";
/// Pod selector that excludes the pods GPUStack creates from a drain.
pub(crate) const NON_GPUSTACK_SELECTOR: &str = "!runtime.gpustack.ai/workload";
/// The kind by which answers name a model that GPUStack runs in pods without a controller.
pub(crate) const MODEL_KIND: &str = "Model";
/// The role of a split model that takes its requests. The API refuses a second one
/// (gpustack/gpustack 2.3.0: `validation/pd/roles.py`).
pub(crate) const ROUTER: &str = "router";
const ROLES: [&str; 3] = ["prefill", "decode", ROUTER];
const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

/// A pod that serves a model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ModelPod<'a> {
    /// The model's name in GPUStack.
    pub model: &'a str,
    /// The instance (GPUStack's term for a replica) that the pod belongs to.
    pub instance: &'a str,
    /// Whether the pod assists the instance's primary pod from another node.
    pub follower: bool,
}

/// Parses the model and instance from a pod's labels. Returns `None` if it is not a model pod.
pub(crate) fn parse_model_pod(pod: &Pod) -> Option<ModelPod<'_>> {
    let name = gpustack_workload_name(pod)?;
    if pod.metadata.labels.contains_key("type") {
        return None;
    }
    let instance_len = |(instance, number): (&'_ str, &'_ str)| {
        // `f1234` is a random suffix.
        let digits =
            (1..=3).contains(&number.len()) && number.bytes().all(|byte| byte.is_ascii_digit());
        digits.then_some(instance.len())
    };
    let end = name.rsplit_once("-f").and_then(instance_len);
    let instance = &name[..end.unwrap_or(name.len())];
    // Up to GPUStack 2.2.1, it has capitals (`gpustack/server/controllers.py`).
    let is_random_suffix =
        |suffix: &str| suffix.len() == 5 && suffix.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let model = match instance.rsplit_once('-') {
        Some((model, suffix)) if is_random_suffix(suffix) && !model.is_empty() => model,
        _ => instance,
    };
    Some(ModelPod { model, instance, follower: end.is_some() })
}

/// Returns the place of a pod in its model. A split model has instances named `MODEL-ROLE-…`.
pub(crate) fn member(pod: &Pod) -> Option<Member<'_>> {
    let ModelPod { model, instance, .. } = parse_model_pod(pod)?;
    let split = model.rsplit_once('-').filter(|(_, role)| ROLES.contains(role));
    let (model, role) = split.unwrap_or((model, ""));
    Some(Member { model, role, group: instance, ..Member::default() })
}

/// Returns the name of a pod's model, and its role if the model is split. A name that only ends
/// like a role is that of a whole model, unless pods of another role exist.
pub(crate) fn name_and_role<'a>(
    snapshot: &'a Snapshot,
    pod: &'a Pod,
) -> Option<(&'a str, Option<&'a str>)> {
    let whole = parse_model_pod(pod)?.model;
    match ModelPods::of(snapshot, pod)?.role_of(pod) {
        Some(role) => Some((member(pod)?.model, Some(role))),
        None => Some((whole, None)),
    }
}

/// Says how a model, or one of its roles, can outlast the loss of a worker.
pub(crate) fn replica_advice(name: &str, role: Option<&str>) -> Remedy {
    if role == Some(ROUTER) {
        return Remedy::no_fix(format!(
            "accept the outage. GPUStack runs exactly one router for {name}"
        ));
    }
    let name = name_with_role(name, role);
    Remedy::new(format!("in GPUStack, run another replica of {name} on another worker"))
}

/// Returns whether GPUStack created the pod for a benchmark or auxiliary service instead of a
/// model.
pub(crate) fn is_auxiliary_pod(pod: &Pod) -> bool {
    gpustack_workload_name(pod).is_some() && parse_model_pod(pod).is_none()
}

/// Returns whether GPUStack created the pod, for any purpose.
pub(crate) fn is_made_by_gpustack(pod: &Pod) -> bool {
    gpustack_workload_name(pod).is_some()
}

fn gpustack_workload_name(pod: &Pod) -> Option<&str> {
    let name = pod.metadata.labels.get_str(WORKLOAD_LABEL).filter(|name| !name.is_empty())?;
    pod.metadata.controller().is_none().then_some(name)
}

/// Returns whether the pod is a GPUStack worker, which starts models on its node. The operator's
/// controller is also called "worker", but no DaemonSet owns it.
pub(crate) fn is_worker(pod: &Pod) -> bool {
    looks_like_worker(&pod.metadata.labels, &pod.spec)
        && pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
}

fn looks_like_worker(labels: &StringMap, spec: &PodSpec) -> bool {
    labels.get_str("app").is_some_and(|app| app.starts_with("gpustack-worker"))
        || labels.contains_key("gpustack.io/runtime")
        || spec.containers.iter().any(|container| container.name == "gpustack-worker")
}

pub(crate) fn worker_sets(snapshot: &Snapshot) -> impl Iterator<Item = &DaemonSet> {
    let sets = snapshot.daemon_sets.loaded().iter();
    sets.filter(|set| {
        looks_like_worker(&set.spec.template.metadata.labels, &set.spec.template.spec)
    })
}

/// Returns whether the pod takes the requests of a model instance.
pub(crate) fn is_primary(pod: &Pod) -> bool {
    parse_model_pod(pod).is_some_and(|parsed| !parsed.follower)
}

/// Returns whether a model's pod lacks the worker through which the gateway reaches it (`proxy_mode`
/// in `gpustack/config/config.py`). Without a DaemonSet, the workers run outside of the cluster.
pub(crate) fn is_cut_off(snapshot: &Snapshot, pod: &Pod) -> bool {
    if !is_primary(pod) {
        return false;
    }
    let mut workers =
        snapshot.pods.loaded_on_node(&pod.node_name).filter(|other| is_worker(other)).peekable();
    if workers.peek().is_some() {
        return !workers.any(|worker| health::is_serving(snapshot, worker));
    }
    worker_sets(snapshot).any(|set| snapshot.pods.in_namespace(&set.metadata.namespace).is_ok())
}

/// Returns the running GPUStack worker on a node, if any.
pub(crate) fn worker_on_node<'a>(snapshot: &'a Snapshot, node: &str) -> Option<&'a Pod> {
    snapshot.pods.loaded_on_node(node).find(|pod| {
        is_worker(pod) && pod.status.phase == "Running" && !pod.metadata.is_terminating()
    })
}

/// Returns whether this is a model pod that a worker will recreate on the same node.
pub(crate) fn is_recreated_in_place(snapshot: &Snapshot, pod: &Pod) -> bool {
    parse_model_pod(pod).is_some()
        && pod.node().is_some_and(|node| worker_on_node(snapshot, node).is_some())
}

/// Returns whether the replacement pod stays Pending until the node is uncordoned.
///
/// Newer releases pin the pod with a node selector instead of `spec.nodeName` so that Kueue can
/// admit it. Such a pod goes through the scheduler, which respects the cordon.
pub(crate) fn waits_for_uncordon(pod: &Pod) -> bool {
    pod.spec.node_selector.contains_key(HOSTNAME_LABEL)
}

/// Returns the labels and spec of the replacement pod that the worker creates.
pub(crate) fn replacement_template(pod: &Pod) -> (Shared<StringMap>, PodSpec) {
    let mut labels = pod.metadata.labels.clone();
    labels.remove("kueue.x-k8s.io/managed");
    let mut spec = (*pod.spec).clone();
    spec.scheduling_gates.clear();
    spec.node_name = pod.node().filter(|_| !waits_for_uncordon(pod)).map(str::to_owned);
    (labels, spec)
}

/// Returns the nodes that run another instance of the pod's model and role, counting only instances with no
/// pod on `excluded_nodes`. No object shows whether an instance has finished loading the model.
///
/// # Errors
/// The namespace's pods were not read.
pub(crate) fn nodes_with_other_instances(
    snapshot: &Snapshot,
    pod: &Pod,
    excluded_nodes: &[&str],
) -> Result<Vec<String>, NotRead> {
    let Some(model) = Replicas::of(snapshot, pod) else { return Ok(Vec::new()) };
    snapshot.pods.in_namespace(&pod.metadata.namespace)?;

    let is_lost = |other: &&Pod| {
        other.key() == pod.key() || excluded_nodes.contains(&other.node_name.as_str())
    };
    let instances = model.answering().into_iter().filter(|pods| !pods.iter().any(is_lost));
    let primaries = instances.flatten().filter(|pod| is_primary(pod));
    let mut nodes: Vec<String> =
        primaries.filter_map(|pod| pod.node()).map(str::to_owned).collect();
    nodes.sort();
    nodes.dedup();
    Ok(nodes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn model(name: &str, instance: &str, node: &str, more: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: gpustack-system, \
                labels: {{runtime.gpustack.ai/workload: {instance}{more}}}}}, spec: {{nodeName: \
                {node}}}, status: {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}}}\n---\n"
        )
    }

    fn worker_on(node: &str, labels: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: worker-{node}, namespace: \
                gpustack-system, labels: {{{labels}}}, ownerReferences: [{{apiVersion: apps/v1, \
                kind: DaemonSet, name: w, uid: u, controller: true}}]}}, spec: {{nodeName: \
                {node}}}, status: {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}}}\n---\n"
        )
    }

    fn describe_model_pod(instance: &str, more: &str) -> Option<String> {
        let cluster = snapshot(&model("p", instance, "n", more));
        let pod = cluster.pods.find("gpustack-system", "p").unwrap();
        parse_model_pod(pod).map(|pod| format!("{} {} {}", pod.model, pod.instance, pod.follower))
    }

    #[test]
    fn identifies_model_pods_by_label() {
        for (instance, expected) in [
            ("qwen3-32b-x7k2p", "qwen3-32b qwen3-32b-x7k2p false"),
            ("Qwen3.5-9B-t6w1z", "Qwen3.5-9B Qwen3.5-9B-t6w1z false"),
            ("deepseek-r1-k3m9q-f0", "deepseek-r1 deepseek-r1-k3m9q true"),
            ("deepseek-r1-k3m9q-f12", "deepseek-r1 deepseek-r1-k3m9q true"),
            ("qwen-aQ7Lc", "qwen qwen-aQ7Lc false"),
            ("qwen-f1234", "qwen qwen-f1234 false"),
            ("made-by-hand", "made-by-hand made-by-hand false"),
        ] {
            assert_eq!(describe_model_pod(instance, "").as_deref(), Some(expected));
        }
        assert_eq!(describe_model_pod("bench-x7k2p", ", type: benchmark"), None);
    }

    #[test]
    fn worker_recreates_the_pod_on_its_node() {
        let pods = model("a", "qwen-aaaaa", "gpu-1", "") + &model("b", "qwen-bbbbb", "gpu-2", "");
        for labels in ["app: gpustack-worker", "app: ai-worker-nvidia, gpustack.io/runtime: nvidia"]
        {
            let cluster = snapshot(&(pods.clone() + &worker_on("gpu-1", labels)));
            let is_recreated = |name: &str| {
                is_recreated_in_place(&cluster, cluster.pods.find("gpustack-system", name).unwrap())
            };
            assert!(is_recreated("a") && !is_recreated("b"), "{labels}");
        }
        let other = "app.kubernetes.io/component: worker";
        let cluster = snapshot(&(pods + &worker_on("gpu-1", other)));
        assert!(worker_on_node(&cluster, "gpu-1").is_none());
    }

    #[test]
    fn only_fully_undrained_instances_count_as_replicas() {
        let cluster = snapshot(
            &(model("a", "qwen-aaaaa", "gpu-1", "")
                + &model("b", "qwen-bbbbb", "gpu-2", "")
                + &model("c", "qwen-ccccc", "gpu-3", "")
                + &model("c-f0", "qwen-ccccc-f0", "gpu-1", "")
                + &model("d", "llama-ddddd", "gpu-4", "")),
        );
        let other_nodes = |name: &str, excluded: &[&str]| {
            let pod = cluster.pods.find("gpustack-system", name).unwrap();
            nodes_with_other_instances(&cluster, pod, excluded).unwrap()
        };
        assert_eq!(other_nodes("a", &["gpu-1"]), ["gpu-2"]);
        assert_eq!(other_nodes("a", &["gpu-1", "gpu-2"]), [""; 0]);
        assert_eq!(other_nodes("b", &["gpu-2"]), ["gpu-1", "gpu-3"]);
        assert_eq!(other_nodes("c-f0", &["gpu-1"]), ["gpu-2"]);
        assert_eq!(other_nodes("d", &["gpu-4"]), [""; 0]);
    }

    #[test]
    fn a_model_is_split_only_if_it_has_several_roles() {
        let router = model("a", "qwen-router-aaaaa", "n", "");
        let name = |pods: &str| {
            let cluster = snapshot(pods);
            let pod = cluster.pods.find("gpustack-system", "a").unwrap();
            let (name, role) = name_and_role(&cluster, pod).unwrap();
            name_with_role(name, role)
        };
        assert_eq!(name(&router), "qwen-router");
        assert_eq!(
            name(&(router + &model("b", "qwen-decode-bbbbb", "n", ""))),
            "role router of qwen"
        );
    }
}
