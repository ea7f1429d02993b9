//! The ServiceAccount plugin, which rejects pods whose ServiceAccount does not exist
//! (`plugin/pkg/admission/serviceaccount/admission.go`).

use super::Obstacle;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::PodSpec;
use crate::cluster::snapshot::{NotRead, Reason, Scope, Snapshot, Source};

/// Returns whether the account can be missing. `default` cannot, as it is recreated immediately.
pub fn named_account(name: &str) -> bool {
    !name.is_empty() && name != "default"
}

/// Returns an obstacle if the pod's ServiceAccount is missing or was not read. Every namespace has
/// at least one, so input files that contain none are treated as incomplete.
pub(super) fn obstacle(snapshot: &Snapshot, namespace: &str, spec: &PodSpec) -> Option<Obstacle> {
    let name = spec.service_account_name.as_deref().filter(|name| named_account(name))?;
    let accounts = &snapshot.service_accounts;
    let unread = |missing| Obstacle::Unread {
        what: format!("whether the service accounts of namespace {namespace} still exist"),
        missing,
    };
    match accounts.get(namespace, name) {
        Ok(Some(_)) => None,
        Ok(None) if snapshot.source == Source::Files && accounts.seen_in(namespace).is_empty() => {
            Some(unread(NotRead {
                kind: Kind::ServiceAccount,
                scope: Scope::Namespace(namespace.to_owned()),
                reason: Reason::NotWhole,
            }))
        }
        Ok(None) => Some(Obstacle::Refused(format!(
            "error looking up service account {namespace}/{name}: serviceaccount \"{name}\" not \
                found"
        ))),
        Err(missing) => Some(unread(missing)),
    }
}
