//! Builds the report of a drain from what was observed.

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::OutputFlags;
use crate::commands::execution::checks::CurrentPreflight;
use crate::commands::execution::journal::Leftovers;
use crate::commands::execution::print_report;
use crate::commands::execution::stop::Stop;
use crate::commands::execution::watch::{DrainMonitor, PollResult};
use crate::document::drain_report::{CordonState, DrainReport, RealDrainOutcome};
use crate::document::kubectl::CommandBuilder;

pub(super) fn initial(current: &CurrentPreflight) -> DrainReport {
    let CurrentPreflight { document, request, .. } = current;
    let words = std::iter::once("uncordon".to_owned()).chain(request.nodes.iter().cloned());
    let mut header = document.header.clone();
    header.kind = "DrainReport";
    DrainReport {
        header,
        nodes: request.nodes.clone(),
        preflight: document.findings.verdict(),
        outcome: RealDrainOutcome::Refused,
        because: None,
        next_step: None,
        evicted: Vec::new(),
        left: Vec::new(),
        leaders: Vec::new(),
        unforeseen: Vec::new(),
        cordoned: request
            .nodes
            .iter()
            .map(|node| CordonState {
                node: node.clone(),
                before: current.is_cordoned(node),
                after: current.is_cordoned(node),
            })
            .collect(),
        commands: Vec::new(),
        undo_command: request.kubectl.command_line(words),
        restore_commands: Vec::new(),
        helm_conflict: None,
        not_back: Vec::new(),
        outages: Vec::new(),
        not_undone: Vec::new(),
    }
}

/// Prints the report of a drain that has not started.
pub(super) fn print_unchanged(
    current: &CurrentPreflight,
    stop: Stop,
    output: &OutputFlags,
) -> Result<u8, Failure> {
    let report = DrainReport {
        outcome: stop.outcome,
        because: Some(stop.because),
        next_step: stop.hint,
        ..initial(current)
    };
    print_report(&report, output, stop.exit)
}

pub(super) fn record_leftovers(
    report: &mut DrainReport,
    left: Leftovers,
    kubectl: &CommandBuilder,
) {
    for cordon in &mut report.cordoned {
        cordon.after = left.cordons.get(&cordon.node).copied().unwrap_or(cordon.before);
    }
    if !left.recorded.is_empty() {
        report.restore_commands.push(kubectl.command_to_undo_run(&left.recorded));
    }
    report.not_undone = [left.failures, left.notes].concat();
}

pub(super) fn record_observations(report: &mut DrainReport, monitor: &DrainMonitor) {
    if let Some(poll) = &monitor.last {
        record_poll(report, &monitor.current, poll);
    }
    report.outages = monitor.workloads.unannounced_outages();
    report.leaders.clone_from(&monitor.leaders);
}

fn record_poll(report: &mut DrainReport, current: &CurrentPreflight, poll: &PollResult) {
    // Count only the pods from the preflight: kubectl does not remove pods that arrived later.
    for row in current.document.removed_pods() {
        let name = format!("{}/{}", row.namespace, row.pod);
        // The old pods of a restart were already terminating.
        let was_terminating =
            row.find_pod(&current.snapshot).is_some_and(|pod| pod.metadata.is_terminating());
        if poll.remaining_pods.contains(&name) {
            report.left.push(name);
        } else if !was_terminating {
            report.evicted.push(name);
        }
    }
    for cordon in &mut report.cordoned {
        cordon.after = !poll.uncordoned.contains(&cordon.node);
    }
}
