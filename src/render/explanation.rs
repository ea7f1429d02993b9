//! Renders the result of `explain`.

use crate::document::explanation::Explanation;
use crate::render::page::{Block, Page, Prose, Report};
use crate::render::table::{Cell, Table};

impl Report for Explanation {
    fn page(&self, _: bool) -> Page {
        let [one] = self.codes.as_slice() else {
            let mut page = Page::new("Finding codes");
            let mut table = Table::new(&["CODE", "SEVERITY", "MEANING"], 2);
            for code in &self.codes {
                let cells = [code.code.as_str(), &code.severities.join(", "), code.meaning];
                table.push(cells.map(Cell::new).to_vec(), vec![]);
            }
            page.add_section("", [table.into()]);
            return page;
        };
        let mut page = Page::new(one.code.as_str());
        page.add_section("", [Prose::labelled("Severity", one.severities.join(", ")).into()]);
        page.add_section("", [Block::Markdown(one.page)]);
        page
    }

    fn names(&self) -> Vec<String> {
        self.codes.iter().map(|code| code.code.as_str().to_owned()).collect()
    }
}
