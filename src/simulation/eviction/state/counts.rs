//! Counts Ready pods and endpoints, and recomputes what each PDB allows.

use crate::document::gap::GapClass;
use crate::kubernetes::disruption::BudgetPod;
use crate::kubernetes::eviction::{self, Allowance};

use super::super::ids::{BackendId, BudgetId, IdVec, WorkloadId};
use super::super::model::{Budget, Model, Workload, saturating_i64, to_budget_pod};
use super::{MinCount, PodFate, ReplacementStage, RunState, SimulatedPod};

/// The numbers of a PDB's pods in each stage. Its status changes only together with them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct BudgetProgress {
    terminating: usize,
    gone: usize,
    created: usize,
    ready: usize,
}

impl<'a> RunState<'a> {
    pub(super) fn count_ready_replacements(
        &self,
        model: &Model<'a>,
        only_certain: bool,
        belongs: impl Fn(&SimulatedPod) -> bool,
    ) -> i64 {
        saturating_i64(
            self.replacements
                .iter()
                .filter(|replacement| {
                    belongs(replacement)
                        && (replacement.certainly_ready || !only_certain)
                        && self.is_ready(model, replacement)
                })
                .count(),
        )
    }

    /// Returns two Ready counts per workload: one with all Ready replacements, and one with only
    /// those that were certainly Ready in time.
    pub(super) fn ready_by_workload(&self, model: &Model<'a>) -> IdVec<WorkloadId, (i64, i64)> {
        let counts_starting =
            |workload: &Workload<'_>| self.have_pods_started || workload.is_only_starting();
        let mut ready = model.workloads.map(|workload| {
            let staying = workload.count_staying(counts_starting(workload));
            (staying, staying)
        });
        for (candidate, fate) in model.candidates.iter().zip(&self.fates) {
            if let Some(workload) = candidate.workload.filter(|_| fate.is_in_place())
                && candidate.readiness.is_up(counts_starting(&model.workloads[workload]))
                && !candidate.pod.metadata.is_terminating()
            {
                ready[workload].0 += 1;
                ready[workload].1 += 1;
            }
        }
        for replacement in
            self.replacements.iter().filter(|replacement| self.is_ready(model, replacement))
        {
            let workload = &mut ready[model.controllers[replacement.controller].workload];
            workload.0 += 1;
            workload.1 += i64::from(replacement.certainly_ready);
        }
        for (workload, entry) in
            model.workloads.with_ids().filter(|(_, workload)| workload.has_groups)
        {
            let count = |only_certain: bool| {
                self.count_serving(model, workload, counts_starting(entry), |new| {
                    self.is_ready(model, new) && (new.certainly_ready || !only_certain)
                })
            };
            ready[workload] = count(false).zip(count(true)).unwrap_or(ready[workload]);
        }
        ready
    }

    /// Counts the pods that serve in a workload with groups, or returns `None` if it has none. A
    /// lost pod is back if `is_back` holds for its replacement.
    pub(crate) fn count_serving(
        &self,
        model: &Model<'a>,
        workload: WorkloadId,
        counts_starting: bool,
        is_back: impl Fn(&SimulatedPod) -> bool,
    ) -> Option<i64> {
        model.count_serving(workload, counts_starting, |id| {
            let candidate = &model.candidates[id];
            // The pods of a failed node stop serving before they are deleted.
            let has_failed = model.failure.is_some() && !candidate.is_victim;
            if self.fates[id].is_in_place() && !has_failed {
                return candidate.readiness.is_up(counts_starting);
            }
            let mut replacements =
                candidate.workload.iter().flat_map(|own| self.replacements.of_workload(*own));
            replacements.any(|(_, new)| new.replaces == Some(id) && is_back(new))
        })
    }

    /// Returns the number of endpoints of a backend. With `only_certain`, replacements count only
    /// if they were certainly Ready in time.
    pub(crate) fn count_endpoints(
        &self,
        model: &Model<'a>,
        backend: BackendId,
        only_certain: bool,
    ) -> i64 {
        let entry = &model.backends[backend];
        let in_place =
            entry.candidates.iter().filter(|candidate| self.is_in_place(**candidate)).count();
        saturating_i64(entry.others.len() + in_place)
            + self.count_ready_replacements(model, only_certain, |replacement| {
                entry.controllers.contains(&replacement.controller) && replacement.in_endpoints
            })
    }

    /// Recomputes the status of each PDB, as the disruption controller does.
    pub(crate) fn recompute_budgets(&mut self, model: &Model<'a>) {
        let replacements = |budget: &'_ Budget<'a>| {
            let controllers = budget.controllers.iter();
            Vec::from_iter(controllers.flat_map(|it| self.replacements_by(model, *it)))
        };
        let progress = model.budgets.map(|budget| self.progress_of(model, budget));
        let allowances = model.budgets.with_ids().map(|(index, budget)| {
            // Otherwise it also matters which pods are Ready, and not only how many.
            let counts_suffice = model.waiting.is_empty()
                && budget.starting.is_empty()
                && budget.budget.status.disrupted_pods.is_empty();
            match counts_suffice && self.budget_progress.get(index) == Some(&progress[index]) {
                true => self.allowances[index],
                false => self.compute_allowance(model, index, &replacements(budget)),
            }
        });
        self.allowances = allowances.collect();
        self.budget_progress = progress;
    }

    fn progress_of(&self, model: &Model<'a>, budget: &Budget<'a>) -> BudgetProgress {
        let mut progress = BudgetProgress::default();
        for candidate in &budget.candidates {
            progress.terminating += usize::from(self.fates[*candidate].is_terminating());
            progress.gone += usize::from(matches!(self.fates[*candidate], PodFate::Gone(_)));
        }
        for controller in &budget.controllers {
            for replacement in self.replacements_by(model, *controller) {
                progress.created +=
                    usize::from(replacement.progress != ReplacementStage::NotCreated);
                progress.ready += usize::from(self.is_ready(model, replacement));
            }
        }
        progress
    }

    /// Returns whether a pod that only this PDB selects has been evicted.
    pub(super) fn lost_exclusive_pod(&self, model: &Model<'a>, budget: BudgetId) -> bool {
        model.budgets[budget].candidates.iter().any(|candidate| {
            model.candidates[*candidate].budgets.len() == 1 && !self.fates[*candidate].is_in_place()
        })
    }

    /// Estimates the allowance of a PDB that was not read, or whose status cannot be recomputed.
    fn allowance_without_status(
        &self,
        model: &Model<'a>,
        budget: &Budget<'a>,
        replacements: &[&SimulatedPod],
    ) -> Allowance {
        let missing = budget.candidates.iter().filter(|candidate| !self.is_in_place(**candidate));
        let missing = saturating_i64(missing.count());
        let recovered = replacements.iter().filter(|replacement| {
            replacement.replaces.is_some() && self.is_ready(model, replacement)
        });
        let recovered = saturating_i64(recovered.count());
        if budget.unread {
            // Depending on the assumption, allow one missing pod at a time or none at all.
            let allowed = i64::from(model.assumptions.one_at_a_time() && missing <= recovered);
            return Allowance { allowed, ..Allowance::default() };
        }
        let recovered = if model.assumptions.is_worst(GapClass::Budgets) { 0 } else { recovered };
        let allowed = budget.initial.allowed - missing + recovered;
        Allowance { allowed: allowed.clamp(0, budget.initial.allowed.max(0)), ..budget.initial }
    }

    /// Computes a PDB's allowance, given the replacements that it selects.
    fn compute_allowance(
        &self,
        model: &Model<'a>,
        index: BudgetId,
        replacements: &[&SimulatedPod],
    ) -> Allowance {
        let budget = &model.budgets[index];
        if budget.unread || budget.missing_for_status.is_some() {
            return self.allowance_without_status(model, budget, replacements);
        }
        // The controller may not resync this PDB until a pod changes that only it selects.
        if budget.may_stay_stale && !budget.initial.stale && !self.lost_exclusive_pod(model, index)
        {
            return budget.initial;
        }
        let mut pods = budget.others.clone();
        if self.have_pods_started {
            for pod in &mut pods {
                pod.healthy |= budget.starting.iter().any(|it| it.metadata.name == pod.name);
            }
        }
        for candidate in &budget.candidates {
            let entry = &model.candidates[*candidate];
            let mut pod = to_budget_pod(entry.pod);
            pod.healthy = entry.readiness.is_up(self.have_pods_started)
                && !entry.pod.metadata.is_terminating();
            match self.fates[*candidate] {
                PodFate::Gone(_) => {}
                PodFate::Terminating(_) => pods.push(BudgetPod { healthy: false, ..pod }),
                PodFate::InPlace | PodFate::Failed(_) => pods.push(pod),
            }
        }
        // A pod in `status.disruptedPods` counts as healthy again after two minutes if it has not
        // been deleted (`buildDisruptedPodMap`).
        if !self.third_parties_cooperate {
            for pod in &mut pods {
                pod.healthy &= !budget.budget.status.disrupted_pods.contains_key(pod.name);
            }
        }
        let created = replacements.iter().filter_map(|replacement| {
            Some((*replacement, model.candidates[replacement.replaces?].pod))
        });
        let others: &[SimulatedPod] =
            if model.waiting.is_empty() { &[] } else { &self.replacements };
        let previously_pending = others
            .iter()
            .filter_map(|replacement| Some((replacement, model.waiting[replacement.waiting?].pod)));
        let previously_pending =
            previously_pending.filter(|(_, pod)| eviction::selects(budget.budget, pod));
        for (replacement, pod) in created
            .chain(previously_pending)
            .filter(|(replacement, _)| replacement.progress != ReplacementStage::NotCreated)
        {
            pods.push(BudgetPod {
                healthy: self.is_ready(model, replacement),
                ..to_budget_pod(pod)
            });
        }
        model.compute_allowance(budget, &pods)
    }

    /// Updates the minimum Ready and endpoint counts with the current ones.
    pub(crate) fn record_minimums(&mut self, model: &Model<'a>) {
        // Between drains that run in parallel, only a PDB gives a replacement time to become Ready.
        let at_best = |all, certain| if model.flags.in_parallel { certain } else { all };
        let ready = self.ready_by_workload(model);
        for (low, (all, certain)) in self.workload_lows.iter_mut().zip(ready.iter()) {
            update_minimum(low, at_best(*all, *certain), *certain);
        }
        for (index, entry) in model.backends.with_ids() {
            let in_place =
                entry.candidates.iter().filter(|candidate| self.is_in_place(**candidate)).count();
            let (mut all, mut certain) = (0, 0);
            for new in entry.controllers.iter().flat_map(|it| self.replacements_by(model, *it)) {
                if new.in_endpoints && self.is_ready(model, new) {
                    all += 1;
                    certain += i64::from(new.certainly_ready);
                }
            }
            let stay = saturating_i64(entry.others.len() + in_place);
            update_minimum(
                &mut self.backend_lows[index],
                stay + at_best(all, certain),
                stay + certain,
            );
        }
    }
}

pub(super) fn update_minimum(low: &mut MinCount, certain: i64, possible: i64) {
    low.certain = low.certain.min(certain);
    low.possible = low.possible.min(possible);
}
