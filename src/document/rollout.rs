//! The result of `rollout-preflight`.

use super::findings::Findings;
use serde::Serialize;

use crate::document::action::PlanCommand;
use crate::document::finding::{Certainty, NotAssessed, ObjectRef};
use crate::document::header::Header;
use crate::document::helm_values::ReleaseRef;
use crate::document::risk::Risks;
use crate::document::seconds::DurationRange;
use std::collections::BTreeSet;

/// The result of `rollout-preflight`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RolloutPreflight {
    #[serde(flatten)]
    pub header: Header,
    #[serde(flatten)]
    pub findings: Findings,
    /// What `--with` contains; absent without it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub change: Option<ChangeSummary>,
    /// The rollouts, worst first.
    pub rollouts: Vec<RolloutRow>,
    /// The workloads in the change that do not restart.
    pub unchanged: Vec<ObjectRef>,
    /// The findings that count, grouped by cause. The most harmful risk comes first.
    #[cfg_attr(test, schemars(with = "Vec<super::risk::Risk>"))]
    pub risks: Risks,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
}

/// The objects of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ChangeSummary {
    /// The Helm releases that the input names.
    pub releases: Vec<ReleaseRef>,
    /// The namespaces of the simulated objects.
    pub namespaces: BTreeSet<String>,
    /// The number of objects, which is the sum of the next four.
    pub objects: usize,
    /// Objects of a kind that is simulated.
    pub simulated: usize,
    /// Hooks that run a pod, or that an upgrade does not create.
    pub hooks: usize,
    /// Custom resources that run pods. A finding names each that changes.
    pub custom_resources: usize,
    /// Objects of other kinds.
    pub without_pods: usize,
    /// Objects of a simulated kind that a release no longer has.
    pub deleted: usize,
    /// The objects of any kind that the change deletes; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub deletions: Vec<ObjectRef>,
    /// The keys of the release's values that a Helm upgrade no longer sets; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub dropped_values: Vec<String>,
    /// Objects that the API server accepted or rejected in a dry run.
    pub validated: usize,
    /// Why it gave no answer for others.
    pub not_validated: BTreeSet<String>,
}

/// How a rollout ends, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum RolloutOutcome {
    /// All new pods become Ready.
    Finishes,
    /// It stops before that, and does not go on by itself.
    Stalls,
    /// The API server rejects the change of the workload.
    Rejected,
}

/// The smallest and the largest number in the simulations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct CountRange {
    /// The smallest number.
    pub least: usize,
    /// The largest number.
    pub most: usize,
}

/// The rollout of one workload.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RolloutRow {
    /// `Deployment`, `StatefulSet` or `DaemonSet`.
    pub kind: String,
    /// Namespace of the workload.
    pub namespace: String,
    /// Name of the workload.
    pub name: String,
    /// The update strategy in words, such as `surge 1`; empty if the change is rejected.
    pub strategy: String,
    /// How it ends. If several outcomes are possible, this is the worst.
    pub outcome: RolloutOutcome,
    /// Whether the outcome is the only possible one.
    pub certainty: Certainty,
    /// Why it stalls or is rejected; `null` if it finishes.
    pub why: Option<String>,
    /// The number of pods that the workload should have.
    pub replicas: usize,
    /// Ready pods before the rollout.
    pub before: usize,
    /// The lowest number of Ready pods, in the worst case.
    pub lowest: usize,
    /// Ready pods at the end.
    pub after: CountRange,
    /// The number of nodes that run those pods.
    pub node_count: CountRange,
    /// The node of each Ready pod at the end of the worst simulation.
    pub nodes: Vec<String>,
    /// How long it has no Ready pod; absent if there is no outage, if its duration is unknown, or if
    /// it does not end by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub downtime_seconds: Option<DurationRange>,
    /// Whether the strategy is `OnDelete`, so that no pod is replaced until you delete it; absent
    /// otherwise.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keeps_old_pods: bool,
    /// Whether the counts are of complete replicas of several pods, as for a LeaderWorkerSet or a
    /// RayService; absent otherwise.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub counts_groups: bool,
    /// How long its pods took to become Ready; absent if none shows that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub startup_seconds: Option<DurationRange>,
    /// Its Ready pods during the worst simulation.
    pub timeline: Vec<TimelinePoint>,
    /// A change with which it finishes; absent if it needs none, or none was found.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fix: Option<RolloutFix>,
}

/// A workload's Ready pods from some moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TimelinePoint {
    /// The estimated time since the start. Without `startupSeconds`, it gives only the order.
    pub seconds: u64,
    /// Ready pods.
    pub ready: usize,
    /// Those of them that have the new template.
    pub updated: usize,
}

/// A simulated fix for a rollout that stalls.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RolloutFix {
    /// The command.
    #[cfg_attr(test, schemars(with = "String"))]
    pub command: PlanCommand,
    /// The lowest number of Ready pods with the fix.
    pub lowest: usize,
    /// How long the workload then has no Ready pod; absent if it keeps one, or if that is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub downtime_seconds: Option<DurationRange>,
}
