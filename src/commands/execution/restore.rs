//! Renews the journal of a run, and closes it however the command ends: success, error, panic,
//! Ctrl-C, SIGHUP or SIGTERM.

use std::panic;
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::thread;
use std::time::{Duration, Instant};

use tokio::sync::watch;

use crate::cluster::live::ServerClock;
use crate::cluster::progress::{self, ProgressLine};
use crate::cluster::signals::{self, Signal};
use crate::document::kubectl::CommandBuilder;
use crate::maintenance::records::progress::RecordBackup;

use super::child::{KubectlRunner, RunningKubectl};
use super::journal::{Ending, Journal, Leftovers};
use super::lock;
use super::log_progress;
use super::stop::Stop;

/// The seconds before each further attempt to close. A webhook that the drain evicted may be restarting.
const RETRY_DELAYS: [u64; 4] = [1, 2, 4, 8];

/// The time after which no further attempt starts.
const RETRY_LIMIT: Duration = Duration::from_secs(30);

/// Rust's exit code for a panic that unwinds.
const PANIC_EXIT_CODE: u8 = 101;

/// The facts that identify a run.
#[derive(Clone, Debug)]
pub(crate) struct Run {
    pub id: String,
    pub nodes: Vec<String>,
    pub kubectl: KubectlRunner,
    pub commands: CommandBuilder,
    pub clock: ServerClock,
}

/// Returns a unique id. It starts with the time, because the lower id wins a conflict.
pub(crate) fn new_run_id(clock: ServerClock) -> String {
    format!("{}-{:08x}", clock.now().strftime("%Y%m%d%H%M%S"), fastrand::u32(..))
}

/// A guard that closes its journal on drop.
#[derive(Debug)]
pub(crate) struct RestoreGuard(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    run: Run,
    journal: Mutex<Journal>,
    /// The state that the signal handler needs. The journal may be locked for a whole request.
    state: Mutex<State>,
    signal: watch::Sender<Option<Signal>>,
}

#[derive(Debug, Default)]
struct State {
    /// The ending of a run that fails; `None` once the journal is closed.
    fallback: Option<Ending>,
    /// Process ID of the running `kubectl drain`.
    child: Option<u32>,
    interrupts: usize,
    /// The reason to stop that a heartbeat has found.
    lost: Option<Stop>,
}

impl RestoreGuard {
    /// Creates an empty journal, and installs the signal handler and the panic hook.
    pub(crate) fn install(run: Run, fallback: Ending) -> Self {
        // Timestamped log lines replace the progress indicator from here on.
        ProgressLine::disable();
        let shared = Arc::new(Shared {
            journal: Mutex::new(Journal::new(run.kubectl.clone(), run.id.clone(), run.clock)),
            state: Mutex::new(State { fallback: Some(fallback), ..State::default() }),
            signal: watch::Sender::new(None),
            run,
        });

        let for_signals = Arc::clone(&shared);
        signals::set_handler(move |signal| for_signals.handle_signal(signal));
        let (for_panics, previous_hook) = (Arc::clone(&shared), panic::take_hook());
        // Release builds abort after the hook and others unwind. Exiting here makes both the same.
        panic::set_hook(Box::new(move |panic| {
            previous_hook(panic);
            for_panics.exit_after_panic()
        }));
        // A simulation may block the main thread for longer than a record stays live.
        let for_heartbeats = Arc::downgrade(&shared);
        thread::spawn(move || send_heartbeats(&for_heartbeats));
        Self(shared)
    }

    pub(crate) fn run(&self) -> &Run {
        &self.0.run
    }

    /// Fails if a signal has arrived, or if the run has lost its record.
    pub(crate) fn check(&self) -> Result<(), Stop> {
        let stop =
            self.received_signal().map(Stop::from).or_else(|| lock(&self.0.state).lost.clone());
        stop.map_or(Ok(()), Err)
    }

    /// Returns the journal for the next write, unless the run has to stop.
    pub(crate) fn journal(&self) -> Result<MutexGuard<'_, Journal>, Stop> {
        self.check().map(|()| lock(&self.0.journal))
    }

    /// Runs `work` until it ends, or until a termination signal arrives.
    pub(crate) async fn until_signal<T>(
        &self,
        work: impl Future<Output = Result<T, Stop>>,
    ) -> Result<T, Stop> {
        let mut receiver = self.0.signal.subscribe();
        let signal =
            async { receiver.wait_for(Option::is_some).await.ok().and_then(|signal| *signal) };
        tokio::select! {
            Some(signal) = signal => Err(signal.into()),
            result = work => result,
        }
    }

    pub(crate) fn received_signal(&self) -> Option<Signal> {
        *self.0.signal.borrow()
    }

    /// Spawns `kubectl drain`. A run that fails from now on ends with `fallback`.
    pub(crate) fn spawn_drain(
        &self,
        words: &[String],
        fallback: Ending,
    ) -> Result<RunningKubectl, Stop> {
        self.journal()?.start_evictions();
        let kubectl = self.0.run.kubectl.spawn(words)?;
        let mut state = lock(&self.0.state);
        (state.child, state.fallback) = (kubectl.child.id(), Some(fallback));
        Ok(kubectl)
    }

    /// Records that `kubectl drain` has exited.
    pub(crate) fn record_drain_exit(&self) {
        lock(&self.0.state).child = None;
    }

    /// Kills any running drain, and closes the journal. Without an ending, it uses the fallback.
    pub(crate) fn close(&self, ending: Option<Ending>) -> Leftovers {
        self.0.close(ending)
    }

    /// Makes one attempt to end a phase of a maintenance. The guard stays in force.
    pub(crate) fn end_phase(&self, ending: Ending) -> Leftovers {
        lock(&self.0.journal).close(ending)
    }

    /// Starts an empty journal, without another write to the nodes of the old one.
    pub(crate) fn reset(&self) {
        let Run { kubectl, id, clock, .. } = &self.0.run;
        *lock(&self.0.journal) = Journal::new(kubectl.clone(), id.clone(), *clock);
        lock(&self.0.state).lost = None;
    }

    /// Returns the cordon and the changes in the record of a node, if the journal has it.
    pub(crate) fn backup(&self, node: &str) -> Option<RecordBackup> {
        lock(&self.0.journal).backup(node)
    }
}

impl Drop for RestoreGuard {
    fn drop(&mut self) {
        if !self.close(None).failures.is_empty() {
            self.0.print_undo();
        }
        signals::clear_handler();
        drop(panic::take_hook());
    }
}

fn send_heartbeats(shared: &Weak<Shared>) {
    loop {
        thread::sleep(Duration::from_millis(500));
        let Some(shared) = shared.upgrade() else { return };
        let mut journal = lock(&shared.journal);
        journal.renew();
        lock(&shared.state).lost = journal.check_tenure().err();
    }
}

impl Shared {
    fn close(&self, ending: Option<Ending>) -> Leftovers {
        self.kill_child();
        let Some(fallback) = lock(&self.state).fallback.take() else { return Leftovers::default() };
        let ending = ending.unwrap_or(fallback);

        let started = Instant::now();
        let mut left = lock(&self.journal).close(ending);
        for pause in RETRY_DELAYS {
            if !left.is_temporary || started.elapsed() > RETRY_LIMIT {
                break;
            }
            let reason = left.failures.first().or(left.notes.first()).map_or("", String::as_str);
            log_progress(&format!("{reason}; trying again in {pause} s"));
            thread::sleep(Duration::from_secs(pause));
            left = lock(&self.journal).close(ending);
        }
        left
    }

    /// Kills kubectl so that it sends no more evictions.
    fn kill_child(&self) {
        let child = lock(&self.state).child.take();
        #[cfg(unix)]
        if let Some(id) = child.and_then(|id| rustix::process::Pid::from_raw(id.cast_signed())) {
            // Kill the whole group, to include credential plugins. It may have exited already.
            let _ = rustix::process::kill_process_group(id, rustix::process::Signal::KILL);
        }
        #[cfg(not(unix))]
        let _ = child;
    }

    /// Handles a signal. The first one starts an orderly shutdown, and a second Ctrl-C exits
    /// immediately. Other repeated signals do not, because a closing terminal sends several.
    fn handle_signal(&self, signal: Signal) {
        let interrupts = {
            let mut state = lock(&self.state);
            state.interrupts += usize::from(signal == Signal::Interrupt);
            state.interrupts
        };
        if signal == Signal::Interrupt && interrupts > 1 {
            self.exit_without_closing(signal.exit_code());
        }
        if self.signal.borrow().is_none() {
            log_progress("stopping (Ctrl-C again: without the undo and the report)");
            self.signal.send_replace(Some(signal));
        }
    }

    fn exit_after_panic(&self) -> ! {
        self.kill_child();
        // A heartbeat unlocks the journal soon, but the thread that panics never does.
        for pause in RETRY_DELAYS {
            if self.journal.try_lock().is_ok() {
                self.close(None);
                break;
            }
            thread::sleep(Duration::from_secs(pause));
        }
        self.exit_without_closing(PANIC_EXIT_CODE)
    }

    fn exit_without_closing(&self, exit: u8) -> ! {
        self.kill_child();
        self.print_undo();
        progress::clear_and_exit(exit)
    }

    fn print_undo(&self) {
        let Run { nodes, commands, .. } = &self.run;
        let undo = commands.command_to_undo_run(nodes);
        log_progress(&format!(
            "{} may still be cordoned. To undo what is left: {undo}",
            nodes.join(", ")
        ));
    }
}

#[cfg(all(test, unix))]
mod tests {
    use std::collections::BTreeSet;
    use std::os::unix::fs::PermissionsExt;
    use std::process::Command;

    use crate::cluster::connect::flags::ConnectionFlags;
    use crate::commands::execution::journal::CordonRule;

    use super::*;

    /// Environment variable that marks the panicking child process.
    const PANIC_CHILD_ENV_VAR: &str = "GPUSTACK_HA_TEST_PANICS";

    /// A fake kubectl whose only node is the last patch.
    const FAKE_KUBECTL: &str = r#"#!/bin/sh
for word in "$@"; do
  case $word in -p=*) printf '%s\n' "${word#-p=}" >> "$0.log" ;; esac
done
tail -n 1 "$0.log" || echo {}
"#;

    #[test]
    fn a_panic_leaves_no_cordon() {
        if std::env::var_os(PANIC_CHILD_ENV_VAR).is_some() {
            let run = Run {
                id: "1".to_owned(),
                nodes: vec!["n1".to_owned()],
                kubectl: KubectlRunner::new(&ConnectionFlags::default(), None),
                commands: CommandBuilder::default(),
                clock: ServerClock::default(),
            };
            let guard = RestoreGuard::install(run, Ending::Revert);
            guard.journal().unwrap().open("n1", None, BTreeSet::new(), CordonRule::Ensure).unwrap();
            panic!("as a defect does");
        }
        let folder = tempfile::tempdir().unwrap();
        let kubectl = folder.path().join("kubectl");
        std::fs::write(&kubectl, FAKE_KUBECTL).unwrap();
        std::fs::set_permissions(&kubectl, std::fs::Permissions::from_mode(0o755)).unwrap();
        let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
        let output = Command::new(std::env::current_exe().unwrap())
            .args([
                "--exact",
                "commands::execution::restore::tests::a_panic_leaves_no_cordon",
                "--nocapture",
            ])
            .env(PANIC_CHILD_ENV_VAR, "1")
            .env("PATH", path)
            .output()
            .unwrap();

        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(PANIC_EXIT_CODE.into()), "{stderr}");
        assert!(
            stderr.contains("as a defect does") && stderr.contains("uncordoned n1"),
            "{stderr}"
        );
        let patches = std::fs::read_to_string(kubectl.with_extension("log")).unwrap();
        assert!(
            patches.contains(r#""unschedulable":null"#) && patches.contains(r#"record":null"#),
            "{patches}"
        );
    }
}
