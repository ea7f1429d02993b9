//! Reads YAML one document at a time, and lists one item at a time.

use std::fmt;
use std::ops::Range;

use serde::Deserialize;
use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor,
};
use serde_saphyr::budget::BudgetBreach;
use serde_saphyr::options::NonFiniteFloatPolicy;
use serde_saphyr::{Error, Options};

use super::node::{SpannedValue, TypeMismatch, ValueData};
use super::sink::{Head, ListContext, MISSING_KIND_HINT, RawObject, Sink};
use super::terminal::TerminalLine;
use super::{CODE_FENCE_HINT, LOGS_END, LOGS_START};
use crate::cluster::input_error::InputError;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::position::Position;
use crate::text::escape;
use crate::text::quoted::quote;

/// Maximum nesting depth. It equals serde_json's limit, and is well above what Kubernetes types
/// need.
const MAX_DEPTH: usize = 128;

/// Maximum number of events that aliases may expand to in one document. Handwritten anchors stay
/// far below it, while a "billion laughs" input fails quickly.
const MAX_ALIAS_EVENTS: usize = 200_000;

/// The no-break space, which YAML does not treat as whitespace.
const NO_BREAK_SPACE: char = '\u{a0}';

/// Feeds all documents in `text` to the sink.
pub(super) fn read(text: &str, sink: &mut Sink<'_>) -> Result<(), InputError> {
    // YAML allows a bare CR as a line break, but the search for documents knows only LF.
    if !text.contains('\n') && text.contains('\r') {
        return read(&text.replace('\r', "\n"), sink);
    }
    let documents = split_documents(text, sink);
    let mut line = (0_u32, 0);
    for (index, range) in documents.iter().enumerate() {
        line = (line.0 + count_newlines(&text[line.1..range.start]), range.start);
        let start = Position { line: 1 + line.0, column: 1 };
        let number = (documents.len() > 1).then(|| u32::try_from(index + 1).unwrap_or(u32::MAX));
        read_document(&text[range.clone()], start, sink).map_err(|mut error| {
            error.document = number;
            error
        })?;
    }
    Ok(())
}

fn count_newlines(text: &str) -> u32 {
    u32::try_from(text.bytes().filter(|&byte| byte == b'\n').count()).unwrap_or(u32::MAX)
}

/// Splits text into documents, and drops empty ones and the container logs of a cluster dump.
/// Prompts, warnings and errors go to the sink, and end a document.
///
/// Scanning lines is enough, because a marker at the start of a line counts even inside quoted and
/// block scalars (YAML 1.2, 9.1.2). A second top-level `apiVersion` also starts a document, because
/// kubectl prints no marker and people append its output to one file.
fn split_documents(text: &str, sink: &mut Sink<'_>) -> Vec<Range<usize>> {
    let mut documents = Vec::new();
    let (mut start, mut offset) = (0, 0);
    let (mut marked, mut content) = (false, false);
    // `flow`: the document is in flow style, so nested keys may start a line. `versioned`: its
    // `apiVersion` was seen. `logs`: the line is inside container logs.
    let (mut flow, mut versioned, mut logs) = (false, false, false);
    for line in text.split_inclusive('\n') {
        let end = offset + line.len();
        let bare = line.trim_end();
        if logs {
            logs = !bare.contains(LOGS_END);
            (start, offset) = (end, end);
            continue;
        }
        let marker = |marker: &str| {
            bare.strip_prefix(marker)
                .filter(|rest| rest.is_empty() || rest.starts_with([' ', '\t']))
        };
        logs = bare.starts_with(LOGS_START);
        if let Some(line) = TerminalLine::parse(bare).filter(|_| !logs) {
            sink.add_terminal_line(line);
            if content {
                documents.push(start..offset);
            }
            (start, offset) = (end, end);
            (marked, content, flow, versioned) = (false, false, false, false);
            continue;
        }
        let begins = marker("---");
        let ends = logs || marker("...").is_some();
        let version = !flow && bare.starts_with("apiVersion:");
        let appended = version && versioned;
        if begins.is_some() && (marked || content) || ends || appended {
            if content {
                documents.push(start..offset);
            }
            start = if ends { end } else { offset };
            (marked, content, flow, versioned) = (false, false, false, false);
        }
        let rest = begins.unwrap_or(bare).trim_start();
        marked |= begins.is_some();
        if !(content
            || ends
            || rest.is_empty()
            || rest.starts_with('#')
            || !marked && rest.starts_with('%'))
        {
            content = true;
            flow = rest.starts_with(['{', '[']);
        }
        versioned |= version;
        offset = end;
    }
    if content {
        documents.push(start..offset);
    }
    documents
}

fn parser_options() -> Options {
    serde_saphyr::options! {
        budget: serde_saphyr::budget! {
            max_depth: MAX_DEPTH,
            flow_nesting_limit: MAX_DEPTH,
            // The input size limit already bounds these. Only aliases can amplify the input.
            max_events: usize::MAX,
            max_nodes: usize::MAX,
            max_total_scalar_bytes: usize::MAX,
            enforce_alias_anchor_ratio: false,
        },
        alias_limits: serde_saphyr::alias_limits! { max_total_replayed_events: MAX_ALIAS_EVENTS },
        emit_comments: false,
        strict_booleans: true,
        non_finite_float_policy: NonFiniteFloatPolicy::PassThrough,
        with_snippet: false,
    }
}

/// Reads one document. If it fails and has misplaced no-break spaces, reports those instead,
/// because they cause misleading errors and unrecognized keys.
fn read_document(text: &str, start: Position, sink: &mut Sink<'_>) -> Result<(), InputError> {
    parse(text, start, sink).map_err(|error| no_break_space_error(text, start).unwrap_or(error))
}

fn parse(text: &str, start: Position, sink: &mut Sink<'_>) -> Result<(), InputError> {
    let mut failed = None;
    let seed = DocumentVisitor {
        text,
        start,
        sink,
        failed: &mut failed,
        has_no_break_spaces: text.contains(NO_BREAK_SPACE),
    };
    let parsed = serde_saphyr::with_deserializer_from_str_with_options(
        text,
        parser_options(),
        |deserializer| seed.deserialize(deserializer),
    );
    let items = match (failed, parsed) {
        (Some(error), _) => return Err(error),
        (None, Err(error)) => return Err(syntax_error(&error, text, start)),
        (None, Ok(parsed)) => parsed,
    };
    let Some((fields, items)) = items else { return Ok(()) };
    sink.summary.documents += 1;
    let line = 1 + text.lines().take_while(|line| is_empty_line(line)).count() as u64;
    let document = LocatedValue {
        node: SpannedValue { line, column: 1, data: ValueData::Object(fields) },
        text,
        start,
    };
    sink.add_document(document, items)
}

fn root_cause(error: &Error) -> &Error {
    let mut cause = error.without_snippet();
    while let Error::AliasError { error, .. } = cause {
        cause = error;
    }
    cause
}

/// Says which limit of the parser a document exceeds, if that is the error.
pub(crate) fn exceeded_limit(error: &Error) -> Option<String> {
    match root_cause(error) {
        Error::Budget { breach: BudgetBreach::Depth { depth, .. }, .. } => {
            Some(format!("nested more than {} deep", depth.saturating_sub(1)))
        }
        Error::Budget { .. }
        | Error::AliasExpansionLimitExceeded { .. }
        | Error::AliasReplayLimitExceeded { .. }
        | Error::AliasReplayStackDepthExceeded { .. } => {
            Some("its aliases (*) expand to more than any manifest needs".to_owned())
        }
        _ => None,
    }
}

/// Converts a parser error into an input error. Rewords messages that would mention parser options.
fn syntax_error(error: &serde_saphyr::Error, text: &str, start: Position) -> InputError {
    let input_error = match (root_cause(error), exceeded_limit(error)) {
        (_, Some(limit)) => InputError::new(limit),
        (Error::SerdeInvalidType { unexpected, expected, .. }, _) => {
            let found = match (unexpected.as_str(), unexpected.strip_prefix("string ")) {
                ("sequence", _) => "a list".to_owned(),
                ("map", _) => "an object".to_owned(),
                (_, Some(text)) => format!("the text {}", quote(text)),
                (other, None) => quote(other),
            };
            InputError::new(format!("expected {expected}, found {found}"))
                .with_hint(MISSING_KIND_HINT)
        }
        (Error::DuplicateMappingKey { key, .. }, _) => InputError::new(format!(
            "the field {} is there twice",
            quote(key.as_deref().unwrap_or_default())
        )),
        (other, _) => {
            let message = other.to_string();
            let message =
                message.split_once(" at line ").map_or(message.as_str(), |(message, _)| message);
            InputError::new(format!("not YAML: {}", escape(message, false)))
        }
    };
    let position = error
        .location()
        .filter(|location| location.line() > 0)
        .map_or(start, |location| start.resolve_relative(location.line(), location.column()));
    // The cause may be on the reported line or on an adjacent one.
    let lines = text.lines().skip((position.line - start.line).saturating_sub(1) as usize).take(3);
    let input_error = match lines.filter_map(paste_artifact_hint).next() {
        Some(hint) => input_error.with_hint(hint),
        None if matches!(root_cause(error), Error::DuplicateMappingKey { .. })
            && position.column == 1 =>
        {
            input_error.with_hint("does a second object begin here? Put a line `---` before it")
        }
        None if text.ends_with('\n') => input_error.with_hint(super::SYNTAX_HINT),
        None => input_error.with_hint(
            "the input may be cut, as it does not end with a line break: capture the objects again",
        ),
    };
    input_error.at(position).with_excerpt(text, start)
}

/// Returns a hint if the line has an artifact of an editor, a chat or a web page.
fn paste_artifact_hint(line: &str) -> Option<&'static str> {
    let line = line.trim_start_matches([' ', '-']);
    if line.starts_with('\t') {
        Some("YAML is indented with spaces: replace the tabs")
    } else if line.starts_with("```") {
        Some(CODE_FENCE_HINT)
    } else if line.contains(['“', '”', '„', '‘', '’']) {
        Some(
            "there are typographic quotes, as a chat or a word processor writes them: replace \
                them with \" or '",
        )
    } else {
        None
    }
}

/// Returns an error for the first line with a no-break space in its indentation or after its key.
fn no_break_space_error(text: &str, start: Position) -> Option<InputError> {
    let (index, line) = text.lines().enumerate().find(|(_, line)| {
        let field = line.trim_start_matches([' ', '-']);
        let value =
            field.split_once(':').filter(|(name, _)| !name.contains(' ')).map(|(_, value)| value);
        field.starts_with(NO_BREAK_SPACE)
            || value.is_some_and(|value| value.starts_with(NO_BREAK_SPACE))
    })?;
    let column = line.chars().position(|character| character == NO_BREAK_SPACE)?;
    let error = InputError::new("a no-break space (U+00A0) in place of a space")
        .at(start.resolve_relative(index as u64 + 1, column as u64 + 1))
        .with_hint(
            "text that is copied from a chat or a web page has them: replace them with spaces",
        );
    Some(error.with_excerpt(text, start))
}

/// Returns whether a line is blank, a comment, a directive or a bare document marker.
fn is_empty_line(line: &str) -> bool {
    let line = line.trim_prefix("---").trim_start();
    line.is_empty() || line.starts_with(['#', '%'])
}

/// A document's fields other than `items`, and its deferred items if it is a list.
type TopLevelFields<'t> = (Vec<(String, SpannedValue)>, Option<Vec<LocatedValue<'t>>>);

/// A visitor for the top level of a document, which streams `items` to the sink.
struct DocumentVisitor<'t, 's, 'l> {
    text: &'t str,
    start: Position,
    sink: &'s mut Sink<'l>,
    failed: &'s mut Option<InputError>,
    /// Whether the document contains no-break spaces.
    has_no_break_spaces: bool,
}

impl<'de, 't> DeserializeSeed<'de> for DocumentVisitor<'t, '_, '_> {
    type Value = Option<TopLevelFields<'t>>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de, 't> Visitor<'de> for DocumentVisitor<'t, '_, '_> {
    type Value = Option<TopLevelFields<'t>>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a Kubernetes object")
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(None)
    }

    /// Accepts a bare array of objects, as client libraries and `jq .items` print it.
    fn visit_seq<A: SeqAccess<'de>>(self, sequence: A) -> Result<Self::Value, A::Error> {
        let items = ItemsVisitor {
            text: self.text,
            start: self.start,
            sink: &mut *self.sink,
            failed: self.failed,
            has_no_break_spaces: self.has_no_break_spaces,
            context: ListContext::Untyped,
        };
        items.visit_seq(sequence)?;
        self.sink.summary.documents += 1;
        self.sink.end_of_document(true);
        Ok(None)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut fields = Vec::new();
        let mut items = None;
        while let Some(key) = map.next_key::<String>()? {
            if key == "items" {
                let head = Head::deserialize(&SpannedValue {
                    line: 1,
                    column: 1,
                    data: ValueData::Object(fields.clone()),
                })
                .unwrap_or_default();
                let context = ListContext::from_head(&head);
                items = map.next_value_seed(ItemsVisitor {
                    text: self.text,
                    start: self.start,
                    sink: self.sink,
                    failed: self.failed,
                    has_no_break_spaces: self.has_no_break_spaces,
                    context,
                })?;
            } else {
                let mut value: SpannedValue = map.next_value()?;
                value.restore_overflowed_numbers(self.text);
                if self.has_no_break_spaces
                    && (key.contains(NO_BREAK_SPACE) || value.any_key_contains(NO_BREAK_SPACE))
                {
                    return Err(A::Error::custom("a no-break space in the name of a field"));
                }
                fields.push((key, value));
            }
        }
        Ok(Some((fields, items)))
    }
}

struct ItemsVisitor<'t, 's, 'l> {
    text: &'t str,
    start: Position,
    sink: &'s mut Sink<'l>,
    failed: &'s mut Option<InputError>,
    has_no_break_spaces: bool,
    context: ListContext,
}

impl<'de, 't> DeserializeSeed<'de> for ItemsVisitor<'t, '_, '_> {
    type Value = Option<Vec<LocatedValue<'t>>>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de, 't> Visitor<'de> for ItemsVisitor<'t, '_, '_> {
    type Value = Option<Vec<LocatedValue<'t>>>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a list of objects")
    }

    /// Go encodes a nil slice as `null`.
    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(Some(Vec::new()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<Self::Value, A::Error> {
        let mut deferred = Vec::new();
        while let Some(mut node) = sequence.next_element::<SpannedValue>()? {
            node.restore_overflowed_numbers(self.text);
            if self.has_no_break_spaces && node.any_key_contains(NO_BREAK_SPACE) {
                return Err(A::Error::custom("a no-break space in the name of a field"));
            }
            match self
                .sink
                .add_item(LocatedValue { node, text: self.text, start: self.start }, &self.context)
            {
                Ok(item) => deferred.extend(item),
                Err(error) => {
                    *self.failed = Some(error);
                    return Err(A::Error::custom("told apart"));
                }
            }
        }
        Ok(Some(deferred))
    }
}

/// A parsed value with its source document, for error excerpts.
struct LocatedValue<'t> {
    node: SpannedValue,
    text: &'t str,
    start: Position,
}

impl LocatedValue<'_> {
    fn mismatch_error(&self, kind: Option<Kind>, mismatch: &TypeMismatch) -> InputError {
        let (line, column) = mismatch.position;
        super::wrong_type_error(&self.node, kind, mismatch)
            .at(self.start.resolve_relative(line, column))
            .with_excerpt(self.text, self.start)
    }
}

impl RawObject for LocatedValue<'_> {
    fn deserialize_part<T: DeserializeOwned>(&self) -> Result<T, InputError> {
        T::deserialize(&self.node).map_err(|mismatch| self.mismatch_error(None, &mismatch))
    }

    fn load_into(self, kind: Kind, listings: &mut Listings) -> Result<(), InputError> {
        listings
            .insert(kind, &self.node)
            .map_err(|mismatch| self.mismatch_error(Some(kind), &mismatch))
    }

    fn load_as_list(self, sink: &mut Sink<'_>) -> Result<(), InputError> {
        let Self { mut node, text, start } = self;
        let mut items = None;
        if let ValueData::Object(fields) = &mut node.data
            && let Some(index) = fields.iter().position(|(key, value)| {
                key == "items" && matches!(value.data, ValueData::List(_) | ValueData::Null)
            })
        {
            let nodes = match fields.swap_remove(index).1.data {
                ValueData::List(nodes) => nodes,
                _ => Vec::new(),
            };
            items =
                Some(nodes.into_iter().map(|node| LocatedValue { node, text, start }).collect());
        }
        sink.add_document(LocatedValue { node, text, start }, items)
    }

    fn with_position(&self, error: InputError) -> InputError {
        error
            .at(self.start.resolve_relative(self.node.line, self.node.column))
            .with_excerpt(self.text, self.start)
    }
}
