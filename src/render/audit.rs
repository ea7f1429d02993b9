//! Renders the result of `audit`.

use super::risks::effect;
use super::values_files;
use crate::document::audit::{Audit, AuditCell, EventKind, WorkloadAudit};
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::phrasing::{abbreviated_sentence_list, pluralize, singular_or_plural};
use crate::document::risk::CureKind;
use crate::render::answer::{Answer, Commands};
use crate::render::page::{Block, Headline, NOTHING_CHECKED, Page, Prose, Report};
use crate::render::page::{CURE_HEADING, RISKS_HEADING};
use crate::render::prometheus::{self, Gauge};
use crate::render::risk_block::RiskBlock;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::terminal::severity_tint;

/// The heading of the table that the picture of an HTML page replaces.
pub(super) const WORKLOADS_HEADING: &str = "Workloads";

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
    fn answer(&self) -> Answer<'_> {
        Answer::new(&self.header, &self.findings, &self.risks)
    }

    fn headline(&self, wide: bool) -> Headline {
        let answer = self.answer();
        let mut headline = match answer.first_risk() {
            None => answer.open_with(self.describe_safe(), wide),
            Some(risk) if answer.first_fixable().is_none() && self.for_verify.is_none() => {
                let summary =
                    if answer.counted_risks().all(|risk| risk.cure.kind == CureKind::ByDesign) {
                        "nothing is left to fix. The remaining risk is by design"
                    } else {
                        "no change removes the remaining risks"
                    };
                answer.open_with_summary(summary, Some(risk), wide)
            }
            Some(risk) => answer.open_with_risk(risk, wide),
        };
        if let Some(upgrade) = self.values_files.as_deref().and_then(values_files::to_do) {
            headline = headline.with_to_do(upgrade);
        } else if let Some(risk) = answer.first_risk()
            && risk.cure.is_inevitable
            && risk.cure.kind != CureKind::ByDesign
        {
            headline = headline
                .with_to_do(format!("{} Then use the --accept below.", risk.cure.sentence()));
        }
        let counts = self.describe_counts().map(Prose::text);
        let rollouts =
            self.describe_operator_rollouts().map(|text| Prose::labelled("Not simulated", text));
        Headline { is_skipped: self.workloads.is_empty(), ..headline }
            .with_notes(counts.into_iter().chain(rollouts))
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
        let answer = self.answer();
        answer.add_risks(&mut page, Commands::PerRisk, wide);
        for note in self.risks.iter().filter(|risk| !wide && risk.severity == Severity::Info) {
            page.add_section(
                RISKS_HEADING,
                [Block::Risk(RiskBlock::of_risk(note, &note.cure.text))],
            );
        }
        let files = self.values_files.as_deref();
        if wide || files.and_then(values_files::to_do).is_none() {
            if !wide {
                answer.add_fixes(&mut page);
            }
            if let Some(cure) = &self.for_verify
                && (wide || answer.first_fixable().is_none())
            {
                page.add_section(
                    CURE_HEADING,
                    [Prose::text(format!("To keep GPUStack available, {}", cure.sentence()))
                        .into()],
                );
                super::answer::add_fix(&mut page, "", cure, "A Helm upgrade does that".to_owned());
            }
            answer.add_accept_flags(&mut page);
        }
        if let Some(files) = files {
            page.add_section("Values files", values_files::blocks(files, wide));
            page.add_section("", values_files::notes(files, wide));
        }
        page.add_section(WORKLOADS_HEADING, wide.then(|| self.workload_table().into()));

        let decisive = self.not_assessed.iter().filter(|it| wide || it.affects_verdict);
        page.add_not_assessed(&Vec::from_iter(decisive.cloned()), wide);
        page.add_assumptions(&self.header.assumed, wide);
        page.add_wide_hint();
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
