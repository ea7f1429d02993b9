//! Moves the only pod of a Deployment off a cordoned node with `kubectl rollout restart`.
//!
//! With one replica and `maxUnavailable: 0`, the Deployment controller creates the new pod, waits
//! until it is available, and only then deletes the old one
//! (`pkg/controller/deployment/rolling.go`). The replica count does not change, so autoscalers have
//! nothing to revert.

use crate::catalog::operators;
use crate::catalog::replicas::wait_minutes;
use crate::kubernetes::new_pod::Cause;
use crate::kubernetes::workloads;

use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, WaitCondition, WorkloadTargets};
use crate::kubernetes::scheduling::CORDON_TAINT;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::baseline::Baseline;

use crate::simulation::apply::admission;

use super::admission::check_pods_admitted;
use super::extra_pod::{self, ExtraPodMethod};

/// Returns whether a restart is worth simulating: the workload has one replica and surges.
pub(crate) fn is_restart_worth_simulating(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    workloads::desired_replicas(snapshot, key) == Some(1)
        && extra_pod::can_add_pod(snapshot, key, ExtraPodMethod::Rollout).is_ok()
}

/// Checks that a restart moves the pod off the cordoned nodes, if another node has room for it.
///
/// # Errors
/// Fails if the rollout would be rejected, or might leave a pod on the cordoned nodes.
pub(crate) fn check_restart_moves_pod(
    baseline: &Baseline<'_>,
    key: &WorkloadKey,
    cordoned: &[String],
) -> Result<(), String> {
    let snapshot = baseline.snapshot();
    extra_pod::can_add_pod(snapshot, key, ExtraPodMethod::Rollout)?;
    let sets = baseline.workload_pods(key);
    let members = Vec::from_iter(sets.iter().flat_map(|set| &set.pods));
    let [member] = members.as_slice() else {
        return Err("its rollout has not finished".to_owned());
    };
    let old = baseline.pod(member.index);
    if !old.node().is_some_and(|node| cordoned.iter().any(|name| name == node)) {
        return Err("its pod is not on a cordoned node".to_owned());
    }
    if !member.ready {
        return Err("its pod is not Ready, so a rollout may not finish".to_owned());
    }
    if baseline.placement.first_matching_toleration(&old.spec.tolerations, &CORDON_TAINT).is_some()
    {
        return Err("it tolerates a cordon, so a new pod may start on the same node".to_owned());
    }
    check_pods_admitted(baseline, (key, Cause::Revision), old, 1)?;
    admission::check_deletion(snapshot, old)
}

/// Returns the restart and its wait for each group of Deployments that one command can address.
pub(crate) fn restart_actions<'k>(
    snapshot: &Snapshot,
    workloads: impl Iterator<Item = &'k WorkloadKey>,
) -> Vec<PlanAction> {
    let keys: Vec<_> = workloads.collect();
    let minutes = wait_minutes(snapshot, keys.iter().copied(), WaitCondition::RolledOut);
    let keyed = keys.into_iter().map(|key| (key, operators::override_field_manager(snapshot, key)));
    let groups = super::group_workloads_by_namespace(keyed);
    let restarts = groups.iter().map(|(targets, field_manager)| PlanAction::Restart {
        targets: targets.clone(),
        field_manager: *field_manager,
    });
    let wait = |(targets, _): &(WorkloadTargets, _)| PlanAction::Wait {
        targets: targets.clone(),
        condition: WaitCondition::RolledOut,
        minutes,
    };
    restarts.chain(groups.iter().map(wait)).collect()
}
