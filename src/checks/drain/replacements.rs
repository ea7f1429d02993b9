//! Explains why replacements do not run: `gpu-capacity-short`, `volume-pinned`,
//! `replacement-pending` and `replacement-not-running`.

use std::collections::BTreeMap;

use crate::checks::join_names;
use crate::cluster::objects::{Pod, StatefulSet, WorkloadKind};
use crate::document::codes::Code;
use crate::document::drained_by::NODE_PLACEHOLDER;
use crate::document::finding::{Advice, Remedy, Severity};
use crate::document::fix::script_of;
use crate::document::phrasing::{abbreviated_sentence_list, capitalize};
use crate::document::script::Script;
use crate::document::statement::Statement;
use crate::fixes::{lasting, repair, unplaced};
use crate::kubernetes::accelerators::is_accelerator;
use crate::kubernetes::health;
use crate::kubernetes::node_defects;
use crate::kubernetes::scheduling::{Constraint, NodeSet, Refusals, Rejection, UnplacedPod};
use crate::kubernetes::workloads::{self, Owner, WorkloadKey, stateful_set};
use crate::simulation::eviction::ids::{ControllerId, WorkloadId};
use crate::simulation::eviction::model::{Controller, Workload};
use crate::simulation::eviction::state::{
    ReplacementStage, RetryState, RunState, SimulatedPod, TerminationGrace,
};
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::eviction::uncordoned::PodAfterUncordon;
use crate::simulation::frequency::Frequency;

use super::issue::WorkloadIssue;
use super::unavailable_webhooks::UnavailableWebhooks;
use super::unschedulable::{is_rejected_by_filters, pending_reasons};
use super::{CheckContext, losses, remaining, volumes, worker_label};

/// Describes a replacement that is scheduled on a node where it cannot run, or not for long.
pub(super) fn not_running_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
) -> WorkloadIssue {
    let model = &context.trace.model;
    let mut reasons: BTreeMap<&str, NodeSet> = BTreeMap::new();
    for (_, replacement) in
        context.trace.final_states.iter().flat_map(|end| end.replacements_of(index))
    {
        let controller = &model.controllers[replacement.controller];
        if matches!(replacement.progress, ReplacementStage::Placed { crashes: true, .. }) {
            for obstacle in &controller.obstacles {
                reasons
                    .entry(&obstacle.why)
                    .or_default()
                    .union_with(&replacement.nodes.split(&obstacle.nodes).1);
            }
        }
    }
    reasons.retain(|_, nodes| !nodes.is_empty());
    let name = |node| model.placement.node(node).name().to_owned();
    let names =
        |nodes: &NodeSet| abbreviated_sentence_list(&Vec::from_iter(nodes.iter().map(name)), 2);
    let all = names(&reasons.values().flat_map(NodeSet::iter).collect());
    let mut defective: Vec<String> = reasons.values().flat_map(NodeSet::iter).map(name).collect();
    defective.retain(|node| node_defects::find(context.snapshot, node).is_some());
    let remedy = repair::cordon_defective(&defective, context.kubectl).unwrap_or_else(|| {
        let name = &entry.key.name;
        Remedy::new(format!("fix that on {all}, or keep {name} away from there. Then check again"))
    });
    let reasons: Vec<(String, &str)> =
        reasons.iter().map(|(why, nodes)| (names(nodes), *why)).collect();
    let is_risk = model
        .controllers_of(index)
        .any(|controller| context.role(index).is_obstructed_by(&controller.obstacles));
    let runs = if frequency == Frequency::Always { "does not run" } else { "may not run" };
    let where_and_why = match reasons.as_slice() {
        [(nodes, why)] => format!("{runs} on {nodes}. {}", capitalize(why)),
        _ => format!("{runs} on {all}"),
    };

    WorkloadIssue {
        statement: None,
        code: Code::ReplacementNotRunning,
        frequency,
        min_severity: if is_risk { Severity::AtRisk } else { Severity::Info },
        message: remaining::describe_loss(context.trace, index, entry, frequency, &where_and_why),
        evidence: reasons.iter().map(|(nodes, why)| format!("{nodes}: {why}")).collect(),
        remedy: remedy.into(),
    }
}

const ORDINAL_WAIT_REASON: &str =
    "the StatefulSet waits for a pod with a lower ordinal to be Ready (OrderedReady)";

/// Lists the reasons why the workload's replacements are not created.
pub(super) fn not_created_reasons(trace: &Trace<'_>, workload: WorkloadId) -> Vec<String> {
    let mut why = Vec::new();
    for end in &trace.final_states {
        for (_, replacement) in end
            .replacements_of(workload)
            .filter(|(_, replacement)| replacement.progress == ReplacementStage::NotCreated)
        {
            let controller = &trace.model.controllers[replacement.controller];
            if controller.ordered
                && replacement.replaces.is_some_and(|candidate| {
                    !end.lower_ordinals_ready(&trace.model, replacement.controller, candidate)
                })
            {
                why.push(ORDINAL_WAIT_REASON.to_owned());
            }
            let creation = &controller.start_requests.creation;
            why.extend(creation.rejection.clone());
            why.extend(creation.gap.as_ref().map(|gap| format!("{}: {}", gap.what, gap.why)));
            why.extend(end.quota_rejection(&trace.model, replacement.controller));
            why.extend(end.unavailable_webhooks(&trace.model, creation).map(|hook| {
                if let Some(failure) =
                    hook.backend.and_then(|id| trace.model.backends[id].failure.as_ref())
                {
                    return failure.to_string();
                }
                format!(
                    "webhook {} has no ready endpoint, and its failurePolicy is Fail",
                    hook.configured.webhook.name
                )
            }));
        }
    }
    why.sort();
    why.dedup();
    why
}

/// Describes a replacement that is not created, typically because the API server rejects it.
pub(super) fn not_created_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
) -> WorkloadIssue {
    let trace = context.trace;
    let not_created = trace.final_states.iter().flat_map(|end| {
        let missing = end
            .replacements_of(index)
            .filter(|(_, replacement)| replacement.progress == ReplacementStage::NotCreated);
        missing.map(move |(id, replacement)| (end, id, replacement.controller))
    });
    let not_created: Vec<_> = not_created.collect();
    let (recovery, _) = recovery_after_uncordon(
        trace,
        index,
        |replacement| replacement.progress == ReplacementStage::NotCreated,
        |after| after.created,
    );
    let is_permanent = recovery != UncordonRecovery::All;
    let webhook_remedy = not_created.iter().find_map(|(end, _, controller)| {
        let unavailable = UnavailableWebhooks::new(
            trace,
            end,
            &trace.model.controllers[*controller].start_requests.creation,
        );
        // A webhook that is only down because of the drain needs no repair.
        unavailable.repair_remedy(context).or_else(|| {
            (!unavailable.hooks.is_empty()).then(|| unavailable.keep_available_remedy())
        })
    });
    let reasons = not_created_reasons(trace, index);
    let cause = reasons.first().map(|why| format!(". {}", capitalize(why))).unwrap_or_default();
    let quota_command = not_created
        .iter()
        .find_map(|(end, _, controller)| raise_quota_command(context, end, *controller));
    let exceeds_quota = (not_created.iter())
        .any(|(end, _, controller)| end.quota_rejection(&trace.model, *controller).is_some());
    let is_not = if frequency == Frequency::Always { "is not" } else { "may not be" };
    let until = if is_permanent {
        "until you fix the cause".to_owned()
    } else {
        context.drained_by.describe_wait_for_nodes(NODE_PLACEHOLDER)
    };
    let effect = remaining::describe_loss(
        trace,
        index,
        entry,
        frequency,
        &format!("{is_not} created {until}"),
    );
    WorkloadIssue {
        code: Code::ReplacementNotCreated,
        statement: Some(Statement { why: reasons.first().cloned(), ..Statement::new(&effect) }),
        frequency,
        // A pod that the uncordon does not restore needs intervention, even if others still run.
        min_severity: if entry.up_before == 0 || is_permanent {
            Severity::AtRisk
        } else {
            Severity::Info
        },
        message: format!("{effect}{cause}"),
        remedy: Advice::from(match (webhook_remedy, quota_command) {
            (Some(repair), _) => repair,
            _ if exceeds_quota
                && let Some(raise) =
                    repair::raise_full_quota(context.snapshot, &entry.key, context.kubectl) =>
            {
                raise
            }
            (None, Some((name, command))) => {
                Remedy::repair(format!("raise quota {name}")).with_command(command)
            }
            (None, None)
                if let Some(step) = repair::state_resources(context.snapshot, &entry.key) =>
            {
                step
            }
            (None, None) if reasons == [ORDINAL_WAIT_REASON] => Remedy::new(format!(
                "get all pods of {} Ready before you drain, then check again",
                entry.key.name
            ))
            .with_command(context.kubectl.read_only_script([
                "get",
                "pods",
                "-n",
                &entry.key.namespace,
                "-o",
                "wide",
            ])),
            (None, None) => {
                Remedy::repair(format!("repair what rejects new pods of {}", entry.key.name))
                    .with_command(context.kubectl.read_only_script([
                        "get",
                        "events",
                        "-n",
                        &entry.key.namespace,
                        "-o",
                        "wide",
                    ]))
            }
        }),
        evidence: reasons,
    }
}

/// Returns whether the workload is a StatefulSet in mid-rollout, whose pods may be recreated from
/// the new template.
fn is_rolling_out(context: &CheckContext<'_>, workload: WorkloadId) -> bool {
    let mut owners = context.trace.model.controllers_of(workload).map(|it| &it.owner);
    owners
        .any(|owner| matches!(owner, Owner::StatefulSet(set) if stateful_set::is_rolling_out(set)))
}

/// Advises rolling back a StatefulSet. Unready pods from the new template must also be deleted,
/// because an ordered controller keeps waiting for them.
fn undo_rollout_remedy(context: &CheckContext<'_>, key: &WorkloadKey) -> Remedy {
    let set = context.snapshot.stateful_sets.find(&key.namespace, &key.name);
    let ordered = set.filter(|set| stateful_set::is_ordered(set));
    let pods = ordered.into_iter().flat_map(|set| unready_updated_pods(context, set));
    let pods: Vec<&str> = pods.map(|pod| pod.metadata.name.as_str()).collect();
    let mut text = format!("undo the rollout of {}", key.name);
    let mut actions = match repair::undo_rollout(context.fixes(), key) {
        Ok(undo) => vec![undo],
        Err(blocker) => return Remedy::new(format!("{text} where it is set: {blocker}")),
    };
    if !pods.is_empty() {
        actions.push(repair::delete_pods(&key.namespace, &pods));
        text.push_str(&format!(", and delete its stuck pod {}", pods.join(", ")));
    }
    let command = script_of(context.kubectl, actions);
    Remedy::new(format!("{text}. Then check again")).with_command(command)
}

/// Returns the unready pods that the StatefulSet created from its new template.
fn unready_updated_pods<'a>(
    context: &CheckContext<'a>,
    set: &'a StatefulSet,
) -> impl Iterator<Item = &'a Pod> {
    context.snapshot.pods.loaded_in_namespace(&set.metadata.namespace).iter().filter(|pod| {
        pod.metadata.controller().is_some_and(|owner| owner.name == set.metadata.name)
            && stateful_set::has_revision(set, stateful_set::Revision::Update, pod)
            && !health::has_worked(pod)
    })
}

/// Returns the name of a ResourceQuota that has no room for another pod of the controller, and the
/// command that raises it.
fn raise_quota_command(
    context: &CheckContext<'_>,
    state: &RunState<'_>,
    controller: ControllerId,
) -> Option<(String, Script)> {
    let model = &context.trace.model;
    let mut quotas = model.quotas.iter();
    quotas.find_map(|applied| {
        let charge = &model.controllers[controller].start_requests.quota_usage;
        let bounds = applied.quota.limits_needed(&state.quota_usage_change(model, applied), charge);
        if bounds.is_empty() || !applied.controllers.contains(&controller) {
            return None;
        }
        let bounds: Vec<_> =
            bounds.iter().map(|(name, amount)| (name.to_string(), amount.to_string())).collect();
        let name = applied.quota.name();
        let command =
            context.kubectl.script(repair::raise_quota(applied.quota.namespace(), name, &bounds));
        Some((name.to_owned(), command))
    })
}

/// Like `raise_quota_command`, but for any of the workload's controllers in the state before the
/// drain.
pub(super) fn raise_exhausted_quota_command(
    context: &CheckContext<'_>,
    key: &WorkloadKey,
) -> Option<(String, Script)> {
    let model = &context.trace.model;
    if model.quotas.is_empty() {
        return None;
    }
    let initial_state = RunState::new(model, false, TerminationGrace::No);
    let belongs_to_workload =
        |controller: &Controller<'_>| model.workloads[controller.workload].key == *key;
    model
        .controllers
        .ids_where(belongs_to_workload)
        .into_iter()
        .find_map(|controller| raise_quota_command(context, &initial_state, controller))
}

/// The share of a workload's missing pods that recover after the uncordon.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum UncordonRecovery {
    No,
    Partly,
    All,
}

/// Returns the worst-case and best-case recovery of the replacements that match `is_missing`.
fn recovery_after_uncordon(
    trace: &Trace<'_>,
    workload: WorkloadId,
    is_missing: impl Fn(&SimulatedPod) -> bool,
    has_recovered: impl Fn(PodAfterUncordon) -> bool,
) -> (UncordonRecovery, UncordonRecovery) {
    let mut recoveries = Vec::new();
    for end in &trace.final_states {
        let missing = || end.replacements_of(workload).filter(|(_, pod)| is_missing(pod));
        let lost = missing().filter(|(_, pod)| pod.replaces.is_some()).count();
        if lost == 0 {
            continue;
        }
        recoveries.extend(trace.after_uncordon(end).iter().map(|uncordoned| {
            // A pod that was Pending before the drain may take the place of an evicted one.
            match missing().filter(|(id, _)| has_recovered(uncordoned.replacements[*id])).count() {
                recovered if recovered >= lost => UncordonRecovery::All,
                0 => UncordonRecovery::No,
                _ => UncordonRecovery::Partly,
            }
        }));
    }
    let worst = recoveries.iter().copied().min();
    (
        worst.unwrap_or(UncordonRecovery::All),
        recoveries.into_iter().max().unwrap_or(UncordonRecovery::All),
    )
}

/// Returns the drained node's name, or "the nodes" if there are several.
pub(super) fn drained_nodes_label(trace: &Trace<'_>) -> String {
    match trace.model.nodes.len() {
        1 => trace.model.node_name(0).to_owned(),
        _ => "the nodes".to_owned(),
    }
}

/// Explains why a replacement may stay Pending after the uncordon.
fn why_may_stay_pending<'a>(trace: &Trace<'a>, end: &FinalState<'a>) -> String {
    let first = trace.after_uncordon(end).iter().flat_map(|uncordoned| &uncordoned.first);
    let names: Vec<String> = first.cloned().collect();
    let (verb, them) = if names.len() == 1 { ("is", "it") } else { ("are", "they") };
    match names.is_empty() {
        true => "it depends on the node that the scheduler chooses".to_owned(),
        false => format!("{} {verb} Pending, and {them} may take its place", join_names(&names)),
    }
}

/// Why the first Pending replacement of a workload has no node.
pub(super) struct NoNode {
    refusals: Refusals,
    /// Whether its volume keeps it from the nodes that have room.
    pub pinned: bool,
    constraint: Option<Constraint>,
    /// The reason, if it lies in one object.
    why: Option<String>,
    /// The step that gives it another node.
    pub step: Remedy,
}

impl NoNode {
    pub(super) fn find(context: &CheckContext<'_>, index: WorkloadId) -> Self {
        let trace = context.trace;
        let (model, key) = (&trace.model, &trace.model.workloads[index].key);
        let (gone, peers) =
            (model.nodes.iter().copied().collect(), workloads::pods_of(context.snapshot, key));
        let (mut refusals, mut pinned, mut constraint, mut blamed) = Default::default();
        if let Some((end, position)) = trace.first_pending(index)
            && is_rejected_by_filters(trace, end, position)
            && let Some(pod) = end.as_incoming(model, position)
        {
            let pod = UnplacedPod { placement: &end.placement, pod, gone: &gone, peers: &peers };
            refusals = pod.refusals();
            constraint = pod.constraint(&refusals);
            pinned = refusals.reasons().any(Rejection::is_from_volume_plugin)
                || matches!(constraint, Some(Constraint::ResourcesAtVolume(..)))
                    && volumes::excludes_large_nodes(context, &pod);
            blamed = unplaced::of_event(&pod, key, context.kubectl);
        }

        let (why, step) = blamed.unzip();
        // The pod ran on the drained node, so a node like that one suits its selector and tolerations.
        let obstacle = constraint.as_ref().filter(|own| **own > Constraint::NodeAffinity);
        let step = step.unwrap_or_else(|| {
            Remedy::new(lasting::scheduling_step(context.fixes(), key, obstacle))
        });
        Self { refusals, pinned, constraint, why, step }
    }
}

pub(super) fn pending_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
) -> WorkloadIssue {
    let trace = context.trace;
    let first_pending = trace.first_pending(index);
    // The workload may be unable to become Ready only because it is down itself.
    let unready = trace.model.controllers_of(index).any(|controller| !controller.becomes_ready);
    let (worst, best) = recovery_after_uncordon(
        trace,
        index,
        |replacement| {
            replacement.progress.is_waiting() && replacement.retry != RetryState::Periodic
        },
        |after| after.ready || after.placed && unready,
    );
    let uncordon_helps = worst == UncordonRecovery::All;
    let retried_periodically = uncordon_helps
        && first_pending.is_some_and(|(end, position)| {
            end.replacements[position].retry == RetryState::Periodic
        });
    let reasons = first_pending.map(|(end, position)| match uncordon_helps {
        true => pending_reasons(trace, end, position),
        // The uncordon does not help, so report the reasons that the cordon would hide.
        false => context.after_uncordon.get_or_compute(trace, end, position),
    });
    let mut reasons = reasons.unwrap_or_default();
    // Omit the obvious reason that the drained nodes are cordoned.
    let drained = |node: &String| {
        trace.model.placement.node_id(node).is_some_and(|node| trace.model.nodes.contains(&node))
    };
    if uncordon_helps && reasons.iter().any(|reason| !reason.nodes.iter().all(drained)) {
        reasons.retain(|reason| !reason.nodes.iter().all(drained));
    }
    let NoNode { refusals, pinned, constraint, why, step } = NoNode::find(context, index);
    let mut insufficient = refusals.reasons().flat_map(|rejection| &rejection.insufficient);
    let accelerator = !pinned && insufficient.any(|resource| is_accelerator(resource));
    let nodes = drained_nodes_label(trace);
    let after = losses::ready_range_after_uncordon(trace, index).least;
    let until_back = context.drained_by.describe_wait_for_nodes(&context.drained_nodes());
    let until = match worst {
        _ if retried_periodically => "for up to 5 minutes".to_owned(),
        // Other Pending pods may take its place.
        _ if best == UncordonRecovery::All && worst < best => {
            format!("{until_back}, or even longer")
        }
        UncordonRecovery::All => until_back,
        UncordonRecovery::Partly
            if entry.key.kind != WorkloadKind::Job
                && remaining::ready_after_drain(trace, index).least < after =>
        {
            format!("{until_back}, and {after} after that")
        }
        UncordonRecovery::Partly | UncordonRecovery::No => {
            context.drained_by.describe_wait_without_return(&context.drained_nodes())
        }
    };
    let Remedy { text: another_node, spare_node, .. } = step;
    let mut issue = WorkloadIssue {
        statement: None,
        code: if accelerator {
            Code::GpuCapacityShort
        } else if pinned {
            Code::VolumePinned
        } else {
            Code::ReplacementPending
        },
        frequency,
        // A pod that the uncordon does not restore needs intervention, even if others still run.
        min_severity: if uncordon_helps { Severity::Info } else { Severity::AtRisk },
        message: remaining::describe_pending_loss(trace, index, entry, frequency, &until),
        evidence: reasons
            .iter()
            .map(|reason| format!("{}: {}", join_names(&reason.nodes), reason.reason))
            .chain(first_pending.filter(|_| pinned).into_iter().flat_map(|(end, position)| {
                let occupant = end.as_occupant(&trace.model, position);
                occupant.map_or_else(Vec::new, |occupant| {
                    volumes::volume_evidence(context.snapshot, &occupant)
                })
            }))
            .chain(
                first_pending
                    .filter(|_| worst < best)
                    .map(|(end, _)| why_may_stay_pending(trace, end)),
            )
            .collect(),
        remedy: if pinned {
            let remedy = volumes::volume_remedy(context, entry, best == UncordonRecovery::All);
            match why {
                Some(_) => Remedy { spare_node, ..remedy.with_alternative(another_node) }.into(),
                None => remedy.into(),
            }
        } else if !uncordon_helps && is_rolling_out(context, index) {
            undo_rollout_remedy(context, &entry.key).into()
        } else if uncordon_helps {
            let when = if trace.final_states.iter().all(|end| end.finishes()) {
                "before you drain the next node"
            } else {
                "after the work, or if the drain does not finish"
            };
            Remedy { spare_node, ..Remedy::new(format!("uncordon {nodes} {when}")) }
                .with_command(context.kubectl.script(repair::uncordon(context.drained_nodes())))
                .after_drain()
                .with_alternative((!retried_periodically).then_some(another_node))
                .into()
        } else if why.is_some() {
            Remedy { spare_node, ..Remedy::new(another_node) }.into()
        } else {
            let scheduler_reason =
                reasons.first().map(|first| format!(". The scheduler says: {}", first.reason));
            Remedy::new(format!(
                "{another_node}, then check again{}",
                scheduler_reason.unwrap_or_default()
            ))
            .into()
        },
    };
    if refusals.reasons().any(Rejection::is_existing_anti_affinity) {
        worker_label::explain_worker_anti_affinity(context, index, entry, &mut issue);
    }
    if let (Some(constraint), None) = (constraint, &issue.statement) {
        let mut why = why.unwrap_or_else(|| constraint.describe("no other node"));
        if frequency != Frequency::Always {
            why.insert_str(0, "depending on where the other evicted pods go, ");
        }
        if let Some((end, _)) = first_pending
            && worst < best
        {
            why.push_str(&format!(". After the uncordon, {}", why_may_stay_pending(trace, end)));
        }
        issue.statement = Some(Statement::new(&issue.message).because(why));
    }
    issue
}
