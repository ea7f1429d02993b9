//! Detects node autoscalers (Cluster Autoscaler and Karpenter), which add nodes for Pending pods.

use crate::cluster::objects::Deployment;
use crate::cluster::snapshot::Snapshot;

/// Name of the Cluster Autoscaler image, and usually of its Deployment.
const CLUSTER_AUTOSCALER: &str = "cluster-autoscaler";

/// Returns a display name for the cluster's node autoscaler, or `None` if none is detected.
///
/// Cluster Autoscaler is recognized by a Deployment's name, labels or image, and Karpenter by its
/// CRDs. An autoscaler that the provider runs outside the cluster cannot be detected.
pub(crate) fn detect_autoscaler(snapshot: &Snapshot) -> Option<String> {
    let scaler = snapshot.deployments.loaded().iter().find(|deployment| is_autoscaler(deployment));
    if let Some(scaler) = scaler {
        return Some(format!("Deployment {}/{}", scaler.metadata.namespace, scaler.metadata.name));
    }
    let karpenter = ["nodepools.karpenter.sh", "nodeclaims.karpenter.sh"];
    let found =
        karpenter.into_iter().find(|name| snapshot.custom_resources.find("", name).is_some())?;
    Some(format!("Karpenter (custom resource {found})"))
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
        detect_autoscaler(&snapshot(&text))
    }

    fn detect_from_crd(name: &str) -> Option<String> {
        detect_autoscaler(&snapshot(&format!(
            "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: \
                    {{name: {name}}}"
        )))
    }

    #[test]
    fn detects_by_name_label_image_or_custom_resource() {
        let image =
            |image: &str| format!("{{spec: {{containers: [{{name: c, image: '{image}'}}]}}}}");
        assert_eq!(
            detect_from_deployment("name: cluster-autoscaler", 1, "{}").as_deref(),
            Some("Deployment kube-system/cluster-autoscaler")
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
        assert_eq!(
            detect_from_crd("nodepools.karpenter.sh").as_deref(),
            Some("Karpenter (custom resource nodepools.karpenter.sh)")
        );
        assert_eq!(detect_from_crd("nodepools.example.com"), None);
    }
}
