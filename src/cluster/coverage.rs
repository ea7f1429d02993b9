//! Describes which parts of a cluster were not read, and why.

use std::fmt;

use super::kinds::Kind;

/// The subset of a kind that one list request covers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// All objects.
    Cluster,
    /// The objects of one namespace.
    Namespace(String),
    /// The pods bound to one node.
    Node(String),
}

/// The reason why a scope was not read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NotReadReason {
    /// The files have no object of this kind, and are not declared complete. `--complete` would
    /// count the kind as empty.
    NotInFiles,
    /// The files have no object of this kind, and `--complete` would not count it as empty. For
    /// example, the tool that captured them leaves it out.
    LeftOut,
    /// A file shows that objects are missing. The clause names the file and the cause.
    Omitted(String),
    /// The files cover only one or a few namespaces. `kubectl get` and
    /// `kubectl cluster-info dump` produce this without `-A`.
    OneNamespace,
    /// All listed pods are on one of several nodes, which indicates a field selector.
    OneNode,
    /// The files have no object of this kind, and lack something that every cluster has. This
    /// overrides `--complete`.
    IncompleteCapture,
    /// The files are truncated: they lack objects that other objects imply.
    Truncated,
    /// Some objects have no status. A cluster always sets one, but some export tools strip it.
    NoStatus,
    /// The command did not request this scope.
    NotRequested,
    /// The API server denied the list request.
    Forbidden,
    /// The list request failed. The message comes from the server or the transport, and is
    /// untrusted.
    Failed(String),
}

impl NotReadReason {
    /// Returns whether the input files are the cause, so that a new capture helps.
    pub(crate) fn is_about_files(&self) -> bool {
        !matches!(self, Self::NotRequested | Self::Forbidden | Self::Failed(_))
    }

    /// Returns whether the list was requested, and was forbidden or has failed.
    pub(crate) fn is_about_request(&self) -> bool {
        matches!(self, Self::Forbidden | Self::Failed(_))
    }
}

/// The error for nodes that were captured without the status that their kubelets report.
pub const MISSING_NODE_STATUS: NotRead =
    NotRead { kind: Kind::Node, scope: Scope::Cluster, reason: NotReadReason::NoStatus };

/// A scope of one kind that was not read, and the reason.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NotRead {
    pub kind: Kind,
    pub scope: Scope,
    pub reason: NotReadReason,
}

impl fmt::Display for NotRead {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = self.kind.resource();
        let place = match &self.scope {
            Scope::Cluster => String::new(),
            Scope::Namespace(namespace) => format!(" in namespace {namespace}"),
            Scope::Node(node) => format!(" on node {node}"),
        };
        match &self.reason {
            NotReadReason::NotInFiles | NotReadReason::LeftOut => {
                write!(formatter, "the files hold no {kind}{place}")
            }
            NotReadReason::Omitted(clause) => {
                write!(formatter, "{kind}{place} may be missing: {clause}")
            }
            NotReadReason::IncompleteCapture => {
                write!(formatter, "the files hold no {kind}{place}, and cannot be complete")
            }
            NotReadReason::NoStatus => write!(formatter, "some {kind} came without their status"),
            NotReadReason::Truncated => write!(formatter, "the files do not hold all {kind}"),
            NotReadReason::OneNamespace => {
                write!(formatter, "the files do not hold the {kind} of every namespace")
            }
            NotReadReason::OneNode => {
                write!(formatter, "the files hold the {kind} of one node alone")
            }
            NotReadReason::NotRequested => write!(formatter, "{kind}{place} were not read"),
            NotReadReason::Forbidden => write!(formatter, "not allowed to list {kind}{place}"),
            NotReadReason::Failed(message) => {
                write!(formatter, "cannot list {kind}{place}: {message}")
            }
        }
    }
}
