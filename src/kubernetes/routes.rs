//! Finds the Services behind Ingresses and gateway routes (`k8s.io/api/networking/v1/types.go`, and
//! `apis/v1/object_reference_types.go` in kubernetes-sigs/gateway-api).

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{BackendRef, Meta};
use crate::cluster::snapshot::Snapshot;

/// Returns the route kinds that the cluster serves.
pub(crate) fn served_kinds(snapshot: &Snapshot) -> impl Iterator<Item = Kind> {
    let gateway_kinds = [Kind::HttpRoute, Kind::GrpcRoute].into_iter();
    let gateway_kinds =
        gateway_kinds.filter(|it| snapshot.custom_resources.find("", &it.resource()).is_some());
    std::iter::once(Kind::Ingress).chain(gateway_kinds)
}

/// Returns the namespace and name of each Service that a route leads to.
pub(crate) fn backends(snapshot: &Snapshot) -> impl Iterator<Item = (&str, &str)> {
    let of_ingresses = snapshot.ingresses.loaded().iter().flat_map(|ingress| {
        let paths = ingress.spec.rules.iter().flat_map(|rule| &rule.http.paths);
        let backends = paths.map(|path| &path.backend).chain([&ingress.spec.default_backend]);
        backends.filter_map(|backend| service_of(&ingress.metadata, backend.service.as_ref()?))
    });
    let routes = snapshot.http_routes.loaded().iter().chain(snapshot.grpc_routes.loaded());
    of_ingresses.chain(routes.flat_map(|route| {
        let backends = route.spec.rules.iter().flat_map(|rule| &rule.backend_refs);
        backends.filter_map(|backend| service_of(&route.metadata, backend))
    }))
}

fn service_of<'a>(route: &'a Meta, backend: &'a BackendRef) -> Option<(&'a str, &'a str)> {
    let namespace = match backend.namespace.as_str() {
        "" => route.namespace.as_str(),
        other => other,
    };
    matches!(backend.kind.as_str(), "" | "Service").then_some((namespace, &backend.name))
}
