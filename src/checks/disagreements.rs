//! Finds objects in files that contradict each other, as they do after an edit by hand.

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::document::phrasing::pluralize;
use crate::kubernetes::disruption::BudgetStatus;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{health, pdb_analysis};
use crate::text::escape;

const MAX_NAMED: usize = 3;

/// Returns one note about all contradictions, with the text of the files escaped.
pub(crate) fn note(snapshot: &Snapshot) -> Option<String> {
    let all = [of_nodes(snapshot), of_workloads(snapshot), of_budgets(snapshot)].concat();
    if all.is_empty() {
        return None;
    }
    let mut lines = vec!["some objects contradict each other:".to_owned()];
    lines.extend(all.iter().take(MAX_NAMED).map(|line| escape(line, false).into_owned()));
    if all.len() > MAX_NAMED {
        lines.push(format!("and {} more.", all.len() - MAX_NAMED));
    }
    lines.push("To try a change, use --with instead of editing the file.".to_owned());
    Some(lines.join("\n      "))
}

/// Returns a gap if a Ready pod may really run on the node that is asked about.
pub(crate) fn missing_node_gap(snapshot: &Snapshot) -> Option<Gap> {
    if !snapshot.complete {
        return None;
    }
    let pod = snapshot.stray_pods.iter().find(|pod| health::has_worked(pod))?;
    let what = format!("where pod {} runs", pod.metadata.name);
    let gap = Gap::undecided(what, format!("the files do not have its node {}", pod.node()?));
    let step = format!(
        "correct the nodeName of pod {}, or add Node {} to the files",
        pod.metadata.name,
        pod.node()?
    );
    Some(gap.with_step(step).decisive())
}

fn describe(kind: Kind, meta: &Meta, file: Option<&str>, fact: &str) -> String {
    let place = file.map(|file| format!("{file}: ")).unwrap_or_default();
    format!("{place}{} {}/{} {fact}.", kind.info().kind, meta.namespace, meta.name)
}

fn of_nodes(snapshot: &Snapshot) -> Vec<String> {
    let mut nodes = BTreeSet::new();
    let pods = snapshot.stray_pods.iter().filter(|pod| nodes.insert(pod.node()));
    pods.map(|pod| {
        let node = pod.node_name.as_str();
        let fact = format!("runs on {node}, but there is no such Node");
        describe(Kind::Pod, &pod.metadata, snapshot.origins.file_of_pods_on(node), &fact)
    })
    .collect()
}

fn of_workloads(snapshot: &Snapshot) -> Vec<String> {
    let deployments = snapshot
        .deployments
        .loaded()
        .iter()
        .map(|set| (Kind::Deployment, &set.metadata, set.status.ready_replicas));
    // The Ready count of a StatefulSet is not kept.
    let stateful_sets =
        snapshot.stateful_sets.loaded().iter().map(|set| (Kind::StatefulSet, &set.metadata, 0));
    deployments
        .chain(stateful_sets)
        .filter_map(|(kind, meta, reported)| {
            let key = WorkloadKey::new(kind.info().kind, &meta.namespace, &meta.name);
            let fact = compare_replicas(snapshot, &key, reported)?;
            Some(describe(kind, meta, snapshot.origins.file_of(kind, meta), &fact))
        })
        .collect()
}

/// Compares a workload's pods with its spec, and with the Ready pods that its status reports.
fn compare_replicas(snapshot: &Snapshot, key: &WorkloadKey, reported: i64) -> Option<String> {
    snapshot.pods.in_namespace(&key.namespace).ok()?;
    let mut pods = workloads::pods_of(snapshot, key);
    let reported = usize::try_from(reported).ok()?;
    if reported > pods.len() {
        return Some(format!(
            "reports {}, but has {}",
            pluralize(reported, "Ready pod"),
            pluralize(pods.len(), "pod")
        ));
    }

    let created = pods.len();
    pods.retain(|pod| !pod.is_finished() && !pod.metadata.is_terminating());
    let desired = workloads::desired_replicas(snapshot, key)?;
    let owner = owner_name(pods.first()?)?;
    // A rollout, an unready pod or a ReplicaSet that cannot create pods explains another count.
    let is_settled =
        pods.iter().all(|pod| health::has_worked(pod) && owner_name(pod) == Some(owner));
    let is_trying = snapshot
        .replica_sets
        .find(&key.namespace, owner)
        .is_some_and(|set| set.spec.replicas == Some(desired));
    // So does a StatefulSet whose own status lacks them.
    let reports_missing = snapshot.stateful_sets.find(&key.namespace, owner).is_some_and(|set| {
        let reported = set.status.replicas.and_then(|count| usize::try_from(count).ok());
        reported.is_some_and(|count| (pods.len()..=created).contains(&count))
            && set.status.observed_generation >= set.metadata.generation
    });
    let desired = usize::try_from(desired).ok()?;
    if desired == pods.len() || !is_settled || is_trying || reports_missing && desired > pods.len()
    {
        return None;
    }
    Some(format!(
        "asks for {}, but has {}",
        pluralize(desired, "replica"),
        pluralize(pods.len(), "pod")
    ))
}

fn owner_name(pod: &Pod) -> Option<&str> {
    Some(&pod.metadata.controller()?.name)
}

fn of_budgets(snapshot: &Snapshot) -> Vec<String> {
    let budgets: Vec<_> =
        snapshot.budgets.loaded().iter().filter(|budget| budget.has_status()).collect();
    let (analyses, _) = pdb_analysis::analyze_all(snapshot, &budgets);
    let current = analyses.iter().filter(|analysis| !analysis.stale);
    current
        .filter_map(|analysis| {
            let Ok(BudgetStatus::Computed { healthy, desired, expected }) = analysis.computed
            else {
                return None;
            };
            let (meta, status) = (&analysis.budget.metadata, &analysis.budget.status);
            let fact = if healthy != status.current_healthy {
                format!(
                    "has currentHealthy {}, but its pods give {healthy}",
                    status.current_healthy
                )
            // The controller counts again only when a pod changes, and a scale-up may create none.
            } else if desired != status.desired_healthy && expected == status.expected_pods {
                format!(
                    "has desiredHealthy {}, but its spec gives {desired}",
                    status.desired_healthy
                )
            } else {
                return None;
            };
            let kind = Kind::PodDisruptionBudget;
            Some(describe(kind, meta, snapshot.origins.file_of(kind, meta), &fact))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_budget_may_lag_behind_a_scale_up() {
        let contradictions = |expected: u8| {
            of_budgets(&snapshot(&format!(
                "
{{apiVersion: apps/v1, kind: StatefulSet, metadata: {{name: db, namespace: n, uid: db}}, spec: {{replicas: 4}}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: db-0, namespace: n, ownerReferences: [{{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}}]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{name: db, namespace: n, generation: 1}}
spec: {{maxUnavailable: 1, selector: {{}}}}
status: {{observedGeneration: 1, currentHealthy: 0, desiredHealthy: 2, expectedPods: {expected}}}"
            )))
        };
        assert_eq!((contradictions(3).len(), contradictions(4).len()), (0, 1));
    }

    /// Returns the contradictions of a Deployment with one Ready pod.
    fn of_deployment(replicas: u8, set_replicas: u8, reported: u8) -> Vec<String> {
        of_workloads(&snapshot(&format!(
            "
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web, namespace: shop}}
spec: {{replicas: {replicas}}}
status: {{readyReplicas: {reported}}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-1
  namespace: shop
  ownerReferences: [{{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}}]
spec: {{replicas: {set_replicas}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1-a
  namespace: shop
  ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, controller: true}}]
status: {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}
"
        )))
    }

    #[test]
    fn the_spec_and_the_status_are_compared_with_the_pods() {
        assert_eq!(
            of_deployment(3, 1, 1),
            ["Deployment shop/web asks for 3 replicas, but has 1 pod."]
        );
        assert_eq!(
            of_deployment(2, 2, 2),
            ["Deployment shop/web reports 2 Ready pods, but has 1 pod."]
        );
    }

    #[test]
    fn a_controller_that_is_catching_up_is_no_contradiction() {
        assert!(of_deployment(3, 3, 1).is_empty());
        assert!(of_deployment(1, 1, 0).is_empty());
    }
}
