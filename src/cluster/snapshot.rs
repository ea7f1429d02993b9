//! The immutable model that every rule reads, and what was *not* read.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use serde::Serialize;

use super::answers::Answers;
pub use super::coverage::{NODE_STATUS, NotRead, Reason, Scope};
use super::input_error::InputError;
use super::kinds::Kind;
use super::listings::Listings;
use super::objects::{Node, Pod};

/// Where the objects came from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Source {
    /// A running API server.
    Live,
    #[default]
    Files,
}

/// The minor version of a 1.x API server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerVersion {
    /// As the server writes it, such as `v1.36.3`.
    pub git_version: String,
}

impl ServerVersion {
    /// The minor version, such as 36; `None` where it cannot be told.
    pub fn minor(&self) -> Option<u32> {
        let rest = self.git_version.trim_start_matches('v').strip_prefix("1.")?;
        rest.split(|character: char| !character.is_ascii_digit()).next()?.parse().ok()
    }
}

/// Something that an answer supposes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Assumed {
    pub what: String,
    /// What was not read, or who said so.
    pub why: String,
    /// Whether the user asked for it.
    #[serde(skip)]
    pub given: bool,
}

/// Everything that was read, at one moment.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    /// Where from.
    pub source: Source,
    /// Name of the kubeconfig context.
    pub context: Option<String>,
    /// URL of the API server.
    pub server: Option<String>,
    /// Version of the API server.
    pub server_version: Option<ServerVersion>,
    /// When, by the API server's clock; `None` for files that do not say.
    pub observed_at: Option<Timestamp>,
    /// Whether files were said to be the whole cluster.
    pub complete: bool,
    /// What speaks against that, where it was said. They are taken for a part of the cluster then.
    pub contradiction: Option<InputError>,
    /// How many things in folders were passed over, as they are no Kubernetes objects.
    pub passed_over: usize,
    /// By which address kubelets reach the API servers, as kubeadm keeps it; empty where none is
    /// set, `None` where that was not read.
    pub control_plane_endpoint: Option<String>,
    pub objects: Listings,
    /// What is supposed of kinds that were not read.
    pub assumed: Vec<Assumed>,
    /// Kind, namespace and name of the Jobs and StatefulSets that only their pods tell of.
    pub inferred: BTreeSet<(Kind, String, String)>,
    /// Whether some of what admits pods, such as quotas, was not read.
    pub admission_assumed: bool,
    /// What the API server answered when it was asked to try the drain.
    pub answers: Arc<Answers>,
}

impl Snapshot {
    /// Whether a Job or a StatefulSet was not read, but made up from its pods.
    pub fn is_inferred(&self, kind: Kind, namespace: &str, name: &str) -> bool {
        self.inferred.contains(&(kind, namespace.to_owned(), name.to_owned()))
    }
}

impl std::ops::Deref for Snapshot {
    type Target = Listings;

    fn deref(&self) -> &Listings {
        &self.objects
    }
}

impl Snapshot {
    /// Whether what it lacks is not in the cluster either, apart from what was not read.
    pub fn whole(&self) -> bool {
        self.source == Source::Live || self.complete
    }

    /// Whether the server refused a list.
    pub fn refused(&self) -> bool {
        let outcomes = Kind::ALL.iter().flat_map(|kind| self.objects.coverage(*kind));
        let mut missing = outcomes.filter_map(|(_, outcome)| outcome.as_ref().err());
        missing.any(|missing| missing.reason == Reason::Forbidden)
    }

    /// Whether a pod's processes run, Ready or not: it is Running and not terminating, on a node
    /// whose kubelet answers. A node that was not read is taken to answer.
    pub fn runs(&self, pod: &Pod) -> bool {
        pod.status.phase == "Running" && !pod.metadata.terminating() && self.node_answers(pod)
    }

    /// Whether the kubelet of the pod's node answers. A node that was not read is taken to, and a
    /// pod without a node too.
    pub fn node_answers(&self, pod: &Pod) -> bool {
        let node = pod.node().and_then(|node| self.nodes.find("", node));
        node.is_none_or(Node::answers)
    }
}
