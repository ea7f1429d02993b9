//! Measures commands on realistic busy clusters: `cargo bench --bench busy`.
//!
//! The first table shows how time and memory grow (`growth`), and the second what an incident costs
//! (`damage`). The third has the CPU time of other commands (including reading their file), the time
//! with `-o name` (which skips the search for a fix), and the number of `unknown` verdicts.
//! `-- growth drain` runs only the named rows. `-- write NODES FULL SEED [dated|damaged]` prints a
//! cluster that is FULL percent full, for manual testing.
//! `BASELINE=BINARY` adds a table that compares each question with that binary.

#![allow(clippy::unwrap_used)]

mod cluster;
mod damage;
mod growth;
mod incident;
#[path = "../../tests/support/switches.rs"]
mod switches;
mod tool;

use std::fs::File;
use std::io::BufWriter;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use cluster::{BusyCluster, SingleReplicaCluster, node_name};
use serde_json::Value;
use tempfile::TempDir;

const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/high-availability.yaml");

/// Number of clusters in the single-node drain benchmark. Each has its own seed.
const CLUSTER_COUNT: usize = 100;
const NODE_COUNTS: [usize; 7] = [10, 20, 30, 50, 100, 200, 300];
const FULL_PERCENTS: [u32; 6] = [50, 60, 70, 80, 90, 95];

/// The time of a single run varies too much.
const MIN_REPETITIONS: usize = 3;
/// Further repetitions stop once the runs add up to this time.
const TIME_BUDGET: Duration = Duration::from_secs(4);
const MAX_REPETITIONS: usize = 25;

fn main() {
    let words: Vec<String> = std::env::args().skip(1).filter(|word| word != "--bench").collect();
    if let [write, nodes, full, seed, state @ ..] = words.as_slice()
        && write == "write"
    {
        let (nodes, full, seed) =
            (nodes.parse().unwrap(), full.parse().unwrap(), seed.parse().unwrap());
        let busy = BusyCluster { nodes, percent_full: full, seed };
        let out = BufWriter::new(std::io::stdout().lock());
        return match state.first().map(String::as_str) {
            None | Some("") => busy.write(out).unwrap(),
            Some(state) => {
                let objects = incident::apply(busy.objects().collect(), seed, state == "damaged");
                cluster::write_list(objects.into_iter(), out).unwrap();
            }
        };
    }
    let is_selected = |row: &str| words.is_empty() || words.iter().any(|word| word == row);
    let folder = TempDir::new().unwrap();
    let ordinary = |nodes| write_cluster(&folder, BusyCluster { nodes, percent_full: 80, seed: 1 });
    if is_selected("growth") {
        growth::bench(&folder);
    }
    if is_selected("damage") {
        damage::bench(&folder);
    }
    println!("| row | question | CPU time | `-o name` | `unknown` |\n|---|---|---|---|---|");
    if is_selected("drain") {
        bench_single_node_drains(&folder);
    }
    if is_selected("each") {
        bench_preflight("each", "`--each` of 100 nodes", &["--each"], &ordinary(100));
    }
    if is_selected("one-by-one") {
        let ten = first_node_names(10);
        for nodes in [10, 100] {
            let label = format!("`--one-by-one` over ten nodes of {nodes}");
            let words = args_with_nodes(&["--one-by-one"], &ten);
            bench_preflight("one-by-one", &label, &words, &ordinary(nodes));
        }
        let three = ["--one-by-one", "cp-1", "cp-2", "cp-3"];
        let label = "`--one-by-one` over the high-availability example";
        bench_preflight("one-by-one", label, &three, Path::new(EXAMPLE));
    }
    if is_selected("at-once") {
        for nodes in [20, 100] {
            let label = format!("a drain of {nodes} of 300 nodes at once");
            let names = first_node_names(nodes);
            bench_preflight("at-once", &label, &args_with_nodes(&[], &names), &ordinary(300));
        }
    }
    if is_selected("plan") {
        let crowded = folder.path().join("crowded.json");
        SingleReplicaCluster::CROWDED
            .write(BufWriter::new(File::create(&crowded).unwrap()))
            .unwrap();
        for (label, file) in [("300 nodes", ordinary(300)), ("7 crowded nodes", crowded)] {
            let took = median_times(&["drain-plan"], &file);
            print_row("plan", &format!("`drain-plan` of {label}"), took, "");
        }
    }
    if is_selected("replicas") {
        for replicas in [500, 5000] {
            let file = folder.path().join("deployment.json");
            cluster::write_large_deployment(replicas, File::create(&file).unwrap()).unwrap();
            let took = median_times(&["rollout-preflight", "-A"], &file);
            print_row("replicas", &format!("one rollout of {replicas} replicas"), took, "");
        }
    }
    let views: [&[&str]; 3] = [&["verify"], &["placement", "-A"], &["pdb", "-A"]];
    for words in views.into_iter().filter(|words| is_selected(words[0])) {
        for nodes in [300, 3000] {
            let took = median_times(words, &ordinary(nodes));
            print_row(words[0], &format!("`{}`, {nodes} nodes", words.join(" ")), took, "");
        }
    }
    tool::print_comparisons();
}

fn first_node_names(nodes: usize) -> Vec<String> {
    (0..nodes).map(node_name).collect()
}

fn args_with_nodes<'w>(words: &[&'w str], nodes: &'w [String]) -> Vec<&'w str> {
    words.iter().copied().chain(nodes.iter().map(String::as_str)).collect()
}

fn write_cluster(folder: &TempDir, busy: BusyCluster) -> PathBuf {
    write_cluster_in(folder, busy, "")
}

/// `state` is the last argument of `write`.
fn write_cluster_in(folder: &TempDir, busy: BusyCluster, state: &str) -> PathBuf {
    let name = format!("{}-{}-{}{state}.json", busy.nodes, busy.percent_full, busy.seed);
    let path = folder.path().join(name);
    if !path.exists() {
        // A subprocess writes it, because the peak memory of a child includes that of its parent.
        let mut writer = Command::new(std::env::current_exe().unwrap());
        let numbers = [busy.nodes as u64, busy.percent_full.into(), busy.seed];
        writer.arg("write").args(numbers.map(|number| number.to_string())).arg(state);
        assert!(writer.stdout(File::create(&path).unwrap()).status().unwrap().success());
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
        &unknown_count,
    );
    print_row(
        "drain",
        "the longest of them",
        [times[CLUSTER_COUNT - 1], without_plans[CLUSTER_COUNT - 1]],
        "",
    );
}

/// Measures a preflight and prints its row.
fn bench_preflight(name: &str, label: &str, words: &[&str], file: &Path) {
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
    print_row(name, label, [took, without_plans], &unknown_count);
}

/// Returns the median CPU time of a command with and without the search for a fix.
fn median_times(words: &[&str], file: &Path) -> [Duration; 2] {
    [median_time(&mut || timed_run(words, file).0), time_without_plans(words, file)]
}

fn time_without_plans(words: &[&str], file: &Path) -> Duration {
    median_time(&mut || timed_run(&[words, &["-o", "name"]].concat(), file).0)
}

fn print_row(name: &str, label: &str, times: [Duration; 2], unknown_count: &str) {
    let [took, without_plans] = times.map(|time| time.as_secs_f64());
    println!("| {name} | {label} | {took:.2} s | {without_plans:.2} s | {unknown_count} |");
}

fn median_time(measure: &mut dyn FnMut() -> Duration) -> Duration {
    let mut times: Vec<Duration> = (0..MIN_REPETITIONS).map(|_| measure()).collect();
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
    let run = tool::run(words, file);
    (run.cpu_time, run.output)
}
