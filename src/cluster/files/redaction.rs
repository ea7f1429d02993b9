//! Removes what may be secret from the objects that a snapshot writes.
//!
//! It edits their JSON, so that it reaches the pod template of every kind.

use std::io;

use foldhash::HashMap;

use crate::cluster::objects::{command_lines, without_full_digest};
use crate::text::json::escape_json;

/// Whether a snapshot has the checksums that tell what a manifest changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Digests {
    Kept,
    Omitted,
}

pub(super) struct Redactor {
    digests: Digests,
    /// The replacement for the JSON of each command line so far.
    lines: HashMap<String, String>,
}

impl Redactor {
    pub(super) fn new(digests: Digests) -> Self {
        Self { digests, lines: HashMap::default() }
    }

    /// Takes and returns compact JSON. A string escapes its quotes, so only a key can match.
    pub(super) fn redact(&mut self, object: String) -> io::Result<String> {
        let object = replace_values(object, "\"args\":", "[", |line| self.command_line(line))?;
        let object = replace_values(object, "\"command\":", "[", |line| self.command_line(line))?;
        replace_values(object, "\"digest\":", "\"", |digest| Ok(without_full_digest(digest)))
    }

    fn command_line(&mut self, json: &str) -> io::Result<String> {
        if let Some(known) = self.lines.get(json) {
            return Ok(known.clone());
        }
        let words: Vec<String> = serde_json::from_str(json)?;
        let kept = command_lines::redact(&words, self.lines.len(), self.digests == Digests::Kept);
        let replacement = escape_json(&serde_json::to_string(&kept)?).to_string();
        self.lines.insert(json.to_owned(), replacement.clone());
        Ok(replacement)
    }
}

/// Replaces each value of `key` whose JSON begins with `start`.
fn replace_values(
    object: String,
    key: &str,
    start: &str,
    mut replace: impl FnMut(&str) -> io::Result<String>,
) -> io::Result<String> {
    if !object.contains(key) {
        return Ok(object);
    }
    let (mut edited, mut rest) = (String::with_capacity(object.len()), object.as_str());
    while let Some((before, after)) = rest.split_once(key) {
        edited.extend([before, key]);
        rest = after;
        // A label may have the same name, or one that ends with an escaped quote and this name.
        if after.starts_with(start) && !before.ends_with('\\') {
            let mut reader = serde_json::Deserializer::from_str(after);
            let value: &serde_json::value::RawValue = serde::Deserialize::deserialize(&mut reader)?;
            edited.push_str(&replace(value.get())?);
            rest = &after[value.get().len()..];
        }
    }
    Ok(edited + rest)
}
