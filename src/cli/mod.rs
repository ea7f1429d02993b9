//! The command-line entry point.
//!
//! `main` first lets `complete` handle shell completion requests. Otherwise `preferences` parses
//! the arguments, using the clap command that `help` lays out, and `Cli::run` dispatches to the
//! subcommand in `crate::commands`. `completion` is the subcommand that sets up shell completion.

pub(crate) mod complete;
pub(crate) mod completion;
pub mod help;
pub(crate) mod preferences;
mod usage_errors;

use std::process::ExitCode;

use clap::{Parser, Subcommand};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::progress::ProgressLine;
use crate::commands::common::failure::Failure;
use crate::commands::{
    ReadOnlySubcommand, drain, explain, failover_drill, mcp, snapshot, values, version,
};

/// `kubectl gpustack-ha`.
#[derive(Debug, Parser)]
#[command(
    name = "kubectl-gpustack_ha",
    bin_name = "kubectl gpustack-ha",
    version,
    about = "Predict what a drain, a rollout or a node failure takes down",
    max_term_width = 100
)]
pub struct Cli {
    /// The command.
    #[command(subcommand)]
    pub command: Command,
    /// Which cluster.
    #[command(flatten)]
    pub connection: ConnectionFlags,
}

/// The commands.
#[derive(Debug, Subcommand)]
#[allow(clippy::large_enum_variant, reason = "a process parses one command")]
pub enum Command {
    /// A question.
    #[command(flatten)]
    ReadOnly(ReadOnlySubcommand),
    /// Run kubectl drain after a preflight, and stop it on trouble
    Drain(drain::DrainArgs),
    /// Drain the leader's node, and time the failover
    FailoverDrill(failover_drill::DrillArgs),
    /// Check Helm values for GPUStack's operator, or write them
    Values(values::ValuesArgs),
    /// Explain a finding, and how to fix it
    Explain(explain::ExplainArgs),
    /// Save what the commands read in one file
    Snapshot(snapshot::SnapshotArgs),
    /// Serve read-only tools to an AI assistant (MCP)
    Mcp(mcp::McpArgs),
    /// Complete commands, flags and names in the shell
    Completion(completion::CompletionArgs),
    /// Print this tool's version and the cluster's
    Version(version::VersionArgs),
}

impl Cli {
    /// Runs the command and returns the exit code.
    ///
    /// # Errors
    /// Returns the command's failure. Nothing has been printed to stdout in that case.
    pub async fn run(&self) -> Result<u8, Failure> {
        ProgressLine::enable();
        let connection = &self.connection;
        let result = match &self.command {
            Command::ReadOnly(subcommand) => subcommand.run(connection).await,
            Command::Drain(args) => drain::run(args, connection).await,
            Command::FailoverDrill(args) => failover_drill::run(args, connection).await,
            Command::Values(args) => values::run(args, connection).await,
            Command::Explain(args) => explain::run(args),
            Command::Snapshot(args) => snapshot::run(args, connection).await,
            Command::Mcp(args) => mcp::run(args, connection).await,
            Command::Completion(args) => completion::run(args.what),
            Command::Version(args) => version::run(args, connection).await,
        };
        result.map_err(|failure| failure.with_connection_flags(&connection.to_shell_args()))
    }
}

/// Runs the program. This lives in the library so that each command's future is compiled only once.
pub fn main() -> ExitCode {
    if let Some(code) = complete::complete_if_requested() {
        return code;
    }
    let cli = preferences::parse_command_line();
    let runtime = match tokio::runtime::Builder::new_current_thread().enable_all().build() {
        Ok(runtime) => runtime,
        Err(error) => {
            crate::tell!("error: cannot start: {error}");
            return ExitCode::from(3);
        }
    };
    match runtime.block_on(cli.run()) {
        Ok(code) => ExitCode::from(code),
        Err(failure) => {
            crate::tell!("{}", failure.format_error());
            ExitCode::from(failure.exit_code)
        }
    }
}
