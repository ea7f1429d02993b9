//! `audit`: evaluates every drain, rollout and node failure, and searches for permanent fixes.
//!
//! `remediation::lasting` evaluates the events and finds the fixes, and `cells` splits their results
//! by workload. For `--values-to`, `values_files` sorts the cures by Helm release, and `upgrade_proof`
//! simulates the upgrade with their values.

mod broken;
mod cells;
mod missing_budgets;
mod self_admission;
pub(crate) mod upgrade_proof;
mod values_files;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::checks::impact::conclusion::keep_worst_per_object;
use crate::checks::impact::requests::RequestCheck;
use crate::checks::results::AdviceLevel;
use crate::checks::{object_ref, present, results, rollout, workload_ref};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{Audit, EventKind, PermanentFix, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, RemedyTiming, Severity};
use crate::document::findings::Findings;
use crate::document::gap::Gap;
use crate::document::risk::{Risk, Risks};
use crate::fixes::FixContext;
use crate::remediation::lasting::events::Outcomes;
use crate::remediation::lasting::release::ReleasePlan;
use crate::remediation::repairs;
use crate::remediation::risks::causes::{self, EventInfo};
use crate::remediation::risks::text::MANY_EVENTS;
use crate::remediation::risks::text::finding_with_occasion;
use crate::remediation::risks::{annotations, limits, notes, postpone_inevitable};

use crate::document::finding::Certainty;
use crate::document::harm::HarmClass;
use crate::remediation::lasting::events::{Depth, Evaluator, Event};
use crate::remediation::lasting::proof::Simulation;
use crate::remediation::lasting::{cures, fix_list};
use crate::remediation::write_remedies;
use cells::{CellTable, Residents};
use std::collections::BTreeMap;

/// The workloads that an audit is about.
#[derive(Debug, Default)]
pub(crate) struct AuditScope {
    pub namespace: Option<String>,
    /// Empty for all.
    pub workloads: Vec<ObjectRef>,
    /// Whether to skip the search for fixes, which takes most of the time.
    pub skips_fixes: bool,
    /// Whether to sort the cures by Helm release, for `--values-to`.
    pub lists_values: bool,
}

impl AuditScope {
    fn contains(&self, object: &ObjectRef) -> bool {
        (self.namespace.is_none() || self.namespace == object.namespace)
            && (self.workloads.is_empty() || self.workloads.contains(object))
    }
}

/// Audits a cluster, given the names of all of its nodes.
pub(crate) fn assess(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    nodes: &[String],
    scope: &AuditScope,
) -> Audit {
    let (keys, unread) = rollout::all_workloads(snapshot, evaluator.options);
    let mut events = BTreeSet::from_iter(nodes.iter().flat_map(|it| Event::of_node(it)));
    events.extend(keys.iter().cloned().map(Event::Rollout));
    let depth = if scope.skips_fixes { Depth::Full } else { Depth::WithRemedies };
    let (mut outcomes, questions) = evaluator.evaluate(snapshot, &events, depth);
    let residents = Residents::new(snapshot, &keys);
    let counts = |event: &Event, problem: &Problem| {
        residents.concerned_by(event, problem).iter().any(|object| scope.contains(object))
    };
    let mut plan = find_release_plan(evaluator, snapshot, scope, &outcomes);
    let mut simulation = Simulation::new(evaluator, snapshot, outcomes.clone());
    simulation.trust(&plan);
    // An event decides its gaps for all workloads together. The table decides them for each.
    outcomes.values_mut().for_each(|all| all.retain(|it| it.code != Code::NotAssessed));
    limits::mark(snapshot, &mut outcomes);
    let present = broken::findings_in_scope(evaluator, snapshot, scope);
    let first_starts = broken::first_starts(&present);
    let dead_nodes = broken::idle_dead_nodes(snapshot, &present);
    let broken = broken::assess(evaluator, snapshot, present, &mut outcomes, counts);
    let mut table = CellTable::new(&residents, scope, nodes);
    let conclude = |gaps: &BTreeSet<Gap>, about: &ObjectRef| {
        results::finalize_findings(Vec::new(), gaps, about, evaluator.options)
    };
    let of_cluster = conclude(&table.gaps(), &object_ref("Cluster", "", "cluster"));
    let mut unchecked = vec![(EventKind::Rollout, unread), (EventKind::Drain, of_cluster)];
    for (event, problems) in &outcomes {
        problems.iter().for_each(|problem| table.add_problem(event, problem));
        if let Some(open) = questions.get(event) {
            let mut conclusion = conclude(&table.add_gaps(event, problems, open), &event.object());
            let gaps = conclusion.findings.take().into_iter();
            conclusion
                .findings
                .extend(gaps.map(|gap| Finding { node: event.node().cloned(), ..gap }));
            unchecked.push((event.kind(), conclusion));
        }
    }
    let not_assessed =
        BTreeSet::from_iter(unchecked.iter().flat_map(|(_, it)| it.not_assessed.clone()));
    let by_event = outcomes
        .iter()
        .map(|(event, all)| Vec::from_iter(all.iter().filter(|it| counts(event, it))));
    let mut by_event = Vec::from_iter(by_event);
    by_event.iter_mut().for_each(|all| {
        all.sort_by_key(|it| {
            Reverse((it.finding.affects_verdict(), it.finding.severity, it.rank()))
        })
    });
    by_event.sort_by_cached_key(|all| {
        let severity =
            all.first().filter(|it| it.finding.affects_verdict()).map(|it| it.finding.severity);
        Reverse((severity, total_weight(all.iter().copied())))
    });
    let problems = Vec::from_iter(by_event.iter().flatten().copied());
    let mut findings =
        problems.iter().copied().chain(&broken).map(finding_with_occasion).collect::<Vec<_>>();
    let (mut risks, mut fixes) = (Vec::new(), Vec::new());
    if !scope.skips_fixes {
        let unread = unchecked
            .iter()
            .flat_map(|(kind, it)| causes::problems_by_node(snapshot, *kind, &it.findings));
        let unread = Vec::from_iter(unread);
        let all = problems.iter().copied().chain(&unread).chain(&broken);
        let (to_repair, all): (Vec<_>, Vec<_>) = all.partition(|problem| problem.needs_repair());
        let revealed;
        (risks, revealed) = cures::find(&mut simulation, &all, MANY_EVENTS, &|problem| {
            scope.contains(&problem.subject)
        });
        findings.extend(revealed.into_iter().map(|problem| *problem.finding));
        let (context, options) = (FixContext::new(snapshot, evaluator.install), evaluator.options);
        repairs::add_risks(&mut risks, to_repair, context, &options.kubectl);
        postpone_inevitable(&mut risks);
        annotations::offer(context, &mut risks, &options.kubectl);
        // This evaluates all events again, and no page shows its result.
        if evaluator.options.advice == AdviceLevel::Document || scope.lists_values {
            fixes = fix_list::build(&simulation, &risks);
        }

        let in_scope = keys.iter().filter(|key| scope.contains(&workload_ref(key)));
        let mut notes = self_admission::risks(context, in_scope.clone(), &risks, &options.kubectl);
        findings.extend(notes.iter().filter_map(Risk::lead).cloned());
        let unprotected = missing_budgets::risk(context, in_scope.clone(), options);
        findings.extend(
            unprotected
                .iter()
                .flat_map(|risk| &risk.problems)
                .map(|problem| (*problem.finding).clone()),
        );
        // The events have reported the findings above `info`.
        let check = RequestCheck::new(snapshot);
        let minor = in_scope.flat_map(|key| check.of_restart(key));
        let mut minor: Vec<Finding> = minor
            .filter(|note| {
                note.severity == Severity::Info && note.remedy.timing != RemedyTiming::Never
            })
            .collect();
        keep_worst_per_object(&mut minor, &options.accept);
        notes.extend(notes::risks(snapshot, EventInfo::new(EventKind::Rollout, &[]), &minor));
        findings.extend(minor);
        notes.extend(unprotected);
        notes.extend(notes::dead_nodes(snapshot, &dead_nodes, &options.kubectl));
        risks = Risks { counted: risks, notes }.into_merged();
    }
    findings.extend(first_starts.into_iter().chain(dead_nodes));
    findings.extend(unchecked.into_iter().flat_map(|(_, it)| it.findings));
    let mut findings = Findings::new(findings, &evaluator.options.accept);
    write_remedies(&mut findings, &risks, &evaluator.options.kubectl);

    let is_attached = plan.attach(&mut risks, evaluator.options);
    if !is_attached && !plan.is_needed() {
        plan = ReleasePlan::default();
    }

    let mut remaining = Vec::new();
    if evaluator.options.advice == AdviceLevel::Document {
        remaining = remaining_problems(&risks, &fixes);
    }
    let context = FixContext::new(snapshot, evaluator.install);
    let limits = limits::risks(context, problems.iter().copied(), &evaluator.options.kubectl);
    let unavoidable = limits.iter().flat_map(|risk| risk.problems.clone()).collect();
    let mut header = results::build_header("Audit", snapshot, evaluator.install);
    header.still_starting =
        present::starting::matching(snapshot, nodes, |key| scope.contains(&workload_ref(key)));
    if scope.namespace.is_some() || !scope.workloads.is_empty() {
        let outages =
            present::outages(snapshot, evaluator.install, &evaluator.options.kubectl).into_iter();
        let outside = outages.filter(|outage| broken.iter().all(|own| own.object != outage.object));
        header.broken_now = outside.map(|outage| outage.message).collect();
    }
    Audit {
        header,
        is_named: !scope.workloads.is_empty(),
        is_blocked: problems.iter().any(|it| it.blocks && it.finding.affects_verdict()),
        values_files: scope
            .lists_values
            .then(|| values_files::collect(snapshot, &plan, &risks, &fixes)),
        helm_values: fix_list::merge_values(&fixes, &plan),
        for_verify: if is_attached { None } else { plan.cure(None, evaluator.options) },
        risks: risks.into_iter().chain(limits).collect(),
        failed_nodes: broken::failed_nodes(snapshot, &broken, &evaluator.options.kubectl),
        workloads: table.into_rows(),
        fixes,
        remaining,
        unavoidable,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// Returns the problems that count, and that no fix prevents.
fn remaining_problems(risks: &[Risk], fixes: &[PermanentFix]) -> Vec<Problem> {
    let prevented: Vec<&Problem> = fixes.iter().flat_map(|fix| &fix.prevents).collect();
    let open = risks.iter().flat_map(|risk| &risk.problems).filter(|problem| {
        problem.finding.affects_verdict()
            && problem.finding.severity != Severity::Unknown
            && !prevented.iter().any(|other| problem.is_same(other))
    });
    open.cloned().collect()
}

fn find_release_plan(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    scope: &AuditScope,
    outcomes: &Outcomes,
) -> ReleasePlan {
    if scope.skips_fixes || !scope.workloads.is_empty() {
        return ReleasePlan::default();
    }
    let in_scope = evaluator
        .install
        .filter(|install| scope.namespace.as_deref().is_none_or(|own| own == install.namespace));
    let known = if evaluator.drain.max_downtime.is_some() { &Outcomes::new() } else { outcomes };
    ReleasePlan::find(snapshot, in_scope, evaluator.options, known)
}

/// Returns the workloads of a `KIND/NAME` whose kind has no rollouts of its own, such as a custom
/// resource. The kind is spelled as in `-o name`.
pub(crate) fn find_other_workloads(
    snapshot: &Snapshot,
    word: &str,
    namespace: Option<&str>,
) -> Vec<ObjectRef> {
    let Some((kind, name)) = word.split_once('/') else { return Vec::new() };
    let residents = Residents::new(snapshot, &[]);
    let named = residents.workloads().filter(|key| {
        !matches!(
            key.kind,
            WorkloadKind::Deployment | WorkloadKind::StatefulSet | WorkloadKind::DaemonSet
        ) && key.kind.eq_ignore_ascii_case(kind)
            && key.name == name
            && namespace.is_none_or(|namespace| key.namespace == namespace)
    });
    named.map(workload_ref).collect()
}

/// Rates the harm of a problem, so that events can be compared by their sums.
fn weight(Problem { finding, .. }: &Problem) -> i64 {
    let harm = match finding.harm.class {
        _ if !finding.affects_verdict() || finding.severity == Severity::Unknown => 0,
        HarmClass::Degraded => 1,
        HarmClass::Outage => 4,
        HarmClass::Extension | HarmClass::MinorDataLoss => 8,
        HarmClass::Dependency => 16,
        HarmClass::Platform => 24,
        HarmClass::NeedsAction => 40,
        HarmClass::DataLoss => 60,
        HarmClass::Cascade => 100,
    };
    let factors = [finding.severity == Severity::Unsafe, finding.certainty == Certainty::Certain];
    factors.into_iter().fold(harm, |harm, applies| if applies { 2 * harm } else { harm })
}

/// Returns the harm of one event. A workload counts once, with its worst problem.
fn total_weight<'p>(problems: impl Iterator<Item = &'p Problem>) -> i64 {
    let mut worst: BTreeMap<&ObjectRef, i64> = BTreeMap::new();
    for problem in problems {
        let known = worst.entry(&problem.subject).or_default();
        *known = weight(problem).max(*known);
    }
    worst.into_values().sum()
}
