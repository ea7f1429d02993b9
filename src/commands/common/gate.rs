//! Explains how `--fail-on` and `--max-downtime` lead to the exit code, and keeps the user's flags in
//! suggested commands.

use std::time::Duration;

use serde::{Serialize, Serializer};

use crate::document::finding::{Finding, Verdict};
use crate::render::page::{Gate, Page, Prose, Report};
use crate::render::prometheus::Gauge;

use super::flags::FailOn;

/// A result whose page says what its gate did. All other formats are those of the result.
pub(super) struct Gated<'a, D> {
    pub document: &'a D,
    pub verdict: Verdict,
    pub exit: u8,
    pub fail_on: Option<FailOn>,
    pub max_downtime: Option<Duration>,
    /// The flags that select the cluster and its changes, quoted for a shell.
    pub source_args: &'a [String],
}

impl<D: Report> Gated<'_, D> {
    /// Says why a verdict that is not `safe` passes.
    fn why_passed(&self) -> Option<&'static str> {
        match self.fail_on.filter(|_| self.exit == 0 && self.verdict != Verdict::Safe)? {
            FailOn::Unsafe => Some("nothing is unsafe (--fail-on unsafe)"),
            FailOn::Blocked => Some("nothing is blocked (--fail-on blocked)"),
            FailOn::New => Some("no finding is new (--fail-on new)"),
            FailOn::Never => Some("--fail-on is never"),
            FailOn::AtRisk => None,
        }
    }

    /// Says why `--max-downtime` does not cover the worst outage.
    fn why_not_covered(&self) -> Option<String> {
        self.max_downtime.filter(|_| self.exit == 1)?;
        let mut open = self.document.findings()?.iter().filter(|it| it.affects_verdict());
        let (Finding { code, object, .. }, why) =
            open.find_map(|finding| Some((finding, finding.not_tolerated?.describe())))?;
        let name = &object.name;
        Some(format!(
            "--max-downtime does not cover {name}, because {why}. --accept {}={name} would.",
            code.as_str()
        ))
    }
}

impl<D: Serialize> Serialize for Gated<'_, D> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.document.serialize(serializer)
    }
}

impl<D: Report> Report for Gated<'_, D> {
    fn page(&self, wide: bool) -> Page {
        let mut page = self.document.page(wide);
        page.add_source_args(self.source_args);
        let passed = self.why_passed().map(|why| format!("The gate passes, because {why}."));
        page.gate = match self.fail_on {
            _ if passed.is_some() => Gate::Passed,
            Some(FailOn::Blocked) => Gate::Blocked,
            _ => Gate::Severity,
        };
        passed
            .into_iter()
            .chain(self.why_not_covered())
            .for_each(|it| page.add_note(Prose::text(it)));
        page
    }

    fn names(&self) -> Vec<String> {
        self.document.names()
    }

    fn script(&self) -> Option<String> {
        self.document.script()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        self.document.metrics()
    }

    fn findings(&self) -> Option<&[Finding]> {
        self.document.findings()
    }
}
