//! Sorts the objects of manifests, and finds the release and the applier of each.

use std::collections::BTreeMap;

use serde_json::Value;

use super::gitops::Sync;
use crate::checks::change::references;
use crate::cluster::change_lookups::{ObjectId, Presence};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::HELM;
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, pluralize};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::{ObjectEdit, str_or_empty};
use crate::simulation::apply::recovery;

use super::deletions;
use super::helm::{self, Release};
use super::hooks::{self, Lifecycle, Phase};
use super::input::Input;
use super::merge;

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

/// The program that writes an object, and how it does.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Applier {
    /// A server-side apply.
    Server {
        manager: String,
        force: bool,
    },
    HelmClient,
    #[default]
    KubectlClient,
}

/// The objects of some manifests, each with its namespace filled in.
#[derive(Debug, Default)]
pub(super) struct Manifests {
    /// The objects of simulated kinds.
    pub objects: Vec<ObjectEdit>,
    /// The objects of other kinds.
    pub others: Vec<Value>,
    /// The Jobs and Pods that are hooks, and all hooks of other operations.
    pub hooks: Vec<Value>,
    pub releases: Vec<Release>,
    pub skipped: SkippedObjects,
    /// The workloads whose namespace neither the manifest nor `-n` names.
    pub without_namespace: Vec<WorkloadKey>,
    pub kubectl: Option<KubectlApply>,
    /// Whether the operation is a first install.
    pub is_install: bool,
    /// The applier that the marks of the existing objects suggest.
    pub likely_applier: Applier,
    /// The applications and releases that the objects belong to, if no command applies them.
    pub syncs: Vec<Sync>,
    /// The objects that an option of Argo CD or Flux deletes, and creates again.
    pub recreated: Vec<ObjectId>,
}

/// Returns the name of an object of any kind.
pub(super) fn key_of(object: &Value) -> WorkloadKey {
    deletions::key_of_id(&ObjectId::of(object))
}

/// Returns a manifest with `namespace`, unless it names its own.
pub(super) fn placed(document: &Value, namespace: &str) -> Value {
    let mut object = document.clone();
    if str_or_empty(&document["metadata"]["namespace"]).is_empty() {
        json_patch::merge(&mut object, &serde_json::json!({"metadata": {"namespace": namespace}}));
    }
    object
}

/// Returns whether an input is a first install, and who probably applies it.
fn infer_operation(snapshot: &Snapshot, input: &Input, namespace: &str) -> (bool, Applier) {
    let ordinary = input.objects.iter().filter(|it| !hooks::is_hook(it));
    let keys = Vec::from_iter(ordinary.filter_map(|object| {
        let mut id = ObjectId::of(object);
        if id.namespace.is_empty() {
            namespace.clone_into(&mut id.namespace);
        }
        Some((deletions::kind_of(&id)?, deletions::key_of_id(&id)))
    }));
    let live = Vec::from_iter(keys.iter().filter_map(|(kind, key)| {
        snapshot
            .objects
            .metas(*kind)
            .find(|it| it.name == key.name && *it.namespace == key.namespace)
    }));
    let is_chart = !input.releases.is_empty()
        || live.iter().any(|it| helm::is_managed_meta(it))
        || input.objects.iter().any(|it| {
            hooks::is_helm_hook(it)
                || it["metadata"]["labels"]["app.kubernetes.io/managed-by"] == "Helm"
        });
    let applier = match live.iter().any(|it| it.managed_fields.is_applied_by_helm()) {
        true => Applier::Server { manager: HELM.to_owned(), force: false },
        false if is_chart => Applier::HelmClient,
        false => Applier::KubectlClient,
    };
    (input.releases.first().map_or(live.is_empty(), |it| it.is_install), applier)
}

impl Manifests {
    /// Sorts the objects of an input. Those without a namespace get `namespace`.
    pub(super) fn new(snapshot: &Snapshot, input: &Input, namespace: &str) -> Result<Self, String> {
        let (is_install, likely_applier) = infer_operation(snapshot, input, namespace);
        let releases = input.releases.clone();
        let mut all = Self { releases, is_install, likely_applier, ..Self::default() };
        let no_hooks = all.releases.iter().any(|it| it.options.no_hooks);
        for document in input.objects.iter().filter(|it| !no_hooks || !hooks::is_hook(it)) {
            let (version, kind_name) =
                (str_or_empty(&document["apiVersion"]), str_or_empty(&document["kind"]));
            let has_namespace = !str_or_empty(&document["metadata"]["namespace"]).is_empty();
            let hook = hooks::lifecycle(document, is_install);
            if hook.is_some_and(|it| {
                it.phase == Phase::Never || hooks::pod_template(document).is_some()
            }) {
                all.skipped.hooks += 1;
                all.hooks.push(placed(document, namespace));
            } else if version.is_empty() {
                return Err(format!("a {kind_name} has no apiVersion"));
            } else if let Some(kind) =
                Kind::from_type_meta(version, kind_name).filter(|kind| !kind.is_supplementary())
            {
                let edit = resolve_name_and_namespace(kind, document, namespace)?;
                if !has_namespace && merge::describes_whole_workload(&edit) {
                    all.without_namespace.push(edit.workload_key());
                }
                all.objects.push(edit);
            } else {
                *all.skipped.by_kind.entry(kind_name.to_owned()).or_default() += 1;
                all.others.push(placed(document, namespace));
            }
        }
        Ok(all)
    }

    /// Returns all objects except [`Self::hooks`].
    pub(super) fn documents(&self) -> impl Iterator<Item = &Value> {
        self.objects.iter().filter_map(|it| it.object.as_ref()).chain(&self.others)
    }

    /// Starts the pods that wait for one of these Secrets and ConfigMaps, as their kubelets will.
    pub(super) fn start_waiting_pods(&self, snapshot: &mut Snapshot) {
        recovery::start_pods_with_config(snapshot, |missing| {
            let id = ObjectId::new("", missing.kind, missing.namespace, missing.name);
            let mut provided = self.documents().filter(|object| ObjectId::of(object).is_same(&id));
            provided.any(|object| missing.key.is_none_or(|key| references::has_key(object, key)))
        });
    }

    /// Returns the Jobs and Pods that the operation creates as hooks.
    pub(super) fn running_hooks(&self) -> impl Iterator<Item = (&Value, Lifecycle)> {
        let hooks = self.hooks.iter().filter_map(|it| Some((it, self.lifecycle(it)?)));
        hooks.filter(|(_, lifecycle)| lifecycle.phase != Phase::Never)
    }

    /// Returns all objects that the operation writes, except [`Self::definitions`].
    pub(super) fn written(&self) -> impl Iterator<Item = &Value> {
        self.documents().chain(self.running_hooks().map(|(hook, _)| hook))
    }

    /// Returns the objects in the `crds` directories that Helm installs.
    pub(super) fn definitions(&self) -> impl Iterator<Item = &Value> {
        self.releases.iter().flat_map(|it| &it.definitions)
    }

    /// Returns the objects of the previous manifests that are no ordinary objects any more.
    pub(super) fn dropped(&self) -> Vec<&Value> {
        let kept = self.documents().filter(|it| !hooks::is_hook(it));
        let kept = Vec::from_iter(kept.map(ObjectId::of));
        self.releases.iter().flat_map(|it| it.dropped(&kept)).collect()
    }

    /// Returns the release of an object. Hooks and definitions have no marks, so theirs is assumed.
    pub(super) fn release_of(&self, object: &Value) -> Option<&Release> {
        let is_unmarked = || {
            hooks::is_helm_hook(object)
                || self.definitions().any(|it| ObjectId::of(it) == ObjectId::of(object))
        };
        self.releases
            .iter()
            .find(|it| it.owns(object))
            .or_else(|| self.releases.first().filter(|_| is_unmarked()))
    }

    pub(super) fn previous_manifest(&self, object: &Value) -> Option<&Value> {
        self.release_of(object)?.previous_manifest(&ObjectId::of(object))
    }

    /// Like [`Self::previous_manifest`], but also finds a Secret that was a hook.
    pub(super) fn previous_content(&self, object: &Value) -> Option<&Value> {
        let id = ObjectId::of(object);
        let mut hooks = self.release_of(object)?.previous_hook_secrets.iter();
        hooks.find(|hook| ObjectId::of(hook) == id).or_else(|| self.previous_manifest(object))
    }

    /// Returns the previous manifest of an object, or else the new one, or else the live object.
    pub(super) fn last_known_manifest(&self, id: &ObjectId) -> Option<&Value> {
        let previous = self.releases.iter().find_map(|it| it.previous_manifest(id));
        let omitted = self.syncs.iter().flat_map(|sync| &sync.omitted);
        previous.or_else(|| {
            self.documents().chain(omitted).find(|object| ObjectId::of(object).is_same(id))
        })
    }

    /// Returns whether an object is known not to exist yet.
    pub(super) fn is_new(&self, snapshot: &Snapshot, object: &Value) -> bool {
        match deletions::presence(snapshot, &ObjectId::of(object)) {
            Some(presence) => presence == Presence::Absent,
            None if self.is_new_member(object) => true,
            None => self.release_of(object).is_some_and(|release| {
                !hooks::is_hook(object)
                    && (release.is_install
                        || release.previous.is_some() && self.previous_manifest(object).is_none())
            }),
        }
    }

    /// Returns the life cycle of a hook. kubectl treats a hook as an ordinary object.
    pub(super) fn lifecycle(&self, object: &Value) -> Option<Lifecycle> {
        let hook = hooks::lifecycle(object, self.is_install)?;
        if self.kubectl.is_some() {
            return hooks::pod_template(object).map(|_| hook);
        }
        // Helm deletes an object that becomes a hook before it runs the last phase.
        let was_deleted = hook.phase == Phase::After && self.previous_manifest(object).is_some();
        Some(Lifecycle { is_recreated: hook.is_recreated || was_deleted, ..hook })
    }

    /// Returns whether an existing object is deleted before it is written.
    pub(super) fn is_recreated(&self, object: &Value) -> bool {
        self.lifecycle(object).is_some_and(|hook| hook.is_recreated)
            || self.recreated.contains(&ObjectId::of(object))
    }

    /// Returns who writes an object, as far as the input and the snapshot tell.
    pub(super) fn applier(&self, object: &Value) -> Applier {
        if let Some(applier) = self.sync_request(object).and_then(|request| request.applier.clone())
        {
            return applier;
        }
        let release = self.release_of(object);
        let force = release.is_some_and(|it| it.options.force_conflicts) && !hooks::is_hook(object);
        match (self.kubectl, release.and_then(|it| it.applies_on_server)) {
            (Some(KubectlApply { server_side: true, force_conflicts }), _) => {
                Applier::Server { manager: "kubectl".to_owned(), force: force_conflicts }
            }
            (Some(_), _) => Applier::KubectlClient,
            (None, Some(true)) => Applier::Server { manager: HELM.to_owned(), force },
            (None, Some(false)) => Applier::HelmClient,
            (None, None) => self.likely_applier.clone(),
        }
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
pub(super) fn resolve_name_and_namespace(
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
