//! The filters that read only one node and its pods, and the caching of their results.

use std::rc::Rc;
use std::sync::Arc;

use super::{
    Decision, Decisions, MAX_CACHE_ENTRIES, NodeConstraints, NodeState, Placement, PreparedPod,
    Requests, Undecided, combine_decisions, declared_features, node_affinity, node_name,
    node_ports, node_unschedulable, prepared, resources_fit, taint_toleration,
};
use crate::cluster::ids::NodeId;
use crate::cluster::snapshot::NotRead;

/// Number of changed nodes from which pods with the same requirements share their results.
const MANY_CHANGES: usize = 32;

/// The node-local filters for one pod.
pub(super) struct NodeLocalFilters<'f, 'a> {
    placement: &'f Placement<'a>,
    pod: &'f PreparedPod<'a>,
    all_pods: Result<(), NotRead>,
    /// The unknown decision to use if Nodes were not read, and are known only by name from pods.
    nodes_unread: Option<Decision>,
}

impl<'f, 'a> NodeLocalFilters<'f, 'a> {
    pub(super) fn new(placement: &'f Placement<'a>, pod: &'f PreparedPod<'a>) -> Self {
        let unread = placement.check_nodes_read().err();
        let nodes_unread = unread.map(|unread| Decision::Unknown(Undecided::from_unread(unread)));
        Self { placement, pod, all_pods: placement.check_pods_read(), nodes_unread }
    }

    /// Runs the filters on one node.
    pub(super) fn run(&self, node: &NodeState<'_>) -> Decision {
        let constraints = &self.pod.constraints;
        if let Some(unread) = &self.nodes_unread {
            let by_pods = [
                node_unschedulable::filter(node, constraints),
                node_name::filter(node, constraints),
                node_ports::filter(node, &self.pod.ports),
            ];
            return combine_decisions(by_pods.into_iter().chain([unread.clone()]));
        }
        let filters: [&dyn Fn() -> Decision; _] = [
            &|| node_unschedulable::filter(node, constraints),
            &|| node_name::filter(node, constraints),
            &|| taint_toleration::filter(node, constraints, self.placement.numeric_tolerations),
            &|| node_affinity::filter(node, constraints),
            &|| node_ports::filter(node, &self.pod.ports),
            &|| {
                resources_fit::filter(
                    node,
                    &self.pod.requests,
                    self.placement.snapshot.device_classes.loaded(),
                )
            },
            &|| declared_features::filter(node, constraints),
            &|| match &self.all_pods {
                Ok(()) => Decision::Fits,
                Err(_) => match self.placement.snapshot.pods.on_node(node.name()) {
                    Ok(_) => Decision::Fits,
                    Err(unread) => Decision::Unknown(Undecided::unread(
                        format!("how much room the pods on node {} leave", node.name()),
                        &unread,
                    )),
                },
            },
        ];
        combine_decisions(filters.iter().map(|filter| filter()))
    }

    /// Returns the node-local results for the initial placement. They are cached per pod, and
    /// shared between pods with the same requirements.
    pub(super) fn initial_results(&self) -> Arc<Decisions> {
        let initial = &self.placement.initial;
        let cached = self
            .pod
            .node_local
            .initial
            .get()
            .filter(|(origin, _)| Arc::ptr_eq(origin, &initial.origin));
        if let Some((_, decisions)) = cached {
            return decisions.clone();
        }
        // Host ports are rare and not part of the cache key, so such pods bypass the shared cache.
        let decisions = match self.pod.ports.is_empty() {
            true => {
                let key = self.cache_key();
                let mut cache = initial.decisions.lock();
                let decisions = match cache.remove(&key) {
                    Some((seen, stale)) => self.refresh_initial_results(seen, stale),
                    None => self.compute_initial_results(),
                };
                if cache.len() >= MAX_CACHE_ENTRIES {
                    cache.clear();
                }
                cache.insert(key, (initial.generations.len(), decisions.clone()));
                decisions
            }
            false => self.compute_initial_results(),
        };
        self.pod.node_local.initial.get_or_init(|| (initial.origin.clone(), decisions.clone()));
        decisions
    }

    /// Returns the pod's requirements, without its host ports.
    fn cache_key(&self) -> (NodeConstraints, Requests) {
        (self.pod.constraints.clone(), resources_fit::to_owned(&self.pod.requests))
    }

    /// Runs the node-local filters on every node of the initial placement.
    fn compute_initial_results(&self) -> Arc<Decisions> {
        let initial = &self.placement.initial;
        let mut decisions = Decisions::new();
        for (index, node) in NodeId::all(initial.nodes.len()).zip(&initial.nodes) {
            decisions.entry(self.run(node)).or_default().insert(index);
        }
        Arc::new(decisions)
    }

    /// Updates results that were cached at generation `seen`, for the nodes that changed since.
    fn refresh_initial_results(
        &self,
        seen: usize,
        mut decisions: Arc<Decisions>,
    ) -> Arc<Decisions> {
        let initial = &self.placement.initial;
        for node in initial.changed_since_generation(seen).iter() {
            prepared::set_decision(
                Arc::make_mut(&mut decisions),
                node,
                self.run(&initial.nodes[node]),
            );
        }
        decisions
    }

    /// Returns the node-local results for the current placement.
    pub(super) fn all_results(&self) -> Decisions {
        if self.placement.changed_ids.len() < MANY_CHANGES || !self.pod.ports.is_empty() {
            return self.compute_all_results();
        }
        let (cache, key) =
            (&self.placement.initial.changed_decisions, (self.cache_key(), self.placement.version));
        if let Some(decisions) = cache.lock().get(&key) {
            return decisions.clone();
        }
        let decisions = self.compute_all_results();
        let mut cache = cache.lock();
        if cache.len() >= MAX_CACHE_ENTRIES {
            cache.clear();
        }
        cache.insert(key, decisions.clone());
        decisions
    }

    fn compute_all_results(&self) -> Decisions {
        let mut decisions = (*self.initial_results()).clone();
        for (index, node) in self.placement.changed_nodes() {
            prepared::set_decision(&mut decisions, index, self.run(node));
        }
        decisions
    }

    /// Like [`Self::all_results`], without the rejected nodes.
    pub(super) fn passing_results(&self) -> Rc<Decisions> {
        self.pod.latest_node_local(self.placement, &self.initial_results(), |node| self.run(node))
    }
}
