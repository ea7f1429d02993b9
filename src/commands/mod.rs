//! The subcommands. Each has a module with its arguments, the objects it reads and the check it
//! runs.
//!
//! `common` holds shared flags and the pipeline below, which read-only commands follow. `reading`
//! loads snapshots. `execution` supports the commands that modify the cluster.
//!
//! ```text
//! arguments ─► reading ─► snapshot ─► installation ─► checks ─► document ─► output ─► exit code
//! ```
//! To add a read-only command, implement [`pipeline::ReadOnlyCommand`] in a new module and list it
//! in the `read_only_subcommands!` call below.
//!
//! # Add a command
//!
//! 1. A read-only command is one file in this folder with its arguments, which implements
//!    `ReadOnlyCommand`, and a line of the table in this file. Reading, `-f`, `-o`, `-w`,
//!    `--accept`, exit codes, the help and `--explain-rbac` come from there. A small one has its
//!    document in the same file; a larger one has its checks in `src/checks/`, its document in
//!    `src/document/` and its output in `src/render/`. A view of the current state implements
//!    `ViewContent` (`src/render/view.rs`).
//! 2. A command that writes or starts processes is a file in this folder and a line of `Command` in
//!    `src/cli/mod.rs`. It changes a cluster only through `RestoreGuard` (`execution/restore.rs`),
//!    which undoes the change. It prints with `tell!` and `log_progress`, because `eprintln!`
//!    panics on a closed pipe.
//! 3. An argument named `nodes`, `namespace`, `context`, `release` or `accept` is completed by
//!    itself; another source of names is a line in `src/cli/complete.rs`.
//! 4. Derive `JsonSchema` on the result types as the others in `src/document/` do, and add the
//!    document to `all_schemas()` in `src/render/schema.rs`. `BLESS=1 cargo test --lib schema` then
//!    writes `docs/schema/`, with the doc comments as descriptions. Add the command to `COMMANDS`
//!    in `tests/offline/runner.rs`.
//! 5. `BLESS=1 cargo test --test integration reference::` writes the reference and the man pages in
//!    `docs/`.

pub(crate) mod audit;
pub mod common;
pub(crate) mod control_plane;
pub(crate) mod drain;
pub(crate) mod drain_plan;
pub(crate) mod drain_preflight;
pub(crate) mod execution;
pub(crate) mod explain;
pub(crate) mod failover_drill;
pub(crate) mod gpu;
pub(crate) mod leases;
pub(crate) mod mcp;
pub(crate) mod node_failure;
pub(crate) mod pdb;
pub(crate) mod placement;
pub(crate) mod reading;
pub(crate) mod rollout_preflight;
pub(crate) mod snapshot;
pub(crate) mod stuck;
pub(crate) mod values;
pub(crate) mod verify;
pub mod version;

use clap::Subcommand;
use common::failure::Failure;
use common::pipeline;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::render::page::Page;

macro_rules! read_only_subcommands {
    ($($(#[$about:meta])* $name:ident($arguments:ty),)*) => {
        /// The questions, as commands.
        #[derive(Debug, Subcommand)]
        pub enum ReadOnlySubcommand { $($(#[$about])* $name($arguments),)* }

        impl ReadOnlySubcommand {
            /// Runs the command and returns the exit code.
            ///
            /// # Errors
            /// Fails on invalid arguments, or an unreadable cluster or file.
            pub async fn run(&self, connection: &ConnectionFlags) -> Result<u8, Failure> {
                match self { $(Self::$name(command) => pipeline::run(command, connection).await,)* }
            }

            /// Runs the command and returns its human-readable page.
            ///
            /// # Errors
            /// Same as [`Self::run`].
            pub(crate) async fn run_to_page(&self, connection: &ConnectionFlags) -> Result<Page, Failure> {
                match self { $(Self::$name(command) => pipeline::run_to_page(command, connection).await,)* }
            }
        }
    };
}

read_only_subcommands! {
    /// Check every drain, rollout and failure, and rank the fixes
    Audit(audit::AuditArgs),
    /// Predict what kubectl drain does to these nodes
    DrainPreflight(drain_preflight::DrainPreflightArgs),
    /// Plan the order in which to drain nodes
    DrainPlan(drain_plan::DrainPlanArgs),
    /// Predict whether a rollout finishes, and what goes down
    RolloutPreflight(rollout_preflight::RolloutPreflightArgs),
    /// Show which drains hang now, why, and how to fix them
    Stuck(stuck::StuckArgs),
    /// Predict what goes down if nodes fail, and for how long
    NodeFailure(node_failure::NodeFailureArgs),
    /// Check whether GPUStack survives the loss of any one node
    Verify(verify::VerifyArgs),
    /// Show where replicas run, and what fails with a node
    Placement(placement::PlacementArgs),
    /// Show what each PDB protects, and what it allows
    Pdb(pdb::PdbArgs),
    /// Show who holds each lease, and who could take over
    #[command(alias = "lease")]
    Leases(leases::LeasesArgs),
    /// Show whether etcd and the API survive the reboot of a node
    ControlPlane(control_plane::ControlPlaneArgs),
    /// Show which pods use accelerators, and where they fit
    Gpu(gpu::GpuArgs),
}
