//! `kubectl label`, `annotate` and `taint`.

use serde_json::{Map, Value, json};

use crate::cluster::kinds::Kind;
use crate::kubernetes::names::is_qualified_name;
use crate::simulation::apply::edit::{ObjectEdit, array_items};
use crate::what_if::validation::TAINT_EFFECTS;

use super::args::{ObjectArgs, PairArgs};
use super::targets::TargetResolver;

/// Sets (`KEY=VALUE`) and removes (`KEY-`) entries of `metadata.labels` or `metadata.annotations`.
pub(super) fn edit_labels_or_annotations(
    targets: &TargetResolver<'_>,
    pairs: &PairArgs,
    field: &str,
) -> Result<Vec<ObjectEdit>, String> {
    let (objects, changes) = split_objects_and_changes(&pairs.objects, &['='])?;
    let mut entries = Map::new();
    for change in changes {
        let (key, value) = match (change.split_once('='), change.strip_suffix('-')) {
            (Some((key, value)), _) => (key, json!(value)),
            (None, key) => (key.unwrap_or(change), Value::Null),
        };
        if !value.is_null() && !is_qualified_name(key) {
            return Err(format!("\"{key}\" is not a valid key"));
        }
        let removes = value.is_null();
        if entries.insert(key.to_owned(), value).is_some_and(|it| it.is_null() != removes) {
            return Err(format!("{key} cannot be both set and removed"));
        }
    }
    targets.edit_each(&objects, None, |_, object| {
        for (key, value) in entries.iter().filter(|(_, value)| !value.is_null()) {
            let old = &object["metadata"][field][key];
            if !pairs.overwrite && !old.is_null() && old != value {
                return Err(format!("{key} already has the value {old}; add --overwrite"));
            }
        }
        json_patch::merge(object, &json!({"metadata": {field: entries}}));
        Ok(())
    })
}

/// Adds (`KEY[=VALUE]:EFFECT`) and removes (`KEY[:EFFECT]-`) taints.
pub(super) fn taint(
    targets: &TargetResolver<'_>,
    pairs: &PairArgs,
) -> Result<Vec<ObjectEdit>, String> {
    let (objects, changes) = split_objects_and_changes(&pairs.objects, &['=', ':'])?;
    let (mut added, mut removed) = (Vec::new(), Vec::new());
    for change in changes {
        match change.strip_suffix('-') {
            Some(taint) => removed.push(parse_taint(taint, false)?),
            None => added.push(parse_taint(change, true)?),
        }
    }
    if removed
        .iter()
        .any(|pattern| added.iter().any(|taint| taints_match_key_and_effect(pattern, taint)))
    {
        return Err("a taint cannot be both added and removed".to_owned());
    }
    targets.edit_each(&objects, None, |kind, node| {
        if kind != Kind::Node {
            return Err("only nodes have taints".to_owned());
        }
        let old = array_items(&node["spec"]["taints"]);
        let exists =
            |pattern: &&Value| old.iter().any(|taint| taints_match_key_and_effect(pattern, taint));
        if let Some(taint) = added.iter().find(exists).filter(|_| !pairs.overwrite) {
            return Err(format!(
                "the node already has the taint {}; add --overwrite",
                taint["key"]
            ));
        }
        if let Some(taint) = removed.iter().find(|pattern| !exists(pattern)) {
            return Err(format!("taint {} not found", taint["key"]));
        }
        let kept = old.iter().filter(|it| {
            !added.iter().chain(&removed).any(|new| taints_match_key_and_effect(new, it))
        });
        node["spec"]["taints"] = added.iter().chain(kept).cloned().collect();
        Ok(())
    })
}

fn parse_taint(text: &str, needs_effect: bool) -> Result<Value, String> {
    let (pair, effect) = text.split_once(':').unwrap_or((text, ""));
    let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
    if (needs_effect || text.contains([':', '='])) && !TAINT_EFFECTS.contains(&effect) {
        return Err(format!(
            "the effect of taint {key} is not one of {}",
            TAINT_EFFECTS.join(", ")
        ));
    }
    Ok(json!({"key": key, "value": value, "effect": effect}))
}

/// Compares taints by key and effect. A pattern without an effect matches every effect.
fn taints_match_key_and_effect(pattern: &Value, taint: &Value) -> bool {
    pattern["key"] == taint["key"]
        && (pattern["effect"] == "" || pattern["effect"] == taint["effect"])
}

/// Splits the arguments into objects and changes. A change has a separator or ends with `-`.
fn split_objects_and_changes<'a>(
    all: &'a ObjectArgs,
    separators: &[char],
) -> Result<(ObjectArgs, &'a [String]), String> {
    let is_change = |word: &String| word.contains(separators) || word.ends_with('-');
    let first = all.words.iter().position(is_change).ok_or("at least one update is required")?;
    let (words, changes) = all.words.split_at(first);
    match changes.iter().find(|word| !is_change(word)) {
        Some(word) => Err(format!("{word} must come before the updates")),
        None => Ok((ObjectArgs { words: words.to_vec(), ..all.clone() }, changes)),
    }
}
