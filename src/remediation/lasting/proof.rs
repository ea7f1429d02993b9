//! Proves lasting fixes by simulating the events that they affect.
//!
//! The fixes of a risk are applied together to a copy of the cluster, as a user would. A fix that
//! does not help, or that makes any outcome worse, gives way to the next candidate of its hazard.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::checks::results::ViewOptions;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::audit::{EventKind, Problem};
use crate::document::chart_goal::ChartGoal;
use crate::document::codes::Code;
use crate::document::finding::{ObjectRef, Severity};
use crate::document::fix::FixId;
use crate::document::risk::Cause;
use crate::fixes::{Cost, Fix, FixKind, lasting};
use crate::kubernetes::health;
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::remediation::risks::Hazard;
use crate::remediation::risks::causes::workload_key;
use crate::remediation::risks::text::{MANY_EVENTS, describe_occasion};
use crate::simulation::apply::node_pool;
use crate::what_if;

use super::events::{Depth, Evaluator, Event, Outcomes, is_lasting};
use super::release::ReleasePlan;

/// In a cluster of up to this many pods, each cure is checked against all events.
pub(crate) const SMALL_CLUSTER: usize = 1000;

/// The number of placements of new pods with which a fix must work.
const SEEDS: usize = 3;

/// The number of rounds in which a fix that fails is replaced. After them it is dropped.
const MAX_REPLACEMENTS: usize = 4;

const MAX_ROUNDS: usize = 8;

/// The number of replicas up to which the growth of a workload is simulated.
const MAX_SIMULATED_REPLICAS: i64 = 100;

/// A change to simulate.
#[derive(Clone, Debug)]
pub(crate) struct Candidate {
    pub fix: Fix,
    /// The node of which it adds a copy.
    pub node_like: Option<String>,
}

/// The search for the fix of one hazard.
pub(crate) struct Attempt<'h> {
    pub hazard: &'h Hazard,
    pub current: Candidate,
    /// The number of candidates that failed before the current one.
    pub failures: usize,
    rest: VecDeque<Candidate>,
}

impl<'h> Attempt<'h> {
    /// Returns `None` without a candidate.
    pub(crate) fn new(
        hazard: &'h Hazard,
        candidates: impl IntoIterator<Item = Candidate>,
    ) -> Option<Self> {
        let mut rest = VecDeque::from_iter(candidates);
        Some(Self { hazard, current: rest.pop_front()?, failures: 0, rest })
    }

    fn next(mut self) -> Option<Self> {
        Some(Self { current: self.rest.pop_front()?, failures: self.failures + 1, ..self })
    }

    /// Returns the workloads that have the hazard, and the one that the fix changes.
    fn workloads(&self) -> Vec<WorkloadKey> {
        let objects = self
            .hazard
            .problems
            .iter()
            .flat_map(|problem| [&problem.subject, &problem.finding.object]);
        objects.map(workload_key).chain(self.current.fix.workload.clone()).collect()
    }

    fn changes(&self, object: &ObjectRef) -> bool {
        self.current
            .fix
            .workload
            .as_ref()
            .is_some_and(|it| crate::checks::workload_ref(it) == *object)
    }
}

/// New findings of a view that do not disqualify a fix. They come with a scale-up and are fixed by
/// its values, or they clear up on their own.
pub(super) const TOLERATED_CODES: [Code; 5] = [
    Code::PdbMissing,
    Code::StrategyRecreate,
    Code::LeaderElectionDisabled,
    Code::LeaseHolderGone,
    Code::LeaseMissing,
];

/// The indexes of the attempts that failed.
type Failed = BTreeSet<usize>;

fn check(failed: impl IntoIterator<Item = usize>) -> Result<(), Failed> {
    let failed = Failed::from_iter(failed);
    if failed.is_empty() { Ok(()) } else { Err(failed) }
}

pub(crate) struct Simulation<'a> {
    pub evaluator: &'a Evaluator<'a>,
    pub snapshot: &'a Snapshot,
    /// The events that were asked about.
    asked: BTreeSet<Event>,
    /// The problems without any fix, of the events that were evaluated so far.
    pub before: Outcomes,
    /// The fixes that are known to do no harm, so that they only have to help.
    harmless: Vec<FixId>,
}

impl<'a> Simulation<'a> {
    pub(crate) fn new(
        evaluator: &'a Evaluator<'a>,
        snapshot: &'a Snapshot,
        before: Outcomes,
    ) -> Self {
        Self {
            evaluator,
            snapshot,
            asked: before.keys().cloned().collect(),
            before,
            harmless: Vec::new(),
        }
    }

    /// Skips the search for harm for the fixes that a plan has simulated.
    pub(crate) fn trust(&mut self, plan: &ReleasePlan) {
        self.harmless.clone_from(&plan.harmless);
    }

    pub(crate) fn is_small(&self) -> bool {
        self.snapshot.pods.loaded().len() <= SMALL_CLUSTER
    }

    /// Returns the attempts that succeed together, and the problems with them. Unless `is_strict`,
    /// the fixes only have to help in a few simulations, which suits those without commands.
    pub(crate) fn prove<'h>(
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
        // A quick run only decides whether these workloads are cured.
        let is_harmless =
            attempts.iter().all(|attempt| self.harmless.contains(&attempt.current.fix.id()));
        let restarted = attempts
            .iter()
            .filter(|attempt| !is_harmless || self.has_stall(&attempt.hazard.subject));
        let rollouts_of = Some(restarted.flat_map(Attempt::workloads).collect());
        let options = ViewOptions { rollouts_of, ..self.evaluator.options.clone() };
        let narrowed =
            Evaluator { options: &options, drain: self.evaluator.drain.clone(), ..*self.evaluator };
        let quick = |cluster: &Snapshot| {
            let mut events = self.affected_events(attempts, cluster);
            events.retain(|it| kinds.contains(&it.kind()));
            let after = narrowed.evaluate(cluster, &events, Depth::Quick).0;
            self.check_cured(attempts, &after).map(|()| after)
        };
        let cluster = self.apply(attempts, 0)?;
        if !is_strict {
            return quick(&cluster);
        }

        if is_harmless {
            let events = &self.affected_events(attempts, self.snapshot) & &self.asked;
            let after = narrowed.evaluate(&cluster, &events, Depth::Quick).0;
            return self.check_cured(attempts, &after).map(|()| after);
        }

        let has_same_pods =
            |other: &Snapshot| cluster.pods.loaded().iter().eq(other.pods.loaded().iter());
        let mut events = self.affected_events(attempts, &cluster);
        // A strategy that moves no pod has no other placements, and affects no other workload.
        let is_contained =
            attempts.iter().all(|attempt| attempt.current.fix.kind == FixKind::Strategy)
                && has_same_pods(self.snapshot);
        if self.is_small() && !is_contained {
            for seed in 1..SEEDS {
                let other = self.apply(attempts, seed)?;
                if !has_same_pods(&other) {
                    quick(&other)?;
                }
            }
            // New pods take room that the workloads of any other node may need.
            events.extend(self.asked.iter().cloned());
        }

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

    fn has_stall(&self, workload: &ObjectRef) -> bool {
        self.before.values().flatten().any(|problem| {
            problem.subject == *workload
                && matches!(problem.code, Code::RolloutStalls | Code::SurgePortCollision)
        })
    }

    fn apply(&self, attempts: &[Attempt<'_>], seed: usize) -> Result<Snapshot, Failed> {
        let (mut cluster, mut failed) = (self.snapshot.clone(), Failed::new());
        let mut applied = Vec::new();
        for (index, Attempt { current, .. }) in attempts.iter().enumerate() {
            // Hazards may share a fix, such as a new node or the change of a PDB.
            if applied.contains(&(current.fix.id(), current.fix.simulated_actions())) {
                continue;
            }
            match self.apply_one(&cluster, current, seed) {
                Some(changed) => {
                    cluster = changed;
                    applied.push((current.fix.id(), current.fix.simulated_actions()));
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
            lasting::pods_of(cluster, key).filter(|pod| !health::is_serving(cluster, pod)).count()
        };
        let mut workloads = candidate.fix.workload.iter();
        let changes_template = candidate.fix.restarts_pods();
        let holds = workloads.all(|key| {
            unready(&changed, key) <= unready(cluster, key)
                && (!changes_template
                    || self.ready_at_maximum(&changed, key) >= self.ready_at_maximum(cluster, key))
        });
        holds.then_some(changed)
    }

    /// Counts the Ready pods of a workload once its autoscaler asks for its maximum.
    fn ready_at_maximum(&self, cluster: &Snapshot, key: &WorkloadKey) -> Option<usize> {
        let replicas = find_autoscaler(cluster, key)?.spec.max_replicas.min(MAX_SIMULATED_REPLICAS);
        let scale = PlanCommand::new(
            &self.evaluator.options.kubectl,
            PlanAction::Scale { targets: key.into(), replicas, current: None },
        );
        let grown = what_if::apply_actions(cluster.clone(), [&scale], 0).ok()?;
        Some(lasting::pods_of(&grown, key).filter(|pod| health::is_serving(&grown, pod)).count())
    }

    /// Returns the events of the hazards, and those that stop a pod of a changed workload.
    fn affected_events(&self, attempts: &[Attempt<'_>], cluster: &Snapshot) -> BTreeSet<Event> {
        let mut problems = attempts.iter().flat_map(|attempt| &attempt.hazard.problems);
        if problems.all(Problem::is_standing) {
            return BTreeSet::from([Event::View]);
        }
        let is_about_all = |event: &&Event| match event {
            Event::Failure(nodes) => nodes.len() > 1,
            _ => **event == Event::View,
        };
        let mut events: BTreeSet<Event> = self.asked.iter().filter(is_about_all).cloned().collect();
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
            !attempt.hazard.is_cured(problems.iter().copied())
                || problems.iter().any(|problem| self.takes_its_place(attempt, problem))
        };
        check((0..attempts.len()).filter(|index| is_left(&attempts[*index])))
    }

    /// Returns whether the changed workload has a new problem that is as bad as its hazard.
    fn takes_its_place(&self, attempt: &Attempt<'_>, after: &Problem) -> bool {
        let mut same =
            attempt.hazard.problems.iter().filter(|own| own.event == after.event).peekable();
        let is_as_bad = same.peek().is_some() && same.all(|own| after.is_as_bad_as(own));
        let spreads =
            attempt.current.fix.goals.iter().any(|goal| matches!(goal, ChartGoal::Spread(_)));
        attempt.changes(&after.subject)
            && (is_as_bad
                || spreads && matches!(after.code, Code::RolloutStalls | Code::ReplicasShareNode))
            && self.is_new(after)
    }

    pub(crate) fn is_new(&self, after: &Problem) -> bool {
        let key = |it: &Problem| (it.event, it.cause, it.subject.clone());
        after.finding.affects_verdict()
            && after.code != Code::NotAssessed
            && !TOLERATED_CODES.contains(&after.code)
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
        if let Some(worst) = own.max_by_key(|problem| problem.rank()).filter(|_| !names_rollout) {
            let text =
                format!("after that, {}{}", describe_occasion(worst, MANY_EVENTS), worst.message);
            attempt.current.fix.costs.push(Cost::Trade(text));
        }
        let kind = attempt.hazard.lead().event;
        let mut open =
            after.values().flatten().filter(|it| it.event == kind && it.code == Code::NotAssessed);
        if open.any(|it| it.subject == attempt.hazard.subject || it.subject.namespace.is_none()) {
            let mut text = "that holds only for what could be checked".to_owned();
            if !self.snapshot.has_whole_lists() {
                text.push_str(". If the files hold the whole cluster, add --complete");
            }
            attempt.current.fix.costs.push(Cost::Trade(text));
        }
    }
}

/// Returns whether the event of a problem still has its finding, or one as bad for its workload.
pub(crate) fn is_still_reported(problem: &Problem, after: &Outcomes) -> bool {
    let is_same_event =
        |left: &&Problem| (left.event, &left.node) == (problem.event, &problem.node);
    after.values().flatten().filter(is_same_event).any(|left| {
        let is_as_bad = left.finding.affects_verdict()
            && left.code != Code::NotAssessed
            && left.is_as_bad_as(problem);
        problem.is_same(left) || left.subject == problem.subject && is_as_bad && left.node.is_some()
    })
}

/// Returns the objects whose worst outcome in some kind of event gets worse.
pub(crate) fn harmed_objects<'o>(
    before: &Outcomes,
    after: &'o Outcomes,
) -> BTreeSet<&'o ObjectRef> {
    let grade = |it: &Problem| (it.finding.severity, is_lasting(&it.finding));
    let mut worst: BTreeMap<(&ObjectRef, EventKind), (Severity, bool)> = BTreeMap::new();
    for problem in before.values().flatten() {
        let known = worst.entry((&problem.subject, problem.event)).or_insert(grade(problem));
        *known = grade(problem).max(*known);
    }
    let single = before.values().flatten().filter(|problem| problem.cause == Cause::OneReplica);
    let had_one_replica: BTreeSet<&ObjectRef> = single.map(|problem| &problem.subject).collect();
    let open = after.values().flatten().filter(|problem| {
        // Two replicas that a rollout may put on one node are no worse than one replica.
        let was_on_one_node =
            problem.code == Code::RolloutBreaksSpread && had_one_replica.contains(&problem.subject);
        // A spare replica that waits for a webhook is a risk of that webhook.
        let waits_for_webhook = problem.finding.stays_up
            && matches!(problem.cause, Cause::WebhookDown | Cause::WebhookDeadlock);
        // An unsafe answer hides what was not read, so a fix uncovers that.
        let is_uncovered = problem.finding.is_about_unread_lists;
        problem.finding.affects_verdict()
            && !TOLERATED_CODES.contains(&problem.code)
            && !waits_for_webhook
            && !is_uncovered
            && !was_on_one_node
    });
    let worse = open
        .filter(|it| worst.get(&(&it.subject, it.event)).is_none_or(|known| grade(it) > *known));
    worse.map(|it| &it.subject).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::checks::{new_finding, object_ref};
    use crate::document::finding::Certainty;
    use crate::remediation::lasting::events::problems;

    #[test]
    fn a_spare_replica_that_waits_for_a_webhook_is_no_harm() {
        let harmed = |stays_up| {
            let object = object_ref("Deployment", "app", "web");
            let mut finding = new_finding(
                Code::ReplacementNotCreated,
                Severity::AtRisk,
                Certainty::Possible,
                object,
                String::new(),
            );
            (finding.cause, finding.stays_up) = (Some(Cause::WebhookDown), stays_up);
            let event = Event::Drain("n1".to_owned());
            let found = problems(&Snapshot::default(), &event, vec![finding]);
            harmed_objects(&Outcomes::new(), &Outcomes::from([(event, found)])).len()
        };
        assert_eq!((harmed(true), harmed(false)), (0, 1));
    }
}
