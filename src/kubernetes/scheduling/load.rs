//! Aggregate capacity checks, which prove that pods will fit regardless of scheduling order.

use std::collections::BTreeSet;
use std::sync::Arc;

use foldhash::HashMap;

use super::resources_fit::{self, SchedulerAmounts};
use super::{
    Decision, IncomingPod, NodeConstraints, NodeSet, NodeState, Placement, PreparedPod, Requests,
    node_unschedulable, taint_toleration,
};
use crate::cluster::ids::NodeId;

/// The total requests of a group of pods.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Load<'a> {
    pods: i128,
    pub(super) requests: SchedulerAmounts<'a>,
}

impl<'a> Load<'a> {
    /// Returns the load of one pod.
    pub(crate) fn for_pod(pod: &IncomingPod<'a>) -> Self {
        Self::of_one_pod(resources_fit::pod_requests(pod.spec, None))
    }

    pub(super) fn of_one_pod(requests: SchedulerAmounts<'a>) -> Self {
        Self { pods: 1, requests }
    }

    /// Returns the requested amount of a resource, or 0 if it is unknown.
    pub fn requested(&self, resource: &str) -> i64 {
        let amount = self.requests.get(resource).copied().flatten();
        amount.and_then(|amount| i64::try_from(amount).ok()).unwrap_or(0)
    }

    /// Adds `other` to this load `times` times.
    pub fn add(&mut self, other: &Self, times: usize) {
        for _ in 0..times {
            resources_fit::add_requests(&mut self.requests, &other.requests);
            self.pods = self.pods.saturating_add(other.pods);
        }
    }

    /// Returns the free capacity needed for each resource. The resource `None` is pod slots. An
    /// amount of `None` is unknown, and no capacity satisfies it.
    fn required_capacity(&self) -> impl Iterator<Item = (Option<&'a str>, Option<i128>)> {
        let requests = self.requests.iter().map(|(name, wanted)| {
            // A zero request fits even on an overcommitted node.
            let wanted = wanted.map(|wanted| if wanted > 0 { wanted } else { i128::MIN });
            (Some(*name), wanted)
        });
        std::iter::once((None, Some(self.pods))).chain(requests)
    }
}

/// The load of one pod, for a cache that must not borrow from the pod.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct StoredLoad(Requests);

impl StoredLoad {
    pub(crate) fn for_pod(pod: &IncomingPod<'_>) -> Self {
        Self(resources_fit::to_owned(&Load::for_pod(pod).requests))
    }

    pub(crate) fn get(&self) -> Load<'_> {
        Load::of_one_pod(self.0.iter().map(|(name, amount)| (name.as_str(), *amount)).collect())
    }
}

/// For each resource (`None` is pod slots), the nodes in ascending order of free capacity.
pub(super) type NodesByFreeCapacity =
    HashMap<Option<String>, Arc<BTreeSet<(Option<i128>, NodeId)>>>;

/// The cached results of [`Placement::crowding_nodes`] for one pod.
#[derive(Debug, Default)]
pub(super) struct Crowding {
    /// The requests of the other pod.
    other: Requests,
    checked: NodeSet,
    crowded: NodeSet,
}

impl NodeState<'_> {
    /// Returns the free capacity of a resource (`None` is pod slots), or `None` if it is unknown.
    pub(super) fn free_capacity(&self, resource: Option<&str>) -> Option<i128> {
        let Some(name) = resource else {
            return self
                .allocatable
                .get("pods")
                .copied()
                .flatten()
                .map(|slots| slots.saturating_sub(self.pod_count()));
        };
        let allocatable = resources_fit::amount_of(&self.allocatable, name);
        let used = resources_fit::amount_of(&self.requested, name);
        allocatable.zip(used).map(|(allocatable, used)| allocatable.saturating_sub(used))
    }
}

/// A resource (`None` is pod slots), the amount that one pod needs, and the total that the other
/// pods request. An amount of `None` is unknown.
type Demand<'a> = (Option<&'a str>, Option<i128>, Option<i128>);

/// Number of nodes that a fast path tries.
const FAST_PATH_NODES: usize = 8;

impl Placement<'_> {
    /// Returns whether each of these nodes has enough free capacity for the whole load. Returns
    /// false if that is unknown.
    pub(crate) fn each_has_room_for(&self, nodes: &NodeSet, load: &Load<'_>) -> bool {
        load.required_capacity().all(|(resource, wanted)| {
            let Some(wanted) = wanted else { return nodes.is_empty() };
            let enough = |left: Option<i128>| left.is_some_and(|left| left >= wanted);
            let mut changed = self.changed_nodes().filter(|(node, _)| nodes.contains(*node));
            changed.all(|(_, state)| enough(state.free_capacity(resource)))
                && self
                    .nodes_by_free_capacity(resource)
                    .iter()
                    .take_while(|(left, _)| !enough(*left))
                    .all(|(_, node)| self.changed_ids.contains(*node) || !nodes.contains(*node))
        })
    }

    /// Returns whether a node certainly lacks the free capacity for a load.
    pub(crate) fn lacks_room_for(&self, node: NodeId, load: &Load<'_>) -> bool {
        // A device class can provide a resource that no node lists.
        self.snapshot.device_classes.loaded().is_empty()
            && self.crowds_out(node, &Load::default(), load)
    }

    /// Returns whether each node is too full for a pod, or closed to it. This looks at only a few
    /// nodes, so false proves nothing.
    pub(crate) fn is_too_full_for(&self, load: &Load<'_>, constraints: &NodeConstraints) -> bool {
        let refuses = |node: NodeId| {
            let is_refusal = |decision| matches!(decision, Decision::Refused(_));
            let state = self.node(node);
            self.lacks_room_for(node, load)
                || is_refusal(node_unschedulable::filter(state, constraints))
                || is_refusal(taint_toleration::filter(
                    state,
                    constraints,
                    self.numeric_tolerations,
                ))
        };
        let excludes_unchanged = |(resource, wanted): (Option<&str>, Option<i128>)| {
            let nodes = self.nodes_by_free_capacity(resource);
            let is_known =
                wanted.is_some() && nodes.first().is_some_and(|(left, _)| left.is_some());
            let mut roomy = nodes.iter().rev().take_while(|(left, _)| *left >= wanted);
            is_known
                && roomy.by_ref().take(FAST_PATH_NODES).all(|(_, node)| refuses(*node))
                && roomy.next().is_none()
        };
        self.check_nodes_read().is_ok()
            && self.snapshot.device_classes.loaded().is_empty()
            && self.changed_ids.iter().all(refuses)
            && load.required_capacity().skip(1).any(excludes_unchanged)
    }

    /// Returns those of `nodes` on which `pod` would leave too little room for `other`.
    pub(crate) fn crowding_nodes(
        &self,
        nodes: &[NodeId],
        pod: &PreparedPod<'_>,
        other: &Load<'_>,
    ) -> Vec<NodeId> {
        let (added, requests) = (pod.load(), resources_fit::to_owned(&other.requests));
        let forget = |it: &mut Crowding, node, _: &NodeState<'_>| it.checked.remove(node);
        pod.node_local.crowding.read(self, Crowding::default, forget, |known| {
            if known.other != requests {
                *known = Crowding { other: requests, ..Crowding::default() };
            }
            let mut is_crowded = |node: NodeId| {
                if !known.checked.contains(node) {
                    known.checked.insert(node);
                    known.crowded.set(node, self.crowds_out(node, &added, other));
                }
                known.crowded.contains(node)
            };
            nodes.iter().copied().filter(|node| is_crowded(*node)).collect()
        })
    }

    /// Returns whether `pod` no longer fits on the node once the node also has the load `added`.
    fn crowds_out(&self, node: NodeId, added: &Load<'_>, pod: &Load<'_>) -> bool {
        let state = self.node(node);
        pod.required_capacity().any(|(resource, wanted)| {
            let taken = match resource {
                None => Some(added.pods),
                Some(name) => added.requests.get(name).copied().unwrap_or(Some(0)),
            };
            let left = state
                .free_capacity(resource)
                .zip(taken)
                .map(|(left, taken)| left.saturating_sub(taken));
            left.zip(wanted).is_some_and(|(left, wanted)| left < wanted)
        })
    }

    /// Returns true if the pod is guaranteed to still fit in one of `domains`, wherever `others`
    /// are scheduled first and even if any `closed` of the domains become unavailable. The pod must
    /// fit every domain now.
    ///
    /// This is a pigeonhole argument. To keep the pod off a node, the other pods must spend at
    /// least some fraction of their total request for one resource there. They have only 100% of
    /// each resource to spend. If the cheapest fractions of all nodes add up to more than that,
    /// they cannot fill every node. A result of false proves nothing.
    pub(crate) fn keeps_room_for(
        &self,
        pod: &Load<'_>,
        domains: &[NodeSet],
        closed: usize,
        others: &Load<'_>,
    ) -> bool {
        // Fixed-point representation of 100%.
        const FULL_SHARE: i128 = 1 << 20;
        let requested = |resource: Option<&str>| match resource {
            None => Some(others.pods),
            Some(name) => others.requests.get(name).copied().unwrap_or(Some(0)),
        };
        let demands: Vec<_> = pod
            .required_capacity()
            .map(|(resource, wanted)| (resource, wanted, requested(resource)))
            .collect();
        let in_domains = |node: NodeId| domains.iter().any(|nodes| nodes.contains(node));
        for (resource, ..) in &demands {
            let nodes_by_free_capacity = self.nodes_by_free_capacity(*resource);
            if nodes_by_free_capacity
                .iter()
                .take_while(|(left, _)| left.is_none())
                .any(|(_, node)| in_domains(*node))
            {
                return false;
            }
        }
        // Fast path: usually one of the nodes with the most free pod slots fits all the pods.
        let roomiest = self.nodes_by_free_capacity(None);
        if closed == 0
            && roomiest
                .iter()
                .rev()
                .take(FAST_PATH_NODES)
                .any(|(_, node)| in_domains(*node) && self.meets_demands(*node, &demands))
        {
            return true;
        }
        let full_shares =
            |count| FULL_SHARE.saturating_mul(i128::try_from(count).unwrap_or(i128::MAX));
        let mut scarce = BTreeSet::new();
        let mut shares: Vec<i128> = vec![0; domains.len()];
        let nodes = domains
            .iter()
            .enumerate()
            .flat_map(|(domain, nodes)| nodes.iter().map(move |node| (domain, node)));
        for (domain, node) in nodes {
            let mut least = None;
            for (resource, wanted, requested) in &demands {
                let (Some(wanted), Some(requested), Some(left)) =
                    (*wanted, *requested, self.node(node).free_capacity(*resource))
                else {
                    return false;
                };
                let fills = left.saturating_sub(wanted).saturating_add(1);
                if fills <= requested {
                    scarce.insert(*resource);
                    let share = fills.max(0).saturating_mul(FULL_SHARE) / requested.max(1);
                    least = Some(least.map_or(share, |least: i128| least.min(share)));
                }
            }
            match least {
                None if closed == 0 => return true,
                None => shares[domain] = i128::MAX,
                Some(share) => shares[domain] = shares[domain].saturating_add(share),
            }
            // The remaining nodes can only increase the sum.
            if closed == 0 && shares[domain] > full_shares(demands.len()) {
                return true;
            }
        }
        // Assume the worst case, in which the domains that are hardest to fill become unavailable.
        shares.sort_unstable();
        shares.truncate(domains.len().saturating_sub(closed));
        let all = shares.into_iter().fold(0, i128::saturating_add);
        all > full_shares(scarce.len())
    }

    /// Returns whether a node has room for both the pod and all the other pods.
    fn meets_demands(&self, node: NodeId, demands: &[Demand<'_>]) -> bool {
        demands.iter().all(|(resource, wanted, requested)| {
            let enough =
                wanted.zip(*requested).map(|(wanted, requested)| wanted.saturating_add(requested));
            let left = self.node(node).free_capacity(*resource);
            left.zip(enough).is_some_and(|(left, enough)| left >= enough)
        })
    }

    /// Returns the nodes sorted by their free capacity in the initial placement.
    fn nodes_by_free_capacity(
        &self,
        resource: Option<&str>,
    ) -> Arc<BTreeSet<(Option<i128>, NodeId)>> {
        let mut cache = self.initial.nodes_by_free_capacity.lock();
        let sorted = cache.entry(resource.map(str::to_owned)).or_insert_with(|| {
            let nodes = self.ids().zip(&self.initial.nodes);
            Arc::new(nodes.map(|(node, state)| (state.free_capacity(resource), node)).collect())
        });
        sorted.clone()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::testing::{cluster, incoming, pod};
    use super::*;
    use crate::cluster::objects::Pod;

    fn pod_with_cpu(cpu: &str) -> String {
        format!("{{spec: {{containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]}}}}")
    }

    fn has_room(
        placement: &Placement<'_>,
        nodes: &[usize],
        pod: &IncomingPod<'_>,
        count: usize,
    ) -> bool {
        let mut load = Load::default();
        load.add(&Load::for_pod(pod), count);
        placement.each_has_room_for(&nodes.iter().copied().map(NodeId::from).collect(), &load)
    }

    #[test]
    fn a_cluster_is_too_full_only_if_no_open_node_has_room() {
        let is_too_full = |large: &str, cpu: &str| {
            let snapshot = cluster(&format!(
                "node a {{status: {{allocatable: {{cpu: 2, pods: 9}}}}}}\n\
                 node b {{spec: {{{large}}}, status: {{allocatable: {{cpu: 8, pods: 9}}}}}}"
            ));
            let new = pod(&pod_with_cpu(cpu));
            let constraints = NodeConstraints::from_spec(&new.spec);
            Placement::new(&snapshot).is_too_full_for(&Load::for_pod(&incoming(&new)), &constraints)
        };
        assert!(is_too_full("", "9"));
        assert!(!is_too_full("", "8"));
        assert!(is_too_full("unschedulable: true", "8"));
        assert!(is_too_full("taints: [{key: gpu, effect: NoSchedule}]", "8"));
        assert!(!is_too_full("unschedulable: true", "2"));
    }

    #[test]
    fn each_node_needs_room_for_all() {
        let node = |name: &str, cpu: u32, pods: u32| {
            format!("node {name} {{status: {{allocatable: {{cpu: {cpu}, pods: {pods}}}}}}}\n")
        };
        let nodes = [
            node("a", 4, 9),
            node("b", 8, 9),
            node("c", 8, 2),
            "node d {status: {allocatable: {cpu: 8}}}".to_owned(),
        ];
        let snapshot = cluster(&nodes.concat());
        let mut placement = Placement::new(&snapshot);
        let (two, nothing, odd) =
            (pod(&pod_with_cpu("2")), pod(&pod_with_cpu("0")), pod(&pod_with_cpu("x")));
        let two = incoming(&two);
        assert!(has_room(&placement, &[0, 1], &two, 2) && !has_room(&placement, &[0, 1], &two, 3));
        assert!(
            has_room(&placement, &[1], &two, 3) && !has_room(&placement, &[1, 2], &two, 3),
            "places for pods"
        );
        assert!(!has_room(&placement, &[3], &two, 1), "places that are not stated");
        placement.bind(
            1.into(),
            super::super::Occupant {
                namespace: "d",
                name: "there",
                labels: two.labels,
                spec: two.spec,
                terminating: false,
            },
        );
        assert!(has_room(&placement, &[1], &two, 3) && !has_room(&placement, &[1], &two, 4));
        assert!(
            has_room(&placement, &[0, 1], &incoming(&nothing), 8)
                && !has_room(&placement, &[0], &incoming(&odd), 1)
        );
        assert!(has_room(&placement, &[], &incoming(&odd), 1));
    }

    /// Checks by brute force whether some placement of any subset of `others` leaves no room for
    /// `pod`. Amounts are CPU and memory.
    fn can_be_kept_out(left: &mut [[i64; 2]], pod: [i64; 2], others: &[[i64; 2]]) -> bool {
        let fits = |left: &[i64; 2], pod: [i64; 2]| left[0] >= pod[0] && left[1] >= pod[1];
        if !left.iter().any(|left| fits(left, pod)) {
            return true;
        }
        let Some((other, rest)) = others.split_first() else { return false };
        (0..left.len()).any(|node| {
            let before = left[node];
            if !fits(&before, *other) {
                return false;
            }
            left[node] = [before[0] - other[0], before[1] - other[1]];
            let kept_out = can_be_kept_out(left, pod, rest);
            left[node] = before;
            kept_out
        }) || can_be_kept_out(left, pod, rest)
    }

    fn pod_requesting([cpu, memory]: &[i64; 2]) -> Pod {
        let requests = format!("{{requests: {{cpu: {cpu}, memory: {memory}}}}}");
        pod(&format!(
            "{{spec: {{containers: [{{name: c, resources: \
            {requests}}}]}}}}"
        ))
    }

    proptest! {
        #[test]
        fn keeps_room_for_is_sound_against_brute_force(
            nodes in prop::collection::vec([0..9_i64, 0..9_i64], 1..5),
            pod in [0..4_i64, 0..4_i64],
            others in prop::collection::vec([0..5_i64, 0..5_i64], 0..5),
        ) {
            let node = |(index, [cpu, memory]): (usize, &[i64; 2])| {
                format!("node {index} {{status: {{allocatable: {{cpu: {cpu}, memory: {memory}, \
                    pods: 9}}}}}}\n")
            };
            let snapshot = cluster(&nodes.iter().enumerate().map(node).collect::<String>());
            let placement = Placement::new(&snapshot);
            let mut all = Load::default();
            let other_pods: Vec<_> = others.iter().map(pod_requesting).collect();
            for other in &other_pods {
                all.add(&Load::for_pod(&incoming(other)), 1);
            }
            let fits = |index: &usize| nodes[*index][0] >= pod[0] && nodes[*index][1] >= pod[1];
            let free: NodeSet = (0..nodes.len()).filter(fits).map(NodeId::from).collect();
            let probe = pod_requesting(&pod);
            let keeps = placement.keeps_room_for(&Load::for_pod(&incoming(&probe)), std::slice::from_ref(&free), 0, &all);
            let kept_out = can_be_kept_out(&mut nodes.clone(), pod, &others);
            prop_assert!(!(keeps && kept_out));
            // The check is conservative, but must succeed if the pod fits and there are no other
            // pods.
            prop_assert!(keeps || !others.is_empty() || free.is_empty());
        }
    }
}
