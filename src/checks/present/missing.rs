//! Names why a workload lacks pods, or lacks pods of its current template.

use crate::checks::object_ref;
use crate::cluster::objects::{DeploymentCondition, Node, Pod};
use crate::document::finding::Remedy;
use crate::document::origin::Fault;
use crate::fixes::repair;
use crate::kubernetes::health;
use crate::kubernetes::new_pod::{self, NewPod};
use crate::kubernetes::pod_admission::quota::QuotaUsage;
use crate::kubernetes::pod_admission::{self, last_attempt, pod_security};
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::workloads;
use crate::text::quoted::Quoted;

use super::cause::{RootCause, describe_pod, inspect};
use super::diagnosis::WorkloadState;

/// A reason for which the API server rejects the pods of a template, and the step that ends it.
struct Obstacle {
    why: String,
    step: String,
    /// The name of the quota that rejects them.
    quota: Option<String>,
}

fn describe_workload(state: &WorkloadState<'_, '_>, step: impl Into<String>) -> Remedy {
    inspect(state.facts, step, &["describe", &state.key.kubectl_ref(), "-n", &state.key.namespace])
}

/// Drops the start of an API server's message, which only names the rejected object.
fn reason_in(message: &str) -> String {
    Quoted::new(message.split_once(" is forbidden: ").map_or(message, |(_, reason)| reason))
        .clause()
}

/// Returns the cause of missing pods. `error` is what a ReplicaSet has recorded. The other
/// controllers write only Events, so admission is evaluated for them.
pub(super) fn not_created(state: &WorkloadState<'_, '_>, error: Option<&Quoted>) -> RootCause {
    let (pods, obstacle) = (name_missing_pods(state), admission_obstacle(state));
    if obstacle.is_none() && error.is_some_and(|error| can_be_checked(state, error)) {
        // The longest delay is that of `DefaultTypedControllerRateLimiter` in client-go.
        let step = "wait until its ReplicaSet tries again, which can take 17 min";
        let predicate = format!("has not created {pods} yet, although its quota admits them now");
        let remedy = describe_workload(state, step);
        return RootCause::in_workload(state, Fault::NotCreated, predicate, remedy);
    }
    let why = error
        .map(|error| reason_in(error.unshortened()))
        .or(obstacle.as_ref().map(|obstacle| obstacle.why.clone()));
    if why.is_none()
        && let Some((node, condition)) = first_under_pressure(state.empty_nodes())
    {
        return RootCause::pressure(state, "lacks a pod", node, condition);
    }

    let name = &state.key.name;
    let (predicate, step) = match why {
        Some(why) => (
            format!("cannot create {pods} ({why})"),
            format!("fix what rejects the pods of {name}"),
        ),
        None => {
            (format!("has not created {pods}"), format!("fix what the events of {name} report"))
        }
    };
    if let Some(Remedy { text, broken_object: Some(quota), .. }) =
        repair::state_resources(state.snapshot, &state.key)
    {
        let words = ["describe", "resourcequota", &quota.name, "-n", &state.key.namespace];
        let remedy = inspect(state.facts, text, &words);
        let cause = RootCause::in_workload(state, Fault::NotCreated, predicate, remedy);
        return RootCause { object: *quota, ..cause };
    }
    let remedy = match (obstacle, error) {
        (Some(Obstacle { quota: Some(quota), step, .. }), _) => {
            return full_quota(state, &quota, predicate, step);
        }
        (Some(obstacle), _) => describe_workload(state, obstacle.step),
        // Its ReplicaSet has the events.
        (None, _) if state.deployment().is_some() => {
            let selector = "--field-selector=reason=FailedCreate";
            inspect(state.facts, step, &["get", "events", "-n", &state.key.namespace, selector])
        }
        (None, _) => describe_workload(state, step),
    };
    RootCause::in_workload(state, Fault::NotCreated, predicate, remedy)
}

/// Returns whether an error came from a quota that was read, and so can be checked again.
fn can_be_checked(state: &WorkloadState<'_, '_>, error: &Quoted) -> bool {
    last_attempt::is_from_quota(error)
        && !state.snapshot.quotas.loaded_in_namespace(&state.key.namespace).is_empty()
}

/// Returns the cause of a workload whose missing pods a quota rejects, however new they are.
pub(super) fn held_by_quota(state: &WorkloadState<'_, '_>) -> Option<RootCause> {
    let (snapshot, namespace) = (state.snapshot, &state.key.namespace);
    if state.count_missing() == 0 || snapshot.quotas.loaded_in_namespace(namespace).is_empty() {
        return None;
    }
    // A pod that is stopping frees its share.
    let frees_quota =
        snapshot.pods.in_namespace(namespace).ok()?.any(|pod| pod.metadata.is_terminating());
    if frees_quota || state.is_partly_read() {
        return None;
    }
    admission_obstacle(state)?.quota?;
    Some(not_created(state, None))
}

/// Makes the quota the object to repair, so that all workloads under it share one risk.
fn full_quota(
    state: &WorkloadState<'_, '_>,
    quota: &str,
    predicate: String,
    general_step: String,
) -> RootCause {
    let namespace = &state.key.namespace;
    let needs = state.facts.quota_needs(namespace);
    let step = match needs.iter().find(|need| need.name == quota) {
        Some(need) => need.describe_repair(),
        None => general_step,
    };
    let remedy = inspect(state.facts, step, &["describe", "resourcequota", quota, "-n", namespace]);
    RootCause {
        object: object_ref("ResourceQuota", namespace, quota),
        ..RootCause::in_workload(state, Fault::NotCreated, predicate, remedy)
    }
}

fn name_missing_pods(state: &WorkloadState<'_, '_>) -> String {
    if let Some(set) = state.stateful_set() {
        let ordinals =
            (0..state.desired).map(|offset| set.spec.ordinals.start.saturating_add(offset));
        let mut names = ordinals.map(|ordinal| format!("{}-{ordinal}", state.key.name));
        if let Some(name) =
            names.find(|name| state.pods.iter().all(|pod| pod.metadata.name != *name))
        {
            return name;
        }
    }
    match state.empty_nodes().as_slice() {
        [node] => format!("its pod for {}", node.metadata.name),
        _ => "its pods".to_owned(),
    }
}

fn admission_obstacle(state: &WorkloadState<'_, '_>) -> Option<Obstacle> {
    let (snapshot, key) = (state.snapshot, &state.key);
    let (name, namespace) = (&key.name, key.namespace.as_str());
    let template = workloads::pod_template(snapshot, key)?;
    let spec = pod_admission::apply_mutations(snapshot, namespace, &template.spec);
    let pod = IncomingPod { namespace, labels: &template.metadata.labels, spec: &spec };
    let new = NewPod::replacement(snapshot, key, pod, &[]);
    let admission = new_pod::admit(snapshot, &new);

    let exceeded = admission.quotas.iter().find_map(|quota| {
        Some((quota.name(), quota.rejection_message(&QuotaUsage::zero(), &admission.charge)?))
    });
    if let Some((quota, message)) = exceeded {
        let step = format!("raise quota {quota}, or free some of it");
        return Some(Obstacle { why: reason_in(&message), step, quota: Some(quota.to_owned()) });
    }
    // The missing pods show that the namespace is not exempt.
    if let Some((level, violation)) = pod_security::violation(snapshot, &new) {
        return Some(Obstacle {
            why: format!("PodSecurity enforces {level}, and the pod has {violation}"),
            step: format!(
                "make the pods of {name} meet that level, or lower it for namespace {namespace}"
            ),
            quota: None,
        });
    }
    let why = reason_in(&admission.refusal?);
    let account = spec.service_account_name.as_deref().unwrap_or_default();
    let step = match snapshot.service_accounts.get(namespace, account) {
        Ok(None) if !account.is_empty() => format!("create ServiceAccount {account}"),
        _ => format!("fix what rejects the pods of {name}"),
    };
    Some(Obstacle { why, step, quota: None })
}

fn first_under_pressure<'n>(
    nodes: impl IntoIterator<Item = &'n Node>,
) -> Option<(&'n Node, &'static str)> {
    nodes.into_iter().find_map(|node| Some((node, health::pressure(node)?)))
}

/// Returns the cause of a workload whose pods the kubelet does not admit.
pub(super) fn rejected(state: &WorkloadState<'_, '_>, pod: &Pod) -> RootCause {
    let evidence = Some(pod.status.message.to_string()).filter(|message| !message.is_empty());
    if let Some((node, condition)) = first_under_pressure(state.facts.node_of(pod)) {
        let cause = RootCause::pressure(state, "has a rejected pod", node, condition);
        return RootCause { evidence, ..cause };
    }

    let node = pod.node().unwrap_or("its node");
    let step = format!("fix what makes {node} reject the pods of {}", state.key.name);
    let remedy = describe_pod(state.facts, step, pod);
    let predicate =
        format!("is rejected by the kubelet of {node} ({})", pod.status.reason.as_str());
    RootCause { evidence, ..RootCause::in_workload(state, Fault::Rejected, predicate, remedy) }
}

pub(super) fn rollout_failed(
    state: &WorkloadState<'_, '_>,
    condition: &DeploymentCondition,
) -> RootCause {
    let mut predicate = format!("reports {}", condition.reason.as_str());
    if !condition.message.is_empty() {
        predicate.push_str(&format!(" ({})", reason_in(condition.message.unshortened())));
    }
    let step = format!("fix what {} reports, or undo its last change", state.key.name);
    RootCause::in_workload(state, Fault::NotCreated, predicate, describe_workload(state, step))
}

pub(super) fn not_updated(state: &WorkloadState<'_, '_>) -> RootCause {
    let step = format!(
        "check that kube-controller-manager runs, and fix what the events of {} report",
        state.key.name
    );
    let predicate = "has a change that its controller has not carried out";
    RootCause::in_workload(state, Fault::NotCreated, predicate, describe_workload(state, step))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_omits_the_rejected_object() {
        assert_eq!(reason_in(r#"pods "web-1" is forbidden: exceeded quota"#), "exceeded quota");
        assert_eq!(reason_in("the webhook denied it."), "the webhook denied it");
    }
}
