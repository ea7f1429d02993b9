//! Renders a page within a word limit, for readers that pay per token. The headline comes first,
//! followed by as much detail as fits.

use crate::render::page::{Page, RiskBlock, Step};
use crate::render::style::Tint;
use crate::render::table::{EMPTY_CELL, Row, Table};
use crate::text::escape;

/// Renders the page in at most `words` words. If anything is omitted, ends with `rest`, which says
/// where to get the full output.
pub(crate) fn render(page: &Page, words: usize, rest: &str) -> String {
    let rest = format!("There is more, and all commands: {rest}");
    let mut room = words.saturating_sub(count_words(&rest));
    let (mut opening, mut closing, mut is_complete) = (Vec::new(), Vec::new(), true);
    let mut keep = |part: Vec<String>, kept: &mut Vec<String>| {
        let left = room.checked_sub(part.iter().map(|line| count_words(line)).sum());
        match left {
            Some(left) => {
                room = left;
                kept.extend(part);
            }
            None => is_complete = false,
        }
        left.is_some()
    };

    let mut summary = page.summary.clone();
    if let (Some(label), Some(first)) = (&page.label, summary.first_mut()) {
        first.insert_str(0, &format!("{}: ", label.text));
    }
    keep(summary, &mut opening);
    for (label, _, risk) in page.shown_risks() {
        // An effect is worth its words even if its cause does not fit.
        let mut lines = risk_lines(label, risk);
        let rest = lines.split_off(1);
        if keep(lines, &mut opening) {
            keep(rest, &mut opening);
        }
    }
    // The limits of an answer matter more than its rows.
    for line in page.footer_lines() {
        keep(vec![line], &mut closing);
    }
    for listing in page.listings() {
        let lines = [listing.caption.clone(), table_lines(&listing.table), listing.legend.clone()];
        for line in lines.into_iter().flatten() {
            keep(vec![line], &mut opening);
        }
    }
    // A part of a plan would do half the job, so an undo is kept or omitted with its step.
    for steps in page.steps.chunk_by(|_, next| next.is_undo) {
        keep(steps.iter().flat_map(Step::plain_lines).collect(), &mut opening);
    }

    if !is_complete {
        closing.push(rest);
    }
    let lines: Vec<_> = opening.iter().chain(&closing).map(|line| escape(line, false)).collect();
    lines.join("\n")
}

fn count_words(line: &str) -> usize {
    line.split_whitespace().count()
}

fn risk_lines(label: &str, risk: &RiskBlock) -> Vec<String> {
    let code = risk.code.map(|code| format!(" [{}]", code.as_str())).unwrap_or_default();
    let lines = risk.lines().into_iter().map(|(label, text)| format!("{label}: {text}"));
    std::iter::once(format!("{label}: {}{code}", risk.effect)).chain(lines).collect()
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
    use crate::render::options::detail;
    use crate::render::page::Report;

    #[test]
    fn headline_comes_first_within_the_word_limit() {
        for (name, document) in documents::all() {
            let page = document.page(&detail(false));
            let word = page.label.clone().unwrap().text;
            for words in [60, 120, 300] {
                let text = render(&page, words, "kubectl gpustack-ha");
                assert!(text.starts_with(&word), "{name}: {text}");
                assert!(text.split_whitespace().count() <= words, "{name}: {text}");
            }
        }
    }

    #[test]
    fn a_step_is_kept_or_omitted_with_its_undo() {
        let step = |verb: &str| Step::new("Run", [format!("kubectl {verb} node")]);
        let page = Page {
            summary: vec!["one two".to_owned()],
            steps: vec![step("drain"), Step { is_undo: true, ..step("uncordon") }],
            footer: vec!["last".to_owned()],
            ..Page::default()
        };
        let rest = "There is more, and all commands: x";
        assert_eq!(render(&page, 17, "x"), format!("one two\nlast\n{rest}"));
        assert_eq!(render(&page, 18, "x").matches("kubectl").count(), 2);
    }
}
