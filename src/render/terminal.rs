//! Renders `-o table` and `-o wide`: a page as text for a terminal of any width.

use std::io::{self, Write};

use crate::document::finding::Severity;
use crate::render::page::{Block, Headline, Item, Page, Prose};
use crate::render::style::{Style, Tint};
use crate::text::manual::{Part, parts};
use crate::text::{harmless, shell, width, wrap, wrap_command};

/// Indentation of a finding's body, which is also the width of the severity column.
const BODY: usize = 9;
/// Width of one indentation level.
const STEP: usize = 3;
/// Indentation that sets a command apart from prose.
const COMMAND: &str = "  ";
/// Indentation of code blocks.
const CODE: usize = 4;
/// Minimum width for wrapping a title beside its code. With less, the title goes on the next line.
const ROOM: usize = 40;
/// Length above which a label gets its own line if the text does not fit beside it.
const LABEL: usize = 15;

/// Writes the page. Sections are separated by blank lines, and their headings are omitted.
///
/// # Errors
/// Fails if writing to `out` fails.
pub fn write(page: &Page, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let mut terminal = Terminal { style, out };
    let shown = |block: &Block| !matches!(block, Block::Task(_) | Block::Ticket(_));
    let sections = page.sections.iter().filter(|section| section.blocks.iter().any(shown));
    for (index, section) in sections.enumerate() {
        if index > 0 {
            writeln!(terminal.out)?;
        }
        for (place, block) in section.blocks.iter().enumerate() {
            if stands_apart(&section.blocks, place) {
                writeln!(terminal.out)?;
            }
            terminal.block(block)?;
        }
    }
    Ok(())
}

/// Returns whether the page fits in 40 lines of 100 columns.
pub fn fits_on_one_screen(page: &Page) -> bool {
    let (style, mut text) =
        (Style { color: false, width: 100, ascii: false, headers: true }, Vec::new());
    write(page, &style, &mut text).is_ok()
        && text.iter().filter(|byte| **byte == b'\n').count() <= 40
}

/// Returns whether a block needs a blank line above it. Each list of commands forms one paragraph
/// with its introduction, so that copying a paragraph copies commands that belong together.
fn stands_apart(blocks: &[Block], place: usize) -> bool {
    let Some(above) = place.checked_sub(1) else { return false };
    let listed = |block: &Block| matches!(block, Block::Prose(prose) if prose.depth > 0);
    let command = |block: &Block| matches!(block, Block::Command { .. });
    match &blocks[place] {
        Block::Command { .. } => listed(&blocks[above]),
        Block::Prose(prose) if prose.depth == 0 => {
            blocks.get(place + 1).is_some_and(|next| command(next) || listed(next))
        }
        _ => false,
    }
}

pub const fn severity_tint(severity: Severity) -> Tint {
    match severity {
        Severity::Info => Tint::Faint,
        Severity::AtRisk => Tint::Risk,
        Severity::Unknown => Tint::Unknown,
        Severity::Unsafe => Tint::Bad,
    }
}

pub const fn headline_tint(headline: &Headline) -> Tint {
    Tint::of(headline.verdict, headline.accepted)
}

struct Terminal<'a> {
    style: &'a Style,
    out: &'a mut dyn Write,
}

impl Terminal<'_> {
    fn block(&mut self, block: &Block) -> io::Result<()> {
        match block {
            Block::Headline(headline) => self.headline(headline),
            Block::Findings(items) => self.findings(items),
            Block::Table(table) => table.write(self.style, self.out),
            Block::Prose(prose) => self.prose(0, prose),
            Block::Grid { grid, list } => {
                // A grid means nothing without its headers.
                if self.style.headers && grid.write(self.style, self.out)? {
                    return Ok(());
                }
                list.iter().try_for_each(|block| self.block(block))
            }
            Block::Command { label, command } if label.is_empty() => self.command(COMMAND, command),
            Block::Command { label, command } => self.command(&with_colon(label), command),
            Block::Manual(text) => self.manual(text),
            Block::Task(_) | Block::Ticket(_) => Ok(()),
        }
    }

    /// Writes built-in Markdown, with blank lines between parts but not between list items.
    fn manual(&mut self, text: &str) -> io::Result<()> {
        let mut before = None;
        for part in parts(text) {
            let item = matches!(part, Part::Item(_));
            if before.is_some_and(|before| !(before && item)) {
                writeln!(self.out)?;
            }
            before = Some(item);
            match part {
                Part::Heading(heading) => writeln!(self.out, "{}", heading.to_uppercase())?,
                Part::Text(text) => self.lines("", None, &text)?,
                Part::Item(text) => self.lines("- ", None, &text)?,
                Part::Code(text) => text.lines().try_for_each(|line| self.code(line))?,
            }
        }
        Ok(())
    }

    fn headline(&mut self, headline: &Headline) -> io::Result<()> {
        let label = format!("{:<BODY$}", headline.word());
        self.lines(&label, Some(headline_tint(headline)), &headline.text)?;
        headline.notes.iter().try_for_each(|note| self.prose(BODY, note))
    }

    fn prose(&mut self, indent: usize, prose: &Prose) -> io::Result<()> {
        let indent = indent + STEP * prose.depth;
        self.lines(&format!("{:indent$}{}", "", with_colon(&prose.label)), None, &prose.text)
    }

    /// Writes a label and its text with a hanging indent. If the label is long and the text does
    /// not fit beside it, the text starts on the next line.
    fn lines(&mut self, label: &str, tint: Option<Tint>, text: &str) -> io::Result<()> {
        let text = harmless(text, self.style.ascii);
        let label = harmless(label, self.style.ascii);
        let mut indent = width(&label);
        let blanks = label.len() - label.trim_start().len();
        let mut start = format!("{:blanks$}{}", "", self.style.paint(label.trim_start(), tint));
        let columns = self.style.width.min(Style::PROSE);
        if indent > blanks + LABEL && indent + width(&text) > columns {
            writeln!(self.out, "{}", start.trim_end())?;
            indent = blanks + STEP;
            start = " ".repeat(indent);
        }
        for line in wrap(&text, columns.saturating_sub(indent)) {
            writeln!(self.out, "{start}{line}")?;
            start = " ".repeat(indent);
        }
        Ok(())
    }

    /// Writes a line of code, wrapping it only if it is too long.
    fn code(&mut self, line: &str) -> io::Result<()> {
        let text = line.trim_start();
        let indent = CODE + line.len() - text.len();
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
    fn command(&mut self, label: &str, text: &str) -> io::Result<()> {
        let text = shell::shown(text, self.style.ascii);
        let mut start = harmless(label, self.style.ascii).into_owned();
        let indent = width(&start);
        for line in wrap_command(&text, self.style.width.saturating_sub(indent)) {
            writeln!(self.out, "{start}{}", self.style.paint_command(&line))?;
            start = " ".repeat(indent);
        }
        Ok(())
    }

    fn findings(&mut self, items: &[Item]) -> io::Result<()> {
        let codes = items.iter().map(|item| item.code.as_str().len()).max().unwrap_or(0);
        for item in items {
            self.title(item, codes)?;
            if let Some(place) = &item.location {
                for line in
                    place.excerpt.lines(self.style.width.min(Style::PROSE) - BODY, self.style.ascii)
                {
                    writeln!(self.out, "{:BODY$}{line}", "")?;
                }
            }
            self.lines(&" ".repeat(BODY), None, &item.message)?;
            self.remedy(item)?;
            if !item.why.is_empty() {
                self.lines(&format!("{:BODY$}why: ", ""), None, &item.why)?;
            }
            for fact in &item.facts {
                self.lines(&format!("{:BODY$}- ", ""), None, fact)?;
            }
            if let Some(meaning) = item.meaning {
                self.lines(
                    &format!("{:BODY$}{}: ", "", item.code.as_str()),
                    Some(Tint::Faint),
                    meaning,
                )?;
            }
            if let Some(command) = &item.explain {
                self.command(&format!("{:BODY$}more: ", ""), command)?;
            }
        }
        Ok(())
    }

    /// Writes a finding's first line. The subject moves to the next line if it does not fit.
    fn title(&mut self, item: &Item, codes: usize) -> io::Result<()> {
        let code = item.code.as_str();
        let text = harmless(&item.subject, self.style.ascii).into_owned();
        let tint = if item.accepted { Tint::Faint } else { severity_tint(item.severity) };
        let severity = self.style.paint(&format!("{:<BODY$}", item.severity.as_str()), Some(tint));
        let indent = BODY + codes + 2;
        let room = self.style.width.min(Style::PROSE).saturating_sub(indent);
        if room < ROOM && width(&text) > room {
            writeln!(self.out, "{severity}{code}")?;
            return self.lines(&" ".repeat(BODY), None, &text);
        }
        let mut start = format!("{severity}{code:<codes$}  ");
        for line in wrap(&text, room) {
            writeln!(self.out, "{start}{line}")?;
            start = " ".repeat(indent);
        }
        Ok(())
    }

    fn remedy(&mut self, item: &Item) -> io::Result<()> {
        let mut label = format!("{:BODY$}fix: ", "");
        let indent = " ".repeat(label.len());
        let remedy = &item.remedy;
        if !remedy.text.is_empty() {
            self.lines(&label, None, &remedy.text)?;
            label.clone_from(&indent);
        }
        if let Some(key) = &remedy.values_key {
            // The command's effect lasts only until the next Helm upgrade.
            let now = if remedy.command.is_some() { ", or right now:" } else { "" };
            self.lines(&label, None, &format!("set {key} in your Helm values{now}"))?;
            label.clone_from(&indent);
        }
        for command in remedy.command.iter().chain(&item.commands) {
            self.command(&label, command)?;
            label.clone_from(&indent);
        }
        Ok(())
    }
}

fn with_colon(label: &str) -> String {
    if label.is_empty() { String::new() } else { format!("{label}: ") }
}
