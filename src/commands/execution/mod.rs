//! Support for `drain` and `failover-drill`, the commands that modify the cluster.
//!
//! `asking` gets the user's confirmation, `way_out` applies a remediation, `child` runs the real
//! kubectl, `watch` polls the cluster during the drain, and `restore` undoes the changes.

pub mod asking;
pub mod child;
pub mod restore;
pub mod watch;
pub mod way_out;

use std::time::Duration;

use jiff::Zoned;

use crate::cluster::connect::flags::go_duration;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{Format, OutputFlags};
use crate::commands::common::output::print;
use crate::render::page::Report;
use crate::text::harmless;

/// Logs a timestamped progress message to stderr.
pub fn say(text: &str) {
    crate::tell!("{} {}", Zoned::now().strftime("%H:%M:%S"), harmless(text, false));
}

/// Rejects output formats that reports do not support. Call this before changing anything.
pub fn printable(output: &OutputFlags) -> Result<(), Failure> {
    if matches!(output.output, Format::Sh | Format::Prometheus) {
        let hint = "drain-preflight has scripts and metrics, and changes nothing".to_owned();
        return Err(Failure::usage("the report of what was done has no such format", Some(hint)));
    }
    Ok(())
}

/// Prints the report and returns the exit code. A write error never overrides a nonzero `exit`.
pub fn reported(report: &impl Report, output: &OutputFlags, exit: u8) -> Result<u8, Failure> {
    match print(report, output) {
        Err(unwritten) if exit != 0 => {
            crate::tell!("{}", unwritten.text());
            Ok(exit)
        }
        printed => printed.map(|()| exit),
    }
}

/// Parses a nonzero Go duration.
pub fn patience(text: &str) -> Result<Duration, String> {
    let found = go_duration(text).filter(|duration| !duration.is_zero());
    found.ok_or_else(|| format!("`{text}` is not a duration such as 30s, 5m or 1h30m"))
}
