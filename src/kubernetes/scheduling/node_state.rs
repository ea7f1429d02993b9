//! A node with the pods on it, and what these take.

use std::rc::Rc;

use foldhash::HashMap;

use crate::cluster::objects::{
    Condition, ContainerStatus, Node, Pod, PodSpec, PodStatus, ResourceList, StringMap,
};
use crate::cluster::snapshot::Snapshot;

use super::inter_pod_affinity::anti_affinity;
use super::node_ports::HostPort;
use super::resources_fit::Amounts;
use super::{node_ports, resources_fit, scores};

/// A pod on a node, as the filters see it. Finished pods are none.
#[derive(Clone, Copy, Debug)]
pub struct Occupant<'a> {
    pub namespace: &'a str,
    /// Pod name; empty for a replacement that has none yet.
    pub name: &'a str,
    pub labels: &'a StringMap,
    /// What it asks for.
    pub spec: &'a PodSpec,
    /// A terminating pod holds room, ports and anti-affinity, but spread does not count it.
    pub terminating: bool,
}

impl<'a> Occupant<'a> {
    /// A pod as it was read.
    pub fn of(pod: &'a Pod) -> Self {
        Self {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            labels: &pod.metadata.labels,
            spec: &pod.spec,
            terminating: pod.metadata.terminating(),
        }
    }
}

/// A pod to be placed: its owner's template, without a node.
#[derive(Clone, Copy, Debug)]
pub struct Incoming<'a> {
    pub namespace: &'a str,
    pub labels: &'a StringMap,
    /// What it asks for.
    pub spec: &'a PodSpec,
}

impl<'a> Incoming<'a> {
    /// A pod that is there, as if it were to be placed.
    pub fn of(pod: &'a Pod) -> Self {
        Self { namespace: &pod.metadata.namespace, labels: &pod.metadata.labels, spec: &pod.spec }
    }
}

/// What a pod takes of its node; computed once per pod.
#[derive(Debug)]
pub(super) struct Claims<'a> {
    pub(super) requests: Amounts<'a>,
    pub(super) ports: Vec<HostPort<'a>>,
}

impl<'a> Claims<'a> {
    pub(super) fn new(spec: &'a PodSpec, status: Option<&'a PodStatus>) -> Self {
        Self {
            requests: resources_fit::pod_requests(spec, status),
            ports: node_ports::declared(spec),
        }
    }
}

/// Where in memory that is from which a pod's claims follow: pods that have it in common take the
/// same.
pub(super) type Ground = (*const PodSpec, [*const Vec<ContainerStatus>; 2], *const Vec<Condition>);

/// What pods take that ask for the same, computed once.
#[derive(Clone, Debug, Default)]
pub(super) struct Known<'a> {
    pub(super) claims: HashMap<Ground, Rc<Claims<'a>>>,
    pub(super) allocatable: HashMap<*const ResourceList, Rc<Amounts<'a>>>,
}

impl<'a> Known<'a> {
    pub(super) fn claims(&mut self, pod: &'a Pod) -> Rc<Claims<'a>> {
        let status = &pod.status;
        let statuses = [&status.container_statuses, &status.init_container_statuses];
        let ground = (
            &raw const *pod.spec,
            statuses.map(|statuses| &raw const **statuses),
            &raw const *status.conditions,
        );
        let claims = || Rc::new(Claims::new(&pod.spec, Some(status)));
        self.claims.entry(ground).or_insert_with(claims).clone()
    }

    pub(super) fn node(&mut self, node: &'a Node) -> NodeState<'a> {
        let allocatable = &*node.status.allocatable;
        let known = self.allocatable.entry(&raw const *allocatable);
        NodeState::with(
            node,
            known.or_insert_with(|| Rc::new(resources_fit::allocatable(allocatable))).clone(),
        )
    }

    /// A node with the pods that are bound to it and not finished.
    pub(super) fn occupied(&mut self, snapshot: &'a Snapshot, node: &'a Node) -> NodeState<'a> {
        let pods = || snapshot.pods.seen_on(&node.metadata.name).filter(|pod| !pod.finished());
        let mut state = self.node(node);
        state.read.reserve_exact(pods().count());
        pods().for_each(|pod| state.add_pod(pod, self.claims(pod)));
        state.weigh();
        state
    }
}

/// A node and the pods on it.
#[derive(Clone, Debug)]
pub struct NodeState<'a> {
    pub(super) node: &'a Node,
    pub(super) cordoned: bool,
    /// The pods that were on it when it was read, with what each takes there.
    pub(super) read: Vec<(&'a Pod, Rc<Claims<'a>>)>,
    /// Those that came later, or have changed.
    pub(super) newer: Vec<(Occupant<'a>, Rc<Claims<'a>>)>,
    pub(super) allocatable: Rc<Amounts<'a>>,
    pub(super) requested: Amounts<'a>,
    /// Of each resource that is scored: how much is requested, and how much there is.
    pub(super) scored: [(i64, i64); 2],
    /// Whether one of the pods that were read has, or had, required anti-affinity.
    pub(super) has_anti_affinity: bool,
    /// Those of the newer pods that have it.
    pub(super) newer_with_anti_affinity: Vec<Occupant<'a>>,
}

impl<'a> NodeState<'a> {
    /// A node without pods, cordoned if its object says so.
    pub fn new(node: &'a Node) -> Self {
        Self::with(node, Rc::new(resources_fit::allocatable(&node.status.allocatable)))
    }

    pub(super) fn with(node: &'a Node, allocatable: Rc<Amounts<'a>>) -> Self {
        Self {
            node,
            cordoned: node.spec.unschedulable,
            read: Vec::new(),
            newer: Vec::new(),
            allocatable,
            requested: Amounts::new(),
            scored: Default::default(),
            has_anti_affinity: false,
            newer_with_anti_affinity: Vec::new(),
        }
    }

    /// Notes what the scores are made of, once its pods have changed.
    pub(super) fn weigh(&mut self) {
        self.scored = scores::RESOURCES.map(|resource| self.usage(resource));
    }

    /// The node.
    pub fn node(&self) -> &'a Node {
        self.node
    }

    /// Its name.
    pub fn name(&self) -> &'a str {
        &self.node.metadata.name
    }

    /// Whether it is cordoned, by its object or by [`NodeState::cordon`].
    pub fn cordoned(&self) -> bool {
        self.cordoned
    }

    /// The pods on it.
    pub fn occupants(&self) -> impl Iterator<Item = Occupant<'a>> {
        let newer = self.newer.iter().map(|(occupant, _)| *occupant);
        self.read.iter().map(|(pod, _)| Occupant::of(pod)).chain(newer)
    }

    /// How many pods are on it.
    pub(super) fn count(&self) -> i128 {
        i128::try_from(self.read.len() + self.newer.len()).unwrap_or(i128::MAX)
    }

    /// What each of its pods takes.
    pub(super) fn claims(&self) -> impl Iterator<Item = &Claims<'a>> {
        let newer = self.newer.iter().map(|(_, claims)| &**claims);
        self.read.iter().map(|(_, claims)| &**claims).chain(newer)
    }

    /// Whether a pod is on it as it was read.
    pub(super) fn has(&self, pod: &Pod) -> bool {
        self.read.iter().any(|(there, _)| std::ptr::eq(*there, pod))
    }

    /// Whether a pod on it uses a claim; a terminating one still does.
    pub fn uses_claim(&self, namespace: &str, claim: &str) -> bool {
        let mut volumes = self
            .occupants()
            .filter(|occupant| occupant.namespace == namespace)
            .flat_map(|occupant| &occupant.spec.volumes);
        volumes.any(|volume| {
            volume.persistent_volume_claim.as_ref().is_some_and(|source| source.claim_name == claim)
        })
    }

    /// What its pods request of a resource in sum: thousandths of `cpu`, whole units of the others;
    /// `None` where a quantity does not parse.
    pub fn requested(&self, resource: &str) -> Option<i128> {
        self.requested.get(resource).copied().unwrap_or(Some(0))
    }

    /// How much of a resource its pods request, and how much there is; as the filters count, and 0
    /// where that cannot be told.
    pub fn usage(&self, resource: &str) -> (i64, i64) {
        let amount = |amounts: &Amounts<'_>| {
            amounts.get(resource).copied().flatten().and_then(|amount| i64::try_from(amount).ok())
        };
        (amount(&self.requested).unwrap_or(0), amount(&self.allocatable).unwrap_or(0))
    }

    /// Puts a pod on it.
    pub fn add(&mut self, occupant: Occupant<'a>) {
        self.add_with(occupant, resources_fit::pod_requests(occupant.spec, None));
    }

    pub(super) fn add_with(&mut self, occupant: Occupant<'a>, requests: Amounts<'a>) {
        let claims = Rc::new(Claims { requests, ports: node_ports::declared(occupant.spec) });
        resources_fit::add(&mut self.requested, &claims.requests);
        self.put(occupant, claims);
    }

    fn put(&mut self, occupant: Occupant<'a>, claims: Rc<Claims<'a>>) {
        self.newer.push((occupant, claims));
        if !anti_affinity(occupant.spec).is_empty() {
            self.newer_with_anti_affinity.push(occupant);
        }
    }

    /// Puts a pod on it as it runs there.
    pub(super) fn add_pod(&mut self, pod: &'a Pod, claims: Rc<Claims<'a>>) {
        resources_fit::add(&mut self.requested, &claims.requests);
        self.has_anti_affinity |= !anti_affinity(&pod.spec).is_empty();
        self.read.push((pod, claims));
    }

    /// Puts pods of a later snapshot among those that were read.
    pub(super) fn join(&mut self, pods: Vec<&'a Pod>, known: &mut Known<'a>) {
        for pod in pods.into_iter().filter(|pod| !pod.finished()) {
            let claims = known.claims(pod);
            resources_fit::add(&mut self.requested, &claims.requests);
            self.read.push((pod, claims));
        }
        self.weigh();
    }

    /// Takes a pod off it; `None` if it was not there.
    pub fn remove(&mut self, namespace: &str, name: &str) -> Option<Occupant<'a>> {
        let (removed, claims) = self.take(namespace, name)?;
        if !resources_fit::subtract(&mut self.requested, &claims.requests) {
            let mut requested = Amounts::new();
            self.claims().for_each(|claims| resources_fit::add(&mut requested, &claims.requests));
            self.requested = requested;
        }
        Some(removed)
    }

    pub(super) fn take(
        &mut self,
        namespace: &str,
        name: &str,
    ) -> Option<(Occupant<'a>, Rc<Claims<'a>>)> {
        let read =
            |(pod, _): &(&Pod, _)| pod.metadata.name == name && pod.metadata.namespace == namespace;
        if let Some(index) = self.read.iter().position(read) {
            let (pod, claims) = self.read.remove(index);
            return Some((Occupant::of(pod), claims));
        }
        let meant = |pod: &Occupant<'_>| pod.name == name && pod.namespace == namespace;
        if let Some(index) = self.newer_with_anti_affinity.iter().position(meant) {
            self.newer_with_anti_affinity.remove(index);
        }
        let index = self.newer.iter().position(|(pod, _)| meant(pod))?;
        Some(self.newer.remove(index))
    }

    /// Marks a pod as terminating; false if it was not there.
    pub fn set_terminating(&mut self, namespace: &str, name: &str) -> bool {
        let taken = self.take(namespace, name);
        let Some((occupant, claims)) = taken else { return false };
        let terminating = true;
        self.put(Occupant { terminating, ..occupant }, claims);
        true
    }

    /// Cordons it.
    pub fn cordon(&mut self) {
        self.cordoned = true;
    }

    /// Uncordons it; the taint of the cordon goes too.
    pub fn uncordon(&mut self) {
        self.cordoned = false;
    }
}
