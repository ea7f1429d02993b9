//! Prints how CPU time and memory grow from 300 to 3,000 nodes, and how commands compare.
//!
//! `CLUSTER=FILE` selects the small cluster on which `audit` is compared with its three questions.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use tempfile::TempDir;
use wait4::Wait4;

use crate::cluster::BusyCluster;
use crate::{EXAMPLE, TOOL, write_cluster};

/// The first three are the questions that `audit` combines.
const QUESTIONS: [&[&str]; 5] = [
    &["drain-preflight", "--each"],
    &["rollout-preflight", "-A"],
    &["node-failure", "--each"],
    &["node-failure", "--each-zone"],
    &["audit"],
];
const EACH_NODE: usize = 2;
const EACH_ZONE: usize = 3;
const AUDIT: usize = 4;

/// Each round runs every question on every cluster, so that other load affects all of them.
const ROUNDS: usize = 3;

/// A quick command is repeated for this long, because the machine's speed changes within seconds.
const MIN_SECONDS: f64 = 8.0;

#[derive(Clone, Copy)]
struct Usage {
    seconds: f64,
    megabytes: f64,
}

/// Returns the mean time and the peak memory of as many runs as `MIN_SECONDS` needs.
fn measure(words: &[&str], file: &Path) -> Usage {
    let (mut total, mut runs) = (Usage { seconds: 0.0, megabytes: 0.0 }, 0.0);
    while total.seconds < MIN_SECONDS {
        let usage = measure_once(words, file);
        total.seconds += usage.seconds;
        total.megabytes = total.megabytes.max(usage.megabytes);
        runs += 1.0;
    }
    Usage { seconds: total.seconds / runs, ..total }
}

fn measure_once(words: &[&str], file: &Path) -> Usage {
    let mut command = Command::new(TOOL);
    command.args(words).args(["--complete", "-f"]).arg(file).stdout(Stdio::null());
    let usage = command.spawn().unwrap().wait4().unwrap();
    assert!(matches!(usage.status.code(), Some(0 | 1 | 3)), "{command:?}: {}", usage.status);
    Usage {
        seconds: (usage.rusage.utime + usage.rusage.stime).as_secs_f64(),
        megabytes: usage.rusage.maxrss as f64 / 1e6,
    }
}

/// Returns the median usage of each question on each file.
fn measure_all(files: &[PathBuf; 3]) -> [[Usage; 3]; 5] {
    let round = |_| QUESTIONS.map(|words| files.each_ref().map(|file| measure(words, file)));
    let rounds: [_; ROUNDS] = std::array::from_fn(round);
    std::array::from_fn(|question| {
        std::array::from_fn(|file| {
            let mut usages = rounds.map(|round| round[question][file]);
            usages.sort_by(|left, right| left.seconds.total_cmp(&right.seconds));
            usages[ROUNDS / 2]
        })
    })
}

pub fn bench(folder: &TempDir) {
    let busy = |nodes| write_cluster(folder, BusyCluster { nodes, percent_full: 70, seed: 1 });
    let small = std::env::var_os("CLUSTER").map_or_else(|| EXAMPLE.into(), PathBuf::from);
    let usages = measure_all(&[busy(300), busy(3000), small]);
    println!("| question | 300 nodes | 3,000 nodes | time ratio | memory ratio |");
    println!("|---|---|---|---|---|");
    for (words, [fewer, more, _]) in QUESTIONS.iter().zip(usages) {
        let [first, second] =
            [fewer, more].map(|it| format!("{:.2} s, {:.0} MB", it.seconds, it.megabytes));
        let (time, memory) = (more.seconds / fewer.seconds, more.megabytes / fewer.megabytes);
        println!("| `{}` | {first} | {second} | {time:.1} | {memory:.1} |", words.join(" "));
    }
    println!("\n| cluster | `--each-zone` / `--each` | `audit` / its three questions |");
    println!("|---|---|---|");
    for (file, label) in ["300 nodes", "3,000 nodes", "small"].into_iter().enumerate() {
        let seconds = usages.map(|usage| usage[file].seconds);
        let zones = seconds[EACH_ZONE] / seconds[EACH_NODE];
        let audit = seconds[AUDIT] / seconds[..3].iter().sum::<f64>();
        println!("| {label} | {zones:.1} | {audit:.1} |");
    }
    println!();
}
