//! The kind of a workload, or of any other owner.

use std::cmp::Ordering;
use std::fmt;
use std::ops::Deref;

use serde::{Deserialize, Serialize, Serializer};

/// The `kind` of an owner, without its API group. A custom resource can therefore have the kind of
/// a built-in workload, as OpenKruise's StatefulSet does.
///
/// It dereferences to its name, and is ordered and serialized by it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(from = "String")]
pub enum WorkloadKind {
    Deployment,
    StatefulSet,
    DaemonSet,
    ReplicaSet,
    ReplicationController,
    Job,
    /// A pod without a controller, which is its own workload.
    Pod,
    /// The owner of a static pod.
    Node,
    /// Any other kind. Create it with `From`, which recognizes the kinds above.
    Other(String),
}

impl WorkloadKind {
    pub fn as_str(&self) -> &str {
        match self {
            Self::Deployment => "Deployment",
            Self::StatefulSet => "StatefulSet",
            Self::DaemonSet => "DaemonSet",
            Self::ReplicaSet => "ReplicaSet",
            Self::ReplicationController => "ReplicationController",
            Self::Job => "Job",
            Self::Pod => "Pod",
            Self::Node => "Node",
            Self::Other(name) => name,
        }
    }
}

impl Default for WorkloadKind {
    fn default() -> Self {
        Self::Other(String::new())
    }
}

impl From<&str> for WorkloadKind {
    fn from(name: &str) -> Self {
        match name {
            "Deployment" => Self::Deployment,
            "StatefulSet" => Self::StatefulSet,
            "DaemonSet" => Self::DaemonSet,
            "ReplicaSet" => Self::ReplicaSet,
            "ReplicationController" => Self::ReplicationController,
            "Job" => Self::Job,
            "Pod" => Self::Pod,
            "Node" => Self::Node,
            _ => Self::Other(name.to_owned()),
        }
    }
}

impl From<String> for WorkloadKind {
    fn from(name: String) -> Self {
        name.as_str().into()
    }
}

impl Deref for WorkloadKind {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl Ord for WorkloadKind {
    fn cmp(&self, other: &Self) -> Ordering {
        self.as_str().cmp(other.as_str())
    }
}

impl PartialOrd for WorkloadKind {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Compares with the kind of an arbitrary object, such as the subject of a finding.
impl PartialEq<String> for WorkloadKind {
    fn eq(&self, other: &String) -> bool {
        self.as_str() == other
    }
}

impl PartialEq<WorkloadKind> for String {
    fn eq(&self, other: &WorkloadKind) -> bool {
        other == self
    }
}

impl fmt::Display for WorkloadKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.as_str())
    }
}

impl Serialize for WorkloadKind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}
