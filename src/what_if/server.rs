//! Sends the objects of a change to the API server as dry runs, in the way that their owners would
//! apply them.

use std::collections::{BTreeMap, BTreeSet};

use futures::StreamExt;
use serde_json::{Value, json};

use crate::cluster::change_lookups::{ObjectId, RejectionCause, ServerAnswer};
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::live::apply::{ApiResources, Write, WriteVerb};
use crate::cluster::objects::{CLIENT_SIDE_APPLY, FieldSet, HELM, LAST_APPLIED_ANNOTATION};
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::manifest::Manifests;
use super::{Effect, Invocation, Step, helm, hooks, other_kinds, patch, validation};

const MAX_CONCURRENT_REQUESTS: usize = 16;

/// Kinds that decide whether admission accepts other objects.
const ADMISSION_KINDS: [&str; 8] = [
    "LimitRange",
    "MutatingWebhookConfiguration",
    "Namespace",
    "ResourceQuota",
    "StorageClass",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
];

impl Invocation {
    /// Returns the API server's answer for each object of the changes. A change that cannot be read
    /// is left out, because its simulation reports that.
    pub(crate) async fn ask_server(
        &self,
        reader: &ApiReader,
        snapshot: &Snapshot,
        changes: &[String],
    ) -> BTreeMap<ObjectId, ServerAnswer> {
        let (mut all, mut edited) = (Vec::new(), Vec::new());
        for step in changes.iter().flat_map(|it| Step::split(it)) {
            match self.effect(snapshot, &step) {
                Ok(Effect::Apply(manifests)) => all.push(manifests),
                Ok(Effect::Edits(edits)) => edited.extend(edits.into_iter().map(|it| it.name)),
                Err(_) => {}
            }
        }
        let objects = Vec::from_iter(
            all.iter().flat_map(|it| it.documents().map(move |object| (it, object))),
        );
        let ids = Vec::from_iter(objects.iter().map(|(_, object)| ObjectId::of(object)));
        let versions = objects.iter().map(|(_, object)| str_or_empty(&object["apiVersion"]));
        let discovery = BTreeSet::from_iter(versions)
            .into_iter()
            .map(async |version| (version, reader.api_resources(version).await));
        let discovery: BTreeMap<_, _> =
            futures::stream::iter(discovery).buffered(MAX_CONCURRENT_REQUESTS).collect().await;
        let answers = objects.iter().zip(&ids).map(async |((manifests, object), id)| {
            let answer = match &discovery[str_or_empty(&object["apiVersion"])] {
                _ if id.kind == "Secret" => Err("Secrets are not sent".to_owned()),
                _ if edited.contains(&id.name) || ids.iter().filter(|it| *it == id).count() > 1 => {
                    Err("a dry run does not see an earlier change of the same object".to_owned())
                }
                Ok(resources) => ask(reader, resources, manifests, object).await,
                Err(why) => Err(why.clone()),
            };
            (id.clone(), answer.unwrap_or_else(ServerAnswer::NotValidated))
        });
        let mut answers =
            futures::stream::iter(answers).buffered(MAX_CONCURRENT_REQUESTS).collect().await;
        withdraw_curable_rejections(&mut answers);
        answers
    }
}

async fn ask(
    reader: &ApiReader,
    resources: &ApiResources,
    manifests: &Manifests,
    object: &Value,
) -> Result<ServerAnswer, String> {
    let Some(endpoint) = resources.endpoint(object) else {
        // Helm installs the `crds` directory of a chart, which no manifest shows.
        return match manifests.release_of(object).is_some_and(|it| it.is_install) {
            true => Err("the cluster does not have its kind yet".to_owned()),
            false => Ok(ServerAnswer::Rejected(validation::unknown_kind(object))),
        };
    };
    let live = reader.get_object(&endpoint).await?;
    if hooks::is_hook(object) && live.is_some() {
        return Err("a hook is deleted and created again".to_owned());
    }
    let write = plan_write(manifests, object, live.as_ref())?;
    Ok(reader.dry_run_write(&endpoint, live, write).await)
}

/// Withdraws the rejections that another object of the change may cure.
fn withdraw_curable_rejections(answers: &mut BTreeMap<ObjectId, ServerAnswer>) {
    let changed = answers.iter().filter(|(_, answer)| changes_object(answer));
    let changed = Vec::from_iter(changed.map(|(id, _)| id.clone()));
    let changes_admission = changed.iter().any(|it| ADMISSION_KINDS.contains(&it.kind.as_str()));
    for (id, answer) in answers {
        let ServerAnswer::Rejected(rejection) = answer else { continue };
        let group = format!(".{}", id.group);
        let defines =
            |it: &ObjectId| it.kind == "CustomResourceDefinition" && it.name.ends_with(&group);
        if rejection.cause == RejectionCause::Denied && changes_admission
            || rejection.cause != RejectionCause::Conflict && changed.iter().any(defines)
        {
            let why = format!("{}, but another object of the change may cure that", rejection.why);
            *answer = ServerAnswer::NotValidated(why);
        }
    }
}

/// Returns whether more than an object's annotations and status may change.
pub(super) fn changes_object(answer: &ServerAnswer) -> bool {
    let ServerAnswer::Stored { live: Some(live), object } = answer else {
        return !matches!(answer, ServerAnswer::Rejected(_));
    };
    let difference = patch::merge_patch_between(live, object);
    let mut fields = difference.as_object().into_iter().flat_map(|it| it.keys());
    // The labels of a namespace select its policies.
    fields.any(|it| it != "metadata" && it != "status")
        || object["kind"] == "Namespace" && !difference["metadata"]["labels"].is_null()
}

/// Returns the request that the owner of an object would send for its manifest.
fn plan_write(
    manifests: &Manifests,
    object: &Value,
    live: Option<&Value>,
) -> Result<Write, String> {
    let release = manifests.release_of(object);
    let write = |verb, manager: &str, body| Ok(Write { verb, manager: manager.to_owned(), body });
    let Some(live) = live else { return write(WriteVerb::Create, HELM, object.clone()) };
    let entries = array_items(&live["metadata"]["managedFields"]).iter();
    let entries = entries.filter(|it| it["subresource"].is_null());
    let by_helm = manifests.kubectl.is_none() && (release.is_some() || helm::is_managed(live));
    let helm_entries = || entries.clone().filter(|it| it["manager"] == HELM);
    let options = release.map(|it| it.options).unwrap_or_default();
    let last_applied = live["metadata"]["annotations"][LAST_APPLIED_ANNOTATION].as_str();
    let applier = match manifests.kubectl {
        Some(kubectl) => kubectl.server_side.then_some(("kubectl", kubectl.force_conflicts)),
        None if by_helm => {
            let was_applied = helm_entries().any(|it| it["operation"] == "Apply");
            let applies = release.and_then(|it| it.applies_on_server).unwrap_or(was_applied);
            if applies && !was_applied && helm_entries().next().is_some() {
                return Err("Helm first moves the release to server-side apply".to_owned());
            }
            applies.then_some((HELM, options.force_conflicts))
        }
        None => {
            let applier = entries.clone().find(|it| it["operation"] == "Apply");
            let manager =
                applier.filter(|_| last_applied.is_none()).map(|it| str_or_empty(&it["manager"]));
            // Flux and Argo CD always force.
            manager.map(|it| (it, it != "kubectl"))
        }
    };
    if let Some((manager, force)) = applier {
        return write(WriteVerb::Apply { force }, manager, object.clone());
    }
    if options.force_replace {
        let mut body = object.clone();
        body["metadata"]["resourceVersion"] = live["metadata"]["resourceVersion"].clone();
        return write(WriteVerb::Replace, HELM, body);
    }
    let id = ObjectId::of(object);
    let previous = match release.filter(|it| it.previous.is_some()) {
        Some(release) => release.previous_manifest(&id).cloned(),
        // Helm also owns the defaults, which the server fills in again.
        None if by_helm => {
            helm_entries().next().map(|it| FieldSet::from(it["fieldsV1"].clone()).extract(live))
        }
        None => last_applied.and_then(|it| serde_json::from_str(it).ok()),
    };
    let kind = Kind::from_type_meta(str_or_empty(&object["apiVersion"]), &id.kind);
    let mut merged = live.clone();
    patch::remove_dropped(kind, &mut merged, &previous.unwrap_or_default(), object);
    match other_kinds::is_custom_resource(&id) {
        true => json_patch::merge(&mut merged, object),
        false => patch::merge_manifest(kind, &mut merged, object)?,
    }
    let namespace = json!({"metadata": {"namespace": live["metadata"]["namespace"]}});
    json_patch::merge(&mut merged, &namespace);
    let manager = if by_helm { HELM } else { CLIENT_SIDE_APPLY };
    write(WriteVerb::MergePatch, manager, patch::merge_patch_between(live, &merged))
}
