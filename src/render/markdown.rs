//! Renders `-o markdown`: GitHub-flavored Markdown to paste into a ticket.

use std::io::{self, Write};

use crate::render::page::{Listing, Page, RiskBlock, Step, label_and_lines};
use crate::render::pictures::grid::{Grid, TextGrid};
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
    markdown.push_page(page);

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

    fn push_page(&mut self, page: &Page) {
        let mut label = page.label.as_ref().map(|label| format!("**{}** ", label.text));
        for line in &page.summary {
            self.push_block(format!("{}{}", label.take().unwrap_or_default(), self.escape(line)));
        }
        page.shown_risks().for_each(|(label, _, risk)| self.push_risk(label, risk));
        // Demote the headings so that they nest under the page title.
        self.blocks.extend(page.article.map(|text| text.replace("\n## ", "\n### ")));
        page.listings().for_each(|listing| self.push_listing(listing));

        if !page.steps.is_empty() {
            self.push_block("### What to do".to_owned());
        }
        page.steps.iter().for_each(|step| self.push_step(step, false));
        if !page.checklist.is_empty() {
            self.push_block("### Checklist".to_owned());
        }
        page.checklist.iter().for_each(|step| self.push_step(step, !step.is_undo));
        self.push_lines(&page.footer_lines());
    }

    fn push_lines(&mut self, lines: &[String]) {
        lines.iter().for_each(|line| self.push_block(self.escape(line)));
    }

    fn push_risk(&mut self, label: &str, risk: &RiskBlock) {
        let code = risk.code.map(|code| format!(" `{}`", code.as_str())).unwrap_or_default();
        self.push_block(format!("**{label}** {}{code}", self.escape(&risk.effect)));
        if let Some(location) = &risk.excerpt {
            self.push_block(code_span(&location.excerpt.masked(), self.ascii));
        }
        for (label, text) in risk.lines() {
            self.push_block(format!("- **{label}:** {}", self.escape(text)));
        }
        for fact in risk.findings.iter().flat_map(|finding| &finding.facts) {
            self.push_block(format!("- {}", self.escape(fact)));
        }
        risk.fix.iter().for_each(|step| self.push_step(step, false));
    }

    fn push_listing(&mut self, listing: &Listing) {
        self.push_block(format!("### {}", listing.heading));
        self.push_lines(&listing.caption);
        match listing.grid.as_ref().and_then(|grid| Some((grid, grid.for_markdown(self.ascii)?))) {
            Some((grid, cells)) => self.push_grid(grid, &cells),
            None if listing.table.is_empty() => {}
            None => self.push_table(&listing.table),
        }
        self.push_lines(&listing.legend);
    }

    fn push_step(&mut self, step: &Step, is_task: bool) {
        let heading = self.escape(&step.introduction());
        if is_task {
            self.push_block(format!("- [ ] {heading}"));
        } else if !heading.is_empty() {
            self.push_block(format!("**{heading}**"));
        }
        for values in &step.values {
            let (label, lines) = label_and_lines(values, self.ascii);
            self.push_block(self.escape(&label));
            self.push_block(fence("yaml", &lines.join("\n")));
        }
        self.blocks.extend(fenced_block(step.commands.iter(), self.ascii));
        for note in &step.notes {
            self.push_block(format!("**Note:** {}", self.escape(note)));
        }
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
        self.blocks.extend(omitted.map(|count| format!("{count}.")));
        self.blocks.extend(table.legend.map(|legend| self.escape(legend)));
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
    use crate::render::options::detail;

    fn render(page: &Page, ascii: bool) -> String {
        let mut out = Vec::new();
        write(page, ascii, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn markup_and_control_characters_are_escaped() {
        insta::assert_snapshot!(
            "hostile",
            render(&documents::hostile_drain().page(&detail(false)), false)
        );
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
    fn the_commands_of_a_step_share_a_block() {
        let first = Step::new("Now", ["a &&", "b"].map(str::to_owned));
        let then = Step::new("Then run `c`, not `a|b`", ["c".to_owned()]);
        let page = Page { title: "Plan".to_owned(), steps: vec![first, then], ..Page::default() };
        assert_eq!(
            render(&page, false),
            "## Plan\n\n### What to do\n\n**Now:**\n\n```sh\na &&\nb\n```\n\n\
             **Then run `c`, not a\\|b:**\n\n```sh\nc\n```\n"
        );
    }

    #[test]
    fn honors_ascii() {
        let mut doc = documents::at_risk_drain();
        doc.nodes = vec!["größer".to_owned()];
        assert!(!render(&doc.page(&detail(false)), false).is_ascii());
        assert!(render(&doc.page(&detail(false)), true).is_ascii());
    }
}
