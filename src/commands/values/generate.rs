//! `values generate`: writes highly available Helm values for a cluster.

use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;

use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{InstallFlags, SourceFlags};
use crate::commands::common::{output, rbac};
use crate::commands::reading::{self, all_kinds};
use crate::document::kubectl::CommandBuilder;
use crate::document::upgrade::{ApplyMode, Route, UpgradeReport};
use crate::gpustack::install::{Install, InstallMode};
use crate::gpustack::serving;
use crate::inference;
use crate::remediation::lasting::upgrade;
use crate::render::style::Style;
use crate::render::upgrade::Invocation;
use crate::render::{self, terminal};
use crate::text::shell::shell_quote;
use crate::values::generate::{TargetCluster, generate, report};
use crate::what_if::ValuesUpgrade;

use crate::commands::values::{cluster, files, parse_node_count as count};

/// Arguments of `values generate`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 written; 2 usage, or FILE exists; 3 the cluster cannot be read, \
        or its installation takes no values."
)]
pub struct GenerateArgs {
    /// Assume this many nodes, and read no cluster
    #[arg(long = "nodes", id = "count", value_name = "N", value_parser = count, conflicts_with = "filename")]
    pub nodes: Option<usize>,

    /// Write to this file instead of standard output
    #[arg(short = 'O', long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    pub output_file: Option<PathBuf>,

    /// Write over FILE if it exists
    #[arg(long, requires = "output_file")]
    pub force: bool,

    /// Where the nodes and the install are read from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// Which install.
    #[command(flatten)]
    pub install: InstallFlags,
}

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if the nodes cannot be counted, the installation is not configured through values, or the
/// output file exists or cannot be written.
pub(super) async fn run(args: &GenerateArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    let kubectl = CommandBuilder::new(connection.to_shell_args());
    if args.source.explain_rbac {
        let namespace = connection.namespace.as_deref();
        return rbac::print_roles(
            "values-generate",
            &all_kinds::permissions(),
            namespace,
            &kubectl,
        );
    }
    let (target, report) = match args.nodes {
        Some(nodes) => {
            let target = TargetCluster::with_nodes(nodes);
            let report = report::describe(&target);
            (target, report)
        }
        None => read_target_cluster(args, connection, kubectl).await?,
    };
    let text = generate(&target);
    match &args.output_file {
        None => output::check_write(io::stdout().lock().write_all(text.as_bytes()))?,
        Some(path) if args.force && path.exists() => {
            files::replace_atomically(path, text.as_bytes())?
        }
        Some(path) => files::create(path, text.as_bytes())?,
    }
    print_report(&report, args, connection);
    Ok(0)
}

async fn read_target_cluster(
    args: &GenerateArgs,
    connection: &ConnectionFlags,
    kubectl: CommandBuilder,
) -> Result<(TargetCluster, UpgradeReport), Failure> {
    let snapshot = if args.source.filename.is_empty() {
        all_kinds::read(connection).await?
    } else {
        reading::from_files(&args.source)?
    };
    let install = cluster::find_install(&snapshot, args.install.release.as_deref(), connection)?;
    if let Some(why) = install.as_ref().and_then(why_values_do_not_apply) {
        return Err(Failure::unreadable(
            "no values file would reach this installation",
            Some(why.to_owned()),
        ));
    }
    let mut target =
        TargetCluster::from_snapshot(&snapshot, install.as_ref()).map_err(|missing| {
            let hint = "say how many take replicas with --nodes N".to_owned();
            Failure::unreadable(format!("cannot count the nodes: {missing}"), Some(hint))
        })?;
    if target.is_empty() {
        let hint = "it has only the server, which supports one replica".to_owned();
        return Err(Failure::unreadable("no values make this release more available", Some(hint)));
    }
    if !target.has_ready_node() {
        let hint = "a node has to be Ready, and to have no taint but the control plane's; \
            --nodes N assumes some"
            .to_owned();
        return Err(Failure::unreadable("no node of this cluster takes replicas", Some(hint)));
    }

    let mut report = report::describe(&target);
    if let Some(install) = &install {
        report.release = Some(install.release_ref());
        if install.is_subchart {
            report.server = serving::server_name(&snapshot, install.namespace);
        }
        let options = ViewOptions { kubectl, ..ViewOptions::default() };
        // The values rest on what was read. Only the simulation needs the missing kinds.
        let mut inferred = snapshot.clone();
        inference::infer_unread_kinds(&mut inferred);
        inference::assume_unlisted_kinds(&mut inferred);
        inference::assume_unread_add_ons(&mut inferred);
        upgrade::complete_report(&mut report, &inferred, install, &options);
        target.patches.clone_from(&report.patches);
    }
    Ok((target, report))
}

/// Prints the report to standard error, because standard output may have the values.
fn print_report(report: &UpgradeReport, args: &GenerateArgs, connection: &ConnectionFlags) {
    let file = args.output_file.as_ref().map(|path| path.to_string_lossy());
    let helm_command = match (&report.route, &report.release) {
        (Route::Helm { version, mode }, Some(release)) => Some(ValuesUpgrade::print_new(
            release,
            version.as_deref(),
            *mode,
            file.as_deref().unwrap_or("ha.yaml"),
            connection,
        )),
        _ => None,
    };
    let mut verify = vec!["kubectl gpustack-ha verify".to_owned()];
    verify.extend(connection.to_shell_args());
    verify
        .extend(args.install.release.iter().map(|name| format!("--release {}", shell_quote(name))));
    verify.extend(connection.namespace.iter().map(|name| format!("-n {}", shell_quote(name))));

    let rollback_commands = match (&report.route, &report.release) {
        (Route::Helm { mode, .. }, Some(release)) if !report.is_applied => {
            let mode = match mode {
                ApplyMode::ClientSide => ApplyMode::ClientSide,
                _ if report.patches.is_empty() => ApplyMode::Default,
                // A patch before the upgrade has taken its field from Helm.
                _ => ApplyMode::ForceConflicts,
            };
            Some(ValuesUpgrade::print_rollback(release, mode, connection))
        }
        _ => None,
    };
    let invocation = Invocation {
        file: file.as_deref(),
        helm_command,
        rollback_commands,
        verify_command: verify.join(" "),
    };
    let page = render::upgrade::page(report, &invocation);
    // The values are written, so a closed standard error is no failure.
    let _ = terminal::write(&page, &Style::detect_for_stderr(), &mut io::stderr().lock());
}

/// Returns the reason why Helm values cannot configure the installation, if any.
fn why_values_do_not_apply(install: &Install<'_>) -> Option<&'static str> {
    match install.mode {
        InstallMode::Chart | InstallMode::ServerOnly => None,
        InstallMode::Outside => Some(
            "its worker runs outside the cluster and is called by one address: run one replica of \
                it",
        ),
        InstallMode::Image => {
            Some("GPUStack itself renders the worker, and the worker installs the rest")
        }
    }
}
