//! The annotations that the rules read.

use serde::de::{IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::cluster::shared::Shared;

use super::StringMap;
use super::managed_fields::REMOVED_HPA_VERSIONS;
use super::slim::expect_retained;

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

/// The number of a ReplicaSet in the history of its Deployment.
pub(crate) const REVISION_ANNOTATION: &str = "deployment.kubernetes.io/revision";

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
    "cnpg.io/fencedInstances",
    "controller.kubernetes.io/pod-deletion-cost",
    "kubernetes.io/ingress.class",
    ACCEPT_ANNOTATION,
    OPENED_ANNOTATION,
    RECORD_ANNOTATION,
    RESYNC_ANNOTATION,
    REVISION_ANNOTATION,
    "karpenter.sh/do-not-disrupt",
    LAST_APPLIED_ANNOTATION,
    OPENSHIFT_RELEASE_ANNOTATION,
    "kubernetes.io/config.mirror",
    "kueue.x-k8s.io/pod-group-name",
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

/// The annotation that only the simulated replacement of a pod has.
pub(crate) const REPLACES_ANNOTATION: &str = "gpustack-ha/replaces";

/// The annotations that an object keeps. A test fails if it asks for one that the reader drops,
/// because that would always seem absent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(transparent)]
pub struct Annotations(Shared<StringMap>);

pub(super) fn is_retained(key: &str) -> bool {
    RETAINED_ANNOTATIONS.contains(&key) || key.starts_with(PROGRESS_ANNOTATION_PREFIX)
}

impl Annotations {
    pub fn get_str(&self, key: &str) -> Option<&str> {
        expect_retained(
            is_retained(key) || key == REPLACES_ANNOTATION,
            key,
            "RETAINED_ANNOTATIONS",
        );
        self.0.get_str(key)
    }

    pub fn contains_key(&self, key: &str) -> bool {
        self.get_str(key).is_some()
    }

    /// Returns all that were kept.
    pub fn retained(&self) -> &StringMap {
        &self.0
    }
}

impl From<StringMap> for Annotations {
    fn from(map: StringMap) -> Self {
        Self(Shared::new(map))
    }
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Annotations, D::Error> {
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

    deserializer.deserialize_option(AnnotationsVisitor).map(Annotations::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic = "add example.com/new to RETAINED_ANNOTATIONS"]
    fn asking_for_a_dropped_annotation_fails_a_test() {
        Annotations::default().get_str("example.com/new");
    }
}
