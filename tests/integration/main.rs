//! The integration tests that need only Rust. They share one binary, so the library is linked once.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[allow(dead_code, reason = "other test targets use the rest")]
#[path = "../support"]
mod support {
    pub mod api_server;
    pub mod documents;
    pub mod sample;
    pub mod schema;

    pub mod style;
    pub mod switches;
}

// `support::documents` imports this from the crate root.
use gpustack_ha::document;

mod cli;
mod command_lines;
mod edits;
mod examples;
mod files;
mod habits;
mod layout;
mod mcp;
mod monitoring;
mod packaging;
mod properties;
mod readme;
mod reference;
mod schema;
mod secrets;
mod selection;
mod snapshot;
#[path = "../support/state_files.rs"]
mod state_files;
mod switches;
mod tables;
mod values;
mod values_files;
mod verdicts;
mod wording;
#[cfg(unix)]
mod workflow;
