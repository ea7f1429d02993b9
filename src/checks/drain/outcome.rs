//! Determines the overall outcome of a drain and the reason for it.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::outcome::BLOCKING_CODES;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::format_duration;
use crate::document::preflight::{DrainResult, NodeResult};
use crate::simulation::eviction::model::Candidate;
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;

use super::pods::pod_name;

/// Raises the at-risk causes to unsafe if the drain never finishes, but no single cause blocks it
/// in every final state.
pub(super) fn escalate_joint_causes(trace: &Trace<'_>, findings: &mut [Finding]) {
    let causes = || findings.iter().filter(|finding| BLOCKING_CODES.contains(&finding.code));
    if trace.final_states.iter().any(FinalState::finishes)
        || causes()
            .any(|finding| finding.severity == Severity::Unsafe || finding.condition.is_some())
    {
        return;
    }
    let possible = |finding: &&mut Finding| {
        BLOCKING_CODES.contains(&finding.code) && finding.severity == Severity::AtRisk
    };
    for finding in findings.iter_mut().filter(possible) {
        finding.severity = Severity::Unsafe;
    }
}

pub(super) fn drain_result(traces: &[Trace<'_>], findings: &[Finding]) -> DrainResult {
    let node_count = traces[0].model.nodes.len();
    let per_node: Vec<NodeResult> = (0..node_count)
        .map(|position| {
            let all: Vec<(DrainOutcome, Frequency)> =
                traces.iter().map(|trace| trace.node_outcome(position)).collect();
            let node = traces[0].model.node_name(position);
            let (outcome, certainty) = common_outcome(&all);
            let certainty = if waits_for_operators(traces, Some(position))
                || waits_for_new_node(findings, Some(node))
            {
                Certainty::Possible
            } else {
                certainty
            };
            let is_blocked = !matches!(
                outcome,
                DrainOutcome::Finishes | DrainOutcome::NotReached | DrainOutcome::Unknown
            );
            let cause = blocking_finding(findings, Some(node)).filter(|_| is_blocked);
            let why = match outcome {
                DrainOutcome::NotReached => {
                    Some("the drain of an earlier node does not end".to_owned())
                }
                DrainOutcome::Unknown => Some("it depends on what was not read".to_owned()),
                _ => cause.map(|it| it.message.clone()),
            };
            NodeResult {
                node: node.to_owned(),
                outcome,
                certainty,
                why,
                cause: cause.map(Finding::key),
            }
        })
        .collect();
    let all: Vec<(DrainOutcome, Frequency)> = traces.iter().map(overall_outcome).collect();
    let (outcome, certainty) = common_outcome(&all);
    let waits = outcome == DrainOutcome::Finishes && waits_for_operators(traces, None);
    // The longest wait is the one that the user notices.
    let delays = findings.iter().filter(|finding| finding.code == Code::PdbDelaysDrain);
    let delay = delays.max_by_key(|finding| finding.certainty);
    let delay = delay.filter(|_| outcome == DrainOutcome::Finishes);
    let awaits_start = delay.is_some_and(|finding| finding.certainty == Certainty::Possible);
    let certainty = if waits || awaits_start || waits_for_new_node(findings, None) {
        Certainty::Possible
    } else {
        certainty
    };
    let is_held = waits || !matches!(outcome, DrainOutcome::Finishes | DrainOutcome::Unknown);
    let cause = blocking_finding(findings, None).filter(|_| is_held).or(delay);
    let why = match (cause, outcome) {
        (Some(cause), _) => cause.message.clone(),
        (None, _) if waits => "an eviction waits until an operator allows it".to_owned(),
        (None, DrainOutcome::Finishes) => describe_finished_drain(&traces[0]),
        (None, DrainOutcome::Unknown) => "it depends on what was not read".to_owned(),
        (None, _) => format!("it {}", outcome.as_str()),
    };
    let wait_seconds = super::waits::longest(traces);
    DrainResult { outcome, certainty, why, cause: cause.map(Finding::key), wait_seconds, per_node }
}

/// Returns the first finding that blocks the drain of `node`, or of any node.
fn blocking_finding<'a>(findings: &'a [Finding], node: Option<&str>) -> Option<&'a Finding> {
    findings
        .iter()
        .filter(|finding| {
            BLOCKING_CODES.contains(&finding.code)
                && finding.severity >= Severity::AtRisk
                && finding.severity != Severity::Unknown
        })
        .find(|finding| node.is_none_or(|node| finding.node.as_deref() == Some(node)))
}

/// Returns whether a new node may end all that certainly blocks the drain of `node`, or of any node.
fn waits_for_new_node(findings: &[Finding], node: Option<&str>) -> bool {
    let mut causes = findings.iter().filter(|finding| {
        BLOCKING_CODES.contains(&finding.code)
            && node.is_none_or(|node| finding.node.as_deref() == Some(node))
    });
    causes.clone().any(|cause| cause.condition.is_some())
        && causes.all(|cause| cause.severity != Severity::Unsafe)
}

/// Returns the worst outcome across all nodes, and how often it occurs.
fn overall_outcome(trace: &Trace<'_>) -> (DrainOutcome, Frequency) {
    let worst_in_state = |end: &FinalState<'_>| {
        end.node_outcomes.iter().copied().max().unwrap_or(DrainOutcome::Finishes)
    };
    let worst =
        trace.final_states.iter().map(worst_in_state).max().unwrap_or(DrainOutcome::Unknown);
    (worst, trace.frequency(|end| worst_in_state(end) == worst))
}

/// Returns whether an eviction has to wait for an operator to unblock it.
fn waits_for_operators(traces: &[Trace<'_>], position: Option<usize>) -> bool {
    traces.iter().any(|trace| {
        let mut pods = trace.final_states.iter().flat_map(|end| &end.unblocked_by_operator);
        pods.any(|pod| {
            position.is_none_or(|position| trace.model.candidates[*pod].drain_position == position)
        })
    })
}

/// Returns the outcome shared by all assumptions about unknown data, or `Unknown` if they disagree.
fn common_outcome(all: &[(DrainOutcome, Frequency)]) -> (DrainOutcome, Certainty) {
    let outcomes: BTreeSet<DrainOutcome> = all.iter().map(|(outcome, _)| *outcome).collect();
    match outcomes.iter().next() {
        Some(outcome) if outcomes.len() == 1 => (
            *outcome,
            if all.iter().all(|(_, frequency)| *frequency == Frequency::Always) {
                Certainty::Certain
            } else {
                Certainty::Possible
            },
        ),
        _ => (DrainOutcome::Unknown, Certainty::Possible),
    }
}

/// Grace period, in seconds, above which the summary names the slowest pod.
const LONG_GRACE_SECONDS: u64 = 600;

fn describe_finished_drain(trace: &Trace<'_>) -> String {
    let removed = pods_to_remove(trace);
    let grace = |candidate: &&Candidate<'_>| {
        trace.model.flags.effective_grace_period(candidate.pod).as_secs()
    };
    match removed
        .iter()
        .copied()
        .max_by_key(grace)
        .filter(|slowest| grace(slowest) > LONG_GRACE_SECONDS)
    {
        Some(slowest) => {
            let time =
                i64::try_from(grace(&slowest)).map_or_else(|_| "years".to_owned(), format_duration);
            format!(
                "{}. Pod {} may take {time} to stop",
                describe_removals(trace, removed.len()),
                pod_name(slowest)
            )
        }
        None => describe_removals(trace, removed.len()),
    }
}

/// Returns the pods whose removal the drain requests.
fn pods_to_remove<'t, 'a>(trace: &'t Trace<'a>) -> Vec<&'t Candidate<'a>> {
    let model = &trace.model;
    model.candidates.iter().filter(|candidate| model.is_removal_requested(candidate)).collect()
}

/// Describes how many pods are removed, and in how many rounds.
fn describe_removals(trace: &Trace<'_>, removed: usize) -> String {
    let rounds = trace
        .final_states
        .iter()
        .flat_map(|end| &end.fates)
        .filter_map(|fate| fate.round())
        .max()
        .unwrap_or(0);
    let verb = if trace.model.flags.disable_eviction { "deleted" } else { "evicted" };
    match removed {
        0 => format!("no pod is {verb}"),
        1 => format!("1 pod is {verb}"),
        many if rounds > 1 => format!("{many} pods are {verb}, in {rounds} rounds"),
        many => format!("{many} pods are {verb}"),
    }
}
