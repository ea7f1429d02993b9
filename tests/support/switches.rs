//! Reads the environment variables that steer the tests and benchmarks. `tests/README.md` lists them.
#![allow(clippy::expect_used)]
#![allow(dead_code, reason = "each target uses only some switches")]

/// An environment variable. It is off if it is unset, empty or `0`.
#[derive(Clone, Copy)]
pub(crate) struct Switch(&'static str);

pub(crate) const ALL: Switch = Switch("ALL");
pub(crate) const SWEEPS: Switch = Switch("SWEEPS");
pub(crate) const SEEDS: Switch = Switch("SEEDS");
pub(crate) const BLESS: Switch = Switch("BLESS");
pub(crate) const VERBOSE: Switch = Switch("VERBOSE");
pub(crate) const CHART: Switch = Switch("CHART");

// The control plane.
pub(crate) const KUBERNETES: Switch = Switch("KUBERNETES");
pub(crate) const PLUGIN: Switch = Switch("PLUGIN");
pub(crate) const STATES: Switch = Switch("STATES");
pub(crate) const OBSERVE_ONLY: Switch = Switch("OBSERVE_ONLY");
pub(crate) const RECORD: Switch = Switch("RECORD");
pub(crate) const UPGRADES: Switch = Switch("UPGRADES");
pub(crate) const REAL_TIMES: Switch = Switch("REAL_TIMES");
pub(crate) const REAL_DRAINERS: Switch = Switch("REAL_DRAINERS");
pub(crate) const REAL_NODES: Switch = Switch("REAL_NODES");

// The benchmarks.
pub(crate) const BASELINE: Switch = Switch("BASELINE");
pub(crate) const ROUND_TRIP: Switch = Switch("ROUND_TRIP");
pub(crate) const CLUSTER: Switch = Switch("CLUSTER");

impl Switch {
    pub(crate) fn value(self) -> Option<String> {
        std::env::var(self.0).ok().filter(|value| means_on(value))
    }

    pub(crate) fn is_on(self) -> bool {
        self.value().is_some()
    }
}

pub(crate) fn means_on(value: &str) -> bool {
    !matches!(value, "" | "0")
}

/// Returns the seeds of `SEEDS`, or `default` if it is off.
pub(crate) fn seeds_or(default: impl IntoIterator<Item = u64>) -> Vec<u64> {
    match SEEDS.value() {
        Some(list) => parse_seeds(&list).expect("SEEDS has numbers and ranges, such as 7,10..20"),
        None => default.into_iter().collect(),
    }
}

/// Parses a comma-separated list of numbers and inclusive ranges.
pub(crate) fn parse_seeds(list: &str) -> Option<Vec<u64>> {
    let mut seeds = Vec::new();
    for part in list.split(',') {
        let (first, last) = part.split_once("..").unwrap_or((part, part));
        let range = first.trim().parse::<u64>().ok()?..=last.trim().parse().ok()?;
        if range.is_empty() {
            return None;
        }
        seeds.extend(range);
    }
    Some(seeds)
}
