//! Decides what happens to the clients of a deleted Ingress, Gateway or route.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::simulation::apply::edit::{array_items, str_or_empty};

/// Kinds that lead clients to a Service.
pub(super) const KINDS: [&str; 7] =
    ["Gateway", "GRPCRoute", "HTTPRoute", "Ingress", "Route", "TCPRoute", "TLSRoute"];

/// Returns the consequence of deleting `route`, or `None` if one of the `added` objects takes over
/// all of its requests at the same address.
pub(super) fn deletion_consequence<'a>(
    route: &Value,
    added: impl Iterator<Item = &'a Value>,
) -> Option<&'static str> {
    let own_hosts = hosts(route);
    let successors = Vec::from_iter(added.filter(|it| {
        let is_comparable = it["kind"] == route["kind"] || !own_hosts.is_empty();
        KINDS.contains(&str_or_empty(&it["kind"])) && is_comparable && own_hosts == hosts(it)
    }));
    if successors.is_empty() {
        Some("the clients that come through it are cut off")
    } else if route["kind"] == "Ingress" || route["kind"] == "Gateway" {
        Some("if it has a load balancer of its own, its successor gets another address")
    } else if successors.iter().any(|it| selectors(it) == selectors(route)) {
        None
    } else {
        Some("its successor has other paths or another gateway")
    }
}

fn hosts(route: &Value) -> BTreeSet<&str> {
    let spec = &route["spec"];
    let items = |field: &str| array_items(&spec[field]).iter();
    let hosts = items("rules").map(|it| &it["host"]).chain(items("hostnames"));
    let hosts = hosts.chain(items("listeners").map(|it| &it["hostname"])).chain([&spec["host"]]);
    hosts.filter_map(Value::as_str).collect()
}

/// Returns the fields other than the hosts that select the requests of a route.
fn selectors(route: &Value) -> Vec<&Value> {
    let spec = &route["spec"];
    let matches = array_items(&spec["rules"]).iter().map(|it| &it["matches"]);
    [&route["kind"], &spec["parentRefs"], &spec["path"]].into_iter().chain(matches).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn http_route(hosts: &[&str], gateway: &str, path: &str) -> Value {
        json!({"kind": "HTTPRoute", "spec": {"hostnames": hosts, "parentRefs": [{"name": gateway}],
            "rules": [{"matches": [{"path": {"value": path}}]}]}})
    }

    fn consequence(route: &Value, added: &Value) -> &'static str {
        deletion_consequence(route, [added].into_iter()).unwrap_or_default()
    }

    #[test]
    fn a_successor_needs_the_same_hosts_paths_and_gateway() {
        let route = http_route(&["a"], "public", "/");
        assert_eq!(consequence(&route, &route), "");
        assert!(consequence(&route, &http_route(&["b"], "public", "/")).contains("cut off"));
        for other in [http_route(&["a"], "private", "/"), http_route(&["a"], "public", "/api")] {
            assert!(consequence(&route, &other).contains("other paths or another gateway"));
        }
    }

    #[test]
    fn an_ingress_may_move_to_a_gateway_route_with_its_hosts() {
        let ingress = json!({"kind": "Ingress", "spec": {"rules": [{"host": "a"}]}});
        assert!(consequence(&ingress, &http_route(&["a"], "g", "/")).contains("another address"));
        let without_host = json!({"kind": "Ingress", "spec": {}});
        assert!(consequence(&without_host, &http_route(&[], "g", "/")).contains("cut off"));
    }
}
