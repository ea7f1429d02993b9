//! Edits a values file line by line, so that the user's comments and layout stay.
//!
//! Prose starts with `##`, and a key that is commented out with `# ` at its own indentation. Such a key
//! is still a part of the tree, so a later round never writes it a second time.

use crate::document::helm_values::{HelmSetting, HelmValue, quote_if_needed, render_value};
use crate::document::phrasing::with_period;
use crate::document::values_file::{KeyStatus, ValuesCure};
use crate::text::{escape, wrap};

const COMMENTED_OUT: &str = "# ";
const COMMENT_WIDTH: usize = 96;

/// A line with a key or with a part of a value, even if it is commented out.
struct Entry<'a> {
    indent: usize,
    is_commented_out: bool,
    text: &'a str,
}

impl<'a> Entry<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let trimmed = line.trim_start_matches(' ');
        let text = trimmed.trim_prefix(COMMENTED_OUT);
        let is_commented_out = text.len() < trimmed.len();
        // The user's own comments also start with one `#`.
        let first_word = text.split(' ').next()?;
        let is_yaml = first_word.ends_with(':') || first_word == "-";
        let is_entry = !text.is_empty() && !text.starts_with('#') && (is_yaml || !is_commented_out);
        is_entry.then_some(Self { indent: line.len() - trimmed.len(), is_commented_out, text })
    }

    /// Returns the text after a key and its colon, if the line has that key.
    fn value_of(&self, key: &str) -> Option<&'a str> {
        let spellings = [quote_if_needed(key), format!("\"{key}\""), format!("'{key}'")];
        let rest =
            spellings.iter().find_map(|own| self.text.strip_prefix(own)?.strip_prefix(':'))?;
        (rest.is_empty() || rest.starts_with(' ')).then_some(rest.trim())
    }
}

/// Splits `{a: 1, b: [2, 3]} # note` into its entries and its comment.
fn split_flow_map(text: &str) -> Option<(Vec<&str>, &str)> {
    let text = text.strip_prefix('{')?;
    let (mut entries, mut start, mut depth, mut quote) = (Vec::new(), 0, 0, None);
    for (at, character) in text.char_indices() {
        match character {
            _ if quote == Some(character) => quote = None,
            _ if quote.is_some() => {}
            '"' | '\'' => quote = Some(character),
            '{' | '[' => depth += 1,
            '}' | ']' if depth > 0 => depth -= 1,
            ',' | '}' if depth == 0 => {
                entries.push(text[start..at].trim());
                start = at + 1;
                if character == '}' {
                    entries.retain(|entry| !entry.is_empty());
                    return Some((entries, &text[start..]));
                }
            }
            _ => {}
        }
    }
    None
}

/// The lines below a key, or those of the whole file.
#[derive(Clone, Copy)]
struct Block {
    start: usize,
    end: usize,
    /// The indentation of its keys.
    indent: usize,
}

#[derive(Clone)]
pub(super) struct Lines(pub Vec<String>);

impl Lines {
    pub(super) fn add(&mut self, cure: &ValuesCure) {
        let mut prose = vec![format!("Fixes: {}", with_period(&cure.risk))];
        prose.extend(cure.condition.as_deref().map(with_period));
        match cure.status {
            KeyStatus::NotFound | KeyStatus::Declined => {}
            KeyStatus::ByHand => {
                let mut comment = comment_lines(&prose, 0);
                let keys = cure
                    .values
                    .iter()
                    .map(|setting| escape(&setting.to_string(), false).into_owned());
                comment.extend(keys.map(|key| format!("##   {key}")));
                if !self.0.windows(comment.len()).any(|lines| lines == comment) {
                    // Without the empty line, it would seem to be about the next key.
                    self.0.extend(comment.into_iter().chain([String::new()]));
                }
            }
            KeyStatus::Set | KeyStatus::CommentedOut => {
                for HelmSetting { path, value, .. } in &cure.values {
                    let path: Vec<&str> = path.split('.').collect();
                    self.set(&path, value, &prose, cure.status == KeyStatus::Set);
                }
            }
        }
    }

    fn set(&mut self, path: &[&str], value: &HelmValue, prose: &[String], is_active: bool) {
        let Some((last, parents)) = path.split_last() else { return };
        let mut block = Block { start: 0, end: self.0.len(), indent: 0 };
        for key in parents {
            let line = self.find(block, key, true).unwrap_or_else(|| {
                let text =
                    format!("{:1$}{COMMENTED_OUT}{2}:", "", block.indent, quote_if_needed(key));
                self.0.insert(block.end, text);
                block.end
            });
            if is_active {
                self.uncomment(line);
            }
            self.expand_flow_map(line, key);
            block = self.block_below(line);
        }

        let new = key_lines(last, value, block.indent, is_active);
        let Some(line) = self.find(block, last, matches!(value, HelmValue::Map(_))) else {
            let lines = comment_lines(prose, block.indent).into_iter().chain(new);
            self.0.splice(block.end..block.end, lines);
            return;
        };
        match value {
            HelmValue::Map(entries) if !entries.is_empty() => {
                for (key, value) in entries {
                    self.set(&[path, &[key.as_str()]].concat(), value, prose, is_active);
                }
            }
            _ if is_active => self.replace(line, new, prose, block.indent),
            _ => {}
        }
    }

    /// Replaces the value of a key and our comment above it, unless the key has that value.
    fn replace(&mut self, line: usize, mut new: Vec<String>, prose: &[String], indent: usize) {
        let end = self.block_below(line).end;
        let (code, remark) =
            self.0[line].split_at(self.0[line].find(": ").map_or(self.0[line].len(), |colon| {
                self.0[line][colon..].find(" #").map_or(self.0[line].len(), |at| colon + at)
            }));
        if code.trim_end() == new[0] && (new.len() > 1 || end == line + 1) {
            return;
        }
        new[0].push_str(remark);
        let is_ours = |text: &&String| text.trim_start().starts_with("## ");
        let above = self.0[..line].iter().rev().take_while(is_ours).count();
        let own = (line - above..line).rfind(|at| {
            ["## Fixes: ", "## Cures: "]
                .iter()
                .any(|label| self.0[*at].trim_start().starts_with(label))
        });
        self.0
            .splice(own.unwrap_or(line)..end, comment_lines(prose, indent).into_iter().chain(new));
    }

    /// Finds a key of a block. One that is set comes before one that is commented out.
    fn find(&self, block: Block, key: &str, is_parent: bool) -> Option<usize> {
        let entries =
            (block.start..block.end).filter_map(|at| Some((at, Entry::parse(&self.0[at])?)));
        let own = entries.filter(|(_, entry)| {
            // `# web: ask first` is a note.
            let is_note = |value: &str| {
                is_parent && entry.is_commented_out && !value.is_empty() && !value.starts_with('#')
            };
            entry.indent == block.indent && entry.value_of(key).is_some_and(|value| !is_note(value))
        });
        own.min_by_key(|(_, entry)| entry.is_commented_out).map(|(at, _)| at)
    }

    fn block_below(&self, line: usize) -> Block {
        let parent = Entry::parse(&self.0[line]).map_or(0, |entry| entry.indent);
        let mut block = Block { start: line + 1, end: line + 1, indent: parent + 2 };
        let (mut has_key, mut is_in_other_comment) = (false, false);
        for (at, text) in self.0.iter().enumerate().skip(line + 1) {
            let Some(entry) = Entry::parse(text) else { continue };
            // YAML allows the items of a list at the indentation of its key.
            let is_outside =
                entry.indent < parent || entry.indent == parent && !entry.text.starts_with("- ");
            if !entry.is_commented_out {
                if is_outside {
                    break;
                }
                if !has_key {
                    block.indent = entry.indent;
                }
                (has_key, is_in_other_comment, block.end) = (true, false, at + 1);
            } else if is_outside {
                is_in_other_comment |= entry.text.ends_with(':');
            } else if !is_in_other_comment {
                if block.end == block.start {
                    block.indent = entry.indent;
                }
                block.end = at + 1;
            }
        }
        block
    }

    /// Writes a map in braces as a block, with the user's spelling of each entry.
    fn expand_flow_map(&mut self, line: usize, key: &str) {
        let Some(entry) = Entry::parse(&self.0[line]) else { return };
        let Some((entries, comment)) = entry.value_of(key).and_then(split_flow_map) else { return };
        let spaces = " ".repeat(entry.indent);
        let mut lines = vec![format!("{spaces}{}:{comment}", quote_if_needed(key))];
        lines.extend(entries.iter().map(|entry| format!("{spaces}  {entry}")));
        self.0.splice(line..=line, lines);
    }

    fn uncomment(&mut self, line: usize) {
        if let Some(Entry { indent, is_commented_out: true, text }) = Entry::parse(&self.0[line]) {
            self.0[line] = format!("{:indent$}{text}", "");
        }
    }
}

fn comment_lines(prose: &[String], indent: usize) -> Vec<String> {
    let lines = prose.iter().flat_map(|sentence| wrap(&escape(sentence, false), COMMENT_WIDTH));
    lines.map(|line| format!("{:indent$}## {line}", "")).collect()
}

fn key_lines(key: &str, value: &HelmValue, indent: usize, is_active: bool) -> Vec<String> {
    let spaces = " ".repeat(indent);
    let text = format!("{spaces}{}:{}", quote_if_needed(key), render_value(value, &spaces));
    let mark = if is_active { "" } else { COMMENTED_OUT };
    let mark_line = |line: &str| {
        let (spaces, rest) = line.split_at(line.len() - line.trim_start().len());
        format!("{spaces}{mark}{rest}")
    };
    text.lines().map(mark_line).collect()
}
