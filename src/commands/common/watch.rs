//! `-w`: polls the cluster and prints the result whenever it changes.

mod screen;

use std::future::poll_fn;
use std::io::{self, IsTerminal};
use std::pin::pin;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::{Connection, Environment};
use crate::cluster::progress::ProgressLine;
use crate::cluster::signals;
use crate::render::page::Report;

use self::screen::{Answer, Screen};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::Format;
use crate::commands::common::output;
use crate::commands::common::pipeline::{self, ChosenInstall, ReadOnlyCommand};

/// Polling interval, chosen so that a change shows within two seconds.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The answer counts as old if a poll takes this much longer than the previous one.
const PATIENCE: Duration = Duration::from_secs(5);

/// Prints the result whenever it changes, until Ctrl-C.
///
/// # Errors
/// Fails if the first assessment fails or stdout cannot be written.
pub(crate) async fn run(
    command: &impl ReadOnlyCommand,
    connection: &ConnectionFlags,
) -> Result<u8, Failure> {
    let flags = command.common_flags();
    if flags.source.filename.iter().any(|file| file.as_os_str() == "-") {
        return Err(Failure::usage(
            "standard input cannot be watched",
            Some("give a file, or read the cluster".to_owned()),
        ));
    }
    ProgressLine::disable();
    signals::exit_successfully_on_interrupt();
    let mut connection = connection.clone();
    if flags.source.filename.is_empty() {
        let opened = Connection::open(&connection, &Environment::from_process()).await?;
        connection.pin_context(opened.context.as_deref());
    }
    let redraws =
        io::stdout().is_terminal() && matches!(flags.output.output, Format::Table | Format::Wide);

    let (mut chosen, started) = (None, Instant::now());
    let first = poll(command, &connection, &mut chosen, redraws).await?;
    let watch = Watch { connection, chosen, redraws, usual_time: started.elapsed() };
    match watch.follow(command, first).await {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(Failure::unreadable(format!("cannot write the answer: {error}"), None))
        }
        _ => Ok(0),
    }
}

/// A watch that has its first answer. Later errors are not fatal: the API server may be restarting.
struct Watch {
    connection: ConnectionFlags,
    chosen: ChosenInstall,
    redraws: bool,
    /// The time of the last poll that succeeded.
    usual_time: Duration,
}

impl Watch {
    /// Returns only if standard output cannot be written.
    async fn follow(mut self, command: &impl ReadOnlyCommand, first: Answer) -> io::Result<()> {
        let mut screen = Screen::start(first, self.redraws)?;
        let mut pause = POLL_INTERVAL;
        loop {
            tokio::time::sleep(pause).await;
            let started = Instant::now();
            let polling = poll(command, &self.connection, &mut self.chosen, self.redraws);
            let mut polling = pin!(with_busy_time(polling));
            let timed = tokio::time::timeout(self.usual_time + PATIENCE, &mut polling).await;
            let (result, busy_time) = match timed {
                Ok(finished) => finished,
                Err(_) => {
                    screen.show_wait()?;
                    polling.await
                }
            };
            // A watch pauses for as long as it has computed, so that it never saturates a core.
            pause = POLL_INTERVAL.max(busy_time);
            match result {
                Ok(answer) => {
                    // One slow poll must not hide the next outage for long.
                    self.usual_time = started.elapsed().min(self.usual_time + PATIENCE);
                    screen.show_answer(answer)?;
                }
                Err(failure) => {
                    if let Some(shared) = &self.connection.shared {
                        shared.close();
                    }
                    screen.show_error(failure.format_error())?;
                }
            }
        }
    }
}

async fn poll(
    command: &impl ReadOnlyCommand,
    connection: &ConnectionFlags,
    chosen: &mut ChosenInstall,
    redraws: bool,
) -> Result<Answer, Failure> {
    let read_at = jiff::Timestamp::now();
    let request = pipeline::view_options(command, connection);
    let (document, _) = pipeline::read_and_assess(command, connection, &request, chosen).await?;
    let mut text = Vec::new();
    let options = super::gate::page_options(command, connection, chosen.is_some());
    output::write(&document, command.common_flags().output, &options, &mut text)
        .map_err(|error| output::write_error(&error))?;
    // A terminal is redrawn as ages advance. Other output repeats only on a real change.
    let fingerprint = if redraws { Vec::new() } else { fingerprint(&document)? };
    Ok(Answer { text, fingerprint, read_at })
}

/// Also returns the time that the future ran, without the time that it waited.
async fn with_busy_time<T>(future: impl Future<Output = T>) -> (T, Duration) {
    let (mut future, mut busy_time) = (pin!(future), Duration::ZERO);
    let output = poll_fn(|context| {
        let started = Instant::now();
        let progress = future.as_mut().poll(context);
        busy_time += started.elapsed();
        progress
    });
    (output.await, busy_time)
}

/// Serializes a document without its time-dependent fields, for change detection.
fn fingerprint(document: &impl Report) -> Result<Vec<u8>, Failure> {
    let to_failure = |error: serde_json::Error| output::write_error(&io::Error::other(error));
    let mut value = serde_json::to_value(document).map_err(to_failure)?;
    if let Some(fields) = value.as_object_mut() {
        fields.remove("observedAt");
        for lease in fields.get_mut("leases").and_then(Value::as_array_mut).into_iter().flatten() {
            if let Some(lease) = lease.as_object_mut() {
                lease.remove("ageSeconds");
            }
        }
    }
    serde_json::to_vec(&value).map_err(to_failure)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn waiting_is_no_busy_time() {
        let started = Instant::now();
        let ((), busy_time) = with_busy_time(async {
            std::thread::sleep(Duration::from_millis(10));
            tokio::time::sleep(Duration::from_millis(100)).await;
        })
        .await;
        assert!(busy_time >= Duration::from_millis(10));
        assert!(busy_time + Duration::from_millis(50) < started.elapsed());
    }
}
