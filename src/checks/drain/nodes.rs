//! Node checks: `drain-refused`, `node-already-cordoned`, `another-node-cordoned` and failed
//! cordons.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators::{self, Recreation};
use crate::checks::{finding, graded, listed, object};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::words::some_in_words;
use crate::kubernetes::drain::{Filtered, Refusal};

use super::pods::pod_name;
use super::{Check, Context, models};

pub(super) const CHECKS: &[Check] = &[refused, cordoned, not_cordoned];

/// Reports nodes that kubectl refuses to drain because of its pod filters.
fn refused(context: &Context<'_>) -> Vec<Finding> {
    (0..context.trace.model.nodes.len()).flat_map(|turn| refused_node(context, turn)).collect()
}

/// Builds the findings for one refused node. Orphaned DaemonSet pods get a separate finding.
fn refused_node(context: &Context<'_>, turn: usize) -> Vec<Finding> {
    let trace = context.trace;
    let mut reasons: BTreeMap<Refusal, Vec<String>> = BTreeMap::new();
    let mut made_by_gpustack = false;
    for candidate in trace.model.candidates.iter().filter(|candidate| candidate.turn == turn) {
        if let Filtered::Refuse(reason) = candidate.filtered {
            reasons.entry(reason).or_default().push(pod_name(candidate));
            made_by_gpustack |= models::made_by_gpustack(candidate);
        }
    }
    let reached = trace.outcomes(|end| end.ended.len() > turn);
    let graded = graded(reached, Severity::Unsafe, Severity::AtRisk);
    let Some((severity, certainty)) = graded.filter(|_| !reasons.is_empty()) else {
        return Vec::new();
    };
    let node = trace.model.node_name(turn);
    let says = reasons.iter().map(|(reason, pods)| {
        let (one, several) = reason.clauses();
        format!("{} {}", some_in_words(pods, 2), if pods.len() == 1 { one } else { several })
    });
    let evidence =
        reasons.iter().map(|(reason, pods)| format!("{}: {}", reason.words(), pods.join(", ")));
    let who = if context.by.is_kubectl() { "kubectl" } else { "The drain" };
    let item = finding(
        Code::DrainRefused,
        severity,
        certainty,
        object("Node", "", node),
        format!("{}. {who} evicts nothing from {node}", says.collect::<Vec<_>>().join(". ")),
    )
    .on(node)
    .shown_by(evidence.collect())
    .so(format!("{} leaves {node} cordoned, with all its pods", context.by.name()))
    .fix(match made_by_gpustack {
        true => models::leave_alone(context, node),
        false => add_flags(context, turn, reasons.keys()),
    });
    let orphans = reasons.get(&Refusal::OrphanedDaemonSet).map(|pods| Finding {
        code: Code::OrphanedDaemonSetPod,
        message: format!(
            "the DaemonSet of {} no longer exists, so kubectl removes {} only with --force",
            listed(pods),
            if pods.len() == 1 { "it" } else { "them" }
        ),
        ..item.clone()
    });
    orphans.into_iter().chain([item]).collect()
}

/// Advises the flags that let the drain proceed, and names the pods that would be lost.
fn add_flags<'r>(
    context: &Context<'_>,
    turn: usize,
    reasons: impl Iterator<Item = &'r Refusal>,
) -> Remedy {
    let flags: BTreeSet<&str> = reasons.map(|reason| reason.flag()).collect();
    let flags = Vec::from_iter(flags).join(" ");
    let add = match context.by.is_kubectl() {
        true => format!("add {flags}"),
        false => format!("configure {} to drain with {flags}", context.by.title),
    };
    let lost = match lost_for_good(context, turn).as_slice() {
        [] => String::new(),
        lost => format!(". Nothing recreates {}", listed(lost)),
    };
    Remedy::new(match super::operators::needs_no_controller(context, turn) {
        Some(why) => format!("{add}: {why}"),
        None => format!("{add} if you can lose these pods{lost}"),
    })
}

/// Returns the unmanaged pods that no known operator recreates.
fn lost_for_good(context: &Context<'_>, turn: usize) -> Vec<String> {
    let unmanaged = context.trace.model.candidates.iter().filter(|candidate| {
        candidate.turn == turn && candidate.filtered == Filtered::Refuse(Refusal::Unmanaged)
    });
    let lost = unmanaged.filter(|candidate| {
        let info = operators::of_pod(context.snapshot, candidate.pod);
        info.is_none_or(|info| info.recreation() == Recreation::Never)
    });
    lost.map(|candidate| pod_name(candidate)).collect()
}

/// Reports nodes that were cordoned before the drain.
fn cordoned(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut found = Vec::new();
    for index in trace.model.placement.cordoned_before().iter() {
        let name = &trace.model.placement.node(index).node().metadata.name;
        let drained = trace.model.nodes.contains(&index);
        let (code, message) = if drained {
            (Code::NodeAlreadyCordoned, format!("{name} was already cordoned before this drain"))
        } else {
            (
                Code::AnotherNodeCordoned,
                format!("{name} is cordoned, too, so no replacement is scheduled there"),
            )
        };
        let item = finding(
            code,
            Severity::Info,
            Certainty::Certain,
            object("Node", "", name),
            message,
        )
        .on(name.clone())
        .shown_by(vec!["spec.unschedulable is true".to_owned()])
        .so(if drained {
            "it may be under maintenance".to_owned()
        } else {
            "replacements have one node less. Topology spread constraints may still count it \
                as an empty domain"
                .to_owned()
        })
        .fix(
            Remedy::new("if its maintenance is over, uncordon it")
                .command(context.kubectl.line(["uncordon", name])),
        );
        found.push(item);
    }
    found
}

/// Reports nodes whose cordon a webhook rejects. kubectl prints the error and drains them anyway.
fn not_cordoned(context: &Context<'_>) -> Vec<Finding> {
    let turns = context.trace.model.uncordoned().into_iter();
    turns.map(|turn| not_cordoned_node(context, turn)).collect()
}

fn not_cordoned_node(context: &Context<'_>, turn: usize) -> Finding {
    let model = &context.trace.model;
    let node = model.node_name(turn);
    let hooks: Vec<String> = model.cordons[turn]
        .webhooks
        .iter()
        .map(|(hook, _)| model.hooks[*hook].configured.webhook.name.clone())
        .collect();
    finding(
        Code::WebhookBlocksEviction,
        Severity::AtRisk,
        Certainty::Certain,
        object("Node", "", node),
        format!(
            "{node} is not cordoned: webhook {} has to admit that, and has no ready \
                    endpoint",
            listed(&hooks)
        ),
    )
    .on(node)
    .shown_by(vec![format!("kubectl says: error: unable to cordon node {node:?}")])
    .so(format!(
        "{} evicts the pods all the same, and new ones may be scheduled on the node",
        context.by.name()
    ))
    .fix(Remedy::new("get the webhook running first, or remove nodes from its rules"))
}
