//! One simulation run of a node failure.
//!
//! The control plane's timers give a list of events, each with a range of time. After each group of
//! simultaneous events the controllers and the scheduler run to a fixpoint, as in a drain. A
//! replacement that is then Ready gets the time of that group, plus its start-up and the retry
//! delays of whatever had blocked it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::scheduler::MANY_PODS;
use crate::cluster::ids::NodeId;
use crate::document::seconds::DurationRange;
use crate::kubernetes::node_lifecycle::{
    FORCE_DETACH_SECONDS, NodeHealth, OUT_OF_SERVICE, TaintTiming,
};
use crate::kubernetes::scheduling::NodeSet;
use crate::kubernetes::workloads::Owner;
use crate::simulation::eviction::failure::{Arrival, Delay, ReplacementKey, replacement_key};
use crate::simulation::eviction::ids::{CandidateId, ControllerId};
use crate::simulation::eviction::model::{DeletionBlocker, FailureModel};
use crate::simulation::eviction::state::{
    PodFate, ReplacementStage, RetryState, RunState, SimulatedPod,
};

use super::Run;

/// The longest time that an unschedulable pod waits for a retry if no event requeues it: five
/// minutes, checked every 30 s (`pkg/scheduler/backend/queue/scheduling_queue.go`).
const SCHEDULER_RETRY: DurationRange = DurationRange { least: 0, most: 330 };

/// The longest delay between two attempts of a controller to create a pod
/// (`k8s.io/client-go/util/workqueue`, DefaultTypedControllerRateLimiter).
const MAX_CREATION_BACKOFF: u32 = 1000;

/// The number of waves in which the pods of a large failure are deleted.
const MAX_WAVES: usize = 4;

#[derive(Clone, Copy, Debug)]
enum Event {
    /// The pod's toleration expires, so it is deleted.
    Delete(CandidateId),
    /// Quotas stop counting the Terminating pod.
    Uncharge(CandidateId),
    /// The volumes of a removed pod are detached by force.
    Detach(ControllerId),
}

/// Since when each replacement that is not Ready has been blocked, and by what.
type BlockedSince = BTreeMap<ReplacementKey, Arrival>;

impl<'a> Run<'_, 'a, '_> {
    /// Runs the simulation until nothing changes by itself, and then the emergency steps.
    pub(in crate::simulation) fn simulate_failure(
        &mut self,
        failure: &FailureModel<'a>,
        mut state: RunState<'a>,
    ) -> RunState<'a> {
        if failure.stops_control_plane {
            return state;
        }
        let tainted = self.choose_taint_times(failure, &state);
        state.timeline.untainted =
            failure.nodes.iter().filter(|node| !tainted.contains_key(node)).collect();
        let mut blocked = BlockedSince::new();
        let mut now = failure.detection;
        self.advance(failure, &mut state, &mut blocked, now, &[]);
        for ((least, most), events) in self.events(failure, &tainted) {
            now = DurationRange::new(least, most);
            self.advance(failure, &mut state, &mut blocked, now, &events);
        }
        if state.replacements.iter().any(|replacement| replacement.retry == RetryState::Periodic) {
            self.advance(failure, &mut state, &mut blocked, now, &[]);
        }
        if !self.chooser.is_abandoned() {
            self.run_emergency_steps(failure, &mut state);
        }
        state
    }

    /// Returns when each failed node gets the `NoExecute` taint. A node that gets none is absent.
    fn choose_taint_times(
        &mut self,
        failure: &FailureModel<'a>,
        state: &RunState<'a>,
    ) -> BTreeMap<NodeId, DurationRange> {
        let mut times = BTreeMap::new();
        for zone in &failure.zones {
            let nodes = zone.failed.iter().filter_map(|name| state.placement.node_id(name));
            match zone.tainting {
                TaintTiming::Within(seconds) => times.extend(
                    nodes.map(|node| (node, failure.detection + DurationRange::new(0, seconds))),
                ),
                TaintTiming::Paused { early } => {
                    for _ in 0..early {
                        let pick = self.chooser.pick(zone.failed.len() + 1);
                        let Some(node) = nodes.clone().nth(pick) else { break };
                        times.insert(node, failure.detection);
                    }
                }
                TaintTiming::Never => {}
            }
        }
        // A taint is an update of the Node, like a cordon, so the same webhooks can reject it.
        for (node, update) in self.model.nodes.iter().zip(&self.model.cordons) {
            if !state.admits(self.model, update) {
                times.remove(node);
            }
        }
        times
    }

    /// Returns the events in the order of their earliest time.
    fn events(
        &self,
        failure: &FailureModel<'a>,
        tainted: &BTreeMap<NodeId, DurationRange>,
    ) -> BTreeMap<(u32, u32), Vec<Event>> {
        let mut events: BTreeMap<_, Vec<Event>> = BTreeMap::new();
        let mut add =
            |at: DurationRange, event| events.entry((at.least, at.most)).or_default().push(event);
        let charged = self.model.quotas.iter().flat_map(|quota| &quota.candidates);
        let charged: BTreeSet<CandidateId> = charged.map(|(id, _)| *id).collect();
        for (id, candidate) in self.model.candidates.with_ids() {
            let (Some(taint), Some(toleration), true) = (
                tainted.get(&candidate.node),
                failure.tolerations[id],
                self.model.is_removal_requested(candidate),
            ) else {
                continue;
            };
            let deleted = *taint + DurationRange::exactly(toleration);
            add(deleted, Event::Delete(id));
            if charged.contains(&id) {
                // A pod counts until one grace period after its deletion timestamp, which is one
                // grace period after the deletion (`pkg/quota/v1/evaluator/core/pods.go`,
                // QuotaV1Pod). No event marks that moment, so it may take the next full sync.
                let grace = candidate.pod.spec.termination_grace_period_seconds.unwrap_or(30);
                let grace = DurationRange::exactly(u32::try_from(grace).unwrap_or(u32::MAX));
                let sync = DurationRange::new(0, failure.timers.quota_sync_period);
                add(deleted + grace + grace + sync, Event::Uncharge(id));
            }
            if let Some(controller) = self.attached_controller(id)
                && failure.timers.force_detach
                && !candidate.deletion_blockers.contains(&DeletionBlocker::UnreachableNode)
            {
                add(
                    deleted + DurationRange::exactly(FORCE_DETACH_SECONDS),
                    Event::Detach(controller),
                );
            }
        }
        events
    }

    /// Returns the pod's controller if its replacement needs a volume that attaches to one node.
    fn attached_controller(&self, pod: CandidateId) -> Option<ControllerId> {
        let controller = self.model.candidates[pod].controller?;
        (!self.model.controllers[controller].single_attach_claims.is_empty()).then_some(controller)
    }

    /// Applies simultaneous events, lets the cluster settle, and records what became Ready.
    fn advance(
        &mut self,
        failure: &FailureModel<'a>,
        state: &mut RunState<'a>,
        blocked: &mut BlockedSince,
        now: DurationRange,
        events: &[Event],
    ) {
        if self.chooser.is_abandoned() {
            return;
        }
        let mut deleted = Vec::new();
        for event in events {
            match *event {
                Event::Delete(pod) => deleted.push(pod),
                Event::Uncharge(pod) if !state.fates[pod].is_in_place() => {
                    state.timeline.uncharged.insert(pod);
                }
                Event::Uncharge(_) => {}
                Event::Detach(controller) => {
                    state.timeline.attached.remove(&controller);
                }
            }
        }
        // Within one fixpoint a webhook's replacement starts before the pods that it guards. They
        // are rejected until then, which only the state before the fixpoint shows.
        let rejected = self.model.controllers.ids_where(|controller| {
            state
                .unavailable_webhooks(self.model, &controller.start_requests.creation)
                .next()
                .is_some()
        });
        let attached = deleted.iter().filter_map(|pod| self.attached_controller(*pod));
        state.timeline.attached.extend(attached);
        self.delete_pods(state, deleted);
        for replacement in &state.replacements {
            let is_new = !state.timeline.arrivals.contains_key(&replacement_key(replacement));
            let delay = match rejected.contains(&replacement.controller) {
                true => Some(Delay::Webhook),
                false => self.delay_of(state, replacement),
            };
            if is_new && delay.is_some() {
                blocked.entry(replacement_key(replacement)).or_insert(Arrival { at: now, delay });
            }
        }
        self.record_arrivals(failure, state, blocked, now);
    }

    /// Deletes pods as the taint eviction controller does, and lets the cluster settle. That
    /// controller gives up if its requests are rejected (`taint_eviction.go`, deletePodHandler).
    fn delete_pods(&mut self, state: &mut RunState<'a>, mut pods: Vec<CandidateId>) {
        state.round += 1;
        state
            .replacements
            .iter_mut()
            .for_each(|replacement| replacement.retry = RetryState::OnNextChange);
        pods.retain(|pod| {
            state.fates[*pod].is_in_place()
                && state.admits(self.model, &self.model.candidates[*pod].removal.termination)
        });
        let one_after_another = self.eviction_pace_matters(&pods)
            && !self.all_replacements_fit_at_once(state, &pods)
            && self.chooser.pick_bool();
        // Each wave retries all Pending pods, so one for each pod would take quadratic time.
        let wave = if pods.len() > MANY_PODS { pods.len().div_ceil(MAX_WAVES) } else { 1 };
        for pods in pods.chunks(wave) {
            pods.iter().for_each(|pod| state.evict(self.model, *pod));
            while one_after_another
                && (state.create_replacements(self.model) | self.schedule(state))
            {}
        }
        self.settle(state);
    }

    /// Returns what keeps a replacement from becoming Ready, if a timer may end that.
    fn delay_of(&self, state: &RunState<'a>, replacement: &SimulatedPod) -> Option<Delay> {
        let controller = replacement.controller;
        match replacement.progress {
            ReplacementStage::NotCreated => {
                state.quota_rejection(self.model, controller).map(|_| Delay::Quota)
            }
            ReplacementStage::Pending => Some(Delay::Scheduling),
            ReplacementStage::Placed { .. } if state.timeline.attached.contains(&controller) => {
                Some(Delay::Volume)
            }
            ReplacementStage::Gated
            | ReplacementStage::Nominated { .. }
            | ReplacementStage::Placed { .. } => None,
        }
    }

    fn record_arrivals(
        &self,
        failure: &FailureModel<'a>,
        state: &mut RunState<'a>,
        blocked: &BlockedSince,
        now: DurationRange,
    ) {
        let mut arrivals = std::mem::take(&mut state.timeline.arrivals);
        let (mut ready, waiting): (Vec<&SimulatedPod>, Vec<&SimulatedPod>) = state
            .replacements
            .iter()
            .partition(|replacement| state.is_ready(self.model, replacement));
        // A replacement that was Ready may have been preempted since.
        for replacement in waiting {
            arrivals.remove(&replacement_key(replacement));
        }
        ready.retain(|replacement| !arrivals.contains_key(&replacement_key(replacement)));
        // The times of pods that waited for a webhook depend on those of the webhook's pods.
        ready.sort_by_key(|replacement| blocked.contains_key(&replacement_key(replacement)));
        let mut previous_ordinal = BTreeMap::new();
        for replacement in ready {
            let controller = &self.model.controllers[replacement.controller];
            let blocked = blocked.get(&replacement_key(replacement));
            let mut start = match blocked.and_then(|since| Some((since.at, since.delay?))) {
                Some((since, Delay::Webhook)) => {
                    with_backoff(since, self.webhooks_ready_at(state, &arrivals, replacement, now))
                }
                Some((since, Delay::Quota)) => with_backoff(since, now),
                Some((_, Delay::Scheduling)) => now + SCHEDULER_RETRY,
                Some((_, Delay::Volume)) | None => now + self.job_backoff(replacement.controller),
            };
            if let Some(previous) = previous_ordinal.get(&controller.workload) {
                start = start.later_of(*previous);
            }
            let at =
                start + failure.startup[controller.workload].unwrap_or(DurationRange::exactly(0));
            if controller.ordered {
                previous_ordinal.insert(controller.workload, at);
            }
            arrivals.insert(
                replacement_key(replacement),
                Arrival { at, delay: blocked.and_then(|it| it.delay) },
            );
        }
        state.timeline.arrivals = arrivals;
    }

    /// Returns when every webhook that guards the creation of a replacement has an endpoint again.
    fn webhooks_ready_at(
        &self,
        state: &RunState<'a>,
        arrivals: &BTreeMap<ReplacementKey, Arrival>,
        replacement: &SimulatedPod,
        now: DurationRange,
    ) -> DurationRange {
        let webhooks =
            &self.model.controllers[replacement.controller].start_requests.creation.webhooks;
        let backends = webhooks.iter().filter_map(|(hook, _)| self.model.webhooks[*hook].backend);
        let down = backends.map(|id| &self.model.backends[id]).filter(|it| it.others.is_empty());
        let first_pods = down.filter_map(|backend| {
            let pods = state.replacements.iter();
            let pods = pods.filter(|pod| backend.controllers.contains(&pod.controller));
            pods.filter_map(|pod| Some(arrivals.get(&replacement_key(pod))?.at)).min()
        });
        first_pods.fold(now, DurationRange::later_of)
    }

    /// Returns how long a Job waits before it replaces its lost pods: 10 s, doubled for each
    /// further failure (`pkg/controller/job/backoff_utils.go`).
    fn job_backoff(&self, controller: ControllerId) -> DurationRange {
        let controller = &self.model.controllers[controller];
        let Owner::Job(job) = controller.owner else { return DurationRange::exactly(0) };
        let earlier = usize::try_from(job.status.failed).unwrap_or(0);
        let doublings = earlier.saturating_add(controller.members.len()).saturating_sub(1).min(6);
        DurationRange::new(0, (10 << doublings).min(600))
    }

    /// Simulates the out-of-service taint and then the deletion of the Nodes, as far as they are
    /// needed. The results are stored in the timeline, and `state` stays as it is otherwise.
    fn run_emergency_steps(&mut self, failure: &FailureModel<'a>, state: &mut RunState<'a>) {
        let mut updates = self.model.cordons.iter();
        if self.all_replaced(state) || !updates.all(|update| state.admits(self.model, update)) {
            return;
        }
        let mut tainted = state.clone();
        self.release_nodes(failure, &mut tainted, NodeHealth::OutOfService);
        if !self.all_replaced(&tainted) && !failure.hits_control_plane {
            let mut deleted = tainted.clone();
            self.release_nodes(failure, &mut deleted, NodeHealth::Deleted);
            state.timeline.after_deletion = Some(Arc::new(deleted));
        }
        state.timeline.after_taint = Some(Arc::new(tainted));
    }

    /// Returns whether every lost pod that a controller would replace has a Ready replacement.
    fn all_replaced(&self, state: &RunState<'a>) -> bool {
        let ready = state.replacements.iter().filter(|it| state.is_ready(self.model, it));
        let replaced: BTreeSet<CandidateId> = ready.filter_map(|it| it.replaces).collect();
        self.model.candidates.with_ids().all(|(id, candidate)| {
            let controller = self.model.controller_of(id);
            candidate.is_victim && state.fates[id].is_in_place()
                || replaced.contains(&id)
                || controller
                    .is_none_or(|it| it.replacement_timing.is_none() && !it.replacement_unknown)
        })
    }

    /// Removes the pods of the failed nodes and detaches their volumes, as the control plane does
    /// for a node that is out of service or deleted (`pkg/controller/podgc/gc_controller.go`).
    fn release_nodes(
        &mut self,
        failure: &FailureModel<'a>,
        state: &mut RunState<'a>,
        health: NodeHealth,
    ) {
        failure.nodes.iter().for_each(|node| state.placement.set_health(node, health));
        state.timeline.attached.clear();
        self.unbind_from(&failure.nodes, state, health);
        let pods =
            self.model.candidates.ids_where(|candidate| self.model.is_removal_requested(candidate));
        self.delete_pods(state, pods.clone());
        // The garbage collector retries, so a webhook or a controller that starts later is in time.
        while self.collect_garbage(state, &pods) {
            self.delete_pods(state, Vec::new());
        }
    }

    /// Makes the replacements Pending again that were scheduled on a failed node and cannot stay.
    fn unbind_from(&self, failed: &NodeSet, state: &mut RunState<'a>, health: NodeHealth) {
        for id in state.replacements.ids() {
            let (ReplacementStage::Placed { node, .. }, Some(pod)) =
                (state.replacements[id].progress, state.as_occupant(self.model, id))
            else {
                continue;
            };
            let stays = health != NodeHealth::Deleted
                && state
                    .placement
                    .first_matching_toleration(&pod.spec.tolerations, &OUT_OF_SERVICE)
                    .is_some();
            if failed.contains(node) && !stays {
                state.placement.remove(node, pod.namespace, pod.name);
                state.replacements[id].progress = ReplacementStage::Pending;
                state.replacements[id].nodes = NodeSet::default();
            }
        }
    }

    /// Marks Terminating pods as failed, and removes those that no finalizer holds. Returns whether
    /// anything changed.
    fn collect_garbage(&self, state: &mut RunState<'a>, pods: &[CandidateId]) -> bool {
        let mut changed = false;
        for id in pods {
            let candidate = &self.model.candidates[*id];
            let PodFate::Terminating(round) = state.fates[*id] else { continue };
            if !state.admits(self.model, &candidate.removal.termination) {
                continue;
            }
            let (namespace, name) = candidate.pod.key();
            changed |= state.placement.remove(candidate.node, namespace, name).is_some();
            changed |= state.timeline.uncharged.insert(*id);
            let mut finalizers = candidate
                .deletion_blockers
                .iter()
                .filter(|it| **it != DeletionBlocker::UnreachableNode);
            if finalizers.all(|blocker| state.blocker_clears(self.model, *id, blocker)) {
                state.fates[*id] = PodFate::Gone(round);
                changed = true;
            }
        }
        changed
    }
}

/// Returns when a controller that has been rejected `since` tries again after it is `unblocked`.
///
/// Its delay doubles with each failure, so it is at most as long as the wait so far. Changes to the
/// controller's pods and status cause further attempts, for which this allows one more doubling.
fn with_backoff(since: DurationRange, unblocked: DurationRange) -> DurationRange {
    let waited = unblocked.most.saturating_sub(since.most);
    unblocked + DurationRange::new(0, waited.saturating_mul(2).min(MAX_CREATION_BACKOFF))
}
