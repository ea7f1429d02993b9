//! Services and who answers them.

use super::slim::slim;
use super::{Meta, PortRef, StringMap};

slim! {
    /// A Service.
    struct Service {
        metadata: Meta,
        /// What is wanted.
        spec: ServiceSpec,
    }

    /// What is wanted of a Service.
    struct ServiceSpec {
        /// Name outside of the cluster; of an `ExternalName` alone.
        external_name: String,
        /// `ClusterIP` (also when empty), `ExternalName` and so on.
        kind as "type": String,
        /// `None` makes it headless.
        cluster_ip as "clusterIP": String,
        /// Pods behind it; empty means that somebody else writes its endpoints.
        selector: StringMap,
        ports: Vec<ServicePort>,
        /// Whether pods that are not ready are published too.
        publish_not_ready_addresses: bool,
    }

    /// A port of a Service.
    struct ServicePort {
        name: String,
        port: i64,
        /// Port of the pods; absent means the same as `port`.
        target_port: Option<PortRef>,
        /// `TCP` (also when empty), `UDP` or `SCTP`.
        protocol: String,
    }

    /// An EndpointSlice.
    struct EndpointSlice {
        /// Metadata; the label `kubernetes.io/service-name` names the Service.
        metadata: Meta,
        endpoints: Vec<Endpoint>,
        ports: Vec<EndpointPort>,
    }

    /// An endpoint.
    struct Endpoint {
        addresses: Vec<String>,
        /// State.
        conditions: EndpointConditions,
        /// Node it is on.
        node_name: Option<String>,
        /// Object behind it.
        target_ref: Option<TargetRef>,
    }

    /// State of an endpoint.
    struct EndpointConditions {
        /// Absent means ready.
        ready: Option<bool>,
    }

    /// A port of an EndpointSlice.
    struct EndpointPort {
        name: String,
        /// Number; absent means every port.
        port: Option<i64>,
    }

    /// An object behind an endpoint.
    struct TargetRef {
        kind: String,
        namespace: String,
        name: String,
    }
}
