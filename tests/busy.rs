//! Answers on busy clusters: how their time grows, and that large drains get complete advice.

#![allow(clippy::unwrap_used)]

#[path = "../benches/busy/cluster.rs"]
mod cluster;

use std::io::BufWriter;
use std::process::{Command, Stdio};

use cluster::Busy;
use serde_json::{Value, json};
use tempfile::NamedTempFile;
use wait4::Wait4;

/// A cluster that is so many percent full.
fn cluster_of(nodes: usize, full: u32) -> NamedTempFile {
    written(Busy { nodes, full, seed: 1 })
}

fn written(busy: Busy) -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    busy.write(BufWriter::new(&file)).unwrap();
    file
}

fn tool(words: &[&str], cluster: &NamedTempFile) -> Command {
    let mut tool = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    tool.args(words).args(["--complete", "-f"]).arg(cluster.path());
    tool
}

/// The preflight of the first nodes.
fn preflight(nodes: usize, flags: &[&str], cluster: &NamedTempFile) -> Command {
    let mut tool = tool(&["drain-preflight"], cluster);
    tool.args((0..nodes).map(cluster::node_name)).args(flags);
    tool
}

/// The shorter of two runs: other work on the machine only adds to a time.
fn cpu_seconds(mut tool: Command, exit_code: i32) -> f64 {
    let mut once = || {
        let ended = tool.stdout(Stdio::null()).spawn().unwrap().wait4().unwrap();
        assert_eq!(ended.status.code(), Some(exit_code), "{tool:?}");
        (ended.rusage.utime + ended.rusage.stime).as_secs_f64()
    };
    once().min(once())
}

fn first_way(preflight: Command) -> Value {
    document(preflight)["ways"][0].take()
}

fn document(mut preflight: Command) -> Value {
    let output = preflight.args(["-o", "json"]).output().unwrap();
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Each fix that is tried costs a pass over all pods, and a larger cluster has more fixes.
#[test]
fn the_time_of_a_view_does_not_grow_with_the_square_of_the_cluster() {
    let clusters = [50, 200].map(|nodes| cluster_of(nodes, 80));
    for view in ["placement", "pdb"] {
        let [small, large] =
            clusters.each_ref().map(|cluster| cpu_seconds(tool(&[view, "-A"], cluster), 0));
        // Linear growth gives 4, quadratic growth 16.
        let ratio = large / small;
        assert!(ratio < 8.0, "{view}: four times the nodes take {ratio:.1} times as long");
    }
}

#[test]
fn a_large_drain_is_not_simulated_again_for_each_workload() {
    let cluster = cluster_of(50, 80);
    let plan = cpu_seconds(tool(&["drain-plan"], &cluster), 1);
    let ratio = cpu_seconds(preflight(6, &["--one-by-one"], &cluster), 1) / plan;
    assert!(ratio < 15.0, "six nodes take {ratio:.1} times as long as a plan for all");
}

#[test]
fn the_way_out_of_a_large_drain_avoids_every_outage() {
    let way = first_way(preflight(8, &[], &cluster_of(100, 80)));
    assert_eq!(way["downtime"], json!([]), "{way:#}");
}

#[test]
fn more_replicas_take_no_other_workload_down_until_the_uncordon() {
    let cluster = written(Busy { nodes: 20, full: 95, seed: 4 });
    let document = document(preflight(2, &[], &cluster));
    let losses = document["losses"].as_array().unwrap().iter();
    let as_it_is = losses.filter(|loss| loss["after"]["least"] == 0).count();
    let downtime = document["ways"][0]["downtime"].as_array().unwrap();
    let long = downtime.iter().filter(|down| down.to_string().contains("uncordon")).count();
    assert!((1..=as_it_is).contains(&long), "{as_it_is} without changes, and {downtime:#?}");
}

#[test]
fn nodes_that_are_drained_one_by_one_take_more_replicas() {
    let way = first_way(preflight(6, &["--one-by-one"], &cluster_of(6, 30)));
    let before = way["before"].to_string();
    assert!(before.contains("kubectl scale") && !before.contains("kubectl cordon"), "{way:#}");
}
