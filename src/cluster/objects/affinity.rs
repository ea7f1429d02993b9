//! Scheduling constraints of a pod: affinity, tolerations and topology spread.

use super::slim::slim;
use super::{LabelSelector, SelectorRequirement};

slim! {
    /// Affinity rules of a pod.
    struct Affinity {
        node_affinity: NodeAffinity,
        pod_affinity: PodAffinity,
        pod_anti_affinity: PodAffinity,
    }

    /// Node affinity rules of a pod.
    struct NodeAffinity {
        /// What the node must match at scheduling time.
        required_during_scheduling_ignored_during_execution: Option<NodeSelector>,
        /// Terms that raise the score of matching nodes.
        preferred_during_scheduling_ignored_during_execution: Vec<PreferredSchedulingTerm>,
    }

    /// A weighted node affinity preference.
    struct PreferredSchedulingTerm {
        /// From 1 to 100.
        weight: i64,
        /// The term that a node must match to get the weight.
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
        /// Terms that only affect the score of a node.
        preferred_during_scheduling_ignored_during_execution: Vec<WeightedPodAffinityTerm>,
    }

    /// A weighted pod affinity or anti-affinity preference.
    struct WeightedPodAffinityTerm {
        /// From 1 to 100.
        weight: i64,
        pod_affinity_term: PodAffinityTerm,
    }

    /// A pod affinity or anti-affinity term.
    struct PodAffinityTerm {
        /// Selects the pods; absent matches none.
        label_selector: Option<LabelSelector>,
        /// Namespaces to search. If empty and there is no selector, the pod's own namespace.
        namespaces: Vec<String>,
        /// Selects namespaces by label; an empty selector matches all.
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
        /// How long a pod may stay on a node with a `NoExecute` taint; absent means forever.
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
        /// Selects the pods to count; an absent or empty selector counts none.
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
    /// Releases the spare capacity of the term lists. Most pods have only one term.
    pub(super) fn shrink_to_fit(&mut self) {
        for group in [&mut self.pod_affinity, &mut self.pod_anti_affinity] {
            group.required_during_scheduling_ignored_during_execution.shrink_to_fit();
            group.preferred_during_scheduling_ignored_during_execution.shrink_to_fit();
        }
    }
}
