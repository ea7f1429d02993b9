//! Determines which pods of one owner are replicas of each other.
//!
//! Built-in controllers create all pods from one template. A custom resource may own pods with
//! different roles, and each role is simulated as a workload of its own. `catalog::models` has the
//! roles of the systems that serve models.

use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::kubernetes::workloads;

/// Labels that name a pod's role, most specific first. Labels such as `role: primary` are left out,
/// because a failover moves them to another pod.
const ROLE_LABELS: [&str; 4] = [
    "training.kubeflow.org/replica-type",
    "volcano.sh/task-spec",
    "app.kubernetes.io/component",
    "component",
];

/// Returns the role of a pod that no built-in controller created.
pub(super) fn pod_role(pod: &Pod) -> Option<&str> {
    let owner = pod.metadata.controller().filter(|owner| !workloads::is_built_in(owner))?;
    let label = ROLE_LABELS.iter().find_map(|label| pod.metadata.labels.get_str(label));
    // A pod that a Deployment owns directly is never a replica of those of its ReplicaSets.
    let container = pod.spec.containers.first().filter(|_| owner.kind == WorkloadKind::Deployment);
    label.filter(|role| !role.is_empty()).or(container.map(|container| container.name.as_str()))
}

/// Returns whether pods differ in what they run. Replicas often differ in other fields, such as
/// their claims.
pub(super) fn run_different_containers<'a>(mut pods: impl Iterator<Item = &'a Pod>) -> bool {
    let programs = |pod: &'a Pod| {
        pod.spec
            .containers
            .iter()
            .map(|it| (&it.name, &it.image, &it.command, &it.args, &it.resources))
    };
    let Some(first) = pods.next() else { return false };
    pods.any(|pod| programs(pod).ne(programs(first)))
}
