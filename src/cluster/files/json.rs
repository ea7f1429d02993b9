//! Reads concatenated JSON documents, and streams lists item by item, so that only one object's
//! text is in memory at a time.

use std::collections::BTreeMap;
use std::io::{self, Read};

use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::value::RawValue;
use serde_json::{Deserializer, Value};

use super::encoding;
use super::node::{PathSegment, SpannedValue, TypeMismatch};
use super::sink::{ListContext, RawObject, Sink};
use super::terminal::TerminalLine;
use super::text::TextReader;
use super::{CODE_FENCE_HINT, LOGS_END, LOGS_START, SizeLimits};
use crate::cluster::input_error::InputError;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::position::Position;
use crate::text::escape;

/// The byte order mark. Concatenated files may have one before each document.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// Number of bytes of a line that are used to recognize a prompt, a warning or an error.
const MAX_TERMINAL_LINE: usize = 1024;

/// Feeds all documents from `reader` to the sink.
pub(super) fn read(
    reader: TextReader<impl Read>,
    limits: SizeLimits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let mut scanner =
        Scanner { reader, position: Position::START, remaining_bytes: limits.json, limits };
    loop {
        scanner.skip_whitespace()?;
        if scanner.skip_terminal_line(sink)? {
            continue;
        }
        match scanner.peek()? {
            None => return Ok(()),
            Some(b'{') => {
                sink.summary.documents += 1;
                scanner.read_document(sink)?;
            }
            Some(b'[') => {
                sink.summary.documents += 1;
                scanner.read_items(sink, &ListContext::Untyped, &mut Vec::new())?;
                sink.end_of_document(true);
                sink.check_count()?;
            }
            Some(_) if scanner.fill()?.starts_with(BYTE_ORDER_MARK) => {
                scanner.take_bytes(BYTE_ORDER_MARK.len_utf8(), &mut String::new())?
            }
            Some(b'=') => scanner.skip_logs()?,
            Some(b'#' | b'/') => scanner.take_line(&mut String::new())?,
            Some(byte) => return Err(scanner.unexpected_byte_error(byte)),
        }
    }
}

fn describe_byte(byte: u8) -> String {
    match byte {
        b'[' => "a list".to_owned(),
        b'"' => "text".to_owned(),
        0x21..=0x7e => format!("`{}`", byte as char),
        _ => format!("the byte 0x{byte:02x}"),
    }
}

/// Splits the input into values by tracking only strings and brackets. serde_json validates each
/// value afterwards.
struct Scanner<R> {
    reader: TextReader<R>,
    position: Position,
    /// Bytes remaining before the input size limit.
    remaining_bytes: u64,
    limits: SizeLimits,
}

impl<R: Read> Scanner<R> {
    /// Returns the buffered text, which is empty at the end of the input.
    fn fill(&mut self) -> Result<&str, InputError> {
        self.reader.fill(self.position)
    }

    fn peek(&mut self) -> Result<Option<u8>, InputError> {
        Ok(self.fill()?.bytes().next())
    }

    /// Counts bytes against the input size limit.
    fn charge_bytes(&mut self, count: usize) -> Result<(), InputError> {
        self.remaining_bytes = self.remaining_bytes.checked_sub(count as u64).ok_or_else(|| {
            super::limit_exceeded("JSON input", self.limits.json)
                .with_hint("capture fewer kinds at a time: -f may be repeated")
        })?;
        Ok(())
    }

    /// Moves `count` bytes from the buffer to `out`.
    fn take_bytes(&mut self, count: usize, out: &mut String) -> Result<(), InputError> {
        self.charge_bytes(count)?;
        if out.len() + count > self.limits.object {
            return Err(
                super::limit_exceeded("object", self.limits.object as u64).at(self.position)
            );
        }
        let position = self.position;
        let next = self.fill()?;
        let text = next.get(..count).unwrap_or(next);
        out.push_str(text);
        let taken = text.len();
        self.position = position.advanced_by(text.as_bytes());
        self.reader.consume(taken);
        Ok(())
    }

    /// Moves leading whitespace to `out`.
    fn take_whitespace(&mut self, out: &mut String) -> Result<(), InputError> {
        loop {
            let buffer = self.fill()?;
            let count =
                buffer.bytes().position(|byte| !byte.is_ascii_whitespace()).unwrap_or(buffer.len());
            if count == 0 {
                return Ok(());
            }
            self.take_bytes(count, out)?;
        }
    }

    fn skip_whitespace(&mut self) -> Result<(), InputError> {
        loop {
            let mut skipped = String::new();
            let buffer = self.fill()?;
            let count = buffer
                .bytes()
                .take(4096)
                .position(|byte| !byte.is_ascii_whitespace())
                .unwrap_or(buffer.len().min(4096));
            if count == 0 {
                return Ok(());
            }
            self.take_bytes(count, &mut skipped)?;
        }
    }

    /// Moves one JSON value to `out`. Consumes nothing if no value starts here.
    fn take_value(&mut self, out: &mut String) -> Result<(), InputError> {
        let start = out.len();
        let (mut depth, mut string, mut escaped) = (0_usize, false, false);
        loop {
            let position = self.position;
            let buffer = self.fill()?;
            if buffer.is_empty() {
                return Err(truncated_error("a value").at(position));
            }
            let mut end = None;
            for (index, byte) in buffer.bytes().enumerate() {
                if string {
                    match byte {
                        _ if escaped => escaped = false,
                        b'\\' => escaped = true,
                        b'"' => {
                            string = false;
                            if depth == 0 {
                                end = Some(index + 1);
                                break;
                            }
                        }
                        _ => {}
                    }
                    continue;
                }
                match byte {
                    b'"' if depth == 0 && (index > 0 || out.len() > start) => end = Some(index),
                    b'"' => string = true,
                    b'{' | b'[' => depth += 1,
                    b'}' | b']' if depth > 1 => depth -= 1,
                    b'}' | b']' => end = Some(index + depth),
                    b',' | b':' | b' ' | b'\n' | b'\r' | b'\t' if depth == 0 => end = Some(index),
                    _ => {}
                }
                if end.is_some() {
                    break;
                }
            }
            let count = end.unwrap_or(buffer.len());
            self.take_bytes(count, out)?;
            if end.is_some() {
                return Ok(());
            }
        }
    }

    /// Builds the error for a byte that cannot start a document.
    fn unexpected_byte_error(&self, byte: u8) -> InputError {
        let error = InputError::new(format!("expected an object, found {}", describe_byte(byte)))
            .at(self.position);
        error.with_hint(match byte {
            b'`' => CODE_FENCE_HINT,
            0 => encoding::MIXED_ENCODING_HINT,
            _ => "JSON input is one object after the other, each beginning with {",
        })
    }

    /// Skips a prompt, a warning or an error between documents. Returns whether there was one.
    fn skip_terminal_line(&mut self, sink: &mut Sink<'_>) -> Result<bool, InputError> {
        let next = self.fill()?;
        let next = &next[..next.floor_char_boundary(MAX_TERMINAL_LINE)];
        if next.starts_with(['{', '=']) {
            return Ok(false);
        }
        let Some(line) = next.lines().next().and_then(TerminalLine::parse) else {
            return Ok(false);
        };
        sink.add_terminal_line(line);
        self.take_line(&mut String::new())?;
        Ok(true)
    }

    /// Skips a block of container logs in a cluster dump.
    fn skip_logs(&mut self) -> Result<(), InputError> {
        let start = self.unexpected_byte_error(b'=');
        let mut line = String::new();
        self.take_line(&mut line)?;
        if !line.starts_with(LOGS_START) {
            return Err(start);
        }
        self.reader.set_lenient(true);
        while !line.contains(LOGS_END) {
            line.clear();
            self.take_line(&mut line)?;
            if line.is_empty() {
                return Err(truncated_error("a container's logs").at(self.position));
            }
        }
        self.reader.set_lenient(false);
        Ok(())
    }

    /// Moves the rest of the line to `out`.
    fn take_line(&mut self, out: &mut String) -> Result<(), InputError> {
        while !out.ends_with('\n') {
            let next = self.fill()?;
            if next.is_empty() {
                return Ok(());
            }
            let count = next.find('\n').map_or(next.len(), |index| index + 1);
            self.take_bytes(count, out)?;
        }
        Ok(())
    }

    /// Reads one top-level object. The items of a list are streamed, and only its other fields are
    /// buffered.
    fn read_document(&mut self, sink: &mut Sink<'_>) -> Result<(), InputError> {
        let mut document = JsonText::new(self.position);
        match self.read_fields(sink, &mut document) {
            Ok(items) => sink.add_document(document, items),
            // A missing quote or bracket consumes the rest of the input. Report the syntax error,
            // whose position is more useful than the end of the file.
            Err(error) => Err(match document.syntax_error() {
                Some(syntax) if self.peek().is_ok_and(|byte| byte.is_none()) => syntax,
                _ => document.attach_excerpt(error),
            }),
        }
    }

    fn read_fields(
        &mut self,
        sink: &mut Sink<'_>,
        document: &mut JsonText,
    ) -> Result<Option<Vec<JsonText>>, InputError> {
        let mut items = None;
        self.take_bytes(1, &mut document.text)?;
        loop {
            self.take_whitespace(&mut document.text)?;
            match self.peek()? {
                None => return Err(truncated_error("an object").at(self.position)),
                Some(b'}') => {
                    self.take_bytes(1, &mut document.text)?;
                    return Ok(items);
                }
                Some(b',' | b':') => self.take_bytes(1, &mut document.text)?,
                Some(_) => {
                    let key = document.text.len();
                    self.take_value(&mut document.text)?;
                    if document.text.len() == key {
                        return Err(InputError::new("expected a field or the end of the object")
                            .at(self.position)
                            .with_hint(super::SYNTAX_HINT));
                    }
                    if &document.text[key..] != r#""items""# {
                        continue;
                    }
                    self.take_whitespace(&mut document.text)?;
                    if self.peek()? != Some(b':') {
                        continue;
                    }
                    self.take_bytes(1, &mut document.text)?;
                    self.take_whitespace(&mut document.text)?;
                    if self.peek()? == Some(b'[') {
                        items.get_or_insert_default();
                        let context = document.list_context();
                        self.read_items(sink, &context, items.get_or_insert_default())?;
                        document.text.push_str("[]");
                        document.cuts.push((document.text.len(), self.position));
                    } else if self.fill()?.starts_with("null") {
                        // Go encodes a nil slice as `null`.
                        items.get_or_insert_default();
                    }
                }
            }
        }
    }

    /// Feeds the items of an array to the sink. Items that must wait for the list's kind go to
    /// `deferred`.
    fn read_items(
        &mut self,
        sink: &mut Sink<'_>,
        context: &ListContext,
        deferred: &mut Vec<JsonText>,
    ) -> Result<(), InputError> {
        let mut deferred_bytes = 0;
        self.take_bytes(1, &mut String::new())?;
        let mut first = true;
        loop {
            self.skip_whitespace()?;
            match (self.peek()?, first) {
                (None, _) => return Err(truncated_error("a list").at(self.position)),
                (Some(b']'), _) => return self.take_bytes(1, &mut String::new()),
                (Some(b','), false) => {
                    self.take_bytes(1, &mut String::new())?;
                    self.skip_whitespace()?;
                }
                (Some(_), true) => {}
                (Some(byte), false) => {
                    let error = InputError::new(format!(
                        "expected `,` or `]`, found {}",
                        describe_byte(byte)
                    ))
                    .at(self.position);
                    let position = self.position;
                    return Err(error
                        .with_hint(super::SYNTAX_HINT)
                        .with_excerpt(self.fill()?, position));
                }
            }
            first = false;
            if self.try_buffered_item(sink, context)? {
                continue;
            }
            let mut item = JsonText::new(self.position);
            match self.take_value(&mut item.text) {
                Ok(()) if item.text.is_empty() => {
                    return Err(InputError::new("expected an item of the list")
                        .at(self.position)
                        .with_hint(super::SYNTAX_HINT));
                }
                Ok(()) => {}
                Err(error) => {
                    return Err(item.syntax_error().unwrap_or_else(|| item.attach_excerpt(error)));
                }
            }
            if let Some(item) = sink.add_item(item, context)? {
                deferred_bytes += item.text.len();
                if deferred_bytes > self.limits.object {
                    return Err(super::limit_exceeded(
                        "list whose items come before its kind",
                        self.limits.object as u64,
                    )
                    .with_hint("put `kind` and `apiVersion` before `items`"));
                }
                deferred.push(item);
            }
        }
    }

    /// Tries the fast path, which parses a fully buffered item of a supported kind once, in place.
    /// Returns false if the caller must read the item instead.
    fn try_buffered_item(
        &mut self,
        sink: &mut Sink<'_>,
        context: &ListContext,
    ) -> Result<bool, InputError> {
        let position = self.position;
        let buffer = self.fill()?;
        let Some(length) = sink.try_add_leading_item(buffer, context) else {
            return Ok(false);
        };
        self.position = position.advanced_by(&buffer.as_bytes()[..length]);
        self.reader.consume(length);
        self.charge_bytes(length)?;
        Ok(true)
    }
}

fn truncated_error(what: &str) -> InputError {
    InputError::new(format!("the input ends in the middle of {what}"))
        .with_hint("the input is cut: capture it again")
}

/// The source text of one JSON value.
struct JsonText {
    start: Position,
    text: String,
    /// For each removed `items` array, the offset in `text` after it and the matching input
    /// position.
    cuts: Vec<(usize, Position)>,
}

impl JsonText {
    fn new(start: Position) -> Self {
        Self { start, text: String::new(), cuts: Vec::new() }
    }

    /// Maps an offset in `text` to its position in the input.
    fn position_at(&self, offset: usize) -> Position {
        let cut = self.cuts.iter().rfind(|(from, _)| *from <= offset);
        let (from, start) = cut.copied().unwrap_or((0, self.start));
        start.advanced_by(&self.text.as_bytes()[from..offset.clamp(from, self.text.len())])
    }

    /// Returns the first syntax error in the text, ignoring an unexpected end.
    fn syntax_error(&self) -> Option<InputError> {
        let error = serde_json::from_str::<IgnoredAny>(&self.text).err()?;
        error.is_syntax().then(|| self.parse_error(&error))
    }

    fn parse_error(&self, error: &serde_json::Error) -> InputError {
        let message = error.to_string();
        let message =
            message.rsplit_once(" at line ").map_or(message.as_str(), |(message, _)| message);
        let lines = self.text.split_inclusive('\n').take(error.line().saturating_sub(1));
        let offset = lines.map(str::len).sum::<usize>() + error.column().saturating_sub(1);
        let input_error = InputError::new(format!("not JSON: {}", escape(message, false)))
            .with_hint(super::SYNTAX_HINT);
        self.attach_excerpt(input_error.at(self.position_at(offset)))
    }

    /// Attaches the source line to an error, unless the line was in a removed `items` array.
    fn attach_excerpt(&self, error: InputError) -> InputError {
        let Some(position) = error.position else { return error };
        let next = self.cuts.partition_point(|(_, start)| *start <= position);
        let (from, start) = next.checked_sub(1).map_or((0, self.start), |last| self.cuts[last]);
        let to = self.cuts.get(next).map_or(self.text.len(), |(offset, _)| *offset);
        error.with_excerpt(&self.text[from..to], start)
    }

    /// Derives the list context from the fields read so far.
    fn list_context(&self) -> ListContext {
        let text = format!("{}null}}", self.text);
        serde_json::from_str(&text)
            .map_or(ListContext::Unknown, |head| ListContext::from_head(&head))
    }

    /// Parses the text again on a slower path, to find the field with the wrong type.
    ///
    /// This succeeds if the only problem was a duplicate key. The last value wins, as in the API
    /// server.
    fn diagnose_type_error<T>(
        &self,
        error: &serde_json::Error,
        kind: Option<Kind>,
        load: impl FnOnce(&SpannedValue) -> Result<T, TypeMismatch>,
    ) -> Result<T, InputError> {
        if !error.is_data() {
            return Err(self.parse_error(error));
        }
        let text = self.text.as_str();
        let node = serde_json::from_str::<Value>(text)
            .map(SpannedValue::from)
            .map_err(|error| self.parse_error(&error))?;
        load(&node).map_err(|mismatch| {
            let offset = locate(text, &mismatch.path)
                .map_or(0, |value| value.as_ptr().addr() - text.as_ptr().addr());
            self.attach_excerpt(
                super::wrong_type_error(&node, kind, &mismatch).at(self.position_at(offset)),
            )
        })
    }
}

/// Returns the source text of the value at a path. `steps` is ordered innermost first.
fn locate<'a>(text: &'a str, steps: &[PathSegment]) -> Option<&'a str> {
    let mut text = text;
    for step in steps.iter().rev() {
        let value: &RawValue = match step {
            PathSegment::Field(name) => {
                serde_json::from_str::<BTreeMap<String, &RawValue>>(text).ok()?.remove(name)?
            }
            PathSegment::Index(index) => {
                serde_json::from_str::<Vec<&RawValue>>(text).ok()?.get(*index).copied()?
            }
        };
        text = value.get();
    }
    Some(text)
}

impl RawObject for JsonText {
    fn deserialize_part<T: DeserializeOwned>(&self) -> Result<T, InputError> {
        serde_json::from_str(&self.text)
            .or_else(|error| self.diagnose_type_error(&error, None, |node| T::deserialize(node)))
    }

    fn load_into(self, kind: Kind, listings: &mut Listings) -> Result<(), InputError> {
        match listings.insert(kind, &mut Deserializer::from_str(&self.text)) {
            Ok(()) => Ok(()),
            Err(error) => {
                self.diagnose_type_error(&error, Some(kind), |node| listings.insert(kind, node))
            }
        }
    }

    fn load_as_list(self, sink: &mut Sink<'_>) -> Result<(), InputError> {
        let limits = SizeLimits { json: u64::MAX, ..SizeLimits::DEFAULT };
        Scanner {
            reader: TextReader::new(self.text, io::empty()),
            position: self.start,
            remaining_bytes: u64::MAX,
            limits,
        }
        .read_document(sink)
    }

    fn with_position(&self, error: InputError) -> InputError {
        self.attach_excerpt(error.at(self.start))
    }
}
