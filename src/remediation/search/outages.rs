//! Avoids the outages of a large drain all at once, with a few simulations however many there are.

use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use super::{Goal, RETRIES, Search, score};
use crate::document::downtime::Length;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::change::{Change, with};
use crate::remediation::crowds_out;
use crate::remediation::problem::Outage;

impl Search<'_> {
    /// Scales up all workloads that go down, alone or after a change that makes room for them.
    pub(super) fn solve_outages_together(&mut self, changes: Vec<Change>) -> Vec<Change> {
        let mut best = self.scaled_up(changes.clone());
        for option in self.more_room().into_iter().take(RETRIES) {
            if !self.outages(&best).iter().any(|outage| self.room_may_help(outage)) {
                break;
            }
            let next = self.scaled_up(with(&changes, option));
            best = self.better(best, next);
            if self.exhausted() {
                break;
            }
        }
        best
    }

    /// One that may not run another replica is down for a moment however much room there is.
    fn room_may_help(&self, (workload, length): &Outage) -> bool {
        *length > Length::UntilReplaced || self.possible_with_room(&self.extra_pod(workload, &[]))
    }

    /// Returns the mildest change that gives the workload a pod on another node.
    fn extra_pod(&self, workload: &WorkloadKey, changes: &[Change]) -> Change {
        let restart = self.restart(workload).filter(|_| !changes.contains(&Change::OneByOne));
        restart.unwrap_or_else(|| Change::Scale(workload.clone(), 1))
    }

    /// The changes with another replica of each workload that this keeps up.
    fn scaled_up(&mut self, changes: Vec<Change>) -> Vec<Change> {
        let before = self.outages(&changes);
        let open = before.iter().filter(|(workload, _)| !self.tolerated.contains(workload));
        let mut more = Vec::from_iter(open.map(|(workload, _)| self.extra_pod(workload, &changes)));
        more.retain(|new| !changes.iter().any(|known| new.replaces(known)));
        let all = |more: &[Change]| {
            more.iter().cloned().fold(changes.clone(), |all, one| with(&all, one))
        };
        for _ in 0..RETRIES {
            let Err(refused) = self.clusters.with(&all(&more), 0, &Arena::new()) else { break };
            more.retain(|change| refused.iter().all(|(other, _)| other != change));
            self.impossible.extend(refused);
        }
        // The evicted pods need room, too: if all are too many, a third may fit.
        let harmless =
            |count: &usize| *count == 0 || !self.does_harm(&changes, &all(&more[..*count]));
        let count = [more.len(), more.len() / 3].into_iter().find(harmless);
        more.truncate(count.unwrap_or(0));
        for (workload, _) in self.outages(&all(&more)).intersection(&before) {
            more.retain(|change| change.adds_pod_to() != Some(workload));
        }
        self.better(changes.clone(), all(&more))
    }

    /// Whether further changes leave other pods Pending, or take a workload down for longer. That
    /// seldom shows in a quick judgement.
    fn does_harm(&mut self, known: &[Change], further: &[Change]) -> bool {
        let Some(after) = self.judge(further) else { return true };
        if after.problems.none() && after.problems.pending == 0 {
            return false;
        }
        let Some(before) = self.judge(known) else { return true };
        let lengths = BTreeMap::from_iter(before.problems.outages());
        let longer = |(workload, length): Outage| Some(&length) > lengths.get(&workload);
        after.problems.open > before.problems.open
            || crowds_out(&before.document, &after, further)
            || after.problems.outages().any(longer)
    }

    /// What goes down with these changes.
    fn outages(&mut self, changes: &[Change]) -> BTreeSet<Outage> {
        let judged = self.judge_as_now(changes);
        judged.iter().flat_map(|judged| judged.problems.outages()).collect()
    }

    /// The changes with less downtime.
    fn better(&mut self, known: Vec<Change>, new: Vec<Change>) -> Vec<Change> {
        let mut scored = |changes| {
            Some(score(changes, &self.judge_as_now(changes)?.problems, Goal::NothingDown))
        };
        match (scored(&known), scored(&new)) {
            (Some(old), Some(score)) if score < old => new,
            _ => known,
        }
    }
}
