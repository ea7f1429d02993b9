//! Simulates consecutive drains, each on the cluster that the previous one leaves.
//!
//! `--one-by-one`, `drain-plan` and `--by` all step through nodes with a [`DrainSequence`], and
//! collect the results in a [`FindingCollector`].

use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use crate::cluster::snapshot::Snapshot;
use crate::document::findings::sort_findings;

use crate::document::conditional::ConditionalResult;
use crate::document::finding::{Finding, FindingKey, NotAssessed, Verdict};
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install::Installations;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::successor::SnapshotChanges;

use super::preflight::{self, DrainRequest, EvaluationOptions};

/// The possible states of a cluster after the drains so far.
pub(crate) struct DrainSequence<'a> {
    arena: &'a Arena<Snapshot>,
    /// The most likely state.
    most_likely: Baseline<'a>,
    others: Vec<Baseline<'a>>,
}

/// The cluster states that a drain may leave, each with the index of its starting state. Empty if
/// the drain does not finish.
#[derive(Debug, Default)]
pub(crate) struct Successors(Vec<(usize, SnapshotChanges)>);

impl Successors {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<'a> DrainSequence<'a> {
    /// Starts a sequence. Later states are allocated in `arena`.
    pub(crate) fn new(start: Baseline<'a>, arena: &'a Arena<Snapshot>) -> Self {
        Self { arena, most_likely: start, others: Vec::new() }
    }

    /// Returns the most likely current state.
    pub(crate) fn current_state(&self) -> &Baseline<'a> {
        &self.most_likely
    }

    /// Simulates a drain in every current state. Returns the result for the most likely state, the
    /// results for the others, and up to `options.max_successors` successors.
    pub(crate) fn simulate_drain(
        &self,
        installations: &Installations<'_>,
        request: &DrainRequest,
        options: EvaluationOptions,
    ) -> (DrainPreflight, Vec<DrainPreflight>, Successors) {
        let (document, changes) =
            preflight::evaluate_drain(&self.most_likely, installations, request, options);
        let (others, other_changes): (Vec<_>, Vec<_>) = self
            .others
            .iter()
            .map(|state| preflight::evaluate_drain(state, installations, request, options))
            .unzip();
        let lists = std::iter::once(changes).chain(other_changes).enumerate();
        let mut ranked = Vec::from_iter(lists.flat_map(|(state, list)| {
            list.into_iter().enumerate().map(move |(rank, changes)| (rank, state, changes))
        }));
        // Take the likeliest successor of every state before the second of any.
        ranked.sort_by_key(|(rank, state, _)| (*rank, *state));
        let kept = ranked.into_iter().take(options.max_successors);
        (document, others, Successors(kept.map(|(_, state, changes)| (state, changes)).collect()))
    }

    /// Moves on to the states after a drain and its uncordon. Without successors, nothing changes.
    pub(crate) fn advance(self, Successors(mut successors): Successors) -> Self {
        if successors.is_empty() {
            return self;
        }
        let (origin, changes) = successors.remove(0);
        let arena = self.arena;
        let mut states = vec![self.most_likely];
        states.extend(self.others);
        let others = successors.into_iter();
        let others = others.map(|(origin, it)| it.apply(states[origin].clone(), arena)).collect();
        // The indexes of a large cluster are expensive to copy, so the last user takes them over.
        Self { arena, most_likely: changes.apply(states.swap_remove(origin), arena), others }
    }
}

/// The findings and unknowns of several drains.
#[derive(Debug, Default)]
pub(crate) struct FindingCollector {
    findings: Vec<Finding>,
    /// Position of each finding in `findings`.
    positions: BTreeMap<FindingKey, usize>,
    not_assessed: BTreeSet<NotAssessed>,
    conditional_results: Vec<ConditionalResult>,
}

impl FindingCollector {
    /// Adds findings. Of two with the same code and object, the more severe one is kept.
    pub(crate) fn add_findings(&mut self, findings: impl IntoIterator<Item = Finding>) {
        for finding in findings {
            let next = self.findings.len();

            match self.findings.get_mut(*self.positions.entry(finding.key()).or_insert(next)) {
                Some(known) if finding.severity > known.severity => *known = finding,
                Some(_) => {}
                None => self.findings.push(finding),
            }
        }
    }

    /// Adds what a drain could not assess.
    pub(crate) fn add_unknowns(&mut self, document: &DrainPreflight) {
        self.not_assessed.extend(document.not_assessed.iter().cloned());
        self.conditional_results.extend(document.header.provided.clone());
    }

    /// Returns the conditions of all drains, if they are what makes the verdict `unknown`.
    pub(crate) fn conditional_result(&self, verdict: Verdict) -> Option<ConditionalResult> {
        ConditionalResult::combine(self.conditional_results.iter())
            .filter(|_| verdict == Verdict::Unknown)
    }

    /// Returns what was not assessed, sorted.
    pub(crate) fn not_assessed(&self) -> Vec<NotAssessed> {
        self.not_assessed.iter().cloned().collect()
    }

    /// Removes the findings, and returns them with the most severe first.
    pub(crate) fn take_findings(&mut self) -> Vec<Finding> {
        self.positions.clear();
        let mut findings = std::mem::take(&mut self.findings);
        sort_findings(&mut findings);
        findings
    }
}
