//! Explains when the next node can be drained, based on the state after this drain.

use crate::document::codes::Code;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{self};
use crate::document::plan::Plan;
use crate::document::preflight::{DrainPreflight, ReplacementOutcome};

/// Describes the state after the drain: Pending pods, exhausted PDBs, and what to wait for.
pub(super) fn describe_aftermath(doc: &DrainPreflight) -> Vec<String> {
    let after = &doc.after;
    let mut lines = Vec::new();
    if !after.pending.is_empty() {
        let is_certain = after.pending.len() <= after.pending_pods.least.try_into().unwrap_or(0);
        let are = if is_certain { "are" } else { "may be" };
        lines.push(format!("after the drain, pods of {} {are} Pending", after.pending.join(", ")));
    }
    if !after.exhausted_budgets.is_empty() {
        lines
            .push(format!("no eviction is then allowed by {}", after.exhausted_budgets.join(", ")));
    }
    lines.push(format!("For the next node, {}", after.why));
    lines
}

/// Says what to wait for after the uncordon.
pub(super) fn note(doc: &DrainPreflight, plan: &Plan) -> Option<String> {
    if plan.outcome != DrainOutcome::Finishes {
        return None;
    }
    // The document has only the state after the unchanged drain.
    let condition = if !plan.is_unchanged_drain {
        (doc.after.pending_pods.most > 0).then(|| "no pod is Pending".to_owned())?
    } else if doc.after.next_node_may_follow {
        wait_without_uncordon(doc)?
    } else {
        partial_recovery_target(doc).or_else(|| next_drain_condition(doc))?
    };
    Some(format!("wait until {condition} before you drain the next node"))
}

/// Returns the readiness to wait for if a workload does not recover even after the uncordon.
fn partial_recovery_target(doc: &DrainPreflight) -> Option<String> {
    let loss =
        doc.losses.iter().find(|loss| loss.after_uncordon.most < loss.before.min(loss.desired))?;
    Some(format!("{} is {}/{} Ready", loss.title(), loss.before.min(loss.desired), loss.desired))
}

/// Returns the condition that must hold before the next node is drained.
fn next_drain_condition(doc: &DrainPreflight) -> Option<String> {
    let short: Vec<String> = doc
        .losses
        .iter()
        .filter(|loss| loss.after.least < loss.after_uncordon.most)
        .map(|loss| {
            format!(
                "{} is {}/{} Ready",
                loss.title(),
                loss.after_uncordon.most.min(loss.desired),
                loss.desired
            )
        })
        .collect();

    Some(match (short.as_slice(), doc.after.exhausted_budgets.as_slice()) {
        ([], [budget, ..]) => format!("PDB {budget} allows an eviction again"),
        ([], []) if doc.after.pending.is_empty() => return None,
        ([], []) => "the Pending pods are Ready".to_owned(),
        ([one], _) => one.clone(),
        _ => "the Pending pods are Ready".to_owned(),
    })
}

/// Returns what to wait for if the next node does not have to wait for the uncordon.
fn wait_without_uncordon(doc: &DrainPreflight) -> Option<String> {
    let mut reboot = doc.reboot.findings.iter();
    let member = reboot.any(|finding| finding.code == Code::EtcdQuorumAtEdge);
    match doc
        .removed_pods()
        .filter(|row| row.replacement.outcome == ReplacementOutcome::Lands)
        .count()
    {
        _ if member => {
            Some(format!("the etcd member of {} is up again", phrasing::describe_nodes(&doc.nodes)))
        }
        0 => None,
        1 => Some("the replacement is Ready".to_owned()),
        _ => Some("the replacements are Ready".to_owned()),
    }
}
