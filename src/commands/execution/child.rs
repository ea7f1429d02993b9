//! The real kubectl as a child process: the same cluster, the same user, in a process group of its
//! own, so that Ctrl-C reaches it only through this program.

use std::collections::BTreeSet;
use std::process::{Output, Stdio};
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncBufReadExt, AsyncRead, BufReader};
use tokio::process::{Child, Command};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::commands::common::failure::Failure;
use crate::text::shell::unquoted;

use crate::commands::execution::say;

const PROGRAM: &str = "kubectl";

/// How kubectl is called.
#[derive(Clone, Debug)]
pub struct Kubectl {
    flags: Vec<String>,
}

impl Kubectl {
    /// With the connection flags given, and the context that was found: a kubeconfig that changes
    /// meanwhile changes nothing.
    pub fn new(connection: &ConnectionFlags, context: Option<&str>) -> Self {
        let mut flags: Vec<String> =
            connection.repeat().iter().map(|word| unquoted(word)).collect();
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
        // Ctrl-C at the terminal is for this program alone.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command
    }

    /// Runs a command to its end, whatever happens meanwhile.
    ///
    /// # Errors
    /// There is no kubectl.
    pub fn call<S: AsRef<str>>(&self, words: &[S]) -> Result<Output, Failure> {
        let words: Vec<String> = words.iter().map(|word| word.as_ref().to_owned()).collect();
        self.command(&words).output().map_err(|error| missing(&error.to_string()))
    }

    /// Runs a command to its end; what it printed, or what went wrong. It ends with who waits for
    /// it.
    ///
    /// # Errors
    /// There is no kubectl, or it fails.
    pub async fn run(&self, words: &[String]) -> Result<String, Failure> {
        let mut command = Command::from(self.command(words));
        let output = command.kill_on_drop(true).output().await;
        let output = output.map_err(|error| missing(&error.to_string()))?;
        match output.status.success() {
            true => Ok(said(&output.stdout)),
            false => Err(Failure::unreadable(
                format!("kubectl {}: {}", words.join(" "), said(&output.stderr)),
                None,
            )),
        }
    }

    /// Starts a command, and passes on each line that it prints, once.
    ///
    /// # Errors
    /// There is no kubectl.
    pub fn start(&self, words: &[String]) -> Result<Child, Failure> {
        let mut command = Command::from(self.command(words));
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let mut child = command.spawn().map_err(|error| missing(&error.to_string()))?;
        let seen = Arc::new(Mutex::new(BTreeSet::new()));
        if let Some(out) = child.stdout.take() {
            tokio::spawn(pass_on(out, Arc::clone(&seen)));
        }
        if let Some(errors) = child.stderr.take() {
            tokio::spawn(pass_on(errors, seen));
        }
        Ok(child)
    }
}

/// Looks for kubectl, before anything is read for it.
///
/// # Errors
/// There is none.
pub fn look_for_kubectl() -> Result<(), Failure> {
    which::which(PROGRAM).map(|_| ()).map_err(|error| missing(&error.to_string()))
}

fn missing(error: &str) -> Failure {
    Failure::unreadable(
        format!("cannot run kubectl, which does the work: {error}"),
        Some("install kubectl, or add its folder to PATH".to_owned()),
    )
}

/// What was printed, as text.
pub fn said(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim().to_owned()
}

async fn pass_on(stream: impl AsyncRead + Unpin, seen: Arc<Mutex<BTreeSet<String>>>) {
    let mut lines = BufReader::new(stream).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        let new = seen.lock().is_ok_and(|mut seen| seen.insert(line.clone()));
        if new {
            say(&line);
        }
    }
}
