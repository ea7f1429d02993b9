//! Shortens a page so that it fits on a standard terminal. `-o wide` has everything.
//!
//! Details go one by one, the least important first, until the page fits. The verdict, the to-do,
//! the cost of the advice, and the commands with their introductions always stay.

use crate::document::finding::Severity;
use crate::render::page::{
    Block, FindingItem, Headline, NOT_CHECKED, Page, Prose, RESULT_LABEL, Section, TO_DO_LABEL,
};
use crate::render::style::Style;
use crate::render::table::Table;
use crate::render::terminal;

/// The lines of a terminal of 80 by 24, less one for the prompt. Commands do not count.
const MAX_LINES: usize = 23;
const MAX_OPENING_LINES: usize = 5;
const STYLE: Style = Style { color: false, width: 80, ascii: false, headers: true };

/// Each step removes one detail, and returns false if there is none left.
const STEPS: [fn(&mut Page) -> bool; 14] = [
    |page| edit_last_finding(page, |it| it.explain.take().is_some()),
    |page| remove_last_finding(page, 0, |it| it.severity == Severity::Info),
    |page| edit_last_table(page, |it| it.shorten(6)),
    |page| remove_last_finding(page, 3, |_| true),
    |page| edit_last_finding(page, |it| it.facts.pop().is_some()),
    |page| remove_section(page, "Assumed"),
    |page| remove_last_finding(page, 1, |_| true),
    |page| edit_last_table(page, |it| it.shorten(4)),
    |page| edit_last_finding(page, |it| !std::mem::take(&mut it.why).is_empty()),
    shorten_not_checked,
    |page| remove_last_finding(page, 0, |_| true),
    |page| edit_last_table(page, |it| it.narrow(3)),
    |page| edit_last_table(page, |it| it.shorten(2)),
    |page| edit_last_table(page, |it| it.shorten(0)),
];

/// Returns the page as the terminal shows it by default.
pub fn fit(mut page: Page) -> Page {
    if !page.is_for_one_screen {
        return page;
    }
    shorten_opening(&mut page);
    if count_lines(&page) <= MAX_LINES {
        return page;
    }
    for section in &mut page.sections {
        section.blocks.retain(|it| !matches!(it, Block::Prose(Prose { is_aside: true, .. })));
    }
    page.add_section("", [Prose::text("-o wide shows the rest.").into()]);
    for step in STEPS {
        while count_lines(&page) > MAX_LINES && step(&mut page) {
            drop_empty_blocks(&mut page);
        }
    }
    page
}

/// Counts the lines of a page without its commands.
fn count_lines(page: &Page) -> usize {
    let mut page = page.clone();
    for section in &mut page.sections {
        section.blocks.retain(|it| !matches!(it, Block::Command { .. }));
    }
    while edit_last_finding(&mut page, |it| {
        it.remedy.command.take().is_some() | it.commands.pop().is_some()
    }) {}
    let mut text = Vec::new();
    // A section of commands still has a blank line above it.
    let commands = page.sections.iter().filter(|it| it.blocks.is_empty()).count();
    terminal::write(&page, &STYLE, &mut text)
        .map_or(0, |()| text.iter().filter(|it| **it == b'\n').count() + commands)
}

/// Moves what follows the to-do, and then the headline's further sentences, out of a long opening.
fn shorten_opening(page: &mut Page) {
    let Some(Block::Headline(headline)) =
        page.sections.first_mut().and_then(|it| it.blocks.first_mut())
    else {
        return;
    };
    let is_long = |headline: &Headline| {
        let mut alone = Page::new("");
        alone.add_section("", [headline.clone().into()]);
        count_lines(&alone) > MAX_OPENING_LINES
    };
    let mut moved = Vec::new();
    while is_long(headline)
        && let Some(last) = headline.notes.iter().rposition(|it| !it.label.starts_with(TO_DO_LABEL))
    {
        moved.insert(0, headline.notes.remove(last));
    }
    if is_long(headline)
        && let Some((first, rest)) = headline.text.clone().split_once(". ")
    {
        headline.text = format!("{first}.");
        moved.insert(0, Prose::labelled("Also", rest));
    }
    // The result of the advice belongs right below it.
    moved.sort_by_key(|it| it.label != RESULT_LABEL);
    if !moved.is_empty() {
        page.sections.insert(
            1,
            Section { heading: "", blocks: moved.into_iter().map(Block::from).collect() },
        );
    }
}

fn blocks(page: &mut Page) -> impl DoubleEndedIterator<Item = &mut Block> {
    page.sections.iter_mut().flat_map(|section| &mut section.blocks)
}

fn finding_lists(page: &mut Page) -> impl DoubleEndedIterator<Item = &mut Vec<FindingItem>> {
    blocks(page).filter_map(|it| if let Block::Findings(items) = it { Some(items) } else { None })
}

fn edit_last_finding(page: &mut Page, edit: fn(&mut FindingItem) -> bool) -> bool {
    finding_lists(page).flatten().rev().any(edit)
}

/// Removes the last finding that matches, if more than `least` remain.
fn remove_last_finding(page: &mut Page, least: usize, matches: fn(&FindingItem) -> bool) -> bool {
    let count: usize = finding_lists(page).map(|it| it.len()).sum();
    count > least
        && finding_lists(page)
            .rev()
            .any(|items| items.iter().rposition(matches).map(|at| items.remove(at)).is_some())
}

fn edit_last_table(page: &mut Page, edit: fn(&mut Table) -> bool) -> bool {
    blocks(page).rev().any(|it| if let Block::Table(table) = it { edit(table) } else { false })
}

fn remove_section(page: &mut Page, heading: &str) -> bool {
    page.sections
        .iter()
        .rposition(|it| it.heading == heading)
        .map(|at| page.sections.remove(at))
        .is_some()
}

/// Keeps the title, and the first check with its missing permission.
fn shorten_not_checked(page: &mut Page) -> bool {
    let mut sections = page.sections.iter_mut().filter(|it| it.heading == NOT_CHECKED);
    sections.any(|it| it.blocks.len() > 3 && it.blocks.pop().is_some())
}

fn drop_empty_blocks(page: &mut Page) {
    for section in &mut page.sections {
        let had_findings = section
            .blocks
            .iter()
            .any(|it| matches!(it, Block::Findings(items) if items.is_empty()));
        section.blocks.retain(|it| match it {
            Block::Table(table) => !table.is_empty(),
            // The prose beside findings only introduces them.
            _ => !had_findings,
        });
    }
    page.sections.retain(|it| !it.blocks.is_empty());
}
