//! Support for `drain` and `failover-drill`, the commands that modify the cluster.
//!
//! `confirmation` gets the user's confirmation, `executable_plan` applies a remediation, `child`
//! runs the real kubectl, `watch` polls the cluster during the drain, `restore` undoes the
//! changes, and `field_owners` gives their fields back.

pub(crate) mod child;
pub(crate) mod confirmation;
pub(crate) mod executable_plan;
mod field_owners;
pub(crate) mod restore;
pub(crate) mod watch;

use std::time::Duration;

use jiff::Zoned;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{Format, OutputFlags};
use crate::commands::common::output::print;
use crate::render::page::Report;
use crate::text::duration::parse_go_duration;
use crate::text::escape;

/// Logs a timestamped progress message to stderr.
pub(crate) fn log_progress(text: &str) {
    crate::tell!("{} {}", Zoned::now().strftime("%H:%M:%S"), escape(text, false));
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
