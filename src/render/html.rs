//! Renders `-o html`: a single printable file without scripts, which follows the browser's light or
//! dark theme.

use std::io::{self, Write};

use super::page::UNDO_LABEL;
use crate::document::finding::{RemedyTiming, Severity};
use crate::document::helm_values::ReleaseValues;
use crate::document::phrasing::pluralize;
use crate::render::audit;
use crate::render::findings::FindingItem;
use crate::render::helm_values;
use crate::render::markup::{Markup, css_class};
use crate::render::page::{self, Block, Headline, Page, Prose, Section};
use crate::render::pictures::Picture;
use crate::render::risk_block::RiskBlock;
use crate::render::style::Style;
use crate::render::table::{EMPTY_CELL, Table};
use crate::render::terminal::{headline_tint, severity_tint};
use crate::text::markdown::{MarkdownBlock, parse_blocks};
use crate::text::{shell, wrap_command};

/// The stylesheets. They are inlined, so the page loads no external resources.
const CSS: &str = concat!(include_str!("page.css"), include_str!("pictures/pictures.css"));

/// Width at which a command continues on the next line.
const COMMAND_WIDTH: usize = 120;
/// Maximum number of rows in a table that starts expanded.
const MAX_OPEN_ROWS: usize = 25;
/// Number of findings with the same code that are shown before the rest are collapsed.
const MAX_OPEN_FINDINGS: usize = 3;

/// Writes the page as an HTML document.
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write(page: &Page, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let markup = Markup { ascii: style.ascii };
    let mut html = HtmlWriter { markup, headers: style.headers, out };
    let title = markup.escape(&page.title);
    write!(
        html.out,
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta \
            http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src \
            'unsafe-inline'\">\n<meta name=\"viewport\" content=\"width=device-width, \
            initial-scale=1\">\n<title>{title}</title>\n<style>\n{CSS}</style>\n</head>\n<body>\n<h1>{title}</h1>\n"
    )?;
    let has_risks = page.sections.iter().any(|section| section.heading == page::RISKS_HEADING);
    let mut sections =
        if has_risks { risks_first(&page.sections) } else { findings_first(&page.sections) };
    // The audit's picture replaces that table.
    if matches!(page.picture, Some(Picture::Audit(_))) {
        sections.retain(|section| section.heading != audit::WORKLOADS_HEADING);
    }
    let ordered = Page { sections, ..Page::default() };
    for (index, (section, heading)) in ordered.sections_with_headings().enumerate() {
        writeln!(html.out, "<section>")?;
        if let Some(heading) = heading {
            writeln!(html.out, "<h2>{heading}</h2>")?;
        }
        match section.blocks.as_slice() {
            [Block::Risk(risk), rest @ ..] => html.write_risk(risk, rest)?,
            blocks => html.write_blocks(blocks)?,
        }
        writeln!(html.out, "</section>")?;

        if index == 0
            && let Some(picture) = &page.picture
        {
            writeln!(html.out, "<section class=\"picture\">\n{}</section>", picture.html(markup))?;
        }
    }
    writeln!(html.out, "</body>\n</html>")
}

fn has_commands(section: &Section) -> bool {
    [page::CURE_HEADING, page::EMERGENCY_HEADING].contains(&section.heading)
}

/// Orders a page that lists its risks: the headline, the risks, the commands, and then the rest.
fn risks_first(sections: &[Section]) -> Vec<Section> {
    let mut sections = sections.to_vec();
    if let Some(rest) = sections.get_mut(1..) {
        rest.sort_by_key(|section| {
            (section.heading != page::RISKS_HEADING, !has_commands(section))
        });
    }
    sections
}

/// Puts problems first: findings move above the tables, and checklists to the end.
fn findings_first(sections: &[Section]) -> Vec<Section> {
    let mut sections = sections.to_vec();
    let first_with = |predicate: fn(&Block) -> bool| {
        sections.iter().position(|section| section.blocks.iter().any(predicate))
    };
    let table = first_with(|block| matches!(block, Block::Table(_)));
    let findings = first_with(|block| matches!(block, Block::Findings(_)));
    if let (Some(table), Some(findings)) = (table, findings)
        && table < findings
    {
        sections[table..=findings].rotate_right(1);
    }
    sections.sort_by_key(|section| matches!(section.blocks.as_slice(), [Block::TicketOnly(_)]));
    sections
}

struct HtmlWriter<'a> {
    markup: Markup,
    /// Whether tables have a header row.
    headers: bool,
    out: &'a mut dyn Write,
}

impl HtmlWriter<'_> {
    fn escape(&self, text: &str) -> String {
        self.markup.escape(text)
    }

    fn write_blocks(&mut self, blocks: &[Block]) -> io::Result<()> {
        page::paragraphs(blocks).try_for_each(|paragraph| self.write_paragraph(paragraph))
    }

    fn write_paragraph(&mut self, paragraph: &[Block]) -> io::Result<()> {
        let Some(block) = paragraph.first() else { return Ok(()) };
        match block {
            Block::Headline(headline) => self.write_headline(headline),
            Block::Risk(risk) => self.write_risk(risk, &[]),
            Block::Findings(items) => self.write_findings(items),
            Block::Table(table) => self.write_table(table),
            Block::Prose(prose) => self.write_prose(prose),
            Block::Command { label, .. } => {
                if !label.is_empty() {
                    writeln!(self.out, "<p class=\"label\">{}:</p>", self.markup.prose(label))?;
                }
                self.write_commands(page::command_lines(paragraph))
            }
            Block::Values(values) => self.write_values(values),
            Block::Markdown(text) => self.write_markdown(text),
            Block::Task(text) => {
                writeln!(self.out, "<p class=\"task\">{}</p>", self.markup.prose(text))
            }
            Block::TicketOnly(blocks) | Block::Grid { list: blocks, .. } => {
                self.write_blocks(blocks)
            }
        }
    }

    fn write_markdown(&mut self, text: &str) -> io::Result<()> {
        let markup = self.markup;
        for part in parse_blocks(text) {
            match part {
                MarkdownBlock::Heading(heading) => {
                    writeln!(self.out, "<h2>{}</h2>", self.escape(heading))?
                }
                MarkdownBlock::Text(text) => writeln!(self.out, "<p>{}</p>", markup.prose(&text))?,
                MarkdownBlock::Item(text) => {
                    writeln!(self.out, "<ul><li>{}</li></ul>", markup.prose(&text))?;
                }
                MarkdownBlock::Code(text) => {
                    let lines: Vec<String> = text.lines().map(|line| self.escape(line)).collect();
                    writeln!(self.out, "<pre><code>{}</code></pre>", lines.join("\n"))?;
                }
            }
        }
        Ok(())
    }

    fn write_headline(&mut self, headline: &Headline) -> io::Result<()> {
        writeln!(
            self.out,
            "<div class=\"headline {}\">\n<span class=\"verdict\">{}</span>\n<div>",
            css_class(headline_tint(headline)),
            headline.label()
        )?;
        for block in headline.blocks() {
            writeln!(self.out, "<p class=\"reason\">{}</p>", self.markup.prose(&block.effect))?;
            block.lines().try_for_each(|line| self.write_prose(line))?;
        }
        headline.notes.iter().try_for_each(|note| self.write_prose(note))?;
        writeln!(self.out, "</div>\n</div>")
    }

    /// Writes a risk. Its commands and its evidence start collapsed.
    fn write_risk(&mut self, risk: &RiskBlock, details: &[Block]) -> io::Result<()> {
        writeln!(
            self.out,
            "<details class=\"finding {}\" open>\n<summary>{} <span>{}</span> <code>{}</code></summary>",
            css_class(risk.tint),
            self.markup.status(&risk.label, Some(risk.tint)),
            self.markup.prose(&risk.effect),
            risk.code.map_or("", |code| code.as_str())
        )?;
        risk.lines().try_for_each(|line| self.write_prose(line))?;
        if !details.is_empty() {
            writeln!(self.out, "<details class=\"more\"><summary>Commands and evidence</summary>")?;
            self.write_blocks(details)?;
            writeln!(self.out, "</details>")?;
        }
        writeln!(self.out, "</details>")
    }

    fn write_prose(&mut self, prose: &Prose) -> io::Result<()> {
        let class = match prose.depth {
            0 => "",
            1 => " class=\"deep\"",
            _ => " class=\"deeper\"",
        };
        writeln!(self.out, "<p{class}>{}</p>", self.format_labelled(&prose.label, &prose.text))
    }

    fn format_labelled(&self, label: &str, text: &str) -> String {
        let text = self.markup.prose(text);
        match label {
            "" => text,
            label => format!("<span class=\"label\">{}:</span> {text}", self.escape(label)),
        }
    }

    /// Writes commands as one block, which a click selects as a whole.
    fn write_commands<'a>(&mut self, commands: impl Iterator<Item = &'a String>) -> io::Result<()> {
        let lines = commands.flat_map(|command| {
            wrap_command(&shell::escape_command(command, self.markup.ascii), COMMAND_WIDTH)
        });
        let lines = Vec::from_iter(lines.map(|line| self.escape(&line)));
        if lines.is_empty() {
            return Ok(());
        }
        writeln!(self.out, "<pre class=\"commands\"><code>{}</code></pre>", lines.join("\n"))
    }

    fn write_values(&mut self, values: &ReleaseValues) -> io::Result<()> {
        let (label, lines) = helm_values::label_and_lines(values, self.markup.ascii);
        let lines: Vec<String> = lines.iter().map(|line| self.escape(line)).collect();
        writeln!(self.out, "<p class=\"label\">{}:</p>", self.escape(&label))?;
        writeln!(self.out, "<pre class=\"commands\"><code>{}</code></pre>", lines.join("\n"))
    }

    fn write_findings(&mut self, items: &[FindingItem]) -> io::Result<()> {
        let key = |item: &FindingItem| (item.code, item.severity, item.accepted);
        for group in items.chunk_by(|one, next| key(one) == key(next)) {
            // Each finding with a file location needs its own edit.
            let has_locations = group.iter().any(|item| item.location.is_some());
            let few = has_locations || group.len() <= MAX_OPEN_FINDINGS + 1;
            let (open, rest) = group.split_at(if few { group.len() } else { MAX_OPEN_FINDINGS });
            open.iter().try_for_each(|item| self.write_item(item))?;
            if let Some(first) = rest.first() {
                writeln!(
                    self.out,
                    "<details class=\"more\"><summary>{} of <code>{}</code></summary>",
                    pluralize(rest.len(), "more finding"),
                    first.code.as_str()
                )?;
                rest.iter().try_for_each(|item| self.write_item(item))?;
                writeln!(self.out, "</details>")?;
            }
        }
        Ok(())
    }

    /// Writes a finding. An `info` finding without a location starts collapsed.
    fn write_item(&mut self, item: &FindingItem) -> io::Result<()> {
        let is_info = item.severity == Severity::Info;
        let tint = severity_tint(item.severity);
        let accepted = if item.accepted { " accepted" } else { "" };
        let open = if is_info && item.location.is_none() { "" } else { " open" };
        writeln!(
            self.out,
            "<details class=\"finding {}{accepted}\"{open}>\n<summary>{} <span>{}</span> \
                <code>{}</code></summary>",
            css_class(tint),
            self.markup.status(item.severity.as_str(), Some(tint)),
            self.markup.prose(&item.subject),
            item.code.as_str(),
        )?;
        if let Some(location) = &item.location {
            let [line, mark] = location.excerpt.render(Style::MAX_PROSE_WIDTH, self.markup.ascii);
            writeln!(self.out, "<pre>{}\n{}</pre>", self.escape(&line), self.escape(&mark))?;
        }
        self.write_labelled_paragraph("", &item.message)?;
        if !(item.repeats_fix || is_info && item.remedy.timing == RemedyTiming::Never) {
            self.write_remedy(item)?;
        }
        self.write_labelled_paragraph("Impact", &item.why)?;
        if !item.facts.is_empty() {
            writeln!(self.out, "<ul>")?;
            for fact in &item.facts {
                writeln!(self.out, "<li>{}</li>", self.markup.prose(fact))?;
            }
            writeln!(self.out, "</ul>")?;
        }
        let meaning = item.meaning.map(|meaning| self.markup.prose(meaning));
        let explain =
            item.explain.iter().map(|it| format!("More: <code>{}</code>", self.escape(it)));
        let footer = Vec::from_iter(meaning.into_iter().chain(explain)).join(" ");
        if !footer.is_empty() {
            writeln!(self.out, "<p class=\"faint\">{footer}</p>")?;
        }
        writeln!(self.out, "</details>")
    }

    fn write_labelled_paragraph(&mut self, label: &str, text: &str) -> io::Result<()> {
        match text {
            "" => Ok(()),
            text => writeln!(self.out, "<p>{}</p>", self.format_labelled(label, text)),
        }
    }

    fn write_remedy(&mut self, item: &FindingItem) -> io::Result<()> {
        self.write_labelled_paragraph("Fix", &item.remedy.text_before_command())?;
        item.remedy.releases().iter().try_for_each(|values| self.write_values(values))?;
        self.write_labelled_paragraph("", &item.command_introduction().unwrap_or_default())?;
        self.write_commands(item.command_lines().iter())?;
        let Some(undo) = &item.remedy.undo else { return Ok(()) };
        writeln!(self.out, "<p>{UNDO_LABEL}:</p>")?;
        self.write_commands([undo.to_string()].iter())
    }

    /// Writes a table. In a narrow window, the stylesheet shows each row as a block of labelled
    /// fields.
    fn write_table(&mut self, table: &Table) -> io::Result<()> {
        let long = table.rows().len() > MAX_OPEN_ROWS;
        if long {
            let rows = pluralize(table.rows().len(), "row");
            writeln!(self.out, "<details class=\"more\"><summary>{rows}</summary>")?;
        }
        writeln!(self.out, "<div class=\"scroll\"><table class=\"list\">")?;
        if self.headers {
            let headers: String =
                table.headers().iter().map(|header| format!("<th>{header}</th>")).collect();
            writeln!(self.out, "<thead><tr>{headers}</tr></thead>")?;
        }
        writeln!(self.out, "<tbody>")?;
        for row in table.rows() {
            write!(self.out, "<tr>")?;
            for (cell, header) in row.cells.iter().zip(table.headers()) {
                let label =
                    if self.headers { format!(" data-label=\"{header}\"") } else { String::new() };
                let tint = cell
                    .tint
                    .map_or_else(String::new, |tint| format!(" class=\"{}\"", css_class(tint)));
                let text = if cell.text == EMPTY_CELL { "-" } else { &cell.text };
                write!(self.out, "<td{label}{tint}>{}</td>", self.markup.prose(text))?;
            }
            writeln!(self.out, "</tr>")?;
            if !row.notes.is_empty() {
                let text = self.markup.prose(&row.notes.join("; "));
                writeln!(
                    self.out,
                    "<tr class=\"below\"><td colspan=\"{}\">{text}</td></tr>",
                    row.cells.len()
                )?;
            }
        }
        writeln!(self.out, "</tbody>\n</table></div>{}", if long { "</details>" } else { "" })
    }
}

#[cfg(test)]
mod tests {
    use super::super::documents;
    use super::super::page::Report;
    use super::*;

    fn render(page: &Page, ascii: bool, headers: bool) -> String {
        let style = Style { color: false, width: usize::MAX, ascii, headers };
        let mut out = Vec::new();
        write(page, &style, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    /// Returns the HTML from `<body>` on, which excludes the stylesheet.
    fn body(text: &str) -> &str {
        &text[text.find("<body>").unwrap()..]
    }

    #[test]
    fn markup_and_control_characters_are_escaped() {
        let page = documents::hostile_drain().page(true);
        insta::assert_snapshot!("hostile", body(&render(&page, false, true)));
    }

    #[test]
    fn no_element_comes_from_the_cluster() {
        let ours = [
            "body",
            "h1",
            "h2",
            "h3",
            "section",
            "div",
            "p",
            "span",
            "code",
            "pre",
            "ul",
            "li",
            "table",
            "thead",
            "tbody",
            "tr",
            "th",
            "td",
            "html",
            "details",
            "summary",
            "figure",
            "figcaption",
            "i",
            "b",
            "small",
        ];
        for (name, doc) in documents::all() {
            let text = render(&doc.page(true), false, true);
            for tag in body(&text).split('<').skip(1) {
                let tag = tag.trim_start_matches('/');
                let end = tag.find(|character: char| !character.is_ascii_alphanumeric()).unwrap();
                assert!(ours.contains(&&tag[..end]), "{name}: {tag}");
            }
        }
    }

    #[test]
    fn honors_ascii_and_no_headers() {
        let mut doc = documents::at_risk_drain();
        let mut findings = doc.findings.take();
        findings[0].message = "größer".to_owned();
        doc.findings.extend(findings);
        assert!(!render(&doc.page(true), false, true).is_ascii());
        assert!(render(&doc.page(true), true, true).is_ascii());
        let bare = render(&doc.page(true), false, false);
        assert!(!body(&bare).contains("<th>") && !body(&bare).contains("data-label"));
    }
}
