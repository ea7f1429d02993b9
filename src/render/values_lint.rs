//! Renders the result of `values lint`.

use crate::document::accepted::accepted_findings;
use crate::document::finding::Finding;
use crate::document::values_lint::ValuesLint;
use crate::render::accepted::accepted_reminder;
use crate::render::page::{self, Headline, Page, Prose, Report, TO_DO_LABEL};

impl Report for ValuesLint {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new(format!("Values of {}", self.files.join(", ")));
        let todo = self.headline.todo.clone().or_else(|| accepted_reminder(&self.findings));
        let todo = todo.map(|todo| Prose::labelled(TO_DO_LABEL, todo));
        let headline = Headline {
            verdict: self.verdict,
            accepted: accepted_findings(&self.findings).next().is_some(),
            is_skipped: false,
            text: self.headline.text.clone(),
            notes: todo
                .into_iter()
                .chain(page::describe_source(&self.header, wide).map(Prose::text))
                .collect(),
        };
        page.add_section("", [headline.into()]);
        // Each finding has its own location, so none is treated as a repeat of the headline.
        page.add_findings(&self.findings, "", wide);
        page.add_not_assessed(&self.not_assessed);
        page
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
