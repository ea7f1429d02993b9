//! The static input of all runs of some rollouts: the pods that take part.

use std::cell::{LazyCell, RefCell};
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

use super::simulator::Simulator;
use super::stall::Stall;
use crate::catalog::replicas::LeaderOnly;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::document::phrasing::format_duration;
use crate::gpustack::tenants;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::host_ports::{self, BoundPort};
use crate::kubernetes::new_pod::{Admission, Prospects, Stage};
use crate::kubernetes::pod_admission::quota::{Quota, QuotaUsage};
use crate::kubernetes::scheduling::{self, Decision, IncomingPod, NodeSet, Placement, PreparedPod};
use crate::kubernetes::{node_plugins, preemption, probes, runnability, startup};
use crate::simulation::apply::admission::{TerminationBlocker, termination_blocker};
use crate::simulation::health::WorkloadPods;
use crate::simulation::health::will_start;

use super::admission::{Interception, counts};
use super::plan::{MAX_REPLICAS, Plan, Strategy, Workload};
use super::{daemon_set, revision, rivals};

/// Some rollouts and all pods that they affect.
pub(super) struct GroupModel<'a> {
    pub simulator: &'a Simulator<'a>,
    pub rollouts: Vec<RolloutModel<'a>>,
    pub pods: Vec<PodModel<'a>>,
    /// The quotas, each with the change of its usage since it was read.
    pub quotas: Vec<(Quota<'a>, QuotaUsage)>,
    pub gaps: RefCell<BTreeSet<Gap>>,
}

/// One rollout, with what can stop its new pods.
pub(super) struct RolloutModel<'a> {
    pub plan: &'a Plan<'a>,
    /// Indexes into [`GroupModel::pods`].
    pub old: Range<usize>,
    pub new: Range<usize>,
    /// The API server's message if it rejects every new pod.
    pub refusal: Option<String>,
    /// The quota that rejects its new revision.
    pub full_quota: Option<Stall>,
    /// The reason why no new pod becomes Ready.
    pub never_ready: Option<String>,
    /// Evidence that new pods may not become Ready. Only the worst runs assume that.
    pub doubt: Option<ReadinessDoubt>,
    /// One entry for each of [`Plan::parts`].
    pub starts: Vec<StartConditions>,
    pub webhooks: Vec<Interception<'a>>,
}

/// The obstacles and host ports that can keep a template's pods from starting on a node.
pub(super) struct StartConditions {
    pub obstacles: Vec<runnability::StartupObstacle>,
    pub ports: Vec<BoundPort>,
}

/// A sign in the existing pods that new ones may not become Ready.
pub(super) enum ReadinessDoubt {
    /// They may fail for this reason.
    Failing(String),
    /// They may fail like the workload's broken pods, for this reason.
    Broken(String),
    /// A probe newly allows less time than the old pods took, which this describes.
    ShortProbe(String),
    /// Only the holder of the Lease with this name is Ready.
    NeedsLease(Option<String>),
}

/// A pod that exists or may be created.
pub(super) struct PodModel<'a> {
    pub pod: &'a Pod,
    /// `None` for another workload's Pending pod.
    pub rollout: Option<usize>,
    /// Whether the pod has the new template.
    pub updated: bool,
    /// The index of its template in [`Plan::parts`].
    pub part: usize,
    /// Whether the pod exists before the rollout.
    pub exists: bool,
    /// Whether it exists, and is expected to become Ready on its node. `None` if only the best runs
    /// assume that.
    pub is_starting: Option<bool>,
    /// What may keep the pod's name or node taken after its deletion.
    pub termination_blocker: Option<TerminationBlocker>,
    /// The `ReadWriteOnce` claims that the pod writes to, and that no two pods share yet.
    pub exclusive_claims: Vec<&'a str>,
    /// The only node of a DaemonSet's pod.
    pub pinned: Option<NodeId>,
    /// Filter caches, which the pods of a template share. `None` for a pod that has a node.
    pub prepared: Option<Rc<PreparedPod<'a>>>,
    pub backends: Vec<usize>,
    /// Indexes into [`GroupModel::quotas`] of the quotas that count it.
    pub quotas: Vec<usize>,
    pub charge: QuotaUsage,
    pub disks: Vec<Disk<'a>>,
}

/// A claim whose volume can be attached to one node at a time.
pub(super) struct Disk<'a> {
    pub claim: &'a str,
    /// Whether the driver is known to attach volumes.
    pub certain: bool,
    /// A running pod outside of the rollouts that uses it.
    pub other_user: Option<&'a Pod>,
}

impl<'a> GroupModel<'a> {
    pub(super) fn new(simulator: &'a Simulator<'a>, plans: &'a [Plan<'a>]) -> Self {
        let (rollouts, pods, quotas, gaps) = Default::default();
        let mut model = Self { simulator, rollouts, pods, quotas, gaps };
        let namespaces: BTreeSet<&str> =
            plans.iter().map(|plan| plan.template.metadata.namespace.as_str()).collect();
        for namespace in namespaces {
            model.add_quotas(namespace, plans);
        }
        let own: BTreeSet<_> = plans.iter().flat_map(Plan::existing_pods).map(Pod::key).collect();
        for plan in plans {
            model.add_rollout(plan, &own);
        }
        for pod in rivals::find(&simulator.pending, &simulator.placement, plans, &own) {
            let rival = model.pod_model(pod, None, &own);
            let prepared = Some(model.prepare_pending(pod));
            model.pods.push(PodModel { prepared, ..rival });
        }
        model
    }

    /// Prepares an existing pod without a node. Its siblings come in a row, and share their cache.
    fn prepare_pending(&self, pod: &'a Pod) -> Rc<PreparedPod<'a>> {
        let previous = self.pods.last().and_then(|previous| previous.prepared.as_deref());
        let prepared = PreparedPod::new(&IncomingPod::from_pod(pod));
        Rc::new(prepared.sharing_cache_with(previous.into_iter()))
    }

    pub(super) fn snapshot(&self) -> &'a Snapshot {
        self.simulator.placement.snapshot()
    }

    pub(super) fn add_gap(&self, gap: Gap) {
        self.gaps.borrow_mut().insert(gap);
    }

    fn add_rollout(&mut self, plan: &'a Plan<'a>, own: &BTreeSet<(&str, &str)>) {
        if let Workload::DaemonSet(set) = &plan.rollout.workload
            && let Some(gap) = daemon_set::undated_removal_gap(self.snapshot(), set)
        {
            self.add_gap(gap);
        }
        let (index, first) = (self.rollouts.len(), self.pods.len());
        let placement = &self.simulator.placement;
        let is_daemon_set = matches!(plan.rollout.workload, Workload::DaemonSet(_));
        // Only these controllers wait until an old pod's object is gone.
        let waits_for_deletion = !matches!(plan.rollout.workload, Workload::Deployment(_));
        let exclusive = exclusive_claims(self.snapshot(), plan);
        let written_by = |pod: &Pod| {
            exclusive.iter().copied().filter(|it| pod.spec.writes_to_claim(it)).collect()
        };
        let snapshot = self.snapshot();
        let is_starting = |pod: &Pod| {
            if health::has_worked(pod) { Some(false) } else { will_start(snapshot, pod) }
        };
        for pod in &plan.old {
            let may_wait = waits_for_deletion
                || !pod.spec.resource_claims.is_empty()
                || pod.metadata.is_terminating()
                || !health::has_worked(pod);
            let blocker = (may_wait && !self.simulator.room_only)
                .then(|| termination_blocker(self.snapshot(), pod));
            let blocker = blocker.flatten().filter(|blocker| match blocker {
                TerminationBlocker::DeadNode => false,
                // A Deployment waits for a pod that has not reached a final phase.
                TerminationBlocker::NodePlugin(outage) => waits_for_deletion || outage.holds_room(),
                TerminationBlocker::Overdue | TerminationBlocker::FaultyKubelet => true,
                _ => waits_for_deletion,
            });
            let target = daemon_set::target_node(pod).filter(|_| is_daemon_set);
            self.pods.push(PodModel {
                termination_blocker: blocker,
                is_starting: is_starting(pod),
                exclusive_claims: written_by(pod),
                pinned: target.and_then(|node| placement.node_id(node)),
                prepared: pod.node().is_none().then(|| self.prepare_pending(pod)),
                ..self.pod_model(pod, Some(index), own)
            });
        }
        let prepare =
            |part: &'a Plan<'a>| Rc::new(PreparedPod::new(&IncomingPod::from_pod(&part.template)));
        let templates: Vec<_> = plan.parts().iter().map(prepare).collect();
        let existing = BTreeSet::from_iter(plan.updated.iter().map(|pod| pod.key()));
        for (position, (pod, pinned)) in plan.new.iter().enumerate() {
            let part = plan.part_of(position);
            let shared = &templates[part];
            let prepared = match pod.spec == plan.parts()[part].template.spec {
                true => shared.clone(),
                false => Rc::new(
                    PreparedPod::new(&IncomingPod::from_pod(pod))
                        .sharing_cache_with([&**shared].into_iter()),
                ),
            };
            let model = self.pod_model(pod, Some(index), own);
            let exists = existing.contains(&pod.key());
            self.pods.push(PodModel {
                updated: true,
                part,
                exists,
                is_starting: if exists { is_starting(pod) } else { Some(false) },
                exclusive_claims: written_by(pod),
                pinned: *pinned,
                prepared: Some(prepared),
                ..model
            });
        }
        let mut rollout = RolloutModel {
            plan,
            old: first..first + plan.old.len(),
            new: first + plan.old.len()..self.pods.len(),
            refusal: None,
            full_quota: None,
            never_ready: None,
            doubt: None,
            starts: plan
                .parts()
                .iter()
                .map(|part| StartConditions {
                    obstacles: Vec::new(),
                    ports: host_ports::bound_ports(&part.template.spec),
                })
                .collect(),
            webhooks: Vec::new(),
        };
        if !self.simulator.room_only {
            rollout.full_quota = self.full_revision_quota(plan.rollout);
            (0..plan.parts().len()).for_each(|part| self.add_prospects(&mut rollout, part));
            if waits_for_deletion {
                self.add_unread_storage(plan);
            }
        }
        self.rollouts.push(rollout);
    }

    /// Adds what can stop the pods of one of [`Plan::parts`].
    fn add_prospects(&self, rollout: &mut RolloutModel<'a>, index: usize) {
        let (plan, part) = (rollout.plan, &rollout.plan.parts()[index]);
        let Prospects { mut admission, obstacles, unread_driver, never_ready, doubt: outside } =
            self.assess_part(plan, part);
        if part.replicas > 0 {
            self.gaps.borrow_mut().extend(
                Gap::of_doubts(&admission.doubts).chain(unread_driver.map(Gap::of_unread_driver)),
            );
        } else if part.old.is_empty() {
            admission.requests.retain(|(stage, _)| *stage < Stage::Creation);
        }

        let never_ready =
            never_ready.map(|cause| cause.reason).or_else(|| part.rollout.missing.clone());
        let placement = &self.simulator.placement;
        let doubt = || readiness_doubt(placement, part, &admission);
        let outside = outside.map(|cause| ReadinessDoubt::Failing(cause.reason));
        rollout.doubt = rollout.doubt.take().or_else(doubt).or(outside);
        rollout.refusal = rollout.refusal.take().or(admission.refusal);
        rollout.never_ready = rollout.never_ready.take().or(never_ready);
        rollout.starts[index].obstacles = obstacles;
        rollout.webhooks.extend(self.interceptions(&admission.requests));
        self.add_unmodeled(plan, part);
    }

    /// Returns the conditions for the start of a pod of one of the rollouts.
    pub(super) fn start_of(&self, pod: usize) -> Option<&StartConditions> {
        let pod = &self.pods[pod];
        Some(&self.rollouts[pod.rollout?].starts[pod.part])
    }

    fn pod_model(
        &self,
        pod: &'a Pod,
        rollout: Option<usize>,
        own: &BTreeSet<(&str, &str)>,
    ) -> PodModel<'a> {
        let IncomingPod { namespace, labels, spec } = IncomingPod::from_pod(pod);
        let selects = |route: &PodRoute<'_>| route.selects(namespace, labels, spec);
        let backends = self.simulator.backends.iter().enumerate();
        let backends = backends.filter(|(_, it)| it.route.as_ref().is_some_and(selects));
        let quotas = self.quotas.iter().enumerate().filter(|(_, (quota, _))| counts(quota, pod));
        let quotas = Vec::from_iter(quotas.map(|(index, _)| index));
        PodModel {
            pod,
            rollout,
            updated: false,
            part: 0,
            exists: true,
            is_starting: Some(false),
            termination_blocker: None,
            exclusive_claims: Vec::new(),
            pinned: None,
            prepared: None,
            backends: backends.map(|(index, _)| index).collect(),
            charge: quotas
                .first()
                .and_then(|_| QuotaUsage::for_pod(spec, false).ok())
                .unwrap_or_default(),
            quotas,
            disks: spec
                .claim_names()
                .filter_map(|it| disk(self.snapshot(), namespace, it, own))
                .collect(),
        }
    }

    /// Records the unread objects that tell whether the CSI drivers let pods stop.
    fn add_unread_storage(&self, plan: &Plan<'_>) {
        let snapshot = self.snapshot();
        for pod in &plan.old {
            if let Some(missing) = node_plugins::list_hiding_outage(snapshot, pod) {
                let what = format!("whether {} needs a CSI plugin that is down", pod.metadata.name);
                self.add_gap(Gap::unread(what, &missing).decisive());
            }
        }
    }

    /// Records what decides a rollout but is not simulated.
    fn add_unmodeled(&self, plan: &Plan<'_>, part: &Plan<'_>) {
        let name = &plan.rollout.workload.metadata().name;
        let must_surge = matches!(plan.strategy, Strategy::Rolling { unavailable: 0, .. });
        let was_queued = plan.existing_pods().any(tenants::is_managed_by_kueue);
        // Kueue copies a workload's queue to its pods (kubernetes-sigs/kueue:
        // `pkg/controller/jobs/deployment/deployment_webhook.go`).
        let labels = [&plan.rollout.workload.metadata().labels, &part.template.metadata.labels];
        let joins_queue = !was_queued
            && plan.replicas > 0
            && labels.iter().any(|it| it.contains_key(tenants::QUEUE_NAME_LABEL))
            && tenants::may_have_kueue(self.snapshot());
        let queued = was_queued || joins_queue;
        let before = plan.rollout.previous.as_ref().and_then(Workload::replicas);
        let needs_more_quota = must_surge
            || joins_queue
            || !plan.rollout.keeps_spec()
            || !plan.rollout.replaces_pods()
            || plan.rollout.workload.replicas() > before;
        let why = if plan.replicas == MAX_REPLICAS {
            "it has too many replicas to simulate"
        } else if queued && tenants::is_kueue_down(self.snapshot()) {
            "Kueue has to admit each new pod, and has no Ready pod"
        } else if queued && needs_more_quota {
            "Kueue holds a new pod until its queue has quota for it"
        } else if scheduling::is_gated(&part.template.spec) && !queued {
            "its pods have a scheduling gate"
        } else {
            return;
        };
        let what = format!("whether the new pods of {name} are scheduled");
        self.add_gap(Gap::undecided(what, why).decisive());
    }

    /// Returns the rollouts that have a pod behind a backend.
    pub(super) fn rollouts_behind(&self, backend: usize) -> Vec<usize> {
        let pods = self.pods.iter().filter(|pod| pod.backends.contains(&backend));
        BTreeSet::from_iter(pods.filter_map(|pod| pod.rollout)).into_iter().collect()
    }

    /// Returns whether every new pod finds a node and starts there, wherever the others go.
    ///
    /// Without constraints between pods, a pod can fill only the node that it is bound to. So it is
    /// enough that more nodes fit than there are pods to place.
    pub(super) fn is_roomy(&self) -> bool {
        let unplaced = self.pods.iter().filter(|pod| pod.prepared.is_some()).count();
        self.rollouts.iter().all(|rollout| {
            let mut parts = rollout.plan.parts().iter().zip(&rollout.starts);
            parts.all(|(part, start)| self.starts_anywhere(&part.template, start))
                && self.pods[rollout.old.clone()]
                    .iter()
                    .all(|pod| pod.termination_blocker.is_none())
                && rollout.webhooks.iter().all(|call| {
                    self.is_unaffected(call.backend)
                        && self.simulator.backends[call.backend].failure.is_none()
                })
                && self.pods[rollout.new.clone()].iter().all(|pod| self.has_room(pod, unplaced))
        })
    }

    /// Returns whether it is open if some pod becomes Ready, so that the best and the worst run differ.
    pub(super) fn has_doubts(&self) -> bool {
        self.rollouts.iter().any(|rollout| rollout.doubt.is_some())
            || self.pods.iter().any(|pod| pod.is_starting.is_none())
    }

    /// Returns whether the pods of a template start alike on each node that can take them.
    fn starts_anywhere(&self, template: &Pod, start: &StartConditions) -> bool {
        if !start.ports.is_empty() || scheduling::depends_on_other_pods(&template.spec) {
            return false;
        }
        // A dead node is an obstacle for every pod, but its taint keeps most of them away.
        let reachable = LazyCell::new(|| {
            let incoming = IncomingPod::from_pod(template);
            scheduling::reachable_nodes(&scheduling::decide_all(
                &self.simulator.placement,
                &incoming,
            ))
        });
        start.obstacles.iter().all(|obstacle| obstacle.nodes.is_disjoint(&reachable))
    }

    /// Returns whether no pod gets a node, even when all old ones are gone.
    pub(super) fn is_hopeless(&self, plans: &[Plan<'_>]) -> bool {
        let placement = &self.simulator.placement;
        let vacated = LazyCell::new(|| rivals::without_pods_of(placement, plans).0);
        self.pods.iter().all(|pod| {
            pod.prepared.as_ref().is_none_or(|prepared| {
                scheduling::is_rejected_everywhere(placement, prepared)
                    && scheduling::is_rejected_everywhere(&vacated, prepared)
                    && preemption::pod_priority(&pod.pod.spec) <= self.simulator.lowest_priority()
            })
        })
    }

    /// Returns whether a new pod of a rollout fits on a node that has none of its pods now.
    pub(super) fn fits_elsewhere(&self, rollout: usize) -> bool {
        let (rollout, placement) = (&self.rollouts[rollout], &self.simulator.placement);
        let existing = rollout.plan.existing_pods();
        let used: NodeSet = existing.filter_map(|pod| placement.node_id(pod.node()?)).collect();
        let free = self.pods[rollout.new.clone()].iter().filter(|pod| pod.pinned.is_none());
        free.filter_map(|pod| pod.prepared.as_ref()).any(|prepared| {
            let decisions = scheduling::feasible_nodes(placement, prepared);
            decisions.get(&Decision::Fits).is_some_and(|nodes| !nodes.split(&used).0.is_empty())
        })
    }

    /// Returns whether this is one healthy DaemonSet whose pods on different nodes do not affect each other.
    pub(super) fn is_node_local(&self) -> bool {
        let [rollout] = self.rollouts.as_slice() else { return false };
        let is_isolated = |pod: &PodModel<'_>| {
            pod.rollout.is_some()
                && pod.quotas.is_empty()
                && pod.backends.is_empty()
                && pod.disks.is_empty()
                && pod.exclusive_claims.is_empty()
                && !scheduling::depends_on_other_pods(&pod.pod.spec)
        };
        matches!(rollout.plan.rollout.workload, Workload::DaemonSet(_))
            && rollout.old.len() == rollout.new.len()
            && rollout.plan.old.iter().all(|pod| health::is_serving(self.snapshot(), pod))
            && self.pods.iter().all(is_isolated)
    }

    /// Returns whether the scheduler chooses a node for at most one pod, as for a DaemonSet or a
    /// single replica. Then no rare combination of its choices exists.
    pub(super) fn has_few_choices(&self) -> bool {
        let free = self.pods.iter().filter(|pod| pod.prepared.is_some() && pod.pinned.is_none());
        self.rollouts.len() == 1
            && self.pods.iter().all(|pod| pod.rollout.is_some())
            && free.count() <= 1
    }

    /// Returns whether a pod fits on at least `unplaced` nodes, and has no single-node volume or
    /// quota that could hold it back.
    fn has_room(&self, pod: &PodModel<'a>, unplaced: usize) -> bool {
        let Some(prepared) = &pod.prepared else { return false };
        let fits = scheduling::feasible_nodes(&self.simulator.placement, prepared)
            .get(&Decision::Fits)
            .map(|it| it.len());
        pod.disks.is_empty()
            && pod.exclusive_claims.is_empty()
            && pod.quotas.is_empty()
            && fits.is_some_and(|it| it >= unplaced)
    }

    fn is_unaffected(&self, backend: usize) -> bool {
        self.simulator.backends[backend].endpoints > 0 && self.rollouts_behind(backend).is_empty()
    }
}

fn readiness_doubt(
    placement: &Placement<'_>,
    plan: &Plan<'_>,
    admission: &Admission<'_>,
) -> Option<ReadinessDoubt> {
    let snapshot = placement.snapshot();
    if let Some(why) = &plan.rollout.may_miss {
        return Some(ReadinessDoubt::Failing(why.clone()));
    }
    let previous = plan.rollout.previous.as_ref()?;
    let pods: Vec<&Pod> = plan.existing_pods().collect();
    let (old, new) = (&previous.template().spec, &plan.rollout.workload.template().spec);
    if old != new
        && !snapshot.lacks_lifecycle_fields
        && let Some(warm_up) = startup::fastest_warm_up(snapshot, pods.iter().copied())
        && let Some((probe, limit)) = probes::shortened_start(old, new, warm_up)
    {
        let [limit, took] = [limit, warm_up].map(|seconds| format_duration(seconds.into()));
        let why = format!("its {probe} probe allows {limit}, and the old pods took {took}");
        return Some(ReadinessDoubt::ShortProbe(why));
    }

    if let Some(why) = doubt_from_present(placement, plan, admission) {
        return Some(ReadinessDoubt::Broken(why));
    }

    let workload = &plan.rollout.workload;
    let templates = [previous.template(), workload.template()];
    let election = LeaderOnly::in_rollout(
        snapshot,
        &plan.rollout.key(),
        templates,
        workload.replicas().unwrap_or(1),
    )?;
    Some(ReadinessDoubt::NeedsLease(election.lease_name().map(str::to_owned)))
}

/// Returns why the new pods may fail as the workload does now.
fn doubt_from_present(
    placement: &Placement<'_>,
    plan: &Plan<'_>,
    admission: &Admission<'_>,
) -> Option<String> {
    let (snapshot, rollout) = (placement.snapshot(), plan.rollout);
    let (key, previous) = (rollout.key(), rollout.previous.as_ref()?);
    let pods: Vec<&Pod> = plan.existing_pods().collect();
    // Another template, or another Secret, may well be the repair.
    let is_unchanged = rollout.keeps_template() && !rollout.changes_config;

    if pods.iter().any(|pod| !pod.is_ready() || pod.status.has_restarted()) {
        let (current, _) = revision::split_by_revision(snapshot, previous, &pods);
        let workload = WorkloadPods::new(snapshot, &key, pods, None);
        let keeps_images =
            images(previous).eq(images(&rollout.workload)) && !rollout.changes_config;
        let persists = |fault: PodFault<'_>| {
            is_unchanged || keeps_images && matches!(fault, PodFault::Image { .. })
        };
        let mut doubt = workload.doubt_from_errors(&current, persists);
        if is_unchanged {
            doubt = doubt.or_else(|| workload.doubt_from_peers(placement, &current, |_| true));
        }
        if doubt.is_some() {
            return doubt;
        }
    }

    // The status does not know of replicas that the change adds.
    if !is_unchanged || rollout.workload.replicas() > previous.replicas() {
        return None;
    }
    WorkloadPods::against_spec(snapshot, &key).doubt_from_missing_pods(admission)
}

fn images(workload: &Workload) -> impl Iterator<Item = &str> {
    let spec = &workload.template().spec;
    spec.init_containers.iter().chain(&spec.containers).map(|it| it.image.as_str())
}

/// Returns the `ReadWriteOnce` claims of a new pod that only one pod uses now. That mode does not
/// keep two pods on one node from opening the same files.
fn exclusive_claims<'a>(snapshot: &Snapshot, plan: &'a Plan<'_>) -> Vec<&'a str> {
    let namespace = &plan.template.metadata.namespace;
    let is_exclusive = |name: &&str| {
        let claim = snapshot.claims.find(namespace, name);
        let users = snapshot.pods.loaded_in_namespace(namespace).filter(|pod| {
            snapshot.is_pod_running(pod) && pod.spec.claim_names().any(|it| it == *name)
        });
        claim.is_some_and(|it| it.spec.access_modes == ["ReadWriteOnce"]) && users.count() == 1
    };
    plan.template.spec.claim_names().filter(is_exclusive).collect()
}

fn disk<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    claim: &'a str,
    own: &BTreeSet<(&str, &str)>,
) -> Option<Disk<'a>> {
    let volume =
        scheduling::single_attach_volume(snapshot, snapshot.claims.find(namespace, claim)?)?;
    let other_user = snapshot.pods.loaded_in_namespace(namespace).find(|pod| {
        pod.spec.claim_names().any(|it| it == claim)
            && snapshot.is_pod_running(pod)
            && !own.contains(&pod.key())
    });
    Some(Disk { claim, certain: volume.certain, other_user })
}
