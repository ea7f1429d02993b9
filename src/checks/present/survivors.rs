//! Workloads that an event leaves only with pods that are Ready, but may not serve.

use std::slice;

use super::cause::crash_remedy;
use super::restarts;
use crate::catalog::providers;
use crate::catalog::replicas::Replicas;
use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::{ContainerStatus, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, RemedyTiming, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::seconds::DurationRange;
use crate::gpustack::models;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{accelerators, clock, crash_loops, health, startup};
use crate::simulation::eviction::model::Model;

/// The age up to which a pod without a probe may still be loading its model.
const LOAD_SECONDS: i64 = 20 * 60;

/// Why a Ready pod may not serve.
enum Doubt<'a> {
    Restarts(&'a ContainerStatus),
    NoNetwork,
    /// The heartbeat of its node is late by these seconds.
    LateNode(u32),
    /// It has run for these seconds.
    Loading(u32),
}

pub(crate) fn check(model: &Model<'_>, kubectl: &CommandBuilder) -> Vec<Finding> {
    let snapshot = model.snapshot;
    let mut findings = Vec::new();
    let mut check = |key: &WorkloadKey, replicas: &mut dyn Iterator<Item = &[&Pod]>| {
        let doubts =
            replicas.map(|pods| pods.iter().find_map(|pod| Some((*pod, doubt(snapshot, pod)?))));
        if let Some([(pod, doubt), ..]) = doubts.collect::<Option<Vec<_>>>().as_deref() {
            let mut finding = report(key, pod, doubt, kubectl);
            finding.remedy.timing = RemedyTiming::First;
            findings.push(finding);
        }
    };

    for workload in
        model.workloads.iter().filter(|workload| workload.ready_staying < workload.ready_before)
    {
        let survivors = workload.staying.iter().filter(|pod| health::is_serving(snapshot, pod));
        check(&workload.key, &mut survivors.map(slice::from_ref));
    }
    // The pods of GPUStack's models have no controller.
    let lost = model.candidates.iter().filter(|candidate| model.is_removal_requested(candidate));
    for served in Replicas::of_gpustack(snapshot, lost.map(|candidate| candidate.pod)) {
        let mut replicas = served.answering();
        replicas.retain(|pods| pods.iter().all(|pod| model.candidate_of(pod).is_none()));
        check(&served.key, &mut replicas.iter().map(Vec::as_slice));
    }
    findings
}

fn doubt<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<Doubt<'a>> {
    if let Some(status) = crash_loops::find(snapshot, pod) {
        return Some(Doubt::Restarts(status));
    }
    let node = snapshot.nodes.find("", pod.node()?)?;
    if health::lacks_network(snapshot, node) {
        return Some(Doubt::NoNetwork);
    }
    let late = clock::missed_seconds(snapshot, &node.metadata.name).map(Doubt::LateNode);
    late.or_else(|| seconds_of_load(snapshot, pod).map(Doubt::Loading))
}

/// Returns for how long a model server has run, if nothing shows that it has loaded its model.
fn seconds_of_load(snapshot: &Snapshot, pod: &Pod) -> Option<u32> {
    // A simulated replacement has no start time.
    let accepted = pod.status.start_time.get()?.as_second();
    let started = pod.status.times.containers_started.map_or(accepted, |it| it.get().into());
    let seconds = clock::now_on(snapshot, pod.node())?.as_second() - started;
    if seconds >= LOAD_SECONDS || !startup::is_ready_once_started(&pod.spec) {
        return None;
    }

    let may_get_requests = || match snapshot.services.in_namespace(&pod.metadata.namespace) {
        Ok(services) => services.iter().any(|service| providers::selects(service, pod)),
        Err(_) => true,
    };
    let is_model = models::is_made_by_gpustack(pod)
        || accelerators::is_requested_by(&pod.spec) && may_get_requests();
    is_model.then(|| u32::try_from(seconds).unwrap_or(0))
}

fn report(key: &WorkloadKey, pod: &Pod, doubt: &Doubt<'_>, kubectl: &CommandBuilder) -> Finding {
    let (name, node) = (&key.name, pod.node_name.as_str());
    let finding = |code, why: &str| {
        let message = format!("{name} may go down, because its remaining pods {why}");
        new_finding(code, Severity::AtRisk, Certainty::Possible, workload_ref(key), message)
    };
    match doubt {
        Doubt::Restarts(status) => finding(Code::PodRestarts, "keep restarting")
            .because(restarts::describe(status))
            .with_fact(format!("{} is Ready only between two crashes", pod.metadata.name))
            .with_consequence("after each crash, the pod is down for up to 5 min")
            .with_remedy(crash_remedy(kubectl, name, pod, &status.name)),
        Doubt::LateNode(seconds) => finding(Code::ClockSkewed, "may be on a dead node")
            .because(format!(
                "the last heartbeat of {node} is {} late",
                DurationRange::format_seconds(*seconds)
            ))
            .with_fact(format!("{} is on {node}, whose clock may also be wrong", pod.metadata.name))
            .with_consequence("a dead node is marked NotReady only after 50 s")
            .with_remedy(
                Remedy::new(format!(
                    "check again in a minute. If {node} is still Ready, correct its clock"
                ))
                .with_command(kubectl.read_only_script(["get", "node", node])),
            ),
        Doubt::Loading(seconds) => finding(Code::ReplicaMayBeLoading, "may still be loading")
            .because(format!(
                "{} has run for only {}",
                pod.metadata.name,
                DurationRange::format_seconds(*seconds)
            ))
            .with_fact("it has no probe, so it is Ready before it has loaded its model")
            .with_consequence("requests fail until it has")
            .with_remedy(Remedy::wait(format!(
                "wait until {} answers a request",
                pod.metadata.name
            ))),
        Doubt::NoNetwork => finding(Code::NodeUnhealthy, "may be unreachable")
            .because(format!("{node} reports {}", health::NO_NETWORK))
            .with_fact(format!("{} is on {node}", pod.metadata.name))
            .with_consequence("the pod stays Ready, but other nodes may not reach it")
            .with_remedy(
                Remedy::new(format!("repair the network plugin or the routes of {node}"))
                    .with_command(kubectl.read_only_script(["describe", "node", node])),
            ),
    }
}
