//! Finds what keeps a new pod from being created, scheduled or Ready.

use std::collections::BTreeMap;
use std::fmt;

use crate::cluster::ids::NodeId;
use crate::document::phrasing::abbreviated_list;
use crate::document::unplaced;
use crate::kubernetes::health;
use crate::kubernetes::host_ports::{self, BoundPort};
use crate::kubernetes::new_pod::Stage;
use crate::kubernetes::node_plugins::PluginOutage;
use crate::kubernetes::scheduling::{
    self, Constraint, Decision, IncomingPod, NodeSet, Placement, Unplaced, UnplacedPod, node_ports,
};
use crate::kubernetes::webhook_failures::CallFailure;
use crate::simulation::apply::admission::TerminationBlocker;

use super::model::{ReadinessDoubt, RolloutModel};
use super::plan::Strategy;
use super::run::{GroupRun, Luck, Phase};

/// The reason why a rollout does not finish.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Stall {
    /// A new pod fits on no node.
    NoNode(NoNode),
    /// A new pod's host port is in use. It crash-loops if the scheduler cannot see that.
    HostPort {
        crashes: bool,
        holders: Vec<PortHolder>,
    },
    /// A new pod waits for a volume that is attached to another node.
    Volume {
        claim: String,
        holder: String,
        node: String,
    },
    /// A quota rejects a new pod with the API server's `message`.
    Quota {
        quota: String,
        message: String,
    },
    /// A quota has no room for the ReplicaSet or the ControllerRevision of the new template.
    RevisionQuota {
        quota: String,
        resource: &'static str,
    },
    /// Other admission plugins reject every new pod with this message.
    Refused(String),
    /// The webhook with this name has no endpoint.
    Webhook(String, Stage),
    /// A new pod has a node, but does not become Ready for this reason.
    NotRunning(String),
    /// A new pod may fail for this reason, as the workload does now.
    Broken(String),
    /// A probe restarts a new container before it is up, which this describes.
    ShortProbe(String),
    /// A new pod is Ready only once it holds the Lease with this name, which an old pod keeps.
    NeedsLease(Option<String>),
    FailingWebhook(CallFailure),
    /// No kubelet confirms that an old pod has stopped.
    DeadNode {
        pod: String,
        node: String,
    },
    /// A finalizer keeps an old pod Terminating.
    Finalizer {
        pod: String,
        finalizer: String,
        /// Why it is not removed. `None` if its controller is unknown.
        why: Option<String>,
    },
    /// This old pod is long past its grace period, and nothing shows why.
    Terminating(String),
    /// The kubelet of an old pod reports a fault, and may not stop it.
    FaultyKubelet {
        pod: String,
        node: String,
        is_lasting: bool,
    },
    /// A CSI or DRA plugin that is down keeps an old pod Terminating.
    NodePlugin {
        pod: String,
        outage: PluginOutage,
    },
    /// The controller waits for this old pod to become Ready.
    UnreadyPod(String),
    Paused,
    Deleted,
}

/// Why a new pod fits on no node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NoNode {
    /// The scheduler's messages, each after its first nodes.
    pub refusals: Vec<String>,
    /// Whether the pod would fit if the old pods were gone.
    pub old_pods_block: bool,
    pub constraint: Option<Constraint>,
    /// The nodes that would take the pod if they were not cordoned or down.
    pub waits_for: Vec<String>,
    /// Set if one object keeps the pod off a node that would take it.
    pub blamed: Option<Box<Unplaced>>,
}

/// A pod that binds a host port which a new pod needs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PortHolder {
    pub node: String,
    /// `None` for another new pod, whose name is not known yet.
    pub pod: Option<String>,
    pub port: BoundPort,
}

impl fmt::Display for Stall {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoNode(NoNode { waits_for, .. }) if !waits_for.is_empty() => {
                write!(
                    out,
                    "a new pod needs a node that is cordoned or unhealthy ({})",
                    abbreviated_list(waits_for, 2)
                )
            }
            Self::NoNode(NoNode { blamed: Some(blamed), .. }) => {
                write!(out, "a new pod finds no node, as {}", unplaced::why(blamed))
            }
            Self::NoNode(NoNode { constraint: Some(Constraint::Taints), .. }) => {
                write!(out, "every node has a taint that a new pod does not tolerate")
            }
            Self::NoNode(NoNode { constraint: Some(constraint), old_pods_block, .. }) => {
                let when = if *old_pods_block { " while the old pods run" } else { "" };
                write!(out, "{}{when}", constraint.describe("no node"))
            }
            Self::NoNode(NoNode { old_pods_block: true, .. }) => {
                write!(out, "no node has room for a new pod while the old ones run")
            }
            Self::NoNode(_) => write!(out, "a new pod fits on no node"),
            Self::HostPort { crashes, holders } => {
                let port = holders.first().map_or(0, |holder| holder.port.port);
                let fate = if *crashes { "crash-loops" } else { "stays Pending" };
                write!(out, "host port {port} is in use, so the new pod {fate}")
            }
            Self::Volume { claim, node, .. } => {
                write!(
                    out,
                    "a new pod waits for the ReadWriteOnce claim {claim}, which is in use on {node}"
                )
            }
            Self::Quota { quota, .. } => write!(out, "a new pod exceeds quota {quota}"),
            Self::Refused(why) => write!(out, "a new pod is rejected ({why})"),
            Self::RevisionQuota { quota, resource } => {
                write!(
                    out,
                    "quota {quota} has reached its {resource}, so no new revision is created"
                )
            }
            Self::Webhook(name, stage) => {
                write!(
                    out,
                    "webhook {name} has to admit {}, and has no ready endpoint",
                    stage.subject()
                )
            }
            Self::NotRunning(why) => write!(out, "a new pod does not become Ready ({why})"),
            Self::Broken(why) => write!(out, "a new pod may not become Ready ({why})"),
            Self::FailingWebhook(failure) => write!(out, "{failure}"),
            Self::ShortProbe(why) => write!(out, "{why}"),
            Self::NeedsLease(None) => write!(out, "only the leader becomes Ready"),
            Self::NeedsLease(Some(lease)) => {
                write!(out, "only the leader, which holds Lease {lease}, becomes Ready")
            }
            Self::DeadNode { pod, node } => {
                write!(out, "{pod} stays Terminating, as {node} does not respond")
            }
            Self::Finalizer { pod, finalizer, why: Some(why) } => {
                write!(out, "{pod} keeps its finalizer {finalizer}, as {why}")
            }
            Self::Finalizer { pod, finalizer, why: None } => {
                write!(out, "{pod} stays Terminating unless its finalizer {finalizer} is removed")
            }
            Self::FaultyKubelet { pod, node, is_lasting } => {
                let stays = if *is_lasting { "stays" } else { "may stay" };
                write!(out, "{pod} {stays} Terminating, as {node} is NotReady")
            }
            Self::NodePlugin { pod, outage } => {
                write!(out, "{pod} stays Terminating while {outage}")
            }
            Self::UnreadyPod(pod) => write!(out, "it waits for {pod} to be Ready"),
            Self::Terminating(pod) => {
                write!(out, "it waits for {pod}, which is Terminating long after its grace period")
            }
            Self::Paused => write!(out, "it is paused"),
            Self::Deleted => write!(out, "it is being deleted, so its controller replaces no pod"),
        }
    }
}

impl Stall {
    /// Returns whether a pod crash-loops on a port that only other new pods hold.
    pub(super) fn is_crash_loop_among_new_pods(&self) -> bool {
        matches!(self, Self::HostPort { crashes: true, holders } if holders.iter().all(|it| it.pod.is_none()))
    }

    /// Returns whether the stall ends once the workload, which is broken now, is repaired.
    pub(crate) fn awaits_repair(&self) -> bool {
        matches!(self, Self::Broken(_) | Self::UnreadyPod(_) | Self::Terminating(_))
    }

    /// Returns whether a node has lost a label. Drains and failures then share the rollout's risk.
    pub(crate) fn is_from_lost_label(&self) -> bool {
        matches!(self, Self::NoNode(NoNode { blamed: Some(blamed), .. }) if matches!(**blamed, Unplaced::LostLabel { .. }))
    }

    /// Returns the facts behind the stall that its message leaves out.
    pub(crate) fn evidence(&self) -> Vec<String> {
        match self {
            Self::NoNode(NoNode { refusals, .. }) => refusals.clone(),
            Self::HostPort { holders, .. } => holders.iter().map(ToString::to_string).collect(),
            Self::Volume { holder, node, .. } => vec![
                format!("{holder} has the volume on {node}"),
                "the scheduler does not check where a volume is attached".to_owned(),
            ],
            Self::Quota { message, .. } => vec![message.clone()],
            other => vec![other.to_string()],
        }
    }
}

impl fmt::Display for PortHolder {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pod = self.pod.as_deref().unwrap_or("another new pod");
        write!(out, "{}: {pod} binds {} ({})", self.node, self.port.port, self.port.source)
    }
}

impl GroupRun<'_> {
    /// Returns why a rollout has not finished at the end of the run. It does not say why a pod has no node.
    pub(super) fn stall(&self, index: usize) -> Option<Stall> {
        self.find_stall(index, |_| Stall::NoNode(NoNode::default()))
    }

    /// Like [`Self::stall`], with the diagnosis of a Pending pod. That takes longer than the run.
    pub(super) fn explain(&self, index: usize) -> Option<Stall> {
        self.find_stall(index, |pod| self.scheduling_blocker(index, pod))
    }

    fn find_stall(&self, index: usize, of_pending: impl Fn(usize) -> Stall) -> Option<Stall> {
        let rollout = &self.model.rollouts[index];
        if let Some(stall) = &self.held_back[index] {
            return Some(stall.clone());
        }
        if self.has_finished(index) {
            return None;
        }
        if rollout.plan.strategy == Strategy::Paused {
            let is_deleted = rollout.plan.rollout.workload.metadata().is_terminating();
            return Some(if is_deleted { Stall::Deleted } else { Stall::Paused });
        }
        let name = |pod: usize| self.model.pods[pod].pod.metadata.name.clone();
        let old_in =
            |phase| (rollout.old.start..rollout.new.end).find(|pod| self.pods[*pod].phase == phase);
        let mut awaited = match rollout.plan.strategy {
            Strategy::ScaleUp => rollout.old.clone(),
            _ => rollout.new.clone(),
        };
        let new_pod_blocker = awaited.find_map(|pod| match self.pods[pod].phase {
            Phase::Requested => self.creation_blocker(pod),
            Phase::Pending => {
                self.webhook_blocker(pod, Stage::Binding).or_else(|| Some(of_pending(pod)))
            }
            Phase::Starting => self.start_blocker(pod, self.pods[pod].node),
            _ => None,
        });
        let undeletable =
            self.outdated(index).find_map(|pod| self.webhook_blocker(pod, Stage::Deletion));
        let terminating = old_in(Phase::Terminating).map(|pod| {
            let node = self.model.pods[pod].pod.node_name.to_string();
            self.termination_stall(pod).unwrap_or(Stall::DeadNode { pod: name(pod), node })
        });
        let unready =
            [Phase::Unready, Phase::Pending, Phase::Starting].into_iter().find_map(old_in);
        let unready = || Stall::UnreadyPod(unready.map_or_else(|| "an old pod".to_owned(), name));
        Some(new_pod_blocker.or(undeletable).or(terminating).unwrap_or_else(unready))
    }

    /// Returns what keeps a deleted pod Terminating. Only the worst runs have a blocker that may clear.
    pub(super) fn termination_stall(&self, index: usize) -> Option<Stall> {
        let model = &self.model.pods[index];
        let (blocker, is_worst) = (model.termination_blocker.clone()?, self.luck == Luck::Worst);
        let (pod, snapshot) = (model.pod.metadata.name.clone(), self.model.snapshot());
        match blocker {
            TerminationBlocker::StuckFinalizer(finalizer, why) => {
                Some(Stall::Finalizer { pod, finalizer, why: Some(why) })
            }
            TerminationBlocker::UnknownFinalizer(finalizer) => {
                is_worst.then_some(Stall::Finalizer { pod, finalizer, why: None })
            }
            TerminationBlocker::NodePlugin(outage) => {
                (is_worst || !outage.may_end()).then_some(Stall::NodePlugin { pod, outage })
            }
            TerminationBlocker::FaultyKubelet => {
                let node = model.pod.node_name.to_string();
                let found = snapshot.nodes.find("", &node);
                let is_lasting = found.is_some_and(|it| health::has_long_been_down(snapshot, it));
                (is_worst || is_lasting).then_some(Stall::FaultyKubelet { pod, node, is_lasting })
            }
            TerminationBlocker::Overdue => Some(Stall::Terminating(pod)),
            TerminationBlocker::DeadNode => None,
        }
    }

    /// Returns why a new pod stays unready in a run that assumes the worst.
    fn doubted_readiness(&self, rollout: &RolloutModel<'_>) -> Option<Stall> {
        match rollout.doubt.as_ref().filter(|_| self.luck == Luck::Worst)? {
            ReadinessDoubt::Failing(why) => Some(Stall::NotRunning(why.clone())),
            ReadinessDoubt::Broken(why) => Some(Stall::Broken(why.clone())),
            ReadinessDoubt::ShortProbe(why) => Some(Stall::ShortProbe(why.clone())),
            ReadinessDoubt::NeedsLease(lease) => {
                let pods = &self.pods[rollout.old.start..rollout.new.end];
                let has_leader = pods.iter().any(|pod| pod.phase == Phase::Ready);
                has_leader.then(|| Stall::NeedsLease(lease.clone()))
            }
        }
    }

    pub(super) fn webhook_blocker(&self, pod: usize, stage: Stage) -> Option<Stall> {
        self.unavailable_webhook(self.model.pods[pod].rollout?, stage)
    }

    /// Returns what keeps a controller from touching any pod.
    pub(super) fn revision_blocker(&self, rollout: usize) -> Option<Stall> {
        let of_workload = || self.unavailable_webhook(rollout, Stage::Workload);
        match self.model.rollouts[rollout].plan.strategy {
            // The pods of a scale-up are created before the run.
            Strategy::ScaleUp => None,
            Strategy::Recreate | Strategy::Paused => of_workload(),
            Strategy::Rolling { .. } | Strategy::Ordered { .. } | Strategy::OnDelete => {
                of_workload().or_else(|| self.revision_rejection(rollout))
            }
        }
    }

    /// Returns why the API server rejects the ReplicaSet or the ControllerRevision now.
    fn revision_rejection(&self, rollout: usize) -> Option<Stall> {
        let webhook = self.unavailable_webhook(rollout, Stage::Revision);
        let model = &self.model.rollouts[rollout];
        if self.luck == Luck::Best && model.plan.rollout.may_reuse_revision() {
            return webhook;
        }
        webhook.or_else(|| model.full_quota.clone())
    }

    /// Returns why the API server rejects a pod now.
    pub(super) fn creation_blocker(&self, index: usize) -> Option<Stall> {
        let pod = &self.model.pods[index];
        // The new ReplicaSet comes only after the old pods have stopped
        // (`pkg/controller/deployment/recreate.go`, rolloutRecreate).
        if self.model.rollouts[pod.rollout?].plan.strategy == Strategy::Recreate
            && let Some(stall) = self.revision_rejection(pod.rollout?)
        {
            return Some(stall);
        }
        let exceeded = |index: &usize| {
            let (quota, _) = &self.model.quotas[*index];
            let message = quota.rejection_message(&self.usage[*index], &pod.charge)?;
            Some(Stall::Quota { quota: quota.name().to_owned(), message })
        };
        (self.model.rollouts[pod.rollout?].refusal.clone().map(Stall::Refused))
            .or_else(|| self.webhook_blocker(index, Stage::Creation))
            .or_else(|| pod.quotas.iter().find_map(exceeded))
    }

    fn scheduling_blocker(&self, rollout: usize, index: usize) -> Stall {
        let pod = &self.model.pods[index];
        let incoming = IncomingPod::from_pod(pod.pod);
        let mut without_old = self.placement.clone();
        for old in self.model.rollouts[rollout].old.clone() {
            if let Some(node) = self.pods[old].node {
                without_old.remove(
                    node,
                    incoming.namespace,
                    &self.model.pods[old].pod.metadata.name,
                );
            }
        }
        // The pod of a DaemonSet is meant for one node.
        let gone =
            self.placement.ids().filter(|id| pod.pinned.is_some_and(|own| own != *id)).collect();
        let old = self.model.rollouts[rollout].plan.old.as_slice();
        let unplaced =
            UnplacedPod { placement: &self.placement, pod: incoming, gone: &gone, peers: old };
        let answers = unplaced.refusals();

        let (mut refusals, mut holders) = (BTreeMap::<_, Vec<_>>::new(), Vec::new());
        let mut portless = pod.pod.spec.clone();
        let spec = &mut *portless;
        spec.containers
            .iter_mut()
            .chain(spec.init_containers.iter_mut())
            .for_each(|it| it.ports.clear());
        let portless = IncomingPod { spec: &portless, ..incoming };
        for (refusal, nodes) in &answers.by_reason {
            for node in nodes.iter().filter(|_| refusal.plugin == node_ports::PLUGIN) {
                // The port is the cause only if nothing else blocks the pod.
                if !matches!(
                    scheduling::decide_on_node(&self.placement, &portless, node),
                    Decision::Refused(_)
                ) {
                    holders.extend(self.port_holders(index, node, true));
                }
            }
            let names = nodes.iter().map(|node| self.placement.node(node).name().to_owned());
            refusals.entry(refusal.message.clone()).or_default().extend(names);
        }
        if !holders.is_empty() {
            return Stall::HostPort { crashes: false, holders };
        }
        refusals.values_mut().for_each(|nodes| nodes.sort());
        let old_pods_block = pod.updated
            && match pod.pinned {
                Some(node) => {
                    scheduling::decide_on_node(&without_old, &incoming, node) == Decision::Fits
                }
                None => scheduling::fits_anywhere(&without_old, &incoming, true),
            };
        let (mut waits_for, mut blamed) = (Vec::new(), None);
        if pod.pinned.is_none() {
            waits_for = missing_nodes_for(&unplaced, &without_old);
            // With several replicas, stopping an old pod first is simpler than a new toleration.
            let has_patch = old_pods_block && old.len() > 1;
            blamed = (unplaced.blamed_object())
                .filter(|blamed| {
                    !has_patch
                        || matches!(blamed, Unplaced::LostDevices(_) | Unplaced::LostLabel { .. })
                })
                .map(Box::new);
        }
        let constraint = unplaced.constraint(&answers);
        let refusals = refusals
            .iter()
            .map(|(why, nodes)| format!("{}: {why}", abbreviated_list(nodes, 4)))
            .collect();
        Stall::NoNode(NoNode { refusals, old_pods_block, constraint, waits_for, blamed })
    }

    /// Returns the subset of `nodes` on which the pod cannot start. Checks only the nodes that may
    /// have a node-specific blocker.
    pub(super) fn nodes_blocking_start(&self, index: usize, nodes: &NodeSet) -> NodeSet {
        let pod = &self.model.pods[index];
        let Some(start) = self.model.start_of(index) else { return NodeSet::default() };
        let mut suspects = self.placement.unreachable_nodes();
        start.obstacles.iter().for_each(|it| suspects.union_with(&it.nodes));
        if !pod.disks.is_empty() || !start.ports.is_empty() {
            suspects.union_with(nodes);
        }
        let suspects = suspects.iter().filter(|node| nodes.contains(*node));
        suspects.filter(|node| self.start_blocker(index, Some(*node)).is_some()).collect()
    }

    /// Returns why a pod cannot become Ready on a node now. The scheduler checks none of this.
    pub(super) fn start_blocker(&self, index: usize, node: Option<NodeId>) -> Option<Stall> {
        let pod = &self.model.pods[index];
        let (rollout, node) = (&self.model.rollouts[pod.rollout?], node?);
        let name = self.placement.node(node).name();
        let obstacle = rollout.starts[pod.part].obstacles.iter().find(|it| {
            it.nodes.contains(node)
                && (it.certain || !it.only_as_last_resort && self.luck == Luck::Worst)
        });
        let is_new =
            pod.updated || rollout.plan.strategy == Strategy::ScaleUp && pod.pod.node().is_none();
        let why = (obstacle.map(|it| format!("on {name}, {}", it.why)))
            .or_else(|| {
                self.placement.is_unreachable(name).then(|| format!("{name} does not respond"))
            })
            .or_else(|| if is_new { rollout.never_ready.clone() } else { None });
        if let Some(why) = why {
            return Some(Stall::NotRunning(why));
        }
        let holders = self.port_holders(index, node, false);
        let is_doubted =
            pod.updated || is_new && matches!(rollout.doubt, Some(ReadinessDoubt::Broken(_)));
        let doubt = if is_doubted { self.doubted_readiness(rollout) } else { None };
        doubt
            .or_else(|| self.volume_blocker(index, node))
            .or_else(|| (!holders.is_empty()).then_some(Stall::HostPort { crashes: true, holders }))
            .or_else(|| self.webhook_blocker(index, Stage::Status))
    }

    /// Returns why a new pod may not start on the node that it got. Most runs assume that it does.
    pub(super) fn doubted_node(&self, rollout: usize) -> Option<Stall> {
        self.model.rollouts[rollout].new.clone().find_map(|index| {
            let node = self.pods[index].node?;
            let mut obstacles = self.model.start_of(index)?.obstacles.iter();
            let obstacle = obstacles
                .find(|obstacle| !obstacle.only_as_last_resort && obstacle.nodes.contains(node))?;
            Some(Stall::NotRunning(format!(
                "on {}, {}",
                self.placement.node(node).name(),
                obstacle.why
            )))
        })
    }

    /// Checks for a Multi-Attach error (`pkg/controller/volume/attachdetach/reconciler`).
    fn volume_blocker(&self, index: usize, node: NodeId) -> Option<Stall> {
        let pod = &self.model.pods[index];
        let mut disks = pod.disks.iter().filter(|disk| disk.certain || self.luck != Luck::Best);
        disks.find_map(|disk| {
            let users = self.model.pods.iter().zip(&self.pods).filter(|(other, state)| {
                state.started
                    && other.disks.iter().any(|it| it.claim == disk.claim)
                    && other.pod.metadata.namespace == pod.pod.metadata.namespace
            });
            let users = users.map(|(other, state)| (other.pod, state.node));
            let other_user = disk.other_user.map(|it| (it, self.placement.node_id(&it.node_name)));
            let (holder, holder_node) =
                users.chain(other_user).find(|(_, holder_node)| *holder_node != Some(node))?;
            Some(Stall::Volume {
                claim: disk.claim.to_owned(),
                holder: holder.metadata.name.clone(),
                node: self.placement.node(holder_node?).name().to_owned(),
            })
        })
    }

    /// Returns the pods on a node that bind one of a pod's host ports. With `reserved`, pods that
    /// have not started count, too.
    fn port_holders(&self, index: usize, node: NodeId, reserved: bool) -> Vec<PortHolder> {
        let Some(wanted) =
            self.model.start_of(index).map(|it| &it.ports).filter(|it| !it.is_empty())
        else {
            return Vec::new();
        };
        let state = self.placement.node(node);
        let mut holders = Vec::new();
        for (occupant, ports) in state.bound_ports() {
            let is_wanted =
                |port: &&_| wanted.iter().any(|it| host_ports::ports_conflict(it, port));
            let Some(port) = ports.iter().find(is_wanted).cloned() else { continue };
            let other = self.find_pod(node, &occupant);
            if other.is_none_or(|other| other != index && (reserved || self.pods[other].started)) {
                let is_new = other.is_some_and(|other| self.model.pods[other].updated);
                let pod = (!is_new).then(|| occupant.name.to_owned());
                holders.push(PortHolder { node: state.name().to_owned(), pod, port });
            }
        }
        holders
    }
}

/// Returns the nodes that reject a pod only because they are cordoned or unhealthy. If there are
/// none, returns the unhealthy ones that also need the room of the old pods.
fn missing_nodes_for<'a>(pod: &UnplacedPod<'_, 'a>, without_old: &Placement<'a>) -> Vec<String> {
    let mut nodes = pod.closed_nodes();
    if nodes.is_empty() && !scheduling::fits_anywhere(without_old, &pod.pod, true) {
        nodes = UnplacedPod { placement: without_old, ..*pod }.closed_nodes();
        nodes.retain(|node| health::needs_repair(node));
    }
    nodes.into_iter().map(|node| node.metadata.name.clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn port_stall(crashes: bool, pods: &[Option<&str>]) -> Stall {
        let port = BoundPort {
            port: 9809,
            protocol: "TCP".to_owned(),
            address: String::new(),
            source: "probe".to_owned(),
            declared: false,
        };
        let holder = |pod: &Option<&str>| PortHolder {
            node: "n1".to_owned(),
            pod: pod.map(str::to_owned),
            port: port.clone(),
        };
        Stall::HostPort { crashes, holders: pods.iter().map(holder).collect() }
    }

    #[test]
    fn a_label_that_no_node_ever_had_is_not_lost() {
        let stall = |blamed| {
            Stall::NoNode(NoNode {
                refusals: Vec::new(),
                old_pods_block: false,
                constraint: None,
                waits_for: Vec::new(),
                blamed: Some(Box::new(blamed)),
            })
        };
        let (label, nodes) = ("pool=web".to_owned(), vec!["n1".to_owned()]);
        assert!(!stall(Unplaced::MissingLabel(Some(label.clone()))).is_from_lost_label());
        assert!(stall(Unplaced::LostLabel { label, nodes, actual: None }).is_from_lost_label());
    }

    #[test]
    fn crash_loop_is_among_new_pods_only_if_no_old_pod_holds_the_port() {
        assert!(port_stall(true, &[None, None]).is_crash_loop_among_new_pods());
        assert!(!port_stall(true, &[None, Some("old")]).is_crash_loop_among_new_pods());
        assert!(!port_stall(false, &[None]).is_crash_loop_among_new_pods());
        assert!(!Stall::Paused.is_crash_loop_among_new_pods());
    }
}
