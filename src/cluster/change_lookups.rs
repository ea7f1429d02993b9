//! Responses of Helm and the API server to the changes of `--with`. They are fetched after the
//! snapshot, so that the simulation needs no connection. They are never saved.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use serde_json::Value;

/// The answers for all changes.
#[derive(Clone, Debug, Default)]
pub struct ChangeLookups {
    /// The result of each `helm upgrade`, by its command line.
    pub(crate) upgrades: BTreeMap<String, HelmUpgrade>,
    /// The result of each object's dry run.
    pub(crate) answers: BTreeMap<ObjectId, ServerAnswer>,
    /// The live state of the objects that a release drops, and of the ConfigMaps that it needs.
    pub(crate) presence: BTreeMap<ObjectId, Presence>,
    /// The whole pods of each namespace in which a release drops a ConfigMap, or drops or changes a Secret.
    pub(crate) pods: BTreeMap<String, Vec<Value>>,
    /// The rejected objects that were validated as new ones, because a force option deletes them.
    pub(crate) recreated: BTreeSet<ObjectId>,
    /// The objects that the changes name, as the files of `-f` have them. It also has some other
    /// members of their applications.
    pub(crate) whole_objects: BTreeMap<ObjectId, Value>,
}

/// The names of some objects, by kind.
pub type NamesByKind = BTreeMap<String, BTreeSet<String>>;

impl ChangeLookups {
    /// Finds an object of the files. A cluster-scoped one may be asked for with a default namespace.
    pub(crate) fn whole_object(&self, id: &ObjectId) -> Option<&Value> {
        let without_namespace = || ObjectId { namespace: String::new(), ..id.clone() };
        self.whole_objects.get(id).or_else(|| self.whole_objects.get(&without_namespace()))
    }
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
    pub(crate) fn new(group: &str, kind: &str, namespace: &str, name: &str) -> Self {
        let [group, kind, namespace, name] = [group, kind, namespace, name].map(str::to_owned);
        Self { group, kind, namespace, name }
    }

    pub(crate) fn of(object: &Value) -> Self {
        let text = |pointer| object.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
        let group = text("/apiVersion").split_once('/').map_or("", |(group, _)| group);
        Self::new(group, text("/kind"), text("/metadata/namespace"), text("/metadata/name"))
    }

    /// Returns whether both are the same object. A cluster-scoped one may have a default namespace.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        (&self.name, &self.kind, &self.group) == (&other.name, &other.kind, &other.group)
            && (self.namespace == other.namespace
                || self.namespace.is_empty()
                || other.namespace.is_empty())
    }

    pub(crate) fn is_secret(&self) -> bool {
        self.group.is_empty() && self.kind == "Secret"
    }
}

impl fmt::Display for ObjectId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.kind, self.name)
    }
}

/// The annotation with which an object survives its removal from a release.
pub(crate) const RESOURCE_POLICY: &str = "helm.sh/resource-policy";

/// Whether an object exists, and whether Helm may delete it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Presence {
    Absent,
    Present,
    /// It has the resource policy `keep`.
    Kept,
}

impl Presence {
    pub(crate) fn of(object: Option<&Value>) -> Self {
        match object {
            None => Self::Absent,
            Some(it) if it["metadata"]["annotations"][RESOURCE_POLICY] == "keep" => Self::Kept,
            Some(_) => Self::Present,
        }
    }
}

/// The dry run of a `helm upgrade`.
#[derive(Clone, Debug, Default)]
pub(crate) struct HelmUpgrade {
    /// The release as JSON.
    pub output: String,
    /// The namespace of the release.
    pub namespace: String,
    pub is_install: bool,
    /// The manifest that the upgrade replaces. It is empty for an installation.
    pub previous_manifest: String,
    /// The hooks of that revision, if a new one is a Secret.
    pub previous_hooks: String,
    /// The values that the user gave the revision that it replaces.
    pub previous_values: Value,
    /// The files in the chart's `crds` directories, if Helm installs them.
    pub definitions: String,
    pub options: HelmOptions,
    /// The values of the command, which no document may repeat.
    pub values: Vec<String>,
    /// Why Helm cannot store the release, if it cannot.
    pub storage_error: Option<&'static str>,
    pub unchecked: Vec<UncheckedPart>,
}

/// A part of a Helm command that the prediction does not cover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UncheckedPart {
    /// A flag that has no row in the table of flags.
    Flag(String),
    /// The manifest comes from `helm template`, because the cluster lacks the chart's definitions.
    Rendering,
    /// The `crds` directories could not be read.
    Definitions,
}

/// The flags that change how Helm applies a release.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct HelmOptions {
    pub force_conflicts: bool,
    pub force_replace: bool,
    pub no_hooks: bool,
    pub create_namespace: bool,
    pub recreate_pods: bool,
    /// `None` if Helm waits only for hooks.
    pub wait: Option<Readiness>,
    pub wait_for_jobs: bool,
    pub timeout: Duration,
    pub rolls_back: bool,
    pub cleans_up: bool,
    pub is_helm4: bool,
}

/// The rules by which Helm decides that a workload is ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Readiness {
    /// `pkg/kube/ready.go`, in Helm 3 and with `--wait=legacy`.
    Legacy,
    /// `pkg/kube/statuswait.go`, in Helm 4.
    Watcher,
}

/// The result of applying an object in a dry run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ServerAnswer {
    /// The whole object before and after. A new object has no `live` one.
    Stored {
        live: Option<Value>,
        object: Value,
    },
    Rejected(Rejection),
    NotValidated(NotValidated),
}

/// The reason why the API server neither accepted nor rejected an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NotValidated {
    Secret,
    Forbidden,
    /// An earlier part of the change writes the same object.
    ChangedEarlier,
    /// The change itself provides what the server misses, which is named here.
    Cured(&'static str),
    /// The server misses the object's namespace, or an object that it refers to.
    NotFound,
    NoVerdict(String),
}

impl NotValidated {
    /// Returns whether the imitation of the server may decide instead.
    pub(crate) fn is_imitated(&self) -> bool {
        matches!(self, Self::Secret | Self::Forbidden | Self::ChangedEarlier | Self::Cured(_))
    }
}

impl fmt::Display for NotValidated {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Secret => "Secrets are not sent",
            Self::Forbidden => "you lack the permission for a dry run",
            Self::ChangedEarlier => "a dry run does not see an earlier change of the same object",
            Self::Cured(what) => return write!(formatter, "some need a new {what} of the change"),
            Self::NotFound => "a namespace or another object does not exist",
            Self::NoVerdict(why) => why,
        })
    }
}

/// Why the API server or Helm rejects an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// The rejected object, such as "Deployment web".
    pub subject: String,
    /// The rest of the sentence, such as "is invalid: …". It may quote values of the user.
    pub problem: String,
    pub cause: RejectionCause,
    /// The condition under which the object is accepted after all, as a clause.
    pub unless: Option<String>,
}

impl Rejection {
    pub(crate) fn new(
        cause: RejectionCause,
        subject: impl fmt::Display,
        problem: impl Into<String>,
    ) -> Self {
        Self { subject: subject.to_string(), problem: problem.into(), cause, unless: None }
    }

    /// Returns the reason as a sentence without a period.
    pub(crate) fn why(&self) -> String {
        format!("{} {}", self.subject, self.problem)
    }

    pub(crate) fn unless(self, condition: impl Into<String>) -> Self {
        Self { unless: Some(condition.into()), ..self }
    }
}

/// The kinds of rejection that have advice or a cure of their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RejectionCause {
    Invalid,
    InvalidMetadata,
    /// The object has a field or a type that its schema lacks.
    Schema,
    /// The cluster does not serve the object's kind.
    UnknownKind,
    /// Admission denies the object.
    Denied,
    Immutable,
    /// The selector of a workload changed.
    Selector,
    /// The `volumeClaimTemplates` of a StatefulSet changed.
    ClaimTemplates,
    /// Another manager owns a field.
    Conflict,
    /// The strategy is `Recreate`, but `rollingUpdate` is still set.
    LeftoverRollingUpdate,
    /// A hook of an earlier operation still exists.
    LeftoverHook,
    /// A webhook that has to admit the object has no endpoint.
    WebhookDown,
    /// A flag contradicts the way in which the release is applied.
    HelmFlag,
    /// Helm cannot store the release.
    HelmStorage,
    /// The annotation of a client-side apply cannot hold the manifest.
    TooLargeForClient,
}

impl RejectionCause {
    /// Returns whether the server answers with `Invalid` or `Conflict`, which a force option overrides.
    pub(crate) const fn is_invalid_object(self) -> bool {
        matches!(
            self,
            Self::Invalid
                | Self::InvalidMetadata
                | Self::Immutable
                | Self::Selector
                | Self::ClaimTemplates
                | Self::Conflict
                | Self::LeftoverRollingUpdate
        )
    }

    /// Classifies the rejection of a field.
    pub(crate) fn of_field(kind: &str, field: &str) -> Self {
        match (kind, field) {
            ("Deployment", "spec.strategy.rollingUpdate") => Self::LeftoverRollingUpdate,
            ("StatefulSet", "spec.volumeClaimTemplates") => Self::ClaimTemplates,
            ("Deployment" | "DaemonSet" | "StatefulSet", "spec.selector") => Self::Selector,
            ("StatefulSet" | "PersistentVolumeClaim", "spec")
            | ("Job", "spec.template")
            | (_, "spec.selector" | "spec.clusterIPs[0]" | "roleRef") => Self::Immutable,
            _ if field.starts_with("metadata") => Self::InvalidMetadata,
            _ => Self::Invalid,
        }
    }
}

impl From<Rejection> for String {
    fn from(rejection: Rejection) -> Self {
        rejection.why()
    }
}
