//! The result of `failover-drill`.

use serde::Serialize;

use crate::document::header::Header;

/// The result of a failover drill.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct DrillReport {
    #[serde(flatten)]
    pub header: Header,
    /// The leader's node, which was drained.
    pub node: String,
    /// The Lease, as `namespace/name`.
    pub lease: String,
    /// The previous holder.
    pub from: String,
    /// The new holder; `null` if no replica took over in time.
    pub to: Option<String>,
    /// Whether the leader released the Lease when it exited.
    pub released: bool,
    /// Seconds without a leader; `null` if no replica took over.
    #[cfg_attr(test, schemars(range(min = 0)))]
    pub without_leader_seconds: Option<f64>,
    /// Seconds from the start of the drain until the takeover; `null` if no replica took over.
    #[cfg_attr(test, schemars(range(min = 0)))]
    pub since_drain_seconds: Option<f64>,
    /// Predicted minimum and maximum seconds without a leader; `null` if there was no prediction.
    pub foretold_seconds: Option<[u32; 2]>,
    /// Results of the probes, which ran once a second.
    pub probes: Vec<ProbeResult>,
    /// Webhooks for new pods for which no response proved a call; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_probed: Vec<String>,
    /// The other workloads that had no Ready pod during the drill; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub went_down: Vec<String>,
    /// Whether the node accepts pods again.
    pub uncordoned: bool,
    /// How the drill ended.
    pub outcome: DrillOutcome,
    /// Why the drill did not pass; `null` if it did.
    pub because: Option<String>,
    /// The next step after a refusal, and its command, which may be empty.
    #[serde(skip)]
    pub next_step: Option<(String, String)>,
    /// Command that uncordons the node.
    pub undo_command: String,
}

/// The outcome of a failover drill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub(crate) enum DrillOutcome {
    /// Another replica took over in time, and every probe was answered.
    Passed,
    /// The takeover was too slow, or a probe was not answered.
    Failed,
    /// The drill was stopped early.
    Aborted,
    /// The user declined the confirmation prompt.
    Declined,
    /// A check before the drill advised against it.
    Refused,
}

/// The result of one probe.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct ProbeResult {
    /// The API path that was requested, or a description of the probe.
    pub name: String,
    /// `kept`: all requests share one connection. `new`: each request opens its own.
    #[cfg_attr(test, schemars(extend("enum" = ["kept", "new"])))]
    pub connection: &'static str,
    /// Number of requests.
    pub requests: usize,
    /// Number of failed requests.
    pub failed: usize,
    /// Longest time between two successful responses, in seconds; 0 if no request failed.
    #[cfg_attr(test, schemars(range(min = 0)))]
    pub longest_gap_seconds: f64,
}
