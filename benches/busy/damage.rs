//! Prints the CPU time and the memory of each command on a damaged cluster, as multiples of those on
//! the same cluster before its incident.

use tempfile::TempDir;

use crate::cluster::BusyCluster;
use crate::growth::{self, Usage};
use crate::write_cluster_in;

const QUESTIONS: [&str; 15] = [
    "audit",
    "verify",
    "placement -A",
    "pdb -A",
    "leases -A",
    "gpu",
    "stuck",
    "control-plane",
    "drain-preflight node-0001",
    "drain-preflight --each",
    "drain-plan",
    "node-failure node-0001",
    "node-failure --each",
    "node-failure --each-zone",
    "rollout-preflight -A",
];

/// The nodes and the seed of each cluster.
const CLUSTERS: [(usize, u64); 3] = [(30, 11), (300, 12), (1000, 13)];

/// The machine's speed changes within seconds, so the round with the median ratio counts.
const ROUNDS: usize = 3;

pub fn bench(folder: &TempDir) {
    let files = CLUSTERS.map(|(nodes, seed)| {
        let busy = BusyCluster { nodes, percent_full: 70, seed };
        ["dated", "damaged"].map(|state| write_cluster_in(folder, busy, state))
    });
    println!("| question | 30 nodes | 300 nodes | 1,000 nodes | most lines |");
    println!("|---|---|---|---|---|");
    for question in QUESTIONS {
        let words: Vec<&str> = question.split(' ').collect();
        let (mut cells, mut lines) = (Vec::new(), 0);
        for [healthy, damaged] in &files {
            let mut rounds =
                [(); ROUNDS].map(|()| [healthy, damaged].map(|file| growth::measure(&words, file)));
            rounds.sort_by(|a, b| time_ratio(*a).total_cmp(&time_ratio(*b)));
            let [before, after] = rounds[ROUNDS / 2];
            cells.push(describe(before, after));
            lines = lines.max(after.lines);
        }
        println!("| `{question}` | {} | {lines} |", cells.join(" | "));
    }
    println!();
}

fn time_ratio([healthy, damaged]: [Usage; 2]) -> f64 {
    damaged.seconds / healthy.seconds
}

fn describe(healthy: Usage, damaged: Usage) -> String {
    let (time, memory) = (time_ratio([healthy, damaged]), damaged.megabytes / healthy.megabytes);
    format!("{time:.1} ({:.2} s), {memory:.1}", damaged.seconds)
}
