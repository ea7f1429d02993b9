//! Renders the result of `stuck`.

use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize, format_duration, pluralize, with_period,
};
use crate::document::script::Script;
use crate::document::stuck::RemainingPod;
use crate::document::stuck::{DrainerTimeout, FailedNode, HeldNode, HeldState, StuckNodes};
use crate::render::node_failure::emergency_blocks;
use crate::render::page::{Block, CURE_HEADING, Page, Prose, RISKS_HEADING, Report};
use crate::render::plans::{self, command_block};
use crate::render::prometheus::{self, Gauge};
use crate::render::stuck_risks;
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
        let (headline, risks) = stuck_risks::describe(self, wide);
        page.add_section("", [headline.into()]);
        page.add_section("Nodes", node_blocks(self, wide));
        for risk in risks {
            page.add_section(RISKS_HEADING, [risk]);
        }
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
