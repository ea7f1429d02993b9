//! Reports what a change does to the identities of a StatefulSet's pods: their ordinals, their
//! claims, and the Services that select one of them
//! (`pkg/controller/statefulset/stateful_set_utils.go`).

use super::Deleter;
use crate::checks::{join_names, new_finding, workload_ref};
use crate::cluster::objects::{Pod, StatefulSet};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::harm::HarmClass;
use crate::kubernetes::workloads::{self, WorkloadKey, stateful_set};
use crate::simulation::rollout::Workload;

use super::{Assessment, Deletion, DeletionCause, Usage};

/// Returns the names of the claims that a StatefulSet has created for a pod.
fn claims_of(set: &StatefulSet, pod: &Pod) -> Vec<String> {
    let templates = set.spec.volume_claim_templates.iter();
    templates.map(|template| format!("{}-{}", template.metadata.name, pod.metadata.name)).collect()
}

impl Assessment<'_> {
    /// Reports the pods that lose their ordinal, and the claims that a scale-down deletes.
    pub(super) fn add_removed_ordinals(&mut self) {
        for old in self.original.stateful_sets.loaded() {
            let (namespace, name) = (old.metadata.namespace.as_str(), &old.metadata.name);
            let Some(new) = self.snapshot.stateful_sets.find(namespace, name) else { continue };
            if (new.spec.replicas, &new.spec.ordinals) == (old.spec.replicas, &old.spec.ordinals) {
                continue;
            }
            let key = WorkloadKey::new("StatefulSet", namespace, name);
            let mut removed = workloads::pods_of(self.original, &key);
            removed.retain(|pod| !stateful_set::wants_pod(new, &pod.metadata.name));

            if new.spec.ordinals != old.spec.ordinals && !removed.is_empty() {
                self.findings.push(renumbered_finding(&key, new, &removed));
            }
            if new.spec.persistent_volume_claim_retention_policy.when_scaled == "Delete" {
                let claims = removed.iter().flat_map(|pod| claims_of(old, pod));
                let deletions = claims.map(|claim| Deletion {
                    deleter: Deleter::Helm,
                    key: WorkloadKey::new("PersistentVolumeClaim", namespace, &claim),
                    cause: DeletionCause::ScaleDown,
                    usage: Usage::Simulated,
                });
                self.add_deletions(&deletions.collect::<Vec<_>>());
            }
        }
    }

    /// Returns a new StatefulSet that seems to replace a deleted one, and the claims that it leaves
    /// behind. Claims are named after their StatefulSet.
    pub(super) fn successor_without_data(
        &self,
        deleted: &WorkloadKey,
    ) -> Option<(String, Vec<String>)> {
        let Some(Workload::StatefulSet(old)) = Workload::find(self.original, deleted) else {
            return None;
        };
        let pods = workloads::pods_of(self.original, deleted);
        let claims: Vec<String> = pods.iter().flat_map(|pod| claims_of(&old, pod)).collect();
        let successor =
            self.snapshot.stateful_sets.loaded_in_namespace(&deleted.namespace).iter().find(
                |set| {
                    !set.spec.volume_claim_templates.is_empty()
                        && self
                            .original
                            .stateful_sets
                            .find(&deleted.namespace, &set.metadata.name)
                            .is_none()
                },
            )?;
        (!claims.is_empty()).then(|| (successor.metadata.name.clone(), claims))
    }
}

fn renumbered_finding(key: &WorkloadKey, set: &StatefulSet, removed: &[&Pod]) -> Finding {
    let names: Vec<String> = removed.iter().map(|pod| pod.metadata.name.clone()).collect();
    let message = format!(
        "the change deletes {}, because {} gets other ordinals",
        join_names(&names),
        key.name
    );
    let (consequence, class) = if set.spec.volume_claim_templates.is_empty() {
        ("their successors have other names", HarmClass::Outage)
    } else {
        ("their successors have other names, and start on empty claims", HarmClass::DataLoss)
    };
    let mut finding = new_finding(
        Code::ChangeDeletes,
        Severity::AtRisk,
        Certainty::Certain,
        workload_ref(key),
        message,
    )
    .with_consequence(consequence)
    .avoid_or_accept("keep spec.ordinals");
    finding.harm.class = class;
    finding
}
