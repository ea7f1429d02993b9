//! Handles all outages of a large drain in a batch, so that the number of simulations does not grow
//! with the number of workloads.

use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use super::{Goal, MAX_RETRIES, Score, Search, score};
use crate::document::downtime::OutageLength;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::change::{Change, with_change};
use crate::remediation::plans::leaves_other_workloads_pending;
use crate::remediation::problem::Outage;

impl Search<'_> {
    /// Adds a pod to each workload that goes down, if necessary after a change that frees capacity.
    pub(super) fn solve_outages_together(&mut self, changes: Vec<Change>) -> Vec<Change> {
        let mut best = self.with_extra_pods(changes.clone());
        for option in self.capacity_changes().into_iter().take(MAX_RETRIES) {
            if !self
                .remaining_outages(&best)
                .iter()
                .any(|outage| self.capacity_may_reduce_outage(outage))
            {
                break;
            }
            let next = self.with_extra_pods(with_change(&changes, option));
            best = self.pick_better_changes(best, next);
            if self.is_budget_exhausted() {
                break;
            }
        }
        best
    }

    /// Returns the restarts and scale-ups that prevent outages, without any other change.
    pub(crate) fn extra_pod_changes(&mut self) -> Vec<Change> {
        (self.quick, self.only_extra_pods) = (true, true);
        let mut changes = self.with_extra_pods(Vec::new());
        // The batch gives up on all workloads if one of them causes a regression.
        if !self.large {
            changes = self.solve_greedily(changes, Goal::LeastDowntime);
        }
        self.quick = false;
        changes
    }

    /// Returns whether more capacity could shorten or prevent the outage. A workload that cannot
    /// run an extra pod is down until its replacement is Ready, regardless of capacity.
    fn capacity_may_reduce_outage(&self, (workload, length): &Outage) -> bool {
        *length > OutageLength::UntilReplaced
            || self.is_possible_ignoring_capacity(&self.extra_pod_change(workload, &[]))
    }

    /// Returns the least disruptive change that gives the workload a pod on another node.
    fn extra_pod_change(&self, workload: &WorkloadKey, changes: &[Change]) -> Change {
        let restart =
            self.restart_change(workload).filter(|_| !changes.contains(&Change::OneByOne));
        restart.unwrap_or_else(|| Change::Scale(workload.clone(), 1))
    }

    /// Returns `changes` plus an extra pod for each workload whose outage that prevents.
    fn with_extra_pods(&mut self, changes: Vec<Change>) -> Vec<Change> {
        let before = self.remaining_outages(&changes);
        let open = before.iter().filter(|(workload, _)| !self.tolerated.contains(workload));
        let mut more =
            Vec::from_iter(open.map(|(workload, _)| self.extra_pod_change(workload, &changes)));
        more.retain(|new| !changes.iter().any(|known| new.supersedes(known)));
        let all = |more: &[Change]| {
            more.iter().cloned().fold(changes.clone(), |all, one| with_change(&all, one))
        };
        for _ in 0..MAX_RETRIES {
            let Err(refused) = self.clusters.build(&all(&more), 0, &Arena::new()) else { break };
            more.retain(|change| refused.iter().all(|(other, _)| other != change));
            self.impossible.extend(refused);
        }
        // The evicted pods need capacity too. If the whole batch does not fit, try a third of it.
        let harmless = |count: &usize| {
            *count == 0 || !self.changes_worsen_drain(&changes, &all(&more[..*count]))
        };
        let count = [more.len(), more.len() / 3].into_iter().find(harmless);
        more.truncate(count.unwrap_or(0));
        for (workload, _) in self.remaining_outages(&all(&more)).intersection(&before) {
            more.retain(|change| change.workload_gaining_pod() != Some(workload));
        }
        self.pick_better_changes(changes.clone(), all(&more))
    }

    /// Returns whether `further` leaves more pods stuck or Pending than `known`, or lengthens an
    /// outage. Uses the full simulation, because the quick one rarely detects this.
    fn changes_worsen_drain(&mut self, known: &[Change], further: &[Change]) -> bool {
        let Some(after) = self.evaluate(further) else { return true };
        if after.problems.is_solved() && after.problems.pending == 0 {
            return false;
        }
        let Some(before) = self.evaluate(known) else { return true };
        let lengths = BTreeMap::from_iter(before.problems.outages());
        let longer = |(workload, length): Outage| Some(&length) > lengths.get(&workload);
        after.problems.unfinished > before.problems.unfinished
            || leaves_other_workloads_pending(&before.document, &after, further)
            || after.problems.outages().any(longer)
    }

    /// Returns the outages that remain with these changes.
    fn remaining_outages(&mut self, changes: &[Change]) -> BTreeSet<Outage> {
        let evaluation = self.evaluate_in_current_mode(changes);
        evaluation.iter().flat_map(|evaluation| evaluation.problems.outages()).collect()
    }

    /// Returns the set of changes with the better score, preferring `known` on a tie.
    fn pick_better_changes(&mut self, known: Vec<Change>, new: Vec<Change>) -> Vec<Change> {
        match (self.score_for_downtime(&known), self.score_for_downtime(&new)) {
            (Some(old), Some(score)) if score < old => new,
            _ => known,
        }
    }

    /// Scores the changes for [`Goal::LeastDowntime`]. Returns `None` if one cannot be applied.
    fn score_for_downtime(&mut self, changes: &[Change]) -> Option<Score> {
        let evaluation = self.evaluate_in_current_mode(changes)?;
        Some(score(changes, &evaluation.problems, Goal::LeastDowntime))
    }
}
