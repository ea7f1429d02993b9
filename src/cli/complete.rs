//! Computes shell completions for a partial command line.
//!
//! kubectl runs this binary under a second name with the words after `gpustack-ha`, the last one
//! incomplete. It expects `value<TAB>help` lines followed by `:4`, or by `:0` if file names may
//! follow (`k8s.io/kubectl/pkg/cmd/plugin/plugin_completion.go`). The scripts that `completion`
//! prints request completions through an environment variable instead.

use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::time::Duration;

use clap::{Arg, Command, FromArgMatches, ValueHint};
use clap_complete::engine::{ArgValueCompleter, CompletionCandidate, complete};

use crate::cli::help;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::{Connection, Environment, KubeconfigNames};
use crate::cluster::files;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::accepted::BY_DESIGN;
use crate::document::codes::Code;
use crate::gpustack::install::{self, Installations};

/// Executable name that kubectl looks up to complete this plugin's arguments.
pub(crate) const COMPLETION_EXECUTABLE: &str = "kubectl_complete-gpustack_ha";

/// Environment variable that names the shell requesting completions.
pub(crate) const SHELL_ENV_VAR: &str = "KUBECTL_GPUSTACK_HA_COMPLETE";

/// Timeout after which no completions are offered. Leaves a margin so that the user waits at most
/// two seconds in total.
const COMPLETION_TIMEOUT: Duration = Duration::from_millis(1800);

/// Stack size of the completion thread. Matches the main thread's, because the file parsers need
/// it.
const STACK_BYTES: usize = 8 << 20;

/// The program requesting completions, which determines the output format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Requester {
    Kubectl,
    Bash,
    Zsh,
    Other,
}

/// A completion request.
#[derive(Debug)]
struct CompletionRequest {
    requester: Requester,
    /// The words before the one under the cursor, without the program's name.
    preceding_words: Vec<OsString>,
    /// The partial word under the cursor.
    word: OsString,
}

/// Prints completions if the process was started for that purpose, and returns `None` otherwise.
/// Never writes to stderr.
pub(crate) fn complete_if_requested() -> Option<ExitCode> {
    let request = CompletionRequest::from_process(std::env::args_os().collect(), |name| {
        std::env::var(name).ok()
    })?;
    let requester = request.requester;
    let (sender, receiver) = mpsc::channel();
    std::panic::set_hook(Box::new(|_| {}));
    let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
    let text = thread
        .spawn(move || sender.send(request.completions()))
        .ok()
        .and_then(|_| receiver.recv_timeout(COMPLETION_TIMEOUT).ok())
        .unwrap_or_else(|| requester.format_candidates(&[], false));
    let _ = std::io::stdout().write_all(text.as_bytes());
    Some(ExitCode::SUCCESS)
}

impl CompletionRequest {
    /// Parses a completion request from the process arguments and environment. Returns `None` for a
    /// normal invocation.
    fn from_process(
        arguments: Vec<OsString>,
        variable: impl Fn(&str) -> Option<String>,
    ) -> Option<Self> {
        let mut words = arguments.into_iter();
        let program = words.next()?;
        let (requester, mut words, index) =
            if Path::new(&program).file_stem().is_some_and(|name| name == COMPLETION_EXECUTABLE) {
                (Requester::Kubectl, words.collect::<Vec<_>>(), None)
            } else {
                let requester = match variable(SHELL_ENV_VAR)?.as_str() {
                    "bash" => Requester::Bash,
                    "zsh" => Requester::Zsh,
                    _ => Requester::Other,
                };
                // The typed command line follows `--` and starts with the program name.
                let words = words.skip_while(|word| word != "--").skip(2).collect();
                let index =
                    variable("_CLAP_COMPLETE_INDEX").and_then(|index| index.parse::<usize>().ok());
                (requester, words, index.map(|index| index.saturating_sub(1)))
            };
        let index = index.unwrap_or(words.len().saturating_sub(1)).min(words.len());
        let word = words.get(index).cloned().unwrap_or_default();
        words.truncate(index);
        Some(Self { requester, preceding_words: words, word })
    }

    fn completions(self) -> String {
        let Self { requester, preceding_words, word } = self;
        let (files, typed) =
            (Arc::new(AtomicBool::new(false)), Arc::new(PrecedingArgs::parse(&preceding_words)));
        let wants_files = (requester == Requester::Kubectl).then(|| Arc::clone(&files));
        let mut command = attach_completers(help::build_command(), &typed, wants_files.as_ref());
        let words: Vec<OsString> = std::iter::once("kubectl".into())
            .chain(preceding_words)
            .chain([word.clone()])
            .collect();
        let index = words.len() - 1;
        let current_dir = std::env::current_dir().ok();
        let mut candidates =
            complete(&mut command, words, index, current_dir.as_deref()).unwrap_or_default();
        let word = word.to_string_lossy();
        if !word.starts_with('-') {
            candidates
                .retain(|candidate| !candidate.get_value().to_string_lossy().starts_with('-'));
        }
        let flag = word
            .split_once('=')
            .map(|(flag, _)| format!("{flag}="))
            .filter(|flag| flag.starts_with("--"));
        let lines: Vec<(String, String)> = candidates
            .iter()
            .map(|candidate| {
                let value = candidate.get_value().to_string_lossy();
                // kubectl's completion scripts prepend the flag themselves.
                let value = match &flag {
                    Some(flag) if requester == Requester::Kubectl => {
                        value.trim_prefix(flag.as_str())
                    }
                    _ => &value,
                };
                let help = candidate.get_help().map(ToString::to_string).unwrap_or_default();
                (value.to_owned(), help.lines().next().unwrap_or_default().to_owned())
            })
            .collect();
        requester.format_candidates(&lines, files.load(Ordering::Relaxed))
    }
}

impl Requester {
    fn format_candidate(self, value: &str, help: &str) -> String {
        match self {
            Self::Bash => value.to_owned(),
            Self::Zsh if help.is_empty() => value.replace('\\', "\\\\").replace(':', "\\:"),
            Self::Zsh => format!(
                "{}:{}",
                value.replace('\\', "\\\\").replace(':', "\\:"),
                help.replace('\\', "\\\\")
            ),
            _ if help.is_empty() => value.to_owned(),
            _ => format!("{value}\t{help}"),
        }
    }

    /// Formats values and their help text for the shell's completion script.
    fn format_candidates(self, lines: &[(String, String)], files: bool) -> String {
        let separator = if self == Self::Bash { "\u{b}" } else { "\n" };
        let lines = lines.iter().map(|(value, help)| self.format_candidate(value, help));
        let mut text = lines.collect::<Vec<_>>().join(separator);
        if self == Self::Kubectl {
            if !text.is_empty() {
                text.push('\n');
            }
            text.push_str(if files { ":0\n" } else { ":4\n" });
        }
        text
    }
}

/// Arguments before the cursor that affect which names are offered.
#[derive(Debug, Default)]
struct PrecedingArgs {
    connection: ConnectionFlags,
    files: Vec<PathBuf>,
    nodes: BTreeSet<String>,
}

impl PrecedingArgs {
    fn parse(words: &[OsString]) -> Self {
        let words = std::iter::once(OsString::from("kubectl")).chain(words.iter().cloned());
        // The command line is incomplete, so parse errors are expected.
        let Ok(matches) = help::build_command().ignore_errors(true).try_get_matches_from(words)
        else {
            return Self::default();
        };
        let inner = matches.subcommand().map(|(_, inner)| inner);
        let files =
            inner.and_then(|inner| inner.try_get_many::<PathBuf>("filename").ok().flatten());
        let nodes = inner.and_then(|inner| inner.try_get_many::<String>("nodes").ok().flatten());
        Self {
            connection: ConnectionFlags::from_arg_matches(&matches).unwrap_or_default(),
            files: files.into_iter().flatten().cloned().collect(),
            nodes: nodes.into_iter().flatten().cloned().collect(),
        }
    }
}

/// Attaches a completer to each argument that takes a name. `files` is set when a path is expected,
/// because kubectl's scripts complete paths themselves.
fn attach_completers(
    command: Command,
    typed: &Arc<PrecedingArgs>,
    files: Option<&Arc<AtomicBool>>,
) -> Command {
    command
        .mut_args(|arg| with_completer(arg, typed, files))
        .mut_subcommands(|subcommand| attach_completers(subcommand, typed, files))
}

fn with_completer(arg: Arg, typed: &Arc<PrecedingArgs>, files: Option<&Arc<AtomicBool>>) -> Arg {
    if arg.is_require_equals_set() {
        // The flag requires `=`, so the next word is not its value.
        return arg.add(ArgValueCompleter::new(|_: &OsStr| Vec::new()));
    }
    if let Some(name) = NameKind::for_argument(arg.get_id().as_str()) {
        let typed = Arc::clone(typed);
        return arg.add(ArgValueCompleter::new(move |word: &OsStr| name.candidates(word, &typed)));
    }
    match (files, arg.get_value_hint()) {
        (Some(files), ValueHint::AnyPath | ValueHint::FilePath | ValueHint::DirPath) => {
            let files = Arc::clone(files);
            arg.add(ArgValueCompleter::new(move |_: &OsStr| {
                files.store(true, Ordering::Relaxed);
                Vec::new()
            }))
        }
        _ => arg,
    }
}

/// The kind of name that an argument takes.
#[derive(Clone, Copy, Debug)]
enum NameKind {
    Node,
    Namespace,
    Context,
    Cluster,
    User,
    Release,
    Code,
    /// A finding code, or `by-design`.
    Accepted,
}

impl NameKind {
    fn for_argument(argument: &str) -> Option<Self> {
        Some(match argument {
            "node" | "nodes" => Self::Node,
            "namespace" => Self::Namespace,
            "context" => Self::Context,
            "cluster" => Self::Cluster,
            "user" => Self::User,
            "release" => Self::Release,
            "accept" => Self::Accepted,
            "code" | "codes" => Self::Code,
            _ => return None,
        })
    }

    fn candidates(self, word: &OsStr, typed: &PrecedingArgs) -> Vec<CompletionCandidate> {
        let word = word.to_string_lossy();
        let kubeconfig = || {
            KubeconfigNames::read(&typed.connection, &Environment::from_process())
                .unwrap_or_default()
        };
        let without_help =
            |names: Vec<String>| names.into_iter().map(|name| (name, String::new())).collect();
        let names: Vec<(String, String)> = match self {
            Self::Node => node_candidates(&word, typed),
            Self::Namespace => {
                let snapshot = read_snapshot(typed, &[(Kind::Namespace, Scope::Cluster)]);
                without_help(
                    snapshot
                        .namespaces
                        .loaded()
                        .iter()
                        .map(|it| it.metadata.name.clone())
                        .collect(),
                )
            }
            Self::Context => without_help(kubeconfig().contexts),
            Self::Cluster => without_help(kubeconfig().clusters),
            Self::User => without_help(kubeconfig().users),
            Self::Release => release_candidates(typed),
            Self::Code | Self::Accepted => {
                let codes = Code::ALL.iter().map(|code| (code.as_str(), code.meaning()));
                let by_design = matches!(self, Self::Accepted)
                    .then_some((BY_DESIGN, "The outage of GPUStack's worker in its own rollout."));
                codes
                    .chain(by_design)
                    .map(|(name, help)| (name.to_owned(), help.to_owned()))
                    .collect()
            }
        };
        let mut names: Vec<_> = names
            .into_iter()
            .filter(|(name, _)| name.starts_with(word.as_ref()) && is_shell_safe(name))
            .collect();
        names.sort();
        names.dedup();
        names
            .into_iter()
            .map(|(name, help)| {
                CompletionCandidate::new(name).help((!help.is_empty()).then(|| help.into()))
            })
            .collect()
    }
}

/// Returns whether a name is safe to use unquoted in any shell. Files and kubeconfigs can contain
/// other names, which are not offered.
fn is_shell_safe(name: &str) -> bool {
    let harmless =
        |character: char| character.is_ascii_alphanumeric() || "._-:/@+".contains(character);
    !name.is_empty() && !name.starts_with('-') && name.chars().all(harmless)
}

/// Returns the nodes not yet on the command line, keeping any `node/` prefix that `word` has.
fn node_candidates(word: &str, typed: &PrecedingArgs) -> Vec<(String, String)> {
    let prefix = ["node/", "nodes/", "no/"]
        .into_iter()
        .find(|prefix| word.starts_with(prefix))
        .unwrap_or_default();
    read_snapshot(typed, &[(Kind::Node, Scope::Cluster)])
        .nodes
        .loaded()
        .iter()
        .map(|node| {
            let help = if node.spec.unschedulable { "cordoned" } else { "" };
            (format!("{prefix}{}", node.metadata.name), help.to_owned())
        })
        .filter(|(name, _)| !typed.nodes.contains(name))
        .collect()
}

/// Returns the Helm release of each installation, with its namespace as help text.
fn release_candidates(typed: &PrecedingArgs) -> Vec<(String, String)> {
    let snapshot = read_snapshot(
        typed,
        &[(Kind::Deployment, Scope::Cluster), (Kind::DaemonSet, Scope::Cluster)],
    );
    let installs = match install::find(&snapshot, None, typed.connection.namespace.as_deref()) {
        Installations::One(install) => vec![install],
        Installations::Several(installs) => installs,
        Installations::None | Installations::Unknown(_) => Vec::new(),
    };
    installs
        .iter()
        .map(|install| (install.release.to_owned(), format!("in namespace {}", install.namespace)))
        .collect()
}

/// Reads objects from the `-f` files, or from the cluster if there are none. Errors are ignored.
fn read_snapshot(typed: &PrecedingArgs, wanted: &[(Kind, Scope)]) -> Snapshot {
    if !typed.files.is_empty() {
        // A pipe can be read only once, so leave it for the command itself.
        let rereadable = typed.files.iter().all(|path| path.is_file() || path.is_dir());
        let read = rereadable.then(|| files::read(&typed.files, true).ok());
        return read.flatten().unwrap_or_default();
    }
    let mut snapshot = Snapshot::default();
    if let Ok(runtime) = tokio::runtime::Builder::new_current_thread().enable_all().build() {
        let _ = runtime.block_on(async {
            let environment = Environment { quiet: true, ..Environment::from_process() };
            let connection = Connection::open(&typed.connection, &environment).await?;
            ApiReader::new(connection, 0).read(wanted, &mut snapshot).await
        });
    }
    snapshot
}

#[cfg(test)]
mod tests {
    use super::*;

    fn complete_words(requester: Requester, words: &[&str]) -> String {
        let mut words: Vec<OsString> = words.iter().map(OsString::from).collect();
        let word = words.pop().unwrap();
        CompletionRequest { requester, preceding_words: words, word }.completions()
    }

    fn candidate_values(words: &[&str]) -> Vec<String> {
        let text = complete_words(Requester::Kubectl, words);
        assert!(text.ends_with(":4\n"), "{text}");
        text.lines()
            .take_while(|line| !line.starts_with(':'))
            .map(|line| line.split('\t').next().unwrap().to_owned())
            .collect()
    }

    const EXAMPLE: &str = "examples/high-availability.yaml";

    #[test]
    fn completes_commands_and_flags() {
        assert!(candidate_values(&[""]).contains(&"drain-preflight".to_owned()));
        assert_eq!(candidate_values(&["drain-pr"]), ["drain-preflight"]);
        assert!(
            candidate_values(&[""]).iter().all(|value| !value.starts_with('-')),
            "no flags before a dash"
        );
        assert!(candidate_values(&["drain-preflight", "--"]).contains(&"--context".to_owned()));
        assert_eq!(candidate_values(&["drain-preflight", "--one"]), ["--one-by-one"]);
        assert_eq!(candidate_values(&["completion", "b"]), ["bash"]);
    }

    #[test]
    fn completes_flag_values() {
        for words in [&["drain-preflight", "-o", ""][..], &["drain-preflight", "--output="]] {
            assert!(candidate_values(words).contains(&"json".to_owned()), "{words:?}");
        }
        assert_eq!(
            candidate_values(&["drain-preflight", "--output=j"]),
            ["json"],
            "without the flag"
        );
        assert_eq!(
            complete_words(Requester::Bash, &["drain-preflight", "--output=j"]),
            "--output=json"
        );
        assert_eq!(
            candidate_values(&["drain-preflight", "--accept", "webhook-de"]),
            ["webhook-deadlock"]
        );
        assert_eq!(candidate_values(&["audit", "--accept", "by"]), ["by-design"]);
        assert_eq!(candidate_values(&["explain", "pdb-blocks"]), ["pdb-blocks-drain"]);
        assert_eq!(
            candidate_values(&["drain-preflight", "-f", EXAMPLE, "--release", ""]),
            ["gpustack-operator"]
        );
        assert!(
            candidate_values(&["drain-preflight", "-f", EXAMPLE, "-n", "gp"])
                .contains(&"gpustack-system".to_owned())
        );
    }

    #[test]
    fn completes_nodes_from_files() {
        assert_eq!(
            candidate_values(&["drain-preflight", "-f", EXAMPLE, ""]),
            ["cp-1", "cp-2", "cp-3"]
        );
        assert_eq!(
            candidate_values(&["drain-preflight", "--force", "-f", EXAMPLE, "cp-1", ""]),
            ["cp-2", "cp-3"]
        );
        assert_eq!(
            candidate_values(&["drain-preflight", "-f", EXAMPLE, "node/cp-1", "node/"]),
            ["node/cp-2", "node/cp-3"]
        );
        for file in ["-", "/no/such/file", "/dev/stdin"] {
            assert_eq!(
                candidate_values(&["drain-preflight", "-f", file, ""]),
                Vec::<String>::new(),
                "{file}"
            );
        }
    }

    #[test]
    fn leaves_paths_to_the_shell() {
        for words in [&["drain-preflight", "-f", ""][..], &["drain-preflight", "--kubeconfig", "x"]]
        {
            assert_eq!(complete_words(Requester::Kubectl, words), ":0\n");
        }
        assert_eq!(
            complete_words(Requester::Bash, &["drain-preflight", "-f", "examples/high"]),
            EXAMPLE
        );
    }

    #[test]
    fn completes_contexts_from_the_kubeconfig() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let contexts = "contexts: [{name: prod}, {name: 'arn:aws:eks:a:1:cluster/b'}, {name: '$(touch x)'}, {name: \"a\\nb\"}]\n\
                        clusters: [{name: one}]\nusers: [{name: me}]\n";
        std::fs::write(file.path(), contexts).unwrap();
        let path = file.path().to_str().unwrap();
        let values_for =
            |flag| candidate_values(&["drain-preflight", "--kubeconfig", path, flag, ""]);
        assert_eq!(
            values_for("--context"),
            ["arn:aws:eks:a:1:cluster/b", "prod"],
            "and nothing that a shell would run"
        );
        assert_eq!(
            (values_for("--cluster"), values_for("--user")),
            (vec!["one".to_owned()], vec!["me".to_owned()])
        );
        let zsh = complete_words(
            Requester::Zsh,
            &["drain-preflight", "--kubeconfig", path, "--context", "a"],
        );
        assert_eq!(zsh, r"arn\:aws\:eks\:a\:1\:cluster/b");
    }

    fn parse_request(words: &[&str], variables: &[(&str, &str)]) -> Option<CompletionRequest> {
        CompletionRequest::from_process(words.iter().map(OsString::from).collect(), |name| {
            variables.iter().find(|(known, _)| *known == name).map(|(_, value)| (*value).to_owned())
        })
    }

    #[test]
    fn detects_the_requester() {
        assert!(parse_request(&["/bin/kubectl-gpustack_ha", "version"], &[]).is_none());
        for program in ["/bin/kubectl_complete-gpustack_ha", "kubectl_complete-gpustack_ha.exe"] {
            let request = parse_request(&[program, "drain-preflight", ""], &[]).unwrap();
            assert_eq!(
                (request.requester, request.preceding_words.len(), request.word),
                (Requester::Kubectl, 1, "".into())
            );
        }
        let request = parse_request(
            &["x", "--", "kubectl-gpustack_ha", "drain-preflight", "c", "after"],
            &[(SHELL_ENV_VAR, "bash"), ("_CLAP_COMPLETE_INDEX", "2")],
        )
        .unwrap();
        assert_eq!(
            (request.requester, request.preceding_words.len(), request.word),
            (Requester::Bash, 1, "c".into())
        );
        // zsh omits an empty last word.
        let request = parse_request(
            &["x", "--", "kubectl-gpustack_ha", "version"],
            &[(SHELL_ENV_VAR, "zsh"), ("_CLAP_COMPLETE_INDEX", "2")],
        )
        .unwrap();
        assert_eq!((request.preceding_words.len(), request.word), (1, "".into()));
    }
}
