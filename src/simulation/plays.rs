//! How often a drain is played, and how.
//!
//! Where few choices are open each way is played once, and the answer is exact. Else they fall by
//! chance, as the scheduler would take its nodes, until plays tell nothing new. Some plays more
//! look for what seldom happens by chance: replacements land on any node that takes them, or where
//! that hurts those of one workload most.

mod facts;

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use foldhash::HashSet;

use crate::document::gap::Gap;
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::scheduling::{
    self, Decision, Decisions, Incoming, NodeSet, Placement, Preferences, Prepared,
};
use crate::kubernetes::workloads::Owner;
use crate::kubernetes::{host_ports, selectors};

use self::facts::facts;
use super::chooser::Chooser;
use super::ids::{ControllerId, List, ReplacementId};
use super::model::{Controller, DeletionBlocker, Model};
use super::pending::{self, PendingRival};
use super::play::Play;
use super::state::{State, TerminationGrace};

/// Up to so many ways are played one by one.
const LISTED: usize = 24;

/// So many plays where a few suffice.
const QUICK: usize = 3;

/// So many plays at least, and at most, where chance decides. Of a large drain fewer do: each tells
/// of more pods.
const DRAWN: std::ops::RangeInclusive<usize> = 12..=40;

/// Up to so many pods a drain gets all of its plays.
const SMALL: usize = 100;

/// After so many plays in a row that tell nothing new the answer is steady.
const STEADY: usize = 8;

/// So many plays in which replacements land anywhere.
const ANYWHERE: usize = 12;

/// So many workloads at most get a play of their own in which all goes against them.
const AGAINST: usize = 8;

/// How replacements find their nodes in a play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// On those that the scheduler scores best, or up to so many points below.
    Scored(i64),
    /// The same, but chance always falls against the replacements of one controller.
    Unlucky(ControllerId),
    /// On any that takes them.
    Anywhere,
    /// So that it hurts the replacements of one controller most.
    Against(ControllerId),
}

/// What plays came to.
#[derive(Debug)]
pub struct Played<'a> {
    /// The last moment of each play.
    pub final_states: Vec<State<'a>>,
    /// What the scheduler's filters could not decide.
    pub gaps: BTreeSet<Gap>,
    /// Namespace and name of pods that may be preempted and do not take part yet.
    pub victims: BTreeSet<(String, String)>,
}

/// A drain, and what its plays have in common.
pub struct Plays<'a, 'b> {
    pub(super) model: &'b Model<'a>,
    pub(super) drained: NodeSet,
    /// The nodes that later drains take.
    pub(super) later: NodeSet,
    /// Pods that take no part and may take a place.
    pub(super) pending_rivals: Vec<PendingRival<'a>>,
    /// The controllers whose replacements may find a node or not, by where the others go.
    open: Vec<ControllerId>,
    /// Whether it makes no difference where replacements go.
    pub(super) order_independent: bool,
    /// The replacements of each controller, as the scheduler's filters read them.
    prepared: List<ControllerId, OnceCell<Prepared<'a>>>,
    /// The same, asking for no room.
    weightless: List<ControllerId, OnceCell<Prepared<'a>>>,
    /// The nodes that take a replacement of each controller before any other is placed.
    at_first: List<ControllerId, OnceCell<NodeSet>>,
    /// What the replacements of each controller prefer.
    preferences: List<ControllerId, OnceCell<Preferences>>,
    /// The controllers whose replacements find room wherever the scheduler's scores put the others.
    /// That they may not where others are packed in a way that no scheduler would choose is no
    /// news.
    roomy: List<ControllerId, bool>,
    pub(super) gaps: RefCell<BTreeSet<Gap>>,
    pub(super) victims: RefCell<BTreeSet<(String, String)>>,
}

/// Plays the drain as often as it takes.
pub fn play<'a>(model: &Model<'a>) -> Played<'a> {
    let mut plays = Plays::new(model);
    let mut final_states = plays.usual();
    if !plays.order_independent && !model.effort.quick {
        let controllers = model.controllers.ids();
        plays.roomy =
            controllers.map(|controller| !lacks_room(&final_states, controller)).collect();
        final_states.extend(plays.unusual());
    }
    Played { final_states, gaps: plays.gaps.into_inner(), victims: plays.victims.into_inner() }
}

/// Whether a replacement of a controller found no node in some play, or only by preemption.
fn lacks_room(final_states: &[State<'_>], controller: ControllerId) -> bool {
    final_states.iter().any(|end| {
        let mut replacements = end.replacements.iter();
        replacements.any(|new| new.controller == controller && new.progress.waits())
            || end.preempted.iter().any(|(preempting, _)| *preempting == controller)
    })
}

impl<'a, 'b> Plays<'a, 'b> {
    /// What the plays of this drain have in common.
    pub fn new(model: &'b Model<'a>) -> Self {
        let mut plays = Self::for_one_look(model);
        let pending_rivals = pending::pending_rivals(model);
        plays.open = open(model, &plays.prepared, &pending_rivals);
        if !plays.open.is_empty() {
            plays.pending_rivals = pending_rivals;
        }
        plays.order_independent =
            model.waiting.is_empty() && model.later.is_empty() && plays.open.is_empty();
        plays
    }

    /// The same without a look at what is open, which pays only where there are many plays. Pods
    /// that take no part are left out.
    pub fn for_one_look(model: &'b Model<'a>) -> Self {
        Self {
            drained: model.nodes.iter().copied().collect(),
            later: model.later.iter().copied().collect(),
            order_independent: false,
            open: Vec::new(),
            pending_rivals: Vec::new(),
            prepared: model.controllers.map(|_| OnceCell::new()),
            at_first: model.controllers.map(|_| OnceCell::new()),
            preferences: model.controllers.map(|_| OnceCell::new()),
            roomy: model.controllers.map(|_| false),
            weightless: model.controllers.map(|_| OnceCell::new()),
            gaps: RefCell::default(),
            victims: RefCell::default(),
            model,
        }
    }

    /// The moment that a moment outside of a drain comes to rest in, as the scheduler would have
    /// it.
    pub fn settled(&self, mut state: State<'a>, play: usize) -> State<'a> {
        Play::new(self, Strategy::Scored(0), &mut Chooser::drawn(seed(play))).settle(&mut state);
        state
    }

    /// What the replacements of a controller prefer.
    pub(super) fn preferences(
        &self,
        controller: ControllerId,
        incoming: &Incoming<'a>,
    ) -> &Preferences {
        self.preferences[controller].get_or_init(|| {
            let owner = &self.model.controllers[controller].owner;
            let replicated = matches!(owner, Owner::ReplicaSet { .. } | Owner::StatefulSet(_));

            let load = &self.model.controllers[controller].load;
            Preferences::new(&self.model.placement, incoming, load, &self.drained, replicated)
        })
    }

    /// The nodes that take a replacement of a controller, or may.
    pub(super) fn taking(
        &self,
        placement: &Placement<'a>,
        controller: ControllerId,
        incoming: &Incoming<'a>,
    ) -> Rc<Decisions> {
        scheduling::taking(placement, self.prepared(controller, incoming))
    }

    fn prepared(&self, controller: ControllerId, incoming: &Incoming<'a>) -> &Prepared<'a> {
        prepared(self.model, &self.prepared, controller, incoming)
    }

    /// The nodes that take a replacement of a controller before any other is placed.
    pub(super) fn taking_at_first(
        &self,
        controller: ControllerId,
        incoming: &Incoming<'a>,
    ) -> &NodeSet {
        self.at_first[controller].get_or_init(|| {
            State::taking(self.model, &self.taking(&self.model.placement, controller, incoming))
        })
    }

    /// The nodes that would take a replacement if they were not full; none where it may really find
    /// no room.
    pub(super) fn but_for_room(
        &self,
        state: &State<'a>,
        index: ReplacementId,
        incoming: &Incoming<'a>,
    ) -> NodeSet {
        let replacement = &state.replacements[index];
        if !self.roomy[replacement.controller] || replacement.waiting.is_some() {
            return NodeSet::default();
        }
        let weightless =
            self.weightless[replacement.controller].get_or_init(|| Prepared::weightless(incoming));
        let open = State::taking(self.model, &scheduling::taking(&state.placement, weightless));
        scheduling::full(&state.placement, self.prepared(replacement.controller, incoming), &open)
    }

    /// One play from the start of the drain to its end.
    fn once(&self, strategy: Strategy, chooser: &mut Chooser) -> State<'a> {
        let start = start(self.model, chooser);
        Play::new(self, strategy, chooser).drain(start)
    }

    /// Plays as the scheduler would have it: all of them, or until they tell nothing new.
    fn usual(&self) -> Vec<State<'a>> {
        if self.model.effort.quick {
            return self.listed(Strategy::Scored(0), QUICK).unwrap_or_else(|| {
                let drawn = |play| self.once(Strategy::Scored(0), &mut Chooser::drawn(seed(play)));
                (0..QUICK).map(drawn).collect()
            });
        }
        self.listed(Strategy::Scored(0), LISTED).unwrap_or_else(|| self.drawn())
    }

    /// One play for each way that the drain can go; `None` where there are more than so many.
    fn listed(&self, strategy: Strategy, most: usize) -> Option<Vec<State<'a>>> {
        let mut chooser = Chooser::listed();
        let mut final_states = vec![self.once(strategy, &mut chooser)];
        if chooser.ways() > most {
            return None;
        }
        while chooser.advance() {
            if final_states.len() == most {
                return None;
            }
            final_states.push(self.once(strategy, &mut chooser));
        }
        Some(final_states)
    }

    /// Plays by chance, until they tell nothing new; and some in which all chance is against one
    /// controller.
    fn drawn(&self) -> Vec<State<'a>> {
        let mut told = HashSet::default();
        let mut news = 0;
        let mut final_states = Vec::new();
        let (least, most) = (self.fewer(*DRAWN.start()), self.fewer(*DRAWN.end()));
        while final_states.len() < most
            && (final_states.len() < least || final_states.len() - news < STEADY)
        {
            // What a node has besides, such as images, may make up for a few points.
            let leeway = [0, 0, 4, 20][final_states.len() % 4];
            let end =
                self.once(Strategy::Scored(leeway), &mut Chooser::drawn(seed(final_states.len())));
            let before = told.len();
            told.extend(facts(self.model, &end));
            final_states.push(end);
            if told.len() > before {
                news = final_states.len();
            }
        }
        let unlucky = self.open.iter().take(self.fewer(AGAINST));
        final_states.extend(unlucky.map(|controller| {
            self.once(
                Strategy::Unlucky(*controller),
                &mut Chooser::drawn(seed(500 + usize::from(*controller))),
            )
        }));
        final_states
    }

    /// Plays that look for what seldom happens by chance.
    fn unusual(&self) -> Vec<State<'a>> {
        let anywhere = std::iter::repeat_n(Strategy::Anywhere, self.fewer(ANYWHERE));
        let against = self.at_stake().into_iter().take(self.fewer(AGAINST)).map(Strategy::Against);
        anywhere
            .chain(against)
            .enumerate()
            .map(|(index, strategy)| State {
                unusual: true,
                ..self.once(strategy, &mut Chooser::drawn(seed(1000 + index)))
            })
            .collect()
    }

    /// How many of so many plays a drain of this size gets.
    fn fewer(&self, plays: usize) -> usize {
        (plays * SMALL / self.model.candidates.len().max(SMALL)).max(2)
    }

    /// The controllers whose replacements others can harm, first those on which more than they
    /// depends.
    fn at_stake(&self) -> Vec<ControllerId> {
        let model = self.model;
        let mut controllers: Vec<ControllerId> =
            model.controllers.ids_where(|controller| controller.template.is_some());
        controllers.sort_by_key(|controller| {
            let entry = &model.controllers[*controller];
            let guarded =
                model.budgets.iter().any(|budget| budget.controllers.contains(controller));
            let called = model
                .hooks
                .iter()
                .filter_map(|hook| hook.backend)
                .any(|backend| model.backends[backend].controllers.contains(controller));
            std::cmp::Reverse((
                called,
                !entry.ports.is_empty() || !entry.obstacles.is_empty(),
                guarded,
            ))
        });
        controllers
    }
}

pub(super) fn seed(play: usize) -> u64 {
    u64::try_from(play).unwrap_or(0) + 1
}

/// The moment before the drain, with what is not known of it decided.
fn start<'a>(model: &Model<'a>, chooser: &mut Chooser) -> State<'a> {
    let mut blockers = model.candidates.iter().flat_map(|candidate| &candidate.deletion_blockers);
    let unfamiliar = blockers.any(DeletionBlocker::is_uncertain);
    let disrupted = model.budgets.iter().any(|budget| {
        !budget.budget.status.disrupted_pods.is_empty() || !budget.starting.is_empty()
    });
    let others_act = !(unfamiliar || disrupted) || !chooser.either();
    let termination_grace = termination_grace(model, chooser);
    let mut state = State::new(model, others_act, termination_grace);
    state.operators_deny =
        model.candidates.iter().any(|pod| pod.removal.may_be_denied()) && chooser.either();
    state.judges_refuse =
        model.candidates.iter().any(|candidate| candidate.removal.judged_by.is_some())
            && chooser.either();
    state.new_templates_fail =
        model.controllers.iter().any(|controller| controller.untried) && chooser.either();
    // Who is made first matters where a quota has no room for all.
    let mut left: Vec<ControllerId> = model
        .controllers
        .ids()
        .filter(|controller| {
            model.quotas.iter().any(|rationed| rationed.controllers.contains(controller))
        })
        .collect();
    while !left.is_empty() {
        state.order.push(left.remove(chooser.pick(left.len())));
    }
    state
}

/// How long the last backends of webhooks still answer.
fn termination_grace(model: &Model<'_>, chooser: &mut Chooser) -> TerminationGrace {
    if !model.last_backends_make_way() {
        return TerminationGrace::No;
    }
    let asked_twice = model.controllers.iter().any(|it| it.start.calls_webhooks_twice());
    let ways = [TerminationGrace::No, TerminationGrace::UntilBound, TerminationGrace::UntilCreated];
    ways[chooser.pick(if asked_twice { 3 } else { 2 })]
}

/// A replacement of a controller, read when it is first asked for.
fn prepared<'p, 'a>(
    model: &Model<'a>,
    all: &'p List<ControllerId, OnceCell<Prepared<'a>>>,
    controller: ControllerId,
    incoming: &Incoming<'a>,
) -> &'p Prepared<'a> {
    let read = || Prepared::with(incoming, &model.controllers[controller].load);
    all[controller].get_or_init(|| read().among(all.iter().filter_map(OnceCell::get)))
}

/// The controllers whose replacements may fare one way or the other, by where those of all
/// controllers and the pending rivals go.
fn open<'a>(
    model: &Model<'a>,
    read: &List<ControllerId, OnceCell<Prepared<'a>>>,
    pending_rivals: &[PendingRival<'a>],
) -> Vec<ControllerId> {
    let demand = Demand::new(model, pending_rivals);
    let open = demand
        .made
        .iter()
        .filter(|(controller, template)| !demand.is_decided(model, read, *controller, template));
    open.map(|(controller, _)| *controller).collect()
}

/// All that may want a node.
struct Demand<'r, 'a> {
    /// What the controllers make.
    made: Vec<(ControllerId, Incoming<'a>)>,
    pending_rivals: &'r [PendingRival<'a>],
    /// What all of them request.
    load: Load<'a>,
}

impl<'r, 'a> Demand<'r, 'a> {
    fn new(model: &Model<'a>, pending_rivals: &'r [PendingRival<'a>]) -> Self {
        let made: Vec<(ControllerId, Incoming<'a>)> = model
            .controllers
            .with_ids()
            .filter(|(_, controller)| controller.when.is_some() || controller.unknown)
            .filter_map(|(id, controller)| Some((id, controller.template?)))
            .collect();
        let mut load = Load::default();
        for (controller, _) in &made {
            let pods = model
                .candidates
                .iter()
                .filter(|candidate| candidate.controller == Some(*controller))
                .count();
            load.add(&model.controllers[*controller].load, pods);
        }
        pending_rivals.iter().for_each(|pending_rival| load.add(&pending_rival.load, 1));
        Self { made, pending_rivals, load }
    }

    /// Whether the replacements of a controller fare the same wherever all others go.
    fn is_decided(
        &self,
        model: &Model<'a>,
        read: &List<ControllerId, OnceCell<Prepared<'a>>>,
        controller: ControllerId,
        template: &Incoming<'a>,
    ) -> bool {
        let entry = &model.controllers[controller];
        if !entry.ports.is_empty()
            || !entry.obstacles.is_empty()
            || scheduling::wants_more_than_room(template.spec)
        {
            return false;
        }
        if self
            .made
            .iter()
            .any(|(other, there)| *other != controller && mind_each_other(template, there))
        {
            return false;
        }
        if self.pending_rivals.iter().any(|pending_rival| pending_rival.is_minded_by(template)) {
            return false;
        }
        let decisions = scheduling::decide_all_of(
            &without(model, entry),
            prepared(model, read, controller, template),
        );
        let nodes = State::taking(model, &decisions);
        // A drained node takes some back once pods of their kind are gone.
        let mut sooner_or_later = nodes.clone();
        for (decision, more) in &decisions {
            if matches!(decision, Decision::Refused(refusal) if refusal.resolvable) {
                sooner_or_later.add(more);
            }
        }
        let (elsewhere, drained) = sooner_or_later.split(&model.nodes.iter().copied().collect());
        if !elsewhere.is_empty() && !drained.is_empty() {
            return false;
        }
        fares_the_same(model, entry, template, &nodes, &self.load)
    }
}

/// Who is where once the pods of a controller on the drained nodes have ended.
fn without<'a>(model: &Model<'a>, controller: &Controller<'a>) -> Placement<'a> {
    let mut placement = model.placement.clone();
    for candidate in controller.members.iter().map(|member| &model.candidates[*member]) {
        let meta = &candidate.pod.metadata;
        match candidate.deletion_blockers.is_empty() {
            true => drop(placement.remove(candidate.node, &meta.namespace, &meta.name)),
            false => drop(placement.terminate(candidate.node, &meta.namespace, &meta.name)),
        }
    }
    placement
}

/// Whether the replacements of a controller fare the same wherever all that are made go, where
/// `nodes` take the first of them.
fn fares_the_same(
    model: &Model<'_>,
    controller: &Controller<'_>,
    template: &Incoming<'_>,
    nodes: &NodeSet,
    all: &Load<'_>,
) -> bool {
    let placement = &model.placement;
    let one = std::slice::from_ref(nodes);
    if !scheduling::minds_others(template.spec) {
        return placement.keeps_room_for(&controller.load, one, 0, all);
    }
    // A single one minds those alone that stay where they are.
    let more = controller.members.len().saturating_sub(1);
    if more == 0 {
        let for_good = nodes.is_empty()
            && !(controller.preempts && controller.priority > model.before.lowest_priority());
        return for_good || placement.keeps_room_for(&controller.load, one, 0, all);
    }
    let Some(key) = keeps_apart_by(template) else { return false };
    if placement.have_room_for(nodes, all) {
        return true;
    }
    // Each closes at most its own domain to the next.
    let drained: NodeSet = model.nodes.iter().copied().collect();
    let domains = placement.domains(key);
    let open: Vec<&NodeSet> =
        domains.values().filter(|domain| !domain.split(nodes).1.is_empty()).collect();
    open.iter().all(|domain| domain.split(&drained).1.is_empty()) && {
        let open: Vec<NodeSet> = open.into_iter().map(|domain| domain.split(nodes).1).collect();
        placement.keeps_room_for(&controller.load, &open, more, all)
    }
}

/// Whether the presence of one pod on a node can matter to the other by spread, affinity or ports.
pub(super) fn related(one: &Incoming<'_>, other: &Incoming<'_>) -> bool {
    mind_each_other(one, other) || ports_collide(one, other)
}

/// The same for pods that bind no ports.
fn mind_each_other(one: &Incoming<'_>, other: &Incoming<'_>) -> bool {
    spread_by(one, other) || spread_by(other, one) || tied(one, other) || tied(other, one)
}

/// The topology key by which alike pods keep each other apart, where it is only one: how many of
/// them find a place then does not depend on the order or the choice.
fn keeps_apart_by<'a>(pod: &Incoming<'a>) -> Option<&'a str> {
    let affinity = &pod.spec.affinity;
    if !affinity.pod_affinity.required_during_scheduling_ignored_during_execution.is_empty() {
        return None;
    }
    let constraints = pod.spec.topology_spread_constraints.iter();
    let hard = constraints.filter(|constraint| constraint.when_unsatisfiable == "DoNotSchedule");
    let terms = &affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution;
    let mut keys: BTreeSet<&str> = hard
        .map(|constraint| constraint.topology_key.as_str())
        .chain(terms.iter().map(|term| term.topology_key.as_str()))
        .collect();
    keys.pop_first().filter(|_| keys.is_empty())
}

/// Whether a hard spread constraint of `other` counts `one`.
pub(super) fn spread_by(one: &Incoming<'_>, other: &Incoming<'_>) -> bool {
    let counts = |selector: &crate::cluster::objects::LabelSelector| {
        selectors::matches(selector, one.labels)
    };
    one.namespace == other.namespace
        && other.spec.topology_spread_constraints.iter().any(|constraint| {
            constraint.when_unsatisfiable == "DoNotSchedule"
                && constraint.label_selector.as_ref().is_some_and(counts)
        })
}

/// Whether a required affinity or anti-affinity term of `other` can mean `one`.
fn tied(one: &Incoming<'_>, other: &Incoming<'_>) -> bool {
    let affinity = &other.spec.affinity;
    let near = &affinity.pod_affinity.required_during_scheduling_ignored_during_execution;
    let apart = &affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution;
    near.iter().chain(apart).any(|term| {
        let selector = term.label_selector.as_ref();
        selector.is_some_and(|selector| selectors::matches(selector, one.labels))
    })
}

fn ports_collide(one: &Incoming<'_>, other: &Incoming<'_>) -> bool {
    let ports = host_ports::bound(other.spec);
    !ports.is_empty()
        && host_ports::bound(one.spec)
            .iter()
            .any(|port| ports.iter().any(|taken| host_ports::collide(port, taken)))
}

#[cfg(test)]
mod tests;
