//! Helm releases: runs `helm upgrade` as a dry run, reads what it prints, and finds what an upgrade
//! deletes. `search` finds the values that make a fix, and `values_upgrade` renders them.
//!
//! # Add a Helm flag
//!
//! A flag without a row makes the answer `unknown`, and fails the control-plane test that compares
//! the table with the `--help` of Helm 3 and 4.
//!
//! 1. Add a row to `HELM_FLAGS` in `flags.rs`, in alphabetical order: `switch`, or `valued` if it
//!    takes the next argument. Read Helm's source to choose its `Treatment`.
//! 2. If it changes the real upgrade but not the dry run, add it to `HelmOptions`
//!    (`src/cluster/change_lookups.rs`), and set it in `options` in `command.rs`. Then use it where
//!    the prediction needs it. `no_hooks` is a short example.
//! 3. The derived trial runs each switch by itself. For a flag with a value, add an example in
//!    `tests/control_plane/upgrades/derive.rs`.

pub(super) mod command;
pub(super) mod dry_run;
pub(super) mod flags;
mod mask;
pub(super) mod output;
mod process;
pub(super) mod search;
pub(super) mod values_upgrade;

use serde_json::{Value, json};

use crate::cluster::change_lookups::{
    HelmOptions, ObjectId, Presence, RESOURCE_POLICY, Rejection, RejectionCause, UncheckedPart,
};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Meta;
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::str_or_empty;

use super::deletions;

const RELEASE_NAME: &str = "meta.helm.sh/release-name";
const RELEASE_NAMESPACE: &str = "meta.helm.sh/release-namespace";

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
    /// The Secrets among the hooks of that revision.
    pub previous_hook_secrets: Vec<Value>,
    /// The objects in `crds` that Helm installs first.
    pub definitions: Vec<Value>,
    pub options: HelmOptions,
    /// The values that the user supplied.
    values: Vec<String>,
    /// The values that the user supplied, as Helm prints them.
    config: Value,
    /// The keys of the previous values that it no longer has.
    pub dropped_values: Vec<String>,
    storage_error: Option<&'static str>,
    unchecked: Vec<UncheckedPart>,
}

/// Returns whether an object belongs to any release.
pub(super) fn is_managed(object: &Value) -> bool {
    object["metadata"]["annotations"][RELEASE_NAME].is_string()
}

/// Like [`is_managed`], for an object of a snapshot.
pub(super) fn is_managed_meta(meta: &Meta) -> bool {
    meta.annotations.contains_key(RELEASE_NAME)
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
        self.previous.iter().flatten().find(|it| ObjectId::of(it).is_same(id))
    }

    pub(super) fn key(&self) -> WorkloadKey {
        WorkloadKey::new("Release", &self.namespace, &self.name)
    }

    /// Removes the user's values from a message.
    pub(super) fn mask(&self, message: &str) -> String {
        mask::mask(message, &self.values)
    }

    /// Returns why Helm fails by itself, although its dry run passes (`pkg/kube/client.go`, Update).
    pub(super) fn failure(&self) -> Option<Rejection> {
        let HelmOptions { force_replace, force_conflicts, .. } = self.options;
        let (cause, why) = match (self.storage_error, self.applies_on_server) {
            (Some(why), _) => (RejectionCause::HelmStorage, why),
            _ if self.is_install => return None,
            (_, Some(true)) if force_replace => (
                RejectionCause::HelmFlag,
                "is applied on the server, where --force-replace and --force are not allowed",
            ),
            (_, Some(false)) if force_conflicts => (
                RejectionCause::HelmFlag,
                "is applied by the client, where --force-conflicts is not allowed",
            ),
            _ => return None,
        };
        Some(Rejection::new(cause, format!("release {}", self.name), why))
    }

    /// Returns a gap for each part of the command that was not checked.
    pub(super) fn gaps(&self) -> impl Iterator<Item = Gap> {
        self.unchecked.iter().filter_map(|part| {
            let (what, why) = match part {
                UncheckedPart::Flag(flag) => return flags::coverage(flag).gap().cloned(),
                UncheckedPart::Rendering => (
                    "what the chart renders once its definitions exist",
                    "Helm's dry run needs the definitions in crds/; apply them first for a full answer",
                ),
                UncheckedPart::Definitions => {
                    ("the definitions in the chart's crds/", "`helm template` fails for this chart")
                }
            };
            Some(Gap::undecided(what, why).decisive())
        })
    }

    /// Returns the objects that only the previous manifest has. `kept` are those of the new one.
    pub(super) fn dropped(&self, kept: &[ObjectId]) -> impl Iterator<Item = &Value> {
        self.previous.iter().flatten().filter(|object| {
            let id = ObjectId::of(object);
            !kept.iter().any(|it| it.is_same(&id))
        })
    }

    /// Returns the objects that the upgrade deletes (`pkg/kube/client.go`, update). Only the live
    /// object's policy protects it, so the manifest counts only if that was not read.
    pub(super) fn deletions(&self, snapshot: &Snapshot, kept: &[ObjectId]) -> Vec<ObjectId> {
        if self.previous.is_none() {
            let marked = Kind::ALL.iter().flat_map(|kind| {
                let metas = snapshot.objects.metas(*kind).filter(|meta| self.may_delete(meta));
                metas.map(|meta| deletions::id_of(*kind, meta))
            });
            return marked.filter(|id| !kept.iter().any(|it| it.is_same(id))).collect();
        }
        let deleted = self.dropped(kept).filter(|object| {
            let live = deletions::presence(snapshot, &ObjectId::of(object));
            live.unwrap_or(Presence::of(Some(object))) == Presence::Present
        });
        deleted.map(ObjectId::of).collect()
    }

    /// Returns whether an object's annotations tie it to the release, and do not protect it.
    fn may_delete(&self, meta: &Meta) -> bool {
        let annotation = |name| meta.annotations.get_str(name);
        annotation(RELEASE_NAME) == Some(&self.name)
            && annotation(RELEASE_NAMESPACE).unwrap_or(&meta.namespace) == self.namespace
            && annotation(RESOURCE_POLICY) != Some("keep")
            // ReplicaSets inherit the annotations of their Deployment.
            && meta.controller().is_none()
            && !self.is_install
    }
}
