//! Renders the result of `stuck`.

use crate::document::codes::Code;
use crate::document::cure_step::CureStep;
use crate::document::finding::Finding;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize, format_duration, pluralize,
};
use crate::document::script::Script;
use crate::document::stuck::{
    DrainerTimeout, FailedNode, HeldNode, HeldState, RemainingPod, StuckNodes,
};
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, Step};
use crate::render::plans::{self};
use crate::render::prometheus::{self, Gauge};
use crate::render::steps::{command_steps, release_steps};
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
    fn page(&self, options: &PageOptions) -> Page {
        // The assumptions are about the drains.
        let mut header = self.header.clone();
        header.assumed.retain(|assumed| assumed.is_given() || !self.nodes.is_empty());
        let answer = Answer::new(&header, &self.findings, &[], &self.not_assessed, options);
        let (summary, risks) = stuck_risks::describe(self, options);

        let mut tables = vec![node_listing(self, options.wide)];
        let stuck = self.nodes.iter().filter(|node| node.state == HeldState::Stuck);
        let mut steps: Vec<Step> =
            stuck.clone().flat_map(|node| plan_steps(node, options.wide)).collect();
        if !self.failed_nodes.is_empty() {
            tables.push(Listing::new(
                "Failed nodes",
                waiting_table(&self.failed_nodes, options.wide),
            ));
        }
        steps.extend(release_steps(&self.failed_nodes, options.wide));
        steps.extend(remedy_steps(self));

        let hints = stuck
            .filter(|node| node.ways.is_empty())
            .flat_map(|node| plans::explain_no_plan(&node.no_way_out, false, options.wide));
        Page {
            title: "Nodes being drained".to_owned(),
            label: answer.label(),
            summary: answer.summary(summary),
            risks,
            tables,
            steps,
            footer: answer.footer(hints),
            ..Page::default()
        }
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

fn node_listing(doc: &StuckNodes, wide: bool) -> Listing {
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
    let more = (left > 0).then(|| format!("-o wide has {}", pluralize(left, "more node")));
    Listing::new("Nodes", table).with_legend(more)
}

/// Returns how long the node has been held, or the start time if the snapshot has no timestamp.
fn held_for(node: &HeldNode) -> String {
    match (&node.since, node.seconds) {
        (_, Some(seconds)) => format_duration(seconds),
        (Some(time), None) => time.clone(),
        (None, None) => "?".to_owned(),
    }
}

/// Lists the pods that wait for failed nodes, first those that need a person.
fn waiting_table(nodes: &[FailedNode], wide: bool) -> Table {
    let mut table = Table::new(&["NODE", "POD", "WHY"], 2).limited("pod", wide);
    let mut rows: Vec<_> =
        nodes.iter().flat_map(|node| node.waiting.iter().map(move |pod| (node, pod))).collect();
    rows.sort_by_key(|(_, pod)| !pod.needs_action);
    for (node, pod) in rows {
        let name = Cell::new(format!("{}/{}", pod.namespace, pod.pod));
        let name = name.tinted(pod.needs_action.then_some(Tint::Bad));
        table.push(vec![Cell::new(&node.node), name, Cell::new(&pod.why)], Vec::new());
    }
    table
}

fn plan_steps(node: &HeldNode, wide: bool) -> Vec<Step> {
    let mut steps = Vec::new();
    for plan in node.ways.iter().take(if wide { node.ways.len() } else { 1 }) {
        let heading = format!("To let the drain of {} continue", node.node);
        let mut own = plans::steps_with_result(heading, plan, None);
        let is_kubectl = node.by.is_none_or(|by| by == "kubectl");
        if is_kubectl && own[0].commands.is_empty() {
            own[0].heading = format!("Stop the drain of {}, and run it again", node.node);
            own[0].commands.push(plan.drain_command.clone());
        } else if is_kubectl {
            let heading = "If kubectl drain does not run any more";
            own.insert(1, Step::new(heading, [plan.drain_command.clone()]));
        }
        steps.extend(own);
    }
    steps
}

/// Returns the remedies that no plan has. All forgotten nodes share one command.
fn remedy_steps(doc: &StuckNodes) -> Vec<Step> {
    let has_plan =
        |node: &String| doc.nodes.iter().any(|own| own.node == *node && !own.ways.is_empty());
    let (mut steps, mut uncordons) = (Vec::new(), Vec::new());
    for finding in &doc.findings {
        let (text, step) = (&finding.remedy.text, CureStep::commands_of(&finding.remedy));
        if finding.code == Code::ChangesLeft {
            let node = &finding.object.name;
            // A stopped maintenance has its first steps in its block.
            let heading = if finding.is_present() {
                format!("To give up the maintenance at {node} instead, which deletes its progress")
            } else {
                format!("Changes were left by a drain of {node}. {}", capitalize(text))
            };
            let costs = finding.evidence.clone();
            steps.extend(command_steps(heading, &CureStep { costs, ..step }));
            continue;
        }
        let Some(script) = &step.script else { continue };
        match (finding.code, &finding.node) {
            _ if finding.accepted || finding.node.as_ref().is_some_and(has_plan) => {}
            (Code::NodeForgotten, _) => uncordons.push(script.clone()),
            (_, Some(node)) => steps.extend(command_steps(format!("For {node}, {text}"), &step)),
            (_, None) => {}
        }
    }
    if !uncordons.is_empty() {
        steps.push(Step::new(
            "If the work is over",
            Script::merge(&uncordons).iter().map(Script::to_string),
        ));
    }
    steps
}
