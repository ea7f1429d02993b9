//! The one way in which `drain`, `failover-drill` and the scripts change a cluster.
//!
//! A run asks for `confirmation`, holds its nodes, repeats its `checks` against the `agreement`,
//! runs its `preparation`, checks again, and starts its `evictions`. `watch` and `workloads` poll
//! the cluster meanwhile. Every other write goes through the `journal`, which records it in a
//! `node_record` first, and sends it as a conditional patch of `objects`. The guard in `restore`
//! closes the journal however the process ends. Between nodes, `model_wait` asks the `engines`.
//! A maintenance also writes its `progress_store` and its `taints`.

pub(crate) mod agreement;
pub(crate) mod checks;
pub(crate) mod child;
pub(crate) mod confirmation;
pub(crate) mod engines;
pub(crate) mod evictions;
pub(crate) mod executable_plan;
pub(crate) mod journal;
pub(crate) mod log;
pub(crate) mod model_wait;
mod node_record;
mod objects;
pub(crate) mod preparation;
pub(crate) mod progress_store;
pub(crate) mod restore;
pub(crate) mod stop;
pub(crate) mod taints;
mod undo;
pub(crate) mod watch;
pub(crate) mod workloads;

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{Format, OutputFlags};
use crate::commands::common::output::print;
use crate::render::page::Report;
use crate::text::duration::parse_go_duration;

pub(crate) use self::log::log_progress;

const POLL_INTERVAL: Duration = Duration::from_secs(1);

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Rejects output formats that reports do not support. Call this before changing anything.
pub(crate) fn check_report_format(output: &OutputFlags) -> Result<(), Failure> {
    if matches!(output.output, Format::Sh | Format::Prometheus) {
        let hint = "drain-preflight has scripts and metrics, and changes nothing".to_owned();
        return Err(Failure::usage("the report of what was done has no such format", Some(hint)));
    }
    Ok(())
}

/// Prints the report and returns the exit code. A write error never overrides a nonzero `exit`.
pub(crate) fn print_report(
    report: &impl Report,
    output: &OutputFlags,
    exit: u8,
) -> Result<u8, Failure> {
    match print(report, output) {
        Err(failure) if exit != 0 => {
            crate::tell!("{}", failure.format_error());
            Ok(exit)
        }
        printed => printed.map(|()| exit),
    }
}

/// Parses a nonzero Go duration.
pub(crate) fn parse_timeout(text: &str) -> Result<Duration, String> {
    let parsed = parse_go_duration(text).filter(|duration| !duration.is_zero());
    parsed.ok_or_else(|| format!("`{text}` is not a duration such as 30s, 5m or 1h30m"))
}
