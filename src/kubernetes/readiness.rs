//! Detects new pods that cannot become Ready, from their readiness gates and from their peers.
//!
//! A pod with a readiness gate is Ready only after a controller sets the gate's condition
//! (`pkg/kubelet/status/generate.go`, GeneratePodReadyCondition).

use crate::cluster::objects::{ContainerWaiting, Deployment, Lease, Pod, PodSpec, ReadinessGate};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::leases::{self, HolderFormat};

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
    /// The repair, of something in `namespace`.
    pub step: String,
    pub namespace: String,
    /// The kind and the name of the object in `namespace` that the step repairs.
    pub broken_object: Option<(&'static str, String)>,
}

const CONFIG_ERROR_REASON: &str = "CreateContainerConfigError";

pub(super) fn config_error(pod: &Pod) -> Option<&ContainerWaiting> {
    if pod.metadata.is_terminating() {
        return None;
    }
    waiting_states(pod).find(|waiting| waiting.reason == CONFIG_ERROR_REASON)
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
            step: format!("repair {}", first.name),
            namespace: first.namespace.to_string(),
            broken_object: None,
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
pub(super) fn container_config_error<'p>(
    mut template_pods: impl Iterator<Item = &'p Pod>,
) -> Option<NeverReady> {
    let pod = template_pods.find(|pod| config_error(pod).is_some())?;
    let (namespace, name) = pod.key();
    Some(NeverReady {
        reason: format!("it has the template of {name}, which is in {CONFIG_ERROR_REASON}"),
        step: format!("repair the configuration of {name}"),
        namespace: namespace.to_owned(),
        broken_object: None,
    })
}

/// Returns why the containers of a pod do not run.
fn waiting_states(pod: &Pod) -> impl Iterator<Item = &ContainerWaiting> {
    let statuses =
        pod.status.container_statuses.iter().chain(pod.status.init_container_statuses.iter());
    statuses.filter_map(|status| status.state.waiting.as_ref())
}

/// Returns the Lease that a workload's pods seem to need in order to be Ready: its holder is the
/// only Ready pod, although the others run and have never restarted.
pub(crate) fn lease_needed_for_readiness<'a>(
    snapshot: &'a Snapshot,
    pods: &[&Pod],
) -> Option<&'a Lease> {
    let (ready, standbys): (Vec<&Pod>, Vec<&Pod>) = pods.iter().partition(|pod| pod.is_ready());
    let is_idle = |pod: &&Pod| {
        snapshot.is_pod_running(pod)
            && !pod.status.has_restarted()
            && waiting_states(pod).next().is_none()
    };
    let [leader] = ready.as_slice() else { return None };
    if standbys.is_empty() || !standbys.iter().all(is_idle) {
        return None;
    }
    snapshot.leases.loaded_in_namespace(&leader.metadata.namespace).iter().find(|lease| {
        let holder = leases::resolve_holder(snapshot, lease, HolderFormat::Unknown, &|_| false);
        holder.pod().is_some_and(|pod| pod.key() == leader.key())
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
