//! Per-node scheduling state: a node, its pods and the resources they use.

use std::sync::{Arc, OnceLock};

use foldhash::HashMap;

use crate::cluster::objects::{
    Condition, ContainerStatus, Node, Pod, PodSpec, PodStatus, ResourceList, StringMap,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::cache::address_of;
use crate::kubernetes::host_ports::{self, BoundPort};
use crate::kubernetes::node_lifecycle::NodeHealth;

use super::inter_pod_affinity::required_anti_affinity;
use super::node_ports::HostPort;
use super::resources_fit::SchedulerAmounts;
use super::{node_ports, resources_fit, scores};

/// The filters' view of a pod on a node. Finished pods are never occupants.
#[derive(Clone, Copy, Debug)]
pub struct Occupant<'a> {
    pub namespace: &'a str,
    /// Pod name, or empty for a replacement that has no name yet.
    pub name: &'a str,
    pub labels: &'a StringMap,
    pub spec: &'a PodSpec,
    /// A terminating pod still counts for resources, ports and anti-affinity, but not for spread.
    pub terminating: bool,
}

impl<'a> Occupant<'a> {
    /// Creates the occupant for a pod in the snapshot.
    pub fn from_pod(pod: &'a Pod) -> Self {
        Self {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            labels: &pod.metadata.labels,
            spec: &pod.spec,
            terminating: pod.metadata.is_terminating(),
        }
    }
}

/// A pod to be scheduled, usually built from its owner's template.
#[derive(Clone, Copy, Debug)]
pub struct IncomingPod<'a> {
    pub namespace: &'a str,
    pub labels: &'a StringMap,
    pub spec: &'a PodSpec,
}

impl<'a> IncomingPod<'a> {
    /// Treats an existing pod as if it had to be scheduled.
    pub fn from_pod(pod: &'a Pod) -> Self {
        Self { namespace: &pod.metadata.namespace, labels: &pod.metadata.labels, spec: &pod.spec }
    }
}

/// The resources and host ports that a pod uses on its node, computed once per pod.
#[derive(Debug)]
pub(super) struct PodUsage<'a> {
    pub(super) requests: SchedulerAmounts<'a>,
    pub(super) ports: Vec<HostPort<'a>>,
    /// All ports that its processes bind, including the undeclared ones.
    bound_ports: OnceLock<Vec<BoundPort>>,
}

impl<'a> PodUsage<'a> {
    pub(super) fn new(spec: &'a PodSpec, status: Option<&'a PodStatus>) -> Self {
        Self {
            requests: resources_fit::pod_requests(spec, status),
            ports: node_ports::declared_ports(spec),
            bound_ports: OnceLock::new(),
        }
    }

    /// Returns the host ports that the pod with this spec binds, unless there are none.
    fn bound_ports(&self, spec: &PodSpec) -> Option<&[BoundPort]> {
        let ports = self.bound_ports.get_or_init(|| host_ports::bound_ports(spec));
        (!ports.is_empty()).then_some(ports)
    }
}

/// Cache key made of the addresses of the shared spec and status data that determine a pod's usage.
/// Pods with the same key use the same resources.
pub(super) type UsageKey = [usize; 4];

/// Cache of parsed pod usage and node allocatable, shared between identical objects.
#[derive(Clone, Debug, Default)]
pub(super) struct UsageCache<'a> {
    pub(super) pod_usage: HashMap<UsageKey, Arc<PodUsage<'a>>>,
    pub(super) allocatable: HashMap<usize, Arc<SchedulerAmounts<'a>>>,
}

impl<'a> UsageCache<'a> {
    pub(super) fn pod_usage(&mut self, pod: &'a Pod) -> Arc<PodUsage<'a>> {
        let status = &pod.status;
        let key = [
            address_of::<PodSpec>(&pod.spec),
            address_of::<Vec<ContainerStatus>>(&status.container_statuses),
            address_of::<Vec<ContainerStatus>>(&status.init_container_statuses),
            address_of::<Vec<Condition>>(&status.conditions),
        ];
        let usage = || Arc::new(PodUsage::new(&pod.spec, Some(status)));
        self.pod_usage.entry(key).or_insert_with(usage).clone()
    }

    pub(super) fn empty_node_state(&mut self, node: &'a Node) -> NodeState<'a> {
        let allocatable = &*node.status.allocatable;
        let entry = self.allocatable.entry(address_of::<ResourceList>(allocatable));
        NodeState::with_allocatable(
            node,
            entry
                .or_insert_with(|| Arc::new(resources_fit::parse_allocatable(allocatable)))
                .clone(),
        )
    }

    /// Builds the state of a node with its unfinished pods.
    pub(super) fn node_state_with_pods(
        &mut self,
        snapshot: &'a Snapshot,
        node: &'a Node,
    ) -> NodeState<'a> {
        let pods =
            || snapshot.pods.loaded_on_node(&node.metadata.name).filter(|pod| !pod.is_finished());
        let mut state = self.empty_node_state(node);
        Arc::make_mut(&mut state.snapshot_pods).reserve_exact(pods().count());
        pods().for_each(|pod| state.add_snapshot_pod(pod, self.pod_usage(pod)));
        state.update_score_inputs();
        state
    }
}

/// A node and the pods on it.
#[derive(Clone, Debug)]
pub struct NodeState<'a> {
    pub(super) node: &'a Node,
    pub(super) cordoned: bool,
    pub(super) health: NodeHealth,
    /// Pods that the snapshot has on this node, with their usage. Most copies only add pods, and share this list.
    pub(super) snapshot_pods: Arc<Vec<(&'a Pod, Arc<PodUsage<'a>>)>>,
    /// Pods that were bound or modified since.
    pub(super) newer: Vec<(Occupant<'a>, Arc<PodUsage<'a>>)>,
    pub(super) allocatable: Arc<SchedulerAmounts<'a>>,
    pub(super) requested: SchedulerAmounts<'a>,
    /// Requested and allocatable amounts of each scored resource.
    pub(super) scored: [(i64, i64); 2],
    /// Whether any snapshot pod on this node has, or had, required anti-affinity.
    pub(super) has_anti_affinity: bool,
}

impl<'a> NodeState<'a> {
    /// Creates the state of an empty node, cordoned if `spec.unschedulable` is set.
    pub fn new(node: &'a Node) -> Self {
        Self::with_allocatable(
            node,
            Arc::new(resources_fit::parse_allocatable(&node.status.allocatable)),
        )
    }

    pub(super) fn with_allocatable(node: &'a Node, allocatable: Arc<SchedulerAmounts<'a>>) -> Self {
        Self {
            node,
            cordoned: node.spec.unschedulable,
            health: NodeHealth::Unchanged,
            snapshot_pods: Arc::default(),
            newer: Vec::new(),
            allocatable,
            requested: SchedulerAmounts::new(),
            scored: Default::default(),
            has_anti_affinity: false,
        }
    }

    /// Recomputes the scoring inputs. Must be called after the node's pods change.
    pub(super) fn update_score_inputs(&mut self) {
        self.scored = scores::SCORED_RESOURCES.map(|resource| self.usage(resource));
    }

    pub fn node(&self) -> &'a Node {
        self.node
    }

    pub fn name(&self) -> &'a str {
        &self.node.metadata.name
    }

    /// Returns whether the node is cordoned, in the snapshot or by [`NodeState::cordon`].
    pub fn is_cordoned(&self) -> bool {
        self.cordoned
    }

    /// Returns whether the node has failed in the simulation.
    pub(crate) fn has_failed(&self) -> bool {
        self.health != NodeHealth::Unchanged
    }

    /// Returns the pods on the node.
    pub(crate) fn occupants(&self) -> impl Iterator<Item = Occupant<'a>> {
        let newer = self.newer.iter().map(|(occupant, _)| *occupant);
        self.snapshot_pods.iter().map(|(pod, _)| Occupant::from_pod(pod)).chain(newer)
    }

    /// Returns the number of pods on the node.
    pub(super) fn pod_count(&self) -> i128 {
        i128::try_from(self.snapshot_pods.len() + self.newer.len()).unwrap_or(i128::MAX)
    }

    /// Returns each pod that binds host ports, with those ports.
    pub(crate) fn bound_ports(&self) -> impl Iterator<Item = (Occupant<'a>, &[BoundPort])> {
        let old = self.snapshot_pods.iter().filter_map(|(pod, usage)| {
            let ports = usage.bound_ports(&pod.spec)?;
            Some((Occupant::from_pod(pod), ports))
        });
        old.chain(
            self.newer.iter().filter_map(|(pod, usage)| Some((*pod, usage.bound_ports(pod.spec)?))),
        )
    }

    /// Returns the usage of each pod on the node.
    pub(super) fn pod_usages(&self) -> impl Iterator<Item = &PodUsage<'a>> {
        let newer = self.newer.iter().map(|(_, usage)| &**usage);
        self.snapshot_pods.iter().map(|(_, usage)| &**usage).chain(newer)
    }

    /// Returns whether a snapshot pod is still on the node, unmodified.
    pub(super) fn has_unmodified(&self, pod: &Pod) -> bool {
        self.snapshot_pods.iter().any(|(other, _)| std::ptr::eq(*other, pod))
    }

    /// Returns whether a pod on the node uses a PVC. Terminating pods count.
    pub(crate) fn uses_claim(&self, namespace: &str, claim: &str) -> bool {
        let mut volumes = self
            .occupants()
            .filter(|occupant| occupant.namespace == namespace)
            .flat_map(|occupant| &occupant.spec.volumes);
        volumes.any(|volume| {
            volume.persistent_volume_claim.as_ref().is_some_and(|source| source.claim_name == claim)
        })
    }

    /// Returns the pods' total request for a resource, in millicores for `cpu` and whole units
    /// otherwise. Returns `None` if a quantity is invalid.
    pub fn requested(&self, resource: &str) -> Option<i128> {
        resources_fit::amount_of(&self.requested, resource)
    }

    /// Returns the requested and allocatable amounts of a resource, in the filters' units. Unknown
    /// amounts are 0.
    pub fn usage(&self, resource: &str) -> (i64, i64) {
        let amount = |amounts: &SchedulerAmounts<'_>| {
            resources_fit::amount_of(amounts, resource)
                .and_then(|amount| i64::try_from(amount).ok())
        };
        (amount(&self.requested).unwrap_or(0), amount(&self.allocatable).unwrap_or(0))
    }

    /// Adds a pod to the node.
    pub fn add(&mut self, occupant: Occupant<'a>) {
        self.add_with_requests(occupant, resources_fit::pod_requests(occupant.spec, None));
    }

    pub(super) fn add_with_requests(
        &mut self,
        occupant: Occupant<'a>,
        requests: SchedulerAmounts<'a>,
    ) {
        let usage = Arc::new(PodUsage {
            requests,
            ports: node_ports::declared_ports(occupant.spec),
            bound_ports: OnceLock::new(),
        });
        resources_fit::add_requests(&mut self.requested, &usage.requests);
        self.newer.push((occupant, usage));
    }

    /// Adds a snapshot pod with its precomputed usage.
    pub(super) fn add_snapshot_pod(&mut self, pod: &'a Pod, usage: Arc<PodUsage<'a>>) {
        resources_fit::add_requests(&mut self.requested, &usage.requests);
        self.has_anti_affinity |= !required_anti_affinity(&pod.spec).is_empty();
        Arc::make_mut(&mut self.snapshot_pods).push((pod, usage));
    }

    /// Adds pods from a later snapshot to the node's snapshot pods.
    pub(super) fn extend_snapshot_pods(&mut self, pods: Vec<&'a Pod>, cache: &mut UsageCache<'a>) {
        for pod in pods.into_iter().filter(|pod| !pod.is_finished()) {
            let usage = cache.pod_usage(pod);
            resources_fit::add_requests(&mut self.requested, &usage.requests);
            Arc::make_mut(&mut self.snapshot_pods).push((pod, usage));
        }
        self.update_score_inputs();
    }

    /// Removes a pod and returns it, or `None` if it was not on the node.
    pub fn remove(&mut self, namespace: &str, name: &str) -> Option<Occupant<'a>> {
        let (removed, usage) = self.take_occupant(namespace, name)?;
        if !resources_fit::subtract_requests(&mut self.requested, &usage.requests) {
            // An unknown or saturated total cannot be decremented, so recompute it.
            let mut requested = SchedulerAmounts::new();
            self.pod_usages()
                .for_each(|usage| resources_fit::add_requests(&mut requested, &usage.requests));
            self.requested = requested;
        }
        Some(removed)
    }

    pub(super) fn take_occupant(
        &mut self,
        namespace: &str,
        name: &str,
    ) -> Option<(Occupant<'a>, Arc<PodUsage<'a>>)> {
        let is_snapshot_pod =
            |(pod, _): &(&Pod, _)| pod.metadata.name == name && pod.metadata.namespace == namespace;
        if let Some(index) = self.snapshot_pods.iter().position(is_snapshot_pod) {
            let (pod, usage) = Arc::make_mut(&mut self.snapshot_pods).remove(index);
            return Some((Occupant::from_pod(pod), usage));
        }
        let is_target = |pod: &Occupant<'_>| pod.name == name && pod.namespace == namespace;
        let index = self.newer.iter().position(|(pod, _)| is_target(pod))?;
        Some(self.newer.remove(index))
    }

    /// Marks a pod as terminating and returns it, or `None` if it is not on the node.
    pub(crate) fn set_terminating(&mut self, namespace: &str, name: &str) -> Option<Occupant<'a>> {
        let (occupant, usage) = self.take_occupant(namespace, name)?;
        let occupant = Occupant { terminating: true, ..occupant };
        self.newer.push((occupant, usage));
        Some(occupant)
    }

    pub fn cordon(&mut self) {
        self.cordoned = true;
    }

    /// Uncordons the node, which also removes the cordon taint.
    pub fn uncordon(&mut self) {
        self.cordoned = false;
    }
}
