//! Writes the log of a run to standard error.

use std::sync::Mutex;

use jiff::Zoned;

use crate::cluster::progress::terminal_width;
use crate::text::{escape, width, wrap};

use super::lock;

/// The step and the nodes that a maintenance puts before each line.
static STEP_LABEL: Mutex<Option<String>> = Mutex::new(None);

pub(crate) fn set_step_label(label: String) {
    *lock(&STEP_LABEL) = Some(label);
}

/// Logs a message with the time.
pub(crate) fn log_progress(text: &str) {
    let (time, text) = (Zoned::now().strftime("%H:%M:%S").to_string(), escape(text, false));
    let label = lock(&STEP_LABEL).clone();
    match label {
        Some(label) => crate::tell!(
            "{}",
            hanging_lines(&format!("{label}  {time}  "), &text, terminal_width())
        ),
        None => crate::tell!("{time} {text}"),
    }
}

/// Logs a message about one pod or lease. A maintenance omits these.
pub(super) fn log_detail(text: &str) {
    if lock(&STEP_LABEL).is_none() {
        log_progress(text);
    }
}

/// Wraps a text, and indents it by the width of its prefix.
pub(crate) fn hanging_lines(prefix: &str, text: &str, columns: usize) -> String {
    const MIN_TEXT_COLUMNS: usize = 30;
    let indent = width(prefix);
    let lines = wrap(text, columns.saturating_sub(indent).max(MIN_TEXT_COLUMNS));
    format!("{prefix}{}", lines.join(&format!("\n{:indent$}", "")))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_long_line_continues_below_its_text() {
        let lines =
            super::hanging_lines("[1/2]  ", "waiting for the replacements of web and db", 40);
        assert_eq!(lines, "[1/2]  waiting for the replacements of\n       web and db");
    }
}
