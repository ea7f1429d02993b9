//! Renders the table of the workloads that a drain takes down, worst first.

use crate::document::downtime::Downtime;
use crate::document::finding::Severity;
use crate::document::phrasing::{pluralize, singular_or_plural};
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::render::page::{Block, Prose};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

/// Builds a table with at most `rows` outages, and a line that counts the rest.
pub(super) fn blocks(doc: &DrainPreflight, rows: usize) -> Vec<Block> {
    let down = Vec::from_iter(doc.losses.iter().filter(|loss| loss.is_down()));
    // The headline covers a single outage. With unread data, the losses are only a worst case.
    if rows == 0 || down.len() < 2 || doc.header.provided.is_some() {
        return Vec::new();
    }
    // A single extra row takes no more space than the line that would count it.
    let (shown, rest) = down.split_at(if down.len() - 1 <= rows { down.len() } else { rows });
    let mut table = Table::new(&["WORKLOAD", "DOWN FOR", "AVOIDABLE"], 2);
    for loss in shown {
        let counts = doc
            .findings
            .iter()
            .any(|finding| finding.affects_verdict() && loss.matches_finding(finding));
        let cells = vec![
            Cell::new(match &loss.role {
                Some(role) => format!("{}/{} ({role})", loss.namespace, loss.name),
                None => format!("{}/{}", loss.namespace, loss.name),
            }),
            Cell::new(duration_cell(loss)).tinted(counts.then_some(Tint::Risk)),
            Cell::new(avoidable_cell(doc, loss)),
        ];
        table.push(cells, Vec::new());
    }
    let more = (!rest.is_empty()).then(|| {
        let go = singular_or_plural(rest.len(), "goes", "go");
        let may = if rest.iter().all(|loss| loss.always_down) { go } else { "may go" };
        Prose::aside(format!(
            "{} {may} down: -o wide lists all.",
            pluralize(rest.len(), "more workload")
        ))
    });
    std::iter::once(table.into()).chain(more.map(Block::from)).collect()
}

fn duration_cell(loss: &WorkloadLoss) -> String {
    let length =
        Downtime::from_loss(loss).format_short_duration().unwrap_or_else(|| "unknown".to_owned());
    let possible = if loss.always_down { "" } else { " (possible)" };
    let data = if loss.impact.lost_data.is_some() { ", loses data" } else { "" };
    format!("{length}{possible}{data}")
}

/// Says whether the advised commands avoid the outage.
fn avoidable_cell(doc: &DrainPreflight, loss: &WorkloadLoss) -> &'static str {
    let Some(plan) = doc.ways.first().filter(|plan| !plan.is_unchanged_drain) else { return "-" };
    let subject = Downtime::from_loss(loss).subject;
    if plan.downtime.iter().all(|down| down.subject != subject) {
        return "yes";
    }
    let findings = doc.findings.iter().filter(|finding| loss.matches_finding(finding));
    match findings.map(|it| (it.affects_verdict(), it.severity > Severity::Info)).max() {
        Some((true, _)) => "no",
        Some((false, true)) => "accepted",
        _ => "tolerated",
    }
}
