//! Removes the values of a Helm command from messages, because they may be passwords.

use std::cmp::Reverse;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

use crate::simulation::apply::edit::array_items;
use crate::text::credentials::{self, HIDDEN};
use crate::text::quoted::quote;

/// Length from which a value is replaced even without quotes. A shorter one, such as `3`, would
/// match all over a message.
const MIN_UNQUOTED: usize = 4;

/// Length from which a lowercase word is replaced even inside another word.
const MIN_EMBEDDED: usize = 8;

/// Returns the strings and numbers in a tree of values.
pub(super) fn leaves(values: &Value) -> Vec<String> {
    let (mut found, mut pending) = (Vec::new(), vec![values]);
    while let Some(value) = pending.pop() {
        match value {
            Value::String(text) => found.push(text.clone()),
            Value::Number(number) => found.push(number.to_string()),
            Value::Object(fields) => pending.extend(fields.values()),
            other => pending.extend(array_items(other)),
        }
    }
    found
}

/// Returns the values in the argument of `--set` (`pkg/strvals/parser.go`).
pub(super) fn assigned_values(argument: &str) -> Vec<String> {
    let (mut parts, mut part, mut characters) = (Vec::new(), String::new(), argument.chars());
    while let Some(character) = characters.next() {
        match character {
            '\\' => part.extend(characters.next()),
            ',' => parts.push(std::mem::take(&mut part)),
            other => part.push(other),
        }
    }
    parts.push(part);
    let values = parts.iter().map(|it| it.split_once('=').map_or(it.as_str(), |(_, it)| it));
    values.map(|it| it.trim_matches(['{', '}']).to_owned()).collect()
}

/// Returns the values in the argument of `--set-json`, or its parts if it is malformed.
pub(super) fn json_values(argument: &str) -> Vec<String> {
    let starts = argument.match_indices('=').map(|(at, _)| at + 1).chain([0]);
    let parsed = starts.filter_map(|at| {
        serde_json::Deserializer::from_str(&argument[at..]).into_iter::<Value>().next()?.ok()
    });
    parsed.flat_map(|it| leaves(&it)).chain(assigned_values(argument)).collect()
}

/// Returns the values in a YAML file. A malformed one is read line by line.
pub(super) fn yaml_values(text: &str) -> Vec<String> {
    match serde_saphyr::from_multiple::<Value>(text) {
        Ok(documents) => documents.iter().flat_map(leaves).collect(),
        Err(_) => {
            let values = text.lines().filter_map(|it| it.split_once(": ").or(it.split_once("- ")));
            values.map(|(_, it)| it.trim().trim_matches(['"', '\'']).to_owned()).collect()
        }
    }
}

/// Returns the forms in which a message may quote a value.
fn spellings(value: &str) -> Vec<String> {
    let escaped = Value::from(value).to_string();
    let escaped = escaped.get(1..escaped.len() - 1).unwrap_or_default();
    let whole = [
        value.to_owned(),
        escaped.to_owned(),
        escaped.replace("\\\"", "\"").replace('\'', "\\'"),
        // YAML takes such a value for an alias, an anchor or a tag.
        value.trim_start_matches(['*', '&', '!']).to_owned(),
        BASE64_STANDARD.encode(value),
    ];
    let lines = value.lines().map(|it| it.trim().to_owned());
    whole.into_iter().chain(lines).flat_map(|it| [quote(&it), it]).collect()
}

/// Replaces the values, and the credentials in URLs.
pub(in crate::what_if) fn mask(message: &str, values: &[String]) -> String {
    let mut secrets = Vec::from_iter(values.iter().flat_map(|it| spellings(it)));
    secrets.retain(|it| !it.is_empty());
    secrets.sort_by_key(|it| Reverse(it.len()));
    let mut message = mask_urls(message);
    // A message that was shortened may end with the start of a value.
    if let Some(cut) = message.strip_suffix(HIDDEN) {
        let mut starts = cut.char_indices().map(|(at, _)| at);
        let is_start = |at: &usize| secrets.iter().any(|it| it.starts_with(&cut[*at..]));
        message = format!("{}{HIDDEN}", &cut[..starts.find(is_start).unwrap_or(cut.len())]);
    }
    credentials::mask(&secrets.iter().fold(message, |message, secret| replace(&message, secret)))
}

fn replace(message: &str, secret: &str) -> String {
    let is_word = secret.len() < MIN_EMBEDDED && secret.bytes().all(|it| it.is_ascii_lowercase());
    let (mut masked, mut end) = (String::new(), 0);
    for (at, _) in message.match_indices(secret) {
        let around =
            [message[..at].chars().next_back(), message[at + secret.len()..].chars().next()];
        let is_value = match secret.len() < MIN_UNQUOTED {
            true => around.iter().all(|it| matches!(it, Some('"' | '\''))),
            false => !is_word || !around.iter().flatten().any(char::is_ascii_alphabetic),
        };
        if is_value {
            masked.extend([&message[end..at], HIDDEN]);
            end = at + secret.len();
        }
    }
    masked + &message[end..]
}

/// Replaces the user, the password and the query of each URL.
fn mask_urls(message: &str) -> String {
    let words = message.split_inclusive(|it: char| it.is_whitespace() || it == '"');
    words.map(mask_url).collect()
}

fn mask_url(word: &str) -> String {
    let Some((scheme, rest)) = word.split_once("://") else { return word.to_owned() };
    let url = rest.trim_end_matches(|it: char| it.is_whitespace() || it == '"');
    let (place, query) = url.split_once('?').map_or((url, ""), |(it, _)| (it, "?…"));
    let (user, place) = place.rsplit_once('@').map_or(("", place), |(_, it)| ("…@", it));
    format!("{scheme}://{user}{place}{query}{}", &rest[url.len()..])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn masked(message: &str, value: &str) -> String {
        mask(message, &[value.to_owned()])
    }

    #[test]
    fn a_value_is_masked_however_it_is_quoted() {
        for (message, value, expected) in [
            ("got hunter2.", "hunter2", "got …."),
            (r"'it\'s mine' is short", "it's mine", "'…' is short"),
            (r#"got "a\"b\\c""#, r#"a"b\c"#, "got \"…\""),
            ("unknown anchor 'Passw0rd'", "*Passw0rd", "unknown anchor '…'"),
            ("data aHVudGVyMg==", "hunter2", "data …"),
            ("line KEY-2 is wrong", "KEY-1\n  KEY-2\n", "line … is wrong"),
            ("denied: hunt…", "hunter2", "denied: …"),
            ("3 errors in '3'", "3", "3 errors in '…'"),
            ("table is immutable", "table", "… is immutable"),
        ] {
            assert_eq!(masked(message, value), expected);
        }
    }

    #[test]
    fn credentials_in_urls_are_masked() {
        assert_eq!(
            masked("Get \"http://me:p@ss@charts.example/a?token=x\": from oci://example/b", ""),
            "Get \"http://…@charts.example/a?…\": from oci://example/b"
        );
    }

    #[test]
    fn values_are_found_in_each_syntax() {
        assert_eq!(assigned_values(r"a=x\,y,b={p,q},c=k=v"), ["x,y", "p", "q", "k=v"]);
        assert!(json_values(r#"a={"b":["x,y"]},c=1"#).contains(&"x,y".to_owned()));
        assert_eq!(yaml_values("a: {b: secret}"), ["secret"]);
        assert_eq!(yaml_values("a: *secret\n"), ["*secret"]);
    }
}
