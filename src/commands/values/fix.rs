//! `values lint --fix`: shows a diff of the fixes and applies it after confirmation.

use std::io::{self, BufRead, IsTerminal, Write};
use std::path::PathBuf;

use similar::{ChangeTag, TextDiff};

use crate::commands::common::failure::Failure;
use crate::text::credentials::{self, HIDDEN};
use crate::text::escape;
use crate::values::fix::FixResult;
use crate::values::source::SourceFile;

use crate::commands::values::files;

/// Prints the diff, and writes the files if the user agrees. Returns `false` if there were fixes
/// that were not written.
///
/// # Errors
/// Fails if a file cannot be written.
pub(super) fn offer_fixes(
    paths: &[PathBuf],
    old: &[SourceFile],
    new: &FixResult,
    yes: bool,
) -> Result<bool, Failure> {
    let FixResult { sources: new, withheld } = new;
    for why in withheld {
        crate::tell!("note: {}", escape(why, false));
    }
    let changed: Vec<(&PathBuf, &SourceFile)> = paths
        .iter()
        .zip(old)
        .zip(new)
        .filter(|((_, old), new)| old.text != new.text)
        .map(|((path, _), new)| (path, new))
        .collect();
    if changed.is_empty() {
        return Ok(true);
    }
    let text: String = old.iter().zip(new).map(|(old, new)| unified_diff(old, new)).collect();
    crate::commands::common::output::check_write(io::stdout().lock().write_all(text.as_bytes()))?;
    if !yes && !confirm() {
        crate::tell!("note: nothing was written; --yes writes it");
        return Ok(false);
    }
    for (path, source) in changed {
        files::replace_atomically(path, &source.encode())?;
        crate::tell!("note: wrote {}", escape(&source.name, false));
    }
    Ok(true)
}

/// Returns a unified diff without credentials. Any value may be one, so unchanged lines show only
/// their keys.
fn unified_diff(old: &SourceFile, new: &SourceFile) -> String {
    if old.text == new.text {
        return String::new();
    }
    let mut lines = vec![format!("--- {}", old.name), format!("+++ {}", new.name)];
    for hunk in TextDiff::from_lines(&old.text, &new.text).unified_diff().iter_hunks() {
        lines.push(hunk.header().to_string());
        for change in hunk.iter_changes() {
            let line = match change.old_index() {
                Some(index) => old.masked_line(index),
                None => new.masked_line(change.new_index().unwrap_or_default()),
            };
            let line = if change.tag() == ChangeTag::Equal { without_value(&line) } else { line };
            lines.push(format!("{}{line}", change.tag()));
        }
    }
    lines.iter().map(|line| format!("{}\n", escape(line, false))).collect()
}

fn without_value(line: &str) -> String {
    let line = line.trim_end();
    match credentials::split_line(line) {
        (_, "") => line.to_owned(),
        (_, value) => format!("{}{HIDDEN}", line.trim_suffix(value)),
    }
}

fn confirm() -> bool {
    if !io::stdin().is_terminal() || !io::stderr().is_terminal() {
        return false;
    }
    crate::text::stderr::write_prompt("Write this? [y/N] ");
    let mut answer = String::new();
    let read = io::stdin().lock().read_line(&mut answer);
    read.is_ok() && matches!(answer.trim(), "y" | "Y" | "yes")
}
