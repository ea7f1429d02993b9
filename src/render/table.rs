//! Tables in kubectl's style: uppercase headers, three-space gaps, no borders, and `<none>` for
//! empty cells.
//!
//! Rows never wrap. If the terminal is too narrow, optional columns are dropped, and then the other
//! columns move below the row as prose, starting from the right. A name is truncated only if it is
//! wider than the terminal on its own.

use std::io::{self, Write};

use crate::render::style::{Style, Tint};
use crate::text::{escape, truncate_middle, width, wrap};

/// Placeholder for an empty cell.
pub(crate) const EMPTY_CELL: &str = "<none>";

const COLUMN_GAP: usize = 3;
const INDENT: usize = 3;

/// A table cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The text, which is never empty.
    pub text: String,
    pub tint: Option<Tint>,
}

impl Cell {
    /// Creates a cell. Empty text is shown as [`EMPTY_CELL`].
    pub fn new(text: impl Into<String>) -> Self {
        let text = text.into();
        Self { text: if text.is_empty() { EMPTY_CELL.to_owned() } else { text }, tint: None }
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
}

/// A table that adapts its layout to the terminal width.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    headers: Vec<&'static str>,
    fixed_columns: usize,
    /// Headers of the columns that a narrow terminal drops, in that order.
    optional: &'static [&'static str],
    rows: Vec<Row>,
    /// Whether all rows stay when a page is shortened.
    is_essential: bool,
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
            rows: Vec::new(),
            is_essential: false,
        }
    }

    /// Names the columns that a narrow terminal drops, least important first.
    pub fn optional(self, optional: &'static [&'static str]) -> Self {
        Self { optional, ..self }
    }

    /// Adds a row. Each entry of `below` is printed on its own line under the row.
    pub fn push(&mut self, cells: Vec<Cell>, below: Vec<String>) {
        self.rows.push(Row { cells, notes: below, shares_notes_with_next: false });
    }

    /// Adds a row. If consecutive rows have the same notes, they are printed only below the last.
    pub(crate) fn push_with_shared_notes(&mut self, cells: Vec<Cell>, below: Vec<String>) {
        if let Some(last) = self.rows.last_mut() {
            last.shares_notes_with_next = last.notes == below;
        }
        self.push(cells, below);
    }

    /// Keeps all rows when the page is shortened.
    pub(crate) fn essential(self) -> Self {
        Self { is_essential: true, ..self }
    }

    /// Removes the last row, if more than `least` remain. Returns whether it did.
    pub(super) fn shorten(&mut self, least: usize) -> bool {
        let is_removed = !self.is_essential && self.rows.len() > least && self.rows.pop().is_some();
        self.rows.last_mut().into_iter().for_each(|last| last.shares_notes_with_next = false);
        self.drop_empty_columns();
        is_removed
    }

    /// Removes the last column, if more than `least` remain. Returns whether it did.
    pub(super) fn narrow(&mut self, least: usize) -> bool {
        let is_removed = self.headers.len() > least && self.headers.pop().is_some();
        self.rows.iter_mut().for_each(|row| row.cells.truncate(self.headers.len()));
        self.fixed_columns = self.fixed_columns.min(self.headers.len());
        is_removed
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
        let rows = self.rows.iter().map(|row| row.escaped(style.ascii)).collect();
        let mut table = Self { headers: self.headers.clone(), rows, ..*self };
        for optional in self.optional {
            if total_width(&table.widths()) <= style.width {
                break;
            }
            if let Some(column) = table.headers.iter().position(|header| header == optional) {
                table.remove_column(column);
            }
        }
        table.write_escaped(style, out)
    }

    fn write_escaped(&self, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        let layout = self.layout(style.width);
        if style.headers {
            let headers: Vec<Cell> = self.headers.iter().map(|header| Cell::new(*header)).collect();
            layout.write_row(&headers.iter().collect::<Vec<_>>(), style, out)?;
        }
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
                count => format!(" (these {count})"),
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

fn total_width(widths: &[usize]) -> usize {
    widths.iter().sum::<usize>() + COLUMN_GAP * widths.len().saturating_sub(1)
}

impl Row {
    fn escaped(&self, ascii: bool) -> Self {
        Self {
            cells: self
                .cells
                .iter()
                .map(|cell| Cell { text: escape(&cell.text, ascii).into_owned(), tint: cell.tint })
                .collect(),
            notes: self.notes.iter().map(|text| escape(text, ascii).into_owned()).collect(),
            shares_notes_with_next: self.shares_notes_with_next,
        }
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
        assert_eq!(text, format!("a b why (these 2): {common} c why: {other}"));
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
}
