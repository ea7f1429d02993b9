//! The assignment of pods to nodes, which a simulation clones and modifies.
//!
//! All clones share the initial state and its lazily built indexes. Each clone stores only the
//! nodes that it changed, copy-on-write. Its change log tells caches which nodes differ from
//! an earlier version.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, OnceLock};

use foldhash::{HashMap, HashSet};

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{LabelSelector, Node, NodeCondition, Pod};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::cache::Cache;
use crate::kubernetes::label_index::LabelIndex;
use crate::kubernetes::node_defects;
use crate::kubernetes::node_lifecycle::NodeHealth;
use crate::kubernetes::versions::{KubernetesVersion, NUMERIC_TOLERATIONS};
use crate::kubernetes::{health, taints};

use super::inter_pod_affinity::AntiAffinityIndex;
use super::load::{Load, NodesByFreeCapacity};
use super::newer_pods::NewerPods;
use super::node_constraints::NodeConstraints;
use super::node_state::{NodeState, Occupant, UsageCache};
use super::topology_spread::EligibilityCache;
use super::{Decisions, MAX_CACHE_ENTRIES, NodeSet, Requests, scores};

/// The initial node states and the indexes derived from them, shared by all clones of a placement.
#[derive(Clone, Debug)]
pub(super) struct InitialState<'a> {
    pub(super) nodes: Vec<NodeState<'a>>,
    /// Node IDs by name.
    pub(super) by_name: HashMap<&'a str, NodeId>,
    /// Identity token, compared by pointer to check that a cached result belongs to this state.
    pub(super) origin: Arc<()>,
    pub(super) anti_affinity: AntiAffinityIndex<'a>,
    /// For each label key, the nodes with each value.
    pub(super) domains: Cache<HashMap<String, Arc<HashMap<String, NodeSet>>>>,
    /// For each label key, the domain number of each node.
    pub(super) domain_numbers: Cache<HashMap<String, Arc<scores::DomainNumbers>>>,
    /// Nodes that are Ready.
    pub(super) ready: NodeSet,
    /// Nodes whose Ready condition is present and not true. A manifest may omit it.
    down: NodeSet,
    /// Names of nodes whose kubelet is unreachable.
    unreachable: HashSet<&'a str>,
    /// Nodes that are cordoned in the snapshot.
    pub(super) cordoned: NodeSet,
    /// Nodes with a `NoExecute` taint that is not about their health.
    pub(super) no_execute: NodeSet,
    /// Nodes that are cordoned, NotReady or under pressure in the snapshot.
    closed: NodeSet,
    /// Nodes that are being deleted.
    pub(super) deleted: NodeSet,
    /// Nodes with a `PreferNoSchedule` taint.
    pub(super) prefer_no_schedule: NodeSet,
    /// For each CSI driver, the nodes on which it is registered.
    pub(super) drivers: OnceLock<HashMap<String, NodeSet>>,
    nodes_by_image: OnceLock<HashMap<String, NodeSet>>,
    pub(super) defective_nodes: OnceLock<BTreeMap<&'static str, NodeSet>>,
    pub(super) decisions: Cache<DecisionCache>,
    pub(super) changed_decisions: Cache<ChangedDecisionCache>,
    /// The nodes changed by each call to [`Placement::advance_to`]. Its length is the generation.
    pub(super) generations: Vec<NodeSet>,
    pub(super) usage_cache: UsageCache<'a>,
    pub(super) nodes_by_free_capacity: Cache<NodesByFreeCapacity>,
    /// Whether the nodes start with the snapshot's pods, rather than empty.
    pub(super) occupied: bool,
    pub(super) read: Cache<HashMap<String, Arc<NamespacePods>>>,
    /// Each node's resource score by pod requests, with the generation at which it was computed.
    resource_scores: Cache<ResourceScoreCache>,
    pub(super) eligibility: Cache<EligibilityCache>,
    /// The last version that any clone of the placement was given.
    last_version: Arc<AtomicUsize>,
}

/// Node-local filter results by pod requirements, with the generation at which they were computed.
type DecisionCache = HashMap<(NodeConstraints, Requests), (usize, Arc<Decisions>)>;

/// Node-local filter results by pod requirements and version of the placement.
type ChangedDecisionCache = HashMap<((NodeConstraints, Requests), usize), Decisions>;

type ResourceScoreCache = HashMap<[i64; 2], (usize, Arc<Vec<i16>>)>;

/// Index of one namespace's pods in the snapshot.
#[derive(Clone, Debug)]
pub(super) struct NamespacePods {
    /// Snapshot index of the namespace's first pod.
    pub(super) first: usize,
    by_label: LabelIndex,
    /// Each pod's node, or `None` if it is unscheduled, finished or terminating.
    pub(super) nodes: Vec<Option<u32>>,
}

impl InitialState<'_> {
    /// Returns a pod's node index, unless the pod is unscheduled, finished or terminating.
    pub(super) fn node_of_pod(&self, pod: &Pod) -> Option<u32> {
        let node = *self.by_name.get(pod.node()?)?;
        u32::try_from(usize::from(node))
            .ok()
            .filter(|_| !pod.is_finished() && !pod.metadata.is_terminating())
    }

    /// Returns the nodes that changed since generation `seen`.
    pub(super) fn changed_since_generation(&self, seen: usize) -> NodeSet {
        let mut nodes = NodeSet::default();
        self.generations[seen..].iter().for_each(|changed| nodes.union_with(changed));
        nodes
    }
}

/// An assignment of pods to nodes. Cloning is cheap, because unchanged nodes are shared.
#[derive(Clone, Debug)]
pub struct Placement<'a> {
    pub(super) snapshot: &'a Snapshot,
    pub(super) initial: Arc<InitialState<'a>>,
    /// Nodes that differ from the initial state.
    changed: HashMap<NodeId, Arc<NodeState<'a>>>,
    /// The keys of `changed`, as a bitset.
    pub(super) changed_ids: NodeSet,
    /// Version of the last change. Placements with the same origin and version are equal.
    pub(super) version: usize,
    /// The version and the node of each change, oldest first.
    changes: Vec<(usize, NodeId)>,
    pub(super) newer: NewerPods<'a>,
    /// The nodes whose object was deleted in the simulation.
    pub(super) removed: NodeSet,
    /// Whether the scheduler may support numeric tolerations.
    pub(super) numeric_tolerations: bool,
    /// The Kubernetes version whose scheduler is modeled.
    pub(super) release: KubernetesVersion,
}

/// Placeholder for the nodes that no pod names, used when Nodes were not read.
static PLACEHOLDER_NODE: LazyLock<Node> = LazyLock::new(|| {
    let mut node = Node::default();
    "another node".clone_into(&mut node.metadata.name);
    node.status.conditions = vec![NodeCondition::ready()].into();
    node
});

impl<'a> Placement<'a> {
    /// Builds the placement of a snapshot's nodes and their unfinished pods.
    pub fn new(snapshot: &'a Snapshot) -> Self {
        Self::from_snapshot(snapshot, true)
    }

    /// Builds a placement of a snapshot's nodes without any pods.
    pub(crate) fn without_pods(snapshot: &'a Snapshot) -> Self {
        Self::from_snapshot(snapshot, false)
    }

    pub(super) fn from_snapshot(snapshot: &'a Snapshot, occupied: bool) -> Self {
        let mut usage_cache = UsageCache::default();
        let mut nodes = Vec::with_capacity(snapshot.nodes.loaded().len());
        for node in snapshot.nodes.loaded() {
            nodes.push(match occupied {
                true => usage_cache.node_state_with_pods(snapshot, node),
                false => usage_cache.empty_node_state(node),
            });
        }
        if snapshot.nodes.all().is_err() && !nodes.is_empty() {
            nodes.push(usage_cache.empty_node_state(&PLACEHOLDER_NODE));
        }
        let nodes_where = |predicate: &dyn Fn(&NodeState<'_>) -> bool| {
            NodeId::all(nodes.len()).filter(|node| predicate(&nodes[*node])).collect()
        };
        let initial = InitialState {
            by_name: nodes.iter().map(NodeState::name).zip(NodeId::all(nodes.len())).collect(),
            origin: Arc::default(),
            anti_affinity: AntiAffinityIndex::new(&nodes),
            domains: Cache::default(),
            domain_numbers: Cache::default(),
            drivers: OnceLock::new(),
            nodes_by_image: OnceLock::new(),
            defective_nodes: OnceLock::new(),
            ready: nodes_where(&|node| node.node.is_ready()),
            closed: nodes_where(&|node| {
                node.node.spec.unschedulable || health::needs_repair(node.node)
            }),
            down: nodes_where(&|node| health::is_down(node.node)),
            unreachable: nodes
                .iter()
                .filter(|node| !node.node.is_reachable())
                .map(NodeState::name)
                .collect(),
            cordoned: nodes_where(&|node| node.node.spec.unschedulable),
            deleted: nodes_where(&|node| node.node.metadata.is_terminating()),
            prefer_no_schedule: nodes_where(&|node| {
                node.node.spec.taints.iter().any(|taint| taint.effect == "PreferNoSchedule")
            }),
            no_execute: nodes_where(&|node| {
                node.node.spec.taints.iter().any(taints::evicts_from_working_node)
            }),
            decisions: Cache::default(),
            changed_decisions: Cache::default(),
            generations: Vec::new(),
            usage_cache,
            nodes_by_free_capacity: Cache::default(),
            occupied,
            read: Cache::default(),
            resource_scores: Cache::default(),
            eligibility: Cache::default(),
            last_version: Arc::default(),
            nodes,
        };
        Self::from_initial_state(snapshot, Arc::new(initial))
    }

    /// Creates an unmodified placement from an initial state.
    pub(super) fn from_initial_state(
        snapshot: &'a Snapshot,
        initial: Arc<InitialState<'a>>,
    ) -> Self {
        let release = KubernetesVersion::from_snapshot(snapshot);
        Self {
            snapshot,
            initial,
            changed: HashMap::default(),
            changed_ids: NodeSet::default(),
            version: 0,
            changes: Vec::new(),
            newer: NewerPods::default(),
            removed: NodeSet::default(),
            numeric_tolerations: release.enables(NUMERIC_TOLERATIONS),
            release,
        }
    }

    /// Returns the snapshot that the placement is based on.
    pub fn snapshot(&self) -> &'a Snapshot {
        self.snapshot
    }

    /// Returns the number of nodes.
    pub(crate) fn node_count(&self) -> usize {
        self.initial.nodes.len()
    }

    /// Returns the IDs of all nodes.
    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        NodeId::all(self.node_count())
    }

    /// Returns a node's current state.
    #[inline]
    pub fn node(&self, node: NodeId) -> &NodeState<'a> {
        self.changed_state(node).unwrap_or(&self.initial.nodes[node])
    }

    /// Returns a node's state if it differs from the initial one.
    #[inline]
    pub(super) fn changed_state(&self, node: NodeId) -> Option<&NodeState<'a>> {
        // Most nodes are unchanged, so check the bitset before the map.
        let changed = self.changed_ids.contains(node).then(|| self.changed.get(&node));
        changed.flatten().map(|changed| &**changed)
    }

    /// Returns the nodes in snapshot order, which is by name.
    pub fn nodes(&self) -> impl Iterator<Item = &NodeState<'a>> {
        self.ids().map(|node| self.node(node))
    }

    /// Returns the nodes that are Ready.
    pub(crate) fn ready_nodes(&self) -> &NodeSet {
        &self.initial.ready
    }

    /// Returns whether every node's kubelet is reachable.
    pub(crate) fn all_reachable(&self) -> bool {
        self.initial.unreachable.is_empty()
    }

    /// Returns the nodes whose kubelet is unreachable.
    pub(crate) fn unreachable_nodes(&self) -> NodeSet {
        self.initial.unreachable.iter().filter_map(|name| self.node_id(name)).collect()
    }

    /// Returns whether the named node exists and its kubelet is unreachable.
    pub(crate) fn is_unreachable(&self, node: &str) -> bool {
        self.initial.unreachable.contains(node)
    }

    /// Returns the nodes that are NotReady.
    pub(crate) fn down_nodes(&self) -> &NodeSet {
        &self.initial.down
    }

    /// Returns the nodes that are cordoned, NotReady or under pressure in the snapshot.
    pub(super) fn initially_closed(&self) -> &NodeSet {
        &self.initial.closed
    }

    /// Returns the nodes that are cordoned in the snapshot.
    pub(crate) fn initially_cordoned(&self) -> &NodeSet {
        &self.initial.cordoned
    }

    /// Returns the nodes with a `NoExecute` taint that is not about their health.
    pub(crate) fn no_execute_nodes(&self) -> &NodeSet {
        &self.initial.no_execute
    }

    /// Returns the nodes that are being deleted.
    pub(crate) fn deleting_nodes(&self) -> &NodeSet {
        &self.initial.deleted
    }

    /// Returns the nodes on which a CSI driver is registered.
    pub(crate) fn nodes_with_driver(&self, driver: &str) -> NodeSet {
        let drivers = self.initial.drivers.get_or_init(|| {
            let mut drivers: HashMap<String, NodeSet> = HashMap::default();
            for node in self.snapshot.csi_nodes.loaded() {
                let Some(index) = self.node_id(&node.metadata.name) else { continue };
                for driver in &node.spec.drivers {
                    drivers.entry(driver.name.clone()).or_default().insert(index);
                }
            }
            drivers
        });
        drivers.get(driver).cloned().unwrap_or_default()
    }

    /// Groups nodes by the value of a label, omitting those without it.
    pub fn domains(&self, key: &str) -> Arc<HashMap<String, NodeSet>> {
        self.initial.domains.get_or_insert(key, || {
            let mut domains: HashMap<String, NodeSet> = HashMap::default();
            for (index, node) in self.ids().zip(&self.initial.nodes) {
                if let Some(value) = node.node.metadata.labels.get_str(key) {
                    domains.entry(value.to_owned()).or_default().insert(index);
                }
            }
            Arc::new(domains)
        })
    }

    /// Returns the nodes on which a Ready pod of the snapshot has each image.
    pub(crate) fn nodes_by_image(&self) -> &HashMap<String, NodeSet> {
        self.initial.nodes_by_image.get_or_init(|| {
            let mut nodes: HashMap<&str, NodeSet> = HashMap::default();
            for pod in self.snapshot().pods.loaded().iter().filter(|pod| pod.is_ready()) {
                let Some(node) = pod.node().and_then(|name| self.node_id(name)) else { continue };
                let images = pod.spec.all_containers().map(|container| container.image.as_str());
                for image in images.filter(|image| !image.is_empty()) {
                    nodes.entry(image).or_default().insert(node);
                }
            }
            nodes.into_iter().map(|(image, nodes)| (image.to_owned(), nodes)).collect()
        })
    }

    /// Returns the Ready nodes that run no new pod, by the description of their defect.
    pub(crate) fn defective_nodes(&self) -> &BTreeMap<&'static str, NodeSet> {
        self.initial.defective_nodes.get_or_init(|| {
            let mut nodes: BTreeMap<_, NodeSet> = BTreeMap::new();
            for (name, defect) in node_defects::all(self.snapshot) {
                if let Some(id) = self.node_id(name) {
                    nodes.entry(defect.describe()).or_default().insert(id);
                }
            }
            nodes
        })
    }

    /// Returns each node's domain number for a topology key.
    pub(super) fn domain_numbers(&self, key: &str) -> Arc<scores::DomainNumbers> {
        self.initial.domain_numbers.get_or_insert(key, || {
            let domains = self.domains(key);
            let mut by_node = vec![None; self.node_count()];
            for (number, nodes) in (0..).zip(domains.values()) {
                nodes.iter().for_each(|node| by_node[node] = Some(number));
            }
            let one_per_node = domains.len() == self.node_count();
            Arc::new(scores::DomainNumbers { by_node, count: domains.len(), one_per_node })
        })
    }

    /// Returns the nodes that have any of these label key and value pairs.
    pub(super) fn nodes_in_domains<'l>(
        &self,
        labels: impl Iterator<Item = (&'l str, &'l str)>,
    ) -> NodeSet {
        let mut nodes = NodeSet::default();
        for (key, value) in labels {
            if let Some(domain) = self.domains(key).get(value) {
                nodes.union_with(domain);
            }
        }
        nodes
    }

    /// Returns the scheduled pods in a namespace that match any of the selectors, with their nodes.
    pub(super) fn pods_in(
        &self,
        namespace: &str,
        selectors: &[&LabelSelector],
    ) -> Vec<(NodeId, Occupant<'a>)> {
        let mut pods = Vec::new();
        if let Some(indexed) = self.namespace_pods(namespace) {
            let mut offsets = Vec::new();
            selectors.iter().for_each(|it| offsets.append(&mut indexed.by_label.matching(it)));
            offsets.sort_unstable();
            offsets.dedup();
            for offset in offsets {
                let pod = self.snapshot.pods.at((indexed.first + offset).into());
                // The index has no node for a terminating pod.
                let node = indexed.nodes[offset].map(|node| NodeId::from(node as usize));
                let node =
                    node.or_else(|| self.node_id(pod.node().filter(|_| !pod.is_finished())?));
                let node = node.filter(|node| self.is_unmodified(*node, pod));
                pods.extend(node.map(|node| (node, Occupant::from_pod(pod))));
            }
        }
        pods.append(&mut self.newer.matching(namespace, selectors));
        pods
    }

    /// Returns the node of each matching pod in a namespace, excluding finished and terminating
    /// pods.
    pub(super) fn nodes_of_matching_pods(
        &self,
        namespace: &str,
        selector: &LabelSelector,
    ) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        if let Some(indexed) = self.namespace_pods(namespace) {
            for offset in indexed.by_label.matching(selector) {
                let Some(node) = indexed.nodes[offset].map(|node| NodeId::from(node as usize))
                else {
                    continue;
                };
                let changed = self.changed_state(node);
                if changed.is_none_or(|state| {
                    state.has_unmodified(self.snapshot.pods.at((indexed.first + offset).into()))
                }) {
                    nodes.push(node);
                }
            }
        }
        let newer = self.newer.matching(namespace, &[selector]).into_iter();
        nodes.extend(newer.filter(|(_, pod)| !pod.terminating).map(|(node, _)| node));
        nodes
    }

    /// Returns each node's resource score in the initial state, for a pod with these requests.
    pub(super) fn resource_scores(&self, requests: [i64; 2]) -> Arc<Vec<i16>> {
        let initial = &self.initial;
        let mut cache = initial.resource_scores.lock();
        if cache.len() >= MAX_CACHE_ENTRIES {
            cache.clear();
        }
        let compute =
            || initial.nodes.iter().map(|node| scores::resource_score(node, requests)).collect();
        let (seen, resource_scores) = cache
            .entry(requests)
            .or_insert_with(|| (initial.generations.len(), Arc::new(compute())));
        for node in initial.changed_since_generation(*seen).iter() {
            Arc::make_mut(resource_scores)[node] =
                scores::resource_score(&initial.nodes[node], requests);
        }
        *seen = initial.generations.len();
        resource_scores.clone()
    }

    /// Returns whether a snapshot pod is still on its node, unmodified.
    pub(super) fn is_unmodified(&self, node: NodeId, pod: &Pod) -> bool {
        self.changed_state(node).is_none_or(|state| state.has_unmodified(pod))
    }

    /// Returns the index of a namespace's snapshot pods, or `None` if the placement started empty.
    fn namespace_pods(&self, namespace: &str) -> Option<Arc<NamespacePods>> {
        let index = || Arc::new(self.index_namespace(namespace));
        self.initial.occupied.then(|| self.initial.read.get_or_insert(namespace, index))
    }

    /// Builds the index of a namespace's snapshot pods.
    fn index_namespace(&self, namespace: &str) -> NamespacePods {
        let pods = self.snapshot.pods.loaded_in_namespace(namespace);
        NamespacePods {
            first: self.snapshot.pods.namespace_range(namespace).start,
            by_label: LabelIndex::new(pods.iter().map(|pod| &*pod.metadata.labels)),
            nodes: pods.iter().map(|pod| self.initial.node_of_pod(pod)).collect(),
        }
    }

    /// Returns a node's index in [`Placement::nodes`].
    pub fn node_id(&self, node: &str) -> Option<NodeId> {
        self.initial.by_name.get(node).copied()
    }

    /// Checks that all nodes were read.
    ///
    /// # Errors
    /// Returns the reason if they were not.
    pub(crate) fn check_nodes_read(&self) -> Result<(), NotRead> {
        self.snapshot.nodes.all().map(|_| ())
    }

    /// Checks that all pods were read.
    ///
    /// # Errors
    /// Returns the reason if they were not.
    pub(crate) fn check_pods_read(&self) -> Result<(), NotRead> {
        self.snapshot.pods.all().map(|_| ())
    }

    pub(super) fn check_namespace_read(&self, namespace: &str) -> Result<(), NotRead> {
        self.snapshot.pods.in_namespace(namespace).map(|_| ())
    }

    /// Modifies a copy of a node's state, then updates the indexes and the version.
    fn modify_node<T>(
        &mut self,
        node: NodeId,
        change: impl FnOnce(&mut NodeState<'a>) -> T,
    ) -> Option<T> {
        let initial = self.initial.nodes.get(usize::from(node))?;
        let state = self.changed.entry(node).or_insert_with(|| Arc::new(initial.clone()));
        self.changed_ids.insert(node);
        let state = Arc::make_mut(state);
        let result = change(state);
        state.update_score_inputs();
        self.version = self.initial.last_version.fetch_add(1, Ordering::Relaxed) + 1;
        self.changes.push((self.version, node));
        Some(result)
    }

    /// Returns the nodes that changed since `version`, or `None` if this placement never had that
    /// version.
    pub(super) fn changed_since(&self, version: usize) -> Option<NodeSet> {
        let start = match version {
            0 => return Some(self.changed_ids.clone()),
            _ => self.changes.binary_search_by_key(&version, |(version, _)| *version).ok()? + 1,
        };
        Some(self.changes[start..].iter().map(|(_, node)| *node).collect())
    }

    /// Binds a pod to a node.
    pub fn bind(&mut self, node: NodeId, occupant: Occupant<'a>) {
        if self.modify_node(node, |state| state.add(occupant)).is_some() {
            self.newer.insert(node, occupant);
        }
    }

    /// Binds a pod again, with the requests that it has in an `earlier` placement.
    pub(crate) fn bind_as_in(&mut self, earlier: &Self, node: NodeId, occupant: Occupant<'a>) {
        let known = earlier.node(node);
        let mut pods = known.occupants().zip(known.pod_usages());
        match pods.find(|(pod, _)| (pod.name, pod.namespace) == (occupant.name, occupant.namespace))
        {
            Some((_, usage)) => {
                self.bind_with_requests(node, occupant, &Load::of_one_pod(usage.requests.clone()))
            }
            None => self.bind(node, occupant),
        }
    }

    /// Returns a number that changes with every change of the placement or of a copy.
    pub(crate) fn version(&self) -> usize {
        self.version
    }

    /// Binds a pod to a node without parsing its requests again.
    pub(crate) fn bind_with_requests(
        &mut self,
        node: NodeId,
        occupant: Occupant<'a>,
        load: &Load<'a>,
    ) {
        let requests = load.requests.clone();
        if self.modify_node(node, |state| state.add_with_requests(occupant, requests)).is_some() {
            self.newer.insert(node, occupant);
        }
    }

    /// Removes a deleted pod from a node. Returns `None` if it was not there.
    pub fn remove(&mut self, node: NodeId, namespace: &str, name: &str) -> Option<Occupant<'a>> {
        let (removed, was_newer) = self.change_pod(node, |state| state.remove(namespace, name))?;
        if was_newer {
            self.newer.remove(node, &removed);
        }
        Some(removed)
    }

    /// Marks a pod as terminating, as after an accepted eviction. Returns false if it was not
    /// there.
    pub fn terminate(&mut self, node: NodeId, namespace: &str, name: &str) -> bool {
        let changed = self.change_pod(node, |state| state.set_terminating(namespace, name));
        let Some((pod, was_newer)) = changed else { return false };
        if was_newer {
            self.newer.remove(node, &pod);
        }
        self.newer.insert(node, pod);
        true
    }

    /// Changes a pod on a node. Returns it, and whether it had been bound or modified before.
    fn change_pod(
        &mut self,
        node: NodeId,
        change: impl FnOnce(&mut NodeState<'a>) -> Option<Occupant<'a>>,
    ) -> Option<(Occupant<'a>, bool)> {
        self.modify_node(node, |state| {
            let unmodified = state.snapshot_pods.len();
            Some((change(state)?, state.snapshot_pods.len() == unmodified))
        })?
    }

    pub(crate) fn set_health(&mut self, node: NodeId, health: NodeHealth) {
        self.modify_node(node, |state| state.health = health);
        match health {
            NodeHealth::Deleted => self.removed.insert(node),
            _ => self.removed.remove(node),
        }
    }

    /// Returns the nodes that differ from the initial state, in ascending order.
    pub(super) fn changed_nodes(&self) -> impl Iterator<Item = (NodeId, &NodeState<'a>)> {
        self.changed_ids.iter().map(|node| (node, self.node(node)))
    }

    pub fn cordon(&mut self, node: NodeId) {
        self.modify_node(node, NodeState::cordon);
    }

    pub fn uncordon(&mut self, node: NodeId) {
        self.modify_node(node, NodeState::uncordon);
    }
}
