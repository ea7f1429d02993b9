//! Describes which parts of a cluster were not read, and why.

use std::fmt;

use super::kinds::Kind;

/// A part of a kind that is read in one list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// All objects.
    Cluster,
    /// The objects of one namespace.
    Namespace(String),
    /// The pods bound to one node.
    Node(String),
}

/// Why something was not read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// The files hold nothing of the kind and do not claim to be complete.
    NotInFiles,
    /// All that the files hold lies in one namespace or a few, and they do not claim to be
    /// complete: so `kubectl get` and `kubectl cluster-info dump` leave it without `-A`.
    OneNamespace,
    /// All pods that a list holds are bound to one node, though there are others: so a field
    /// selector leaves them.
    OneNode,
    /// The files hold nothing of the kind, and cannot be complete, though they may claim it: they
    /// lack what every cluster has.
    NotWhole,
    /// Objects tell of others that the files lack: they were cut.
    Cut,
    /// Some objects came without their status, which every cluster keeps: some tools leave it out
    /// of files.
    NoStatus,
    /// Nothing was thought to depend on it.
    NotAsked,
    /// The server refused the list.
    Forbidden,
    /// The list failed; the message is the server's or the transport's, untrusted text.
    Failed(String),
}

/// What nodes lack that came without what their kubelets report.
pub const NODE_STATUS: NotRead =
    NotRead { kind: Kind::Node, scope: Scope::Cluster, reason: Reason::NoStatus };

/// Something that was not read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NotRead {
    pub kind: Kind,
    /// Part of the kind.
    pub scope: Scope,
    /// Why.
    pub reason: Reason,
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
            Reason::NotInFiles => write!(formatter, "the files hold no {kind}{place}"),
            Reason::NotWhole => {
                write!(formatter, "the files hold no {kind}{place}, and cannot be complete")
            }
            Reason::NoStatus => write!(formatter, "some {kind} came without their status"),
            Reason::Cut => write!(formatter, "the files do not hold all {kind}"),
            Reason::OneNamespace => {
                write!(formatter, "the files do not hold the {kind} of every namespace")
            }
            Reason::OneNode => write!(formatter, "the files hold the {kind} of one node alone"),
            Reason::NotAsked => write!(formatter, "{kind}{place} were not read"),
            Reason::Forbidden => write!(formatter, "not allowed to list {kind}{place}"),
            Reason::Failed(message) => write!(formatter, "cannot list {kind}{place}: {message}"),
        }
    }
}
