//! Detects lines that lost their indentation, and so became siblings of their parent.

use crate::values::keys::{self, Takes, is_read};
use crate::values::reader::{Data, Entry, Map};
use crate::values::source::Span;

use super::{Chart, Edit, Fault, join};

/// The entries after an empty key that the chart has below that key.
pub(super) struct Slip<'m> {
    parent: &'m Entry,
    /// Each entry, with the number of levels that it has lost.
    lines: Vec<(&'m Entry, usize)>,
    /// Whether the last entry is also valid where it is, so that the block's end is not certain.
    ambiguous: bool,
}

impl<'m> Slip<'m> {
    /// Finds the slipped entries after `entries[0]`, in the map at `place`.
    pub(super) fn after(chart: &Chart<'_>, place: &str, entries: &'m [Entry]) -> Option<Self> {
        let (parent, rest) = entries.split_first().filter(|(first, _)| is_blank(chart, first))?;
        let mut open = vec![join(place, &parent.key)];
        if !matches!(keys::takes(&open[0]), Some(Takes::Keys(_))) {
            return None;
        }
        let mut lines = Vec::new();
        for entry in rest.iter().take_while(|entry| follows(chart, parent, entry)) {
            let has_key = |path: &String| keys::takes(&join(path, &entry.key)).is_some();
            let Some(level) = open.iter().rposition(has_key) else { break };
            open.truncate(level + 1);
            lines.push((entry, level + 1));
            if is_blank(chart, entry) {
                open.push(join(&open[level], &entry.key));
            }
        }
        let ambiguous = is_read(&join(place, &lines.last()?.0.key));
        Some(Self { parent, lines, ambiguous })
    }

    /// Returns the number of slipped entries.
    pub(super) fn entry_count(&self) -> usize {
        self.lines.len()
    }

    /// Replaces the message and the fix of the fault that the empty parent causes.
    pub(super) fn explain(&self, chart: &Chart<'_>, empty_parent: Fault) -> Fault {
        let key = &self.parent.key;
        let names: Vec<String> =
            self.lines.iter().map(|(entry, _)| format!("`{}`", entry.key)).collect();
        let names = super::join_with_and(&Vec::from_iter(names.iter().map(String::as_str)));
        let (advice, edits) = match self.ambiguous {
            true => (format!("indent the lines that belong below `{key}`"), Vec::new()),
            false => {
                let lines = self.lines.iter();
                let edits = lines.flat_map(|(entry, levels)| indent(chart, entry, *levels));
                (format!("indent {names} below `{key}`"), edits.collect())
            }
        };
        let message = format!("`{key}` is empty: the indentation of {names} is missing");
        Fault { message, advice, edits, ..empty_parent }
    }
}

/// Returns the advice to indent a misplaced entry, if it belongs into the block above it.
pub(super) fn advice(chart: &Chart<'_>, place: &str, entry: &Entry, map: &Map) -> Option<String> {
    let mut earlier = map.entries.iter().rev().filter(|other| follows(chart, other, entry));
    // Skip the lines above that have slipped too.
    let mut above = earlier.find(|other| is_read(&join(place, &other.key)))?;
    let mut path = join(place, &above.key);
    // An empty key whose content is not checked, such as `resources`, accepts any line.
    let unchecked = matches!(keys::takes(&path), Some(Takes::Any | Takes::Labels | Takes::Object));
    let mut parent = (unchecked && is_blank(chart, above)).then(|| path.clone());
    while let Some(children) = above.value.map() {
        if children.get(&entry.key).is_none() && is_read(&join(&path, &entry.key)) {
            parent = Some(path.clone());
        }
        let Some(last) = children.entries.last() else { break };
        (above, path) = (last, join(&path, &last.key));
    }
    Some(format!("indent it below `{}`", parent?))
}

/// Returns the advice to indent an entry that directly follows an empty key.
pub(super) fn advice_after_blank(chart: &Chart<'_>, entry: &Entry, map: &Map) -> Option<String> {
    let above = map.entries.iter().rev().find(|other| follows(chart, other, entry))?;
    is_blank(chart, above).then(|| format!("indent it below `{}`", above.key))
}

/// Returns whether nothing follows the key's colon. An explicit `null` is deliberate.
fn is_blank(chart: &Chart<'_>, entry: &Entry) -> bool {
    let written = chart.values.sources[entry.at.file].slice(entry.value.at);
    entry.value.data == Data::Null && written.is_empty()
}

/// Returns whether both keys start a line of the same file, and `later` comes after `earlier`.
fn follows(chart: &Chart<'_>, earlier: &Entry, later: &Entry) -> bool {
    earlier.at.file == later.at.file
        && earlier.at.start < later.at.start
        && indentation(chart, earlier).is_some()
        && indentation(chart, later).is_some()
}

/// Returns the number of spaces before the key, or `None` if the key does not start its line.
fn indentation(chart: &Chart<'_>, entry: &Entry) -> Option<usize> {
    let source = &chart.values.sources[entry.at.file];
    let before = source.text.get(..entry.at.start)?;
    let rest = before.trim_end_matches(' ');
    let is_written_here = source.slice(entry.at).trim_matches(['"', '\'']) == entry.key;
    (is_written_here && (rest.is_empty() || rest.ends_with('\n')))
        .then(|| before.len() - rest.len())
}

/// Returns the edits that indent every line of an entry by two spaces for each level.
fn indent(chart: &Chart<'_>, entry: &Entry, levels: usize) -> Vec<Edit> {
    let Some(column) = indentation(chart, entry) else { return Vec::new() };
    let mut start = entry.at.start - column;
    let text = chart.values.sources[entry.at.file].text.get(start..).unwrap_or_default();
    let mut edits = Vec::new();
    for line in text.split_inclusive('\n') {
        let content = line.trim_start_matches(' ');
        let depth = line.len() - content.len();
        // The items of a list may stand in the column of its key.
        let is_item = depth == column && (content.starts_with("- ") || content.trim_end() == "-");
        let is_filler = content.trim().is_empty() || content.starts_with('#') && depth <= column;
        if !is_filler {
            if !edits.is_empty() && depth <= column && !is_item {
                break;
            }
            let at = Span { start, end: start, ..entry.at };
            edits.push(Edit { at, text: "  ".repeat(levels) });
        }
        start += line.len();
    }
    edits
}
