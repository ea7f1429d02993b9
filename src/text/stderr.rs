//! Writes progress messages and prompts to standard error.

use std::fmt;
use std::io::{self, Write};

/// Like `eprintln!`, but does not panic if standard error is closed. An operation that has started
/// to change a cluster must be able to continue.
#[macro_export]
macro_rules! tell {
    ($($words:tt)*) => { $crate::text::stderr::write_line(format_args!($($words)*)) };
}

/// Writes a line to standard error, ignoring write errors.
pub(crate) fn write_line(text: fmt::Arguments<'_>) {
    // Use a single write, so that lines from different threads do not interleave.
    let _ = io::stderr().write_all(format!("{text}\n").as_bytes());
}

/// Writes a prompt to standard error without a trailing newline.
pub(crate) fn write_prompt(text: &str) {
    let mut out = io::stderr();
    let _ = out.write_all(text.as_bytes()).and_then(|()| out.flush());
}
