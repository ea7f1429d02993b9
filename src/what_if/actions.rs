//! Simulates the actions of plans and remedies.
//!
//! An action's arguments go through the parser of `--with`, so the simulation covers exactly the
//! command that is printed.

use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::script::Script;

use super::Invocation;
use super::kubectl::{self, KubectlCommand};
use super::manifest::{OmittedFields, SkippedObjects};
use super::{Effect, validation};

/// Returns the cluster after the commands. `seed` decides whatever is random or unknown.
///
/// # Errors
/// Fails if a command would be rejected, or cannot be simulated.
pub fn apply_actions<'c>(
    mut snapshot: Snapshot,
    commands: impl IntoIterator<Item = &'c PlanCommand>,
    seed: usize,
) -> Result<Snapshot, String> {
    let (invocation, mut skipped) = (Invocation::default(), SkippedObjects::default());
    for command in commands.into_iter().filter(|command| !command.is_manual()) {
        snapshot = action_to_kubectl_command(&command.action)
            .and_then(|parsed| invocation.run_command(snapshot, parsed, seed, &mut skipped))
            .map_err(|why| format!("cannot assume `{command}`: {why}"))?;
    }
    Ok(snapshot)
}

/// Returns whether every action of a script is a change that can be simulated. A read-only action
/// makes it false, and so does an uncordon, which follows every maintenance anyway.
pub fn is_simulatable_change(snapshot: &Snapshot, script: &Script) -> bool {
    script.actions().all(|action| {
        !action.is_read_only()
            && !matches!(action, PlanAction::Uncordon(_))
            && action_has_edits(snapshot, action) == Ok(true)
    })
}

/// Returns whether an action scales a kind that `--with` does not simulate, such as an Argo Rollout.
pub(crate) fn is_unsimulated_scale(snapshot: &Snapshot, action: &PlanAction) -> bool {
    matches!(action, PlanAction::Scale { .. }) && action_has_edits(snapshot, action).is_err()
}

fn action_has_edits(snapshot: &Snapshot, action: &PlanAction) -> Result<bool, String> {
    let command = action_to_kubectl_command(action)?;
    let edits = match kubectl::unvalidated_effect(snapshot, command, &Invocation::default())? {
        Effect::Edits(edits) => validation::admit_all(snapshot, edits)?,
        Effect::Apply(manifests) => {
            manifests.apply_to(snapshot, OmittedFields::Kept)?.into_edits()?
        }
    };
    Ok(!edits.is_empty())
}

fn action_to_kubectl_command(action: &PlanAction) -> Result<KubectlCommand, String> {
    KubectlCommand::from_args(action.argv().ok_or("it is not a kubectl command")?)
}

#[cfg(test)]
mod tests {
    use fastrand::Rng;
    use serde_json::json;

    use super::*;
    use crate::document::action::{ActionObject, WaitCondition, WorkloadTargets};
    use crate::document::kubectl::CommandBuilder;

    /// Returns a name with characters that a shell would interpret.
    fn random_shell_unsafe_name(rng: &mut Rng) -> String {
        const CHARACTERS: [char; 14] =
            ['a', '-', '.', ' ', '\'', '"', '$', '`', '\\', '&', ';', '*', '#', 'é'];
        let rest = (0..rng.usize(..8)).map(|_| CHARACTERS[rng.usize(..CHARACTERS.len())]);
        std::iter::once('x').chain(rest).collect()
    }

    /// Returns one action of each variant that changes a cluster or waits for it.
    fn random_actions(rng: &mut Rng) -> Vec<PlanAction> {
        let names = Vec::from_iter((0..rng.usize(1..4)).map(|_| random_shell_unsafe_name(rng)));
        let references = names.iter().map(|name| format!("deployment/{name}")).collect();
        let targets = WorkloadTargets { namespace: random_shell_unsafe_name(rng), references };
        let (namespace, name) = (random_shell_unsafe_name(rng), random_shell_unsafe_name(rng));
        let object = ActionObject { resource: "pdb", namespace, name };
        let wait =
            |condition| PlanAction::Wait { targets: targets.clone(), condition, minutes: 10 };
        vec![
            PlanAction::Cordon(names.clone()),
            PlanAction::Uncordon(names.clone()),
            PlanAction::Restart {
                targets: targets.clone(),
                field_manager: rng.bool().then_some("flux"),
            },
            PlanAction::UndoRollout(targets.clone()),
            PlanAction::Scale {
                targets: targets.clone(),
                replicas: rng.i64(0..100),
                current: rng.bool().then_some(2),
            },
            PlanAction::Patch {
                object: object.clone(),
                patch: json!({"spec": random_shell_unsafe_name(rng)}),
            },
            PlanAction::MarkOutOfService(names.clone()),
            PlanAction::ReturnToService(names.clone()),
            PlanAction::StartDeletion(object.clone()),
            PlanAction::WaitDetached(names.clone()),
            PlanAction::DeleteNodes(names),
            PlanAction::Annotate {
                object: object.clone(),
                key: "a/b",
                value: rng.bool().then_some(""),
            },
            PlanAction::CreateBudget {
                object: object.clone(),
                selector: random_shell_unsafe_name(rng),
            },
            PlanAction::Delete(object),
            wait(WaitCondition::ReadyReplicas(rng.i64(0..100))),
            wait(WaitCondition::AnyReady),
            wait(WaitCondition::RolledOut),
        ]
    }

    #[test]
    fn a_printed_action_parses_back_to_its_arguments() {
        let mut rng = Rng::with_seed(1);
        for action in (0..40).flat_map(|_| random_actions(&mut rng)) {
            let line = PlanCommand::new(&CommandBuilder::default(), action.clone()).to_string();
            assert_eq!(kubectl::split_commands(&line), [line.as_str()]);
            assert_eq!(shlex::split(&line).unwrap()[1..], action.argv().unwrap(), "{line}");
            assert_eq!(KubectlCommand::from_line(&line).err(), None, "{line}");
        }
    }
}
