//! Parses YAML as Helm does, and keeps the source location of every value.
//!
//! If a key is repeated, its last value replaces the earlier ones entirely. Values that come from
//! an alias or a merge key are located where the alias is written.

use std::collections::HashMap;
use std::sync::Arc;

use granit_parser::{Event, Options, Parser, ScalarStyle, Tag};
use serde_json::Value;

use crate::text::scalar::{self, Scalar};

use super::chart::ReleaseInfo;
use super::releases::read_releases;
use super::source::{ReadError, SourceFile, Span};

/// Maximum nesting depth, after aliases are expanded.
const MAX_DEPTH: usize = 100;

/// Maximum number of values that aliases may expand to.
const MAX_EXPANDED_VALUES: usize = 2_000_000;

/// A YAML value with its source location.
#[derive(Clone, Debug, PartialEq)]
pub struct YamlNode {
    /// The location of the value.
    pub span: Span,
    pub data: YamlData,
}

/// The content of a YAML value.
#[derive(Clone, Debug, PartialEq)]
pub enum YamlData {
    /// Null, which removes the chart's default.
    Null,
    /// A boolean.
    Bool(bool),
    Number(f64),
    /// A string.
    Text(String),
    List(Vec<YamlNode>),
    Map(YamlMap),
}

/// A YAML map, including its overridden duplicate keys.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct YamlMap {
    /// The effective entries.
    pub entries: Vec<MapEntry>,
    /// Entries that a later duplicate overrides, each with the location of that duplicate.
    pub overridden: Vec<(MapEntry, Span)>,
}

/// A key-value pair in a map.
#[derive(Clone, Debug, PartialEq)]
pub struct MapEntry {
    pub key: String,
    /// The location of the key.
    pub span: Span,
    pub value: YamlNode,
}

/// The merged values of one release, from one or more files.
#[derive(Clone, Debug, Default)]
pub struct Values {
    /// The input files, in Helm's merge order.
    pub sources: Arc<[SourceFile]>,
    /// The effective values of the operator chart.
    pub root: YamlMap,
    /// The first key of each file's second YAML document, which Helm does not read.
    pub unread: Vec<(String, Span)>,
    /// Anchors that an alias refers to. A key that holds one is in use even if the chart ignores
    /// it.
    pub anchors: Vec<Span>,
    /// Embedded YAML strings whose contents cannot be edited in place.
    pub uneditable: Vec<Span>,
    /// The release that the values belong to.
    pub release: ReleaseInfo,
}

/// The YAML documents of one file.
#[derive(Clone, Debug, Default)]
pub struct Documents {
    /// The root of each non-empty document.
    pub roots: Vec<YamlNode>,
    /// The first key of the second document.
    pub unread: Option<(String, Span)>,
    /// Anchors that an alias refers to.
    pub anchors: Vec<Span>,
    /// The parse error in a later document, if any.
    pub later_error: Option<ReadError>,
}

impl YamlData {
    /// Returns the name of the type, for messages.
    pub(crate) fn type_name(&self) -> &'static str {
        match self {
            Self::Null => "nothing",
            Self::Bool(_) => "true or false",
            Self::Number(_) => "a number",
            Self::Text(_) => "text",
            Self::List(_) => "a list",
            Self::Map(_) => "a map",
        }
    }
}

impl YamlNode {
    /// Returns the map, if this is one.
    pub(crate) fn as_map(&self) -> Option<&YamlMap> {
        match &self.data {
            YamlData::Map(map) => Some(map),
            _ => None,
        }
    }

    /// Returns the items of a list, or an empty slice for any other value.
    pub fn items(&self) -> &[Self] {
        match &self.data {
            YamlData::List(items) => items,
            _ => &[],
        }
    }

    /// Returns the string, if this is one.
    pub fn as_str(&self) -> Option<&str> {
        match &self.data {
            YamlData::Text(text) => Some(text),
            _ => None,
        }
    }

    /// Returns the integer, if this is one.
    pub(crate) fn as_integer(&self) -> Option<i64> {
        match self.data {
            #[expect(clippy::cast_possible_truncation)]
            YamlData::Number(number) if number.fract() == 0.0 && number.abs() < 1e15 => {
                Some(number as i64)
            }
            _ => None,
        }
    }

    /// Returns whether the value is null, an empty list or an empty map.
    pub fn is_empty(&self) -> bool {
        match &self.data {
            YamlData::Null => true,
            YamlData::List(items) => items.is_empty(),
            YamlData::Map(map) => map.entries.is_empty(),
            _ => false,
        }
    }

    /// Returns the nested value at the path `keys`.
    pub fn find(&self, keys: &[&str]) -> Option<&Self> {
        keys.iter().try_fold(self, |node, key| Some(&node.as_map()?.get(key)?.value))
    }

    /// Converts the value to JSON, as Helm passes it to templates.
    pub fn to_json(&self) -> Value {
        match &self.data {
            YamlData::Null => Value::Null,
            YamlData::Bool(flag) => Value::Bool(*flag),
            YamlData::Number(number) => {
                self.as_integer().map_or_else(|| (*number).into(), Value::from)
            }
            YamlData::Text(text) => Value::String(text.clone()),
            YamlData::List(items) => items.iter().map(Self::to_json).collect(),
            YamlData::Map(map) => {
                map.entries.iter().map(|entry| (entry.key.clone(), entry.value.to_json())).collect()
            }
        }
    }

    /// Maps every location with `place`, for example from an embedded string to its file.
    pub(super) fn map_spans(self, place: &impl Fn(Span) -> Span) -> Self {
        let data = match self.data {
            YamlData::List(items) => {
                YamlData::List(items.into_iter().map(|item| item.map_spans(place)).collect())
            }
            YamlData::Map(map) => YamlData::Map(map.map_spans(place)),
            other => other,
        };
        Self { span: place(self.span), data }
    }

    /// Copies the value with every location set to `at`, for alias expansion.
    fn relocated(&self, at: Span) -> Self {
        let data = match &self.data {
            YamlData::List(items) => {
                YamlData::List(items.iter().map(|item| item.relocated(at)).collect())
            }
            YamlData::Map(map) => YamlData::Map(YamlMap {
                entries: map.entries.iter().map(|entry| entry.relocated(at)).collect(),
                // Duplicate keys are reported only once, at the anchor.
                overridden: Vec::new(),
            }),
            other => other.clone(),
        };
        Self { span: at, data }
    }
}

impl MapEntry {
    fn map_spans(self, place: &impl Fn(Span) -> Span) -> Self {
        Self { span: place(self.span), value: self.value.map_spans(place), key: self.key }
    }

    fn relocated(&self, at: Span) -> Self {
        Self { key: self.key.clone(), span: at, value: self.value.relocated(at) }
    }
}

impl YamlMap {
    /// Returns the entry for `key`.
    pub fn get(&self, key: &str) -> Option<&MapEntry> {
        self.entries.iter().find(|entry| entry.key == key)
    }

    /// Returns the entry at a dot-separated path.
    pub(crate) fn find_entry(&self, path: &str) -> Option<&MapEntry> {
        match path.split_once('.') {
            Some((parent, rest)) => self.get(parent)?.value.as_map()?.find_entry(rest),
            None => self.get(path),
        }
    }

    pub(super) fn map_spans(self, place: &impl Fn(Span) -> Span) -> Self {
        Self {
            entries: self.entries.into_iter().map(|entry| entry.map_spans(place)).collect(),
            overridden: self
                .overridden
                .into_iter()
                .map(|(lost, by)| (lost.map_spans(place), place(by)))
                .collect(),
        }
    }

    /// Merges in a later file's values. Maps are merged recursively, and everything else is
    /// replaced.
    pub(super) fn merge(&mut self, later: Self) {
        let known: HashMap<String, usize> = self
            .entries
            .iter()
            .enumerate()
            .map(|(index, entry)| (entry.key.clone(), index))
            .collect();
        self.overridden.extend(later.overridden);
        for entry in later.entries {
            let Some(&index) = known.get(&entry.key) else {
                self.entries.push(entry);
                continue;
            };
            let present = &mut self.entries[index];
            match (&mut present.value.data, entry.value.data) {
                (YamlData::Map(map), YamlData::Map(more)) => map.merge(more),
                (_, data) => {
                    *present = MapEntry { value: YamlNode { data, ..entry.value }, ..entry };
                }
            }
        }
    }
}

/// Parses a file, or a YAML string embedded in one.
///
/// # Errors
/// Fails if the first document is not valid YAML.
pub(crate) fn parse_documents(source: &SourceFile, file: usize) -> Result<Documents, ReadError> {
    let mut reader = YamlReader::new(source, file);
    let broken = reader.read().err();
    match broken {
        Some(error) if reader.documents < 2 => Err(error),
        broken => Ok(Documents {
            roots: reader.roots,
            unread: reader.unread,
            anchors: reader.used,
            later_error: broken,
        }),
    }
}

/// Returns a document's root map. An empty document gives an empty map.
///
/// # Errors
/// Fails if the root is not a map, as Helm does.
pub(crate) fn root_map(source: &SourceFile, root: Option<YamlNode>) -> Result<YamlMap, ReadError> {
    match root {
        None | Some(YamlNode { data: YamlData::Null, .. }) => Ok(YamlMap::default()),
        Some(YamlNode { data: YamlData::Map(map), .. }) => Ok(map),
        Some(YamlNode { span: at, data }) => {
            let message = format!("values are a map of keys, and this is {}", data.type_name());
            let mut error = source.error_at(at.start, message);
            if matches!(data, YamlData::Text(_)) {
                error.hint =
                    Some("`a.b=3` is for helm's --set; in a file it is `a: {b: 3}`".to_owned());
            }
            Err(error)
        }
    }
}

impl Values {
    /// Reads and merges files as `helm -f A -f B` does.
    ///
    /// # Errors
    /// Fails if Helm would reject the files.
    pub fn read(sources: Vec<SourceFile>) -> Result<Self, ReadError> {
        Ok(read_releases(sources, &ReleaseInfo::default())?.into_iter().next().unwrap_or_default())
    }

    /// Reads a YAML map without interpreting it as chart values.
    ///
    /// # Errors
    /// Fails if the source is not a YAML map.
    pub(crate) fn parse_plain(source: SourceFile) -> Result<Self, ReadError> {
        let read = parse_documents(&source, 0)?;
        let root = root_map(&source, read.roots.into_iter().next())?;
        Ok(Self { sources: [source].into(), root, ..Self::default() })
    }

    /// Returns the entry at a dotted path.
    pub fn get(&self, path: &str) -> Option<&MapEntry> {
        let mut map = &self.root;
        let mut keys = path.split('.').peekable();
        while let Some(key) = keys.next() {
            let entry = map.get(key)?;
            if keys.peek().is_none() {
                return Some(entry);
            }
            map = entry.value.as_map()?;
        }
        None
    }
}

/// A list or map that is still being parsed.
struct OpenCollection {
    start: usize,
    anchor: usize,
    map: bool,
    children: Vec<YamlNode>,
    depth: usize,
}

/// An anchored value, with its depth and size for the expansion limits.
struct Anchored {
    node: YamlNode,
    depth: usize,
    size: usize,
}

struct YamlReader<'a> {
    source: &'a SourceFile,
    file: usize,
    open: Vec<OpenCollection>,
    documents: usize,
    roots: Vec<YamlNode>,
    anchors: HashMap<usize, Anchored>,
    size: usize,
    unread: Option<(String, Span)>,
    used: Vec<Span>,
}

impl<'a> YamlReader<'a> {
    fn new(source: &'a SourceFile, file: usize) -> Self {
        Self {
            source,
            file,
            open: Vec::new(),
            documents: 0,
            roots: Vec::new(),
            anchors: HashMap::new(),
            size: 0,
            unread: None,
            used: Vec::new(),
        }
    }

    fn span(&self, start: usize, end: usize) -> Span {
        let file = self.file;
        Span { file, start, end }
    }

    fn read(&mut self) -> Result<(), ReadError> {
        let source = self.source;
        let mut options = Options::default();
        options.set_emit_comments(false);
        for parsed in Parser::new_from_str_with_options(&source.text, options) {
            let (event, span) = parsed.map_err(|error| syntax_error(source, &error))?;
            let range = span.byte_range().unwrap_or_default();
            match event {
                Event::DocumentStart { .. } => self.documents += 1,
                Event::Scalar { value, style, anchor_id, tag, .. } => {
                    let at = self.span(range.start, range.end);
                    if self.documents > 1 && self.unread.is_none() && !range.is_empty() {
                        self.unread = Some((value.to_string(), at));
                    }
                    let plain = matches!(style, ScalarStyle::Plain { .. });
                    let data = scalar_data(&value, plain, tag.as_deref());
                    self.add_node(YamlNode { span: at, data }, anchor_id, 0, 1)?;
                }
                Event::SequenceStart { anchor_id, .. } => {
                    self.begin_collection(range.start, anchor_id, false)?
                }
                Event::MappingStart { anchor_id, .. } => {
                    self.begin_collection(range.start, anchor_id, true)?
                }
                Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                    self.end_collection(range.end)?
                }
                Event::Alias { anchor_id, .. } => {
                    self.expand_alias(anchor_id, self.span(range.start, range.end))?
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn begin_collection(
        &mut self,
        start: usize,
        anchor: usize,
        map: bool,
    ) -> Result<(), ReadError> {
        if self.open.len() >= MAX_DEPTH {
            return Err(self.source.error_at(start, format!("nested more than {MAX_DEPTH} deep")));
        }
        self.open.push(OpenCollection { start, anchor, map, children: Vec::new(), depth: 0 });
        Ok(())
    }

    fn end_collection(&mut self, end: usize) -> Result<(), ReadError> {
        let Some(open) = self.open.pop() else { return Ok(()) };
        let at = self.span(open.start, end);
        let size = if open.anchor == 0 { 0 } else { open.children.iter().map(count_nodes).sum() };
        let data = if open.map {
            YamlData::Map(self.build_map(open.children)?)
        } else {
            YamlData::List(open.children)
        };
        self.add_node(YamlNode { span: at, data }, open.anchor, open.depth + 1, size + 1)
    }

    fn expand_alias(&mut self, id: usize, at: Span) -> Result<(), ReadError> {
        let Some(anchored) = self.anchors.get(&id) else {
            return Err(self.source.error_at(at.start, "an alias within what it refers to"));
        };
        let (depth, size) = (anchored.depth, anchored.size);
        self.size += size;
        if self.size > MAX_EXPANDED_VALUES || self.open.len() + depth > MAX_DEPTH {
            return Err(self
                .source
                .error_at(at.start, "the aliases bring in more than any values file needs"));
        }
        let node = anchored.node.relocated(at);
        self.used.push(anchored.node.span);
        self.add_node(node, 0, depth, size)
    }

    /// Adds a value to the innermost open list or map, or as a document root.
    fn add_node(
        &mut self,
        node: YamlNode,
        anchor: usize,
        depth: usize,
        size: usize,
    ) -> Result<(), ReadError> {
        if anchor != 0 {
            let node = node.clone();
            self.anchors.insert(anchor, Anchored { node, depth, size });
        }
        match self.open.last_mut() {
            Some(open) => {
                open.depth = open.depth.max(depth);
                open.children.push(node);
            }
            None => self.roots.push(node),
        }
        Ok(())
    }

    /// Builds a map from alternating keys and values.
    fn build_map(&self, children: Vec<YamlNode>) -> Result<YamlMap, ReadError> {
        let mut map = YamlMap::default();
        let mut known: HashMap<String, usize> = HashMap::new();
        let mut children = children.into_iter();
        while let (Some(key), Some(value)) = (children.next(), children.next()) {
            let name = match &key.data {
                YamlData::Text(text) => text.clone(),
                YamlData::List(_) | YamlData::Map(_) => {
                    let mut error = self.source.error_at(
                        key.span.start,
                        format!("{} cannot be a key", key.data.type_name()),
                    );
                    error.hint = Some(
                        "a template such as {{ … }} has to be filled in first, or quoted"
                            .to_owned(),
                    );
                    return Err(error);
                }
                _ => self.source.slice(key.span).to_owned(),
            };
            if name == "<<" {
                for entry in self.merge_key_entries(value)? {
                    insert_entry(&mut map, &mut known, entry, false);
                }
                continue;
            }
            let entry = MapEntry { key: name, span: key.span, value };
            insert_entry(&mut map, &mut known, entry, true);
        }
        Ok(map)
    }

    /// Returns the entries that a `<<` merge key adds. In a list of maps, earlier maps take
    /// precedence.
    fn merge_key_entries(&self, value: YamlNode) -> Result<Vec<MapEntry>, ReadError> {
        let at = value.span;
        let maps = match value.data {
            YamlData::List(items) => items,
            data => vec![YamlNode { span: at, data }],
        };
        let mut entries = Vec::new();
        for node in maps.into_iter().rev() {
            match node.data {
                YamlData::Map(map) => entries.extend(map.entries),
                _ => {
                    return Err(self
                        .source
                        .error_at(at.start, "`<<` takes a map, or a list of maps"));
                }
            }
        }
        Ok(entries)
    }
}

/// Inserts an entry, replacing any with the same key. If both were written explicitly (`stated`),
/// records the old one as overridden.
fn insert_entry(
    map: &mut YamlMap,
    known: &mut HashMap<String, usize>,
    entry: MapEntry,
    stated: bool,
) {
    match known.get(&entry.key) {
        Some(&index) => {
            let by = entry.span;
            let previous = std::mem::replace(&mut map.entries[index], entry);
            // A merged entry has one location for key and value. Overriding it is intentional.
            if stated && previous.span != previous.value.span {
                map.overridden.push((previous, by));
            }
        }
        None => {
            known.insert(entry.key.clone(), map.entries.len());
            map.entries.push(entry);
        }
    }
}

fn count_nodes(node: &YamlNode) -> usize {
    1 + match &node.data {
        YamlData::List(items) => items.iter().map(count_nodes).sum(),
        YamlData::Map(map) => map.entries.iter().map(|entry| 1 + count_nodes(&entry.value)).sum(),
        _ => 0,
    }
}

fn scalar_data(text: &str, plain: bool, tag: Option<&Tag>) -> YamlData {
    let tagged = |name| tag.is_some_and(|tag| tag.is_yaml_core_schema_tag(name));
    if tagged("str") || !plain && !["int", "float", "bool", "null"].into_iter().any(tagged) {
        YamlData::Text(text.to_owned())
    } else {
        match scalar::resolve(text) {
            Scalar::Null => YamlData::Null,
            Scalar::Bool(flag) => YamlData::Bool(flag),
            Scalar::Number(number) => YamlData::Number(number),
            Scalar::Text(text) => YamlData::Text(text),
        }
    }
}

/// Resolves `text` as a plain scalar.
pub(super) fn resolve_plain(text: &str) -> YamlData {
    scalar_data(text, true, None)
}

/// Converts a parser error, and adds a hint for common copy-and-paste mistakes.
fn syntax_error(source: &SourceFile, error: &granit_parser::ScanError) -> ReadError {
    let offset = error.marker().byte_offset().unwrap_or(source.text.len());
    let excerpt = source.excerpt(offset, offset);
    let indentation = &excerpt.text[..excerpt.text.len() - excerpt.text.trim_start().len()];
    let mut read_error = source.error_at(offset, format!("not YAML: {}", error.info()));
    if indentation.contains('\t') {
        read_error.message = "a tab cannot indent in YAML".to_owned();
        read_error.hint = Some("indent with spaces".to_owned());
    } else if source.text.starts_with("```") {
        read_error.hint = Some(
            "remove the lines with ```, which belong to the page that it was copied from"
                .to_owned(),
        );
    } else if let Some((line, odd)) = find_non_ascii_space(source, excerpt.line) {
        read_error.hint = Some(format!(
            "line {line} has the character U+{:04X} where a space belongs",
            u32::from(odd)
        ));
    }
    read_error
}

/// Finds non-ASCII whitespace in `line` or the line before it, whose value would then continue into
/// `line`.
fn find_non_ascii_space(source: &SourceFile, line: usize) -> Option<(usize, char)> {
    let lines = source.text.lines().enumerate().map(|(index, text)| (index + 1, text));
    let near = lines.skip(line.saturating_sub(2)).take(2);
    near.into_iter().find_map(|(number, text)| {
        Some((
            number,
            text.chars().find(|character| character.is_whitespace() && !character.is_ascii())?,
        ))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(texts: &[&str]) -> Result<Values, ReadError> {
        let source =
            |(index, text): (usize, &&str)| SourceFile::from_text(&format!("{index}.yaml"), *text);
        Values::read(texts.iter().enumerate().map(source).collect())
    }

    fn json(texts: &[&str]) -> Value {
        let root = YamlData::Map(read(texts).unwrap().root);
        YamlNode { span: Span::default(), data: root }.to_json()
    }

    /// Returns the file index, line and column of a key.
    fn key_position(values: &Values, path: &str) -> (usize, usize, usize) {
        let at = values.get(path).unwrap().span;
        let excerpt = values.sources[at.file].excerpt(at.start, at.end);
        (at.file, excerpt.line, excerpt.column())
    }

    #[test]
    fn values_keep_their_locations() {
        let values = read(&["a:\n  b: 1\n  c: [x, {d: yes}]\n"]).unwrap();
        assert_eq!(key_position(&values, "a"), (0, 1, 1));
        assert_eq!(key_position(&values, "a.c"), (0, 3, 3));
        let item = &values.get("a.c").unwrap().value.items()[1];
        assert_eq!(values.sources[0].slice(item.span), "{d: yes}");
        assert_eq!(item.find(&["d"]).unwrap().data, YamlData::Bool(true));
        assert!(values.get("a.b.c").is_none() && values.get("b").is_none());
    }

    #[test]
    fn last_duplicate_key_replaces_earlier_ones() {
        let values = read(&["a: {b: 1}\nc: 1\na: {d: 2}\n"]).unwrap();
        assert_eq!(key_position(&values, "a.d"), (0, 3, 5));
        assert!(values.get("a.b").is_none());
        let (lost, by) = &values.root.overridden[0];
        assert_eq!((lost.span.start, by.start), (0, 15));
    }

    #[test]
    fn only_the_first_document_is_read() {
        let values = read(&["---\na: 1\n---\nb: [\n"]).unwrap();
        assert_eq!(json(&["---\na: 1\n---\nb: 2\n"]), serde_json::json!({"a": 1}));
        assert_eq!(values.unread[0].0, "b");
        assert!(read(&["---\na: 1\n---\n"]).unwrap().unread.is_empty());
    }

    #[test]
    fn later_files_win() {
        let files = ["a: {b: 1, c: [1, 2]}\nd: {e: 1}\n", "a: {c: [3]}\nd: null\n"];
        assert_eq!(json(&files), serde_json::json!({"a": {"b": 1, "c": [3]}, "d": null}));
        let values = read(&files).unwrap();
        assert_eq!(key_position(&values, "a.b").0, 0);
        assert_eq!(key_position(&values, "a.c"), (1, 1, 5));
    }

    #[test]
    fn aliased_values_are_located_at_the_alias() {
        let text = "x-a: &a {b: 1, c: 2}\nd: *a\ne:\n  <<: *a\n  c: 3\n";
        assert_eq!(
            json(&[text]),
            serde_json::json!({"x-a": {"b": 1, "c": 2}, "d": {"b": 1, "c": 2}, "e": {"b": 1, "c": 3}})
        );
        let values = read(&[text]).unwrap();
        assert_eq!(key_position(&values, "d.b"), (0, 2, 4));
        assert_eq!(key_position(&values, "e.b"), (0, 4, 7));
        assert!(values.get("e").unwrap().value.as_map().unwrap().overridden.is_empty());
        assert_eq!(values.anchors.len(), 2);
    }

    #[test]
    fn hints_at_copy_and_paste_mistakes() {
        let hint = |text: &str| read(&[text]).unwrap_err().hint.unwrap_or_default();
        assert!(hint("a:\n  b:\u{a0}3\n  c: 1\n").starts_with("line 2 has the character U+00A0"));
        assert!(hint("```yaml\na: 1\n```\n").starts_with("remove the lines"));
    }

    #[test]
    fn rejects_invalid_input_with_its_location() {
        for (text, expected) in [
            ("a:\n\tb: 1\n", "line 2"),
            ("- a\n", "this is a list"),
            ("a.b=3\n", "this is text"),
            ("a: [1\n", "not YAML"),
            ("a: {{ .Values.b }}\n", "it is a template"),
            ("USER-SUPPLIED VALUES:\nnull\n", "not YAML"),
            ("a: &a [*a]\n", "alias"),
            ("a: *b\n", "not YAML"),
        ] {
            let error = read(&[text]).unwrap_err();
            assert!(error.to_string().contains(expected), "{text:?}: {error}");
            assert!(error.place.is_some(), "{text:?}");
        }
        assert_eq!(json(&["# nothing\n"]), serde_json::json!({}));
        assert_eq!(json(&[""]), serde_json::json!({}));
    }

    #[test]
    fn alias_expansion_and_depth_are_bounded() {
        let mut text = "a0: &a0 [1, 1, 1, 1, 1, 1, 1, 1, 1, 1]\n".to_owned();
        for level in 1..9 {
            let before = format!("*a{}", level - 1);
            text.push_str(&format!("a{level}: &a{level} [{}]\n", vec![before; 10].join(", ")));
        }
        assert!(read(&[&text]).unwrap_err().message.contains("aliases"));
        let deep = format!("a: {}{}", "[".repeat(150), "]".repeat(150));
        assert!(read(&[&deep]).unwrap_err().message.contains("deep"));
    }
}
