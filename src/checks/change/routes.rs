//! Reports the Ingresses and gateway routes that lose a host or a path, or whose backend goes
//! (`k8s.io/api/networking/v1/types.go`).

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::cluster::objects::{PortRef, from_json};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::routes::{self, RouteBackend};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::{ChangeFacts, Comparison, FieldReport, clients_cut_off};

const KINDS: [&str; 3] = ["Ingress", "HTTPRoute", "GRPCRoute"];
const CLASS_ANNOTATION: &str = "kubernetes.io/ingress.class";

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let [_, all] = facts.sets_of(&KINDS);
    let mut losses: BTreeMap<WorkloadKey, Vec<String>> = BTreeMap::new();
    for route in facts.of_kinds(&KINDS) {
        let Some((old, new)) = route.pair() else { continue };
        let at_same_address = all.iter().copied().filter(|other| may_share_address(new, other));
        let served: Vec<Entry<'_>> = at_same_address.flat_map(entries).collect();
        let lost = entries(old).into_iter().filter(|old| !served.iter().any(|new| new.covers(old)));
        let lost = lost.map(|entry| format!("no longer serves {}", entry.describe()));
        losses.entry(route.key.clone()).or_default().extend(lost);
    }

    let old_backends = routes::all_backends(facts.before);
    for backend in new_backends(facts, &old_backends) {
        let Some(problem) = problem_of(facts.after, facts.before, &backend) else { continue };
        let is_known = old_backends.contains(&backend);
        let was_broken = is_known && problem_of(facts.before, facts.before, &backend).is_some();
        // The deletion of a Service has a finding of its own.
        let is_deleted =
            is_known && facts.after.services.find(&backend.namespace, &backend.name).is_none();
        if !was_broken && !is_deleted {
            losses.entry(backend.route).or_default().push(problem);
        }
    }

    for (route, mut losses) in losses {
        losses.dedup();
        let step = "keep its hosts, its paths and the ports of its backends";
        report.findings.extend(clients_cut_off(&route, &losses, step));
    }
}

/// Returns the class of an Ingress, from its field or from the deprecated annotation.
fn class_of(ingress: &Value) -> Option<&str> {
    ingress["spec"]["ingressClassName"]
        .as_str()
        .or(ingress["metadata"]["annotations"][CLASS_ANNOTATION].as_str())
}

/// Moves the class of an Ingress from the annotation to the field, unless the two differ.
pub(super) fn normalize_class(mut object: Value) -> Value {
    if object["kind"] == "Ingress"
        && let Some(class) = class_of(&object)
        && object["metadata"]["annotations"][CLASS_ANNOTATION] == class
    {
        let patch = json!({"metadata": {"annotations": {CLASS_ANNOTATION: null}}, "spec": {"ingressClassName": class}});
        json_patch::merge(&mut object, &patch);
    }
    object
}

/// Compares the classes or the gateways of two routes. A missing class may default to the other.
fn may_share_address(route: &Value, other: &Value) -> bool {
    let [own, others] = [route, other].map(|route| array_items(&route["spec"]["parentRefs"]));
    (route["kind"] == "Ingress") == (other["kind"] == "Ingress")
        && class_of(route).zip(class_of(other)).is_none_or(|(own, other)| own == other)
        && own.iter().all(|gateway| others.iter().any(|other| other["name"] == gateway["name"]))
}

/// Returns the backends of all routes after the change.
fn new_backends(facts: &ChangeFacts<'_>, old: &[RouteBackend]) -> Vec<RouteBackend> {
    let is_kept =
        |backend: &&RouteBackend| facts.of_kinds(&KINDS).all(|route| route.key != backend.route);
    let written = facts.of_kinds(&KINDS).flat_map(|Comparison { key, new, .. }| {
        if key.kind.as_str() == "Ingress" {
            from_json(new).ok().map(|ingress| routes::of_ingress(&ingress))
        } else {
            from_json(new).ok().map(|route| routes::of_gateway_route(key.kind.as_str(), &route))
        }
    });
    old.iter().filter(is_kept).cloned().chain(written.flatten()).collect()
}

/// Says why a backend leads nowhere in `cluster`.
fn problem_of(cluster: &Snapshot, before: &Snapshot, backend: &RouteBackend) -> Option<String> {
    let RouteBackend { namespace, name, port, .. } = backend;
    // The AWS Load Balancer Controller takes such a backend from an annotation.
    if *port == Some(PortRef::Name("use-annotation".to_owned())) {
        return None;
    }
    let Some(service) = cluster.services.get(namespace, name).ok()? else {
        return cluster
            .is_authoritative()
            .then(|| format!("leads to Service {name}, which does not exist"));
    };

    // Older snapshots lack the port, which is clear only if the Service has one.
    let only_port = || match before.services.find(namespace, name)?.spec.ports.as_slice() {
        [only] => Some(PortRef::Number(only.port)),
        _ => None,
    };
    let mut ports = service.spec.ports.iter();
    let (exists, shown) = match port.clone().or_else(only_port)? {
        PortRef::Number(number) => (ports.any(|port| port.port == number), number.to_string()),
        PortRef::Name(name) => (ports.any(|port| port.name == name), name),
    };
    let is_missing = !exists && service.spec.kind != "ExternalName";
    is_missing.then(|| format!("leads to port {shown} of Service {name}, which has no such port"))
}

/// The requests that one rule of a route takes. An empty host is every host.
#[derive(Debug)]
struct Entry<'a> {
    host: &'a str,
    path: &'a str,
    is_exact: bool,
}

impl Entry<'_> {
    fn covers(&self, other: &Entry<'_>) -> bool {
        let has_host = match self.host.strip_prefix('*') {
            Some(domain) => other.host.ends_with(domain),
            None => self.host.is_empty() || self.host == other.host,
        };
        let has_path = match other.path.strip_prefix(self.path.trim_end_matches('/')) {
            _ if self.is_exact => other.is_exact && self.path == other.path,
            Some(rest) => rest.is_empty() || rest.starts_with('/'),
            None => false,
        };
        has_host && has_path
    }

    fn describe(&self) -> String {
        match (self.host, self.path.trim_end_matches('/')) {
            ("", "") => "every host".to_owned(),
            ("", path) => format!("the path {path}"),
            (host, path) => format!("{host}{path}"),
        }
    }
}

fn entries(route: &Value) -> Vec<Entry<'_>> {
    let spec = &route["spec"];
    let mut all = Vec::new();
    if !spec["defaultBackend"].is_null() {
        all.push(Entry { host: "", path: "", is_exact: false });
    }
    let any = std::slice::from_ref(&Value::Null);
    let or_any = |list| if array_items(list).is_empty() { any } else { array_items(list) };
    for rule in array_items(&spec["rules"]) {
        if route["kind"] == "Ingress" {
            all.extend(array_items(&rule["http"]["paths"]).iter().map(|path| Entry {
                host: str_or_empty(&rule["host"]),
                path: str_or_empty(&path["path"]),
                is_exact: path["pathType"] == "Exact",
            }));
            continue;
        }
        for host in or_any(&spec["hostnames"]) {
            all.extend(or_any(&rule["matches"]).iter().map(|matcher| Entry {
                host: str_or_empty(host),
                path: str_or_empty(&matcher["path"]["value"]),
                is_exact: matcher["path"]["type"] == "Exact",
            }));
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wider_host_or_a_shorter_prefix_covers_an_entry() {
        let prefix = |host, path| Entry { host, path, is_exact: false };
        let api = prefix("a.example.com", "/api/v1");
        for wider in
            [prefix("", "/"), prefix("*.example.com", "/api"), prefix("a.example.com", "/api/")]
        {
            assert!(wider.covers(&api) && !api.covers(&wider), "{wider:?}");
        }
        assert!(!prefix("a.example.com", "/ap").covers(&api));
        assert!(!Entry { is_exact: true, ..api }.covers(&api));
    }
}
