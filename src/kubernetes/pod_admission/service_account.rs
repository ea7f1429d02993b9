//! The ServiceAccount plugin, which rejects pods whose ServiceAccount does not exist
//! (`plugin/pkg/admission/serviceaccount/admission.go`).

use super::AdmissionObstacle;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::PodSpec;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot, SnapshotSource};

/// Returns whether the account can be missing. `default` cannot, as it is recreated immediately.
pub(crate) fn uses_custom_account(name: &str) -> bool {
    !name.is_empty() && name != "default"
}

/// Returns whether input files lack accounts of a namespace. Every namespace has `default`
/// (`pkg/controller/serviceaccount/serviceaccounts_controller.go`).
pub(crate) fn lacks_accounts(snapshot: &Snapshot, namespace: &str) -> bool {
    snapshot.source == SnapshotSource::Files
        && snapshot.service_accounts.find(namespace, "default").is_none()
}

/// Returns an obstacle if the pod's ServiceAccount is missing or was not read.
pub(super) fn obstacle(
    snapshot: &Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Option<AdmissionObstacle> {
    let name = spec.service_account_name.as_deref().filter(|name| uses_custom_account(name))?;
    let accounts = &snapshot.service_accounts;
    let unread = |missing| AdmissionObstacle::Unread {
        what: format!("whether the service accounts of namespace {namespace} still exist"),
        missing,
    };
    match accounts.get(namespace, name) {
        Ok(Some(_)) => None,
        Ok(None) if lacks_accounts(snapshot, namespace) => Some(unread(NotRead {
            kind: Kind::ServiceAccount,
            scope: Scope::Namespace(namespace.to_owned()),
            reason: if accounts.loaded_in_namespace(namespace).is_empty() {
                NotReadReason::IncompleteCapture
            } else {
                NotReadReason::Truncated
            },
        })),
        Ok(None) => Some(AdmissionObstacle::Refused(format!(
            "error looking up service account {namespace}/{name}: serviceaccount \"{name}\" not \
                found"
        ))),
        Err(missing) => Some(unread(missing)),
    }
}
