//! Tells which of a workload's pods have its current template.

use std::collections::BTreeMap;

use crate::cluster::objects::{DaemonSet, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::cache::address_of;
use crate::kubernetes::workloads::stateful_set::{self, Revision};
use crate::kubernetes::workloads::{self, replica_set};
use crate::simulation::apply::rollout::same_template;

use super::{REVISION_HASH, Workload};

/// The label with the generation of the DaemonSet that created a pod.
const TEMPLATE_GENERATION: &str = "pod-template-generation";

/// Splits a workload's pods into those of its current template, and the outdated ones.
pub(crate) fn split_by_revision<'p>(
    snapshot: &Snapshot,
    workload: &Workload,
    pods: &[&'p Pod],
) -> (Vec<&'p Pod>, Vec<&'p Pod>) {
    let daemon_revision = match workload {
        Workload::DaemonSet(set) => current_daemon_revision(set, pods),
        _ => None,
    };
    // Comparing two different templates is slow, and a ReplicaSet has many pods.
    let mut is_current = BTreeMap::new();
    pods.iter().partition(|pod| {
        replica_set::is_active(pod)
            && match workload {
                Workload::Deployment(it) => {
                    let template = workloads::resolve_owner(snapshot, pod).template();
                    template.is_none_or(|template| {
                        let known = is_current.entry(address_of(template));
                        *known.or_insert_with(|| same_template(template, &it.spec.template))
                    })
                }
                Workload::StatefulSet(set) => {
                    stateful_set::has_revision(set, Revision::Update, pod)
                }
                Workload::DaemonSet(set) => {
                    set.status.updated_number_scheduled >= set.status.desired_number_scheduled
                        || daemon_revision.is_some_and(|current| revision_of(pod) == Some(current))
                }
                Workload::Groups(_) => false,
            }
    })
}

fn generation(pod: &Pod) -> Option<i64> {
    pod.metadata.labels.get_str(TEMPLATE_GENERATION)?.parse().ok()
}

fn revision_of(pod: &Pod) -> Option<&str> {
    let labels = &pod.metadata.labels;
    labels.get_str(REVISION_HASH).or(labels.get_str(TEMPLATE_GENERATION))
}

/// ControllerRevisions are not read. The current one has as many pods as the status reports, and is
/// otherwise the newest. After a rollback, it is not the newest.
fn current_daemon_revision<'p>(set: &DaemonSet, pods: &[&'p Pod]) -> Option<&'p str> {
    let updated = set.status.updated_number_scheduled;
    if updated == 0 || updated >= set.status.desired_number_scheduled {
        return None;
    }
    let mut revisions: BTreeMap<&str, (i64, Option<i64>)> = BTreeMap::new();
    for pod in pods {
        let (count, newest) = revisions.entry(revision_of(pod)?).or_default();
        *count += 1;
        *newest = generation(pod).max(*newest);
    }
    let best =
        revisions.into_iter().max_by_key(|(_, (count, newest))| (*count == updated, *newest));
    best.map(|(revision, _)| revision)
}
