//! `-w`: the same answer again, whenever it differs.

use std::io::{self, IsTerminal, Write};
use std::pin::pin;
use std::time::Duration;

use serde_json::Value;

use crate::checks::assessed::Request;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::progress::Progress;
use crate::render::page::Report;

use crate::commands::common::answer::{Question, once};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::Format;
use crate::commands::common::output;

/// How long a watch waits before it reads again: a change shows within two seconds.
const PAUSE: Duration = Duration::from_secs(1);

/// Shows the answer whenever it differs, until Ctrl-C.
///
/// # Errors
/// There is no first answer, or nowhere to write it.
pub async fn run(
    question: &impl Question,
    connection: &ConnectionFlags,
    request: &Request,
) -> Result<u8, Failure> {
    let given = question.given();
    if given.source.filename.iter().any(|file| file.as_os_str() == "-") {
        return Err(Failure::usage(
            "standard input cannot be watched",
            Some("give a file, or read the cluster".to_owned()),
        ));
    }
    Progress::forbid();
    let screen =
        io::stdout().is_terminal() && matches!(given.output.output, Format::Table | Format::Wide);
    let (mut shown, mut chosen, mut said): (Option<Vec<u8>>, _, _) = (None, None, String::new());
    // One listener for all turns: a new one each time would miss what comes between them.
    let mut interrupt = pin!(tokio::signal::ctrl_c());
    loop {
        let turn = async {
            let (document, _) = once(question, connection, request, &mut chosen).await?;
            let mut text = Vec::new();
            output::write(&document, given.output, &mut text)
                .map_err(|error| output::unwritten(&error))?;
            // A screen shows how time goes by; a file gets a new document only for something new.
            let essence = if screen { text.clone() } else { essence(&document)? };
            Ok::<_, Failure>((text, essence))
        };
        let text = tokio::select! {
            text = turn => text,
            _ = &mut interrupt => return Ok(0),
        };
        let (text, essence) = match (text, &shown) {
            (Ok(found), _) => found,
            // What could be shown once may be shown again: a server that restarts is no reason to
            // end.
            (Err(failure), Some(_)) => {
                if said != failure.text() {
                    said = failure.text();
                    crate::tell!("{said}");
                }
                (Vec::new(), Vec::new())
            }
            (Err(failure), None) => return Err(failure),
        };
        if !text.is_empty() && shown.as_ref() != Some(&essence) {
            let mut out = io::stdout().lock();
            let clear: &[u8] = if screen { b"\x1b[H\x1b[2J" } else { b"" };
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
                Ok(()) => shown = Some(essence),
            }
        }
        tokio::select! {
            () = tokio::time::sleep(PAUSE) => {}
            _ = &mut interrupt => return Ok(0),
        }
    }
}

/// What a document says besides how late it is.
fn essence(document: &impl Report) -> Result<Vec<u8>, Failure> {
    let unwritten = |error: serde_json::Error| output::unwritten(&io::Error::other(error));
    let mut value = serde_json::to_value(document).map_err(unwritten)?;
    if let Some(fields) = value.as_object_mut() {
        fields.remove("observedAt");
        for lease in fields.get_mut("leases").and_then(Value::as_array_mut).into_iter().flatten() {
            if let Some(lease) = lease.as_object_mut() {
                lease.remove("ageSeconds");
            }
        }
    }
    serde_json::to_vec(&value).map_err(unwritten)
}
