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
pub(super) fn parse_embedded(
    source: &SourceFile,
    entry: &MapEntry,
    text: &str,
) -> Result<(Documents, Option<Span>), ReadError> {
    let lines = LineMap::for_entry(source, entry, text);
    let inner = SourceFile::from_text(&source.name, text);
    let to_file_span = |span: Span| lines.file_span(span);
    let documents = parse_documents(&inner, entry.span.file)
        .map_err(|error| lines.relocate_error(source, error))?;
    let uneditable = lines.starts.is_empty().then_some(lines.whole);
    let documents = Documents {
        roots: documents
            .roots
            .into_iter()
            .map(|root: YamlNode| root.map_spans(&to_file_span))
            .collect(),
        unread: documents.unread.map(|(key, at)| (key, to_file_span(at))),
        anchors: documents.anchors.into_iter().map(to_file_span).collect(),
        later_error: documents.later_error.map(|error| lines.relocate_error(source, error)),
    };
    Ok((documents, uneditable))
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
        let (start, in_file) = self.starts.get(line)?;
        Some(in_file + within - start)
    }

    /// Maps an error's location in the string to the file.
    fn relocate_error(&self, source: &SourceFile, error: ReadError) -> ReadError {
        let Some(place) = &error.place else { return error };
        let offset = self
            .starts
            .get(place.line - 1)
            .map_or(self.whole.start, |(_, in_file)| in_file + place.marked.start);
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
    let mut in_file = entry.span.end + source.text.get(entry.span.end..)?.find('\n')? + 1;
    let mut in_string = 0;
    let mut starts = Vec::new();
    for line in text.split_inclusive('\n') {
        let written = source.text.get(in_file..)?.split('\n').next()?;
        let content = line.trim_end_matches('\n');
        let indentation = written.trim_end_matches('\r').strip_suffix(content)?;
        if !indentation.trim().is_empty() {
            return None;
        }
        starts.push((in_string, in_file + indentation.len()));
        in_string += line.len();
        in_file += written.len() + 1;
    }
    (text.contains('\n')).then_some(starts)
}
