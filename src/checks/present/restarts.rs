//! Pods that are Ready between two crashes: `pod-restarts`.

use std::slice;

use super::cause::{RootCause, crash_remedy};
use super::diagnosis::WorkloadState;
use crate::checks::standing::facts::{ClusterFacts, WorkloadFacts};
use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::ContainerStatus;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::origin::Fault;
use crate::gpustack::components::LossImpact;
use crate::kubernetes::{crash_loops, health};

pub(super) fn report(state: &WorkloadState<'_, '_>) -> Option<Finding> {
    let (snapshot, key) = (state.facts.snapshot, &state.key);
    let restarting = state
        .pods
        .iter()
        .filter_map(|pod| Some((*pod, health::restarting_container(snapshot, pod)?)));
    // A taken host port is reported as the cause of a missing replica.
    let restarting: Vec<_> =
        restarting.filter(|(pod, _)| health::taken_host_port(snapshot, pod).is_none()).collect();
    let (pod, worst) = restarting.iter().max_by_key(|(_, status)| status.restart_count)?;

    let message = match restarting.len() {
        count if count == state.pods.len() => {
            format!("{} keeps restarting, although it is Ready now", key.name)
        }
        1 => format!("a pod of {} keeps restarting, although it is Ready now", key.name),
        count => {
            format!("{count} pods of {} keep restarting, although they are Ready now", key.name)
        }
    };
    let severity = if state.role().loss == LossImpact::Housekeeping {
        Severity::Info
    } else {
        Severity::AtRisk
    };
    let evidence = restarting
        .iter()
        .map(|(pod, status)| format!("{}: {}", pod.metadata.name, describe(status)));
    let mut finding =
        new_finding(Code::PodRestarts, severity, Certainty::Certain, workload_ref(key), message)
            .because(describe(worst))
            .with_evidence(evidence.collect())
            .with_consequence("after each crash, the pod is down for up to 5 min");
    finding.stays_up = true;

    let remedy = crash_remedy(state.facts.kubectl, &key.name, pod, &worst.name);
    Some(
        RootCause::in_workload(state, Fault::Crash, "keeps restarting", remedy)
            .link(finding, slice::from_ref(key)),
    )
}

/// Reports the candidates of an election.
pub(crate) fn of_candidates<'a>(
    facts: &ClusterFacts<'a>,
    workload: &WorkloadFacts<'a>,
) -> Option<Finding> {
    report(&WorkloadState::new(facts, &workload.key, workload.pods.clone(), workload.desired))
}

pub(super) fn describe(status: &ContainerStatus) -> String {
    let restarts =
        format!("container {} has restarted {} times", status.name, status.restart_count);
    match crash_loops::describe_last_exit(status) {
        Some(exit) => format!("{restarts}, and last ended with {exit}"),
        None => restarts,
    }
}
