//! Assesses `--one-by-one`, which drains and uncordons each node in turn.
//!
//! Each drain starts from the cluster states that the previous one may leave.

use typed_arena::Arena;

use crate::cluster::snapshot::Snapshot;
use crate::document::conditional::ConditionalResult;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{DrainPreflight, NodeResult, WorkloadLoss};
use crate::gpustack::install;
use crate::simulation::baseline::Baseline;

use super::one_by_one_command;
use super::preflight::{self, DrainRequest, EvaluationOptions};
use super::sequence::{DrainSequence, FindingCollector};

/// Maximum number of cluster states carried over from one drain to the next.
const MAX_SUCCESSOR_STATES: usize = 4;

/// Assesses the drains in order, and stops after one that is certain not to finish. With `quick`,
/// only one cluster state is carried over between drains.
pub fn assess(
    snapshot: &Snapshot,
    request: &DrainRequest,
    wanted: EvaluationOptions,
) -> DrainPreflight {
    let futures = if wanted.quick { 1 } else { MAX_SUCCESSOR_STATES };
    let all = Arena::new();
    let found = install::find(snapshot, request.release.as_deref(), request.namespace.as_deref());
    let start = Baseline::new(snapshot);
    let mut sequence = DrainSequence::new(start.clone(), &all);
    let mut tally = FindingCollector::default();
    let mut whole: Option<DrainPreflight> = None;
    let mut sure = true;
    for (index, node) in request.nodes.iter().enumerate() {
        let alone = DrainRequest {
            nodes: vec![node.clone()],
            later_nodes: request.nodes[index + 1..].to_vec(),
            ..request.clone()
        };

        let wanted = EvaluationOptions {
            max_successors: if alone.later_nodes.is_empty() { 0 } else { futures },
            ..wanted
        };
        let (first, others, successors) = sequence.simulate_drain(&found, &alone, wanted);
        let mut turn = merge_alternatives(first, others, sure);
        tally.add_unknowns(&turn);
        tally.add_findings(std::mem::take(&mut turn.findings));
        sure &= turn.drain.outcome == DrainOutcome::Finishes;
        whole = Some(match whole {
            None => turn,
            Some(before) => append_drain(before, turn),
        });
        if successors.is_empty() {
            break;
        }
        sequence = sequence.advance(successors);
    }
    let mut document = whole.unwrap_or_else(|| {
        preflight::evaluate_drain(
            &start,
            &install::Installations::None,
            request,
            EvaluationOptions::default(),
        )
        .0
    });
    for node in &request.nodes[document.drain.per_node.len()..] {
        document.drain.per_node.push(NodeResult {
            node: node.clone(),
            outcome: DrainOutcome::NotReached,
            certainty: Certainty::Certain,
            why: Some("an earlier drain does not finish".to_owned()),
        });
    }
    document.findings.extend(tally.take_findings());
    document.verdict = Verdict::from_findings(&document.findings);
    document.header.provided = tally.conditional_result(document.verdict);
    document.not_assessed = tally.not_assessed();
    document.nodes.clone_from(&request.nodes);
    let (cordoned, schedulable) = request.partition_by_cordon(snapshot);
    (document.uncordon, document.cordoned) = (None, cordoned);
    document.undo_cordons = request.uncordon_command(&schedulable);
    let (unattended, with_pauses) = one_by_one_command::command_line_for_nodes(
        &request.kubectl,
        &request.nodes,
        &request.flag_args,
        &document.evictions,
        &document.losses,
        &start,
    );
    (document.drain_command, document.drain_with_pauses) = (unattended, Some(with_pauses));
    document
}

/// Merges the documents for one drain from different starting states.
///
/// A finding keeps its certainty only if all documents agree on it and the earlier drains finish
/// (`sure`). Otherwise it is downgraded to possible.
fn merge_alternatives(
    mut first: DrainPreflight,
    others: Vec<DrainPreflight>,
    sure: bool,
) -> DrainPreflight {
    let count = others.len() + 1;
    let same = |a: &Finding, b: &Finding| a.code == b.code && a.object == b.object;
    let mut findings: Vec<Finding> = Vec::new();
    for candidate in first.findings.iter().chain(others.iter().flat_map(|other| &other.findings)) {
        if findings.iter().any(|known| same(known, candidate)) {
            continue;
        }
        let alike: Vec<&Finding> = std::iter::once(&first)
            .chain(&others)
            .filter_map(|document| document.findings.iter().find(|other| same(other, candidate)))
            .collect();
        let worst = alike
            .iter()
            .copied()
            .max_by_key(|finding| finding.severity)
            .unwrap_or(candidate)
            .clone();
        let everywhere =
            alike.len() == count && alike.iter().all(|finding| finding.severity == worst.severity);
        findings.push(if everywhere && sure { worst } else { downgrade_to_possible(worst) });
    }
    first.findings = findings;
    for other in others {
        if other.drain.outcome != first.drain.outcome {
            let worse = first.drain.outcome.max(other.drain.outcome);
            if worse == other.drain.outcome {
                first.drain = other.drain;
            }
            first.drain.certainty = Certainty::Possible;
            for node in &mut first.drain.per_node {
                node.certainty = Certainty::Possible;
            }
        }
        for row in &mut first.evictions {
            if let Some(same) = other
                .evictions
                .iter()
                .find(|same| same.pod == row.pod && same.namespace == row.namespace)
                && same.replacement != row.replacement
            {
                row.replacement.certainty = Certainty::Possible;
                row.replacement.outcome = row.replacement.outcome.max(same.replacement.outcome);
                row.replacement.nodes.extend(same.replacement.nodes.iter().cloned());
                row.replacement.nodes.sort();
                row.replacement.nodes.dedup();
            }
        }
        first.header.provided =
            ConditionalResult::combine(first.header.provided.iter().chain(&other.header.provided));
        first.not_assessed.extend(other.not_assessed);
        WorkloadLoss::merge_into(&mut first.losses, other.losses);
        first.after.pending_pods = first.after.pending_pods.union(other.after.pending_pods);
        first.unserved.extend(
            other
                .unserved
                .into_iter()
                .filter(|row| !first.unserved.contains(row))
                .collect::<Vec<_>>(),
        );
        first.leaders.extend(
            other
                .leaders
                .into_iter()
                .filter(|row| !first.leaders.contains(row))
                .collect::<Vec<_>>(),
        );
    }
    first
}

/// Downgrades a finding to possible, and its severity from unsafe to at-risk.
fn downgrade_to_possible(finding: Finding) -> Finding {
    let severity = match finding.severity {
        Severity::Unsafe => Severity::AtRisk,
        other => other,
    };
    Finding { severity, certainty: Certainty::Possible, ..finding }
}

/// Appends the rows and the outcome of the next drain.
fn append_drain(mut before: DrainPreflight, turn: DrainPreflight) -> DrainPreflight {
    if turn.drain.outcome > before.drain.outcome {
        before.drain.outcome = turn.drain.outcome;
        before.drain.certainty = turn.drain.certainty;
        before.drain.why = turn.drain.why;
    } else if before.drain.outcome == DrainOutcome::Finishes {
        before.drain.why = format!("{}, then {}", before.drain.why, turn.drain.why);
    }
    before.drain.per_node.extend(turn.drain.per_node);
    before.evictions.extend(turn.evictions);
    before.unserved.extend(
        turn.unserved.into_iter().filter(|row| !before.unserved.contains(row)).collect::<Vec<_>>(),
    );
    before.leaders.extend(turn.leaders);
    WorkloadLoss::merge_into(&mut before.losses, turn.losses);
    before.preempted.extend(turn.preempted);
    before.models.extend(turn.models);
    if before.moving.is_empty() {
        before.moving = turn.moving;
    }
    // A later drain starts from a sample of the earlier one's outcomes, so it bounds no load.
    before.node_loads.clear();
    before.after = turn.after;

    before
}
