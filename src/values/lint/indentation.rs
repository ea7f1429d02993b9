//! Detects lines that lost their indentation, and so became siblings of their parent.

use crate::values::reader::{MapEntry, YamlData, YamlMap};
use crate::values::schema::{self, KeyType, is_read};
use crate::values::source::Span;

use super::{ConfiguredChart, Fault, TextEdit, join_path};

/// The entries after an empty key that the chart has below that key.
pub(super) struct UnderIndentedBlock<'m> {
    parent: &'m MapEntry,
    /// Each entry, with the number of levels that it has lost.
    lines: Vec<(&'m MapEntry, usize)>,
    /// Whether the last entry is also valid where it is, so that the block's end is not certain.
    ambiguous: bool,
}

impl<'m> UnderIndentedBlock<'m> {
    /// Finds the under-indented entries after `entries[0]`, in the map at `map_path`.
    pub(super) fn find_after(
        chart: &ConfiguredChart<'_>,
        map_path: &str,
        entries: &'m [MapEntry],
    ) -> Option<Self> {
        let (parent, rest) = entries.split_first().filter(|(first, _)| is_blank(chart, first))?;
        let mut open = vec![join_path(map_path, &parent.key)];
        if !matches!(schema::key_type(&open[0]), Some(KeyType::Section(_))) {
            return None;
        }
        let mut lines = Vec::new();
        for entry in rest.iter().take_while(|entry| is_on_later_line(chart, parent, entry)) {
            let has_key = |path: &String| schema::key_type(&join_path(path, &entry.key)).is_some();
            let Some(level) = open.iter().rposition(has_key) else { break };
            open.truncate(level + 1);
            lines.push((entry, level + 1));
            if is_blank(chart, entry) {
                open.push(join_path(&open[level], &entry.key));
            }
        }
        let ambiguous = is_read(&join_path(map_path, &lines.last()?.0.key));
        Some(Self { parent, lines, ambiguous })
    }

    /// Returns the number of under-indented entries.
    pub(super) fn entry_count(&self) -> usize {
        self.lines.len()
    }

    /// Replaces the message and the fix of the fault that the empty parent causes.
    pub(super) fn explain(&self, chart: &ConfiguredChart<'_>, empty_parent: Fault) -> Fault {
        let key = &self.parent.key;
        let names: Vec<String> =
            self.lines.iter().map(|(entry, _)| format!("`{}`", entry.key)).collect();
        let names = super::join_with_and(&Vec::from_iter(names.iter().map(String::as_str)));
        let (advice, edits) = match self.ambiguous {
            true => (format!("indent the lines that belong below `{key}`"), Vec::new()),
            false => {
                let lines = self.lines.iter();
                let edits = lines.flat_map(|(entry, levels)| indent_edits(chart, entry, *levels));
                (format!("indent {names} below `{key}`"), edits.collect())
            }
        };
        let message = format!("`{key}` is empty: the indentation of {names} is missing");
        Fault { message, advice, edits, ..empty_parent }
    }
}

/// Returns the advice to indent a misplaced entry, if it belongs in the block above it.
pub(super) fn indent_advice(
    chart: &ConfiguredChart<'_>,
    map_path: &str,
    entry: &MapEntry,
    map: &YamlMap,
) -> Option<String> {
    let mut earlier =
        map.entries.iter().rev().filter(|other| is_on_later_line(chart, other, entry));
    // Skip the lines above that are under-indented too.
    let mut above = earlier.find(|other| is_read(&join_path(map_path, &other.key)))?;
    let mut path = join_path(map_path, &above.key);
    // An empty key whose content is not checked, such as `resources`, accepts any line.
    let unchecked =
        matches!(schema::key_type(&path), Some(KeyType::Any | KeyType::Labels | KeyType::Object));
    let mut parent = (unchecked && is_blank(chart, above)).then(|| path.clone());
    while let Some(children) = above.value.as_map() {
        if children.get(&entry.key).is_none() && is_read(&join_path(&path, &entry.key)) {
            parent = Some(path.clone());
        }
        let Some(last) = children.entries.last() else { break };
        (above, path) = (last, join_path(&path, &last.key));
    }
    Some(format!("indent it below `{}`", parent?))
}

/// Returns the advice to indent an entry that directly follows an empty key.
pub(super) fn advice_after_blank(
    chart: &ConfiguredChart<'_>,
    entry: &MapEntry,
    map: &YamlMap,
) -> Option<String> {
    let above = map.entries.iter().rev().find(|other| is_on_later_line(chart, other, entry))?;
    is_blank(chart, above).then(|| format!("indent it below `{}`", above.key))
}

/// Returns whether nothing follows the key's colon. An explicit `null` is deliberate.
fn is_blank(chart: &ConfiguredChart<'_>, entry: &MapEntry) -> bool {
    let written = chart.values.sources[entry.span.file].slice(entry.value.span);
    entry.value.data == YamlData::Null && written.is_empty()
}

/// Returns whether both keys start a line of the same file, and `later` comes after `earlier`.
fn is_on_later_line(chart: &ConfiguredChart<'_>, earlier: &MapEntry, later: &MapEntry) -> bool {
    earlier.span.file == later.span.file
        && earlier.span.start < later.span.start
        && indentation(chart, earlier).is_some()
        && indentation(chart, later).is_some()
}

/// Returns the number of spaces before the key, or `None` if the key does not start its line.
fn indentation(chart: &ConfiguredChart<'_>, entry: &MapEntry) -> Option<usize> {
    let source = &chart.values.sources[entry.span.file];
    let before = source.text.get(..entry.span.start)?;
    let rest = before.trim_end_matches(' ');
    let is_written_here = source.slice(entry.span).trim_matches(['"', '\'']) == entry.key;
    (is_written_here && (rest.is_empty() || rest.ends_with('\n')))
        .then(|| before.len() - rest.len())
}

/// Returns the edits that indent every line of an entry by two spaces for each level.
fn indent_edits(chart: &ConfiguredChart<'_>, entry: &MapEntry, levels: usize) -> Vec<TextEdit> {
    let Some(column) = indentation(chart, entry) else { return Vec::new() };
    let mut start = entry.span.start - column;
    let text = chart.values.sources[entry.span.file].text.get(start..).unwrap_or_default();
    let mut edits = Vec::new();
    for line in text.split_inclusive('\n') {
        let content = line.trim_start_matches(' ');
        let depth = line.len() - content.len();
        // YAML allows list items at the same indentation as their key.
        let is_item = depth == column && (content.starts_with("- ") || content.trim_end() == "-");
        let is_filler = content.trim().is_empty() || content.starts_with('#') && depth <= column;
        if !is_filler {
            if !edits.is_empty() && depth <= column && !is_item {
                break;
            }
            let at = Span { start, end: start, ..entry.span };
            edits.push(TextEdit { span: at, text: "  ".repeat(levels) });
        }
        start += line.len();
    }
    edits
}
