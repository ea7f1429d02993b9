//! The decoded text of a values file, and locations in it.

use std::fmt;
use std::sync::OnceLock;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use crate::text::credentials::Credentials;
use crate::text::excerpt::Excerpt;

/// A byte range in the decoded text of an input file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    /// The index of the file, in Helm's merge order.
    pub file: usize,
    /// The start offset.
    pub start: usize,
    /// The end offset, exclusive.
    pub end: usize,
}

/// A values file.
#[derive(Clone, Debug)]
pub struct SourceFile {
    /// The display name: the file's path, or "standard input".
    pub name: String,
    /// The decoded text, without a byte order mark.
    pub text: String,
    /// The encoding that the file's byte order mark names. Helm reads UTF-16 only with a mark.
    bom: Option<&'static Encoding>,
    /// The byte offset at which each line starts.
    line_starts: Vec<usize>,
    credentials: OnceLock<Credentials>,
}

/// An error in reading values, which Helm would reject too.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub struct ReadError {
    /// The display name of the file.
    pub name: String,
    /// The offending line and column.
    pub place: Option<Box<Excerpt>>,
    /// A description of the problem.
    pub message: String,
    /// Advice on how to fix it.
    pub hint: Option<String>,
}

impl fmt::Display for ReadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "cannot read {}", self.name)?;
        let Some(place) = &self.place else {
            return write!(formatter, ": {}", self.message);
        };
        write!(formatter, ", line {}, column {}: {}", place.line, place.column(), self.message)?;
        place.render(120, false).iter().try_for_each(|line| write!(formatter, "\n  {line}"))
    }
}

impl SourceFile {
    /// Decodes a file's bytes.
    ///
    /// # Errors
    /// Fails if they are not valid UTF-8, or valid UTF-16 with a byte order mark.
    pub fn decode(name: &str, bytes: &[u8]) -> Result<Self, ReadError> {
        let (text, encoding, is_malformed) = UTF_8.decode(bytes);
        let bom = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
        let source = Self::new(name, text.into_owned(), bom);
        if !is_malformed {
            return Ok(source);
        }

        let offset = source.text.find(char::REPLACEMENT_CHARACTER).unwrap_or_default();
        let message = format!("this is not text in {}, and helm rejects the file", encoding.name());
        let hint = Some("save the file as UTF-8".to_owned());
        Err(ReadError { hint, ..source.error_at(offset, message) })
    }

    /// Creates a source from an in-memory string.
    pub fn from_text(name: &str, text: impl Into<String>) -> Self {
        Self::new(name, text.into(), None)
    }

    fn new(name: &str, text: String, bom: Option<&'static Encoding>) -> Self {
        let line_starts = find_line_starts(text.as_bytes());
        Self { name: name.to_owned(), text, bom, line_starts, credentials: OnceLock::new() }
    }

    /// Returns a source with the same name and encoding, but different text.
    pub(crate) fn with_text(&self, text: String) -> Self {
        Self::new(&self.name, text, self.bom)
    }

    /// Encodes the text in the file's original encoding.
    pub fn encode(&self) -> Vec<u8> {
        let marked = std::iter::once(0xfeff).chain(self.text.encode_utf16());
        match self.bom {
            None => self.text.as_bytes().to_vec(),
            Some(bom) if bom == UTF_16LE => marked.flat_map(u16::to_le_bytes).collect(),
            Some(bom) if bom == UTF_16BE => marked.flat_map(u16::to_be_bytes).collect(),
            Some(_) => format!("\u{feff}{}", self.text).into_bytes(),
        }
    }

    /// Returns the line in which a range starts, with the range highlighted.
    pub fn excerpt(&self, start: usize, end: usize) -> Excerpt {
        let line = self.line_starts.partition_point(|begin| *begin <= start).max(1);
        let begin = self.line_starts[line - 1];
        let rest = self.text.get(begin..).unwrap_or_default();
        let text = rest.split(['\n', '\r']).next().unwrap_or_default();
        let within = |offset: usize| offset.saturating_sub(begin).min(text.len());
        let credentials = self.credentials.get_or_init(|| Credentials::in_file(&self.text));
        Excerpt {
            line,
            text: text.to_owned(),
            marked: within(start)..within(end),
            credentials: credentials.within(begin..begin + text.len()),
        }
    }

    /// Returns the line with this 0-based index, without its credentials.
    pub(crate) fn masked_line(&self, index: usize) -> String {
        let start = self.line_starts.get(index).copied().unwrap_or(self.text.len());
        self.excerpt(start, start).masked()
    }

    /// Returns the source text of a span.
    pub fn slice(&self, span: Span) -> &str {
        self.text.get(span.start..span.end).unwrap_or_default()
    }

    /// Builds an error at a byte offset.
    pub(crate) fn error_at(&self, offset: usize, message: impl Into<String>) -> ReadError {
        ReadError {
            name: self.name.clone(),
            place: Some(Box::new(self.excerpt(offset, offset))),
            message: message.into(),
            hint: None,
        }
    }
}

/// Returns the byte offset at which each line starts.
fn find_line_starts(bytes: &[u8]) -> Vec<usize> {
    let after_breaks = bytes.iter().enumerate().filter_map(|(index, byte)| match byte {
        b'\n' => Some(index + 1),
        // A lone carriage return also ends a line (YAML 1.2, 5.4).
        b'\r' if bytes.get(index + 1) != Some(&b'\n') => Some(index + 1),
        _ => None,
    });
    std::iter::once(0).chain(after_breaks).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_supported_encoding_round_trips() {
        let text = "a: ä\r\nb: 1\r\n";
        for bytes in [
            text.as_bytes().to_vec(),
            [b"\xef\xbb\xbf", text.as_bytes()].concat(),
            std::iter::once(0xfeff).chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect(),
            std::iter::once(0xfeff).chain(text.encode_utf16()).flat_map(u16::to_be_bytes).collect(),
        ] {
            let source = SourceFile::decode("a.yaml", &bytes).unwrap();
            assert_eq!(source.text, text);
            assert_eq!(source.encode(), bytes);
        }
    }

    #[test]
    fn invalid_bytes_are_reported_with_their_location() {
        let error = SourceFile::decode("a.yaml", b"a: 1\nb: gr\xfcn\n").unwrap_err();
        assert!(
            error
                .to_string()
                .starts_with("cannot read a.yaml, line 2, column 6: this is not text in UTF-8"),
            "{error}"
        );
        let error = SourceFile::decode("a.yaml", b"\xff\xfea\0:").unwrap_err();
        assert!(error.to_string().contains("column 2: this is not text in UTF-16"), "{error}");
    }

    #[test]
    fn columns_count_characters() {
        let source = SourceFile::from_text("a", "x: 1\r\nää: 2\rz: 3\n");
        let place = |offset| {
            let excerpt = source.excerpt(offset, offset + 1);
            (excerpt.line, excerpt.column(), excerpt.text)
        };
        assert_eq!(place(0), (1, 1, "x: 1".to_owned()));
        assert_eq!(place(10), (2, 3, "ää: 2".to_owned()));
        assert_eq!(place(14), (3, 1, "z: 3".to_owned()));
    }
}
