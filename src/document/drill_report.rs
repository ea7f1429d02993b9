//! The result of `failover-drill`.

use serde::Serialize;

use crate::document::header::Header;

/// What `failover-drill` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrillReport {
    #[serde(flatten)]
    pub header: Header,
    /// Node of the leader, which was drained.
    pub node: String,
    /// Lease, `namespace/name`.
    pub lease: String,
    /// Holder before.
    pub from: String,
    /// Holder after; `null` where there was none in time.
    pub to: Option<String>,
    /// Whether the leader emptied the lease when it ended.
    pub released: bool,
    pub without_leader_seconds: Option<f64>,
    /// Seconds from the start of the drain to the new leader.
    pub since_drain_seconds: Option<f64>,
    /// What the preflight said of the time without a leader, in seconds.
    pub foretold_seconds: Option<[u32; 2]>,
    /// What was asked meanwhile.
    pub probes: Vec<ProbeResult>,
    /// Whether the node takes pods again.
    pub uncordoned: bool,
    /// `passed`, `failed`, `aborted`, `declined` or `refused`.
    pub outcome: DrillOutcome,
    /// Why it did not pass; `null` where it did.
    pub because: Option<String>,
    /// What to do where it was refused, and the command for it.
    #[serde(skip)]
    pub way_on: Option<(String, String)>,
    /// The command line that uncordons the node.
    pub undo_command: String,
}

/// How a drill ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum DrillOutcome {
    /// Another replica took over in time, and everything was answered.
    Passed,
    /// It was too slow, or something was not answered.
    Failed,
    /// It was broken off.
    Aborted,
    /// The answer was no.
    Declined,
    /// Something spoke against it before.
    Refused,
}

/// Something that was asked again and again.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ProbeResult {
    pub name: String,
    /// `kept` or `new`: whether all requests went over one connection.
    pub connection: &'static str,
    pub requests: usize,
    /// Those without a good answer.
    pub failed: usize,
    /// From the last good answer before to the first after, in seconds.
    pub longest_gap_seconds: f64,
}
