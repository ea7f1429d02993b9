//! The table of supported kinds. File input, API paths, RBAC rules and messages all use it.

use std::fmt;

/// The API names and scope of a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KindInfo {
    /// Kind, such as `Pod`.
    pub kind: &'static str,
    /// API group; empty for the core group.
    pub group: &'static str,
    /// API version used in requests.
    pub version: &'static str,
    /// Plural resource name, as used in URLs and RBAC rules.
    pub plural: &'static str,
    pub namespaced: bool,
}

/// Passes the table of kinds to the macro `$declare`. It generates both [`Kind`] and
/// [`Listings`](super::listings::Listings), so a new kind needs only one row here.
///
/// A row is `Variant => field: Type, (group, version, plural, kind, namespaced);`.
macro_rules! kind_table {
    ($declare:ident) => {
        $declare! {
            Node => nodes: Node, ("", "v1", "nodes", "Node", false);
            Namespace => namespaces: Namespace, ("", "v1", "namespaces", "Namespace", false);
            Pod => pods: Pod, ("", "v1", "pods", "Pod", true);
            Deployment => deployments: Deployment, ("apps", "v1", "deployments", "Deployment", true);
            ReplicaSet => replica_sets: ReplicaSet, ("apps", "v1", "replicasets", "ReplicaSet", true);
            ReplicationController => replication_controllers: ReplicaSet, ("", "v1", "replicationcontrollers", "ReplicationController", true);
            StatefulSet => stateful_sets: StatefulSet, ("apps", "v1", "statefulsets", "StatefulSet", true);
            DaemonSet => daemon_sets: DaemonSet, ("apps", "v1", "daemonsets", "DaemonSet", true);
            Job => jobs: Job, ("batch", "v1", "jobs", "Job", true);
            HorizontalPodAutoscaler => autoscalers: HorizontalPodAutoscaler, ("autoscaling", "v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler", true);
            PodDisruptionBudget => budgets: PodDisruptionBudget, ("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", true);
            Service => services: Service, ("", "v1", "services", "Service", true);
            EndpointSlice => endpoint_slices: EndpointSlice, ("discovery.k8s.io", "v1", "endpointslices", "EndpointSlice", true);
            MutatingWebhookConfiguration => mutating_webhooks: WebhookConfiguration, ("admissionregistration.k8s.io", "v1", "mutatingwebhookconfigurations", "MutatingWebhookConfiguration", false);
            ValidatingWebhookConfiguration => validating_webhooks: WebhookConfiguration, ("admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration", false);
            ApiService => api_services: ApiService, ("apiregistration.k8s.io", "v1", "apiservices", "APIService", false);
            CustomResourceDefinition => custom_resources: CustomResourceDefinition, ("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition", false);
            Lease => leases: Lease, ("coordination.k8s.io", "v1", "leases", "Lease", true);
            PersistentVolumeClaim => claims: PersistentVolumeClaim, ("", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", true);
            PersistentVolume => volumes: PersistentVolume, ("", "v1", "persistentvolumes", "PersistentVolume", false);
            StorageClass => storage_classes: StorageClass, ("storage.k8s.io", "v1", "storageclasses", "StorageClass", false);
            CsiNode => csi_nodes: CsiNode, ("storage.k8s.io", "v1", "csinodes", "CSINode", false);
            CsiDriver => csi_drivers: CsiDriver, ("storage.k8s.io", "v1", "csidrivers", "CSIDriver", false);
            VolumeAttachment => volume_attachments: VolumeAttachment, ("storage.k8s.io", "v1", "volumeattachments", "VolumeAttachment", false);
            /// Claims of Dynamic Resource Allocation (DRA).
            ResourceClaim => resource_claims: ResourceClaim, ("resource.k8s.io", "v1", "resourceclaims", "ResourceClaim", true);
            DeviceClass => device_classes: DeviceClass, ("resource.k8s.io", "v1", "deviceclasses", "DeviceClass", false);
            ResourceQuota => quotas: ResourceQuota, ("", "v1", "resourcequotas", "ResourceQuota", true);
            LimitRange => limit_ranges: LimitRange, ("", "v1", "limitranges", "LimitRange", true);
            ServiceAccount => service_accounts: ServiceAccount, ("", "v1", "serviceaccounts", "ServiceAccount", true);
            PriorityClass => priority_classes: PriorityClass, ("scheduling.k8s.io", "v1", "priorityclasses", "PriorityClass", false);
            RuntimeClass => runtime_classes: RuntimeClass, ("node.k8s.io", "v1", "runtimeclasses", "RuntimeClass", false);
            ValidatingAdmissionPolicy => admission_policies: ValidatingAdmissionPolicy, ("admissionregistration.k8s.io", "v1", "validatingadmissionpolicies", "ValidatingAdmissionPolicy", false);
            ValidatingAdmissionPolicyBinding => admission_policy_bindings: ValidatingAdmissionPolicyBinding, ("admissionregistration.k8s.io", "v1", "validatingadmissionpolicybindings", "ValidatingAdmissionPolicyBinding", false);
            MutatingAdmissionPolicy => mutating_policies: ValidatingAdmissionPolicy, ("admissionregistration.k8s.io", "v1", "mutatingadmissionpolicies", "MutatingAdmissionPolicy", false);
            MutatingAdmissionPolicyBinding => mutating_policy_bindings: ValidatingAdmissionPolicyBinding, ("admissionregistration.k8s.io", "v1", "mutatingadmissionpolicybindings", "MutatingAdmissionPolicyBinding", false);
            /// k0s's record of an etcd member.
            EtcdMember => etcd_members: EtcdMember, ("etcd.k0sproject.io", "v1beta1", "etcdmembers", "EtcdMember", false);
            /// Karpenter's record of a node.
            NodeClaim => node_claims: NodeClaim, ("karpenter.sh", "v1", "nodeclaims", "NodeClaim", false);
            /// Cluster API's record of a node.
            Machine => machines: Machine, ("cluster.x-k8s.io", "v1beta2", "machines", "Machine", true);
            /// The nodes that Karpenter may add.
            NodePool => node_pools: NodePool, ("karpenter.sh", "v1", "nodepools", "NodePool", false);
            /// A copy of a Longhorn volume.
            LonghornReplica => longhorn_replicas: LonghornReplica, ("longhorn.io", "v1beta2", "replicas", "Replica", true);
            LonghornSetting => longhorn_settings: LonghornSetting, ("longhorn.io", "v1beta2", "settings", "Setting", true);
            Ingress => ingresses: Ingress, ("networking.k8s.io", "v1", "ingresses", "Ingress", true);
            HttpRoute => http_routes: GatewayRoute, ("gateway.networking.k8s.io", "v1", "httproutes", "HTTPRoute", true);
            GrpcRoute => grpc_routes: GatewayRoute, ("gateway.networking.k8s.io", "v1", "grpcroutes", "GRPCRoute", true);
            InferencePool => inference_pools: InferencePool, ("inference.networking.k8s.io", "v1", "inferencepools", "InferencePool", true);
            /// The experimental API, which the Inference Extension removed in 1.5.
            AlphaInferencePool => alpha_inference_pools: InferencePool, ("inference.networking.x-k8s.io", "v1alpha2", "inferencepools", "InferencePool", true);
            LeaderWorkerSet => leader_worker_sets: LeaderWorkerSet, ("leaderworkerset.x-k8s.io", "v1", "leaderworkersets", "LeaderWorkerSet", true);
            RayService => ray_services: RayService, ("ray.io", "v1", "rayservices", "RayService", true);
            /// A Cluster of CloudNativePG.
            PostgresCluster => postgres_clusters: PostgresCluster, ("postgresql.cnpg.io", "v1", "clusters", "Cluster", true);
        }
    };
}

pub(super) use kind_table;

macro_rules! declare_kind {
    ($($(#[$meta:meta])* $variant:ident => $field:ident: $object:ident, ($group:literal, $version:literal, $plural:literal, $kind:literal, $namespaced:literal);)*) => {
        /// A kind of object that the plugin reads.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Kind { $($(#[$meta])* $variant,)* }

        impl Kind {
            pub const ALL: &[Kind] = &[$(Kind::$variant,)*];

            /// Returns the kind's API names and scope.
            pub const fn info(self) -> KindInfo {
                match self { $(Kind::$variant => KindInfo { kind: $kind, group: $group, version: $version, plural: $plural, namespaced: $namespaced },)* }
            }
        }
    };
}

kind_table!(declare_kind);

impl fmt::Display for Kind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.info().plural)
    }
}

impl Kind {
    /// Returns the kind for an object's `apiVersion` and `kind` fields. Only the group must match,
    /// not the version.
    pub fn from_type_meta(api_version: &str, kind: &str) -> Option<Self> {
        // Kubernetes 1.15 and earlier also served these kinds as `extensions/v1beta1`.
        let group = match (api_version.split_once('/').map_or("", |(group, _)| group), kind) {
            ("extensions", "Deployment" | "ReplicaSet" | "DaemonSet") => "apps",
            (group, _) => group,
        };
        Self::ALL
            .iter()
            .copied()
            .find(|candidate| candidate.info().kind == kind && candidate.info().group == group)
    }

    /// Returns the kinds whose changes are simulated.
    pub(crate) fn simulated() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|kind| !kind.is_supplementary())
    }

    /// Returns whether a supported API server may not serve this kind, or an answer can do without it.
    ///
    /// Suggested capture commands omit such kinds, because `kubectl get` fails entirely on one
    /// unknown resource. Their absence from files therefore proves nothing, even with `--complete`.
    pub fn is_optional(self) -> bool {
        self.info().group == "resource.k8s.io"
            || matches!(self, Self::MutatingAdmissionPolicy | Self::MutatingAdmissionPolicyBinding)
            || self.is_custom_resource()
            || self.is_supplementary()
    }

    /// Returns whether the kind only adds detail to an answer, as routes and serving resources do. A
    /// change of one is compared whole, and is not stored in the snapshot.
    pub fn is_supplementary(self) -> bool {
        matches!(
            self,
            Self::Ingress
                | Self::HttpRoute
                | Self::GrpcRoute
                | Self::InferencePool
                | Self::AlphaInferencePool
                | Self::LeaderWorkerSet
                | Self::RayService
                | Self::PostgresCluster
        )
    }

    /// Returns whether an add-on defines the kind. Such kinds are listed only if the cluster shows
    /// signs of them.
    pub fn is_custom_resource(self) -> bool {
        matches!(
            self,
            Self::EtcdMember
                | Self::NodeClaim
                | Self::Machine
                | Self::NodePool
                | Self::LonghornReplica
                | Self::LonghornSetting
                | Self::HttpRoute
                | Self::GrpcRoute
                | Self::InferencePool
                | Self::AlphaInferencePool
                | Self::LeaderWorkerSet
                | Self::RayService
                | Self::PostgresCluster
        )
    }

    /// Returns the resource name for kubectl, qualified with its group where the plural alone could
    /// be ambiguous.
    pub fn resource(self) -> String {
        let info = self.info();
        match info.group {
            "" | "apps" | "batch" => info.plural.to_owned(),
            group => format!("{}.{group}", info.plural),
        }
    }

    /// Returns the value of the `apiVersion` field.
    pub fn api_version(self) -> String {
        let info = self.info();
        match info.group {
            "" => info.version.to_owned(),
            group => format!("{group}/{}", info.version),
        }
    }

    /// Returns the URL path that lists the kind in a namespace, or cluster-wide for `None`.
    pub fn list_path(self, namespace: Option<&str>) -> String {
        let info = self.info();
        let root = if info.group.is_empty() {
            format!("/api/{}", info.version)
        } else {
            format!("/apis/{}/{}", info.group, info.version)
        };
        match namespace.filter(|_| info.namespaced) {
            Some(namespace) => format!("{root}/namespaces/{namespace}/{}", info.plural),
            None => format!("{root}/{}", info.plural),
        }
    }
}
