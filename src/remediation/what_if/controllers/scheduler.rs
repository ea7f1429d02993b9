//! Schedules pending pods.
//!
//! The drain simulation places a pending pod only if its controller has a bound pod as a model. So
//! the first pod of each controller goes to a node that fits, and the simulation places the rest.

use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use crate::cluster::objects::{Condition, Pod, PodStatus};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::{self, Decision, IncomingPod, Placement};
use crate::kubernetes::workloads::replica_set;
use crate::simulation::baseline::Baseline;
use crate::simulation::model::{Effort, PodTemplates};
use crate::simulation::{successor, trace};

/// Namespace, kind and name of a pod's controller.
type ControllerKey<'a> = (&'a str, &'a str, &'a str);

/// Schedules all pods that fit. `seed` chooses among the nodes.
///
/// # Errors
/// Fails if a pod preempts others.
pub(super) fn schedule(snapshot: &mut Snapshot, seed: usize) -> Result<(), String> {
    while let Some(pod) = bind_a_first_pod(snapshot, seed) {
        snapshot.objects.pods.upsert(pod);
    }
    let bound = bound_pods(snapshot);
    let models = pending_pods(snapshot).filter_map(|pod| bound.get(&controller_key(pod)?));
    let models: BTreeSet<(String, String)> =
        models.map(|pod| (pod.metadata.namespace.to_string(), pod.metadata.name.clone())).collect();
    if models.is_empty() {
        return Ok(());
    }
    let arena = Arena::new();
    let current: &Snapshot = arena.alloc(snapshot.clone());
    let before = Baseline::new(current);
    let effort = Effort { has_next_drain: true, quick: true };
    let templates = PodTemplates::new(current, &[], &models).with_later_drains(&[], effort);
    let trace = trace::settle(&before, &templates, seed);
    if !trace.final_states[0].preempted.is_empty() || !trace.victims.is_empty() {
        return Err("new pods preempt others, which is not simulated".to_owned());
    }
    let changes = successor::settling_changes(&trace);
    drop(trace);
    *snapshot = changes.apply(before, &arena).snapshot().clone();
    Ok(())
}

/// Returns a pending pod without a model, bound to a node that fits.
fn bind_a_first_pod(snapshot: &Snapshot, seed: usize) -> Option<Pod> {
    let bound = bound_pods(snapshot);
    let mut candidates = pending_pods(snapshot)
        .filter(|pod| controller_key(pod).is_none_or(|it| !bound.contains_key(&it)))
        .filter(|pod| !scheduling::is_gated(&pod.spec))
        .peekable();
    candidates.peek()?;
    let placement = &Baseline::new(snapshot).placement;
    candidates.find_map(|pod| {
        let decisions = scheduling::decide_all(placement, &as_incoming(pod));
        let nodes = decisions.get(&Decision::Fits)?;
        let node = nodes.iter().nth(seed.checked_rem(nodes.len())?)?;
        let mut pod = pod.clone();
        bind(&mut pod, placement.node(node).name(), true);
        Some(pod)
    })
}

/// Binds a pod to the given node if it fits there. It starts if the node is Ready.
pub(super) fn bind_if_it_fits(placement: &Placement<'_>, pod: &mut Pod, node: &str) {
    if let Some(id) = placement.node_id(node)
        && scheduling::decide_on_node(placement, &as_incoming(pod), id) == Decision::Fits
    {
        bind(pod, node, placement.node(id).node().is_ready());
    }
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
    snapshot.pods.loaded().filter(|pod| pod.node().is_none() && replica_set::is_active(pod))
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

fn as_incoming(pod: &Pod) -> IncomingPod<'_> {
    IncomingPod {
        namespace: &pod.metadata.namespace,
        labels: &pod.metadata.labels,
        spec: &pod.spec,
    }
}
