//! The error type of all commands.

use crate::cluster::connect::ConnectError;
use crate::cluster::hint::Hint;
use crate::cluster::input_error::InputError;
use crate::text::escape;

/// A user-facing error with an optional hint and an exit code.
#[derive(Debug)]
pub struct Failure {
    /// What was attempted and what went wrong. The first line is a complete summary.
    pub message: String,
    /// Causes, outermost first.
    pub causes: Vec<String>,
    /// Suggested fix.
    pub hint: Option<Hint>,
    /// Exit code: 2 for a usage error, 3 for unreadable input.
    pub exit_code: u8,
}

impl Failure {
    /// Creates a usage error (exit code 2).
    pub fn usage(message: impl Into<String>, hint: Option<String>) -> Self {
        Self {
            message: message.into(),
            causes: Vec::new(),
            hint: hint.map(Hint::from),
            exit_code: 2,
        }
    }

    /// Creates an error for a cluster or file that cannot be read (exit code 3).
    pub(crate) fn unreadable(message: impl Into<String>, hint: Option<String>) -> Self {
        Self {
            message: message.into(),
            causes: Vec::new(),
            hint: hint.map(Hint::from),
            exit_code: 3,
        }
    }

    /// Sets a hint that may have commands.
    pub(crate) fn with_hint(self, hint: impl Into<Option<Hint>>) -> Self {
        Self { hint: hint.into(), ..self }
    }

    /// Adds the shell-quoted connection flags to the commands in the hint.
    pub(crate) fn with_connection_flags(self, flags: &[String]) -> Self {
        Self { hint: self.hint.map(|hint| hint.format(flags).into()), ..self }
    }

    /// Formats the failure as an error for stderr.
    pub fn format_error(&self) -> String {
        self.format_with_label("error")
    }

    /// Formats the failure as a warning, for a command that continues.
    pub(crate) fn format_warning(&self) -> String {
        self.format_with_label("warning")
    }

    fn format_with_label(&self, label: &str) -> String {
        let mut lines = vec![format!("{label}: {}", sanitize(&self.message))];
        lines.extend(self.causes.iter().map(|cause| format!("  caused by: {}", sanitize(cause))));
        lines.extend(self.hint.iter().map(|hint| format!("hint: {}", sanitize(&hint.to_string()))));
        lines.join("\n")
    }
}

/// Sanitizes control characters while keeping line breaks.
fn sanitize(text: &str) -> String {
    text.lines().map(|line| escape(line, false)).collect::<Vec<_>>().join("\n")
}

fn cause_chain(error: &dyn std::error::Error) -> Vec<String> {
    let message = error.to_string();
    std::iter::successors(error.source(), |error| error.source())
        .map(ToString::to_string)
        .filter(|cause| !message.contains(cause.as_str()))
        .collect()
}

impl From<InputError> for Failure {
    fn from(error: InputError) -> Self {
        Self {
            causes: cause_chain(&error),
            hint: error.hint(),
            ..Self::unreadable(error.to_string(), None)
        }
    }
}

impl From<ConnectError> for Failure {
    fn from(error: ConnectError) -> Self {
        Self {
            causes: cause_chain(&error),
            hint: error.hint(),
            ..Self::unreadable(error.to_string(), None)
        }
    }
}
