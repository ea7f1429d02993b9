//! Checks that the namespaces of manifests exist, and are the intended ones.

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty, was_read};

use super::hooks::Phase;
use super::manifest::Manifests;

impl Manifests {
    /// Returns whether the namespace of an object is created before the object. Helm stores a
    /// release and runs its first hooks before it applies a Namespace of the manifest.
    pub(super) fn creates_namespace_for(&self, object: &Value) -> bool {
        let name = str_or_empty(&object["metadata"]["namespace"]);
        let runs_first =
            |it: &Value| self.lifecycle(it).is_some_and(|it| it.phase.includes(Phase::Before));
        if let Some(release) = self.releases.iter().find(|it| it.namespace == name) {
            // The flags of a piped dry run are not known.
            if release.previous.is_some() || !self.documents().any(|it| is_namespace(it, name)) {
                return release.options.create_namespace;
            }
        }
        self.documents().any(|it| is_namespace(it, name) && (runs_first(it) || !runs_first(object)))
    }

    /// Says which workload exists only in another namespace than the one that it defaults to.
    pub(super) fn forgotten_namespace(&self, snapshot: &Snapshot) -> Option<String> {
        self.objects.iter().find_map(|edit| {
            let ObjectEdit { kind, namespace, name, .. } = edit;
            if !self.without_namespace.contains(&edit.workload_key())
                || edit.current_object(snapshot).is_some()
            {
                return None;
            }
            let other = &snapshot.objects.metas(*kind).find(|it| it.name == *name)?.namespace;
            Some(format!(
                "the manifest of {name} names no namespace, and {name} exists in {other}, not in \
                    {namespace}; add -n {other}, or -n {namespace} if it is new"
            ))
        })
    }

    /// Returns a namespace that the objects need, and that neither exists nor is created in time.
    pub(super) fn missing_namespace(&self, snapshot: &Snapshot) -> Option<&str> {
        // Every cluster has `default`. Files without it list only some namespaces.
        let has_all = snapshot.complete || snapshot.namespaces.find("", "default").is_some();
        if !has_all || !was_read(snapshot, Kind::Namespace, "") {
            return None;
        }
        let inhabited = snapshot.objects.namespaces();
        let namespaces = self.written().map(|it| (it, str_or_empty(&it["metadata"]["namespace"])));
        let mut missing = namespaces.filter(|(object, name)| {
            !matches!(*name, "" | "default")
                && !inhabited.contains(name)
                && snapshot.namespaces.find("", name).is_none()
                && !self.creates_namespace_for(object)
        });
        missing.next().map(|(_, name)| name)
    }
}

fn is_namespace(object: &Value, name: &str) -> bool {
    object["kind"] == "Namespace" && object["metadata"]["name"] == name
}
