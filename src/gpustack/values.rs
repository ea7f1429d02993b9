//! The recommended configuration of GPUStack's components, which every command prints.
//!
//! [`recommend`] starts from a component's current settings, and changes those that do not keep it
//! available through drains, rollouts and node failures. It does not look at where the pods run
//! today, because the next drain moves them.
//!
//! `subject` describes the component and its chart, `node_pool` counts its nodes, `separation` keeps
//! its replicas apart, and `settings` writes the result as Helm values.

mod node_pool;
mod separation;
pub(crate) mod settings;
mod subject;

use crate::cluster::objects::{
    Affinity, IntOrPercent, Taint, Toleration, TopologySpreadConstraint,
};
use crate::document::phrasing::pluralize;
use crate::kubernetes::disruption::resolve_int_or_percent;

pub use node_pool::NodeInfo;
pub(crate) use node_pool::NodePool;
pub(crate) use subject::{Subject, name_override};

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

/// The settings that a component should have in one cluster.
#[derive(Clone, Debug)]
pub(crate) struct Recommendation {
    pub subject: Subject,
    pub wanted: Settings,
    pub nodes: NodePool,
    /// The taint that it starts to tolerate, in order to have enough nodes.
    pub added_taint: Option<Taint>,
    /// Whether two of its replicas can still end up on one node.
    pub may_share_node: bool,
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

    /// Returns whether it adds or corrects the rule that keeps the replicas apart.
    pub(crate) fn changes_placement(&self) -> bool {
        self.changes(Field::Spread) || self.changes(Field::Affinity)
    }

    /// Says why the replicas cannot be kept apart, if so, and how to accept that.
    pub(crate) fn describe_shared_node(&self, name: &str) -> Option<String> {
        if !self.may_share_node {
            return None;
        }
        let keys = self.subject.keys;
        let reason = if self.wanted.replicas.max(self.subject.autoscaler_maximum) > self.nodes.total
        {
            format!("only {} can run them", pluralize(self.nodes.total, "node"))
        } else if keys.spread.or(keys.affinity).is_none() {
            "its chart has no key that keeps them apart".to_owned()
        } else {
            "a required anti-affinity needs a spare node before Kubernetes 1.31".to_owned()
        };
        let step = if self.subject.binds_host_port {
            "One of them then crash-loops on its host port, so add a node".to_owned()
        } else if self.subject.is_installed {
            format!("To accept that, use --accept replicas-share-node={name}")
        } else {
            "To accept that, use --accept replicas-share-node".to_owned()
        };
        Some(format!("the replicas of {name} may share a node, because {reason}. {step}"))
    }
}

/// Returns the recommended settings of a component. It never lowers the replicas, and keeps the
/// tolerations, the PDB and the placement rules that already work.
pub(crate) fn recommend(subject: Subject, cluster: NodeInfo<'_>) -> Recommendation {
    let mut wanted = subject.current.clone();
    let (nodes, added_taint) = node_pool::choose(&subject, cluster, &mut wanted.tolerations);
    wanted.replicas = wanted.replicas.max(nodes.ready.clamp(1, subject.useful_replicas));
    if subject.keys.budget.is_some() {
        wanted.budget = choose_budget(&wanted, subject.current.replicas, &nodes);
    }

    let mut may_share_node = wanted.replicas > 1;
    if wanted.replicas > 1 && nodes.total > 1 {
        if subject.keys.strategy.is_some() && !nodes.is_assumed {
            // A surge pod needs a node on which no old pod binds the port.
            wanted.recreates = subject.binds_host_port && !nodes.has_spare(wanted.replicas);
        }
        may_share_node = !separation::keep_apart(&subject, &nodes, &mut wanted);
    } else if subject.binds_host_port && subject.keys.strategy.is_some() {
        wanted.recreates = true;
    }
    Recommendation { subject, wanted, nodes, added_taint, may_share_node }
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
        _ if replicas < 2 || nodes.total < 2 => Budget::Off,
        Budget::MinAvailable(minimum) if works(minimum) => settings.budget.clone(),
        // This one also suits the current replicas, so it can be applied on its own.
        _ if current_replicas == 2 => Budget::MinAvailable(IntOrPercent::Int(1)),
        _ => Budget::MinAvailable(IntOrPercent::Int(replicas - 1)),
    }
}

#[cfg(test)]
mod tests;
