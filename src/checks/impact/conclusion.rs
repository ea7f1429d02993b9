//! Turns findings and gaps into the final findings, from which the verdict follows.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::checks::acceptance::mark_accepted;
use crate::checks::results::{GapGroup, not_assessed_findings};
use crate::document::accepted::AcceptRule;
use crate::document::conditional::ConditionalResult;
use crate::document::coverage::Unsettled;
use crate::document::finding::{Certainty, Finding, NotAssessed, ObjectRef, Verdict};
use crate::document::findings::Findings;
use crate::document::gap::Gap;
use crate::document::kubectl::CommandBuilder;

/// The findings under each set of assumptions about unknown data.
pub(crate) struct Alternatives {
    /// The findings if everything unknown is harmless.
    pub best_case: Vec<Finding>,
    /// The findings that hold under all assumptions.
    pub proven: Vec<Finding>,
    /// The findings that are this severe only under some assumptions.
    disputed: Vec<Finding>,
    /// Whether the result depends on the assumptions.
    pub differ: bool,
    accept: Vec<AcceptRule>,
}

/// The parts of a document that state its verdict.
pub(crate) struct Conclusion {
    pub findings: Findings,
    pub not_assessed: Vec<NotAssessed>,
    /// If the verdict is unknown, the verdict that holds if the gaps are harmless.
    pub provided: Option<ConditionalResult>,
}

impl Alternatives {
    /// Compares the findings of several assumptions, the best case first.
    pub(crate) fn new(mut all: Vec<Vec<Finding>>, accept: &[AcceptRule]) -> Self {
        all.iter_mut().for_each(|findings| mark_accepted(accept, findings));
        let proven = common_findings(&all);
        // Two cases can be equally bad for different reasons, and share no finding.
        let verdict = Verdict::from_findings(&proven);
        let differ = all.iter().any(|findings| Verdict::from_findings(findings) != verdict);
        let is_disputed = |finding: &&Finding| {
            let mut same =
                proven.iter().filter(|it| it.code == finding.code && it.object == finding.object);
            all.len() > 1
                && finding.affects_verdict()
                && same.all(|it| it.severity < finding.severity)
        };
        let disputed = all.iter().flatten().filter(is_disputed).cloned().collect();
        Self {
            best_case: all.into_iter().next().unwrap_or_default(),
            proven,
            disputed,
            differ,
            accept: accept.to_vec(),
        }
    }

    /// Returns the gaps with what they could change, for a caller that decides them per workload.
    pub(crate) fn unsettled(&self, gaps: &BTreeSet<Gap>) -> Unsettled {
        let mut disputed_at_best = self.disputed.clone();
        disputed_at_best.retain(|finding| self.best_case.contains(finding));
        Unsettled {
            gaps: gaps.clone(),
            disputed: self.disputed.clone(),
            disputed_at_best,
            differ: self.differ,
        }
    }

    /// Marks all gaps as harmless if the result is unsafe whatever the missing data contains.
    pub(crate) fn settle_gaps(&self, gaps: BTreeSet<Gap>) -> BTreeSet<Gap> {
        match Verdict::from_findings(&self.proven) == Verdict::Unsafe && !self.differ {
            true => gaps.into_iter().map(|gap| Gap { decisive: false, ..gap }).collect(),
            false => gaps,
        }
    }

    /// Adds a finding about `about` for each gap that could change the verdict. `affected` names
    /// the workloads at stake, for use in a sentence.
    pub(crate) fn conclude(
        self,
        gaps: &BTreeSet<Gap>,
        about: &ObjectRef,
        affected: &str,
        kubectl: &CommandBuilder,
    ) -> Conclusion {
        let groups = GapGroup::group_by_cause(gaps, self.differ);
        let unread = not_assessed_findings(&groups, about, kubectl);
        let findings = Findings::new(self.proven.into_iter().chain(unread), &self.accept);
        let provided =
            ConditionalResult::new(GapGroup::conditions(&groups, affected), &self.best_case)
                .filter(|_| findings.verdict() == Verdict::Unknown);
        Conclusion { findings, not_assessed: GapGroup::entries(&groups), provided }
    }
}

/// Keeps the worst finding for each code and object. An accepted one never hides another.
pub(crate) fn keep_worst_per_object(findings: &mut Vec<Finding>, accept: &[AcceptRule]) {
    mark_accepted(accept, findings);
    findings.sort_by_key(|it| Reverse((it.affects_verdict(), it.severity)));
    let mut seen = BTreeSet::new();
    findings.retain(|finding| seen.insert(finding.key()));
}

/// Returns the findings that occur under every assumption, each in its mildest form. A certain
/// finding is worded as in the best case, because the other forms may state an unknown as fact.
fn common_findings(all: &[Vec<Finding>]) -> Vec<Finding> {
    let Some((last, all)) = all.split_last() else { return Vec::new() };
    last.iter()
        .filter_map(|finding| {
            let mut mildest = finding.clone();
            for (index, others) in all.iter().enumerate() {
                let same = others
                    .iter()
                    .find(|other| other.code == finding.code && other.object == finding.object)?;
                let order =
                    (same.severity, same.certainty).cmp(&(mildest.severity, mildest.certainty));
                // Tables show the durations of the worst case.
                let is_shorter = same
                    .harm
                    .downtime
                    .zip(mildest.harm.downtime)
                    .is_some_and(|(own, worst)| own.most < worst.most);
                let best_case = index == 0 && same.certainty == Certainty::Certain && !is_shorter;
                if order.is_lt() || order.is_eq() && best_case {
                    mildest = same.clone();
                }
            }
            Some(mildest)
        })
        .collect()
}
