//! Simulates the changes given to `--with`.
//!
//! Each change passes through three stages, and the next change starts from the result:
//!
//! 1. `kubectl` and `manifest` turn a command or a file into object edits, as kubectl would.
//! 2. `validation` rejects the edits that the API server would reject.
//! 3. [`apply`] stores them, and runs the controllers and the scheduler until nothing moves.
//!
//! A snapshot holds only the fields that affect a drain, so all stages work on those fields.

mod actions;
mod input;
mod kubectl;
mod manifest;
mod patch;
mod staging;
mod validation;

pub use actions::{apply_actions, is_simulatable_change};

use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::simulation::apply::apply;

use input::ManifestCache;
use kubectl::KubectlCommand;
use manifest::{Manifests, OmittedFields, SkippedObjects};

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
            if input::is_path_argument(given) {
                snapshot = self.apply_path(snapshot, given, seed, &mut skipped).map_err(|why| {
                    format!("cannot assume {}: {why}", input::path_display_name(given))
                })?;
            } else {
                for line in kubectl::split_commands(given) {
                    snapshot = KubectlCommand::from_line(&line)
                        .and_then(|it| self.run_command(snapshot, it, seed, &mut skipped))
                        .map_err(|why| {
                            format!("cannot assume `{}`: {why}", kubectl::redact_command(&line))
                        })?;
                }
            }
            let notes =
                [(input::path_display_name(given).to_owned(), "given by --with")].into_iter();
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

    fn apply_path(
        &self,
        snapshot: Snapshot,
        path: &str,
        seed: usize,
        skipped: &mut SkippedObjects,
    ) -> Result<Snapshot, String> {
        apply_manifests(snapshot, &self.manifests(path)?, seed, skipped)
    }

    fn manifests(&self, path: &str) -> Result<Manifests, String> {
        let namespace = self.manifest_namespace.as_deref().unwrap_or(self.namespace());
        Manifests::new(&self.inputs.read(path, true)?, namespace)
    }

    fn run_command(
        &self,
        snapshot: Snapshot,
        command: KubectlCommand,
        seed: usize,
        skipped: &mut SkippedObjects,
    ) -> Result<Snapshot, String> {
        match kubectl::evaluate(&snapshot, command, self)? {
            kubectl::Effect::Edits(edits) => apply(snapshot, edits, seed),
            kubectl::Effect::Apply(manifests) => {
                apply_manifests(snapshot, &manifests, seed, skipped)
            }
        }
    }
}

/// Applies manifests. A snapshot does not tell what the previous manifests said, so the seeds
/// alternate between the two possible outcomes (see [`OmittedFields`]).
fn apply_manifests(
    snapshot: Snapshot,
    manifests: &Manifests,
    seed: usize,
    skipped: &mut SkippedObjects,
) -> Result<Snapshot, String> {
    skipped.add(&manifests.skipped);
    // If this rollout stalls, the old pods stay, which is the outcome of `OmittedFields::Kept`.
    if seed % 2 == 1
        && let Ok(changed) =
            apply_with_webhooks_last(snapshot.clone(), manifests, OmittedFields::Removed, seed)
    {
        return Ok(changed);
    }
    apply_with_webhooks_last(snapshot, manifests, OmittedFields::Kept, seed)
}

/// Applies webhooks last, as Helm does, because they would reject the pods that serve them.
fn apply_with_webhooks_last(
    snapshot: Snapshot,
    manifests: &Manifests,
    omitted: OmittedFields,
    seed: usize,
) -> Result<Snapshot, String> {
    let edits = manifests.to_edits(&snapshot, omitted)?;
    let (last, first) =
        edits.into_iter().partition(|edit| manifest::kind_intercepts_api_requests(edit.kind));
    apply(apply(snapshot, first, seed)?, last, seed)
}

#[cfg(test)]
mod tests;
