//! Renders `-o markdown`: GitHub-flavored Markdown to paste into a ticket.

use std::io::{self, Write};

use super::page::UNDO_LABEL;
use crate::document::helm_values::ReleaseValues;
use crate::render::findings::FindingItem;
use crate::render::helm_values;
use crate::render::page::{self, Block, Headline, Page, Prose};
use crate::render::pictures::grid::{Grid, TextGrid};
use crate::render::risk_block::RiskBlock;
use crate::render::spans::{TextSpan, split_spans};
use crate::render::table::{Cell, Table};
use crate::text::{escape, shell};

/// Writes the page, starting with a level-two heading.
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write(page: &Page, ascii: bool, out: &mut dyn Write) -> io::Result<()> {
    let mut markdown = MarkdownWriter { ascii, blocks: Vec::new() };
    markdown.push_block(format!("## {}", markdown.escape(&page.title)));
    for (section, heading) in page.sections_with_headings() {
        if let Some(heading) = heading {
            markdown.push_block(format!("### {heading}"));
        }
        markdown.push_all(&section.blocks);
    }
    let mut previous: Option<&str> = None;
    for block in &markdown.blocks {
        match previous {
            // Consecutive list items need no blank line between them.
            Some(previous) if !(is_list_item(previous) && is_list_item(block)) => writeln!(out)?,
            _ => {}
        }
        writeln!(out, "{block}")?;
        previous = Some(block);
    }
    Ok(())
}

struct MarkdownWriter {
    ascii: bool,
    blocks: Vec<String>,
}

impl MarkdownWriter {
    fn push_block(&mut self, text: String) {
        self.blocks.push(text);
    }

    fn push_all(&mut self, blocks: &[Block]) {
        for paragraph in page::paragraphs(blocks) {
            let Some(block) = paragraph.first() else { continue };
            match block {
                Block::Headline(headline) => self.push_headline(headline),
                Block::Risk(risk) => self.push_risk(risk),
                Block::Findings(items) => items.iter().for_each(|item| self.push_item(item)),
                Block::Table(table) => self.push_table(table),
                Block::Grid { grid, list } => match grid.for_markdown(self.ascii) {
                    Some(cells) => self.push_grid(grid, &cells),
                    None => self.push_all(list),
                },
                Block::Prose(prose) => self.push_prose(prose),
                // Demote the headings so that they nest under the page title.
                Block::Markdown(text) => self.push_block(text.replace("\n## ", "\n### ")),
                Block::Values(values) => self.blocks.extend(self.format_values(values)),
                Block::Task(text) => self.push_block(format!("- [ ] {}", self.escape(text))),
                Block::TicketOnly(blocks) => self.push_all(blocks),
                Block::Command { label, .. } => {
                    if !label.is_empty() {
                        self.push_block(format!("**{}:**", self.escape(label)));
                    }
                    self.blocks.extend(fenced_block(page::command_lines(paragraph), self.ascii));
                }
            }
        }
    }

    /// Escapes a sentence, but keeps its code spans.
    fn escape(&self, text: &str) -> String {
        let mut shown = String::new();
        for span in split_spans(text.trim()) {
            match span {
                // In a table, `|` ends the cell even inside a code span.
                TextSpan::Code(text) if text.contains('|') => {
                    shown += &escape_markdown(text, self.ascii)
                }
                TextSpan::Code(text) => shown += &code_span(text, self.ascii),
                TextSpan::Text(text) => {
                    shown.extend(text.starts_with(' ').then_some(' '));
                    shown += &escape_markdown(text, self.ascii);
                    shown.extend(text.trim_start().ends_with(' ').then_some(' '));
                }
            }
        }
        shown
    }

    fn format_labelled(&self, label: &str, text: &str) -> String {
        if label.is_empty() {
            self.escape(text)
        } else {
            format!("**{}:** {}", self.escape(label), self.escape(text))
        }
    }

    fn format_values(&self, values: &ReleaseValues) -> [String; 2] {
        let (label, lines) = helm_values::label_and_lines(values, self.ascii);
        [format!("**{}:**", self.escape(&label)), fence("yaml", &lines.join("\n"))]
    }

    fn push_headline(&mut self, headline: &Headline) {
        headline.blocks().iter().for_each(|block| self.push_risk(block));
        headline.notes.iter().for_each(|note| self.push_prose(note));
    }

    fn push_risk(&mut self, risk: &RiskBlock) {
        let code = risk.code.map(|code| format!(" `{}`", code.as_str())).unwrap_or_default();
        self.push_block(format!("**{}** {}{code}", risk.label, self.escape(&risk.effect)));
        for line in risk.lines() {
            self.push_block(format!("- {}", self.format_labelled(&line.label, &line.text)));
        }
    }

    fn push_prose(&mut self, prose: &Prose) {
        let text = self.format_labelled(&prose.label, &prose.text);
        self.push_block(match prose.depth.checked_sub(1) {
            None => text,
            Some(steps) => format!("{}- {text}", "  ".repeat(steps)),
        });
    }

    /// Adds a finding: a list item if it has only a title, otherwise a title followed by
    /// paragraphs.
    fn push_item(&mut self, item: &FindingItem) {
        let details = self.item_details(item);
        let title = format!(
            "**{}** `{}` {}",
            item.severity.as_str(),
            item.code.as_str(),
            self.escape(&item.subject)
        );
        self.push_block(if details.is_empty() { format!("- {title}") } else { title });
        self.blocks.extend(details);
    }

    fn item_details(&self, item: &FindingItem) -> Vec<String> {
        let mut blocks = Vec::new();
        if let Some(place) = &item.location {
            blocks.push(code_span(&place.excerpt.text, self.ascii));
        }
        if !item.message.is_empty() {
            blocks.push(self.escape(&item.message));
        }
        let remedy = &item.remedy;
        if !remedy.text.is_empty() {
            blocks.push(self.format_labelled("Fix", &remedy.text_before_command()));
        }
        blocks.extend(remedy.releases().iter().flat_map(|values| self.format_values(values)));
        blocks.extend(item.command_introduction());
        blocks.extend(fenced_block(item.command_lines().iter(), self.ascii));
        if let Some(undo) = &remedy.undo {
            blocks.push(format!("{UNDO_LABEL}:"));
            blocks.extend(fenced_block([undo.to_string()].iter(), self.ascii));
        }
        if !item.why.is_empty() {
            blocks.push(self.format_labelled("Impact", &item.why));
        }
        blocks.extend(item.facts.iter().map(|fact| format!("- {}", self.escape(fact))));
        if let Some(meaning) = item.meaning {
            blocks.push(format!("`{}`: {}", item.code.as_str(), self.escape(meaning)));
        }
        if let Some(command) = &item.explain {
            blocks.push(format!(
                "More: {}",
                code_span(&shell::escape_command(command, self.ascii), self.ascii)
            ));
        }
        blocks
    }

    /// Adds the grid as a table. Markdown has one header row, so a node's zone follows its name.
    fn push_grid(&mut self, grid: &Grid, cells: &TextGrid) {
        let line = |cells: &[Cell]| {
            let texts = Vec::from_iter(cells.iter().map(|cell| self.escape(&cell.text)));
            format!("| {} |", texts.join(" | "))
        };
        let header = cells.single_header();
        let mut lines = vec![line(&header), format!("|{}", " --- |".repeat(header.len()))];
        lines.extend(cells.rows.iter().map(|row| line(row)));
        self.push_block(lines.join("\n"));
        self.push_block(self.escape(&grid.legend(self.ascii).replace("   ", ", ")));
        for note in grid.rows.iter().flat_map(|row| &row.notes) {
            self.push_block(format!("- {}", self.escape(note)));
        }
    }

    /// Adds a table. The notes below its rows go into an extra `DETAILS` column.
    fn push_table(&mut self, table: &Table) {
        let (table, omitted) = table.apply_limit();
        let details = table.rows().iter().any(|row| !row.notes.is_empty());
        let mut headers = table.headers().to_vec();
        headers.extend(details.then_some("DETAILS"));
        let line = |cells: &[String]| format!("| {} |", cells.join(" | "));
        let mut lines = vec![
            line(&headers.iter().map(|header| (*header).to_owned()).collect::<Vec<_>>()),
            line(&vec!["---".to_owned(); headers.len()]),
        ];
        for row in table.rows() {
            let mut cells: Vec<String> =
                row.cells.iter().map(|cell| self.escape(&cell.text)).collect();
            cells.extend(details.then(|| self.escape(&row.notes.join("; "))));
            lines.push(line(&cells));
        }
        self.push_block(lines.join("\n"));
        self.blocks.extend(omitted.map(|it| format!("{it}.")));
    }
}

fn is_list_item(block: &str) -> bool {
    block.trim_start().starts_with("- ")
}

/// Escapes text so that it renders literally: no markup, no HTML, and no mentions or automatic
/// links in an issue tracker.
fn escape_markdown(text: &str, ascii: bool) -> String {
    /// A zero-width space, which breaks up mentions and links. Issue trackers still recognize them
    /// after a backslash.
    const ZERO_WIDTH_SPACE: &str = "&#8203;";
    let text = escape(text, ascii);
    let text = text.trim();
    let mut shown = String::with_capacity(text.len() + 16);
    // A leading number followed by `.` or `)` would start an ordered list.
    let number = text.trim_start_matches(|character: char| character.is_ascii_digit());
    let listed = number.len() < text.len() && number.starts_with(['.', ')']);
    let marker = text.len() - number.len();
    for (index, character) in text.char_indices() {
        let next = text[index + character.len_utf8()..].chars().next();
        match character {
            '&' => shown.push_str("&amp;"),
            '<' => shown.push_str("&lt;"),
            '\\' | '`' | '*' | '_' | '{' | '}' | '[' | ']' | '|' | '~' | '$' | '!' => {
                shown.extend(['\\', character])
            }
            '-' | '+' | '=' | '#' | '>' if index == 0 => shown.extend(['\\', character]),
            '.' | ')' if listed && index == marker => shown.extend(['\\', character]),
            _ => shown.push(character),
        }
        let after = &text.as_bytes()[..index + character.len_utf8()];
        let word = |word: &[u8]| {
            after.len() >= word.len()
                && after[after.len() - word.len()..].eq_ignore_ascii_case(word)
        };
        let digit = next.is_some_and(|next| next.is_ascii_digit());
        if match character {
            '@' => true,
            '#' => digit,
            '-' => digit && word(b"gh-"),
            ':' => next == Some('/') || begins_emoji(&text[index + 1..]),
            _ => next == Some('.') && word(b"www"),
        } {
            shown.push_str(ZERO_WIDTH_SPACE);
        }
    }
    shown
}

/// Returns whether a colon before `text` would start an emoji shortcode, as in `:rocket:`.
fn begins_emoji(text: &str) -> bool {
    let name = text
        .bytes()
        .take_while(|byte| byte.is_ascii_alphanumeric() || b"_+-".contains(byte))
        .count();
    name > 0 && text.as_bytes().get(name) == Some(&b':')
}

/// Returns the length of the longest run of backticks.
fn longest_backtick_run(text: &str) -> usize {
    text.split(|character| character != '`').map(str::len).max().unwrap_or(0)
}

/// Formats text as an inline code span.
fn code_span(text: &str, ascii: bool) -> String {
    let text = escape(text, ascii);
    let fence = "`".repeat(longest_backtick_run(&text) + 1);
    let blank = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    format!("{fence}{blank}{text}{blank}{fence}")
}

/// Formats commands as one fenced code block. Returns `None` if there is no command.
fn fenced_block<'a>(commands: impl Iterator<Item = &'a String>, ascii: bool) -> Option<String> {
    let lines =
        Vec::from_iter(commands.map(|command| shell::escape_command(command, ascii))).join("\n");
    (!lines.is_empty()).then(|| fence("sh", &lines))
}

fn fence(language: &str, code: &str) -> String {
    let fence = "`".repeat(longest_backtick_run(code).max(2) + 1);
    format!("{fence}{language}\n{code}\n{fence}")
}

#[cfg(test)]
mod tests {
    use super::super::documents;
    use super::super::page::Report;
    use super::*;

    fn render(page: &Page, ascii: bool) -> String {
        let mut out = Vec::new();
        write(page, ascii, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn markup_and_control_characters_are_escaped() {
        insta::assert_snapshot!("hostile", render(&documents::hostile_drain().page(false), false));
    }

    #[test]
    fn text_cannot_inject_markup() {
        for (text, expected) in [
            ("kueue-manager-pdb wants 2 of 3", "kueue-manager-pdb wants 2 of 3"),
            ("a|b `c` *d* _e_", r"a\|b \`c\` \*d\* \_e\_"),
            ("<script>&amp;", "&lt;script>&amp;amp;"),
            ("ask @team or #12, not #x", "ask @&#8203;team or #&#8203;12, not #x"),
            ("GH-26, gh-x", "GH-&#8203;26, gh-x"),
            (
                "system:serviceaccount:rocket:ci at 12:30",
                "system:&#8203;serviceaccount:&#8203;rocket:ci at 12:30",
            ),
            ("https://x www.y WWW.z", "https:&#8203;//x www&#8203;.y WWW&#8203;.z"),
            ("[a](b) ![c](d) {e} $f$ ~g~", r"\[a\](b) \!\[c\](d) \{e\} \$f\$ \~g\~"),
            ("- a", r"\- a"),
            ("12. a", r"12\. a"),
            ("1) a", r"1\) a"),
            ("# a", r"\# a"),
            ("> a", r"\> a"),
            ("    a", "a"),
            ("a\nb\u{1b}[2J\u{202e}", r"a\\u\{a\}b\\u\{1b\}\[2J\\u\{202e\}"),
        ] {
            assert_eq!(escape_markdown(text, false), expected);
        }
        // Escaping must take linear time.
        assert_eq!(escape_markdown(&"w".repeat(1_000_000), false).len(), 1_000_000);
    }

    #[test]
    fn code_cannot_escape_its_fence() {
        assert_eq!(code_span("a: 1", false), "`a: 1`");
        assert_eq!(code_span("`a``", false), "``` `a`` ```");
        let block = |command: &str| fenced_block([&command.to_owned()].into_iter(), false).unwrap();
        assert_eq!(block("kubectl get 'x'"), "```sh\nkubectl get 'x'\n```");
        assert_eq!(block("a ```` b\n```"), "`````sh\na ```` $'b\\u000a```'\n`````");
    }

    #[test]
    fn consecutive_commands_share_a_block() {
        let command = |line: &str| Block::Command { label: String::new(), command: line.into() };
        let mut page = Page::new("Plan");
        let then = Prose::text("Then run `c`, not `a|b`:").into();
        page.add_section("", [command("a &&"), command("b"), then, command("c")]);
        assert_eq!(
            render(&page, false),
            "## Plan\n\n```sh\na &&\nb\n```\n\nThen run `c`, not a\\|b:\n\n```sh\nc\n```\n"
        );
    }

    #[test]
    fn honors_ascii() {
        let mut doc = documents::at_risk_drain();
        doc.nodes = vec!["größer".to_owned()];
        assert!(!render(&doc.page(false), false).is_ascii());
        assert!(render(&doc.page(false), true).is_ascii());
    }
}
