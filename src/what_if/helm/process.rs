//! Runs Helm with limits on its time and its output.

use std::process::{ExitStatus, Stdio};
use std::time::{Duration, Instant};
use std::{future, io};

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt};
use tokio::process::{Child, Command};
use tokio::time::sleep;

use crate::cluster::progress::{self, ProgressLine};
use crate::cluster::signals::ChildGroup;
use crate::what_if::input::MAX_BYTES;

/// Size limit of Helm's standard error.
const MAX_ERROR_BYTES: u64 = 4 << 20;

/// Time after which a log, which has no status line, gets a message.
const NOTICE_DELAY: Duration = Duration::from_secs(10);

const MIN_DEADLINE: Duration = Duration::from_secs(15);

/// The number of request timeouts that Helm may take, because it sends many requests.
const TIMEOUTS_PER_RUN: u32 = 4;

/// The reason why a run of Helm has no output.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum RunError {
    /// Helm exited with this standard error, which may quote any value.
    Failed(String),
    /// Helm did not start or finish.
    Aborted(String),
}

/// The input of a run, and its status line.
#[derive(Debug)]
pub(super) struct Job {
    pub input: Option<String>,
    pub progress: String,
    /// The time from which the status line counts.
    pub started: Instant,
}

impl Default for Job {
    fn default() -> Self {
        Self {
            input: None,
            progress: "waiting for Helm's dry run".to_owned(),
            started: Instant::now(),
        }
    }
}

/// Returns the time that one run of Helm may take.
pub(super) fn deadline(request_timeout: Option<Duration>) -> Option<Duration> {
    request_timeout.map(|it| it.saturating_mul(TIMEOUTS_PER_RUN).max(MIN_DEADLINE))
}

/// Runs a command, and returns its standard output.
pub(super) async fn run(
    mut command: Command,
    job: Job,
    deadline: Option<Duration>,
) -> Result<String, RunError> {
    let stdin = if job.input.is_some() { Stdio::piped() } else { Stdio::null() };
    command.stdin(stdin).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
    // Plugins and post-renderers are children of Helm, and must end with it.
    #[cfg(unix)]
    command.process_group(0);
    let (mut child, _group) = ChildGroup::start(|| command.spawn()).map_err(|error| {
        let program = command.as_std().get_program().display();
        RunError::Aborted(format!("cannot run {program}: {error}; install Helm 3.13 or later"))
    })?;
    let _progress = ProgressLine::new(job.progress, job.started);
    let (status, output, errors) = tokio::select! {
        result = collect(&mut child, job.input.unwrap_or_default()) => result.map_err(|it| RunError::Aborted(it.to_string()))?,
        why = expire(deadline) => return Err(RunError::Aborted(why)),
    };
    match status.code() {
        Some(0) => Ok(output),
        Some(_) if !errors.trim().is_empty() => Err(RunError::Failed(errors)),
        _ => Err(RunError::Aborted(format!("Helm ended without a message ({status})"))),
    }
}

async fn collect(child: &mut Child, input: String) -> io::Result<(ExitStatus, String, String)> {
    let stdin = child.stdin.take();
    let write = async {
        if let Some(mut pipe) = stdin {
            // Helm may fail before it reads, and its own message then tells more.
            let _ = pipe.write_all(input.as_bytes()).await;
        }
        Ok(())
    };
    let ((), output, errors) = tokio::try_join!(
        write,
        read_limited(child.stdout.take(), MAX_BYTES),
        read_limited(child.stderr.take(), MAX_ERROR_BYTES)
    )?;
    Ok((child.wait().await?, output, errors))
}

async fn read_limited(pipe: Option<impl AsyncRead + Unpin>, limit: u64) -> io::Result<String> {
    let mut bytes = Vec::new();
    if let Some(pipe) = pipe {
        pipe.take(limit + 1).read_to_end(&mut bytes).await?;
    }
    if bytes.len() as u64 > limit {
        let why = format!("Helm's output is over the limit of {} MiB", limit >> 20);
        return Err(io::Error::other(why));
    }
    Ok(String::from_utf8(bytes).unwrap_or_else(|it| String::from_utf8_lossy(it.as_bytes()).into()))
}

/// Waits for the deadline, and returns the error message.
async fn expire(deadline: Option<Duration>) -> String {
    let notice = deadline.map_or(NOTICE_DELAY, |it| it.min(NOTICE_DELAY));
    sleep(notice).await;
    if deadline != Some(notice) && !progress::is_enabled() {
        crate::tell!("Waiting for Helm's dry run.");
    }
    let Some(deadline) = deadline else { return future::pending().await };
    sleep(deadline.saturating_sub(notice)).await;
    format!(
        "Helm did not finish within {} s; check that it reaches the chart and the cluster, or \
            raise --request-timeout",
        deadline.as_secs()
    )
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    async fn run_script(script: &str, deadline: Option<Duration>) -> Result<String, RunError> {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        run(command, Job::default(), deadline).await
    }

    fn aborts_with(result: &Result<String, RunError>, text: &str) -> bool {
        matches!(result, Err(RunError::Aborted(why)) if why.contains(text))
    }

    #[tokio::test]
    async fn a_program_that_hangs_is_ended_at_the_deadline() {
        let result = run_script("sleep 600", Some(Duration::from_millis(100))).await;
        assert!(aborts_with(&result, "did not finish"), "{result:?}");
    }

    #[tokio::test]
    async fn endless_output_is_refused() {
        assert!(aborts_with(&run_script("yes", None).await, "limit of 64 MiB"));
        assert!(aborts_with(&run_script("yes >&2", None).await, "limit of 4 MiB"));
    }

    #[tokio::test]
    async fn a_killed_program_is_reported_with_its_signal() {
        assert!(aborts_with(&run_script("kill -9 $$", None).await, "SIGKILL"));
        let failed = run_script("echo no >&2; exit 1", None).await;
        assert_eq!(failed, Err(RunError::Failed("no\n".to_owned())));
    }

    #[test]
    fn the_deadline_follows_the_request_timeout() {
        let seconds = |timeout| deadline(Some(Duration::from_secs(timeout))).map(|it| it.as_secs());
        assert_eq!([seconds(1), seconds(30)], [Some(15), Some(120)]);
        assert_eq!(deadline(None), None);
    }
}
