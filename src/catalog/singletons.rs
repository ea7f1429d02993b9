//! Applications that must not run two pods, although their Deployment's strategy allows it.

use crate::cluster::objects::Deployment;
use crate::gpustack::components::flag_value;

/// The `app.kubernetes.io/name` label of each application's pods, and what a second pod does.
const SINGLETONS: &[(&str, &str)] = &[
    // argoproj/argo-cd: `docs/operator-manual/high_availability.md`.
    ("argocd-dex-server", "two Dex pods would disagree about logins, which they keep in memory"),
    ("argocd-redis", "a second Redis would split Argo CD's cache"),
    // The chart enables leader election only for more than one replica
    // (https://github.com/hashicorp/vault-helm/issues/331).
    (
        "vault-agent-injector",
        "it elects no leader, so a second pod would overwrite the webhook's CA",
    ),
];

/// Returns the harm that a second pod does, if the Deployment is a known singleton.
pub(crate) fn harm_of_second_pod(deployment: &Deployment) -> Option<&'static str> {
    // An installation with several replicas was configured for them.
    if deployment.spec.replicas.unwrap_or(1) > 1 {
        return None;
    }
    let name = deployment.spec.template.metadata.labels.get_str("app.kubernetes.io/name")?;
    SINGLETONS.iter().find(|(known, _)| *known == name).map(|(_, harm)| *harm)
}

/// The flags with which controllers enable leader election.
const ELECTION_FLAGS: [&str; 3] = ["leader-elect", "leader-election", "enable-leader-election"];

/// Returns whether a flag turns leader election off.
pub(crate) fn elects_no_leader(deployment: &Deployment) -> bool {
    ELECTION_FLAGS.iter().any(|flag| flag_value(deployment, None, flag) == Some("false"))
}
