//! Renders the files of `audit --values-to`, each with its upgrade.

use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, pluralize};
use crate::document::values_file::{KeyStatus, ValuesFile};
use crate::render::page::Step;

/// Returns the to-do, if a file sets a key.
pub(super) fn to_do(files: &[ValuesFile]) -> Option<String> {
    let is_ready = |file: &&ValuesFile| file.path.is_some() && file.needs_upgrade();
    let ready: Vec<&ValuesFile> = files.iter().filter(is_ready).collect();
    match ready.as_slice() {
        [] => None,
        [one] => Some(format!("Upgrade release {} with its values file", one.release.name)),
        all => Some(format!("Upgrade {} releases with their values files", all.len())),
    }
}

/// Returns whether there is more to say about a release than that no key is known.
fn is_listed(file: &ValuesFile) -> bool {
    file.is_searched || file.path.is_some() || !file.notes.is_empty()
}

pub(super) fn steps(files: &[ValuesFile], wide: bool) -> Vec<Step> {
    files.iter().filter(|file| is_listed(file)).map(|file| file_step(file, wide)).collect()
}

/// Returns the notes about all files.
pub(super) fn notes(files: &[ValuesFile], wide: bool) -> Vec<String> {
    let (known, unknown): (Vec<&ValuesFile>, Vec<&ValuesFile>) =
        files.iter().partition(|file| is_listed(file));

    let mut notes = Vec::new();
    if files.is_empty() {
        notes.push("No file was written, because no fix is for a Helm release.".to_owned());
    }
    if known.iter().any(|file| !file.is_searched && file.upgrade.is_some()) {
        notes.push(
            "Replace CHART and VERSION with those that are installed. If your own chart wraps one, \
                put its values below its name."
                .to_owned(),
        );
    }
    if !unknown.is_empty() {
        let names: Vec<String> = unknown.iter().map(|file| file.release.name.clone()).collect();
        let names =
            abbreviated_sentence_list(&names, if wide { names.len() } else { MAX_LISTED_NAMES });
        notes.push(format!("No key is known for the fixes of {names}."));
    }
    if files
        .iter()
        .any(|file| !file.is_searched && file.cures_with(KeyStatus::NotFound).next().is_some())
    {
        notes.push("To search a chart for its keys, add `--with 'helm upgrade RELEASE CHART -n NAMESPACE'`.".to_owned());
    }
    notes
}

fn file_step(file: &ValuesFile, wide: bool) -> Step {
    let count = |status| file.cures_with(status).count();
    let conditional = count(KeyStatus::CommentedOut) + count(KeyStatus::ByHand);
    let mut sentences = vec![match (&file.path, conditional) {
        (None, _) => format!("Release {} gets no file", file.release.name),
        (Some(path), 0) if count(KeyStatus::Set) == 0 => format!("{path} gets no new key"),
        (Some(path), _) if count(KeyStatus::Set) == 0 => {
            format!("{path} has {} only in its comments", pluralize(conditional, "change"))
        }
        (Some(path), 0) => format!("{path} has {}", pluralize(count(KeyStatus::Set), "change")),
        (Some(path), _) => {
            format!(
                "{path} has {}, and {conditional} more in its comments",
                pluralize(count(KeyStatus::Set), "change")
            )
        }
    }];

    sentences.extend(
        file.cures_with(KeyStatus::Declined)
            .map(|cure| format!("Declined in that file: {}", cure.text)),
    );

    if file.is_pending {
        sentences
            .push("This audit assumes its earlier values, which are not applied yet".to_owned());
    }

    let missing: Vec<String> =
        file.cures_with(KeyStatus::NotFound).map(|cure| cure.text.clone()).collect();
    if !missing.is_empty() {
        let is = if file.is_searched { "was found" } else { "is known" };
        let shown = if wide { missing.len() } else { 1 };
        let more = missing.len().saturating_sub(shown);
        let more = if more > 0 { format!(". -o wide has {more} more") } else { String::new() };
        sentences.push(format!("No key {is} to {}{more}", missing[..shown].join(", or to ")));
    }
    sentences.extend_from_slice(&file.notes);

    let mut heading = sentences.remove(0);
    if file.upgrade.is_some() {
        heading.push_str(". To upgrade");
    }
    Step::new(heading, file.upgrade.clone()).with_notes(sentences)
}
