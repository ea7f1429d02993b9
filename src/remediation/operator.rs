//! Builds a plan for pods that are blocked by an operator's own PDB. The operator reverts edits to
//! that PDB, so the plan asks the operator to release the pod.

use std::collections::BTreeMap;

use crate::catalog::operators;
use crate::checks::drain::preflight::{self, DrainRequest};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{self, PlanCommand};
use crate::document::finding::Certainty;
use crate::document::kubectl::CommandBuilder;
use crate::document::plan;
use crate::document::plan::Plan;
use crate::document::preflight::{DrainPreflight, PodAction};
use crate::gpustack::install::Installations;

use super::{problem, summary};

/// Returns a plan that runs each operator's step and then drains. The plan is never certain,
/// because the operator decides whether and when to act.
pub(super) fn operator_plan(
    document: &DrainPreflight,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) -> Option<Plan> {
    let steps = operator_steps_by_budget(document, snapshot)?;
    let mut moved = snapshot.clone();
    for (namespace, name) in steps.keys() {
        moved.objects.budgets.remove(namespace, name);
    }
    let after = preflight::assess(&moved, installations, request);
    let problems = problem::collect_problems(&after, &moved, request);
    if problems.unfinished > 0 {
        return None;
    }
    let kubectl = &request.kubectl;
    let mut undo =
        vec![PlanCommand::new(kubectl, action::PlanAction::Uncordon(request.nodes.clone()))];
    undo.extend(plan_commands_from_args(
        kubectl,
        steps.values().filter_map(|step| scale_up_undo_command(&step.command)),
    ));
    let (command, outcome) = (after.drain_command.clone(), after.drain.outcome);
    Some(Plan {
        downtime: problems.downtime,
        fewer_replicas: summary::degraded_workloads(&after, &[]),
        steps: steps.values().map(|step| step.text.clone()).chain(["drain".to_owned()]).collect(),
        side_effects: plan::describe_non_outage_costs(&after),
        before: plan_commands_from_args(kubectl, steps.into_values().map(|step| step.command)),
        after: undo,
        ..Plan::unchanged(command, outcome, Certainty::Possible, after.verdict)
    })
}

/// Converts argument lists into plan commands, dropping consecutive duplicates.
fn plan_commands_from_args(
    kubectl: &CommandBuilder,
    argvs: impl Iterator<Item = Vec<String>>,
) -> Vec<PlanCommand> {
    let mut commands = PlanCommand::from_actions(kubectl, argvs.map(action::PlanAction::Run));
    commands.dedup();
    commands
}

type BudgetKey = (String, String);

/// Returns the operator's step for each PDB that blocks a pod. Returns `None` unless every blocked
/// pod has a step that a command can perform.
fn operator_steps_by_budget(
    document: &DrainPreflight,
    snapshot: &Snapshot,
) -> Option<BTreeMap<BudgetKey, operators::RemedyStep>> {
    let is_blocked =
        |action| matches!(action, PodAction::Stuck | PodAction::Fail | PodAction::Refuse);
    let mut steps = BTreeMap::new();
    for row in document.evictions.iter().filter(|row| is_blocked(row.action)) {
        let [name] = row.budgets.as_slice() else { return None };
        let budget = snapshot.budgets.find(&row.namespace, name)?;
        let pod = snapshot.pods.find(&row.namespace, &row.pod)?;
        let manager = operators::identify_manager(snapshot, budget)
            .filter(operators::ManagedBudget::reverts_manual_changes)?;
        let step = manager
            .remedy_steps(pod)
            .into_iter()
            .find(|step| is_mutating_command(&step.command))?;
        steps.insert((row.namespace.clone(), name.clone()), step);
    }
    (!steps.is_empty()).then_some(steps)
}

/// Returns whether a command modifies the cluster, as opposed to showing an object or opening an
/// editor.
fn is_mutating_command(command: &[String]) -> bool {
    match command {
        [program, verb, ..] if program == "kubectl" => {
            matches!(verb.as_str(), "scale" | "patch" | "annotate" | "label")
        }
        [] => false,
        _ => true,
    }
}

/// Returns the command that reverts a scale-up by one replica.
fn scale_up_undo_command(command: &[String]) -> Option<Vec<String>> {
    const REPLICAS_FLAG: &str = "--replicas=";
    let replicas = command.iter().find_map(|word| word.strip_prefix(REPLICAS_FLAG))?;
    let before = format!("{REPLICAS_FLAG}{}", replicas.parse::<i64>().ok()? - 1);
    let word = |word: &String| match word.starts_with(REPLICAS_FLAG) {
        true => before.clone(),
        false => word.clone(),
    };
    Some(command.iter().map(word).chain([format!("--current-replicas={replicas}")]).collect())
}
