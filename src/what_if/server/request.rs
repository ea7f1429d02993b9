//! Builds the request that the owner of an object sends for its manifest (`pkg/kube/client.go` in
//! Helm, `pkg/cmd/apply/apply.go` in kubectl).

use serde_json::{Value, json};

use crate::cluster::change_lookups::{
    NotValidated, ObjectId, Rejection, RejectionCause, ServerAnswer,
};
use crate::cluster::live::apply::{Force, Write, WriteVerb};
use crate::cluster::objects::{CLIENT_SIDE_APPLY, FieldSet, HELM, LAST_APPLIED_ANNOTATION};
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::what_if::deletions::kind_of;
use crate::what_if::gitops::Recreation;
use crate::what_if::manifest::{Applier, Manifests};
use crate::what_if::{definitions, helm, hooks, other_kinds, patch, validation};

/// The field manager of Flux's HelmReleases (fluxcd/helm-controller: `main.go`).
pub(in crate::what_if) const HELM_CONTROLLER: &str = "helm-controller";

/// The dry runs for one object.
#[derive(Debug, PartialEq)]
pub(super) enum Request {
    /// The owner sends nothing, or fails before it does.
    Answered(ServerAnswer),
    Write(Write),
    /// Helm takes over its own client-side fields, and then applies. A dry run cannot do the first
    /// step, so `apply` gives the verdict, and `patch` the object without the omitted fields.
    Migration {
        apply: Write,
        patch: Write,
    },
    /// The existing object is deleted first.
    Recreation(Write),
}

/// Returns the entries of `managedFields` that are about the object itself.
fn managers(live: &Value) -> impl Iterator<Item = &Value> {
    array_items(&live["metadata"]["managedFields"]).iter().filter(|it| it["subresource"].is_null())
}

fn has_helm_entry(live: &Value, operation: &str) -> bool {
    managers(live).any(|it| it["manager"] == HELM && it["operation"] == operation)
}

/// Returns who writes an object. What the input does not say follows from the live object.
fn applier(manifests: &Manifests, object: &Value, live: Option<&Value>) -> Applier {
    // A Helm command stands for the upgrade of its HelmRelease, and Flux always forces.
    let is_of_flux =
        |entry: &Value| entry["manager"] == HELM_CONTROLLER && entry["operation"] == "Apply";
    if manifests.kubectl.is_none() && live.is_some_and(|live| managers(live).any(is_of_flux)) {
        return Applier::Server { manager: HELM_CONTROLLER.to_owned(), force: true };
    }

    let is_known = manifests.kubectl.is_some()
        || manifests.sync_request(object).is_some_and(|request| request.applier.is_some())
        || manifests.release_of(object).is_some_and(|it| it.applies_on_server.is_some());
    let Some(live) = live.filter(|_| !is_known) else { return manifests.applier(object) };
    if has_helm_entry(live, "Apply") {
        return Applier::Server { manager: HELM.to_owned(), force: false };
    }
    if manifests.release_of(object).is_some() || helm::is_managed(live) || hooks::is_helm_hook(live)
    {
        return Applier::HelmClient;
    }
    let was_applied_by_client =
        live["metadata"]["annotations"][LAST_APPLIED_ANNOTATION].is_string();
    match managers(live).find(|it| it["operation"] == "Apply" && !was_applied_by_client) {
        // Flux and Argo CD always force.
        Some(entry) => Applier::Server {
            manager: str_or_empty(&entry["manager"]).to_owned(),
            force: entry["manager"] != "kubectl",
        },
        None => Applier::KubectlClient,
    }
}

impl Applier {
    /// Returns the request that creates an object, which is also the apply of an existing one.
    pub(super) fn create(&self, object: &Value) -> Write {
        match self {
            // An apply needs a name.
            Self::Server { force, .. } if object["metadata"]["name"].is_string() => self.write(
                WriteVerb::Apply(if *force { Force::All } else { Force::None }),
                object.clone(),
            ),
            _ => self.write(WriteVerb::Create, object.clone()),
        }
    }

    fn write(&self, verb: WriteVerb, body: Value) -> Write {
        let manager = match self {
            Self::Server { manager, .. } => manager,
            Self::HelmClient => HELM,
            Self::KubectlClient => CLIENT_SIDE_APPLY,
        };
        Write { verb, manager: manager.to_owned(), is_strict: *self != Self::HelmClient, body }
    }
}

/// Plans the dry runs for a manifest.
pub(super) fn plan(manifests: &Manifests, object: &Value, live: Option<&Value>) -> Request {
    let mut request = plan_for(applier(manifests, object, live), manifests, object, live);
    // Unlike kubectl, Argo CD lets the server drop an unknown field.
    if let Request::Write(write) | Request::Recreation(write) = &mut request
        && manifests.sync_request(object).is_some()
    {
        write.is_strict = matches!(write.verb, WriteVerb::Apply(_));
    }
    request
}

fn plan_for(
    applier: Applier,
    manifests: &Manifests,
    object: &Value,
    live: Option<&Value>,
) -> Request {
    let (release, hook) = (manifests.release_of(object), manifests.lifecycle(object));
    let id = ObjectId::of(object);
    if id.name.is_empty()
        && release.is_some()
        && hook.is_none_or(|it| it.is_recreated || applier != Applier::HelmClient)
    {
        return Request::Answered(ServerAnswer::Rejected(Rejection::new(
            RejectionCause::Invalid,
            format!("a {}", id.kind),
            "has no name, which Helm needs to find it",
        )));
    }
    let Some(live) = live else { return Request::Write(applier.create(object)) };
    let unchanged = ServerAnswer::Stored { live: Some(live.clone()), object: live.clone() };
    let is_definition = manifests.definitions().any(|it| ObjectId::of(it) == id);
    let options = release.map(|it| it.options).unwrap_or_default();
    let sync = manifests.sync_request(object);
    match (&applier, hook) {
        (_, Some(hook)) if hook.is_recreated => Request::Recreation(applier.create(object)),
        _ if manifests.recreation(object) == Recreation::Always => {
            Request::Recreation(applier.create(object))
        }
        (Applier::HelmClient, Some(_)) if hooks::is_helm_hook(object) => {
            Request::Answered(ServerAnswer::Rejected(validation::leftover_hook(&id)))
        }
        (Applier::HelmClient, _) if is_definition => Request::Answered(unchanged),
        (Applier::Server { manager, force }, None)
            if manager == HELM
                && !is_definition
                && has_helm_entry(live, "Update")
                && !has_helm_entry(live, "Apply") =>
        {
            let force = if *force { Force::All } else { Force::OwnFields };
            let apply = applier.write(WriteVerb::Apply(force), object.clone());
            match three_way_patch(
                &previous_manifest(manifests, object, live, &Applier::HelmClient),
                object,
                live,
            ) {
                Ok(body) => Request::Migration {
                    apply,
                    patch: Applier::HelmClient.write(WriteVerb::MergePatch, body),
                },
                Err(_) => Request::Write(apply),
            }
        }
        (Applier::Server { .. }, _) => Request::Write(applier.create(object)),
        _ if options.force_replace || sync.is_some_and(|request| request.is_put) => {
            let mut body = object.clone();
            json_patch::merge(
                &mut body,
                &json!({"metadata": {"resourceVersion": live["metadata"]["resourceVersion"]}}),
            );
            Request::Write(Write {
                is_strict: options.is_helm4,
                ..applier.write(WriteVerb::Replace, body)
            })
        }
        _ => match client_patch(manifests, object, live, &applier) {
            Ok(body) if body == json!({}) && !always_patches(&applier, &id) => {
                Request::Answered(unchanged)
            }
            Ok(body) => Request::Write(applier.write(WriteVerb::MergePatch, body)),
            Err(answer) => Request::Answered(*answer),
        },
    }
}

/// Returns whether an unchanged object is patched too, which calls its webhooks. Helm compares the
/// two manifests of a custom resource, and only the new one has its ownership metadata
/// (`setMetadataVisitor` in `pkg/action/upgrade.go`).
fn always_patches(applier: &Applier, id: &ObjectId) -> bool {
    *applier == Applier::HelmClient && other_kinds::is_custom_resource(id)
}

/// Returns what the owner applied last, as far as that is known.
fn previous_manifest(
    manifests: &Manifests,
    object: &Value,
    live: &Value,
    applier: &Applier,
) -> Value {
    let previous = match manifests.release_of(object).filter(|it| it.previous.is_some()) {
        Some(_) => manifests.previous_manifest(object).map(definitions::expanded),
        // Helm also owns the defaults, which the server fills in again.
        None if *applier == Applier::HelmClient => (managers(live)
            .find(|it| it["manager"] == HELM))
        .map(|it| FieldSet::from(it["fieldsV1"].clone()).extract(live)),
        None => {
            let annotation = &live["metadata"]["annotations"][LAST_APPLIED_ANNOTATION];
            serde_json::from_str(str_or_empty(annotation)).ok()
        }
    };
    previous.unwrap_or_default()
}

/// Returns a JSON merge patch with the effect of the client's own patch.
fn client_patch(
    manifests: &Manifests,
    object: &Value,
    live: &Value,
    applier: &Applier,
) -> Result<Value, Box<ServerAnswer>> {
    let (id, previous) =
        (ObjectId::of(object), previous_manifest(manifests, object, live, applier));
    let is_exact = manifests.previous_manifest(object).is_some();
    if other_kinds::is_custom_resource(&id) && is_exact {
        // Helm ignores the live object here, so edits by hand to other fields survive.
        return Ok(patch::merge_patch_between(&previous, object));
    }
    if is_exact && patch::changes_scattered_duplicate(kind_of(&id), &previous, object) {
        let why = "Helm may fail to patch a list that has one key twice".to_owned();
        return Err(ServerAnswer::NotValidated(NotValidated::NoVerdict(why)).into());
    }
    three_way_patch(&previous, object, live).map_err(|why| {
        let why = format!("cannot be patched: {why}");
        ServerAnswer::Rejected(Rejection::new(RejectionCause::Invalid, &id, why)).into()
    })
}

fn three_way_patch(previous: &Value, object: &Value, live: &Value) -> Result<Value, String> {
    let (id, mut merged) = (ObjectId::of(object), live.clone());
    patch::remove_dropped(kind_of(&id), &mut merged, previous, object);
    match other_kinds::is_custom_resource(&id) {
        true => json_patch::merge(&mut merged, object),
        false => patch::merge_manifest(kind_of(&id), &mut merged, object)?,
    }
    let namespace = json!({"metadata": {"namespace": live["metadata"]["namespace"]}});
    json_patch::merge(&mut merged, &namespace);
    Ok(patch::merge_patch_between(live, &merged))
}

/// Returns another name of the same length, which is as valid as the first.
pub(super) fn unused_name(name: &str) -> String {
    const MAX_CHANGED: usize = 6;
    let mut characters = Vec::from_iter(name.chars());
    let letters = characters.iter_mut().rev().filter(|it| it.is_ascii_lowercase());
    letters.take(MAX_CHANGED).for_each(|it| *it = if *it == 'q' { 'z' } else { 'q' });
    characters.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::change_lookups::HelmOptions;
    use crate::what_if::helm::Release;

    fn resource(spec: &Value) -> Value {
        json!({"apiVersion": "example.com/v1", "kind": "Policy", "spec": spec, "metadata": {"name": "a",
            "annotations": {"meta.helm.sh/release-name": "app", "meta.helm.sh/release-namespace": ""}}})
    }

    fn planned(
        on_server: bool,
        options: HelmOptions,
        object: &Value,
        live: Option<&Value>,
    ) -> Request {
        let mut release = Release::default();
        (release.name, release.options) = ("app".to_owned(), options);
        release.applies_on_server = Some(on_server);
        release.previous = Some(vec![resource(&json!({"size": 1, "color": "red"}))]);
        plan(&Manifests { releases: vec![release], ..Manifests::default() }, object, live)
    }

    fn written(request: Request) -> (WriteVerb, bool, Value) {
        let Request::Write(write) = request else { panic!("{request:?}") };
        (write.verb, write.is_strict, write.body)
    }

    #[test]
    fn a_new_object_is_applied_strictly_only_on_the_server() {
        let object = resource(&json!({}));
        let request =
            |on_server| written(planned(on_server, HelmOptions::default(), &object, None));
        assert_eq!(request(true), (WriteVerb::Apply(Force::None), true, object.clone()));
        assert_eq!(request(false), (WriteVerb::Create, false, object.clone()));
    }

    #[test]
    fn the_client_sends_only_the_difference_of_a_custom_resources_manifests() {
        let live = resource(&json!({"size": 1, "color": "edited"}));
        let request = |spec| planned(false, HelmOptions::default(), &resource(&spec), Some(&live));
        let (verb, _, body) = written(request(json!({"size": 2, "color": "red"})));
        assert_eq!((verb, body), (WriteVerb::MergePatch, json!({"spec": {"size": 2}})));
    }

    #[test]
    fn the_client_patches_an_unchanged_custom_resource() {
        let object = resource(&json!({"size": 1, "color": "red"}));
        let (verb, _, body) =
            written(planned(false, HelmOptions::default(), &object, Some(&object)));
        assert_eq!((verb, body), (WriteVerb::MergePatch, json!({})));
    }

    #[test]
    fn a_move_to_the_server_overrides_only_helms_own_fields() {
        let mut live = resource(&json!({}));
        live["metadata"]["managedFields"] = json!([{"manager": "helm", "operation": "Update"}]);
        let request = planned(true, HelmOptions::default(), &resource(&json!({})), Some(&live));
        let Request::Migration { apply, .. } = request else { panic!("{request:?}") };
        assert_eq!(apply.verb, WriteVerb::Apply(Force::OwnFields));
    }

    #[test]
    fn a_hook_is_never_forced() {
        let mut hook = resource(&json!({}));
        hook["metadata"]["annotations"] =
            json!({"helm.sh/hook": "pre-upgrade", "helm.sh/hook-delete-policy": "hook-failed"});
        hook["metadata"]["name"] = "hook".into();
        let options = HelmOptions { force_conflicts: true, ..HelmOptions::default() };
        assert_eq!(
            written(planned(true, options, &hook, Some(&hook))).0,
            WriteVerb::Apply(Force::None)
        );
        let by_client = planned(false, options, &hook, Some(&hook));
        assert!(matches!(by_client, Request::Answered(ServerAnswer::Rejected(_))));
    }

    #[test]
    fn another_name_keeps_the_length_and_the_punctuation() {
        assert_eq!(unused_name("shop-migrate-1.q"), "shop-miqqqqq-1.z");
    }
}
