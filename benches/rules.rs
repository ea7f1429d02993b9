//! Benchmarks the rules on a cluster of 5,000 nodes, and the linter on a long values file: `cargo
//! bench --bench rules`.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;

use divan::{Bencher, black_box};
use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::listings::Listings;
use gpustack_ha::cluster::snapshot::{Scope, Snapshot};
use gpustack_ha::kubernetes::drain::DrainFlags;
use gpustack_ha::kubernetes::scheduling::{IncomingPod, Placement, decide_per_node};
use gpustack_ha::simulation::eviction::assumptions::Assumptions;
use gpustack_ha::simulation::eviction::baseline::Baseline;
use gpustack_ha::simulation::eviction::model::PodTemplates;
use gpustack_ha::simulation::eviction::trace;
use gpustack_ha::values::lint::{ConfiguredChart, NodeInfo, lint};
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::source::SourceFile;
use serde_json::{Value, json};

fn main() {
    divan::main();
}

/// Builds a cluster with three zones. The first node runs 30 pods that are spread by hostname.
fn cluster(nodes: usize) -> Snapshot {
    let mut snapshot = Snapshot::default();
    for kind in Kind::ALL {
        snapshot.objects.record_coverage(*kind, Scope::Cluster, Ok(()));
    }
    let mut add = |kind: Kind, object: Value| snapshot.objects.insert(kind, object).unwrap();
    for index in 0..nodes {
        let name = format!("node-{index:04}");
        add(
            Kind::Node,
            json!({
                "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": format!("z{}", index % 3)}},
                "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]},
            }),
        );
    }
    let template = json!({"metadata": {"labels": {"app": "web"}}, "spec": spec("")});
    add(
        Kind::ReplicaSet,
        json!({"metadata": {"name": "web", "namespace": "app"}, "spec": {"replicas": 30, "template": template}}),
    );
    for index in 0..30 {
        add(Kind::Pod, pod(index, "node-0000"));
    }
    snapshot.objects.sort_and_dedup();
    snapshot
}

fn spec(node: &str) -> Value {
    json!({
        "nodeName": node,
        "containers": [{"name": "web", "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}}}],
        "topologySpreadConstraints": [{"maxSkew": 2, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app": "web"}}}],
    })
}

fn pod(index: usize, node: &str) -> Value {
    json!({
        "metadata": {
            "name": format!("web-{index}"), "namespace": "app", "labels": {"app": "web"},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "controller": true}],
        },
        "spec": spec(node),
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
    })
}

/// Simulates a drain of 30 pods to completion.
#[divan::bench(args = [500, 5000], sample_count = 10)]
fn simulate_drain(bencher: Bencher<'_, '_>, nodes: usize) {
    let snapshot = cluster(nodes);
    let drained = ["node-0000".to_owned()];
    let baseline = Baseline::new(&snapshot);
    bencher.bench_local(|| {
        let pod_templates = PodTemplates::new(&snapshot, &drained, &BTreeSet::new());
        trace::simulate(
            &baseline,
            &pod_templates,
            &drained,
            &DrainFlags::default(),
            Assumptions::default(),
        )
        .final_states
        .len()
    });
}

/// Filters the nodes for one pod with a `DoNotSchedule` spread constraint.
#[divan::bench(args = [500, 5000])]
fn filter_topology_spread(bencher: Bencher<'_, '_>, nodes: usize) {
    let snapshot = cluster(nodes);
    let placement = Placement::new(&snapshot);
    let set = &snapshot.replica_sets.loaded()[0];
    let incoming = IncomingPod {
        namespace: "app",
        labels: &set.spec.template.metadata.labels,
        spec: &set.spec.template.spec,
    };
    bencher.bench_local(|| decide_per_node(black_box(&placement), &incoming).len());
}

/// Decodes 1,000 pods from the JSON that an API server sends.
#[divan::bench]
fn decode_pods(bencher: Bencher<'_, '_>) {
    let texts: Vec<String> =
        (0..1000).map(|index| pod(index, &format!("node-{index}")).to_string()).collect();
    bencher
        .counter(divan::counter::BytesCount::new(texts.iter().map(String::len).sum::<usize>()))
        .bench_local(|| {
            let mut listings = Listings::default();
            for text in &texts {
                listings.insert_first(Kind::Pod, text).unwrap();
            }
            listings
        });
}

/// Reads and lints a values file with `lines` lines.
#[divan::bench(args = [1000, 10_000])]
fn lint_values(bencher: Bencher<'_, '_>, lines: usize) {
    let flags: String = (2..lines).map(|line| format!("    - --flag-{line}=value\n")).collect();
    let text = format!("worker:\n  extraArgs:\n{flags}");
    bencher.bench_local(|| {
        let values = Values::read(vec![SourceFile::from_text("values.yaml", &text)]).unwrap();
        lint(&ConfiguredChart { values: &values, nodes: NodeInfo::Unknown }).len()
    });
}
