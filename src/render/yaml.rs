//! Renders `-o yaml`.

use std::io::{self, Write};

use serde::Serialize;
use serde_json::ser::{CharEscape, Formatter, Serializer};

use crate::text::is_printable_at;

/// Writes the document as YAML, with the same content as `-o json` and kubectl's layout.
///
/// Quotes strings that a YAML 1.1 parser would read as another type, such as `no`. Escapes
/// characters that could control a terminal or forge log output.
///
/// # Errors
/// Fails if serializing the document or writing to `out` fails.
pub fn write(document: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    let mut text = Vec::new();
    document.serialize(&mut Serializer::with_formatter(&mut text, YamlFormatter::default()))?;
    // A value that starts on the next line leaves a trailing space after its key's colon.
    let text = String::from_utf8(text).map_err(io::Error::other)?.replace(" \n", "\n");
    writeln!(out, "{text}")
}

/// A `serde_json` formatter that emits YAML.
#[derive(Default)]
struct YamlFormatter {
    open: Vec<Collection>,
    string: String,
}

/// A mapping or sequence that is being written.
struct Collection {
    is_list: bool,
    indent: usize,
    /// Whether the first entry goes on the current line: at the start of the document, or after a
    /// list item's dash.
    inline: bool,
    empty: bool,
}

impl YamlFormatter {
    fn begin_collection(&mut self, list: bool) {
        let (indent, inline) = match self.open.last() {
            None => (0, true),
            Some(parent) if parent.is_list => (parent.indent + 2, true),
            Some(parent) if list => (parent.indent, false),
            Some(parent) => (parent.indent + 2, false),
        };
        let empty = true;
        self.open.push(Collection { is_list: list, indent, inline, empty });
    }

    fn end_collection<W: ?Sized + Write>(
        &mut self,
        out: &mut W,
        empty_form: &str,
    ) -> io::Result<()> {
        match self.open.pop() {
            Some(collection) if collection.empty => write!(out, "{empty_form}"),
            _ => Ok(()),
        }
    }

    fn begin_entry<W: ?Sized + Write>(&mut self, out: &mut W) -> io::Result<()> {
        let Some(collection) = self.open.last_mut() else { return Ok(()) };
        if !(std::mem::take(&mut collection.empty) && collection.inline) {
            write!(out, "\n{:1$}", "", collection.indent)?;
        }
        Ok(())
    }
}

impl Formatter for YamlFormatter {
    fn begin_object<W: ?Sized + Write>(&mut self, _: &mut W) -> io::Result<()> {
        self.begin_collection(false);
        Ok(())
    }

    fn begin_object_key<W: ?Sized + Write>(&mut self, out: &mut W, _: bool) -> io::Result<()> {
        self.begin_entry(out)
    }

    fn begin_object_value<W: ?Sized + Write>(&mut self, out: &mut W) -> io::Result<()> {
        out.write_all(b": ")
    }

    fn end_object<W: ?Sized + Write>(&mut self, out: &mut W) -> io::Result<()> {
        self.end_collection(out, "{}")
    }

    fn begin_array<W: ?Sized + Write>(&mut self, _: &mut W) -> io::Result<()> {
        self.begin_collection(true);
        Ok(())
    }

    fn begin_array_value<W: ?Sized + Write>(&mut self, out: &mut W, _: bool) -> io::Result<()> {
        self.begin_entry(out)?;
        out.write_all(b"- ")
    }

    fn end_array<W: ?Sized + Write>(&mut self, out: &mut W) -> io::Result<()> {
        self.end_collection(out, "[]")
    }

    fn begin_string<W: ?Sized + Write>(&mut self, _: &mut W) -> io::Result<()> {
        self.string.clear();
        Ok(())
    }

    fn write_string_fragment<W: ?Sized + Write>(
        &mut self,
        _: &mut W,
        fragment: &str,
    ) -> io::Result<()> {
        self.string.push_str(fragment);
        Ok(())
    }

    fn write_char_escape<W: ?Sized + Write>(
        &mut self,
        _: &mut W,
        escape: CharEscape,
    ) -> io::Result<()> {
        self.string.push(match escape {
            CharEscape::Quote => '"',
            CharEscape::ReverseSolidus => '\\',
            CharEscape::Solidus => '/',
            CharEscape::Backspace => '\u{8}',
            CharEscape::FormFeed => '\u{c}',
            CharEscape::LineFeed => '\n',
            CharEscape::CarriageReturn => '\r',
            CharEscape::Tab => '\t',
            CharEscape::AsciiControl(byte) => byte.into(),
        });
        Ok(())
    }

    fn end_string<W: ?Sized + Write>(&mut self, out: &mut W) -> io::Result<()> {
        out.write_all(format_scalar(&self.string)?.as_bytes())
    }
}

/// Formats a string as a YAML scalar, quoting it if necessary.
fn format_scalar(text: &str) -> io::Result<String> {
    if text.char_indices().all(|(index, character)| is_printable_at(text, index, character, false))
    {
        let options = serde_saphyr::ser_options! { prefer_block_scalars: false };
        let scalar =
            serde_saphyr::to_string_with_options(&text, options).map_err(io::Error::other)?;
        return Ok(scalar.trim_end().to_owned());
    }
    let mut quoted = "\"".to_owned();
    for (index, character) in text.char_indices() {
        if matches!(character, '"' | '\\') {
            quoted.extend(['\\', character]);
        } else if is_printable_at(text, index, character, false) {
            quoted.push(character);
        } else if let Ok(code) = u16::try_from(u32::from(character)) {
            quoted.push_str(&format!("\\u{code:04x}"));
        } else {
            quoted.push_str(&format!("\\U{:08x}", u32::from(character)));
        }
    }
    quoted.push('"');
    Ok(quoted)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    fn to_yaml(document: &Value) -> String {
        let mut out = Vec::new();
        super::write(document, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn is_laid_out_as_kubectl_does() {
        let document =
            json!({"a": [{"b": 1, "c": []}, [true, null], "x"], "d": {}, "e": {"f": {"g": -1.5}}});
        let text = "a:\n- b: 1\n  c: []\n- - true\n  - null\n- x\nd: {}\ne:\n  f:\n    g: -1.5\n";
        assert_eq!(to_yaml(&document), text);
        assert_eq!(
            (to_yaml(&json!([])), to_yaml(&json!("a"))),
            ("[]\n".to_owned(), "a\n".to_owned())
        );
    }

    #[test]
    fn strings_round_trip_through_every_parser() {
        for text in [
            "no",
            "on",
            "y",
            "true",
            "null",
            "~",
            "",
            "1",
            "1_000",
            "0x1f",
            "0o17",
            "017",
            "1e3",
            "12:30:45",
            "2026-01-02",
            ".inf",
            "- a",
            "a: b",
            "a #b",
            "*a",
            " a ",
            "a \\ \"b\"",
        ] {
            let yaml = to_yaml(&json!({"name": text}));
            assert!(yaml.contains(['"', '\'']), "{yaml}");
            assert_eq!(serde_yaml::from_str::<Value>(&yaml).unwrap()["name"], text, "{yaml}");
        }
        for plain in ["cp-1", "--force", "app/web", "größer"] {
            assert_eq!(to_yaml(&json!({"name": plain})), format!("name: {plain}\n"));
        }
    }

    #[test]
    fn escaping_preserves_the_value() {
        let document = json!({"name": "a\u{1b}[2J\n\"\\\u{202e}\u{200b}\u{e0041} ##[x]"});
        let text = to_yaml(&document);
        assert_eq!(
            text,
            "name: \"a\\u001b[2J\\u000a\\\"\\\\\\u202e\\u200b\\U000e0041 \\u0023#[x]\"\n"
        );
        assert_eq!(serde_yaml::from_str::<Value>(&text).unwrap(), document);
    }
}
