//! Compares the tool on large clusters with other programs that read the same bytes: `cargo bench
//! --bench scale`.
//!
//! Loads a generated cluster into a real etcd and API server, alternates each command with its
//! baseline five times, and prints one table of medians. Fails if the live result differs from the
//! result on files with every object. `-- NODES PODS` overrides the default of 5,000 nodes and
//! 150,000 pods. `-- serve NODES PODS` only starts the cluster, for manual testing.

#![allow(clippy::unwrap_used, clippy::panic)]

mod cluster;
#[path = "../../tests/control_plane/components.rs"]
mod components;
mod control_plane;
#[path = "../../tests/support/switches.rs"]
mod switches;

use std::ffi::OsStr;
use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use cluster::{ClusterSize, DRAINED_NODE};
use control_plane::ControlPlane;
use gpustack_ha::cluster::files;
use serde::de::IgnoredAny;
use serde_json::Value;
use tempfile::TempDir;
use wait4::Wait4;

const TOOL: &str = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");

/// Number of runs of each command.
const REPETITIONS: usize = 5;

fn main() {
    let words: Vec<String> = std::env::args().skip(1).filter(|word| word != "--bench").collect();
    let number = |index: usize| words.get(index).and_then(|word| word.parse().ok());
    match words.first().map(String::as_str) {
        // These steps run as subprocesses, because the peak memory of a child includes that of its
        // parent.
        Some("fill") => {
            let size = ClusterSize {
                nodes: number(1).unwrap(),
                pods: number(2).unwrap(),
                narrow: words[3] == "narrow",
            };
            control_plane::fill_etcd(&words[4], size, &words[5]);
        }
        Some("serve") => {
            let size =
                ClusterSize { nodes: number(1).unwrap(), pods: number(2).unwrap(), narrow: false };
            let control_plane = ControlPlane::start(&components::ensure_built().unwrap(), size);
            println!("{}\nEnter ends it", control_plane.kubeconfig().display());
            let _ = std::io::stdin().read_line(&mut String::new());
        }
        Some("compare") => assert_same_as_files(Path::new(&words[1]), Path::new(&words[2])),
        Some("write-yaml") => write_yaml(Path::new(&words[1]), number(2).unwrap()),
        // Reading a file, and the baselines that only skip over its content.
        Some("read") => {
            files::read(&[PathBuf::from(&words[1])], false).unwrap();
        }
        Some("skip-json") => {
            let text = std::fs::read(&words[1]).unwrap();
            serde_json::from_slice::<IgnoredAny>(&text).unwrap();
        }
        Some("skip-yaml") => {
            let text = std::fs::read_to_string(&words[1]).unwrap();
            let budget = serde_saphyr::options! { budget: None };
            serde_saphyr::from_str_with_options::<IgnoredAny>(&text, budget).unwrap();
        }
        _ => bench(number(0).unwrap_or(5000), number(1).unwrap_or(150_000)),
    }
}

fn plugin_command(words: &[&str], kubeconfig: &Path) -> Command {
    let mut command = Command::new(TOOL);
    command.args(words).arg("--kubeconfig").arg(kubeconfig);
    command.args(["--request-timeout", "0"]);
    command
}

fn self_command(words: &[&str]) -> Command {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args(words);
    command
}

/// The time and memory that a command used.
#[derive(Clone, Copy)]
struct Measurement {
    time: Duration,
    /// Peak resident memory, in KiB.
    memory: u64,
}

fn measure(command: &mut Command) -> Measurement {
    let start = Instant::now();
    let child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    let usage = child.wait4().unwrap();
    assert!(usage.status.code().is_some_and(|code| code < 2), "{command:?}");
    Measurement { time: start.elapsed(), memory: usage.rusage.maxrss / 1024 }
}

/// Returns the medians of a command and its baseline. They run alternately, so that other load on
/// the machine affects both.
fn measure_with_baseline(
    command: &mut dyn FnMut() -> Command,
    baseline: &mut dyn FnMut() -> Command,
    repetitions: usize,
) -> (Measurement, Measurement) {
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for _ in 0..repetitions {
        ours.push(measure(&mut command()));
        theirs.push(measure(&mut baseline()));
    }
    (median(ours), median(theirs))
}

fn median(mut all: Vec<Measurement>) -> Measurement {
    let middle = all.len() / 2;
    all.sort_by_key(|took| took.memory);
    let memory = all[middle].memory;
    all.sort_by_key(|took| took.time);
    Measurement { memory, ..all[middle] }
}

/// The result table, printed row by row.
struct Table;

impl Table {
    fn begin() -> Self {
        println!("| what | time, as a multiple of | memory | |\n|---|---|---|---|");
        Self
    }

    fn print_row(
        &self,
        label: &str,
        (took, baseline): (Measurement, Measurement),
        baseline_name: &str,
        note: &str,
    ) {
        let ratio = took.time.as_secs_f64() / baseline.time.as_secs_f64();
        let megabytes = took.memory / 1024;
        println!("| {label} | {ratio:.2} x {baseline_name} | {megabytes} MB | {note} |");
    }
}

/// Runs a preflight and returns its document, without the fields that depend on the source.
fn preflight_document(command: &mut Command) -> Value {
    let output = command.args(["-o", "json"]).output().unwrap();
    let mut document: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)));
    for part in ["source", "observedAt", "cluster", "drainCommand"] {
        document.as_object_mut().unwrap().remove(part);
    }
    document
}

/// Runs a command and returns the paths of its non-empty lists and the total bytes received.
fn requested_lists(command: &mut Command) -> (Vec<String>, u64) {
    let output = command.arg("--verbose").output().unwrap();
    let text = String::from_utf8(output.stderr).unwrap();
    let rows = text.lines().skip_while(|line| !line.starts_with("REQUEST")).skip(1);
    let (mut paths, mut bytes) = (Vec::new(), 0);
    for row in rows {
        let words: Vec<&str> = row.split_whitespace().collect();
        match words.as_slice() {
            ["in", "all", _, _, all, ..] => bytes = all.parse().unwrap(),
            [path, _, objects, ..] if objects.parse::<u64>().is_ok_and(|objects| objects > 0) => {
                paths.push((*path).to_owned())
            }
            _ => {}
        }
    }
    (paths, bytes)
}

/// Asserts that the live result matches the result on files with every object.
fn assert_same_as_files(kubeconfig: &Path, lists: &Path) {
    let live =
        preflight_document(&mut plugin_command(&["drain-preflight", DRAINED_NODE], kubeconfig));
    let mut offline = Command::new(TOOL);
    offline.args(["drain-preflight", DRAINED_NODE, "--complete", "-f"]).arg(lists);
    let offline = preflight_document(&mut offline);
    assert_eq!(live["verdict"], offline["verdict"]);
    assert_eq!(live["evictions"], offline["evictions"]);
    assert!(live["evictions"].as_array().unwrap().len() >= 30, "30 pods are on it");
    assert!(
        live["unserved"].to_string().contains("guard"),
        "the only backend of a webhook is on it"
    );
}

/// Runs `assert_same_as_files` in a subprocess, because the peak memory of later children includes
/// that of this process.
fn compare_in_subprocess(control_plane: &ControlPlane, lists: &TempDir) {
    let mut command = self_command(&["compare"]);
    assert!(command.arg(control_plane.kubeconfig()).arg(lists.path()).status().unwrap().success());
}

fn live_preflight_command(control_plane: &ControlPlane) -> Command {
    plugin_command(&["drain-preflight", DRAINED_NODE], &control_plane.kubeconfig())
}

/// Measures a live preflight of one node against downloading all pods.
fn bench_live_preflight(table: &Table, control_plane: &ControlPlane, label: &str) {
    let (_, bytes) = requested_lists(&mut live_preflight_command(control_plane));
    let all = ["/api/v1/pods".to_owned()];
    let both = measure_with_baseline(
        &mut || live_preflight_command(control_plane),
        &mut || control_plane.download_command(&all),
        REPETITIONS,
    );
    let note = format!("asks for {} MB, unpacked", bytes / 1_000_000);
    table.print_row(label, both, "curl of all pods", &note);
}

fn bench(nodes: usize, pods: usize) {
    let programs = components::ensure_built().unwrap();
    let table = Table::begin();
    let size = |nodes, pods, narrow| ClusterSize { nodes, pods, narrow };

    let both = measure_with_baseline(
        &mut || help_command(TOOL),
        &mut || help_command(programs.join("kubectl")),
        2 * REPETITIONS,
    );
    table.print_row("`--help`", both, "kubectl --help", "");
    let control_plane = ControlPlane::start(&programs, size(3, 60, false));
    let both = measure_with_baseline(
        &mut || live_preflight_command(&control_plane),
        &mut || control_plane.kubectl(&["get", "pods", "-A"]),
        REPETITIONS,
    );
    let label = "live preflight of a node, 3 nodes, 60 pods";
    table.print_row(label, both, "kubectl get pods -A", "");
    drop(control_plane);
    bench_yaml(&table, pods / 10);

    let fewer = ControlPlane::start(&programs, size(nodes / 10, pods / 10, false)).capture();
    let control_plane = ControlPlane::start(&programs, size(nodes, pods, false));
    let lists = control_plane.capture();
    compare_in_subprocess(&control_plane, &lists);
    let file = lists.path().join("pods.json").display().to_string();
    let both = measure_with_baseline(
        &mut || self_command(&["read", &file]),
        &mut || self_command(&["skip-json", &file]),
        REPETITIONS,
    );
    table.print_row(&format!("JSON of {pods} pods"), both, "serde_json skipping it", "");
    bench_all_nodes(&table, nodes, [lists.path(), fewer.path()], &["drain-preflight", "--each"]);
    bench_all_nodes(&table, nodes, [lists.path(), fewer.path()], &["drain-plan"]);

    bench_live_preflight(
        &table,
        &control_plane,
        &format!("live preflight of a node, {nodes} nodes, {pods} pods"),
    );
    control_plane.write_objects(size(nodes, pods, true), "Node");
    compare_in_subprocess(&control_plane, &control_plane.capture());
    bench_live_preflight(
        &table,
        &control_plane,
        "the same with only three nodes that take pods, the last ones",
    );
    for words in [["placement", "-A"], ["pdb", "-A"], ["leases", "-A"]] {
        let (paths, bytes) =
            requested_lists(&mut plugin_command(&words, &control_plane.kubeconfig()));
        let both = measure_with_baseline(
            &mut || plugin_command(&words, &control_plane.kubeconfig()),
            &mut || control_plane.download_command(&paths),
            REPETITIONS,
        );
        let note = format!("{} lists, {} MB", paths.len(), bytes / 1_000_000);
        let label = format!("`{}`", words.join(" "));
        table.print_row(&label, both, "curl of the lists it needs", &note);
    }
}

fn offline_command(words: &[&str], lists: &Path) -> Command {
    let mut command = Command::new(TOOL);
    command.args(words).args(["-o", "name", "--complete", "-f"]).arg(lists);
    command
}

/// Measures a command on the files in `lists`, with reading them as the baseline.
fn measure_on_files(words: &[&str], lists: &Path) -> (Measurement, Measurement) {
    let folder = lists.display().to_string();
    measure_with_baseline(
        &mut || offline_command(words, lists),
        &mut || self_command(&["read", &folder]),
        REPETITIONS,
    )
}

/// Measures a command that covers every node of a snapshot, and again on a tenth of the nodes.
fn bench_all_nodes(table: &Table, nodes: usize, [lists, fewer]: [&Path; 2], words: &[&str]) {
    let (both, few) = (measure_on_files(words, lists), measure_on_files(words, fewer));
    let cost = |(whole, read): (Measurement, Measurement), nodes: usize| {
        whole.time.saturating_sub(read.time).as_secs_f64() / nodes as f64
    };
    let growth = cost(both, nodes) / cost(few, nodes / 10);
    let note = format!("cost per node {growth:.2} x that of {} nodes", nodes / 10);
    let label = format!("`{}` of {nodes} nodes", words.join(" "));
    table.print_row(&label, both, "reading the snapshot", &note);
}

/// Writes pods as `kubectl get -o yaml` prints them.
fn write_yaml(file: &Path, pods: usize) {
    let size = ClusterSize { nodes: pods / 30 + 1, pods, narrow: false };
    let mut out = BufWriter::new(File::create(file).unwrap());
    writeln!(out, "apiVersion: v1\nkind: List\nitems:").unwrap();
    for item in cluster::generate_lists(size).swap_remove(0).items {
        let mut object: Value = serde_json::from_str(&item.text).unwrap();
        object["apiVersion"] = "v1".into();
        object["kind"] = "Pod".into();
        for (index, line) in serde_yaml::to_string(&object).unwrap().lines().enumerate() {
            writeln!(out, "{} {line}", if index == 0 { "-" } else { " " }).unwrap();
        }
    }
    out.into_inner().unwrap().sync_all().unwrap();
}

fn bench_yaml(table: &Table, pods: usize) {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("pods.yaml");
    let name = file.display().to_string();
    assert!(self_command(&["write-yaml", &name, &pods.to_string()]).status().unwrap().success());
    let megabytes = std::fs::metadata(&file).unwrap().len() as f64 / 1e6;
    let both = measure_with_baseline(
        &mut || self_command(&["read", &name]),
        &mut || self_command(&["skip-yaml", &name]),
        REPETITIONS,
    );
    let note = format!("{:.1} ms per MB", both.0.time.as_secs_f64() * 1e3 / megabytes);
    table.print_row(&format!("YAML of {pods} pods"), both, "serde-saphyr skipping it", &note);
}

fn help_command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.arg("--help");
    command
}
