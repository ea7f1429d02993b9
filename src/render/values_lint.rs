//! Renders the result of `values lint`.

use crate::document::finding::Finding;
use crate::document::values_lint::ValuesLint;
use crate::render::accepted::accepted_reminder;
use crate::render::page::{Headline, Page, Report};

impl Report for ValuesLint {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new(format!("Values of {}", self.files.join(", ")));
        let todo = self.headline.todo.clone().or_else(|| accepted_reminder(&self.findings));
        let headline =
            Headline::new(self.findings.verdict(), &self.findings, self.headline.text.clone());
        let headline = headline.with_to_do(todo).with_source(&self.header, wide);
        page.add_section("", [headline.into()]);
        // Each finding has its own location, so none is treated as a repeat of the headline.
        page.add_findings(&self.findings, wide);
        page.add_not_assessed(&self.not_assessed, wide);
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
