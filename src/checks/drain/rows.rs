//! Builds the eviction table, with one row for each pod on the drained nodes.

use std::collections::{BTreeSet, HashMap};

use crate::catalog::replicas;
use crate::cluster::shared::Shared;
use crate::document::finding::Certainty;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{
    self, EvictionRow, NodeReason, OwnerInfo, PodAction, ReplacementOutcome,
};
use crate::kubernetes::drain::{FilterResult, KeepReason};
use crate::kubernetes::health;
use crate::kubernetes::scheduling::NodeSet;
use crate::kubernetes::workloads::Owner;
use crate::simulation::eviction::ids::{CandidateId, ReplacementId};
use crate::simulation::eviction::model::Candidate;
use crate::simulation::eviction::state::{PodFate, ReplacementStage, RunState, SimulatedPod};
use crate::simulation::eviction::successor::replaced_pod_name;
use crate::simulation::eviction::trace::{FinalState, Trace};

use super::replacements;
use super::unschedulable;

/// Cache of node name lists, since most replacements have the same possible nodes.
type NodeNameCache = HashMap<NodeSet, Shared<Vec<String>>>;

/// Builds one row per pod on the drained nodes. With `with_node_names`, each row lists the nodes on
/// which the replacement may be scheduled.
pub(super) fn rows(trace: &Trace<'_>, with_node_names: bool) -> Vec<EvictionRow> {
    let mut names = with_node_names.then(NodeNameCache::new);
    trace
        .model
        .candidates
        .with_ids()
        .filter(|(_, candidate)| !candidate.is_victim)
        .map(|(index, candidate)| {
            let pod = candidate.pod;
            let rounds: Option<Option<u32>> = pod_per_final_state(trace, index)
                .iter()
                .map(|(end, index)| end.fates[*index].round())
                .min();
            EvictionRow {
                pod: pod.metadata.name.clone(),
                original_pod: replaced_pod_name(pod).map(str::to_owned),
                namespace: pod.metadata.namespace.to_string(),
                node: trace.model.node_of(candidate).to_owned(),
                owner: pod
                    .metadata
                    .controller()
                    .map(|owner| OwnerInfo { kind: owner.kind.clone(), name: owner.name.clone() }),
                workload: replicas::workload_of(trace.model.snapshot, pod),
                action: worst_action(trace, index),
                certainty: action_certainty(trace, index),
                budgets: if trace.model.is_removal_requested(candidate)
                    && !trace.model.ignores_budgets(candidate)
                {
                    candidate
                        .budgets
                        .iter()
                        .filter(|budget| !trace.model.budgets[**budget].unread)
                        .map(|budget| trace.model.budgets[*budget].budget.metadata.name.clone())
                        .collect()
                } else {
                    Vec::new()
                },
                round: rounds.flatten(),
                replacement: summarize_replacement(trace, index, &mut names),
                left_terminating: may_be_left_terminating(trace, index),
            }
        })
        .collect()
}

/// Returns whether kubectl may skip the pod and leave it Terminating, while the pod is gone in all
/// other final states.
fn may_be_left_terminating(trace: &Trace<'_>, index: CandidateId) -> bool {
    let fates = || trace.final_states.iter().map(|end| end.fates[index]);
    trace.model.flags.skip_wait_for_delete_timeout > 0
        && fates().any(|fate| matches!(fate, PodFate::Terminating(_)))
        && fates().all(|fate| matches!(fate, PodFate::Terminating(_) | PodFate::Gone(_)))
}

/// Returns `Certain` if the controller's pods on this node get the same actions in every final
/// state, regardless of which pod gets which.
fn action_certainty(trace: &Trace<'_>, index: CandidateId) -> Certainty {
    let position = |index: CandidateId| trace.model.candidates[index].drain_position;
    let siblings: Vec<CandidateId> = sibling_candidates(trace, index)
        .filter(|other| position(*other) == position(index))
        .collect();
    let mut counts = trace.final_states.iter().map(|end| {
        let mut actions: Vec<PodAction> =
            siblings.iter().map(|other| pod_action(trace, end, *other)).collect();
        actions.sort_unstable();
        actions
    });
    let first = counts.next();
    if counts.all(|other| Some(other) == first) { Certainty::Certain } else { Certainty::Possible }
}

/// Returns the candidates that share the pod's controller, including the pod itself.
fn sibling_candidates(trace: &Trace<'_>, index: CandidateId) -> impl Iterator<Item = CandidateId> {
    let controller = trace.model.candidates[index].controller;
    let members =
        controller.map(|controller| trace.model.controllers[controller].members.iter().copied());
    members.into_iter().flatten().chain(controller.is_none().then_some(index))
}

/// Pairs each final state with the pod whose fate this row reports.
///
/// If a PDB allows only some of several interchangeable pods to be evicted, any of them may be
/// chosen, including the leader. The rows therefore show how many are evicted, and the first rows
/// represent those pods.
fn pod_per_final_state<'b, 'a>(
    trace: &'b Trace<'a>,
    index: CandidateId,
) -> Vec<(&'b FinalState<'a>, CandidateId)> {
    let candidates = &trace.model.candidates;
    let peers = sibling_candidates(trace, index);
    let peers = peers.filter(|other| are_interchangeable(&candidates[*other], &candidates[index]));
    let peers: Vec<CandidateId> = peers.collect();
    let position = peers.iter().take_while(|other| **other != index).count();
    let mut fates = Vec::new();
    for end in &trace.final_states {
        let mut peers = peers.clone();
        peers.sort_by_key(|other| (pod_action(trace, end, *other), end.fates[*other].round()));
        fates.push((end, peers[position]));
    }
    fates
}

/// Returns whether two pods are interchangeable for eviction. Replicas with different labels may
/// match different PDBs and webhooks.
fn are_interchangeable(one: &Candidate<'_>, other: &Candidate<'_>) -> bool {
    one.drain_position == other.drain_position
        && health::has_worked(one.pod) == health::has_worked(other.pod)
        && one.pod.metadata.is_terminating() == other.pod.metadata.is_terminating()
        && one.deletion_blockers.len() == other.deletion_blockers.len()
        && one.budgets == other.budgets
        && (&one.removal.eviction, &one.removal.update, &one.removal.termination)
            == (&other.removal.eviction, &other.removal.update, &other.removal.termination)
}

/// Returns the pod's worst action across all final states.
pub(super) fn worst_action(trace: &Trace<'_>, index: CandidateId) -> PodAction {
    let actions = pod_per_final_state(trace, index)
        .into_iter()
        .map(|(end, index)| pod_action(trace, end, index));
    actions.max().unwrap_or(PodAction::Keep)
}

fn pod_action(trace: &Trace<'_>, end: &RunState<'_>, index: CandidateId) -> PodAction {
    let candidate = &trace.model.candidates[index];
    match (&candidate.filter_result, end.node_outcomes.get(candidate.drain_position)) {
        (FilterResult::Refuse(_), _) => PodAction::Refuse,
        (FilterResult::Keep(KeepReason::Awaited(_)), _) => PodAction::Stuck,
        (FilterResult::Remove, Some(outcome)) if *outcome != DrainOutcome::Refused => {
            match end.fates[index] {
                PodFate::Gone(_) if trace.model.flags.disable_eviction => PodAction::Delete,
                PodFate::Gone(_) => PodAction::Evict,
                PodFate::Failed(_) => PodAction::Fail,
                // The drain timed out before the eviction was retried.
                PodFate::InPlace if *outcome == DrainOutcome::Fails => PodAction::Fail,
                PodFate::InPlace | PodFate::Terminating(_) => PodAction::Stuck,
            }
        }
        _ => PodAction::Keep,
    }
}

fn replacement_outcome(trace: &Trace<'_>, replacement: &SimulatedPod) -> ReplacementOutcome {
    match replacement.progress {
        ReplacementStage::NotCreated => ReplacementOutcome::NotCreated,
        ReplacementStage::Gated => ReplacementOutcome::Gated,
        ReplacementStage::Pending | ReplacementStage::Nominated { .. } => {
            ReplacementOutcome::Pending
        }
        ReplacementStage::Placed { crashes: true, node }
            if trace.model.controllers[replacement.controller].obstacle_on(node).is_some() =>
        {
            ReplacementOutcome::NotRunning
        }
        ReplacementStage::Placed { crashes: true, .. } => ReplacementOutcome::CrashLoops,
        ReplacementStage::Placed { .. } => ReplacementOutcome::Lands,
    }
}

fn summarize_replacement(
    trace: &Trace<'_>,
    index: CandidateId,
    names: &mut Option<NodeNameCache>,
) -> preflight::ReplacementInfo {
    if let Some(reason) = why_unknown(trace, index) {
        return preflight::ReplacementInfo {
            outcome: ReplacementOutcome::Unknown,
            certainty: Certainty::Possible,
            nodes: Shared::default(),
            reasons: vec![NodeReason { reason, count: 0, nodes: Vec::new() }],
        };
    }
    let ends = pod_per_final_state(trace, index);
    let replacing: Vec<_> =
        ends.iter().map(|(end, pod)| possible_replacements(trace, end, *pod)).collect();
    let worst = replacing
        .iter()
        .map(|outcomes| worst_outcome(outcomes))
        .max()
        .unwrap_or(ReplacementOutcome::None);
    let always = replacing.iter().all(|outcomes| {
        worst_outcome(outcomes) == worst && outcomes.iter().all(|(_, outcome)| *outcome == worst)
    });
    let reasons = ends.iter().zip(&replacing).find_map(|((end, _), outcomes)| {
        let (worst, _) = outcomes.iter().find(|(_, outcome)| *outcome == worst)?;
        Some(not_running_reasons(trace, end, *worst))
    });
    // The set iterates in node order, which is sorted by name.
    let mut nodes = NodeSet::default();
    for replacement in ends.iter().filter_map(|(end, pod)| trace.replacement(end, *pod)) {
        nodes.union_with(&replacement.nodes);
    }
    let placement = &trace.model.placement;
    preflight::ReplacementInfo {
        outcome: worst,
        certainty: if always { Certainty::Certain } else { Certainty::Possible },
        nodes: names.as_mut().map_or_else(Shared::default, |names| {
            let all = || nodes.iter().map(|node| placement.node(node).name().to_owned()).collect();
            names.entry(nodes.clone()).or_insert_with(|| Shared::unpooled(all())).clone()
        }),
        reasons: reasons.unwrap_or_default(),
    }
}

/// Returns the reason if it is unknown whether the pod is replaced.
fn why_unknown(trace: &Trace<'_>, index: CandidateId) -> Option<String> {
    let candidate = &trace.model.candidates[index];
    let controller = candidate.controller.map(|controller| &trace.model.controllers[controller]);
    match (&candidate.owner, controller) {
        (Owner::Custom(_), Some(controller)) if controller.replacement_unknown => {
            Some(controller.why_not_replaced.clone().unwrap_or_default())
        }
        (Owner::Bare, _)
            if !candidate.pod.metadata.owner_references.is_empty()
                && worst_action(trace, index).removes_pod() =>
        {
            Some("it has an owner that is not its controller, and may recreate it".to_owned())
        }
        _ => None,
    }
}

/// Returns the pod's possible replacements in this final state. These include the replacements of
/// preempted siblings, because identical pods cannot be told apart.
fn possible_replacements(
    trace: &Trace<'_>,
    end: &FinalState<'_>,
    index: CandidateId,
) -> Vec<(ReplacementId, ReplacementOutcome)> {
    let model = &trace.model;
    let Some(controller) = model.candidates[index].controller else { return Vec::new() };
    let preempted =
        |candidate: &Candidate<'_>| candidate.is_victim && candidate.controller == Some(controller);
    let is_equivalent = |other: CandidateId| other == index || preempted(&model.candidates[other]);
    let replacements = end.replacements_of(model.controllers[controller].workload);
    replacements
        .filter(|(_, replacement)| replacement.replaces.is_some_and(is_equivalent))
        .map(|(id, replacement)| (id, replacement_outcome(trace, replacement)))
        .collect()
}

fn worst_outcome(replacing: &[(ReplacementId, ReplacementOutcome)]) -> ReplacementOutcome {
    replacing.iter().map(|(_, outcome)| *outcome).max().unwrap_or(ReplacementOutcome::None)
}

/// Returns the reasons why a replacement is not running in this final state.
fn not_running_reasons(
    trace: &Trace<'_>,
    end: &RunState<'_>,
    id: ReplacementId,
) -> Vec<NodeReason> {
    let replacement = &end.replacements[id];
    match replacement.progress {
        ReplacementStage::Pending | ReplacementStage::Nominated { .. } => {
            unschedulable::pending_reasons(trace, end, id)
        }
        ReplacementStage::NotCreated => replacements::not_created_reasons(
            trace,
            trace.model.controllers[replacement.controller].workload,
        )
        .into_iter()
        .map(|reason| NodeReason { reason, count: 0, nodes: Vec::new() })
        .collect(),
        ReplacementStage::Placed { crashes: true, node } => {
            let nodes: Vec<String> = replacement
                .nodes
                .iter()
                .map(|node| end.placement.node(node).name().to_owned())
                .collect();
            let obstacle = trace.model.controllers[replacement.controller].obstacle_on(node);
            vec![NodeReason {
                reason: obstacle.map_or_else(
                    || "a host port that it binds is taken".to_owned(),
                    |obstacle| obstacle.why.clone(),
                ),
                count: nodes.len(),
                nodes,
            }]
        }
        _ => Vec::new(),
    }
}

/// Merges the rows from all assumptions about unknown data. A replacement becomes unknown if they
/// disagree on its outcome.
pub(super) fn merge_rows(mut tables: Vec<Vec<EvictionRow>>) -> Vec<EvictionRow> {
    let rows = tables.pop().unwrap_or_default();
    rows.into_iter()
        .enumerate()
        .map(|(index, mut row)| {
            for other in tables.iter().filter_map(|rows| rows.get(index)) {
                if other.action != row.action {
                    row.certainty = Certainty::Possible;
                }
                if other.replacement.outcome != row.replacement.outcome {
                    row.replacement = preflight::ReplacementInfo {
                        outcome: ReplacementOutcome::Unknown,
                        certainty: Certainty::Possible,
                        nodes: other
                            .replacement
                            .nodes
                            .iter()
                            .chain(&row.replacement.nodes)
                            .cloned()
                            .collect::<BTreeSet<_>>()
                            .into_iter()
                            .collect::<Vec<_>>()
                            .into(),
                        reasons: row.replacement.reasons.clone(),
                    };
                }
            }
            row
        })
        .collect()
}
