//! Renders the table of the workloads that a drain takes down or harms otherwise, worst first.

use crate::document::downtime::{Downtime, OutageLength};
use crate::document::finding::{Severity, Verdict};
use crate::document::plan::Plan;
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::render::risks::{self, Affected};
use crate::render::table::{Cell, MIN_ROWS, Table};
use crate::render::terminal::severity_tint;

/// A workload that has an outage, a risk, or both.
struct Row<'a> {
    outage: Option<&'a WorkloadLoss>,
    affected: Option<&'a Affected<'a>>,
}

/// Builds the table. Returns `None` if the headline already describes its only row.
pub(super) fn table(doc: &DrainPreflight, wide: bool) -> Option<Table> {
    let affected = risks::affected(&doc.risks);
    // With unread data, the losses are only a worst case.
    let down = doc.losses.iter().filter(|it| it.is_down() && doc.header.provided.is_none());
    let mut down = Vec::from_iter(down);
    // A few outages are all shown, even if other rows come first.
    let pins_outages = down.len() <= MIN_ROWS;
    let mut rows = Vec::new();
    for own in affected.iter().filter(|it| it.subject.namespace.is_some()) {
        let is_own = |it: &mut &WorkloadLoss| own.is(it.kind.as_str(), &it.namespace, &it.name);
        let outages = Vec::from_iter(down.extract_if(.., is_own).map(Some));
        let outages = if outages.is_empty() { vec![None] } else { outages };
        rows.extend(outages.into_iter().map(|outage| Row { outage, affected: Some(own) }));
    }
    rows.extend(down.into_iter().map(|it| Row { outage: Some(it), affected: None }));
    let lead = risks::predicted(&doc.risks).next().and_then(|it| it.lead());
    let is_stated = |it: &WorkloadLoss| lead.is_none_or(|lead| it.matches_finding(lead));
    if rows.len() < 2
        && risks::predicted(&doc.risks).nth(1).is_none()
        && rows.iter().filter_map(|it| it.outage).all(is_stated)
    {
        return None;
    }
    let headers = ["WORKLOAD", "DOWN FOR", "AVOIDABLE", "EFFECT"];
    let mut table = Table::new(&headers, 2).limited("workload", wide);
    let plan = doc.ways.first().filter(|plan| !plan.is_unchanged_drain);
    for row in rows {
        let severity = row.affected.map(|it| it.severity);
        let cells = vec![
            name_cell(&row, wide).tinted(severity.map(severity_tint)),
            Cell::new(row.outage.map_or_else(|| "-".to_owned(), describe_length)),
            Cell::new(plan.map_or("-", |plan| avoidable(doc, plan, &row))),
            Cell::new(row.affected.map_or_else(|| describe_excuse(doc, &row), Affected::effect)),
        ];
        table.push(cells, Vec::new());
        let leads_a_risk = row.affected.is_some_and(|it| it.leads_a_risk);
        let is_pinned = leads_a_risk || pins_outages && row.outage.is_some();
        table.grade_last(severity.map_or(Verdict::Safe, Severity::verdict), is_pinned);
    }
    Some(table)
}

fn name_cell(row: &Row<'_>, wide: bool) -> Cell {
    match (row.outage, row.affected.map(|it| it.subject)) {
        (Some(WorkloadLoss { namespace, name, role: Some(role), .. }), _) => {
            Cell::namespaced(namespace, &format!("{name} ({role})"), wide)
        }
        (Some(loss), _) => Cell::namespaced(&loss.namespace, &loss.name, wide),
        (None, Some(it)) => {
            Cell::namespaced(it.namespace.as_deref().unwrap_or_default(), &it.name, wide)
        }
        (None, None) => Cell::new(""),
    }
}

fn describe_length(loss: &WorkloadLoss) -> String {
    let length = match (Downtime::from_loss(loss).length, loss.downtime_seconds) {
        (OutageLength::UntilReplaced, _) if loss.impact.ready_precondition.is_some() => {
            "until you act".to_owned()
        }
        (OutageLength::UntilReplaced, _) if loss.serves_much_later() => "minutes".to_owned(),
        (OutageLength::UntilReplaced, Some(seconds)) => seconds.format_short(),
        (OutageLength::UntilReplaced, None) => "a pod's start".to_owned(),
        _ if loss.after.most > 0 => return "may stay down".to_owned(),
        _ if loss.gated => return "until admitted".to_owned(),
        _ if loss.after_uncordon.least == 0 => return "until you act".to_owned(),
        _ => return "until uncordon".to_owned(),
    };
    if loss.always_down { length } else { format!("maybe {length}") }
}

/// Says whether the plan's commands avoid what happens to a workload.
fn avoidable(doc: &DrainPreflight, plan: &Plan, row: &Row<'_>) -> &'static str {
    let remains = match (row.outage.map(Downtime::from_loss), row.affected) {
        (Some(now), _) => match plan.downtime.iter().find(|it| it.subject == now.subject) {
            Some(then) if then.length < now.length => return "shorter",
            then => then.is_some(),
        },
        (None, Some(affected)) => doc.risks.iter().flat_map(|it| &it.problems).any(|it| {
            it.subject == *affected.subject && plan.remaining_findings.contains(&it.finding.key())
        }),
        (None, None) => true,
    };
    if remains { "no" } else { "yes" }
}

/// Says why an outage is no risk.
fn describe_excuse(doc: &DrainPreflight, row: &Row<'_>) -> String {
    let mut own =
        doc.findings.iter().filter(|it| row.outage.is_some_and(|l| l.matches_finding(it)));
    (if own.any(|it| it.accepted) { "accepted" } else { "tolerated" }).to_owned()
}
