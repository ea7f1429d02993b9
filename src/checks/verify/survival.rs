//! Summarizes what the failure of one node takes down.

use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{failure, join_names};
use crate::document::finding::Severity;
use crate::document::phrasing::{abbreviated_sentence_list, pluralize};
use crate::document::placement::{ComponentPlacement, LossOfNode, PlacementStatus};
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving;

/// Summarizes which workloads fail with a single node, when the whole cluster is checked.
pub(super) fn summarize_workloads(placement: &PlacementStatus, is_fully_read: bool) -> String {
    if !is_fully_read {
        return "Cannot tell which workloads fail with a node".to_owned();
    }
    let without_ready =
        placement.components.iter().filter(|component| component.ready == 0).count();
    if placement.components.is_empty() {
        return "No Deployment or StatefulSet was found".to_owned();
    }
    if without_ready == placement.components.len() {
        return "No workload has a Ready replica".to_owned();
    }
    let fails_with_one_node =
        |component: &&ComponentPlacement| component.loss_of_node.iter().any(|loss| loss.left == 0);
    let on_one_node: Vec<&ComponentPlacement> =
        placement.components.iter().filter(fails_with_one_node).collect();
    let names: Vec<String> = on_one_node
        .iter()
        .map(|component| format!("{}/{}", component.namespace, component.name))
        .collect();
    let all = pluralize(placement.components.len(), "workload");
    let single = on_one_node.iter().all(|component| component.desired == Some(1));
    let summary = match on_one_node.len() {
        0 if without_ready > 0 => {
            "Each workload with a Ready replica keeps one when any one node fails".to_owned()
        }
        0 => "Every workload keeps a Ready replica when any one node fails".to_owned(),
        1 if single => format!("{} has only one replica", names[0]),
        1 => format!("{} fails with one node: all its Ready replicas run there", names[0]),
        some if single => format!("{some} of {all} have only one replica: {}", join_names(&names)),
        some => {
            format!(
                "{some} of {all} have all their Ready replicas on one node: {}",
                join_names(&names)
            )
        }
    };
    let outages =
        on_one_node.iter().filter_map(|component| component.node_loss_causing_outage()?.outage);
    match (
        on_one_node.len(),
        outages.clone().next(),
        outages.filter(|outage| outage.may_stay_down()).count(),
    ) {
        (1, Some(outage), _) => format!("{summary}. It would be down {}", outage.describe()),
        (.., 0) => summary,
        (.., lasting) => format!("{summary}. At least {lasting} of them may stay down"),
    }
}

/// Returns whether the install survives the loss of any one node, with a summary sentence. It does
/// if the control plane keeps running, and every component keeps a Ready replica.
pub(super) fn summarize_install(
    facts: &ClusterFacts<'_>,
    placement: &PlacementStatus,
    is_fully_read: bool,
) -> (Option<bool>, String) {
    if !is_fully_read {
        return (
            None,
            "Cannot tell whether this installation survives the loss of a node".to_owned(),
        );
    }
    // NFD's garbage collector has one replica by design, and nothing waits for it.
    let collector = facts.workloads.iter().find(|it| it.id == Some(ComponentId::NfdGc));
    let needed =
        placement.components.iter().filter(|it| collector.is_none_or(|gc| gc.key.name != it.name));
    let losses =
        Vec::from_iter(needed.clone().filter_map(|it| Some((it, it.node_loss_causing_outage()?))));
    let down = Vec::from_iter(needed.filter(|it| it.ready == 0).map(|it| it.name.clone()));
    let problem = if let Some(sentence) = describe_worst_loss(&losses) {
        sentence
    } else if !down.is_empty() {
        format!("is down in part: no pod of {} is Ready", join_names(&down))
    } else if let Some(node) = failure::control_plane::node_breaking_control_plane(facts.snapshot) {
        format!("does not survive the loss of {node}. The API server stops with that node")
    } else if let Some((node, message)) = simulated_outage(placement) {
        format!("does not survive the loss of {node}: {message}")
    } else {
        let mut text = "This installation survives the loss of any one node".to_owned();
        let releases = serving::find_releases(facts.snapshot);
        if let (Some(install), Some((_, namespace))) = (facts.install, releases.first())
            && releases.iter().all(|(_, namespace)| install.namespace != *namespace)
        {
            text.push_str(&format!(
                ". GPUStack's server is not part of it, so also check -n {namespace}"
            ));
        }
        return (Some(true), text);
    };
    (Some(false), format!("This installation {problem}"))
}

/// Describes the first loss whose outage does not end by itself, or else the first loss.
fn describe_worst_loss(losses: &[(&ComponentPlacement, &LossOfNode)]) -> Option<String> {
    let lasting = losses.iter().find(|(_, loss)| loss.outage.is_some_and(|it| it.may_stay_down()));
    let (component, worst) = lasting.or(losses.first())?;
    let on_node = losses.iter().filter(|(_, loss)| loss.node == worst.node);
    let names = Vec::from_iter(on_node.map(|(component, _)| component.name.clone()));
    let outage = worst.outage.map(|outage| {
        let subject = if names.len() == 1 { "It" } else { &component.name };
        format!(". {subject} would be down {}", outage.describe())
    });
    Some(format!(
        "does not survive the loss of {}. All Ready replicas of {} run there{}",
        worst.node,
        abbreviated_sentence_list(&names, 2),
        outage.unwrap_or_default()
    ))
}

/// Returns the node and the message of the worst outage that the replicas' nodes do not explain.
fn simulated_outage(placement: &PlacementStatus) -> Option<(&str, &str)> {
    let outage = placement.findings.iter().find(|finding| {
        finding.severity > Severity::Info && super::OUTAGE_CHECK.1.contains(&finding.code)
    })?;
    Some((outage.node.as_deref()?, &outage.message))
}
