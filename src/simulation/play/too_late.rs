//! Evictions and deletions that may reach the API server while their webhook has no ready endpoint.
//!
//! kubectl throttles its requests, so the webhook's last pod may stop before all others are sent.
//! It does not wait for that pod's replacement either, before it retries or takes the next node
//! (`k8s.io/kubectl/pkg/drain/drain.go`, evictPods and deletePods).

use crate::document::gap::Class;
use crate::simulation::ids::{BackendId, CandidateId};
use crate::simulation::model::count;
use crate::simulation::state::State;

use super::{Play, Removals};

impl<'a> Play<'_, 'a, '_> {
    /// Lets all removals fail that may come too late, or none of them.
    pub(super) fn reject_late(&mut self, state: &State<'a>, removals: &mut Removals) {
        let (late, in_time): (Vec<_>, Vec<_>) = removals
            .accepted
            .iter()
            .partition(|pod| self.may_miss_webhook(state, **pod, &removals.accepted));
        if late.is_empty() || !self.chooser.either() {
            return;
        }
        if self.model.flags.disable_eviction {
            // The first error ends plain deletions.
            removals.accepted.retain(|pod| *pod < late[0]);
            removals.failed = vec![late[0]];
        } else {
            removals.accepted = in_time;
            removals.failed.extend(late);
        }
    }

    fn may_miss_webhook(&self, state: &State<'a>, pod: CandidateId, round: &[CandidateId]) -> bool {
        let model = self.model;
        let webhooks = model.candidates[pod].removal.eviction.webhooks.iter();
        webhooks
            .filter(|(_, certain)| *certain || model.assume.worst(Class::Calls))
            .filter_map(|(hook, _)| model.hooks[*hook].backend)
            .filter(|backend| model.backends[*backend].is_drained())
            .any(|backend| {
                state.endpoints(model, backend, true) <= self.stopped_before(pod, backend, round)
            })
    }

    /// How many endpoints of a backend may have stopped in this round before a pod is removed.
    fn stopped_before(&self, pod: CandidateId, backend: BackendId, round: &[CandidateId]) -> i64 {
        let model = self.model;
        // Deletions are sent in the order of the list, evictions in any.
        let in_order = model.flags.disable_eviction;
        let earlier = |other: &&CandidateId| if in_order { **other < pod } else { **other != pod };
        let endpoints = model.backends[backend].candidates.iter().filter(earlier);
        match endpoints.filter(|other| round.contains(other)).count() {
            stopped if stopped > 0 && model.throttled(model.candidates[pod].turn) => count(stopped),
            _ => 0,
        }
    }
}
