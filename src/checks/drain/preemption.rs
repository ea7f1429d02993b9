//! Reports `replacement-preempts` when a replacement preempts lower-priority pods.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::listed;
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, Fate};
use crate::document::finding::{Remedy, Severity};
use crate::kubernetes::preemption::priority;
use crate::kubernetes::workloads::Owner;
use crate::simulation::ids::{ControllerId, WorkloadId};
use crate::simulation::model::Workload;
use crate::simulation::state::{Preempted, Progress, State};
use crate::simulation::trace::{FinalState, Outcomes, Trace};

use super::Context;
use super::issue::Applies;

/// Returns the pods that the workload's replacements have preempted in this final state.
fn preempted<'b>(
    trace: &'b Trace<'_>,
    end: &'b State<'_>,
    workload: WorkloadId,
) -> impl Iterator<Item = Preempted> + 'b {
    let by =
        move |controller: ControllerId| trace.model.controllers[controller].workload == workload;
    end.preempted.iter().filter(move |(controller, _)| by(*controller)).map(|(_, victim)| *victim)
}

fn name(trace: &Trace<'_>, victim: Preempted) -> String {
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
fn victims(trace: &Trace<'_>, workload: WorkloadId) -> BTreeMap<Preempted, Outcomes> {
    let all: BTreeSet<Preempted> =
        trace.final_states.iter().flat_map(|end| preempted(trace, end, workload)).collect();
    all.into_iter()
        .map(|victim| {
            (
                victim,
                trace.outcomes(|end| preempted(trace, end, workload).any(|other| other == victim)),
            )
        })
        .collect()
}

/// Returns the issue for a workload whose replacements preempt other pods.
pub(super) fn applies(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<Applies> {
    let trace = context.trace;
    let victims = victims(trace, index);
    let outcomes = trace.outcomes(|end| preempted(trace, end, index).next().is_some());
    let (first, _) = victims.first_key_value()?;
    let sure = |outcomes: &Outcomes| *outcomes == Outcomes::Always;
    let certain: Vec<String> = victims
        .iter()
        .filter(|(_, outcomes)| sure(outcomes))
        .map(|(victim, _)| name(trace, *victim))
        .collect();
    let possible: Vec<String> = victims
        .iter()
        .filter(|(_, outcomes)| !sure(outcomes))
        .map(|(victim, _)| name(trace, *victim))
        .collect();
    let by = format!("preempted by the replacement of {}", entry.key.name);
    let are = if certain.len() == 1 { "is" } else { "are" };
    let message = match (certain.is_empty(), possible.is_empty()) {
        (false, true) => format!("{} {are} {by}", listed(&certain)),
        (true, _) => format!("{} may be {by}", listed(&possible)),
        (false, false) => {
            format!("{} {are}, and {} may be, {by}", listed(&certain), listed(&possible))
        }
    };
    let own = trace.model.controllers_of(index).map(|it| it.priority).max().unwrap_or(0);
    let command = match *first {
        Preempted::Candidate(index) => {
            let node = trace.model.node_of(&trace.model.candidates[index]);
            let selector = format!("spec.nodeName={node}");
            Some(context.kubectl.line([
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
    Some(Applies {
        code: Code::ReplacementPreempts,
        outcomes,
        own: Severity::AtRisk,
        message,
        evidence: victims.keys().map(|victim| told(trace, *victim, own)).collect(),
        remedy: Remedy::new(
            "free room on another node before the drain, or raise the priority of the \
                pods that must keep running",
        )
        .command(command),
    })
}

/// Formats evidence that compares a victim's priority with `own`, the replacement's priority.
fn told(trace: &Trace<'_>, victim: Preempted, own: i64) -> String {
    let (place, priority, budgets) = match victim {
        Preempted::Candidate(index) => {
            let candidate = &trace.model.candidates[index];
            let budgets = candidate
                .budgets
                .iter()
                .map(|budget| trace.model.budgets[*budget].budget.metadata.name.as_str());
            (
                format!(" on {}", trace.model.node_of(candidate)),
                priority(&candidate.pod.spec),
                budgets.collect(),
            )
        }
        Preempted::Replacement(controller) => {
            (String::new(), trace.model.controllers[controller].priority, Vec::new())
        }
    };
    let kept = match budgets[..] {
        [] => String::new(),
        _ => format!("; the scheduler may violate PDB {}", budgets.join(", ")),
    };
    format!("{}{place} has priority {priority}, the replacement {own}{kept}", name(trace, victim))
}

/// Describes what happens to all victims of the workload's replacements.
pub(super) fn consequence(context: &Context<'_>, index: WorkloadId) -> String {
    let victims = victims(context.trace, index).into_keys();
    let fates: BTreeSet<String> =
        victims.map(|victim| fate(context.trace, index, victim)).collect();
    Vec::from_iter(fates).join("; ")
}

/// Describes what happens to one victim of the workload's replacements.
fn fate(trace: &Trace<'_>, index: WorkloadId, victim: Preempted) -> String {
    let name = name(trace, victim);
    let Preempted::Candidate(candidate) = victim else {
        return format!("{name} waits for another node");
    };
    let Some(controller) = trace.model.candidates[candidate].controller else {
        return format!("{name} is deleted, and nothing recreates it");
    };
    let key = &trace.model.workload_of(controller).key;
    let controller = &trace.model.controllers[controller];
    if let Some(why) = &controller.why_none {
        return format!("{name} of {key} is deleted: {why}");
    }
    let preempted =
        |end: &&FinalState<'_>| preempted(trace, end, index).any(|other| other == victim);
    let replacements: Vec<Progress> = trace
        .final_states
        .iter()
        .filter(preempted)
        .filter_map(|end| trace.replacement(end, candidate))
        .map(|replacement| replacement.progress)
        .collect();
    let fate = if matches!(controller.owner, Owner::DaemonSet(_)) {
        "creates another one for the same node, where it stays Pending"
    } else if replacements.iter().any(|progress| !matches!(progress, Progress::Placed { .. })) {
        "creates another one, which stays Pending"
    } else if replacements.is_empty() {
        "creates no other"
    } else {
        "creates another one on another node"
    };
    format!("{name} is deleted, and {key} {fate}")
}

/// Returns the preempted pods that have no controller to recreate them.
pub(super) fn lost(trace: &Trace<'_>) -> Vec<Downtime> {
    let bare = trace.model.candidates.with_ids().filter(|(id, candidate)| {
        candidate.victim
            && candidate.controller.is_none()
            && trace.final_states.iter().any(|end| !end.fates[*id].stands())
    });
    bare.map(|(_, candidate)| Downtime::of_pod(candidate.pod.key(), Fate::Lost)).collect()
}
