//! Tests on clusters in files: recordings of real drains (`clusters/recorded/`), and small
//! hand-written states (`clusters/SUBJECT/`). `tests/README.md` describes how to write one.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod advice_laws;
mod captures;
mod cases;
mod clocks;
#[path = "../control_plane/compare.rs"]
mod compare;
mod costs;
mod each;
#[path = "../support/fields.rs"]
mod fields;
mod grading;
mod incidents;
mod installations;
mod invented;
mod laws;
mod loads;
#[allow(dead_code, reason = "the control plane uses the rest")]
#[path = "../control_plane/observed.rs"]
mod observed;
mod obstacles;
#[path = "../support/printed_values.rs"]
mod printed_values;
mod protection;
mod recordings;
mod runner;
#[path = "../support/sample.rs"]
mod sample;
mod saved;
#[allow(dead_code, reason = "other tests use the rest")]
#[path = "../support/schema.rs"]
mod schema;
mod screen_laws;
mod seeded;
mod short_form;
mod snapshots;
#[allow(dead_code, reason = "the control plane uses the rest")]
#[path = "../control_plane/state.rs"]
mod state;
#[path = "../support/state_files.rs"]
mod state_files;
#[path = "../support/style.rs"]
mod style;
mod suggestions;
#[path = "../support/switches.rs"]
mod switches;
mod timeline;
mod unplaced;
#[path = "../support/unread.rs"]
mod unread;
mod variants;
mod withheld;
mod wording;
#[path = "../support/worse.rs"]
mod worse;

use std::path::Path;

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::{Arguments, Failed, Trial};
use serde_json::Value;

use crate::runner::kind_of;
use crate::sample::Extent;
use crate::short_form::system_classes;

fn main() {
    let arguments = Arguments::from_args();
    // A trial that is asked for by name must run, even if it is outside of the sample.
    let extent = if arguments.filter.is_some() { Extent::All } else { Extent::from_switches() };

    let mut trials = recordings::trials(extent);
    trials.extend(captures::trials());
    trials.extend(grading::trials());
    trials.extend(obstacles::trials());
    trials.extend(unplaced::trials());
    trials.extend(incidents::trials(extent));
    trials.extend(timeline::trials());
    trials.extend(snapshots::trials());
    trials.extend(withheld::trials(extent));
    trials.extend(seeded_trials(extent));
    trials.extend(installation_trials(extent));
    for file in state_files::all() {
        trials.extend(cases::trials(&file, extent));
    }
    let conclusion = libtest_mimic::run(&arguments, trials);
    installations::print_coverage();
    conclusion.exit();
}

fn seeded_trials(extent: Extent) -> impl Iterator<Item = Trial> {
    let count = match extent {
        Extent::Quick => 0,
        Extent::Ci => 16,
        Extent::All => 32,
    };
    let trial = |seed| Trial::test(format!("laws/seed-{seed}"), move || laws::check_seed(seed));
    switches::seeds_or(0..count).into_iter().map(trial)
}

fn installation_trials(extent: Extent) -> impl Iterator<Item = Trial> {
    let count = match extent {
        Extent::Quick => 4,
        Extent::Ci => 40,
        Extent::All => 300,
    };
    let trial = |seed| {
        Trial::test(format!("installations/seed-{seed}"), move || installations::check_seed(seed))
    };
    switches::seeds_or(0..count).into_iter().map(trial)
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
