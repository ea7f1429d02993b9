//! Gives another node the labels that a workload selects.

use crate::cluster::objects::Node;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::finding::ObjectRef;
use crate::kubernetes::scheduling;
use crate::kubernetes::workloads::{WorkloadKey, pod_template};

use super::{Applicability, Cost, Fix, FixKind};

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
pub(crate) fn candidates(snapshot: &Snapshot, key: &WorkloadKey) -> Vec<Fix> {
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
                None if !is_managed(label) => missing.push(format!("{label}={value}")),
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

/// Returns the labels that a person has to give a new node, so that the workload selects it.
pub(super) fn needed_by(snapshot: &Snapshot, key: &WorkloadKey) -> Vec<String> {
    let template = pod_template(snapshot, key).into_iter();
    let selected = template.flat_map(|template| template.spec.node_selector.iter());
    let own = selected.filter(|(label, _)| !is_managed(label));
    own.map(|(label, value)| format!("{label}={value}")).collect()
}

fn is_managed(label: &str) -> bool {
    MANAGED_LABELS.iter().any(|part| label.contains(part))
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_new_node_needs_only_the_labels_that_no_controller_sets() {
        let snapshot = snapshot(
            "apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  template:
    spec:
      nodeSelector: {kubernetes.io/os: linux, nvidia.com/gpu.present: 'true', pool: web}",
        );
        let key = WorkloadKey::new("Deployment", "app", "web");
        assert_eq!(needed_by(&snapshot, &key), ["pool=web"]);
    }
}
