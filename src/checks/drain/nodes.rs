//! Node checks: `drain-refused`, `node-already-cordoned`, `another-node-cordoned` and failed
//! cordons.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators::{self, Recreation};
use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::abbreviated_sentence_list;
use crate::fixes::repair;
use crate::kubernetes::drain::{DrainRefusal, FilterResult};

use super::pods::pod_name;
use super::{CheckContext, DrainCheck, models};

pub(super) const CHECKS: &[DrainCheck] =
    &[check_refused_nodes, check_already_cordoned, check_rejected_cordons];

/// Reports nodes that kubectl refuses to drain because of its pod filters.
fn check_refused_nodes(context: &CheckContext<'_>) -> Vec<Finding> {
    (0..context.trace.model.nodes.len())
        .flat_map(|position| refused_node_findings(context, position))
        .collect()
}

/// Builds the findings for one refused node. Orphaned DaemonSet pods get a separate finding.
fn refused_node_findings(context: &CheckContext<'_>, position: usize) -> Vec<Finding> {
    let trace = context.trace;
    let mut reasons: BTreeMap<DrainRefusal, Vec<String>> = BTreeMap::new();
    let mut made_by_gpustack = false;
    for candidate in
        trace.model.candidates.iter().filter(|candidate| candidate.drain_position == position)
    {
        if let FilterResult::Refuse(reason) = candidate.filter_result {
            reasons.entry(reason).or_default().push(pod_name(candidate));
            made_by_gpustack |= models::is_created_by_gpustack(candidate);
        }
    }
    let reached = trace.frequency(|end| end.node_outcomes.len() > position);
    let graded = grade_by_frequency(reached, Severity::Unsafe, Severity::AtRisk);
    let Some((severity, certainty)) = graded.filter(|_| !reasons.is_empty()) else {
        return Vec::new();
    };
    let node = trace.model.node_name(position);
    let sentences = reasons.iter().map(|(reason, pods)| {
        let (one, several) = reason.verb_phrases();
        format!(
            "{} {}",
            abbreviated_sentence_list(pods, 2),
            if pods.len() == 1 { one } else { several }
        )
    });
    let evidence =
        reasons.iter().map(|(reason, pods)| format!("{}: {}", reason.message(), pods.join(", ")));
    let drainer = if context.drained_by.is_kubectl() { "kubectl" } else { "The drain" };
    let finding = new_finding(
        Code::DrainRefused,
        severity,
        certainty,
        object_ref("Node", "", node),
        format!(
            "{}. {drainer} evicts nothing from {node}",
            sentences.collect::<Vec<_>>().join(". ")
        ),
    )
    .on_node(node)
    .with_evidence(evidence.collect())
    .with_consequence(format!(
        "{} leaves {node} cordoned, with all its pods",
        context.drained_by.name()
    ))
    .with_remedy(match made_by_gpustack {
        true => models::skip_models_remedy(context, node),
        false => add_flags_remedy(context, position, reasons.keys()),
    });
    let orphans = reasons.get(&DrainRefusal::OrphanedDaemonSet).map(|pods| Finding {
        code: Code::OrphanedDaemonSetPod,
        message: format!(
            "the DaemonSet of {} no longer exists, so kubectl removes {} only with --force",
            join_names(pods),
            if pods.len() == 1 { "it" } else { "them" }
        ),
        ..finding.clone()
    });
    orphans.into_iter().chain([finding]).collect()
}

/// Advises the flags that let the drain proceed, and names the pods that would be lost.
fn add_flags_remedy<'r>(
    context: &CheckContext<'_>,
    position: usize,
    reasons: impl Iterator<Item = &'r DrainRefusal>,
) -> Remedy {
    let flags: BTreeSet<&str> = reasons.map(|reason| reason.override_flag()).collect();
    let flags = Vec::from_iter(flags).join(" ");
    let add = match context.drained_by.is_kubectl() {
        true => format!("add {flags}"),
        false => format!("configure {} to drain with {flags}", context.drained_by.title),
    };
    let lost = match permanently_lost_pods(context, position).as_slice() {
        [] => String::new(),
        lost => format!(". Nothing recreates {}", join_names(lost)),
    };
    Remedy::new(match super::operators::explain_harmless_force(context, position) {
        Some(why) => format!("{add}: {why}"),
        None => format!("{add} if you can lose these pods{lost}"),
    })
}

/// Returns the unmanaged pods that no known operator recreates.
fn permanently_lost_pods(context: &CheckContext<'_>, position: usize) -> Vec<String> {
    let unmanaged = context.trace.model.candidates.iter().filter(|candidate| {
        candidate.drain_position == position
            && candidate.filter_result == FilterResult::Refuse(DrainRefusal::Unmanaged)
    });
    let lost = unmanaged.filter(|candidate| {
        let info = operators::identify_operator(context.snapshot, candidate.pod);
        info.is_none_or(|info| info.recreation() == Recreation::Never)
    });
    lost.map(|candidate| pod_name(candidate)).collect()
}

/// Reports nodes that were cordoned before the drain.
fn check_already_cordoned(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut findings = Vec::new();
    for index in trace.model.placement.initially_cordoned().iter() {
        let name = &trace.model.placement.node(index).node().metadata.name;
        let drained = trace.model.nodes.contains(&index);
        let (code, message) = if drained {
            (Code::NodeAlreadyCordoned, format!("{name} was already cordoned before this drain"))
        } else {
            (
                Code::AnotherNodeCordoned,
                format!("{name} is already cordoned, so no replacement is scheduled there"),
            )
        };
        let finding = new_finding(
            code,
            Severity::Info,
            Certainty::Certain,
            object_ref("Node", "", name),
            message,
        )
        .on_node(name.clone())
        .with_evidence(vec!["spec.unschedulable is true".to_owned()])
        .with_consequence(if drained {
            "it may be under maintenance".to_owned()
        } else {
            "replacements have one node less. Topology spread constraints may still count it \
                as an empty domain"
                .to_owned()
        })
        .with_remedy(
            Remedy::new("if its maintenance is over, uncordon it")
                .with_command(context.kubectl.script(repair::uncordon([name]))),
        );
        findings.push(finding);
    }
    findings
}

/// Reports nodes whose cordon a webhook rejects. kubectl prints the error and drains them anyway.
fn check_rejected_cordons(context: &CheckContext<'_>) -> Vec<Finding> {
    let positions = context.trace.model.failed_cordons().into_iter();
    positions.map(|position| rejected_cordon_finding(context, position)).collect()
}

fn rejected_cordon_finding(context: &CheckContext<'_>, position: usize) -> Finding {
    let model = &context.trace.model;
    let node = model.node_name(position);
    let hooks: Vec<String> = model.cordons[position]
        .webhooks
        .iter()
        .map(|(hook, _)| model.webhooks[*hook].configured.webhook.name.clone())
        .collect();
    new_finding(
        Code::WebhookBlocksEviction,
        Severity::AtRisk,
        Certainty::Certain,
        object_ref("Node", "", node),
        format!(
            "{node} is not cordoned: webhook {} has to admit that, and has no ready \
                    endpoint",
            join_names(&hooks)
        ),
    )
    .on_node(node)
    .with_evidence(vec![format!("kubectl says: error: unable to cordon node {node:?}")])
    .with_consequence(format!(
        "{} evicts the pods all the same, and new ones may be scheduled on the node",
        context.drained_by.name()
    ))
    .with_remedy(Remedy::new("get the webhook running first, or remove nodes from its rules"))
}
