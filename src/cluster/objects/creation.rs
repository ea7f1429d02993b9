//! Objects that affect the admission of a new pod: quotas, limit ranges, service accounts, priority
//! and runtime classes, and admission policies.

use super::slim::slim;
use super::{
    LabelSelector, Meta, ResourceList, SelectorOperator, StringMap, Toleration, WebhookRule,
};

slim! {
    /// A ResourceQuota.
    struct ResourceQuota {
        metadata: Meta,
        spec: ResourceQuotaSpec,
        status: ResourceQuotaStatus,
    }

    /// The spec of a ResourceQuota.
    struct ResourceQuotaSpec {
        /// Upper bounds by resource, such as `pods` or `requests.cpu`.
        hard: ResourceList,
        /// The quota tracks only objects that match all of these scopes.
        scopes: Vec<String>,
        /// Additional scopes that an object must match.
        scope_selector: ScopeSelector,
    }

    /// Quota scopes expressed as operators and values.
    struct ScopeSelector {
        /// Requirements that must all hold.
        match_expressions: Vec<ScopeRequirement>,
    }

    /// One scope of a quota.
    struct ScopeRequirement {
        /// Scope, such as `PriorityClass`.
        scope_name: String,
        /// How to compare.
        operator: SelectorOperator,
        /// Values to compare with.
        values: Vec<String>,
    }

    /// The status of a ResourceQuota.
    struct ResourceQuotaStatus {
        /// Bounds that are enforced.
        hard: ResourceList,
        used: ResourceList,
    }

    /// A limit range.
    struct LimitRange {
        metadata: Meta,
        spec: LimitRangeSpec,
    }

    /// The spec of a LimitRange.
    struct LimitRangeSpec {
        /// One item per object type.
        limits: Vec<LimitRangeItem>,
    }

    /// Limits for one type of object.
    struct LimitRangeItem {
        /// `Container`, `Pod` or `PersistentVolumeClaim`.
        kind as "type": String,
        /// Upper bounds.
        max: ResourceList,
        /// Lower bounds.
        min: ResourceList,
        /// Default limits for a container that sets none.
        default: ResourceList,
        /// Default requests for a container that sets none.
        default_request: ResourceList,
        /// Maximum ratio of limit to request.
        max_limit_request_ratio: ResourceList,
    }

    /// A service account.
    struct ServiceAccount {
        metadata: Meta,
    }

    /// A priority class.
    struct PriorityClass {
        metadata: Meta,
        /// Priority of its pods.
        value: i64,
        /// `PreemptLowerPriority` (also when absent) or `Never`.
        preemption_policy: Option<String>,
        /// Whether this is the default for pods that name no class.
        global_default: bool,
    }

    /// A runtime class.
    struct RuntimeClass {
        metadata: Meta,
        /// The handler of the container runtime that runs its pods.
        handler: String,
        overhead: RuntimeOverhead,
        scheduling: RuntimeScheduling,
    }

    /// The resource overhead of a RuntimeClass.
    struct RuntimeOverhead {
        /// Added to the requests of each pod.
        pod_fixed: ResourceList,
    }

    /// Constraints that keep pods on nodes that support a RuntimeClass.
    struct RuntimeScheduling {
        /// Merged into the pod's node selector.
        node_selector: StringMap,
        /// Added to the pod's tolerations.
        tolerations: Vec<Toleration>,
    }

    /// An admission policy written in CEL.
    struct ValidatingAdmissionPolicy {
        metadata: Meta,
        spec: ValidatingAdmissionPolicySpec,
    }

    /// The spec of a ValidatingAdmissionPolicy.
    struct ValidatingAdmissionPolicySpec {
        /// The requests that the policy applies to.
        match_constraints: MatchResources,
        /// How evaluation errors are handled: `Fail` (also when absent) or `Ignore`.
        failure_policy: Option<String>,
    }

    /// Selects the requests that a policy or a binding applies to.
    struct MatchResources {
        /// Operations and resources to match.
        resource_rules: Vec<WebhookRule>,
        /// Operations and resources to exclude. These take precedence over `resource_rules`.
        exclude_resource_rules: Vec<WebhookRule>,
        namespace_selector: Option<LabelSelector>,
        object_selector: Option<LabelSelector>,
        /// `Equivalent` (also when absent) or `Exact`.
        match_policy: Option<String>,
    }

    /// A binding that activates a ValidatingAdmissionPolicy.
    struct ValidatingAdmissionPolicyBinding {
        metadata: Meta,
        spec: ValidatingAdmissionPolicyBindingSpec,
    }

    /// The spec of a ValidatingAdmissionPolicyBinding.
    struct ValidatingAdmissionPolicyBindingSpec {
        policy_name: String,
        /// `Deny`, `Warn`, `Audit`.
        validation_actions: Vec<String>,
        /// Narrows the policy's requests.
        match_resources: Option<MatchResources>,
    }
}
