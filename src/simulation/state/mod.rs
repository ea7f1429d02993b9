//! The overlay over the snapshot: who is gone, who waits, who landed, what budgets have left.

mod counts;
mod owners;
mod serving;

use std::collections::BTreeSet;

use serving::answering;

use crate::cluster::ids::NodeId;
use crate::document::gap::Class;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::eviction::Allowance;
use crate::kubernetes::host_ports::{self, BoundPort};
use crate::kubernetes::scheduling::{
    self, Decision, Decisions, Incoming, NodeSet, Occupant, Placement,
};

use super::ids::{
    BackendId, BudgetId, CandidateId, ControllerId, List, ReplacementId, WaitingId, WorkloadId,
};
use super::model::{DeletionBlocker, Model};

/// What became of a pod on a drained node. The number is the round, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PodFate {
    /// As before.
    Here,
    /// Its eviction was accepted, and it has not ended.
    Terminating(u32),
    /// It is gone.
    Gone(u32),
    /// Its eviction ended with an error.
    Failed(u32),
}

impl PodFate {
    /// The round in which its removal was asked for.
    pub fn round(self) -> Option<u32> {
        match self {
            Self::Here => None,
            Self::Terminating(round) | Self::Gone(round) | Self::Failed(round) => Some(round),
        }
    }

    pub fn is_terminating(self) -> bool {
        matches!(self, Self::Terminating(_))
    }

    /// Whether the pod still works: neither ending nor gone.
    pub fn stands(self) -> bool {
        matches!(self, Self::Here | Self::Failed(_))
    }
}

/// How far a replacement has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Progress {
    /// Its creation is refused, for now or for good.
    NotCreated,
    /// A gate holds it.
    Gated,
    /// It has no node.
    Pending,
    /// It waits for pods of a lower priority to make room for it.
    Nominated {
        /// The node, as an index of the placement.
        node: NodeId,
    },
    /// It has a node, and runs there or not.
    Placed {
        /// The node, as an index of the placement.
        node: NodeId,
        /// Whether a port that it binds is taken there, or the node does not keep it.
        crashes: bool,
    },
}

impl Progress {
    /// Whether it has no node yet.
    pub fn waits(self) -> bool {
        matches!(self, Self::Pending | Self::Nominated { .. })
    }

    /// Whether it takes up room on a node.
    pub fn occupies_node(self) -> bool {
        matches!(self, Self::Placed { .. } | Self::Nominated { .. })
    }
}

/// Who was preempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Preempted {
    /// A candidate.
    Candidate(CandidateId),
    /// A replacement, of a controller; another one waits in its place.
    Replacement(ControllerId),
}

/// Who is to be preempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Victim {
    /// A candidate.
    Candidate(CandidateId),
    /// A replacement.
    Replacement(ReplacementId),
}

/// A replacement, or a pod that was waiting for a node before.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Replacement {
    pub controller: ControllerId,
    pub replaces: Option<CandidateId>,
    /// The pod that was waiting before.
    pub waiting: Option<WaitingId>,
    /// How far it has come.
    pub progress: Progress,
    /// The nodes that it may be on, where the choice makes no difference later.
    pub nodes: NodeSet,
    /// Whether it was certainly Ready when the latest round began.
    pub sure: bool,
    /// Whether the kubelet could write its status.
    pub reported: bool,
    /// Whether it could be written among the endpoints of its Services.
    pub published: bool,
    /// Whether the scheduler tries it again.
    pub retry: Retry,
}

/// When the scheduler tries a pod again that found no node
/// (`pkg/scheduler/backend/queue/scheduling_queue.go`): at an event by which a filter that refused
/// it may let it pass, else after five minutes (flushUnschedulablePodsLeftover).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Retry {
    /// At once when something changes.
    #[default]
    AtOnce,
    /// It was tried while pods that are going were still there, and that they go is no event for
    /// it.
    Tried,
    /// So it waits, for up to five minutes.
    Waits,
}

/// The lowest count over time: with every replacement Ready in time, and with only those that
/// surely were.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Low {
    /// Not below this on the luckiest timing.
    pub certain: i64,
    /// As low as this on the unluckiest.
    pub possible: i64,
}

/// How long a terminating backend still answers. Until a pod that is made meanwhile is Ready is not
/// to be expected: it leaves the endpoints at once, and a container takes longer to start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TerminationGrace {
    /// It does not.
    No,
    /// When the other pods of its round end, and those that replace them are created.
    UntilCreated,
    /// Until these have their nodes, too.
    UntilBound,
}

/// One moment of the drain.
#[derive(Clone, Debug)]
pub struct State<'a> {
    /// Who is on which node.
    pub placement: Placement<'a>,
    /// Whose turn it is.
    pub turn: usize,
    /// Rounds done in this turn.
    pub round: u32,
    pub fates: List<CandidateId, PodFate>,
    pub replacements: List<ReplacementId, Replacement>,
    pub allowances: List<BudgetId, Allowance>,
    /// Lowest number of Ready pods of each workload.
    pub workload_lows: List<WorkloadId, Low>,
    /// Lowest number of endpoints of each backend.
    pub backend_lows: List<BackendId, Low>,
    /// How each node ended so far.
    pub ended: Vec<DrainOutcome>,
    /// Whether what others may do without us knowing is done: unfamiliar finalizers removed, pods
    /// that somebody was about to delete left alone.
    pub others_act: bool,
    /// How long a terminating backend still answers.
    pub termination_grace: TerminationGrace,
    /// The controllers under quotas, in the order in which their replacements are made.
    pub order: Vec<ControllerId>,
    /// Whether replacements were put where the scheduler's scores would not have them.
    pub unusual: bool,
    /// Whose replacements preempted whom.
    pub preempted: BTreeSet<(ControllerId, Preempted)>,
    /// Whether operators' webhooks refuse evictions for good, as they do unless they are old, or
    /// set otherwise.
    pub operators_deny: bool,
    /// Whether webhooks that judge evictions refuse them.
    pub judges_refuse: bool,
    /// Whether pods do not become Ready that are made by a template that no pod has run.
    pub new_templates_fail: bool,
    /// Candidates that went though their eviction was refused, as their operator made room.
    pub unblocked_by_operator: BTreeSet<CandidateId>,
}

/// The placement follows from the rest.
impl PartialEq for State<'_> {
    fn eq(&self, other: &Self) -> bool {
        let Self {
            placement: _,
            turn,
            round,
            fates,
            replacements,
            allowances,
            workload_lows,
            backend_lows,
            ended,
            others_act,
            termination_grace,
            order,
            unusual,
            preempted,
            operators_deny,
            judges_refuse,
            new_templates_fail,
            unblocked_by_operator,
        } = self;
        *turn == other.turn
            && *round == other.round
            && *fates == other.fates
            && *replacements == other.replacements
            && *allowances == other.allowances
            && *workload_lows == other.workload_lows
            && *backend_lows == other.backend_lows
            && *ended == other.ended
            && *others_act == other.others_act
            && *termination_grace == other.termination_grace
            && *order == other.order
            && *unusual == other.unusual
            && *preempted == other.preempted
            && *operators_deny == other.operators_deny
            && *judges_refuse == other.judges_refuse
            && *new_templates_fail == other.new_templates_fail
            && *unblocked_by_operator == other.unblocked_by_operator
    }
}

impl<'a> State<'a> {
    /// How many of the pods that waited for a node, or were made, have one.
    pub fn placed(&self) -> usize {
        let has_node =
            |replacement: &&Replacement| matches!(replacement.progress, Progress::Placed { .. });
        self.replacements.iter().filter(has_node).count()
    }

    /// The moment before the drain, with the cordons in place.
    pub fn new(model: &Model<'a>, others_act: bool, termination_grace: TerminationGrace) -> Self {
        let low = |count| Low { certain: count, possible: count };
        let mut state = Self {
            placement: model.placement.clone(),
            turn: 0,
            round: 0,
            fates: model.candidates.map(|_| PodFate::Here),
            replacements: model
                .waiting
                .with_ids()
                .map(|(id, waiting)| Replacement {
                    controller: waiting.controller,
                    replaces: None,
                    waiting: Some(id),
                    progress: match scheduling::gated(&waiting.pod.spec) {
                        true => Progress::Gated,
                        false => Progress::Pending,
                    },
                    nodes: NodeSet::default(),
                    sure: false,
                    reported: false,
                    published: false,
                    retry: Retry::AtOnce,
                })
                .collect(),
            allowances: List::default(),
            workload_lows: model.workloads.map(|workload| low(workload.ready_before)),
            backend_lows: model.backends.map(|backend| low(backend.before())),
            ended: Vec::new(),
            others_act,
            termination_grace,
            order: Vec::new(),
            unusual: false,
            preempted: BTreeSet::new(),
            operators_deny: false,
            judges_refuse: false,
            new_templates_fail: false,
            unblocked_by_operator: BTreeSet::new(),
        };
        for (turn, cordon) in model.cordons.iter().enumerate() {
            // kubectl only prints that a cordon failed.
            if !state.admits(model, cordon) {
                state.placement.uncordon(model.nodes[turn]);
            }
        }
        state.refill(model);
        state
    }

    /// Whether the next pods of a controller become Ready where they run.
    pub fn becomes_ready(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let controller = &model.controllers[controller];
        controller.becomes_ready && !(self.new_templates_fail && controller.untried)
    }

    /// Whether a replacement is Ready, once it had the time.
    pub fn ready(&self, model: &Model<'a>, replacement: &Replacement) -> bool {
        match replacement.progress {
            Progress::Placed { node, crashes: false } => {
                // On a node whose kubelet does not answer nothing starts.
                self.placement.node(node).node().ready()
                    && replacement.reported
                    && self.becomes_ready(model, replacement.controller)
                    && !self.waits_for_volume(model, replacement.controller, node)
            }
            _ => false,
        }
    }

    /// Lets kubelets write the status of what runs, and the endpoint controller that it answers,
    /// where no webhook refuses that; whether any was written.
    pub fn report(&mut self, model: &Model<'a>) -> bool {
        let mut any = false;
        let reportable = self.replacements.ids_where(|replacement| {
            !replacement.reported
                && matches!(replacement.progress, Progress::Placed { .. })
                && self.admits(model, &model.controllers[replacement.controller].start.status)
        });
        for index in reportable {
            self.replacements[index].reported = true;
            any = true;
        }
        let publishable = self.replacements.ids_where(|replacement| {
            !replacement.published
                && replacement.reported
                && self.admits(model, &model.controllers[replacement.controller].start.endpoints)
        });
        for index in publishable {
            self.replacements[index].published = true;
            any = true;
        }
        any
    }

    /// Whether a volume of a replacement is still attached to another node, where another pod uses
    /// it too.
    fn waits_for_volume(&self, model: &Model<'a>, controller: ControllerId, node: NodeId) -> bool {
        let entry = &model.controllers[controller];
        let namespace = entry.template.map_or("", |template| template.namespace);
        entry.single_node.iter().any(|(claim, certain)| {
            (*certain || model.assume.worst(Class::Nodes))
                && self.placement.ids().any(|other| {
                    other != node && self.placement.node(other).uses_claim(namespace, claim)
                })
        })
    }

    /// Whether a pod still counts on its node: not once it has ended, though its object may stay.
    fn occupies(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let entry = &model.candidates[candidate];
        let meta = &entry.pod.metadata;
        let mut occupants = self.placement.node(entry.node).occupants();
        occupants.any(|occupant| occupant.name == meta.name && occupant.namespace == meta.namespace)
    }

    /// Whether the containers of a pod that is told to end do so and the kubelet says it, whatever
    /// then keeps its object.
    fn ends(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        model.candidates[candidate].deletion_blockers.iter().all(|blocker| match blocker {
            DeletionBlocker::JobTracking
            | DeletionBlocker::Kueue { .. }
            | DeletionBlocker::Nobody(_)
            | DeletionBlocker::Unfamiliar(_) => true,
            DeletionBlocker::Deletion | DeletionBlocker::Overdue | DeletionBlocker::Node => {
                self.lets_go(model, candidate, blocker)
            }
        })
    }

    /// Whether something holds a terminating pod.
    fn is_held(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let mut deletion_blockers = model.candidates[candidate].deletion_blockers.iter();
        deletion_blockers.any(|blocker| !self.lets_go(model, candidate, blocker))
    }

    /// Lets terminating pods go that nothing holds any more, and takes those that have ended off
    /// their nodes; whether there were any.
    pub fn release(&mut self, model: &Model<'a>) -> bool {
        // What still answers while it ends answers for all that end with it.
        let ending = self.fates.with_ids().filter_map(|(index, fate)| match fate {
            PodFate::Terminating(round) => Some((index, *round)),
            _ => None,
        });
        let (held, mut going): (Vec<_>, Vec<_>) =
            ending.partition(|(index, _)| self.is_held(model, *index));
        // And for what is created once these are gone.
        let answers = |index: CandidateId| {
            model.hooks.ids().any(|hook| answering(model, hook).contains(&index))
        };
        if self.termination_grace != TerminationGrace::No
            && going.iter().any(|(index, _)| !answers(*index))
        {
            going.retain(|(index, _)| !answers(*index));
        }
        let held = held.into_iter().map(|(index, _)| index);
        let ended: Vec<CandidateId> = held.filter(|index| self.ends(model, *index)).collect();
        for (index, round) in &going {
            self.fates[*index] = PodFate::Gone(*round);
        }
        let mut any = !going.is_empty();
        for index in going.into_iter().map(|(index, _)| index).chain(ended) {
            let candidate = &model.candidates[index];
            let meta = &candidate.pod.metadata;
            any |= self.placement.remove(candidate.node, &meta.namespace, &meta.name).is_some();
        }
        let room = self.take_room(model);
        any || room
    }

    /// Puts pods where others have made room for them; whether there were any.
    fn take_room(&mut self, model: &Model<'a>) -> bool {
        let mut any = false;
        for index in self.replacements.ids() {
            let Progress::Nominated { node } = self.replacements[index].progress else {
                continue;
            };
            let Some(occupant) = self.occupant(model, index) else { continue };
            let bound = self.admits_binding(model, self.replacements[index].controller);
            self.placement.remove(node, occupant.namespace, occupant.name);
            let incoming = Incoming {
                namespace: occupant.namespace,
                labels: occupant.labels,
                spec: occupant.spec,
            };
            if bound && Self::takes(model, &scheduling::decide_on(&self.placement, &incoming, node))
            {
                self.bind(model, index, node, NodeSet::from_iter([node]));
                any = true;
            } else {
                self.placement.bind(node, occupant);
            }
        }
        any
    }

    /// Makes a pod wait on a node for the end of others; those that are replacements themselves
    /// wait for another node.
    pub fn preempt(
        &mut self,
        model: &Model<'a>,
        index: ReplacementId,
        node: NodeId,
        victims: &[Victim],
    ) {
        let controller = self.replacements[index].controller;
        for victim in victims {
            match *victim {
                Victim::Candidate(victim) => {
                    let candidate = &model.candidates[victim];
                    self.fates[victim] = PodFate::Terminating(self.round);
                    let meta = &candidate.pod.metadata;
                    self.placement.terminate(node, &meta.namespace, &meta.name);
                    self.preempted.insert((controller, Preempted::Candidate(victim)));
                }
                Victim::Replacement(victim) => {
                    if let Some(occupant) = self.occupant(model, victim) {
                        self.placement.remove(node, occupant.namespace, occupant.name);
                    }
                    self.preempted.insert((
                        controller,
                        Preempted::Replacement(self.replacements[victim].controller),
                    ));
                    let replacement = &mut self.replacements[victim];
                    replacement.progress = Progress::Pending;
                    replacement.nodes = NodeSet::default();
                    (replacement.sure, replacement.reported, replacement.published) =
                        (false, false, false);
                }
            }
        }
        if let Some(occupant) = self.occupant(model, index) {
            self.placement.bind(node, occupant);
        }
        self.replacements[index].progress = Progress::Nominated { node };
        self.replacements[index].nodes = NodeSet::from_iter([node]);
        self.note_lows(model);
    }

    /// Ends a pod whose removal was accepted in this round.
    pub fn evict(&mut self, model: &Model<'a>, candidate: CandidateId) {
        self.fates[candidate] = PodFate::Terminating(self.round);
        let entry = &model.candidates[candidate];
        let meta = &entry.pod.metadata;
        self.placement.terminate(entry.node, &meta.namespace, &meta.name);
    }

    /// Puts a replacement on a node, one of those that it may be on.
    pub fn bind(&mut self, model: &Model<'a>, index: ReplacementId, node: NodeId, nodes: NodeSet) {
        let crashes = self.crashes(model, index, node);
        if let Some(occupant) = self.occupant(model, index) {
            let Replacement { controller, waiting, .. } = self.replacements[index];
            match waiting {
                Some(_) => self.placement.bind(node, occupant),
                None => {
                    self.placement.bind_with(node, occupant, &model.controllers[controller].load)
                }
            }
        }
        self.replacements[index].progress = Progress::Placed { node, crashes };
        self.replacements[index].nodes = nodes;
        self.replacements[index].retry = Retry::AtOnce;
        // A pod with a node is an event for those that want to be near it.
        for other in self.replacements.ids_where(|other| other.retry != Retry::AtOnce) {
            if let (Some(placed), Some(waits)) =
                (self.occupant(model, index), self.occupant(model, other))
                && scheduling::wants_to_be_near(&self.placement, &waits, &placed)
            {
                self.replacements[other].retry = Retry::AtOnce;
            }
        }
    }

    /// Notes which pods that find no node are not tried again by the scheduler when those that are
    /// ending are gone: no filter that refused them has their deletion among its events.
    pub fn note_tries(&mut self, model: &Model<'a>) {
        if !self.fates.iter().any(|fate| fate.is_terminating()) {
            return;
        }
        for index in self.replacements.ids() {
            if self.replacements[index].progress != Progress::Pending
                || self.replacements[index].retry != Retry::AtOnce
            {
                continue;
            }
            let Some(occupant) = self.occupant(model, index) else { continue };
            if !scheduling::wants_company(occupant.spec) {
                continue;
            }
            let incoming = Incoming {
                namespace: occupant.namespace,
                labels: occupant.labels,
                spec: occupant.spec,
            };
            let decisions = scheduling::decide_all(&self.placement, &incoming);
            let lasting = |decision: &Decision| matches!(decision, Decision::Refused(refusal) if !refusal.ends_with_pods());
            if decisions.keys().all(lasting) {
                self.replacements[index].retry = Retry::Tried;
            }
        }
    }

    /// Whether a port that a replacement binds is taken on a node, or it certainly does not run
    /// there for another reason.
    pub fn crashes(&self, model: &Model<'a>, index: ReplacementId, node: NodeId) -> bool {
        let controller = &model.controllers[self.replacements[index].controller];
        controller.obstacle(node).is_some_and(|obstacle| obstacle.certain)
            || self.port_taken(&controller.ports, node)
    }

    fn port_taken(&self, ports: &[BoundPort], node: NodeId) -> bool {
        !ports.is_empty()
            && self.placement.node(node).occupants().any(|occupant| {
                !occupant.terminating
                    && host_ports::bound(occupant.spec)
                        .iter()
                        .any(|taken| ports.iter().any(|port| host_ports::collide(port, taken)))
            })
    }

    /// The nodes on which it is so.
    pub fn crashing(&self, model: &Model<'a>, index: ReplacementId, nodes: &NodeSet) -> NodeSet {
        let controller = &model.controllers[self.replacements[index].controller];
        match controller.ports.is_empty() && controller.obstacles.is_empty() {
            true => NodeSet::default(),
            false => nodes.iter().filter(|node| self.crashes(model, index, *node)).collect(),
        }
    }

    /// A replacement as the filters see it before it is placed.
    pub fn incoming(&self, model: &Model<'a>, index: ReplacementId) -> Option<Incoming<'a>> {
        let Occupant { namespace, labels, spec, .. } = self.occupant(model, index)?;
        Some(Incoming { namespace, labels, spec })
    }

    /// A replacement as the filters see it once it is placed.
    pub fn occupant(&self, model: &Model<'a>, index: ReplacementId) -> Option<Occupant<'a>> {
        let replacement = &self.replacements[index];
        if let Some(waiting) = replacement.waiting {
            let pod = model.waiting[waiting].pod;
            return Some(Occupant {
                namespace: &pod.metadata.namespace,
                name: &pod.metadata.name,
                labels: &pod.metadata.labels,
                spec: &pod.spec,
                terminating: false,
            });
        }
        let template = model.controllers[replacement.controller].template?;
        let name = replacement
            .replaces
            .and_then(|candidate| model.names.get(candidate))
            .map_or("", String::as_str);
        Some(Occupant {
            namespace: template.namespace,
            name,
            labels: template.labels,
            spec: template.spec,
            terminating: false,
        })
    }

    /// The nodes that take a pod, by what is assumed of what is not known.
    pub fn taking(model: &Model<'a>, decisions: &Decisions) -> NodeSet {
        let mut taking = NodeSet::default();
        for (_, nodes) in decisions.iter().filter(|(decision, _)| Self::takes(model, decision)) {
            taking.add(nodes);
        }
        taking
    }

    /// Whether a node takes a pod, by what is assumed of what is not known.
    pub fn takes(model: &Model<'a>, decision: &Decision) -> bool {
        match decision {
            Decision::Fits => true,
            Decision::Refused(_) => false,
            Decision::Unknown(_) => !model.assume.worst(Class::Nodes),
        }
    }
}
