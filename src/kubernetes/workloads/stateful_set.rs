//! The StatefulSet controller, which recreates a pod under the same name once the old object is
//! gone.
//!
//! Follows `k8s.io/kubernetes/pkg/controller/statefulset/stateful_set_control.go`
//! (`processReplica`, `updateStatefulSet`) and `stateful_set_utils.go` in the same package
//! (`podInOrdinalRange`, `newVersionedStatefulSetPod`).

use crate::cluster::objects::{
    ClaimSource, EphemeralSource, Pod, PodSpec, StatefulSet, StatefulSetStatus, Volume,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::versions::STATEFUL_SET_MAX_UNAVAILABLE;

/// The labels that tell the pods of a StatefulSet apart. A replacement gets the same ones
/// (`pkg/controller/statefulset/stateful_set_utils.go`, updateIdentity).
pub(crate) const IDENTITY_LABELS: [&str; 2] =
    ["apps.kubernetes.io/pod-index", "statefulset.kubernetes.io/pod-name"];

/// Label that holds a pod's revision.
const REVISION_LABEL: &str = "controller-revision-hash";

/// Returns the desired replica count.
pub(crate) fn desired_replicas(set: &StatefulSet) -> i64 {
    set.spec.replicas.unwrap_or(1)
}

/// Returns whether the policy is `OrderedReady`, under which a missing, terminating or unready pod
/// blocks the creation of all higher ordinals.
pub(crate) fn is_ordered(set: &StatefulSet) -> bool {
    set.spec.pod_management_policy != "Parallel"
}

/// Parses the ordinal from a pod name.
pub(crate) fn ordinal(pod: &str) -> Option<i64> {
    pod.rsplit_once('-').and_then(|(_, ordinal)| ordinal.parse().ok())
}

/// Returns an ordinal's offset from `spec.ordinals.start`.
pub(crate) fn ordinal_offset(set: &StatefulSet, ordinal: i64) -> i64 {
    ordinal.saturating_sub(set.spec.ordinals.start)
}

/// Returns whether the named pod's ordinal is within the set's desired range.
pub(crate) fn wants_pod(set: &StatefulSet, pod: &str) -> bool {
    ordinal(pod)
        .is_some_and(|ordinal| (0..desired_replicas(set)).contains(&ordinal_offset(set, ordinal)))
}

/// Returns whether a rollout is incomplete, so that not all pods have the latest template.
pub(crate) fn is_rolling_out(set: &StatefulSet) -> bool {
    let StatefulSetStatus { current_revision, update_revision, .. } = &set.status;
    !update_revision.is_empty() && current_revision != update_revision
}

/// The template revision from which a pod is recreated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Revision {
    /// The template in the spec (`updateRevision`).
    Update,
    /// The previous template (`currentRevision`). It is not read, so only an existing pod shows it.
    Current,
}

/// Returns the revision from which a pod is recreated (newVersionedStatefulSetPod).
///
/// During a rollout, including a stuck one, only ordinals below the partition keep the old
/// template. Without a partition, the cutoff is the number of other pods that still have the old
/// template. With `OnDelete`, deleting a pod always updates it.
pub(crate) fn replacement_revision(snapshot: &Snapshot, set: &StatefulSet, pod: &Pod) -> Revision {
    let strategy = &set.spec.update_strategy;
    if !is_rolling_out(set) || strategy.kind == "OnDelete" {
        return Revision::Update;
    }
    let partition = match strategy.rolling_update.partition {
        Some(partition) => partition,
        // A pod recreated from the old template starts unready, so it is updated immediately
        // (updateStatefulSetAfterInvariantEstablished).
        None if !is_ordered(set) && STATEFUL_SET_MAX_UNAVAILABLE.is_enabled(snapshot) => 0,
        None => set
            .status
            .current_replicas
            .saturating_sub(old_revision_pods_on_node(snapshot, set, pod)),
    };
    match ordinal(&pod.metadata.name)
        .is_some_and(|ordinal| ordinal_offset(set, ordinal) < partition)
    {
        true => Revision::Current,
        false => Revision::Update,
    }
}

/// Counts this pod and the set's old-revision pods on its node, which are evicted together.
fn old_revision_pods_on_node(snapshot: &Snapshot, set: &StatefulSet, pod: &Pod) -> i64 {
    let siblings = snapshot.pods.loaded_in_namespace(&pod.metadata.namespace).iter();
    let leaving = siblings.filter(|other| {
        other.metadata.name != pod.metadata.name
            && other.node() == pod.node()
            && other.metadata.controller() == pod.metadata.controller()
            && has_revision(set, Revision::Current, other)
    });
    i64::try_from(leaving.count()).unwrap_or(i64::MAX).saturating_add(1)
}

/// Returns whether a pod was created from the given revision.
pub(crate) fn has_revision(set: &StatefulSet, revision: Revision, pod: &Pod) -> bool {
    let hash = match revision {
        Revision::Update => &set.status.update_revision,
        Revision::Current => &set.status.current_revision,
    };
    hash.is_empty() || self::pod_revision(pod).is_none_or(|own| own == hash)
}

/// Returns the revision from which a pod was created.
pub(crate) fn pod_revision(pod: &Pod) -> Option<&str> {
    pod.metadata.labels.get_str(REVISION_LABEL)
}

/// Adds the volumes for the named pod's `volumeClaimTemplates`. Each replaces any volume of the
/// same name (`updateStorage` in `stateful_set_utils.go`).
pub(crate) fn add_claims(set: &StatefulSet, pod: &str, spec: &mut PodSpec) {
    let claims = &set.spec.volume_claim_templates;
    spec.volumes.retain(|volume| !claims.iter().any(|claim| claim.metadata.name == volume.name));
    spec.volumes.extend(claims.iter().map(|claim| Volume {
        name: claim.metadata.name.clone(),
        persistent_volume_claim: Some(ClaimSource {
            claim_name: format!("{}-{pod}", claim.metadata.name),
            read_only: false,
        }),
        ephemeral: Some(Box::new(EphemeralSource { volume_claim_template: claim.clone() })),
        ..Volume::default()
    }));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(spec: &str, status: &str) -> StatefulSet {
        serde_saphyr::from_str(&format!("{{spec: {{{spec}}}, status: {{{status}}}}}")).unwrap()
    }

    #[test]
    fn a_set_wants_its_ordinals_only() {
        let two = set("replicas: 2", "");
        assert!(
            wants_pod(&two, "db-0")
                && wants_pod(&two, "db-1")
                && !wants_pod(&two, "db-2")
                && !wants_pod(&two, "db")
        );
        let from_five = set("replicas: 2, ordinals: {start: 5}", "");
        assert!(
            !wants_pod(&from_five, "db-4")
                && wants_pod(&from_five, "db-6")
                && !wants_pod(&from_five, "db-7")
        );
        assert!(!wants_pod(&from_five, "db-9223372036854775807"));
    }

    fn rolling_update(partition: i64) -> String {
        format!(
            "updateStrategy: {{type: RollingUpdate, rollingUpdate: {{partition: {partition}}}}}"
        )
    }

    #[test]
    fn only_ordinals_below_the_partition_keep_the_old_revision() {
        let revisions = "currentRevision: a, updateRevision: b";
        for (spec, status, expected) in [
            (rolling_update(0), revisions, [false, false]),
            (rolling_update(1), revisions, [true, false]),
            (rolling_update(2), revisions, [true, true]),
            (rolling_update(2), "currentRevision: b, updateRevision: b", [false, false]),
            (rolling_update(2), "", [false, false]),
            (format!("{}, ordinals: {{start: 1}}", rolling_update(1)), revisions, [true, true]),
            ("updateStrategy: {type: OnDelete}".to_owned(), revisions, [false, false]),
            (
                "updateStrategy: {type: RollingUpdate}".to_owned(),
                "currentRevision: a, updateRevision: b, currentReplicas: 2",
                [true, false],
            ),
        ] {
            let set = set(&spec, status);
            let keeps_old = ["db-0", "db-1"].map(|name| {
                let mut pod = Pod::default();
                pod.metadata.name = name.to_owned();
                replacement_revision(&Snapshot::default(), &set, &pod) == Revision::Current
            });
            assert_eq!(keeps_old, expected, "{spec} {status}");
        }
    }

    #[test]
    fn matches_pods_to_revisions() {
        let pod = |labels: &str| -> Pod {
            serde_saphyr::from_str(&format!("{{metadata: {{labels: {{{labels}}}}}}}")).unwrap()
        };
        let set = set("", "currentRevision: a, updateRevision: b");
        let [old, new] = ["a", "b"].map(|name| pod(&format!("controller-revision-hash: {name}")));
        assert!(
            has_revision(&set, Revision::Update, &new)
                && !has_revision(&set, Revision::Update, &old)
        );
        assert!(has_revision(&set, Revision::Current, &old));
        assert!(!has_revision(&set, Revision::Current, &new));
        assert!(has_revision(&set, Revision::Update, &pod("")));
    }
}
