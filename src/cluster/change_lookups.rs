//! Responses of Helm and the API server to the changes of `--with`. They are fetched after the
//! snapshot, so that the simulation needs no connection. They are never saved.

use std::collections::BTreeMap;

use serde_json::Value;

/// The answers for all changes.
#[derive(Clone, Debug, Default)]
pub struct ChangeLookups {
    /// The result of each `helm upgrade`, by its command line.
    pub(crate) upgrades: BTreeMap<String, HelmUpgrade>,
    /// The result of each object's dry run.
    pub(crate) answers: BTreeMap<ObjectId, ServerAnswer>,
}

/// Identifies an object of any kind, in any version of its API.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ObjectId {
    pub group: String,
    pub kind: String,
    pub namespace: String,
    pub name: String,
}

impl ObjectId {
    pub(crate) fn of(object: &Value) -> Self {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let group = text(&object["apiVersion"]).split_once('/').map(|(it, _)| it.to_owned());
        Self {
            group: group.unwrap_or_default(),
            kind: text(&object["kind"]),
            namespace: text(&object["metadata"]["namespace"]),
            name: text(&object["metadata"]["name"]),
        }
    }
}

/// The dry run of a `helm upgrade`.
#[derive(Clone, Debug, Default)]
pub(crate) struct HelmUpgrade {
    /// The output of the dry run.
    pub output: String,
    /// The manifest that the upgrade replaces. It is empty for an installation.
    pub previous_manifest: String,
    pub options: HelmOptions,
}

/// The flags that change how Helm applies a release.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HelmOptions {
    pub force_conflicts: bool,
    pub force_replace: bool,
    pub no_hooks: bool,
    pub create_namespace: bool,
}

/// The result of applying an object in a dry run.
#[derive(Clone, Debug)]
pub(crate) enum ServerAnswer {
    /// The whole object before and after. A new object has no `live` one.
    Stored {
        live: Option<Value>,
        object: Value,
    },
    Rejected(Rejection),
    /// The server gave no verdict, for this reason.
    NotValidated(String),
}

/// Why the API server rejects an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// The reason, without the values of the object.
    pub why: String,
    pub cause: RejectionCause,
}

/// The kinds of rejection that have advice of their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RejectionCause {
    Invalid,
    /// Admission denies the object.
    Denied,
    Immutable,
    /// The `volumeClaimTemplates` of a StatefulSet changed.
    ClaimTemplates,
    /// Another manager owns a field.
    Conflict,
    /// The strategy is `Recreate`, but `rollingUpdate` is still set.
    LeftoverRollingUpdate,
}

impl RejectionCause {
    /// Classifies the rejection of a field.
    pub(crate) fn of_field(kind: &str, field: &str) -> Self {
        match (kind, field) {
            ("Deployment", "spec.strategy.rollingUpdate") => Self::LeftoverRollingUpdate,
            ("StatefulSet", "spec.volumeClaimTemplates") => Self::ClaimTemplates,
            ("StatefulSet" | "PersistentVolumeClaim", "spec")
            | ("Job", "spec.template")
            | (_, "spec.selector" | "spec.clusterIPs[0]") => Self::Immutable,
            _ => Self::Invalid,
        }
    }
}

impl From<Rejection> for String {
    fn from(rejection: Rejection) -> Self {
        rejection.why
    }
}
