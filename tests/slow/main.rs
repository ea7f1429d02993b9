//! Tests that wait for timeouts, measure CPU time, or need programs other than Rust. Plain
//! `cargo test` skips them; run them with `cargo test --test slow`.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[allow(dead_code, reason = "other test targets use the rest")]
#[path = "../support"]
mod support {
    pub mod api_server;
}

#[path = "../../benches/busy/cluster.rs"]
mod cluster;

#[cfg(target_os = "linux")]
mod browser;
mod busy;
mod faults;
#[cfg(target_os = "linux")]
mod kubectl;
#[cfg(target_os = "linux")]
mod progress;
