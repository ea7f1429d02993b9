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
    println!("| command | seconds | against | seconds | ratio (range) |\n|---|---|---|---|---|");
    for (ours, theirs) in [
        ("placement", "get pods -A"),
        ("leases", "get pods -A"),
        (&format!("drain-preflight {node}"), &drain),
    ] {
        // This fills kubectl's cache of the server's resources.
        user.succeed(&format!("kubectl {theirs} {} > /dev/null", relay.flag))?;
        let (mut own, mut other, mut ratios) = (Vec::new(), Vec::new(), Vec::new());
        for pair in 0..PAIRS {
            own.push(seconds(&format!("kubectl gpustack-ha {ours}"))?);
            other.push(seconds(&format!("kubectl {theirs}"))?);
            ratios.push(own[pair] / other[pair]);
        }
        let [own, other, ratio] = [&mut own, &mut other, &mut ratios].map(|all| median(all));
        let range = format!("{:.2} to {:.2}", ratios[0], ratios[PAIRS - 1]);
        println!(
            "| `{ours}` | {own:.2} | `kubectl {theirs}` | {other:.2} | {ratio:.2} ({range}) |"
        );
    }
    Ok(())
}

/// Also sorts the numbers.
fn median(numbers: &mut [f64]) -> f64 {
    numbers.sort_by(f64::total_cmp);
    numbers[numbers.len() / 2]
}
