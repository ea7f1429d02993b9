//! Waits for a node, says what for, and stops after `--return-timeout`.

use std::time::Duration;

use crate::commands::execution::stop::Stop;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::maintenance::inventory::Lack;
use crate::maintenance::next_action::{NodeEvent, WorkEnd};
use crate::maintenance::records::finished::FailedNode;
use crate::maintenance::records::progress::Progress;

use super::resuming;
use super::runner::Runner;
use super::summary::format_time;

const NODE_POLL_INTERVAL: Duration = Duration::from_secs(2);

impl Runner<'_> {
    pub(super) async fn wait_for(&mut self, event: NodeEvent, name: &str) -> Result<(), Stop> {
        let is_down = self.cluster.node(name).is_some_and(|node| !node.is_ready());
        let (awaited, overdue) = match event {
            NodeEvent::Reboot if is_down => ("waiting for the reboot", "has not come back"),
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
        };
        let is_missing = event != NodeEvent::Replacement && self.cluster.node(name).is_none();
        let text = if is_missing {
            "the node was deleted; waiting until it registers again"
        } else {
            awaited
        };

        let waited = self.step.log_wait(text);
        if event == NodeEvent::Replacement {
            self.log_deferred_nodes();
        }

        let timeout = self.args.maintenance.return_timeout();
        if waited > timeout {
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

    fn log_deferred_nodes(&mut self) {
        let patience = format_time(self.own_pool_patience());
        let deferred = self.new_nodes().deferred;
        let names: Vec<String> = deferred.iter().map(|node| node.metadata.name.clone()).collect();
        for name in names {
            self.step.log_wait(&format!(
                "{name} is in another pool, so it counts only if the old node's pool gets no new node within {patience}"
            ));
        }
    }

    async fn wait_for_recovery(&mut self, name: &str) -> Result<(), Stop> {
        let recovery = self.step.recoveries.get(name);
        let missing = recovery.map_or(&[][..], |recovery| &recovery.comparison.missing);
        if missing.is_empty() {
            // It has everything, but not yet for long enough.
            tokio::time::sleep(NODE_POLL_INTERVAL).await;
            return Ok(());
        }

        let subject = match self.args.maintenance.work_end() {
            WorkEnd::Replacement => format!("the replacement of {name}"),
            _ => format!("node {name}"),
        };
        let names = missing.iter().map(|lack| lack.name.as_str()).collect::<Vec<_>>().join(", ");
        let others =
            self.step.recoveries.iter().filter(|(other, recovery)| {
                *other != name && !recovery.comparison.missing.is_empty()
            });
        let states = missing.iter().map(Lack::with_state).collect::<Vec<_>>().join(", ");
        let wait = RepairWait {
            node: recovery
                .and_then(|recovery| recovery.replacement.clone())
                .unwrap_or(name.to_owned()),
            others: others.map(|(other, _)| other.clone()).collect(),
            log: format!("waiting for {subject}, which lacks {names}"),
            fault: format!("{subject} lacks {names}"),
            overdue: format!("{subject} still lacks {states}"),
        };
        self.wait_for_repair(name, wait).await
    }

    pub(super) async fn wait_for_finished(
        &mut self,
        failed: &FailedNode,
        others: &[FailedNode],
    ) -> Result<(), Stop> {
        let wait = RepairWait {
            node: failed.current_name().to_owned(),
            others: others.iter().map(|other| other.current_name().to_owned()).collect(),
            log: format!("waiting, because {failed}"),
            fault: failed.to_string(),
            overdue: failed.to_string(),
        };
        self.wait_for_repair(&failed.name, wait).await
    }

    /// Waits for a node whose work is over. No other node gets the work meanwhile.
    async fn wait_for_repair(&mut self, name: &str, wait: RepairWait) -> Result<(), Stop> {
        // `--resume` and `stuck` must find the node, also if this process is killed.
        let step = &mut self.progress.step;
        if step.stopped_at.as_deref() != Some(name) {
            // Each node gets the whole timeout.
            self.step.wait = None;
        }
        let also = match wait.others.as_slice() {
            [] => String::new(),
            others => format!(". Also broken: {}", abbreviated_list(others, MAX_LISTED_NAMES)),
        };
        let awaited = (Some(name.to_owned()), Some(format!("{}{also}", wait.fault)));
        if (&step.stopped_at, &step.fault) != (&awaited.0, &awaited.1) {
            (step.stopped_at, step.fault) = awaited;
            self.save()?;
        }

        let timeout = self.args.maintenance.return_timeout();
        if self.step.log_wait(&wait.log) <= timeout {
            tokio::time::sleep(NODE_POLL_INTERVAL).await;
            return Ok(());
        }

        let mut because = format!("{} after {}", wait.overdue, format_time(timeout));
        match self.cluster.node(&wait.node) {
            Some(node) if node.spec.unschedulable => {
                because.push_str(&format!(". Node {} is cordoned", wait.node))
            }
            Some(_) => because.push_str(&format!(". Node {} is not cordoned", wait.node)),
            None => {}
        }
        because.push_str(&also);
        let redo = if resuming::can_redo(&self.progress, name, &self.cluster.snapshot) {
            ", or --resume redo to drain it and run the work again, which may be a rollback"
        } else {
            ""
        };
        Err(Stop::new(because)
            .with_hint(format!("repair it. Or add --resume skip to continue despite that{redo}")))
    }

    /// Forgets a node that works again, so that a later `--resume` does not refer to it.
    pub(super) fn end_wait_for_repair(&mut self) -> Result<(), Stop> {
        if self.progress.step.fault.take().is_none() {
            return Ok(());
        }
        (self.progress.step.stopped_at, self.step.wait) = (None, None);
        self.save()
    }

    /// Builds a stop that the user can resolve with `--resume`.
    pub(super) fn stop_at(&mut self, name: &str, because: String) -> Stop {
        (self.progress.step.stopped_at, self.progress.step.fault) = (Some(name.to_owned()), None);
        Stop::new(because).with_hint(ask_about_work(&self.progress, name))
    }
}

/// The words for a node that does not work as before.
struct RepairWait {
    /// The node to repair, which may be a replacement.
    node: String,
    /// The nodes for which the run would wait next.
    others: Vec<String>,
    log: String,
    /// The clause that the progress records for `stuck`.
    fault: String,
    /// The reason of the stop after the timeout.
    overdue: String,
}

pub(super) fn ask_about_work(progress: &Progress, name: &str) -> String {
    let is_cordoned = progress.step.nodes.get(name).is_some_and(|node| node.backup.cordoned);
    let uncordon = if is_cordoned { ", which also uncordons it" } else { "" };
    format!(
        "check {name}. Add --resume skip if its work is done{uncordon}, or --resume redo to run it again"
    )
}
