//! Replica count checks: `replicas-not-ready`, `below-ha-replicas`.

use crate::checks::object_ref;
use crate::checks::saturating_i64;
use crate::document::codes::Code;
use crate::document::finding::Advice;
use crate::document::finding::{Finding, Remedy};
use crate::document::placement::ReplicaState;
use crate::document::risk::Cause;
use crate::fixes::lasting;
use crate::fixes::{Fix, repair, spread};
use crate::gpustack::components::{COMPONENT_LABEL, ComponentId, LossImpact, PART_OF_LABEL};
use crate::gpustack::values;

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{at_risk_finding, new_remedy, redundancy_severity, workload_finding};

/// Reports workloads with fewer Ready replicas than desired.
pub(crate) fn check_not_ready(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in facts.workloads.iter().filter(|workload| workload.unread.is_none()) {
        let ready = saturating_i64(workload.pods.iter().filter(|pod| facts.is_ready(pod)).count());
        let Some(desired) = workload.desired.filter(|desired| ready < *desired) else {
            continue;
        };
        if ready > 0 && is_cache_leader(workload) {
            continue;
        }
        let name = &workload.key.name;
        let mut finding = at_risk_finding(
            workload,
            Code::ReplicasNotReady,
            format!("{name} is {ready}/{desired} Ready"),
        );
        for pod in &workload.pods {
            let (state, why) = facts.replica_state(pod);
            if state != ReplicaState::Ready {
                let place = pod.node().map(|node| format!(" on {node}")).unwrap_or_default();
                let why =
                    why.map(|why| format!(": {}", why.trim_end_matches('.'))).unwrap_or_default();
                finding.evidence.push(format!(
                    "{}{place} {}{why}",
                    pod.metadata.name,
                    state.verb_phrase()
                ));
            }
        }
        let missing = desired - saturating_i64(workload.pods.len());
        if missing > 0 {
            finding.evidence.push(format!("{missing} not created"));
        }
        finding.consequence = match ready {
            0 if workload.extensions.is_empty() => "nothing of it works".to_owned(),
            0 => "its webhooks and APIs have no ready endpoint".to_owned(),
            _ => format!(
                "only {ready} {} left for the next drain or node failure",
                if ready == 1 { "is" } else { "are" }
            ),
        };
        findings.push(finding.with_remedy(unready_replica_remedy(facts, workload)));
    }
    findings
}

/// Returns whether the workload is a cache's leader Deployment, in which only the elected replica
/// is ever Ready.
fn is_cache_leader(workload: &WorkloadFacts<'_>) -> bool {
    let labels = workload.deployment.map(|deployment| &deployment.spec.template.metadata.labels);
    workload.id.is_none()
        && workload.key.name.ends_with("-leader")
        && labels.is_some_and(|labels| {
            labels.get_str(PART_OF_LABEL) == Some("gpustack-operator-worker")
                && labels.get_str(COMPONENT_LABEL) != Some("operator")
        })
}

/// Suggests uncordoning a node that could run a replica of the workload and has none.
pub(super) fn uncordon_fix(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> Option<Fix> {
    let suitable = facts.suitable_nodes(workload).unwrap_or_default();
    let node = suitable.iter().find(|node| {
        node.spec.unschedulable
            && !workload.pods.iter().any(|pod| pod.node() == Some(&node.metadata.name))
    })?;
    let name = &node.metadata.name;
    let text = format!("uncordon {name} once its maintenance is over");
    let object = Some(object_ref("Node", "", name));
    Some(Fix { text, object, actions: vec![repair::uncordon([name])], ..Fix::default() })
}

/// Suggests a fix for the unready replica that is in the worst state.
fn unready_replica_remedy(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> Advice {
    let namespace = workload.key.namespace.as_str();
    let worst = workload
        .pods
        .iter()
        .map(|pod| (facts.replica_state(pod), *pod))
        .filter(|((state, _), _)| *state != ReplicaState::Ready)
        // A terminating pod goes away on its own, so it says the least about the problem.
        .max_by_key(|((state, _), _)| (*state != ReplicaState::Terminating, *state));
    let Some(((state, _), pod)) = worst else {
        return new_remedy(
            "fix what keeps it from creating pods",
            Some(facts.kubectl.read_only_script([
                "describe",
                &workload.kubectl_ref(),
                "-n",
                namespace,
            ])),
            None,
        )
        .into();
    };
    let name = pod.metadata.name.as_str();
    let describe =
        || Some(facts.kubectl.read_only_script(["describe", "pod", name, "-n", namespace]));
    let add_node = Remedy::new("add a node for it, or run fewer replicas");
    if state == ReplicaState::CrashLoops && facts.conflicting_host_port(pod).is_some() {
        let fix = spread::reschedule(facts.fixes(), &workload.key, pod).ok().map(|fix| Fix {
            text: "keep its replicas on different nodes, and delete the one that cannot start"
                .to_owned(),
            values: workload.values_key(facts, values::spread_advice).into_iter().collect(),
            ..fix
        });
        return Advice::fix_or(fix, add_node);
    }
    let remedy = match (state, uncordon_fix(facts, workload)) {
        (ReplicaState::Pending, Some(uncordon)) if pod.node().is_none() => {
            return Advice::fix_or(Some(uncordon), add_node);
        }
        (ReplicaState::Pending, _) if pod.node().is_none() => {
            new_remedy("fix what keeps its pod Pending", describe(), None)
        }
        (ReplicaState::CrashLoops, _) => new_remedy(
            "fix what makes its pod crash",
            Some(facts.kubectl.read_only_script([
                "logs",
                name,
                "-n",
                namespace,
                "--all-containers",
                "--previous",
            ])),
            None,
        ),
        _ => new_remedy("fix what keeps its pod from becoming Ready", describe(), None),
    };
    remedy.into()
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
        .with_evidence(vec!["replicas: 1".to_owned()])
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
