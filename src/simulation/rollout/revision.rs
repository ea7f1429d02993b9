//! Tells which of a workload's pods have its current template.

use crate::cluster::objects::{DaemonSet, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::stateful_set::{self, Revision};
use crate::kubernetes::workloads::{self, replica_set};
use crate::simulation::apply::rollout::same_template;

use super::Workload;

/// The label with the generation of the DaemonSet that created a pod.
const TEMPLATE_GENERATION: &str = "pod-template-generation";

/// Splits a workload's pods into those of its current template, and the outdated ones.
pub(crate) fn split_by_revision<'p>(
    snapshot: &Snapshot,
    workload: &Workload,
    pods: &[&'p Pod],
) -> (Vec<&'p Pod>, Vec<&'p Pod>) {
    let newest = pods.iter().filter_map(|pod| generation(pod)).max();
    pods.iter().partition(|pod| {
        replica_set::is_active(pod)
            && match workload {
                Workload::Deployment(it) => {
                    let template = workloads::resolve_owner(snapshot, pod).template();
                    template.is_none_or(|template| same_template(template, &it.spec.template))
                }
                Workload::StatefulSet(set) => {
                    stateful_set::has_revision(set, Revision::Update, pod)
                }
                Workload::DaemonSet(set) => is_current_daemon_pod(set, pod, newest),
                Workload::Groups(_) => false,
            }
    })
}

fn generation(pod: &Pod) -> Option<i64> {
    pod.metadata.labels.get_str(TEMPLATE_GENERATION)?.parse().ok()
}

/// ControllerRevisions are not read, so the status and the generations of the pods decide.
fn is_current_daemon_pod(set: &DaemonSet, pod: &Pod, newest: Option<i64>) -> bool {
    let updated = set.status.updated_number_scheduled;
    updated >= set.status.desired_number_scheduled
        || updated > 0 && newest.is_some() && generation(pod) == newest
}
