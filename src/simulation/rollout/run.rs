//! One run: the life cycle of its pods, and the order of events.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Condition, Pod};
use crate::kubernetes::health;
use crate::kubernetes::new_pod::Stage;
use crate::kubernetes::pod_admission::quota::QuotaUsage;
use crate::kubernetes::scheduling::{self, IncomingPod, Placement};

use super::controllers::Controller;
use super::model::{GroupModel, PodModel, RolloutModel};
use super::plan::REVISION_HASH;
use super::{RunResult, Stall, Step, daemon_set};

/// The time that the timeline gives a pod to stop. Few use their whole grace period.
const STOP_SECONDS: u64 = 2;

/// Number of simultaneous events above which they happen at once, to bound the time of a run.
const MAX_INTERLEAVED: usize = 24;

/// Number of consecutive seeds that cover every [`Luck`].
pub(super) const SEEDS_PER_CYCLE: usize = 8;

/// Returns the seed of the `index`th run in which the scheduler picks a node with the best score.
pub(crate) fn likely_seed(index: usize) -> usize {
    index * SEEDS_PER_CYCLE
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// The controller has not asked for the pod yet.
    Planned,
    /// The controller wants the pod, but the API server has not admitted it yet.
    Requested,
    Pending,
    Starting,
    /// An existing pod that is not Ready, and is assumed to stay so.
    Unready,
    Ready,
    Terminating,
    Gone,
}

impl Phase {
    /// Returns whether the pod counts toward the size of its controller.
    pub(super) fn is_active(self) -> bool {
        !matches!(self, Self::Planned | Self::Terminating | Self::Gone)
    }

    fn is_transient(self) -> bool {
        matches!(self, Self::Requested | Self::Pending | Self::Starting | Self::Terminating)
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct PodState {
    pub phase: Phase,
    pub node: Option<NodeId>,
    /// Whether its containers have started, so that it holds its volumes and ports.
    pub started: bool,
    /// The value of [`GroupRun::generation`] when it was last refused a node or admission.
    pub refused_at: Option<usize>,
    /// The time at which it entered its phase.
    since: u64,
}

/// The policy by which a run picks nodes and resolves unknowns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Luck {
    /// The scheduler picks among the nodes that score within this many points of the best.
    Scored(i64),
    /// Pods go where they can start, and every unknown is resolved in their favor.
    Best,
    /// Pods go where they cannot start, or else next to each other.
    Worst,
}

/// The endpoints of a called Service.
#[derive(Clone, Copy, Debug)]
pub(super) struct Endpoints {
    pub ready: usize,
    /// Pods that were Ready and still run.
    terminating: usize,
    /// Whether the Service lost its last endpoint at some moment.
    pub lost: bool,
}

pub(super) struct GroupRun<'a> {
    pub model: &'a GroupModel<'a>,
    seed: usize,
    pub rng: Rng,
    pub luck: Luck,
    pub placement: Placement<'a>,
    /// One entry for each of [`GroupModel::pods`].
    pub pods: Vec<PodState>,
    /// The pods that wait for something.
    transient: BTreeSet<usize>,
    pub controllers: Vec<Controller>,
    /// For each rollout, the webhook that has kept it from starting so far.
    pub held_back: Vec<Option<Stall>>,
    pub endpoints: Vec<Endpoints>,
    /// The change of each quota's usage.
    pub usage: Vec<QuotaUsage>,
    pub preempted: Vec<BTreeSet<(String, String)>>,
    /// For each rollout, a claim that one of its new pods and an old one both wrote to.
    shared_claims: Vec<Option<&'a str>>,
    /// For each rollout, the port conflict of a new pod that had to wait in a crash loop.
    crash_loops: Vec<Option<Stall>>,
    /// Whether the controllers notice a crashing pod in the moment in which it is Ready.
    notices_brief_readiness: bool,
    /// For each rollout, the nodes on which an old pod has left room that no new one has taken.
    pub vacated: Vec<Vec<NodeId>>,
    timelines: Vec<Vec<Step>>,
    /// Counts the changes that can help a refused pod.
    pub generation: usize,
    /// Whether a pod had to wait or to preempt. Other runs may then end differently.
    pub contended: bool,
    clock: u64,
}

impl<'a> GroupRun<'a> {
    /// Runs until nothing can happen any more.
    pub(super) fn simulate(model: &'a GroupModel<'a>, seed: usize) -> Self {
        let mut run = Self::new(model, seed);
        // A Deployment scales its old ReplicaSet before it creates the new one. To take the port of a new
        // pod, such a pod would have to be scheduled later, on the same node, and yet start first.
        let has_early_pod = |rollout: &RolloutModel<'_>| {
            rollout.starts.iter().any(|start| !start.ports.is_empty())
                && rollout.old.clone().any(|pod| run.pods[pod].phase == Phase::Pending)
        };
        if model.rollouts.iter().any(has_early_pod) {
            run.schedule(false);
        }
        loop {
            // The scheduler and the controllers retry with a backoff, so others may get ahead.
            let backs_off = seed > 0 && run.rng.u8(..4) == 0 && !run.fills_groups_in_order();
            run.settle(backs_off);
            // At worst, a controller deletes the next old pod while the previous one still stops.
            if run.luck == Luck::Worst && run.restart_crashing_pods() {
                continue;
            }
            if !run.advance() && !backs_off && !run.restart_crashing_pods() {
                return run;
            }
        }
    }

    fn new(model: &'a GroupModel<'a>, seed: usize) -> Self {
        let simulator = model.simulator;
        let luck = match seed % SEEDS_PER_CYCLE {
            1 | 5 => Luck::Worst,
            2 => Luck::Best,
            3 => Luck::Scored(i64::from(u16::MAX)),
            6 => Luck::Scored(10),
            _ => Luck::Scored(0),
        };
        let pods: Vec<_> = model.pods.iter().map(|pod| initial_state(model, pod, luck)).collect();
        let first_step = |it: &RolloutModel<'_>| {
            let ready =
                |pods: &[PodState]| pods.iter().filter(|it| it.phase == Phase::Ready).count();
            let updated = ready(&pods[it.new.clone()]);
            vec![Step { seconds: 0, ready: ready(&pods[it.old.clone()]) + updated, updated }]
        };
        let mut rng = Rng::with_seed(seed as u64);
        let endpoints = simulator.backends.iter().map(|it| it.endpoints);

        let mut run = Self {
            model,
            seed,
            luck,
            placement: simulator.placement.clone(),
            transient: (0..pods.len()).filter(|pod| pods[*pod].phase.is_transient()).collect(),
            controllers: model
                .rollouts
                .iter()
                .map(|it| Controller::new(model, it, &mut rng))
                .collect(),
            endpoints: endpoints
                .map(|ready| Endpoints { ready, terminating: 0, lost: false })
                .collect(),
            usage: model.quotas.iter().map(|(_, change)| change.clone()).collect(),
            preempted: vec![BTreeSet::new(); model.rollouts.len()],
            shared_claims: vec![None; model.rollouts.len()],
            crash_loops: vec![None; model.rollouts.len()],
            notices_brief_readiness: matches!(seed % SEEDS_PER_CYCLE, 2 | 3 | 5 | 6),
            vacated: vec![Vec::new(); model.rollouts.len()],
            timelines: model.rollouts.iter().map(first_step).collect(),
            held_back: Vec::new(),
            generation: 0,
            contended: false,
            clock: 0,
            rng,
            pods,
        };
        for index in 0..model.rollouts.len() {
            run.held_back.push(run.revision_blocker(index));
            if let Some(step) = run.count_groups(index) {
                run.timelines[index] = vec![step];
            }
        }
        run
    }

    /// Returns whether the groups that were created first get their nodes first. Random orders
    /// rarely reach that end of a race for room.
    pub(super) fn fills_groups_in_order(&self) -> bool {
        self.luck == Luck::Best && self.model.rollouts.iter().any(|it| it.plan.groups.is_some())
    }

    /// Counts the groups that serve now, if a rollout has groups.
    fn count_groups(&self, rollout: usize) -> Option<Step> {
        let leaders = self.serving_leaders(rollout)?;
        let updated = leaders.iter().filter(|pod| self.model.pods[**pod].updated).count();
        Some(Step { seconds: self.clock, ready: leaders.len(), updated })
    }

    /// Runs the controllers and the scheduler until they have nothing left to do.
    fn settle(&mut self, backs_off: bool) {
        let mut order = Vec::from_iter(0..self.model.rollouts.len());
        loop {
            self.rng.shuffle(&mut order);
            let mut changed = false;
            for rollout in order.iter().copied() {
                changed |= self.reconcile(rollout);
                changed |= self.admit(rollout, backs_off);
                // The scheduler races with the controller's next step.
                if self.rng.bool() {
                    changed |= self.schedule(backs_off);
                }
            }
            if !changed && !self.schedule(backs_off) {
                return;
            }
        }
    }

    /// Returns the pods in a transient phase.
    pub(super) fn in_phase(&self, phase: Phase) -> Vec<usize> {
        self.transient.iter().copied().filter(|pod| self.pods[*pod].phase == phase).collect()
    }

    /// Returns whether a pod is due for an attempt.
    pub(super) fn is_due(&self, pod: usize, backs_off: bool) -> bool {
        self.pods[pod].refused_at.is_none_or(|at| at != self.generation && !backs_off)
    }

    pub(super) fn refuse(&mut self, pod: usize) {
        self.pods[pod].refused_at = Some(self.generation);
        self.contended |= self.model.pods[pod].rollout.is_some();
    }

    /// Creates the requested pods of a rollout that the API server admits.
    fn admit(&mut self, rollout: usize, backs_off: bool) -> bool {
        let mut any = false;
        for index in self.in_phase(Phase::Requested) {
            let pod = &self.model.pods[index];
            if pod.rollout != Some(rollout) || !self.is_due(index, backs_off) {
                continue;
            }
            if self.creation_blocker(index).is_some() {
                self.refuse(index);
                continue;
            }
            pod.quotas.iter().for_each(|quota| self.usage[*quota].add(&pod.charge));
            self.set_phase(index, Phase::Pending);
            any = true;
        }
        any
    }

    /// Lets some pods stop or become Ready. Returns false if none can.
    fn advance(&mut self) -> bool {
        let snapshot = self.model.snapshot();
        let mut stopping = self.in_phase(Phase::Terminating);
        stopping.retain(|index| {
            let pod = &self.model.pods[*index];
            (!pod.exists || snapshot.is_kubelet_responsive(pod.pod))
                && self.termination_stall(*index).is_none()
        });
        let mut starting = self.in_phase(Phase::Starting);
        let waiting = starting.len();
        starting.retain(|pod| self.start_blocker(*pod, self.pods[*pod].node).is_none());
        self.contended |= starting.len() < waiting;
        let stops = !stopping.is_empty() && (starting.is_empty() || self.rng.bool());
        let mut events = if stops { stopping } else { starting };
        self.rng.shuffle(&mut events);
        if (1..=MAX_INTERLEAVED).contains(&events.len()) {
            events.truncate(self.rng.usize(1..=events.len()));
        }
        for index in events.iter().copied() {
            let rollout = self.model.pods[index].rollout.map(|it| &self.model.rollouts[it]);
            let startup = rollout.map_or(0, |it| it.plan.startup_seconds());
            let duration = if stops { STOP_SECONDS } else { startup };
            self.clock = self.clock.max(self.pods[index].since.saturating_add(duration));
            if stops {
                self.remove(index);
            } else if self.start_blocker(index, self.pods[index].node).is_none() {
                self.pods[index].started = true;
                self.record_shared_claim(index);
                self.set_phase(index, Phase::Ready);
            }
        }
        !events.is_empty()
    }

    /// Restarts the pods that crash-loop on a port. Without a probe, each is Ready for a moment, in
    /// which its controller may delete an old pod. Returns whether a controller did something.
    fn restart_crashing_pods(&mut self) -> bool {
        let mut crashing = Vec::new();
        for index in self.in_phase(Phase::Starting) {
            let Some(rollout) = self.model.pods[index].rollout else { continue };
            let workload = &self.model.rollouts[rollout].plan.rollout.workload;
            if !workload.counts_crashing_pods() {
                continue;
            }
            let blocker = self.start_blocker(index, self.pods[index].node);
            let Some(conflict @ Stall::HostPort { .. }) = blocker else { continue };
            self.crash_loops[rollout].get_or_insert(conflict);
            crashing.push((rollout, index));
        }
        // At worst, all crashing pods of a rollout are Ready in the same moment.
        let together = self.luck == Luck::Worst;
        self.notices_brief_readiness
            && crashing.chunk_by(|a, b| together && a.0 == b.0).any(|pods| self.flash_ready(pods))
    }

    /// Shows pods of one rollout to their controller as Ready, and returns whether it acts on that.
    /// They serve nothing, so they enter neither the timeline nor the endpoints.
    fn flash_ready(&mut self, pods: &[(usize, usize)]) -> bool {
        pods.iter().for_each(|(_, pod)| self.pods[*pod].phase = Phase::Ready);
        let acted = pods.first().is_some_and(|(rollout, _)| self.reconcile(*rollout));
        for (_, pod) in pods {
            if self.pods[*pod].phase == Phase::Ready {
                self.pods[*pod].phase = Phase::Starting;
            }
        }
        acted
    }

    /// Records a claim that a starting pod shares with an old pod which still runs on its node.
    fn record_shared_claim(&mut self, index: usize) {
        let pod = &self.model.pods[index];
        let Some(rollout) = pod.rollout.filter(|_| pod.updated) else { return };
        for claim in pod.exclusive_claims.iter().copied() {
            if self.model.rollouts[rollout].old.clone().any(|old| {
                self.pods[old].started
                    && self.pods[old].node == self.pods[index].node
                    && self.model.pods[old].exclusive_claims.contains(&claim)
            }) {
                self.shared_claims[rollout] = Some(claim);
            }
        }
    }

    /// Deletes a pod, as its controller does. Returns false if a webhook prevents that.
    pub(super) fn delete(&mut self, index: usize) -> bool {
        let pod = &self.model.pods[index];
        if self.webhook_blocker(index, Stage::Deletion).is_some() {
            return false;
        }
        match self.pods[index].node {
            Some(node) => {
                self.placement.terminate(node, &pod.pod.metadata.namespace, &pod.pod.metadata.name);
                self.set_phase(index, Phase::Terminating);
            }
            None => self.remove(index),
        }
        true
    }

    /// Frees everything that a pod holds.
    pub(super) fn remove(&mut self, index: usize) {
        let pod = &self.model.pods[index];
        if let Some(node) = self.pods[index].node.take() {
            self.placement.remove(node, &pod.pod.metadata.namespace, &pod.pod.metadata.name);
            if let Some(rollout) = pod.rollout {
                self.vacated[rollout].push(node);
            }
        }
        pod.quotas.iter().for_each(|quota| self.usage[*quota].subtract(&pod.charge));
        self.pods[index].started = false;
        self.set_phase(index, Phase::Gone);
    }

    pub(super) fn set_phase(&mut self, index: usize, phase: Phase) {
        let pod = &self.model.pods[index];
        let state = &mut self.pods[index];
        let before = std::mem::replace(&mut state.phase, phase);
        (state.since, state.refused_at) = (self.clock, None);
        match phase.is_transient() {
            true => self.transient.insert(index),
            false => self.transient.remove(&index),
        };
        self.generation += usize::from(!matches!(phase, Phase::Requested | Phase::Pending));
        let update = |count: &mut usize, counted: Phase| {
            *count = (*count + usize::from(phase == counted))
                .saturating_sub(usize::from(before == counted));
        };
        for backend in &pod.backends {
            let endpoints = &mut self.endpoints[*backend];
            update(&mut endpoints.ready, Phase::Ready);
            update(&mut endpoints.terminating, Phase::Terminating);
            endpoints.lost |= before == Phase::Ready && endpoints.ready == 0;
        }
        let Some(rollout) = pod.rollout.filter(|_| before == Phase::Ready || phase == Phase::Ready)
        else {
            return;
        };
        let Some(last) = self.timelines[rollout].last().copied() else { return };
        let step = self.count_groups(rollout).unwrap_or_else(|| {
            let mut step = Step { seconds: self.clock, ..last };
            update(&mut step.ready, Phase::Ready);
            if pod.updated {
                update(&mut step.updated, Phase::Ready);
            }
            step
        });
        if step.ready != last.ready {
            self.timelines[rollout].push(step);
        }
    }

    /// Returns a webhook that rejects a request of a rollout because it has no endpoint.
    pub(super) fn unavailable_webhook(&self, rollout: usize, stage: Stage) -> Option<Stall> {
        let mut called =
            self.model.rollouts[rollout].webhooks.iter().filter(|call| call.stage == stage);
        let mut needed = called.clone().filter(|call| call.certain || self.luck == Luck::Worst);
        if let Some(failure) =
            needed.find_map(|call| self.model.simulator.backends[call.backend].failure.clone())
        {
            return Some(Stall::FailingWebhook(failure));
        }
        let unavailable = called.find(|it| {
            let Endpoints { ready, terminating, .. } = self.endpoints[it.backend];
            // The API server may still hold a connection to a pod that is shutting down.
            let lingers = terminating > 0 && self.luck == Luck::Best;
            ready == 0 && !lingers && (it.certain || self.luck == Luck::Worst)
        });
        unavailable.map(|call| Stall::Webhook(call.webhook.to_owned(), stage))
    }

    pub(super) fn result(&self, index: usize) -> RunResult {
        let rollout = &self.model.rollouts[index];
        // A user can look up the pods that held a port first, but not a new pod that replaced them.
        let stall = self.stall(index).map(|stall| match &self.crash_loops[index] {
            Some(first) if stall.is_crash_loop_among_new_pods() => first.clone(),
            _ => stall,
        });
        let ready = self.serving_leaders(index).unwrap_or_else(|| {
            let pods = rollout.old.start..rollout.new.end;
            pods.filter(|pod| self.pods[*pod].phase == Phase::Ready).collect()
        });
        let nodes = ready.into_iter().map(|pod| match self.pods[pod].node {
            Some(node) => self.placement.node(node).name(),
            None => self.model.pods[pod].pod.node_name.as_str(),
        });
        let mut nodes = Vec::from_iter(nodes.map(str::to_owned));
        nodes.sort_unstable();
        let template = IncomingPod::from_pod(&rollout.plan.template);
        let spreads = stall.is_none() && !template.spec.topology_spread_constraints.is_empty();
        let broken = spreads.then(|| scheduling::first_broken_spread(&self.placement, &template));
        let timeline = &self.timelines[index];
        RunResult {
            seed: self.seed,
            stall,
            crash_loop: self.crash_loops[index].clone(),
            lowest: timeline.iter().map(|step| step.ready).min().unwrap_or(0),
            nodes,
            outdated: self.outdated(index).count(),
            broken_spread: broken.flatten(),
            preempted: self.preempted[index].clone(),
            shared_claim: self.shared_claims[index].map(str::to_owned),
            deleted: (0..rollout.old.len())
                .filter(|at| !self.pods[rollout.old.start + at].phase.is_active())
                .collect(),
            timeline: timeline.clone(),
        }
    }

    /// Returns the pods that a workload has at the end.
    pub(super) fn final_pods(&self, index: usize) -> Vec<Pod> {
        let rollout = &self.model.rollouts[index];
        let mut pods = BTreeMap::new();
        for index in rollout.old.start..rollout.new.end {
            let (model, state) = (&self.model.pods[index], self.pods[index]);
            if matches!(state.phase, Phase::Planned | Phase::Requested | Phase::Gone) {
                continue;
            }
            let name = |node: NodeId| self.placement.node(node).name();
            let mut pod = match model.pinned.filter(|_| !model.exists) {
                Some(node) => daemon_set::pinned(model.pod, name(node)),
                None => model.pod.clone(),
            };
            if !model.exists {
                // The StatefulSet's status does not know the simulated revision.
                pod.metadata.labels.remove(REVISION_HASH);
            }
            if pod.node().is_none() {
                let node = state.node.map_or("", name);
                pod.node_name = node.to_owned().into();
                pod.spec = Pod::intern_spec((*pod.spec).clone(), node);
            }
            if state.phase == Phase::Ready && !pod.is_ready() {
                let (kind, status) = ("Ready".to_owned().into(), "True".to_owned().into());
                pod.status.phase = "Running".to_owned().into();
                pod.status.conditions =
                    vec![Condition { kind, status, ..Condition::default() }].into();
            }
            // A pod on a dead node stays, but no longer counts as a replica.
            if state.phase == Phase::Terminating && !pod.metadata.is_terminating() {
                let now = self.model.snapshot().observed_at.unwrap_or_default();
                pod.metadata.deletion_timestamp = now.into();
            }
            pods.insert(pod.metadata.name.clone(), pod);
        }
        pods.into_values().collect()
    }
}

fn initial_state(model: &GroupModel<'_>, own: &PodModel<'_>, luck: Luck) -> PodState {
    let PodModel { pod, exists, is_starting, .. } = own;
    let phase = match pod.node() {
        _ if !exists => Phase::Planned,
        _ if pod.metadata.is_terminating() => Phase::Terminating,
        _ if health::is_serving(model.snapshot(), pod) => Phase::Ready,
        None => Phase::Pending,
        Some(_) if is_starting.unwrap_or(luck == Luck::Best) => Phase::Starting,
        Some(_) => Phase::Unready,
    };
    PodState {
        phase,
        node: pod.node().and_then(|node| model.simulator.placement.node_id(node)),
        started: pod.node().is_some() && pod.status.phase != "Pending",
        refused_at: None,
        since: 0,
    }
}
