//! Groups findings by cause, and ranks the groups by harm.
//!
//! ```text
//! findings ─► problems ─► hazards ─► groups ─► risks
//! ```
//!
//! `causes` gives each finding its workload and its cause. A hazard is one cause for one workload,
//! and a group has the hazards that may share a risk. A [`Prover`] chooses the cures, and splits a
//! group whose kinds of cure differ. `steps` has the candidates and the steps in words, and `text`
//! words a risk. `notes` has the risks of severity `info`, and `limits` those that no user can
//! remove. `annotations` offers to accept the other outages that have no fix.

pub(crate) mod annotations;
pub(crate) mod causes;
pub(crate) mod limits;
pub(crate) mod notes;
mod problem_text;
mod sharing;
pub(crate) mod steps;
pub(crate) mod text;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity};
use crate::document::harm::HarmClass;
use crate::document::origin::Fault;
use crate::document::risk::{Cause, ChosenFix, Cure, CureKind, Rank, Risk};
use crate::kubernetes::workloads::WorkloadKey;

use crate::checks::{object_ref, workload_ref};
use crate::fixes::Fix;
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
    /// Returns whether a check has found another node that could run the workload after a repair.
    pub(crate) fn has_broken_spare_node(&self) -> bool {
        self.problems.iter().any(|problem| problem.finding.remedy.spare_node.is_some())
    }

    pub(crate) fn lead(&self) -> &Problem {
        &self.problems[0]
    }

    pub(crate) fn key(&self) -> WorkloadKey {
        causes::workload_key(&self.subject)
    }

    /// Returns the lasting fix that the check of one of its findings has proposed.
    pub(crate) fn proposed_fix(&self) -> Option<&Fix> {
        self.problems.iter().find_map(|problem| problem.finding.lasting_fix())
    }

    /// Returns whether the hazard is gone, given the problems after some changes.
    pub(crate) fn is_cured<'p>(&self, after: impl IntoIterator<Item = &'p Problem>) -> bool {
        !after.into_iter().any(|left| self.problems.iter().any(|own| persists_as(own, left)))
    }
}

/// Returns whether a problem after some changes is `own` again, perhaps on another node.
fn persists_as(own: &Problem, left: &Problem) -> bool {
    let has_same_cause = left.cause == own.cause
        || (own.cause, left.cause) == (Cause::OneReplica, Cause::SharedNode);
    // These causes prolong an outage that remains without them.
    let only_prolongs =
        matches!(own.cause, Cause::WebhookDeadlock | Cause::NoRoom | Cause::VolumePinned);
    let is_same_finding = !only_prolongs && own.is_same(left);
    left.event == own.event
        && left.finding.affects_verdict()
        && (is_same_finding || has_same_cause && left.subject == own.subject)
}

/// The hazards of a group that share a cure.
pub(crate) struct Part<'h> {
    /// Worst first.
    pub hazards: Vec<&'h Hazard>,
    pub cure: Cure,
    pub fixes: Vec<ChosenFix>,
    /// Problems of later groups that the cure ends, too.
    pub absorbed: Vec<Problem>,
    /// Whether the lasting fixes that its findings propose were tried, and do not work.
    pub is_refuted: bool,
}

impl<'h> Part<'h> {
    pub(crate) fn new(hazards: Vec<&'h Hazard>, cure: Cure) -> Self {
        Self { hazards, cure, fixes: Vec::new(), absorbed: Vec::new(), is_refuted: false }
    }
}

/// Chooses the cures of a command.
pub(crate) trait Prover {
    /// Splits a group into parts, each with its cure. It may change the `later` groups, which are
    /// in the order of harm, if a cure ends or reveals problems.
    fn cure<'h>(&mut self, group: &'h [Hazard], later: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>>;
}

/// Returns the risks of some problems, worst first, each with its cure.
pub(crate) fn advise<'p>(
    problems: impl IntoIterator<Item = &'p Problem>,
    occasion: Occasion<'_>,
    prover: &mut impl Prover,
) -> Vec<Risk> {
    let (mut groups, mut risks) = (group(problems), Vec::new());
    while !groups.is_empty() {
        let group = groups.remove(0);
        let parts = prover.cure(&group, &mut groups);
        risks.extend(parts.into_iter().filter_map(|part| build(part, occasion)));
    }
    sort(&mut risks);
    risks
}

/// Sorts problems so that the one that names the cause comes first, and then the worst.
fn sort_problems(problems: &mut [Problem]) {
    let has_other_unsafe =
        problems.iter().any(|problem| problem.code != Code::PdbBlocksDrain && problem.is_unsafe());
    problems.sort_by_cached_key(|it| {
        let names_cause = match it.cause {
            Cause::ControlPlaneLost => it.object.kind == "Node",
            Cause::NoRoom => it.code != Code::PdbBlocksDrain || !has_other_unsafe,
            Cause::Other(code) => it.code == code,
            _ => false,
        };
        Reverse((
            symptom_rank(&it.finding),
            // A failed probe is often only a symptom of another workload's fault.
            it.cause != Cause::Broken(Fault::Unready),
            names_cause,
            !it.is_standing(),
            it.rank(),
            it.code == Code::WebhookUnserved,
        ))
    });
}

/// Ranks what is broken now by how much it tells about its fault. A prediction has no rank.
fn symptom_rank(finding: &Finding) -> Option<(Severity, u8)> {
    let rank = match finding.code {
        Code::WebhookDown => 6,
        Code::NodeNotReady => 5,
        Code::ApiServiceDown => 4,
        Code::WorkloadDown => 3,
        Code::LeaseStale | Code::LeaseMissing => 2,
        Code::ReplicasNotReady => 1,
        _ => 0,
    };
    finding.is_present().then_some((finding.severity, rank))
}

fn are_isolated(problems: &[Problem]) -> bool {
    problems.iter().all(|problem| problem.finding.is_isolated())
}

fn worst_rank<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> Option<Rank> {
    problems.into_iter().map(Problem::rank).max()
}

/// Returns the groups of the problems that count against the verdict, worst first.
pub(crate) fn group<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> Vec<Vec<Hazard>> {
    let mut hazards: BTreeMap<(Cause, ObjectRef), Vec<Problem>> = BTreeMap::new();
    let mut depended_on = BTreeSet::new();
    for problem in problems.into_iter().filter(|it| it.finding.affects_verdict()) {
        let subject = match problem.cause {
            Cause::ControlPlaneLost => object_ref("Cluster", "", "cluster"),
            _ if let Some(origin) = &problem.finding.origin => origin.object.clone(),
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
        let key = match cause {
            // Applications that nothing depends on share a risk, whatever their faults.
            Cause::Broken(_) if are_isolated(&problems) => (Cause::Other(Code::WorkloadDown), None),
            Cause::Broken(Fault::NodeDown) | Cause::AfterRepair => (cause, None),
            Cause::Broken(_) => (cause, Some(subject.clone())),
            _ => (cause, own.then(|| subject.clone())),
        };
        groups.entry(key).or_default().push(Hazard { cause, subject, problems });
    }
    let mut groups = Vec::from_iter(groups.into_values());
    for group in &mut groups {
        group.sort_by_cached_key(|hazard| {
            Reverse((symptom_rank(&hazard.lead().finding), worst_rank(&hazard.problems)))
        });
    }
    groups.sort_by_cached_key(|it| Reverse(worst_rank(it.iter().flat_map(|it| &it.problems))));
    groups
}

pub(crate) fn build(part: Part<'_>, occasion: Occasion<'_>) -> Option<Risk> {
    let Part { hazards, cure, fixes, absorbed, is_refuted } = part;
    let mut problems: Vec<Problem> =
        hazards.iter().flat_map(|hazard| hazard.problems.clone()).collect();
    let mut seen = BTreeSet::new();
    let subjects = problems.iter().map(|problem| &problem.subject);
    let workloads = subjects
        .filter(|subject| subject.namespace.is_some() && seen.insert(*subject))
        .cloned()
        .collect();

    for finding in problems.iter_mut().map(|problem| &mut problem.finding) {
        if is_refuted && finding.lasting_fix().is_some() && !finding.remedy.text.is_empty() {
            finding.fix = None;
        }
    }
    problems.extend(absorbed);
    Some(Risk {
        cause: hazards.first()?.cause,
        severity: problems.iter().map(|problem| problem.finding.severity).max()?,
        limit: hazards.first()?.lead().finding.limit,
        text: text::describe(&hazards, occasion),
        workloads,
        cure,
        problems,
        fixes,
    })
}

/// The part of an answer that a risk belongs to. A greater one comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Tier {
    Note,
    /// Something was not checked, but the verdict is `unsafe` in any case.
    MinorGap,
    /// It remains once a fault is repaired, and so follows that fault.
    AfterRepair,
    Ordinary,
    BrokenNow,
    StopsDrain,
    DecidingGap,
}

/// The number of broken applications that are an incident, even if nothing depends on them.
const WIDESPREAD: usize = 10;

/// Sorts risks by tier, then by severity, then by harm.
pub(crate) fn sort(risks: &mut Vec<Risk>) {
    let is_unsafe = risks.iter().any(|risk| risk.severity == Severity::Unsafe);
    risks.sort_by_cached_key(|risk| Reverse((worst_rank(&risk.problems), risk.workloads.len())));
    merge_lesser_outages(risks);
    risks.sort_by_cached_key(|risk| {
        let can_wait = risk.cause == Cause::AfterRepair;
        let tier = match risk.severity {
            Severity::Info => Tier::Note,
            Severity::Unknown if is_unsafe => Tier::MinorGap,
            Severity::Unknown => Tier::DecidingGap,
            _ if risk.problems.iter().any(|problem| problem.stops_asked_drain) => Tier::StopsDrain,
            _ if risk.is_present() && !are_isolated(&risk.problems) => Tier::BrokenNow,
            _ if risk.is_present() && risk.workloads.len() >= WIDESPREAD => Tier::BrokenNow,
            _ if can_wait => Tier::AfterRepair,
            _ => Tier::Ordinary,
        };
        let symptom =
            if tier == Tier::BrokenNow { risk.lead().and_then(symptom_rank) } else { None };
        Reverse((tier, symptom, risk.severity))
    });

    // The fault of a workload stands above any other risk of that workload.
    for position in 0..risks.len() {
        let fault = &risks[position];
        let is_of_same_workload = |risk: &Risk| {
            let subjects = risk.problems.iter().map(|problem| &problem.subject);
            !risk.is_present()
                && risk.workloads.iter().chain(subjects).any(|own| fault.workloads.contains(own))
        };
        if fault.is_present()
            && let Some(first) = risks[..position].iter().position(is_of_same_workload)
        {
            risks[first..=position].rotate_right(1);
        }
    }
}

/// Moves all that is broken now above the predictions. Only an audit ranks an application that
/// nothing depends on by its severity.
pub(crate) fn lead_with_faults(risks: &mut [Risk]) {
    let deciding = risks.iter().take_while(|risk| risk.severity == Severity::Unknown).count();
    risks[deciding..].sort_by_key(|risk| !risk.is_present());
}

/// Moves the risks that no change removes to the end of their severity, so that a list starts with
/// what can be done.
pub(crate) fn postpone_inevitable(risks: &mut [Risk]) {
    let rank = |risk: &Risk| (risk.severity, risk.is_present(), risk.cause == Cause::AfterRepair);
    for equal in risks.chunk_by_mut(|one, next| rank(one) == rank(next)) {
        equal.sort_by_key(|risk| risk.cure.is_inevitable);
    }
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
                && it.cure.is_inevitable == risk.cure.is_inevitable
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
