//! Persistent storage: claims, volumes, storage classes and CSI objects.

use super::slim::slim;
use super::{LabelSelector, Meta, NodeSelector, Present, ResourceList, ResourceRequirements};

slim! {
    /// A PersistentVolumeClaim (PVC).
    struct PersistentVolumeClaim {
        metadata: Meta,
        spec: PersistentVolumeClaimSpec,
        status: PersistentVolumeClaimStatus,
    }

    /// The spec of a PVC.
    struct PersistentVolumeClaimSpec {
        /// Name of the bound volume.
        volume_name: String,
        access_modes: Vec<String>,
        /// Storage class; absent at creation means the default one.
        storage_class_name: Option<String>,
        /// The requested size, in `requests.storage`.
        resources: ResourceRequirements,
        /// Restricts the volumes that the claim can bind to.
        selector: Option<LabelSelector>,
        /// `Filesystem` (also when absent) or `Block`.
        volume_mode: Option<String>,
        volume_attributes_class_name: Option<String>,
    }

    /// The status of a PVC.
    struct PersistentVolumeClaimStatus {
        /// `Pending`, `Bound` or `Lost`.
        phase: String,
    }

    /// A PersistentVolume (PV).
    struct PersistentVolume {
        metadata: Meta,
        spec: PersistentVolumeSpec,
        status: PersistentVolumeStatus,
    }

    /// The spec of a PV.
    struct PersistentVolumeSpec {
        node_affinity: VolumeNodeAffinity,
        /// The claim that the volume is bound to or reserved for.
        claim_ref: Option<ClaimReference>,
        /// `Retain` or `Delete`; empty in older snapshots.
        persistent_volume_reclaim_policy: String,
        /// The size, under the key `storage`.
        capacity: ResourceList,
        access_modes: Vec<String>,
        storage_class_name: String,
        /// `Filesystem` (also when absent) or `Block`.
        volume_mode: Option<String>,
        volume_attributes_class_name: Option<String>,
        /// A directory on whichever node the pod runs on.
        host_path: Option<Present>,
        csi: Option<CsiVolume>,
        nfs: Option<NfsVolume>,
        aws_elastic_block_store: Option<Present>,
        gce_persistent_disk: Option<Present>,
        azure_disk: Option<Present>,
        /// An OpenStack Cinder volume.
        cinder: Option<Present>,
        portworx_volume: Option<Present>,
        iscsi: Option<IscsiTarget>,
        /// A Fibre Channel volume.
        fc: Option<Present>,
    }

    /// A volume of a CSI driver.
    struct CsiVolume {
        /// Driver name.
        driver: String,
        /// The driver's ID for the volume.
        volume_handle: String,
        volume_attributes: VolumeAttributes,
        node_stage_secret_ref: SecretReference,
    }

    /// A reference to a Secret.
    struct SecretReference {
        namespace: String,
    }

    /// The attributes of a CSI volume that say where its data is.
    struct VolumeAttributes {
        /// The address of an NFS server.
        server: String,
        /// An SMB share, as `//SERVER/SHARE`.
        source: String,
        /// The address of an iSCSI target, with an optional port.
        target_portal: String,
        /// The number of Longhorn's copies when the volume was created.
        number_of_replicas: String,
        /// For Ceph, the namespace of Rook's cluster, or a hash for a part of it.
        cluster_id as "clusterID": String,
        /// The name of a CephFS file system.
        fs_name: String,
        /// The FUSE program of csi-s3. Empty means geesefs.
        mounter: String,
        /// `--no-systemd` if geesefs has that flag. Older snapshots lack it.
        options via MounterOptions: String,
    }

    /// A Longhorn Replica (`longhorn/longhorn-manager`, `k8s/pkg/apis/longhorn/v1beta2/replica.go`).
    struct LonghornReplica {
        metadata: Meta,
        spec: LonghornReplicaSpec,
    }

    /// The spec of a Longhorn Replica.
    struct LonghornReplicaSpec {
        volume_name: String,
        node_id as "nodeID": String,
        /// When it got all data; empty while it is rebuilt.
        healthy_at: String,
        /// When it failed; empty if it has not.
        failed_at: String,
        /// False for the old copy during a migration or an upgrade. Older snapshots lack it.
        active: Option<bool>,
    }

    /// A Longhorn Setting (`k8s/pkg/apis/longhorn/v1beta2/setting.go`).
    struct LonghornSetting {
        metadata: Meta,
        value: PodDeletionPolicy,
    }

    /// A Cluster of CloudNativePG. An annotation names its fenced instances.
    struct PostgresCluster {
        metadata: Meta,
    }

    /// An iSCSI target. Older snapshots lack its fields.
    struct IscsiTarget {
        target_portal: String,
        /// Its further paths.
        portals: Vec<String>,
    }

    /// An NFS export.
    struct NfsVolume {
        server: String,
    }

    /// A reference from a PV to its claim.
    struct ClaimReference {
        namespace: String,
        name: String,
        /// UID; empty matches any claim with this name.
        uid: String,
    }

    /// The status of a PV.
    struct PersistentVolumeStatus {
        /// `Available`, `Bound`, `Released` and so on.
        phase: String,
    }

    /// A storage class.
    struct StorageClass {
        metadata: Meta,
        /// The provisioner; `kubernetes.io/no-provisioner` disables dynamic provisioning.
        provisioner: String,
        /// `Retain` or `Delete`; empty in older snapshots, which also lack the next field.
        reclaim_policy: String,
        allow_volume_expansion: bool,
        /// `Immediate` (also when empty) or `WaitForFirstConsumer`.
        volume_binding_mode: String,
        /// Topologies in which volumes may be provisioned; empty means anywhere.
        allowed_topologies: Vec<TopologySelectorTerm>,
    }

    /// An allowed topology. All its requirements must hold.
    struct TopologySelectorTerm {
        /// Requirements on the node's labels.
        match_label_expressions: Vec<TopologySelectorRequirement>,
    }

    /// A requirement that a label has one of the listed values.
    struct TopologySelectorRequirement {
        /// Label key.
        key: String,
        values: Vec<String>,
    }

    /// A CSINode, which lists the CSI drivers on the node of the same name.
    struct CsiNode {
        metadata: Meta,
        spec: CsiNodeSpec,
    }

    /// The spec of a CSINode.
    struct CsiNodeSpec {
        drivers: Vec<CsiNodeDriver>,
    }

    /// A CSI driver on a node.
    struct CsiNodeDriver {
        name: String,
        allocatable: VolumeNodeResources,
    }

    /// A driver's volume limit on one node.
    struct VolumeNodeResources {
        /// Maximum number of volumes; absent means no limit.
        count: Option<i64>,
    }

    /// A CSI driver.
    struct CsiDriver {
        metadata: Meta,
        spec: CsiDriverSpec,
    }

    /// The spec of a CSIDriver.
    struct CsiDriverSpec {
        /// Whether volumes are attached to nodes; absent means true.
        attach_required: Option<bool>,
        /// Whether the scheduler checks the remaining storage capacity for new volumes.
        storage_capacity: bool,
        /// Whether pods that use this driver are kept off nodes that lack it. The scheduler honors
        /// this from 1.37 on.
        prevent_pod_scheduling_if_missing: bool,
    }

    /// A volume that is being attached to a node, is attached, or is being detached.
    struct VolumeAttachment {
        metadata: Meta,
        spec: VolumeAttachmentSpec,
    }

    /// The spec of a VolumeAttachment.
    struct VolumeAttachmentSpec {
        /// Driver name.
        attacher: String,
        node_name: String,
        source: VolumeAttachmentSource,
    }

    /// The volume of an attachment.
    struct VolumeAttachmentSource {
        persistent_volume_name: Option<String>,
    }

    /// The nodes from which a volume is accessible.
    struct VolumeNodeAffinity {
        /// Required terms.
        required: Option<NodeSelector>,
    }
}

/// The value of a Longhorn Setting if it is a policy that deletes pods. Any other is dropped, because
/// it may hold an address that does not belong in a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, serde::Deserialize, serde::Serialize)]
#[serde(from = "String")]
pub struct PodDeletionPolicy(pub String);

impl From<String> for PodDeletionPolicy {
    fn from(value: String) -> Self {
        Self(if value.starts_with("delete-") { value } else { String::new() })
    }
}

/// The flags of a mounter. All but one are dropped, because they may hold keys.
#[derive(serde::Deserialize)]
#[serde(transparent)]
struct MounterOptions(String);

impl From<MounterOptions> for String {
    fn from(options: MounterOptions) -> Self {
        options
            .0
            .split_whitespace()
            .find(|flag| *flag == "--no-systemd")
            .unwrap_or_default()
            .to_owned()
    }
}
