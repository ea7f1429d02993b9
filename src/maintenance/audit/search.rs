//! Searches for the permanent changes that remove the most harm.
//!
//! Each candidate is applied to a copy of the cluster, and ranked by a few simulations of the events
//! that it affects. The search is greedy: it checks the best one in full, and then ranks the next
//! best again. Each fix is also checked against all other events.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::audit::{EventKind, PermanentFix, Problem};
use crate::document::finding::{ObjectRef, Severity};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::node_pool;
use crate::what_if;

use super::candidates::{self, Candidate};
use super::events::{Evaluator, Event, Outcomes, is_lasting, total_weight, weight};

/// The budget, in pods of the cluster for each candidate that is simulated.
const MAX_SIMULATED_PODS: usize = 100_000;
const MAX_TRIALS: usize = 30;

/// In a cluster of up to this many pods, each fix is checked against all events.
const SMALL_CLUSTER: usize = 1000;

/// The number of placements of new pods with which a fix must work.
const SEEDS: usize = 3;

/// What to search for.
pub(super) struct Goal<'a> {
    pub max_fixes: usize,
    /// Whether preventing a problem of an event counts as a gain.
    pub counts: &'a dyn Fn(&Event, &Problem) -> bool,
}

/// A candidate with its simulated result.
struct Trial {
    candidate: Candidate,
    gain: i64,
    prevents: Vec<Problem>,
    cluster: Snapshot,
    outcomes: Outcomes,
    /// The events that it affects.
    events: BTreeSet<Event>,
}

struct Search<'a> {
    evaluator: &'a Evaluator<'a>,
    goal: &'a Goal<'a>,
    /// The cluster after the commands of the fixes so far.
    cluster: Snapshot,
    outcomes: Outcomes,
    /// The same by a few simulations, which are comparable with those of a candidate.
    quick_outcomes: Outcomes,
    /// The problems that a fix without commands already prevents.
    claimed: Vec<Problem>,
    trials_left: usize,
}

pub(super) fn is_same(one: &Problem, other: &Problem) -> bool {
    (one.event, &one.node, one.code, &one.object)
        == (other.event, &other.node, other.code, &other.object)
}

/// Returns the best fixes for the problems in `outcomes`, best first.
pub(super) fn find_fixes(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    outcomes: &Outcomes,
    goal: &Goal<'_>,
) -> Vec<PermanentFix> {
    let pods = snapshot.pods.loaded().len();
    let budget = (MAX_SIMULATED_PODS / pods.max(1)).clamp(3, MAX_TRIALS.min(6 * goal.max_fixes));
    let mut search = Search {
        evaluator,
        goal,
        cluster: snapshot.clone(),
        outcomes: outcomes.clone(),
        quick_outcomes: Outcomes::new(),
        claimed: Vec::new(),
        trials_left: budget,
    };
    let open = outcomes.iter().flat_map(|(event, all)| {
        all.iter().filter(move |it| weight(it) > 0 && (goal.counts)(event, it))
    });
    let mut queue = Vec::new();
    for group in candidates::propose(evaluator, snapshot, &Vec::from_iter(open)) {
        let trials = group.into_iter().filter_map(|it| search.try_within_budget(it));
        // Of alternatives with the same gain, the mildest wins.
        queue.extend(trials.reduce(|best, next| if next.gain > best.gain { next } else { best }));
    }
    let mut queue = Vec::from_iter(queue.into_iter().map(|it| (it.gain, it.candidate)));
    let (mut fixes, mut clusters) = (Vec::new(), Vec::new());
    for _ in 0..4 * goal.max_fixes {
        queue.sort_by_key(|(gain, _)| -gain);
        if fixes.len() == goal.max_fixes || queue.is_empty() {
            break;
        }
        let Some(trial) = search.try_candidate(queue.remove(0).1, 0) else { continue };
        if queue.first().is_some_and(|(gain, _)| *gain > trial.gain) {
            queue.push((trial.gain, trial.candidate));
        } else if let Some(fix) = search.accept(trial, pods <= SMALL_CLUSTER) {
            fixes.push(fix);
            clusters.push(search.cluster.clone());
        }
    }
    // New pods take room that the workloads of any other node may need.
    let events = BTreeSet::from_iter(outcomes.keys().cloned());
    while pods > SMALL_CLUSTER
        && let Some(last) = clusters.get(fixes.len().wrapping_sub(1))
        && is_worse(outcomes, &evaluator.evaluate(last, &events, false).0)
    {
        fixes.truncate(fixes.len() / 2);
    }
    fixes
}

impl Search<'_> {
    fn try_within_budget(&mut self, candidate: Candidate) -> Option<Trial> {
        self.trials_left = self.trials_left.checked_sub(1)?;
        self.try_candidate(candidate, 0)
    }

    /// Simulates a candidate. Returns `None` unless it helps.
    fn try_candidate(&mut self, candidate: Candidate, seed: usize) -> Option<Trial> {
        let commands =
            PlanCommand::from_actions(&self.evaluator.options.kubectl, candidate.actions.clone());
        let mut cluster = what_if::apply_actions(self.cluster.clone(), &commands, seed).ok()?;
        let mut events = BTreeSet::new();
        if let Some(node) =
            candidate.node_like.as_ref().and_then(|it| self.cluster.nodes.find("", it))
        {
            node_pool::add_node_like(&mut cluster, node, &[]);
            events.extend(Event::of_node(&node.metadata.name));
        }
        if let Some(key) = &candidate.workload {
            // A replica that stays Pending, or that crashes, helps nobody.
            let unready = |it| nodes_of(it, key).filter(Option::is_none).count();
            if unready(&cluster) > unready(&self.cluster) {
                return None;
            }
            events.extend(
                nodes_of(&self.cluster, key)
                    .chain(nodes_of(&cluster, key))
                    .flatten()
                    .flat_map(Event::of_node),
            );
            events.insert(Event::Rollout(key.clone()));
        }
        events.extend(
            self.outcomes
                .keys()
                .filter(|it| matches!(it, Event::Failure(nodes) if nodes.len() > 1))
                .cloned(),
        );
        let has_problem = |event: &&Event| {
            self.outcomes
                .get(event)
                .is_some_and(|all| all.iter().any(|it| (self.goal.counts)(event, it)))
        };
        // Ranking needs only the events in which something can be gained.
        let ranked = BTreeSet::from_iter(events.iter().filter(has_problem).cloned());
        let trial = self.compare(candidate, cluster, &ranked, true)?;
        Some(Trial { events, ..trial })
    }

    fn compare(
        &mut self,
        candidate: Candidate,
        cluster: Snapshot,
        events: &BTreeSet<Event>,
        quick: bool,
    ) -> Option<Trial> {
        let known = if quick { &mut self.quick_outcomes } else { &mut self.outcomes };
        let missing =
            BTreeSet::from_iter(events.iter().filter(|it| !known.contains_key(it)).cloned());
        known.extend(self.evaluator.evaluate(&self.cluster, &missing, quick).0);
        let outcomes = self.evaluator.evaluate(&cluster, events, quick).0;
        let (mut gain, mut prevents) = (0, Vec::new());
        for (event, after) in &outcomes {
            let counts = |it: &&Problem| {
                (self.goal.counts)(event, it)
                    && !self.claimed.iter().any(|other| is_same(it, other))
            };
            let before = known.get(event)?.iter().filter(counts);
            gain += total_weight(before.clone()) - total_weight(after.iter().filter(counts));
            let is_gone = |it: &&Problem| {
                !after.iter().any(|other| {
                    is_same(it, other) || other.subject == it.subject && weight(other) >= weight(it)
                })
            };
            prevents.extend(before.filter(|it| weight(it) > 0).filter(is_gone).cloned());
        }
        prevents.sort_by_key(|it| -weight(it));
        // A fix without a command is worth less, because it may not be possible.
        let gain = if candidate.is_unproven { gain / 2 } else { gain };
        (gain > 0 && !prevents.is_empty() && (quick || !is_worse(known, &outcomes)))
            .then(|| Trial { candidate, gain, prevents, cluster, outcomes, events: events.clone() })
    }

    /// Checks a trial in full, and with `checks_all` also against all events and with other
    /// placements. If it harms no workload, the search goes on from its cluster.
    fn accept(&mut self, mut trial: Trial, checks_all: bool) -> Option<PermanentFix> {
        let has_commands = !trial.candidate.is_unproven && trial.candidate.node_like.is_none();
        let mut events = trial.events;
        events.extend(self.outcomes.keys().filter(|_| checks_all && has_commands).cloned());
        trial = self.compare(trial.candidate, trial.cluster, &events, false)?;
        for seed in (1..SEEDS).filter(|_| checks_all && has_commands) {
            self.try_candidate(trial.candidate.clone(), seed)?;
        }
        let Trial { candidate, prevents, cluster, outcomes, .. } = trial;
        let Candidate { text, actions, values, mut warnings, .. } = candidate;
        if !has_commands {
            self.claimed.extend(prevents.iter().cloned());
            return Some(PermanentFix {
                text,
                commands: Vec::new(),
                values,
                warnings: Vec::new(),
                prevents,
            });
        }
        self.cluster = cluster;
        self.outcomes.extend(outcomes);
        self.quick_outcomes.clear();
        let kubectl = &self.evaluator.options.kubectl;
        warnings.extend(kubectl.helm_conflict_warning(&actions).filter(|_| values.is_empty()));
        Some(PermanentFix {
            text,
            commands: PlanCommand::from_actions(kubectl, actions),
            values,
            warnings,
            prevents,
        })
    }
}

/// Returns the node of each pod of a workload, or `None` for one that is not Ready.
fn nodes_of<'a>(
    snapshot: &'a Snapshot,
    key: &'a WorkloadKey,
) -> impl Iterator<Item = Option<&'a str>> {
    let pods = snapshot.pods.loaded_in_namespace(&key.namespace).filter(|it| !it.is_finished());
    let own = pods.filter(move |it| workloads::workload_key(snapshot, it).as_ref() == Some(key));
    own.map(|it| it.node().filter(|_| it.is_ready()))
}

/// Returns whether the worst outcome of any workload, in any kind of event, gets worse.
fn is_worse(before: &Outcomes, after: &Outcomes) -> bool {
    let grade = |it: &Problem| (it.finding.severity, is_lasting(&it.finding));
    let mut worst: BTreeMap<(&ObjectRef, EventKind), (Severity, bool)> = BTreeMap::new();
    for problem in before.values().flatten() {
        let known = worst.entry((&problem.subject, problem.event)).or_insert(grade(problem));
        *known = grade(problem).max(*known);
    }
    let mut open = after.values().flatten().filter(|it| it.finding.affects_verdict());
    open.any(|it| worst.get(&(&it.subject, it.event)).is_none_or(|known| grade(it) > *known))
}
