//! `values generate`: writes highly available Helm values for a cluster.

use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{InstallFlags, SourceFlags};
use crate::commands::common::rbac;
use crate::commands::reading;
use crate::document::kubectl::CommandBuilder;
use crate::gpustack::install::{Install, InstallMode};
use crate::values::generate::{TargetCluster, generate};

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
    if args.source.explain_rbac {
        let kubectl = CommandBuilder::new(connection.to_shell_args());
        return rbac::print_roles(
            "values-generate",
            &crate::commands::values::permissions(false),
            connection.namespace.as_deref(),
            &kubectl,
        );
    }
    let target = match args.nodes {
        Some(nodes) => TargetCluster::with_nodes(nodes),
        None => read_target_cluster(args, connection).await?,
    };
    let text = generate(&target);
    match &args.output_file {
        None => crate::commands::common::output::check_write(
            io::stdout().lock().write_all(text.as_bytes()),
        )?,
        Some(path) if args.force && path.exists() => {
            files::replace_atomically(path, text.as_bytes())?
        }
        Some(path) => files::create(path, text.as_bytes())?,
    }
    Ok(0)
}

async fn read_target_cluster(
    args: &GenerateArgs,
    connection: &ConnectionFlags,
) -> Result<TargetCluster, Failure> {
    let (reader, snapshot) = cluster::read(&args.source, connection).await?;
    if let Some(reader) = &reader {
        reading::print_request_stats(reader);
    }
    let install = cluster::find_install(&snapshot, args.install.release.as_deref(), connection)?;
    if let Some(why) = install.as_ref().and_then(why_values_do_not_apply) {
        return Err(Failure::unreadable(
            "no values file would reach this installation",
            Some(why.to_owned()),
        ));
    }
    let target = TargetCluster::from_snapshot(&snapshot, install.as_ref()).map_err(|missing| {
        let hint = "say how many take replicas with --nodes N".to_owned();
        Failure::unreadable(format!("cannot count the nodes: {missing}"), Some(hint))
    })?;
    if target.nodes == 0 {
        let hint = "a node has to be Ready, and to have no taint but the control plane's; \
            --nodes N assumes some"
            .to_owned();
        return Err(Failure::unreadable("no node of this cluster takes replicas", Some(hint)));
    }
    Ok(target)
}

/// Returns the reason why Helm values cannot configure the installation, if any.
fn why_values_do_not_apply(install: &Install<'_>) -> Option<&'static str> {
    match install.mode {
        InstallMode::Chart => None,
        InstallMode::Outside => Some(
            "its worker runs outside the cluster and is called by one address: run one replica of \
                it",
        ),
        InstallMode::Image => {
            Some("GPUStack itself renders the worker, and the worker installs the rest")
        }
    }
}
