//! Uses a ReplicaSet's last creation error as evidence about its next pod.
//!
//! The ReplicaSet keeps the error until a creation succeeds
//! (`pkg/controller/replicaset/replica_set_utils.go`, calculateStatus). While it is set, the
//! running pods do not prove that another one would be admitted.

use super::AdmissionObstacle;
use crate::cluster::dry_run_results::WebhookCall;
use crate::cluster::objects::ReplicaSet;
use crate::cluster::objects::WrittenCondition;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::admission;
use crate::text::quoted::Quoted;

const EXCEEDED_QUOTA: &str = "exceeded quota";
const FAILED_QUOTA: &str = "forbidden: failed quota";

/// Fragments of the error messages of the admission plugins that are simulated here.
const SIMULATED_ERRORS: [&str; 6] = [
    FAILED_QUOTA,
    "usage per ",
    "must be less than or equal to",
    "error looking up service account",
    "no PriorityClass with name",
    "pod rejected: RuntimeClass",
];

/// Returns the error that rejected the ReplicaSet's last pod.
pub(crate) fn creation_error(set: &ReplicaSet) -> Option<&Quoted> {
    Some(&failed_creation(set)?.message)
}

/// The condition carries only the message (`k8s.io/apiserver/pkg/admission/plugin/resourcequota`).
pub(crate) fn is_from_quota(error: &Quoted) -> bool {
    [EXCEEDED_QUOTA, FAILED_QUOTA].iter().any(|start| error.unshortened().contains(start))
}

pub(in crate::kubernetes) fn failed_creation(set: &ReplicaSet) -> Option<&WrittenCondition> {
    set.status.conditions.iter().find(|condition| {
        condition.kind == "ReplicaFailure"
            && condition.status == "True"
            && condition.reason == "FailedCreate"
    })
}

/// Returns the error that rejected the ReplicaSet's last pod, unless the simulation re-evaluates
/// its cause.
pub(in crate::kubernetes) fn obstacle(
    snapshot: &Snapshot,
    set: &ReplicaSet,
) -> Option<AdmissionObstacle> {
    // The condition carries only the API server's message, without a status code.
    let (message, meta) = (creation_error(set)?, &set.metadata);
    let text = message.unshortened();
    // The controller backs off for minutes, so the cause may already be fixed.
    if !snapshot.admission_assumed
        && SIMULATED_ERRORS.iter().any(|fragment| text.contains(fragment))
    {
        return None;
    }
    if text.contains(EXCEEDED_QUOTA) {
        // Evicting the old pod frees its quota, which may be enough.
        return snapshot.quotas.loaded_in_namespace(&meta.namespace).is_empty().then(|| {
            AdmissionObstacle::Undecided {
                what: format!("whether a quota admits the next pod of {}", meta.name),
                why: format!("its last one was rejected: {message}"),
                dry_run_tells: true,
            }
        });
    }
    let (webhooks, unread) = admission::all_webhooks(snapshot);
    if let Some(WebhookCall::Failed(name)) = WebhookCall::from_message(text)
        && webhooks.is_empty()
        && let Some(missing) = unread.into_iter().next()
    {
        return Some(AdmissionObstacle::Unread {
            what: format!("whether webhook {name} still fails"),
            missing,
        });
    }
    // `webhook_failures` decides whether a webhook behind a Service still fails.
    let transient = match WebhookCall::from_message(text) {
        Some(WebhookCall::Failed(name)) => {
            !webhooks.is_empty()
                && webhooks.iter().all(|known| {
                    known.webhook.name != name || known.webhook.client_config.service.is_some()
                })
        }
        _ => false,
    };
    (!transient).then(|| {
        AdmissionObstacle::Refused(format!("the last pod of {} was rejected: {message}", meta.name))
    })
}
