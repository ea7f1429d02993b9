//! Completes the advice for a stuck pod that outlives a repair of its template.
//!
//! An ordered StatefulSet waits for such a pod before it updates any ("Forced rollback" in Kubernetes'
//! page on StatefulSets). `OnDelete` and a paused Deployment replace no pod at all.

use crate::catalog::data_directories::{self, EmptyDirSummary};
use crate::cluster::objects::{Pod, PodSpec};
use crate::document::finding::{Advice, Remedy};
use crate::document::origin::Fault;
use crate::fixes::owner::Owner;
use crate::fixes::{Cost, Fix, repair};
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::scheduling::{self, IncomingPod};
use crate::kubernetes::workloads::replica_set;
use crate::kubernetes::workloads::stateful_set;
use crate::simulation::rollout::{Workload, revision};

use super::cause::RootCause;
use super::diagnosis::WorkloadState;

/// Adds the step that replaces a stuck pod to its cause, if its controller does not take that step.
pub(super) fn adjust(state: &WorkloadState<'_, '_>, pod: &Pod, mut cause: RootCause) -> RootCause {
    if !cause.is_in_template {
        return cause;
    }
    let Some(workload) = Workload::find(state.snapshot, &state.key) else { return cause };
    if state.deployment().is_some()
        && !workload.is_paused()
        && let Some(ready) = pod_of_working_revision(state, &workload, pod)
    {
        return offer_rollback(state, ready, cause);
    }
    if workload.updates_pods() && !state.stateful_set().is_some_and(stateful_set::is_ordered) {
        return cause;
    }

    let (name, pod_name) = (&state.key.name, &pod.metadata.name);
    if is_repaired(state, &workload, pod, cause.fault) {
        cause.predicate.push_str(&format!(". {pod_name} still has the old template"));
        cause.advice = if workload.is_paused() { resumption(state) } else { deletion(state, pod) };
        return cause;
    }
    let then = if workload.is_paused() {
        format!("resume {name}, which is paused")
    } else if state.is_below_partition(pod) {
        format!("lower its partition and delete {pod_name}, which keeps the old one")
    } else {
        format!("delete {pod_name}, which keeps the old one")
    };
    cause.advice.remedy.text.push_str(&format!(". If you change its template, then {then}"));
    cause
}

/// Returns a Ready pod of an older template, if a scheduled pod has the current one and none of those
/// is Ready.
fn pod_of_working_revision<'a>(
    state: &WorkloadState<'_, 'a>,
    workload: &Workload,
    pod: &Pod,
) -> Option<&'a Pod> {
    let (current, old) = revision::split_by_revision(state.snapshot, workload, &state.pods);
    let is_stuck = pod.node().is_some()
        && current.iter().any(|own| own.key() == pod.key())
        && !current.iter().any(|own| state.facts.is_ready(own));
    if !is_stuck {
        return None;
    }
    old.into_iter()
        .filter(|own| state.facts.is_ready(own))
        .max_by_key(|own| revision_of(state, own))
}

fn revision_of(state: &WorkloadState<'_, '_>, pod: &Pod) -> Option<u64> {
    let set = state
        .snapshot
        .replica_sets
        .find(&pod.metadata.namespace, &pod.metadata.controller()?.name)?;
    replica_set::revision(&set.metadata)
}

/// A plain `rollout undo` would not do, because the previous revision need not be the Ready one.
fn offer_rollback(state: &WorkloadState<'_, '_>, ready: &Pod, mut cause: RootCause) -> RootCause {
    let remedy = &mut cause.advice.remedy;
    remedy.text = format!(
        "roll {} back to its Ready revision, unless the new one has migrated its data. Or {}",
        state.key.name, remedy.text
    );
    if let Some(revision) = revision_of(state, ready)
        && let Some(undo) = repair::return_to_revision(state.facts.fixes(), &state.key, revision)
    {
        *remedy = Remedy::new(&remedy.text).with_command(state.facts.kubectl.script(undo));
    }
    cause
}

/// Returns whether a pod cannot start from a template that has changed since, and nothing shows that
/// the new one fails, too.
fn is_repaired(
    state: &WorkloadState<'_, '_>,
    workload: &Workload,
    pod: &Pod,
    fault: Fault,
) -> bool {
    // A pod that runs may be recovering its data, and a deletion would start that again.
    let may_recover = fault == Fault::Unready && pod.status.phase != "Pending"
        || matches!(health::start_step(pod), health::StartStep::Init(_)) && fault != Fault::Crash;
    // Without this field, a snapshot does not show which pods of a DaemonSet are current.
    let lacks_status = state.daemon_set().is_some_and(|set| set.status.observed_generation == 0);
    if may_recover || lacks_status || state.is_below_partition(pod) {
        return false;
    }

    let (current, _) = revision::split_by_revision(state.snapshot, workload, &state.pods);
    !fails_again(state, pod, &workload.template().spec)
        && current.iter().all(|peer| health::fault(state.snapshot, peer).is_none())
}

/// Returns whether a new template still has the image that fails, or still fits on no node.
fn fails_again(state: &WorkloadState<'_, '_>, pod: &Pod, template: &PodSpec) -> bool {
    match health::fault(state.snapshot, pod) {
        Some(PodFault::Image { container }) => {
            image_of(&pod.spec, container) == image_of(template, container)
        }
        Some(PodFault::Unschedulable) => {
            let mut spec = template.clone();
            if let Some(set) = state.stateful_set() {
                stateful_set::add_claims(set, &pod.metadata.name, &mut spec);
            } else if state.daemon_set().is_some() {
                spec.affinity = pod.spec.affinity.clone();
            }
            let successor = IncomingPod { spec: &spec, ..IncomingPod::from_pod(pod) };
            !scheduling::fits_anywhere(state.facts.placement(), &successor, true)
        }
        _ => false,
    }
}

fn image_of<'a>(spec: &'a PodSpec, container: &str) -> Option<&'a str> {
    Some(spec.all_containers().find(|own| own.name == container)?.image.as_str())
}

fn resumption(state: &WorkloadState<'_, '_>) -> Advice {
    let text = format!("resume {}, which is paused, if its new template is ready", state.key.name);
    let action = repair::resume_rollout(state.facts.fixes(), &state.key).ok();
    Remedy::new(text).with_command(action.map(|action| state.facts.kubectl.script(action))).into()
}

fn deletion(state: &WorkloadState<'_, '_>, pod: &Pod) -> Advice {
    let ((namespace, name), snapshot) = (pod.key(), state.snapshot);
    let text = format!("delete {name}, which then starts with the new template");
    let mut claims =
        pod.spec.claim_names().filter_map(|claim| snapshot.claims.find(namespace, claim));
    if let Some(claim) = claims.find(|claim| claim.metadata.is_terminating()) {
        let claim = &claim.metadata.name;
        return Remedy::new(format!(
            "save the data of claim {claim}, which is being deleted. Then {text}"
        ))
        .into();
    }
    if let Owner::Operator(owner) = Owner::of_workload(state.facts.fixes(), &state.key) {
        return Remedy::new(format!("if {owner} allows it, {text}")).into();
    }

    let lost = match data_directories::summarize(data_directories::classify_empty_dirs(pod)) {
        EmptyDirSummary::Scratch => None,
        EmptyDirSummary::Data { volume, path } => {
            Some(format!("the data in its emptyDir {volume} ({path}) is lost"))
        }
        EmptyDirSummary::MountsNotRead { volume } => {
            Some(format!("the content of its emptyDir {volume} is lost"))
        }
    };
    Fix {
        text,
        plural: "delete the outdated pods of",
        workload: Some(state.key.clone()),
        actions: vec![repair::delete_pods(namespace, &[name])],
        costs: lost.into_iter().map(Cost::Trade).collect(),
        ..Fix::default()
    }
    .into()
}
