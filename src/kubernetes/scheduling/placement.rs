//! Which pods are on which nodes.

use std::cell::{OnceCell, RefCell, RefMut};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;

use foldhash::{HashMap, HashSet};

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Condition, LabelSelector, Node, Pod};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::by_label::ByLabel;
use crate::kubernetes::selectors::matches;
use crate::kubernetes::versions::{TOLERATIONS_COMPARE, Version};

use super::inter_pod_affinity::{AntiAffinityIndex, anti_affinity};
use super::load::{Load, NodesByFreeCapacity};
use super::node_choice::NodeChoice;
use super::node_state::{Claims, Known, NodeState, Occupant};
use super::topology_spread::Eligibility;
use super::{Decisions, KEPT, NodeSet, Requests, scores};

/// The nodes of the placement that was made first, and what was looked up about them: most nodes of
/// those cloned from it are the same.
#[derive(Clone, Debug)]
pub(super) struct First<'a> {
    pub(super) nodes: Vec<NodeState<'a>>,
    /// The indexes of the nodes.
    pub(super) by_name: HashMap<&'a str, NodeId>,
    /// By which those are told that were cloned from it.
    pub(super) origin: Rc<()>,
    pub(super) anti_affinity: AntiAffinityIndex<'a>,
    /// By the key of a label, the nodes with each value.
    pub(super) domains: RefCell<HashMap<String, Rc<HashMap<String, NodeSet>>>>,
    /// The same the other way round.
    pub(super) numbered: RefCell<HashMap<String, Rc<scores::Domains>>>,
    /// Nodes whose kubelet answers.
    pub(super) ready: NodeSet,
    /// The names of the others.
    silent: HashSet<&'a str>,
    /// Nodes that are cordoned by their objects.
    pub(super) cordoned: NodeSet,
    /// Nodes with a taint that takes pods away.
    pub(super) evicting: NodeSet,
    /// Nodes that are being deleted.
    pub(super) deleted: NodeSet,
    /// Nodes with a taint that some pods would rather not have.
    pub(super) unwanted: NodeSet,
    /// By name of a CSI driver, the nodes on which it is registered.
    pub(super) drivers: OnceCell<HashMap<String, NodeSet>>,
    pub(super) decisions: RefCell<KnownDecisions>,
    /// For each time they have changed, those that did.
    pub(super) renewed: Vec<NodeSet>,
    pub(super) known: Known<'a>,
    pub(super) nodes_by_free_capacity: RefCell<NodesByFreeCapacity>,
    /// Whether the pods that were read are on them.
    pub(super) occupied: bool,
    pub(super) read: RefCell<HashMap<String, ReadPods>>,
    /// By what a pod requests, what it gets on each node for the room there; and how many times the
    /// nodes had changed by then.
    rooms: RefCell<KnownRooms>,
    pub(super) eligibility: RefCell<Eligibility>,
    pub(super) history: RefCell<History>,
}

/// What the nodes say of pods, by what is read of these; and how many times the nodes had changed
/// by then.
type KnownDecisions = HashMap<(NodeChoice, Requests), (usize, Rc<Decisions>)>;

type KnownRooms = HashMap<[i64; 2], (usize, Rc<Vec<i16>>)>;

/// The pods that were read of a namespace.
#[derive(Clone, Debug)]
pub(super) struct ReadPods {
    /// The index of the first.
    pub(super) first: usize,
    by_label: ByLabel,
    /// For each the node that it stays on, if any.
    pub(super) nodes: Vec<Option<u32>>,
}

impl First<'_> {
    /// The node that a pod stays on.
    pub(super) fn home(&self, pod: &Pod) -> Option<u32> {
        let node = *self.by_name.get(pod.node()?)?;
        u32::try_from(usize::from(node))
            .ok()
            .filter(|_| !pod.finished() && !pod.metadata.terminating())
    }

    /// The nodes that have changed since there had been so many changes.
    pub(super) fn renewed_since(&self, seen: usize) -> NodeSet {
        let mut nodes = NodeSet::default();
        self.renewed[seen..].iter().for_each(|renewed| nodes.add(renewed));
        nodes
    }
}

/// So many changes are remembered.
const REMEMBERED: usize = 1 << 18;

/// The changes of all placements that were cloned from the first one.
#[derive(Clone, Debug, Default)]
pub(super) struct History {
    /// For each change the node, and the version that the placement had before. A change's own version
    /// is its place among all, from 1.
    changes: Vec<(NodeId, usize)>,
    /// How many came before these.
    forgotten: usize,
}

impl History {
    /// Notes a change; its version.
    fn note(&mut self, node: NodeId, before: usize) -> usize {
        if self.changes.len() == REMEMBERED {
            self.forgotten += REMEMBERED;
            self.changes.clear();
        }
        self.changes.push((node, before));
        self.forgotten + self.changes.len()
    }

    /// The nodes that changed between two versions of one placement; `None` where the first is not in
    /// its past, or forgotten.
    fn between(&self, before: usize, now: usize) -> Option<NodeSet> {
        let mut nodes = NodeSet::default();
        let mut at = now;
        while at > before {
            let (node, earlier) = self.changes[at.checked_sub(self.forgotten + 1)?];
            nodes.insert(node);
            at = earlier;
        }
        (at == before).then_some(nodes)
    }
}

/// Which pods are on which nodes. Cheap to clone: what was not changed is shared.
#[derive(Clone, Debug)]
pub struct Placement<'a> {
    pub(super) snapshot: &'a Snapshot,
    pub(super) first: Rc<First<'a>>,
    /// Nodes that differ from how they were first.
    pub(super) changed: BTreeMap<NodeId, Rc<NodeState<'a>>>,
    /// The same nodes.
    pub(super) differing: NodeSet,
    /// The version of the last change: placements cloned from the same first one that have it in
    /// common are the same.
    pub(super) version: usize,
    /// By namespace, the changed nodes that have, or had, a newer pod of it.
    newer_in: HashMap<&'a str, NodeSet>,
    /// Changed nodes with a newer pod that has required anti-affinity.
    with_anti_affinity: NodeSet,
    /// Whether the scheduler may know tolerations that compare numbers.
    pub(super) comparisons: bool,
    /// By which it schedules.
    pub(super) release: Version,
}

/// Any node that no pod names, where the nodes were not read: there may be more.
static UNNAMED: LazyLock<Node> = LazyLock::new(|| {
    let mut node = Node::default();
    "another node".clone_into(&mut node.metadata.name);
    let ready = Condition { kind: "Ready".into(), status: "True".into(), ..Condition::default() };
    node.status.conditions = vec![ready].into();
    node
});

impl<'a> Placement<'a> {
    /// The placement as read: the nodes, and the pods bound to them that are not finished.
    pub fn new(snapshot: &'a Snapshot) -> Self {
        Self::of(snapshot, true)
    }

    /// The nodes as read, without any pod.
    pub fn vacant(snapshot: &'a Snapshot) -> Self {
        Self::of(snapshot, false)
    }

    pub(super) fn of(snapshot: &'a Snapshot, occupied: bool) -> Self {
        let mut known = Known::default();
        let mut nodes = Vec::with_capacity(snapshot.nodes.seen().len());
        for node in snapshot.nodes.seen() {
            nodes.push(match occupied {
                true => known.occupied(snapshot, node),
                false => known.node(node),
            });
        }
        if snapshot.nodes.all().is_err() && !nodes.is_empty() {
            nodes.push(known.node(&UNNAMED));
        }
        let those = |is: &dyn Fn(&NodeState<'_>) -> bool| {
            NodeId::all(nodes.len()).filter(|node| is(&nodes[*node])).collect()
        };
        let first = First {
            by_name: nodes.iter().map(NodeState::name).zip(NodeId::all(nodes.len())).collect(),
            origin: Rc::default(),
            anti_affinity: AntiAffinityIndex::new(&nodes),
            domains: RefCell::default(),
            numbered: RefCell::default(),
            drivers: OnceCell::new(),
            ready: those(&|node| node.node.ready()),
            silent: nodes.iter().filter(|node| !node.node.answers()).map(NodeState::name).collect(),
            cordoned: those(&|node| node.node.spec.unschedulable),
            deleted: those(&|node| node.node.metadata.terminating()),
            unwanted: those(&|node| {
                node.node.spec.taints.iter().any(|taint| taint.effect == "PreferNoSchedule")
            }),
            evicting: those(&|node| {
                node.node.spec.taints.iter().any(|taint| taint.effect == "NoExecute")
            }),
            decisions: RefCell::default(),
            renewed: Vec::new(),
            known,
            nodes_by_free_capacity: RefCell::default(),
            occupied,
            read: RefCell::default(),
            rooms: RefCell::default(),
            eligibility: RefCell::default(),
            history: RefCell::default(),
            nodes,
        };
        Self::as_first(snapshot, Rc::new(first))
    }

    /// The placement that nothing has changed yet.
    pub(super) fn as_first(snapshot: &'a Snapshot, first: Rc<First<'a>>) -> Self {
        let release = Version::of(snapshot);
        Self {
            snapshot,
            first,
            changed: BTreeMap::new(),
            differing: NodeSet::default(),
            version: 0,
            newer_in: HashMap::default(),
            with_anti_affinity: NodeSet::default(),
            comparisons: release.has(TOLERATIONS_COMPARE),
            release,
        }
    }

    /// What it is a placement of.
    pub fn snapshot(&self) -> &'a Snapshot {
        self.snapshot
    }

    /// How many nodes there are.
    pub fn size(&self) -> usize {
        self.first.nodes.len()
    }

    /// The ids of all nodes.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        NodeId::all(self.size())
    }

    /// A node, by its id.
    pub fn node(&self, node: NodeId) -> &NodeState<'a> {
        self.change_of(node).unwrap_or(&self.first.nodes[node])
    }

    /// A node, if it differs from how it was first.
    pub(super) fn change_of(&self, node: NodeId) -> Option<&NodeState<'a>> {
        // Most do not.
        let changed = self.differing.contains(node).then(|| self.changed.get(&node));
        changed.flatten().map(|changed| &**changed)
    }

    /// The nodes, in the snapshot's order (by name).
    pub fn nodes(&self) -> impl Iterator<Item = &NodeState<'a>> {
        self.ids().map(|node| self.node(node))
    }

    /// Nodes that are Ready.
    pub fn ready(&self) -> &NodeSet {
        &self.first.ready
    }

    /// Whether the kubelets of all nodes answer.
    pub fn all_answer(&self) -> bool {
        self.first.silent.is_empty()
    }

    /// Whether a node, by its name, is there and its kubelet does not answer.
    pub fn is_silent(&self, node: &str) -> bool {
        self.first.silent.contains(node)
    }

    /// Nodes that were cordoned when they were read.
    pub fn cordoned_before(&self) -> &NodeSet {
        &self.first.cordoned
    }

    /// Nodes with a `NoExecute` taint.
    pub fn evicting(&self) -> &NodeSet {
        &self.first.evicting
    }

    /// Nodes that are being deleted.
    pub fn deleted(&self) -> &NodeSet {
        &self.first.deleted
    }

    /// Nodes on which a CSI driver is registered.
    pub fn with_driver(&self, driver: &str) -> NodeSet {
        let drivers = self.first.drivers.get_or_init(|| {
            let mut drivers: HashMap<String, NodeSet> = HashMap::default();
            for node in self.snapshot.csi_nodes.seen() {
                let Some(index) = self.index(&node.metadata.name) else { continue };
                for driver in &node.spec.drivers {
                    drivers.entry(driver.name.clone()).or_default().insert(index);
                }
            }
            drivers
        });
        drivers.get(driver).cloned().unwrap_or_default()
    }

    /// The nodes by the value of a label; those without it are left out.
    pub fn domains(&self, key: &str) -> Rc<HashMap<String, NodeSet>> {
        let mut known = self.first.domains.borrow_mut();
        let domains = known.entry(key.to_owned()).or_insert_with(|| {
            let mut domains: HashMap<String, NodeSet> = HashMap::default();
            for (index, node) in self.ids().zip(&self.first.nodes) {
                if let Some(value) = node.node.metadata.labels.text(key) {
                    domains.entry(value.to_owned()).or_default().insert(index);
                }
            }
            Rc::new(domains)
        });
        domains.clone()
    }

    /// The number of each node's domain.
    pub(super) fn numbered(&self, key: &str) -> Rc<scores::Domains> {
        let mut known = self.first.numbered.borrow_mut();
        let numbered = known.entry(key.to_owned()).or_insert_with(|| {
            let domains = self.domains(key);
            let mut of = vec![None; self.size()];
            for (number, nodes) in (0..).zip(domains.values()) {
                nodes.iter().for_each(|node| of[node] = Some(number));
            }
            let each_its_own = domains.len() == self.size();
            Rc::new(scores::Domains { of, count: domains.len(), each_its_own })
        });
        numbered.clone()
    }

    /// The nodes that have one of these labels, each a key and a value.
    pub(super) fn in_domains<'l>(
        &self,
        labels: impl Iterator<Item = (&'l str, &'l str)>,
    ) -> NodeSet {
        let mut nodes = NodeSet::default();
        for (key, value) in labels {
            if let Some(domain) = self.domains(key).get(value) {
                nodes.add(domain);
            }
        }
        nodes
    }

    /// The pods of a namespace that have a node and that one of the selectors matches, with the
    /// index of the node.
    pub(super) fn pods_in(
        &self,
        namespace: &str,
        selectors: &[&LabelSelector],
    ) -> Vec<(NodeId, Occupant<'a>)> {
        let mut indexes: Vec<usize> = Vec::new();
        if let Some(read) = self.read_in(namespace) {
            let matching = selectors.iter().flat_map(|selector| read.by_label.matching(selector));
            indexes.extend(matching.map(|place| read.first + place));
        }
        indexes.sort_unstable();
        indexes.dedup();
        let pods = indexes.into_iter().map(|index| self.snapshot.pods.at(index.into()));
        let first = pods.filter(|pod| !pod.finished()).filter_map(|pod| {
            let node = self.index(pod.node()?).filter(|node| self.unmoved(*node, pod))?;
            Some((node, Occupant::of(pod)))
        });
        let like =
            |pod: &Occupant<'_>| selectors.iter().any(|selector| matches(selector, pod.labels));
        first.chain(self.newer_in(namespace).into_iter().filter(|(_, pod)| like(pod))).collect()
    }

    /// The node of each pod of a namespace that stays on one and that the selector matches.
    pub(super) fn nodes_of(&self, namespace: &str, selector: &LabelSelector) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        if let Some(read) = self.read_in(namespace) {
            for place in read.by_label.matching(selector) {
                let Some(node) = read.nodes[place].map(|node| NodeId::from(node as usize)) else {
                    continue;
                };
                let changed = self.change_of(node);
                if changed.is_none_or(|state| {
                    state.has(self.snapshot.pods.at((read.first + place).into()))
                }) {
                    nodes.push(node);
                }
            }
        }
        let newer = self.newer_in(namespace).into_iter();
        let newer = newer.filter(|(_, pod)| !pod.terminating && matches(selector, pod.labels));
        nodes.extend(newer.map(|(node, _)| node));
        nodes
    }

    /// What a pod with these requests gets on each node, as it was first, for the room there.
    pub(super) fn rooms(&self, requests: [i64; 2]) -> Rc<Vec<i16>> {
        let first = &self.first;
        let mut known = first.rooms.borrow_mut();
        if known.len() >= KEPT {
            known.clear();
        }
        let ask = || first.nodes.iter().map(|node| scores::room(node, requests)).collect();
        let (seen, rooms) =
            known.entry(requests).or_insert_with(|| (first.renewed.len(), Rc::new(ask())));
        for node in first.renewed_since(*seen).iter() {
            Rc::make_mut(rooms)[node] = scores::room(&first.nodes[node], requests);
        }
        *seen = first.renewed.len();
        rooms.clone()
    }

    /// The pods of a namespace that came later than the first ones, or have changed, with the index
    /// of the node.
    fn newer_in(&self, namespace: &str) -> Vec<(NodeId, Occupant<'a>)> {
        let nodes = match self.first.occupied {
            true => self.newer_in.get(namespace).cloned().unwrap_or_default(),
            false => self.changed.keys().copied().collect(),
        };
        let mut pods = Vec::new();
        for node in nodes.iter() {
            let state = self.node(node);
            let newer = self.added(state).chain(state.newer.iter().map(|(occupant, _)| *occupant));
            pods.extend(newer.filter(|pod| pod.namespace == namespace).map(|pod| (node, pod)));
        }
        pods
    }

    /// Those of them that have required anti-affinity.
    pub(super) fn newer_with_anti_affinity(
        &self,
    ) -> impl Iterator<Item = (&NodeState<'a>, Occupant<'a>)> {
        self.with_anti_affinity.iter().flat_map(|node| {
            let state = self.node(node);
            let added = self.added(state).filter(|pod| !anti_affinity(pod.spec).is_empty());
            added
                .chain(state.newer_with_anti_affinity.iter().copied())
                .map(move |occupant| (state, occupant))
        })
    }

    /// The pods that were read, where none was on a node at first: all came later.
    fn added(&self, state: &NodeState<'a>) -> impl Iterator<Item = Occupant<'a>> {
        let read = if self.first.occupied { &[][..] } else { &state.read };
        read.iter().map(|(pod, _)| Occupant::of(pod))
    }

    /// Whether a pod that was read is still on its node, as it was.
    pub(super) fn unmoved(&self, node: NodeId, pod: &Pod) -> bool {
        self.change_of(node).is_none_or(|state| state.has(pod))
    }

    /// The pods that were read of a namespace; `None` where none was on a node at first.
    fn read_in(&self, namespace: &str) -> Option<RefMut<'_, ReadPods>> {
        let read = || {
            let pods = self.snapshot.pods.seen_in(namespace);
            ReadPods {
                first: self.snapshot.pods.range(namespace).start,
                by_label: ByLabel::new(pods.iter().map(|pod| &*pod.metadata.labels)),
                nodes: pods.iter().map(|pod| self.first.home(pod)).collect(),
            }
        };
        let known = || {
            RefMut::map(self.first.read.borrow_mut(), |all| {
                all.entry(namespace.to_owned()).or_insert_with(read)
            })
        };
        self.first.occupied.then(known)
    }

    /// The index of a node in [`Placement::nodes`].
    pub fn index(&self, node: &str) -> Option<NodeId> {
        self.first.by_name.get(node).copied()
    }

    /// Whether all nodes are known.
    ///
    /// # Errors
    /// What was not read.
    pub fn nodes_known(&self) -> Result<(), NotRead> {
        self.snapshot.nodes.all().map(|_| ())
    }

    /// Whether all pods are known.
    ///
    /// # Errors
    /// What was not read.
    pub fn pods_known(&self) -> Result<(), NotRead> {
        self.snapshot.pods.all().map(|_| ())
    }

    pub(super) fn namespace_known(&self, namespace: &str) -> Result<(), NotRead> {
        self.snapshot.pods.in_namespace(namespace).map(|_| ())
    }

    pub(super) fn change<T>(
        &mut self,
        node: NodeId,
        change: impl FnOnce(&mut NodeState<'a>) -> T,
    ) -> Option<T> {
        let first = self.first.nodes.get(usize::from(node))?;
        let state = self.changed.entry(node).or_insert_with(|| Rc::new(first.clone()));
        self.differing.insert(node);
        let state = Rc::make_mut(state);
        let result = change(state);
        state.weigh();
        // A change adds at most one pod, at the end.
        if let Some((pod, _)) = state.newer.last() {
            self.newer_in.entry(pod.namespace).or_default().insert(node);
        }
        match state.newer_with_anti_affinity.is_empty()
            && (self.first.occupied || !state.has_anti_affinity)
        {
            true => self.with_anti_affinity.remove(node),
            false => self.with_anti_affinity.insert(node),
        }
        self.version = self.first.history.borrow_mut().note(node, self.version);
        Some(result)
    }

    /// The nodes that changed since this placement had a version; `None` where that is not known, or
    /// it never had it.
    pub(super) fn changed_since(&self, version: usize) -> Option<NodeSet> {
        self.first.history.borrow().between(version, self.version)
    }

    /// Puts a pod on a node.
    pub fn bind(&mut self, node: NodeId, occupant: Occupant<'a>) {
        self.change(node, |state| state.add(occupant));
    }

    /// Puts a pod on a node without parsing its requests again.
    pub fn bind_with(&mut self, node: NodeId, occupant: Occupant<'a>, load: &Load<'a>) {
        self.change(node, |state| state.add_with(occupant, load.requests.clone()));
    }

    /// Puts the pods of a namespace on the nodes that they were read on.
    pub fn bind_all_of(&mut self, namespace: &str) {
        let snapshot = self.snapshot;
        for pod in snapshot.pods.seen_in(namespace).iter().filter(|pod| !pod.finished()) {
            if let Some(node) = pod.node().and_then(|node| self.index(node)) {
                let claims = Rc::new(Claims::new(&pod.spec, Some(&pod.status)));
                self.change(node, |state| state.add_pod(pod, claims));
            }
        }
    }

    /// Takes a pod off a node, as when its object is gone; `None` if it was not there.
    pub fn remove(&mut self, node: NodeId, namespace: &str, name: &str) -> Option<Occupant<'a>> {
        self.change(node, |state| state.remove(namespace, name)).flatten()
    }

    /// Marks a pod as terminating, as when its eviction was accepted; false if it was not there.
    pub fn terminate(&mut self, node: NodeId, namespace: &str, name: &str) -> bool {
        self.change(node, |state| state.set_terminating(namespace, name)).unwrap_or(false)
    }

    /// Cordons a node.
    pub fn cordon(&mut self, node: NodeId) {
        self.change(node, NodeState::cordon);
    }

    /// Uncordons a node.
    pub fn uncordon(&mut self, node: NodeId) {
        self.change(node, NodeState::uncordon);
    }
}
