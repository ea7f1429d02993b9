//! Removes kinds from a cluster, and checks that the verdict stays or becomes `unknown`.

use std::fs;
use std::path::Path;

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::recordings::{self, Recording};
use crate::runner::{CommandResult, Formats, Input};
use crate::sample::{Extent, OneIn};
use crate::{default_exit_code, fail_on_problems};

/// The recordings from which each kind is withheld.
const SAMPLE: OneIn = OneIn { quick: 128, ci: 16 };

/// The kinds that are withheld from the views.
const KINDS_SAMPLE: OneIn = OneIn { quick: 8, ci: 1 };

/// The files in `examples/` that hold a cluster.
const EXAMPLES: &[&str] = &["high-availability", "two-kueue-replicas"];

pub fn trials(extent: Extent) -> Vec<Trial> {
    let mut trials = Vec::new();
    for file in recordings::all().iter().filter(|file| extent.includes(&file.name, SAMPLE)) {
        let name = format!("withheld/{}", file.name);
        trials.push(Trial::test(name, move || check_withheld_kinds(file.load(), &single_kinds())));
    }
    let pairwise = if extent == Extent::All { PAIRWISE_STATES } else { &[] };
    for name in pairwise {
        let test =
            move || check_withheld_kinds(recordings::find_by_name(name).load(), &all_pairs());
        trials.push(Trial::test(format!("withheld-pairs/{name}"), test));
    }
    let examples = if extent == Extent::Quick { &EXAMPLES[..1] } else { EXAMPLES };
    for name in examples {
        for view in VIEWS {
            let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("examples/{name}.yaml"));
            let test = move || check_view_without_kinds(view, &file, extent);
            trials.push(Trial::test(format!("withheld-{view}/{name}"), test));
        }
    }
    trials
}

/// Recordings from which every pair of kinds is withheld.
const PAIRWISE_STATES: &[&str] =
    &["finalizers-two-replicas", "spread-first-drain", "webhook-placeable"];

fn single_kinds() -> Vec<Vec<Kind>> {
    std::iter::once(Vec::new()).chain(Kind::ALL.iter().map(|kind| vec![*kind])).collect()
}

fn all_pairs() -> Vec<Vec<Kind>> {
    let mut pairs = Vec::new();
    for (index, first) in Kind::ALL.iter().enumerate() {
        pairs.extend(Kind::ALL[index + 1..].iter().map(|second| vec![*first, *second]));
    }
    pairs
}

/// Returns whether the answer reports an assumption about a kind.
pub fn reports_assumption(answer: &CommandResult, kind: Kind) -> bool {
    let assumed = answer.document.iter().flat_map(|document| document["assumed"].as_array());
    let names =
        |entry: &Value| entry["why"].as_str().is_some_and(|why| why.contains(kind.info().plural));
    assumed.flatten().any(names)
}

/// Returns whether the answer names a kind in a gap that affects the verdict.
fn reports_missing_kind(answer: &CommandResult, kind: Kind) -> bool {
    let gaps = answer.document.iter().flat_map(|document| document["notAssessed"].as_array());
    gaps.flatten().any(|entry| {
        entry["affectsVerdict"] == true
            && entry["why"].as_str().is_some_and(|why| why.contains(kind.info().plural))
    })
}

/// Withholds each set of kinds. The verdict must stay the same, or become unknown with the missing
/// kind named, or come with an assumption about that kind.
fn check_withheld_kinds(recording: &Recording, sets: &[Vec<Kind>]) -> Result<(), Failed> {
    let full = recording.input.run_in_process(&recording.complete_arguments(), Formats::Json)?;
    full.require_document()?;
    let full = full.verdict();
    let arguments = recording.arguments();
    let mut problems = Vec::new();
    for kinds in sets {
        let answer = recording.input.without_kinds(kinds).run_in_process(&arguments, formats())?;
        let names: Vec<&str> = kinds.iter().map(|kind| kind.info().plural).collect();
        let names = names.join(" and ");
        let mut problem = |text: String| problems.push(format!("without {names}: {text}"));
        // Without Nodes, a node is known only from its pods, so an empty one is not found.
        if kinds.contains(&Kind::Node) && answer.document.is_none() {
            if !matches!(answer.exit, 2 | 3) {
                problem(format!("exit {}, and no answer", answer.exit));
            }
            continue;
        }
        let verdict = answer.verdict();
        if answer.exit != default_exit_code(verdict) {
            problem(format!("exit {} with {verdict}: {}", answer.exit, answer.errors));
        }
        if verdict == "unknown" && full != "unknown" {
            if !kinds.iter().any(|kind| reports_missing_kind(&answer, *kind)) {
                problem("unknown, and not said that it is missing".to_owned());
            }
            if kinds.iter().all(|kind| IRRELEVANT_KINDS.contains(kind)) {
                problem(format!("unknown instead of {full}, though nothing hangs on it"));
            }
        } else if verdict != full && !kinds.iter().any(|kind| reports_assumption(&answer, *kind)) {
            problem(format!("{verdict} instead of {full}"));
        }
    }
    fail_on_problems(problems)
}

/// The view commands. Without flags, they cover only GPUStack.
const VIEWS: &[&str] = &["placement", "leases", "pdb"];

/// Withholds each kind from a view. The verdict must stay the same, or become unknown with the
/// missing kind named, or come with an assumption about that kind.
fn check_view_without_kinds(view: &str, file: &Path, extent: Extent) -> Result<(), Failed> {
    let documents: Vec<Value> = serde_saphyr::from_multiple(&fs::read_to_string(file)?)?;
    let input = Input::new(documents.into_iter().filter(|document| !document.is_null()).collect());
    let kinds = Kind::ALL.iter().filter(|kind| extent.includes(kind.info().kind, KINDS_SAMPLE));
    let partial: Vec<_> = kinds.map(|kind| (kind, input.without_kinds(&[*kind]))).collect();
    let mut problems = Vec::new();
    for all in [false, true] {
        let mut arguments = vec![view.to_owned()];
        arguments.extend(all.then(|| "-A".to_owned()));
        let complete = input.run_in_process(
            &[arguments.clone(), vec!["--complete".to_owned()]].concat(),
            Formats::Json,
        )?;
        complete.require_document()?;
        let full = complete.verdict();
        for (kind, input) in &partial {
            let answer = input.run_in_process(&arguments, formats())?;
            let verdict = answer.verdict();
            let name = kind.info().plural;
            let mut problem =
                |text: String| problems.push(format!("{view}, all: {all}, without {name}: {text}"));
            let named = |text: &str| text.contains(name);
            match verdict {
                // The installation cannot be found without this kind.
                "none" if answer.exit == 3 && named(&answer.errors) => {}
                "unknown" if full != "unknown" => {
                    if !reports_missing_kind(&answer, **kind) || answer.exit != 3 {
                        problem(format!("exit {}, and not said that it is missing", answer.exit));
                    }
                }
                _ if verdict == full && answer.exit == complete.exit => {}
                _ if reports_assumption(&answer, **kind) => {}
                _ => problem(format!(
                    "{verdict} instead of {full}, exit {}: {}",
                    answer.exit, answer.errors
                )),
            }
        }
    }
    fail_on_problems(problems)
}

/// Kinds whose absence must not change the verdict, because they only identify leaders.
const IRRELEVANT_KINDS: &[Kind] = &[Kind::Lease];

/// Returns the output to compute. The quick suite skips the search for fixes, which these tests do not read.
fn formats() -> Formats {
    if crate::sample::is_quick() { Formats::Verdicts } else { Formats::Json }
}
