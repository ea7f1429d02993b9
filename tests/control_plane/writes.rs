//! Runs `drain`, `failover-drill` and the scripts while somebody else changes the cluster. They all
//! have only the role that the first release prints for `drain --prepare`.

mod connections;
mod daemons;
mod data;
mod drains;
mod drills;
mod finished;
mod kills;
mod models;
mod nights;
pub mod real_gpustack;
mod resumes;
mod returns;
mod scene;
mod scripts;
mod waits;

use std::path::Path;

use libtest_mimic::Trial;

use crate::real_chart::journey::Step;
use crate::tools::{self, HELM4};
use crate::{harness, sample, switches};

pub use self::scene::workload;

/// The variable that names the scenario, or the seed of `kills`, in the trial's own process.
pub const WRITES_ENV_VAR: &str = "CONTROL_PLANE_WRITES";

/// The name of a test, its workloads as `scene::run` takes them, and its steps.
type Scenario = (&'static str, &'static str, fn(&scene::Scene<'_>) -> Step);

fn scenarios() -> impl Iterator<Item = &'static Scenario> {
    drains::SCENARIOS
        .iter()
        .chain(scripts::SCENARIOS)
        .chain(data::SCENARIOS)
        .chain(waits::SCENARIOS)
        .chain(drills::SCENARIOS)
        .chain(nights::SCENARIOS)
        .chain(connections::SCENARIOS)
        .chain(returns::SCENARIOS)
        .chain(finished::SCENARIOS)
        .chain(daemons::SCENARIOS)
        .chain(models::SCENARIOS)
}

pub fn trials() -> Vec<Trial> {
    let run = |name: &str| harness::run_isolated_trial(&[(WRITES_ENV_VAR, Path::new(name))]);
    let seeds = switches::seeds_or(sample::first(0..kills::VARIANTS, 1)).into_iter();
    let kills = seeds.map(|seed| {
        tools::trial(format!("writes-kills-{seed}"), &[HELM4], move || run(&seed.to_string()))
    });
    let seeds = switches::seeds_or(sample::first(0..8, 1)).into_iter();
    let resumes = seeds.map(|seed| {
        Trial::test(format!("writes-night-kills-{seed}"), move || run(&format!("resumes-{seed}")))
    });
    kills
        .chain(resumes)
        .chain(
            scenarios().map(|(name, ..)| Trial::test(format!("writes-{name}"), move || run(name))),
        )
        .collect()
}

pub fn run_trial(name: &Path, components: &Path) -> Vec<String> {
    let name = name.to_string_lossy();
    match scenarios().find(|(known, ..)| *known == name) {
        Some((_, workloads, steps)) => scene::run(workloads, components, steps),
        None if let Some(seed) = name.strip_prefix("resumes-") => {
            scene::run(resumes::WORKLOADS, components, |scene| {
                resumes::run(scene, seed.parse().expect("a seed"))
            })
        }
        None => {
            scene::run("", components, |scene| kills::run(scene, name.parse().expect("a seed")))
        }
    }
}
