//! Finds the objects that keep a wave of Argo CD from becoming healthy, because they need a later one.
//! A sync waits for each wave without a timeout (`gitops-engine/pkg/sync/sync_context.go`).

use serde_json::Value;

use crate::checks::change::references;
use crate::cluster::change_lookups::{ObjectId, Presence};
use crate::cluster::objects::from_json;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::class_of_new_claim;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::what_if::deletions;
use crate::what_if::manifest::{Manifests, key_of};

use super::argo::position;
use super::{Owner, Sync};

const CLAIM: &str = "PersistentVolumeClaim";

/// Returns the objects without which the pods of an object do not start.
fn needs(object: &Value) -> Vec<ObjectId> {
    // A CronJob is healthy before it has run.
    if object["kind"] == "CronJob" || object["spec"]["replicas"] == 0 {
        return Vec::new();
    }
    let namespace = str_or_empty(&object["metadata"]["namespace"]);
    let volumes = array_items(&references::pod_spec(object)["volumes"]).iter();
    let claims = volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str());
    let others = references::of_object(object).into_iter().map(|reference| reference.id);
    claims.map(|name| ObjectId::new("", CLAIM, namespace, name)).chain(others).collect()
}

fn is_new(snapshot: &Snapshot, sync: &Sync, id: &ObjectId) -> bool {
    match deletions::presence(snapshot, id) {
        Some(presence) => presence == Presence::Absent,
        None => sync.lists(id) == Some(false),
    }
}

fn waits_for_consumer(snapshot: &Snapshot, claim: &Value) -> bool {
    let Ok(spec) = from_json(&claim["spec"]) else { return false };
    let class = class_of_new_claim(snapshot, &spec).ok().flatten();
    claim["spec"]["volumeName"].is_null()
        && class.is_some_and(|class| class.volume_binding_mode == "WaitForFirstConsumer")
}

impl Manifests {
    /// Returns each object at which a sync stalls, with the reason.
    pub(in crate::what_if) fn stalled_waves(
        &self,
        snapshot: &Snapshot,
    ) -> Vec<(WorkloadKey, String)> {
        let mut stalled = Vec::new();
        for sync in self.syncs.iter().filter(|sync| matches!(sync.owner, Owner::Application(_))) {
            let is_own = |object: &&Value| sync.writes(&ObjectId::of(object));
            let objects: Vec<&Value> = self.written().filter(is_own).collect();

            for user in &objects {
                let (phase, wave) = position(user);
                for id in needs(user).into_iter().filter(|id| is_new(snapshot, sync, id)) {
                    let Some(needed) =
                        objects.iter().find(|other| ObjectId::of(other).is_same(&id))
                    else {
                        continue;
                    };
                    // The rule for hooks covers the other phases.
                    let (own_phase, own_wave) = position(needed);
                    if own_phase == phase && own_wave > wave {
                        stalled.push((
                            key_of(user),
                            format!("it is in wave {wave}, and needs {id} of wave {own_wave}"),
                        ));
                    }
                }
            }

            for claim in objects.iter().filter(|object| object["kind"] == CLAIM) {
                let id = ObjectId::of(claim);
                let has_user = objects
                    .iter()
                    .any(|user| position(user) <= position(claim) && needs(user).contains(&id));
                let is_last = objects.iter().all(|other| position(other) <= position(claim));
                if is_new(snapshot, sync, &id)
                    && waits_for_consumer(snapshot, claim)
                    && !has_user
                    && !is_last
                {
                    let why = format!(
                        "it stays Pending without a pod, and no pod of wave {} uses it",
                        position(claim).1
                    );
                    stalled.push((key_of(claim), why));
                }
            }
        }
        stalled
    }
}
