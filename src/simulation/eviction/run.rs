//! One simulation run of a drain, from start to end.
//!
//! ```text
//! for each node:  refused by kubectl's filters? ──► next node
//!   each round:   evict the pods that PDBs and webhooks allow
//!                 ├─ controllers create replacements ─► the scheduler places them, or they wait
//!                 ├─ terminated pods free their capacity, kubelets report status
//!                 └─ at the fixpoint, PDBs are recomputed
//!                 a round removes nothing ──► the drain finishes, fails or hangs
//! ```
//!
//! The run asks its [`Chooser`] about everything that cannot be predicted: which node the scheduler
//! picks, the order in which evictions arrive, how fast replacements become Ready, how long a pod
//! takes to terminate, and whether a pod is replaced before the next one of its round is evicted.
//! `delayed_evictions` varies what the PDBs allow at the moment of a preemption, and `waits` lets
//! time pass if they allow nothing.
//!
//! It assumes that up to ten evictions arrive together, and that a terminating backend no longer
//! serves requests, although it may still admit a replacement that is created immediately.

mod delayed_evictions;
mod failure;
mod late_requests;
mod scheduler;
mod waits;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::cluster::dry_run_results::Denial;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::eviction::{self, EvictionResponse};
use crate::kubernetes::scheduling::IncomingPod;

pub(super) use self::scheduler::MANY_PODS;
use super::chooser::Chooser;
use super::ids::{BudgetId, CandidateId, IdVec, ReplacementId};
use super::model::{Candidate, Model, saturating_i64};
use super::sampling::order::counted_by_spread;
use super::sampling::{PlacementStrategy, Sampler};
use super::state::{PodFate, RunState};

/// The delay before kubectl retries an eviction after a 429 response.
const EVICTION_RETRY_DELAY: Duration = Duration::from_secs(5);

/// One simulation run of a drain.
pub(super) struct Run<'p, 'a, 'b> {
    pub(super) sampler: &'p Sampler<'a, 'b>,
    pub(super) model: &'b Model<'a>,
    pub(super) strategy: PlacementStrategy,
    pub(super) chooser: &'p mut Chooser,
}

/// The removals that are accepted or fail in one round.
#[derive(Debug, Default)]
struct RoundRemovals {
    accepted: Vec<CandidateId>,
    failed: Vec<CandidateId>,
    /// The PDBs that were asked for an allowed disruption.
    budgets: Vec<BudgetId>,
}

impl RoundRemovals {
    fn is_empty(&self) -> bool {
        self.accepted.is_empty() && self.failed.is_empty()
    }
}

impl<'p, 'a, 'b> Run<'p, 'a, 'b> {
    pub(super) fn new(
        sampler: &'p Sampler<'a, 'b>,
        strategy: PlacementStrategy,
        chooser: &'p mut Chooser,
    ) -> Self {
        Self { model: sampler.model, sampler, strategy, chooser }
    }

    /// Runs the simulation from `state` to the end of the drain.
    pub(super) fn drain(&mut self, mut state: RunState<'a>) -> RunState<'a> {
        while state.drain_position < self.model.nodes.len() && !self.chooser.is_abandoned() {
            let outcome = match self.model.is_node_refused(state.drain_position) {
                true => DrainOutcome::Refused,
                false => self.drain_node(&mut state),
            };
            self.finish_node(&mut state, outcome);
        }
        state
    }

    /// Simulates kubectl's eviction rounds on the current node.
    fn drain_node(&mut self, state: &mut RunState<'a>) -> DrainOutcome {
        loop {
            let removals = match self.model.flags.disable_eviction {
                true => self.simulate_deletions(state),
                false => self.simulate_evictions(state),
            };
            if removals.is_empty() {
                if self.schedule_pending_before_retry(state) || self.wait_for_budgets(state) {
                    continue;
                }
                let moved = self.operator_removals(state);
                if !moved.is_empty() {
                    state.unblocked_by_operator.extend(&moved.accepted);
                    self.run_round(state, moved);
                    continue;
                }
                return match self.node_outcome(state) {
                    DrainOutcome::Finishes
                        if self.may_time_out(state) && self.chooser.pick_bool() =>
                    {
                        DrainOutcome::Fails
                    }
                    outcome => outcome,
                };
            }
            // kubectl retries the remaining pods after a delay, which may exceed `--timeout`.
            let late = self
                .model
                .flags
                .timeout
                .is_some_and(|timeout| EVICTION_RETRY_DELAY * state.round >= timeout);
            if late && self.chooser.pick_bool() {
                return DrainOutcome::Fails;
            }
            self.run_round(state, removals);
        }
    }

    /// Schedules the pods that were already Pending, as may happen before kubectl's first retry.
    /// Returns whether any was placed, and leaves `state` unchanged otherwise.
    fn schedule_pending_before_retry(&mut self, state: &mut RunState<'a>) -> bool {
        if state.round > 0 || self.model.waiting.is_empty() {
            return false;
        }
        let mut later = state.clone();
        later.round = 1;
        self.settle(&mut later);
        let any_placed = later.count_placed() > state.count_placed();
        if any_placed {
            *state = later;
        }
        any_placed
    }

    /// Returns whether `--timeout` may expire before the last round's pods are gone, given that
    /// they may use their full grace period.
    fn may_time_out(&self, state: &RunState<'a>) -> bool {
        let graces = self
            .pods_to_remove(state)
            .map(|index| self.model.flags.effective_grace_period(self.model.candidates[index].pod));
        let (Some(timeout), Some(longest)) = (self.model.flags.timeout, graces.max()) else {
            return false;
        };
        longest + EVICTION_RETRY_DELAY * state.round.saturating_sub(1) >= timeout
            && !longest.is_zero()
    }

    fn finish_node(&self, state: &mut RunState<'a>, outcome: DrainOutcome) {
        state.node_outcomes.push(outcome);
        state.round = 0;
        // Without a timeout, kubectl never reaches the next node.
        let over = outcome == DrainOutcome::Hangs && self.model.flags.timeout.is_none();
        state.drain_position = if over { self.model.nodes.len() } else { state.drain_position + 1 };
        for replacement in state.replacements.iter_mut() {
            replacement.certainly_ready = false;
        }
    }

    /// Returns the outcome for the current node once no more removals are accepted.
    fn node_outcome(&self, state: &RunState<'a>) -> DrainOutcome {
        let failed = self
            .pods_to_remove(state)
            .any(|index| matches!(state.fates[index], PodFate::Failed(_)));
        let mut candidates = self.model.candidates_at(state.drain_position);
        if candidates.any(|other| self.model.is_awaited(&self.model.candidates[other])) {
            return DrainOutcome::Hangs;
        }
        // With plain deletes, kubectl returns on the first error without waiting.
        let waits = !(failed && self.model.flags.disable_eviction)
            && self.pods_to_remove(state).any(|index| self.kubectl_waits_for(state, index));
        match (waits, failed) {
            (true, _) => DrainOutcome::Hangs,
            (false, true) => DrainOutcome::Fails,
            (false, false) => DrainOutcome::Finishes,
        }
    }

    /// Returns whether kubectl waits for the pod until the timeout, or forever if there is none. It
    /// skips a stuck pod once `--skip-wait-for-delete-timeout` has passed since the pod should have
    /// ended (`k8s.io/kubectl/pkg/drain/drain.go`, waitForDelete).
    fn kubectl_waits_for(&self, state: &RunState<'a>, index: CandidateId) -> bool {
        let flags = &self.model.flags;
        let skip =
            Duration::from_secs(u64::try_from(flags.skip_wait_for_delete_timeout).unwrap_or(0));
        let end = flags.effective_grace_period(self.model.candidates[index].pod)
            + skip
            + EVICTION_RETRY_DELAY * state.round.saturating_sub(1);
        match state.fates[index] {
            PodFate::InPlace => true,
            PodFate::Terminating(_) => {
                skip.is_zero() || flags.timeout.is_some_and(|timeout| end >= timeout)
            }
            PodFate::Gone(_) | PodFate::Failed(_) => false,
        }
    }

    /// Returns the pods that kubectl removes from the current node.
    fn pods_to_remove(
        &self,
        state: &RunState<'a>,
    ) -> impl Iterator<Item = CandidateId> + use<'a, 'b> {
        let (position, model) = (state.drain_position, self.model);
        let on_node = model.candidates_at(position);
        on_node.filter(move |index| model.is_removal_requested(&model.candidates[*index]))
    }

    /// Simulates plain deletes, which are sent one at a time and stop at the first error.
    fn simulate_deletions(&self, state: &RunState<'a>) -> RoundRemovals {
        let mut removals = RoundRemovals::default();
        if self.pods_to_remove(state).any(|index| matches!(state.fates[index], PodFate::Failed(_)))
        {
            return removals;
        }
        for index in
            self.pods_to_remove(state).filter(|index| state.fates[*index] == PodFate::InPlace)
        {
            if !state.admits(self.model, &self.model.candidates[index].removal.eviction) {
                removals.failed.push(index);
                break;
            }
            removals.accepted.push(index);
        }
        removals
    }

    /// Returns the pods that their operators unblock after a rejected eviction. Called only when
    /// nothing else makes progress.
    fn operator_removals(&self, state: &RunState<'a>) -> RoundRemovals {
        let waiting =
            self.pods_to_remove(state).filter(|index| state.fates[*index] == PodFate::InPlace);
        RoundRemovals {
            accepted: match self.model.flags.disable_eviction {
                true => Vec::new(),
                false => waiting.filter(|index| self.operator_unblocks(state, *index)).collect(),
            },
            ..RoundRemovals::default()
        }
    }

    /// Returns whether the pod's operator unblocks it after a rejected eviction.
    fn operator_unblocks(&self, state: &RunState<'a>, index: CandidateId) -> bool {
        let candidate = &self.model.candidates[index];
        let mut budgets = candidate.budgets.iter().map(|budget| &self.model.budgets[*budget]);
        budgets.any(|budget| budget.operator_unblocks)
            // An operator that has seen the eviction moves the pod, even if a PDB rejected it.
            || candidate.removal.operator_webhook.is_some()
            || candidate.removal.denied.is_some_and(Denial::is_retried) && !state.operators_deny
    }

    /// Returns the evictions that the API server accepts or fails in this state.
    fn simulate_evictions(&mut self, state: &RunState<'a>) -> RoundRemovals {
        let mut removals = RoundRemovals::default();
        let mut by_budget: BTreeMap<BudgetId, Vec<CandidateId>> = BTreeMap::new();
        for index in
            self.pods_to_remove(state).filter(|index| state.fates[*index] == PodFate::InPlace)
        {
            let candidate = &self.model.candidates[index];
            let operator_retried =
                candidate.removal.operator_webhook.map(|(_, webhook)| webhook.is_retried());
            if operator_retried == Some(false) && state.operators_deny
                || candidate.removal.denied.is_some_and(|denied| !denied.is_retried())
                || !state.admits(self.model, &candidate.removal.eviction)
            {
                removals.failed.push(index);
                continue;
            }
            // kubectl keeps retrying these rejections, so the pod neither leaves nor fails.
            if operator_retried == Some(true)
                || candidate.removal.denied.is_some()
                || state.is_rejected_by_eviction_webhook(self.model, index)
            {
                continue;
            }
            if self.model.ignores_budgets(candidate) {
                removals.accepted.push(index);
                continue;
            }
            match self.response_of_budgets(state, candidate) {
                EvictionResponse::Accepted => removals.accepted.push(index),
                EvictionResponse::AcceptedUsingBudget => {
                    by_budget.entry(candidate.budgets[0]).or_default().push(index)
                }
                EvictionResponse::TooManyRequests => {}
                EvictionResponse::Forbidden | EvictionResponse::Overlap => {
                    removals.failed.push(index)
                }
            }
        }
        for (budget, pods) in by_budget {
            let allowed = usize::try_from(state.allowances[budget].allowed).unwrap_or(0);
            removals.accepted.extend(self.choose_evicted(&pods, allowed));
            removals.budgets.push(budget);
        }
        removals
    }

    fn response_of_budgets(
        &self,
        state: &RunState<'a>,
        candidate: &Candidate<'a>,
    ) -> EvictionResponse {
        let budgets: Vec<_> = candidate
            .budgets
            .iter()
            .map(|budget| (self.model.budgets[*budget].budget, state.allowances[*budget]))
            .collect();
        eviction::respond(state.is_candidate_ready(candidate), &budgets)
    }

    /// Chooses which `allowed` of a PDB's pods are evicted first. Equivalent pods are grouped, so
    /// that swapping them does not count as a different choice.
    fn choose_evicted(&mut self, pods: &[CandidateId], allowed: usize) -> Vec<CandidateId> {
        if pods.len() <= allowed {
            return pods.to_vec();
        }
        let mut groups: BTreeMap<_, Vec<CandidateId>> = BTreeMap::new();
        for index in pods {
            let candidate = &self.model.candidates[*index];
            // A lease holder is not equivalent to its siblings. The node's own lease, if it was
            // read, is common to all of them.
            let leases =
                self.model.baseline.leases_possibly_held_by(std::iter::once(candidate.pod));
            let leases: Vec<_> =
                leases.map(|lease| (&lease.metadata.namespace, &lease.metadata.name)).collect();
            groups
                .entry((
                    candidate.controller,
                    candidate.pod.is_ready(),
                    candidate.deletion_blockers.len(),
                    leases.len(),
                    leases,
                ))
                .or_default()
                .push(*index);
        }
        let mut groups: Vec<Vec<CandidateId>> = groups.into_values().collect();
        let mut chosen = Vec::new();
        while chosen.len() < allowed {
            // Only move forward through the groups, so that no subset is chosen twice, and only as
            // far as enough pods remain.
            let left = |from: usize| groups[from..].iter().map(Vec::len).sum::<usize>();
            let enough =
                (0..groups.len()).take_while(|from| left(*from) >= allowed - chosen.len()).count();
            groups.drain(..self.chooser.pick(enough));
            chosen.extend(groups[0].pop());
            groups.retain(|group| !group.is_empty());
        }
        chosen
    }

    /// Marks replacements from earlier nodes as certainly Ready, as many as the PDB needed in order
    /// to accept these evictions.
    fn mark_certainly_ready(
        &self,
        state: &mut RunState<'a>,
        budget: BudgetId,
        accepted: &[CandidateId],
    ) {
        let entry = &self.model.budgets[budget];
        let workloads = entry.controllers.iter().map(|it| self.model.controllers[*it].workload);
        let pods = workloads.flat_map(|it| state.replacements.of_workload(it));
        let unsure = pods.filter(|(_, replacement)| {
            !replacement.certainly_ready
                && entry.controllers.contains(&replacement.controller)
                && state.is_ready(self.model, replacement)
        });
        let unsure = BTreeSet::from_iter(unsure.map(|(id, _)| id));
        let evicted = accepted
            .iter()
            .filter(|index| self.model.candidates[**index].budgets.contains(&budget));
        let needed = saturating_i64(evicted.count())
            - (state.allowances[budget].allowed - saturating_i64(unsure.len()));
        for index in unsure.into_iter().take(usize::try_from(needed).unwrap_or(0)) {
            state.replacements[index].certainly_ready = true;
        }
    }

    /// Returns the new workers that may not exist yet when these PDBs allow an eviction. They do exist
    /// if an earlier round has already waited for their leader.
    fn overlooked_replacements(
        &self,
        state: &RunState<'a>,
        budgets: &[BudgetId],
    ) -> Vec<ReplacementId> {
        let replacement_of = |old: &CandidateId| {
            state.replacements.with_ids().find(|(_, new)| new.replaces == Some(*old))
        };
        let workers = budgets.iter().flat_map(|id| &self.model.budgets[*id].overlooked);
        let recent = workers.filter(|worker| {
            let peers = self.model.candidates[**worker].restarts.iter();
            !peers.filter_map(replacement_of).any(|(_, peer)| peer.certainly_ready)
        });
        recent.filter_map(replacement_of).map(|(id, _)| id).collect()
    }

    /// Applies one round of removals and lets the cluster settle.
    fn run_round(&mut self, state: &mut RunState<'a>, mut removals: RoundRemovals) {
        state.round += 1;
        let overlooked = self.overlooked_replacements(state, &removals.budgets);
        // If a PDB allows another eviction on the same node, it has seen the earlier replacements
        // become Ready.
        if state.round == 1 {
            for budget in &removals.budgets {
                self.mark_certainly_ready(state, *budget, &removals.accepted);
            }
        } else {
            let mut guarded = IdVec::filled(false, self.model.controllers.len());
            let budgets = removals.budgets.iter().map(|budget| &self.model.budgets[*budget]);
            budgets.flat_map(|budget| &budget.controllers).for_each(|it| guarded[*it] = true);
            for replacement in state.replacements.iter_mut() {
                replacement.certainly_ready |= guarded[replacement.controller];
            }
        }
        for id in overlooked {
            state.replacements[id].certainly_ready = false;
        }
        self.fail_late_removals(state, &mut removals);
        for index in &removals.failed {
            state.fates[*index] = PodFate::Failed(state.round);
        }
        let delayed = self.choose_delayed_evictions(&mut removals);
        let accepted = &removals.accepted;
        // In an unlucky run all pods are evicted together, and the target is scheduled last.
        let unlucky = matches!(self.strategy, PlacementStrategy::WorstTieBreak(_));
        let pace_matters = !unlucky
            && self.eviction_pace_matters(accepted)
            && !self.all_replacements_fit_at_once(state, accepted);
        let one_after_another = pace_matters && self.chooser.pick_bool();
        for index in accepted {
            state.evict(self.model, *index);
            // Controllers and the scheduler replace this pod before the next eviction.
            while one_after_another
                && (state.create_replacements(self.model) | self.schedule(state))
            {}
        }
        if let Some(delayed) = delayed {
            self.finish_delayed_evictions(state, delayed);
        }
        state.record_minimums(self.model);
        self.settle(state);
    }

    /// Returns whether the drain is order-independent and every replacement finds a node even if
    /// all pods are evicted before the first is replaced.
    fn all_replacements_fit_at_once(
        &mut self,
        state: &RunState<'a>,
        accepted: &[CandidateId],
    ) -> bool {
        if !self.sampler.order_independent {
            return false;
        }
        let mut later = state.clone();
        for index in accepted {
            later.evict(self.model, *index);
        }
        self.settle(&mut later);
        later.count_placed() == later.replacements.len()
    }

    /// Returns whether it matters if a replacement is placed before the next pod is evicted. A
    /// topology spread constraint counts pods until they are evicted
    /// (`pkg/scheduler/framework/plugins/podtopologyspread/common.go`, countPodsMatchSelector), so
    /// an emptied domain may then become the minimum.
    fn eviction_pace_matters(&self, accepted: &[CandidateId]) -> bool {
        accepted.iter().any(|evicted| {
            let template = self.model.controller_of(*evicted).and_then(|it| it.template);
            let template = template.filter(|it| !it.spec.topology_spread_constraints.is_empty());
            template.is_some_and(|template| {
                let mut others = accepted.iter().filter(|other| *other != evicted);
                others.any(|other| {
                    counted_by_spread(
                        &IncomingPod::from_pod(self.model.candidates[*other].pod),
                        &template,
                    )
                })
            })
        })
    }

    /// Runs to a fixpoint: pods terminate, and replacements are created, scheduled and become
    /// Ready.
    pub(super) fn settle(&mut self, state: &mut RunState<'a>) {
        loop {
            // Terminating pods still occupy their nodes when controllers and the scheduler first
            // act.
            let created = state.create_replacements(self.model);
            if self.schedule(state) {
                continue;
            }
            state.mark_not_requeued(self.model);
            let moved =
                state.delete_unblocked_pods(self.model) | state.publish_statuses(self.model);
            if !created && !moved {
                break;
            }
        }
        state.recompute_budgets(self.model);
    }
}
