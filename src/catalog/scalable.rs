//! Applications whose makers document several replicas, and the keys of their charts for that.

use crate::cluster::objects::{Deployment, PodTemplate};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::components::flag_value;
use crate::kubernetes::workloads::WorkloadKey;

use super::charts::{
    ARGO_CD, CERT_MANAGER, CLOUDNATIVE_PG, COREDNS, Chart, INGRESS_NGINX, KEDA, KYVERNO,
    METRICS_SERVER, VAULT,
};

const NAME: &str = "app.kubernetes.io/name";
const COMPONENT: &str = "app.kubernetes.io/component";
const PART_OF: &str = "app.kubernetes.io/part-of";

/// An application that tolerates several replicas.
#[derive(Debug)]
pub(crate) struct Scalable {
    /// The labels of its pods.
    labels: &'static [(&'static str, &'static str)],
    /// A part of its image.
    image: &'static str,
    /// Its chart, if the key's place in it is known.
    pub chart: Option<&'static Chart>,
    /// The chart's key for the replicas.
    pub key: &'static str,
    /// The other effect of that key, if the application scales only with it.
    pub needed_effect: Option<&'static str>,
}

const fn entry(
    labels: &'static [(&'static str, &'static str)],
    chart: &'static Chart,
    key: &'static str,
) -> Scalable {
    Scalable { labels, image: "", chart: Some(chart), key, needed_effect: None }
}

const ELECTS: Option<&str> = Some("turns its leader election on");

#[rustfmt::skip]
const SCALABLE: &[Scalable] = &[
    // https://kubernetes.io/docs/tasks/administer-cluster/dns-horizontal-autoscaling/
    entry(&[("k8s-app", "kube-dns")], &COREDNS, "replicaCount"),
    entry(&[("k8s-app", "coredns")], &COREDNS, "replicaCount"),
    // kubernetes/ingress-nginx: `controller.replicaCount` in `charts/ingress-nginx/values.yaml`.
    entry(&[(NAME, "ingress-nginx"), (COMPONENT, "controller")], &INGRESS_NGINX, "controller.replicaCount"),
    // kubernetes-sigs/metrics-server: "High Availability" in `README.md`.
    entry(&[(NAME, "metrics-server")], &METRICS_SERVER, "replicas"),
    entry(&[("k8s-app", "metrics-server")], &METRICS_SERVER, "replicas"),
    // https://cert-manager.io/docs/installation/best-practice/#high-availability
    entry(&[(NAME, "cert-manager"), (COMPONENT, "controller")], &CERT_MANAGER, "replicaCount"),
    Scalable { image: "cert-manager", ..entry(&[(NAME, "cainjector")], &CERT_MANAGER, "cainjector.replicaCount") },
    Scalable { image: "cert-manager", ..entry(&[(NAME, "webhook")], &CERT_MANAGER, "webhook.replicaCount") },
    // kyverno/kyverno: "High availability" in `charts/kyverno/README.md`. The chart accepts two
    // replicas, although it recommends three.
    entry(&[(PART_OF, "kyverno"), (COMPONENT, "admission-controller")], &KYVERNO, "admissionController.replicas"),
    entry(&[(PART_OF, "kyverno"), (COMPONENT, "background-controller")], &KYVERNO, "backgroundController.replicas"),
    entry(&[(PART_OF, "kyverno"), (COMPONENT, "cleanup-controller")], &KYVERNO, "cleanupController.replicas"),
    entry(&[(PART_OF, "kyverno"), (COMPONENT, "reports-controller")], &KYVERNO, "reportsController.replicas"),
    // argoproj/argo-helm: "HA mode without autoscaling" in `charts/argo-cd/README.md`.
    entry(&[(NAME, "argocd-repo-server")], &ARGO_CD, "repoServer.replicas"),
    entry(&[(NAME, "argocd-server")], &ARGO_CD, "server.replicas"),
    Scalable { needed_effect: ELECTS, ..entry(&[(NAME, "argocd-applicationset-controller")], &ARGO_CD, "applicationSet.replicas") },
    // kedacore/charts: the comments on `replicaCount` in `keda/values.yaml`.
    entry(&[("app", "keda-operator")], &KEDA, "operator.replicaCount"),
    entry(&[("app", "keda-operator-metrics-apiserver")], &KEDA, "metricsServer.replicaCount"),
    entry(&[("app", "keda-admission-webhooks")], &KEDA, "webhooks.replicaCount"),
    // cloudnative-pg/cloudnative-pg: `docs/src/installation_upgrade.md`. It elects a leader.
    entry(&[(NAME, "cloudnative-pg")], &CLOUDNATIVE_PG, "replicaCount"),
    // hashicorp/vault-helm: `injector.leaderElector` in `values.yaml`.
    Scalable { needed_effect: ELECTS, ..entry(&[(NAME, "vault-agent-injector")], &VAULT, "injector.replicas") },
    // prometheus-community/helm-charts: `charts/alertmanager/templates/statefulset.yaml`. It is
    // usually a subchart.
    Scalable {
        labels: &[(NAME, "alertmanager")], image: "", chart: None, key: "replicaCount",
        needed_effect: Some("joins the replicas into a cluster"),
    },
];

/// Returns the entry of an application.
pub(crate) fn find(template: &PodTemplate) -> Option<&'static Scalable> {
    SCALABLE.iter().find(|Scalable { labels, image, .. }| {
        labels.iter().all(|(key, value)| template.metadata.labels.get_str(key) == Some(value))
            && template.spec.containers.iter().any(|container| container.image.contains(image))
    })
}

/// Returns whether a Deployment is known to tolerate more replicas without any other change.
pub(crate) fn is_scalable(deployment: &Deployment) -> bool {
    find(&deployment.spec.template).is_some_and(|entry| entry.needed_effect.is_none())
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
