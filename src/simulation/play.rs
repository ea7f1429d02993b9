//! One drain, played from its start to its end.
//!
//! ```text
//! for each node:  refused? ──► next node
//!   round:        evict what budgets and webhooks let go
//!                 ├─ controllers make replacements ─► the scheduler places them, or they wait
//!                 ├─ what ended leaves its room, kubelets report
//!                 └─ until nothing moves: budgets count anew
//!                 until a round lets nothing go ──► finishes, fails or hangs
//! ```
//!
//! Some things cannot be predicted: which node the scheduler picks, the order in which evictions arrive, how
//! fast replacements become Ready, how long a pod takes to end, whether a pod is replaced before
//! the next one of its round is evicted. For each the play asks its [`Chooser`]. Assumed: up to
//! ten evictions arrive together, and a terminating backend no longer answers; but a replacement
//! that is made at once may be admitted by it.

mod scheduler;
mod too_late;

use std::collections::BTreeMap;
use std::time::Duration;

use crate::cluster::answers::Denied;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::eviction::{self, Answer};
use crate::kubernetes::scheduling::Incoming;

use super::chooser::Chooser;
use super::ids::{BudgetId, CandidateId};
use super::model::{Model, count};
use super::plays::{Plays, Strategy, spread_by};
use super::state::{PodFate, State};

/// How long kubectl waits after a 429 before it asks again.
const RETRY: Duration = Duration::from_secs(5);

/// One play of a drain.
pub(super) struct Play<'p, 'a, 'b> {
    pub(super) plays: &'p Plays<'a, 'b>,
    pub(super) model: &'b Model<'a>,
    pub(super) strategy: Strategy,
    pub(super) chooser: &'p mut Chooser,
}

/// What is accepted and what fails in one round.
#[derive(Debug, Default)]
struct Removals {
    accepted: Vec<CandidateId>,
    failed: Vec<CandidateId>,
    /// The budgets that let some go.
    budgets: Vec<BudgetId>,
}

impl Removals {
    fn is_empty(&self) -> bool {
        self.accepted.is_empty() && self.failed.is_empty()
    }
}

impl<'p, 'a, 'b> Play<'p, 'a, 'b> {
    pub(super) fn new(
        plays: &'p Plays<'a, 'b>,
        strategy: Strategy,
        chooser: &'p mut Chooser,
    ) -> Self {
        Self { model: plays.model, plays, strategy, chooser }
    }

    /// Plays on to the end of the drain.
    pub(super) fn drain(&mut self, mut state: State<'a>) -> State<'a> {
        while state.turn < self.model.nodes.len() {
            let outcome = match self.model.refused(state.turn) {
                true => DrainOutcome::Refused,
                false => self.node(&mut state),
            };
            self.end_turn(&mut state, outcome);
        }
        state
    }

    /// kubectl's rounds on one node.
    fn node(&mut self, state: &mut State<'a>) -> DrainOutcome {
        loop {
            let removals = match self.model.flags.disable_eviction {
                true => self.deletions(state),
                false => self.evictions(state),
            };
            if removals.is_empty() {
                if self.others_land_first(state) {
                    continue;
                }
                let moved = self.moved_by_operators(state);
                if !moved.is_empty() {
                    state.unblocked_by_operator.extend(&moved.accepted);
                    self.round(state, moved);
                    continue;
                }
                return match self.outcome(state) {
                    DrainOutcome::Finishes if self.may_be_late(state) && self.chooser.either() => {
                        DrainOutcome::Fails
                    }
                    outcome => outcome,
                };
            }
            // What a round left is asked for again after a while, which may be too late.
            let late =
                self.model.flags.timeout.is_some_and(|timeout| RETRY * state.round >= timeout);
            if late && self.chooser.either() {
                return DrainOutcome::Fails;
            }
            self.round(state, removals);
        }
    }

    /// Whether pods that waited for a node have found one by the time that kubectl asks again.
    fn others_land_first(&mut self, state: &mut State<'a>) -> bool {
        if state.round > 0 || self.model.waiting.is_empty() {
            return false;
        }
        let mut later = state.clone();
        later.round = 1;
        self.settle(&mut later);
        let some = later.placed() > state.placed();
        if some {
            *state = later;
        }
        some
    }

    /// Whether `--timeout` may end the waiting before the last round's pods, which may take all of
    /// their grace period, are gone.
    fn may_be_late(&self, state: &State<'a>) -> bool {
        let graces =
            self.turn(state).map(|index| self.model.flags.grace(self.model.candidates[index].pod));
        let (Some(timeout), Some(longest)) = (self.model.flags.timeout, graces.max()) else {
            return false;
        };
        longest + RETRY * state.round.saturating_sub(1) >= timeout && !longest.is_zero()
    }

    fn end_turn(&self, state: &mut State<'a>, outcome: DrainOutcome) {
        state.ended.push(outcome);
        state.round = 0;
        // Without a timeout kubectl never comes to the next node.
        let over = outcome == DrainOutcome::Hangs && self.model.flags.timeout.is_none();
        state.turn = if over { self.model.nodes.len() } else { state.turn + 1 };
        for replacement in state.replacements.iter_mut() {
            replacement.sure = false;
        }
    }

    /// How a turn ends in which nothing more is accepted.
    fn outcome(&self, state: &State<'a>) -> DrainOutcome {
        let failed = self.turn(state).any(|index| matches!(state.fates[index], PodFate::Failed(_)));
        let mut candidates = self.model.candidates.iter();
        if candidates.any(|other| other.turn == state.turn && self.model.awaited(other)) {
            return DrainOutcome::Hangs;
        }
        // The first error ends plain deletions, and nothing is waited for.
        let waits = !(failed && self.model.flags.disable_eviction)
            && self.turn(state).any(|index| self.waits(state, index));
        match (waits, failed) {
            (true, _) => DrainOutcome::Hangs,
            (false, true) => DrainOutcome::Fails,
            (false, false) => DrainOutcome::Finishes,
        }
    }

    /// Whether kubectl waits for a pod for as long as it waits at all. One that does not end is
    /// passed over `--skip-wait-for-delete-timeout` after it should have
    /// (`k8s.io/kubectl/pkg/drain/drain.go`, waitForDelete).
    fn waits(&self, state: &State<'a>, index: CandidateId) -> bool {
        let flags = &self.model.flags;
        let skip =
            Duration::from_secs(u64::try_from(flags.skip_wait_for_delete_timeout).unwrap_or(0));
        let end = flags.grace(self.model.candidates[index].pod)
            + skip
            + RETRY * state.round.saturating_sub(1);
        match state.fates[index] {
            PodFate::Here => true,
            PodFate::Terminating(_) => {
                skip.is_zero() || flags.timeout.is_some_and(|timeout| end >= timeout)
            }
            PodFate::Gone(_) | PodFate::Failed(_) => false,
        }
    }

    /// The pods that kubectl removes in this turn.
    fn turn(&self, state: &State<'a>) -> impl Iterator<Item = CandidateId> + use<'a, 'b> {
        let (turn, model) = (state.turn, self.model);
        model.candidates.ids().filter(move |index| {
            model.candidates[*index].turn == turn && model.removed(&model.candidates[*index])
        })
    }

    /// Plain deletes: one after the other, and the first error stops.
    fn deletions(&self, state: &State<'a>) -> Removals {
        let mut removals = Removals::default();
        if self.turn(state).any(|index| matches!(state.fates[index], PodFate::Failed(_))) {
            return removals;
        }
        for index in self.turn(state).filter(|index| state.fates[*index] == PodFate::Here) {
            if !state.admits(self.model, &self.model.candidates[index].removal.eviction) {
                removals.failed.push(index);
                break;
            }
            removals.accepted.push(index);
        }
        removals
    }

    /// The pods for which their operators make room, once their evictions were refused and nothing
    /// else moves.
    fn moved_by_operators(&self, state: &State<'a>) -> Removals {
        let waiting = self.turn(state).filter(|index| state.fates[*index] == PodFate::Here);
        Removals {
            accepted: match self.model.flags.disable_eviction {
                true => Vec::new(),
                false => waiting.filter(|index| self.operator_unblocks(state, *index)).collect(),
            },
            ..Removals::default()
        }
    }

    /// Whether the operator of a pod makes room for it once its eviction was refused.
    fn operator_unblocks(&self, state: &State<'a>, index: CandidateId) -> bool {
        let candidate = &self.model.candidates[index];
        let mut budgets = candidate.budgets.iter().map(|budget| &self.model.budgets[*budget]);
        budgets.any(|budget| budget.operator_unblocks)
            || candidate.removal.moved_by.is_some_and(|(_, webhook)| webhook.retried())
            || candidate.removal.denied.is_some_and(Denied::retried) && !state.operators_deny
    }

    /// What the eviction API accepts now.
    fn evictions(&mut self, state: &State<'a>) -> Removals {
        let mut removals = Removals::default();
        let mut costly: BTreeMap<BudgetId, Vec<CandidateId>> = BTreeMap::new();
        for index in self.turn(state).filter(|index| state.fates[*index] == PodFate::Here) {
            let candidate = &self.model.candidates[index];
            let moved_by = candidate.removal.moved_by.map(|(_, webhook)| webhook.retried());
            if moved_by == Some(false) && state.operators_deny
                || candidate.removal.denied.is_some_and(|denied| !denied.retried())
                || !state.admits(self.model, &candidate.removal.eviction)
            {
                removals.failed.push(index);
                continue;
            }
            // It is asked again and again.
            if moved_by == Some(true)
                || candidate.removal.denied.is_some()
                || state.refused_by_judge(self.model, index)
            {
                continue;
            }
            if self.model.ignores_budgets(candidate) {
                removals.accepted.push(index);
                continue;
            }
            let budgets: Vec<_> = candidate
                .budgets
                .iter()
                .map(|budget| (self.model.budgets[*budget].budget, state.allowances[*budget]))
                .collect();
            match eviction::answer(candidate.pod.ready(), &budgets) {
                Answer::Accepted => removals.accepted.push(index),
                Answer::AcceptedAtACost => {
                    costly.entry(candidate.budgets[0]).or_default().push(index)
                }
                Answer::TooManyRequests => {}
                Answer::Forbidden | Answer::Overlap => removals.failed.push(index),
            }
        }
        for (budget, pods) in costly {
            let allowed = usize::try_from(state.allowances[budget].allowed).unwrap_or(0);
            removals.accepted.extend(self.share(&pods, allowed));
            removals.budgets.push(budget);
        }
        removals
    }

    /// Who of the pods under a budget is evicted first, those of one kind being alike.
    fn share(&mut self, pods: &[CandidateId], allowed: usize) -> Vec<CandidateId> {
        if pods.len() <= allowed {
            return pods.to_vec();
        }
        let mut kinds: BTreeMap<_, Vec<CandidateId>> = BTreeMap::new();
        for index in pods {
            let candidate = &self.model.candidates[*index];
            // Whether the leader is among those that go matters too. The node's own lease, if read,
            // is common to all.
            let leases = self.model.before.leases_of(std::iter::once(candidate.pod));
            let leases: Vec<_> =
                leases.map(|lease| (&lease.metadata.namespace, &lease.metadata.name)).collect();
            kinds
                .entry((
                    candidate.controller,
                    candidate.pod.ready(),
                    candidate.deletion_blockers.len(),
                    leases.len(),
                    leases,
                ))
                .or_default()
                .push(*index);
        }
        let mut kinds: Vec<Vec<CandidateId>> = kinds.into_values().collect();
        let mut share = Vec::new();
        while share.len() < allowed {
            // One kind after the other, so that no share comes up twice, and as long as enough are
            // left.
            let left = |from: usize| kinds[from..].iter().map(Vec::len).sum::<usize>();
            let enough =
                (0..kinds.len()).take_while(|from| left(*from) >= allowed - share.len()).count();
            kinds.drain(..self.chooser.pick(enough));
            share.extend(kinds[0].pop());
            kinds.retain(|kind| !kind.is_empty());
        }
        share
    }

    /// Notes how many replacements for pods of earlier nodes were certainly Ready: as many as a
    /// budget needs to let these pods go.
    fn counted_on(&self, state: &mut State<'a>, budget: BudgetId, accepted: &[CandidateId]) {
        let entry = &self.model.budgets[budget];
        let unsure = state.replacements.ids_where(|replacement| {
            !replacement.sure
                && entry.controllers.contains(&replacement.controller)
                && state.ready(self.model, replacement)
        });
        let going = accepted
            .iter()
            .filter(|index| self.model.candidates[**index].budgets.contains(&budget));
        let needed =
            count(going.count()) - (state.allowances[budget].allowed - count(unsure.len()));
        for index in unsure.into_iter().take(usize::try_from(needed).unwrap_or(0)) {
            state.replacements[index].sure = true;
        }
    }

    /// Lets the removals happen and everything settle.
    fn round(&mut self, state: &mut State<'a>, mut removals: Removals) {
        state.round += 1;
        // A budget that allows another one within a turn saw the replacements of the earlier ones
        // Ready.
        if state.round == 1 {
            for budget in &removals.budgets {
                self.counted_on(state, *budget, &removals.accepted);
            }
        } else {
            for replacement in state.replacements.iter_mut() {
                replacement.sure |= removals.budgets.iter().any(|budget| {
                    self.model.budgets[*budget].controllers.contains(&replacement.controller)
                });
            }
        }
        self.reject_late(state, &mut removals);
        for index in &removals.failed {
            state.fates[*index] = PodFate::Failed(state.round);
        }
        let accepted = &removals.accepted;
        // Who has no luck is evicted with all others, and comes after them.
        let unlucky = matches!(self.strategy, Strategy::Unlucky(_));
        let open =
            !unlucky && self.pace_matters(accepted) && !self.all_land_at_once(state, accepted);
        let one_after_another = open && self.chooser.either();
        for index in accepted {
            state.evict(self.model, *index);
            // Controllers and the scheduler have the time to replace it before the next one.
            while one_after_another && (state.create(self.model) | self.schedule(state)) {}
        }
        state.note_lows(self.model);
        self.settle(state);
    }

    /// Whether all replacements find a node even if all pods are evicted before the first is
    /// replaced, where nothing else is open.
    fn all_land_at_once(&mut self, state: &State<'a>, accepted: &[CandidateId]) -> bool {
        if !self.plays.order_independent {
            return false;
        }
        let mut later = state.clone();
        for index in accepted {
            later.evict(self.model, *index);
        }
        self.settle(&mut later);
        later.placed() == later.replacements.len()
    }

    /// Whether it matters that one replacement is placed before the next pod is evicted: a spread
    /// constraint counts pods until they are evicted
    /// (`pkg/scheduler/framework/plugins/podtopologyspread/common.go`, countPodsMatchSelector), and
    /// an emptied domain may then be the smallest one.
    fn pace_matters(&self, accepted: &[CandidateId]) -> bool {
        accepted.iter().any(|evicted| {
            let template = self.model.controller_of(*evicted).and_then(|it| it.template);
            template.is_some_and(|template| {
                let mut others = accepted.iter().filter(|other| *other != evicted);
                others.any(|other| {
                    spread_by(&Incoming::of(self.model.candidates[*other].pod), &template)
                })
            })
        })
    }

    /// Lets pods end, replacements be created, placed and become Ready, until nothing moves.
    pub(super) fn settle(&mut self, state: &mut State<'a>) {
        loop {
            // What is ending is still there when controllers and the scheduler first act.
            let created = state.create(self.model);
            if self.schedule(state) {
                continue;
            }
            state.note_tries(self.model);
            let moved = state.release(self.model) | state.report(self.model);
            if !created && !moved {
                break;
            }
        }
        state.refill(self.model);
    }
}
