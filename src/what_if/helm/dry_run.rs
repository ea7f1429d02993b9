//! Collects what a prediction needs from Helm: the new release, the previous manifest, and the
//! definitions that a first install creates.

use std::io::Write;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::process::Command;

use crate::cluster::change_lookups::{HelmUpgrade, UncheckedPart};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::names::{is_label_value, is_qualified_name};
use crate::simulation::apply::edit::array_items;
use crate::text::quoted::quote;

use super::command::HelmCommand;
use super::mask::mask;
use super::process::{self, Job, RunError};

/// Size limit of the Secret or the ConfigMap that holds a release.
const MAX_RELEASE_BYTES: usize = 1 << 20;

/// The fields of a printed release that decide which other commands run.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Printed {
    name: String,
    namespace: String,
    version: u64,
    /// Only Helm 4 prints it.
    apply_method: Option<String>,
    chart: Chart,
    hooks: Value,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Chart {
    metadata: Value,
    files: Option<Vec<ChartFile>>,
}

#[derive(Deserialize)]
struct ChartFile {
    name: String,
}

impl Chart {
    /// Returns whether it may have a `crds` directory. Helm does not print the files of subcharts.
    fn may_have_definitions(&self) -> bool {
        self.files.iter().flatten().any(|file| file.name.starts_with("crds/"))
            || !array_items(&self.metadata["dependencies"]).is_empty()
    }
}

struct Helm<'a> {
    command: &'a HelmCommand,
    flags: &'a ConnectionFlags,
    /// The flags with which Helm reaches the cluster that the plugin read.
    connection: Vec<String>,
    cluster: &'a Snapshot,
    /// The namespace of a command without `-n`.
    default_namespace: &'a str,
}

/// Runs an upgrade as a dry run.
pub(in crate::what_if) async fn dry_run(
    command: &HelmCommand,
    flags: &ConnectionFlags,
    cluster: &Snapshot,
    default_namespace: &str,
) -> Result<HelmUpgrade, String> {
    let connection = command.connection_args(flags, cluster.context.as_deref())?;
    let helm = Helm { command, flags, connection, cluster, default_namespace };
    let values = command.values_to_mask();
    match helm.collect().await {
        Ok(upgrade) => Ok(HelmUpgrade { values, ..upgrade }),
        Err(RunError::Aborted(why)) => Err(why),
        Err(RunError::Failed(errors)) => {
            let error = errors.split_once("Error: ").map_or(&*errors, |(_, it)| it);
            let values = Vec::from_iter(values.into_iter().chain(flags.token.clone()));
            Err(format!("Helm fails: {}", quote(&mask(error, &values))))
        }
    }
}

/// Runs the user's Helm with these arguments.
pub(super) async fn run_helm(
    helm: &HelmCommand,
    flags: &ConnectionFlags,
    args: &[String],
    job: Job,
) -> Result<String, RunError> {
    let mut command = Command::new(helm.program());
    command.args(args).env_remove("HELM_KUBEAPISERVER").env_remove("HELM_DEBUG");
    command.envs(flags.token.iter().map(|token| ("HELM_KUBETOKEN", token)));
    process::run(command, job, process::deadline(flags.request_timeout.0)).await
}

impl Helm<'_> {
    async fn run(&self, args: &[String]) -> Result<String, RunError> {
        run_helm(self.command, self.flags, args, Job::default()).await
    }

    /// Runs a subcommand that reads a release.
    async fn read(&self, words: &[&str], namespace: &str, name: &str) -> Result<String, RunError> {
        let words = words.iter().map(|it| (*it).to_owned()).chain(self.connection.clone());
        let release = [format!("--namespace={namespace}"), "--".to_owned(), name.to_owned()];
        self.run(&Vec::from_iter(words.chain(release))).await
    }

    async fn collect(&self) -> Result<HelmUpgrade, RunError> {
        let mut upgrade = match self.run(&self.command.dry_run_args(&self.connection)).await {
            Ok(output) => self.complete(output).await?,
            Err(error @ RunError::Failed(_)) => self.render_first_install().await.ok_or(error)?,
            Err(error) => return Err(error),
        };
        upgrade.unchecked.extend(self.command.unchecked_flags().map(UncheckedPart::Flag));
        upgrade.storage_error = self.storage_error(&upgrade.output);
        Ok(upgrade)
    }

    /// Adds the previous manifest or the definitions to the output of a dry run.
    async fn complete(&self, output: String) -> Result<HelmUpgrade, RunError> {
        let printed: Printed = super::output::printed_release(&output).unwrap_or_default();
        let Printed { name, namespace, version, apply_method, chart, hooks } = printed;
        let options = self.command.options(apply_method.is_some());
        let mut upgrade = HelmUpgrade { output, options, ..HelmUpgrade::default() };
        let mut replaced = None;
        if version > 1 {
            let history = self.read(&["history", "--output=json"], &namespace, &name).await?;
            replaced = replaced_revision(&history).map_err(RunError::Aborted)?;
        }
        upgrade.is_install = replaced.is_none();
        if let Some(revision) = replaced {
            let revision = format!("--revision={revision}");
            let (manifest, values) =
                (["get", "manifest", &revision], ["get", "values", &revision, "--output=json"]);
            let (manifest, values) = tokio::join!(
                self.read(&manifest, &namespace, &name),
                self.read(&values, &namespace, &name)
            );
            upgrade.previous_manifest = manifest?;
            if array_items(&hooks).iter().any(|hook| hook["kind"] == "Secret") {
                upgrade.previous_hooks =
                    self.read(&["get", "hooks", &revision], &namespace, &name).await?;
            }
            upgrade.previous_values = serde_json::from_str(&values?).unwrap_or_default();
        } else if chart.may_have_definitions() && self.command.installs_definitions() {
            match self.template(&namespace).await {
                Some((definitions, _)) => upgrade.definitions = definitions,
                None => upgrade.unchecked.push(UncheckedPart::Definitions),
            }
        }
        Ok(HelmUpgrade { namespace, ..upgrade })
    }

    /// Returns the definitions and the other manifests, rendered without the cluster.
    async fn template(&self, namespace: &str) -> Option<(String, String)> {
        let version = self
            .cluster
            .server_version
            .as_ref()
            .map(|it| format!("--kube-version={}", it.git_version));
        let flags = [format!("--namespace={namespace}")].into_iter().chain(version);
        let output = self.run(&self.command.template_args(&Vec::from_iter(flags))).await.ok()?;
        Some(split_definitions(&output))
    }

    /// Renders a first install whose dry run failed. A dry run does not install `crds`, so it fails
    /// if the chart has a resource of such a kind (`pkg/action/install.go`).
    async fn render_first_install(&self) -> Option<HelmUpgrade> {
        let name = self.command.release_name().filter(|_| self.command.installs_definitions())?;
        let namespace = self.command.namespace().unwrap_or(self.default_namespace);
        self.read(&["history"], namespace, name).await.err()?;
        let (definitions, manifest) = self.template(namespace).await?;
        if !super::output::needs_new_definition(self.cluster, &definitions, &manifest) {
            return None;
        }
        let version = self.run(&["version".to_owned(), "--short".to_owned()]).await.ok()?;
        let is_helm4 = !version.starts_with("v3");
        let method = if is_helm4 && !self.command.disables_server_side() { "ssa" } else { "csa" };
        let release = json!({
            "name": name, "namespace": namespace, "version": 1, "manifest": manifest, "apply_method": method,
        });
        Some(HelmUpgrade {
            output: release.to_string(),
            namespace: namespace.to_owned(),
            definitions,
            options: self.command.options(is_helm4),
            unchecked: vec![UncheckedPart::Rendering],
            ..HelmUpgrade::default()
        })
    }

    /// Follows `pkg/storage/driver/secrets.go`. A dry run does not store the release.
    fn storage_error(&self, release: &str) -> Option<&'static str> {
        if std::env::var("HELM_DRIVER").is_ok_and(|it| it == "sql" || it == "memory") {
            return None;
        }
        if !self.command.labels().all(|(key, it)| is_qualified_name(key) && is_label_value(it)) {
            return Some("has an invalid label in --labels");
        }
        is_too_large(release).then_some("is over the 1 MiB that a Secret holds")
    }
}

/// Returns whether a release exceeds the limit, gzipped and in base64 (`pkg/storage/driver/util.go`).
fn is_too_large(release: &str) -> bool {
    let limit = MAX_RELEASE_BYTES / 4 * 3;
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    release.len() > limit
        && (release
            .as_bytes()
            .chunks(limit)
            .any(|chunk| encoder.write_all(chunk).is_ok() && encoder.get_ref().len() > limit)
            || encoder.finish().is_ok_and(|packed| packed.len() > limit))
}

/// Returns the last deployed revision, or else the last one (`pkg/action/upgrade.go`). An
/// uninstalled release has none.
fn replaced_revision(history: &str) -> Result<Option<u64>, String> {
    let history: Value = serde_json::from_str(history).unwrap_or_default();
    let revisions = array_items(&history).iter();
    let last = revisions.max_by_key(|it| (it["status"] == "deployed", it["revision"].as_u64()));
    let last = last.ok_or("`helm history` printed no revision")?;
    Ok(last["revision"].as_u64().filter(|_| last["status"] != "uninstalled"))
}

/// Splits the output of `helm template --include-crds` into the files of `crds` and the rest.
fn split_definitions(output: &str) -> (String, String) {
    let (mut definitions, mut manifest, mut is_definition) = (String::new(), String::new(), false);
    for line in output.split_inclusive('\n') {
        let source = line.strip_prefix("# Source: ");
        if let Some(path) = source {
            let folder = path.split('/').find(|it| matches!(*it, "crds" | "templates"));
            is_definition = folder == Some("crds");
        }
        let text = if is_definition { &mut definitions } else { &mut manifest };
        text.push_str(if source.is_some() { "---\n" } else { line });
    }
    (definitions, manifest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_outside_of_templates_are_definitions() {
        let output = "# Source: a/charts/b/crds/x.yaml\none\n---\ntwo\n\
            # Source: a/templates/crds/y.yaml\nthree\n";
        let expected = ("---\none\n---\ntwo\n".to_owned(), "---\nthree\n".to_owned());
        assert_eq!(split_definitions(output), expected);
    }

    #[test]
    fn an_upgrade_replaces_the_last_deployed_revision() {
        let revision = |statuses: [&str; 2]| {
            let rows =
                statuses.iter().zip(1..).map(|(it, at)| json!({"status": it, "revision": at}));
            replaced_revision(&Value::from_iter(rows).to_string()).unwrap()
        };
        assert_eq!(revision(["deployed", "failed"]), Some(1));
        assert_eq!(revision(["failed", "failed"]), Some(2));
        assert_eq!(revision(["superseded", "uninstalled"]), None);
        assert!(replaced_revision("").is_err());
    }

    #[test]
    fn the_size_limit_applies_after_compression() {
        let mut rng = fastrand::Rng::with_seed(1);
        assert!(is_too_large(&String::from_iter((0..1_100_000).map(|_| rng.alphanumeric()))));
        assert!(!is_too_large(&"a".repeat(1_100_000)));
    }
}
