//! Pods that were Pending before the drain and belong to workloads that it does not affect.
//!
//! The scheduler retries them whenever the cluster changes
//! (`pkg/scheduler/backend/queue/scheduling_queue.go`), so they may take the capacity that a
//! replacement needs. Their placement is not simulated. Instead, a replacement is reported as
//! undecided if they could keep it off every node.

use foldhash::HashMap;

use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::listing::Listing;
use crate::cluster::objects::{Pod, PodSpec};
use crate::kubernetes::scheduling::load::{Load, StoredLoad};
use crate::kubernetes::scheduling::{
    self, Decision, IncomingPod, NodeConstraints, NodeSet, Occupant, Placement, PreparedPod,
};

use super::model::Model;
use super::sampling::order::constrain_each_other;

/// A group of equivalent Pending pods that compete with replacements. Pods are grouped if they have
/// the same controller, or if they need the same from a node and only compete for resources.
#[derive(Debug)]
pub(crate) struct PendingRival<'a> {
    /// The first pod of the group.
    pub pod: &'a Pod,
    incoming: IncomingPod<'a>,
    prepared: PreparedPod<'a>,
    /// The total resource requests of the group.
    pub(super) load: Load<'a>,
    /// The node that is nominated for the pods after a preemption.
    nominated: Option<NodeId>,
    /// Whether the pods interact with the simulated ones only through resource usage.
    resources_only: bool,
}

/// The pods that wait for a node. Every event asks about them, so their requirements are parsed once.
#[derive(Debug, Default)]
pub(super) struct UnscheduledPods {
    /// The pods of each controller, with the index of their requirements if all have the same ones
    /// and none has a nominated node.
    groups: Vec<(Vec<PodId>, Option<usize>)>,
    requirements: Vec<(StoredLoad, NodeConstraints)>,
}

impl UnscheduledPods {
    pub(super) fn new(all: &Listing<Pod>) -> Self {
        let (mut found, mut known) = (Self::default(), HashMap::default());
        for group in groups_by_controller(all) {
            let first = all.at(group[0]);
            let mut pods = group.iter().map(|id| all.at(*id));
            let is_plain =
                |pod: &Pod| pod.spec == first.spec && pod.status.nominated_node_name.is_empty();
            let index = pods.all(is_plain).then(|| {
                let load = StoredLoad::for_pod(&IncomingPod::from_pod(first));
                *known.entry((load, NodeConstraints::from_spec(&first.spec))).or_insert_with_key(
                    |new| {
                        found.requirements.push(new.clone());
                        found.requirements.len() - 1
                    },
                )
            });
            found.groups.push((group, index));
        }
        found
    }

    /// Returns the groups, without those for which the cluster is plainly too full.
    pub(super) fn hopeful_groups(&self, placement: &Placement<'_>) -> Vec<&[PodId]> {
        self.groups_except(|load, constraints| placement.is_too_full_for(load, constraints))
    }

    /// Returns the groups, without those whose requirements are known and rule them out.
    fn groups_except(
        &self,
        is_ruled_out: impl Fn(&Load<'_>, &NodeConstraints) -> bool,
    ) -> Vec<&[PodId]> {
        let all = self.requirements.iter();
        let ruled_out: Vec<bool> =
            all.map(|(load, constraints)| is_ruled_out(&load.get(), constraints)).collect();
        let groups = self.groups.iter().filter(|(_, index)| index.is_none_or(|at| !ruled_out[at]));
        groups.map(|(pods, _)| pods.as_slice()).collect()
    }
}

fn groups_by_controller(pods: &Listing<Pod>) -> Vec<Vec<PodId>> {
    let mut groups: Vec<Vec<PodId>> = Vec::new();
    for (index, pod) in
        pods.loaded().ids().zip(pods.loaded()).filter(|(_, pod)| is_schedulable(pod))
    {
        let same = |other: &PodId| same_controller(pod, pods.at(*other));
        match groups.last_mut() {
            Some(group) if group.first().is_some_and(same) => group.push(index),
            _ => groups.push(vec![index]),
        }
    }
    groups
}

pub(super) fn is_schedulable(pod: &Pod) -> bool {
    pod.node().is_none()
        && !pod.is_finished()
        && !pod.metadata.is_terminating()
        && !scheduling::is_gated(&pod.spec)
}

fn same_controller(one: &Pod, other: &Pod) -> bool {
    let (one, other) = (&one.metadata, &other.metadata);
    one.namespace == other.namespace
        && one.controller().is_some()
        && one.controller() == other.controller()
}

/// Returns the Pending pods that may fit on a node once the drained pods are gone.
pub(super) fn pending_rivals<'a>(model: &Model<'a>) -> Vec<PendingRival<'a>> {
    let unscheduled = model.baseline.unscheduled_pods();
    if unscheduled.groups.is_empty() || !model.removes_anything() {
        return Vec::new();
    }
    let mut placement = model.placement.clone();
    for candidate in
        model.candidates.iter().filter(|candidate| model.is_removal_requested(candidate))
    {
        let meta = &candidate.pod.metadata;
        placement.remove(candidate.node, &meta.namespace, &meta.name);
    }
    let mut pending_rivals: Vec<PendingRival<'a>> = Vec::new();
    let hopeful = unscheduled.hopeful_groups(&placement).into_iter();
    for pending_rival in hopeful.filter_map(|group| PendingRival::new(model, &placement, group)) {
        match pending_rivals.iter_mut().find(|other| other.is_equivalent(&pending_rival)) {
            Some(other) => other.load.add(&pending_rival.load, 1),
            None => pending_rivals.push(pending_rival),
        }
    }
    pending_rivals
}

/// Returns the placement without any pod that the event may stop.
pub(super) fn without_candidates<'a>(model: &Model<'a>) -> Placement<'a> {
    let mut placement = model.placement.clone();
    for candidate in model.candidates.iter() {
        let meta = &candidate.pod.metadata;
        placement.remove(candidate.node, &meta.namespace, &meta.name);
    }
    placement
}

/// Binds unrelated Pending pods to the uncordoned nodes ahead of any replacement. Returns the pods
/// that fit.
pub(super) fn schedule_rivals_first<'a>(
    model: &Model<'a>,
    placement: &mut Placement<'a>,
) -> Vec<&'a Pod> {
    let mut placed = Vec::new();
    let is_too_large = |load: &Load<'_>, _: &NodeConstraints| {
        model.nodes.iter().all(|node| placement.lacks_room_for(*node, load))
    };
    for group in model.baseline.unscheduled_pods().groups_except(is_too_large) {
        for pod in group.iter().map(|index| model.baseline.pod(*index)) {
            let prepared = PreparedPod::new(&IncomingPod::from_pod(pod));
            let fits = |node: &&NodeId| {
                !scheduling::is_rejected_locally(placement, &prepared, **node)
                    && scheduling::decide_on_node_prepared(placement, &prepared, **node)
                        == Decision::Fits
            };
            let Some(node) = model.nodes.iter().find(fits).filter(|_| !is_simulated(model, pod))
            else {
                break;
            };
            placement.bind(*node, Occupant::from_pod(pod));
            placed.push(pod);
        }
    }
    placed
}

/// Returns whether a Pending pod is part of the simulation.
fn is_simulated(model: &Model<'_>, pod: &Pod) -> bool {
    model.waiting.iter().any(|waiting| std::ptr::eq(waiting.pod, pod))
}

impl<'a> PendingRival<'a> {
    /// Builds a group from equivalent pods. Returns `None` if they are all part of the simulation,
    /// or if no node fits them.
    fn new(model: &Model<'a>, placement: &Placement<'a>, group: &[PodId]) -> Option<Self> {
        let pod = group
            .iter()
            .map(|index| model.baseline.pod(*index))
            .find(|pod| !is_simulated(model, pod))?;
        let incoming = IncomingPod::from_pod(pod);
        let mut new = Self {
            pod,
            incoming,
            prepared: PreparedPod::new(&incoming),
            load: Load::default(),
            nominated: placement.node_id(&pod.status.nominated_node_name),
            resources_only: false,
        };
        if new.feasible_nodes(placement).is_empty() {
            return None;
        }
        new.load.add(&new.prepared.load(), group.len());
        new.resources_only = new.competes_only_for_resources(model);
        Some(new)
    }

    /// Returns the nodes on which one of the pods may fit.
    fn feasible_nodes(&self, placement: &Placement<'a>) -> NodeSet {
        let mut nodes: NodeSet = self.nominated.into_iter().collect();
        for feasible in scheduling::feasible_nodes_any_scheduler(placement, &self.prepared).values()
        {
            nodes.union_with(feasible);
        }
        nodes
    }

    fn competes_only_for_resources(&self, model: &Model<'a>) -> bool {
        let waiting = model.waiting.iter().map(|waiting| IncomingPod::from_pod(waiting.pod));
        let templates = model.controllers.iter().filter_map(|controller| controller.template);
        self.nominated.is_none()
            && scheduling::only_node_local_filters_apply(&model.placement, &self.prepared)
            && !waiting.chain(templates).any(|pod| self.constrains(&pod))
    }

    fn is_equivalent(&self, other: &Self) -> bool {
        self.resources_only
            && other.resources_only
            && self.prepared.has_same_requirements(&other.prepared)
    }

    /// Returns whether the group's placement affects `pod` other than through resource usage.
    pub(super) fn constrains(&self, pod: &IncomingPod<'a>) -> bool {
        constrain_each_other(pod, &self.incoming) || shares_claim(pod, &self.incoming)
    }
}

/// Returns a rival that could keep `pod`, which requests `load`, off all of its feasible `nodes`.
pub(super) fn blocking_rival<'c, 'a>(
    pending_rivals: &'c [PendingRival<'a>],
    placement: &Placement<'a>,
    pod: &IncomingPod<'a>,
    load: &Load<'a>,
    nodes: &NodeSet,
) -> Option<&'c PendingRival<'a>> {
    let mut rivals = pending_rivals.iter().filter(|pending_rival| pending_rival.constrains(pod));
    if let Some(rival) =
        rivals.find(|pending_rival| !pending_rival.feasible_nodes(placement).is_empty())
    {
        return Some(rival);
    }
    let leaves_room = |others: &[&PendingRival<'a>]| {
        placement.keeps_room_for(load, std::slice::from_ref(nodes), 0, &total_load(others))
    };
    let mut others: Vec<_> = pending_rivals.iter().collect();
    // If there is capacity for all rivals, there is no need to filter nodes for each.
    if others.is_empty() || leaves_room(&others) {
        return None;
    }
    others.retain(|pending_rival| {
        !nodes.split(&pending_rival.feasible_nodes(placement)).1.is_empty()
    });
    others.first().copied().filter(|_| !leaves_room(&others))
}

fn total_load<'a>(rivals: &[&PendingRival<'a>]) -> Load<'a> {
    let mut all = Load::default();
    rivals.iter().for_each(|rival| all.add(&rival.load, 1));
    all
}

/// Returns whether both pods use the same claim, which may be usable by only one of them.
fn shares_claim(one: &IncomingPod<'_>, other: &IncomingPod<'_>) -> bool {
    fn claim_names(spec: &PodSpec) -> impl Iterator<Item = &str> {
        let claims =
            spec.volumes.iter().filter_map(|volume| volume.persistent_volume_claim.as_ref());
        claims.map(|claim| claim.claim_name.as_str())
    }
    one.namespace == other.namespace
        && claim_names(one.spec).any(|claim| claim_names(other.spec).any(|other| other == claim))
}
