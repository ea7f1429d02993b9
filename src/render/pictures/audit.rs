//! The picture of `audit`: a matrix of workloads by event.

use crate::document::audit::{Audit, AuditCell, WorkloadAudit};
use crate::document::coverage::{Coverage, Reason};
use crate::document::finding::Verdict;
use crate::document::phrasing::pluralize;
use crate::render::audit;
use crate::render::markup::{Markup, css_class};
use crate::render::style::Tint;

use super::Picture;

/// The number of rows of the matrix that are shown before the rest is folded.
const MAX_OPEN_ROWS: usize = 25;

const COLUMNS: [&str; 3] = ["DRAIN", "ROLLOUT", "NODE FAILS"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditPicture {
    rows: Vec<MatrixRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct MatrixRow {
    name: String,
    cells: [(String, Tint); 3],
}

/// Builds the picture, unless there is no workload.
pub(in crate::render) fn picture(doc: &Audit) -> Option<Picture> {
    let rows = doc.workloads.iter().map(matrix_row).collect();
    (!doc.workloads.is_empty()).then_some(Picture::Audit(AuditPicture { rows }))
}

fn matrix_row(row: &WorkloadAudit) -> MatrixRow {
    let cell = |cell: &AuditCell| {
        if cell.coverage == Coverage::Harmless(Reason::NoRollouts) {
            return ("no rollout".to_owned(), Tint::Faint);
        }
        let verdict = cell.verdict();
        let text = if verdict == Verdict::Safe { "ok".to_owned() } else { audit::cell(cell).text };
        (text, Tint::for_verdict(verdict, false))
    };
    MatrixRow {
        name: format!("{}/{}", row.namespace, row.title),
        cells: row.cells.each_ref().map(cell),
    }
}

impl AuditPicture {
    pub(super) fn html(&self, markup: Markup) -> String {
        let (open, rest) = self.rows.split_at(self.rows.len().min(MAX_OPEN_ROWS));
        let folded = match rest.len() {
            0 => String::new(),
            count => format!(
                "<details class=\"more\"><summary>{}, none worse</summary>\n{}</details>\n",
                pluralize(count, "more workload"),
                matrix(rest, markup)
            ),
        };
        format!(
            "<div class=\"audit\">\n<h2>Workloads</h2>\n{}{folded}</div>\n",
            matrix(open, markup)
        )
    }
}

fn matrix(rows: &[MatrixRow], markup: Markup) -> String {
    let headers = String::from_iter(COLUMNS.map(|it| format!("<th>{it}</th>")));
    let rows = String::from_iter(rows.iter().map(|row| {
        let cells = row.cells.iter().map(|(text, tint)| {
            format!("<td class=\"{}\">{}</td>", css_class(*tint), markup.status(text, Some(*tint)))
        });
        format!("<tr><td>{}</td>{}</tr>\n", markup.escape(&row.name), String::from_iter(cells))
    }));
    format!(
        "<table class=\"events\">\n<thead><tr><th>WORKLOAD</th>{headers}</tr></thead>\n<tbody>\n{rows}</tbody>\n</table>\n"
    )
}
