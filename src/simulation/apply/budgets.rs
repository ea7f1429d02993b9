//! The disruption controller: keeps the status of PDBs in step with the pods.

use crate::cluster::objects::PodDisruptionBudget;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::disruption::{self, BudgetPod, BudgetStatus};
use crate::kubernetes::eviction;
use crate::kubernetes::health;

pub(super) fn recompute_all(snapshot: &mut Snapshot) {
    let budgets = snapshot.budgets.loaded().iter();
    let budgets = budgets.map(|budget| with_recomputed_status(snapshot, budget.clone())).collect();
    snapshot.objects.budgets.upsert_all(budgets);
}

/// Returns the PDB with the status that the disruption controller would write.
pub(crate) fn with_recomputed_status(
    snapshot: &Snapshot,
    mut budget: PodDisruptionBudget,
) -> PodDisruptionBudget {
    let pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace);
    let counted: Vec<BudgetPod<'_>> = pods
        .filter(|pod| eviction::selects(&budget, pod))
        .map(|pod| BudgetPod {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            controller: pod.metadata.controller(),
            healthy: health::counts_for_budget(pod),
        })
        .collect();
    let status = disruption::compute_status(snapshot, &budget, &counted);
    drop(counted);
    let Ok(status) = status else { return budget };
    budget.status.observed_generation = budget.metadata.generation;
    budget.status.disruptions_allowed = status.disruptions_allowed();
    if let BudgetStatus::Computed { healthy, desired, expected } = status {
        budget.status.current_healthy = healthy;
        budget.status.desired_healthy = desired;
        budget.status.expected_pods = expected;
    }
    budget
}
