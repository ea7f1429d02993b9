//! Compares predictions with real kubelets, containerd, kube-proxy and client traffic. The nodes
//! are emulated machines, so nothing runs or changes on the host.

mod cases;
mod image;
mod machines;
mod site;
mod traffic;

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness;
use crate::switches;

use site::Site;

/// The environment variable that passes the image's directory to the namespaced child process.
pub const IMAGE_ENV_VAR: &str = "CONTROL_PLANE_NODE_IMAGE";

/// Returns the trial, if cases are selected. They share one cluster, because its boot is slow.
pub fn trial() -> Option<Trial> {
    switches::REAL_NODES.value()?;
    Some(Trial::test("real-nodes", || {
        selected_cases()?;
        harness::run_isolated_trial(&[(IMAGE_ENV_VAR, &image::ensure_built()?)])
    }))
}

fn selected_cases() -> Result<Vec<(&'static str, cases::Case)>, String> {
    let (selection, known) =
        (switches::REAL_NODES.value().unwrap_or_default(), cases::ALL.map(|it| it.0));
    let names = if selection == "all" { known.to_vec() } else { selection.split(',').collect() };
    match names.iter().find(|name| !known.contains(name)) {
        Some(name) => Err(format!("REAL_NODES has {name:?}: use all, or {}", known.join(","))),
        None => Ok(cases::ALL.into_iter().filter(|(name, _)| names.contains(name)).collect()),
    }
}

pub fn run_trial(image: &Path, components: &Path) -> Vec<String> {
    machines::create_network();
    let mut site = Site::start(image, components);
    for namespace in [cases::APP, cases::SYSTEM] {
        site.kubectl(&format!("create namespace {namespace}"));
    }
    let mut problems = Vec::new();
    for (name, case) in selected_cases().expect("known cases") {
        site.reset();
        println!("{name}");
        problems.extend(case(&mut site).into_iter().map(|problem| format!("{name}: {problem}")));
    }
    problems
}
