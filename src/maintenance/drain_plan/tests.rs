//! Randomized tests that compare the planner's order with a brute-force search, and its
//! incrementally updated cluster state with one built from scratch.

use fastrand::Rng;

use crate::checks::drain::preflight;
use crate::document::drained_by::DrainedBy;
use crate::document::kubectl::CommandBuilder;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::testing::snapshot;
use crate::simulation::eviction::successor::SnapshotChanges;

use super::*;

/// Generates a random cluster in which some workloads use leader election.
fn random_cluster(rng: &mut Rng) -> (Snapshot, Vec<String>) {
    let nodes: Vec<String> = (0..rng.usize(2..=6)).map(|index| format!("n{index}")).collect();
    let members = [0, 0, 1, 3][rng.usize(..4)];
    let mut objects: Vec<String> = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        let label = if index < members { "node-role.kubernetes.io/control-plane: ''" } else { "" };
        let cordoned = rng.usize(..8) == 0;
        objects.push(format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: {node}, labels: {{{label}}}}}, spec: \
                {{unschedulable: {cordoned}}}, status: {{conditions: [{{type: Ready, status: \
                'True'}}]}}}}"
        ));
    }
    for workload in 0..rng.usize(1..8) {
        let replicas = rng.usize(1..=3).min(nodes.len());
        let mut places = nodes.clone();
        rng.shuffle(&mut places);
        objects.push(format!(
            "{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: w{workload}, namespace: \
                d}}, spec: {{replicas: {replicas}}}}}"
        ));
        for (replica, node) in places.iter().take(replicas).enumerate() {
            objects.push(format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: w{workload}-{replica}, namespace: \
                    d, ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: \
                    w{workload}, controller: true}}]}}, spec: {{nodeName: {node}}}, status: \
                    {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}}}"
            ));
        }
        if rng.bool() {
            objects.push(format!(
                "{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: \
                {{name: w{workload}, namespace: d}}, spec: {{holderIdentity: w{workload}-0_x}}}}"
            ));
        }
    }
    (snapshot(&objects.join("\n---\n")), nodes)
}

fn drain_request_for_nodes(nodes: &[String]) -> DrainRequest {
    DrainRequest {
        nodes: nodes.to_vec(),
        flags: DrainFlags::default(),
        flag_args: Vec::new(),
        one_by_one: false,
        later_nodes: Vec::new(),
        drained_by: DrainedBy::KUBECTL,
        accept: Vec::new(),
        max_downtime: None,
        kubectl: CommandBuilder::new(Vec::new()),
        release: None,
        namespace: None,
    }
}

/// Returns all permutations of `nodes`.
fn permutations(nodes: &[String]) -> Vec<Vec<String>> {
    match nodes {
        [] => vec![Vec::new()],
        _ => (0..nodes.len())
            .flat_map(|first| {
                let mut rest = nodes.to_vec();
                let first = rest.remove(first);
                permutations(&rest)
                    .into_iter()
                    .map(move |order| [vec![first.clone()], order].concat())
            })
            .collect(),
    }
}

/// Returns upper bounds on leader moves and pod moves for `order`, given the pods on each node.
fn count_leader_and_pod_moves(
    order: &[String],
    elections: &[ElectionNodes],
    pods: &BTreeMap<&String, usize>,
) -> (usize, usize) {
    let steps: Vec<&[String]> = order.iter().map(std::slice::from_ref).collect();
    let pods: usize =
        order.iter().rev().enumerate().map(|(later, node)| pods[node] * (later + 1)).sum();
    (max_leader_moves(elections, &steps), pods)
}

#[test]
fn planned_order_is_nearly_optimal() {
    let mut rng = Rng::with_seed(1);
    let clusters = 200;
    let mut optimal = 0;
    for _ in 0..clusters {
        let (cluster, nodes) = random_cluster(&mut rng);
        let request = drain_request_for_nodes(&nodes);
        let elections = all_election_nodes(&cluster);
        let pods: BTreeMap<&String, usize> = nodes
            .iter()
            .map(|node| (node, count_pods_removed_from_node(&cluster, &request, node)))
            .collect();
        let moves = |order: &[String]| count_leader_and_pod_moves(order, &elections, &pods);
        let rank = |node: &String| node_sort_key(&cluster, node);
        let allowed = |order: &&Vec<String>| order.is_sorted_by_key(rank);
        let least = permutations(&nodes).iter().filter(allowed).map(|order| moves(order)).min();
        optimal += usize::from(Some(moves(&node_planning_order(&cluster, &request))) == least);
    }
    assert!(optimal * 100 >= clusters * 95, "{optimal} of {clusters}");
}

/// Generates a random cluster with CPU requests, PDBs and Services. Some pods are Pending, are not
/// Ready or have anti-affinity.
fn random_crowded_cluster(rng: &mut Rng) -> (Snapshot, Vec<String>) {
    let nodes: Vec<String> = (0..4).map(|index| format!("n{index}")).collect();
    let ready = "conditions: [{type: Ready, status: 'True'}]";
    let mut objects: Vec<String> = Vec::new();
    for node in &nodes {
        let cordoned = rng.usize(..10) == 0;
        objects.push(format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: {node}, labels: \
                {{kubernetes.io/hostname: {node}}}}}, spec: {{unschedulable: {cordoned}}}, \
                status: {{{ready}, allocatable: {{cpu: 6, pods: 9}}}}}}"
        ));
    }
    for index in 0..rng.usize(2..7) {
        let (name, namespace) = (format!("w{index}"), ["a", "b"][rng.usize(..2)]);
        let kind = ["ReplicaSet", "StatefulSet"][rng.usize(..2)];
        let replicas = rng.usize(1..4);
        let anti_affinity = match rng.usize(..3) {
            0 => format!(
                "affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: \
                    [{{topologyKey: kubernetes.io/hostname, labelSelector: {{matchLabels: {{app: \
                    {name}}}}}}}]}}}}, "
            ),
            _ => String::new(),
        };
        let spec = format!(
            "{anti_affinity}containers: [{{name: c, ports: [{{name: http, containerPort: 80}}], \
                resources: {{requests: {{cpu: {}}}}}}}]",
            rng.usize(..4)
        );
        let selector = format!("selector: {{matchLabels: {{app: {name}}}}}");
        objects.push(format!(
            "{{apiVersion: apps/v1, kind: {kind}, metadata: {{name: {name}, namespace: \
                {namespace}}}, spec: {{replicas: {replicas}, {selector}, template: {{metadata: \
                {{labels: {{app: {name}}}}}, spec: {{{spec}}}}}}}}}"
        ));
        for replica in 0..replicas {
            let (node, status) = match rng.usize(..8) {
                0 => (String::new(), "phase: Pending".to_owned()),
                1 => {
                    (format!("nodeName: {}, ", nodes[rng.usize(..4)]), "phase: Running".to_owned())
                }
                _ => (
                    format!("nodeName: {}, ", nodes[rng.usize(..4)]),
                    format!("phase: Running, {ready}"),
                ),
            };
            objects.push(format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}-{replica}, namespace: \
                    {namespace}, labels: {{app: {name}}}, ownerReferences: [{{apiVersion: \
                    apps/v1, kind: {kind}, name: {name}, controller: true}}]}}, spec: \
                    {{{node}{spec}}}, status: {{{status}}}}}"
            ));
        }
        if rng.bool() {
            objects.push(format!(
                "{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: {name}, \
                    namespace: {namespace}}}, spec: {{maxUnavailable: 1, {selector}}}, status: \
                    {{disruptionsAllowed: 1, currentHealthy: {replicas}}}}}"
            ));
        }
        if rng.bool() {
            objects.push(format!(
                "{{apiVersion: v1, kind: Service, metadata: {{name: {name}, namespace: \
                    {namespace}}}, spec: {{selector: {{app: {name}}}, ports: [{{port: 80, \
                    targetPort: http}}]}}}}"
            ));
        }
    }
    (snapshot(&objects.join("\n---\n")), nodes)
}

fn preflight_and_resulting_changes(
    baseline: &Baseline<'_>,
    request: &DrainRequest,
) -> (DrainPreflight, Vec<SnapshotChanges>) {
    let options = EvaluationOptions { max_successors: 1, ..EvaluationOptions::default() };
    preflight::evaluate_drain(baseline, &Installations::None, request, options)
}

#[test]
fn incremental_baseline_matches_a_fresh_one() {
    let mut rng = Rng::with_seed(1);
    let mut advanced = 0;
    let cases = crate::kubernetes::testing::sweep_size(60);
    for _ in 0..cases {
        let (cluster, nodes) = random_crowded_cluster(&mut rng);
        let clusters = Arena::new();
        let mut baseline = Baseline::new(&cluster);
        for node in &nodes {
            let request = drain_request_for_nodes(std::slice::from_ref(node));
            let (document, successors) = preflight_and_resulting_changes(&baseline, &request);
            let (fresh, _) =
                preflight_and_resulting_changes(&Baseline::new(baseline.snapshot()), &request);
            assert_eq!(
                serde_json::to_value(document).unwrap(),
                serde_json::to_value(fresh).unwrap()
            );
            let Some(changes) = successors.into_iter().next() else { break };
            baseline = changes.apply(baseline, &clusters);
            advanced += 1;
        }
    }
    assert!(advanced > cases, "{advanced}");
}
