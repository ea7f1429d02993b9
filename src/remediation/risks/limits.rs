//! Decides which problems are limits, and words their risks.
//!
//! The decision needs no search for cures, so every output format has the same verdict. Each rule
//! lists the problems that it knows to be harmless, and any other problem keeps counting.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::acceptance;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{ObjectRef, Severity};
use crate::document::findings::Findings;
use crate::document::harm::HarmClass;
use crate::document::kubectl::CommandBuilder;
use crate::document::limit::Limit;
use crate::document::phrasing::{describe_nodes, pluralize, singular_or_plural};
use crate::document::risk::{Cause, Risk};
use crate::document::statement::Statement;
use crate::fixes::owner::{self, Owner};
use crate::fixes::{FixContext, lasting};
use crate::gpustack::serving;
use crate::kubernetes::workloads::desired_replicas;
use crate::remediation::lasting::events::{Outcomes, is_lasting};
use crate::simulation::health::{Health, WorkloadPods};

use super::causes::workload_key;
use super::steps::{self, Recovery};
use super::text::{MANY_EVENTS, describe_occasion};
use super::{Hazard, Part, build, sort_problems};

/// The codes that only say that a workload has no Ready pod.
const OUTAGE_CODES: [Code; 3] = [Code::SingleReplica, Code::FailureOutage, Code::ServiceUnserved];

/// Marks the problems that are limits.
pub(crate) fn mark(snapshot: &Snapshot, outcomes: &mut Outcomes) {
    let mut servers = servers_that_can_move(snapshot, outcomes);
    servers.retain(|server| has_read_what_moves(snapshot, server));
    for problems in outcomes.values_mut() {
        let is_confined = problems.iter().all(|problem| problem.subject == problems[0].subject);
        for problem in problems {
            let limit = match problem.cause {
                _ if servers.contains(&problem.subject) && is_outage_of_server(problem) => {
                    Limit::SingleServer
                }
                Cause::WorkerRollout if problem.finding.cause == Some(Cause::WorkerRollout) => {
                    Limit::WorkerRollout
                }
                _ if is_confined && restarts_only_pod(snapshot, problem) => Limit::OnlyDaemonPod,
                _ if is_outage_of_platform(snapshot, problem) => Limit::PlatformWorkload,
                _ => continue,
            };
            let workload = WorkloadPods::against_spec(snapshot, &workload_key(&problem.subject));
            if !matches!(workload.health(), Health::Stuck(_)) {
                acceptance::make_limit(&mut problem.finding, limit);
            }
        }
    }
}

/// Marks the one replica of each workload whose outage with its node is a limit.
pub(crate) fn mark_replicas(findings: &mut Findings, outages: &[Problem]) {
    findings.mark_limits(|finding| {
        if finding.code != Code::BelowHaReplicas || finding.severity == Severity::Info {
            return None;
        }
        outages.iter().find(|outage| outage.subject == finding.object)?.finding.limit
    });
}

/// Returns the single servers of GPUStack to which the events do nothing but stop them for a while.
fn servers_that_can_move(snapshot: &Snapshot, outcomes: &Outcomes) -> BTreeSet<ObjectRef> {
    let (mut servers, mut tied) = (BTreeSet::new(), BTreeSet::new());
    for problem in
        outcomes.values().flatten().filter(|problem| problem.subject.kind == "StatefulSet")
    {
        let key = workload_key(&problem.subject);
        if !serving::is_server_workload(snapshot, &key)
            || desired_replicas(snapshot, &key) != Some(1)
        {
            continue;
        }
        if is_outage_of_server(problem) {
            servers.insert(&problem.subject);
        } else if matches!(problem.cause, Cause::NoRoom | Cause::VolumePinned)
            || problem.code == Code::LocalData
        {
            tied.insert(&problem.subject);
        }
    }
    servers.difference(&tied).map(|server| (*server).clone()).collect()
}

/// The wait for the out-of-service taint is the only lasting outage that can be a limit.
pub(super) fn is_outage_of_server(problem: &Problem) -> bool {
    match problem.cause {
        Cause::NeedsFencing => problem.finding.waits_only_for_taint,
        Cause::OneReplica => OUTAGE_CODES.contains(&problem.code) && !is_lasting(&problem.finding),
        _ => false,
    }
}

/// Returns whether the objects show where the server and its data can go. An unsafe event hides its
/// gaps, because nothing could be worse.
fn has_read_what_moves(snapshot: &Snapshot, server: &ObjectRef) -> bool {
    let key = workload_key(server);
    let has_volumes = |pod: &Pod| {
        pod.spec.claim_names().all(|name| snapshot.bound_volume(&key.namespace, name).is_some())
    };
    snapshot.nodes.all().is_ok()
        && snapshot.pods.all().is_ok()
        && lasting::pods_of(snapshot, &key).all(has_volumes)
}

fn restarts_only_pod(snapshot: &Snapshot, problem: &Problem) -> bool {
    let key = workload_key(&problem.subject);
    problem.event == EventKind::Rollout
        && key.kind == WorkloadKind::DaemonSet
        && OUTAGE_CODES.contains(&problem.code)
        && !is_lasting(&problem.finding)
        && owner::is_in_gpustacks_charts(snapshot, &key)
        && lasting::pods_of(snapshot, &key).count() == 1
}

/// A workload that others depend on has a higher class of harm.
fn is_outage_of_platform(snapshot: &Snapshot, problem: &Problem) -> bool {
    let context = FixContext::new(snapshot, None);
    if !OUTAGE_CODES.contains(&problem.code)
        || problem.finding.harm.class != HarmClass::Outage
        || !matches!(
            Owner::of_workload(context, &workload_key(&problem.subject)),
            Owner::Platform(_)
        )
    {
        return false;
    }
    let hazard = Hazard {
        cause: problem.cause,
        subject: problem.subject.clone(),
        problems: vec![problem.clone()],
    };
    steps::candidates(context, &hazard).is_empty()
        && steps::is_inevitable(context, &hazard, &CommandBuilder::default())
}

/// Returns one risk for each kind of limit among some problems.
pub(crate) fn risks<'p>(
    context: FixContext<'_>,
    problems: impl IntoIterator<Item = &'p Problem>,
    kubectl: &CommandBuilder,
) -> Vec<Risk> {
    let mut kinds: BTreeMap<Limit, BTreeMap<&ObjectRef, Vec<Problem>>> = BTreeMap::new();
    for problem in problems {
        if let Some(limit) = problem.finding.limit {
            let own = kinds.entry(limit).or_default().entry(&problem.subject).or_default();
            own.push(problem.clone());
        }
    }

    let mut risks = Vec::new();
    for (limit, workloads) in kinds {
        let mut hazards = Vec::new();
        for (subject, mut problems) in workloads {
            sort_problems(&mut problems);
            // Only the problem of an event has the occasion and the duration.
            problems.sort_by_key(Problem::is_standing);
            hazards.push(Hazard { cause: problems[0].cause, subject: subject.clone(), problems });
        }
        hazards.sort_by_key(|hazard| std::cmp::Reverse(hazard.lead().rank()));

        let hazards: Vec<&Hazard> = hazards.iter().collect();
        let effect = describe(limit, context.snapshot, &hazards);
        let cure = steps::lasting(context, &hazards, Recovery::InNodeFailure, kubectl);
        if let Some(risk) = build(Part::new(hazards, cure), MANY_EVENTS) {
            risks.push(Risk { text: Statement { effect, ..risk.text }, ..risk });
        }
    }
    risks
}

/// Describes a limit with its event and its duration. `hazards` is not empty.
fn describe(limit: Limit, snapshot: &Snapshot, hazards: &[&Hazard]) -> String {
    let lead = hazards[0].lead();
    let (occasion, message) = (describe_occasion(lead, MANY_EVENTS), &lead.message);
    match (limit, &lead.node) {
        (Limit::SingleServer, Some(node)) if lead.cause == Cause::NeedsFencing => {
            format!("{occasion}{message}. `node-failure {node}` has the steps")
        }
        (Limit::WorkerRollout, _) => format!("in an upgrade, {message}"),
        (Limit::OnlyDaemonPod, _) => describe_restarts(snapshot, hazards),
        _ if let others @ 1.. = hazards.len() - 1 => format!(
            "{occasion}{message}. {} {} such an outage, too",
            pluralize(others, "other workload"),
            singular_or_plural(others, "has", "have")
        ),
        _ => format!("{occasion}{message}"),
    }
}

fn describe_restarts(snapshot: &Snapshot, hazards: &[&Hazard]) -> String {
    let mut nodes = BTreeSet::new();
    for hazard in hazards {
        let key = hazard.key();
        nodes.extend(lasting::pods_of(snapshot, &key).filter_map(Pod::node).map(str::to_owned));
    }
    let nodes: Vec<String> = nodes.into_iter().collect();

    let who = match hazards {
        [only] => format!("{} restarts its", only.subject.name),
        several => format!("{} DaemonSets restart their", several.len()),
    };
    let downtimes: Option<Vec<_>> =
        hazards.iter().map(|hazard| hazard.lead().finding.harm.downtime).collect();
    let time = match downtimes.into_iter().flatten().max_by_key(|time| time.most) {
        Some(time) => format!("for {}", time.format_long()),
        None => "until the new one has started".to_owned(),
    };
    format!("in an upgrade, {who} only pod, on {}, {time}", describe_nodes(&nodes))
}
