//! The commands that change something, after asking: `drain` and `failover-drill`. Both run the
//! real kubectl, watched.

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

/// Says on standard error what happens, with the time.
pub fn say(text: &str) {
    crate::tell!("{} {}", Zoned::now().strftime("%H:%M:%S"), harmless(text, false));
}

/// Refuses a form that no report has, before anything is changed.
pub fn printable(output: &OutputFlags) -> Result<(), Failure> {
    if matches!(output.output, Format::Sh | Format::Prometheus) {
        let hint = "drain-preflight has scripts and metrics, and changes nothing".to_owned();
        return Err(Failure::usage("the report of what was done has no such format", Some(hint)));
    }
    Ok(())
}

/// Prints the report; the result is the exit code. A report that cannot be written hides no failure
/// of the work.
pub fn reported(report: &impl Report, output: &OutputFlags, exit: u8) -> Result<u8, Failure> {
    match print(report, output) {
        Err(unwritten) if exit != 0 => {
            crate::tell!("{}", unwritten.text());
            Ok(exit)
        }
        printed => printed.map(|()| exit),
    }
}

/// Reads a duration that is none at all nowhere.
pub fn patience(text: &str) -> Result<Duration, String> {
    let found = go_duration(text).filter(|duration| !duration.is_zero());
    found.ok_or_else(|| format!("`{text}` is not a duration such as 30s, 5m or 1h30m"))
}
