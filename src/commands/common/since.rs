//! `--since`: compares the result with an earlier one, given as JSON output or as a snapshot.

use std::fs::File;
use std::io::BufReader;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::checks::results::ViewOptions;
use crate::cluster::change_lookups::NamesByKind;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::files;
use crate::document::changes::{ComparableResult, ResultDiff};
use crate::text::escape;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::SourceFlags;
use crate::commands::common::pipeline::{ReadOnlyCommand, assess_with_changes};
use crate::commands::reading;
use crate::values::source::SourceFile;
use std::io::{BufRead, Read};

/// Returns the changes since the result or snapshot in `file`, and whether the current result has
/// unknowns that could hide a new finding.
///
/// # Errors
/// Fails if the file cannot be read, or is the output of another command or other drain flags.
pub(crate) fn changes_since<C: ReadOnlyCommand>(
    command: &C,
    connection: &ConnectionFlags,
    request: &ViewOptions,
    document: &C::Document,
    file: &Path,
) -> Result<(ResultDiff, bool), Failure> {
    let name = escape(&file.to_string_lossy(), false).into_owned();
    let current = to_comparable(document)?;
    let previous = match parse_earlier_output(file, &name)? {
        Some(previous) => previous,
        None => {
            let source = SourceFlags {
                filename: vec![PathBuf::from(file)],
                complete: command.common_flags().source.complete,
                explain_rbac: false,
            };
            let snapshot = reading::from_incomplete_files(&source, &NamesByKind::new())?;
            let earlier =
                assess_with_changes(command, snapshot, &[], connection, request, &mut None);
            let (document, _) = earlier.map_err(|failure| Failure {
                message: format!("{name}: {}", failure.message),
                ..failure
            })?;
            to_comparable(&document)?
        }
    };
    let hint = Some(format!("give what the same `{} -o json` printed, or a snapshot", C::NAME));
    if previous.kind != current.kind {
        let text = format!("{name} answers another command ({})", escape(&previous.kind, false));
        return Err(Failure::usage(text, hint));
    }
    if previous.flags != current.flags {
        let flags = escape(&previous.flags.join(" "), false).into_owned();
        return Err(Failure::usage(
            format!("{name} holds for a drain with other flags: {flags}"),
            hint,
        ));
    }
    let mut changes = ResultDiff::between(&previous, &current);
    let exempt = C::never_new(document, !command.common_flags().with.is_empty());
    changes.new.retain(|change| {
        !exempt
            .iter()
            .any(|finding| finding.code.as_str() == change.code && finding.object == change.object)
    });
    Ok((changes, current.has_unknowns()))
}

/// Parses the file as earlier JSON output. Returns `None` if it is not, since it may be a snapshot.
fn parse_earlier_output(file: &Path, name: &str) -> Result<Option<ComparableResult>, Failure> {
    let unreadable = |error| Failure::unreadable(format!("cannot read {name}: {error}"), None);
    // A longer file is read as a cluster, which reports its size.
    let mut reader =
        BufReader::new(File::open(file).map_err(unreadable)?.take(files::MAX_BYTES_IN_MEMORY));
    if reader.fill_buf().map_err(unreadable)?.starts_with(b"{") {
        return Ok(serde_json::from_reader(reader).ok());
    }
    // PowerShell writes UTF-16, or a byte order mark.
    let mut bytes = Vec::new();
    reader.read_to_end(&mut bytes).map_err(unreadable)?;
    Ok(SourceFile::decode(name, &bytes).ok().and_then(|it| serde_json::from_str(&it.text).ok()))
}

fn to_comparable(document: &impl Serialize) -> Result<ComparableResult, Failure> {
    serde_json::to_value(document)
        .and_then(serde_json::from_value)
        .map_err(|error| Failure::unreadable(format!("cannot compare the answers: {error}"), None))
}
