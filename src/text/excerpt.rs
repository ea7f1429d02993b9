//! Renders a source line with part of it underlined, as in compiler diagnostics.

use std::ops::Range;

use super::credentials::Credentials;
use super::{escape, width};

/// A source line with a highlighted range.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    /// The 1-based line number.
    pub line: usize,
    /// The text of the line. An answer shows only [`Self::masked`].
    pub text: String,
    /// The highlighted byte range of `text`.
    pub marked: Range<usize>,
    pub(crate) credentials: Credentials,
}

impl Excerpt {
    /// Returns the 1-based column of the highlight, counted in characters.
    pub fn column(&self) -> usize {
        self.slice(0..self.marked.start).chars().count() + 1
    }

    /// Returns the line without its credentials.
    pub(crate) fn masked(&self) -> String {
        self.credentials.hide(&self.text, 0..self.text.len())
    }

    /// Renders the numbered line and a row of carets below it. A long line is cropped around the
    /// highlight.
    pub fn render(&self, columns: usize, ascii: bool) -> [String; 2] {
        let number = self.line.to_string();
        let room = columns.saturating_sub(number.len() + 3).max(8);
        let [mut before, marked, after] =
            [0..self.marked.start, self.marked.clone(), self.marked.end..self.text.len()]
                .map(|part| escape(&self.credentials.hide(&self.text, part), ascii).into_owned());
        // Crop from the left until the highlight fits, or has half of the width.
        while width(&before) + width(&marked).min(room / 2) > room {
            before.remove(0);
        }
        let shown: String = fitting_prefix(&format!("{before}{marked}{after}"), room);
        let caret = "^".repeat(width(&marked).clamp(1, (room - width(&before)).max(1)));
        let gap = " ".repeat(number.len());
        let indent = " ".repeat(width(&before));
        [format!("{number} | {}", shown.trim_end()), format!("{gap} | {indent}{caret}")]
    }

    fn slice(&self, range: Range<usize>) -> &str {
        self.text.get(range).unwrap_or_default()
    }
}

/// Returns the longest prefix that fits in `columns`.
fn fitting_prefix(text: &str, columns: usize) -> String {
    let mut shown = String::new();
    for character in text.chars() {
        shown.push(character);
        if width(&shown) > columns {
            shown.pop();
            break;
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    fn excerpt(text: &str, part: &str) -> Excerpt {
        let start = text.find(part).unwrap();
        let credentials = Credentials::in_file(text);
        Excerpt { line: 12, text: text.to_owned(), marked: start..start + part.len(), credentials }
    }

    #[test]
    fn underlines_the_marked_range() {
        let shown = excerpt("  enabled: true", "enabled");
        assert_eq!(shown.render(80, false), ["12 |   enabled: true", "   |   ^^^^^^^"]);
        assert_eq!(shown.column(), 3);
        assert_eq!(excerpt("ä\tb: 1", "b").render(80, false), ["12 | ä\\u{9}b: 1", "   |       ^"]);
    }

    #[test]
    fn the_mark_follows_a_hidden_credential() {
        let shown = excerpt("a: {token: abcdef, b: 1}", "b: 1").render(80, false);
        assert_eq!(shown, ["12 | a: {token: … b: 1}", "   |              ^^^^"]);
    }

    #[test]
    fn long_lines_are_cropped_around_the_mark() {
        let long = format!("{}key: {}", " ".repeat(60), "x".repeat(90));
        for columns in 20..100 {
            for line in excerpt(&long, "key").render(columns, false) {
                assert!(width(&line) <= columns, "{columns}: {line}");
            }
            let lines = excerpt(&long, "key").render(columns, false);
            let at = lines[1].find('^').unwrap();
            assert!(lines[0][at..].starts_with("key"), "{columns}: {lines:?}");
        }
    }
}
