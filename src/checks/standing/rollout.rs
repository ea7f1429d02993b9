//! Rollout checks: `strategy-recreate`, `surge-port-collision`, `rollout-stalls`,
//! `rollout-breaks-spread`. All but the first simulate a restart of each workload.

use std::collections::BTreeMap;

use crate::checks::acceptance::WORKER_ROLLOUT_STEP;
use crate::checks::rollout::search::{self, PatchedRollout};
use crate::checks::rollout::{
    advice_for_cause, awaited_object, describe_spread_violation, manual_remedy,
};
use crate::checks::standing::spread::allows_one_replica_per_node;
use crate::checks::{new_finding, object_ref, saturating_i64};
use crate::cluster::objects::{DaemonSet, Deployment, Pod, WorkloadKind};
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Finding, Remedy, Severity};
use crate::document::risk::Cause;
use crate::fixes::Cost;
use crate::fixes::recommended::{self, Recommended};
use crate::fixes::strategy::{self, Patch};
use crate::gpustack::components::{ComponentId, LossImpact};
use crate::gpustack::values::Field;
use crate::kubernetes::scheduling::Constraint;
use crate::kubernetes::workloads::{WorkloadKey, is_oversized, replica_set};
use crate::kubernetes::{health, host_ports, surge};
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{self, NoNode, Predicted, Rollout, Simulator, Stall};

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{new_remedy, spread, workload_finding};

/// The predicted restart of a workload.
#[derive(Debug)]
pub(crate) struct NextRollout {
    rollout: Rollout,
    predicted: Predicted,
    /// The stall, unless it may follow from something that was not read.
    stall: Option<Stall>,
    fix: Option<PatchedRollout>,
    /// Whether `matchLabelKeys` repairs a spread that the rollout breaks.
    needs_label_keys: bool,
    /// Why it is not known whether the new pods find their host ports free.
    pub ports_unknown: Option<String>,
}

/// Simulates a restart of each workload that may stall or break its spread.
pub(super) fn predict_next_rollouts(
    facts: &ClusterFacts<'_>,
) -> BTreeMap<WorkloadKey, NextRollout> {
    let sets = running_daemon_sets(facts).filter(|set| !surge_collides_on_host_port(set));
    let workloads = (facts.workloads.iter())
        .filter(|workload| !is_oversized(facts.snapshot, &workload.key, workload.desired))
        .filter_map(|it| rollout::Workload::find(facts.snapshot, &it.key))
        .chain(sets.cloned().map(rollout::Workload::DaemonSet));
    let simulator = Simulator::new(facts.placement().clone());
    let mut predictions = BTreeMap::new();
    for workload in workloads {
        let (key, rollout) = (workload.key(), Rollout::update(Some(workload.clone()), workload));
        let is_needed = facts.rollouts_of.as_ref().is_none_or(|keys| keys.contains(&key));
        if is_needed && !simulator.is_trouble_free(&rollout) {
            predictions.extend(predict_one(facts, &simulator, rollout).map(|it| (key, it)));
        }
    }
    predictions
}

fn predict_one(
    facts: &ClusterFacts<'_>,
    simulator: &Simulator<'_>,
    rollout: Rollout,
) -> Option<NextRollout> {
    let has_ports = !host_ports::bound_ports(&rollout.workload.template().spec).is_empty();
    let rollouts = std::slice::from_ref(&rollout);
    let prediction = simulator.predict(rollouts);
    let predicted = prediction.rollouts.first()?;
    let surges = rollout.workload.surges();
    let is_deployment = matches!(rollout.workload, rollout::Workload::Deployment(_));
    let unread =
        facts.placement().check_nodes_read().and_then(|()| facts.placement().check_pods_read());
    let unknown = (unread.err().map(|missing| format!("who has which port: {missing}")))
        .or_else(|| prediction.gaps.iter().find(|gap| gap.decisive).map(|gap| gap.why.clone()));
    let ports_unknown =
        unknown.filter(|_| has_ports && surges && is_deployment && predicted.replicas > 0);
    let stall = predicted.worst.stall.clone().filter(|stall| match stall {
        Stall::HostPort { .. } => ports_unknown.is_none(),
        Stall::NoNode(NoNode { old_pods_block, .. }) => {
            *old_pods_block || facts.snapshot.nodes.all().is_ok()
        }
        _ => true,
    });
    let fix = stall.as_ref().and_then(|_| {
        search::find_fixes_for_stalls(simulator, rollouts, &prediction.rollouts).remove(&0)
    });
    let needs_label_keys = predicted.breaks_spread.is_some()
        && facts.placement().check_nodes_read().is_ok()
        && search::spread_by_revision(simulator, rollouts, 0).is_some();
    Some(NextRollout {
        predicted: predicted.clone(),
        rollout,
        stall,
        fix,
        needs_label_keys,
        ports_unknown,
    })
}

/// Returns whether a rollout may stop every replica before a new one is Ready.
pub(crate) fn may_stop_all_replicas(workload: &WorkloadFacts<'_>) -> bool {
    let Some(desired) = workload.desired else { return false };
    let Some(deployment) = workload.deployment else {
        return workload.key.kind == WorkloadKind::StatefulSet && desired == 1;
    };
    deployment.spec.strategy.kind == "Recreate"
        || surge::fenceposts(deployment).is_some_and(|(_, unavailable)| unavailable >= desired)
}

/// Reports Deployments with several replicas that use the `Recreate` strategy.
pub(crate) fn check_recreate_strategy(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let (Some(deployment), Some(desired)) = (workload.deployment, workload.desired) else {
            continue;
        };
        if deployment.spec.strategy.kind != "Recreate" || desired < 2 {
            continue;
        }
        let (id, info) = (workload.id, workload.id.map(ComponentId::info));
        let served = info.is_some_and(|info| info.loss == LossImpact::ApiRequests);
        // If each replica needs its own node and none is spare, the old pods have to stop first.
        let needs_room = (info.is_some_and(|info| info.health_port_key.is_some())
            || spread::allows_one_replica_per_node(workload))
            && facts
                .suitable_nodes(workload)
                .is_ok_and(|nodes| saturating_i64(nodes.len()) <= desired);
        // While replicas can meet on a host port, a surge pod would crash on it, too.
        let collides =
            workload.pods.iter().any(|pod| health::taken_host_port(facts.snapshot, pod).is_some());
        let is_recommended = Recommended::find(facts.fixes(), &workload.key).is_some_and(|own| {
            own.recommendation.subject.binds_host_port && own.recommendation.wanted.recreates
        });
        if needs_room || collides || is_recommended {
            continue;
        }
        // The chart uses Recreate for the worker on purpose, so that two versions of its API are
        // never served at once. Workloads outside GPUStack may have a similar reason.
        let severity = match id {
            None | Some(ComponentId::Worker) => Severity::Info,
            _ => Severity::AtRisk,
        };
        let mut finding = workload_finding(
            workload,
            Code::StrategyRecreate,
            severity,
            format!(
                "a rollout of {} stops all {desired} replicas before the first new one starts",
                workload.key.name
            ),
        )
        .with_evidence(vec!["its strategy is Recreate".to_owned()])
        .with_consequence(match served {
            true => {
                "during every upgrade its webhooks and APIs are down until a new replica is Ready"
                    .to_owned()
            }
            false => "during every upgrade it does not work until a new replica runs".to_owned(),
        });
        finding.fix = recommended::fix(facts.fixes(), &workload.key, Field::Strategy).map(Box::new);
        finding.remedy = new_remedy(
            if id == Some(ComponentId::Worker) {
                WORKER_ROLLOUT_STEP
            } else if served {
                "use RollingUpdate, which runs two versions of its API during an upgrade"
            } else {
                "use RollingUpdate, which keeps a replica running"
            },
            None,
            None,
        );
        findings.push(finding);
    }
    findings
}

/// Reports rollouts whose new pods would find their host port in use.
pub(crate) fn check_surge_port_collision(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let sets = running_daemon_sets(facts).filter(|set| surge_collides_on_host_port(set));
    let mut findings: Vec<Finding> =
        sets.map(|set| own_port_conflict_finding(facts, set)).collect();
    for (key, next) in facts.rollouts() {
        let Some(stall @ Stall::HostPort { .. }) = &next.stall else { continue };
        let advice = stall_remedy(facts, next);
        findings.push(
            stall_finding(Code::SurgePortCollision, key, next, stall)
                .with_consequence(match next.predicted.stalls {
                    Frequency::Always => {
                        "the rollout, and with it the upgrade, does not finish on its own"
                    }
                    _ => "the rollout, and with it the upgrade, may not finish on its own",
                })
                .with_remedy(advice),
        );
    }
    findings
}

fn running_daemon_sets<'a>(facts: &ClusterFacts<'a>) -> impl Iterator<Item = &'a DaemonSet> {
    facts.daemon_sets().filter(|set| set.status.desired_number_scheduled > 0)
}

/// Returns whether a DaemonSet starts a new pod on the node where the old one has its host port.
/// The spec proves that, so it is reported even if the pods were not read.
fn surge_collides_on_host_port(set: &DaemonSet) -> bool {
    !host_ports::bound_ports(&set.spec.template.spec).is_empty()
        && rollout::Workload::DaemonSet(set.clone()).surges()
}

fn own_port_conflict_finding(facts: &ClusterFacts<'_>, set: &DaemonSet) -> Finding {
    let (name, namespace) = (&set.metadata.name, &set.metadata.namespace);
    let ports = host_ports::bound_ports(&set.spec.template.spec);
    let fate = if ports.iter().any(|port| port.declared) { "stays Pending" } else { "crash-loops" };
    let message =
        format!("an update of {name} stalls: the old pod has the host port, so the new one {fate}");
    let workload = rollout::Workload::DaemonSet(set.clone());
    let object = object_ref("DaemonSet", namespace, name);
    new_finding(Code::SurgePortCollision, Severity::AtRisk, Certainty::Certain, object, message)
        .with_evidence(
            ports.iter().map(|port| format!("binds {} ({})", port.port, port.source)).collect(),
        )
        .with_fact("updateStrategy.rollingUpdate.maxSurge is above zero")
        .with_consequence("the update does not finish on its own")
        .with_remedy(patch_remedy(facts, &workload, Patch::StopFirst(1), None))
}

fn stall_finding(code: Code, key: &WorkloadKey, next: &NextRollout, stall: &Stall) -> Finding {
    let certainty = next.predicted.stalls.certainty().unwrap_or(Certainty::Certain);
    let verb = if certainty == Certainty::Certain { "stalls" } else { "may stall" };
    let message = format!("a rollout of {} {verb}", key.name);
    new_finding(
        code,
        Severity::AtRisk,
        certainty,
        object_ref(&key.kind, &key.namespace, &key.name),
        message,
    )
    .because(stall)
    .with_evidence(stall.evidence())
}

fn patch_remedy(
    facts: &ClusterFacts<'_>,
    workload: &rollout::Workload,
    patch: Patch,
    cost: Option<Cost>,
) -> Advice {
    match strategy::change(facts.fixes(), workload, patch) {
        Ok(mut fix) => {
            fix.costs.extend(cost);
            fix.into()
        }
        Err(blocker) => {
            let (change, _) = patch.describe(workload);
            Remedy::new(format!("{change}. No command does that, because {blocker}")).into()
        }
    }
}

fn stall_remedy(facts: &ClusterFacts<'_>, next: &NextRollout) -> Advice {
    let workload = &next.rollout.workload;
    if let Some(stall) = &next.stall
        && let Some(advice) = advice_for_cause(facts.fixes(), workload, stall, facts.kubectl)
    {
        return advice;
    }
    let manual = next.stall.as_ref().map(|it| manual_remedy(facts.snapshot, workload, it));
    let manual = manual.unwrap_or_default();
    let Some(PatchedRollout { patch, result }) = &next.fix else {
        let broken_object = next
            .stall
            .as_ref()
            .and_then(|stall| awaited_object(facts.snapshot, &workload.key(), stall));
        return Remedy { broken_object, ..Remedy::new(manual) }.into();
    };
    let cost = match result.goes_down {
        Frequency::Never => Cost::Result(format!("if it should stay as it is, {manual}")),
        _ => Cost::Trade(format!("each rollout is then an outage. To avoid that, {manual}")),
    };
    patch_remedy(facts, workload, *patch, Some(cost))
}

/// Reports rollouts that would not finish.
pub(crate) fn check_stalled_rollout(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (key, next) in facts.rollouts() {
        let workload = facts.workloads.iter().find(|workload| workload.key == *key);
        let mut finding = match &next.stall {
            // Already reported as `surge-port-collision`.
            Some(Stall::HostPort { .. }) => continue,
            // It has no next rollout.
            Some(Stall::Deleted) => continue,
            Some(stall) => stall_finding(Code::RolloutStalls, key, next, stall)
                .with_remedy(stall_remedy(facts, next)),
            None => {
                let Some(why) =
                    workload.and_then(|it| unscheduled_surge_message(facts, it, it.deployment?))
                else {
                    continue;
                };
                let is_apart = workload.is_some_and(allows_one_replica_per_node);
                let constraint = is_apart.then_some(Constraint::AntiAffinity);
                let stall =
                    Stall::NoNode(NoNode { old_pods_block: true, constraint, ..NoNode::default() });
                let remedy = patch_remedy(facts, &next.rollout.workload, Patch::StopFirst(1), None);
                stall_finding(Code::RolloutStalls, key, next, &stall)
                    .with_fact(why)
                    .with_remedy(remedy)
            }
        };
        if next.stall.as_ref().is_some_and(Stall::is_from_lost_label) {
            finding.cause = Some(Cause::NoRoom);
        }
        if matches!(next.predicted.strategy, rollout::Strategy::Rolling { unavailable: 0, .. }) {
            finding =
                finding.with_fact("maxUnavailable 0: no old pod stops before a new one is Ready");
        }
        findings.push(finding.with_consequence(match next.predicted.stays_down {
            Frequency::Never if next.predicted.strategy == rollout::Strategy::Recreate => {
                "only some of its new pods start, and the upgrade does not finish on its own"
            }
            Frequency::Never => "old pods keep running, and the upgrade does not finish on its own",
            _ => "it has no Ready pod then, and the upgrade does not finish on its own",
        }));
    }
    findings
}

/// Reports hard spread constraints that the next rollout can break.
pub(crate) fn check_rollout_breaks_spread(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let next = facts.rollouts().get(&workload.key).filter(|it| it.needs_label_keys);
        let Some((next, (_, counts))) =
            next.and_then(|it| Some((it, it.predicted.breaks_spread.as_ref()?)))
        else {
            continue;
        };
        let crowding = describe_spread_violation(
            &workload.key.name,
            next.predicted.replicas,
            counts,
            Certainty::Possible,
        );
        let message = format!("without matchLabelKeys, {crowding} after a rollout");
        let mut finding =
            workload_finding(workload, Code::RolloutBreaksSpread, Severity::Info, message)
                .with_fact(format!(
                    "its spread over {} counts old and new pods together",
                    counts.topology_key
                ))
                .with_consequence(
                    "the scheduler moves no running pod, so they stay there and fail together",
                )
                .with_remedy(patch_remedy(
                    facts,
                    &next.rollout.workload,
                    Patch::SpreadByRevision,
                    None,
                ));
        finding.certainty = Certainty::Possible;
        findings.push(finding);
    }
    findings
}

/// Returns the scheduler's message for an unscheduled surge pod of a rollout that is in progress
/// with `maxUnavailable` 0.
fn unscheduled_surge_message(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    deployment: &Deployment,
) -> Option<String> {
    let (_, unavailable) = surge::fenceposts(deployment)?;
    let active: Vec<&Pod> =
        workload.pods.iter().copied().filter(|pod| replica_set::is_active(pod)).collect();
    if unavailable > 0 || saturating_i64(active.len()) <= workload.desired? {
        return None;
    }
    let new = active.into_iter().find(|pod| pod.node().is_none() && !health::is_queued(pod))?;
    Some(format!("{}: {}", new.metadata.name, facts.replica_state(new).1?))
}
