//! Which pods a controller deletes when it has too many
//! (`pkg/controller/controller_utils.go`, `ActivePodsWithRanks`).

use std::cmp::Reverse;

use jiff::Timestamp;

use crate::cluster::ids::PodId;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::{WorkloadKey, stateful_set};

/// The pods that are kept. The controller compares ages only roughly, and breaks ties by UID: they
/// fall another way for each `draw`.
pub fn kept(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    now: &[PodId],
    desired: i64,
    draw: usize,
) -> Vec<PodId> {
    let pod = |id: &PodId| snapshot.pods.at(*id);
    let mut kept = now.to_vec();
    if key.kind == "StatefulSet" {
        kept.sort_by_key(|id| stateful_set::ordinal(&pod(id).metadata.name));
    } else {
        match draw {
            0 => kept.sort_by_key(|id| pod(id).status.start_time.get()),
            _ => fastrand::Rng::with_seed(draw as u64).shuffle(&mut kept),
        }
        kept.sort_by_cached_key(|id| {
            let pod = pod(id);
            let neighbors =
                now.iter().filter(|other| snapshot.pods.at(**other).node() == pod.node());
            let worth = Reverse(deletion_cost(pod));
            let age = Reverse(rough_age(snapshot, pod));
            (pod.node().is_none(), !pod.ready(), worth, neighbors.count(), age)
        });
    }
    kept.truncate(usize::try_from(desired).unwrap_or(0));
    kept
}

fn deletion_cost(pod: &Pod) -> i32 {
    let cost = pod.metadata.annotations.text("controller.kubernetes.io/pod-deletion-cost");
    cost.and_then(|cost| cost.parse().ok()).unwrap_or(0)
}

/// The logarithm of the time since a pod started, which stands for the time since it became Ready.
fn rough_age(snapshot: &Snapshot, pod: &Pod) -> Option<u32> {
    let now = snapshot.observed_at.unwrap_or_else(Timestamp::now);
    let age = now.duration_since(pod.status.start_time.get()?);
    age.as_nanos().checked_ilog2()
}
