//! Renders the result of `drain-plan`.

use std::collections::BTreeMap;

use crate::document::codes::Code;
use crate::document::downtime;
use crate::document::drain_plan::{Baseline, BlockedNode, DrainPlan, PlanStep};
use crate::document::finding::{Finding, Helps, ObjectRef, Remedy, Verdict};
use crate::document::plan::Way;
use crate::document::run::OtherDrainer;
use crate::document::words::{
    NAMED, agreeing, counted, counts, sentence, sentences, some_in_words, some_of,
};
use crate::render::accepted::word;
use crate::render::page::{self, Block, Headline, Page, Prose, RESULT, Report, TO_DO};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{each, ways};

/// Maximum number of "Not together" node groups shown without `-o wide`.
const APART: usize = 5;

impl Report for DrainPlan {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Drain plan");
        let headline = headline(self);
        let said = headline.text.clone();
        page.picture = wide.then(|| super::pictures::steps::picture(self)).flatten();
        page.section("", [headline.into()]);
        page.section("Steps", [steps(self, wide).into()]);
        let tasks = self.steps.iter().flat_map(|step| {
            let notes: String = notes(self, step, step.wait_for.len())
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
        page.section("To tick", [Block::Ticket(tasks.collect())]);
        page.section("Blocked", [blocked(&self.blocked).into()]);
        page.section("Fixes", fixes(&self.blocked));
        for node in &self.blocked {
            page.section(
                "",
                node.ways.first().map(|way| way_out(&node.node, way)).unwrap_or_default(),
            );
        }
        let shown = if wide { self.never_together.len() } else { APART };
        let more = self.never_together.len().saturating_sub(shown);
        let more = (more > 0).then(|| format!("{more} more groups: -o wide shows each."));
        let apart = self.never_together.iter().take(shown).map(|apart| {
            let nodes = if wide { apart.nodes.join(" ") } else { some_of(&apart.nodes, 2 * NAMED) };
            Block::from(Prose::labelled("Not together", format!("{nodes}: {}", apart.why)))
        });
        let more = more.map(|more| Prose::labelled("Not together", more).into());
        page.section("Not together", apart.chain(more));
        let bad = |finding: &&Finding| {
            wide || !self.blocked.iter().any(|node| {
                node.object.as_ref() == Some(&finding.object)
                    || finding.node.as_ref() == Some(&node.node)
            })
        };
        let mut findings = Vec::from_iter(self.findings.iter().filter(bad).cloned());
        // Each step already ends with an uncordon, so show the alternative remedy instead.
        for remedy in findings.iter_mut().map(|finding| &mut finding.remedy) {
            if remedy.helps == Helps::After
                && remedy.command.is_some()
                && let Some(instead) = remedy.instead.take()
            {
                *remedy = Remedy::new(instead);
            }
        }
        page.findings(&findings, &said, wide);
        let unread =
            Finding::deciding(&self.findings).filter(|worst| worst.code == Code::NotAssessed);
        if let Some(unread) = unread.filter(|_| !wide && self.blocked.is_empty()) {
            page.fix_on_top(&unread.remedy);
        }
        page.not_assessed(&self.not_assessed);
        page.assumed(&self.header.assumed);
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

/// Returns the commands of a step: up to the drain, and after the work.
fn step_commands(step: &PlanStep) -> Vec<Block> {
    let (mut blocks, after) = match &step.plan {
        Some(plan) => (
            ways::chained(&plan.before, Some(&plan.drain_command)),
            Vec::from_iter(plan.after.iter().map(|command| ways::command(command.to_string()))),
        ),
        None => {
            let mut commands = step.commands.iter().map(ways::command);
            (Vec::from_iter(commands.next()), commands.collect())
        }
    };
    // The uncordon must not be copied together with the drain.
    blocks.push(Prose::text("After the work:").into());
    blocks.extend(after);
    blocks.extend(step.waits.iter().map(ways::command));
    blocks
}

/// Describes the plan of a step, and the outages that remain with it.
fn preparation(plan: &Way) -> String {
    let steps = plan.steps.split_last().map_or(&[][..], |(_, steps)| steps).join(", and ");
    let down = Vec::from_iter(plan.downtime.iter().map(|down| down.name.clone()));
    match down.as_slice() {
        [] => format!("first {steps}. Then no workload goes down"),
        names => format!("first {steps}. Still down then: {}", some_in_words(names, NAMED)),
    }
}

fn blocked(nodes: &[BlockedNode]) -> Table {
    let mut table = Table::new(&["BLOCKED", "WHY"], 1);
    for (place, node) in nodes.iter().enumerate() {
        let (name, earlier) = (Cell::new(&node.node).tinted(Some(Tint::Bad)), &nodes[..place]);
        if let Some(same) =
            earlier.iter().find(|other| other.why == node.why && other.blocked_like(node))
        {
            table.push(vec![name, Cell::new(format!("the same as {}", same.node))], Vec::new());
            continue;
        }
        let mut notes =
            Vec::from_iter(node.others.values().take(NAMED).map(|why| format!("also: {why}")));
        // The first node's fix is already in the headline.
        if place > 0 && earlier.iter().all(|other| other.remedy != node.remedy) {
            let result = node.ways.first().map(|way| format!(" {RESULT}: {}", ways::result(way)));
            notes.push(format!("fix: {}{}", node.remedy.to_do(), result.unwrap_or_default()));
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
fn fixes(nodes: &[BlockedNode]) -> Vec<Block> {
    let mut commands: BTreeMap<&String, Vec<String>> = BTreeMap::new();
    for node in nodes {
        if let Some(command) = &node.remedy.command {
            commands.entry(command).or_default().push(node.node.clone());
        }
    }
    let mut blocks = Vec::from_iter(commands.into_iter().map(|(command, nodes)| Block::Command {
        label: format!("For {}", some_of(&nodes, NAMED)),
        command: command.clone(),
    }));
    if !blocks.is_empty() && nodes.iter().any(|node| !node.ways.is_empty()) {
        let more = "That may not be enough. `drain-preflight NODE` looks for all commands, and those that undo them.";
        blocks.push(Prose::text(more).into());
    }
    blocks
}

fn way_out(node: &str, way: &Way) -> Vec<Block> {
    let mut blocks = vec![Prose::text(format!("To drain {node}:")).into()];

    blocks.extend(ways::chained(&way.before, Some(&way.drain_command)));
    blocks.extend(ways::afterwards(&way.after));
    blocks.extend(ways::overlap(way));
    blocks.extend(ways::permanent(way));
    blocks
}

fn headline(doc: &DrainPlan) -> Headline {
    let planned: usize = doc.steps.iter().map(|step| step.nodes.len()).sum();
    let all = planned + doc.blocked.len();
    let blocked: Vec<String> = doc.blocked.iter().map(|node| node.node.clone()).collect();
    let steps = counted(doc.steps.len(), "step");
    let drain = agreeing(planned, "drains", "drain");
    let mut said = vec![match blocked.as_slice() {
        [] => format!("{} {drain} in {steps}", counted(all, "node")),
        _ if planned == 0 => "No node can be drained now".to_owned(),
        some => format!(
            "{} cannot be drained now. {planned} of {all} nodes {drain} in {steps}",
            some_in_words(some, NAMED)
        ),
    }];
    // These totals must match the table's columns.
    let evictions: usize = doc.steps.iter().map(|step| step.evictions).sum();
    let leaders: usize = doc.steps.iter().map(|step| step.leaders.len()).sum();
    let loads: usize = doc.steps.iter().map(|step| step.model_loads).sum();
    let totals =
        counts(&[(evictions, "eviction"), (leaders, "leader change"), (loads, "model load")]);
    said[0].extend(totals.map(|totals| format!(", with {totals}")));
    let worst = Finding::deciding(&doc.findings).filter(|_| blocked.is_empty());
    said.extend(match &doc.header.provided {
        Some(provided) => Some(format!("This holds {}", provided.clause())),
        None => worst.map(|worst| format!("But {}", worst.message)),
    });
    let result = doc.blocked.first().and_then(|node| node.ways.first()).map(ways::result);
    let unread = doc.findings.iter().find(|finding| finding.code == Code::NotAssessed);
    let todo = match doc.blocked.first() {
        Some(node) => node.remedy.to_do(),
        None if doc.steps.iter().any(|step| step.verdict == Verdict::Unsafe) => {
            "fix the unsafe steps first (below). The script from -o sh stops before them".to_owned()
        }
        None if doc.verdict == Verdict::Unknown => unread.map_or_else(
            || "see what was not checked".to_owned(),
            |finding| finding.remedy.to_do(),
        ),
        None => "follow the steps below, and wait after each until the evicted pods are Ready. \
            -o sh prints a script that does that"
            .to_owned(),
    };
    Headline {
        verdict: doc.verdict,
        accepted: crate::document::accepted::accepted(&doc.findings).next().is_some(),
        text: sentences(&said),
        notes: other_outages(doc)
            .into_iter()
            .chain([Prose::labelled(TO_DO, sentence(&todo))])
            .chain(result.map(|result| Prose::labelled(RESULT, result)))
            .chain(window(doc))
            .chain(page::origin(&doc.header, false).map(Prose::text))
            .chain(OtherDrainer::notes(&doc.other_drainers))
            .collect(),
    }
}

/// Says how long the plan takes.
fn window(doc: &DrainPlan) -> Option<Prose> {
    let estimate = doc.estimate.filter(|estimate| estimate.seconds.most > 0)?;
    let unknown = match estimate.unknown_pods {
        0 => String::new(),
        pods => {
            format!(" The start time of {} is unknown, and may add to that.", counted(pods, "pod"))
        }
    };
    let text = format!("{}, plus your work on the nodes.{unknown}", estimate.seconds.about());
    Some(Prose::labelled("Time", text))
}

fn time(step: &PlanStep) -> String {
    let estimate = step.estimate.filter(|estimate| estimate.seconds.most > 0);
    estimate.map_or_else(|| "-".to_owned(), |estimate| estimate.seconds.short())
}

/// Names the worst outage that the headline leaves out, and counts the rest.
fn other_outages(doc: &DrainPlan) -> Option<Prose> {
    let first = Finding::deciding(&doc.findings).filter(|_| doc.blocked.is_empty());
    let told = first.filter(|finding| finding.code != Code::LocalData).map(|it| &it.object);
    let known = doc.steps.iter().filter(|step| step.verdict != Verdict::Unknown);
    let untold =
        known.flat_map(|step| &step.down).filter(|down| told.is_none_or(|it| !down.is_of(it)));
    let clauses = downtime::worst_and_count(untold);
    (!clauses.is_empty()).then(|| Prose::labelled("Also", sentences(&clauses)))
}

fn steps(doc: &DrainPlan, wide: bool) -> Table {
    let mut table = Table::new(
        &["STEP", "NODES", "VERDICT", "EVICTED", "PENDING", "LEADERS", "TIME", "DOWN"],
        5,
    );
    for step in &doc.steps {
        table.push(
            vec![
                Cell::new(step.number.to_string()),
                Cell::new(step.nodes.join(" ")),
                Cell::new(word(step.verdict, step.accepted))
                    .tinted(Some(Tint::of(step.verdict, step.accepted))),
                Cell::new(step.evictions.to_string()),
                Cell::new(step.pending_pods.to_string()),
                Cell::new(step.leaders.len().to_string()),
                Cell::new(time(step)),
                Cell::new(match each::down(&step.down, wide) {
                    none if none.is_empty() || step.verdict == Verdict::Unknown => "-".to_owned(),
                    names => names,
                }),
            ],
            notes(doc, step, NAMED),
        );
    }
    table
}

/// Returns the notes shown below a step. Each note lists at most `named` names.
fn notes(doc: &DrainPlan, step: &PlanStep, named: usize) -> Vec<String> {
    let those = |is: &dyn Fn(&Baseline) -> bool| -> Vec<String> {
        let is_one =
            |node: &&String| doc.baseline.iter().any(|known| is(known) && known.node == **node);
        step.nodes.iter().filter(is_one).cloned().collect()
    };
    let cordoned = those(&|known| known.cordoned);
    let silent = those(&|known| known.silent);
    let away = step
        .api_away
        .then(|| format!("the API is down while {} restarts", step.nodes.join(" or ")));
    let before = (!cordoned.is_empty()).then(|| {
        let names = some_of(&cordoned, named);
        format!(
            "{names} was already cordoned: find out why. After its uncordon, wait for pods \
            that were Pending"
        )
    });
    let down = (!silent.is_empty())
        .then(|| format!("{} is not Ready: find out why first", some_of(&silent, named)));
    let loaded = (!step.models.is_empty()).then(|| {
        let models = some_of(&step.models, named);
        format!("then wait until GPUStack says that {models} is running again: Ready is too early")
    });
    let etcd =
        step.asks_members.then(|| "first check that the other etcd members are up".to_owned());
    away.into_iter()
        .chain(etcd)
        .chain(before)
        .chain(down)
        .chain(step.plan.as_ref().map(preparation))
        .chain(waits(step, named))
        .chain(loaded)
        .collect()
}

/// Describes the workloads that must be Ready before the next step.
fn waits(step: &PlanStep, named: usize) -> Option<String> {
    let workloads: Vec<String> = step
        .wait_for
        .iter()
        .map(|back| format!("{} ({} Ready)", back.object.name, back.ready))
        .collect();
    (!workloads.is_empty()).then(|| format!("then wait for {}", some_of(&workloads, named)))
}
