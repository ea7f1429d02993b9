//! PodDisruptionBudgets (PDBs).

use std::collections::BTreeMap;

use super::slim::slim;
use super::{Condition, IntOrPercent, LabelSelector, Meta};

slim! {
    /// A PodDisruptionBudget (PDB).
    struct PodDisruptionBudget {
        /// The original API version. [`PodDisruptionBudget::upgrade_to_v1`] clears it.
        api_version: String,
        metadata: Meta,
        spec: PodDisruptionBudgetSpec,
        status: PodDisruptionBudgetStatus,
    }

    /// The spec of a PDB.
    struct PodDisruptionBudgetSpec {
        /// Selects the pods. Absent matches none; empty matches every pod in the namespace.
        selector: Option<LabelSelector>,
        /// Healthy pods that must remain.
        min_available: Option<IntOrPercent>,
        /// Maximum number of unavailable pods.
        max_unavailable: Option<IntOrPercent>,
        /// `IfHealthyBudget` (also when absent) or `AlwaysAllow`.
        unhealthy_pod_eviction_policy: Option<String>,
    }

    /// The status of a PDB, as computed by the disruption controller.
    struct PodDisruptionBudgetStatus {
        /// The generation that this status was computed for.
        observed_generation: i64,
        /// Evictions allowed now.
        disruptions_allowed: i64,
        /// Number of healthy pods.
        current_healthy: i64,
        /// Minimum number of healthy pods.
        desired_healthy: i64,
        expected_pods: i64,
        /// Pods whose eviction was accepted, but whose deletion the controller has not seen yet.
        disrupted_pods: BTreeMap<String, serde_json::Value>,
        /// Conditions, including `DisruptionAllowed`.
        conditions: Vec<Condition>,
    }
}

impl PodDisruptionBudget {
    pub(crate) fn has_status(&self) -> bool {
        self.status != PodDisruptionBudgetStatus::default()
    }
}

impl PodDisruptionBudget {
    /// Converts the PDB to `policy/v1` semantics. In `policy/v1beta1`, an empty selector matches no
    /// pods (`pkg/apis/policy/helper.go`).
    pub(crate) fn upgrade_to_v1(&mut self) {
        let empty = |selector: &LabelSelector| *selector == LabelSelector::default();
        if std::mem::take(&mut self.api_version) == "policy/v1beta1"
            && self.spec.selector.as_ref().is_some_and(empty)
        {
            self.spec.selector = None;
        }
    }
}
