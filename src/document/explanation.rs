//! The result of `explain`.

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::header::API_VERSION;

/// Explanations of finding codes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Explanation {
    /// Version of the document format.
    pub api_version: &'static str,
    /// Kind of the document.
    pub kind: &'static str,
    /// Version of the tool that wrote the document.
    pub tool_version: &'static str,
    /// The requested code, or all codes.
    pub codes: Vec<CodeExplanation>,
}

/// The explanation of one finding code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Explained"))]
pub struct CodeExplanation {
    /// The finding code.
    #[cfg_attr(test, schemars(with = "String"))]
    pub code: Code,
    /// The severities that its findings can have, the usual one first.
    #[cfg_attr(test, schemars(with = "Vec<super::finding::Severity>", length(min = 1)))]
    pub severities: Vec<&'static str>,
    /// Its meaning, in one sentence.
    pub meaning: &'static str,
    /// A Markdown page: when the finding is raised, an example, the fix, and the underlying rule.
    pub page: &'static str,
}

impl Explanation {
    /// Builds the explanations of `codes`.
    pub fn for_codes(codes: &[Code]) -> Self {
        Self {
            api_version: API_VERSION,
            kind: "Explanation",
            tool_version: env!("CARGO_PKG_VERSION"),
            codes: codes.iter().copied().map(explain_code).collect(),
        }
    }
}

fn explain_code(code: Code) -> CodeExplanation {
    CodeExplanation {
        code,
        severities: code.severities().collect(),
        meaning: code.meaning(),
        page: code.explanation(),
    }
}
