//! Reasons why a filter rejects a node or cannot decide.

use std::fmt::{self, Display, Formatter};

use crate::cluster::snapshot::NotRead;

use super::Decision;

/// A scheduler filter plugin. Each filter's file defines one as a constant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Plugin {
    /// The upstream plugin name (`pkg/scheduler/framework/plugins/names/names.go`).
    name: &'static str,
    /// Whether the plugin checks the pod's volumes.
    volumes: bool,
    /// Whether deleting a pod triggers a retry after any rejection by this plugin
    /// (`EventsToRegister`).
    pods: bool,
}

/// The reason why a filter cannot decide whether a pod fits.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Undecided {
    /// Human-readable explanation.
    pub why: String,
    /// The unread list that would decide it, if any.
    pub missing: Option<NotRead>,
}

impl Undecided {
    /// Describes a question that depends on an unread list.
    pub(super) fn unread(what: impl Display, missing: &NotRead) -> Self {
        Self { why: format!("{what}: {missing}"), missing: Some(missing.clone()) }
    }

    /// Describes a decision that depends entirely on an unread list.
    pub(super) fn without(missing: NotRead) -> Self {
        Self { why: missing.to_string(), missing: Some(missing) }
    }
}

impl<T: Into<String>> From<T> for Undecided {
    fn from(why: T) -> Self {
        Self { why: why.into(), missing: None }
    }
}

impl Display for Undecided {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.why)
    }
}

/// The scheduler's message when an existing pod's anti-affinity rejects the node.
pub(super) const EXISTING_ANTI_AFFINITY: &str =
    "node(s) didn't satisfy existing pods anti-affinity rules";

/// A filter's rejection of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Refusal {
    /// The scheduler's message.
    pub words: String,
    /// The plugin that rejected the node.
    pub plugin: Plugin,
    /// Whether removing pods could resolve it: the status is Unschedulable rather than
    /// UnschedulableAndUnresolvable.
    pub resolvable: bool,
    /// Names of the insufficient resources.
    pub lacks: Vec<String>,
}

impl Plugin {
    pub(super) const fn new(name: &'static str) -> Self {
        Self { name, volumes: false, pods: false }
    }

    pub(super) const fn for_volumes(self) -> Self {
        Self { volumes: true, ..self }
    }

    pub(super) const fn with_pods(self) -> Self {
        Self { pods: true, ..self }
    }

    /// Rejects a node for a reason that removing pods cannot resolve.
    pub(super) fn refuses(self, words: impl Into<String>) -> Decision {
        Decision::Refused(Refusal {
            words: words.into(),
            plugin: self,
            resolvable: false,
            lacks: Vec::new(),
        })
    }

    /// Rejects a node for a reason that removing pods can resolve.
    pub(super) fn refuses_for_pods(self, words: impl Into<String>) -> Decision {
        Decision::Refused(Refusal {
            words: words.into(),
            plugin: self,
            resolvable: true,
            lacks: Vec::new(),
        })
    }
}

impl Refusal {
    /// Returns whether a volume plugin rejected the node.
    pub fn for_volume(&self) -> bool {
        self.plugin.volumes
    }

    /// Returns whether a topology spread constraint counts too many pods in the node's domain.
    pub fn for_spread(&self) -> bool {
        self.plugin == super::topology_spread::PLUGIN && self.resolvable
    }

    /// Returns whether the anti-affinity of existing pods caused the rejection.
    pub fn by_pods_there(&self) -> bool {
        self.words == EXISTING_ANTI_AFFINITY
    }

    /// Returns whether the scheduler retries the pod when another pod is deleted.
    pub fn ends_with_pods(&self) -> bool {
        self.resolvable || self.plugin.pods
    }
}
