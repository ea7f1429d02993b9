//! `audit`: evaluates every drain, rollout and node failure, and searches for permanent fixes.
//!
//! `events` evaluates and weighs them, and `cells` splits them by workload. `cures` chooses the fixes
//! of each risk, `proof` simulates them, and `fix_list` checks them together.

mod cells;
mod cures;
mod events;
mod fix_list;
mod proof;
mod self_admission;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::checks::impact::conclusion::keep_worst_per_object;
use crate::checks::impact::requests::RequestCheck;
use crate::checks::risks::causes::{self, EventInfo};
use crate::checks::risks::notes;
use crate::checks::risks::text::{MANY_EVENTS, ONE_EVENT};
use crate::checks::{object_ref, results, rollout, workload_ref};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{Audit, EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity, Verdict};
use crate::document::gap::Gap;
use crate::document::node_failure::NodeFailure;
use crate::document::risk::{Cause, Risk, Risks};
use crate::fixes::FixContext;

use cells::{CellTable, Residents};
use cures::SimulatedFix;
use events::{Depth, Outcomes, total_weight, weight};
pub(crate) use events::{Evaluator, Event};
use proof::Prover;

/// The workloads that an audit is about.
#[derive(Debug, Default)]
pub(crate) struct AuditScope {
    pub namespace: Option<String>,
    /// Empty for all.
    pub workloads: Vec<ObjectRef>,
    /// Whether to skip the search for fixes, which takes most of the time.
    pub skips_fixes: bool,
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
    let mut prover = Prover::new(evaluator, snapshot, outcomes.clone());
    // An event decides its gaps for all workloads together. The table decides them for each.
    outcomes.values_mut().for_each(|all| all.retain(|it| it.code != Code::NotAssessed));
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
            conclusion.findings.iter_mut().for_each(|it| it.node = event.node().cloned());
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
            Reverse((it.finding.affects_verdict(), it.finding.severity, weight(it)))
        })
    });
    by_event.sort_by_cached_key(|all| {
        let severity =
            all.first().filter(|it| it.finding.affects_verdict()).map(|it| it.finding.severity);
        Reverse((severity, total_weight(all.iter().copied())))
    });
    let problems = Vec::from_iter(by_event.iter().flatten().copied());
    let mut findings = Vec::from_iter(problems.iter().map(|it| (*it.finding).clone()));
    let (mut risks, mut fixes) = (Vec::new(), Vec::new());
    if !scope.skips_fixes {
        let unread = unchecked
            .iter()
            .flat_map(|(kind, it)| causes::problems_by_node(snapshot, *kind, &it.findings));
        let unread = Vec::from_iter(unread);
        let all = Vec::from_iter(problems.iter().copied().chain(&unread));
        let found =
            cures::find(&mut prover, &all, MANY_EVENTS, |problem| scope.contains(&problem.subject));
        findings.extend(found.revealed.into_iter().map(|problem| *problem.finding));
        (risks, fixes) = (found.risks, fix_list::build(&prover, found.fixes));
        let in_scope = keys.iter().filter(|key| scope.contains(&workload_ref(key)));
        let (context, options) = (FixContext::new(snapshot, evaluator.install), evaluator.options);
        let mut notes = self_admission::risks(context, in_scope.clone(), &risks, &options.kubectl);
        findings.extend(notes.iter().filter_map(Risk::lead).cloned());
        // The events have reported the findings above `info`.
        let check = RequestCheck::new(snapshot);
        let minor = in_scope.flat_map(|key| check.of_restart(key));
        let mut minor = Vec::from_iter(minor.filter(|it| it.severity == Severity::Info));
        keep_worst_per_object(&mut minor, &options.accept);
        notes.extend(notes::risks(snapshot, EventInfo::new(EventKind::Rollout, &[]), &minor));
        findings.extend(minor);
        risks = Risks { counted: risks, notes }.into_merged();
    }
    findings.extend(unchecked.into_iter().flat_map(|(_, it)| it.findings));
    results::sort_findings(&mut findings);

    let is_prevented = |it: &Problem| {
        fixes.iter().flat_map(|fix| &fix.prevents).any(|other| proof::is_same(it, other))
    };
    let mut open = Vec::from_iter(
        problems.iter().filter(|it| weight(it) > 0 && !is_prevented(it)).map(|it| (*it).clone()),
    );
    open.sort_by_key(|it| -weight(it));
    let (unavoidable, remaining) =
        open.into_iter().partition(|it| it.cause == Cause::WorkerRollout);
    Audit {
        header: results::build_header("Audit", snapshot, evaluator.install),
        verdict: Verdict::from_findings(&findings),
        is_blocked: problems.iter().any(|it| it.blocks && it.finding.affects_verdict()),
        helm_values: fix_list::merge_values(&fixes),
        risks,
        workloads: table.into_rows(),
        fixes,
        remaining,
        unavoidable,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// Adds the risks of a failure. A finding whose cure was simulated gets that fix as its remedy.
pub(crate) fn attach_risks(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    document: &mut NodeFailure,
) {
    let event = Event::Failure(document.nodes.clone());
    let problems = events::problems(snapshot, &event, document.findings.clone());
    let mut prover = Prover::new(evaluator, snapshot, Outcomes::from([(event, problems.clone())]));
    let found = cures::find(&mut prover, &Vec::from_iter(&problems), ONE_EVENT, |_| false);
    for SimulatedFix { fix, prevents, .. } in found.fixes {
        let remedy = fix.into_remedy(&evaluator.options.kubectl);
        let is_prevented =
            |finding: &&mut Finding| prevents.iter().any(|it| it.finding.key() == finding.key());
        document.findings.iter_mut().filter(is_prevented).for_each(|it| it.remedy = remedy.clone());
    }
    document.risks = found.risks;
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
