//! Turns the plan of a drain into steps.

use super::page::Step;
use super::steps::{WORK_IS_DONE, chain, undo_step};
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::downtime::{self, OutageKind};
use crate::document::finding::Certainty;
use crate::document::helm_values::ReleaseValues;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::phrasing::{
    self, MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list,
};
use crate::document::plan::{FewerReplicas, LastingChange, Plan};
use crate::render::options::PageOptions;

/// Returns the commands of a plan with their costs, and then its undo.
pub(super) fn steps(heading: String, plan: &Plan, drain: Option<&String>) -> Vec<Step> {
    let now = Step::new(heading, chain(&plan.before, drain)).with_notes(costs(plan));
    std::iter::once(now).chain(undo(plan)).collect()
}

/// Returns the costs of a plan's own commands.
pub(super) fn costs(plan: &Plan) -> Vec<String> {
    let mut costs = Vec::new();
    if !plan.restarted.is_empty() {
        costs.push(format!(
            "an old and a new pod of {} overlap briefly. If the restart stalls, cancel it with `kubectl rollout undo`",
            abbreviated_sentence_list(&plan.restarted, MAX_LISTED_NAMES)
        ));
    }
    if plan.dry_run && plan.before.len() > 1 {
        costs.push("if the dry run fails, undo the changes".to_owned());
    }
    if plan.downtime.iter().any(|down| down.kind == OutageKind::Lost) {
        costs.push("first save the manifests of pods without a controller".to_owned());
    }
    costs
}

pub(super) fn undo(plan: &Plan) -> Option<Step> {
    let step = undo_step(WORK_IS_DONE, &plan.after)?;
    let cordons = plan.after.iter().any(|command| matches!(command.action, PlanAction::Cordon(_)));
    let note = "the last cordon restores what the plan uncordoned. Skip it if that node is done";
    Some(if cordons { step.with_notes([note.to_owned()]) } else { step })
}

/// Like [`steps`], for a page on which no block or table has the result of the plan.
pub(super) fn steps_with_result(heading: String, plan: &Plan, drain: Option<&String>) -> Vec<Step> {
    let mut steps = steps(heading, plan, drain);
    steps[0].notes.insert(0, format!("after that, {}", describe_result(plan)));
    steps
}

/// Returns the nodes that a plan uncordons, if it changes nothing else.
pub(super) fn only_uncordon(plan: &Plan) -> Option<(&PlanCommand, &[String])> {
    let mut changes = plan.before.iter().filter(|command| {
        !matches!(command.action, PlanAction::Cordon(_) | PlanAction::Wait { .. })
    });
    match (changes.next()?, changes.next()) {
        (command @ PlanCommand { action: PlanAction::Uncordon(nodes), .. }, None) => {
            Some((command, nodes))
        }
        _ => None,
    }
}

/// Describes a plan's outcome: the remaining downtime and any other side effects.
pub(crate) fn describe_result(plan: &Plan) -> String {
    let mut clauses = downtime::describe_grouped_outages(&plan.downtime);
    if clauses.is_empty() {
        // The remarks may report deleted data or interrupted Jobs, so claim less if there are any.
        let clause = if plan.side_effects.is_empty() {
            "nothing goes down"
        } else {
            "no workload loses its last Ready pod"
        };
        clauses.push(clause.to_owned());
    } else if plan.certainty == Certainty::Certain {
        clauses.insert(0, "the drain finishes".to_owned());
    }
    clauses.extend(describe_fewer_replicas(plan.fewer_replicas.iter()));
    clauses.extend(plan.side_effects.iter().chain(&plan.failed_requests).cloned());
    clauses.extend(describe_uncertainty(plan));
    phrasing::join_sentences(&clauses)
}

/// Summarizes the workloads that run fewer replicas in one clause.
pub(crate) fn describe_fewer_replicas<'a>(
    all: impl Iterator<Item = &'a FewerReplicas>,
) -> Option<String> {
    match Vec::from_iter(all).as_slice() {
        [] => None,
        [one] => Some(one.description.clone()),
        several => {
            let names = phrasing::distinct_names(several.iter().map(|fewer| &fewer.workload));
            let run = if several.iter().all(|fewer| fewer.certain) { "run" } else { "may run" };
            Some(format!(
                "{} {run} fewer replicas",
                phrasing::abbreviated_sentence_list(&names, phrasing::MAX_LISTED_NAMES)
            ))
        }
    }
}

pub(super) fn describe_uncertainty(plan: &Plan) -> Option<String> {
    let text = "this is not certain, so check again right before you drain";
    (plan.certainty == Certainty::Possible && !plan.dry_run).then(|| text.to_owned())
}

/// Says why there is no plan, or none without downtime.
pub(super) fn explain_no_plan(reasons: &[NoFixReason], has_plan: bool, wide: bool) -> Vec<String> {
    let reasons = reasons.iter().filter(|reason| !reason.repeats_finding);
    let mut reasons = NoFixReason::merge_by_reason(reasons);
    if !wide {
        reasons.truncate(2);
    }
    let start = if has_plan { "No plan avoids all downtime" } else { "No plan was found" };
    reasons.iter().map(|reason| format!("{start} ({reason})")).collect()
}

/// Returns the steps that make the changes of a plan permanent.
pub(super) fn lasting_steps(changes: &[LastingChange], options: &PageOptions) -> Vec<Step> {
    let (mut settings, mut in_words) = (Vec::new(), Vec::new());
    for change in changes {
        match change {
            LastingChange::Setting(setting) => settings.push(setting),
            LastingChange::InWords(text) => in_words.push(text.clone()),
        }
    }
    if !options.wide && options.generate_args.is_some() {
        settings.retain(|setting| !setting.is_generated);
    }

    let mut steps = Vec::new();
    if !in_words.is_empty() {
        let changes = abbreviated_list(&in_words, MAX_LISTED_NAMES);
        steps.push(Step::new(
            format!("To be prepared next time, set {changes} in your Helm values"),
            [],
        ));
    }
    if !settings.is_empty() {
        let step = Step::new("New Helm values prepare the cluster for later drains", []);
        steps.push(Step { values: ReleaseValues::merge(settings), ..step });
    }
    steps
}
