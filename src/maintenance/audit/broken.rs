//! Adds what is broken now to an audit.

use std::cell::LazyCell;

use crate::checks::acceptance::mark_accepted;
use crate::checks::failure::current;
use crate::checks::present;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::findings::sort_findings;
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::Fault;
use crate::document::risk::Cause;
use crate::document::stuck::FailedNode;
use crate::kubernetes::health;
use crate::maintenance::records::leftovers;
use crate::remediation::lasting::events::{self, Evaluator, Event, Outcomes};
use crate::remediation::repaired::Faults;
use crate::simulation::eviction::baseline::Baseline;

use super::AuditScope;

/// The number of dead nodes whose steps an audit prints. `node-failure` has those of the others.
const MAX_FAILED_NODES: usize = 2;

/// Returns the problems of the present `findings`, and those that they hide. Also gives the
/// problems in `outcomes` that follow from them their cause. `counts` selects those in the scope.
pub(super) fn assess(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    findings: Vec<Finding>,
    outcomes: &mut Outcomes,
    counts: impl Fn(&Event, &Problem) -> bool,
) -> Vec<Problem> {
    let faults = Faults::new(&findings);
    let mut problems = events::problems(snapshot, &Event::View, findings);
    faults.claim_unrepaired(outcomes.values_mut().flatten());
    let Some(repaired) = faults.repair(snapshot) else { return problems };

    let is_unsafe = counted(outcomes, &counts).chain(&problems).any(Problem::is_unsafe);
    if is_unsafe {
        faults.claim_in_large_cluster(snapshot, outcomes.values_mut().flatten());
    }
    let affected = faults.affected_events(snapshot, outcomes, is_unsafe, |_| true);
    let after = evaluator.evaluate_with_limits(&repaired, &affected);
    let compared = outcomes.iter_mut().filter(|(event, _)| affected.contains(event));
    faults.claim(compared.flat_map(|(_, problems)| problems), &after);

    let known: Vec<&Problem> = counted(outcomes, &counts).chain(&problems).collect();
    let mut later: Vec<Problem> = counted(&after, &counts).cloned().collect();
    if !known.iter().copied().chain(&later).any(Problem::is_unsafe)
        && let Some(partly) = faults.repair_all_but_nodes(snapshot)
    {
        let after = evaluator.evaluate_with_limits(&partly, &affected);
        later.extend(counted(&after, &counts).filter(|problem| problem.is_unsafe()).cloned());
    }
    let hidden = faults.hidden(later, known.iter().map(|problem| &*problem.finding));
    problems.extend(hidden);
    problems
}

fn counted<'o>(
    outcomes: &'o Outcomes,
    counts: &impl Fn(&Event, &Problem) -> bool,
) -> impl Iterator<Item = &'o Problem> {
    outcomes
        .iter()
        .flat_map(move |(event, all)| all.iter().filter(move |problem| counts(event, problem)))
}

/// Returns the dead nodes that keep a workload down, with the steps that release their pods.
pub(super) fn failed_nodes(
    snapshot: &Snapshot,
    problems: &[Problem],
    kubectl: &CommandBuilder,
) -> Vec<FailedNode> {
    let baseline = LazyCell::new(|| Baseline::new(snapshot));
    let down =
        problems.iter().filter(|problem| problem.code == Code::NodeNotReady && problem.is_unsafe());
    let nodes = down.filter_map(|problem| snapshot.nodes.find("", &problem.object.name));
    nodes
        .filter(|node| current::has_failed(node))
        .filter_map(|node| current::failed_node(&baseline, &node.metadata.name, kubectl))
        .filter(|node| node.waiting.iter().any(|pod| pod.needs_action))
        .take(MAX_FAILED_NODES)
        .collect()
}

/// Returns the notes about the workloads that have no Ready pod yet.
pub(super) fn first_starts(findings: &[Finding]) -> Vec<Finding> {
    let is_note = |finding: &&Finding| {
        finding.severity == Severity::Info && finding.cause == Some(Cause::Broken(Fault::Starting))
    };
    findings.iter().filter(is_note).cloned().collect()
}

/// Returns the notes about the NotReady nodes that run no workload in the scope.
pub(super) fn idle_dead_nodes(snapshot: &Snapshot, findings: &[Finding]) -> Vec<Finding> {
    let is_note = |finding: &&Finding| {
        let node = snapshot.nodes.find("", &finding.object.name);
        finding.code == Code::NodeNotReady
            && finding.severity == Severity::Info
            && node.is_some_and(|node| !health::is_joining(snapshot, node))
    };
    findings.iter().filter(is_note).cloned().collect()
}

pub(super) fn findings_in_scope(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    scope: &AuditScope,
) -> Vec<Finding> {
    let mut findings = present::findings(snapshot, evaluator.install, &evaluator.options.kubectl);
    findings.extend(leftovers::stopped_maintenances(snapshot, &evaluator.options.kubectl));
    findings.retain_mut(|finding| {
        let Some(origin) = &mut finding.origin else { return false };
        let count = origin.workloads.len();
        origin.workloads.retain(|workload| scope.contains(workload));
        // A workload that the user has named matters, even if nothing depends on it.
        origin.is_isolated &= scope.workloads.is_empty();
        // A node may be unsafe only for workloads outside the scope.
        let is_partial = finding.code == Code::NodeNotReady && origin.workloads.len() < count;
        if origin.is_isolated || is_partial {
            finding.severity = finding.severity.min(Severity::AtRisk);
        }
        !origin.workloads.is_empty() || scope.contains(&finding.object)
    });
    mark_accepted(&evaluator.options.accept, &mut findings);
    sort_findings(&mut findings);
    findings
}
