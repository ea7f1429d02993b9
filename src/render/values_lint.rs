//! Renders the result of `values lint`.

use std::cmp::Reverse;

use crate::document::finding::{Finding, Location, Verdict};
use crate::document::phrasing::with_period;
use crate::document::risk::Cure;
use crate::document::values_lint::ValuesLint;
use crate::render::answer::Answer;
use crate::render::blocks::finding_block;
use crate::render::options::PageOptions;
use crate::render::page::{Page, Report, RiskBlock, sentence};
use crate::render::steps::Fixes;

impl Report for ValuesLint {
    fn page(&self, options: &PageOptions) -> Page {
        let answer = Answer::new(&self.header, &self.findings, &[], &self.not_assessed, options);
        let mut findings: Vec<&Finding> = self.findings.iter().collect();
        findings.sort_by_key(|finding| Reverse((finding.affects_verdict(), finding.severity)));
        let summary =
            if answer.has_accepted() { "Only accepted risks remain" } else { &self.headline.text };
        Page {
            title: format!("Values of {}", self.files.join(", ")),
            label: answer.label(),
            summary: (answer.verdict == Verdict::Safe)
                .then(|| with_period(summary))
                .into_iter()
                .collect(),
            risks: findings.into_iter().map(|finding| block(finding, options)).collect(),
            footer: answer.footer(self.headline.todo.clone()),
            next: self.headline.todo.clone(),
            ..Page::default()
        }
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }

    fn names(&self) -> Vec<String> {
        let mut names: Vec<String> =
            self.findings.iter().filter_map(|finding| finding.values_key.clone()).collect();
        names.dedup();
        names
    }
}

/// Builds the block of a finding. Each needs its own edit, so each has its line and its values.
fn block(finding: &Finding, options: &PageOptions) -> RiskBlock {
    let mut block = finding_block(finding, &mut Fixes::new(options), options);
    let mut subject = String::new();
    if let Some(Location { file, line, column, .. }) = &finding.location {
        subject = format!("{file}:{line}:{column}: ");
    }
    let is_whole = options.wide || finding.affects_verdict();
    if is_whole
        && let Some(key) = &finding.values_key
        && !finding.message.contains(key)
    {
        subject.push_str(&format!("{key}: "));
    }
    if !subject.is_empty() {
        block.effect = format!("{subject}{}", with_period(&finding.message));
    }

    if is_whole {
        if !options.wide && !finding.consequence.is_empty() {
            block.effect = format!("{} {}", block.effect, sentence(&finding.consequence));
        }
        block.excerpt.clone_from(&finding.location);
        block.fix = Fixes::new(options).of_cure(&Cure::from_remedy(finding, &finding.remedy), "it");
    }
    for step in block.fix.iter_mut().filter(|step| !step.values.is_empty()) {
        "Put this into the file".clone_into(&mut step.heading);
    }
    block
}
