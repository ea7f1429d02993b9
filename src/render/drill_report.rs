//! Renders the result of `failover-drill`.

use crate::document::drill_report::{DrillOutcome, DrillReport};
use crate::document::finding::{Severity, Verdict};
use crate::document::phrasing::{pluralize, with_period};
use crate::document::statement::Statement;
use crate::render::options::PageOptions;
use crate::render::page::{Label, Listing, Page, Report, RiskBlock, Step};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

/// Measurement tolerance in seconds. Leaders renew their lease every two seconds.
const TOLERANCE_SECONDS: f64 = 2.0;

impl DrillReport {
    /// Describes the change of leader, and compares it with the prediction.
    fn legend(&self) -> Vec<String> {
        let to = self.to.as_deref().unwrap_or("no other replica");
        let mut notes = vec![format!("Lease {} moved from {} to {to}", self.lease, self.from)];
        if let Some([least, most]) = self.foretold_seconds {
            let predicted = format!("{least} to {most} s without a leader");
            let late = self
                .without_leader_seconds
                .is_some_and(|gap| gap > f64::from(most) + TOLERANCE_SECONDS);
            let text = match (late, self.released) {
                (false, _) => predicted,
                (true, true) => format!("{predicted}. It took longer"),
                (true, false) => format!(
                    "{predicted}. It took longer, as the old leader ended without releasing \
                        the lease"
                ),
            };
            notes.push(format!("The prediction was {text}"));
        }
        if !self.not_probed.is_empty() {
            notes.push(format!("The webhooks {} were not tested", self.not_probed.join(", ")));
        }
        notes
    }

    /// Returns whether the drill left the node cordoned.
    fn left_node_cordoned(&self) -> bool {
        !self.uncordoned && !matches!(self.outcome, DrillOutcome::Declined | DrillOutcome::Refused)
    }
}

impl Report for DrillReport {
    fn page(&self, _: &PageOptions) -> Page {
        let title = "Failover drill".to_owned();
        let because = self.because.as_deref().unwrap_or("no new leader was seen");
        let (verdict, text) = match (self.outcome, self.without_leader_seconds) {
            (DrillOutcome::Declined, _) => {
                let summary = vec![with_period(&format!("Nothing was changed: {because}"))];
                return Page { title, summary, ..Page::default() };
            }
            (DrillOutcome::Passed, Some(gap)) => {
                let request_count: usize = self.probes.iter().map(|probe| probe.requests).sum();
                let requests = pluralize(request_count, "request");
                let text =
                    format!("PASSED: a new leader after {gap:.0} s; {requests} were answered.");
                (Verdict::Safe, text)
            }
            (DrillOutcome::Refused, _) => {
                (Verdict::Unsafe, with_period(&format!("No drill, nothing was changed: {because}")))
            }
            _ => (Verdict::Unsafe, with_period(&format!("NOT PASSED: {because}"))),
        };
        let text = match self.went_down.as_slice() {
            [] => text,
            names => format!("{text} These went down meanwhile: {}.", names.join(", ")),
        };
        let (mut risk, mut steps) =
            (RiskBlock::new(Severity::AtRisk, &Statement::new(text)), Vec::new());
        if let Some((instruction, command)) = &self.next_step {
            risk = risk.with_to_do(instruction);
            if !command.is_empty() {
                steps.push(Step::new("To do that", [command.clone()]));
            }
        }

        let mut table =
            Table::new(&["ASKED", "CONNECTION", "REQUESTS", "FAILED", "LONGEST GAP"], 4);
        for probe in &self.probes {
            let gap = match probe.failed {
                0 => "-".to_owned(),
                _ => format!("{:.0}s", probe.longest_gap_seconds),
            };
            table.push(
                vec![
                    Cell::new(&probe.name),
                    Cell::new(probe.connection),
                    Cell::new(probe.requests.to_string()),
                    Cell::new(probe.failed.to_string())
                        .tinted((probe.failed > 0).then_some(Tint::Bad)),
                    Cell::new(gap),
                ],
                vec![],
            );
        }
        if self.left_node_cordoned() {
            let heading = format!("{} is still cordoned. To uncordon it", self.node);
            steps.push(Step::new(heading, [self.undo_command.clone()]));
        }
        Page {
            title,
            label: Some(Label::new(verdict, !self.went_down.is_empty())),
            risks: vec![risk],
            tables: vec![Listing::new("Probes", table).with_legend(self.legend())],
            steps,
            ..Page::default()
        }
    }

    fn names(&self) -> Vec<String> {
        vec![format!("node/{}", self.node)]
    }
}
