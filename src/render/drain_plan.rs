//! Renders the result of `drain-plan`.

use std::collections::BTreeMap;

use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::downtime::sorted_by_harm;
use crate::document::drain_plan::{BlockedNode, DrainPlan, NodeBaseline, PlanStep};
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::Severity;
use crate::document::finding::{Finding, ObjectRef, Remedy, RemedyTiming, Verdict};
use crate::document::outcome::BLOCKING_CODES;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, join_counts, pluralize,
    singular_or_plural, with_period,
};
use crate::document::plan::Plan;
use crate::render::accepted::verdict_label;
use crate::render::answer::{Answer, Commands};
use crate::render::page::{Block, Headline, Page, Prose, RESULT_LABEL, Report};
use crate::render::page::{CURE_HEADING, RISKS_HEADING};
use crate::render::risk_block::RiskBlock;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{each, plans};

/// Maximum number of "Not together" node groups that are shown without `-o wide`.
const MAX_SHOWN_CONFLICTS: usize = 2;

/// Maximum number of workloads that are named as going down in one step without `-o wide`.
const MAX_NAMED_OUTAGES: usize = 12;

impl Report for DrainPlan {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Drain plan");
        let headline = headline(self, wide);
        page.picture = wide.then(|| super::pictures::steps::picture(self)).flatten();
        page.add_section("", [headline.into()]);
        page.add_section("Steps", [step_table(self, wide).into()]);
        let tasks = self.steps.iter().flat_map(|step| {
            let notes: String = step_notes(self, step, step.wait_for.len())
                .iter()
                .map(|note| format!("; {note}"))
                .collect();
            let text = format!(
                "Step {}: drain {}, do the work, uncordon{notes}",
                step.number,
                step.nodes.join(" and ")
            );
            std::iter::once(Block::Task(text)).chain(step_commands(step))
        });
        page.add_section("To tick", [Block::TicketOnly(tasks.collect())]);
        let advises_nodes = self.rerun.is_none();
        page.add_section("Blocked", [blocked_table(&self.blocked, advises_nodes, wide).into()]);
        if let Some(rerun) = &self.rerun {
            let label = "To include those nodes".to_owned();
            page.add_section(
                CURE_HEADING,
                [Block::Command { label, command: rerun.command.clone() }],
            );
            page.add_not_assessed(&self.not_assessed, wide);
            return self.with_risks_of_steps(page);
        }
        if self.blocked.iter().any(|node| node.refuses_models) {
            let text = "To plan the nodes that serve models, add '--pod-selector=!runtime.gpustack.ai/workload'. `drain --exec` then waits for each load.";
            page.add_section("", [Prose::text(text).into()]);
        }
        page.add_section("Fixes", fix_blocks(&self.blocked));
        for node in &self.blocked {
            let Some(plan) = node.ways.first() else { continue };
            page.add_section("", plan_blocks(&node.node, plan));
            let (blocks, generated) = plans::permanent_values(&plan.lasting);
            page.add_cure(blocks, generated);
        }
        let shows_conflicts = wide || self.never_together.len() <= MAX_SHOWN_CONFLICTS;
        let conflicts = self.never_together.iter().filter(|_| shows_conflicts).map(|group| {
            let nodes = if wide {
                group.nodes.join(" ")
            } else {
                abbreviated_list(&group.nodes, 2 * MAX_LISTED_NAMES)
            };
            Block::from(Prose::labelled("Not together", format!("{nodes}: {}", group.why)))
        });
        let count = format!(
            "{} groups of nodes must not drain together: -o wide lists them.",
            self.never_together.len()
        );
        let count = (!shows_conflicts).then(|| Prose::text(count).into());
        page.add_section("Not together", conflicts.chain(count));
        Answer::new(&self.header, &self.findings, &self.risks).add_risks(
            &mut page,
            Commands::InPlan,
            wide,
        );
        if !wide && self.verdict == Verdict::Safe {
            page.add_findings(&self.findings, wide);
        }

        // Each step already ends with an uncordon, so show the alternative instead.
        for item in page.finding_items_mut() {
            if item.remedy.timing == RemedyTiming::After
                && item.remedy.command.is_some()
                && let Some(instead) = item.remedy.alternative.take()
            {
                item.remedy = Remedy::new(instead);
            }
        }
        let unread =
            Finding::most_severe(&self.findings).filter(|worst| worst.code == Code::NotAssessed);
        if let Some(unread) = unread.filter(|_| !wide && self.blocked.is_empty()) {
            page.add_fix(&unread.remedy);
        }
        page.add_not_assessed(&self.not_assessed, wide);
        page.add_assumptions(&self.header.assumed, wide);
        page.add_wide_hint();
        page
    }

    /// Returns the nodes in step order.
    fn names(&self) -> Vec<String> {
        let nodes = self.steps.iter().flat_map(|step| &step.nodes);
        nodes.map(|node| format!("node/{node}")).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }

    fn script(&self) -> Option<String> {
        Some(crate::render::plan_script::script(self))
    }
}

impl DrainPlan {
    /// Adds the risks that the user agrees to: those of the nodes that the plan drains.
    fn with_risks_of_steps(&self, mut page: Page) -> Page {
        let is_planned = |problem: &Problem| {
            problem
                .node
                .as_ref()
                .is_some_and(|node| self.steps.iter().any(|step| step.nodes.contains(node)))
        };
        let counted = self.risks.iter().filter(|risk| risk.severity > Severity::Info);
        for risk in counted.filter(|risk| risk.problems.iter().any(is_planned)) {
            page.add_section(
                RISKS_HEADING,
                [Block::Risk(RiskBlock::of_risk(risk, &risk.cure.text))],
            );
        }
        page
    }
}

/// Returns the commands of a step: up to the drain, and after the work.
fn step_commands(step: &PlanStep) -> Vec<Block> {
    let (mut blocks, after) = match &step.plan {
        Some(plan) => (
            plans::chain_commands(&plan.before, Some(&plan.drain_command)),
            Vec::from_iter(
                plan.after.iter().map(|command| plans::command_block(command.to_string())),
            ),
        ),
        None => {
            let mut commands = step.commands.iter().map(plans::command_block);
            (Vec::from_iter(commands.next()), commands.collect())
        }
    };
    // The uncordon must not be copied together with the drain.
    blocks.push(Prose::text("After the work:").into());
    blocks.extend(after);
    blocks.extend(step.waits.iter().map(plans::command_block));
    blocks
}

pub(super) fn describe_preparation(plan: &Plan) -> String {
    let steps = plan.steps.split_last().map_or(&[][..], |(_, steps)| steps);
    format!("first {}", steps.join(", and "))
}

/// Names the workloads that go down in a step, if its cell only counts them.
fn describe_outages(step: &PlanStep) -> Option<String> {
    let names: Vec<String> =
        sorted_by_harm(&step.down).iter().map(|down| down.subject.name_among(&step.down)).collect();
    (names.len() > 1)
        .then(|| format!("all outages: {}", abbreviated_list(&names, MAX_NAMED_OUTAGES)))
}

fn blocked_table(nodes: &[BlockedNode], has_fixes: bool, wide: bool) -> Table {
    let mut table = Table::new(&["BLOCKED", "WHY"], 1).limited("blocked node", wide);
    for (index, node) in nodes.iter().enumerate() {
        let (name, earlier) = (Cell::new(&node.node).tinted(Some(Tint::Bad)), &nodes[..index]);
        if let Some(same) =
            earlier.iter().find(|other| other.why == node.why && other.has_same_blockers(node))
        {
            table.push(vec![name, Cell::new(format!("the same as {}", same.node))], Vec::new());
            continue;
        }
        let mut notes = Vec::from_iter(
            node.other_blockers.values().take(MAX_LISTED_NAMES).map(|why| format!("also: {why}")),
        );
        // The first node's fix is already in the headline.
        if has_fixes && index > 0 && earlier.iter().all(|other| other.remedy != node.remedy) {
            let result = node
                .ways
                .first()
                .map(|plan| format!(" {RESULT_LABEL}: {}", plans::describe_result(plan)));
            notes.push(format!(
                "fix: {}{}",
                node.remedy.sentence_above_command(),
                result.unwrap_or_default()
            ));
        }
        table.push(vec![name, Cell::new(why_blocked(node, nodes))], notes);
    }
    table
}

/// Returns why a node is blocked. Adds the namespace if an object with the same name in another
/// namespace also blocks a node.
fn why_blocked(node: &BlockedNode, all: &[BlockedNode]) -> String {
    let Some(ObjectRef { name, namespace: Some(namespace), .. }) = &node.object else {
        return node.why.clone();
    };
    let mut objects = all.iter().filter_map(|other| other.object.as_ref());
    match objects.any(|other| other.name == *name && other.namespace.as_ref() != Some(namespace)) {
        true => format!("in {namespace}, {}", node.why),
        false => node.why.clone(),
    }
}

/// Returns the remedy commands for blocked nodes that have no remediation plan.
fn fix_blocks(nodes: &[BlockedNode]) -> Vec<Block> {
    let mut commands: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for node in nodes {
        if let Some(command) = &node.remedy.command {
            commands.entry(command.to_string()).or_default().push(node.node.clone());
        }
    }
    let mut blocks = Vec::from_iter(commands.into_iter().map(|(command, nodes)| Block::Command {
        label: format!("For {}", abbreviated_list(&nodes, MAX_LISTED_NAMES)),
        command,
    }));
    if !blocks.is_empty() && nodes.iter().any(|node| !node.ways.is_empty()) {
        let more = "That may not be enough. `drain-preflight NODE` looks for all commands, and those that undo them.";
        blocks.push(Prose::text(more).into());
    }
    blocks
}

fn plan_blocks(node: &str, plan: &Plan) -> Vec<Block> {
    let mut blocks = vec![Prose::text(format!("To drain {node}:")).into()];

    blocks.extend(plans::chain_commands(&plan.before, Some(&plan.drain_command)));
    blocks.extend(plans::cleanup_blocks(&plan.after));
    blocks.extend(plans::restart_note(plan));
    blocks
}

fn headline(doc: &DrainPlan, wide: bool) -> Headline {
    let planned: usize = doc.steps.iter().map(|step| step.nodes.len()).sum();
    let all = planned + doc.blocked.len();
    let blocked: Vec<String> = doc.blocked.iter().map(|node| node.node.clone()).collect();
    let steps = pluralize(doc.steps.len(), "step");
    let drain = singular_or_plural(planned, "drains", "drain");
    let summary = match blocked.as_slice() {
        [] => format!("{} {drain} in {steps}", pluralize(all, "node")),
        _ if planned == 0 => "No node can be drained now".to_owned(),
        some => format!(
            "{} cannot be drained now. {planned} of {all} nodes {drain} in {steps}",
            abbreviated_sentence_list(some, MAX_LISTED_NAMES)
        ),
    };
    // These totals must match the table's columns.
    let evictions: usize = doc.steps.iter().map(|step| step.evictions).sum();
    let leaders: usize = doc.steps.iter().map(|step| step.leaders.len()).sum();
    let loads: usize = doc.steps.iter().map(|step| step.model_loads).sum();
    let totals =
        join_counts(&[(evictions, "eviction"), (leaders, "leader change"), (loads, "model load")]);
    let answer = Answer {
        header: &doc.header,
        verdict: doc.verdict,
        findings: &doc.findings,
        risks: &doc.risks,
    };
    let first_blocked = doc.blocked.first().map(|blocked| &blocked.node);
    let is_first = |problem: &Problem| {
        first_blocked.is_none()
            || problem.node.as_ref() == first_blocked && BLOCKING_CODES.contains(&problem.code)
    };
    let risk = answer
        .counted_risks()
        .find(|risk| doc.header.provided.is_none() && risk.problems.iter().any(is_first));
    // A blocked node has a simulated fix, which the page prints.
    let own_fix = if blocked.is_empty() { risk } else { None };
    let unsafe_steps = doc.steps.iter().filter(|step| step.verdict == Verdict::Unsafe).count();
    let summary = match &doc.header.provided {
        None if unsafe_steps > 0 => format!(
            "{summary}, of which {unsafe_steps} {} unsafe",
            singular_or_plural(unsafe_steps, "is", "are")
        ),
        Some(provided) => format!("{summary}. This holds {}", provided.describe()),
        None => summary,
    };
    let way = doc.blocked.first().and_then(|node| node.ways.first());
    let result = if doc.rerun.is_some() { None } else { way.map(plans::describe_result) };
    let unread = doc.findings.iter().find(|finding| finding.code == Code::NotAssessed);
    let next = match doc.blocked.first() {
        _ if let Some(rerun) = &doc.rerun => format!("{} (command below)", rerun.step),
        Some(node) => match risk.filter(|risk| risk.cure.is_repair && node.remedy.timing != RemedyTiming::First) {
Some(risk) => format!("{}, then check again. If that cannot wait, {}", risk.cure.text, node.remedy.sentence_above_command()),
None => node.remedy.sentence_above_command(), },
        None if doc.steps.iter().any(|step| step.verdict == Verdict::Unsafe) => {
            "fix the unsafe risks first, or accept them"
                .to_owned()
        }
        None if doc.verdict == Verdict::Unknown => unread.map_or_else(
            || "see what was not checked".to_owned(),
            |finding| finding.remedy.sentence_above_command(),
        ),
        None => "follow the steps below, and after each, uncordon the node and wait until the pods are Ready. \
            `drain --exec` does that for you"
            .to_owned(),
    };
    // A maintenance steers pods to nodes that are done, and the simulation does not.
    let bound =
        if evictions > doc.pod_moves.at_least && doc.steps.len() > 1 { "up to " } else { "" };
    let totals = totals.map(|totals| Prose::labelled("In all", format!("{bound}{totals}.")));
    let conflict = doc.steps.iter().find_map(|step| step.plan.as_ref()?.helm_conflict.as_ref());
    let conflict = if doc.is_automatic {
        None
    } else {
        conflict.map(|text| Prose::labelled("By hand", with_period(text)))
    };
    let notes = result.iter().map(|it| Prose::labelled(RESULT_LABEL, it)).chain(totals);
    let notes: Vec<Prose> = notes
        .chain(duration_note(doc))
        .chain(conflict)
        .chain(OtherDrainer::notes(&doc.other_drainers))
        .collect();
    let headline = Headline {
        plan: result.map(|result| format!("{RESULT_LABEL}: {result}")),
        ..answer.open_with_summary(&summary, risk, wide)
    }
    .with_notes(notes);
    if doc.is_automatic && blocked.is_empty() && doc.verdict <= Verdict::AtRisk {
        return headline;
    }
    headline
        .with_notes(own_fix.map(|_| Prose::labelled("Next", with_period(&next))))
        .with_to_do(with_period(own_fix.map_or(&next, |risk| &risk.cure.text)))
}

/// Returns the note with the plan's estimated duration.
fn duration_note(doc: &DrainPlan) -> Option<Prose> {
    let estimate = doc.estimate.filter(|estimate| estimate.seconds.most > 0)?;
    let unknown = match estimate.unknown_pods {
        0 => String::new(),
        pods => {
            format!(
                " The start time of {} is unknown, and may add to that.",
                pluralize(pods, "pod")
            )
        }
    };
    let text = format!("{}, plus your work on the nodes.{unknown}", estimate.seconds.format_long());
    Some(Prose::labelled("Time", text))
}

fn step_duration(step: &PlanStep) -> String {
    let estimate = step.estimate.filter(|estimate| estimate.seconds.most > 0);
    estimate.map_or_else(|| "-".to_owned(), |estimate| estimate.seconds.format_short())
}

fn step_table(doc: &DrainPlan, wide: bool) -> Table {
    let mut table = Table::new(
        &["STEP", "NODES", "VERDICT", "EVICTED", "PENDING", "LEADERS", "DRAIN TIME", "DOWN"],
        3,
    );
    let optional: &[&str] =
        if wide { &[] } else { &["LEADERS", "EVICTED", "PENDING", "DRAIN TIME"] };
    table = table.optional(optional).limited("step", wide);
    let worst = doc.steps.iter().rev().max_by_key(|step| step.verdict).map(|step| step.number);
    for step in &doc.steps {
        let max_names = if wide { step.wait_for.len().max(MAX_LISTED_NAMES) } else { 2 };
        let mut notes = step_notes(doc, step, max_names);
        if !wide && step.verdict != Verdict::Unknown {
            notes.splice(0..0, describe_outages(step));
        }
        table.push(
            vec![
                Cell::new(step.number.to_string()),
                Cell::new(step.nodes.join(" ")),
                Cell::new(verdict_label(step.verdict, step.accepted))
                    .tinted(Some(Tint::for_verdict(step.verdict, step.accepted))),
                Cell::new(step.evictions.to_string()),
                Cell::new(step.pending_pods.to_string()),
                Cell::new(step.leaders.len().to_string()),
                Cell::new(step_duration(step)),
                Cell::new(match each::list_outages(&step.down, wide) {
                    none if none.is_empty() || step.verdict == Verdict::Unknown => "-".to_owned(),
                    names => names,
                }),
            ],
            notes,
        );
        table.grade_last(step.verdict, worst == Some(step.number));
    }
    table
}

/// Returns the notes shown below a step. Each note lists at most `max_names` names.
fn step_notes(doc: &DrainPlan, step: &PlanStep, max_names: usize) -> Vec<String> {
    let cordoned = step_nodes_where(doc, step, |baseline| baseline.cordoned);
    let unresponsive = step_nodes_where(doc, step, |baseline| baseline.unresponsive);
    let api_note = step
        .api_away
        .then(|| format!("the API is down while {} restarts", step.nodes.join(" or ")));
    let cordon_note = (!cordoned.is_empty()).then(|| {
        let names = abbreviated_list(&cordoned, max_names);
        format!(
            "{names} was already cordoned: find out why. After its uncordon, wait for pods \
            that were Pending"
        )
    });
    let not_ready_note = (!unresponsive.is_empty()).then(|| {
        format!("{} is not Ready: find out why first", abbreviated_list(&unresponsive, max_names))
    });
    let model_note = (!step.models.is_empty()).then(|| {
        let models = abbreviated_list(&step.models, max_names);
        format!("then wait for the load of {models}: Ready is too early")
    });
    let etcd_note = (step.checks_etcd_members && !doc.is_automatic)
        .then(|| "first check that the other etcd members are up".to_owned());
    let by_hand = |code: Code, when: &'static str| {
        let own = doc.findings.iter().filter(move |it| {
            it.code == code
                && it.affects_verdict()
                && it.node.as_ref().is_some_and(|it| step.nodes.contains(it))
        });
        own.map(move |it| {
            let step = &it.remedy.text;
            match it.object.kind.as_str() {
                "Pod" => format!("{when} {step}"),
                _ => format!("{when}, for {}: {step}", it.object.name),
            }
        })
    };
    let waits =
        if doc.is_automatic { [None, None] } else { [describe_waits(step, max_names), model_note] };
    api_note
        .into_iter()
        .chain(etcd_note)
        .chain(cordon_note)
        .chain(not_ready_note)
        .chain(step.plan.as_ref().map(describe_preparation))
        .chain(by_hand(Code::LocalData, "first"))
        .chain(by_hand(Code::ReplicaNeverReady, "then"))
        .chain(step.interrupted_jobs.clone())
        .chain(waits.into_iter().flatten())
        .collect()
}

/// Returns the step's nodes whose baseline matches `predicate`.
fn step_nodes_where(
    doc: &DrainPlan,
    step: &PlanStep,
    predicate: impl Fn(&NodeBaseline) -> bool,
) -> Vec<String> {
    let is_match = |node: &&String| {
        doc.baseline.iter().any(|baseline| predicate(baseline) && baseline.node == **node)
    };
    step.nodes.iter().filter(is_match).cloned().collect()
}

/// Describes the workloads that must be Ready before the next step.
fn describe_waits(step: &PlanStep, max_names: usize) -> Option<String> {
    let workloads: Vec<String> = step
        .wait_for
        .iter()
        .map(|wait| format!("{} ({} Ready)", wait.object.name, wait.ready))
        .collect();
    (!workloads.is_empty()).then(|| {
        format!("after the uncordon, wait for {}", abbreviated_list(&workloads, max_names))
    })
}
