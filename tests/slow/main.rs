//! Tests that wait for timeouts, measure CPU time, or need programs other than Rust. Plain
//! `cargo test` skips them; run them with `cargo test --test slow`.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[allow(dead_code, reason = "other test targets use the rest")]
#[path = "../support"]
mod support {
    pub mod api_server;
    pub mod unread;
}

#[path = "../../benches/busy/cluster.rs"]
mod cluster;

#[path = "../../benches/busy/incident.rs"]
mod incident;

#[path = "../control_plane/components.rs"]
mod components;
#[path = "../support/switches.rs"]
mod switches;
#[path = "../support/tools.rs"]
mod tools;

/// Defines `trials()` from a module's tests and the tools that they need. Unlike `#[test]`, this can
/// ignore a test at run time. A test that is not listed is dead code, so clippy reports it.
macro_rules! trials {
    (needs $tools:expr; $($test:ident),+ $(,)?) => {
        pub fn trials() -> Vec<libtest_mimic::Trial> {
            let module = module_path!().trim_start_matches("slow::");
            vec![$(crate::tools::trial(format!("{module}::{}", stringify!($test)), &$tools, || {
                $test();
                Ok(())
            })),+]
        }
    };
}

#[cfg(target_os = "linux")]
mod browser;
mod busy;
mod faults;
#[cfg(target_os = "linux")]
mod helm;
#[cfg(target_os = "linux")]
mod kubectl;
#[cfg(target_os = "linux")]
mod progress;
mod proxies;
mod proxy;
#[cfg(target_os = "linux")]
mod watch;

fn main() {
    let mut trials = busy::trials();
    trials.extend(faults::trials());
    trials.extend(proxies::trials());
    #[cfg(target_os = "linux")]
    for module in [browser::trials, helm::trials, kubectl::trials, progress::trials, watch::trials]
    {
        trials.extend(module());
    }
    libtest_mimic::run(&libtest_mimic::Arguments::from_args(), trials).exit();
}
