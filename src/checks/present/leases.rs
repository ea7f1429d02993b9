//! Elections without a leader: `lease-stale`, and `lease-missing` if no candidate runs.

use std::slice;

use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{new_finding, object_ref, workload_ref};
use crate::cluster::objects::{Lease, Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::Remedy;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::document::origin::Fault;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::leases::{self, DEFAULT_RETRY_SECONDS};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{clock, health};

use super::cause::{RootCause, inspect};
use super::clocks;
use super::diagnosis::WorkloadState;

/// The default duration of a Lease. client-go overwrites it with 1 when it releases one.
pub(super) const DEFAULT_DURATION_SECONDS: i64 = 15;

/// The time before its holder's start from which a Lease was not left by that pod's predecessor.
const ABANDONED_SECONDS: i64 = 3600;

/// Reports the Leases in scope that should have a leader, and have none.
pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        for election in workload.elections.iter().filter(|election| election.rule.lock == "Lease") {
            let state =
                WorkloadState::new(facts, &workload.key, workload.pods.clone(), workload.desired);
            let rule = &election.rule;
            findings.extend(match election.lease {
                Ok(Some(lease)) => report(&state, lease, rule.retry_seconds),
                Ok(None) => {
                    report_missing(&state, object_ref("Lease", &rule.namespace, &rule.lease))
                }
                Err(_) => None,
            });
        }
    }

    // A Lease without a duration is a lock that its holder does not renew.
    for lease in facts.other_leases().filter(|lease| lease.spec.lease_duration_seconds > 0) {
        let is_fresh = leases::is_expired(facts.snapshot, lease) == Some(false)
            && leases::may_have_frozen(facts.snapshot, lease).is_none();
        if is_fresh || super::controllers::owns(lease) {
            continue;
        }
        let Some(state) = find_candidates(facts, lease) else { continue };
        findings.extend(
            report_unused(&state, lease).or_else(|| report(&state, lease, DEFAULT_RETRY_SECONDS)),
        );
    }
    findings
}

/// Notes an expired Lease that the running containers of its holder have never taken.
fn report_unused(state: &WorkloadState<'_, '_>, lease: &Lease) -> Option<Finding> {
    let (snapshot, meta) = (state.facts.snapshot, &lease.metadata);
    let holder = leases::holder_in_any_namespace(snapshot, lease)
        .pod()
        .filter(|pod| health::is_serving(snapshot, pod))?;
    let renewed = lease.spec.renew_time.get()?.as_second();
    let accepted = holder.status.start_time.get()?.as_second();
    let leads = leases::leads_any_election(snapshot, &state.key, &meta.namespace);

    let is_before_start = holder
        .status
        .times
        .containers_started
        .is_some_and(|start| (accepted..=start.get().into()).contains(&renewed));
    let why = if renewed < accepted && (leads || accepted - renewed > ABANDONED_SECONDS) {
        "it is older than its holder"
    } else if is_before_start
        && !holder.spec.init_containers.is_empty()
        && (leads || !holder.status.has_restarted())
    {
        // As in Kyverno (`cmd/kyverno-init/main.go`).
        "an init container took it, and exited without a release"
    } else {
        return None;
    };
    let (object, message) = (
        object_ref("Lease", &meta.namespace, &meta.name),
        format!("lease {} is no longer used", meta.name),
    );
    let finding =
        new_finding(Code::LeaseStale, Severity::Info, Certainty::Certain, object, message);
    Some(
        finding
            .with_fact(why)
            .with_consequence("none, because nothing waits for it")
            .with_remedy(Remedy::no_fix("nothing")),
    )
}

/// Returns the workload that competes for a Lease outside GPUStack.
pub(super) fn find_candidates<'f, 'a>(
    facts: &'f ClusterFacts<'a>,
    lease: &Lease,
) -> Option<WorkloadState<'f, 'a>> {
    let snapshot = facts.snapshot;
    if let Some(holder) = leases::holder_in_any_namespace(snapshot, lease).pod() {
        return Some(match workloads::workload_key(snapshot, holder) {
            Some(key) if key.kind != WorkloadKind::Node => WorkloadState::find(facts, &key),
            _ if holder.is_finished() => return None,
            _ => {
                let (namespace, name) = holder.key();
                WorkloadState::new(
                    facts,
                    &WorkloadKey::new("Pod", namespace, name),
                    vec![holder],
                    None,
                )
            }
        });
    }

    // Pods that run without taking an old Lease may elect otherwise by now.
    let key = leases::former_holder(snapshot, lease).or_else(|| namesake(snapshot, lease))?;
    Some(WorkloadState::find(facts, &key)).filter(|state| running(state).next().is_none())
}

/// Returns the Deployment that a released Lease is named after.
fn namesake(snapshot: &Snapshot, lease: &Lease) -> Option<WorkloadKey> {
    if !lease.spec.holder_identity.is_empty() {
        return None;
    }
    let deployments = snapshot.deployments.loaded_in_namespace(&lease.metadata.namespace).iter();
    let named =
        deployments.filter(|deployment| leases::is_named_after(lease, &deployment.metadata.name));
    named.max_by_key(|deployment| deployment.metadata.name.len()).map(WorkloadKey::from_deployment)
}

fn running<'a>(state: &WorkloadState<'_, 'a>) -> impl Iterator<Item = &'a Pod> {
    state.pods.iter().copied().filter(|pod| health::has_process(state.facts.snapshot, pod))
}

fn should_run(state: &WorkloadState<'_, '_>) -> bool {
    state.desired > 0 || state.component().is_some()
}

/// Returns the severity of a time without a leader that is longer than a takeover.
fn lasting_severity(state: &WorkloadState<'_, '_>) -> Severity {
    match state.component() {
        Some(ComponentId::Kueue | ComponentId::Worker) => Severity::Unsafe,
        _ => Severity::AtRisk,
    }
}

fn report(state: &WorkloadState<'_, '_>, lease: &Lease, retry_seconds: i64) -> Option<Finding> {
    let (snapshot, meta, spec) = (state.facts.snapshot, &lease.metadata, &lease.spec);
    let doubt = clocks::doubtful_leader(snapshot, state.facts.kubectl, lease, &state.key.name);
    if let Some(mut finding) = doubt {
        finding.aliases.push(workload_ref(&state.key));
        return Some(finding);
    }
    let is_expired = leases::is_expired(snapshot, lease) == Some(true);
    let has_candidate = running(state).next().is_some() || state.is_partly_read();
    // A dump may have listed the Lease before the heartbeats that date it.
    let may_be_expired = leases::age_seconds(snapshot, lease) > Some(spec.lease_duration_seconds);
    if !should_run(state) || has_candidate && !may_be_expired {
        return None;
    }
    // A stuck replica does not explain why a Ready one fails to take the Lease.
    let stuck = state.cause().filter(|cause| cause.is_stuck && state.ready == 0);
    if !may_be_expired && stuck.is_none() {
        return None;
    }

    // A new candidate waits for a whole duration from its own start.
    let duration = spec.lease_duration_seconds.max(DEFAULT_DURATION_SECONDS);
    let [_, takeover] = leases::takeover_after_loss(duration, retry_seconds);
    let renewed = spec.renew_time.get();
    let has_waited = |pod: &Pod| {
        pod.status.times.containers_started.is_none_or(|start| {
            clock::has_passed(snapshot, pod.node(), i64::from(start.get()) + takeover) == Some(true)
        })
    };
    let is_overdue = leases::age_seconds(snapshot, lease) > Some(takeover)
        && (running(state).next().is_none() || running(state).any(has_waited));
    let is_certain = is_expired || !has_candidate;
    let severity = if is_overdue && is_expired {
        lasting_severity(state)
    } else if is_overdue || !has_candidate {
        Severity::AtRisk
    } else if is_certain {
        Severity::Info
    } else {
        return None;
    };

    let object = object_ref("Lease", &meta.namespace, &meta.name);
    let mut finding = leaderless_finding(state, Code::LeaseStale, severity, object);
    if !is_certain {
        finding.certainty = Certainty::Possible;
        finding.message = format!("{} may have no leader", state.key.name);
        finding.evidence.push("the files do not show when the lease was read".to_owned());
    }
    finding.evidence.push(match spec.holder_identity.as_str() {
        "" => "it was released".to_owned(),
        holder => format!("holder {holder:?}"),
    });
    finding.evidence.extend(renewed.map(|time| format!("last renewed at {time:.0}")));
    let cause = stuck.unwrap_or_else(|| nobody_takes(state, lease));
    Some(explain(state, &cause, finding))
}

fn report_missing(state: &WorkloadState<'_, '_>, lease: ObjectRef) -> Option<Finding> {
    let cause = state.cause().filter(|cause| cause.is_stuck && state.ready == 0)?;
    let fact = format!("no lease {}", lease.name);
    let finding = leaderless_finding(state, Code::LeaseMissing, Severity::AtRisk, lease);
    Some(explain(state, &cause, finding.with_fact(fact)))
}

fn leaderless_finding(
    state: &WorkloadState<'_, '_>,
    code: Code,
    severity: Severity,
    lease: ObjectRef,
) -> Finding {
    let message = format!("{} has no leader", state.key.name);
    let mut consequence = "its controllers do nothing".to_owned();
    // `leases` reads no webhooks, but these components serve theirs from the same pods.
    if state.ready == 0
        && matches!(state.component(), Some(ComponentId::Kueue | ComponentId::Worker))
    {
        consequence.push_str(". Its webhooks are down, too, so the API server may reject new pods");
    }
    new_finding(code, severity, Certainty::Certain, lease, message).with_consequence(consequence)
}

fn explain(state: &WorkloadState<'_, '_>, cause: &RootCause, mut finding: Finding) -> Finding {
    finding = finding.because(cause.describe(Some(&state.key.name)));
    finding.aliases.push(workload_ref(&state.key));
    cause.link(finding, slice::from_ref(&state.key))
}

fn nobody_takes(state: &WorkloadState<'_, '_>, lease: &Lease) -> RootCause {
    let key = &state.key;
    let source =
        running(state).next().map_or_else(|| key.kubectl_ref(), |pod| pod.metadata.name.clone());
    let remedy = inspect(
        state.facts,
        format!("find out from its logs why {} does not take the lease", key.name),
        &["logs", &source, "-n", &key.namespace, "--all-containers", "--tail=50"],
    );
    let predicate =
        if lease.spec.holder_identity.is_empty() { "has no holder" } else { "has expired" };
    let cause = RootCause::in_workload(state, Fault::NoLeader, predicate, remedy);
    RootCause { subject: format!("lease {}", lease.metadata.name), ..cause }
}
