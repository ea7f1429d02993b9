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
        service: Option<BackendRef>,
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
    }
}
