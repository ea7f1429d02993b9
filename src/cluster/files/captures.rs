//! The kinds of capture that people have, each known by its marks, and what it can never tell.
//!
//! | capture | marks | never holds |
//! |---|---|---|
//! | `kubectl get … -n NAMESPACE` | all of it lies in one namespace | pods of the others |
//! | `kubectl cluster-info dump` | a list of events and one of pods for each namespace | budgets, claims, leases; without `-A` the pods of most namespaces |
//! | must-gather, `oc adm inspect` | a list of pods for each of some namespaces | pods of users' namespaces |
//! | Insights archive | single pods, all of them OpenShift's | any other pod |
//! | `--field-selector spec.nodeName=NODE` | a list of pods of one node, a DaemonSet's among them | pods of other nodes |
//! | `kubectl get all`, `get pods`, Velero's backups | no node | what nodes have; pods name those that they are on |
//!
//! All others are taken for what they look like: an object of a kind stands for the whole kind.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::objects::{Condition, Meta, Node, Pod};
use crate::cluster::snapshot::Reason;

/// Namespaces that every cluster has (`pkg/controlplane/controller/systemnamespaces`), and
/// `default`: a dump of fewer is one without `--all-namespaces`.
const EVERY_NAMESPACE: usize = 4;

/// What a dump has of each namespace
/// (`staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go`).
const DUMPED: [Kind; 7] = [
    Kind::Node,
    Kind::Pod,
    Kind::Service,
    Kind::ReplicationController,
    Kind::DaemonSet,
    Kind::Deployment,
    Kind::ReplicaSet,
];

/// A list of objects that an input held.
#[derive(Clone, Debug, Default)]
pub(super) struct Listed {
    /// Kind of its objects, where the list states one: so the API server writes it, and `kubectl
    /// get` does not.
    pub(super) typed: Option<Kind>,
    /// Kinds of its objects.
    pub(super) kinds: BTreeSet<Kind>,
    /// The namespace in which they lie, if it is one.
    pub(super) namespace: Option<String>,
    /// The node to which all its pods are bound, if it is one.
    pub(super) node: Option<String>,
}

impl Listed {
    fn holds(&self, kind: Kind) -> bool {
        self.typed == Some(kind) || self.kinds.contains(&kind)
    }
}

/// What all inputs held together.
#[derive(Debug, Default)]
pub(super) struct Held {
    pub(super) lists: Vec<Listed>,
    /// Kinds of objects that no list held.
    pub(super) single: BTreeSet<Kind>,
    /// Lists of events: a dump has one for each namespace.
    pub(super) events: usize,
}

/// How far the pods of a capture reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    /// As far as the cluster.
    Whole,
    /// These namespaces.
    Namespaces(Vec<String>),
    /// This node.
    Node(String),
    /// Some: others are missing.
    Part,
}

impl Reach {
    /// Why the rest was not read.
    pub(super) fn reason(&self) -> Reason {
        match self {
            Self::Node(_) => Reason::OneNode,
            Self::Part => Reason::Cut,
            Self::Whole | Self::Namespaces(_) => Reason::OneNamespace,
        }
    }
}

/// How far the pods reach. `complete` is the user's word that nothing is missing, which holds
/// against all marks but those of a capture that can never be whole.
pub(super) fn pods(held: &Held, objects: &Listings, complete: bool) -> Reach {
    if !running(objects) {
        return Reach::Whole;
    }
    match by_lists(held, objects, complete) {
        Reach::Whole if lacks_pods(objects) => Reach::Part,
        reach => reach,
    }
}

/// Whether other objects tell of pods that are not there, as where a file was cut at the end of an
/// object: a workload has Ready ones, or a node has none though all others have a DaemonSet's.
fn lacks_pods(objects: &Listings) -> bool {
    let mut owned: BTreeSet<(&str, &str, &str)> = BTreeSet::new();
    let mut daemons: BTreeSet<&str> = BTreeSet::new();
    for pod in objects.pods.seen() {
        for owner in &pod.metadata.owner_references {
            // A Deployment's pods are those of its ReplicaSets.
            let name = match &*owner.kind {
                "ReplicaSet" => owner.name.rsplit_once('-').map_or("", |(name, _)| name),
                _ => &owner.name,
            };
            owned.insert((&pod.metadata.namespace, &owner.kind, name));
            daemons.extend(pod.node().filter(|_| &*owner.kind == "DaemonSet"));
        }
    }
    let lacks = |meta: &Meta, kind, ready| {
        ready > 0 && !owned.contains(&(meta.namespace.as_str(), kind, meta.name.as_str()))
    };
    let deployments = objects.deployments.seen().iter();
    let daemon_sets = objects.daemon_sets.seen().iter();
    deployments.clone().any(|set| lacks(&set.metadata, "ReplicaSet", set.status.ready_replicas))
        || daemon_sets.clone().any(|set| lacks(&set.metadata, "DaemonSet", set.status.number_ready))
        || empty_among_others(objects, &daemons)
}

/// Whether a node that refuses no pod has none, and all others, two at least, have a DaemonSet's.
fn empty_among_others(objects: &Listings, daemons: &BTreeSet<&str>) -> bool {
    let used: BTreeSet<&str> = objects.pods.seen().iter().filter_map(Pod::node).collect();
    let open = |node: &&Node| node.ready() && node.spec.taints.is_empty();
    let mut nodes =
        objects.nodes.seen().iter().filter(open).map(|node| node.metadata.name.as_str());
    daemons.len() > 1
        && nodes.clone().any(|node| !used.contains(node))
        && nodes.all(|node| daemons.contains(node) || !used.contains(node))
}

fn by_lists(held: &Held, objects: &Listings, complete: bool) -> Reach {
    let lists: Vec<&Listed> = held.lists.iter().filter(|list| list.holds(Kind::Pod)).collect();
    if let Some(node) = of_one_node(held, &lists, objects) {
        return Reach::Node(node);
    }
    let spans = |list: &&Listed| {
        list.typed == Some(Kind::Pod) && !list.kinds.is_empty() && list.namespace.is_none()
    };
    if lists.iter().any(spans) {
        return Reach::Whole;
    }
    if held.events > 0 {
        return match complete || held.events >= EVERY_NAMESPACE {
            true => Reach::Whole,
            false => Reach::Namespaces(namespaces(objects)),
        };
    }
    if inspected(held, &lists, objects) {
        return Reach::Namespaces(namespaces(objects));
    }
    let typed = lists.iter().any(|list| list.typed == Some(Kind::Pod));
    let namespaces = namespaces(objects);
    if complete || typed {
        return Reach::Whole;
    }
    if namespaces.len() == 1 {
        return Reach::Namespaces(namespaces);
    }
    let single = held.single.contains(&Kind::Pod);
    let each = lists.iter().map(|list| list.namespace.clone()).collect::<Option<Vec<String>>>();
    each.filter(|_| !single).map_or(Reach::Whole, Reach::Namespaces)
}

/// Whether kubelets run: then what a cluster has lies in more than one namespace.
pub(super) fn running(objects: &Listings) -> bool {
    let kubelet = |node: &Node| !node.status.node_info.container_runtime_version.is_empty();
    // Where no node was captured, by the pods that one took up.
    let taken = |pod: &Pod| pod.status.start_time.get().is_some();
    match objects.nodes.seen() {
        [] => objects.pods.seen().iter().any(taken),
        nodes => nodes.iter().any(kubelet),
    }
}

/// The nodes that pods are on, by their names alone: what else they have was not captured, and
/// there may be more. One with a Ready pod answers, as the node controller takes that from the pods
/// of a silent one (`pkg/controller/util/node/controller_utils.go`, MarkPodsNotReady).
pub(super) fn named_by_pods(objects: &Listings) -> Vec<Node> {
    let mut answers: BTreeMap<&str, bool> = BTreeMap::new();
    for pod in objects.pods.seen() {
        if let Some(node) = pod.node() {
            *answers.entry(node).or_default() |= pod.ready();
        }
    }
    let node = |(name, answers): (&str, bool)| {
        let mut node = Node::default();
        name.clone_into(&mut node.metadata.name);
        if answers {
            let ready =
                Condition { kind: "Ready".into(), status: "True".into(), ..Condition::default() };
            node.status.conditions = vec![ready].into();
        }
        node
    };
    answers.into_iter().map(node).collect()
}

/// Whether it is a dump of `kubectl cluster-info`: others have the events of all namespaces in one
/// list.
pub(super) fn dumped(held: &Held) -> bool {
    let pods = held.lists.iter().filter(|list| list.typed == Some(Kind::Pod));
    held.events > 0 && pods.count() >= held.events.min(2)
}

/// Whether a dump of `kubectl cluster-info` can hold the kind.
pub(super) fn dumps(kind: Kind) -> bool {
    DUMPED.contains(&kind)
}

fn namespaces(objects: &Listings) -> Vec<String> {
    objects.namespaces().into_iter().map(str::to_owned).collect()
}

/// Whether the pods are those of namespaces that somebody chose: a list for each, and fewer lists
/// than there are namespaces, where that can be told. Support bundles have as many.
fn inspected(held: &Held, lists: &[&Listed], objects: &Listings) -> bool {
    let each = lists.iter().all(|list| {
        list.typed == Some(Kind::Pod) && (list.namespace.is_some() || list.kinds.is_empty())
    });
    if lists.len() > 1 && each {
        let listed = held.lists.iter().any(|list| list.typed == Some(Kind::Namespace));
        return !listed || lists.len() < objects.namespaces.seen().len();
    }
    let release = |pod: &str| pod.starts_with("openshift-") || pod.starts_with("kube-");
    let mut pods = objects.pods.seen().iter().map(|pod| pod.metadata.namespace.as_str());
    lists.is_empty()
        && pods.clone().any(|namespace| namespace.starts_with("openshift-"))
        && pods.all(release)
}

/// The node that a field selector named: every list has pods of it alone, though there are others,
/// and one of a DaemonSet, which has them elsewhere, too.
fn of_one_node(held: &Held, lists: &[&Listed], objects: &Listings) -> Option<String> {
    let node = lists.first()?.node.clone()?;
    let alone = lists.iter().all(|list| list.node.as_ref() == Some(&node))
        && !held.single.contains(&Kind::Pod)
        && objects.nodes.seen().iter().any(|other| other.metadata.name != node && other.ready());
    let mut pods = objects.pods.seen().iter();
    let daemon = pods.any(|pod| {
        pod.metadata.controller().is_some_and(|owner| matches!(&*owner.kind, "DaemonSet" | "Node"))
    });
    (alone && daemon).then_some(node)
}
