//! The `below-ha-replicas` check for the GPUStack server and its supporting workloads.

use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy, Severity};
use crate::document::statement::Statement;
use crate::gpustack::serving::{self, ServingComponent};

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{redundancy_severity, workload_finding};

/// Reports the GPUStack server and its supporting workloads if they run a single replica.
pub(crate) fn check_single_replica(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let single = facts.workloads.iter().filter(|workload| workload.desired == Some(1));
    single
        .filter_map(|workload| {
            let part = serving::identify_component(facts.snapshot, &workload.key)?;
            Some(single_replica_finding(facts, workload, part))
        })
        .collect()
}

fn single_replica_finding(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    part: ServingComponent,
) -> Finding {
    let name = &workload.key.name;
    let severity = match part {
        ServingComponent::PluginServer => Severity::Info,
        _ => redundancy_severity(facts, workload),
    };
    let finding = workload_finding(
        workload,
        Code::BelowHaReplicas,
        severity,
        format!("{name} runs one replica. If it fails, {}", part.describe_outage()),
    )
    .with_statement(
        Statement::new(format!("if {name} fails, {}", part.describe_outage()))
            .because("it has one replica"),
    )
    .with_evidence(vec!["replicas: 1".to_owned()])
    .with_consequence(
        "after the loss of its node it takes 5 minutes more until Kubernetes \
        replaces the pod",
    );
    match part.replicas_key() {
        Some(_) => super::replicas::with_standby_fixes(facts, workload, finding),
        None if has_local_volume(facts, workload) => finding.with_remedy(Remedy::no_fix(
            "keep its volume where other nodes can mount it. GPUStack supports only one server",
        )),
        None => finding.with_remedy(Remedy::no_fix(format!(
            "plan for the outages of {name}. GPUStack supports only one server"
        ))),
    }
}

/// Returns whether a workload has a volume that may be tied to its node.
fn has_local_volume(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> bool {
    let snapshot = facts.snapshot;
    let is_shared = |claim: &str| {
        snapshot.bound_volume(&workload.key.namespace, claim).is_some_and(|volume| {
            volume.spec.node_affinity.required.is_none() && volume.spec.host_path.is_none()
        })
    };
    // Without a claim, its data is in a hostPath.
    workload.pods.iter().any(|pod| {
        pod.spec.claim_names().next().is_none() || !pod.spec.claim_names().all(is_shared)
    })
}
