//! Schedules pending pods.
//!
//! The drain simulation places a pending pod only if its controller has a bound pod as a model. So
//! the first pod of each controller goes to a node that fits, and the simulation places the rest.

use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::{Condition, Pod, PodStatus};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::new_pod::{self, NewPod};
use crate::kubernetes::scheduling::{
    self, Decision, IncomingPod, Occupant, Placement, PreparedPod,
};
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::model::{Effort, PodTemplates};
use crate::simulation::eviction::{successor, trace};

pub(super) const PREEMPTION_MESSAGE: &str = "new pods preempt others, which is not simulated";

/// Namespace, kind and name of a pod's controller.
type ControllerKey<'a> = (&'a str, &'a str, &'a str);

/// The cluster after the scheduler has run.
pub(crate) struct Scheduled<'a> {
    pub baseline: Baseline<'a>,
    /// Whether a pod was preempted.
    pub preempted: bool,
}

/// Schedules all pods that fit. `seed` chooses among the nodes.
pub(crate) fn schedule_pending<'a>(
    mut baseline: Baseline<'a>,
    arena: &'a Arena<Snapshot>,
    seed: usize,
) -> Scheduled<'a> {
    let first_pods = bind_first_pods(&baseline, seed);
    if !first_pods.is_empty() {
        let mut snapshot = baseline.snapshot().clone();
        snapshot.objects.pods.replace_pods([], first_pods);
        baseline = Baseline::new(arena.alloc(snapshot));
    }
    schedule_replicas(baseline, arena, seed)
}

/// Schedules the Pending pods whose controller has a bound pod.
pub(crate) fn schedule_replicas<'a>(
    baseline: Baseline<'a>,
    arena: &'a Arena<Snapshot>,
    seed: usize,
) -> Scheduled<'a> {
    let snapshot = baseline.snapshot();
    let models = bound_pods(snapshot).into_values();
    let models: BTreeSet<(String, String)> =
        models.map(|pod| (pod.metadata.namespace.to_string(), pod.metadata.name.clone())).collect();
    if models.is_empty() {
        return Scheduled { baseline, preempted: false };
    }
    let effort = Effort { has_next_drain: true, quick: true, ..Effort::default() };
    let templates = PodTemplates::new(snapshot, &[], &models).with_later_drains(&[], effort);
    let trace = trace::settle(&baseline, &templates, seed);
    // Most preemption victims are not part of the model, and appear only in `victims`.
    let preempted = !trace.final_states[0].preempted.is_empty() || !trace.victims.is_empty();
    let changes = successor::settling_changes(&trace);
    drop(trace);
    Scheduled { baseline: changes.apply(baseline, arena), preempted }
}

/// Like [`schedule_pending`], in place.
///
/// # Errors
/// Fails if a pod preempts others.
pub(super) fn schedule_without_preemption(
    snapshot: &mut Snapshot,
    seed: usize,
) -> Result<(), String> {
    if pending_pods(snapshot).next().is_none() {
        return Ok(());
    }
    let arena = Arena::new();
    let scheduled = schedule_pending(Baseline::new(arena.alloc(snapshot.clone())), &arena, seed);
    if scheduled.preempted {
        return Err(PREEMPTION_MESSAGE.to_owned());
    }
    *snapshot = scheduled.baseline.snapshot().clone();
    Ok(())
}

/// Returns one Pending pod of each controller without a bound pod, bound to a node that fits.
fn bind_first_pods(baseline: &Baseline<'_>, seed: usize) -> Vec<(PodId, Pod)> {
    let snapshot = baseline.snapshot();
    let mut has_bound_pod = BTreeSet::from_iter(bound_pods(snapshot).into_keys());
    let pods = snapshot.pods.loaded().ids().map(|id| (id, snapshot.pods.at(id)));
    let mut waiting =
        Vec::from_iter(pods.filter(|(_, pod)| is_pending(pod) && !scheduling::is_gated(&pod.spec)));
    let mut placement = baseline.placement.clone();
    let mut bound = Vec::new();
    // A pod may need one that comes later in the list, because of its pod affinity.
    loop {
        let count = bound.len();
        waiting.retain(|(id, pod)| {
            if controller_key(pod).is_some_and(|it| has_bound_pod.contains(&it)) {
                return false;
            }
            let Some(node) = pick_node(&placement, pod, seed) else { return true };
            placement.bind(node, Occupant::from_pod(pod));
            has_bound_pod.extend(controller_key(pod));
            let starts = starts_on(&placement, pod, node);
            let mut pod = Pod::clone(pod);
            bind(&mut pod, placement.node(node).name(), starts);
            bound.push((*id, pod));
            false
        });
        if bound.len() == count {
            return bound;
        }
    }
}

fn pick_node(placement: &Placement<'_>, pod: &Pod, seed: usize) -> Option<NodeId> {
    let decisions =
        scheduling::feasible_nodes(placement, &PreparedPod::new(&IncomingPod::from_pod(pod)));
    let nodes = decisions.get(&Decision::Fits)?;
    nodes.iter().nth(seed.checked_rem(nodes.len())?)
}

/// Binds a pod to the given node if it fits there.
pub(super) fn bind_if_it_fits(placement: &Placement<'_>, pod: &mut Pod, node: &str) {
    if let Some(id) = placement.node_id(node)
        && scheduling::decide_on_node(placement, &IncomingPod::from_pod(pod), id) == Decision::Fits
    {
        let starts = placement.node(id).node().is_ready() && starts_on(placement, pod, id);
        bind(pod, node, starts);
    }
}

fn starts_on(placement: &Placement<'_>, pod: &Pod, node: NodeId) -> bool {
    let snapshot = placement.snapshot();
    let key = workloads::workload_key(snapshot, pod)
        .unwrap_or_else(|| WorkloadKey::new("Pod", &pod.metadata.namespace, &pod.metadata.name));
    let prospects = new_pod::assess(
        placement,
        &NewPod::replacement(snapshot, &key, IncomingPod::from_pod(pod), &[]),
    );
    prospects.never_ready.is_none()
        && !prospects
            .obstacles
            .iter()
            .any(|obstacle| obstacle.certain && obstacle.nodes.contains(node))
}

fn bind(pod: &mut Pod, node: &str, starts: bool) {
    pod.node_name = node.to_owned().into();
    pod.spec = Pod::intern_spec((*pod.spec).clone(), node);
    if starts {
        let (kind, status) = ("Ready".to_owned().into(), "True".to_owned().into());
        pod.status = PodStatus::default();
        pod.status.phase = "Running".to_owned().into();
        pod.status.conditions = vec![Condition { kind, status, ..Condition::default() }].into();
    }
}

fn pending_pods(snapshot: &Snapshot) -> impl Iterator<Item = &Pod> {
    snapshot.pods.loaded().filter(|pod| is_pending(pod))
}

fn is_pending(pod: &Pod) -> bool {
    pod.node().is_none() && replica_set::is_active(pod)
}

/// Returns one bound pod for each controller that has both bound and pending pods.
fn bound_pods(snapshot: &Snapshot) -> BTreeMap<ControllerKey<'_>, &Pod> {
    let waiting: BTreeSet<ControllerKey<'_>> =
        pending_pods(snapshot).filter_map(controller_key).collect();
    let mut bound = BTreeMap::new();
    for pod in
        snapshot.pods.loaded().filter(|pod| pod.node().is_some() && replica_set::is_active(pod))
    {
        if let Some(controller) = controller_key(pod).filter(|it| waiting.contains(it)) {
            bound.entry(controller).or_insert(pod);
        }
    }
    bound
}

fn controller_key(pod: &Pod) -> Option<ControllerKey<'_>> {
    let owner = pod.metadata.controller()?;
    Some((pod.metadata.namespace.as_str(), &owner.kind, &owner.name))
}
