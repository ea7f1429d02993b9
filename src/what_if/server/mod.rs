//! Sends the objects of a change to the API server as dry runs, in the way that their owners would
//! apply them. `request` builds each request, and `cures` corrects the answers for the objects
//! that the server has not stored yet.

mod cures;
mod request;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::{Stream, StreamExt};
use serde_json::Value;

use super::gitops::Recreation;
use crate::checks::change::{references, secrets};
use crate::cluster::change_lookups::{
    ChangeLookups, NotValidated, ObjectId, Presence, ServerAnswer,
};
use crate::cluster::live::ApiReader;
use crate::cluster::live::apply::{ApiResources, Endpoint, Write};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::str_or_empty;

use super::manifest::{Manifests, key_of};
use super::{Effect, Invocation, Step, definitions, patch, validation};

pub(super) use request::HELM_CONTROLLER;
use request::Request;

const MAX_CONCURRENT_REQUESTS: usize = 16;

/// The pause before an object that got no verdict is sent again.
const RETRY_DELAY: Duration = Duration::from_millis(500);

/// A connection with the resources of each API version of the change.
struct Server<'a> {
    reader: &'a ApiReader,
    discovery: BTreeMap<&'a str, Result<ApiResources, NotValidated>>,
}

fn concurrently<F: Future>(futures: impl Iterator<Item = F>) -> impl Stream<Item = F::Output> {
    futures::stream::iter(futures).buffered(MAX_CONCURRENT_REQUESTS)
}

impl Invocation {
    /// Returns the objects that the manifests of the changes create or change, as the server would store them.
    pub(crate) fn changed_objects(
        &self,
        snapshot: &Snapshot,
        changes: &[String],
    ) -> BTreeMap<WorkloadKey, Value> {
        let mut objects = BTreeMap::new();
        for step in changes.iter().flat_map(|change| Step::split(change)) {
            let Ok(Effect::Apply(manifests)) = self.effect(snapshot, &step) else { continue };
            for manifest in manifests.written() {
                let object = match snapshot.change_lookups.answers.get(&ObjectId::of(manifest)) {
                    Some(answer) if !changes_object(answer) => continue,
                    Some(ServerAnswer::NotValidated(
                        NotValidated::ChangedEarlier | NotValidated::Secret,
                    )) => continue,
                    Some(ServerAnswer::Stored { object, .. }) => object,
                    _ => manifest,
                };
                objects.insert(key_of(manifest), object.clone());
            }
        }
        objects
    }

    /// Returns the snapshot's lookups with the API server's answers. A change that cannot be read is
    /// left out, because its simulation reports that.
    pub(crate) async fn ask_server(
        &self,
        reader: &ApiReader,
        snapshot: &Snapshot,
        changes: &[String],
    ) -> ChangeLookups {
        let (mut all, mut edited) = (Vec::new(), Vec::new());
        for step in changes.iter().flat_map(|it| Step::split(it)) {
            match self.effect(snapshot, &step) {
                Ok(Effect::Apply(manifests)) => all.push(*manifests),
                Ok(Effect::Edits(edits)) => edited.extend(edits.into_iter().map(|it| it.name)),
                Err(_) => {}
            }
        }
        let objects = Vec::from_iter(all.iter().flat_map(|it| {
            it.written()
                .chain(it.definitions())
                .map(move |object| (it, object, ObjectId::of(object)))
        }));
        let wanted = Vec::from_iter(all.iter().flat_map(objects_to_look_up));
        let manifests = objects.iter().map(|(_, object, _)| *object).chain(&wanted);
        let server = Server::discover(reader, manifests).await;
        let answers = objects.iter().map(async |(manifests, object, id)| {
            let mut copies = objects.iter().filter(|(.., other)| other == id);
            let answer = match edited.contains(&id.name) || copies.any(|it| it.1 != *object) {
                true => ServerAnswer::NotValidated(NotValidated::ChangedEarlier),
                false => server.ask_with_retry(manifests, object).await,
            };
            (id.clone(), answer)
        });
        let mut lookups = ChangeLookups::clone(&snapshot.change_lookups);
        lookups.answers = concurrently(answers).collect().await;
        cures::apply(snapshot, &all, &mut lookups.answers);
        for (manifests, object, id) in &objects {
            if let Some(ServerAnswer::Rejected(rejection)) = lookups.answers.get(id)
                && rejection.cause.is_invalid_object()
                && matches!(
                    manifests.recreation(object),
                    Recreation::IfRejected | Recreation::IfRejectedOrRestore
                )
                && let Some(answer) = server.ask_after_deletion(manifests, object).await
            {
                lookups.answers.insert(id.clone(), answer);
                lookups.recreated.insert(id.clone());
            }
        }

        let found = concurrently(wanted.iter().map(async |it| server.presence(it).await));
        lookups.presence.extend(found.collect::<Vec<_>>().await.into_iter().flatten());
        for namespace in all.iter().flat_map(namespaces_with_changed_config) {
            let pods = reader.whole_objects("v1", "pods", Some(&namespace), None).await;
            lookups.pods.extend(pods.map(|pods| (namespace, pods)));
        }
        lookups
    }
}

fn with_live(answer: ServerAnswer, live: Value) -> ServerAnswer {
    match answer {
        ServerAnswer::Stored { object, .. } => ServerAnswer::Stored { live: Some(live), object },
        other => other,
    }
}

/// Reads the live objects of some manifests. One that cannot be read is left out.
pub(super) async fn read_objects(
    reader: &ApiReader,
    manifests: &[Value],
) -> Vec<(ObjectId, Option<Value>)> {
    let server = Server::discover(reader, manifests.iter()).await;
    let found = concurrently(manifests.iter().map(async |manifest| server.read(manifest).await));
    found.collect::<Vec<_>>().await.into_iter().flatten().collect()
}

/// Returns manifests of the objects whose existence matters: those that a release drops, hooks that
/// are created again, and the ConfigMaps that pods need.
fn objects_to_look_up(manifests: &Manifests) -> Vec<Value> {
    let ids = Vec::from_iter(manifests.documents().map(ObjectId::of));
    let needed = manifests.written().flat_map(references::of_object).map(|it| it.id);
    let needed =
        BTreeSet::from_iter(needed.filter(|it| it.kind == "ConfigMap" && !ids.contains(it)));
    let known = manifests
        .dropped()
        .into_iter()
        .chain(manifests.documents().filter(|it| manifests.lifecycle(it).is_some()));
    let known = known.map(|it| (it["apiVersion"].clone(), ObjectId::of(it)));
    let all = known.chain(needed.into_iter().map(|id| ("v1".into(), id)));
    let stubs = all.filter(|(_, id)| !id.is_secret()).map(|(version, id)| {
        serde_json::json!({"apiVersion": version, "kind": id.kind, "metadata": {"namespace": id.namespace, "name": id.name}})
    });
    stubs.collect()
}

/// Returns the namespaces in which workloads outside the change may lose what they read.
fn namespaces_with_changed_config(manifests: &Manifests) -> BTreeSet<String> {
    let changed = manifests.documents().filter(|new| {
        let old = manifests.previous_content(new).filter(|old| old["kind"] == "Secret");
        old.is_some_and(|old| !secrets::changed_keys(old, new).is_empty())
    });
    let omitted = manifests.syncs.iter().flat_map(|sync| &sync.omitted);
    let ids = manifests.dropped().into_iter().chain(changed).chain(omitted).map(ObjectId::of);
    ids.filter(|id| id.is_secret() || id.kind == "ConfigMap").map(|id| id.namespace).collect()
}

impl<'a> Server<'a> {
    async fn discover(reader: &'a ApiReader, objects: impl Iterator<Item = &'a Value>) -> Self {
        let versions = BTreeSet::from_iter(objects.map(|it| str_or_empty(&it["apiVersion"])));
        let lists = versions.into_iter().map(async |it| (it, reader.api_resources(it).await));
        Self { reader, discovery: concurrently(lists).collect().await }
    }

    /// Returns the endpoint of an object, or `None` if the cluster does not serve its kind.
    fn endpoint(&self, object: &Value) -> Result<Option<Endpoint>, NotValidated> {
        let resources = self.discovery.get(str_or_empty(&object["apiVersion"]));
        Ok(resources
            .map(Result::as_ref)
            .transpose()
            .map_err(Clone::clone)?
            .and_then(|it| it.endpoint(object)))
    }

    /// Returns the live object, if it exists. Returns `None` if it cannot be read.
    async fn read(&self, object: &Value) -> Option<(ObjectId, Option<Value>)> {
        let live = self.reader.get_object(&self.endpoint(object).ok()??).await.ok()?;
        Some((ObjectId::of(object), live))
    }

    async fn presence(&self, object: &Value) -> Option<(ObjectId, Presence)> {
        let (id, live) = self.read(object).await?;
        Some((id, Presence::of(live.as_ref())))
    }

    /// Validates an object as a new one. Returns `None` if there is no old one to delete.
    async fn ask_after_deletion(
        &self,
        manifests: &Manifests,
        object: &Value,
    ) -> Option<ServerAnswer> {
        let live = self.read(object).await?.1?;
        let write = manifests.applier(object).create(&definitions::expanded(object));
        let answer = self.ask_under_another_name(object, write).await.ok()?;
        Some(with_live(answer, live))
    }

    async fn ask_with_retry(&self, manifests: &Manifests, object: &Value) -> ServerAnswer {
        let mut result = self.ask(manifests, object).await;
        if matches!(result, Ok(ServerAnswer::NotValidated(NotValidated::NoVerdict(_)))) {
            tokio::time::sleep(RETRY_DELAY).await;
            result = self.ask(manifests, object).await;
        }
        let mut answer = result.unwrap_or_else(ServerAnswer::NotValidated);
        if let ServerAnswer::Stored { live, object } = &mut answer {
            live.iter_mut().chain([object]).for_each(definitions::compact);
        }
        answer
    }

    async fn ask(
        &self,
        manifests: &Manifests,
        object: &Value,
    ) -> Result<ServerAnswer, NotValidated> {
        if ObjectId::of(object).is_secret() {
            return Err(NotValidated::Secret);
        }
        let Some(endpoint) = self.endpoint(object)? else {
            return Ok(ServerAnswer::Rejected(validation::unknown_kind(object)));
        };
        let live = self.reader.get_object(&endpoint).await?;
        let send = async |write| self.reader.dry_run_write(&endpoint, live.as_ref(), write).await;
        Ok(match request::plan(manifests, &definitions::expanded(object), live.as_ref()) {
            Request::Answered(answer) => answer,
            Request::Write(write) => send(write).await,
            Request::Migration { apply, patch } => match send(apply).await {
                ServerAnswer::Stored { .. } => send(patch).await,
                refused => refused,
            },
            Request::Recreation(write) => {
                let answer = self.ask_under_another_name(object, write).await?;
                match live.clone() {
                    // A hook has no past, but the clients of any other object remain.
                    Some(live) if manifests.lifecycle(object).is_none() => with_live(answer, live),
                    _ => answer,
                }
            }
        })
    }

    /// Validates an object that is deleted first. A dry run would find the existing one.
    async fn ask_under_another_name(
        &self,
        object: &Value,
        mut write: Write,
    ) -> Result<ServerAnswer, NotValidated> {
        let name = str_or_empty(&object["metadata"]["name"]);
        let other = request::unused_name(name);
        write.body["metadata"]["name"] = other.as_str().into();
        let endpoint = self.endpoint(&write.body)?.ok_or(NotValidated::NotFound)?;
        Ok(match self.reader.dry_run_write(&endpoint, None, write).await {
            ServerAnswer::Rejected(mut rejection) => {
                rejection.subject = ObjectId::of(object).to_string();
                // The server may quote the temporary name.
                rejection.problem = rejection.problem.replace(&other, name);
                ServerAnswer::Rejected(rejection)
            }
            ServerAnswer::Stored { live, mut object } => {
                json_patch::merge(&mut object, &serde_json::json!({"metadata": {"name": name}}));
                ServerAnswer::Stored { live, object }
            }
            other @ ServerAnswer::NotValidated(_) => other,
        })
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
