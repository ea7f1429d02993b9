//! Detects node autoscalers (Cluster Autoscaler and Karpenter), which add nodes for Pending pods.

use crate::cluster::objects::{Deployment, Node};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

/// Name of the Cluster Autoscaler image, and usually of its Deployment.
const CLUSTER_AUTOSCALER: &str = "cluster-autoscaler";

const KARPENTER_POOL: &str = "karpenter.sh/nodepool";

/// Labels that name the node group of a cloud provider.
pub(crate) const CLOUD_POOLS: [&str; 3] = [
    "eks.amazonaws.com/nodegroup",
    "cloud.google.com/gke-nodepool",
    "kubernetes.azure.com/agentpool",
];

/// A running node autoscaler.
#[derive(Clone, Debug)]
pub(crate) struct NodeAutoscaler {
    is_karpenter: bool,
    /// `None` if it runs outside the cluster.
    pub workload: Option<WorkloadKey>,
}

impl NodeAutoscaler {
    pub(crate) fn title(&self) -> &'static str {
        if self.is_karpenter { "Karpenter" } else { "the Cluster Autoscaler" }
    }

    /// Returns the pool of a node that it may add more of. The name is empty if no label has it.
    pub(crate) fn pool_of<'a>(&self, node: &'a Node) -> Option<&'a str> {
        let labels = &node.metadata.labels;
        if self.is_karpenter {
            return labels.get_str(KARPENTER_POOL);
        }
        let pool = CLOUD_POOLS.iter().find_map(|it| labels.get_str(it));
        (!labels.contains_key("node-role.kubernetes.io/control-plane")).then(|| pool.unwrap_or(""))
    }
}

/// Returns the cluster's node autoscaler.
///
/// Cluster Autoscaler is recognized by a Deployment's name, labels or image, and Karpenter by its
/// Deployment or its CRDs. Any other autoscaler outside the cluster cannot be detected.
pub(crate) fn detect_autoscaler(snapshot: &Snapshot) -> Option<NodeAutoscaler> {
    let is_karpenter = |it: &Deployment| {
        it.spec.template.metadata.labels.get_str("app.kubernetes.io/name") == Some("karpenter")
    };
    let mut deployments = snapshot.deployments.loaded().iter();
    if let Some(found) = deployments.find(|it| is_karpenter(it) || is_autoscaler(it)) {
        let workload = Some(WorkloadKey::from_deployment(found));
        return Some(NodeAutoscaler { is_karpenter: is_karpenter(found), workload });
    }
    let mut kinds = ["nodepools.karpenter.sh", "nodeclaims.karpenter.sh"].into_iter();
    kinds.find_map(|name| snapshot.custom_resources.find("", name))?;
    Some(NodeAutoscaler { is_karpenter: true, workload: None })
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
        Some(detect_autoscaler(&snapshot(&text))?.workload?.name)
    }

    fn detect_from_crd(name: &str) -> Option<String> {
        detect_autoscaler(&snapshot(&format!(
            "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: \
                    {{name: {name}}}"
        )))
        .map(|it| it.title().to_owned())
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
