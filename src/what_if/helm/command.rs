//! Parses the user's `helm upgrade`, and builds the commands that run instead of it. The command
//! may hold passwords, so no error from this module repeats its values.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::cluster::change_lookups::{HelmOptions, Readiness};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::document::upgrade::ApplyMode;
use crate::text::duration::parse_go_duration;
use crate::what_if::input::MAX_BYTES;

use super::flags::{self, Argument, HelmFlag, REMOVE_DRY_RUN, Treatment};
use super::mask;

/// It must directly follow `upgrade`. Further back, a flag that lacks its value would take it as
/// that, and Helm would really upgrade.
const DRY_RUN: &str = "--dry-run=server";

/// The flags whose values may be secret. An answer that repeats a command omits them.
const PRIVATE_FLAGS: [&str; 11] = [
    "description",
    "kube-token",
    "labels",
    "password",
    "post-renderer-args",
    "set",
    "set-file",
    "set-json",
    "set-literal",
    "set-string",
    "username",
];

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(300);

/// Returns whether a line runs Helm, under a name such as `helm`, `helm3` or `/opt/helm`.
pub(in crate::what_if) fn is_helm(line: &str) -> bool {
    let program = line.split_whitespace().next().unwrap_or_default().trim_matches(['\'', '"']);
    let name = program.rsplit(['/', '\\']).next().unwrap_or_default().trim_end_matches(".exe");
    let version = name.strip_prefix("helm");
    version.is_some_and(|it| it.chars().all(|it| it.is_ascii_digit() || "-_.v".contains(it)))
}

/// A `helm upgrade` command without a dry-run flag.
#[derive(Clone, Debug)]
pub(in crate::what_if) struct HelmCommand {
    program: String,
    /// All arguments except `upgrade`.
    args: Vec<Argument>,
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
        let words = shlex::split(line).ok_or("a quote is not closed")?;
        // Of two such flags, the last one wins. An unknown flag could hide one from the parser.
        if words.iter().any(|it| it.starts_with("--dry-run")) {
            return Err(REMOVE_DRY_RUN.to_owned());
        }
        let mut words = words.into_iter();
        let (program, mut args) = (words.next().unwrap_or_default(), flags::parse(words)?);
        let subcommand = args.iter().position(|it| matches!(it, Argument::Positional(_)));
        let subcommand = subcommand.filter(|at| args[*at].to_word() == "upgrade");
        args.remove(subcommand.ok_or("only `helm upgrade` is supported, also with --install")?);
        for argument in &args {
            if let Argument::Flag(flag, _) = argument
                && let Treatment::Refused(why) = flag.treatment
            {
                return Err(why.to_owned());
            }
        }
        let command = Self { program, args };
        if command.files().any(|(_, path)| path == "-" || path == "/dev/stdin") {
            return Err("Helm cannot read standard input here; put the values in a file".into());
        }
        Ok(command)
    }

    pub(super) fn program(&self) -> &str {
        &self.program
    }

    /// Returns the value of each use of a flag. A switch without one is `true`.
    fn values(&self, name: &'static str) -> impl Iterator<Item = &str> {
        self.args.iter().filter_map(move |argument| match argument {
            Argument::Flag(flag, value) if flag.name == name => value.as_deref().or(Some("true")),
            _ => None,
        })
    }

    fn is_set(&self, name: &'static str) -> bool {
        self.values(name).last().is_some_and(|it| !is_false(it))
    }

    /// Returns the files of values, each with whether it is YAML.
    fn files(&self) -> impl Iterator<Item = (bool, String)> {
        let yaml = self.values("values").flat_map(|it| it.split(',')).map(|it| (true, it.into()));
        yaml.chain(self.values("set-file").flat_map(mask::assigned_values).map(|it| (false, it)))
    }

    pub(in crate::what_if) fn release_name(&self) -> Option<&str> {
        self.args.iter().find_map(|argument| match argument {
            Argument::Positional(word) if word != "--" => Some(word.as_str()),
            _ => None,
        })
    }

    pub(super) fn namespace(&self) -> Option<&str> {
        self.values("namespace").last()
    }

    pub(super) fn labels(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values("labels").flat_map(|it| it.split(',')).filter_map(|it| it.split_once('='))
    }

    /// Returns whether Helm installs the `crds` directories if the release does not exist.
    pub(super) fn installs_definitions(&self) -> bool {
        self.is_set("install") && !self.is_set("skip-crds")
    }

    pub(super) fn disables_server_side(&self) -> bool {
        self.values("server-side").last().is_some_and(is_false)
    }

    /// Returns the names of the flags that the prediction does not cover.
    pub(super) fn unchecked_flags(&self) -> impl Iterator<Item = String> {
        self.args.iter().filter_map(|argument| match argument {
            Argument::Unknown(word) if word.starts_with("--") => {
                word.split('=').next().map(Into::into)
            }
            Argument::Unknown(word) => Some(word.chars().take(2).collect()),
            Argument::Flag(..) | Argument::Positional(_) => None,
        })
    }

    pub(super) fn options(&self, is_helm4: bool) -> HelmOptions {
        let rolls_back = self.is_set("atomic") || self.is_set("rollback-on-failure");
        let strategy = self.values("wait").last().filter(|it| !is_false(it) && *it != "hookOnly");
        let is_legacy = !is_helm4 || strategy == Some("legacy");
        let readiness = if is_legacy { Readiness::Legacy } else { Readiness::Watcher };
        let timeout = self.values("timeout").last().and_then(parse_go_duration);
        HelmOptions {
            force_conflicts: self.is_set("force-conflicts"),
            force_replace: self.is_set("force-replace") || self.is_set("force"),
            no_hooks: self.is_set("no-hooks"),
            create_namespace: self.is_set("create-namespace"),
            recreate_pods: self.is_set("recreate-pods"),
            wait: (strategy.is_some() || rolls_back).then_some(readiness),
            wait_for_jobs: self.is_set("wait-for-jobs"),
            timeout: timeout.unwrap_or(DEFAULT_TIMEOUT),
            rolls_back,
            cleans_up: self.is_set("cleanup-on-fail"),
            is_helm4,
        }
    }

    /// Returns the values of the command and of its local files.
    pub(super) fn values_to_mask(&self) -> Vec<String> {
        let all = |names: [&'static str; 2]| names.into_iter().flat_map(|it| self.values(it));
        let mut values = Vec::from_iter(all(["password", "kube-token"]).map(str::to_owned));
        values.extend(all(["set", "set-string"]).flat_map(mask::assigned_values));
        values.extend(self.values("set-json").flat_map(mask::json_values));
        let literals = self.values("set-literal").filter_map(|it| it.split_once('='));
        values.extend(literals.map(|(_, value)| value.to_owned()));
        for (is_yaml, path) in self.files() {
            let Some(text) = read_regular_file(&path) else { continue };
            values.extend(if is_yaml { mask::yaml_values(&text) } else { vec![text] });
        }
        values
    }

    /// Adds a flag after the others. Behind `--` it would be a positional argument.
    fn push_flag(&mut self, name: &str, value: Option<&str>) {
        let end = self.args.iter().position(|argument| argument.to_word() == "--");
        let end = end.unwrap_or(self.args.len());
        self.args.splice(end..end, Argument::flag(name, value));
    }

    /// Makes the command keep the values of the release, unless it has a flag that decides that.
    /// Helm otherwise drops them as soon as it gets any others (`pkg/action/upgrade.go`, reuseValues).
    pub(super) fn keeping_values(mut self, namespace: &str, mode: ApplyMode) -> Self {
        if self.namespace().is_none() {
            self.push_flag("namespace", Some(namespace));
        }
        let choices = ["reset-then-reuse-values", "reset-values", "reuse-values"];
        if !choices.iter().any(|name| self.is_set(name)) {
            self.push_flag(choices[0], None);
        }
        // Helm rejects the two together.
        if !self.is_set("force-conflicts") && self.values("server-side").next().is_none() {
            match mode {
                ApplyMode::Default => {}
                ApplyMode::ForceConflicts => self.push_flag("force-conflicts", None),
                ApplyMode::ClientSide => self.push_flag("server-side", Some("false")),
            }
        }
        self
    }

    /// Returns the command with this as its last file of values.
    pub(super) fn with_values_file(&self, path: &str) -> Self {
        let mut command = self.clone();
        let same = Argument::flag("values", Some(path));
        command.args.retain(|argument| Some(argument) != same.as_ref());
        command.push_flag("values", Some(path));
        command
    }

    /// Returns the words of the command that an answer may repeat, and the names of the other flags.
    pub(super) fn public_words(&self) -> (Vec<String>, Vec<String>) {
        let mut words = vec![self.program.clone(), "upgrade".to_owned()];
        let mut omitted: Vec<String> = self.unchecked_flags().collect();
        for argument in &self.args {
            match argument {
                Argument::Unknown(_) => {}
                Argument::Flag(flag, _) if flag.treatment == Treatment::Dropped => {}
                Argument::Flag(flag, _) if PRIVATE_FLAGS.contains(&flag.name) => {
                    omitted.push(format!("--{}", flag.name));
                }
                Argument::Flag(
                    HelmFlag { short: Some(short), takes_value: true, .. },
                    Some(value),
                ) => {
                    words.extend([format!("-{short}"), without_credentials(value)]);
                }
                _ => words.push(without_credentials(&argument.to_word())),
            }
        }
        omitted.sort();
        omitted.dedup();
        (words, omitted)
    }

    /// Returns the arguments of the dry run.
    pub(super) fn dry_run_args(&self, connection: &[String]) -> Vec<String> {
        let first = ["upgrade", DRY_RUN, "--output=json"];
        self.args_after(&first, connection, |it| it != Treatment::Dropped)
    }

    /// Returns the arguments that render the chart and its `crds` without a cluster.
    pub(super) fn template_args(&self, flags: &[String]) -> Vec<String> {
        self.args_after(&["template", "--include-crds"], flags, |it| it == Treatment::Renders)
    }

    fn args_after(
        &self,
        first: &[&str],
        flags: &[String],
        keeps: fn(Treatment) -> bool,
    ) -> Vec<String> {
        let own = self.args.iter().filter(|argument| match argument {
            Argument::Flag(flag, _) => keeps(flag.treatment),
            Argument::Unknown(_) | Argument::Positional(_) => true,
        });
        let first = first.iter().map(|it| (*it).to_owned());
        first.chain(flags.iter().cloned()).chain(own.map(Argument::to_word)).collect()
    }

    /// Returns the flags with which Helm reaches the cluster that the plugin read.
    pub(super) fn connection_args(
        &self,
        flags: &ConnectionFlags,
        context: Option<&str>,
    ) -> Result<Vec<String>, String> {
        let used =
            flags.kubeconfig.clone().or_else(|| std::env::var_os("KUBECONFIG").map(PathBuf::from));
        let used = used.and_then(|it| it.canonicalize().ok());
        let is_other = |path: &str| used.is_none() || Path::new(path).canonicalize().ok() != used;
        if self.values("kubeconfig").any(is_other)
            || self.values("kube-context").any(|it| Some(it) != context)
            || self.values("kube-apiserver").any(|it| Some(it) != flags.server.as_deref())
        {
            return Err("it names another cluster; give --kubeconfig and --context to the plugin \
                instead, which passes them on"
                .to_owned());
        }
        if flags.cluster.is_some() || flags.user.is_some() || flags.client_key.is_some() {
            return Err("Helm has no --cluster, --user or --client-key; use a context".to_owned());
        }
        Ok(passed_flags(flags, context))
    }
}

/// Returns the plugin's connection flags as Helm spells them.
pub(super) fn passed_flags(flags: &ConnectionFlags, context: Option<&str>) -> Vec<String> {
    let passed = [
        ("--kubeconfig", flags.kubeconfig.as_ref().map(|path| path.to_string_lossy().into_owned())),
        ("--kube-context", context.map(str::to_owned)),
        ("--kube-apiserver", flags.server.clone()),
        ("--kube-as-user", flags.as_user.clone()),
        ("--kube-ca-file", flags.certificate_authority.clone()),
        ("--kube-tls-server-name", flags.tls_server_name.clone()),
        ("--kube-insecure-skip-tls-verify", flags.insecure_skip_tls_verify.then(|| "true".into())),
        ("--namespace", flags.namespace.clone()),
    ];
    let groups = flags.as_group.iter().map(|group| ("--kube-as-group", Some(group.clone())));
    let passed = passed.into_iter().chain(groups);
    passed.filter_map(|(flag, value)| Some(format!("{flag}={}", value?))).collect()
}

/// Removes the user, the password and the query from a URL.
fn without_credentials(word: &str) -> String {
    let Some((scheme, rest)) = word.split_once("://") else { return word.to_owned() };
    let rest = rest.split('?').next().unwrap_or_default();
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    format!("{scheme}://{}{path}", authority.rsplit('@').next().unwrap_or_default())
}

/// Follows Go's `strconv.ParseBool`.
fn is_false(value: &str) -> bool {
    matches!(value.to_lowercase().as_str(), "false" | "f" | "0")
}

/// Reads a file, unless it is a pipe that only Helm may consume.
fn read_regular_file(path: &str) -> Option<String> {
    let file = Path::new(path).is_file().then(|| File::open(path))?.ok()?;
    let mut text = String::new();
    file.take(MAX_BYTES).read_to_string(&mut text).ok()?;
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn command(flags: &str) -> Result<HelmCommand, String> {
        HelmCommand::parse(&format!("helm upgrade app ./chart {flags}"))
    }

    #[test]
    fn the_dry_run_flag_directly_follows_the_subcommand() {
        let command = HelmCommand::parse("helm -n upgrade upgrade app ./chart --new").unwrap();
        assert_eq!(
            command.dry_run_args(&["--kube-context=a".to_owned()]).join(" "),
            "upgrade --dry-run=server --output=json --kube-context=a --namespace=upgrade app ./chart --new"
        );
    }

    #[test]
    fn the_users_dry_run_flag_is_refused() {
        for flags in
            ["--dry-run", "--dry-run=none", "--description --dry-run=server", "'--dry-run'=false"]
        {
            assert_eq!(command(flags).unwrap_err(), REMOVE_DRY_RUN, "{flags}");
        }
    }

    #[test]
    fn other_subcommands_and_shell_syntax_are_refused() {
        for line in [
            "helm uninstall upgrade",
            "helm --debug install upgrade ./chart",
            "helm upgrade app ./chart; helm uninstall app",
            "helm upgrade app $CHART",
            "helm upgrade app ./chart -if -",
            "helm upgrade app ./chart --hide-secret",
        ] {
            assert!(HelmCommand::parse(line).is_err(), "{line}");
        }
    }

    #[test]
    fn the_users_output_format_is_dropped() {
        let args = command("-io yaml --output=table").unwrap().dry_run_args(&[]);
        assert_eq!(args[2..], ["--output=json", "app", "./chart", "--install"]);
    }

    #[test]
    fn a_template_gets_only_the_flags_that_render() {
        let args = command("-i --set a=1 --atomic --history-max 2").unwrap().template_args(&[]);
        assert_eq!(args, ["template", "--include-crds", "app", "./chart", "--set=a=1"]);
    }

    #[test]
    fn helm_waits_with_wait_or_a_rollback() {
        for (flags, is_helm4, expected) in [
            ("--timeout 1s", true, None),
            ("--wait=false", false, None),
            ("--wait=hookOnly", true, None),
            ("--atomic", false, Some(Readiness::Legacy)),
            ("--wait=legacy", true, Some(Readiness::Legacy)),
            ("--wait", true, Some(Readiness::Watcher)),
            ("--wait=hookOnly --rollback-on-failure", true, Some(Readiness::Watcher)),
        ] {
            assert_eq!(command(flags).unwrap().options(is_helm4).wait, expected, "{flags}");
        }
    }

    #[test]
    fn an_unknown_flag_is_named_without_its_value() {
        let command = command("--wait --new=hunter2 -zhunter2").unwrap();
        assert_eq!(Vec::from_iter(command.unchecked_flags()), ["--new", "-z"]);
    }

    #[test]
    fn a_printed_upgrade_keeps_the_values_and_repeats_none() {
        let print = |flags| {
            let command = command(flags)
                .unwrap()
                .keeping_values("ns", ApplyMode::Default)
                .with_values_file("a.yaml");
            let (words, omitted) = command.public_words();
            (words[4..].join(" "), omitted)
        };
        assert_eq!(print("").0, "-n ns --reset-then-reuse-values -f a.yaml");

        let flags = "-f a.yaml -f b.yaml --set a=hunter2 --repo https://me:hunter2@host/x?k=hunter2 --reuse-values -nx";
        let expected = "-f b.yaml --repo=https://host/x --reuse-values -n x -f a.yaml";
        assert_eq!(print(flags), (expected.to_owned(), vec!["--set".to_owned()]));
    }
}
