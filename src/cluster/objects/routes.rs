//! Ingresses and the routes of the Gateway API, reduced to their backends.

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
        http: IngressPaths,
    }

    /// The paths of an Ingress rule.
    struct IngressPaths {
        paths: Vec<IngressPath>,
    }

    /// A path of an Ingress rule.
    struct IngressPath {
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
