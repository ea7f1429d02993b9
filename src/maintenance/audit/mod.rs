//! `audit`: evaluates every drain, rollout and node failure, and searches for permanent fixes.
//!
//! `events` evaluates and weighs them, `candidates` proposes changes, and `search` picks the best.

mod candidates;
mod events;
mod search;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::checks::{results, rollout, workload_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{Audit, EventKind, PermanentFix, Problem, WorkloadAudit};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Remedy, Severity, Verdict};
use crate::document::script::Script;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::workloads::{self, WorkloadKey};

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
    let (outcomes, mut not_assessed) = evaluator.evaluate(snapshot, &events, false);
    not_assessed.extend(unread.not_assessed);
    let residents = workloads_by_node(snapshot);
    // A problem of a node, such as an unchecked drain or a lost control plane, concerns all on it.
    let concerned = |problem: &Problem| -> Vec<ObjectRef> {
        let on_node = problem.node.as_deref().filter(|_| problem.subject.namespace.is_none());
        let residents = on_node.and_then(|it| residents.get(it)).into_iter().flatten();
        residents.cloned().chain([problem.subject.clone()]).collect()
    };
    let counts = |_: &Event, it: &Problem| {
        scope.contains(&it.subject) || concerned(it).iter().any(|it| scope.contains(it))
    };
    let fixes = search::find_fixes(
        evaluator,
        snapshot,
        &outcomes,
        &Goal { max_fixes: MAX_FIXES, counts: &counts },
    );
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
    let mut findings =
        Vec::from_iter(problems.iter().map(|it| (*it.finding).clone()).chain(unread.findings));
    results::sort_findings(&mut findings);
    let is_prevented = |it: &Problem| {
        fixes.iter().flat_map(|fix| &fix.prevents).any(|other| search::is_same(it, other))
    };
    let mut open = Vec::from_iter(
        problems.iter().filter(|it| weight(it) > 0 && !is_prevented(it)).map(|it| (*it).clone()),
    );
    open.sort_by_key(|it| -weight(it));
    let (unavoidable, remaining) = open.into_iter().partition(|it| is_by_design(evaluator, it));
    let mut rows: BTreeMap<ObjectRef, [Option<&Finding>; 3]> = keys
        .iter()
        .map(workload_ref)
        .chain(residents.values().flatten().cloned())
        .map(|it| (it, [None; 3]))
        .collect();
    for problem in problems.iter().filter(|it| it.finding.affects_verdict()) {
        for workload in concerned(problem) {
            let Some(row) = rows.get_mut(&workload) else { continue };
            let known = &mut row[problem.event as usize];
            let both = known.iter().copied().chain([&*problem.finding]);
            *known = both.max_by_key(|it| (it.severity, it.rank()));
        }
    }
    rows.retain(|workload, _| scope.contains(workload));
    let worst = by_event.first().into_iter().flatten().filter(|it| it.finding.affects_verdict());
    Audit {
        header: results::build_header("Audit", snapshot, evaluator.install),
        verdict: Verdict::from_findings(&findings),
        helm_values: merge_values(&fixes),
        worst: worst.map(|it| (*it).clone()).collect(),
        workloads: workload_rows(rows),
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

fn workloads_by_node(snapshot: &Snapshot) -> BTreeMap<&str, BTreeSet<ObjectRef>> {
    let mut residents: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for pod in snapshot.pods.loaded().iter().filter(|it| !it.is_finished() && !it.is_mirror()) {
        let own = || WorkloadKey {
            kind: "Pod".into(),
            namespace: pod.key().0.to_owned(),
            name: pod.key().1.to_owned(),
        };
        let key = workloads::workload_key(snapshot, pod).unwrap_or_else(own);
        if let Some(node) = pod.node() {
            residents.entry(node).or_default().insert(workload_ref(&key));
        }
    }
    residents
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

fn workload_rows(rows: BTreeMap<ObjectRef, [Option<&Finding>; 3]>) -> Vec<WorkloadAudit> {
    let mut rows = Vec::from_iter(rows);
    rows.sort_by_cached_key(|(_, worst)| {
        let mut grades =
            worst.map(|it| it.map_or((Severity::Info, None), |it| (it.severity, Some(it.rank()))));
        grades.sort_by_key(|it| Reverse(*it));
        Reverse(grades)
    });
    let row = |(object, worst): (ObjectRef, [Option<&Finding>; 3])| {
        let [drain, rollout, node_failure] =
            worst.map(|it| Verdict::from_findings(it.map_or(&[], std::slice::from_ref)));
        WorkloadAudit {
            kind: object.kind,
            namespace: object.namespace.unwrap_or_default(),
            name: object.name,
            drain,
            rollout,
            node_failure,
            worst: worst.map(|it| it.cloned().map(Box::new)),
        }
    };
    rows.into_iter().map(row).collect()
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
