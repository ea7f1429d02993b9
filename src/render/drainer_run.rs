//! Renders the result of `drain-preflight --by`.

use crate::document::codes::Code;
use crate::document::drainer_run::{DrainerRun, OtherDrainer, RunStep};
use crate::document::finding::Verdict;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, format_minutes, pluralize,
    with_period,
};
use crate::document::preflight::CountRange;
use crate::render::accepted::accepted_reminder;
use crate::render::answer::{Answer, Commands};
use crate::render::page::{Block, CURE_HEADING, Headline, Page, Prose, RESULT_LABEL, Report};
use crate::render::plans::{self, command_block};
use crate::render::style::Tint;
use crate::render::table::MIN_ROWS;
use crate::render::table::{Cell, Table};

impl Report for DrainerRun {
    fn page(&self, wide: bool) -> Page {
        let headline = headline(self, wide);
        let mut page = Page::new(format!(
            "{}: {}",
            self.by.subject.clone(),
            crate::document::phrasing::describe_nodes(&self.nodes)
        ));
        page.add_section("", [headline.into()]);
        page.add_section("Nodes", [step_table(self, wide).into()]);
        Answer::new(&self.header, &self.findings, &self.risks).add_risks(
            &mut page,
            Commands::InPlan,
            wide,
        );
        if !wide && self.findings.verdict() == Verdict::Safe {
            page.add_findings(&self.findings, wide);
        }
        if !wide && let Some(remedy) = remedy_without_plan(self) {
            page.add_fix(remedy);
        }
        let result = self.ways.first().map(plans::describe_result);
        let result = result.map(|it| Prose::labelled(plans::WITH_PLAN_LABEL, it).into());
        page.add_section(CURE_HEADING, result);
        page.add_section(CURE_HEADING, plan_blocks(self, wide));
        page.add_section("Settings", setting_blocks(self));
        page.add_section("Afterwards", note_blocks(self));

        page.add_not_assessed(&self.not_assessed, wide);
        page.add_assumptions(&self.header.assumed, wide);
        page.add_section("", [Prose::text(describe_drainer(self)).into()]);
        page.add_wide_hint();
        page
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn headline(doc: &DrainerRun, wide: bool) -> Headline {
    let answer = Answer::new(&doc.header, &doc.findings, &doc.risks);
    let blocking = doc.blocking_risk().map(|position| &doc.risks[position]);
    let headline = match (answer.first_risk(), blocking) {
        (Some(risk), _) if doc.drains_every_node() => answer.open_with_summary(
            &format!("{} {}", doc.by.subject, doc.finishes()),
            Some(risk),
            wide,
        ),
        (_, Some(risk)) => answer.open_with_risk(risk, wide),
        _ => answer.open_with(doc.describe_stop(), wide),
    };
    let mut notes = Vec::new();

    if data_loss_finding(doc)
        .is_some_and(|lost| doc.lost_data.len() > 1 || !headline.stated.contains(&lost.key()))
    {
        let claims = pluralize(doc.lost_data.len(), "claim");
        notes.push(Prose::text(format!(
            "In all, the old disks hold the data of {claims}, which is lost."
        )));
    }
    let plan = doc.ways.first().filter(|_| accepted_reminder(&doc.findings).is_none());
    let to_do = match plan {
        Some(plan) => {
            let commands = pluralize(plan.before.len(), "command");
            let steps = match plan.steps.as_slice() {
                [] => "prepare the cluster".to_owned(),
                steps => abbreviated_sentence_list(steps, 2),
            };
            let first = plans::repair_prefix(&doc.findings);
            let first = first.as_deref().unwrap_or("before it begins, ");
            Some(format!("{first}{steps} ({commands} below)."))
        }
        None => accepted_reminder(&doc.findings).or_else(|| {
            remedy_without_plan(doc)
                .filter(|remedy| !remedy.text.is_empty())
                .map(Remedy::sentence_above_command)
        }),
    };
    if let Some((all, selector)) = &doc.whole_pool {
        let text = format!(
            "It replaces {all} nodes, and each can stop or delay it. To check them all, use -l \
                {selector} instead of node names."
        );
        notes.push(Prose::text(text));
    }
    Headline {
        plan: plan.map(|it| format!("{RESULT_LABEL}: {}", plans::describe_result(it))),
        ..headline
    }
    .with_notes(notes)
    .with_to_do(to_do)
}

fn describe_drainer(doc: &DrainerRun) -> String {
    let batch = doc.steps.first().filter(|_| doc.nodes.len() > 1).map(|step| step.nodes.len());
    let batch =
        batch.map(|nodes| format!(", {} at a time", pluralize(nodes, "node"))).unwrap_or_default();
    format!("Predicted for {}{batch}. For your own drain, use --by kubectl.", doc.by.title)
}

/// Returns the remedy for lost data, or else for the first risk, if there is no plan.
fn remedy_without_plan(doc: &DrainerRun) -> Option<&Remedy> {
    if !doc.ways.is_empty() {
        return None;
    }
    let first = || doc.risks.first()?.advised_finding(&doc.findings);
    Some(&data_loss_finding(doc).or_else(first)?.remedy)
}

/// Returns the finding about data loss, which takes priority over all other advice.
fn data_loss_finding(doc: &DrainerRun) -> Option<&Finding> {
    let mut findings = doc.findings.iter().filter(|finding| !finding.accepted);
    findings.find(|finding| finding.code == Code::LocalData && finding.severity == Severity::Unsafe)
}

fn plan_blocks(doc: &DrainerRun, wide: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    if let Some(plan) = doc.ways.first() {
        blocks.extend(plans::describe_remaining_downtime(plan, wide));
        blocks.extend(plans::chain_commands(&plan.before, None));
        blocks.extend(plans::cleanup_blocks(&plan.after));
    }
    blocks.extend(plans::explain_no_plan(&doc.no_way_out, doc.ways.is_empty(), wide));
    blocks
}

fn setting_blocks(doc: &DrainerRun) -> Vec<Block> {
    let mut blocks = Vec::new();
    for setting in &doc.settings {
        let start = if doc.ways.is_empty() { "You can" } else { "Or" };
        let end = if setting.command.is_some() { ":" } else { "." };
        blocks.push(Prose::text(format!("{start} {}{end}", setting.text)).into());
        blocks.extend(setting.command.iter().map(command_block));
    }
    blocks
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

fn note_blocks(doc: &DrainerRun) -> Vec<Block> {
    let mut notes: Vec<(&str, String)> = Vec::new();
    let bad = |step: &&RunStep| step.outcome != DrainOutcome::Finishes || step.forced > 0;
    let troubled_steps = doc.steps.iter().filter(bad).count();
    if troubled_steps > MIN_ROWS {
        notes.push((
            "In all",
            format!("{troubled_steps} of {} nodes; -o wide lists each", doc.nodes.len()),
        ));
    }
    let bad = doc.drain.outcome != DrainOutcome::Finishes || !doc.forced.is_empty();
    if bad && !doc.by.timeout_message.is_empty() {
        notes.push(("You see", doc.by.timeout_message.to_owned()));
    }
    if !doc.forced.is_empty() && doc.waits_minutes.most > 0 {
        let time = |time: i64| format_minutes(u64::try_from(time).unwrap_or(0));
        notes.push((
            "It waits",
            match doc.waits_minutes {
                CountRange { least, most } if least == most => format!("{} in all", time(most)),
                CountRange { least, most } => format!(
                    "{} to {}, as the pod may move to a node that is drained later",
                    time(least),
                    time(most)
                ),
            },
        ));
    }
    let kind =
        doc.node_type.as_ref().map_or_else(|| "node".to_owned(), |kind| format!("{kind} node"));
    if doc.extra_nodes > 0 {
        notes.push(("Added during the run", pluralize(doc.extra_nodes, &kind)));
    }
    if !doc.pending.is_empty() {
        let help = match doc.more_nodes {
            Some(more) => format!("{} more would take them", pluralize(more, &kind)),
            None => "no new node takes them".to_owned(),
        };
        notes.push((
            "Pending in the end",
            format!("{}; {help}", abbreviated_list(&doc.pending, MAX_LISTED_NAMES)),
        ));
    }
    if !doc.lost_data.is_empty() {
        notes.push(("Lost with the old disks", abbreviated_list(&doc.lost_data, MAX_LISTED_NAMES)));
    }
    if !doc.daemon_sets.is_empty() {
        notes.push((
            "DaemonSets that are evicted, too",
            abbreviated_list(&doc.daemon_sets, MAX_LISTED_NAMES),
        ));
    }
    if doc.moved_again > 0 {
        notes.push(("Evicted more than once", pluralize(doc.moved_again, "pod")));
    }
    notes
        .into_iter()
        .map(|(label, text)| Prose::labelled(label, with_period(&text)).into())
        .collect()
}

impl OtherDrainer {
    /// Returns one note per other drainer, to show below another command's headline.
    pub fn notes(all: &[Self]) -> impl Iterator<Item = Prose> {
        all.iter().map(|other| Prose::text(format!("{}. More: --by {}", other.text, other.name)))
    }
}
