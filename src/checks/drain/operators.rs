//! Checks for the behavior of third-party operators during a drain.
//!
//! Covers the `pdb-blocks-drain` and `webhook-blocks-eviction` blocks that an operator lifts, pods
//! that need manual action to become Ready, and remedies for resources that an operator reconciles.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators::{self, OperatorInfo, Step};
use crate::checks::budgets::{about, demand};
use crate::checks::{finding, graded, listed, object};
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::Kubectl;
use crate::kubernetes::drain::{Filtered, Refusal};
use crate::simulation::ids::{CandidateId, WorkloadId};
use crate::simulation::model::Budget;
use crate::simulation::state::PodFate;
use crate::simulation::trace::Trace;

use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[lifted_budgets, refusing_webhooks, back_by_hand, lost_work];

/// Converts an operator's step into a remedy.
pub fn remedy(kubectl: &Kubectl, step: Step) -> Remedy {
    let command = kubectl.program(&step.command);
    Remedy::new(step.text + if command.is_some() { ":" } else { "" }).command(command)
}

/// Returns the first step recommended for the operator's pods as a remedy.
pub fn first_step(kubectl: &Kubectl, info: &OperatorInfo<'_>) -> Remedy {
    info.steps().into_iter().next().map(|step| remedy(kubectl, step)).unwrap_or_default()
}

/// Returns the operator that manages a workload, based on its first candidate pod.
pub fn of_workload<'a>(context: &Context<'a>, workload: WorkloadId) -> Option<OperatorInfo<'a>> {
    let mut candidates = context.trace.model.candidates.iter();
    let candidate = candidates.find(|candidate| candidate.workload == Some(workload))?;
    operators::of_pod(context.snapshot, candidate.pod)
}

/// Advises adding a replica through the custom resource that owns the workload. Returns `None` if
/// the workload can be scaled directly.
pub fn one_more(kubectl: &Kubectl, info: &OperatorInfo<'_>) -> Option<Remedy> {
    info.owning_resource.as_ref()?;
    let advised = || info.steps().into_iter().next().filter(|_| info.is_known());
    Some(match info.one_more().or_else(advised) {
        Some(step) => remedy(kubectl, step),
        None => Remedy::none("drain when a short outage is acceptable"),
    })
}

/// Returns whether an operator unblocked the pod's eviction in any final state.
fn unblocked_by_operator(trace: &Trace<'_>, index: CandidateId) -> bool {
    trace.final_states.iter().any(|end| end.unblocked_by_operator.contains(&index))
}

/// Reports PDBs that block an eviction until their operator has moved the pod.
fn lifted_budgets(context: &Context<'_>) -> Vec<Finding> {
    let budgets = context.trace.model.budgets.iter().filter(|entry| entry.operator_unblocks);
    budgets.filter_map(|entry| lifted_budget(context, entry)).collect()
}

fn lifted_budget(context: &Context<'_>, entry: &Budget<'_>) -> Option<Finding> {
    let trace = context.trace;
    let held: Vec<CandidateId> = entry
        .candidates
        .iter()
        .copied()
        .filter(|index| unblocked_by_operator(trace, *index))
        .collect();
    let first = &trace.model.candidates[*held.first()?];
    let guard = operators::of_budget(context.snapshot, entry.budget)?;
    let names = trace.model.names_of(&held);
    let node = trace.model.node_of(first);
    let mut item = about(
        entry.budget,
        Code::PdbBlocksDrain,
        Severity::AtRisk,
        Certainty::Possible,
        format!(
            "PDB {} ({}) allows no eviction of {} until {} has moved it",
            entry.budget.metadata.name,
            demand(entry.budget),
            listed(&names),
            guard.operator().unwrap_or("its operator")
        ),
    )
    .on(node)
    .fact(guard.does());
    item.evidence
        .extend(guard.unless().map(|unless| format!("evictions stay blocked if {unless}")));
    item.consequence =
        format!("if nothing moves the pod, {}, and {}", context.waits(), context.by.left(node));
    let step = guard.steps(first.pod).into_iter().next();
    Some(item.fix(match step {
        // No operator setting restores what the drains of earlier nodes have used up.
        _ if first.turn > 0 => context.one_node_at_a_time(),
        Some(step) => remedy(context.kubectl, step),
        None => Remedy::default(),
    }))
}

/// Reports operator webhooks that reject an eviction, either permanently or until the pod has
/// moved. Each operator gets one finding.
fn refusing_webhooks(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<&str, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if let Some((operator, _)) = candidate.removal.moved_by
            && trace.model.removed(candidate)
        {
            groups.entry(operator.name).or_default().push(index);
        }
    }
    groups.values().filter_map(|pods| refusing_webhook(context, pods)).collect()
}

fn refusing_webhook(context: &Context<'_>, pods: &[CandidateId]) -> Option<Finding> {
    let trace = context.trace;
    let first = &trace.model.candidates[pods[0]];
    let (operator, webhook) = first.removal.moved_by?;
    let denied =
        trace.outcomes(|end| pods.iter().any(|pod| matches!(end.fates[*pod], PodFate::Failed(_))));
    let (severity, certainty) = match webhook.retried() {
        true => (Severity::AtRisk, Certainty::Possible),
        false => graded(denied, Severity::Unsafe, Severity::AtRisk)?,
    };
    let names = trace.model.names_of(pods);
    let node = trace.model.node_of(first);
    let mut item = finding(
        Code::WebhookBlocksEviction,
        severity,
        certainty,
        object("Pod", &first.pod.metadata.namespace, &first.pod.metadata.name),
        format!(
            "{}'s webhook rejects the eviction of {} with {}",
            operator.name,
            listed(&names),
            webhook.status
        ),
    )
    .on(node)
    .shown_by(vec![format!("{} {}", operator.name, webhook.does)])
    .fact(match first.removal.denied {
        Some(denied) => format!("asked to try it, the API server says: {}", denied.message),
        None => format!("it lets the eviction pass if {}", webhook.unless),
    });
    let steps = operators::of_pod(context.snapshot, first.pod).map(|info| info.steps());
    let step = steps.and_then(|steps| steps.into_iter().next());
    if webhook.retried() {
        item.consequence = format!(
            "if the pod cannot be moved, {}, and {}",
            context.waits(),
            context.by.left(node)
        );
        item.remedy = step.map(|step| remedy(context.kubectl, step)).unwrap_or_default();
    } else {
        item.consequence = format!(
            "{} fails immediately, and {} with these pods",
            context.by.title,
            context.by.left(node)
        );
        item.remedy.text =
            "drain, and if that fails, drain again once the pod runs on another node:".to_owned();
        item.remedy.command = Some(context.drain_line());
    }
    Some(item)
}

/// Explains that `--force` is harmless because operators recreate all pods that require it. Returns
/// `None` unless that is known for every refused pod.
pub fn needs_no_controller(context: &Context<'_>, turn: usize) -> Option<String> {
    let candidates = context.trace.model.candidates.iter();
    let refused = candidates.filter(|candidate| {
        candidate.turn == turn && matches!(candidate.filtered, Filtered::Refuse(_))
    });
    let mut operators = BTreeSet::new();
    for candidate in refused {
        let info = operators::of_pod(context.snapshot, candidate.pod)
            .filter(|info| info.recreation().is_certain())
            .filter(|_| candidate.filtered == Filtered::Refuse(Refusal::Unmanaged))?;
        operators.insert(info.operator()?.to_owned());
    }
    let names = Vec::from_iter(operators);
    let make = if names.len() == 1 { "makes" } else { "make" };
    (!names.is_empty()).then(|| format!("{} {make} others in their place", listed(&names)))
}

/// Reports `job-interrupted` for pods that lose in-progress work when they are recreated, in
/// workloads that otherwise stay available.
fn lost_work(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut found = Vec::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        // The outage of one role does not say that the work of the others is lost.
        let down = |workload: WorkloadId| {
            trace.model.workloads[workload].role.is_none()
                && trace.final_states.iter().any(|end| end.workload_lows[workload].possible == 0)
        };
        if !candidate.pod.ready() || !context.leaves(index) || candidate.workload.is_none_or(down) {
            continue;
        }
        let Some(info) = operators::of_pod(context.snapshot, candidate.pod) else { continue };
        let meta = &candidate.pod.metadata;
        let message = if info.loses_work() {
            format!("{} may have work under way, which nothing starts again", meta.name)
        } else if info.stops_job() {
            format!("a job that runs on {} stops until the pod is replaced", meta.name)
        } else {
            continue;
        };
        let item = finding(
            Code::JobInterrupted,
            Severity::AtRisk,
            Certainty::Possible,
            object("Pod", &meta.namespace, &meta.name),
            message,
        )
        .on(trace.model.node_of(candidate))
        .shown_by(vec![info.does()])
        .so(info.loss())
        .fix(first_step(context.kubectl, &info));
        found.push(item);
    }
    found
}

/// Returns the pods whose replacement needs manual action to become Ready, with that condition.
pub fn ready_by_hand<'a>(context: &Context<'a>) -> Vec<(&'a Pod, &'static str)> {
    let candidates = context.trace.model.candidates.with_ids();
    let candidates = candidates.filter(|(id, _)| is_replaced(context, *id));
    candidates
        .filter_map(|(_, candidate)| {
            let once = operators::of_pod(context.snapshot, candidate.pod)?.ready_once()?;
            Some((candidate.pod, once))
        })
        .collect()
}

/// Whether a Ready pod of a drained node is evicted and gets a replacement.
fn is_replaced(context: &Context<'_>, id: CandidateId) -> bool {
    let trace = context.trace;
    let candidate = &trace.model.candidates[id];
    candidate.pod.ready()
        && context.leaves(id)
        && !candidate.victim
        && trace.final_states.iter().any(|end| trace.replacement(end, id).is_some())
}

/// Reports `replica-never-ready` for the pods from `ready_by_hand`.
fn back_by_hand(context: &Context<'_>) -> Vec<Finding> {
    ready_by_hand(context)
        .into_iter()
        .filter_map(|(pod, once)| {
            let info = operators::of_pod(context.snapshot, pod)?;
            let others = info.others().unwrap_or_default();
            let others = match others.iter().filter(|other| other.ready()).count() {
                0 => String::new(),
                1 => ". The other one stays Ready".to_owned(),
                several => format!(". The other {several} stay Ready"),
            };
            let mut item = finding(
                Code::ReplicaNeverReady,
                Severity::AtRisk,
                Certainty::Possible,
                object("Pod", &pod.metadata.namespace, &pod.metadata.name),
                format!(
                    "pod {} restarts, and is not Ready until {once}{others}",
                    pod.metadata.name
                ),
            )
            .shown_by(vec![info.does()])
            .so(format!("{}. Until then its PDB blocks the next drain", info.loss()))
            .fix(first_step(context.kubectl, &info).later());
            item.node = pod.node().map(str::to_owned);
            Some(item)
        })
        .collect()
}
