//! Reports `quorum-lost` for StatefulSets that are left without a majority of their replicas.
//!
//! No API object says whether an application needs a quorum. etcd, RabbitMQ, ZooKeeper, Vault and
//! most replicated databases do, and they run as StatefulSets of three or more replicas.

use crate::catalog::operators;
use crate::checks::{finding, listed, object, one_at_a_time};
use crate::cluster::objects::{Pod, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drained_by::THE_NODE;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::harm::{Harm, HarmClass};
use crate::kubernetes::eviction;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::ids::WorkloadId;
use crate::simulation::model::Workload;
use crate::simulation::trace::{Outcomes, Trace};

use super::remaining::left_ready;
use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[lost_quorums];

/// The smallest number of members whose majority survives the loss of one.
const MIN_MEMBERS: i64 = 3;

/// Returns the number of members, if the workload may need a quorum.
pub(in crate::checks) fn members(trace: &Trace<'_>, entry: &Workload<'_>) -> Option<i64> {
    // Strimzi runs Kafka's brokers and controllers in its own kind of StatefulSet.
    let stateful = matches!(entry.key.kind.as_str(), "StatefulSet" | "StrimziPodSet");
    let members = entry.wanted.unwrap_or(entry.pods_before);
    if !stateful || !entry.counted || members < MIN_MEMBERS {
        return None;
    }
    // The StatefulSets of a LeaderWorkerSet hold the shards of a model, which do not vote.
    let pod = trace.model.candidates[*entry.members.first()?].pod;
    let info = operators::of_pod(trace.model.snapshot, pod);
    (!info.is_some_and(|info| info.restarts_whole_group())).then_some(members)
}

/// Returns how certain it is that the drain takes the workload's majority, or `None` if it keeps
/// the majority or had none.
pub(super) fn loss(trace: &Trace<'_>, id: WorkloadId) -> Option<Certainty> {
    let entry = &trace.model.workloads[id];
    let half = members(trace, entry)? / 2;
    if entry.ready_before <= half {
        return None;
    }
    if trace.outcomes(|end| end.workload_lows[id].certain <= half) == Outcomes::Always {
        return Some(Certainty::Certain);
    }
    let mut ends = trace.final_states.iter();
    ends.any(|end| end.workload_lows[id].possible <= half).then_some(Certainty::Possible)
}

fn lost_quorums(context: &Context<'_>) -> Vec<Finding> {
    context.trace.model.workloads.ids().filter_map(|id| lost_quorum(context, id)).collect()
}

fn lost_quorum(context: &Context<'_>, id: WorkloadId) -> Option<Finding> {
    let (trace, model) = (context.trace, &context.trace.model);
    let (certainty, entry) = (loss(trace, id)?, &model.workloads[id]);
    let (key, members) = (&entry.key, members(trace, entry)?);
    let majority = members / 2 + 1;
    let lowest = trace.final_states.iter().map(|end| end.workload_lows[id].possible).min()?;
    let until = match left_ready(trace, id).least >= majority {
        true => "until a replacement is Ready".to_owned(),
        false if super::losses::after_uncordon(trace, id).least >= majority => {
            context.by.until_back(THE_NODE)
        }
        false => "until you fix it".to_owned(),
    };
    let (severity, has) = match certainty {
        Certainty::Certain => (Severity::AtRisk, "has"),
        Certainty::Possible => (Severity::Info, "may have"),
    };
    let message = format!(
        "{} may lose its quorum: it {has} {lowest} of {members} pods Ready {until}",
        key.name
    );
    let evicted = Vec::from_iter(entry.members.iter().copied().filter(|pod| context.leaves(*pod)));
    let about = object(&key.kind, &key.namespace, &key.name);
    let item = finding(Code::QuorumLost, severity, certainty, about, message)
        .on(model.node_of(&model.candidates[*evicted.first()?]))
        .fact(format!(
            "{} of {members} pods are Ready, and the drain removes {}",
            entry.ready_before,
            listed(&model.names_of(&evicted))
        ))
        .so(format!("if it needs a majority, it accepts no writes with fewer than {majority} pods"))
        .fix(remedy(context, entry, members, left_ready(trace, id).least));
    let class = match (lowest, left_ready(trace, id).least >= majority) {
        // The finding about the workload's outage is the worse news.
        (0, _) => HarmClass::Degraded,
        (_, true) => HarmClass::Outage,
        (_, false) => HarmClass::NeedsAction,
    };
    Some(Finding { harm: Harm { class, downtime: None }, ..item })
}

fn remedy(context: &Context<'_>, entry: &Workload<'_>, members: i64, after: i64) -> Remedy {
    let (key, kubectl) = (&entry.key, context.kubectl);
    let name = &key.name;
    if entry.ready_before < members {
        let text = format!("get all pods of {name} Ready, then check again");
        // If the replacement is missing too, the finding that explains why has the better fix.
        let remedy =
            if after < entry.ready_before { Remedy::none(text) } else { Remedy::first(text) };
        return remedy.command(kubectl.line(["get", "pods", "-n", &key.namespace, "-o", "wide"]));
    }
    if context.trace.model.flags.disable_eviction {
        return Remedy::new(format!("evict the pods of {name} under a PDB with maxUnavailable 1"));
    }
    if after < members && context.trace.model.nodes.len() > 1 {
        return context.one_node_at_a_time();
    }
    if after < members {
        return Remedy::none("drain when a pause is acceptable")
            .instead(format!("move a pod of {name} to another node"));
    }
    let command = pacing_selector(context.snapshot, key)
        .and_then(|labels| one_at_a_time(kubectl, &key.namespace, &budget_name(key), &labels));
    match command {
        Some(command) => Remedy::new(format!("let the drain evict one pod of {name} at a time:"))
            .command(command),
        None => Remedy::new(format!(
            "evict one pod of {name} at a time, with maxUnavailable 1 in its PDB"
        )),
    }
}

/// Returns the name of the PDB that makes a drain evict one pod of the workload at a time.
pub fn budget_name(workload: &WorkloadKey) -> String {
    format!("{}-one-at-a-time", workload.name)
}

/// Returns labels with which a new PDB selects exactly the pods of a StatefulSet and their
/// replacements. Returns `None` if there are none, or if another PDB selects one of the pods: the
/// API server rejects every eviction of a pod that has two.
pub fn pacing_selector(snapshot: &Snapshot, key: &WorkloadKey) -> Option<StringMap> {
    let set = snapshot.stateful_sets.find(&key.namespace, &key.name)?;
    let budgets = snapshot.budgets.in_namespace(&key.namespace).ok()?;
    let pods = snapshot.pods.in_namespace(&key.namespace).ok()?;
    let (own, others): (Vec<&Pod>, Vec<&Pod>) =
        pods.iter().partition(|pod| workloads::key(snapshot, pod).as_ref() == Some(key));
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
        budget.metadata.name == budget_name(key)
            || own.iter().any(|pod| eviction::selects(budget, pod))
    });
    (!labels.is_empty() && !own.is_empty() && !too_wide && !taken).then_some(labels)
}
