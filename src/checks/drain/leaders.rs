//! Finds leader-election Leases held on the drained nodes, and reports `leader-moves`.
//!
//! [`crate::checks::drain::workloads`] reports `leader-without-standby`.

use std::collections::BTreeSet;

use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Lease, Pod};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::preflight::LeaderRow;
use crate::kubernetes::leases::{self, Holder, HolderFormat};
use crate::kubernetes::workloads::{self, WorkloadKey};

use super::{CheckContext, DrainCheck, is_terminating_or_gone};
use crate::simulation::eviction::ids::{CandidateId, WorkloadId};

pub(super) const CHECKS: &[DrainCheck] = &[check_leader_moves];

/// A Lease holder on a drained node.
#[derive(Clone, Debug)]
pub(crate) struct DrainedLeader {
    /// The leader's row in the output document.
    pub row: LeaderRow,
    /// An evicted pod that holds, or may hold, the Lease.
    pub candidate: CandidateId,
    /// Whether the drain is certain to stop the leader.
    pub certainty: Certainty,
}

struct ElectionParameters {
    holder_format: HolderFormat,
    released: bool,
    duration: i64,
    retry: i64,
    component: Option<WorkloadKey>,
}

/// Returns the leaders that the drain may stop.
pub(crate) fn drained_leaders(context: &CheckContext<'_>) -> Vec<DrainedLeader> {
    let model = &context.trace.model;
    let pods = model.candidates.iter().map(|candidate| candidate.pod);
    model
        .baseline
        .leases_possibly_held_by(pods)
        .filter_map(|lease| drained_leader(context, lease))
        .collect()
}

/// Returns the Lease's holder if the drain may stop it.
fn drained_leader<'a>(context: &CheckContext<'a>, lease: &'a Lease) -> Option<DrainedLeader> {
    let trace = context.trace;
    let election = election_parameters(context, lease);
    let holders = possible_holders(context, lease, &election);
    let removed =
        |index: &CandidateId| trace.model.is_removal_requested(&trace.model.candidates[*index]);
    let indices: Vec<Option<CandidateId>> =
        holders.iter().map(|pod| trace.model.candidate_of(pod).filter(removed)).collect();
    let first = indices.iter().flatten().copied().find(|index| context.may_be_removed(*index))?;
    // A holder identified by node name may be any of several pods. The Lease is only certain to
    // move if all of them are evicted.
    let moves = trace.frequency(|end| {
        indices.iter().all(|index| index.is_some_and(|index| is_terminating_or_gone(end, index)))
    });
    let seconds = |value: i64| u32::try_from(value.max(0)).unwrap_or(u32::MAX);
    Some(DrainedLeader {
        row: LeaderRow {
            lease: lease.metadata.name.clone(),
            namespace: lease.metadata.namespace.to_string(),
            holder: join_pod_names(holders.iter().copied()),
            successors: trace.model.candidates[first]
                .workload
                .map(|workload| successor_names(context, workload))
                .unwrap_or_default(),
            gap_seconds: if election.released {
                leases::takeover_after_release(election.retry).map(seconds)
            } else {
                leases::takeover_after_loss(election.duration, election.retry).map(seconds)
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
fn possible_holders<'a>(
    context: &CheckContext<'a>,
    lease: &'a Lease,
    election: &ElectionParameters,
) -> Vec<&'a Pod> {
    let in_lease_namespace = |pod: &Pod| pod.metadata.namespace == lease.metadata.namespace;
    let mut candidates = context.trace.model.candidates.iter();
    if election.component.is_none()
        && !candidates.any(|candidate| in_lease_namespace(candidate.pod))
    {
        return Vec::new();
    }
    let may_lead = |pod: &Pod| may_join_election(context, lease, election, pod);
    match leases::resolve_holder(context.snapshot, lease, election.holder_format, &may_lead) {
        Holder::Pod(pod) | Holder::Node(_, Some(pod)) => vec![pod],
        Holder::Node(node, None) if election.component.is_some() => {
            leases::candidates_on_node(context.snapshot, lease, node, &may_lead).collect()
        }
        Holder::Node(_, None) | Holder::Released | Holder::Unmatched(_) | Holder::Unknown(_) => {
            Vec::new()
        }
    }
}

/// Returns whether the pod may take part in the Lease's election.
fn may_join_election(
    context: &CheckContext<'_>,
    lease: &Lease,
    election: &ElectionParameters,
    pod: &Pod,
) -> bool {
    match &election.component {
        Some(key) => workloads::workload_key(context.snapshot, pod).as_ref() == Some(key),
        None => pod.metadata.namespace == lease.metadata.namespace,
    }
}

/// Returns the names of the workload's running pods that are not evicted.
fn successor_names(context: &CheckContext<'_>, workload: WorkloadId) -> Vec<String> {
    let model = &context.trace.model;
    let kept = model.candidates.with_ids().filter(|(index, candidate)| {
        candidate.workload == Some(workload)
            && !context.may_be_removed(*index)
            && !candidate.pod.metadata.is_terminating()
    });
    let staying = model.workloads[workload].staying.iter().copied();
    staying
        .chain(kept.map(|(_, candidate)| candidate.pod))
        .filter(|pod| context.snapshot.is_pod_running(pod))
        .map(|pod| pod.metadata.name.clone())
        .collect()
}

fn join_pod_names<'a>(pods: impl Iterator<Item = &'a Pod>) -> String {
    pods.map(|pod| pod.metadata.name.as_str()).collect::<Vec<_>>().join(" or ")
}

/// Returns the election parameters from the catalog. Falls back to the client library's defaults,
/// under which the Lease is not released on exit.
fn election_parameters(context: &CheckContext<'_>, lease: &Lease) -> ElectionParameters {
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
        Some((election, deployment)) => ElectionParameters {
            component: Some(WorkloadKey {
                kind: WorkloadKind::Deployment,
                namespace: deployment.metadata.namespace.to_string(),
                name: deployment.metadata.name.clone(),
            }),
            holder_format: election.holder,
            released: election.released_on_exit,
            duration: election.duration_seconds,
            retry: election.retry_seconds,
        },
        None => ElectionParameters {
            holder_format: HolderFormat::Unknown,
            released: false,
            duration: lease.spec.lease_duration_seconds,
            retry: leases::DEFAULT_RETRY_SECONDS,
            component: None,
        },
    }
}

/// Reports Leases that move to a running standby.
fn check_leader_moves(context: &CheckContext<'_>) -> Vec<Finding> {
    drained_leaders(context)
        .into_iter()
        .filter(|leader| !leader.row.successors.is_empty())
        .map(|leader| {
            let DrainedLeader { row, certainty, .. } = &leader;
            let [_, longest] = row.gap_seconds;
            let node =
                context.trace.model.node_of(&context.trace.model.candidates[leader.candidate]);
            let pods = context.snapshot.pods.loaded_in_namespace(&row.namespace);
            let takes_over = |pod: &&Pod| row.successors.contains(&pod.metadata.name);
            let successor_nodes: BTreeSet<&str> =
                pods.filter(takes_over).filter_map(Pod::node).collect();
            new_finding(
                Code::LeaderMoves,
                Severity::Info,
                *certainty,
                object_ref("Lease", &row.namespace, &row.lease),
                format!(
                    "leader election {} {} from {node} to {} within {longest} s",
                    row.lease,
                    if *certainty == Certainty::Certain { "moves" } else { "may move" },
                    Vec::from_iter(successor_nodes).join(" or ")
                ),
            )
            .on_node(node)
            .with_evidence(vec![format!("{} holds the lease, on {node}", row.holder)])
            .with_consequence("the controllers pause until then. Webhooks and APIs keep working")
            .with_remedy(Remedy::no_fix("wait for the new leader").with_command(
                context.kubectl.read_only_script([
                    "get",
                    "lease",
                    &row.lease,
                    "-n",
                    &row.namespace,
                    "-w",
                ]),
            ))
        })
        .collect()
}
