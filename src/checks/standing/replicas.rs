//! Replica count checks: `replicas-not-ready`, `below-ha-replicas`.

use crate::checks::count;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy};
use crate::document::placement::ReplicaState;
use crate::gpustack::components::{COMPONENT, ComponentId, Loss, PART_OF};
use crate::gpustack::values;
use crate::simulation::extra_pod::{Method, can_add_pod};

use super::facts::{Facts, Workload};
use super::{about, at_risk, gap, remedy, scale, spread};

/// Reports workloads with fewer Ready replicas than desired.
pub fn not_ready(facts: &Facts<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for workload in facts.workloads.iter().filter(|workload| workload.unread.is_none()) {
        let ready = count(workload.pods.iter().filter(|pod| facts.ready(pod)).count());
        let Some(wanted) = workload.desired.filter(|wanted| ready < *wanted) else {
            continue;
        };
        if ready > 0 && cache_leader(workload) {
            continue;
        }
        let name = &workload.key.name;
        let mut item =
            at_risk(workload, Code::ReplicasNotReady, format!("{name} is {ready}/{wanted} Ready"));
        for pod in &workload.pods {
            let (state, why) = facts.state(pod);
            if state != ReplicaState::Ready {
                let place = pod.node().map(|node| format!(" on {node}")).unwrap_or_default();
                let why =
                    why.map(|why| format!(": {}", why.trim_end_matches('.'))).unwrap_or_default();
                item.evidence.push(format!(
                    "{}{place} {}{why}",
                    pod.metadata.name,
                    state.in_words()
                ));
            }
        }
        let missing = wanted - count(workload.pods.len());
        if missing > 0 {
            item.evidence.push(format!("{missing} not created"));
        }
        item.consequence = match ready {
            0 if workload.answers.is_empty() => "nothing of it works".to_owned(),
            0 => "its webhooks and APIs have no ready endpoint".to_owned(),
            _ => format!(
                "only {ready} {} left for the next drain or node failure",
                if ready == 1 { "is" } else { "are" }
            ),
        };
        item.remedy = what_helps(facts, workload);
        item.otherwise = vec![remedy("add a node for it, or run fewer replicas", None, None)];
        found.push(item);
    }
    found
}

/// Returns whether the workload is a cache's leader Deployment, in which only the elected replica
/// is ever Ready.
fn cache_leader(workload: &Workload<'_>) -> bool {
    let labels = workload.deployment.map(|deployment| &deployment.spec.template.metadata.labels);
    workload.id.is_none()
        && workload.key.name.ends_with("-leader")
        && labels.is_some_and(|labels| {
            labels.text(PART_OF) == Some("gpustack-operator-worker")
                && labels.text(COMPONENT) != Some("operator")
        })
}

/// Suggests uncordoning a node that could run a replica of the workload and has none.
pub(super) fn uncordon(facts: &Facts<'_>, workload: &Workload<'_>) -> Option<Remedy> {
    let suitable = facts.suitable(workload).unwrap_or_default();
    let node = suitable.iter().find(|node| {
        node.spec.unschedulable
            && !workload.pods.iter().any(|pod| pod.node() == Some(&node.metadata.name))
    })?;
    let name = &node.metadata.name;
    let text = format!("uncordon {name} once its maintenance is over:");
    Some(remedy(text, Some(facts.kubectl.line(["uncordon", name])), None))
}

/// Suggests a fix for the unready replica that is in the worst state.
fn what_helps(facts: &Facts<'_>, workload: &Workload<'_>) -> Remedy {
    let namespace = workload.key.namespace.as_str();
    let worst = workload
        .pods
        .iter()
        .map(|pod| (facts.state(pod), *pod))
        .filter(|((state, _), _)| *state != ReplicaState::Ready)
        // A terminating pod goes away on its own, so it says the least about the problem.
        .max_by_key(|((state, _), _)| (*state != ReplicaState::Terminating, *state));
    let Some(((state, _), pod)) = worst else {
        return remedy(
            "fix what keeps it from creating pods",
            Some(facts.kubectl.line(["describe", &workload.reference(), "-n", namespace])),
            None,
        );
    };
    let name = pod.metadata.name.as_str();
    let describe = || Some(facts.kubectl.line(["describe", "pod", name, "-n", namespace]));
    if state == ReplicaState::CrashLoops && facts.port_taken(pod).is_some() {
        let key = workload.values_key(facts, values::spread);
        return remedy(
            "keep its replicas on different nodes, and delete the one that cannot start:",
            Some(facts.kubectl.line(["delete", "pod", name, "-n", namespace])),
            key,
        );
    }
    match (state, uncordon(facts, workload)) {
        (ReplicaState::Pending, Some(uncordon)) if pod.node().is_none() => uncordon,
        (ReplicaState::Pending, _) if pod.node().is_none() => {
            remedy("fix what keeps its pod Pending", describe(), None)
        }
        (ReplicaState::CrashLoops, _) => remedy(
            "fix what makes its pod crash",
            Some(facts.kubectl.line([
                "logs",
                name,
                "-n",
                namespace,
                "--all-containers",
                "--previous",
            ])),
            None,
        ),
        _ => remedy("fix what keeps its pod from becoming Ready", describe(), None),
    }
}

/// Reports components that run a single replica.
pub fn below_ha(facts: &Facts<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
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
        let mut item = about(
            workload,
            Code::BelowHaReplicas,
            gap(facts, workload),
            format!(
                "{} runs one replica, so no other takes over when its node fails",
                workload.key.name
            ),
        )
        .shown_by(vec!["replicas: 1".to_owned()])
        .so(match info.loss {
            Loss::Served => {
                "its webhooks and APIs are down until it runs on another node, which takes \
                    minutes after a node fails"
                    .to_owned()
            }
            Loss::FeatureLabels => "labels of new and changed nodes are not updated until it \
                runs on another node"
                .to_owned(),
            Loss::Storage => "no volume is provisioned until it runs on another node. Mounted \
                ones keep working"
                .to_owned(),
            Loss::Housekeeping => "little is missed".to_owned(),
        });
        (item.remedy, item.otherwise) = standbys(facts, workload);
        found.push(item);
    }
    found
}

/// Suggests scaling up a single-replica workload across nodes. Also returns fallbacks for when that
/// many replicas do not fit.
pub(super) fn standbys(facts: &Facts<'_>, workload: &Workload<'_>) -> (Remedy, Vec<Remedy>) {
    let info = workload.id.map(ComponentId::info);
    let nodes = facts.suitable(workload).map_or(usize::MAX, |nodes| nodes.len());
    let three = info.as_ref().is_some_and(|info| info.loss != Loss::Storage) && nodes > 2;
    let binds = info.as_ref().is_some_and(|info| info.health_port_key.is_some());
    // Replicas that bind the same host port must be kept on different nodes before scaling up.
    let collide = binds && !spread::enforced(facts.snapshot, workload);
    // Where `kubectl scale` is not enough, as for the NFD master, only the Helm value is advised.
    let can_scale = can_add_pod(facts.snapshot, &workload.key, Method::Scale).is_ok();
    let apart = if binds { ", on different nodes because of their host port" } else { "" };
    let run = |replicas: u32| {
        let key = workload.values_key(facts, |home, id, deployment| {
            values::standbys(home, id, deployment, replicas, nodes)
        });
        let command = (!collide && can_scale).then(|| scale(facts, workload, replicas));
        let end = if command.is_some() || key.is_some() {
            ":"
        } else if can_scale {
            ""
        } else {
            ", if it supports that"
        };
        remedy(
            format!("run {replicas} replicas of {}{apart}{end}", workload.key.name),
            command,
            key,
        )
    };
    // The fallback does not know why the scale-up failed, so it must not blame capacity.
    let none = remedy("add a node that can run a second replica, then scale it up", None, None);
    let fewer = three.then(|| run(2));
    (run(if three { 3 } else { 2 }), fewer.into_iter().chain([none]).collect())
}
