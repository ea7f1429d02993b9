//! The rules for Longhorn's copies and shared volumes.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::providers;
use crate::checks::impact::event::{Circumstances, Event};
use crate::cluster::objects::{LonghornReplica, PersistentVolume};
use crate::document::phrasing::singular_or_plural;
use crate::simulation::frequency::Frequency;

use super::users::Cause;
use super::{Group, LASTING_OUTAGE, MemberLoss, SHORT_OUTAGE, covered};

/// Returns the nodes with a healthy copy of each volume (longhorn/longhorn-manager,
/// `controller/volume_controller.go`, isHealthyAndActiveReplica).
fn healthy_copies(replicas: &[LonghornReplica]) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut copies: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for LonghornReplica { metadata, spec } in replicas {
        let is_active = spec.active != Some(false) && !metadata.is_terminating();
        if is_active && !spec.healthy_at.is_empty() && spec.failed_at.is_empty() {
            copies.entry(spec.volume_name.as_str()).or_default().insert(spec.node_id.as_str());
        }
    }
    copies
}

impl Event<'_> {
    pub(super) fn check_longhorn_copies(
        &self,
        group: &Group<'_>,
        facts: &mut Circumstances,
    ) -> Option<MemberLoss> {
        let lost = BTreeSet::from_iter(group.stopped.iter().filter_map(|it| it.pod.node()));
        let copies = healthy_copies(self.snapshot.longhorn_replicas.loaded());
        let every_copy = singular_or_plural(lost.len(), "the only copy", "every copy");
        let certain = self.mounts_of(|volume| {
            let nodes = providers::longhorn_volume(volume).and_then(|(name, _)| copies.get(name));
            nodes.is_some_and(|nodes| nodes.is_subset(&lost))
        });
        let cause = Cause {
            outage: LASTING_OUTAGE,
            because: format!("{every_copy} of a Longhorn volume is there"),
            remedy: "in Longhorn, give the volume a healthy replica on another node",
        };
        facts.dependent_outages.extend(self.hanging_users(certain, &cause));
        let possible = self.mounts_of(|volume| {
            providers::longhorn_volume(volume)
                .is_some_and(|(name, created)| !copies.contains_key(name) && created <= lost.len())
        });
        let cause = Cause {
            outage: LASTING_OUTAGE.at_most(Frequency::Sometimes),
            because: format!(
                "{every_copy} of a Longhorn volume may be there. Its replicas were not read"
            ),
            remedy: "check in Longhorn that the volume has a healthy replica on another node",
        };
        facts.dependent_outages.extend(self.hanging_users(possible, &cause));
        facts.gaps.extend(self.unread_volumes_gap("Longhorn"));
        covered(match self.snapshot.longhorn_replicas.all() {
            Ok(_) => "it serves only its own node",
            Err(_) => {
                "it serves only its own node, if the other copies of Longhorn's volumes are healthy"
            }
        })
    }

    pub(super) fn check_share_managers(
        &self,
        group: &Group<'_>,
        facts: &mut Circumstances,
    ) -> Option<MemberLoss> {
        let cause = Cause {
            outage: SHORT_OUTAGE,
            because: "the NFS server of a shared volume is down until Longhorn has moved it"
                .to_owned(),
            remedy: "turn on Longhorn's setting rwx-volume-fast-failover, which shortens that",
        };
        let is_served = |volume: &PersistentVolume| {
            group.stopped.iter().any(|it| providers::is_shared_by(volume, it.pod))
        };
        facts.dependent_outages.extend(self.hanging_users(self.mounts_of(is_served), &cause));
        facts.gaps.extend(self.unread_volumes_gap("Longhorn"));
        // Without its volume, its users are not known.
        covered("Longhorn replaces it by itself")
            .filter(|_| self.snapshot.volumes.loaded().iter().any(is_served))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failed_and_rebuilding_copies_are_not_healthy() {
        let replicas: Vec<LonghornReplica> = serde_yaml::from_str(
            "- spec: {volumeName: a, nodeID: n1, healthyAt: t}\n\
             - spec: {volumeName: a, nodeID: n2, healthyAt: t, failedAt: t}\n\
             - spec: {volumeName: a, nodeID: n3}",
        )
        .unwrap();
        assert_eq!(healthy_copies(&replicas), BTreeMap::from([("a", BTreeSet::from(["n1"]))]));
    }

    #[test]
    fn inactive_and_deleted_replicas_are_no_copies() {
        let replicas: Vec<LonghornReplica> = serde_yaml::from_str(
            "- spec: {volumeName: v, nodeID: a, healthyAt: then, active: true}
- spec: {volumeName: v, nodeID: b, healthyAt: then}
- spec: {volumeName: v, nodeID: c, healthyAt: then, active: false}
- {metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}, spec: {volumeName: v, nodeID: d, healthyAt: then}}",
        )
        .unwrap();
        assert_eq!(healthy_copies(&replicas)["v"], BTreeSet::from(["a", "b"]));
    }
}
