//! Detects objects managed by a GitOps controller, which reverts manual changes.

use crate::cluster::objects::{Meta, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

use super::owners;

const FLUX: &str = "Flux";

/// The annotation or label that each GitOps controller sets on its objects.
///
/// Argo CD's older tracking label, `app.kubernetes.io/instance`, is omitted because Helm charts set
/// it too. Sources: argoproj/argo-cd: `docs/user-guide/resource_tracking.md`; fluxcd/flux2: `docs/`
/// of its kustomize and helm controllers.
const GITOPS_MARKERS: [(&str, &str); 3] = [
    ("argocd.argoproj.io/tracking-id", "Argo CD"),
    ("kustomize.toolkit.fluxcd.io/name", FLUX),
    ("helm.toolkit.fluxcd.io/name", FLUX),
];

fn gitops_controller(object: &Meta) -> Option<&'static str> {
    let marked =
        |mark: &str| object.annotations.contains_key(mark) || object.labels.contains_key(mark);
    GITOPS_MARKERS.iter().find(|(mark, _)| marked(mark)).map(|(_, program)| *program)
}

/// Returns the GitOps controller that may revert a change to the workload's replica count.
pub(crate) fn replicas_reverted_by(snapshot: &Snapshot, key: &WorkloadKey) -> Option<&'static str> {
    gitops_controller(owners::find_by_name(
        snapshot,
        ("apps", &key.kind),
        &key.namespace,
        &key.name,
    )?)
}

/// Returns the GitOps controller that may revert a change to the PDB.
pub(crate) fn budget_reverted_by(budget: &PodDisruptionBudget) -> Option<&'static str> {
    gitops_controller(&budget.metadata)
}

/// Returns the field manager with which a manual change of a workload survives reconciliation.
///
/// Flux removes fields that kubectl's own managers set. For a restart that means a second rollout.
pub(crate) fn override_field_manager(
    snapshot: &Snapshot,
    key: &WorkloadKey,
) -> Option<&'static str> {
    (replicas_reverted_by(snapshot, key) == Some(FLUX)).then_some("flux-client-side-apply")
}
