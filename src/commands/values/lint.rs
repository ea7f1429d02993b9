//! `values lint`: checks Helm values files for mistakes.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};

use crate::checks::{new_finding, object_ref, results};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    FailOn, InstallFlags, OutputFlags, SourceFlags, parse_accept, view_fail_on_parser,
};
use crate::commands::common::pipeline::exit;
use crate::commands::common::rbac;
use crate::commands::reading;
use crate::document::accepted::AcceptRule;
use crate::document::finding::{Certainty, Finding, Location, NotAssessed, Remedy};
use crate::document::findings::Findings;
use crate::document::kubectl::CommandBuilder;
use crate::document::values_lint::{LintCoverage, LintSummary, ValuesLint};
use crate::gpustack::install::Install;
use crate::gpustack::setting::{ValuesLocation, parse_chart_version};
use crate::values::chart::{ChartEvidence, ChartKind, ReleaseInfo};
use crate::values::fix::{check_writable, fix_all, safe_fixes};
use crate::values::lint::{Fault, NodeInfo, lint_all};
use crate::values::reader::Values;
use crate::values::releases::read_releases;
use crate::values::source::{ReadError, SourceFile};

use crate::commands::values::{cluster, files, fix, parse_node_count as count};

/// Arguments of `values lint`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 safe; 1 at-risk or unsafe (see --fail-on); 2 usage; 3 a file or \
        the cluster cannot be read, or helm would reject a file."
)]
pub struct LintArgs {
    /// Values files in the order of helm's -f, or - for standard input
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    pub files: Vec<PathBuf>,

    /// Assume this many nodes can run replicas
    #[arg(long = "nodes", id = "count", value_name = "N", value_parser = count, conflicts_with_all = ["cluster", "filename"])]
    pub nodes: Option<usize>,

    /// Count the nodes of the current or named cluster
    // Elsewhere this is kubectl's flag, which takes its value after a space too; here a file may
    // follow it.
    #[arg(long, value_name = "NAME", num_args = 0..=1, require_equals = true, default_missing_value = "")]
    pub cluster: Option<String>,

    /// Read the values for this chart: operator or gpustack
    ///
    /// It applies where the files name none. By default, the keys decide.
    #[arg(
        long,
        value_enum,
        value_name = "CHART",
        hide_possible_values = true,
        conflicts_with = "installed"
    )]
    pub chart: Option<ChartName>,

    /// Assume this version of the operator's chart
    ///
    /// It applies where the files name none. Keys of later versions are reported.
    #[arg(long, value_name = "VERSION")]
    pub chart_version: Option<String>,

    /// Check the values of the running release
    ///
    /// Files are added to them as an upgrade would add them.
    #[arg(long, conflicts_with = "filename")]
    pub installed: bool,

    /// Fix what has one correct fix, after asking
    #[arg(long, conflicts_with = "installed")]
    pub fix: bool,

    /// Write the changes of --fix without asking
    #[arg(long, requires = "fix")]
    pub yes: bool,

    /// Threshold: at-risk, unsafe or never
    #[arg(long, value_parser = view_fail_on_parser(), default_value = "at-risk", value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    #[arg(long, value_name = "CODE[=KEY]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// Where nodes are read from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// Which install.
    #[command(flatten)]
    pub install: InstallFlags,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// A value of `--chart`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum ChartName {
    /// The gpustack-operator chart.
    #[value(alias = "gpustack-operator")]
    Operator,
    /// GPUStack's own chart.
    #[value(alias = "gpustack-chart")]
    Gpustack,
}

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if no file is given, Helm would reject a file, or the cluster cannot be read.
pub(super) async fn run(args: &LintArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    if args.source.explain_rbac {
        let kubectl = CommandBuilder::new(connection.to_shell_args());
        return rbac::print_roles(
            "values-lint",
            &crate::commands::values::permissions(args.installed),
            connection.namespace.as_deref(),
            &kubectl,
        );
    }
    if args.files.is_empty() && !args.installed {
        return Err(no_file_error(args));
    }
    let mut sources = args
        .files
        .iter()
        .map(|file| files::read_source(file))
        .collect::<Result<Vec<_>, ReadError>>()?;
    let reads_cluster =
        args.installed || args.cluster.is_some() || !args.source.filename.is_empty();
    let (reader, snapshot) = match reads_cluster {
        true => cluster::read(&args.source, connection)
            .await
            .map(|(reader, snapshot)| (reader, Some(snapshot)))?,
        false => (None, None),
    };
    let release = args.install.release.as_deref();
    // Without `--installed`, files are linted independently of any installation.
    let install = match &snapshot {
        Some(snapshot) if args.installed => cluster::find_install(snapshot, release, connection)?,
        _ => None,
    };
    if let Some(reader) = &reader {
        if args.installed {
            // The files override the installed values, as they would in an upgrade.
            sources.insert(
                0,
                cluster::installed_values(reader, install.as_ref(), release, connection).await?,
            );
        }
        reading::print_request_stats(reader);
    }
    let nodes = available_nodes(args, snapshot.as_ref())?;
    let known = known_release(args, install.as_ref());
    if args.fix {
        return fix_files(args, sources, &known, nodes);
    }
    let releases = read_releases(sources, &known)?;
    let document =
        build_document(args, &releases, &known, nodes, snapshot.as_ref(), install.as_ref());
    crate::commands::common::output::print(&document, &args.output)?;
    crate::commands::common::output::warn_unmatched_accepts(&args.accept, &document);
    Ok(exit(document.findings.verdict(), Some(args.fail_on)))
}

/// Returns what the flags and the installation say about the release, before any file is read.
fn known_release(args: &LintArgs, install: Option<&Install<'_>>) -> ReleaseInfo {
    let installed = install.and_then(Install::values_location).unwrap_or_default();
    let version = args.chart_version.as_deref().map_or(installed.version, parse_chart_version);
    ReleaseInfo {
        chart: match install {
            None => match args.chart {
                None => ChartKind::Unknown,
                Some(ChartName::Operator) => ChartKind::Operator,
                Some(ChartName::Gpustack) => ChartKind::Gpustack,
            },
            Some(install) if install.is_subchart => ChartKind::Gpustack,
            Some(_) => ChartKind::Operator,
        },
        name: install.map(|install| install.release.to_owned()).or(args.install.release.clone()),
        location: ValuesLocation { version, ..ValuesLocation::default() },
        ..ReleaseInfo::default()
    }
}

/// Offers the fixes, and returns the exit code for the files as they are afterwards.
fn fix_files(
    args: &LintArgs,
    sources: Vec<SourceFile>,
    known: &ReleaseInfo,
    nodes: NodeInfo<'_>,
) -> Result<u8, Failure> {
    if !reads_only_files(args) {
        let hint = "save it to a file first".to_owned();
        return Err(Failure::usage("--fix can only change regular files", Some(hint)));
    }
    let new = fix_all(sources.clone(), known, nodes)?;
    let done = fix::offer_fixes(&args.files, &sources, &new, args.yes)?;
    let is_unchanged = sources.iter().zip(&new.sources).all(|(old, new)| old.text == new.text);
    let had_no_fix = is_unchanged && new.withheld.is_empty();
    let new = new.sources;
    let releases = read_releases(if done { new } else { sources }, known)?;
    let findings = faults_to_findings(args, &releases, lint_all(&releases, nodes));
    if had_no_fix {
        match findings.first() {
            Some(first) => crate::tell!(
                "note: nothing was changed, because no finding has one right fix. The first is: {}",
                crate::text::escape(&first.message, false)
            ),
            None => crate::tell!("note: nothing needs a fix"),
        }
    }
    Ok(exit(findings.verdict(), Some(args.fail_on)))
}

/// Returns whether every input is a regular file, as opposed to a pipe or the running release.
fn reads_only_files(args: &LintArgs) -> bool {
    !args.installed && args.files.iter().all(|file| Path::is_file(file))
}

fn no_file_error(args: &LintArgs) -> Failure {
    let hint = if args.source.filename.is_empty() {
        "name the values files, - for standard input, or --installed for those of the running \
            release"
    } else {
        "values files go without -f, which is for the objects of a cluster: values lint FILE"
    };
    Failure::usage("no values file given", Some(hint.to_owned()))
}

/// Returns the nodes to check replica counts against, from `--nodes` or the snapshot.
fn available_nodes<'a>(
    args: &LintArgs,
    snapshot: Option<&'a Snapshot>,
) -> Result<NodeInfo<'a>, Failure> {
    let Some(snapshot) = snapshot else {
        return Ok(args.nodes.map_or(NodeInfo::Unknown, NodeInfo::Count));
    };
    match snapshot.nodes.all() {
        Ok(_) => Ok(args.nodes.map_or(NodeInfo::Snapshot(snapshot), NodeInfo::Count)),
        // The user asked only for the installed values, so unreadable nodes are not an error.
        Err(_) if args.installed && args.cluster.is_none() => {
            Ok(args.nodes.map_or(NodeInfo::Unknown, NodeInfo::Count))
        }
        Err(missing) => Err(Failure::unreadable(
            format!("cannot count the nodes: {missing}"),
            Some("say how many take replicas with --nodes N".to_owned()),
        )),
    }
}

/// Converts faults to findings, most severe first.
fn faults_to_findings(args: &LintArgs, releases: &[Values], faults: Vec<Fault>) -> Findings {
    let sources = shared_sources(releases);
    Findings::new(faults.into_iter().map(|fault| fault_to_finding(sources, fault)), &args.accept)
}

/// Returns the source files, which all releases share.
fn shared_sources(releases: &[Values]) -> &[SourceFile] {
    releases.first().map(|values| &*values.sources).unwrap_or_default()
}

fn build_document(
    args: &LintArgs,
    releases: &[Values],
    known: &ReleaseInfo,
    nodes: NodeInfo<'_>,
    snapshot: Option<&Snapshot>,
    install: Option<&Install<'_>>,
) -> ValuesLint {
    let faults = lint_all(releases, nodes);
    let sources = shared_sources(releases);
    let fixes = safe_fixes(sources, known, nodes, &faults);
    let can_fix = reads_only_files(args) && check_writable(sources, &fixes).is_ok();
    let fixable = if can_fix { fixes.len() } else { 0 };
    let findings = faults_to_findings(args, releases, faults);
    let mut not_assessed = Vec::new();
    let more: BTreeSet<&String> =
        releases.iter().flat_map(|values| &values.release.other_sources).collect();
    not_assessed.extend(more.into_iter().map(|more| {
        NotAssessed {
            what: format!("values from {more}"),
            why: "the release names them, and they were not given: name the file before this one"
                .to_owned(),
            affects_verdict: false,
            missing_right: None,
            absent_kind: None,
        }
    }));
    let parent = releases.iter().find(|values| !values.release.parent_values.entries.is_empty());
    not_assessed.extend(parent.map(|values| unchecked_keys(&values.release)));
    if matches!(nodes, NodeInfo::Unknown) {
        not_assessed.push(NotAssessed {
            what: "replicas against nodes".to_owned(),
            why: "how many nodes take them is not known: --nodes N says so, and --cluster counts \
                them"
                .to_owned(),
            affects_verdict: false,
            missing_right: None,
            absent_kind: None,
        });
    }
    let empty = Snapshot::default();
    let header = results::build_header("ValuesLint", snapshot.unwrap_or(&empty), install);
    let document = ValuesLint {
        header,
        files: sources.iter().map(|source| source.name.clone()).collect(),
        headline: LintSummary::default(),

        findings,
        not_assessed,
        fixable,
    };
    let is_empty = releases.iter().all(|values| values.root.entries.is_empty());
    document.summarize(match parent.map(|values| values.release.chart) {
        Some(ChartKind::Gpustack) => LintCoverage::PartOfGpustack,
        Some(_) => LintCoverage::PartOfUmbrella,
        None if is_empty => LintCoverage::Nothing,
        None => LintCoverage::Everything,
    })
}

/// Builds the note that the parent chart's own keys are not checked, with the reason.
fn unchecked_keys(release: &ReleaseInfo) -> NotAssessed {
    let why = match release.evidence {
        ChartEvidence::Suggests(key) => format!(
            "the file does not name its chart, and `{key}` is a key of GPUStack's own. If it is \
                for the operator's chart, add --chart operator"
        ),
        _ => "only the keys of the operator's chart are known".to_owned(),
    };
    NotAssessed {
        what: "keys outside of gpustack-operator".to_owned(),
        why,
        affects_verdict: false,
        missing_right: None,
        absent_kind: None,
    }
}

/// Converts a lint fault to a finding with a source location.
fn fault_to_finding(sources: &[SourceFile], fault: Fault) -> Finding {
    let source = &sources[fault.span.file];
    let excerpt = source.excerpt(fault.span.start, fault.span.end);
    let object = object_ref("Values", "", &fault.path);
    Finding {
        evidence: Some(fault.renders)
            .filter(|renders| !renders.is_empty())
            .map(|renders| format!("renders {renders}"))
            .into_iter()
            .collect(),
        consequence: fault.consequence,
        remedy: Remedy::new(fault.advice)
            .with_values(fault.setting.iter().chain(&fault.more_settings)),
        location: Some(Location {
            file: source.name.clone(),
            line: excerpt.line,
            column: excerpt.column(),
            excerpt,
        }),
        values_key: Some(fault.path),
        ..new_finding(fault.code, fault.severity, Certainty::Certain, object, fault.message)
    }
}
