//! Runs the user's work on a drained node. It has no time limit, because it may go on after a reboot.

use std::io::{self, IsTerminal};
use std::process::{Child, Command, ExitStatus};
use std::time::{Duration, Instant};

use crate::cluster::signals::Signal;
use crate::commands::common::failure::Failure;
use crate::commands::execution::log_progress;
use crate::commands::execution::stop::Stop;
use crate::maintenance::next_action::{NodeChange, WorkEnd};
use crate::maintenance::records::progress::NodePhase;

use super::flags::{MaintenanceFlags, Until};
use super::runner::{Runner, WORK_GRACE};
use super::summary::format_time;

const EXIT_POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The time between two reads of the node while the command runs, and the limit of each.
const NODE_POLL_INTERVAL: Duration = Duration::from_secs(5);
/// The exit code of ssh for every error of its connection.
const SSH_ERROR: i32 = 255;

pub(super) struct RunningWork {
    node: String,
    child: Child,
}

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
        self.take_inventory(name).await?;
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
        let child = Command::new("sh").args(["-c", command]).env("NODE", name).spawn().map_err(
            |error| {
                self.set_phase(name, NodePhase::Failed);
                Stop::new(format!("cannot run sh: {error}"))
            },
        )?;
        self.running = Some(RunningWork { node: name.to_owned(), child });
        let status = self.await_exit(name).await?;
        self.running = None;
        self.end_work(name, status).await
    }

    async fn await_exit(&mut self, name: &str) -> Result<ExitStatus, Stop> {
        let (mut last_read, mut is_back) = (Instant::now(), false);
        loop {
            let status = self.running.as_mut().map(|work| work.child.try_wait()).transpose();
            let status = status
                .map_err(|error| Stop::new(format!("cannot wait for your command: {error}")))?;
            if let Some(status) = status.flatten() {
                return Ok(status);
            }
            if !is_back && last_read.elapsed() > NODE_POLL_INTERVAL {
                is_back = self.has_rebooted(name).await
                    && self.cluster.node(name).is_some_and(|node| node.is_ready());
                if is_back {
                    log_progress(&format!("{name} has rebooted, and your command still runs"));
                }
                last_read = Instant::now();
            }
            tokio::time::sleep(EXIT_POLL_INTERVAL).await;
        }
    }

    /// Reads the node again. The API server may be away with it, and then the last read counts.
    async fn has_rebooted(&mut self, name: &str) -> bool {
        let _ = tokio::time::timeout(NODE_POLL_INTERVAL, self.cluster.refresh()).await;
        let recorded = self.progress.step.nodes.get(name);
        let change =
            recorded.map(|recorded| NodeChange::between(recorded, self.cluster.node(name)));
        matches!(change, Some(NodeChange::Rebooted | NodeChange::Recreated))
    }

    async fn end_work(&mut self, name: &str, status: ExitStatus) -> Result<(), Stop> {
        let flags = &self.args.maintenance;
        // Scripts without UNTIL have always ignored the status of a command that mentions a reboot.
        let ignores_status =
            flags.until == Some(Until::Guess) && flags.work_end() == WorkEnd::Reboot;
        let phase =
            phase_after(status.code(), self.guard.received_signal().is_some(), ignores_status);
        self.set_phase(name, phase);
        if phase == NodePhase::Failed {
            return Err(self.stop_after_failure(name, status).await);
        }

        if status.code() == Some(SSH_ERROR) {
            log_progress("exit 255: ssh lost its connection, or could not log in");
            if phase == NodePhase::Work && flags.work_end() == WorkEnd::Reboot {
                let grace = format_time(self.args.stuck_after.unwrap_or(WORK_GRACE));
                log_progress(&format!(
                    "waiting {grace} for a sign of the reboot. If it did not log in, press Ctrl-C, and add --resume redo"
                ));
            }
        } else if !status.success() {
            log_progress(&format!("the command was cut off ({status})"));
        }
        self.save()
    }

    async fn stop_after_failure(&mut self, name: &str, status: ExitStatus) -> Stop {
        if self.args.maintenance.work_end() == WorkEnd::Reboot
            && self.has_rebooted(name).await
            && let Some(recorded) = self.progress.step.nodes.get_mut(name)
        {
            recorded.failed_after_reboot = true;
            return self
                .stop_at(name, format!("the work on {name} failed after its reboot ({status})"));
        }
        let hint = "fix the cause. The same command then runs the work again. If you finish it yourself, add --resume skip";
        self.stop_at(name, format!("the work on {name} failed ({status})")).with_hint(hint)
    }

    /// Waits for a command that a signal has interrupted, so that the run keeps its lock meanwhile.
    pub(super) fn await_interrupted_work(&mut self) {
        let Some(RunningWork { node, mut child }) = self.running.take() else { return };
        // The terminal sends its own signals to the command, too.
        if self.guard.received_signal() == Some(Signal::Terminate) {
            terminate_tree(&child);
        }
        if child.wait().is_ok_and(|status| status.success()) {
            self.set_phase(&node, NodePhase::Return);
        }
    }
}

/// Sends SIGTERM to a shell and to its descendants, to which it would not pass it on. They share the
/// plugin's process group, so that they can ask for a password.
fn terminate_tree(shell: &Child) {
    let listing = Command::new("ps").args(["-A", "-o", "pid=", "-o", "ppid="]).output();
    let listing = listing.map(|output| output.stdout).unwrap_or_default();
    let ids = with_descendants(shell.id(), &String::from_utf8_lossy(&listing));
    let mut kill = Command::new("sh");
    kill.args(["-c", r#"kill -s TERM "$@" 2> /dev/null"#, "sh"])
        .args(ids.iter().map(u32::to_string));
    // A process that has ended meanwhile is no error.
    let _ = kill.status();
}

/// Returns a process and its descendants, from lines with an ID and the ID of its parent.
fn with_descendants(root: u32, listing: &str) -> Vec<u32> {
    let pairs = listing.lines().filter_map(|line| {
        let mut ids = line.split_whitespace().map(str::parse::<u32>);
        Some((ids.next()?.ok()?, ids.next()?.ok()?))
    });
    let mut pairs: Vec<(u32, u32)> = pairs.collect();
    let mut tree = vec![root];
    while let Some(index) = pairs.iter().position(|(_, parent)| tree.contains(parent)) {
        tree.push(pairs.swap_remove(index).0);
    }
    tree
}

/// Returns the phase that follows the exit code of the work.
fn phase_after(code: Option<i32>, is_interrupted: bool, ignores_status: bool) -> NodePhase {
    match code {
        Some(0) => NodePhase::Return,
        _ if is_interrupted => NodePhase::Work,
        _ if ignores_status => NodePhase::Return,
        // The AWS CLI exits 252 to 254 for ordinary errors.
        Some(1..=128 | 252..=254) => NodePhase::Failed,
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
    fn a_process_tree_has_only_the_descendants_of_its_root() {
        assert_eq!(with_descendants(7, "1 0\n 9 8\n 7 1\n 8 7\n 5 1\nPID"), [7, 8, 9]);
    }

    #[test]
    fn only_an_ordinary_error_counts_as_failed_work() {
        for (code, is_interrupted, ignores_status, expected) in [
            (Some(0), true, false, NodePhase::Return),
            (Some(100), false, false, NodePhase::Failed),
            (Some(100), false, true, NodePhase::Return),
            (Some(1), true, false, NodePhase::Work),
            (Some(254), false, false, NodePhase::Failed),
            (Some(255), false, false, NodePhase::Work),
            (None, false, false, NodePhase::Work),
        ] {
            assert_eq!(phase_after(code, is_interrupted, ignores_status), expected, "{code:?}");
        }
    }
}
