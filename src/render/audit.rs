//! Renders the result of `audit`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::risks::effect;
use super::values_files;
use crate::document::audit::{Audit, AuditCell, EventKind, Problem, WorkloadAudit};
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::phrasing::{
    abbreviated_sentence_list, format_object, pluralize, singular_or_plural, with_period,
};
use crate::document::risk::Risk;
use crate::render::answer::{Answer, NOTHING_CHECKED};
use crate::render::blocks::MAX_WHOLE_BLOCKS;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, RiskBlock, Size, Step};
use crate::render::prometheus::{self, Gauge};
use crate::render::risks::describe_case;
use crate::render::steps::{Fixes, generate_step, release_steps};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

pub(super) fn cell(cell: &AuditCell) -> Cell {
    let is_unknown = cell.verdict() == Verdict::Unknown;
    let Some(worst) = cell.outcome() else {
        return if is_unknown {
            Cell::new("unknown").tinted(Some(Tint::Unknown))
        } else {
            Cell::new("ok")
        };
    };
    let excuse = match worst.limit {
        Some(_) => " (limit)",
        None if worst.accepted => " (accepted)",
        None => "",
    };
    let text = format!("{}{excuse}", effect(worst));
    if is_unknown {
        Cell::new(format!("{text}, or worse")).tinted(Some(Tint::Unknown))
    } else {
        Cell::new(text).tinted(Some(Tint::for_severity(worst.severity)))
    }
}

fn is_incident(risk: &Risk) -> bool {
    risk.is_present() && risk.severity == Severity::Unsafe
}

impl Audit {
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

    /// Returns the names of the workloads whose rollout an operator runs.
    fn operator_rollouts(&self) -> Vec<String> {
        let rows = self.workloads.iter().filter(|row| {
            row.cells[EventKind::Rollout as usize].coverage.gap().is_some_and(|gap| !gap.decisive)
        });
        rows.map(|row| row.title.clone()).collect()
    }

    /// Counts the workloads whose audit is incomplete.
    fn describe_gaps(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let open = self.workloads.iter().filter(|row| row.has_gap()).count();
        if open > 0 && self.workloads.len() > 1 {
            let was = singular_or_plural(open, "was", "were");
            lines.push(format!(
                "{open} of {} workloads {was} not fully checked",
                self.workloads.len()
            ));
        }
        let names = self.operator_rollouts();
        if !names.is_empty() {
            lines.push(format!(
                "Rollouts of {} are not simulated, because an operator runs them",
                abbreviated_sentence_list(&names, 2)
            ));
        }
        lines
    }

    fn summary(&self, answer: Answer<'_>) -> Option<String> {
        if answer.has_only_limits() && self.for_verify.is_some() {
            let limits = answer.describe_limits();
            return Some(format!("{limits}. `verify` also asks for the recommended settings"));
        }
        if answer.first_risk().is_none() {
            return view::summary(answer, || self.describe_safe()).pop();
        }
        let has_fix = self.for_verify.is_some()
            || answer.counted_risks().any(|risk| !risk.cure.is_inevitable);
        (!has_fix).then(|| "no change removes the remaining risks".to_owned())
    }

    /// Returns whether something unsafe is broken now, which makes the predictions less urgent.
    fn has_incident(&self) -> bool {
        self.risks.iter().any(is_incident)
    }

    /// Builds a row for each workload whose worst risk has no block.
    fn further_risks(&self, answer: Answer<'_>, blocks: &[RiskBlock]) -> Listing {
        let (mut rows, mut stated): (Vec<Vec<(&Problem, usize)>>, _) =
            (Vec::new(), BTreeSet::new());
        let mut positions = BTreeMap::new();
        for (index, (group, block)) in answer.groups().iter().zip(blocks).enumerate() {
            for problem in group.problems().filter(|problem| problem.code != Code::NotAssessed) {
                if block.size != Size::Counted && problem.finding.severity == group.risk.severity {
                    stated.insert(&problem.subject);
                }
                let position = *positions.entry(&problem.subject).or_insert(rows.len());
                rows.resize_with(rows.len().max(position + 1), Vec::new);
                rows[position].push((problem, index));
            }
        }
        rows.retain(|row| !stated.contains(&row[0].0.subject));
        rows.sort_by_key(|row| Reverse(row.iter().map(|(problem, _)| problem.rank()).max()));

        let mut table =
            Table::new(&["WORKLOAD", "WORST CASE"], 1).wrapping().limited("workload", false);
        for row in &rows {
            let Some((worst, _)) = row.iter().rev().max_by_key(|(problem, _)| problem.rank())
            else {
                continue;
            };
            let mut text = describe_case(worst);
            let risks: BTreeSet<usize> = row.iter().map(|(_, index)| *index).collect();
            if risks.len() > 1 {
                text.push_str(&format!(", and {}", pluralize(risks.len() - 1, "more risk")));
            }
            let name = match &worst.subject.namespace {
                Some(namespace) => Cell::namespaced(namespace, &worst.subject.name, false),
                None => Cell::new(format_object(&worst.subject)),
            };
            table.push(vec![name, Cell::new(text)], Vec::new());
            table.grade_last(worst.finding.severity.verdict(), false);
        }
        Listing::new("Workloads", table)
    }

    fn steps(&self, answer: Answer<'_>, is_long: bool) -> (Vec<Step>, Option<String>) {
        let options = answer.options;
        let files = self.values_files.as_deref();
        let of_files =
            files.map(|files| values_files::steps(files, options.wide)).unwrap_or_default();
        if files.and_then(values_files::to_do).is_some() {
            return (of_files, None);
        }

        let (mut steps, mut hint) = if self.is_named {
            answer.fix_steps(|_, risk| risk.severity > Severity::Info)
        } else if self.has_incident() {
            answer.fix_steps(|index, risk| {
                index == 0 || index < MAX_WHOLE_BLOCKS && is_incident(risk)
            })
        } else {
            answer.first_fixes()
        };
        if !options.change.is_reviewed {
            steps.extend(release_steps(&self.failed_nodes, options.wide));
        }
        if let Some(cure) = &self.for_verify
            && answer.upgrade_step().is_none()
        {
            match generate_step("keeps GPUStack available", options) {
                Some(step) if cure.is_generated() => steps.push(step),
                _ => steps.extend(Fixes::new(options).of_cure(cure, "the components of GPUStack")),
            }
        }
        let mut workloads = answer.counted_risks().flat_map(|risk| &risk.workloads);
        if is_long && let Some(workload) = workloads.find(|workload| workload.is_workload()) {
            let name = format!("{}/{}", workload.kind.to_lowercase(), workload.name);
            let namespace = workload.namespace.as_deref().unwrap_or_default();
            let command = options.follow_up(["audit", &name, "-n", namespace]);
            steps.push(Step::new("To get the fixes for one workload, name it", [command]));
            hint = Some("-o html writes a report".to_owned());
        }
        (steps.into_iter().chain(answer.accept_steps()).chain(of_files).collect(), hint)
    }

    fn at_risk(&self) -> impl Iterator<Item = &WorkloadAudit> {
        self.workloads.iter().filter(|row| row.is_at_risk())
    }

    fn workload_table(&self) -> Table {
        let mut table = Table::new(&["WORKLOAD", "DRAIN", "ROLLOUT", "NODE FAILS"], 4);
        let is_listed = |it: &&WorkloadAudit| {
            it.cells.iter().any(|cell| cell.outcome().is_some())
                || it.has_gap()
                || it.rollout == Verdict::Unknown
        };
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
    fn page(&self, options: &PageOptions) -> Page {
        // Its own footer counts the rollouts that are not simulated.
        let mut gaps = self.not_assessed.clone();
        gaps.retain(|gap| options.wide || gap.affects_verdict);
        let answer = Answer::new(&self.header, &self.findings, &self.risks, &gaps, options);
        let is_long = !options.wide && !self.is_named && answer.groups().len() > MAX_WHOLE_BLOCKS;
        let worst = answer.counted_risks().map(|risk| risk.severity).max();
        let has_incident = self.has_incident() && !self.is_named;
        let (mut fixes, mut whole) = (Fixes::new(options), 0..MAX_WHOLE_BLOCKS);
        let mut risks = answer.risk_blocks(&mut fixes, |_, group| {
            let risk = group.risk;
            let is_worst = Some(risk.severity) == worst || risk.is_present();
            let can_wait = has_incident && !risk.is_present() && risk.severity != Severity::Unknown;
            let is_whole = !is_long || group.is_urgent() || is_worst && whole.next().is_some();
            if is_whole {
                if can_wait { Size::Line } else { Size::Block }
            } else if is_worst || risk.severity == Severity::Unknown {
                Size::Line
            } else {
                Size::Counted
            }
        });

        let mut table = self.further_risks(answer, &risks);
        if options.wide {
            table = Listing::new("Workloads", self.workload_table());
        } else if !is_long {
            table.table = Table::new(&[], 0);
        }
        let (at_risk, all) = (self.at_risk().count(), self.workloads.len());
        if at_risk > 0 && all > 1 {
            let is = singular_or_plural(at_risk, "is", "are");
            table.caption = vec![format!("{at_risk} of {all} workloads {is} at risk.")];
        }

        let limits = answer.limit_blocks(&mut fixes);
        let is_note =
            |finding: &Finding| answer.risks.iter().any(|risk| risk.lead() == Some(finding));
        let mut notes = answer.note_blocks(&mut fixes, is_note);
        if !options.wide && answer.first_risk().is_some() {
            for note in notes.iter_mut().filter(|note| note.size == Size::Block) {
                note.size = if is_long { Size::Counted } else { Size::Line };
            }
        }
        risks.extend(limits);
        risks.extend(notes);

        let (steps, hint) = self.steps(answer, is_long);
        let files = self.values_files.as_deref();
        let of_files = files.into_iter().flat_map(|files| values_files::notes(files, options.wide));
        let gaps = self.describe_gaps().into_iter().chain(of_files);
        Page {
            title: match &self.header.cluster.context {
                Some(context) => format!("Audit of {context}"),
                None => "Audit of drains, rollouts and node failures".to_owned(),
            },
            label: answer.label_unless_skipped(self.workloads.is_empty()),
            summary: answer.summary(self.summary(answer)),
            risks,
            tables: vec![table],
            steps,
            footer: gaps.map(|line| with_period(&line)).chain(answer.footer(hint)).collect(),
            picture: if options.wide { super::pictures::audit::picture(self) } else { None },
            next: files.and_then(values_files::to_do),
            ..Page::default()
        }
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
