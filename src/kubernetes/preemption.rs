//! Scheduler preemption: which lower-priority pods are deleted to make room for an unschedulable
//! pod (`pkg/scheduler/framework/plugins/defaultpreemption`, `pkg/scheduler/framework/preemption`).
//!
//! [`preemption_candidates`] finds the nodes where preemption could help, [`select_victims`]
//! selects the pods to delete on each, and [`best_options`] ranks the results.

use jiff::Timestamp;

use super::scheduling::{self, Decision, Decisions, NodeSet, Occupant, Placement, PreparedPod};
use super::selectors;
use super::versions::PREEMPTION_MATCHES_EMPTY_PDB;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{PodDisruptionBudget, PodSpec};

/// A PDB and the number of disruptions it currently allows.
pub(crate) type PdbAllowance<'a> = (&'a PodDisruptionBudget, i64);

/// A node on which the pod fits after preemption, and the pods that must be preempted.
#[derive(Clone, Debug)]
pub(crate) struct PreemptionOption<'a> {
    pub node: NodeId,
    /// Pods to preempt, highest priority first. Never empty.
    pub victims: Vec<Occupant<'a>>,
    /// Number of victims whose removal violates a PDB.
    pub violations: usize,
    /// Earliest start time among the highest-priority victims, if known.
    earliest_start: Option<Timestamp>,
}

/// Inputs to preemption other than the placement.
pub(crate) struct PreemptionInputs<'r, 'a> {
    /// Priority of the unschedulable pod.
    pub priority: i64,
    /// PDBs that may cover victims.
    pub budgets: &'r [PdbAllowance<'a>],
    /// Returns a pod's start time, if known.
    pub start_time: &'r dyn Fn(&Occupant<'a>) -> Option<Timestamp>,
    /// Returns whether a filter result counts as a fit.
    pub counts_as_fit: &'r dyn Fn(&Decision) -> bool,
}

/// Highest priority that a user-defined PriorityClass can have (`pkg/apis/scheduling/types.go`,
/// HighestUserDefinablePriority).
pub(crate) const MAX_USER_PRIORITY: i64 = 1_000_000_000;

/// Returns a pod's priority (`k8s.io/component-helpers/scheduling/corev1/helpers.go`, PodPriority).
pub(crate) fn pod_priority(spec: &PodSpec) -> i64 {
    spec.priority.unwrap_or(0)
}

/// Returns whether a pod's policy allows it to preempt others (PodEligibleToPreemptOthers).
pub(crate) fn may_preempt(spec: &PodSpec) -> bool {
    spec.preemption_policy.as_deref() != Some("Never")
}

/// Returns the nodes that run lower-priority pods and reject the pod for a reason that preemption
/// can resolve.
pub(crate) fn preemption_candidates(
    placement: &Placement<'_>,
    decisions: &Decisions,
    priority: i64,
) -> Vec<NodeId> {
    let mut resolvable = NodeSet::default();
    for (decision, nodes) in decisions {
        if matches!(decision, Decision::Refused(refusal) if refusal.resolvable) {
            resolvable.union_with(nodes);
        }
    }
    resolvable
        .iter()
        .filter(|node| {
            placement
                .node(*node)
                .occupants()
                .any(|occupant| self::pod_priority(occupant.spec) < priority)
        })
        .collect()
}

/// Selects the pods to preempt on a candidate node, or returns `None` if preemption does not make
/// the pod fit (SelectVictimsOnNode).
///
/// Removes all lower-priority pods, then adds each back (reprieves it) if the pod still fits. Pods
/// with equal priority and age may be reprieved in either order, and `reversed` selects the other
/// one.
pub(crate) fn select_victims<'a>(
    placement: &Placement<'a>,
    pod: &PreparedPod<'a>,
    inputs: &PreemptionInputs<'_, 'a>,
    node: NodeId,
    reversed: bool,
) -> Option<PreemptionOption<'a>> {
    let mut trial = placement.clone();
    let mut potential_victims: Vec<Occupant<'a>> = placement
        .node(node)
        .occupants()
        .filter(|occupant| pod_priority(occupant.spec) < inputs.priority)
        .collect();
    for victim in &potential_victims {
        trial.remove(node, victim.namespace, victim.name);
    }
    let fits = |placement: &Placement<'a>| {
        !scheduling::is_rejected_locally(placement, pod, node)
            && (inputs.counts_as_fit)(&scheduling::decide_on_node_prepared(placement, pod, node))
    };
    if !fits(&trial) {
        return None;
    }
    if reversed {
        potential_victims.reverse();
    }
    // Sort by descending priority, then oldest first. A pod without a start time was just created.
    potential_victims.sort_by_key(|occupant| {
        let start_time = (inputs.start_time)(occupant);
        (std::cmp::Reverse(pod_priority(occupant.spec)), start_time.is_none(), start_time)
    });
    let empty_selector_matches = PREEMPTION_MATCHES_EMPTY_PDB.is_enabled(placement.snapshot());
    let (violating, others) =
        partition_by_pdb_violation(&potential_victims, inputs.budgets, empty_selector_matches);
    let mut victims = Vec::new();
    let mut violations = 0;
    // Upstream reprieves PDB-protected pods first, but still preempts them if it has to.
    for (occupant, violates) in violating
        .into_iter()
        .map(|occupant| (occupant, true))
        .chain(others.into_iter().map(|occupant| (occupant, false)))
    {
        trial.bind_as_in(placement, node, occupant);
        if !fits(&trial) {
            trial.remove(node, occupant.namespace, occupant.name);
            violations += usize::from(violates);
            victims.push(occupant);
        }
    }
    victims.sort_by_key(|occupant| std::cmp::Reverse(pod_priority(occupant.spec)));
    let highest = victims.first().map(|victim| pod_priority(victim.spec))?;
    let start_times = victims
        .iter()
        .filter(|victim| pod_priority(victim.spec) == highest)
        .map(|victim| (inputs.start_time)(victim));
    Some(PreemptionOption {
        node,
        earliest_start: start_times
            .collect::<Option<Vec<_>>>()
            .and_then(|start_times| start_times.into_iter().min()),
        victims,
        violations,
    })
}

/// Partitions pods by whether preempting them violates a PDB (filterVictimsWithPDBViolation).
///
/// Unless `empty_selector_matches` is set, an empty selector matches no pod, unlike in the eviction
/// API, and a pod without labels matches no PDB.
fn partition_by_pdb_violation<'a>(
    pods: &[Occupant<'a>],
    budgets: &[PdbAllowance<'a>],
    empty_selector_matches: bool,
) -> (Vec<Occupant<'a>>, Vec<Occupant<'a>>) {
    let mut remaining: Vec<i64> = budgets.iter().map(|(_, allowed)| *allowed).collect();
    pods.iter().partition(|pod| {
        let mut violates = false;
        for (index, (budget, _)) in budgets.iter().enumerate() {
            let selects = budget.metadata.namespace == pod.namespace
                && budget.spec.selector.as_ref().is_some_and(|selector| {
                    let non_empty = !pod.labels.is_empty() && !selectors::is_empty(selector);
                    (empty_selector_matches || non_empty)
                        && selectors::matches(selector, pod.labels)
                });
            if selects && !budget.status.disrupted_pods.contains_key(pod.name) {
                remaining[index] -= 1;
                violates |= remaining[index] < 0;
            }
        }
        violates
    })
}

/// Returns the candidates that tie for the scheduler's choice (pickOneNodeForPreemption). In order,
/// it prefers the fewest PDB violations, the lowest maximum victim priority, the lowest sum of
/// priorities, the fewest victims, and the latest start of the highest-priority victims.
pub(crate) fn best_options(options: Vec<PreemptionOption<'_>>) -> Vec<PreemptionOption<'_>> {
    let Some(best_rank) = options.iter().map(rank).min() else {
        return Vec::new();
    };
    let mut best: Vec<PreemptionOption<'_>> =
        options.into_iter().filter(|option| rank(option) == best_rank).collect();
    // A victim with an unknown start time could be the youngest, so the tie stands.
    if best.iter().all(|option| option.earliest_start.is_some()) {
        let youngest = best.iter().filter_map(|option| option.earliest_start).max();
        best.retain(|option| option.earliest_start == youngest);
    }
    best
}

/// Returns the sort key of a preemption candidate. Lower is better.
fn rank(option: &PreemptionOption<'_>) -> (usize, Option<i128>, i128, usize) {
    let priorities = || option.victims.iter().map(|victim| i128::from(pod_priority(victim.spec)));
    // Upstream adds 2^31 to each priority, so that extra victims with negative priorities do
    // not lower the sum.
    (
        option.violations,
        priorities().max(),
        priorities().map(|priority| priority + (1 << 31)).sum::<i128>(),
        option.victims.len(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::objects::Pod;
    use crate::cluster::snapshot::Snapshot;
    use crate::kubernetes::scheduling::IncomingPod;
    use crate::kubernetes::testing::snapshot;

    /// Builds a cluster of four-core nodes. Pods are written as `name@node priority cpu minute`.
    fn cluster(nodes: &[&str], pods: &[&str], budget: &str) -> Snapshot {
        let mut text = String::new();
        for node in nodes {
            text += &format!(
                "---\napiVersion: v1\nkind: Node\nmetadata: {{name: {node}}}\nstatus: \
                    {{allocatable: {{cpu: 4, memory: 8Gi, pods: 10}}}}\n"
            );
        }
        for pod in pods {
            let words: Vec<&str> = pod.split([' ', '@']).collect();
            let [name, node, priority, cpu, minute] = words[..] else { panic!("{pod}") };
            text += &format!(
                "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}, namespace: d, labels: \
                    {{app: {name}}}}}\nspec: {{nodeName: {node}, priority: {priority}, \
                    containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]}}\nstatus: \
                    {{startTime: 2026-01-01T00:{minute}:00Z}}\n"
            );
        }
        if !budget.is_empty() {
            text += &format!(
                "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {{name: b, \
                    namespace: d}}\nspec: {{selector: {budget}}}\nstatus: {{disruptionsAllowed: \
                    0}}\n"
            );
        }
        snapshot(&text)
    }

    /// Returns the preemption choices of a pod with priority 100, each as `node: victims`.
    fn preemptions(snapshot: &Snapshot, cpu: i64) -> Vec<String> {
        let pod: Pod = serde_yaml::from_str(&format!(
            "{{metadata: {{namespace: d}}, spec: {{containers: [{{name: c, resources: {{requests: \
                {{cpu: {cpu}}}}}}}]}}}}"
        ))
        .unwrap();
        let incoming =
            IncomingPod { namespace: "d", labels: &pod.metadata.labels, spec: &pod.spec };
        let placement = Placement::new(snapshot);
        let budgets: Vec<PdbAllowance<'_>> = snapshot
            .budgets
            .loaded()
            .iter()
            .map(|budget| (budget, budget.status.disruptions_allowed))
            .collect();
        let inputs = PreemptionInputs {
            priority: 100,
            budgets: &budgets,
            start_time: &|occupant| snapshot.pods.find("d", occupant.name)?.status.start_time.get(),
            counts_as_fit: &|decision| *decision == Decision::Fits,
        };
        let decisions = scheduling::decide_all(&placement, &incoming);
        let options =
            preemption_candidates(&placement, &decisions, 100).into_iter().filter_map(|node| {
                select_victims(&placement, &PreparedPod::new(&incoming), &inputs, node, false)
            });
        best_options(options.collect())
            .iter()
            .map(|option| {
                let names: Vec<&str> = option.victims.iter().map(|victim| victim.name).collect();
                format!("{}: {}", placement.node(option.node).name(), names.join(" "))
            })
            .collect()
    }

    #[test]
    fn preempts_a_minimal_set_of_lower_priority_pods() {
        assert!(preemptions(&cluster(&["a"], &["x@a 100 3 00"], ""), 2).is_empty());
        assert!(preemptions(&cluster(&["a"], &["x@a 50 1 00", "y@a 100 3 00"], ""), 3).is_empty());
        let mixed = cluster(&["a"], &["x@a 50 2 00", "y@a 10 1 00", "z@a 10 1 05"], "");
        assert_eq!(preemptions(&mixed, 1), ["a: z"]);
        assert_eq!(preemptions(&mixed, 2), ["a: y z"]);
        assert_eq!(preemptions(&mixed, 3), ["a: x z"]);
    }

    #[test]
    fn prefers_the_node_with_the_least_important_victims() {
        let nodes = ["a", "b"];
        assert_eq!(preemptions(&cluster(&nodes, &["x@a 50 4 00", "y@b 10 4 00"], ""), 4), ["b: y"]);
        assert_eq!(
            preemptions(&cluster(&nodes, &["x@a 10 2 00", "w@a 10 2 00", "y@b 10 4 00"], ""), 4),
            ["b: y"]
        );
        assert_eq!(
            preemptions(&cluster(&nodes, &["x@a -10 2 00", "w@a -10 2 00", "y@b -10 4 00"], ""), 4),
            ["b: y"]
        );
        assert_eq!(preemptions(&cluster(&nodes, &["x@a 10 4 00", "y@b 10 4 05"], ""), 4), ["b: y"]);
        assert_eq!(
            preemptions(&cluster(&nodes, &["x@a 10 4 00", "y@b 10 4 00"], ""), 4),
            ["a: x", "b: y"]
        );
    }

    fn preemptions_with_pdb(
        nodes: &[&str],
        pods: &[&str],
        namespace: &str,
        allowed: i64,
    ) -> Vec<String> {
        let mut snapshot = cluster(nodes, pods, "");
        let text = format!(
            "{{metadata: {{name: b, namespace: {namespace}}}, spec: {{selector: \
                    {{matchLabels: {{app: x}}}}}}, status: {{disruptionsAllowed: {allowed}}}}}"
        );
        let budget: serde_yaml::Value = serde_yaml::from_str(&text).unwrap();
        snapshot.objects.insert(Kind::PodDisruptionBudget, budget).unwrap();
        snapshot.objects.sort_and_dedup();
        preemptions(&snapshot, 4)
    }

    #[test]
    fn avoids_pdb_violations_when_possible() {
        let nodes = ["a", "b"];
        let pods = ["x@a 10 4 00", "y@b 50 4 00"];
        assert_eq!(preemptions(&cluster(&nodes, &pods, "{matchLabels: {app: x}}"), 4), ["b: y"]);
        assert_eq!(preemptions(&cluster(&nodes, &pods, "{}"), 4), ["a: x"]);
        assert_eq!(
            preemptions(&cluster(&nodes[..1], &pods[..1], "{matchLabels: {app: x}}"), 4),
            ["a: x"]
        );
        // A PDB that allows a disruption, or is in another namespace, protects nothing.
        assert_eq!(preemptions_with_pdb(&nodes, &pods, "d", 0), ["b: y"]);
        assert_eq!(preemptions_with_pdb(&nodes, &pods, "d", 1), ["a: x"]);
        assert_eq!(preemptions_with_pdb(&nodes, &pods, "e", 0), ["a: x"]);
        // On one node, a PDB-protected pod is reprieved before a higher-priority one.
        let same_node = cluster(&["a"], &["x@a 10 2 00", "y@a 50 2 00"], "{matchLabels: {app: x}}");
        assert_eq!(preemptions(&same_node, 2), ["a: y"]);
    }

    fn candidates_with_node(node: &str) -> Vec<NodeId> {
        let mut snapshot = cluster(&[], &["x@a 10 2 00"], "");
        snapshot
            .objects
            .insert(Kind::Node, serde_yaml::from_str::<serde_yaml::Value>(node).unwrap())
            .unwrap();
        snapshot.objects.sort_and_dedup();
        let pod: Pod = serde_yaml::from_str(
            "{spec: {containers: [{name: c, resources: {requests: {cpu: 3}}}]}}",
        )
        .unwrap();
        let incoming =
            IncomingPod { namespace: "d", labels: &pod.metadata.labels, spec: &pod.spec };
        let placement = Placement::new(&snapshot);
        preemption_candidates(&placement, &scheduling::decide_all(&placement, &incoming), 100)
    }

    fn node_yaml(spec: &str, cpu: i64) -> String {
        format!(
            "{{metadata: {{name: a}}, spec: {spec}, status: {{allocatable: {{cpu: {cpu}, \
                    pods: 10}}}}}}"
        )
    }

    #[test]
    fn unresolvable_rejections_are_not_candidates() {
        assert_eq!(candidates_with_node(&node_yaml("{}", 4)), [NodeId::from(0)]);
        assert_eq!(candidates_with_node(&node_yaml("{}", 2)), []);
        assert_eq!(candidates_with_node(&node_yaml("{unschedulable: true}", 4)), []);
        // The wording of a taint must not affect the result.
        assert_eq!(
            candidates_with_node(&node_yaml(
                "{taints: [{key: team, value: reports, effect: NoSchedule}]}",
                4
            )),
            []
        );
        let never: PodSpec = serde_yaml::from_str("{preemptionPolicy: Never}").unwrap();
        assert!(!may_preempt(&never) && may_preempt(&PodSpec::default()));
    }
}
