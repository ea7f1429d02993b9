//! Renders `-o github`: findings as GitHub Actions annotations.
//!
//! When a job prints `::warning file=…,line=…::text`, GitHub shows the text beside that line of the
//! pull request.

use std::io::{self, Write};

use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::outcome::BLOCKING_CODES;
use crate::render::findings::FindingItem;
use crate::render::helm_values;
use crate::render::page::TO_DO_LABEL;
use crate::render::page::{Block, Gate, Page};
use crate::render::risk_block::RiskBlock;
use crate::text::escape;

/// Writes an annotation for each unaccepted finding that is more severe than `info`.
///
/// # Errors
/// Fails if writing to `out` fails.
pub(crate) fn write(page: &Page, out: &mut dyn Write) -> io::Result<()> {
    // Without it, a job that passes despite its verdict would show nothing.
    if let Some(headline) = page.headline().filter(|headline| headline.is_passed) {
        writeln!(out, "::notice title=passed::{}", escape_data(&headline.text()))?;
    }
    if let Some(outage) = page.headline().and_then(|headline| headline.outage.as_ref()) {
        writeln!(out, "::notice title=broken now::{}", escape_data(&outage.text))?;
    }
    for section in &page.sections {
        // A block describes the first finding below it.
        let mut risk = None;
        for block in &section.blocks {
            match block {
                Block::Risk(block) => risk = Some(block),
                Block::Findings(items) => {
                    for item in
                        items.iter().filter(|item| item.severity > Severity::Info && !item.accepted)
                    {
                        write_annotation(item, risk.take(), page.gate, out)?;
                    }
                }
                _ => {}
            }
        }
    }
    Ok(())
}

fn write_annotation(
    item: &FindingItem,
    risk: Option<&RiskBlock>,
    gate: Gate,
    out: &mut dyn Write,
) -> io::Result<()> {
    let blocks = BLOCKING_CODES.contains(&item.code)
        || matches!(item.code, Code::RolloutStalls | Code::RolloutRejected);
    let level = match (gate, item.severity) {
        (Gate::Severity, Severity::Unsafe) => "error",
        (Gate::Blocked, _) if blocks => "error",
        (Gate::Passed, Severity::AtRisk) => "notice",
        _ => "warning",
    };
    write!(out, "::{level} ")?;
    if let Some(location) = &item.location {
        write!(
            out,
            "file={},line={},col={},",
            escape_property(&location.file),
            location.line,
            location.column
        )?;
    }
    let remedy = &item.remedy;
    let settings = remedy.releases().into_iter().flat_map(|values| {
        let (label, lines) = helm_values::label_and_lines(&values, false);
        [format!("{label}:")].into_iter().chain(lines)
    });
    // An annotation with a location does not need to repeat the subject.
    let effect = risk.map_or(&item.sentence, |risk| &risk.effect);
    let message = match &item.location {
        Some(_) => effect.clone(),
        None => format!("{}: {effect}", item.subject),
    };
    let reasons = match risk {
        Some(risk) => {
            risk.reasons.iter().map(|line| format!("{}: {}", line.label, line.text)).collect()
        }
        None => vec![item.why.clone()],
    };
    let to_do = (!remedy.text.is_empty())
        .then(|| format!("{TO_DO_LABEL}: {}", remedy.text_before_command()));
    let command = remedy.command.as_deref().map(str::to_owned);
    let undo = remedy.undo.as_ref().map(|undo| format!("Afterwards: {undo}"));
    let lines = std::iter::once(message).chain(reasons).chain(to_do);
    let lines = lines.chain(settings).chain(command).chain(undo);
    let lines: Vec<String> =
        lines.filter(|line| !line.is_empty()).map(|line| escape_data(&line)).collect();
    writeln!(out, "title={}::{}", item.code.as_str(), lines.join("%0A"))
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
    use crate::render::page::Report;

    #[test]
    fn writes_one_annotation_per_finding() {
        for (name, doc) in documents::all() {
            let mut out = Vec::new();
            write(&doc.page(true), &mut out).unwrap();
            let text = String::from_utf8(out).unwrap();
            let counted = doc.findings.iter().filter(|finding| finding.affects_verdict());
            assert_eq!(text.lines().count(), counted.count(), "{name}: {text}");
            for finding in doc.findings.iter().filter(|finding| finding.affects_verdict()) {
                let message = escape_data(finding.message.trim_end_matches('.')).to_lowercase();
                assert!(text.to_lowercase().contains(&message), "{name}: {message} in {text}");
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
