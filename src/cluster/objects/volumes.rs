//! Volumes of a pod.

use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::cluster::shared::Shared;

use super::slim::slim;
use super::{NfsVolume, VolumeClaimTemplate};

slim! {
    /// A pod volume, with only the source types that the rules read.
    struct Volume {
        name: String,
        /// Scratch space that is deleted with the pod.
        empty_dir: Option<EmptyDir>,
        persistent_volume_claim: Option<ClaimSource>,
        /// The template of a claim that is created for this pod. If `persistent_volume_claim` is
        /// set too, that claim is created from this template when it is missing.
        ephemeral: Option<Box<EphemeralSource>>,
        gce_persistent_disk: Option<GcePersistentDisk>,
        aws_elastic_block_store: Option<DiskById>,
        azure_disk: Option<AzureDisk>,
        /// An OpenStack Cinder volume.
        cinder: Option<DiskById>,
        portworx_volume: Option<DiskById>,
        /// A directory of the node.
        host_path: Option<Box<HostPath>>,
        nfs: Option<Box<NfsVolume>>,
        rbd: Option<RadosBlockDevice>,
        iscsi: Option<IscsiDisk>,
        /// An inline CSI volume.
        csi: Option<CsiSource>,
    }

    /// A file or directory of the node.
    struct HostPath {
        path: String,
        /// Such as `Directory` or `Socket`; empty for any.
        kind as "type": String,
    }

    /// An `emptyDir` volume.
    struct EmptyDir {
        /// `Memory`, or empty for the node's disk.
        medium: String,
    }

    /// An inline CSI volume.
    struct CsiSource {
        /// Driver name.
        driver: String,
    }

    /// A generic ephemeral volume: a claim that is created for one pod.
    struct EphemeralSource {
        volume_claim_template: VolumeClaimTemplate,
    }

    /// An inline GCE persistent disk.
    struct GcePersistentDisk {
        pd_name: String,
        read_only: bool,
    }

    /// An inline disk that is identified by a volume ID.
    struct DiskById {
        volume_id as "volumeID": String,
    }

    /// An inline Azure disk.
    struct AzureDisk {
        disk_uri as "diskURI": String,
    }

    /// A Rados block device.
    struct RadosBlockDevice {
        /// Ceph's monitors.
        monitors: Vec<String>,
        /// Pool; empty means `rbd`.
        pool: String,
        image: String,
        read_only: bool,
    }

    /// An iSCSI disk.
    struct IscsiDisk {
        /// Qualified name of the target.
        iqn: String,
        read_only: bool,
    }

    /// A placeholder for a field whose content is ignored. Only its presence matters.
    struct Present {}

    /// A reference from a pod volume to a PVC.
    struct ClaimSource {
        claim_name: String,
        read_only: bool,
    }

    /// The mount of a volume in a container.
    struct VolumeMount {
        /// Name of the volume.
        name: String,
        mount_path: String,
        read_only: bool,
    }
}

/// The volumes of a pod, without the types that no rule reads. Those can have names that differ
/// from pod to pod, which would keep pods from sharing one spec.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(transparent)]
pub struct Volumes(Shared<Vec<Volume>>);

impl std::ops::Deref for Volumes {
    type Target = Shared<Vec<Volume>>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl std::ops::DerefMut for Volumes {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl<'a> IntoIterator for &'a Volumes {
    type Item = &'a Volume;
    type IntoIter = std::slice::Iter<'a, Volume>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl<'de> Deserialize<'de> for Volumes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct VolumesVisitor;

        impl<'de> Visitor<'de> for VolumesVisitor {
            type Value = Vec<Volume>;

            fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str("a sequence")
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Vec<Volume>, A::Error> {
                let mut volumes = Vec::new();
                while let Some(mut volume) = items.next_element::<Volume>()? {
                    let name = std::mem::take(&mut volume.name);
                    if volume != Volume::default() {
                        volumes.push(Volume { name, ..volume });
                    }
                }
                Ok(volumes)
            }
        }

        deserializer.deserialize_seq(VolumesVisitor).map(|volumes| Self(volumes.into()))
    }
}

/// The mounts of a container, without the service account token. The token's volume has a random
/// name, which would keep the pods of a workload from sharing one spec in memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(transparent)]
pub struct VolumeMounts(Shared<Vec<VolumeMount>>);

impl std::ops::Deref for VolumeMounts {
    type Target = [VolumeMount];

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl<'de> Deserialize<'de> for VolumeMounts {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut mounts = Vec::<VolumeMount>::deserialize(deserializer)?;
        mounts.retain(|mount| mount.mount_path != "/var/run/secrets/kubernetes.io/serviceaccount");
        Ok(Self(mounts.into()))
    }
}
