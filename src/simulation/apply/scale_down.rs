//! Chooses the pods that a controller deletes when it has too many
//! (`pkg/controller/controller_utils.go`, `ActivePodsWithRanks`).

use std::cmp::Reverse;
use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::{WorkloadKey, stateful_set};

/// Returns the pods that are deleted so that `wanted` remain.
///
/// The controller compares ages only roughly and breaks ties by UID, so `seed` breaks them here.
pub(super) fn pods_to_delete(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    pods: &[Pod],
    wanted: usize,
    seed: usize,
) -> Vec<Pod> {
    let set = snapshot.stateful_sets.find(&key.namespace, &key.name);
    if let Some(set) = set.filter(|_| key.kind == WorkloadKind::StatefulSet) {
        let unwanted = pods.iter().filter(|pod| !stateful_set::wants_pod(set, &pod.metadata.name));
        return unwanted.cloned().collect();
    }
    let mut per_node: BTreeMap<Option<&str>, usize> = BTreeMap::new();
    for pod in pods {
        *per_node.entry(pod.node()).or_default() += 1;
    }
    let mut ranked = Vec::from_iter(pods);
    match seed {
        0 => ranked.sort_by_key(|pod| pod.status.start_time.get()),
        _ => fastrand::Rng::with_seed(seed as u64).shuffle(&mut ranked),
    }
    ranked.sort_by_cached_key(|pod| {
        let (cost, age) = (Reverse(deletion_cost(pod)), Reverse(log_age(snapshot, pod)));
        (pod.node().is_none(), !pod.is_ready(), cost, per_node.get(&pod.node()), age)
    });
    ranked.into_iter().skip(wanted).cloned().collect()
}

fn deletion_cost(pod: &Pod) -> i32 {
    let cost = pod.metadata.annotations.get_str("controller.kubernetes.io/pod-deletion-cost");
    cost.and_then(|cost| cost.parse().ok()).unwrap_or(0)
}

/// Returns the logarithm of a pod's age, as a stand-in for the time since it became Ready.
fn log_age(snapshot: &Snapshot, pod: &Pod) -> Option<u32> {
    let now = snapshot.observed_at.unwrap_or_else(Timestamp::now);
    let age = now.duration_since(pod.status.start_time.get()?);
    age.as_nanos().checked_ilog2()
}
