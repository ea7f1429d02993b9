//! Readiness probe check: `probe-missing`.

use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::gpustack::components::LossImpact;

use super::facts::ClusterFacts;
use super::{new_remedy, workload_finding};

/// Reports components that have no readiness probe.
pub(crate) fn check_missing_probe(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let (Some(id), Some((_, spec))) = (workload.id, workload.template) else {
            continue;
        };
        let info = id.info();
        let mut containers = spec
            .containers
            .iter()
            .chain(spec.init_containers.iter().filter(|container| container.is_sidecar()));
        if info.loss == LossImpact::Housekeeping
            || containers.any(|container| container.readiness_probe.is_some())
        {
            continue;
        }
        let finding = workload_finding(
            workload,
            Code::ProbeMissing,
            Severity::Info,
            format!(
                "{} has no readiness probe, so Ready says only that its containers run",
                workload.key.name
            ),
        )
        .with_evidence(
            spec.containers
                .iter()
                .map(|container| format!("container {}: no readinessProbe", container.name))
                .collect(),
        )
        .with_consequence("a replica that hangs counts as Ready")
        .with_remedy(if info.loss == LossImpact::Storage {
            new_remedy(
                "the chart has none for it: look at its lease, which a hanging leader does not \
                    renew",
                None,
                None,
            )
        } else {
            new_remedy("the chart has one for it: find out who took it away", None, None)
        });
        findings.push(finding);
    }
    findings
}
