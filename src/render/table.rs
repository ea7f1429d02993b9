//! Tables in kubectl's style: uppercase headers, three-space gaps, no borders, and `<none>` for
//! empty cells.
//!
//! A table of sentences wraps its last column. Other rows never wrap. If the terminal is too narrow, optional columns are dropped, and then the other
//! columns move below the row as prose, starting from the right. A name is truncated only if it is
//! wider than the terminal on its own.
//!
//! A table with a row limit shows its worst rows, and ends with a line that counts the others.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use crate::document::finding::Verdict;
use crate::document::phrasing::pluralize;
use crate::render::style::{Style, Tint};
use crate::text::{escape, truncate_middle, width, wrap};

/// Placeholder for an empty cell.
pub(crate) const EMPTY_CELL: &str = "<none>";

/// The number of rows that a table with a limit shows on any terminal.
pub(crate) const MIN_ROWS: usize = 12;

/// The least width at which a column of sentences wraps.
const MIN_WRAPPED_WIDTH: usize = 18;

const COLUMN_GAP: usize = 3;
const INDENT: usize = 3;

/// A table cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The text, which is never empty.
    pub text: String,
    pub tint: Option<Tint>,
    /// A shorter text for a narrow terminal.
    pub short: Option<String>,
}

impl Cell {
    /// Creates a cell. Empty text is shown as [`EMPTY_CELL`].
    pub fn new(text: impl Into<String>) -> Self {
        let text = text.into();
        let text = if text.is_empty() { EMPTY_CELL.to_owned() } else { text };
        Self { text, tint: None, short: None }
    }

    /// Creates the cell `namespace/name`. Without `wide`, a narrow terminal drops the namespace,
    /// unless another row has the same name.
    pub(crate) fn namespaced(namespace: &str, name: &str, wide: bool) -> Self {
        Self { short: (!wide).then(|| name.to_owned()), ..Self::new(format!("{namespace}/{name}")) }
    }

    /// Sets the cell's color.
    pub(crate) fn tinted(self, tint: Option<Tint>) -> Self {
        Self { tint, ..self }
    }
}

/// A table row and the notes below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// One cell per header.
    pub cells: Vec<Cell>,
    /// Notes printed below the row.
    pub notes: Vec<String>,
    /// Whether the next row has the same notes, so that they can be printed once for both.
    pub shares_notes_with_next: bool,
    /// The verdict by which the row is counted if it is beyond the limit.
    verdict: Option<Verdict>,
    /// Whether the row is shown even beyond the limit.
    is_pinned: bool,
}

/// A table that adapts its layout to the terminal width.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    headers: Vec<&'static str>,
    fixed_columns: usize,
    /// Headers of the columns that a narrow terminal drops, in that order.
    optional: &'static [&'static str],
    /// Whether the last column holds sentences, which wrap.
    wraps: bool,
    rows: Vec<Row>,
    /// The number of rows to show, and the noun by which the others are counted.
    limit: Option<(usize, &'static str)>,
    /// The table to write instead if this one does not fit.
    narrow: Option<Box<Self>>,
    /// Whether it lists other objects than those that the user asked for.
    pub(crate) is_secondary: bool,
    /// The meaning of a mark in its cells.
    pub(crate) legend: Option<&'static str>,
}

/// The column layout for a given terminal width.
struct Layout {
    /// Widths of the columns that stay in the row.
    widths: Vec<usize>,
}

impl Table {
    /// Creates an empty table. The first `fixed` columns move below the row only as a whole.
    pub fn new(headers: &[&'static str], fixed: usize) -> Self {
        Self {
            headers: headers.to_vec(),
            fixed_columns: fixed.clamp(1, headers.len().max(1)),
            optional: &[],
            wraps: false,
            rows: Vec::new(),
            limit: None,
            narrow: None,
            is_secondary: false,
            legend: None,
        }
    }

    /// Names the columns that a narrow terminal drops, least important first.
    pub fn optional(self, optional: &'static [&'static str]) -> Self {
        Self { optional, ..self }
    }

    pub(crate) fn or_if_narrow(self, mut narrow: Self) -> Self {
        narrow.drop_empty_columns();
        Self { narrow: Some(Box::new(narrow)), ..self }
    }

    /// Writes one line for each row and nothing else, as `--no-headers` does in kubectl.
    pub(crate) fn write_rows(&self, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        let table = Self {
            rows: self.rows.iter().map(|row| row.escaped(style.ascii)).collect(),
            ..self.clone()
        };
        let layout = Layout { widths: table.widths() };
        table
            .rows
            .iter()
            .try_for_each(|row| layout.write_row(&Vec::from_iter(&row.cells), style, out))
    }

    /// Lets the last column wrap. The notes of a row continue in that column.
    pub(crate) fn wrapping(self) -> Self {
        Self { wraps: true, ..self }
    }

    /// Adds a row. Each entry of `below` is printed on its own line under the row.
    pub fn push(&mut self, cells: Vec<Cell>, below: Vec<String>) {
        let (shares_notes_with_next, verdict, is_pinned) = Default::default();
        self.rows.push(Row { cells, notes: below, shares_notes_with_next, verdict, is_pinned });
    }

    /// Sets the verdict of the last row, and whether it is shown even beyond the limit.
    pub(crate) fn grade_last(&mut self, verdict: impl Into<Option<Verdict>>, is_pinned: bool) {
        if let Some(row) = self.rows.last_mut() {
            (row.verdict, row.is_pinned) = (verdict.into(), is_pinned);
        }
    }

    /// Adds a row. If consecutive rows have the same notes, they are printed only below the last.
    pub(crate) fn push_with_shared_notes(&mut self, cells: Vec<Cell>, below: Vec<String>) {
        if let Some(last) = self.rows.last_mut() {
            last.shares_notes_with_next = last.notes == below;
        }
        self.push(cells, below);
    }

    /// Limits the table to its first rows, unless `wide` is set. `noun` names what a row is.
    pub(crate) fn limited(self, noun: &'static str, wide: bool) -> Self {
        Self { limit: (!wide).then_some((MIN_ROWS, noun)), ..self }
    }

    /// Returns the positions of the rows beyond the limit, which are the safest ones.
    fn omitted_rows(&self) -> BTreeSet<usize> {
        let Some((limit, _)) = self.limit else { return BTreeSet::new() };
        let mut rows: Vec<(usize, &Row)> = self.rows.iter().enumerate().collect();
        rows.sort_by_key(|(_, row)| std::cmp::Reverse(row.verdict));
        let omitted = rows
            .into_iter()
            .skip(limit)
            .filter(|(_, row)| !row.is_pinned || row.verdict == Some(Verdict::Safe));
        omitted.map(|(index, _)| index).collect()
    }

    /// Returns whether the limit omits a row. A single row takes no more space than its count.
    pub(crate) fn omits_rows(&self) -> bool {
        self.omitted_rows().len() > 1
    }

    /// Shows at most this many rows, if it has a limit.
    pub(crate) fn lower_limit(&mut self, rows: usize) {
        if let Some((limit, _)) = &mut self.limit {
            *limit = rows.min(*limit);
        }
        if let Some(narrow) = &mut self.narrow {
            narrow.lower_limit(rows);
        }
    }

    /// Raises the limit by one row. Returns false if all rows are already shown.
    pub(crate) fn show_another_row(&mut self) -> bool {
        let omits_rows = self.omits_rows();
        self.limit.iter_mut().for_each(|(limit, _)| *limit += 1);
        if let Some(narrow) = &mut self.narrow {
            narrow.show_another_row();
        }
        omits_rows
    }

    /// Returns the rows within the limit, and the line that counts and grades the others.
    pub(crate) fn apply_limit(&self) -> (Self, Option<String>) {
        let noun = match self.limit {
            Some((_, noun)) if self.omits_rows() => noun,
            _ => return (self.clone(), None),
        };
        let beyond = self.omitted_rows();
        let (mut rows, mut omitted) = (Vec::new(), BTreeMap::new());
        for (index, row) in self.rows.iter().enumerate() {
            match !beyond.contains(&index) {
                true => rows.push(Row { shares_notes_with_next: false, ..row.clone() }),
                false => *omitted.entry(row.verdict).or_default() += 1,
            }
        }
        let mut table =
            Self { headers: self.headers.clone(), rows, narrow: None, limit: None, ..*self };
        table.drop_empty_columns();
        (table, Some(count_omitted(&omitted, noun)))
    }

    /// Removes the columns in which no row has a value, except the first.
    pub(crate) fn drop_empty_columns(&mut self) {
        for column in (1..self.headers.len()).rev() {
            let mut cells = self.rows.iter().filter_map(|row| row.cells.get(column));
            if cells.all(|cell| [EMPTY_CELL, "-", "?"].contains(&cell.text.as_str())) {
                self.remove_column(column);
            }
        }
    }

    fn remove_column(&mut self, column: usize) {
        self.headers.remove(column);
        self.fixed_columns -= usize::from(column < self.fixed_columns);
        for row in self.rows.iter_mut().filter(|row| column < row.cells.len()) {
            row.cells.remove(column);
        }
    }

    pub fn headers(&self) -> &[&'static str] {
        &self.headers
    }

    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Writes the table so that no line exceeds the style's width.
    ///
    /// # Errors
    /// Fails if writing to `out` fails.
    pub fn write(&self, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        if let Some(narrow) = &self.narrow
            && total_width(&self.widths()) > style.width
        {
            return narrow.write(style, out);
        }
        let (mut table, omitted) = self.apply_limit();
        table.rows = table.rows.iter().map(|row| row.escaped(style.ascii)).collect();
        if total_width(&table.widths()) > style.width {
            table.use_short_cells();
        }
        for optional in self.optional {
            if table.headers.len() <= 2 || total_width(&table.widths()) <= style.width {
                break;
            }
            if let Some(column) = table.headers.iter().position(|header| header == optional) {
                table.remove_column(column);
            }
        }
        match table.wrapping_layout(style) {
            Some(layout) => table.write_wrapped(&layout, style, out)?,
            None => table.write_escaped(style, out)?,
        }
        let below = omitted.as_deref().into_iter().chain(self.legend);
        below.flat_map(|text| wrap(text, style.width)).try_for_each(|line| writeln!(out, "{line}"))
    }

    /// Replaces the cells by their short texts, except where two of them would look the same.
    fn use_short_cells(&mut self) {
        let mut texts: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for cell in self.rows.iter().flat_map(|row| &row.cells) {
            if let Some(short) = &cell.short {
                texts.entry(short.clone()).or_default().insert(cell.text.clone());
            }
        }
        for cell in self.rows.iter_mut().flat_map(|row| &mut row.cells) {
            if let Some(short) = cell.short.take_if(|it| texts[it].len() == 1) {
                cell.text = short;
            }
        }
    }

    /// Returns the layout in which the last column wraps, if that leaves it enough room.
    fn wrapping_layout(&self, style: &Style) -> Option<Layout> {
        let mut widths = self.widths();
        widths.pop().filter(|_| self.wraps)?;
        let room = style.width.checked_sub(total_width(&widths) + COLUMN_GAP)?;
        widths.push(room.min(Style::MAX_PROSE_WIDTH));
        (room >= MIN_WRAPPED_WIDTH).then_some(Layout { widths })
    }

    fn write_wrapped(&self, layout: &Layout, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        self.write_headers(layout, style, out)?;
        let room = layout.widths.last().copied().unwrap_or_default();
        let blank = Cell { text: String::new(), tint: None, short: None };
        for row in &self.rows {
            let Some((last, first)) = row.cells.split_last() else { continue };
            let text =
                wrap(&last.text, room).into_iter().map(|line| Cell::new(line).tinted(last.tint));
            let notes = row.notes.iter().flat_map(|note| wrap(note, room)).map(Cell::new);
            for (index, line) in text.chain(notes).enumerate() {
                let first = first.iter().map(|cell| if index == 0 { cell } else { &blank });
                layout.write_row(&Vec::from_iter(first.chain([&line])), style, out)?;
            }
        }
        Ok(())
    }

    fn write_headers(&self, layout: &Layout, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        if !style.headers {
            return Ok(());
        }
        let headers: Vec<Cell> = self.headers.iter().map(|header| Cell::new(*header)).collect();
        layout.write_row(&Vec::from_iter(&headers), style, out)
    }

    fn write_escaped(&self, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        let layout = self.layout(style.width);
        self.write_headers(&layout, style, out)?;
        let rows = Vec::from_iter(self.rows.iter().map(|row| (row, self.split_row(row, &layout))));
        // Consecutive rows with the same moved cell print it once.
        let groups = rows.chunk_by(|(one, (_, moved)), (next, (_, next_moved))| {
            moved.len() == 1 && moved == next_moved && one.notes.is_empty() && next.notes.is_empty()
        });
        for group in groups {
            for (_, (cells, _)) in group {
                layout.write_row(cells, style, out)?;
            }
            let Some((row, (_, moved))) = group.last() else { continue };
            let scope = match group.len() {
                1 => String::new(),
                count => format!(" (the {count} rows above)"),
            };
            let moved = moved
                .iter()
                .map(|(header, text)| format!("{}{scope}: {text}", header.to_lowercase()));
            let moved = moved.reduce(|all, next| format!("{all}; {next}"));
            let below = row.notes.iter().filter(|_| !row.shares_notes_with_next);
            for text in moved.iter().chain(below) {
                for line in
                    wrap(text, style.width.min(Style::MAX_PROSE_WIDTH).saturating_sub(INDENT))
                {
                    writeln!(out, "{:INDENT$}{line}", "")?;
                }
            }
        }
        Ok(())
    }

    /// Returns the cells that fit on a row's line, and the header and text of those that move below.
    fn split_row<'r>(
        &self,
        row: &'r Row,
        layout: &Layout,
    ) -> (Vec<&'r Cell>, Vec<(&'static str, &'r str)>) {
        let (mut in_row, mut moved) = (Vec::new(), Vec::new());
        for (index, cell) in row.cells.iter().enumerate() {
            // Only the last column moves an overlong cell below the row instead of truncating it.
            let fits = layout.widths.get(index).is_some_and(|columns| {
                index < self.fixed_columns
                    || index + 1 < layout.widths.len()
                    || width(&cell.text) <= *columns
            });
            if fits {
                in_row.push(cell);
            } else if cell.text != EMPTY_CELL && cell.text != "-" {
                moved.push((
                    self.headers.get(index).copied().unwrap_or_default(),
                    cell.text.as_str(),
                ));
            }
        }
        (in_row, moved)
    }

    fn cell_widths(&self, column: usize) -> impl Iterator<Item = usize> {
        self.rows.iter().filter_map(move |row| row.cells.get(column)).map(|cell| width(&cell.text))
    }

    /// Returns the width that each column needs.
    fn widths(&self) -> Vec<usize> {
        let headers = self.headers.iter().enumerate();
        headers
            .map(|(column, header)| self.cell_widths(column).fold(width(header), usize::max))
            .collect()
    }

    fn layout(&self, available: usize) -> Layout {
        let mut widths = self.widths();
        while total_width(&widths) > available && widths.len() > 1 {
            let last = widths.len() - 1;
            let room = available.saturating_sub(total_width(&widths[..last]) + COLUMN_GAP);
            // If at least half of the cells fit, move only the long ones. Otherwise move the
            // column.
            let fitting = self.cell_widths(last).filter(|columns| *columns <= room).count();
            if last >= self.fixed_columns
                && room >= width(self.headers[last])
                && fitting * 2 >= self.rows.len()
            {
                widths[last] = room;
            } else {
                widths.pop();
            }
        }
        if let [only] = widths.as_mut_slice() {
            *only = available.min(*only);
        }
        Layout { widths }
    }
}

/// Counts omitted rows by verdict, such as `5 more nodes, all safe`.
fn count_omitted(counts: &BTreeMap<Option<Verdict>, usize>, noun: &str) -> String {
    let total = pluralize(counts.values().sum(), &format!("more {noun}"));
    let graded = counts.iter().rev().filter_map(|(it, count)| Some((it.as_ref()?.as_str(), count)));
    match Vec::from_iter(graded).as_slice() {
        [] => total,
        [(verdict, _)] if counts.len() == 1 => format!("{total}, all {verdict}"),
        all => {
            let parts = Vec::from_iter(all.iter().map(|(it, count)| format!("{count} {it}")));
            format!("{total}: {}", parts.join(", "))
        }
    }
}

fn total_width(widths: &[usize]) -> usize {
    widths.iter().sum::<usize>() + COLUMN_GAP * widths.len().saturating_sub(1)
}

impl Row {
    fn escaped(&self, ascii: bool) -> Self {
        let escaped = |text: &String| escape(text, ascii).into_owned();
        let cells = self.cells.iter().map(|cell| Cell {
            text: escaped(&cell.text),
            tint: cell.tint,
            short: cell.short.as_ref().map(escaped),
        });
        Self { cells: cells.collect(), notes: self.notes.iter().map(escaped).collect(), ..*self }
    }
}

impl Layout {
    fn write_row(&self, cells: &[&Cell], style: &Style, out: &mut dyn Write) -> io::Result<()> {
        let mut line = String::new();
        let mut blanks = 0;
        for (cell, columns) in cells.iter().zip(&self.widths) {
            let text = truncate_middle(&cell.text, *columns, style.ascii);
            line.extend(std::iter::repeat_n(' ', blanks));
            line.push_str(&style.paint(&text, cell.tint));
            blanks = columns - width(&text).min(*columns) + COLUMN_GAP;
        }
        writeln!(out, "{line}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn push_row(table: &mut Table, pod: &str, budget: &str, replacement: &str, notes: &[&str]) {
        table.push(
            vec![Cell::new("1"), Cell::new(pod), Cell::new(budget), Cell::new(replacement)],
            notes.iter().map(|text| (*text).to_owned()).collect(),
        );
    }

    fn table() -> Table {
        let mut table = Table::new(&["ROUND", "POD", "BUDGET", "REPLACEMENT"], 2);
        push_row(
            &mut table,
            "gpustack-operator-worker-645ff7d7c5-dv2rt",
            "gpustack-operator-worker",
            "Pending",
            &["cp-1: cordoned; 2 nodes: spread on hostname"],
        );
        push_row(&mut table, "csi-s3-controller-65d776b67f-vxst2", "", "on cp-2 or cp-3", &[]);
        push_row(&mut table, "web-0", "web", "on one of the many nodes that are left", &[]);
        table
    }

    fn render(table: &Table, width: usize, headers: bool) -> String {
        let mut out = Vec::new();
        table.write(&Style { color: false, width, ascii: false, headers }, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn looks_like_kubectl() {
        insta::assert_snapshot!(render(&table(), usize::MAX, true));
    }

    #[test]
    fn a_long_text_goes_below_its_row() {
        insta::assert_snapshot!(render(&table(), 100, true));
    }

    #[test]
    fn columns_go_below_from_the_right() {
        insta::assert_snapshot!(render(&table(), 60, true));
    }

    #[test]
    fn consecutive_rows_share_a_moved_cell() {
        let mut table = Table::new(&["POD", "WHY"], 1);
        let (common, other) =
            ("its volume is attached to a failed node", "no other node has a free GPU for it");
        for (pod, why) in [("a", common), ("b", common), ("c", other)] {
            table.push(vec![Cell::new(pod), Cell::new(why)], Vec::new());
        }
        let text = render(&table, 30, false).split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(text, format!("a b why (the 2 rows above): {common} c why: {other}"));
    }

    fn nodes(count: usize, pinned: usize) -> Table {
        let mut table = Table::new(&["NODE"], 1).limited("node", false);
        for index in 0..count {
            table.push(vec![Cell::new(format!("n{index}"))], Vec::new());
            let verdict = if index < 14 { Verdict::Unsafe } else { Verdict::Safe };
            table.grade_last(verdict, index == pinned);
        }
        table
    }

    #[test]
    fn safe_rows_are_cut_first() {
        let mut table = nodes(20, 0);
        table.rows.reverse();
        assert!(render(&table, 80, false).ends_with("n0\n7 more nodes: 1 unsafe, 6 safe\n"));
    }

    #[test]
    fn rows_beyond_the_limit_are_counted_by_verdict() {
        assert!(render(&nodes(13, 0), 80, false).ends_with("n11\nn12\n"));
        assert!(render(&nodes(14, 0), 80, false).ends_with("n11\n2 more nodes, all unsafe\n"));
        let mut table = nodes(20, 17);
        assert!(render(&table, 80, false).ends_with("n11\n8 more nodes: 2 unsafe, 6 safe\n"));
        assert!(table.show_another_row() && table.show_another_row());
        assert!(render(&table, 80, false).ends_with("n13\n6 more nodes, all safe\n"));
    }

    #[test]
    fn a_narrow_table_keeps_only_the_namespaces_that_distinguish_rows() {
        let mut table = Table::new(&["WORKLOAD"], 1);
        for (namespace, name) in [("a", "db"), ("b", "db"), ("monitoring", "web")] {
            table.push(vec![Cell::namespaced(namespace, name, false)], Vec::new());
        }
        assert_eq!(render(&table, 20, false), "a/db\nb/db\nmonitoring/web\n");
        assert_eq!(render(&table, 10, false), "a/db\nb/db\nweb\n");
    }

    #[test]
    fn names_and_headers_are_not_cut() {
        for width in 45..140 {
            let text = render(&table(), width, true);
            assert!(!text.contains('…'), "{text}");
            assert!(text.contains("gpustack-operator-worker-645ff7d7c5-dv2rt"), "{text}");
        }
    }

    #[test]
    fn an_optional_column_is_dropped_only_if_needed() {
        let table = table().optional(&["BUDGET"]);
        assert!(render(&table, 200, true).contains("BUDGET"));
        let narrow = render(&table, 100, true).to_lowercase();
        assert!(!narrow.contains("budget") && !narrow.contains("replacement:"), "{narrow}");
    }

    #[test]
    fn no_line_exceeds_the_width() {
        for width in 20..140 {
            for line in render(&table(), width, true).lines() {
                assert!(super::width(line) <= width, "{width}: {line}");
            }
        }
    }

    #[test]
    fn colors_do_not_affect_widths() {
        let mut plain = Table::new(&["A", "B"], 1);
        plain.push(vec![Cell::new("stuck").tinted(Some(Tint::Bad)), Cell::new("x")], vec![]);
        let mut out = Vec::new();
        plain
            .write(&Style { color: true, width: 80, ascii: false, headers: false }, &mut out)
            .unwrap();
        let text = String::from_utf8(out).unwrap();
        assert!(text.starts_with('\u{1b}'));
        assert_eq!(anstream::adapter::strip_str(&text).to_string(), "stuck   x\n");
    }

    #[test]
    fn a_column_of_sentences_wraps_with_its_notes() {
        let mut table = Table::new(&["RISK", "WHAT HAPPENS"], 1).wrapping();
        let cells = vec![Cell::new("1"), Cell::new("If n1 fails, web is down for 6 min.")];
        table.push(cells, vec!["Cure: run 2 replicas.".to_owned()]);
        let (style, mut out) =
            (Style { color: false, width: 32, ascii: false, headers: true }, Vec::new());
        table.write(&style, &mut out).unwrap();
        let lines = [
            "RISK   WHAT HAPPENS",
            "1      If n1 fails, web is down",
            "       for 6 min.",
            "       Cure: run 2 replicas.",
        ];
        assert_eq!(Vec::from_iter(String::from_utf8(out).unwrap().lines()), lines);
    }
}
