//! Services and EndpointSlices.

use super::slim::slim;
use super::{Meta, PortRef, StringMap};

slim! {
    /// A Service.
    struct Service {
        metadata: Meta,
        spec: ServiceSpec,
        status: ServiceStatus,
    }

    /// The status of a Service.
    struct ServiceStatus {
        load_balancer: LoadBalancerStatus,
    }

    /// The addresses of a Service's load balancer.
    struct LoadBalancerStatus {
        ingress: Vec<LoadBalancerIngress>,
    }

    /// An address of a load balancer.
    struct LoadBalancerIngress {
        ip: String,
        hostname: String,
    }

    /// The spec of a Service.
    struct ServiceSpec {
        /// The external DNS name; set only for type `ExternalName`.
        external_name: String,
        /// `ClusterIP` (also when empty), `ExternalName` and so on.
        kind as "type": String,
        /// `None` makes it headless.
        cluster_ip as "clusterIP": String,
        external_ips as "externalIPs": Vec<String>,
        /// Selects the backing pods. If empty, the endpoints are managed externally.
        selector: StringMap,
        ports: Vec<ServicePort>,
        /// `Local` if a node forwards external traffic only to its own pods.
        external_traffic_policy: String,
        /// `Local` if a node forwards traffic from pods only to its own pods.
        internal_traffic_policy: String,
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
        conditions: EndpointConditions,
        /// The node that hosts the endpoint.
        node_name: Option<String>,
        /// The object that backs the endpoint, usually a pod.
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

impl Service {
    /// Returns whether the Service has an address outside the cluster.
    pub(crate) fn is_external(&self) -> bool {
        matches!(self.spec.kind.as_str(), "LoadBalancer" | "NodePort")
            || !self.spec.external_ips.is_empty()
    }
}
