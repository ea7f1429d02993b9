//! Checks how replicas are spread over nodes and zones: `replicas-share-node`,
//! `replicas-share-zone`, `too-few-nodes`, `spread-without-selector`, `spread-not-enforced`,
//! `spread-skewed`.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::{join_names, saturating_i64};
use crate::cluster::objects::{Pod, TopologySpreadConstraint, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Advice, Finding, Remedy, Severity};
use crate::document::fix::script_of;
use crate::document::phrasing::pluralize;
use crate::document::risk::Cause;
use crate::fixes;
use crate::fixes::recommended::Recommended;
use crate::fixes::{Fix, repair};
use crate::gpustack::components::LossImpact;
use crate::gpustack::values::{Field, Recommendation};
use crate::kubernetes::scheduling::{
    self, Decision, IncomingPod, NodeConstraints, Rejection, SpreadCounts, Undecided,
};
use crate::kubernetes::selectors;
use crate::kubernetes::versions::EMPTY_SPREAD_COUNTS;
use crate::text::name_zone;

use super::facts::{ClusterFacts, WorkloadFacts, zone};
use super::replicas::uncordon_fix;
use super::{at_risk_finding, new_remedy, workload_finding};

const HOSTNAME: &str = "kubernetes.io/hostname";

const ADD_SELECTOR: &str = "give its spread constraint a labelSelector that matches its own pods";

/// Groups the workload's non-terminating pods by node.
fn pods_by_node<'a>(workload: &WorkloadFacts<'a>) -> BTreeMap<&'a str, Vec<&'a Pod>> {
    let mut nodes: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
    for pod in workload.pods.iter().filter(|pod| !pod.metadata.is_terminating()) {
        if let Some(node) = pod.node() {
            nodes.entry(node).or_default().push(pod);
        }
    }
    nodes
}

/// Returns whether the pods are interchangeable replicas. Pods of a custom resource may each have a
/// different role, such as a leader and its workers.
fn are_interchangeable(workload: &WorkloadFacts<'_>) -> bool {
    workload.template.is_some()
        || matches!(
            workload.key.kind,
            WorkloadKind::ReplicaSet | WorkloadKind::ReplicationController
        )
}

/// Reports replicas that share a node when they could be spread more widely.
pub(crate) fn check_shared_node(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let nodes = pods_by_node(workload);
        let replicas: usize = nodes.values().map(Vec::len).sum();
        if replicas < 2 || nodes.len() == replicas || !are_interchangeable(workload) {
            continue;
        }
        let suitable = facts.suitable_nodes(workload).map_or(usize::MAX, |nodes| nodes.len());
        let usable = if suitable == usize::MAX { count_named_nodes(facts) } else { suitable };
        if nodes.len() >= replicas.min(usable.max(2)) {
            continue;
        }
        let severity = if suitable < 2 { Severity::Info } else { Severity::AtRisk };
        let crowded = nodes.iter().max_by_key(|(_, pods)| pods.len());
        let Some((node, pods)) = crowded.filter(|(_, pods)| pods.len() > 1) else {
            continue;
        };
        let has_unscheduled = workload.pods.iter().any(|pod| pod.node().is_none());
        let noun = if has_unscheduled { "scheduled replicas" } else { "replicas" };
        let name = &workload.key.name;
        let mut finding = workload_finding(
            workload,
            Code::ReplicasShareNode,
            severity,
            if pods.len() == replicas {
                format!("all {replicas} {noun} of {name} are on {node}")
            } else {
                format!("{} of the {replicas} {noun} of {name} are on {node}", pods.len())
            },
        )
        .on_node((*node).to_owned())
        .with_evidence(
            nodes
                .iter()
                .map(|(node, pods)| format!("{node} runs {}", pluralize(pods.len(), "replica")))
                .collect(),
        );
        if suitable != usize::MAX {
            finding
                .evidence
                .push(format!("{suitable} nodes could hold them, where they have room"));
        }
        finding.consequence = if pods.len() == replicas {
            format!("all of them fail with {node}")
        } else {
            format!("{} of them fail with {node}", pods.len())
        };
        if severity == Severity::Info {
            findings.push(
                finding.with_remedy(Remedy::new("give the cluster another node that takes them")),
            );
            continue;
        }
        let moved = delete_one_pod(facts, workload, pods);
        let last_resort = match uncordon_fix(facts, workload) {
            // An uncordon alone moves no running pod.
            Some(uncordon) => {
                let deletion = moved.iter().flat_map(|fix| fix.actions.clone());
                let command =
                    script_of(facts.kubectl, uncordon.actions.into_iter().chain(deletion));
                new_remedy(format!("{}, then delete one", uncordon.text), command, None)
            }
            None => manual_move_remedy(facts, workload, node),
        };
        let fix = fixes::spread::over_nodes(facts.fixes(), &workload.key).ok().or(moved);
        finding.cause = Some(Cause::SharedNode);
        findings.push(finding.with_remedy(Advice::fix_or(fix, last_resort)));
    }
    findings
}

/// Counts the nodes that the pods name, for a capture without Nodes.
fn count_named_nodes(facts: &ClusterFacts<'_>) -> usize {
    facts.snapshot.pods.loaded().iter().filter_map(Pod::node).collect::<BTreeSet<_>>().len()
}

/// Builds the fallback advice for when no command moves a replica off `node`.
fn manual_move_remedy(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    node: &str,
) -> Remedy {
    let loosen = "free room on another node, or loosen the pods' scheduling rules";
    let Some((labels, spec)) = workload.template else { return Remedy::new(loosen) };
    let (placement, namespace) = (facts.placement(), &workload.key.namespace);
    let mut others = scheduling::decide_all(placement, &IncomingPod { namespace, labels, spec });
    others.retain(|_, nodes| nodes.iter().any(|other| placement.node(other).name() != node));
    if others.contains_key(&Decision::Fits) {
        if is_spread_enforced(facts.snapshot, workload) {
            return Remedy::new(format!("move one of them off {node}"));
        }
        if spec.topology_spread_constraints.iter().any(|own| selects_no_pod(facts.snapshot, own)) {
            return Remedy::new(ADD_SELECTOR);
        }
        let is_preferred = fixes::spread::has_node_without_room(facts.fixes(), &workload.key);
        let mode = if is_preferred { "ScheduleAnyway" } else { "DoNotSchedule" };
        return Remedy::new(format!("spread them over {HOSTNAME} with maxSkew 1 and {mode}"));
    }
    if others.keys().any(|decision| matches!(decision, Decision::Unknown(_))) {
        return Remedy::new(format!(
            "check that another node can run them, and then spread them over {HOSTNAME}"
        ));
    }
    Remedy::new(match others.iter().max_by_key(|(_, nodes)| nodes.len()) {
        Some((Decision::Refused(refusal), _)) => {
            format!("{loosen}. The scheduler says: {}", refusal.message)
        }
        _ => loosen.to_owned(),
    })
}

/// Suggests deleting one of `pods` so that it is rescheduled. Prefers a pod that is not Ready, then
/// one that is not a leader.
fn delete_one_pod(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    pods: &[&Pod],
) -> Option<Fix> {
    let chosen = pods.iter().min_by_key(|pod| (facts.is_ready(pod), is_leader(workload, pod)));
    fixes::spread::reschedule(facts.fixes(), &workload.key, chosen?).ok()
}

fn is_leader(workload: &WorkloadFacts<'_>, pod: &Pod) -> bool {
    let mut holders =
        workload.elections.iter().filter_map(|election| election.holder.as_ref()?.pod());
    holders.any(|holder| holder.key() == pod.key())
}

/// Reports replicas that are all in one zone although nodes in another zone could run them.
pub(crate) fn check_shared_zone(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let zones: BTreeSet<&str> = facts.snapshot.nodes.loaded().iter().filter_map(zone).collect();
    if zones.len() < 2 {
        return Vec::new();
    }
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let placed: Vec<&&Pod> = workload.pods.iter().filter(|pod| facts.is_ready(pod)).collect();
        let used: BTreeSet<Option<&str>> =
            placed.iter().map(|pod| facts.node_of(pod).and_then(zone)).collect();
        let several = used.len() == 1 && placed.len() > 1 && are_interchangeable(workload);
        let Some(Some(only)) = used.first().filter(|_| several) else {
            continue;
        };
        let suitable = facts.suitable_nodes(workload).unwrap_or_default();
        let possible: BTreeSet<&str> = suitable.iter().filter_map(|node| zone(node)).collect();
        if possible.len() < 2 {
            continue;
        }
        let finding = workload_finding(
            workload,
            Code::ReplicasShareZone,
            Severity::Info,
            format!(
                "all {} Ready replicas of {} are in {}",
                placed.len(),
                workload.key.name,
                name_zone(only)
            ),
        )
        .with_evidence(vec![format!(
            "zones with nodes that could hold them: {}",
            join_names(&possible.iter().map(|zone| (*zone).to_owned()).collect::<Vec<_>>())
        )])
        .with_consequence(format!("all of them fail with zone {only}"))
        .with_remedy(new_remedy(
            "spread them over topology.kubernetes.io/zone, as a preference (ScheduleAnyway), \
                next to the host names",
            None,
            None,
        ));
        findings.push(finding);
    }
    findings
}

/// Reports components that have more replicas than suitable nodes.
pub(crate) fn check_too_few_nodes(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in facts.workloads.iter().filter(|workload| workload.id.is_some()) {
        let (Ok(suitable), Some(desired), Some((_, spec))) =
            (facts.suitable_nodes(workload), workload.desired, workload.template)
        else {
            continue;
        };
        if desired < 2 || saturating_i64(suitable.len()) >= desired {
            continue;
        }
        let mut finding = workload_finding(
            workload,
            Code::TooFewNodes,
            Severity::Info,
            format!(
                "{} can run a replica, and {desired} are desired",
                crate::document::phrasing::pluralize(suitable.len(), "node")
            ),
        );
        let constraints = NodeConstraints::from_spec(spec);
        let mut refused: BTreeMap<String, usize> = BTreeMap::new();
        let small = scheduling::small_for_good(facts.snapshot, spec);
        for node in facts.snapshot.nodes.loaded() {
            match scheduling::could_ever_run(facts.snapshot, node, &constraints) {
                Decision::Fits if small.contains(node.metadata.name.as_str()) => {
                    *refused.entry("too small for its requests".to_owned()).or_default() += 1;
                }
                Decision::Fits => {}
                Decision::Refused(Rejection { message: why, .. })
                | Decision::Unknown(Undecided { why, .. }) => *refused.entry(why).or_default() += 1,
            }
        }
        finding.evidence = refused
            .into_iter()
            .map(|(why, nodes)| {
                format!("{nodes} of {}: {why}", facts.snapshot.nodes.loaded().len())
            })
            .collect();
        finding.consequence = if is_spread_enforced(facts.snapshot, workload) {
            "the surplus stays Pending".to_owned()
        } else {
            "some of them share a node".to_owned()
        };
        finding.remedy = new_remedy("add nodes that can run it, or run fewer replicas", None, None);
        findings.push(finding);
    }
    findings
}

/// Returns whether a spread constraint's selector matches no pod.
fn selects_no_pod(snapshot: &Snapshot, constraint: &TopologySpreadConstraint) -> bool {
    constraint.label_selector.as_ref().is_none_or(|selector| {
        selectors::is_empty(selector)
            && constraint.match_label_keys.is_empty()
            && !EMPTY_SPREAD_COUNTS.is_enabled(snapshot)
    })
}

/// Returns whether a hard spread constraint or required anti-affinity keeps the replicas on
/// different nodes.
pub(super) fn is_spread_enforced(snapshot: &Snapshot, workload: &WorkloadFacts<'_>) -> bool {
    let Some((_, spec)) = workload.template else { return false };
    let spread = spec.topology_spread_constraints.iter().any(|constraint| {
        constraint.topology_key == HOSTNAME
            && constraint.when_unsatisfiable == "DoNotSchedule"
            && !selects_no_pod(snapshot, constraint)
    });
    spread || allows_one_replica_per_node(workload)
}

/// Returns whether the replicas have preferred anti-affinity and the chart offers nothing stronger.
fn uses_strongest_chart_anti_affinity(workload: &WorkloadFacts<'_>) -> bool {
    let chart_can = workload.id.is_none_or(|id| id.info().spread_key.is_some());
    let Some((labels, spec)) = workload.template.filter(|_| !chart_can) else { return false };
    let terms =
        &spec.affinity.pod_anti_affinity.preferred_during_scheduling_ignored_during_execution;
    terms.iter().map(|weighted| &weighted.pod_affinity_term).any(|term| {
        let selector = term.label_selector.as_ref();
        term.topology_key == HOSTNAME
            && selector.is_some_and(|selector| selectors::matches(selector, labels))
    })
}

/// Returns whether required anti-affinity limits each node to one replica, including during a
/// rollout.
pub(super) fn allows_one_replica_per_node(workload: &WorkloadFacts<'_>) -> bool {
    let Some((labels, spec)) = workload.template else { return false };
    let terms =
        &spec.affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution;
    terms.iter().any(|term| {
        let selector = term.label_selector.as_ref();
        term.topology_key == HOSTNAME
            && selector.is_some_and(|selector| selectors::matches(selector, labels))
    })
}

/// Reports spread constraints that have no effect because their selector is missing or empty.
pub(crate) fn check_missing_selector(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let constraints =
            workload.template.map(|(_, spec)| spec.topology_spread_constraints.as_slice());
        let ineffective: Vec<String> = constraints
            .unwrap_or_default()
            .iter()
            .filter(|constraint| selects_no_pod(facts.snapshot, constraint))
            .map(|constraint| {
                let selector = if constraint.label_selector.is_none() { "no" } else { "an empty" };
                format!(
                    "{} ({}): {selector} labelSelector",
                    constraint.topology_key, constraint.when_unsatisfiable
                )
            })
            .collect();
        if ineffective.is_empty() {
            continue;
        }
        let mut finding = at_risk_finding(
            workload,
            Code::SpreadWithoutSelector,
            format!(
                "{} has a spread constraint that counts no pod, so it spreads nothing",
                workload.key.name
            ),
        )
        .with_evidence(ineffective)
        .with_consequence("replicas may share a node, whatever the constraint says");
        let edit = repair::edit(&[&workload.kubectl_ref(), "-n", &workload.key.namespace]);
        finding.remedy = new_remedy(ADD_SELECTOR, Some(facts.kubectl.script(edit)), None);
        let recommended = Recommended::find(facts.fixes(), &workload.key);
        finding.fix = recommended.and_then(|own| own.fix(Field::Spread).ok()).map(Box::new);
        findings.push(finding);
    }
    findings
}

/// Reports components whose replicas are not required to run on different nodes.
pub(crate) fn check_spread_not_enforced(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let matters = workload.id.is_some_and(|id| id.info().loss != LossImpact::Housekeeping);
        if !matters || workload.desired.is_none_or(|desired| desired < 2) {
            continue;
        }
        let recommended = Recommended::find(facts.fixes(), &workload.key);
        let fix = recommended.as_ref().and_then(|own| own.placement_fix().ok());
        let correction = fix.as_ref().and(recommended.as_ref()).map(|own| &*own.recommendation);
        let Some(evidence) = why_not_kept_apart(facts, workload, correction) else { continue };
        let mut finding = workload_finding(
            workload,
            Code::SpreadNotEnforced,
            Severity::Info,
            format!("the replicas of {} may be scheduled on the same node", workload.key.name),
        )
        .with_fact(evidence)
        .with_consequence("after drains and restarts they may share a node");
        let limit =
            recommended.and_then(|own| own.recommendation.describe_shared_node(&workload.key.name));
        finding.remedy = match limit {
            Some(limit) => Remedy::no_fix(limit),
            None => Remedy::new(
                "require different nodes for its replicas, and run no more replicas than nodes",
            ),
        };
        finding.fix = fix.map(Box::new);
        findings.push(finding);
    }
    findings
}

/// Says why two replicas of a component can get onto one node. `correction` is its recommendation,
/// if that changes its placement.
fn why_not_kept_apart(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    correction: Option<&Recommendation>,
) -> Option<&'static str> {
    if !is_spread_enforced(facts.snapshot, workload) {
        let can_improve = correction.is_some() || !uses_strongest_chart_anti_affinity(workload);
        return can_improve
            .then_some("it has no required spread over nodes, and no required anti-affinity");
    }
    let Recommendation { subject, wanted, nodes, .. } = correction?;
    let mut pairs = subject.current.spread.iter().zip(&wanted.spread);
    let (own, corrected) = pairs.find(|(own, _)| own.topology_key == HOSTNAME)?;
    // With a spare node, or with a third replica, a deleted node leaves no outage behind.
    let needs_min_domains = own.min_domains.is_none()
        && corrected.min_domains.is_some()
        && wanted.replicas >= nodes.total()
        && (wanted.replicas == 2 || subject.binds_host_port);
    if own.node_taints_policy != corrected.node_taints_policy {
        Some("its spread ignores cordoned nodes, because of its nodeTaintsPolicy")
    } else if own.max_skew > 1 {
        Some("its spread has a maxSkew above 1")
    } else if own.match_label_keys.len() > corrected.match_label_keys.len() {
        Some("its spread ignores the pods of other revisions, because of its matchLabelKeys")
    } else if needs_min_domains {
        Some("its spread forgets a deleted node, because it has no minDomains")
    } else {
        None
    }
}

/// Reports hard spread constraints that the current placement violates.
pub(crate) fn check_skew(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let constrained = |workload: &&WorkloadFacts<'_>| {
        workload.template.is_some_and(|(_, spec)| !spec.topology_spread_constraints.is_empty())
    };
    if facts.snapshot.nodes.all().is_err()
        || !facts.workloads.iter().any(|workload| constrained(&workload))
    {
        return Vec::new();
    }
    let mut findings = Vec::new();
    for workload in facts.workloads.iter().filter(constrained) {
        let Some((labels, spec)) = workload.template.filter(|_| workload.unread.is_none()) else {
            continue;
        };
        let incoming = IncomingPod { namespace: &workload.key.namespace, labels, spec };
        let skew = |counts: &SpreadCounts| {
            counts.domains.values().max().copied().unwrap_or(0) - counts.minimum
        };
        let worst =
            scheduling::violated_spreads(facts.placement(), &incoming).into_iter().max_by_key(skew);
        let Some(counts) = worst else { continue };
        let Some((domain, most)) = counts.domains.iter().max_by_key(|(_, pods)| **pods) else {
            continue;
        };
        let fewest = counts.domains.iter().min_by_key(|(_, pods)| **pods);
        let least = fewest.filter(|(_, pods)| **pods == counts.minimum).map_or_else(
            || format!("{} domains are too few", counts.domains.len()),
            |(domain, pods)| format!("{pods} {}", describe_domain(&counts.topology_key, domain)),
        );
        let mut finding = at_risk_finding(
            workload,
            Code::SpreadSkewed,
            format!(
                "{} has {most} replicas {} and {least}, though maxSkew is {}",
                workload.key.name,
                describe_domain(&counts.topology_key, domain),
                counts.max_skew
            ),
        )
        .with_evidence(
            counts
                .domains
                .iter()
                .map(|(domain, pods)| format!("{} {domain}: {pods}", counts.topology_key))
                .collect(),
        )
        .with_consequence(format!(
            "the scheduler moves no running pod, and the {most} {} fail together",
            describe_domain(&counts.topology_key, domain)
        ));
        let in_domain: Vec<&Pod> = workload
            .pods
            .iter()
            .copied()
            .filter(|pod| {
                let labels = facts.node_of(pod).map(|node| &node.metadata.labels);
                !pod.metadata.is_terminating()
                    && labels.and_then(|labels| labels.get_str(&counts.topology_key))
                        == Some(domain)
            })
            .collect();
        finding.fix = delete_one_pod(facts, workload, &in_domain).map(Box::new);
        if finding.fix.is_none() {
            finding.remedy = Remedy::new("save the data of one of those pods, and then move it");
        }
        findings.push(finding);
    }
    findings
}

/// Names a topology domain with its kind, such as `in zone a`. A node's name needs none.
fn describe_domain(topology_key: &str, domain: &str) -> String {
    match topology_key.rsplit('/').next().unwrap_or(topology_key) {
        "hostname" => format!("on {domain}"),
        kind => format!("in {kind} {domain}"),
    }
}
