//! Node scoring: the Score and NormalizeScore steps of the scheduler's plugins
//! (`pkg/scheduler/framework/plugins`), with the weights from
//! `pkg/scheduler/apis/config/v1/default_plugins.go`.
//!
//! Image locality and the preferred affinity of existing pods are omitted, because they rarely
//! change the result.

use std::rc::Rc;

use super::inter_pod_affinity;
use super::load::Load;
use super::taint_toleration::{Tolerance, tolerance};
use super::{Incoming, NodeSet, NodeState, Placement};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::LabelSelector;
use crate::kubernetes::selectors;
use crate::kubernetes::versions::EMPTY_SPREAD_COUNTS;

/// A plugin's maximum score (`k8s.io/kube-scheduler/framework/interface.go`, MaxNodeScore).
const MOST: i64 = 100;

const HOSTNAME: &str = "kubernetes.io/hostname";

/// Topology key and `maxSkew` of the default constraints for pods that have none
/// (`podtopologyspread/plugin.go`, systemDefaultConstraints).
const DEFAULT_SPREAD: [(&str, i64); 2] = [(HOSTNAME, 3), ("topology.kubernetes.io/zone", 5)];

/// CPU and memory that scoring assumes for a container without requests
/// (`pkg/scheduler/util/pod_resources.go`).
const UNSTATED: [i64; 2] = [100, 200 * 1024 * 1024];

/// The resources that are scored.
pub(super) const RESOURCES: [&str; 2] = ["cpu", "memory"];

/// Each node's domain number for one topology key, and the number of domains.
#[derive(Debug)]
pub(super) struct Domains {
    pub(super) of: Vec<Option<u32>>,
    pub(super) count: usize,
    /// Whether every node is its own domain.
    pub(super) each_its_own: bool,
}

/// The number of matching pods in each domain.
#[derive(Debug)]
enum Present {
    ByDomain(Vec<u16>),
    /// Sparse form for single-node domains: the nodes with matches, and each pod's node, sorted.
    OnNodes(NodeSet, Vec<NodeId>),
}

impl Present {
    fn new(domains: &Domains, pods: &[NodeId]) -> Self {
        if domains.each_its_own {
            let mut pods = pods.to_vec();
            pods.sort_unstable();
            // Insert the highest node first, so that the bitset is allocated once.
            return Self::OnNodes(pods.iter().rev().copied().collect(), pods);
        }
        let mut present = vec![0_u16; domains.count];
        for domain in pods.iter().filter_map(|node| domains.of[*node]) {
            let count = &mut present[domain as usize];
            *count = count.saturating_add(1);
        }
        Self::ByDomain(present)
    }
}

/// A scoring term that attracts a pod to, or repels it from, domains with matching pods.
#[derive(Debug)]
struct Company {
    domains: Rc<Domains>,
    present: Rc<Present>,
    /// Whether the term matches the pod's own replicas.
    own: bool,
    /// Score per matching pod, in thousandths. Negative for anti-affinity.
    weight: i64,
    /// Constant added for every node that is in a domain.
    offset: i64,
}

impl Company {
    /// Adds this term's score for each node. `since` lists the nodes of replicas that were placed
    /// after the pods were counted.
    fn add_to(&self, sums: &mut [i64], nodes: &[NodeId], since: &[NodeId]) {
        match &*self.present {
            Present::ByDomain(present) => {
                for (sum, node) in sums.iter_mut().zip(nodes) {
                    if let Some(domain) = self.domains.of[*node] {
                        *sum += i64::from(present[domain as usize]) * self.weight + self.offset;
                    }
                }
            }
            Present::OnNodes(some, pods) => {
                for (sum, node) in sums.iter_mut().zip(nodes) {
                    *sum += self.offset;
                    if some.contains(*node) {
                        let here = pods[pods.partition_point(|other| other < node)..]
                            .iter()
                            .take_while(|other| *other == node);
                        *sum += here.map(|_| self.weight).sum::<i64>();
                    }
                }
            }
        }
        for new in since.iter().filter(|_| self.own).filter_map(|node| self.domains.of[*node]) {
            for (sum, _) in
                sums.iter_mut().zip(nodes).filter(|(_, node)| self.domains.of[**node] == Some(new))
            {
                *sum += self.weight;
            }
        }
    }
}

/// Cache of pod counts for the last selector. Most of a pod's preferences select its own replicas,
/// and differ only in topology key.
#[derive(Default)]
struct Counts {
    selector: LabelSelector,
    /// The node of each matching pod, or `None` before the first lookup.
    nodes: Option<Vec<NodeId>>,
    known: Vec<(Rc<Domains>, Rc<Present>)>,
}

impl Counts {
    /// Returns the number of matching pods in each domain.
    fn of(
        &mut self,
        selector: &LabelSelector,
        domains: &Rc<Domains>,
        look_up: impl FnOnce() -> Vec<NodeId>,
    ) -> Rc<Present> {
        if self.nodes.is_none() || self.selector != *selector {
            *self = Self { selector: selector.clone(), nodes: Some(look_up()), known: Vec::new() };
        }
        if let Some((_, present)) = self.known.iter().find(|(known, _)| Rc::ptr_eq(known, domains))
        {
            return present.clone();
        }
        let present = Rc::new(Present::new(domains, self.nodes.as_deref().unwrap_or_default()));
        self.known.push((domains.clone(), present.clone()));
        present
    }
}

/// A pod's precomputed scoring inputs.
#[derive(Debug)]
pub struct Preferences {
    requests: [i64; 2],
    /// Number of untolerated `PreferNoSchedule` taints per node. Empty if all are zero.
    taints: Vec<i64>,
    /// Weight of the matching preferred node affinity terms per node. Empty if all are zero.
    affinity: Vec<i64>,
    spread: Vec<Company>,
    terms: Vec<Company>,
}

impl Preferences {
    /// Computes a pod's scoring inputs, ignoring pods on the `drained` nodes. `replicated` enables
    /// the default spreading among its owner's pods.
    pub fn new(
        placement: &Placement<'_>,
        pod: &Incoming<'_>,
        load: &Load<'_>,
        drained: &NodeSet,
        replicated: bool,
    ) -> Self {
        let asked = |name: &str| {
            load.requests.get(name).copied().flatten().and_then(|amount| i64::try_from(amount).ok())
        };
        let mut counts = Counts::default();
        let mut counted = |key: &str, selector: &LabelSelector, weight: i64, offset: i64| {
            let domains = placement.numbered(key);
            Company {
                present: counts.of(selector, &domains, || {
                    let mut nodes = placement.nodes_of(pod.namespace, selector);
                    nodes.retain(|node| !drained.contains(*node));
                    nodes
                }),
                domains,
                own: selectors::matches(selector, pod.labels),
                weight,
                offset,
            }
        };
        let mut spread = Vec::new();
        for (key, skew, selector) in
            soft_spread(pod, replicated, placement.release.has(EMPTY_SPREAD_COUNTS))
        {
            // Upstream weights each pod by the logarithm of the number of domains
            // (topologyNormalizingWeight, scoreForCount).
            let weight = thousandths_of_ln(placement.numbered(key).count + 2);
            spread.push(counted(key, &selector, weight, (skew - 1) * 1000));
        }
        let mut terms = Vec::new();
        for (key, weight, selector) in inter_pod_affinity::preferred(pod) {
            terms.push(counted(key, &selector, weight * 1000, 0));
        }
        Self {
            requests: [asked(RESOURCES[0]).unwrap_or(0), asked(RESOURCES[1]).unwrap_or(0)],
            spread,
            terms,
            taints: match placement.first.unwanted.is_empty() {
                true => Vec::new(),
                false => by_node(placement, |node| unwanted_taints(placement, node, pod)),
            },
            affinity: match pod
                .spec
                .affinity
                .node_affinity
                .preferred_during_scheduling_ignored_during_execution
                .is_empty()
            {
                true => Vec::new(),
                false => by_node(placement, |node| {
                    selectors::preference(&pod.spec.affinity.node_affinity, node.node())
                }),
            },
        }
    }

    /// Scores nodes that passed the filters. `since` lists the nodes of replicas that were placed
    /// after these preferences were computed.
    pub fn scores(
        &self,
        placement: &Placement<'_>,
        nodes: &[NodeId],
        since: &[NodeId],
    ) -> Vec<i64> {
        let rooms = placement.rooms(self.requests);
        let at_first = |node: &NodeId| i64::from(rooms[*node]);
        let now = |node: &NodeId| {
            placement
                .change_of(*node)
                .map_or_else(|| at_first(node), |state| i64::from(room(state, self.requests)))
        };
        let mut scores: Vec<i64> = nodes.iter().map(now).collect();
        let mut add = |weight: i64, normalized: Vec<i64>| {
            for (score, more) in scores.iter_mut().zip(normalized) {
                *score += weight * more;
            }
        };
        let listed =
            |by_node: &[i64]| nodes.iter().map(|node| by_node[*node]).collect::<Vec<i64>>();
        let company = |all: &[Company]| {
            let mut sums = vec![0; nodes.len()];
            all.iter().for_each(|company| company.add_to(&mut sums, nodes, since));
            sums
        };
        if !self.taints.is_empty() {
            add(3, reversed(&listed(&self.taints)));
        }
        if !self.affinity.is_empty() {
            add(2, shares(&listed(&self.affinity)));
        }
        if !self.spread.is_empty() {
            add(2, fewest_first(&company(&self.spread)));
        }
        if !self.terms.is_empty() {
            add(2, stretched(&company(&self.terms)));
        }
        scores
    }
}

/// Returns the sum of the LeastAllocated and BalancedAllocation scores for a pod with these
/// requests (`noderesources/{least_allocated,balanced_allocation}.go`).
pub(super) fn room(node: &NodeState<'_>, requests: [i64; 2]) -> i16 {
    let mut least = 0;
    let mut with = [0; 2];
    let mut without = [0; 2];
    for (index, (used, all)) in node.scored.into_iter().enumerate() {
        if all == 0 {
            continue;
        }
        let asked = if requests[index] == 0 { UNSTATED[index] } else { requests[index] };
        least += ((all - used - asked).max(0) * MOST / all) / 2;
        with[index] = share(used + requests[index], all);
        without[index] = share(used, all);
    }
    if requests != [0; 2] {
        least += MOST / 2 + (MOST / 2 + evenness(with) - evenness(without)) / 2;
    }
    // Each of the two scores is at most 100, so the sum fits.
    i16::try_from(least).unwrap_or(i16::MAX)
}

/// Returns `part / whole` in millionths, capped at one.
fn share(part: i64, whole: i64) -> i64 {
    (part.saturating_mul(1_000_000) / whole).min(1_000_000)
}

/// Scores how close two utilization fractions are (balancedResourceScore).
fn evenness([one, other]: [i64; 2]) -> i64 {
    (1_000_000 - (one - other).abs() / 2) * MOST / 1_000_000
}

#[allow(clippy::cast_possible_truncation, reason = "a logarithm is small")]
fn thousandths_of_ln(number: usize) -> i64 {
    let number = u32::try_from(number).unwrap_or(u32::MAX);
    (f64::from(number).ln() * 1000.0).round() as i64
}

/// Returns the key, skew and selector of the pod's soft spread constraints, or of the default
/// constraints if it is replicated and has none.
fn soft_spread<'a>(
    pod: &Incoming<'a>,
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
    let counts = |selector: &&LabelSelector| !selectors::empty(selector) || empty_counts;
    soft.filter_map(|constraint| {
        let selector = constraint.label_selector.as_ref().filter(counts)?;
        Some((constraint.topology_key.as_str(), constraint.max_skew, selector.clone()))
    })
    .collect()
}

/// Computes a value for each node. Returns an empty vector if all are zero.
fn by_node(placement: &Placement<'_>, of: impl Fn(&NodeState<'_>) -> i64) -> Vec<i64> {
    let numbers: Vec<i64> = placement.nodes().map(of).collect();
    match numbers.iter().all(|number| *number == 0) {
        true => Vec::new(),
        false => numbers,
    }
}

/// Counts untolerated `PreferNoSchedule` taints (`tainttoleration/taint_toleration.go`, Score).
fn unwanted_taints(placement: &Placement<'_>, node: &NodeState<'_>, pod: &Incoming<'_>) -> i64 {
    let soft = node.node().spec.taints.iter().filter(|taint| taint.effect == "PreferNoSchedule");
    let unwanted = soft.filter(|taint| {
        tolerance(&pod.spec.tolerations, taint, placement.comparisons) == Tolerance::No
    });
    i64::try_from(unwanted.count()).unwrap_or(i64::MAX)
}

/// Divides small integers, truncating. Floating-point division is exact at this size, and several
/// times faster than integer division.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    reason = "the numbers are small"
)]
#[inline]
fn quotient(part: i64, whole: i64) -> i64 {
    (part as f64 / whole as f64) as i64
}

/// Returns the minimum and maximum.
fn span(raw: &[i64]) -> (i64, i64) {
    let first = raw.first().copied().unwrap_or(0);
    raw.iter().fold((first, first), |(least, most), score| (least.min(*score), most.max(*score)))
}

/// Normalizes scores relative to the highest (`plugins/helper/normalize_score.go`).
fn shares(raw: &[i64]) -> Vec<i64> {
    let (_, most) = span(raw);
    raw.iter().map(|score| if most == 0 { 0 } else { quotient(MOST * score, most) }).collect()
}

fn reversed(raw: &[i64]) -> Vec<i64> {
    shares(raw).into_iter().map(|score| MOST - score).collect()
}

/// Normalizes spread scores so that the fewest pods score highest (`podtopologyspread/scoring.go`,
/// NormalizeScore).
fn fewest_first(thousandths: &[i64]) -> Vec<i64> {
    let raw: Vec<i64> = thousandths.iter().map(|score| (score + 500) / 1000).collect();
    let (least, most) = span(&raw);
    raw.iter()
        .map(|score| if most == 0 { MOST } else { quotient(MOST * (most + least - score), most) })
        .collect()
}

/// Scales scores linearly between the lowest and the highest (`interpodaffinity/scoring.go`,
/// NormalizeScore).
fn stretched(raw: &[i64]) -> Vec<i64> {
    let (least, most) = span(raw);
    raw.iter()
        .map(|score| if most == least { 0 } else { quotient(MOST * (score - least), most - least) })
        .collect()
}
