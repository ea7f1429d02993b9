//! Renders the result of `drain`.

use crate::document::drain_report::{DrainReport, RealDrainOutcome, RecoveringWorkload};
use crate::document::finding::Verdict;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize, pluralize, with_period,
};
use crate::render::page::{Block, Headline, Page, Prose, Report};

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
    fn page(&self, _wide: bool) -> Page {
        let nodes = self.nodes.join(", ");
        let mut page = Page::new(format!("Drain of {nodes}"));
        let because = self.because.clone().unwrap_or_default();
        if self.outcome == RealDrainOutcome::Declined {
            let text = with_period(&format!("Nothing was changed: {because}"));
            page.add_section("", [Prose::text(text).into()]);
            return page;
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
        let (verdict, text) = if !drained {
            (Verdict::Unsafe, format!("{}{left}{not_back}", with_period(&because)))
        } else if self.because.is_some() {
            (Verdict::Unsafe, format!("{nodes} is drained, but {because}.{not_back}"))
        } else {
            let is_down = self.not_back.iter().any(|workload| workload.ready == 0);
            let verdict = if is_down { Verdict::AtRisk } else { Verdict::Safe };
            (verdict, format!("{nodes} is drained: {pods} evicted.{not_back}"))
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
        page.add_section(
            "",
            [Headline::new(verdict, &[], text).with_to_do(to_do.to_owned()).into()],
        );
        let moves = self.leaders.iter().map(|moved| {
            let text = match moved.to.as_str() {
                "" => "no replica holds it yet".to_owned(),
                to => format!("{to} holds it after {} s", moved.gap_seconds),
            };
            Block::from(Prose::labelled(format!("lease {}", moved.lease), text))
        });
        page.add_section("Leaders", moves);
        let not_undone = self.not_undone.iter().map(|clause| with_period(&capitalize(clause)));
        page.add_section("Not undone", not_undone.map(|sentence| Prose::text(sentence).into()));
        let cordoned = self.cordoned.iter().filter(|cordon| cordon.after);
        let cordoned: Vec<&str> = cordoned.map(|cordon| cordon.node.as_str()).collect();
        // If no command has run, the cordon is that of somebody else.
        if !self.commands.is_empty() && !cordoned.is_empty() {
            let label = match drained {
                true => "After the work".to_owned(),
                false => format!("Still cordoned: {}. To give up", cordoned.join(", ")),
            };
            page.add_section("", [Block::Command { label, command: self.undo_command.clone() }]);
        }
        let restore = self.restore_commands.iter().cloned();
        let restore = restore.map(|command| Block::Command { label: String::new(), command });
        let conflict = self.helm_conflict.iter().map(|text| Prose::text(with_period(text)).into());
        page.add_section("", restore.chain(conflict));
        page
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::finding::ObjectRef;
    use crate::render::documents;
    use crate::render::style::Style;
    use crate::render::terminal;

    #[test]
    fn a_drain_is_not_safe_while_a_workload_is_down() {
        let (_, preflight) = documents::all().remove(0);
        let object = ObjectRef {
            kind: "StatefulSet".to_owned(),
            namespace: Some("db".to_owned()),
            name: "postgresql".to_owned(),
        };
        let report = DrainReport {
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
        terminal::write(&report.page(false), &style, &mut page).unwrap();
        let page = String::from_utf8(page).unwrap();
        assert!(
            page.starts_with("AT-RISK") && page.contains("postgresql (0 of 1 Ready)"),
            "{page}"
        );
    }
}
