//! Renders the result of `drain-preflight`.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::{Certainty, Finding};
use crate::document::models::ServedModel;
use crate::document::outcome::{DrainOutcome, describe_outcome};
use crate::document::phrasing;
use crate::document::phrasing::MAX_LISTED_NAMES;
use crate::document::preflight::{
    DrainPreflight, LeaderRow, OutageEnd, ServedKind, UnservedRow, WorkloadLoss,
};
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, RiskBlock, Size};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{drain_steps, drained_workloads, evictions, models, next_node};

impl Report for DrainPreflight {
    fn page(&self, options: &PageOptions) -> Page {
        build_page(self, options)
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

fn build_page(doc: &DrainPreflight, options: &PageOptions) -> Page {
    let wide = options.wide;
    let unknown = describe_unknown(doc);
    let answer = Answer::new(&doc.header, &doc.findings, &doc.risks, &doc.not_assessed, options);
    let answer = Answer { unknown: unknown.as_deref(), ..answer };
    let (steps, mut hints) = drain_steps::steps(doc, answer);

    let is_changed = doc.ways.first().is_some_and(|plan| !plan.is_unchanged_drain);
    let mut risks = answer.blocks(|finding| {
        // With a plan, its step has them.
        !is_changed && matches!(finding.code, Code::JobInterrupted | Code::ReplicasShareNode)
    });
    let position = risks.iter().take_while(|risk| risk.tint != Tint::Faint).count();
    risks.splice(position..position, reboot_blocks(doc).chain(directory_note(doc, wide)));

    let mut tables = vec![
        Listing::new("Nodes", node_table(doc, wide)),
        drained_workloads::listing(doc, wide),
        Listing::new("Models", models::table(&doc.models)),
    ];
    if wide {
        tables.extend([
            Listing::new("Pods", evictions::table(doc))
                .with_legend(next_node::describe_aftermath(doc)),
            Listing::new("No endpoints", unserved_table(doc)),
            Listing::new("Leaders", leader_table(doc)),
        ]);
        hints.push(format!("This predicts `{}`", doc.drain_command));
    } else if !doc.moving.is_empty() && doc.models.iter().any(ServedModel::is_only_replica) {
        hints.push("To interrupt no model, move it first with the commands of -o wide".to_owned());
    }
    if wide || doc.header.provided.is_none() {
        hints.extend(doc.other_drainers.iter().map(OtherDrainer::describe));
    }

    Page {
        title: format!("Drain of {}", phrasing::describe_nodes(&doc.nodes)),
        label: answer.label(),
        summary: answer.summary(summary(doc)),
        risks,
        tables,
        steps,
        footer: answer.footer(hints),
        picture: if wide { super::pictures::moves::picture(doc) } else { None },
        next: drain_steps::describe(doc),
        ..Page::default()
    }
}

/// Says how the drain ends if what was not checked changes nothing.
fn describe_unknown(doc: &DrainPreflight) -> Option<String> {
    let Some(provided) = &doc.header.provided else {
        let start = describe_outcome(&doc.nodes, doc.drain.outcome, doc.drain.certainty);
        return (doc.drain.outcome == DrainOutcome::Unknown).then_some(start);
    };
    let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
    let start = describe_outcome(&doc.nodes, outcome, provided.certainty);
    match unread_blockers(doc) {
        Some(blockers) if outcome == DrainOutcome::Finishes => {
            Some(format!("{start}, unless {blockers} blocks it"))
        }
        _ => Some(format!("{start}, provided that {}", provided.describe_conditions())),
    }
}

/// Names what could block the drain, if the files lack the PDBs, and at most some pods besides.
fn unread_blockers(doc: &DrainPreflight) -> Option<&'static str> {
    let decisive = doc.not_assessed.iter().filter(|gap| gap.affects_verdict);
    let kinds: BTreeSet<&str> = decisive.map(|gap| gap.absent_kind).collect::<Option<_>>()?;
    match kinds.into_iter().collect::<Vec<_>>()[..] {
        ["PodDisruptionBudget"] => Some("a PDB"),
        ["Pod", "PodDisruptionBudget"] => Some("a PDB or an unread pod"),
        _ => None,
    }
}

/// Says how the drain ends, unless its first risk does, or it finishes despite a risk.
fn summary(doc: &DrainPreflight) -> Vec<String> {
    let start = describe_outcome(&doc.nodes, doc.drain.outcome, doc.drain.certainty);
    let finishes = doc.drain.certainly_finishes();
    if let Some(risk) = doc.risks.first() {
        let is_stated = doc.drain.reason(&doc.findings).is_some_and(|reason| risk.contains(reason))
            || risk.code() == Some(Code::NotAssessed) && describe_unknown(doc).is_some();
        if finishes || is_stated {
            return Vec::new();
        }
        return vec![format!("{start}: {}", doc.drain.why)];
    }

    let mut outcome = format!("{start}: {}", doc.drain.why);
    if finishes && doc.removed_pods().count() > 0 {
        outcome = format!("{start}, and {}", drained_workloads::describe_evictions(doc));
        if !doc.losses.iter().any(WorkloadLoss::is_down) {
            outcome.push_str(". No workload loses its last Ready pod");
        }
    }
    std::iter::once(outcome).chain(doc.avoided_traps.iter().cloned()).collect()
}

/// Returns what a reboot stops, which the verdict of the drain does not grade.
fn reboot_blocks(doc: &DrainPreflight) -> impl Iterator<Item = RiskBlock> {
    let counted = doc.reboot.findings.iter().filter(|finding| finding.affects_verdict());
    counted.take(MAX_LISTED_NAMES).map(|finding| {
        let note = RiskBlock::note(format!("if you reboot, {}", finding.message));
        RiskBlock { code: Some(finding.code), ..note }.with_to_do(&finding.remedy.text)
    })
}

/// Names the emptyDirs that are not known to be scratch space. `-o wide` has their findings.
fn directory_note(doc: &DrainPreflight, wide: bool) -> Option<RiskBlock> {
    let findings = doc.findings.iter().filter(|finding| !finding.accepted);
    let directories: Vec<String> = findings
        .flat_map(|finding| {
            let paths = finding.unknown_directories.iter();
            paths.map(|path| format!("{path} of {}", finding.object.name))
        })
        .collect();
    if wide || directories.is_empty() {
        return None;
    }
    let names = phrasing::abbreviated_sentence_list(&directories, MAX_LISTED_NAMES);
    let note = RiskBlock::note(format!("the drain deletes what is in {names}"));
    Some(RiskBlock { code: Some(Code::LocalData), size: Size::Line, ..note })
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
    use super::super::style::Style;
    use super::super::{documents, terminal};

    use super::*;
    use crate::document::finding::Severity;
    use crate::render::options::detail;
    use crate::text::width;

    fn render(doc: &DrainPreflight, columns: usize, wide: bool) -> String {
        let style = Style { color: false, width: columns, ascii: false, headers: true };
        let mut out = Vec::new();
        terminal::write(&doc.page(&detail(wide)), &style, &mut out).unwrap();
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
                        let single_argument = !line
                            .trim()
                            .trim_start_matches("-p ")
                            .trim_end_matches(" \\")
                            .contains(' ')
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
                &doc.page(&detail(false)),
                &Style { color: true, width: 100, ascii: false, headers: true },
                &mut out,
            )
            .unwrap();
            let colored = String::from_utf8(out).unwrap();
            assert_ne!(colored, plain);
            assert_eq!(anstream::adapter::strip_str(&colored).to_string(), plain);
            let mut out = Vec::new();
            terminal::write(
                &doc.page(&detail(false)),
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
        let text = render(&doc, usize::MAX, true);
        assert!(text.contains("4 DaemonSet pods and 3 static pods stay."), "{text}");
    }

    #[test]
    fn unread_data_is_not_shown_as_zero() {
        let text = render(&documents::unknown_drain(), usize::MAX, false);
        assert!(!text.contains("every workload") && !text.contains("recreated"), "{text}");
        assert!(
            text.contains(
                "the permission to list poddisruptionbudgets.policy in namespace team-a.\n"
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
        assert!(text.contains("The drain evicts 202 pods, and cannot remove 1"), "{text}");
        assert!(text.contains("blocks the drain") && text.contains(" more workloads"), "{text}");
        assert_eq!(render(&doc, 200, true).matches("web-39-").count(), 10);
    }

    #[test]
    fn findings_of_one_risk_share_a_block() {
        let mut doc = documents::at_risk_drain();
        let first = doc.findings[0].clone();
        for severity in [Severity::Unsafe, Severity::AtRisk, Severity::AtRisk, Severity::Info] {
            doc.findings.extend([Finding { severity, ..first.clone() }]);
        }
        assert_eq!(render(&doc, 100, false).matches("[host-port-collision]").count(), 1);
        let text = render(&doc, 100, true);
        assert_eq!(text.matches("gpustack-ha explain").count(), 1, "{text}");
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
        assert!(first(&doc).starts_with("SAFE     Draining 4 nodes finishes, and evicts "));
    }
}
