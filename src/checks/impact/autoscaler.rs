//! The rule for node autoscalers: a pod that fits nowhere may get a new node.

use std::collections::BTreeMap;

use crate::cluster::objects::{Node, NodePool, Pod};
use crate::document::finding::{Finding, Remedy};
use crate::document::phrasing::abbreviated_sentence_list;
use crate::kubernetes::autoscaling::{AutoscalerProduct, NodeAutoscaler, node_pools};
use crate::kubernetes::health;
use crate::kubernetes::node_lifecycle::{lost_zone, zone_key};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::node_pool::fits_on_new_node;
use crate::simulation::frequency::Frequency;

use super::event::{Event, key_of};

/// Labels in which the nodes of one pool differ.
const SHAPE_LABELS: [&str; 2] = ["topology.kubernetes.io/zone", "node.kubernetes.io/instance-type"];

/// An autoscaler's response to a pod that would fit on one of its nodes.
#[derive(Clone, Debug)]
pub(crate) enum NodeSupply {
    Possible(NewNode),
    /// The autoscaler is down, as the sentence says.
    Blocked(String),
    /// These groups may grow from zero. No node shows whether the pod fits there, so the loss
    /// keeps its grade.
    Unproven(Vec<String>),
}

/// A node that an autoscaler may add.
#[derive(Clone, Debug)]
pub(crate) struct NewNode {
    autoscaler: &'static str,
    /// Empty if it has no known name.
    pool: String,
    /// Whether the autoscaler's own pod has to be replaced first.
    is_delayed: bool,
}

impl NewNode {
    fn to_pool(&self) -> String {
        if self.pool.is_empty() { String::new() } else { format!(" to pool {}", self.pool) }
    }

    /// Returns a clause such as "Karpenter adds a node to pool gpu".
    pub(crate) fn clause(&self) -> String {
        format!("{} adds a node{}", self.autoscaler, self.to_pool())
    }

    pub(crate) fn fact(&self) -> String {
        let delay = if self.is_delayed { ", once its own pod is replaced" } else { "" };
        let (autoscaler, pool) = (self.autoscaler, self.to_pool());
        format!("{autoscaler} may add a node{pool}{delay}. The cloud's capacity is not known")
    }
}

impl NodeSupply {
    pub(super) fn describe(&self, mut finding: Finding) -> Finding {
        let (fact, condition, step) = match self {
            Self::Blocked(why) => {
                finding.evidence.insert(0, why.clone());
                return finding;
            }
            Self::Unproven(groups) => {
                let groups = abbreviated_sentence_list(groups, 2);
                (
                    format!("no node of {groups} shows whether the pod fits there"),
                    format!("the Cluster Autoscaler adds a node to {groups}"),
                    format!("check whether the pod fits on a node of {groups}. If not, add a node"),
                )
            }
            Self::Possible(node) => (
                node.fact(),
                node.clause(),
                "check that the autoscaler's limits allow another node".to_owned(),
            ),
        };
        finding.evidence.insert(0, fact);
        finding.condition = Some(format!("unless {condition}"));

        let has_command =
            finding.fix.as_ref().is_some_and(|fix| fix.shown_actions().next().is_some());
        if has_command || finding.remedy.command.is_some() {
            return finding;
        }
        finding.with_remedy(Remedy::new(step))
    }
}

impl Event<'_> {
    /// Returns what the autoscalers do for each workload whose pod would fit on a new node.
    pub(super) fn node_supply(
        &self,
        pending: impl Iterator<Item = (WorkloadKey, Pod)>,
    ) -> BTreeMap<WorkloadKey, NodeSupply> {
        let mut supply = BTreeMap::new();
        if self.providers.autoscalers.is_empty() {
            return supply;
        }
        for (key, pod) in pending {
            let answers = self.providers.autoscalers.iter().filter_map(|autoscaler| {
                Some(self.supply_from(autoscaler, self.pool_with_room(autoscaler, &pod)?))
            });
            let best = answers.min_by_key(|answer| matches!(answer, NodeSupply::Blocked(_)));
            supply.extend(best.or_else(|| self.supply_from_zero(&pod)).map(|answer| (key, answer)));
        }
        supply
    }

    fn supply_from_zero(&self, pod: &Pod) -> Option<NodeSupply> {
        let groups: Vec<String> =
            self.providers.autoscalers.iter().flat_map(NodeAutoscaler::empty_groups).collect();
        (!groups.is_empty() && self.fits_in(None, pod)).then_some(NodeSupply::Unproven(groups))
    }

    /// Returns the name of a pool in which a new node may take the pod.
    fn pool_with_room(&self, autoscaler: &NodeAutoscaler, pod: &Pod) -> Option<String> {
        match (&autoscaler.product, self.snapshot.node_pools.all()) {
            (AutoscalerProduct::Karpenter, Ok(pools)) => {
                let mut pools = pools.iter().filter(|pool| {
                    node_pools::may_grow(pool, pod, self.fails_node_of(autoscaler, pool))
                });
                Some(pools.find(|pool| self.fits_in(Some(pool), pod))?.metadata.name.clone())
            }
            (AutoscalerProduct::Karpenter, Err(_)) => self
                .existing_pool_with_room(autoscaler, pod)
                .or_else(|| self.fits_in(None, pod).then(String::new)),
            (AutoscalerProduct::ClusterAutoscaler { .. }, _) => {
                self.existing_pool_with_room(autoscaler, pod)
            }
        }
    }

    fn fails_node_of(&self, autoscaler: &NodeAutoscaler, pool: &NodePool) -> bool {
        let mut nodes = self.failed_nodes.iter().filter_map(|it| self.snapshot.nodes.find("", it));
        nodes.any(|node| autoscaler.pool_of(node, true) == Some(&pool.metadata.name))
    }

    fn fits_in(&self, pool: Option<&NodePool>, pod: &Pod) -> bool {
        let nodes = node_pools::nodes_for(self.snapshot, pool, pod);
        nodes.iter().any(|node| fits_on_new_node(self.snapshot, node, pod))
    }

    /// Returns the name of a pool in which the copy of an existing node may take the pod.
    fn existing_pool_with_room(&self, autoscaler: &NodeAutoscaler, pod: &Pod) -> Option<String> {
        let mut shapes: BTreeMap<_, &Node> = BTreeMap::new();
        let lost = lost_zone(self.snapshot, self.failed_nodes);
        for node in
            self.snapshot.nodes.loaded().iter().filter(|node| Some(zone_key(node).1) != lost)
        {
            let has_failed = self.failed_nodes.contains(&node.metadata.name);
            if let Some(pool) = autoscaler.pool_of(node, has_failed) {
                let labels = SHAPE_LABELS.map(|key| node.metadata.labels.get_str(key));
                let resources =
                    Vec::from_iter(node.status.allocatable.iter().map(|it| it.0.as_str()));
                shapes.entry((pool, labels, resources)).or_insert(node);
            }
        }
        let found = shapes.into_iter().find(|(_, node)| fits_on_new_node(self.snapshot, node, pod));
        found.map(|((pool, ..), _)| pool.to_owned())
    }

    /// Decides whether the autoscaler can act after the event.
    fn supply_from(&self, autoscaler: &NodeAutoscaler, pool: String) -> NodeSupply {
        let title = autoscaler.title();
        let possible =
            |is_delayed| NodeSupply::Possible(NewNode { autoscaler: title, pool, is_delayed });
        let blocked = |why| NodeSupply::Blocked(format!("{title} adds no node, because {why}"));
        let Some(key) = &autoscaler.workload else { return possible(false) };
        let is_own = |pod: &Pod| key_of(self.snapshot, pod) == *key;
        let mut pods = self.snapshot.pods.loaded_in_namespace(&key.namespace);
        if !pods.any(|pod| health::is_serving(self.snapshot, pod) && is_own(pod)) {
            return blocked("it has no Ready pod");
        }
        let outage = self.stopped.iter().find(|stopped| is_own(stopped.pod)).map(|it| it.outage);
        match outage.filter(|outage| outage.goes_down != Frequency::Never) {
            None => possible(false),
            Some(outage) if outage.stays_down == Frequency::Never => possible(true),
            Some(_) => blocked("its only pod is lost, too"),
        }
    }
}
