//! Renders the result of `stuck`.

use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize, format_duration, pluralize, with_period,
};
use crate::document::script::Script;
use crate::document::statement::Statement;
use crate::document::stuck::RemainingPod;
use crate::document::stuck::{DrainerTimeout, FailedNode, HeldNode, HeldState, StuckNodes};
use crate::render::accepted::accepted_reminder;
use crate::render::answer::Answer;
use crate::render::node_failure::emergency_blocks;
use crate::render::page::{Block, CURE_HEADING, Headline, Page, Prose, Report};
use crate::render::plans::{self, command_block};
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, EMPTY_CELL, Table};

impl DrainerTimeout {
    /// Describes what the drainer does at its timeout and when, as a note in the table.
    fn describe(&self, node: &HeldNode) -> String {
        let when = match self.seconds {
            Some(seconds) => format!("in {}", format_duration(seconds)),
            None => format!("at {}", self.at),
        };
        let action = match self.then {
            "deletes-pods" => "deletes them anyway",
            "leaves-out" => "leaves the node out",
            _ => "fails",
        };
        format!("{} {action} {when}", node.who.as_deref().unwrap_or("it"))
    }
}

impl Report for StuckNodes {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Nodes being drained");
        page.add_section("", [headline(self, wide).into()]);
        page.add_section("Nodes", node_blocks(self, wide));
        for node in self.nodes.iter().filter(|node| node.state == HeldState::Stuck) {
            page.add_section(CURE_HEADING, plan_blocks(node, wide));
        }
        for node in &self.failed_nodes {
            page.add_section("Failed nodes", failed_node_blocks(node, wide));
        }
        page.add_section("Left by a drain", leftover_blocks(self));
        page.add_section("Forgotten", fix_blocks(self));
        if wide {
            page.add_findings(&self.findings, wide);
        }
        page.add_not_assessed(&self.not_assessed, wide);
        if !self.nodes.is_empty() {
            page.add_assumptions(&self.header.assumed, wide);
        }
        page
    }

    /// Returns the nodes, stuck ones first.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{}", node.node)).collect()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        Some(prometheus::stuck_metrics(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn nodes_in_state(doc: &StuckNodes, state: HeldState) -> Vec<String> {
    let nodes = doc.nodes.iter().filter(|node| node.state == state);
    nodes.map(|node| node.node.clone()).collect()
}

fn headline(doc: &StuckNodes, wide: bool) -> Headline {
    let (stuck, forgotten) =
        (nodes_in_state(doc, HeldState::Stuck), nodes_in_state(doc, HeldState::Forgotten));
    let (unknown, broken) =
        (nodes_in_state(doc, HeldState::Unknown), nodes_in_state(doc, HeldState::BrokenOff));
    let reason = doc.findings.iter().find(|finding| {
        finding.node.as_ref() == stuck.first() && finding.code != Code::ChangesLeft
    });
    let mut sentences = Vec::new();
    match (stuck.as_slice(), reason) {
        ([], _) => {}
        ([only], Some(reason)) => {
            let is = if reason.certainty == Certainty::Certain { "is" } else { "may be" };
            sentences.push(format!("{only} {is} stuck"));
        }
        _ => sentences.push(format!(
            "{} are stuck: {}",
            pluralize(stuck.len(), "node"),
            abbreviated_list(&stuck, MAX_LISTED_NAMES)
        )),
    }
    let left = doc
        .findings
        .iter()
        .find(|finding| finding.code == Code::ChangesLeft && finding.affects_verdict());
    sentences.extend(left.map(|finding| capitalize(&finding.message)));
    let can_finish = doc
        .header
        .provided
        .as_ref()
        .filter(|provided| provided.outcome == Some(DrainOutcome::Finishes));
    match can_finish {
        Some(provided) => {
            let can = format!("can be drained, provided that {}", provided.describe_conditions());
            push_node_sentence(&mut sentences, &unknown, &can, &can);
        }
        None => push_node_sentence(&mut sentences, &unknown, "may be stuck", "may be stuck"),
    }
    push_node_sentence(
        &mut sentences,
        &forgotten,
        "is drained and still cordoned",
        "are drained and still cordoned",
    );
    push_node_sentence(
        &mut sentences,
        &broken,
        "is cordoned, but no pod leaves it",
        "are cordoned, but no pod leaves them",
    );
    let failed = Vec::from_iter(doc.failed_nodes.iter().map(|node| node.node.clone()));
    push_node_sentence(
        &mut sentences,
        &failed,
        "does not respond, and has pods to replace",
        "do not respond, and have pods to replace",
    );
    let mut down = doc
        .findings
        .iter()
        .filter(|finding| finding.code == Code::ReplicasNotReady && !finding.accepted);
    if let Some(first) = down.next() {
        sentences.push(first.message.clone());
        let others = Vec::from_iter(down.map(|finding| finding.object.name.clone()));
        push_node_sentence(&mut sentences, &others, "is down, too", "are down, too");
    }
    if sentences.is_empty() && doc.nodes.is_empty() {
        push_node_sentence(
            &mut sentences,
            &doc.selected,
            "is not being drained",
            "are not being drained",
        );
    } else if sentences.is_empty() {
        push_node_sentence(&mut sentences, &doc.selected, "is not stuck", "are not stuck");
    }
    if sentences.is_empty() {
        sentences.push(match doc.nodes.len() {
            0 => "No node is cordoned, or being drained or deleted".to_owned(),
            1 => "No drain is stuck. One is in progress".to_owned(),
            several => format!("No drain is stuck. {several} are in progress"),
        });
    }

    // Its subjects are nodes, in the order of their states, so it has no risks.
    let answer = Answer::new(&doc.header, &doc.findings, &[]);
    let mut headline = answer.open_with(sentences.join(". "), wide);
    let reason = reason.filter(|_| !stuck.is_empty());
    headline.code =
        reason.or_else(|| Finding::most_severe(&doc.findings)).map(|finding| finding.code);
    if let (Some(reason), [first, others @ ..]) = (reason, sentences.as_slice()) {
        let place = if stuck.len() > 1 { format!("on {}, ", stuck[0]) } else { String::new() };
        headline.statement = Statement::new(first).because(format!("{place}{}", reason.message));
        headline.statement.others = (!others.is_empty()).then(|| ("Also", others.join(". ")));
    }
    headline.with_to_do(accepted_reminder(&doc.findings).or(to_do_text(doc)))
}

/// Appends a sentence about the nodes, with the singular or plural form of its predicate. Appends
/// nothing if there is no node.
fn push_node_sentence(sentences: &mut Vec<String>, nodes: &[String], one: &str, many: &str) {
    match nodes {
        [] => {}
        [only] => sentences.push(format!("{only} {one}")),
        several => {
            sentences.push(format!("{} {many}", abbreviated_list(several, MAX_LISTED_NAMES)))
        }
    }
}

fn to_do_text(doc: &StuckNodes) -> Option<String> {
    let stuck = || doc.nodes.iter().filter(|node| node.state == HeldState::Stuck);
    if let Some(node) =
        stuck().find(|held| doc.failed_nodes.iter().any(|failed| failed.node == held.node))
    {
        return Some(format!(
            "restart {}, or make sure that it is off and release its pods (commands below).",
            node.node
        ));
    }
    if stuck().any(|node| !node.ways.is_empty()) {
        let first = plans::repair_prefix(&doc.findings).unwrap_or_default();
        return Some(format!("{first}run the commands below. The drain then continues."));
    }
    // A workload that is down follows from the state of a node, so that comes first.
    let open = doc.findings.iter().filter(|finding| finding.severity > Severity::Info);
    let open = open.min_by_key(|finding| {
        (finding.code == Code::ReplicasNotReady, finding.code == Code::NodeForgotten)
    });
    if let Some(finding) = open {
        return Some(finding.remedy.sentence_above_command());
    }
    let broken = nodes_in_state(doc, HeldState::BrokenOff);
    let node = broken.first()?;
    Some(format!("drain {node} once more, or uncordon it: nothing holds its pods."))
}

/// Number of nodes above which the table shows only those that need attention.
const MAX_SHOWN_NODES: usize = 10;

fn node_blocks(doc: &StuckNodes, wide: bool) -> Vec<Block> {
    let mut table = Table::new(&["NODE", "STATE", "SINCE", "BY", "PODS LEFT"], 3);
    let all = wide || doc.nodes.len() <= MAX_SHOWN_NODES;
    let shown = |node: &&HeldNode| all || node.state <= HeldState::Forgotten;
    for node in doc.nodes.iter().filter(shown) {
        let tint = match node.state {
            HeldState::Stuck => Some(Tint::Bad),
            HeldState::Unknown => Some(Tint::Unknown),
            HeldState::Forgotten | HeldState::BrokenOff => Some(Tint::Risk),
            HeldState::Draining | HeldState::Drained => None,
        };
        let left = match node.left.iter().filter(|pod| pod.why.is_some()).count() {
            0 => node.left.len().to_string(),
            // It is not known whether these pods are stuck, so show only the total.
            _ if node.state == HeldState::Unknown => node.left.len().to_string(),
            stuck => format!("{}, {stuck} of them stuck", node.left.len()),
        };
        let cells = vec![
            Cell::new(&node.node),
            Cell::new(node.state.as_str()).tinted(tint),
            Cell::new(held_for(node)),
            Cell::new(node.who.as_deref().unwrap_or("?")),
            Cell::new(if node.left.is_empty() { EMPTY_CELL } else { &left }),
        ];
        // Pods that remain for the same reason share one line.
        let mut reasons: Vec<(&RemainingPod, Vec<String>)> = Vec::new();
        for pod in node.left.iter().filter(|it| it.why.is_some()) {
            let name = format!("{} ({})", pod.pod, pod.namespace);
            let is_alike = |other: &RemainingPod| {
                other.why == pod.why
                    || !wide && pod.own_code.is_some() && pod.own_code == other.own_code
            };
            match reasons.iter_mut().find(|(first, _)| is_alike(first)) {
                Some((_, pods)) => pods.push(name),
                None => reasons.push((pod, vec![name])),
            }
        }
        let below = reasons.into_iter().map(|(first, pods)| {
            let why = first.why.as_deref().unwrap_or_default();
            // A finding about a pod names that pod.
            match (first.own_code, &pods[1..]) {
                (None, _) => format!("{}: {why}", abbreviated_list(&pods, MAX_LISTED_NAMES)),
                (Some(_), []) => why.to_owned(),
                (Some(_), others) => {
                    format!("{why}. Also: {}", abbreviated_list(others, MAX_LISTED_NAMES))
                }
            }
        });
        let ends = node.gives_up.as_ref().map(|end| end.describe(node));
        table.push(cells, below.chain(ends).collect());
    }
    let left = doc.nodes.len() - doc.nodes.iter().filter(shown).count();
    let mut blocks = vec![table.into()];
    if left > 0 {
        let text = format!("{} more: -o wide lists each.", pluralize(left, "node"));
        blocks.push(Prose::text(text).into());
    }
    blocks
}

/// Returns how long the node has been held, or the start time if the snapshot has no timestamp.
fn held_for(node: &HeldNode) -> String {
    match (&node.since, node.seconds) {
        (_, Some(seconds)) => format_duration(seconds),
        (Some(time), None) => time.clone(),
        (None, None) => "?".to_owned(),
    }
}

/// Lists what waits for a failed node, and the commands that release it.
fn failed_node_blocks(node: &FailedNode, wide: bool) -> Vec<Block> {
    let shown = if wide { node.waiting.len() } else { node.waiting.len().min(MAX_SHOWN_NODES) };
    let mut table = Table::new(&["NODE", "POD", "WHY"], 2);
    for pod in &node.waiting[..shown] {
        let name = Cell::new(format!("{}/{}", pod.namespace, pod.pod));
        let name = name.tinted(pod.needs_action.then_some(Tint::Bad));
        table.push(vec![Cell::new(&node.node), name, Cell::new(&pod.why)], Vec::new());
    }
    let mut blocks = vec![table.into()];
    if shown < node.waiting.len() {
        let more = pluralize(node.waiting.len() - shown, "pod");
        blocks.push(Prose::text(format!("{more} more: -o wide lists each.")).into());
    }
    blocks.extend(emergency_blocks("To release them", &node.emergency_steps, &node.after_repair));
    blocks
}

fn plan_blocks(node: &HeldNode, wide: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    let shown = if wide { node.ways.len() } else { 1 };
    for plan in node.ways.iter().take(shown) {
        blocks.push(
            Prose::text(format!(
                "With these commands for {}, {}",
                node.node,
                plans::describe_result(plan)
            ))
            .into(),
        );
        blocks.extend(plans::chain_commands(&plan.before, None));
        blocks.extend(plans::restart_note(plan));
        if node.by.is_none_or(|by| by == "kubectl") {
            blocks.push(Prose::text("If kubectl drain does not run any more:").into());
            blocks.push(command_block(&plan.drain_command));
        }
        blocks.extend(plans::cleanup_blocks(&plan.after));
    }
    if node.ways.is_empty() && !node.no_way_out.is_empty() {
        let reasons = Vec::from_iter(node.no_way_out.iter().map(NoFixReason::to_string)).join("; ");
        blocks.push(
            Prose::labelled(format!("No plan for {}", node.node), with_period(&reasons)).into(),
        );
    }
    blocks
}

/// Lists what unfinished drains have left, with the commands that undo it.
fn leftover_blocks(doc: &StuckNodes) -> Vec<Block> {
    let mut blocks = Vec::new();
    for finding in doc.findings.iter().filter(|finding| finding.code == Code::ChangesLeft) {
        let node = &finding.object.name;
        blocks.push(Prose::text(format!("Left by a drain of {node}:")).into());
        blocks.extend(finding.evidence.iter().map(|change| Prose::text(change).indented(1).into()));
        if let Some(command) = &finding.remedy.command {
            blocks.push(Prose::text(format!("{}:", capitalize(&finding.remedy.text))).into());
            blocks.push(command_block(command.to_string()));
        }
    }
    blocks
}

/// Returns the remedies for nodes without a plan. All forgotten nodes share one command.
fn fix_blocks(doc: &StuckNodes) -> Vec<Block> {
    let has_no_plan = |finding: &&Finding| {
        let mut nodes = doc.nodes.iter().filter(|node| !node.ways.is_empty());
        !nodes.any(|node| Some(&node.node) == finding.node.as_ref())
    };
    let open = doc
        .findings
        .iter()
        .filter(|finding| !finding.accepted && finding.code != Code::ChangesLeft);
    let (forgotten, others): (Vec<&Finding>, Vec<&Finding>) =
        open.filter(has_no_plan).partition(|finding| finding.code == Code::NodeForgotten);
    let mut blocks = Vec::new();
    for finding in others {
        let (Some(line), Some(node)) = (&finding.remedy.command, &finding.node) else { continue };
        blocks.push(Prose::text(format!("{node}: {}:", finding.remedy.text)).into());
        blocks.push(command_block(line.to_string()));
    }
    if !forgotten.is_empty() {
        blocks.push(Prose::text("If the work is over:").into());
        let uncordons = Script::merge(forgotten.iter().flat_map(|finding| &finding.remedy.command));
        blocks.extend(uncordons.iter().map(|script| command_block(script.to_string())));
    }
    blocks
}
