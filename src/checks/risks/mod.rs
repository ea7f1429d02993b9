//! Groups findings by cause, and ranks the groups by harm.
//!
//! ```text
//! findings ─► problems ─► hazards ─► groups ─► risks
//! ```
//!
//! `causes` gives each finding its workload and its cause. A hazard is one cause for one workload,
//! and a group has the hazards that may share a risk. The caller chooses the cures, because only it
//! can simulate them, and splits a group whose kinds of cure differ. `advice` has the candidates and
//! the steps in words, and `text` words a risk. `notes` has the risks of severity `info`.

pub(crate) mod advice;
pub(crate) mod causes;
pub(crate) mod notes;
pub(crate) mod text;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, ObjectRef, Severity};
use crate::document::harm::{Harm, HarmClass};
use crate::document::risk::{Cause, Cure, CureKind, Risk};
use crate::kubernetes::workloads::WorkloadKey;

use super::workload_ref;
use text::Occasion;

/// The problems that one cause gives one workload. Those of a deadlock or of a lost control plane
/// belong to many workloads.
#[derive(Clone, Debug)]
pub(crate) struct Hazard {
    pub cause: Cause,
    /// The workload whose change would end it.
    pub subject: ObjectRef,
    /// Never empty, and worst first.
    pub problems: Vec<Problem>,
}

impl Hazard {
    pub(crate) fn lead(&self) -> &Problem {
        &self.problems[0]
    }

    pub(crate) fn key(&self) -> WorkloadKey {
        causes::workload_key(&self.subject)
    }
}

/// The position of a problem in the order of harm. A greater one is worse.
type Rank = (HarmClass, bool, Severity, Certainty, bool, Harm);

fn rank(problem: &Problem) -> Rank {
    let finding = &problem.finding;
    let (class, certainty) = match (problem.cause, problem.code) {
        (Cause::ControlPlaneLost, _) => (HarmClass::Cascade, finding.certainty),
        (_, Code::RolloutStalls | Code::RolloutRejected) => {
            (finding.harm.class.max(HarmClass::NeedsAction), finding.certainty)
        }
        // Most programs lock their files, so the data is rarely lost.
        (_, Code::RolloutSharesVolume) => (HarmClass::NeedsAction, Certainty::Possible),
        _ => (finding.harm.class, finding.certainty),
    };
    let stops_others = matches!(problem.cause, Cause::WebhookDeadlock | Cause::ControlPlaneLost);
    (class, stops_others, finding.severity, certainty, !finding.follows_from_outage(), finding.harm)
}

/// Sorts problems so that the one that names the cause comes first, and then the worst.
fn sort_problems(problems: &mut [Problem]) {
    problems.sort_by_cached_key(|it| {
        let names_cause = match it.cause {
            Cause::ControlPlaneLost => it.object.kind == "Node",
            Cause::Other(code) => it.code == code,
            _ => false,
        };
        Reverse((names_cause, rank(it), it.code == Code::WebhookUnserved))
    });
}

fn worst_rank<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> Option<Rank> {
    problems.into_iter().map(rank).max()
}

/// Returns the groups of the problems that count against the verdict, worst first.
pub(crate) fn group<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> Vec<Vec<Hazard>> {
    let mut hazards: BTreeMap<(Cause, ObjectRef), Vec<Problem>> = BTreeMap::new();
    let mut depended_on = BTreeSet::new();
    for problem in problems.into_iter().filter(|it| it.finding.affects_verdict()) {
        let subject = match problem.cause {
            Cause::ControlPlaneLost => super::object_ref("Cluster", "", "cluster"),
            _ => problem.culprits.first().map_or_else(|| problem.subject.clone(), workload_ref),
        };
        let class = problem.finding.harm.class;
        if matches!(class, HarmClass::Dependency | HarmClass::Platform | HarmClass::Cascade)
            && problem.code != Code::DependencyOutage
        {
            depended_on.insert(problem.subject.clone());
        }
        hazards.entry((problem.cause, subject)).or_default().push(problem.clone());
    }
    let mut groups: BTreeMap<(Cause, Option<ObjectRef>), Vec<Hazard>> = BTreeMap::new();
    for ((cause, subject), mut problems) in hazards {
        sort_problems(&mut problems);
        let own = depended_on.contains(&subject)
            && !matches!(cause, Cause::Other(Code::DependencyOutage | Code::ProbeMissing));
        let group = groups.entry((cause, own.then(|| subject.clone()))).or_default();
        group.push(Hazard { cause, subject, problems });
    }
    let mut groups = Vec::from_iter(groups.into_values());
    for group in &mut groups {
        group.sort_by_cached_key(|it| Reverse(worst_rank(&it.problems)));
    }
    groups.sort_by_cached_key(|it| Reverse(worst_rank(it.iter().flat_map(|it| &it.problems))));
    groups
}

/// Builds the risk of some hazards of one group, given worst first.
pub(crate) fn build(hazards: &[&Hazard], cure: Cure, occasion: Occasion<'_>) -> Option<Risk> {
    let first = hazards.first()?;
    let problems = Vec::from_iter(hazards.iter().flat_map(|it| it.problems.clone()));
    let mut seen = BTreeSet::new();
    let subjects = problems.iter().map(|it| &it.subject).filter(|it| it.namespace.is_some());
    Some(Risk {
        cause: first.cause,
        severity: problems.iter().map(|it| it.finding.severity).max()?,
        text: text::describe(hazards, occasion),
        workloads: subjects.filter(|it| seen.insert(*it)).cloned().collect(),
        cure,
        problems,
    })
}

/// Sorts risks by harm. What was not checked leads only if it decides the verdict, and what is by
/// design only if nothing else counts.
pub(crate) fn sort(risks: &mut Vec<Risk>) {
    let is_unsafe = risks.iter().any(|it| it.severity == Severity::Unsafe);
    risks.sort_by_cached_key(|risk| {
        let tier = match (risk.severity, risk.cure.kind) {
            (Severity::Info, _) => 0,
            (_, CureKind::ByDesign) => 1,
            (Severity::Unknown, _) if is_unsafe => 2,
            (Severity::Unknown, _) => 4,
            _ => 3,
        };
        Reverse((tier, worst_rank(&risk.problems), risk.workloads.len()))
    });
    merge_lesser_outages(risks);
}

/// Moves the outages of a single replica that nothing cures into a worse risk of only that workload.
fn merge_lesser_outages(risks: &mut Vec<Risk>) {
    let mut merged: Vec<Risk> = Vec::new();
    for risk in risks.drain(..) {
        let is_lesser = risk.cause == Cause::OneReplica && risk.cure.kind == CureKind::Manual;
        let is_depended_on = risk
            .problems
            .iter()
            .any(|it| matches!(it.finding.harm.class, HarmClass::Dependency | HarmClass::Platform));
        let worse = merged.iter_mut().find(|it| {
            is_lesser
                && is_depended_on
                && it.cure.kind == CureKind::Manual
                && it.workloads == risk.workloads
        });
        match worse {
            Some(worse) => {
                worse.severity = worse.severity.max(risk.severity);
                worse.problems.extend(risk.problems);
            }
            None => merged.push(risk),
        }
    }
    *risks = merged;
}

/// Returns the risks of some problems. `cures` splits a group into parts, each with its cure.
pub(crate) fn assemble<'p>(
    problems: impl IntoIterator<Item = &'p Problem>,
    occasion: Occasion<'_>,
    cures: impl for<'h> Fn(&'h [Hazard]) -> Vec<(Vec<&'h Hazard>, Cure)>,
) -> Vec<Risk> {
    let groups = group(problems);
    let parts = groups.iter().flat_map(|group| cures(group));
    let mut risks =
        Vec::from_iter(parts.filter_map(|(hazards, cure)| build(&hazards, cure, occasion)));
    sort(&mut risks);
    risks
}

/// Splits hazards by a key, and keeps their order.
pub(crate) fn split_by<'h, K: Ord>(
    hazards: impl IntoIterator<Item = &'h Hazard>,
    key: impl Fn(&Hazard) -> K,
) -> BTreeMap<K, Vec<&'h Hazard>> {
    let mut parts: BTreeMap<K, Vec<&Hazard>> = BTreeMap::new();
    hazards.into_iter().for_each(|it| parts.entry(key(it)).or_default().push(it));
    parts
}

#[cfg(test)]
mod tests;
