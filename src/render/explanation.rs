//! Renders the result of `explain`.

use crate::document::explanation::Explanation;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report};
use crate::render::table::{Cell, Table};

impl Report for Explanation {
    fn page(&self, _: &PageOptions) -> Page {
        if let [one] = self.codes.as_slice() {
            return Page {
                title: one.code.as_str().to_owned(),
                summary: vec![format!("Severity: {}", one.severities.join(", "))],
                article: Some(one.page),
                ..Page::default()
            };
        }
        let mut table = Table::new(&["CODE", "SEVERITY", "MEANING"], 2);
        for code in &self.codes {
            let cells = [code.code.as_str(), &code.severities.join(", "), code.meaning];
            table.push(cells.map(Cell::new).to_vec(), vec![]);
        }
        let tables = vec![Listing::new("Codes", table)];
        Page { title: "Finding codes".to_owned(), tables, ..Page::default() }
    }

    fn names(&self) -> Vec<String> {
        self.codes.iter().map(|code| code.code.as_str().to_owned()).collect()
    }
}
