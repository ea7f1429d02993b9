//! What makes pods, and scales what makes them.

use crate::cluster::shared::Shared;

use super::slim::slim;
use super::{
    Condition, IntOrPercent, LabelSelector, Meta, PersistentVolumeClaimSpec, PodSpec,
    SelectorOperator, StringMap,
};

slim! {
    /// Metadata of the pods that a template makes.
    struct TemplateMeta {
        labels: Shared<StringMap>,
    }

    /// A pod template.
    struct PodTemplate {
        metadata: TemplateMeta,
        spec: Shared<PodSpec>,
    }

    /// A Deployment.
    struct Deployment {
        metadata: Meta,
        /// What is wanted.
        spec: DeploymentSpec,
        /// What is there.
        status: WorkloadStatus,
    }

    /// What is wanted of a Deployment.
    struct DeploymentSpec {
        /// Wanted pods; absent means 1.
        replicas: Option<i64>,
        /// Pods it owns.
        selector: LabelSelector,
        template: PodTemplate,
        /// How a rollout goes.
        strategy: Shared<DeploymentStrategy>,
        /// A paused rollout.
        paused: bool,
    }

    /// How a rollout goes.
    struct DeploymentStrategy {
        /// `RollingUpdate` (also when empty) or `Recreate`.
        kind as "type": String,
        /// How many pods may be too many or missing meanwhile.
        rolling_update: RollingUpdate,
    }

    /// How many pods may be too many or missing during a rollout.
    struct RollingUpdate {
        /// Pods beyond the wanted number; absent means 25 %.
        max_surge: Option<IntOrPercent>,
        /// Pods that may be missing; absent means 25 %.
        max_unavailable: Option<IntOrPercent>,
        /// Of a StatefulSet: the first ordinal that it reaches; absent where `rollingUpdate` is.
        partition: Option<i64>,
    }

    /// Counts that the workload controllers report.
    struct WorkloadStatus {
        /// Pods.
        replicas: i64,
        /// Ready pods.
        ready_replicas: i64,
        /// Generation that the counts belong to.
        observed_generation: i64,
    }

    /// A ReplicaSet, or a ReplicationController read as one.
    struct ReplicaSet {
        metadata: Meta,
        /// What is wanted.
        spec: ReplicaSetSpec,
        status: ReplicaSetStatus,
    }

    /// What its controller reports of a ReplicaSet.
    struct ReplicaSetStatus {
        conditions: Shared<Vec<Condition>>,
    }

    /// What is wanted of a ReplicaSet.
    struct ReplicaSetSpec {
        /// Wanted pods; absent means 1.
        replicas: Option<i64>,
        template: PodTemplate,
    }

    /// A StatefulSet.
    struct StatefulSet {
        metadata: Meta,
        /// What is wanted.
        spec: StatefulSetSpec,
        /// What is there.
        status: StatefulSetStatus,
    }

    /// What is wanted of a StatefulSet.
    struct StatefulSetSpec {
        /// Wanted pods; absent means 1.
        replicas: Option<i64>,
        template: PodTemplate,
        /// `OrderedReady` (also when empty) or `Parallel`.
        pod_management_policy: String,
        /// Claims made for each pod.
        volume_claim_templates: Vec<VolumeClaimTemplate>,
        /// Which ordinals there are.
        ordinals: StatefulSetOrdinals,
        /// How an update of its pods goes: `RollingUpdate` (also when empty) or `OnDelete`.
        update_strategy: DeploymentStrategy,
    }

    /// Which ordinals a StatefulSet's pods have.
    struct StatefulSetOrdinals {
        /// The lowest.
        start: i64,
    }

    /// What is there of a StatefulSet.
    struct StatefulSetStatus {
        /// Revision of the pods that a rollout has not reached.
        current_revision: String,
        /// Revision of the template.
        update_revision: String,
        /// Pods of the current revision.
        current_replicas: i64,
    }

    /// What a claim for one pod is made from.
    struct VolumeClaimTemplate {
        metadata: Meta,
        /// What is wanted.
        spec: PersistentVolumeClaimSpec,
    }

    /// A DaemonSet.
    struct DaemonSet {
        metadata: Meta,
        /// What is wanted.
        spec: DaemonSetSpec,
        /// What is there.
        status: DaemonSetStatus,
    }

    /// Counts that the DaemonSet controller reports.
    struct DaemonSetStatus {
        /// Nodes that should run a pod.
        desired_number_scheduled: i64,
        /// Of those, nodes whose pod is Ready.
        number_ready: i64,
    }

    /// What is wanted of a DaemonSet.
    struct DaemonSetSpec {
        template: PodTemplate,
        /// How an update of its pods goes: `RollingUpdate` (also when empty) or `OnDelete`.
        update_strategy: DeploymentStrategy,
    }

    /// A Job.
    struct Job {
        metadata: Meta,
        /// What is wanted.
        spec: JobSpec,
        /// What is there.
        status: JobStatus,
    }

    /// What is wanted of a Job.
    struct JobSpec {
        /// Pods at a time; absent means 1.
        parallelism: Option<i64>,
        /// Failures before the Job fails; absent means 6.
        backoff_limit: Option<i64>,
        /// Failures allowed per index, which replaces `backoff_limit`.
        backoff_limit_per_index: Option<i64>,
        /// `TerminatingOrFailed` (also when absent) or `Failed`.
        pod_replacement_policy: Option<String>,
        /// Rules on what a failed pod means.
        pod_failure_policy: Option<PodFailurePolicy>,
        /// Pods that must succeed; absent means that one success ends the Job.
        completions: Option<i64>,
        /// Indexes that may fail, where failures are counted per index; absent means any number.
        max_failed_indexes: Option<i64>,
        /// Who runs the Job; absent means the Job controller.
        managed_by: Option<String>,
        /// A suspended Job creates nothing.
        suspend: bool,
        template: PodTemplate,
    }

    /// Rules on what a failed pod means for its Job.
    struct PodFailurePolicy {
        /// The first that matches decides.
        rules: Vec<PodFailurePolicyRule>,
    }

    /// One rule on what a failed pod means.
    struct PodFailurePolicyRule {
        /// `Ignore`, `Count`, `FailIndex` or `FailJob`.
        action: String,
        /// Matches by exit code.
        on_exit_codes: Option<OnExitCodes>,
        /// Matches by conditions of the pod, any of them.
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

    /// What is there of a Job.
    struct JobStatus {
        /// Pods that succeeded, or indexes that did.
        succeeded: i64,
        /// Failed pods so far.
        failed: i64,
        /// Conditions, `Complete` and `Failed` among them.
        conditions: Vec<Condition>,
    }

    /// An autoscaler of a workload.
    struct HorizontalPodAutoscaler {
        metadata: Meta,
        /// What is wanted.
        spec: HorizontalPodAutoscalerSpec,
        /// What it reports.
        status: HorizontalPodAutoscalerStatus,
    }

    /// What is wanted of an autoscaler.
    struct HorizontalPodAutoscalerSpec {
        /// The workload that it scales.
        scale_target_ref: ScaleTarget,
        /// Fewest replicas; 1 when absent.
        min_replicas: Option<i64>,
        /// Most replicas.
        max_replicas: i64,
        /// By what it scales.
        metrics: Vec<Metric>,
    }

    /// What an autoscaler scales by.
    struct Metric {
        /// `Resource`, `ContainerResource`, `Pods`, `Object` or `External`.
        kind as "type": String,
        /// Of the type `Resource`.
        resource: MetricSource,
        /// Of the type `ContainerResource`.
        container_resource: MetricSource,
    }

    /// A resource that is measured.
    struct MetricSource {
        name: String,
    }

    /// What an autoscaler reports.
    struct HorizontalPodAutoscalerStatus {
        /// Conditions, `ScalingActive` among them.
        conditions: Vec<Condition>,
    }

    /// The workload that an autoscaler scales.
    struct ScaleTarget {
        kind: String,
        name: String,
    }
}
