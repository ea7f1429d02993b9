//! The Pending pods of other workloads, which may take the room that a rollout frees.
//!
//! In a broken cluster most of them fit nowhere. Each would be tried again in every pass of every
//! run, so they are sorted out first.

use std::collections::BTreeSet;

use crate::cluster::objects::Pod;
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::scheduling::{self, IncomingPod, NodeSet, Placement, PreparedPod};
use crate::kubernetes::workloads::replica_set;
use crate::simulation::eviction::sampling::order::constrain_each_other;

use super::plan::Plan;

/// Largest number of Pending pods that take part in a run.
const MAX_RIVALS: usize = 200;

/// Pending pods with the same spec and labels.
#[derive(Debug)]
pub(super) struct PendingGroup<'a> {
    pods: Vec<&'a Pod>,
    load: Load<'a>,
    /// The index of the first group with the same load. Most groups have one of a few sizes.
    size: usize,
    has_non_resource_needs: bool,
    prospect: Prospect,
}

/// The reason why a group's pods are Pending before any rollout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Prospect {
    MayFit,
    /// A node has room, but the rules between pods or their volumes exclude it.
    Constrained,
    NoRoom,
}

pub(super) fn pending_groups<'a>(placement: &Placement<'a>) -> Vec<PendingGroup<'a>> {
    let waiting = placement.snapshot().pods.loaded().filter(|pod| {
        pod.node().is_none() && replica_set::is_active(pod) && !scheduling::is_gated(&pod.spec)
    });
    let waiting: Vec<&Pod> = waiting.collect();
    let alike = waiting.chunk_by(|one, next| {
        one.spec == next.spec
            && one.metadata.labels == next.metadata.labels
            && one.metadata.namespace == next.metadata.namespace
    });
    let mut groups: Vec<PendingGroup<'a>> = Vec::new();
    for pods in alike {
        groups.push(PendingGroup::new(placement, pods, &groups));
    }
    groups
}

/// Returns the pods that may get a node during some rollouts. Only the pods of those rollouts, which
/// are `own`, give up any room.
pub(super) fn find<'a>(
    groups: &[PendingGroup<'a>],
    placement: &Placement<'a>,
    plans: &[Plan<'_>],
    own: &BTreeSet<(&str, &str)>,
) -> Vec<&'a Pod> {
    if groups.is_empty() {
        return Vec::new();
    }
    let (vacated, nodes) = without_pods_of(placement, plans);
    let templates = plans.iter().flat_map(Plan::parts).map(|part| &part.template);
    let old = plans
        .iter()
        .flat_map(|plan| plan.old.chunk_by(|a, b| a.metadata.labels == b.metadata.labels));
    let mut movers: Vec<&Pod> = templates.chain(old.map(|pods| pods[0])).collect();

    let (mut rivals, mut constrained) = (Vec::new(), Vec::new());
    let mut room_by_size = vec![None; groups.len()];
    for group in groups {
        let has_room = *room_by_size[group.size].get_or_insert_with(|| {
            nodes.iter().any(|node| !vacated.lacks_room_for(node, &group.load))
        });

        // The pods that leave may also have held its volume.
        let has_chance = has_room || group.has_non_resource_needs;
        if group.prospect == Prospect::MayFit
            || has_chance
                && scheduling::fits_anywhere(&vacated, &IncomingPod::from_pod(group.pods[0]), true)
        {
            movers.push(group.pods[0]);
            rivals.push(group);
        } else if group.prospect == Prospect::Constrained || has_room {
            constrained.push(group);
        }
    }
    // A pod that comes or goes can satisfy the spread or the affinity of another.
    constrained.retain(|group| movers.iter().any(|pod| group.depends_on(pod)));

    let pods = rivals.into_iter().chain(constrained).flat_map(|group| &group.pods);
    pods.copied().filter(|pod| !own.contains(&pod.key())).take(MAX_RIVALS).collect()
}

/// Returns the placement without the existing pods of some rollouts, and the nodes that they leave.
pub(super) fn without_pods_of<'a>(
    placement: &Placement<'a>,
    plans: &[Plan<'_>],
) -> (Placement<'a>, NodeSet) {
    let (mut vacated, mut nodes) = (placement.clone(), NodeSet::default());
    for pod in plans.iter().flat_map(Plan::existing_pods) {
        if let Some(node) = pod.node().and_then(|name| vacated.node_id(name)) {
            vacated.remove(node, &pod.metadata.namespace, &pod.metadata.name);
            nodes.insert(node);
        }
    }
    (vacated, nodes)
}

impl<'a> PendingGroup<'a> {
    fn new(placement: &Placement<'a>, pods: &[&'a Pod], earlier: &[Self]) -> Self {
        let incoming = IncomingPod::from_pod(pods[0]);
        let prepared = PreparedPod::new(&incoming);
        let prospect = if scheduling::is_rejected_everywhere(placement, &prepared) {
            Prospect::NoRoom
        } else if scheduling::fits_anywhere(placement, &incoming, true) {
            Prospect::MayFit
        } else {
            Prospect::Constrained
        };
        let has_non_resource_needs = scheduling::has_non_resource_needs(incoming.spec);
        let load = prepared.load();
        let size = earlier.iter().position(|other| other.load == load).unwrap_or(earlier.len());
        Self { pods: pods.to_vec(), load, size, has_non_resource_needs, prospect }
    }

    fn depends_on(&self, other: &Pod) -> bool {
        constrain_each_other(&IncomingPod::from_pod(self.pods[0]), &IncomingPod::from_pod(other))
    }
}
