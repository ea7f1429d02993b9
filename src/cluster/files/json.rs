//! Reads concatenated JSON documents, and streams lists item by item, so that only one object's
//! text is in memory at a time.

use std::collections::BTreeMap;
use std::io::{self, Read};

use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::value::RawValue;
use serde_json::{Deserializer, Value};

use super::encoding;
use super::node::{Node, Step, TypeMismatch};
use super::sink::{Item, ListContext, Sink};
use super::terminal::TerminalLine;
use super::text::TextReader;
use super::{CODE_FENCE_HINT, LOGS_END, LOGS_START, Limits};
use crate::cluster::input_error::{InputError, plain};
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::position::Position;

/// The byte order mark. Concatenated files may have one before each document.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// Number of bytes of a line that are used to recognize a prompt, a warning or an error.
const MAX_TERMINAL_LINE: usize = 1024;

/// Feeds all documents from `reader` to the sink.
pub(super) fn read(
    reader: TextReader<impl Read>,
    limits: Limits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let mut scanner = Scanner { reader, place: Position::START, left: limits.json, limits };
    loop {
        scanner.skip_whitespace()?;
        if scanner.terminal_line(sink)? {
            continue;
        }
        match scanner.peek()? {
            None => return Ok(()),
            Some(b'{') => {
                sink.summary.documents += 1;
                scanner.document(sink)?;
            }
            Some(b'[') => {
                sink.summary.documents += 1;
                scanner.items(sink, &ListContext::Nothing, &mut Vec::new())?;
                sink.end_of_document(true);
                sink.check_count()?;
            }
            Some(_) if scanner.fill()?.starts_with(BYTE_ORDER_MARK) => {
                scanner.take(BYTE_ORDER_MARK.len_utf8(), &mut String::new())?
            }
            Some(b'=') => scanner.logs()?,
            Some(b'#' | b'/') => scanner.line(&mut String::new())?,
            Some(byte) => return Err(scanner.unexpected(byte)),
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
    place: Position,
    /// Bytes remaining before the input size limit.
    left: u64,
    limits: Limits,
}

impl<R: Read> Scanner<R> {
    /// Returns the buffered text, which is empty at the end of the input.
    fn fill(&mut self) -> Result<&str, InputError> {
        self.reader.fill(self.place)
    }

    fn peek(&mut self) -> Result<Option<u8>, InputError> {
        Ok(self.fill()?.bytes().next())
    }

    /// Counts bytes against the input size limit.
    fn spend(&mut self, count: usize) -> Result<(), InputError> {
        self.left = self.left.checked_sub(count as u64).ok_or_else(|| {
            super::limit_exceeded("JSON input", self.limits.json)
                .with_hint("capture fewer kinds at a time: -f may be repeated")
        })?;
        Ok(())
    }

    /// Moves `count` bytes from the buffer to `out`.
    fn take(&mut self, count: usize, out: &mut String) -> Result<(), InputError> {
        self.spend(count)?;
        if out.len() + count > self.limits.object {
            return Err(super::limit_exceeded("object", self.limits.object as u64).at(self.place));
        }
        let place = self.place;
        let next = self.fill()?;
        let text = next.get(..count).unwrap_or(next);
        out.push_str(text);
        let taken = text.len();
        self.place = place.after(text.as_bytes());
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
            self.take(count, out)?;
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
            self.take(count, &mut skipped)?;
        }
    }

    /// Moves one JSON value to `out`. Consumes nothing if no value starts here.
    fn value(&mut self, out: &mut String) -> Result<(), InputError> {
        let start = out.len();
        let (mut depth, mut string, mut escaped) = (0_usize, false, false);
        loop {
            let place = self.place;
            let buffer = self.fill()?;
            if buffer.is_empty() {
                return Err(truncated("a value").at(place));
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
            self.take(count, out)?;
            if end.is_some() {
                return Ok(());
            }
        }
    }

    /// Builds the error for a byte that cannot start a document.
    fn unexpected(&self, byte: u8) -> InputError {
        let error = InputError::new(format!("expected an object, found {}", describe_byte(byte)))
            .at(self.place);
        error.with_hint(match byte {
            b'`' => CODE_FENCE_HINT,
            0 => encoding::MIXED_ENCODING_HINT,
            _ => "JSON input is one object after the other, each beginning with {",
        })
    }

    /// Skips a prompt, a warning or an error between documents. Returns whether there was one.
    fn terminal_line(&mut self, sink: &mut Sink<'_>) -> Result<bool, InputError> {
        let next = self.fill()?;
        let next = &next[..next.floor_char_boundary(MAX_TERMINAL_LINE)];
        if next.starts_with(['{', '=']) {
            return Ok(false);
        }
        let Some(line) = next.lines().next().and_then(TerminalLine::parse) else {
            return Ok(false);
        };
        sink.terminal_line(line);
        self.line(&mut String::new())?;
        Ok(true)
    }

    /// Skips a block of container logs in a cluster dump.
    fn logs(&mut self) -> Result<(), InputError> {
        let start = self.unexpected(b'=');
        let mut line = String::new();
        self.line(&mut line)?;
        if !line.starts_with(LOGS_START) {
            return Err(start);
        }
        self.reader.lenient(true);
        while !line.contains(LOGS_END) {
            line.clear();
            self.line(&mut line)?;
            if line.is_empty() {
                return Err(truncated("a container's logs").at(self.place));
            }
        }
        self.reader.lenient(false);
        Ok(())
    }

    /// Moves the rest of the line to `out`.
    fn line(&mut self, out: &mut String) -> Result<(), InputError> {
        while !out.ends_with('\n') {
            let next = self.fill()?;
            if next.is_empty() {
                return Ok(());
            }
            let count = next.find('\n').map_or(next.len(), |index| index + 1);
            self.take(count, out)?;
        }
        Ok(())
    }

    /// Reads one top-level object. The items of a list are streamed, and only its other fields are
    /// buffered.
    fn document(&mut self, sink: &mut Sink<'_>) -> Result<(), InputError> {
        let mut whole = Text::new(self.place);
        match self.fields(sink, &mut whole) {
            Ok(items) => sink.document(whole, items),
            // A missing quote or bracket consumes the rest of the input. Report the syntax error,
            // whose position is more useful than the end of the file.
            Err(error) => Err(match whole.syntax() {
                Some(syntax) if self.peek().is_ok_and(|byte| byte.is_none()) => syntax,
                _ => whole.show(error),
            }),
        }
    }

    fn fields(
        &mut self,
        sink: &mut Sink<'_>,
        whole: &mut Text,
    ) -> Result<Option<Vec<Text>>, InputError> {
        let mut items = None;
        self.take(1, &mut whole.text)?;
        loop {
            self.take_whitespace(&mut whole.text)?;
            match self.peek()? {
                None => return Err(truncated("an object").at(self.place)),
                Some(b'}') => {
                    self.take(1, &mut whole.text)?;
                    return Ok(items);
                }
                Some(b',' | b':') => self.take(1, &mut whole.text)?,
                Some(_) => {
                    let key = whole.text.len();
                    self.value(&mut whole.text)?;
                    if whole.text.len() == key {
                        return Err(InputError::new("expected a field or the end of the object")
                            .at(self.place)
                            .with_hint(super::SYNTAX_HINT));
                    }
                    if &whole.text[key..] != r#""items""# {
                        continue;
                    }
                    self.take_whitespace(&mut whole.text)?;
                    if self.peek()? != Some(b':') {
                        continue;
                    }
                    self.take(1, &mut whole.text)?;
                    self.take_whitespace(&mut whole.text)?;
                    if self.peek()? == Some(b'[') {
                        items.get_or_insert_default();
                        let around = whole.head_so_far();
                        self.items(sink, &around, items.get_or_insert_default())?;
                        whole.text.push_str("[]");
                        whole.cuts.push((whole.text.len(), self.place));
                    } else if self.fill()?.starts_with("null") {
                        // Go encodes a nil slice as `null`.
                        items.get_or_insert_default();
                    }
                }
            }
        }
    }

    /// Feeds the items of an array to the sink. Items that must wait for the list's kind go to
    /// `held`.
    fn items(
        &mut self,
        sink: &mut Sink<'_>,
        around: &ListContext,
        held: &mut Vec<Text>,
    ) -> Result<(), InputError> {
        let mut waiting = 0;
        self.take(1, &mut String::new())?;
        let mut first = true;
        loop {
            self.skip_whitespace()?;
            match (self.peek()?, first) {
                (None, _) => return Err(truncated("a list").at(self.place)),
                (Some(b']'), _) => return self.take(1, &mut String::new()),
                (Some(b','), false) => {
                    self.take(1, &mut String::new())?;
                    self.skip_whitespace()?;
                }
                (Some(_), true) => {}
                (Some(byte), false) => {
                    let error = InputError::new(format!(
                        "expected `,` or `]`, found {}",
                        describe_byte(byte)
                    ))
                    .at(self.place);
                    let place = self.place;
                    return Err(error
                        .with_hint(super::SYNTAX_HINT)
                        .with_excerpt(self.fill()?, place));
                }
            }
            first = false;
            if self.try_buffered_item(sink, around)? {
                continue;
            }
            let mut item = Text::new(self.place);
            match self.value(&mut item.text) {
                Ok(()) if item.text.is_empty() => {
                    return Err(InputError::new("expected an item of the list")
                        .at(self.place)
                        .with_hint(super::SYNTAX_HINT));
                }
                Ok(()) => {}
                Err(error) => return Err(item.syntax().unwrap_or_else(|| item.show(error))),
            }
            if let Some(item) = sink.item(item, around)? {
                waiting += item.text.len();
                if waiting > self.limits.object {
                    return Err(super::limit_exceeded(
                        "list whose items come before its kind",
                        self.limits.object as u64,
                    )
                    .with_hint("put `kind` and `apiVersion` before `items`"));
                }
                held.push(item);
            }
        }
    }

    /// Tries the fast path, which parses a fully buffered item of a supported kind once, in place.
    /// Returns false if the caller must read the item instead.
    fn try_buffered_item(
        &mut self,
        sink: &mut Sink<'_>,
        around: &ListContext,
    ) -> Result<bool, InputError> {
        let place = self.place;
        let buffer = self.fill()?;
        let Some(length) = sink.first(buffer, around) else {
            return Ok(false);
        };
        self.place = place.after(&buffer.as_bytes()[..length]);
        self.reader.consume(length);
        self.spend(length)?;
        Ok(true)
    }
}

fn truncated(what: &str) -> InputError {
    InputError::new(format!("the input ends in the middle of {what}"))
        .with_hint("the input is cut: capture it again")
}

/// The source text of one JSON value.
struct Text {
    start: Position,
    text: String,
    /// For each removed `items` array, the offset in `text` after it and the matching input
    /// position.
    cuts: Vec<(usize, Position)>,
}

impl Text {
    fn new(start: Position) -> Self {
        Self { start, text: String::new(), cuts: Vec::new() }
    }

    /// Maps an offset in `text` to its position in the input.
    fn place(&self, offset: usize) -> Position {
        let cut = self.cuts.iter().rfind(|(from, _)| *from <= offset);
        let (from, start) = cut.copied().unwrap_or((0, self.start));
        start.after(&self.text.as_bytes()[from..offset.clamp(from, self.text.len())])
    }

    /// Returns the first syntax error in the text, ignoring an unexpected end.
    fn syntax(&self) -> Option<InputError> {
        let error = serde_json::from_str::<IgnoredAny>(&self.text).err()?;
        error.is_syntax().then(|| self.parse_error(&error))
    }

    fn parse_error(&self, error: &serde_json::Error) -> InputError {
        let message = error.to_string();
        let message =
            message.rsplit_once(" at line ").map_or(message.as_str(), |(message, _)| message);
        let lines = self.text.split_inclusive('\n').take(error.line().saturating_sub(1));
        let offset = lines.map(str::len).sum::<usize>() + error.column().saturating_sub(1);
        let wrong =
            InputError::new(format!("not JSON: {}", plain(message))).with_hint(super::SYNTAX_HINT);
        self.show(wrong.at(self.place(offset)))
    }

    /// Attaches the source line to an error, unless the line was in a removed `items` array.
    fn show(&self, error: InputError) -> InputError {
        let Some(place) = error.place else { return error };
        let next = self.cuts.partition_point(|(_, start)| *start <= place);
        let (from, start) = next.checked_sub(1).map_or((0, self.start), |last| self.cuts[last]);
        let to = self.cuts.get(next).map_or(self.text.len(), |(offset, _)| *offset);
        error.with_excerpt(&self.text[from..to], start)
    }

    /// Derives the list context from the fields read so far.
    fn head_so_far(&self) -> ListContext {
        let text = format!("{}null}}", self.text);
        serde_json::from_str(&text).map_or(ListContext::Unknown, |head| ListContext::of(&head))
    }

    /// Parses the text again on a slower path, to find the field with the wrong type.
    ///
    /// This succeeds if the only problem was a duplicate key. The last value wins, as in the API
    /// server.
    fn explain<T>(
        &self,
        error: &serde_json::Error,
        kind: Option<Kind>,
        load: impl FnOnce(&Node) -> Result<T, TypeMismatch>,
    ) -> Result<T, InputError> {
        if !error.is_data() {
            return Err(self.parse_error(error));
        }
        let text = self.text.as_str();
        let node = serde_json::from_str::<Value>(text)
            .map(Node::from)
            .map_err(|error| self.parse_error(&error))?;
        load(&node).map_err(|mismatch| {
            let offset = locate(text, &mismatch.steps)
                .map_or(0, |value| value.as_ptr().addr() - text.as_ptr().addr());
            self.show(super::wrong_type(&node, kind, &mismatch).at(self.place(offset)))
        })
    }
}

/// Returns the source text of the value at a path. `steps` is ordered innermost first.
fn locate<'a>(text: &'a str, steps: &[Step]) -> Option<&'a str> {
    let mut text = text;
    for step in steps.iter().rev() {
        let value: &RawValue = match step {
            Step::Field(name) => {
                serde_json::from_str::<BTreeMap<String, &RawValue>>(text).ok()?.remove(name)?
            }
            Step::Index(index) => {
                serde_json::from_str::<Vec<&RawValue>>(text).ok()?.get(*index).copied()?
            }
        };
        text = value.get();
    }
    Some(text)
}

impl Item for Text {
    fn part<T: DeserializeOwned>(&self) -> Result<T, InputError> {
        serde_json::from_str(&self.text)
            .or_else(|error| self.explain(&error, None, |node| T::deserialize(node)))
    }

    fn load(self, kind: Kind, listings: &mut Listings) -> Result<(), InputError> {
        match listings.insert(kind, &mut Deserializer::from_str(&self.text)) {
            Ok(()) => Ok(()),
            Err(error) => self.explain(&error, Some(kind), |node| listings.insert(kind, node)),
        }
    }

    fn list(self, sink: &mut Sink<'_>) -> Result<(), InputError> {
        let limits = Limits { json: u64::MAX, ..Limits::DEFAULT };
        Scanner {
            reader: TextReader::new(self.text, io::empty()),
            place: self.start,
            left: u64::MAX,
            limits,
        }
        .document(sink)
    }

    fn with_position(&self, error: InputError) -> InputError {
        self.show(error.at(self.start))
    }
}
