//! Decides whether a new pod is admitted and starts. Drains, node failures, rollouts, hooks, `--with`
//! and the proofs of advice all ask here.
//!
//! The answer is what holds for a whole event: the `requests` that lead to the pod, its `admission`,
//! and the obstacles to its start. The simulators keep what changes with time: the endpoints of
//! webhooks, used quota, and room.

mod admission;
mod requests;

use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::objects::{Pod, PodTemplate, StringMap};
use crate::cluster::snapshot::{NotRead, Snapshot};

use super::missing_config::MissingConfig;
use super::readiness::{self, NeverReady};
use super::scheduling::{IncomingPod, Placement};
use super::workloads::{self, WorkloadKey, replica_set};
use super::{probes, registries, runnability};

pub(crate) use self::admission::{Admission, admit, has_server_rules, stages_to_try};
pub(crate) use self::requests::Stage;

/// The reason why a pod is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// Its controller has lost a pod.
    Replacement,
    ScaleUp,
    /// Its workload has a new template, or is restarted.
    Revision,
    /// Its workload is new, or is a hook.
    Creation,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct NewPod<'a, 'p> {
    pub cause: Cause,
    pub workload: &'p WorkloadKey,
    pub workload_labels: &'a StringMap,
    /// The pod after the mutations of admission.
    pub pod: IncomingPod<'a>,
    /// Its template, and that of its peers, if the workload has them.
    pub template: Option<&'p PodTemplate>,
    pub previous: Option<&'p PodTemplate>,
    /// Existing pods of the workload. The one that it replaces comes first.
    pub peers: &'p [&'p Pod],
    pub dry_run: Option<&'p CreationResult>,
}

impl<'a, 'p> NewPod<'a, 'p> {
    /// Describes the replacement of a pod from the template that its workload has.
    pub(crate) fn replacement(
        snapshot: &'p Snapshot,
        workload: &'p WorkloadKey,
        pod: IncomingPod<'a>,
        peers: &'p [&'p Pod],
    ) -> Self {
        let template = workloads::pod_template(snapshot, workload);
        let dry_run = peers.first().and_then(|replaced| snapshot.dry_runs.replacement(replaced));
        Self {
            cause: Cause::Replacement,
            workload,
            workload_labels: pod.labels,
            pod,
            template,
            previous: template,
            peers,
            dry_run,
        }
    }

    /// Returns whether it has the spec of its peers, so that their faults are its own.
    fn is_like_peers(&self) -> bool {
        self.template.map(|new| &new.spec) == self.previous.map(|old| &old.spec)
    }

    /// Returns whether its whole template is that of its peers.
    pub(crate) fn keeps_template(&self) -> bool {
        self.template
            .is_none_or(|new| self.previous.is_some_and(|old| old.is_same_but_for_restart(new)))
    }
}

#[derive(Debug, Default)]
pub(crate) struct Prospects<'a> {
    pub admission: Admission<'a>,
    /// The nodes that the scheduler accepts, but on which the pod does not run.
    pub obstacles: Vec<runnability::StartupObstacle>,
    /// A CSI driver of the pod, and the unread list that shows which nodes lack it.
    pub unread_driver: Option<(&'a str, NotRead)>,
    pub never_ready: Option<NeverReady>,
    /// A fault outside the workload that may keep it from starting.
    pub doubt: Option<NeverReady>,
}

pub(crate) fn assess<'a, 's: 'a>(placement: &Placement<'s>, new: &NewPod<'a, '_>) -> Prospects<'a> {
    let snapshot = placement.snapshot();
    let missing = MissingConfig::needed_by(snapshot, new.workload);
    // A snapshot has the references of only the newest template.
    let is_older = new.cause == Cause::Replacement
        && missing.is_some()
        && new.peers.first().is_some_and(|old| replica_set::is_superseded(snapshot, old));
    let (certain, possible) = if is_older { (None, missing) } else { (missing, None) };
    Prospects {
        admission: admit(snapshot, new),
        obstacles: runnability::obstacles(placement, new),
        unread_driver: runnability::unread_inline_driver(snapshot, new.pod.spec),
        never_ready: never_ready(snapshot, new, certain),
        doubt: (possible.map(|missing| missing.may_keep_older_revision_from_starting()))
            .or_else(|| registries::doubt(snapshot, new.pod.namespace, new.pod.spec)),
    }
}

/// Returns the fault outside a workload that keeps its new pods from starting, or may do so.
pub(crate) fn outside_fault(snapshot: &Snapshot, key: &WorkloadKey) -> Option<NeverReady> {
    if let Some(missing) = MissingConfig::needed_by(snapshot, key) {
        return Some(missing.keeps_from_starting());
    }
    registries::doubt(snapshot, &key.namespace, &workloads::pod_template(snapshot, key)?.spec)
}

fn never_ready(
    snapshot: &Snapshot,
    new: &NewPod<'_, '_>,
    missing: Option<MissingConfig<'_>>,
) -> Option<NeverReady> {
    let siblings = if new.is_like_peers() { new.peers } else { &[] };
    // For another template, its own references decide whether it needs what they miss.
    let siblings = siblings.iter().copied().filter(|peer| {
        MissingConfig::reported_by(snapshot, peer).is_none() || new.keeps_template()
    });
    readiness::gate_controller_down(snapshot, new.pod.spec)
        .or_else(|| missing.map(|missing| missing.keeps_from_starting()))
        .or_else(|| readiness::container_config_error(siblings))
        .or_else(|| template_fault(new))
}

fn template_fault(new: &NewPod<'_, '_>) -> Option<NeverReady> {
    let reason = probes::never_ready(new.pod.spec)?;
    // A Ready pod shows that the same fault does no harm, for example through a mutation.
    if new.peers.iter().any(|pod| pod.is_ready() && probes::never_ready(&pod.spec).is_some()) {
        return None;
    }
    let WorkloadKey { namespace, name, .. } = new.workload;
    Some(NeverReady {
        reason,
        step: format!("repair the template of {name}"),
        namespace: namespace.clone(),
        broken_object: None,
    })
}
