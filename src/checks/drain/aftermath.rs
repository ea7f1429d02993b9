//! Summarizes the cluster's state after a drain, and whether the next node may be drained.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::join_names;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{Aftermath, OutageEnd, UnservedRow};
use crate::kubernetes::workloads::Owner;
use crate::simulation::eviction::ids::BackendId;
use crate::simulation::eviction::state::{RunState, SimulatedPod};
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;

use super::{CheckContext, losses, operators};

/// Builds the summary from all final states of the simulation.
pub(super) fn summarize_aftermath(
    context: &CheckContext<'_>,
    unserved: &[UnservedRow],
) -> Aftermath {
    let trace = context.trace;
    let ends = || trace.final_states.iter();
    let pending: BTreeSet<String> = ends().flat_map(|end| pending_workloads(trace, end)).collect();
    let exhausted: BTreeSet<String> =
        ends().flat_map(|end| exhausted_budgets(trace, end)).collect();
    let degraded: BTreeSet<String> =
        ends().flat_map(|end| degraded_workloads(trace, end)).collect();
    let mut single_node: BTreeMap<String, String> = BTreeMap::new();
    single_node.extend(ends().flat_map(|end| single_node_services(trace, end)));
    let finished = trace.frequency(|end| {
        end.node_outcomes.len() == trace.model.nodes.len()
            && end.node_outcomes.iter().all(|outcome| *outcome == DrainOutcome::Finishes)
    });
    let mut reasons = Vec::new();
    match finished {
        Frequency::Always => {}
        Frequency::Never => reasons.push("this drain does not finish".to_owned()),
        Frequency::Sometimes => reasons.push("this drain may not finish".to_owned()),
    }
    reasons.extend(format_clause(&degraded, ["has", "have"], "fewer Ready pods than before"));
    reasons.extend(format_clause(&exhausted, ["allows", "allow"], "no further eviction"));
    if let Some((service, node)) = single_node.first_key_value() {
        reasons.push(format!("{service} may have its last endpoints on {node} alone"));
    }
    if unserved.iter().any(|row| matches!(row.until, OutageEnd::Uncordon | OutageEnd::Never)) {
        reasons.push("a webhook, an API or a Service keeps no ready endpoint".to_owned());
    }
    reasons.extend(operators::pods_needing_manual_action(context).into_iter().map(
        |(pod, precondition)| format!("{} is not Ready until {precondition}", pod.metadata.name),
    ));
    let next_node_may_follow = reasons.is_empty();
    let why = if next_node_may_follow {
        "every evicted workload has its Ready count back, and its PDBs allow an eviction".to_owned()
    } else {
        let pending =
            if pending.is_empty() { "" } else { ", and make sure that no pod stays Pending" };
        format!("{}. Uncordon first{pending}", reasons.join("; "))
    };
    Aftermath {
        pending: pending.into_iter().collect(),
        pending_pods: losses::pending_pod_count(trace),
        exhausted_budgets: exhausted.into_iter().collect(),
        next_node_may_follow,
        why,
    }
}

/// Formats `names`, the singular or plural verb, and `predicate` as a clause. Returns `None` if
/// there are no names.
fn format_clause(names: &BTreeSet<String>, verbs: [&str; 2], predicate: &str) -> Option<String> {
    let verb = verbs[usize::from(names.len() > 1)];
    let names = Vec::from_iter(names.iter().cloned());
    (!names.is_empty()).then(|| format!("{} {verb} {predicate}", join_names(&names)))
}

/// Returns the workload of each replacement that is still waiting for a node.
fn pending_workloads<'a>(
    trace: &'a Trace<'_>,
    end: &'a RunState<'_>,
) -> impl Iterator<Item = String> {
    let waiting = end
        .replacements
        .iter()
        .filter(|replacement| replacement.progress.is_waiting() && replacement.replaces.is_some());
    waiting.map(|replacement| trace.model.workload_of(replacement.controller).key.to_string())
}

/// Returns the PDBs that allow no further disruption.
fn exhausted_budgets<'a>(
    trace: &'a Trace<'_>,
    end: &'a RunState<'_>,
) -> impl Iterator<Item = String> {
    let exhausted = trace
        .model
        .budgets
        .with_ids()
        .filter(|(index, budget)| !budget.unread && end.allowances[*index].allowed <= 0);
    exhausted.map(|(_, budget)| {
        let meta = &budget.budget.metadata;
        format!("{}/{}", meta.namespace, meta.name)
    })
}

/// Returns the workloads, except Jobs, that have fewer Ready pods than before the drain.
fn degraded_workloads<'a>(
    trace: &'a Trace<'a>,
    end: &'a FinalState<'a>,
) -> impl Iterator<Item = String> {
    let degraded = trace.model.workloads.with_ids().filter(|(index, workload)| {
        let ready = super::remaining::count_running(trace, end, *index, true);
        let mut controllers = trace.model.controllers_of(*index);
        ready < workload.up_before && !controllers.any(|it| matches!(it.owner, Owner::Job(_)))
    });
    degraded.map(|(_, workload)| workload.key.to_string())
}

/// Returns each webhook or API Service whose endpoints may all be on one node, with that node.
fn single_node_services<'a>(
    trace: &'a Trace<'a>,
    end: &'a RunState<'a>,
) -> impl Iterator<Item = (String, String)> {
    let model = &trace.model;
    let backends = model.webhooks.iter().filter_map(|hook| hook.backend);
    let backends = backends.chain(model.apis.iter().map(|(_, backend)| *backend));
    backends.filter_map(move |backend| {
        let node = sole_endpoint_node(trace, end, backend)?;
        let entry = &model.backends[backend];
        Some((format!("{}/{}", entry.namespace, entry.name), node))
    })
}

/// Returns a node that may host all of the backend's endpoints in this final state.
fn sole_endpoint_node(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> Option<String> {
    let entry = &trace.model.backends[backend];
    if entry.broken.is_some() || entry.unknown.is_some() {
        return None;
    }
    let replacements: Vec<&SimulatedPod> = end
        .replacements
        .iter()
        .filter(|replacement| {
            entry.controllers.contains(&replacement.controller)
                && end.is_ready(&trace.model, replacement)
        })
        .collect();
    let mut nodes: BTreeSet<&str> =
        entry.others.iter().copied().filter(|node| !node.is_empty()).collect();
    for replacement in &replacements {
        nodes.extend(replacement.nodes.iter().map(|node| end.placement.node(node).name()));
    }
    nodes
        .into_iter()
        .find(|node| {
            entry.others.iter().all(|other| other == node)
                && replacements.iter().all(|replacement| {
                    replacement.nodes.iter().any(|index| end.placement.node(index).name() == *node)
                })
                && (!entry.others.is_empty() || !replacements.is_empty())
        })
        .map(str::to_owned)
}
