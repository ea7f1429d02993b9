//! Renders the table of pods on the drained nodes and what happens to each.

use std::collections::BTreeMap;

use crate::document::finding::Certainty;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, join_counts, join_sentences, pluralize, singular_or_plural,
};
use crate::document::preflight::{
    CountRange, DrainPreflight, EvictionRow, NodeReason, PodAction, ReadyCounts, ReplacementInfo,
    ReplacementOutcome,
};
use crate::kubernetes::workloads::WorkloadKey;
use crate::render::page::{Block, Prose};
use crate::render::style::Tint;
use crate::render::table::{Cell, EMPTY_CELL, MIN_ROWS, Table};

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

/// Builds the pod table, with the reasons why replacements cannot be scheduled. Without `wide`,
/// the pods that block the drain come first, and those that stay are only counted.
pub(crate) fn blocks(doc: &DrainPreflight, wide: bool) -> Vec<Block> {
    let all = sorted_rows(doc).into_iter();
    let mut groups = if wide {
        all.map(|row| vec![row]).collect()
    } else {
        group_rows(all.filter(|row| row.action != PodAction::Keep))
    };
    if !wide && groups.len() > MIN_ROWS {
        let lands = |row: &EvictionRow| row.replacement.outcome == ReplacementOutcome::Lands;
        groups.sort_by_key(|group| (group[0].action.removes_pod(), lands(group[0])));
    }
    let columns = OptionalColumns::for_document(doc, wide);
    let mut table = Table::new(&columns.headers(), columns.fixed_count()).limited("row", wide);
    if !wide && groups.iter().all(|group| group[0].action.removes_pod()) {
        table = table.optional(&["PDB"]);
    }
    for group in &groups {
        // The evidence of the risk already has the reasons.
        let is_explained = !wide && !doc.risks.is_empty();
        let below = replacement_reasons(doc, &group[0].replacement, wide).filter(|_| !is_explained);
        let below = Vec::from_iter(below);
        table.push_with_shared_notes(columns.cells(group, group[0], wide), below);
    }
    let mut totals = Vec::new();
    // If there is no problem, the headline already has these numbers.
    if table.omits_rows() && doc.deciding_finding().is_some() {
        let gone = doc.removed_pods().count();
        totals.extend((gone > 0).then(|| {
            format!("{} {} evicted", pluralize(gone, "pod"), singular_or_plural(gone, "is", "are"))
        }));
        totals.extend(describe_pending(doc));
    }
    totals.extend(describe_skipped_pods(&doc.evictions).filter(|_| !wide));
    let totals = (!totals.is_empty()).then(|| Prose::text(join_sentences(&totals)).into());
    std::iter::once(table.into()).chain(totals).collect()
}

/// Builds a row for each workload of a drain that finishes. Of many, those that only move are counted.
pub(super) fn workload_blocks(doc: &DrainPreflight) -> Vec<Block> {
    let mut workloads: BTreeMap<WorkloadKey, Vec<&ReplacementInfo>> = BTreeMap::new();
    for row in doc.evictions.iter().filter(|row| row.action != PodAction::Keep) {
        workloads
            .entry(
                row.workload
                    .clone()
                    .unwrap_or_else(|| WorkloadKey::new("Pod", &row.namespace, &row.pod)),
            )
            .or_default()
            .push(&row.replacement);
    }
    let mut rows = Vec::new();
    for (key, mut replacements) in workloads {
        let (namespace, name) = (key.namespace.as_str(), key.name.as_str());
        replacements.sort_by_key(|new| {
            (new.outcome == ReplacementOutcome::Lands, new.outcome == ReplacementOutcome::None)
        });
        // The losses also cover the other states in which the drain may start.
        let losses = doc.losses.iter().filter(|loss| loss.matches_workload(&key));
        let counts = doc.ready_counts.get(&key).copied();
        let ready = losses
            .map(|loss| ReadyCounts { lowest: loss.lowest, before: loss.before })
            .chain(counts)
            .min();
        let worst = replacements[0];
        let only_moves = worst.outcome == ReplacementOutcome::Lands
            && ready.is_some_and(|ready| ready.lowest > 0);
        let name = if doc.install_namespace() == Some(namespace) {
            Cell::new(name)
        } else {
            Cell::namespaced(namespace, name, false)
        };
        rows.push((only_moves, name, ready, worst));
    }
    rows.sort_by_key(|(only_moves, _, ready, _)| {
        (*only_moves, ready.is_none_or(|ready| ready.lowest > 0))
    });

    let mut totals = Vec::new();
    let shown = rows.iter().filter(|(only_moves, ..)| !only_moves).count().max(MAX_LISTED_NAMES);
    if rows.len() > shown + 1 {
        totals.push(format!("{} more keep a Ready pod, and move", rows.len() - shown));
        rows.truncate(shown);
    }
    totals.extend(describe_skipped_pods(&doc.evictions));

    let mut table = Table::new(&["WORKLOAD", "READY", "REPLACEMENT"], 2).limited("workload", false);
    for (_, name, ready, replacement) in rows {
        let ready = ready.map_or_else(
            || "-".to_owned(),
            |ready| format!("{} -> {}", ready.before, ready.lowest),
        );
        // The evidence of a risk already has the reasons.
        let reasons =
            if doc.risks.is_empty() { replacement_reasons(doc, replacement, false) } else { None };
        table.push_with_shared_notes(
            vec![name, Cell::new(ready), tinted_replacement(replacement, false)],
            reasons.into_iter().collect(),
        );
    }
    let totals = (!totals.is_empty()).then(|| Prose::text(join_sentences(&totals)).into());
    std::iter::once(table.into()).chain(totals).collect()
}

/// Summarizes the Pending pods, such as `1 to 4 pods stay Pending`. Returns `None` if there are
/// none.
pub(crate) fn describe_pending(doc: &DrainPreflight) -> Option<String> {
    Some(match doc.after.pending_pods {
        CountRange { most: 0, .. } => return None,
        CountRange { least: 0, most: 1 } => "1 pod may stay Pending".to_owned(),
        CountRange { least: 0, most } => format!("up to {most} pods may stay Pending"),
        CountRange { most: 1, .. } => "1 pod stays Pending".to_owned(),
        span => format!("{span} pods stay Pending"),
    })
}

/// Groups pods that share a controller, a node and an outcome, in order of first appearance.
fn group_rows<'a>(rows: impl Iterator<Item = &'a EvictionRow>) -> Vec<Vec<&'a EvictionRow>> {
    let mut groups: Vec<Vec<&EvictionRow>> = Vec::new();
    let mut known: BTreeMap<(&str, &str, &str), Vec<usize>> = BTreeMap::new();
    for row in rows {
        let Some(owner) = &row.owner else {
            groups.push(vec![row]);
            continue;
        };
        let candidates = known.entry((&row.namespace, &owner.name, &row.node)).or_default();
        let alike = candidates.iter().copied().find(|index| {
            groups[*index].first().is_some_and(|other| {
                (&other.owner, other.action, &other.budgets, &other.replacement)
                    == (&row.owner, row.action, &row.budgets, &row.replacement)
            })
        });
        match alike {
            Some(index) => groups[index].push(row),
            None => {
                candidates.push(groups.len());
                groups.push(vec![row]);
            }
        }
    }
    groups
}

/// The optional columns that the pod table includes.
struct OptionalColumns {
    round: bool,
    node: bool,
    namespace: bool,
    owner: bool,
}

impl OptionalColumns {
    fn for_document(doc: &DrainPreflight, wide: bool) -> Self {
        let elsewhere = doc.evictions.iter().any(|row| {
            row.action != PodAction::Keep && Some(row.namespace.as_str()) != doc.install_namespace()
        });
        Self {
            round: wide,
            node: wide || doc.nodes.len() > 1,
            namespace: wide || elsewhere,
            owner: wide,
        }
    }

    fn headers(&self) -> Vec<&'static str> {
        let mut headers = Vec::from_iter(self.round.then_some("ROUND"));
        headers.extend(self.node.then_some("NODE"));
        headers.extend(self.namespace.then_some("NAMESPACE"));
        headers.extend(["POD", "ACTION"]);
        headers.extend(self.owner.then_some("OWNER"));
        headers.extend(["REPLACEMENT", "PDB"]);
        headers
    }

    /// Returns the number of columns up to and including `ACTION`, which always stay in the row.
    fn fixed_count(&self) -> usize {
        2 + usize::from(self.round) + usize::from(self.node) + usize::from(self.namespace)
    }

    fn cells(&self, group: &[&EvictionRow], row: &EvictionRow, wide: bool) -> Vec<Cell> {
        let round = || row.round.map_or_else(|| "-".to_owned(), |round| round.to_string());
        let mut cells = Vec::from_iter(self.round.then(|| Cell::new(round())));
        cells.extend(self.node.then(|| Cell::new(&row.node)));
        cells.extend(self.namespace.then(|| Cell::new(&row.namespace)));
        cells.push(match &row.owner {
            Some(owner) if group.len() > 1 => {
                Cell::new(format!("{} ({} pods)", owner.name, group.len()))
            }
            _ => Cell::new(&row.pod),
        });
        let (action, bad) = (
            row.action.as_str(),
            matches!(row.action, PodAction::Stuck | PodAction::Fail | PodAction::Refuse),
        );
        cells.push(match row.certainty {
            Certainty::Possible if bad => {
                Cell::new(format!("{action} (possible)")).tinted(Some(Tint::Risk))
            }
            _ => Cell::new(action).tinted(bad.then_some(Tint::Bad)),
        });
        if self.owner {
            cells.push(Cell::new(row.owner.as_ref().map_or_else(String::new, |owner| {
                format!("{}/{}", owner.kind.to_lowercase(), owner.name)
            })));
        }
        cells.push(tinted_replacement(&row.replacement, wide));
        cells.push(Cell::new(row.budgets.join(", ")));
        cells
    }
}

fn tinted_replacement(replacement: &ReplacementInfo, wide: bool) -> Cell {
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

/// Explains why nodes reject a replacement pod. Without `wide`, includes only reasons that are not
/// obvious.
fn replacement_reasons(
    doc: &DrainPreflight,
    replacement: &ReplacementInfo,
    wide: bool,
) -> Option<String> {
    // Other outcomes are explained by the findings and the "Not checked" section.
    let waits =
        matches!(replacement.outcome, ReplacementOutcome::Pending | ReplacementOutcome::NotCreated);
    let drained = |reason: &NodeReason| {
        reason.count > 0 && reason.nodes.iter().all(|node| doc.nodes.contains(node))
    };
    let is_informative = |reason: &&NodeReason| wide || waits && !drained(reason);
    let reasons = Vec::from_iter(
        replacement.reasons.iter().filter(is_informative).map(|reason| node_reason(reason, wide)),
    );
    (!reasons.is_empty()).then(|| reasons.join("; "))
}

fn node_reason(reason: &NodeReason, wide: bool) -> String {
    match reason.nodes.len() {
        0 if reason.count == 0 => reason.reason.clone(),
        named if named == reason.count && (wide || named <= MAX_LISTED_NAMES) => {
            format!("{}: {}", reason.nodes.join(", "), reason.reason)
        }
        _ => format!("{}: {}", pluralize(reason.count, "node"), reason.reason),
    }
}

/// Counts the pods that the drain skips, by kind.
fn describe_skipped_pods(rows: &[EvictionRow]) -> Option<String> {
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
