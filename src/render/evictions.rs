//! Renders the table of pods on the drained nodes and what happens to each.

use crate::document::finding::Certainty;
use crate::document::phrasing::{MAX_LISTED_NAMES, join_counts, pluralize};
use crate::document::preflight::{
    DrainPreflight, EvictionRow, NodeReason, PodAction, ReplacementInfo, ReplacementOutcome,
};
use crate::render::style::Tint;
use crate::render::table::{Cell, EMPTY_CELL, Table};

/// Returns the pods sorted by node, then by eviction round.
pub(crate) fn sorted_rows(doc: &DrainPreflight) -> Vec<&EvictionRow> {
    let order = |row: &EvictionRow| {
        doc.nodes.iter().position(|node| *node == row.node).unwrap_or(usize::MAX)
    };
    let mut rows: Vec<&EvictionRow> = doc.evictions.iter().collect();
    rows.sort_by_cached_key(|row| {
        (order(row), row.round.unwrap_or(u32::MAX), row.namespace.clone(), row.pod.clone())
    });
    rows
}

/// Builds the table of `-o wide`, with the reasons why replacements cannot be scheduled.
pub(crate) fn table(doc: &DrainPreflight) -> Table {
    let mut table = Table::new(
        &["ROUND", "NODE", "NAMESPACE", "POD", "ACTION", "OWNER", "REPLACEMENT", "PDB"],
        5,
    );
    for row in sorted_rows(doc) {
        let is_bad = matches!(row.action, PodAction::Stuck | PodAction::Fail | PodAction::Refuse);
        let action = match row.certainty {
            Certainty::Possible if is_bad => {
                Cell::new(format!("{} (possible)", row.action.as_str())).tinted(Some(Tint::Risk))
            }
            _ => Cell::new(row.action.as_str()).tinted(is_bad.then_some(Tint::Bad)),
        };
        let owner =
            row.owner.as_ref().map(|owner| format!("{}/{}", owner.kind.to_lowercase(), owner.name));
        let cells = vec![
            Cell::new(row.round.map_or_else(|| "-".to_owned(), |round| round.to_string())),
            Cell::new(&row.node),
            Cell::new(&row.namespace),
            Cell::new(&row.pod),
            action,
            Cell::new(owner.unwrap_or_default()),
            tinted_replacement(&row.replacement, true),
            Cell::new(row.budgets.join(", ")),
        ];
        table.push_with_shared_notes(
            cells,
            replacement_reasons(&row.replacement).into_iter().collect(),
        );
    }
    table
}

pub(super) fn tinted_replacement(replacement: &ReplacementInfo, wide: bool) -> Cell {
    let tint = match replacement.outcome {
        ReplacementOutcome::None | ReplacementOutcome::Lands => None,
        ReplacementOutcome::Unknown => Some(Tint::Unknown),
        _ => Some(Tint::Risk),
    };
    Cell::new(replacement_cell(replacement, wide)).tinted(tint)
}

/// Summarizes what happens to a replacement pod.
fn replacement_cell(replacement: &ReplacementInfo, wide: bool) -> String {
    let nodes = match replacement.nodes.as_slice() {
        [] => String::new(),
        [only] => format!(" on {only}"),
        [others @ .., last] if wide || others.len() < MAX_LISTED_NAMES => {
            format!(" on {} or {last}", others.join(", "))
        }
        many => format!(" on one of {} nodes", many.len()),
    };
    let possible = replacement.certainty == Certainty::Possible;
    match replacement.outcome {
        ReplacementOutcome::None => EMPTY_CELL.to_owned(),
        ReplacementOutcome::Lands if nodes.is_empty() => "on another node".to_owned(),
        ReplacementOutcome::Lands => nodes.trim_start().to_owned(),
        ReplacementOutcome::CrashLoops => {
            if possible {
                "may crash-loop".to_owned()
            } else {
                format!("crash-loops{nodes}")
            }
        }
        ReplacementOutcome::NotRunning => {
            if possible {
                "may not run".to_owned()
            } else {
                format!("does not run{nodes}")
            }
        }
        ReplacementOutcome::Pending => {
            if possible { "may stay Pending" } else { "stays Pending" }.to_owned()
        }
        ReplacementOutcome::Gated => {
            if possible { "may stay gated" } else { "stays gated" }.to_owned()
        }
        ReplacementOutcome::NotCreated => {
            if possible { "may not be created" } else { "not created" }.to_owned()
        }
        ReplacementOutcome::Unknown => "unknown".to_owned(),
    }
}

/// Returns the scheduler's reasons against a replacement pod.
fn replacement_reasons(replacement: &ReplacementInfo) -> Option<String> {
    let reasons: Vec<String> = replacement.reasons.iter().map(node_reason).collect();
    (!reasons.is_empty()).then(|| reasons.join("; "))
}

fn node_reason(reason: &NodeReason) -> String {
    match reason.nodes.len() {
        0 if reason.count == 0 => reason.reason.clone(),
        named if named == reason.count => {
            format!("{}: {}", reason.nodes.join(", "), reason.reason)
        }
        _ => format!("{}: {}", pluralize(reason.count, "node"), reason.reason),
    }
}

/// Counts the pods that the drain skips, by kind.
pub(super) fn describe_skipped_pods(rows: &[EvictionRow]) -> Option<String> {
    let daemons = count_skipped_pods(rows, |kind| kind == Some("DaemonSet"));
    // The mirror pod of a static pod is owned by its Node.
    let statics = count_skipped_pods(rows, |kind| kind == Some("Node"));
    let others = count_skipped_pods(rows, |kind| !matches!(kind, Some("DaemonSet" | "Node")));
    let text =
        join_counts(&[(daemons, "DaemonSet pod"), (statics, "static pod"), (others, "other pod")])?;
    Some(format!("{text} {}", if daemons + statics + others == 1 { "stays" } else { "stay" }))
}

/// Counts the skipped pods whose owner's kind matches `predicate`.
fn count_skipped_pods(rows: &[EvictionRow], predicate: impl Fn(Option<&str>) -> bool) -> usize {
    let skipped = rows.iter().filter(|row| row.action == PodAction::Keep);
    skipped.filter(|row| predicate(row.owner.as_ref().map(|owner| owner.kind.as_str()))).count()
}
