//! Names what keeps a pod Pending now. The scheduler's message is quoted only if
//! [`UnplacedPod`] finds no reason.

use crate::cluster::objects::{Node, PersistentVolume, PersistentVolumeClaim, Pod};
use crate::document::origin::Fault;
use crate::document::phrasing::first_sentence;
use crate::document::unplaced;
use crate::fixes::strategy::{self, Patch};
use crate::fixes::{Cost, lasting, recommended};
use crate::kubernetes::accelerators;
use crate::kubernetes::health::Activity;
use crate::kubernetes::patience;
use crate::kubernetes::scheduling::{
    self, Constraint, Decision, Diagnosis, IncomingPod, NodeConstraints, NodeSet, Unplaced,
    UnplacedPod, offers_accelerators,
};
use crate::kubernetes::{
    autoscaling, health, host_ports, selectors, surge, volume_topology, workloads,
};
use crate::simulation::rollout::{Workload, daemon_set};
use crate::text::quoted::Quoted;

use super::cause::{RootCause, describe_pod};
use super::diagnosis::WorkloadState;

/// The annotation of a claim for which the scheduler has chosen a node.
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// A clause that follows "because", and the step that ends it.
struct Reason {
    why: String,
    step: String,
}

/// Where a reason lies.
enum Explanation {
    /// Another template may end it.
    InTemplate(Reason),
    /// It lies in a volume or a node, so any template of the workload has it.
    Outside(Reason),
}

/// Returns the cause of a pod without a node. One that is not overdue may still get room or a new node.
pub(super) fn cause(state: &WorkloadState<'_, '_>, pod: &Pod, is_overdue: bool) -> RootCause {
    // A pod that is stopping may hold the room that this one gets next.
    let gets_room = state.pods.iter().any(|peer| peer.metadata.is_terminating())
        || !pod.status.nominated_node_name.is_empty();
    if gets_room && !is_overdue {
        return RootCause::starting(state, Some(pod));
    }

    let no_nodes = NodeSet::default();
    let unplaced = UnplacedPod {
        placement: state.facts.placement(),
        pod: IncomingPod::from_pod(pod),
        gone: &no_nodes,
        peers: &state.pods,
    };
    if let Some(cause) = cause_in_closed_nodes(state, &unplaced, pod) {
        let may_get_node = autoscaling::detect_karpenter(state.snapshot).is_some()
            || autoscaling::detect_cluster_autoscaler(state.snapshot).is_some();
        return RootCause { is_stuck: cause.is_stuck && (is_overdue || !may_get_node), ..cause };
    }

    if let Some(node) = node_without_driver(state, pod) {
        let name = &node.metadata.name;
        let predicate =
            format!("has a Pending pod, because the new node {name} offers no accelerator yet");
        let remedy =
            describe_pod(state.facts, format!("wait until the driver of {name} runs"), pod);
        let cause = RootCause::in_workload(state, Fault::Starting, predicate, remedy);
        return RootCause { is_stuck: false, ..cause };
    }

    if let Some(fix) = recommended::lowering_fix(state.facts.fixes(), &state.key) {
        let predicate = "has more replicas than nodes that can run them";
        let cause = RootCause::in_workload(state, Fault::Unschedulable, predicate, fix);
        return RootCause { is_stuck: is_overdue, ..cause };
    }

    let explanation = PendingPod { state, pod, unplaced: &unplaced }.explain();
    if let Explanation::InTemplate(reason) = &explanation
        && let Some(cause) = cause_in_old_pods(state, &unplaced, pod, reason)
    {
        return RootCause { is_stuck: is_overdue, ..cause };
    }
    let is_in_template = matches!(explanation, Explanation::InTemplate(_));
    let (Explanation::InTemplate(reason) | Explanation::Outside(reason)) = explanation;
    let predicate = format!("has a Pending pod, because {}", reason.why);
    let remedy = describe_pod(state.facts, reason.step, pod);
    let cause = RootCause::in_workload(state, Fault::Unschedulable, predicate, remedy);
    RootCause { is_stuck: is_overdue, is_in_template, ..cause }
}

/// Explains the extra pod of a rollout that would fit without the old pods. A change of its template
/// would not help, because the old pods keep their rules and their room.
fn cause_in_old_pods(
    state: &WorkloadState<'_, '_>,
    unplaced: &UnplacedPod<'_, '_>,
    pod: &Pod,
    reason: &Reason,
) -> Option<RootCause> {
    let deployment = state.deployment()?;
    let (_, unavailable) = surge::fenceposts(deployment)?;
    if unavailable > 0 || !state.is_complete() {
        return None;
    }

    let (mut placement, incoming) = (state.facts.placement().clone(), IncomingPod::from_pod(pod));
    if scheduling::fits_anywhere(&placement, &incoming, true) {
        return None;
    }
    for old in state.pods.iter().filter(|old| !workloads::same_template(old, pod)) {
        if let Some(node) = old.node().and_then(|name| placement.node_id(name)) {
            placement.remove(node, &old.metadata.namespace, &old.metadata.name);
        }
    }
    if !scheduling::fits_anywhere(&placement, &incoming, false) {
        return None;
    }

    let workload = Workload::Deployment(deployment.clone());
    let mut fix = strategy::change(state.facts.fixes(), &workload, Patch::StopFirst(1)).ok()?;
    if state.desired == 1 {
        let cost = format!(
            "{} is then down in each rollout. To avoid that, {}",
            state.key.name, reason.step
        );
        fix.costs.push(Cost::Trade(cost));
    }
    // With several replicas, the patch costs nothing, and a taint elsewhere does not matter.
    let why = match unplaced.constraint(&unplaced.refusals()) {
        Some(own) if state.desired > 1 && unplaced.blamed_object().is_some() => {
            own.describe("no node")
        }
        _ => reason.why.clone(),
    };
    let predicate = format!("has a Pending pod, because {why} while the old pods run");
    Some(RootCause::in_workload(state, Fault::Unschedulable, predicate, fix))
}

/// Returns a new node that suits a pod with an accelerator, and whose daemons for those still start.
fn node_without_driver<'a>(state: &WorkloadState<'_, 'a>, pod: &Pod) -> Option<&'a Node> {
    if !accelerators::is_requested_by(&pod.spec) {
        return None;
    }
    let (snapshot, constraints) = (state.snapshot, NodeConstraints::from_spec(&pod.spec));
    let mut daemons = snapshot.pods.cached_unready_pods(|pod: &Pod| pod.node().is_some());
    daemons.find_map(|daemon| {
        let node = snapshot.nodes.find("", daemon.node()?)?;
        let is_coming = patience::awaits_driver(snapshot, daemon)
            && health::activity(snapshot, daemon) == Activity::Starts
            && !offers_accelerators(node)
            && scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits;
        is_coming.then_some(node)
    })
}

fn cause_in_closed_nodes(
    state: &WorkloadState<'_, '_>,
    unplaced: &UnplacedPod<'_, '_>,
    pod: &Pod,
) -> Option<RootCause> {
    let closed = unplaced.closed_nodes();
    // The pod's condition is outdated, or the scheduler has a reason that is not modeled.
    if closed.is_empty() || scheduling::fits_anywhere(unplaced.placement, &unplaced.pod, false) {
        return None;
    }
    let (down, mut cordoned): (Vec<&Node>, Vec<&Node>) =
        closed.into_iter().partition(|node| health::is_down(node));
    if let Some(node) = down.iter().find(|node| health::is_joining(state.snapshot, node)) {
        let name = &node.metadata.name;
        let predicate = format!("has a Pending pod, because {name} is still joining");
        let remedy = describe_pod(state.facts, format!("wait until {name} is Ready"), pod);
        let cause = RootCause::in_workload(state, Fault::Starting, predicate, remedy);
        return Some(RootCause { is_stuck: false, ..cause });
    }
    let pressed = cordoned.iter().find_map(|node| Some((*node, health::pressure(node)?)));
    cordoned.retain(|node| health::pressure(node).is_none());
    // The emptiest node is the one whose drain has finished.
    let pods = &state.snapshot.pods;
    cordoned.sort_by_cached_key(|node| pods.loaded_on_node(&node.metadata.name).count());
    cordoned.truncate(state.pods.iter().filter(|peer| peer.node().is_none()).count());

    match (cordoned.first(), down.first(), pressed) {
        (Some(first), ..) => Some(RootCause::cordon(state, first, &cordoned)),
        (_, Some(node), _) => Some(RootCause::node_down(state.facts, &node.metadata.name)),
        (.., Some((node, condition))) => {
            Some(RootCause::pressure(state, "has a Pending pod", node, condition))
        }
        _ => None,
    }
}

struct PendingPod<'s, 'f, 'a> {
    state: &'s WorkloadState<'f, 'a>,
    pod: &'s Pod,
    unplaced: &'s UnplacedPod<'s, 'a>,
}

impl PendingPod<'_, '_, '_> {
    fn name(&self) -> &str {
        &self.state.key.name
    }

    fn explain(&self) -> Explanation {
        let known = self.deciding_constraint().or_else(|| self.unusable_claim());
        known.unwrap_or_else(|| Explanation::InTemplate(self.quoted()))
    }

    fn deciding_constraint(&self) -> Option<Explanation> {
        let (diagnosis, avoids_peers) = self.unplaced.diagnose()?;
        let (mut reason, is_tainted) = match diagnosis {
            Diagnosis::Volume(claim, volume) => {
                return Some(Explanation::Outside(self.unreachable_volume(&claim, volume)));
            }
            Diagnosis::Object(blamed) => {
                let step = unplaced::remedy(&blamed, self.name()).text;
                let reason = Reason { why: unplaced::why(&blamed), step };
                if matches!(blamed, Unplaced::LostDevices(_)) {
                    return Some(Explanation::Outside(reason));
                }
                (reason, matches!(blamed, Unplaced::Taints { .. }))
            }
            Diagnosis::Rule { constraint: Constraint::Volume, .. }
                if let Some(explanation) = self.unusable_claim() =>
            {
                return Some(explanation);
            }
            Diagnosis::Rule { constraint, nodes } => {
                (self.rule(&constraint, &nodes), constraint == Constraint::Taints)
            }
        };
        if avoids_peers {
            reason.why.push_str(", and its replicas may not share a node");
            if is_tainted {
                reason.step.insert_str(0, "add a node, or ");
            }
        }
        Some(Explanation::InTemplate(reason))
    }

    fn rule(&self, constraint: &Constraint, nodes: &[&Node]) -> Reason {
        let specific = match constraint {
            Constraint::HostPort => self.taken_port(nodes),
            Constraint::Size(names) | Constraint::Resources(names) => {
                self.full_node_of_daemon(names)
            }
            _ => None,
        };
        specific.unwrap_or_else(|| Reason {
            why: constraint.describe("no node"),
            step: lasting::scheduling_step(
                self.state.facts.fixes(),
                &self.state.key,
                Some(constraint),
            ),
        })
    }

    fn unreachable_volume(&self, claim: &str, volume: &PersistentVolume) -> Reason {
        let zone = volume_topology::zone(volume);
        let is_zonal = zone.is_some();
        let place = zone.or_else(|| volume_topology::requirements(volume).next()?.values.first());
        let nodes = self.state.snapshot.nodes.loaded().iter();
        let hosts: Vec<&Node> =
            nodes.filter(|node| volume_topology::is_accessible(volume, node)).collect();
        match place {
            Some(zone) if is_zonal => Reason {
                why: format!("the disk of claim {claim} is in {zone}, which has no node for it"),
                step: format!("add a node in {zone}"),
            },
            Some(node) if hosts.is_empty() => Reason {
                why: format!(
                    "only {node} can use the disk of claim {claim}, and that node no longer exists"
                ),
                step: format!(
                    "bring {node} back. If it is lost, so is the data, and {} needs a new claim",
                    self.name()
                ),
            },
            Some(node)
                if !hosts.iter().any(|host| selectors::selects_node(&self.pod.spec, host)) =>
            {
                Reason {
                    why: format!(
                        "only {node} can use the disk of claim {claim}, and the pod does not select it"
                    ),
                    step: format!(
                        "let the node selector or affinity of {} allow {node}",
                        self.name()
                    ),
                }
            }
            _ => Reason {
                why: format!("no node can use the disk of claim {claim}"),
                step: unplaced::step(Some(&Constraint::Volume), self.name()),
            },
        }
    }

    /// Explains a claim that is missing, is being deleted or has no volume.
    fn unusable_claim(&self) -> Option<Explanation> {
        let snapshot = self.state.snapshot;
        self.pod.spec.claim_names().find_map(|name| {
            match snapshot.claims.get(&self.pod.metadata.namespace, name).ok()? {
                Some(claim) => self.fault_of_claim(claim).map(Explanation::Outside),
                None if snapshot.has_whole_lists() => Some(Explanation::InTemplate(Reason {
                    why: format!("claim {name} does not exist"),
                    step: format!("create claim {name}, or correct its name in {}", self.name()),
                })),
                None => None,
            }
        })
    }

    fn fault_of_claim(&self, claim: &PersistentVolumeClaim) -> Option<Reason> {
        let name = &claim.metadata.name;
        if claim.metadata.is_terminating() {
            return Some(Reason {
                why: format!("claim {name} is being deleted"),
                step: format!(
                    "save the data of claim {name} or retain its volume. Then create it again"
                ),
            });
        }
        if claim.status.phase == "Lost" {
            return Some(Reason {
                why: format!("claim {name} has lost its volume"),
                step: format!("restore volume {}", claim.spec.volume_name),
            });
        }

        let class = claim.spec.storage_class_name.as_deref().unwrap_or_default();
        let found = self.state.snapshot.storage_classes.get("", class);
        // Such a claim is unbound until the scheduler has chosen a node.
        let waits_for_pod = !claim.metadata.annotations.contains_key(SELECTED_NODE)
            && matches!(found, Ok(Some(class)) if class.volume_binding_mode == "WaitForFirstConsumer");
        if claim.status.phase != "Pending" || waits_for_pod {
            return None;
        }
        let step = match found {
            _ if class.is_empty() => {
                format!("create a volume for claim {name}, or a default StorageClass")
            }
            Ok(None) => format!("create StorageClass {class}, which does not exist"),
            _ => format!("repair the provisioner of StorageClass {class}"),
        };
        Some(Reason { why: format!("claim {name} is not bound"), step })
    }

    fn taken_port(&self, nodes: &[&Node]) -> Option<Reason> {
        let wanted = host_ports::bound_ports(&self.pod.spec);
        let pods = &self.state.snapshot.pods;
        let residents = nodes.iter().flat_map(|node| pods.loaded_on_node(&node.metadata.name));
        let (holder, port) = residents.filter(|pod| !pod.is_finished()).find_map(|holder| {
            let taken = host_ports::bound_ports(&holder.spec);
            let port = wanted.iter().find(|port| {
                port.declared && taken.iter().any(|held| host_ports::ports_conflict(port, held))
            })?;
            Some((holder, port.port))
        })?;

        let (name, node) = (self.name(), holder.node_name.as_str());
        let is_own = self.state.pods.iter().any(|own| own.key() == holder.key());
        let why = match nodes {
            [_] => format!("{} holds host port {port} on {node}", holder.metadata.name),
            _ => format!("no node has host port {port} free"),
        };
        let step = match (is_own, self.state.is_complete()) {
            (true, true) => {
                format!("set maxSurge of {name} to 0, so that an old pod frees the port first")
            }
            (true, false) => format!("add a node, or run fewer replicas of {name}"),
            (false, _) => {
                format!("change the host port of {name}, or stop {}", holder.metadata.name)
            }
        };
        Some(Reason { why, step })
    }

    /// More nodes do not help a DaemonSet.
    fn full_node_of_daemon(&self, resources: &[String]) -> Option<Reason> {
        self.state.daemon_set()?;
        let (name, node) = (self.name(), daemon_set::target_node(self.pod)?);
        Some(Reason {
            why: format!(
                "{node} does not have enough free {}",
                scheduling::describe_resources(resources)
            ),
            step: format!(
                "free room on {node}, lower the requests of {name}, or give it a higher PriorityClass"
            ),
        })
    }

    fn quoted(&self) -> Reason {
        let scheduler = scheduling::other_scheduler(&self.pod.spec);
        let Some(condition) = health::scheduling_failure(self.pod) else {
            return match scheduler {
                Some(name) => Reason {
                    why: format!("scheduler {name} has not looked at it"),
                    step: format!(
                        "start scheduler {name}, or correct schedulerName in {}",
                        self.name()
                    ),
                },
                None => Reason {
                    why: "the scheduler has not looked at it".to_owned(),
                    step: "check that kube-scheduler runs".to_owned(),
                },
            };
        };
        // The later sentences only say that preemption did not help.
        let why = match first_sentence(condition.message.unshortened()) {
            "" => "the scheduler finds no node".to_owned(),
            message => format!("the scheduler finds no node ({})", Quoted::new(message).clause()),
        };
        Reason {
            why,
            step: format!("fix what the scheduler reports for {}", self.pod.metadata.name),
        }
    }
}
