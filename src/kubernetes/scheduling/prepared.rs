//! Per-pod caches for pods that are scheduled repeatedly against changing placements.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use super::load::{Crowding, Load};
use super::node_ports::{self, HostPort};
use super::resources_fit::SchedulerAmounts;
use super::{Decision, Decisions, IncomingPod, NodeConstraints, NodeSet, NodeState, Placement};
use crate::cluster::ids::NodeId;

/// A pod to be scheduled, with its parsed requirements and cached filter results.
#[derive(Debug)]
pub struct PreparedPod<'a> {
    pub(super) incoming: IncomingPod<'a>,
    pub(super) constraints: NodeConstraints,
    pub(super) requests: SchedulerAmounts<'a>,
    pub(super) ports: Vec<HostPort<'a>>,
    pub(super) node_local: Rc<NodeLocalCache>,
    /// The most recent result of all filters.
    cached: RefCell<Option<CachedDecisions>>,
}

/// Node-local filter results and scores, shared by pods with the same requirements.
#[derive(Debug, Default)]
pub(super) struct NodeLocalCache {
    /// Results for the initial state, with that state's identity token.
    pub(super) initial: OnceCell<(Arc<()>, Arc<Decisions>)>,
    /// Results for up to two recent placements: the one before the drain and one derived from it.
    latest: RefCell<Vec<CachedDecisions>>,
    /// Each node's resource score.
    pub(super) scores: Incremental<Vec<i16>>,
    /// The nodes that lack capacity only because of the pods on them.
    pub(super) full: Incremental<NodeSet>,
    pub(super) crowding: Incremental<Crowding>,
}

/// A value that depends on each node separately, for the most recent version of a placement.
#[derive(Debug, Default)]
pub(super) struct Incremental<T>(RefCell<Option<(Arc<()>, usize, T)>>);

impl<T> Incremental<T> {
    /// Updates the value for the nodes that changed, and passes it to `read`. `initial` returns the
    /// value for the initial state.
    pub(super) fn read<'n, R>(
        &self,
        placement: &Placement<'n>,
        initial: impl FnOnce() -> T,
        update: impl Fn(&mut T, NodeId, &NodeState<'n>),
        read: impl FnOnce(&mut T) -> R,
    ) -> R {
        let origin = &placement.initial.origin;
        let known = self.0.take().filter(|(own, ..)| Arc::ptr_eq(own, origin));
        let known =
            known.and_then(|(_, version, value)| Some((placement.changed_since(version)?, value)));
        let (changed, mut value) =
            known.unwrap_or_else(|| (placement.changed_ids.clone(), initial()));
        changed.iter().for_each(|node| update(&mut value, node, placement.node(node)));
        let result = read(&mut value);
        self.0.replace(Some((origin.clone(), placement.version, value)));
        result
    }
}

/// Filter results for one version of a placement, without rejections.
#[derive(Debug)]
struct CachedDecisions {
    origin: Arc<()>,
    version: usize,
    decisions: Rc<Decisions>,
}

impl<'a> PreparedPod<'a> {
    /// Parses a pod's scheduling requirements.
    pub fn new(incoming: &IncomingPod<'a>) -> Self {
        Self::with_requests(incoming, &Load::for_pod(incoming))
    }

    /// Like [`PreparedPod::new`], for a pod whose requests are already parsed.
    pub(crate) fn with_requests(incoming: &IncomingPod<'a>, load: &Load<'a>) -> Self {
        Self {
            incoming: *incoming,
            constraints: NodeConstraints::from_spec(incoming.spec),
            requests: load.requests.clone(),
            ports: node_ports::declared_ports(incoming.spec),
            node_local: Rc::default(),
            cached: RefCell::default(),
        }
    }

    /// Returns the pod's requests, without parsing them again.
    pub(crate) fn load(&self) -> Load<'a> {
        Load::of_one_pod(self.requests.clone())
    }

    /// Prepares the pod as if it requested no resources.
    pub(crate) fn without_requests(incoming: &IncomingPod<'a>) -> Self {
        Self { requests: SchedulerAmounts::new(), ..Self::new(incoming) }
    }

    /// Shares the node-local cache of the first pod in `others` that has the same requirements.
    pub(crate) fn sharing_cache_with<'o>(self, others: impl Iterator<Item = &'o Self>) -> Self
    where
        'a: 'o,
    {
        let mut others = others.filter(|other| self.has_same_requirements(other));
        let shared = others.next().map(|other| other.node_local.clone());
        Self { node_local: shared.unwrap_or_default(), ..self }
    }

    /// Returns whether node-local filters give both pods the same results. Host ports are rare, so
    /// pods that have any are simply treated as different.
    pub(crate) fn has_same_requirements(&self, other: &Self) -> bool {
        let without_ports = self.ports.is_empty() && other.ports.is_empty();
        without_ports && self.requests == other.requests && self.constraints == other.constraints
    }

    /// Returns the cached result for this placement version, or computes it with `evaluate`.
    pub(super) fn cached_decisions(
        &self,
        placement: &Placement<'_>,
        evaluate: impl FnOnce() -> Rc<Decisions>,
    ) -> Rc<Decisions> {
        let origin = &placement.initial.origin;
        if let Some(cached) = &*self.cached.borrow()
            && Arc::ptr_eq(&cached.origin, origin)
            && cached.version == placement.version
        {
            return cached.decisions.clone();
        }
        // The node-local cache may share the stale result, and can then update it without a copy.
        self.cached.take();
        let decisions = evaluate();
        *self.cached.borrow_mut() = Some(CachedDecisions {
            origin: origin.clone(),
            version: placement.version,
            decisions: decisions.clone(),
        });
        decisions
    }

    /// Returns the current node-local results without rejections, calling `evaluate` only for nodes
    /// that changed since a cached version.
    pub(super) fn latest_node_local<'n>(
        &self,
        placement: &Placement<'n>,
        initial: &Decisions,
        evaluate: impl Fn(&NodeState<'n>) -> Decision,
    ) -> Rc<Decisions> {
        let origin = &placement.initial.origin;
        let mut latest = self.node_local.latest.borrow_mut();
        latest.retain(|cached| Arc::ptr_eq(&cached.origin, origin));
        // The newest cached version is the closest, if it is an ancestor of this placement.
        let cached =
            latest.iter().enumerate().rev().find_map(|(index, cached)| {
                Some((placement.changed_since(cached.version)?, index))
            });
        let (changed, mut shared) = match cached {
            Some((changed, index)) => (changed, latest.remove(index).decisions),
            None => {
                let passing = initial
                    .iter()
                    .filter(|(decision, _)| !matches!(decision, Decision::Refused(_)));
                let copies = passing.map(|(decision, nodes)| (decision.clone(), nodes.clone()));
                (placement.changed_ids.clone(), Rc::new(copies.collect()))
            }
        };
        let decisions = Rc::make_mut(&mut shared);
        for nodes in decisions.values_mut() {
            nodes.subtract(&changed);
        }
        let mut fits = NodeSet::default();
        for node in changed.iter() {
            match evaluate(placement.node(node)) {
                Decision::Fits => fits.insert(node),
                Decision::Refused(_) => {}
                unknown => decisions.entry(unknown).or_default().insert(node),
            }
        }
        decisions.entry(Decision::Fits).or_default().union_with(&fits);
        decisions.retain(|_, nodes| !nodes.is_empty());
        latest.truncate(1);
        latest.push(CachedDecisions {
            origin: origin.clone(),
            version: placement.version,
            decisions: shared.clone(),
        });
        shared
    }
}

/// Moves a node to the group with this decision.
pub(super) fn set_decision(decisions: &mut Decisions, node: NodeId, decision: Decision) {
    if decisions.get(&decision).is_some_and(|nodes| nodes.contains(node)) {
        return;
    }
    decisions.values_mut().for_each(|nodes| nodes.remove(node));
    decisions.entry(decision).or_default().insert(node);
    decisions.retain(|_, nodes| !nodes.is_empty());
}
