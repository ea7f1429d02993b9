//! Toleration checks: `tolerates-everything`, `taint-not-tolerated`.

use std::collections::BTreeMap;

use crate::checks::join_names;
use crate::cluster::objects::Toleration;
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::placement::ReplicaState;
use crate::fixes::recommended::{self, Recommended};
use crate::gpustack::values::{Field, names_drainer_taint};
use crate::kubernetes::scheduling::{self, DisplayTaint, NodeConstraints};

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{at_risk_finding, new_remedy};

/// Reports components that tolerate every taint, or that of a drainer.
pub(crate) fn check_tolerates_everything(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in facts.workloads.iter().filter(|workload| workload.id.is_some()) {
        let Some((_, spec)) = workload.template else { continue };
        let blanket = spec.tolerations.iter().find(|toleration| {
            toleration.key.is_empty()
                && toleration.operator == "Exists"
                && toleration.effect != "PreferNoSchedule"
        });
        let Some(blanket) = blanket else {
            findings.extend(drainer_toleration_finding(facts, workload, &spec.tolerations));
            continue;
        };
        let effect = if blanket.effect.is_empty() { "every effect" } else { &blanket.effect };
        let mut finding = at_risk_finding(
            workload,
            Code::ToleratesEverything,
            format!("{} tolerates every taint, that of a cordon too", workload.key.name),
        )
        .with_evidence(vec![format!("a toleration without a key, operator Exists, of {effect}")])
        .with_consequence(
            "evicted pods may be scheduled on the drained node again, and \
            pods on a dead node are never replaced",
        );
        let key = recommended::tolerations(facts.fixes(), &workload.key);
        finding.remedy = new_remedy(
            "tolerate control-plane nodes alone, and upgrade with --reset-then-reuse-values, as \
                --reuse-values keeps the old list",
            None,
            key,
        );
        findings.push(finding);
    }
    findings
}

fn drainer_toleration_finding(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    tolerations: &[Toleration],
) -> Option<Finding> {
    let key = &tolerations.iter().find(|toleration| names_drainer_taint(toleration))?.key;
    let message =
        format!("{} tolerates {key}, which marks a node that is being emptied", workload.key.name);
    let mut finding = at_risk_finding(workload, Code::ToleratesEverything, message)
        .with_evidence(vec![format!("a toleration of {key}")])
        .with_consequence("its pods may return to that node, or run there until it stops");
    finding.remedy = new_remedy(format!("remove its toleration of {key}"), None, None);
    finding.fix = recommended::fix(facts.fixes(), &workload.key, Field::Tolerations).map(Box::new);
    Some(finding)
}

/// Reports components that do not tolerate a taint on one of their nodes, or on any node while a
/// replica is Pending.
pub(crate) fn check_untolerated_taints(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in facts.workloads.iter().filter(|workload| workload.id.is_some()) {
        let Some((_, spec)) = workload.template else { continue };
        let has_pending = workload
            .pods
            .iter()
            .any(|pod| pod.node().is_none() && facts.replica_state(pod).0 == ReplicaState::Pending);
        let constraints = NodeConstraints::from_spec(spec);
        let mut taints: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for node in facts.snapshot.nodes.loaded() {
            let runs_replica =
                workload.pods.iter().any(|pod| pod.node() == Some(&node.metadata.name));
            if !runs_replica && !has_pending {
                continue;
            }
            if let Some(taint) = scheduling::blocking_taint(facts.snapshot, node, &constraints) {
                let nodes = taints.entry(DisplayTaint(&taint).to_string()).or_default();
                nodes.push(node.metadata.name.clone());
            }
        }
        // A Pending replica that the recommended rule holds back is no reason to use reserved nodes.
        if taints.is_empty() || has_pending && is_held_by_recommended_rule(facts, workload) {
            continue;
        }
        let names: Vec<String> = taints.keys().cloned().collect();
        let mut finding = at_risk_finding(
            workload,
            Code::TaintNotTolerated,
            format!("{} does not tolerate {}", workload.key.name, join_names(&names)),
        )
        .with_evidence(
            taints
                .iter()
                .map(|(taint, nodes)| format!("{taint} on {}", join_names(nodes)))
                .collect(),
        )
        .with_consequence(if has_pending {
            "a Pending replica does not fit on these nodes".to_owned()
        } else {
            "a replica that leaves these nodes cannot return".to_owned()
        });
        let location = facts.fixes().component(&workload.key);
        let key = location.map(|(location, id)| location.full_key(id.info().tolerations_key));
        finding.fix =
            recommended::fix(facts.fixes(), &workload.key, Field::Tolerations).map(Box::new);
        finding.remedy = new_remedy(
            match key {
                Some(key) => format!("add the taint to {key}, or remove it from the nodes"),
                None => "tolerate the taint, or remove it from the nodes".to_owned(),
            },
            None,
            None,
        );
        findings.push(finding);
    }
    findings
}

fn is_held_by_recommended_rule(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> bool {
    Recommended::find(facts.fixes(), &workload.key).is_some_and(|own| {
        own.recommendation.waits_by_design()
            || own.recommendation.lowers_replicas() && own.recommendation.nodes.total() > 1
    })
}
