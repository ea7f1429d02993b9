//! Nodes, namespaces, and the custom resources that describe a node: k0s etcd members, Karpenter
//! NodeClaims and NodePools, and Cluster API Machines.

use crate::cluster::shared::Shared;
use crate::text::quoted::Quoted;

use super::slim::slim;
use super::{Condition, Meta, ResourceList, SelectorRequirement, StringMap, Time};

slim! {
    /// A node.
    struct Node {
        metadata: Meta,
        spec: NodeSpec,
        status: NodeStatus,
    }

    /// The spec of a node.
    struct NodeSpec {
        /// Whether the node is cordoned.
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
        /// When the taint was added, if the node controller set it.
        time_added: Time,
    }

    /// The status of a node.
    struct NodeStatus {
        /// Total resources that pods can request.
        allocatable: Shared<ResourceList>,
        /// Total resources, including unhealthy devices. Older snapshots lack it.
        capacity: Shared<ResourceList>,
        /// Conditions, including `Ready`.
        conditions: Shared<Vec<NodeCondition>>,
        addresses: Shared<Vec<NodeAddress>>,
        features: NodeFeatures,
        /// Handlers that the container runtime supports; empty if it does not report them.
        runtime_handlers: Shared<Vec<NodeRuntimeHandler>>,
        node_info: NodeSystemInfo,
        /// The largest images on the node, 50 by default.
        images: Shared<Vec<ContainerImage>>,
        /// Kubelet features that pods may require.
        declared_features: Shared<Vec<String>>,
    }

    /// A condition of a node.
    struct NodeCondition {
        kind as "type": Shared<String>,
        /// `True`, `False` or `Unknown`.
        status: Shared<String>,
        reason: Shared<String>,
        /// The text is untrusted.
        message: Shared<Quoted>,
        /// When the kubelet last reported it.
        last_heartbeat_time: Time,
        /// Older snapshots lack it.
        last_transition_time: Time,
    }

    /// Features of a node's container runtime.
    struct NodeFeatures {
        /// Whether the runtime supports `supplementalGroupsPolicy`.
        supplemental_groups_policy: bool,
    }

    /// A handler of the container runtime, which a RuntimeClass can name.
    struct NodeRuntimeHandler {
        /// Name; empty for the default one.
        name: String,
    }

    /// An image on a node.
    struct ContainerImage {
        /// The image's names, with tags and digests.
        names: Shared<Vec<String>>,
    }

    /// System information that the kubelet reports.
    struct NodeSystemInfo {
        /// Name and version of the container runtime; empty if no kubelet reports it.
        container_runtime_version: Shared<String>,
        kubelet_version: Shared<String>,
        /// Name and version of its operating system.
        os_image: Shared<String>,
        /// Changes on every boot.
        boot_id as "bootID": String,
    }

    /// An address of a node.
    struct NodeAddress {
        /// `InternalIP`, `Hostname` and so on.
        kind as "type": String,
        address: String,
    }

    /// A k0s EtcdMember (`k0sproject/k0s`, `pkg/apis/etcd/v1beta1/types.go`).
    struct EtcdMember {
        metadata: Meta,
        status: EtcdMemberStatus,
    }

    /// The status of an EtcdMember.
    struct EtcdMemberStatus {
        /// The address at which the other members reach this one.
        peer_address: String,
        /// Conditions, including `Joined`.
        conditions: Vec<Condition>,
    }

    /// A Karpenter NodeClaim (`kubernetes-sigs/karpenter`, `pkg/apis/v1/nodeclaim.go`).
    struct NodeClaim {
        metadata: Meta,
        spec: NodeClaimSpec,
        status: NodeClaimStatus,
    }

    /// The spec of a NodeClaim.
    struct NodeClaimSpec {
        /// How long pods may stay on the node after the claim is deleted, such as `1h`.
        termination_grace_period: String,
    }

    /// The status of a NodeClaim.
    struct NodeClaimStatus {
        node_name: String,
    }

    /// A Karpenter NodePool (`kubernetes-sigs/karpenter`, `pkg/apis/v1/nodepool.go`).
    struct NodePool {
        metadata: Meta,
        spec: NodePoolSpec,
        status: NodePoolStatus,
    }

    /// The spec of a NodePool.
    struct NodePoolSpec {
        template: NodeTemplate,
        /// Upper bounds for the total resources of its nodes.
        limits: ResourceList,
        /// A fixed number of nodes. Such a pool does not grow for Pending pods.
        replicas: Option<i64>,
    }

    /// The template of a pool's nodes.
    struct NodeTemplate {
        metadata: NodeTemplateMeta,
        spec: NodeTemplateSpec,
    }

    /// The metadata of a pool's nodes.
    struct NodeTemplateMeta {
        labels: StringMap,
    }

    /// The constraints on a pool's nodes.
    struct NodeTemplateSpec {
        /// The allowed values of labels, such as the instance type.
        requirements: Vec<SelectorRequirement>,
        taints: Vec<Taint>,
    }

    /// The status of a NodePool.
    struct NodePoolStatus {
        /// Conditions, including `Ready`.
        conditions: Vec<Condition>,
        /// The total resources of its nodes.
        resources: ResourceList,
    }

    /// A Cluster API Machine (`kubernetes-sigs/cluster-api`, `api/core/v1beta2/machine_types.go`).
    struct Machine {
        metadata: Meta,
        spec: MachineSpec,
    }

    /// The spec of a Machine.
    struct MachineSpec {
        /// Time limit for the drain, such as `10m`. Used up to v1beta1.
        node_drain_timeout: String,
        /// Replaces `node_drain_timeout` from v1beta2 on.
        deletion: MachineDeletion,
    }

    /// Deletion settings of a Machine.
    struct MachineDeletion {
        /// Time limit for the drain.
        node_drain_timeout_seconds: i64,
    }

    /// A namespace.
    struct Namespace {
        metadata: Meta,
        status: NamespaceStatus,
    }

    /// State of a namespace.
    struct NamespaceStatus {
        /// `Active` or `Terminating`.
        phase: String,
    }
}

impl NodeCondition {
    /// Returns the Ready condition of a node that works.
    pub(crate) fn ready() -> Self {
        Self { kind: "Ready".into(), status: "True".into(), ..Self::default() }
    }
}

impl Node {
    /// Returns whether the kubelet is reachable, even if it reports that the node is not Ready. The
    /// node controller sets the condition to `Unknown` when the kubelet stops reporting
    /// (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`, monitorNodeHealth).
    pub(crate) fn is_reachable(&self) -> bool {
        self.ready_status() != "Unknown"
    }

    /// Returns whether the Ready condition is `True`.
    pub fn is_ready(&self) -> bool {
        self.ready_status() == "True"
    }

    /// Returns whether its conditions were captured. Some tools strip the status.
    pub(crate) fn has_status(&self) -> bool {
        !self.status.conditions.is_empty()
    }

    /// Returns the status of the Ready condition. Without that condition, the taints mirror it.
    fn ready_status(&self) -> &str {
        let has_taint = |key: &str| self.spec.taints.iter().any(|taint| taint.key == key);
        match self.status.conditions.iter().find(|condition| condition.kind == "Ready") {
            Some(condition) => &condition.status,
            None if self.has_status() || has_taint("node.kubernetes.io/unreachable") => "Unknown",
            None if has_taint("node.kubernetes.io/not-ready") => "False",
            None => "True",
        }
    }
}
