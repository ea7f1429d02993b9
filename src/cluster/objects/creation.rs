//! What decides whether a new pod is made, and what becomes of it.

use super::slim::slim;
use super::{
    LabelSelector, Meta, ResourceList, SelectorOperator, StringMap, Toleration, WebhookRule,
};

slim! {
    /// A quota.
    struct ResourceQuota {
        metadata: Meta,
        /// What is allowed.
        spec: ResourceQuotaSpec,
        /// What is used.
        status: ResourceQuotaStatus,
    }

    /// What a quota allows.
    struct ResourceQuotaSpec {
        /// Upper bounds by resource, such as `pods` or `requests.cpu`.
        hard: ResourceList,
        /// Scopes that an object must all be in.
        scopes: Vec<String>,
        /// More scopes that it must be in.
        scope_selector: ScopeSelector,
    }

    /// Scopes of a quota that compare values.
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

    /// What is used of a quota.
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

    /// Limits of a limit range.
    struct LimitRangeSpec {
        /// One for each type.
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
        /// Limits of a container that states none.
        default: ResourceList,
        /// Requests of a container that states none.
        default_request: ResourceList,
        /// How far a limit may be above the request.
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
        /// Whether pods that name no class get it.
        global_default: bool,
    }

    /// A runtime class.
    struct RuntimeClass {
        metadata: Meta,
        /// The handler of the container runtime that runs its pods.
        handler: String,
        /// What running a pod costs.
        overhead: RuntimeOverhead,
        /// Nodes that support it.
        scheduling: RuntimeScheduling,
    }

    /// What running a pod costs.
    struct RuntimeOverhead {
        /// Added to the requests of each pod.
        pod_fixed: ResourceList,
    }

    /// Nodes that support a runtime class.
    struct RuntimeScheduling {
        /// Merged into the pod's node selector.
        node_selector: StringMap,
        /// Added to the pod's tolerations.
        tolerations: Vec<Toleration>,
    }

    /// A policy in CEL on what may be written.
    struct ValidatingAdmissionPolicy {
        metadata: Meta,
        /// What it is about.
        spec: ValidatingAdmissionPolicySpec,
    }

    /// What a policy is about.
    struct ValidatingAdmissionPolicySpec {
        /// Requests that it is evaluated for.
        match_constraints: MatchResources,
        /// Whether a request fails where it cannot be evaluated: `Fail` (also when absent) or
        /// `Ignore`.
        failure_policy: Option<String>,
    }

    /// Requests that a policy or its binding is about.
    struct MatchResources {
        /// What it is evaluated for.
        resource_rules: Vec<WebhookRule>,
        /// What it is not evaluated for, though a rule names it.
        exclude_resource_rules: Vec<WebhookRule>,
        namespace_selector: Option<LabelSelector>,
        object_selector: Option<LabelSelector>,
        /// `Equivalent` (also when absent) or `Exact`.
        match_policy: Option<String>,
    }

    /// Puts a policy into force.
    struct ValidatingAdmissionPolicyBinding {
        metadata: Meta,
        /// What is put into force.
        spec: ValidatingAdmissionPolicyBindingSpec,
    }

    /// What a binding puts into force.
    struct ValidatingAdmissionPolicyBindingSpec {
        policy_name: String,
        /// `Deny`, `Warn`, `Audit`.
        validation_actions: Vec<String>,
        /// Narrows the policy's requests.
        match_resources: Option<MatchResources>,
    }
}
