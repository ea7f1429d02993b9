//! Tracks a command's changes to the cluster and undoes them however the command ends: success,
//! error, panic, Ctrl-C, SIGHUP or SIGTERM.
//!
//! Cordon state is read back from the cluster, because kubectl exits 0 even if a cordon or uncordon
//! was refused (`k8s.io/kubectl/pkg/cmd/drain/drain.go`, RunCordonOrUncordon).

use std::panic;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use tokio::process::Child;
use tokio::sync::watch;

use crate::cluster::progress::{self, ProgressLine};
use crate::cluster::signals::{self, Signal};
use crate::commands::common::failure::Failure;
use crate::document::kubectl;

use crate::commands::execution::child::{KubectlRunner, trimmed_output};
use crate::commands::execution::executable_plan::KubectlArgs;
use crate::commands::execution::field_owners::BorrowedObject;
use crate::commands::execution::log_progress;

/// Delay in seconds before each attempt to undo or uncordon. Failures can be temporary, for example
/// while a webhook that the drain evicted restarts.
const RETRY_DELAYS: [u64; 5] = [0, 1, 2, 4, 8];

/// Timeout flag for cordon, uncordon and undo requests.
const REQUEST_TIMEOUT_FLAG: &str = "--request-timeout=10s";

/// Rust's exit code for a panic that unwinds.
const PANIC_EXIT_CODE: u8 = 101;

/// What happens to the cordon when the command ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CordonPolicy {
    /// The node stays cordoned for the maintenance that follows.
    Keep,
    /// The node is uncordoned.
    Uncordon,
}

/// A guard that records changes to the cluster and undoes them on drop.
#[derive(Debug)]
pub(crate) struct RestoreGuard {
    shared: Arc<GuardInner>,
    signal_receiver: watch::Receiver<Option<Signal>>,
}

#[derive(Debug)]
struct GuardInner {
    kubectl: KubectlRunner,
    display_kubectl: kubectl::CommandBuilder,
    cordon_policy: CordonPolicy,
    state: Mutex<PendingRestore>,
    stop: watch::Sender<Option<Signal>>,
}

#[derive(Debug, Default)]
struct PendingRestore {
    /// Nodes that this command may have cordoned.
    cordoned: Vec<String>,
    /// kubectl commands that undo the remediation.
    undo: Vec<KubectlArgs>,
    /// The objects whose fields are given back after the undo.
    borrowed: Vec<BorrowedObject>,
    /// Process ID of the running `kubectl drain`.
    child: Option<u32>,
    interrupts: usize,
}

impl RestoreGuard {
    /// Creates an empty guard, and installs its signal handler and panic hook.
    pub(crate) fn install(
        kubectl: KubectlRunner,
        display_kubectl: kubectl::CommandBuilder,
        cordon_policy: CordonPolicy,
    ) -> Self {
        // Timestamped log lines replace the progress indicator from here on.
        ProgressLine::disable();
        let (stop, signal_receiver) = watch::channel(None);
        let state = Mutex::default();
        let shared = Arc::new(GuardInner { kubectl, display_kubectl, cordon_policy, state, stop });
        let for_signals = Arc::clone(&shared);
        signals::set_handler(move |signal| for_signals.handle_signal(signal));
        let for_panics = Arc::clone(&shared);
        let previous_hook = panic::take_hook();
        // Release builds abort after the hook and others unwind. Exiting here makes both the same.
        panic::set_hook(Box::new(move |panic| {
            previous_hook(panic);
            let _ = for_panics.restore();
            for_panics.exit_without_restoring(PANIC_EXIT_CODE)
        }));
        Self { shared, signal_receiver }
    }

    /// Waits for a termination signal.
    pub(crate) async fn wait_for_signal(&self) -> Signal {
        let mut signal_receiver = self.signal_receiver.clone();
        let received = signal_receiver.wait_for(Option::is_some).await.map(|signal| *signal);
        match received {
            Ok(Some(signal)) => signal,
            // The sender is gone, so no signal can arrive.
            _ => std::future::pending().await,
        }
    }

    /// Returns the termination signal, if one was received.
    pub(crate) fn received_signal(&self) -> Option<Signal> {
        *self.signal_receiver.borrow()
    }

    /// Cordons the nodes.
    ///
    /// # Errors
    /// Fails if a node is not cordoned afterwards.
    pub(crate) fn cordon(&self, nodes: &[String]) -> Result<(), Failure> {
        self.shared.state().cordoned = nodes.to_vec();
        let words = [&["cordon".to_owned(), REQUEST_TIMEOUT_FLAG.to_owned()], nodes].concat();
        let output = self.shared.kubectl.output(&words)?;
        let cordoned = self.shared.still_cordoned(nodes)?;
        self.shared.state().cordoned.retain(|node| cordoned.contains(node));
        match nodes.iter().find(|node| !cordoned.contains(node)) {
            Some(node) => Err(Failure::unreadable(
                explain_refusal("cordoned", node, &trimmed_output(&output.stderr)),
                None,
            )),
            None => Ok(()),
        }
    }

    /// Replaces the undo commands. Call this before making the changes that they undo.
    pub(crate) fn set_undo(&self, undo: Vec<KubectlArgs>) {
        self.shared.state().undo = undo;
    }

    /// Records who owns the fields of some objects. Call this before changing them.
    pub(crate) fn borrow(&self, objects: impl IntoIterator<Item = (String, String)>) {
        let read = |object| BorrowedObject::read(&self.shared.kubectl, object);
        let borrowed = objects.into_iter().filter_map(read).collect();
        self.shared.state().borrowed = borrowed;
    }

    /// Keeps the remediation in place, and returns the command lines that would undo it.
    pub(crate) fn keep_changes(&self) -> Vec<String> {
        self.shared.state().borrowed.clear();
        let undo = std::mem::take(&mut self.shared.state().undo);
        undo.iter().map(|words| self.shared.display_kubectl.command_line(words)).collect()
    }

    /// Runs a kubectl command and returns its stdout.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started or exits with an error.
    pub(crate) async fn run(&self, words: &[String]) -> Result<String, Failure> {
        self.shared.kubectl.run(words).await
    }

    /// Spawns `kubectl drain`, and records its process ID so that it can be killed.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started.
    pub(crate) fn spawn_drain(&self, words: &[String]) -> Result<Child, Failure> {
        let child = self.shared.kubectl.spawn(words)?;
        self.shared.state().child = child.id();
        Ok(child)
    }

    /// Records that `kubectl drain` has exited.
    pub(crate) fn record_drain_exit(&self) {
        self.shared.state().child = None;
    }

    /// Kills any running drain, undoes the remediation, and uncordons unless the cordon should
    /// stay.
    ///
    /// # Errors
    /// Fails if a change could not be undone.
    pub(crate) fn restore(&self) -> Result<(), Failure> {
        self.shared.restore()
    }
}

impl Drop for RestoreGuard {
    fn drop(&mut self) {
        if self.shared.restore().is_err() {
            self.shared.print_remaining_changes();
        }
        signals::clear_handler();
        drop(panic::take_hook());
    }
}

impl GuardInner {
    fn state(&self) -> MutexGuard<'_, PendingRestore> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn restore(&self) -> Result<(), Failure> {
        self.kill_child();
        let undone = self.undo();
        let uncordoned = self.uncordon();
        if undone.is_ok() {
            self.give_back();
        }
        uncordoned.and(undone)
    }

    fn give_back(&self) {
        let borrowed = std::mem::take(&mut self.state().borrowed);
        for object in borrowed.iter().filter(|object| !object.give_back(&self.kubectl)) {
            log_progress(&format!(
                "kubectl still owns a field of {}, so Helm 4 needs --force-conflicts to change it",
                object.reference
            ));
        }
    }

    /// Runs the undo commands, with retries because a webhook that the drain evicted may still be
    /// restarting.
    fn undo(&self) -> Result<(), Failure> {
        let mut result: Result<(), Failure> = Ok(());
        for pause in RETRY_DELAYS {
            let undo = self.state().undo.clone();
            if undo.is_empty() {
                return Ok(());
            }
            if let Err(failure) = &result {
                log_progress(&format!("{}; trying again in {pause} s", failure.message));
                thread::sleep(Duration::from_secs(pause));
            }
            result = Ok(());
            for words in undo {
                let line = self.display_kubectl.command_line(&words);
                let output = self
                    .kubectl
                    .output(&[&words[..], &[REQUEST_TIMEOUT_FLAG.to_owned()]].concat())?;
                if output.status.success() {
                    log_progress(&format!("put back: {line}"));
                    self.state().undo.retain(|other| *other != words);
                } else {
                    let why = trimmed_output(&output.stderr);
                    result = Err(Failure::unreadable(format!("{line}: {why}"), None));
                }
            }
        }
        result
    }

    fn uncordon(&self) -> Result<(), Failure> {
        let nodes = self.state().cordoned.clone();
        if nodes.is_empty() || self.cordon_policy == CordonPolicy::Keep {
            return Ok(());
        }
        let words =
            [&["uncordon".to_owned(), REQUEST_TIMEOUT_FLAG.to_owned()], nodes.as_slice()].concat();
        let mut result: Result<(), Failure> = Ok(());
        for pause in RETRY_DELAYS {
            if let Err(failure) = &result {
                log_progress(&format!("{}; trying again in {pause} s", failure.message));
            }
            thread::sleep(Duration::from_secs(pause));
            result = self.kubectl.output(&words).and_then(|output| {
                let cordoned = self.still_cordoned(&nodes)?;
                self.state().cordoned.clone_from(&cordoned);
                match cordoned.first() {
                    Some(node) => Err(Failure::unreadable(
                        explain_refusal("uncordoned", node, &trimmed_output(&output.stderr)),
                        None,
                    )),
                    None => Ok(()),
                }
            });
            match &result {
                Ok(()) => {
                    log_progress(&format!("uncordoned {}", nodes.join(", ")));
                    break;
                }
                Err(failure) if is_permanent_denial(&failure.message) => break,
                Err(_) => {}
            }
        }
        result
    }

    /// Returns those of `nodes` that are currently cordoned.
    fn still_cordoned(&self, nodes: &[String]) -> Result<Vec<String>, Failure> {
        let columns = "-o=custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable";
        let words =
            ["get", "nodes", "--no-headers", "--ignore-not-found", REQUEST_TIMEOUT_FLAG, columns];
        let words = [&words.map(str::to_owned)[..], nodes].concat();
        let output = self.kubectl.output(&words)?;
        if !output.status.success() {
            let why = trimmed_output(&output.stderr);
            return Err(Failure::unreadable(
                format!("cannot read whether {} is cordoned: {why}", nodes.join(", ")),
                None,
            ));
        }
        let lines = trimmed_output(&output.stdout);
        let rows = lines.lines().map(|line| Vec::from_iter(line.split_whitespace()));
        let cordoned = rows.filter(|row| row.last() == Some(&"true"));
        Ok(cordoned.filter_map(|row| row.first().map(|name| (*name).to_owned())).collect())
    }

    /// Kills kubectl so that it sends no more evictions.
    fn kill_child(&self) {
        let child = self.state().child.take();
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
            let mut state = self.state();
            state.interrupts += usize::from(signal == Signal::Interrupt);
            state.interrupts
        };
        if signal == Signal::Interrupt && interrupts > 1 {
            self.exit_without_restoring(signal.exit_code());
        }
        if self.stop.borrow().is_none() {
            log_progress(match self.cordon_policy {
                CordonPolicy::Uncordon => {
                    "stopping: the node is uncordoned first (Ctrl-C again: it stays cordoned)"
                }
                CordonPolicy::Keep => "stopping (Ctrl-C again: without a report)",
            });
            self.stop.send_replace(Some(signal));
        }
    }

    /// Exits immediately, after printing the commands that undo the remaining changes.
    fn exit_without_restoring(&self, exit: u8) -> ! {
        self.kill_child();
        self.print_remaining_changes();
        progress::clear_and_exit(exit)
    }

    fn print_remaining_changes(&self) {
        for words in &self.state().undo {
            log_progress(&format!(
                "not put back; to do it: {}",
                self.display_kubectl.command_line(words)
            ));
        }
        let nodes = self.state().cordoned.clone();
        if !nodes.is_empty() {
            let uncordon = std::iter::once("uncordon").chain(nodes.iter().map(String::as_str));
            let uncordon = self.display_kubectl.command_line(uncordon);
            log_progress(&format!("still cordoned: {}. To uncordon: {uncordon}", nodes.join(", ")));
        }
    }
}

/// Returns whether retrying is pointless, because RBAC, a policy or a webhook denied the request.
fn is_permanent_denial(refusal: &str) -> bool {
    ["is forbidden:", "denied the request"].iter().any(|words| refusal.contains(words))
}

/// Explains why a cordon or uncordon had no effect, quoting the API server if kubectl printed its
/// error.
fn explain_refusal(wanted: &str, node: &str, errors: &str) -> String {
    let named = format!("node \"{node}\": ");
    let words = errors.lines().find_map(|line| line.split_once(&named).map(|(_, words)| words));
    match words.or(errors.lines().last()) {
        Some(words) => format!("{node} is not {wanted}: {words}"),
        None => {
            format!("{node} is not {wanted}, though the API server agreed: something undoes it")
        }
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::process::Command;

    use crate::cluster::connect::flags::ConnectionFlags;

    use super::*;

    /// Environment variable that marks the panicking child process and names the fake kubectl's
    /// directory.
    const PANIC_CHILD_ENV_VAR: &str = "GPUSTACK_HA_TEST_PANICS_IN";

    /// A fake kubectl that records which node is cordoned.
    const FAKE_KUBECTL: &str = "#!/bin/sh\ncd \"$(dirname \"$0\")\"\ncase $1 in\n  cordon) echo \
        \"$3 true\" > nodes ;;\n  uncordon) echo \"$3 <none>\" > nodes ;;\n  get) cat nodes \
        ;;\nesac\n";

    #[test]
    #[cfg(unix)]
    fn a_panic_leaves_no_cordon() {
        use std::os::unix::fs::PermissionsExt;
        if std::env::var_os(PANIC_CHILD_ENV_VAR).is_some() {
            let kubectl = KubectlRunner::new(&ConnectionFlags::default(), None);
            let guard = RestoreGuard::install(
                kubectl,
                kubectl::CommandBuilder::default(),
                CordonPolicy::Uncordon,
            );
            guard.cordon(&["n1".to_owned()]).unwrap();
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
            .env(PANIC_CHILD_ENV_VAR, folder.path())
            .env("PATH", path)
            .output()
            .unwrap();
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(PANIC_EXIT_CODE.into()), "{stderr}");
        assert!(
            stderr.contains("as a defect does") && stderr.contains("uncordoned n1"),
            "{stderr}"
        );
        let nodes = |folder: &Path| std::fs::read_to_string(folder.join("nodes")).unwrap();
        assert_eq!(nodes(folder.path()), "n1 <none>\n");
    }

    #[test]
    fn refusal_quotes_the_api_server() {
        let errors = "error: unable to cordon node \"n1\": nodes \"n1\" is forbidden: User \"eve\" \
            cannot patch resource \"nodes\"\nerror: unable to cordon node \"n2\": no";
        assert!(
            explain_refusal("cordoned", "n1", errors).ends_with("cannot patch resource \"nodes\"")
        );
        assert_eq!(explain_refusal("cordoned", "n2", errors), "n2 is not cordoned: no");
        assert!(explain_refusal("uncordoned", "n1", "").contains("something undoes it"));
    }
}
