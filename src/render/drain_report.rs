//! Renders the result of `drain`.

use crate::document::drain_report::{DrainReport, RealDrainOutcome, RecoveringWorkload};
use crate::document::finding::{Severity, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize, pluralize, with_period,
};
use crate::document::statement::Statement;
use crate::render::options::PageOptions;
use crate::render::page::{Label, Page, Report, RiskBlock, Step};

/// Maximum number of recovering workloads that the headline names.
const MAX_NAMED_WORKLOADS: usize = 12;

impl DrainReport {
    fn describe_not_back(&self) -> String {
        let describe = |RecoveringWorkload { object, ready, before }: &RecoveringWorkload| {
            format!("{} ({ready} of {before} Ready)", object.name)
        };
        let names: Vec<String> = self.not_back.iter().map(describe).collect();
        if names.is_empty() {
            return String::new();
        }
        format!(" Not back yet: {}.", abbreviated_list(&names, MAX_NAMED_WORKLOADS))
    }
}

impl Report for DrainReport {
    fn page(&self, _: &PageOptions) -> Page {
        let nodes = self.nodes.join(", ");
        let title = format!("Drain of {nodes}");
        let because = self.because.clone().unwrap_or_default();
        if self.outcome == RealDrainOutcome::Declined {
            let summary = vec![with_period(&format!("Nothing was changed: {because}"))];
            return Page { title, summary, ..Page::default() };
        }
        let left = match self.left.as_slice() {
            [] => String::new(),
            some => format!(
                " {} left: {}.",
                pluralize(some.len(), "pod"),
                abbreviated_list(some, MAX_LISTED_NAMES)
            ),
        };
        let drained = self.outcome == RealDrainOutcome::Drained;
        let (pods, not_back) = (pluralize(self.evicted.len(), "pod"), self.describe_not_back());
        let are_drained = match self.nodes.len() {
            1 => format!("Node {nodes} is drained"),
            _ => format!("Nodes {nodes} are drained"),
        };
        let (verdict, text) = if !drained {
            (Verdict::Unsafe, format!("{}{left}{not_back}", with_period(&because)))
        } else if self.because.is_some() {
            (Verdict::Unsafe, format!("{are_drained}, but {because}.{not_back}"))
        } else {
            let is_down = self.not_back.iter().any(|workload| workload.ready == 0);
            let verdict = if is_down { Verdict::AtRisk } else { Verdict::Safe };
            (verdict, format!("{are_drained}: {pods} evicted.{not_back}"))
        };
        let to_do = match self.outcome {
            RealDrainOutcome::Drained if self.because.is_some() => {
                "look into that before you start the work."
            }
            RealDrainOutcome::Drained if self.not_back.is_empty() => "do the work, then uncordon.",
            RealDrainOutcome::Drained => {
                "do the work, then uncordon. Before the next node, wait until those pods are Ready."
            }
            RealDrainOutcome::Refused => {
                "see drain-preflight for the fix, or drain in spite of a finding with \
                    --accept=CODE. Nothing was changed."
            }
            _ => "fix what stopped it, then run the same command again.",
        };
        let to_do = self.next_step.as_deref().unwrap_or(to_do);
        let risk = RiskBlock::new(Severity::AtRisk, &Statement::new(text)).with_to_do(to_do);

        let mut steps = Vec::new();
        let cordoned = self.cordoned.iter().filter(|cordon| cordon.after);
        let cordoned: Vec<&str> = cordoned.map(|cordon| cordon.node.as_str()).collect();
        // If no command has run, the cordon is that of somebody else.
        if !self.commands.is_empty() && !cordoned.is_empty() {
            let heading = if drained {
                "After the work".to_owned()
            } else {
                format!("Still cordoned: {}. To give up", cordoned.join(", "))
            };
            steps.push(Step::new(heading, [self.undo_command.clone()]));
        }
        if !self.restore_commands.is_empty() {
            let step =
                Step::new("To restore what the drain has changed", self.restore_commands.clone());
            steps.push(step.with_notes(self.helm_conflict.clone()));
        }

        let moves = self.leaders.iter().map(|moved| match moved.to.as_str() {
            "" => format!("No replica holds lease {} yet.", moved.lease),
            to => format!("{to} holds lease {} after {} s.", moved.lease, moved.gap_seconds),
        });
        let not_undone = self.not_undone.iter().map(|clause| RiskBlock::note(capitalize(clause)));
        Page {
            title,
            label: Some(Label::new(verdict, false)),
            risks: std::iter::once(risk).chain(not_undone).collect(),
            steps,
            footer: moves.collect(),
            ..Page::default()
        }
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::finding::ObjectRef;
    use crate::render::options::detail;
    use crate::render::style::Style;
    use crate::render::{documents, terminal};

    #[test]
    fn a_drain_is_not_safe_while_a_workload_is_down() {
        let (_, preflight) = documents::all().remove(0);
        let object = ObjectRef {
            kind: "StatefulSet".to_owned(),
            namespace: Some("db".to_owned()),
            name: "postgresql".to_owned(),
        };
        let report = DrainReport {
            next_step: None,
            header: preflight.header,
            nodes: vec!["n1".to_owned()],
            preflight: Verdict::AtRisk,
            outcome: RealDrainOutcome::Drained,
            because: None,
            evicted: vec!["db/postgresql-0".to_owned()],
            left: Vec::new(),
            leaders: Vec::new(),
            unforeseen: Vec::new(),
            cordoned: Vec::new(),
            commands: Vec::new(),
            undo_command: String::new(),
            restore_commands: Vec::new(),
            helm_conflict: None,
            outages: Vec::new(),
            not_undone: Vec::new(),
            not_back: vec![RecoveringWorkload { object, ready: 0, before: 1 }],
        };
        let style = Style { color: false, width: 200, ascii: false, headers: true };
        let mut page = Vec::new();
        terminal::write(&report.page(&detail(false)), &style, &mut page).unwrap();
        let page = String::from_utf8(page).unwrap();
        assert!(
            page.starts_with("AT-RISK") && page.contains("postgresql (0 of 1 Ready)"),
            "{page}"
        );
    }
}
