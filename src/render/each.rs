//! Renders the result of `drain-preflight --each`.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::conditional::ConditionalResult;
use crate::document::downtime::{Downtime, OutageKind, OutageLength, sorted_by_harm};
use crate::document::drainer_run::OtherDrainer;
use crate::document::each::{NodePreflight, PerNodePreflights};
use crate::document::finding::{Certainty, Finding, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, join_sentences, pluralize, singular_or_plural, with_period,
};
use crate::render::accepted::{accepted_reminder, verdict_label};
use crate::render::page::{self, Block, Headline, Page, Prose, Report, TO_DO_LABEL};
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

impl Report for PerNodePreflights {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Drain of each node").for_one_screen();
        page.picture = wide.then(|| super::pictures::tiles::picture(self)).flatten();
        page.add_section("", [headline(self, wide).into()]);
        page.add_section("Nodes", node_blocks(self, wide));
        if wide {
            page.add_findings(&self.findings, "", true);
        } else if let Some(unread) = unread_data_finding(self) {
            page.move_fix_to_headline(&unread.remedy);
        }
        page.add_not_assessed(&self.not_assessed);
        page.add_assumptions(&self.header.assumed);
        page
    }

    /// Returns the nodes, worst first.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|row| format!("node/{}", row.node)).collect()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        Some(prometheus::drain_metrics(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn headline(doc: &PerNodePreflights, wide: bool) -> Headline {
    let mut notes = Vec::new();
    let provided = doc.nodes.iter().filter_map(|row| row.provided.as_ref());
    if let Some(provided) = ConditionalResult::combine(provided) {
        notes.push(Prose::text(with_period(&format!(
            "A verdict with `?` holds provided that {}",
            provided.describe_conditions()
        ))));
    }
    let reminder = accepted_reminder(&doc.findings);
    let takes_source_args = reminder.is_none() && unread_data_finding(doc).is_none();
    let to_do = reminder.or_else(|| to_do_text(doc));
    notes.extend(
        to_do.map(|text| Prose { takes_source_args, ..Prose::labelled(TO_DO_LABEL, text) }),
    );
    if let Some(by) = &doc.by {
        notes.push(Prose::text(format!("Each node as if {} drained it alone.", by.title)));
    }
    notes.extend(OtherDrainer::notes(&doc.other_drainers));
    notes.extend(page::describe_source(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: doc.nodes.iter().any(|row| row.accepted),
        is_skipped: false,
        text: join_sentences(&summarize_outcomes(doc)),
        notes,
    }
}

/// Counts the drains by outcome and by impact. Each count matches its column in the table.
fn summarize_outcomes(doc: &PerNodePreflights) -> Vec<String> {
    let count = |predicate: &dyn Fn(&NodePreflight) -> bool| {
        doc.nodes.iter().filter(|row| predicate(row)).count()
    };
    let mut summary = DrainSummary { total: doc.nodes.len(), clauses: Vec::new() };
    for (one, several) in [
        ("hangs", "hang"),
        ("fails", "fail"),
        ("is refused", "are refused"),
        ("may hang", "may hang"),
        ("may fail", "may fail"),
        ("is unknown", "are unknown"),
        ("finishes", "finish"),
    ] {
        summary.add_count(count(&|row| outcome_phrase(row) == one), one, several);
    }
    let known = |row: &NodePreflight| row.verdict != Verdict::Unknown;
    summary.add_count(
        count(&|row| !known(row) && row.outcome != DrainOutcome::Unknown),
        "has unknown effects",
        "have unknown effects",
    );
    let certainly_down =
        |row: &NodePreflight| row.outages.iter().any(|down| down.kind == OutageKind::NoReadyPod);
    summary.add_count(
        count(&|row| known(row) && certainly_down(row)),
        "takes a workload down",
        "take a workload down",
    );
    summary.add_count(
        count(&|row| known(row) && !certainly_down(row) && !row.outages.is_empty()),
        "may take a workload down",
        "may take a workload down",
    );
    summary.add_count(
        count(&|row| known(row) && row.pending_pods.least > 0),
        "leaves pods Pending",
        "leave pods Pending",
    );
    summary.add_count(
        count(&|row| known(row) && row.pending_pods.least == 0 && row.pending_pods.most > 0),
        "may leave pods Pending",
        "may leave pods Pending",
    );
    summary.clauses
}

/// The clauses of the headline, such as `2 of 5 drains hang`.
struct DrainSummary {
    total: usize,
    clauses: Vec<String>,
}

impl DrainSummary {
    /// Adds a clause, unless `count` is zero. Only the first clause names the unit.
    fn add_count(&mut self, count: usize, one: &str, several: &str) {
        if count == 0 {
            return;
        }
        let total = match self.clauses.is_empty() {
            true => pluralize(self.total, "drain"),
            false => self.total.to_string(),
        };
        self.clauses
            .push(format!("{count} of {total} {}", singular_or_plural(count, one, several)));
    }
}

/// Returns the phrase for a drain's outcome, used in both the table and the headline.
fn outcome_phrase(row: &NodePreflight) -> &'static str {
    match (row.outcome, row.certainty) {
        (DrainOutcome::Unknown | DrainOutcome::NotReached, _) => "is unknown",
        (DrainOutcome::Finishes, Certainty::Certain) => "finishes",
        (DrainOutcome::Hangs, Certainty::Certain) => "hangs",
        (DrainOutcome::Fails, Certainty::Certain) => "fails",
        (DrainOutcome::Refused, Certainty::Certain) => "is refused",
        (DrainOutcome::Finishes | DrainOutcome::Hangs, Certainty::Possible) => "may hang",
        (DrainOutcome::Fails | DrainOutcome::Refused, Certainty::Possible) => "may fail",
    }
}

/// Returns the finding about unread data, if it decides the verdict.
fn unread_data_finding(doc: &PerNodePreflights) -> Option<&Finding> {
    Finding::most_severe(&doc.findings).filter(|finding| finding.code == Code::NotAssessed)
}

/// Returns the "To do" text, which points to the worst node and suggests a safe one to start with.
fn to_do_text(doc: &PerNodePreflights) -> Option<String> {
    if let Some(unread) = unread_data_finding(doc) {
        return Some(unread.remedy.sentence_above_command());
    }
    let worst = doc.nodes.first()?;
    if worst.verdict == Verdict::Safe {
        return Some("drain one node at a time. `drain-plan` finds the best order.".to_owned());
    }
    // Nodes are sorted worst first, so the least disruptive one is last.
    let safe = doc.nodes.iter().rev().find(|row| row.verdict == Verdict::Safe);
    let by = doc.by.as_ref().map(|it| format!(" --by {}", it.name)).unwrap_or_default();
    let safe = safe.map(|row| format!(" You can start with {}, which is safe.", row.node));
    Some(format!(
        "run `drain-preflight {}{by}` for the fix of the worst node.{}",
        worst.node,
        safe.unwrap_or_default()
    ))
}

fn is_not_certain_to_finish(row: &NodePreflight) -> bool {
    row.outcome != DrainOutcome::Finishes || row.certainty != Certainty::Certain
}

/// Maximum number of distinct causes shown below the rows without `-o wide`.
const MAX_SHOWN_CAUSES: usize = 8;

fn node_blocks(doc: &PerNodePreflights, wide: bool) -> Vec<Block> {
    let mut table = Table::new(
        &["NODE", "VERDICT", "DRAIN", "EVICTED", "PENDING", "DOWN", "LEADERS", "FINDINGS"],
        3,
    );
    let any_pending = doc.nodes.iter().any(|row| row.pending_pods.most > 0);
    let mut causes: Vec<&String> = Vec::new();
    for row in &doc.nodes {
        let verdict = match &row.provided {
            Some(provided) => format!("{}?", provided.verdict.as_str()),
            None => verdict_label(row.verdict, row.accepted).to_owned(),
        };
        let codes = Vec::from_iter(row.codes.iter().map(|code| code.as_str()));
        let known = row.verdict != Verdict::Unknown;
        let placeholder = if known { "-" } else { "?" };
        let cell =
            |shown: bool, text: String| Cell::new(if shown { text.as_str() } else { placeholder });
        let cells = vec![
            Cell::new(&row.node),
            Cell::new(verdict).tinted(Some(Tint::for_verdict(row.verdict, row.accepted))),
            Cell::new(outcome_phrase(row).trim_start_matches("is "))
                .tinted(is_not_certain_to_finish(row).then_some(Tint::Bad)),
            cell(row.outcome != DrainOutcome::Unknown, row.evicted.to_string()),
            cell(known && (any_pending || wide), row.pending_pods.to_string()),
            cell(known && !row.outages.is_empty(), list_outages(&row.outages, wide)),
            cell(wide, row.leaders.to_string()),
            cell(wide, codes.join(", ")),
        ];
        let new = verdict_cause(row)
            .filter(|cause| !causes.contains(cause) && (wide || causes.len() < MAX_SHOWN_CAUSES));
        causes.extend(new);
        table.push(cells, Vec::from_iter(new.map(|new| cause_with_nodes(doc, new))));
    }
    let caveat = "Each row assumes that you drain only this node, in the cluster as it is now.";
    let caveat = (doc.nodes.len() > 1 && doc.by.is_none()).then(|| Prose::text(caveat).into());
    let codes = BTreeSet::from_iter(doc.findings.iter().map(|finding| finding.code.as_str()));
    let codes = (!wide && !codes.is_empty()).then(|| {
        Prose::labelled(
            "Findings",
            format!("{} (-o wide shows each).", Vec::from_iter(codes).join(", ")),
        )
        .into()
    });
    std::iter::once(table.into()).chain(codes).chain(caveat).collect()
}

/// Returns why a node's verdict is not `safe`.
fn verdict_cause(row: &NodePreflight) -> Option<&String> {
    match &row.provided {
        Some(provided) => provided.why.as_ref(),
        None if is_not_certain_to_finish(row) => Some(&row.why),
        None => row.worst.as_ref(),
    }
}

/// Formats a cause, and lists the later nodes that share it.
fn cause_with_nodes(doc: &PerNodePreflights, why: &String) -> String {
    let rows = doc.nodes.iter().filter(|row| verdict_cause(row) == Some(why)).skip(1);
    match Vec::from_iter(rows.map(|row| row.node.clone())).as_slice() {
        [] => why.clone(),
        others => format!("{why} (also on {})", abbreviated_list(others, MAX_LISTED_NAMES)),
    }
}

/// Lists the workloads that have no Ready pod at some point, worst first. Without `wide`, names
/// only the worst and counts the rest.
pub(super) fn list_outages(all: &[Downtime], wide: bool) -> String {
    let all = sorted_by_harm(all).into_iter();
    let outages =
        all.filter(|it| matches!(it.kind, OutageKind::NoReadyPod | OutageKind::MayHaveNoReadyPod));
    let names = Vec::from_iter(outages.map(name_with_duration));
    match names.as_slice() {
        [worst, others @ ..] if !wide && !others.is_empty() => {
            format!("{worst} and {} more", others.len())
        }
        _ => names.join(", "),
    }
}

fn name_with_duration(down: &Downtime) -> String {
    let length = match down.length {
        OutageLength::UntilReplaced => down.format_short_duration(),
        OutageLength::UntilUncordoned | OutageLength::Permanent => None,
    };
    let data = down.harm.class.is_data_loss().then(|| "loses data".to_owned());
    let possible = (down.kind == OutageKind::MayHaveNoReadyPod).then(|| "possible".to_owned());
    match Vec::from_iter(length.into_iter().chain(possible).chain(data)).join(", ") {
        notes if notes.is_empty() => down.name.clone(),
        notes => format!("{} ({notes})", down.name),
    }
}
