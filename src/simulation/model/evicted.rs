//! The pods on the drained nodes, and those that replacements may preempt.

use jiff::Timestamp;

use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::gap::{Class, Gap};
use crate::kubernetes::drain::{self, DrainFlags, Exception, Filtered, Kept, Refusal};
use crate::kubernetes::eviction;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::{self, Owner};

use super::super::assume::Assume;
use super::super::before::Before;
use super::super::ids::{BudgetId, CandidateId, ControllerId, List, WorkloadId};
use super::{DeletionBlocker, Gaps, PodTemplates, Removal};

/// A pod on a drained node, or one elsewhere that replacements may preempt.
#[derive(Clone, Debug)]
pub struct Candidate<'a> {
    pub pod: &'a Pod,
    pub index: PodId,
    /// Which turn its node has; none at all where it may only be preempted.
    pub turn: usize,
    /// Its node, as an index of the placement.
    pub node: NodeId,
    /// Whether its node is not drained, so that it goes only if it is preempted.
    pub victim: bool,
    /// What kubectl's filters say.
    pub filtered: Filtered,
    /// Its controller.
    pub owner: Owner<'a>,
    /// What recreates it.
    pub controller: Option<ControllerId>,
    pub workload: Option<WorkloadId>,
    /// The budgets over it.
    pub budgets: Vec<BudgetId>,
    /// What keeps it after its eviction was accepted.
    pub deletion_blockers: Vec<DeletionBlocker>,
    /// The requests by which it goes.
    pub removal: Removal<'a>,
}

/// A drain and its pods: the first pass, which all others read.
#[derive(Debug)]
pub struct Evicted<'a> {
    /// The cluster before the drain.
    pub before: Before<'a>,
    pub snapshot: &'a Snapshot,
    pub flags: DrainFlags,
    /// The drained nodes, in the order of their turns.
    pub nodes: Vec<NodeId>,
    /// Placement before the drain, with the cordons.
    pub placement: Placement<'a>,
    /// How what is not known is taken to be.
    pub assume: Assume,
    pub candidates: List<CandidateId, Candidate<'a>>,
}

impl<'a> Evicted<'a> {
    pub(super) fn find(
        before: &Before<'a>,
        pod_templates: &PodTemplates,
        nodes: &[String],
        flags: &DrainFlags,
        assume: Assume,
    ) -> (Self, Gaps) {
        let (snapshot, mut placement) = (before.snapshot(), before.placement.clone());
        let nodes: Vec<NodeId> = nodes.iter().filter_map(|node| placement.index(node)).collect();
        let (mut candidates, mut gaps) = (List::default(), Gaps::new());
        for (turn, node) in nodes.iter().enumerate() {
            placement.cordon(*node);
            let name = placement.node(*node).name();
            if let Err(missing) = snapshot.pods.covered(&Scope::Node(name.to_owned())) {
                gaps.insert(Gap::unread(format!("the pods on {name}"), &missing).decisive());
            }
            for pod in snapshot.pods.places_on(name) {
                let (filtered, gap) = filtered(snapshot, before.pod(pod), flags, &assume);
                gaps.extend(gap);
                let found = victim(snapshot, pod, *node);
                candidates.add(Candidate { turn, filtered, victim: false, ..found });
            }
        }
        for (namespace, name) in &pod_templates.victims {
            if let Some(pod) = snapshot.pods.place(namespace, name)
                && let Some(node) = before.pod(pod).node().and_then(|node| placement.index(node))
                && !nodes.contains(&node)
            {
                candidates.add(victim(snapshot, pod, node));
            }
        }
        let (before, flags) = (before.clone(), flags.clone());
        (Self { before, snapshot, flags, nodes, placement, assume, candidates }, gaps)
    }

    /// The candidate that a pod is, if it may go.
    pub(super) fn leaving(&self, pod: &Pod) -> Option<CandidateId> {
        self.candidate_of(pod).filter(|candidate| self.leaves(&self.candidates[*candidate]))
    }

    /// Whether the drain removes anything.
    pub fn removes_anything(&self) -> bool {
        self.candidates.iter().any(|candidate| self.removed(candidate))
    }

    /// Whether a pod goes whatever its budgets say: the API server asks none, or the pod ends with its
    /// machine.
    pub fn ignores_budgets(&self, candidate: &Candidate<'_>) -> bool {
        let ends_with_machine = self.flags.unlike_kubectl == Some(Exception::DoNotDisrupt)
            && drain::outlasts_disruption(candidate.pod);
        ends_with_machine || eviction::ignores_budgets(candidate.pod)
    }

    /// Whether the drain asks for the removal of the pod, unless its node is refused.
    pub fn removed(&self, candidate: &Candidate<'_>) -> bool {
        candidate.filtered == Filtered::Remove && !candidate.victim
    }

    /// Whether the pod may go: by the drain, or by preemption.
    pub fn leaves(&self, candidate: &Candidate<'_>) -> bool {
        candidate.filtered == Filtered::Remove
    }

    /// Whether a drainer other than kubectl waits for the pod, and does not ask it to end.
    pub fn awaited(&self, candidate: &Candidate<'_>) -> bool {
        matches!(candidate.filtered, Filtered::Keep(Kept::Awaited(_)))
    }

    /// Whether a pod should have ended by now.
    pub(super) fn is_overdue(&self, pod: &Pod) -> bool {
        // Files without a capture time were captured by now at the latest.
        let now = || self.snapshot.observed_at.unwrap_or_else(Timestamp::now);
        pod.metadata.deletion_timestamp.get().is_some_and(|end| now() > end)
    }

    /// The names of candidates.
    pub fn names_of(&self, candidates: &[CandidateId]) -> Vec<String> {
        let pods = candidates.iter().map(|candidate| self.candidates[*candidate].pod);
        pods.map(|pod| pod.metadata.name.clone()).collect()
    }

    /// The name of a candidate's node.
    pub fn node_of(&self, candidate: &Candidate<'_>) -> &'a str {
        self.placement.node(candidate.node).name()
    }

    /// Whether kubectl's filters refuse the node of a turn.
    pub fn refused(&self, turn: usize) -> bool {
        self.candidates.iter().any(|candidate| {
            candidate.turn == turn && matches!(candidate.filtered, Filtered::Refuse(_))
        })
    }

    /// The candidate that a pod is.
    pub fn candidate_of(&self, pod: &Pod) -> Option<CandidateId> {
        self.candidates.find(|candidate| std::ptr::eq(candidate.pod, pod))
    }

    /// The node of a turn.
    pub fn node_name(&self, turn: usize) -> &'a str {
        self.placement.node(self.nodes[turn]).name()
    }
}

/// What kubectl's filters say of a pod. Where that is not known: what is assumed, and the gap.
fn filtered(
    snapshot: &Snapshot,
    pod: &Pod,
    flags: &DrainFlags,
    assume: &Assume,
) -> (Filtered, Option<Gap>) {
    let (name, now) = (&pod.metadata.name, snapshot.observed_at);
    let (gap, worst, best) = match drain::filter(snapshot, pod, flags, now) {
        Filtered::Unknown(missing) => (
            Gap::unread(format!("whether the DaemonSet of pod {name} still exists"), &missing),
            Filtered::Refuse(Refusal::OrphanedDaemonSet),
            Kept::DaemonSet,
        ),
        touched @ (Filtered::Remove | Filtered::Refuse(_)) if drain::undated(pod, flags, now) => {
            let what = format!("how long pod {name} has been Terminating");
            let why = "the files do not tell when they were captured, and \
                --skip-wait-for-delete-timeout depends on it";
            (Gap::undecided(what, why), touched, Kept::Skipped)
        }
        decided => return (decided, None),
    };
    let assumed = if assume.worst(Class::Replacements) { worst } else { Filtered::Keep(best) };
    (assumed, Some(gap.of(Class::Replacements)))
}

/// A pod that may only be preempted.
fn victim(snapshot: &Snapshot, index: PodId, node: NodeId) -> Candidate<'_> {
    let pod = snapshot.pods.at(index);
    Candidate {
        pod,
        index,
        turn: usize::MAX,
        node,
        victim: true,
        filtered: Filtered::Remove,
        owner: workloads::owner(snapshot, pod),
        controller: None,
        workload: None,
        budgets: Vec::new(),
        deletion_blockers: Vec::new(),
        removal: Removal::default(),
    }
}
