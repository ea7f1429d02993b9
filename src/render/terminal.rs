//! Renders `-o table` and `-o wide`: a page as text for a terminal of any width.

use std::io::{self, Write};

use crate::document::finding::Severity;
use crate::document::finding::Verdict;
use crate::document::helm_values::ReleaseValues;
use crate::render::findings::FindingItem;
use crate::render::helm_values;
use crate::render::page::NOTE_LABEL;
use crate::render::page::{Block, Headline, Page, Prose};
use crate::render::risk_block::RiskBlock;
use crate::render::style::{Style, Tint};
use crate::text::markdown::{MarkdownBlock, parse_blocks};
use crate::text::{escape, shell, width, wrap, wrap_command};

/// Indentation of a finding's body, which is also the width of the severity column.
const BODY_INDENT: usize = 9;
/// Width of one indentation level.
const INDENT_WIDTH: usize = 3;
/// Indentation that sets a command apart from prose.
const COMMAND_INDENT: &str = "  ";
/// Indentation of code blocks.
const CODE_INDENT: usize = 4;
/// Minimum width for wrapping a title beside its code. With less, the title goes on the next line.
const MIN_TITLE_WIDTH: usize = 40;
/// Length above which a label gets its own line if the text does not fit beside it.
const MAX_INLINE_LABEL: usize = 15;

/// Writes the page. Sections are separated by blank lines, and their headings are omitted.
///
/// # Errors
/// Fails if writing to `out` fails.
pub fn write(page: &Page, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let mut terminal = TerminalWriter { style, out };
    let shown = |block: &Block| !matches!(block, Block::Task(_) | Block::TicketOnly(_));
    let sections = page.sections.iter().filter(|section| section.blocks.iter().any(shown));
    for (index, section) in sections.enumerate() {
        if index > 0 {
            writeln!(terminal.out)?;
        }
        for (position, block) in section.blocks.iter().enumerate() {
            if needs_blank_line(&section.blocks, position) {
                writeln!(terminal.out)?;
            }
            terminal.write_block(block)?;
        }
    }
    Ok(())
}

/// Writes the page for a terminal of `height` lines. Its table grows while there is space. If the
/// page is higher than the terminal, its last lines repeat the verdict, below its essential section.
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write_to_screen(
    mut page: Page,
    style: &Style,
    height: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let render = |page: &Page| {
        let mut text = Vec::new();
        write(page, style, &mut text).map(|()| text)
    };
    // The prompt needs one line.
    let fits = |text: &[u8]| count_lines(text) < height;
    let mut text = render(&page)?;
    while fits(&text) && page.show_another_row() {
        match render(&page)? {
            longer if fits(&longer) => text = longer,
            _ => break,
        }
    }
    let Some(mut opening) = page.headline().filter(|_| !fits(&text)).map(Headline::blocks) else {
        return out.write_all(&text);
    };

    if let Some(index) = page.essential_section.filter(|index| *index < page.sections.len()) {
        page.sections[index..].rotate_left(1);
    }
    write(&page, style, out)?;
    writeln!(out)?;
    for block in &mut opening {
        block.reasons.clear();
        block.advice.clear();
    }
    let mut terminal = TerminalWriter { style, out };
    opening.iter().try_for_each(|block| terminal.write_risk(block))
}

fn count_lines(text: &[u8]) -> usize {
    text.iter().filter(|byte| **byte == b'\n').count()
}

/// Returns whether a block needs a blank line above it. Each list of commands forms one paragraph
/// with its introduction, so that copying a paragraph copies commands that belong together.
fn needs_blank_line(blocks: &[Block], position: usize) -> bool {
    let Some(above) = position.checked_sub(1) else { return false };
    let listed = |block: &Block| matches!(block, Block::Prose(prose) if prose.depth > 0);
    let command = |block: &Block| matches!(block, Block::Command { .. });
    match &blocks[position] {
        _ if matches!(blocks[above], Block::Values(_)) => true,
        Block::Findings(_) => command(&blocks[above]),
        Block::Values(_) => !matches!(&blocks[above], Block::Prose(prose) if prose.depth == 0),
        Block::Command { label, .. } => {
            listed(&blocks[above]) || !label.is_empty() && command(&blocks[above])
        }
        Block::Prose(prose) if prose.label == NOTE_LABEL => false,
        Block::Prose(prose) if prose.depth == 0 => {
            let is_introduced =
                |next| command(next) || listed(next) || matches!(next, Block::Values(_));
            command(&blocks[above]) || blocks.get(position + 1).is_some_and(is_introduced)
        }
        _ => false,
    }
}

pub(crate) const fn severity_tint(severity: Severity) -> Tint {
    match severity {
        Severity::Info => Tint::Faint,
        Severity::AtRisk => Tint::Risk,
        Severity::Unknown => Tint::Unknown,
        Severity::Unsafe => Tint::Bad,
    }
}

pub(crate) fn headline_tint(headline: &Headline) -> Tint {
    match headline.is_empty_pass() {
        true => Tint::Unknown,
        false if headline.is_passed => Tint::for_verdict(Verdict::Safe, true),
        false => Tint::for_verdict(headline.verdict, headline.accepted),
    }
}

struct TerminalWriter<'a> {
    style: &'a Style,
    out: &'a mut dyn Write,
}

impl TerminalWriter<'_> {
    fn write_block(&mut self, block: &Block) -> io::Result<()> {
        match block {
            Block::Headline(headline) => self.write_headline(headline),
            Block::Risk(risk) => self.write_risk(risk),
            Block::Findings(items) => self.write_findings(items),
            Block::Table(table) => table.write(self.style, self.out),
            Block::Prose(prose) => self.write_prose(0, prose),
            Block::Grid { grid, list } => {
                // A grid means nothing without its headers.
                if self.style.headers && grid.write(self.style, self.out)? {
                    return Ok(());
                }
                list.iter().try_for_each(|block| self.write_block(block))
            }
            Block::Command { label, command } => {
                if !label.is_empty() {
                    self.write_wrapped("", None, &format!("{label}:"))?;
                }
                self.write_command(COMMAND_INDENT, command)
            }
            Block::Values(values) => self.write_values("", values),
            Block::Markdown(text) => self.write_markdown(text),
            Block::Task(_) | Block::TicketOnly(_) => Ok(()),
        }
    }

    /// Writes built-in Markdown, with blank lines between parts but not between list items.
    fn write_markdown(&mut self, text: &str) -> io::Result<()> {
        let mut previous_was_item = None;
        for part in parse_blocks(text) {
            let item = matches!(part, MarkdownBlock::Item(_));
            if previous_was_item.is_some_and(|was_item| !(was_item && item)) {
                writeln!(self.out)?;
            }
            previous_was_item = Some(item);
            match part {
                MarkdownBlock::Heading(heading) => {
                    writeln!(self.out, "{}", heading.to_uppercase())?
                }
                MarkdownBlock::Text(text) => self.write_wrapped("", None, &text)?,
                MarkdownBlock::Item(text) => self.write_wrapped("- ", None, &text)?,
                MarkdownBlock::Code(text) => {
                    text.lines().try_for_each(|line| self.write_code(line))?
                }
            }
        }
        Ok(())
    }

    fn write_risk(&mut self, risk: &RiskBlock) -> io::Result<()> {
        let indent = BODY_INDENT;
        let room = self.style.width.min(Style::MAX_PROSE_WIDTH).saturating_sub(indent);
        let mut lines = wrap(&escape(&risk.effect, self.style.ascii), room);
        if let Some(code) = risk.code {
            let code = format!("[{}]", code.as_str());
            let painted = self.style.paint(&code, Some(Tint::Faint));
            match lines.last_mut() {
                Some(last) if width(last) + 2 + code.len() <= room => {
                    last.push_str(&format!("  {painted}"))
                }
                _ if code.len() > room => lines.extend(wrap(&code, room)),
                _ => lines.push(painted),
            }
        }
        let mut start = self.style.paint(&format!("{:<indent$}", risk.label), Some(risk.tint));
        for line in lines {
            writeln!(self.out, "{start}{line}")?;
            start = " ".repeat(indent);
        }
        risk.lines().try_for_each(|line| self.write_prose(indent, line))
    }

    fn write_headline(&mut self, headline: &Headline) -> io::Result<()> {
        for (index, block) in headline.blocks().iter().enumerate() {
            if index > 0 {
                writeln!(self.out)?;
            }
            self.write_risk(block)?;
        }
        // The notes are about the whole answer, so they must not read as a part of its first risk.
        let stands_apart = headline.risk.is_some() && !headline.notes.is_empty();
        if stands_apart {
            writeln!(self.out)?;
        }
        let indent = if stands_apart { 0 } else { BODY_INDENT };
        headline.notes.iter().try_for_each(|note| self.write_prose(indent, note))
    }

    fn write_prose(&mut self, indent: usize, prose: &Prose) -> io::Result<()> {
        let indent = indent + INDENT_WIDTH * prose.depth;
        self.write_wrapped(
            &format!("{:indent$}{}", "", with_colon(&prose.label)),
            None,
            &prose.text,
        )
    }

    /// Writes a label and its text with a hanging indent. If the label is long and the text does
    /// not fit beside it, the text starts on the next line.
    fn write_wrapped(&mut self, label: &str, tint: Option<Tint>, text: &str) -> io::Result<()> {
        let text = escape(text, self.style.ascii);
        let label = escape(label, self.style.ascii);
        let mut indent = width(&label);
        let blanks = label.len() - label.trim_start().len();
        let mut start = format!("{:blanks$}{}", "", self.style.paint(label.trim_start(), tint));
        let columns = self.style.width.min(Style::MAX_PROSE_WIDTH);
        if indent > blanks + MAX_INLINE_LABEL && indent + width(&text) > columns {
            writeln!(self.out, "{}", start.trim_end())?;
            indent = blanks + INDENT_WIDTH;
            start = " ".repeat(indent);
        }
        for line in wrap(&text, columns.saturating_sub(indent)) {
            writeln!(self.out, "{start}{line}")?;
            start = " ".repeat(indent);
        }
        Ok(())
    }

    /// Writes a line of code, wrapping it only if it is too long.
    fn write_code(&mut self, line: &str) -> io::Result<()> {
        let text = line.trim_start();
        let indent = CODE_INDENT + line.len() - text.len();
        let room = self.style.width.saturating_sub(indent);
        let lines = match width(text) {
            0 => vec![String::new()],
            columns if columns <= room => vec![text.to_owned()],
            _ if text.starts_with("kubectl ") => wrap_command(text, room),
            _ => wrap(text, room),
        };
        for line in lines {
            writeln!(self.out, "{}", format!("{:indent$}{line}", "").trim_end())?;
        }
        Ok(())
    }

    /// Writes a label and a command, wrapped so that the command can still be pasted.
    fn write_command(&mut self, label: &str, text: &str) -> io::Result<()> {
        let text = shell::escape_command(text, self.style.ascii);
        let mut start = escape(label, self.style.ascii).into_owned();
        let indent = width(&start);
        for line in wrap_command(&text, self.style.width.saturating_sub(indent)) {
            writeln!(self.out, "{start}{}", self.style.paint_command(&line))?;
            start = " ".repeat(indent);
        }
        Ok(())
    }

    /// Writes values with one indentation for all lines, so that they stay YAML when pasted.
    fn write_values(&mut self, indent: &str, values: &ReleaseValues) -> io::Result<()> {
        let (label, lines) = helm_values::label_and_lines(values, self.style.ascii);
        self.write_wrapped(indent, None, &format!("{label}:"))?;
        for line in lines {
            writeln!(self.out, "{indent}{COMMAND_INDENT}{}", self.style.paint_command(&line))?;
        }
        Ok(())
    }

    fn write_findings(&mut self, items: &[FindingItem]) -> io::Result<()> {
        let codes = items.iter().map(|item| item.code.as_str().len()).max().unwrap_or(0);
        for item in items {
            self.write_title(item, codes)?;
            if let Some(location) = &item.location {
                for line in location.excerpt.render(
                    self.style.width.min(Style::MAX_PROSE_WIDTH) - BODY_INDENT,
                    self.style.ascii,
                ) {
                    writeln!(self.out, "{:BODY_INDENT$}{line}", "")?;
                }
            }
            self.write_wrapped(&" ".repeat(BODY_INDENT), None, &item.message)?;
            if !item.repeats_fix {
                self.write_remedy(item)?;
            }
            if !item.why.is_empty() {
                self.write_wrapped(&format!("{:BODY_INDENT$}impact: ", ""), None, &item.why)?;
            }
            for fact in &item.facts {
                self.write_wrapped(&format!("{:BODY_INDENT$}- ", ""), None, fact)?;
            }
            if let Some(meaning) = item.meaning {
                self.write_wrapped(
                    &format!("{:BODY_INDENT$}{}: ", "", item.code.as_str()),
                    Some(Tint::Faint),
                    meaning,
                )?;
            }
            if let Some(command) = &item.explain {
                self.write_command(&format!("{:BODY_INDENT$}more: ", ""), command)?;
            }
        }
        Ok(())
    }

    /// Writes a finding's first line. The subject moves to the next line if it does not fit.
    fn write_title(&mut self, item: &FindingItem, codes: usize) -> io::Result<()> {
        let code = item.code.as_str();
        let text = escape(&item.subject, self.style.ascii).into_owned();
        let tint = if item.accepted { Tint::Faint } else { severity_tint(item.severity) };
        let severity =
            self.style.paint(&format!("{:<BODY_INDENT$}", item.severity.as_str()), Some(tint));
        let indent = BODY_INDENT + codes + 2;
        let room = self.style.width.min(Style::MAX_PROSE_WIDTH).saturating_sub(indent);
        if room < MIN_TITLE_WIDTH && width(&text) > room {
            writeln!(self.out, "{severity}{code}")?;
            return self.write_wrapped(&" ".repeat(BODY_INDENT), None, &text);
        }
        let mut start = format!("{severity}{code:<codes$}  ");
        for line in wrap(&text, room) {
            writeln!(self.out, "{start}{line}")?;
            start = " ".repeat(indent);
        }
        Ok(())
    }

    fn write_remedy(&mut self, item: &FindingItem) -> io::Result<()> {
        let mut label = format!("{:BODY_INDENT$}fix: ", "");
        let indent = " ".repeat(label.len());
        let remedy = &item.remedy;
        if !remedy.text.is_empty() {
            self.write_wrapped(&label, None, &remedy.text_before_command())?;
            label.clone_from(&indent);
        }
        for values in remedy.releases() {
            self.write_values(&indent, &values)?;
            label.clone_from(&indent);
        }
        if let Some(introduction) = item.command_introduction() {
            self.write_wrapped(&label, None, &introduction)?;
        }
        for command in item.command_lines() {
            self.write_command(&label, &command)?;
            label.clone_from(&indent);
        }
        if let Some(undo) = &remedy.undo {
            self.write_wrapped(&indent, None, "afterwards:")?;
            self.write_command(&indent, undo)?;
        }
        Ok(())
    }
}

fn with_colon(label: &str) -> String {
    if label.is_empty() { String::new() } else { format!("{label}: ") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::finding::Verdict;
    use crate::render::table::{Cell, Table};

    /// Returns the lines of a page with 30 rows on a terminal of this height.
    fn lines_on_screen(height: usize) -> Vec<String> {
        lines_of(page_with_rows(), height)
    }

    fn page_with_rows() -> Page {
        let mut table = Table::new(&["NODE"], 1).limited("node", false);
        (0..30).for_each(|index| table.push(vec![Cell::new(format!("n{index}"))], Vec::new()));
        let mut page = Page::new("");
        page.add_section("", [Headline::new(Verdict::Unsafe, &[], "No.".to_owned()).into()]);
        page.add_section("", [table.into()]);
        page
    }

    fn lines_of(page: Page, height: usize) -> Vec<String> {
        let (style, mut out) =
            (Style { color: false, width: 80, ascii: false, headers: true }, Vec::new());
        write_to_screen(page, &style, height, &mut out).unwrap();
        String::from_utf8(out).unwrap().lines().map(str::to_owned).collect()
    }

    #[test]
    fn the_table_of_a_view_stays_on_the_screen() {
        let mut page = Page { essential_section: Some(1), ..page_with_rows() };
        page.add_section("", (0..30).map(|_| Prose::text("Advice.").into()));
        assert!(lines_of(page, 24).join("\n").ends_with("n11\n18 more nodes\n\nUNSAFE   No."));
    }

    #[test]
    fn a_table_fills_the_terminal() {
        assert_eq!(lines_on_screen(24)[21..], ["n18", "11 more nodes"]);
        assert_eq!(lines_on_screen(50).last().unwrap(), "n29");
    }

    #[test]
    fn a_page_that_scrolls_keeps_its_rows_and_repeats_its_opening() {
        assert_eq!(lines_on_screen(10)[14..], ["n11", "18 more nodes", "", "UNSAFE   No."]);
    }
}
