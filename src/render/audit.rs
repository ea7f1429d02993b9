//! Renders the result of `audit`.

use super::cures;
use super::risks::{self, effect};
use crate::document::accepted::BY_DESIGN;
use crate::document::audit::{Audit, AuditCell, EventKind, Problem, WorkloadAudit};
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::phrasing::{
    abbreviated_sentence_list, capitalize_clause, pluralize, singular_or_plural,
};
use crate::document::risk::{Cause, CureKind, Risk};
use crate::render::accepted::accepted_reminder;
use crate::render::page::{Block, Headline, NOTHING_CHECKED, Page, Prose, Report};
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::terminal::severity_tint;
use crate::text::shell::shell_quote;
use std::collections::BTreeSet;

/// The headings of the sections that the picture of an HTML page replaces.
pub(super) const PICTURED_SECTIONS: [&str; 3] = ["Risks", "Cures", "Workloads"];

pub(super) fn cell(cell: &AuditCell) -> Cell {
    match (&cell.worst, cell.verdict()) {
        (None, Verdict::Unknown) => Cell::new("unknown").tinted(Some(Tint::Unknown)),
        (Some(worst), Verdict::Unknown) => {
            Cell::new(format!("{}, or worse", effect(worst))).tinted(Some(Tint::Unknown))
        }
        (Some(worst), _) => Cell::new(effect(worst)).tinted(Some(severity_tint(worst.severity))),
        (None, _) => Cell::new("ok"),
    }
}

impl Audit {
    fn headline(&self, wide: bool) -> Headline {
        let first = self.risks.first().filter(|it| it.severity > Severity::Info);
        let text = match first {
            Some(risk) if risk.cure.kind == CureKind::ByDesign => {
                format!("nothing is left to fix. By design, {}", risk.text)
            }
            Some(risk) if self.first_curable().is_none() => {
                format!("no change removes the remaining risks. {}", capitalize_clause(&risk.text))
            }
            Some(risk) => risk.text.clone(),
            None => self.describe_safe(),
        };
        let to_do = match (first, self.first_curable()) {
            (_, Some((0, risk))) => Some(risk.cure.sentence()),
            (_, Some((index, risk))) => {
                Some(format!("for risk {}, {}", index + 1, risk.cure.sentence()))
            }
            (Some(risk), None) if risk.cure.kind == CureKind::ByDesign => {
                Some(risk.cure.sentence())
            }
            (Some(risk), None) => {
                Some(format!("{} Then use the --accept below.", risk.cure.sentence()))
            }
            (None, None) => accepted_reminder(&self.findings),
        };
        let counts = self.describe_counts().filter(|_| wide).map(Prose::text);
        let rollouts = self.describe_operator_rollouts();
        let notes =
            counts.into_iter().chain(rollouts.map(|it| Prose::labelled("Not simulated", it)));
        let stated = Vec::from_iter(first.and_then(Risk::lead));
        let result = (self.verdict, &self.findings[..], &self.risks[..]);
        let headline = risks::headline(result, vec![capitalize_clause(&text)], &stated);
        Headline { is_skipped: self.workloads.is_empty(), notes: notes.collect(), ..headline }
            .with_to_do(to_do)
            .with_source(&self.header, wide)
    }

    fn counted_risks(&self) -> impl Iterator<Item = &Risk> {
        self.risks.iter().take_while(|risk| risk.severity > Severity::Info)
    }

    /// Returns the worst risk that a change removes, with its position.
    fn first_curable(&self) -> Option<(usize, &Risk)> {
        self.counted_risks().enumerate().find(|(_, risk)| !risk.cure.is_inevitable)
    }

    /// Returns the flags that accept exactly the risks that no change removes.
    fn accept_flags(&self) -> Option<Block> {
        let mut rules = BTreeSet::new();
        for risk in self.counted_risks().filter(|risk| risk.cure.is_inevitable) {
            for Problem { code, object, finding, .. } in &risk.problems {
                rules.insert(match &object.namespace {
                    _ if finding.cause == Some(Cause::WorkerRollout) => BY_DESIGN.to_owned(),
                    Some(namespace) => format!("{}={namespace}/{}", code.as_str(), object.name),
                    None => format!("{}={}", code.as_str(), object.name),
                });
            }
        }
        let flags: Vec<String> =
            rules.iter().map(|rule| shell_quote(&format!("--accept={rule}"))).collect();
        let label = "To accept what no change removes, add".to_owned();
        (!flags.is_empty()).then(|| Block::Command { label, command: flags.join(" ") })
    }

    /// Says what was checked, if nothing was found.
    fn describe_safe(&self) -> String {
        let whom = match self.workloads.as_slice() {
            [] => return format!("{NOTHING_CHECKED}: the cluster has no workload"),
            [only] => only.title.clone(),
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
        rows.map(|row| row.title.clone()).collect()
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

    fn risk_blocks(&self, wide: bool) -> Vec<Block> {
        let mut table = Table::new(&["RISK", "CURE", "WORKLOADS"], 2).limited("risk", wide);
        for (index, risk) in self.risks.iter().enumerate() {
            let grade = if risk.severity == Severity::Info { " (info)" } else { "" };
            let name = Cell::new(format!("{}. {}{grade}", index + 1, risk.cause.title()));
            let first = risk.workloads.first().map(|it| it.name.as_str());
            let workloads = match (first, risk.workloads.len()) {
                (Some(first), count @ 2..) => format!("{first} +{}", count - 1),
                (first, _) => first.unwrap_or("-").to_owned(),
            };
            let cells = vec![
                name.tinted(Some(severity_tint(risk.severity))),
                Cell::new(cures::label(&risk.cure, "?")),
                Cell::new(workloads),
            ];
            table.push(cells, Vec::from_iter(wide.then(|| risk.text.clone())));
            table.grade_last(risk.severity.verdict(), false);
        }
        let has_condition = self.risks.iter().any(|it| it.cure.kind == CureKind::IfSupported);
        let legend =
            has_condition.then(|| Prose::text("? means: if the application supports it.").into());
        let counts = self.describe_counts().filter(|_| !wide).map(|text| Prose::text(text).into());
        std::iter::once(table.into()).chain(counts).chain(legend).collect()
    }

    /// Returns the commands of the first cure, or with `wide` every cure.
    fn cure_blocks(&self, wide: bool) -> Vec<Block> {
        let curable = self.first_curable().map(|(index, _)| index);
        let shown = self
            .risks
            .iter()
            .enumerate()
            .filter(|(index, _)| wide || *index == 0 || Some(*index) == curable);
        let blocks = shown.flat_map(|(index, risk)| {
            // The headline has the text of the first cure, unless its risk is only an info.
            let title = format!("Cure {}: {}", index + 1, risk.cure.sentence());
            let title =
                (wide || risk.severity == Severity::Info).then(|| Prose::text(title).into());
            title.into_iter().chain(cures::blocks(&risk.cure, wide))
        });
        let accept = if wide || curable.is_none() { self.accept_flags() } else { None };
        blocks.chain(accept).collect()
    }

    fn workload_table(&self) -> Table {
        let mut table = Table::new(&["WORKLOAD", "DRAIN", "ROLLOUT", "NODE FAILS"], 4);
        let is_listed =
            |it: &&WorkloadAudit| it.is_at_risk() || it.has_gap() || it.rollout == Verdict::Unknown;
        for row in self.workloads.iter().filter(is_listed) {
            let name = Cell::namespaced(&row.namespace, &row.title, true);
            table.push(
                std::iter::once(name).chain(row.cells.iter().map(cell)).collect(),
                Vec::new(),
            );
        }
        table
    }
}

impl Report for Audit {
    fn page(&self, wide: bool) -> Page {
        let cluster = self.header.cluster.context.as_ref();
        let title = cluster.map_or_else(
            || "Audit of drains, rollouts and node failures".to_owned(),
            |it| format!("Audit of {it}"),
        );
        let mut page = Page::new(title);
        page.picture = wide.then(|| super::pictures::audit::picture(self)).flatten();
        page.add_section("", [self.headline(wide).into()]);
        let [risks, cures, workloads] = PICTURED_SECTIONS;
        page.add_section(risks, self.risk_blocks(wide));
        page.add_section(cures, self.cure_blocks(wide));
        page.add_section(workloads, wide.then(|| self.workload_table().into()));
        page.add_findings(self.findings.iter().filter(|_| wide), wide);
        let decisive = self.not_assessed.iter().filter(|it| wide || it.affects_verdict);
        page.add_not_assessed(&Vec::from_iter(decisive.cloned()), wide);
        let assumed = self.header.assumed.iter().filter(|it| wide || !it.is_about_unread_objects());
        page.add_assumptions(&Vec::from_iter(assumed.cloned()));
        page.add_wide_hint(!wide && !self.findings.is_empty(), &self.findings);
        page
    }

    /// Returns the workloads that are at risk.
    fn names(&self) -> Vec<String> {
        self.at_risk().map(|it| format!("{}/{}", it.kind.to_lowercase(), it.name)).collect()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        Some(prometheus::audit_metrics(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}
