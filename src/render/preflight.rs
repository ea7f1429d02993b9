//! Renders the result of `drain-preflight`: the verdict and its reason, then what to do, then the
//! evidence.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{self, MAX_LISTED_NAMES, abbreviated_list};
use crate::document::plan;
use crate::document::preflight::{
    DrainPreflight, LeaderRow, OutageEnd, ServedKind, UnservedRow, WorkloadLoss,
};
use crate::render::page::{self, Block, FindingItem, Page, Prose, Report};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{evictions, headline, losses, models, next_node, outages, plans, terminal};

/// Limits on what a page shows below the headline and its commands, which are always included.
#[derive(Clone, Copy, PartialEq, Eq)]
struct DetailLevel {
    /// Number of findings shown with their explanation.
    in_full: usize,
    /// Total number of findings shown.
    findings: usize,
    /// Number of rows in the pod table. 0 omits all tables.
    rows: usize,
    /// Number of rows in the table of outages.
    outages: usize,
}

const WIDE: DetailLevel = DetailLevel {
    in_full: usize::MAX,
    findings: usize::MAX,
    rows: usize::MAX,
    outages: usize::MAX,
};
const MINIMAL: DetailLevel = DetailLevel { in_full: 0, findings: 0, rows: 0, outages: 0 };

/// Detail levels in decreasing order. The first one that fits on one screen is used.
const DETAIL_LEVELS: [DetailLevel; 7] = [
    DetailLevel { in_full: 3, findings: 8, rows: 10, outages: 10 },
    DetailLevel { in_full: 1, findings: 5, rows: 10, outages: 10 },
    DetailLevel { in_full: 1, findings: 4, rows: 3, outages: 8 },
    DetailLevel { in_full: 1, findings: 3, rows: 0, outages: 5 },
    DetailLevel { in_full: 1, findings: 1, rows: 0, outages: 3 },
    DetailLevel { in_full: 0, findings: 1, rows: 0, outages: 3 },
    DetailLevel { in_full: 0, findings: 1, rows: 0, outages: 0 },
];

impl Report for DrainPreflight {
    fn page(&self, wide: bool) -> Page {
        if wide {
            return build_page(self, WIDE);
        }
        let mut pages = DETAIL_LEVELS.into_iter().map(|detail| build_page(self, detail));
        pages.find(terminal::fits_on_one_screen).unwrap_or_else(|| build_page(self, MINIMAL))
    }

    /// Returns the removed pods in eviction order. Like kubectl's `-o name`, omits namespaces.
    fn names(&self) -> Vec<String> {
        evictions::sorted_rows(self)
            .into_iter()
            .filter(|row| row.action.removes_pod())
            .map(|row| format!("pod/{}", row.pod))
            .collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }

    fn script(&self) -> Option<String> {
        plans::script(self)
    }
}

fn build_page(doc: &DrainPreflight, detail: DetailLevel) -> Page {
    let wide = detail == WIDE;
    let headline = headline::headline(doc, wide);
    let mut shown_text =
        headline.notes.iter().fold(headline.text.clone(), |all, note| all + &note.text);
    let mut page =
        Page::new(format!("Drain of {}", phrasing::describe_nodes(&doc.nodes))).for_one_screen();
    page.picture = wide.then(|| super::pictures::moves::picture(doc)).flatten();
    page.add_section("", [headline.into()]);
    let go_ahead = doc.deciding_finding().is_none() && doc.header.provided.is_none();
    if go_ahead {
        page.add_section("", plans::command_blocks(&plan::unchanged_drain_plan(doc)));
    }
    page.add_section("What to do", plans::blocks(doc, wide));
    let fix = headline::finding_to_fix(doc).map(|finding| &finding.remedy);
    if wide || detail.in_full > 0 && fix.is_none_or(|fix| fix.command.is_none()) {
        // Skip reasons that a finding already states, along with its own fix.
        let new = |reason: &&NoFixReason| {
            doc.findings.iter().all(|finding| finding.message != reason.why)
        };
        page.add_section(
            "What to do",
            plans::explain_no_plan(doc.no_way_out.iter().filter(new), doc.ways.is_empty(), wide),
        );
        shown_text.extend(doc.no_way_out.iter().filter(new).take(2).map(NoFixReason::to_string));
    }
    let (items, rest) = shown_findings(doc, &shown_text, detail);
    shown_text
        .extend(items.iter().flat_map(|item| item.facts.iter().chain([&item.message])).cloned());

    let changed =
        doc.ways.first().is_some_and(|plan| !plan.is_unchanged_drain) && !items.is_empty();
    let label = changed.then(|| Prose::text("Without these commands:").into());
    let items = (!items.is_empty()).then_some(Block::Findings(items));
    page.add_section("Findings", label.into_iter().chain(items).chain(rest.map(Block::from)));
    page.add_section("Outages", outages::blocks(doc, detail.outages));
    if let Some(fix) = fix.filter(|_| !wide) {
        page.move_fix_to_headline(fix);
    }
    if detail.rows > 0 {
        page.add_section("Nodes", [node_table(doc, wide).into()]);
        page.add_section("Models", models::blocks(&doc.models, &doc.moving, wide));
    }
    if detail != MINIMAL {
        page.add_section("Pods", evictions::blocks(doc, &shown_text, detail.rows, wide));
    }
    if wide {
        page.add_section("No endpoints", [unserved_table(doc).into()]);
        page.add_section("Leaders", [leader_table(doc).into()]);
        page.add_section("Afterwards", next_node::blocks(doc));
    }
    page.add_not_assessed(&doc.not_assessed);
    // If no pod is evicted, none is created, so assumptions about unread data do not matter.
    let idle = doc.removed_pods().count() == 0 && doc.deciding_finding().is_none();
    let assumed = doc.header.assumed.iter().filter(|assumed| assumed.is_given() || !idle);
    page.add_assumptions(&assumed.cloned().collect::<Vec<_>>());
    let shown = match doc.ways.first() {
        Some(plan) => !wide || plan.drain_command == doc.drain_command,
        None => {
            go_ahead || fix.is_some_and(|fix| fix.command.as_deref() == Some(&doc.drain_command))
        }
    };
    if !shown {
        let label = "Predicted for".to_owned();
        page.add_section("", [Block::Command { label, command: doc.drain_command.clone() }]);
    }
    page
}

/// Returns the findings to show, starting with the headline's, and a note about the omitted ones.
fn shown_findings(
    doc: &DrainPreflight,
    shown_text: &str,
    detail: DetailLevel,
) -> (Vec<FindingItem>, Option<Prose>) {
    if detail == WIDE {
        return (page::finding_items(doc.findings.iter().collect(), shown_text, true), None);
    }
    let lead = headline::lead_finding(doc);
    let mut others = Vec::from_iter(doc.findings.iter().filter(|finding| Some(*finding) != lead));
    // The first of several similar findings represents them all, so put the worst loss first.
    others.sort_by_key(|finding| {
        (
            Reverse((finding.severity, finding.rank())),
            doc.losses.iter().position(|loss| loss.matches_finding(finding)),
        )
    });
    let informative =
        lead.into_iter().chain(others).filter(|finding| adds_information(doc, finding, shown_text));
    let mut items = page::finding_items(informative.collect(), shown_text, false);
    items.extend(losses::group_items(doc));
    let leads = |item: &FindingItem| {
        lead.is_some_and(|lead| (lead.code, lead.severity) == (item.code, item.severity))
    };
    let harm = |item: &FindingItem| {
        let alike = |it: &&Finding| (it.code, it.severity) == (item.code, item.severity);
        doc.findings.iter().filter(alike).map(|finding| finding.harm.class).max()
    };
    items.sort_by_cached_key(|item| {
        (!leads(item), Reverse(item.severity), item.accepted, Reverse(harm(item)))
    });
    let rest = items.split_off(items.len().min(detail.findings));
    // The first line may say the same as the first finding in other words.
    let reworded = lead.filter(|lead| {
        lead.code == Code::SingleReplica
            && losses::describe_impact(doc, lead)
                .is_some_and(|cost| phrasing::contains_clause(shown_text, &cost))
    });
    for (index, item) in items.iter_mut().enumerate() {
        if phrasing::contains_clause(shown_text, &item.message) || index == 0 && reworded.is_some()
        {
            item.message.clear();
        }
        item.facts.retain(|fact| !phrasing::contains_clause(shown_text, fact));
        // A plan fixes all findings, so it replaces their individual remedies.
        if index >= detail.in_full || !doc.ways.is_empty() {
            (item.remedy, item.commands) = Default::default();
        }
        if index >= detail.in_full {
            (item.why, item.facts, item.explain) = Default::default();
        }
    }
    let codes = BTreeSet::from_iter(rest.iter().map(|item| item.code.as_str().to_owned()));
    let more = format!(
        "More findings with -o wide: {}.",
        abbreviated_list(&Vec::from_iter(codes), MAX_LISTED_NAMES)
    );
    (items, (!rest.is_empty()).then(|| Prose::aside(more)))
}

/// Returns whether a finding adds information that is not elsewhere on the page.
fn adds_information(doc: &DrainPreflight, finding: &Finding, shown_text: &str) -> bool {
    let worse = |other: &Finding| other.affects_verdict() && other.object == finding.object;
    match finding.code {
        _ if losses::is_already_covered(doc, finding) => false,
        _ if finding.severity > Severity::Info => true,
        Code::DaemonSetPods | Code::NodeAlreadyCordoned | Code::SingleReplica => false,
        Code::LocalData => true,
        Code::ServiceUnserved => !doc.losses.iter().any(WorkloadLoss::is_down),
        _ => {
            !phrasing::contains_clause(shown_text, &finding.message)
                && !doc.findings.iter().any(worse)
        }
    }
}

/// Builds the table of per-node outcomes for a drain of several nodes.
fn node_table(doc: &DrainPreflight, wide: bool) -> Table {
    let mut table = Table::new(&["NODE", "OUTCOME", "WHY"], 2);
    let nodes = &doc.drain.per_node;
    let informative = wide || doc.drain.outcome != DrainOutcome::Finishes;
    for node in nodes.iter().filter(|_| informative && nodes.len() > 1) {
        let outcome = match node.certainty {
            Certainty::Certain => node.outcome.as_str().to_owned(),
            Certainty::Possible => format!("{} (possible)", node.outcome.as_str()),
        };
        let tint = (node.outcome != DrainOutcome::Finishes).then_some(Tint::Bad);
        table.push(
            vec![
                Cell::new(&node.node),
                Cell::new(outcome).tinted(tint),
                Cell::new(node.why.as_deref().filter(|why| **why != doc.drain.why).unwrap_or("-")),
            ],
            vec![],
        );
    }
    table
}

fn unserved_table(doc: &DrainPreflight) -> Table {
    let mut table = Table::new(&["NO ENDPOINTS", "UNTIL", "SERVICE"], 1);
    for row in &doc.unserved {
        let blast = (!row.blast.is_empty())
            .then(|| format!("rejected until then: {}", row.blast.join("; ")));
        let name = format!("{}/{}", kind_label(row.what), row.name);
        let service = row.service.as_deref().unwrap_or_default();
        let tint = (row.until != OutageEnd::Already)
            .then_some(if row.certainty == Certainty::Certain { Tint::Bad } else { Tint::Risk });
        table.push(
            vec![
                Cell::new(name),
                Cell::new(describe_outage_end(row)).tinted(tint),
                Cell::new(service),
            ],
            Vec::from_iter(blast),
        );
    }
    table
}

fn leader_table(doc: &DrainPreflight) -> Table {
    let mut table = Table::new(&["LEADER OF", "GAP", "HOLDER", "SUCCESSORS"], 3);
    for row in &doc.leaders {
        let lease = if doc.install_namespace() == Some(&row.namespace) {
            row.lease.clone()
        } else {
            format!("{}/{}", row.namespace, row.lease)
        };
        let cells = [lease, format_leader_gap(row), row.holder.clone(), row.successors.join(", ")];
        table.push(cells.into_iter().map(Cell::new).collect(), vec![]);
    }
    table
}

const fn kind_label(kind: ServedKind) -> &'static str {
    match kind {
        ServedKind::Webhook => "webhook",
        ServedKind::ApiService => "apiservice",
        ServedKind::Conversion => "conversion",
        ServedKind::Service => "service",
    }
}

fn describe_outage_end(row: &UnservedRow) -> String {
    let mut text = match row.until {
        OutageEnd::Already => "already down before the drain",
        OutageEnd::ReplacementReady => "its replacement is Ready",
        OutageEnd::Uncordon => "you uncordon the node",
        OutageEnd::Never => "you fix it",
    }
    .to_owned();
    if row.deadlock {
        text.push_str(", deadlock");
    }
    if row.certainty == Certainty::Possible {
        text.push_str(" (possible)");
    }
    text
}

fn format_leader_gap(row: &LeaderRow) -> String {
    match row.gap_seconds {
        [shortest, longest] if shortest == longest => format!("{longest} s"),
        [shortest, longest] => format!("{shortest} to {longest} s"),
    }
}

#[cfg(test)]
mod tests {
    use super::super::documents;
    use super::super::style::Style;

    use super::*;
    use crate::document::finding::{Severity, Verdict};
    use crate::text::width;

    fn render(doc: &DrainPreflight, columns: usize, wide: bool) -> String {
        let style = Style { color: false, width: columns, ascii: false, headers: true };
        let mut out = Vec::new();
        terminal::write(&doc.page(wide), &style, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn control_characters_are_escaped() {
        for columns in [60, 100, 200] {
            let text = render(&documents::hostile_drain(), columns, false);
            insta::assert_snapshot!(format!("hostile-{columns}"), text);
        }
    }

    #[test]
    fn no_line_is_wider_than_the_terminal() {
        for (name, doc) in documents::all() {
            for columns in (50..=240).step_by(7).chain([60, 100, 200]) {
                for wide in [false, true] {
                    for line in render(&doc, columns, wide).lines() {
                        // A single argument may exceed the width, because splitting it would break
                        // pasting.
                        let single_argument = !line.trim().trim_end_matches(" \\").contains(' ')
                            && (columns < 60 || line.contains('\''));
                        assert!(
                            single_argument || width(line) <= columns,
                            "{name} at {columns}: {line}"
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn hostile_text_is_escaped() {
        let doc = documents::hostile_drain();
        for wide in [false, true] {
            let text = render(&doc, 100, wide);
            assert!(
                text.chars()
                    .all(|character| character == '\n' || crate::text::is_printable(character)),
                "{text:?}"
            );
            assert!(!text.lines().any(|line| line.trim_start().starts_with("SAFE")));
        }
    }

    #[test]
    fn colour_and_ascii_change_no_word() {
        for (_, doc) in documents::all() {
            let plain = render(&doc, 100, false);
            let mut out = Vec::new();
            terminal::write(
                &doc.page(false),
                &Style { color: true, width: 100, ascii: false, headers: true },
                &mut out,
            )
            .unwrap();
            let colored = String::from_utf8(out).unwrap();
            assert_ne!(colored, plain);
            assert_eq!(anstream::adapter::strip_str(&colored).to_string(), plain);
            let mut out = Vec::new();
            terminal::write(
                &doc.page(false),
                &Style { color: false, width: 100, ascii: true, headers: true },
                &mut out,
            )
            .unwrap();
            assert!(out.is_ascii());
        }
    }

    #[test]
    fn skipped_pods_are_counted() {
        let mut doc = documents::safe_drain();
        doc.evictions.retain(|row| row.action == crate::document::preflight::PodAction::Keep);
        let text = render(&doc, 100, false);
        assert!(text.contains("4 DaemonSet pods and 3 static pods stay."), "{text}");
    }

    #[test]
    fn unread_data_is_not_shown_as_zero() {
        let text = render(&documents::unknown_drain(), usize::MAX, false);
        assert!(!text.contains("every workload") && !text.contains("recreated"), "{text}");
        assert!(
            text.contains(
                "missing permission: list poddisruptionbudgets.policy in namespace team-a\n"
            ),
            "{text}"
        );
    }

    #[test]
    fn many_evictions_stay_readable() {
        let mut doc = documents::hanging_drain();
        for app in 0..40 {
            for replica in 0..5 {
                doc.evictions.push(documents::evicted_row(
                    &format!("team-{}", app % 3),
                    &format!("web-{app}"),
                    &replica.to_string(),
                    "",
                    &["cp-2"],
                ));
            }
        }
        let text = render(&doc, 100, false);
        assert!(
            text.contains("202 pods are evicted. 4 DaemonSet pods and 3 static pods stay."),
            "{text}"
        );
        assert!(text.contains("blocked") && text.lines().count() <= 40, "{text}");
        assert_eq!(render(&doc, 200, true).matches("web-39-").count(), 5);
    }

    #[test]
    fn each_code_is_explained_once() {
        let mut doc = documents::at_risk_drain();
        let first = doc.findings[0].clone();
        for severity in [Severity::Unsafe, Severity::AtRisk, Severity::AtRisk, Severity::Info] {
            doc.findings.push(Finding { severity, ..first.clone() });
        }
        for wide in [false, true] {
            let text = render(&doc, 100, wide);
            assert_eq!(text.matches("explain host-port-collision").count(), 1, "{text}");
        }
    }

    #[test]
    fn a_verdict_and_its_reason_come_first() {
        let first = |doc: &DrainPreflight| {
            render(doc, usize::MAX, false).lines().next().unwrap().to_owned()
        };
        let mut doc = documents::hanging_drain();
        assert_eq!(
            first(&doc),
            "UNSAFE   Draining cp-1 hangs: kueue-manager-pdb wants 2 of Kueue's 2 replicas and \
                never allows an eviction."
        );
        doc.drain.certainty = Certainty::Possible;
        assert!(first(&doc).starts_with("UNSAFE   Draining cp-1 may hang: "));
        (doc.drain.outcome, doc.drain.certainty) = (DrainOutcome::Finishes, Certainty::Certain);
        assert!(
            first(&doc).starts_with("UNSAFE   Draining cp-1 finishes, but kueue-manager-pdb wants")
        );
        doc.findings.clear();
        doc.verdict = Verdict::Safe;
        doc.nodes = (1..=4).map(|index| format!("cp-{index}")).collect();
        assert!(first(&doc).starts_with("SAFE     Draining 4 nodes finishes: "));
    }
}
