//! Compares predictions with a real control plane, with one trial for each file in `states/`. See
//! `README.md` in this directory.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod accuracy;
mod advice;
mod api;
mod audit;
mod authority;
mod cluster;
mod compare;
mod components;
mod connection;
mod drainers;
mod dry_runs;
mod durations;
mod election;
#[path = "../support/fields.rs"]
mod fields;
mod gitops;
mod gpustack;
mod groups;
mod harness;
mod in_cluster;
mod interrupted;
mod kubelet;
mod kueue;
mod live;
mod load;
mod maintenance;
mod network;
mod next_apply;
mod node_failure;
mod observed;
mod outcome;
mod plan;
mod pod_security;
mod preflight;
mod random;
mod rbac;
mod real_chart;
mod real_drainers;
mod real_nodes;
mod reality;
mod reboots;
mod record;
mod relay;
mod repairs;
mod rollouts;
#[path = "../support/sample.rs"]
mod sample;

mod selftest;
mod settling;
mod sockets;
mod starts;
mod state;
#[path = "../support/switches.rs"]
mod switches;
mod terminal;
mod third_party;
#[path = "../support/tools.rs"]
mod tools;
mod upgrades;
mod viewer;
mod views;
mod volumes;
mod watch_cache;
mod what_if;
mod working;
#[path = "../support/worse.rs"]
mod worse;
mod writes;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use libtest_mimic::{Arguments, Failed, Trial};

use crate::outcome::{Outcome, Problems};

/// The environment variable that passes the state file to the namespaced child process. It is unset
/// in the process that the user starts.
const STATE_ENV_VAR: &str = "CONTROL_PLANE_STATE";
/// The environment variable that passes the directory of the control-plane binaries.
const COMPONENTS_ENV_VAR: &str = "CONTROL_PLANE_COMPONENTS";
/// The environment variable that names the file for the child's detailed result. It is unset if
/// only the exit code matters.
const RESULT_ENV_VAR: &str = "CONTROL_PLANE_RESULT";

fn main() {
    if let (Some(file), Some(components)) =
        (std::env::var_os(STATE_ENV_VAR), std::env::var_os(COMPONENTS_ENV_VAR))
    {
        network::route_to_loopback();
        run_state(Path::new(&file), Path::new(&components)).exit();
    }
    if let (Some(image), Some(components)) =
        (std::env::var_os(real_nodes::IMAGE_ENV_VAR), std::env::var_os(COMPONENTS_ENV_VAR))
    {
        let problems = real_nodes::run_trial(Path::new(&image), Path::new(&components));
        Problems::from_plugin(problems).exit();
    }
    for (variable, run_trial) in [
        (rbac::RBAC_ENV_VAR, rbac::run_trial as fn(&Path, &Path) -> Vec<String>),
        (maintenance::MAINTENANCE_ENV_VAR, maintenance::run_trial),
        (interrupted::INTERRUPTED_ENV_VAR, interrupted::run_trial),
        (connection::CONNECTION_ENV_VAR, connection::run_trial),
        (what_if::CHANGES_ENV_VAR, what_if::run_trial),
        (rollouts::ROLLOUTS_ENV_VAR, rollouts::run_trial),
        (groups::GROUPS_ENV_VAR, groups::run_trial),
        (upgrades::HELM_ENV_VAR, upgrades::run_trial),
        (next_apply::APPLIER_ENV_VAR, next_apply::run_trial),
        (real_chart::HELM_ENV_VAR, real_chart::run_trial),
        (real_chart::LASTING_ENV_VAR, real_chart::lasting::run_trial),
        (real_chart::WAY_BACK_ENV_VAR, real_chart::run_way_back_trial),
        (real_chart::VALUES_ENV_VAR, real_chart::run_values_trial),
        (real_chart::INCIDENTS_ENV_VAR, real_chart::run_incidents_trial),
        (gitops::HELM_ENV_VAR, gitops::run_trial),
        (gitops::FLUX_ENV_VAR, gitops::run_flux_trial),
        (gitops::argo_cd::HELM_ENV_VAR, gitops::argo_cd::run_trial),
        (audit::AUDIT_ENV_VAR, audit::run_trial),
        (starts::STARTS_ENV_VAR, starts::run_trial),
        (live::LIVE_ENV_VAR, live::run_trial),
        (working::WORKING_ENV_VAR, working::run_trial),
        (repairs::REPAIRS_ENV_VAR, repairs::run_trial),
        (dry_runs::DRY_RUNS_ENV_VAR, dry_runs::run_trial),
        (durations::DURATIONS_ENV_VAR, durations::run_trial),
        (in_cluster::IN_CLUSTER_ENV_VAR, in_cluster::run_trial),
        (node_failure::NODE_FAILURE_ENV_VAR, node_failure::run_trial),
        (writes::WRITES_ENV_VAR, writes::run_trial),
        (writes::real_gpustack::VENV_ENV_VAR, writes::real_gpustack::run_trial),
        (plan::PLAN_ENV_VAR, plan::run_trial),
        (advice::ADVICE_ENV_VAR, advice::run_trial),
        (drainers::DRAINER_ENV_VAR, drainers::run_trial),
        (real_drainers::CASE_ENV_VAR, real_drainers::run_trial),
    ] {
        if let (Some(file), Some(components)) =
            (std::env::var_os(variable), std::env::var_os(COMPONENTS_ENV_VAR))
        {
            network::route_to_loopback();
            Problems::from_plugin(run_trial(Path::new(&file), Path::new(&components))).exit();
        }
    }
    let mut arguments = Arguments::from_args();
    // A trial mostly waits, so three fit on one core. Each needs about 800 MB.
    let cores = std::thread::available_parallelism().map_or(2, usize::from);
    arguments.test_threads.get_or_insert((3 * cores).min(8));
    let states = state_files(arguments.filter.is_some()).into_iter().map(|file| {
        let name = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        Trial::test(name, move || state_trial(&file))
    });
    let results = accuracy::Results::default();
    let random = random::seeds().into_iter().map(|seed| {
        let results = results.clone();
        Trial::test(format!("random-{seed}"), move || random_trial(seed, &results))
    });
    let checks = selftest::trials()
        .into_iter()
        .chain([random::selftest(), outcome::selftest(), settling::selftest()])
        .chain(writes::real_gpustack::trial())
        .chain(real_chart::trials())
        .chain(gitops::trials())
        .chain(gitops::argo_cd::trial())
        .chain(next_apply::trials())
        .chain(node_failure::trials())
        .chain([durations::trial(), starts::trial()])
        .chain(rbac::trials())
        .chain([maintenance::trial(), interrupted::trial(), connection::trial()])
        .chain([what_if::trial(), dry_runs::trial(), in_cluster::trial(), plan::trial()])
        .chain(writes::trials())
        .chain(advice::trials())
        .chain(rollouts::trials())
        .chain(groups::trials())
        .chain(upgrades::trials())
        .chain(audit::trials())
        .chain([live::trial()])
        .chain(working::trials())
        .chain(repairs::trial())
        .chain(drainers::trials())
        .chain(real_drainers::trials())
        .chain(real_nodes::trial());
    let trials = checks.chain(states).chain(random).collect();
    let conclusion = libtest_mimic::run(&arguments, trials);
    if !observe_only() {
        results.print();
    }
    node_failure::print_totals();
    if !viewer::meets_target() {
        std::process::exit(1);
    }
    conclusion.exit();
}

/// By default, one in this many of the core states and the states without a recording is run.
const SAMPLE_RATIO: u32 = 12;

/// Returns the states to run: all with `ALL=1`, `STATES` or a name filter, and otherwise a sample.
/// The offline tests check every state that has a recording.
fn state_files(is_filtered: bool) -> Vec<PathBuf> {
    let given = switches::STATES.value().map(PathBuf::from);
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let everything = given.is_some() || is_filtered || sample::is_exhaustive();
    let folder = given.unwrap_or_else(|| root.join("tests/control_plane/states"));
    let core = core_states(root);
    let recorded = |path: &Path| {
        let name = path.file_name().unwrap_or_default();
        root.join("tests/clusters/recorded").join(name).is_file()
    };
    let is_selected = |path: &PathBuf| {
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        let is_core = core.contains(name.as_ref()) || !recorded(path);
        everything || is_core && sample::contains(&name, SAMPLE_RATIO)
    };
    let mut files: Vec<PathBuf> = fs::read_dir(&folder)
        .expect("the folder of states")
        .map(|entry| entry.expect("an entry").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "yaml"))
        .collect();
    files.retain(is_selected);
    files.sort();
    files
}

/// Returns the core set: for each source file in `tests/rules.md`, the first state that shows one of
/// its rules.
fn core_states(root: &Path) -> BTreeSet<String> {
    let table = fs::read_to_string(root.join("tests/rules.md")).expect("the table of rules");
    let mut shown: BTreeMap<String, String> = BTreeMap::new();
    for line in table.lines() {
        let cells: Vec<&str> = line.split('|').map(str::trim).collect();
        if let [_, _, file, _, state, ..] = cells[..]
            && let Some(state) = state.strip_prefix('`').and_then(|state| state.strip_suffix('`'))
            && root.join(format!("tests/control_plane/states/{state}.yaml")).is_file()
        {
            shown.entry(file.to_owned()).or_insert_with(|| state.to_owned());
        }
    }
    shown.into_values().collect()
}

/// Runs a state in its own process and namespaces, and returns whether it passed and its output. A
/// harness failure is retried once, except with `SEEDS`, whose results are counted.
fn run_state_isolated(environment: &[(&str, &Path)]) -> Result<(bool, String), String> {
    let attempt = || network::run_isolated(environment);
    let (outcome, output) = match switches::SEEDS.value() {
        Some(_) => attempt()?,
        None => outcome::with_retry(attempt, |output| report_retry(environment, output))?,
    };
    Ok((outcome == Outcome::Passed, output))
}

/// Prints why a trial is retried: the panic in its output, or else the last lines.
fn report_retry(environment: &[(&str, &Path)], output: &str) {
    let name = environment[0].1.file_stem().unwrap_or_default().to_string_lossy();
    println!("{name}: the harness failed, so the trial runs again");
    let lines = Vec::from_iter(output.lines());
    let panic = lines.iter().position(|line| line.contains("panicked at"));
    for line in lines.iter().skip(panic.unwrap_or(lines.len().saturating_sub(3))).take(3) {
        println!("  {}", line.chars().take(1000).collect::<String>());
    }
}

/// Runs one state, and reports its output if it fails.
fn state_trial(file: &Path) -> Result<(), Failed> {
    let components = components::ensure_built()?;
    let kueue = match state::State::read(file).kueue {
        state::Kueue::Real => Some(kueue::ensure_built()?),
        state::Kueue::Played => None,
    };
    let environment = [(STATE_ENV_VAR, file), (COMPONENTS_ENV_VAR, &components)];
    let kueue = kueue.iter().map(|folder| (kueue::KUEUE_DIR_ENV_VAR, folder.as_path()));
    let environment: Vec<(&str, &Path)> = environment.into_iter().chain(kueue).collect();
    let (passed, output) = run_state_isolated(&environment)?;
    viewer::update_counters(&output);
    if observe_only() || switches::VERBOSE.is_on() {
        println!("{output}");
    }
    if passed { Ok(()) } else { Err(outcome::failure(&output)) }
}

/// Runs the state generated from `seed`. Its file and its result are kept in `target/random/`
/// unless the prediction was right.
fn random_trial(seed: u64, results: &accuracy::Results) -> Result<(), Failed> {
    let components = components::ensure_built()?;
    let file = random::write_state(seed);
    let result = file.with_extension("json");
    let _ = fs::remove_file(&result);
    let (passed, output) = run_state_isolated(&[
        (STATE_ENV_VAR, &file),
        (COMPONENTS_ENV_VAR, &components),
        (RESULT_ENV_VAR, &result),
    ])?;
    viewer::update_counters(&output);
    let notable = results.add(seed, &result);
    if passed && (observe_only() || !notable) {
        let _ = fs::remove_file(file);
        let _ = fs::remove_file(result);
        return Ok(());
    }
    fs::write(file.with_extension("log"), &output).map_err(|error| error.to_string())?;
    if passed { Ok(()) } else { Err(outcome::failure(&output)) }
}

/// Returns whether to skip the preflight and only print and check the real drain.
fn observe_only() -> bool {
    switches::OBSERVE_ONLY.is_on()
}

/// Starts a cluster, loads the state, predicts, drains, and returns every disagreement.
fn run_state(file: &Path, components: &Path) -> Problems {
    let clock = std::time::Instant::now();
    let log = |what: &str| println!("{:6.1}s {what}", clock.elapsed().as_secs_f64());
    let state = state::State::read(file);
    println!("{}: {}", file.file_stem().unwrap_or_default().to_string_lossy(), state.title);
    let mut cluster = cluster::Cluster::start(components);
    log("control plane ready");
    let api = api::Api::new(&cluster.kubeconfig);
    let kubelets = kubelet::Kubelets::start(&cluster, &state);
    viewer::grant(&api);
    load::load(&state, &api, &mut cluster);
    log("state loaded and settled");
    let drain = load::run_steps(&state, &api, &cluster, &kubelets);
    log("steps before the drain done");

    let dry_run =
        std::env::var_os(RESULT_ENV_VAR).map(|_| reality::dry_run_succeeds(&cluster, drain));
    let captured = record::capture(&cluster);
    let predicted = (!observe_only()).then(|| preflight::run(&cluster, drain, &captured));
    // Random states also run with `--dry-run=server`, and that result is compared too.
    let server_dry_run = std::env::var_os(RESULT_ENV_VAR)
        .map(|_| preflight::run_with_server_dry_run(&cluster, drain))
        .or_else(|| preflight::run_with_tried_evictions(&cluster, drain, &captured));
    let viewer = (!observe_only()).then(|| viewer::run_preflight(&cluster, drain));
    let view_problems = (!observe_only()).then(|| views::run(&cluster, &captured, &state.expect));
    let watch = (!observe_only()).then(|| views::Watch::begin(&cluster));
    let reality = reality::observe(&cluster, &api, &state, drain);
    log("drained and settled");
    println!("{}", serde_json::to_string_pretty(&reality).expect("reality as JSON"));

    let stated = Some(&state.expect).filter(|expect| !expect.verdict.is_empty());
    // This compares the drain with the state's file, and does not involve the plugin.
    let harness = stated.map_or_else(Vec::new, |expect| compare::check_reality(expect, &reality));
    let mut problems = view_problems.unwrap_or_default();
    problems.extend(watch.and_then(|watch| watch.end(&cluster).err()));
    if let Some(predicted) = &predicted {
        match predicted {
            Ok(document) => {
                if let Some(expect) = stated {
                    problems.extend(compare::check_expectations(expect, document));
                }
                problems.extend(compare::compare(document, &reality));
                match &viewer {
                    Some(Ok(viewer_document)) => {
                        viewer::check_result(viewer_document, document, &reality)
                    }
                    Some(Err(problem)) => problems.push(problem.clone()),
                    None => {}
                }
                if !problems.is_empty() {
                    println!("{}", serde_json::to_string_pretty(document).expect("a document"));
                }
            }
            Err(problem) => problems.push(problem.clone()),
        }
    }
    if let Some(server_dry_run) = server_dry_run.filter(|_| !observe_only()) {
        let wrong = server_dry_run
            .map_or_else(|problem| vec![problem], |document| compare::compare(&document, &reality));
        problems.extend(wrong.into_iter().map(|problem| format!("with dry runs: {problem}")));
    }
    if state.expect.way_out
        && problems.is_empty()
        && let Some(Ok(document)) = &predicted
    {
        problems.extend(gpustack::follow_advice_and_reboot(components, &api, document));
        log("the printed way out tried");
    }
    if switches::RECORD.is_on() {
        record::write_recording(file, &captured, &reality);
    }
    if let Some(result) = std::env::var_os(RESULT_ENV_VAR) {
        let document = predicted.as_ref().and_then(|predicted| predicted.as_ref().ok());
        let all = [harness.as_slice(), &problems].concat();
        let trial_result =
            accuracy::TrialResult::new(document, reality, &all, dry_run.unwrap_or_default());
        fs::write(result, serde_json::to_string_pretty(&trial_result).expect("JSON"))
            .expect("the result");
    }
    if !problems.is_empty() || !harness.is_empty() {
        println!("{}", cluster.log_tails());
    }
    kubelets.stop();
    Problems { plugin: problems, harness }
}
