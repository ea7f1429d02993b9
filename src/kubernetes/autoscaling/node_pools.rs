//! Builds the node that Karpenter would launch for a pod (kubernetes-sigs/karpenter,
//! `pkg/controllers/provisioning/provisioner.go` and `pkg/scheduling/requirements.go`).
//!
//! The cloud's instance types are not known, so the node is as large as the pod needs.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::objects::{
    Node, NodePool, Pod, QuantityText, ResourceList, SelectorOperator, SelectorRequirement,
    StringMap,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::quantity::Quantity;
use crate::kubernetes::scheduling;
use crate::kubernetes::selectors::requirement_matches;

use super::KARPENTER_POOL;

/// The domains of the labels that Karpenter knows without a NodePool that defines them.
const WELL_KNOWN_DOMAINS: [&str; 7] =
    ["kubernetes.io", "k8s.io", "karpenter.sh", "k8s.aws", "aws.com", "amazonaws.com", "azure.com"];

/// The instance categories of AWS and the SKU families of Azure that have no GPUs.
const FAMILIES_WITHOUT_GPUS: [&str; 8] = ["c", "m", "r", "t", "B", "D", "E", "F"];

/// The first letters of AWS's instance families with GPUs or other accelerators.
const ACCELERATED_FAMILIES: [&str; 7] = ["g", "p", "inf", "trn", "dl", "vt", "f"];

const RESOURCES_OF_EVERY_NODE: [&str; 5] = ["cpu", "memory", "ephemeral-storage", "pods", "nodes"];

/// Returns whether a pool is active, and its limits leave room for a pod. The resources of its
/// nodes do not count if one has failed, because its deletion frees them.
pub(crate) fn may_grow(pool: &NodePool, pod: &Pod, has_failed_node: bool) -> bool {
    let mut conditions = pool.status.conditions.iter();
    let is_broken = conditions.any(|it| it.kind == "Ready" && it.status == "False");
    let wanted = requests(pod);
    // Each limit counts against the capacity of the new node, whatever the pod requests
    // (`scheduling/scheduler.go`, filterByRemainingResources).
    let is_within_limits = pool.spec.limits.iter().all(|(name, limit)| {
        let used = amount(&pool.status.resources, name).filter(|_| !has_failed_node);
        let least = i128::from(RESOURCES_OF_EVERY_NODE.contains(&name.as_str()));
        let total = used.unwrap_or(0).saturating_add(amount(&wanted, name).unwrap_or(0).max(least));
        parse_millis(limit).is_none_or(|limit| total <= limit)
    });
    is_within_limits
        && !is_broken
        && pool.spec.replicas.is_none()
        && !pool.metadata.is_terminating()
}

fn amount(resources: &ResourceList, name: &str) -> Option<i128> {
    parse_millis(resources.get(name)?)
}

fn parse_millis(text: &QuantityText) -> Option<i128> {
    Quantity::try_from(text).ok().map(Quantity::milli)
}

fn requests(pod: &Pod) -> ResourceList {
    let amounts = scheduling::requests(&pod.spec).into_iter().map(|(name, amount)| {
        let unit = if name == "cpu" { "m" } else { "" };
        (name, QuantityText(format!("{amount}{unit}")))
    });
    amounts.collect()
}

/// Returns a node of the pool for each term of the pod's node affinity. Without a pool, any label
/// is allowed. The scheduler's filters still have to check the node.
pub(crate) fn nodes_for(snapshot: &Snapshot, pool: Option<&NodePool>, pod: &Pod) -> Vec<Node> {
    let mut allocatable = requests(pod);
    if allocatable.iter().any(|(name, _)| name.contains("gpu")) && pool.is_some_and(excludes_gpus) {
        return Vec::new();
    }
    allocatable.insert("pods".to_owned().into(), QuantityText("1".to_owned()));
    let offered = pool.map(pool_requirements);
    let affinity = &pod.spec.affinity.node_affinity;
    let terms = affinity.required_during_scheduling_ignored_during_execution.iter();
    let terms = terms.flat_map(|it| &it.node_selector_terms).map(|it| it.match_expressions.clone());
    let nodes = terms.chain([Vec::new()]).filter_map(|term| {
        let wanted = [term, pod_requirements(snapshot, pod)].concat();
        let mut node = Node::default();
        node.metadata.labels = choose_labels(offered.as_deref(), &wanted)?.into();
        // A label that names an existing node, such as the host name, never fits a new one.
        if node.metadata.labels.iter().any(|(_, it)| snapshot.nodes.find("", it).is_some()) {
            return None;
        }
        node.spec.taints =
            pool.map_or_else(Vec::new, |it| it.spec.template.spec.taints.clone()).into();
        node.status.allocatable = allocatable.clone().into();
        Some(node)
    });
    nodes.collect()
}

fn excludes_gpus(pool: &NodePool) -> bool {
    pool.spec.template.spec.requirements.iter().any(|requirement| {
        let (name, values) =
            (requirement.key.rsplit('/').next().unwrap_or_default(), &requirement.values);
        let is_aws_type = |value: &String| !value.contains('_') && !value.contains('-');
        let is_accelerated =
            |value: &String| ACCELERATED_FAMILIES.iter().any(|start| value.starts_with(start));
        match (name, requirement.operator) {
            ("instance-category" | "sku-family", SelectorOperator::In) => {
                values.iter().all(|value| FAMILIES_WITHOUT_GPUS.contains(&value.as_str()))
            }
            ("instance-family" | "instance-type", SelectorOperator::In) => {
                values.iter().all(|value| is_aws_type(value) && !is_accelerated(value))
            }
            ("instance-gpu-count" | "sku-gpu-count", SelectorOperator::In) => {
                values.iter().all(|value| value == "0")
            }
            (_, SelectorOperator::DoesNotExist) => name.contains("-gpu-"),
            _ => false,
        }
    })
}

fn equals(key: &str, value: &str) -> SelectorRequirement {
    let values = vec![value.to_owned()];
    SelectorRequirement { key: key.to_owned(), operator: SelectorOperator::In, values }
}

fn pool_requirements(pool: &NodePool) -> Vec<SelectorRequirement> {
    let template = &pool.spec.template;
    let labels = template.metadata.labels.iter().map(|(key, value)| equals(key, value));
    // Karpenter has operators that Kubernetes lacks, such as `Gte`.
    let known =
        template.spec.requirements.iter().filter(|it| it.operator != SelectorOperator::Unknown);
    labels.chain(known.cloned()).chain([equals(KARPENTER_POOL, &pool.metadata.name)]).collect()
}

/// Returns what a pod's node selector, spread constraints and volumes require of a node's labels.
fn pod_requirements(snapshot: &Snapshot, pod: &Pod) -> Vec<SelectorRequirement> {
    let selector = pod.spec.node_selector.iter().map(|(key, value)| equals(key, value));
    let spread =
        pod.spec.topology_spread_constraints.iter().map(|constraint| SelectorRequirement {
            key: constraint.topology_key.to_string(),
            operator: SelectorOperator::Exists,
            values: Vec::new(),
        });
    let volume_terms = pod.spec.claim_names().filter_map(|claim| {
        let volume = snapshot.bound_volume(&pod.metadata.namespace, claim)?;
        volume.spec.node_affinity.required.as_ref()?.node_selector_terms.first()
    });
    let volumes = volume_terms.flat_map(|term| term.match_expressions.iter().cloned());
    selector.chain(spread).chain(volumes).collect()
}

/// Chooses labels that meet the requirements of a pool and of a pod. Returns `None` if they
/// conflict. A label that the pool cannot set is left out.
fn choose_labels(
    offered: Option<&[SelectorRequirement]>,
    wanted: &[SelectorRequirement],
) -> Option<StringMap> {
    let defined = offered.map(|all| BTreeSet::from_iter(all.iter().map(|it| it.key.as_str())));
    let can_set =
        |key: &str| defined.as_ref().is_none_or(|it| it.contains(key) || is_well_known(key));
    let mut by_key: BTreeMap<&str, Vec<&SelectorRequirement>> = BTreeMap::new();
    let wanted = wanted.iter().filter(|requirement| can_set(&requirement.key));
    for requirement in offered.into_iter().flatten().chain(wanted) {
        by_key.entry(&requirement.key).or_default().push(requirement);
    }
    let mut labels = Vec::new();
    for (key, requirements) in by_key {
        let mut values =
            requirements.iter().flat_map(|it| example_values(it)).map(Some).chain([None]);
        let value = values.find(|value| {
            requirements
                .iter()
                .all(|requirement| requirement_matches(requirement, value.as_deref()))
        })?;
        labels.extend(value.map(|value| (key.to_owned(), value)));
    }
    Some(labels.into_iter().collect())
}

fn is_well_known(key: &str) -> bool {
    let domain = key.split_once('/').map_or("", |(domain, _)| domain);
    WELL_KNOWN_DOMAINS.iter().any(|known| domain.ends_with(known))
}

/// Returns values that meet a requirement.
fn example_values(requirement: &SelectorRequirement) -> Vec<String> {
    let bound = requirement.values.first().and_then(|bound| bound.parse::<i64>().ok());
    match (requirement.operator, bound) {
        (SelectorOperator::In, _) => requirement.values.clone(),
        (SelectorOperator::Gt, Some(bound)) => vec![bound.saturating_add(1).to_string()],
        (SelectorOperator::Lt, Some(bound)) => vec![bound.saturating_sub(1).to_string()],
        _ => vec!["any".to_owned()],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse<T: serde::de::DeserializeOwned>(yaml: &str) -> T {
        serde_yaml::from_str(yaml).unwrap()
    }

    #[test]
    fn labels_meet_the_requirements_of_pool_and_pod() {
        const ZONE: &str = "topology.kubernetes.io/zone";
        let offered: Vec<_> = parse(&format!(
            "[{{key: {ZONE}, operator: In, values: [a, b]}}, {{key: size, operator: Gt, values: ['4']}}]"
        ));
        let value = |offered, key, value| {
            let labels = choose_labels(offered, &[equals(key, value)])?;
            Some(labels.get_str(key).map(str::to_owned))
        };
        assert_eq!(value(Some(&offered), ZONE, "b"), Some(Some("b".to_owned())));
        assert_eq!(value(Some(&offered), ZONE, "c"), None);
        assert_eq!(value(Some(&offered), "size", "4"), None);
        assert_eq!(
            value(Some(&offered), "kubernetes.io/arch", "arm64"),
            Some(Some("arm64".to_owned()))
        );
        assert_eq!(value(Some(&offered), "team", "ml"), Some(None));
        assert_eq!(value(None, "team", "ml"), Some(Some("ml".to_owned())));
    }

    #[test]
    fn a_pool_grows_only_if_it_is_dynamic_ready_and_below_its_limits() {
        let pod = parse("spec: {containers: [{name: a, resources: {requests: {cpu: 4}}}]}");
        let full = "{spec: {limits: {cpu: 10}}, status: {resources: {cpu: 8}}}";
        for (pool, has_failed_node, expected) in [
            ("{}", false, true),
            (full, false, false),
            (full, true, true),
            ("spec: {limits: {cpu: 0}}", true, false),
            ("{spec: {limits: {nodes: 2}}, status: {resources: {nodes: 2}}}", false, false),
            ("spec: {limits: {nvidia.com/gpu: 0}}", false, true),
            ("spec: {replicas: 2}", false, false),
            ("status: {conditions: [{type: Ready, status: 'False'}]}", false, false),
        ] {
            assert_eq!(may_grow(&parse(pool), &pod, has_failed_node), expected, "{pool}");
        }
    }

    #[test]
    fn requirements_can_exclude_gpus() {
        for (key, rest, expected) in [
            ("instance-family", "operator: In, values: [m6i, c6i]", true),
            ("instance-family", "operator: In, values: [m6i, g5]", false),
            ("instance-type", "operator: In, values: [m6i.large]", true),
            ("instance-type", "operator: In, values: [Standard_NC24ads_A100_v4]", false),
            ("instance-gpu-count", "operator: DoesNotExist", true),
            ("instance-gpu-count", "operator: Exists", false),
        ] {
            let requirement = format!("{{key: karpenter.k8s.aws/{key}, {rest}}}");
            let pool =
                parse(&format!("spec: {{template: {{spec: {{requirements: [{requirement}]}}}}}}"));
            assert_eq!(excludes_gpus(&pool), expected, "{requirement}");
        }
    }
}
