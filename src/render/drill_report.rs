//! Renders the result of `failover-drill`.

use crate::document::drill_report::{DrillOutcome, DrillReport};
use crate::document::finding::Verdict;
use crate::document::phrasing::{pluralize, with_period};
use crate::render::page::{Block, Headline, Page, Prose, Report};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

/// Measurement tolerance in seconds. Leaders renew their lease every two seconds.
const TOLERANCE_SECONDS: f64 = 2.0;

impl DrillReport {
    /// Returns the notes shown below the headline.
    fn notes(&self) -> Vec<Prose> {
        let to = self.to.as_deref().unwrap_or("no other replica");
        let mut notes = vec![Prose::text(format!("lease {}: {} -> {to}", self.lease, self.from))];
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
            notes.push(Prose::labelled("Predicted", with_period(&text)));
        }
        if !self.not_probed.is_empty() {
            notes.push(Prose::labelled(
                "Webhooks not tested",
                with_period(&self.not_probed.join(", ")),
            ));
        }
        notes
    }

    /// Returns whether the drill left the node cordoned.
    fn left_node_cordoned(&self) -> bool {
        !self.uncordoned && !matches!(self.outcome, DrillOutcome::Declined | DrillOutcome::Refused)
    }
}

impl Report for DrillReport {
    fn page(&self, _wide: bool) -> Page {
        let mut page = Page::new("Failover drill");
        let because = self.because.as_deref().unwrap_or("no new leader was seen");
        let (verdict, text) = match (self.outcome, self.without_leader_seconds) {
            (DrillOutcome::Declined, _) => {
                let text = with_period(&format!("Nothing was changed: {because}"));
                page.add_section("", [Prose::text(text).into()]);
                return page;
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
        let to_do = self
            .next_step
            .as_ref()
            .map(|(instruction, _)| format!("{instruction} (command below)."));
        let headline = Headline { notes: self.notes(), ..Headline::new(verdict, &[], text) };
        page.add_section("", [headline.with_to_do(to_do).into()]);
        let command = |label: &str, command: &String| {
            [Block::Command { label: label.to_owned(), command: command.clone() }]
        };
        if let Some((_, next_command)) = &self.next_step {
            page.add_section("", command("", next_command));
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
        page.add_section("Probes", [table.into()]);
        if self.left_node_cordoned() {
            let label = format!("{} is still cordoned. To uncordon it", self.node);
            page.add_section("", command(&label, &self.undo_command));
        }
        page
    }

    fn names(&self) -> Vec<String> {
        vec![format!("node/{}", self.node)]
    }
}
