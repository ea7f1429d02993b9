//! Runs a drain that the user has agreed to.

use crate::cluster::signals::Signal;
use crate::commands::execution::agreement::Agreement;
use crate::commands::execution::checks::CurrentPreflight;
use crate::commands::execution::confirmation::print_summary;
use crate::commands::execution::executable_plan::ExecutablePlan;
use crate::commands::execution::journal::{CordonRule, Ending};
use crate::commands::execution::model_wait::WaitOptions;
use crate::commands::execution::restore::{RestoreGuard, Run};
use crate::commands::execution::stop::Stop;
use crate::commands::execution::watch::DrainMonitor;
use crate::commands::execution::{evictions, log_progress, preparation};
use crate::document::drain_report::{DrainReport, RealDrainOutcome};
use crate::document::preparation::PreparationStep;

use super::report;

pub(super) struct Job<'a> {
    /// Returns the rule for the cordon of a node.
    pub cordon: &'a dyn Fn(&String) -> CordonRule,
    /// The risks that the drain may have before the steps.
    pub agreement: Agreement,
    /// The workloads that the plan of a script takes down. `None` agrees to those of the last preflight.
    pub announced_outages: Option<&'a [String]>,
    pub steps: &'a [PreparationStep],
    /// The plan that the steps belong to. A script checks their result in its next call instead.
    pub plan: Option<&'a ExecutablePlan>,
    /// `None` if the job evicts nothing.
    pub after_failed_evictions: Option<Ending>,
    pub after_success: Ending,
    pub wait: WaitOptions,
}

impl Job<'_> {
    /// Returns the report and the exit code.
    pub(super) async fn run(&self, run: Run, current: CurrentPreflight) -> (DrainReport, u8) {
        let mut report = report::initial(&current);
        let mut monitor = DrainMonitor::new(current, self.wait.stuck_after);
        monitor.ignores_other_services = self.after_success == Ending::Pause;
        let guard = RestoreGuard::install(run, Ending::Stop);

        let mut result = guard.until_signal(self.prepare(&guard, &mut monitor, &mut report)).await;
        let fallback = if result.is_ok() { self.after_failed_evictions } else { None };
        if let Some(fallback) = fallback {
            result = guard
                .until_signal(evictions::run(
                    &guard,
                    &mut monitor,
                    fallback,
                    self.announced_outages,
                    self.wait,
                    &mut report.commands,
                ))
                .await;
            report.unforeseen = monitor.unforeseen_services().to_vec();
        }

        let ending = result.is_ok().then_some(self.after_success);
        if let (Some(Ending::Keep), Some(plan)) = (ending, self.plan) {
            report.restore_commands = plan.undo_commands();
            report.helm_conflict.clone_from(&plan.helm_conflict);
        }
        let left = guard.close(ending);
        if !left.failures.is_empty() {
            result = result.and(Err(Stop::with_outcome(
                RealDrainOutcome::Drained,
                "a change could not be undone",
            )));
        }
        report::record_leftovers(&mut report, left, &guard.run().commands);
        if fallback.is_some() {
            result = observe_end(result, &mut monitor, &mut report).await;
        }
        report.not_back = monitor.workloads.not_back();

        let exit = result.as_ref().map_or_else(|stop| stop.exit, |()| 0);
        (report.outcome, report.because) = match result {
            Ok(()) => (RealDrainOutcome::Drained, None),
            Err(stop) => (stop.outcome, Some(stop.because)),
        };
        (report, guard.received_signal().map_or(exit, Signal::exit_code))
    }

    async fn prepare(
        &self,
        guard: &RestoreGuard,
        monitor: &mut DrainMonitor,
        report: &mut DrainReport,
    ) -> Result<(), Stop> {
        let (Run { nodes, commands, .. }, mut question) =
            (guard.run(), monitor.current.question.clone());
        monitor.current.hold_nodes(guard, self.cordon)?;
        if nodes.iter().any(|node| {
            (self.cordon)(node) != CordonRule::Skip && !monitor.current.is_cordoned(node)
        }) {
            log_progress(&format!(
                "cordoned {}; if this is killed: {}",
                nodes.join(", "),
                commands.command_to_undo_run(nodes)
            ));
        }
        report
            .commands
            .push(commands.command_line([&["cordon".to_owned()], nodes.as_slice()].concat()));
        monitor.expect(question.check_again(guard, &self.agreement).await?);

        report
            .commands
            .extend(self.plan.into_iter().flat_map(ExecutablePlan::preparation_commands));
        report.commands.dedup();
        preparation::run(self.steps, guard, monitor).await?;

        if let Some(plan) = self.plan {
            question.request.flags = plan.drain.flags.clone();
            question.request.flag_args.clone_from(&plan.drain.flag_args);
            monitor.expect(question.check_again(guard, &plan.agreement).await?);
            report.preflight = monitor.current.document.findings.verdict();
            print_summary(&monitor.current.document);
        }
        Ok(())
    }
}

/// Polls once more, and turns a success into a failure if the cluster contradicts it.
async fn observe_end(
    result: Result<(), Stop>,
    monitor: &mut DrainMonitor,
    report: &mut DrainReport,
) -> Result<(), Stop> {
    let is_reachable = monitor.poll().await.is_ok();
    report::record_observations(report, monitor);
    if !is_reachable {
        let why = result.map_or_else(|stop| stop.because, |()| "kubectl has ended".to_owned());
        let because =
            format!("{why}; the cluster does not answer, so what is left is as it was seen last");
        return Err(Stop { exit: 3, ..Stop::with_outcome(RealDrainOutcome::Failed, because) });
    }

    if let Err(mut stop) = result {
        if stop.outcome == RealDrainOutcome::Interrupted {
            stop.because.push_str("; accepted evictions go on");
        }
        return Err(stop);
    }
    if !report.left.is_empty() {
        return Err(Stop::with_outcome(
            RealDrainOutcome::Failed,
            "kubectl has ended, and pods are left",
        ));
    }
    report.unforeseen = monitor.unforeseen_services().to_vec();
    monitor.check_outages().map_err(|stop| Stop { outcome: RealDrainOutcome::Drained, ..stop })
}
