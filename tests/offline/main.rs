//! Tests on clusters in files: recordings of real drains (`clusters/recorded/`), and small
//! hand-written states (`clusters/*.yaml`). `tests/README.md` describes how to write one.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod captures;
mod cases;
#[path = "../control_plane/compare.rs"]
mod compare;
mod each;
mod grading;
mod laws;
mod loads;
#[allow(dead_code, reason = "the control plane uses the rest")]
#[path = "../control_plane/observed.rs"]
mod observed;
#[path = "../support/printed_values.rs"]
mod printed_values;
mod recordings;
mod runner;
#[path = "../support/sample.rs"]
mod sample;
#[allow(dead_code, reason = "other tests use the rest")]
#[path = "../support/schema.rs"]
mod schema;
mod seeded;
mod short_form;
mod snapshots;
#[allow(dead_code, reason = "the control plane uses the rest")]
#[path = "../control_plane/state.rs"]
mod state;
#[path = "../support/style.rs"]
mod style;
mod withheld;
mod wording;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::{Arguments, Failed, Trial};
use serde_json::Value;

use crate::runner::kind_of;
use crate::short_form::system_classes;

/// The laws are checked on one in this many recordings and states.
const LAWS_SAMPLE_RATIO: u32 = 32;

/// The sweeps by the start of their names. Plain `cargo test` runs one in this many trials of each.
const SWEEPS: [(&str, u32); 8] = [
    ("captured/", 4),
    ("each/", 8),
    ("grading/", 3),
    ("laws/", 8),
    ("recorded/", 8),
    ("snapshot/", 4),
    ("withheld", 8),
    ("wording/", 12),
];

/// Plain `cargo test` runs one in this many hand-written states, each with all its cases.
const STATES_RATIO: u32 = 3;

fn main() {
    let mut trials = recordings::trials();
    trials.extend(captures::trials());
    trials.extend(grading::trials());
    trials.extend(snapshots::trials());
    trials.extend(withheld::trials());
    trials.extend(seeded::QUICK_SEEDS.map(|seed| {
        let check = move || laws::check_seed(seed);
        Trial::test(format!("laws/seed-{seed}"), check)
    }));
    for file in yaml_files("tests/clusters") {
        trials.extend(cases::trials(&file));
    }
    let arguments = Arguments::from_args();
    if arguments.filter.is_none() {
        trials = ignore_outside_sample(trials);
    }
    libtest_mimic::run(&arguments, trials).exit();
}

/// Marks the trials as ignored that only the slow suite runs. Each sweep keeps at least its first.
fn ignore_outside_sample(trials: Vec<Trial>) -> Vec<Trial> {
    let mut started = BTreeSet::new();
    let mut is_in_sample = |name: &str| {
        if let Some((state, _)) = name.split_once(": ") {
            return sample::is_swept(state, STATES_RATIO);
        }
        let sweep = SWEEPS.iter().find(|(prefix, _)| name.starts_with(prefix));
        sweep.is_none_or(|(prefix, ratio)| started.insert(prefix) || sample::is_swept(name, *ratio))
    };
    let mark = |trial: Trial| {
        let is_ignored = !is_in_sample(trial.name());
        trial.with_ignored_flag(is_ignored)
    };
    trials.into_iter().map(mark).collect()
}

fn yaml_files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut files: Vec<PathBuf> = fs::read_dir(&folder)
        .expect("the folder")
        .map(|entry| entry.expect("an entry").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "yaml"))
        .collect();
    files.sort();
    files
}

fn name_of(file: &Path) -> String {
    file.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

/// Returns the exit code for a verdict when `--fail-on` is not given.
fn default_exit_code(verdict: &str) -> i32 {
    match verdict {
        "safe" => 0,
        "at-risk" | "unsafe" => 1,
        _ => 3,
    }
}

fn fail_on_problems(problems: Vec<String>) -> Result<(), Failed> {
    match problems.is_empty() {
        true => Ok(()),
        false => Err(problems.join("\n").into()),
    }
}

fn is_kind(object: &Value, kind: Kind) -> bool {
    object["kind"] == kind.info().kind && kind_of(object) == Some(kind)
}
