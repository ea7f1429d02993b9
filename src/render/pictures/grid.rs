//! A grid of workloads by node and zone, for HTML, Markdown and the terminal.
//!
//! Each node gets a column if there is space. Otherwise each zone gets one.

use std::collections::BTreeMap;
use std::io::{self, Write};

use crate::document::phrasing::pluralize;
use crate::render::markup::Markup;
use crate::render::style::{Style, Tint};
use crate::render::table::Cell;
use crate::text::{escape, width, wrap};

use super::{figure, zone_title};

/// Space between columns in the terminal.
const COLUMN_GAP: usize = 3;
/// Maximum width of the grid in the terminal. Longer rows are hard to follow.
const MAX_WIDTH: usize = 160;
/// Minimum width of the last column in the terminal.
const MIN_EFFECT_WIDTH: usize = EFFECT_HEADER.len();
/// Maximum number of replicas in a cell that are drawn one by one in text.
const MAX_TEXT_MARKS: usize = 4;
/// Maximum number of replicas in a cell that are drawn one by one in HTML.
const MAX_HTML_MARKS: usize = 10;
/// Maximum number of columns in HTML and Markdown.
const MAX_COLUMNS: usize = 16;
/// Total length of the column names above which HTML writes them vertically.
const MAX_HORIZONTAL_NAMES: usize = 72;
/// Maximum number of rows in HTML.
const MAX_HTML_ROWS: usize = 30;

const EFFECT_HEADER: &str = "IF ONE NODE FAILS";

/// The replicas of workloads, and where they run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grid {
    pub rows: Vec<GridRow>,
}

/// One workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GridRow {
    pub name: String,
    /// Ready and desired replicas. It has a tint if replicas are missing.
    pub ready: Cell,
    pub replicas: Vec<GridReplica>,
    /// The worst effect of losing one node.
    pub effect: Cell,
    /// Why replicas are not Ready.
    pub notes: Vec<String>,
}

/// One pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GridReplica {
    /// `None` if the pod is not scheduled.
    pub node: Option<String>,
    pub zone: Option<String>,
    pub mark: ReplicaMark,
}

/// The symbol for a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplicaMark {
    Leader,
    Ready,
    NotReady,
}

impl ReplicaMark {
    const fn symbol(self, ascii: bool) -> &'static str {
        match (self, ascii) {
            (Self::Leader, false) => "★",
            (Self::Leader, true) => "*",
            (Self::Ready, false) => "●",
            (Self::Ready, true) => "o",
            (Self::NotReady, false) => "○",
            (Self::NotReady, true) => "x",
        }
    }

    const fn meaning(self) -> &'static str {
        match self {
            Self::Leader => "holds the lease",
            Self::Ready => "Ready",
            Self::NotReady => "not Ready",
        }
    }

    fn html(self) -> String {
        let class = match self {
            Self::Leader => "leader",
            Self::Ready => "ready",
            Self::NotReady => "unready",
        };
        format!("<i class=\"pod {class}\" role=\"img\" aria-label=\"{}\"></i>", self.meaning())
    }
}

/// What a column stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ColumnUnit {
    Node,
    Zone,
    /// All nodes share one column.
    Cluster,
}

/// A column. The derived order groups nodes by zone, and puts unscheduled pods last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Column<'a> {
    unscheduled: bool,
    /// The zone above a node's name.
    zone: Option<&'a str>,
    name: &'a str,
}

impl Column<'_> {
    fn title(&self, unit: ColumnUnit) -> String {
        if unit == ColumnUnit::Zone { zone_title(self.name) } else { self.name.to_owned() }
    }
}

impl GridReplica {
    fn column(&self, unit: ColumnUnit) -> Column<'_> {
        let zone = self.zone.as_deref();
        let (zone, name) = match (self.node.as_deref(), unit) {
            (None, _) => (None, "no node"),
            (Some(node), ColumnUnit::Node) => (zone, node),
            (Some(_), ColumnUnit::Zone) => (None, zone.unwrap_or("no zone")),
            (Some(_), ColumnUnit::Cluster) => (None, "all nodes"),
        };
        Column { unscheduled: self.node.is_none(), zone, name }
    }
}

impl GridRow {
    fn replicas_in(&self, column: Column<'_>, unit: ColumnUnit) -> Vec<&GridReplica> {
        let mut replicas =
            Vec::from_iter(self.replicas.iter().filter(|replica| replica.column(unit) == column));
        replicas.sort_by_key(|replica| (&replica.node, replica.mark));
        replicas
    }

    /// Returns a cell as text, such as `★●` or `12● 1○`.
    fn text_cell(&self, column: Column<'_>, unit: ColumnUnit, ascii: bool) -> Cell {
        let replicas = self.replicas_in(column, unit);
        let text = match replicas.len() {
            0 => return Cell::new(if ascii { "." } else { "·" }).tinted(Some(Tint::Faint)),
            1..=MAX_TEXT_MARKS => {
                replicas.iter().map(|replica| replica.mark.symbol(ascii)).collect()
            }
            _ => {
                let counts = count_marks(replicas.iter().copied()).into_iter();
                let counts = counts.map(|(mark, count)| format!("{count}{}", mark.symbol(ascii)));
                counts.collect::<Vec<_>>().join(" ")
            }
        };
        let unready = replicas.iter().any(|replica| replica.mark == ReplicaMark::NotReady);
        Cell::new(text).tinted(unready.then_some(Tint::Risk))
    }

    /// Returns a cell as HTML. In a column for several nodes, each node's replicas share a frame.
    fn html_cell(&self, column: Column<'_>, unit: ColumnUnit, markup: Markup) -> String {
        let replicas = self.replicas_in(column, unit);
        let by_node = Vec::from_iter(replicas.chunk_by(|one, next| one.node == next.node));
        let framed = unit != ColumnUnit::Node && !column.unscheduled;
        let limit = if framed { MAX_HTML_MARKS } else { MAX_TEXT_MARKS };
        if replicas.len() > limit {
            let counts = count_marks(replicas.iter().copied()).into_iter();
            let counts = counts.map(|(mark, count)| format!("{count}{}", mark.html()));
            let nodes =
                framed.then(|| format!("<small>on {}</small>", pluralize(by_node.len(), "node")));
            return counts.chain(nodes).collect::<Vec<_>>().join(" ");
        }
        let mut html = String::new();
        for on_node in by_node {
            let marks: String = on_node.iter().map(|replica| replica.mark.html()).collect();
            match on_node.first().and_then(|replica| replica.node.as_deref()).filter(|_| framed) {
                Some(node) => html.push_str(&format!(
                    "<span class=\"host\" title=\"{}\">{marks}</span>",
                    markup.escape(node)
                )),
                None => html.push_str(&marks),
            }
        }
        html
    }
}

fn count_marks<'a>(
    replicas: impl Iterator<Item = &'a GridReplica>,
) -> BTreeMap<ReplicaMark, usize> {
    let mut counts = BTreeMap::new();
    for replica in replicas {
        *counts.entry(replica.mark).or_default() += 1;
    }
    counts
}

/// The grid as cells of text, before escaping.
pub(in crate::render) struct TextGrid {
    /// The header rows. The last one names the columns.
    headers: Vec<Vec<Cell>>,
    pub rows: Vec<Vec<Cell>>,
}

impl Grid {
    fn replicas(&self) -> impl Iterator<Item = &GridReplica> {
        self.rows.iter().flat_map(|row| &row.replicas)
    }

    fn columns(&self, unit: ColumnUnit) -> Vec<Column<'_>> {
        let mut columns = Vec::from_iter(self.replicas().map(|replica| replica.column(unit)));
        columns.sort_unstable();
        columns.dedup();
        columns
    }

    /// Returns the units that a layout may use, finest first.
    fn units(&self) -> impl Iterator<Item = ColumnUnit> {
        let zones =
            self.columns(ColumnUnit::Zone).iter().filter(|column| !column.unscheduled).count();
        [Some(ColumnUnit::Node), (zones > 1).then_some(ColumnUnit::Zone)].into_iter().flatten()
    }

    fn page_unit(&self) -> Option<ColumnUnit> {
        self.units().find(|unit| self.columns(*unit).len() <= MAX_COLUMNS)
    }

    fn lacks_replicas(&self) -> bool {
        self.rows.iter().any(|row| row.ready.tint.is_some())
    }

    /// Explains the symbols that the grid uses.
    pub(in crate::render) fn legend(&self, ascii: bool) -> String {
        let marks = count_marks(self.replicas()).into_keys();
        let entries = marks.map(|mark| format!("{} {}", mark.symbol(ascii), mark.meaning()));
        entries.collect::<Vec<_>>().join("   ")
    }

    /// Returns the cells for Markdown, or `None` if there would be too many columns.
    pub(in crate::render) fn for_markdown(&self, ascii: bool) -> Option<TextGrid> {
        self.page_unit().map(|unit| self.text(unit, ascii))
    }

    fn text(&self, unit: ColumnUnit, ascii: bool) -> TextGrid {
        let columns = self.columns(unit);
        let with_ready = self.lacks_replicas();
        let mut headers = Vec::new();
        if columns.iter().any(|column| column.zone.is_some()) {
            let zones = columns.iter().map(|column| column.zone.unwrap_or_default());
            headers.push(header_row("ZONE", with_ready.then_some(""), zones.collect(), ""));
        }
        let titles = Vec::from_iter(columns.iter().map(|column| column.title(unit)));
        let titles = titles.iter().map(String::as_str).collect();
        headers.push(header_row("COMPONENT", with_ready.then_some("READY"), titles, EFFECT_HEADER));
        let rows = self.rows.iter().map(|row| {
            let mut cells = vec![Cell::new(&row.name)];
            cells.extend(with_ready.then(|| row.ready.clone()));
            cells.extend(columns.iter().map(|column| row.text_cell(*column, unit, ascii)));
            cells.push(row.effect.clone());
            cells
        });
        TextGrid { headers, rows: rows.collect() }
    }

    /// Writes the grid for a terminal. Returns `false` without writing if it does not fit.
    pub(in crate::render) fn write(&self, style: &Style, out: &mut dyn Write) -> io::Result<bool> {
        let available = style.width.min(MAX_WIDTH);
        // Checking the number of columns first avoids building cells for thousands of nodes.
        if self.columns(ColumnUnit::Node).len() * COLUMN_GAP >= available {
            return Ok(false);
        }
        let text = self.text(ColumnUnit::Node, style.ascii);
        let widths = text.widths(style.ascii);
        let used = widths.iter().map(|columns| columns + COLUMN_GAP).sum::<usize>();
        if used + MIN_EFFECT_WIDTH > available {
            return Ok(false);
        }

        for cells in &text.headers {
            write_row(cells, &widths, available - used, style, out)?;
        }
        for (cells, row) in text.rows.iter().zip(&self.rows) {
            write_row(cells, &widths, available - used, style, out)?;
            for note in &row.notes {
                for line in wrap(&escape(note, style.ascii), available - COLUMN_GAP) {
                    writeln!(out, "{:COLUMN_GAP$}{line}", "")?;
                }
            }
        }
        match self.legend(style.ascii).as_str() {
            "" => {}
            legend if width(legend) > available => {
                writeln!(out, "{}", legend.replace("   ", "\n"))?
            }
            legend => writeln!(out, "{}", style.paint(legend, Some(Tint::Faint)))?,
        }
        Ok(true)
    }

    pub(super) fn html(&self, markup: Markup) -> String {
        let unit = self.page_unit().unwrap_or(ColumnUnit::Cluster);
        let columns = self.columns(unit);
        let mut rows = Vec::from_iter(&self.rows);
        rows.sort_by_key(|row| urgency(row.effect.tint).min(urgency(row.ready.tint)));
        let mut html =
            format!("<div class=\"scroll\"><table>\n{}", html_head(&columns, unit, markup));
        html.push_str("<tbody>\n");
        for row in rows.iter().take(MAX_HTML_ROWS) {
            html.push_str(&format!(
                "<tr><th scope=\"row\">{}</th><td>{}</td>",
                markup.prose(&row.name),
                markup.status(&row.ready.text, row.ready.tint)
            ));
            for column in &columns {
                let cell = row.html_cell(*column, unit, markup);
                html.push_str(&format!("<td class=\"cell\">{cell}</td>"));
            }
            let effect = markup.status(&row.effect.text, row.effect.tint.or(Some(Tint::Good)));
            html.push_str(&format!("<td class=\"effect\">{effect}</td></tr>\n"));
        }
        html.push_str("</tbody>\n</table></div>\n");
        let marks = count_marks(self.replicas()).into_keys();
        let mut legend =
            Vec::from_iter(marks.map(|mark| format!("{} {}", mark.html(), mark.meaning())));
        if unit != ColumnUnit::Node {
            let pair = ReplicaMark::Ready.html().repeat(2);
            legend.push(format!("<span class=\"host\">{pair}</span> on the same node"));
        }
        if rows.len() > MAX_HTML_ROWS {
            legend.push(format!("The {MAX_HTML_ROWS} most exposed of {} workloads.", rows.len()));
        }
        let title = if unit == ColumnUnit::Zone { "Replicas by zone" } else { "Replicas by node" };
        figure("grid", title, &html, &legend)
    }
}

/// Builds a header row of the text grid. Unlike [`Cell::new`], keeps empty text empty.
fn header_row(first: &str, ready: Option<&str>, names: Vec<&str>, last: &str) -> Vec<Cell> {
    let texts = [first].into_iter().chain(ready).chain(names).chain([last]);
    Vec::from_iter(texts.map(|text| Cell { text: text.to_owned(), tint: None, short: None }))
}

/// Returns a sort key that puts the worst tint first.
const fn urgency(tint: Option<Tint>) -> u8 {
    match tint {
        Some(Tint::Bad) => 0,
        Some(Tint::Unknown) => 1,
        Some(Tint::Risk) => 2,
        Some(Tint::Good | Tint::Faint) | None => 3,
    }
}

fn html_head(columns: &[Column<'_>], unit: ColumnUnit, markup: Markup) -> String {
    let mut html = "<thead>\n".to_owned();
    if columns.iter().any(|column| column.zone.is_some()) {
        html.push_str("<tr><th colspan=\"2\"></th>");
        for group in columns.chunk_by(|one, next| one.zone == next.zone) {
            let zone = group.first().and_then(|column| column.zone);
            let (class, zone) = zone.map_or_else(Default::default, |zone| {
                (" class=\"zone\"", markup.prose(&zone_title(zone)))
            });
            html.push_str(&format!("<th colspan=\"{}\"{class}>{zone}</th>", group.len()));
        }
        html.push_str("<th></th></tr>\n");
    }
    let length: usize = columns.iter().map(|column| width(column.name)).sum();
    let class = if length > MAX_HORIZONTAL_NAMES { "place vertical" } else { "place" };
    html.push_str("<tr><th>COMPONENT</th><th>READY</th>");
    for column in columns {
        let name = markup.escape(&column.title(unit));
        html.push_str(&format!("<th class=\"{class}\" scope=\"col\"><span>{name}</span></th>"));
    }
    html + &format!("<th class=\"effect\">{EFFECT_HEADER}</th></tr>\n</thead>\n")
}

impl TextGrid {
    /// Merges the header rows into one, such as `cp-1 (zone a)`.
    pub(crate) fn single_header(&self) -> Vec<Cell> {
        let mut header = self.headers.last().cloned().unwrap_or_default();
        if let [above, _] = self.headers.as_slice() {
            let columns = header.iter_mut().zip(above).skip(1);
            for (cell, above) in columns.filter(|(_, above)| !above.text.is_empty()) {
                cell.text = format!("{} ({})", cell.text, zone_title(&above.text));
            }
        }
        header
    }

    /// Returns the width of each column except the last, which wraps.
    fn widths(&self, ascii: bool) -> Vec<usize> {
        let count = self.headers.first().map_or(0, |cells| cells.len().saturating_sub(1));
        let mut widths = vec![0; count];
        for cells in self.headers.iter().chain(&self.rows) {
            for (columns, cell) in widths.iter_mut().zip(cells) {
                *columns = width(&escape(&cell.text, ascii)).max(*columns);
            }
        }
        widths
    }
}

/// Writes one row, and wraps its last cell to `room` columns.
fn write_row(
    cells: &[Cell],
    widths: &[usize],
    room: usize,
    style: &Style,
    out: &mut dyn Write,
) -> io::Result<()> {
    let Some(last) = cells.last() else { return Ok(()) };
    let mut start = String::new();
    for (cell, columns) in cells.iter().zip(widths) {
        let text = escape(&cell.text, style.ascii);
        start.push_str(&style.paint(&text, cell.tint));
        start.push_str(&" ".repeat(columns - width(&text) + COLUMN_GAP));
    }
    let lines = wrap(&escape(&last.text, style.ascii), room);
    if lines.is_empty() {
        return writeln!(out, "{}", start.trim_end());
    }
    for line in lines {
        writeln!(out, "{start}{}", style.paint(&line, last.tint))?;
        start = " ".repeat(widths.iter().map(|columns| columns + COLUMN_GAP).sum());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds one workload with a replica on each node, in two zones. The first replica leads.
    fn grid(nodes: usize, zoned: bool) -> Grid {
        let replicas = (0..nodes).map(|index| GridReplica {
            node: Some(format!("n{index}")),
            zone: zoned.then(|| ["a", "b"][index % 2].to_owned()),
            mark: if index == 0 { ReplicaMark::Leader } else { ReplicaMark::Ready },
        });
        let row = GridRow {
            name: "web".to_owned(),
            ready: Cell::new(format!("{nodes}/{nodes}")),
            replicas: replicas.collect(),
            effect: Cell::new(format!("{} left", nodes - 1)),
            notes: Vec::new(),
        };
        Grid { rows: vec![row] }
    }

    fn at_80_columns(grid: &Grid, ascii: bool) -> Option<String> {
        let mut out = Vec::new();
        let style = Style { color: false, width: 80, ascii, headers: true };
        grid.write(&style, &mut out).unwrap().then(|| String::from_utf8(out).unwrap())
    }

    #[test]
    fn nodes_are_grouped_by_zone() {
        assert_eq!(
            at_80_columns(&grid(3, true), false).unwrap(),
            "ZONE        a    a    b\n\
             COMPONENT   n0   n2   n1   IF ONE NODE FAILS\n\
             web         ★    ●    ●    2 left\n\
             ★ holds the lease   ● Ready\n"
        );
    }

    #[test]
    fn zones_do_not_replace_nodes_in_a_terminal() {
        assert_eq!(at_80_columns(&grid(300, true), true), None);
        assert_eq!(at_80_columns(&grid(300, false), false), None);
    }

    #[test]
    fn a_grid_without_room_for_its_last_column_is_not_drawn() {
        let mut grid = grid(3, false);
        assert!(at_80_columns(&grid, false).is_some());
        grid.rows[0].name = "w".repeat(60);
        assert_eq!(at_80_columns(&grid, false), None);
    }

    #[test]
    fn an_unscheduled_replica_has_its_own_column() {
        let mut grid = grid(1, false);
        grid.rows[0].replicas.push(GridReplica {
            node: None,
            zone: None,
            mark: ReplicaMark::NotReady,
        });
        grid.rows[0].ready = Cell::new("1/2").tinted(Some(Tint::Risk));
        let text = at_80_columns(&grid, false).unwrap();
        assert!(text.starts_with("COMPONENT   READY   n0   no node   IF"), "{text}");
        assert!(text.contains("\nweb         1/2     ★    ○         0 left\n"), "{text}");
    }
}
