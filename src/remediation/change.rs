//! What may be changed in a cluster for the time of a drain, and what each change costs.

use crate::kubernetes::workloads::WorkloadKey;

/// Namespace and name of an object.
pub type Name = (String, String);

/// One change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Change {
    /// A flag of the drain.
    Flag(&'static str),
    /// The drain leaves GPUStack's models alone.
    LeaveModels,
    /// The drain takes as long as it needs.
    NoTimeout,
    /// kubectl goes on without pods that do not end.
    LeaveTerminating,
    /// One node after the other, each uncordoned before the next.
    OneByOne,
    /// The pods of a workload go last: the others need it to go.
    Last(WorkloadKey),
    /// Another node takes pods again.
    Uncordon(String),
    /// A rollout takes the toleration of a cordon from the pods of a Deployment.
    KeepOff(WorkloadKey),
    /// `kubectl rollout restart` moves the only pod of a Deployment before the drain.
    Restart(WorkloadKey),
    /// A workload runs so many replicas more.
    Scale(WorkloadKey, i64),
    /// A budget lets pods be evicted that are not Ready.
    EvictUnready(Name),
    /// A budget allows so many evictions.
    Allow(Name, i64),
    /// A budget selects no pod.
    Deselect(Name),
    /// A Job is suspended.
    Suspend(Name),
}

impl Change {
    /// Returns the workload that gets an extra pod, for the drain or for a moment.
    pub fn adds_pod_to(&self) -> Option<&WorkloadKey> {
        match self {
            Self::Scale(workload, _) | Self::Restart(workload) => Some(workload),
            _ => None,
        }
    }

    /// Returns the Deployment that this change restarts.
    pub fn restarted(&self) -> Option<&WorkloadKey> {
        match self {
            Self::Restart(workload) => Some(workload),
            _ => None,
        }
    }

    /// How harsh it is: of ways that come to the same, the mildest is taken.
    pub fn cost(&self) -> usize {
        let many = |count: &i64| usize::try_from(*count).unwrap_or(0);
        match self {
            Self::Flag(_) | Self::LeaveModels | Self::NoTimeout => 1,
            Self::Restart(_) => 2,
            Self::EvictUnready(_) => 3,
            Self::Scale(_, more) => 4 + many(more),
            Self::Last(_) => 5,
            Self::OneByOne => 7,
            Self::Allow(_, pods) => 7 + many(pods),
            // Someone has to clean up the remaining pods later.
            Self::LeaveTerminating => 10,
            // Someone may be repairing the cordoned node.
            Self::Uncordon(_) => 20,
            Self::Deselect(_) => 21,
            // It replaces all pods of the workload, twice.
            Self::KeepOff(_) => 22,
            Self::Suspend(_) => 23,
        }
    }

    /// The budget that it changes.
    pub fn budget(&self) -> Option<&Name> {
        match self {
            Self::EvictUnready(budget) | Self::Allow(budget, _) | Self::Deselect(budget) => {
                Some(budget)
            }
            _ => None,
        }
    }

    /// Whether pods look for nodes anew because of it.
    pub fn moves_pods(&self) -> bool {
        matches!(self, Self::Scale(..) | Self::Restart(_) | Self::Uncordon(_) | Self::KeepOff(_))
    }

    /// Whether taking it back updates an object that webhooks often admit.
    pub fn asks_webhooks(&self) -> bool {
        matches!(self, Self::Scale(..) | Self::Suspend(_) | Self::KeepOff(_))
    }

    /// Whether one takes the place of the other.
    pub fn replaces(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Last(_), Self::Last(_)) => true,
            // A rollout moves the pods that another replica would stand in for.
            (
                Self::Scale(one, _) | Self::Restart(one) | Self::KeepOff(one),
                Self::Scale(other, _) | Self::Restart(other) | Self::KeepOff(other),
            ) => one == other,
            (
                Self::Allow(one, _) | Self::Deselect(one),
                Self::Allow(other, _) | Self::Deselect(other),
            ) => one == other,
            _ => self == other,
        }
    }
}

/// The changes with one more.
pub fn with(changes: &[Change], more: Change) -> Vec<Change> {
    let mut next: Vec<Change> =
        changes.iter().filter(|change| !more.replaces(change)).cloned().collect();
    next.push(more);
    next.sort();
    next
}

/// The changes without one.
pub fn without(changes: &[Change], less: &Change) -> Vec<Change> {
    changes.iter().filter(|change| *change != less).cloned().collect()
}
