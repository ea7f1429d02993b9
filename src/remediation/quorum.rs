//! Detects plans that may cost a StatefulSet its quorum.
//!
//! A StatefulSet's PDB often protects a quorum, although no API object says so. A plan that loosens
//! the PDB and leaves no majority may take the workload down even though a pod stays Ready.

use crate::checks::drain::preflight::Request;
use crate::cluster::snapshot::Snapshot;
use crate::document::downtime::{Downtime, Fate, Length};
use crate::document::drained_by::THE_NODE;
use crate::document::preflight::{DrainPreflight, EvictionRow, WorkloadLoss};
use crate::kubernetes::eviction;

use super::change::Change;

/// Returns the downtime of StatefulSets that lose their majority once `changes` loosen their PDBs.
pub fn at_risk(
    document: &DrainPreflight,
    base: &Snapshot,
    request: &Request,
    changes: &[Change],
) -> Vec<Downtime> {
    let lost = document.losses.iter().filter(|loss| {
        let mut pods = document.gone().filter(|row| is_member(row, loss));
        lacks_majority(loss) && pods.any(|pod| overrides_budget(base, changes, pod, loss))
    });
    lost.map(|loss| downtime(request, loss)).collect()
}

/// Returns whether a workload with three or more replicas loses its majority. One with no Ready pod
/// is excluded, because it already counts as down.
fn lacks_majority(loss: &WorkloadLoss) -> bool {
    loss.wanted >= 3 && !loss.is_down() && 2 * loss.lowest <= loss.wanted
}

fn is_member(row: &EvictionRow, loss: &WorkloadLoss) -> bool {
    let owner = row.owner.as_ref().filter(|owner| owner.kind == "StatefulSet");
    row.namespace == loss.namespace
        && owner.is_some_and(|owner| (&owner.kind, &owner.name) == (&loss.kind, &loss.name))
}

/// Returns whether a changed PDB that selects the pod required more Ready pods than remain.
fn overrides_budget(
    base: &Snapshot,
    changes: &[Change],
    row: &EvictionRow,
    loss: &WorkloadLoss,
) -> bool {
    let Some(pod) = row.pod_in(base) else { return false };
    let names = changes.iter().filter_map(Change::budget);
    names
        .filter_map(|(namespace, name)| base.budgets.find(namespace, name))
        .any(|budget| eviction::selects(budget, pod) && budget.status.desired_healthy > loss.lowest)
}

fn downtime(request: &Request, loss: &WorkloadLoss) -> Downtime {
    let (length, until) =
        match 2 * loss.after.least > loss.wanted || loss.after.least == loss.before {
            true => (Length::UntilReplaced, "until a replacement is Ready".to_owned()),
            false => (Length::UntilUncordoned, request.by.until_back(THE_NODE)),
        };
    let until = format!("({} of {} pods Ready) {until}", loss.lowest, loss.wanted);
    Downtime { length, fate: Fate::MayLoseQuorum, until, ..Downtime::of(loss) }
}
