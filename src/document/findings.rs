//! The findings of a document, which decide its verdict.

use std::cmp::Reverse;
use std::ops::Deref;
use std::sync::Arc;

use serde::{Serialize, Serializer};

use super::accepted::AcceptRule;
use super::finding::{Advice, Finding, Severity, Verdict};
use super::limit::Limit;

/// A list that is always sorted, worst first, and in which the user's accept rules are applied.
/// Flattened into a document, it is serialized as `verdict` and `findings`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Findings {
    list: Vec<Finding>,
    accept: Arc<[AcceptRule]>,
}

impl Findings {
    pub fn new(findings: impl IntoIterator<Item = Finding>, accept: &[AcceptRule]) -> Self {
        let mut all = Self { list: Vec::new(), accept: accept.into() };
        all.extend(findings);
        all
    }

    pub fn verdict(&self) -> Verdict {
        Verdict::from_findings(&self.list)
    }

    /// Adds findings. One that is accepted already, as the consequence of another, stays so.
    pub fn extend(&mut self, findings: impl IntoIterator<Item = Finding>) {
        for mut finding in findings {
            finding.accepted |= self.accept.iter().any(|rule| rule.matches(&finding));
            self.list.push(finding);
        }
        sort_findings(&mut self.list);
    }

    pub fn retain(&mut self, keep: impl FnMut(&Finding) -> bool) {
        self.list.retain(keep);
    }

    /// Makes a limit of each finding for which `find` returns one.
    pub(crate) fn mark_limits(&mut self, find: impl Fn(&Finding) -> Option<Limit>) {
        for finding in &mut self.list {
            finding.limit = finding.limit.or_else(|| find(finding));
        }
        sort_findings(&mut self.list);
    }

    /// Reorders the findings of each severity.
    pub(crate) fn sort_within_severity<K: Ord>(&mut self, key: impl Fn(&Finding) -> K) {
        self.list.sort_by_cached_key(|finding| (Reverse(finding.severity), key(finding)));
    }

    /// Keeps the first of each run of neighbors that are the same.
    pub(crate) fn dedup_by(&mut self, are_same: impl Fn(&Finding, &Finding) -> bool) {
        self.list.dedup_by(|one, other| are_same(one, other));
    }

    pub(crate) fn into_vec(self) -> Vec<Finding> {
        self.list
    }

    /// Removes and returns all findings. The accept rules stay.
    pub(crate) fn take(&mut self) -> Vec<Finding> {
        std::mem::take(&mut self.list)
    }

    /// Replaces the remedy and the fix of each finding for which `advise` returns new ones.
    pub(crate) fn set_advice(&mut self, mut advise: impl FnMut(&Finding) -> Option<Advice>) {
        for finding in &mut self.list {
            if let Some(Advice { remedy, fix }) = advise(finding) {
                (finding.remedy, finding.fix) = (remedy, fix);
            }
        }
    }

    /// Rewords each finding, and keeps their order.
    pub(crate) fn reword(&mut self, edit: impl FnMut(&mut Finding)) {
        self.list.iter_mut().for_each(edit);
    }

    /// Serializes only the list, for a table whose verdict comes from its rows.
    pub(crate) fn serialize_list<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.list.serialize(serializer)
    }
}

/// Sorts findings worst first, then by code, object and node. Those in files keep their order.
/// Limits stand between the findings that count and the notes.
pub(crate) fn sort_findings(findings: &mut [Finding]) {
    fn key(finding: &Finding) -> impl Ord {
        let order = (Reverse(finding.harm), finding.code.as_str(), &finding.object, &finding.node);
        let is_risk = finding.severity > Severity::Info && finding.limit.is_none();
        (Reverse((is_risk, finding.severity)), finding.location.is_none().then_some(order))
    }
    findings.sort_by(|one, other| key(one).cmp(&key(other)));
}

impl Deref for Findings {
    type Target = [Finding];

    fn deref(&self) -> &[Finding] {
        &self.list
    }
}

impl IntoIterator for Findings {
    type Item = Finding;
    type IntoIter = std::vec::IntoIter<Finding>;

    fn into_iter(self) -> Self::IntoIter {
        self.list.into_iter()
    }
}

impl<'a> IntoIterator for &'a Findings {
    type Item = &'a Finding;
    type IntoIter = std::slice::Iter<'a, Finding>;

    fn into_iter(self) -> Self::IntoIter {
        self.list.iter()
    }
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct FindingsFields<'a> {
    /// The overall result.
    verdict: Verdict,
    /// Findings, worst first. Limits follow those that count.
    findings: &'a [Finding],
}

impl Serialize for Findings {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        FindingsFields { verdict: self.verdict(), findings: &self.list }.serialize(serializer)
    }
}

#[cfg(test)]
impl schemars::JsonSchema for Findings {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Findings".into()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        FindingsFields::json_schema(generator)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{new_finding, object_ref};
    use crate::document::accepted::Target;
    use crate::document::codes::Code;
    use crate::document::finding::Certainty;

    #[test]
    fn an_added_finding_is_sorted_and_accepted() {
        let finding = |code, severity| {
            let object = object_ref("Pod", "app", "web");
            new_finding(code, severity, Certainty::Certain, object, String::new())
        };
        let rule = AcceptRule::Code { code: Code::LocalData, target: Target::All };
        let mut findings = Findings::new([finding(Code::SingleReplica, Severity::AtRisk)], &[rule]);
        findings.extend([finding(Code::LocalData, Severity::Unsafe)]);
        assert_eq!((findings[0].code, findings.verdict()), (Code::LocalData, Verdict::AtRisk));

        findings.retain(|finding| finding.accepted);
        assert_eq!(findings.verdict(), Verdict::Safe);
    }
}
