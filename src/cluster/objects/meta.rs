//! Object metadata, owner references and timestamps.

use jiff::Timestamp;
use serde::de::{IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::cluster::objects::WorkloadKind;
use crate::cluster::shared::Shared;

use super::StringMap;
use super::managed_fields::{ManagedFields, REMOVED_HPA_VERSIONS};
use super::slim::{is_zero, map_only, nullable};

/// The annotation in which `kubectl apply` stores the manifest. Its value is reduced to a removed
/// autoscaler API version or to [`SETS_REPLICAS`], if it contains either.
pub(crate) const LAST_APPLIED_ANNOTATION: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// The substring that shows that an applied manifest sets `replicas`.
pub(crate) const SETS_REPLICAS: &str = "\"replicas\":";

/// The annotation on objects that OpenShift's cluster version operator applies from its release
/// image. The operator reverts manual changes to them (openshift/cluster-version-operator:
/// `docs/dev/operators.md`).
pub(crate) const OPENSHIFT_RELEASE_ANNOTATION: &str =
    "include.release.openshift.io/self-managed-high-availability";

/// Finding codes that the owners of a workload or a namespace accept, separated by commas.
pub(crate) const ACCEPT_ANNOTATION: &str = "gpustack-ha/accept";

/// The annotation of a node in which a drain records its changes.
pub(crate) const RECORD_ANNOTATION: &str = "gpustack-ha/record";

/// The start of the annotations of nodes that hold the progress of a maintenance. Its id follows.
pub(crate) const PROGRESS_ANNOTATION_PREFIX: &str = "gpustack-ha/run-";

/// The annotation of a node that a drain of another node has uncordoned.
pub(crate) const OPENED_ANNOTATION: &str = "gpustack-ha/uncordoned";

/// An annotation whose only purpose is to make the disruption controller resync a PDB.
pub(crate) const RESYNC_ANNOTATION: &str = "gpustack-ha/recount";

/// Annotations that the rules read. All others are dropped, because some contain whole manifests,
/// including any sensitive values.
const RETAINED_ANNOTATIONS: &[&str] = &[
    "argocd.argoproj.io/hook",
    "argocd.argoproj.io/sync-options",
    "argocd.argoproj.io/tracking-id",
    "batch.kubernetes.io/job-index-failure-count",
    "etcd.k3s.cattle.io/node-name",
    "etcd.rke2.cattle.io/node-name",
    "cluster-autoscaler.kubernetes.io/safe-to-evict",
    "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes",
    "cluster-autoscaler.kubernetes.io/scale-down-disabled",
    "cluster.x-k8s.io/cluster-namespace",
    "cluster.x-k8s.io/machine",
    "controller.kubernetes.io/pod-deletion-cost",
    "kubernetes.io/ingress.class",
    ACCEPT_ANNOTATION,
    OPENED_ANNOTATION,
    RECORD_ANNOTATION,
    RESYNC_ANNOTATION,
    "karpenter.sh/do-not-disrupt",
    LAST_APPLIED_ANNOTATION,
    OPENSHIFT_RELEASE_ANNOTATION,
    "kubernetes.io/config.mirror",
    "kustomize.toolkit.fluxcd.io/force",
    "kustomize.toolkit.fluxcd.io/prune",
    "kustomize.toolkit.fluxcd.io/reconcile",
    "kustomize.toolkit.fluxcd.io/ssa",
    "machineconfiguration.openshift.io/desiredDrain",
    "machineconfiguration.openshift.io/lastAppliedDrain",
    "helm.sh/hook",
    "helm.sh/resource-policy",
    "meta.helm.sh/release-name",
    "meta.helm.sh/release-namespace",
    "pv.kubernetes.io/bind-completed",
    "reloader.stakater.com/auto",
    "reloader.stakater.com/search",
    "configmap.reloader.stakater.com/auto",
    "configmap.reloader.stakater.com/reload",
    "configmaps.exclude.reloader.stakater.com/reload",
    "secret.reloader.stakater.com/auto",
    "secret.reloader.stakater.com/reload",
    "secrets.exclude.reloader.stakater.com/reload",
    "storageclass.beta.kubernetes.io/is-default-class",
    "storageclass.kubernetes.io/is-default-class",
    "talos.dev/cordoned",
    "volume.beta.kubernetes.io/storage-class",
    "volume.kubernetes.io/selected-node",
    "weave.works/kured-reboot-in-progress",
    "worker.gpustack.ai/elastic-boot-width",
];

fn deserialize_annotations<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Shared<StringMap>, D::Error> {
    struct AnnotationsVisitor;

    impl<'de> Visitor<'de> for AnnotationsVisitor {
        type Value = StringMap;

        fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            formatter.write_str("a map")
        }

        fn visit_none<E>(self) -> Result<StringMap, E> {
            Ok(StringMap::new())
        }

        fn visit_unit<E>(self) -> Result<StringMap, E> {
            Ok(StringMap::new())
        }

        fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<StringMap, D::Error> {
            deserializer.deserialize_map(self)
        }

        fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<StringMap, A::Error> {
            let mut annotations = StringMap::new();
            while let Some(AnnotationKey(name)) = map.next_key()? {
                match name.as_deref() {
                    Some(LAST_APPLIED_ANNOTATION) => {
                        let manifest: String = map.next_value()?;
                        let mut parts = REMOVED_HPA_VERSIONS.iter().chain([&SETS_REPLICAS]);
                        if let Some(part) = parts.find(|part| manifest.contains(**part)) {
                            annotations.insert(LAST_APPLIED_ANNOTATION.into(), (*part).into());
                        }
                    }
                    Some(name) => {
                        annotations.insert(name.into(), map.next_value()?);
                    }
                    None => {
                        map.next_value::<IgnoredAny>()?;
                    }
                }
            }
            Ok(annotations)
        }
    }

    /// An annotation key; `None` if no rule reads it.
    struct AnnotationKey(Option<std::borrow::Cow<'static, str>>);

    impl<'de> Deserialize<'de> for AnnotationKey {
        fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
            deserializer.deserialize_identifier(Self(None))
        }
    }

    impl Visitor<'_> for AnnotationKey {
        type Value = Self;

        fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            formatter.write_str("text")
        }

        fn visit_str<E>(self, name: &str) -> Result<Self, E> {
            if name.starts_with(PROGRESS_ANNOTATION_PREFIX) {
                return Ok(Self(Some(name.to_owned().into())));
            }
            Ok(Self(
                RETAINED_ANNOTATIONS.iter().copied().find(|read| *read == name).map(Into::into),
            ))
        }
    }

    deserializer.deserialize_option(AnnotationsVisitor).map(Shared::new)
}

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

/// Object metadata in its serialized form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(rename_all = "camelCase", default, remote = "Self")]
pub struct ObjectMeta {
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub name: String,
    /// Namespace; empty for cluster-scoped objects.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub namespace: Shared<String>,
    /// UID; empty in files written by hand.
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub uid: String,
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    pub labels: Shared<StringMap>,
    /// Only the annotations that the rules read.
    #[serde(deserialize_with = "deserialize_annotations", skip_serializing_if = "is_zero")]
    pub annotations: Shared<StringMap>,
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
            others: match written.uid.is_empty() {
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
