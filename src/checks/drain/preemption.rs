//! Reports `replacement-preempts` when a replacement preempts lower-priority pods.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::join_names;
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, OutageKind};
use crate::document::finding::{Remedy, Severity};
use crate::kubernetes::preemption::pod_priority;
use crate::kubernetes::workloads::Owner;
use crate::simulation::eviction::ids::{ControllerId, WorkloadId};
use crate::simulation::eviction::model::Workload;
use crate::simulation::eviction::state::{Preempted, ReplacementStage, RunState};
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;

use super::CheckContext;
use super::issue::WorkloadIssue;

/// Returns the pods that the workload's replacements have preempted in this final state.
fn preempted_pods<'b>(
    trace: &'b Trace<'_>,
    end: &'b RunState<'_>,
    workload: WorkloadId,
) -> impl Iterator<Item = Preempted> + 'b {
    let belongs_to_workload =
        move |controller: ControllerId| trace.model.controllers[controller].workload == workload;
    end.preempted
        .iter()
        .filter(move |(controller, _)| belongs_to_workload(*controller))
        .map(|(_, victim)| *victim)
}

fn victim_name(trace: &Trace<'_>, victim: Preempted) -> String {
    match victim {
        Preempted::Candidate(index) => {
            let pod = trace.model.candidates[index].pod;
            format!("{}/{}", pod.metadata.namespace, pod.metadata.name)
        }
        Preempted::Replacement(controller) => {
            format!("a replacement of {}", trace.model.workload_of(controller).key)
        }
    }
}

/// Returns each preemption victim and how often it is preempted.
fn victim_frequencies(trace: &Trace<'_>, workload: WorkloadId) -> BTreeMap<Preempted, Frequency> {
    let all: BTreeSet<Preempted> =
        trace.final_states.iter().flat_map(|end| preempted_pods(trace, end, workload)).collect();
    all.into_iter()
        .map(|victim| {
            (
                victim,
                trace.frequency(|end| {
                    preempted_pods(trace, end, workload).any(|other| other == victim)
                }),
            )
        })
        .collect()
}

/// Returns the issue for a workload whose replacements preempt other pods.
pub(super) fn preemption_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<WorkloadIssue> {
    let trace = context.trace;
    let victims = victim_frequencies(trace, index);
    let frequency = trace.frequency(|end| preempted_pods(trace, end, index).next().is_some());
    let (first, _) = victims.first_key_value()?;
    let is_certain = |frequency: &Frequency| *frequency == Frequency::Always;
    let certain: Vec<String> = victims
        .iter()
        .filter(|(_, frequency)| is_certain(frequency))
        .map(|(victim, _)| victim_name(trace, *victim))
        .collect();
    let possible: Vec<String> = victims
        .iter()
        .filter(|(_, frequency)| !is_certain(frequency))
        .map(|(victim, _)| victim_name(trace, *victim))
        .collect();
    let by = format!("preempted by the replacement of {}", entry.key.name);
    let are = if certain.len() == 1 { "is" } else { "are" };
    let message = match (certain.is_empty(), possible.is_empty()) {
        (false, true) => format!("{} {are} {by}", join_names(&certain)),
        (true, _) => format!("{} may be {by}", join_names(&possible)),
        (false, false) => {
            format!("{} {are}, and {} may be, {by}", join_names(&certain), join_names(&possible))
        }
    };
    let replacement_priority =
        trace.model.controllers_of(index).map(|it| it.priority).max().unwrap_or(0);
    let command = match *first {
        Preempted::Candidate(index) => {
            let node = trace.model.node_of(&trace.model.candidates[index]);
            let selector = format!("spec.nodeName={node}");
            Some(context.kubectl.read_only_script([
                "get",
                "pods",
                "-A",
                "-o",
                "wide",
                "--field-selector",
                &selector,
            ]))
        }
        Preempted::Replacement(_) => None,
    };
    Some(WorkloadIssue {
        statement: None,
        code: Code::ReplacementPreempts,
        frequency,
        min_severity: Severity::AtRisk,
        message,
        evidence: victims
            .keys()
            .map(|victim| priority_evidence(trace, *victim, replacement_priority))
            .collect(),
        remedy: Remedy::new(
            "free room on another node before the drain, or raise the priority of the \
                pods that must keep running",
        )
        .with_command(command)
        .into(),
    })
}

/// Formats evidence that compares a victim's priority with the replacement's.
fn priority_evidence(trace: &Trace<'_>, victim: Preempted, replacement_priority: i64) -> String {
    let (place, priority, budgets) = match victim {
        Preempted::Candidate(index) => {
            let candidate = &trace.model.candidates[index];
            let budgets = candidate
                .budgets
                .iter()
                .map(|budget| trace.model.budgets[*budget].budget.metadata.name.as_str());
            (
                format!(" on {}", trace.model.node_of(candidate)),
                pod_priority(&candidate.pod.spec),
                budgets.collect(),
            )
        }
        Preempted::Replacement(controller) => {
            (String::new(), trace.model.controllers[controller].priority, Vec::new())
        }
    };
    let budget_note = match budgets[..] {
        [] => String::new(),
        _ => format!(". The scheduler may violate PDB {}", budgets.join(", ")),
    };
    format!(
        "{}{place} has priority {priority}, the replacement {replacement_priority}{budget_note}",
        victim_name(trace, victim)
    )
}

/// Describes what happens to all victims of the workload's replacements.
pub(super) fn describe_victims(context: &CheckContext<'_>, index: WorkloadId) -> String {
    let victims = victim_frequencies(context.trace, index).into_keys();
    let fates: BTreeSet<String> =
        victims.map(|victim| describe_victim(context.trace, index, victim)).collect();
    Vec::from_iter(fates).join("; ")
}

/// Describes what happens to one victim of the workload's replacements.
fn describe_victim(trace: &Trace<'_>, index: WorkloadId, victim: Preempted) -> String {
    let name = victim_name(trace, victim);
    let Preempted::Candidate(candidate) = victim else {
        return format!("{name} waits for another node");
    };
    let Some(controller) = trace.model.candidates[candidate].controller else {
        return format!("{name} is deleted, and nothing recreates it");
    };
    let key = &trace.model.workload_of(controller).key;
    let controller = &trace.model.controllers[controller];
    if let Some(why) = &controller.why_not_replaced {
        return format!("{name} of {key} is deleted: {why}");
    }
    let preempted =
        |end: &&FinalState<'_>| preempted_pods(trace, end, index).any(|other| other == victim);
    let replacements: Vec<ReplacementStage> = trace
        .final_states
        .iter()
        .filter(preempted)
        .filter_map(|end| trace.replacement(end, candidate))
        .map(|replacement| replacement.progress)
        .collect();
    let fate = if matches!(controller.owner, Owner::DaemonSet(_)) {
        "creates another one for the same node, where it stays Pending"
    } else if replacements
        .iter()
        .any(|progress| !matches!(progress, ReplacementStage::Placed { .. }))
    {
        "creates another one, which stays Pending"
    } else if replacements.is_empty() {
        "creates no other"
    } else {
        "creates another one on another node"
    };
    format!("{name} is deleted, and {key} {fate}")
}

/// Returns the preempted pods that have no controller to recreate them.
pub(super) fn unmanaged_victims(trace: &Trace<'_>) -> Vec<Downtime> {
    let bare = trace.model.candidates.with_ids().filter(|(id, candidate)| {
        candidate.is_victim
            && candidate.controller.is_none()
            && trace.final_states.iter().any(|end| !end.fates[*id].is_in_place())
    });
    bare.map(|(_, candidate)| Downtime::lost_pod(candidate.pod.key(), OutageKind::Lost)).collect()
}
