//! `-w`: polls the cluster and prints the result whenever it changes.

use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::progress::ProgressLine;
use crate::cluster::signals;
use crate::render::page::Report;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::Format;
use crate::commands::common::output;
use crate::commands::common::pipeline::{ReadOnlyCommand, read_and_assess};

/// Polling interval, chosen so that a change shows within two seconds.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Prints the result whenever it changes, until Ctrl-C.
///
/// # Errors
/// Fails if the first assessment fails or stdout cannot be written.
pub(crate) async fn run(
    command: &impl ReadOnlyCommand,
    connection: &ConnectionFlags,
    request: &ViewOptions,
) -> Result<u8, Failure> {
    let flags = command.common_flags();
    if flags.source.filename.iter().any(|file| file.as_os_str() == "-") {
        return Err(Failure::usage(
            "standard input cannot be watched",
            Some("give a file, or read the cluster".to_owned()),
        ));
    }
    ProgressLine::disable();
    let redraws =
        io::stdout().is_terminal() && matches!(flags.output.output, Format::Table | Format::Wide);
    let (mut shown, mut chosen, mut last_error): (Option<Vec<u8>>, _, _) =
        (None, None, String::new());
    signals::exit_successfully_on_interrupt();
    loop {
        let started = Instant::now();
        let poll = async {
            let (document, _) = read_and_assess(command, connection, request, &mut chosen).await?;
            let mut text = Vec::new();
            let options = super::gate::page_options(command, connection, chosen.is_some());
            output::write(&document, flags.output, &options, &mut text)
                .map_err(|error| output::write_error(&error))?;
            if redraws && let Some((_, height)) = terminal_size::terminal_size_of(io::stdout()) {
                text = fit_to_height(text, height.0.into());
            }
            // A terminal is redrawn as ages advance. Other output repeats only on a real change.
            let change_key = if redraws { text.clone() } else { fingerprint(&document)? };
            Ok::<_, Failure>((text, change_key))
        };
        let (text, change_key) = match (poll.await, &shown) {
            (Ok(rendered), _) => rendered,
            // After the first success, errors are not fatal: the API server may just be restarting.
            (Err(failure), Some(_)) => {
                if let Some(shared) = &connection.shared {
                    shared.close();
                }
                if last_error != failure.format_error() {
                    last_error = failure.format_error();
                    crate::tell!("{last_error}");
                }
                (Vec::new(), Vec::new())
            }
            (Err(failure), None) => return Err(failure),
        };
        if !text.is_empty() && shown.as_ref() != Some(&change_key) {
            let mut out = io::stdout().lock();
            let clear: &[u8] = if redraws { b"\x1b[H\x1b[2J" } else { b"" };
            let done =
                out.write_all(clear).and_then(|()| out.write_all(&text)).and_then(|()| out.flush());
            match done {
                Err(error) if error.kind() == io::ErrorKind::BrokenPipe => return Ok(0),
                Err(error) => {
                    return Err(Failure::unreadable(
                        format!("cannot write the answer: {error}"),
                        None,
                    ));
                }
                Ok(()) => shown = Some(change_key),
            }
        }
        // A slow poll gets an equally long pause, so that a watch never saturates a core.
        tokio::time::sleep(POLL_INTERVAL.max(started.elapsed())).await;
    }
}

/// Cuts the end of an answer, so that its verdict does not scroll away. The cursor needs one line.
fn fit_to_height(text: Vec<u8>, height: usize) -> Vec<u8> {
    let lines: Vec<&[u8]> = text.split_inclusive(|byte| *byte == b'\n').collect();
    if lines.len() < height || height < 3 {
        return text;
    }
    let (shown, rest) = lines.split_at(height - 2);
    [shown.concat(), format!("{} more lines without -w.\n", rest.len()).into_bytes()].concat()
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
    #[test]
    fn a_high_answer_keeps_its_first_lines() {
        let text = b"1\n2\n3\n4\n";
        assert_eq!(super::fit_to_height(text.to_vec(), 5), text);
        assert_eq!(super::fit_to_height(text.to_vec(), 4), b"1\n2\n2 more lines without -w.\n");
    }
}
