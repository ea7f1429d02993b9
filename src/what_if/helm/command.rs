//! Runs the user's `helm upgrade` as a dry run. The command may hold passwords, so no error from
//! this module repeats its values.

use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::Value;
use tokio::process::Command;

use crate::cluster::change_lookups::{HelmOptions, HelmUpgrade};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::sanitize;
use crate::simulation::apply::edit::array_items;

use super::output;

/// It must directly follow `upgrade`. Further back, a flag that lacks its value would take it as
/// that, and Helm would really upgrade.
const DRY_RUN: &str = "--dry-run=server";

/// Flags whose values are replaced in Helm's errors.
const SECRET_FLAGS: [&str; 6] =
    ["--set", "--set-string", "--set-json", "--set-literal", "--password", "--kube-token"];

/// Returns whether a line runs Helm, under a name such as `helm`, `helm3` or `/opt/helm`.
pub(in crate::what_if) fn is_helm(line: &str) -> bool {
    let program = line.split_whitespace().next().unwrap_or_default().trim_matches(['\'', '"']);
    let name = program.rsplit(['/', '\\']).next().unwrap_or_default().trim_end_matches(".exe");
    let version = name.strip_prefix("helm");
    version.is_some_and(|it| it.chars().all(|it| it.is_ascii_digit() || "-_.v".contains(it)))
}

/// A `helm upgrade` command without a dry-run flag.
#[derive(Debug)]
pub(in crate::what_if) struct HelmCommand {
    program: String,
    /// All arguments except `upgrade`.
    args: Vec<String>,
}

/// Returns whether a shell would do more with a line than split it into words.
fn needs_shell(line: &str) -> bool {
    let (mut quote, mut escaped, mut previous) = (None, false, ' ');
    line.chars().any(|character| {
        let starts_word = std::mem::replace(&mut previous, character) == ' ';
        match (quote, character) {
            _ if escaped => escaped = false,
            (None | Some('"'), '\\') => escaped = true,
            (Some(open), _) if open == character => quote = None,
            (None, '\'' | '"') => quote = Some(character),
            (None | Some('"'), '$' | '`') | (None, '<' | '>' | '|' | ';' | '&') => return true,
            (None, '~') => return starts_word,
            _ => {}
        }
        false
    })
}

impl HelmCommand {
    pub(in crate::what_if) fn parse(line: &str) -> Result<Self, String> {
        if needs_shell(line) {
            return Err("no shell runs it, so write out variables and ~, and remove pipes".into());
        }
        let mut words = shlex::split(line).ok_or("a quote is not closed")?.into_iter();
        let (program, mut args) = (words.next().unwrap_or_default(), Vec::from_iter(words));
        // Global flags, each with at most one value, may precede the subcommand.
        let is_flag = |at: usize| args[at].starts_with('-');
        let subcommand = args.iter().position(|it| it == "upgrade");
        let subcommand =
            subcommand.filter(|end| (0..*end).all(|at| is_flag(at) || at > 0 && is_flag(at - 1)));
        args.remove(subcommand.ok_or("only `helm upgrade` is supported, also with --install")?);
        let command = Self { program, args };
        // Of two such flags, the last one wins.
        if command.args.iter().any(|it| it.starts_with("--dry-run")) {
            return Err("remove --dry-run; the command always runs as a dry run".to_owned());
        }
        let has_stdin = |list: &str| list.split(',').any(|it| it == "-" || it == "/dev/stdin");
        if command.values("--values").chain(command.values("-f")).any(has_stdin) {
            return Err("Helm cannot read standard input here; put the values in a file".into());
        }
        Ok(command)
    }

    /// Returns the values of a flag, given as `FLAG VALUE` or as `FLAG=VALUE`.
    fn values(&self, flag: &'static str) -> impl Iterator<Item = &str> {
        self.args.iter().enumerate().filter_map(move |(at, it)| match it.strip_prefix(flag)? {
            "" => self.args.get(at + 1).map(String::as_str),
            attached if !flag.starts_with("--") => Some(attached.trim_start_matches('=')),
            attached => attached.strip_prefix('='),
        })
    }

    fn is_set(&self, flag: &str) -> bool {
        let rest = self.args.iter().filter_map(|it| it.strip_prefix(flag));
        let last = rest.rev().find(|it| it.is_empty() || it.starts_with('='));
        last.is_some_and(|it| !matches!(it.to_lowercase().as_str(), "=false" | "=f" | "=0"))
    }

    /// Returns the flags with which Helm reaches the cluster that the plugin read.
    fn connection_args(
        &self,
        flags: &ConnectionFlags,
        context: Option<&str>,
    ) -> Result<Vec<String>, String> {
        let kubeconfig = flags.kubeconfig.clone();
        let used = kubeconfig.clone().or_else(|| std::env::var_os("KUBECONFIG").map(PathBuf::from));
        let used = used.and_then(|it| it.canonicalize().ok());
        let is_other = |path: &str| used.is_none() || Path::new(path).canonicalize().ok() != used;
        if self.values("--kubeconfig").any(is_other)
            || self.values("--kube-context").any(|it| Some(it) != context)
            || self.values("--kube-apiserver").any(|it| Some(it) != flags.server.as_deref())
        {
            return Err("it names another cluster; give --kubeconfig and --context to the plugin \
                instead, which passes them on"
                .to_owned());
        }
        if flags.cluster.is_some() || flags.user.is_some() || flags.client_key.is_some() {
            return Err("Helm has no --cluster, --user or --client-key; use a context".to_owned());
        }
        let passed = [
            ("--kubeconfig", kubeconfig.map(|it| it.to_string_lossy().into_owned())),
            ("--kube-context", context.map(str::to_owned)),
            ("--kube-apiserver", flags.server.clone()),
            ("--kube-as-user", flags.as_user.clone()),
            ("--kube-ca-file", flags.certificate_authority.clone()),
            ("--kube-tls-server-name", flags.tls_server_name.clone()),
            (
                "--kube-insecure-skip-tls-verify",
                flags.insecure_skip_tls_verify.then(|| "true".into()),
            ),
            ("--namespace", flags.namespace.clone()),
        ];
        let groups = flags.as_group.iter().map(|it| ("--kube-as-group", Some(it.clone())));
        let passed = passed.into_iter().chain(groups);
        Ok(passed.filter_map(|(flag, value)| Some(format!("{flag}={}", value?))).collect())
    }

    /// Runs the upgrade as a dry run, and fetches the manifest that it replaces.
    pub(in crate::what_if) async fn dry_run(
        &self,
        flags: &ConnectionFlags,
        context: Option<&str>,
    ) -> Result<HelmUpgrade, String> {
        let connection = self.connection_args(flags, context)?;
        let run = |first: &[&str], last: &[String]| {
            let mut command = Command::new(&self.program);
            command.args(first).args(&connection).args(last).env_remove("HELM_KUBEAPISERVER");
            command.envs(flags.token.iter().map(|token| ("HELM_KUBETOKEN", token)));
            self.run(command)
        };
        let output = run(&["upgrade", DRY_RUN, "--output=json"], &self.args).await?;
        let mut previous_manifest = String::new();
        if let Some(release) = output::parse(&output)?.releases.pop().filter(|it| !it.is_install) {
            let name = [format!("--namespace={}", release.namespace), "--".into(), release.name];
            let history = run(&["history", "--output=json"], &name).await?;
            let revision = format!("--revision={}", replaced_revision(&history)?);
            previous_manifest = run(&["get", "manifest", &revision], &name).await?;
        }
        let options = HelmOptions {
            force_conflicts: self.is_set("--force-conflicts"),
            force_replace: self.is_set("--force-replace") || self.is_set("--force"),
            no_hooks: self.is_set("--no-hooks"),
            create_namespace: self.is_set("--create-namespace"),
        };
        Ok(HelmUpgrade { output, previous_manifest, options })
    }

    async fn run(&self, mut command: Command) -> Result<String, String> {
        let output = command.stdin(Stdio::null()).kill_on_drop(true).output().await;
        let output = output.map_err(|error| {
            format!("cannot run {}: {error}; install Helm 3.13 or later", self.program)
        })?;
        if output.status.success() {
            return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
        }
        let errors = String::from_utf8_lossy(&output.stderr);
        let mut error = errors.split_once("Error: ").map_or(&*errors, |(_, it)| it).to_owned();
        let values = SECRET_FLAGS.into_iter().flat_map(|flag| self.values(flag));
        let values = values
            .flat_map(|it| it.split(','))
            .map(|it| it.split_once('=').map_or(it, |(_, it)| it));
        // A short value, such as `3`, is no secret, and would match all over the message.
        for value in values.filter(|it| it.len() > 3) {
            error = error.replace(value, "…");
        }
        Err(format!("Helm fails: {}", sanitize(&error)))
    }
}

/// Returns the last deployed revision, or else the last one (`pkg/action/upgrade.go`).
fn replaced_revision(history: &str) -> Result<u64, String> {
    let history: Value = serde_json::from_str(history).unwrap_or_default();
    let revisions = array_items(&history).iter();
    let last = revisions.map(|it| (it["status"] == "deployed", it["revision"].as_u64())).max();
    last.and_then(|(_, it)| it).ok_or_else(|| "`helm history` printed no revision".to_owned())
}
