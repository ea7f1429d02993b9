//! The records that `drain`, `failover-drill` and the scripts keep in an annotation of their nodes.
//!
//! A record lets another process undo the changes of a killed run, and keeps two runs away from one
//! workload. It is untrusted, because a kubelet can annotate its node. `evidence` checks it against
//! the objects that it names, `leftovers` reports it, and `rivals` decides whether it holds up a run.

pub(crate) mod evidence;
pub(crate) mod finished;
pub(crate) mod leftovers;
pub(crate) mod progress;
pub(crate) mod rivals;

use std::collections::BTreeSet;
use std::ops::Not;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Node, RECORD_ANNOTATION};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::object_change::{ObjectChange, is_name};

const VERSION: u64 = 1;

/// The time between two renewals of a record.
pub(crate) const RENEWAL_SECONDS: u64 = 5;

/// The time without a renewal after which a run counts as dead.
pub(crate) const EXPIRY_SECONDS: u64 = 15;

/// The record of one run on one node. `explain changes-left` documents its JSON.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct Record {
    version: u64,
    pub run: String,
    /// The last sign of life, by the API server's clock. Only the first node of a running process has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub renewed: Option<Timestamp>,
    /// Whether the run has cordoned the node.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub cordoned: bool,
    /// The workloads that lose a pod on the node, as `kind/namespace/name`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub workloads: BTreeSet<String>,
    /// The changes, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<RecordedChange>,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct RecordedChange {
    #[serde(flatten)]
    pub change: ObjectChange,
    /// The checksum of the pod template, for a restart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub template: Option<u32>,
    /// Whether an earlier change of the same field still needs the `managedFields` entry.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub stacked: bool,
    /// Whether an earlier run made it.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub adopted: bool,
}

impl From<ObjectChange> for RecordedChange {
    fn from(change: ObjectChange) -> Self {
        Self { change, template: None, stacked: false, adopted: false }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum RecordError {
    #[error("is not valid")]
    Garbled,
    #[error("is from a newer version of this plugin")]
    Newer,
}

impl Record {
    pub(crate) fn new(run: &str) -> Self {
        Self {
            version: VERSION,
            run: run.to_owned(),
            renewed: None,
            cordoned: false,
            workloads: BTreeSet::new(),
            changes: Vec::new(),
        }
    }

    /// Parses an annotation, and drops the changes that no plan makes.
    pub(crate) fn parse(text: &str) -> Result<Self, RecordError> {
        let mut record: Self = parse_versioned(text)?;
        if !is_name(&record.run) {
            return Err(RecordError::Garbled);
        }
        record.changes.retain(|recorded| recorded.change.is_plausible());
        Ok(record)
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::new(&self.run)
    }
}

pub(crate) fn annotation(node: &Node) -> Option<&str> {
    node.metadata.annotations.get_str(RECORD_ANNOTATION)
}

/// Returns the valid records, each with its node.
pub(crate) fn all(snapshot: &Snapshot) -> impl Iterator<Item = (&Node, Record)> {
    let nodes = snapshot.nodes.loaded().iter();
    nodes.filter_map(|node| Some((node, Record::parse(annotation(node)?).ok()?)))
}

/// Returns the runs that have renewed a record recently.
pub(crate) fn live_runs(snapshot: &Snapshot, now: Timestamp) -> BTreeSet<String> {
    let records = all(snapshot).map(|(_, record)| record);
    records
        .filter(|record| record.renewed.is_some_and(|time| is_recent(time, now)))
        .map(|record| record.run)
        .collect()
}

/// Returns the lists with the objects that the records name.
pub(crate) fn required_lists(snapshot: &Snapshot) -> Vec<(Kind, Scope)> {
    let changes = all(snapshot).flat_map(|(_, record)| record.changes);
    let kinds: BTreeSet<Kind> =
        changes.filter_map(|recorded| recorded.change.object.resource.kind()).collect();
    kinds.into_iter().map(|kind| (kind, Scope::Cluster)).collect()
}

fn parse_versioned<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, RecordError> {
    let json: serde_json::Value = serde_json::from_str(text).or(Err(RecordError::Garbled))?;
    match json["version"].as_u64() {
        Some(VERSION) => T::deserialize(json).or(Err(RecordError::Garbled)),
        Some(version) if version > VERSION => Err(RecordError::Newer),
        _ => Err(RecordError::Garbled),
    }
}

/// Returns whether a heartbeat is fresh. A time in the far future must not keep a run alive.
fn is_recent(time: Timestamp, now: Timestamp) -> bool {
    time.as_second().abs_diff(now.as_second()) <= EXPIRY_SECONDS
}

/// Returns the CRC-32 of a text, which is the same in every version of the plugin.
pub(crate) fn checksum(text: &str) -> u32 {
    let mut checksum = flate2::Crc::new();
    checksum.update(text.as_bytes());
    checksum.sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn documented_record() -> &'static str {
        let manual = include_str!("../../document/explain/changes-left.md");
        manual.split("```json").nth(1).unwrap().split("```").next().unwrap()
    }

    #[test]
    fn the_documented_record_is_read_and_written_unchanged() {
        let written = serde_json::to_value(Record::parse(documented_record()).unwrap()).unwrap();
        assert_eq!(written, documented_record().parse::<serde_json::Value>().unwrap());
    }

    #[test]
    fn a_bad_record_is_an_error() {
        for text in
            ["", "[]", "{\"version\": 1}", "{\"version\": 1, \"run\": \"a; b\"}", &"[".repeat(9999)]
        {
            assert_eq!(Record::parse(text), Err(RecordError::Garbled));
        }
        assert_eq!(Record::parse("{\"version\": 2}"), Err(RecordError::Newer));
    }

    #[test]
    fn a_change_that_no_plan_makes_is_dropped() {
        let forged = documented_record().replace("\"from\": 2", "\"from\": 0");
        assert_eq!(Record::parse(&forged).unwrap().changes, []);
    }
}
