//! A benchmark: compares the plugin with kubectl over a distant connection, with GPUStack's default
//! values on eight nodes. `docs/large-clusters.md` has its figures.

use std::path::Path;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::journey::{self, Step, UPGRADE, User, ensure};
use crate::relay::Relay;
use crate::switches;

pub const NAME: &str = "latency";

const PAIRS: usize = 15;

pub fn run_trial(components: &Path) -> Vec<String> {
    let nodes: Vec<Value> = (1..=8).map(|index| json!({"name": format!("n{index}")})).collect();
    super::lasting::run_on_nodes(&nodes, components, &compare_with_kubectl)
}

fn compare_with_kubectl(user: &User<'_>) -> Step {
    user.succeed(&format!("{UPGRADE} --install --create-namespace"))?;
    user.wait_until_settled();
    let milliseconds = switches::ROUND_TRIP.value().and_then(|value| value.parse().ok());
    let relay = Relay::start(Duration::from_millis(milliseconds.ok_or("ROUND_TRIP is no number")?));
    let nodes = journey::ready_nodes(user.api);
    let node = nodes["kueue-controller-manager"].first().ok_or("Kueue has no node")?;

    let seconds = |line: &str| {
        let start = Instant::now();
        let answer = user.run_silently(&format!("{line} {}", relay.flag));
        ensure(matches!(answer.exit, Some(0 | 1)), &answer.page)?;
        Ok::<_, String>(start.elapsed().as_secs_f64())
    };
    let drain = format!("drain {node} --ignore-daemonsets --delete-emptydir-data --dry-run=server");
    let baseline = switches::BASELINE.value();
    let baseline = baseline.as_deref().and_then(|binary| Path::new(binary).parent());
    println!("| command | seconds | against | seconds | ratio (range) |\n|---|---|---|---|---|");
    for (ours, theirs) in [
        ("placement --dry-run=none", "get pods -A"),
        ("leases", "get pods -A"),
        (&format!("drain-preflight {node}"), &drain),
        (&format!("drain-preflight {node} --dry-run=server"), &drain),
    ] {
        // This fills kubectl's cache of the server's resources.
        user.succeed(&format!("kubectl {theirs} {} > /dev/null", relay.flag))?;
        let line = format!("kubectl gpustack-ha {ours}");
        let (mut own, mut other, mut earlier) = (Vec::new(), Vec::new(), Vec::new());
        for _ in 0..PAIRS {
            own.push(seconds(&line)?);
            other.push(seconds(&format!("kubectl {theirs}"))?);
            if let Some(folder) = baseline {
                earlier.push(seconds(&format!("PATH='{}':$PATH {line}", folder.display()))?);
            }
        }
        print_row((ours, &own), (&format!("kubectl {theirs}"), &other));
        if baseline.is_some() {
            print_row((ours, &own), ("BASELINE", &earlier));
        }
    }
    Ok(())
}

fn print_row((ours, own): (&str, &[f64]), (theirs, other): (&str, &[f64])) {
    let mut ratios: Vec<f64> = own.iter().zip(other).map(|(own, other)| own / other).collect();
    let (own, other) = (median(&mut own.to_vec()), median(&mut other.to_vec()));
    let ratio = median(&mut ratios);
    let range = format!("{:.2} to {:.2}", ratios[0], ratios[PAIRS - 1]);
    println!("| `{ours}` | {own:.2} | `{theirs}` | {other:.2} | {ratio:.2} ({range}) |");
}

/// Also sorts the numbers.
fn median(numbers: &mut [f64]) -> f64 {
    numbers.sort_by(f64::total_cmp);
    numbers[numbers.len() / 2]
}
