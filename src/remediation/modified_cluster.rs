//! Applies changes to a snapshot and lets it settle: schedules new pods and recomputes PDB status.

use std::collections::BTreeSet;

use typed_arena::Arena;

use crate::catalog::operators;
use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::ids::PodId;
use crate::cluster::objects::{Condition, IntOrPercent, Node, Pod, PodDisruptionBudget, PodStatus};
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::kubernetes::disruption::{self, BudgetPod, BudgetStatus};
use crate::kubernetes::eviction;
use crate::kubernetes::scheduling::{self, Decision, IncomingPod};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::baseline::Baseline;
use crate::simulation::model::{Effort, PodTemplates};
use crate::simulation::{successor, trace};

use super::admission;
use super::change::{Change, NamespacedName};
use super::{replicas, restart, tolerations};

/// Maximum number of Pending pods that `bind_unplaced_workloads` binds to nodes.
const MAX_UNPLACED_WORKLOAD_PODS: usize = 20;

/// The inputs from which modified clusters are built.
pub struct ClusterBuilder<'a> {
    /// The unmodified cluster.
    pub base: &'a Snapshot,
    /// The unmodified cluster with its cached lookups.
    pub baseline: Baseline<'a>,
    /// The original drain request.
    pub request: &'a DrainRequest,
}

/// Changes that cannot be applied, each with the reason.
pub type RejectedChanges = Vec<(Change, String)>;

impl<'base> ClusterBuilder<'base> {
    /// Builds the cluster with these changes applied. `draw` seeds the placement of new pods.
    ///
    /// # Errors
    /// Returns the changes that cannot be applied, each with the reason.
    pub fn build<'a>(
        &self,
        changes: &[Change],
        draw: usize,
        arena: &'a Arena<Snapshot>,
    ) -> Result<Baseline<'a>, RejectedChanges> {
        let moves = changes.iter().any(Change::moves_pods);
        let mut snapshot = self.base.clone();
        let cordoned = cordoned_together(self.request, changes);
        if moves {
            // Keep new pods off the nodes that are about to be drained.
            self.set_cordons(&mut snapshot, cordoned.iter(), true);
        }
        let uncordoned = changes.iter().filter_map(|change| match change {
            Change::Uncordon(node) => Some(node),
            _ => None,
        });
        if uncordoned.clone().next().is_some() {
            self.set_cordons(&mut snapshot, uncordoned, false);
            // Pods that were already Pending take the freed capacity first.
            let before = Baseline::new(arena.alloc(snapshot));
            let before = schedule_pending(bind_unplaced_workloads(before, arena, 0), arena, draw);
            snapshot = before.snapshot().clone();
        }
        for change in changes {
            if let Change::DropCordonToleration(workload) = change {
                let rolled = tolerations::cluster_after_rollout(snapshot, workload);
                snapshot = rolled.map_err(|why| vec![(change.clone(), why)])?;
            }
        }
        let mut replaced = Vec::new();
        let new = self.change_workloads(&mut snapshot, changes, &mut replaced)?;
        let snapshot: &Snapshot = arena.alloc(snapshot);
        let (mut before, preempts) = match moves {
            true => schedule_pending_with_preemption(Baseline::new(snapshot), arena, draw),
            false => (Baseline::new(snapshot), false),
        };
        if preempts && !new.is_empty() {
            return Err(reject_preempting_changes(snapshot, new));
        }
        let mut refused = RejectedChanges::new();
        for (change, name) in new {
            let pod = before.snapshot().pods.find(&name.0, &name.1);
            let why = pod.and_then(|pod| why_not_ready(&before, pod, cordoned));
            refused.extend(why.map(|why| (change, why)));
        }
        if !refused.is_empty() {
            return Err(refused);
        }
        if !replaced.is_empty() {
            before =
                Baseline::new(arena.alloc(restart::without_old_pods(before.snapshot(), &replaced)));
        }
        if let Some(snapshot) = apply_budget_changes(before.snapshot(), changes)? {
            before.advance_to(arena.alloc(snapshot), &BTreeSet::new());
        }
        Ok(before)
    }

    fn set_cordons<'n>(
        &self,
        snapshot: &mut Snapshot,
        nodes: impl Iterator<Item = &'n String>,
        cordoned: bool,
    ) {
        let nodes = nodes.filter_map(|name| self.base.nodes.find("", name));
        let nodes = nodes.map(|node| with_cordon(node, cordoned)).collect();
        snapshot.objects.nodes.upsert_all(nodes);
    }

    /// Scales and restarts workloads, and suspends Jobs. Returns the new pods, each with its
    /// change. `replaced` receives the pods that a restart deletes once their successors are Ready.
    fn change_workloads(
        &self,
        snapshot: &mut Snapshot,
        changes: &[Change],
        replaced: &mut Vec<&'base Pod>,
    ) -> Result<Vec<(Change, NamespacedName)>, RejectedChanges> {
        let mut new = Vec::new();
        let mut refused = RejectedChanges::new();
        let mut gone = Vec::new();
        let mut pods = Vec::new();
        for change in changes {
            match change {
                Change::Scale(workload, more) => {
                    let made = replicas::scale_up(snapshot, &self.baseline, workload, *more);
                    let made = match made {
                        Ok(made) => made,
                        Err(why) => {
                            refused.push((change.clone(), why));
                            continue;
                        }
                    };
                    new.extend(made.iter().map(|pod| {
                        let (namespace, name) = pod.key();
                        (change.clone(), (namespace.to_owned(), name.to_owned()))
                    }));
                    pods.extend(made.into_iter().map(|pod| (PodId::default(), pod)));
                }
                Change::Restart(workload) => {
                    let cordoned = cordoned_together(self.request, changes);
                    match restart::surge_pod(snapshot, &self.baseline, workload, cordoned) {
                        Ok((old, pod)) => {
                            replaced.push(old);
                            let name = (workload.namespace.clone(), pod.metadata.name.clone());
                            new.push((change.clone(), name));
                            pods.push((PodId::default(), pod));
                        }
                        Err(why) => refused.push((change.clone(), why)),
                    }
                }
                Change::Suspend((namespace, name)) => {
                    let Some(mut job) = snapshot.jobs.find(namespace, name).cloned() else {
                        continue;
                    };
                    admission::check_update(self.base, ("batch", "jobs"), &job.metadata)
                        .map_err(|why| vec![(change.clone(), why)])?;
                    job.spec.suspend = true;
                    snapshot.objects.jobs.upsert_all(vec![job]);
                    let of_job = |index: &PodId| {
                        let pod = snapshot.pods.at(*index);
                        let owner = pod.metadata.controller();
                        !pod.is_finished()
                            && owner.is_some_and(|owner| owner.kind == "Job" && owner.name == *name)
                    };
                    let ended: Vec<PodId> =
                        snapshot.pods.loaded_in_namespace(namespace).ids().filter(of_job).collect();
                    for pod in &ended {
                        admission::check_termination(self.base, snapshot.pods.at(*pod))
                            .map_err(|why| vec![(change.clone(), why)])?;
                    }
                    gone.extend(ended);
                }
                _ => {}
            }
        }
        if !refused.is_empty() {
            return Err(refused);
        }
        if !gone.is_empty() || !pods.is_empty() {
            snapshot.objects.pods.replace_pods(gone, pods);
        }
        Ok(new)
    }
}

/// Returns the nodes that are cordoned together, or none if they are drained one at a time.
pub fn cordoned_together<'r>(request: &'r DrainRequest, changes: &[Change]) -> &'r [String] {
    if request.is_one_by_one() || changes.contains(&Change::OneByOne) {
        &[]
    } else {
        &request.nodes
    }
}

/// Picks the changes to reject when new pods would preempt others. Rejects only half of those with
/// the highest priority, because the other half may fit.
fn reject_preempting_changes(
    snapshot: &Snapshot,
    new: Vec<(Change, NamespacedName)>,
) -> RejectedChanges {
    let priority = |(_, name): &(Change, NamespacedName)| {
        snapshot.pods.find(&name.0, &name.1).map(|pod| pod.spec.priority)
    };
    let highest = new.iter().map(priority).max().flatten();
    let mut suspects: Vec<_> =
        new.into_iter().rev().filter(|new| priority(new) == highest).collect();
    suspects.truncate(suspects.len().div_ceil(2));
    let why = "another replica would preempt other pods";
    suspects.into_iter().map(|(change, _)| (change, why.to_owned())).collect()
}

/// Binds Pending pods whose workload has no scheduled pod. The simulation cannot place these
/// itself, because it needs a scheduled pod as a template. `draw` selects among the nodes that fit.
pub fn bind_unplaced_workloads<'a>(
    mut before: Baseline<'a>,
    arena: &'a Arena<Snapshot>,
    draw: usize,
) -> Baseline<'a> {
    for _ in 0..MAX_UNPLACED_WORKLOAD_PODS {
        let snapshot = before.snapshot();
        let mut pods = snapshot.pods.loaded().ids().map(|at| (at, snapshot.pods.at(at)));
        let placed = pods.find_map(|(at, pod)| Some((at, bound_copy(&before, pod, draw)?)));
        let Some(placed) = placed else { break };
        let mut next = snapshot.clone();
        next.objects.pods.replace_pods([], vec![placed]);
        before = Baseline::new(arena.alloc(next));
    }
    before
}

/// Schedules the Pending pods. `draw` seeds their placement.
pub fn schedule_pending<'a>(
    before: Baseline<'a>,
    arena: &'a Arena<Snapshot>,
    draw: usize,
) -> Baseline<'a> {
    schedule_pending_with_preemption(before, arena, draw).0
}

/// Like `schedule_pending`, but also returns whether any pod was preempted.
pub fn schedule_pending_with_preemption<'a>(
    before: Baseline<'a>,
    arena: &'a Arena<Snapshot>,
    draw: usize,
) -> (Baseline<'a>, bool) {
    let snapshot = before.snapshot();
    let waiting = snapshot.pods.loaded().filter(|pod| pod.node().is_none() && !pod.is_finished());
    let workloads: BTreeSet<WorkloadKey> =
        waiting.filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();
    let models: BTreeSet<NamespacedName> =
        workloads.iter().filter_map(|workload| any_bound_pod(&before, workload)).collect();
    if models.is_empty() {
        return (before, false);
    }
    let effort = Effort { has_next_drain: true, quick: true };
    let templates = PodTemplates::new(snapshot, &[], &models).with_later_drains(&[], effort);
    let trace = trace::settle(&before, &templates, draw);
    // Most preemption victims are not part of the model, and appear only in `victims`.
    let preempts = !trace.final_states[0].preempted.is_empty() || !trace.victims.is_empty();
    let changes = successor::settling_changes(&trace);
    drop(trace);
    (changes.apply(before, arena), preempts)
}

fn any_bound_pod(before: &Baseline<'_>, workload: &WorkloadKey) -> Option<NamespacedName> {
    let made = before.workload_pods(workload);
    let member = made.iter().flat_map(|made| &made.pods).find(|member| member.bound)?;
    let (namespace, name) = before.pod(member.index).key();
    Some((namespace.to_owned(), name.to_owned()))
}

/// Returns a Ready copy of a Pending pod, bound to a node that fits it. Returns `None` if the pod
/// cannot be scheduled or its workload already has a scheduled pod.
fn bound_copy(before: &Baseline<'_>, pod: &Pod, draw: usize) -> Option<Pod> {
    let waits = pod.node().is_none() && !pod.is_finished() && !pod.metadata.is_terminating();
    let workload = workloads::workload_key(before.snapshot(), pod);
    if !waits
        || scheduling::is_gated(&pod.spec)
        || workload.is_some_and(|workload| any_bound_pod(before, &workload).is_some())
    {
        return None;
    }
    let decisions = scheduling::decide_all(&before.placement, &as_incoming(pod));
    let nodes = decisions.get(&Decision::Fits)?;
    let node = nodes.iter().nth(draw.checked_rem(nodes.len())?)?;
    let mut bound = pod.clone();
    bound.node_name = before.placement.node(node).name().to_owned().into();
    bound.spec = Pod::intern_spec((*pod.spec).clone(), &bound.node_name);
    bound.status = PodStatus::default();
    bound.status.phase = "Running".to_owned().into();
    let ready = Condition {
        kind: "Ready".to_owned().into(),
        status: "True".to_owned().into(),
        ..Condition::default()
    };
    bound.status.conditions = vec![ready].into();
    Some(bound)
}

fn as_incoming(pod: &Pod) -> IncomingPod<'_> {
    IncomingPod {
        namespace: &pod.metadata.namespace,
        labels: &pod.metadata.labels,
        spec: &pod.spec,
    }
}

/// Explains why a new pod does not become Ready while the `drained` nodes are cordoned.
fn why_not_ready(before: &Baseline<'_>, pod: &Pod, drained: &[String]) -> Option<String> {
    if pod.is_ready() {
        return None;
    }
    let nodes = before.snapshot().nodes.loaded().iter();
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
        let silent = others.iter().any(|other| other.metadata.name == node && !other.is_ready());
        return Some(match silent {
            true => format!("another replica would run on {node}, which is not Ready"),
            false => format!("another replica would not become Ready on {node}"),
        });
    }
    let decisions = scheduling::decide_all(&before.placement, &as_incoming(pod));
    if let Some(why) = decisions.keys().find_map(|decision| match decision {
        Decision::Unknown(why) => Some(why),
        _ => None,
    }) {
        return Some(format!("it is unknown whether another replica fits on a node ({why})"));
    }
    let refusals = decisions.into_iter().filter_map(|(decision, nodes)| {
        let Decision::Refused(refusal) = decision else { return None };
        let names = nodes.iter().map(|node| before.placement.node(node).name().to_owned());
        let names: Vec<String> = names.filter(|name| !drained.contains(name)).collect();
        (!names.is_empty())
            .then(|| format!("{}: {}", abbreviated_list(&names, MAX_LISTED_NAMES), refusal.message))
    });
    let refusals: Vec<String> = refusals.collect();
    Some(format!("another replica does not fit on any other node ({})", refusals.join("; ")))
}

/// Returns a cordoned or uncordoned copy of the node.
pub fn with_cordon(node: &Node, cordoned: bool) -> Node {
    let mut node = node.clone();
    node.spec.unschedulable = cordoned;
    if !cordoned {
        let taints = node.spec.taints.iter();
        let left = taints.filter(|taint| taint.key != "node.kubernetes.io/unschedulable");
        node.spec.taints = left.cloned().collect::<Vec<_>>().into();
    }
    node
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
        let counted = with_recomputed_status(snapshot, budget.clone());
        let mut changed = counted.clone();
        let about = changes.iter().filter(|change| {
            change.budget().is_some_and(|(namespace, name)| {
                *budget.metadata.namespace == **namespace && budget.metadata.name == *name
            })
        });
        for change in about {
            let guard = operators::identify_manager(snapshot, budget);
            if let Some(why) = guard.and_then(|guard| guard.why_change_is_forbidden()) {
                return Err(vec![(change.clone(), why)]);
            }
            if let Some(program) = operators::budget_reverted_by(budget) {
                let name = &budget.metadata.name;
                return Err(vec![(change.clone(), format!("{program} writes PDB {name} back"))]);
            }
            change_budget(&mut changed, change);
        }
        budgets.push(if changed == counted {
            counted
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

fn change_budget(budget: &mut PodDisruptionBudget, change: &Change) {
    match change {
        Change::EvictUnready(_) => {
            budget.spec.unhealthy_pod_eviction_policy = Some("AlwaysAllow".to_owned());
        }
        Change::DisableBudget(_) => budget.spec.selector = None,
        Change::RelaxBudget(_, pods) => {
            let least = (budget.status.current_healthy - pods).max(0);
            budget.spec.max_unavailable = None;
            budget.spec.min_available = Some(IntOrPercent::Int(least));
        }
        _ => {}
    }
}

/// Returns the PDB with the status that the disruption controller would write.
pub fn with_recomputed_status(
    snapshot: &Snapshot,
    mut budget: PodDisruptionBudget,
) -> PodDisruptionBudget {
    let pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace);
    let counted: Vec<BudgetPod<'_>> = pods
        .filter(|pod| eviction::selects(&budget, pod))
        .map(|pod| BudgetPod {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            controller: pod.metadata.controller(),
            healthy: pod.is_ready() && !pod.metadata.is_terminating(),
        })
        .collect();
    let status = disruption::compute_status(snapshot, &budget, &counted);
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
