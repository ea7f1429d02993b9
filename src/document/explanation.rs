//! The result of `explain`.

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::header::API_VERSION;

/// What `explain` prints.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Explanation {
    pub api_version: &'static str,
    pub kind: &'static str,
    pub tool_version: &'static str,
    /// The code asked about, or every code.
    pub codes: Vec<Explained>,
}

/// A code, explained.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Explained {
    pub code: Code,
    /// The severities that findings with it can have.
    pub severities: Vec<&'static str>,
    /// What it means, in one sentence.
    pub meaning: &'static str,
    /// When it is raised and when not, an example, how to fix it, and the rule behind it, as
    /// Markdown.
    pub page: &'static str,
}

impl Explanation {
    /// These codes, explained.
    pub fn of(codes: &[Code]) -> Self {
        let explained = |code: &Code| Explained {
            code: *code,
            severities: code.severities().collect(),
            meaning: code.meaning(),
            page: code.page(),
        };
        Self {
            api_version: API_VERSION,
            kind: "Explanation",
            tool_version: env!("CARGO_PKG_VERSION"),
            codes: codes.iter().map(explained).collect(),
        }
    }
}
