//! Renders the result of `drain-preflight`.

use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing;
use crate::document::plan;
use crate::document::plan::LastingChange;
use crate::document::preflight::{
    DrainPreflight, LeaderRow, OutageEnd, ServedKind, UnservedRow, WorkloadLoss,
};
use crate::render::answer::{Answer, Commands};
use crate::render::page::{Block, CURE_HEADING, Page, Report};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{evictions, headline, models, next_node, plans, risks};

impl Report for DrainPreflight {
    fn page(&self, wide: bool) -> Page {
        build_page(self, wide)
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
        super::preflight_script::script(self)
    }
}

fn build_page(doc: &DrainPreflight, wide: bool) -> Page {
    let mut page = Page::new(format!("Drain of {}", phrasing::describe_nodes(&doc.nodes)));
    page.picture = wide.then(|| super::pictures::moves::picture(doc)).flatten();
    page.add_section("", [headline::headline(doc, wide).into()]);
    page.add_section("Nodes", [node_table(doc, wide).into()]);
    page.add_section("Workloads", super::drained_workloads::blocks(doc, wide));

    page.add_section("Models", models::blocks(&doc.models, &doc.moving, wide));
    let answer = Answer::new(&doc.header, &doc.findings, &doc.risks);
    if !wide {
        answer.add_risks(&mut page, Commands::InPlan, wide);
        page.add_findings(
            doc.findings
                .iter()
                .filter(|finding| doc.risks.is_empty() && is_worth_a_note(doc, finding)),
            wide,
        );
        let is_down = |object: &ObjectRef| {
            let mut down = doc.losses.iter().filter(|it| it.is_down());
            down.any(|it| {
                it.name == object.name && Some(&it.namespace) == object.namespace.as_ref()
            })
        };
        // The result of a plan says which requests fail with it.
        if doc.ways.first().is_none_or(|plan| plan.is_unchanged_drain) {
            page.add_section("", super::requests::note(&doc.findings, is_down));
        }
    }
    let go_ahead = doc.deciding_finding().is_none() && doc.header.provided.is_none();
    if go_ahead {
        page.add_section(CURE_HEADING, plans::command_blocks(&plan::unchanged_drain_plan(doc)));
    }
    page.add_section(CURE_HEADING, plans::introduction(doc).map(Block::from));
    page.add_section(CURE_HEADING, plans::blocks(doc, wide));
    let fix = doc.remedy_without_plan();
    if let Some(fix) = fix.filter(|_| !wide) {
        page.add_fix(fix);
    }
    let is_one_risk = risks::predicted(&doc.risks).nth(1).is_none();
    if wide || is_one_risk && fix.is_none_or(|fix| fix.command.is_none()) {
        let reasons = plans::explain_no_plan(&doc.no_way_out, doc.ways.is_empty(), wide);
        page.add_section(CURE_HEADING, reasons);
    }
    add_lasting_values(&mut page, doc);
    if wide {
        answer.add_risks(&mut page, Commands::InPlan, wide);
        page.add_section("Pods", [evictions::table(doc).into()]);
        page.add_section("No endpoints", [unserved_table(doc).into()]);
        page.add_section("Leaders", [leader_table(doc).into()]);
        page.add_section("Afterwards", next_node::blocks(doc));
    }
    page.add_not_assessed(&doc.not_assessed, wide);
    // If no pod is evicted, none is created, so assumptions about unread data do not matter.
    let idle = doc.removed_pods().count() == 0 && doc.deciding_finding().is_none();
    let assumed = doc.header.assumed.iter().filter(|assumed| assumed.is_given() || !idle);
    page.add_assumptions(&assumed.cloned().collect::<Vec<_>>(), wide);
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
    page.add_wide_hint();
    page
}

/// Adds the Helm values that remove the risks of the drain permanently.
fn add_lasting_values(page: &mut Page, doc: &DrainPreflight) {
    let cures = || doc.risks.iter().map(|risk| &risk.cure);
    let of_plan = doc.ways.first().map_or(&[][..], |plan| &plan.lasting);
    // Without a plan, the values of the first risk are on the page already.
    let shown = doc.remedy_without_plan().is_some_and(|remedy| remedy.values_key.is_some());
    let own = cures()
        .skip(usize::from(shown))
        .flat_map(|cure| &cure.values)
        .cloned()
        .map(LastingChange::Setting);
    let changes: Vec<LastingChange> = of_plan.iter().cloned().chain(own).collect();
    let (blocks, generated) = plans::permanent_values(&changes);
    page.add_cure(blocks, generated);
}

/// Returns whether a drain without a risk shows an accepted finding, because nothing else on its page does.
fn is_worth_a_note(doc: &DrainPreflight, finding: &Finding) -> bool {
    let has_outage = |it: &WorkloadLoss| it.is_down() && it.matches_finding(finding);
    finding.severity > Severity::Info && !doc.losses.iter().any(has_outage)
}

/// Builds the table of per-node outcomes for a drain of several nodes.
fn node_table(doc: &DrainPreflight, wide: bool) -> Table {
    let mut table = Table::new(&["NODE", "OUTCOME", "WHY"], 2).limited("node", wide);
    let nodes = &doc.drain.per_node;
    let informative = wide || doc.drain.outcome != DrainOutcome::Finishes;
    for node in nodes.iter().filter(|_| informative && nodes.len() > 1) {
        let outcome = match node.certainty {
            Certainty::Certain => node.outcome.as_str().to_owned(),
            Certainty::Possible => format!("{} (possible)", node.outcome.as_str()),
        };
        // The headline has the reason of the first node that stops the drain.
        let is_stated = match &node.cause {
            Some(_) => node.cause == doc.drain.cause,
            None => {
                (node.outcome, doc.drain.outcome) == (DrainOutcome::Unknown, DrainOutcome::Unknown)
            }
        };
        let tint = (node.outcome != DrainOutcome::Finishes).then_some(Tint::Bad);
        table.push(
            vec![
                Cell::new(&node.node),
                Cell::new(outcome).tinted(tint),
                Cell::new(node.why.as_deref().filter(|_| !is_stated).unwrap_or("-")),
            ],
            vec![],
        );
        table.grade_last(
            None,
            node.outcome == doc.drain.outcome && node.outcome != DrainOutcome::Finishes,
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
    use super::super::terminal;

    use super::*;
    use crate::document::finding::Severity;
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
                    let text = render(&doc, columns, wide);
                    for line in documents::wrappable_lines(&text) {
                        // A single argument may exceed the width, because splitting it would break
                        // pasting.
                        let single_argument = !line.trim().trim_end_matches(" \\").contains(' ')
                            && (columns < 60 || line.contains('\'') || line.contains("--accept="));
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
            text.contains("The drain evicts 202 pods. 4 DaemonSet pods and 3 static pods stay."),
            "{text}"
        );
        assert!(text.contains("blocks the drain") && text.contains(" more workloads"), "{text}");
        assert_eq!(render(&doc, 200, true).matches("web-39-").count(), 10);
    }

    #[test]
    fn each_code_is_explained_once() {
        let mut doc = documents::at_risk_drain();
        let first = doc.findings[0].clone();
        for severity in [Severity::Unsafe, Severity::AtRisk, Severity::AtRisk, Severity::Info] {
            doc.findings.extend([Finding { severity, ..first.clone() }]);
        }
        assert_eq!(render(&doc, 100, false).matches("[host-port-collision]").count(), 1);
        let text = render(&doc, 100, true);
        assert_eq!(text.matches("explain host-port-collision").count(), 1, "{text}");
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
        assert!(first(&doc).starts_with("UNSAFE   kueue-manager-pdb wants"));
        doc.findings.take();
        doc.risks.counted.clear();

        doc.nodes = (1..=4).map(|index| format!("cp-{index}")).collect();
        assert!(first(&doc).starts_with("SAFE     Draining 4 nodes finishes: "));
    }
}
