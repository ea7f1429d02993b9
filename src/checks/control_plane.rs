//! Checks the control plane's redundancy, and the effect of rebooting its nodes:
//! `etcd-quorum-lost`, `etcd-quorum-at-edge`, `etcd-even-members`, `etcd-single-member`,
//! `last-control-plane-node`, `api-endpoint-on-node`, `endpoint-not-load-balanced`.

use std::collections::BTreeSet;

use crate::cluster::objects::Node;
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::codes::Code;
use crate::document::control_plane::{
    ControlPlaneNode, ControlPlaneStatus, Members, Reboot, StoreInfo,
};
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity, Verdict};
use crate::document::gap::Gap;
use crate::document::kubectl::Kubectl;
use crate::kubernetes::control_plane::{self, ControlPlane, Store, host, node_at};

use super::assessed::{Request, Told, header, sort, unknowns, view};
use super::{finding, listed, object};

/// Command to run on an existing control plane node to print the join command for a new one.
const JOIN: &str = r#"kubeadm token create --print-join-command --certificate-key "$(kubeadm init phase upload-certs --upload-certs | tail -1)""#;

/// Reports the control plane, the effect of rebooting each of its nodes, and the effect of
/// rebooting `nodes` together.
pub fn assess(snapshot: &Snapshot, nodes: &[String], request: &Request) -> ControlPlaneStatus {
    let found = ControlPlane::find(snapshot);
    let kubectl = &request.kubectl;
    let mut gaps = BTreeSet::new();
    let mut findings = Vec::new();
    match &found {
        Err(missing) => {
            gaps.insert(Gap::unread("where etcd and the API servers run", missing).decisive());
        }
        Ok(plane) => {
            if let Store::Unknown(why) = plane.store {
                gaps.insert(Gap::undecided("where etcd runs", why).decisive());
            }
            if plane.store == Store::Provider {
                gaps.insert(Gap::undecided(
                    "the provider's control plane",
                    "no API server runs on a node of this cluster",
                ));
            }
            findings = standing(snapshot, plane);
            // If the user named nodes, their reboot counts toward the verdict.
            if !nodes.is_empty() {
                findings.extend(taken(snapshot, plane, nodes));
                sort(&mut findings);
                findings.dedup_by(|a, b| a.code == b.code && a.object == b.object);
            }
        }
    }
    let about = object("Namespace", "", "kube-system");
    let rows = Members {
        store: store(found.as_ref().ok()),
        nodes: found.as_ref().map_or_else(|_| Vec::new(), |plane| rows(snapshot, plane, kubectl)),
        reboot: (!nodes.is_empty()).then(|| reboot(snapshot, found.as_ref(), nodes, kubectl)),
    };
    let header = header("ControlPlane", snapshot, None);
    view(header, rows, findings, &gaps, &about, request)
}

pub(super) fn store(plane: Option<&ControlPlane<'_>>) -> StoreInfo {
    let (kind, text) = match plane.map(|plane| &plane.store) {
        None => ("unknown", "no problem was found in what was read about etcd".to_owned()),
        Some(Store::Etcd) => ("etcd", "etcd runs on nodes of this cluster".to_owned()),
        Some(Store::External(hosts)) => {
            ("external", format!("etcd runs outside of this cluster, at {}", listed(hosts)))
        }
        Some(Store::Other(what)) => ("other", format!("objects are kept in {what}, not in etcd")),
        Some(Store::Provider) => (
            "provider",
            "the control plane runs outside this cluster and was not checked".to_owned(),
        ),
        Some(Store::Unknown(why)) => ("unknown", (*why).to_owned()),
    };
    let voters = plane.map_or(0, |plane| plane.voters.len());
    StoreInfo {
        kind,
        text,
        endpoints: match plane.map(|plane| &plane.store) {
            Some(Store::External(hosts)) => hosts.clone(),
            _ => Vec::new(),
        },
        voters,
        up: plane.map_or(0, ControlPlane::up),
        quorum: plane.filter(|_| voters > 0).map_or(0, ControlPlane::quorum),
    }
}

fn rows(snapshot: &Snapshot, plane: &ControlPlane<'_>, kubectl: &Kubectl) -> Vec<ControlPlaneNode> {
    let voters = plane.voters.iter().map(|voter| voter.node);
    let servers = plane.servers.iter().filter_map(|server| server.node);
    let names: BTreeSet<&str> =
        voters.chain(servers).map(|node| node.metadata.name.as_str()).collect();
    let state = |up: Option<bool>| match up {
        Some(true) => "up",
        Some(false) => "down",
        None => "none",
    };
    names
        .into_iter()
        .map(|name| ControlPlaneNode {
            node: name.to_owned(),
            etcd: state(plane.voter(name).map(|voter| voter.up)),
            api_server: state(plane.server(name).map(|server| server.up)),
            endpoint: endpoints(snapshot).iter().any(|(_, node)| node.metadata.name == name),
            reboot: reboot(snapshot, Ok(plane), &[name.to_owned()], kubectl),
        })
        .collect()
}

/// Returns the nodes that the kubeconfig or the kubelets use as the API address, each with the
/// source of that address.
fn endpoints(snapshot: &Snapshot) -> Vec<(&'static str, &Node)> {
    let of = |who, address: Option<&String>| {
        // A loopback address means the user's machine, even if a node lists the same address.
        let host = Some(host(address?)).filter(|host| !control_plane::loopback(host))?;
        Some((who, node_at(snapshot, host)?))
    };
    let found = [
        of("kubeadm's controlPlaneEndpoint", snapshot.control_plane_endpoint.as_ref()),
        of("your kubeconfig", snapshot.server.as_ref()),
    ];
    found.into_iter().flatten().collect()
}

/// Returns the control plane problems that exist before any node is rebooted.
pub(super) fn standing(snapshot: &Snapshot, plane: &ControlPlane<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    let (voters, up, quorum) = (plane.voters.len(), plane.up(), plane.quorum());
    let etcd = || object("Etcd", "kube-system", "etcd");
    let names: Vec<String> =
        plane.voters.iter().map(|voter| voter.node.metadata.name.clone()).collect();
    let down: Vec<String> = plane
        .voters
        .iter()
        .filter(|voter| !voter.up)
        .map(|voter| voter.node.metadata.name.clone())
        .collect();
    let mut add = |code,
                   severity,
                   about: ObjectRef,
                   message: String,
                   evidence: Vec<String>,
                   consequence: &str,
                   remedy: Remedy| {
        let item = finding(code, severity, Certainty::Certain, about, message)
            .shown_by(evidence)
            .so(consequence.to_owned())
            .fix(remedy);
        found.push(item);
    };
    let members = format!("members on {}", listed(&names));
    if voters >= 2 && up <= quorum {
        let remedy = match down.is_empty() {
            true => grow(snapshot),
            false => Remedy::new(format!(
                "bring the member on {} back before you reboot any node",
                listed(&down)
            )),
        };
        add(
            Code::EtcdQuorumAtEdge,
            Severity::AtRisk,
            etcd(),
            format!("etcd can lose no member: {up} of {voters} are up, and quorum needs {quorum}"),
            vec![members.clone()],
            "the loss or the reboot of one more node stops the API",
            remedy,
        );
    }
    if voters > 0 && voters % 2 == 0 {
        add(
            Code::EtcdEvenMembers,
            Severity::Info,
            etcd(),
            format!(
                "etcd with {voters} members survives no more failures than with {}",
                voters - 1
            ),
            vec![members.clone()],
            "one more member lets it survive one more failure",
            grow(snapshot),
        );
    }
    if voters == 1 && plane.store == Store::Etcd {
        let alone = snapshot.nodes.seen().len() == 1;
        add(
            Code::EtcdSingleMember,
            if alone { Severity::Info } else { Severity::AtRisk },
            etcd(),
            format!("etcd has one member, on {}", listed(&names)),
            vec![members],
            "while its node reboots, nothing is scheduled, replaced or scaled. If its disk is \
                lost, so is the cluster",
            grow(snapshot),
        );
    }
    if plane.servers.len() > 1 {
        for (who, node) in endpoints(snapshot) {
            let name = &node.metadata.name;
            add(
                Code::EndpointNotLoadBalanced,
                Severity::AtRisk,
                object("Node", "", name),
                format!("{who} names {name}, though there are {} API servers", plane.servers.len()),
                vec![format!("an address of {name}")],
                "while that node reboots, this address reaches no API server",
                Remedy::new(
                    "put a load balancer or a virtual IP in front of the API servers, and use \
                        its address",
                ),
            );
        }
    }
    found
}

/// Suggests how to grow etcd to three members.
fn grow(snapshot: &Snapshot) -> Remedy {
    match snapshot.control_plane_endpoint.as_deref() {
        Some("") => Remedy::new(
            "set controlPlaneEndpoint in kubeadm-config to an address that can move. Renew the \
                API server's certificate with it. Then join two control-plane nodes",
        ),
        Some(_) => Remedy::new(
            "join control-plane nodes until there are three, as two are worse than one. Print \
                the join command on a control-plane node:",
        )
        .command(JOIN.to_owned()),
        None => Remedy::new(
            "add control-plane nodes until etcd has three members. Two are worse than one",
        ),
    }
}

/// Evaluates the effect on the control plane of rebooting all of `nodes` at once.
pub fn reboot(
    snapshot: &Snapshot,
    found: Result<&ControlPlane<'_>, &NotRead>,
    nodes: &[String],
    kubectl: &Kubectl,
) -> Reboot {
    const WHAT: &str = "what the reboot takes from the control plane";
    let may_belong = || nodes.iter().any(|node| control_plane::may_belong(snapshot, node));
    let mut findings = match found {
        Ok(plane) if plane.servers.is_empty() && plane.voters.is_empty() && may_belong() => {
            let gap = Gap::undecided(WHAT, "what was read shows no API server");
            not_assessed(gap, nodes, kubectl)
        }
        Ok(plane) => taken(snapshot, plane, nodes),
        Err(missing) if may_belong() => not_assessed(Gap::unread(WHAT, missing), nodes, kubectl),
        Err(_) => Vec::new(),
    };
    sort(&mut findings);
    Reboot { verdict: Verdict::of(&findings), findings }
}

fn not_assessed(gap: Gap, nodes: &[String], kubectl: &Kubectl) -> Vec<Finding> {
    let told = Told::of(&BTreeSet::from([gap.decisive()]), false);
    unknowns(&told, &object("Node", "", &nodes[0]), kubectl)
}

fn taken(snapshot: &Snapshot, plane: &ControlPlane<'_>, nodes: &[String]) -> Vec<Finding> {
    let goes = |node: &Node| nodes.contains(&node.metadata.name);
    let mut found: Vec<Finding> = Vec::new();
    let mut add = |code, severity, node: &str, message: String, consequence: &str, remedy: &str| {
        // Only the first problem keeps its severity. Later ones have the same cause and become
        // info.
        let carried = found.iter().any(|known| known.severity > Severity::Info);
        let item = finding(
            code,
            if carried { Severity::Info } else { severity },
            Certainty::Certain,
            object("Node", "", node),
            message,
        )
        .on(node)
        .so(consequence.to_owned())
        .fix(Remedy::new(remedy.to_owned()));
        found.push(item);
    };
    let servers = plane.servers.iter().filter(|server| server.up);
    let (lost, left): (Vec<_>, Vec<_>) = servers.partition(|server| server.node.is_some_and(goes));
    if let (Some(node), []) = (lost.iter().find_map(|server| server.node), left.as_slice()) {
        add(
            Code::LastControlPlaneNode,
            Severity::Unsafe,
            &node.metadata.name,
            format!("the reboot of {} leaves no API server", node.metadata.name),
            "running pods continue, but nothing is scheduled, replaced or scaled until then",
            "reboot it when an outage of the API is acceptable, or add control-plane nodes first",
        );
    }
    let (going, staying): (Vec<_>, Vec<_>) =
        plane.voters.iter().filter(|voter| voter.up).partition(|voter| goes(voter.node));
    let quorum = plane.quorum();
    if let Some(first) = going.first()
        && going.len() + staying.len() >= quorum
    {
        let (node, left, voters) = (&first.node.metadata.name, staying.len(), plane.voters.len());
        if left < quorum {
            add(
                Code::EtcdQuorumLost,
                Severity::Unsafe,
                node,
                format!(
                    "etcd loses its quorum: {left} of {voters} members are left, and it needs \
                        {quorum}"
                ),
                "the API does not answer until the node is back",
                match voters {
                    1 | 2 => {
                        "reboot it when an outage of the API is acceptable, or run three \
                            members first"
                    }
                    _ => {
                        "reboot one control-plane node at a time, and only while all other \
                            etcd members are up"
                    }
                },
            );
        } else if left == quorum {
            add(
                Code::EtcdQuorumAtEdge,
                Severity::Info,
                node,
                format!(
                    "etcd keeps its quorum with {left} of {voters} members, and can lose no other"
                ),
                "do not reboot another control-plane node until this one is back",
                "wait until its member is up before the next control-plane node",
            );
        }
    }
    for (who, node) in endpoints(snapshot).into_iter().filter(|(_, node)| goes(node)) {
        let name = &node.metadata.name;
        add(
            Code::ApiEndpointOnNode,
            Severity::AtRisk,
            name,
            format!("{who} points to {name}, which reboots"),
            "that address reaches no API server, though the cluster works",
            "use the address of another API server until then: --server https://NODE:6443",
        );
    }
    // Without a quorum, no other node can acquire the lease for the address.
    if found.iter().all(|known| known.severity < Severity::AtRisk) {
        found.extend(super::failure::control_plane::virtual_ip(snapshot, nodes));
    }
    found
}
