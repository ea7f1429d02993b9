//! Extracts the problems that a plan should fix from a drain's result.

use std::collections::BTreeSet;

use crate::catalog::operators::{self, Recreation};
use crate::checks::drain::preflight::Request;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, Fate, Length};
use crate::document::drained_by::{DrainedBy, THE_NODE};
use crate::document::finding::{Certainty, Finding, ObjectRef};
use crate::document::models::ModelFate;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{
    Action, DrainPreflight, EvictionRow, ServedKind, UnservedRow, Until, WorkloadLoss,
};
use crate::document::words::counted;
use crate::gpustack::models;
use crate::kubernetes::drain::{self, Filtered};
use crate::kubernetes::workloads::{self, WorkloadKey};

/// A problem that a change may fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Problem {
    /// kubectl refuses to drain without this flag.
    Refused(&'static str),
    /// A pod is not removed from the node.
    Stays {
        namespace: String,
        workload: Option<WorkloadKey>,
        /// Names of the PDBs that select the pod.
        budgets: Vec<String>,
    },
    /// Pods may take longer to terminate than `--timeout` allows.
    Slow,
    /// The drain evicts a GPUStack model pod, or is blocked by one.
    Model,
    /// A workload has no Ready pod for the given duration.
    Down(WorkloadKey, Length),
    /// A StatefulSet loses its majority.
    Quorum(WorkloadKey),
    /// Pods of a Deployment may be rescheduled onto the drained node.
    Returns(WorkloadKey),
}

/// A workload that goes down, and the duration of its outage.
pub type Outage = (WorkloadKey, Length);

/// All problems of one drain, with the totals that the search scores.
#[derive(Debug, Default)]
pub struct Problems {
    /// The problems that changes may fix.
    pub list: Vec<Problem>,
    /// What goes down, and for how long.
    pub downtime: Vec<Downtime>,
    /// 0 if the drain is certain to finish, otherwise 1 plus the number of pods that remain.
    pub open: usize,
    /// Number of pods that may stay Pending until the uncordon.
    pub pending: usize,
    /// Workloads whose pods may be rescheduled onto the drained node.
    pub returning: Vec<String>,
}

impl Problems {
    /// Returns the number of outages, the sum of their `Length` ranks, and the number of workloads
    /// whose pods may return to the node and stop when it shuts down.
    pub fn down(&self) -> (usize, usize, usize) {
        let length = self.downtime.iter().map(|down| down.length as usize).sum();
        (self.downtime.len(), length, self.returning.len())
    }

    /// Returns whether the drain finishes with no downtime during or after it.
    pub fn none(&self) -> bool {
        self.open == 0 && self.down() == (0, 0, 0)
    }

    /// Returns the workloads that go down.
    pub fn outages(&self) -> impl Iterator<Item = Outage> {
        self.list.iter().filter_map(|problem| match problem {
            Problem::Down(workload, length) => Some((workload.clone(), *length)),
            _ => None,
        })
    }

    /// Merges in the problems from the first part of a two-part drain.
    pub fn add(&mut self, first: Self) {
        for down in first.downtime {
            if !self.downtime.contains(&down) {
                self.downtime.push(down);
            }
        }
        self.list.extend(first.list);
        self.list.sort();
        self.list.dedup();
        self.open += first.open;
        self.pending = self.pending.max(first.pending);
        self.returning.extend(first.returning);
        self.returning.sort();
        self.returning.dedup();
    }
}

/// Collects the problems from the result of a drain of `snapshot`.
pub fn of(document: &DrainPreflight, snapshot: &Snapshot, request: &Request) -> Problems {
    let mut problems = Problems::default();
    let mut stay = 0;
    let mut left = Vec::new();
    for row in &document.evictions {
        match row.action {
            Action::Keep => {}
            Action::Stuck if row.left_terminating => match lost(row, snapshot) {
                Some(lost) => problems.downtime.push(lost),
                None => left.push(row),
            },
            Action::Refuse | Action::Stuck | Action::Fail => {
                stay += 1;
                problems.list.extend(of_pod(row, snapshot, request));
            }
            Action::Evict | Action::Delete => problems.downtime.extend(lost(row, snapshot)),
        }
    }
    let ended = document.models.iter().filter(|model| model.fate != ModelFate::Stays);
    for model in ended {
        problems.list.push(Problem::Model);
        if model.alone() {
            problems.downtime.push(of_model(&model.model, "until it is loaded again".to_owned()));
        }
    }
    for loss in &document.losses {
        if loss.lowest == 0 || loss.after.least == 0 {
            let mut down = Downtime::by(request.by, loss);
            if let Some(row) = left.iter().find(|row| takes_the_name(row, snapshot, loss)) {
                down.until = format!("while {} stays Terminating", row.pod);
                left.retain(|row| !takes_the_name(row, snapshot, loss));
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
    problems.downtime.extend(left_terminating(&left));
    let quorums = document.losses.iter().filter_map(|it| super::quorum::downtime(request.by, it));
    problems.downtime.extend(quorums);
    for finding in document.findings.iter().filter(|it| it.code == Code::QuorumLost && it.counts())
    {
        let ObjectRef { kind, namespace, name } = finding.object.clone();
        let namespace = namespace.unwrap_or_default();
        problems.list.push(Problem::Quorum(WorkloadKey { kind, namespace, name }));
    }
    problems.downtime.extend(document.preempted.iter().cloned());
    let deployments = returning(document).filter(|object| object.kind == "Deployment");
    for ObjectRef { kind, namespace, name } in deployments.cloned() {
        problems.returning.push(name.clone());
        let namespace = namespace.unwrap_or_default();
        problems.list.push(Problem::Returns(WorkloadKey { kind, namespace, name }));
    }
    problems
        .downtime
        .extend(document.unserved.iter().filter_map(|row| no_endpoint(row, request.by)));
    let drain = &document.drain;
    let finishes = drain.outcome == DrainOutcome::Finishes && drain.certainty == Certainty::Certain;
    if !finishes && request.flags.timeout.is_some() {
        problems.list.push(Problem::Slow);
    }
    problems.list.sort();
    problems.list.dedup();
    problems.open = if finishes { 0 } else { 1 + stay };
    problems.pending = usize::try_from(document.after.pending_pods.most).unwrap_or(0);
    problems
}

/// Returns the workloads whose pods may be rescheduled onto the drained node.
pub fn returning(document: &DrainPreflight) -> impl Iterator<Item = &ObjectRef> {
    let returns = |finding: &&Finding| {
        finding.code == Code::ReplacementReturns
            && finding.counts()
            && finding.object.kind != "Node"
    };
    document.findings.iter().filter(returns).map(|finding| &finding.object)
}

fn of_pod(row: &EvictionRow, snapshot: &Snapshot, request: &Request) -> Option<Problem> {
    let pod = snapshot.pods.find(&row.namespace, row.first_name());
    if pod.is_some_and(models::is_made_by_gpustack) {
        return Some(Problem::Model);
    }
    if row.action == Action::Refuse {
        let filtered = drain::filter(snapshot, pod?, &request.flags, snapshot.observed_at);
        return match filtered {
            Filtered::Refuse(refusal) => Some(Problem::Refused(refusal.flag())),
            _ => None,
        };
    }
    Some(Problem::Stays {
        namespace: row.namespace.clone(),
        workload: pod.and_then(|pod| workloads::key(snapshot, pod)),
        budgets: row.budgets.clone(),
    })
}

/// Returns whether a pod stuck in Terminating blocks its replacement by holding its name. This does
/// not apply to ReplicaSets, whose pods get unique names.
fn takes_the_name(row: &EvictionRow, snapshot: &Snapshot, loss: &WorkloadLoss) -> bool {
    let pod = snapshot.pods.find(&row.namespace, row.first_name());
    let workload = pod.and_then(|pod| workloads::key(snapshot, pod));
    loss.kind != "Deployment"
        && loss.kind != "ReplicaSet"
        && workload.is_some_and(|workload| loss.of(&workload))
}

fn left_terminating(left: &[&EvictionRow]) -> Option<Downtime> {
    match left {
        [] => None,
        [row] => Some(Downtime::left_terminating(row.pod.clone(), 1)),
        _ => Some(Downtime::left_terminating(counted(left.len(), "pod"), left.len())),
    }
}

/// Returns the downtime of an evicted pod that will not, or may not, be recreated.
fn lost(row: &EvictionRow, snapshot: &Snapshot) -> Option<Downtime> {
    let pod = snapshot.pods.find(&row.namespace, &row.pod)?;
    if row.owner.is_some() || pod.finished() || models::is_made_by_gpustack(pod) {
        return None;
    }
    let recreation = operators::of_pod(snapshot, pod).map(|info| info.recreation());
    match recreation {
        None | Some(Recreation::Never) => Some(Downtime::of_pod(pod.key(), Fate::Lost)),
        Some(Recreation::Perhaps | Recreation::Unknown) => {
            Some(Downtime::of_pod(pod.key(), Fate::MayBeLost))
        }
        Some(_) => None,
    }
}

/// Builds the downtime entry for a model that GPUStack serves only from the drained node.
pub fn of_model(model: &str, until: String) -> Downtime {
    let name = format!("model {model}");
    Downtime::new(name.clone(), name, Fate::NoAnswer, Length::UntilReplaced, until)
}

fn no_endpoint(row: &UnservedRow, by: DrainedBy) -> Option<Downtime> {
    let kind = match row.what {
        ServedKind::Service => return None,
        ServedKind::Webhook => "webhook",
        ServedKind::ApiService => "API",
        ServedKind::Conversion => "conversion webhook of",
    };
    let (length, until) = match row.until {
        Until::Already => return None,
        Until::ReplacementReady => {
            (Length::UntilReplaced, "until a replacement is Ready".to_owned())
        }
        Until::Uncordon => (Length::UntilUncordoned, by.until_back(THE_NODE)),
        Until::Never => (Length::ForGood, "until you fix it".to_owned()),
    };
    let webhook = format!("{kind} {}", row.name);
    let (what, name, fate) = match &row.no_new_pods {
        Some(place) => (
            format!("pod creation{place} ({webhook})"),
            format!("pod creation{place}"),
            Fate::Fails,
        ),
        None => (webhook.clone(), webhook, Fate::NoEndpoint),
    };
    Some(Downtime::new(what, name, fate, length, until))
}

/// Returns the workloads whose outage does not count against the verdict.
pub fn tolerated_outages(document: &DrainPreflight) -> BTreeSet<WorkloadKey> {
    let counting = Vec::from_iter(document.findings.iter().filter(|finding| finding.counts()));
    let explained = |finding: &&Finding| document.losses.iter().any(|loss| causes(loss, finding));
    let all_explained = counting.iter().all(explained)
        && counting.iter().all(|finding| finding.code != Code::ReplacementNotCreated);
    // A webhook or an API that is down can block evictions and replacements, under findings that
    // do not name its workload.
    let harmless = |loss: &&WorkloadLoss| {
        !counting.iter().any(|finding| causes(loss, finding))
            && (all_explained || loss.is_down() && !loss.impact.is_dependency)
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
fn causes(loss: &WorkloadLoss, finding: &Finding) -> bool {
    loss.is(finding) && finding.code != Code::LocalData
        || loss.impact.services.contains(&finding.object)
}
