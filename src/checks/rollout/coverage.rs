//! Decides whether the simulation covers a workload's rollout.

use crate::catalog::{models, operators};
use crate::cluster::objects::{Meta, WorkloadKind};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::coverage::{Coverage, Reason};
use crate::document::gap::Gap;
use crate::kubernetes::workloads::{WorkloadKey, is_oversized};
use crate::simulation::rollout::GroupSet;

/// Returns the gap of a workload whose rollout would take too long to simulate.
pub(crate) fn oversize_gap(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    replicas: Option<i64>,
) -> Option<Gap> {
    let gap = || {
        Gap::undecided(
            format!("the rollout of {}", key.name),
            "it has too many replicas to simulate",
        )
    };
    is_oversized(snapshot, key, replicas).then(|| gap().decisive())
}

/// Returns the coverage of a rollout. The gap of one that an operator runs is not decisive.
pub(crate) fn rollout_coverage(snapshot: &Snapshot, key: &WorkloadKey) -> Coverage {
    let WorkloadKey { kind, namespace, name } = key;
    let by_operator = || {
        Coverage::unchecked(Gap::undecided(
            format!("the rollout of {name}"),
            "an operator replaces their pods, which is not simulated",
        ))
    };
    let of_built_in = |found: Result<bool, NotRead>| match found {
        Ok(true) => Coverage::Simulated,
        Ok(false) => Coverage::Harmless(Reason::NoRollouts),
        Err(missing) => {
            Coverage::unchecked(Gap::unread(format!("the rollout of {name}"), &missing).decisive())
        }
    };
    // A LeaderWorkerSet moves the partition of its leaders, and replaces their workers.
    if models::leader_worker_set(snapshot, key).is_some() {
        return match GroupSet::of_leaders(snapshot, key) {
            Some(_) => Coverage::Simulated,
            None => by_operator(),
        };
    }
    let has_operator = |meta: &Meta| operators::owning_resource_of(snapshot, meta).is_some();
    match kind {
        WorkloadKind::Deployment => {
            of_built_in(snapshot.deployments.get(namespace, name).map(|it| it.is_some()))
        }
        WorkloadKind::DaemonSet => {
            of_built_in(snapshot.daemon_sets.get(namespace, name).map(|it| it.is_some()))
        }
        WorkloadKind::StatefulSet => match snapshot.stateful_sets.get(namespace, name) {
            Ok(Some(set))
                if set.spec.update_strategy.kind == "OnDelete" && has_operator(&set.metadata) =>
            {
                by_operator()
            }
            found => of_built_in(found.map(|it| it.is_some())),
        },
        // Argo Rollouts runs ReplicaSets, as a Deployment does.
        WorkloadKind::ReplicaSet => match snapshot.replica_sets.get(namespace, name) {
            Ok(Some(set)) if has_operator(&set.metadata) => by_operator(),
            found => of_built_in(found.map(|_| false)),
        },
        WorkloadKind::Pod | WorkloadKind::Job | WorkloadKind::ReplicationController => {
            Coverage::Harmless(Reason::NoRollouts)
        }
        _ => by_operator(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing::snapshot_without;

    #[test]
    fn only_listed_kinds_are_covered() {
        let cluster = snapshot_without(
            &[Kind::DaemonSet],
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, namespace: app}}",
        );
        let coverage = |kind| rollout_coverage(&cluster, &WorkloadKey::new(kind, "app", "a"));
        assert_eq!(coverage("Deployment"), Coverage::Simulated);
        assert_eq!(coverage("Job"), Coverage::Harmless(Reason::NoRollouts));
        assert_eq!(coverage("DaemonSet").gap().map(|gap| gap.decisive), Some(true));
        assert_eq!(coverage("CloneSet").gap().map(|gap| gap.decisive), Some(false));
    }
}
