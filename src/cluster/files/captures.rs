//! Heuristics that recognize how files were captured, and therefore what they may be missing.
//!
//! - `kubectl get … -n NAMESPACE`: recognized by all objects being in one namespace. Never holds
//!   pods of other namespaces.
//! - `kubectl cluster-info dump`: recognized by one event list and one pod list per namespace.
//!   Never holds PDBs, PVCs, Leases; without `-A`, the pods of most namespaces.
//! - must-gather, `oc adm inspect`: recognized by one pod list for each of some namespaces. Never
//!   holds pods of user namespaces.
//! - Insights archive: recognized by individual pods, all in OpenShift's namespaces. Never holds
//!   any other pod.
//! - `--field-selector spec.nodeName=NODE`: recognized by all pods being on one node, including a
//!   DaemonSet pod. Never holds pods of other nodes.
//! - `kubectl get all`, `get pods`, Velero backups: recognized by the absence of Node objects.
//!   Never holds node details; only the names are known, from the pods.
//!
//! For any other capture, one object of a kind implies that the whole kind was captured.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Meta, Node, NodeCondition, Pod};
use crate::cluster::snapshot::NotReadReason;

/// Number of namespaces in every cluster, including `default`
/// (`pkg/controlplane/controller/systemnamespaces`). A dump with fewer was taken without
/// `--all-namespaces`.
const BUILT_IN_NAMESPACES: usize = 4;

/// The supported kinds that `kubectl cluster-info dump` writes
/// (`staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go`).
const DUMP_KINDS: [Kind; 7] = [
    Kind::Node,
    Kind::Pod,
    Kind::Service,
    Kind::ReplicationController,
    Kind::DaemonSet,
    Kind::Deployment,
    Kind::ReplicaSet,
];

/// A summary of one list in an input.
#[derive(Clone, Debug, Default)]
pub(super) struct ListSummary {
    /// The item kind of a typed list such as `PodList`. The API server writes typed lists, while
    /// `kubectl get` writes a generic `List`.
    pub(super) typed: Option<Kind>,
    pub(super) kinds: BTreeSet<Kind>,
    /// The namespace of its objects, if they all share one.
    pub(super) namespace: Option<String>,
    /// The node of its pods, if they all share one.
    pub(super) node: Option<String>,
}

impl ListSummary {
    fn contains_kind(&self, kind: Kind) -> bool {
        self.typed == Some(kind) || self.kinds.contains(&kind)
    }
}

/// A summary of how all inputs were structured.
#[derive(Debug, Default)]
pub(super) struct CaptureLayout {
    pub(super) lists: Vec<ListSummary>,
    /// Kinds of the objects that appeared outside any list.
    pub(super) single: BTreeSet<Kind>,
    /// Number of event lists. A cluster dump has one per namespace.
    pub(super) events: usize,
}

/// The part of the cluster that a capture covers for one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CaptureExtent {
    /// The whole cluster.
    Whole,
    /// Only these namespaces.
    Namespaces(Vec<String>),
    /// Only this node.
    Node(String),
    /// An unknown subset.
    Partial,
}

impl CaptureExtent {
    /// Returns the reason to report for the part that is not covered.
    pub(super) fn not_read_reason(&self) -> NotReadReason {
        match self {
            Self::Node(_) => NotReadReason::OneNode,
            Self::Partial => NotReadReason::Truncated,
            Self::Whole | Self::Namespaces(_) => NotReadReason::OneNamespace,
        }
    }
}

/// Determines which pods a capture covers. `complete` overrides weak signs, but not those of a
/// capture that can never be complete.
pub(super) fn pod_extent(
    layout: &CaptureLayout,
    objects: &Listings,
    complete: bool,
) -> CaptureExtent {
    if !has_kubelets(objects) {
        return CaptureExtent::Whole;
    }
    match extent_from_lists(layout, objects, complete) {
        CaptureExtent::Whole if lacks_pods(objects) => CaptureExtent::Partial,
        extent => extent,
    }
}

/// Returns whether other objects imply pods that are missing, as in a file truncated between two
/// objects. The signs are a workload with Ready replicas but no pods, a PDB likewise, or an empty
/// node while all other nodes run DaemonSet pods.
fn lacks_pods(objects: &Listings) -> bool {
    let mut owned: BTreeSet<(&str, &str, &str)> = BTreeSet::new();
    let mut daemons: BTreeSet<&str> = BTreeSet::new();
    for pod in objects.pods.loaded() {
        for owner in &pod.metadata.owner_references {
            // Strip the template hash from a ReplicaSet's name to get its Deployment's name.
            let name = match &*owner.kind {
                "ReplicaSet" => owner.name.rsplit_once('-').map_or("", |(name, _)| name),
                _ => &owner.name,
            };
            owned.insert((&pod.metadata.namespace, &owner.kind, name));
            daemons.extend(pod.node().filter(|_| owner.kind == WorkloadKind::DaemonSet));
        }
    }
    let lacks = |meta: &Meta, kind, ready| {
        ready > 0 && !owned.contains(&(meta.namespace.as_str(), kind, meta.name.as_str()))
    };
    let deployments = objects.deployments.loaded().iter();
    let daemon_sets = objects.daemon_sets.loaded().iter();
    deployments.clone().any(|set| lacks(&set.metadata, "ReplicaSet", set.status.ready_replicas))
        || daemon_sets.clone().any(|set| lacks(&set.metadata, "DaemonSet", set.status.number_ready))
        || has_unexpectedly_empty_node(objects, &daemons)
        || has_budget_without_pods(objects)
}

/// Returns whether a PDB counts healthy pods in a namespace that has none in the files.
fn has_budget_without_pods(objects: &Listings) -> bool {
    let pods = objects.pods.loaded().iter();
    let namespaces = BTreeSet::from_iter(pods.map(|pod| pod.metadata.namespace.as_str()));
    objects.budgets.loaded().iter().any(|budget| {
        budget.status.current_healthy > 0
            && !namespaces.contains(budget.metadata.namespace.as_str())
    })
}

/// Returns whether a Ready, untainted node has no pods although the other such nodes run DaemonSet
/// pods. At least two nodes must run them.
fn has_unexpectedly_empty_node(objects: &Listings, daemons: &BTreeSet<&str>) -> bool {
    let used: BTreeSet<&str> = objects.pods.loaded().iter().filter_map(Pod::node).collect();
    let is_schedulable = |node: &&Node| node.is_ready() && node.spec.taints.is_empty();
    let mut nodes = objects
        .nodes
        .loaded()
        .iter()
        .filter(is_schedulable)
        .map(|node| node.metadata.name.as_str());
    daemons.len() > 1
        && nodes.clone().any(|node| !used.contains(node))
        && nodes.all(|node| daemons.contains(node) || !used.contains(node))
}

fn extent_from_lists(layout: &CaptureLayout, objects: &Listings, complete: bool) -> CaptureExtent {
    let lists: Vec<&ListSummary> =
        layout.lists.iter().filter(|list| list.contains_kind(Kind::Pod)).collect();
    if let Some(node) = selected_node(layout, &lists, objects) {
        return CaptureExtent::Node(node);
    }
    let spans = |list: &&ListSummary| {
        list.typed == Some(Kind::Pod) && !list.kinds.is_empty() && list.namespace.is_none()
    };
    if lists.iter().any(spans) {
        return CaptureExtent::Whole;
    }
    if layout.events > 0 {
        let whole = match is_cluster_dump(layout) {
            true => dumps_all_namespaces(&lists),
            false => complete || layout.events >= BUILT_IN_NAMESPACES,
        };
        return match whole {
            true => CaptureExtent::Whole,
            false => CaptureExtent::Namespaces(namespaces(objects)),
        };
    }
    if is_selected_namespaces(layout, &lists, objects) {
        return CaptureExtent::Namespaces(namespaces(objects));
    }
    let typed = lists.iter().any(|list| list.typed == Some(Kind::Pod));
    let namespaces = namespaces(objects);
    if let Some(namespace) = selected_namespace(layout, &lists, objects) {
        return CaptureExtent::Namespaces(vec![namespace]);
    }
    if complete || typed {
        return CaptureExtent::Whole;
    }
    if namespaces.len() == 1 {
        return CaptureExtent::Namespaces(namespaces);
    }
    let single = layout.single.contains(&Kind::Pod);
    let list_namespaces =
        lists.iter().map(|list| list.namespace.clone()).collect::<Option<Vec<String>>>();
    list_namespaces.filter(|_| !single).map_or(CaptureExtent::Whole, CaptureExtent::Namespaces)
}

/// Returns whether a cluster dump was taken with `--all-namespaces`, or comes with a list of all
/// pods. `--namespaces` can name as many namespaces, but hardly one without pods.
fn dumps_all_namespaces(pod_lists: &[&ListSummary]) -> bool {
    let empty = pod_lists.iter().filter(|list| list.kinds.is_empty()).count();
    let named = BTreeSet::from_iter(pod_lists.iter().filter_map(|list| list.namespace.as_deref()));
    let spans = pod_lists.iter().any(|list| !list.kinds.is_empty() && list.namespace.is_none());
    spans
        || pod_lists.len() >= BUILT_IN_NAMESPACES
            && (empty > 0 || named.contains("kube-node-lease"))
}

/// Returns the namespace if the pods come from `kubectl get` without `-A`. Real nodes also run
/// system pods, so started pods of only one other namespace cannot be all.
fn selected_namespace(
    layout: &CaptureLayout,
    lists: &[&ListSummary],
    objects: &Listings,
) -> Option<String> {
    let pods = objects.pods.loaded();
    let namespace = pods.iter().next()?.metadata.namespace.as_str();
    let selected = namespace != "kube-system"
        && !objects.nodes.loaded().is_empty()
        && !layout.single.contains(&Kind::Pod)
        && lists.iter().all(|list| list.typed.is_none())
        && pods.iter().all(|pod| pod.metadata.namespace.as_str() == namespace)
        && pods.iter().any(|pod| pod.status.start_time.get().is_some());
    selected.then(|| namespace.to_owned())
}

/// Returns whether the capture is of a cluster with real kubelets. Such a cluster always has
/// objects in several namespaces.
pub(super) fn has_kubelets(objects: &Listings) -> bool {
    let kubelet = |node: &Node| !node.status.node_info.container_runtime_version.is_empty();
    // Without Node objects, look for `startTime`, which a kubelet sets when it accepts a pod.
    let is_accepted = |pod: &Pod| pod.status.start_time.get().is_some();
    match objects.nodes.loaded() {
        [] => objects.pods.loaded().iter().any(is_accepted),
        nodes => nodes.iter().any(kubelet),
    }
}

/// Builds placeholder nodes from the `nodeName` of pods. They have no other details, and the
/// cluster may have more nodes.
///
/// A node with a Ready pod is marked Ready, because the node controller clears the Ready condition
/// of all pods on an unresponsive node (`pkg/controller/util/node/controller_utils.go`,
/// MarkPodsNotReady).
pub(super) fn nodes_from_pods(objects: &Listings) -> Vec<Node> {
    let mut ready_by_node: BTreeMap<&str, bool> = BTreeMap::new();
    for pod in objects.pods.loaded() {
        if let Some(node) = pod.node() {
            *ready_by_node.entry(node).or_default() |= pod.is_ready();
        }
    }
    ready_by_node.into_iter().map(|(name, is_ready)| placeholder_node(name, is_ready)).collect()
}

fn placeholder_node(name: &str, is_ready: bool) -> Node {
    let mut node = Node::default();
    name.clone_into(&mut node.metadata.name);
    if is_ready {
        node.status.conditions = vec![NodeCondition::ready()].into();
    }
    node
}

/// Returns whether the capture is from `kubectl cluster-info dump`. Other tools put the events of
/// all namespaces in one list.
pub(super) fn is_cluster_dump(layout: &CaptureLayout) -> bool {
    let pods = layout.lists.iter().filter(|list| list.typed == Some(Kind::Pod));
    layout.events > 0 && pods.count() >= layout.events.min(2)
}

/// Returns whether `kubectl cluster-info dump` includes `kind`.
pub(super) fn dump_includes(kind: Kind) -> bool {
    DUMP_KINDS.contains(&kind)
}

pub(super) fn namespaces(objects: &Listings) -> Vec<String> {
    objects.namespaces().into_iter().map(str::to_owned).collect()
}

/// Returns whether the pods come from selected namespaces only, as in a must-gather or an Insights
/// archive.
///
/// A must-gather has one pod list per namespace, and fewer lists than the cluster has namespaces
/// (if that number is known). A support bundle has a list for every namespace, so it does not
/// match.
fn is_selected_namespaces(
    layout: &CaptureLayout,
    lists: &[&ListSummary],
    objects: &Listings,
) -> bool {
    let one_per_namespace = lists.iter().all(|list| {
        list.typed == Some(Kind::Pod) && (list.namespace.is_some() || list.kinds.is_empty())
    });
    if lists.len() > 1 && one_per_namespace {
        let listed = layout.lists.iter().any(|list| list.typed == Some(Kind::Namespace));
        return !listed || lists.len() < objects.namespaces.loaded().len();
    }
    let is_platform =
        |namespace: &str| namespace.starts_with("openshift-") || namespace.starts_with("kube-");
    let mut pods = objects.pods.loaded().iter().map(|pod| pod.metadata.namespace.as_str());
    lists.is_empty()
        && pods.clone().any(|namespace| namespace.starts_with("openshift-"))
        && pods.all(is_platform)
}

/// Returns the node if the pods were captured with a `spec.nodeName` field selector.
///
/// All listed pods must be on one node although another node is Ready. One of them must be a
/// DaemonSet pod or a mirror pod, since other nodes would have such pods too.
fn selected_node(
    layout: &CaptureLayout,
    lists: &[&ListSummary],
    objects: &Listings,
) -> Option<String> {
    let node = lists.first()?.node.clone()?;
    let on_one_node = lists.iter().all(|list| list.node.as_ref() == Some(&node))
        && !layout.single.contains(&Kind::Pod)
        && objects
            .nodes
            .loaded()
            .iter()
            .any(|other| other.metadata.name != node && other.is_ready());
    let mut pods = objects.pods.loaded().iter();
    let daemon = pods.any(|pod| {
        pod.metadata.controller().is_some_and(|owner| matches!(&*owner.kind, "DaemonSet" | "Node"))
    });
    (on_one_node && daemon).then_some(node)
}
