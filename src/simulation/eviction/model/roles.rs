//! Determines which pods of one owner are replicas of each other, and which fail together.
//!
//! Built-in controllers create all pods from one template. A custom resource may own pods with
//! different roles, such as the prefill and decode pods of a model, and each role is simulated as a
//! workload of its own.

use crate::catalog::operators;
use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::tenants;
use crate::kubernetes::workloads;

/// Labels that name a pod's role, most specific first. Labels such as `role: primary` are left out,
/// because a failover moves them to another pod.
const ROLE_LABELS: [&str; 6] = [
    "ray.io/node-type",
    "training.kubeflow.org/replica-type",
    "volcano.sh/task-spec",
    "app.kubernetes.io/component",
    "component",
    "modeldeployment.gpustack.ai/role-kind",
];

/// Returns the role of a pod that no built-in controller created.
pub(super) fn pod_role(pod: &Pod) -> Option<&str> {
    let owner = pod.metadata.controller().filter(|owner| !workloads::is_built_in(owner))?;
    let label = ROLE_LABELS.iter().find_map(|label| pod.metadata.labels.get_str(label));
    // A pod that a Deployment owns directly is never a replica of those of its ReplicaSets.
    let container = pod.spec.containers.first().filter(|_| owner.kind == WorkloadKind::Deployment);
    label.filter(|role| !role.is_empty()).or(container.map(|container| container.name.as_str()))
}

/// Returns the other pods that stop serving when this pod is lost.
pub(super) fn pods_lost_with<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> Vec<&'a Pod> {
    if tenants::classify_tenant(pod).is_some() {
        return tenants::replica_peers(snapshot, pod).unwrap_or_default();
    }
    // Each group of a LeaderWorkerSet has its own StatefulSet of workers, whose outage does not
    // matter while another group serves.
    let info =
        operators::identify_operator(snapshot, pod).filter(|info| info.restarts_whole_group());
    let without_peer = info.filter(|info| info.has_no_peer() == Some(true));
    without_peer.and_then(|info| info.pods_lost_with_it().ok()).unwrap_or_default()
}
