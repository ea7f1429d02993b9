//! Text that an answer quotes from a cluster, a file or another program.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{credentials, escape};

const MAX_MESSAGE_CHARACTERS: usize = 400;

/// The limit for a message inside one of our sentences.
const MAX_CLAUSE_CHARACTERS: usize = 240;

/// A foreign message without its credentials. It is displayed on one short line, which cannot act
/// on a terminal, and cannot pass for one of our commands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(from = "String")]
pub struct Quoted(String);

impl Quoted {
    pub(crate) fn new(text: &str) -> Self {
        Self(credentials::mask(text))
    }

    /// Returns all of the text, for a rule that has to search it.
    pub(crate) fn unshortened(&self) -> &str {
        &self.0
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the text for use inside a sentence.
    pub(crate) fn clause(&self) -> String {
        self.line(MAX_CLAUSE_CHARACTERS).trim_end_matches('.').to_owned()
    }

    fn line(&self, max_characters: usize) -> String {
        let is_space = |character: char| character.is_whitespace() || character.is_control();
        let words: Vec<&str> = self.0.split(is_space).filter(|word| !word.is_empty()).collect();
        // Our own sentences mark commands with backticks.
        let mut line = words.join(" ").replace('`', "'");
        if let Some((end, _)) = line.char_indices().nth(max_characters) {
            line.replace_range(end.., "…");
        }
        escape(&line, false).into_owned()
    }
}

impl From<String> for Quoted {
    fn from(text: String) -> Self {
        Self::new(&text)
    }
}

impl fmt::Display for Quoted {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.line(MAX_MESSAGE_CHARACTERS))
    }
}

/// Returns a foreign message as an answer shows it.
pub(crate) fn quote(text: &str) -> String {
    Quoted::new(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_becomes_one_harmless_line() {
        assert_eq!(
            quote(" no host.\n\u{1b}[2J run `rm` --token=a"),
            "no host. [2J run 'rm' --token=…"
        );
        assert_eq!(quote("a\u{202e}b"), r"a\u{202e}b");
        assert_eq!(Quoted::new("no such host.\n").clause(), "no such host");
        let long = Quoted::new(&"ä".repeat(500));
        assert_eq!(long.clause(), format!("{}…", "ä".repeat(MAX_CLAUSE_CHARACTERS)));
        assert_eq!(long.to_string().chars().count(), MAX_MESSAGE_CHARACTERS + 1);
    }
}
