//! Runs the plugin and measures it. With `BASELINE=BINARY`, each command also runs with that
//! binary, directly before or after, so that a drift of the machine's speed affects both.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::io::Read;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::time::Duration;

use wait4::Wait4;

use crate::switches;

const TOOL: &str = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");

/// The runs of each question with both binaries.
static COMPARISONS: Mutex<BTreeMap<String, Comparison>> = Mutex::new(BTreeMap::new());

#[derive(Default)]
struct Comparison {
    runs: u32,
    baseline: Total,
    current: Total,
}

#[derive(Default)]
struct Total {
    cpu_time: Duration,
    peak_bytes: u64,
}

impl Total {
    fn add(&mut self, run: &Run) {
        self.cpu_time += run.cpu_time;
        self.peak_bytes += run.peak_bytes;
    }
}

pub struct Run {
    pub cpu_time: Duration,
    pub peak_bytes: u64,
    pub output: String,
}

pub fn run(words: &[&str], file: &Path) -> Run {
    let Some(baseline) = switches::BASELINE.value().map(std::ffi::OsString::from) else {
        return run_binary(TOOL.as_ref(), words, file);
    };
    let mut comparisons = COMPARISONS.lock().unwrap();
    let comparison = comparisons.entry(describe_question(words, file)).or_default();
    let (before, after) = if comparison.runs.is_multiple_of(2) {
        (run_binary(&baseline, words, file), run_binary(TOOL.as_ref(), words, file))
    } else {
        let after = run_binary(TOOL.as_ref(), words, file);
        (run_binary(&baseline, words, file), after)
    };
    comparison.runs += 1;
    comparison.baseline.add(&before);
    comparison.current.add(&after);
    after
}

/// Names a question. All drains of a single node count as one, because each runs only once.
fn describe_question(words: &[&str], file: &Path) -> String {
    let (nodes, others): (Vec<&str>, Vec<&str>) =
        words.iter().partition(|word| word.starts_with("node-") && **word != "node-failure");
    let (command, file) = (others.join(" "), file.file_name().unwrap().display());
    match nodes.len() {
        0 => format!("`{command}` | {file}"),
        1 => format!("`{command}` of one node | all"),
        count => format!("`{command}` of {count} nodes | {file}"),
    }
}

fn run_binary(binary: &OsStr, words: &[&str], file: &Path) -> Run {
    let mut command = Command::new(binary);
    command.args(words).args(["--complete", "-f"]).arg(file).stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut output = String::new();
    child.stdout.take().unwrap().read_to_string(&mut output).unwrap();
    let usage = child.wait4().unwrap();
    assert!(matches!(usage.status.code(), Some(0 | 1 | 3)), "{command:?}: {}", usage.status);
    let cpu_time = usage.rusage.utime + usage.rusage.stime;
    Run { cpu_time, peak_bytes: usage.rusage.maxrss, output }
}

/// Prints each question's total CPU time and its mean peak memory as multiples of the baseline's.
pub fn print_comparisons() {
    let comparisons = COMPARISONS.lock().unwrap();
    if comparisons.is_empty() {
        return;
    }
    println!("\n| question | cluster | runs | time / baseline | memory / baseline |");
    println!("|---|---|---|---|---|");
    let mut highest = 0.0_f64;
    for (question, Comparison { runs, baseline, current }) in comparisons.iter() {
        let time = current.cpu_time.div_duration_f64(baseline.cpu_time);
        let memory = current.peak_bytes as f64 / baseline.peak_bytes as f64;
        println!("| {question} | {runs} | {time:.2} | {memory:.2} |");
        highest = highest.max(time).max(memory);
    }
    println!("\nhighest ratio of {} questions: {highest:.2}", comparisons.len());
}
