//! Generates random cluster states from seeds. They are run and compared like the states in
//! `states/`, and the results are summarized in a table.
//!
//! The seed range selects the generator:
//!
//! - Below 10,000: mostly one hard scenario (`scenarios.rs`) in random surroundings.
//! - From 10,000: little free capacity (`crowded.rs`).
//! - From 20,000: larger clusters with many workloads (`busy.rs`).
//! - From 30,000: replacements that differ from the evicted pod (`next_pod.rs`).

mod busy;
mod chart;
mod crowded;
mod next_pod;
mod scenarios;
mod workloads;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use libtest_mimic::{Failed, Trial};
use serde_json::{Map, Value, json};

use scenarios::Scenario;

use crate::switches;

/// The generator version. Increment it whenever a seed would produce a different state.
const GENERATOR_VERSION: u32 = 6;

/// The seeds that run if `SEEDS` is not set.
const DEFAULT_SEEDS: RangeInclusive<u64> = 1..=30;

/// The first seed of the clusters with plain workloads and little free capacity.
const FIRST_CROWDED_SEED: u64 = 10_000;

/// The first seed of the busy clusters.
const FIRST_BUSY_SEED: u64 = 20_000;

/// The first seed of the clusters whose replacements differ from the evicted pods.
const FIRST_NEXT_POD_SEED: u64 = 30_000;

/// Returns the seeds to run. With `STATES`, none runs by default.
pub fn seeds() -> Vec<u64> {
    if switches::STATES.is_on() {
        return switches::seeds_or([]);
    }
    switches::seeds_or(crate::sample::first(DEFAULT_SEEDS, 4))
}

/// Writes the state of a seed to `target/random/` and returns the file.
pub fn write_state(seed: u64) -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("target/random");
    fs::create_dir_all(&folder).expect("the folder of random states");
    let file = folder.join(format!("random-{seed}.yaml"));
    fs::write(&file, GeneratedState::new(seed).to_yaml()).expect("a state file");
    file
}

/// A generated state.
struct GeneratedState {
    head: Value,
    objects: Vec<Value>,
    scenarios: BTreeSet<&'static str>,
}

impl GeneratedState {
    fn new(seed: u64) -> Self {
        let mut generator = Generator::new(seed);
        let steps = if seed < FIRST_CROWDED_SEED {
            let scenario = generator.generate_nodes();
            generator.maybe_add_priority_classes();
            generator.add_scenario(scenario);
            generator.add_workloads();
            generator.generate_steps()
        } else if seed < FIRST_BUSY_SEED {
            generator.generate_crowded_cluster()
        } else if seed < FIRST_NEXT_POD_SEED {
            generator.generate_busy_cluster()
        } else {
            generator.generate_changed_templates()
        };
        let hard: Vec<&str> = generator.scenarios.iter().copied().collect();
        let title = format!("seed {seed} of generator {GENERATOR_VERSION}: {}", hard.join(", "));
        let head = json!({"kind": "State", "title": title, "rule": "random", "nodes": generator.nodes, "place": generator.place,
            "probe": generator.probes, "steps": steps});
        Self { head, objects: generator.objects, scenarios: generator.scenarios }
    }

    fn to_yaml(&self) -> String {
        let documents: Vec<String> = [&self.head]
            .into_iter()
            .chain(&self.objects)
            .map(|object| serde_saphyr::to_string(object).expect("YAML"))
            .collect();
        documents.join("---\n")
    }
}

/// The minimum percentage of states that must contain each hard scenario. A bad outcome is known in
/// advance only if the state is built for it; the result table shows how many really had one.
const MIN_SCENARIO_PERCENTS: [(&str, usize); 7] = [
    (scenarios::UNFINISHED, 33),
    (scenarios::PORT, 10),
    (scenarios::SPREAD, 10),
    (scenarios::FINALIZER, 10),
    (scenarios::REFILL, 10),
    (chart::CHART, 30),
    // Problems that `kubectl drain --dry-run=server` does not check, or checks only once.
    (scenarios::MISSED_BY_DRY_RUN, 25),
];

/// Checks, without a cluster, that the seeds contain enough hard scenarios and are deterministic.
pub fn selftest() -> Trial {
    Trial::test("random::holds its shares of hard states", || {
        let mut problems = Vec::new();
        let states: Vec<GeneratedState> = (1..=1000).map(GeneratedState::new).collect();
        for (scenario, share) in MIN_SCENARIO_PERCENTS {
            let count = states.iter().filter(|state| state.scenarios.contains(scenario)).count();
            if count * 100 < states.len() * share {
                problems
                    .push(format!("{scenario} in {count} of {}, wanted {share} %", states.len()));
            }
        }
        for (scenario, _) in MIN_SCENARIO_PERCENTS {
            if DEFAULT_SEEDS
                .filter(|seed| GeneratedState::new(*seed).scenarios.contains(scenario))
                .count()
                < 2
            {
                problems.push(format!("the fixed seeds hold {scenario} less than twice"));
            }
        }
        if GeneratedState::new(7).to_yaml() != GeneratedState::new(7).to_yaml() {
            problems.push("seed 7 is two states".to_owned());
        }
        if problems.is_empty() { Ok(()) } else { Err(Failed::from(problems.join("\n"))) }
    })
}

/// A SplitMix64 random generator, which gives the same numbers on every machine.
struct SplitMix64(u64);

impl SplitMix64 {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.next() % bound as u64).expect("a small number")
    }

    fn chance(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    fn pick<T: Clone>(&mut self, among: &[T]) -> T {
        among[self.below(among.len())].clone()
    }
}

/// The namespaces of the generated workloads. Probes also create pods in `other`, where nothing
/// runs.
const NAMESPACES: [&str; 2] = ["app", "tenant"];

struct Generator {
    rng: SplitMix64,
    nodes: Vec<Value>,
    names: Vec<String>,
    drained: Vec<String>,
    /// The hard scenarios that the state contains.
    scenarios: BTreeSet<&'static str>,
    place: BTreeMap<String, Vec<String>>,
    probes: Vec<Value>,
    objects: Vec<Value>,
    /// Steps that the scenario needs before all others.
    first_steps: Vec<Value>,
    /// Number of pods in each namespace, for sizing quotas.
    pods: BTreeMap<String, usize>,
    /// The namespace and name of each Deployment that a step may scale or restart.
    deployments: Vec<(String, String)>,
    chart: bool,
    kueue: bool,
    bare_pods: bool,
    /// Drain flags that the scenario forces on or off.
    flags: BTreeMap<&'static str, bool>,
}

/// Drain flags that would defeat a scenario.
const CONFLICTING_FLAGS: [&str; 7] = [
    "--disable-eviction",
    "--timeout=20s",
    "--timeout=45s",
    "--grace-period=0",
    "--grace-period=5",
    "--pod-selector=team=red",
    "--skip-wait-for-delete-timeout=1",
];

impl Generator {
    fn new(seed: u64) -> Self {
        Self {
            rng: SplitMix64((seed + (u64::from(GENERATOR_VERSION) << 32)).wrapping_mul(0x2545_f491_4f6c_dd1d)),
            nodes: Vec::new(),
            names: Vec::new(),
            drained: Vec::new(),
            scenarios: BTreeSet::new(),
            place: BTreeMap::new(),
            probes: Vec::new(),
            objects: NAMESPACES
                .iter()
                .chain(&["other"])
                .map(|name| json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}))
                .collect(),
            first_steps: Vec::new(),
            pods: BTreeMap::new(),
            deployments: Vec::new(),
            chart: false,
            kueue: false,
            bare_pods: false,
            flags: BTreeMap::new(),
        }
    }

    /// Generates the nodes, picks those to drain, and returns the scenario.
    fn generate_nodes(&mut self) -> Scenario {
        let scenario = self.rng.pick(&scenarios::WEIGHTED_SCENARIOS);
        self.chart = self.rng.chance(38);
        let count = if scenario.needs_another_node() {
            self.rng.pick(&[2, 2, 2, 3, 3, 3, 3, 4, 4, 5])
        } else {
            self.rng.pick(&[1, 2, 2, 2, 3, 3, 3, 3, 3, 4, 4, 5, 6])
        };
        let zones = self.rng.pick(&[0, 2, 2, 3]);
        let control_plane = self.chart && self.rng.chance(40);
        for index in 1..=count {
            let name = format!("n{index}");
            let mut labels = Map::new();
            if zones > 0 && !self.rng.chance(8) {
                let zone = if self.rng.chance(70) { index % zones } else { self.rng.below(zones) };
                labels.insert("topology.kubernetes.io/zone".to_owned(), json!(format!("z{zone}")));
            }
            if self.rng.chance(40) {
                labels.insert("pool".to_owned(), json!(self.rng.pick(&["a", "b"])));
            }
            let mut taints = Vec::new();
            if control_plane && index <= 3 {
                labels.insert("node-role.kubernetes.io/control-plane".to_owned(), json!(""));
                taints.push(
                    json!({"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}),
                );
            }
            if index > 1 && self.rng.chance(15) {
                let effect =
                    self.rng.pick(&["NoSchedule", "NoSchedule", "PreferNoSchedule", "NoExecute"]);
                taints.push(json!({"key": "dedicated", "value": "gpu", "effect": effect}));
            }
            let mut node = json!({"name": name, "labels": labels, "taints": taints});
            // The chart's components have priorities, and would preempt other pods on small nodes.
            if !self.chart && self.rng.chance(22) {
                node["allocatable"] = self.rng.pick(&[
                    json!({"cpu": "2"}),
                    json!({"cpu": "1"}),
                    json!({"pods": "3"}),
                    json!({"memory": "1Gi"}),
                ]);
            }
            if count > 1 && self.rng.chance(3) {
                node["notReady"] = json!(true);
            }
            self.nodes.push(node);
            self.names.push(name);
        }
        let first = if self.rng.chance(75) { 0 } else { self.rng.below(count) };
        self.drained = vec![self.names[first].clone()];
        while self.drained.len() < count && self.rng.chance(18) {
            let other = self.rng.pick(&self.names);
            if !self.drained.contains(&other) {
                self.drained.push(other);
            }
        }
        scenario
    }

    /// Generates the steps before the drain, and the drain itself.
    fn generate_steps(&mut self) -> Vec<Value> {
        let others: Vec<String> =
            self.names.iter().filter(|name| !self.drained.contains(name)).cloned().collect();
        let mut steps = std::mem::take(&mut self.first_steps);
        let must_not_finish = self.scenarios.contains(scenarios::UNFINISHED);
        if !others.is_empty() && self.rng.chance(22) {
            let other = self.rng.pick(&others);
            if self.rng.chance(35) {
                steps.push(json!({"cordon": [other]}));
            } else {
                // Drain another node first. It is either uncordoned afterwards or forgotten.
                steps.push(
                    json!({"drainBefore": {"nodes": [other], "flags": ["--ignore-daemonsets", "--delete-emptydir-data", "--force"]}}),
                );
                if self.rng.chance(60) {
                    steps.push(json!({"uncordon": [other]}));
                }
            }
        }
        if self.rng.chance(4) {
            steps.push(json!({"cordon": [self.drained[0]]}));
        }
        if !self.deployments.is_empty() && self.rng.chance(10) {
            let (namespace, name) = self.rng.pick(&self.deployments);
            let key = format!("Deployment/{namespace}/{name}");
            steps.push(if self.rng.chance(50) {
                json!({"restart": [key]})
            } else {
                json!({"scale": {key: self.rng.below(5)}})
            });
        }
        let force = if self.bare_pods { 85 } else { 20 };
        let mut chances =
            vec![("--ignore-daemonsets", 97), ("--delete-emptydir-data", 97), ("--force", force)];
        chances.extend(CONFLICTING_FLAGS.into_iter().zip([5, 2, 2, 3, 3, 3, 2]));
        let mut flags = Vec::new();
        for (flag, percent) in chances {
            let rolled = self.rng.chance(percent);
            let conflicts = must_not_finish && CONFLICTING_FLAGS.contains(&flag);
            let twice = flags.iter().any(|other: &&str| {
                flag.split_once('=').is_some_and(|(name, _)| other.starts_with(name))
            });
            if self.flags.get(flag).copied().unwrap_or(rolled && !conflicts) && !twice {
                flags.push(flag);
            }
        }
        steps.push(json!({"drain": {"nodes": self.drained, "flags": flags}}));
        steps
    }
}
