//! Applies plain manifests as the owner of their objects does: Argo CD, Flux, or a Helm release.
//!
//! `owner` finds that owner through marks, and `lookups` reads its resource. `argo` and `flux` then
//! turn each manifest into what the controller sends, and choose its request. From there they go the
//! way of any manifests. `omissions` decides about the members that the manifests lack, `waves`
//! checks Argo CD's order, and `deployers` reports the resources that deploy other manifests.

mod argo;
pub(super) mod deployers;
mod flux;
mod lookups;
mod omissions;
mod owner;
mod waves;

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::checks::rollout::Deleter;
use crate::cluster::change_lookups::ObjectId;
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::document::gap::Gap;
use crate::simulation::apply::edit::str_or_empty;

use super::input::Input;
use super::manifest::{Applier, Manifests, placed};
use super::schema::{self, Strictness};
use super::{definitions, deletions, hooks};
use owner::{INSTANCE, TRACKING_ID, live_object, mark};

pub(crate) use lookups::read_all_records;
pub(super) use owner::Owner;

/// When a controller deletes an object, and creates it again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Recreation {
    Never,
    IfRejected,
    /// The same, but it creates the old object again if the new one is invalid.
    IfRejectedOrRestore,
    Always,
}

/// The way in which a controller writes one object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Request {
    /// `None` if only the live object shows that.
    pub applier: Option<Applier>,
    pub is_put: bool,
    pub recreation: Recreation,
}

/// Whether an owner deletes the members that its manifests omit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pruning {
    On,
    Off,
    /// It may, for this reason.
    Assumed(&'static str),
}

/// How much of their application or release some manifests are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Extent {
    Whole,
    ProbablyWhole,
    Part,
}

/// The manifests of one owner.
#[derive(Debug)]
pub(super) struct Sync {
    pub owner: Owner,
    extent: Extent,
    requests: Vec<(ObjectId, Request)>,
    /// The members that it deletes if the manifests are whole, as far as they were read.
    pub omitted: Vec<Value>,
    /// The objects that its resource lists; `None` if that was not read.
    listed: Option<Vec<ObjectId>>,
    /// The namespace that it creates before anything else.
    pub created_namespace: Option<String>,
    pub assumptions: Vec<Assumption>,
    gaps: Vec<Gap>,
}

/// Helm does not mark its hooks, and Argo CD marks neither a definition nor a namespace that it creates.
fn may_lack_marks(object: &Value) -> bool {
    hooks::is_hook(object) || object["kind"] == "Namespace" || object["kind"] == definitions::KIND
}

/// Sorts the objects of an input by owner, each as its index. A new object goes with the others if
/// they all have the same one.
fn group_by_owner(
    snapshot: &Snapshot,
    objects: &[Value],
    is_rendered: bool,
) -> BTreeMap<Owner, Vec<usize>> {
    let (mut groups, mut new) = (BTreeMap::<Owner, Vec<usize>>::new(), Vec::new());
    let mut has_unowned = false;
    for (index, object) in objects.iter().enumerate() {
        let live = live_object(snapshot, &ObjectId::of(object));
        match Owner::of(object)
            .or_else(|| Owner::of_live(snapshot, live.as_ref().unwrap_or(object)))
        {
            Some(owner) => groups.entry(owner).or_default().push(index),
            None if live.is_some() && !may_lack_marks(object) => has_unowned = true,
            None => new.push(index),
        }
    }

    // A chart may rename all of its objects, but their label still names the release.
    if groups.is_empty()
        && is_rendered
        && !has_unowned
        && let Some(object) = objects.iter().find(|object| mark(object, INSTANCE).is_some())
    {
        let name = mark(object, INSTANCE).unwrap_or_default().to_owned();
        let release =
            Owner::Release { namespace: ObjectId::of(object).namespace, name: name.clone() };
        let mut candidates = [release, Owner::Application(name)].into_iter();
        groups.extend(
            candidates
                .find(|owner| !owner.members(snapshot).is_empty())
                .map(|owner| (owner, Vec::new())),
        );
    }
    if groups.len() == 1 && !has_unowned {
        groups.values_mut().for_each(|own| own.append(&mut new));
    }
    groups
}

/// Returns the end of an error for `helm upgrade`, if Argo CD has an application of that name. It stores
/// no release, so Helm does not own its objects.
pub(super) fn hint_for_failed_upgrade(snapshot: &Snapshot, release: &str) -> Option<String> {
    let owner = Owner::Application(release.to_owned());
    owner.members(snapshot).first()?;
    Some(format!("\nArgo CD applies {release}, so {}", owner.step_for_whole()))
}

/// Gives an object the namespace that its tracking ID names, if it has none.
fn with_tracked_namespace(object: &Value) -> Value {
    match mark(object, TRACKING_ID).and_then(owner::parse_tracking_id) {
        Some((_, id)) if !id.namespace.is_empty() => placed(object, &id.namespace),
        _ => object.clone(),
    }
}

impl Manifests {
    /// Like [`Self::new`], for manifests that come without a command.
    pub(super) fn of_owners(
        snapshot: &Snapshot,
        input: &Input,
        namespace: &str,
    ) -> Result<Self, String> {
        if !input.releases.is_empty() {
            return Self::new(snapshot, input, namespace);
        }
        let given: Vec<Value> = input.objects.iter().map(with_tracked_namespace).collect();
        let in_namespace: Vec<Value> =
            given.iter().map(|object| placed(object, namespace)).collect();
        let mut objects: Vec<Option<Value>> = given.into_iter().map(Some).collect();

        let mut syncs = Vec::new();
        for (owner, indexes) in group_by_owner(snapshot, &in_namespace, input.is_rendered_by_helm) {
            let own: Vec<&Value> = indexes.iter().map(|index| &in_namespace[*index]).collect();
            let mut sync = Sync::new(snapshot, owner, &own, input.is_rendered_by_helm);
            let mut kept: Vec<ObjectId> = in_namespace.iter().map(ObjectId::of).collect();
            for index in indexes {
                let Some(object) = objects[index].take() else { continue };
                let object = sync.place(snapshot, object, namespace);
                kept.push(ObjectId::of(&placed(&object, namespace)));
                objects[index] = sync.prepare(snapshot, object);
            }
            sync.find_omitted(snapshot, &kept);
            syncs.push(sync);
        }

        let input = Input { objects: objects.into_iter().flatten().collect(), ..Input::default() };
        let mut manifests = Self { syncs, ..Self::new(snapshot, &input, namespace)? };
        manifests.recreated = manifests.find_recreated(snapshot);
        Ok(manifests)
    }

    /// Returns how Argo CD or Flux writes an object.
    pub(super) fn sync_request(&self, object: &Value) -> Option<&Request> {
        let id = ObjectId::of(object);
        let mut requests = self.syncs.iter().flat_map(|sync| &sync.requests);
        requests.find(|(own, _)| own.is_same(&id)).map(|(_, request)| request)
    }

    /// Returns whether the inventory of an object's application lacks it. None lists hooks.
    pub(super) fn is_new_member(&self, object: &Value) -> bool {
        let id = ObjectId::of(object);
        !hooks::is_hook(object)
            && self.syncs.iter().any(|sync| sync.writes(&id) && sync.lists(&id) == Some(false))
    }

    /// Returns the program that deletes objects in this change.
    pub(super) fn deleter(&self) -> Deleter {
        self.syncs.first().map_or(Deleter::Helm, |sync| sync.owner.deleter())
    }

    pub(super) fn recreation(&self, object: &Value) -> Recreation {
        self.sync_request(object).map_or(Recreation::Never, |request| request.recreation)
    }

    /// Returns the objects that a controller deletes first, because an option forces it to.
    fn find_recreated(&self, snapshot: &Snapshot) -> Vec<ObjectId> {
        let is_recreated = |object: &&Value| {
            let id = ObjectId::of(object);
            match self.recreation(object) {
                Recreation::Never => false,
                _ if snapshot.change_lookups.recreated.contains(&id) => true,
                Recreation::Always => !self.is_new(snapshot, object),
                Recreation::IfRejected | Recreation::IfRejectedOrRestore => {
                    deletions::exists(snapshot, &id)
                        && self
                            .imitated_rejection(snapshot, object)
                            .is_some_and(|rejection| rejection.cause.is_invalid_object())
                }
            }
        };
        self.documents().filter(is_recreated).map(ObjectId::of).collect()
    }
}

impl Sync {
    fn new(snapshot: &Snapshot, owner: Owner, objects: &[&Value], is_rendered: bool) -> Self {
        let is_printed =
            |object: &&Value| Owner::of(object).is_some() && object["metadata"]["uid"].is_null();
        let is_helm = matches!(owner, Owner::Release { .. });
        // `argocd app manifests` prints the label on each object, but so may the source of a single one.
        let is_labeled = !is_rendered
            && objects.iter().all(|object| {
                mark(object, INSTANCE) == Some(owner.name()) && object["metadata"]["uid"].is_null()
            })
            && owner.tracks_by_label(snapshot)
            && 2 * objects.len() > owner.members(snapshot).len();
        let extent = if is_labeled || !is_helm && objects.iter().any(is_printed) {
            Extent::Whole
        } else if is_rendered || omissions::are_half(objects, &owner.members(snapshot)) {
            Extent::ProbablyWhole
        } else {
            Extent::Part
        };

        let listed = owner
            .resource(snapshot)
            .map(|own| owner::inventory(own).iter().map(ObjectId::of).collect());
        let mut sync = Self {
            created_namespace: owner.resource(snapshot).and_then(argo::created_namespace),
            owner,
            extent,
            requests: Vec::new(),
            omitted: Vec::new(),
            listed,
            assumptions: Vec::new(),
            gaps: Vec::new(),
        };
        if !is_helm && sync.listed.is_none() {
            let what = format!(
                "{} has no options that change its sync, and prunes only objects that were read",
                sync.owner
            );
            sync.assume(
                what,
                "it was not read. Older snapshots lack it, and --explain-rbac prints its role",
            );
        }
        sync
    }

    fn assume(&mut self, what: String, why: &str) {
        self.assumptions.push(Assumption {
            what,
            why: why.to_owned(),
            basis: AssumptionBasis::Unknowable,
        });
    }

    /// Gives an object its namespace, unless Helm applies it.
    fn place(&self, snapshot: &Snapshot, mut object: Value, default: &str) -> Value {
        if matches!(self.owner, Owner::Release { .. }) {
            return object;
        }
        let spec = self.owner.resource(snapshot).map_or(&Value::Null, |own| &own["spec"]);
        if let Some(target) = spec["targetNamespace"].as_str() {
            json_patch::merge(&mut object, &json!({"metadata": {"namespace": target}}));
        }
        placed(&object, spec["destination"]["namespace"].as_str().unwrap_or(default))
    }

    /// Returns the object that the owner sends for a manifest, or `None` if it is not simulated.
    fn prepare(&mut self, snapshot: &Snapshot, mut object: Value) -> Option<Value> {
        let resource = self.owner.resource(snapshot);
        if matches!(self.owner, Owner::Kustomization { .. }) {
            self.substitute(&mut object, resource)?;
        }
        let id = ObjectId::of(&object);
        let live = live_object(snapshot, &id);

        let request = match self.owner.clone() {
            Owner::Release { .. } => return Some(object),
            Owner::Application(name) => {
                if argo::prepare(&mut object, live.as_ref(), &name, resource) {
                    let what = format!("the sync also sets the ignored fields of {id}");
                    self.assume(what, "only plain paths in ignoreDifferences are evaluated");
                }
                argo::request(&object, live.as_ref(), resource)
            }
            Owner::Kustomization { namespace, name } => {
                if flux::is_skipped(
                    &object,
                    live.as_ref(),
                    live.is_some() || self.lists(&id) == Some(true),
                ) {
                    return None;
                }
                flux::add_marks(&mut object, (&namespace, &name), resource);
                // Without `decryption`, the field `sops` stays, and the Secret is rejected.
                if flux::is_encrypted(&object)
                    && resource.is_none_or(|own| own["spec"]["decryption"].is_object())
                {
                    json_patch::merge(&mut object, &json!({"sops": null}));
                    self.hide_values(&mut object, live.as_ref());
                }
                flux::request(&object, live.as_ref(), resource)
            }
        };
        if is_masked(&object) {
            self.hide_values(&mut object, live.as_ref());
        }
        self.requests.push((id, request));
        Some(object)
    }

    /// Replaces Flux's variables. Returns `None` if the result is not known.
    fn substitute(&mut self, object: &mut Value, kustomization: Option<&Value>) -> Option<()> {
        let is_known = match kustomization.map(|own| &own["spec"]["postBuild"]) {
            _ if !flux::has_variables(object) => true,
            Some(Value::Null) => true,
            Some(post_build) => flux::substitute(object, &post_build["substitute"]),
            // Scripts have variables, too, so they count only in a field that takes no text.
            None => schema::check(object, Strictness::Lenient).is_ok(),
        };
        if !is_known {
            let what = format!("{} with the values of its variables", ObjectId::of(object));
            let gap = Gap::undecided(what, "Flux replaces them before it applies the object");
            self.gaps.push(gap.with_step(self.owner.step_for_whole()).decisive());
        }
        is_known.then_some(())
    }

    /// Replaces the values of a Secret that cannot be read: with the live ones, or else with valid ones.
    fn hide_values(&mut self, secret: &mut Value, live: Option<&Value>) {
        // `{}`, which is also a valid configuration of a registry.
        const PLACEHOLDER: &str = "e30=";
        let keys = ["data", "stringData"].into_iter().filter_map(|field| secret[field].as_object());
        let value =
            |key: &String| live.and_then(|live| live["data"][key].as_str()).unwrap_or(PLACEHOLDER);
        let data: Value =
            keys.flat_map(|entries| entries.keys()).map(|key| (key, value(key))).collect();
        json_patch::merge(secret, &json!({"stringData": null, "data": data}));

        let what = format!("the clients of {} accept its values", ObjectId::of(secret));
        self.assume(what, "they are encrypted or masked");
    }

    fn writes(&self, id: &ObjectId) -> bool {
        self.requests.iter().any(|(own, _)| own.is_same(id))
    }

    /// Returns whether its resource lists an object; `None` if that was not read.
    fn lists(&self, id: &ObjectId) -> Option<bool> {
        Some(self.listed.as_ref()?.iter().any(|listed| listed.is_same(id)))
    }
}

/// Returns whether `argocd app manifests` or `flux build` has hidden the values of a Secret.
fn is_masked(object: &Value) -> bool {
    /// `**SOPS**` in base64.
    const FLUX_MASK: &str = "KipTT1BTKio=";
    let values = ["data", "stringData"].into_iter().filter_map(|field| object[field].as_object());
    let mut values = values.flat_map(|entries| entries.values()).map(str_or_empty);
    object["kind"] == "Secret"
        && values.any(|value| {
            value == FLUX_MASK || value.contains("**SOPS**") || value.starts_with("++++++++")
        })
}
