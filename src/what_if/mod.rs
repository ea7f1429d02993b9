//! Simulates the changes given to `--with`.
//!
//! Each change passes through three stages, and the next change starts from the result:
//!
//! 1. `kubectl`, `helm` and `manifest` turn a command or a file into object edits. For a file, `gitops`
//!    first does what Argo CD or Flux would.
//! 2. `server` asks the API server what it would store. Without its answer, `imitation` decides.
//!    `deletions` adds what Helm and the garbage collector delete.
//! 3. [`apply`] stores them, and runs the controllers and the scheduler until nothing moves.

mod account;
mod actions;
mod applied;
mod claims;
mod comparison;
mod config;
mod definitions;
mod deletions;
mod gitops;
mod helm;
mod hooks;
mod imitation;
mod input;
mod kubectl;
mod last_applied;
mod manifest;
mod merge;
mod namespaces;
mod other_kinds;
mod other_tools;
mod patch;
mod reloader;
mod routes;
mod schema;
mod server;
mod serving;
mod staging;
mod usage;
mod validation;
mod waiting;

pub(crate) use actions::is_unsimulated_scale;
pub use actions::{apply_actions, is_simulatable_change};
pub(crate) use gitops::read_all_records;
pub use helm::flags::{HELM_FLAGS, HelmFlag};
pub(crate) use helm::search::Effects;
pub use helm::search::{ChartSearch, FoundKeys, Renderer};
pub(crate) use helm::values_upgrade::ValuesUpgrade;

use crate::checks::change::{Comparison, references};
use crate::cluster::change_lookups::{HelmUpgrade, NamesByKind, ObjectId};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::document::finding::{Location, ObjectRef};
use crate::document::gap::Gap;
use crate::simulation::apply::apply;
use crate::simulation::apply::edit::ObjectEdit;
use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;

use helm::command::{HelmCommand, is_helm};
use input::ManifestCache;
use kubectl::KubectlCommand;
use manifest::{Manifests, OmittedFields, SkippedObjects};

/// One file or command of a change.
enum Step<'a> {
    Path(&'a str),
    Helm(String),
    Kubectl(String),
}

impl<'a> Step<'a> {
    fn split(change: &'a str) -> Vec<Self> {
        if input::is_path_argument(change) {
            return vec![Self::Path(change)];
        }
        let lines = kubectl::split_commands(change).into_iter();
        lines.map(|it| if is_helm(&it) { Self::Helm(it) } else { Self::Kubectl(it) }).collect()
    }

    fn error(&self, why: &str) -> String {
        match self {
            Self::Path(path) => format!("cannot assume {}: {why}", input::path_display_name(path)),
            Self::Helm(line) | Self::Kubectl(line) => {
                format!("cannot assume `{}`: {why}", kubectl::redact_command(line))
            }
        }
    }
}

/// The effect of a step on the cluster.
enum Effect {
    Edits(Vec<ObjectEdit>),
    Apply(Box<Manifests>),
}

/// Returns a change without its credentials, for use in an answer.
pub(crate) fn redact(change: &str) -> String {
    let lines = kubectl::split_commands(change);
    let redacted = Vec::from_iter(lines.iter().map(|it| kubectl::redact_command(it)));
    match input::is_path_argument(change) || redacted == lines {
        true => change.to_owned(),
        false => redacted.join("\n"),
    }
}

/// Returns the objects in the manifests of the changes, and the Secrets and ConfigMaps that they need.
/// A change that cannot be read is skipped, because its simulation reports that.
pub fn named_objects(changes: &[String]) -> NamesByKind {
    let (invocation, mut names) = (Invocation::new(None, None), NamesByKind::new());
    for step in changes.iter().flat_map(|change| Step::split(change)) {
        let Ok(Effect::Apply(manifests)) = invocation.effect(&Snapshot::default(), &step) else {
            continue;
        };
        let needed =
            manifests.documents().flat_map(references::of_object).map(|reference| reference.id);
        let is_compared =
            |id: &ObjectId| other_kinds::has_rows(id) || other_kinds::is_compared_whole(id);
        for id in manifests.documents().map(ObjectId::of).chain(needed).filter(is_compared) {
            names.entry(id.kind).or_default().insert(id.name);
        }
    }
    names
}

/// Returns the file and the line of each object in the files of the changes.
pub(crate) fn locate_objects(changes: &[String]) -> Vec<(ObjectRef, Location)> {
    let paths = changes.iter().filter(|change| input::is_path_argument(change));
    paths.flat_map(|path| input::locate_objects(Path::new(path))).collect()
}

/// Returns whether any of the changes is a Helm command.
pub(crate) fn runs_helm(changes: &[String]) -> bool {
    changes.iter().flat_map(|it| Step::split(it)).any(|it| matches!(it, Step::Helm(_)))
}

/// Runs the Helm commands among the changes as dry runs, in the cluster that was read. With a
/// `values_directory`, each becomes the upgrade that `audit --values-to` prints.
///
/// # Errors
/// Fails if a command is refused, or if Helm is missing or fails.
pub(crate) async fn dry_run_helm(
    changes: &[String],
    connection: &ConnectionFlags,
    cluster: &Snapshot,
    default_namespace: &str,
    values_directory: Option<&Path>,
) -> Result<BTreeMap<String, HelmUpgrade>, String> {
    let mut upgrades = BTreeMap::new();
    for step in changes.iter().flat_map(|it| Step::split(it)) {
        let Step::Helm(line) = &step else { continue };
        let mut command = HelmCommand::parse(line).map_err(|why| step.error(&why))?;
        if let Some(directory) = values_directory {
            command = helm::values_upgrade::as_printed(command, default_namespace, directory);
        }
        let upgrade = helm::dry_run::dry_run(&command, connection, cluster, default_namespace);
        let hint = || gitops::hint_for_failed_upgrade(cluster, command.release_name()?);
        let failure = |why: String| step.error(&format!("{why}{}", hint().unwrap_or_default()));
        upgrades.insert(line.clone(), upgrade.await.map_err(failure)?);
    }
    Ok(upgrades)
}

/// What kubectl would take from the user's shell: the default namespace and the input files.
#[derive(Debug, Default)]
pub struct Invocation {
    /// Namespace of the kubeconfig context. `None` means `default`.
    context_namespace: Option<String>,
    /// The plugin's own `-n`. It applies to manifests that are given without a command.
    manifest_namespace: Option<String>,
    inputs: ManifestCache,
}

impl Invocation {
    /// Creates an invocation that may read standard input.
    pub fn new(context_namespace: Option<String>, manifest_namespace: Option<String>) -> Self {
        Self { context_namespace, manifest_namespace, inputs: ManifestCache::with_stdin() }
    }

    /// Returns the cluster after the changes. Each is a file, a directory, `-`, or a script of
    /// `kubectl` commands. `seed` decides whatever is random or unknown.
    ///
    /// # Errors
    /// Fails if kubectl or the API server would reject a change, or if it cannot be simulated.
    pub fn apply(
        &self,
        mut snapshot: Snapshot,
        changes: &[String],
        seed: usize,
    ) -> Result<Snapshot, String> {
        for given in changes {
            let mut skipped = SkippedObjects::default();
            for step in Step::split(given) {
                snapshot = self
                    .effect(&snapshot, &step)
                    .and_then(|effect| run_and_compare(&snapshot, effect, seed, &mut skipped))
                    .map_err(|why| step.error(&why))?;
            }
            let shown = input::path_display_name(&redact(given)).to_owned();
            let notes = [(shown, "given by --with")].into_iter();
            let notes = notes.chain(skipped.summary().map(|what| (what, "follows from --with")));
            let notes = notes.map(|(what, why)| Assumption {
                what,
                why: why.to_owned(),
                basis: AssumptionBasis::Given,
            });
            snapshot.assumptions.extend(notes);
        }
        Ok(snapshot)
    }

    /// Makes the plugin's own `-n` the default namespace of commands, too.
    pub(crate) fn with_default_command_namespace(self) -> Self {
        Self {
            context_namespace: self.manifest_namespace.clone().or(self.context_namespace),
            ..self
        }
    }

    /// Returns the namespace of a command without `-n`.
    pub fn namespace(&self) -> &str {
        self.context_namespace.as_deref().unwrap_or("default")
    }

    fn namespace_of_manifests(&self) -> &str {
        self.manifest_namespace.as_deref().unwrap_or(self.namespace())
    }

    /// Reads a step. Its edits are not validated yet.
    fn effect(&self, snapshot: &Snapshot, step: &Step<'_>) -> Result<Effect, String> {
        let input = match step {
            Step::Kubectl(line) => {
                return kubectl::unvalidated_effect(
                    snapshot,
                    KubectlCommand::from_line(line)?,
                    self,
                );
            }
            Step::Path(path) => self.inputs.read(path, true)?,
            Step::Helm(line) => {
                let upgrade = snapshot.change_lookups.upgrades.get(line).ok_or(
                    "Helm needs a cluster; with -f, pipe its manifests into `--with -` instead",
                )?;
                helm::output::parse_upgrade(upgrade)?.into()
            }
        };
        let input = namespaces::by_release(snapshot, &input).map_or(input, Rc::new);
        let mut manifests = Manifests::of_owners(snapshot, &input, self.namespace_of_manifests())?;
        if self.manifest_namespace.is_some() {
            manifests.without_namespace.clear();
        }
        Ok(Effect::Apply(manifests.into()))
    }

    fn run_command(
        &self,
        snapshot: Snapshot,
        command: KubectlCommand,
        seed: usize,
        skipped: &mut SkippedObjects,
    ) -> Result<Snapshot, String> {
        let effect = kubectl::unvalidated_effect(&snapshot, command, self)?;
        run_effect(snapshot, &effect, seed, skipped)
    }
}

/// Runs a step of the user's, and records the changed fields that nothing checks.
fn run_and_compare(
    before: &Snapshot,
    effect: Effect,
    seed: usize,
    skipped: &mut SkippedObjects,
) -> Result<Snapshot, String> {
    let mut after = run_effect(before.clone(), &effect, seed, skipped)?;
    let objects: Vec<Comparison> = match &effect {
        Effect::Edits(edits) => {
            edits.iter().filter_map(|edit| comparison::compare_edit(before, edit)).collect()
        }
        Effect::Apply(manifests) => manifests.compare(before, &after),
    };
    let gaps = objects.iter().flat_map(Comparison::gaps);
    after.unchecked_changes.extend(gaps.map(|gap| (gap.what, gap.why)));
    Ok(after)
}

fn run_effect(
    snapshot: Snapshot,
    effect: &Effect,
    seed: usize,
    skipped: &mut SkippedObjects,
) -> Result<Snapshot, String> {
    match effect {
        Effect::Edits(edits) => {
            let admitted = validation::admit_all(&snapshot, edits.clone())?;
            apply(snapshot, admitted, seed)
        }
        Effect::Apply(manifests) => apply_manifests(snapshot, manifests, seed, skipped),
    }
}

/// Applies manifests. Their owner removes the fields that they omit. Without a known owner, the seeds
/// alternate between the two possible outcomes (see [`OmittedFields`]).
fn apply_manifests(
    mut snapshot: Snapshot,
    manifests: &Manifests,
    seed: usize,
    skipped: &mut SkippedObjects,
) -> Result<Snapshot, String> {
    if let Some(why) = manifests.forgotten_namespace(&snapshot) {
        return Err(why);
    }
    skipped.add(&manifests.skipped);
    let gaps = account::unchecked_parts(manifests, &snapshot).into_iter();
    snapshot.unchecked_changes.extend(gaps.map(Gap::into_what_and_why));
    snapshot.assumptions.extend(manifests.syncs.iter().flat_map(|sync| sync.assumptions.clone()));
    // If this rollout stalls, the old pods stay, which is the outcome of `OmittedFields::Kept`.
    if (seed % 2 == 1 || !manifests.syncs.is_empty())
        && let Ok(changed) =
            apply_with_webhooks_last(snapshot.clone(), manifests, OmittedFields::Removed, seed)
    {
        return Ok(changed);
    }
    apply_with_webhooks_last(snapshot, manifests, OmittedFields::Kept, seed)
}

/// Applies webhooks last, as Helm does, because they would reject the pods that serve them.
fn apply_with_webhooks_last(
    mut snapshot: Snapshot,
    manifests: &Manifests,
    omitted: OmittedFields,
    seed: usize,
) -> Result<Snapshot, String> {
    manifests.start_waiting_pods(&mut snapshot);
    let mut edits = manifests.apply_to(&snapshot, omitted)?.into_edits()?;
    edits.iter_mut().for_each(|edit| merge::restore_autoscaled_replicas(&snapshot, edit));
    let (last, first) =
        edits.into_iter().partition(|edit| manifest::kind_intercepts_api_requests(edit.kind));
    apply(apply(snapshot, first, seed)?, last, seed)
}

#[cfg(test)]
mod tests;
