//! Finds leader-election Leases held on the drained nodes, and reports `leader-moves`.
//!
//! [`crate::checks::drain::workloads`] reports `leader-without-standby`.

use std::collections::BTreeSet;

use crate::checks::{finding, object};
use crate::cluster::objects::{Lease, Pod};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::preflight::LeaderRow;
use crate::kubernetes::leases::{self, Holder, HolderForm};
use crate::kubernetes::workloads::{self, WorkloadKey};

use super::{Check, Context, left};
use crate::simulation::ids::{CandidateId, WorkloadId};

pub(super) const CHECKS: &[Check] = &[moving];

/// A Lease holder on a drained node.
#[derive(Clone, Debug)]
pub struct Leader {
    /// The leader's row in the output document.
    pub row: LeaderRow,
    /// An evicted pod that holds, or may hold, the Lease.
    pub candidate: CandidateId,
    /// Whether the drain is certain to stop the leader.
    pub certainty: Certainty,
}

struct Rule {
    form: HolderForm,
    released: bool,
    duration: i64,
    retry: i64,
    component: Option<WorkloadKey>,
}

/// Returns the leaders that the drain may stop.
pub fn leaders(context: &Context<'_>) -> Vec<Leader> {
    let model = &context.trace.model;
    let pods = model.candidates.iter().map(|candidate| candidate.pod);
    model.before.leases_of(pods).filter_map(|lease| leader(context, lease)).collect()
}

/// Returns the Lease's holder if the drain may stop it.
fn leader<'a>(context: &Context<'a>, lease: &'a Lease) -> Option<Leader> {
    let trace = context.trace;
    let rule = rule(context, lease);
    let holders = holders(context, lease, &rule);
    let removed = |index: &CandidateId| trace.model.removed(&trace.model.candidates[*index]);
    let indices: Vec<Option<CandidateId>> =
        holders.iter().map(|pod| trace.model.candidate_of(pod).filter(removed)).collect();
    let first = indices.iter().flatten().copied().find(|index| context.leaves(*index))?;
    // A holder identified by node name may be any of several pods. The Lease is only certain to
    // move if all of them are evicted.
    let moves = trace
        .outcomes(|end| indices.iter().all(|index| index.is_some_and(|index| left(end, index))));
    let seconds = |value: i64| u32::try_from(value.max(0)).unwrap_or(u32::MAX);
    Some(Leader {
        row: LeaderRow {
            lease: lease.metadata.name.clone(),
            namespace: lease.metadata.namespace.to_string(),
            holder: names(holders.iter().copied()),
            successors: trace.model.candidates[first]
                .workload
                .map(|workload| successors(context, workload))
                .unwrap_or_default(),
            gap_seconds: match rule.released {
                true => [0, seconds(rule.retry)],
                false => [seconds(rule.duration), seconds(rule.duration + rule.retry)],
            },
        },
        candidate: first,
        certainty: moves.certainty().unwrap_or(Certainty::Possible),
    })
}

/// Returns the pods that may hold the Lease.
///
/// A Lease that belongs to no known component counts only if its holder is a pod in the same
/// namespace. This excludes node heartbeat Leases.
fn holders<'a>(context: &Context<'a>, lease: &'a Lease, rule: &Rule) -> Vec<&'a Pod> {
    let here = |pod: &Pod| pod.metadata.namespace == lease.metadata.namespace;
    let mut candidates = context.trace.model.candidates.iter();
    if rule.component.is_none() && !candidates.any(|candidate| here(candidate.pod)) {
        return Vec::new();
    }
    let may_lead = |pod: &Pod| takes_part(context, lease, rule, pod);
    match leases::holder(context.snapshot, lease, rule.form, &may_lead) {
        Holder::Pod(pod) | Holder::Node(_, Some(pod)) => vec![pod],
        Holder::Node(node, None) if rule.component.is_some() => {
            leases::candidates(context.snapshot, lease, node, &may_lead).collect()
        }
        Holder::Node(_, None) | Holder::Released | Holder::Unmatched(_) | Holder::Unknown(_) => {
            Vec::new()
        }
    }
}

/// Returns whether the pod may take part in the Lease's election.
fn takes_part(context: &Context<'_>, lease: &Lease, rule: &Rule, pod: &Pod) -> bool {
    match &rule.component {
        Some(key) => workloads::key(context.snapshot, pod).as_ref() == Some(key),
        None => pod.metadata.namespace == lease.metadata.namespace,
    }
}

/// Returns the names of the workload's running pods that are not evicted.
fn successors(context: &Context<'_>, workload: WorkloadId) -> Vec<String> {
    let model = &context.trace.model;
    let kept = model.candidates.with_ids().filter(|(index, candidate)| {
        candidate.workload == Some(workload)
            && !context.leaves(*index)
            && !candidate.pod.metadata.terminating()
    });
    let staying = model.workloads[workload].staying.iter().copied();
    staying
        .chain(kept.map(|(_, candidate)| candidate.pod))
        .filter(|pod| context.snapshot.runs(pod))
        .map(|pod| pod.metadata.name.clone())
        .collect()
}

fn names<'a>(pods: impl Iterator<Item = &'a Pod>) -> String {
    pods.map(|pod| pod.metadata.name.as_str()).collect::<Vec<_>>().join(" or ")
}

/// Returns the election parameters from the catalog. Falls back to the client library's defaults,
/// under which the Lease is not released on exit.
fn rule(context: &Context<'_>, lease: &Lease) -> Rule {
    let known = context.install.and_then(|install| {
        install
            .components
            .iter()
            .flat_map(|(id, deployment)| {
                id.elections(deployment).into_iter().map(move |election| (election, *deployment))
            })
            .find(|(election, _)| {
                election.lease == lease.metadata.name
                    && election.namespace == lease.metadata.namespace
            })
    });
    match known {
        Some((election, deployment)) => Rule {
            component: Some(WorkloadKey {
                kind: "Deployment".to_owned(),
                namespace: deployment.metadata.namespace.to_string(),
                name: deployment.metadata.name.clone(),
            }),
            form: election.holder,
            released: election.released_on_exit,
            duration: election.duration_seconds,
            retry: election.retry_seconds,
        },
        None => Rule {
            form: HolderForm::Unknown,
            released: false,
            duration: lease.spec.lease_duration_seconds,
            retry: 2,
            component: None,
        },
    }
}

/// Reports Leases that move to a running standby.
fn moving(context: &Context<'_>) -> Vec<Finding> {
    leaders(context)
        .into_iter()
        .filter(|leader| !leader.row.successors.is_empty())
        .map(|leader| {
            let Leader { row, certainty, .. } = &leader;
            let [_, longest] = row.gap_seconds;
            let node =
                context.trace.model.node_of(&context.trace.model.candidates[leader.candidate]);
            let pods = context.snapshot.pods.seen_in(&row.namespace);
            let takes_over = |pod: &&Pod| row.successors.contains(&pod.metadata.name);
            let next: BTreeSet<&str> = pods.filter(takes_over).filter_map(Pod::node).collect();
            finding(
                Code::LeaderMoves,
                Severity::Info,
                *certainty,
                object("Lease", &row.namespace, &row.lease),
                format!(
                    "leader election {} {} from {node} to {} within {longest} s",
                    row.lease,
                    if *certainty == Certainty::Certain { "moves" } else { "may move" },
                    Vec::from_iter(next).join(" or ")
                ),
            )
            .on(node)
            .shown_by(vec![format!("{} holds the lease, on {node}", row.holder)])
            .so("the controllers pause until then. Webhooks and APIs keep working")
            .fix(Remedy::none("nothing. To watch it:").command(
                context.kubectl.line(["get", "lease", &row.lease, "-n", &row.namespace, "-w"]),
            ))
        })
        .collect()
}
