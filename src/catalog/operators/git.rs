//! Objects that a program copies from a git repository: it undoes what is changed by hand.

use crate::cluster::objects::{Meta, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

use super::owners;

const FLUX: &str = "Flux";

/// What each program marks its objects with: an annotation, or a label. Argo CD's older mark, the
/// label `app.kubernetes.io/instance`, is Helm's too, and tells nothing. (argoproj/argo-cd:
/// `docs/user-guide/resource_tracking.md`; fluxcd/flux2: `docs/` of its kustomize and helm
/// controllers.)
const MARKS: [(&str, &str); 3] = [
    ("argocd.argoproj.io/tracking-id", "Argo CD"),
    ("kustomize.toolkit.fluxcd.io/name", FLUX),
    ("helm.toolkit.fluxcd.io/name", FLUX),
];

fn writer(object: &Meta) -> Option<&'static str> {
    let marked =
        |mark: &str| object.annotations.contains_key(mark) || object.labels.contains_key(mark);
    MARKS.iter().find(|(mark, _)| marked(mark)).map(|(_, program)| *program)
}

/// The program that writes the replicas of a workload back, if one may.
pub fn writes_back(snapshot: &Snapshot, key: &WorkloadKey) -> Option<&'static str> {
    writer(owners::named(snapshot, ("apps", &key.kind), &key.namespace, &key.name)?)
}

/// The program that writes a budget back, if one may.
pub fn writes_budget_back(budget: &PodDisruptionBudget) -> Option<&'static str> {
    writer(&budget.metadata)
}

/// Returns the field manager with which a manual change of a workload survives reconciliation.
///
/// Flux removes fields that kubectl's own managers set. For a restart that means a second rollout.
pub fn field_manager(snapshot: &Snapshot, key: &WorkloadKey) -> Option<&'static str> {
    (writes_back(snapshot, key) == Some(FLUX)).then_some("flux-client-side-apply")
}
