//! Maps a Lease's `holderIdentity` to a pod or node.
//!
//! Each program chooses its own identity format. Most use the hostname, which is the pod's name or,
//! with `hostNetwork`, the node's. Many append `_` and a UUID
//! (`sigs.k8s.io/controller-runtime/pkg/leaderelection`,
//! `github.com/kubernetes-csi/csi-lib-utils/leaderelection`).

use std::collections::{BTreeSet, HashMap};

use crate::cluster::objects::{Lease, Node, Pod, WorkloadKind};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::clock::Skew;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{clock, health, workloads};

/// The text that cert-manager's controller appends to its hostname.
const CERT_MANAGER_SUFFIX: &str = "-external-cert-manager-controller";

/// The namespace of the Leases that kubelets renew.
pub(crate) const NODE_LEASE_NAMESPACE: &str = "kube-node-lease";

/// The default retry period of client-go's users.
pub(crate) const DEFAULT_RETRY_SECONDS: i64 = 2;

/// The time by which a Lease in a dump may have been listed before the heartbeats that date it.
const DUMP_SECONDS: i64 = 60;

/// The format of a Lease's `holderIdentity`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HolderFormat {
    /// `<pod>_<uuid>`.
    PodAndUuid,
    /// The pod's name.
    Pod,
    /// `<node>_<uuid>`, where `<node>` is the node's name or hostname.
    NodeAndUuid,
    /// The node's hostname, with each non-alphanumeric character replaced by `-`.
    SanitizedNode,
    /// Any of the above, or `<pod IP>:<port>`. Accepted only if exactly one pod or node matches.
    Unknown,
}

/// The holder of a Lease.
#[derive(Clone, Debug)]
pub enum Holder<'a> {
    /// The Lease was released.
    Released,
    Pod(&'a Pod),
    /// A process on this node, and its pod if exactly one candidate runs there.
    Node(&'a str, Option<&'a Pod>),
    /// No unique match was found. Holds the reason.
    Unmatched(String),
    /// The holder depends on objects that were not read.
    Unknown(NotRead),
}

impl<'a> Holder<'a> {
    /// Returns the holder's node, if known.
    pub fn node(&self) -> Option<&'a str> {
        match self {
            Self::Pod(pod) => pod.node(),
            Self::Node(node, _) => Some(node),
            _ => None,
        }
    }

    /// Returns the holder's pod, if known.
    pub fn pod(&self) -> Option<&'a Pod> {
        match self {
            Self::Pod(pod) => Some(pod),
            Self::Node(_, pod) => *pod,
            _ => None,
        }
    }
}

/// Resolves the Lease's holder among the nodes and the pods in the Lease's namespace.
///
/// `is_candidate` selects the pods that take part in the election. It is only used to find the pod
/// when the identity names a node.
pub(crate) fn resolve_holder<'a>(
    snapshot: &'a Snapshot,
    lease: &Lease,
    format: HolderFormat,
    is_candidate: &dyn Fn(&Pod) -> bool,
) -> Holder<'a> {
    let identity = lease.spec.holder_identity.as_str();
    let namespace = lease.metadata.namespace.as_str();
    if identity.is_empty() {
        return Holder::Released;
    }
    let before_uuid = strip_uuid_suffix(identity);
    let matches = match format {
        HolderFormat::PodAndUuid => pods_named(snapshot, namespace, before_uuid),
        HolderFormat::Pod => pods_named(snapshot, namespace, Some(identity)),
        HolderFormat::NodeAndUuid => {
            nodes_named(snapshot, before_uuid, |name, wanted| name.eq_ignore_ascii_case(wanted))
        }
        HolderFormat::SanitizedNode => nodes_named(snapshot, Some(identity), sanitizes_to),
        HolderFormat::Unknown => match_any_format(snapshot, namespace, identity, before_uuid),
    };
    match matches {
        Err(missing) => Holder::Unknown(missing),
        Ok(matches) => match matches.as_slice() {
            [] => Holder::Unmatched(format!("no pod or node fits the holder {identity:?}")),
            [HolderMatch::Pod(pod)] => Holder::Pod(pod),
            [HolderMatch::Node(node)] => {
                Holder::Node(node, only_candidate(snapshot, lease, node, is_candidate))
            }
            _ => {
                Holder::Unmatched(format!("more than one pod or node fits the holder {identity:?}"))
            }
        },
    }
}

/// Like [`resolve_holder`] for an identity of unknown format, but falls back to the pods of other
/// namespaces. cert-manager, for example, keeps its Leases in `kube-system`.
pub(crate) fn holder_in_any_namespace<'a>(snapshot: &'a Snapshot, lease: &Lease) -> Holder<'a> {
    match named_holder(snapshot, lease) {
        Holder::Node(node, None) => {
            Holder::Node(node, holder_on_host_network(snapshot, lease, node))
        }
        holder => holder,
    }
}

/// Returns the pod or the node that the identity of a Lease names.
fn named_holder<'a>(snapshot: &'a Snapshot, lease: &Lease) -> Holder<'a> {
    let holder = resolve_holder(snapshot, lease, HolderFormat::Unknown, &|_| false);
    // A namesake elsewhere must not hide that the holder in the Lease's own namespace is gone.
    if !matches!(holder, Holder::Unmatched(_)) || former_holder(snapshot, lease).is_some() {
        return holder;
    }
    let identity = lease.spec.holder_identity.as_str();
    let name = strip_uuid_suffix(identity).or(identity.strip_suffix(CERT_MANAGER_SUFFIX));
    let name = name.unwrap_or(identity);
    let pods = snapshot.pods.loaded().iter();
    let mut pods = pods.filter(|pod| host_name(&pod.metadata.name) == name && !pod.is_finished());
    match (pods.next(), pods.next()) {
        (Some(pod), None) => Holder::Pod(pod),
        _ => holder,
    }
}

/// Returns the pod that holds a Lease under the name of its node.
fn holder_on_host_network<'a>(
    snapshot: &'a Snapshot,
    lease: &Lease,
    node: &'a str,
) -> Option<&'a Pod> {
    let namespace = &lease.metadata.namespace;
    let find = |matches: &dyn Fn(&Pod) -> bool| {
        only_candidate(snapshot, lease, node, &|pod| {
            pod.spec.host_network && pod.metadata.namespace == *namespace && matches(pod)
        })
    };
    // kube-system has many such pods, and also the Leases of processes outside any pod, as on k3s.
    let is_related = |pod: &Pod| *namespace != "kube-system" || shares_word(lease, pod);
    // A node plugin often runs with its controller, and stays after that has left.
    let is_daemon = |pod: &Pod| {
        pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
    };

    find(&|pod| shares_name(snapshot, lease, pod))
        .or_else(|| find(&|pod| is_related(pod) && !is_daemon(pod) && !pod.is_mirror()))
        .or_else(|| find(&|pod| is_related(pod) && is_expired(snapshot, lease) == Some(false)))
}

/// Returns whether the names of a Lease and a pod share a word that identifies a product.
fn shares_word(lease: &Lease, pod: &Pod) -> bool {
    const COMMON_WORDS: [&str; 9] =
        ["cloud", "controller", "csi", "external", "k8s", "kube", "leader", "manager", "operator"];
    let words = lease.metadata.name.split(['-', '.']);
    words
        .filter(|word| word.len() > 2 && !COMMON_WORDS.contains(word))
        .any(|word| pod.metadata.name.split('-').any(|own| own == word))
}

fn shares_name(snapshot: &Snapshot, lease: &Lease, pod: &Pod) -> bool {
    pod.metadata.name.starts_with(&lease.metadata.name)
        || !pod.is_mirror()
            && workloads::workload_key(snapshot, pod)
                .is_some_and(|key| is_named_after(lease, &key.name))
}

/// Returns whether the name of a Lease is that of a workload, with or without a suffix.
pub(crate) fn is_named_after(lease: &Lease, workload: &str) -> bool {
    let suffix = lease.metadata.name.strip_prefix(workload);
    suffix.is_some_and(|suffix| suffix.is_empty() || suffix.starts_with(['-', '.']))
}

/// Returns whether the Lease only shows that its node or API server is alive, and elects nothing
/// (`pkg/controlplane/apiserver/server.go`, IdentityLeaseComponentLabelKey).
pub(crate) fn is_heartbeat(lease: &Lease) -> bool {
    let labels = &lease.metadata.labels;
    lease.metadata.namespace == NODE_LEASE_NAMESPACE
        || labels.contains_key("apiserver.kubernetes.io/identity")
        // Kubernetes 1.26 used this label instead.
        || labels.get_str("k8s.io/component") == Some("kube-apiserver")
}

/// Returns the workload whose pod held the Lease, if that pod is gone but the workload still runs.
pub(crate) fn former_holder(snapshot: &Snapshot, lease: &Lease) -> Option<WorkloadKey> {
    let namespace = lease.metadata.namespace.as_str();
    if !matches!(
        resolve_holder(snapshot, lease, HolderFormat::Unknown, &|_| false),
        Holder::Unmatched(_)
    ) {
        return None;
    }
    let identity = lease.spec.holder_identity.as_str();
    workload_of_pod_name(snapshot, namespace, identity)
        .or_else(|| workload_of_pod_name(snapshot, namespace, strip_uuid_suffix(identity)?))
}

/// Returns whether a pod of a workload renews a Lease of this namespace.
pub(crate) fn leads_any_election(snapshot: &Snapshot, key: &WorkloadKey, namespace: &str) -> bool {
    let fresh = snapshot
        .leases
        .loaded_in_namespace(namespace)
        .iter()
        .filter(|lease| is_expired(snapshot, lease) == Some(false));
    let mut holders = fresh.filter_map(|lease| holder_in_any_namespace(snapshot, lease).pod());
    holders.any(|pod| workloads::workload_key(snapshot, pod).as_ref() == Some(key))
}

/// Infers a workload with replicas from a pod name: `<StatefulSet>-<ordinal>` or
/// `<Deployment>-<hash>-<suffix>`.
fn workload_of_pod_name(snapshot: &Snapshot, namespace: &str, pod: &str) -> Option<WorkloadKey> {
    let key = |kind: &str, name: &str| WorkloadKey::new(kind, namespace, name);
    let (rest, last) = pod.rsplit_once('-')?;
    if let Some(set) = snapshot.stateful_sets.find(namespace, rest)
        && last.bytes().all(|byte| byte.is_ascii_digit())
    {
        return (set.spec.replicas != Some(0)).then(|| key("StatefulSet", rest));
    }
    let (name, _) = rest.rsplit_once('-').filter(|_| last.len() == 5)?;
    let deployment = snapshot.deployments.find(namespace, name)?;
    (deployment.spec.replicas != Some(0)).then(|| key("Deployment", name))
}

/// A pod or node that matches a holder identity.
enum HolderMatch<'a> {
    Pod(&'a Pod),
    Node(&'a str),
}

fn pods_named<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    name: Option<&str>,
) -> Result<Vec<HolderMatch<'a>>, NotRead> {
    let Some(name) = name else { return Ok(Vec::new()) };
    // An exact pod name is unique. A name truncated to hostname length may match several pods.
    if let Some(pod) = snapshot.pods.find(namespace, name) {
        return Ok(vec![HolderMatch::Pod(pod)]);
    }
    let pods = snapshot.pods.in_namespace(namespace)?;
    Ok(pods
        .iter()
        .filter(|pod| host_name(&pod.metadata.name) == name)
        .map(HolderMatch::Pod)
        .collect())
}

/// Returns the hostname that the kubelet derives from a pod name (`pkg/kubelet/kubelet_pods.go`,
/// `truncatePodHostnameIfNeeded`).
fn host_name(name: &str) -> &str {
    name.get(..63).map_or(name, |cut| cut.trim_end_matches(['-', '.']))
}

fn nodes_named<'a>(
    snapshot: &'a Snapshot,
    wanted: Option<&str>,
    name_matches: impl Fn(&str, &str) -> bool,
) -> Result<Vec<HolderMatch<'a>>, NotRead> {
    let Some(wanted) = wanted else { return Ok(Vec::new()) };
    match snapshot.nodes.all() {
        Ok(nodes) => Ok(nodes
            .iter()
            .filter(|node| node_identities(node).any(|name| name_matches(name, wanted)))
            .map(|node| HolderMatch::Node(&node.metadata.name))
            .collect()),
        // Fall back to the node names in pod specs. That list is incomplete, so finding no match
        // proves nothing.
        Err(missing) => {
            let mut names: Vec<&str> = snapshot
                .pods
                .loaded()
                .iter()
                .filter_map(Pod::node)
                .filter(|name| name_matches(name, wanted))
                .collect();
            names.sort_unstable();
            names.dedup();
            if names.is_empty() {
                Err(missing)
            } else {
                Ok(names.into_iter().map(HolderMatch::Node).collect())
            }
        }
    }
}

/// Returns the node's name and hostnames, any of which a process on it may use as its identity.
fn node_identities(node: &Node) -> impl Iterator<Item = &str> {
    let label = node.metadata.labels.get_str("kubernetes.io/hostname");
    let addresses = node
        .status
        .addresses
        .iter()
        .filter(|address| address.kind == "Hostname")
        .map(|address| address.address.as_str());
    std::iter::once(node.metadata.name.as_str()).chain(label).chain(addresses)
}

/// Sanitizes a name for a Lease as `csi-lib-utils` does, including the `X` that it appends after a
/// trailing `-` (`leaderelection/leader_election.go`, `sanitizeName`).
pub fn sanitize_name(name: &str) -> String {
    let mut text: String = name
        .chars()
        .map(|character| if character.is_ascii_alphanumeric() { character } else { '-' })
        .collect();
    if text.ends_with('-') {
        text.push('X');
    }
    text
}

/// Returns whether [`sanitize_name`] turns `name` into `text`, ignoring case and without
/// allocating.
fn sanitizes_to(name: &str, text: &str) -> bool {
    let mut expected = text.chars();
    let mut last = None;
    for character in name.chars() {
        let character = if character.is_ascii_alphanumeric() { character } else { '-' };
        if !expected.next().is_some_and(|other| other.eq_ignore_ascii_case(&character)) {
            return false;
        }
        last = Some(character);
    }
    let rest = expected.as_str();
    rest.eq_ignore_ascii_case(if last == Some('-') { "X" } else { "" })
}

fn strip_uuid_suffix(identity: &str) -> Option<&str> {
    identity.rsplit_once('_').map(|(name, _)| name).filter(|name| !name.is_empty())
}

/// Strips the ten random characters that Cilium's operator appends to its hostname (`operator/cmd/root.go`).
fn strip_random_suffix(identity: &str) -> Option<&str> {
    let (name, suffix) = identity.rsplit_once('-')?;
    (suffix.len() == 10 && suffix.bytes().all(|byte| byte.is_ascii_alphanumeric())).then_some(name)
}

fn identity_host(identity: &str) -> Option<&str> {
    let (host, _) = identity.rsplit_once(':')?;
    Some(host.trim_matches(['[', ']'])).filter(|host| !host.is_empty())
}

/// Index from the lowercased parts of holder identities to positions in a list of Leases.
#[derive(Debug)]
pub struct HolderIndex(HashMap<String, Vec<usize>>);

impl HolderIndex {
    /// Builds the index.
    pub fn new(leases: &[Lease]) -> Self {
        let mut positions: HashMap<String, Vec<usize>> = HashMap::new();
        for (index, lease) in leases.iter().enumerate() {
            let identity = lease.spec.holder_identity.to_ascii_lowercase();
            let parts = [
                Some(identity.as_str()),
                strip_uuid_suffix(&identity),
                identity_host(&identity),
                strip_random_suffix(&identity),
            ];
            for part in parts.into_iter().flatten() {
                positions.entry(part.to_owned()).or_default().push(index);
            }
        }
        Self(positions)
    }

    /// Returns the Leases that one of the pods may hold. For any other Lease, [`resolve_holder`]
    /// returns neither one of these pods nor one of their nodes.
    pub(crate) fn possibly_held_by<'a>(
        &self,
        snapshot: &Snapshot,
        pods: impl Iterator<Item = &'a Pod>,
    ) -> BTreeSet<usize> {
        let mut nodes = BTreeSet::new();
        let mut positions = BTreeSet::new();
        let mut look_up = |name: &str| {
            positions.extend(self.0.get(&name.to_ascii_lowercase()).into_iter().flatten())
        };
        for pod in pods {
            let name = pod.metadata.name.as_str();
            [name, host_name(name), &pod.status.pod_ip].into_iter().for_each(&mut look_up);
            nodes.extend(pod.node());
        }
        for node in nodes {
            let aliases = snapshot.nodes.find("", node).into_iter().flat_map(node_identities);
            for name in std::iter::once(node).chain(aliases) {
                look_up(name);
                look_up(&sanitize_name(name));
            }
        }
        positions
    }
}

/// Matches an identity of unknown format against pod names, pod IPs and node names.
fn match_any_format<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    identity: &str,
    before_uuid: Option<&str>,
) -> Result<Vec<HolderMatch<'a>>, NotRead> {
    let mut matches: Vec<HolderMatch<'a>> = Vec::new();
    for name in [Some(identity), before_uuid] {
        matches.extend(pods_named(snapshot, namespace, name)?);
    }
    if let Some(address) = identity_host(identity) {
        let has_address = |pod: &&Pod| {
            pod.status.pod_ip == address && !pod.is_finished() && !pod.spec.host_network
        };
        matches.extend(
            snapshot.pods.in_namespace(namespace)?.iter().filter(has_address).map(HolderMatch::Pod),
        );
    }
    for name in [Some(identity), before_uuid] {
        match nodes_named(snapshot, name, |name, wanted| {
            name.eq_ignore_ascii_case(wanted) || sanitizes_to(name, wanted)
        }) {
            Ok(nodes) => matches.extend(nodes),
            // If the nodes were not read, accept a matching pod, but do not conclude that nothing
            // matches.
            Err(missing) if matches.is_empty() => return Err(missing),
            Err(_) => {}
        }
    }
    if matches.is_empty() {
        let host = strip_random_suffix(identity);
        matches.extend(pods_named(snapshot, namespace, host)?);
        matches.extend(nodes_named(snapshot, host, str::eq_ignore_ascii_case)?);
    }
    Ok(matches)
}

/// Returns the election candidates on a node. If the node's pods were not all read, only the
/// Lease's namespace is searched. If that was not read either, the result is empty.
pub(crate) fn candidates_on_node<'a>(
    snapshot: &'a Snapshot,
    lease: &Lease,
    node: &'a str,
    is_candidate: &dyn Fn(&Pod) -> bool,
) -> impl Iterator<Item = &'a Pod> {
    let namespace = lease.metadata.namespace.as_str();
    let (node_read, namespace_read) =
        (snapshot.pods.on_node(node).is_ok(), snapshot.pods.in_namespace(namespace).is_ok());
    let in_read_scope =
        move |pod: &&Pod| node_read || namespace_read && pod.metadata.namespace == namespace;
    snapshot
        .pods
        .loaded_on_node(node)
        .filter(in_read_scope)
        .filter(move |pod| !pod.is_finished() && is_candidate(pod))
}

/// Returns the only candidate on the node, or `None` if there are several, there are none, or the
/// pods were not read.
fn only_candidate<'a>(
    snapshot: &'a Snapshot,
    lease: &Lease,
    node: &'a str,
    is_candidate: &dyn Fn(&Pod) -> bool,
) -> Option<&'a Pod> {
    let mut pods: Vec<&Pod> = candidates_on_node(snapshot, lease, node, is_candidate).collect();
    // The replica that holds the host port was there first.
    if pods.len() > 1 {
        pods.retain(|pod| health::taken_host_port(snapshot, pod).is_none());
    }
    if let [only] = pods[..] { Some(only) } else { None }
}

/// Returns whether the Lease has expired, or `None` if the times do not tell.
pub(crate) fn is_expired(snapshot: &Snapshot, lease: &Lease) -> Option<bool> {
    let age = age_seconds(snapshot, lease)?;
    let overdue = age.saturating_sub(lease.spec.lease_duration_seconds);
    if snapshot.observed_at.is_none() && (1..=DUMP_SECONDS).contains(&overdue) {
        return None;
    }
    Some(overdue > 0)
}

/// Returns the longest time of some polls. client-go waits for 1 to 2.2 retry periods between two
/// (`tools/leaderelection/leaderelection.go`, JitterFactor).
fn longest_polls(count: i64, retry_seconds: i64) -> i64 {
    retry_seconds.saturating_mul(22 * count).saturating_add(9) / 10
}

/// Returns the least and the most seconds without a leader after it has released its Lease.
pub(crate) fn takeover_after_release(retry_seconds: i64) -> [i64; 2] {
    [0, longest_polls(1, retry_seconds)]
}

/// Returns the same for a leader that stops without a release. Its last renewal is up to one period
/// old by then. A standby needs one poll to see that renewal, and another after the duration.
pub(crate) fn takeover_after_loss(duration_seconds: i64, retry_seconds: i64) -> [i64; 2] {
    [
        duration_seconds.saturating_sub(retry_seconds).max(0),
        duration_seconds.saturating_add(longest_polls(2, retry_seconds)),
    ]
}

/// Returns the seconds since the last renewal by the clock of its holder, or `None` if the snapshot
/// time or `renewTime` is missing.
pub(crate) fn age_seconds(snapshot: &Snapshot, lease: &Lease) -> Option<i64> {
    let skew = skew_of_holder(snapshot, lease);
    let now = clock::now_on(snapshot, skew.map(|skew| skew.node))?;
    let age = now.duration_since(lease.spec.renew_time.get()?).as_secs();
    // A Lease may be newer than the heartbeat that dates it.
    Some(if snapshot.observed_at.is_some() && skew.is_none() { age } else { age.max(0) })
}

fn skew_of_holder<'a>(snapshot: &'a Snapshot, lease: &Lease) -> Option<Skew<'a>> {
    // Finding the holder may scan all pods.
    if clock::all_agree(snapshot) {
        return None;
    }
    clock::skew_of(snapshot, named_holder(snapshot, lease).node()?)
}

/// Returns the node of a holder that has stopped, unless only the clock of that node is behind.
/// For a minute, or without a controller manager, such a node stays Ready in both cases.
pub(crate) fn may_have_frozen<'a>(snapshot: &'a Snapshot, lease: &Lease) -> Option<Skew<'a>> {
    let skew = skew_of_holder(snapshot, lease)?;
    let age = clock::now(snapshot)?.duration_since(lease.spec.renew_time.get()?).as_secs();
    let is_in_doubt = skew.seconds < 0
        && age > lease.spec.lease_duration_seconds
        && age_seconds(snapshot, lease)? <= lease.spec.lease_duration_seconds
        && (!clock::has_controller_manager(snapshot)
            || clock::missed_seconds(snapshot, skew.node).is_some());
    is_in_doubt.then_some(skew)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::Scope;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    const CLUSTER: &str = "
{apiVersion: v1, kind: Node, metadata: {name: cp-1.example.org, labels: {kubernetes.io/hostname: cp-1}}}
---
{apiVersion: v1, kind: Node, metadata: {name: cp-2}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kueue-controller-manager-6d5f-x7k2p, namespace: gpustack-system}, spec: {nodeName: cp-2}}
---
{apiVersion: v1, kind: Pod, metadata: {name: master-a, namespace: gpustack-system, labels: {role: master}}, spec: {nodeName: cp-1.example.org}}
---
{apiVersion: v1, kind: Pod, metadata: {name: master-b, namespace: gpustack-system, labels: {role: master}}, spec: {nodeName: cp-2}}
---
{apiVersion: v1, kind: Pod, metadata: {name: master-c, namespace: gpustack-system, labels: {role: master}}, spec: {nodeName: cp-2}}
---
{apiVersion: v1, kind: Pod, metadata: {name: cp-2, namespace: odd}, spec: {nodeName: cp-2}}
---
{apiVersion: v1, kind: Pod, metadata: {name: beside, namespace: odd}, spec: {nodeName: cp-1.example.org}}
---
{apiVersion: v1, kind: Pod, metadata: {name: cache-leader-1, namespace: gpustack-system}, spec: {nodeName: cp-2}, status: {phase: Running, podIP: 10.1.2.3}}
";
    const UUID: &str = "0f6e2a1c-6b1f-4d0b-9b0a-3d5c1a2b3c4d";

    fn describe_holder(
        snapshot: &Snapshot,
        namespace: &str,
        identity: &str,
        format: HolderFormat,
    ) -> String {
        let lease: Lease = serde_saphyr::from_str(&format!(
            "{{metadata: {{name: l, namespace: {namespace}}}, spec: {{holderIdentity: \
                '{identity}'}}}}"
        ))
        .unwrap();
        let master =
            |pod: &Pod| pod.metadata.labels.get("role").is_some_and(|role| role == "master");
        match resolve_holder(snapshot, &lease, format, &master) {
            Holder::Released => "released".to_owned(),
            Holder::Pod(pod) => format!("pod {}", pod.metadata.name),
            Holder::Node(node, pod) => {
                format!("node {node} {}", pod.map_or("-", |pod| &pod.metadata.name))
            }
            Holder::Unmatched(why) => why.split(" fits").next().unwrap().to_owned(),
            Holder::Unknown(missing) => format!("unknown {}", missing.kind),
        }
    }

    #[test]
    fn node_identity_resolves_with_only_the_lease_namespace_read() {
        let mut cluster = snapshot_without(&[Kind::Pod], CLUSTER);
        let scope = crate::cluster::snapshot::Scope::Namespace("gpustack-system".to_owned());
        cluster.objects.record_coverage(Kind::Pod, scope, Ok(()));
        let describe_holder = describe_holder(
            &cluster,
            "gpustack-system",
            &format!("cp-1_{UUID}"),
            HolderFormat::NodeAndUuid,
        );
        assert_eq!(describe_holder, "node cp-1.example.org master-a");
    }

    #[test]
    fn resolves_known_identity_formats() {
        let cluster = snapshot(CLUSTER);
        let describe_holder =
            |identity: &str, form| describe_holder(&cluster, "gpustack-system", identity, form);
        assert_eq!(describe_holder("", HolderFormat::PodAndUuid), "released");
        assert_eq!(
            describe_holder(
                &format!("kueue-controller-manager-6d5f-x7k2p_{UUID}"),
                HolderFormat::PodAndUuid
            ),
            "pod kueue-controller-manager-6d5f-x7k2p"
        );
        assert_eq!(
            describe_holder("kueue-controller-manager-6d5f-x7k2p", HolderFormat::PodAndUuid),
            "no pod or node"
        );
        assert_eq!(describe_holder("master-a", HolderFormat::Pod), "pod master-a");
        assert_eq!(
            describe_holder(&format!("cp-1.example.org_{UUID}"), HolderFormat::NodeAndUuid),
            "node cp-1.example.org master-a"
        );
        assert_eq!(
            describe_holder(&format!("cp-2_{UUID}"), HolderFormat::NodeAndUuid),
            "node cp-2 -"
        );
        assert_eq!(
            describe_holder("cp-1-example-org", HolderFormat::SanitizedNode),
            "node cp-1.example.org master-a"
        );
        assert_eq!(
            describe_holder("cp-1", HolderFormat::SanitizedNode),
            "node cp-1.example.org master-a"
        );
        assert_eq!(describe_holder("cp-9", HolderFormat::SanitizedNode), "no pod or node");
    }

    #[test]
    fn unknown_format_needs_a_unique_match() {
        let cluster = snapshot(CLUSTER);
        let describe_holder = |namespace: &str, identity: &str| {
            describe_holder(&cluster, namespace, identity, HolderFormat::Unknown)
        };
        assert_eq!(describe_holder("gpustack-system", &format!("master-a_{UUID}")), "pod master-a");
        assert_eq!(describe_holder("gpustack-system", "master-a"), "pod master-a");
        assert_eq!(describe_holder("kube-system", &format!("cp-2_{UUID}")), "node cp-2 -");
        assert_eq!(
            describe_holder("kube-node-lease", "cp-1.example.org"),
            "node cp-1.example.org master-a"
        );
        assert_eq!(describe_holder("gpustack-system", "10.1.2.3:50051"), "pod cache-leader-1");
        assert_eq!(describe_holder("odd", "cp-2"), "more than one pod or node");
        assert_eq!(
            describe_holder("kube-system", &format!("apiserver-abc_{UUID}")),
            "no pod or node"
        );
    }

    #[test]
    fn long_pod_name_is_truncated() {
        let name = format!("{}-0", "s".repeat(70));
        let cluster = snapshot(&format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: n}}, spec: \
                {{nodeName: a}}}}"
        ));
        assert_eq!(
            describe_holder(&cluster, "n", &"s".repeat(63), HolderFormat::Pod),
            format!("pod {name}")
        );
    }

    #[test]
    fn sanitized_nodes_may_collide() {
        let cluster = snapshot(
            "{apiVersion: v1, kind: Node, metadata: {name: a.b}}\n---\n{apiVersion: v1, kind: \
                Node, metadata: {name: a-b}}",
        );
        assert_eq!(
            describe_holder(&cluster, "n", "a-b", HolderFormat::SanitizedNode),
            "more than one pod or node"
        );
    }

    #[test]
    fn unread_pods_or_nodes_give_unknown() {
        let unread = snapshot_without(&[Kind::Pod, Kind::Node], "");
        assert_eq!(describe_holder(&unread, "n", "p_u", HolderFormat::PodAndUuid), "unknown pods");
        assert_eq!(
            describe_holder(&unread, "n", "p_u", HolderFormat::NodeAndUuid),
            "unknown nodes"
        );
        assert_eq!(describe_holder(&unread, "n", "p_u", HolderFormat::Unknown), "unknown pods");
        let nodes_unread = snapshot_without(
            &[Kind::Node],
            "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: n}, spec: {nodeName: \
                cp-1}}",
        );
        assert_eq!(
            describe_holder(&nodes_unread, "n", "cp-1_u", HolderFormat::NodeAndUuid),
            "node cp-1 -"
        );
        assert_eq!(
            describe_holder(&nodes_unread, "n", "cp-2_u", HolderFormat::NodeAndUuid),
            "unknown nodes"
        );
        assert_eq!(describe_holder(&nodes_unread, "n", "p_u", HolderFormat::Unknown), "pod p");
        assert_eq!(
            describe_holder(&nodes_unread, "n", "q_u", HolderFormat::Unknown),
            "unknown nodes"
        );
    }

    #[test]
    fn expiry_needs_the_snapshot_time() {
        let mut cluster = Snapshot::default();
        let lease: Lease = serde_saphyr::from_str(
            "{spec: {holderIdentity: a, leaseDurationSeconds: 15, \
                renewTime: '2026-01-01T00:00:00.000000Z'}}",
        )
        .unwrap();
        assert_eq!(is_expired(&cluster, &lease), None);
        cluster.observed_at = Some("2026-01-01T00:00:15Z".parse().unwrap());
        assert_eq!(
            (age_seconds(&cluster, &lease), is_expired(&cluster, &lease)),
            (Some(15), Some(false))
        );
        cluster.observed_at = Some("2026-01-01T00:00:16Z".parse().unwrap());
        assert_eq!(is_expired(&cluster, &lease), Some(true));
    }

    #[test]
    fn a_node_may_have_a_host_name_among_its_addresses() {
        let cluster = snapshot(
            "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {addresses: [{type: \
                Hostname, address: host-a}, {type: InternalIP, address: 10.0.0.1}]}}",
        );
        assert_eq!(
            describe_holder(&cluster, "n", "host-a_u", HolderFormat::NodeAndUuid),
            "node a -"
        );
        assert_eq!(
            describe_holder(&cluster, "n", "10.0.0.1_u", HolderFormat::NodeAndUuid),
            "no pod or node"
        );
    }

    fn candidate_names(lease: &Lease, read_namespaces: &[&str]) -> Vec<String> {
        let mut cluster = snapshot_without(&[Kind::Pod], CLUSTER);
        for namespace in read_namespaces {
            cluster.objects.record_coverage(
                Kind::Pod,
                Scope::Namespace((*namespace).to_owned()),
                Ok(()),
            );
        }
        let pods = candidates_on_node(&cluster, lease, "cp-1.example.org", &|_| true);
        pods.map(|pod| pod.metadata.name.clone()).collect()
    }

    #[test]
    fn candidates_come_only_from_fully_read_scopes() {
        let lease: Lease =
            serde_saphyr::from_str("{metadata: {namespace: gpustack-system}}").unwrap();
        assert_eq!(candidate_names(&lease, &["gpustack-system", "odd"]), ["master-a"]);
        assert!(candidate_names(&lease, &["odd"]).is_empty());
    }

    #[test]
    fn holder_exposes_its_node_and_pod() {
        let pod: Pod =
            serde_saphyr::from_str("{metadata: {name: p}, spec: {nodeName: a}}").unwrap();
        let named = |holder: &Holder<'_>| {
            (holder.node().map(str::to_owned), holder.pod().map(|pod| pod.metadata.name.clone()))
        };
        let some = |text: &str| Some(text.to_owned());
        assert_eq!(named(&Holder::Pod(&pod)), (some("a"), some("p")));
        assert_eq!(named(&Holder::Node("b", Some(&pod))), (some("b"), some("p")));
        assert_eq!(named(&Holder::Node("b", None)), (some("b"), None));
        assert_eq!(named(&Holder::Released), (None, None));
    }

    fn named<T: serde::de::DeserializeOwned>(name: &str) -> T {
        serde_saphyr::from_str(&format!("{{metadata: {{name: {name}}}}}")).unwrap()
    }

    #[test]
    fn only_a_product_name_relates_a_lease_to_a_pod() {
        assert!(shares_word(&named("nfs.csi.k8s.io"), &named("csi-nfs-controller-x")));
        assert!(!shares_word(&named("smb.csi.k8s.io"), &named("csi-nfs-io-x")));
        assert!(!shares_word(&named("kube-controller-manager"), &named("kube-proxy-x")));
    }

    #[test]
    fn a_lease_is_named_after_whole_words() {
        let names = ["web", "web-leader", "web.example.com", "webhook", "my-web"];
        let matches = names.map(|name| is_named_after(&named(name), "web"));
        assert_eq!(matches, [true, true, true, false, false]);
    }

    #[test]
    fn takeover_includes_the_jitter_of_its_polls() {
        assert_eq!(takeover_after_loss(15, 2), [13, 24]);
        assert_eq!(takeover_after_loss(15, 5), [10, 37]);
        assert_eq!(takeover_after_release(2), [0, 5]);
    }
}
