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

use crate::cluster::progress::{self, Progress};
use crate::cluster::signals::{self, Signal};
use crate::commands::common::failure::Failure;
use crate::document::kubectl;

use crate::commands::execution::child::{Kubectl, said};
use crate::commands::execution::say;
use crate::commands::execution::way_out::Words;

/// Delay in seconds before each attempt to undo or uncordon. Failures can be temporary, for example
/// while a webhook that the drain evicted restarts.
const ATTEMPTS: [u64; 5] = [0, 1, 2, 4, 8];

/// Timeout flag for cordon, uncordon and undo requests.
const TIMEOUT: &str = "--request-timeout=10s";

/// Rust's exit code for a panic that unwinds.
const PANICKED: u8 = 101;

/// What happens to the cordon when the command ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Afterwards {
    /// The node stays cordoned for the maintenance that follows.
    Stays,
    /// The node is uncordoned.
    Uncordoned,
}

/// A guard that records changes to the cluster and undoes them on drop.
#[derive(Debug)]
pub struct Changes {
    shared: Arc<Shared>,
    stopped: watch::Receiver<Option<Signal>>,
}

#[derive(Debug)]
struct Shared {
    kubectl: Kubectl,
    pasted: kubectl::Kubectl,
    afterwards: Afterwards,
    state: Mutex<State>,
    stop: watch::Sender<Option<Signal>>,
}

#[derive(Debug, Default)]
struct State {
    /// Nodes that this command may have cordoned.
    cordoned: Vec<String>,
    /// kubectl commands that undo the remediation.
    undo: Vec<Words>,
    /// Process ID of the running `kubectl drain`.
    child: Option<u32>,
    interrupts: usize,
}

impl Changes {
    /// Creates an empty guard, and installs its signal handler and panic hook.
    pub fn begin(kubectl: Kubectl, pasted: kubectl::Kubectl, afterwards: Afterwards) -> Self {
        // Timestamped log lines replace the progress indicator from here on.
        Progress::forbid();
        let (stop, stopped) = watch::channel(None);
        let state = Mutex::default();
        let shared = Arc::new(Shared { kubectl, pasted, afterwards, state, stop });
        let told = Arc::clone(&shared);
        signals::tell(move |signal| told.asked_to_end(signal));
        let told = Arc::clone(&shared);
        let print = panic::take_hook();
        // Release builds abort after the hook and others unwind. Exiting here makes both the same.
        panic::set_hook(Box::new(move |panic| {
            print(panic);
            let _ = told.put_back();
            told.abandon(PANICKED)
        }));
        Self { shared, stopped }
    }

    /// Waits for a termination signal.
    pub async fn stopped(&self) -> Signal {
        let mut stopped = self.stopped.clone();
        let asked = stopped.wait_for(Option::is_some).await.map(|signal| *signal);
        match asked {
            Ok(Some(signal)) => signal,
            // The sender is gone, so no signal can arrive.
            _ => std::future::pending().await,
        }
    }

    /// Returns the termination signal, if one was received.
    pub fn signal(&self) -> Option<Signal> {
        *self.stopped.borrow()
    }

    /// Cordons the nodes.
    ///
    /// # Errors
    /// Fails if a node is not cordoned afterwards.
    pub fn cordon(&self, nodes: &[String]) -> Result<(), Failure> {
        self.shared.state().cordoned = nodes.to_vec();
        let words = [&["cordon".to_owned(), TIMEOUT.to_owned()], nodes].concat();
        let output = self.shared.kubectl.call(&words)?;
        let cordoned = self.shared.cordoned(nodes)?;
        self.shared.state().cordoned.retain(|node| cordoned.contains(node));
        match nodes.iter().find(|node| !cordoned.contains(node)) {
            Some(node) => {
                Err(Failure::unreadable(refusal("cordoned", node, &said(&output.stderr)), None))
            }
            None => Ok(()),
        }
    }

    /// Replaces the undo commands. Call this before making the changes that they undo.
    pub fn will_undo(&self, undo: Vec<Words>) {
        self.shared.state().undo = undo;
    }

    /// Keeps the remediation in place, and returns the command lines that would undo it.
    pub fn leave(&self) -> Vec<String> {
        let undo = std::mem::take(&mut self.shared.state().undo);
        undo.iter().map(|words| self.shared.pasted.line(words)).collect()
    }

    /// Runs a kubectl command and returns its stdout.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started or exits with an error.
    pub async fn run(&self, words: &[String]) -> Result<String, Failure> {
        self.shared.kubectl.run(words).await
    }

    /// Spawns `kubectl drain`, and records its process ID so that it can be killed.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started.
    pub fn start(&self, words: &[String]) -> Result<Child, Failure> {
        let child = self.shared.kubectl.start(words)?;
        self.shared.state().child = child.id();
        Ok(child)
    }

    /// Records that `kubectl drain` has exited.
    pub fn ended(&self) {
        self.shared.state().child = None;
    }

    /// Kills any running drain, undoes the remediation, and uncordons unless the cordon should
    /// stay.
    ///
    /// # Errors
    /// Fails if a change could not be undone.
    pub fn put_back(&self) -> Result<(), Failure> {
        self.shared.put_back()
    }
}

impl Drop for Changes {
    fn drop(&mut self) {
        if self.shared.put_back().is_err() {
            self.shared.tell_left();
        }
        signals::tell_nobody();
        drop(panic::take_hook());
    }
}

impl Shared {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn put_back(&self) -> Result<(), Failure> {
        self.end_child();
        let undone = self.undo();
        self.uncordon().and(undone)
    }

    /// Runs the undo commands, with retries because a webhook that the drain evicted may still be
    /// restarting.
    fn undo(&self) -> Result<(), Failure> {
        let mut left: Result<(), Failure> = Ok(());
        for pause in ATTEMPTS {
            let undo = self.state().undo.clone();
            if undo.is_empty() {
                return Ok(());
            }
            if let Err(failure) = &left {
                say(&format!("{}; trying again in {pause} s", failure.message));
                thread::sleep(Duration::from_secs(pause));
            }
            left = Ok(());
            for words in undo {
                let line = self.pasted.line(&words);
                let output = self.kubectl.call(&[&words[..], &[TIMEOUT.to_owned()]].concat())?;
                if output.status.success() {
                    say(&format!("put back: {line}"));
                    self.state().undo.retain(|other| *other != words);
                } else {
                    let why = said(&output.stderr);
                    left = Err(Failure::unreadable(format!("{line}: {why}"), None));
                }
            }
        }
        left
    }

    fn uncordon(&self) -> Result<(), Failure> {
        let nodes = self.state().cordoned.clone();
        if nodes.is_empty() || self.afterwards == Afterwards::Stays {
            return Ok(());
        }
        let words = [&["uncordon".to_owned(), TIMEOUT.to_owned()], nodes.as_slice()].concat();
        let mut left: Result<(), Failure> = Ok(());
        for pause in ATTEMPTS {
            if let Err(failure) = &left {
                say(&format!("{}; trying again in {pause} s", failure.message));
            }
            thread::sleep(Duration::from_secs(pause));
            left = self.kubectl.call(&words).and_then(|output| {
                let cordoned = self.cordoned(&nodes)?;
                self.state().cordoned.clone_from(&cordoned);
                match cordoned.first() {
                    Some(node) => Err(Failure::unreadable(
                        refusal("uncordoned", node, &said(&output.stderr)),
                        None,
                    )),
                    None => Ok(()),
                }
            });
            match &left {
                Ok(()) => {
                    say(&format!("uncordoned {}", nodes.join(", ")));
                    break;
                }
                Err(failure) if is_final(&failure.message) => break,
                Err(_) => {}
            }
        }
        left
    }

    /// Returns those of `nodes` that are currently cordoned.
    fn cordoned(&self, nodes: &[String]) -> Result<Vec<String>, Failure> {
        let columns = "-o=custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable";
        let words = ["get", "nodes", "--no-headers", "--ignore-not-found", TIMEOUT, columns];
        let words = [&words.map(str::to_owned)[..], nodes].concat();
        let output = self.kubectl.call(&words)?;
        if !output.status.success() {
            let why = said(&output.stderr);
            return Err(Failure::unreadable(
                format!("cannot read whether {} is cordoned: {why}", nodes.join(", ")),
                None,
            ));
        }
        let lines = said(&output.stdout);
        let rows = lines.lines().map(|line| Vec::from_iter(line.split_whitespace()));
        let cordoned = rows.filter(|row| row.last() == Some(&"true"));
        Ok(cordoned.filter_map(|row| row.first().map(|name| (*name).to_owned())).collect())
    }

    /// Kills kubectl so that it sends no more evictions.
    fn end_child(&self) {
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
    fn asked_to_end(&self, signal: Signal) {
        let interrupts = {
            let mut state = self.state();
            state.interrupts += usize::from(signal == Signal::Interrupt);
            state.interrupts
        };
        if signal == Signal::Interrupt && interrupts > 1 {
            self.abandon(signal.exit());
        }
        if self.stop.borrow().is_none() {
            say(match self.afterwards {
                Afterwards::Uncordoned => {
                    "stopping: the node is uncordoned first (Ctrl-C again: it stays cordoned)"
                }
                Afterwards::Stays => "stopping (Ctrl-C again: without a report)",
            });
            self.stop.send_replace(Some(signal));
        }
    }

    /// Exits immediately, after printing the commands that undo the remaining changes.
    fn abandon(&self, exit: u8) -> ! {
        self.end_child();
        self.tell_left();
        progress::end(exit)
    }

    fn tell_left(&self) {
        for words in &self.state().undo {
            say(&format!("not put back; to do it: {}", self.pasted.line(words)));
        }
        let nodes = self.state().cordoned.clone();
        if !nodes.is_empty() {
            let uncordon = std::iter::once("uncordon").chain(nodes.iter().map(String::as_str));
            let uncordon = self.pasted.line(uncordon);
            say(&format!("still cordoned: {}. To uncordon: {uncordon}", nodes.join(", ")));
        }
    }
}

/// Returns whether retrying is pointless, because RBAC, a policy or a webhook denied the request.
fn is_final(refusal: &str) -> bool {
    ["is forbidden:", "denied the request"].iter().any(|words| refusal.contains(words))
}

/// Explains why a cordon or uncordon had no effect, quoting the API server if kubectl printed its
/// error.
fn refusal(wanted: &str, node: &str, errors: &str) -> String {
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
    const PANICS_IN: &str = "GPUSTACK_HA_TEST_PANICS_IN";

    /// A fake kubectl that records which node is cordoned.
    const KUBECTL: &str = "#!/bin/sh\ncd \"$(dirname \"$0\")\"\ncase $1 in\n  cordon) echo \
        \"$3 true\" > nodes ;;\n  uncordon) echo \"$3 <none>\" > nodes ;;\n  get) cat nodes \
        ;;\nesac\n";

    #[test]
    #[cfg(unix)]
    fn a_panic_leaves_no_cordon() {
        use std::os::unix::fs::PermissionsExt;
        if std::env::var_os(PANICS_IN).is_some() {
            let kubectl = Kubectl::new(&ConnectionFlags::default(), None);
            let changes =
                Changes::begin(kubectl, kubectl::Kubectl::default(), Afterwards::Uncordoned);
            changes.cordon(&["n1".to_owned()]).unwrap();
            panic!("as a defect does");
        }
        let folder = tempfile::tempdir().unwrap();
        let kubectl = folder.path().join("kubectl");
        std::fs::write(&kubectl, KUBECTL).unwrap();
        std::fs::set_permissions(&kubectl, std::fs::Permissions::from_mode(0o755)).unwrap();
        let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
        let output = Command::new(std::env::current_exe().unwrap())
            .args([
                "--exact",
                "commands::execution::restore::tests::a_panic_leaves_no_cordon",
                "--nocapture",
            ])
            .env(PANICS_IN, folder.path())
            .env("PATH", path)
            .output()
            .unwrap();
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(PANICKED.into()), "{said}");
        assert!(said.contains("as a defect does") && said.contains("uncordoned n1"), "{said}");
        let nodes = |folder: &Path| std::fs::read_to_string(folder.join("nodes")).unwrap();
        assert_eq!(nodes(folder.path()), "n1 <none>\n");
    }

    #[test]
    fn a_refusal_is_told_in_the_servers_words() {
        let errors = "error: unable to cordon node \"n1\": nodes \"n1\" is forbidden: User \"eve\" \
            cannot patch resource \"nodes\"\nerror: unable to cordon node \"n2\": no";
        assert!(refusal("cordoned", "n1", errors).ends_with("cannot patch resource \"nodes\""));
        assert_eq!(refusal("cordoned", "n2", errors), "n2 is not cordoned: no");
        assert!(refusal("uncordoned", "n1", "").contains("something undoes it"));
    }
}
