//! The NodeVolumeLimits filter, which enforces each CSI driver's per-node volume limit
//! (`pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`).

use std::collections::BTreeSet;

use super::volumes::{class_name, class_of_new_claim, pending_pod};
use super::{Decision, FilterPlugin, IncomingPod, NodeState, Undecided};
use crate::cluster::objects::{CsiNodeDriver, PersistentVolume, StorageClass, Volume};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::versions::CSI_DRIVER_REQUIRED_ON_NODE;

const PLUGIN: FilterPlugin = FilterPlugin::new("NodeVolumeLimits").for_volumes();

/// ErrReasonMaxVolumeCountExceeded.
pub(super) const LIMIT_EXCEEDED: &str = "node(s) exceed max volume count";

/// In-tree provisioners and the CSI drivers they migrated to (`k8s.io/csi-translation-lib`;
/// isCSIMigrationOn).
const MIGRATED_PROVISIONERS: [(&str, &str); 5] = [
    ("kubernetes.io/aws-ebs", "ebs.csi.aws.com"),
    ("kubernetes.io/gce-pd", "pd.csi.storage.gke.io"),
    ("kubernetes.io/azure-disk", "disk.csi.azure.com"),
    ("kubernetes.io/cinder", "cinder.csi.openstack.org"),
    ("kubernetes.io/portworx-volume", "pxd.portworx.com"),
];

/// An attachable volume: its driver, and an ID that is unique within that driver.
type AttachableVolume<'a> = (&'a str, String);

/// Returns the CSI driver that handles a volume, if any.
pub fn csi_driver(volume: &PersistentVolume) -> Option<&str> {
    let spec = &volume.spec;
    let legacy = [
        &spec.aws_elastic_block_store,
        &spec.gce_persistent_disk,
        &spec.azure_disk,
        &spec.cinder,
        &spec.portworx_volume,
    ];
    match &spec.csi {
        Some(csi) => Some(&csi.driver),
        None => legacy
            .iter()
            .zip(MIGRATED_PROVISIONERS)
            .find(|(source, _)| source.is_some())
            .map(|(_, (_, driver))| driver),
    }
}

/// Resolves a pod's volume to an attachable volume, or `None` if it needs no attachment.
fn attachable_volume<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    pod: &str,
    volume: &Volume,
) -> Result<Option<AttachableVolume<'a>>, NotRead> {
    let template = volume.ephemeral.as_ref().map(|ephemeral| &ephemeral.volume_claim_template.spec);
    let name = match (&volume.persistent_volume_claim, template) {
        (Some(claim), _) => claim.claim_name.clone(),
        (None, Some(_)) => format!("{pod}-{}", volume.name),
        (None, None) => return Ok(inline_disk(volume)),
    };
    let claim = snapshot.claims.get(namespace, &name)?;
    let Some(claim) = claim else {
        return match template {
            Some(template) => class_of_new_claim(snapshot, template)
                .map(|class| volume_to_provision(class, namespace, &name)),
            None => Ok(None),
        };
    };
    let volume = match claim.spec.volume_name.as_str() {
        "" => None,
        volume => snapshot.volumes.get("", volume)?,
    };
    match volume {
        Some(volume) => Ok(csi_driver(volume).map(|driver| (driver, volume_handle(volume)))),
        None => match class_name(claim) {
            "" => Ok(None),
            class => snapshot
                .storage_classes
                .get("", class)
                .map(|class| volume_to_provision(class, namespace, &name)),
        },
    }
}

/// Returns the volume that a class would provision for the claim `name`, which has none yet.
fn volume_to_provision<'a>(
    class: Option<&'a StorageClass>,
    namespace: &str,
    name: &str,
) -> Option<AttachableVolume<'a>> {
    let provisioner =
        class.map(|class| class.provisioner.as_str()).filter(|name| !name.is_empty())?;
    let driver = match MIGRATED_PROVISIONERS.iter().find(|(old, _)| *old == provisioner) {
        Some((_, driver)) => driver,
        None => provisioner,
    };
    Some((driver, format!("claim {namespace}/{name}")))
}

fn volume_handle(volume: &PersistentVolume) -> String {
    match &volume.spec.csi {
        Some(csi) => csi.volume_handle.clone(),
        None => format!("volume {}", volume.metadata.name),
    }
}

/// Resolves an in-tree disk that is declared inline in the pod.
fn inline_disk(volume: &Volume) -> Option<AttachableVolume<'static>> {
    let ids = [
        volume.aws_elastic_block_store.as_ref().map(|disk| &disk.volume_id),
        volume.gce_persistent_disk.as_ref().map(|disk| &disk.pd_name),
        volume.azure_disk.as_ref().map(|disk| &disk.disk_uri),
        volume.cinder.as_ref().map(|disk| &disk.volume_id),
        volume.portworx_volume.as_ref().map(|disk| &disk.volume_id),
    ];
    ids.into_iter()
        .zip(MIGRATED_PROVISIONERS)
        .find_map(|(id, (_, driver))| Some((driver, format!("disk {}", id?))))
}

/// Returns the CSI drivers of a pod's volumes, as far as those were read.
pub fn pod_csi_drivers<'a>(
    snapshot: &'a Snapshot,
    incoming: &IncomingPod<'a>,
) -> BTreeSet<&'a str> {
    let wanted = VolumeLimits::new(snapshot, incoming).wanted;
    wanted.into_iter().map(|(driver, _)| driver).collect()
}

/// The attachable volumes of a pod being scheduled.
pub(super) struct VolumeLimits<'a> {
    snapshot: &'a Snapshot,
    wanted: BTreeSet<AttachableVolume<'a>>,
    unknown: Option<NotRead>,
}

impl<'a> VolumeLimits<'a> {
    pub(super) fn new(snapshot: &'a Snapshot, incoming: &IncomingPod<'a>) -> Self {
        let mut limits = Self { snapshot, wanted: BTreeSet::new(), unknown: None };
        if incoming.spec.volumes.is_empty() {
            return limits;
        }
        // Only ephemeral claims are named after the pod, so skip the full pod scan without them.
        let has_ephemeral = incoming.spec.volumes.iter().any(|volume| volume.ephemeral.is_some());
        let pod = has_ephemeral.then(|| pending_pod(snapshot, incoming)).flatten();
        let pod = pod.map_or("", |pod| &pod.metadata.name);
        for volume in &incoming.spec.volumes {
            match attachable_volume(snapshot, incoming.namespace, pod, volume) {
                Ok(volume) => limits.wanted.extend(volume),
                Err(missing) => limits.unknown = Some(missing),
            }
        }
        limits
    }

    /// Returns whether the pod has, or may have, attachable volumes.
    pub(super) fn has_attachable_volumes(&self) -> bool {
        !self.wanted.is_empty() || self.unknown.is_some()
    }

    /// Returns whether the driver opts in to keeping pods off nodes that lack it
    /// (checkCSIDriverOnNode).
    fn requires_installed_driver(&self, driver: &str) -> bool {
        let driver = self.snapshot.csi_drivers.find("", driver);
        CSI_DRIVER_REQUIRED_ON_NODE.is_enabled(self.snapshot)
            && driver.is_some_and(|driver| driver.spec.prevent_pod_scheduling_if_missing)
    }

    /// Rejects a node if the pod's new volumes would exceed a driver's limit. A VolumeAttachment
    /// that no pod uses also counts until it is deleted.
    pub(super) fn filter(&self, node: &NodeState<'_>) -> Decision {
        if !self.has_attachable_volumes() {
            return Decision::Fits;
        }
        let what = || format!("how many volumes node {} takes", node.name());
        let unknown_without =
            |missing: &NotRead| Decision::Unknown(Undecided::unread(what(), missing));
        let drivers = match self.snapshot.csi_nodes.get("", node.name()) {
            Ok(Some(drivers)) => &drivers.spec.drivers[..],
            Ok(None) => &[],
            Err(missing) => return unknown_without(&missing),
        };
        if let Some(missing) = self.wanted.iter().find(|(driver, _)| {
            self.requires_installed_driver(driver) && !is_registered(drivers, driver)
        }) {
            return PLUGIN.reject(format!("{} CSI driver is not installed on the node", missing.0));
        }
        let wants = |driver: &str| self.wanted.iter().any(|(name, _)| *name == driver);
        let limits: Vec<(&str, i64)> = drivers
            .iter()
            .filter_map(|driver| Some((driver.name.as_str(), driver.allocatable.count?)))
            .filter(|(driver, _)| self.unknown.is_some() || wants(driver))
            .collect();
        if limits.is_empty() {
            return Decision::Fits;
        }
        let mut in_use: BTreeSet<AttachableVolume<'_>> = BTreeSet::new();
        let mut unread = self.unknown.clone();
        for occupant in node.occupants() {
            for volume in &occupant.spec.volumes {
                match attachable_volume(self.snapshot, occupant.namespace, occupant.name, volume) {
                    Ok(volume) => in_use.extend(volume),
                    Err(missing) => unread = Some(missing),
                }
            }
        }
        let count = |driver: &str, set: &BTreeSet<AttachableVolume<'_>>| {
            let of_driver = set.iter().filter(|(name, _)| *name == driver);
            i64::try_from(of_driver.count()).unwrap_or(i64::MAX)
        };
        let with_pod: BTreeSet<AttachableVolume<'_>> =
            in_use.union(&self.wanted).cloned().collect();
        if limits.iter().any(|(driver, limit)| {
            wants(driver) && count(driver, &with_pod) > count(driver, &in_use).max(*limit)
        }) {
            return PLUGIN.reject_resolvable(LIMIT_EXCEEDED);
        }
        if let Some(missing) = unread {
            return unknown_without(&missing);
        }
        let attachments = match self.snapshot.volume_attachments.all() {
            Ok(attachments) => attachments,
            Err(missing) => return unknown_without(&missing),
        };
        let mut with_attachments = with_pod.clone();
        for attachment in
            attachments.iter().filter(|attachment| attachment.spec.node_name == node.name())
        {
            let volume = attachment.spec.source.persistent_volume_name.as_deref();
            if let Some(volume) = volume.and_then(|name| self.snapshot.volumes.find("", name))
                && volume.spec.csi.is_some()
            {
                with_attachments.insert((&attachment.spec.attacher, volume_handle(volume)));
            }
        }
        match limits.iter().find(|(driver, limit)| {
            count(driver, &with_pod) > count(driver, &in_use)
                && count(driver, &with_attachments) > *limit
        }) {
            Some((driver, _)) => Decision::Unknown(
                format!("{}: volumes of driver {driver} are attached that no pod uses", what())
                    .into(),
            ),
            None => Decision::Fits,
        }
    }
}

fn is_registered(drivers: &[CsiNodeDriver], name: &str) -> bool {
    drivers.iter().any(|driver| driver.name == name)
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, cluster_without, filter_results};
    use super::*;
    use crate::cluster::kinds::Kind;

    const POD: &str = "{spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}}";

    fn volume(name: &str, driver: &str) -> String {
        format!(
            "claim d/{name} {{spec: {{volumeName: {name}}}, status: {{phase: Bound}}}}\nvolume \
                {name} {{spec: {{csi: {{driver: {driver}, volumeHandle: {name}}}}}}}\n"
        )
    }

    fn user(pod: &str, claim: &str) -> String {
        format!(
            "pod d/{pod} @a {{spec: {{volumes: [{{name: v, persistentVolumeClaim: {{claimName: \
                {claim}}}}}]}}}}\n"
        )
    }

    fn node(drivers: &str) -> String {
        format!("node a\ncsinode a {{spec: {{drivers: [{drivers}]}}}}\n")
    }

    fn pod_with_ebs_disk(id: &str) -> String {
        format!("{{spec: {{volumes: [{{name: v, awsElasticBlockStore: {{volumeID: {id}}}}}]}}}}")
    }

    #[test]
    fn enforces_per_driver_volume_limits() {
        let two = node("{name: x.example, allocatable: {count: 2}}, {name: y.example}");
        let own = volume("c", "x.example");
        let others =
            volume("d", "x.example") + &volume("e", "x.example") + &volume("f", "y.example");
        let legacy = "claim d/l {spec: {volumeName: l}, status: {phase: Bound}}\nvolume l {spec: \
            {awsElasticBlockStore: {}}}\n";
        for (text, expected) in [
            (format!("{two}{own}"), "fits"),
            (format!("{two}{own}{others}{}", user("1", "d")), "fits"),
            (format!("{two}{own}{others}{}{}", user("1", "d"), user("2", "e")), LIMIT_EXCEEDED),
            (format!("{two}{own}{others}{}{}", user("1", "d"), user("2", "d")), "fits"),
            (format!("{two}{own}{others}{}{}", user("1", "d"), user("2", "f")), "fits"),
            // A volume that is already attached is not counted twice.
            (format!("{two}{own}{others}{}{}", user("1", "d"), user("2", "c")), "fits"),
            (format!("node a\n{own}{others}{}{}", user("1", "d"), user("2", "e")), "fits"),
            (
                format!(
                    "{two}{own}{others}{}attachment t {{spec: {{attacher: x.example, nodeName: a, \
                        source: {{persistentVolumeName: d}}}}}}\n",
                    user("1", "d")
                ),
                "fits",
            ),
            (
                format!(
                    "{two}{own}{others}{}attachment t {{spec: {{attacher: x.example, nodeName: a, \
                        source: {{persistentVolumeName: e}}}}}}\n",
                    user("1", "d")
                ),
                "? how many volumes node a takes: volumes of driver x.example are attached that \
                    no pod uses",
            ),
            // A node that is over its limit still fits a pod that adds no volume.
            (
                format!(
                    "{two}{own}{others}{}attachment t {{spec: {{attacher: x.example, nodeName: a, \
                        source: {{persistentVolumeName: d}}}}}}\nattachment u {{spec: {{attacher: \
                        x.example, nodeName: a, source: {{persistentVolumeName: e}}}}}}\n",
                    user("1", "c")
                ),
                "fits",
            ),
            (
                format!(
                    "{}{legacy}{}",
                    node("{name: ebs.csi.aws.com, allocatable: {count: 1}}"),
                    user("1", "l") + &volume("c", "ebs.csi.aws.com")
                ),
                LIMIT_EXCEEDED,
            ),
        ] {
            assert_eq!(filter_results(&cluster(&text), POD), [expected], "{text}");
        }
        // Inline volumes count too.
        let one = node("{name: ebs.csi.aws.com, allocatable: {count: 1}}")
            + &format!("pod d/1 @a {}", pod_with_ebs_disk("p"));
        assert_eq!(filter_results(&cluster(&one), &pod_with_ebs_disk("q")), [LIMIT_EXCEEDED]);
        // Shareable disks still count as attachments.
        let azure = |uri: &str| {
            format!("{{spec: {{volumes: [{{name: v, azureDisk: {{diskURI: {uri}}}}}]}}}}")
        };
        let one = node("{name: disk.csi.azure.com, allocatable: {count: 1}}")
            + &format!("pod d/1 @a {}", azure("p"));
        assert_eq!(filter_results(&cluster(&one), &azure("q")), [LIMIT_EXCEEDED]);
    }

    #[test]
    fn a_driver_may_keep_pods_off_nodes_without_it() {
        let missing = "x.example CSI driver is not installed on the node";
        let driver = |prevents: bool| {
            format!("driver x.example {{spec: {{preventPodSchedulingIfMissing: {prevents}}}}}\n")
        };
        let there = node("{name: x.example}");
        let other = node("{name: y.example}");
        for (version, text, expected) in [
            ("v1.37.0", format!("{other}{}", driver(true)), missing),
            ("v1.37.0", format!("node a\n{}", driver(true)), missing),
            ("v1.37.0", format!("{there}{}", driver(true)), "fits"),
            ("v1.37.0", format!("{other}{}", driver(false)), "fits"),
            ("v1.36.3", format!("{other}{}", driver(true)), "fits"),
        ] {
            let mut snapshot = cluster(&(text.clone() + &volume("c", "x.example")));
            snapshot.server_version =
                Some(crate::cluster::snapshot::ServerVersion { git_version: version.to_owned() });
            assert_eq!(filter_results(&snapshot, POD), [expected], "{version} {text}");
        }
    }

    #[test]
    fn claims_that_are_not_bound_count_by_their_class() {
        let class = "class s {provisioner: x.example, volumeBindingMode: WaitForFirstConsumer}\n";
        let one = node("{name: x.example, allocatable: {count: 1}}");
        let ephemeral = "{spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: \
            {storageClassName: s}}}}]}}";
        assert_eq!(filter_results(&cluster(&format!("{one}{class}")), ephemeral), ["fits"]);
        assert_eq!(
            filter_results(&cluster(&format!("{one}{class}pod d/1 @a {ephemeral}")), ephemeral),
            [LIMIT_EXCEEDED]
        );
        let zero = node("{name: x.example, allocatable: {count: 0}}");
        assert_eq!(
            filter_results(&cluster(&format!("{zero}{class}")), ephemeral),
            [LIMIT_EXCEEDED]
        );
        assert_eq!(
            filter_results(
                &cluster(&format!("{zero}{class}claim d/c {{spec: {{storageClassName: s}}}}")),
                POD
            ),
            [LIMIT_EXCEEDED]
        );
    }

    #[test]
    fn unread_objects_matter_only_with_a_limit() {
        let own = volume("c", "x.example");
        let limited = node("{name: x.example, allocatable: {count: 2}}") + &own;
        let unknown = |kind: &str| format!("? how many volumes node a takes: {kind} were not read");
        assert_eq!(
            filter_results(&cluster_without(&[Kind::CsiNode], &format!("node a\n{own}")), POD),
            [unknown("csinodes.storage.k8s.io")]
        );
        assert_eq!(
            filter_results(&cluster_without(&[Kind::VolumeAttachment], &limited), POD),
            [unknown("volumeattachments.storage.k8s.io")]
        );
        assert_eq!(
            filter_results(
                &cluster_without(&[Kind::VolumeAttachment], &(node("{name: x.example}") + &own)),
                POD
            ),
            ["fits"]
        );
        let others = format!("{limited}{}", user("1", "d"));
        assert_eq!(
            filter_results(&cluster_without(&[Kind::PersistentVolumeClaim], &others), POD),
            [unknown("persistentvolumeclaims in namespace d")]
        );
        // A local volume has no CSI driver, so no limit applies.
        let local = "node a\nclaim d/c {spec: {volumeName: c}, status: {phase: Bound}}\nvolume c \
            {spec: {local: {path: /x}}}";
        assert_eq!(
            filter_results(&cluster_without(&[Kind::CsiNode, Kind::VolumeAttachment], local), POD),
            ["fits"]
        );
    }
}
