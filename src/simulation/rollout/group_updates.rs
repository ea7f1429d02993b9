//! The update logic of LeaderWorkerSet and RayService. Counts are of complete groups.

use crate::kubernetes::versions::STATEFUL_SET_MAX_UNAVAILABLE;

use super::group_set::{GroupUpdate, Layout};
use super::model::RolloutModel;
use super::plan::{Strategy, Workload, count};
use super::run::{GroupRun, Luck, Phase};

/// The old and the new pods with one group index, as indexes into the pods of a run.
struct Slot {
    old: Vec<usize>,
    new: Vec<usize>,
}

/// The fields that LeaderWorkerSet sets on the StatefulSet of its leaders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LeaderSet {
    replicas: usize,
    partition: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct GroupState {
    is_ready: bool,
    is_updated: bool,
}

/// The wanted number of groups, and the strategy in groups.
#[derive(Clone, Copy)]
struct Limits {
    replicas: usize,
    surge: usize,
    unavailable: usize,
}

impl Limits {
    /// Returns the number of leaders while `unready` of the wanted groups are not yet updated and
    /// ready (kubernetes-sigs/lws 0.10.0: `pkg/controllers/leaderworkerset_controller.go`,
    /// calculateRollingUpdateReplicas).
    fn leaders(self, unready: usize) -> usize {
        let extra = if unready <= self.surge {
            unready.saturating_sub(self.unavailable)
        } else {
            self.surge
        };
        self.replicas + extra
    }

    /// Returns the next state of the leaders' StatefulSet (rollingUpdateParameters).
    fn next(self, current: LeaderSet, states: &[GroupState]) -> LeaderSet {
        let is_done = |state: &&GroupState| state.is_ready && state.is_updated;
        let unready = self.replicas - states.iter().take(self.replicas).filter(is_done).count();
        let step = self.unavailable + current.replicas.saturating_sub(self.replicas);
        let done_at_end = states.iter().rev().take_while(is_done).count();
        let lowest = states.len().saturating_sub(done_at_end + step);

        // Unready groups further down use up the step, unless they are next in line anyway.
        let mut partition =
            lowest + states[..lowest].iter().filter(|state| !state.is_ready).count();
        for index in (lowest..states.len().min(partition + 1)).rev() {
            if states[index].is_ready && !states[index].is_updated {
                break;
            }
            partition = index;
        }
        LeaderSet { replicas: self.leaders(unready), partition: partition.min(current.partition) }
    }
}

fn slots(rollout: &RolloutModel<'_>, layout: &Layout<'_>) -> Vec<Slot> {
    let shifted = |pods: &[usize], start| pods.iter().map(|pod| start + pod).collect();
    let slots = layout.slots.iter().map(|slot| Slot {
        old: shifted(&slot.old, rollout.old.start),
        new: shifted(&slot.new, rollout.new.start),
    });
    slots.collect()
}

impl GroupRun<'_> {
    fn are_ready(&self, pods: &[usize]) -> bool {
        !pods.is_empty() && pods.iter().all(|pod| self.pods[*pod].phase == Phase::Ready)
    }

    fn old_group_serves(&self, layout: &Layout<'_>, slot: &Slot) -> bool {
        match layout.set.update {
            GroupUpdate::ByIndex { old_size, .. } => {
                slot.old.len() >= old_size && self.are_ready(&slot.old)
            }
            GroupUpdate::SecondCluster => self.phase(slot.old.first().copied()) == Phase::Ready,
        }
    }

    /// KubeRay waits for its applications and not for pods, so at best some workers are enough.
    fn new_group_serves(&self, layout: &Layout<'_>, slot: &Slot) -> bool {
        let mut pods = slot.new.iter().copied();
        !slot.new.is_empty()
            && layout.set.parts().all(|part| {
                let needed = if self.luck == Luck::Best { part.least } else { part.size };
                self.count(pods.by_ref().take(part.size), |phase| phase == Phase::Ready) >= needed
            })
    }

    /// Returns the leader of each group that serves, or `None` if the rollout has no groups.
    pub(super) fn serving_leaders(&self, index: usize) -> Option<Vec<usize>> {
        let rollout = &self.model.rollouts[index];
        let layout = rollout.plan.groups.as_ref()?;
        let mut leaders = Vec::new();
        for slot in slots(rollout, layout) {
            if self.old_group_serves(layout, &slot) {
                leaders.push(slot.old[0]);
            }
            if self.new_group_serves(layout, &slot) {
                leaders.push(slot.new[0]);
            }
        }
        Some(leaders)
    }

    /// Returns the number of groups that keep their old pods.
    fn kept_groups(rollout: &RolloutModel<'_>, layout: &Layout<'_>) -> usize {
        if rollout.plan.rollout.replaces_pods() { layout.set.partition() } else { usize::MAX }
    }

    /// Returns the old pods that the rollout has to replace.
    pub(super) fn outdated_in_groups(
        rollout: &RolloutModel<'_>,
        layout: &Layout<'_>,
    ) -> Vec<usize> {
        let replaced = slots(rollout, layout).into_iter().skip(Self::kept_groups(rollout, layout));
        replaced.flat_map(|slot| slot.old).collect()
    }

    /// Returns whether each wanted group serves, and is new unless it is kept.
    pub(super) fn are_groups_done(&self, rollout: &RolloutModel<'_>, layout: &Layout<'_>) -> bool {
        let kept = Self::kept_groups(rollout, layout);
        slots(rollout, layout).iter().take(rollout.plan.replicas).enumerate().all(
            |(index, slot)| {
                self.new_group_serves(layout, slot)
                    || index < kept && self.old_group_serves(layout, slot)
            },
        )
    }

    /// Runs one sync of the controllers of a resource with groups. Returns whether it changed anything.
    pub(super) fn update_groups(&mut self, index: usize, layout: &Layout<'_>) -> bool {
        let rollout = &self.model.rollouts[index];
        let slots = slots(rollout, layout);
        match (layout.set.update, rollout.plan.strategy) {
            (
                GroupUpdate::ByIndex { waits_for_leader, .. },
                Strategy::Rolling { surge, unavailable },
            ) => {
                let limits = Limits { replicas: rollout.plan.replicas, surge, unavailable };
                let previous = self.controllers[index].leader_set;
                let leaders = self.sync_leader_set(index, layout, &slots, limits);
                self.controllers[index].leader_set = Some(leaders);
                let kept = Self::kept_groups(rollout, layout);
                (previous != Some(leaders))
                    | self.update_leaders(
                        &slots,
                        LeaderSet { partition: leaders.partition.max(kept), ..leaders },
                        surge + unavailable,
                    )
                    | self.update_workers(&slots, waits_for_leader)
            }
            // ray-project/kuberay 1.7.0: `ray-operator/controllers/ray/rayservice_controller.go`.
            _ => {
                let has_switched = self.are_groups_done(rollout, layout);
                self.request(rollout.new.clone(), usize::MAX)
                    || has_switched && self.delete_all(rollout.old.clone())
            }
        }
    }

    fn sync_leader_set(
        &self,
        index: usize,
        layout: &Layout<'_>,
        slots: &[Slot],
        limits: Limits,
    ) -> LeaderSet {
        let rollout = &self.model.rollouts[index];
        let (replicas, kept) = (limits.replicas, Self::kept_groups(rollout, layout));
        if !rollout.plan.rollout.replaces_pods() {
            return LeaderSet { replicas, partition: replicas };
        }
        let Some(current) = self.controllers[index].leader_set else {
            // Groups that the change adds come first, and without a surge.
            let before = count(
                rollout.plan.rollout.previous.as_ref().and_then(Workload::replicas).unwrap_or(0),
            );
            let leaders = if before < replicas { replicas } else { limits.leaders(replicas) };
            return LeaderSet { replicas: leaders, partition: before.min(replicas).max(kept) };
        };
        if current == (LeaderSet { replicas, partition: 0 }) {
            return current;
        }

        let states = slots.iter().take(current.replicas).map(|slot| GroupState {
            is_ready: self.old_group_serves(layout, slot) || self.new_group_serves(layout, slot),
            is_updated: self.phase(slot.new.first().copied()).is_active(),
        });
        let next = limits.next(current, &states.collect::<Vec<_>>());
        LeaderSet { partition: next.partition.max(kept), ..next }
    }

    /// Follows `updateStatefulSet` for a Parallel set, which sees only the leaders.
    fn update_leaders(&mut self, slots: &[Slot], set: LeaderSet, max_unavailable: usize) -> bool {
        let leader = |slot: &Slot| {
            let old = slot.old.first().filter(|old| self.pods[**old].phase != Phase::Gone);
            old.or(slot.new.first()).copied()
        };
        let leaders: Vec<usize> = slots.iter().take(set.replicas).filter_map(leader).collect();
        let condemned: Vec<usize> = slots.iter().skip(set.replicas).filter_map(leader).collect();
        if self.request(leaders.iter().copied(), usize::MAX) | self.delete_all(condemned) {
            return true;
        }

        let is_unready = |pod: &usize| self.pods[*pod].phase != Phase::Ready;
        let is_outdated = |pod: &usize| !self.model.pods[*pod].updated;
        let unready = leaders.iter().filter(|pod| is_unready(pod)).count();
        let mut descending = leaders.iter().copied().skip(set.partition).rev();
        let next: Vec<usize> = if STATEFUL_SET_MAX_UNAVAILABLE.is_enabled(self.model.snapshot()) {
            let (broken, healthy): (Vec<_>, Vec<_>) =
                descending.filter(is_outdated).partition(is_unready);
            let allowed = max_unavailable.max(1).saturating_sub(unready);
            broken.into_iter().chain(healthy.into_iter().take(allowed)).collect()
        } else {
            descending
                .find(|pod| is_outdated(pod) || is_unready(pod))
                .filter(is_outdated)
                .into_iter()
                .collect()
        };
        self.delete_all(next)
    }

    /// Deletes the workers of each leader that is gone, and creates those of each new one
    /// (`pkg/controllers/pod_controller.go`). A worker waits for the old pod with its name.
    fn update_workers(&mut self, slots: &[Slot], waits_for_leader: bool) -> bool {
        let mut changed = false;
        for slot in slots {
            for group in [&slot.old, &slot.new] {
                if self.phase(group.first().copied()) == Phase::Gone {
                    changed |= self.delete_all(group.iter().copied());
                }
            }
            let has_leader = match self.phase(slot.new.first().copied()) {
                Phase::Ready => true,
                Phase::Pending | Phase::Starting => !waits_for_leader,
                _ => false,
            };
            for (position, worker) in slot.new.iter().enumerate().skip(1) {
                if has_leader && self.phase(slot.old.get(position).copied()) == Phase::Gone {
                    changed |= self.request([*worker], 1);
                }
            }
        }
        changed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a letter for each group: old, old and unready (`O`), new, or new and unready (`N`).
    fn next(surge: usize, unavailable: usize, groups: &str) -> (usize, usize) {
        let state = |letter: char| GroupState {
            is_ready: letter.is_lowercase(),
            is_updated: "nN".contains(letter),
        };
        let states: Vec<GroupState> = groups.chars().map(state).collect();
        let current = LeaderSet { replicas: states.len(), partition: 3 };
        let next = Limits { replicas: 3, surge, unavailable }.next(current, &states);
        (next.replicas, next.partition)
    }

    #[test]
    fn the_partition_follows_the_ready_groups() {
        assert_eq!(next(0, 1, "ooo"), (3, 2));
        assert_eq!(next(0, 1, "ooN"), (3, 2));
        assert_eq!(next(0, 1, "oon"), (3, 1));
        assert_eq!(next(0, 1, "Ooo"), (3, 3), "an unready group uses up maxUnavailable");
        assert_eq!(next(1, 0, "oooN"), (4, 3));
        assert_eq!(next(1, 0, "ooon"), (4, 2));
        assert_eq!(next(1, 0, "nnnn"), (3, 0));
    }

    #[test]
    fn a_surge_does_not_keep_an_only_group_up() {
        let leaders = |unavailable| Limits { replicas: 1, surge: 1, unavailable }.leaders(1);
        assert_eq!((leaders(1), leaders(0)), (1, 2));
    }
}
