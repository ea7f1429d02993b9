//! The error for unreadable input files, with a position, an excerpt and a hint.

use std::fmt;

use crate::text::credentials::Credentials;
use crate::text::{escape, is_printable, width};

use super::hint::Hint;
use super::position::Position;

/// Maximum number of characters shown from a line of the input.
const MAX_SHOWN_CHARS: usize = 120;

/// An error in an input file.
///
/// The first line of its `Display` output is a complete message. If there is an excerpt, two more
/// lines show it with a caret.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub struct InputError {
    /// The file name, or "standard input".
    pub input: String,
    pub position: Option<Position>,
    /// The 1-based document number. `None` if the input has a single document.
    pub document: Option<u32>,
    /// The error message.
    pub message: String,
    /// The sanitized source line at `position`, and the 0-based display column of the error in it.
    pub excerpt: Option<Box<(String, u32)>>,
    hint: Option<Hint>,
}

impl InputError {
    pub(super) fn new(message: impl Into<String>) -> Self {
        Self {
            input: String::new(),
            position: None,
            document: None,
            message: message.into(),
            excerpt: None,
            hint: None,
        }
    }

    /// Returns advice on how to fix the error.
    pub fn hint(&self) -> Option<Hint> {
        self.hint.clone()
    }

    pub(super) fn with_hint(mut self, hint: impl Into<Hint>) -> Self {
        self.hint.get_or_insert(hint.into());
        self
    }

    pub(super) fn with_input(mut self, input: &str) -> Self {
        self.input = escape(input, false).into_owned();
        self
    }

    /// Sets the input, unless a file inside it is named already.
    pub(super) fn or_input(self, input: &str) -> Self {
        if self.input.is_empty() { self.with_input(input) } else { self }
    }

    pub(super) fn at(mut self, position: Position) -> Self {
        self.position.get_or_insert(position);
        self
    }

    /// Attaches the source line of the error from `text`, which begins at `start` in the input.
    /// Does nothing if the line is not in `text`, or if there already is an excerpt.
    pub(super) fn with_excerpt(mut self, text: &str, start: Position) -> Self {
        let Some(position) = self.position.filter(|_| self.excerpt.is_none()) else {
            return self;
        };
        let Some(line) = position
            .line
            .checked_sub(start.line)
            .and_then(|index| text.lines().nth(index as usize))
        else {
            return self;
        };
        let offset = if position.line == start.line { start.column } else { 1 };
        let column = position.column.saturating_sub(offset) as usize;
        if line.chars().nth(column.saturating_sub(1)).is_none() {
            return self;
        }

        let Some(place) = text.substr_range(line) else { return self };
        let mark = place.start + line.char_indices().nth(column).map_or(line.len(), |(at, _)| at);
        let credentials = Credentials::in_file(text);
        let column = credentials.hide(text, place.start..mark).chars().count();
        let line = credentials.hide(text, place.start..place.end);
        let skipped = column.saturating_sub(MAX_SHOWN_CHARS / 2);
        let shown: String = line
            .chars()
            .skip(skipped)
            .take(MAX_SHOWN_CHARS)
            .map(|character| if is_printable(character) { character } else { ' ' })
            .collect();
        if !shown.trim().is_empty() {
            // Use the display width, because CJK characters take two columns.
            let before: String = shown.chars().take(column - skipped).collect();
            self.excerpt = Some(Box::new((shown, u32::try_from(width(&before)).unwrap_or(0))));
        }
        self
    }
}

impl fmt::Display for InputError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "cannot read {}", self.input)?;
        if let Some(position) = self.position {
            write!(formatter, ", line {}, column {}", position.line, position.column)?;
        }
        if let Some(document) = self.document {
            write!(formatter, " (document {document})")?;
        }
        write!(formatter, ": {}", self.message)?;
        if let (Some(excerpt), Some(position)) = (&self.excerpt, self.position) {
            let (line, column) = &**excerpt;
            let number = position.line.to_string();
            write!(
                formatter,
                "\n  {number} | {line}\n  {:width$} | {:>caret$}",
                "",
                "^",
                width = number.len(),
                caret = *column as usize + 1
            )?;
        }
        Ok(())
    }
}
