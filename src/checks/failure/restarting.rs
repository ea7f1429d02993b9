//! Reports the workloads that have stopped their last pod on a failing node, and have no new one yet.

use crate::checks::{new_finding, workload_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::health::WorkloadPods;

use super::FailureContext;

pub(super) fn findings(context: &FailureContext<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in context.model.workloads.iter() {
        if workload.pods_before > 0 || !workload.fully_read {
            continue;
        }
        let pods = WorkloadPods::find(context.snapshot, &workload.key);
        let Some(old) = pods.awaited_predecessor() else { continue };
        let (name, old) = (&workload.key.name, &old.metadata.name);
        let finding = new_finding(
            Code::FailureStaysDown,
            Severity::AtRisk,
            Certainty::Possible,
            workload_ref(&workload.key),
            format!("{name} may stay down until you act"),
        )
        .because(format!("it is restarting, and gets no new pod before {old} has stopped"))
        .with_fact("it has no Ready pod now")
        .with_consequence("on a dead node, the old pod stays Terminating")
        .with_remedy(Remedy::wait(format!("wait until {name} is Ready again")));
        findings.push(finding);
    }
    findings
}
