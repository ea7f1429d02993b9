//! Builds a plan for pods that are blocked by an operator's own PDB. The operator reverts edits to
//! that PDB, so the plan asks the operator to release the pod.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::catalog::operators;
use crate::checks::drain::preflight::{self, DrainRequest};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand, WorkloadTargets};
use crate::document::finding::Certainty;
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
    let mut before: Vec<PlanAction> = steps.values().map(|step| to_action(&step.command)).collect();
    before.dedup();
    let mut undo = vec![PlanAction::Uncordon(request.nodes.clone())];
    undo.extend(before.iter().filter_map(undo_scale_up));
    undo.extend(before.iter().filter_map(undo_patch));
    let (command, outcome) = (after.drain_command.clone(), after.drain.outcome);
    Some(Plan {
        downtime: problems.downtime,
        fewer_replicas: summary::degraded_workloads(&after, &[]),
        steps: steps.values().map(|step| step.text.clone()).chain(["drain".to_owned()]).collect(),
        side_effects: plan::describe_non_outage_costs(&after),
        before: PlanCommand::from_actions(kubectl, before),
        after: PlanCommand::from_actions(kubectl, undo),
        ..Plan::unchanged(command, outcome, Certainty::Possible, after.findings.verdict())
    })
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

/// Converts a command of the catalog. Each scale-up there adds one replica.
fn to_action(command: &[String]) -> PlanAction {
    if let [_, verb, reference, _, namespace, count, ..] = command
        && verb == "scale"
        && let Some(Ok(replicas)) = count.strip_prefix("--replicas=").map(str::parse::<i64>)
    {
        let targets =
            WorkloadTargets { namespace: namespace.clone(), references: vec![reference.clone()] };
        return PlanAction::Scale { targets, replicas, current: Some(replicas - 1) };
    }
    PlanAction::Run(command.to_vec())
}

fn undo_scale_up(action: &PlanAction) -> Option<PlanAction> {
    let PlanAction::Scale { targets, replicas, current } = action else { return None };
    Some(PlanAction::Scale {
        targets: targets.clone(),
        replicas: (*current)?,
        current: Some(*replicas),
    })
}

/// Reverts a patch of the catalog. The PDB exists now, so a switch had the opposite value.
fn undo_patch(action: &PlanAction) -> Option<PlanAction> {
    let PlanAction::Run(words) = action else { return None };
    let [_, verb, kind, name, .., patch] = words.as_slice() else { return None };
    if verb != "patch" {
        return None;
    }

    let mut patch: Value = serde_json::from_str(patch).ok()?;
    let (mut value, mut path) = (&mut patch, Vec::new());
    while value.as_object().is_some_and(|fields| !fields.is_empty()) {
        let (key, inner) = value.as_object_mut()?.iter_mut().next()?;
        path.push(key.clone());
        value = inner;
    }
    let Value::Bool(switch) = value else {
        return Some(PlanAction::Manual(format!("restore {} of {kind}/{name}", path.join("."))));
    };
    *switch = !*switch;
    Some(PlanAction::Run([&words[..words.len() - 1], &[patch.to_string()]].concat()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> PlanAction {
        to_action(&shlex::split(line).unwrap())
    }

    #[test]
    fn only_a_scale_up_has_a_condition_and_an_undo() {
        let scale_up = parse("kubectl scale cluster/db -n app --replicas=2");
        assert_eq!(scale_up.argv().unwrap()[4..], ["--replicas=2", "--current-replicas=1"]);
        let undo = undo_scale_up(&scale_up).unwrap();
        assert_eq!(undo.argv().unwrap()[4..], ["--replicas=1", "--current-replicas=2"]);
        assert_eq!(undo_scale_up(&parse("kubectl-cnpg promote db db-2 -n app")), None);
    }
}
