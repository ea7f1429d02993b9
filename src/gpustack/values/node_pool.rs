//! Counts the nodes that can run a component, and says why the others cannot.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::objects::{Node, PodSpec, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, singular_or_plural};
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::versions::{AFFINITY_LABEL_KEYS, SPREAD_LABEL_KEYS, SPREAD_MIN_DOMAINS};
use crate::kubernetes::{selectors, taints};

use super::room::{Room, Space};
use super::{MAX_USEFUL_NODES, Subject, ZONE_LABEL};

/// The known properties of a cluster's nodes.
#[derive(Clone, Copy, Debug)]
pub enum NodeInfo<'a> {
    Unknown,
    /// Only the number of nodes that can run the components.
    Count(usize),
    Snapshot(&'a Snapshot),
}

/// The reason why a node takes no new pod of a component now.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Hindrance {
    Cordoned,
    NotReady,
    /// It has the temporary taint with this key.
    TemporaryTaint(String),
    Full,
    /// It has the lasting taint with this key.
    Taint(String),
    /// The pods' node selector or affinity excludes it. This names that rule.
    Selector(String),
    Leaving,
    /// It has another operating system, or lacks a feature.
    Unsuitable,
}

impl Hindrance {
    /// Returns whether the node is expected to return to service.
    pub(crate) const fn is_temporary(&self) -> bool {
        matches!(self, Self::Cordoned | Self::NotReady | Self::TemporaryTaint(_))
    }

    /// Returns a clause such as `n1 and n2 are cordoned`.
    pub(crate) fn describe(&self, nodes: &[String]) -> String {
        let names = abbreviated_sentence_list(nodes, MAX_LISTED_NAMES);
        let is = singular_or_plural(nodes.len(), "is", "are");
        let has = singular_or_plural(nodes.len(), "has", "have");
        match self {
            Self::Cordoned => format!("{names} {is} cordoned"),
            Self::NotReady => format!("{names} {is} not Ready"),
            Self::TemporaryTaint(key) | Self::Taint(key) => {
                format!("{names} {has} the taint {key}")
            }
            Self::Selector(rule) => format!("its {rule} excludes {names}"),
            Self::Full => format!("{names} {has} no room"),
            Self::Leaving => format!("{names} {is} being removed"),
            Self::Unsuitable => format!("{names} cannot run its pods"),
        }
    }

    /// Returns the step that lets the nodes take a pod, if there is one.
    fn remedy(&self, nodes: &[String]) -> Option<String> {
        let names = abbreviated_sentence_list(nodes, MAX_LISTED_NAMES);
        match self {
            Self::Cordoned => Some(format!("uncordon {names}")),
            Self::NotReady | Self::TemporaryTaint(_) => Some(format!("bring {names} back")),
            Self::Full => Some(format!("make room on {names}")),
            Self::Taint(key) => Some(format!("tolerate the taint {key} of {names}")),
            Self::Selector(rule) => Some(format!("let another node match its {rule}")),
            Self::Leaving | Self::Unsuitable => None,
        }
    }
}

/// The nodes that can run a component, and what their scheduler supports.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodePool {
    /// The nodes that are in service, and have room for a pod.
    pub usable: usize,
    /// The usable nodes that have room wherever the other components run.
    pub(super) roomy: usize,
    /// The other nodes, except those that are unselected and unusable. If there are enough usable
    /// nodes, only those with a temporary hindrance are listed.
    pub hindered: Vec<(Hindrance, String)>,
    pub zones: usize,
    /// The highest number of nodes in one zone. Full ones count, because their room comes and goes.
    pub(super) largest_zone: usize,
    /// Whether the nodes were not read, so that the counts are only what the replicas need.
    pub is_assumed: bool,
    pub(super) lacks_spread_label_keys: bool,
    pub(super) lacks_affinity_label_keys: bool,
    pub(super) lacks_min_domains: bool,
}

impl NodePool {
    pub(super) fn of_size(count: usize) -> Self {
        Self { usable: count, roomy: count, ..Self::default() }
    }

    /// Counts the nodes for a component with these tolerations. Also returns the usable ones.
    pub(super) fn count<'a>(
        room: &Room<'a>,
        subject: &Subject,
        tolerations: &[Toleration],
    ) -> (Self, Vec<(Space, &'a Node)>) {
        let snapshot = room.snapshot;
        let spec = PodSpec { tolerations: tolerations.to_vec().into(), ..subject.spec.clone() };
        let constraints = NodeConstraints::from_spec(&spec);
        let small = scheduling::nodes_too_small(snapshot, &spec);
        let small: BTreeSet<&String> = small.iter().map(|node| &node.metadata.name).collect();
        let enough = with_surge(subject.most_replicas().max(MAX_USEFUL_NODES));

        let mut pool = Self {
            lacks_spread_label_keys: !SPREAD_LABEL_KEYS.is_enabled(snapshot),
            lacks_affinity_label_keys: !AFFINITY_LABEL_KEYS.is_enabled(snapshot),
            lacks_min_domains: !SPREAD_MIN_DOMAINS.is_enabled(snapshot),
            ..Self::default()
        };
        let (mut usable, mut rejected) = (Vec::new(), Vec::new());
        let mut zones: BTreeMap<&str, usize> = BTreeMap::new();
        for node in snapshot.nodes.loaded() {
            if small.contains(&node.metadata.name) || !is_eligible(snapshot, node, &constraints) {
                rejected.push(node);
                continue;
            }
            if let Some(zone) = node.metadata.labels.get_str(ZONE_LABEL) {
                *zones.entry(zone).or_default() += 1;
            }
            if let Some(hindrance) = temporary_hindrance(node) {
                pool.hindered.push((hindrance, node.metadata.name.clone()));
                continue;
            }
            // Adding up the requests on every node of a large cluster would change nothing.
            let space = if pool.roomy < enough { room.space(node, subject) } else { Space::Roomy };
            if space == Space::Full {
                pool.hindered.push((Hindrance::Full, node.metadata.name.clone()));
            } else {
                pool.roomy += usize::from(space == Space::Roomy);
                usable.push((space, node));
            }
        }
        (pool.usable, pool.zones) = (usable.len(), zones.len());
        pool.largest_zone = zones.into_values().max().unwrap_or(0);

        if pool.roomy < enough {
            let (selected, mut others): (Vec<&Node>, Vec<&Node>) = rejected
                .into_iter()
                .partition(|node| scheduling::matches_node_affinity(node, &constraints));
            let unselective = NodeConstraints::from_spec(&without_node_selection(&spec));
            others.retain(|node| is_eligible(snapshot, node, &unselective));
            for node in others {
                let hindrance = Hindrance::Selector(describe_selection(&spec, node));
                pool.hindered.push((hindrance, node.metadata.name.clone()));
            }
            for node in selected {
                let hindrance = if taints::is_being_removed(node) {
                    Hindrance::Leaving
                } else if small.contains(&node.metadata.name) || !is_linux(node) {
                    Hindrance::Unsuitable
                } else {
                    let taint = scheduling::blocking_taint(snapshot, node, &constraints);
                    taint.map_or(Hindrance::Unsuitable, |taint| Hindrance::Taint(taint.key))
                };
                pool.hindered.push((hindrance, node.metadata.name.clone()));
            }
        } else {
            pool.hindered.retain(|(hindrance, _)| hindrance.is_temporary());
        }
        pool.hindered.sort();
        (pool, usable)
    }

    fn away(&self) -> usize {
        self.hindered.iter().filter(|(hindrance, _)| hindrance.is_temporary()).count()
    }

    /// Returns the usable nodes, and those that are expected to return.
    pub(crate) fn total(&self) -> usize {
        self.usable + self.away()
    }

    /// Returns the nodes on which a replica can rely. An almost full node counts only as the second.
    pub(super) fn dependable(&self) -> usize {
        (self.roomy + self.away()).max(self.total().min(2))
    }

    /// Returns the nodes that could run a pod if they were empty and in service.
    pub(crate) fn eligible(&self) -> usize {
        self.total() + self.with(&Hindrance::Full).len()
    }

    /// Returns whether only the pods' node selector or affinity excludes some node.
    pub(crate) fn has_unselected(&self) -> bool {
        self.hindered.iter().any(|(hindrance, _)| matches!(hindrance, Hindrance::Selector(_)))
    }

    pub(crate) fn with(&self, hindrance: &Hindrance) -> Vec<String> {
        let matching = self.hindered.iter().filter(|(own, _)| own == hindrance);
        matching.map(|(_, name)| name.clone()).collect()
    }

    /// Returns the hindered nodes, grouped by their hindrance.
    pub(crate) fn groups(&self) -> Vec<(&Hindrance, Vec<String>)> {
        let groups = self.hindered.chunk_by(|one, next| one.0 == next.0);
        groups.map(|group| (&group[0].0, self.with(&group[0].0))).collect()
    }

    /// Returns whether a spread counts a node that will never get a pod. That node keeps the
    /// minimum at 0 (`podtopologyspread/filtering.go`, minMatchNum).
    pub(super) fn has_empty_domain(&self, honors_taints: bool) -> bool {
        self.hindered.iter().any(|(hindrance, _)| match hindrance {
            Hindrance::Full | Hindrance::Unsuitable => true,
            Hindrance::Taint(_) | Hindrance::Leaving => !honors_taints,
            Hindrance::Cordoned
            | Hindrance::NotReady
            | Hindrance::TemporaryTaint(_)
            | Hindrance::Selector(_) => false,
        })
    }

    /// Returns the mildest step that gives the component another node, such as `uncordon n2`.
    pub(crate) fn step_to_gain_node(&self) -> Option<String> {
        self.groups().iter().find_map(|(hindrance, nodes)| hindrance.remedy(nodes))
    }

    /// Returns whether each surge pod of a default rolling update finds a node without a replica,
    /// once all nodes are back.
    pub(crate) fn has_spare(&self, replicas: usize) -> bool {
        self.roomy + self.away() >= with_surge(replicas)
    }

    pub(super) const fn has_spare_now(&self, replicas: usize) -> bool {
        self.roomy >= with_surge(replicas)
    }
}

const fn with_surge(replicas: usize) -> usize {
    replicas.saturating_add(replicas.div_ceil(4))
}

fn is_eligible(snapshot: &Snapshot, node: &Node, constraints: &NodeConstraints) -> bool {
    is_linux(node)
        && !taints::is_being_removed(node)
        && scheduling::could_ever_run(snapshot, node, constraints) == Decision::Fits
}

fn without_node_selection(spec: &PodSpec) -> PodSpec {
    PodSpec { node_selector: Default::default(), affinity: Default::default(), ..spec.clone() }
}

/// Names the rule of a pod that excludes a node, such as `node selector pool=infra`.
fn describe_selection(spec: &PodSpec, node: &Node) -> String {
    let labels = &node.metadata.labels;
    let unmet = selectors::required_node_labels(spec).find(|(key, values)| {
        labels.get_str(key).is_none_or(|value| !values.is_empty() && !values.contains(&value))
    });
    let Some((key, values)) = unmet else { return "node affinity".to_owned() };
    let rule = if spec.node_selector.contains_key(key) { "node selector" } else { "node affinity" };
    match values.as_slice() {
        [] => format!("{rule} {key}"),
        values => format!("{rule} {key}={}", values.join(" or ")),
    }
}

fn is_linux(node: &Node) -> bool {
    node.metadata.labels.get_str("kubernetes.io/os").is_none_or(|system| system == "linux")
}

fn temporary_hindrance(node: &Node) -> Option<Hindrance> {
    if !node.is_ready() {
        return Some(Hindrance::NotReady);
    }
    if node.spec.unschedulable {
        return Some(Hindrance::Cordoned);
    }
    let mut blocking = node.spec.taints.iter().filter(|taint| taint.effect != "PreferNoSchedule");
    let taint = blocking.find(|taint| taints::is_temporary(&taint.key))?;
    Some(Hindrance::TemporaryTaint(taint.key.clone()))
}
