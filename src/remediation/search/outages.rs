//! Avoids the outages of a large drain all at once, with a few simulations however many there are.

use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use crate::document::downtime::Length;
use crate::remediation::change::{Change, with, without};
use crate::remediation::crowds_out;
use crate::remediation::problem::Outage;

use super::{Goal, RETRIES, Search, score};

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
        *length > Length::UntilReplaced
            || self.possible_with_room(&Change::Scale(workload.clone(), 1))
    }

    /// The changes with another replica of each workload that this keeps up.
    fn scaled_up(&mut self, changes: Vec<Change>) -> Vec<Change> {
        let before = self.outages(&changes);
        let scale = |(workload, _): &Outage| Change::Scale(workload.clone(), 1);
        let mut more: Vec<Change> = before.iter().map(scale).collect();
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
        for outage in self.outages(&all(&more)).intersection(&before) {
            more = without(&more, &scale(outage));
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
