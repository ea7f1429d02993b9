//! The advice of an error. Its commands get the connection flags when it is printed, so that they
//! target the same cluster.

use std::fmt;

/// Text with embedded commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hint(Vec<Part>);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Text(String),
    /// The arguments of a kubectl command.
    Kubectl(&'static str),
    /// The `snapshot` command. kubectl accepts a plugin's flags only after the plugin's name.
    Snapshot,
}

impl Hint {
    /// Advises a snapshot instead of files that lack objects. Unlike `kubectl get`, `snapshot`
    /// records what it could not read.
    pub(crate) fn capture_cluster() -> Self {
        Self::from("capture the whole cluster: pipe `")
            .with(Part::Snapshot)
            .text("` into this command with `-f -`")
    }

    /// Appends text.
    pub(crate) fn text(self, text: impl Into<String>) -> Self {
        self.with(Part::Text(text.into()))
    }

    /// Appends a kubectl command.
    pub(crate) fn kubectl(self, arguments: &'static str) -> Self {
        self.with(Part::Kubectl(arguments))
    }

    fn with(mut self, part: Part) -> Self {
        self.0.push(part);
        self
    }

    /// Formats the hint with connection flags that are already shell-quoted.
    pub(crate) fn format(&self, flags: &[String]) -> String {
        let flags = String::from_iter(flags.iter().map(|flag| format!(" {flag}")));
        let parts = self.0.iter().map(|part| match part {
            Part::Text(text) => text.clone(),
            Part::Kubectl(arguments) => format!("kubectl{flags} {arguments}"),
            Part::Snapshot => format!("kubectl gpustack-ha snapshot{flags}"),
        });
        parts.collect()
    }
}

impl From<String> for Hint {
    fn from(text: String) -> Self {
        Self::default().text(text)
    }
}

impl From<&str> for Hint {
    fn from(text: &str) -> Self {
        Self::default().text(text)
    }
}

impl fmt::Display for Hint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.format(&[]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commands_get_the_connection_flags() {
        let flags = ["--context=prod".to_owned()];
        let hint = Hint::from("no node is named `kubectl get x`: ").kubectl("get nodes");
        assert_eq!(
            hint.format(&flags),
            "no node is named `kubectl get x`: kubectl --context=prod get nodes"
        );
        let capture = Hint::capture_cluster().format(&flags);
        assert!(capture.contains("`kubectl gpustack-ha snapshot --context=prod`"), "{capture}");
    }
}
