//! The eviction API's response to an eviction request.
//!
//! Follows `k8s.io/kubernetes/pkg/registry/core/pod/storage/eviction.go`.

use crate::cluster::objects::{Pod, PodDisruptionBudget};
use crate::kubernetes::selectors;

/// Size of `status.disruptedPods` above which the API returns 403 (`MaxDisruptedPodSize`).
pub(crate) const MAX_DISRUPTED_PODS: usize = 2000;

/// The fields of a PDB's status that the eviction API reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Allowance {
    /// `disruptionsAllowed`.
    pub allowed: i64,
    /// `currentHealthy`.
    pub healthy: i64,
    /// `desiredHealthy`.
    pub desired: i64,
    /// Whether the status is from an older generation of the spec.
    pub stale: bool,
    /// Whether `disruptedPods` has more than [`MAX_DISRUPTED_PODS`] entries.
    pub too_many_disrupted: bool,
}

/// The response to an eviction request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EvictionResponse {
    /// Accepted without changing `disruptionsAllowed`.
    Accepted,
    /// Accepted, and `disruptionsAllowed` is decremented.
    AcceptedUsingBudget,
    /// 429: kubectl retries every five seconds.
    TooManyRequests,
    /// 403: kubectl gives up on the pod.
    Forbidden,
    /// 500, because several PDBs select the pod: kubectl gives up on the pod.
    Overlap,
}

/// Returns whether the API evicts the pod without checking PDBs (`canIgnorePDB`).
pub(crate) fn ignores_budgets(pod: &Pod) -> bool {
    pod.is_finished() || pod.status.phase == "Pending" || pod.metadata.is_terminating()
}

/// Returns whether a PDB selects the pod. An empty selector matches every pod in the namespace, and
/// a missing selector matches none.
pub(crate) fn selects(budget: &PodDisruptionBudget, pod: &Pod) -> bool {
    budget.metadata.namespace == pod.metadata.namespace
        && budget
            .spec
            .selector
            .as_ref()
            .is_some_and(|selector| selectors::matches(selector, &pod.metadata.labels))
}

/// Returns the response for a pod that is subject to PDBs, given those that select it and their
/// current status.
pub(crate) fn respond(
    ready: bool,
    budgets: &[(&PodDisruptionBudget, Allowance)],
) -> EvictionResponse {
    let (budget, status) = match budgets {
        [] => return EvictionResponse::Accepted,
        [only] => only,
        _ => return EvictionResponse::Overlap,
    };
    if !ready {
        // Under the default policy, `IfHealthyBudget`, an unready pod is evicted without using the
        // budget only while the PDB is satisfied.
        let always = budget.spec.unhealthy_pod_eviction_policy.as_deref() == Some("AlwaysAllow");
        if always || (status.healthy >= status.desired && status.desired > 0) {
            return EvictionResponse::Accepted;
        }
    }
    if status.stale {
        EvictionResponse::TooManyRequests
    } else if status.allowed < 0 || status.too_many_disrupted {
        EvictionResponse::Forbidden
    } else if status.allowed == 0 {
        EvictionResponse::TooManyRequests
    } else {
        EvictionResponse::AcceptedUsingBudget
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn budget(policy: Option<&str>) -> PodDisruptionBudget {
        let mut budget = PodDisruptionBudget::default();
        budget.spec.unhealthy_pod_eviction_policy = policy.map(str::to_owned);
        budget
    }

    fn allowance(allowed: i64, healthy: i64, desired: i64) -> Allowance {
        Allowance { allowed, healthy, desired, ..Allowance::default() }
    }

    #[test]
    fn evicting_a_ready_pod_uses_a_disruption() {
        let budget = budget(None);
        assert_eq!(
            respond(true, &[(&budget, allowance(1, 3, 2))]),
            EvictionResponse::AcceptedUsingBudget
        );
        assert_eq!(
            respond(true, &[(&budget, allowance(0, 2, 2))]),
            EvictionResponse::TooManyRequests
        );
        assert_eq!(respond(true, &[]), EvictionResponse::Accepted);
    }

    #[test]
    fn two_budgets_are_an_error_whatever_they_allow() {
        let budget = budget(None);
        assert_eq!(
            respond(true, &[(&budget, allowance(1, 2, 1)), (&budget, allowance(1, 2, 1))]),
            EvictionResponse::Overlap
        );
    }

    #[test]
    fn unready_pod_bypasses_only_a_satisfied_budget() {
        let default = budget(None);
        assert_eq!(respond(false, &[(&default, allowance(0, 2, 2))]), EvictionResponse::Accepted);
        assert_eq!(
            respond(false, &[(&default, allowance(0, 1, 2))]),
            EvictionResponse::TooManyRequests
        );
        assert_eq!(
            respond(false, &[(&default, allowance(0, 0, 0))]),
            EvictionResponse::TooManyRequests
        );
        let always = budget(Some("AlwaysAllow"));
        assert_eq!(respond(false, &[(&always, allowance(0, 1, 2))]), EvictionResponse::Accepted);
    }

    #[test]
    fn stale_or_invalid_status_refuses_eviction() {
        let budget = budget(None);
        let stale = Allowance { stale: true, ..allowance(1, 3, 2) };
        assert_eq!(respond(true, &[(&budget, stale)]), EvictionResponse::TooManyRequests);
        assert_eq!(
            respond(
                true,
                &[(&budget, Allowance { too_many_disrupted: true, ..allowance(1, 3, 2) })]
            ),
            EvictionResponse::Forbidden
        );
        assert_eq!(respond(true, &[(&budget, allowance(-1, 3, 2))]), EvictionResponse::Forbidden);
    }

    #[test]
    fn pending_finished_and_terminating_pods_ignore_budgets() {
        for (metadata, phase, ignored) in [
            ("", "Running", false),
            ("", "Pending", true),
            ("", "Succeeded", true),
            ("", "Failed", true),
            ("deletionTimestamp: '2026-01-01T00:00:00Z'", "Running", true),
        ] {
            let pod: Pod = serde_saphyr::from_str(&format!(
                "{{metadata: {{{metadata}}}, status: {{phase: {phase}}}}}"
            ))
            .unwrap();
            assert_eq!(ignores_budgets(&pod), ignored, "{metadata} {phase}");
        }
    }
}
