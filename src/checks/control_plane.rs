//! Checks the control plane's redundancy, and the effect of rebooting its nodes:
//! `etcd-quorum-lost`, `etcd-quorum-at-edge`, `etcd-even-members`, `etcd-single-member`,
//! `last-control-plane-node`, `api-endpoint-on-node`, `endpoint-not-load-balanced`.

use std::collections::BTreeSet;

use crate::cluster::objects::Node;
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::codes::Code;
use crate::document::control_plane::{
    ControlPlaneMembers, ControlPlaneNode, ControlPlaneStatus, Reboot, StoreInfo,
};
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::findings::{Findings, sort_findings};
use crate::document::gap::Gap;
use crate::document::kubectl::CommandBuilder;
use crate::fixes::repair;
use crate::kubernetes::control_plane::{
    self, ControlPlane, Datastore, extract_host, node_by_address,
};

use super::results::{GapGroup, ViewOptions, build_header, build_view, not_assessed_findings};
use super::{join_names, new_finding, object_ref};

/// Command to run on an existing control plane node to print the join command for a new one.
const PRINT_JOIN_COMMAND: &str = r#"kubeadm token create --print-join-command --certificate-key "$(kubeadm init phase upload-certs --upload-certs | tail -1)""#;

/// Reports the control plane, the effect of rebooting each of its nodes, and the effect of
/// rebooting `nodes` together.
pub(crate) fn assess(
    snapshot: &Snapshot,
    nodes: &[String],
    request: &ViewOptions,
) -> ControlPlaneStatus {
    let detected = ControlPlane::find(snapshot);
    let kubectl = &request.kubectl;
    let mut gaps = BTreeSet::new();
    let mut findings = Vec::new();
    match &detected {
        Err(missing) => {
            gaps.insert(Gap::unread("where etcd and the API servers run", missing).decisive());
        }
        Ok(plane) => {
            if let Datastore::Unknown(why) = plane.store {
                gaps.insert(Gap::undecided("where etcd runs", why).decisive());
            }
            if plane.store == Datastore::Provider {
                gaps.insert(Gap::undecided(
                    "the provider's control plane",
                    "no API server runs on a node of this cluster",
                ));
            }
            findings = existing_problems(snapshot, plane);
            // If the user named nodes, their reboot counts toward the verdict.
            if !nodes.is_empty() {
                findings.extend(reboot_findings(snapshot, plane, nodes));
                sort_findings(&mut findings);
                findings.dedup_by(|a, b| a.code == b.code && a.object == b.object);
            }
        }
    }
    let about = object_ref("Namespace", "", "kube-system");
    let rows = ControlPlaneMembers {
        store: store_info(detected.as_ref().ok()),
        nodes: detected
            .as_ref()
            .map_or_else(|_| Vec::new(), |plane| node_rows(snapshot, plane, kubectl)),
        reboot: (!nodes.is_empty())
            .then(|| evaluate_reboot(snapshot, detected.as_ref(), nodes, kubectl)),
    };
    let header = build_header("ControlPlane", snapshot, None);
    build_view(header, rows, findings, &gaps, &about, request)
}

pub(super) fn store_info(plane: Option<&ControlPlane<'_>>) -> StoreInfo {
    let (kind, text) = match plane.map(|plane| &plane.store) {
        None => ("unknown", "no problem was found in what was read about etcd".to_owned()),
        Some(Datastore::Etcd) => ("etcd", "etcd runs on nodes of this cluster".to_owned()),
        Some(Datastore::External(hosts)) => {
            ("external", format!("etcd runs outside of this cluster, at {}", join_names(hosts)))
        }
        Some(Datastore::Other(backend)) => {
            ("other", format!("objects are kept in {backend}, not in etcd"))
        }
        Some(Datastore::Provider) => (
            "provider",
            "the control plane runs outside this cluster and was not checked".to_owned(),
        ),
        Some(Datastore::Unknown(why)) => ("unknown", (*why).to_owned()),
    };
    let voters = plane.map_or(0, |plane| plane.voters.len());
    StoreInfo {
        kind,
        text,
        endpoints: match plane.map(|plane| &plane.store) {
            Some(Datastore::External(hosts)) => hosts.clone(),
            _ => Vec::new(),
        },
        voters,
        up: plane.map_or(0, ControlPlane::healthy_voters),
        quorum: plane.filter(|_| voters > 0).map_or(0, ControlPlane::quorum),
    }
}

fn node_rows(
    snapshot: &Snapshot,
    plane: &ControlPlane<'_>,
    kubectl: &CommandBuilder,
) -> Vec<ControlPlaneNode> {
    let voters = plane.voters.iter().map(|voter| voter.node);
    let servers = plane.servers.iter().filter_map(|server| server.node);
    let names: BTreeSet<&str> =
        voters.chain(servers).map(|node| node.metadata.name.as_str()).collect();
    names
        .into_iter()
        .map(|name| ControlPlaneNode {
            node: name.to_owned(),
            etcd: health_label(plane.voter_on(name).map(|voter| voter.healthy)),
            api_server: health_label(plane.server_on(name).map(|server| server.healthy)),
            endpoint: api_endpoint_nodes(snapshot)
                .iter()
                .any(|(_, node)| node.metadata.name == name),
            reboot: evaluate_reboot(snapshot, Ok(plane), &[name.to_owned()], kubectl),
        })
        .collect()
}

/// Returns the state of an etcd member or API server. `None` means that the node runs none.
fn health_label(up: Option<bool>) -> &'static str {
    match up {
        Some(true) => "up",
        Some(false) => "down",
        None => "none",
    }
}

/// Returns the nodes that the kubeconfig or the kubelets use as the API address, each with the
/// source of that address.
fn api_endpoint_nodes(snapshot: &Snapshot) -> Vec<(&'static str, &Node)> {
    let addresses = [
        ("kubeadm's controlPlaneEndpoint", snapshot.control_plane_endpoint.as_deref()),
        ("your kubeconfig", snapshot.server.as_deref()),
    ];
    addresses
        .into_iter()
        .filter_map(|(source, address)| Some((source, node_at_address(snapshot, address?)?)))
        .collect()
}

/// Returns the node that an API address points to.
fn node_at_address<'a>(snapshot: &'a Snapshot, address: &str) -> Option<&'a Node> {
    // A loopback address means the user's machine, even if a node lists the same address.
    let host = Some(extract_host(address)).filter(|host| !control_plane::is_loopback(host))?;
    node_by_address(snapshot, host)
}

/// Returns the control plane problems that exist before any node is rebooted.
pub(super) fn existing_problems(snapshot: &Snapshot, plane: &ControlPlane<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    let (voters, up, quorum) = (plane.voters.len(), plane.healthy_voters(), plane.quorum());
    let etcd = || object_ref("Etcd", "kube-system", "etcd");
    let names: Vec<String> =
        plane.voters.iter().map(|voter| voter.node.metadata.name.clone()).collect();
    let down: Vec<String> = plane
        .voters
        .iter()
        .filter(|voter| !voter.healthy)
        .map(|voter| voter.node.metadata.name.clone())
        .collect();
    let members = format!("etcd runs on {}", join_names(&names));
    if voters >= 2 && up <= quorum {
        let remedy = match down.is_empty() {
            true => grow_etcd_remedy(snapshot),
            false => Remedy::new(format!(
                "bring the member on {} back before you reboot any node",
                join_names(&down)
            )),
        };
        findings.push(
            new_finding(
                Code::EtcdQuorumAtEdge,
                Severity::AtRisk,
                Certainty::Certain,
                etcd(),
                format!(
                    "etcd can lose no member: {up} of {voters} are up, and quorum needs {quorum}"
                ),
            )
            .with_evidence(vec![members.clone()])
            .with_consequence("the loss or the reboot of one more node stops the API")
            .with_remedy(remedy),
        );
    }
    if voters > 0 && voters % 2 == 0 {
        findings.push(
            new_finding(
                Code::EtcdEvenMembers,
                Severity::Info,
                Certainty::Certain,
                etcd(),
                format!(
                    "etcd with {voters} members survives no more failures than with {}",
                    voters - 1
                ),
            )
            .with_evidence(vec![members.clone()])
            .with_consequence("one more member lets it survive one more failure")
            .with_remedy(grow_etcd_remedy(snapshot)),
        );
    }
    if voters == 1 && plane.store == Datastore::Etcd {
        let is_single_node = snapshot.nodes.loaded().len() == 1;
        findings.push(
            new_finding(
                Code::EtcdSingleMember,
                if is_single_node { Severity::Info } else { Severity::AtRisk },
                Certainty::Certain,
                etcd(),
                format!("etcd has one member, on {}", join_names(&names)),
            )
            .with_evidence(vec![members])
            .with_consequence(
                "while its node reboots, nothing is scheduled, replaced or scaled. If its disk is \
                lost, so is the cluster",
            )
            .with_remedy(grow_etcd_remedy(snapshot)),
        );
    }
    if plane.servers.len() > 1 {
        for (source, node) in api_endpoint_nodes(snapshot) {
            let name = &node.metadata.name;
            findings.push(
                new_finding(
                    Code::EndpointNotLoadBalanced,
                    Severity::AtRisk,
                    Certainty::Certain,
                    object_ref("Node", "", name),
                    format!(
                        "{source} names {name}, though there are {} API servers",
                        plane.servers.len()
                    ),
                )
                .with_evidence(vec![format!("an address of {name}")])
                .with_consequence("while that node reboots, this address reaches no API server")
                .with_remedy(Remedy::new(
                    "put a load balancer or a virtual IP in front of the API servers, and use \
                        its address",
                )),
            );
        }
    }
    findings
}

/// Suggests how to grow etcd to three members.
fn grow_etcd_remedy(snapshot: &Snapshot) -> Remedy {
    match snapshot.control_plane_endpoint.as_deref() {
        Some("") => Remedy::new(
            "set controlPlaneEndpoint in kubeadm-config to an address that can move. Renew the \
                API server's certificate with it. Then join two control-plane nodes",
        ),
        Some(_) => Remedy::new(
            "join control-plane nodes until there are three, as two are worse than one. Print \
                the join command on a control-plane node",
        )
        .with_command(
            CommandBuilder::default().script(repair::shell(PRINT_JOIN_COMMAND.to_owned())),
        ),
        None => Remedy::new(
            "add control-plane nodes until etcd has three members. Two are worse than one",
        ),
    }
}

/// Evaluates the effect on the control plane of rebooting all of `nodes` at once.
pub(crate) fn evaluate_reboot(
    snapshot: &Snapshot,
    detected: Result<&ControlPlane<'_>, &NotRead>,
    nodes: &[String],
    kubectl: &CommandBuilder,
) -> Reboot {
    const REBOOT_CHECK_NAME: &str = "what the reboot takes from the control plane";
    let may_belong =
        || nodes.iter().any(|node| control_plane::looks_like_control_plane(snapshot, node));
    let findings = match detected {
        Ok(plane) if plane.servers.is_empty() && plane.voters.is_empty() && may_belong() => {
            let gap = Gap::undecided(REBOOT_CHECK_NAME, "no kube-apiserver pod was found");
            reboot_gap_findings(gap, nodes, kubectl)
        }
        Ok(plane) => reboot_findings(snapshot, plane, nodes),
        Err(missing) if may_belong() => {
            reboot_gap_findings(Gap::unread(REBOOT_CHECK_NAME, missing), nodes, kubectl)
        }
        Err(_) => Vec::new(),
    };
    Reboot { findings: Findings::new(findings, &[]) }
}

fn reboot_gap_findings(gap: Gap, nodes: &[String], kubectl: &CommandBuilder) -> Vec<Finding> {
    let groups = GapGroup::group_by_cause(&BTreeSet::from([gap.decisive()]), false);
    not_assessed_findings(&groups, &object_ref("Node", "", &nodes[0]), kubectl)
}

fn reboot_findings(
    snapshot: &Snapshot,
    plane: &ControlPlane<'_>,
    nodes: &[String],
) -> Vec<Finding> {
    let is_rebooted = |node: &Node| nodes.contains(&node.metadata.name);
    let mut findings: Vec<Finding> = Vec::new();
    let servers = plane.servers.iter().filter(|server| server.healthy);
    let (lost, left): (Vec<_>, Vec<_>) =
        servers.partition(|server| server.node.is_some_and(is_rebooted));
    if let (Some(node), []) = (lost.iter().find_map(|server| server.node), left.as_slice()) {
        push_reboot_finding(
            &mut findings,
            Code::LastControlPlaneNode,
            Severity::Unsafe,
            &node.metadata.name,
            format!("the reboot of {} leaves no API server", node.metadata.name),
            "any pods on other nodes keep running, but nothing is scheduled, replaced or scaled without an API server",
            "reboot it when an outage of the API is acceptable, or add control-plane nodes first",
        );
    }
    let (rebooted, staying): (Vec<_>, Vec<_>) = plane
        .voters
        .iter()
        .filter(|voter| voter.healthy)
        .partition(|voter| is_rebooted(voter.node));
    let quorum = plane.quorum();
    if let Some(first) = rebooted.first()
        && rebooted.len() + staying.len() >= quorum
    {
        let (node, left, voters) = (&first.node.metadata.name, staying.len(), plane.voters.len());
        if left < quorum {
            let down = plane.voters.iter().find(|voter| !voter.healthy);
            let remedy = match down {
                _ if voters <= 2 => {
                    "reboot it when an outage of the API is acceptable, or run three \
                        members first"
                        .to_owned()
                }
                Some(voter) => format!(
                    "bring the etcd member on {} back before you reboot",
                    voter.node.metadata.name
                ),
                None => "reboot one control-plane node at a time, and only while all other \
                    etcd members are up"
                    .to_owned(),
            };
            push_reboot_finding(
                &mut findings,
                Code::EtcdQuorumLost,
                Severity::Unsafe,
                node,
                format!(
                    "etcd loses its quorum: {left} of {voters} members are left, and it needs \
                        {quorum}"
                ),
                "the API does not answer until the node is back",
                &remedy,
            );
        } else if left == quorum {
            push_reboot_finding(
                &mut findings,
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
    for (source, node) in
        api_endpoint_nodes(snapshot).into_iter().filter(|(_, node)| is_rebooted(node))
    {
        let name = &node.metadata.name;
        push_reboot_finding(
            &mut findings,
            Code::ApiEndpointOnNode,
            Severity::AtRisk,
            name,
            format!("{source} points to {name}, which reboots"),
            "that address reaches no API server, though the cluster works",
            "use the address of another API server until then: --server https://NODE:6443",
        );
    }
    // Without a quorum, no other node can acquire the lease for the address.
    if findings.iter().all(|finding| finding.severity < Severity::AtRisk) {
        findings.extend(super::failure::control_plane::virtual_ip_finding(snapshot, nodes));
    }
    findings
}

/// Adds a finding about the reboot of `node`. Only the first problem keeps its severity. Later ones
/// have the same cause and become `info`.
fn push_reboot_finding(
    findings: &mut Vec<Finding>,
    code: Code,
    severity: Severity,
    node: &str,
    message: String,
    consequence: &str,
    remedy: &str,
) {
    let has_problem = findings.iter().any(|finding| finding.severity > Severity::Info);
    let severity = if has_problem { Severity::Info } else { severity };
    findings.push(
        new_finding(code, severity, Certainty::Certain, object_ref("Node", "", node), message)
            .on_node(node)
            .with_consequence(consequence)
            .with_remedy(Remedy::new(remedy)),
    );
}
