//! Runs the real kubectl against the same cluster and as the same user. The child gets its own
//! process group, so that Ctrl-C reaches it only through this program.

use std::collections::BTreeSet;
use std::io;
use std::process::{Output, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::io::{AsyncBufReadExt, AsyncRead, BufReader};
use tokio::process::{Child, Command};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::commands::common::failure::Failure;
use crate::text::shell::shell_unquote;

use crate::commands::execution::log_progress;

const PROGRAM: &str = "kubectl";

/// The time for a command that reads or writes one object.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(30);

/// A kubectl runner with fixed connection flags.
#[derive(Clone, Debug)]
pub(crate) struct KubectlRunner {
    flags: Vec<String>,
}

impl KubectlRunner {
    /// Creates a runner from the connection flags. Pins the resolved context, so that switching the
    /// kubeconfig's current context meanwhile has no effect.
    pub(crate) fn new(connection: &ConnectionFlags, context: Option<&str>) -> Self {
        let mut flags: Vec<String> =
            connection.to_shell_args().iter().map(|word| shell_unquote(word)).collect();
        for (flag, secret) in
            [("--token=", &connection.token), ("--password=", &connection.password)]
        {
            flags.retain(|word| !word.starts_with(flag));
            flags.extend(secret.iter().map(|secret| format!("{flag}{secret}")));
        }
        if connection.context.is_none()
            && connection.server.is_none()
            && let Some(context) = context
        {
            flags.push(format!("--context={context}"));
        }
        Self { flags }
    }

    fn command(&self, words: &[String]) -> std::process::Command {
        let mut command = std::process::Command::new(PROGRAM);
        command.args(&self.flags).args(words).stdin(Stdio::null());
        // Keep the terminal's Ctrl-C from reaching kubectl.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command
    }

    /// Runs a command to completion, and blocks until then. `--request-timeout` does not bound that,
    /// because kubectl first repeats the discovery of each API group.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started, or with `TimedOut` after it was killed.
    pub(crate) fn output(&self, words: &[&str]) -> io::Result<Output> {
        let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        let mut command = Command::from(self.command(&words));
        // The caller's thread may be inside a runtime, which cannot block.
        let worker = std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            runtime.block_on(async {
                tokio::time::timeout(COMMAND_TIMEOUT, command.kill_on_drop(true).output()).await?
            })
        });
        worker.join().unwrap_or_else(|_| Err(io::ErrorKind::Interrupted.into()))
    }

    /// Runs a command and returns its stdout. Dropping the future kills the process.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started or exits with an error.
    pub(crate) async fn run(&self, words: &[String]) -> Result<String, Failure> {
        let mut command = Command::from(self.command(words));
        let output = command.kill_on_drop(true).output().await;
        let output = output.map_err(|error| kubectl_missing_error(&error.to_string()))?;
        match output.status.success() {
            true => Ok(trimmed_output(&output.stdout)),
            false => Err(Failure::unreadable(
                format!("kubectl {}: {}", words.join(" "), trimmed_output(&output.stderr)),
                None,
            )),
        }
    }

    /// Spawns a command and forwards its output to stderr, skipping repeated lines.
    ///
    /// # Errors
    /// Fails if kubectl cannot be started.
    pub(crate) fn spawn(&self, words: &[String]) -> Result<Child, Failure> {
        let mut command = Command::from(self.command(words));
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let mut child =
            command.spawn().map_err(|error| kubectl_missing_error(&error.to_string()))?;
        let seen = Arc::new(Mutex::new(BTreeSet::new()));
        if let Some(out) = child.stdout.take() {
            tokio::spawn(forward_output(out, Arc::clone(&seen)));
        }
        if let Some(errors) = child.stderr.take() {
            tokio::spawn(forward_output(errors, seen));
        }
        Ok(child)
    }
}

/// Checks that kubectl is installed, so that a command can fail before reading the cluster.
///
/// # Errors
/// Fails if kubectl is not on `PATH`.
pub(crate) fn require_kubectl() -> Result<(), Failure> {
    which::which(PROGRAM).map(|_| ()).map_err(|error| kubectl_missing_error(&error.to_string()))
}

fn kubectl_missing_error(error: &str) -> Failure {
    Failure::unreadable(
        format!("cannot run kubectl, which does the work: {error}"),
        Some("install kubectl, or add its folder to PATH".to_owned()),
    )
}

/// Converts process output to trimmed text.
pub(crate) fn trimmed_output(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim().to_owned()
}

async fn forward_output(stream: impl AsyncRead + Unpin, seen: Arc<Mutex<BTreeSet<String>>>) {
    let mut lines = BufReader::new(stream).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        let new = seen.lock().is_ok_and(|mut seen| seen.insert(line.clone()));
        if new {
            log_progress(&line);
        }
    }
}
