//! Decides about the members of an application or a release that some manifests omit.

use serde_json::Value;

use crate::checks::rollout::{DeletionCause, Usage};
use crate::cluster::change_lookups::{ObjectId, Presence};
use crate::cluster::snapshot::Snapshot;
use crate::document::coverage::Coverage;
use crate::document::gap::Gap;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, singular_or_plural};
use crate::kubernetes::health;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads;
use crate::simulation::apply::edit::array_items;
use crate::what_if::deletions::{self, Deleted};
use crate::what_if::manifest::Manifests;
use crate::what_if::usage::Remaining;

use super::{Extent, Owner, Pruning, Sync, argo, flux};

/// Returns whether two or more objects are at least half of an owner's members.
pub(super) fn are_half(objects: &[&Value], members: &[Value]) -> bool {
    let ids: Vec<ObjectId> = objects.iter().map(|object| ObjectId::of(object)).collect();
    let is_given = |member: &&Value| ids.iter().any(|id| id.is_same(&ObjectId::of(member)));
    objects.len() >= 2 && 2 * members.iter().filter(is_given).count() >= members.len()
}

/// Returns whether a claim is that of a pod of a StatefulSet, which gives it its labels.
fn is_claim_of_set(snapshot: &Snapshot, id: &ObjectId) -> bool {
    let Some((prefix, _)) = id.name.rsplit_once('-') else { return false };
    id.kind == "PersistentVolumeClaim"
        && snapshot.stateful_sets.loaded_in_namespace(&id.namespace).iter().any(|set| {
            let mut templates = set.spec.volume_claim_templates.iter();
            templates.any(|template| {
                prefix == format!("{}-{}", template.metadata.name, set.metadata.name)
            })
        })
}

impl Sync {
    /// Finds the members that are not among `kept`, and that the owner does not spare.
    pub(super) fn find_omitted(&mut self, snapshot: &Snapshot, kept: &[ObjectId]) {
        let resource = self.owner.resource(snapshot);
        let pruning = match (&self.owner, resource) {
            (Owner::Release { .. }, _) => Pruning::On,
            (Owner::Application(_), Some(application)) => argo::pruning(application),
            (Owner::Kustomization { .. }, Some(kustomization)) => flux::pruning(kustomization),
            (_, None) => Pruning::Assumed("it was not read"),
        };
        if pruning == Pruning::Off {
            return;
        }

        let mut omitted = self.owner.members(snapshot);
        omitted.retain(|member| {
            let id = ObjectId::of(member);
            let is_spared = match self.owner {
                Owner::Application(_) => argo::is_spared(member, resource),
                Owner::Kustomization { .. } => flux::is_spared(member),
                Owner::Release { .. } => Presence::of(Some(member)) == Presence::Kept,
            };
            !is_spared
                && array_items(&member["metadata"]["ownerReferences"]).is_empty()
                && !is_claim_of_set(snapshot, &id)
                && kept.iter().all(|own| !own.is_same(&id))
        });

        match (self.extent, pruning) {
            _ if omitted.is_empty() => {}
            (Extent::Part, _) => {
                let what = format!("the other objects of {} stay", self.owner);
                return self.assume(what, "the manifests are only a small part of it");
            }
            (Extent::Whole, Pruning::Assumed(why)) => {
                self.assume(format!("{} prunes", self.owner), why)
            }
            _ => {}
        }
        self.omitted = omitted;
    }

    /// Returns the omitted members that are deleted, and those that may be.
    fn deleted(&self) -> (Vec<Deleted>, Vec<Deleted>) {
        // `argocd app manifests --local` omits all Secrets.
        let may_lack_secrets = matches!(self.owner, Owner::Application(_))
            && !self.requests.iter().any(|(id, _)| id.is_secret());
        let ids = self.omitted.iter().map(ObjectId::of);
        ids.map(|id| Deleted { id, cause: DeletionCause::Requested }).partition(|member| {
            self.extent == Extent::Whole && !(may_lack_secrets && member.id.is_secret())
        })
    }
}

impl Manifests {
    /// Returns the objects that are pruned, because the manifests are their whole application.
    pub(in crate::what_if) fn pruned(&self) -> impl Iterator<Item = Deleted> {
        self.syncs.iter().flat_map(|sync| sync.deleted().0)
    }

    /// Returns what is not known about the syncs. Manifests that are probably whole leave open
    /// whether the omitted members are deleted, which matters if any of those is in use.
    pub(in crate::what_if) fn sync_gaps(&self, clusters: (&Snapshot, &Snapshot)) -> Vec<Gap> {
        let mut gaps: Vec<Gap> = self.syncs.iter().flat_map(|sync| sync.gaps.clone()).collect();
        for sync in &self.syncs {
            let (certain, possible) = sync.deleted();
            let remaining =
                Remaining::new(self, clusters, &[certain.as_slice(), &possible].concat());
            let in_use = possible.iter().filter(|member| is_in_use(clusters.0, &remaining, member));
            let names: Vec<String> = in_use.map(|member| member.id.to_string()).collect();
            if names.is_empty() {
                continue;
            }

            let is = singular_or_plural(names.len(), "is", "are");
            let what = format!(
                "whether {} {is} deleted",
                abbreviated_sentence_list(&names, MAX_LISTED_NAMES)
            );
            if sync.extent == Extent::Whole {
                let why =
                    "the manifests have no Secret, and `argocd app manifests --local` omits all";
                let step = "render with --revision. If you did, the sync deletes that: add it to the manifests again";
                gaps.push(Gap::undecided(what, why).with_step(step.to_owned()).decisive());
                continue;
            }
            let why = format!("the manifests omit that, and are probably all of {}", sync.owner);
            let step = format!(
                "{}. If they are only a part, use `--with 'kubectl apply -f FILE'`",
                sync.owner.step_for_whole()
            );
            gaps.push(Gap::undecided(what, why).with_step(step).decisive());
        }
        gaps
    }
}

/// Returns whether the deletion of an object would give a finding.
fn is_in_use(snapshot: &Snapshot, remaining: &Remaining<'_>, deleted: &Deleted) -> bool {
    let ObjectId { namespace, name, .. } = &deleted.id;
    match remaining.usage(deleted) {
        Ok(Usage::Simulated) => match snapshot.claims.find(namespace, name) {
            Some(claim) if deleted.id.kind == "PersistentVolumeClaim" => {
                !claim.spec.volume_name.is_empty()
            }
            _ => workloads::pods_of(snapshot, &deletions::key_of_id(&deleted.id))
                .iter()
                .any(|pod| health::has_worked(pod)),
        },
        Ok(_) | Err(Coverage::Unchecked(_)) => true,
        Err(Coverage::Simulated) => snapshot.services.find(namespace, name).is_none_or(|service| {
            let mut pods = snapshot.pods.loaded_in_namespace(namespace);
            pods.any(|pod| {
                health::has_worked(pod)
                    && selectors::contains_labels(&service.spec.selector, &pod.metadata.labels)
            })
        }),
        Err(Coverage::Harmless(_)) => false,
    }
}
