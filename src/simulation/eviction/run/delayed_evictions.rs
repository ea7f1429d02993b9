//! Evictions that the API server decides only after a replacement has preempted a pod.
//!
//! The scheduler spares pods whose PDB allows no disruption at that moment
//! (`pkg/scheduler/framework/plugins/defaultpreemption`, filterPodsWithPDBViolation). Concurrent
//! evictions under one PDB conflict on its status, and all but the first are retried after half a
//! second (`pkg/registry/core/pod/storage/eviction.go`, EvictionsRetry). A replacement is scheduled
//! much sooner. Its victim then uses up a disruption that the delayed eviction needed.

use crate::simulation::eviction::ids::{BudgetId, CandidateId};
use crate::simulation::eviction::state::RunState;

use super::{RoundRemovals, Run};

/// The evictions of a round that are decided before the scheduler acts.
#[derive(Clone, Copy)]
enum EarlyEvictions {
    /// The first one of each PDB, which is the usual order.
    First,
    /// Any number for each PDB.
    Any,
}

/// The delayed evictions of each PDB.
pub(super) type DelayedEvictions = Vec<(BudgetId, Vec<CandidateId>)>;

impl<'a> Run<'_, 'a, '_> {
    /// Takes the delayed evictions out of a round. Returns `None` if the scheduler sees the PDBs as
    /// they were before the round.
    pub(super) fn choose_delayed_evictions(
        &mut self,
        removals: &mut RoundRemovals,
    ) -> Option<DelayedEvictions> {
        let model = self.model;
        if removals.budgets.is_empty() || !model.candidates.iter().any(|it| it.is_victim) {
            return None;
        }
        let early =
            [None, Some(EarlyEvictions::First), Some(EarlyEvictions::Any)][self.chooser.pick(3)]?;
        let mut delayed = DelayedEvictions::new();
        for budget in &removals.budgets {
            let pods = removals.accepted.iter().copied().filter(|id| {
                let candidate = &model.candidates[*id];
                candidate.budgets == [*budget]
                    && candidate.pod.is_ready()
                    && !model.ignores_budgets(candidate)
            });
            let pods = Vec::from_iter(pods);
            let count = match early {
                EarlyEvictions::First => 1,
                EarlyEvictions::Any => self.chooser.pick(pods.len() + 1),
            };
            let late = Vec::from_iter(pods.into_iter().skip(count));
            removals.accepted.retain(|id| !late.contains(id));
            delayed.push((*budget, late));
        }
        Some(delayed)
    }

    /// Schedules the replacements so far, and then evicts the delayed pods that their PDBs still
    /// allow. kubectl retries the others in the next round.
    pub(super) fn finish_delayed_evictions(
        &mut self,
        state: &mut RunState<'a>,
        delayed: DelayedEvictions,
    ) {
        state.recompute_budgets(self.model);
        state.create_replacements(self.model);
        self.schedule(state);
        state.recompute_budgets(self.model);
        for (budget, pods) in delayed {
            let allowed = usize::try_from(state.allowances[budget].allowed).unwrap_or(0);
            pods.into_iter().take(allowed).for_each(|pod| state.evict(self.model, pod));
        }
    }
}
