//! Parses YAML that is embedded as a string in another file, and maps its locations to that file.

use super::reader::{Documents, MapEntry, YamlNode, parse_documents};
use super::source::{ReadError, SourceFile, Span};

/// A mapping from the lines of an embedded string to their offsets in the file.
struct LineMap {
    /// The start offset of each line, in the string and in the file.
    starts: Vec<(usize, usize)>,
    /// The span of the whole string in the file.
    whole: Span,
}

/// Parses an entry's string value as YAML.
///
/// Only a literal block scalar (`|`) or a single-line string appears in the file verbatim. For any
/// other style, every value gets the span of the whole string. That span is then returned as well,
/// to mark the contents as not editable.
///
/// # Errors
/// Fails if the string is not valid YAML.
pub fn parse_embedded(
    source: &SourceFile,
    entry: &MapEntry,
    text: &str,
) -> Result<(Documents, Option<Span>), ReadError> {
    let lines = LineMap::for_entry(source, entry, text);
    let inner = SourceFile::from_text(&source.name, text);
    let place = |spot: Span| lines.file_span(spot);
    let read = parse_documents(&inner, entry.span.file)
        .map_err(|error| lines.relocate_error(source, error))?;
    let solid = lines.starts.is_empty().then_some(lines.whole);
    let read = Documents {
        roots: read.roots.into_iter().map(|root: YamlNode| root.map_spans(&place)).collect(),
        unread: read.unread.map(|(key, at)| (key, place(at))),
        anchors: read.anchors.into_iter().map(place).collect(),
        later_error: read.later_error.map(|error| lines.relocate_error(source, error)),
    };
    Ok((read, solid))
}

impl LineMap {
    fn for_entry(source: &SourceFile, entry: &MapEntry, text: &str) -> Self {
        let whole = entry.value.span;
        let starts = block_scalar_lines(source, entry, text)
            .or_else(|| {
                let offset = source.slice(whole).find(text).filter(|_| !text.contains('\n'))?;
                Some(vec![(0, whole.start + offset)])
            })
            .unwrap_or_default();
        Self { starts, whole }
    }

    /// Maps a span in the string to the file.
    fn file_span(&self, at: Span) -> Span {
        match (self.file_offset(at.start), self.file_offset(at.end)) {
            (Some(start), Some(end)) => Span { start, end, ..self.whole },
            _ => self.whole,
        }
    }

    fn file_offset(&self, within: usize) -> Option<usize> {
        let line = self.starts.partition_point(|(start, _)| *start <= within).checked_sub(1)?;
        let (start, there) = self.starts.get(line)?;
        Some(there + within - start)
    }

    /// Maps an error's location in the string to the file.
    fn relocate_error(&self, source: &SourceFile, error: ReadError) -> ReadError {
        let Some(place) = &error.place else { return error };
        let offset = self
            .starts
            .get(place.line - 1)
            .map_or(self.whole.start, |(_, there)| there + place.marked.start);
        ReadError { hint: error.hint, ..source.error_at(offset, error.message) }
    }
}

/// Returns the line offsets of a literal block scalar, whose lines follow its key unchanged except
/// for indentation. Returns `None` for other styles.
fn block_scalar_lines(
    source: &SourceFile,
    entry: &MapEntry,
    text: &str,
) -> Option<Vec<(usize, usize)>> {
    let mut there = entry.span.end + source.text.get(entry.span.end..)?.find('\n')? + 1;
    let mut here = 0;
    let mut starts = Vec::new();
    for line in text.split_inclusive('\n') {
        let written = source.text.get(there..)?.split('\n').next()?;
        let said = line.trim_end_matches('\n');
        let indentation = written.trim_end_matches('\r').strip_suffix(said)?;
        if !indentation.trim().is_empty() {
            return None;
        }
        starts.push((here, there + indentation.len()));
        here += line.len();
        there += written.len() + 1;
    }
    (text.contains('\n')).then_some(starts)
}
