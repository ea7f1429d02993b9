//! A custom resource whose replicas are groups of pods, and the pods of its rollout.
//!
//! Each of its pod templates is planned as a Deployment, so admission and the scheduler treat its
//! pods like any others. `group_updates` decides when they are created and deleted.

use std::collections::BTreeMap;

use crate::catalog::models::{
    LEADER_WORKER_SET_GROUP, LEADER_WORKER_SET_INDEX, LEADER_WORKER_SET_NAME, leader_worker_set,
};
use crate::cluster::objects::{
    Deployment, DeploymentStrategy, LeaderWorkerSet, Meta, Pod, PodTemplate, StatefulSet,
    WorkloadKind,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::accelerators;
use crate::kubernetes::scheduling::{self, Placement};
use crate::kubernetes::surge;
use crate::kubernetes::workloads::{self, WorkloadKey, stateful_set};

use super::plan::{MAX_REPLICAS, Plan, Rollout, Strategy, Workload, count, renamed};

/// A LeaderWorkerSet or a RayService.
#[derive(Clone, Debug)]
pub(crate) struct GroupSet {
    pub kind: WorkloadKind,
    pub metadata: Meta,
    /// The name and the value of the label that all of its pods have.
    pub selector: (&'static str, String),
    /// The number of groups.
    pub replicas: i64,
    pub strategy: DeploymentStrategy,
    pub update: GroupUpdate,
    /// The pod that takes the requests of a group.
    pub leader: Part,
    pub workers: Vec<Part>,
}

/// How groups are replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GroupUpdate {
    /// A StatefulSet replaces the leaders, and each takes its workers with it.
    ByIndex {
        /// Whether the workers are created only once their leader is Ready.
        waits_for_leader: bool,
        /// The number of pods in an old group.
        old_size: usize,
    },
    /// The old pods run until a second cluster serves.
    SecondCluster,
}

/// The pods of a group that have one template.
#[derive(Clone, Debug)]
pub(crate) struct Part {
    /// The rollout of a Deployment from the old template to the new one.
    pub rollout: Rollout,
    /// The name and the value of the label of its old pods. `None` for all but the leader.
    pub label: Option<(&'static str, String)>,
    pub size: usize,
    /// The number of its pods with which a group may already serve.
    pub least: usize,
}

/// The old and the new pods with one group index, as positions in their plan. A leader comes first.
#[derive(Clone, Debug, Default)]
pub(super) struct GroupSlot {
    pub old: Vec<usize>,
    pub new: Vec<usize>,
}

/// The groups of a plan.
#[derive(Debug)]
pub(super) struct Layout<'a> {
    pub set: &'a GroupSet,
    pub slots: Vec<GroupSlot>,
    /// A plan for each template. Its own new pods are not used.
    pub parts: Vec<Plan<'a>>,
    /// The part of each new pod.
    pub part_of_new: Vec<usize>,
}

impl Part {
    fn restart(owner: &Meta, set: &StatefulSet, size: usize) -> Self {
        let mut deployment = Deployment { metadata: owner.clone(), ..Deployment::default() };
        deployment.spec.template = set.spec.template.clone();
        let workload = Workload::Deployment(deployment);
        Self {
            rollout: Rollout::update(Some(workload.clone()), workload),
            label: None,
            size,
            least: size,
        }
    }

    pub(crate) fn has_label(&self, pod: &Pod) -> bool {
        let label = self.label.as_ref();
        label.is_some_and(|(name, value)| pod.metadata.labels.get_str(name) == Some(value))
    }
}

impl GroupSet {
    /// Builds the LeaderWorkerSet whose leaders a StatefulSet runs. Returns `None` if it was not read, or
    /// if its pods get claims or affinities that their templates lack.
    pub(crate) fn of_leaders(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Self> {
        let name = leader_worker_set(snapshot, key).filter(|name| *name == key.name)?;
        let LeaderWorkerSet { metadata, spec } =
            snapshot.leader_worker_sets.find(&key.namespace, name)?;
        let leaders = snapshot.stateful_sets.find(&key.namespace, name)?;
        let pods = workloads::pods_of(snapshot, key);
        if !leaders.spec.volume_claim_templates.is_empty()
            || pods.first()?.spec.affinity != leaders.spec.template.spec.affinity
        {
            return None;
        }

        // The StatefulSet of a group's workers has the name of its leader.
        let workers = pods
            .iter()
            .find_map(|leader| snapshot.stateful_sets.find(&key.namespace, &leader.metadata.name));
        let size = workers.map_or(0, |set| count(stateful_set::desired_replicas(set)));
        let replicas = stateful_set::desired_replicas(leaders);
        if count(replicas).saturating_mul(size.saturating_add(1)) > MAX_REPLICAS {
            return None;
        }
        let rolling_update = spec.rollout_strategy.rolling_update_configuration.clone();
        Some(Self {
            kind: "LeaderWorkerSet".into(),
            metadata: metadata.clone(),
            selector: (LEADER_WORKER_SET_NAME, name.to_owned()),
            replicas,
            strategy: DeploymentStrategy { rolling_update, ..DeploymentStrategy::default() },
            update: GroupUpdate::ByIndex {
                waits_for_leader: spec.startup_policy == "LeaderReady",
                old_size: size + 1,
            },
            leader: Part {
                label: Some((LEADER_WORKER_SET_INDEX, "0".to_owned())),
                ..Part::restart(metadata, leaders, 1)
            },
            workers: vec![Part::restart(metadata, workers.unwrap_or(leaders), size)],
        })
    }

    pub(super) fn parts(&self) -> impl Iterator<Item = &Part> {
        std::iter::once(&self.leader).chain(&self.workers)
    }

    /// Returns its pods, including those that have finished.
    pub(crate) fn pods<'s>(&self, snapshot: &'s Snapshot) -> Vec<&'s Pod> {
        let (label, value) = &self.selector;
        let pods = snapshot.pods.loaded_in_namespace(&self.metadata.namespace).iter();
        pods.filter(|pod| pod.metadata.labels.get_str(label) == Some(value)).collect()
    }

    /// Sorts pods into their groups, by index. A leader comes first.
    pub(crate) fn groups<'p>(&self, pods: &[&'p Pod]) -> BTreeMap<usize, Vec<&'p Pod>> {
        let mut groups: BTreeMap<usize, Vec<&Pod>> = BTreeMap::new();
        for pod in pods {
            let index = pod
                .metadata
                .labels
                .get_str(LEADER_WORKER_SET_GROUP)
                .and_then(|index| index.parse().ok());
            groups.entry(index.unwrap_or(0)).or_default().push(pod);
        }
        groups.values_mut().for_each(|pods| pods.sort_by_key(|pod| !self.leader.has_label(pod)));
        groups
    }

    /// Returns the template that is most likely to lack room: a worker's, unless only the leader
    /// asks for an accelerator.
    pub(crate) fn largest_template(&self) -> &PodTemplate {
        let templates =
            self.parts().filter(|part| part.size > 0).map(|part| part.rollout.workload.template());
        let largest = templates.max_by_key(|template| {
            scheduling::requests(&template.spec)
                .iter()
                .any(|(name, _)| accelerators::is_accelerator(name))
        });
        largest.unwrap_or_else(|| self.leader.rollout.workload.template())
    }

    /// Returns the number of groups that keep their old pods.
    pub(super) fn partition(&self) -> usize {
        count(self.strategy.rolling_update.partition.unwrap_or(0))
    }

    /// Resolves the strategy to numbers of groups (kubernetes-sigs/lws 0.10.0:
    /// `pkg/controllers/leaderworkerset_controller.go`, rollingUpdateParameters).
    pub(super) fn resolved_strategy(&self) -> Strategy {
        if self.update == GroupUpdate::SecondCluster {
            return Strategy::Rolling { surge: 1, unavailable: 0 };
        }
        let rolling = &self.strategy.rolling_update;
        let surge = rolling.max_surge.as_ref().and_then(|it| surge::round_up(it, self.replicas));
        let unavailable =
            rolling.max_unavailable.as_ref().and_then(|it| surge::round_down(it, self.replicas));
        Strategy::Rolling {
            surge: count(surge.unwrap_or(0).min(self.replicas)),
            unavailable: count(unavailable.unwrap_or(1)),
        }
    }
}

impl<'a> Plan<'a> {
    pub(super) fn of_groups(
        placement: &Placement<'_>,
        rollout: &'a Rollout,
        set: &'a GroupSet,
        pods: &[&'a Pod],
    ) -> Self {
        let is_of = |part: &Part, pod: &Pod| match part.label {
            Some(_) => part.has_label(pod),
            None => !set.leader.has_label(pod),
        };
        let parts = set.parts().map(|part| {
            let own = pods.iter().copied().filter(|pod| is_of(part, pod));
            Self::new(placement, &part.rollout, own.collect())
        });
        let parts: Vec<Self> = parts.collect();

        let (strategy, replicas) = (set.resolved_strategy(), count(set.replicas));
        let planned = match (set.update, strategy) {
            (GroupUpdate::ByIndex { .. }, Strategy::Rolling { surge, .. }) => replicas + surge,
            _ => replicas,
        };
        let mut slots = vec![GroupSlot::default(); planned];
        let mut old = Vec::new();
        for (index, group) in set.groups(pods) {
            // Groups beyond the planned ones are only deleted, so their index does not matter.
            if index >= planned {
                slots.push(GroupSlot::default());
            }
            let at = if index < planned { index } else { slots.len() - 1 };
            slots[at].old = (old.len()..old.len() + group.len()).collect();
            old.extend(group);
        }

        let (mut new, mut part_of_new) = (Vec::new(), Vec::new());
        for (index, slot) in slots.iter_mut().enumerate().take(planned) {
            for (position, (part, plan)) in set.parts().zip(&parts).enumerate() {
                for _ in 0..part.size {
                    let name = format!("{}-new-{index}-{}", set.metadata.name, slot.new.len());
                    slot.new.push(new.len());
                    new.push((renamed(&plan.template, name), None));
                    part_of_new.push(position);
                }
            }
        }
        let template = parts[0].template.clone();
        let groups = Some(Layout { set, slots, parts, part_of_new });
        Self { rollout, strategy, replicas, old, updated: Vec::new(), template, new, groups }
    }

    /// Returns a plan for each template of the new pods.
    pub(super) fn parts(&self) -> &[Self] {
        self.groups.as_ref().map_or(std::slice::from_ref(self), |layout| &layout.parts)
    }

    /// Returns the index into [`Self::parts`] of the new pod at a position.
    pub(super) fn part_of(&self, position: usize) -> usize {
        self.groups.as_ref().map_or(0, |layout| layout.part_of_new[position])
    }
}
