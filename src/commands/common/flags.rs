//! Flags shared by several commands.

use std::path::PathBuf;
use std::time::Duration;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};

use crate::checks::results::AdviceLevel;
use crate::document::accepted::BY_DESIGN;
use crate::document::accepted::{AcceptRule, Target};
use crate::document::codes::Code;

use crate::commands::common::drain_flags::parse_duration;
use crate::commands::common::pipeline::CommonFlags;

/// Where the objects come from, besides a live cluster.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Source")]
pub struct SourceFlags {
    /// Read a file, a directory or - instead of a cluster
    #[arg(short, long = "filename", value_name = "FILE", value_hint = clap::ValueHint::AnyPath)]
    pub filename: Vec<PathBuf>,

    /// Treat the files as the whole cluster
    #[arg(long, requires = "filename")]
    pub complete: bool,

    /// Print the RBAC roles that this command needs, and exit
    #[arg(long)]
    pub explain_rbac: bool,
}

/// What is assumed of the cluster.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Source")]
pub struct WithFlags {
    /// Assume a manifest or a command is applied
    ///
    /// Takes a file, a directory, - for standard input, a kubectl command or `helm upgrade …`. You can repeat it.
    #[arg(long, value_name = "FILE|COMMAND", value_hint = clap::ValueHint::AnyPath)]
    pub with: Vec<String>,
}

/// Whether the API server is asked about `--with`.
#[derive(Args, Clone, Copy, Debug, Default)]
#[command(next_help_heading = "Source")]
pub struct DryRunFlag {
    /// Dry-run --with and new pods: server or none
    ///
    /// Dry runs store nothing, but call admission webhooks. The default is server for
    /// rollout-preflight and for a Helm command, and none otherwise.
    /// Unless you give none, placement, verify and audit send GPUStack's webhooks a dry run of a pod.
    #[arg(
        long,
        value_enum,
        require_equals = true,
        hide_possible_values = true,
        value_name = "HOW"
    )]
    pub dry_run: Option<DryRunMode>,
}

/// The values of `--dry-run`.
#[derive(ValueEnum, Clone, Copy, Debug, PartialEq, Eq)]
pub enum DryRunMode {
    /// Ask the API server
    Server,
    /// Imitate it
    None,
}

/// Which install is meant.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Source")]
pub struct InstallFlags {
    /// Helm release of the installation, where there are several
    #[arg(long, value_name = "NAME")]
    pub release: Option<String>,
}

/// How the answer is printed.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Output")]
pub struct OutputFlags {
    /// Print as wide, json, yaml, markdown, html, …
    #[arg(short, long, value_enum, default_value_t = Format::Table, value_name = "FORMAT")]
    pub output: Format,

    /// Leave the headers of tables out
    #[arg(long)]
    pub no_headers: bool,

    /// When to use color
    #[arg(long, value_enum, default_value_t = Color::Auto, value_name = "WHEN")]
    pub color: Color,

    /// Print ASCII only
    #[arg(long)]
    pub ascii: bool,
}

/// A format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Format {
    /// For people.
    Table,
    /// For people, with every pod, node and fact.
    Wide,
    /// For programs.
    Json,
    /// For programs and people.
    Yaml,
    /// Names alone, as kind/name, for xargs.
    Name,
    /// For a ticket.
    Markdown,
    /// One file for a browser or a printer, with every pod, node and fact.
    Html,
    /// Annotations of a GitHub workflow.
    Github,
    /// A script that runs the recommended commands.
    Sh,
    /// Metrics of drain-preflight --each, verify and stuck.
    Prometheus,
}

impl Format {
    pub(super) fn advice_level(self) -> AdviceLevel {
        match self {
            Self::Name | Self::Prometheus => AdviceLevel::None,
            Self::Table | Self::Wide | Self::Markdown | Self::Html | Self::Github | Self::Sh => {
                AdviceLevel::Page
            }
            Self::Json | Self::Yaml => AdviceLevel::Document,
        }
    }
}

/// When to colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Color {
    /// On a terminal that wants it.
    Auto,
    /// In any case.
    Always,
    /// Never.
    Never,
}

/// From which verdict on the exit code is 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum FailOn {
    /// `at-risk` and `unsafe`.
    AtRisk,
    /// `unsafe` alone.
    Unsafe,
    /// A drain that hangs, fails or is refused, certainly or possibly.
    Blocked,
    /// Whatever is new since the answer that --since names.
    New,
    /// None: it exits 0 whenever it could answer.
    Never,
}

/// Returns the `--fail-on` parser for commands that predict no drain and have no `--since`.
pub(crate) fn view_fail_on_parser() -> impl TypedValueParser<Value = FailOn> {
    fail_on_except(&[FailOn::New, FailOn::Blocked])
}

/// Returns the `--fail-on` parser for commands that predict a drain and have no `--since`.
pub(crate) fn drain_fail_on_parser() -> impl TypedValueParser<Value = FailOn> {
    fail_on_except(&[FailOn::New])
}

/// Returns a `--fail-on` parser that rejects the given values.
pub(crate) fn fail_on_except(rejected: &'static [FailOn]) -> impl TypedValueParser<Value = FailOn> {
    let values = FailOn::value_variants().iter().filter(|value| !rejected.contains(value));
    PossibleValuesParser::new(values.filter_map(FailOn::to_possible_value))
        .map(|word| FailOn::from_str(&word, false).unwrap_or(FailOn::AtRisk))
}

/// The flag that tolerates short outages.
#[derive(Args, Clone, Copy, Debug, Default)]
pub struct DowntimeFlags {
    /// Tolerate outages up to this long, such as 1m
    ///
    /// A workload's outage that ends by itself within this time is only an info. Lost data, a lost
    /// quorum and an outage of unknown duration still count.
    #[arg(long, value_parser = parse_duration, value_name = "DURATION", help_heading = "Verdict")]
    pub max_downtime: Option<Duration>,
}

impl DowntimeFlags {
    /// Returns the argument that repeats this flag.
    pub(crate) fn to_arg(self) -> Option<String> {
        self.max_downtime.map(|limit| format!("--max-downtime={}s", limit.as_secs()))
    }
}

/// Flags for scheduled checks.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Compare")]
pub struct RoutineFlags {
    /// Show what is new and what is resolved since FILE
    ///
    /// FILE is what the same command printed with -o json, or a snapshot.
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    pub since: Option<PathBuf>,

    /// Also write the metrics of -o prometheus to a file for node-exporter, or put them to the
    /// http:// address of a Pushgateway
    #[arg(long, value_name = "FILE|URL", value_hint = clap::ValueHint::AnyPath)]
    pub metrics_to: Option<String>,
}

/// Flags shared by the status commands.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 answered (with --fail-on: nothing that bad found); 1 --fail-on \
        was met; 2 usage; 3 unknown, no installation, or the cluster or a file cannot be read."
)]
pub struct ViewFlags {
    /// Watch for changes until you press Ctrl-C
    #[arg(short, long)]
    pub watch: bool,

    /// Threshold: at-risk, unsafe or never
    #[arg(long, value_parser = view_fail_on_parser(), value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: Option<FailOn>,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// The changes that `--with` assumes.
    #[command(flatten)]
    pub with: WithFlags,

    /// Whether the API server is asked about the changes.
    #[command(flatten)]
    pub dry_run: DryRunFlag,

    /// Which install.
    #[command(flatten)]
    pub install: InstallFlags,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

impl ViewFlags {
    /// Returns the flags that the read-only pipeline needs.
    pub fn common_flags(&self) -> CommonFlags<'_> {
        CommonFlags {
            source: &self.source,
            with: &self.with.with,
            dry_run: self.dry_run.dry_run,
            release: self.install.release.as_deref(),
            output: &self.output,
            accept: &self.accept,
            fail_on: self.fail_on,
            watch: self.watch,
            since: None,
            metrics_to: None,
        }
    }
}

/// Parses an `--accept` value of the form `CODE[=NAME]`.
///
/// # Errors
/// Fails if the code is unknown or cannot be accepted, or if the name is empty.
pub(crate) fn parse_accept(text: &str) -> Result<AcceptRule, String> {
    if text == BY_DESIGN {
        return Ok(AcceptRule::ByDesign);
    }
    let (code, name) = match text.split_once('=') {
        Some((code, name)) => (code, Some(name.to_owned())),
        None => (text, None),
    };
    let code = self::parse_code(code)?;
    if code == Code::NotAssessed {
        return Err("what is not known cannot be accepted: read it, or judge it by hand".to_owned());
    }
    if name.as_ref().is_some_and(String::is_empty) {
        return Err("a name is missing after `=`".to_owned());
    }
    Ok(AcceptRule::Code { code, target: name.map_or(Target::All, Target::Name) })
}

/// Parses a finding code.
///
/// # Errors
/// Fails if the code is unknown. The message suggests similar codes.
pub(crate) fn parse_code(text: &str) -> Result<Code, String> {
    text.parse().map_err(|()| {
        let similar: Vec<&str> = Code::similar_codes(text).into_iter().map(Code::as_str).collect();
        match similar.as_slice() {
            [] => format!(
                "there is no finding code `{text}`; `kubectl gpustack-ha explain` lists all"
            ),
            [one] => format!("there is no finding code `{text}`; did you mean {one}?"),
            [others @ .., last] => format!(
                "there is no finding code `{text}`; did you mean {} or {last}?",
                others.join(", ")
            ),
        }
    })
}
