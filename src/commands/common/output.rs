//! Prints a result in the format selected by `-o`.

use std::io::{self, BufWriter, Write};

use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::render::accepted::OutputDocument;
use crate::render::options::PageOptions;
use crate::render::page::{Page, Report};
use crate::render::style::Style;
use crate::render::{github, html, markdown, names, prometheus, terminal, yaml};
use crate::text::{escape, json};

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{Color, Format, OutputFlags};
use crate::commands::common::metrics;

/// Prints a document to stdout.
///
/// # Errors
/// Fails if the document does not support the format or cannot be written.
pub fn print(document: &impl Report, flags: &OutputFlags) -> Result<(), Failure> {
    print_with(document, flags, &PageOptions::default())
}

/// Like [`print()`], for a page that knows its gate and the user's flags.
pub(super) fn print_with(
    document: &impl Report,
    flags: &OutputFlags,
    options: &PageOptions,
) -> Result<(), Failure> {
    if flags.output == Format::Sh && document.script().is_none() {
        let hint = "it is for drain-plan, and for a drain-preflight with a plan".to_owned();
        return Err(Failure::usage("there is nothing to carry out, so no script", Some(hint)));
    }
    if flags.output == Format::Prometheus && document.metrics().is_none() {
        return Err(metrics::no_metrics_error());
    }
    let mut out = BufWriter::new(io::stdout().lock());
    let height = terminal_size::terminal_size_of(io::stdout()).map(|(_, it)| usize::from(it.0));
    let written = match height
        .filter(|_| matches!(flags.output, Format::Table | Format::Wide) && !flags.no_headers)
    {
        Some(height) => {
            let (style, is_wide) = (detect_style(flags), flags.output == Format::Wide);
            let page = document.page(&options.with_detail(is_wide));
            let page = if is_wide { page } else { terminal::shorten(page, &style) };
            terminal::write_to_screen(page, &style, height, &mut out)
        }
        None => write(document, flags, options, &mut out),
    };
    check_write(written.and_then(|()| out.flush()))
}

fn detect_style(flags: &OutputFlags) -> Style {
    let color = match flags.color {
        Color::Auto => anstream::ColorChoice::Auto,
        Color::Always => anstream::ColorChoice::Always,
        Color::Never => anstream::ColorChoice::Never,
    };
    Style::detect(color, flags.ascii, !flags.no_headers)
}

/// Warns about each `--accept` without an effect, because it is misspelled, obsolete or not allowed.
pub(crate) fn warn_unmatched_accepts(accept: &[AcceptRule], document: &impl Report) {
    for rule in accept {
        let twin = rule.twin();
        let is_matched = |finding: &&Finding| {
            rule.matches(finding)
                || finding.accepted && twin.as_ref().is_some_and(|twin| twin.matches(finding))
        };
        let problem = match document.findings().into_iter().flatten().find(is_matched) {
            None => "matches no finding",
            Some(finding) if finding.code == Code::EtcdQuorumLost && !finding.accepted => {
                "is ignored, because a planned reboot must not cost etcd its quorum"
            }
            Some(_) => continue,
        };
        crate::tell!("note: --accept {} {problem}", escape(&rule.to_string(), false));
    }
}

/// Converts the result of writing to stdout into a command result.
///
/// # Errors
/// Fails on any write error except a broken pipe.
pub(crate) fn check_write(outcome: io::Result<()>) -> Result<(), Failure> {
    match outcome {
        // The reader closed the pipe early, as `head` does.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        Err(error) => Err(write_error(&error)),
        Ok(()) => Ok(()),
    }
}

/// Builds the error for output that cannot be written.
pub(crate) fn write_error(error: &io::Error) -> Failure {
    Failure::unreadable(format!("cannot write the answer: {error}"), None)
}

/// Writes a document to `out` in the selected format.
///
/// # Errors
/// Returns any write error.
pub fn write(
    document: &impl Report,
    flags: &OutputFlags,
    options: &PageOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    let page = |wide| document.page(&options.with_detail(wide));
    let style = detect_style(flags);
    match flags.output {
        Format::Json => json::write_pretty_document(&OutputDocument::wrap(document), out),
        Format::Yaml => yaml::write(&OutputDocument::wrap(document), out),
        Format::Name => names::write(&document.names(), out),
        Format::Markdown => markdown::write(&page(false), style.ascii, out),
        Format::Github => github::write(&page(true), options.gate, out),
        Format::Html => html::write(&page(true), &style, out),
        Format::Sh => out.write_all(document.script().unwrap_or_default().as_bytes()),
        Format::Prometheus => prometheus::write(&document.metrics().unwrap_or_default(), out),
        Format::Table | Format::Wide if flags.no_headers => {
            write_rows(&page(flags.output == Format::Wide), &style, out)
        }
        Format::Table => terminal::write(&terminal::shorten(page(false), &style), &style, out),
        Format::Wide => terminal::write(&page(true), &style, out),
    }
}

/// Writes only the rows of a page. Its verdict goes to standard error, as does a page without rows.
fn write_rows(page: &Page, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let Some(table) = page.main_table() else {
        return terminal::write(page, style, &mut io::stderr());
    };
    if let Some(label) = &page.label {
        crate::tell!("{:<9}{}", label.text, escape(&page.headline(), style.ascii));
    }
    table.write_rows(style, out)
}
