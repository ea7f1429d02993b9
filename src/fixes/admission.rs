//! Checks that a controller can create the pods that a change adds.

use crate::cluster::objects::{Pod, WorkloadKind};
use crate::kubernetes::new_pod::Cause;
use crate::kubernetes::workloads::{self, WorkloadKey, find_autoscaler};
use crate::simulation::apply::{admission, pods};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::health::WorkloadPods;

use super::{Blocker, FixContext, owner, scale};

/// Checks that a workload may get `more` replicas, and returns its new, unscheduled pods.
///
/// # Errors
/// Fails if there is no evidence that the workload tolerates more pods, or if the change would not
/// take effect.
pub(crate) fn pods_added_by_scale_up(
    baseline: &Baseline<'_>,
    key: &WorkloadKey,
    more: i64,
) -> Result<Vec<Pod>, String> {
    let snapshot = baseline.snapshot();
    owner::check_not_reverted(snapshot, key, "replicas")?;
    let replicas = workloads::desired_replicas(snapshot, key).unwrap_or(1) + more;
    scale::scale(FixContext::new(snapshot, None), key, replicas)?;
    // A plan has to restore the bounds, and those of the owner were not read.
    if let Some(owner) = find_autoscaler(snapshot, key).and_then(|it| it.metadata.controller()) {
        return Err(Blocker::AutoscalerOwned(format!("{} {}", owner.kind, owner.name)).into());
    }
    let sets = baseline.workload_pods(key);
    let mut sets = sets.iter().filter(|set| !set.pods.is_empty());
    let set = sets.next().ok_or("it has no pod")?;
    // The Deployment controller would scale both ReplicaSets proportionally
    // (`pkg/controller/deployment/sync.go`, scale).
    if sets.next().is_some() {
        return Err(
            "its rollout has not finished, so another replica may get either template".into()
        );
    }
    if key.kind == WorkloadKind::Deployment
        && snapshot.replica_sets.find(&key.namespace, &set.controller).is_none()
    {
        return Err("its ReplicaSet was not read".to_owned());
    }
    // A plan waits for the new pod, and would then leave its cordon and its scale-up behind.
    let pods = WorkloadPods::find(snapshot, key);
    if let Some(why) = pods.doubt_from_peers(&baseline.placement, &pods.pods, |_| false) {
        return Err(format!("another pod may not become Ready, as {why}"));
    }
    if let Some(fault) = crate::kubernetes::new_pod::outside_fault(snapshot, key) {
        return Err(format!("another pod may not become Ready, as {}", fault.reason));
    }
    let model = baseline.pod(set.pods.iter().find(|pod| pod.ready).unwrap_or(&set.pods[0]).index);
    let count = usize::try_from(more).unwrap_or(0);
    check_pods_admitted(baseline, (key, Cause::ScaleUp), model, count)?;
    Ok(pods::new_pods(snapshot, key, &pods::pending_copy(snapshot, model), count))
}

/// Checks that the controller of `model` can create `count` more pods for other nodes.
///
/// # Errors
/// Fails if the pods would be rejected, or bound to the same node.
pub(super) fn check_pods_admitted(
    baseline: &Baseline<'_>,
    (key, cause): (&WorkloadKey, Cause),
    model: &Pod,
    count: usize,
) -> Result<(), String> {
    let snapshot = baseline.snapshot();
    if workloads::pod_template(snapshot, key)
        .is_some_and(|template| template.spec.node_name.is_some())
    {
        return Err("its template names its node, so another one would run there, too".to_owned());
    }
    let owner = workloads::resolve_owner(snapshot, model);
    if owner.is_terminating() {
        return Err("it is being deleted".to_owned());
    }
    admission::check_new_pods(snapshot, (key, cause), &pods::pending_copy(snapshot, model), count)
}
