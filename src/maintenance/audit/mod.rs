//! `audit`: evaluates every drain, rollout and node failure, and searches for permanent fixes.
//!
//! `events` evaluates and weighs them, and `cells` splits them by workload. `candidates` proposes
//! changes, and `search` picks the best.

mod candidates;
mod cells;
mod events;
mod search;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::checks::{object_ref, results, rollout, workload_ref};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{Audit, EventKind, PermanentFix, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Remedy, Verdict};
use crate::document::gap::Gap;
use crate::document::script::Script;
use crate::gpustack::components::ComponentId;

use cells::{CellTable, Residents};
pub(crate) use events::{Evaluator, Event};
use events::{Outcomes, is_lasting, total_weight, weight};
use search::Goal;

const MAX_FIXES: usize = 5;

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
    let (mut outcomes, questions) = evaluator.evaluate(snapshot, &events, false);
    let residents = Residents::new(snapshot, &keys);
    let counts = |event: &Event, problem: &Problem| {
        residents.concerned_by(event, problem).iter().any(|object| scope.contains(object))
    };
    let goal = Goal { max_fixes: MAX_FIXES, counts: &counts };
    let fixes = match scope.skips_fixes {
        true => Vec::new(),
        false => search::find_fixes(evaluator, snapshot, &outcomes, &goal),
    };
    // An event decides its gaps for all workloads together. The table decides them for each.
    outcomes.values_mut().for_each(|all| all.retain(|it| it.code != Code::NotAssessed));
    let mut table = CellTable::new(&residents, scope, nodes);
    let conclude = |gaps: &BTreeSet<Gap>, about: &ObjectRef| {
        results::finalize_findings(Vec::new(), gaps, about, evaluator.options)
    };
    let mut unchecked =
        vec![unread, conclude(&table.gaps(), &object_ref("Cluster", "", "cluster"))];
    for (event, problems) in &outcomes {
        problems.iter().for_each(|problem| table.add_problem(event, problem));
        if let Some(open) = questions.get(event) {
            let mut conclusion = conclude(&table.add_gaps(event, problems, open), &event.object());
            conclusion.findings.iter_mut().for_each(|it| it.node = event.node().cloned());
            unchecked.push(conclusion);
        }
    }
    let not_assessed = BTreeSet::from_iter(unchecked.iter().flat_map(|it| it.not_assessed.clone()));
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
    findings.extend(unchecked.into_iter().flat_map(|conclusion| conclusion.findings));
    results::sort_findings(&mut findings);
    let is_prevented = |it: &Problem| {
        fixes.iter().flat_map(|fix| &fix.prevents).any(|other| search::is_same(it, other))
    };
    let mut open = Vec::from_iter(
        problems.iter().filter(|it| weight(it) > 0 && !is_prevented(it)).map(|it| (*it).clone()),
    );
    open.sort_by_key(|it| -weight(it));
    let (unavoidable, remaining) = open.into_iter().partition(|it| is_by_design(evaluator, it));
    let worst = by_event.first().into_iter().flatten().filter(|it| it.finding.affects_verdict());
    Audit {
        header: results::build_header("Audit", snapshot, evaluator.install),
        verdict: Verdict::from_findings(&findings),
        helm_values: merge_values(&fixes),
        worst: worst.map(|it| (*it).clone()).collect(),
        workloads: table.into_rows(),
        fixes,
        remaining,
        unavoidable,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// Gives the findings of one event the best permanent fix as their remedy, if it prevents any.
pub(crate) fn attach_best_fix(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    event: &Event,
    findings: &mut [Finding],
) {
    let outcomes =
        Outcomes::from([(event.clone(), events::problems(snapshot, event, findings.to_vec()))]);
    let goal = Goal { max_fixes: 2, counts: &|other, _| other == event };
    for fix in search::find_fixes(evaluator, snapshot, &outcomes, &goal) {
        let script = fix.commands.iter().cloned().map(Script::from).reduce(Script::then);
        let text = std::iter::once(fix.text).chain(fix.warnings).collect::<Vec<_>>().join(". ");
        let remedy = Remedy::new(if script.is_some() { format!("{text}:") } else { text })
            .with_command(script)
            .with_values_key((!fix.values.is_empty()).then(|| fix.values.join(" and ")));
        let prevented = |finding: &&mut Finding| {
            fix.prevents.iter().any(|it| it.finding.key() == finding.key())
        };
        for finding in findings.iter_mut().filter(prevented) {
            (finding.remedy, finding.fallback_remedies) = (remedy.clone(), Vec::new());
        }
    }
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

/// Returns whether a problem is the outage of GPUStack's worker in its own rollout. The chart uses
/// `Recreate` because two versions of its API conflict.
fn is_by_design(
    evaluator: &Evaluator<'_>,
    Problem { event, subject, code, finding, .. }: &Problem,
) -> bool {
    let component = evaluator
        .install
        .and_then(|it| it.component_of(subject.namespace.as_deref()?, &subject.name));
    *event == EventKind::Rollout
        && component == Some(ComponentId::Worker)
        && *code != Code::RolloutBreaksSpread
        && !is_lasting(finding)
}

/// Merges settings such as `worker.replicas: 2` into one YAML document.
fn merge_values(fixes: &[PermanentFix]) -> Option<String> {
    let mut all = json!({});
    for setting in fixes.iter().flat_map(|it| &it.values) {
        let (path, value) = setting.split_once(": ")?;
        let value: Value = serde_saphyr::from_str(value).ok()?;
        json_patch::merge(
            &mut all,
            &path.rsplit('.').fold(value, |inner, key| json!({key: inner})),
        );
    }
    serde_saphyr::to_string(&all).ok().filter(|_| all != json!({}))
}
