//! Moves the only pod of a Deployment off a cordoned node with `kubectl rollout restart`.
//!
//! With one replica and `maxUnavailable: 0`, the Deployment controller creates the new pod, waits
//! until it is available, and only then deletes the old one
//! (`pkg/controller/deployment/rolling.go`). The replica count does not change, so autoscalers have
//! nothing to revert.

use crate::catalog::operators;
use crate::cluster::ids::PodId;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, WaitCondition, WorkloadTargets};
use crate::kubernetes::scheduling::CORDON_TAINT;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::baseline::Baseline;
use crate::simulation::extra_pod::{self, ExtraPodMethod};

use super::{admission, replicas};

/// Returns whether a restart is worth simulating: the workload has one replica and surges.
pub fn is_applicable(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    extra_pod::desired_replicas(snapshot, key) == Some(1)
        && extra_pod::can_add_pod(snapshot, key, ExtraPodMethod::Rollout).is_ok()
}

/// Returns the pod that the restart replaces, and its successor, which has no node yet.
///
/// # Errors
/// Fails if the rollout would be rejected, or might leave a pod on the cordoned nodes.
pub fn surge_pod<'a>(
    snapshot: &Snapshot,
    before: &Baseline<'a>,
    key: &WorkloadKey,
    cordoned: &[String],
) -> Result<(&'a Pod, Pod), String> {
    extra_pod::can_add_pod(snapshot, key, ExtraPodMethod::Rollout)?;
    let sets = before.workload_pods(key);
    let members = Vec::from_iter(sets.iter().flat_map(|set| &set.pods));
    let [member] = members.as_slice() else {
        return Err("its rollout has not finished".to_owned());
    };
    let old = before.pod(member.index);
    if !old.node().is_some_and(|node| cordoned.iter().any(|name| name == node)) {
        return Err("its pod is not on a cordoned node".to_owned());
    }
    if !member.ready {
        return Err("its pod is not Ready, so a rollout may not finish".to_owned());
    }
    if before.placement.first_matching_toleration(&old.spec.tolerations, &CORDON_TAINT).is_some() {
        return Err("it tolerates a cordon, so a new pod may start on the same node".to_owned());
    }
    replicas::check_pods_admitted(snapshot, before, key, old, 1)?;
    if let Some(deployment) = snapshot.deployments.find(&key.namespace, &key.name) {
        admission::check_update(snapshot, ("apps", "deployments"), &deployment.metadata)?;
    }
    admission::check_deletion(snapshot, old)?;
    let name = format!("{}-restarted", key.name);
    Ok((old, replicas::new_sibling_pod(snapshot, old, name)))
}

/// Returns the cluster after the old pods of restarted Deployments have been deleted.
pub fn without_old_pods(snapshot: &Snapshot, old: &[&Pod]) -> Snapshot {
    let ids = old.iter().filter_map(|old| {
        let mut ids = snapshot.pods.loaded_in_namespace(&old.metadata.namespace).ids();
        ids.find(|id| snapshot.pods.at(*id).metadata.name == old.metadata.name)
    });
    let ids: Vec<PodId> = ids.collect();
    let mut snapshot = snapshot.clone();
    snapshot.objects.pods.replace_pods(ids, Vec::new());
    snapshot
}

/// Returns the restart and its wait for each group of Deployments that one command can address.
pub fn restart_actions<'k>(
    snapshot: &Snapshot,
    workloads: impl Iterator<Item = &'k WorkloadKey>,
) -> Vec<PlanAction> {
    let keyed = workloads.map(|key| (key, operators::override_field_manager(snapshot, key)));
    let groups = super::commands::group_by_namespace(keyed);
    let restarts = groups.iter().map(|(targets, field_manager)| PlanAction::Restart {
        targets: targets.clone(),
        field_manager: *field_manager,
    });
    let wait = |(targets, _): &(WorkloadTargets, _)| PlanAction::Wait {
        targets: targets.clone(),
        condition: WaitCondition::RolledOut,
    };
    restarts.chain(groups.iter().map(wait)).collect()
}
