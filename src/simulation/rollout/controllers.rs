//! The update logic of the Deployment, StatefulSet and DaemonSet controllers.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use fastrand::Rng;

use crate::cluster::ids::NodeId;
use crate::cluster::objects::Pod;
use crate::kubernetes::health;
use crate::kubernetes::versions::{STATEFUL_SET_MAX_UNAVAILABLE, unready_pod_stalls_parallel_set};
use crate::kubernetes::workloads::stateful_set;

use super::daemon_set;
use super::group_updates::LeaderSet;
use super::model::{GroupModel, RolloutModel};
use super::plan::{Strategy, Workload};
use super::run::{GroupRun, Phase};

/// The old and the new pod of a StatefulSet's ordinal, or of a DaemonSet's node.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Slot {
    old: Option<usize>,
    new: Option<usize>,
}

/// The state of a controller.
#[derive(Clone, Debug, Default)]
pub(super) struct Controller {
    /// A StatefulSet's ordinals in ascending order, or the nodes that a DaemonSet is updating.
    slots: Vec<Slot>,
    /// The nodes that a DaemonSet has yet to update, whose old pods are Ready.
    queue: Vec<Slot>,
    /// Old pods that get no successor.
    surplus: Vec<usize>,
    /// The StatefulSet of a LeaderWorkerSet's leaders, once it has been updated.
    pub leader_set: Option<LeaderSet>,
}

impl Controller {
    pub(super) fn new(model: &GroupModel<'_>, rollout: &RolloutModel<'_>, rng: &mut Rng) -> Self {
        let mut controller = Self::default();
        let name = |pod: usize| model.pods[pod].pod.metadata.name.as_str();
        match &rollout.plan.rollout.workload {
            Workload::Deployment(_) | Workload::Groups(_) => {}
            Workload::StatefulSet(_) => {
                let mut old: BTreeMap<_, _> =
                    rollout.old.clone().map(|it| (name(it), it)).collect();
                let slot = |new| Slot { old: old.remove(name(new)), new: Some(new) };
                controller.slots = rollout.new.clone().map(slot).collect();
                controller.surplus = old.into_values().collect();
                controller.surplus.sort_by_key(|pod| Reverse(stateful_set::ordinal(name(*pod))));
            }
            Workload::DaemonSet(set) => {
                let mut nodes: BTreeMap<Option<NodeId>, Slot> = BTreeMap::new();
                for new in rollout.new.clone() {
                    nodes.entry(model.pods[new].pinned).or_default().new = Some(new);
                }
                let mut old_pods = Vec::from_iter(rollout.old.clone());
                old_pods.sort_by_key(|pod| !model.pods[*pod].pod.is_ready());
                for old in old_pods {
                    let pinned = model.pods[old].pinned;
                    let node = pinned.map(|node| model.simulator.placement.node(node).node());
                    let slot = nodes.entry(pinned).or_default();
                    match slot.old.is_none() && node.is_some_and(|it| daemon_set::selects(set, it))
                    {
                        true => slot.old = Some(old),
                        false => controller.surplus.push(old),
                    }
                }
                let is_ready =
                    |pod: usize| health::is_serving(model.snapshot(), model.pods[pod].pod);
                (controller.queue, controller.slots) =
                    nodes.into_values().partition(|slot| slot.old.is_some_and(is_ready));
                rng.shuffle(&mut controller.queue);
            }
        }
        controller
    }
}

impl GroupRun<'_> {
    /// Runs one sync of a rollout's controller. Returns whether it changed anything.
    pub(super) fn reconcile(&mut self, index: usize) -> bool {
        // Another rollout may bring the webhook back.
        if self.held_back[index].is_some() && self.revision_blocker(index).is_some() {
            return false;
        }
        self.held_back[index] = None;

        let rollout = &self.model.rollouts[index];
        if let Some(layout) = &rollout.plan.groups {
            return self.update_groups(index, layout);
        }
        match (&rollout.plan.rollout.workload, rollout.plan.strategy) {
            (_, Strategy::Paused | Strategy::ScaleUp) => false,
            (_, Strategy::Recreate) => self.recreate(rollout),
            (Workload::Deployment(_), Strategy::Rolling { surge, unavailable }) => {
                self.scale_up(rollout, surge) || self.scale_down(rollout, unavailable)
            }
            (Workload::StatefulSet(set), _) => {
                self.update_stateful_set(index, stateful_set::is_ordered(set))
            }
            _ => self.update_daemon_set(index),
        }
    }

    pub(super) fn phase(&self, pod: Option<usize>) -> Phase {
        pod.map_or(Phase::Gone, |pod| self.pods[pod].phase)
    }

    pub(super) fn count(
        &self,
        pods: impl Iterator<Item = usize>,
        predicate: impl Fn(Phase) -> bool,
    ) -> usize {
        pods.filter(|pod| predicate(self.pods[*pod].phase)).count()
    }

    /// Requests up to `limit` of the pods that are still planned. Returns whether there were any.
    pub(super) fn request(&mut self, pods: impl IntoIterator<Item = usize>, limit: usize) -> bool {
        let planned = pods.into_iter().filter(|pod| self.pods[*pod].phase == Phase::Planned);
        let planned = Vec::from_iter(planned.take(limit));
        planned.iter().for_each(|pod| self.set_phase(*pod, Phase::Requested));
        !planned.is_empty()
    }

    /// Deletes those of the pods that are active. Returns whether there were any.
    pub(super) fn delete_all(&mut self, pods: impl IntoIterator<Item = usize>) -> bool {
        let mut any = false;
        for pod in pods {
            any |= self.pods[pod].phase.is_active() && self.delete(pod);
        }
        any
    }

    /// Follows `pkg/controller/deployment/recreate.go`.
    fn recreate(&mut self, rollout: &RolloutModel<'_>) -> bool {
        self.delete_all(rollout.old.clone())
            || self.count(rollout.old.clone(), |phase| phase != Phase::Gone) == 0
                && self.request(rollout.new.clone(), usize::MAX)
    }

    /// Follows `reconcileNewReplicaSet` in `pkg/controller/deployment/rolling.go`.
    fn scale_up(&mut self, rollout: &RolloutModel<'_>, surge: usize) -> bool {
        let total = self.count(rollout.old.start..rollout.new.end, Phase::is_active);
        let room = rollout.plan.replicas.saturating_add(surge).saturating_sub(total);
        self.request(rollout.new.clone(), room)
    }

    /// Follows `reconcileOldReplicaSets`.
    fn scale_down(&mut self, rollout: &RolloutModel<'_>, unavailable: usize) -> bool {
        let is_ready = |phase| phase == Phase::Ready;
        let old = self.count(rollout.old.clone(), Phase::is_active);
        let old_ready = self.count(rollout.old.clone(), is_ready);
        let new_ready = self.count(rollout.new.clone(), is_ready);
        let min_available = rollout.plan.replicas.saturating_sub(unavailable);
        let room = (old + new_ready).saturating_sub(min_available);
        let unhealthy = room.min(old - old_ready);
        let healthy = (old_ready + new_ready).saturating_sub(min_available).min(old_ready);
        if unhealthy + healthy == 0 {
            return false;
        }
        let mut pods = self.deletion_order(rollout);
        pods.truncate(unhealthy + healthy);
        self.delete_all(pods)
    }

    /// Returns a Deployment's old pods in the order in which their ReplicaSet deletes them
    /// (`pkg/controller/controller_utils.go`, ActivePodsWithRanks). The controller compares ages
    /// only roughly, so a random order stands in for them.
    fn deletion_order(&mut self, rollout: &RolloutModel<'_>) -> Vec<usize> {
        let is_active = |pod: &usize| self.pods[*pod].phase.is_active();
        let mut per_node: BTreeMap<Option<NodeId>, usize> = BTreeMap::new();
        for pod in (rollout.old.start..rollout.new.end).filter(is_active) {
            *per_node.entry(self.pods[pod].node).or_default() += 1;
        }
        let mut pods = Vec::from_iter(rollout.old.clone().filter(is_active));
        self.rng.shuffle(&mut pods);
        pods.sort_by_cached_key(|pod| {
            let state = self.pods[*pod];
            let cost = deletion_cost(self.model.pods[*pod].pod);
            let neighbors = Reverse(per_node.get(&state.node).copied());
            (state.node.is_some(), state.started, state.phase == Phase::Ready, cost, neighbors)
        });
        pods
    }

    /// Returns the pod that currently has a slot's name.
    fn current(&self, slot: Slot) -> Option<usize> {
        slot.old.filter(|old| self.pods[*old].phase != Phase::Gone).or(slot.new)
    }

    /// Follows `updateStatefulSet` in `pkg/controller/statefulset/stateful_set_control.go`.
    fn update_stateful_set(&mut self, index: usize, ordered: bool) -> bool {
        let Controller { slots, surplus, .. } = self.controllers[index].clone();
        let current = Vec::from_iter(slots.iter().filter_map(|slot| self.current(*slot)));
        let unready = current.iter().copied().filter(|pod| self.pods[*pod].phase != Phase::Ready);
        let unready = Vec::from_iter(unready);
        let condemned = surplus.into_iter().filter(|pod| self.pods[*pod].phase != Phase::Gone);
        let condemned = Vec::from_iter(condemned);
        match (ordered, unready.first(), condemned.first().copied()) {
            (true, Some(pod), _) => return self.request([*pod], 1),
            (true, None, Some(pod)) => return self.delete_all([pod]),
            _ if self.request(unready.clone(), usize::MAX) | self.delete_all(condemned) => {
                return true;
            }
            _ => {}
        }
        let Strategy::Ordered { partition, unavailable } = self.model.rollouts[index].plan.strategy
        else {
            return false;
        };
        let mut descending = current.into_iter().skip(partition).rev();
        let is_outdated = |pod: &usize| !self.model.pods[*pod].updated;
        if !ordered
            && unready.len() >= unavailable
            && unready_pod_stalls_parallel_set(self.model.snapshot())
        {
            return false;
        }
        // With the gate, a Parallel set first replaces the outdated pods that are unready anyway.
        if !ordered
            && !unready.is_empty()
            && STATEFUL_SET_MAX_UNAVAILABLE.is_enabled(self.model.snapshot())
        {
            let (broken, healthy): (Vec<_>, Vec<_>) =
                descending.filter(is_outdated).partition(|pod| unready.contains(pod));
            let healthy = healthy.into_iter().take(unavailable.saturating_sub(unready.len()));
            return self.delete_all(broken.into_iter().chain(healthy));
        }
        let next: Vec<usize> = match unavailable {
            1 => {
                let pod = descending.find(|pod| is_outdated(pod) || unready.contains(pod));
                pod.filter(is_outdated).into_iter().collect()
            }
            _ => descending
                .filter(|pod| is_outdated(pod) && self.pods[*pod].phase.is_active())
                .take(unavailable.saturating_sub(unready.len()))
                .collect(),
        };
        self.delete_all(next)
    }

    /// Follows `rollingUpdate` in `pkg/controller/daemon/update.go`.
    fn update_daemon_set(&mut self, index: usize) -> bool {
        let (surge, unavailable) = match self.model.rollouts[index].plan.strategy {
            Strategy::Rolling { surge, unavailable } => (surge, unavailable),
            _ => (0, 0),
        };
        let surplus = self.controllers[index].surplus.clone();
        let mut changed = self.delete_all(surplus);
        let mut slots = std::mem::take(&mut self.controllers[index].slots);
        let mut busy = 0;
        for slot in &slots {
            let (old, new) = (self.phase(slot.old), self.phase(slot.new));
            if surge > 0 || old == Phase::Gone {
                changed |= self.request(slot.new, 1);
            }
            if unavailable > 0 || new == Phase::Ready {
                changed |= self.delete_all(slot.old);
            }
            // A node without a Ready pod uses up `maxUnavailable`, and one with two `maxSurge`.
            busy += usize::from(match surge {
                0 => old != Phase::Gone || !matches!(new, Phase::Ready | Phase::Gone),
                _ => old.is_active() && !matches!(new, Phase::Ready | Phase::Gone),
            });
        }
        slots.retain(|slot| {
            self.phase(slot.old) != Phase::Gone
                || !matches!(self.phase(slot.new), Phase::Ready | Phase::Gone)
        });
        let controller = &mut self.controllers[index];
        let next = surge.max(unavailable).saturating_sub(busy).min(controller.queue.len());
        slots.extend(controller.queue.drain(controller.queue.len() - next..));
        controller.slots = slots;
        changed || next > 0
    }

    /// Returns the old pods that the rollout has to replace, and that are not deleted yet.
    pub(super) fn outdated(&self, index: usize) -> impl Iterator<Item = usize> {
        let rollout = &self.model.rollouts[index];
        let Controller { slots, queue, .. } = &self.controllers[index];
        let replaced = |slot: &Slot| slot.new.and(slot.old);
        let pods: Vec<usize> = match (&rollout.plan.rollout.workload, rollout.plan.strategy) {
            _ if let Some(layout) = &rollout.plan.groups => {
                Self::outdated_in_groups(rollout, layout)
            }
            (_, Strategy::OnDelete | Strategy::ScaleUp) => Vec::new(),
            (_, Strategy::Ordered { partition, .. }) => {
                slots.iter().skip(partition).filter_map(replaced).collect()
            }
            (Workload::DaemonSet(_), _) => slots.iter().chain(queue).filter_map(replaced).collect(),
            _ => rollout.old.clone().collect(),
        };
        pods.into_iter().filter(|pod| self.pods[*pod].phase.is_active())
    }

    /// Returns whether all new pods that the rollout needs are Ready, and the old ones deleted.
    pub(super) fn has_finished(&self, index: usize) -> bool {
        let rollout = &self.model.rollouts[index];
        if let Some(layout) = &rollout.plan.groups {
            return self.are_groups_done(rollout, layout);
        }
        let slots = &self.controllers[index].slots;
        let needed = match rollout.plan.strategy {
            Strategy::OnDelete => return true,
            Strategy::ScaleUp => {
                return self.count(rollout.old.clone(), |it| {
                    matches!(it, Phase::Pending | Phase::Starting)
                }) == 0;
            }
            Strategy::Ordered { partition, .. } => {
                let kept = slots.iter().take(partition);
                // `kubectl rollout status` also waits for the pods below the partition.
                rollout.new.len() - kept.filter(|slot| self.phase(slot.old) == Phase::Ready).count()
            }
            _ => rollout.new.len(),
        };
        self.count(rollout.new.clone(), |phase| phase == Phase::Ready) >= needed
            && self.outdated(index).next().is_none()
    }
}

fn deletion_cost(pod: &Pod) -> i32 {
    let cost = pod.metadata.annotations.get_str("controller.kubernetes.io/pod-deletion-cost");
    cost.and_then(|cost| cost.parse().ok()).unwrap_or(0)
}
