//! `--since`: compares the result with an earlier one, given as JSON output or as a snapshot.

use std::fs::File;
use std::io::BufReader;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::checks::assessed::Request;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::document::changes::{Answered, Changes};
use crate::text::harmless;

use crate::commands::common::answer::{Question, assess};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::SourceFlags;
use crate::commands::reading;

/// Returns the changes since the result or snapshot in `file`, and whether the current result has
/// unknowns that could hide a new finding.
///
/// # Errors
/// Fails if the file cannot be read, or is the output of another command or other drain flags.
pub fn changes<Q: Question>(
    question: &Q,
    connection: &ConnectionFlags,
    request: &Request,
    document: &Q::Document,
    file: &Path,
) -> Result<(Changes, bool), Failure> {
    let name = harmless(&file.to_string_lossy(), false).into_owned();
    let now = answered(document)?;
    let before = match printed(file, &name)? {
        Some(before) => before,
        None => {
            let source = SourceFlags {
                filename: vec![PathBuf::from(file)],
                complete: question.given().source.complete,
                explain_rbac: false,
            };
            let snapshot = reading::from_files_in_part(&source)?;
            let earlier = assess(question, snapshot, &[], connection, request, &mut None);
            let (document, _) = earlier.map_err(|failure| Failure {
                message: format!("{name}: {}", failure.message),
                ..failure
            })?;
            answered(&document)?
        }
    };
    let again = Some(format!("give what the same `{} -o json` printed, or a snapshot", Q::NAME));
    if before.kind != now.kind {
        let text = format!("{name} answers another command ({})", harmless(&before.kind, false));
        return Err(Failure::usage(text, again));
    }
    if before.flags != now.flags {
        let flags = harmless(&before.flags.join(" "), false).into_owned();
        return Err(Failure::usage(
            format!("{name} holds for a drain with other flags: {flags}"),
            again,
        ));
    }
    Ok((Changes::between(&before, &now), now.is_open()))
}

/// Parses the file as earlier JSON output. Returns `None` if it is not, since it may be a snapshot.
fn printed(file: &Path, name: &str) -> Result<Option<Answered>, Failure> {
    let open = File::open(file)
        .map_err(|error| Failure::unreadable(format!("cannot read {name}: {error}"), None))?;
    Ok(serde_json::from_reader(BufReader::new(open)).ok())
}

fn answered(document: &impl Serialize) -> Result<Answered, Failure> {
    serde_json::to_value(document)
        .and_then(serde_json::from_value)
        .map_err(|error| Failure::unreadable(format!("cannot compare the answers: {error}"), None))
}
