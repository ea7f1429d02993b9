//! Reads the resources of Argo CD and Flux that some manifests belong to, and the members of theirs
//! that no snapshot holds. What cannot be read is left to the assumptions.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::{Value, json};

use crate::cluster::change_lookups::{ObjectId, Presence};
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::cluster::sync_records::{DEPLOYING_KINDS, SyncRecord};
use crate::what_if::manifest::placed;
use crate::what_if::server::read_objects;
use crate::what_if::{Invocation, Step, deletions};

use super::owner::{INSTANCE, Owner, inventory, live_object, mark};
use super::{argo, with_tracked_namespace};

/// The namespace of Argo CD's own manifests, for a role that cannot list the whole cluster.
const ARGO_NAMESPACE: &str = "argocd";

impl Invocation {
    /// Adds what the owners of the changes need to the lookups of a snapshot.
    pub(crate) async fn read_owners(
        &self,
        reader: &ApiReader,
        snapshot: &mut Snapshot,
        changes: &[String],
    ) {
        let mut objects = Vec::new();
        for step in changes.iter().flat_map(|change| Step::split(change)) {
            if let Step::Path(path) = step
                && let Ok(input) = self.inputs.read(path, true)
            {
                let own = input.objects.iter().map(with_tracked_namespace);
                objects.extend(own.map(|object| placed(&object, self.namespace_of_manifests())));
            }
        }

        let owners = candidates(snapshot, &objects);
        let mut found = read_helm_releases(reader, snapshot, &objects).await;
        for (version, plural, namespace, name) in owners.iter().filter_map(Owner::location) {
            let list = |namespace| reader.whole_objects(version, plural, namespace, Some(name));
            match list(namespace).await {
                None if namespace.is_none() => {
                    found.extend(list(Some(ARGO_NAMESPACE)).await.unwrap_or_default())
                }
                resources => found.extend(resources.unwrap_or_default()),
            }
        }
        // The role lists these, but may not get them.
        if !found.is_empty() {
            let members = found.iter().flat_map(inventory).chain(objects.iter().cloned());
            let places: BTreeSet<_> = members
                .filter_map(|member| {
                    Some((custom_resource(snapshot, &member)?, ObjectId::of(&member).namespace))
                })
                .collect();
            for ((version, plural), namespace) in &places {
                let namespace = Some(namespace.as_str()).filter(|name| !name.is_empty());
                found.extend(
                    reader
                        .whole_objects(version, plural, namespace, None)
                        .await
                        .unwrap_or_default(),
                );
            }
        }
        Arc::make_mut(&mut snapshot.sync_records).add(found.iter().map(SyncRecord::new));

        let resources = owners.iter().filter_map(|owner| owner.resource(snapshot));
        let wanted: Vec<Value> =
            resources.flat_map(|resource| members_to_read(resource, &objects)).collect();
        let lookups = Arc::make_mut(&mut snapshot.change_lookups);
        for (id, live) in read_objects(reader, &wanted).await {
            match live {
                Some(object) => drop(lookups.whole_objects.insert(id, object)),
                None => drop(lookups.presence.insert(id, Presence::Absent)),
            }
        }
    }
}

/// Records all applications and their custom resources, for a snapshot file. Returns the resources
/// of Argo CD and Flux that could not be listed.
pub(crate) async fn read_all_records(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
) -> Vec<&'static str> {
    let (mut records, mut unread) = (Vec::new(), Vec::new());
    for (version, kind, plural) in DEPLOYING_KINDS {
        if custom_resource(snapshot, &json!({"apiVersion": version, "kind": kind})).is_none() {
            continue;
        }
        let mut list = reader.whole_objects(version, plural, None, None).await;
        if list.is_none() && kind == "Application" {
            list = reader.whole_objects(version, plural, Some(ARGO_NAMESPACE), None).await;
        }
        match list {
            Some(objects) => records.extend(objects.iter().map(SyncRecord::new)),
            None => unread.push(plural),
        }
    }

    let members: Vec<Value> = records.iter().flat_map(|record| inventory(&record.object)).collect();
    let mut kinds: BTreeSet<_> =
        members.iter().filter_map(|member| custom_resource(snapshot, member)).collect();
    kinds.retain(|(_, plural)| DEPLOYING_KINDS.iter().all(|(.., read)| read != plural));
    let ids: BTreeSet<ObjectId> = members.iter().map(ObjectId::of).collect();
    for (version, plural) in kinds {
        let objects = reader.whole_objects(&version, &plural, None, None).await.unwrap_or_default();
        records.extend(
            objects
                .iter()
                .filter(|object| ids.contains(&ObjectId::of(object)))
                .map(SyncRecord::new),
        );
    }
    Arc::make_mut(&mut snapshot.sync_records).add(records);
    unread
}

/// Returns the API version and the resource of an object, if the cluster has its definition.
fn custom_resource(snapshot: &Snapshot, object: &Value) -> Option<(String, String)> {
    let (group, version) = object["apiVersion"].as_str()?.split_once('/')?;
    let mut definitions = snapshot.custom_resources.loaded().iter();
    let definition = definitions.find(|known| {
        known.spec.group == group && object["kind"] == known.spec.names.kind.as_str()
    })?;
    let (plural, _) = definition.metadata.name.split_once('.')?;
    // The version becomes part of a URL.
    version
        .chars()
        .all(|letter| letter.is_ascii_alphanumeric())
        .then(|| (format!("{group}/{version}"), plural.to_owned()))
}

fn is_served(snapshot: &Snapshot, definition: &str) -> bool {
    snapshot.custom_resources.find("", definition).is_some()
}

/// Returns the owners that the objects may have.
fn candidates(snapshot: &Snapshot, objects: &[Value]) -> BTreeSet<Owner> {
    let has_argo = is_served(snapshot, "applications.argoproj.io");
    let mut owners = BTreeSet::new();
    for object in objects {
        let live = live_object(snapshot, &ObjectId::of(object)).unwrap_or_default();
        match (
            Owner::of(object).or_else(|| Owner::of(&live)),
            mark(&live, INSTANCE).or(mark(object, INSTANCE)),
        ) {
            (Some(owner), _) => owners.extend([owner]),
            (None, Some(name)) if has_argo => owners.extend([Owner::Application(name.to_owned())]),
            _ => {}
        }
    }
    owners
}

/// Reads the HelmReleases that may take their values from one of the objects.
async fn read_helm_releases(
    reader: &ApiReader,
    snapshot: &Snapshot,
    objects: &[Value],
) -> Vec<Value> {
    let mut releases = Vec::new();
    if is_served(snapshot, "helmreleases.helm.toolkit.fluxcd.io") {
        let config = objects
            .iter()
            .filter(|object| object["kind"] == "ConfigMap" || object["kind"] == "Secret");
        let namespaces: BTreeSet<String> =
            config.map(|object| ObjectId::of(object).namespace).collect();
        for namespace in &namespaces {
            let list = reader.whole_objects(
                "helm.toolkit.fluxcd.io/v2",
                "helmreleases",
                Some(namespace),
                None,
            );
            releases.extend(list.await.unwrap_or_default());
        }
    }
    releases
}

/// Returns the omitted members whose options no snapshot shows, and the objects with ignored fields.
fn members_to_read(resource: &Value, objects: &[Value]) -> Vec<Value> {
    let mut members = inventory(resource);
    members.retain(|member| {
        let id = ObjectId::of(member);
        let is_omitted = objects.iter().all(|object| !ObjectId::of(object).is_same(&id));
        let has_ignored_fields = !argo::respected_rules(member, Some(resource)).is_empty();
        !id.is_secret() && (is_omitted && deletions::kind_of(&id).is_none() || has_ignored_fields)
    });
    members
}
