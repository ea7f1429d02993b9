//! The VolumeRestrictions filter: ReadWriteOncePod claims, and disks that pods on one node cannot
//! share (`pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go`).

use super::{Decision, FilterPlugin, IncomingPod, NodeState, Placement, Undecided};
use crate::cluster::objects::{PersistentVolumeClaim, RadosBlockDevice, Volume};

const PLUGIN: FilterPlugin = FilterPlugin::new("VolumeRestrictions").for_volumes();

/// ErrReasonDiskConflict.
pub(super) const DISK_CONFLICT: &str = "node(s) had no available disk";

/// ErrReasonReadWriteOncePodConflict.
pub(super) const IN_USE: &str = "node(s) unavailable due to PersistentVolumeClaim with \
    ReadWriteOncePod access mode already in-use by another pod";

/// The volumes of a pod that can conflict with those of other pods.
pub(super) struct VolumeRestrictions<'a> {
    disks: Vec<&'a Volume>,
    claims: Decision,
}

impl<'a> VolumeRestrictions<'a> {
    pub(super) fn new(incoming: &IncomingPod<'a>) -> Self {
        Self {
            disks: incoming
                .spec
                .volumes
                .iter()
                .filter(|volume| is_restricted_disk(volume))
                .collect(),
            claims: Decision::Fits,
        }
    }

    /// Checks whether another scheduled pod uses a ReadWriteOncePod claim. Terminating pods count.
    pub(super) fn check_claim(&mut self, placement: &Placement<'_>, claim: &PersistentVolumeClaim) {
        if !claim.spec.access_modes.iter().any(|mode| mode == "ReadWriteOncePod") {
            return;
        }
        let (namespace, name) = (&claim.metadata.namespace, &claim.metadata.name);
        let used = placement.nodes().any(|node| node.uses_claim(namespace, name));
        if used {
            self.claims = PLUGIN.reject_resolvable(IN_USE);
        } else if let Err(unread) = placement.check_namespace_read(namespace)
            && self.claims == Decision::Fits
        {
            self.claims = Decision::Unknown(Undecided::unread(
                format!("whether another pod uses claim {name}"),
                &unread,
            ));
        }
    }

    /// Returns whether the filter passes every node.
    pub(super) fn passes_all(&self) -> bool {
        self.disks.is_empty() && self.claims == Decision::Fits
    }

    pub(super) fn filter(&self, node: &NodeState<'_>) -> Decision {
        let held = || node.occupants().flat_map(|occupant| &occupant.spec.volumes);
        if self.disks.iter().any(|disk| held().any(|other| volumes_conflict(disk, other))) {
            return PLUGIN.reject_resolvable(DISK_CONFLICT);
        }
        self.claims.clone()
    }
}

/// Returns whether the volume is of a type that can conflict with another pod's.
fn is_restricted_disk(volume: &Volume) -> bool {
    volume.gce_persistent_disk.is_some()
        || volume.aws_elastic_block_store.is_some()
        || volume.rbd.is_some()
        || volume.iscsi.is_some()
}

/// Returns whether two volumes refer to the same disk and cannot share it (isVolumeConflict).
fn volumes_conflict(one: &Volume, other: &Volume) -> bool {
    matches!((&one.gce_persistent_disk, &other.gce_persistent_disk), (Some(a), Some(b))
        if a.pd_name == b.pd_name && !(a.read_only && b.read_only))
        || matches!((&one.aws_elastic_block_store, &other.aws_elastic_block_store), (Some(a), Some(b)) if a.volume_id == b.volume_id)
        || matches!((&one.iscsi, &other.iscsi), (Some(a), Some(b)) if a.iqn == b.iqn && !(a.read_only && b.read_only))
        || matches!((&one.rbd, &other.rbd), (Some(a), Some(b))
            if a.monitors.iter().any(|monitor| b.monitors.contains(monitor))
                && rbd_pool(a) == rbd_pool(b)
                && a.image == b.image
                && !(a.read_only && b.read_only))
}

/// Returns the device's pool, which defaults to `rbd`.
fn rbd_pool(device: &RadosBlockDevice) -> String {
    match device.pool.as_str() {
        "" => "rbd".to_owned(),
        pool => pool.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, cluster_without, filter_results};
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::Scope;

    #[test]
    fn pods_on_one_node_cannot_share_a_disk() {
        for (there, wanted, fits) in [
            ("gcePersistentDisk: {pdName: x}", "gcePersistentDisk: {pdName: x}", false),
            ("gcePersistentDisk: {pdName: x}", "gcePersistentDisk: {pdName: y}", true),
            (
                "gcePersistentDisk: {pdName: x, readOnly: true}",
                "gcePersistentDisk: {pdName: x}",
                false,
            ),
            (
                "gcePersistentDisk: {pdName: x, readOnly: true}",
                "gcePersistentDisk: {pdName: x, readOnly: true}",
                true,
            ),
            ("awsElasticBlockStore: {volumeID: x}", "awsElasticBlockStore: {volumeID: x}", false),
            ("awsElasticBlockStore: {volumeID: x}", "awsElasticBlockStore: {volumeID: y}", true),
            ("azureDisk: {diskURI: x}", "azureDisk: {diskURI: x}", true),
            ("iscsi: {iqn: x}", "iscsi: {iqn: x}", false),
            ("iscsi: {iqn: x, readOnly: true}", "iscsi: {iqn: x, readOnly: true}", true),
            (
                "rbd: {monitors: [a, b], image: x}",
                "rbd: {monitors: [b], pool: rbd, image: x}",
                false,
            ),
            ("rbd: {monitors: [a, b], image: x}", "rbd: {monitors: [c], image: x}", true),
            ("rbd: {monitors: [a], image: x}", "rbd: {monitors: [a], pool: p, image: x}", true),
            ("rbd: {monitors: [a], image: x}", "rbd: {monitors: [a], image: y}", true),
        ] {
            let snapshot = cluster(&format!(
                "node a\nnode b\npod d/1 @a {{spec: {{volumes: [{{name: v, {there}}}]}}}}"
            ));
            let results = filter_results(
                &snapshot,
                &format!("{{spec: {{volumes: [{{name: v, {wanted}}}]}}}}"),
            );
            assert_eq!(
                results,
                [if fits { "fits" } else { DISK_CONFLICT }, "fits"],
                "{there} | {wanted}"
            );
        }
    }

    fn bound_claim(modes: &str) -> String {
        format!(
            "claim d/c {{spec: {{volumeName: p, accessModes: {modes}}}, status: {{phase: \
                Bound}}}}\nvolume p\n"
        )
    }

    #[test]
    fn read_write_once_pod_claim_is_held_by_any_scheduled_unfinished_pod() {
        let wanted = "{spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}}";
        let pod = "{metadata: {deletionTimestamp: 2026-01-01T00:00:00Z}, spec: {volumes: [{name: \
            x, persistentVolumeClaim: {claimName: c}}]}}";
        for (modes, other, fits) in [
            ("[ReadWriteOncePod]", format!("pod d/1 @a {pod}"), false),
            ("[ReadWriteOnce]", format!("pod d/1 @a {pod}"), true),
            ("[ReadWriteOncePod]", format!("pod other/1 @a {pod}"), true),
            ("[ReadWriteOncePod]", format!("pod d/1 {pod}"), true),
            (
                "[ReadWriteOncePod]",
                format!("pod d/1 @a {}", pod.replace("claimName: c", "claimName: e")),
                true,
            ),
            (
                "[ReadWriteOncePod]",
                format!("pod d/1 @a {}", pod.replace("spec:", "status: {phase: Failed}, spec:")),
                true,
            ),
        ] {
            let snapshot = cluster(&format!("node a\nnode b\n{}{other}", bound_claim(modes)));
            assert_eq!(
                filter_results(&snapshot, wanted),
                [if fits { "fits" } else { IN_USE }; 2],
                "{modes} {other}"
            );
        }
        let mut snapshot = cluster_without(
            &[Kind::Pod],
            &format!("node a\n{}", bound_claim("[ReadWriteOncePod]")),
        );
        snapshot.objects.record_coverage(Kind::Pod, Scope::Node("a".to_owned()), Ok(()));
        assert_eq!(
            filter_results(&snapshot, wanted),
            ["? whether another pod uses claim c: pods in namespace d were not read"]
        );
    }
}
