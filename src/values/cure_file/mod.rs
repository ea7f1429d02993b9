//! Adds the keys of cures to a values file, and keeps all that the file has.

mod history;
mod lines;

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::document::helm_values::{ReleaseRef, overlay};
use crate::document::values_file::{KeyStatus, ValuesCure};

use super::source::SourceFile;
use history::History;
use lines::Lines;

/// The reason why the keys cannot be added to a file. It continues a sentence about that file.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Refusal {
    #[error("was not written by `audit` for this release. Move it, or name another directory")]
    Foreign,
    #[error("is not valid YAML. Correct it, and run this again")]
    Malformed,
}

/// The text of a values file, and the values that it sets.
#[derive(Debug)]
pub(crate) struct CureFile {
    pub text: String,
    pub values: Value,
}

/// Returns `NAMESPACE.RELEASE.yaml`. Annotations give both, so they could hold a path or a flag.
pub(crate) fn file_name(ReleaseRef { name, namespace }: &ReleaseRef) -> Option<String> {
    let is_plain = |text: &str| {
        text.starts_with(|first: char| first.is_ascii_alphanumeric())
            && text.len() <= 100
            && text.chars().all(|next| next.is_ascii_alphanumeric() || "-._".contains(next))
    };
    (is_plain(name) && is_plain(namespace)).then(|| format!("{namespace}.{name}.yaml"))
}

/// Returns the path and the values of the file that an earlier run has written for a release.
pub(crate) fn find(directory: &Path, release: &ReleaseRef) -> Option<(String, Value)> {
    let path = directory.join(file_name(release)?).display().to_string();
    let source = SourceFile::decode(&path, &fs::read(&path).ok()?).ok()?;
    Some((path, extend(Some(&source.text), release, &mut []).ok()?.values))
}

/// Returns the first line without its first word, which is `Cures` in older files.
fn signature(release: &ReleaseRef) -> String {
    let ReleaseRef { name, namespace } = release;
    format!("from `kubectl gpustack-ha audit` for release {name} in namespace {namespace}.")
}

/// Adds cures to an existing file or to a new one. A cure whose key the user has changed is declined.
///
/// # Errors
/// Fails if the existing file is not one of ours, or is no YAML.
pub(crate) fn extend(
    existing: Option<&str>,
    release: &ReleaseRef,
    cures: &mut [ValuesCure],
) -> Result<CureFile, Refusal> {
    let header = signature(release);
    let new = format!(
        "## Fixes {header}\n## To use a key that is commented out, remove \"# \" from it and from its parents.\n"
    );
    let text = existing
        .filter(|text| !text.trim().is_empty())
        .unwrap_or(&new)
        .trim_start_matches('\u{feff}');
    if !text.lines().any(|line| line.contains(&header)) {
        return Err(Refusal::Foreign);
    }
    let mut values = parse(text).ok_or(Refusal::Malformed)?;
    let mut lines = Lines(text.lines().map(str::to_owned).collect());
    let mut history = History::take(&mut lines.0, &values);

    for cure in cures {
        history.review(cure, &values);
        let mut wanted = values.clone();
        if cure.status == KeyStatus::Set {
            cure.values.iter().for_each(|setting| overlay(&mut wanted, &json!(setting.nested())));
        }
        let mut edited = lines.clone();
        edited.add(cure);
        if parse(&edited.0.join("\n")).as_ref() == Some(&wanted) {
            history.add(cure, &values);
            (lines, values) = (edited, wanted);
        } else {
            cure.status = KeyStatus::ByHand;
            cure.condition = Some(
                "The layout of this file hides where that key belongs, so add it by hand"
                    .to_owned(),
            );
            lines.add(cure);
        }
    }
    lines.0.extend(history.to_lines());

    let end = if text.contains("\r\n") { "\r\n" } else { "\n" };
    Ok(CureFile { text: lines.0.join(end) + end, values })
}

fn parse(text: &str) -> Option<Value> {
    match serde_saphyr::from_multiple::<Value>(&format!("{text}\n")).ok()?.as_slice() {
        [] | [Value::Null] => Some(json!({})),
        [values @ Value::Object(_)] => Some(values.clone()),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
