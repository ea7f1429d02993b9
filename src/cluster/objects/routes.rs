//! Ingresses, the routes of the Gateway API and InferencePools, reduced to their backends.

use serde_json::Value;

use super::Meta;
use super::slim::slim;

slim! {
    /// An Ingress.
    struct Ingress {
        metadata: Meta,
        spec: IngressSpec,
    }

    /// The spec of an Ingress.
    struct IngressSpec {
        ingress_class_name: String,
        default_backend: IngressBackend,
        rules: Vec<IngressRule>,
    }

    /// A rule of an Ingress.
    struct IngressRule {
        host: String,
        http: IngressPaths,
    }

    /// The paths of an Ingress rule.
    struct IngressPaths {
        paths: Vec<IngressPath>,
    }

    /// A path of an Ingress rule.
    struct IngressPath {
        path: String,
        /// Older snapshots lack it, along with the host and the path.
        path_type: String,
        backend: IngressBackend,
    }

    /// A backend of an Ingress.
    struct IngressBackend {
        /// Absent if the backend is another resource.
        service: Option<IngressService>,
    }

    /// The Service of an Ingress backend.
    struct IngressService {
        name: String,
        /// Older snapshots lack it.
        port: IngressServicePort,
    }

    /// A port of a Service, by number or by name.
    struct IngressServicePort {
        number: Option<i64>,
        name: Option<String>,
    }

    /// An HTTPRoute or a GRPCRoute.
    struct GatewayRoute {
        metadata: Meta,
        spec: GatewayRouteSpec,
    }

    /// The spec of a gateway route.
    struct GatewayRouteSpec {
        rules: Vec<GatewayRouteRule>,
    }

    /// A rule of a gateway route.
    struct GatewayRouteRule {
        backend_refs: Vec<BackendRef>,
    }

    /// The model servers behind a gateway.
    struct InferencePool {
        metadata: Meta,
        spec: InferencePoolSpec,
    }

    /// The spec of an InferencePool, with the fields of both API groups.
    struct InferencePoolSpec {
        /// `matchLabels`, or in `v1alpha2` the labels themselves.
        selector: Value,
        target_ports: Vec<IngressServicePort>,
        target_port_number: Option<i64>,
        endpoint_picker_ref: Option<EndpointPicker>,
        extension_ref: Option<EndpointPicker>,
    }

    /// The Service that chooses a pod of an InferencePool for each request.
    struct EndpointPicker {
        name: String,
        /// `FailClose` (also when empty) or `FailOpen`.
        failure_mode: String,
    }

    /// A reference to a backend.
    struct BackendRef {
        /// Empty means `Service`.
        kind: String,
        /// Empty means the namespace of the route.
        namespace: String,
        name: String,
        /// Older snapshots lack it.
        port: Option<i64>,
    }
}
