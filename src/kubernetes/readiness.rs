//! Detects replacement pods that can never become Ready, because of a readiness gate or a broken
//! container configuration.
//!
//! A pod with a readiness gate is Ready only after a controller sets the gate's condition
//! (`pkg/kubelet/status/generate.go`, GeneratePodReadyCondition).

use crate::cluster::objects::{Deployment, Pod, PodSpec, ReadinessGate};
use crate::cluster::snapshot::Snapshot;

/// Prefixes of known gate conditions, each with the Deployment that sets it
/// (`kubernetes-sigs/aws-load-balancer-controller`, TargetHealthPodConditionTypePrefix;
/// `openkruise/kruise`, KruisePodReadyConditionType).
const GATE_CONTROLLERS: [(&str, &str); 3] = [
    ("KruisePodReady", "kruise-controller-manager"),
    ("target-health.elbv2.k8s.aws", "aws-load-balancer-controller"),
    ("target-health.alb.ingress.k8s.aws", "aws-load-balancer-controller"),
];

/// Label that Helm charts use for the application name.
const NAME_LABEL: &str = "app.kubernetes.io/name";

/// Why new pods do not become Ready.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NeverReady {
    pub reason: String,
    /// The component that needs repair, which is in `namespace`.
    pub broken: String,
    pub namespace: String,
}

/// Returns why a new pod cannot become Ready, if the controller that sets one of its readiness
/// gates is down. Unknown and out-of-cluster controllers are assumed to work, because they made the
/// existing pods Ready.
pub(crate) fn gate_controller_down(snapshot: &Snapshot, spec: &PodSpec) -> Option<NeverReady> {
    spec.readiness_gates.iter().find_map(|gate| {
        let controllers = gate_controllers(snapshot, gate);
        let first = &controllers.first()?.metadata;
        controllers.iter().copied().all(is_down).then(|| NeverReady {
            reason: format!("its readiness gate needs {}, which has no Ready pod", first.name),
            broken: first.name.clone(),
            namespace: first.namespace.to_string(),
        })
    })
}

/// Returns the Deployments that are known to set a gate's condition.
pub(crate) fn gate_controllers<'a>(
    snapshot: &'a Snapshot,
    gate: &ReadinessGate,
) -> Vec<&'a Deployment> {
    let mut known = GATE_CONTROLLERS.iter();
    let Some((_, name)) = known.find(|(prefix, _)| gate.condition_type.starts_with(prefix)) else {
        return Vec::new();
    };
    let deployments = snapshot.deployments.loaded().iter();
    deployments
        .filter(|it| {
            it.metadata.name == *name || it.metadata.labels.get_str(NAME_LABEL) == Some(name)
        })
        .collect()
}

/// Returns why a new pod cannot start, if another pod of its template is in
/// `CreateContainerConfigError`, for example because a Secret or ConfigMap is missing. The error
/// occurs on every node, and the running pods started before it arose
/// (`pkg/kubelet/kuberuntime/kuberuntime_container.go`, startContainer).
pub(crate) fn container_config_error<'p>(
    mut template_pods: impl Iterator<Item = &'p Pod>,
) -> Option<NeverReady> {
    const CONFIG_ERROR_REASON: &str = "CreateContainerConfigError";
    let pod = template_pods.find(|pod| {
        let statuses =
            pod.status.container_statuses.iter().chain(pod.status.init_container_statuses.iter());
        let mut waiting = statuses.filter_map(|status| status.state.waiting.as_ref());
        !pod.metadata.is_terminating()
            && waiting.any(|waiting| waiting.reason == CONFIG_ERROR_REASON)
    })?;
    let (namespace, name) = pod.key();
    Some(NeverReady {
        reason: format!("it has the template of {name}, which is in {CONFIG_ERROR_REASON}"),
        broken: format!("the configuration of {name}"),
        namespace: namespace.to_owned(),
    })
}

/// Returns whether a Deployment is known to have no Ready pod.
pub(crate) fn is_down(deployment: &Deployment) -> bool {
    let status = &deployment.status;
    deployment.spec.replicas == Some(0) || status.replicas > 0 && status.ready_replicas == 0
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::objects::PodTemplate;
    use crate::kubernetes::testing::snapshot;

    fn controller_yaml(name: &str, wanted: u8, there: u8, ready: u8) -> String {
        format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}, namespace: \
                    kube-system, labels: {{app.kubernetes.io/name: aws-load-balancer-controller}}}}, \
                    spec: {{replicas: {wanted}}}, status: {{replicas: {there}, readyReplicas: \
                    {ready}}}}}\n---\n"
        )
    }

    #[test]
    fn a_gate_needs_the_controller_that_sets_it() {
        let gated = |condition: &str| -> PodTemplate {
            let text = format!("{{spec: {{readinessGates: [{{conditionType: {condition}}}]}}}}");
            serde_saphyr::from_str(&text).unwrap()
        };
        let target = gated("target-health.elbv2.k8s.aws/k8s-shop-web");
        for (setters, is_down) in [
            (controller_yaml("alb", 1, 1, 0), true),
            (controller_yaml("alb", 0, 0, 0), true),
            (controller_yaml("alb", 2, 2, 1), false),
            // A manifest may have no status.
            (controller_yaml("alb", 1, 0, 0), false),
            ([controller_yaml("alb", 1, 1, 0), controller_yaml("other", 1, 1, 1)].concat(), false),
            (String::new(), false),
        ] {
            let cluster = snapshot(&setters);
            assert_eq!(
                gate_controller_down(&cluster, &target.spec).is_some(),
                is_down,
                "{setters}"
            );
            assert_eq!(gate_controller_down(&cluster, &gated("example.org/own").spec), None);
        }
    }
}
