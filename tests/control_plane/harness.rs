//! Common setup for trials: each runs in its own process, with a control plane and a loaded state.

use std::path::Path;
use std::sync::LazyLock;

use libtest_mimic::{Failed, Trial};

use crate::api::Api;
use crate::cluster::Cluster;
use crate::kubelet::Kubelets;
use crate::state::{Drain, State};
use crate::{COMPONENTS_ENV_VAR, components, load, outcome, run_state_isolated, switches};

/// Returns the binary under test. `PLUGIN` names another build, such as an optimized one.
pub fn plugin_binary() -> &'static str {
    static OTHER: LazyLock<Option<String>> = LazyLock::new(|| switches::PLUGIN.value());
    OTHER.as_deref().unwrap_or(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
}

/// A control plane with a loaded state and simulated kubelets.
pub struct Harness {
    pub cluster: Cluster,
    pub api: Api,
    state: State,
    pub kubelets: Kubelets,
}

impl Harness {
    /// Loads a state and returns the problems that `check` finds. Prints the components' logs if
    /// there are any.
    pub fn run(
        file: &Path,
        components: &Path,
        check: impl FnOnce(&Self) -> Vec<String>,
    ) -> Vec<String> {
        let state = State::read(file);
        let mut cluster = Cluster::start(components);
        let api = Api::new(&cluster.kubeconfig);
        let kubelets = Kubelets::start(&cluster, &state);
        load::load(&state, &api, &mut cluster);
        let harness = Self { cluster, api, state, kubelets };
        let problems = check(&harness);
        if !problems.is_empty() {
            println!("{}", harness.cluster.log_tails());
        }
        harness.kubelets.stop();
        problems
    }

    /// Runs the steps of the state up to its drain.
    pub fn run_steps(&self) -> &Drain {
        load::run_steps(&self.state, &self.api, &self.cluster, &self.kubelets)
    }
}

/// Builds a trial whose child process gets the path of the repository's `file` in `variable`.
pub fn trial(name: &str, variable: &'static str, file: &str) -> Trial {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
    Trial::test(name, move || run_isolated_trial(&[(variable, &file)]))
}

/// Runs a trial's child process with `environment` and the directory of the control-plane binaries.
pub fn run_isolated_trial(environment: &[(&str, &Path)]) -> Result<(), Failed> {
    let components = components::ensure_built()?;
    report_result(run_state_isolated(
        &[environment, &[(COMPONENTS_ENV_VAR, &components)]].concat(),
    )?)
}

/// Reports the output of a child process if it failed or `VERBOSE` is set.
fn report_result((passed, output): (bool, String)) -> Result<(), Failed> {
    if switches::VERBOSE.is_on() {
        println!("{output}");
    }
    if passed { Ok(()) } else { Err(outcome::failure(&output)) }
}
