//! Names what keeps a pod Pending: a node that is out of service, or the constraint that decides.
//!
//! The scheduler's own message counts the nodes for each filter, and names neither the taint nor the
//! zone. So the filters run again here, and the message is quoted only if they find no reason.

use std::collections::BTreeSet;

use crate::cluster::objects::{
    Node, PersistentVolume, PersistentVolumeClaim, Pod, ResourceList, SelectorRequirement,
};
use crate::document::origin::Fault;
use crate::document::phrasing::abbreviated_sentence_list;
use crate::fixes::{lasting, recommended};
use crate::kubernetes::accelerators::{self, is_accelerator};
use crate::kubernetes::health::Activity;
use crate::kubernetes::patience;
use crate::kubernetes::scheduling::{
    self, Constraint, Decision, IncomingPod, NodeConstraints, Obstacle, Rejection,
};
use crate::kubernetes::{autoscaling, control_plane, health, host_ports, selectors};
use crate::simulation::rollout::daemon_set;
use crate::text::quoted::Quoted;

use super::cause::{RootCause, describe_pod};
use super::diagnosis::WorkloadState;

/// The annotation of a claim for which the scheduler has chosen a node.
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// The number of taints that a cause names.
const MAX_NAMED: usize = 2;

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

    if let Some(cause) = cause_in_closed_nodes(state, pod) {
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

    let explanation = PendingPod { state, pod }.explain();
    let is_in_template = matches!(explanation, Explanation::InTemplate(_));
    let (Explanation::InTemplate(reason) | Explanation::Outside(reason)) = explanation;
    let predicate = format!("has a Pending pod, because {}", reason.why);
    let remedy = describe_pod(state.facts, reason.step, pod);
    let cause = RootCause::in_workload(state, Fault::Unschedulable, predicate, remedy);
    RootCause { is_stuck: is_overdue, is_in_template, ..cause }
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
        let mut offered = node.status.allocatable.iter();
        let is_coming = patience::awaits_driver(snapshot, daemon)
            && health::activity(snapshot, daemon) == Activity::Starts
            && !offered.any(|(name, count)| is_accelerator(name) && count.0 != "0")
            && scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits;
        is_coming.then_some(node)
    })
}

fn cause_in_closed_nodes(state: &WorkloadState<'_, '_>, pod: &Pod) -> Option<RootCause> {
    let (down, mut cordoned): (Vec<&Node>, Vec<&Node>) =
        closed_nodes_with_room(state, pod).into_iter().partition(|node| health::is_down(node));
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

/// Returns the nodes that would accept the pod if they were not cordoned, NotReady or under pressure.
fn closed_nodes_with_room<'a>(state: &WorkloadState<'_, 'a>, pod: &Pod) -> Vec<&'a Node> {
    let spec = health::tolerating_closed_nodes(&pod.spec);
    let tolerant = IncomingPod { spec: &spec, ..IncomingPod::from_pod(pod) };

    let (mut closed, open): (Vec<&Node>, Vec<&Node>) =
        state.snapshot.nodes.loaded().iter().partition(|node| is_closed(node));
    closed.retain(|node| {
        decide(state, &tolerant, node)
            .is_some_and(|decision| !matches!(decision, Decision::Refused(_)))
    });
    // The pod's condition is outdated, or the scheduler has a reason that is not modeled.
    let incoming = IncomingPod::from_pod(pod);
    if !closed.is_empty()
        && open.iter().any(|node| decide(state, &incoming, node) == Some(Decision::Fits))
    {
        closed.clear();
    }
    closed
}

fn decide(state: &WorkloadState<'_, '_>, pod: &IncomingPod<'_>, node: &Node) -> Option<Decision> {
    let placement = state.facts.placement();
    Some(scheduling::decide_on_node(placement, pod, placement.node_id(&node.metadata.name)?))
}

fn is_closed(node: &Node) -> bool {
    node.spec.unschedulable || health::needs_repair(node)
}

fn requirements_of(volume: &PersistentVolume) -> impl Iterator<Item = &SelectorRequirement> {
    let terms = volume.spec.node_affinity.required.iter().flat_map(|all| &all.node_selector_terms);
    terms.flat_map(|term| &term.match_expressions)
}

fn zone_of(volume: &PersistentVolume) -> Option<&String> {
    requirements_of(volume).find(|requirement| requirement.key.ends_with("zone"))?.values.first()
}

struct PendingPod<'s, 'f, 'a> {
    state: &'s WorkloadState<'f, 'a>,
    pod: &'s Pod,
}

impl<'a> PendingPod<'_, '_, 'a> {
    fn name(&self) -> &str {
        &self.state.key.name
    }

    fn explain(&self) -> Explanation {
        let known = self.deciding_constraint().or_else(|| self.unusable_claim());
        known.unwrap_or_else(|| Explanation::InTemplate(self.quoted()))
    }

    /// Narrows the nodes to those that the pod and its volumes ask for. A node reports only the first
    /// filter that fails, so the other nodes would hide the reason of these.
    fn deciding_constraint(&self) -> Option<Explanation> {
        let all = self.state.snapshot.nodes.all().ok()?;
        let mut nodes: Vec<&Node> =
            all.iter().filter(|node| selectors::selects_node(&self.pod.spec, node)).collect();
        if nodes.is_empty() {
            return Some(Explanation::InTemplate(self.missing_labels()));
        }
        for (claim, volume) in self.bound_volumes() {
            let Some(required) = &volume.spec.node_affinity.required else { continue };
            nodes
                .retain(|node| selectors::matches_node_labels(required, "", &node.metadata.labels));
            if nodes.is_empty() {
                return Some(Explanation::Outside(self.unreachable_volume(claim, volume)));
            }
        }

        let selected = nodes.len();
        self.drop_nodes_of_peers(&mut nodes);
        let rejections = self.rejections(&nodes)?;
        let constraint = Constraint::deciding(&rejections)?;
        let outside = match &constraint {
            Constraint::Volume => self.unusable_claim(),
            Constraint::Resources(_) => self.lost_devices(&nodes).map(Explanation::Outside),
            _ => None,
        };
        let specific = || match &constraint {
            Constraint::Taints => self.taints(&nodes),
            Constraint::HostPort => self.taken_port(&nodes),
            Constraint::Resources(names) => {
                self.full_node_of_daemon(names).or_else(|| self.full_zone_of_disk(names))
            }
            Constraint::AntiAffinity => Some(Reason {
                why: constraint.describe("no node"),
                step: format!("add a node, or make the anti-affinity of {} preferred", self.name()),
            }),
            _ => None,
        };
        let general = || {
            let (context, obstacle) = (self.state.facts.fixes(), Obstacle::of(&rejections));
            let step = lasting::scheduling_step(context, &self.state.key, obstacle);
            Reason { why: constraint.describe("no node"), step }
        };
        if outside.is_some() {
            return outside;
        }

        let mut reason = specific().unwrap_or_else(general);
        if nodes.len() < selected {
            reason.why.push_str(", and its replicas may not share a node");
            if constraint == Constraint::Taints {
                reason.step.insert_str(0, "add a node, or ");
            }
        }
        Some(Explanation::InTemplate(reason))
    }

    /// A pod that avoids its peers was never meant for their nodes, so the other nodes decide.
    fn drop_nodes_of_peers(&self, nodes: &mut Vec<&Node>) {
        let is_taken_by_peer = |node: &&Node| {
            let has_peer =
                self.state.pods.iter().any(|peer| peer.node() == Some(&node.metadata.name));
            let constraint = || Constraint::deciding(&self.rejections(&[node])?);
            has_peer
                && matches!(
                    constraint(),
                    Some(Constraint::AntiAffinity | Constraint::Spread | Constraint::HostPort)
                )
        };
        let others: Vec<&Node> =
            nodes.iter().copied().filter(|node| !is_taken_by_peer(node)).collect();
        // The nodes of the control plane are not meant for it either.
        if others.iter().any(|node| {
            !control_plane::looks_like_control_plane(self.state.snapshot, &node.metadata.name)
        }) {
            *nodes = others;
        }
    }

    /// Returns `None` unless each of the nodes certainly rejects the pod.
    fn rejections(&self, nodes: &[&Node]) -> Option<Vec<Rejection>> {
        let placement = self.state.facts.placement();
        let mut rejections = Vec::new();
        for (decision, ids) in scheduling::decide_all(placement, &IncomingPod::from_pod(self.pod)) {
            let mut own = nodes.iter().filter_map(|node| placement.node_id(&node.metadata.name));
            if own.any(|id| ids.contains(id)) {
                let Decision::Refused(rejection) = decision else { return None };
                rejections.push(rejection);
            }
        }
        Some(rejections)
    }

    fn missing_labels(&self) -> Reason {
        let nodes = self.state.snapshot.nodes.loaded();
        let required: Vec<_> = selectors::required_node_labels(&self.pod.spec).collect();
        let is_absent = |(key, values): &&(&str, Vec<&str>)| {
            let mut found = nodes.iter().filter_map(|node| node.metadata.labels.get_str(key));
            !found.any(|value| values.is_empty() || values.contains(&value))
        };
        let (why, step) = match required.iter().find(is_absent) {
            Some((key, values)) => {
                let label = match values.as_slice() {
                    [] => (*key).to_owned(),
                    values => format!("{key}={}", values.join(" or ")),
                };
                (format!("no node has the label {label}"), "give a node that label")
            }
            None => (Constraint::NodeAffinity.describe("no node"), "add a node that it selects"),
        };
        let step = format!("{step}, or correct the node selector or affinity of {}", self.name());
        Reason { why, step }
    }

    fn bound_volumes(&self) -> impl Iterator<Item = (&str, &'a PersistentVolume)> {
        let snapshot = self.state.snapshot;
        self.pod.spec.claim_names().filter_map(move |name| {
            let claim = snapshot.claims.find(&self.pod.metadata.namespace, name)?;
            Some((name, snapshot.volumes.find("", &claim.spec.volume_name)?))
        })
    }

    fn unreachable_volume(&self, claim: &str, volume: &PersistentVolume) -> Reason {
        let zone = zone_of(volume);
        let is_zonal = zone.is_some();
        let place = zone.or_else(|| requirements_of(volume).next()?.values.first());
        match place {
            Some(zone) if is_zonal => Reason {
                why: format!("the disk of claim {claim} is in {zone}, which has no node for it"),
                step: format!("add a node in {zone}"),
            },
            Some(node) => Reason {
                why: format!(
                    "only {node} can use the disk of claim {claim}, and it is no node for the pod"
                ),
                step: format!(
                    "bring {node} back. If it is lost, so is the data, and {} needs a new claim",
                    self.name()
                ),
            },
            None => Reason {
                why: format!("no node can use the disk of claim {claim}"),
                step: Obstacle::Volume.describe_step(self.name()),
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

    fn taints(&self, nodes: &[&Node]) -> Option<Reason> {
        let placement = self.state.facts.placement();
        let constraints = NodeConstraints::from_spec(&self.pod.spec);
        let mut keys: BTreeSet<String> = nodes
            .iter()
            .filter_map(|node| scheduling::blocking_taint(self.state.snapshot, node, &constraints))
            .map(|taint| taint.key)
            .collect();
        let is_permanent = !keys.is_empty();
        if !is_permanent {
            let taints = nodes.iter().flat_map(|node| node.spec.taints.iter());
            let untolerated = taints.filter(|taint| {
                taint.effect != "PreferNoSchedule"
                    && placement
                        .first_matching_toleration(&self.pod.spec.tolerations, taint)
                        .is_none()
            });
            keys.extend(untolerated.map(|taint| taint.key.clone()));
        }

        let keys: Vec<String> = keys.into_iter().collect();
        keys.first()?;
        let keys = abbreviated_sentence_list(&keys, MAX_NAMED);
        let step = if is_permanent {
            format!("let {} tolerate that taint, or remove it from a node", self.name())
        } else {
            "find out why its nodes still have that taint, which is temporary".to_owned()
        };
        Some(Reason { why: format!("it does not tolerate the taint {keys}"), step })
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

    /// Finds a node whose device plugin has stopped offering an accelerator that the pod needs.
    fn lost_devices(&self, nodes: &[&Node]) -> Option<Reason> {
        let requests = scheduling::requests(&self.pod.spec);
        let mut devices =
            requests.iter().filter(|(name, count)| *count > 0 && is_accelerator(name));
        devices.find_map(|(device, _)| {
            nodes.iter().find_map(|node| {
                let count = |list: &ResourceList| {
                    list.get(device.as_str()).and_then(|count| count.0.parse::<i64>().ok())
                };
                let offered = count(&node.status.allocatable)?;
                let installed = count(&node.status.capacity).unwrap_or(0);
                let name = &node.metadata.name;
                // The kubelet sets both counts to 0 a few minutes after the plugin has stopped.
                let why = match (offered, installed) {
                    (0, 0) => format!("{name} offers no {device} any more"),
                    _ if offered < installed => {
                        format!("{name} offers {offered} of its {installed} {device}")
                    }
                    _ => return None,
                };
                Some(Reason { why, step: format!("restart or repair the device plugin on {name}") })
            })
        })
    }

    /// More nodes do not help a DaemonSet.
    fn full_node_of_daemon(&self, resources: &str) -> Option<Reason> {
        self.state.daemon_set()?;
        let (name, node) = (self.name(), daemon_set::target_node(self.pod)?);
        Some(Reason {
            why: format!("{node} does not have enough free {resources}"),
            step: format!(
                "free room on {node}, lower the requests of {name}, or give it a higher PriorityClass"
            ),
        })
    }

    /// Only a node in the zone of its disk helps.
    fn full_zone_of_disk(&self, resources: &str) -> Option<Reason> {
        let zone = self.bound_volumes().find_map(|(_, volume)| zone_of(volume))?;
        Some(Reason {
            why: format!("its disk is in {zone}, where no node has enough free {resources}"),
            step: format!("free or add a node with enough {resources} in {zone}"),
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
        let why = match condition
            .message
            .unshortened()
            .split(". ")
            .next()
            .filter(|text| !text.is_empty())
        {
            Some(message) => {
                format!("the scheduler finds no node ({})", Quoted::new(message).clause())
            }
            None => "the scheduler finds no node".to_owned(),
        };
        Reason {
            why,
            step: format!("fix what the scheduler reports for {}", self.pod.metadata.name),
        }
    }
}
