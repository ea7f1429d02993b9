//! Node scoring: the Score and NormalizeScore steps of the scheduler's plugins
//! (`pkg/scheduler/framework/plugins`), with the weights from
//! `pkg/scheduler/apis/config/v1/default_plugins.go`.
//!
//! Image locality and the preferred affinity of existing pods are omitted, because they rarely
//! change the result.

use std::rc::Rc;
use std::sync::Arc;

use super::inter_pod_affinity;
use super::prepared::NodeLocalCache;
use super::taint_toleration::{Tolerance, tolerance};
use super::{IncomingPod, NodeSet, NodeState, Placement, PreparedPod};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::LabelSelector;
use crate::kubernetes::selectors;
use crate::kubernetes::versions::EMPTY_SPREAD_COUNTS;

/// A plugin's maximum score (`k8s.io/kube-scheduler/framework/interface.go`, MaxNodeScore).
const MAX_NODE_SCORE: i64 = 100;

pub(super) const HOSTNAME: &str = "kubernetes.io/hostname";

/// Topology key and `maxSkew` of the default constraints for pods that have none
/// (`podtopologyspread/plugin.go`, systemDefaultConstraints).
const DEFAULT_SPREAD: [(&str, i64); 2] = [(HOSTNAME, 3), ("topology.kubernetes.io/zone", 5)];

/// CPU and memory that scoring assumes for a container without requests
/// (`pkg/scheduler/util/pod_resources.go`).
const DEFAULT_REQUESTS: [i64; 2] = [100, 200 * 1024 * 1024];

/// The resources that are scored.
pub(super) const SCORED_RESOURCES: [&str; 2] = ["cpu", "memory"];

/// Each node's domain number for one topology key, and the number of domains.
#[derive(Debug)]
pub(super) struct DomainNumbers {
    pub(super) by_node: Vec<Option<u32>>,
    pub(super) count: usize,
    /// Whether every node is its own domain.
    pub(super) one_per_node: bool,
}

/// The number of matching pods in each domain.
#[derive(Debug)]
enum DomainCounts {
    ByDomain(Vec<u16>),
    /// Sparse form for single-node domains: the nodes with matches, and each pod's node, sorted.
    OnNodes(NodeSet, Vec<NodeId>),
}

impl DomainCounts {
    fn new(domains: &DomainNumbers, pods: &[NodeId]) -> Self {
        if domains.one_per_node {
            let mut pods = pods.to_vec();
            pods.sort_unstable();
            // Insert the highest node first, so that the bitset is allocated once.
            return Self::OnNodes(pods.iter().rev().copied().collect(), pods);
        }
        let mut pod_counts = vec![0_u16; domains.count];
        for domain in pods.iter().filter_map(|node| domains.by_node[*node]) {
            let count = &mut pod_counts[domain as usize];
            *count = count.saturating_add(1);
        }
        Self::ByDomain(pod_counts)
    }
}

/// A scoring term that attracts a pod to, or repels it from, domains with matching pods.
#[derive(Debug)]
struct TopologyTerm {
    domains: Arc<DomainNumbers>,
    pod_counts: Rc<DomainCounts>,
    /// Whether the term matches the pod's own replicas.
    matches_self: bool,
    /// Score per matching pod, in thousandths. Negative for anti-affinity.
    weight: i64,
    /// Constant added for every node that is in a domain.
    offset: i64,
}

impl TopologyTerm {
    /// Adds this term's score for each node. `placed_since` lists the nodes of replicas that were
    /// placed after the pods were counted.
    fn add_to(&self, sums: &mut [i64], nodes: &[NodeId], placed_since: &[NodeId]) {
        let placed_since = if self.matches_self { placed_since } else { &[] };
        let by_node = self.domains.by_node.as_slice();
        match &*self.pod_counts {
            DomainCounts::ByDomain(pod_counts) => {
                let score = |count: &u16| i64::from(*count) * self.weight + self.offset;
                let mut scores = Vec::from_iter(pod_counts.iter().map(score));
                for domain in placed_since.iter().filter_map(|node| by_node[usize::from(*node)]) {
                    scores[domain as usize] += self.weight;
                }
                let (scores, mut index) = (scores.as_slice(), 0);
                while index < nodes.len() {
                    if let Some(domain) = by_node[usize::from(nodes[index])] {
                        sums[index] += scores[domain as usize];
                    }
                    index += 1;
                }
            }
            DomainCounts::OnNodes(occupied, pods) => {
                let mut occupied = occupied.clone();
                placed_since.iter().for_each(|node| occupied.insert(*node));
                let mut index = 0;
                while index < nodes.len() {
                    let node = &nodes[index];
                    sums[index] += self.offset;
                    if occupied.contains(*node) {
                        let earlier = pods[pods.partition_point(|other| other < node)..]
                            .iter()
                            .take_while(|other| *other == node);
                        let here = earlier.chain(placed_since.iter().filter(|it| *it == node));
                        sums[index] += here.map(|_| self.weight).sum::<i64>();
                    }
                    index += 1;
                }
            }
        }
    }
}

/// Cache of pod counts for the last selector. Most of a pod's preferences select its own replicas,
/// and differ only in topology key.
#[derive(Default)]
struct CountCache {
    selector: LabelSelector,
    /// The node of each matching pod, or `None` before the first lookup.
    nodes: Option<Vec<NodeId>>,
    by_topology: Vec<(Arc<DomainNumbers>, Rc<DomainCounts>)>,
}

impl CountCache {
    /// Returns the number of matching pods in each domain.
    fn domain_counts(
        &mut self,
        selector: &LabelSelector,
        domains: &Arc<DomainNumbers>,
        look_up: impl FnOnce() -> Vec<NodeId>,
    ) -> Rc<DomainCounts> {
        if self.nodes.is_none() || self.selector != *selector {
            *self = Self {
                selector: selector.clone(),
                nodes: Some(look_up()),
                by_topology: Vec::new(),
            };
        }
        if let Some((_, pod_counts)) =
            self.by_topology.iter().find(|(cached, _)| Arc::ptr_eq(cached, domains))
        {
            return pod_counts.clone();
        }
        let pod_counts =
            Rc::new(DomainCounts::new(domains, self.nodes.as_deref().unwrap_or_default()));
        self.by_topology.push((domains.clone(), pod_counts.clone()));
        pod_counts
    }
}

/// A builder of one pod's topology terms, which share their pod counts.
struct TermBuilder<'b, 'a> {
    placement: &'b Placement<'a>,
    pod: IncomingPod<'b>,
    /// Nodes whose pods are not counted.
    drained: &'b NodeSet,
    counts: CountCache,
}

impl TermBuilder<'_, '_> {
    /// Builds the term for the pods that match `selector`, in the domains of the label `key`.
    fn build(
        &mut self,
        key: &str,
        selector: &LabelSelector,
        weight: i64,
        offset: i64,
    ) -> TopologyTerm {
        let (placement, pod, drained) = (self.placement, self.pod, self.drained);
        let domains = placement.domain_numbers(key);
        TopologyTerm {
            pod_counts: self.counts.domain_counts(selector, &domains, || {
                let mut nodes = placement.nodes_of_matching_pods(pod.namespace, selector);
                nodes.retain(|node| !drained.contains(*node));
                nodes
            }),
            domains,
            matches_self: selectors::matches(selector, pod.labels),
            weight,
            offset,
        }
    }
}

/// A pod's precomputed scoring inputs.
#[derive(Debug)]
pub struct ScoringInputs {
    requests: [i64; 2],
    cache: Rc<NodeLocalCache>,
    /// Number of untolerated `PreferNoSchedule` taints per node. Empty if all are zero.
    taints: Vec<i64>,
    /// Weight of the matching preferred node affinity terms per node. Empty if all are zero.
    affinity: Vec<i64>,
    spread: Vec<TopologyTerm>,
    terms: Vec<TopologyTerm>,
}

impl ScoringInputs {
    /// Computes a pod's scoring inputs, ignoring pods on the `drained` nodes. `replicated` enables
    /// the default spreading among its owner's pods. `prepared` must have the pod's requests.
    pub fn new(
        placement: &Placement<'_>,
        pod: &IncomingPod<'_>,
        prepared: &PreparedPod<'_>,
        drained: &NodeSet,
        replicated: bool,
    ) -> Self {
        let requested = |name: &str| {
            let amount = prepared.requests.get(name).copied().flatten();
            amount.and_then(|amount| i64::try_from(amount).ok())
        };
        let mut builder =
            TermBuilder { placement, pod: *pod, drained, counts: CountCache::default() };
        let mut spread = Vec::new();
        for (key, skew, selector) in
            soft_spread_constraints(pod, replicated, placement.release.enables(EMPTY_SPREAD_COUNTS))
        {
            // Upstream weights each pod by the logarithm of the number of domains
            // (topologyNormalizingWeight, scoreForCount).
            let weight = thousandths_of_ln(placement.domain_numbers(key).count + 2);
            spread.push(builder.build(key, &selector, weight, (skew - 1) * 1000));
        }
        let mut terms = Vec::new();
        for (key, weight, selector) in inter_pod_affinity::preferred_terms(pod) {
            terms.push(builder.build(key, &selector, weight * 1000, 0));
        }
        Self {
            requests: [
                requested(SCORED_RESOURCES[0]).unwrap_or(0),
                requested(SCORED_RESOURCES[1]).unwrap_or(0),
            ],
            cache: Rc::clone(&prepared.node_local),
            spread,
            terms,
            taints: match placement.initial.prefer_no_schedule.is_empty() {
                true => Vec::new(),
                false => map_nodes(placement, |node| count_soft_taints(placement, node, pod)),
            },
            affinity: match pod
                .spec
                .affinity
                .node_affinity
                .preferred_during_scheduling_ignored_during_execution
                .is_empty()
            {
                true => Vec::new(),
                false => map_nodes(placement, |node| {
                    selectors::preference_score(&pod.spec.affinity.node_affinity, node.node())
                }),
            },
        }
    }

    /// Scores nodes that passed the filters. `placed_since` lists the nodes of replicas that were
    /// placed after these preferences were computed.
    pub(crate) fn score_nodes(
        &self,
        placement: &Placement<'_>,
        nodes: &[NodeId],
        placed_since: &[NodeId],
    ) -> Vec<i64> {
        let mut scores = self.resource_scores(placement, nodes);
        let listed =
            |by_node: &[i64]| nodes.iter().map(|node| by_node[*node]).collect::<Vec<i64>>();
        if !self.taints.is_empty() {
            add_weighted(&mut scores, 3, &listed(&self.taints), normalize_reversed);
        }
        if !self.affinity.is_empty() {
            add_weighted(&mut scores, 2, &listed(&self.affinity), normalize);
        }
        if !self.spread.is_empty() {
            let sums = sum_terms(&self.spread, nodes, placed_since);
            add_weighted(&mut scores, 2, &sums, normalize_spread);
        }
        if !self.terms.is_empty() {
            let sums = sum_terms(&self.terms, nodes, placed_since);
            add_weighted(&mut scores, 2, &sums, normalize_min_max);
        }
        scores
    }

    /// Returns the resource score of each of `nodes`.
    fn resource_scores(&self, placement: &Placement<'_>, nodes: &[NodeId]) -> Vec<i64> {
        self.cache.scores.read(
            placement,
            || placement.resource_scores(self.requests).to_vec(),
            |by_node, node, state| by_node[node] = resource_score(state, self.requests),
            |by_node| {
                let mut scores = vec![0; nodes.len()];
                let (slots, by_node, mut index) = (scores.as_mut_slice(), &by_node[..], 0);
                while index < nodes.len() {
                    slots[index] = i64::from(by_node[usize::from(nodes[index])]);
                    index += 1;
                }
                scores
            },
        )
    }
}

/// Returns the sum of the LeastAllocated and BalancedAllocation scores for a pod with these
/// requests (`noderesources/{least_allocated,balanced_allocation}.go`).
pub(super) fn resource_score(node: &NodeState<'_>, requests: [i64; 2]) -> i16 {
    let mut score = 0;
    let mut with = [0; 2];
    let mut without = [0; 2];
    for (index, (used, allocatable)) in node.scored.into_iter().enumerate() {
        if allocatable == 0 {
            continue;
        }
        let requested =
            if requests[index] == 0 { DEFAULT_REQUESTS[index] } else { requests[index] };
        score += ((allocatable - used - requested).max(0) * MAX_NODE_SCORE / allocatable) / 2;
        with[index] = fraction_ppm(used + requests[index], allocatable);
        without[index] = fraction_ppm(used, allocatable);
    }
    if requests != [0; 2] {
        score += MAX_NODE_SCORE / 2
            + (MAX_NODE_SCORE / 2 + balance_score(with) - balance_score(without)) / 2;
    }
    // Each of the two scores is at most 100, so the sum fits.
    i16::try_from(score).unwrap_or(i16::MAX)
}

/// Adds one plugin's normalized scores to the totals. `normalize` gets a raw score, and the lowest
/// and the highest of them.
fn add_weighted(scores: &mut [i64], weight: i64, raw: &[i64], normalize: fn(i64, i64, i64) -> i64) {
    let (least, most) = min_max(raw);
    // There are few distinct scores, and normalizing one takes several divisions.
    let mut known = [(least, weight * normalize(least, least, most)); 64];
    let mut index = 0;
    while index < raw.len() {
        let raw = raw[index];
        let hash = raw.cast_unsigned().wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 58;
        let slot = &mut known[hash as usize];
        if slot.0 != raw {
            *slot = (raw, weight * normalize(raw, least, most));
        }
        scores[index] += slot.1;
        index += 1;
    }
}

/// Returns the sum of the terms' raw scores for each of `nodes`.
fn sum_terms(terms: &[TopologyTerm], nodes: &[NodeId], placed_since: &[NodeId]) -> Vec<i64> {
    let mut sums = vec![0; nodes.len()];
    terms.iter().for_each(|term| term.add_to(&mut sums, nodes, placed_since));
    sums
}

/// Returns `part / whole` in millionths, capped at one.
fn fraction_ppm(part: i64, whole: i64) -> i64 {
    (part.saturating_mul(1_000_000) / whole).min(1_000_000)
}

/// Scores how close two utilization fractions are (balancedResourceScore).
fn balance_score([one, other]: [i64; 2]) -> i64 {
    (1_000_000 - (one - other).abs() / 2) * MAX_NODE_SCORE / 1_000_000
}

#[allow(clippy::cast_possible_truncation, reason = "a logarithm is small")]
fn thousandths_of_ln(number: usize) -> i64 {
    let number = u32::try_from(number).unwrap_or(u32::MAX);
    (f64::from(number).ln() * 1000.0).round() as i64
}

/// Returns the key, skew and selector of the pod's soft spread constraints, or of the default
/// constraints if it is replicated and has none.
fn soft_spread_constraints<'a>(
    pod: &IncomingPod<'a>,
    replicated: bool,
    empty_counts: bool,
) -> Vec<(&'a str, i64, LabelSelector)> {
    let constraints = &pod.spec.topology_spread_constraints;
    if constraints.is_empty() && replicated {
        let own = LabelSelector { match_labels: pod.labels.clone(), ..LabelSelector::default() };
        return DEFAULT_SPREAD.iter().map(|(key, skew)| (*key, *skew, own.clone())).collect();
    }
    let soft =
        constraints.iter().filter(|constraint| constraint.when_unsatisfiable == "ScheduleAnyway");
    let counts = |selector: &&LabelSelector| !selectors::is_empty(selector) || empty_counts;
    soft.filter_map(|constraint| {
        let selector = constraint.label_selector.as_ref().filter(counts)?;
        Some((constraint.topology_key.as_str(), constraint.max_skew, selector.clone()))
    })
    .collect()
}

/// Computes a value for each node. Returns an empty vector if all are zero.
fn map_nodes(placement: &Placement<'_>, value: impl Fn(&NodeState<'_>) -> i64) -> Vec<i64> {
    let numbers: Vec<i64> = placement.nodes().map(value).collect();
    match numbers.iter().all(|number| *number == 0) {
        true => Vec::new(),
        false => numbers,
    }
}

/// Counts untolerated `PreferNoSchedule` taints (`tainttoleration/taint_toleration.go`, Score).
fn count_soft_taints(
    placement: &Placement<'_>,
    node: &NodeState<'_>,
    pod: &IncomingPod<'_>,
) -> i64 {
    let soft = node.node().spec.taints.iter().filter(|taint| taint.effect == "PreferNoSchedule");
    let untolerated = soft.filter(|taint| {
        tolerance(&pod.spec.tolerations, taint, placement.numeric_tolerations) == Tolerance::No
    });
    i64::try_from(untolerated.count()).unwrap_or(i64::MAX)
}

/// Returns the minimum and maximum.
fn min_max(raw: &[i64]) -> (i64, i64) {
    let first = raw.first().copied().unwrap_or(0);
    let (mut least, mut most) = (first, first);
    for score in raw {
        least = least.min(*score);
        most = most.max(*score);
    }
    (least, most)
}

/// Normalizes scores relative to the highest (`plugins/helper/normalize_score.go`).
fn normalize(score: i64, _least: i64, most: i64) -> i64 {
    if most == 0 { 0 } else { MAX_NODE_SCORE * score / most }
}

fn normalize_reversed(score: i64, least: i64, most: i64) -> i64 {
    MAX_NODE_SCORE - normalize(score, least, most)
}

/// Normalizes spread scores, given in thousandths, so that the fewest pods score highest
/// (`podtopologyspread/scoring.go`, NormalizeScore).
fn normalize_spread(score: i64, least: i64, most: i64) -> i64 {
    let [score, least, most] = [score, least, most].map(|it| (it + 500) / 1000);
    if most == 0 { MAX_NODE_SCORE } else { MAX_NODE_SCORE * (most + least - score) / most }
}

/// Scales scores linearly between the lowest and the highest (`interpodaffinity/scoring.go`,
/// NormalizeScore).
fn normalize_min_max(score: i64, least: i64, most: i64) -> i64 {
    if most == least { 0 } else { MAX_NODE_SCORE * (score - least) / (most - least) }
}

/// Returns the nodes that score within `leeway` points of the best.
pub(crate) fn best_nodes(nodes: &[NodeId], scores: &[i64], leeway: i64) -> Vec<NodeId> {
    let enough = min_max(scores).1.saturating_sub(leeway);
    // Without a branch, because the processor cannot predict which nodes are kept.
    let mut best = nodes.to_vec();
    let (slots, mut count, mut index) = (best.as_mut_slice(), 0, 0);
    while index < nodes.len() {
        slots[count] = nodes[index];
        count += usize::from(scores[index] >= enough);
        index += 1;
    }
    best.truncate(count);
    best
}

/// Returns how many feasible nodes the scheduler scores in a cluster of this size
/// (`pkg/scheduler/schedule_one.go`, numFeasibleNodesToFind).
pub(crate) fn nodes_to_score(cluster_size: usize) -> usize {
    let percent = 50usize.saturating_sub(cluster_size / 125).max(5);
    (cluster_size * percent / 100).max(100)
}
