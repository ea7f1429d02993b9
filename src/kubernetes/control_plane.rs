//! Where the control plane runs, as far as the API tells: the nodes with a vote in etcd, and the
//! API servers.
//!
//! A drain takes neither, as both are static pods or services of the host; the reboot after it
//! does. Each way to install a cluster shows its members in another way; the first that is found
//! counts.

use std::net::IpAddr;

use crate::cluster::objects::{Condition, EtcdMember, Meta, Node, Pod};
use crate::cluster::pods::Pods;
use crate::cluster::snapshot::{NotRead, Snapshot};

/// The annotation of a static pod's mirror.
const MIRROR: &str = "kubernetes.io/config.mirror";
/// What k3s and RKE2 write at a node with a member (`k3s-io/k3s`,
/// `pkg/etcd/metadata_controller.go`).
const EMBEDDED: [&str; 2] = ["etcd.k3s.cattle.io/node-name", "etcd.rke2.cattle.io/node-name"];

/// Where the API servers keep their objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Store {
    /// In etcd, on nodes of this cluster.
    Etcd,
    /// In etcd elsewhere, at these hosts.
    External(Vec<String>),
    /// Not in etcd.
    Other(&'static str),
    /// With the API servers, which run on no node.
    Provider,
    /// It cannot be told, for this reason.
    Unknown(&'static str),
}

/// A node with a vote.
#[derive(Clone, Debug)]
pub struct Voter<'a> {
    pub node: &'a Node,
    /// Whether its member answers, as far as the node and its pod tell.
    pub up: bool,
}

/// An API server.
#[derive(Clone, Debug)]
pub struct Server<'a> {
    /// Its address; empty where only its pod is known.
    pub address: String,
    /// Its node, if that is one of this cluster.
    pub node: Option<&'a Node>,
    /// Whether it answers, as far as the node and its pod tell.
    pub up: bool,
}

/// The control plane.
#[derive(Clone, Debug)]
pub struct ControlPlane<'a> {
    /// Where objects are kept.
    pub store: Store,
    /// The nodes with a vote, by name.
    pub voters: Vec<Voter<'a>>,
    /// The API servers.
    pub servers: Vec<Server<'a>>,
}

impl<'a> ControlPlane<'a> {
    /// Finds it.
    ///
    /// # Errors
    /// The nodes, the pods of `kube-system`, or what else tells were not read.
    pub fn find(snapshot: &'a Snapshot) -> Result<Self, NotRead> {
        snapshot.nodes.all()?;
        // Where the pods of all namespaces are refused, that is the right to ask for.
        let pods = snapshot.pods.in_namespace("kube-system");
        let pods = pods.map_err(|unread| snapshot.pods.all().err().unwrap_or(unread))?;
        let servers = servers(snapshot, &pods);
        let (store, mut voters) = members(snapshot, &pods, &servers)?;
        voters.sort_by(|a, b| a.node.metadata.name.cmp(&b.node.metadata.name));
        voters.dedup_by(|a, b| std::ptr::eq(a.node, b.node));
        Ok(Self { store, voters, servers })
    }

    /// Members that answer.
    pub fn up(&self) -> usize {
        self.voters.iter().filter(|voter| voter.up).count()
    }

    /// Members that have to answer: more than half.
    pub fn quorum(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// The vote on a node.
    pub fn voter(&self, node: &str) -> Option<&Voter<'a>> {
        self.voters.iter().find(|voter| voter.node.metadata.name == node)
    }

    /// The API server on a node.
    pub fn server(&self, node: &str) -> Option<&Server<'a>> {
        self.servers
            .iter()
            .find(|server| server.node.is_some_and(|found| found.metadata.name == node))
    }
}

/// By which installers mark the nodes of the control plane.
const ROLES: [&str; 3] = [
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
    "node-role.kubernetes.io/etcd",
];

fn labelled(node: &Node) -> bool {
    ROLES.iter().any(|role| node.metadata.labels.contains_key(*role))
}

/// Whether a node looks as if it had a part of the control plane, where not all of that was read.
pub fn may_belong(snapshot: &Snapshot, node: &str) -> bool {
    let part =
        |pod: &Pod| ["etcd", "kube-apiserver"].iter().any(|component| is_component(pod, component));
    snapshot.nodes.find("", node).is_some_and(labelled) || snapshot.pods.seen_on(node).any(part)
}

/// The node that has an address or a name.
pub fn node_at<'a>(snapshot: &'a Snapshot, host: &str) -> Option<&'a Node> {
    let at = |node: &&Node| {
        let mut addresses = node.status.addresses.iter();
        node.metadata.name == host || addresses.any(|address| address.address == host)
    };
    snapshot.nodes.seen().iter().find(at).filter(|_| !host.is_empty())
}

/// The host of an URL, or of `host:port`.
pub fn host(address: &str) -> &str {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let rest = rest.split('/').next().unwrap_or_default();
    if let Some(inside) = rest.strip_prefix('[') {
        return inside.split(']').next().unwrap_or_default();
    }
    match rest.rsplit_once(':') {
        Some((host, _)) if !host.contains(':') => host,
        _ => rest,
    }
}

/// Whether it is the address of the machine that asks.
pub fn loopback(host: &str) -> bool {
    host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

/// Whether the pod is a static one of this component, as kubeadm and RKE2 label them.
fn is_component(pod: &Pod, component: &str) -> bool {
    is_static(&pod.metadata) && pod.metadata.labels.text("component") == Some(component)
}

fn is_static(meta: &Meta) -> bool {
    meta.annotations.contains_key(MIRROR)
        || meta.controller().is_some_and(|owner| owner.kind == "Node")
}

/// The API servers, by the endpoints of the Service `kubernetes`, which each of them renews for
/// itself (`pkg/controlplane/reconcilers/lease.go`); else by their pods.
fn servers<'a>(snapshot: &'a Snapshot, pods: &Pods<'a>) -> Vec<Server<'a>> {
    let of_node = |node: &Node| {
        let here = |pod: &&Pod| {
            is_component(pod, "kube-apiserver") && pod.node() == Some(&node.metadata.name)
        };
        node.answers() && pods.iter().find(here).is_none_or(Pod::ready)
    };
    let slices = snapshot.endpoint_slices.seen_in("default").iter();
    let ours = slices.filter(|slice| {
        slice.metadata.labels.text("kubernetes.io/service-name") == Some("kubernetes")
            || slice.metadata.name == "kubernetes"
    });
    let addresses: Vec<&String> =
        ours.flat_map(|slice| &slice.endpoints).flat_map(|endpoint| &endpoint.addresses).collect();
    if !addresses.is_empty() {
        let server = |address: &String| {
            let node = node_at(snapshot, address);
            Server { address: address.clone(), node, up: node.is_none_or(of_node) }
        };
        return addresses.into_iter().map(server).collect();
    }
    let found = pods.iter().filter(|pod| is_component(pod, "kube-apiserver"));
    let nodes = found.filter_map(|pod| snapshot.nodes.find("", pod.node()?));
    nodes
        .map(|node| Server { address: String::new(), node: Some(node), up: of_node(node) })
        .collect()
}

/// The store, and the nodes with a vote in it.
fn members<'a>(
    snapshot: &'a Snapshot,
    pods: &Pods<'a>,
    servers: &[Server<'a>],
) -> Result<(Store, Vec<Voter<'a>>), NotRead> {
    let nodes = snapshot.nodes.seen();
    // kubeadm and what is built on it, RKE2; kOps; OpenShift.
    let kops = |pod: &&Pod| {
        is_static(&pod.metadata) && pod.metadata.labels.text("k8s-app") == Some("etcd-manager-main")
    };
    let openshift = snapshot.pods.seen_in("openshift-etcd").iter();
    let pods_of = [
        pods.iter().filter(|pod| is_component(pod, "etcd")).collect::<Vec<_>>(),
        pods.iter().filter(kops).collect(),
        openshift.filter(|pod| pod.metadata.labels.text("app") == Some("etcd")).collect(),
    ];
    if let Some(found) = pods_of.into_iter().find(|found| !found.is_empty()) {
        let voters = found
            .into_iter()
            .filter_map(|pod| voter(snapshot.nodes.find("", pod.node()?)?, Some(pod)));
        return Ok((Store::Etcd, voters.collect()));
    }
    let embedded = |node: &&Node| {
        EMBEDDED.iter().any(|annotation| node.metadata.annotations.contains_key(*annotation))
    };
    let found: Vec<Voter<'a>> =
        nodes.iter().filter(embedded).filter_map(|node| voter(node, None)).collect();
    if !found.is_empty() {
        return Ok((Store::Etcd, found));
    }
    let hosts = etcd_hosts(pods);
    if !hosts.is_empty() {
        if hosts.iter().all(|host| loopback(host)) {
            let here = servers.iter().filter_map(|server| voter(server.node?, None));
            return Ok((Store::Etcd, here.collect()));
        }
        let here: Vec<Voter<'a>> =
            hosts.iter().filter_map(|host| voter(node_at(snapshot, host)?, None)).collect();
        return Ok(match here.is_empty() {
            true => (Store::External(hosts), here),
            false => (Store::Etcd, here),
        });
    }
    if k0s(snapshot) && servers.iter().any(|server| server.node.is_some()) {
        return members_of_k0s(snapshot);
    }
    if nodes
        .iter()
        .any(|node| node.metadata.labels.contains_key("node.kubernetes.io/microk8s-controlplane"))
    {
        return Ok((
            Store::Unknown("MicroK8s does not show which nodes vote in its dqlite"),
            Vec::new(),
        ));
    }
    let store = match servers {
        // Every server has endpoints for itself, so they were not read. API servers that are no
        // pods show there alone; only of a whole cluster does it say something that no node is
        // marked.
        [] if snapshot.whole() && !nodes.is_empty() && !nodes.iter().any(labelled) => {
            Store::Provider
        }
        [] => {
            snapshot.endpoint_slices.in_namespace("default")?;
            Store::Unknown("what was read shows no API server")
        }
        servers if servers.iter().all(|server| server.node.is_none()) => Store::Provider,
        _ if nodes.iter().any(|node| {
            node.metadata.labels.text("node.kubernetes.io/instance-type") == Some("k3s")
        }) =>
        {
            Store::Other("SQLite or a database")
        }
        _ => Store::Unknown("no pod, label or argument shows where etcd runs"),
    };
    Ok((store, Vec::new()))
}

/// Whether k0s runs a node: its version ends with that.
pub fn k0s(snapshot: &Snapshot) -> bool {
    let mut nodes = snapshot.nodes.seen().iter();
    nodes.any(|node| node.status.node_info.kubelet_version.contains("+k0s"))
}

/// The members that k0s lists. Its controllers are nodes only where they are told to work, too.
fn members_of_k0s(snapshot: &Snapshot) -> Result<(Store, Vec<Voter<'_>>), NotRead> {
    let gone = |condition: &Condition| *condition.kind == "Joined" && *condition.status == "False";
    let members = snapshot.etcd_members.all()?.iter();
    let members: Vec<&EtcdMember> =
        members.filter(|member| !member.status.conditions.iter().any(gone)).collect();
    let of_node =
        |member: &&EtcdMember| voter(node_at(snapshot, &member.status.peer_address)?, None);
    let here: Vec<Voter<'_>> = members.iter().filter_map(of_node).collect();
    let store = match (members.len(), here.len()) {
        (0, _) => Store::Other("SQLite or a database"),
        (all, known) if all == known => Store::Etcd,
        _ => {
            return Ok((
                Store::Unknown("some members of etcd are on controllers of k0s that are no nodes"),
                Vec::new(),
            ));
        }
    };
    Ok((store, here))
}

/// The node as one with a vote; `None` where its member has none yet, as k3s and RKE2 tell
/// (`pkg/etcd/etcd.go`).
fn voter<'a>(node: &'a Node, pod: Option<&Pod>) -> Option<Voter<'a>> {
    let votes = node
        .status
        .conditions
        .iter()
        .find(|condition| *condition.kind == "EtcdIsVoter" && *condition.status == "False");
    let reason = votes.map(|condition| condition.reason.as_str());
    let up = node.answers() && reason.is_none() && pod.is_none_or(Pod::ready);
    (!matches!(reason, Some("MemberIsLearner" | "NotAMember"))).then_some(Voter { node, up })
}

/// The hosts that API servers keep their objects at, by their arguments.
fn etcd_hosts(pods: &Pods<'_>) -> Vec<String> {
    let containers = pods
        .iter()
        .filter(|pod| is_component(pod, "kube-apiserver"))
        .flat_map(|pod| &pod.spec.containers);
    let arguments =
        containers.flat_map(|container| container.command.iter().chain(container.args.iter()));
    let servers = arguments.filter_map(|argument| argument.strip_prefix("--etcd-servers="));
    let mut hosts: Vec<String> = servers
        .flat_map(|servers| servers.split(','))
        .map(|server| host(server).to_owned())
        .collect();
    hosts.sort();
    hosts.dedup();
    hosts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::Source;
    use crate::kubernetes::testing;

    #[test]
    fn no_marked_node_tells_of_a_whole_cluster_alone() {
        let mut snapshot = testing::without(
            &[Kind::EndpointSlice],
            "{apiVersion: v1, kind: Node, metadata: {name: n1}}",
        );
        assert_eq!(ControlPlane::find(&snapshot).unwrap_err().kind, Kind::EndpointSlice);
        snapshot.source = Source::Live;
        assert_eq!(ControlPlane::find(&snapshot).unwrap().store, Store::Provider);
    }

    #[test]
    fn members_on_controllers_of_k0s_that_are_no_nodes_may_answer_or_not() {
        let controllers = |elsewhere: &str| {
            let text = format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: c-1}}, status: {{addresses: [{{address: 10.0.0.1}}], nodeInfo: {{kubeletVersion: v1.36.2+k0s}}}}}}
---
{{apiVersion: etcd.k0sproject.io/v1beta1, kind: EtcdMember, metadata: {{name: c-1}}, status: {{peerAddress: 10.0.0.1}}}}
---
{{apiVersion: etcd.k0sproject.io/v1beta1, kind: EtcdMember, metadata: {{name: c-2}}, status: {{peerAddress: {elsewhere}}}}}
---
{{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {{name: kubernetes, namespace: default}}, endpoints: [{{addresses: [10.0.0.1]}}]}}"
            );
            ControlPlane::find(&testing::snapshot(&text)).unwrap().store
        };
        assert!(matches!(controllers("10.0.0.2"), Store::Unknown(_)));
        assert_eq!(controllers("10.0.0.1"), Store::Etcd);
    }

    #[test]
    fn hosts_of_addresses() {
        for (address, expected) in [
            ("https://10.0.0.1:2379", "10.0.0.1"),
            ("https://[fd00::1]:6443/path", "fd00::1"),
            ("cp-1:6443", "cp-1"),
            ("api.example.com", "api.example.com"),
            ("fd00::1", "fd00::1"),
            ("", ""),
        ] {
            assert_eq!(host(address), expected);
        }
        assert!(
            loopback("127.0.0.1")
                && loopback("::1")
                && loopback("localhost")
                && !loopback("10.0.0.1")
        );
    }
}
