//! What a pod says of the node that it wants, and of its neighbours.

use super::slim::slim;
use super::{LabelSelector, SelectorRequirement};

slim! {
    /// Affinity rules of a pod.
    struct Affinity {
        /// Affinity to nodes.
        node_affinity: NodeAffinity,
        /// Affinity to pods.
        pod_affinity: PodAffinity,
        /// Anti-affinity to pods.
        pod_anti_affinity: PodAffinity,
    }

    /// Affinity to nodes.
    struct NodeAffinity {
        /// What the node must match at scheduling time.
        required_during_scheduling_ignored_during_execution: Option<NodeSelector>,
        /// What it is preferred for.
        preferred_during_scheduling_ignored_during_execution: Vec<PreferredSchedulingTerm>,
    }

    /// What a node is preferred for.
    struct PreferredSchedulingTerm {
        /// From 1 to 100.
        weight: i64,
        /// What it matches.
        preference: NodeSelectorTerm,
    }

    /// A node selector: terms are ORed.
    struct NodeSelector {
        node_selector_terms: Vec<NodeSelectorTerm>,
    }

    /// One term: all its requirements must hold; a term with none matches nothing.
    struct NodeSelectorTerm {
        /// Requirements on labels.
        match_expressions: Vec<SelectorRequirement>,
        /// Requirements on fields; only `metadata.name` exists.
        match_fields: Vec<SelectorRequirement>,
    }

    /// Affinity or anti-affinity to pods.
    struct PodAffinity {
        /// Terms that must all hold at scheduling time.
        required_during_scheduling_ignored_during_execution: Vec<PodAffinityTerm>,
        /// Terms for which a node is preferred.
        preferred_during_scheduling_ignored_during_execution: Vec<WeightedPodAffinityTerm>,
    }

    /// A term for which a node is preferred.
    struct WeightedPodAffinityTerm {
        /// From 1 to 100.
        weight: i64,
        pod_affinity_term: PodAffinityTerm,
    }

    /// One term of affinity to pods.
    struct PodAffinityTerm {
        /// Pods meant; absent matches none.
        label_selector: Option<LabelSelector>,
        /// Namespaces meant; empty with no selector means the pod's own.
        namespaces: Vec<String>,
        /// Namespaces meant, by label; an empty selector means all.
        namespace_selector: Option<LabelSelector>,
        /// Node label whose values are the domains.
        topology_key: String,
        /// Label keys of the incoming pod merged into the selector as `In`.
        match_label_keys: Vec<String>,
        /// Label keys of the incoming pod merged into the selector as `NotIn`.
        mismatch_label_keys: Vec<String>,
    }

    /// A tolerated taint.
    struct Toleration {
        /// Taint key; empty with `Exists` means every key.
        key: String,
        /// `Equal` (also when empty), `Exists`, `Lt` or `Gt`.
        operator: String,
        /// Taint value for `Equal`.
        value: String,
        /// Effect; empty means all.
        effect: String,
        /// How long a pod may stay on a node with a `NoExecute` taint; absent means for ever.
        toleration_seconds: Option<i64>,
    }

    /// A topology spread constraint.
    struct TopologySpreadConstraint {
        /// Largest allowed difference between domains.
        max_skew: i64,
        /// Node label whose values are the domains.
        topology_key: String,
        /// `DoNotSchedule` or `ScheduleAnyway`.
        when_unsatisfiable: String,
        /// Pods counted; absent and empty count none.
        label_selector: Option<LabelSelector>,
        /// Below this many domains the global minimum is 0.
        min_domains: Option<i64>,
        /// `Honor` (also when absent) or `Ignore`.
        node_affinity_policy: Option<String>,
        /// `Ignore` (also when absent) or `Honor`.
        node_taints_policy: Option<String>,
        /// Label keys of the incoming pod merged into the selector.
        match_label_keys: Vec<String>,
    }
}

impl Affinity {
    /// Gives back the room of terms that never came: most pods have one.
    pub(super) fn shrink_to_fit(&mut self) {
        for group in [&mut self.pod_affinity, &mut self.pod_anti_affinity] {
            group.required_during_scheduling_ignored_during_execution.shrink_to_fit();
            group.preferred_during_scheduling_ignored_during_execution.shrink_to_fit();
        }
    }
}
