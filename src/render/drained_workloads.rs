//! The table of a drain: a row for each workload that loses a pod, worst first.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::style::Tint;
use super::table::{Cell, Table};
use super::{evictions, risks};
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, OutageLength};
use crate::document::finding::{Certainty, Severity, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, pluralize, singular_or_plural,
};
use crate::document::preflight::{
    DrainPreflight, EvictionRow, PodAction, ReadyCounts, ReplacementOutcome, WorkloadKey,
    WorkloadLoss,
};
use crate::document::risk::Cause;
use crate::render::page::Listing;

#[derive(Default)]
struct Row<'a> {
    /// Its pod with the worst fate. A preempted workload has none on the drained nodes.
    pod: Option<&'a EvictionRow>,
    /// The loss of its worst role.
    loss: Option<&'a WorkloadLoss>,
    /// Its position in the risks, and its severity.
    risk: Option<(Reverse<usize>, Severity)>,
}

pub(super) fn listing(doc: &DrainPreflight, wide: bool) -> Listing {
    let rows = sorted_rows(doc);
    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    for (key, _) in &rows {
        *counts.entry((&key.namespace, &key.name)).or_default() += 1;
    }

    let shared_namespace = shared_namespace(doc);
    let is_known = doc.findings.verdict() != Verdict::Unknown;
    let mut table = Table::new(&["WORKLOAD", "READY", "DOWN FOR", "REPLACEMENT"], 2)
        .optional(if wide { &[] } else { &["REPLACEMENT"] })
        .limited("workload", wide);
    // A narrow terminal drops the replacements, but must still show what blocks the drain.
    let mut narrow =
        Table::new(&["WORKLOAD", "READY", "DOWN FOR", "EFFECT"], 2).limited("workload", wide);
    for (key, row) in &rows {
        let mut name = key.name.clone();
        if counts[&(&key.namespace, &key.name)] > 1 {
            name = format!("{name} ({})", key.kind);
        }
        if let Some(role) = row.loss.and_then(|loss| loss.role.as_ref()) {
            name = format!("{name} ({role})");
        }
        // The losses also cover the other states in which the drain may start. With unread
        // data they are only one extreme, and so are not shown.
        let of_loss = row.loss.map(|loss| ReadyCounts {
            lowest: loss.lowest,
            before: loss.before,
            starting: loss.starting,
        });
        let ready = of_loss
            .into_iter()
            .chain(doc.ready_counts.get(key).copied())
            .min()
            .filter(|_| doc.header.provided.is_none());

        let outage = row.loss.filter(|loss| loss.is_down() && doc.header.provided.is_none());
        let severity = row.risk.map(|(_, severity)| severity);
        let name = match shared_namespace {
            Some(_) => Cell::new(name),
            None => Cell::namespaced(&key.namespace, &name, wide),
        };
        let mut length = outage.map_or_else(|| "-".to_owned(), describe_length);
        if let (Some(loss), None, true) = (outage, severity, is_known) {
            let mut own = doc.findings.iter().filter(|finding| loss.matches_finding(finding));
            let is_accepted = own.any(|finding| finding.accepted);
            length.push_str(if is_accepted { " (accepted)" } else { " (harmless)" });
        }
        let cells = vec![
            name.tinted(severity.map(Tint::for_severity)),
            Cell::new(ready.map_or_else(|| "-".to_owned(), |ready| ready.to_string())),
            Cell::new(length),
        ];
        let verdict = severity.map(Severity::verdict).or(is_known.then_some(Verdict::Safe));
        let blocker = row.pod.and_then(|pod| blocker_cell(doc, pod));
        let last_cells = [
            (&mut table, blocker.clone().unwrap_or_else(|| replacement_cell(row))),
            (&mut narrow, blocker.unwrap_or_else(|| Cell::new("-"))),
        ];
        for (table, last) in last_cells {
            table.push([cells.clone(), vec![last]].concat(), Vec::new());
            table.grade_last(verdict, false);
        }
    }
    if !wide && doc.evictions.iter().any(|pod| blocker_cell(doc, pod).is_some()) {
        table = table.or_if_narrow(narrow);
    }

    let mut legend = Vec::new();
    if wide {
        legend.extend(evictions::describe_skipped_pods(&doc.evictions));
        legend.extend(explain_harmless_outages(doc, &rows));
    }
    Listing::new("Workloads", table).with_caption(caption(doc)).with_legend(legend)
}

/// Returns the namespace of all workloads that lose a pod, if they share one.
fn shared_namespace(doc: &DrainPreflight) -> Option<&String> {
    let pods = doc.evictions.iter().filter(|pod| pod.action != PodAction::Keep);
    let mut all =
        pods.map(|pod| &pod.namespace).chain(doc.losses.iter().map(|loss| &loss.namespace));
    let first = all.next()?;
    all.all(|namespace| namespace == first).then_some(first)
}

/// Counts the evicted pods, in words that follow "the drain".
pub(super) fn describe_evictions(doc: &DrainPreflight) -> String {
    let place = shared_namespace(doc).map(|namespace| format!(" of namespace {namespace}"));
    let is_deleted = doc.removed_pods().any(|row| row.action == PodAction::Delete);
    let verb = if is_deleted { "deletes" } else { "evicts" };
    format!("{verb} {}{}", pluralize(doc.removed_pods().count(), "pod"), place.unwrap_or_default())
}

fn caption(doc: &DrainPreflight) -> Vec<String> {
    let mut lines = Vec::new();
    // Without a risk, the summary has these.
    if !doc.risks.is_empty() {
        if doc.removed_pods().count() > 0 {
            let finishes = doc.drain.certainly_finishes() && doc.header.provided.is_none();
            let start = if finishes { "The drain finishes, and" } else { "The drain" };
            let stuck = doc.evictions.iter().filter(|pod| {
                pod.action == PodAction::Stuck && pod.certainty == Certainty::Certain
            });
            let rest = match stuck.count() {
                0 => String::new(),
                count => format!(", and cannot remove {count} more"),
            };
            lines.push(format!("{start} {}{rest}", describe_evictions(doc)));
        }
        lines.extend_from_slice(&doc.avoided_traps);
    }

    // The final uncordon could disrupt somebody else's maintenance.
    if !doc.cordoned.is_empty() {
        let is = singular_or_plural(doc.cordoned.len(), "is", "are");
        let names = describe_nodes(&doc.cordoned);
        lines.push(format!(
            "{names} {is} cordoned already. If you did not do that, find out who did"
        ));
    }
    // The block of a PDB names the other cordon itself.
    let is_stated = doc.risks.first().is_some_and(|risk| risk.cause == Cause::BlockingBudget);
    if !is_stated && doc.risks.iter().any(|risk| risk.cause == Cause::NoRoom) {
        let other = doc.findings.iter().find(|finding| finding.code == Code::AnotherNodeCordoned);
        lines.extend(other.map(|finding| finding.message.clone()));
    }
    lines
}

fn sorted_rows(doc: &DrainPreflight) -> Vec<(WorkloadKey, Row<'_>)> {
    let mut rows: BTreeMap<WorkloadKey, Row<'_>> = BTreeMap::new();
    for pod in doc.evictions.iter().filter(|pod| pod.action != PodAction::Keep) {
        let key = pod
            .workload
            .clone()
            .unwrap_or_else(|| WorkloadKey::new("Pod", &pod.namespace, &pod.pod));
        let row = rows.entry(key).or_default();
        // A pod that has finished needs no replacement, and says nothing about the others.
        let rank = |pod: &EvictionRow| {
            let (stays, fails, is_replaced) = rank_fate(pod);
            (stays, is_replaced, fails)
        };
        if row.pod.map(rank) < Some(rank(pod)) {
            row.pod = Some(pod);
        }
    }
    for loss in &doc.losses {
        rows.entry(loss.key()).or_default().loss.get_or_insert(loss);
    }
    for (position, affected) in risks::affected(&doc.risks).iter().enumerate() {
        let subject = affected.subject;
        let key = WorkloadKey::new(
            &subject.kind,
            subject.namespace.as_deref().unwrap_or_default(),
            &subject.name,
        );
        if let Some(row) = rows.get_mut(&key) {
            row.risk = Some((Reverse(position), affected.severity));
        }
    }
    let mut rows: Vec<_> = rows.into_iter().collect();
    rows.sort_by_key(|(_, row)| {
        Reverse((row.risk, row.loss.map(WorkloadLoss::is_down), row.pod.map(rank_fate)))
    });
    rows
}

/// A greater rank is worse.
fn rank_fate(pod: &EvictionRow) -> (bool, bool, bool) {
    let outcome = pod.replacement.outcome;
    (
        !pod.action.removes_pod(),
        outcome != ReplacementOutcome::Lands,
        outcome != ReplacementOutcome::None,
    )
}

/// Describes a pod that the drain cannot remove.
fn blocker_cell(doc: &DrainPreflight, pod: &EvictionRow) -> Option<Cell> {
    let lacks_budgets =
        doc.not_assessed.iter().any(|gap| gap.absent_kind == Some("PodDisruptionBudget"));
    let (certain, possible) = match pod.action {
        PodAction::Stuck if lacks_budgets => ("blocks the drain", "PDBs not read"),
        PodAction::Stuck => ("blocks the drain", "may block the drain"),
        PodAction::Fail => ("eviction fails", "eviction may fail"),
        PodAction::Refuse => ("eviction is refused", "eviction may be refused"),
        _ => return None,
    };
    let text = if pod.certainty == Certainty::Certain { certain } else { possible };
    Some(Cell::new(text).tinted(Some(Tint::Bad)))
}

fn replacement_cell(row: &Row<'_>) -> Cell {
    let Some(pod) = row.pod else { return Cell::new("-") };
    let cell = evictions::tinted_replacement(&pod.replacement, false);
    let is_pending = pod.replacement.outcome == ReplacementOutcome::Pending
        && pod.replacement.certainty == Certainty::Certain;
    let returns = row.loss.is_some_and(|loss| loss.after_uncordon.least >= loss.before);
    if is_pending && returns { Cell::new("Pending until uncordon").tinted(cell.tint) } else { cell }
}

fn describe_length(loss: &WorkloadLoss) -> String {
    let length = match (Downtime::from_loss(loss).length, loss.downtime_seconds) {
        (OutageLength::UntilReplaced, _) if loss.impact.ready_precondition.is_some() => {
            "until you act".to_owned()
        }
        (OutageLength::UntilReplaced, _) if loss.serves_much_later() => "minutes".to_owned(),
        (OutageLength::UntilReplaced, Some(seconds)) => seconds.format_short(),
        (OutageLength::UntilReplaced, None) => "until Ready".to_owned(),
        _ if loss.after.most > 0 => return "may stay down".to_owned(),
        _ if loss.gated => return "until admitted".to_owned(),
        _ if loss.after_uncordon.least == 0 => return "until you act".to_owned(),
        _ => return "until uncordon".to_owned(),
    };
    if loss.always_down { length } else { format!("maybe {length}") }
}

/// Says why outages in the table are no risks, in one sentence for each reason.
fn explain_harmless_outages(doc: &DrainPreflight, rows: &[(WorkloadKey, Row<'_>)]) -> Vec<String> {
    let mut by_reason: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for loss in rows
        .iter()
        .filter(|(_, row)| row.risk.is_none())
        .filter_map(|(_, row)| row.loss)
        .filter(|loss| loss.is_down())
    {
        let mut own = doc.findings.iter().filter(|finding| loss.matches_finding(finding));
        if let Some(reason) = own.find_map(|finding| finding.why_harmless) {
            by_reason.entry(reason).or_default().push(loss.title());
        }
    }
    let sentences = by_reason.into_iter().map(|(reason, names)| {
        let (outage, does) = (
            singular_or_plural(names.len(), "outage", "outages"),
            singular_or_plural(names.len(), "does", "do"),
        );
        format!(
            "The {outage} of {} {does} not affect the verdict, because {reason}",
            abbreviated_sentence_list(&names, MAX_LISTED_NAMES)
        )
    });
    sentences.collect()
}
