//! Records in a values file what `audit` has written. Any difference is the user's decision.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::document::values_file::{KeyStatus, ValuesCure};
use crate::text::escape;

const HEADING: &str = "## `audit` wrote these keys, and keeps your changes. To get one again, delete it here and above.";
const WROTE: &str = "## wrote ";
const OFFERED: &str = "## offered ";

/// Each key is a JSON pointer.
#[derive(Debug, Default)]
pub(super) struct History {
    /// The value of each key, or `None` if it was written as a comment.
    written: BTreeMap<String, Option<Value>>,
    /// The keys that are commented out now. Older files have no other record.
    commented: BTreeSet<String>,
}

impl History {
    /// Removes the record from the lines of a file.
    pub(super) fn take(lines: &mut Vec<String>, values: &Value) -> Self {
        let mut written = BTreeMap::new();
        lines.retain(|line| {
            let line = line.trim().trim_start_matches("# ");
            if let Some((key, value)) =
                line.strip_prefix(WROTE).and_then(|rest| rest.split_once(" = "))
            {
                written
                    .insert(key.to_owned(), Some(serde_json::from_str(value).unwrap_or_default()));
            } else if let Some(key) = line.strip_prefix(OFFERED).filter(|key| key.starts_with('/'))
            {
                written.insert(key.to_owned(), None);
            } else {
                return line != HEADING;
            }
            false
        });
        // An offer that the user has taken is theirs.
        written.retain(|key, value| value.is_some() || values.pointer(key).is_none());
        Self { written, commented: commented_keys(lines) }
    }

    pub(super) fn to_lines(&self) -> Vec<String> {
        let entries = self.written.iter().map(|(key, value)| match value {
            Some(value) => format!("{WROTE}{key} = {value}"),
            None => format!("{OFFERED}{key}"),
        });
        let heading = (!self.written.is_empty()).then(|| HEADING.to_owned());
        heading.into_iter().chain(entries.map(|line| escape(&line, false).into_owned())).collect()
    }

    /// Changes the status of a cure that would replace a decision of the user, or a value of ours.
    pub(super) fn review(&self, cure: &mut ValuesCure, values: &Value) {
        if !matches!(cure.status, KeyStatus::Set | KeyStatus::CommentedOut) {
            return;
        }
        for (key, new) in leaves(cure) {
            let (current, is_commented) = (values.pointer(&key), self.commented.contains(&key));
            let is_declined = match self.written.get(&key) {
                _ if current == Some(&new) => continue,
                Some(Some(written)) => current != Some(written),
                Some(None) => !is_commented,
                None => {
                    current.is_some()
                        || is_commented && cure.status == KeyStatus::Set
                        || has_scalar_parent(values, &key)
                }
            };
            let path = key[1..].replace('/', ".");
            if is_declined {
                cure.status = KeyStatus::Declined;
                cure.condition = Some(format!("You have changed {path} in this file"));
                return;
            }
            // Only a number may grow, as when a third replica follows the second.
            if current.is_some_and(|old| old.as_u64().is_none_or(|old| Some(old) > new.as_u64())) {
                cure.status = KeyStatus::ByHand;
                cure.condition =
                    Some(format!("This file has another value for {path}, so change that by hand"));
            }
        }
    }

    /// Records the keys that a cure has added to a file with these values.
    pub(super) fn add(&mut self, cure: &ValuesCure, values: &Value) {
        for (key, new) in leaves(cure) {
            let current = values.pointer(&key);
            if cure.status == KeyStatus::Set && current != Some(&new) {
                self.written.insert(key, Some(new));
            } else if cure.status == KeyStatus::CommentedOut
                && current.is_none()
                && self.commented.insert(key.clone())
            {
                self.written.insert(key, None);
            }
        }
    }
}

fn below(parent: &str, key: &str) -> String {
    format!("{parent}/{}", key.replace('~', "~0").replace('/', "~1"))
}

/// Returns the scalars and the lists that a cure sets.
fn leaves(cure: &ValuesCure) -> Vec<(String, Value)> {
    let mut pending: Vec<_> =
        cure.values.iter().map(|setting| (String::new(), json!(setting.nested()))).collect();
    let mut found = Vec::new();
    while let Some((parent, value)) = pending.pop() {
        match value {
            Value::Object(fields) => {
                pending.extend(fields.into_iter().map(|(key, value)| (below(&parent, &key), value)))
            }
            leaf => found.push((parent, leaf)),
        }
    }
    found
}

fn has_scalar_parent(values: &Value, key: &str) -> bool {
    let mut parents = key.match_indices('/').filter_map(|(end, _)| values.pointer(&key[..end]));
    parents.any(|parent| !parent.is_object() && !parent.is_null())
}

/// Finds the keys behind a `#`, which may be in any column, with or without a space.
fn commented_keys(lines: &[String]) -> BTreeSet<String> {
    let (mut keys, mut parents) = (BTreeSet::new(), Vec::<(usize, String)>::new());
    let mut active = Vec::new();
    for line in lines {
        let text = line.trim_start_matches([' ', '#']);
        let margin = &line[..line.len() - text.len()];
        let Some((key, rest)) = text.split_once(':') else { continue };
        if margin.contains("##") || key.contains(' ') {
            continue;
        }
        let is_commented = margin.contains('#');
        let indent = margin.replace("# ", "").replace('#', "").len().next_multiple_of(2);
        if !is_commented {
            parents.clone_from(&active);
        }
        let parent = parents.iter().rfind(|(own, _)| *own < indent).map_or("", |(_, key)| key);
        let key = below(parent, key.trim_matches(['"', '\'']));
        // A note such as `# todo: ask` ends no block.
        if rest.split('#').next().is_some_and(|value| value.trim().is_empty()) {
            parents.retain(|(own, _)| *own < indent);
            parents.push((indent, key.clone()));
        }
        if is_commented {
            keys.insert(key);
        } else {
            active.clone_from(&parents);
        }
    }
    keys
}
