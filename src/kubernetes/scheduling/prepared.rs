//! A pod that is placed again and again, with what is known of it already.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use super::load::Load;
use super::node_ports::{self, HostPort};
use super::resources_fit::Amounts;
use super::{Decision, Decisions, Incoming, NodeChoice, NodeSet, NodeState, Placement};
use crate::cluster::ids::NodeId;

/// A pod to be placed, with what the filters read of it alone.
#[derive(Debug)]
pub struct Prepared<'a> {
    pub(super) incoming: Incoming<'a>,
    pub(super) choice: NodeChoice,
    pub(super) requests: Amounts<'a>,
    pub(super) ports: Vec<HostPort<'a>>,
    pub(super) alone: Rc<Alone>,
    /// What all filters said last.
    said: RefCell<Option<Said>>,
}

/// What the nodes alone said, to all pods of which those filters read the same.
#[derive(Debug, Default)]
pub(super) struct Alone {
    /// At first, and of which placement.
    pub(super) at_first: OnceCell<(Rc<()>, Rc<Decisions>)>,
    /// Of the placements that were asked about last: the one before the drain, and one that goes on
    /// from there.
    latest: RefCell<Vec<Latest>>,
}

/// What all filters said of a placement.
#[derive(Debug)]
struct Said {
    origin: Rc<()>,
    version: usize,
    decisions: Rc<Decisions>,
}

/// What the nodes alone said of a placement; refusals are left out.
#[derive(Debug)]
struct Latest {
    origin: Rc<()>,
    version: usize,
    decisions: Decisions,
}

impl<'a> Prepared<'a> {
    /// Reads what follows from the pod alone.
    pub fn new(incoming: &Incoming<'a>) -> Self {
        Self::with(incoming, &Load::of(incoming))
    }

    /// The same of a pod whose load is known.
    pub fn with(incoming: &Incoming<'a>, load: &Load<'a>) -> Self {
        Self {
            incoming: *incoming,
            choice: NodeChoice::of(incoming.spec),
            requests: load.requests.clone(),
            ports: node_ports::declared(incoming.spec),
            alone: Rc::default(),
            said: RefCell::default(),
        }
    }

    /// The same pod, asking for no room.
    pub fn weightless(incoming: &Incoming<'a>) -> Self {
        Self { requests: Amounts::new(), ..Self::new(incoming) }
    }

    /// The same pod, which has in common with one of the others what the nodes alone say.
    pub fn among<'o>(self, others: impl Iterator<Item = &'o Self>) -> Self
    where
        'a: 'o,
    {
        let mut others = others.filter(|other| self.asks_the_same_of_a_node(other));
        let alone = others.next().map(|other| other.alone.clone());
        Self { alone: alone.unwrap_or_default(), ..self }
    }

    /// Whether each node alone says the same to both pods. Ports are rare, and make a pod unlike
    /// most.
    pub fn asks_the_same_of_a_node(&self, other: &Self) -> bool {
        let without_ports = self.ports.is_empty() && other.ports.is_empty();
        without_ports && self.requests == other.requests && self.choice == other.choice
    }

    /// What `ask` says, unless that is known of this very placement.
    pub(super) fn said_of(
        &self,
        placement: &Placement<'_>,
        ask: impl FnOnce() -> Decisions,
    ) -> Rc<Decisions> {
        let origin = &placement.first.origin;
        if let Some(said) = &*self.said.borrow()
            && Rc::ptr_eq(&said.origin, origin)
            && said.version == placement.version
        {
            return said.decisions.clone();
        }
        let decisions = Rc::new(ask());
        *self.said.borrow_mut() = Some(Said {
            origin: origin.clone(),
            version: placement.version,
            decisions: decisions.clone(),
        });
        decisions
    }

    /// What `ask` says of the nodes as they are, where only those are asked that have changed since
    /// the last time; refusals are left out.
    pub(super) fn latest<'n>(
        &self,
        placement: &Placement<'n>,
        first: &Decisions,
        ask: impl Fn(&NodeState<'n>) -> Decision,
    ) -> Decisions {
        let origin = &placement.first.origin;
        let mut latest = self.alone.latest.borrow_mut();
        latest.retain(|known| Rc::ptr_eq(&known.origin, origin));
        // The last one is the nearest, if this placement comes from it at all.
        let known = latest
            .iter()
            .enumerate()
            .rev()
            .find_map(|(place, known)| Some((placement.changed_since(known.version)?, place)));
        let (changed, mut decisions) = match known {
            Some((changed, place)) => (changed, latest.remove(place).decisions),
            None => (placement.differing.clone(), first.clone()),
        };
        for nodes in decisions.values_mut() {
            nodes.subtract(&changed);
        }
        let mut fits = NodeSet::default();
        for node in changed.iter() {
            match ask(placement.node(node)) {
                Decision::Fits => fits.insert(node),
                Decision::Refused(_) => {}
                unknown => decisions.entry(unknown).or_default().insert(node),
            }
        }
        decisions.entry(Decision::Fits).or_default().add(&fits);
        decisions.retain(|decision, nodes| {
            !nodes.is_empty() && !matches!(decision, Decision::Refused(_))
        });
        latest.truncate(1);
        latest.push(Latest {
            origin: origin.clone(),
            version: placement.version,
            decisions: decisions.clone(),
        });
        decisions
    }
}

/// Puts a node to those of which the same is said.
pub(super) fn put(decisions: &mut Decisions, node: NodeId, decision: Decision) {
    if decisions.get(&decision).is_some_and(|nodes| nodes.contains(node)) {
        return;
    }
    decisions.values_mut().for_each(|nodes| nodes.remove(node));
    decisions.entry(decision).or_default().insert(node);
    decisions.retain(|_, nodes| !nodes.is_empty());
}
