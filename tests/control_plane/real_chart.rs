//! Tests with GPUStack's real charts, which `package` takes from GPUStack's Python package.
//!
//! `journey` follows a user from the default values to a drained cluster, while `runtime` simulates
//! the chart's processes. `lint` compares `values lint` with what Helm renders for each key.

mod journey;
mod lint;
mod package;
mod runtime;

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::{self, Harness};
use crate::third_party::HELMS;

/// The variable that names the Helm binary in the trial's own process.
pub const HELM_ENV_VAR: &str = "CONTROL_PLANE_REAL_CHART";

pub fn trials() -> Vec<Trial> {
    let journeys = HELMS.iter().map(|helm| {
        Trial::test(format!("real-chart-{}", helm.name), || {
            package::ensure_downloaded()?;
            harness::run_isolated_trial(&[(HELM_ENV_VAR, &helm.binary()?)])
        })
    });
    journeys.chain(lint::trials()).collect()
}

pub fn run_trial(helm: &Path, components: &Path) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let state = root.join("tests/control_plane/real_chart/cluster.yaml");
    let charts = package::ensure_downloaded().expect("the charts");

    Harness::run(&state, components, |harness| {
        runtime::with_processes(&harness.cluster, || {
            let user = journey::User::new(harness, components, helm, &charts.operator);
            Vec::from_iter(journey::run(&user).err())
        })
    })
}
