//! Checks for the behavior of third-party operators during a drain.
//!
//! Covers the `pdb-blocks-drain` and `webhook-blocks-eviction` blocks that an operator lifts, pods
//! that need manual action to become Ready, and remedies for resources that an operator reconciles.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators::{self, OperatorInfo, RemedyStep};
use crate::checks::budgets::{budget_finding, format_threshold};
use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref};
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::fixes::repair;
use crate::kubernetes::drain::{DrainRefusal, FilterResult};
use crate::kubernetes::{eviction, health};
use crate::simulation::eviction::ids::{CandidateId, WorkloadId};
use crate::simulation::eviction::model::Budget;
use crate::simulation::eviction::state::PodFate;
use crate::simulation::eviction::trace::Trace;
use crate::simulation::health::will_start;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[
    check_budgets_awaiting_operator,
    check_operator_webhooks,
    check_manual_readiness,
    check_lost_work,
];

/// Converts an operator's step into a remedy.
pub(crate) fn remedy_from_step(kubectl: &CommandBuilder, step: RemedyStep) -> Remedy {
    let command =
        (!step.command.is_empty()).then(|| kubectl.script(repair::of_operator(step.command)));
    Remedy::new(step.text).with_command(command)
}

/// Returns the first step recommended for the operator's pods as a remedy.
pub(crate) fn first_step_remedy(kubectl: &CommandBuilder, info: &OperatorInfo<'_>) -> Remedy {
    info.remedy_steps()
        .into_iter()
        .next()
        .map(|step| remedy_from_step(kubectl, step))
        .unwrap_or_default()
}

/// Returns the operator that manages a workload, based on its first candidate pod.
pub(crate) fn workload_operator<'a>(
    context: &CheckContext<'a>,
    workload: WorkloadId,
) -> Option<OperatorInfo<'a>> {
    let mut candidates = context.trace.model.candidates.iter();
    let candidate = candidates.find(|candidate| candidate.workload == Some(workload))?;
    operators::identify_operator(context.snapshot, candidate.pod)
}

/// Advises adding a replica through the custom resource that owns the workload. Returns `None` if
/// the workload can be scaled directly.
pub(crate) fn add_replica_remedy(
    kubectl: &CommandBuilder,
    info: &OperatorInfo<'_>,
) -> Option<Remedy> {
    info.owning_resource.as_ref()?;
    let advised = || info.remedy_steps().into_iter().next().filter(|_| info.is_known());
    let scale_up = info.add_replica_step().map(|mut step| {
        step.text = format!("cordon the node, {}, wait until all are Ready, then drain", step.text);
        step
    });
    Some(match scale_up.or_else(advised) {
        Some(step) => remedy_from_step(kubectl, step),
        None => Remedy::no_fix("drain when a short outage is acceptable"),
    })
}

/// Returns whether an operator unblocked the pod's eviction in any final state.
fn unblocked_by_operator(trace: &Trace<'_>, index: CandidateId) -> bool {
    trace.final_states.iter().any(|end| end.unblocked_by_operator.contains(&index))
}

/// Reports PDBs that block an eviction until their operator has moved the pod.
fn check_budgets_awaiting_operator(context: &CheckContext<'_>) -> Vec<Finding> {
    let budgets = context.trace.model.budgets.iter().filter(|entry| entry.operator_unblocks);
    budgets.filter_map(|entry| lifted_budget_finding(context, entry)).collect()
}

fn lifted_budget_finding(context: &CheckContext<'_>, entry: &Budget<'_>) -> Option<Finding> {
    let trace = context.trace;
    let blocked: Vec<CandidateId> = entry
        .candidates
        .iter()
        .copied()
        .filter(|index| unblocked_by_operator(trace, *index))
        .collect();
    let first = &trace.model.candidates[*blocked.first()?];
    let manager = operators::identify_manager(context.snapshot, entry.budget)?;
    let names = trace.model.names_of(&blocked);
    let node = trace.model.node_of(first);
    let mut finding = budget_finding(
        entry.budget,
        Code::PdbBlocksDrain,
        Severity::AtRisk,
        Certainty::Possible,
        format!(
            "PDB {} ({}) allows no eviction of {} until {} has moved it",
            entry.budget.metadata.name,
            format_threshold(entry.budget),
            join_names(&names),
            manager.operator_name().unwrap_or("its operator")
        ),
    )
    .on_node(node)
    .with_fact(manager.describe_behavior());
    finding.evidence.extend(
        manager
            .blocking_condition()
            .map(|condition| format!("evictions stay blocked if {condition}")),
    );
    finding.consequence = format!(
        "if nothing moves the pod, {}, and {}",
        context.describe_blocked_behavior(),
        context.drained_by.describe_blocked_node(node)
    );
    let step = manager.remedy_steps(first.pod).into_iter().next();
    Some(finding.with_remedy(match step {
        // No operator setting restores what the drains of earlier nodes have used up.
        _ if first.drain_position > 0 => context.one_by_one_remedy(),
        Some(step) => remedy_from_step(context.kubectl, step),
        None => Remedy::default(),
    }))
}

/// Reports operator webhooks that reject an eviction, either permanently or until the pod has
/// moved. Each operator gets one finding.
fn check_operator_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<&str, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if let Some((operator, _)) = candidate.removal.operator_webhook
            && trace.model.is_removal_requested(candidate)
        {
            groups.entry(operator.name).or_default().push(index);
        }
    }
    groups.values().filter_map(|pods| operator_webhook_finding(context, pods)).collect()
}

fn operator_webhook_finding(context: &CheckContext<'_>, pods: &[CandidateId]) -> Option<Finding> {
    let trace = context.trace;
    let first = &trace.model.candidates[pods[0]];
    let (operator, webhook) = first.removal.operator_webhook?;
    let denied =
        trace.frequency(|end| pods.iter().any(|pod| matches!(end.fates[*pod], PodFate::Failed(_))));
    let (severity, certainty) = match webhook.is_retried() {
        true => (Severity::AtRisk, Certainty::Possible),
        false => grade_by_frequency(denied, Severity::Unsafe, Severity::AtRisk)?,
    };
    let names = trace.model.names_of(pods);
    let node = trace.model.node_of(first);
    let mut finding = new_finding(
        Code::WebhookBlocksEviction,
        severity,
        certainty,
        object_ref("Pod", &first.pod.metadata.namespace, &first.pod.metadata.name),
        format!(
            "{}'s webhook rejects the eviction of {} with {}",
            operator.name,
            join_names(&names),
            webhook.status
        ),
    )
    .on_node(node)
    .with_evidence(vec![format!("{} {}", operator.name, webhook.behavior)])
    .with_fact(match first.removal.denied {
        Some(denied) => format!("asked to try it, the API server says: {}", denied.message),
        None => format!("it lets the eviction pass if {}", webhook.allow_condition),
    });
    let steps =
        operators::identify_operator(context.snapshot, first.pod).map(|info| info.remedy_steps());
    let step = steps.and_then(|steps| steps.into_iter().next());
    if webhook.is_retried() {
        finding.consequence = format!(
            "if the pod cannot be moved, {}, and {}",
            context.describe_blocked_behavior(),
            context.drained_by.describe_blocked_node(node)
        );
        finding.remedy =
            step.map(|step| remedy_from_step(context.kubectl, step)).unwrap_or_default();
    } else {
        finding.consequence = format!(
            "{} fails immediately, and {} with these pods",
            context.drained_by.title,
            context.drained_by.describe_blocked_node(node)
        );
        finding.remedy.text =
            "drain, and if that fails, drain again once the pod runs on another node".to_owned();
        finding.remedy.command =
            Some(context.kubectl.script(repair::shell(context.drain_command())));
    }
    Some(finding)
}

/// Explains that `--force` is harmless because operators recreate all pods that require it. Returns
/// `None` unless that is known for every refused pod.
pub(crate) fn explain_harmless_force(
    context: &CheckContext<'_>,
    position: usize,
) -> Option<String> {
    let candidates = context.trace.model.candidates.iter();
    let refused = candidates.filter(|candidate| {
        candidate.drain_position == position
            && matches!(candidate.filter_result, FilterResult::Refuse(_))
    });
    let mut operators = BTreeSet::new();
    for candidate in refused {
        let info = operators::identify_operator(context.snapshot, candidate.pod)
            .filter(|info| info.recreation().is_certain())
            .filter(|_| candidate.filter_result == FilterResult::Refuse(DrainRefusal::Unmanaged))?;
        operators.insert(info.operator_name()?.to_owned());
    }
    let names = Vec::from_iter(operators);
    let make = if names.len() == 1 { "makes" } else { "make" };
    (!names.is_empty()).then(|| format!("{} {make} others in their place", join_names(&names)))
}

/// Reports `job-interrupted` for pods that lose in-progress work when they are recreated, in
/// workloads that otherwise stay available.
fn check_lost_work(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut findings = Vec::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        // The outage of one role does not say that the work of the others is lost.
        let down = |workload: WorkloadId| {
            trace.model.workloads[workload].role.is_none()
                && trace.final_states.iter().any(|end| end.workload_lows[workload].possible == 0)
        };
        if !health::has_worked(candidate.pod)
            || !context.may_be_removed(index)
            || candidate.workload.is_none_or(down)
        {
            continue;
        }
        let Some(info) = operators::identify_operator(context.snapshot, candidate.pod) else {
            continue;
        };
        let meta = &candidate.pod.metadata;
        let message = if info.loses_work() {
            format!("{} may have work under way, which nothing starts again", meta.name)
        } else if info.stops_job() {
            format!("a job that runs on {} stops until the pod is replaced", meta.name)
        } else {
            continue;
        };
        let finding = new_finding(
            Code::JobInterrupted,
            Severity::AtRisk,
            Certainty::Possible,
            object_ref("Pod", &meta.namespace, &meta.name),
            message,
        )
        .on_node(trace.model.node_of(candidate))
        .with_evidence(vec![info.describe_recreation()])
        .with_consequence(info.describe_loss())
        .with_remedy(first_step_remedy(context.kubectl, &info));
        findings.push(finding);
    }
    findings
}

/// Returns the pods whose replacement needs manual action to become Ready, with that condition.
pub(crate) fn pods_needing_manual_action<'a>(
    context: &CheckContext<'a>,
) -> Vec<(&'a Pod, &'static str)> {
    let candidates = context.trace.model.candidates.with_ids();
    let candidates = candidates.filter(|(id, _)| is_replaced(context, *id));
    candidates
        .filter_map(|(_, candidate)| {
            let precondition = operators::identify_operator(context.snapshot, candidate.pod)?
                .ready_precondition()?;
            Some((candidate.pod, precondition))
        })
        .collect()
}

/// Returns whether a Ready or starting pod of a drained node is evicted and gets a replacement.
fn is_replaced(context: &CheckContext<'_>, id: CandidateId) -> bool {
    let trace = context.trace;
    let candidate = &trace.model.candidates[id];
    (health::has_worked(candidate.pod) || will_start(context.snapshot, candidate.pod) == Some(true))
        && context.may_be_removed(id)
        && !candidate.is_victim
        && trace.final_states.iter().any(|end| trace.replacement(end, id).is_some())
}

/// Reports `replica-never-ready` for the pods from `pods_needing_manual_action`.
fn check_manual_readiness(context: &CheckContext<'_>) -> Vec<Finding> {
    pods_needing_manual_action(context)
        .into_iter()
        .filter_map(|(pod, precondition)| {
            let info = operators::identify_operator(context.snapshot, pod)?;
            let others = info.peers().unwrap_or_default();
            let others = match others
                .iter()
                .filter(|other| health::is_serving(context.snapshot, other))
                .count()
            {
                0 => String::new(),
                1 => ". The other one stays Ready".to_owned(),
                several => format!(". The other {several} stay Ready"),
            };
            let mut consequence = info.describe_loss().to_string();
            let budgets = context.snapshot.budgets.loaded_in_namespace(&pod.metadata.namespace);
            if budgets.iter().any(|budget| eviction::selects(budget, pod)) {
                consequence.push_str(". Its PDB can block the next drain until it is Ready");
            }
            let mut finding = new_finding(
                Code::ReplicaNeverReady,
                Severity::AtRisk,
                Certainty::Possible,
                object_ref("Pod", &pod.metadata.namespace, &pod.metadata.name),
                format!(
                    "pod {} restarts, and is not Ready until {precondition}{others}",
                    pod.metadata.name
                ),
            )
            .with_evidence(vec![info.describe_recreation()])
            .with_consequence(consequence)
            .with_remedy(first_step_remedy(context.kubectl, &info).after_drain());
            finding.node = pod.node().map(str::to_owned);
            Some(finding)
        })
        .collect()
}
