//! Finds the code spans that messages mark with backticks.

/// A part of a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TextSpan<'a> {
    Text(&'a str),
    /// The text between two backticks.
    Code(&'a str),
}

/// Splits text into plain text and code. A code span must start a word, so a backtick inside a name
/// stays text.
pub(super) fn split_spans(text: &str) -> Vec<TextSpan<'_>> {
    let mut spans = Vec::new();
    let (mut plain_from, mut open) = (0, None);
    for (index, _) in text.match_indices('`') {
        match open.take() {
            Some(start) if index > start + 1 => {
                spans.push(TextSpan::Text(&text[plain_from..start]));
                spans.push(TextSpan::Code(&text[start + 1..index]));
                plain_from = index + 1;
            }
            Some(_) => {}
            None if index == 0 || text[..index].ends_with([' ', '(']) => open = Some(index),
            None => {}
        }
    }
    spans.push(TextSpan::Text(&text[plain_from..]));
    spans
}

#[cfg(test)]
mod tests {
    use super::TextSpan::{Code, Text};
    use super::*;

    #[test]
    fn only_paired_backticks_at_the_start_of_a_word_are_code() {
        assert_eq!(split_spans("run `a b`."), [Text("run "), Code("a b"), Text(".")]);
        for text in ["a`b`c", "one ` alone", "`` empty", ""] {
            assert_eq!(split_spans(text), [Text(text)]);
        }
    }
}
