//! Renders the result of `drain-preflight --by`.

use crate::document::codes::Code;
use crate::document::drainer_run::{DrainerRun, OtherDrainer};
use crate::document::finding::{Certainty, Finding};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, format_minutes, pluralize,
};
use crate::document::plan::Plan;
use crate::document::preflight::CountRange;
use crate::document::risk::{Cure, Risk};
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, Step};
use crate::render::plans::{self};
use crate::render::steps::Fixes;
use crate::render::style::Tint;
use crate::render::table::{Cell, MIN_ROWS, Table};

impl Report for DrainerRun {
    fn page(&self, options: &PageOptions) -> Page {
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        let outcome = if self.drains_every_node() && answer.first_risk().is_some() {
            format!("{} {}", self.by.subject, self.finishes())
        } else {
            self.describe_stop()
        };
        let (summary, caption) = match self.blocking_risk() {
            Some(0) => (None, None),
            _ => answer.place_outcome(outcome, !self.drains_every_node()),
        };

        let mut steps = match self.ways.first() {
            Some(plan) => {
                let heading = format!("Before it begins, {}", describe_preparation(plan));
                plans::steps_with_result(heading, plan, None)
            }
            None => remedy_steps(self, options),
        };
        let start = if self.ways.is_empty() { "You can" } else { "Or" };
        steps.extend(self.settings.iter().map(|setting| {
            Step::new(format!("{start} {}", setting.text), setting.command.clone())
        }));

        let table = Listing::new("Nodes", step_table(self, options.wide));
        let mut hints =
            plans::explain_no_plan(&self.no_way_out, !self.ways.is_empty(), options.wide);
        hints.push(describe_drainer(self));
        hints.extend(self.whole_pool.iter().map(|(all, selector)| {
            format!(
                "It replaces {all} nodes, and each can stop or delay it. To check them all, use -l {selector} instead of node names"
            )
        }));
        Page {
            title: format!("{}: {}", self.by.subject, describe_nodes(&self.nodes)),
            label: answer.label(),
            summary: answer.summary(summary),
            risks: answer.blocks(|finding| finding.code == Code::JobInterrupted),
            tables: vec![table.with_caption(caption).with_legend(describe_run(self))],
            steps,
            footer: answer.footer(hints),
            next: self
                .ways
                .first()
                .map(|plan| format!("With the plan, {}", plans::describe_result(plan))),
            ..Page::default()
        }
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

/// Returns the commands that the first risk's check advises for this run.
fn remedy_steps(doc: &DrainerRun, options: &PageOptions) -> Vec<Step> {
    let key = doc.risks.first().and_then(Risk::lead).map(Finding::key);
    let Some(finding) = doc.findings.iter().find(|finding| Some(finding.key()) == key) else {
        return Vec::new();
    };
    let cure = Cure::from_remedy(finding, &finding.remedy);
    let mut steps = Fixes::new(options).of_cure(&cure, "it");
    if let Some(first) = steps.first_mut().filter(|step| step.values.is_empty()) {
        first.heading = format!("Before it begins, {}", cure.text);
    }
    steps
}

fn describe_preparation(plan: &Plan) -> String {
    match plan.steps.as_slice() {
        [] => "prepare the cluster".to_owned(),
        steps => abbreviated_sentence_list(steps, 2),
    }
}

fn describe_drainer(doc: &DrainerRun) -> String {
    let batch = doc.steps.first().filter(|_| doc.nodes.len() > 1).map(|step| step.nodes.len());
    let batch =
        batch.map(|nodes| format!(", {} at a time", pluralize(nodes, "node"))).unwrap_or_default();
    format!("Predicted for {}{batch}. For your own drain, use --by kubectl.", doc.by.title)
}

fn step_table(doc: &DrainerRun, wide: bool) -> Table {
    let headers = ["NODE", "DRAIN", "EVICTED", "FORCED", "PENDING"];
    let mut table = Table::new(&headers, 3).limited("step", wide);
    let mut troubled = 0;
    for step in doc.steps.iter().filter(|_| doc.nodes.len() > 1) {
        let tint = (step.outcome != DrainOutcome::Finishes).then_some(Tint::Bad);
        let outcome = match (step.outcome, step.certainty) {
            (DrainOutcome::Finishes, _) => "finishes".to_owned(),
            (_, Certainty::Certain) if doc.by.end == "skips" => "left out".to_owned(),
            (_, Certainty::Possible) if doc.by.end == "skips" => "may be left out".to_owned(),
            (_, Certainty::Certain) => "stops it".to_owned(),
            (_, Certainty::Possible) => "may stop it".to_owned(),
        };
        let pending = step.pending_pods.to_string();
        table.push(
            vec![
                Cell::new(step.nodes.join(", ")),
                Cell::new(outcome).tinted(tint),
                Cell::new(step.evictions.to_string()),
                Cell::new(if step.forced == 0 { "-".to_owned() } else { step.forced.to_string() }),
                Cell::new(pending),
            ],
            vec![],
        );
        let is_troubled = step.outcome != DrainOutcome::Finishes || step.forced > 0;
        troubled += usize::from(is_troubled);
        table.grade_last(None, is_troubled && troubled <= MIN_ROWS);
    }
    table
}

/// Describes the run as a whole.
fn describe_run(doc: &DrainerRun) -> Vec<String> {
    let mut lines = Vec::new();
    let is_troubled = doc.drain.outcome != DrainOutcome::Finishes || !doc.forced.is_empty();
    // The Cluster Autoscaler reports no failure for a node that it never tries.
    let is_silent = doc.by.end == "skips" && !doc.begins_drain();
    if is_troubled && !is_silent && !doc.by.timeout_message.is_empty() {
        lines.push(format!("You see {}", doc.by.timeout_message));
    }
    if !doc.forced.is_empty() && doc.waits_minutes.most > 0 {
        let time = |minutes: i64| format_minutes(u64::try_from(minutes).unwrap_or(0));
        let CountRange { least, most } = doc.waits_minutes;
        lines.push(if least == most {
            format!("It waits {} in all", time(most))
        } else {
            let (least, most) = (time(least), time(most));
            format!(
                "It waits {least} to {most}, as the pod may move to a node that is drained later"
            )
        });
    }

    let kind =
        doc.node_type.as_ref().map_or_else(|| "node".to_owned(), |kind| format!("{kind} node"));
    let list = |names: &[String]| abbreviated_sentence_list(names, MAX_LISTED_NAMES);
    if doc.extra_nodes > 0 {
        lines.push(format!("The run adds {}", pluralize(doc.extra_nodes, &kind)));
    }
    if !doc.pending.is_empty() {
        let help = match doc.more_nodes {
            Some(more) => format!("{} more would take them", pluralize(more, &kind)),
            None => "No new node takes them".to_owned(),
        };
        lines.push(format!("In the end, pods of {} are Pending. {help}", list(&doc.pending)));
    }
    if !doc.lost_data.is_empty() {
        lines.push(format!("The data of {} is lost with the old disks", list(&doc.lost_data)));
    }
    if !doc.daemon_sets.is_empty() {
        lines.push(format!("It also evicts the DaemonSets {}", list(&doc.daemon_sets)));
    }
    if doc.moved_again > 0 {
        lines.push(format!("It evicts {} more than once", pluralize(doc.moved_again, "pod")));
    }
    lines
}

impl OtherDrainer {
    /// Returns its outcome, for the footer of another answer.
    pub(super) fn describe(&self) -> String {
        format!("{}. For more, use --by {}", self.text, self.name)
    }
}
