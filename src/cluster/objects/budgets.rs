//! Disruption budgets.

use std::collections::BTreeMap;

use super::slim::slim;
use super::{Condition, IntOrPercent, LabelSelector, Meta};

slim! {
    /// A disruption budget.
    struct PodDisruptionBudget {
        /// Group and version that it was written in, until [`PodDisruptionBudget::upgrade`].
        api_version: String,
        metadata: Meta,
        /// What is wanted.
        spec: PodDisruptionBudgetSpec,
        /// What the disruption controller computed.
        status: PodDisruptionBudgetStatus,
    }

    /// What is wanted of a disruption budget.
    struct PodDisruptionBudgetSpec {
        /// Pods meant; absent matches none, empty all of the namespace.
        selector: Option<LabelSelector>,
        /// Healthy pods that must remain.
        min_available: Option<IntOrPercent>,
        /// Pods that may be missing.
        max_unavailable: Option<IntOrPercent>,
        /// `IfHealthyBudget` (also when absent) or `AlwaysAllow`.
        unhealthy_pod_eviction_policy: Option<String>,
    }

    /// What the disruption controller computed.
    struct PodDisruptionBudgetStatus {
        /// Generation that the numbers belong to.
        observed_generation: i64,
        /// Evictions allowed now.
        disruptions_allowed: i64,
        /// Healthy pods counted.
        current_healthy: i64,
        /// Healthy pods wanted.
        desired_healthy: i64,
        expected_pods: i64,
        /// Evicted pods that were not yet seen to go.
        disrupted_pods: BTreeMap<String, serde_json::Value>,
        /// Conditions, `DisruptionAllowed` among them.
        conditions: Vec<Condition>,
    }
}

impl PodDisruptionBudget {
    /// Says the same in `policy/v1`: an empty selector of `policy/v1beta1` selects no pod
    /// (`pkg/apis/policy/helper.go`).
    pub fn upgrade(&mut self) {
        let empty = |selector: &LabelSelector| *selector == LabelSelector::default();
        if std::mem::take(&mut self.api_version) == "policy/v1beta1"
            && self.spec.selector.as_ref().is_some_and(empty)
        {
            self.spec.selector = None;
        }
    }
}
