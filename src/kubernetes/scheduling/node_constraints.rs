//! The parts of a pod spec that restrict which nodes it can use.

use super::declared_features;
use crate::cluster::objects::{Node, NodeSelector, PodSpec, StringMap, Toleration};
use crate::cluster::shared::Shared;
use crate::kubernetes::selectors::{contains_labels, matches_node};

/// A pod's node name, node selector, required node affinity and tolerations. The filters that check
/// a node's own properties see only this, so their results can be cached with it as the key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeConstraints {
    pub(super) name: Option<String>,
    labels: Shared<StringMap>,
    affinity: Option<NodeSelector>,
    pub(super) tolerations: Shared<Vec<Toleration>>,
    /// The kubelet feature that the pod needs.
    pub(super) feature: Option<&'static str>,
}

impl NodeConstraints {
    /// Extracts the node constraints from a pod or template spec.
    pub(crate) fn from_spec(spec: &PodSpec) -> Self {
        let affinity = &spec.affinity.node_affinity;
        Self {
            name: spec.node_name.clone(),
            labels: spec.node_selector.clone(),
            affinity: affinity.required_during_scheduling_ignored_during_execution.clone(),
            tolerations: spec.tolerations.clone(),
            feature: declared_features::required_feature(spec),
        }
    }

    /// Drops the node name, which a running pod has and its replacement does not.
    pub(crate) fn unbound(self) -> Self {
        Self { name: None, ..self }
    }

    /// Returns whether both the node selector and the required node affinity match a node
    /// (`k8s.io/component-helpers/scheduling/corev1/nodeaffinity/nodeaffinity.go`,
    /// GetRequiredNodeAffinity).
    pub(crate) fn matches(&self, node: &Node) -> bool {
        let required = self.affinity.as_ref();
        contains_labels(&self.labels, &node.metadata.labels)
            && required.is_none_or(|selector| matches_node(selector, node))
    }
}
