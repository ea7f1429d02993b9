//! The temporary changes that a plan can make for a drain, and their costs.

use crate::cluster::objects::IntOrPercent;
use crate::fixes::budget::BudgetEdit;
use crate::kubernetes::workloads::WorkloadKey;

/// Namespace and name of an object.
pub(super) type NamespacedName = (String, String);

/// A change to the cluster or to the drain command.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    /// Adds a flag to the drain.
    AddFlag(&'static str),
    /// Excludes GPUStack's model pods from the drain.
    SkipModels,
    /// Removes `--timeout` from the drain.
    NoTimeout,
    /// Stops kubectl from waiting for pods that are stuck in Terminating.
    SkipTerminating,
    /// Drains one node at a time, and uncordons each before the next.
    OneByOne,
    /// Evicts a workload's pods last, because other pods need it in order to terminate.
    EvictLast(WorkloadKey),
    /// Uncordons another node.
    Uncordon(String),
    /// Rolls out a Deployment without its toleration of the cordon taint.
    DropCordonToleration(WorkloadKey),
    /// Moves the only pod of a Deployment before the drain, with `kubectl rollout restart`.
    Restart(WorkloadKey),
    /// Adds this many replicas to a workload.
    Scale(WorkloadKey, i64),
    /// Creates a PDB with which the drain evicts one pod of a StatefulSet at a time.
    CreatePacingBudget(WorkloadKey),
    /// Lets a PDB allow the eviction of pods that are not Ready.
    EvictUnready(NamespacedName),
    /// Loosens a PDB so that it allows this many evictions.
    RelaxBudget(NamespacedName, i64),
    /// Changes a PDB's selector so that it matches no pod.
    DisableBudget(NamespacedName),
    /// Suspends a Job.
    Suspend(NamespacedName),
}

impl Change {
    /// Returns the workload that gets an extra pod from a scale-up or a restart.
    pub(super) fn workload_gaining_pod(&self) -> Option<&WorkloadKey> {
        match self {
            Self::Scale(workload, _) | Self::Restart(workload) => Some(workload),
            _ => None,
        }
    }

    /// Returns the Deployment that this change restarts.
    pub(super) fn restarted_workload(&self) -> Option<&WorkloadKey> {
        match self {
            Self::Restart(workload) => Some(workload),
            _ => None,
        }
    }

    /// Returns how disruptive the change is. Among equally effective plans, the cheapest wins.
    pub(super) fn cost(&self) -> usize {
        let to_usize = |count: &i64| usize::try_from(*count).unwrap_or(0);
        match self {
            Self::AddFlag(_) | Self::SkipModels | Self::NoTimeout => 1,
            Self::Restart(_) => 2,
            Self::EvictUnready(_) | Self::CreatePacingBudget(_) => 3,
            Self::Scale(_, more) => 4 + to_usize(more),
            Self::EvictLast(_) => 5,
            Self::OneByOne => 7,
            Self::RelaxBudget(_, pods) => 7 + to_usize(pods),
            // Someone has to clean up the remaining pods later.
            Self::SkipTerminating => 10,
            // Someone may be repairing the cordoned node.
            Self::Uncordon(_) => 20,
            Self::DisableBudget(_) => 21,
            // This replaces every pod of the workload twice: once to apply it and once to undo it.
            Self::DropCordonToleration(_) => 22,
            Self::Suspend(_) => 23,
        }
    }

    /// Returns the PDB that this change modifies.
    pub(super) fn budget(&self) -> Option<&NamespacedName> {
        match self {
            Self::EvictUnready(budget)
            | Self::RelaxBudget(budget, _)
            | Self::DisableBudget(budget) => Some(budget),
            _ => None,
        }
    }

    /// Returns this change of a PDB. `min_available` is the number of healthy pods that a relaxed PDB
    /// requires.
    pub(super) fn budget_edit(&self, min_available: &IntOrPercent) -> BudgetEdit {
        match self {
            Self::EvictUnready(_) => BudgetEdit::EvictUnready,
            Self::DisableBudget(_) => BudgetEdit::Disable,
            _ => BudgetEdit::MinAvailable(min_available.clone()),
        }
    }

    /// Returns whether this change causes pods to be scheduled.
    pub(super) fn moves_pods(&self) -> bool {
        matches!(
            self,
            Self::Scale(..) | Self::Restart(_) | Self::Uncordon(_) | Self::DropCordonToleration(_)
        )
    }

    /// Returns whether undoing this change updates an object that webhooks commonly intercept.
    pub(super) fn undo_needs_webhooks(&self) -> bool {
        matches!(self, Self::Scale(..) | Self::Suspend(_) | Self::DropCordonToleration(_))
    }

    /// Returns whether this change supersedes `other`, so that a plan cannot contain both.
    pub(super) fn supersedes(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::EvictLast(_), Self::EvictLast(_)) => true,
            // A rollout already moves the pods that an extra replica would cover for.
            (
                Self::Scale(one, _) | Self::Restart(one) | Self::DropCordonToleration(one),
                Self::Scale(other, _) | Self::Restart(other) | Self::DropCordonToleration(other),
            ) => one == other,
            (
                Self::RelaxBudget(one, _) | Self::DisableBudget(one),
                Self::RelaxBudget(other, _) | Self::DisableBudget(other),
            ) => one == other,
            _ => self == other,
        }
    }
}

/// Returns the sorted changes with `more` added, and without those that it supersedes.
pub(super) fn with_change(changes: &[Change], more: Change) -> Vec<Change> {
    let mut next: Vec<Change> =
        changes.iter().filter(|change| !more.supersedes(change)).cloned().collect();
    next.push(more);
    next.sort();
    next
}

/// Returns the changes with `less` removed.
pub(super) fn without_change(changes: &[Change], less: &Change) -> Vec<Change> {
    changes.iter().filter(|change| *change != less).cloned().collect()
}
