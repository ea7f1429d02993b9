//! The picture of `audit`: its risks, each of which opens to its cure, and a matrix of workloads by
//! event.

use crate::document::audit::{Audit, AuditCell, WorkloadAudit};
use crate::document::finding::Verdict;
use crate::document::phrasing::{capitalize, capitalize_clause, pluralize, with_period};
use crate::document::risk::Risk;
use crate::render::markup::{Markup, css_class};
use crate::render::page::{Block, Prose};
use crate::render::style::Tint;
use crate::render::terminal::severity_tint;
use crate::render::{audit, cures, html};

use super::Picture;

/// The number of rows of the matrix that are shown before the rest is folded.
const MAX_OPEN_ROWS: usize = 25;

const COLUMNS: [&str; 3] = ["DRAIN", "ROLLOUT", "NODE FAILS"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditPicture {
    risks: Vec<RiskItem>,
    rows: Vec<MatrixRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct RiskItem {
    severity: &'static str,
    tint: Tint,
    text: String,
    cure: String,
    details: Vec<Block>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct MatrixRow {
    name: String,
    cells: [(String, Tint); 3],
}

/// Builds the picture, unless there is no workload.
pub(in crate::render) fn picture(doc: &Audit) -> Option<Picture> {
    let risks = doc.risks.iter().map(risk_item).collect();
    let rows = doc.workloads.iter().map(matrix_row).collect();
    (!doc.workloads.is_empty()).then_some(Picture::Audit(AuditPicture { risks, rows }))
}

fn risk_item(risk: &Risk) -> RiskItem {
    let names = risk
        .workloads
        .iter()
        .map(|it| format!("{}/{}", it.namespace.as_deref().unwrap_or_default(), it.name));
    let names = Vec::from_iter(names).join(", ");
    let mut details = vec![Prose::labelled("Cure", risk.cure.sentence()).into()];
    details.extend(cures::blocks(&risk.cure, true));
    let label = capitalize(&pluralize(risk.workloads.len(), "workload"));
    details.extend((!names.is_empty()).then(|| Prose::labelled(label, names).into()));
    RiskItem {
        severity: risk.severity.as_str(),
        tint: severity_tint(risk.severity),
        text: with_period(&capitalize_clause(&risk.text)),
        cure: cures::label(&risk.cure, ", if supported"),
        details,
    }
}

fn matrix_row(row: &WorkloadAudit) -> MatrixRow {
    let cell = |cell: &AuditCell| {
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
        let risks = String::from_iter(self.risks.iter().enumerate().map(|(index, risk)| {
            format!(
                "<details class=\"finding {}\"{}>\n<summary>{} <span>{}</span> <small>{}</small></summary>\n{}</details>\n",
                css_class(risk.tint),
if index == 0 { " open" } else { "" },
                markup.status(risk.severity, Some(risk.tint)),
                markup.prose(&risk.text),
                markup.escape(&risk.cure),
                html::blocks_to_html(markup, &risk.details),
            )
        }));
        let risks = if risks.is_empty() {
            risks
        } else {
            format!("<h2>Risks and their cures</h2>\n{risks}")
        };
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
            "<div class=\"audit\">\n{risks}<h2>Workloads</h2>\n{}{folded}</div>\n",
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
