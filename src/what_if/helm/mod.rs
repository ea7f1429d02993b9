//! Helm releases: runs `helm upgrade` as a dry run, reads what it prints, and finds what an upgrade
//! deletes.

pub(super) mod command;
pub(super) mod output;

use serde_json::{Value, json};

use crate::cluster::change_lookups::{HelmOptions, ObjectId};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Meta;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty};

const RELEASE_NAME: &str = "meta.helm.sh/release-name";
const RELEASE_NAMESPACE: &str = "meta.helm.sh/release-namespace";
const RESOURCE_POLICY: &str = "helm.sh/resource-policy";

/// A release that a change installs or upgrades.
#[derive(Clone, Debug, Default)]
pub(super) struct Release {
    pub name: String,
    pub namespace: String,
    pub is_install: bool,
    /// `None` unless Helm printed its `apply_method`.
    pub applies_on_server: Option<bool>,
    /// The objects of the manifest that it replaces, if they are known.
    pub previous: Option<Vec<Value>>,
    pub options: HelmOptions,
}

/// Returns whether two objects are the same. A cluster-scoped one may have a default namespace.
pub(super) fn is_same_object(one: &ObjectId, other: &ObjectId) -> bool {
    (&one.name, &one.kind, &one.group) == (&other.name, &other.kind, &other.group)
        && (one.namespace == other.namespace
            || one.namespace.is_empty()
            || other.namespace.is_empty())
}

/// Returns whether an object belongs to any release.
pub(super) fn is_managed(object: &Value) -> bool {
    object["metadata"]["annotations"][RELEASE_NAME].is_string()
}

impl Release {
    /// Adds the namespace and the marks that Helm gives an object (`pkg/action/validate.go`).
    fn adopt(&self, object: &mut Value) {
        let mut metadata = json!({});
        if object["metadata"]["annotations"][super::hooks::HELM_HOOK].is_null() {
            metadata = json!({
                "labels": {"app.kubernetes.io/managed-by": "Helm"},
                "annotations": {RELEASE_NAME: self.name, RELEASE_NAMESPACE: self.namespace},
            });
        }
        if str_or_empty(&object["metadata"]["namespace"]).is_empty() {
            metadata["namespace"] = self.namespace.as_str().into();
        }
        json_patch::merge(object, &json!({"metadata": metadata}));
    }

    pub(super) fn owns(&self, object: &Value) -> bool {
        let annotations = &object["metadata"]["annotations"];
        annotations[RELEASE_NAME] == self.name && annotations[RELEASE_NAMESPACE] == self.namespace
    }

    /// Returns the previous manifest of an object.
    pub(super) fn previous_manifest(&self, id: &ObjectId) -> Option<&Value> {
        self.previous.iter().flatten().find(|it| is_same_object(&ObjectId::of(it), id))
    }

    fn had(&self, id: &ObjectId, meta: &Meta) -> bool {
        let namespace = meta.annotations.get_str(RELEASE_NAMESPACE).unwrap_or(&meta.namespace);
        match self.previous {
            Some(_) => self.previous_manifest(id).is_some(),
            // ReplicaSets inherit the annotations of their Deployment.
            None => {
                meta.annotations.get_str(RELEASE_NAME) == Some(&self.name)
                    && namespace == self.namespace
                    && meta.controller().is_none()
                    && !self.is_install
            }
        }
    }

    /// Returns the deletions of the objects that only the previous manifest has
    /// (`pkg/kube/client.go`, update). `kept` are the objects of the new one.
    pub(super) fn deletions(&self, snapshot: &Snapshot, kept: &[ObjectId]) -> Vec<ObjectEdit> {
        let mut edits = Vec::new();
        for kind in Kind::ALL.iter().copied() {
            for meta in snapshot.objects.metas(kind) {
                if !meta.annotations.contains_key(RELEASE_NAME)
                    || meta.annotations.get_str(RESOURCE_POLICY) == Some("keep")
                {
                    continue;
                }
                let id = ObjectId {
                    group: kind.info().group.to_owned(),
                    kind: kind.info().kind.to_owned(),
                    namespace: meta.namespace.to_string(),
                    name: meta.name.clone(),
                };
                if self.had(&id, meta) && !kept.iter().any(|it| is_same_object(it, &id)) {
                    let ObjectId { namespace, name, .. } = id;
                    edits.push(ObjectEdit { kind, namespace, name, object: None });
                }
            }
        }
        edits
    }

    /// Returns the objects of the previous manifest that Helm deletes, of any kind.
    pub(super) fn dropped<'a>(&'a self, kept: &'a [ObjectId]) -> impl Iterator<Item = &'a Value> {
        self.previous.iter().flatten().filter(|object| {
            let id = ObjectId::of(object);
            object["metadata"]["annotations"][RESOURCE_POLICY] != "keep"
                && !kept.iter().any(|it| is_same_object(it, &id))
        })
    }
}
