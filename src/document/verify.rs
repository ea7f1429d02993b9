//! The result of `verify`.

use std::collections::BTreeMap;

use super::findings::Findings;
use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::NotAssessed;
use crate::document::header::Header;
use crate::document::placement::ComponentPlacement;
use crate::document::risk::Risk;

/// The high-availability checks of an installation.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Verification {
    #[serde(flatten)]
    pub header: Header,
    #[serde(flatten)]
    pub findings: Findings,
    /// Whether the installation survives the loss of any one node; `null` if unknown.
    pub survives_any_node: Option<bool>,
    /// The same result, in one sentence.
    pub survives: String,
    /// The checks, grouped by component.
    pub checks: Vec<VerifyCheck>,
    /// Where the replicas run.
    #[serde(skip)]
    pub components: Vec<ComponentPlacement>,
    /// The evictions that the PDBs of each component allow now, by its name.
    #[serde(skip)]
    pub allowed_evictions: BTreeMap<String, i64>,
    /// Whether a component may have a PDB that was not read.
    #[serde(skip)]
    pub has_unread_budgets: bool,
    /// Whether it checks all workloads, so that each check summarizes them.
    #[serde(skip)]
    pub is_whole_cluster: bool,
    /// Whether the cluster is known to have exactly one node.
    #[serde(skip)]
    pub single_node: bool,
    /// The findings that count against the verdict, grouped by cause, worst first. Limits come last.
    pub risks: Vec<Risk>,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
}

/// One high-availability check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Check"))]
pub struct VerifyCheck {
    /// The component that was checked.
    pub component: String,
    /// The condition that should hold.
    pub what: &'static str,
    /// Whether the condition holds.
    #[cfg_attr(test, schemars(extend("enum" = ["ok", "fail", "unknown"])))]
    pub state: &'static str,
    /// The facts that support or contradict the condition.
    pub evidence: String,
    /// Code of the finding that contradicts it; `null` if there is none.
    pub code: Option<Code>,
}

impl VerifyCheck {
    /// Returns whether the check passed without any finding, even one that does not affect the
    /// verdict.
    pub fn passed(&self) -> bool {
        self.state == "ok" && self.code.is_none()
    }
}
