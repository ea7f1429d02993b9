//! States the risks of `stuck`. Their subjects are nodes, so they are grouped by the state of a node.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::blocks;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, capitalize_clause, pluralize,
    singular_or_plural,
};
use crate::document::plan;
use crate::document::statement::Statement;
use crate::document::stuck::{HeldNode, HeldState, StuckNodes};
use crate::render::options::PageOptions;
use crate::render::page::{RiskBlock, Size};
use crate::render::steps::Fixes;

struct NodeRisk<'a> {
    statement: Statement,
    /// The finding that gives it a severity and a code. Without one, it is a note.
    finding: Option<&'a Finding>,
    to_do: Option<String>,
}

impl<'a> NodeRisk<'a> {
    fn new(effect: String, finding: Option<&'a Finding>) -> Self {
        let to_do = finding.map(|finding| finding.remedy.text.clone());
        Self { statement: Statement::new(effect), finding, to_do }
    }

    fn severity(&self) -> Severity {
        self.finding
            .filter(|finding| finding.affects_verdict())
            .map_or(Severity::Info, |finding| finding.severity)
    }

    fn into_block(self) -> RiskBlock {
        let mut block = RiskBlock::new(self.severity(), &self.statement);
        if self.finding.is_some_and(|finding| finding.accepted) {
            (block.label, block.size) = ("accepted", Size::Line);
        }
        let block = RiskBlock { code: self.finding.map(|finding| finding.code), ..block };
        block.with_to_do(self.to_do.as_deref().unwrap_or_default())
    }
}

/// Returns the summary if there is no risk, and a block for each risk.
pub(super) fn describe(
    doc: &StuckNodes,
    options: &PageOptions,
) -> (Option<String>, Vec<RiskBlock>) {
    let mut risks = stuck_drains(doc);
    let running = doc.maintenances.iter().filter(|run| run.running);
    risks.extend(running.map(|run| {
        NodeRisk::new(format!("A maintenance is running. It is {}", run.position), None)
    }));
    risks.extend([leftovers(doc), unchecked_drains(doc), failed_nodes(doc)].into_iter().flatten());
    risks.extend(forgotten_nodes(doc));
    risks.extend([abandoned_drains(doc), outages(doc)].into_iter().flatten());
    risks.sort_by_key(|risk| Reverse(risk.severity()));

    let summary = risks.is_empty().then(|| describe_no_risk(doc));
    let mut blocks: Vec<RiskBlock> = risks.into_iter().map(NodeRisk::into_block).collect();
    let findings = if options.wide { &doc.findings[..] } else { &[] };
    for finding in findings {
        match blocks.iter_mut().find(|block| block.code == Some(finding.code)) {
            Some(block) => block.findings.push(blocks::evidence(finding, options)),
            // The steps of the page have its commands.
            None => blocks.push(RiskBlock {
                fix: Vec::new(),
                ..blocks::finding_block(finding, &mut Fixes::new(options), options)
            }),
        }
    }
    (summary, blocks)
}

fn describe_no_risk(doc: &StuckNodes) -> String {
    let selected = if doc.nodes.is_empty() {
        about_nodes(&doc.selected, "is not being drained", "are not being drained")
    } else {
        about_nodes(&doc.selected, "is not stuck", "are not stuck")
    };
    selected.unwrap_or_else(|| match doc.nodes.len() {
        0 => "No node is cordoned, or being drained or deleted".to_owned(),
        1 => "No drain is stuck. One is in progress".to_owned(),
        several => format!("No drain is stuck. {several} are in progress"),
    })
}

/// Returns one risk for each code that blocks a drain.
fn stuck_drains(doc: &StuckNodes) -> Vec<NodeRisk<'_>> {
    let mut groups: Vec<(Option<&Finding>, &HeldNode, Vec<String>)> = Vec::new();
    let key = |reason: Option<&Finding>| {
        reason.map(|finding| (finding.code, finding.certainty, finding.accepted))
    };
    for node in doc.nodes.iter().filter(|node| node.state == HeldState::Stuck) {
        let reason = doc.findings.iter().find(|finding| {
            finding.node.as_ref() == Some(&node.node) && finding.code != Code::ChangesLeft
        });
        match groups.iter_mut().find(|(other, ..)| key(*other) == key(reason)) {
            Some((.., names)) => names.push(node.node.clone()),
            None => groups.push((reason, node, vec![node.node.clone()])),
        }
    }
    groups
        .into_iter()
        .map(|(reason, first, names)| stuck_drain(doc, reason, first, &names))
        .collect()
}

fn stuck_drain<'a>(
    doc: &StuckNodes,
    reason: Option<&'a Finding>,
    first: &HeldNode,
    names: &[String],
) -> NodeRisk<'a> {
    let name = &first.node;
    let is_certain = reason.is_none_or(|finding| finding.certainty == Certainty::Certain);
    let verb = if is_certain { singular_or_plural(names.len(), "is", "are") } else { "may be" };
    let (effect, place) = if names.len() == 1 {
        (format!("{name} {verb} stuck"), String::new())
    } else {
        let list = abbreviated_list(names, MAX_LISTED_NAMES);
        (format!("{} {verb} stuck: {list}", pluralize(names.len(), "node")), format!("on {name}, "))
    };

    let mut risk = NodeRisk::new(effect, reason);
    risk.statement.why = reason.map(|finding| format!("{place}{}", finding.message));
    if doc.failed_nodes.iter().any(|failed| failed.node == *name) {
        risk.to_do =
            Some(format!("restart {name}, or make sure that it is off and release its pods"));
    } else if let Some(plan) = first.ways.first() {
        let broken = doc.findings.iter().find(|finding| finding.needs_repair_first());
        let repair = broken.map(|finding| finding.remedy.before_other_steps()).unwrap_or_default();
        let steps = plan.steps.split_last().map_or(&[][..], |(_, steps)| steps);
        let steps = if steps.is_empty() { plan::join_steps(plan) } else { steps.join(", and ") };
        risk.to_do = Some(format!("{repair}{steps}. The drain then continues"));
    }
    risk
}

fn leftovers(doc: &StuckNodes) -> Option<NodeRisk<'_>> {
    let finding = with_code(doc, Code::ChangesLeft).find(|finding| finding.affects_verdict())?;
    Some(NodeRisk::new(capitalize_clause(&finding.message), Some(finding)))
}

fn unchecked_drains(doc: &StuckNodes) -> Option<NodeRisk<'_>> {
    let predicate = match &doc.header.provided {
        Some(provided) if provided.outcome == Some(DrainOutcome::Finishes) => {
            format!("can be drained, provided that {}", provided.describe_conditions())
        }
        _ => "may be stuck".to_owned(),
    };
    let effect = about_nodes(&nodes_in_state(doc, HeldState::Unknown), &predicate, &predicate)?;
    Some(NodeRisk::new(effect, with_code(doc, Code::NotAssessed).next()))
}

/// Returns one risk for each drainer that has left nodes cordoned.
fn forgotten_nodes(doc: &StuckNodes) -> Vec<NodeRisk<'_>> {
    let mut by_controller: BTreeMap<Option<&str>, Vec<String>> = BTreeMap::new();
    for node in doc.nodes.iter().filter(|node| node.state == HeldState::Forgotten) {
        let controller = node.by.filter(|name| *name != "kubectl");
        by_controller.entry(controller).or_default().push(node.node.clone());
    }

    let risks = by_controller.values().filter_map(|nodes| {
        let effect =
            about_nodes(nodes, "is drained and still cordoned", "are drained and still cordoned")?;
        let finding = with_code(doc, Code::NodeForgotten)
            .find(|finding| nodes.contains(&finding.object.name));
        let mut risk = NodeRisk::new(effect, finding);
        risk.statement.why = finding.and_then(|finding| finding.statement.as_ref()?.why.clone());
        Some(risk)
    });
    risks.collect()
}

fn abandoned_drains(doc: &StuckNodes) -> Option<NodeRisk<'_>> {
    let nodes = nodes_in_state(doc, HeldState::BrokenOff);
    let effect = about_nodes(
        &nodes,
        "is cordoned, but no pod leaves it",
        "are cordoned, but no pod leaves them",
    )?;
    let to_do =
        Some(format!("drain {} once more, or uncordon it: nothing holds its pods.", nodes[0]));
    Some(NodeRisk { to_do, ..NodeRisk::new(effect, None) })
}

/// Reports the failed nodes whose drain is not already reported as stuck.
fn failed_nodes(doc: &StuckNodes) -> Option<NodeRisk<'_>> {
    let stuck = nodes_in_state(doc, HeldState::Stuck);
    let nodes: Vec<String> = doc
        .failed_nodes
        .iter()
        .map(|failed| failed.node.clone())
        .filter(|name| !stuck.contains(name))
        .collect();
    let effect = about_nodes(
        &nodes,
        "does not respond, and has pods to replace",
        "do not respond, and have pods to replace",
    )?;
    let finding = with_code(doc, Code::NodeNotResponding)
        .find(|finding| nodes.contains(&finding.object.name));
    let may_hang = !stuck.is_empty() || !nodes_in_state(doc, HeldState::Unknown).is_empty();
    let is_mild = finding.is_some_and(|finding| finding.severity < Severity::Unsafe);
    let effect =
        if is_mild && !may_hang { format!("No drain hangs, but {effect}") } else { effect };
    Some(NodeRisk::new(effect, finding))
}

fn outages(doc: &StuckNodes) -> Option<NodeRisk<'_>> {
    let mut down = with_code(doc, Code::ReplicasNotReady).filter(|finding| !finding.accepted);
    let first = down.next()?;
    let mut risk = NodeRisk::new(first.message.clone(), Some(first));
    let others: Vec<String> = down.map(|finding| finding.object.name.clone()).collect();
    if !others.is_empty() {
        let is = singular_or_plural(others.len(), "is", "are");
        let names = abbreviated_sentence_list(&others, MAX_LISTED_NAMES);
        risk.statement.effect.push_str(&format!(". {names} {is} down, too"));
    }
    Some(risk)
}

fn with_code(doc: &StuckNodes, code: Code) -> impl Iterator<Item = &Finding> {
    doc.findings.iter().filter(move |finding| finding.code == code)
}

fn nodes_in_state(doc: &StuckNodes, state: HeldState) -> Vec<String> {
    let nodes = doc.nodes.iter().filter(|node| node.state == state);
    nodes.map(|node| node.node.clone()).collect()
}

/// Builds a sentence with the singular or plural form of its predicate, if there is a node.
fn about_nodes(nodes: &[String], one: &str, many: &str) -> Option<String> {
    match nodes {
        [] => None,
        [only] => Some(format!("{only} {one}")),
        several => Some(format!("{} {many}", abbreviated_list(several, MAX_LISTED_NAMES))),
    }
}
