//! Applications that must not run two pods, although their Deployment's strategy allows it.

use crate::cluster::objects::{Deployment, PodTemplate};
use crate::gpustack::components::flag_value;

/// The `app.kubernetes.io/name` label of each application's pods, and what a second pod does.
const SINGLETONS: &[(&str, &str)] = &[
    // argoproj/argo-cd: `docs/operator-manual/high_availability.md`.
    ("argocd-dex-server", "two Dex pods would disagree about logins, which they keep in memory"),
    ("argocd-redis", "a second Redis would split Argo CD's cache"),
    // argoproj/argo-helm: `charts/argo-cd/values.yaml`. The first has no value for its replicas.
    ("argocd-notifications-controller", "two pods would send each notification twice"),
    ("argocd-application-controller", "its replicas are shards, each with its own clusters"),
    // The chart enables leader election only for more than one replica
    // (https://github.com/hashicorp/vault-helm/issues/331).
    (
        "vault-agent-injector",
        "it elects no leader, so a second pod would overwrite the webhook's CA",
    ),
];

/// Returns the harm that a second pod does, if the template is that of a known singleton.
pub(crate) fn harm_of_second_pod(template: &PodTemplate) -> Option<&'static str> {
    let label = |key| template.metadata.labels.get_str(key);
    // jupyterhub/zero-to-jupyterhub-k8s: `deploymentStrategy` in `jupyterhub/values.yaml`.
    if label("app") == Some("jupyterhub") && matches!(label("component"), Some("hub" | "proxy")) {
        return Some("two pods can make JupyterHub delete the pods of its users");
    }
    let name = label("app.kubernetes.io/name")?;
    SINGLETONS.iter().find(|(known, _)| *known == name).map(|(_, harm)| *harm)
}

/// The flags with which controllers enable leader election.
const ELECTION_FLAGS: [&str; 3] = ["leader-elect", "leader-election", "enable-leader-election"];

/// Returns the flag that turns leader election off, if there is one.
pub(crate) fn disabled_election_flag(deployment: &Deployment) -> Option<&'static str> {
    ELECTION_FLAGS.iter().copied().find(|flag| flag_value(deployment, None, flag) == Some("false"))
}
