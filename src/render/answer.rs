//! The parts of a page that follow from what all documents with findings have.
//!
//! `blocks`, `steps` and `footer` add the risks, the fixes and the footer to [`Answer`].

use crate::document::accepted::accepted_findings;
use crate::document::finding::{Finding, NotAssessed, Severity, Verdict};
use crate::document::header::Header;
use crate::document::limit::Limit;
use crate::document::phrasing::{pluralize, singular_or_plural};
use crate::document::risk::Risk;

use super::options::{Gate, PageOptions};
use super::page::{Label, sentence};
use super::style::Tint;

/// The start of a summary if there was nothing to check.
pub(super) const NOTHING_CHECKED: &str = "nothing was checked";

#[derive(Clone, Copy)]
pub(super) struct Answer<'a> {
    pub header: &'a Header,
    pub verdict: Verdict,
    pub findings: &'a [Finding],
    /// Worst first.
    pub risks: &'a [Risk],
    pub limits: &'a [Risk],
    pub not_assessed: &'a [NotAssessed],
    pub options: &'a PageOptions,
    /// The words for what is not known, if the command has better ones than the finding.
    pub unknown: Option<&'a str>,
}

impl<'a> Answer<'a> {
    pub(super) fn new(
        header: &'a Header,
        findings: &'a [Finding],
        risks: &'a [Risk],
        not_assessed: &'a [NotAssessed],
        options: &'a PageOptions,
    ) -> Self {
        let verdict = Verdict::from_findings(findings);
        let (risks, limits) = risks.split_at(risks.partition_point(|risk| risk.limit.is_none()));
        Self { header, verdict, findings, risks, limits, not_assessed, options, unknown: None }
    }

    /// Returns the risks that count against the verdict.
    pub(super) fn counted_risks(self) -> impl Iterator<Item = &'a Risk> + Clone {
        self.risks.iter().filter(|risk| risk.severity > Severity::Info)
    }

    pub(super) fn first_risk(self) -> Option<&'a Risk> {
        self.counted_risks().next()
    }

    pub(super) fn has_accepted(self) -> bool {
        accepted_findings(self.findings).next().is_some()
    }

    pub(super) fn label(self) -> Option<Label> {
        let mut label = Label::new(self.verdict, self.has_accepted());
        if self.options.gate == Gate::Passed {
            (label.text, label.tint) = ("PASSED".to_owned(), Tint::Risk);
        } else if self.has_only_limits() {
            "OK".clone_into(&mut label.text);
        }
        Some(Label {
            outage: self.describe_outages(),
            source: self.name_cluster_and_date(),
            ..label
        })
    }

    pub(super) fn has_only_limits(self) -> bool {
        self.verdict == Verdict::Safe && !self.limits.is_empty() && !self.has_accepted()
    }

    /// Counts the limits, as a sentence.
    pub(super) fn describe_limits(self) -> String {
        let count = self.limits.len();
        let are_of_chart =
            self.limits.iter().all(|risk| risk.limit != Some(Limit::PlatformWorkload));
        format!(
            "{}{} {}",
            pluralize(count, "limit"),
            if are_of_chart { " of GPUStack's chart" } else { "" },
            singular_or_plural(count, "remains", "remain")
        )
    }

    /// Like [`Self::label`]. If there was nothing to check, it does not call that safe.
    pub(super) fn label_unless_skipped(self, is_skipped: bool) -> Option<Label> {
        let label = self.label()?;
        if is_skipped && self.verdict == Verdict::Safe && !self.has_accepted() {
            return Some(Label { text: "SKIPPED".to_owned(), tint: Tint::Unknown, ..label });
        }
        Some(label)
    }

    /// Returns a command's own sentences, with those about the gate and the present outages.
    pub(super) fn summary(self, own: impl IntoIterator<Item = String>) -> Vec<String> {
        let verdict = self.verdict.as_str();
        let passed = self.options.why_passed.into_iter();
        let mut lines: Vec<String> = passed
            .map(|why| format!("the gate passes, because {why}. The verdict is {verdict}"))
            .chain(own)
            .chain(self.explain_verdict())
            .collect();
        lines.extend(self.why_downtime_is_not_covered());
        lines.extend(self.describe_outages());
        lines.iter().map(|line| sentence(line)).collect()
    }

    /// Returns the outcome of several events as the summary, or else as the caption of their table.
    /// It opens the answer if no risk does, or if an event does not finish.
    pub(super) fn place_outcome(
        self,
        outcome: String,
        is_blocked: bool,
    ) -> (Option<String>, Option<String>) {
        if is_blocked || self.first_risk().is_none() {
            (Some(outcome), None)
        } else {
            (None, Some(outcome))
        }
    }

    /// Explains an `unsafe` or `unknown` verdict above a milder first risk.
    fn explain_verdict(self) -> Option<String> {
        let first = self.first_risk().filter(|risk| risk.severity < Severity::Unsafe)?;
        if self.verdict == Verdict::Unknown && first.is_present() {
            return Some("Something is broken now, and not everything could be checked".to_owned());
        }
        let groups = self.groups();
        let count = groups.iter().filter(|group| group.risk.severity == Severity::Unsafe).count();
        if count == 0 {
            return None;
        }

        let are_unsafe = format!(
            "{} {} unsafe",
            pluralize(count, "risk"),
            singular_or_plural(count, "is", "are")
        );
        if !first.is_present() {
            return Some(format!("{are_unsafe}. What blocks the drain is listed first"));
        }
        let broken = self.risks.iter().filter(|risk| risk.is_present()).count();
        let is = singular_or_plural(broken, "is", "are");
        Some(format!("{} {is} broken now, and {are_unsafe}", pluralize(broken, "thing")))
    }

    fn why_downtime_is_not_covered(self) -> Option<String> {
        if !self.options.exceeds_max_downtime {
            return None;
        }
        let mut open = self.findings.iter().filter(|finding| finding.affects_verdict());
        let (finding, why) = open.find_map(|finding| Some((finding, finding.not_tolerated?)))?;
        let (code, name) = (finding.code.as_str(), &finding.object.name);
        Some(format!(
            "--max-downtime does not cover {name}, because {}. --accept {code}={name} would",
            why.describe()
        ))
    }

    /// Describes the first outage that a prediction does not grade, and counts the others.
    fn describe_outages(self) -> Option<String> {
        let (first, others) = self.header.broken_now.split_first()?;
        let mut text = format!("Something is broken now: {first}.");
        if !others.is_empty() {
            text.push_str(&format!(
                " `audit` shows at least {}.",
                pluralize(others.len(), "more outage")
            ));
        }
        Some(text)
    }
}
