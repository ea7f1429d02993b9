//! Finds why no node takes a pod. `audit`, drains, failures and rollouts all ask here.
//!
//! The scheduler's own message counts the nodes for each filter, and names neither the taint nor the
//! node. So the filters run again, on the nodes that were meant for the pod.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Node, PersistentVolume, Pod, PodSpec, ResourceList, Toleration};
use crate::kubernetes::accelerators::is_accelerator;
use crate::kubernetes::{control_plane, health, selectors, volume_topology};

use super::scores::HOSTNAME;
use super::{
    Constraint, Decision, IncomingPod, NodeConstraints, NodeSet, Placement, PreparedPod, Rejection,
    Undecided, UnusableDomains, blocking_taint, decide_all, decide_on_node_prepared,
    external_scheduler_decision, is_rejected_locally, requests, unusable_domains,
};

/// A reason that names the object to change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Unplaced {
    /// No node has this label. `None` if each label exists, but no node has them all.
    MissingLabel(Option<String>),
    /// The nodes of its peers have lost this label.
    LostLabel {
        label: String,
        nodes: Vec<String>,
        /// The value that the first of them has instead.
        actual: Option<String>,
    },
    UnusableDomains(UnusableDomains),
    /// The pod asks for these nodes by name, and they are gone.
    NamedNodes(Vec<String>),
    LostDevices(LostDevices),
    Taints {
        keys: Vec<String>,
        /// The nodes on which the pod would fit without them.
        nodes: Vec<String>,
        is_permanent: bool,
    },
}

/// A node whose device plugin offers fewer accelerators than it did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LostDevices {
    pub node: String,
    pub device: String,
    pub offered: i64,
    /// The kubelet sets this to 0, too, a few minutes after the plugin has stopped.
    pub installed: i64,
}

pub(crate) enum Diagnosis<'a> {
    Object(Unplaced),
    /// No node that the pod selects can use the volume of this claim.
    Volume(String, &'a PersistentVolume),
    /// These nodes were meant for the pod, and no single object is to blame.
    Rule {
        constraint: Constraint,
        nodes: Vec<&'a Node>,
    },
}

/// The answers of some nodes to one pod.
#[derive(Clone, Debug, Default)]
pub(crate) struct Refusals {
    pub by_reason: Vec<(Rejection, NodeSet)>,
    /// Why one of the nodes may take the pod.
    pub doubt: Option<Undecided>,
    /// Whether one of the nodes takes the pod, or may take it.
    pub is_open: bool,
}

/// A pod that has found no node.
pub(crate) struct UnplacedPod<'q, 'a> {
    pub placement: &'q Placement<'a>,
    pub pod: IncomingPod<'q>,
    /// The nodes that the event has drained or failed.
    pub gone: &'q NodeSet,
    /// The other pods of its workload.
    pub peers: &'q [&'q Pod],
}

impl LostDevices {
    pub(crate) fn of_any_kind(node: &Node) -> Option<Self> {
        let mut devices = node.status.allocatable.keys().filter(|name| is_accelerator(name));
        devices.find_map(|device| Self::on_node(node, device))
    }

    pub(crate) fn on_node(node: &Node, device: &str) -> Option<Self> {
        let count = |list: &ResourceList| list.get(device)?.0.parse::<i64>().ok();
        let offered = count(&node.status.allocatable)?;
        let installed = count(&node.status.capacity).unwrap_or(0);
        // A node that is partitioned with MIG offers its devices under other names.
        let is_lost = offered < installed || offered == 0 && !offers_accelerators(node);
        is_lost.then(|| Self {
            node: node.metadata.name.clone(),
            device: device.to_owned(),
            offered,
            installed,
        })
    }
}

impl Refusals {
    pub(crate) fn reasons(&self) -> impl Iterator<Item = &Rejection> + Clone {
        self.by_reason.iter().map(|(rejection, _)| rejection)
    }

    fn nodes(&self) -> impl Iterator<Item = (NodeId, &Rejection)> {
        self.by_reason.iter().flat_map(|(why, nodes)| nodes.iter().map(move |id| (id, why)))
    }

    fn retain(&mut self, keeps: impl Fn(NodeId, &Rejection) -> bool) {
        self.by_reason.retain_mut(|(rejection, nodes)| {
            *nodes = nodes.iter().filter(|id| keeps(*id, rejection)).collect();
            !nodes.is_empty()
        });
    }
}

fn describe_label(key: &str, values: &[&str]) -> String {
    if values.is_empty() { key.to_owned() } else { format!("{key}={}", values.join(" or ")) }
}

pub(crate) fn offers_accelerators(node: &Node) -> bool {
    node.status.allocatable.iter().any(|(name, count)| is_accelerator(name) && count.0 != "0")
}

impl<'q> UnplacedPod<'q, '_> {
    fn node(&self, id: NodeId) -> &'q Node {
        self.placement.node(id).node()
    }

    fn remaining(&self) -> impl Iterator<Item = NodeId> {
        self.placement.ids().filter(|id| !self.gone.contains(*id))
    }

    /// Returns the nodes that would accept it if they were not cordoned, NotReady or under pressure.
    pub(crate) fn closed_nodes(&self) -> Vec<&'q Node> {
        let mut closed: Vec<NodeId> = self.placement.initially_closed().iter().collect();
        closed.retain(|id| !self.gone.contains(*id));
        if !closed.is_empty() {
            let spec = health::tolerating_closed_nodes(self.pod.spec);
            let tolerant = PreparedPod::new(&IncomingPod { spec: &spec, ..self.pod });
            closed.retain(|id| !self.is_refused(&tolerant, *id));
        }
        closed.into_iter().map(|id| self.node(id)).collect()
    }

    fn is_refused(&self, pod: &PreparedPod<'_>, node: NodeId) -> bool {
        external_scheduler_decision(self.pod.spec).is_none()
            && is_rejected_locally(self.placement, pod, node)
            || matches!(decide_on_node_prepared(self.placement, pod, node), Decision::Refused(_))
    }

    /// Asks the nodes that the event leaves.
    pub(crate) fn refusals(&self) -> Refusals {
        self.refusals_of(&self.remaining().collect())
    }

    /// Returns the rule that rejects it on the node that comes closest.
    pub(crate) fn constraint(&self, refusals: &Refusals) -> Option<Constraint> {
        let volumes: Vec<_> = self.tied_volumes().map(|(_, volume)| volume).collect();
        let of_all = Constraint::deciding(refusals.reasons());
        if volumes.is_empty() {
            return of_all;
        }

        // The scheduler checks resources first, so a full node does not say that it lacks the volume.
        let mut near = refusals.clone();
        near.retain(|id, _| {
            volumes.iter().all(|volume| volume_topology::is_accessible(volume, self.node(id)))
        });
        let of_near = Constraint::deciding(near.reasons());
        Some(match of_near.filter(|own| *own > Constraint::NodeAffinity).or(of_all)? {
            Constraint::Size(names)
            | Constraint::Resources(names)
            | Constraint::ResourcesAtVolume(names, _) => {
                let zone = volumes.into_iter().find_map(volume_topology::zone);
                Constraint::ResourcesAtVolume(names, zone.cloned())
            }
            other => other,
        })
    }

    /// Returns the reason, if it lies in one object that the user can change.
    pub(crate) fn blamed_object(&self) -> Option<Unplaced> {
        match self.diagnose()? {
            (Diagnosis::Object(unplaced), _) => Some(unplaced),
            _ => None,
        }
    }

    /// Also returns whether the nodes of its peers were left out. Returns `None` unless every node
    /// that the pod selects certainly rejects it.
    ///
    /// A node reports only the first filter that fails. So each step drops the nodes that were never
    /// meant for the pod, and that would hide the reason of the others.
    pub(crate) fn diagnose(&self) -> Option<(Diagnosis<'q>, bool)> {
        self.placement.check_nodes_read().ok()?;
        let selects = |id: &NodeId| selectors::selects_node(self.pod.spec, self.node(*id));
        let mut nodes: Vec<NodeId> = self.remaining().filter(selects).collect();
        if nodes.is_empty() {
            let gone: Vec<NodeId> = self.gone.iter().filter(selects).collect();
            return Some((Diagnosis::Object(self.without_selected_node(&gone)?), false));
        }
        for (claim, volume) in self.tied_volumes() {
            nodes.retain(|id| volume_topology::is_accessible(volume, self.node(*id)));
            if nodes.is_empty() {
                return Some((Diagnosis::Volume(claim.to_owned(), volume), false));
            }
        }

        let mut refusals = self.refusals_of(&nodes.into_iter().collect());
        if refusals.is_open {
            return None;
        }
        let devices = self.devices();
        self.drop_nodes_without(&devices, &mut refusals);
        let avoids_peers = self.drop_nodes_of_peers(&mut refusals);

        let constraint = self.constraint(&refusals)?;
        let blamed = match constraint {
            Constraint::Taints => self.taints(&refusals),
            Constraint::Spread => unusable_domains(self.placement.snapshot(), self.pod.spec)
                .map(Unplaced::UnusableDomains),
            // An idle accelerator behind a taint is nearer than a new one.
            Constraint::Size(_) | Constraint::Resources(_) | Constraint::ResourcesAtVolume(..)
                if !devices.is_empty() =>
            {
                let is_permanent =
                    |it: &Unplaced| matches!(it, Unplaced::Taints { is_permanent: true, .. });
                self.lost_devices(&refusals).or_else(|| self.taints(&refusals).filter(is_permanent))
            }
            _ => None,
        };
        let blamed = blamed.or_else(|| self.lost_label(|node| self.would_return_to(node)));
        let diagnosis = blamed.map(Diagnosis::Object).unwrap_or_else(|| Diagnosis::Rule {
            constraint,
            nodes: self.nodes_where(&refusals, |_, _| true),
        });
        Some((diagnosis, avoids_peers))
    }

    /// `gone` has the nodes of the event that the pod selects.
    fn without_selected_node(&self, gone: &[NodeId]) -> Option<Unplaced> {
        let mut required = selectors::required_node_labels(self.pod.spec);
        if !gone.is_empty() {
            // Any other selector accepts a new node.
            required.find(|(key, values)| *key == HOSTNAME && !values.is_empty())?;
            let names = gone.iter().map(|id| self.placement.node(*id).name().to_owned());
            return Some(Unplaced::NamedNodes(names.collect()));
        }
        if let Some(lost) = self.lost_label(|_| true) {
            return Some(lost);
        }
        let is_absent = |(key, values): &(&str, Vec<&str>)| {
            let nodes = self.placement.nodes();
            let mut found = nodes.filter_map(|state| state.node().metadata.labels.get_str(key));
            !found.any(|value| values.is_empty() || values.contains(&value))
        };
        let label = required.find(is_absent).map(|(key, values)| describe_label(key, &values));
        Some(Unplaced::MissingLabel(label))
    }

    /// Finds a label that the pod requires, and that the nodes of its peers had when they took them.
    fn lost_label(&self, counts: impl Fn(&Node) -> bool) -> Option<Unplaced> {
        selectors::required_node_labels(self.pod.spec).find_map(|required| {
            let (key, values) = &required;
            let lacks_label = |node: &Node| {
                let value = node.metadata.labels.get_str(key);
                value.is_none_or(|value| !values.is_empty() && !values.contains(&value))
            };
            let hosts: BTreeMap<&String, &Node> = (self.peers.iter())
                .filter(|peer| {
                    selectors::required_node_labels(&peer.spec).any(|own| own == required)
                })
                .filter_map(|peer| self.placement.snapshot().nodes.find("", peer.node()?))
                .filter(|node| lacks_label(node) && counts(node))
                .map(|node| (&node.metadata.name, node))
                .collect();
            let actual = hosts.values().next()?.metadata.labels.get_str(key).map(str::to_owned);
            let nodes = hosts.into_keys().cloned().collect();
            Some(Unplaced::LostLabel { label: describe_label(key, values), nodes, actual })
        })
    }

    /// Returns whether only a node's labels keep the pod from it, now or once the event is over.
    fn would_return_to(&self, node: &Node) -> bool {
        let mut spec = self.spec_without_selector();
        spec.affinity.node_affinity = Default::default();
        let node = self.placement.node_id(&node.metadata.name);
        node.is_some_and(|id| self.gone.contains(id) || self.fits_as(&spec, id))
    }

    /// Returns whether a node would take the pod if it had the labels of its `nodeSelector`.
    pub(crate) fn fits_with_labels(&self, node: &str) -> bool {
        let node = self.placement.node_id(node).filter(|id| !self.gone.contains(*id));
        node.is_some_and(|id| self.fits_as(&self.spec_without_selector(), id))
    }

    fn spec_without_selector(&self) -> PodSpec {
        PodSpec { node_selector: Default::default(), ..self.pod.spec.clone() }
    }

    fn fits_as(&self, spec: &PodSpec, node: NodeId) -> bool {
        !self.is_refused(&PreparedPod::new(&IncomingPod { spec, ..self.pod }), node)
    }

    pub(crate) fn tied_volumes(&self) -> impl Iterator<Item = (&'q str, &'q PersistentVolume)> {
        volume_topology::tied_volumes(self.placement.snapshot(), self.pod.namespace, self.pod.spec)
    }

    fn refusals_of(&self, asked: &NodeSet) -> Refusals {
        let mut refusals = Refusals::default();
        for (decision, nodes) in decide_all(self.placement, &self.pod) {
            let (_, nodes) = nodes.split(asked);
            match decision {
                _ if nodes.is_empty() => {}
                Decision::Refused(rejection) => refusals.by_reason.push((rejection, nodes)),
                Decision::Fits => refusals.is_open = true,
                Decision::Unknown(why) => {
                    refusals.is_open = true;
                    refusals.doubt.get_or_insert(why);
                }
            }
        }
        refusals
    }

    /// Returns some of the nodes, in the order of their names.
    fn nodes_where(
        &self,
        refusals: &Refusals,
        keeps: impl Fn(NodeId, &Rejection) -> bool,
    ) -> Vec<&'q Node> {
        let kept = refusals.nodes().filter(|(id, rejection)| keeps(*id, rejection));
        let ids: NodeSet = kept.map(|(id, _)| id).collect();
        ids.iter().map(|id| self.node(id)).collect()
    }

    /// Returns the accelerators that the pod requests.
    fn devices(&self) -> Vec<String> {
        let all = requests(self.pod.spec).into_iter();
        all.filter(|(name, count)| *count > 0 && is_accelerator(name))
            .map(|(name, _)| name)
            .collect()
    }

    /// A node that has lost its devices still lists their resource.
    fn drop_nodes_without(&self, devices: &[String], refusals: &mut Refusals) {
        let has_devices = |id| {
            let offered = &self.node(id).status.allocatable;
            devices.iter().all(|device| offered.get(device.as_str()).is_some())
        };
        if !devices.is_empty() && refusals.nodes().any(|(id, _)| has_devices(id)) {
            refusals.retain(|id, _| has_devices(id));
        }
    }

    /// A pod that avoids its peers was never meant for their nodes, so the other nodes decide.
    /// Returns whether it has dropped any.
    fn drop_nodes_of_peers(&self, refusals: &mut Refusals) -> bool {
        let hosts = self.peers.iter().filter_map(|peer| self.placement.node_id(peer.node()?));
        let taken: NodeSet = hosts.collect();
        let is_free = |id, rejection: &Rejection| {
            !taken.contains(id)
                || !matches!(
                    Constraint::of(rejection),
                    Some(Constraint::AntiAffinity | Constraint::Spread | Constraint::HostPort)
                )
        };
        let drops = refusals.nodes().any(|(id, why)| !is_free(id, why))
            && refusals.nodes().any(|(id, why)| is_free(id, why) && !self.is_control_plane(id));
        if drops {
            refusals.retain(is_free);
        }
        drops
    }

    /// Such a node was not meant for the pod either.
    fn is_control_plane(&self, id: NodeId) -> bool {
        let name = self.placement.node(id).name();
        control_plane::looks_like_control_plane(self.placement.snapshot(), name)
    }

    /// Finds a node that lacks nothing but a device that it once had.
    fn lost_devices(&self, refusals: &Refusals) -> Option<Unplaced> {
        let lost = refusals.nodes().filter_map(|(id, rejection)| {
            match rejection.insufficient.as_slice() {
                [device] if is_accelerator(device) => LostDevices::on_node(self.node(id), device),
                _ => None,
            }
        });
        lost.min_by(|a, b| a.node.cmp(&b.node)).map(Unplaced::LostDevices)
    }

    /// Finds the nodes that only their taints close to the pod.
    fn taints(&self, refusals: &Refusals) -> Option<Unplaced> {
        let mut spec = self.pod.spec.clone();
        spec.tolerations
            .extend([Toleration { operator: "Exists".to_owned(), ..Toleration::default() }]);
        let tolerant = PreparedPod::new(&IncomingPod { spec: &spec, ..self.pod });
        let nodes = self.nodes_where(refusals, |id, rejection| {
            rejection.plugin == super::taint_toleration::PLUGIN
                && !self.is_control_plane(id)
                && !self.is_refused(&tolerant, id)
        });

        let (snapshot, constraints) =
            (self.placement.snapshot(), NodeConstraints::from_spec(self.pod.spec));
        let mut found: Vec<(&Node, String)> = (nodes.iter())
            .filter_map(|node| Some((*node, blocking_taint(snapshot, node, &constraints)?.key)))
            .collect();
        let is_permanent = !found.is_empty();
        if !is_permanent {
            for node in &nodes {
                let untolerated = node.spec.taints.iter().filter(|taint| {
                    let tolerations = &self.pod.spec.tolerations;
                    taint.effect != "PreferNoSchedule"
                        && self.placement.first_matching_toleration(tolerations, taint).is_none()
                });
                found.extend(untolerated.map(|taint| (*node, taint.key.clone())));
            }
        }

        let keys: BTreeSet<String> = found.iter().map(|(_, key)| key.clone()).collect();
        let mut nodes: Vec<String> =
            found.iter().map(|(node, _)| node.metadata.name.clone()).collect();
        nodes.dedup();
        let keys: Vec<String> = keys.into_iter().collect();
        (!keys.is_empty()).then_some(Unplaced::Taints { keys, nodes, is_permanent })
    }
}
