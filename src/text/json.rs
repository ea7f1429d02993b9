//! JSON output for `-o json`, escaped so that it is safe to print.

use std::borrow::Cow;
use std::io::{self, Write};

use serde::Serialize;

use super::{is_harmless_ascii, is_printable_at};

/// Writes the document as JSON with two-space indentation and a trailing newline, escaped by
/// [`escape_json`].
///
/// # Errors
/// Fails if serializing or writing fails.
pub fn write_pretty_document(document: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    serde_json::to_writer_pretty(EscapingWriter(out), document)?;
    out.write_all(b"\n")
}

/// A writer that applies [`escape_json`]. It relies on `serde_json` never splitting a character
/// across writes.
struct EscapingWriter<'a>(&'a mut dyn Write);

impl Write for EscapingWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if is_harmless_ascii(bytes) {
            self.0.write_all(bytes)?;
        } else {
            let json = str::from_utf8(bytes).map_err(io::Error::other)?;
            self.0.write_all(escape_json(json).as_bytes())?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Escapes the characters in JSON text that could act on a terminal or a CI log. The parsed value
/// stays the same.
pub(crate) fn escape_json(json: &str) -> Cow<'_, str> {
    let plain =
        |(index, character)| character == '\n' || is_printable_at(json, index, character, false);
    if json.char_indices().all(plain) {
        return json.into();
    }
    let mut escaped = String::with_capacity(json.len());
    for (index, character) in json.char_indices() {
        if plain((index, character)) {
            escaped.push(character);
        } else {
            for unit in character.encode_utf16(&mut [0; 2]) {
                escaped.push_str(&format!("\\u{unit:04x}"));
            }
        }
    }
    escaped.into()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    #[test]
    fn escaping_preserves_the_json_value() {
        let document =
            json!({"name": "a\u{1b}[2J\u{9b}\u{202e}\u{e0041}\nb##[x]", "list": [1, null]});
        let mut out = Vec::new();
        super::write_pretty_document(&document, &mut out).unwrap();
        let text = String::from_utf8(out).unwrap();
        assert_eq!(
            text,
            "{\n  \"list\": [\n    1,\n    null\n  ],\n  \"name\": \
                \"a\\u001b[2J\\u009b\\u202e\\udb40\\udc41\\nb\\u0023#[x]\"\n}\n"
        );
        assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), document);
    }
}
