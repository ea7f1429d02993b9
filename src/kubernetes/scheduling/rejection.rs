//! Reasons why a filter rejects a node or cannot decide.

use std::fmt::{self, Display, Formatter};

use crate::cluster::snapshot::NotRead;

use super::Decision;

/// A scheduler filter plugin. Each filter's file defines one as a constant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FilterPlugin {
    /// The upstream plugin name (`pkg/scheduler/framework/plugins/names/names.go`).
    name: &'static str,
    /// Whether the plugin checks the pod's volumes.
    checks_volumes: bool,
    /// Whether deleting a pod triggers a retry after any rejection by this plugin
    /// (`EventsToRegister`).
    retries_on_pod_deletion: bool,
    /// Whether the check applies the rules of pods on the node, rather than those of the new pod.
    checks_rules_of_existing_pods: bool,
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
    /// Describes a fact that depends on an unread list.
    pub(super) fn unread(what: impl Display, missing: &NotRead) -> Self {
        Self { why: format!("{what}: {missing}"), missing: Some(missing.clone()) }
    }

    /// Describes a decision that depends entirely on an unread list.
    pub(super) fn from_unread(missing: NotRead) -> Self {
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

/// A filter's rejection of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rejection {
    /// The scheduler's message.
    pub message: String,
    /// The plugin that rejected the node.
    pub plugin: FilterPlugin,
    /// Whether removing pods could resolve it: the status is Unschedulable rather than
    /// UnschedulableAndUnresolvable.
    pub resolvable: bool,
    /// Names of the insufficient resources.
    pub insufficient: Vec<String>,
}

impl FilterPlugin {
    pub(super) const fn new(name: &'static str) -> Self {
        Self {
            name,
            checks_volumes: false,
            retries_on_pod_deletion: false,
            checks_rules_of_existing_pods: false,
        }
    }

    pub(super) const fn for_volumes(self) -> Self {
        Self { checks_volumes: true, ..self }
    }

    pub(super) const fn for_rules_of_existing_pods(self) -> Self {
        Self { checks_rules_of_existing_pods: true, ..self }
    }

    pub(super) const fn with_retry_on_pod_deletion(self) -> Self {
        Self { retries_on_pod_deletion: true, ..self }
    }

    /// Rejects a node for a reason that removing pods cannot resolve.
    pub(super) fn reject(self, message: impl Into<String>) -> Decision {
        Decision::Refused(Rejection {
            message: message.into(),
            plugin: self,
            resolvable: false,
            insufficient: Vec::new(),
        })
    }

    /// Rejects a node for a reason that removing pods can resolve.
    pub(super) fn reject_resolvable(self, message: impl Into<String>) -> Decision {
        Decision::Refused(Rejection {
            message: message.into(),
            plugin: self,
            resolvable: true,
            insufficient: Vec::new(),
        })
    }
}

impl Rejection {
    /// Returns whether a volume plugin rejected the node.
    pub(crate) fn is_from_volume_plugin(&self) -> bool {
        self.plugin.checks_volumes
    }

    /// Returns whether a topology spread constraint counts too many pods in the node's domain.
    pub(crate) fn is_spread_skew(&self) -> bool {
        self.plugin == super::topology_spread::PLUGIN && self.resolvable
    }

    /// Returns whether the anti-affinity of existing pods caused the rejection.
    pub(crate) fn is_existing_anti_affinity(&self) -> bool {
        self.plugin.checks_rules_of_existing_pods
    }

    /// Returns whether the scheduler retries the pod when another pod is deleted.
    pub(crate) fn is_retried_on_pod_deletion(&self) -> bool {
        self.resolvable || self.plugin.retries_on_pod_deletion
    }
}
