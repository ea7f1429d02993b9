//! Workloads that an event leaves only with pods that are Ready, but may not serve.

use super::cause::crash_remedy;
use super::restarts;
use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::{ContainerStatus, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, RemedyTiming, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{crash_loops, health};
use crate::simulation::eviction::model::Model;

/// Why a Ready pod may not serve.
enum Doubt<'a> {
    Restarts(&'a ContainerStatus),
    NoNetwork,
}

pub(crate) fn check(model: &Model<'_>, kubectl: &CommandBuilder) -> Vec<Finding> {
    let snapshot = model.snapshot;
    let mut findings = Vec::new();
    for workload in
        model.workloads.iter().filter(|workload| workload.ready_staying < workload.ready_before)
    {
        let survivors = workload.staying.iter().filter(|pod| health::is_serving(snapshot, pod));
        let doubts: Option<Vec<_>> =
            survivors.map(|pod| Some((*pod, doubt(snapshot, pod)?))).collect();
        if let Some([(pod, doubt), ..]) = doubts.as_deref() {
            let mut finding = report(&workload.key, pod, doubt, kubectl);
            finding.remedy.timing = RemedyTiming::First;
            findings.push(finding);
        }
    }
    findings
}

fn doubt<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<Doubt<'a>> {
    if let Some(status) = crash_loops::find(snapshot, pod) {
        return Some(Doubt::Restarts(status));
    }
    let node = snapshot.nodes.find("", pod.node()?)?;
    health::lacks_network(snapshot, node).then_some(Doubt::NoNetwork)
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
