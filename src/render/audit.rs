//! Renders the result of `audit`.

use std::collections::BTreeSet;

use crate::document::audit::{Audit, AuditCell, EventKind, PermanentFix, Problem, WorkloadAudit};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::harm::HarmClass;
use crate::document::outcome::BLOCKING_CODES;
use crate::document::phrasing::{
    abbreviated_sentence_list, capitalize_clause, pluralize, singular_or_plural, with_period,
};
use crate::render::accepted::accepted_reminder;
use crate::render::page::{
    self, Block, Headline, NOTHING_CHECKED, Page, Prose, Report, TO_DO_LABEL,
};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::terminal::severity_tint;

/// Number of workloads that the table shows without `-o wide`.
const MAX_ROWS: usize = 4;

/// Describes what a finding does to its workload, in a few words.
fn effect(finding: &Finding) -> String {
    let (certain, possible) = match (finding.code, finding.harm.class, finding.harm.downtime) {
        (Code::WebhookDeadlock, ..) => ("deadlocks", "may deadlock"),
        (Code::RolloutStalls, ..) => ("stalls", "may stall"),
        (Code::RolloutBreaksSpread, ..) => ("loses spread", "may lose spread"),
        (Code::QuorumLost, ..) => ("may lose quorum", "may lose quorum"),
        (Code::DependencyOutage, ..) => ("hangs", "may hang"),
        (Code::JobInterrupted, ..) => ("is interrupted", "may be interrupted"),
        (code, ..) if BLOCKING_CODES.contains(&code) => ("is blocked", "may be blocked"),
        (_, class, _) if class.is_data_loss() => ("loses data", "may lose data"),
        (_, HarmClass::NeedsAction | HarmClass::Cascade, _) => ("stays down", "may stay down"),
        (_, HarmClass::Degraded, _) => ("loses replicas", "may lose replicas"),
        (.., Some(time)) => return format!("down {}", time.format_short()),
        _ => ("goes down", "may go down"),
    };
    (if finding.certainty == Certainty::Certain { certain } else { possible }).to_owned()
}

fn cell(cell: &AuditCell) -> Cell {
    match (&cell.worst, cell.verdict()) {
        (None, Verdict::Unknown) => Cell::new("unknown").tinted(Some(Tint::Unknown)),
        (Some(worst), Verdict::Unknown) => {
            Cell::new(format!("{}, or worse", effect(worst))).tinted(Some(Tint::Unknown))
        }
        (Some(worst), _) => Cell::new(effect(worst)).tinted(Some(severity_tint(worst.severity))),
        (None, _) => Cell::new("ok"),
    }
}

/// Returns the names of the workloads that some problems harm, in order.
fn subjects<'a>(problems: impl IntoIterator<Item = &'a Problem>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let first = problems.into_iter().filter(|it| seen.insert(&it.subject));
    first.map(|it| it.subject.name.clone()).collect()
}

fn is_lasting(problem: &&Problem) -> bool {
    problem.finding.harm.class >= HarmClass::NeedsAction
}

fn describe_event(problem: &Problem) -> String {
    let node = problem.node.as_deref().unwrap_or_default();
    match problem.event {
        EventKind::Drain => format!("{node} is drained"),
        EventKind::NodeFailure => format!("{node} fails"),
        EventKind::Rollout => format!("{} restarts", problem.subject.name),
    }
}

/// Describes the worst problem that a fix prevents, and how many workloads share it.
fn describe_gain(fix: &PermanentFix) -> String {
    let rank = |it: &&Problem| {
        (it.finding.harm.class, it.finding.certainty, it.event == EventKind::NodeFailure)
    };
    let Some(worst) = fix.prevents.iter().rev().max_by_key(rank) else { return String::new() };
    let same_event =
        fix.prevents.iter().filter(|it| (it.event, &it.node) == (worst.event, &worst.node));
    let event = match (worst.event, &worst.node) {
        (EventKind::Drain, Some(node)) => format!("drain {node}"),
        (EventKind::NodeFailure, _) => describe_event(worst),
        _ => "rollout".to_owned(),
    };
    match subjects(same_event.filter(is_lasting)).len() {
        0 | 1 => format!("{event}: {}", effect(&worst.finding)),
        count => format!("{event}: {count} stay down"),
    }
}

impl Audit {
    fn headline(&self, wide: bool) -> Headline {
        let lasting = subjects(
            self.worst.iter().filter(is_lasting).filter(|it| it.code == Code::FailureStaysDown),
        );
        let text = match (self.worst.first(), self.findings.iter().find(|it| it.affects_verdict()))
        {
            (_, Some(unknown)) if self.verdict == Verdict::Unknown => unknown.message.clone(),
            (Some(worst), _) if lasting.len() > 1 => {
                format!(
                    "If {}, {} stay down",
                    describe_event(worst),
                    abbreviated_sentence_list(&lasting, 1)
                )
            }
            (Some(worst), _) => {
                format!("If {}, {}", describe_event(worst), worst.finding.qualify(&worst.message))
            }
            (None, _) => self.describe_safe(),
        };
        let to_do = match (self.fixes.is_empty(), self.worst.first()) {
            _ if self.verdict == Verdict::Unknown => {
                let unknown = self.findings.iter().find(|it| it.severity == Severity::Unknown);
                unknown.map(|it| with_period(it.remedy.text_without_final_punctuation()))
            }
            (true, Some(worst)) if worst.finding.remedy.command.is_none() => {
                Some(with_period(&worst.finding.remedy.text))
            }
            (true, _) => accepted_reminder(&self.findings),
            _ => None,
        };
        let notes = self
            .describe_counts()
            .map(Prose::text)
            .into_iter()
            .chain(self.describe_operator_rollouts().map(|it| Prose::labelled("Not simulated", it)))
            .chain(to_do.map(|it| Prose::labelled(TO_DO_LABEL, it)));
        Headline {
            verdict: self.verdict,
            accepted: self.findings.iter().any(|it| it.accepted && it.severity > Severity::Info),
            is_skipped: self.workloads.is_empty(),
            text: with_period(&capitalize_clause(&text)),
            notes: notes
                .chain(page::describe_source(&self.header, wide).map(Prose::text))
                .collect(),
        }
    }

    /// Says what was checked, if nothing was found.
    fn describe_safe(&self) -> String {
        let whom = match self.workloads.as_slice() {
            [] => return format!("{NOTHING_CHECKED}: the cluster has no workload"),
            [only] => only.name.clone(),
            all => format!("any of the {} workloads", all.len()),
        };
        let events = match self.operator_rollouts().len() {
            0 => "drain, rollout or failure of one node",
            count if count == self.workloads.len() => "drain or failure of one node",
            _ => "drain, failure of one node or simulated rollout",
        };
        format!("no {events} puts {whom} at risk")
    }

    fn describe_counts(&self) -> Option<String> {
        let all = pluralize(self.workloads.len(), "workload");
        let at_risk = self.at_risk().count();
        let open = self.workloads.iter().filter(|row| row.has_gap()).count();
        let sentences = [
            (at_risk, singular_or_plural(at_risk, "is at risk", "are at risk")),
            (open, singular_or_plural(open, "was not fully checked", "were not fully checked")),
        ];
        let sentences =
            sentences.iter().filter(|(count, _)| *count > 0 && self.workloads.len() > 1);
        let sentences =
            Vec::from_iter(sentences.map(|(count, state)| format!("{count} of {all} {state}.")));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Returns the names of the workloads whose rollout an operator runs.
    fn operator_rollouts(&self) -> Vec<String> {
        let rows = self.workloads.iter().filter(|row| {
            row.cells[EventKind::Rollout as usize].coverage.gap().is_some_and(|gap| !gap.decisive)
        });
        rows.map(|row| row.name.clone()).collect()
    }

    fn describe_operator_rollouts(&self) -> Option<String> {
        match self.operator_rollouts().as_slice() {
            [] => None,
            [name] => Some(format!("the rollout of {name}, which an operator runs.")),
            names => Some(format!(
                "the rollouts of {}, which operators run.",
                abbreviated_sentence_list(names, 2)
            )),
        }
    }

    fn at_risk(&self) -> impl Iterator<Item = &WorkloadAudit> {
        self.workloads.iter().filter(|row| row.is_at_risk())
    }

    fn fix_blocks(&self, wide: bool) -> (Block, Vec<Block>) {
        let mut table = Table::new(&["FIX FIRST", "PREVENTS"], 1).essential();
        for (index, fix) in self.fixes.iter().enumerate() {
            let prevented = fix.prevents.iter().filter(|_| wide);
            let details = prevented
                .take(MAX_ROWS)
                .map(|it| format!("{}: {}", describe_event(it), it.message));
            table.push(
                vec![
                    Cell::new(format!("{} {}", index + 1, fix.text)),
                    Cell::new(describe_gain(fix)),
                ],
                details.collect(),
            );
        }
        let plain = self.fixes.iter().filter(|it| it.values.is_empty());
        let commands = plain
            .flat_map(|it| &it.commands)
            .map(|it| Block::Command { label: String::new(), command: it.to_string() });
        (table.into(), commands.collect())
    }

    fn note_blocks(&self, wide: bool) -> Vec<Block> {
        let mut notes = Vec::new();
        let warnings =
            self.fixes.iter().filter(|it| wide || it.values.is_empty()).flat_map(|it| &it.warnings);
        notes.extend(
            warnings.take(if wide { usize::MAX } else { 1 }).map(|it| Prose::text(with_period(it))),
        );
        let lasting = subjects(self.remaining.iter().filter(is_lasting));
        if !lasting.is_empty() {
            let names = abbreviated_sentence_list(&lasting, if wide { 10 } else { 2 });
            notes.push(Prose::labelled("Not fixed", format!("{names} may stay down or stall.")));
        }
        let mut seen = BTreeSet::new();
        let worst =
            self.remaining.iter().filter(is_lasting).filter(|it| wide && seen.insert(&it.subject));
        notes.extend(worst.take(10).map(|it| {
            let advice = it.finding.remedy.text_without_final_punctuation();
            Prose::text(format!("If {}, {}: {advice}.", describe_event(it), it.message)).indented(1)
        }));
        if let Some(first) = self.unavoidable.first() {
            let rules = BTreeSet::from_iter(
                self.unavoidable
                    .iter()
                    .map(|it| format!("{}={}", it.code.as_str(), it.object.name)),
            );
            let text = format!("{} is down in its rollouts.", first.subject.name);
            notes.push(Prose::labelled("By design", text));
            let command = format!("--accept {}", Vec::from_iter(rules).join(" --accept "));
            return notes
                .into_iter()
                .map(Block::from)
                .chain([Block::Command { label: String::new(), command }])
                .collect();
        }
        notes.into_iter().map(Block::from).collect()
    }

    fn workload_blocks(&self, wide: bool) -> Vec<Block> {
        let mut table = Table::new(&["WORKLOAD", "DRAIN", "ROLLOUT", "NODE FAILS"], 4);
        let shown =
            if wide { usize::MAX } else { MAX_ROWS + 5_usize.saturating_sub(self.fixes.len()) };
        let rows = self.workloads.iter().filter(|row| {
            row.is_at_risk() || row.has_gap() || wide && row.rollout == Verdict::Unknown
        });
        for row in rows.clone().take(shown) {
            let name =
                if wide { format!("{}/{}", row.namespace, row.name) } else { row.name.clone() };
            let cells = row.cells.iter().map(cell);
            table.push(std::iter::once(Cell::new(name)).chain(cells).collect(), Vec::new());
        }
        let hidden = rows.count().saturating_sub(shown);
        let more = (hidden > 0)
            .then(|| Prose::aside(format!("-o wide shows {hidden} more, and why.")).into());
        std::iter::once(table.into()).chain(more).collect()
    }
}

impl Report for Audit {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Audit").for_one_screen();
        page.add_section("", [self.headline(wide).into()]);
        let (table, commands) = self.fix_blocks(wide);
        page.add_section("Fix first", [table]);
        page.add_section("Fix first", commands);
        let values = self
            .helm_values
            .iter()
            .flat_map(|it| ["# GPUStack's Helm values"].into_iter().chain(it.lines()));
        page.add_section(
            "Fix first",
            values.map(|it| Block::Command { label: String::new(), command: it.to_owned() }),
        );
        page.add_section("What remains", self.note_blocks(wide));
        page.add_section("Workloads", self.workload_blocks(wide));
        page.add_findings(self.findings.iter().filter(|_| wide), "", false);
        let decisive = self.not_assessed.iter().filter(|it| wide || it.affects_verdict);
        page.add_not_assessed(&Vec::from_iter(decisive.cloned()));
        let assumed = self.header.assumed.iter().filter(|it| wide || !it.is_about_unread_objects());
        page.add_assumptions(&Vec::from_iter(assumed.cloned()));
        page
    }

    /// Returns the workloads that are at risk.
    fn names(&self) -> Vec<String> {
        self.at_risk().map(|it| format!("{}/{}", it.kind.to_lowercase(), it.name)).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}
