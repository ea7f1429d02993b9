//! Prints how CPU time and memory grow from 300 to 3,000 nodes, and how commands compare.
//!
//! `CLUSTER=FILE` selects the small cluster on which `audit` is compared with its three questions.

use std::path::{Path, PathBuf};

use tempfile::TempDir;

use crate::cluster::BusyCluster;
use crate::{EXAMPLE, switches, tool, write_cluster};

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
const ROUNDS: usize = 5;

/// A quick command is repeated for this long, because the machine's speed changes within seconds.
const MIN_SECONDS: f64 = 3.0;

#[derive(Clone, Copy)]
pub struct Usage {
    pub seconds: f64,
    pub megabytes: f64,
    pub lines: usize,
}

/// Returns the mean time and the peak memory of as many runs as `MIN_SECONDS` needs.
pub fn measure(words: &[&str], file: &Path) -> Usage {
    let (mut total, mut runs) = (Usage { seconds: 0.0, megabytes: 0.0, lines: 0 }, 0.0);
    while total.seconds < MIN_SECONDS {
        let run = tool::run(words, file);
        total.seconds += run.cpu_time.as_secs_f64();
        total.megabytes = total.megabytes.max(run.peak_bytes as f64 / 1e6);
        total.lines = run.output.lines().count();
        runs += 1.0;
    }
    Usage { seconds: total.seconds / runs, ..total }
}

/// The usage of each question on each file.
type Round = [[Usage; 3]; 5];

/// Measures 300 nodes before and after 3,000, so that a drift of the machine's speed cancels out.
fn measure_round([fewer, more, small]: &[PathBuf; 3]) -> Round {
    QUESTIONS.map(|words| {
        let [before, more, after, small] = [fewer, more, fewer, small].map(|it| measure(words, it));
        [Usage { seconds: before.seconds.midpoint(after.seconds), ..before }, more, small]
    })
}

pub fn bench(folder: &TempDir) {
    let busy = |nodes| write_cluster(folder, BusyCluster { nodes, percent_full: 70, seed: 1 });
    let small = switches::CLUSTER.value().map_or_else(|| EXAMPLE.into(), PathBuf::from);
    let files = [busy(300), busy(3000), small];
    let rounds: [Round; ROUNDS] = std::array::from_fn(|_| measure_round(&files));
    // A ratio is taken within a round, because the machine's speed differs between rounds.
    let sorted = |figure: &dyn Fn(&Round) -> f64| {
        let mut all = rounds.each_ref().map(figure);
        all.sort_by(f64::total_cmp);
        all
    };
    let median = |figure: &dyn Fn(&Round) -> f64| sorted(figure)[ROUNDS / 2];
    println!("| question | 300 nodes | 3,000 nodes | time ratio (range) | memory ratio |");
    println!("|---|---|---|---|---|");
    for (index, words) in QUESTIONS.iter().enumerate() {
        let [first, second] = [0, 1].map(|file| {
            let seconds = median(&|it| it[index][file].seconds);
            format!("{seconds:.2} s, {:.0} MB", median(&|it| it[index][file].megabytes))
        });
        let times = sorted(&|it| it[index][1].seconds / it[index][0].seconds);
        let time =
            format!("{:.1} ({:.1} to {:.1})", times[ROUNDS / 2], times[0], times[ROUNDS - 1]);
        let memory = median(&|it| it[index][1].megabytes / it[index][0].megabytes);
        println!("| `{}` | {first} | {second} | {time} | {memory:.1} |", words.join(" "));
    }
    println!("\n| cluster | `--each-zone` / `--each` | `audit` / its three questions |");
    println!("|---|---|---|");
    for (file, label) in ["300 nodes", "3,000 nodes", "small"].into_iter().enumerate() {
        let zones = median(&|it| it[EACH_ZONE][file].seconds / it[EACH_NODE][file].seconds);
        let audit = median(&|it| {
            it[AUDIT][file].seconds / it[..3].iter().map(|usage| usage[file].seconds).sum::<f64>()
        });
        println!("| {label} | {zones:.1} | {audit:.1} |");
    }
    println!();
}
