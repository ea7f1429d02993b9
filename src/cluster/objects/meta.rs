//! Object metadata, owner references, UIDs and timestamps.

use jiff::Timestamp;
use serde::de::Visitor;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::cluster::objects::WorkloadKind;
use crate::cluster::shared::Shared;

use super::StringMap;
use super::annotations::{self, Annotations};
use super::managed_fields::ManagedFields;
use super::slim::{is_zero, map_only, nullable};

map_only!(OwnerReference, ObjectMeta);

/// Deserializes an owner's `apiVersion`, and maps the versions that Kubernetes 1.16 removed to
/// `apps/v1`.
fn deserialize_api_version<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let version: String = nullable(deserializer)?;
    Ok(match version.as_str() {
        "extensions/v1beta1" | "apps/v1beta1" | "apps/v1beta2" => "apps/v1".to_owned(),
        _ => version,
    })
}

/// A reference to the object that owns another one.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "camelCase", default, remote = "Self")]
pub struct OwnerReference {
    /// Group and version, such as `apps/v1`.
    #[serde(deserialize_with = "deserialize_api_version", skip_serializing_if = "is_zero")]
    pub api_version: String,
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub kind: WorkloadKind,
    /// Name of the owner, in the namespace of the owned object or cluster-scoped.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub name: String,
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub uid: String,
    /// Whether this owner is the managing controller; at most one is.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub controller: bool,
}

impl OwnerReference {
    /// Returns the API group, which is empty for the core group.
    pub fn group(&self) -> &str {
        self.api_version.split_once('/').map_or("", |(group, _)| group)
    }
}

/// A Kubernetes timestamp with microsecond precision. A missing or unparsable value is treated as
/// unset, because no rule could use it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(i64);

impl Time {
    const NONE: Self = Self(i64::MIN);

    /// Returns the timestamp, or `None` if it is unset.
    pub fn get(self) -> Option<Timestamp> {
        match self {
            Self::NONE => None,
            Self(microseconds) => Timestamp::from_microsecond(microseconds).ok(),
        }
    }
}

impl Default for Time {
    fn default() -> Self {
        Self::NONE
    }
}

impl From<Timestamp> for Time {
    fn from(time: Timestamp) -> Self {
        Self(time.as_microsecond())
    }
}

impl std::fmt::Debug for Time {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.get().fmt(formatter)
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TimeVisitor;

        impl<'de> Visitor<'de> for TimeVisitor {
            type Value = Time;

            fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str("a point in time")
            }

            fn visit_newtype_struct<D: Deserializer<'de>>(
                self,
                deserializer: D,
            ) -> Result<Time, D::Error> {
                let text = Option::<String>::deserialize(deserializer)?;
                Ok(text
                    .and_then(|text| text.parse::<Timestamp>().ok())
                    .map_or(Time::NONE, Time::from))
            }

            /// Reads Unix seconds, which only the protobuf decoder produces.
            fn visit_i64<E: serde::de::Error>(self, seconds: i64) -> Result<Time, E> {
                Ok(Timestamp::from_second(seconds).map_or(Time::NONE, Time::from))
            }
        }

        deserializer.deserialize_newtype_struct("Time", TimeVisitor)
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.get().map(|time| time.to_string()).serialize(serializer)
    }
}

/// The UID in an object's metadata. The reader drops that of a pod, so only [`HasUid`] shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize)]
#[serde(transparent)]
pub struct Uid(String);

impl Uid {
    fn write<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

impl From<&str> for Uid {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

/// A kind whose UID is kept. It is empty in files written by hand.
pub(crate) trait HasUid {
    fn uid(&self) -> &str;
}

macro_rules! has_uid {
    ($($kind:ident),*) => {
        $(impl HasUid for super::$kind {
            fn uid(&self) -> &str {
                &self.metadata.uid.0
            }
        })*
    };
}

has_uid!(DaemonSet, Deployment, Node, PersistentVolumeClaim, ReplicaSet, StatefulSet);

/// Object metadata in its serialized form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(rename_all = "camelCase", default, remote = "Self")]
pub struct ObjectMeta {
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub name: String,
    /// Namespace; empty for cluster-scoped objects.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub namespace: Shared<String>,
    #[serde(
        deserialize_with = "nullable",
        serialize_with = "Uid::write",
        skip_serializing_if = "is_zero"
    )]
    pub uid: Uid,
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub labels: Shared<StringMap>,
    /// Only the annotations that the rules read.
    #[serde(deserialize_with = "annotations::deserialize", skip_serializing_if = "is_zero")]
    pub annotations: Annotations,
    /// Incremented on each change of the spec.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub generation: i64,
    #[serde(skip_serializing_if = "is_zero")]
    pub creation_timestamp: Time,
    /// The end of the grace period; set only while the object is terminating.
    #[serde(skip_serializing_if = "is_zero")]
    pub deletion_timestamp: Time,
    /// Finalizers, which keep a deleted object until they are removed.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub finalizers: Shared<Vec<String>>,
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub owner_references: Shared<Vec<OwnerReference>>,
    #[serde(skip_serializing_if = "is_zero")]
    pub managed_fields: ManagedFields,
}

/// Object metadata in memory. The pods of a workload differ only in name, so they share one copy of
/// the other fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(from = "ObjectMeta", into = "ObjectMeta")]
pub struct Meta {
    pub name: String,
    /// Namespace; empty for cluster-scoped objects.
    pub namespace: Shared<String>,
    /// The remaining fields, with an empty name and namespace.
    others: Shared<ObjectMeta>,
}

impl From<ObjectMeta> for Meta {
    fn from(mut written: ObjectMeta) -> Self {
        Self {
            name: std::mem::take(&mut written.name),
            namespace: std::mem::take(&mut written.namespace),
            others: match written.uid.0.is_empty() {
                true => Shared::new(written),
                false => Shared::unpooled(written),
            },
        }
    }
}

impl From<Meta> for ObjectMeta {
    fn from(meta: Meta) -> Self {
        Self { name: meta.name, namespace: meta.namespace, ..(*meta.others).clone() }
    }
}

impl std::ops::Deref for Meta {
    type Target = ObjectMeta;

    fn deref(&self) -> &ObjectMeta {
        &self.others
    }
}

impl std::ops::DerefMut for Meta {
    fn deref_mut(&mut self) -> &mut ObjectMeta {
        &mut self.others
    }
}

impl Meta {
    /// Returns false only if both have a UID, and it differs.
    pub(crate) fn may_be(&self, owner: &OwnerReference) -> bool {
        self.uid.0.is_empty() || owner.uid.is_empty() || self.uid.0 == owner.uid
    }

    /// Returns a mark of a tool, which is an annotation if the reader keeps one of that name, or a label.
    pub(crate) fn mark(&self, key: &str) -> Option<&str> {
        let annotation = annotations::is_retained(key).then(|| self.annotations.get_str(key));
        annotation.flatten().or(self.labels.get_str(key))
    }

    /// Returns the managing controller, if any
    /// (`k8s.io/apimachinery/pkg/apis/meta/v1/controller_ref.go`).
    pub fn controller(&self) -> Option<&OwnerReference> {
        self.owner_references.iter().find(|owner| owner.controller)
    }

    /// Returns whether the object has a deletion timestamp.
    pub(crate) fn is_terminating(&self) -> bool {
        self.deletion_timestamp != Time::NONE
    }
}
