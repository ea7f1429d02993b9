//! Workloads that lack working pods: `workload-down`, `replicas-not-ready`, `stuck-terminating`.

use std::collections::BTreeSet;
use std::slice;

use crate::catalog::replicas::Replicas;
use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{new_finding, object_ref, workload_ref};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Finding, ObjectRef, Severity};
use crate::document::origin::Fault;
use crate::document::phrasing::singular_or_plural;
use crate::document::placement::ReplicaState;
use crate::document::seconds::DurationRange;
use crate::gpustack::components::LossImpact;
use crate::gpustack::models;
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::health::{WorkloadPods, is_starting};

use super::cause::RootCause;
use super::diagnosis::WorkloadState;
use super::restarts;

/// Reports workloads that are down, or that have fewer Ready pods than replicas.
pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    // A stuck pod that was read is a fact, whatever else the files lack.
    let has_stuck_pod = |pods: &[&Pod]| {
        pods.iter().any(|pod| pod.node().is_some() && health::fault(facts.snapshot, pod).is_some())
    };
    for workload in &facts.workloads {
        if workload.unread.is_some() && !has_stuck_pod(&workload.pods) {
            continue;
        }
        let state =
            WorkloadState::new(facts, &workload.key, workload.pods.clone(), workload.desired);
        findings.extend(report(&state, workload.desired.is_some()));
        findings.extend(restarts::report(&state));
        findings.extend(state.pods.iter().filter_map(|pod| terminating_finding(&state, pod)));
    }
    findings
}

/// Reports DaemonSets with stuck pods on nodes that work.
pub(crate) fn check_daemon_sets(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for set in facts.daemon_sets() {
        let workload = WorkloadPods::of_daemon_set(facts.snapshot, set);
        let state = WorkloadState { facts, workload };
        findings.extend(report(&state, false));
        findings.extend(restarts::report(&state));
        findings.extend(cut_off_models(&state));
    }
    findings
}

/// Reports the models that run only behind stuck workers of GPUStack.
fn cut_off_models(workers: &WorkloadState<'_, '_>) -> Vec<Finding> {
    let snapshot = workers.facts.snapshot;
    let stuck = workers
        .pods
        .iter()
        .filter(|pod| models::is_worker(pod) && health::fault(snapshot, pod).is_some());
    let behind = stuck.flat_map(|worker| snapshot.pods.loaded_on_node(&worker.node_name));
    let mut down = Replicas::of_gpustack(snapshot, behind);
    down.retain(|model| {
        model.answering().is_empty() && snapshot.pods.in_namespace(&model.key.namespace).is_ok()
    });
    down.dedup_by_key(|model| model.key.clone());

    let findings = down.iter().filter_map(|Replicas { key, .. }| {
        let finding = new_finding(
            Code::WorkloadDown,
            Severity::Unsafe,
            Certainty::Certain,
            workload_ref(key),
            format!("model {} does not answer", key.name),
        )
        .with_fact(format!(
            "each of its replicas is behind a pod of {} that is down",
            workers.key.name
        ))
        .with_consequence("by default, the gateway reaches a model through the worker of its node");
        Some(workers.cause()?.explain(finding, slice::from_ref(key)))
    });
    findings.collect()
}

/// Reports the pods of Jobs, static pods and bare pods, which belong to no checked workload.
pub(crate) fn check_single_pods(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for pod in facts.snapshot.pods.loaded().iter() {
        let (namespace, name) = pod.key();
        let owner = pod.metadata.controller().map(|owner| &owner.kind);
        let is_single = matches!(owner, None | Some(WorkloadKind::Job | WorkloadKind::Node));
        let works = facts.is_ready(pod) && !pod.status.has_restarted();
        if !is_single || works || !facts.covers_namespace(namespace) {
            continue;
        }

        let key = WorkloadKey::new("Pod", namespace, name);
        let state = WorkloadState::new(facts, &key, vec![pod], None);
        findings.extend(terminating_finding(&state, pod));

        // A Job serves no client, and a dead node has its own finding.
        let should_serve = owner != Some(&WorkloadKind::Job) && !pod.is_finished();
        if should_serve && facts.node_of(pod).is_some_and(|node| node.is_ready()) {
            findings.extend(restarts::report(&state));
            let outage = report(&state, false);
            // It may have peers, as a member of the control plane does.
            findings
                .extend(outage.map(|finding| Finding { severity: Severity::AtRisk, ..finding }));
        }
    }
    findings
}

/// Reports the workloads of those of the pods that no node takes. Pods in a queue are not stuck.
pub(crate) fn of_pending_pods<'a>(
    facts: &ClusterFacts<'a>,
    pods: impl Iterator<Item = &'a Pod>,
) -> Vec<Finding> {
    let snapshot = facts.snapshot;
    let (mut findings, mut seen) = (Vec::new(), BTreeSet::new());
    for pod in pods.filter(|pod| health::fault(snapshot, pod) == Some(PodFault::Unschedulable)) {
        let (namespace, name) = pod.key();
        let key = workloads::workload_key(snapshot, pod)
            .unwrap_or_else(|| WorkloadKey::new("Pod", namespace, name));
        if !seen.insert(key.clone()) {
            continue;
        }

        if workloads::pod_template(snapshot, &key).is_some() && key.kind != WorkloadKind::Job {
            findings.extend(report(&WorkloadState::find(facts, &key), false));
            continue;
        }
        // Without a queue, waiting for a free accelerator is how a job takes its turn.
        let state = WorkloadState::new(facts, &key, vec![pod], None);
        let message = format!("pod {name} waits for a node");
        let note = describe(&state, Code::ReplicasNotReady, Severity::Info, message);
        findings.extend(state.cause().map(|cause| cause.explain(note, slice::from_ref(&key))));
    }
    findings
}

/// Reports a workload that has no Ready pod, even if it is not stuck yet.
pub(crate) fn outage(facts: &ClusterFacts<'_>, key: &WorkloadKey) -> Option<Finding> {
    let state = WorkloadState::find(facts, key);
    if state.desired == 0 || state.ready > 0 || state.is_partly_read() {
        return None;
    }
    let message = format!("{} has no Ready pod now", key.name);
    let finding = describe(&state, Code::ReplicasNotReady, Severity::AtRisk, message);
    Some(state.cause()?.explain(finding, slice::from_ref(key)))
}

/// Returns the object that keeps a workload stuck, the reason as a clause, and the repair.
pub(crate) fn repair_of(
    facts: &ClusterFacts<'_>,
    key: &WorkloadKey,
) -> Option<(ObjectRef, String, Advice)> {
    let state = WorkloadState { facts, workload: WorkloadPods::against_spec(facts.snapshot, key) };
    let cause = state.cause().filter(|cause| cause.is_stuck)?;
    let why = cause.describe(None);
    Some((cause.object, why, cause.advice))
}

/// Rewords the finding about a leader without a standby, if its other replicas are stuck.
pub(crate) fn explain_missing_standby(
    facts: &ClusterFacts<'_>,
    key: &WorkloadKey,
    finding: Finding,
) -> Finding {
    let Some(cause) = WorkloadState::find(facts, key).cause().filter(|cause| cause.is_stuck) else {
        return finding;
    };
    let message = format!("{} has lost its standby", key.name);
    cause.explain(Finding { message, ..finding }, slice::from_ref(key))
}

/// Pods that are only starting are reported if the workload `has_replica_count`.
fn report(state: &WorkloadState<'_, '_>, has_replica_count: bool) -> Option<Finding> {
    let WorkloadPods { key, ready, desired, .. } = &state.workload;
    // An application at 0 replicas was turned off on purpose. `backends` checks its callers.
    if *desired == 0 && !(has_replica_count && state.is_part_of_gpustack()) {
        return None;
    }
    let cause = state.cause()?;

    let message = if ready < desired {
        format!("{} is {ready}/{desired} Ready", key.name)
    } else {
        state.describe_stall()
    };
    let degraded = describe(state, Code::ReplicasNotReady, Severity::AtRisk, message);
    if !cause.is_stuck {
        let is_expected = !has_replica_count
            || ready >= desired
            || state.ready_leader().is_some_and(|election| election.is_known);
        if is_expected {
            return None;
        }
        // The outage is a fact, and nothing shows that it ends.
        if cause.is_undated && *ready == 0 && !state.is_partly_read() {
            let message = format!("{} has no Ready pod", key.name);
            let severity = outage_severity(state, &cause).min(Severity::AtRisk);
            let down = describe(state, Code::WorkloadDown, severity, message);
            return Some(cause.link(down, slice::from_ref(key)));
        }
        let degraded = match describe_first_start(state) {
            Some(age) => degraded.because(age),
            None => degraded,
        };
        return Some(degraded.with_remedy(cause.advice));
    }

    let finding = if *ready == 0 && !state.is_partly_read() {
        let message = format!("{} is down", key.name);
        let part = serving::identify_component(state.snapshot, key);
        Finding {
            effect: part.map(ServingComponent::describe_effect),
            ..describe(state, Code::WorkloadDown, outage_severity(state, &cause), message)
        }
    } else if *desired > 0 {
        Finding { stays_up: true, ..degraded }
    } else {
        return None;
    };
    Some(cause.explain(finding, slice::from_ref(key)))
}

/// Returns a note for each workload that has no Ready pod yet, because its pods are starting.
pub(super) fn first_starts(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let down = facts.workloads.iter().filter(|workload| {
        workload.unread.is_none() && !workload.pods.iter().any(|pod| facts.is_ready(pod))
    });
    let notes = down.filter_map(|workload| {
        let (key, pods) = (&workload.key, workload.pods.clone());
        let state = WorkloadState::new(facts, key, pods, workload.desired);
        let message =
            format!("{} has no Ready pod yet, and {}", key.name, describe_first_start(&state)?);
        let cause = state.cause().filter(|cause| !cause.is_stuck)?;
        let note = describe(&state, Code::ReplicasNotReady, Severity::Info, message);
        Some(cause.link(note, slice::from_ref(key)))
    });
    notes.collect()
}

/// Says for how long the pods of a workload without a Ready one have been starting.
fn describe_first_start(state: &WorkloadState<'_, '_>) -> Option<String> {
    let snapshot = state.snapshot;
    let starting = state.pods.iter().filter(|pod| state.ready == 0 && is_starting(snapshot, pod));
    let seconds = starting.filter_map(|pod| health::seconds_unready(snapshot, pod)).max()?;
    let age = DurationRange::format_seconds(u32::try_from(seconds).ok()?);
    Some(format!("it has been starting for {age}"))
}

fn outage_severity(state: &WorkloadState<'_, '_>, cause: &RootCause) -> Severity {
    // The pods of a dead node may be replaced soon. The node's finding is unsafe if they are not.
    // But its node does not explain an outage that began long before.
    let was_down_before = state
        .pods
        .iter()
        .all(|pod| health::was_overdue_before_its_node_failed(state.snapshot, pod));
    let may_recover = cause.fault == Fault::NodeDown
        && !was_down_before
        && state.pods.iter().all(|pod| pod.node().is_some());
    match state.role().loss {
        LossImpact::ApiRequests if !may_recover => Severity::Unsafe,
        LossImpact::ApiRequests | LossImpact::FeatureLabels | LossImpact::Storage => {
            Severity::AtRisk
        }
        LossImpact::Housekeeping => Severity::Info,
    }
}

/// Builds a finding that lists the pods that are not Ready.
fn describe(
    state: &WorkloadState<'_, '_>,
    code: Code,
    severity: Severity,
    message: String,
) -> Finding {
    let mut finding =
        new_finding(code, severity, Certainty::Certain, workload_ref(&state.key), message);
    for pod in &state.pods {
        let (replica, why) = state.facts.replica_state(pod);
        if replica != ReplicaState::Ready {
            let place = pod.node().map(|node| format!(" on {node}")).unwrap_or_default();
            let why = why.map(|why| format!(": {}", why.trim_end_matches('.'))).unwrap_or_default();
            finding.evidence.push(format!(
                "{}{place} {}{why}",
                pod.metadata.name,
                replica.verb_phrase()
            ));
        }
    }
    let missing = state.count_missing();
    if missing > 0 {
        finding.evidence.push(format!("{missing} not created"));
    } else if state.desired == 0 {
        finding.evidence.push("replicas: 0".to_owned());
    }

    finding.with_consequence(match usize::try_from(state.ready).unwrap_or(0) {
        0 => "it serves nothing".to_owned(),
        ready => {
            let is = singular_or_plural(ready, "is", "are");
            format!("only {ready} {is} left for the next drain or node failure")
        }
    })
}

fn terminating_finding(state: &WorkloadState<'_, '_>, pod: &Pod) -> Option<Finding> {
    let deadline = pod.metadata.deletion_timestamp.get()?;
    if health::fault(state.facts.snapshot, pod) != Some(PodFault::Terminating) {
        return None;
    }
    let is_drained = state.facts.node_of(pod).is_some_and(|node| node.spec.unschedulable);
    let (namespace, name) = pod.key();
    let finding = new_finding(
        Code::StuckTerminating,
        if is_drained { Severity::AtRisk } else { Severity::Info },
        Certainty::Certain,
        object_ref("Pod", namespace, name),
        format!("pod {name} stays Terminating"),
    )
    .with_fact(format!("its grace period ended at {deadline}"))
    .with_consequence("a drain of its node waits for it");
    Some(
        RootCause::of_pod(state, pod, PodFault::Terminating)
            .link(finding, slice::from_ref(&state.key)),
    )
}
