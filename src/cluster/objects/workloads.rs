//! Workload controllers and HorizontalPodAutoscalers.

use crate::cluster::shared::Shared;
use crate::text::quoted::Quoted;

use super::WrittenCondition;
use super::slim::slim;
use super::{
    Condition, DigestedTemplate, IntOrPercent, LabelSelector, Meta, PersistentVolumeClaimSpec,
    PodSpec, ReloaderFacts, SecurityFacts, SelectorOperator, StringMap, TemplateDigest, Time,
};

/// Drops the default, which the API server stores and a manifest may omit.
#[derive(Default, serde::Deserialize)]
#[serde(transparent)]
struct ProgressDeadline(i64);

impl From<ProgressDeadline> for i64 {
    fn from(ProgressDeadline(seconds): ProgressDeadline) -> Self {
        const DEFAULT_SECONDS: i64 = 600;
        if seconds == DEFAULT_SECONDS { 0 } else { seconds }
    }
}

slim! {
    /// The metadata of a pod template.
    struct TemplateMeta {
        labels: Shared<StringMap>,
        /// Not a field of the API: a checksum of what is dropped from a workload's template.
        digest: TemplateDigest,
        /// The time of the last `kubectl rollout restart`; empty if there was none.
        restarted_at: String,
        /// Not a field of the API.
        security: SecurityFacts,
        /// Not a field of the API. Only a workload with an annotation of Reloader has it.
        reloader: Option<Box<ReloaderFacts>>,
        /// Not a field of the API: the Secrets and ConfigMaps that its pods need, as `Secret/NAME`,
        /// and their keys, as `Secret/NAME/KEY`.
        needs: Vec<String>,
    }

    /// A pod template.
    struct PodTemplate {
        metadata: TemplateMeta,
        spec: Shared<PodSpec>,
    }

    /// A Deployment.
    struct Deployment then finish {
        metadata: Meta,
        spec: DeploymentSpec,
        status: WorkloadStatus,
    }

    /// The spec of a Deployment.
    struct DeploymentSpec {
        /// Desired replicas; absent means 1.
        replicas: Option<i64>,
        selector: LabelSelector,
        template via DigestedTemplate: PodTemplate,
        strategy: Shared<DeploymentStrategy>,
        /// How long a new pod must stay Ready before it counts as available.
        min_ready_seconds: i64,
        /// How long a rollout may go without progress, or 0 for the default. Older snapshots lack it.
        progress_deadline_seconds via ProgressDeadline: i64,
        /// Whether rollouts are paused.
        paused: bool,
    }

    /// The update strategy of a Deployment, a StatefulSet or a DaemonSet.
    struct DeploymentStrategy {
        /// `RollingUpdate` (also when empty) or `Recreate`.
        kind as "type": String,
        rolling_update: RollingUpdate,
    }

    /// The limits of a rolling update.
    struct RollingUpdate {
        /// Maximum number of pods above the desired count; absent means 25%.
        max_surge: Option<IntOrPercent>,
        /// Maximum number of unavailable pods; absent means 25%.
        max_unavailable: Option<IntOrPercent>,
        /// StatefulSets only: the lowest ordinal that is updated. Absent if `rollingUpdate` is
        /// absent.
        partition: Option<i64>,
    }

    /// The status of a Deployment.
    struct WorkloadStatus {
        replicas: i64,
        ready_replicas: i64,
        /// The pods that have been Ready for `minReadySeconds`. Older snapshots lack it.
        available_replicas: i64,
        /// The pods with the current template. Older snapshots lack it.
        updated_replicas: i64,
        /// The generation that this status was computed for.
        observed_generation: i64,
        /// Older snapshots lack them.
        conditions: Vec<DeploymentCondition>,
    }

    /// A condition of a Deployment.
    struct DeploymentCondition {
        /// `Available`, `Progressing` or `ReplicaFailure`.
        kind as "type": Shared<String>,
        status: Shared<String>,
        reason: Shared<String>,
        /// The text is untrusted.
        message: Shared<Quoted>,
        /// For `Progressing`, the last time at which the rollout advanced.
        last_update_time: Time,
        last_transition_time: Time,
    }

    /// A ReplicaSet, or a ReplicationController read as one.
    struct ReplicaSet {
        metadata: Meta,
        spec: ReplicaSetSpec,
        status: ReplicaSetStatus,
    }

    /// The status of a ReplicaSet.
    struct ReplicaSetStatus {
        conditions: Vec<WrittenCondition>,
    }

    /// The spec of a ReplicaSet.
    struct ReplicaSetSpec {
        /// Desired replicas; absent means 1.
        replicas: Option<i64>,
        template: PodTemplate,
    }

    /// A StatefulSet.
    struct StatefulSet then finish {
        metadata: Meta,
        spec: StatefulSetSpec,
        status: StatefulSetStatus,
    }

    /// The spec of a StatefulSet.
    struct StatefulSetSpec {
        /// Desired replicas; absent means 1.
        replicas: Option<i64>,
        selector: LabelSelector,
        service_name: String,
        template via DigestedTemplate: PodTemplate,
        /// `OrderedReady` (also when empty) or `Parallel`.
        pod_management_policy: String,
        /// Templates of the claims that are created for each pod.
        volume_claim_templates: Vec<VolumeClaimTemplate>,
        ordinals: StatefulSetOrdinals,
        persistent_volume_claim_retention_policy: ClaimRetentionPolicy,
        /// `RollingUpdate` (also when empty) or `OnDelete`.
        update_strategy: DeploymentStrategy,
        /// Older snapshots lack it.
        min_ready_seconds: i64,
    }

    /// The retention policy for the claims of a StatefulSet's pods.
    struct ClaimRetentionPolicy {
        /// `Retain` (also when empty) or `Delete`.
        when_scaled: String,
    }

    /// The numbering of a StatefulSet's pods.
    struct StatefulSetOrdinals {
        /// The first ordinal.
        start: i64,
    }

    /// The status of a StatefulSet.
    struct StatefulSetStatus {
        /// Revision of the pods that have not been updated yet.
        current_revision: String,
        /// Revision of the template.
        update_revision: String,
        /// Pods of the current revision.
        current_replicas: i64,
        /// The pods that exist. The API server always writes it, but older snapshots lack it.
        replicas: Option<i64>,
        /// Older snapshots lack it.
        observed_generation: i64,
    }

    /// A template for a per-pod PVC.
    struct VolumeClaimTemplate {
        metadata: Meta,
        spec: PersistentVolumeClaimSpec,
    }

    /// A DaemonSet.
    struct DaemonSet then finish {
        metadata: Meta,
        spec: DaemonSetSpec,
        status: DaemonSetStatus,
    }

    /// Counts that the DaemonSet controller reports.
    struct DaemonSetStatus {
        /// Nodes that should run a pod.
        desired_number_scheduled: i64,
        /// Number of those nodes whose pod is Ready.
        number_ready: i64,
        /// Number of those nodes whose pod has the current template.
        updated_number_scheduled: i64,
        /// Older snapshots lack it.
        observed_generation: i64,
    }

    /// The spec of a DaemonSet.
    struct DaemonSetSpec {
        selector: LabelSelector,
        template via DigestedTemplate: PodTemplate,
        /// `RollingUpdate` (also when empty) or `OnDelete`.
        update_strategy: DeploymentStrategy,
        /// Older snapshots lack it.
        min_ready_seconds: i64,
    }

    /// A Job.
    struct Job then finish {
        metadata: Meta,
        spec: JobSpec,
        status: JobStatus,
    }

    /// The spec of a Job.
    struct JobSpec {
        /// Maximum number of pods that run at a time; absent means 1.
        parallelism: Option<i64>,
        /// Failures before the Job fails; absent means 6.
        backoff_limit: Option<i64>,
        /// Failures allowed per index, which replaces `backoff_limit`.
        backoff_limit_per_index: Option<i64>,
        /// `TerminatingOrFailed` (also when absent) or `Failed`.
        pod_replacement_policy: Option<String>,
        pod_failure_policy: Option<PodFailurePolicy>,
        /// Pods that must succeed; absent means that one success ends the Job.
        completions: Option<i64>,
        /// Indexes that may fail, where failures are counted per index; absent means any number.
        max_failed_indexes: Option<i64>,
        /// The controller that manages the Job; absent means the built-in Job controller.
        managed_by: Option<String>,
        /// A suspended Job creates no pods.
        suspend: bool,
        template via DigestedTemplate: PodTemplate,
    }

    /// Rules for how a Job handles failed pods.
    struct PodFailurePolicy {
        /// The first matching rule applies.
        rules: Vec<PodFailurePolicyRule>,
    }

    /// One rule of a pod failure policy.
    struct PodFailurePolicyRule {
        /// `Ignore`, `Count`, `FailIndex` or `FailJob`.
        action: String,
        /// Matches by exit code.
        on_exit_codes: Option<OnExitCodes>,
        /// Matches if the pod has any of these conditions.
        on_pod_conditions: Vec<PodConditionPattern>,
    }

    /// Exit codes that a rule looks for.
    struct OnExitCodes {
        /// `In` or `NotIn`.
        operator: SelectorOperator,
        values: Vec<i64>,
    }

    /// A condition of a pod that a rule looks for.
    struct PodConditionPattern {
        /// Type, such as `DisruptionTarget`.
        kind as "type": String,
        /// Status; empty means `True`.
        status: String,
    }

    /// The status of a Job.
    struct JobStatus {
        /// Number of succeeded pods, or of succeeded indexes.
        succeeded: i64,
        /// Failed pods so far.
        failed: i64,
        /// Conditions, including `Complete` and `Failed`.
        conditions: Vec<Condition>,
    }

    /// A HorizontalPodAutoscaler (HPA).
    struct HorizontalPodAutoscaler {
        metadata: Meta,
        spec: HorizontalPodAutoscalerSpec,
        status: HorizontalPodAutoscalerStatus,
    }

    /// The spec of an HPA.
    struct HorizontalPodAutoscalerSpec {
        /// The workload that it scales.
        scale_target_ref: ScaleTarget,
        /// Absent means 1.
        min_replicas: Option<i64>,
        max_replicas: i64,
        metrics: Vec<Metric>,
    }

    /// A metric that an HPA scales on.
    struct Metric {
        /// `Resource`, `ContainerResource`, `Pods`, `Object` or `External`.
        kind as "type": String,
        /// Set for type `Resource`.
        resource: MetricSource,
        /// Set for type `ContainerResource`.
        container_resource: MetricSource,
    }

    /// The resource that a metric measures.
    struct MetricSource {
        name: String,
    }

    /// The status of an HPA.
    struct HorizontalPodAutoscalerStatus {
        /// Conditions, including `ScalingActive`.
        conditions: Vec<Condition>,
    }

    /// The workload that an autoscaler scales.
    struct ScaleTarget {
        kind: String,
        name: String,
    }
}
