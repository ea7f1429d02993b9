//! Finds the workload and the cause of each finding of an event.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::workload_ref;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::PlatformOutage;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity};
use crate::document::harm::HarmClass;
use crate::document::risk::Cause;
use crate::fixes::{Blocker, FixContext, exemption, lasting};
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::autoscaling::loses_spot_nodes;
use crate::kubernetes::health;
use crate::kubernetes::node_lifecycle::lost_zone;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};

/// The event that some findings belong to.
#[derive(Clone, Copy)]
pub(crate) struct EventInfo<'a> {
    pub kind: EventKind,
    /// The nodes that are drained or fail.
    pub nodes: &'a [String],
    /// The workload that restarts, if it is only one.
    pub restarted: Option<&'a WorkloadKey>,
}

impl<'a> EventInfo<'a> {
    pub(crate) fn new(kind: EventKind, nodes: &'a [String]) -> Self {
        Self { kind, nodes, restarted: None }
    }
}

pub(crate) fn workload_key(object: &ObjectRef) -> WorkloadKey {
    WorkloadKey::new(&object.kind, object.namespace.as_deref().unwrap_or_default(), &object.name)
}

/// Returns a problem for each finding above `info`.
pub(crate) fn problems(
    snapshot: &Snapshot,
    event: EventInfo<'_>,
    findings: impl IntoIterator<Item = Finding>,
) -> Vec<Problem> {
    let findings = findings.into_iter().filter(|it| it.severity > Severity::Info);
    let mut problems = Vec::from_iter(findings.map(|it| problem(snapshot, event, it)));
    let has_deadlock = problems.iter().any(|it| it.cause == Cause::WebhookDeadlock);
    for problem in problems.iter_mut().filter(|it| has_deadlock && it.cause == Cause::WebhookDown) {
        problem.cause = Cause::WebhookDeadlock;
    }
    let culprits = deadlocked_servers(snapshot, &problems);
    let lasting = problems.iter().rev().filter(|it| explains_outage(it.cause));
    let lasting = BTreeMap::from_iter(lasting.map(|it| (it.subject.clone(), it.cause)));
    for problem in problems.iter_mut().filter(|it| own_cause(&it.finding).is_none()) {
        // The server of a deadlocked webhook is a risk even without the deadlock.
        let is_culprit = culprits.contains(&workload_key(&problem.subject));
        problem.cause = match lasting.get(&problem.subject).filter(|_| !is_culprit) {
            Some(cause) => *cause,
            None => cause_of_outage(snapshot, event, problem),
        };
    }
    for problem in &mut problems {
        let key = workload_key(&problem.subject);
        let mut nodes = lasting::pods_of(snapshot, &key).filter_map(Pod::node);
        problem.pod_node =
            nodes.find(|node| event.nodes.iter().any(|own| own == node)).map(str::to_owned);
    }
    for problem in problems.iter_mut().filter(|it| it.cause == Cause::WebhookDeadlock) {
        problem.culprits.clone_from(&culprits);
    }
    problems
}

/// Returns the problems of findings that each name the node of their event.
pub(crate) fn problems_by_node(
    snapshot: &Snapshot,
    kind: EventKind,
    findings: &[Finding],
) -> Vec<Problem> {
    let mut by_node: BTreeMap<&Option<String>, Vec<Finding>> = BTreeMap::new();
    findings.iter().for_each(|it| by_node.entry(&it.node).or_default().push(it.clone()));
    let events = by_node.into_iter();
    events
        .flat_map(|(node, own)| problems(snapshot, EventInfo::new(kind, node.as_slice()), own))
        .collect()
}

pub(crate) fn problem(snapshot: &Snapshot, event: EventInfo<'_>, mut finding: Finding) -> Problem {
    if event.nodes.len() == 1 || finding.node.is_none() {
        finding.node = event.nodes.first().cloned();
    }
    let own = event.restarted.map(workload_ref).filter(|_| finding.object.namespace.is_none());
    let is_major = matches!(finding.harm.class, HarmClass::Platform | HarmClass::Cascade)
        || finding.code == Code::BelowHaReplicas;
    let component = if is_major {
        serving::identify_component(snapshot, &workload_key(&finding.object))
    } else {
        None
    };
    Problem {
        event: event.kind,
        pod_node: None,
        platform: component
            .filter(|part| {
                matches!(part, ServingComponent::Server { .. } | ServingComponent::Gateway)
            })
            .map(|part| PlatformOutage {
                with_duration: part.describe_outage(),
                without_duration: part.describe_effect(),
            }),
        node: finding.node.clone(),
        code: finding.code,
        object: finding.object.clone(),
        message: finding.message.clone(),
        subject: subject(snapshot, &finding).or(own).unwrap_or_else(|| finding.object.clone()),
        cause: own_cause(&finding).unwrap_or(Cause::Other(finding.code)),
        blocks: finding.code == Code::RolloutStalls,
        stops_asked_drain: false,
        loses_pool: event.kind == EventKind::NodeFailure
            && (lost_zone(snapshot, event.nodes).is_some()
                || loses_spot_nodes(snapshot, event.nodes)),
        culprits: Vec::new(),
        finding: Box::new(finding),
    }
}

/// Returns the workload behind the pod, the PDB or the Service that a finding is about.
fn subject(snapshot: &Snapshot, finding: &Finding) -> Option<ObjectRef> {
    std::iter::once(&finding.object).chain(&finding.aliases).find_map(|object| {
        let (namespace, name) = (object.namespace.as_deref()?, &object.name);
        let find = |selects: &dyn Fn(&Pod) -> bool| {
            snapshot.pods.loaded_in_namespace(namespace).find(|it| selects(it))
        };
        let pod = match object.kind.as_str() {
            "Pod" => snapshot.pods.find(namespace, name),
            "PodDisruptionBudget" => {
                let selector = snapshot.budgets.find(namespace, name)?.spec.selector.as_ref()?;
                find(&|pod| selectors::matches(selector, &pod.metadata.labels))
            }
            "Service" => {
                let selector = &snapshot.services.find(namespace, name)?.spec.selector;
                find(&|pod| {
                    !selector.is_empty()
                        && selectors::contains_labels(selector, &pod.metadata.labels)
                })
            }
            "PersistentVolumeClaim" if finding.code == Code::LocalData => {
                match find(&|pod| pod.spec.claim_names().any(|claim| claim == name)) {
                    Some(pod) if pod.metadata.controller().is_some() => Some(pod),
                    _ => return Some(object.clone()),
                }
            }
            "Lease" if finding.is_present() => None,
            _ => return Some(object.clone()),
        };
        workloads::workload_key(snapshot, pod?).as_ref().map(workload_ref)
    })
}

/// Returns the cause that a finding tells by itself, or `None` for the mere report of an outage.
fn own_cause(finding: &Finding) -> Option<Cause> {
    finding.cause.or(match finding.code {
        Code::SingleReplica
        | Code::FailureOutage
        | Code::LeaderWithoutStandby
        | Code::WebhookUnserved
        | Code::ApiServiceUnserved
        | Code::ConversionWebhookUnserved
        | Code::ServiceUnserved => None,
        Code::WebhookDeadlock => Some(Cause::WebhookDeadlock),
        Code::EtcdQuorumLost | Code::LastControlPlaneNode | Code::ApiEndpointOnNode => {
            Some(Cause::ControlPlaneLost)
        }
        Code::ReplacementPending | Code::GpuCapacityShort => Some(Cause::NoRoom),
        Code::VolumePinned => Some(Cause::VolumePinned),
        Code::PdbBlocksDrain => Some(Cause::BlockingBudget),
        code => Some(Cause::Other(code)),
    })
}

/// Returns whether a cause keeps a workload down, and so explains the outages of what it serves.
fn explains_outage(cause: Cause) -> bool {
    match cause {
        Cause::BlockingBudget | Cause::Broken(_) => false,
        Cause::Other(code) => matches!(
            code,
            Code::ChangeDeletes
                | Code::FailureStaysDown
                | Code::HostPortCollision
                | Code::ReplacementNotCreated
                | Code::ReplacementNotRunning
                | Code::ReplicasLowered
                | Code::RolloutStalls
                | Code::ServiceLosesEndpoints
        ),
        _ => true,
    }
}

/// Explains an outage that ends by itself by the replicas of its workload.
fn cause_of_outage(snapshot: &Snapshot, event: EventInfo<'_>, problem: &Problem) -> Cause {
    let key = workload_key(&problem.subject);
    let replicas = workloads::desired_replicas(snapshot, &key);
    let pods = Vec::from_iter(lasting::pods_of(snapshot, &key));
    let is_single = replicas.map_or(pods.len() == 1, |it| it == 1);
    if event.kind == EventKind::Rollout {
        let stays_single = || {
            key.kind == WorkloadKind::StatefulSet
                // An owner can add replicas, but the strategy would stop those, too.
                || lasting::more_replicas(FixContext::new(snapshot, None), &key).is_err_and(|blocker| !matches!(blocker, Blocker::Operator { .. } | Blocker::AutoscalerOwned(_)))
        };
        return match workloads::pod_template(snapshot, &key) {
            None => Cause::Other(problem.code),
            _ if key.kind == WorkloadKind::DaemonSet => Cause::Other(problem.code),
            _ if is_single && stays_single() => Cause::OneReplica,
            _ => Cause::RolloutStrategy,
        };
    }
    let ready: Vec<&str> = pods
        .iter()
        .filter(|pod| health::is_serving(snapshot, pod))
        .filter_map(|pod| pod.node())
        .collect();
    let is_stopped = |node: &&str| event.nodes.iter().any(|it| it == node);
    match BTreeSet::from_iter(&ready).len() {
        _ if is_single => Cause::OneReplica,
        1 if ready.len() > 1 => Cause::SharedNode,
        2.. if ready.iter().all(is_stopped) => Cause::SharedDomain,
        _ => Cause::Other(problem.code),
    }
}

/// Returns the workloads whose webhooks reject their own or each other's pods.
fn deadlocked_servers(snapshot: &Snapshot, problems: &[Problem]) -> Vec<WorkloadKey> {
    let stuck = problems.iter().filter(|it| it.cause == Cause::WebhookDeadlock);
    let stuck = Vec::from_iter(BTreeSet::from_iter(stuck.map(|it| workload_key(&it.subject))));
    let gating = |servers: &[WorkloadKey]| {
        let gates = |server: &&WorkloadKey| {
            servers.iter().any(|it| !exemption::webhooks_gating(snapshot, server, it).is_empty())
        };
        Vec::from_iter(servers.iter().filter(gates).cloned())
    };
    gating(&gating(&stuck))
}

/// Gives the outage of a workload that lacks Ready replicas that cause, unless it has another one.
/// A replacement that finds no node is no other cause while a replica starts on a surviving node.
pub(crate) fn blame_unready_replicas(
    snapshot: &Snapshot,
    outages: &mut [Problem],
    standing: &[Problem],
) {
    let unready_cause = Cause::Other(Code::ReplicasNotReady);
    let unready = standing.iter().filter(|problem| problem.cause == unready_cause);
    let unready: BTreeSet<&ObjectRef> = unready.map(|problem| &problem.subject).collect();
    for outage in outages.iter_mut().filter(|outage| unready.contains(&outage.subject)) {
        let lacks_node = matches!(outage.cause, Cause::SpreadCountsFailedNode | Cause::NoRoom);
        if outage.cause == Cause::Other(outage.code)
            || lacks_node && starts_elsewhere(snapshot, outage)
        {
            outage.cause = unready_cause;
        }
    }
}

fn starts_elsewhere(snapshot: &Snapshot, outage: &Problem) -> bool {
    let ObjectRef { kind, namespace, name } = &outage.subject;
    let key = WorkloadKey::new(kind.as_str(), namespace.as_deref().unwrap_or_default(), name);
    let mut pods = workloads::pods_of(snapshot, &key).into_iter();
    pods.any(|pod| {
        pod.node().is_some() && pod.node() != outage.node.as_deref() && !health::has_worked(pod)
    })
}
