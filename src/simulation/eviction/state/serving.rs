//! Decides which webhooks and controllers are available, and which requests fail without them.

use crate::document::gap::GapClass;

use super::super::api_call::ApiCall;
use super::super::ids::{CandidateId, ControllerId, WebhookId};
use super::super::model::{ComponentPods, DeletionBlocker, GateController, Model};
use super::{PodFate, ReplacementStage, RunState, SimulatedPod, TerminationGrace};

impl<'a> RunState<'a> {
    pub(super) fn is_in_place(&self, candidate: CandidateId) -> bool {
        self.fates[candidate].is_in_place()
    }

    /// Returns whether at least one pod of a component is running.
    pub(super) fn is_running(&self, model: &Model<'a>, component: &ComponentPods) -> bool {
        component.others > 0
            || component.may_be_incomplete && !model.assumptions.is_worst(GapClass::Webhooks)
            || component.candidates.iter().any(|candidate| self.is_in_place(*candidate))
            || self.replacements.iter().any(|replacement| {
                component.controllers.contains(&replacement.controller)
                    && self.becomes_ready(model, replacement.controller)
                    && matches!(replacement.progress, ReplacementStage::Placed { node, crashes: false } if self.placement.node(node).node().is_ready())
            })
    }

    /// Returns the controller that a placed replacement needs for a readiness gate, if it is down.
    pub(crate) fn unavailable_gate_controller<'m>(
        &self,
        model: &'m Model<'a>,
        replacement: &SimulatedPod,
    ) -> Option<&'m GateController> {
        let waits = !replacement.status_updated
            && matches!(replacement.progress, ReplacementStage::Placed { .. });
        let mut setters = model.controllers[replacement.controller].gate_setters.iter();
        setters.find(|setter| waits && !self.is_running(model, &setter.pods))
    }

    /// Returns whether calls to a webhook currently fail.
    pub(crate) fn is_webhook_down(&self, model: &Model<'a>, hook: WebhookId) -> bool {
        let hook = &model.webhooks[hook];
        match hook.backend {
            Some(backend) if model.backends[backend].unknown.is_some() => {
                model.assumptions.is_worst(GapClass::Webhooks)
            }
            Some(backend) => {
                model.backends[backend].broken.is_some()
                    || self.count_endpoints(model, backend, false) == 0
            }
            None => hook.url.is_none(),
        }
    }

    /// Returns whether a webhook that validates evictions rejects this candidate's eviction.
    pub(crate) fn is_rejected_by_eviction_webhook(
        &self,
        model: &Model<'a>,
        candidate: CandidateId,
    ) -> bool {
        let hook = model.candidates[candidate].removal.eviction_webhook;
        self.eviction_webhooks_deny && hook.is_some_and(|hook| !self.is_webhook_down(model, hook))
    }

    /// Returns whether a deletion blocker of the candidate clears in this state.
    pub(crate) fn blocker_clears(
        &self,
        model: &Model<'a>,
        candidate: CandidateId,
        blocker: &DeletionBlocker,
    ) -> bool {
        let entry = &model.candidates[candidate];
        let update = &entry.removal.update;
        match blocker {
            // The Job controller delays its sync by a second
            // (`pkg/controller/job/job_controller.go`, SyncJobBatchPeriod), so it only wins the
            // race if the webhook's last pod is evicted later.
            DeletionBlocker::JobTracking => {
                self.admits(model, update)
                    || (self.admits_during_grace(model, update)
                        && model.is_throttled(entry.drain_position))
            }
            DeletionBlocker::Deletion => self.admits_termination(model, candidate),
            DeletionBlocker::Kueue { worker: true } => {
                let both = [&model.kueue, &model.worker];
                (both.iter().all(|component| self.is_running(model, component))
                    && self.admits(model, update))
                    || (both.iter().all(|component| self.may_still_work(model, component))
                        && self.admits_during_grace(model, update)
                        && model.is_throttled(entry.drain_position))
            }
            // Kueue removes its finalizer as soon as it sees the deletion, without waiting for the
            // pod to end (`pkg/controller/jobs/pod/pod_controller.go`, Load). It may therefore
            // succeed even if it is evicted in the same round.
            DeletionBlocker::Kueue { worker: false } => {
                self.may_still_work(model, &model.kueue) && self.admits_during_grace(model, update)
            }
            DeletionBlocker::UnknownFinalizer(_)
            | DeletionBlocker::PodGroup(_)
            | DeletionBlocker::OverdueFinalizer(..)
            | DeletionBlocker::FaultyKubelet { .. }
            | DeletionBlocker::NodePlugin(_)
            | DeletionBlocker::Overdue => blocker.is_uncertain() && self.third_parties_cooperate,
            DeletionBlocker::OrphanedFinalizer(_) | DeletionBlocker::UnreachableNode => false,
        }
    }

    /// Returns whether a component is running, or is terminating in this round and may still work.
    fn may_still_work(&self, model: &Model<'a>, component: &ComponentPods) -> bool {
        self.is_running(model, component) || self.any_in_grace_period(&component.candidates)
    }

    /// Returns whether the API server admits a request that immediately follows the evictions,
    /// while terminating webhook backends may still serve.
    pub(super) fn admits_during_grace(&self, model: &Model<'a>, call: &ApiCall) -> bool {
        self.admits_where(model, call, |hook| self.has_terminating_backend(model, hook))
    }

    /// Returns whether the API server currently admits the binding of a controller's replacements.
    pub(crate) fn admits_binding(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let binding = &model.controllers[controller].start_requests.binding;
        match self.termination_grace {
            TerminationGrace::UntilCreated => self.admits(model, binding),
            TerminationGrace::No | TerminationGrace::UntilBound => {
                self.admits_during_grace(model, binding)
            }
        }
    }

    /// Returns whether a webhook has a backend that terminates in this round and may still serve.
    pub(super) fn has_terminating_backend(&self, model: &Model<'a>, hook: WebhookId) -> bool {
        self.any_in_grace_period(webhook_candidates(model, hook))
    }

    /// Returns whether any of the candidates terminates in this round and may still work.
    pub(super) fn any_in_grace_period(&self, candidates: &[CandidateId]) -> bool {
        let ends = |candidate: &CandidateId| matches!(self.fates[*candidate], PodFate::Terminating(round) if round == self.round);
        self.termination_grace != TerminationGrace::No && candidates.iter().any(ends)
    }

    /// Returns whether the kubelet can report that a pod has ended. A pod may end before the
    /// webhook's last backend, evicted in the same round, leaves the endpoints. That backend itself
    /// cannot.
    fn admits_termination(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        self.admits_where(model, &model.candidates[candidate].removal.termination, |hook| {
            self.has_terminating_backend(model, hook)
                && !webhook_candidates(model, hook).contains(&candidate)
        })
    }
}

/// Returns the candidates that serve a webhook.
pub(super) fn webhook_candidates<'c>(model: &'c Model<'_>, hook: WebhookId) -> &'c [CandidateId] {
    model.webhooks[hook].backend.map_or(&[], |backend| &model.backends[backend].candidates)
}
