//! Finds the Services behind Ingresses and gateway routes (`k8s.io/api/networking/v1/types.go`, and
//! `apis/v1/object_reference_types.go` in kubernetes-sigs/gateway-api).

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{GatewayRoute, Ingress, PortRef};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

/// Returns the route kinds that the cluster serves.
pub(crate) fn served_kinds(snapshot: &Snapshot) -> impl Iterator<Item = Kind> {
    let gateway_kinds =
        [Kind::HttpRoute, Kind::GrpcRoute, Kind::InferencePool, Kind::AlphaInferencePool]
            .into_iter();
    let gateway_kinds =
        gateway_kinds.filter(|it| snapshot.custom_resources.find("", &it.resource()).is_some());
    std::iter::once(Kind::Ingress).chain(gateway_kinds)
}

/// A Service that a route leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RouteBackend {
    pub route: WorkloadKey,
    pub namespace: String,
    pub name: String,
    /// `None` if it was not recorded.
    pub port: Option<PortRef>,
}

pub(crate) fn all_backends(snapshot: &Snapshot) -> Vec<RouteBackend> {
    let mut all: Vec<_> = snapshot.ingresses.loaded().iter().flat_map(of_ingress).collect();
    for (kind, routes) in
        [("HTTPRoute", &snapshot.http_routes), ("GRPCRoute", &snapshot.grpc_routes)]
    {
        all.extend(routes.loaded().iter().flat_map(|route| of_gateway_route(kind, route)));
    }
    all
}

pub(crate) fn of_ingress(ingress: &Ingress) -> Vec<RouteBackend> {
    let (meta, spec) = (&ingress.metadata, &ingress.spec);
    let paths = spec.rules.iter().flat_map(|rule| &rule.http.paths);
    let backends = paths.map(|path| &path.backend).chain([&spec.default_backend]);
    let services = backends.flat_map(|backend| &backend.service).map(|service| {
        let name = service.port.name.clone().map(PortRef::Name);
        RouteBackend {
            route: WorkloadKey::new("Ingress", &meta.namespace, &meta.name),
            namespace: meta.namespace.to_string(),
            name: service.name.clone(),
            port: service.port.number.map(PortRef::Number).or(name),
        }
    });
    services.collect()
}

pub(crate) fn of_gateway_route(kind: &str, route: &GatewayRoute) -> Vec<RouteBackend> {
    let meta = &route.metadata;
    let backends = route.spec.rules.iter().flat_map(|rule| &rule.backend_refs);
    let services = backends.filter(|backend| matches!(backend.kind.as_str(), "" | "Service"));
    let services = services.map(|service| RouteBackend {
        route: WorkloadKey::new(kind, &meta.namespace, &meta.name),
        namespace: if service.namespace.is_empty() {
            meta.namespace.to_string()
        } else {
            service.namespace.clone()
        },
        name: service.name.clone(),
        port: service.port.map(PortRef::Number),
    });
    services.collect()
}
