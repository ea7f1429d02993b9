//! Tests with GPUStack's real charts, which `package` takes from GPUStack's Python package.
//!
//! `journey` follows a user from the default values to a drained cluster, while `runtime` simulates
//! the chart's processes. `values_files` follows one from the audit to the upgrades of three releases.
//! `lasting` takes the advised values through drains and restarts, and `layouts` through other clusters.
//! `incidents` breaks the installation, and repairs it as advised. `way_back` rolls the upgrade back.
//! `clean_bill` follows the advice until the audit passes. `lint` compares `values lint` with what Helm renders for each key.

mod clean_bill;
pub mod incidents;
pub mod journey;
pub mod lasting;
mod latency;
mod layouts;
mod lint;
pub mod package;
mod runtime;
mod values_files;
mod way_back;

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::{self, Harness};
use crate::tools::{self, HELM3, HELM4};
use crate::{sample, switches};

/// The variable that names the Helm binary in the trial's own process.
pub const HELM_ENV_VAR: &str = "CONTROL_PLANE_REAL_CHART";

/// The same, for the trial of `values_files`.
pub const VALUES_ENV_VAR: &str = "CONTROL_PLANE_VALUES_FILES";

/// The same, for the trial of `incidents`.
pub const INCIDENTS_ENV_VAR: &str = "CONTROL_PLANE_INCIDENTS";

/// The variable that names the Helm binary for the trial of `way_back`.
pub const WAY_BACK_ENV_VAR: &str = "CONTROL_PLANE_WAY_BACK";

/// The variable that names the trial of `lasting`.
pub const LASTING_ENV_VAR: &str = "CONTROL_PLANE_LASTING";

pub fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for (name, variable) in [
        ("real-chart", HELM_ENV_VAR),
        ("values-files", VALUES_ENV_VAR),
        ("incidents", INCIDENTS_ENV_VAR),
    ] {
        // Each takes minutes, and other trials cover the differences of Helm 3.
        trials.extend(sample::first([HELM4, HELM3], 1).map(|helm| {
            tools::trial(format!("{name}-{}", helm.name()), &[helm], move || {
                package::ensure_downloaded()?;
                harness::run_isolated_trial(&[(variable, &helm.path()?)])
            })
        }));
    }
    trials.extend(sample::first([HELM4, HELM3], 0).map(|helm| {
        tools::trial(format!("way-back-{}", helm.name()), &[helm], move || {
            package::ensure_downloaded()?;
            harness::run_isolated_trial(&[(WAY_BACK_ENV_VAR, &helm.path()?)])
        })
    }));
    // The journey covers three nodes.
    let sizes = sample::first(["2-nodes", "6-nodes", "3-weak-values"], 0);
    let layouts = sample::first(layouts::NAMES, 0).chain(sample::first(clean_bill::NAMES, 0));
    for name in sizes.into_iter().chain(layouts) {
        trials.push(tools::trial(format!("lasting-{name}"), &[HELM4], move || {
            package::ensure_downloaded()?;
            harness::run_isolated_trial(&[(LASTING_ENV_VAR, Path::new(name))])
        }));
    }
    if switches::ROUND_TRIP.is_on() {
        trials.push(tools::trial(latency::NAME, &[HELM4], || {
            package::ensure_downloaded()?;
            harness::run_isolated_trial(&[(LASTING_ENV_VAR, Path::new(latency::NAME))])
        }));
    }
    trials.extend(lint::trials());
    trials
}

pub fn run_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_as_user(helm, components, journey::run)
}

pub fn run_values_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_as_user(helm, components, values_files::run)
}

pub fn run_incidents_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_as_user(helm, components, incidents::run)
}

pub fn run_way_back_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_as_user(helm, components, way_back::run)
}

fn run_as_user(
    helm: &Path,
    components: &Path,
    steps: fn(&journey::User<'_>) -> journey::Step,
) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let state = root.join("tests/control_plane/real_chart/cluster.yaml");
    run_in_state(&state, helm, components, &steps)
}

fn run_in_state(
    state: &Path,
    helm: &Path,
    components: &Path,
    steps: &dyn Fn(&journey::User<'_>) -> journey::Step,
) -> Vec<String> {
    let charts = package::ensure_downloaded().expect("the charts");
    Harness::run(state, components, |harness| {
        runtime::with_processes(&harness.cluster, || {
            let user = journey::User::new(harness, components, helm, &charts.operator);
            Vec::from_iter(steps(&user).err())
        })
    })
}
