//! Turns a `kubectl` command into edits, and rejects what kubectl rejects.

mod args;
mod pairs;
mod set;
mod targets;

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::SelectorOperator;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::selectors;
use crate::text::split_arguments;

use super::helm::command::is_helm;
use super::input::Input;
use super::manifest::{KubectlApply, Manifests};
use super::{Effect, Invocation, patch};
use crate::simulation::apply::edit::{ObjectEdit, array_items, existing_object, was_read};

use args::{
    CreateBudgetArgs, CreateCommand, DeleteArgs, FileArgs, ObjectArgs, RolloutCommand, Verb,
};
use targets::TargetResolver;

pub(super) use args::KubectlCommand;

const CREDENTIAL_FLAGS: [&str; 2] = ["--token", "--password"];

const RESTARTED_AT: &str = "kubectl.kubernetes.io/restartedAt";

/// Splits a script into commands. A pasted plan ends at its `kubectl drain`, since the drain is
/// what is being predicted.
pub(super) fn split_commands(script: &str) -> Vec<String> {
    let joined = script.replace("\\\r\n", " ").replace("\\\n", " ");
    let lines = joined.lines().map(|line| line.trim().trim_start_matches("$ "));
    let mut lines =
        Vec::from_iter(lines.filter(|line| !line.starts_with('#')).flat_map(split_at_and_operator));
    if let Some(drain) = lines.iter().position(|line| is_drain_command(line)).filter(|at| *at > 0) {
        lines.truncate(drain);
    }
    lines
}

fn is_drain_command(line: &str) -> bool {
    // The plugin's own `drain` does not parse as a kubectl command, and neither does a shell loop.
    line.contains(" drain ")
        && KubectlCommand::from_line(line).ok().is_none_or(|it| matches!(it.verb, Verb::Drain(_)))
}

/// Splits a line at `&&`.
fn split_at_and_operator(line: &str) -> Vec<String> {
    let words = split_arguments(line);
    let commands = words.split(|word| *word == "&&").filter(|command| !command.is_empty());
    commands.map(|command| command.join(" ")).collect()
}

/// Returns a command without its credentials, and without values that may be secret.
pub(super) fn redact_command(line: &str) -> String {
    let is_secret = |word: &str| {
        word == "env" || word.split(['/', '.']).any(|it| matches!(it, "secret" | "secrets"))
    };
    let words = split_arguments(line);
    let end = match line.starts_with("kubectl ") {
        true => words.iter().position(|word| is_secret(&word.to_lowercase())).map(|at| at + 1),
        // The subcommand and the name of the release.
        false if is_helm(line) => {
            Some(words.iter().take(3).take_while(|it| !it.starts_with('-')).count())
        }
        // A manifest that was passed as text, or another program with its settings.
        false => line.contains([':', '{', '=']).then_some(0),
    };
    let end = end.unwrap_or(words.len()).min(words.len());
    let shown = words[..end].iter().enumerate().map(|(at, word)| {
        let is_patch = word.contains(['{', '[', ':'])
            && word
                .split(|it: char| !it.is_alphanumeric())
                .any(|it| matches!(it, "env" | "args" | "command"));
        let flag = word.split_once('=').map(|(flag, _)| flag);
        match flag
            .filter(|it| CREDENTIAL_FLAGS.contains(it) || word.contains('@') && *it == "--server")
        {
            Some(flag) => format!("{flag}=…"),
            None if is_patch || at > 0 && CREDENTIAL_FLAGS.contains(&words[at - 1]) => {
                "…".to_owned()
            }
            None => (*word).to_owned(),
        }
    });
    let shown: Vec<String> = shown.chain((end < words.len()).then(|| "…".to_owned())).collect();
    crate::text::credentials::mask(&shown.join(" "))
}

/// Returns the existing objects that `KIND/NAME…` or `KIND NAME…` refers to.
pub(super) fn resolve_named_objects(
    snapshot: &Snapshot,
    namespace: &str,
    words: &[String],
) -> Result<Vec<ObjectEdit>, String> {
    let objects = ObjectArgs { words: words.to_vec(), ..ObjectArgs::default() };
    TargetResolver { snapshot, namespace }.edit_each(&objects, None, |_, _| Ok(()))
}

/// Returns the effect of a command, without the API server's validation.
pub(super) fn unvalidated_effect(
    snapshot: &Snapshot,
    command: KubectlCommand,
    invocation: &Invocation,
) -> Result<Effect, String> {
    let flag = command.connection.namespace.as_deref().filter(|it| !it.is_empty());
    let targets = TargetResolver { snapshot, namespace: flag.unwrap_or(invocation.namespace()) };
    let read = |files: &FileArgs| read_manifests(snapshot, files, flag, invocation);
    let edits = match command.verb {
        Verb::Scale { objects, replicas, current_replicas, .. } => {
            edits_for_scale(&targets, &objects, replicas, current_replicas)?
        }
        Verb::Cordon(nodes) => edits_for_cordon_or_uncordon(&targets, &nodes, true)?,
        Verb::Uncordon(nodes) => edits_for_cordon_or_uncordon(&targets, &nodes, false)?,
        Verb::Delete(flags) if flags.files.paths.is_empty() => {
            return effect_of_delete(snapshot, targets.resolve(&flags.objects, None)?, &flags);
        }
        Verb::Delete(flags) => {
            return effect_of_delete(snapshot, read(&flags.files)?.objects, &flags);
        }
        Verb::Patch { words, patch, patch_type } => {
            let patch: Value = serde_saphyr::from_str(&patch)
                .map_err(|error| format!("the patch: {}", error.without_snippet()))?;
            let objects = ObjectArgs { words, ..ObjectArgs::default() };
            targets
                .edit_each(&objects, None, |kind, it| patch::apply(kind, it, &patch, patch_type))?
        }
        Verb::Set(set) => set::edits_for_set_command(&targets, &set)?,
        Verb::Label(pairs) => pairs::edit_labels_or_annotations(&targets, &pairs, "labels")?,
        Verb::Annotate(pairs) => {
            pairs::edit_labels_or_annotations(&targets, &pairs, "annotations")?
        }
        Verb::Taint(pairs) => pairs::taint(&targets, &pairs)?,
        Verb::Apply { files, server_side, force_conflicts } => {
            let kubectl = Some(KubectlApply { server_side, force_conflicts });
            let manifests = Manifests { kubectl, ..read(&files)? };
            check_namespaces_exist(snapshot, &manifests)?;
            return Ok(Effect::Apply(manifests.into()));
        }
        Verb::Create { object, files } => {
            let manifests = match object {
                Some(CreateCommand::Budget(it)) => {
                    let input = Input { objects: vec![budget_manifest(&it)?], ..Input::default() };
                    Manifests::new(snapshot, &input, targets.namespace)?
                }
                None => read(&files)?,
            };
            check_namespaces_exist(snapshot, &manifests)?;
            return match manifests.objects.iter().find(|it| it.current_object(snapshot).is_some()) {
                Some(it) => {
                    Err(format!("{} \"{}\" already exists", it.kind.info().plural, it.name))
                }
                None => Ok(Effect::Apply(manifests.into())),
            };
        }
        Verb::Rollout(RolloutCommand::Restart(objects)) => {
            edits_for_rollout_restart(&targets, objects)?
        }
        Verb::Rollout(RolloutCommand::Pause(objects)) => {
            edits_for_pause_or_resume(&targets, &objects, true)?
        }
        Verb::Rollout(RolloutCommand::Resume(objects)) => {
            edits_for_pause_or_resume(&targets, &objects, false)?
        }
        Verb::Rollout(RolloutCommand::Undo(_)) => {
            return Err("a rollback is not simulated".to_owned());
        }
        // Every change is simulated to its end, so there is nothing to wait for.
        Verb::Rollout(RolloutCommand::Status(_) | RolloutCommand::History(_)) | Verb::Wait(_) => {
            Vec::new()
        }
        Verb::Drain(_) => return Err("name the nodes of a drain as arguments instead".to_owned()),
    };
    Ok(Effect::Edits(edits))
}

/// Reads the files of `-f`. `flag` is the command's `-n`.
fn read_manifests(
    snapshot: &Snapshot,
    files: &FileArgs,
    flag: Option<&str>,
    invocation: &Invocation,
) -> Result<Manifests, String> {
    if files.paths.is_empty() {
        return Err("name a file with -f".to_owned());
    }
    let mut documents = Input::default();
    for path in &files.paths {
        documents.extend(Input::clone(&*invocation.inputs.read(path, files.recursive)?));
    }
    let mut manifests =
        Manifests::new(snapshot, &documents, flag.unwrap_or(invocation.namespace()))?;
    // The command does what it says, even if its -n was forgotten.
    manifests.without_namespace.clear();
    let mut namespaced = manifests.objects.iter().filter(|it| !it.namespace.is_empty());
    match namespaced.find(|it| flag.is_some_and(|flag| flag != it.namespace)) {
        Some(it) => Err(format!(
            "{} {} is in namespace {}, which does not match -n",
            it.kind.info().kind,
            it.name,
            it.namespace
        )),
        None => Ok(manifests),
    }
}

/// Fails if an object would be created in a namespace that does not exist.
fn check_namespaces_exist(snapshot: &Snapshot, manifests: &Manifests) -> Result<(), String> {
    match manifests.missing_namespace(snapshot) {
        Some(name) => Err(format!("namespaces \"{name}\" not found")),
        None => Ok(()),
    }
}

fn edits_for_scale(
    targets: &TargetResolver<'_>,
    objects: &ObjectArgs,
    replicas: u32,
    precondition: Option<i64>,
) -> Result<Vec<ObjectEdit>, String> {
    targets.edit_each(objects, None, |kind, object| {
        if !matches!(
            kind,
            Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::ReplicationController
        ) {
            return Err(format!("{} cannot be scaled", kind.info().plural));
        }
        let current = object["spec"]["replicas"].as_i64().unwrap_or(1);
        if precondition.is_some_and(|expected| expected >= 0 && expected != current) {
            return Err(format!("kubectl rejects it, as --current-replicas is not {current}"));
        }
        object["spec"]["replicas"] = replicas.into();
        Ok(())
    })
}

fn edits_for_cordon_or_uncordon(
    targets: &TargetResolver<'_>,
    nodes: &ObjectArgs,
    cordoned: bool,
) -> Result<Vec<ObjectEdit>, String> {
    targets.edit_each(nodes, Some(Kind::Node), |kind, node| {
        if kind != Kind::Node {
            return Err("only nodes can be cordoned".to_owned());
        }
        node["spec"]["unschedulable"] = cordoned.into();
        Ok(())
    })
}

fn edits_for_rollout_restart(
    targets: &TargetResolver<'_>,
    mut objects: ObjectArgs,
) -> Result<Vec<ObjectEdit>, String> {
    // A type without a name restarts every workload of that type in the namespace.
    objects.all |= matches!(objects.words.as_slice(), [word] if !word.contains('/'));
    targets.edit_each(&objects, None, |kind, object| {
        if !matches!(kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet) {
            return Err(format!("{} cannot be restarted", kind.info().plural));
        }
        if object["spec"]["paused"] == true {
            return Err("a paused Deployment cannot be restarted; resume it first".to_owned());
        }
        object["spec"]["template"]["metadata"]["annotations"][RESTARTED_AT] = "now".into();
        Ok(())
    })
}

fn edits_for_pause_or_resume(
    targets: &TargetResolver<'_>,
    objects: &ObjectArgs,
    paused: bool,
) -> Result<Vec<ObjectEdit>, String> {
    targets.edit_each(objects, None, |kind, object| {
        if kind != Kind::Deployment {
            return Err("only Deployments can be paused and resumed".to_owned());
        }
        if (object["spec"]["paused"] == true) == paused {
            return Err(format!("it is {} paused", if paused { "already" } else { "not" }));
        }
        object["spec"]["paused"] = paused.into();
        Ok(())
    })
}

fn effect_of_delete(
    snapshot: &Snapshot,
    targets: Vec<ObjectEdit>,
    flags: &DeleteArgs,
) -> Result<Effect, String> {
    match flags.cascade.as_ref().and_then(Option::as_deref) {
        None | Some("background" | "foreground" | "true") => {}
        Some("orphan" | "false") => {
            return Err("pods that lose their controller are not simulated".to_owned());
        }
        Some(other) => return Err(format!("{other} is not a value of --cascade")),
    }
    let immediate = flags.force && !flags.now && flags.grace_period.is_none_or(|it| it <= 0);
    let mut edits = Vec::new();
    for mut edit in targets {
        let mut object = match existing_object(snapshot, edit.kind, &edit.namespace, &edit.name) {
            Err(_) if flags.ignore_not_found && was_read(snapshot, edit.kind, &edit.namespace) => {
                continue;
            }
            found => found?,
        };
        if edit.kind == Kind::Namespace {
            return Err("what a namespace takes along is not simulated".to_owned());
        }
        edit.object =
            deleted_object_stays_terminating(snapshot, &edit, &object, immediate).then(|| {
                let now = snapshot.observed_at.unwrap_or_else(Timestamp::now);
                if object["metadata"]["deletionTimestamp"].is_null() {
                    object["metadata"]["deletionTimestamp"] = now.to_string().into();
                }
                object
            });
        edits.push(edit);
    }
    Ok(Effect::Edits(edits))
}

/// Returns whether a deleted object stays, because a finalizer or a dead kubelet holds it.
fn deleted_object_stays_terminating(
    snapshot: &Snapshot,
    edit: &ObjectEdit,
    object: &Value,
    immediate: bool,
) -> bool {
    let metadata = &object["metadata"];
    let mut pods = snapshot.pods.loaded_in_namespace(&edit.namespace).iter();
    let is_held = match edit.kind {
        Kind::Pod => {
            let pod = snapshot.pods.find(&edit.namespace, &edit.name);
            !immediate
                && pod.is_some_and(|pod| !pod.is_finished() && !snapshot.is_kubelet_responsive(pod))
        }
        Kind::PersistentVolumeClaim => pods.any(|pod| {
            let mut claims = pod.spec.volumes.iter().flat_map(|it| &it.persistent_volume_claim);
            pod.node().is_some() && claims.any(|claim| claim.claim_name == edit.name)
        }),
        _ => false,
    };
    // Deleting an object again does not remove the finalizer that it is waiting for.
    is_held
        || !metadata["deletionTimestamp"].is_null()
            && !array_items(&metadata["finalizers"]).is_empty()
}

/// Builds the manifest of `kubectl create poddisruptionbudget`.
fn budget_manifest(flags: &CreateBudgetArgs) -> Result<Value, String> {
    if flags.selector.is_empty() || flags.selector.contains("!=") {
        return Err("--selector must not be empty, and does not support !=".to_owned());
    }
    let mut selector = selectors::parse(&flags.selector).map_err(|error| error.to_string())?;
    for requirement in std::mem::take(&mut selector.match_expressions) {
        match (requirement.operator, requirement.values.as_slice()) {
            (SelectorOperator::In, [value]) => {
                selector.match_labels.insert(requirement.key.as_str().into(), value.into());
            }
            _ => selector.match_expressions.push(requirement),
        }
    }
    let threshold = |text: &String| text.parse::<i64>().map_or_else(|_| json!(text), Value::from);
    Ok(json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": flags.name},
        "spec": {
            "selector": selector,
            "minAvailable": flags.min_available.as_ref().map(threshold),
            "maxUnavailable": flags.max_unavailable.as_ref().map(threshold),
        },
    }))
}
