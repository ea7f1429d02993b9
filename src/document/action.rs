//! Typed steps of a plan. Code that inspects, filters or executes advice matches on [`PlanAction`];
//! a command line exists only as the output of [`PlanCommand`].

use std::fmt;

use serde::{Serialize, Serializer};
use serde_json::Value;

use crate::document::kubectl::CommandBuilder;
use crate::document::object_change::{Field, FieldChange};
use crate::kubernetes::node_lifecycle::OUT_OF_SERVICE;
use crate::kubernetes::scheduling::DisplayTaint;
use crate::kubernetes::workloads::WorkloadKey;
use crate::text::escape;

const READ_ONLY_VERBS: [&str; 3] = ["get", "describe", "logs"];

/// One step of a plan, or of a finding's remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanAction {
    Cordon(Vec<String>),
    Uncordon(Vec<String>),
    /// `kubectl rollout restart`.
    Restart {
        targets: WorkloadTargets,
        field_manager: Option<&'static str>,
    },
    /// `kubectl rollout undo`.
    UndoRollout(WorkloadTargets),
    Scale {
        targets: WorkloadTargets,
        replicas: i64,
        /// The replicas that the workloads must have, or the command fails.
        current: Option<i64>,
    },
    /// Changes fields, and fails unless they have their old values.
    SetFields {
        object: ActionObject,
        fields: Vec<FieldChange>,
    },
    /// A JSON merge patch.
    Patch {
        object: ActionObject,
        patch: Value,
    },
    /// Adds the out-of-service taint to nodes whose machines are off.
    MarkOutOfService(Vec<String>),
    /// Removes that taint.
    ReturnToService(Vec<String>),
    /// Deletes an object without waiting for it to disappear.
    StartDeletion(ActionObject),
    /// Waits until these VolumeAttachments no longer exist.
    WaitDetached(Vec<String>),
    DeleteNodes(Vec<String>),
    /// Sets an annotation, or removes it if `value` is `None`.
    Annotate {
        object: ActionObject,
        key: &'static str,
        value: Option<&'static str>,
    },
    /// Creates a PDB that allows one eviction at a time.
    CreateBudget {
        object: ActionObject,
        selector: String,
    },
    /// Deletes an object that the plan created, if it exists.
    Delete(ActionObject),
    Wait {
        targets: WorkloadTargets,
        condition: WaitCondition,
        minutes: u32,
    },
    /// A drain that comes before the plan's own, or a dry run of it, as a command line.
    Drain(String),
    /// The arguments of a kubectl command that only shows objects.
    Inspect(Vec<String>),
    /// The arguments of any other kubectl command.
    Kubectl(Vec<String>),
    /// A command from the catalog of operators. The first word is the program.
    Run(Vec<String>),
    /// A command line that is not a single call of one program, such as a pipeline.
    Shell(String),
    /// A step that has no command. It is printed as a shell comment.
    Manual(String),
}

/// Workloads of one namespace that a single kubectl command addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkloadTargets {
    pub namespace: String,
    /// `kind/name` of each workload.
    pub references: Vec<String>,
}

/// A namespaced object, with its kind as kubectl abbreviates it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionObject {
    pub resource: &'static str,
    pub namespace: String,
    pub name: String,
}

/// The condition that ends a [`PlanAction::Wait`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitCondition {
    /// Exactly this many pods are Ready. `Available` would not do, because a Deployment can be
    /// available before its new pod is.
    ReadyReplicas(i64),
    AnyReady,
    RolledOut,
}

impl From<&WorkloadKey> for WorkloadTargets {
    fn from(workload: &WorkloadKey) -> Self {
        Self { namespace: workload.namespace.clone(), references: vec![workload.kubectl_ref()] }
    }
}

impl WorkloadTargets {
    fn argv(&self, verb: &[&str], flags: &[&str]) -> Vec<String> {
        let references = self.references.iter().map(String::as_str);
        let words = verb.iter().copied().chain(references).chain(["-n", &self.namespace]);
        words.chain(flags.iter().copied()).map(str::to_owned).collect()
    }
}

impl ActionObject {
    fn argv_for_verb(&self, verb: &str, rest: &[&str]) -> Vec<String> {
        let words = [verb, self.resource, &self.name, "-n", &self.namespace];
        words.iter().chain(rest).map(|word| (*word).to_owned()).collect()
    }
}

/// Returns the arguments of a command on cluster-scoped objects.
fn cluster_scoped_argv(verb: [&str; 2], names: &[String], rest: &[&str]) -> Vec<String> {
    let names = names.iter().map(String::as_str);
    verb.into_iter().chain(names).chain(rest.iter().copied()).map(str::to_owned).collect()
}

impl PlanAction {
    /// Makes a change and its undo fail if somebody else has set their fields.
    pub(crate) fn add_conditions(&mut self, undo: &mut Self) {
        match (&mut *self, &mut *undo) {
            (
                Self::Scale { replicas: new, current, .. },
                Self::Scale { replicas: old, current: changed, .. },
            ) => {
                (*current, *changed) = (Some(*old), Some(*new));
            }
            (Self::Patch { object, patch: new }, Self::Patch { patch: old, .. }) => {
                let (object, fields) = (object.clone(), FieldChange::between(old, new));
                if !fields.is_empty() {
                    *undo = Self::SetFields {
                        object: object.clone(),
                        fields: fields.iter().map(FieldChange::reversed).collect(),
                    };
                    *self = Self::SetFields { object, fields };
                }
            }
            _ => {}
        }
    }

    /// Returns the namespace and `KIND/NAME` of each object in which kubectl then owns a field.
    pub(crate) fn edited_objects(&self) -> Vec<(String, String)> {
        match self {
            Self::Scale { targets: WorkloadTargets { namespace, references }, .. } => {
                references.iter().map(|reference| (namespace.clone(), reference.clone())).collect()
            }
            Self::Patch { object, .. } | Self::SetFields { object, .. } => {
                vec![(object.namespace.clone(), format!("{}/{}", object.resource, object.name))]
            }
            _ => Vec::new(),
        }
    }

    /// Returns whether the action only shows objects.
    pub(crate) fn is_read_only(&self) -> bool {
        match self {
            Self::Inspect(_) => true,
            Self::Run(words) => words.get(1).is_some_and(|verb| READ_ONLY_VERBS.contains(&&**verb)),
            _ => false,
        }
    }

    /// Merges the actions that are the same command for different objects.
    pub(crate) fn merge_all(actions: impl IntoIterator<Item = Self>) -> Vec<Self> {
        let mut merged: Vec<Self> = Vec::new();
        for action in actions {
            // A scale-up must stay behind a patch that it depends on, such as a spread.
            let mut later = merged
                .iter_mut()
                .rev()
                .take_while(|known| !matches!(known, Self::Patch { .. } | Self::SetFields { .. }));
            if !later.any(|known| known.try_merge_objects(&action)) {
                merged.push(action);
            }
        }
        merged
    }

    /// Adds the objects of `other` if it is the same command otherwise. Returns whether it was.
    pub(crate) fn try_merge_objects(&mut self, other: &Self) -> bool {
        match (self, other) {
            (Self::Uncordon(nodes), Self::Uncordon(more)) => nodes.extend_from_slice(more),
            (
                Self::Scale { targets, replicas, current },
                Self::Scale { targets: more, replicas: count, current: old },
            ) if replicas == count && current == old && targets.namespace == more.namespace => {
                targets.references.extend_from_slice(&more.references);
            }
            _ => return false,
        }
        true
    }

    /// Returns kubectl's arguments without the connection flags, or `None` if the action is not a
    /// single call of kubectl.
    pub(crate) fn argv(&self) -> Option<Vec<String>> {
        Some(match self {
            Self::Cordon(nodes) => [&["cordon".to_owned()], nodes.as_slice()].concat(),
            Self::Uncordon(nodes) => [&["uncordon".to_owned()], nodes.as_slice()].concat(),
            Self::Restart { targets, field_manager } => {
                let mut argv = targets.argv(&["rollout", "restart"], &[]);
                argv.extend(field_manager.map(|manager| format!("--field-manager={manager}")));
                argv
            }
            Self::UndoRollout(targets) => targets.argv(&["rollout", "undo"], &[]),
            Self::Scale { targets, replicas, current } => {
                let mut argv = targets.argv(&["scale"], &[&format!("--replicas={replicas}")]);
                argv.extend(current.map(|count| format!("--current-replicas={count}")));
                argv
            }
            Self::SetFields { object, fields } => {
                let (format, patch) = match fields.as_slice() {
                    // Only this plugin uses that label, and a JSON patch fails if its map is missing.
                    [only] if only.field == Field::Deselected => {
                        ("--type=merge", only.merge_patch())
                    }
                    _ => ("--type=json", fields.iter().flat_map(FieldChange::operations).collect()),
                };
                object.argv_for_verb("patch", &[format, "-p", &patch.to_string()])
            }
            Self::Patch { object, patch } => {
                object.argv_for_verb("patch", &["--type=merge", "-p", &patch.to_string()])
            }
            Self::MarkOutOfService(nodes) => {
                let taint = DisplayTaint(&OUT_OF_SERVICE).to_string();
                cluster_scoped_argv(["taint", "node"], nodes, &[&taint, "--overwrite"])
            }
            Self::ReturnToService(nodes) => cluster_scoped_argv(
                ["taint", "node"],
                nodes,
                &[&format!("{}-", OUT_OF_SERVICE.key)],
            ),
            Self::StartDeletion(object) => {
                object.argv_for_verb("delete", &["--wait=false", "--ignore-not-found"])
            }
            Self::WaitDetached(names) => cluster_scoped_argv(
                ["wait", "volumeattachment"],
                names,
                &["--for=delete", "--timeout=10m"],
            ),
            Self::DeleteNodes(nodes) => cluster_scoped_argv(["delete", "node"], nodes, &[]),
            Self::Annotate { object, key, value: Some(value) } => {
                object.argv_for_verb("annotate", &[&format!("{key}={value}")])
            }
            Self::Annotate { object, key, value: None } => {
                object.argv_for_verb("annotate", &[&format!("{key}-")])
            }
            Self::CreateBudget { object, selector } => object.argv_for_verb(
                "create",
                &[&format!("--selector={selector}"), "--max-unavailable=1"],
            ),
            Self::Delete(object) => object.argv_for_verb("delete", &["--ignore-not-found"]),
            Self::Wait { targets, condition: WaitCondition::ReadyReplicas(replicas), minutes } => {
                let until = format!("--for=jsonpath={{.status.readyReplicas}}={replicas}");
                targets.argv(&["wait"], &[&until, &format!("--timeout={minutes}m")])
            }
            // The API server omits the field while it is zero.
            Self::Wait { targets, condition: WaitCondition::AnyReady, minutes } => targets.argv(
                &["wait"],
                &["--for=jsonpath={.status.readyReplicas}", &format!("--timeout={minutes}m")],
            ),
            Self::Wait { targets, condition: WaitCondition::RolledOut, minutes } => {
                targets.argv(&["rollout", "status"], &[&format!("--timeout={minutes}m")])
            }
            Self::Inspect(args) | Self::Kubectl(args) => args.clone(),
            Self::Run(words) => words.strip_prefix(&["kubectl".to_owned()])?.to_vec(),
            Self::Drain(_) | Self::Shell(_) | Self::Manual(_) => return None,
        })
    }
}

/// An action together with the cluster that it addresses. It is serialized as its command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlanCommand {
    pub action: PlanAction,
    kubectl: CommandBuilder,
}

impl PlanCommand {
    pub fn new(kubectl: &CommandBuilder, action: PlanAction) -> Self {
        Self { action, kubectl: kubectl.clone() }
    }

    /// Binds each action to the same cluster.
    pub(crate) fn from_actions(
        kubectl: &CommandBuilder,
        actions: impl IntoIterator<Item = PlanAction>,
    ) -> Vec<Self> {
        actions.into_iter().map(|action| Self::new(kubectl, action)).collect()
    }

    pub fn is_manual(&self) -> bool {
        matches!(self.action, PlanAction::Manual(_))
    }
}

impl fmt::Display for PlanCommand {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = match &self.action {
            PlanAction::Drain(line) | PlanAction::Shell(line) => line.clone(),
            PlanAction::Run(words) => {
                self.kubectl.command_line_for_program(words).unwrap_or_default()
            }
            // A name from a file may contain a line break, which would end the comment.
            PlanAction::Manual(text) => format!("# {}", escape(text, false)),
            action => self.kubectl.command_line(action.argv().unwrap_or_default()),
        };
        formatter.write_str(&line)
    }
}

impl Serialize for PlanCommand {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_patch_and_its_undo_each_test_the_value_of_the_other() {
        let object =
            ActionObject { resource: "job", namespace: "app".to_owned(), name: "train".to_owned() };
        let [mut change, mut undo] = [true, false].map(|is_on| PlanAction::Patch {
            object: object.clone(),
            patch: json!({"spec": {"suspend": is_on}}),
        });
        change.add_conditions(&mut undo);

        for (action, old) in [(change, false), (undo, true)] {
            let patch: Value = action.argv().unwrap().pop().unwrap().parse().unwrap();
            assert_eq!(patch[0], json!({"op": "test", "path": "/spec/suspend", "value": old}));
            assert_eq!(patch[1]["value"], !old);
        }
    }
}
