//! Extracts the problems that a plan should fix from a drain's result.

use std::collections::BTreeSet;

use crate::catalog::operators::{self, Recreation};
use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::downtime::OutageSubject;
use crate::document::downtime::{Downtime, OutageKind, OutageLength};
use crate::document::drained_by::{DrainedBy, NODE_PLACEHOLDER};
use crate::document::finding::{Certainty, Finding, ObjectRef};
use crate::document::harm::Importance;
use crate::document::models::ModelFate;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::pluralize;
use crate::document::preflight::{
    DrainPreflight, EvictionRow, OutageEnd, PodAction, ServedKind, UnservedRow, WorkloadLoss,
};
use crate::gpustack::models;
use crate::kubernetes::drain::{self, FilterResult};
use crate::kubernetes::workloads::{self, WorkloadKey};

/// A problem that a change may fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Problem {
    /// kubectl refuses to drain without this flag.
    MissingFlag(&'static str),
    /// A pod is not removed from the node.
    NotRemoved {
        namespace: String,
        workload: Option<WorkloadKey>,
        /// Names of the PDBs that select the pod.
        budgets: Vec<String>,
    },
    /// Pods may take longer to terminate than `--timeout` allows.
    SlowTermination,
    /// The drain evicts a GPUStack model pod, or is blocked by one.
    Model,
    /// A workload has no Ready pod for the given duration.
    Down(WorkloadKey, OutageLength),
    /// A StatefulSet loses its majority.
    Quorum(WorkloadKey),
    /// Pods of a Deployment may be rescheduled onto the drained node.
    ReturnsToNode(WorkloadKey),
}

/// A workload that goes down, and the duration of its outage.
pub(super) type Outage = (WorkloadKey, OutageLength);

/// All problems of one drain, with the totals that the search scores.
#[derive(Debug, Default)]
pub(super) struct Problems {
    /// The problems that changes may fix.
    pub list: Vec<Problem>,
    /// What goes down, and for how long.
    pub downtime: Vec<Downtime>,
    /// 0 if the drain is certain to finish, otherwise 1 plus the number of pods that remain.
    pub unfinished: usize,
    /// Number of pods that may stay Pending until the uncordon.
    pub pending: usize,
    /// Workloads whose pods may be rescheduled onto the drained node.
    pub returning: Vec<String>,
}

impl Problems {
    /// Returns the number of outages, the sum of their `OutageLength` ranks, and the number of
    /// workloads whose pods may return to the node and stop when it shuts down.
    pub(super) fn downtime_score(&self) -> (usize, usize, usize) {
        let length = self.downtime.iter().map(|down| down.length as usize).sum();
        (self.downtime.len(), length, self.returning.len())
    }

    /// Returns whether the drain finishes with no downtime during or after it.
    pub(super) fn is_solved(&self) -> bool {
        self.unfinished == 0 && self.downtime_score() == (0, 0, 0)
    }

    /// Returns the workloads that go down.
    pub(super) fn outages(&self) -> impl Iterator<Item = Outage> {
        self.list.iter().filter_map(|problem| match problem {
            Problem::Down(workload, length) => Some((workload.clone(), *length)),
            _ => None,
        })
    }

    /// Merges in the problems from the first part of a two-part drain.
    pub(super) fn merge(&mut self, first: Self) {
        for down in first.downtime {
            if !self.downtime.contains(&down) {
                self.downtime.push(down);
            }
        }
        self.list.extend(first.list);
        self.list.sort();
        self.list.dedup();
        self.unfinished += first.unfinished;
        self.pending = self.pending.max(first.pending);
        self.returning.extend(first.returning);
        self.returning.sort();
        self.returning.dedup();
    }
}

/// Collects the problems from the result of a drain of `snapshot`.
pub(super) fn collect_problems(
    document: &DrainPreflight,
    snapshot: &Snapshot,
    request: &DrainRequest,
) -> Problems {
    let mut problems = Problems::default();
    let mut blocked_pods = 0;
    let mut terminating = Vec::new();
    for row in &document.evictions {
        match row.action {
            PodAction::Keep => {}
            PodAction::Stuck if row.left_terminating => match lost_pod_downtime(row, snapshot) {
                Some(lost) => problems.downtime.push(lost),
                None => terminating.push(row),
            },
            PodAction::Refuse | PodAction::Stuck | PodAction::Fail => {
                blocked_pods += 1;
                problems.list.extend(pod_problem(row, snapshot, request));
            }
            PodAction::Evict | PodAction::Delete => {
                problems.downtime.extend(lost_pod_downtime(row, snapshot))
            }
        }
    }
    let stopped = document.models.iter().filter(|model| model.fate != ModelFate::Stays);
    for model in stopped {
        problems.list.push(Problem::Model);
        if model.is_only_replica() {
            problems
                .downtime
                .push(gpustack_model_downtime(&model.model, "until it is loaded again".to_owned()));
        }
    }
    for loss in &document.losses {
        if loss.lowest == 0 || loss.after.least == 0 {
            let mut down = Downtime::from_loss_during_drainer_run(request.drained_by, loss);
            if let Some(row) = terminating
                .iter()
                .find(|row| terminating_pod_blocks_replacement(row, snapshot, loss))
            {
                down.until = format!("while {} stays Terminating", row.pod);
                terminating.retain(|row| !terminating_pod_blocks_replacement(row, snapshot, loss));
            }
            let (kind, namespace, name) =
                (loss.kind.clone(), loss.namespace.clone(), loss.name.clone());
            // No change adds a pod to one role of a workload.
            if loss.role.is_none() {
                let workload = WorkloadKey { kind, namespace, name };
                problems.list.push(Problem::Down(workload, down.length));
            }
            problems.downtime.push(down);
        }
    }
    problems.downtime.extend(terminating_pod_downtime(&terminating));
    let quorums = document
        .losses
        .iter()
        .filter_map(|it| super::quorum::quorum_downtime(request.drained_by, it));
    problems.downtime.extend(quorums);
    for finding in
        document.findings.iter().filter(|it| it.code == Code::QuorumLost && it.affects_verdict())
    {
        let ObjectRef { kind, namespace, name } = finding.object.clone();
        let namespace = namespace.unwrap_or_default();
        problems.list.push(Problem::Quorum(WorkloadKey { kind: kind.into(), namespace, name }));
    }
    problems.downtime.extend(document.preempted.iter().cloned());
    let deployments =
        workloads_returning_to_node(document).filter(|object| object.kind == "Deployment");
    for ObjectRef { kind, namespace, name } in deployments.cloned() {
        problems.returning.push(name.clone());
        let namespace = namespace.unwrap_or_default();
        problems.list.push(Problem::ReturnsToNode(WorkloadKey {
            kind: kind.into(),
            namespace,
            name,
        }));
    }
    problems.downtime.extend(
        document.unserved.iter().filter_map(|row| endpoint_downtime(row, request.drained_by)),
    );
    let drain = &document.drain;
    let finishes = drain.outcome == DrainOutcome::Finishes && drain.certainty == Certainty::Certain;
    if !finishes && request.flags.timeout.is_some() {
        problems.list.push(Problem::SlowTermination);
    }
    problems.list.sort();
    problems.list.dedup();
    problems.unfinished = if finishes { 0 } else { 1 + blocked_pods };
    problems.pending = usize::try_from(document.after.pending_pods.most).unwrap_or(0);
    problems
}

/// Returns the workloads whose pods may be rescheduled onto the drained node.
pub(super) fn workloads_returning_to_node(
    document: &DrainPreflight,
) -> impl Iterator<Item = &ObjectRef> {
    document
        .findings
        .iter()
        .filter(|finding| finding_reports_returning_workload(finding))
        .map(|finding| &finding.object)
}

fn finding_reports_returning_workload(finding: &Finding) -> bool {
    finding.code == Code::ReplacementReturns
        && finding.affects_verdict()
        && finding.object.kind != "Node"
}

fn pod_problem(row: &EvictionRow, snapshot: &Snapshot, request: &DrainRequest) -> Option<Problem> {
    let pod = snapshot.pods.find(&row.namespace, row.original_name());
    if pod.is_some_and(models::is_made_by_gpustack) {
        return Some(Problem::Model);
    }
    if row.action == PodAction::Refuse {
        let filtered = drain::filter_pod(snapshot, pod?, &request.flags, snapshot.observed_at);
        return match filtered {
            FilterResult::Refuse(refusal) => Some(Problem::MissingFlag(refusal.override_flag())),
            _ => None,
        };
    }
    Some(Problem::NotRemoved {
        namespace: row.namespace.clone(),
        workload: pod.and_then(|pod| workloads::workload_key(snapshot, pod)),
        budgets: row.budgets.clone(),
    })
}

/// Returns whether a pod stuck in Terminating blocks its replacement by holding its name. This does
/// not apply to ReplicaSets, whose pods get unique names.
fn terminating_pod_blocks_replacement(
    row: &EvictionRow,
    snapshot: &Snapshot,
    loss: &WorkloadLoss,
) -> bool {
    let pod = snapshot.pods.find(&row.namespace, row.original_name());
    let workload = pod.and_then(|pod| workloads::workload_key(snapshot, pod));
    loss.kind != WorkloadKind::Deployment
        && loss.kind != WorkloadKind::ReplicaSet
        && workload.is_some_and(|workload| loss.matches_workload(&workload))
}

fn terminating_pod_downtime(rows: &[&EvictionRow]) -> Option<Downtime> {
    match rows {
        [] => None,
        [row] => Some(Downtime::left_terminating(row.pod.clone(), 1)),
        _ => Some(Downtime::left_terminating(pluralize(rows.len(), "pod"), rows.len())),
    }
}

/// Returns the downtime of an evicted pod that will not, or may not, be recreated.
fn lost_pod_downtime(row: &EvictionRow, snapshot: &Snapshot) -> Option<Downtime> {
    let pod = snapshot.pods.find(&row.namespace, &row.pod)?;
    if row.owner.is_some() || pod.is_finished() || models::is_made_by_gpustack(pod) {
        return None;
    }
    let recreation = operators::identify_operator(snapshot, pod).map(|info| info.recreation());
    match recreation {
        None | Some(Recreation::Never) => Some(Downtime::lost_pod(pod.key(), OutageKind::Lost)),
        Some(Recreation::Conditional | Recreation::Unknown) => {
            Some(Downtime::lost_pod(pod.key(), OutageKind::MayBeLost))
        }
        Some(_) => None,
    }
}

/// Builds the downtime entry for a model that GPUStack serves only from the drained node.
pub(super) fn gpustack_model_downtime(model: &str, until: String) -> Downtime {
    Downtime::new(
        OutageSubject::Model(model.to_owned()),
        OutageKind::ModelUnavailable,
        OutageLength::UntilReplaced,
        until,
    )
}

fn endpoint_downtime(row: &UnservedRow, by: DrainedBy) -> Option<Downtime> {
    let kind = match row.what {
        ServedKind::Service => return None,
        ServedKind::Webhook => "webhook",
        ServedKind::ApiService => "API",
        ServedKind::Conversion => "conversion webhook of",
    };
    let (length, until) = match row.until {
        OutageEnd::Already => return None,
        OutageEnd::ReplacementReady => {
            (OutageLength::UntilReplaced, "until a replacement is Ready".to_owned())
        }
        OutageEnd::Uncordon => {
            (OutageLength::UntilUncordoned, by.describe_wait_for_nodes(NODE_PLACEHOLDER))
        }
        OutageEnd::Never => (OutageLength::Permanent, "until you fix it".to_owned()),
    };
    let webhook = format!("{kind} {}", row.name);
    let (full, short, outage_kind) = match &row.pod_creation_outage {
        Some(place) => (
            format!("pod creation{place} ({webhook})"),
            format!("pod creation{place}"),
            OutageKind::RequestsFail,
        ),
        None => (webhook.clone(), webhook, OutageKind::NoEndpoint),
    };
    Some(Downtime::new(OutageSubject::Other { full, short }, outage_kind, length, until))
}

/// Returns the workloads whose outage does not count against the verdict.
pub(super) fn tolerated_outages(document: &DrainPreflight) -> BTreeSet<WorkloadKey> {
    let counting =
        Vec::from_iter(document.findings.iter().filter(|finding| finding.affects_verdict()));
    let explained = |finding: &&Finding| {
        document.losses.iter().any(|loss| extra_pod_may_resolve_finding(loss, finding))
    };
    let all_explained = counting.iter().all(explained)
        && counting.iter().all(|finding| finding.code != Code::ReplacementNotCreated);
    // A webhook or an API that is down can block evictions and replacements, under findings that
    // do not name its workload.
    let harmless = |loss: &&WorkloadLoss| {
        !counting.iter().any(|finding| extra_pod_may_resolve_finding(loss, finding))
            && (all_explained
                || loss.is_down()
                    && matches!(
                        loss.impact.importance,
                        Importance::Ordinary | Importance::Platform
                    ))
    };
    let losses = document.losses.iter().filter(harmless);
    losses
        .map(|loss| WorkloadKey {
            kind: loss.kind.clone(),
            namespace: loss.namespace.clone(),
            name: loss.name.clone(),
        })
        .collect()
}

/// Returns whether another pod of the workload could resolve the finding.
fn extra_pod_may_resolve_finding(loss: &WorkloadLoss, finding: &Finding) -> bool {
    loss.matches_finding(finding) && finding.code != Code::LocalData
        || loss.impact.services.contains(&finding.object)
}
