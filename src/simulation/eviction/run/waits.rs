//! Lets time pass while PDBs reject the evictions, which kubectl retries every five seconds.
//!
//! A starting pod becomes Ready. Later, the pods of an unreachable node are deleted, and their
//! ReplicaSets replace them (`pkg/controller/tainteviction/taint_eviction.go`). Neither changes a
//! run unless it lets an eviction through, so a drain that hangs is described as it is now.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::kubernetes::eviction::EvictionResponse;
use crate::kubernetes::patience;
use crate::simulation::eviction::ids::BudgetId;
use crate::simulation::eviction::state::{PodFate, RunState, Wait, WaitCause};

use super::Run;

impl<'a> Run<'_, 'a, '_> {
    /// Returns whether a PDB allows another eviction after a wait, and then advances `state` to that.
    pub(super) fn wait_for_budgets(&mut self, state: &mut RunState<'a>) -> bool {
        let blocking = self.blocking_budgets(state);
        let may_change = |id: &BudgetId| {
            let budget = &self.model.budgets[*id];
            !budget.starting.is_empty() || !budget.stranded.is_empty()
        };
        if !blocking.iter().any(may_change) {
            return false;
        }

        let mut later = state.clone();
        later.have_pods_started = true;
        later.recompute_budgets(self.model);
        let mut cause = WaitCause::StartingPod;
        if self.blocking_budgets(&later) == blocking {
            self.end_tolerations(&mut later, &blocking);
            cause = WaitCause::Toleration;
        }

        let still_blocking = self.blocking_budgets(&later);
        let mut has_ended = false;
        for budget in blocking.difference(&still_blocking) {
            let wait = self.wait(*budget, cause);
            state.waits.insert(*budget, wait);
            has_ended |= !wait.is_too_long;
        }
        if has_ended {
            later.waits = std::mem::take(&mut state.waits);
            *state = later;
        }
        has_ended
    }

    /// Returns the PDBs that reject the eviction of all their pods on the current node.
    fn blocking_budgets(&self, state: &RunState<'a>) -> BTreeSet<BudgetId> {
        let (mut rejecting, mut accepting) = (BTreeSet::new(), BTreeSet::new());
        for id in self.pods_to_remove(state).filter(|id| state.fates[*id] == PodFate::InPlace) {
            let candidate = &self.model.candidates[id];
            if self.model.flags.disable_eviction || self.model.ignores_budgets(candidate) {
                continue;
            }
            match self.response_of_budgets(state, candidate) {
                EvictionResponse::TooManyRequests => rejecting.extend(&candidate.budgets),
                _ => accepting.extend(&candidate.budgets),
            }
        }
        &rejecting - &accepting
    }

    fn end_tolerations(&mut self, state: &mut RunState<'a>, budgets: &BTreeSet<BudgetId>) {
        let model = self.model;
        state.round = state.round.max(1);
        for (pod, _) in budgets.iter().flat_map(|id| &model.budgets[*id].stranded) {
            match model.candidate_of(pod) {
                Some(id) if state.fates[id] == PodFate::InPlace => state.evict(model, id),
                Some(_) => {}
                // The next simulation has it as a candidate.
                None => {
                    let (namespace, name) = pod.key();
                    self.sampler
                        .victims
                        .borrow_mut()
                        .insert((namespace.to_owned(), name.to_owned()));
                }
            }
        }
        self.settle(state);
    }

    fn wait(&mut self, id: BudgetId, cause: WaitCause) -> Wait {
        let (model, budget) = (self.model, &self.model.budgets[id]);
        let seconds = match cause {
            WaitCause::StartingPod => {
                let pods = budget.starting.iter();
                pods.filter_map(|pod| patience::seconds_until_ready(model.snapshot, pod)).max()
            }
            WaitCause::Toleration => {
                let workloads = budget.controllers.iter().map(|id| model.workload_of(*id));
                let start = workloads.filter_map(|it| model.startup_of(it)).map(|it| it.max).max();
                let end = budget.stranded.iter().map(|(_, seconds)| *seconds).max();
                end.map(|end| end.saturating_add(start.unwrap_or(0)))
            }
        };
        let seconds = seconds.unwrap_or(0);
        let is_too_long = model
            .flags
            .timeout
            .is_some_and(|timeout| timeout < Duration::from_secs(seconds.into()));
        // A pod may start more quickly than its peers did.
        let is_too_long =
            is_too_long && (cause == WaitCause::Toleration || self.chooser.pick_bool());
        Wait { cause, seconds, is_too_long }
    }
}
