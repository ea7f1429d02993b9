//! Reports the Services that lose their selector, or clients outside the cluster (`pkg/registry/core/service/strategy.go`,
//! dropTypeDependentFields).

use std::net::IpAddr;

use serde_json::Value;

use crate::kubernetes::routes;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::{ChangeFacts, FieldReport, clients_cut_off};

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let (backends, mut internal) = (routes::all_backends(facts.before), Vec::new());
    for service in facts.of_kinds(&["Service"]) {
        let Some((old, new)) = service.pair() else { continue };
        let (old, new) = (&old["spec"], &new["spec"]);
        let mut losses = outside_losses(old, new);
        if loses_selector(old, new) {
            losses.push("loses its selector, so nothing maintains its endpoints".to_owned());
        }
        let (namespace, name) = (&service.key.namespace, &service.key.name);
        let is_routed =
            backends.iter().any(|backend| (&backend.namespace, &backend.name) == (namespace, name));
        if losses.is_empty() {
            let named = if is_routed { " apart from its routes" } else { "" };
            let ports = lost_ports(old, new);
            internal.extend(ports.map(|port| format!("port {port} of {}{named}", service.name())));
        }
        report.findings.extend(clients_cut_off(&service.key, &losses, "keep the old value"));
    }
    report.assume("no client needs {}", &internal, "only routes name their ports");
}

/// The controller ignores a Service without a selector (`pkg/controller/endpointslice`, syncService).
fn loses_selector(old: &Value, new: &Value) -> bool {
    let has_selector =
        |spec: &Value| spec["selector"].as_object().is_some_and(|labels| !labels.is_empty());
    has_selector(old) && !has_selector(new) && service_type(new) != "ExternalName"
}

fn service_type(spec: &Value) -> &str {
    spec["type"].as_str().filter(|name| !name.is_empty()).unwrap_or("ClusterIP")
}

fn successor<'a>(port: &Value, spec: &'a Value) -> Option<&'a Value> {
    let protocol = |port: &Value| port["protocol"].as_str().unwrap_or("TCP").to_owned();
    let mut ports = array_items(&spec["ports"]).iter();
    ports.find(|new| new["port"] == port["port"] && protocol(new) == protocol(port))
}

fn lost_ports<'a>(old: &'a Value, new: &'a Value) -> impl Iterator<Item = &'a Value> {
    let lost = array_items(&old["ports"]).iter().filter(|port| successor(port, new).is_none());
    lost.map(|port| &port["port"])
}

/// Returns what a Service loses of the ways to it, as predicates.
fn outside_losses(old: &Value, new: &Value) -> Vec<String> {
    let (from, to) = (service_type(old), service_type(new));
    match (from, to) {
        ("LoadBalancer", "ClusterIP" | "NodePort" | "ExternalName") => {
            return vec![format!("becomes a {to}, and loses its outside address")];
        }
        ("NodePort", "ClusterIP" | "ExternalName") => {
            return vec![format!("becomes a {to}, and loses its node ports")];
        }
        _ if (from == "ExternalName" || to == "ExternalName")
            && old["externalName"] != new["externalName"] =>
        {
            return vec!["leads to another host".to_owned()];
        }
        _ => {}
    }

    let mut losses = Vec::new();
    let addresses = array_items(&old["externalIPs"]);
    for address in addresses.iter().filter(|ip| !array_items(&new["externalIPs"]).contains(ip)) {
        losses.push(format!("loses its outside address {}", str_or_empty(address)));
    }
    if from == "LoadBalancer" {
        if str_or_empty(&old["loadBalancerIP"]) != str_or_empty(&new["loadBalancerIP"]) {
            losses.push("may get another outside address (loadBalancerIP)".to_owned());
        }
        let [old, new] = [old, new].map(|spec| array_items(&spec["loadBalancerSourceRanges"]));
        if !admits_all_of(new, old) {
            losses.push("admits fewer outside clients (loadBalancerSourceRanges)".to_owned());
        }
    }
    if from == "LoadBalancer" || !addresses.is_empty() {
        losses.extend(lost_ports(old, new).map(|port| format!("loses its outside port {port}")));
    }
    if matches!(from, "LoadBalancer" | "NodePort") {
        losses.extend(lost_node_ports(old, new));
    }
    losses
}

fn lost_node_ports(old: &Value, new: &Value) -> Vec<String> {
    let mut losses = Vec::new();
    for port in array_items(&old["ports"]) {
        let number = &port["nodePort"];
        let is_kept = match successor(port, new) {
            // The server keeps the number that it has assigned.
            Some(same) if same["nodePort"].as_i64().unwrap_or(0) == 0 => true,
            Some(same) if number.is_null() => same["nodePort"].is_null(),
            _ => array_items(&new["ports"])
                .iter()
                .any(|other| other["nodePort"] == *number && !number.is_null()),
        };
        if !is_kept {
            losses.push(format!("loses the node port of its port {}", port["port"]));
        }
    }
    losses
}

/// Returns whether source ranges admit every client of some others. No range admits all.
fn admits_all_of(ranges: &[Value], others: &[Value]) -> bool {
    if ranges.is_empty() {
        return true;
    }
    let everyone = [Value::from("0.0.0.0/0")];
    let others = if others.is_empty() { &everyone } else { others };
    others.iter().all(|other| ranges.iter().any(|range| range == other || contains(range, other)))
}

fn contains(range: &Value, other: &Value) -> bool {
    let parse = |range: &Value| {
        let (address, length) = range.as_str()?.trim().split_once('/')?;
        let (bits, is_ipv4) = match address.parse().ok()? {
            IpAddr::V4(address) => (u128::from(address.to_bits()) << 96, true),
            IpAddr::V6(address) => (address.to_bits(), false),
        };
        Some((bits, length.parse::<u32>().ok()?, is_ipv4))
    };
    let (Some(range), Some(other)) = (parse(range), parse(other)) else { return false };
    range.2 == other.2 && range.1 <= other.1 && (range.0 ^ other.0).leading_zeros() >= range.1
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn less_exposure_loses_clients_and_more_does_not() {
        let balancer =
            |ranges: Value| json!({"type": "LoadBalancer", "loadBalancerSourceRanges": ranges});
        let node_ports = |ports: Value| json!({"type": "NodePort", "ports": ports});
        for (more, less) in [
            (json!({"type": "LoadBalancer"}), json!({"type": "NodePort"})),
            (json!({"type": "NodePort"}), json!({})),
            (json!({"externalIPs": ["192.0.2.1"]}), json!({})),
            (balancer(json!([])), balancer(json!(["10.0.0.0/8"]))),
            (balancer(json!(["10.0.0.0/8"])), balancer(json!(["10.1.0.0/16"]))),
            (node_ports(json!([{"port": 80}, {"port": 443}])), node_ports(json!([{"port": 80}]))),
        ] {
            assert_eq!(outside_losses(&more, &less).len(), 1, "{more} to {less}");
            assert_eq!(outside_losses(&less, &more), [""; 0], "{less} to {more}");
        }
    }

    #[test]
    fn an_omitted_node_port_stays() {
        let service = |port: Value| json!({"type": "NodePort", "ports": [port]});
        let old = service(json!({"port": 80, "nodePort": 30080}));
        assert_eq!(outside_losses(&old, &service(json!({"port": 80}))), [""; 0]);
        assert_eq!(outside_losses(&old, &service(json!({"port": 81, "nodePort": 30080}))), [""; 0]);
        assert_eq!(
            outside_losses(&old, &service(json!({"port": 80, "nodePort": 30081}))),
            ["loses the node port of its port 80"]
        );
    }

    #[test]
    fn an_empty_selector_is_a_lost_one() {
        let spec = |selector| serde_json::json!({"selector": selector});
        let old = spec(serde_json::json!({"app": "web"}));
        assert!(
            loses_selector(&old, &spec(Value::Null))
                && loses_selector(&old, &spec(serde_json::json!({})))
        );
        assert!(
            !loses_selector(&old, &old) && !loses_selector(&spec(Value::Null), &spec(Value::Null))
        );
    }
}
