//! Locates the control plane from API objects: voting etcd members and API servers.
//!
//! Both run as static pods or host services, so a drain leaves them running, but the reboot that
//! follows stops them. Each distribution exposes its etcd members differently. The first detection
//! method that finds any members is used.

use std::net::IpAddr;

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Condition, EtcdMember, Meta, Node, Pod};
use crate::cluster::pods::PodRange;
use crate::cluster::snapshot::{NotRead, Snapshot, SnapshotSource};

/// Annotation that marks the mirror pod of a static pod.
const MIRROR_ANNOTATION: &str = "kubernetes.io/config.mirror";
/// Annotations that k3s and RKE2 set on nodes with an embedded etcd member (`k3s-io/k3s`,
/// `pkg/etcd/metadata_controller.go`).
const EMBEDDED_ETCD_ANNOTATIONS: [&str; 2] =
    ["etcd.k3s.cattle.io/node-name", "etcd.rke2.cattle.io/node-name"];

/// The API servers' storage backend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Datastore {
    /// etcd running on nodes of this cluster.
    Etcd,
    /// External etcd at these hosts.
    External(Vec<String>),
    /// A datastore other than etcd.
    Other(&'static str),
    /// A managed control plane, whose API servers run on none of the nodes.
    Provider,
    /// The backend cannot be determined. Holds the reason.
    Unknown(&'static str),
}

/// A node that runs a voting etcd member.
#[derive(Clone, Debug)]
pub struct EtcdVoter<'a> {
    pub node: &'a Node,
    /// Whether the member is healthy, according to the status of its node and pod.
    pub healthy: bool,
}

/// An API server.
#[derive(Clone, Debug)]
pub struct ApiServer<'a> {
    /// The server's address, or empty if only its pod is known.
    pub address: String,
    /// The node that it runs on, if that node belongs to this cluster.
    pub node: Option<&'a Node>,
    /// Whether the server is healthy, according to the status of its node and pod.
    pub healthy: bool,
}

/// The cluster's datastore and API servers.
#[derive(Clone, Debug)]
pub struct ControlPlane<'a> {
    pub store: Datastore,
    /// Nodes with a voting etcd member, sorted by name.
    pub voters: Vec<EtcdVoter<'a>>,
    pub servers: Vec<ApiServer<'a>>,
}

impl<'a> ControlPlane<'a> {
    /// Locates the control plane.
    ///
    /// # Errors
    /// Fails if the nodes, the pods in `kube-system` or other required objects were not read.
    pub fn find(snapshot: &'a Snapshot) -> Result<Self, NotRead> {
        snapshot.nodes.all()?;
        // A managed control plane has no pods to look for, so partial files are enough.
        if snapshot.source == SnapshotSource::Files && is_managed(snapshot.nodes.loaded()) {
            let servers =
                find_api_servers(snapshot, &snapshot.pods.loaded_in_namespace("kube-system"));
            if servers.iter().all(|server| server.node.is_none()) {
                return Ok(Self { store: Datastore::Provider, voters: Vec::new(), servers });
            }
        }
        // If listing pods cluster-wide was denied, report that as the missing permission.
        let pods = snapshot.pods.in_namespace("kube-system");
        let pods = pods.map_err(|unread| snapshot.pods.all().err().unwrap_or(unread))?;
        let servers = find_api_servers(snapshot, &pods);
        let (store, mut voters) = find_store_and_voters(snapshot, &pods, &servers)?;
        voters.sort_by(|a, b| a.node.metadata.name.cmp(&b.node.metadata.name));
        voters.dedup_by(|a, b| std::ptr::eq(a.node, b.node));
        Ok(Self { store, voters, servers })
    }

    /// Returns the number of healthy voting members.
    pub(crate) fn healthy_voters(&self) -> usize {
        self.voters.iter().filter(|voter| voter.healthy).count()
    }

    /// Returns the number of members that etcd needs for a quorum.
    pub fn quorum(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// Returns the voting member on a node.
    pub(crate) fn voter_on(&self, node: &str) -> Option<&EtcdVoter<'a>> {
        self.voters.iter().find(|voter| voter.node.metadata.name == node)
    }

    /// Returns the API server on a node.
    pub(crate) fn server_on(&self, node: &str) -> Option<&ApiServer<'a>> {
        self.servers
            .iter()
            .find(|server| server.node.is_some_and(|host| host.metadata.name == node))
    }
}

const CONTROL_PLANE_ROLE: &str = "node-role.kubernetes.io/control-plane";
const MASTER_ROLE: &str = "node-role.kubernetes.io/master";
const MICROK8S_ROLE: &str = "node.kubernetes.io/microk8s-controlplane";

/// Labels that installers put on control plane nodes.
const ROLE_LABELS: [&str; 3] = [CONTROL_PLANE_ROLE, MASTER_ROLE, "node-role.kubernetes.io/etcd"];

/// Labels that only the node pools of AKS, EKS, GKE and OKE have.
const MANAGED_POOL_LABELS: [&str; 4] = [
    "kubernetes.azure.com/nodepool-type",
    "eks.amazonaws.com/nodegroup",
    "cloud.google.com/gke-nodepool",
    "oke.oraclecloud.com/tenant_agent.version",
];

/// Returns whether the nodes belong to a service whose provider runs the control plane.
fn is_managed(nodes: &[Node]) -> bool {
    let mut labels = nodes.iter().map(|node| &node.metadata.labels);
    labels.any(|labels| MANAGED_POOL_LABELS.iter().any(|label| labels.contains_key(*label)))
        && !nodes.iter().any(has_role_label)
}

fn has_role_label(node: &Node) -> bool {
    ROLE_LABELS.iter().any(|role| node.metadata.labels.contains_key(*role))
}

/// Returns whether a node appears to run a control plane component. This is the fallback when there
/// is too little data for [`ControlPlane::find`].
pub(crate) fn looks_like_control_plane(snapshot: &Snapshot, node: &str) -> bool {
    let is_control_plane_pod =
        |pod: &Pod| ["etcd", "kube-apiserver"].iter().any(|component| is_component(pod, component));
    snapshot.nodes.find("", node).is_some_and(has_role_label)
        || snapshot.pods.loaded_on_node(node).any(is_control_plane_pod)
}

/// Returns the node with the given address or name.
pub(crate) fn node_by_address<'a>(snapshot: &'a Snapshot, host: &str) -> Option<&'a Node> {
    let matches_host = |node: &&Node| {
        let mut addresses = node.status.addresses.iter();
        node.metadata.name == host || addresses.any(|address| address.address == host)
    };
    snapshot.nodes.loaded().iter().find(matches_host).filter(|_| !host.is_empty())
}

/// Extracts the host from a URL or from `host:port`.
pub(crate) fn extract_host(address: &str) -> &str {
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

/// Returns whether the host is `localhost` or a loopback address.
pub(crate) fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

/// Returns whether the pod is a static pod with the `component` label of kubeadm and RKE2.
fn is_component(pod: &Pod, component: &str) -> bool {
    is_static(&pod.metadata) && pod.metadata.labels.get_str("component") == Some(component)
}

fn is_static(meta: &Meta) -> bool {
    meta.annotations.contains_key(MIRROR_ANNOTATION)
        || meta.controller().is_some_and(|owner| owner.kind == WorkloadKind::Node)
}

/// Finds the API servers from the endpoints of the `kubernetes` Service, in which each server
/// renews its own entry (`pkg/controlplane/reconcilers/lease.go`). Falls back to their pods,
/// and then to the labels of nodes.
fn find_api_servers<'a>(snapshot: &'a Snapshot, pods: &PodRange<'a>) -> Vec<ApiServer<'a>> {
    let slices = snapshot.endpoint_slices.loaded_in_namespace("default").iter();
    let api_slices = slices.filter(|slice| {
        slice.metadata.labels.get_str("kubernetes.io/service-name") == Some("kubernetes")
            || slice.metadata.name == "kubernetes"
    });
    let addresses: Vec<&String> = api_slices
        .flat_map(|slice| &slice.endpoints)
        .flat_map(|endpoint| &endpoint.addresses)
        .collect();
    if !addresses.is_empty() {
        return addresses
            .into_iter()
            .map(|address| api_server_at(snapshot, pods, address))
            .collect();
    }
    let server_pods = pods.iter().filter(|pod| is_component(pod, "kube-apiserver"));
    let mut nodes =
        Vec::from_iter(server_pods.filter_map(|pod| snapshot.nodes.find("", pod.node()?)));
    if nodes.is_empty() {
        nodes.extend(snapshot.nodes.loaded().iter().filter(|node| embeds_api_server(node)));
    }
    nodes
        .into_iter()
        .map(|node| ApiServer {
            address: String::new(),
            node: Some(node),
            healthy: api_server_is_up(node, pods),
        })
        .collect()
}

/// Returns the API server that publishes this endpoint address.
fn api_server_at<'a>(snapshot: &'a Snapshot, pods: &PodRange<'_>, address: &str) -> ApiServer<'a> {
    let node = node_by_address(snapshot, address);
    ApiServer {
        address: address.to_owned(),
        node,
        healthy: node.is_none_or(|node| api_server_is_up(node, pods)),
    }
}

/// Returns whether the node runs an API server that has no pod, as the servers of k3s and the
/// controllers of k0s and MicroK8s do. A k3s server that runs only etcd has neither role label.
fn embeds_api_server(node: &Node) -> bool {
    let labels = &node.metadata.labels;
    let has_role = [CONTROL_PLANE_ROLE, MASTER_ROLE].iter().any(|role| labels.contains_key(*role));
    has_role && (runs_k3s(node) || node.status.node_info.kubelet_version.contains("+k0s"))
        || labels.contains_key(MICROK8S_ROLE)
}

fn runs_k3s(node: &Node) -> bool {
    node.metadata.labels.get_str("node.kubernetes.io/instance-type") == Some("k3s")
        || node.status.node_info.kubelet_version.contains("+k3s")
}

/// Returns whether the node is reachable and its API server pod, if it has one, is Ready.
fn api_server_is_up(node: &Node, pods: &PodRange<'_>) -> bool {
    let is_server_pod =
        |pod: &&Pod| is_component(pod, "kube-apiserver") && pod.node() == Some(&node.metadata.name);
    node.is_reachable() && pods.iter().find(is_server_pod).is_none_or(Pod::is_ready)
}

/// Detects the storage backend and the nodes that run its voting members.
fn find_store_and_voters<'a>(
    snapshot: &'a Snapshot,
    pods: &PodRange<'a>,
    servers: &[ApiServer<'a>],
) -> Result<(Datastore, Vec<EtcdVoter<'a>>), NotRead> {
    let nodes = snapshot.nodes.loaded();
    // Look for etcd pods as labeled by kubeadm (and its derivatives and RKE2), kOps and OpenShift.
    let is_kops_etcd = |pod: &&Pod| {
        is_static(&pod.metadata)
            && pod.metadata.labels.get_str("k8s-app") == Some("etcd-manager-main")
    };
    let openshift = snapshot.pods.loaded_in_namespace("openshift-etcd").iter();
    let pods_by_distribution = [
        pods.iter().filter(|pod| is_component(pod, "etcd")).collect::<Vec<_>>(),
        pods.iter().filter(is_kops_etcd).collect(),
        openshift.filter(|pod| pod.metadata.labels.get_str("app") == Some("etcd")).collect(),
    ];
    if let Some(etcd_pods) =
        pods_by_distribution.into_iter().find(|etcd_pods| !etcd_pods.is_empty())
    {
        let voters = etcd_pods
            .into_iter()
            .filter_map(|pod| as_voter(snapshot.nodes.find("", pod.node()?)?, Some(pod)));
        return Ok((Datastore::Etcd, voters.collect()));
    }
    let voters: Vec<EtcdVoter<'a>> = nodes
        .iter()
        .filter(|node| has_embedded_etcd(node))
        .filter_map(|node| as_voter(node, None))
        .collect();
    if !voters.is_empty() {
        return Ok((Datastore::Etcd, voters));
    }
    let hosts = etcd_hosts(pods);
    if !hosts.is_empty() {
        if hosts.iter().all(|host| is_loopback(host)) {
            // Each API server uses the member on its own host.
            let voters = servers.iter().filter_map(|server| as_voter(server.node?, None));
            return Ok((Datastore::Etcd, voters.collect()));
        }
        let voters: Vec<EtcdVoter<'a>> = hosts
            .iter()
            .filter_map(|host| as_voter(node_by_address(snapshot, host)?, None))
            .collect();
        return Ok(match voters.is_empty() {
            true => (Datastore::External(hosts), voters),
            false => (Datastore::Etcd, voters),
        });
    }
    if is_k0s(snapshot) && servers.iter().any(|server| server.node.is_some()) {
        return k0s_members(snapshot);
    }
    if nodes.iter().any(|node| node.metadata.labels.contains_key(MICROK8S_ROLE)) {
        return Ok((
            Datastore::Unknown("MicroK8s does not show which nodes vote in its dqlite"),
            Vec::new(),
        ));
    }
    let store = match servers {
        // Every API server publishes an endpoint, so the EndpointSlices were not read. Servers that
        // are not pods appear nowhere else. The absence of labeled nodes implies a managed control
        // plane only if the snapshot covers the whole cluster.
        [] if snapshot.is_authoritative()
            && !nodes.is_empty()
            && !nodes.iter().any(has_role_label) =>
        {
            Datastore::Provider
        }
        [] => {
            snapshot.endpoint_slices.in_namespace("default")?;
            Datastore::Unknown("no kube-apiserver pod was found")
        }
        servers if servers.iter().all(|server| server.node.is_none()) => Datastore::Provider,
        _ if nodes.iter().any(runs_k3s) => Datastore::Other("SQLite or a database"),
        _ => Datastore::Unknown("no pod, label or argument shows where etcd runs"),
    };
    Ok((store, Vec::new()))
}

fn has_embedded_etcd(node: &Node) -> bool {
    EMBEDDED_ETCD_ANNOTATIONS
        .iter()
        .any(|annotation| node.metadata.annotations.contains_key(annotation))
}

/// Returns whether any node runs k0s, which adds `+k0s` to the kubelet version.
pub(crate) fn is_k0s(snapshot: &Snapshot) -> bool {
    let mut nodes = snapshot.nodes.loaded().iter();
    nodes.any(|node| node.status.node_info.kubelet_version.contains("+k0s"))
}

/// Reads the members from k0s's EtcdMember objects. A k0s controller is only a node if it is also
/// configured as a worker.
fn k0s_members(snapshot: &Snapshot) -> Result<(Datastore, Vec<EtcdVoter<'_>>), NotRead> {
    let has_left =
        |condition: &Condition| *condition.kind == "Joined" && *condition.status == "False";
    let members = snapshot.etcd_members.all()?.iter();
    let members: Vec<&EtcdMember> =
        members.filter(|member| !member.status.conditions.iter().any(has_left)).collect();
    let to_voter = |member: &&EtcdMember| {
        as_voter(node_by_address(snapshot, &member.status.peer_address)?, None)
    };
    let voters: Vec<EtcdVoter<'_>> = members.iter().filter_map(to_voter).collect();
    let store = match (members.len(), voters.len()) {
        (0, _) => Datastore::Other("SQLite or a database"),
        (all, known) if all == known => Datastore::Etcd,
        _ => {
            return Ok((
                Datastore::Unknown(
                    "some members of etcd are on controllers of k0s that are no nodes",
                ),
                Vec::new(),
            ));
        }
    };
    Ok((store, voters))
}

/// Returns the node as a voter, or `None` if k3s or RKE2 reports that its member has no vote yet
/// (`pkg/etcd/etcd.go`).
fn as_voter<'a>(node: &'a Node, pod: Option<&Pod>) -> Option<EtcdVoter<'a>> {
    let not_voting = node
        .status
        .conditions
        .iter()
        .find(|condition| *condition.kind == "EtcdIsVoter" && *condition.status == "False");
    let reason = not_voting.map(|condition| condition.reason.as_str());
    let healthy = node.is_reachable() && reason.is_none() && pod.is_none_or(Pod::is_ready);
    (!matches!(reason, Some("MemberIsLearner" | "NotAMember")))
        .then_some(EtcdVoter { node, healthy })
}

/// Returns the hosts in the `--etcd-servers` flag of the API server pods.
fn etcd_hosts(pods: &PodRange<'_>) -> Vec<String> {
    let containers = pods
        .iter()
        .filter(|pod| is_component(pod, "kube-apiserver"))
        .flat_map(|pod| &pod.spec.containers);
    let arguments =
        containers.flat_map(|container| container.command.iter().chain(container.args.iter()));
    let servers = arguments.filter_map(|argument| argument.strip_prefix("--etcd-servers="));
    let mut hosts: Vec<String> = servers
        .flat_map(|servers| servers.split(','))
        .map(|server| extract_host(server).to_owned())
        .collect();
    hosts.sort();
    hosts.dedup();
    hosts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::SnapshotSource;
    use crate::kubernetes::testing;

    #[test]
    fn missing_role_labels_imply_a_provider_only_in_a_complete_snapshot() {
        let mut snapshot = testing::snapshot_without(
            &[Kind::EndpointSlice],
            "{apiVersion: v1, kind: Node, metadata: {name: n1}}",
        );
        assert_eq!(ControlPlane::find(&snapshot).unwrap_err().kind, Kind::EndpointSlice);
        snapshot.source = SnapshotSource::Live;
        assert_eq!(ControlPlane::find(&snapshot).unwrap().store, Datastore::Provider);
    }

    fn k0s_store_with_second_member_at(elsewhere: &str) -> Datastore {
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
    }

    #[test]
    fn k0s_members_outside_the_cluster_give_unknown() {
        assert!(matches!(k0s_store_with_second_member_at("10.0.0.2"), Datastore::Unknown(_)));
        assert_eq!(k0s_store_with_second_member_at("10.0.0.1"), Datastore::Etcd);
    }

    #[test]
    fn extracts_hosts_from_addresses() {
        for (address, expected) in [
            ("https://10.0.0.1:2379", "10.0.0.1"),
            ("https://[fd00::1]:6443/path", "fd00::1"),
            ("cp-1:6443", "cp-1"),
            ("api.example.com", "api.example.com"),
            ("fd00::1", "fd00::1"),
            ("", ""),
        ] {
            assert_eq!(extract_host(address), expected);
        }
        assert!(
            is_loopback("127.0.0.1")
                && is_loopback("::1")
                && is_loopback("localhost")
                && !is_loopback("10.0.0.1")
        );
    }
}
