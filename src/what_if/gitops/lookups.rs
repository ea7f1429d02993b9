//! Reads the resources of Argo CD and Flux that some manifests belong to, and the members of theirs
//! that no snapshot holds. What cannot be read is left to the assumptions.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::Value;

use crate::cluster::change_lookups::{ObjectId, Presence};
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::what_if::manifest::placed;
use crate::what_if::server::read_objects;
use crate::what_if::{Invocation, Step, deletions};

use super::owner::{INSTANCE, Owner, inventory, live_object, mark};
use super::{argo, with_tracked_namespace};

/// The kinds that decide how manifests are applied.
pub(in crate::what_if) const RESOURCE_KINDS: [&str; 3] =
    ["Application", "HelmRelease", "Kustomization"];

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
        let lookups = Arc::make_mut(&mut snapshot.change_lookups);
        lookups
            .whole_objects
            .extend(found.into_iter().map(|object| (ObjectId::of(&object), object)));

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

fn is_served(snapshot: &Snapshot, definition: &str) -> bool {
    snapshot.custom_resources.find("", definition).is_some()
}

/// Returns the owners that the objects may have.
fn candidates(snapshot: &Snapshot, objects: &[Value]) -> BTreeSet<Owner> {
    let has_argo = is_served(snapshot, "applications.argoproj.io");
    let mut owners = BTreeSet::new();
    for object in objects {
        let live = live_object(snapshot, &ObjectId::of(object)).unwrap_or_default();
        match (Owner::of(object).or_else(|| Owner::of(&live)), mark(&live, INSTANCE)) {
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
