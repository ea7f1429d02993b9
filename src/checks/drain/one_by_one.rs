//! Assesses `--one-by-one`, which drains and uncordons each node in turn.
//!
//! Each drain starts from the cluster states that the previous one may leave.

use typed_arena::Arena;

use crate::cluster::snapshot::Snapshot;
use crate::document::conditional::ConditionalResult;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{DrainPreflight, NodeResult, WorkloadLoss};
use crate::gpustack::install;
use crate::simulation::eviction::baseline::Baseline;

use super::preflight::{self, DrainRequest, EvaluationOptions};
use super::sequence::{DrainSequence, FindingCollector};
use crate::fixes::one_by_one;

/// Maximum number of cluster states carried over from one drain to the next.
const MAX_SUCCESSOR_STATES: usize = 4;

/// Assesses the drains in order, and stops after one that is certain not to finish. With `quick`,
/// or if `max_successors` is 1, only the most likely cluster state is carried over between drains.
pub(crate) fn assess(
    snapshot: &Snapshot,
    request: &DrainRequest,
    options: EvaluationOptions,
) -> DrainPreflight {
    let max_states =
        if options.quick || options.max_successors == 1 { 1 } else { MAX_SUCCESSOR_STATES };
    let arena = Arena::new();
    let installations =
        install::find(snapshot, request.release.as_deref(), request.namespace.as_deref());
    let start = Baseline::new(snapshot);
    let mut sequence = DrainSequence::new(start.clone(), &arena);
    let mut collector = FindingCollector::default();
    let mut combined: Option<DrainPreflight> = None;
    let mut earlier_drains_finish = true;
    for (index, node) in request.nodes.iter().enumerate() {
        let node_request = DrainRequest {
            nodes: vec![node.clone()],
            later_nodes: request.nodes[index + 1..].to_vec(),
            ..request.clone()
        };

        let options = EvaluationOptions {
            max_successors: if node_request.later_nodes.is_empty() { 0 } else { max_states },
            ..options
        };
        let (first, others, successors) =
            sequence.simulate_drain(&installations, &node_request, options);
        let mut step = merge_alternatives(first, others, earlier_drains_finish);
        collector.add_unknowns(&step);
        collector.add_findings(step.findings.take());
        earlier_drains_finish &= step.drain.outcome == DrainOutcome::Finishes;
        combined = Some(match combined {
            None => step,
            Some(earlier) => append_drain(earlier, step),
        });
        if successors.is_empty() {
            break;
        }
        sequence = sequence.advance(successors);
    }
    let mut document = combined.unwrap_or_else(|| {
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
            cause: None,
            certainty: Certainty::Certain,
            why: Some("an earlier drain does not finish".to_owned()),
        });
    }
    document.findings.extend(collector.take_findings());
    document.header.provided = collector.conditional_result(document.findings.verdict());
    document.not_assessed = collector.not_assessed();
    document.nodes.clone_from(&request.nodes);
    (document.uncordon, document.cordoned) = (None, request.cordoned_nodes(snapshot));
    let DrainRequest { kubectl, nodes, flag_args, .. } = request;
    document.call = request.call();
    document.call.waits = one_by_one::waits_between_nodes(
        kubectl,
        nodes,
        &document.evictions,
        &document.losses,
        &start,
    );
    let (unattended, with_pauses) = one_by_one::command_line_for_nodes(
        kubectl,
        snapshot,
        nodes,
        flag_args,
        &document.call.waits,
    );
    (document.drain_command, document.drain_with_pauses) = (unattended, Some(with_pauses));
    document
}

/// Merges the documents for one drain from different starting states.
///
/// A finding keeps its certainty only if all documents agree on it and the earlier drains finish
/// (`earlier_drains_finish`). Otherwise it is downgraded to possible.
fn merge_alternatives(
    mut first: DrainPreflight,
    others: Vec<DrainPreflight>,
    earlier_drains_finish: bool,
) -> DrainPreflight {
    let count = others.len() + 1;
    let same = |a: &Finding, b: &Finding| a.code == b.code && a.object == b.object;
    let mut findings: Vec<Finding> = Vec::new();
    for candidate in first.findings.iter().chain(others.iter().flat_map(|other| &other.findings)) {
        if findings.iter().any(|known| same(known, candidate)) {
            continue;
        }
        let matching: Vec<&Finding> = std::iter::once(&first)
            .chain(&others)
            .filter_map(|document| document.findings.iter().find(|other| same(other, candidate)))
            .collect();
        let worst = matching
            .iter()
            .copied()
            .max_by_key(|finding| finding.severity)
            .unwrap_or(candidate)
            .clone();
        let everywhere = matching.len() == count
            && matching.iter().all(|finding| finding.severity == worst.severity);
        findings.push(if everywhere && earlier_drains_finish {
            worst
        } else {
            downgrade_to_possible(worst)
        });
    }
    first.findings.take();
    first.findings.extend(findings);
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
    let is_hedged = finding.certainty != Certainty::Certain || finding.message.contains(" may ");
    let message = if !is_hedged && severity > Severity::Info {
        format!("it may happen that {}", finding.message)
    } else {
        finding.message
    };
    Finding { severity, message, certainty: Certainty::Possible, ..finding }
}

/// Appends the rows and the outcome of the next drain.
fn append_drain(mut combined: DrainPreflight, next: DrainPreflight) -> DrainPreflight {
    if next.drain.outcome > combined.drain.outcome {
        combined.drain.outcome = next.drain.outcome;
        combined.drain.certainty = next.drain.certainty;
        combined.drain.why = next.drain.why;
        combined.drain.cause = next.drain.cause;
    } else if combined.drain.outcome == DrainOutcome::Finishes {
        combined.drain.why = format!("{}, then {}", combined.drain.why, next.drain.why);
        combined.drain.cause = None;
    }
    combined.drain.per_node.extend(next.drain.per_node);
    combined.evictions.extend(next.evictions);
    combined.unserved.extend(
        next.unserved
            .into_iter()
            .filter(|row| !combined.unserved.contains(row))
            .collect::<Vec<_>>(),
    );
    combined.leaders.extend(next.leaders);
    WorkloadLoss::merge_into(&mut combined.losses, next.losses);
    for (workload, counts) in next.ready_counts {
        let known = combined.ready_counts.entry(workload).or_insert(counts);
        *known = counts.min(*known);
    }
    // These sentences hold only for the first drain.
    combined.avoided_traps.clear();
    combined.preempted.extend(next.preempted);
    combined.models.extend(next.models);
    if combined.moving.is_empty() {
        combined.moving = next.moving;
    }
    // A later drain starts from a sample of the earlier one's outcomes, so it bounds no load.
    combined.node_loads.clear();
    combined.after = next.after;

    combined
}
