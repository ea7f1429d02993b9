//! Evictions and deletions that may reach the API server while their webhook has no ready endpoint.
//!
//! kubectl throttles its requests, so the webhook's last pod may stop before all other requests are
//! sent. kubectl also does not wait for that pod's replacement before it retries or moves to the
//! next node (`k8s.io/kubectl/pkg/drain/drain.go`, evictPods and deletePods).

use crate::document::gap::GapClass;
use crate::simulation::eviction::ids::{BackendId, CandidateId};
use crate::simulation::eviction::model::saturating_i64;
use crate::simulation::eviction::state::RunState;

use super::{RoundRemovals, Run};

impl<'a> Run<'_, 'a, '_> {
    /// Chooses whether the removals that may miss their webhook all fail or all succeed.
    pub(super) fn fail_late_removals(
        &mut self,
        state: &RunState<'a>,
        removals: &mut RoundRemovals,
    ) {
        let (late, in_time): (Vec<_>, Vec<_>) = removals
            .accepted
            .iter()
            .partition(|pod| self.may_miss_webhook(state, **pod, &removals.accepted));
        if late.is_empty() || !self.chooser.pick_bool() {
            return;
        }
        if self.model.flags.disable_eviction {
            // kubectl stops plain deletes at the first error.
            removals.accepted.retain(|pod| *pod < late[0]);
            removals.failed = vec![late[0]];
        } else {
            removals.accepted = in_time;
            removals.failed.extend(late);
        }
    }

    fn may_miss_webhook(
        &self,
        state: &RunState<'a>,
        pod: CandidateId,
        round: &[CandidateId],
    ) -> bool {
        let model = self.model;
        let webhooks = model.candidates[pod].removal.eviction.webhooks.iter();
        webhooks
            .filter(|(_, certain)| *certain || model.assumptions.is_worst(GapClass::Webhooks))
            .filter_map(|(hook, _)| model.webhooks[*hook].backend)
            .filter(|backend| model.backends[*backend].is_drained())
            .any(|backend| {
                state.count_endpoints(model, backend, true)
                    <= self.endpoints_stopped_before(pod, backend, round)
            })
    }

    /// Returns how many of a backend's endpoints may stop in this round before `pod` is removed.
    fn endpoints_stopped_before(
        &self,
        pod: CandidateId,
        backend: BackendId,
        round: &[CandidateId],
    ) -> i64 {
        let model = self.model;
        // Deletes are sent in list order. Evictions are concurrent, so they arrive in any order.
        let in_order = model.flags.disable_eviction;
        let earlier = |other: &&CandidateId| if in_order { **other < pod } else { **other != pod };
        let endpoints = model.backends[backend].candidates.iter().filter(earlier);
        match endpoints.filter(|other| round.contains(other)).count() {
            stopped if stopped > 0 && model.is_throttled(model.candidates[pod].drain_position) => {
                saturating_i64(stopped)
            }
            _ => 0,
        }
    }
}
