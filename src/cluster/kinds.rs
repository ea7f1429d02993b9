//! The kinds of objects that are read: one table for files, lists, rights and messages.

use std::fmt;

/// How a kind is named and reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KindInfo {
    /// Kind, such as `Pod`.
    pub kind: &'static str,
    /// API group; empty for the core group.
    pub group: &'static str,
    /// API version that is asked for.
    pub version: &'static str,
    /// Plural, as in a URL and in a right.
    pub plural: &'static str,
    /// Whether objects live in namespaces.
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
            /// Autoscalers of workloads.
            HorizontalPodAutoscaler => autoscalers: HorizontalPodAutoscaler, ("autoscaling", "v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler", true);
            PodDisruptionBudget => budgets: PodDisruptionBudget, ("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", true);
            Service => services: Service, ("", "v1", "services", "Service", true);
            EndpointSlice => endpoint_slices: EndpointSlice, ("discovery.k8s.io", "v1", "endpointslices", "EndpointSlice", true);
            MutatingWebhookConfiguration => mutating_webhooks: WebhookConfiguration, ("admissionregistration.k8s.io", "v1", "mutatingwebhookconfigurations", "MutatingWebhookConfiguration", false);
            ValidatingWebhookConfiguration => validating_webhooks: WebhookConfiguration, ("admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration", false);
            /// Registrations of aggregated APIs.
            ApiService => api_services: ApiService, ("apiregistration.k8s.io", "v1", "apiservices", "APIService", false);
            CustomResourceDefinition => custom_resources: CustomResourceDefinition, ("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition", false);
            Lease => leases: Lease, ("coordination.k8s.io", "v1", "leases", "Lease", true);
            /// Claims for storage.
            PersistentVolumeClaim => claims: PersistentVolumeClaim, ("", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", true);
            PersistentVolume => volumes: PersistentVolume, ("", "v1", "persistentvolumes", "PersistentVolume", false);
            StorageClass => storage_classes: StorageClass, ("storage.k8s.io", "v1", "storageclasses", "StorageClass", false);
            /// The CSI drivers of each node.
            CsiNode => csi_nodes: CsiNode, ("storage.k8s.io", "v1", "csinodes", "CSINode", false);
            CsiDriver => csi_drivers: CsiDriver, ("storage.k8s.io", "v1", "csidrivers", "CSIDriver", false);
            /// Volumes attached to nodes.
            VolumeAttachment => volume_attachments: VolumeAttachment, ("storage.k8s.io", "v1", "volumeattachments", "VolumeAttachment", false);
            /// Dynamic resource claims.
            ResourceClaim => resource_claims: ResourceClaim, ("resource.k8s.io", "v1", "resourceclaims", "ResourceClaim", true);
            DeviceClass => device_classes: DeviceClass, ("resource.k8s.io", "v1", "deviceclasses", "DeviceClass", false);
            ResourceQuota => quotas: ResourceQuota, ("", "v1", "resourcequotas", "ResourceQuota", true);
            LimitRange => limit_ranges: LimitRange, ("", "v1", "limitranges", "LimitRange", true);
            ServiceAccount => service_accounts: ServiceAccount, ("", "v1", "serviceaccounts", "ServiceAccount", true);
            PriorityClass => priority_classes: PriorityClass, ("scheduling.k8s.io", "v1", "priorityclasses", "PriorityClass", false);
            RuntimeClass => runtime_classes: RuntimeClass, ("node.k8s.io", "v1", "runtimeclasses", "RuntimeClass", false);
            ValidatingAdmissionPolicy => admission_policies: ValidatingAdmissionPolicy, ("admissionregistration.k8s.io", "v1", "validatingadmissionpolicies", "ValidatingAdmissionPolicy", false);
            /// Bindings of validating admission policies.
            ValidatingAdmissionPolicyBinding => admission_policy_bindings: ValidatingAdmissionPolicyBinding, ("admissionregistration.k8s.io", "v1", "validatingadmissionpolicybindings", "ValidatingAdmissionPolicyBinding", false);
            MutatingAdmissionPolicy => mutating_policies: ValidatingAdmissionPolicy, ("admissionregistration.k8s.io", "v1", "mutatingadmissionpolicies", "MutatingAdmissionPolicy", false);
            /// Bindings of mutating admission policies.
            MutatingAdmissionPolicyBinding => mutating_policy_bindings: ValidatingAdmissionPolicyBinding, ("admissionregistration.k8s.io", "v1", "mutatingadmissionpolicybindings", "MutatingAdmissionPolicyBinding", false);
            /// Members of etcd, as k0s keeps them.
            EtcdMember => etcd_members: EtcdMember, ("etcd.k0sproject.io", "v1beta1", "etcdmembers", "EtcdMember", false);
            /// What Karpenter knows of its nodes.
            NodeClaim => node_claims: NodeClaim, ("karpenter.sh", "v1", "nodeclaims", "NodeClaim", false);
            /// Machines of Cluster API.
            Machine => machines: Machine, ("cluster.x-k8s.io", "v1beta2", "machines", "Machine", true);
        }
    };
}

pub(super) use kind_table;

macro_rules! declare_kind {
    ($($(#[$meta:meta])* $variant:ident => $field:ident: $object:ident, ($group:literal, $version:literal, $plural:literal, $kind:literal, $namespaced:literal);)*) => {
        /// A kind of object that is read.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Kind { $($(#[$meta])* $variant,)* }

        impl Kind {
            /// Every kind.
            pub const ALL: &[Kind] = &[$(Kind::$variant,)*];

            /// How it is named and reached.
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
    /// The kind of an object, by its `apiVersion` and `kind`; any served version of a known group
    /// counts.
    pub fn of(api_version: &str, kind: &str) -> Option<Self> {
        // Up to 1.15 servers also gave these as `extensions/v1beta1`.
        let group = match (api_version.split_once('/').map_or("", |(group, _)| group), kind) {
            ("extensions", "Deployment" | "ReplicaSet" | "DaemonSet") => "apps",
            (group, _) => group,
        };
        Self::ALL
            .iter()
            .copied()
            .find(|candidate| candidate.info().kind == kind && candidate.info().group == group)
    }

    /// Whether servers that we know may lack it. A capture leaves such kinds out, as kubectl
    /// refuses the whole command where one is unknown; so files that hold none, complete or not, do
    /// not say that there is none.
    pub fn optional(self) -> bool {
        self.info().group == "resource.k8s.io"
            || matches!(
                self,
                Self::MutatingAdmissionPolicy
                    | Self::MutatingAdmissionPolicyBinding
                    | Self::EtcdMember
                    | Self::NodeClaim
                    | Self::Machine
            )
    }

    /// Whether what asks for such objects shows that the server has the kind: pods that name
    /// claims, nodes that k0s runs.
    pub fn shows_itself(self) -> bool {
        matches!(self, Self::ResourceClaim | Self::EtcdMember)
    }

    /// The resource as kubectl names it, with the group where the plural alone could mean another.
    pub fn resource(self) -> String {
        let info = self.info();
        match info.group {
            "" | "apps" | "batch" => info.plural.to_owned(),
            group => format!("{}.{group}", info.plural),
        }
    }

    /// Group and version, as an object says them.
    pub fn api_version(self) -> String {
        let info = self.info();
        match info.group {
            "" => info.version.to_owned(),
            group => format!("{group}/{}", info.version),
        }
    }

    /// The path of its list: of one namespace, or of the cluster.
    pub fn path(self, namespace: Option<&str>) -> String {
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
