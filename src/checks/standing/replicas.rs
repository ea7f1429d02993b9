//! Replica count check: `below-ha-replicas`.

use crate::document::codes::Code;
use crate::document::finding::Advice;
use crate::document::finding::{Finding, Remedy};
use crate::document::risk::Cause;
use crate::fixes::lasting;
use crate::fixes::{Fix, repair};
use crate::gpustack::components::{ComponentId, LossImpact};

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{redundancy_severity, workload_finding};

/// Suggests uncordoning a node that could run a replica of the workload and has none.
pub(super) fn uncordon_fix(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> Option<Fix> {
    let suitable = facts.suitable_nodes(workload).unwrap_or_default();
    let node = suitable.iter().find(|node| {
        node.spec.unschedulable
            && !workload.pods.iter().any(|pod| pod.node() == Some(&node.metadata.name))
    })?;
    repair::lift_cordons(facts.snapshot, &[node])
}

/// Reports components that run a single replica.
pub(crate) fn check_single_replica(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let Some(id) = workload
            .id
            .filter(|id| !matches!(id, ComponentId::NfdGc | ComponentId::SnapshotController))
        else {
            continue;
        };
        if workload.desired != Some(1) {
            continue;
        }
        let info = id.info();
        let finding = workload_finding(
            workload,
            Code::BelowHaReplicas,
            redundancy_severity(facts, workload),
            format!(
                "{} runs one replica, so no other takes over when its node fails",
                workload.key.name
            ),
        )
        .with_evidence(vec!["its spec asks for 1 replica".to_owned()])
        .with_consequence(match info.loss {
            LossImpact::ApiRequests => {
                "its webhooks and APIs are down until it runs on another node, which takes \
                    minutes after a node fails"
                    .to_owned()
            }
            LossImpact::FeatureLabels => {
                "labels of new and changed nodes are not updated until it \
                runs on another node"
                    .to_owned()
            }
            LossImpact::Storage => {
                "no volume is provisioned until it runs on another node. Mounted \
                ones keep working"
                    .to_owned()
            }
            LossImpact::Housekeeping => "little is missed".to_owned(),
        });
        findings.push(with_standby_fixes(facts, workload, finding));
    }
    findings
}

/// Gives a finding about a workload with one replica the fixes that add another.
pub(crate) fn with_standby_fixes(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    finding: Finding,
) -> Finding {
    match lasting::more_replicas(facts.fixes(), &workload.key) {
        // The last resort does not know why the scale-up failed, so it must not blame capacity.
        Ok(fixes) => {
            let add_node =
                Remedy::new("add a node that can run a second replica, then scale it up");
            let finding = Finding { cause: Some(Cause::OneReplica), ..finding };
            finding.with_remedy(Advice::fix_or(fixes.into_iter().next(), add_node))
        }
        Err(blocker) => {
            finding.with_remedy(lasting::replica_step(facts.snapshot, &workload.key, &blocker))
        }
    }
}
