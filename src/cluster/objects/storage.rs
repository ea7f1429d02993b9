//! Volumes, and what keeps them to nodes.

use super::slim::slim;
use super::{LabelSelector, Meta, NodeSelector, Present, ResourceList, ResourceRequirements};

slim! {
    /// A claim for storage.
    struct PersistentVolumeClaim {
        metadata: Meta,
        /// What is wanted.
        spec: PersistentVolumeClaimSpec,
        /// What is there.
        status: PersistentVolumeClaimStatus,
    }

    /// What is wanted of a claim.
    struct PersistentVolumeClaimSpec {
        /// Bound volume.
        volume_name: String,
        access_modes: Vec<String>,
        /// Storage class; absent at creation means the default one.
        storage_class_name: Option<String>,
        /// Room wanted, as the request `storage`.
        resources: ResourceRequirements,
        /// Volumes that may be bound.
        selector: Option<LabelSelector>,
        /// `Filesystem` (also when absent) or `Block`.
        volume_mode: Option<String>,
        volume_attributes_class_name: Option<String>,
    }

    /// State of a claim.
    struct PersistentVolumeClaimStatus {
        /// `Pending`, `Bound` or `Lost`.
        phase: String,
    }

    /// A volume.
    struct PersistentVolume {
        metadata: Meta,
        spec: PersistentVolumeSpec,
        /// What became of it.
        status: PersistentVolumeStatus,
    }

    /// What a volume is.
    struct PersistentVolumeSpec {
        /// Nodes that reach it.
        node_affinity: VolumeNodeAffinity,
        /// Claim that it is bound to or kept for.
        claim_ref: Option<ClaimReference>,
        /// How much it holds, as `storage`.
        capacity: ResourceList,
        access_modes: Vec<String>,
        storage_class_name: String,
        /// `Filesystem` (also when absent) or `Block`.
        volume_mode: Option<String>,
        volume_attributes_class_name: Option<String>,
        /// A directory of whichever node its pod is on.
        host_path: Option<Present>,
        /// A volume of a CSI driver.
        csi: Option<CsiVolume>,
        /// A disk of Amazon's cloud.
        aws_elastic_block_store: Option<Present>,
        /// A disk of Google's cloud.
        gce_persistent_disk: Option<Present>,
        /// A disk of Microsoft's cloud.
        azure_disk: Option<Present>,
        /// A disk of OpenStack.
        cinder: Option<Present>,
        /// A disk of Portworx.
        portworx_volume: Option<Present>,
    }

    /// A volume of a CSI driver.
    struct CsiVolume {
        /// Driver name.
        driver: String,
        /// What the driver calls it.
        volume_handle: String,
    }

    /// A claim named by a volume.
    struct ClaimReference {
        namespace: String,
        name: String,
        /// UID; empty means any claim of the name.
        uid: String,
    }

    /// What became of a volume.
    struct PersistentVolumeStatus {
        /// `Available`, `Bound`, `Released` and so on.
        phase: String,
    }

    /// A storage class.
    struct StorageClass {
        metadata: Meta,
        /// Who makes volumes; `kubernetes.io/no-provisioner` means nobody.
        provisioner: String,
        /// `Immediate` (also when empty) or `WaitForFirstConsumer`.
        volume_binding_mode: String,
        /// Where volumes may be made; empty means anywhere.
        allowed_topologies: Vec<TopologySelectorTerm>,
    }

    /// One way to say where volumes may be made: all its requirements must hold.
    struct TopologySelectorTerm {
        /// Requirements on the node's labels.
        match_label_expressions: Vec<TopologySelectorRequirement>,
    }

    /// A label whose value is one of those listed.
    struct TopologySelectorRequirement {
        /// Label key.
        key: String,
        values: Vec<String>,
    }

    /// The CSI drivers of a node, whose name it has.
    struct CsiNode {
        metadata: Meta,
        /// Its drivers.
        spec: CsiNodeSpec,
    }

    /// CSI drivers of a node.
    struct CsiNodeSpec {
        drivers: Vec<CsiNodeDriver>,
    }

    /// A CSI driver on a node.
    struct CsiNodeDriver {
        name: String,
        /// What it takes.
        allocatable: VolumeNodeResources,
    }

    /// How many volumes of a driver a node takes.
    struct VolumeNodeResources {
        /// Volumes; absent means no limit.
        count: Option<i64>,
    }

    /// A CSI driver.
    struct CsiDriver {
        metadata: Meta,
        /// How it works.
        spec: CsiDriverSpec,
    }

    /// How a CSI driver works.
    struct CsiDriverSpec {
        /// Whether volumes are attached to nodes; absent means true.
        attach_required: Option<bool>,
        /// Whether the scheduler looks at the room left for new volumes.
        storage_capacity: bool,
        /// Whether a node without the driver takes no pod with such a volume; the scheduler knows
        /// it from 1.37 on.
        prevent_pod_scheduling_if_missing: bool,
    }

    /// A volume on its way to, on, or from a node.
    struct VolumeAttachment {
        metadata: Meta,
        /// What is wanted.
        spec: VolumeAttachmentSpec,
    }

    /// What is wanted of an attachment.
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

    /// Nodes that reach a volume.
    struct VolumeNodeAffinity {
        /// Required terms.
        required: Option<NodeSelector>,
    }
}
