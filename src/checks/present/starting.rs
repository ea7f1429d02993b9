//! Finds the workloads whose loss a prediction does not count, because they are still starting.
//!
//! Predictions count Ready pods, and a starting pod raises no alarm. The same question may therefore
//! get a worse verdict a minute later, and the answer has to say so.

use std::collections::BTreeSet;

use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::health::WorkloadPods;

/// A workload with this many Ready pods is graded as redundant, with or without its starting pods.
const REDUNDANT_READY_PODS: i64 = 2;

/// Returns `namespace/name` of each workload that needs a pod that is starting on one of `nodes`.
pub(crate) fn on_nodes(snapshot: &Snapshot, nodes: &[String]) -> Vec<String> {
    matching(snapshot, nodes, |_| true)
}

/// Like [`on_nodes`], but only for the workloads that `is_in_scope` accepts.
pub(crate) fn matching(
    snapshot: &Snapshot,
    nodes: &[String],
    is_in_scope: impl Fn(&WorkloadKey) -> bool,
) -> Vec<String> {
    let pods = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let names: BTreeSet<String> = pods
        .filter_map(|pod| waiting_workload(snapshot, pod))
        .filter(is_in_scope)
        .map(|key| format!("{}/{}", key.namespace, key.name))
        .collect();
    names.into_iter().collect()
}

/// Returns the workload of a starting pod, if it needs that pod to be up or to be redundant.
fn waiting_workload(snapshot: &Snapshot, pod: &Pod) -> Option<WorkloadKey> {
    if health::has_worked(pod) || pod.is_finished() {
        return None;
    }
    let key = workloads::workload_key(snapshot, pod)?;
    // A DaemonSet's pod serves only its node, and a Job that has not started loses no work.
    if matches!(key.kind, WorkloadKind::DaemonSet | WorkloadKind::Job) {
        return None;
    }

    let workload = WorkloadPods::find(snapshot, &key);
    let needs_pod = !workload.is_complete() && workload.ready < REDUNDANT_READY_PODS;
    (needs_pod && workload.is_starting(pod)).then_some(key)
}
