//! Rollout checks: `strategy-recreate`, `surge-port-collision`, `rollout-stalls`.

use std::collections::BTreeMap;

use crate::checks::{count, finding, listed, object};
use crate::cluster::objects::{Deployment, Pod};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::gpustack::components::{ComponentId, Loss};
use crate::gpustack::values;
use crate::kubernetes::host_ports;
use crate::kubernetes::surge::{self, Surge};
use crate::kubernetes::workloads::replica_set;

use super::facts::{Facts, Workload};
use super::{about, at_risk, remedy, spread};

/// Returns whether a rollout may stop every replica before a new one is Ready.
pub fn stops_all(workload: &Workload<'_>) -> bool {
    let Some(wanted) = workload.desired else { return false };
    let Some(deployment) = workload.deployment else {
        return workload.key.kind == "StatefulSet" && wanted == 1;
    };
    deployment.spec.strategy.kind == "Recreate"
        || surge::fenceposts(deployment).is_some_and(|(_, unavailable)| unavailable >= wanted)
}

/// Reports Deployments with several replicas that use the `Recreate` strategy.
pub fn recreate(facts: &Facts<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for workload in &facts.workloads {
        let (Some(deployment), Some(wanted)) = (workload.deployment, workload.desired) else {
            continue;
        };
        if deployment.spec.strategy.kind != "Recreate" || wanted < 2 {
            continue;
        }
        let (id, info) = (workload.id, workload.id.map(ComponentId::info));
        let served = info.is_some_and(|info| info.loss == Loss::Served);
        // If each replica needs its own node and none is spare, the old pods have to stop first.
        let needs_room = (info.is_some_and(|info| info.health_port_key.is_some())
            || spread::one_a_node(workload))
            && facts.suitable(workload).is_ok_and(|nodes| count(nodes.len()) <= wanted);
        if needs_room {
            continue;
        }
        // The chart uses Recreate for the worker on purpose, so that two versions of its API are
        // never served at once. Workloads outside GPUStack may have a similar reason.
        let severity = match id {
            None | Some(ComponentId::Worker) => Severity::Info,
            _ => Severity::AtRisk,
        };
        let mut item = about(
            workload,
            Code::StrategyRecreate,
            severity,
            format!(
                "a rollout of {} stops all {wanted} replicas before the first new one starts",
                workload.key.name
            ),
        )
        .shown_by(vec!["strategy.type: Recreate".to_owned()])
        .so(match served {
            true => {
                "during every upgrade its webhooks and APIs are down until a new replica is Ready"
                    .to_owned()
            }
            false => "during every upgrade it does not work until a new replica runs".to_owned(),
        });
        // With RollingUpdate, two worker versions would take turns registering the same API.
        let key = workload
            .values_key(facts, |home, id, _| values::strategy(home, id, "RollingUpdate"))
            .filter(|_| id != Some(ComponentId::Worker));
        item.remedy = remedy(
            if id == Some(ComponentId::Worker) {
                "upgrade when an outage is acceptable. The chart uses Recreate because two \
                    versions of its API conflict"
            } else if served {
                "use RollingUpdate, which runs two versions of its API during an upgrade. Or \
                    use --accept strategy-recreate"
            } else {
                "use RollingUpdate, which keeps a replica running"
            },
            None,
            key,
        );
        found.push(item);
    }
    found
}

/// Reports rollouts whose new pods would find their host port in use.
pub fn surge_port(facts: &Facts<'_>) -> Vec<Finding> {
    let mut found = beside_themselves(facts);
    for workload in &facts.workloads {
        let Some(deployment) = workload.deployment else { continue };
        let Surge::Collides(collision) = facts.surge(deployment) else {
            continue;
        };
        let fate = if collision.crashes { "crash-loops" } else { "stays Pending" };
        let port =
            collision.taken.first().map(|taken| taken.port.port.to_string()).unwrap_or_default();
        let mut item = at_risk(
            workload,
            Code::SurgePortCollision,
            format!(
                "a rollout of {} {}: host port {port} is in use, so the new pod {fate}",
                workload.key.name,
                if collision.certain { "stalls" } else { "may stall" }
            ),
        );
        item.certainty = if collision.certain { Certainty::Certain } else { Certainty::Possible };
        item.evidence = collision
            .taken
            .iter()
            .map(|taken| {
                let who = if taken.pod.is_empty() { "another new pod" } else { &taken.pod };
                format!("{}: {who} binds {} ({})", taken.node, taken.port.port, taken.port.from)
            })
            .collect();
        item.consequence =
            "the rollout, and with it the upgrade, does not finish on its own".to_owned();
        let key = workload.values_key(facts, |home, id, _| values::strategy(home, id, "Recreate"));
        item.remedy = remedy(
            old_pod_first(workload),
            Some(make_room(facts, &workload.reference(), &workload.key.namespace, "strategy")),
            key,
        );
        found.push(item);
    }
    found
}

/// Reports DaemonSets whose update starts a new pod while the old one still holds the host port.
fn beside_themselves(facts: &Facts<'_>) -> Vec<Finding> {
    let running = facts.daemon_sets().filter(|set| set.status.desired_number_scheduled > 0);
    running
        .filter_map(|set| {
            let fate = if surge::beside_itself(set)? { "crash-loops" } else { "stays Pending" };
            let (name, namespace) = (&set.metadata.name, &set.metadata.namespace);
            let item = finding(
                Code::SurgePortCollision,
                Severity::AtRisk,
                Certainty::Certain,
                object("DaemonSet", namespace, name),
                format!(
                    "an update of {name} stalls: the old pod has the host port, so the new one \
                        {fate}"
                ),
            );
            let ports = host_ports::bound(&set.spec.template.spec);
            Some(
                item.shown_by(
                    ports
                        .iter()
                        .map(|port| format!("binds {} ({})", port.port, port.from))
                        .collect(),
                )
                .fact("updateStrategy.rollingUpdate.maxSurge is above zero")
                .so("the update does not finish on its own")
                .fix(remedy(
                    "let the update stop the old pod first:",
                    Some(make_room(
                        facts,
                        &format!("daemonset/{name}"),
                        namespace,
                        "updateStrategy",
                    )),
                    None,
                )),
            )
        })
        .collect()
}

fn old_pod_first(workload: &Workload<'_>) -> &'static str {
    match workload.desired {
        Some(1) => "add a node, or accept an outage in each rollout and stop the only pod first:",
        _ => "let the rollout stop an old pod before it starts a new one, or add a node:",
    }
}

/// Builds the patch command that makes a rollout stop an old pod first. `strategy` is the name of
/// the kind's rollout strategy field.
fn make_room(facts: &Facts<'_>, workload: &str, namespace: &str, strategy: &str) -> String {
    let patch = format!(
        r#"{{"spec":{{"{strategy}":{{"rollingUpdate":{{"maxSurge":0,"maxUnavailable":1}}}}}}}}"#
    );
    facts.kubectl.line(["patch", workload, "-n", namespace, "--type=merge", "-p", &patch])
}

/// Reports rollouts that deadlock: the new pod does not fit until an old one stops, and no old pod
/// stops until the new one is Ready.
pub fn stalls(facts: &Facts<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for workload in &facts.workloads {
        let Some(deployment) = workload.deployment else { continue };
        let evidence = match facts.surge(deployment) {
            Surge::Stalls(refusals) => by_reason(refusals),
            // Already reported as `surge-port-collision`.
            Surge::Collides(_) => continue,
            Surge::Free | Surge::Unknown(_) => match homeless(facts, workload, deployment) {
                Some(why) => vec![why],
                None => continue,
            },
        };
        let name = &workload.key.name;
        let item = at_risk(
            workload,
            Code::RolloutStalls,
            format!(
                "a rollout of {name} stalls: no node has room for a new pod while the old \
                ones run"
            ),
        )
        .shown_by(evidence)
        .fact("maxUnavailable 0: no old pod stops before a new one is Ready")
        .so("the new pod stays Pending. The old ones keep running, and the \
            upgrade does not finish on its own")
        .fix(remedy(
            old_pod_first(workload),
            Some(make_room(facts, &workload.reference(), &workload.key.namespace, "strategy")),
            None,
        ));
        found.push(item);
    }
    found
}

/// Groups nodes by their reason for rejecting a pod, with one line per reason.
fn by_reason(refusals: &[(String, String)]) -> Vec<String> {
    let mut nodes: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (node, why) in refusals {
        nodes.entry(why).or_default().push(node.clone());
    }
    nodes.into_iter().map(|(why, nodes)| format!("{}: {why}", listed(&nodes))).collect()
}

/// Returns the scheduler's message for an unscheduled surge pod of a rollout that is in progress
/// with `maxUnavailable` 0.
fn homeless(facts: &Facts<'_>, workload: &Workload<'_>, deployment: &Deployment) -> Option<String> {
    let (_, unavailable) = surge::fenceposts(deployment)?;
    let active: Vec<&Pod> =
        workload.pods.iter().copied().filter(|pod| replica_set::active(pod)).collect();
    if unavailable > 0 || count(active.len()) <= workload.desired? {
        return None;
    }
    let new = active.into_iter().find(|pod| pod.node().is_none())?;
    Some(format!("{}: {}", new.metadata.name, facts.state(new).1?))
}
