//! Renders a page within a word limit, for readers that pay per token. The headline comes first,
//! followed by as much detail as fits.

use crate::document::finding::Severity;
use crate::document::phrasing::with_period;
use crate::render::findings::FindingItem;
use crate::render::helm_values;
use crate::render::page::{Block, Headline, Page, Prose, Section};
use crate::render::risk_block::RiskBlock;
use crate::render::style::Tint;
use crate::render::table::{EMPTY_CELL, Row, Table};
use crate::text::escape;

/// Number of consecutive detail lines that are listed before the rest are only counted.
const MAX_DETAIL_LINES: usize = 3;

/// Renders the page in at most `words` words. If anything is omitted, ends with `rest`, which says
/// where to get the full output.
pub(crate) fn render(page: &Page, words: usize, rest: &str) -> String {
    let rest = format!("There is more, and all commands: {rest}");
    let room = words.saturating_sub(count_words(&rest));
    let (mut kept, mut used, mut complete) = (Vec::new(), 0, true);
    for section in &page.sections {
        let lines = section_lines(section);
        // Keep all commands of a section or none, because a partial list would do half the job.
        let parts = match section
            .blocks
            .iter()
            .any(|block| matches!(block, Block::Command { .. } | Block::Values(_)))
        {
            true => vec![lines],
            false => lines.into_iter().map(|line| vec![line]).collect(),
        };
        for part in parts {
            let part_words: usize = part.iter().map(|line| count_words(line)).sum();
            if used + part_words > room {
                complete = false;
                break;
            }
            used += part_words;
            kept.extend(part);
        }
    }
    kept.extend((!complete).then_some(rest));
    kept.iter().map(|line| escape(line, false)).collect::<Vec<_>>().join("\n")
}

/// Returns the lines of a section, truncating long runs of detail lines.
fn section_lines(section: &Section) -> Vec<String> {
    let is_detail = |block: &Block| matches!(block, Block::Prose(prose) if prose.depth > 0);
    let blocks: Vec<&Block> = section.blocks.iter().flat_map(Block::contents).collect();
    let mut all = Vec::new();
    for group in blocks.chunk_by(|one, next| is_detail(one) && is_detail(next)) {
        let shown = if group.len() > MAX_DETAIL_LINES + 1 { MAX_DETAIL_LINES } else { group.len() };
        all.extend(group[..shown].iter().flat_map(|block| block_lines(block)));
        if group.len() > shown {
            all.push(format!("and {} more", group.len() - shown));
        }
    }
    all
}

fn count_words(line: &str) -> usize {
    line.split_whitespace().count()
}

fn block_lines(block: &Block) -> Vec<String> {
    match block {
        Block::Headline(headline) => self::headline_lines(headline),
        Block::Risk(risk) => risk_lines(risk),
        Block::Findings(items) => {
            let counts = |item: &&FindingItem| item.severity > Severity::Info && !item.accepted;
            items.iter().filter(counts).filter_map(format_finding).collect()
        }
        Block::Table(table) => table_lines(table),
        Block::Grid { list, .. } => list.iter().flat_map(block_lines).collect(),
        Block::Prose(prose) => vec![format_prose(prose)],
        Block::Command { label, command } if label.is_empty() => vec![command.clone()],
        Block::Command { label, command } => vec![format!("{label}: {command}")],
        Block::Values(values) => {
            let (label, lines) = helm_values::label_and_lines(values, false);
            [format!("{label}:")].into_iter().chain(lines).collect()
        }
        Block::Markdown(text) => text.lines().map(str::to_owned).collect(),
        Block::Task(_) | Block::TicketOnly(_) => Vec::new(),
    }
}

fn headline_lines(headline: &Headline) -> Vec<String> {
    headline
        .blocks()
        .iter()
        .flat_map(risk_lines)
        .chain(headline.notes.iter().map(format_prose))
        .collect()
}

fn risk_lines(risk: &RiskBlock) -> Vec<String> {
    let code = risk.code.map(|code| format!(" [{}]", code.as_str())).unwrap_or_default();
    std::iter::once(format!("{}: {}{code}", risk.label, risk.effect))
        .chain(risk.lines().map(format_prose))
        .collect()
}

fn format_prose(prose: &Prose) -> String {
    match prose.label.as_str() {
        "" => prose.text.clone(),
        label => format!("{label}: {}", prose.text),
    }
}

/// Formats a finding and its fix. Returns `None` if both are already shown elsewhere.
fn format_finding(item: &FindingItem) -> Option<String> {
    let remedy = &item.remedy;
    if item.message.is_empty() && remedy.text.is_empty() {
        return None;
    }
    let message =
        if item.message.is_empty() { String::new() } else { format!(": {}", item.message) };
    let mut text = with_period(&format!("- {} {}{message}", item.severity.as_str(), item.subject));
    if !remedy.text.is_empty() {
        text.push_str(&format!(" Fix: {}", remedy.text_before_command()));
        text.extend(remedy.command.iter().map(|command| format!(" {command}")));
    }
    Some(text)
}

/// Returns one line per row, without empty cells. Skips rows whose first cell marks them as
/// healthy.
fn table_lines(table: &Table) -> Vec<String> {
    let healthy = |row: &&Row| row.cells.first().is_some_and(|cell| cell.tint == Some(Tint::Good));
    let (table, omitted) = table.apply_limit();
    let rows = table.rows().iter().filter(|row| !healthy(row));
    rows.map(|row| format_row(&table, row)).chain(omitted).collect()
}

/// Formats a row as a list item, with each value after its header and the notes in parentheses.
fn format_row(table: &Table, row: &Row) -> String {
    let cells = table.headers().iter().zip(&row.cells).enumerate();
    let filled = cells.filter(|(_, (_, cell))| cell.text != EMPTY_CELL && cell.text != "-");
    let fields = filled.map(|(index, (header, cell))| match index {
        0 if cell.text.parse::<usize>().is_err() => cell.text.clone(),
        _ => format!("{} {}", header.to_lowercase(), cell.text),
    });
    let fields: Vec<String> = fields.collect();
    let notes =
        row.notes.iter().filter(|_| !row.shares_notes_with_next).map(|text| format!(" ({text})"));
    format!("- {}{}", fields.join(", "), notes.collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::documents;
    use crate::render::page::Report;

    #[test]
    fn headline_comes_first_within_the_word_limit() {
        for (name, document) in documents::all() {
            let page = document.page(false);
            let word = page.headline().unwrap().label();
            for words in [60, 120, 300] {
                let text = render(&page, words, "kubectl gpustack-ha");
                assert!(text.starts_with(&word), "{name}: {text}");
                assert!(text.split_whitespace().count() <= words, "{name}: {text}");
            }
        }
    }

    #[test]
    fn commands_are_never_truncated() {
        let command = |name: &str| Block::Command {
            label: String::new(),
            command: format!("kubectl {name} node"),
        };
        let mut page = Page::new("");
        page.add_section("", [Prose::text("one two").into()]);
        page.add_section("", [command("cordon"), command("drain"), command("uncordon")]);
        page.add_section("", [Prose::text("last").into()]);
        let rest = "There is more, and all commands: x";
        assert_eq!(render(&page, 17, "x"), format!("one two\nlast\n{rest}"));
        assert_eq!(render(&page, 20, "x").matches("kubectl").count(), 3);
    }

    #[test]
    fn many_details_are_counted() {
        let mut page = Page::new("");
        page.add_section("", (0..6).map(|index| Prose::text(index.to_string()).indented(1).into()));
        assert_eq!(render(&page, 99, ""), "0\n1\n2\nand 3 more");
    }
}
