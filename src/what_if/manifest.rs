//! Sorts the objects of manifests, and turns them into edits.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause, ServerAnswer};
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, pluralize};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty, was_read};

use super::helm::Release;
use super::hooks::{self, Phase};
use super::input::Input;
use super::{merge, other_kinds, validation};

/// API versions that no supported server has.
const REMOVED_VERSIONS: [&str; 6] = [
    "apps/v1beta1",
    "apps/v1beta2",
    "autoscaling/v2beta1",
    "autoscaling/v2beta2",
    "extensions/v1beta1",
    "policy/v1beta1",
];

/// What happens to the fields of an object that its manifest omits. kubectl and Helm remove the
/// ones that the previous manifest set, but a snapshot does not record which those are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OmittedFields {
    /// They stay. Fields that snapshots drop, such as `env`, are taken as unchanged.
    Kept,
    /// Omitted fields are removed from pod templates, strategies and PDBs, unless `managedFields`
    /// shows that another manager set them. The template's digest tells whether a rollout starts.
    Removed,
}

/// Counts of the objects that are not simulated.
#[derive(Debug, Default)]
pub(super) struct SkippedObjects {
    by_kind: BTreeMap<String, usize>,
    hooks: usize,
}

impl SkippedObjects {
    pub(super) fn add(&mut self, other: &Self) {
        self.hooks += other.hooks;
        for (kind, count) in &other.by_kind {
            *self.by_kind.entry(kind.clone()).or_default() += count;
        }
    }

    /// Describes the skipped objects by kind only, because they include Secrets.
    pub(super) fn summary(&self) -> Option<String> {
        let mut parts = Vec::new();
        if !self.by_kind.is_empty() {
            let kinds = Vec::from_iter(self.by_kind.keys().cloned());
            let objects = pluralize(self.by_kind.values().sum(), "object");
            parts.push(format!(
                "{objects} of a kind that is not simulated ({})",
                abbreviated_list(&kinds, MAX_LISTED_NAMES)
            ));
        }
        if self.hooks > 0 {
            parts.push(pluralize(self.hooks, "Helm hook"));
        }
        (!parts.is_empty()).then(|| format!("skipped {}", parts.join(" and ")))
    }
}

/// A `kubectl apply`, which writes as itself and not as an object's owner.
#[derive(Clone, Copy, Debug)]
pub(super) struct KubectlApply {
    pub server_side: bool,
    pub force_conflicts: bool,
}

/// The objects of some manifests, each with its namespace filled in.
#[derive(Debug, Default)]
pub(super) struct Manifests {
    /// The objects of simulated kinds.
    pub objects: Vec<ObjectEdit>,
    /// The objects of other kinds.
    pub others: Vec<Value>,
    /// The Jobs and Pods that are hooks, and all hooks that are never created.
    pub hooks: Vec<Value>,
    pub releases: Vec<Release>,
    pub skipped: SkippedObjects,
    /// The workloads whose namespace neither the manifest nor `-n` names.
    pub without_namespace: Vec<WorkloadKey>,
    pub kubectl: Option<KubectlApply>,
}

/// What the API server does with some manifests.
#[derive(Debug, Default)]
pub(super) struct Applied {
    pub edits: Vec<ObjectEdit>,
    pub rejected: Vec<(WorkloadKey, Rejection)>,
}

impl Applied {
    /// Returns the edits, or the first rejection.
    pub(super) fn into_edits(self) -> Result<Vec<ObjectEdit>, Rejection> {
        self.rejected.into_iter().next().map_or(Ok(self.edits), |(_, rejection)| Err(rejection))
    }
}

/// Returns the name of an object of any kind.
pub(super) fn key_of(object: &Value) -> WorkloadKey {
    let ObjectId { kind, namespace, name, .. } = ObjectId::of(object);
    WorkloadKey { kind: kind.as_str().into(), namespace, name }
}

impl Manifests {
    /// Sorts the objects of an input. Those without a namespace get `namespace`.
    pub(super) fn new(input: &Input, namespace: &str) -> Result<Self, String> {
        let mut all = Self { releases: input.releases.clone(), ..Self::default() };
        let no_hooks = all.releases.iter().any(|it| it.options.no_hooks);
        for document in input.objects.iter().filter(|it| !no_hooks || !hooks::is_hook(it)) {
            let (version, kind_name) =
                (str_or_empty(&document["apiVersion"]), str_or_empty(&document["kind"]));
            let has_namespace = !str_or_empty(&document["metadata"]["namespace"]).is_empty();
            let placed = || {
                let mut object = document.clone();
                if !has_namespace {
                    let patch = serde_json::json!({"metadata": {"namespace": namespace}});
                    json_patch::merge(&mut object, &patch);
                }
                object
            };
            let phases = [true, false].map(|is_install| hooks::phase(document, is_install));
            if phases == [Some(Phase::Never); 2]
                || hooks::is_hook(document) && hooks::pod_template(document).is_some()
            {
                all.skipped.hooks += 1;
                all.hooks.push(placed());
            } else if version.is_empty() {
                return Err(format!("a {kind_name} has no apiVersion"));
            } else if let Some(kind) = Kind::from_type_meta(version, kind_name) {
                let edit = resolve_name_and_namespace(kind, document, namespace)?;
                if !has_namespace && merge::describes_whole_workload(&edit) {
                    all.without_namespace.push(edit.workload_key());
                }
                all.objects.push(edit);
            } else {
                *all.skipped.by_kind.entry(kind_name.to_owned()).or_default() += 1;
                all.others.push(placed());
            }
        }
        Ok(all)
    }

    /// Fails if the manifests have nothing that is simulated.
    pub(super) fn check_not_empty(&self) -> Result<(), String> {
        let is_empty = self.objects.is_empty() && self.releases.is_empty();
        match self.skipped.summary().filter(|_| is_empty) {
            Some(summary) => Err(format!("it changes nothing that is simulated: {summary}")),
            None => Ok(()),
        }
    }

    /// Returns all objects except [`Self::hooks`].
    pub(super) fn documents(&self) -> impl Iterator<Item = &Value> {
        self.objects.iter().filter_map(|it| it.object.as_ref()).chain(&self.others)
    }

    pub(super) fn release_of(&self, object: &Value) -> Option<&Release> {
        self.releases.iter().find(|it| it.owns(object))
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

    /// Returns a namespace that the objects need, and that neither exists nor is created.
    pub(super) fn missing_namespace(&self, snapshot: &Snapshot) -> Option<&str> {
        // Every cluster has `default`. Files without it list only some namespaces.
        snapshot
            .namespaces
            .find("", "default")
            .filter(|_| was_read(snapshot, Kind::Namespace, ""))?;
        let is_created = |name: &str| {
            self.objects.iter().any(|it| it.kind == Kind::Namespace && it.name == name)
                || self
                    .releases
                    .iter()
                    .any(|it| it.options.create_namespace && it.namespace == name)
        };
        let mut names = self.objects.iter().map(|it| it.namespace.as_str());
        names.find(|it| {
            !it.is_empty() && snapshot.namespaces.find("", it).is_none() && !is_created(it)
        })
    }

    /// Returns the objects as the API server stores them, and the deletions of the releases. The
    /// result of a dry run is used where there is one.
    pub(super) fn apply_to(
        &self,
        snapshot: &Snapshot,
        omitted: OmittedFields,
    ) -> Result<Applied, String> {
        let answer = |object| snapshot.change_lookups.answers.get(&ObjectId::of(object));
        let mut results: BTreeMap<_, (WorkloadKey, Result<ObjectEdit, Rejection>)> =
            BTreeMap::new();
        for manifest in &self.objects {
            let Some(document) = &manifest.object else { continue };
            let key = (manifest.kind, manifest.namespace.as_str(), manifest.name.as_str());
            // A second manifest of an object is applied on top of the first.
            let earlier = results.remove(&key).and_then(|(_, it)| it.ok()?.object);
            let current = earlier.or_else(|| manifest.current_object(snapshot));
            let imitate = || self.imitate(snapshot, manifest, current.clone(), omitted);
            let result = match answer(document) {
                Some(ServerAnswer::Stored { live, object }) => {
                    Ok(merge::from_server(manifest, current.as_ref(), live.as_ref(), object))
                }
                // The server does not say which field of a StatefulSet is immutable.
                Some(ServerAnswer::Rejected(rejection)) => Err(imitate()
                    .ok()
                    .and_then(Result::err)
                    .filter(|it| it.cause == RejectionCause::ClaimTemplates)
                    .unwrap_or_else(|| rejection.clone())),
                Some(ServerAnswer::NotValidated(_)) | None => imitate()?,
            };
            results.insert(key, (manifest.workload_key(), result));
        }
        let mut applied = Applied::default();
        for (key, result) in results.into_values() {
            match result {
                Ok(edit) => applied.edits.push(edit),
                Err(rejection) => applied.rejected.push((key, rejection)),
            }
        }
        for object in &self.others {
            let rejection = match answer(object) {
                Some(ServerAnswer::Rejected(rejection)) => Some(rejection.clone()),
                _ => other_kinds::is_unknown(&ObjectId::of(object))
                    .then(|| validation::unknown_kind(object)),
            };
            applied.rejected.extend(rejection.map(|it| (key_of(object), it)));
        }
        let kept = Vec::from_iter(self.documents().map(ObjectId::of));
        applied.edits.extend(self.releases.iter().flat_map(|it| it.deletions(snapshot, &kept)));
        Ok(applied)
    }

    /// Merges and validates a manifest without an API server.
    fn imitate(
        &self,
        snapshot: &Snapshot,
        manifest: &ObjectEdit,
        current: Option<Value>,
        omitted: OmittedFields,
    ) -> Result<Result<ObjectEdit, Rejection>, String> {
        let document = manifest.object.as_ref().unwrap_or(&Value::Null);
        let release = self.release_of(document);
        let checked = validation::check_manifest(manifest).and_then(|()| match &current {
            Some(live) if self.kubectl.is_none() => {
                merge::check_helm_apply(manifest, live, release)
            }
            _ => Ok(()),
        });
        if let Err(rejection) = checked {
            return Ok(Err(rejection));
        }
        let object = merge::with_current(snapshot, manifest, current, release, omitted)?;
        Ok(validation::admit(snapshot, ObjectEdit { object: Some(object), ..manifest.clone() }))
    }
}

/// Returns whether objects of a kind make the API server call a Service.
pub(super) fn kind_intercepts_api_requests(kind: Kind) -> bool {
    matches!(
        kind,
        Kind::MutatingWebhookConfiguration
            | Kind::ValidatingWebhookConfiguration
            | Kind::ApiService
    )
}

/// Resolves the name and namespace of a manifest.
fn resolve_name_and_namespace(
    kind: Kind,
    document: &Value,
    default_namespace: &str,
) -> Result<ObjectEdit, String> {
    let (kind_name, version) = (kind.info().kind, str_or_empty(&document["apiVersion"]));
    let name = str_or_empty(&document["metadata"]["name"]);
    if name.is_empty() {
        return Err(format!("a {kind_name} has no name"));
    }
    if REMOVED_VERSIONS.contains(&version) {
        return Err(format!("{kind_name} {name}: the API server no longer serves {version}"));
    }
    let namespace = match (kind.info().namespaced, str_or_empty(&document["metadata"]["namespace"]))
    {
        (false, _) => "",
        (true, "") => default_namespace,
        (true, namespace) => namespace,
    };
    let mut object = document.clone();
    object["metadata"]["namespace"] = namespace.into();
    Ok(ObjectEdit {
        kind,
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        object: Some(object),
    })
}
