//! Applications whose makers document several replicas without further settings.

use crate::cluster::objects::{Deployment, PodTemplate};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::components::flag_value;
use crate::kubernetes::workloads::WorkloadKey;

const NAME: &str = "app.kubernetes.io/name";
const COMPONENT: &str = "app.kubernetes.io/component";

/// The labels of an application's pods, and a part of its image.
type Entry = (&'static [(&'static str, &'static str)], &'static str);

const SCALABLE: &[Entry] = &[
    // https://kubernetes.io/docs/tasks/administer-cluster/dns-horizontal-autoscaling/
    (&[("k8s-app", "kube-dns")], ""),
    (&[("k8s-app", "coredns")], ""),
    // kubernetes/ingress-nginx: `controller.replicaCount` in `charts/ingress-nginx/values.yaml`.
    (&[(NAME, "ingress-nginx"), (COMPONENT, "controller")], ""),
    // kubernetes-sigs/metrics-server: "High Availability" in `README.md`.
    (&[(NAME, "metrics-server")], ""),
    (&[("k8s-app", "metrics-server")], ""),
    // https://cert-manager.io/docs/installation/best-practice/#high-availability
    (&[(NAME, "cert-manager"), (COMPONENT, "controller")], ""),
    (&[(NAME, "cainjector")], "cert-manager"),
    (&[(NAME, "webhook")], "cert-manager"),
    // kyverno/kyverno: `admissionController.replicas` in `charts/kyverno/values.yaml`. The chart
    // accepts two, although https://kyverno.io/docs/high-availability/ recommends three.
    (&[("app.kubernetes.io/part-of", "kyverno"), (COMPONENT, "admission-controller")], ""),
    // argoproj/argo-cd: `docs/operator-manual/high_availability.md`.
    (&[(NAME, "argocd-repo-server")], ""),
    // cloudnative-pg/cloudnative-pg: `docs/src/installation_upgrade.md`. It elects a leader.
    (&[(NAME, "cloudnative-pg")], ""),
];

/// Returns whether a Deployment is known to tolerate more replicas.
pub(crate) fn is_scalable(deployment: &Deployment) -> bool {
    let template = &deployment.spec.template;
    SCALABLE.iter().any(|(labels, image)| {
        labels.iter().all(|(key, value)| template.metadata.labels.get_str(key) == Some(value))
            && template.spec.containers.iter().any(|it| it.image.contains(image))
    })
}

/// Returns the chart's value for the replicas of an application that only its chart can scale, and
/// what else that value does.
pub(crate) fn value_that_scales(template: &PodTemplate) -> Option<(&'static str, &'static str)> {
    match template.metadata.labels.get_str(NAME)? {
        // hashicorp/vault-helm: `injector.leaderElector` in `values.yaml`.
        "vault-agent-injector" => Some(("injector.replicas", "turns its leader election on")),
        // prometheus-community/helm-charts: `charts/alertmanager/templates/statefulset.yaml`.
        "alertmanager" => Some(("replicaCount", "joins the replicas into a cluster")),
        _ => None,
    }
}

/// Returns the ConfigMap of the proportional autoscaler that sets a workload's replicas at each poll
/// (kubernetes-sigs/cluster-proportional-autoscaler: `pkg/autoscaler/k8sclient/k8sclient.go`).
pub(crate) fn proportional_autoscaler<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a str> {
    let all = snapshot.deployments.cached_filter(|it| flag_value(it, None, "target").is_some());
    all.filter(|it| *it.metadata.namespace == key.namespace).find_map(|deployment| {
        let target = flag_value(deployment, None, "target")?;
        let config_map = flag_value(deployment, None, "configmap");
        config_map.filter(|_| target.eq_ignore_ascii_case(&key.kubectl_ref()))
    })
}
