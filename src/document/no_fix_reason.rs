//! Reasons why no fix can be offered for a drain.

use super::phrasing::distinct_names;
use std::fmt;

use serde::{Serialize, Serializer};

use crate::document::phrasing::abbreviated_sentence_list;
use crate::kubernetes::workloads::WorkloadKey;

/// A reason why there is no fix, or none without downtime. It is serialized as a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoFixReason {
    /// The affected workloads; empty if the reason names its own subject.
    pub workloads: Vec<WorkloadKey>,
    pub why: String,
    /// Whether it is only the message of a finding, which a page shows anyway.
    pub repeats_finding: bool,
}

impl NoFixReason {
    pub(crate) fn for_workload(key: &WorkloadKey, why: String) -> Self {
        Self { workloads: vec![key.clone()], ..why.into() }
    }

    /// Merges entries that have the same reason.
    pub(crate) fn merge_by_reason<'a>(all: impl Iterator<Item = &'a Self>) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        for one in all {
            match groups.iter_mut().find(|group| group.why == one.why) {
                Some(group) => group.workloads.extend_from_slice(&one.workloads),
                None => groups.push(one.clone()),
            }
        }
        groups
    }
}

impl From<String> for NoFixReason {
    fn from(why: String) -> Self {
        Self { workloads: Vec::new(), why, repeats_finding: false }
    }
}

impl fmt::Display for NoFixReason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.workloads.is_empty() {
            write!(
                formatter,
                "{}: ",
                abbreviated_sentence_list(&distinct_names(&self.workloads), 2)
            )?;
        }
        formatter.write_str(&self.why)
    }
}

impl Serialize for NoFixReason {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
