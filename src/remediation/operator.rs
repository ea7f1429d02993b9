//! Builds a plan for pods that are blocked by an operator's own PDB. The operator reverts edits to
//! that PDB, so the plan asks the operator to release the pod.

use std::collections::BTreeMap;

use crate::catalog::operators;
use crate::checks::drain::preflight::{self, Request};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{self, Command};
use crate::document::finding::Certainty;
use crate::document::plan;
use crate::document::plan::Way;
use crate::document::preflight::{Action, DrainPreflight};
use crate::gpustack::install::Found;

use super::{in_words, problem};

/// Returns a plan that runs each operator's step and then drains. The plan is never certain,
/// because the operator decides whether and when to act.
pub fn way(
    document: &DrainPreflight,
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) -> Option<Way> {
    let steps = steps(document, snapshot)?;
    let mut moved = snapshot.clone();
    for (namespace, name) in steps.keys() {
        moved.objects.budgets.remove(namespace, name);
    }
    let after = preflight::assess(&moved, found, request);
    let problems = problem::of(&after, &moved, request);
    if problems.open > 0 {
        return None;
    }
    let kubectl = &request.kubectl;
    let commands = |steps: &mut dyn Iterator<Item = Vec<String>>| -> Vec<Command> {
        let mut commands = Command::all(kubectl, steps.map(action::Action::Run));
        commands.dedup();
        commands
    };
    let mut back = vec![Command::new(kubectl, action::Action::Uncordon(request.nodes.clone()))];
    back.extend(commands(&mut steps.values().filter_map(|step| undone(&step.command))));
    let (command, outcome) = (after.drain_command.clone(), after.drain.outcome);
    Some(Way {
        downtime: problems.downtime,
        fewer_replicas: in_words::fewer_replicas(&after, &[]),
        steps: steps.values().map(|step| step.text.clone()).chain(["drain".to_owned()]).collect(),
        remarks: plan::remarks(&after),
        before: commands(&mut steps.into_values().map(|step| step.command)),
        after: back,
        ..Way::of(command, outcome, Certainty::Possible, after.verdict)
    })
}

type Name = (String, String);

/// Returns the operator's step for each PDB that blocks a pod. Returns `None` unless every blocked
/// pod has a step that a command can perform.
fn steps(
    document: &DrainPreflight,
    snapshot: &Snapshot,
) -> Option<BTreeMap<Name, operators::Step>> {
    let stays = |action| matches!(action, Action::Stuck | Action::Fail | Action::Refuse);
    let mut steps = BTreeMap::new();
    for row in document.evictions.iter().filter(|row| stays(row.action)) {
        let [name] = row.budgets.as_slice() else { return None };
        let budget = snapshot.budgets.find(&row.namespace, name)?;
        let pod = snapshot.pods.find(&row.namespace, &row.pod)?;
        let guard =
            operators::of_budget(snapshot, budget).filter(operators::Guard::written_back)?;
        let step = guard.steps(pod).into_iter().find(|step| changes(&step.command))?;
        steps.insert((row.namespace.clone(), name.clone()), step);
    }
    (!steps.is_empty()).then_some(steps)
}

/// Returns whether a command modifies the cluster, as opposed to showing an object or opening an
/// editor.
fn changes(command: &[String]) -> bool {
    match command {
        [program, verb, ..] if program == "kubectl" => {
            matches!(verb.as_str(), "scale" | "patch" | "annotate" | "label")
        }
        [] => false,
        _ => true,
    }
}

/// Returns the command that reverts a scale-up by one replica.
fn undone(command: &[String]) -> Option<Vec<String>> {
    const REPLICAS: &str = "--replicas=";
    let replicas = command.iter().find_map(|word| word.strip_prefix(REPLICAS))?;
    let before = format!("{REPLICAS}{}", replicas.parse::<i64>().ok()? - 1);
    let word = |word: &String| match word.starts_with(REPLICAS) {
        true => before.clone(),
        false => word.clone(),
    };
    Some(command.iter().map(word).collect())
}
