//! Reports the split models whose router restarts when another member is lost. That is so only in the
//! mode `vllm-mooncake` (`membership_update` in GPUStack 2.3.0's `assets/pd-modes.yaml`).

use std::collections::BTreeSet;

use crate::catalog::replicas::Replicas;
use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::Pod;
use crate::cluster::objects::command_lines::MOONCAKE_CONNECTOR;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::harm::{Harm, Importance};
use crate::gpustack::models::{self, ROUTER};

pub(crate) fn findings<'a>(
    snapshot: &'a Snapshot,
    lost: impl Iterator<Item = &'a Pod>,
) -> Vec<Finding> {
    let members = Replicas::of_gpustack(
        snapshot,
        lost.filter(|pod| models::is_primary(pod) && uses_mooncake(pod)),
    );
    let keys: BTreeSet<_> =
        members.iter().filter(|model| model.role.is_some()).map(|model| &model.key).collect();
    let findings = keys.into_iter().map(|key| {
        let message =
            format!("model {} does not answer while GPUStack restarts its router", key.name);
        let finding = new_finding(
            Code::DependencyOutage,
            Severity::AtRisk,
            Certainty::Possible,
            workload_ref(key),
            message,
        )
        .with_fact("it uses vLLM's MooncakeConnector, and loses a member")
        .with_consequence("its only router learns the members at its start")
        .with_remedy(models::replica_advice(&key.name, Some(ROUTER)));
        Finding { harm: Harm::of_outage(Importance::Ordinary, true, None), ..finding }
    });
    findings.collect()
}

fn uses_mooncake(pod: &Pod) -> bool {
    let mut words = pod
        .spec
        .containers
        .iter()
        .flat_map(|container| container.command.iter().chain(container.args.iter()));
    words.any(|word| word.contains(MOONCAKE_CONNECTOR))
}
