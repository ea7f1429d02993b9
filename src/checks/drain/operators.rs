//! What other projects' operators do during a drain: `pdb-blocks-drain` and
//! `webhook-blocks-eviction` that they lift, pods that are not Ready by themselves; and what helps
//! in the resources that they write back.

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

/// The step as a remedy.
pub fn remedy(kubectl: &Kubectl, step: Step) -> Remedy {
    let command = kubectl.program(&step.command);
    Remedy::new(step.text + if command.is_some() { ":" } else { "" }).command(command)
}

/// The first step that an operator has for its pods.
pub fn first_step(kubectl: &Kubectl, info: &OperatorInfo<'_>) -> Remedy {
    info.steps().into_iter().next().map(|step| remedy(kubectl, step)).unwrap_or_default()
}

/// Whom a workload's pods belong to, by the first that is evicted.
pub fn of_workload<'a>(context: &Context<'a>, workload: WorkloadId) -> Option<OperatorInfo<'a>> {
    let mut candidates = context.trace.model.candidates.iter();
    let candidate = candidates.find(|candidate| candidate.workload == Some(workload))?;
    operators::of_pod(context.snapshot, candidate.pod)
}

/// One replica more of what a custom resource writes back; `None` where the workload is scaled as
/// any other.
pub fn one_more(kubectl: &Kubectl, info: &OperatorInfo<'_>) -> Option<Remedy> {
    info.owning_resource.as_ref()?;
    let advised = || info.steps().into_iter().next().filter(|_| info.is_known());
    Some(match info.one_more().or_else(advised) {
        Some(step) => remedy(kubectl, step),
        None => Remedy::none("drain when a short outage is acceptable"),
    })
}

/// Candidates that went on some path though their eviction was refused at first.
fn unblocked_by_operator(trace: &Trace<'_>, index: CandidateId) -> bool {
    trace.final_states.iter().any(|end| end.unblocked_by_operator.contains(&index))
}

/// Budgets that hold a pod until their operator has made room.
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
        // What the nodes before took, no setting of the operator's gives back.
        _ if first.turn > 0 => context.one_node_at_a_time(),
        Some(step) => remedy(context.kubectl, step),
        None => Remedy::default(),
    }))
}

/// Operators' webhooks that refuse an eviction: until they have moved the pod, or for good. One
/// finding for each operator.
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

/// Why the pods that make kubectl ask for `--force` may go: their operators make others in their
/// place. `None` where one of them is not known to be so.
pub fn needs_no_controller(context: &Context<'_>, turn: usize) -> Option<String> {
    let candidates = context.trace.model.candidates.iter();
    let refused = candidates.filter(|candidate| {
        candidate.turn == turn && matches!(candidate.filtered, Filtered::Refuse(_))
    });
    let mut operators = BTreeSet::new();
    for candidate in refused {
        let info = operators::of_pod(context.snapshot, candidate.pod)
            .filter(|info| info.recreation().elsewhere())
            .filter(|_| candidate.filtered == Filtered::Refuse(Refusal::Unmanaged))?;
        operators.insert(info.operator()?.to_owned());
    }
    let names = Vec::from_iter(operators);
    let make = if names.len() == 1 { "makes" } else { "make" };
    (!names.is_empty()).then(|| format!("{} {make} others in their place", listed(&names)))
}

/// `job-interrupted` of pods that come back without the work that they had under way, where their
/// owner's other pods hide that.
fn lost_work(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut found = Vec::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        let down = |workload: WorkloadId| {
            trace.final_states.iter().any(|end| end.workload_lows[workload].possible == 0)
        };
        if !candidate.pod.ready() || !context.leaves(index) || candidate.workload.is_none_or(down) {
            continue;
        }
        let Some(info) =
            operators::of_pod(context.snapshot, candidate.pod).filter(OperatorInfo::loses_work)
        else {
            continue;
        };
        let meta = &candidate.pod.metadata;
        let item = finding(
            Code::JobInterrupted,
            Severity::AtRisk,
            Certainty::Possible,
            object("Pod", &meta.namespace, &meta.name),
            format!("{} may have work under way, which nothing starts again", meta.name),
        )
        .on(trace.model.node_of(candidate))
        .shown_by(vec![info.does()])
        .so(info.loss())
        .fix(first_step(context.kubectl, &info));
        found.push(item);
    }
    found
}

/// Pods whose replacement is not Ready before somebody has done something.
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

/// `replica-never-ready` of these.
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
