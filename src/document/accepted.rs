//! What the caller accepts.

use std::fmt;

use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};

/// A finding that the caller accepts: shown, and out of the verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accepted {
    pub code: Code,
    /// `[namespace/]name` of the object; `None` accepts the code for all.
    pub name: Option<String>,
}

impl Accepted {
    /// Whether it takes the finding out of the verdict.
    pub fn covers(&self, finding: &Finding) -> bool {
        let object = &finding.object;
        finding.code == self.code
            && self.name.as_ref().is_none_or(|name| match name.split_once('/') {
                Some((namespace, name)) => {
                    object.namespace.as_deref() == Some(namespace) && object.name == name
                }
                None => object.name == *name,
            })
    }
}

impl fmt::Display for Accepted {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.code.as_str())?;
        self.name.iter().try_for_each(|name| write!(formatter, "={name}"))
    }
}

/// The findings that would count, had the caller not accepted them.
pub fn accepted(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| finding.accepted && finding.severity > Severity::Info)
}
