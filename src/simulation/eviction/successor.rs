//! Derives the cluster after a drain and an uncordon, as input for the next drain.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use typed_arena::Arena;

use crate::catalog::models;
use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::REPLACES_ANNOTATION;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Condition, Job, Node, Pod, PodStatus, StringMap};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::crash_loops;
use crate::kubernetes::workloads::Owner;
use crate::kubernetes::workloads::job::{self, FailureEffect};

use super::baseline::Baseline;
use super::model::Candidate;
use super::sampling::Sampler;
use super::state::{PodFate, ReplacementStage, RunState};
use super::trace::{FinalState, Trace};
use super::uncordoned::settled_after_uncordon;

/// The changes that a drain and an uncordon make to the snapshot.
#[derive(Debug)]
pub(crate) struct SnapshotChanges {
    /// The nodes that are schedulable again.
    nodes: Vec<Node>,
    /// The indexes of deleted pods.
    deleted_pods: Vec<PodId>,
    /// Replacements and newly scheduled pods, each with the index of the pod that it supersedes.
    pods: Vec<(PodId, Pod)>,
    /// Jobs whose failure count includes evicted pods.
    jobs: Vec<Job>,
}

impl SnapshotChanges {
    /// Applies the changes. The new snapshot is allocated in `clusters`, with the others of the
    /// plan.
    pub(crate) fn apply<'a>(
        self,
        mut baseline: Baseline<'a>,
        clusters: &'a Arena<Snapshot>,
    ) -> Baseline<'a> {
        let mut snapshot = baseline.snapshot().clone();
        let pods = snapshot.objects.pods.replace_pods(self.deleted_pods, self.pods);
        let nodes = !self.nodes.is_empty();
        if nodes {
            snapshot.objects.nodes.upsert_all(self.nodes);
        }
        if !self.jobs.is_empty() {
            snapshot.objects.jobs.upsert_all(self.jobs);
        }
        let snapshot = clusters.alloc(snapshot);
        match pods {
            Some(pods) if !nodes => {
                baseline.advance_to(snapshot, &pods);
                baseline
            }
            _ => {
                let mut next = Baseline::without_unexplained(snapshot);
                next.unexplained = baseline.unexplained;
                next
            }
        }
    }
}

/// Returns up to `limit` distinct sets of changes. Each leads to a possible cluster after the drain
/// has finished, the nodes are uncordoned and Pending pods are scheduled.
pub(crate) fn successors(trace: &Trace<'_>, limit: usize) -> Vec<SnapshotChanges> {
    let mut successors: Vec<SnapshotChanges> = Vec::new();
    if limit == 0 {
        return successors;
    }
    let mut seen = Vec::new();
    let sampler = OnceCell::new();
    let finishes = |end: &&FinalState<'_>| {
        end.node_outcomes.iter().all(|outcome| *outcome == DrainOutcome::Finishes)
    };
    // Alternate between score-based and adversarial runs, so that both are represented.
    let (adversarial, scored): (Vec<_>, Vec<_>) =
        trace.final_states.iter().filter(finishes).partition(|end| end.adversarial);
    let longest = scored.len().max(adversarial.len());
    let interleaved =
        (0..longest).flat_map(|index| scored.get(index).into_iter().chain(adversarial.get(index)));
    for (index, end) in interleaved.enumerate() {
        if successors.len() == limit {
            break;
        }
        let sampler = sampler.get_or_init(|| Sampler::new(&trace.model));
        let state = settled_after_uncordon(sampler, end, index);
        let key = successor_key(trace, &state);
        if !seen.contains(&key) {
            successors.push(changes_in(trace, &state));
            seen.push(key);
        }
    }
    successors
}

/// Returns the changes from a trace that only let the cluster settle.
pub(crate) fn settling_changes(trace: &Trace<'_>) -> SnapshotChanges {
    changes_in(trace, &trace.final_states[0])
}

/// Returns the key that distinguishes successors: the node of each replacement, and the candidates
/// whose removal was requested.
fn successor_key(
    trace: &Trace<'_>,
    state: &RunState<'_>,
) -> (Vec<(String, Option<NodeId>)>, Vec<bool>) {
    let mut places: Vec<(String, Option<NodeId>)> = state
        .replacements
        .iter()
        .map(|replacement| {
            let node = match replacement.progress {
                ReplacementStage::Placed { node, .. } => Some(node),
                _ => None,
            };
            (trace.model.workload_of(replacement.controller).key.to_string(), node)
        })
        .collect();
    places.sort();
    (places, state.fates.iter().map(|fate| fate.round().is_some()).collect())
}

fn changes_in(trace: &Trace<'_>, state: &RunState<'_>) -> SnapshotChanges {
    let drained = trace.model.nodes.iter().map(|node| state.placement.node(*node).node());
    let ended = trace.model.candidates.iter().zip(&state.fates);
    let ended = ended.filter(|(_, fate)| matches!(fate, PodFate::Gone(_)));
    let mut changes = SnapshotChanges {
        jobs: jobs_with_failures(trace, ended.clone().map(|(candidate, _)| candidate)),
        nodes: drained.filter(|node| node.spec.unschedulable).map(uncordoned_node).collect(),
        deleted_pods: ended.map(|(candidate, _)| candidate.index).collect(),
        pods: Vec::new(),
    };
    let is_ready = Shared::new(vec![Condition {
        kind: "Ready".to_owned().into(),
        status: "True".to_owned().into(),
        ..Condition::default()
    }]);
    for (index, replacement) in state.replacements.with_ids() {
        let node = match replacement.progress {
            ReplacementStage::NotCreated => continue,
            ReplacementStage::Gated
            | ReplacementStage::Pending
            | ReplacementStage::Nominated { .. } => "",
            ReplacementStage::Placed { node, .. } => state.placement.node(node).name(),
        };
        let Some(occupant) = state.as_occupant(&trace.model, index) else {
            continue;
        };
        if replacement.waiting.is_some() && node.is_empty() {
            continue;
        }
        let mut pod = Pod::default();
        let superseded = match (replacement.waiting, replacement.replaces) {
            (Some(waiting), _) => {
                let waiting = &trace.model.waiting[waiting];
                pod = waiting.pod.clone();
                waiting.index
            }
            (None, Some(candidate)) => {
                let Candidate { pod: old, index, .. } = trace.model.candidates[candidate];
                pod.status = PodStatus::for_replacement(old);
                pod.metadata.namespace = old.metadata.namespace.clone();
                // A StatefulSet pod keeps its name, which determines its ordinal and its claims.
                let keeps_name = old
                    .metadata
                    .controller()
                    .is_some_and(|owner| owner.kind == WorkloadKind::StatefulSet);
                if keeps_name {
                    pod.metadata.name = old.metadata.name.clone();
                } else {
                    let counted = counts_as_failed(trace, &trace.model.candidates[candidate]);
                    name_replacement(&mut pod, old, counted);
                }
                pod.metadata.owner_references = old.metadata.owner_references.clone();
                // A webhook adds the label of a leader's group, which its template lacks.
                pod.metadata.labels = if models::is_member(old) {
                    old.metadata.labels.clone()
                } else {
                    old.metadata.labels.reuse_or_intern(occupant.labels)
                };
                pod.spec = match node.is_empty() || old.node().is_none() {
                    true => Pod::intern_spec(occupant.spec.clone(), node),
                    false => old.spec.reuse_or_intern(occupant.spec),
                };
                index
            }
            (None, None) => continue,
        };
        let ready = state.is_ready(&trace.model, replacement);
        pod.status = PodStatus::for_replacement(&pod);
        pod.status.phase = if node.is_empty() { "Pending" } else { "Running" }.to_owned().into();
        if ready {
            pod.status.conditions = is_ready.clone();
            // A pod that is Ready only between its crashes gets a replacement that crashes, too.
            let old = trace.model.baseline.pod(superseded);
            if old.is_ready() && crash_loops::find(trace.model.snapshot, old).is_some() {
                pod.status.container_statuses = old.status.container_statuses.clone();
            }
        }
        pod.node_name = node.to_owned().into();
        changes.pods.push((superseded, pod));
    }
    let replaced: BTreeSet<PodId> = changes.pods.iter().map(|(id, _)| *id).collect();
    let unreplaced = changes.deleted_pods.iter().filter(|id| !replaced.contains(id));
    changes.pods.extend(unreplaced.map(|id| (*id, tombstone(trace.model.baseline.pod(*id)))));
    changes
}

/// Returns a pod that stands in for a deleted one, and has no effect. It keeps the place in the list
/// of all pods, which would otherwise be copied for each drain.
fn tombstone(deleted: &Pod) -> Pod {
    let mut pod = Pod { spec: deleted.spec.clone(), ..Pod::default() };
    pod.metadata.namespace = deleted.metadata.namespace.clone();
    pod.metadata.name = deleted.metadata.name.clone();
    pod.metadata.labels = deleted.metadata.labels.clone();
    pod.metadata.owner_references = deleted.metadata.owner_references.clone();
    pod.status.phase = "Succeeded".into();
    pod
}

/// Returns the pod's Job if it counts the loss of the pod as a failure.
fn counts_as_failed<'a>(trace: &Trace<'_>, candidate: &Candidate<'a>) -> Option<&'a Job> {
    let Owner::Job(job) = candidate.owner else { return None };
    let (likely, _) = job::failure_effects(job, !trace.model.flags.disable_eviction);
    let running = !candidate.pod.is_finished() && !candidate.pod.metadata.is_terminating();
    (running && likely != FailureEffect::Ignored).then_some(job)
}

/// Returns the Jobs of the deleted pods with updated failure counts, which leaves them fewer
/// retries in the next drain.
fn jobs_with_failures<'c, 'a: 'c>(
    trace: &Trace<'_>,
    gone: impl Iterator<Item = &'c Candidate<'a>>,
) -> Vec<Job> {
    let mut jobs: BTreeMap<_, Job> = BTreeMap::new();
    for job in gone.filter_map(|candidate| counts_as_failed(trace, candidate)) {
        let name = (&job.metadata.namespace, &job.metadata.name);
        let status = &mut jobs.entry(name).or_insert_with(|| job.clone()).status;
        status.failed = status.failed.saturating_add(1);
    }
    jobs.into_values().collect()
}

/// The end of every simulated replacement's name.
pub(crate) const REPLACEMENT_SUFFIX: &str = " (its replacement)";

/// Gives a simulated replacement a placeholder name that is based on the original pod's.
fn name_replacement(pod: &mut Pod, old: &Pod, failed_in: Option<&Job>) {
    let first = original_name(old);
    pod.metadata.name = format!("{first}{REPLACEMENT_SUFFIX}");
    let mut annotations = StringMap::new();
    annotations.insert(REPLACES_ANNOTATION.into(), first.into());
    if failed_in.is_some_and(|job| job.spec.backoff_limit_per_index.is_some()) {
        let failures = job::index_failures(old).saturating_add(1);
        annotations.insert(job::INDEX_FAILURES_ANNOTATION.into(), failures.to_string().into());
    }
    pod.metadata.annotations = annotations.into();
}

/// Returns the original pod's name if this pod is a simulated replacement.
pub(crate) fn replaced_pod_name(pod: &Pod) -> Option<&str> {
    pod.metadata.annotations.get_str(REPLACES_ANNOTATION)
}

/// Returns the pod's name in the original snapshot. For a simulated replacement, that is the name
/// of the pod that it replaces.
pub(crate) fn original_name(pod: &Pod) -> &str {
    replaced_pod_name(pod).unwrap_or(&pod.metadata.name)
}

/// Returns the node as it is after `kubectl uncordon`, regardless of who cordoned it.
fn uncordoned_node(node: &Node) -> Node {
    let mut node = node.clone();
    node.spec.unschedulable = false;
    let left =
        node.spec.taints.iter().filter(|taint| taint.key != "node.kubernetes.io/unschedulable");
    node.spec.taints = Shared::new(left.cloned().collect());
    node
}
