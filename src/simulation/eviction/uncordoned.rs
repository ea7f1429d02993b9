//! Simulates how the cluster recovers after the drained nodes are uncordoned.

use crate::cluster::objects::Pod;
use crate::kubernetes::{preemption, workloads};

use super::ids::{ControllerId, IdVec, ReplacementId};
use super::model::Model;
use super::pending;
use super::sampling::Sampler;
use super::state::{ReplacementStage, RetryState, RunState, SimulatedPod};

/// Number of random placements of the waiting pods that are sampled after an uncordon.
pub(super) const UNCORDON_SAMPLES: usize = 3;

/// The state of a replacement after the uncordon.
#[derive(Clone, Copy, Debug)]
pub struct PodAfterUncordon {
    /// Whether the pod was created.
    pub created: bool,
    /// Whether the pod is bound to a node.
    pub placed: bool,
    pub ready: bool,
    /// Whether the pod still waits for a controller to remove its gate, for example once there is
    /// capacity.
    pub gated: bool,
}

/// One state that the cluster may settle in after the uncordon.
#[derive(Debug)]
pub struct UncordonResult {
    /// The state of each replacement.
    pub replacements: IdVec<ReplacementId, PodAfterUncordon>,
    /// The names of the pods that were Pending before the drain and take the uncordoned nodes
    /// first.
    pub first: Vec<String>,
}

impl UncordonResult {
    /// Simulates `samples` random placements. If unrelated Pending pods fit on the uncordoned
    /// nodes, adds one more in which they are scheduled first.
    pub(super) fn sample<'a>(model: &Model<'a>, end: &RunState<'a>, samples: usize) -> Vec<Self> {
        let sampler = Sampler::without_order_check(model);
        let settle =
            |run| Self::from_state(model, &settled_after_uncordon(&sampler, end, run), &[]);
        let mut results: Vec<Self> = (0..samples).map(settle).collect();
        let mut taken = end.clone();
        model.nodes.iter().for_each(|node| taken.placement.uncordon(*node));
        let first = pending::schedule_rivals_first(model, &mut taken.placement);
        if first.is_empty() {
            return results;
        }
        let mut worse =
            Self::from_state(model, &settled_after_uncordon(&sampler, &taken, 0), &first);
        for (id, replacement) in end.replacements.with_ids() {
            if !first.iter().any(|pod| is_rival(model, replacement.controller, pod)) {
                worse.replacements[id] = results[0].replacements[id];
            }
        }
        results.push(worse);
        results
    }

    fn from_state<'a>(model: &Model<'a>, state: &RunState<'a>, first: &[&Pod]) -> Self {
        let replacements = state.replacements.map(|replacement| PodAfterUncordon {
            placed: matches!(replacement.progress, ReplacementStage::Placed { .. }),
            created: replacement.progress != ReplacementStage::NotCreated,
            ready: state.is_ready(model, replacement),
            gated: replacement.progress == ReplacementStage::Gated,
        });
        let name = |pod: &&Pod| format!("{}/{}", pod.metadata.namespace, pod.metadata.name);
        Self { replacements, first: first.iter().map(name).collect() }
    }
}

/// Returns whether a Pending pod may displace a controller's replacement. A replacement with a
/// higher priority is scheduled first, and losing to a pod of the same workload does no harm.
fn is_rival(model: &Model<'_>, controller: ControllerId, pod: &Pod) -> bool {
    preemption::pod_priority(&pod.spec) >= model.controllers[controller].priority
        && workloads::workload_key(model.snapshot, pod).as_ref()
            != Some(&model.workload_of(controller).key)
}

/// Uncordons the drained nodes and lets the cluster settle. `run` selects the random seed.
pub(super) fn settled_after_uncordon<'a>(
    sampler: &Sampler<'a, '_>,
    end: &RunState<'a>,
    run: usize,
) -> RunState<'a> {
    let mut state = end.clone();
    for node in &sampler.model.nodes {
        state.placement.uncordon(*node);
    }
    let placed = |replacement: &SimulatedPod| {
        matches!(replacement.progress, ReplacementStage::Placed { .. })
    };
    if state.replacements.iter().all(placed) {
        return state;
    }
    // The uncordon requeues unschedulable pods.
    for replacement in state.replacements.iter_mut() {
        replacement.retry = RetryState::OnNextChange;
    }
    sampler.run_to_fixpoint(state, run)
}
