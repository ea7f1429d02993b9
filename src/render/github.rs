//! Renders `-o github`: risks as GitHub Actions annotations.
//!
//! When a job prints `::warning file=…,line=…::text`, GitHub shows the text beside that line of the
//! pull request.

use std::io::{self, Write};

use crate::document::finding::{Location, Severity};
use crate::document::outcome::is_blocking;
use crate::render::options::Gate;
use crate::render::page::{Evidence, Page, RiskBlock, Step};
use crate::text::escape;

/// Writes an annotation for each risk that counts, and one more for each further line of a file that
/// it is about. A limit is a notice.
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write(page: &Page, gate: Gate, out: &mut dyn Write) -> io::Result<()> {
    // Without it, a job that passes despite its verdict would show nothing.
    if gate == Gate::Passed {
        writeln!(out, "::notice title=passed::{}", escape_data(&page.headline()))?;
    }
    if let Some(outage) = page.label.as_ref().and_then(|label| label.outage.as_ref()) {
        writeln!(out, "::notice title=broken now::{}", escape_data(outage))?;
    }
    for risk in &page.risks {
        if risk.is_limit() {
            writeln!(out, "::notice title=limit::{}", escape_data(&risk.effect))?;
        }
        let counted = risk.findings.iter().filter(|finding| finding.severity > Severity::Info);
        let Some(first) = counted.clone().next() else { continue };
        let level = level(counted.clone(), gate);
        write_annotation(first, describe_risk(risk), level, out)?;

        let mut places: Vec<&Location> = first.location.iter().collect();
        for finding in counted {
            if let Some(place) = &finding.location
                && !places.contains(&place)
            {
                places.push(place);
                write_annotation(finding, describe_more(finding, risk), level, out)?;
            }
        }
    }
    Ok(())
}

/// Returns the text for the first finding of a risk, which has the whole fix.
fn describe_risk(risk: &RiskBlock) -> Vec<String> {
    let mut lines = vec![risk.effect.clone()];
    lines.extend(risk.lines().iter().map(|(label, text)| format!("{label}: {text}")));
    lines.extend(risk.fix.iter().flat_map(Step::plain_lines));
    lines
}

fn describe_more(finding: &Evidence, risk: &RiskBlock) -> Vec<String> {
    let to_do = risk.to_do.iter().map(|text| format!("To do: {text}"));
    std::iter::once(finding.message.clone()).chain(to_do).collect()
}

fn level<'a>(mut findings: impl Iterator<Item = &'a Evidence> + Clone, gate: Gate) -> &'static str {
    match (gate, findings.clone().map(|finding| finding.severity).max()) {
        (Gate::Severity, Some(Severity::Unsafe)) => "error",
        (Gate::Blocked, _) if findings.any(|finding| is_blocking(finding.code)) => "error",
        (Gate::Passed | Gate::Off, Some(Severity::AtRisk)) => "notice",
        _ => "warning",
    }
}

fn write_annotation(
    finding: &Evidence,
    mut lines: Vec<String>,
    level: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    write!(out, "::{level} ")?;
    match &finding.location {
        Some(place) => {
            let file = escape_property(&place.file);
            write!(out, "file={file},line={},col={},", place.line, place.column)?;
        }
        None => lines[0].insert_str(0, &format!("{}: ", finding.subject)),
    }

    lines.retain(|line| !line.is_empty());
    let lines: Vec<String> = lines.iter().map(|line| escape_data(line)).collect();
    writeln!(out, "title={}::{}", finding.code.as_str(), lines.join("%0A"))
}

/// Escapes text so that it cannot end the annotation or its line (`actions/toolkit`,
/// `packages/core/src/command.ts`).
fn escape_data(text: &str) -> String {
    escape(text, false).replace('%', "%25")
}

/// Escapes a property value, in which `:` and `,` are also delimiters.
fn escape_property(text: &str) -> String {
    escape_data(text).replace(':', "%3A").replace(',', "%2C")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::documents;
    use crate::render::options::detail;
    use crate::render::page::Report;
    use crate::render::style::Tint;

    #[test]
    fn writes_one_annotation_per_risk() {
        for (name, doc) in documents::all() {
            let (page, mut out) = (doc.page(&detail(true)), Vec::new());
            write(&page, Gate::Severity, &mut out).unwrap();
            let text = String::from_utf8(out).unwrap();
            let counted = page.risks.iter().filter(|risk| risk.tint != Tint::Faint);
            assert_eq!(text.lines().count(), counted.clone().count(), "{name}: {text}");
            for risk in counted {
                assert!(text.contains(&escape_data(&risk.effect)), "{name}: {text}");
            }
            for line in text.lines() {
                assert!(
                    line.starts_with("::error title=") || line.starts_with("::warning title="),
                    "{name}: {line}"
                );
            }
        }
    }

    #[test]
    fn text_cannot_inject_commands() {
        assert_eq!(escape_data("100%\n::error::x"), "100%25\\u{a}\\u{3a}:error\\u{3a}:x");
        assert_eq!(escape_property("a,line=2:b"), "a%2Cline=2%3Ab");
    }
}
