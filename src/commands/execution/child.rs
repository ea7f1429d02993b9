//! Runs the real kubectl against the same cluster and as the same user. The child gets its own
//! process group, so that Ctrl-C reaches it only through this program.

use std::io;
use std::process::{Output, Stdio};
use std::time::Duration;

use tokio::io::{AsyncBufReadExt, AsyncRead, BufReader};
use tokio::process::{Child, Command};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::commands::common::failure::Failure;
use crate::text::shell::shell_unquote;

use crate::commands::execution::log::log_detail;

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

    pub(crate) fn flags(&self) -> &[String] {
        &self.flags
    }

    /// Returns whether a flag selects the cluster. Otherwise kubectl uses the service account of its pod.
    pub(super) fn names_server(&self) -> bool {
        self.flags.iter().any(|flag| flag.starts_with("--context") || flag.starts_with("--server"))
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
    pub(crate) fn spawn(&self, words: &[String]) -> Result<RunningKubectl, Failure> {
        let mut command = Command::from(self.command(words));
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let mut child =
            command.spawn().map_err(|error| kubectl_missing_error(&error.to_string()))?;
        tokio::spawn(forward_lines(child.stdout.take(), log_detail));
        let errors = tokio::spawn(forward_lines(child.stderr.take(), log_detail));
        Ok(RunningKubectl { child, errors })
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

pub(crate) struct RunningKubectl {
    pub child: Child,
    /// The task that returns the lines of standard error.
    pub errors: tokio::task::JoinHandle<Vec<String>>,
}

/// Logs each distinct line of a stream, and returns those lines.
pub(crate) async fn forward_lines(
    stream: Option<impl AsyncRead + Unpin>,
    log: fn(&str),
) -> Vec<String> {
    let Some(stream) = stream else { return Vec::new() };
    let (mut lines, mut seen) = (BufReader::new(stream).lines(), Vec::new());
    while let Ok(Some(line)) = lines.next_line().await {
        if !seen.contains(&line) {
            log(&line);
            seen.push(line);
        }
    }
    seen
}
