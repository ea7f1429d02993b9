//! Reports the workloads that lose peers through the NetworkPolicies of a change
//! (`k8s.io/api/networking/v1/types.go`). Other policies are not read, and can only allow more.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::cluster::objects::{ContainerPort, LabelSelector, PodTemplate, from_json};
use crate::document::codes::Code;
use crate::document::harm::HarmClass;
use crate::kubernetes::selectors;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::{ChangeFacts, FieldReport, at_risk};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Peer {
    Anyone,
    AnyPod,
    /// A workload of the same namespace, so that a selector may follow its labels.
    Workload(usize),
    /// Pods of other namespaces, as their selectors are written.
    Pods(String),
    Addresses(String),
}

impl Peer {
    fn covers(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Anyone, _) | (Self::AnyPod, Self::Workload(_) | Self::Pods(_)) => true,
            _ => self == other,
        }
    }
}

/// A peer and a port that are allowed. `None` is every port.
type Connection = (Peer, Option<String>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Traffic {
    Ingress,
    Egress,
}

/// The policies and the workloads of a namespace at one time.
struct Namespace<'a> {
    policies: Vec<&'a Value>,
    workloads: Vec<&'a PodTemplate>,
}

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let [old, new] = facts.sets_of(&["NetworkPolicy"]);
    let namespace_of = |policy: &Value| str_or_empty(&policy["metadata"]["namespace"]).to_owned();
    let names: BTreeSet<String> = new.iter().map(|policy| namespace_of(policy)).collect();

    let mut assumed = Vec::new();
    for name in names {
        let mut running = facts.running_in(&name);
        running.retain(|workload| !workload.new.spec.host_network);
        let [old, new] = [&old, &new]
            .map(|all| all.iter().copied().filter(|policy| namespace_of(policy) == name).collect());
        let before = Namespace {
            policies: old,
            workloads: running.iter().map(|workload| workload.old).collect(),
        };
        let after = Namespace {
            policies: new,
            workloads: running.iter().map(|workload| workload.new).collect(),
        };

        for (index, workload) in running.iter().enumerate() {
            let Some(loss) = describe_loss(&before, &after, index) else { continue };
            if workload.gets_new_image() {
                assumed.push(workload.key.name.clone());
                continue;
            }
            let message = format!("NetworkPolicies allow {} fewer {loss}", workload.key.name);
            let mut finding =
                at_risk(Code::AccessLost, &workload.key, message, "keep allowing them")
                    .with_consequence(
                        "those connections time out, unless another policy allows them",
                    );
            finding.harm.class = HarmClass::Outage;
            report.findings.push(finding);
        }
    }
    let why = "a new version may need fewer connections";
    report.assume(
        "the new image of {} does without the network peers that it loses",
        &assumed,
        why,
    );
}

fn describe_loss(before: &Namespace<'_>, after: &Namespace<'_>, workload: usize) -> Option<String> {
    // A port that the pods no longer declare needs no clients.
    let declared: Vec<String> = ports_of(after.workloads[workload]).map(port_id).collect();
    [Traffic::Ingress, Traffic::Egress].into_iter().find_map(|traffic| {
        let allowed = after.connections(workload, traffic);
        let (_, port) =
            before.connections(workload, traffic).into_iter().find(|(peer, port)| {
                let is_used = traffic == Traffic::Egress
                    || declared.is_empty()
                    || port.as_ref().is_none_or(|port| declared.contains(port));
                is_used
                    && !allowed
                        .iter()
                        .any(|new| new.0.covers(peer) && (new.1.is_none() || new.1 == *port))
            })?;
        let peers = if traffic == Traffic::Ingress { "clients" } else { "destinations" };
        Some(port.map_or_else(|| peers.to_owned(), |port| format!("{peers} on port {port}")))
    })
}

fn ports_of(template: &PodTemplate) -> impl Iterator<Item = &ContainerPort> {
    template.spec.containers.iter().flat_map(|container| container.ports.iter())
}

fn port_id(port: &ContainerPort) -> String {
    format_port(&port.container_port.into(), &port.protocol)
}

fn format_port(port: &Value, protocol: &str) -> String {
    let port = port.as_str().map_or_else(|| port.to_string(), str::to_owned);
    if matches!(protocol, "" | "TCP") { port } else { format!("{port}/{protocol}") }
}

fn selects(selector: &Value, template: &PodTemplate) -> bool {
    let selector: LabelSelector = from_json(selector).unwrap_or_default();
    selectors::matches(&selector, &template.metadata.labels)
}

impl Namespace<'_> {
    fn connections(&self, workload: usize, traffic: Traffic) -> BTreeSet<Connection> {
        let template = self.workloads[workload];
        let (kind, field, peers) = match traffic {
            Traffic::Ingress => ("Ingress", "ingress", "from"),
            Traffic::Egress => ("Egress", "egress", "to"),
        };
        let specs = self.policies.iter().map(|policy| &policy["spec"]).filter(|spec| {
            let applies = match array_items(&spec["policyTypes"]) {
                [] => traffic == Traffic::Ingress || !array_items(&spec["egress"]).is_empty(),
                types => types.iter().any(|own| own == kind),
            };
            applies && selects(&spec["podSelector"], template)
        });
        let specs: Vec<&Value> = specs.collect();
        let mut rules: Vec<&Value> =
            specs.iter().flat_map(|spec| array_items(&spec[field])).collect();
        if specs.is_empty() {
            rules.push(&Value::Null);
        }

        let own: Vec<&ContainerPort> =
            if traffic == Traffic::Ingress { ports_of(template).collect() } else { Vec::new() };
        let mut all = BTreeSet::new();
        for rule in rules {
            for peer in self.peers(array_items(&rule[peers])) {
                let ports = allowed_ports(array_items(&rule["ports"]), &own);
                all.extend(ports.into_iter().map(|port| (peer.clone(), port)));
            }
        }
        all
    }

    fn peers(&self, written: &[Value]) -> Vec<Peer> {
        if written.is_empty() {
            return vec![Peer::Anyone];
        }
        let is_empty = |selector| selectors::is_empty(&from_json(selector).unwrap_or_default());
        let mut all = Vec::new();
        for peer in written {
            let (block, namespaces, pods) =
                (&peer["ipBlock"], &peer["namespaceSelector"], &peer["podSelector"]);
            if block["cidr"] == "0.0.0.0/0" && array_items(&block["except"]).is_empty() {
                all.push(Peer::Anyone);
            } else if !block.is_null() {
                all.push(Peer::Addresses(block.to_string()));
            } else if namespaces.is_null() {
                let selected =
                    (0..self.workloads.len()).filter(|index| selects(pods, self.workloads[*index]));
                let count = all.len();
                all.extend(selected.map(Peer::Workload));
                // It may stand for clients that do not run now.
                if all.len() == count {
                    all.push(Peer::Pods(pods.to_string()));
                }
            } else if is_empty(namespaces) && is_empty(pods) {
                all.push(Peer::AnyPod);
            } else {
                all.push(Peer::Pods(peer.to_string()));
            }
        }
        all
    }
}

/// Returns the ports that a rule allows: of the declared ones if there are any, or else as written.
fn allowed_ports(written: &[Value], declared: &[&ContainerPort]) -> Vec<Option<String>> {
    if declared.is_empty() {
        let port = |port: &Value| {
            (!port["port"].is_null())
                .then(|| format_port(&port["port"], str_or_empty(&port["protocol"])))
        };
        return if written.is_empty() { vec![None] } else { written.iter().map(port).collect() };
    }
    let allows = |rule: &Value, port: &ContainerPort| {
        let has_number = match rule["port"].as_i64() {
            Some(first) => {
                (first..=rule["endPort"].as_i64().unwrap_or(first)).contains(&port.container_port)
            }
            None => rule["port"].is_null() || rule["port"] == port.name,
        };
        let protocol = if port.protocol.is_empty() { "TCP" } else { &port.protocol };
        has_number && rule["protocol"].as_str().unwrap_or("TCP") == protocol
    };
    let allowed = declared
        .iter()
        .filter(|port| written.is_empty() || written.iter().any(|rule| allows(rule, port)));
    allowed.map(|port| Some(port_id(port))).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn loss(old: &[Value], new: &[Value]) -> Option<String> {
        let template = json!({"metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"ports": [{"name": "http", "containerPort": 80}]}]}});
        let template: PodTemplate = from_json(&template).unwrap();
        let [old, new] = [old, new]
            .map(|specs| specs.iter().map(|spec| json!({"spec": spec})).collect::<Vec<_>>());
        let [before, after] = [&old, &new]
            .map(|all| Namespace { policies: all.iter().collect(), workloads: vec![&template] });
        describe_loss(&before, &after, 0)
    }

    #[test]
    fn only_a_used_port_or_a_peer_can_be_lost() {
        let open = [json!({"ingress": [{"ports": [{"port": "http"}]}]})];
        let closed = [json!({"ingress": [{"ports": [{"port": 81}]}]})];
        let local = [json!({"ingress": [{"from": [{"podSelector": {}}]}]})];
        assert_eq!(loss(&[], &open), None);
        assert_eq!(loss(&open, &closed).unwrap(), "clients on port 80");
        assert_eq!(loss(&open, &local).unwrap(), "clients on port 80");
        assert_eq!(loss(&local, &open), None);
        assert_eq!(loss(&[], &[json!({"policyTypes": ["Egress"]})]).unwrap(), "destinations");
        assert_eq!(loss(&[], &[json!({"podSelector": {"matchLabels": {"app": "db"}}})]), None);
    }
}
