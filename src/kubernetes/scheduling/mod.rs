//! A model of kube-scheduler that decides which nodes a pod fits.
//!
//! Each filter plugin has its own file (`pkg/scheduler/framework/plugins`), and they run in the
//! order of `pkg/scheduler/apis/config/v1/default_plugins.go`. A [`Placement`] records which pods
//! are on which nodes. [`decide_all`] and its variants run the filters against it and give a
//! [`Decision`] for each node. [`ScoringInputs`] scores the nodes that pass.
//!
//! A simulation schedules the same pods against many similar placements, so filters fall into two
//! groups:
//!
//! - Node-local filters, such as taints, node affinity, ports and resources, read only one node and
//!   its pods. Their results are cached for the initial placement and shared between pods with the
//!   same requirements. Only nodes that have changed are evaluated again.
//! - Cross-node filters (volumes, topology spread, inter-pod affinity and dynamic resources)
//!   implement `Filter`. They are rebuilt for each query, and run only on the nodes they can
//!   affect.
//!
//! Results group nodes into [`NodeSet`] bitsets, because most nodes get the same decision.
//!
//! # Add a scheduler filter
//!
//! 1. Write one file in this folder, named after the plugin, with a type that implements `Filter`.
//!    `TestFilter` in `testing.rs` is a short one to copy. It reads what it needs of the pod
//!    (`IncomingPod`) when it is built, and has two methods:
//!    - `affected_nodes` returns the nodes that it may reject. For a pod that it does not care
//!      about, that is none.
//!    - `filter` gets a `NodeState`, whose `node()` is the Node. It returns `Fits`, `Unknown`, or
//!      `PLUGIN.reject(…)` with the scheduler's message (`reject_resolvable` if preemption could
//!      help). `PLUGIN` is a constant of the file, as in `node_unschedulable.rs`.
//! 2. In `mod.rs` there, declare the module, and list the type in `Filters::new`. Keep the
//!    scheduler's order, because the first rejection gives the message. Every simulated drain obeys
//!    it now.
//! 3. Add unit tests in the file, a state for the real scheduler, and a row in `tests/rules.md`
//!    that names this state and one where the rule does not apply.
//!
//! Only some filters need more:
//!
//! - If it reads a kind that nothing read before, add the kind to `src/cluster/kinds.rs`, its
//!   fields to `src/cluster/objects/`, and when it is read to `src/commands/reading/`. Not read
//!   means *unknown*, not *empty*.
//! - If it is only in some Kubernetes versions, say which in `src/kubernetes/versions.rs`.
//! - If it depends on where other pods are, name it in `depends_on_other_pods` or
//!   `has_non_resource_needs`, too. Otherwise one simulation may be taken to stand for all
//!   placements.
//! - If it concerns most pods, and looks at one node only, make it a function in
//!   `NodeLocalFilters::run` (`node_local.rs`) instead, which is faster. Its results are cached, so
//!   it can read only the pod's `NodeConstraints`, requests and ports, and not its labels.
//! - If it should count where `verify` asks which nodes could ever run a pod, call that function in
//!   `could_ever_run`, too, which sees only `NodeConstraints` and the node fields that
//!   `without_cordon_and_taints` keeps.

mod constraint;
mod declared_features;
mod diagnosis;
mod dynamic_resources;
mod gates;
mod incremental;
mod inter_pod_affinity;
mod label_keys;
pub(crate) mod load;
mod newer_pods;
mod node_affinity;
mod node_constraints;
mod node_local;
mod node_name;
pub(crate) mod node_ports;
mod node_set;
mod node_state;
mod node_unschedulable;
mod placement;
mod prepared;
mod rejection;
mod resources_fit;
mod scores;
mod suitable;
mod taint_toleration;
#[cfg(test)]
pub(super) mod testing;
mod topology_spread;
mod volume_binding;
mod volume_limits;
mod volume_restrictions;
mod volume_zone;
mod volumes;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Node, PodSpec, Taint, TopologySpreadConstraint, Volume};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::taints;
use crate::kubernetes::versions::NUMERIC_TOLERATIONS;

use self::dynamic_resources::DynamicResources;
use self::inter_pod_affinity::{InterPodAffinity, required_anti_affinity};
use self::node_local::NodeLocalFilters;
pub(crate) use self::scores::{best_nodes, nodes_to_score};
use self::taint_toleration::Tolerance;
use self::topology_spread::TopologySpread;
use self::volumes::PodVolumes;
pub(crate) use constraint::{Constraint, describe_resources};
pub(crate) use diagnosis::{
    Diagnosis, LostDevices, Refusals, Unplaced, UnplacedPod, offers_accelerators,
};

pub use self::gates::{has_batch_scheduler, is_gang_scheduled, is_gated, other_scheduler};
pub use self::inter_pod_affinity::{has_required_affinity, satisfies_affinity_of};
pub use self::node_constraints::NodeConstraints;
pub use self::node_set::NodeSet;
pub use self::node_state::{IncomingPod, NodeState, Occupant};
pub use self::placement::Placement;
pub use self::prepared::PreparedPod;
pub use self::rejection::{FilterPlugin, Rejection, Undecided};
pub use self::resources_fit::requests;
pub use self::scores::ScoringInputs;
pub use self::taint_toleration::{CORDON_TAINT, DisplayTaint};
pub(crate) use self::topology_spread::{BrokenSpread, first_broken_spread};
pub use self::topology_spread::{SpreadCounts, spread_counts, violated_spreads};
pub use self::volume_limits::{csi_driver, pod_csi_drivers};
pub(crate) use self::volumes::class_of_new_claim;
pub use self::volumes::{SingleAttachVolume, single_attach_volume, unread_storage_lists};
pub(crate) use resources_fit::{Demand, has_room, is_too_small, nodes_too_small};
pub(crate) use suitable::{
    UnusableDomains, small_for_good, spread_would_limit, suitable_nodes, unusable_domains,
};

/// The result of the scheduler's filters for one pod and node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Decision {
    /// Every filter passes.
    Fits,
    /// A filter certainly rejects the node.
    Refused(Rejection),
    /// No filter certainly rejects the node, but something was not read or is not modeled.
    Unknown(Undecided),
}

/// Returns the first rejection, or else the first unknown, or else `Fits`. Stops at a rejection.
fn combine_decisions(decisions: impl Iterator<Item = Decision>) -> Decision {
    let mut result = Decision::Fits;
    for decision in decisions {
        match (&decision, &result) {
            (Decision::Refused(_), _) => return decision,
            (Decision::Unknown(_), Decision::Fits) => result = decision,
            _ => {}
        }
    }
    result
}

/// Returns whether a pod has volumes or devices that constrain its placement or that of other pods,
/// or is gang-scheduled.
pub(crate) fn has_non_resource_needs(spec: &PodSpec) -> bool {
    !spec.volumes.iter().all(is_unconstrained_volume)
        || !spec.resource_claims.is_empty()
        || is_gang_scheduled(spec)
}

/// Returns whether a volume has no source that the scheduler's filters check.
fn is_unconstrained_volume(volume: &Volume) -> bool {
    let plain = Volume {
        name: volume.name.clone(),
        empty_dir: volume.empty_dir.clone(),
        host_path: volume.host_path.clone(),
        nfs: volume.nfs.clone(),
        ..Volume::default()
    };
    *volume == plain
}

/// Returns whether a pod has required affinity, anti-affinity or spread constraints, which make its
/// placement depend on other pods beyond the capacity they use.
pub(crate) fn depends_on_other_pods(spec: &PodSpec) -> bool {
    let hard =
        |constraint: &TopologySpreadConstraint| constraint.when_unsatisfiable == "DoNotSchedule";
    has_required_affinity(spec)
        || !required_anti_affinity(spec).is_empty()
        || spec.topology_spread_constraints.iter().any(hard)
}

/// Returns the node without its cordon, and without the taints whose key `is_dropped` accepts.
fn without_cordon_and_taints(node: &Node, is_dropped: fn(&str) -> bool) -> Cow<'_, Node> {
    if !node.spec.unschedulable && !node.spec.taints.iter().any(|taint| is_dropped(&taint.key)) {
        return Cow::Borrowed(node);
    }
    let mut copy = Node { spec: node.spec.clone(), ..Node::default() };
    copy.metadata.name.clone_from(&node.metadata.name);
    copy.metadata.labels.clone_from(&node.metadata.labels);
    copy.status.declared_features.clone_from(&node.status.declared_features);
    copy.status.allocatable.clone_from(&node.status.allocatable);
    copy.spec.unschedulable = false;
    copy.spec.taints.retain(|taint| !is_dropped(&taint.key));
    Cow::Owned(copy)
}

/// Decides whether a node could run the pod if it were empty and uncordoned, from its taints and
/// the pod's node constraints. Temporary taints are ignored, unless they announce its removal.
pub(crate) fn could_ever_run(
    snapshot: &Snapshot,
    node: &Node,
    constraints: &NodeConstraints,
) -> Decision {
    if let Err(unread) = snapshot.nodes.all() {
        return Decision::Unknown(Undecided::from_unread(unread));
    }
    let node = without_cordon_and_taints(node, taints::ends_with_return);
    let state = NodeState::new(&node);
    let filters: [&dyn Fn() -> Decision; _] = [
        &|| node_name::filter(&state, constraints),
        &|| taint_toleration::filter(&state, constraints, NUMERIC_TOLERATIONS.is_enabled(snapshot)),
        &|| node_affinity::filter(&state, constraints),
        &|| declared_features::filter(&state, constraints),
    ];
    combine_decisions(filters.iter().map(|filter| filter()))
}

/// Returns whether a node matches a pod's node selector and required node affinity.
pub(crate) fn matches_node_affinity(node: &Node, constraints: &NodeConstraints) -> bool {
    node_affinity::filter(&NodeState::new(node), constraints) == Decision::Fits
}

/// Returns the permanent taint that keeps such a pod off the node.
pub(crate) fn blocking_taint(
    snapshot: &Snapshot,
    node: &Node,
    constraints: &NodeConstraints,
) -> Option<Taint> {
    let node = without_cordon_and_taints(node, taints::is_temporary);
    let state = NodeState::new(&node);
    let (tolerance, taint) = taint_toleration::least_tolerated(
        &state,
        constraints,
        NUMERIC_TOLERATIONS.is_enabled(snapshot),
    )?;
    let refuses =
        tolerance == Tolerance::No && node_name::filter(&state, constraints) == Decision::Fits;
    refuses.then(|| taint.clone())
}

/// Maximum number of entries in a cache that is keyed by pod requirements.
const MAX_CACHE_ENTRIES: usize = 4096;

/// A pod's requests by resource name.
type Requests = BTreeMap<String, Option<i128>>;

/// Nodes grouped by their filter result.
pub type Decisions = BTreeMap<Decision, NodeSet>;

/// Like [`decide_all`], but returns one decision per node, in the order of [`Placement::nodes`].
pub fn decide_per_node(placement: &Placement<'_>, incoming: &IncomingPod<'_>) -> Vec<Decision> {
    let mut decisions = vec![Decision::Fits; placement.node_count()];
    for (decision, nodes) in decide_all(placement, incoming) {
        for node in nodes.iter() {
            decisions[node].clone_from(&decision);
        }
    }
    decisions
}

/// Runs the filters for a pod on every node.
///
/// The first rejecting filter, in scheduler order, provides the message. A certain rejection takes
/// precedence over an unknown result. Scheduling gates are ignored (see [`is_gated`]).
pub(crate) fn decide_all(placement: &Placement<'_>, incoming: &IncomingPod<'_>) -> Decisions {
    decide_all_prepared(placement, &PreparedPod::new(incoming))
}

/// Returns whether a node rejects a pod whatever the other nodes run. This is much cheaper than all filters.
pub(crate) fn is_rejected_locally(
    placement: &Placement<'_>,
    pod: &PreparedPod<'_>,
    node: NodeId,
) -> bool {
    matches!(NodeLocalFilters::new(placement, pod).run(placement.node(node)), Decision::Refused(_))
}

/// Returns whether every node rejects a pod, whatever the other nodes run.
pub(crate) fn is_rejected_everywhere(placement: &Placement<'_>, pod: &PreparedPod<'_>) -> bool {
    external_scheduler_decision(pod.incoming.spec).is_none()
        && NodeLocalFilters::new(placement, pod).passing_results().is_empty()
}

/// Returns the nodes that take a pod, may take it, or would once other pods have left them.
pub(crate) fn reachable_nodes(decisions: &Decisions) -> NodeSet {
    let mut nodes = NodeSet::default();
    for (decision, more) in decisions {
        if !matches!(decision, Decision::Refused(refusal) if !refusal.resolvable) {
            nodes.union_with(more);
        }
    }
    nodes
}

/// Like [`decide_all`], for a [`PreparedPod`].
pub(crate) fn decide_all_prepared(placement: &Placement<'_>, pod: &PreparedPod<'_>) -> Decisions {
    match external_scheduler_decision(pod.incoming.spec) {
        Some(decision) => Decisions::from([(decision, NodeSet::first_n(placement.node_count()))]),
        None => match Filters::new(placement, pod) {
            Ok(filters) => filters.run_on_all_nodes(filters.local.all_results(), true),
            Err(decision) => {
                Decisions::from([(decision, NodeSet::first_n(placement.node_count()))])
            }
        },
    }
}

/// Like [`decide_all`], but cached, and returns only the nodes that fit or may fit.
pub(crate) fn feasible_nodes(placement: &Placement<'_>, pod: &PreparedPod<'_>) -> Rc<Decisions> {
    pod.cached_decisions(placement, || match external_scheduler_decision(pod.incoming.spec) {
        Some(decision) => {
            Rc::new(Decisions::from([(decision, NodeSet::first_n(placement.node_count()))]))
        }
        None => passing_nodes(placement, pod),
    })
}

/// Returns the nodes that pass or may pass the default filters, regardless of the pod's scheduler.
/// This shares its cache with [`feasible_nodes`], so call only one of the two for a given pod.
pub(crate) fn feasible_nodes_any_scheduler(
    placement: &Placement<'_>,
    pod: &PreparedPod<'_>,
) -> Rc<Decisions> {
    pod.cached_decisions(placement, || passing_nodes(placement, pod))
}

fn passing_nodes(placement: &Placement<'_>, pod: &PreparedPod<'_>) -> Rc<Decisions> {
    let local = NodeLocalFilters::new(placement, pod).passing_results();
    // In a full cluster most attempts end here, before the costly counting of other pods.
    if local.is_empty() {
        return local;
    }
    let Ok(filters) = Filters::new(placement, pod) else { return Rc::default() };
    if filters.affected_nodes().is_empty() {
        return local;
    }
    Rc::new(filters.run_on_all_nodes(Rc::unwrap_or_clone(local), false))
}

/// Returns whether only node-local filters apply, so that volumes and pods on other nodes do not
/// affect this pod.
pub(crate) fn only_node_local_filters_apply(
    placement: &Placement<'_>,
    pod: &PreparedPod<'_>,
) -> bool {
    external_scheduler_decision(pod.incoming.spec).is_none()
        && Filters::new(placement, pod).is_ok_and(|filters| filters.affected_nodes().is_empty())
}

/// Returns the nodes in `nodes` that lack capacity for the pod only because of the pods on them.
pub(crate) fn full_nodes(
    placement: &Placement<'_>,
    pod: &PreparedPod<'_>,
    nodes: &NodeSet,
) -> NodeSet {
    let classes = placement.snapshot.device_classes.loaded();
    let is_full = |node: &NodeState<'_>| {
        let decision = resources_fit::filter(node, &pod.requests, classes);
        matches!(decision, Decision::Refused(refusal) if refusal.resolvable)
    };
    pod.node_local.full.read(
        placement,
        || placement.ids().filter(|node| is_full(&placement.initial.nodes[*node])).collect(),
        |full, node, state| full.set(node, is_full(state)),
        |full| nodes.split(full).1,
    )
}

/// Returns whether [`decide_all`] would find a node for the pod, stopping at the first one. With
/// `or_may`, unknown results count as fits.
pub(crate) fn fits_anywhere(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    or_may: bool,
) -> bool {
    if let Some(decision) = external_scheduler_decision(incoming.spec) {
        return placement.node_count() > 0 && counts_as_fit(&decision, or_may);
    }
    let pod = PreparedPod::new(incoming);
    let Ok(filters) = Filters::new(placement, &pod) else {
        return false;
    };
    let initial = filters.local.initial_results();
    let candidates = initial.iter().filter(|(local, _)| counts_as_fit(local, or_may)).flat_map(
        |(local, nodes)| {
            let unchanged = nodes.iter().filter(move |node| !placement.changed_ids.contains(*node));
            unchanged.map(move |node| (local.clone(), node))
        },
    );
    let changed = placement.changed_nodes().map(|(node, state)| (filters.local.run(state), node));
    candidates
        .chain(changed)
        .any(|(local, node)| counts_as_fit(&filters.with_cross_node_filters(local, node), or_may))
}

/// Returns whether a decision is `Fits`, or is unknown and `or_may` is set.
fn counts_as_fit(decision: &Decision, or_may: bool) -> bool {
    match decision {
        Decision::Fits => true,
        Decision::Unknown(_) => or_may,
        Decision::Refused(_) => false,
    }
}

/// Like [`decide_all`], for a single node.
pub(crate) fn decide_on_node(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    node: NodeId,
) -> Decision {
    decide_on_node_prepared(placement, &PreparedPod::new(incoming), node)
}

/// Like [`decide_on_node`], for a pod that is tried many times.
pub(crate) fn decide_on_node_prepared(
    placement: &Placement<'_>,
    pod: &PreparedPod<'_>,
    node: NodeId,
) -> Decision {
    if let Some(decision) = external_scheduler_decision(pod.incoming.spec) {
        return decision;
    }
    match Filters::new(placement, pod) {
        Ok(filters) => {
            filters.with_cross_node_filters(filters.local.run(placement.node(node)), node)
        }
        Err(decision) => decision,
    }
}

/// Returns an unknown decision for all nodes if the pod is gang-scheduled or uses another
/// scheduler.
fn external_scheduler_decision(spec: &PodSpec) -> Option<Decision> {
    if let Some(scheduler) = other_scheduler(spec) {
        return Some(Decision::Unknown(format!("what scheduler {scheduler} decides").into()));
    }
    is_gang_scheduled(spec)
        .then(|| Decision::Unknown("when the scheduler places its group of pods".into()))
}

/// A cross-node filter, with the state it precomputed for one pod. Unlike the filters in
/// [`NodeLocalFilters`], its results are not cached, so it may read anything.
trait Filter<'a> {
    /// Returns the nodes that this filter might not pass. It is not run on any other node.
    fn affected_nodes(&self, placement: &Placement<'_>) -> NodeSet;

    /// Evaluates one node.
    fn filter(&self, node: &NodeState<'a>) -> Decision;

    /// Optional optimization. Returns sets such that nodes with the same membership in all of them
    /// get the same decision, so only one node per class is evaluated.
    fn equivalence_sets(&self, _: &Placement<'_>) -> Option<Vec<NodeSet>> {
        None
    }
}

/// All filters, with their PreFilter state for one pod.
struct Filters<'f, 'a> {
    placement: &'f Placement<'a>,
    local: NodeLocalFilters<'f, 'a>,
    /// The PreFilter result, which applies to every node.
    pre_filter: Decision,
    /// Cross-node filters, each with the nodes that it affects.
    cross_node: Vec<(NodeSet, Box<dyn Filter<'a> + 'f>)>,
}

impl<'f, 'a: 'f> Filters<'f, 'a> {
    /// Runs PreFilter. Returns the rejection as the error if it rules out every node.
    fn new(placement: &'f Placement<'a>, pod: &'f PreparedPod<'a>) -> Result<Self, Decision> {
        let incoming = &pod.incoming;
        let volumes = PodVolumes::new(placement, incoming);
        let resources = DynamicResources::new(placement, incoming);
        let pre_filter =
            combine_decisions([resources.pre_filter(), volumes.pre_filter()].into_iter());
        if let Decision::Refused(_) = pre_filter {
            return Err(pre_filter);
        }
        let local = NodeLocalFilters::new(placement, pod);
        let mut filters = Self { placement, local, pre_filter, cross_node: Vec::new() };
        // These filters need node labels, which are unavailable if Nodes were not read.
        if placement.check_nodes_read().is_ok() {
            filters.add(volumes);
            filters.add(TopologySpread::new(placement, incoming));
            filters.add(InterPodAffinity::new(placement, incoming));
            filters.add(resources);
            #[cfg(test)]
            filters.add(testing::TestFilter::new(incoming));
        }
        Ok(filters)
    }

    /// Adds a cross-node filter, unless it passes every node.
    fn add(&mut self, filter: impl Filter<'a> + 'f) {
        let affected = filter.affected_nodes(self.placement);
        if !affected.is_empty() {
            self.cross_node.push((affected, Box::new(filter)));
        }
    }

    /// Combines a node's node-local result with PreFilter and the cross-node filters.
    fn with_cross_node_filters(&self, local: Decision, node: NodeId) -> Decision {
        let cross_node = self.cross_node.iter().filter(|(affected, _)| affected.contains(node));
        let cross_node = cross_node.map(|(_, filter)| filter.filter(self.placement.node(node)));
        combine_decisions([self.pre_filter.clone(), local].into_iter().chain(cross_node))
    }

    /// Returns the nodes whose decision may differ from their node-local result.
    fn affected_nodes(&self) -> NodeSet {
        if self.pre_filter != Decision::Fits {
            return NodeSet::first_n(self.placement.node_count());
        }
        let mut nodes = NodeSet::default();
        self.cross_node.iter().for_each(|(affected, _)| nodes.union_with(affected));
        nodes
    }

    /// Adds the cross-node filters to the node-local results. The nodes that they reject are omitted
    /// unless `include_rejected` is set.
    fn run_on_all_nodes(&self, local: Decisions, include_rejected: bool) -> Decisions {
        let affected = self.affected_nodes();
        if affected.is_empty() {
            return local;
        }
        let equivalence_sets = self.equivalence_sets();
        let mut decisions = Decisions::new();
        for (local, nodes) in local {
            let (settled, mut remaining) = match &local {
                Decision::Refused(_) => (nodes, NodeSet::default()),
                _ => nodes.split(&affected),
            };
            if !settled.is_empty() {
                decisions.entry(local.clone()).or_default().union_with(&settled);
            }

            while let Some(node) = remaining.iter().next() {
                let decision = self.with_cross_node_filters(local.clone(), node);
                let equivalent = match &equivalence_sets {
                    Some(sets) => sets.iter().fold(remaining.clone(), |equivalent, set| {
                        equivalent.retain_same_membership(node, set)
                    }),
                    None => NodeSet::from_iter([node]),
                };
                remaining.subtract(&equivalent);
                if include_rejected || !matches!(decision, Decision::Refused(_)) {
                    decisions.entry(decision).or_default().union_with(&equivalent);
                }
            }
        }
        decisions
    }

    /// Returns the sets that distinguish nodes for any cross-node filter, or `None` if one of the
    /// filters provides none.
    fn equivalence_sets(&self) -> Option<Vec<NodeSet>> {
        let mut sets = Vec::new();
        for (affected, filter) in &self.cross_node {
            sets.extend(filter.equivalence_sets(self.placement)?);
            sets.push(affected.clone());
        }
        Some(sets)
    }
}

#[cfg(test)]
mod tests {
    use super::testing::{
        cluster, filter_results, filter_results_on, incoming, partial_cluster, pod,
    };
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::{NotRead, NotReadReason, Scope};

    const CLUSTER: &str = r#"
        node a
        node b {spec: {unschedulable: true}}
        pod d/one @a {spec: {containers: [{name: c, resources: {requests: {cpu: 3}}, ports: [{containerPort: 80, hostPort: 80}]}]}}
        pod d/done @a {status: {phase: Succeeded}, spec: {containers: [{name: c, resources: {requests: {cpu: 3}}}]}}
        pod d/pending {spec: {containers: [{name: c, resources: {requests: {cpu: 3}}}]}}
    "#;
    const SMALL: &str = "{spec: {containers: [{name: c, resources: {requests: {cpu: 1}}}]}}";
    const LARGE: &str = "{spec: {containers: [{name: c, resources: {requests: {cpu: 2}}}]}}";

    fn fitting_nodes(decisions: &Decisions) -> Vec<usize> {
        let mut nodes = NodeSet::default();
        let fits = decisions.iter().filter(|(decision, _)| **decision == Decision::Fits);
        fits.for_each(|(_, group)| nodes.union_with(group));
        nodes.iter().map(usize::from).collect::<Vec<_>>()
    }

    #[test]
    fn every_caller_obeys_every_filter() {
        let snapshot = cluster("node a\nnode b\nnode c");
        let placement = Placement::new(&snapshot);
        let refused = pod("{metadata: {labels: {test-filter: refuses}}}");
        let taken = pod("{metadata: {labels: {test-filter: refuses-b}}}");
        for (pod, expected) in [(&refused, vec![]), (&taken, vec![0, 2])] {
            let incoming = incoming(pod);
            assert_eq!(fitting_nodes(&decide_all(&placement, &incoming)), expected);
            assert_eq!(
                fitting_nodes(&feasible_nodes(&placement, &PreparedPod::new(&incoming))),
                expected
            );
            assert_eq!(
                fitting_nodes(&feasible_nodes_any_scheduler(
                    &placement,
                    &PreparedPod::new(&incoming)
                )),
                expected
            );
            assert_eq!(fits_anywhere(&placement, &incoming, true), !expected.is_empty());
            for node in 0..3 {
                let fits = decide_on_node(&placement, &incoming, node.into()) == Decision::Fits;
                assert_eq!(fits, expected.contains(&node), "{node}");
            }
        }
    }

    /// Generates a pod with a random label, hard spread constraints and required affinity terms.
    fn any_pod(rng: &mut fastrand::Rng) -> String {
        let app = rng.char('a'..='b');
        let [spread, apart, near] = [2, 1, rng.usize(..4) / 3]
            .map(|most| Vec::from_iter((0..rng.usize(..=most)).map(|_| any_term(rng))).join(", "));
        let required = "requiredDuringSchedulingIgnoredDuringExecution";
        format!(
            "{{metadata: {{labels: {{app: {app}}}}}, spec: {{topologySpreadConstraints: [{spread}], \
                affinity: {{podAntiAffinity: {{{required}: [{apart}]}}, \
                podAffinity: {{{required}: [{near}]}}}}}}}}"
        )
    }

    /// Generates YAML that parses both as a spread constraint and as an affinity term.
    fn any_term(rng: &mut fastrand::Rng) -> String {
        let (key, app) = (["host", "zone"][rng.usize(..2)], rng.char('a'..='b'));
        let unknown = ["", ", namespaceSelector: {matchLabels: {a: b}}"][rng.usize(..6) / 5];
        format!(
            "{{topologyKey: {key}, labelSelector: {{matchLabels: {{app: {app}}}}}, maxSkew: 1, \
                whenUnsatisfiable: DoNotSchedule{unknown}}}"
        )
    }

    #[test]
    fn batched_decisions_match_per_node_decisions() {
        for seed in 0..crate::kubernetes::testing::sweep_size(500) {
            let rng = &mut fastrand::Rng::with_seed(seed);
            let mut text = String::new();
            for index in 0..7 {
                let zone = ["", "zone: p", "zone: q", "zone: r"][rng.usize(..4)];
                text += &format!("node n{index} {{metadata: {{labels: {{{zone}}}}}}}\n");
                text += &format!("pod d/p{index} @n{} {}\n", rng.usize(..7), any_pod(rng));
            }
            let (snapshot, pod) = (cluster(&text), pod(&any_pod(rng)));
            let (placement, incoming) = (Placement::new(&snapshot), incoming(&pod));
            let per_node = placement.ids().map(|node| decide_on_node(&placement, &incoming, node));
            assert_eq!(
                decide_per_node(&placement, &incoming),
                Vec::from_iter(per_node),
                "seed {seed}"
            );
        }
    }

    #[test]
    fn changing_a_clone_leaves_the_original_unchanged() {
        let snapshot = cluster(CLUSTER);
        let before = Placement::new(&snapshot);
        let mut after = before.clone();
        assert_eq!(
            filter_results_on(&before, LARGE),
            ["Insufficient cpu", "node(s) were unschedulable"]
        );
        assert!(after.terminate(0.into(), "d", "one"));
        assert_eq!(
            filter_results_on(&after, LARGE),
            ["Insufficient cpu", "node(s) were unschedulable"]
        );
        assert_eq!(after.remove(0.into(), "d", "one").map(|pod| pod.terminating), Some(true));
        assert!(
            after.remove(0.into(), "d", "one").is_none()
                && !after.terminate(0.into(), "d", "one")
                && !after.terminate(9.into(), "d", "one")
        );
        after.uncordon(1.into());
        assert_eq!(filter_results_on(&after, LARGE), ["fits", "fits"]);
        after.cordon(0.into());
        let small = pod(SMALL);
        let IncomingPod { namespace, labels, spec } = incoming(&small);
        for _ in 0..3 {
            after
                .bind(1.into(), Occupant { namespace, name: "", labels, spec, terminating: false });
        }
        assert_eq!(
            filter_results_on(&after, LARGE),
            ["node(s) were unschedulable", "Insufficient cpu"]
        );
        assert_eq!(filter_results_on(&after, SMALL), ["node(s) were unschedulable", "fits"]);
        assert_eq!(after.node(1.into()).requested("cpu"), Some(3000));
        after.remove(1.into(), "d", "");
        assert_eq!(after.node(1.into()).requested("cpu"), Some(2000));
        assert_eq!(
            filter_results_on(&before, LARGE),
            ["Insufficient cpu", "node(s) were unschedulable"]
        );
        assert_eq!((before.node_id("b"), before.node_id("c")), (Some(1.into()), None));
    }

    #[test]
    fn first_rejection_overrides_unknown_and_gives_the_message() {
        let snapshot = cluster(CLUSTER);
        let claim = "{spec: {resourceClaims: [{name: r}], nodeSelector: {host: a}, containers: \
            [{name: c, resources: {requests: {cpu: 2}}}]}}";
        assert_eq!(
            filter_results(&snapshot, claim),
            ["Insufficient cpu", "node(s) were unschedulable"]
        );
        // A PreFilter rejection applies to every node.
        let claim = claim.replace("{name: r}", "{name: r, resourceClaimName: x}");
        assert_eq!(filter_results(&snapshot, &claim), ["could not find ResourceClaim \"d/x\""; 2]);
        assert_eq!(
            filter_results(
                &snapshot,
                "{spec: {nodeSelector: {host: c}, containers: [{name: c, resources: {requests: \
                    {cpu: 2}}}]}}"
            )[0],
            "node(s) didn't match Pod's node affinity/selector"
        );
        assert_eq!(
            filter_results(&snapshot, "{spec: {nodeName: b, schedulerName: default-scheduler}}"),
            ["node(s) didn't match the requested node name", "node(s) were unschedulable"]
        );
    }

    #[test]
    fn custom_scheduler_gives_unknown() {
        assert_eq!(
            filter_results(&cluster(CLUSTER), "{spec: {schedulerName: volcano}}"),
            ["? what scheduler volcano decides"; 2]
        );
    }

    #[test]
    fn gang_scheduled_pods_give_unknown() {
        for group in ["schedulingGroup: {podGroupName: g}", "workloadRef: {name: w, podGroup: g}"] {
            assert_eq!(
                filter_results(&cluster(CLUSTER), &format!("{{spec: {{{group}}}}}")),
                ["? when the scheduler places its group of pods"; 2]
            );
        }
    }

    #[test]
    fn most_volume_types_fit_any_node() {
        for kind in [
            "hostPath: {path: /}",
            "emptyDir: {}",
            "configMap: {name: x}",
            "csi: {driver: x}",
            "persistentVolumeClaim: null",
            "azureDisk: {diskURI: x}",
        ] {
            let pod = format!("{{spec: {{volumes: [{{name: v, {kind}}}]}}}}");
            assert_eq!(filter_results(&cluster("node a"), &pod), ["fits"], "{kind}");
        }
    }

    #[test]
    fn pods_that_were_not_read_make_everything_unknown_but_refusals() {
        let refused =
            NotRead { kind: Kind::Pod, scope: Scope::Cluster, reason: NotReadReason::Forbidden };
        let mut snapshot = partial_cluster(CLUSTER);
        snapshot.objects.record_coverage(Kind::Node, Scope::Cluster, Ok(()));
        snapshot.objects.record_coverage(Kind::Pod, Scope::Cluster, Err(refused));
        assert_eq!(
            filter_results(&snapshot, LARGE),
            ["Insufficient cpu", "node(s) were unschedulable"]
        );
        assert_eq!(
            filter_results(&snapshot, SMALL),
            [
                "? how much room the pods on node a leave: not allowed to list pods on node a",
                "node(s) were unschedulable"
            ]
        );
        snapshot.objects.record_coverage(Kind::Pod, Scope::Node("a".to_owned()), Ok(()));
        assert_eq!(
            filter_results(&snapshot, SMALL),
            ["? affinity between pods: not allowed to list pods", "node(s) were unschedulable"]
        );
    }

    #[test]
    fn detects_gates_and_other_schedulers() {
        assert!(is_gated(&pod("{spec: {schedulingGates: [{name: x}]}}").spec));
        assert!(!is_gated(&PodSpec::default()));
        assert_eq!(other_scheduler(&pod("{spec: {schedulerName: ''}}").spec), None);
    }
}
