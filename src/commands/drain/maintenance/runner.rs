//! The loop of a maintenance: it performs the next action, retries errors that pass, and cleans up.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::{Duration, Instant};

use jiff::Timestamp;

use crate::commands::drain::DrainArgs;
use crate::commands::execution::checks::Question;
use crate::commands::execution::child::KubectlRunner;
use crate::commands::execution::journal::Ending;
use crate::commands::execution::log::set_step_label;
use crate::commands::execution::model_wait::ModelWait;
use crate::commands::execution::progress_store::ProgressStore;
use crate::commands::execution::restore::{RestoreGuard, Run};
use crate::commands::execution::stop::Stop;
use crate::commands::execution::{log_progress, taints};
use crate::document::drain_plan::TO_DO_TAINT;
use crate::maintenance::next_action::{self, NextAction, NodeChange, NodeFacts, WorkRules};
use crate::maintenance::records::progress::{
    self, NodePhase, NodeProgress, Progress, StepProgress,
};
use crate::maintenance::replacements::NewNodes;

use super::cluster::LiveNodes;
use super::done_file::DoneFile;
use super::returning::{Heartbeats, Recovery};
use super::summary::{self, Totals};
use super::work::RunningWork;

/// The default time for which errors are retried.
const RETRY_PATIENCE: Duration = Duration::from_mins(5);
/// The time for which a 403 is retried. A starting server sends it until it has loaded its roles
/// (kubernetes/kubernetes#121635).
const FORBIDDEN_PATIENCE: Duration = Duration::from_mins(1);
/// The number of different errors that one series of retries logs.
const MAX_LOGGED_ERRORS: usize = 3;
const RETRY_PAUSE: Duration = Duration::from_secs(3);
/// The default time to wait for an effect of work whose result is unknown.
pub(super) const WORK_GRACE: Duration = Duration::from_mins(2);
/// The longest node name in front of a log line. The line of the drain has the whole names.
const MAX_LABEL_COLUMNS: usize = 16;

pub(super) struct Runner<'a> {
    pub args: &'a DrainArgs,
    pub question: Question,
    pub cluster: LiveNodes,
    pub guard: Rc<RestoreGuard>,
    pub progress: Progress,
    pub step: StepMemory,
    pub totals: Totals,
    /// The user's command, while it runs.
    pub running: Option<RunningWork>,
    store: ProgressStore,
    done: DoneFile,
    has_started: bool,
    /// The nodes that may have the taint of this run.
    tainted: BTreeSet<String>,
}

/// The facts about a step that a resumed run establishes again.
#[derive(Default)]
pub(super) struct StepMemory {
    pub drained: Vec<String>,
    pub is_uncordoned: bool,
    /// The first heartbeats that were seen after the work on each node.
    pub heartbeats: BTreeMap<String, Heartbeats>,
    /// The nodes whose kubelet has reported since then.
    pub alive: BTreeSet<String>,
    /// The number of removed nodes, and the time at which the last of them was seen to be gone.
    removal: Option<(usize, Instant)>,
    pub recoveries: BTreeMap<String, Recovery>,
    /// Whether all nodes have had their DaemonSets and devices again.
    pub is_recovered: bool,
    pub ready_since: BTreeMap<String, Instant>,
    /// The start of each planned outage, by `kind/namespace/name`.
    pub down_since: BTreeMap<String, Timestamp>,
    pub models: Option<ModelWait>,
    /// The start of the current wait, and the lines that it has logged.
    pub wait: Option<(Instant, BTreeSet<String>)>,
    /// The lowest number of missing pods since the uncordon.
    pub fewest_missing: Option<usize>,
}

impl StepMemory {
    /// Logs what the run waits for, once. Returns the duration of the wait.
    pub(super) fn log_wait(&mut self, text: &str) -> Duration {
        let (start, logged) = self.wait.get_or_insert_with(|| (Instant::now(), BTreeSet::new()));
        if logged.insert(text.to_owned()) {
            log_progress(text);
        }
        start.elapsed()
    }
}

impl<'a> Runner<'a> {
    pub(super) fn new(
        args: &'a DrainArgs,
        question: Question,
        cluster: LiveNodes,
        progress: Progress,
        done: DoneFile,
    ) -> Self {
        let run = Run {
            id: progress.run.clone(),
            nodes: progress.schedule.nodes().cloned().collect(),
            kubectl: KubectlRunner::new(&question.connection, None),
            commands: question.request.kubectl.clone(),
            clock: cluster.reader.clock(),
        };
        Self {
            store: ProgressStore::open(&run, &progress, &cluster.snapshot),
            totals: Totals {
                finished_before: progress.finished_nodes().len(),
                ..Totals::default()
            },
            guard: Rc::new(RestoreGuard::install(run, Ending::Stop)),
            args,
            question,
            cluster,
            progress,
            done,
            step: StepMemory::default(),
            running: None,
            has_started: false,
            tainted: BTreeSet::new(),
        }
    }

    /// Runs to the end, prints the summary, and returns the exit code.
    pub(super) async fn run(mut self) -> u8 {
        let (guard, started) = (Rc::clone(&self.guard), Instant::now());
        let Err(stop) = guard.until_signal(self.advance_with_retries()).await else {
            return summary::print_done(&self.progress, &self.totals, started.elapsed());
        };

        self.await_interrupted_work();
        let stop = guard.received_signal().map_or(stop, Stop::from);
        let undo = self
            .clean_up()
            .then(|| guard.run().commands.command_to_undo_run(&self.progress.current_nodes()));
        summary::print_stopped(&stop, &self.progress, &self.totals, undo);
        stop.exit
    }

    /// Undoes a stopped run, and removes its progress.
    pub(super) fn give_up(mut self) -> Result<(), Stop> {
        let result = self.undo_all();
        if result.is_err() {
            let _ = self.store.release(&self.progress);
        }
        self.totals.notes.iter().for_each(|note| log_progress(note));
        result
    }

    fn undo_all(&mut self) -> Result<(), Stop> {
        self.save()?;
        self.adopt()?;
        self.end_model_moves()?;
        self.untaint(&self.guard.run().nodes.clone())?;
        self.close_journal(Ending::Revert)?;
        self.store.remove()
    }

    async fn advance_with_retries(&mut self) -> Result<(), Stop> {
        let (mut retried, mut logged) = (Duration::ZERO, BTreeSet::new());
        let mut first_forbidden: Option<Instant> = None;
        loop {
            let mut stop = match self.advance().await {
                Ok(true) => return Ok(()),
                Ok(false) => {
                    logged.clear();
                    (retried, first_forbidden) = (Duration::ZERO, None);
                    continue;
                }
                Err(stop) => stop,
            };

            // The API server may be away with the machine.
            let is_node_away = self
                .progress
                .step
                .nodes
                .values()
                .any(|node| matches!(node.phase, NodePhase::Work | NodePhase::Return));
            let patience = if is_node_away {
                self.args.maintenance.return_timeout()
            } else {
                self.args.stuck_after.unwrap_or(RETRY_PATIENCE)
            };
            let start = Instant::now();
            loop {
                let may_be_starting = is_node_away || !logged.is_empty();
                let gives_up = if stop.is_forbidden && may_be_starting {
                    first_forbidden.get_or_insert_with(Instant::now).elapsed() > FORBIDDEN_PATIENCE
                } else {
                    !stop.is_temporary || retried + start.elapsed() > patience
                };
                if gives_up {
                    return Err(stop);
                }
                if logged.len() < MAX_LOGGED_ERRORS && logged.insert(stop.because.clone()) {
                    log_progress(&format!("trying again after an error: {}", stop.because));
                }
                tokio::time::sleep(RETRY_PAUSE).await;
                match self.cluster.reconnect(&self.question.connection).await {
                    Ok(()) => break,
                    Err(next) => stop = next,
                }
            }
            retried += start.elapsed();
            self.step.ready_since.clear();
        }
    }

    /// Performs one action. Returns whether the run is over.
    async fn advance(&mut self) -> Result<bool, Stop> {
        self.store.check()?;
        self.cluster.refresh().await?;
        self.guard.check()?;
        if !self.has_started {
            self.start().await?;
        }

        self.observe_removals();
        self.observe_kubelets().await?;
        self.observe_recovery().await?;

        let next = self.next_action();
        if next_action::needs_finished_nodes(next.as_ref().map(|(action, _)| *action)) {
            let failed = self.progress.failed_finished_nodes(&self.cluster.snapshot);
            if let [first, others @ ..] = failed.as_slice() {
                return self.wait_for_finished(first, others).await.map(|()| false);
            }
            self.end_wait_for_repair()?;
        }

        match next {
            None if self.progress.finished_steps < self.progress.schedule.steps.len() => {
                self.begin_step()?
            }
            None => return self.finish().map(|()| true),
            Some((NextAction::Skip, node)) => {
                log_progress(&format!("skipping {node}, which was deleted or replaced"));
                self.progress.deleted.push(node.clone());
                self.enter(&node, NodePhase::Settle)?;
            }
            Some((NextAction::Enter(phase), node)) => self.enter(&node, phase)?,
            Some((NextAction::StopUnsure, node)) => {
                return Err(self
                    .stop_at(&node, format!("it is unknown whether the work on {node} was done")));
            }
            Some((NextAction::StopFailed, node)) => {
                return Err(
                    self.stop_at(&node, format!("the work on {node} failed after its reboot"))
                );
            }
            Some((NextAction::Uncordon, _)) => self.uncordon()?,
            Some((NextAction::Drain, _)) => self.drain().await?,
            Some((NextAction::Work, node)) => self.work(&node).await?,
            Some((NextAction::Wait(event), node)) => self.wait_for(event, &node).await?,
            Some((NextAction::Settle, _)) => self.settle().await?,
        }
        Ok(false)
    }

    /// Takes the lock and the records, and taints the nodes of the later steps.
    async fn start(&mut self) -> Result<(), Stop> {
        self.save()?;
        // Of two new runs, at least one sees the other, because each reads after it has written.
        self.cluster.refresh().await?;
        let (guard, is_new) = (Rc::clone(&self.guard), self.progress.revision == 0);
        let Run { id, nodes, kubectl, .. } = guard.run();
        if is_new
            && progress::all(&self.cluster.snapshot)
                .iter()
                .any(|other| other.run != *id && other.is_selected(nodes, None))
        {
            return Err(Stop::new("another maintenance of these nodes has just started"));
        }

        self.label_step();
        self.adopt()?;
        for (name, _) in
            self.progress.schedule.steps.iter().skip(self.progress.finished_steps + 1).flatten()
        {
            guard.check()?;
            self.tainted.insert(name.clone());
            taints::set(kubectl, name, true)?;
        }
        self.has_started = true;
        Ok(())
    }

    /// Takes over the records and the taints that an earlier process has left.
    fn adopt(&mut self) -> Result<(), Stop> {
        let has_taint = |name: &&String| {
            self.cluster
                .node(name)
                .is_some_and(|node| node.spec.taints.iter().any(|taint| taint.key == TO_DO_TAINT))
        };
        self.tainted.extend(self.progress.schedule.nodes().filter(has_taint).cloned());

        // New changes go into the first record, so a node that still needs its drain comes first.
        let mut nodes: Vec<_> = self.progress.step.nodes.iter().collect();
        nodes.sort_by_key(|(_, node)| node.phase);
        nodes
            .into_iter()
            .try_for_each(|(name, node)| self.guard.journal()?.resume(name, &node.backup))
    }

    /// Returns the next action of the current step and its node, or `None` between two steps.
    fn next_action(&mut self) -> Option<(NextAction, String)> {
        let flags = &self.args.maintenance;
        let rules = WorkRules {
            end: flags.work_end(),
            is_manual: flags.exec.is_none(),
            grace: self.args.stuck_after.unwrap_or(WORK_GRACE),
        };
        let has_replacement = self.has_replacements();

        let mut actions = Vec::new();
        for (name, recorded) in &self.progress.step.nodes {
            let node = self.cluster.node(name);
            if node.is_some_and(|node| node.is_ready()) {
                self.step.ready_since.entry(name.clone()).or_insert_with(Instant::now);
            } else {
                self.step.ready_since.remove(name);
            }
            let facts = NodeFacts {
                change: NodeChange::between(recorded, node),
                ready_for: self.step.ready_since.get(name).map(Instant::elapsed),
                is_drained: self.step.drained.contains(name)
                    && node.is_some_and(|node| node.spec.unschedulable),
                has_replacement,
                failed_after_reboot: recorded.failed_after_reboot,
                is_alive: self.step.alive.contains(name),
                is_uncordoned: self.step.is_uncordoned,
                recovered_for: self
                    .step
                    .recoveries
                    .get(name)
                    .map_or(Some(Duration::MAX), Recovery::complete_for),
            };
            actions.push((next_action::choose(recorded.phase, facts, rules), name.clone()));
        }
        actions.into_iter().min()
    }

    fn count_removed_nodes(&self) -> usize {
        let Progress { step, deleted, .. } = &self.progress;
        let removed = step.nodes.iter().filter(|(name, node)| {
            !deleted.contains(name)
                && NodeChange::between(node, self.cluster.node(name)).is_removal()
        });
        removed.count()
    }

    fn has_replacements(&self) -> bool {
        let ready = self.new_nodes().candidates.into_iter().filter(|node| node.is_ready());
        ready.count() >= self.count_removed_nodes()
    }

    /// Returns how long the run waits for a new node of its own pool before it accepts another.
    pub(super) fn own_pool_patience(&self) -> Duration {
        self.args.maintenance.return_timeout() / 3
    }

    pub(super) fn new_nodes(&self) -> NewNodes<'_> {
        let waited = self.step.removal.map(|(_, since)| since.elapsed());
        let has_waited = waited > Some(self.own_pool_patience());
        let needed = self.count_removed_nodes();
        NewNodes::find(&self.progress, &self.cluster.snapshot, needed, has_waited)
    }

    /// Restarts the wait for the own pool whenever another node has been removed.
    fn observe_removals(&mut self) {
        let count = self.count_removed_nodes();
        if count > self.step.removal.map_or(0, |(known, _)| known) {
            self.step.removal = Some((count, Instant::now()));
        }
    }

    fn label_step(&self) {
        let (names, steps) =
            (self.progress.current_nodes().join(","), self.progress.schedule.steps.len());
        let position = format!("[{}/{steps}]", steps.min(self.progress.finished_steps + 1));
        set_step_label(if names.len() > MAX_LABEL_COLUMNS {
            position
        } else {
            format!("{position} {names}")
        });
    }

    fn begin_step(&mut self) -> Result<(), Stop> {
        self.label_step();
        self.step.wait = None;
        let planned = &self.progress.schedule.steps[self.progress.finished_steps];
        let remaining = planned.iter().filter(|(name, _)| !self.done.contains(name));
        self.progress.step = StepProgress {
            nodes: remaining
                .map(|(name, uid)| {
                    (name.clone(), NodeProgress { uid: uid.clone(), ..NodeProgress::default() })
                })
                .collect(),
            newest_node: self
                .cluster
                .snapshot
                .nodes
                .loaded()
                .iter()
                .filter_map(|node| node.metadata.creation_timestamp.get())
                .max(),
            ..StepProgress::default()
        };
        if self.progress.step.nodes.is_empty() {
            log_progress("done before, according to the DONE file");
            return self.end_step();
        }
        Ok(())
    }

    pub(super) fn end_step(&mut self) -> Result<(), Stop> {
        self.guard.reset();
        self.remember_nodes();
        (self.step, self.progress.step) = Default::default();
        self.progress.finished_steps += 1;
        self.save()?;
        self.list_finished_nodes()
    }

    fn list_finished_nodes(&mut self) -> Result<(), Stop> {
        let steps = &self.progress.schedule.steps[..self.progress.finished_steps];
        steps.iter().flatten().try_for_each(|(name, _)| self.done.add(name))
    }

    fn finish(&mut self) -> Result<(), Stop> {
        self.list_finished_nodes()?;
        self.untaint(&self.guard.run().nodes.clone())?;
        self.store.remove()
    }

    pub(super) fn enter(&mut self, node: &str, phase: NodePhase) -> Result<(), Stop> {
        self.set_phase(node, phase);
        self.save()
    }

    pub(super) fn set_phase(&mut self, name: &str, phase: NodePhase) {
        if let Some(node) = self.progress.step.nodes.get_mut(name) {
            node.phase = phase;
        }
        self.step.ready_since.remove(name);
        self.step.heartbeats.remove(name);
        self.step.alive.remove(name);
        self.step.wait = None;
    }

    pub(super) fn save(&mut self) -> Result<(), Stop> {
        self.back_up_records();
        self.store.save(&self.progress, &self.cluster.snapshot)
    }

    fn back_up_records(&mut self) {
        for (name, node) in &mut self.progress.step.nodes {
            if let Some(backup) = self.guard.backup(name) {
                node.backup = backup;
            }
        }
    }

    pub(super) fn untaint(&mut self, nodes: &[String]) -> Result<(), Stop> {
        for name in nodes {
            if self.tainted.contains(name) {
                taints::set(&self.guard.run().kubectl, name, false)?;
                self.tainted.remove(name);
            }
        }
        Ok(())
    }

    /// Lifts the cordons or undoes the changes of the step. Fails if one of them remains.
    pub(super) fn close_journal(&mut self, ending: Ending) -> Result<(), Stop> {
        let left = self.guard.end_phase(ending);
        if !left.failures.is_empty()
            || left.is_temporary
            || ending == Ending::Revert && !left.recorded.is_empty()
        {
            return Err(Stop {
                is_temporary: left.is_temporary,
                ..Stop::new([left.failures, left.notes].concat().join("; "))
            });
        }
        self.totals.notes.extend(left.notes);
        Ok(())
    }

    /// Undoes everything but the cordon of a drained node. Returns whether there is a run to resume.
    fn clean_up(&mut self) -> bool {
        // The write shows whether the run is still that of this process.
        let _ = self.save();
        if self.store.check().is_err() {
            self.guard.reset();
            return false;
        }

        let left = self.guard.close(Some(Ending::Stop));
        let errors = [self.end_model_moves(), self.untaint(&self.guard.run().nodes.clone())];
        let is_clean = errors.iter().all(Result::is_ok);
        self.totals
            .notes
            .extend(errors.into_iter().filter_map(|result| Some(result.err()?.because)));
        self.totals.notes.extend([left.failures, left.notes].concat());

        self.back_up_records();
        if is_clean
            && self.progress.finished_steps == 0
            && self.progress.step.nodes.values().all(NodeProgress::is_untouched)
            && self.store.remove().is_ok()
        {
            return false;
        }
        if let Err(stop) = self.store.release(&self.progress) {
            self.totals.notes.insert(stop.because);
        }
        true
    }
}
