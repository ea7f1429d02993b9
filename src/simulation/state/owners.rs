//! Simulates the controllers that replace evicted pods.

use crate::cluster::objects::Pod;
use crate::document::gap::Class;
use crate::kubernetes::creation::quota::Charge;
use crate::kubernetes::scheduling::NodeSet;
use crate::kubernetes::workloads::{Owner, When, job, replica_set, stateful_set};

use super::super::ids::{CandidateId, ControllerId, List};
use super::super::model::{AppliedQuota, Model, count};
use super::{PodFate, Progress, Replacement, Retry, State};

impl<'a> State<'a> {
    /// Creates the replacements that are due in this state. Returns whether anything changed.
    pub fn create(&mut self, model: &Model<'a>) -> bool {
        self.end_jobs(model);
        let mut any = false;
        let mut replaced = model.candidates.map(|_| false);
        let mut made = model.controllers.map(|_| 0);
        for replacement in &self.replacements {
            if let Some(candidate) = replacement.replaces {
                replaced[candidate] = true;
                made[replacement.controller] += 1;
            }
        }
        for (controller, made) in made.with_ids() {
            let mut made = *made;
            while let Some(candidate) = self.next_to_replace(model, controller, &replaced, made) {
                replaced[candidate] = true;
                made += 1;
                self.replacements.add(Replacement {
                    controller,
                    replaces: Some(candidate),
                    waiting: None,
                    progress: Progress::NotCreated,
                    nodes: NodeSet::default(),
                    sure: false,
                    reported: false,
                    published: false,
                    retry: Retry::AtOnce,
                });
                any = true;
            }
        }
        let mut order =
            self.replacements.ids_where(|replacement| replacement.progress == Progress::NotCreated);
        order.sort_by_key(|index| {
            self.order
                .iter()
                .position(|controller| *controller == self.replacements[*index].controller)
        });
        for index in order {
            let controller = &model.controllers[self.replacements[index].controller];
            let waits = controller.ordered
                && self.replacements[index].replaces.is_some_and(|candidate| {
                    !self.in_order(model, self.replacements[index].controller, candidate)
                });
            let refused = self.creation_refused(model, self.replacements[index].controller);
            if waits || refused {
                continue;
            }
            self.replacements[index].progress =
                if controller.gated { Progress::Gated } else { Progress::Pending };
            if let Some(node) = controller.pinned.and_then(|node| self.placement.index(node)) {
                self.bind(model, index, node, NodeSet::from_iter([node]));
            }
            any = true;
        }
        any
    }

    /// Returns whether admission or a quota currently rejects a controller's new pod.
    pub fn creation_refused(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let creation = &model.controllers[controller].start.creation;
        !self.admits_during_grace(model, creation) || self.over_quota(model, controller).is_some()
    }

    /// Returns the reason if a quota currently rejects a controller's new pod.
    pub fn over_quota(&self, model: &Model<'a>, controller: ControllerId) -> Option<String> {
        let mut quotas =
            model.quotas.iter().filter(|rationed| rationed.controllers.contains(&controller));
        let charge = &model.controllers[controller].start.charge;
        quotas.find_map(|rationed| rationed.quota.exceeded(&self.charged(model, rationed), charge))
    }

    /// Returns the net change in a quota's usage since the snapshot.
    pub fn charged(&self, model: &Model<'a>, rationed: &AppliedQuota<'a>) -> Charge {
        let mut since = Charge::none();
        for replacement in &self.replacements {
            if replacement.replaces.is_some()
                && replacement.progress != Progress::NotCreated
                && rationed.controllers.contains(&replacement.controller)
            {
                since.add(&model.controllers[replacement.controller].start.charge);
            }
        }
        for (candidate, charge) in &rationed.candidates {
            if matches!(self.fates[*candidate], PodFate::Gone(_))
                || self.timeline.uncharged.contains(candidate)
            {
                since.subtract(charge);
            }
        }
        since
    }

    /// Returns a controller's candidates that are terminating or deleted.
    pub(super) fn lost_pods(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
    ) -> impl Iterator<Item = CandidateId> {
        let members = model.controllers[controller].members.iter().copied();
        members.filter(|index| !self.fates[*index].stands())
    }

    /// Returns whether the controller is a Job that has failed because of its lost pods.
    pub(super) fn job_failed(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let Owner::Job(owner) = &model.controllers[controller].owner else { return false };
        let (judgement, _) = job::judgements(owner, !model.flags.disable_eviction);
        // A pod that was already terminating has already been counted.
        let lost = self
            .lost_pods(model, controller)
            .filter(|index| !model.candidates[*index].pod.metadata.terminating());
        job::fails(owner, judgement, count(lost.count()))
    }

    /// Removes the replacements of failed Jobs.
    pub(super) fn end_jobs(&mut self, model: &Model<'a>) {
        let failed: List<ControllerId, bool> =
            model.controllers.ids().map(|controller| self.job_failed(model, controller)).collect();
        for index in self.replacements.ids().rev() {
            if !failed[self.replacements[index].controller] {
                continue;
            }
            if let (Progress::Placed { node, .. } | Progress::Nominated { node }, Some(occupant)) =
                (self.replacements[index].progress, self.occupant(model, index))
            {
                self.placement.remove(node, occupant.namespace, occupant.name);
            }
            self.replacements.remove(index);
        }
    }

    /// Returns the next lost pod that a controller replaces. `made` is the number of replacements
    /// that it has created so far.
    fn next_to_replace(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
        replaced: &List<CandidateId, bool>,
        made: i64,
    ) -> Option<CandidateId> {
        let entry = &model.controllers[controller];
        let when = match (entry.when, entry.unknown && !model.assume.worst(Class::Replacements)) {
            (Some(when), ..) => when,
            (None, true) => When::AfterGone,
            _ => return None,
        };
        if self.job_failed(model, controller) {
            return None;
        }
        let gone = self
            .lost_pods(model, controller)
            .filter(|index| replica_set::active(model.candidates[*index].pod));
        match (&entry.owner, entry.wanted) {
            // A StatefulSet decides per ordinal instead of by replica count.
            (Owner::StatefulSet(_), _) | (_, None) => {}
            (_, Some(wanted)) if entry.active - count(gone.count()) + made >= wanted => {
                return None;
            }
            _ => {}
        }
        self.lost_pods(model, controller)
            .filter(|index| self.wanted_again(model, controller, *index))
            .filter(|index| !replaced[*index])
            .find(|index| match when {
                When::AtOnce => true,
                When::AfterEnd => !self.occupies(model, *index),
                When::AfterGone => matches!(self.fates[*index], PodFate::Gone(_)),
            })
    }

    /// Returns whether the controller still wants a lost pod's ordinal or completion index.
    pub(super) fn wanted_again(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
        candidate: CandidateId,
    ) -> bool {
        let pod = model.candidates[candidate].pod;
        match &model.controllers[controller].owner {
            Owner::StatefulSet(set) => stateful_set::wants(set, &pod.metadata.name),
            Owner::Job(owner) => {
                let (judgement, _) = job::judgements(owner, !model.flags.disable_eviction);
                !job::gives_up_index(owner, pod, judgement)
            }
            _ => true,
        }
    }

    /// Returns whether every lower ordinal of a StatefulSet pod has a Ready pod.
    pub fn in_order(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
        candidate: CandidateId,
    ) -> bool {
        let Owner::StatefulSet(stateful) = &model.controllers[controller].owner else {
            return true;
        };
        let index = model.controllers[controller].workload;
        let workload = &model.workloads[index];
        let Some(own) = stateful_set::ordinal(&model.candidates[candidate].pod.metadata.name)
        else {
            return true;
        };
        // The other pods were not read, which is reported as a separate gap.
        if !workload.counted {
            return true;
        }
        let lower = |name: &str| stateful_set::ordinal(name).is_some_and(|ordinal| ordinal < own);
        let below = |pod: &Pod| {
            stateful_set::wants(stateful, &pod.metadata.name) && lower(&pod.metadata.name)
        };
        let staying = workload.staying.iter().filter(|pod| below(pod) && pod.ready()).count();
        let candidates = self
            .fates
            .ids()
            .filter(|other| {
                model.candidates[*other].workload == Some(index)
                    && below(model.candidates[*other].pod)
            })
            .filter(|other| match self.fates[*other] {
                PodFate::Here | PodFate::Failed(_) => {
                    let pod = model.candidates[*other].pod;
                    model.leaves(&model.candidates[*other])
                        && !self.placement.node(model.candidates[*other].node).has_failed()
                        && pod.ready()
                        && !pod.metadata.terminating()
                }
                _ => self.replacements.iter().any(|replacement| {
                    replacement.replaces == Some(*other) && self.ready(model, replacement)
                }),
            })
            .count();
        let waiting = self
            .replacements
            .iter()
            .filter(|replacement| {
                replacement.waiting.is_some_and(|waiting| {
                    model.controllers[replacement.controller].workload == index
                        && below(model.waiting[waiting].pod)
                }) && self.ready(model, replacement)
            })
            .count();
        count(staying + candidates + waiting) >= stateful_set::below(stateful, own)
    }
}
