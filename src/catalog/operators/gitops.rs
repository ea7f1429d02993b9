//! Detects objects managed by a GitOps controller, which reverts manual changes.

use crate::cluster::objects::{Meta, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::object_change::FLUX_FIELD_MANAGER;
use crate::kubernetes::workloads::WorkloadKey;

use super::owners;

const FLUX: &str = "Flux";

/// The annotation or label that each GitOps controller sets on its objects.
///
/// Argo CD's older tracking label, `app.kubernetes.io/instance`, is omitted because Helm charts set
/// it too. Argo CD's own chart uses `argocd.argoproj.io/instance` instead. Sources: argoproj/argo-cd: `docs/user-guide/resource_tracking.md`; fluxcd/flux2: `docs/`
/// of its kustomize and helm controllers.
const GITOPS_MARKERS: [(&str, &str); 4] = [
    ("argocd.argoproj.io/tracking-id", "Argo CD"),
    ("argocd.argoproj.io/instance", "Argo CD"),
    ("kustomize.toolkit.fluxcd.io/name", FLUX),
    ("helm.toolkit.fluxcd.io/name", FLUX),
];

/// Returns the GitOps controller that applies an object, and the name of its application.
pub(crate) fn gitops_application(object: &Meta) -> Option<(&'static str, &str)> {
    GITOPS_MARKERS.iter().find_map(|(mark, program)| {
        let value = object.mark(mark)?;
        // Argo CD's tracking ID is `APPLICATION:GROUP/KIND:NAMESPACE/NAME`.
        Some((*program, value.split(':').next()?))
    })
}

/// Returns the metadata of a Deployment, a StatefulSet or a DaemonSet.
pub(crate) fn workload_metadata<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<&'a Meta> {
    let meta = owners::find_by_name(snapshot, ("apps", &key.kind), &key.namespace, &key.name);
    meta.filter(|_| key.kind != WorkloadKind::ReplicaSet)
}

/// Returns the field manager with which a manual change of a workload survives reconciliation.
///
/// Flux removes fields that kubectl's own managers set. For a restart that means a second rollout.
pub(crate) fn override_field_manager(
    snapshot: &Snapshot,
    key: &WorkloadKey,
) -> Option<&'static str> {
    let (program, _) = gitops_application(workload_metadata(snapshot, key)?)?;
    (program == FLUX).then_some(FLUX_FIELD_MANAGER)
}
