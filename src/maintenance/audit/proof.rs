//! Proves lasting fixes by simulating the events that they affect.
//!
//! The fixes of a risk are applied together to a copy of the cluster, as a user would. A fix that
//! does not help, or that makes any outcome worse, gives way to the next candidate of its hazard.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::checks::risks::Hazard;
use crate::checks::risks::text::{MANY_EVENTS, describe_occasion};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{ObjectRef, Severity};
use crate::document::risk::Cause;
use crate::fixes::{Cost, Fix, lasting};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::node_pool;
use crate::what_if;

use super::events::{Depth, Evaluator, Event, Outcomes, is_lasting, weight};

/// In a cluster of up to this many pods, each cure is checked against all events.
const SMALL_CLUSTER: usize = 1000;

/// The number of placements of new pods with which a fix must work.
const SEEDS: usize = 3;

/// The number of rounds in which a fix that fails is replaced. After them it is dropped.
const MAX_REPLACEMENTS: usize = 4;

const MAX_ROUNDS: usize = 8;

/// A change to simulate.
#[derive(Clone, Debug)]
pub(super) struct Candidate {
    pub fix: Fix,
    /// The node of which it adds a copy.
    pub node_like: Option<String>,
}

/// The search for the fix of one hazard.
pub(super) struct Attempt<'h> {
    pub hazard: &'h Hazard,
    pub current: Candidate,
    /// The number of candidates that failed before the current one.
    pub failures: usize,
    rest: VecDeque<Candidate>,
}

impl<'h> Attempt<'h> {
    /// Returns `None` without a candidate.
    pub(super) fn new(
        hazard: &'h Hazard,
        candidates: impl IntoIterator<Item = Candidate>,
    ) -> Option<Self> {
        let mut rest = VecDeque::from_iter(candidates);
        Some(Self { hazard, current: rest.pop_front()?, failures: 0, rest })
    }

    fn next(mut self) -> Option<Self> {
        Some(Self { current: self.rest.pop_front()?, failures: self.failures + 1, ..self })
    }

    fn changes(&self, object: &ObjectRef) -> bool {
        self.current
            .fix
            .workload
            .as_ref()
            .is_some_and(|it| crate::checks::workload_ref(it) == *object)
    }

    /// Returns whether a problem after the fix is the hazard, or takes its place.
    fn is_left(&self, after: &Problem) -> bool {
        let Hazard { cause, problems, .. } = self.hazard;
        let mut same =
            problems.iter().filter(|it| it.event == after.event && it.subject == after.subject);
        let is_alike = after.cause == *cause
            || (*cause, after.cause) == (Cause::OneReplica, Cause::SharedNode);
        after.finding.affects_verdict() && same.any(|_| is_alike)
    }
}

/// The indexes of the attempts that failed.
type Failed = BTreeSet<usize>;

fn check(failed: impl IntoIterator<Item = usize>) -> Result<(), Failed> {
    Some(Failed::from_iter(failed)).filter(|it| !it.is_empty()).map_or(Ok(()), Err)
}

pub(super) struct Prover<'a> {
    pub evaluator: &'a Evaluator<'a>,
    pub snapshot: &'a Snapshot,
    /// The events that were asked about.
    asked: BTreeSet<Event>,
    /// The problems without any fix, of the events that were evaluated so far.
    pub before: Outcomes,
}

impl<'a> Prover<'a> {
    pub(super) fn new(
        evaluator: &'a Evaluator<'a>,
        snapshot: &'a Snapshot,
        before: Outcomes,
    ) -> Self {
        Self { evaluator, snapshot, asked: before.keys().cloned().collect(), before }
    }

    pub(super) fn is_small(&self) -> bool {
        self.snapshot.pods.loaded().len() <= SMALL_CLUSTER
    }

    /// Returns the attempts that succeed together, and the problems with them. Unless `is_strict`,
    /// the fixes only have to help in a few simulations, which suits those without commands.
    pub(super) fn prove<'h>(
        &mut self,
        mut attempts: Vec<Attempt<'h>>,
        is_strict: bool,
    ) -> (Vec<Attempt<'h>>, Outcomes) {
        for round in 0..MAX_ROUNDS {
            if attempts.is_empty() {
                break;
            }
            let failed = match self.try_together(&attempts, is_strict) {
                Ok(after) => {
                    attempts.iter_mut().for_each(|it| self.add_trade(it, &after));
                    return (attempts, after);
                }
                Err(failed) => failed,
            };
            let next = attempts.into_iter().enumerate().filter_map(|(index, attempt)| match failed
                .contains(&index)
            {
                true => attempt.next().filter(|_| round < MAX_REPLACEMENTS),
                false => Some(attempt),
            });
            attempts = next.collect();
        }
        (Vec::new(), Outcomes::new())
    }

    fn try_together(
        &mut self,
        attempts: &[Attempt<'_>],
        is_strict: bool,
    ) -> Result<Outcomes, Failed> {
        let kinds = BTreeSet::from_iter(
            attempts.iter().flat_map(|it| &it.hazard.problems).map(|it| it.event),
        );
        let quick = |seed| {
            let cluster = self.apply(attempts, seed)?;
            let mut events = self.affected_events(attempts, &cluster);
            events.retain(|it| kinds.contains(&it.kind()));
            let after = self.evaluator.evaluate(&cluster, &events, Depth::Quick).0;
            self.check_cured(attempts, &after).map(|()| after)
        };
        if !is_strict {
            return quick(0);
        }
        for seed in (1..SEEDS).filter(|_| self.is_small()) {
            quick(seed)?;
        }
        let cluster = self.apply(attempts, 0)?;
        let mut events = self.affected_events(attempts, &cluster);
        // New pods take room that the workloads of any other node may need.
        events.extend(self.asked.iter().filter(|_| self.is_small()).cloned());
        let after = self.evaluator.evaluate(&cluster, &events, Depth::Full).0;
        self.check_cured(attempts, &after)?;
        events.retain(|it| !self.before.contains_key(it));
        self.before.extend(self.evaluator.evaluate(self.snapshot, &events, Depth::Full).0);
        let harmed = harmed_objects(&self.before, &after);
        check(
            (0..attempts.len())
                .filter(|index| harmed.iter().any(|it| attempts[*index].changes(it))),
        )?;
        // Nothing tells which fix harms another workload, so the less important half gives way.
        check((attempts.len() / 2..attempts.len()).filter(|_| !harmed.is_empty()))?;
        Ok(after)
    }

    fn apply(&self, attempts: &[Attempt<'_>], seed: usize) -> Result<Snapshot, Failed> {
        let (mut cluster, mut failed) = (self.snapshot.clone(), Failed::new());
        let mut applied = Vec::new();
        for (index, Attempt { current, .. }) in attempts.iter().enumerate() {
            // Hazards may share a fix, such as a new node or the change of a PDB.
            if applied.contains(&&current.fix.text) {
                continue;
            }
            match self.apply_one(&cluster, current, seed) {
                Some(changed) => {
                    cluster = changed;
                    applied.push(&current.fix.text);
                }
                None => failed.extend([index]),
            }
        }
        check(failed).map(|()| cluster)
    }

    fn apply_one(
        &self,
        cluster: &Snapshot,
        candidate: &Candidate,
        seed: usize,
    ) -> Option<Snapshot> {
        let actions = candidate.fix.simulated_actions().to_vec();
        let commands = PlanCommand::from_actions(&self.evaluator.options.kubectl, actions);
        let mut changed = what_if::apply_actions(cluster.clone(), &commands, seed).ok()?;
        if let Some(name) = &candidate.node_like {
            node_pool::add_node_like(&mut changed, cluster.nodes.find("", name)?, &[]);
        }
        // A replica that stays Pending, or that crashes, helps nobody.
        let unready = |cluster: &Snapshot, key: &WorkloadKey| {
            lasting::pods_of(cluster, key).filter(|it| !it.is_ready()).count()
        };
        let mut workloads = candidate.fix.workload.iter();
        workloads.all(|key| unready(&changed, key) <= unready(cluster, key)).then_some(changed)
    }

    /// Returns the events of the hazards, and those that stop a pod of a changed workload.
    fn affected_events(&self, attempts: &[Attempt<'_>], cluster: &Snapshot) -> BTreeSet<Event> {
        let is_group = |it: &&Event| matches!(it, Event::Failure(nodes) if nodes.len() > 1);
        let mut events = BTreeSet::from_iter(self.asked.iter().filter(is_group).cloned());
        for Attempt { hazard, current, .. } in attempts {
            let mut nodes =
                Vec::from_iter(hazard.problems.iter().filter_map(|it| it.node.as_deref()));
            if let Some(key) = &current.fix.workload {
                let pods =
                    lasting::pods_of(self.snapshot, key).chain(lasting::pods_of(cluster, key));
                nodes.extend(pods.filter_map(|it| it.node()));
                events.insert(Event::Rollout(key.clone()));
            }
            events.extend(nodes.into_iter().flat_map(Event::of_node));
        }
        events
    }

    fn check_cured(&self, attempts: &[Attempt<'_>], after: &Outcomes) -> Result<(), Failed> {
        let problems = Vec::from_iter(after.values().flatten());
        let is_left = |attempt: &Attempt<'_>| {
            problems.iter().any(|it| attempt.is_left(it) || self.takes_its_place(attempt, it))
        };
        check((0..attempts.len()).filter(|index| is_left(&attempts[*index])))
    }

    /// Returns whether the changed workload has a new problem that is as bad as its hazard.
    fn takes_its_place(&self, attempt: &Attempt<'_>, after: &Problem) -> bool {
        let same = attempt.hazard.problems.iter().filter(|it| it.event == after.event);
        attempt.changes(&after.subject)
            && same.map(weight).max().is_some_and(|worst| weight(after) >= worst)
            && self.is_new(after)
    }

    pub(super) fn is_new(&self, after: &Problem) -> bool {
        let key = |it: &Problem| (it.event, it.cause, it.subject.clone());
        after.finding.affects_verdict()
            && after.code != Code::NotAssessed
            && !self
                .before
                .values()
                .flatten()
                .any(|it| it.subject == after.subject && key(it) == key(after))
    }

    /// Adds the worst new problem of the changed workload to the costs of its fix, and any doubt.
    fn add_trade(&self, attempt: &mut Attempt<'_>, after: &Outcomes) {
        let costs = &attempt.current.fix.costs;
        let names_rollout = attempt.hazard.lead().event == EventKind::Rollout
            && costs.iter().any(|it| matches!(it, Cost::Trade(_)));
        let own =
            after.values().flatten().filter(|it| attempt.changes(&it.subject) && self.is_new(it));
        if let Some(worst) = own.max_by_key(|it| weight(it)).filter(|_| !names_rollout) {
            let text =
                format!("after that, {}{}", describe_occasion(worst, MANY_EVENTS), worst.message);
            attempt.current.fix.costs.push(Cost::Trade(text));
        }
        let kind = attempt.hazard.lead().event;
        let mut open =
            after.values().flatten().filter(|it| it.event == kind && it.code == Code::NotAssessed);
        if open.any(|it| it.subject == attempt.hazard.subject || it.subject.namespace.is_none()) {
            attempt
                .current
                .fix
                .costs
                .push(Cost::Trade("that holds only for what could be checked".to_owned()));
        }
    }
}

pub(super) fn is_same(one: &Problem, other: &Problem) -> bool {
    (one.event, &one.node, one.code, &one.object)
        == (other.event, &other.node, other.code, &other.object)
}

/// Returns whether a problem is gone, and nothing as bad took its place in its event.
pub(super) fn is_gone(problem: &Problem, after: &Outcomes) -> bool {
    let same_event = after.iter().filter(|(event, _)| {
        event.kind() == problem.event && (event.node() == problem.node.as_ref())
    });
    let mut others = same_event.flat_map(|(_, all)| all);
    !others.any(|it| {
        is_same(problem, it) || it.subject == problem.subject && weight(it) >= weight(problem)
    })
}

/// Returns the objects whose worst outcome in some kind of event gets worse.
pub(super) fn harmed_objects<'o>(
    before: &Outcomes,
    after: &'o Outcomes,
) -> BTreeSet<&'o ObjectRef> {
    let grade = |it: &Problem| (it.finding.severity, is_lasting(&it.finding));
    let mut worst: BTreeMap<(&ObjectRef, EventKind), (Severity, bool)> = BTreeMap::new();
    for problem in before.values().flatten() {
        let known = worst.entry((&problem.subject, problem.event)).or_insert(grade(problem));
        *known = grade(problem).max(*known);
    }
    let open = after.values().flatten().filter(|it| it.finding.affects_verdict());
    let worse = open
        .filter(|it| worst.get(&(&it.subject, it.event)).is_none_or(|known| grade(it) > *known));
    worse.map(|it| &it.subject).collect()
}
