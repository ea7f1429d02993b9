//! Detects node autoscalers (Cluster Autoscaler and Karpenter), which add nodes for Pending pods.
//!
//! The Cluster Autoscaler adds copies of a node to its group, which `node_groups` finds. Karpenter
//! picks a node that suits the pod from a NodePool, which `node_pools` models.

mod node_groups;
pub(crate) mod node_pools;

use crate::cluster::config_maps::NodeGroup;
use crate::cluster::objects::{Deployment, Node};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

/// Name of the Cluster Autoscaler image, and usually of its Deployment.
const CLUSTER_AUTOSCALER: &str = "cluster-autoscaler";

const KARPENTER_POOL: &str = "karpenter.sh/nodepool";

/// Labels that name the node group of a cloud provider.
pub(crate) const CLOUD_POOLS: [&str; 3] = [EKS_POOL, GKE_POOL, AKS_POOL];
const EKS_POOL: &str = "eks.amazonaws.com/nodegroup";
const GKE_POOL: &str = "cloud.google.com/gke-nodepool";
const AKS_POOL: &str = "kubernetes.azure.com/agentpool";

/// A node autoscaler.
#[derive(Clone, Debug)]
pub(crate) struct NodeAutoscaler {
    pub product: AutoscalerProduct,
    /// `None` if it runs outside the cluster.
    pub workload: Option<WorkloadKey>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum AutoscalerProduct {
    Karpenter,
    /// `groups` is `None` if they are not known. Any worker may then be in one.
    ClusterAutoscaler {
        groups: Option<Vec<NodeGroup>>,
    },
}

impl NodeAutoscaler {
    pub(crate) fn title(&self) -> &'static str {
        match self.product {
            AutoscalerProduct::Karpenter => "Karpenter",
            AutoscalerProduct::ClusterAutoscaler { .. } => "the Cluster Autoscaler",
        }
    }

    /// Returns the pool of a node, if another node like it may be added. The name is empty if no
    /// label has it. A group replaces a failed node even at its maximum size.
    pub(crate) fn pool_of<'a>(&self, node: &'a Node, has_failed: bool) -> Option<&'a str> {
        let labels = &node.metadata.labels;
        let AutoscalerProduct::ClusterAutoscaler { groups } = &self.product else {
            return labels.get_str(KARPENTER_POOL);
        };
        let may_grow = match groups {
            Some(groups) => groups.iter().any(|group| {
                node_groups::contains(group, node) && (has_failed || node_groups::has_room(group))
            }),
            None => node_groups::may_be_in_a_group(node),
        };
        may_grow.then(|| CLOUD_POOLS.iter().find_map(|key| labels.get_str(key)).unwrap_or_default())
    }

    /// Returns the names of the groups that have no node, and may get one.
    pub(crate) fn empty_groups(&self) -> Vec<String> {
        let AutoscalerProduct::ClusterAutoscaler { groups: Some(groups) } = &self.product else {
            return Vec::new();
        };
        let empty =
            groups.iter().filter(|group| group.size == Some(0) && node_groups::has_room(group));
        empty.filter_map(|group| group.name.rsplit('/').next()).map(str::to_owned).collect()
    }
}

/// Labels of the nodes that a cloud may reclaim at any time, each with its value.
const SPOT_LABELS: [(&str, &str); 7] = [
    ("cloud.google.com/gke-spot", "true"),
    ("cloud.google.com/gke-preemptible", "true"),
    ("cloud.google.com/gke-provisioning", "spot"),
    ("eks.amazonaws.com/capacityType", "SPOT"),
    ("karpenter.sh/capacity-type", "spot"),
    ("kubernetes.azure.com/scalesetpriority", "spot"),
    ("node.kubernetes.io/lifecycle", "spot"),
];

/// Returns the label that marks a spot node, with its value.
pub(crate) fn spot_label(node: &Node) -> Option<(&'static str, &'static str)> {
    SPOT_LABELS.into_iter().find(|(key, value)| node.metadata.labels.get_str(key) == Some(value))
}

/// Returns whether a failure of several nodes takes all spot nodes, and no other.
pub(crate) fn loses_spot_nodes(snapshot: &Snapshot, failed: &[String]) -> bool {
    let mut nodes = snapshot.nodes.loaded().iter();
    failed.len() > 1
        && nodes.all(|node| spot_label(node).is_some() == failed.contains(&node.metadata.name))
}

/// Returns whether a cloud provider or Karpenter creates and deletes a node's machine.
pub(crate) fn is_in_managed_pool(node: &Node) -> bool {
    CLOUD_POOLS.iter().chain([&KARPENTER_POOL]).any(|key| node.metadata.labels.contains_key(*key))
}

/// Returns the label that names the pool of a node, as `key=value`. Clusters without a cloud's label
/// often have one of their own, such as `pool` or `kops.k8s.io/instancegroup`.
pub(crate) fn pool_label(node: &Node) -> Option<String> {
    let labels = &node.metadata.labels;
    let known = CLOUD_POOLS.into_iter().chain([KARPENTER_POOL]);
    let own = labels.iter().map(|(key, _)| key.as_str()).filter(|key| {
        let name = key.trim_end_matches("-name");
        name.ends_with("pool") || name.ends_with("group")
    });
    known.chain(own).find_map(|key| Some(format!("{key}={}", labels.get_str(key)?)))
}

/// Returns whether the cluster is GKE or AKS, whose Cluster Autoscaler runs outside the cluster.
pub(crate) fn may_hide_autoscaler(snapshot: &Snapshot) -> bool {
    let mut labels = snapshot.nodes.loaded().iter().map(|node| &node.metadata.labels);
    labels.any(|labels| labels.contains_key(GKE_POOL) || labels.contains_key(AKS_POOL))
}

/// Recognizes Karpenter by its Deployment or its CRDs.
pub(crate) fn detect_karpenter(snapshot: &Snapshot) -> Option<NodeAutoscaler> {
    let deployment = snapshot.deployments.loaded().iter().find(|deployment| {
        let labels = &deployment.spec.template.metadata.labels;
        labels.get_str("app.kubernetes.io/name") == Some("karpenter")
    });
    let definitions = ["nodepools.karpenter.sh", "nodeclaims.karpenter.sh"];
    let is_installed = deployment.is_some()
        || !snapshot.node_pools.loaded().is_empty()
        || definitions.iter().any(|name| snapshot.custom_resources.find("", name).is_some());
    is_installed.then(|| NodeAutoscaler {
        product: AutoscalerProduct::Karpenter,
        workload: deployment.map(WorkloadKey::from_deployment),
    })
}

/// Recognizes the Cluster Autoscaler by a Deployment's name, labels or image. On GKE and AKS, only
/// its status shows it. Elsewhere, a status without a Deployment is left over from a removed one.
pub(crate) fn detect_cluster_autoscaler(snapshot: &Snapshot) -> Option<NodeAutoscaler> {
    let deployment = snapshot.deployments.loaded().iter().find(|it| is_autoscaler(it));
    let status = snapshot.node_groups.clone().filter(|groups| !groups.is_empty());
    let groups = match deployment {
        Some(deployment) => node_groups::of_deployment(deployment, status, snapshot.nodes.loaded()),
        None => Some(status.filter(|_| may_hide_autoscaler(snapshot))?),
    };
    Some(NodeAutoscaler {
        product: AutoscalerProduct::ClusterAutoscaler { groups },
        workload: deployment.map(WorkloadKey::from_deployment),
    })
}

fn is_autoscaler(deployment: &Deployment) -> bool {
    const NAME_LABELS: [&str; 3] = ["app.kubernetes.io/name", "k8s-app", "app"];
    if deployment.spec.replicas == Some(0) {
        return false;
    }
    let labels = [&deployment.metadata.labels, &deployment.spec.template.metadata.labels];
    deployment.metadata.name == CLUSTER_AUTOSCALER
        || labels.iter().any(|labels| {
            NAME_LABELS.iter().any(|name| {
                labels.get(*name).is_some_and(|value| value.ends_with(CLUSTER_AUTOSCALER))
            })
        })
        || deployment
            .spec
            .template
            .spec
            .containers
            .iter()
            .any(|container| is_autoscaler_image(&container.image))
}

/// Returns whether an image is Cluster Autoscaler's, ignoring registry and tag. Matches by prefix
/// because some builds append the architecture.
fn is_autoscaler_image(image: &str) -> bool {
    image.rsplit('/').next().is_some_and(|name| name.starts_with(CLUSTER_AUTOSCALER))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn detect_from_deployment(meta: &str, replicas: i64, spec: &str) -> Option<String> {
        let text = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{namespace: kube-system, \
                    {meta}}}\nspec: {{replicas: {replicas}, template: {spec}}}"
        );
        Some(detect_cluster_autoscaler(&snapshot(&text))?.workload?.name)
    }

    fn detect_from_crd(name: &str) -> Option<String> {
        detect_karpenter(&snapshot(&format!(
            "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: \
                    {{name: {name}}}"
        )))
        .map(|it| it.title().to_owned())
    }

    #[test]
    fn a_loss_of_spot_nodes_takes_all_of_them_and_no_other() {
        let node = |name, kind| {
            format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: {name}, labels: {{karpenter.sh/capacity-type: {kind}}}}}}}"
            )
        };
        let cluster = snapshot(
            &[node("a", "spot"), node("b", "spot"), node("c", "on-demand")].join("\n---\n"),
        );
        for (failed, expected) in [("a b", true), ("a", false), ("a c", false), ("a b c", false)] {
            let names: Vec<String> = failed.split(' ').map(str::to_owned).collect();
            assert_eq!(loses_spot_nodes(&cluster, &names), expected, "{failed}");
        }
    }

    #[test]
    fn a_pool_is_named_by_the_label_of_a_cloud_or_by_a_similar_one() {
        for (labels, expected) in [
            ("a-pool: x, karpenter.sh/nodepool: gpu", Some("karpenter.sh/nodepool=gpu")),
            ("alpha.eksctl.io/nodegroup-name: a", Some("alpha.eksctl.io/nodegroup-name=a")),
            ("pool: a, zone: b", Some("pool=a")),
            ("zone: b", None),
        ] {
            let node = format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: n, labels: {{{labels}}}}}}}"
            );
            let cluster = crate::kubernetes::testing::snapshot(&node);
            assert_eq!(pool_label(&cluster.nodes.loaded()[0]).as_deref(), expected);
        }
    }

    #[test]
    fn detects_by_name_label_image_or_custom_resource() {
        let image =
            |image: &str| format!("{{spec: {{containers: [{{name: c, image: '{image}'}}]}}}}");
        assert_eq!(
            detect_from_deployment("name: cluster-autoscaler", 1, "{}").as_deref(),
            Some("cluster-autoscaler")
        );
        assert_eq!(detect_from_deployment("name: cluster-autoscaler", 0, "{}"), None);
        assert!(
            detect_from_deployment(
                "name: x, labels: {app.kubernetes.io/name: aws-cluster-autoscaler}",
                1,
                "{}"
            )
            .is_some()
        );
        assert!(
            detect_from_deployment(
                "name: x",
                1,
                "{metadata: {labels: {k8s-app: cluster-autoscaler}}}"
            )
            .is_some()
        );
        assert!(
            detect_from_deployment(
                "name: x",
                2,
                &image("registry.example:5000/a/cluster-autoscaler-amd64:v1.33.0@sha256:0")
            )
            .is_some()
        );
        assert_eq!(
            detect_from_deployment("name: x", 1, &image("example/vertical-pod-autoscaler:1")),
            None
        );
        assert_eq!(detect_from_crd("nodepools.karpenter.sh").as_deref(), Some("Karpenter"));
        assert_eq!(detect_from_crd("nodepools.example.com"), None);
    }
}
