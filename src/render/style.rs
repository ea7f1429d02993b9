//! Terminal output settings: color, width and character set.

use anstream::stream::RawStream;
use anstream::{AutoStream, ColorChoice};

use owo_colors::OwoColorize;

use crate::document::finding::{Severity, Verdict};

/// The options that control how a page is rendered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Style {
    /// Whether to use color. Color never carries information that the text lacks.
    pub color: bool,
    /// Maximum line width in columns, or `usize::MAX` for no limit.
    pub width: usize,
    /// Whether to print ASCII only.
    pub ascii: bool,
    /// Whether tables have a header row.
    pub headers: bool,
}

/// A semantic color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    /// Healthy or safe.
    Good,
    /// Degraded or at risk.
    Risk,
    /// Could not be determined.
    Unknown,
    /// Failing or unsafe.
    Bad,
    /// Secondary information.
    Faint,
}

impl Style {
    /// Maximum width of prose, because longer lines are hard to read.
    pub(crate) const MAX_PROSE_WIDTH: usize = 120;

    /// Minimum width that the layout supports.
    const MIN_WIDTH: usize = 40;

    /// Detects the style for stdout. `ColorChoice::Auto` checks the terminal, `NO_COLOR`,
    /// `CLICOLOR`, `CLICOLOR_FORCE` and `TERM`. The width comes from `COLUMNS` or the terminal, and
    /// is unlimited if there is neither.
    pub fn detect(color: ColorChoice, ascii: bool, headers: bool) -> Self {
        let stdout = std::io::stdout();
        let size = terminal_size::terminal_size_of(&stdout);
        Self { ascii, headers, ..Self::of_stream(&stdout, size, color) }
    }

    /// Like [`Self::detect`], for a report on stderr.
    pub(crate) fn detect_for_stderr() -> Self {
        let stderr = std::io::stderr();
        Self::of_stream(&stderr, terminal_size::terminal_size_of(&stderr), ColorChoice::Auto)
    }

    fn of_stream(
        stream: &impl RawStream,
        size: Option<(terminal_size::Width, terminal_size::Height)>,
        color: ColorChoice,
    ) -> Self {
        let color = match color {
            ColorChoice::Auto => AutoStream::choice(stream) != ColorChoice::Never,
            ColorChoice::Never => false,
            ColorChoice::Always | ColorChoice::AlwaysAnsi => true,
        };
        let from_env = std::env::var("COLUMNS")
            .ok()
            .and_then(|columns| columns.parse().ok())
            .filter(|columns| *columns > 0);
        let width = match from_env {
            Some(columns) => columns,
            None if !stream.is_terminal() => usize::MAX,
            None => size.map_or(100, |(terminal_size::Width(columns), _)| columns.into()),
        };
        Self { color, width: width.max(Self::MIN_WIDTH), ascii: false, headers: true }
    }

    /// Colors a line of a command, if color is enabled.
    pub(crate) fn paint_command(&self, line: &str) -> String {
        if self.color { line.cyan().to_string() } else { line.to_owned() }
    }

    /// Colors the text, if color is enabled.
    pub(crate) fn paint(&self, text: &str, tint: Option<Tint>) -> String {
        if !self.color || text.is_empty() {
            return text.to_owned();
        }
        match tint {
            None => text.to_owned(),
            Some(Tint::Good) => text.green().bold().to_string(),
            Some(Tint::Risk) => text.yellow().bold().to_string(),
            Some(Tint::Unknown) => text.magenta().bold().to_string(),
            Some(Tint::Bad) => text.red().bold().to_string(),
            Some(Tint::Faint) => text.dimmed().to_string(),
        }
    }
}

impl Tint {
    pub(crate) const fn for_severity(severity: Severity) -> Self {
        match severity {
            Severity::Info => Self::Faint,
            Severity::AtRisk => Self::Risk,
            Severity::Unknown => Self::Unknown,
            Severity::Unsafe => Self::Bad,
        }
    }

    /// Returns a verdict's color. A `safe` verdict with accepted findings is not green.
    pub(crate) const fn for_verdict(verdict: Verdict, accepted: bool) -> Self {
        match verdict {
            Verdict::Safe if !accepted => Self::Good,
            Verdict::Safe | Verdict::AtRisk => Self::Risk,
            Verdict::Unknown => Self::Unknown,
            Verdict::Unsafe => Self::Bad,
        }
    }
}
