//! Builds the cluster in which the search evaluates a set of changes.
//!
//! The changes go through the stages of [`crate::simulation::apply`] in the order of the printed
//! commands. This module checks each change's preconditions, and attributes a failure to the change
//! that caused it, so that the search can drop that one and keep the others.

use std::collections::BTreeSet;

use typed_arena::Arena;

use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{IntOrPercent, Node, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::fixes::admission::pods_added_by_scale_up;
use crate::fixes::{Cost, budget, restart};
use crate::kubernetes::disruption::with_recomputed_status;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::{self, Decision, IncomingPod};
use crate::kubernetes::workloads;
use crate::simulation::apply::edit;
use crate::simulation::apply::rollout::{self, FailedRollout, FailureCause};
use crate::simulation::apply::{admission, nodes, pods, scheduler};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::rollout::{Rollout, likely_seed};

use super::change::{Change, NamespacedName};
use super::tolerations;

const PREEMPTS: &str = "another replica would preempt other pods";

/// The inputs from which modified clusters are built.
pub(super) struct ClusterBuilder<'a> {
    /// The unmodified cluster.
    pub base: &'a Snapshot,
    /// The unmodified cluster with its cached lookups.
    pub baseline: Baseline<'a>,
    /// The original drain request.
    pub request: &'a DrainRequest,
}

/// Changes that cannot be applied, each with the reason.
pub(super) type RejectedChanges = Vec<(Change, String)>;

/// The pods that changes create and delete at once.
#[derive(Default)]
struct PodChanges<'c> {
    added: Vec<(&'c Change, Pod)>,
    deleted: Vec<Pod>,
}

impl ClusterBuilder<'_> {
    /// Builds the cluster with these changes applied. `seed` decides the placement of new pods.
    ///
    /// # Errors
    /// Returns the changes that cannot be applied, each with the reason.
    pub(super) fn build<'a>(
        &self,
        changes: &[Change],
        seed: usize,
        arena: &'a Arena<Snapshot>,
    ) -> Result<Baseline<'a>, RejectedChanges> {
        let cordoned = nodes_cordoned_together(self.request, changes);
        let pod_changes = self.check_workload_changes(changes, cordoned)?;
        let mut snapshot = self.base.clone();
        if changes.iter().any(Change::moves_pods) {
            // Keep new pods off the nodes that are about to be drained.
            nodes::set_cordoned(&mut snapshot, cordoned, true);
        }
        for change in changes {
            snapshot = apply_change_before_adding_pods(snapshot, change, seed, arena)
                .map_err(|why| vec![(change.clone(), why)])?;
        }
        snapshot = apply_and_schedule_pod_changes(snapshot, &pod_changes, cordoned, seed, arena)?;
        restart_workloads(&mut snapshot, changes, cordoned, seed)?;
        let snapshot = apply_budget_changes(&snapshot, changes)?.unwrap_or(snapshot);
        Ok(Baseline::new(arena.alloc(snapshot)))
    }

    /// Checks the scale-ups, restarts and suspensions, and returns the pods that they affect.
    fn check_workload_changes<'c>(
        &self,
        changes: &'c [Change],
        cordoned: &[String],
    ) -> Result<PodChanges<'c>, RejectedChanges> {
        let (mut pods, mut rejected) = (PodChanges::default(), RejectedChanges::new());
        for change in changes {
            let result = match change {
                Change::Scale(workload, more) => {
                    pods_added_by_scale_up(&self.baseline, workload, *more)
                        .map(|added| pods.added.extend(added.into_iter().map(|pod| (change, pod))))
                }
                Change::Restart(workload) => {
                    restart::check_restart_moves_pod(&self.baseline, workload, cordoned)
                }
                Change::Suspend(job) => {
                    pods_deleted_by_job_suspension(self.base, job).map(|it| pods.deleted.extend(it))
                }
                _ => Ok(()),
            };
            rejected.extend(result.err().map(|why| (change.clone(), why)));
        }
        if rejected.is_empty() { Ok(pods) } else { Err(rejected) }
    }
}

/// Returns the pods that the suspension of a Job deletes.
fn pods_deleted_by_job_suspension(
    snapshot: &Snapshot,
    (namespace, name): &NamespacedName,
) -> Result<Vec<Pod>, String> {
    let Some(job) = snapshot.jobs.find(namespace, name) else { return Ok(Vec::new()) };
    admission::check_update(snapshot, ("batch", "jobs"), &job.metadata)?;
    let running = snapshot.pods.loaded_in_namespace(namespace).filter(|pod| {
        let owner = pod.metadata.controller();
        // Deleting a Terminating pod again does not make it stop.
        !pod.is_finished()
            && !pod.metadata.is_terminating()
            && owner.is_some_and(|owner| owner.kind == WorkloadKind::Job && owner.name == *name)
    });
    running.map(|pod| admission::check_termination(snapshot, pod).map(|()| pod.clone())).collect()
}

/// Applies the part of a change that comes before any extra pod is created.
fn apply_change_before_adding_pods(
    mut snapshot: Snapshot,
    change: &Change,
    seed: usize,
    arena: &Arena<Snapshot>,
) -> Result<Snapshot, String> {
    match change {
        Change::Uncordon(node) => {
            nodes::set_cordoned(&mut snapshot, std::slice::from_ref(node), false);
            // Pods that were already Pending take the freed capacity first.
            let scheduled =
                scheduler::schedule_pending(Baseline::new(arena.alloc(snapshot)), arena, seed);
            return Ok(scheduled.baseline.snapshot().clone());
        }
        Change::DropCordonToleration(workload) => {
            return tolerations::cluster_after_rollout(snapshot, workload, seed);
        }
        Change::Scale(workload, more) => {
            let desired = workloads::desired_replicas(&snapshot, workload).unwrap_or(1);
            pods::set_replicas(&mut snapshot, workload, desired + more);
        }
        Change::Suspend((namespace, name)) => {
            if let Some(mut job) = snapshot.jobs.find(namespace, name).cloned() {
                job.spec.suspend = true;
                snapshot.objects.jobs.upsert(job);
            }
        }
        _ => {}
    }
    Ok(snapshot)
}

/// Deletes and creates the pods, and schedules the new ones. Fails unless these become Ready.
fn apply_and_schedule_pod_changes(
    mut snapshot: Snapshot,
    PodChanges { added, deleted }: &PodChanges<'_>,
    cordoned: &[String],
    seed: usize,
    arena: &Arena<Snapshot>,
) -> Result<Snapshot, RejectedChanges> {
    pods::replace(&mut snapshot, deleted, added.iter().map(|(_, pod)| pod.clone()).collect());
    if added.is_empty() {
        return Ok(snapshot);
    }
    let scaled = added.iter().filter_map(|(change, _)| change.workload_gaining_pod());
    pods::resize_replica_sets(&mut snapshot, &Vec::from_iter(scaled.cloned()));
    let scheduled = scheduler::schedule_replicas(Baseline::new(arena.alloc(snapshot)), arena, seed);
    if scheduled.preempted {
        return Err(reject_preempting_changes(added));
    }
    let snapshot = scheduled.baseline.snapshot();
    let rejected = added.iter().filter_map(|(change, pod)| {
        let pod = snapshot.pods.find(&pod.metadata.namespace, &pod.metadata.name)?;
        Some((Change::clone(change), why_new_pod_not_ready(&scheduled.baseline, pod, cordoned)?))
    });
    let rejected = Vec::from_iter(rejected);
    if rejected.is_empty() { Ok(snapshot.clone()) } else { Err(rejected) }
}

/// Picks the changes to reject when new pods would preempt others. Rejects only half of those with
/// the highest priority, because the other half may fit.
fn reject_preempting_changes(added: &[(&Change, Pod)]) -> RejectedChanges {
    let highest = added.iter().map(|(_, pod)| pod.spec.priority).max().flatten();
    let suspects =
        Vec::from_iter(added.iter().rev().filter(|(_, pod)| pod.spec.priority == highest));
    let suspects = &suspects[..suspects.len().div_ceil(2)];
    suspects.iter().map(|(change, _)| (Change::clone(change), PREEMPTS.to_owned())).collect()
}

/// Runs all restarts together, as the printed commands do. Fails unless each one finishes.
fn restart_workloads(
    snapshot: &mut Snapshot,
    changes: &[Change],
    cordoned: &[String],
    seed: usize,
) -> Result<(), RejectedChanges> {
    let workloads = changes.iter().filter_map(Change::restarted_workload);
    let rollouts = Vec::from_iter(workloads.filter_map(|key| Rollout::restart(snapshot, key)));
    let failed = rollout::run(snapshot, &rollouts, likely_seed(seed));
    if failed.is_empty() {
        return Ok(());
    }
    let baseline = Baseline::new(snapshot);
    let rejected = failed.into_iter().map(|failed| {
        let why = why_restart_fails(&baseline, &failed, cordoned);
        (Change::Restart(failed.workload), why)
    });
    Err(rejected.collect())
}

fn why_restart_fails(
    baseline: &Baseline<'_>,
    failed: &FailedRollout,
    cordoned: &[String],
) -> String {
    if matches!(failed.cause, FailureCause::Preempts) {
        return PREEMPTS.to_owned();
    }
    let sets = baseline.workload_pods(&failed.workload);
    let mut pods = sets.iter().flat_map(|set| &set.pods).map(|member| baseline.pod(member.index));
    // Without a stuck pod, the API server has rejected it, or the outcome is unknown.
    pods.find_map(|pod| why_new_pod_not_ready(baseline, pod, cordoned))
        .unwrap_or_else(|| failed.to_string())
}

/// Returns the nodes that are cordoned together, or none if they are drained one at a time.
pub(super) fn nodes_cordoned_together<'r>(
    request: &'r DrainRequest,
    changes: &[Change],
) -> &'r [String] {
    if request.drains_nodes_one_by_one() || changes.contains(&Change::OneByOne) {
        &[]
    } else {
        &request.nodes
    }
}

/// Explains why a new pod does not become Ready while the `drained` nodes are cordoned.
fn why_new_pod_not_ready(baseline: &Baseline<'_>, pod: &Pod, drained: &[String]) -> Option<String> {
    if health::has_worked(pod) {
        return None;
    }
    let nodes = baseline.snapshot().nodes.loaded().iter();
    let others: Vec<&Node> = nodes.filter(|node| !drained.contains(&node.metadata.name)).collect();
    let name = |node: &&Node| node.metadata.name.clone();
    if others.is_empty() {
        return Some("there is no other node".to_owned());
    }
    if others.iter().all(|node| !node.is_ready()) {
        let names: Vec<String> = others.iter().map(name).collect();
        return Some(match names.as_slice() {
            [only] => format!("the only other node, {only}, is not Ready"),
            several => {
                format!("no other node is Ready: {}", abbreviated_list(several, MAX_LISTED_NAMES))
            }
        });
    }
    if let Some(node) = pod.node() {
        let node_not_ready =
            others.iter().any(|other| other.metadata.name == node && !other.is_ready());
        return Some(match node_not_ready {
            true => format!("another replica would run on {node}, which is not Ready"),
            false => format!("another replica would not become Ready on {node}"),
        });
    }
    let decisions = scheduling::decide_all(&baseline.placement, &IncomingPod::from_pod(pod));
    if let Some(why) = decisions.keys().find_map(|decision| match decision {
        Decision::Unknown(why) => Some(why),
        _ => None,
    }) {
        return Some(format!("it is unknown whether another replica fits on a node ({why})"));
    }
    let refusals = decisions.into_iter().filter_map(|(decision, nodes)| {
        let Decision::Refused(refusal) = decision else { return None };
        let names = nodes.iter().map(|node| baseline.placement.node(node).name().to_owned());
        let names: Vec<String> = names.filter(|name| !drained.contains(name)).collect();
        (!names.is_empty())
            .then(|| format!("{}: {}", abbreviated_list(&names, MAX_LISTED_NAMES), refusal.message))
    });
    let refusals: Vec<String> = refusals.collect();
    Some(format!("another replica does not fit on any other node ({})", refusals.join("; ")))
}

/// Applies the PDB changes and recomputes PDB status in the affected namespaces. Returns `None` if
/// no change can affect a PDB.
fn apply_budget_changes(
    snapshot: &Snapshot,
    changes: &[Change],
) -> Result<Option<Snapshot>, RejectedChanges> {
    let namespaces: BTreeSet<&str> = changes
        .iter()
        .filter_map(|change| match change {
            Change::Scale(workload, _)
            | Change::Restart(workload)
            | Change::CreatePacingBudget(workload) => Some(workload.namespace.as_str()),
            _ => change.budget().map(|(namespace, _)| namespace.as_str()),
        })
        .collect();
    if namespaces.is_empty() {
        return Ok(None);
    }
    let mut budgets = Vec::new();
    for budget in
        namespaces.iter().flat_map(|namespace| snapshot.budgets.loaded_in_namespace(namespace))
    {
        let recomputed = with_recomputed_status(snapshot, budget.clone());
        let mut changed = recomputed.clone();
        let budget_changes = changes.iter().filter(|change| {
            change.budget().is_some_and(|(namespace, name)| {
                *budget.metadata.namespace == **namespace && budget.metadata.name == *name
            })
        });
        for change in budget_changes {
            let edit = change.budget_edit(&IntOrPercent::Int(0));
            let fix = budget::edit(snapshot, budget, &edit)
                .map_err(|why| vec![(change.clone(), why.into())])?;
            if let Some(Cost::Git { program, .. }) = fix.costs.first() {
                let name = &budget.metadata.name;
                return Err(vec![(change.clone(), format!("{program} writes PDB {name} back"))]);
            }
            change_budget(&mut changed, change);
        }
        budgets.push(if changed == recomputed {
            recomputed
        } else {
            with_recomputed_status(snapshot, changed)
        });
    }
    for change in changes {
        if let Change::CreatePacingBudget(workload) = change {
            let new = super::quorum::pacing_budget(snapshot, workload);
            budgets.extend(new.map(|budget| with_recomputed_status(snapshot, budget)));
        }
    }
    let mut snapshot = snapshot.clone();
    snapshot.objects.budgets.upsert_all(budgets);
    Ok(Some(snapshot))
}

/// Applies the patch that the plan prints.
fn change_budget(budget: &mut PodDisruptionBudget, change: &Change) {
    let evictions = if let Change::RelaxBudget(_, pods) = change { *pods } else { 0 };
    let min_available = IntOrPercent::Int((budget.status.current_healthy - evictions).max(0));
    let [patch, _] = change.budget_edit(&min_available).patches(budget);
    if let Some(patched) = edit::merge_patched(budget, &patch) {
        *budget = patched;
    }
}
