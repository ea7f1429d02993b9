//! Measures commands on realistic busy clusters: `cargo bench --bench busy`.
//!
//! Prints one table with the CPU time of each command (including reading its file), the time with
//! `-o name` (which skips the search for a fix), and the number of `unknown` verdicts. `-- drain
//! each` runs only the named rows. `-- write NODES FULL SEED` prints a cluster that is FULL percent
//! full, for manual testing.

#![allow(clippy::unwrap_used)]

mod cluster;

use std::fs::File;
use std::io::{BufWriter, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use cluster::{BusyCluster, SingleReplicaCluster, node_name};
use serde_json::Value;
use tempfile::TempDir;
use wait4::Wait4;

const TOOL: &str = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");
const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/high-availability.yaml");

/// Number of clusters in the single-node drain benchmark. Each has its own seed.
const CLUSTER_COUNT: usize = 100;
const NODE_COUNTS: [usize; 7] = [10, 20, 30, 50, 100, 200, 300];
const FULL_PERCENTS: [u32; 6] = [50, 60, 70, 80, 90, 95];

/// A command is not repeated once its runs add up to this time.
const TIME_BUDGET: Duration = Duration::from_secs(2);
const MAX_REPETITIONS: usize = 5;

fn main() {
    let words: Vec<String> = std::env::args().skip(1).filter(|word| word != "--bench").collect();
    if let [write, nodes, full, seed] = words.as_slice()
        && write == "write"
    {
        let (nodes, full, seed) =
            (nodes.parse().unwrap(), full.parse().unwrap(), seed.parse().unwrap());
        BusyCluster { nodes, percent_full: full, seed }
            .write(BufWriter::new(std::io::stdout().lock()))
            .unwrap();
        return;
    }
    let is_selected = |row: &str| words.is_empty() || words.iter().any(|word| word == row);
    let folder = TempDir::new().unwrap();
    let ordinary = |nodes| write_cluster(&folder, BusyCluster { nodes, percent_full: 80, seed: 1 });
    println!(
        "| row | question | processor time | at most | `-o name` | `unknown` |\n|---|---|---|---|---|---|"
    );
    if is_selected("drain") {
        bench_single_node_drains(&folder);
    }
    if is_selected("each") {
        for (nodes, limit) in [(100, 0.5), (300, 1.0)] {
            bench_preflight(
                "each",
                &format!("`--each` of {nodes} nodes"),
                &["--each"],
                &ordinary(nodes),
                limit,
            );
        }
    }
    if is_selected("one-by-one") {
        let ten = first_node_names(10);
        bench_preflight(
            "one-by-one",
            "`--one-by-one` over ten nodes of ten",
            &args_with_nodes(&["--one-by-one"], &ten),
            &ordinary(10),
            1.0,
        );
        bench_preflight(
            "one-by-one",
            "the same of 100",
            &args_with_nodes(&["--one-by-one"], &ten),
            &ordinary(100),
            1.0,
        );
        let three = ["--one-by-one", "cp-1", "cp-2", "cp-3"];
        bench_preflight(
            "one-by-one",
            "`--one-by-one` over the high-availability example",
            &three,
            Path::new(EXAMPLE),
            1.0,
        );
    }
    if is_selected("at-once") {
        for (nodes, limit) in [(20, 1.0), (100, 5.0)] {
            let label = format!("a drain of {nodes} of 300 nodes at once");
            bench_preflight(
                "at-once",
                &label,
                &args_with_nodes(&[], &first_node_names(nodes)),
                &ordinary(300),
                limit,
            );
        }
    }
    if is_selected("plan") {
        let crowded = folder.path().join("crowded.json");
        SingleReplicaCluster::CROWDED
            .write(BufWriter::new(File::create(&crowded).unwrap()))
            .unwrap();
        for (label, file) in [("300 nodes", ordinary(300)), ("7 crowded nodes", crowded)] {
            print_row(
                "plan",
                &format!("`drain-plan` of {label}"),
                median_times(&["drain-plan"], &file),
                3.0,
                "",
            );
        }
    }
    // Each has twice the limit of `drain-preflight --each`.
    for (row, words) in
        [("rollouts", ["rollout-preflight", "-A"]), ("failures", ["node-failure", "--each"])]
    {
        if is_selected(row) {
            let label = format!("`{}`, 300 nodes", words.join(" "));
            print_row(row, &label, median_times(&words, &ordinary(300)), 2.0, "");
        }
    }
    if is_selected("zones") {
        let took = median_times(&["node-failure", "--each-zone"], &ordinary(300));
        print_row("zones", "`node-failure --each-zone`, 300 nodes", took, 10.0, "");
    }
    if is_selected("audit") {
        print_row(
            "audit",
            "`audit`, 300 nodes",
            median_times(&["audit"], &ordinary(300)),
            15.0,
            "",
        );
    }
    if is_selected("replicas") {
        for (replicas, limit) in [(500, 0.2), (5000, 3.0)] {
            let file = folder.path().join("deployment.json");
            cluster::write_large_deployment(replicas, File::create(&file).unwrap()).unwrap();
            let took = median_times(&["rollout-preflight", "-A"], &file);
            print_row("replicas", &format!("one rollout of {replicas} replicas"), took, limit, "");
        }
    }
    if is_selected("verify") {
        for (nodes, limit) in [(300, 0.6), (3000, 6.0)] {
            let took = median_times(&["verify"], &ordinary(nodes));
            print_row("verify", &format!("`verify`, {nodes} nodes"), took, limit, "");
        }
    }
    for view in ["placement", "pdb"].into_iter().filter(|view| is_selected(view)) {
        for (nodes, limit) in [(300, 0.2), (3000, 2.0)] {
            let took = median_times(&[view, "-A"], &ordinary(nodes));
            print_row(view, &format!("`{view} -A`, {nodes} nodes"), took, limit, "");
        }
    }
}

fn first_node_names(nodes: usize) -> Vec<String> {
    (0..nodes).map(node_name).collect()
}

fn args_with_nodes<'w>(words: &[&'w str], nodes: &'w [String]) -> Vec<&'w str> {
    words.iter().copied().chain(nodes.iter().map(String::as_str)).collect()
}

fn write_cluster(folder: &TempDir, busy: BusyCluster) -> PathBuf {
    let path =
        folder.path().join(format!("{}-{}-{}.json", busy.nodes, busy.percent_full, busy.seed));
    if !path.exists() {
        busy.write(BufWriter::new(File::create(&path).unwrap())).unwrap();
    }
    path
}

/// Measures a single-node preflight in each of `CLUSTER_COUNT` clusters.
fn bench_single_node_drains(folder: &TempDir) {
    let (mut times, mut without_plans, mut unknown_count) = (Vec::new(), Vec::new(), 0);
    for seed in 0..CLUSTER_COUNT {
        let busy = BusyCluster {
            nodes: NODE_COUNTS[seed % NODE_COUNTS.len()],
            percent_full: FULL_PERCENTS[seed % FULL_PERCENTS.len()],
            seed: seed as u64,
        };
        let path = write_cluster(folder, busy);
        let node = node_name(seed % busy.nodes);
        let (took, document) = timed_preflight(&[&node], &path);
        without_plans.push(timed_run(&["drain-preflight", &node, "-o", "name"], &path).0);
        std::fs::remove_file(path).unwrap();
        times.push(took);
        unknown_count += usize::from(document["verdict"] == "unknown");
    }
    times.sort();
    without_plans.sort();
    let unknown_count = format!("{unknown_count} of {CLUSTER_COUNT} (at most 1)");
    print_row(
        "drain",
        &format!("one drain in {CLUSTER_COUNT} clusters: median"),
        [times[CLUSTER_COUNT / 2], without_plans[CLUSTER_COUNT / 2]],
        0.1,
        &unknown_count,
    );
    print_row(
        "drain",
        "the longest of them",
        [times[CLUSTER_COUNT - 1], without_plans[CLUSTER_COUNT - 1]],
        0.5,
        "",
    );
}

/// Measures a preflight and prints its row.
fn bench_preflight(name: &str, label: &str, words: &[&str], file: &Path, limit: f64) {
    let mut document = Value::Null;
    let took = median_time(&mut || {
        let (took, output) = timed_preflight(words, file);
        document = output;
        took
    });
    let unknown = |output: &&Value| output["verdict"] == "unknown";
    let unknown_count = match document["nodes"].as_array().filter(|_| words.contains(&"--each")) {
        Some(nodes) => format!("{} of {}", nodes.iter().filter(unknown).count(), nodes.len()),
        None => format!("{} of 1", usize::from(unknown(&&document))),
    };
    let without_plans = time_without_plans(&[&["drain-preflight"], words].concat(), file);
    print_row(name, label, [took, without_plans], limit, &unknown_count);
}

/// Returns the median CPU time of a command with and without the search for a fix.
fn median_times(words: &[&str], file: &Path) -> [Duration; 2] {
    [median_time(&mut || timed_run(words, file).0), time_without_plans(words, file)]
}

fn time_without_plans(words: &[&str], file: &Path) -> Duration {
    median_time(&mut || timed_run(&[words, &["-o", "name"]].concat(), file).0)
}

fn print_row(name: &str, label: &str, times: [Duration; 2], limit: f64, unknown_count: &str) {
    let [took, without_plans] = times.map(|time| time.as_secs_f64());
    println!(
        "| {name} | {label} | {took:.2} s | {limit} s | {without_plans:.2} s | {unknown_count} |"
    );
}

fn median_time(measure: &mut dyn FnMut() -> Duration) -> Duration {
    let mut times = Vec::new();
    while times.len() < MAX_REPETITIONS && times.iter().sum::<Duration>() < TIME_BUDGET {
        times.push(measure());
    }
    times.sort();
    times[times.len() / 2]
}

fn timed_preflight(words: &[&str], file: &Path) -> (Duration, Value) {
    let (took, output) = timed_run(&[&["drain-preflight", "-o", "json"], words].concat(), file);
    (took, serde_json::from_str(&output).unwrap())
}

/// Runs a command and returns its CPU time and output.
fn timed_run(words: &[&str], file: &Path) -> (Duration, String) {
    let mut command = Command::new(TOOL);
    command.args(words).args(["--complete", "-f"]).arg(file).stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut output = String::new();
    child.stdout.take().unwrap().read_to_string(&mut output).unwrap();
    let usage = child.wait4().unwrap();
    assert!(
        matches!(usage.status.code(), Some(0 | 1 | 3)),
        "{command:?} ended with {}",
        usage.status
    );
    std::io::stdout().flush().unwrap();
    (usage.rusage.utime + usage.rusage.stime, output)
}
