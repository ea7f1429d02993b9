//! Keeps a StatefulSet's majority during a drain, with a PDB that allows one eviction at a time.

use crate::checks::drain::quorum::{pacing_budget_name, pacing_selector};
use crate::cluster::objects::{IntOrPercent, LabelSelector, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::downtime::{Downtime, OutageKind, OutageLength};
use crate::document::drained_by::{DrainedBy, NODE_PLACEHOLDER};
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::fixes::{Fix, budget};
use crate::kubernetes::workloads::WorkloadKey;

use super::change::Change;

/// Returns the downtime of a workload that loses its majority. One with no Ready pod is excluded,
/// because it already counts as down.
pub(super) fn quorum_downtime(by: DrainedBy, loss: &WorkloadLoss) -> Option<Downtime> {
    loss.quorum_loss.filter(|_| !loss.is_down())?;
    let (length, until) = match 2 * loss.after.least > loss.desired {
        true => (OutageLength::UntilReplaced, "until a replacement is Ready".to_owned()),
        false => (OutageLength::UntilUncordoned, by.describe_wait_for_nodes(NODE_PLACEHOLDER)),
    };
    let until = format!("({} of {} pods Ready) {until}", loss.lowest, loss.desired);
    let Downtime { subject, .. } = Downtime::from_loss(loss);
    Some(Downtime::new(subject, OutageKind::MayLoseQuorum, length, until))
}

/// Returns the change that makes the drain evict one pod of the workload at a time. Returns
/// `None` unless every pod is Ready and is replaced, because the drain would otherwise hang.
pub(super) fn one_eviction_at_a_time_change(
    base: &Snapshot,
    document: &DrainPreflight,
    workload: &WorkloadKey,
) -> Option<Change> {
    let loss = document.losses.iter().find(|loss| loss.matches_workload(workload))?;
    if loss.after.least < loss.desired {
        return None;
    }
    let mut rows = document.removed_pods().filter(|row| row.namespace == workload.namespace);
    let row = rows.find(|row| {
        row.owner.as_ref().is_some_and(|it| it.kind == workload.kind && it.name == workload.name)
    })?;
    match row.budgets.as_slice() {
        [] => pacing_selector(base, workload).map(|_| Change::CreatePacingBudget(workload.clone())),
        [budget] => Some(Change::RelaxBudget((workload.namespace.clone(), budget.clone()), 1)),
        _ => None,
    }
}

/// Builds the PDB that [`Change::CreatePacingBudget`] creates, without its status.
pub(super) fn pacing_budget(
    snapshot: &Snapshot,
    workload: &WorkloadKey,
) -> Option<PodDisruptionBudget> {
    let mut budget = PodDisruptionBudget::default();
    budget.metadata.name = pacing_budget_name(workload);
    budget.metadata.namespace = workload.namespace.clone().into();
    budget.spec.max_unavailable = Some(IntOrPercent::Int(1));
    let match_labels = pacing_selector(snapshot, workload)?;
    budget.spec.selector = Some(LabelSelector { match_labels, ..LabelSelector::default() });
    Some(budget)
}

/// Returns the creation of that PDB, and its deletion as the undo.
pub(super) fn pacing_budget_fix(snapshot: &Snapshot, workload: &WorkloadKey) -> Option<Fix> {
    let labels = pacing_selector(snapshot, workload)?;
    Some(budget::create_named(workload, "pdb", pacing_budget_name(workload), &labels))
}
