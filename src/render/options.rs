//! The inputs of a page besides its document: the format's detail, the gate, and the user's flags.

use crate::document::finding::{Location, ObjectRef};
use crate::text::shell::shell_quote;

#[derive(Clone, Debug, Default)]
pub struct PageOptions {
    /// Whether to include every column, row, finding and piece of evidence.
    pub wide: bool,
    pub gate: Gate,
    /// Why the gate passes, if the verdict is not `safe`.
    pub why_passed: Option<&'static str>,
    /// Whether the command fails although it was given `--max-downtime`.
    pub exceeds_max_downtime: bool,
    /// The flags that select the cluster and its changes, quoted for a shell.
    pub source_args: Vec<String>,
    /// The flags for `values generate`, unless it cannot see the same cluster.
    pub generate_args: Option<Vec<String>>,
    pub change: ProposedChange,
}

/// The findings that fail a job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Gate {
    /// Those that are unsafe, if any.
    #[default]
    Severity,
    /// Those that block the operation.
    Blocked,
    /// None, because the gate passes.
    Passed,
    /// None, because of `--fail-on never`.
    Off,
}

impl PageOptions {
    pub fn with_detail(&self, wide: bool) -> Self {
        Self { wide, ..self.clone() }
    }

    /// Returns a command of this plugin that asks a further question about the same cluster.
    pub(super) fn follow_up<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> String {
        let words: Vec<String> =
            words.into_iter().map(shell_quote).chain(self.source_args.iter().cloned()).collect();
        format!("kubectl gpustack-ha {}", words.join(" "))
    }
}

/// The change in `--with`, as far as a gate is about it.
#[derive(Clone, Debug, Default)]
pub struct ProposedChange {
    /// Whether it causes every finding that is shown.
    pub causes_all: bool,
    /// Whether it is under review, so that no command for the cluster can fix it.
    pub is_reviewed: bool,
    /// The places of its objects, for `-o github`.
    pub locations: Vec<(ObjectRef, Location)>,
}

impl ProposedChange {
    /// Returns the place of an object's manifest. A deleted object has none, so a single file stands in.
    pub(super) fn locate(&self, object: &ObjectRef) -> Option<Location> {
        let is_own = |own: &ObjectRef| {
            let is_pod_of = object.kind == "Pod"
                && own.is_workload()
                && object.name.starts_with(&format!("{}-", own.name));
            (is_pod_of || (&own.kind, &own.name) == (&object.kind, &object.name))
                && (own.namespace.is_none() || own.namespace == object.namespace)
        };
        let own = self
            .locations
            .iter()
            .filter(|(own, _)| is_own(own))
            .max_by_key(|(own, _)| own.name.len());
        let (_, first) = self.locations.first()?;
        let is_one_file = self.locations.iter().all(|(_, location)| location.file == first.file);
        match own {
            Some((_, location)) => Some(location.clone()),
            None if self.causes_all && is_one_file => Some(first.clone()),
            None => None,
        }
    }
}

#[cfg(test)]
pub(super) fn detail(wide: bool) -> PageOptions {
    PageOptions::default().with_detail(wide)
}
