//! The PodTopologySpread filter
//! (`pkg/scheduler/framework/plugins/podtopologyspread/{filtering,common}.go`).
//!
//! The system default constraints are all soft, so a pod without constraints always passes.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::BTreeMap;

use foldhash::{HashMap, HashSet};

use crate::cluster::objects::{
    LabelSelector, NodeSelector, PodSpec, SelectorOperator, StringMap, TopologySpreadConstraint,
};
use crate::cluster::shared::Shared;
use crate::kubernetes::selectors::{is_empty, matches};
use crate::kubernetes::versions::EMPTY_SPREAD_COUNTS;

use super::label_keys::merge_label_keys;
use super::node_constraints::NodeConstraints;
use super::{
    Decision, Filter, FilterPlugin, IncomingPod, NodeSet, NodeState, Placement, Undecided,
    taint_toleration,
};

pub(super) const PLUGIN: FilterPlugin =
    FilterPlugin::new("PodTopologySpread").with_retry_on_pod_deletion();

/// The current pod counts of a hard spread constraint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpreadCounts {
    /// Node label whose values are the domains.
    pub topology_key: String,
    /// Largest allowed difference between domains.
    pub max_skew: i64,
    /// 1 if the incoming pod matches the constraint's own selector, else 0.
    pub self_match: i64,
    /// The global minimum, 0 with fewer domains than `minDomains`.
    pub minimum: i64,
    /// Number of matching pods per domain, among the pods that were read.
    pub domains: BTreeMap<String, i64>,
}

/// Returns the counts of each of a pod's hard spread constraints, in spec order.
pub fn spread_counts(placement: &Placement<'_>, incoming: &IncomingPod<'_>) -> Vec<SpreadCounts> {
    TopologySpread::new(placement, incoming).counts(placement, false)
}

/// Like [`spread_counts`], but only for constraints that the existing pods already violate.
pub fn violated_spreads(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
) -> Vec<SpreadCounts> {
    TopologySpread::new(placement, incoming).counts(placement, true)
}

/// A hard spread constraint that the existing pods violate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BrokenSpread {
    pub topology_key: String,
    pub max_skew: i64,
    /// The number of pods in the fullest domain.
    pub most: i64,
}

/// Returns the first of the [`violated_spreads`], without listing every domain.
pub(crate) fn first_broken_spread(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
) -> Option<BrokenSpread> {
    let constraints = TopologySpread::new(placement, incoming).constraints;
    constraints.into_iter().find(SpreadConstraint::is_violated).map(|it| BrokenSpread {
        topology_key: it.spec.topology_key.clone(),
        max_skew: it.spec.max_skew,
        most: it.domains.values().max().copied().unwrap_or(0),
    })
}

/// Cache of node eligibility for spread constraints. It stays valid because a drain never changes
/// node labels.
#[derive(Clone, Debug, Default)]
pub(super) struct EligibilityCache {
    /// Nodes that have each label key.
    labelled: HashMap<String, NodeSet>,
    /// Nodes that match each combination of node selector and required node affinity.
    matching_node_affinity: HashMap<(Shared<StringMap>, Option<NodeSelector>), NodeSet>,
    /// Number of distinct values of a label key within a node set.
    domains: HashMap<(String, NodeSet), usize>,
}

/// Maximum number of cached domain counts.
const MAX_CACHE_ENTRIES: usize = 4096;

impl Placement<'_> {
    fn nodes_where(&self, predicate: impl Fn(&NodeState<'_>) -> bool) -> NodeSet {
        self.ids().filter(|node| predicate(&self.initial.nodes[*node])).collect()
    }

    fn nodes_with_label(&self, key: &str) -> NodeSet {
        let mut cache = self.initial.eligibility.lock();
        let nodes = || self.nodes_where(|node| node.node.metadata.labels.contains_key(key));
        cache.labelled.entry(key.to_owned()).or_insert_with(nodes).clone()
    }

    fn matching_node_affinity(&self, spec: &PodSpec) -> NodeSet {
        let required =
            &spec.affinity.node_affinity.required_during_scheduling_ignored_during_execution;
        if required.is_none() && spec.node_selector.is_empty() {
            return NodeSet::first_n(self.node_count());
        }
        let mut cache = self.initial.eligibility.lock();
        let node_constraints = LazyCell::new(|| NodeConstraints::from_spec(spec));
        let nodes = || self.nodes_where(|node| node_constraints.matches(node.node));
        let key = (spec.node_selector.clone(), required.clone());
        cache.matching_node_affinity.entry(key).or_insert_with(nodes).clone()
    }

    fn count_domains(&self, key: &str, nodes: &NodeSet) -> usize {
        let numbers = self.domain_numbers(key);
        if numbers.one_per_node {
            return nodes.len();
        }
        let mut cache = self.initial.eligibility.lock();
        if cache.domains.len() >= MAX_CACHE_ENTRIES {
            cache.domains.clear();
        }
        let count = || HashSet::from_iter(nodes.iter().filter_map(|it| numbers.by_node[it])).len();
        *cache.domains.entry((key.to_owned(), nodes.clone())).or_insert_with(count)
    }
}

struct SpreadConstraint<'a> {
    spec: &'a TopologySpreadConstraint,
    /// The selector with the pod's `matchLabelKeys` merged in, or `None` if it counts no pods.
    selector: Option<Cow<'a, LabelSelector>>,
    /// 1 if the incoming pod matches its own selector, else 0.
    self_match: i64,
    /// Nodes whose pods are counted.
    eligible: NodeSet,
    /// Number of domains among the eligible nodes.
    domain_count: usize,
    /// Number of matching pods in each non-empty domain.
    domains: BTreeMap<&'a str, i64>,
    minimum: i64,
    /// The reason why the counts are unknown, if they are.
    unknown: Option<Undecided>,
}

impl SpreadConstraint<'_> {
    /// Returns the lowest count in any domain, or 0 with fewer domains than `minDomains`
    /// (minMatchNum).
    fn global_minimum(&self) -> i64 {
        let size = i64::try_from(self.domain_count).unwrap_or(i64::MAX);
        if size < self.spec.min_domains.unwrap_or(1) || self.domains.len() < self.domain_count {
            0
        } else {
            self.domains.values().min().copied().unwrap_or(0)
        }
    }
}

/// PreFilter state: a pod's hard spread constraints and their current counts.
pub(super) struct TopologySpread<'a> {
    constraints: Vec<SpreadConstraint<'a>>,
}

impl<'a> TopologySpread<'a> {
    /// Counts the matching pods for each constraint.
    pub(super) fn new(placement: &Placement<'a>, incoming: &IncomingPod<'a>) -> Self {
        let hard = incoming
            .spec
            .topology_spread_constraints
            .iter()
            .filter(|constraint| constraint.when_unsatisfiable == "DoNotSchedule");
        let mut constraints: Vec<_> = hard
            .map(|spec| {
                let selector = spec.label_selector.as_ref().map(|selector| {
                    merge_label_keys(
                        selector,
                        &spec.match_label_keys,
                        SelectorOperator::In,
                        incoming.labels,
                    )
                });
                let self_match = i64::from(
                    selector.as_ref().is_some_and(|selector| matches(selector, incoming.labels)),
                );
                // Through 1.37, an empty selector counts no pods, although the incoming pod matches
                // it.
                let counts = |selector: &Cow<'_, LabelSelector>| {
                    !is_empty(selector) || placement.release.enables(EMPTY_SPREAD_COUNTS)
                };
                SpreadConstraint {
                    spec,
                    selector: selector.filter(counts),
                    self_match,
                    eligible: NodeSet::default(),
                    domain_count: 0,
                    domains: BTreeMap::new(),
                    minimum: 0,
                    unknown: None,
                }
            })
            .collect();
        if constraints.is_empty() {
            return Self { constraints };
        }
        let unread = placement
            .check_nodes_read()
            .and_then(|()| placement.check_namespace_read(incoming.namespace))
            .err();
        if let Some(unread) = unread {
            for constraint in
                constraints.iter_mut().filter(|constraint| constraint.selector.is_some())
            {
                constraint.unknown = Some(Undecided::unread("how the pods are spread", &unread));
            }
        }
        // Upstream counts a node only if it has the topology keys of all constraints.
        let mut nodes = NodeSet::first_n(placement.node_count());
        for constraint in &constraints {
            nodes = nodes.split(&placement.nodes_with_label(&constraint.spec.topology_key)).1;
        }
        for constraint in &mut constraints {
            constraint.select_eligible(placement, &nodes, incoming);
            constraint.count_pods(placement, incoming.namespace);
            constraint.minimum = constraint.global_minimum();
        }
        Self { constraints }
    }

    /// Returns the counts of all constraints, or of the violated ones if `only_violated` is set.
    pub(super) fn counts(
        &self,
        placement: &Placement<'_>,
        only_violated: bool,
    ) -> Vec<SpreadCounts> {
        let selected =
            self.constraints.iter().filter(|constraint| !only_violated || constraint.is_violated());
        selected.map(|constraint| constraint.to_counts(placement)).collect()
    }
}

impl<'a> Filter<'a> for TopologySpread<'a> {
    fn affected_nodes(&self, placement: &Placement<'_>) -> NodeSet {
        NodeSet::first_n(if self.constraints.is_empty() { 0 } else { placement.node_count() })
    }

    fn equivalence_sets(&self, placement: &Placement<'_>) -> Option<Vec<NodeSet>> {
        let mut sets = Vec::new();
        for constraint in &self.constraints {
            let key = constraint.spec.topology_key.as_str();
            let domains = constraint.domains.iter();
            let full = domains.filter(|(_, count)| constraint.exceeded_by_one_more(**count));
            sets.push(placement.nodes_in_domains(full.map(|(value, _)| (key, *value))));
            sets.push(placement.nodes_with_label(key));
        }
        Some(sets)
    }

    /// Rejects a node that lacks a topology key, or whose domain would exceed `maxSkew`.
    fn filter(&self, node: &NodeState<'_>) -> Decision {
        let mut unknown = None;
        for constraint in &self.constraints {
            let Some(domain) = node.node.metadata.labels.get_str(&constraint.spec.topology_key)
            else {
                return PLUGIN.reject(format!(
                    "node(s) didn't match pod topology spread constraints (missing required \
                        label): {}",
                    constraint.spec.topology_key
                ));
            };
            if let Some(reason) = &constraint.unknown {
                unknown.get_or_insert(reason);
                continue;
            }
            let count = constraint.domains.get(domain).copied().unwrap_or(0);
            if constraint.exceeded_by_one_more(count) {
                return PLUGIN
                    .reject_resolvable("node(s) didn't match pod topology spread constraints");
            }
        }
        unknown.map_or(Decision::Fits, |reason| Decision::Unknown(reason.clone()))
    }
}

impl<'a> SpreadConstraint<'a> {
    /// Selects the eligible nodes from those that have every topology key
    /// (matchNodeInclusionPolicies).
    ///
    /// By default, cordoned, tainted and NotReady nodes are eligible, so they can form an empty
    /// domain.
    fn select_eligible(
        &mut self,
        placement: &Placement<'a>,
        nodes: &NodeSet,
        incoming: &IncomingPod<'_>,
    ) {
        self.eligible = match self.spec.node_affinity_policy.as_deref().unwrap_or("Honor") {
            "Honor" => nodes.split(&placement.matching_node_affinity(incoming.spec)).1,
            _ => nodes.clone(),
        };
        self.eligible.subtract(&placement.removed);
        if self.spec.node_taints_policy.as_deref() == Some("Honor") {
            let node_constraints = NodeConstraints::from_spec(incoming.spec);
            for index in self.eligible.clone().iter() {
                match taint_toleration::filter(
                    placement.node(index),
                    &node_constraints,
                    placement.numeric_tolerations,
                ) {
                    Decision::Fits => {}
                    Decision::Refused(_) => self.eligible.remove(index),
                    Decision::Unknown(reason) => {
                        self.unknown.get_or_insert(reason);
                    }
                }
            }
        }
        self.domain_count = placement.count_domains(&self.spec.topology_key, &self.eligible);
    }

    /// Counts the matching pods on eligible nodes.
    fn count_pods(&mut self, placement: &Placement<'a>, namespace: &str) {
        let Some(selector) = self.selector.as_ref() else { return };
        for (node, pod) in placement.pods_in(namespace, &[selector]) {
            let labels = &placement.initial.nodes[node].node.metadata.labels;
            let domain = labels.get_str(&self.spec.topology_key);
            if let Some(domain) =
                domain.filter(|_| self.eligible.contains(node) && !pod.terminating)
            {
                *self.domains.entry(domain).or_insert(0) += 1;
            }
        }
    }

    /// Returns whether adding the pod to a domain with `count` pods would exceed `maxSkew`.
    fn exceeded_by_one_more(&self, count: i64) -> bool {
        count + self.self_match - self.minimum > self.spec.max_skew
    }

    /// Returns whether the current skew exceeds `maxSkew`.
    fn is_violated(&self) -> bool {
        self.domains.values().max().copied().unwrap_or(0) - self.minimum > self.spec.max_skew
    }

    /// Returns the counts, including empty domains.
    fn to_counts(&self, placement: &Placement<'_>) -> SpreadCounts {
        let key = &self.spec.topology_key;
        let domains = self
            .eligible
            .iter()
            .filter_map(|node| placement.node(node).node.metadata.labels.get_str(key));
        let count = |domain: &str| self.domains.get(domain).copied().unwrap_or(0);
        SpreadCounts {
            topology_key: key.clone(),
            max_skew: self.spec.max_skew,
            self_match: self.self_match,
            minimum: self.minimum,
            domains: domains.map(|domain| (domain.to_owned(), count(domain))).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results, incoming, partial_cluster, pod};
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::{Scope, Snapshot};

    const SKEWED: &str = "node(s) didn't match pod topology spread constraints";
    const KEYLESS: &str =
        "node(s) didn't match pod topology spread constraints (missing required label): ";
    const CORDONED: &str = "node(s) were unschedulable";

    /// Three nodes, the last one cordoned, and a pod of `app: x` on each of the others.
    const DRAINED: &str = "
        node a
        node b
        node c {spec: {unschedulable: true}}
        pod d/1 @a {metadata: {labels: {app: x}}}
        pod d/2 @b {metadata: {labels: {app: x}}}
        pod d/3 @c {metadata: {labels: {app: x}, deletionTimestamp: 2026-01-01T00:00:00Z}}
        pod d/4 @c {metadata: {labels: {app: x}}, status: {phase: Failed}}
        pod d/5 @a {metadata: {labels: {app: y}}}
        pod other/1 @a {metadata: {labels: {app: x}}}
    ";

    fn spread(extra: &str) -> String {
        let selector = if extra.contains("labelSelector") {
            ""
        } else {
            "labelSelector: {matchLabels: {app: x}}, "
        };
        format!(
            "{{metadata: {{labels: {{app: x}}}}, spec: {{topologySpreadConstraints: [{{maxSkew: \
                1, topologyKey: host, whenUnsatisfiable: DoNotSchedule, {selector}{extra}}}]}}}}"
        )
    }

    #[test]
    fn a_cordoned_node_is_an_empty_domain_unless_taints_are_honoured() {
        for (extra, expected) in [
            ("", [SKEWED, SKEWED, CORDONED]),
            ("nodeTaintsPolicy: Ignore", [SKEWED, SKEWED, CORDONED]),
            ("nodeTaintsPolicy: Honor", ["fits", "fits", CORDONED]),
            ("nodeTaintsPolicy: Honor, minDomains: 2", ["fits", "fits", CORDONED]),
            ("nodeTaintsPolicy: Honor, minDomains: 3", [SKEWED, SKEWED, CORDONED]),
            ("labelSelector: null", ["fits", "fits", CORDONED]),
            ("labelSelector: {}", ["fits", "fits", CORDONED]),
            ("labelSelector: {}, matchLabelKeys: [app]", [SKEWED, SKEWED, CORDONED]),
            ("labelSelector: {}, matchLabelKeys: [none]", ["fits", "fits", CORDONED]),
            ("labelSelector: null, matchLabelKeys: [app]", ["fits", "fits", CORDONED]),
            ("matchLabelKeys: [app]", [SKEWED, SKEWED, CORDONED]),
            ("labelSelector: {matchLabels: {app: y}}", ["fits", "fits", CORDONED]),
            ("labelSelector: {matchLabels: {app: z}}", ["fits", "fits", CORDONED]),
        ] {
            assert_eq!(filter_results(&cluster(DRAINED), &spread(extra)), expected, "{extra}");
        }
        assert_eq!(
            filter_results(&cluster(DRAINED), &spread("").replace("maxSkew: 1", "maxSkew: 2")),
            ["fits", "fits", CORDONED]
        );
        assert_eq!(
            filter_results(
                &cluster(DRAINED),
                &spread("").replace("DoNotSchedule", "ScheduleAnyway")
            ),
            ["fits", "fits", CORDONED]
        );
        let tolerant = spread("nodeTaintsPolicy: Honor")
            .replace("spec: {", "spec: {tolerations: [{operator: Exists}], ");
        assert_eq!(filter_results(&cluster(DRAINED), &tolerant), [SKEWED, SKEWED, "fits"]);
    }

    #[test]
    fn the_pod_counts_itself_only_if_it_matches() {
        let snapshot = cluster(
            "node a\nnode b\npod d/1 @a {metadata: {labels: {app: y}}}\npod d/2 @a {metadata: \
                {labels: {app: y}}}",
        );
        let selector = "labelSelector: {matchLabels: {app: y}}";
        assert_eq!(filter_results(&snapshot, &spread(selector)), [SKEWED, "fits"]);
        assert_eq!(
            filter_results(&snapshot, &spread(selector).replace("maxSkew: 1", "maxSkew: 2")),
            ["fits", "fits"]
        );
        let same = spread(selector)
            .replace("metadata: {labels: {app: x}}", "metadata: {labels: {app: y}}");
        assert_eq!(
            filter_results(&snapshot, &same.replace("maxSkew: 1", "maxSkew: 2")),
            [SKEWED, "fits"]
        );
    }

    #[test]
    fn nodes_that_the_pod_cannot_use_are_no_domains_unless_affinity_is_ignored() {
        let text = "
            node a {metadata: {labels: {zone: x}}}
            node b {metadata: {labels: {zone: x}}}
            node c {metadata: {labels: {zone: y}}}
            pod d/1 @a {metadata: {labels: {app: x}}}
            pod d/2 @b {metadata: {labels: {app: x}}}
        ";
        let other = "node(s) didn't match Pod's node affinity/selector";
        let select =
            |extra: &str| spread(extra).replace("spec: {", "spec: {nodeSelector: {zone: x}, ");
        assert_eq!(filter_results(&cluster(text), &select("")), ["fits", "fits", other]);
        assert_eq!(
            filter_results(&cluster(text), &select("nodeAffinityPolicy: Honor")),
            ["fits", "fits", other]
        );
        assert_eq!(
            filter_results(&cluster(text), &select("nodeAffinityPolicy: Ignore")),
            [SKEWED, SKEWED, other]
        );
    }

    #[test]
    fn domains_span_nodes() {
        let text = "
            node a {metadata: {labels: {zone: x}}}
            node b {metadata: {labels: {zone: x}}}
            node c {metadata: {labels: {zone: y}}}
            node e
            pod d/1 @a {metadata: {labels: {app: x}}}
        ";
        let keyless = format!("{KEYLESS}zone");
        assert_eq!(
            filter_results(
                &cluster(text),
                &spread("").replace("topologyKey: host", "topologyKey: zone")
            ),
            [SKEWED, SKEWED, "fits", &keyless]
        );
        assert_eq!(
            filter_results(
                &cluster(text),
                &spread("labelSelector: null").replace("topologyKey: host", "topologyKey: zone")
            ),
            ["fits", "fits", "fits", &keyless]
        );
    }

    #[test]
    fn a_key_of_one_constraint_narrows_the_domains_of_the_others() {
        let text = "
            node a {metadata: {labels: {zone: x}}}
            node b {metadata: {labels: {zone: x}}}
            node c
            pod d/1 @a {metadata: {labels: {app: x}}}
            pod d/2 @b {metadata: {labels: {app: x}}}
        ";
        assert_eq!(filter_results(&cluster(text), &spread("")), [SKEWED, SKEWED, "fits"]);
        let second = "}, {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, \
            labelSelector: null";
        let both = spread("labelSelector: {matchLabels: {app: x}}")
            .replace("}]}}", &format!("{second}}}]}}}}"));
        assert_eq!(
            filter_results(&cluster(text), &both),
            ["fits", "fits", &format!("{KEYLESS}zone")]
        );
    }

    #[test]
    fn handles_constraints_without_domains() {
        let text = "node a {spec: {taints: [{key: k, effect: NoSchedule}]}}";
        let nowhere = spread("nodeTaintsPolicy: Honor");
        assert_eq!(
            filter_results(&cluster(text), &nowhere),
            ["node(s) had untolerated taint(s): k:NoSchedule"]
        );
        assert_eq!(
            spread_counts(&Placement::new(&cluster(text)), &incoming(&pod(&nowhere)))[0].minimum,
            0
        );
    }

    #[test]
    fn reports_domain_counts() {
        let snapshot = cluster(DRAINED);
        let domains =
            BTreeMap::from([("a".to_owned(), 1), ("b".to_owned(), 1), ("c".to_owned(), 0)]);
        let expected = SpreadCounts {
            topology_key: "host".to_owned(),
            max_skew: 1,
            self_match: 1,
            minimum: 0,
            domains,
        };
        assert_eq!(
            spread_counts(&Placement::new(&snapshot), &incoming(&pod(&spread("")))),
            [expected]
        );
    }

    fn decision_on_first_node(snapshot: &Snapshot, extra: &str) -> String {
        let pod = pod(&spread(extra));
        let placement = Placement::new(snapshot);
        let spread = TopologySpread::new(&placement, &incoming(&pod));
        super::super::testing::format_decision(spread.filter(placement.node(0.into())))
    }

    #[test]
    fn unread_pods_give_unknown_counts() {
        let mut snapshot = partial_cluster(DRAINED);
        snapshot.objects.record_coverage(Kind::Node, Scope::Cluster, Ok(()));
        let unknown = "? how the pods are spread: pods in namespace d were not read";
        assert_eq!(decision_on_first_node(&snapshot, ""), unknown);
        assert_eq!(decision_on_first_node(&snapshot, "labelSelector: {}"), "fits");
        snapshot.objects.record_coverage(Kind::Pod, Scope::Namespace("d".to_owned()), Ok(()));
        assert_eq!(decision_on_first_node(&snapshot, ""), SKEWED);
    }
}
