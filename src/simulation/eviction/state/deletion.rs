//! Terminates and deletes the pods of a run.

use super::super::ids::CandidateId;
use super::super::model::{DeletionBlocker, Model};
use super::serving::webhook_candidates;
use super::{PodFate, RunState, TerminationGrace};

impl<'a> RunState<'a> {
    /// Returns whether a candidate still uses capacity on its node. It stops once its containers
    /// have ended, even if the object remains.
    pub(super) fn occupies_node(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let entry = &model.candidates[candidate];
        let meta = &entry.pod.metadata;
        let mut occupants = self.placement.node(entry.node).occupants();
        occupants.any(|occupant| occupant.name == meta.name && occupant.namespace == meta.namespace)
    }

    /// Returns whether a terminating pod's containers stop and the kubelet reports it, regardless
    /// of finalizers.
    fn containers_stop(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        model.candidates[candidate].deletion_blockers.iter().all(|blocker| match blocker {
            DeletionBlocker::JobTracking
            | DeletionBlocker::Kueue { .. }
            | DeletionBlocker::OrphanedFinalizer(_)
            | DeletionBlocker::PodGroup(_)
            | DeletionBlocker::OverdueFinalizer(..)
            | DeletionBlocker::UnknownFinalizer(_) => true,
            DeletionBlocker::NodePlugin(outage) if !outage.holds_room() => true,
            DeletionBlocker::Deletion
            | DeletionBlocker::NodePlugin(_)
            | DeletionBlocker::Overdue
            | DeletionBlocker::FaultyKubelet { .. }
            | DeletionBlocker::UnreachableNode => self.blocker_clears(model, candidate, blocker),
        })
    }

    /// Returns whether any deletion blocker still holds a terminating pod.
    fn is_held(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let mut deletion_blockers = model.candidates[candidate].deletion_blockers.iter();
        deletion_blockers.any(|blocker| !self.blocker_clears(model, candidate, blocker))
    }

    /// Deletes terminating pods that are no longer blocked, and frees the capacity of those that
    /// have ended. Returns whether anything changed.
    pub(crate) fn delete_unblocked_pods(&mut self, model: &Model<'a>) -> bool {
        // Evaluate all pods before deleting any, because a terminating backend serves every pod
        // that terminates along with it.
        let ending = self.fates.with_ids().filter_map(|(index, fate)| match fate {
            PodFate::Terminating(round) => Some((index, *round)),
            _ => None,
        });
        let (held, mut unblocked): (Vec<_>, Vec<_>) =
            ending.partition(|(index, _)| self.is_held(model, *index));
        // Delete webhook backends last, so that they also admit the replacements of the others.
        let serves_webhook = |index: CandidateId| {
            model.webhooks.ids().any(|hook| webhook_candidates(model, hook).contains(&index))
        };
        if self.termination_grace != TerminationGrace::No
            && unblocked.iter().any(|(index, _)| !serves_webhook(*index))
        {
            unblocked.retain(|(index, _)| !serves_webhook(*index));
        }
        let held = held.into_iter().map(|(index, _)| index);
        let ended: Vec<CandidateId> =
            held.filter(|index| self.containers_stop(model, *index)).collect();
        for (index, round) in &unblocked {
            self.fates[*index] = PodFate::Gone(*round);
        }
        let mut any = !unblocked.is_empty();
        for index in unblocked.into_iter().map(|(index, _)| index).chain(ended) {
            let candidate = &model.candidates[index];
            let meta = &candidate.pod.metadata;
            any |= self.placement.remove(candidate.node, &meta.namespace, &meta.name).is_some();
        }
        let any_bound = self.bind_nominated(model);
        any || any_bound
    }

    /// Starts terminating a pod whose removal was accepted in this round, and the pods that restart
    /// with it. No PDB holds those back, because their operator deletes them.
    pub fn evict(&mut self, model: &Model<'a>, candidate: CandidateId) {
        self.terminate(model, candidate);
        for peer in &model.candidates[candidate].restarts {
            let is_retried = self.retries_restarted_pods
                && model.candidates[*peer].drain_position == self.drain_position;
            if self.fates[*peer] == PodFate::InPlace && !is_retried {
                self.terminate(model, *peer);
            }
        }
    }

    fn terminate(&mut self, model: &Model<'a>, candidate: CandidateId) {
        self.fates[candidate] = PodFate::Terminating(self.round);
        let entry = &model.candidates[candidate];
        let meta = &entry.pod.metadata;
        self.placement.terminate(entry.node, &meta.namespace, &meta.name);
    }
}
