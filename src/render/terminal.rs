//! Renders `-o table` and `-o wide`: a page as text for a terminal of any width.

use std::io::{self, Write};

use crate::render::page::{Evidence, Listing, Page, RiskBlock, Size, Step, label_and_lines};
use crate::render::style::{Style, Tint};
use crate::text::markdown::{MarkdownBlock, parse_blocks};
use crate::text::{escape, shell, width, wrap, wrap_command};

/// Indentation of a risk's body, which is also the width of the severity column.
const BODY_INDENT: usize = 9;

/// The length of a default answer, however much is broken.
const MAX_LINES: usize = 60;

/// A narrower terminal gets the answer of this width, with more line breaks.
const MIN_WIDTH_TO_SHORTEN: usize = 80;

/// Indentation that sets a command apart from prose.
const COMMAND_INDENT: &str = "  ";

/// Indentation of code blocks.
const CODE_INDENT: usize = 4;

/// Writes the page. Its parts are separated by blank lines, and have no headings.
///
/// # Errors
/// Fails if writing to `out` fails.
pub fn write(page: &Page, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let mut terminal = TerminalWriter { style, out, has_written: false };
    terminal.write_summary(page)?;

    let mut previous = None;
    for (label, tint, risk) in page.shown_risks() {
        if (previous.replace(risk.size), risk.size) != (Some(Size::Line), Size::Line) {
            terminal.start_paragraph()?;
        }
        terminal.write_risk(label, tint, risk)?;
    }

    if let Some(article) = page.article {
        terminal.start_paragraph()?;
        terminal.write_markdown(article)?;
    }
    page.listings().try_for_each(|listing| terminal.write_listing(listing))?;
    page.steps.iter().try_for_each(|step| terminal.write_step(step))?;

    let footer = page.footer_lines();
    if !footer.is_empty() {
        terminal.start_paragraph()?;
    }
    footer.iter().try_for_each(|line| terminal.write_tinted("", line, Some(Tint::Faint)))
}

/// Returns a default answer within [`MAX_LINES`], if it can be. What it drops, `-o wide` still has.
pub(crate) fn shorten(mut page: Page, style: &Style) -> Page {
    let style = Style { width: style.width.max(MIN_WIDTH_TO_SHORTEN), ..*style };
    let count_lines = |page: &Page| {
        let mut text = Vec::new();
        write(page, &style, &mut text)
            .map_or(0, |()| text.iter().filter(|byte| **byte == b'\n').count())
    };
    // Steps are never cut, and long ones must not push out everything else.
    let steps = count_lines(&Page { steps: page.steps.clone(), ..Page::default() });
    let limit = MAX_LINES + steps.saturating_sub(MAX_LINES / 3);
    for (blocks, lines, rows) in [(4, 6, 12), (4, 4, 8), (3, 4, 8), (3, 2, 4), (2, 2, 4), (1, 3, 2)]
    {
        if count_lines(&page) <= limit {
            break;
        }
        page.limit_risks(blocks, lines);
        page.tables.iter_mut().for_each(|listing| listing.table.lower_limit(rows));
    }
    page
}

/// Writes the page for a terminal of `height` lines. Its table grows while there is space. If the
/// page is higher than the terminal, its last line repeats the verdict.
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
    let fits = |text: &[u8]| text.iter().filter(|byte| **byte == b'\n').count() < height;
    let mut text = render(&page)?;
    while fits(&text) && page.tables.iter_mut().any(|listing| listing.table.show_another_row()) {
        match render(&page)? {
            longer if fits(&longer) => text = longer,
            _ => break,
        }
    }
    out.write_all(&text)?;

    let opening = page.summary.first().or(page.risks.first().map(|risk| &risk.effect));
    if let (false, Some(label), Some(opening)) = (fits(&text), &page.label, opening) {
        let mut terminal = TerminalWriter { style, out, has_written: true };
        terminal.start_paragraph()?;
        terminal.write_opening(&label.text, label.tint, opening, None)?;
    }
    Ok(())
}

struct TerminalWriter<'a> {
    style: &'a Style,
    out: &'a mut dyn Write,
    has_written: bool,
}

impl TerminalWriter<'_> {
    fn start_paragraph(&mut self) -> io::Result<()> {
        if std::mem::replace(&mut self.has_written, true) { writeln!(self.out) } else { Ok(()) }
    }

    fn prose_width(&self) -> usize {
        self.style.width.min(Style::MAX_PROSE_WIDTH)
    }

    fn write_summary(&mut self, page: &Page) -> io::Result<()> {
        let Some((first, rest)) = page.summary.split_first() else { return Ok(()) };
        self.start_paragraph()?;
        let Some(label) = &page.label else {
            return page.summary.iter().try_for_each(|line| self.write_wrapped("", line));
        };
        self.write_opening(&label.text, label.tint, first, None)?;
        rest.iter().try_for_each(|line| self.write_wrapped(&" ".repeat(BODY_INDENT), line))
    }

    /// Writes a sentence between a severity and a code.
    fn write_opening(
        &mut self,
        label: &str,
        tint: Tint,
        text: &str,
        code: Option<&str>,
    ) -> io::Result<()> {
        let room = self.prose_width().saturating_sub(BODY_INDENT);
        let mut lines = wrap(&escape(text, self.style.ascii), room);
        if let Some(code) = code {
            let code = format!("[{code}]");
            let painted = self.style.paint(&code, Some(Tint::Faint));
            match lines.last_mut() {
                Some(last) if width(last) + 2 + code.len() <= room => {
                    last.push_str(&format!("  {painted}"))
                }
                _ if code.len() > room => lines.extend(wrap(&code, room)),
                _ => lines.push(painted),
            }
        }

        let mut start = self.style.paint(&format!("{label:<BODY_INDENT$}"), Some(tint));
        for line in lines {
            writeln!(self.out, "{start}{line}")?;
            start = " ".repeat(BODY_INDENT);
        }
        Ok(())
    }

    fn write_risk(&mut self, label: &str, tint: Tint, risk: &RiskBlock) -> io::Result<()> {
        self.write_opening(label, tint, &risk.effect, risk.code.map(|code| code.as_str()))?;
        if let Some(location) = &risk.excerpt {
            for line in location.excerpt.render(self.prose_width() - BODY_INDENT, self.style.ascii)
            {
                writeln!(self.out, "{:BODY_INDENT$}{line}", "")?;
            }
        }
        for (label, text) in risk.lines() {
            self.write_wrapped(&format!("{:BODY_INDENT$}{label}: ", ""), text)?;
        }
        risk.findings.iter().try_for_each(|finding| self.write_evidence(finding, risk))?;
        risk.fix.iter().chain(&risk.acceptance).try_for_each(|step| self.write_step(step))
    }

    fn write_evidence(&mut self, finding: &Evidence, risk: &RiskBlock) -> io::Result<()> {
        self.write_wrapped(&format!("{:BODY_INDENT$}- ", ""), &finding.title(risk))?;
        let indent = format!("{:BODY_INDENT$}  - ", "");
        finding.facts.iter().try_for_each(|fact| self.write_wrapped(&indent, fact))
    }

    fn write_listing(&mut self, listing: &Listing) -> io::Result<()> {
        self.start_paragraph()?;
        listing.caption.iter().try_for_each(|line| self.write_wrapped("", line))?;
        // A grid means nothing without its headers.
        let is_drawn = match &listing.grid {
            Some(grid) if self.style.headers => grid.write(self.style, self.out)?,
            _ => false,
        };
        if !is_drawn && !listing.table.is_empty() {
            listing.table.write(self.style, self.out)?;
        }
        listing.legend.iter().try_for_each(|line| self.write_wrapped("", line))
    }

    fn write_step(&mut self, step: &Step) -> io::Result<()> {
        let mut commands = step.commands.iter();
        if !step.heading.is_empty() {
            self.start_paragraph()?;
            // The shell fails on the heading, so an undo does not run if it is pasted with its drain.
            match (step.is_undo, step.commands.first()) {
                (true, Some(first)) => {
                    self.write_command(&format!("{}: ", step.heading), first)?;
                    commands.next();
                }
                _ => self.write_wrapped("", &step.introduction())?,
            }
        }

        for (index, values) in step.values.iter().enumerate() {
            let (label, lines) = label_and_lines(values, self.style.ascii);
            if index > 0 {
                writeln!(self.out)?;
            }
            self.write_wrapped("", &label)?;
            for line in lines {
                writeln!(self.out, "{COMMAND_INDENT}{}", self.style.paint_command(&line))?;
            }
        }
        // Without a blank line, the next one would be pasted as a key of the values.
        if !step.values.is_empty() && (!step.commands.is_empty() || !step.notes.is_empty()) {
            writeln!(self.out)?;
        }
        commands.try_for_each(|command| self.write_command(COMMAND_INDENT, command))?;

        let indent = if step.heading.is_empty() { BODY_INDENT } else { 0 };
        let label = format!("{:indent$}Note: ", "");
        step.notes.iter().try_for_each(|note| self.write_wrapped(&label, note))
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
                MarkdownBlock::Text(text) => self.write_wrapped("", &text)?,
                MarkdownBlock::Item(text) => self.write_wrapped("- ", &text)?,
                MarkdownBlock::Code(text) => {
                    text.lines().try_for_each(|line| self.write_code(line))?
                }
            }
        }
        Ok(())
    }

    fn write_wrapped(&mut self, label: &str, text: &str) -> io::Result<()> {
        self.write_tinted(label, text, None)
    }

    /// Writes a label and its text with a hanging indent.
    fn write_tinted(&mut self, label: &str, text: &str, tint: Option<Tint>) -> io::Result<()> {
        let room = self.prose_width().saturating_sub(label.len());
        let mut start = label.to_owned();
        for line in wrap(&escape(text, self.style.ascii), room) {
            writeln!(self.out, "{start}{}", self.style.paint(&line, tint))?;
            start = " ".repeat(label.len());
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

    /// Writes a command after a prefix, wrapped so that it can still be pasted.
    fn write_command(&mut self, prefix: &str, text: &str) -> io::Result<()> {
        let text = shell::escape_command(text, self.style.ascii);
        let mut start = escape(prefix, self.style.ascii).into_owned();
        for line in wrap_command(&text, self.style.width.saturating_sub(width(&start))) {
            writeln!(self.out, "{start}{}", self.style.paint_command(&line))?;
            start = COMMAND_INDENT.to_owned();
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::finding::Verdict;
    use crate::render::page::Label;
    use crate::render::table::{Cell, Table};

    /// Returns the lines of a page with 30 rows on a terminal of this height.
    fn lines_on_screen(height: usize) -> Vec<String> {
        lines_of(page_with_rows(), height)
    }

    fn page_with_rows() -> Page {
        let mut table = Table::new(&["NODE"], 1).limited("node", false);
        (0..30).for_each(|index| table.push(vec![Cell::new(format!("n{index}"))], Vec::new()));
        Page {
            label: Some(Label::new(Verdict::Unsafe, false)),
            summary: vec!["No.".to_owned()],
            tables: vec![Listing::new("Nodes", table)],
            ..Page::default()
        }
    }

    fn lines_of(page: Page, height: usize) -> Vec<String> {
        let (style, mut out) =
            (Style { color: false, width: 80, ascii: false, headers: true }, Vec::new());
        write_to_screen(page, &style, height, &mut out).unwrap();
        String::from_utf8(out).unwrap().lines().map(str::to_owned).collect()
    }

    #[test]
    fn a_table_fills_the_terminal() {
        assert_eq!(
            lines_on_screen(24)[19..],
            ["n16", "13 more nodes", "", "-o wide has every row."]
        );
        assert_eq!(lines_on_screen(50).last().unwrap(), "n29");
    }

    #[test]
    fn a_page_that_scrolls_keeps_its_rows_and_repeats_its_opening() {
        let end = ["n11", "18 more nodes", "", "-o wide has every row.", "", "UNSAFE   No."];
        assert_eq!(lines_on_screen(10)[14..], end);
    }
}
