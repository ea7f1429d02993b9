//! Explains when the next node can be drained, based on the state after this drain.

use crate::document::codes::Code;
use crate::document::phrasing::{self, with_period};
use crate::document::preflight::{DrainPreflight, ReplacementOutcome};
use crate::render::page::{Block, Prose};

/// Describes the state after the drain: Pending pods, exhausted PDBs, and what to wait for.
pub(super) fn blocks(doc: &DrainPreflight) -> Vec<Block> {
    let after = &doc.after;
    let certain = after.pending.len() <= after.pending_pods.least.try_into().unwrap_or(0);
    let pending =
        if certain { "Pending after the drain" } else { "May be Pending after the drain" };
    let blocks = [
        Prose::labelled(pending, list_or_nothing(doc, &after.pending)),
        Prose::labelled(
            "PDBs that allow no eviction",
            list_or_nothing(doc, &after.exhausted_budgets),
        ),
        Prose::labelled("Before the next node", with_period(&after.why)),
    ];
    blocks.map(Block::from).to_vec()
}

/// Joins the items. For an empty list, the wording depends on whether all data was read.
fn list_or_nothing(doc: &DrainPreflight, items: &[String]) -> String {
    match items {
        [] if doc.not_assessed.is_empty() => "nothing".to_owned(),
        [] => "nothing that was read".to_owned(),
        _ => items.join(", "),
    }
}

/// Returns the "Next node" note for a drain that finishes.
pub(super) fn next_node_note(doc: &DrainPreflight) -> Option<Prose> {
    let nodes = phrasing::describe_nodes(&doc.nodes);
    let when = match (partial_recovery_target(doc), next_drain_condition(doc)) {
        _ if doc.after.next_node_may_follow => wait_without_uncordon(doc)?,
        (Some(whole), _) => format!("when {whole} again"),
        (None, Some(condition)) => format!("after you uncordon {nodes}, once {condition}"),
        (None, None) => format!("after you uncordon {nodes}"),
    };
    Some(Prose::labelled("Next node", format!("run its preflight {when}.")))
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
        _ if member => Some(format!(
            "when the etcd member of {} is up again",
            phrasing::describe_nodes(&doc.nodes)
        )),
        0 => None,
        1 => Some("when the replacement is Ready".to_owned()),
        _ => Some("when the replacements are Ready".to_owned()),
    }
}
