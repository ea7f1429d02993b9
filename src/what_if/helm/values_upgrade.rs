//! The user's `helm upgrade` with one more values file: renders it, and prints it.

use std::cell::Cell;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use serde_json::{Value, json};

use crate::cluster::change_lookups::HelmUpgrade;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::snapshot::Snapshot;
use crate::document::helm_values::ReleaseRef;
use crate::document::upgrade::ApplyMode;
use crate::text::escape;
use crate::text::shell::shell_quote;
use crate::values::cure_file;
use crate::what_if::Step;

use super::command::{HelmCommand, passed_flags};
use super::process::{self, RunError};
use super::search::Renderer;

/// An upgrade of a release that keeps its values, and adds those of a file.
pub(crate) struct ValuesUpgrade<'a> {
    release: ReleaseRef,
    /// The line in `--with` that names the chart; `None` if there is none.
    line: Option<&'a str>,
    command: HelmCommand,
    flags: &'a ConnectionFlags,
    cluster: Option<&'a Snapshot>,
    renderings: Cell<usize>,
    started: Instant,
}

/// Makes a command keep the values of its release, and pass its file in `directory` last.
pub(in crate::what_if) fn as_printed(
    command: HelmCommand,
    default_namespace: &str,
    directory: &Path,
) -> HelmCommand {
    let release = ReleaseRef {
        name: command.release_name().unwrap_or_default().to_owned(),
        namespace: command.namespace().unwrap_or(default_namespace).to_owned(),
    };
    let command = command.keeping_values(&release.namespace, ApplyMode::Default);
    match cure_file::find(directory, &release) {
        Some((path, _)) => command.with_values_file(&path),
        None => command,
    }
}

impl<'a> ValuesUpgrade<'a> {
    /// Returns the releases whose file in `directory` has values that are not applied yet.
    pub(crate) fn pending_releases(cluster: &Snapshot, directory: &Path) -> Vec<ReleaseRef> {
        let pending = cluster.change_lookups.upgrades.iter().filter_map(|(line, upgrade)| {
            let name = HelmCommand::parse(line).ok()?.release_name()?.to_owned();
            let release = ReleaseRef { name, namespace: upgrade.namespace.clone() };
            // Helm may drop a key that is set to null.
            let mut applied = json!({});
            json_patch::merge(&mut applied, &upgrade.previous_values);
            json_patch::merge(&mut applied, &json!({}));
            let mut merged = applied.clone();
            json_patch::merge(&mut merged, &cure_file::find(directory, &release)?.1);
            (merged != applied).then_some(release)
        });
        pending.collect()
    }

    /// Takes the chart from the dry run of this release in `cluster`, if it has one.
    ///
    /// # Errors
    /// Fails if the name of the release is no word of a command.
    pub(crate) fn new(
        release: &ReleaseRef,
        cluster: Option<&'a Snapshot>,
        flags: &'a ConnectionFlags,
        mode: ApplyMode,
        directory: &Path,
    ) -> Result<Self, String> {
        let upgrades = cluster.into_iter().flat_map(|cluster| &cluster.change_lookups.upgrades);
        let mut given = upgrades.filter(|(_, upgrade)| upgrade.namespace == release.namespace);
        let given = given.find_map(|(line, _)| {
            let command = HelmCommand::parse(line).ok()?;
            (command.release_name() == Some(&release.name)).then_some((line.as_str(), command))
        });
        let (line, command) = match given {
            Some((line, command)) => (Some(line), command),
            None => {
                let name = shell_quote(&release.name);
                (None, HelmCommand::parse(&format!("helm upgrade {name} CHART --version VERSION"))?)
            }
        };

        Ok(Self {
            release: release.clone(),
            line,
            command: as_printed(
                command.keeping_values(&release.namespace, mode),
                &release.namespace,
                directory,
            ),
            flags,
            cluster,
            renderings: Cell::new(0),
            started: Instant::now(),
        })
    }

    pub(crate) fn names_chart(&self) -> bool {
        self.line.is_some()
    }

    /// Returns the changes without the upgrades of other releases, which the user runs separately.
    pub(crate) fn own_changes(&self, changes: &[String]) -> Vec<String> {
        let steps = changes.iter().flat_map(|change| Step::split(change));
        steps
            .filter_map(|step| match step {
                Step::Helm(line) if Some(line.as_str()) != self.line => None,
                Step::Helm(line) | Step::Kubectl(line) => Some(line),
                Step::Path(path) => Some(path.to_owned()),
            })
            .collect()
    }

    /// Returns the command that applies a file, and the names of the flags that it omits, because
    /// their values may be secret.
    pub(crate) fn print(&self, path: &str) -> (String, Vec<String>) {
        let context = self.flags.context.as_deref();
        let mut connection = self.command.connection_args(self.flags, context).unwrap_or_default();
        connection.retain(|flag| !flag.starts_with("--namespace="));
        let (mut words, omitted) = self.command.with_values_file(path).public_words();
        words.extend(connection);
        (words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" "), omitted)
    }

    /// Returns a command that applies a file to a release, and waits for its rollouts.
    pub(crate) fn print_new(
        release: &ReleaseRef,
        version: Option<&str>,
        mode: ApplyMode,
        path: &str,
        flags: &ConnectionFlags,
    ) -> String {
        let version = version.unwrap_or("VERSION");
        let mut words = vec!["helm", "upgrade", &release.name, "CHART", "--version", version];
        words.extend(["-n", &release.namespace, "--reset-then-reuse-values", "-f", path, "--wait"]);
        print_command(&words, mode, flags)
    }

    /// Returns a command that notes the deployed revision of a release, and one that returns to it.
    /// By itself, Helm takes the last but one, even if that has failed (`pkg/action/rollback.go`).
    pub(crate) fn print_rollback(
        release: &ReleaseRef,
        mode: ApplyMode,
        flags: &ConnectionFlags,
    ) -> [String; 2] {
        let words = ["helm", "history", &release.name, "-n", &release.namespace];
        let history = print_command(&words, ApplyMode::Default, flags);
        let options = print_command(&["-n", &release.namespace, "--wait"], mode, flags);
        [
            format!(r"REVISION=$({history} | awk '/\tdeployed/ {{n = $1}} END {{print n}}')"),
            format!(r#"helm rollback {} "${{REVISION:?}}" {options}"#, shell_quote(&release.name)),
        ]
    }

    /// Returns the cluster in which the dry run of this upgrade has printed `output`.
    pub(crate) fn cluster_with(&self, output: &str) -> Option<Snapshot> {
        let mut cluster = self.cluster?.clone();
        let lookups = Arc::make_mut(&mut cluster.change_lookups);
        let upgrade: &mut HelmUpgrade = lookups.upgrades.get_mut(self.line?)?;
        output.clone_into(&mut upgrade.output);
        upgrade.options = self.command.options(upgrade.options.is_helm4);
        lookups.answers.clear();
        Some(cluster)
    }
}

fn print_command(start: &[&str], mode: ApplyMode, flags: &ConnectionFlags) -> String {
    let mut words = start.to_vec();
    words.extend(mode.flag());
    let mut connection = passed_flags(flags, flags.context.as_deref());
    connection.retain(|flag| !flag.starts_with("--namespace="));
    words.extend(connection.iter().map(String::as_str));
    words.into_iter().map(shell_quote).collect::<Vec<_>>().join(" ")
}

impl Renderer for &ValuesUpgrade<'_> {
    async fn render(&self, values: &Value) -> Result<Option<String>, String> {
        let context = self.cluster.and_then(|cluster| cluster.context.as_deref());
        let connection = self.command.connection_args(self.flags, context)?;
        let args = self.command.with_values_file("-").dry_run_args(&connection);
        self.renderings.set(self.renderings.get() + 1);
        let name = escape(&self.release.name, false);
        let job = process::Job {
            // The values may have a list of the user's, so they are written to no file.
            input: Some(values.to_string()),
            progress: format!("searching the chart of {name}, rendering {}", self.renderings.get()),
            started: self.started,
        };

        match super::dry_run::run_helm(&self.command, self.flags, &args, job).await {
            Ok(output) => Ok(Some(output)),
            Err(RunError::Failed(_)) => Ok(None),
            Err(RunError::Aborted(why)) => Err(why),
        }
    }
}
