//! The error type of all commands.

use crate::cluster::connect::ConnectError;
use crate::cluster::input_error::InputError;
use crate::document::kubectl::Kubectl;
use crate::text::harmless;

/// A user-facing error with an optional hint and an exit code.
#[derive(Debug)]
pub struct Failure {
    /// What was attempted and what went wrong. The first line is a complete summary.
    pub message: String,
    /// Causes, outermost first.
    pub causes: Vec<String>,
    /// Suggested fix.
    pub hint: Option<String>,
    /// Exit code: 2 for a usage error, 3 for unreadable input.
    pub exit: u8,
}

impl Failure {
    /// Creates a usage error (exit code 2).
    pub fn usage(message: impl Into<String>, hint: Option<String>) -> Self {
        Self { message: message.into(), causes: Vec::new(), hint, exit: 2 }
    }

    /// Creates an error for a cluster or file that cannot be read (exit code 3).
    pub fn unreadable(message: impl Into<String>, hint: Option<String>) -> Self {
        Self { message: message.into(), causes: Vec::new(), hint, exit: 3 }
    }

    /// Adds the connection flags to the kubectl commands in the hint, so that they target the same
    /// cluster.
    pub fn repeating(mut self, kubectl: &Kubectl) -> Self {
        for verb in ["auth", "config", "get"] {
            let plain = Kubectl::default().line([verb]);
            self.hint = self.hint.map(|hint| {
                hint.replace(&format!("{plain} "), &format!("{} ", kubectl.line([verb])))
            });
        }
        let plain = format!("`{}`", Kubectl::default().snapshot());
        self.hint =
            self.hint.map(|hint| hint.replace(&plain, &format!("`{}`", kubectl.snapshot())));
        self
    }

    /// Formats the failure as an error for stderr.
    pub fn text(&self) -> String {
        self.labeled("error")
    }

    /// Formats the failure as a warning, for a command that continues.
    pub fn warning(&self) -> String {
        self.labeled("warning")
    }

    fn labeled(&self, label: &str) -> String {
        let mut lines = vec![format!("{label}: {}", clean(&self.message))];
        lines.extend(self.causes.iter().map(|cause| format!("  caused by: {}", clean(cause))));
        lines.extend(self.hint.iter().map(|hint| format!("hint: {}", clean(hint))));
        lines.join("\n")
    }
}

/// Sanitizes control characters while keeping line breaks.
fn clean(text: &str) -> String {
    text.lines().map(|line| harmless(line, false)).collect::<Vec<_>>().join("\n")
}

fn causes(error: &dyn std::error::Error) -> Vec<String> {
    let said = error.to_string();
    std::iter::successors(error.source(), |error| error.source())
        .map(ToString::to_string)
        .filter(|cause| !said.contains(cause.as_str()))
        .collect()
}

impl From<InputError> for Failure {
    fn from(error: InputError) -> Self {
        Self {
            causes: causes(&error),
            hint: error.hint(),
            ..Self::unreadable(error.to_string(), None)
        }
    }
}

impl From<ConnectError> for Failure {
    fn from(error: ConnectError) -> Self {
        Self {
            causes: causes(&error),
            hint: error.hint(),
            ..Self::unreadable(error.to_string(), None)
        }
    }
}
