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

#[allow(dead_code, reason = "the offline tests use the rest")]
#[path = "../offline/laws.rs"]
mod laws;
#[allow(dead_code, reason = "the offline tests use the rest")]
#[path = "../offline/runner.rs"]
mod runner;
#[allow(dead_code, reason = "other tests use the rest")]
#[path = "../support/schema.rs"]
mod schema;
#[path = "../offline/seeded.rs"]
mod seeded;
#[path = "../offline/short_form.rs"]
mod short_form;

#[cfg(target_os = "linux")]
mod browser;
mod busy;
mod faults;
#[cfg(target_os = "linux")]
mod helm;
#[cfg(target_os = "linux")]
mod kubectl;
mod more_seeds;
#[cfg(target_os = "linux")]
mod progress;
