//! Gives another node the labels that a workload selects.

use crate::cluster::objects::Node;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::finding::{ObjectRef, Remedy};
use crate::kubernetes::scheduling;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey, pod_template};

use super::{Applicability, Cost, Fix, FixContext, FixKind};

/// Parts of the keys of labels that describe a machine, or that a controller sets.
const MANAGED_LABELS: [&str; 9] = [
    "kubernetes.io/",
    "k8s.io/",
    "feature.",
    "nvidia.com/",
    "gpu",
    "karpenter.",
    "amazonaws.com/",
    "google.com/",
    "azure.com/",
];

/// The number of nodes that are tried.
const MAX_NODES: usize = 3;

/// Returns a fix for each of a few nodes that only the workload's `nodeSelector` excludes.
pub(crate) fn candidates(context: FixContext<'_>, key: &WorkloadKey) -> Vec<Fix> {
    let snapshot = context.snapshot;
    // Another node would get a pod of its own, and take none from the others.
    if key.kind == WorkloadKind::DaemonSet {
        return Vec::new();
    }
    let Some(spec) = pod_template(snapshot, key).map(|template| &template.spec) else {
        return Vec::new();
    };
    let mut unselective = spec.clone();
    unselective.node_selector = Default::default();

    let missing_labels = |node: &Node| {
        let mut missing = Vec::new();
        for (label, value) in spec.node_selector.iter() {
            match node.metadata.labels.get(label) {
                Some(own) if own == value => {}
                None if !MANAGED_LABELS.iter().any(|part| label.contains(part)) => {
                    missing.push(format!("{label}={value}"))
                }
                // Another value may keep other workloads on the node.
                _ => return None,
            }
        }
        (!missing.is_empty()).then_some(missing)
    };
    let usable = scheduling::suitable_nodes(snapshot, &unselective)
        .filter(|node| node.is_ready() && !node.spec.unschedulable);
    let fixes = usable.filter_map(|node| Some(label(&node.metadata.name, missing_labels(node)?)));
    fixes.take(MAX_NODES).collect()
}

/// Returns the step for a workload that requires a label which no node has, not even those of its pods.
pub(crate) fn stale_selector_step(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Remedy> {
    let (spec, nodes) = (&pod_template(snapshot, key)?.spec, snapshot.nodes.all().ok()?);
    if nodes.iter().any(|node| selectors::selects_node(spec, node)) {
        return None;
    }
    let own = &workloads::pods_of(snapshot, key)
        .iter()
        .find_map(|pod| snapshot.nodes.find("", pod.node()?))?
        .metadata;
    let (label, values) = selectors::required_node_labels(spec).find(|(label, values)| {
        own.labels.get_str(label).is_none_or(|value| !values.is_empty() && !values.contains(&value))
    })?;
    let required = if values.is_empty() {
        label.to_owned()
    } else {
        format!("{label}={}", values.join(" or "))
    };
    let actual = own.labels.get_str(label).unwrap_or("no such label");
    Some(Remedy::new(format!(
        "update the node selector of {}, or restore the label. It requires {required}, but {} now has {actual}",
        key.name, own.name
    )))
}

fn label(node: &str, labels: Vec<String>) -> Fix {
    let command = ["label", "node", node].map(str::to_owned);
    Fix {
        text: format!("label node {node} with {}", labels.join(" and ")),
        kind: FixKind::NodeLabel,
        object: Some(ObjectRef { kind: "Node".to_owned(), namespace: None, name: node.to_owned() }),
        applicability: Applicability::IfSupported,
        actions: vec![PlanAction::Kubectl(command.into_iter().chain(labels).collect())],
        costs: vec![Cost::Trade("that also helps once the pod is Pending".to_owned())],
        ..Fix::default()
    }
}
