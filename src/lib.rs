//! Predicts what goes down if you drain a node, if you roll out a workload, or if a node fails.
//!
//! [`cluster`] reads objects into a snapshot, and [`inference`] fills in what running pods show
//! about the kinds that were not read. [`simulation`] runs the drain, rollout or node failure by
//! the upstream rules in [`kubernetes`]. [`checks`] turns the result into the findings of a
//! [`document`], using what [`gpustack`] and [`catalog`] know about other software. [`remediation`]
//! searches for changes that fix a drain, and [`maintenance`] steps through several nodes.
//! [`what_if`] turns the commands and manifests of `--with` into edits.
//! [`commands`] ties these together for [`cli`], and [`render`] prints the document.
//!
//! `docs/contributing/architecture.md` follows a drain through all of it.

// Both macros panic on a closed pipe. Use `tell!` for standard error, and
// `commands::common::output` for standard output.
#![deny(clippy::print_stdout, clippy::print_stderr)]
// Only what the tests and benchmarks use is public, so the docs are built with private items.
#![warn(unreachable_pub)]
#![allow(rustdoc::private_intra_doc_links)]

pub mod catalog;
pub mod checks;
pub mod cli;
#[allow(
    clippy::disallowed_methods,
    reason = "it follows Kubernetes, which reads the Ready condition"
)]
pub mod cluster;
pub mod commands;
pub mod document;
pub(crate) mod fixes;
pub mod gpustack;
#[allow(
    clippy::disallowed_methods,
    reason = "it follows Kubernetes, which reads the Ready condition"
)]
pub(crate) mod inference;
#[allow(
    clippy::disallowed_methods,
    reason = "it follows Kubernetes, which reads the Ready condition"
)]
pub mod kubernetes;
#[cfg(test)]
mod layers;
pub mod maintenance;
pub mod remediation;
pub mod render;
#[allow(
    clippy::disallowed_methods,
    reason = "it follows Kubernetes, which reads the Ready condition"
)]
pub mod simulation;
#[cfg(test)]
#[path = "../tests/support/switches.rs"]
mod switches;
pub mod text;
pub mod values;
pub mod what_if;

// `Cargo.toml` lists these only for their features. Cargo would report them as unused.
use {getrandom as _, hashbrown as _, num_integer as _, once_cell as _, regex_automata as _};

/// Most of what a large cluster takes is made of small values, and musl's own allocator is slow at
/// these. It is set here, so that the tests also get it in optimized form.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
