//! Waits for a node, says what for, and stops after `--return-timeout`.

use std::time::Duration;

use crate::commands::execution::stop::Stop;
use crate::maintenance::next_action::{NodeEvent, WorkEnd};

use super::runner::Runner;
use super::summary::format_time;

const NODE_POLL_INTERVAL: Duration = Duration::from_secs(2);

impl Runner<'_> {
    pub(super) async fn wait_for(&mut self, event: NodeEvent, name: &str) -> Result<(), Stop> {
        let (awaited, overdue) = match event {
            NodeEvent::Reboot => ("waiting for the reboot", "has not rebooted"),
            NodeEvent::PossibleReboot => {
                ("waiting for a minute, to see whether the node reboots", "has not stayed Ready")
            }
            NodeEvent::Ready => ("waiting until the node is Ready", "is not Ready"),
            NodeEvent::Heartbeat => {
                ("waiting for a heartbeat of the kubelet", "has sent no heartbeat")
            }
            NodeEvent::Deletion => ("waiting until the node is deleted", "still exists"),
            NodeEvent::Replacement => {
                ("waiting until a new node is Ready", "has no Ready replacement")
            }
            NodeEvent::Recovery => return self.wait_for_recovery(name).await,
            NodeEvent::FinishedNodeReady => {
                let text = format!("waiting for {name}, which is finished but no longer Ready");
                return self
                    .wait_for_repair(
                        name,
                        &text,
                        &format!("node {name} is finished, but is not Ready"),
                    )
                    .await;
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
                self.stop_at(name, format!("node {name} {overdue} after {}", format_time(timeout)));
            return Err(if is_missing {
                stop.with_hint("if the work replaces nodes, use --until replaced, or UNTIL=replaced in a script")
            } else {
                stop
            });
        }
        tokio::time::sleep(NODE_POLL_INTERVAL).await;
        Ok(())
    }

    async fn wait_for_recovery(&mut self, name: &str) -> Result<(), Stop> {
        let missing = self.step.recoveries.get(name).map(|recovery| recovery.missing.join(", "));
        let subject = match self.args.maintenance.work_end() {
            WorkEnd::Replacement => format!("the replacement of {name}"),
            _ => format!("node {name}"),
        };
        match missing.filter(|missing| !missing.is_empty()) {
            Some(missing) => {
                let text = format!("waiting for {subject}, which lacks {missing}");
                self.wait_for_repair(name, &text, &format!("{subject} still lacks {missing}")).await
            }
            // It has everything, but not yet for long enough.
            None => {
                tokio::time::sleep(NODE_POLL_INTERVAL).await;
                Ok(())
            }
        }
    }

    /// Waits for a node whose work is over. No other node gets the work meanwhile.
    async fn wait_for_repair(&mut self, name: &str, text: &str, overdue: &str) -> Result<(), Stop> {
        // `--resume` must find the node, also if this process is killed.
        if self.progress.step.stopped_at.as_deref() != Some(name) {
            self.progress.step.stopped_at = Some(name.to_owned());
            self.save()?;
        }
        let timeout = self.args.maintenance.return_timeout();
        if self.step.log_wait(text) > timeout {
            let redo = if self.cluster.node(name).is_some() {
                ", or --resume redo to drain it and run the work again, which may be a rollback"
            } else {
                ""
            };
            return Err(Stop::new(format!("{overdue} after {}", format_time(timeout))).with_hint(
                format!("repair it. Or add --resume skip to continue despite that{redo}"),
            ));
        }
        tokio::time::sleep(NODE_POLL_INTERVAL).await;
        Ok(())
    }

    /// Builds a stop that the user can resolve with `--resume`.
    pub(super) fn stop_at(&mut self, name: &str, because: String) -> Stop {
        self.progress.step.stopped_at = Some(name.to_owned());
        Stop::new(because).with_hint(ask_about_work(name))
    }
}

pub(super) fn ask_about_work(name: &str) -> String {
    format!("check {name}. Add --resume skip if its work is done, or --resume redo to run it again")
}
