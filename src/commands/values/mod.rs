//! `values`: checks and generates Helm values for GPUStack's operator.
//!
//! `lint` and `generate` are the subcommands, and `fix` implements `lint --fix`. `cluster` and
//! `files` do their I/O. The rules themselves are in `crate::values`.

mod cluster;
pub(super) mod files;
mod fix;
mod generate;
mod lint;

use clap::{Args, Subcommand};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::values::source::ReadError;

use crate::commands::common::failure::Failure;
use crate::commands::common::rbac::Permissions;

/// Arguments of `values`.
#[derive(Args, Clone, Debug)]
pub struct ValuesArgs {
    /// What to do with them.
    #[command(subcommand)]
    pub command: ValuesCommand,
}

/// What can be done with values.
#[derive(Clone, Debug, Subcommand)]
pub enum ValuesCommand {
    /// Find mistakes in values files, by line and column
    Lint(Box<lint::LintArgs>),
    /// Write highly available values for this cluster
    Generate(Box<generate::GenerateArgs>),
}

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails on invalid arguments, or an unreadable file or cluster.
pub(crate) async fn run(args: &ValuesArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    match &args.command {
        ValuesCommand::Lint(args) => lint::run(args, connection).await,
        ValuesCommand::Generate(args) => generate::run(args, connection).await,
    }
}

impl From<ReadError> for Failure {
    fn from(error: ReadError) -> Self {
        Self::unreadable(error.to_string(), error.hint)
    }
}

/// Returns the RBAC permissions of `values lint`. `installed` adds the release's Secret.
fn permissions(installed: bool) -> Permissions {
    Permissions {
        kinds: cluster::KINDS.into(),
        cluster_wide: &[],
        secrets: installed,
        config_maps: &[],
        dry_runs: &[],
    }
}

/// Parses a node count, which must be at least 1.
fn parse_node_count(text: &str) -> Result<usize, String> {
    text.parse()
        .ok()
        .filter(|count| *count > 0)
        .ok_or_else(|| "a number of nodes, 1 or more".to_owned())
}
