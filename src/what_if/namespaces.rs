//! Checks that the namespaces of manifests exist, and are the intended ones.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::fixes::owner;
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty, was_read};

use super::hooks::Phase;
use super::input::Input;
use super::manifest::{Manifests, placed};

impl Manifests {
    /// Returns whether the namespace of an object is created before the object. Helm stores a
    /// release and runs its first hooks before it applies a Namespace of the manifest.
    pub(super) fn creates_namespace_for(&self, object: &Value) -> bool {
        let name = str_or_empty(&object["metadata"]["namespace"]);
        if self.syncs.iter().any(|sync| sync.created_namespace.as_deref() == Some(name)) {
            return true;
        }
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
                    {namespace}. Add -n {other}, or -n {namespace} if it is new"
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

/// Gives the objects of several releases the namespaces of those, as `helmfile template` needs it. One
/// `-n` would fit only one of them. Returns `None` unless the releases are in different namespaces.
pub(super) fn by_release(snapshot: &Snapshot, input: &Input) -> Option<Input> {
    if !input.is_rendered_by_helm || !input.releases.is_empty() {
        return None;
    }
    let mut installed: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for kind in [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet] {
        for release in snapshot.objects.metas(kind).filter_map(owner::release_of) {
            installed.entry(release.name).or_default().insert(release.namespace);
        }
    }
    let namespace_of = |object: &Value| {
        let all =
            installed.get(object["metadata"]["labels"]["app.kubernetes.io/instance"].as_str()?)?;
        if all.len() == 1 { all.first() } else { None }
    };
    if input.objects.iter().filter_map(namespace_of).collect::<BTreeSet<_>>().len() < 2 {
        return None;
    }

    let place = |object: &Value| match namespace_of(object) {
        Some(namespace) => placed(object, namespace),
        None => object.clone(),
    };
    Some(Input {
        objects: input.objects.iter().map(place).collect(),
        is_rendered_by_helm: true,
        releases: Vec::new(),
    })
}

fn is_namespace(object: &Value, name: &str) -> bool {
    object["kind"] == "Namespace" && object["metadata"]["name"] == name
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn several_releases_get_their_own_namespaces() {
        let installed = ["a", "b"].map(|name| {
            format!("{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: of-{name}, annotations: {{meta.helm.sh/release-name: {name}}}}}}}")
        });
        let cluster = crate::kubernetes::testing::snapshot(&installed.join("\n---\n"));
        let placed = |releases: &[&str]| {
            let object = |name| serde_json::json!({"metadata": {"labels": {"app.kubernetes.io/instance": name}}});
            let objects = releases.iter().map(object).collect();
            let input = by_release(
                &cluster,
                &Input { objects, is_rendered_by_helm: true, ..Input::default() },
            )?;
            Some(
                input
                    .objects
                    .iter()
                    .map(|object| object["metadata"]["namespace"].clone())
                    .collect::<Vec<_>>(),
            )
        };
        assert_eq!(placed(&["a", "b"]).unwrap(), ["of-a", "of-b"]);
        assert_eq!(placed(&["a"]), None);
    }
}
