//! Property tests that compare sampling and the order-independence check with full enumeration on
//! small random clusters.

use std::collections::BTreeSet;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::super::assumptions::Assumptions;
use super::super::baseline::Baseline;
use super::super::model::PodTemplates;
use super::PlacementStrategy;
use super::facts::RunFact;
use super::*;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::testing::snapshot;

/// Maximum number of paths that the test enumerates.
const MAX_PATHS: usize = 3000;

const ZONE: &str = "topology.kubernetes.io/zone";

/// The constraint that keeps a workload's pods apart.
#[derive(Clone, Copy, Debug)]
enum Separation {
    No,
    Affinity(&'static str),
    Spread(&'static str),
}

#[derive(Clone, Debug)]
struct TestWorkload {
    /// The node of each pod.
    nodes: Vec<usize>,
    cpu: u32,
    separation: Separation,
    has_pdb: bool,
}

fn any_workload() -> impl proptest::strategy::Strategy<Value = TestWorkload> {
    let host = "kubernetes.io/hostname";
    let separation = prop_oneof![
        3 => Just(Separation::No),
        1 => Just(Separation::Affinity(host)),
        1 => Just(Separation::Spread(host)),
        1 => Just(Separation::Spread(ZONE)),
    ];
    (prop::collection::vec(0..4_usize, 1..4), 1..4_u32, separation, any::<bool>()).prop_map(
        |(nodes, cpu, separation, has_pdb)| TestWorkload { nodes, cpu, separation, has_pdb },
    )
}

/// Renders the cluster as YAML. `pending` holds the CPU request of each Pending pod.
fn cluster_yaml(nodes: &[u32], workloads: &[TestWorkload], pending: &[u32]) -> String {
    let mut objects: Vec<String> = Vec::new();
    for (index, free) in nodes.iter().enumerate() {
        let used = workloads.iter().map(|one| {
            one.cpu
                * u32::try_from(one.nodes.iter().filter(|node| **node == index).count()).unwrap()
        });
        let cpu = free + used.sum::<u32>();
        let labels = format!("{{kubernetes.io/hostname: n{index}, {ZONE}: z{}}}", index % 2);
        objects.push(format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: n{index}, labels: {labels}}}, \
                status: {{conditions: [{{type: Ready, status: 'True'}}], allocatable: {{pods: 99, \
                cpu: {cpu}, memory: 9Gi}}}}}}"
        ));
    }
    for (number, workload) in workloads.iter().enumerate() {
        let selector = format!("labelSelector: {{matchLabels: {{app: w{number}}}}}");
        let apart = match workload.separation {
            Separation::No => String::new(),
            Separation::Affinity(key) => format!(
                "affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: \
                    [{{topologyKey: {key}, {selector}}}]}}}}, "
            ),
            Separation::Spread(key) => {
                format!(
                    "topologySpreadConstraints: [{{maxSkew: 1, topologyKey: {key}, \
                        whenUnsatisfiable: DoNotSchedule, {selector}}}], "
                )
            }
        };
        let spec = format!(
            "{apart}containers: [{{name: c, resources: {{requests: {{cpu: {}}}}}}}]",
            workload.cpu
        );
        let size = workload.nodes.len();
        objects.push(format!(
            "{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: w{number}, namespace: \
                d}}, spec: {{replicas: {size}, selector: {{matchLabels: {{app: w{number}}}}}, \
                template: {{metadata: {{labels: {{app: w{number}}}}}, spec: {{{spec}}}}}}}, \
                status: {{replicas: {size}}}}}"
        ));
        for (pod, node) in workload.nodes.iter().enumerate() {
            objects.push(format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: w{number}-{pod}, namespace: d, \
                    labels: {{app: w{number}}}, ownerReferences: [{{apiVersion: apps/v1, kind: \
                    ReplicaSet, name: w{number}, controller: true}}]}}, spec: {{nodeName: \
                    n{node}, {spec}}}, status: {{phase: Running, conditions: [{{type: Ready, \
                    status: 'True'}}]}}}}"
            ));
        }
        if workload.has_pdb {
            objects.push(format!(
                "{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: w{number}, \
                    namespace: d}}, spec: {{maxUnavailable: 1, selector: {{matchLabels: {{app: \
                    w{number}}}}}}}, status: {{disruptionsAllowed: 1, currentHealthy: {size}, \
                    desiredHealthy: {}, expectedPods: {size}}}}}",
                size - 1
            ));
        }
    }
    objects.extend(pending.iter().enumerate().map(|(number, cpu)| {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: p{number}, namespace: d}}, spec: \
                {{containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]}}, status: \
                {{phase: Pending}}}}"
        )
    }));
    objects.join("\n---\n")
}

type FactSet = BTreeSet<RunFact>;

fn facts_per_run(model: &Model<'_>, ends: &[RunState<'_>]) -> Vec<FactSet> {
    ends.iter().map(|end| run_facts(model, end).into_iter().collect()).collect()
}

fn union(fact_sets: &[FactSet]) -> FactSet {
    fact_sets.iter().flatten().copied().collect()
}

fn compare_with_enumeration(
    nodes: &[u32],
    workloads: &[TestWorkload],
    pending: &[u32],
) -> Result<(), TestCaseError> {
    let cluster = snapshot(&cluster_yaml(nodes, workloads, pending));
    let drained = ["n0".to_owned()];
    let pod_templates = PodTemplates::new(&cluster, &drained, &BTreeSet::new());
    let model = Model::new(
        &Baseline::new(&cluster),
        &pod_templates,
        &drained,
        &DrainFlags::default(),
        Assumptions::default(),
    );
    let mut sampler = Sampler::new(&model);
    if sampler.order_independent {
        // One scheduling order must produce the same facts as every possible placement.
        let one = facts_per_run(
            &model,
            &sampler.exhaustive_runs(PlacementStrategy::Scored(0), MAX_PATHS).unwrap(),
        );
        sampler.order_independent = false;
        sampler.pending_rivals = pending::pending_rivals(&model);
        if let Some(every) = sampler.exhaustive_runs(PlacementStrategy::Anywhere, MAX_PATHS) {
            prop_assert_eq!(union(&one), union(&facts_per_run(&model, &every)));
            prop_assert!(sampler.gaps.borrow().is_empty(), "Pending pods are in the way of none");
        }
        return Ok(());
    }
    let Some(listed) = sampler.exhaustive_runs(PlacementStrategy::Scored(0), MAX_PATHS) else {
        return Ok(());
    };
    let listed = union(&facts_per_run(&model, &listed));
    let mut sampled = sampler.random_runs();
    sampled.extend(sampler.adversarial_runs());
    let sampled = union(&facts_per_run(&model, &sampled));
    // Sampling may miss an extreme value of the total number of unschedulable pods.
    let missed: Vec<_> = listed
        .difference(&sampled)
        .filter(|fact| !matches!(fact, RunFact::NotRunning(_)))
        .collect();
    prop_assert!(missed.is_empty(), "{missed:?} of {listed:?}");
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn sampling_finds_the_same_facts_as_enumeration(
        nodes in prop::collection::vec(0..6_u32, 4),
        workloads in prop::collection::vec(any_workload(), 1..5),
        pending in prop_oneof![3 => Just(Vec::new()), 1 => prop::collection::vec(1..4_u32, 1..3)],
    ) {
        compare_with_enumeration(&nodes, &workloads, &pending)?;
    }
}

/// Returns a cluster of two zones that has little room for the many pods of `n0` and `n2`.
fn crowded_cluster() -> Snapshot {
    let workload = |number: usize| TestWorkload {
        nodes: vec![0, 2, 1 + number % 2 * 2],
        cpu: [1, 2, 3][number % 3],
        separation: [Separation::No, Separation::Spread(ZONE)]
            [usize::from(number.is_multiple_of(9))],
        has_pdb: number.is_multiple_of(5),
    };
    let workloads = Vec::from_iter((0..=MANY_PODS / 2).map(workload));
    snapshot(&cluster_yaml(&[0, 9, 0, 9, 99, 99, 99], &workloads, &[2]))
}

#[test]
fn a_large_event_has_the_same_runs_for_any_number_of_threads() {
    let (cluster, nodes) = (crowded_cluster(), ["n0".to_owned(), "n2".to_owned()]);
    let templates = PodTemplates::new(&cluster, &nodes, &BTreeSet::new());
    let baseline = Baseline::new(&cluster);
    let flags = DrainFlags::default();
    let drain = Model::new(&baseline, &templates, &nodes, &flags, Assumptions::default());
    let (failure, _) = Model::for_failure(&baseline, &templates, &nodes, Assumptions::default());
    for model in [drain, failure] {
        assert!(Sampler::new(&model).is_large());
        let [one, many] = [1, 5].map(|threads| {
            let runs = parallel::with_threads(threads, || simulate_runs(&model));
            (facts_per_run(&model, &runs.final_states), runs.gaps, runs.victims)
        });
        assert!(one.0.iter().any(|facts| *facts != one.0[0]), "the runs must differ");
        assert!(one == many);
    }
}
