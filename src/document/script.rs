//! The commands of a finding's remedy.

use std::fmt;
use std::ops::Deref;

use serde::{Serialize, Serializer};

use super::action::{PlanAction, PlanCommand};
use super::kubectl::CommandBuilder;

/// Commands that run in order and stop at the first failure.
///
/// It dereferences to its shell line, which is also its serialized form. That line is for output
/// only: code that inspects or simulates a script uses [`Script::actions`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    commands: Vec<PlanCommand>,
    line: String,
}

impl Script {
    fn from_commands(commands: Vec<PlanCommand>) -> Self {
        let line = Vec::from_iter(commands.iter().map(PlanCommand::to_string)).join(" && ");
        Self { commands, line }
    }

    pub fn commands(&self) -> &[PlanCommand] {
        &self.commands
    }

    pub fn actions(&self) -> impl Iterator<Item = &PlanAction> {
        self.commands.iter().map(|command| &command.action)
    }

    /// Appends the commands of another script.
    pub fn then(mut self, next: Self) -> Self {
        self.commands.extend(next.commands);
        Self { commands: self.commands, line: self.line + " && " + &next.line }
    }

    /// Returns whether the script only shows objects.
    pub(crate) fn is_read_only(&self) -> bool {
        self.actions().all(PlanAction::is_read_only)
    }

    /// Returns the command that lifts its cordon, if it starts with one.
    pub(crate) fn uncordon(&self) -> Option<Self> {
        let mut command = self.commands.first()?.clone();
        // The step of an operator is no typed action.
        let arguments = command.action.argv()?;
        command.action =
            PlanAction::Uncordon(arguments.strip_prefix(&["cordon".to_owned()])?.to_vec());
        Some(command.into())
    }

    /// Merges the scripts that consist of the same command for different objects.
    pub fn merge<'a>(scripts: impl IntoIterator<Item = &'a Self>) -> Vec<Self> {
        let mut merged: Vec<Vec<PlanCommand>> = Vec::new();
        for script in scripts {
            let mut known = merged.iter_mut();
            let is_absorbed = known.any(|known| match (known.as_mut_slice(), script.commands()) {
                ([known], [new]) => known.action.try_merge_objects(&new.action),
                _ => false,
            });
            if !is_absorbed {
                merged.push(script.commands.clone());
            }
        }
        merged.into_iter().map(Self::from_commands).collect()
    }
}

impl CommandBuilder {
    /// Returns a script of one action on this cluster.
    pub fn script(&self, action: PlanAction) -> Script {
        PlanCommand::new(self, action).into()
    }

    /// Returns a call of kubectl that only shows objects.
    pub(crate) fn read_only_script(
        &self,
        args: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Script {
        self.script(PlanAction::Inspect(to_owned_strings(args)))
    }

    /// Returns a call of kubectl that has no [`PlanAction`] of its own.
    #[cfg(test)]
    pub fn kubectl_script(&self, args: impl IntoIterator<Item = impl AsRef<str>>) -> Script {
        self.script(PlanAction::Kubectl(to_owned_strings(args)))
    }
}

fn to_owned_strings(words: impl IntoIterator<Item = impl AsRef<str>>) -> Vec<String> {
    words.into_iter().map(|word| word.as_ref().to_owned()).collect()
}

impl From<PlanCommand> for Script {
    fn from(command: PlanCommand) -> Self {
        Self::from_commands(vec![command])
    }
}

impl Deref for Script {
    type Target = str;

    fn deref(&self) -> &str {
        &self.line
    }
}

impl fmt::Display for Script {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.line)
    }
}

impl Serialize for Script {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.line)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::action::WorkloadTargets;

    fn scale(name: &str, replicas: i64) -> Script {
        let references = vec![format!("deployment/{name}")];
        let targets = WorkloadTargets { namespace: "app".to_owned(), references };
        CommandBuilder::default().script(PlanAction::Scale { targets, replicas, current: None })
    }

    #[test]
    fn merges_only_commands_that_differ_in_their_object() {
        let chained = scale("d", 2)
            .then(CommandBuilder::default().script(PlanAction::Uncordon(vec!["n1".to_owned()])));
        let merged = Script::merge(&[scale("a", 2), scale("b", 3), scale("c", 2), chained]);
        assert_eq!(
            Vec::from_iter(merged.iter().map(Script::to_string)),
            [
                "kubectl scale deployment/a deployment/c -n app --replicas=2",
                "kubectl scale deployment/b -n app --replicas=3",
                "kubectl scale deployment/d -n app --replicas=2 && kubectl uncordon n1",
            ]
        );
    }

    #[test]
    fn only_a_cordon_has_an_uncordon() {
        let cordon = CommandBuilder::default().script(PlanAction::Cordon(vec!["n1".to_owned()]));
        assert_eq!(&*cordon.then(scale("a", 2)).uncordon().unwrap(), "kubectl uncordon n1");
        assert_eq!(scale("a", 2).uncordon(), None);
    }

    #[test]
    fn an_object_named_like_a_verb_does_not_make_a_command_read_only() {
        let kubectl = CommandBuilder::default();
        assert!(!kubectl.kubectl_script(["delete", "pod", "web", "-n", "logs"]).is_read_only());
        assert!(kubectl.read_only_script(["get", "pods"]).is_read_only());
    }
}
