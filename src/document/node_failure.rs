//! The results of `node-failure`.

use super::findings::Findings;
use serde::Serialize;

use crate::cluster::objects::WorkloadKind;
use crate::document::action::PlanCommand;
use crate::document::coverage::Unsettled;
use crate::document::finding::{Certainty, NotAssessed, Verdict};
use crate::document::harm::{Harm, HarmClass, Importance};
use crate::document::header::Header;
use crate::document::preflight::CountRange;
use crate::document::risk::Risk;
use crate::document::seconds::DurationRange;

/// The prediction for nodes that fail together.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeFailure {
    #[serde(flatten)]
    pub header: Header,
    /// Names of the failed nodes.
    pub nodes: Vec<String>,
    #[serde(flatten)]
    pub findings: Findings,
    /// Every workload that loses a pod, worst first.
    pub workloads: Vec<WorkloadRecovery>,
    /// The timers that the times are based on.
    pub timers: FailureTimers,
    /// Emergency steps for the failure, in order. The first step is a comment that says to make
    /// sure that the machines are off. Empty if no step helps.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub emergency_steps: Vec<PlanCommand>,
    /// Commands to run after the emergency steps, once the machines are repaired.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub after_repair: Vec<PlanCommand>,
    /// The findings that count, grouped by cause. The most harmful risk comes first.
    pub risks: Vec<Risk>,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
    #[serde(skip)]
    pub unsettled: Unsettled,
}

/// The timers of the control plane.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FailureTimers {
    /// Whether the timers were read from the control plane's static pods. Otherwise they are the
    /// defaults of Kubernetes.
    pub read: bool,
    /// When the nodes are marked unreachable and their pods leave Services.
    pub detection_seconds: DurationRange,
    /// For how long a pod without a toleration of its own then stays on its node.
    pub default_toleration_seconds: u32,
    /// The controller that may delete a failed Node by itself, which the prediction does not
    /// assume; `null` if none was found.
    pub node_deleted_by: Option<&'static str>,
}

/// How a workload gets as many Ready pods as it had before the failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Recovery {
    /// It recovers by itself.
    Automatic,
    /// The emergency steps restore it without the failed nodes.
    Manual,
    /// It does not recover without the failed nodes.
    NodeReturns,
}

impl Recovery {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Automatic => "automatic",
            Self::Manual => "manual",
            Self::NodeReturns => "node-returns",
        }
    }
}

/// The factor that determines when a workload recovers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum RecoveryCause {
    /// The pod is replaced when its toleration expires.
    Toleration,
    /// Only the leader is Ready, and a standby takes over.
    Takeover,
    /// The lost pod was not Ready.
    NotReady,
    /// A replacement of another workload preempts the pod.
    Preempted,
    /// The pod stays Terminating, and its controller waits for it to end.
    Terminating,
    /// The pod tolerates an unreachable node without a time limit.
    ToleratesFailure,
    /// The node controller does not evict pods while so many nodes are down.
    EvictionsPaused,
    /// A volume stays attached to the failed node.
    VolumeAttached,
    /// No other node can use a volume.
    VolumePinned,
    /// A topology spread constraint still counts the failed node.
    Spread,
    /// The replacement selects no node, not even a failed one.
    NodeSelector,
    /// The replacement fits on no other node for another reason.
    Unschedulable,
    /// The replacement is scheduled, but does not become Ready.
    NotRunning,
    /// A ResourceQuota rejects the replacement.
    Quota,
    /// A webhook without an endpoint rejects a request.
    Webhook,
    /// A webhook rejects the pods that would serve it.
    WebhookDeadlock,
    /// The API server rejects the replacement for another reason.
    Rejected,
    /// The Job fails.
    JobFails,
    /// Nothing recreates the pod.
    NotRecreated,
    /// An operator or GPUStack's server decides, which is not simulated.
    Operator,
    /// The pod belongs to a DaemonSet.
    DaemonSet,
    /// The control plane stops, so nothing is replaced.
    ControlPlane,
}

impl RecoveryCause {
    /// Returns whether the workload does not recover even if the nodes return.
    pub(crate) fn is_permanent(self) -> bool {
        matches!(
            self,
            Self::WebhookDeadlock | Self::JobFails | Self::NotRecreated | Self::NodeSelector
        )
    }
}

/// The effect of a failure on a workload. All counts are Ready pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct WorkloadRecovery {
    /// Kind of the workload. `Pod` for a pod without a controller, and `Model` for a model that
    /// GPUStack runs without one.
    #[cfg_attr(test, schemars(with = "String"))]
    pub kind: WorkloadKind,
    /// Namespace of the workload.
    pub namespace: String,
    /// Name of the workload.
    pub name: String,
    /// The role within a model, such as `decode`; absent if the workload has no roles.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// The count before the failure, with the pods that are starting.
    pub before: i64,
    /// How many of those are starting. Absent if none is.
    #[serde(skip_serializing_if = "super::preflight::is_zero")]
    pub starting: i64,
    /// The count at the worst moment.
    pub lowest: i64,
    /// The count in the end, without the emergency steps.
    pub after: CountRange,
    /// The worst possible kind of recovery.
    pub recovery: Recovery,
    /// Whether that kind is certain.
    pub certainty: Certainty,
    /// Seconds from the failure until the count is as before; present for `automatic`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery_seconds: Option<DurationRange>,
    /// For how many seconds the count is 0; absent if it never is, or if it may stay 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub downtime_seconds: Option<DurationRange>,
    /// Whether the times include the start-up of a new pod. They do not if no pod shows it.
    pub includes_startup: bool,
    /// The factor that determines the recovery.
    pub cause: RecoveryCause,
    /// The same, in words.
    pub why: String,
    #[serde(skip)]
    pub importance: Importance,
    /// Whether nobody notices the loss, because other pods do the work.
    #[serde(skip)]
    pub is_covered: bool,
    /// What an autoscaler may do for it, as a clause.
    #[serde(skip)]
    pub new_node: Option<String>,
    /// Whether Longhorn can delete its lost pods, because they have volumes of Longhorn.
    #[serde(skip)]
    pub uses_longhorn: bool,
    /// The number of counted pods that make up one replica.
    #[serde(skip)]
    pub replica_size: i64,
}

impl WorkloadRecovery {
    /// Returns whether the workload loses its last Ready pod. A DaemonSet serves only its nodes.
    pub(crate) fn goes_down(&self) -> bool {
        self.before > 0 && self.lowest == 0 && self.cause != RecoveryCause::DaemonSet
    }

    /// Returns whether the workload may still have no Ready pod in the end.
    pub(crate) fn stays_down(&self) -> bool {
        self.goes_down() && self.after.least == 0
    }

    /// Returns the name for use in a sentence.
    pub fn title(&self) -> String {
        match &self.role {
            Some(role) => format!("role {role} of {}", self.name),
            None => self.name.clone(),
        }
    }

    pub fn harm(&self) -> Harm {
        let downtime = self.downtime_seconds.or(self.recovery_seconds);
        match self.goes_down() {
            true => Harm::of_outage(self.importance, !self.stays_down(), downtime),
            false => Harm { class: HarmClass::Degraded, downtime },
        }
    }
}

/// Predictions for the failure of each node, or of each zone, on its own.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeFailures {
    #[serde(flatten)]
    pub header: Header,
    /// The worst verdict of the failures.
    pub verdict: Verdict,
    /// The prediction for each failure, worst first.
    pub failures: Vec<FailureSummary>,
    /// The findings that count, grouped by cause. The most harmful risk comes first.
    pub risks: Vec<Risk>,
    /// Findings of all failures except those of severity `info`, worst first. Each names the failed
    /// node, or the first node of the failed zone.
    #[serde(serialize_with = "Findings::serialize_list")]
    #[cfg_attr(test, schemars(with = "Vec<super::finding::Finding>"))]
    pub findings: Findings,
    /// Checks that could not be made, across all failures.
    pub not_assessed: Vec<NotAssessed>,
}

/// A summary of the prediction for one node or one zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FailureSummary {
    /// Name of the failed zone; absent with `--each`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
    /// Zone of the failed node with `--each`, if it has one.
    #[serde(skip)]
    pub node_zone: Option<String>,
    /// Names of the failed nodes.
    pub nodes: Vec<String>,
    /// Verdict for this failure.
    pub verdict: Verdict,
    /// Whether the verdict leaves out an accepted finding.
    #[serde(skip)]
    pub accepted: bool,
    /// The finding that decides the verdict, in one sentence; `null` if there is none.
    pub worst: Option<String>,
    /// The workloads that lose their last Ready pod or do not recover by themselves, worst first.
    /// DaemonSets are left out.
    pub workloads: Vec<WorkloadRecovery>,
}

impl FailureSummary {
    /// Returns the name of the zone or the node.
    pub fn name(&self) -> &str {
        self.zone.as_ref().or(self.nodes.first()).map_or("", String::as_str)
    }
}
