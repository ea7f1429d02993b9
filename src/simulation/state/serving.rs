//! Who answers webhooks, and what is refused where nobody does.

use crate::document::gap::Class;

use super::super::api_call::ApiCall;
use super::super::ids::{CandidateId, ControllerId, WebhookId};
use super::super::model::{Alive, DeletionBlocker, Model};
use super::{PodFate, Progress, State, TerminationGrace};

impl<'a> State<'a> {
    pub(super) fn stands(&self, candidate: CandidateId) -> bool {
        self.fates[candidate].stands()
    }

    pub(super) fn alive(&self, model: &Model<'a>, alive: &Alive) -> bool {
        alive.others > 0
            || alive.unsure && !model.assume.worst(Class::Calls)
            || alive.candidates.iter().any(|candidate| self.stands(*candidate))
            || self.replacements.iter().any(|replacement| {
                alive.controllers.contains(&replacement.controller)
                    && self.becomes_ready(model, replacement.controller)
                    && matches!(replacement.progress, Progress::Placed { node, crashes: false } if self.placement.node(node).node().ready())
            })
    }

    /// Whether calls to a webhook fail now.
    pub fn down(&self, model: &Model<'a>, hook: WebhookId) -> bool {
        let hook = &model.hooks[hook];
        match hook.backend {
            Some(backend) if model.backends[backend].unknown.is_some() => {
                model.assume.worst(Class::Calls)
            }
            Some(backend) => {
                model.backends[backend].broken.is_some()
                    || self.endpoints(model, backend, false) == 0
            }
            None => hook.url.is_none(),
        }
    }

    /// Whether a webhook that judges evictions refuses that of a candidate.
    pub fn refused_by_judge(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let judge = model.candidates[candidate].removal.judged_by;
        self.judges_refuse && judge.is_some_and(|judge| !self.down(model, judge))
    }

    /// Whether what holds a pod lets it go.
    pub fn lets_go(
        &self,
        model: &Model<'a>,
        candidate: CandidateId,
        blocker: &DeletionBlocker,
    ) -> bool {
        let entry = &model.candidates[candidate];
        let update = &entry.removal.update;
        match blocker {
            // The Job controller waits for a second (`pkg/controller/job/job_controller.go`,
            // SyncJobBatchPeriod): it is in time only if the webhook's last pod is evicted later.
            DeletionBlocker::JobTracking => {
                self.admits(model, update)
                    || (self.admits_at_once(model, update) && model.throttled(entry.turn))
            }
            DeletionBlocker::Deletion => self.admits_end(model, candidate),
            DeletionBlocker::Kueue { worker: true } => {
                let both = [&model.kueue, &model.worker];
                (both.iter().all(|alive| self.alive(model, alive)) && self.admits(model, update))
                    || (both.iter().all(|alive| self.still_works(model, alive))
                        && self.admits_at_once(model, update)
                        && model.throttled(entry.turn))
            }
            // Kueue removes it as soon as it sees the deletion, not only once the pod has ended
            // (`pkg/controller/jobs/pod/pod_controller.go`, Load): told to end in the same round,
            // it may still be in time.
            DeletionBlocker::Kueue { worker: false } => {
                self.still_works(model, &model.kueue) && self.admits_at_once(model, update)
            }
            DeletionBlocker::Unfamiliar(_) | DeletionBlocker::Overdue => self.others_act,
            DeletionBlocker::Nobody(_) | DeletionBlocker::Node => false,
        }
    }

    /// Whether a controller runs, or ends in this round and may still be at work.
    fn still_works(&self, model: &Model<'a>, alive: &Alive) -> bool {
        self.alive(model, alive) || self.ends_now(&alive.candidates)
    }

    /// Whether the API server admits a request that follows at once, so that backends of webhooks
    /// that are ending may still answer.
    pub(super) fn admits_at_once(&self, model: &Model<'a>, call: &ApiCall) -> bool {
        self.admits_where(model, call, |hook| self.lingering(model, hook))
    }

    /// Whether the API server lets replacements of a controller have their nodes now.
    pub fn admits_binding(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let binding = &model.controllers[controller].start.binding;
        match self.termination_grace {
            TerminationGrace::UntilCreated => self.admits(model, binding),
            TerminationGrace::No | TerminationGrace::UntilBound => {
                self.admits_at_once(model, binding)
            }
        }
    }

    /// Whether a backend of a webhook ends in this round and may still answer.
    pub(super) fn lingering(&self, model: &Model<'a>, hook: WebhookId) -> bool {
        self.ends_now(answering(model, hook))
    }

    /// Whether one of these pods ends in this round and may still be at work.
    pub(super) fn ends_now(&self, candidates: &[CandidateId]) -> bool {
        let ends = |candidate: &CandidateId| matches!(self.fates[*candidate], PodFate::Terminating(round) if round == self.round);
        self.termination_grace != TerminationGrace::No && candidates.iter().any(ends)
    }

    /// Whether the kubelet can report the end of a pod: a pod of the same round may end before the
    /// webhook's last backend is out of its endpoints, but not that backend itself.
    fn admits_end(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        self.admits_where(model, &model.candidates[candidate].removal.end, |hook| {
            self.lingering(model, hook) && !answering(model, hook).contains(&candidate)
        })
    }
}

/// The candidates that answer a webhook.
pub(super) fn answering<'c>(model: &'c Model<'_>, hook: WebhookId) -> &'c [CandidateId] {
    model.hooks[hook].backend.map_or(&[], |backend| &model.backends[backend].candidates)
}
