//! Simulates the controllers that replace evicted pods.

use crate::cluster::objects::Pod;
use crate::document::gap::GapClass;
use crate::kubernetes::pod_admission::quota::QuotaUsage;
use crate::kubernetes::scheduling::NodeSet;
use crate::kubernetes::workloads::{Owner, ReplacementTiming, job, replica_set, stateful_set};

use super::super::ids::{CandidateId, ControllerId, IdVec};
use super::super::model::{AppliedQuota, Model, saturating_i64};
use super::{PodFate, ReplacementStage, Replacements, RetryState, RunState, SimulatedPod};

impl<'a> RunState<'a> {
    /// Creates the replacements that are due in this state. Returns whether anything changed.
    pub(crate) fn create_replacements(&mut self, model: &Model<'a>) -> bool {
        self.remove_failed_job_pods(model);
        let mut any = false;
        let mut replaced = IdVec::filled(false, model.candidates.len());
        for candidate in self.replacements.iter().filter_map(|it| it.replaces) {
            replaced[candidate] = true;
        }
        let unreplaced = self.fates.iter().zip(&replaced).zip(&model.candidates);
        let unreplaced =
            unreplaced.filter(|((fate, replaced), _)| !**replaced && !fate.is_in_place());
        let mut controllers = Vec::from_iter(unreplaced.filter_map(|(_, it)| it.controller));
        controllers.sort_unstable();
        controllers.dedup();
        for controller in controllers {
            let own = self.replacements_by(model, controller).filter(|it| it.replaces.is_some());
            let mut created = saturating_i64(own.count());
            while let Some(candidate) = self.next_to_replace(model, controller, &replaced, created)
            {
                replaced[candidate] = true;
                created += 1;
                self.replacements.add(
                    model,
                    SimulatedPod {
                        controller,
                        replaces: Some(candidate),
                        waiting: None,
                        progress: ReplacementStage::NotCreated,
                        nodes: NodeSet::default(),
                        certainly_ready: false,
                        status_updated: false,
                        in_endpoints: false,
                        retry: RetryState::OnNextChange,
                    },
                );
                any = true;
            }
        }
        let mut order = self
            .replacements
            .ids_where(|replacement| replacement.progress == ReplacementStage::NotCreated);
        order.sort_by_key(|index| {
            self.quota_order
                .iter()
                .position(|controller| *controller == self.replacements[*index].controller)
        });
        for index in order {
            let controller = &model.controllers[self.replacements[index].controller];
            let waits = controller.ordered
                && self.replacements[index].replaces.is_some_and(|candidate| {
                    !self.lower_ordinals_ready(
                        model,
                        self.replacements[index].controller,
                        candidate,
                    )
                });
            let refused = self.is_creation_rejected(model, self.replacements[index].controller);
            if waits || refused {
                continue;
            }
            self.replacements[index].progress =
                if controller.gated { ReplacementStage::Gated } else { ReplacementStage::Pending };
            if let Some(node) = controller.pinned_node.and_then(|node| self.placement.node_id(node))
            {
                self.bind(model, index, node, NodeSet::from_iter([node]));
            }
            any = true;
        }
        any
    }

    /// Returns the simulated pods of a controller.
    pub(crate) fn replacements_by(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
    ) -> impl Iterator<Item = &SimulatedPod> + Clone {
        let pods = self.replacements.of_workload(model.controllers[controller].workload);
        pods.map(|(_, pod)| pod).filter(move |pod| pod.controller == controller)
    }

    /// Returns whether admission or a quota currently rejects a controller's new pod.
    pub(crate) fn is_creation_rejected(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let creation = &model.controllers[controller].start_requests.creation;
        !self.admits_during_grace(model, creation)
            || self.quota_rejection(model, controller).is_some()
    }

    /// Returns the reason if a quota currently rejects a controller's new pod.
    pub(crate) fn quota_rejection(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
    ) -> Option<String> {
        let mut quotas =
            model.quotas.iter().filter(|applied| applied.controllers.contains(&controller));
        let charge = &model.controllers[controller].start_requests.quota_usage;
        quotas.find_map(|applied| {
            let mut change = self.quota_usage_change(model, applied);
            let own = &model.workload_of(controller).key;
            for rival in &applied.rivals {
                if !self.rivals_take_quota || rival.key == *own {
                    continue;
                }
                for _ in 0..rival.count {
                    if applied.quota.rejection_message(&change, &rival.charge).is_some() {
                        break;
                    }
                    change.add(&rival.charge);
                }
            }
            applied.quota.rejection_message(&change, charge)
        })
    }

    /// Returns the net change in a quota's usage since the snapshot.
    pub(crate) fn quota_usage_change(
        &self,
        model: &Model<'a>,
        applied: &AppliedQuota<'a>,
    ) -> QuotaUsage {
        let mut change = QuotaUsage::zero();
        for replacement in &self.replacements {
            if replacement.replaces.is_some()
                && replacement.progress != ReplacementStage::NotCreated
                && applied.controllers.contains(&replacement.controller)
            {
                change.add(&model.controllers[replacement.controller].start_requests.quota_usage);
            }
        }
        for (candidate, charge) in &applied.candidates {
            if matches!(self.fates[*candidate], PodFate::Gone(_))
                || self.timeline.uncharged.contains(candidate)
            {
                change.subtract(charge);
            }
        }
        change
    }

    /// Returns a controller's candidates that are terminating or deleted.
    pub(super) fn lost_pods(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
    ) -> impl Iterator<Item = CandidateId> {
        let members = model.controllers[controller].members.iter().copied();
        members.filter(|index| !self.fates[*index].is_in_place())
    }

    /// Returns whether the controller is a Job that has failed because of its lost pods.
    pub(super) fn job_failed(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let Owner::Job(owner) = &model.controllers[controller].owner else { return false };
        let (effect, _) = job::failure_effects(owner, !model.flags.disable_eviction);
        // A pod that was already terminating has already been counted.
        let lost = self
            .lost_pods(model, controller)
            .filter(|index| !model.candidates[*index].pod.metadata.is_terminating());
        job::loss_fails_job(owner, effect, saturating_i64(lost.count()))
    }

    /// Removes the replacements of failed Jobs.
    pub(super) fn remove_failed_job_pods(&mut self, model: &Model<'a>) {
        let mut failed = model.jobs.clone();
        failed.retain(|job| {
            self.replacements_by(model, *job).next().is_some() && self.job_failed(model, *job)
        });
        if failed.is_empty() {
            return;
        }
        for index in self.replacements.ids_where(|it| failed.contains(&it.controller)) {
            if let (
                ReplacementStage::Placed { node, .. } | ReplacementStage::Nominated { node },
                Some(occupant),
            ) = (self.replacements[index].progress, self.as_occupant(model, index))
            {
                self.placement.remove(node, occupant.namespace, occupant.name);
            }
        }
        let kept = self.replacements.iter().filter(|it| !failed.contains(&it.controller));
        self.replacements = Replacements::new(model, kept.cloned());
        self.budget_progress = IdVec::default();
    }

    /// Returns the next lost pod that a controller replaces. `created` is the number of
    /// replacements that it has created so far.
    fn next_to_replace(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
        replaced: &IdVec<CandidateId, bool>,
        created: i64,
    ) -> Option<CandidateId> {
        let entry = &model.controllers[controller];
        let timing = match (
            entry.replacement_timing,
            entry.replacement_unknown && !model.assumptions.is_worst(GapClass::Replacements),
        ) {
            (Some(timing), ..) => timing,
            (None, true) => ReplacementTiming::AfterDeleted,
            _ => return None,
        };
        if self.job_failed(model, controller) {
            return None;
        }
        let gone = self
            .lost_pods(model, controller)
            .filter(|index| replica_set::is_active(model.candidates[*index].pod));
        match (&entry.owner, entry.desired) {
            // A StatefulSet decides per ordinal instead of by replica count.
            (Owner::StatefulSet(_), _) | (_, None) => {}
            (_, Some(wanted))
                if entry.active - saturating_i64(gone.count()) + created >= wanted =>
            {
                return None;
            }
            _ => {}
        }
        self.lost_pods(model, controller)
            .filter(|index| self.is_still_wanted(model, controller, *index))
            .filter(|index| !replaced[*index])
            .find(|index| match timing {
                ReplacementTiming::OnTerminating => true,
                ReplacementTiming::AfterStopped => !self.occupies_node(model, *index),
                ReplacementTiming::AfterDeleted => matches!(self.fates[*index], PodFate::Gone(_)),
            })
    }

    /// Returns whether the controller still wants a lost pod's ordinal or completion index.
    pub(super) fn is_still_wanted(
        &self,
        model: &Model<'a>,
        controller: ControllerId,
        candidate: CandidateId,
    ) -> bool {
        let pod = model.candidates[candidate].pod;
        match &model.controllers[controller].owner {
            Owner::StatefulSet(set) => stateful_set::wants_pod(set, &pod.metadata.name),
            Owner::Job(owner) => {
                let (effect, _) = job::failure_effects(owner, !model.flags.disable_eviction);
                !job::loss_fails_index(owner, pod, effect)
            }
            _ => true,
        }
    }

    /// Returns whether every lower ordinal of a StatefulSet pod has a Ready pod.
    pub(crate) fn lower_ordinals_ready(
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
        if !workload.fully_read {
            return true;
        }
        let lower = |name: &str| stateful_set::ordinal(name).is_some_and(|ordinal| ordinal < own);
        let below = |pod: &Pod| {
            stateful_set::wants_pod(stateful, &pod.metadata.name) && lower(&pod.metadata.name)
        };
        let staying = workload
            .staying
            .iter()
            .filter(|pod| below(pod) && pod.is_ready() && model.baseline.is_kubelet_reachable(pod))
            .chain(workload.starting.iter().filter(|pod| below(pod)))
            .count();
        let replacements = self.replacements.of_workload(index).map(|(_, pod)| pod);
        let candidates = model
            .controllers_of(index)
            .flat_map(|controller| controller.members.iter().copied())
            .filter(|other| below(model.candidates[*other].pod))
            .filter(|other| match self.fates[*other] {
                PodFate::InPlace | PodFate::Failed(_) => {
                    let pod = model.candidates[*other].pod;
                    model.may_be_removed(&model.candidates[*other])
                        && !self.placement.node(model.candidates[*other].node).has_failed()
                        && model.candidates[*other].readiness.is_up(true)
                        && !pod.metadata.is_terminating()
                }
                _ => replacements.clone().any(|replacement| {
                    replacement.replaces == Some(*other) && self.is_ready(model, replacement)
                }),
            })
            .count();
        let waiting = replacements
            .filter(|replacement| {
                replacement.waiting.is_some_and(|waiting| below(model.waiting[waiting].pod))
                    && self.is_ready(model, replacement)
            })
            .count();
        saturating_i64(staying + candidates + waiting)
            >= stateful_set::ordinal_offset(stateful, own)
    }
}
