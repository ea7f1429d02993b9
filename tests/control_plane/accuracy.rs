//! Summarizes how well the predictions for random states match the real drains.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::compare;
use crate::observed::Reality;

/// The result of one random state.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TrialResult {
    /// Every mismatch between the prediction and the real drain.
    problems: Vec<String>,
    /// Whether `kubectl drain --dry-run=server` succeeded.
    dry_run: bool,
    document: Value,
    reality: Reality,
}

/// The accuracy class of a state's prediction, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Accuracy {
    Right,
    WithinRange,
    OutsideRange,
    Wrong,
    Unknown,
    NotRun,
}

impl TrialResult {
    pub fn new(
        document: Option<&Value>,
        reality: Reality,
        problems: &[String],
        dry_run: bool,
    ) -> Self {
        Self {
            problems: problems.to_vec(),
            dry_run,
            document: document.cloned().unwrap_or_default(),
            reality,
        }
    }

    fn class(&self) -> Accuracy {
        match (compare::has_uncertain_prediction(&self.document), self.problems.is_empty()) {
            _ if self.document.is_null() => Accuracy::NotRun,
            (_, true) if has_unknown(&self.document) => Accuracy::Unknown,
            (false, true) => Accuracy::Right,
            (true, true) => Accuracy::WithinRange,
            (true, false) => Accuracy::OutsideRange,
            (false, false) => Accuracy::Wrong,
        }
    }

    fn is_false_safe(&self) -> bool {
        self.problems.iter().any(|problem| problem.starts_with("FALSE SAFE"))
    }

    /// Returns whether the real drain had a problem that a user would want to know about in
    /// advance.
    fn had_problem(&self) -> bool {
        let left = self.reality.replacements.values().any(|new| {
            new.pending
                + new.gated
                + new.not_created
                + new.never_ready.len()
                + new.crash_looping.len()
                > 0
        });
        let refused =
            self.reality.probes.iter().any(|probe| !probe.before && probe.refused_seconds > 0.0);
        self.reality.outcome != "finishes" || refused || left
    }

    /// Returns whether the verdict was `unsafe` although the real drain did no harm.
    fn is_false_alarm(&self) -> bool {
        // A predicted outage that no probe covered may have really happened.
        let unprobed = self.document["unserved"].as_array().into_iter().flatten().any(|row| {
            let covers_row = |probe: &crate::observed::ProbeReality| {
                row["what"] == probe.what && row["name"] == probe.name
            };
            row["until"] != "already" && !self.reality.probes.iter().any(covers_row)
        });
        self.document["verdict"] == "unsafe"
            && !self.had_problem()
            && self.reality.without_ready.is_empty()
            && !unprobed
    }

    fn is_unfinished(&self) -> bool {
        self.reality.outcome != "finishes"
    }

    /// Returns whether a drain that finished left an outage, or a Pending, crashing or missing pod.
    fn left_damage(&self) -> bool {
        let left = self
            .reality
            .replacements
            .values()
            .any(|new| new.pending + new.not_created + new.crash_looping.len() > 0);
        !self.is_unfinished()
            && (left || self.reality.probes.iter().any(|probe| probe.at_end && !probe.before))
    }

    /// Returns whether the prediction missed a problem that the drain left behind.
    fn missed_damage(&self) -> bool {
        let markers = ["replacements", "after.pending", "refused", "nothing of it is Ready"];
        self.problems.iter().any(|problem| markers.iter().any(|word| problem.contains(word)))
    }
}

/// Results by seed; `None` if the trial did not complete.
type BySeed = BTreeMap<u64, Option<TrialResult>>;

/// The results of all random states of a run.
#[derive(Clone, Default)]
pub struct Results(Arc<Mutex<BySeed>>);

impl Results {
    /// Adds the result file of a trial, and returns whether the state should be kept for review.
    pub fn add(&self, seed: u64, file: &Path) -> bool {
        let result: Option<TrialResult> =
            fs::read_to_string(file).ok().and_then(|text| serde_json::from_str(&text).ok());
        let is_accurate = |result: &TrialResult| {
            result.class() <= Accuracy::WithinRange && !result.is_false_alarm()
        };
        let notable = !result.as_ref().is_some_and(is_accurate);
        self.0.lock().expect("rows").insert(seed, result);
        notable
    }

    /// Prints the tables, unless no random state was run.
    pub fn print(&self) {
        let rows = self.0.lock().expect("rows");
        if rows.is_empty() {
            return;
        }
        for (seed, result) in rows.iter() {
            let Some(result) = result else {
                println!("seed {seed}: not played");
                continue;
            };
            if result.problems.is_empty()
                && !result.is_false_alarm()
                && result.class() != Accuracy::Unknown
            {
                continue;
            }
            println!(
                "seed {seed}: {}, predicted {} {}, really {}",
                result.document["verdict"],
                result.document["drain"]["outcome"],
                result.document["drain"]["certainty"],
                result.reality.outcome
            );
            result.problems.iter().for_each(|problem| println!("    {problem}"));
            if result.is_false_alarm() {
                println!("    a false alarm");
            }
        }
        let all: Vec<Option<&TrialResult>> = rows.values().map(Option::as_ref).collect();
        let completed: Vec<&TrialResult> = rows.values().flatten().collect();
        println!("\n{}\n{}", format_classes(&all, &completed), format_targets(&completed));
        println!("files of what is worth a look: target/random/");
    }
}

/// Returns whether the verdict, the outcome or any replacement is `unknown`.
fn has_unknown(document: &Value) -> bool {
    let replacements = document["evictions"].as_array().into_iter().flatten();
    document["verdict"] == "unknown"
        || document["drain"]["outcome"] == "unknown"
        || replacements.into_iter().any(|entry| entry["replacement"]["outcome"] == "unknown")
}

fn count<T: Copy>(all: &[T], predicate: impl Fn(T) -> bool) -> usize {
    all.iter().filter(|item| predicate(**item)).count()
}

/// Formats the number of states in each class, for the preflight and for kubectl's dry run.
fn format_classes(all: &[Option<&TrialResult>], completed: &[&TrialResult]) -> String {
    let class = |wanted: Accuracy| {
        count(all, |result| result.map_or(Accuracy::NotRun, TrialResult::class) == wanted)
            .to_string()
    };
    let dry_run_right = count(completed, |result| result.dry_run && !result.had_problem())
        + count(completed, |result| !result.dry_run && result.is_unfinished());
    let dry_run_missed = count(completed, |result| result.dry_run && result.had_problem());
    let dry_run_alarms = count(completed, |result| !result.dry_run && !result.is_unfinished());
    let rows = [
        ("right", class(Accuracy::Right), dry_run_right.to_string()),
        ("hedged, reality inside", class(Accuracy::WithinRange), "-".to_owned()),
        ("hedged, reality outside", class(Accuracy::OutsideRange), "-".to_owned()),
        ("wrong", class(Accuracy::Wrong), (dry_run_missed + dry_run_alarms).to_string()),
        ("unknown", class(Accuracy::Unknown), "-".to_owned()),
        ("not played", class(Accuracy::NotRun), class(Accuracy::NotRun)),
        (
            "**false safe**",
            count(completed, TrialResult::is_false_safe).to_string(),
            dry_run_missed.to_string(),
        ),
        (
            "false alarm",
            count(completed, TrialResult::is_false_alarm).to_string(),
            dry_run_alarms.to_string(),
        ),
    ];
    let mut text = format!(
        "{} states, version {}, Kubernetes {}\n\n| | `drain-preflight` | `kubectl drain \
            --dry-run=server` |\n|---|---|---|\n",
        all.len(),
        distinct_values(completed, "/toolVersion"),
        distinct_values(completed, "/cluster/serverVersion")
    );
    for (name, preflight, dry_run) in rows {
        text += &format!("| {name} | {preflight} | {dry_run} |\n");
    }
    text
}

/// Joins the distinct strings that the documents have at the JSON pointer `field`.
fn distinct_values(completed: &[&TrialResult], field: &str) -> String {
    let values: BTreeSet<&str> = completed
        .iter()
        .filter_map(|result| result.document.pointer(field).and_then(Value::as_str))
        .collect();
    values.into_iter().collect::<Vec<_>>().join(", ")
}

/// Formats the accuracy targets and the measured values.
fn format_targets(completed: &[&TrialResult]) -> String {
    // Skip the states for which the preflight printed no document.
    let completed: Vec<&TrialResult> =
        completed.iter().copied().filter(|result| !result.document.is_null()).collect();
    let completed = completed.as_slice();
    let certain: Vec<&TrialResult> = completed
        .iter()
        .copied()
        .filter(|result| !compare::has_uncertain_prediction(&result.document))
        .collect();
    let hangs: Vec<&TrialResult> =
        completed.iter().copied().filter(|result| result.reality.outcome == "hangs").collect();
    let damaged: Vec<&TrialResult> =
        completed.iter().copied().filter(|result| result.left_damage()).collect();
    let bad: Vec<&TrialResult> =
        completed.iter().copied().filter(|result| result.had_problem()).collect();
    let measures = [
        (
            "right of those that told only what is certain",
            "at least 99 %",
            count(&certain, |result| result.problems.is_empty()),
            certain.len(),
        ),
        (
            "the pods that hold up a drain named exactly",
            "at least 97 %",
            count(&hangs, |result| {
                compare::blockers_match_exactly(&result.document, &result.reality)
            }),
            hangs.len(),
        ),
        (
            "what a finished drain leaves behind was told",
            "all",
            count(&damaged, |result| !result.missed_damage()),
            damaged.len(),
        ),
        (
            "hedged",
            "at most 8 %",
            count(completed, |result| compare::has_uncertain_prediction(&result.document)),
            completed.len(),
        ),
        (
            "of these, hedged how the drain ends",
            "",
            count(completed, |result| result.document["drain"]["certainty"] == "possible"),
            completed.len(),
        ),
        (
            "false alarms",
            "at most 1 %",
            count(completed, TrialResult::is_false_alarm),
            completed.len(),
        ),
        ("false `safe`", "none", count(completed, TrialResult::is_false_safe), completed.len()),
        (
            "the drain did not finish",
            "at least a third",
            count(completed, TrialResult::is_unfinished),
            completed.len(),
        ),
        (
            "something went wrong, and the dry run found nothing",
            "at least a quarter",
            count(&bad, |result| result.dry_run),
            completed.len(),
        ),
    ];
    let mut text = "| measure | wanted | found |\n|---|---|---|\n".to_owned();
    for (name, wanted, part, whole) in measures {
        let tenths = (part * 1000 + whole / 2) / whole.max(1);
        text += &format!(
            "| {name} | {wanted} | {part} of {whole} ({}.{} %) |\n",
            tenths / 10,
            tenths % 10
        );
    }
    text
}
