//! The cluster after a drain and an uncordon, for the next drain.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use typed_arena::Arena;

use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::{Condition, Job, Node, Pod, PodStatus, StringMap};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::workloads::Owner;
use crate::kubernetes::workloads::job::{self, Judgement};

use super::before::Before;
use super::model::Candidate;
use super::plays::Plays;
use super::state::{PodFate, Progress, State};
use super::trace::{FinalState, Trace};
use super::uncordoned::settled_after_uncordon;

/// What a drain and an uncordon change in the cluster.
#[derive(Debug)]
pub struct Changes {
    /// Nodes that are schedulable again.
    nodes: Vec<Node>,
    /// Indexes of pods that are gone.
    gone: Vec<PodId>,
    /// Replacements, and pods that found a node, each with the index of the one whose place it
    /// takes.
    pods: Vec<(PodId, Pod)>,
    /// Jobs that have counted evicted pods as failed.
    jobs: Vec<Job>,
}

impl Changes {
    /// The cluster after the drain, kept among the others of a plan.
    pub fn make<'a>(self, mut before: Before<'a>, clusters: &'a Arena<Snapshot>) -> Before<'a> {
        let mut snapshot = before.snapshot().clone();
        let pods = snapshot.objects.pods.exchange(self.gone, self.pods);
        let nodes = !self.nodes.is_empty();
        if nodes {
            snapshot.objects.nodes.exchange(self.nodes);
        }
        if !self.jobs.is_empty() {
            snapshot.objects.jobs.exchange(self.jobs);
        }
        let snapshot = clusters.alloc(snapshot);
        match pods {
            Some(pods) if !nodes => {
                before.follow(snapshot, &pods);
                before
            }
            _ => {
                let mut next = Before::new(snapshot);
                next.unexplained = before.unexplained;
                next
            }
        }
    }
}

/// The ways to some of the clusters that there may be once the drain has finished, the nodes are
/// uncordoned and what was Pending has been placed: at most so many, each to another one.
pub fn successors(trace: &Trace<'_>, most: usize) -> Vec<Changes> {
    let mut found: Vec<Changes> = Vec::new();
    if most == 0 {
        return found;
    }
    let mut seen = Vec::new();
    let plays = OnceCell::new();
    let finishes =
        |end: &&FinalState<'_>| end.ended.iter().all(|outcome| *outcome == DrainOutcome::Finishes);
    // One as the scheduler would have it, one that is unusual, and so on.
    let (unusual, usual): (Vec<_>, Vec<_>) =
        trace.final_states.iter().filter(finishes).partition(|end| end.unusual);
    let longest = usual.len().max(unusual.len());
    let in_turn =
        (0..longest).flat_map(|index| usual.get(index).into_iter().chain(unusual.get(index)));
    for (index, end) in in_turn.enumerate() {
        if found.len() == most {
            break;
        }
        let plays = plays.get_or_init(|| Plays::new(&trace.model));
        let state = settled_after_uncordon(plays, end, index);
        let places = places(trace, &state);
        if !seen.contains(&places) {
            found.push(changes(trace, &state));
            seen.push(places);
        }
    }
    found
}

/// What a cluster at rest differs in from the one before.
pub fn at_rest(trace: &Trace<'_>) -> Changes {
    changes(trace, &trace.final_states[0])
}

/// Which replacement is where, and whose removal was asked for: what makes one such cluster differ
/// from another.
fn places(trace: &Trace<'_>, state: &State<'_>) -> (Vec<(String, Option<NodeId>)>, Vec<bool>) {
    let mut places: Vec<(String, Option<NodeId>)> = state
        .replacements
        .iter()
        .map(|replacement| {
            let node = match replacement.progress {
                Progress::Placed { node, .. } => Some(node),
                _ => None,
            };
            (trace.model.workload_of(replacement.controller).key.to_string(), node)
        })
        .collect();
    places.sort();
    (places, state.fates.iter().map(|fate| fate.round().is_some()).collect())
}

fn changes(trace: &Trace<'_>, state: &State<'_>) -> Changes {
    let drained = trace.model.nodes.iter().map(|node| state.placement.node(*node).node());
    let ended = trace.model.candidates.iter().zip(&state.fates);
    let ended = ended.filter(|(_, fate)| matches!(fate, PodFate::Gone(_)));
    let mut changes = Changes {
        jobs: with_failures(trace, ended.clone().map(|(candidate, _)| candidate)),
        nodes: drained.filter(|node| node.spec.unschedulable).map(uncordoned).collect(),
        gone: ended.map(|(candidate, _)| candidate.index).collect(),
        pods: Vec::new(),
    };
    let is_ready = Shared::new(vec![Condition {
        kind: "Ready".to_owned().into(),
        status: "True".to_owned().into(),
        ..Condition::default()
    }]);
    for (index, replacement) in state.replacements.with_ids() {
        let node = match replacement.progress {
            Progress::NotCreated => continue,
            Progress::Gated | Progress::Pending | Progress::Nominated { .. } => "",
            Progress::Placed { node, .. } => state.placement.node(node).name(),
        };
        let Some(occupant) = state.occupant(&trace.model, index) else {
            continue;
        };
        let mut pod = Pod::default();
        let place = match (replacement.waiting, replacement.replaces) {
            (Some(waiting), _) => {
                let waiting = &trace.model.waiting[waiting];
                pod = waiting.pod.clone();
                waiting.index
            }
            (None, Some(candidate)) => {
                let Candidate { pod: old, index, .. } = trace.model.candidates[candidate];
                pod.metadata.namespace = old.metadata.namespace.clone();
                // By the name of a StatefulSet's pod it is known which ordinal it is, and which
                // claims are its own.
                let named_again =
                    old.metadata.controller().is_some_and(|owner| owner.kind == "StatefulSet");
                if named_again {
                    pod.metadata.name = old.metadata.name.clone();
                } else {
                    let counted = counts_as_failed(trace, &trace.model.candidates[candidate]);
                    stand_for(&mut pod, old, counted);
                }
                pod.metadata.owner_references = old.metadata.owner_references.clone();
                pod.metadata.labels = old.metadata.labels.or_other(occupant.labels);
                pod.spec = match node.is_empty() || old.node().is_none() {
                    true => Pod::asks(occupant.spec.clone(), node),
                    false => old.spec.or_other(occupant.spec),
                };
                index
            }
            (None, None) => continue,
        };
        let ready = state.ready(&trace.model, replacement);
        pod.status = PodStatus::default();
        pod.status.phase = if node.is_empty() { "Pending" } else { "Running" }.to_owned().into();
        if ready {
            pod.status.conditions = is_ready.clone();
        }
        pod.node_name = node.to_owned().into();
        changes.pods.push((place, pod));
    }
    changes
}

/// The pod's Job, if that counts its loss as a failure.
fn counts_as_failed<'a>(trace: &Trace<'_>, candidate: &Candidate<'a>) -> Option<&'a Job> {
    let Owner::Job(job) = candidate.owner else { return None };
    let (likely, _) = job::judgements(job, !trace.model.flags.disable_eviction);
    let running = !candidate.pod.finished() && !candidate.pod.metadata.terminating();
    (running && likely != Judgement::Ignored).then_some(job)
}

/// The Jobs of the pods that are gone, each with fewer retries left for the next drain.
fn with_failures<'c, 'a: 'c>(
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

/// Holds the name of the pod whose place another one has taken.
const REPLACES: &str = "gpustack-ha/replaces";

/// Names a pod by the one whose place it takes, as long as no cluster has given it a name.
fn stand_for(pod: &mut Pod, old: &Pod, failed_in: Option<&Job>) {
    let first = first_name(old);
    pod.metadata.name = format!("{first} (its replacement)");
    let mut annotations = StringMap::new();
    annotations.insert(REPLACES.into(), first.into());
    if failed_in.is_some_and(|job| job.spec.backoff_limit_per_index.is_some()) {
        let failures = job::index_failures(old).saturating_add(1);
        annotations.insert(job::INDEX_FAILURES.into(), failures.to_string().into());
    }
    pod.metadata.annotations = Shared::new(annotations);
}

/// The name of the pod that was read, whose place this one has taken.
pub fn stands_for(pod: &Pod) -> Option<&str> {
    pod.metadata.annotations.text(REPLACES)
}

/// The name by which the pod, or the one whose place it has taken, was read.
pub fn first_name(pod: &Pod) -> &str {
    stands_for(pod).unwrap_or(&pod.metadata.name)
}

/// The node after `kubectl uncordon`, whoever cordoned it.
fn uncordoned(node: &Node) -> Node {
    let mut node = node.clone();
    node.spec.unschedulable = false;
    let left =
        node.spec.taints.iter().filter(|taint| taint.key != "node.kubernetes.io/unschedulable");
    node.spec.taints = Shared::new(left.cloned().collect());
    node
}
