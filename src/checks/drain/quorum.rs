//! Reports `quorum-lost` for StatefulSets that are left without a majority of their replicas.

use crate::checks::impact::workload::grade_quorum;
use crate::checks::{join_names, new_finding, object_ref};
use crate::cluster::objects::{Pod, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drained_by::NODE_PLACEHOLDER;
use crate::document::finding::Advice;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::harm::{Harm, HarmClass};
use crate::document::object_change::PACING_BUDGET_SUFFIX;
use crate::fixes::budget;
use crate::kubernetes::eviction;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::model::Workload;
use crate::simulation::frequency::Frequency;

use super::remaining::ready_after_drain;
use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_lost_quorums];

/// Returns how certain it is that the drain takes the workload's majority, or `None` if it keeps
/// the majority or had none.
pub(super) fn quorum_loss_certainty(
    context: &CheckContext<'_>,
    id: WorkloadId,
) -> Option<Certainty> {
    let (trace, role) = (context.trace, context.role(id));
    let entry = Some(&trace.model.workloads[id]).filter(|entry| entry.fully_read)?;
    let is_lost = |lowest| role.loses_quorum(entry.ready_before, lowest);
    let frequency = Frequency::from_bounds(
        trace.frequency(|end| is_lost(end.workload_lows[id].certain)),
        trace.frequency(|end| is_lost(end.workload_lows[id].possible)),
    );
    frequency.certainty()
}

fn check_lost_quorums(context: &CheckContext<'_>) -> Vec<Finding> {
    context.trace.model.workloads.ids().filter_map(|id| lost_quorum_finding(context, id)).collect()
}

fn lost_quorum_finding(context: &CheckContext<'_>, id: WorkloadId) -> Option<Finding> {
    let (trace, model) = (context.trace, &context.trace.model);
    let (certainty, entry) = (quorum_loss_certainty(context, id)?, &model.workloads[id]);
    let (key, members) = (&entry.key, context.role(id).voters?);
    let majority = members / 2 + 1;
    let lowest = trace.final_states.iter().map(|end| end.workload_lows[id].possible).min()?;
    let until = match ready_after_drain(trace, id).least >= majority {
        true => "until a replacement is Ready".to_owned(),
        false if super::losses::ready_range_after_uncordon(trace, id).least >= majority => {
            context.drained_by.describe_wait_for_nodes(NODE_PLACEHOLDER)
        }
        false => "until you fix it".to_owned(),
    };
    // kubectl takes the next node as soon as the old pod is gone, so the member is rarely back by then.
    let is_overtaken = model.nodes.len() > 1
        && context.drained_by.is_kubectl()
        && !context.drained_by.waits_for_replacements;
    let severity = if is_overtaken { Severity::AtRisk } else { grade_quorum(certainty) };
    let has = if certainty == Certainty::Certain { "has" } else { "may have" };
    let message = format!(
        "{} may lose its quorum: it {has} {lowest} of {members} pods Ready {until}",
        key.name
    );
    let evicted =
        Vec::from_iter(entry.members.iter().copied().filter(|pod| context.may_be_removed(*pod)));
    let object = object_ref(&key.kind, &key.namespace, &key.name);
    let finding = new_finding(Code::QuorumLost, severity, certainty, object, message)
        .on_node(model.node_of(&model.candidates[*evicted.first()?]))
        .with_fact(format!(
            "{} of {members} pods are Ready, and the drain removes {}",
            entry.ready_before,
            join_names(&model.names_of(&evicted))
        ))
        .with_consequence(format!(
            "if it needs a majority, it accepts no writes with fewer than {majority} pods"
        ))
        .with_remedy(quorum_remedy(context, entry, members, ready_after_drain(trace, id).least));
    let class = match (lowest, ready_after_drain(trace, id).least >= majority) {
        // With no Ready pod left, the workload's own finding already reports the outage.
        (0, _) => HarmClass::Degraded,
        (_, true) => HarmClass::Outage,
        (_, false) => HarmClass::NeedsAction,
    };
    Some(Finding { harm: Harm { class, downtime: None }, ..finding })
}

fn quorum_remedy(
    context: &CheckContext<'_>,
    entry: &Workload<'_>,
    members: i64,
    ready_after: i64,
) -> Advice {
    let (key, kubectl) = (&entry.key, context.kubectl);
    let name = &key.name;
    if entry.up_before == members
        && let Some(wait) = super::causes::wait_for_starting_pods(context, entry)
    {
        return wait;
    }
    if entry.ready_before < members {
        let text = format!("get all pods of {name} Ready");
        // If the replacement is missing too, the finding that explains why has the better fix.
        let remedy =
            if ready_after < entry.up_before { Remedy::no_fix(text) } else { Remedy::repair(text) };
        return remedy
            .with_command(kubectl.read_only_script([
                "get",
                "pods",
                "-n",
                &key.namespace,
                "-o",
                "wide",
            ]))
            .into();
    }
    if context.trace.model.flags.disable_eviction {
        return Remedy::new(format!("evict the pods of {name} under a PDB with maxUnavailable 1"))
            .into();
    }
    if ready_after < members && context.trace.model.nodes.len() > 1 {
        return context.one_by_one_remedy().into();
    }
    if ready_after < members {
        return Remedy::no_fix("drain when a pause is acceptable")
            .with_alternative(format!("move a pod of {name} to another node"))
            .into();
    }
    match pacing_selector(context.snapshot, key) {
        Some(labels) => {
            budget::create_named(key, "poddisruptionbudget", pacing_budget_name(key), &labels)
                .temporary()
                .into()
        }
        None => Remedy::new(format!(
            "evict one pod of {name} at a time, with maxUnavailable 1 in its PDB"
        ))
        .into(),
    }
}

/// Returns the name of the PDB that makes a drain evict one pod of the workload at a time.
pub(crate) fn pacing_budget_name(workload: &WorkloadKey) -> String {
    format!("{}{PACING_BUDGET_SUFFIX}", workload.name)
}

/// Returns labels with which a new PDB selects exactly the pods of a StatefulSet and their
/// replacements. Returns `None` if there are none, or if another PDB selects one of the pods: the
/// API server rejects every eviction of a pod that has two.
pub(crate) fn pacing_selector(snapshot: &Snapshot, key: &WorkloadKey) -> Option<StringMap> {
    let set = snapshot.stateful_sets.find(&key.namespace, &key.name)?;
    let budgets = snapshot.budgets.in_namespace(&key.namespace).ok()?;
    let pods = snapshot.pods.in_namespace(&key.namespace).ok()?;
    let (own, others): (Vec<&Pod>, Vec<&Pod>) =
        pods.iter().partition(|pod| workloads::workload_key(snapshot, pod).as_ref() == Some(key));
    let mut labels = StringMap::new();
    for (label, value) in set.spec.template.metadata.labels.iter() {
        if own.iter().all(|pod| pod.metadata.labels.get(label) == Some(value)) {
            labels.insert(label.clone(), value.clone());
        }
    }
    let too_wide = others.iter().any(|pod| {
        labels.iter().all(|(label, value)| pod.metadata.labels.get(label) == Some(value))
    });
    let taken = budgets.iter().any(|budget| {
        budget.metadata.name == pacing_budget_name(key)
            || own.iter().any(|pod| eviction::selects(budget, pod))
    });
    (!labels.is_empty() && !own.is_empty() && !too_wide && !taken).then_some(labels)
}
