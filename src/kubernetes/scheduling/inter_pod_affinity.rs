//! The InterPodAffinity filter: the pod's required affinity and anti-affinity, and the
//! anti-affinity of existing pods
//! (`pkg/scheduler/framework/plugins/interpodaffinity/filtering.go`). Terminating pods still count.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use foldhash::{HashMap, HashSet};

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{
    LabelSelector, PodAffinityTerm, PodSpec, SelectorOperator, StringMap,
};
use crate::kubernetes::selectors::{is_empty, matches};

use super::label_keys::merge_label_keys;

use super::{
    Decision, Filter, FilterPlugin, IncomingPod, NodeSet, NodeState, Occupant, Placement,
    Undecided, combine_decisions,
};

pub(super) const PLUGIN: FilterPlugin = FilterPlugin::new("InterPodAffinity");

/// Label that the API server sets on every namespace (`pkg/apis/core/v1/defaults.go`,
/// SetDefaults_Namespace).
const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// A three-valued match result. `Unknown` describes the missing data.
#[derive(Clone, Debug, PartialEq, Eq)]
enum TermMatch {
    Yes,
    No,
    Unknown(Undecided),
}

/// An affinity term, resolved against the pod that declares it.
struct AffinityTerm<'a> {
    spec: &'a PodAffinityTerm,
    /// The selector with the pod's label keys merged in, as at creation
    /// (`pkg/registry/core/pod/strategy.go`, mutatePodAffinity).
    selector: Option<Cow<'a, LabelSelector>>,
    /// Namespace of the declaring pod.
    namespace: &'a str,
}

fn resolve_terms<'a>(
    specs: &'a [PodAffinityTerm],
    namespace: &'a str,
    labels: &StringMap,
) -> Vec<AffinityTerm<'a>> {
    specs.iter().map(|spec| AffinityTerm::new(spec, namespace, labels)).collect()
}

fn required_affinity(spec: &PodSpec) -> &[PodAffinityTerm] {
    &spec.affinity.pod_affinity.required_during_scheduling_ignored_during_execution
}

/// Returns the topology key, weight and selector of each preferred term, for scoring against pods
/// in the same namespace. Anti-affinity has negative weights.
pub(super) fn preferred_terms<'a>(pod: &IncomingPod<'a>) -> Vec<(&'a str, i64, LabelSelector)> {
    let affinity = &pod.spec.affinity;
    let mut terms = Vec::new();
    for (group, sign) in [(&affinity.pod_affinity, 1), (&affinity.pod_anti_affinity, -1)] {
        for weighted in &group.preferred_during_scheduling_ignored_during_execution {
            let specs = std::slice::from_ref(&weighted.pod_affinity_term);
            let selectors = resolve_terms(specs, pod.namespace, pod.labels)
                .into_iter()
                .filter_map(|term| term.selector);
            terms.extend(selectors.map(|selector| {
                (
                    weighted.pod_affinity_term.topology_key.as_str(),
                    sign * weighted.weight,
                    selector.into_owned(),
                )
            }));
        }
    }
    terms
}

/// Returns whether a pod has required pod affinity.
pub fn has_required_affinity(spec: &PodSpec) -> bool {
    !required_affinity(spec).is_empty()
}

/// Returns whether `placed` matches the required affinity of the unscheduled pod `pending`, in
/// which case its arrival makes the scheduler retry that pod (`plugin.go`,
/// isSchedulableAfterPodChange).
pub fn satisfies_affinity_of(
    placement: &Placement<'_>,
    pending: &Occupant<'_>,
    placed: &Occupant<'_>,
) -> bool {
    let terms = resolve_terms(required_affinity(pending.spec), pending.namespace, pending.labels);
    matches_all_terms(&terms, placement, placed.namespace, placed.labels) == TermMatch::Yes
}

/// Returns a pod's required anti-affinity terms.
pub(super) fn required_anti_affinity(spec: &PodSpec) -> &[PodAffinityTerm] {
    &spec.affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution
}

impl<'a> AffinityTerm<'a> {
    fn new(spec: &'a PodAffinityTerm, namespace: &'a str, labels: &StringMap) -> Self {
        let selector = spec.label_selector.as_ref().map(|selector| {
            let merged =
                merge_label_keys(selector, &spec.match_label_keys, SelectorOperator::In, labels);
            match spec.mismatch_label_keys.as_slice() {
                [] => merged,
                keys => Cow::Owned(
                    merge_label_keys(&merged, keys, SelectorOperator::NotIn, labels).into_owned(),
                ),
            }
        });
        Self { spec, selector, namespace }
    }

    /// Returns whether the term matches a pod (`k8s.io/kube-scheduler/framework/types.go`,
    /// AffinityTerm.Matches).
    fn matches_pod(
        &self,
        placement: &Placement<'_>,
        namespace: &str,
        labels: &StringMap,
    ) -> TermMatch {
        if !self.selector.as_ref().is_some_and(|selector| matches(selector, labels)) {
            return TermMatch::No;
        }
        match &self.spec.namespace_selector {
            _ if self.spec.namespaces.iter().any(|listed| listed == namespace) => TermMatch::Yes,
            None if self.spec.namespaces.is_empty() && self.namespace == namespace => {
                TermMatch::Yes
            }
            None => TermMatch::No,
            Some(selector) if is_empty(selector) => TermMatch::Yes,
            Some(selector) => match placement.snapshot.namespaces.get("", namespace) {
                Ok(Some(object)) => {
                    let mut labels = Cow::Borrowed(&object.metadata.labels);
                    if !labels.contains_key(NAMESPACE_NAME_LABEL) {
                        labels.to_mut().insert(NAMESPACE_NAME_LABEL.into(), namespace.into());
                    }
                    if matches(selector, &labels) { TermMatch::Yes } else { TermMatch::No }
                }
                Ok(None) => TermMatch::Unknown(
                    format!("the labels of namespace {namespace}: it is not there").into(),
                ),
                Err(unread) => {
                    let what = format!("the labels of namespace {namespace}");
                    TermMatch::Unknown(Undecided::unread(what, &unread))
                }
            },
        }
    }
}

/// Returns whether a pod matches every term (podMatchesAllAffinityTerms).
fn matches_all_terms(
    terms: &[AffinityTerm<'_>],
    placement: &Placement<'_>,
    namespace: &str,
    labels: &StringMap,
) -> TermMatch {
    let mut result = TermMatch::Yes;
    for term in terms {
        match term.matches_pod(placement, namespace, labels) {
            TermMatch::No => return TermMatch::No,
            TermMatch::Unknown(reason) => result = TermMatch::Unknown(reason),
            TermMatch::Yes => {}
        }
    }
    result
}

/// Returns whether a pod's required anti-affinity may select pods in other namespaces.
pub(super) fn repels_other_namespaces(spec: &PodSpec) -> bool {
    required_anti_affinity(spec).iter().any(names_namespaces)
}

fn names_namespaces(term: &PodAffinityTerm) -> bool {
    !term.namespaces.is_empty() || term.namespace_selector.is_some()
}

/// Returns whether a term of a pod in namespace `own` may select pods in namespace `other`.
fn may_select_namespace(spec: &PodAffinityTerm, own: &str, other: &str) -> bool {
    own == other || names_namespaces(spec)
}

/// Topology domains (label key and value) that contain a matching pod. An uncertain match has the
/// reason as its value.
#[derive(Default)]
struct MatchedDomains<'a>(BTreeMap<(&'a str, &'a str), Option<Undecided>>);

impl<'a> MatchedDomains<'a> {
    fn record(&mut self, node: &NodeState<'a>, key: &'a str, matched: &TermMatch) {
        let reason = match matched {
            TermMatch::No => return,
            TermMatch::Yes => None,
            TermMatch::Unknown(reason) => Some(reason.clone()),
        };
        if let Some(value) = node.node.metadata.labels.get(key) {
            let present = self.0.entry((key, value)).or_insert_with(|| reason.clone());
            if reason.is_none() {
                *present = None;
            }
        }
    }

    fn lookup(&self, key: &str, value: &str) -> TermMatch {
        match self.0.get(&(key, value)) {
            None => TermMatch::No,
            Some(None) => TermMatch::Yes,
            Some(Some(reason)) => TermMatch::Unknown(reason.clone()),
        }
    }

    /// Rejects a node that is in one of the domains.
    fn reject_if_inside(
        &self,
        node: &NodeState<'_>,
        plugin: FilterPlugin,
        message: &str,
    ) -> Decision {
        if self.0.is_empty() {
            return Decision::Fits;
        }
        combine_decisions(node.node.metadata.labels.iter().map(|(key, value)| {
            match self.lookup(key, value) {
                TermMatch::Yes => plugin.reject_resolvable(message),
                TermMatch::No => Decision::Fits,
                TermMatch::Unknown(reason) => Decision::Unknown(reason),
            }
        }))
    }
}

/// A label's key and value.
type Label<'a> = (&'a str, &'a str);

/// Index of pods with required anti-affinity, each stored as its node and position on that node.
/// The key is one label that a term requires, or `None` if the term has no `matchLabels`.
#[derive(Clone, Debug, Default)]
pub(super) struct AntiAffinityIndex<'a> {
    pods: HashMap<Option<Label<'a>>, BTreeSet<(NodeId, usize)>>,
    /// The namespaces in which a term has ever applied. `None` stands for any.
    namespaces: HashSet<Option<&'a str>>,
    /// The keys of the indexed labels. A cluster uses only a few, so most labels need no lookup.
    label_keys: Vec<&'a str>,
}

impl<'a> AntiAffinityIndex<'a> {
    pub(super) fn new(nodes: &[NodeState<'a>]) -> Self {
        let mut index = Self::default();
        for (node, state) in NodeId::all(nodes.len()).zip(nodes) {
            index.add_node(node, state);
        }
        index
    }

    /// Replaces a node's entries with those of its new state.
    pub(super) fn replace_node(&mut self, node: NodeId, old: &NodeState<'a>, new: &NodeState<'a>) {
        for (label, position) in Self::entries(old) {
            if let Some(pods) = self.pods.get_mut(&label) {
                pods.remove(&(node, position));
            }
        }
        self.add_node(node, new);
    }

    fn add_node(&mut self, node: NodeId, state: &NodeState<'a>) {
        for pod in state.occupants() {
            for term in required_anti_affinity(pod.spec) {
                self.namespaces.insert(if names_namespaces(term) {
                    None
                } else {
                    Some(pod.namespace)
                });
            }
        }
        for (label, position) in Self::entries(state) {
            if let Some((key, _)) = label
                && !self.label_keys.contains(&key)
            {
                self.label_keys.push(key);
            }
            self.pods.entry(label).or_default().insert((node, position));
        }
    }

    /// Returns the index key and position for each anti-affinity term of the node's pods.
    fn entries(state: &NodeState<'a>) -> impl Iterator<Item = (Option<Label<'a>>, usize)> {
        state.occupants().enumerate().flat_map(|(position, pod)| {
            let selectors = required_anti_affinity(pod.spec)
                .iter()
                .filter_map(|term| term.label_selector.as_ref());
            selectors.map(move |selector| {
                let label = selector.match_labels.iter().next();
                (label.map(|(key, value)| (key.as_str(), value.as_str())), position)
            })
        })
    }

    /// Returns the pods whose anti-affinity may match a pod.
    fn candidates(&self, pod: &IncomingPod<'_>) -> Vec<(NodeId, usize)> {
        if !self.namespaces.contains(&Some(pod.namespace)) && !self.namespaces.contains(&None) {
            return Vec::new();
        }
        let indexed = pod.labels.iter().filter(|(key, _)| self.label_keys.contains(&key.as_str()));
        let labels = indexed.map(|(key, value)| Some((key.as_str(), value.as_str())));
        let pods = labels.chain([None]).filter_map(|label| self.pods.get(&label));
        pods.flatten().copied().collect()
    }
}

/// PreFilter state: the domains in which the pod's terms, or those of existing pods, match.
pub(super) struct InterPodAffinity<'a> {
    affinity: Vec<AffinityTerm<'a>>,
    anti: Vec<AffinityTerm<'a>>,
    /// Domains with a pod that matches every affinity term.
    affinity_domains: MatchedDomains<'a>,
    /// Whether the pod matches its own affinity terms.
    matches_itself: TermMatch,
    /// Domains with a pod that matches an anti-affinity term.
    anti_affinity: MatchedDomains<'a>,
    /// Domains with a pod whose anti-affinity matches the incoming pod.
    existing_anti_affinity: MatchedDomains<'a>,
    /// Set if some pods or nodes were not read.
    unread: Option<Undecided>,
}

impl<'a> InterPodAffinity<'a> {
    /// Scans the pods that this pod's terms may match, and those whose terms may match it.
    pub(super) fn new(placement: &Placement<'a>, incoming: &IncomingPod<'a>) -> Self {
        let unread = placement.check_nodes_read().and_then(|()| placement.check_pods_read()).err();
        let own_terms: Vec<&PodAffinityTerm> = required_affinity(incoming.spec)
            .iter()
            .chain(required_anti_affinity(incoming.spec))
            .collect();
        let affinity =
            resolve_terms(required_affinity(incoming.spec), incoming.namespace, incoming.labels);

        let mut this = Self {
            matches_itself: matches_all_terms(
                &affinity,
                placement,
                incoming.namespace,
                incoming.labels,
            ),
            affinity,
            anti: resolve_terms(
                required_anti_affinity(incoming.spec),
                incoming.namespace,
                incoming.labels,
            ),
            affinity_domains: MatchedDomains::default(),
            anti_affinity: MatchedDomains::default(),
            existing_anti_affinity: MatchedDomains::default(),
            unread: unread.map(|unread| Undecided::unread("affinity between pods", &unread)),
        };
        // A namespace selector can match pods in any namespace, so scan all pods. The first
        // uncertain match in a domain provides the reason.
        if own_terms.iter().any(|term| term.namespace_selector.is_some()) {
            for node in placement.nodes() {
                for pod in node.occupants() {
                    this.record_matching_pod(placement, node, &pod);
                    this.record_existing_anti_affinity(placement, node, &pod, incoming);
                }
            }
            return this;
        }
        for (node, pod) in placement.newer.may_repel(incoming.namespace) {
            let node = &placement.initial.nodes[*node];
            this.record_existing_anti_affinity(placement, node, pod, incoming);
        }
        let initial = &placement.initial;
        for (node, position) in initial.anti_affinity.candidates(incoming) {
            let (pod, _) = &initial.nodes[node].snapshot_pods[position];
            if placement.is_unmodified(node, pod) {
                this.record_existing_anti_affinity(
                    placement,
                    &initial.nodes[node],
                    &Occupant::from_pod(pod),
                    incoming,
                );
            }
        }
        if own_terms.is_empty() {
            return this;
        }
        let mut namespaces: BTreeSet<&str> =
            own_terms.iter().flat_map(|term| &term.namespaces).map(String::as_str).collect();
        if own_terms.iter().any(|term| term.namespaces.is_empty()) {
            namespaces.insert(incoming.namespace);
        }
        let selectors: Vec<&LabelSelector> =
            own_terms.iter().filter_map(|term| term.label_selector.as_ref()).collect();
        for namespace in namespaces {
            for (node, pod) in placement.pods_in(namespace, &selectors) {
                this.record_matching_pod(placement, &initial.nodes[node], &pod);
            }
        }
        this
    }

    /// Records the domains of an existing pod that matches the incoming pod's terms.
    fn record_matching_pod(
        &mut self,
        placement: &Placement<'_>,
        node: &NodeState<'a>,
        pod: &Occupant<'a>,
    ) {
        let matched = matches_all_terms(&self.affinity, placement, pod.namespace, pod.labels);
        for term in &self.affinity {
            self.affinity_domains.record(node, &term.spec.topology_key, &matched);
        }
        for term in &self.anti {
            let matched = term.matches_pod(placement, pod.namespace, pod.labels);
            self.anti_affinity.record(node, &term.spec.topology_key, &matched);
        }
    }

    /// Records the domains of an existing pod whose anti-affinity matches the incoming pod.
    fn record_existing_anti_affinity(
        &mut self,
        placement: &Placement<'_>,
        node: &NodeState<'a>,
        pod: &Occupant<'a>,
        incoming: &IncomingPod<'_>,
    ) {
        // Most terms apply only to their own namespace, which is cheaper to compare than labels.
        let specs = required_anti_affinity(pod.spec).iter();
        for spec in
            specs.filter(|spec| may_select_namespace(spec, pod.namespace, incoming.namespace))
        {
            let term = AffinityTerm::new(spec, pod.namespace, pod.labels);
            let matched = term.matches_pod(placement, incoming.namespace, incoming.labels);
            self.existing_anti_affinity.record(node, &spec.topology_key, &matched);
        }
    }

    fn check_affinity(&self, node: &NodeState<'_>) -> Decision {
        let refused = || PLUGIN.reject("node(s) didn't match pod affinity rules");
        let mut missing = false;
        let mut unknown = None;
        for term in &self.affinity {
            let Some(value) = node.node.metadata.labels.get_str(&term.spec.topology_key) else {
                return refused();
            };
            match self.affinity_domains.lookup(&term.spec.topology_key, value) {
                TermMatch::Yes => {}
                TermMatch::No => missing = true,
                TermMatch::Unknown(reason) => unknown = Some(reason),
            }
        }
        if let Some(unread) = self.unread.as_ref().filter(|_| missing) {
            // A pod that was not read might satisfy the term.
            return Decision::Unknown(unread.clone());
        }
        match unknown {
            _ if missing && self.affinity_domains.0.values().any(Option::is_none) => refused(),
            // If no pod matches anywhere, upstream admits a pod that matches its own terms, so that
            // the first pod of a group can be scheduled (satisfyPodAffinity).
            _ if missing && self.affinity_domains.0.is_empty() => match &self.matches_itself {
                TermMatch::Yes => Decision::Fits,
                TermMatch::No => refused(),
                TermMatch::Unknown(reason) => Decision::Unknown(reason.clone()),
            },
            _ if missing && self.matches_itself == TermMatch::No => refused(),
            Some(reason) => Decision::Unknown(reason),
            None if missing => Decision::Unknown(
                self.affinity_domains
                    .0
                    .values()
                    .flatten()
                    .next()
                    .cloned()
                    .unwrap_or_else(|| "".into()),
            ),
            None => Decision::Fits,
        }
    }
}

impl<'a> Filter<'a> for InterPodAffinity<'a> {
    fn affected_nodes(&self, placement: &Placement<'_>) -> NodeSet {
        if !self.affinity.is_empty() || self.unread.is_some() {
            return NodeSet::first_n(placement.node_count());
        }
        // Without affinity terms, only nodes in anti-affinity domains can be rejected.
        let domains = self.anti_affinity.0.keys().chain(self.existing_anti_affinity.0.keys());
        placement.nodes_in_domains(domains.copied())
    }

    fn equivalence_sets(&self, placement: &Placement<'_>) -> Option<Vec<NodeSet>> {
        let forbidden = [&self.anti_affinity.0, &self.existing_anti_affinity.0];
        let certain = forbidden.iter().flat_map(|domains| domains.values()).all(Option::is_none);
        let nodes =
            forbidden.iter().map(|domains| placement.nodes_in_domains(domains.keys().copied()));
        (certain && self.affinity.is_empty()).then(|| nodes.collect())
    }

    /// Requires a pod that matches all affinity terms in each term's domain, and no anti-affinity
    /// match in either direction.
    fn filter(&self, node: &NodeState<'a>) -> Decision {
        combine_decisions(
            [
                self.check_affinity(node),
                self.anti_affinity.reject_if_inside(
                    node,
                    PLUGIN,
                    "node(s) didn't match pod anti-affinity rules",
                ),
                self.existing_anti_affinity.reject_if_inside(
                    node,
                    PLUGIN.for_rules_of_existing_pods(),
                    "node(s) didn't satisfy existing pods anti-affinity rules",
                ),
                self.unread.clone().map_or(Decision::Fits, Decision::Unknown),
            ]
            .into_iter(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results, partial_cluster};
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::Scope;

    const AFFINITY: &str = "node(s) didn't match pod affinity rules";
    const ANTI: &str = "node(s) didn't match pod anti-affinity rules";
    const EXISTING: &str = "node(s) didn't satisfy existing pods anti-affinity rules";

    fn pod_with_terms(kind: &str, terms: &str) -> String {
        format!(
            "{{metadata: {{labels: {{app: x, rev: '1'}}}}, spec: {{affinity: {{{kind}: \
                {{requiredDuringSchedulingIgnoredDuringExecution: [{terms}]}}}}}}}}"
        )
    }

    const NODES: &str = "
        node a {metadata: {labels: {zone: x}}}
        node b {metadata: {labels: {zone: x}}}
        node c {metadata: {labels: {zone: y}}}
        node e
        namespace d
        namespace o {metadata: {labels: {team: t}}}
    ";

    fn cluster_with_pods(pods: &str) -> crate::cluster::snapshot::Snapshot {
        cluster(&format!("{NODES}{pods}"))
    }

    #[test]
    fn enforces_anti_affinity() {
        let snapshot = cluster_with_pods(
            "pod d/1 @a {metadata: {labels: {app: x, rev: '0'}, deletionTimestamp: \
                2026-01-01T00:00:00Z}}\npod o/1 @c {metadata: {labels: {app: x, rev: '1'}}}",
        );
        let app = "labelSelector: {matchLabels: {app: x}}";
        for (term, expected) in [
            (format!("topologyKey: host, {app}"), [ANTI, "fits", "fits", "fits"]),
            (format!("topologyKey: zone, {app}"), [ANTI, ANTI, "fits", "fits"]),
            ("topologyKey: zone".to_owned(), ["fits"; 4]),
            ("topologyKey: zone, labelSelector: {}".to_owned(), [ANTI, ANTI, "fits", "fits"]),
            (format!("topologyKey: host, namespaces: [o], {app}"), ["fits", "fits", ANTI, "fits"]),
            (format!("topologyKey: host, namespaces: [o, d], {app}"), [ANTI, "fits", ANTI, "fits"]),
            (
                format!("topologyKey: host, namespaceSelector: {{}}, {app}"),
                [ANTI, "fits", ANTI, "fits"],
            ),
            (
                format!(
                    "topologyKey: host, namespaceSelector: {{matchLabels: {{team: t}}}}, {app}"
                ),
                ["fits", "fits", ANTI, "fits"],
            ),
            (
                format!(
                    "topologyKey: host, namespaceSelector: {{matchLabels: {{team: t}}}}, \
                        namespaces: [d], {app}"
                ),
                [ANTI, "fits", ANTI, "fits"],
            ),
            (
                format!(
                    "topologyKey: host, namespaceSelector: {{matchLabels: \
                        {{kubernetes.io/metadata.name: d}}}}, {app}"
                ),
                [ANTI, "fits", "fits", "fits"],
            ),
            (format!("topologyKey: host, matchLabelKeys: [rev], {app}"), ["fits"; 4]),
            (
                format!("topologyKey: host, mismatchLabelKeys: [rev], {app}"),
                [ANTI, "fits", "fits", "fits"],
            ),
            (
                format!("topologyKey: host, matchLabelKeys: [rev], namespaces: [o], {app}"),
                ["fits", "fits", ANTI, "fits"],
            ),
            (
                format!(
                    "topologyKey: host, matchLabelKeys: [app], mismatchLabelKeys: [rev], \
                        namespaces: [o], {app}"
                ),
                ["fits"; 4],
            ),
            (
                format!("topologyKey: host, matchLabelKeys: [none], {app}"),
                [ANTI, "fits", "fits", "fits"],
            ),
        ] {
            assert_eq!(
                filter_results(
                    &snapshot,
                    &pod_with_terms("podAntiAffinity", &format!("{{{term}}}"))
                ),
                expected,
                "{term}"
            );
        }
    }

    fn cluster_with_anti_affinity(place: &str, term: &str) -> crate::cluster::snapshot::Snapshot {
        cluster_with_pods(&format!(
            "pod {place} {}",
            pod_with_terms("podAntiAffinity", &format!("{{{term}}}"))
        ))
    }

    #[test]
    fn existing_pods_have_anti_affinity_too() {
        let app = "labelSelector: {matchLabels: {app: x}}";
        let incoming = "{metadata: {labels: {app: x, rev: '1'}}}";
        for (place, term, expected) in [
            ("d/1 @a", format!("topologyKey: zone, {app}"), [EXISTING, EXISTING, "fits", "fits"]),
            ("d/1 @e", format!("topologyKey: zone, {app}"), ["fits"; 4]),
            ("o/1 @a", format!("topologyKey: zone, {app}"), ["fits"; 4]),
            (
                "o/1 @a",
                format!("topologyKey: zone, namespaceSelector: {{}}, {app}"),
                [EXISTING, EXISTING, "fits", "fits"],
            ),
            (
                "o/1 @a",
                format!(
                    "topologyKey: zone, namespaceSelector: {{matchLabels: {{team: t}}}}, {app}"
                ),
                ["fits"; 4],
            ),
            (
                "d/1 @a",
                "topologyKey: host, labelSelector: {matchLabels: {app: y}}".to_owned(),
                ["fits"; 4],
            ),
            (
                "d/1 @a",
                "topologyKey: host, matchLabelKeys: [rev], labelSelector: {matchExpressions: \
                    [{key: rev, operator: In, values: ['1']}]}"
                    .to_owned(),
                [EXISTING, "fits", "fits", "fits"],
            ),
            (
                "d/1 @a",
                "topologyKey: host, matchLabelKeys: [rev], labelSelector: {matchExpressions: \
                    [{key: rev, operator: In, values: ['2']}]}"
                    .to_owned(),
                ["fits"; 4],
            ),
        ] {
            assert_eq!(
                filter_results(&cluster_with_anti_affinity(place, &term), incoming),
                expected,
                "{place} {term}"
            );
        }
        // Keys merged at creation stay in the selector, even if the pod's label changes later.
        let merged = "topologyKey: host, matchLabelKeys: [rev], labelSelector: {matchExpressions: \
            [{key: rev, operator: In, values: ['2']}]}";
        assert_eq!(
            filter_results(
                &cluster_with_anti_affinity("d/1 @a", merged),
                "{metadata: {labels: {rev: '2'}}}"
            )[0],
            EXISTING
        );
    }

    #[test]
    fn enforces_affinity() {
        let app = |value: &str| format!("labelSelector: {{matchLabels: {{app: {value}}}}}");
        let other = "pod d/1 @a {metadata: {labels: {app: y, tier: w}}}\npod o/1 @c {metadata: \
            {labels: {app: z}}}";
        for (pods, terms, expected) in [
            (
                other,
                format!("{{topologyKey: zone, {}}}", app("y")),
                ["fits", "fits", AFFINITY, AFFINITY],
            ),
            (
                other,
                format!("{{topologyKey: host, {}}}", app("y")),
                ["fits", AFFINITY, AFFINITY, AFFINITY],
            ),
            (other, format!("{{topologyKey: host, {}}}", app("z")), [AFFINITY; 4]),
            (
                other,
                format!("{{topologyKey: host, namespaces: [o], {}}}", app("z")),
                [AFFINITY, AFFINITY, "fits", AFFINITY],
            ),
            // No pod matches, so a self-matching pod fits any node that has the topology key.
            (
                other,
                format!("{{topologyKey: zone, {}}}", app("x")),
                ["fits", "fits", "fits", AFFINITY],
            ),
            (other, format!("{{topologyKey: zone, namespaces: [o], {}}}", app("x")), [AFFINITY; 4]),
            // A pod matches, so the next one must join its domain.
            (
                "pod d/1 @a {metadata: {labels: {app: x}}}",
                format!("{{topologyKey: zone, {}}}", app("x")),
                ["fits", "fits", AFFINITY, AFFINITY],
            ),
            // A single pod must match all terms. Two pods that match one term each are not enough.
            (
                other,
                format!(
                    "{{topologyKey: zone, {}}}, {{topologyKey: host, labelSelector: \
                        {{matchLabels: {{tier: w}}}}}}",
                    app("y")
                ),
                ["fits", AFFINITY, AFFINITY, AFFINITY],
            ),
            (
                "pod d/1 @a {metadata: {labels: {app: y}}}\npod d/2 @a {metadata: {labels: {tier: \
                    w}}}",
                format!(
                    "{{topologyKey: zone, {}}}, {{topologyKey: zone, labelSelector: \
                        {{matchLabels: {{tier: w}}}}}}",
                    app("y")
                ),
                [AFFINITY; 4],
            ),
            // A matching pod on a node without the topology key does not count.
            (
                "pod d/1 @e {metadata: {labels: {app: x}}}",
                format!("{{topologyKey: zone, {}}}", app("x")),
                ["fits", "fits", "fits", AFFINITY],
            ),
        ] {
            assert_eq!(
                filter_results(&cluster_with_pods(pods), &pod_with_terms("podAffinity", &terms)),
                expected,
                "{pods} | {terms}"
            );
        }
    }

    fn pod_selecting_team(kind: &str, app: &str) -> String {
        pod_with_terms(
            kind,
            &format!(
                "{{topologyKey: host, namespaceSelector: {{matchLabels: {{team: t}}}}, \
                    labelSelector: {{matchLabels: {{app: {app}}}}}}}"
            ),
        )
    }

    fn pod_with_affinity_to(app: &str) -> String {
        pod_with_terms(
            "podAffinity",
            &format!("{{topologyKey: host, labelSelector: {{matchLabels: {{app: {app}}}}}}}"),
        )
    }

    #[test]
    fn unread_namespaces_or_pods_give_unknown() {
        let mut snapshot = partial_cluster(
            "node a\npod o/1 @a {metadata: {labels: {app: x}}}\npod d/1 @a {metadata: {labels: \
                {app: y}}}",
        );
        for kind in [Kind::Node, Kind::Pod] {
            snapshot.objects.record_coverage(kind, Scope::Cluster, Ok(()));
        }
        let labels = "? the labels of namespace o: namespaces were not read";
        assert_eq!(
            filter_results(&snapshot, &pod_selecting_team("podAntiAffinity", "x")),
            [labels]
        );
        assert_eq!(
            filter_results(&snapshot, &pod_selecting_team("podAntiAffinity", "z")),
            ["fits"]
        );
        // An empty selector matches every namespace, so its labels are not needed.
        let every = pod_selecting_team("podAntiAffinity", "x")
            .replace("namespaceSelector: {matchLabels: {team: t}}", "namespaceSelector: {}");
        assert_eq!(filter_results(&snapshot, &every), [ANTI]);
        assert_eq!(filter_results(&snapshot, &pod_selecting_team("podAffinity", "x")), [labels]);
        assert_eq!(filter_results(&snapshot, &pod_selecting_team("podAffinity", "z")), [AFFINITY]);
        let both = pod_with_terms(
            "podAntiAffinity",
            "{topologyKey: host, namespaceSelector: {matchLabels: {team: t}}, labelSelector: {}}, \
                {topologyKey: host, labelSelector: {matchLabels: {app: y}}}",
        );
        assert_eq!(filter_results(&snapshot, &both), [ANTI]);

        // Outside the domain of a possible match, only a self-matching pod may fit.
        let mut snapshot =
            partial_cluster("node a\nnode b\npod o/1 @a {metadata: {labels: {app: x}}}");
        for kind in [Kind::Node, Kind::Pod] {
            snapshot.objects.record_coverage(kind, Scope::Cluster, Ok(()));
        }
        let wants = pod_selecting_team("podAffinity", "x");
        assert_eq!(filter_results(&snapshot, &wants), [labels, labels]);
        assert_eq!(
            filter_results(&snapshot, &wants.replacen("{app: x", "{app: w", 1)),
            [labels, AFFINITY]
        );

        // A pod that was not read might satisfy the term.
        let mut snapshot = partial_cluster("node a\npod d/1 @a {metadata: {labels: {app: y}}}");
        snapshot.objects.record_coverage(Kind::Node, Scope::Cluster, Ok(()));
        snapshot.objects.record_coverage(Kind::Pod, Scope::Node("a".to_owned()), Ok(()));
        assert_eq!(
            filter_results(&snapshot, &pod_with_affinity_to("z")),
            ["? affinity between pods: pods were not read"]
        );
        assert_eq!(
            filter_results(
                &snapshot,
                &pod_with_affinity_to("z").replace("topologyKey: host", "topologyKey: none")
            ),
            [AFFINITY]
        );
    }
}
