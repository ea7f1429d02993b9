//! Finds the objects that a change deletes, and those that are deleted with them.

use crate::checks::rollout::DeletionCause;
use crate::cluster::change_lookups::{ObjectId, Presence, ServerAnswer};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Meta;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::{ObjectEdit, was_read};

use super::definitions;
use super::hooks::Phase;
use super::manifest::Manifests;

/// The kinds that are followed into a deleted namespace or owner. Pods go with their workloads.
const CONTENT_KINDS: [Kind; 7] = [
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
    Kind::Service,
    Kind::PersistentVolumeClaim,
    Kind::PodDisruptionBudget,
];

/// An object that a change deletes.
#[derive(Clone, Debug)]
pub(super) struct Deleted {
    pub id: ObjectId,
    pub cause: DeletionCause,
}

pub(super) fn id_of(kind: Kind, meta: &Meta) -> ObjectId {
    ObjectId::new(kind.info().group, kind.info().kind, &meta.namespace, &meta.name)
}

/// Returns the kind of an object, if it is simulated.
pub(super) fn kind_of(id: &ObjectId) -> Option<Kind> {
    Kind::from_type_meta(&format!("{}/", id.group), &id.kind)
        .filter(|kind| !kind.is_supplementary())
}

/// Returns the name of an object. A cluster-scoped one loses its default namespace.
pub(super) fn key_of_id(id: &ObjectId) -> WorkloadKey {
    let is_global =
        kind_of(id).map_or(id.kind.starts_with("ClusterRole"), |it| !it.info().namespaced);
    WorkloadKey::new(&id.kind, if is_global { "" } else { &id.namespace }, &id.name)
}

/// Returns the live state of an object, or `None` if it was not read.
pub(super) fn presence(snapshot: &Snapshot, id: &ObjectId) -> Option<Presence> {
    let lookups = &snapshot.change_lookups;
    let recorded = || Some(&snapshot.sync_records.get(id)?.object);
    if kind_of(id).is_none()
        && let Some(whole) = lookups.whole_object(id).or_else(recorded)
    {
        return Some(Presence::of(Some(whole)));
    }
    let Some(kind) = kind_of(id).filter(|_| !lookups.presence.contains_key(id)) else {
        return match lookups.answers.get(id) {
            Some(ServerAnswer::Stored { live, .. }) if !lookups.presence.contains_key(id) => {
                Some(Presence::of(live.as_ref()))
            }
            _ => lookups.presence.get(id).copied(),
        };
    };
    let WorkloadKey { namespace, name, .. } = key_of_id(id);
    let live = snapshot.objects.to_json(kind, &namespace, &name);
    (live.is_some() || was_read(snapshot, kind, &namespace)).then(|| Presence::of(live.as_ref()))
}

impl Deleted {
    /// Returns whether the object is missing after the change.
    pub(super) fn is_final(&self) -> bool {
        !self.cause.is_recreation()
    }

    /// Returns the edit that removes the object from a snapshot that has it.
    pub(super) fn edit(&self, snapshot: &Snapshot) -> Option<ObjectEdit> {
        let WorkloadKey { namespace, name, .. } = key_of_id(&self.id);
        let edit = ObjectEdit { kind: kind_of(&self.id)?, namespace, name, object: None };
        (self.is_final() && edit.current_object(snapshot).is_some()).then_some(edit)
    }
}

impl Manifests {
    /// Returns the objects that are dropped or pruned, and those that are deleted to be created again.
    pub(super) fn deletions(&self, snapshot: &Snapshot) -> Vec<Deleted> {
        // Helm deletes an object that becomes a hook, unless it creates that hook afterwards.
        let kept = self
            .written()
            .filter(|it| self.lifecycle(it).is_none_or(|it| it.phase.includes(Phase::After)));
        let kept = Vec::from_iter(kept.map(ObjectId::of));
        let dropped = self.releases.iter().flat_map(|it| it.deletions(snapshot, &kept));
        let mut deleted =
            Vec::from_iter(dropped.map(|id| Deleted { id, cause: DeletionCause::Requested }));
        deleted.extend(self.pruned());
        for object in self.documents() {
            let id = ObjectId::of(object);
            let cause = match self.lifecycle(object) {
                _ if deleted.iter().any(|it| it.id.is_same(&id)) => continue,
                Some(hook) if hook.is_removed => DeletionCause::AfterHook,
                Some(hook) if hook.is_recreated && exists(snapshot, &id) => {
                    DeletionCause::Recreated
                }
                None if self.recreated.contains(&id) => DeletionCause::Forced,
                _ => continue,
            };
            deleted.push(Deleted { id, cause });
        }
        with_contents(snapshot, deleted)
    }
}

pub(super) fn exists(snapshot: &Snapshot, id: &ObjectId) -> bool {
    presence(snapshot, id).is_some_and(|it| it != Presence::Absent)
}

/// Adds what the namespace controller and the garbage collector delete in turn.
pub(super) fn with_contents(snapshot: &Snapshot, mut deleted: Vec<Deleted>) -> Vec<Deleted> {
    let mut next = 0;
    while let Some(Deleted { id: parent, cause }) = deleted.get(next).cloned() {
        next += 1;
        let root = match cause {
            DeletionCause::With(root) => root,
            _ => key_of_id(&parent),
        };
        for kind in CONTENT_KINDS {
            let metas = snapshot.objects.metas(kind);
            for id in metas.filter(|it| goes_with(snapshot, it, &parent)).map(|it| id_of(kind, it))
            {
                if !deleted.iter().any(|it| it.id.is_same(&id)) {
                    deleted.push(Deleted { id, cause: DeletionCause::With(root.clone()) });
                }
            }
        }
    }
    deleted
}

fn goes_with(snapshot: &Snapshot, meta: &Meta, parent: &ObjectId) -> bool {
    let mut owners = meta.owner_references.iter();
    match (parent.group.as_str(), parent.kind.as_str()) {
        ("", "Namespace") => *meta.namespace == parent.name,
        (_, definitions::KIND) => {
            snapshot.custom_resources.find("", &parent.name).is_some_and(|it| {
                owners.any(|owner| {
                    owner.group() == it.spec.group && owner.kind.as_str() == it.spec.names.kind
                })
            })
        }
        (group, kind) => {
            owners
                .any(|it| it.name == parent.name && it.kind.as_str() == kind && it.group() == group)
                && (*meta.namespace == parent.namespace || is_cluster_scoped(snapshot, parent))
        }
    }
}

/// Returns whether an owner's namespace is only the default of its manifest. Snapshots do not hold
/// the scope of a definition, but a namespaced owner would own something in its own namespace.
fn is_cluster_scoped(snapshot: &Snapshot, owner: &ObjectId) -> bool {
    match kind_of(owner) {
        Some(kind) => !kind.info().namespaced,
        None => CONTENT_KINDS.iter().flat_map(|kind| snapshot.objects.metas(*kind)).all(|meta| {
            *meta.namespace != owner.namespace
                || meta.owner_references.iter().all(|it| it.kind.as_str() != owner.kind)
        }),
    }
}
