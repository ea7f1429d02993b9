//! Renders the result of `audit`.

use super::risks::{self, effect};
use super::{cures, values_files};
use crate::document::audit::{Audit, AuditCell, EventKind, WorkloadAudit};
use crate::document::finding::ObjectRef;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::phrasing::with_period;
use crate::document::phrasing::{
    abbreviated_sentence_list, capitalize_clause, pluralize, singular_or_plural,
};
use crate::document::risk::{Cause, CureKind, Risk};
use crate::render::opening::{Answer, Lead};
use crate::render::page::{Block, Headline, NOTHING_CHECKED, Page, Prose, Report};
use crate::render::pictures::risk_list::RiskList;
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::terminal::severity_tint;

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
    fn answer(&self) -> Answer<'_> {
        Answer {
            header: &self.header,
            verdict: self.findings.verdict(),
            findings: &self.findings,
            risks: &self.risks,
        }
    }

    fn headline(&self, wide: bool) -> Headline {
        let answer = self.answer();
        let (first, curable) = (answer.first_risk(), answer.first_curable());
        let lead = match first {
            None => Lead::plain(self.describe_safe()),
            Some(risk) if risk.cure.kind == CureKind::ByDesign => {
                let done = (curable.is_none() && self.for_verify.is_none())
                    .then(|| "nothing is left to fix".to_owned());
                Lead::of_risk(risk).starting_with("by design, ").after(done)
            }
            Some(risk) if curable.is_none() => {
                Lead::of_risk(risk).after(["no change removes the remaining risks".to_owned()])
            }
            Some(risk) => Lead::of_risk(risk),
        };
        let mut headline = answer.opening(lead, wide);
        if let Some(upgrade) = self.values_files.as_deref().and_then(values_files::to_do) {
            headline = headline.with_to_do(upgrade);
        } else if let Some(to_do) = &mut headline.to_do {
            match (first, curable) {
                (_, Some((index @ 1.., risk))) => {
                    to_do.text = format!("for risk {}, {}", index + 1, risk.cure.sentence());
                }
                (Some(risk), None) if risk.cure.kind != CureKind::ByDesign => {
                    to_do.text.push_str(" Then use the --accept below.");
                }
                _ => {}
            }
        }

        let counts = self.describe_counts().filter(|_| wide).map(Prose::text);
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

    fn risk_blocks(&self, wide: bool) -> Vec<Block> {
        let mut table = Table::new(&["#", "SEVERITY", "RISK"], 2).wrapping().limited("risk", wide);
        // The opening says all about a single risk.
        let has_table = wide || self.risks.len() > 1 || self.answer().first_risk().is_none();
        let has_namespaces =
            self.workloads.windows(2).any(|rows| rows[0].namespace != rows[1].namespace);
        for (index, risk) in self.risks.iter().enumerate().filter(|_| has_table) {
            let mut text = with_period(&capitalize_clause(&risk.text));
            let mut notes = vec![describe_cure(risk)];
            if wide {
                notes
                    .extend(risk.workloads.iter().map(|workload| self.describe_workload(workload)));
            } else if has_namespaces && let Some(namespaces) = risks::describe_namespaces(risk) {
                text.push_str(&format!(" In {namespaces}."));
            }
            let cells = vec![
                Cell::new((index + 1).to_string()),
                Cell::new(risk.severity.as_str()).tinted(Some(severity_tint(risk.severity))),
                Cell::new(text),
            ];
            table.push(cells, notes);
            table.grade_last(risk.severity.verdict(), risk.severity == Severity::Unsafe);
        }
        let counts = self.describe_counts().filter(|_| !wide).map(|text| Prose::text(text).into());
        std::iter::once(table.into()).chain(counts).collect()
    }

    /// Names a workload with its namespace and its Helm release.
    fn describe_workload(&self, workload: &ObjectRef) -> String {
        let namespace = workload.namespace.as_deref().unwrap_or_default();
        let row = self.workloads.iter().find(|row| {
            row.name == workload.name && row.namespace == namespace && row.kind == workload.kind
        });
        let release = row.and_then(|row| row.release.as_ref());
        let release = release.map(|release| format!(", release {release}")).unwrap_or_default();
        format!("- {}/{} in {namespace}{release}", workload.kind.to_lowercase(), workload.name)
    }

    /// Returns the commands of the first cure, or with `wide` every cure.
    fn cure_blocks(&self, wide: bool) -> Vec<Block> {
        let curable = self.answer().first_curable().map(|(index, _)| index);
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
        let accept = if wide || curable.is_none() { self.answer().accept_flags() } else { None };
        let mut blocks: Vec<Block> = blocks.collect();
        if let Some(cure) = &self.for_verify
            && (wide || curable.is_none())
        {
            blocks.push(
                Prose::text(format!("To keep GPUStack available, {}", cure.sentence())).into(),
            );
            blocks.extend(cures::blocks(cure, false));
        }
        blocks.extend(accept);
        blocks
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

/// Returns the line below a risk. Without a cure, it names the command that has the emergency steps.
fn describe_cure(risk: &Risk) -> String {
    let cure = with_period(&risk.cure.text);
    let node = risk.problems.first().and_then(|problem| problem.node.as_ref());
    match node {
        _ if !risk.cure.is_inevitable => format!("Cure: {cure}"),
        Some(node) if risk.cause == Cause::NeedsFencing => {
            format!("No cure. `node-failure {node}` has the emergency steps.")
        }
        _ => format!("No cure: {cure}"),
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
        page.risks = RiskList::new(&self.risks, wide);
        page.picture = wide.then(|| super::pictures::audit::picture(self)).flatten();
        page.add_section("", [self.headline(wide).into()]);
        let [risks, cures, workloads] = PICTURED_SECTIONS;
        page.add_section(risks, self.risk_blocks(wide));
        let files = self.values_files.as_deref();
        if wide || files.and_then(values_files::to_do).is_none() {
            page.add_section(cures, self.cure_blocks(wide));
        }
        if let Some(files) = files {
            page.add_section("Values files", values_files::blocks(files, wide));
            page.add_section("", values_files::notes(files, wide));
        }
        page.add_section(workloads, wide.then(|| self.workload_table().into()));
        page.add_findings(self.findings.iter().filter(|_| wide), wide);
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
