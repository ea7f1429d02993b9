//! The disruption controller: keeps the status of PDBs in step with the pods.

use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::disruption::with_recomputed_status;

pub(super) fn recompute_all(snapshot: &mut Snapshot) {
    let budgets = snapshot.budgets.loaded().iter();
    let budgets = budgets.map(|budget| with_recomputed_status(snapshot, budget.clone())).collect();
    snapshot.objects.budgets.upsert_all(budgets);
}
