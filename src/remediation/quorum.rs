//! Keeps a StatefulSet's majority during a drain, with a PDB that allows one eviction at a time.

use crate::checks::drain::quorum::{budget_name, pacing_selector};
use crate::cluster::objects::{IntOrPercent, LabelSelector, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{Action, Object};
use crate::document::downtime::{Downtime, Fate, Length};
use crate::document::drained_by::{DrainedBy, THE_NODE};
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::kubernetes::workloads::WorkloadKey;

use super::change::Change;

/// Returns the downtime of a workload that loses its majority. One with no Ready pod is excluded,
/// because it already counts as down.
pub fn downtime(by: DrainedBy, loss: &WorkloadLoss) -> Option<Downtime> {
    loss.quorum_loss.filter(|_| !loss.is_down())?;
    let (length, until) = match 2 * loss.after.least > loss.wanted {
        true => (Length::UntilReplaced, "until a replacement is Ready".to_owned()),
        false => (Length::UntilUncordoned, by.until_back(THE_NODE)),
    };
    let until = format!("({} of {} pods Ready) {until}", loss.lowest, loss.wanted);
    let Downtime { what, name, .. } = Downtime::of(loss);
    Some(Downtime::new(what, name, Fate::MayLoseQuorum, length, until))
}

/// Returns the change that makes the drain evict one pod of the workload at a time. There is none
/// unless every pod is Ready and is replaced, because the drain would then wait indefinitely.
pub fn pace(base: &Snapshot, document: &DrainPreflight, workload: &WorkloadKey) -> Option<Change> {
    let loss = document.losses.iter().find(|loss| loss.of(workload))?;
    if loss.after.least < loss.wanted {
        return None;
    }
    let mut rows = document.gone().filter(|row| row.namespace == workload.namespace);
    let row = rows.find(|row| {
        row.owner.as_ref().is_some_and(|it| it.kind == workload.kind && it.name == workload.name)
    })?;
    match row.budgets.as_slice() {
        [] => pacing_selector(base, workload).map(|_| Change::Pace(workload.clone())),
        [budget] => Some(Change::Allow((workload.namespace.clone(), budget.clone()), 1)),
        _ => None,
    }
}

/// Builds the PDB that [`Change::Pace`] creates, without its status.
pub fn budget(snapshot: &Snapshot, workload: &WorkloadKey) -> Option<PodDisruptionBudget> {
    let mut budget = PodDisruptionBudget::default();
    budget.metadata.name = budget_name(workload);
    budget.metadata.namespace = workload.namespace.clone().into();
    budget.spec.max_unavailable = Some(IntOrPercent::Int(1));
    let match_labels = pacing_selector(snapshot, workload)?;
    budget.spec.selector = Some(LabelSelector { match_labels, ..LabelSelector::default() });
    Some(budget)
}

/// Returns the actions that create and delete that PDB. No wait is needed in between: the API
/// server rejects evictions until the PDB has a status, and kubectl retries them.
pub fn actions(snapshot: &Snapshot, workload: &WorkloadKey) -> Option<(Action, Action)> {
    let labels = pacing_selector(snapshot, workload)?;
    let pairs = Vec::from_iter(labels.iter().map(|(label, value)| format!("{label}={value}")));
    let (namespace, name) = (workload.namespace.clone(), budget_name(workload));
    let object = Object { resource: "pdb", namespace, name };
    let create = Action::CreateBudget { object: object.clone(), selector: pairs.join(",") };
    Some((create, Action::Delete(object)))
}
