//! Renders the result of `drain-plan`.

use crate::document::action::PlanCommand;
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::cure_step::CureStep;
use crate::document::drain_plan::{BlockedNode, DrainPlan, NodeBaseline, PlanStep};
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::{Finding, ObjectRef, Severity, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, capitalize, join_counts,
    pluralize, singular_or_plural,
};
use crate::document::plan::{LastingChange, Plan};
use crate::render::accepted::verdict_label;
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, Step};
use crate::render::steps::{chain, command_steps, generate_step};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{each, plans};

/// With more blocked nodes, the default answer has only the steps of the first.
const MAX_NODES_WITH_STEPS: usize = 2;

impl Report for DrainPlan {
    fn page(&self, options: &PageOptions) -> Page {
        let wide = options.wide;
        // The user agrees only to the risks of the nodes that the plan drains.
        let is_planned = |problem: &Problem| {
            let mut nodes = self.steps.iter().flat_map(|step| &step.nodes);
            self.rerun.is_none() || nodes.any(|node| Some(node) == problem.node.as_ref())
        };
        let mut risks = self.risks.clone();
        risks.retain(|risk| risk.problems.iter().any(is_planned));
        let mut findings = self.findings.to_vec();
        findings.retain(|finding| {
            !finding.affects_verdict() || risks.iter().any(|risk| risk.contains(finding))
        });
        let answer = Answer::new(&self.header, &findings, &risks, &self.not_assessed, options);
        let answer = Answer { verdict: self.verdict, ..answer };

        let (summary, caption) =
            answer.place_outcome(describe_outcome(self), !self.blocked.is_empty());
        let by_hand = "After each step, uncordon, and wait until the Pending pods are Ready";
        let is_by_hand = !self.is_automatic && !self.steps.is_empty();
        let by_hand = is_by_hand.then(|| by_hand.to_owned());
        let (summary, caption): (Vec<String>, Vec<String>) = match summary {
            Some(outcome) if self.blocked.is_empty() => {
                ([outcome].into_iter().chain(by_hand).collect(), Vec::new())
            }
            _ => (summary.into_iter().collect(), caption.into_iter().chain(by_hand).collect()),
        };

        let mut hints: Vec<String> =
            self.other_drainers.iter().map(OtherDrainer::describe).collect();
        if let Some(step) = self.first_unsearched_step {
            let later = if self.is_automatic {
                "The run searches again before each drain"
            } else {
                "Plan again when you get there"
            };
            hints.push(format!(
                "From step {step} on, this plan did not search for ways to avoid outages. {later}"
            ));
        }
        if is_by_hand {
            hints.push("-o markdown writes a checklist with the commands. `drain --exec` runs the plan for you".to_owned());
        }
        let table = Listing::new("Steps", step_table(self, wide));
        Page {
            title: "Drain plan".to_owned(),
            label: answer.label(),
            summary: answer.summary(summary),
            risks: answer.blocks(|_| false),
            tables: vec![
                table.with_caption(caption).with_legend(legend(self, wide)),
                Listing::new("Blocked", blocked_table(&self.blocked, wide)),
            ],
            steps: steps(self, answer),
            footer: answer.footer(hints),
            picture: if wide { super::pictures::steps::picture(self) } else { None },
            checklist: self.steps.iter().flat_map(|step| task(self, step)).collect(),
            next: Some(describe_next(self)),
            ..Page::default()
        }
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

/// Returns the commands of a step: up to the drain, and after the work.
fn task(doc: &DrainPlan, step: &PlanStep) -> [Step; 2] {
    let (now, after) = match &step.plan {
        Some(plan) => (
            chain(&plan.before, Some(&plan.drain_command)),
            plan.after.iter().map(PlanCommand::to_string).collect(),
        ),
        None => {
            let (drain, after) = step.commands.split_at(step.commands.len().min(1));
            (drain.to_vec(), after.to_vec())
        }
    };
    let heading = format!("Step {}: drain {}", step.number, step.nodes.join(" and "));
    let undo = Step::new("After the work", [after, step.waits.clone()].concat());
    let mut notes = step_notes(doc, step, true);
    if let Some(plan) = &step.plan {
        notes.extend(plans::costs(plan));
        notes.extend_from_slice(&plan.side_effects);
    }
    [Step::new(heading, now).with_notes(notes), Step { is_undo: true, ..undo }]
}

/// Returns the steps that let the blocked nodes drain.
fn steps(doc: &DrainPlan, answer: Answer<'_>) -> Vec<Step> {
    if let Some(rerun) = &doc.rerun {
        let heading = format!("To include the blocked nodes, {}", rerun.step);
        return vec![Step::new(heading, [rerun.command.clone()])];
    }
    if doc.blocked.is_empty() {
        return answer.fix_steps(|index, risk| index == 0 && risk.severity == Severity::Unknown).0;
    }

    let mut steps = Vec::new();
    if doc.blocked.iter().any(|node| node.refuses_models) {
        let text = "To plan the nodes that serve models, add '--pod-selector=!runtime.gpustack.ai/workload'. `drain --exec` then waits for each load";
        steps.push(Step::new(text, []));
    }
    let mut shown = doc.blocked.as_slice();
    let mut others = None;
    if !answer.options.wide
        && shown.iter().filter(|node| has_commands(node)).count() > MAX_NODES_WITH_STEPS
    {
        let first = shown.iter().position(has_commands).unwrap_or(0);
        shown = &shown[first..=first];
        others = Some(Step::new("-o wide has the steps for the other blocked nodes", []));
    }
    steps.extend(remedy_steps(shown));
    let mut lasting = Vec::new();
    for node in shown {
        let Some(plan) = node.ways.first() else { continue };
        let heading = format!("To drain {}", node.node);
        steps.extend(plans::steps_with_result(heading, plan, Some(&plan.drain_command)));
        lasting.extend_from_slice(&plan.lasting);
    }
    steps.extend(plans::lasting_steps(&lasting, answer.options));
    if lasting
        .iter()
        .any(|change| matches!(change, LastingChange::Setting(own) if own.is_generated))
    {
        steps.extend(generate_step("prepares the cluster for later drains", answer.options));
    }
    steps.extend(others);
    steps
}

fn has_commands(node: &BlockedNode) -> bool {
    !node.ways.is_empty() || CureStep::commands_of(&node.remedy).script.is_some()
}

pub(super) fn describe_preparation(plan: &Plan) -> String {
    let steps = plan.steps.split_last().map_or(&[][..], |(_, steps)| steps);
    format!("first {}", steps.join(", and "))
}

/// Returns the cell for the outages of a step, and a note that names them if the cell only counts.
fn describe_outages(step: &PlanStep, wide: bool) -> (String, Option<String>) {
    const MAX_NAMED_OUTAGES: usize = 12;
    let names = each::name_outages(&step.down);
    if names.is_empty() || step.verdict == Verdict::Unknown {
        return ("-".to_owned(), None);
    }
    let harmless = if step.verdict == Verdict::Safe && !step.accepted { ", harmless" } else { "" };
    if wide || names.len() == 1 {
        return (format!("{}{harmless}", names.join(", ")), None);
    }
    let note = format!("down: {}", abbreviated_list(&names, MAX_NAMED_OUTAGES));
    (format!("{}{harmless}", pluralize(names.len(), "workload")), Some(note))
}

fn blocked_table(nodes: &[BlockedNode], wide: bool) -> Table {
    let mut table = Table::new(&["BLOCKED", "WHY"], 1).limited("blocked node", wide);
    for (index, node) in nodes.iter().enumerate() {
        let (name, earlier) = (Cell::new(&node.node).tinted(Some(Tint::Bad)), &nodes[..index]);
        if let Some(same) =
            earlier.iter().find(|other| other.why == node.why && other.has_same_blockers(node))
        {
            table.push(vec![name, Cell::new(format!("the same as {}", same.node))], Vec::new());
            continue;
        }
        let notes = Vec::from_iter(
            node.other_blockers.values().take(MAX_LISTED_NAMES).map(|why| format!("also: {why}")),
        );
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

/// Returns the remedies of the blocked nodes that have no plan.
fn remedy_steps(nodes: &[BlockedNode]) -> Vec<Step> {
    let mut remedies: Vec<(CureStep, &str, Vec<String>)> = Vec::new();
    for node in nodes {
        let step = CureStep::commands_of(&node.remedy);
        match remedies.iter_mut().find(|(known, ..)| known.script == step.script) {
            Some((.., names)) => names.push(node.node.clone()),
            None if step.script.is_none() => {}
            None => remedies.push((step, &node.remedy.text, vec![node.node.clone()])),
        }
    }
    if let Some((last, ..)) = remedies.last_mut()
        && nodes.iter().any(|node| !node.ways.is_empty())
    {
        let note = "that may not be enough. `drain-preflight NODE` looks for all commands";
        last.costs.push(note.to_owned());
    }

    let mut steps = Vec::new();
    for (step, text, names) in remedies {
        let heading = format!("For {}, {text}", abbreviated_list(&names, MAX_LISTED_NAMES));
        steps.extend(command_steps(heading, &step));
    }
    steps
}

fn describe_outcome(doc: &DrainPlan) -> String {
    let planned: usize = doc.steps.iter().map(|step| step.nodes.len()).sum();
    let all = planned + doc.blocked.len();
    let blocked: Vec<String> = doc.blocked.iter().map(|node| node.node.clone()).collect();
    let steps = pluralize(doc.steps.len(), "step");
    let drain = singular_or_plural(planned, "drains", "drain");
    let outcome = match blocked.as_slice() {
        [] => format!("{} {drain} in {steps}", pluralize(all, "node")),
        _ if planned == 0 => "No node can be drained now".to_owned(),
        some => format!(
            "{} cannot be drained now. {planned} of {all} nodes {drain} in {steps}",
            abbreviated_sentence_list(some, MAX_LISTED_NAMES)
        ),
    };

    let unsafe_steps = doc.steps.iter().filter(|step| step.verdict == Verdict::Unsafe).count();
    let is = singular_or_plural(unsafe_steps, "is", "are");
    match &doc.header.provided {
        Some(provided) => format!("{outcome}. This holds {}", provided.describe()),
        None if unsafe_steps > 0 => format!("{outcome}, of which {unsafe_steps} {is} unsafe"),
        None if doc.never_together.is_empty() || !blocked.is_empty() => outcome,
        None => format!("{outcome}, because some must not drain together"),
    }
}

fn describe_next(doc: &DrainPlan) -> String {
    match (&doc.rerun, doc.blocked.first()) {
        (Some(rerun), _) => capitalize(&rerun.step),
        (_, Some(node)) if !node.ways.is_empty() => capitalize(&node.remedy.text),
        (_, Some(node)) => format!("For {}, {}", node.node, node.remedy.text),
        _ if doc.verdict == Verdict::Unsafe => {
            "Fix the unsafe risks first, or accept them".to_owned()
        }
        _ => {
            "Follow the steps, and after each, uncordon the node and wait until the pods are Ready"
                .to_owned()
        }
    }
}

/// Returns the lines below the steps. The totals and the conflicts are for `-o wide`.
fn legend(doc: &DrainPlan, wide: bool) -> Vec<String> {
    let mut lines = Vec::new();
    if !doc.is_automatic {
        let plans = doc.steps.iter().filter_map(|step| step.plan.as_ref());
        lines.extend(plans.filter_map(|plan| plan.helm_conflict.clone()).take(1));
    }
    // The question before a run names its length.
    if wide || doc.is_automatic {
        lines.extend(describe_totals(doc));
        lines.extend(describe_duration(doc));
    }
    if wide {
        lines.extend(doc.never_together.iter().map(|group| {
            format!("{} must not drain together: {}", group.nodes.join(", "), group.why)
        }));
    }
    lines
}

fn describe_totals(doc: &DrainPlan) -> Option<String> {
    let evictions: usize = doc.steps.iter().map(|step| step.evictions).sum();
    let leaders: usize = doc.steps.iter().map(|step| step.leaders.len()).sum();
    let loads: usize = doc.steps.iter().map(|step| step.model_loads).sum();
    let totals =
        join_counts(&[(evictions, "eviction"), (leaders, "leader change"), (loads, "model load")])?;
    // A maintenance steers pods to nodes that are done, and the simulation does not.
    let is_bound = evictions > doc.pod_moves.at_least && doc.steps.len() > 1;
    Some(format!("The plan has {}{totals}", if is_bound { "up to " } else { "" }))
}

fn describe_duration(doc: &DrainPlan) -> Option<String> {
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
    Some(format!(
        "It takes {}, plus your work on the nodes.{unknown}",
        estimate.seconds.format_long()
    ))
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
    let optional: &[&str] = if wide { &[] } else { &["EVICTED", "PENDING", "DRAIN TIME"] };
    table = table.optional(optional).limited("step", wide);
    let worst = doc.steps.iter().rev().max_by_key(|step| step.verdict).map(|step| step.number);
    for step in &doc.steps {
        let (down, names) = describe_outages(step, wide);
        let notes = names.into_iter().chain(step_notes(doc, step, wide)).collect();
        table.push(
            vec![
                Cell::new(step.number.to_string()),
                Cell::new(step.nodes.join(" ")),
                Cell::new(verdict_label(step.verdict, step.accepted))
                    .tinted(Some(Tint::for_verdict(step.verdict, step.accepted))),
                Cell::new(step.evictions.to_string()),
                Cell::new(step.pending_pods.to_string()),
                Cell::new(if wide { step.leaders.len().to_string() } else { "-".to_owned() }),
                Cell::new(step_duration(step)),
                Cell::new(down),
            ],
            notes,
        );
        table.grade_last(step.verdict, worst == Some(step.number));
    }
    table
}

/// Returns the notes shown below a step. The usual waits are only for `wide`.
fn step_notes(doc: &DrainPlan, step: &PlanStep, wide: bool) -> Vec<String> {
    let max_names = if wide { step.wait_for.len().max(MAX_LISTED_NAMES) } else { 2 };
    let cordoned = step_nodes_where(doc, step, |node| node.cordoned && !node.is_being_removed);
    let unresponsive =
        step_nodes_where(doc, step, |node| node.unresponsive && !node.is_being_removed);
    let removed = step_nodes_where(doc, step, |node| node.is_being_removed);
    let removal_note = (!removed.is_empty()).then(|| {
        let names = abbreviated_list(&removed, max_names);
        let (is, it) = if removed.len() == 1 { ("is", "it") } else { ("are", "them") };
        let advice = if doc.is_automatic { "let that finish first" } else { &format!("skip {it}") };
        format!("{names} {is} being removed: {advice}")
    });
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
    let waits = if wide { describe_waits(step, max_names) } else { None };
    let waits = if doc.is_automatic { [None, None] } else { [waits, model_note] };
    api_note
        .into_iter()
        .chain(etcd_note)
        .chain(removal_note)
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
