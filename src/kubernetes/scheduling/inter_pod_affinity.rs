//! The InterPodAffinity filter: the pod's required affinity and anti-affinity, and the
//! anti-affinity of existing pods
//! (`pkg/scheduler/framework/plugins/interpodaffinity/filtering.go`). Terminating pods still count.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use foldhash::HashMap;

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{
    LabelSelector, PodAffinityTerm, PodSpec, SelectorOperator, StringMap,
};
use crate::kubernetes::selectors::{empty, matches};

use super::label_keys::merge_label_keys;
use super::refusal::EXISTING_ANTI_AFFINITY;
use super::{
    Decision, Filter, Incoming, NodeSet, NodeState, Occupant, Placement, Plugin, Undecided, combine,
};

const PLUGIN: Plugin = Plugin::new("InterPodAffinity");

/// Label that the API server sets on every namespace (`pkg/apis/core/v1/defaults.go`,
/// SetDefaults_Namespace).
const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// A three-valued match result. `Unknown` describes the missing data.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Match {
    Yes,
    No,
    Unknown(Undecided),
}

/// An affinity term, resolved against the pod that declares it.
struct Term<'a> {
    spec: &'a PodAffinityTerm,
    /// The selector with the pod's label keys merged in, as at creation
    /// (`pkg/registry/core/pod/strategy.go`, mutatePodAffinity).
    selector: Option<Cow<'a, LabelSelector>>,
    /// Namespace of the declaring pod.
    namespace: &'a str,
}

fn terms<'a>(
    specs: &'a [PodAffinityTerm],
    namespace: &'a str,
    labels: &StringMap,
) -> Vec<Term<'a>> {
    specs.iter().map(|spec| Term::new(spec, namespace, labels)).collect()
}

fn affinity(spec: &PodSpec) -> &[PodAffinityTerm] {
    &spec.affinity.pod_affinity.required_during_scheduling_ignored_during_execution
}

/// Returns the topology key, weight and selector of each preferred term, for scoring against pods
/// in the same namespace. Anti-affinity has negative weights.
pub(super) fn preferred<'a>(pod: &Incoming<'a>) -> Vec<(&'a str, i64, LabelSelector)> {
    let affinity = &pod.spec.affinity;
    let mut found = Vec::new();
    for (group, sign) in [(&affinity.pod_affinity, 1), (&affinity.pod_anti_affinity, -1)] {
        for weighted in &group.preferred_during_scheduling_ignored_during_execution {
            let specs = std::slice::from_ref(&weighted.pod_affinity_term);
            let selectors = terms(specs, pod.namespace, pod.labels)
                .into_iter()
                .filter_map(|term| term.selector);
            found.extend(selectors.map(|selector| {
                (
                    weighted.pod_affinity_term.topology_key.as_str(),
                    sign * weighted.weight,
                    selector.into_owned(),
                )
            }));
        }
    }
    found
}

/// Returns whether a pod has required pod affinity.
pub fn wants_company(spec: &PodSpec) -> bool {
    !affinity(spec).is_empty()
}

/// Returns whether `placed` matches the required affinity of the Pending pod `waits`, in which case
/// its arrival makes the scheduler retry that pod (`plugin.go`, isSchedulableAfterPodChange).
pub fn wants_to_be_near(
    placement: &Placement<'_>,
    waits: &Occupant<'_>,
    placed: &Occupant<'_>,
) -> bool {
    let terms = terms(affinity(waits.spec), waits.namespace, waits.labels);
    matches_all_terms(&terms, placement, placed.namespace, placed.labels) == Match::Yes
}

/// Returns a pod's required anti-affinity terms.
pub(super) fn anti_affinity(spec: &PodSpec) -> &[PodAffinityTerm] {
    &spec.affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution
}

impl<'a> Term<'a> {
    fn new(spec: &'a PodAffinityTerm, namespace: &'a str, labels: &StringMap) -> Self {
        let selector = spec.label_selector.as_ref().map(|selector| {
            let with =
                merge_label_keys(selector, &spec.match_label_keys, SelectorOperator::In, labels);
            match spec.mismatch_label_keys.as_slice() {
                [] => with,
                keys => Cow::Owned(
                    merge_label_keys(&with, keys, SelectorOperator::NotIn, labels).into_owned(),
                ),
            }
        });
        Self { spec, selector, namespace }
    }

    /// Returns whether the term matches a pod (`k8s.io/kube-scheduler/framework/types.go`,
    /// AffinityTerm.Matches).
    fn matches_pod(&self, placement: &Placement<'_>, namespace: &str, labels: &StringMap) -> Match {
        if !self.selector.as_ref().is_some_and(|selector| matches(selector, labels)) {
            return Match::No;
        }
        match &self.spec.namespace_selector {
            _ if self.spec.namespaces.iter().any(|listed| listed == namespace) => Match::Yes,
            None if self.spec.namespaces.is_empty() && self.namespace == namespace => Match::Yes,
            None => Match::No,
            Some(selector) if empty(selector) => Match::Yes,
            Some(selector) => match placement.snapshot.namespaces.get("", namespace) {
                Ok(Some(found)) => {
                    let mut labels = Cow::Borrowed(&found.metadata.labels);
                    if !labels.contains_key(NAMESPACE_NAME_LABEL) {
                        labels.to_mut().insert(NAMESPACE_NAME_LABEL.into(), namespace.into());
                    }
                    if matches(selector, &labels) { Match::Yes } else { Match::No }
                }
                Ok(None) => Match::Unknown(
                    format!("the labels of namespace {namespace}: it is not there").into(),
                ),
                Err(unread) => {
                    let what = format!("the labels of namespace {namespace}");
                    Match::Unknown(Undecided::unread(what, &unread))
                }
            },
        }
    }
}

/// Returns whether a pod matches every term (podMatchesAllAffinityTerms).
fn matches_all_terms(
    terms: &[Term<'_>],
    placement: &Placement<'_>,
    namespace: &str,
    labels: &StringMap,
) -> Match {
    let mut result = Match::Yes;
    for term in terms {
        match term.matches_pod(placement, namespace, labels) {
            Match::No => return Match::No,
            Match::Unknown(reason) => result = Match::Unknown(reason),
            Match::Yes => {}
        }
    }
    result
}

/// Topology domains (label key and value) that contain a matching pod. An uncertain match has the
/// reason as its value.
#[derive(Default)]
struct Domains<'a>(BTreeMap<(&'a str, &'a str), Option<Undecided>>);

impl<'a> Domains<'a> {
    fn record(&mut self, node: &NodeState<'a>, key: &'a str, holds: &Match) {
        let reason = match holds {
            Match::No => return,
            Match::Yes => None,
            Match::Unknown(reason) => Some(reason.clone()),
        };
        if let Some(value) = node.node.metadata.labels.get(key) {
            let present = self.0.entry((key, value)).or_insert_with(|| reason.clone());
            if reason.is_none() {
                *present = None;
            }
        }
    }

    fn holds(&self, key: &str, value: &str) -> Match {
        match self.0.get(&(key, value)) {
            None => Match::No,
            Some(None) => Match::Yes,
            Some(Some(reason)) => Match::Unknown(reason.clone()),
        }
    }

    /// Rejects a node that is in one of the domains.
    fn refuse(&self, node: &NodeState<'_>, words: &str) -> Decision {
        if self.0.is_empty() {
            return Decision::Fits;
        }
        combine(node.node.metadata.labels.iter().map(|(key, value)| match self.holds(key, value) {
            Match::Yes => PLUGIN.refuses_for_pods(words),
            Match::No => Decision::Fits,
            Match::Unknown(reason) => Decision::Unknown(reason),
        }))
    }
}

/// A label's key and value.
type Label<'a> = (&'a str, &'a str);

/// Index of pods with required anti-affinity, each stored as its node and position on that node.
/// The key is one label that a term requires, or `None` if the term has no `matchLabels`.
#[derive(Clone, Debug)]
pub(super) struct AntiAffinityIndex<'a>(HashMap<Option<Label<'a>>, BTreeSet<(NodeId, usize)>>);

impl<'a> AntiAffinityIndex<'a> {
    pub(super) fn new(nodes: &[NodeState<'a>]) -> Self {
        let mut known = Self(HashMap::default());
        for (node, state) in NodeId::all(nodes.len()).zip(nodes) {
            for (label, place) in Self::entries(state) {
                known.0.entry(label).or_default().insert((node, place));
            }
        }
        known
    }

    /// Replaces a node's entries with those of its new state.
    pub(super) fn exchange(&mut self, node: NodeId, old: &NodeState<'a>, new: &NodeState<'a>) {
        for (label, place) in Self::entries(old) {
            if let Some(known) = self.0.get_mut(&label) {
                known.remove(&(node, place));
            }
        }
        for (label, place) in Self::entries(new) {
            self.0.entry(label).or_default().insert((node, place));
        }
    }

    /// Returns the index key and position for each anti-affinity term of the node's pods.
    fn entries(state: &NodeState<'a>) -> impl Iterator<Item = (Option<Label<'a>>, usize)> {
        state.occupants().enumerate().flat_map(|(place, pod)| {
            let selectors =
                anti_affinity(pod.spec).iter().filter_map(|term| term.label_selector.as_ref());
            selectors.map(move |selector| {
                let label = selector.match_labels.iter().next();
                (label.map(|(key, value)| (key.as_str(), value.as_str())), place)
            })
        })
    }

    /// Returns the pods whose anti-affinity may match a pod with these labels.
    fn candidates(&self, labels: &StringMap) -> Vec<(NodeId, usize)> {
        let labels = labels.iter().map(|(key, value)| Some((key.as_str(), value.as_str())));
        let known = labels.chain([None]).filter_map(|label| self.0.get(&label));
        known.flatten().copied().collect()
    }
}

/// PreFilter state: the domains in which the pod's terms, or those of existing pods, match.
pub(super) struct InterPodAffinity<'a> {
    affinity: Vec<Term<'a>>,
    anti: Vec<Term<'a>>,
    /// Domains with a pod that matches every affinity term.
    wanted: Domains<'a>,
    /// Whether the pod matches its own affinity terms.
    own: Match,
    /// Domains with a pod that matches an anti-affinity term.
    anti_affinity: Domains<'a>,
    /// Domains with a pod whose anti-affinity matches the incoming pod.
    existing_anti_affinity: Domains<'a>,
    /// Set if some pods or nodes were not read.
    unread: Option<Undecided>,
}

impl<'a> InterPodAffinity<'a> {
    /// Scans the pods that this pod's terms may match, and those whose terms may match it.
    pub(super) fn new(placement: &Placement<'a>, incoming: &Incoming<'a>) -> Self {
        let unread = placement.nodes_known().and_then(|()| placement.pods_known()).err();
        let own: Vec<&PodAffinityTerm> =
            affinity(incoming.spec).iter().chain(anti_affinity(incoming.spec)).collect();
        let affinity = terms(affinity(incoming.spec), incoming.namespace, incoming.labels);

        let mut this = Self {
            own: matches_all_terms(&affinity, placement, incoming.namespace, incoming.labels),
            affinity,
            anti: terms(anti_affinity(incoming.spec), incoming.namespace, incoming.labels),
            wanted: Domains::default(),
            anti_affinity: Domains::default(),
            existing_anti_affinity: Domains::default(),
            unread: unread.map(|unread| Undecided::unread("affinity between pods", &unread)),
        };
        // A namespace selector can match pods in any namespace, so scan all pods. The first
        // uncertain match in a domain provides the reason.
        if own.iter().any(|term| term.namespace_selector.is_some()) {
            for node in placement.nodes() {
                for pod in node.occupants() {
                    this.record_matching_pod(placement, node, &pod);
                    this.record_existing_anti_affinity(placement, node, &pod, incoming);
                }
            }
            return this;
        }
        for (node, pod) in placement.newer_with_anti_affinity() {
            this.record_existing_anti_affinity(placement, node, &pod, incoming);
        }
        let first = &placement.first;
        for (node, place) in first.anti_affinity.candidates(incoming.labels) {
            let (pod, _) = &first.nodes[node].read[place];
            if placement.is_unmodified(node, pod) {
                this.record_existing_anti_affinity(
                    placement,
                    &first.nodes[node],
                    &Occupant::of(pod),
                    incoming,
                );
            }
        }
        let mut namespaces: BTreeSet<&str> =
            own.iter().flat_map(|term| &term.namespaces).map(String::as_str).collect();
        if own.iter().any(|term| term.namespaces.is_empty()) {
            namespaces.insert(incoming.namespace);
        }
        let selectors: Vec<&LabelSelector> =
            own.iter().filter_map(|term| term.label_selector.as_ref()).collect();
        for namespace in namespaces {
            for (node, pod) in placement.pods_in(namespace, &selectors) {
                this.record_matching_pod(placement, placement.node(node), &pod);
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
            self.wanted.record(node, &term.spec.topology_key, &matched);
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
        incoming: &Incoming<'_>,
    ) {
        // Most terms apply only to their own namespace, which is cheaper to compare than labels.
        let reaches = |spec: &&PodAffinityTerm| {
            pod.namespace == incoming.namespace
                || !spec.namespaces.is_empty()
                || spec.namespace_selector.is_some()
        };
        for spec in anti_affinity(pod.spec).iter().filter(reaches) {
            let term = Term::new(spec, pod.namespace, pod.labels);
            let matched = term.matches_pod(placement, incoming.namespace, incoming.labels);
            self.existing_anti_affinity.record(node, &spec.topology_key, &matched);
        }
    }

    fn check_affinity(&self, node: &NodeState<'_>) -> Decision {
        let refused = || PLUGIN.refuses("node(s) didn't match pod affinity rules");
        let mut missing = false;
        let mut unknown = None;
        for term in &self.affinity {
            let Some(value) = node.node.metadata.labels.text(&term.spec.topology_key) else {
                return refused();
            };
            match self.wanted.holds(&term.spec.topology_key, value) {
                Match::Yes => {}
                Match::No => missing = true,
                Match::Unknown(reason) => unknown = Some(reason),
            }
        }
        if let Some(unread) = self.unread.as_ref().filter(|_| missing) {
            // A pod that was not read might satisfy the term.
            return Decision::Unknown(unread.clone());
        }
        match unknown {
            _ if missing && self.wanted.0.values().any(Option::is_none) => refused(),
            // If no pod matches anywhere, upstream admits a pod that matches its own terms, so that
            // the first pod of a group can be scheduled (satisfyPodAffinity).
            _ if missing && self.wanted.0.is_empty() => match &self.own {
                Match::Yes => Decision::Fits,
                Match::No => refused(),
                Match::Unknown(reason) => Decision::Unknown(reason.clone()),
            },
            _ if missing && self.own == Match::No => refused(),
            Some(reason) => Decision::Unknown(reason),
            None if missing => Decision::Unknown(
                self.wanted.0.values().flatten().next().cloned().unwrap_or_else(|| "".into()),
            ),
            None => Decision::Fits,
        }
    }
}

impl<'a> Filter<'a> for InterPodAffinity<'a> {
    fn concerned(&self, placement: &Placement<'_>) -> NodeSet {
        if !self.affinity.is_empty() || self.unread.is_some() {
            return NodeSet::first_of(placement.size());
        }
        // Without affinity terms, only nodes in anti-affinity domains can be rejected.
        let domains = self.anti_affinity.0.keys().chain(self.existing_anti_affinity.0.keys());
        placement.nodes_in_domains(domains.copied())
    }

    fn telling_sets(&self, placement: &Placement<'_>) -> Option<Vec<NodeSet>> {
        let closed = [&self.anti_affinity.0, &self.existing_anti_affinity.0];
        let known = closed.iter().flat_map(|domains| domains.values()).all(Option::is_none);
        let nodes =
            closed.iter().map(|domains| placement.nodes_in_domains(domains.keys().copied()));
        (known && self.affinity.is_empty()).then(|| nodes.collect())
    }

    /// Requires a pod that matches all affinity terms in each term's domain, and no anti-affinity
    /// match in either direction.
    fn filter(&self, node: &NodeState<'a>) -> Decision {
        combine(
            [
                self.check_affinity(node),
                self.anti_affinity.refuse(node, "node(s) didn't match pod anti-affinity rules"),
                self.existing_anti_affinity.refuse(node, EXISTING_ANTI_AFFINITY),
                self.unread.clone().map_or(Decision::Fits, Decision::Unknown),
            ]
            .into_iter(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results, partial};
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::Scope;

    const AFFINITY: &str = "node(s) didn't match pod affinity rules";
    const ANTI: &str = "node(s) didn't match pod anti-affinity rules";
    const EXISTING: &str = "node(s) didn't satisfy existing pods anti-affinity rules";

    fn with(kind: &str, terms: &str) -> String {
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

    fn there(pods: &str) -> crate::cluster::snapshot::Snapshot {
        cluster(&format!("{NODES}{pods}"))
    }

    #[test]
    fn anti_affinity() {
        let snapshot = there(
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
                filter_results(&snapshot, &with("podAntiAffinity", &format!("{{{term}}}"))),
                expected,
                "{term}"
            );
        }
    }

    #[test]
    fn existing_pods_have_anti_affinity_too() {
        let existing_anti_affinity = |place: &str, term: &str| {
            there(&format!("pod {place} {}", with("podAntiAffinity", &format!("{{{term}}}"))))
        };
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
                filter_results(&existing_anti_affinity(place, &term), incoming),
                expected,
                "{place} {term}"
            );
        }
        // Keys merged at creation stay in the selector, even if the pod's label changes later.
        let merged = "topologyKey: host, matchLabelKeys: [rev], labelSelector: {matchExpressions: \
            [{key: rev, operator: In, values: ['2']}]}";
        assert_eq!(
            filter_results(
                &existing_anti_affinity("d/1 @a", merged),
                "{metadata: {labels: {rev: '2'}}}"
            )[0],
            EXISTING
        );
    }

    #[test]
    fn affinity() {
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
                filter_results(&there(pods), &with("podAffinity", &terms)),
                expected,
                "{pods} | {terms}"
            );
        }
    }

    #[test]
    fn unread_namespaces_or_pods_give_unknown() {
        let mut snapshot = partial(
            "node a\npod o/1 @a {metadata: {labels: {app: x}}}\npod d/1 @a {metadata: {labels: \
                {app: y}}}",
        );
        for kind in [Kind::Node, Kind::Pod] {
            snapshot.objects.cover(kind, Scope::Cluster, Ok(()));
        }
        let selected = |kind: &str, app: &str| {
            with(
                kind,
                &format!(
                    "{{topologyKey: host, namespaceSelector: {{matchLabels: {{team: t}}}}, \
                        labelSelector: {{matchLabels: {{app: {app}}}}}}}"
                ),
            )
        };
        let labels = "? the labels of namespace o: namespaces were not read";
        assert_eq!(filter_results(&snapshot, &selected("podAntiAffinity", "x")), [labels]);
        assert_eq!(filter_results(&snapshot, &selected("podAntiAffinity", "z")), ["fits"]);
        // An empty selector matches every namespace, so its labels are not needed.
        let every = selected("podAntiAffinity", "x")
            .replace("namespaceSelector: {matchLabels: {team: t}}", "namespaceSelector: {}");
        assert_eq!(filter_results(&snapshot, &every), [ANTI]);
        assert_eq!(filter_results(&snapshot, &selected("podAffinity", "x")), [labels]);
        assert_eq!(filter_results(&snapshot, &selected("podAffinity", "z")), [AFFINITY]);
        let both = with(
            "podAntiAffinity",
            "{topologyKey: host, namespaceSelector: {matchLabels: {team: t}}, labelSelector: {}}, \
                {topologyKey: host, labelSelector: {matchLabels: {app: y}}}",
        );
        assert_eq!(filter_results(&snapshot, &both), [ANTI]);

        // Outside the domain of a possible match, only a self-matching pod may fit.
        let mut snapshot = partial("node a\nnode b\npod o/1 @a {metadata: {labels: {app: x}}}");
        for kind in [Kind::Node, Kind::Pod] {
            snapshot.objects.cover(kind, Scope::Cluster, Ok(()));
        }
        let wants = selected("podAffinity", "x");
        assert_eq!(filter_results(&snapshot, &wants), [labels, labels]);
        assert_eq!(
            filter_results(&snapshot, &wants.replacen("{app: x", "{app: w", 1)),
            [labels, AFFINITY]
        );

        // A pod that was not read might satisfy the term.
        let mut snapshot = partial("node a\npod d/1 @a {metadata: {labels: {app: y}}}");
        snapshot.objects.cover(Kind::Node, Scope::Cluster, Ok(()));
        snapshot.objects.cover(Kind::Pod, Scope::Node("a".to_owned()), Ok(()));
        let wants = |app: &str| {
            with(
                "podAffinity",
                &format!("{{topologyKey: host, labelSelector: {{matchLabels: {{app: {app}}}}}}}"),
            )
        };
        assert_eq!(
            filter_results(&snapshot, &wants("z")),
            ["? affinity between pods: pods were not read"]
        );
        assert_eq!(
            filter_results(
                &snapshot,
                &wants("z").replace("topologyKey: host", "topologyKey: none")
            ),
            [AFFINITY]
        );
    }
}
