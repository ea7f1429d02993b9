//! Computes a PDB's status as the disruption controller does.
//!
//! Follows `k8s.io/kubernetes/pkg/controller/disruption/disruption.go` (`getExpectedPodCount`,
//! `countHealthyPods`, `updatePdbStatus`).

use std::collections::BTreeMap;

use crate::cluster::objects::HasUid;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{IntOrPercent, OwnerReference, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::{NotRead, Snapshot};

/// A pod that counts toward a PDB.
#[derive(Clone, Debug)]
pub struct BudgetPod<'a> {
    pub namespace: &'a str,
    /// Pod name, used in messages.
    pub name: &'a str,
    pub controller: Option<&'a OwnerReference>,
    /// Whether the pod is Ready, and neither terminating nor about to be deleted.
    pub healthy: bool,
}

/// The status that the disruption controller writes to a PDB.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BudgetStatus {
    /// The controller computed the status successfully.
    Computed {
        /// `currentHealthy`.
        healthy: i64,
        /// `desiredHealthy`.
        desired: i64,
        /// `expectedPods`.
        expected: i64,
    },
    /// `SyncFailed`: no disruption is allowed and the old counts remain. The message names the
    /// offending pod.
    Failed(String),
}

impl BudgetStatus {
    /// Returns `disruptionsAllowed`.
    pub(crate) fn disruptions_allowed(&self) -> i64 {
        // Upstream allows no disruption when no pods are expected.
        match self {
            Self::Computed { healthy, desired, expected } if *expected > 0 => {
                (healthy - desired).max(0)
            }
            _ => 0,
        }
    }
}

/// The result of looking up a controller's scale.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ScaleLookup {
    /// The controller's `Kind/name` and its desired replica count.
    Found(String, i64),
    /// The controller has no scale. Holds the reason.
    None(String),
}

/// Computes the status of a PDB that selects the given pods.
///
/// # Errors
/// Fails if the result depends on the scale of a controller that was not read.
pub(crate) fn compute_status(
    snapshot: &Snapshot,
    budget: &PodDisruptionBudget,
    pods: &[BudgetPod<'_>],
) -> Result<BudgetStatus, NotRead> {
    let healthy = saturating_i64(pods.iter().filter(|pod| pod.healthy).count());
    let spec = &budget.spec;
    let (share, is_min_available) = match (&spec.max_unavailable, &spec.min_available) {
        (Some(share), _) => (share, false),
        (None, Some(IntOrPercent::Int(number))) => {
            // An integer `minAvailable` is the only threshold that needs no controller scale.
            return Ok(BudgetStatus::Computed {
                healthy,
                desired: *number,
                expected: saturating_i64(pods.len()),
            });
        }
        (None, Some(share)) => (share, true),
        (None, None) => {
            return Ok(BudgetStatus::Computed { healthy, desired: 0, expected: 0 });
        }
    };
    let expected = match expected_pods(snapshot, pods) {
        Ok(Ok(expected)) => expected,
        Ok(Err(reason)) => return Ok(BudgetStatus::Failed(reason)),
        Err(missing) => reported_expected_pods(budget).ok_or(missing)?,
    };
    let Some(number) = resolve_int_or_percent(share, expected) else {
        return Ok(BudgetStatus::Failed(format!("{share} is neither a number nor a percentage")));
    };
    let desired = if is_min_available { number } else { (expected - number).max(0) };
    Ok(BudgetStatus::Computed { healthy, desired, expected })
}

/// Returns `status.expectedPods` if the status is up to date. The disruption controller can read
/// the scale of every controller, so this substitutes for scales missing from the snapshot.
pub(crate) fn reported_expected_pods(budget: &PodDisruptionBudget) -> Option<i64> {
    let status = &budget.status;
    let failed = status.conditions.iter().any(|condition| *condition.reason == "SyncFailed");
    let current = status.observed_generation >= budget.metadata.generation
        && status.expected_pods > 0
        && !failed;
    current.then_some(status.expected_pods)
}

/// Returns whether a PDB may stop expecting this pod while its group restarts.
///
/// The StatefulSet of a LeaderWorkerSet's workers is deleted with their leader pod. Only controllers
/// of existing pods count (`getExpectedScale`), so a Ready new leader can pass for the whole group.
pub(crate) fn may_overlook(snapshot: &Snapshot, budget: &PodDisruptionBudget, pod: &Pod) -> bool {
    if matches!(budget.spec.min_available, Some(IntOrPercent::Int(_))) {
        return false;
    }
    let owner = pod.metadata.controller().filter(|owner| owner.kind == WorkloadKind::StatefulSet);
    let set =
        owner.and_then(|owner| snapshot.stateful_sets.find(&pod.metadata.namespace, &owner.name));
    set.and_then(|set| set.metadata.controller())
        .is_some_and(|parent| parent.kind == WorkloadKind::Pod)
}

/// Sums the scales of the pods' controllers. Pods without a controller add nothing.
fn expected_pods(
    snapshot: &Snapshot,
    pods: &[BudgetPod<'_>],
) -> Result<Result<i64, String>, NotRead> {
    let mut scales = BTreeMap::new();
    // Pods of the same controller are adjacent, so this skips most repeated lookups.
    let mut last = None;
    for pod in pods {
        let Some(controller) = pod.controller.filter(|controller| last != Some(*controller)) else {
            continue;
        };
        last = Some(controller);
        match controller_scale(snapshot, pod.namespace, controller)? {
            ScaleLookup::Found(name, scale) => {
                scales.insert(name, scale);
            }
            ScaleLookup::None(why) => {
                return Ok(Err(format!("found no controllers for pod {}: {why}", pod.name)));
            }
        }
    }
    Ok(Ok(scales.values().sum()))
}

/// Looks up a controller's scale (upstream `finders`).
fn controller_scale(
    snapshot: &Snapshot,
    namespace: &str,
    owner: &OwnerReference,
) -> Result<ScaleLookup, NotRead> {
    let uid_matches = |uid: &str| uid.is_empty() || owner.uid.is_empty() || uid == owner.uid;
    let gone = || ScaleLookup::None(format!("{} {} no longer exists", owner.kind, owner.name));
    let scale_of = |kind: &str, replicas: Option<i64>| {
        ScaleLookup::Found(format!("{kind}/{}", owner.name), replicas.unwrap_or(1))
    };
    match (owner.group(), &owner.kind) {
        ("apps" | "extensions", WorkloadKind::ReplicaSet) => {
            let Some(set) = snapshot
                .replica_sets
                .get(namespace, &owner.name)?
                .filter(|set| uid_matches(set.uid()))
            else {
                return Ok(gone());
            };
            match set.metadata.controller().filter(|parent| parent.kind == WorkloadKind::Deployment)
            {
                None => Ok(scale_of("ReplicaSet", set.spec.replicas)),
                Some(parent) => Ok(snapshot.deployments.get(namespace, &parent.name)?.map_or_else(
                    gone,
                    |deployment| {
                        ScaleLookup::Found(
                            format!("Deployment/{}", parent.name),
                            deployment.spec.replicas.unwrap_or(1),
                        )
                    },
                )),
            }
        }
        ("", WorkloadKind::ReplicationController) => {
            let controller = snapshot
                .replication_controllers
                .get(namespace, &owner.name)?
                .filter(|controller| uid_matches(controller.uid()));
            Ok(controller.map_or_else(gone, |controller| {
                scale_of("ReplicationController", controller.spec.replicas)
            }))
        }
        ("apps", WorkloadKind::StatefulSet) => {
            let controller = snapshot
                .stateful_sets
                .get(namespace, &owner.name)?
                .filter(|controller| uid_matches(controller.uid()));
            Ok(controller
                .map_or_else(gone, |controller| scale_of("StatefulSet", controller.spec.replicas)))
        }
        ("batch", WorkloadKind::Job) | ("apps", WorkloadKind::DaemonSet) => {
            Ok(ScaleLookup::None(format!("{} {} has no scale subresource", owner.kind, owner.name)))
        }
        (group, kind) => {
            let definitions = snapshot.custom_resources.all()?;
            let version = owner.api_version.rsplit('/').next().unwrap_or_default();
            let has_scale = definitions
                .iter()
                .filter(|definition| {
                    definition.spec.group == group && definition.spec.names.kind == *kind
                })
                .flat_map(|definition| &definition.spec.versions)
                .any(|candidate| {
                    candidate.name == version && candidate.subresources.scale.is_some()
                });
            if has_scale {
                // The replica count is in the custom resource, which is not in the snapshot.
                Err(NotRead {
                    kind: crate::cluster::kinds::Kind::CustomResourceDefinition,
                    scope: crate::cluster::snapshot::Scope::Namespace(namespace.to_owned()),
                    reason: crate::cluster::snapshot::NotReadReason::Failed(format!(
                        "the scale of {kind} {} is not read",
                        owner.name
                    )),
                })
            } else {
                Ok(ScaleLookup::None(format!("{kind} {} has no scale subresource", owner.name)))
            }
        }
    }
}

/// Resolves an integer, or a percentage of `total` rounded up
/// (`k8s.io/apimachinery/pkg/util/intstr`).
pub(crate) fn resolve_int_or_percent(value: &IntOrPercent, total: i64) -> Option<i64> {
    match value {
        IntOrPercent::Int(number) => Some(*number),
        IntOrPercent::Text(text) => {
            let percent: i64 = text.strip_suffix('%')?.parse().ok()?;
            let part = i128::from(percent) * i128::from(total);
            i64::try_from((part + 99).div_euclid(100)).ok()
        }
    }
}

fn saturating_i64(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// Returns the PDB with the status that the disruption controller would write.
pub(crate) fn with_recomputed_status(
    snapshot: &Snapshot,
    mut budget: PodDisruptionBudget,
) -> PodDisruptionBudget {
    let pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace);
    let counted: Vec<BudgetPod<'_>> = pods
        .filter(|pod| super::eviction::selects(&budget, pod))
        .map(|pod| BudgetPod {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            controller: pod.metadata.controller(),
            healthy: super::health::counts_for_budget(pod),
        })
        .collect();
    let status = compute_status(snapshot, &budget, &counted);
    drop(counted);
    let Ok(status) = status else { return budget };
    budget.status.observed_generation = budget.metadata.generation;
    budget.status.disruptions_allowed = status.disruptions_allowed();
    if let BudgetStatus::Computed { healthy, desired, expected } = status {
        budget.status.current_healthy = healthy;
        budget.status.desired_healthy = desired;
        budget.status.expected_pods = expected;
    }
    budget
}

#[cfg(test)]
mod tests {
    use super::*;

    fn percent(text: &str) -> IntOrPercent {
        IntOrPercent::Text(text.to_owned())
    }

    #[test]
    fn percentages_round_up() {
        assert_eq!(resolve_int_or_percent(&percent("50%"), 3), Some(2));
        assert_eq!(resolve_int_or_percent(&percent("34%"), 3), Some(2));
        assert_eq!(resolve_int_or_percent(&percent("0%"), 3), Some(0));
        assert_eq!(resolve_int_or_percent(&percent("100%"), 3), Some(3));
        assert_eq!(resolve_int_or_percent(&percent("half"), 3), None);
        assert_eq!(resolve_int_or_percent(&IntOrPercent::Int(2), 3), Some(2));
    }

    fn bare_pod(healthy: bool) -> BudgetPod<'static> {
        BudgetPod { namespace: "web", name: "web-1", controller: None, healthy }
    }

    #[test]
    fn a_percentage_over_bare_pods_never_allows_anything() {
        let mut budget = PodDisruptionBudget::default();
        budget.spec.min_available = Some(percent("10%"));
        let status =
            compute_status(&Snapshot::default(), &budget, &[bare_pod(true), bare_pod(true)])
                .unwrap();
        assert_eq!(status, BudgetStatus::Computed { healthy: 2, desired: 0, expected: 0 });
        assert_eq!(status.disruptions_allowed(), 0);
    }

    #[test]
    fn an_integer_counts_bare_pods() {
        let mut budget = PodDisruptionBudget::default();
        budget.spec.min_available = Some(IntOrPercent::Int(1));
        let status = compute_status(
            &Snapshot::default(),
            &budget,
            &[bare_pod(true), bare_pod(true), bare_pod(false)],
        )
        .unwrap();
        assert_eq!(status.disruptions_allowed(), 1);
    }

    #[test]
    fn pdb_without_threshold_allows_nothing() {
        assert_eq!(
            compute_status(
                &Snapshot::default(),
                &PodDisruptionBudget::default(),
                &[bare_pod(true)]
            )
            .unwrap()
            .disruptions_allowed(),
            0
        );
    }

    /// Returns the status of a `minAvailable: 50%` PDB over one pod of a three-replica ReplicaSet.
    fn half_available_status(set_uid: &str, owner_uid: &str, parent: &str) -> BudgetStatus {
        let cluster = crate::kubernetes::testing::snapshot(&format!(
            "{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: web-1, namespace: web, uid: '{set_uid}', ownerReferences: [{parent}]}}, spec: {{replicas: 3}}}}\n\
             ---\n{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: web}}, spec: {{replicas: 5}}}}"
        ));
        let owner = OwnerReference {
            api_version: "apps/v1".to_owned(),
            kind: WorkloadKind::ReplicaSet,
            name: "web-1".to_owned(),
            uid: owner_uid.to_owned(),
            controller: true,
        };
        let mut budget = PodDisruptionBudget::default();
        budget.spec.min_available = Some(percent("50%"));
        let pod = BudgetPod { controller: Some(&owner), ..bare_pod(true) };
        compute_status(&cluster, &budget, &[pod]).unwrap()
    }

    #[test]
    fn scale_lookup_checks_uid_and_parent() {
        let expects = |status: BudgetStatus| match status {
            BudgetStatus::Computed { expected, .. } => Some(expected),
            BudgetStatus::Failed(_) => None,
        };
        // Handwritten manifests may omit either UID. A different UID means a different object.
        assert_eq!(expects(half_available_status("", "", "")), Some(3));
        assert_eq!(expects(half_available_status("a", "", "")), Some(3));
        assert_eq!(expects(half_available_status("", "a", "")), Some(3));
        assert_eq!(expects(half_available_status("a", "a", "")), Some(3));
        assert_eq!(expects(half_available_status("a", "b", "")), None);
        // A parent Deployment provides the scale. A parent of any other kind does not.
        assert_eq!(
            expects(half_available_status(
                "",
                "",
                "{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}"
            )),
            Some(5)
        );
        assert_eq!(
            expects(half_available_status(
                "",
                "",
                "{apiVersion: example.com/v1, kind: Rollout, name: web, controller: true}"
            )),
            Some(3)
        );
    }

    /// Returns `Some(false)` if the pod's custom owner has no scale, or `None` if it was not read.
    fn custom_owner_has_scale(definition: &str) -> Option<bool> {
        let cluster = crate::kubernetes::testing::snapshot(&format!(
            "{{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: \
                {{name: rollouts.example.com}}, spec: {definition}}}"
        ));
        let owner = OwnerReference {
            api_version: "example.com/v1".to_owned(),
            kind: "Rollout".into(),
            name: "web".to_owned(),
            controller: true,
            ..OwnerReference::default()
        };
        let mut budget = PodDisruptionBudget::default();
        budget.spec.max_unavailable = Some(IntOrPercent::Int(1));
        let pod = BudgetPod { controller: Some(&owner), ..bare_pod(true) };
        compute_status(&cluster, &budget, &[pod])
            .ok()
            .map(|status| matches!(status, BudgetStatus::Computed { .. }))
    }

    fn crd_spec(group: &str, kind: &str, version: &str, subresources: &str) -> String {
        format!(
            "{{group: {group}, names: {{kind: {kind}}}, versions: [{{name: {version}, \
                    subresources: {subresources}}}]}}"
        )
    }

    #[test]
    fn a_custom_owner_has_a_scale_if_its_own_version_has_the_subresource() {
        assert_eq!(
            custom_owner_has_scale(&crd_spec("example.com", "Rollout", "v1", "{scale: {}}")),
            None
        );
        assert_eq!(
            custom_owner_has_scale(&crd_spec("example.com", "Rollout", "v1", "{}")),
            Some(false)
        );
        assert_eq!(
            custom_owner_has_scale(&crd_spec("example.com", "Rollout", "v2", "{scale: {}}")),
            Some(false)
        );
        assert_eq!(
            custom_owner_has_scale(&crd_spec("example.com", "Canary", "v1", "{scale: {}}")),
            Some(false)
        );
        assert_eq!(
            custom_owner_has_scale(&crd_spec("example.org", "Rollout", "v1", "{scale: {}}")),
            Some(false)
        );
    }

    #[test]
    fn only_a_relative_threshold_overlooks_the_workers_of_a_leader_pod() {
        let overlooks = |threshold: &str, parent: &str| {
            let cluster = crate::kubernetes::testing::snapshot(&format!(
                "
{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: m, namespace: ai}}, spec: {{{threshold}}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: m, namespace: ai, ownerReferences: [{{kind: {parent}, name: m, controller: true}}]}}
---
apiVersion: v1
kind: Pod
metadata: {{name: m-1, namespace: ai, ownerReferences: [{{kind: StatefulSet, name: m, controller: true}}]}}"
            ));
            may_overlook(
                &cluster,
                &cluster.budgets.loaded()[0],
                cluster.pods.find("ai", "m-1").unwrap(),
            )
        };
        assert!(overlooks("maxUnavailable: 1", "Pod"));
        assert!(overlooks("minAvailable: 60%", "Pod"));
        assert!(!overlooks("minAvailable: 3", "Pod"));
        assert!(!overlooks("maxUnavailable: 1", "LeaderWorkerSet"));
    }
}
