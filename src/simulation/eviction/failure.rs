//! Simulates the failure of nodes with the engine that simulates drains.
//!
//! The model differs as described in `model/failure.rs`. A run (`run/failure.rs`) deletes pods when
//! their tolerations expire instead of evicting them, and records when each replacement is Ready.
//! If a workload does not recover, the run goes on with an administrator's emergency steps.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::cluster::ids::NodeId;
use crate::document::seconds::DurationRange;

use super::assumptions::Assumptions;
use super::baseline::Baseline;
use super::ids::{CandidateId, ControllerId, WaitingId};
use super::model::{Effort, FailureModel, Model, PodTemplates};
use super::state::{RunState, SimulatedPod};
use super::trace::{MAX_VICTIMS, Trace};

/// Identifies a replacement throughout a run. Its index changes when a Job fails.
pub(crate) type ReplacementKey = (Option<CandidateId>, Option<WaitingId>);

/// Returns the key of a replacement.
pub(crate) fn replacement_key(replacement: &SimulatedPod) -> ReplacementKey {
    (replacement.replaces, replacement.waiting)
}

/// The cause that delayed a replacement beyond the deletion of the old pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Delay {
    /// The scheduler found no node at first.
    Scheduling,
    Webhook,
    Quota,
    /// The volume had to be detached by force.
    Volume,
}

/// When a replacement is Ready, counted from the failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    pub at: DurationRange,
    pub delay: Option<Delay>,
}

/// The part of a run's state that only a node failure has.
#[derive(Clone, Debug, Default)]
pub struct Timeline<'a> {
    pub arrivals: BTreeMap<ReplacementKey, Arrival>,
    /// The failed nodes that do not get the `NoExecute` taint.
    pub untainted: BTreeSet<NodeId>,
    /// The controllers whose volumes are attached to a failed node, even if the pod is deleted.
    pub attached: BTreeSet<ControllerId>,
    /// The Terminating pods that quotas no longer count.
    pub uncharged: BTreeSet<CandidateId>,
    /// The state after the out-of-service taint, if anything was left to recover.
    pub after_taint: Option<Arc<RunState<'a>>>,
    /// The state after the Nodes were then deleted, if anything was still left to recover.
    pub after_deletion: Option<Arc<RunState<'a>>>,
}

/// A failure that was simulated under one set of assumptions about unknown facts.
#[derive(Debug)]
pub(crate) struct FailureTrace<'a> {
    pub trace: Trace<'a>,
    pub failure: Arc<FailureModel<'a>>,
}

/// Simulates the failure of `nodes` under every set of assumptions. `evaluate` gets the trace that
/// assumes the worst as its second argument, and the others, best first, as its first.
pub(crate) fn simulate<T>(
    baseline: &Baseline<'_>,
    nodes: &[String],
    effort: Effort,
    evaluate: impl FnOnce(&[FailureTrace<'_>], &FailureTrace<'_>) -> T,
) -> T {
    // A simulation can reveal new classes of unknowns and new preemption victims.
    let (mut classes, mut victims) = (BTreeSet::new(), BTreeSet::new());
    loop {
        let templates =
            PodTemplates::new(baseline.snapshot(), nodes, &victims).with_later_drains(&[], effort);
        let mut combinations = Assumptions::combinations(&classes);
        let worst =
            trace_failure(baseline, &templates, nodes, combinations.pop().unwrap_or_default());
        let others = combinations
            .into_iter()
            .map(|assumptions| trace_failure(baseline, &templates, nodes, assumptions));
        let others = Vec::from_iter(others);
        let traces = others.iter().chain([&worst]).map(|simulated| &simulated.trace);
        let known = (classes.len(), victims.len());
        classes.extend(traces.clone().flat_map(|trace| &trace.gaps).filter_map(|gap| gap.class));
        let more: BTreeSet<_> = traces.flat_map(|trace| trace.victims.iter().cloned()).collect();
        if victims.is_empty() || victims.len() + more.len() <= MAX_VICTIMS {
            victims.extend(more);
        }
        if known == (classes.len(), victims.len()) {
            return evaluate(&others, &worst);
        }
    }
}

fn trace_failure<'a>(
    baseline: &Baseline<'a>,
    templates: &'a PodTemplates,
    nodes: &[String],
    assumptions: Assumptions,
) -> FailureTrace<'a> {
    let (model, failure) = Model::for_failure(baseline, templates, nodes, assumptions);
    FailureTrace { trace: Trace::from_model(model), failure }
}
