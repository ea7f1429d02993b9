//! Escapes text for HTML. The page and its pictures write cluster text only through [`Markup`].

use crate::render::spans::{TextSpan, split_spans};
use crate::render::style::Tint;
use crate::text::escape;

/// Builds the inline elements of an HTML page.
#[derive(Clone, Copy, Debug)]
pub(super) struct Markup {
    /// Whether to escape all non-ASCII characters.
    pub ascii: bool,
}

impl Markup {
    /// Escapes text for use in an element or a quoted attribute.
    pub(super) fn escape(self, text: &str) -> String {
        let text = escape(text, self.ascii);
        let mut escaped = String::with_capacity(text.len() + 16);
        for character in text.chars() {
            match character {
                '&' => escaped.push_str("&amp;"),
                '<' => escaped.push_str("&lt;"),
                '>' => escaped.push_str("&gt;"),
                '"' => escaped.push_str("&quot;"),
                '\'' => escaped.push_str("&#39;"),
                _ => escaped.push(character),
            }
        }
        escaped
    }

    /// Escapes a sentence. Backtick spans become code, and names stay on one line.
    pub(super) fn prose(self, text: &str) -> String {
        let parts = split_spans(text).into_iter().map(|span| match span {
            TextSpan::Text(text) => self.keep_names_unbroken(text),
            TextSpan::Code(code) => format!("<code>{}</code>", self.escape(code)),
        });
        parts.collect()
    }

    /// Keeps each name in one piece, because browsers break lines at hyphens and slashes.
    fn keep_names_unbroken(self, text: &str) -> String {
        let words = text.split(' ').map(|word| match is_name(word) {
            true => format!("<span class=\"name\">{}</span>", self.escape(word)),
            false => self.escape(word),
        });
        words.collect::<Vec<_>>().join(" ")
    }

    /// Builds a short status. The stylesheet gives each tint its own icon as well as its color.
    pub(super) fn status(self, text: &str, tint: Option<Tint>) -> String {
        match tint {
            Some(tint) => {
                format!("<span class=\"status {}\">{}</span>", css_class(tint), self.prose(text))
            }
            None => self.prose(text),
        }
    }

    /// Builds a boxed name with an optional remark.
    pub(super) fn chip(self, name: &str, remark: &str, tint: Option<Tint>) -> String {
        let tint = tint.map_or_else(String::new, |tint| format!(" {}", css_class(tint)));
        let remark = match remark {
            "" => String::new(),
            remark => format!(" <small>{}</small>", self.escape(remark)),
        };
        format!("<span class=\"chip{tint}\">{}{remark}</span>", self.escape(name))
    }
}

fn is_name(word: &str) -> bool {
    word.len() > 1
        && word.contains(['-', '/'])
        && word.chars().all(|sign| sign.is_ascii_alphanumeric() || "-/._:=,;()*".contains(sign))
}

/// Returns the CSS class of a tint.
pub(super) const fn css_class(tint: Tint) -> &'static str {
    match tint {
        Tint::Good => "good",
        Tint::Risk => "risk",
        Tint::Unknown => "unknown",
        Tint::Bad => "bad",
        Tint::Faint => "faint",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MARKUP: Markup = Markup { ascii: false };

    #[test]
    fn text_stays_text() {
        assert_eq!(MARKUP.escape("<script>\"&'"), "&lt;script&gt;&quot;&amp;&#39;");
        assert_eq!(MARKUP.escape("a\n\u{202e}\u{1b}b"), "a\\u{a}\\u{202e}\\u{1b}b");
    }

    #[test]
    fn prose_marks_code_and_names() {
        assert_eq!(
            MARKUP.prose("run `a <b>` on cp-1."),
            "run <code>a &lt;b&gt;</code> on <span class=\"name\">cp-1.</span>"
        );
    }
}
