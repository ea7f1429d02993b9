//! Renders `-o html`: a single printable file without scripts, which follows the browser's light or
//! dark theme.

use std::io::{self, Write};

use crate::document::phrasing::pluralize;
use crate::render::markup::{Markup, css_class};
use crate::render::page::{Evidence, Label, Listing, Page, RiskBlock, Step, label_and_lines};
use crate::render::style::{Style, Tint};
use crate::render::table::{EMPTY_CELL, Table};
use crate::text::markdown::{MarkdownBlock, parse_blocks};
use crate::text::{shell, wrap_command};

/// The stylesheets. They are inlined, so the page loads no external resources.
const CSS: &str = concat!(include_str!("page.css"), include_str!("pictures/pictures.css"));

/// Width at which a command continues on the next line.
const COMMAND_WIDTH: usize = 120;
/// Maximum number of rows in a table that starts expanded.
const MAX_OPEN_ROWS: usize = 25;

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
    html.write_page(page)?;
    writeln!(html.out, "</body>\n</html>")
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

    fn write_page(&mut self, page: &Page) -> io::Result<()> {
        match &page.label {
            Some(label) => self.write_verdict(label, page)?,
            None => self.write_lines("", &page.summary)?,
        }
        if let Some(picture) = &page.picture {
            writeln!(
                self.out,
                "<section class=\"picture\">\n{}</section>",
                picture.html(self.markup)
            )?;
        }
        page.article.iter().try_for_each(|article| self.write_markdown(article))?;

        self.write_heading("Risks", !page.risks.is_empty())?;
        page.risks.iter().try_for_each(|risk| self.write_risk(risk))?;
        page.listings().try_for_each(|listing| self.write_listing(listing))?;
        self.write_heading("What to do", !page.steps.is_empty())?;
        page.steps.iter().try_for_each(|step| self.write_step(step, "label"))?;
        self.write_heading("Checklist", !page.checklist.is_empty())?;
        for step in &page.checklist {
            self.write_step(step, if step.is_undo { "label" } else { "task" })?;
        }

        writeln!(self.out, "<footer>")?;
        self.write_lines(" class=\"faint\"", &page.footer_lines())?;
        writeln!(self.out, "</footer>")
    }

    fn write_heading(&mut self, heading: &str, has_content: bool) -> io::Result<()> {
        if has_content { writeln!(self.out, "<h2>{heading}</h2>") } else { Ok(()) }
    }

    fn write_lines(&mut self, attributes: &str, lines: &[String]) -> io::Result<()> {
        lines.iter().try_for_each(|line| {
            writeln!(self.out, "<p{attributes}>{}</p>", self.markup.prose(line))
        })
    }

    fn write_labelled(&mut self, label: &str, text: &str) -> io::Result<()> {
        writeln!(
            self.out,
            "<p><span class=\"label\">{label}:</span> {}</p>",
            self.markup.prose(text)
        )
    }

    fn write_verdict(&mut self, label: &Label, page: &Page) -> io::Result<()> {
        self.write_lines(" class=\"source\"", label.source.as_slice())?;
        writeln!(
            self.out,
            "<div class=\"headline {}\">\n<span class=\"verdict\">{}</span>\n<div>",
            css_class(label.tint),
            label.text
        )?;
        let first_risk = page.risks.first().map(|risk| std::slice::from_ref(&risk.effect));
        let lines = if page.summary.is_empty() { first_risk } else { Some(&page.summary[..]) };
        let (reason, rest) = lines.and_then(|lines| lines.split_at_checked(1)).unwrap_or_default();
        self.write_lines(" class=\"reason\"", reason)?;
        self.write_lines("", rest)?;
        writeln!(self.out, "</div>\n</div>")
    }

    /// Writes a risk. A note starts collapsed, and so do the commands and the evidence of a risk.
    fn write_risk(&mut self, risk: &RiskBlock) -> io::Result<()> {
        let is_note = risk.tint == Tint::Faint && risk.excerpt.is_none();
        writeln!(
            self.out,
            "<details class=\"finding {}\"{}>\n<summary>{} <span>{}</span> <code>{}</code></summary>",
            css_class(risk.tint),
            if is_note { "" } else { " open" },
            self.markup.status(risk.label, Some(risk.tint)),
            self.markup.prose(&risk.effect),
            risk.code.map_or("", |code| code.as_str())
        )?;
        if let Some(location) = &risk.excerpt {
            let [line, mark] = location.excerpt.render(Style::MAX_PROSE_WIDTH, self.markup.ascii);
            writeln!(self.out, "<pre>{}\n{}</pre>", self.escape(&line), self.escape(&mark))?;
        }
        risk.lines().into_iter().try_for_each(|(label, text)| self.write_labelled(label, text))?;

        if !risk.findings.is_empty() || !risk.fix.is_empty() {
            let open = if is_note { " open" } else { "" };
            writeln!(
                self.out,
                "<details class=\"more\"{open}><summary>Commands and evidence</summary>"
            )?;
            risk.findings.iter().try_for_each(|finding| self.write_evidence(finding, risk))?;
            let mut steps = risk.fix.iter().chain(&risk.acceptance);
            steps.try_for_each(|step| self.write_step(step, "label"))?;
            writeln!(self.out, "</details>")?;
        }
        writeln!(self.out, "</details>")
    }

    fn write_evidence(&mut self, finding: &Evidence, risk: &RiskBlock) -> io::Result<()> {
        self.write_lines("", &[finding.title(risk)])?;
        if finding.facts.is_empty() {
            return Ok(());
        }
        let facts =
            finding.facts.iter().map(|fact| format!("<li>{}</li>\n", self.markup.prose(fact)));
        writeln!(self.out, "<ul>\n{}</ul>", facts.collect::<String>())
    }

    fn write_listing(&mut self, listing: &Listing) -> io::Result<()> {
        self.write_heading(listing.heading, true)?;
        self.write_lines("", &listing.caption)?;
        if !listing.table.is_empty() {
            self.write_table(&listing.table)?;
        }
        let legend = listing.table.legend.map(str::to_owned);
        self.write_lines("", &[legend.as_slice(), &listing.legend].concat())
    }

    fn write_step(&mut self, step: &Step, class: &str) -> io::Result<()> {
        if !step.heading.is_empty() {
            self.write_lines(&format!(" class=\"{class}\""), &[step.introduction()])?;
        }
        for values in &step.values {
            let (label, lines) = label_and_lines(values, self.markup.ascii);
            let lines: Vec<String> = lines.iter().map(|line| self.escape(line)).collect();
            self.write_lines("", &[label])?;
            writeln!(self.out, "<pre class=\"commands\"><code>{}</code></pre>", lines.join("\n"))?;
        }
        self.write_commands(step.commands.iter())?;
        step.notes.iter().try_for_each(|note| self.write_labelled("Note", note))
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
    use crate::render::options::detail;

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
        let page = documents::hostile_drain().page(&detail(true));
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
            "footer",
            "i",
            "b",
            "small",
        ];
        for (name, doc) in documents::all() {
            let text = render(&doc.page(&detail(true)), false, true);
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
        assert!(!render(&doc.page(&detail(true)), false, true).is_ascii());
        assert!(render(&doc.page(&detail(true)), true, true).is_ascii());
        let bare = render(&doc.page(&detail(true)), false, false);
        assert!(!body(&bare).contains("<th>") && !body(&bare).contains("data-label"));
    }
}
