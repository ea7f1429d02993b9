//! Prints how a maintenance has ended.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::time::Duration;

use crate::cluster::progress::terminal_width;
use crate::commands::execution::log::hanging_lines;
use crate::commands::execution::stop::Stop;
use crate::document::phrasing::{capitalize_clause, format_duration, pluralize, with_period};
use crate::document::schedule::Schedule;
use crate::maintenance::records::progress::{NodePhase, Progress};
use crate::text::escape;
use crate::text::shell::escape_command;

use super::waits::ask_about_work;

/// The results that this process has seen.
#[derive(Default)]
pub(super) struct Totals {
    /// The number of nodes that earlier processes have finished.
    pub finished_before: usize,
    pub outage_seconds: BTreeMap<String, i64>,
    /// The changes and cordons that stay, one clause each.
    pub notes: BTreeSet<String>,
}

pub(super) fn format_time(time: Duration) -> String {
    format_duration(i64::try_from(time.as_secs()).unwrap_or(i64::MAX))
}

pub(super) fn print_note(text: &str) {
    crate::tell!("{}", hanging_lines("", &escape(text, false), terminal_width()));
}

/// Prints clauses as sentences. The run has ended, so a closed pipe changes nothing.
fn print_block(mut label: &str, clauses: &[String]) {
    let _ = writeln!(io::stdout());
    for clause in clauses {
        let sentence = with_period(&capitalize_clause(clause));
        let _ = writeln!(
            io::stdout(),
            "{}",
            hanging_lines(&format!("{label:<9}"), &escape(&sentence, false), terminal_width())
        );
        label = "";
    }
}

/// Prints the end of a run that has nothing left to do, and returns its exit code.
fn print_end(schedule: &Schedule, mut clauses: Vec<String>) -> u8 {
    if schedule.left_out.is_empty() {
        print_block("DONE", &clauses);
        return 0;
    }
    let names: Vec<&str> = schedule.left_out.iter().map(String::as_str).collect();
    clauses.push(format!("The plan left out: {}", names.join(", ")));
    // Without a step, the plan stands right above, and has the advice.
    if !schedule.steps.is_empty() {
        clauses.push(
            "To do: select only those nodes in the next run, whose plan says what they need"
                .to_owned(),
        );
    }
    print_block("PARTIAL", &clauses);
    1
}

pub(super) fn print_without_steps(schedule: &Schedule) -> u8 {
    print_end(schedule, vec!["Nothing was changed".to_owned()])
}

pub(super) fn print_done(progress: &Progress, totals: &Totals, time: Duration) -> u8 {
    let (nodes, time) = (pluralize(progress.finished_nodes().len(), "node"), format_time(time));
    let is_resumed = progress.revision > 0;
    let mut clauses = vec![if totals.finished_before > 0 {
        format!(
            "{nodes}, {} of them in an earlier run. The resumed part took {time}",
            totals.finished_before
        )
    } else if is_resumed {
        format!("{nodes}. The resumed part took {time}")
    } else {
        format!("{nodes} in {time}")
    }];

    let outages: Vec<String> = totals
        .outage_seconds
        .iter()
        .map(|(name, seconds)| format!("{name} for about {}", format_duration(*seconds)))
        .collect();
    for (label, names) in [
        ("Down as planned", &outages),
        ("Not checked after their work", &progress.skipped.iter().cloned().collect()),
        ("Skipped, because they were deleted or replaced", &progress.deleted),
    ] {
        if !names.is_empty() {
            clauses.push(format!("{label}: {}", names.join(", ")));
        }
    }
    clauses.extend(progress.changes.iter().map(ToString::to_string));
    clauses.extend(totals.notes.iter().cloned());
    if totals.notes.is_empty() {
        clauses.push("Nothing is left to undo".to_owned());
    }
    print_end(&progress.schedule, clauses)
}

/// Prints why the run has stopped. `undo` is the command that gives it up, if it can be resumed.
pub(super) fn print_stopped(
    stop: &Stop,
    progress: &Progress,
    totals: &Totals,
    undo: Option<String>,
) {
    let mut clauses = vec![stop.because.clone()];
    clauses.extend(totals.notes.iter().filter(|note| **note != stop.because).cloned());
    // The same command does not get past work whose result only the user knows.
    let mut nodes = progress.step.nodes.iter();
    let unsure = nodes.find(|(_, node)| node.phase == NodePhase::Work || node.failed_after_reboot);
    let hint = stop.hint.clone().or_else(|| Some(ask_about_work(progress, unsure?.0)));
    clauses.extend(hint.map(|hint| format!("To do: {hint}")));
    let Some(undo) = undo else { return print_block("STOPPED", &clauses) };

    let cordoned: Vec<&str> = progress
        .step
        .nodes
        .iter()
        .filter(|(_, node)| node.backup.cordoned)
        .map(|(name, _)| name.as_str())
        .collect();
    if !cordoned.is_empty() {
        clauses.push(format!("Still cordoned: {}", cordoned.join(", ")));
    }
    clauses.extend(progress.changes.iter().map(ToString::to_string));
    clauses.push(format!("It stopped {}", progress.position()));
    if unsure.is_none() {
        clauses.push("The same command resumes it".to_owned());
    }
    print_block("STOPPED", &clauses);
    let _ = writeln!(io::stdout(), "\nTo give up instead:\n  {}", escape_command(&undo, false));
}
