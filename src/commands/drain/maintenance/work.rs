//! Runs the user's work on a drained node, and waits for the node to return.

use std::io::{self, IsTerminal};
use std::process::Command;
use std::time::Duration;

use crate::commands::common::failure::Failure;
use crate::commands::execution::log_progress;
use crate::commands::execution::stop::Stop;
use crate::maintenance::next_action::{NodeEvent, WorkEnd};
use crate::maintenance::records::progress::NodePhase;

use super::flags::{MaintenanceFlags, Until};
use super::runner::Runner;
use super::summary::format_time;

const NODE_POLL_INTERVAL: Duration = Duration::from_secs(2);

pub(super) fn check_setup(flags: &MaintenanceFlags) -> Result<(), Failure> {
    if flags.exec.is_none() && !io::stdin().is_terminal() {
        let hint = if flags.plan.is_some() {
            "set WORK to a command that does it"
        } else {
            "give --exec a command that does it"
        };
        return Err(Failure::usage(
            "there is no terminal to ask whether the work is done",
            Some(hint.to_owned()),
        ));
    }
    if flags.exec.is_some() && which::which("sh").is_err() {
        return Err(Failure::usage(
            "--exec needs sh",
            Some("add the folder of a POSIX shell to PATH".to_owned()),
        ));
    }
    Ok(())
}

impl Runner<'_> {
    pub(super) async fn work(&mut self, name: &str) -> Result<(), Stop> {
        if let (Some(recorded), Some(node)) =
            (self.progress.step.nodes.get_mut(name), self.cluster.node(name))
        {
            recorded.boot_id.clone_from(&node.status.node_info.boot_id);
        }
        self.guard.journal()?.allow_losses();
        // The work is recorded before it starts, so that no other process can start it again.
        if let Err(stop) = self.enter(name, NodePhase::Work).and_then(|()| self.guard.check()) {
            self.set_phase(name, NodePhase::Drain);
            return Err(stop);
        }

        let flags = &self.args.maintenance;
        let Some(command) = &flags.exec else {
            await_user(name).await?;
            return self.enter(name, NodePhase::Return);
        };
        // The command may contain a secret, so it is not logged.
        log_progress(&format!("running your command with NODE={name}"));
        // This blocks, so that a signal does not release the lock while the command runs.
        let status = Command::new("sh").args(["-c", command]).env("NODE", name).status().map_err(
            |error| {
                self.set_phase(name, NodePhase::Failed);
                Stop::new(format!("cannot run sh: {error}"))
            },
        )?;

        // Scripts without UNTIL have always ignored the status of a command that mentions a reboot.
        let ignores_status =
            flags.until == Some(Until::Guess) && flags.work_end() == WorkEnd::Reboot;
        let phase =
            phase_after(status.code(), self.guard.received_signal().is_some(), ignores_status);
        self.set_phase(name, phase);
        if phase == NodePhase::Failed {
            let hint = "fix the cause. The same command then runs the work again. If you finish it yourself, add --resume skip";
            return Err(self
                .stop_at(name, format!("the work on {name} failed ({status})"))
                .with_hint(hint));
        }
        if !status.success() {
            log_progress(&format!("the command was cut off ({status})"));
        }
        self.save()
    }

    pub(super) async fn wait_for(&mut self, event: NodeEvent, name: &str) -> Result<(), Stop> {
        let (awaited, overdue) = match event {
            NodeEvent::Reboot => ("waiting for the reboot", "has not rebooted"),
            NodeEvent::PossibleReboot => {
                ("waiting for a minute, to see whether the node reboots", "has not stayed Ready")
            }
            NodeEvent::Ready => ("waiting until the node is Ready", "is not Ready"),
            NodeEvent::Deletion => ("waiting until the node is deleted", "still exists"),
            NodeEvent::Replacement => {
                ("waiting until a new node is Ready", "has no Ready replacement")
            }
        };
        let is_missing = event != NodeEvent::Replacement && self.cluster.node(name).is_none();
        let text = if is_missing {
            "the node was deleted; waiting until it registers again"
        } else {
            awaited
        };

        let timeout = self.args.maintenance.return_timeout();
        if self.step.log_wait(text) > timeout {
            let stop =
                self.stop_at(name, format!("{name} {overdue} after {}", format_time(timeout)));
            return Err(if is_missing {
                stop.with_hint("if the work replaces nodes, use --until replaced, or UNTIL=replaced in a script")
            } else {
                stop
            });
        }
        tokio::time::sleep(NODE_POLL_INTERVAL).await;
        Ok(())
    }

    /// Builds a stop that the user can resolve with `--resume`.
    pub(super) fn stop_at(&mut self, name: &str, because: String) -> Stop {
        self.progress.step.stopped_at = Some(name.to_owned());
        Stop::new(because).with_hint(format!(
            "check {name}. Add --resume skip if its work is done, or --resume redo to run it again"
        ))
    }
}

/// Returns the phase that follows the exit code of the work.
fn phase_after(code: Option<i32>, is_interrupted: bool, ignores_status: bool) -> NodePhase {
    match code {
        Some(0) => NodePhase::Return,
        _ if is_interrupted => NodePhase::Work,
        _ if ignores_status => NodePhase::Return,
        Some(1..=128) => NodePhase::Failed,
        // A signal has ended it, or ssh has lost its connection (255), as it does in a reboot.
        _ => NodePhase::Work,
    }
}

async fn await_user(name: &str) -> Result<(), Stop> {
    log_progress(&format!("do the work on {name}, then press Enter"));
    let (sender, answer) = tokio::sync::oneshot::channel();
    std::thread::spawn(move || sender.send(io::stdin().read_line(&mut String::new())));
    match answer.await {
        Ok(Ok(1..)) => Ok(()),
        _ => Err(Stop::new("the terminal does not answer")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_ordinary_error_counts_as_failed_work() {
        for (code, is_interrupted, ignores_status, expected) in [
            (Some(0), true, false, NodePhase::Return),
            (Some(100), false, false, NodePhase::Failed),
            (Some(100), false, true, NodePhase::Return),
            (Some(1), true, false, NodePhase::Work),
            (Some(255), false, false, NodePhase::Work),
            (None, false, false, NodePhase::Work),
        ] {
            assert_eq!(phase_after(code, is_interrupted, ignores_status), expected, "{code:?}");
        }
    }
}
