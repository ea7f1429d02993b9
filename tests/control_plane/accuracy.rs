//! Summarizes how well the predictions for random states match the real drains.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::compare;
use crate::observed::Reality;
use crate::{preflight, random};

/// The result of one random state.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TrialResult {
    /// The generator version. The parent process fills in this and the seed, because the child does
    /// not know them.
    #[serde(default)]
    generator: u32,
    #[serde(default)]
    seed: u64,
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
            generator: 0,
            seed: 0,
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
        let unasked = self.document["unserved"].as_array().into_iter().flatten().any(|row| {
            let asked = |probe: &crate::observed::ProbeReality| {
                row["what"] == probe.what && row["name"] == probe.name
            };
            row["until"] != "already" && !self.reality.probes.iter().any(asked)
        });
        self.document["verdict"] == "unsafe"
            && !self.had_problem()
            && self.reality.without_ready.is_empty()
            && !unasked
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
        let untold = ["replacements", "after.pending", "refused", "nothing of it is Ready"];
        self.problems.iter().any(|problem| untold.iter().any(|word| problem.contains(word)))
    }

    /// Reruns the preflight on a kept capture. Returns the time it took and the updated result.
    fn rerun_preflight(file: &Path) -> (Duration, Self) {
        let text = fs::read_to_string(file).expect("a kept result");
        let mut found: Self = serde_json::from_str(&text).expect("a result");
        let start = Instant::now();
        let answer = preflight::run_on_capture(&file.with_extension("yaml"), &found.reality);
        let took = start.elapsed();
        (found.document, found.problems) = match answer {
            Ok(document) => {
                let problems = compare::compare(&document, &found.reality);
                (document, problems)
            }
            Err(problem) => (Value::Null, vec![problem]),
        };
        (took, found)
    }

    /// Parses one line of a results file, and repeats the comparison with the current rules.
    fn parse_and_compare(line: &str) -> Self {
        let mut found: Self = serde_json::from_str(line).expect("a result");
        if !found.document.is_null() {
            found.problems = compare::compare(&found.document, &found.reality);
        }
        found
    }
}

/// Results by generator version and seed; `None` if the trial did not complete.
type BySeed = BTreeMap<(u32, u64), Option<TrialResult>>;

/// The results of all random states of a run.
#[derive(Clone, Default)]
pub struct Results(Arc<Mutex<BySeed>>);

impl Results {
    /// Adds the result file of a trial, and returns whether the state should be kept for review.
    pub fn add(&self, seed: u64, result: &Path) -> bool {
        let mut found: Option<TrialResult> =
            fs::read_to_string(result).ok().and_then(|text| serde_json::from_str(&text).ok());
        if let Some(found) = &mut found {
            (found.generator, found.seed) = (random::GENERATOR_VERSION, seed);
            append_result(found);
            keep_result(found);
        }
        let dull =
            |found: &TrialResult| found.class() <= Accuracy::WithinRange && !found.is_false_alarm();
        let notable = !found.as_ref().is_some_and(dull);
        self.0.lock().expect("rows").insert((random::GENERATOR_VERSION, seed), found);
        notable
    }

    /// Reads the results of earlier runs from a comma-separated list of paths. For a directory that
    /// `KEEP` filled, the preflight runs again on each capture.
    pub fn read(files: &str) -> Self {
        let text =
            |file: &str| fs::read_to_string(file).unwrap_or_else(|error| panic!("{file}: {error}"));
        let judged = |file: &str| match Path::new(file).is_dir() {
            true => rerun_captures(Path::new(file)),
            false => text(file).lines().map(TrialResult::parse_and_compare).collect(),
        };
        let all = files.split(',').flat_map(judged);
        let all = all.map(|found| ((found.generator, found.seed), Some(found)));
        Self(Arc::new(Mutex::new(all.collect())))
    }

    /// Prints the tables, unless no random state was run.
    pub fn print(&self) {
        let rows = self.0.lock().expect("rows");
        if rows.is_empty() {
            return;
        }
        for ((generator, seed), found) in rows.iter() {
            let Some(found) = found else {
                println!("seed {seed}: not played");
                continue;
            };
            if found.problems.is_empty()
                && !found.is_false_alarm()
                && found.class() != Accuracy::Unknown
            {
                continue;
            }
            println!(
                "seed {seed} of generator {generator}: {}, predicted {} {}, really {}",
                found.document["verdict"],
                found.document["drain"]["outcome"],
                found.document["drain"]["certainty"],
                found.reality.outcome
            );
            found.problems.iter().for_each(|problem| println!("    {problem}"));
            if found.is_false_alarm() {
                println!("    a false alarm");
            }
        }
        let generators: BTreeSet<u32> = rows.keys().map(|(generator, _)| *generator).collect();
        let each = generators.iter().map(Some).filter(|_| generators.len() > 1);
        for wanted in each.chain([None]) {
            let of = |(generator, _): &&(u32, u64)| wanted.is_none_or(|wanted| wanted == generator);
            let all: Vec<Option<&TrialResult>> =
                rows.keys().filter(of).map(|key| rows[key].as_ref()).collect();
            let played: Vec<&TrialResult> = all.iter().filter_map(|found| *found).collect();
            let title =
                wanted.map_or_else(String::new, |generator| format!("generator {generator}: "));
            println!("\n{title}{}\n{}", format_classes(&all, &played), format_targets(&played));
        }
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

fn count<T: Copy>(all: &[T], of: impl Fn(T) -> bool) -> usize {
    all.iter().filter(|one| of(**one)).count()
}

/// Formats the number of states in each class, for the preflight and for kubectl's dry run.
fn format_classes(all: &[Option<&TrialResult>], played: &[&TrialResult]) -> String {
    let class = |wanted: Accuracy| {
        count(all, |found| found.map_or(Accuracy::NotRun, TrialResult::class) == wanted).to_string()
    };
    let ended = count(played, |found| found.dry_run && !found.had_problem())
        + count(played, |found| !found.dry_run && found.is_unfinished());
    let blind = count(played, |found| found.dry_run && found.had_problem());
    let alarms = count(played, |found| !found.dry_run && !found.is_unfinished());
    let version = |field: &str| {
        let versions: BTreeSet<&str> = played
            .iter()
            .filter_map(|found| found.document.pointer(field).and_then(Value::as_str))
            .collect();
        versions.into_iter().collect::<Vec<_>>().join(", ")
    };
    let rows = [
        ("right", class(Accuracy::Right), ended.to_string()),
        ("hedged, reality inside", class(Accuracy::WithinRange), "-".to_owned()),
        ("hedged, reality outside", class(Accuracy::OutsideRange), "-".to_owned()),
        ("wrong", class(Accuracy::Wrong), (blind + alarms).to_string()),
        ("unknown", class(Accuracy::Unknown), "-".to_owned()),
        ("not played", class(Accuracy::NotRun), class(Accuracy::NotRun)),
        (
            "**false safe**",
            count(played, TrialResult::is_false_safe).to_string(),
            blind.to_string(),
        ),
        ("false alarm", count(played, TrialResult::is_false_alarm).to_string(), alarms.to_string()),
    ];
    let mut text = format!(
        "{} states, version {}, Kubernetes {}\n\n| | `drain-preflight` | `kubectl drain \
            --dry-run=server` |\n|---|---|---|\n",
        all.len(),
        version("/toolVersion"),
        version("/cluster/serverVersion")
    );
    for (name, preflight, dry_run) in rows {
        text += &format!("| {name} | {preflight} | {dry_run} |\n");
    }
    text
}

/// Formats the accuracy targets and the measured values.
fn format_targets(played: &[&TrialResult]) -> String {
    // Skip the states for which the preflight printed no document.
    let played: Vec<&TrialResult> =
        played.iter().copied().filter(|found| !found.document.is_null()).collect();
    let played = played.as_slice();
    let plain: Vec<&TrialResult> = played
        .iter()
        .copied()
        .filter(|found| !compare::has_uncertain_prediction(&found.document))
        .collect();
    let hangs: Vec<&TrialResult> =
        played.iter().copied().filter(|found| found.reality.outcome == "hangs").collect();
    let left: Vec<&TrialResult> =
        played.iter().copied().filter(|found| found.left_damage()).collect();
    let bad: Vec<&TrialResult> =
        played.iter().copied().filter(|found| found.had_problem()).collect();
    let measures = [
        (
            "right of those that told only what is certain",
            "at least 99 %",
            count(&plain, |found| found.problems.is_empty()),
            plain.len(),
        ),
        (
            "the pods that hold up a drain named exactly",
            "at least 97 %",
            count(&hangs, |found| compare::blockers_match_exactly(&found.document, &found.reality)),
            hangs.len(),
        ),
        (
            "what a finished drain leaves behind was told",
            "all",
            count(&left, |found| !found.missed_damage()),
            left.len(),
        ),
        (
            "hedged",
            "at most 8 %",
            count(played, |found| compare::has_uncertain_prediction(&found.document)),
            played.len(),
        ),
        (
            "of these, hedged how the drain ends",
            "",
            count(played, |found| found.document["drain"]["certainty"] == "possible"),
            played.len(),
        ),
        ("false alarms", "at most 1 %", count(played, TrialResult::is_false_alarm), played.len()),
        ("false `safe`", "none", count(played, TrialResult::is_false_safe), played.len()),
        (
            "the drain did not finish",
            "at least a third",
            count(played, TrialResult::is_unfinished),
            played.len(),
        ),
        (
            "something went wrong, and the dry run found nothing",
            "at least a quarter",
            count(&bad, |found| found.dry_run),
            played.len(),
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

/// Reruns the preflight on each capture in `folder`, with one thread per core, and prints timings.
fn rerun_captures(folder: &Path) -> Vec<TrialResult> {
    let entries =
        fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.expect("an entry").path()).collect();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "json"));
    let (left, asked) = (Mutex::new(files), Mutex::new(Vec::new()));
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(2, usize::from) {
            scope.spawn(|| {
                while let Some(file) = { left.lock().expect("files").pop() } {
                    let found = TrialResult::rerun_preflight(&file);
                    asked.lock().expect("answers").push(found);
                }
            });
        }
    });
    let (mut times, all): (Vec<Duration>, Vec<TrialResult>) =
        asked.into_inner().expect("answers").into_iter().unzip();
    times.sort();
    if let Some(longest) = times.last() {
        let median = times[times.len() / 2];
        println!("{} answers in {median:.2?} each, the longest in {longest:.2?}", times.len());
    }
    all
}

/// Writes a result next to its capture in the `KEEP` directory, if that is set.
fn keep_result(found: &TrialResult) {
    if let Some(folder) = std::env::var_os("KEEP") {
        let file = Path::new(&folder).join(format!("random-{}.json", found.seed));
        fs::write(file, serde_json::to_string(found).expect("JSON")).expect("the kept result");
    }
}

/// Appends a result to the `RESULTS` file, from which a table over many runs can be built.
fn append_result(found: &TrialResult) {
    if let Some(path) = std::env::var_os("RESULTS") {
        let line = serde_json::to_string(found).expect("JSON") + "\n";
        let file = OpenOptions::new().create(true).append(true).open(path);
        file.and_then(|mut file| file.write_all(line.as_bytes())).expect("the file of results");
    }
}
