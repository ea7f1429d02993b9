//! Lints keys such as `worker.replicas`. Helm reads the dots as a path only after `--set`.
//!
//! The fix nests the first part of the key, and further passes nest the rest. It works on the text,
//! because the parsed maps are merged from several files.

use std::ops::Range;

use crate::document::codes::Code;
use crate::values::chart::{GPUSTACK_ONLY_KEYS, SUBCHART_KEY};
use crate::values::reader::{MapEntry, YamlMap};
use crate::values::schema;
use crate::values::source::Span;

use super::{ConfiguredChart, Fault, TextEdit, join_path};

/// The indentation of a new map's entries.
const INDENT_STEP: usize = 2;

/// Returns whether a key in the map at `map_path` is a path that starts with a key of the charts.
pub(super) fn is_path(map_path: &str, key: &str) -> bool {
    let Some((first, _)) = key.split_once('.') else { return false };
    let is_parent_key = first == SUBCHART_KEY || GPUSTACK_ONLY_KEYS.contains(&first);
    schema::is_read(&join_path(map_path, first)) || map_path.is_empty() && is_parent_key
}

/// Reports the dotted keys of GPUStack's own chart, at the top level and below Higress's keys.
pub(super) fn in_parent_chart(chart: &ConfiguredChart<'_>) -> Vec<Fault> {
    let root = &chart.values.release.parent_values;
    let top = root.entries.iter().filter(|entry| is_path("", &entry.key));
    let mut faults: Vec<_> = top.map(|entry| fault(chart, &entry.key, entry)).collect();
    for parent in GPUSTACK_ONLY_KEYS {
        let map: Option<&YamlMap> = root.get(parent).and_then(|entry| entry.value.as_map());
        for entry in map.into_iter().flat_map(|map| &map.entries) {
            if entry.key.contains('.') {
                faults.push(fault(chart, &join_path(parent, &entry.key), entry));
            }
        }
    }
    faults
}

pub(super) fn fault(chart: &ConfiguredChart<'_>, path: &str, entry: &MapEntry) -> Fault {
    let key = &entry.key;
    let source = &chart.values.sources[entry.span.file];
    let nested = key.replace('.', ": {");
    let braces = "}".repeat(key.matches('.').count());
    let value = source.slice(entry.value.span);
    let value = if value.contains('\n') { "…" } else { value };

    let message = format!("`{key}` is one key with dots in it, which nothing reads");
    let mut fault = Fault::at(Code::ValuesUnknownKey, entry.span, path, message)
        .with_rendered("nothing")
        .with_consequence("it has no effect")
        .with_advice(format!("write `{nested}: {value}{braces}`; the dots are for helm's --set"));
    for (range, text) in nest_first_part(&source.text, entry.span.start, key).unwrap_or_default() {
        let span = Span { start: range.start, end: range.end, ..entry.span };
        fault.edits.push(TextEdit { span, text });
    }
    fault
}

/// A line that is neither blank nor a comment.
#[derive(Clone, Copy)]
struct Line<'t> {
    start: usize,
    /// The offset after the line break.
    end: usize,
    indent: usize,
    content: &'t str,
}

impl<'t> Line<'t> {
    /// Returns the key that the line starts with, and the text after its colon.
    fn entry(&self) -> Option<(&'t str, &'t str)> {
        let (key, value) = self.content.split_once(':')?;
        Some((key.trim_matches(['"', '\'', ' ']), value.trim()))
    }

    /// Returns whether the line is part of the value of a key that is indented by `indent`.
    fn is_below(&self, indent: usize) -> bool {
        self.indent > indent || self.indent == indent && self.content.starts_with("- ")
    }
}

fn content_lines(text: &str) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let content = line.trim();
        if !content.is_empty() && !content.starts_with('#') {
            let indent = line.len() - line.trim_start_matches(' ').len();
            lines.push(Line { start, end: start + line.len(), indent, content });
        }
        start += line.len();
    }
    lines
}

/// Returns the edits that move the entry at offset `at` below the first part of its key. Returns
/// `None` for flow maps, and if the nested key is set already.
fn nest_first_part(text: &str, at: usize, key: &str) -> Option<Vec<(Range<usize>, String)>> {
    let (first, rest) = key.split_once('.')?;
    let lines = content_lines(text);
    let index = lines.iter().position(|line| line.start + line.indent == at)?;
    let own = lines[index];
    let after_key = own.content.strip_prefix(key).filter(|after| after.starts_with(':'))?;
    let value_of =
        |index: usize| lines[index + 1..].iter().take_while(move |line| line.is_below(own.indent));
    let end_of = |index: usize| value_of(index).last().unwrap_or(&lines[index]).end;

    let is_in_map = |other: &usize| {
        lines[*other].indent >= own.indent && !lines[*other].content.starts_with("---")
    };
    let first_line = (0..=index).rev().take_while(is_in_map).last()?;
    let siblings = (first_line..lines.len()).take_while(is_in_map);
    let siblings: Vec<_> = siblings
        .filter(|other| lines[*other].indent == own.indent)
        .filter_map(|other| Some((other, lines[other].entry()?)))
        .collect();

    let newline = if text[own.start..own.end].ends_with("\r\n") { "\r\n" } else { "\n" };
    let own_range = own.start..end_of(index);
    let nested = |step: usize| {
        let mut moved = format!("{:1$}{rest}{after_key}{newline}", "", own.indent + step);
        for line in text[own.end..own_range.end].lines() {
            let step = if line.is_empty() { 0 } else { step };
            moved.push_str(&format!("{:step$}{line}{newline}", ""));
        }
        moved
    };

    let (target, step) = match siblings.iter().find(|(_, (name, _))| *name == first) {
        Some(&(parent, (_, value))) => {
            let child = value_of(parent).next().filter(|child| child.indent > own.indent)?;
            let mut children = value_of(parent).filter(|line| line.indent == child.indent);
            let is_set = children.any(|line| line.entry().is_some_and(|(name, _)| name == rest));
            if is_set || !(value.is_empty() || value.starts_with('#')) {
                return None;
            }
            (end_of(parent), child.indent - own.indent)
        }
        None => {
            // The first dotted key with this part starts the map, and the others join it.
            let prefix = format!("{first}.");
            let &(leader, _) = siblings.iter().find(|(_, (name, _))| name.starts_with(&prefix))?;
            if leader == index {
                let parent = format!("{:1$}{first}:{newline}", "", own.indent);
                return Some(vec![(own_range.clone(), parent + &nested(INDENT_STEP))]);
            }
            (end_of(leader), INDENT_STEP)
        }
    };
    let gap = if text[..target].ends_with('\n') { "" } else { newline };
    Some(vec![(target..target, format!("{gap}{}", nested(step))), (own_range, String::new())])
}

#[cfg(test)]
mod tests {
    use crate::values::chart::ReleaseInfo;
    use crate::values::fix::fix_all;
    use crate::values::lint::NodeInfo;
    use crate::values::source::SourceFile;

    fn fixed(text: &str) -> String {
        let sources = vec![SourceFile::from_text("values.yaml", text)];
        let result = fix_all(sources, &ReleaseInfo::default(), NodeInfo::Unknown).unwrap();
        result.sources[0].text.clone()
    }

    #[test]
    fn keys_with_a_common_part_share_a_map() {
        let dotted = "kueue.controllerManager.replicas: 3 # three\nworker.replicas: 2\n\
            kueue.controllerManager.podDisruptionBudget:\n  enabled: true\n\
            kueue.controllerManager.tolerations:\n- key: a";
        let nested = "kueue:\n  controllerManager:\n    replicas: 3 # three\n    \
            podDisruptionBudget:\n      enabled: true\n    tolerations:\n    - key: a\n\
            worker:\n  replicas: 2\n";
        assert_eq!(fixed(dotted), nested);
    }

    #[test]
    fn a_key_joins_an_existing_map() {
        assert_eq!(
            fixed("worker.replicas: 2\r\nworker:\r\n    dataDir: /d"),
            "worker:\r\n    dataDir: /d\r\n    replicas: 2\r\n"
        );
    }

    #[test]
    fn keys_of_the_parent_chart_are_nested() {
        assert_eq!(
            fixed("gpustack-operator.worker.replicas: 2\nhigress-core.controller.replicas: 2\n"),
            "gpustack-operator:\n  worker:\n    replicas: 2\nhigress-core:\n  controller:\n    replicas: 2\n"
        );
    }

    #[test]
    fn conflicts_and_flow_maps_are_left_alone() {
        for text in [
            "worker.replicas: 2\nworker:\n  replicas: 3\n",
            "worker.replicas: 2\nworker: {dataDir: /d}\n",
            "{worker.replicas: 2}",
        ] {
            assert_eq!(fixed(text), text);
        }
    }
}
