//! The recommended configuration of GPUStack's components, which every command prints.
//!
//! [`recommend`] starts from a component's current settings, and changes those that do not keep it
//! available through drains, rollouts and node failures. It does not look at where the pods run
//! today, because the next drain moves them.
//!
//! `subject` describes the component and its chart. `node_pool` counts its nodes, `room` checks their
//! free room, and `tolerations` opens more of them. `separation` keeps its replicas apart, and
//! `settings` writes the result as Helm values.

mod node_pool;
mod room;
mod separation;
pub(crate) mod settings;
mod subject;
mod tolerations;

use crate::cluster::objects::{
    Affinity, IntOrPercent, Taint, Toleration, TopologySpreadConstraint,
};
use crate::document::phrasing::pluralize;
use crate::kubernetes::disruption::resolve_int_or_percent;

pub use node_pool::NodeInfo;
pub(crate) use node_pool::{Hindrance, NodePool};
use room::Room;
pub(crate) use subject::{Subject, name_override};
pub(crate) use tolerations::names_drainer_taint;

/// Topology key that identifies a node.
pub(crate) const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

pub(crate) const ZONE_LABEL: &str = "topology.kubernetes.io/zone";

/// Keys of the control-plane node taints that the chart's components tolerate.
pub const CONTROL_PLANE_TAINTS: [&str; 4] = [
    "node-role.kubernetes.io/master",
    "node-role.kubernetes.io/controlplane",
    "node-role.kubernetes.io/control-plane",
    "CriticalAddonsOnly",
];

/// The node count above which the recommendation is constant.
const MAX_USEFUL_NODES: usize = 3;

/// A setting that matters for availability.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    Replicas,
    Budget,
    Strategy,
    Spread,
    Affinity,
    Tolerations,
}

impl Field {
    pub(crate) const ALL: [Self; 6] = [
        Self::Replicas,
        Self::Budget,
        Self::Strategy,
        Self::Spread,
        Self::Affinity,
        Self::Tolerations,
    ];
}

/// The PDB of a component.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Budget {
    #[default]
    Off,
    MinAvailable(IntOrPercent),
    /// The user's own PDB, or one with `maxUnavailable`. The values must leave it alone, because two
    /// PDBs on one pod fail every eviction.
    Custom,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Settings {
    pub replicas: usize,
    pub budget: Budget,
    /// Whether the update strategy is `Recreate`.
    pub recreates: bool,
    pub spread: Vec<TopologySpreadConstraint>,
    pub affinity: Affinity,
    pub tolerations: Vec<Toleration>,
}

/// The reason why two replicas of a component can end up on one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SharedNode {
    TooFewNodes,
    /// A required rule would depend on a node whose last room another pod may take.
    TooLittleRoom,
    NoChartKey,
    /// A required rule would stall rollouts, because the server lacks its `matchLabelKeys`.
    NoLabelKeys,
    /// The spread is required, but the server lacks `minDomains`.
    NoMinDomains,
}

/// The settings that a component should have in one cluster.
#[derive(Clone, Debug)]
pub(crate) struct Recommendation {
    pub subject: Subject,
    pub wanted: Settings,
    pub nodes: NodePool,
    /// The taint that it starts to tolerate, in order to have enough nodes.
    pub added_taint: Option<Taint>,
    pub shared_node: Option<SharedNode>,
}

impl Recommendation {
    /// Returns whether the recommended setting differs from the current one.
    pub(crate) fn changes(&self, field: Field) -> bool {
        let (old, new) = (&self.subject.current, &self.wanted);
        match field {
            Field::Replicas => old.replicas != new.replicas,
            Field::Budget => old.budget != new.budget,
            Field::Strategy => old.recreates != new.recreates,
            Field::Spread => old.spread != new.spread,
            Field::Affinity => old.affinity != new.affinity,
            Field::Tolerations => old.tolerations != new.tolerations,
        }
    }

    pub(crate) fn changes_anything(&self) -> bool {
        Field::ALL.into_iter().any(|field| self.changes(field))
    }

    /// Returns whether it adds or corrects the rule that keeps the replicas apart.
    pub(crate) fn changes_placement(&self) -> bool {
        self.changes(Field::Spread) || self.changes(Field::Affinity)
    }

    /// Returns whether it adds the preference for different zones.
    pub(crate) fn adds_zones(&self) -> bool {
        separation::has_zone_rule(&self.wanted) && !separation::has_zone_rule(&self.subject.current)
    }

    /// Returns whether that preference is the only change of its placement.
    pub(crate) fn only_adds_zones(&self) -> bool {
        let (old, new) = (&self.subject.current.spread, &self.wanted.spread);
        self.adds_zones()
            && !self.changes(Field::Affinity)
            && new.len() == old.len() + 1
            && new.starts_with(old)
    }

    pub(crate) const fn raises_replicas(&self) -> bool {
        self.wanted.replicas > self.subject.current.replicas
    }

    pub(crate) const fn lowers_replicas(&self) -> bool {
        self.wanted.replicas < self.subject.current.replicas
    }

    /// Returns whether another usable node would justify or take another replica.
    pub(crate) fn lacks_nodes(&self) -> bool {
        self.nodes.usable < self.wanted.replicas.max(self.subject.useful_replicas)
    }

    /// Returns whether the component has the recommended replicas and PDB, and a rule that makes a
    /// replacement wait for a node of its own.
    pub(crate) fn waits_by_design(&self) -> bool {
        self.wanted.replicas > 1
            && self.nodes.total() >= self.wanted.replicas
            && !self.changes(Field::Replicas)
            && (self.subject.is_budget_unknown || !self.changes(Field::Budget))
            && separation::is_required(&self.subject)
    }

    /// Returns the `minDomains` of the recommended spread over nodes.
    pub(crate) fn min_domains(&self) -> Option<i64> {
        let over_nodes = self.wanted.spread.iter().filter(|own| own.topology_key == HOSTNAME_LABEL);
        over_nodes.filter_map(|own| own.min_domains).max()
    }

    /// Says why the replicas may share a node, as a clause that follows "because".
    pub(crate) fn why_node_is_shared(&self) -> Option<String> {
        Some(match self.shared_node? {
            SharedNode::TooFewNodes if self.subject.autoscaler_maximum > self.wanted.replicas => {
                format!(
                    "their autoscaler allows {}, and only {} can run them",
                    self.subject.autoscaler_maximum,
                    pluralize(self.nodes.total(), "node")
                )
            }
            SharedNode::TooFewNodes => {
                format!("only {} can run them", pluralize(self.nodes.total(), "node"))
            }
            SharedNode::TooLittleRoom => "some of their nodes are almost full".to_owned(),
            SharedNode::NoChartKey => "its chart has no key that keeps them apart".to_owned(),
            SharedNode::NoLabelKeys if self.subject.keys.spread.is_some() => {
                "a required spread needs a spare node before Kubernetes 1.27".to_owned()
            }
            SharedNode::NoLabelKeys => {
                "a required anti-affinity needs a spare node before Kubernetes 1.31".to_owned()
            }
            SharedNode::NoMinDomains => {
                "a spread forgets a deleted node before Kubernetes 1.27".to_owned()
            }
        })
    }

    /// Says why its rollouts stall until a node returns, as a clause that follows "while".
    pub(crate) fn why_rollouts_wait(&self) -> Option<String> {
        let (nodes, wanted) = (&self.nodes, &self.wanted);
        let needs_spare_node = nodes.lacks_spread_label_keys
            && !wanted.recreates
            && separation::requires_spread(&self.subject, wanted);
        if !needs_spare_node || nodes.has_spare_now(wanted.replicas) {
            return None;
        }
        let groups = nodes.groups();
        let (hindrance, names) = groups.iter().find(|(hindrance, _)| hindrance.is_temporary())?;
        Some(hindrance.describe(names))
    }

    /// Says why the replicas cannot be kept apart, if so, and how to accept that.
    pub(crate) fn describe_shared_node(&self, name: &str) -> Option<String> {
        let reason = self.why_node_is_shared()?;
        let step = if self.shared_node == Some(SharedNode::NoMinDomains) {
            "Add the new node before you delete the old one".to_owned()
        } else if self.subject.binds_host_port {
            "One of them then crash-loops on its host port, so add a node".to_owned()
        } else if self.subject.key.is_some() {
            format!("To accept that, use --accept replicas-share-node={name}")
        } else {
            "To accept that, use --accept replicas-share-node=NAME".to_owned()
        };
        Some(format!("the replicas of {name} may share a node, because {reason}. {step}"))
    }
}

/// Returns the recommended settings of a component. It keeps the tolerations, the PDB and the
/// placement rules that already work, and lowers the replicas only if some cannot get a node.
pub(crate) fn recommend(subject: Subject, cluster: NodeInfo<'_>) -> Recommendation {
    recommend_together(&[subject], cluster).remove(0)
}

/// Like [`recommend`], for components that share the nodes. The first one gets its room first.
pub(crate) fn recommend_together(
    subjects: &[Subject],
    cluster: NodeInfo<'_>,
) -> Vec<Recommendation> {
    let mut room = match cluster {
        NodeInfo::Snapshot(snapshot) if snapshot.nodes.all().is_ok() => {
            Some(Room::new(snapshot, subjects))
        }
        _ => None,
    };
    let mut recommendations = Vec::new();
    for subject in subjects {
        let mut tolerations = subject.current.tolerations.clone();
        if subject.keys.tolerations.is_some() {
            tolerations::drop_harmful(&mut tolerations);
        }
        recommendations.push(match (&mut room, cluster) {
            (Some(room), _) => recommend_in_room(subject, tolerations, room),
            (None, NodeInfo::Count(count)) => {
                choose(subject, tolerations, NodePool::of_size(count))
            }
            (None, _) => {
                let mut nodes = NodePool::of_size(subject.current.replicas.max(2));
                nodes.is_assumed = true;
                choose(subject, tolerations, nodes)
            }
        });
    }
    recommendations
}

fn recommend_in_room<'a>(
    subject: &'a Subject,
    mut tolerations: Vec<Toleration>,
    room: &mut Room<'a>,
) -> Recommendation {
    let (mut nodes, mut usable) = NodePool::count(room, subject, &tolerations);
    let mut added_taint = None;
    if subject.keys.tolerations.is_some()
        && let Some(taint) = tolerations::needed_taint(room, subject, &tolerations, &nodes)
    {
        tolerations.push(tolerations::for_taint(taint));
        (nodes, usable) = NodePool::count(room, subject, &tolerations);
        added_taint = Some(taint.clone());
    }
    let recommendation = Recommendation { added_taint, ..choose(subject, tolerations, nodes) };
    room.reserve(subject, recommendation.wanted.replicas, usable);
    recommendation
}

fn choose(subject: &Subject, tolerations: Vec<Toleration>, nodes: NodePool) -> Recommendation {
    let replicas = choose_replicas(subject, &nodes);
    let mut wanted = Settings { replicas, tolerations, ..subject.current.clone() };
    if subject.keys.budget.is_some() {
        wanted.budget = choose_budget(&wanted, subject.current.replicas, &nodes);
    }

    let mut shared_node = (replicas > 1).then_some(SharedNode::TooFewNodes);
    if replicas > 1 && nodes.total() > 1 {
        if subject.keys.strategy.is_some() && !nodes.is_assumed {
            // A surge pod needs a node on which no old pod binds the port. A node that is away
            // neither ends a rolling update nor justifies one.
            let can_roll =
                nodes.has_spare_now(replicas) || nodes.has_spare(replicas) && !wanted.recreates;
            wanted.recreates = subject.binds_host_port && !can_roll;
        }
        shared_node = separation::keep_apart(subject, &nodes, &mut wanted).err();
    } else if subject.binds_host_port && subject.keys.strategy.is_some() {
        wanted.recreates = true;
    }
    if subject.keys.spread.is_some() {
        separation::set_min_domains(subject, &nodes, &mut wanted);
    }
    Recommendation { subject: subject.clone(), wanted, nodes, added_taint: None, shared_node }
}

fn choose_replicas(subject: &Subject, nodes: &NodePool) -> usize {
    let current = subject.current.replicas;
    let is_stranded = current > nodes.total()
        && subject.autoscaler_maximum == 0
        && separation::allows_one_per_node(subject, nodes);
    if is_stranded && subject.keys.replicas.is_some() {
        // The shortage may pass, so one replica needs `--nodes 1`.
        return current.min(nodes.total().max(2));
    }
    // A third replica that loses its room would block every drain through its PDB.
    // An old server also cannot keep it apart in a rollout.
    let roomy = if nodes.lacks_spread_label_keys { 0 } else { nodes.roomy };
    let justified = roomy.max(nodes.usable.min(2));
    current.max(justified.clamp(1, subject.useful_replicas))
}

/// Returns a PDB that allows an eviction, and keeps a pod.
fn choose_budget(settings: &Settings, current_replicas: usize, nodes: &NodePool) -> Budget {
    let replicas = i64::try_from(settings.replicas).unwrap_or(i64::MAX);
    let works = |minimum: &IntOrPercent| {
        resolve_int_or_percent(minimum, replicas).is_some_and(|kept| (1..replicas).contains(&kept))
    };
    match &settings.budget {
        Budget::Custom => Budget::Custom,
        // It would block every drain.
        _ if replicas < 2 || nodes.total() < 2 => Budget::Off,
        Budget::MinAvailable(minimum) if works(minimum) => settings.budget.clone(),
        // This one also suits the current replicas, so it can be applied on its own.
        _ if current_replicas == 2 => Budget::MinAvailable(IntOrPercent::Int(1)),
        _ => Budget::MinAvailable(IntOrPercent::Int(replicas - 1)),
    }
}

#[cfg(test)]
mod tests;
