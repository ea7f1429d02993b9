//! The input of `rollout-preflight`.

use std::collections::BTreeSet;

use crate::cluster::change_lookups::Rejection;
use crate::cluster::objects::PodTemplate;
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::document::rollout::ChangeSummary;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::{Replaces, Rollout};

/// A change that the API server has stored, and that the controllers have yet to roll out.
#[derive(Debug, Default)]
pub(crate) struct Change {
    pub snapshot: Snapshot,
    pub rollouts: Vec<Rollout>,
    /// The workloads whose template stays the same.
    pub unchanged: Vec<WorkloadKey>,
    /// The objects that the API server rejects, with its message.
    pub rejected: Vec<(WorkloadKey, Rejection)>,
    /// The workloads that cannot create their additional replicas, with the reason.
    pub not_created: Vec<(WorkloadKey, String)>,
    pub lowered: Vec<LoweredReplicas>,
    pub hooks: Vec<Hook>,
    pub custom: Vec<CustomResource>,
    pub gaps: BTreeSet<Gap>,
    /// `None` without `--with`.
    pub summary: Option<ChangeSummary>,
}

impl Change {
    /// Returns the change that leaves a cluster as it is.
    pub(crate) fn none(snapshot: &Snapshot) -> Self {
        Self { snapshot: snapshot.clone(), ..Self::default() }
    }

    /// Adds a restart of a workload, unless the change replaces its pods anyway.
    pub(crate) fn restart(&mut self, key: &WorkloadKey) {
        self.unchanged.retain(|it| it != key);
        match self.rollouts.iter_mut().find(|it| it.key() == *key) {
            Some(rollout) => rollout.replaces = Replaces::All,
            None => self.rollouts.extend(Rollout::restart(&self.snapshot, key)),
        }
    }
}

/// Replicas that fall because a manifest omits them, or overwrites those of an autoscaler.
#[derive(Debug)]
pub(crate) struct LoweredReplicas {
    pub key: WorkloadKey,
    pub from: i64,
    pub to: i64,
    pub is_omitted: bool,
}

/// A Job or a Pod that an upgrade creates and waits for.
#[derive(Debug)]
pub(crate) struct Hook {
    pub key: WorkloadKey,
    pub template: PodTemplate,
    /// Whether it runs before the ordinary objects are applied.
    pub runs_first: bool,
    /// The cluster at the time when it is created.
    pub cluster: Snapshot,
}

/// A changed custom resource that runs pods.
#[derive(Debug)]
pub(crate) struct CustomResource {
    pub key: WorkloadKey,
    pub is_deleted: bool,
}
