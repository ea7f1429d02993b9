//! The size limit of a client-side apply, which copies the whole manifest into an annotation
//! (`k8s.io/kubectl/pkg/util/apply.go`; TotalAnnotationSizeLimitB in `k8s.io/apimachinery`).

use serde_json::Value;

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause, ServerAnswer};
use crate::cluster::objects::LAST_APPLIED_ANNOTATION;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::str_or_empty;

use super::definitions;
use super::manifest::{Applier, Manifests};

const MAX_ANNOTATION_BYTES: usize = 256 << 10;

fn annotation_bytes(manifest: &Value) -> usize {
    let copy = definitions::expanded(manifest).to_string();
    // Go writes each of these as `\u00XX`.
    let escapes = 5 * copy.matches(['<', '>', '&']).count();
    let own = manifest["metadata"]["annotations"].as_object().into_iter().flatten();
    let own: usize = own.map(|(key, value)| key.len() + str_or_empty(value).len()).sum();
    own + LAST_APPLIED_ANNOTATION.len() + copy.len() + escapes
}

impl Manifests {
    /// Rejects an object that is too large, if it is known to be applied by a client.
    pub(super) fn check_last_applied(
        &self,
        snapshot: &Snapshot,
        manifest: &Value,
    ) -> Option<Rejection> {
        let id = ObjectId::of(manifest);
        let request = self.sync_request(manifest);
        let live = match snapshot.change_lookups.answers.get(&id) {
            Some(ServerAnswer::Stored { live, .. }) => live.as_ref(),
            _ => snapshot.change_lookups.whole_object(&id),
        };
        let was_applied = live.is_some_and(|live| {
            live["metadata"]["annotations"][LAST_APPLIED_ANNOTATION].is_string()
        });
        let is_known =
            self.kubectl.is_some() || request.is_some_and(|request| request.applier.is_some());

        let is_client_side = if is_known {
            self.applier(manifest) == Applier::KubectlClient
                && !request.is_some_and(|request| request.is_put)
        } else {
            was_applied
                && self.release_of(manifest).is_none()
                && !live.is_some_and(super::helm::is_managed)
        };
        let why =
            "is invalid: a client-side apply copies it into an annotation, which is over 256 KiB";
        (is_client_side && annotation_bytes(manifest) > MAX_ANNOTATION_BYTES)
            .then(|| Rejection::new(RejectionCause::TooLargeForClient, &id, why))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_annotation_counts_twice_and_an_escaped_character_six_times() {
        let size = |note: &str, text: &str| {
            annotation_bytes(&json!({"metadata": {"annotations": {"a": note}}, "data": text}))
        };
        assert_eq!((size("x", "") - size("", ""), size("", "<") - size("", "")), (2, 6));
    }
}
