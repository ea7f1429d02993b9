//! Describes the generated values for people: a row for each component, and their costs.

use std::collections::BTreeSet;

use crate::cluster::objects::IntOrPercent;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, singular_or_plural};
use crate::document::upgrade::{ComponentRow, UpgradeEffect, UpgradeReport};
use crate::gpustack::components::ComponentId;
use crate::gpustack::values::{Budget, Field, Recommendation, SharedNode, names_drainer_taint};

use super::TargetCluster;

type Component<'c> = (&'c String, &'c Recommendation);

/// Returns the part of the report that needs no simulation.
pub(crate) fn describe(cluster: &TargetCluster) -> UpgradeReport {
    let written: Vec<Component<'_>> = cluster.written().collect();
    // A component that the release lacks is in the file only for the day that it is enabled.
    let is_installed = written.iter().any(|(_, own)| own.subject.key.is_some());
    let mut components = written;
    components.retain(|(_, own)| own.subject.key.is_some() == is_installed);

    let shown = components.iter().filter(|(_, own)| own.subject.id != Some(ComponentId::NfdGc));
    UpgradeReport {
        rows: shown.map(|(name, recommendation)| row(name, recommendation)).collect(),
        notes: notes(cluster, &components),
        ..UpgradeReport::default()
    }
}

fn row(name: &str, recommendation: &Recommendation) -> ComponentRow {
    let Recommendation { subject, wanted, shared_node, .. } = recommendation;
    let budget = match &wanted.budget {
        Budget::Off => None,
        Budget::MinAvailable(IntOrPercent::Int(count)) => Some(format!("minAvailable {count}")),
        Budget::MinAvailable(IntOrPercent::Text(share)) => Some(format!("minAvailable {share}")),
        Budget::Custom => Some("your own".to_owned()),
    };
    ComponentRow {
        name: name.to_owned(),
        replicas_before: subject.key.is_some().then_some(subject.current.replicas),
        replicas: wanted.replicas,
        budget,
        is_kept_apart: (wanted.replicas > 1).then_some(shared_node.is_none()),
        effect: UpgradeEffect::None,
    }
}

fn notes(cluster: &TargetCluster, components: &[Component<'_>]) -> Vec<String> {
    let names = |is_meant: &dyn Fn(&Recommendation) -> bool| {
        let meant = components.iter().filter(|(_, own)| is_meant(own));
        let names: Vec<String> = meant.map(|(name, _)| (*name).clone()).collect();
        (!names.is_empty()).then(|| abbreviated_sentence_list(&names, usize::MAX - 1))
    };
    let mut notes = Vec::new();
    if let Some(names) = names(&Recommendation::lowers_replicas) {
        notes.push(format!(
            "the values lower the replicas of {names}, because too few nodes can run them. To keep them, add a node or make room instead"
        ));
    }
    notes.extend(unused_nodes(components));
    notes.extend(toleration_notes(components));

    // The table is enough for a chart that cannot do better.
    let limited =
        components.iter().filter(|(_, own)| own.shared_node != Some(SharedNode::NoChartKey));
    let reasons: BTreeSet<String> =
        limited.filter_map(|(_, own)| own.why_node_is_shared()).collect();
    for reason in reasons {
        let names = names(&|own| own.why_node_is_shared().as_ref() == Some(&reason));
        let names = names.unwrap_or_default();
        notes.push(format!("the replicas of {names} may share a node, because {reason}"));
    }
    let causes: BTreeSet<String> =
        components.iter().filter_map(|(_, own)| own.why_rollouts_wait()).collect();
    for cause in causes {
        let names = names(&|own| own.why_rollouts_wait().as_ref() == Some(&cause));
        notes.push(format!(
            "a rollout of {} may stall while {cause}, because a required spread needs a spare node before Kubernetes 1.27",
            names.unwrap_or_default()
        ));
    }
    if let Some(release) = &cluster.other_release {
        notes.push(format!(
            "these values do not reach the gateway. For that, run this command with --release {release}"
        ));
    }
    for name in &cluster.separate {
        notes.push(format!(
            "these values do not reach {name}, which is installed separately. `verify` has its fix"
        ));
    }

    if let Some(count) = components.iter().filter_map(|(_, own)| own.min_domains()).max() {
        notes.push(match count {
            ..=2 => "on a single node, the second replicas stay Pending until you add a node".to_owned(),
            _ => format!("if fewer than {count} nodes remain, drains wait until you add one, or generate the values again"),
        });
    }
    let adds_budget = |own: &Recommendation| {
        own.subject.current.budget == Budget::Off && own.changes(Field::Budget)
    };
    if components.iter().any(|(_, own)| adds_budget(own)) {
        notes.push(
            "the chart's PDBs also protect crashing pods, which can then block a drain".to_owned(),
        );
    }
    notes
}

/// Names the nodes that would justify another replica if they could take a pod.
fn unused_nodes(components: &[Component<'_>]) -> Option<String> {
    let (name, recommendation) =
        components.iter().find(|(_, own)| own.lacks_nodes() && !own.nodes.hindered.is_empty())?;
    let groups = recommendation.nodes.groups();
    let clauses: Vec<String> =
        groups.iter().map(|(hindrance, nodes)| hindrance.describe(nodes)).collect();
    let usable = recommendation.nodes.usable;
    Some(format!(
        "{name} can use {usable} {} now, because {}",
        singular_or_plural(usable, "node", "nodes"),
        abbreviated_sentence_list(&clauses, MAX_LISTED_NAMES)
    ))
}

fn toleration_notes(components: &[Component<'_>]) -> Vec<String> {
    let mut notes = BTreeSet::new();
    for (_, own) in components {
        if let Some(taint) = &own.added_taint {
            notes.insert(format!(
                "the values tolerate the taint {}, because there are too few other nodes",
                taint.key
            ));
        }
        for old in own.subject.current.tolerations.iter().filter(|old| names_drainer_taint(old)) {
            notes.insert(format!(
                "the values no longer tolerate {}, which marks a node that is being emptied",
                old.key
            ));
        }
    }
    notes.into_iter().collect()
}
