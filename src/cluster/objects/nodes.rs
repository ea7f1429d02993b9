//! Nodes and namespaces.

use crate::cluster::shared::Shared;

use super::slim::slim;
use super::{Condition, Meta, ResourceList, Time};

slim! {
    /// A node.
    struct Node {
        metadata: Meta,
        /// What is wanted of it.
        spec: NodeSpec,
        /// What it reports.
        status: NodeStatus,
    }

    /// What is wanted of a node.
    struct NodeSpec {
        /// Cordoned.
        unschedulable: bool,
        taints: Shared<Vec<Taint>>,
    }

    /// A taint.
    #[derive(PartialOrd, Ord)]
    struct Taint {
        key: String,
        value: String,
        /// `NoSchedule`, `PreferNoSchedule` or `NoExecute`.
        effect: String,
        /// Since when, where the node controller set it.
        time_added: Time,
    }

    /// What a node reports.
    struct NodeStatus {
        /// What pods may request in sum.
        allocatable: Shared<ResourceList>,
        /// Conditions, `Ready` among them.
        conditions: Shared<Vec<Condition>>,
        addresses: Shared<Vec<NodeAddress>>,
        /// What its container runtime can do.
        features: NodeFeatures,
        /// By which handlers its container runtime can run pods; empty where it does not say.
        runtime_handlers: Shared<Vec<NodeRuntimeHandler>>,
        /// What its kubelet says of itself.
        node_info: NodeSystemInfo,
        /// Images that it has: the largest, 50 by default.
        images: Shared<Vec<ContainerImage>>,
        /// Features of its kubelet that pods may need.
        declared_features: Shared<Vec<String>>,
    }

    /// What a container runtime can do.
    struct NodeFeatures {
        /// Whether it keeps to `supplementalGroupsPolicy`.
        supplemental_groups_policy: bool,
    }

    /// A way of a container runtime to run pods.
    struct NodeRuntimeHandler {
        /// Name; empty for the default one.
        name: String,
    }

    /// An image on a node.
    struct ContainerImage {
        /// Its names, with tags and digests.
        names: Shared<Vec<String>>,
    }

    /// What a kubelet says of itself.
    struct NodeSystemInfo {
        /// Name and version of what runs its containers; empty where no kubelet reports.
        container_runtime_version: Shared<String>,
        kubelet_version: Shared<String>,
        /// Name and version of its operating system.
        os_image: Shared<String>,
        /// Changes with each start of the machine.
        boot_id as "bootID": String,
    }

    /// An address of a node.
    struct NodeAddress {
        /// `InternalIP`, `Hostname` and so on.
        kind as "type": String,
        address: String,
    }

    /// A member of etcd, as k0s keeps it (`k0sproject/k0s`, `pkg/apis/etcd/v1beta1/types.go`).
    struct EtcdMember {
        metadata: Meta,
        /// What is known of it.
        status: EtcdMemberStatus,
    }

    /// What is known of a member of etcd.
    struct EtcdMemberStatus {
        /// By which address the others reach it.
        peer_address: String,
        /// `Joined` among them.
        conditions: Vec<Condition>,
    }

    /// What Karpenter knows of a node (`kubernetes-sigs/karpenter`, `pkg/apis/v1/nodeclaim.go`).
    struct NodeClaim {
        metadata: Meta,
        /// What is wanted of the node.
        spec: NodeClaimSpec,
        /// Which node it is.
        status: NodeClaimStatus,
    }

    /// What is wanted of a node of Karpenter's.
    struct NodeClaimSpec {
        /// For how long its pods may stay once it is deleted, such as `1h`.
        termination_grace_period: String,
    }

    /// Which node a NodeClaim is.
    struct NodeClaimStatus {
        node_name: String,
    }

    /// A machine of Cluster API (`kubernetes-sigs/cluster-api`, `api/core/v1beta2/machine_types.go`).
    struct Machine {
        metadata: Meta,
        /// What is wanted of it.
        spec: MachineSpec,
    }

    /// What is wanted of a machine.
    struct MachineSpec {
        /// For how long its node is drained at most, such as `10m`, up to v1beta1.
        node_drain_timeout: String,
        /// How it is deleted, from v1beta2 on.
        deletion: MachineDeletion,
    }

    /// How a machine is deleted.
    struct MachineDeletion {
        /// For how many seconds its node is drained at most.
        node_drain_timeout_seconds: i64,
    }

    /// A namespace.
    struct Namespace {
        metadata: Meta,
        /// State.
        status: NamespaceStatus,
    }

    /// State of a namespace.
    struct NamespaceStatus {
        /// `Active` or `Terminating`.
        phase: String,
    }
}

impl Node {
    /// Whether its kubelet answers. One that says that it is not Ready does: the node controller
    /// writes `Unknown` for one that is silent
    /// (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`, monitorNodeHealth).
    pub fn answers(&self) -> bool {
        let mut conditions = self.status.conditions.iter();
        conditions.any(|condition| condition.kind == "Ready" && condition.status != "Unknown")
    }

    /// The Ready condition is True.
    pub fn ready(&self) -> bool {
        self.status
            .conditions
            .iter()
            .any(|condition| condition.kind == "Ready" && condition.status == "True")
    }
}
