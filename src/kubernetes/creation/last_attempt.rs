//! A ReplicaSet keeps the error with which its last pod was rejected, until a creation succeeds
//! (`pkg/controller/replicaset/replica_set_utils.go`, calculateStatus). Its running pods are no
//! evidence then that another one is admitted.

use super::Obstacle;
use crate::cluster::objects::ReplicaSet;
use crate::cluster::snapshot::Snapshot;

/// In the messages of the rules of this folder.
const SIMULATED: [&str; 6] = [
    "forbidden: failed quota",
    "usage per ",
    "must be less than or equal to",
    "error looking up service account",
    "no PriorityClass with name",
    "pod rejected: RuntimeClass",
];

/// What stood against the last pod of a ReplicaSet, unless the drain's own rules decide that anew.
pub fn obstacle(snapshot: &Snapshot, set: &ReplicaSet) -> Option<Obstacle> {
    let failed = set.status.conditions.iter().find(|condition| {
        condition.kind == "ReplicaFailure"
            && condition.status == "True"
            && condition.reason == "FailedCreate"
    })?;
    // The condition has the API server's message, and no code.
    let (message, meta) = (failed.message.as_str(), &set.metadata);
    // The controller backs off for minutes, so the cause may be gone by now.
    if !snapshot.admission_assumed && SIMULATED.iter().any(|words| message.contains(words)) {
        return None;
    }
    if message.contains("exceeded quota") {
        // The evicted pod gives its share back, which may be enough.
        return snapshot.quotas.seen_in(&meta.namespace).is_empty().then(|| Obstacle::Undecided {
            what: format!("whether a quota admits the next pod of {}", meta.name),
            why: format!("its last one was rejected: {message}"),
            dry_run_tells: true,
        });
    }
    let no_webhooks = snapshot.mutating_webhooks.seen().is_empty()
        && snapshot.validating_webhooks.seen().is_empty();
    let passing = message.contains("failed calling webhook") && !no_webhooks;
    (!passing).then(|| {
        Obstacle::Refused(format!("the last pod of {} was rejected: {message}", meta.name))
    })
}
