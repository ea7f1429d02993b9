//! Finds the nodes that advice may count on for a workload, whatever runs on them now.

use std::collections::{BTreeMap, BTreeSet};

use super::resources_fit::{capacity_for, is_provided_by_class, nodes_too_small, requests};
use super::scores::HOSTNAME;
use super::{Decision, LostDevices, NodeConstraints, could_ever_run};
use crate::cluster::objects::{Node, PodSpec};
use crate::cluster::snapshot::Snapshot;

/// Returns the nodes that could run a pod if they were empty and in service.
pub(crate) fn suitable_nodes<'a>(
    snapshot: &'a Snapshot,
    spec: &PodSpec,
) -> impl Iterator<Item = &'a Node> + use<'a> {
    let (constraints, small) = (NodeConstraints::from_spec(spec), small_for_good(snapshot, spec));
    snapshot.nodes.loaded().iter().filter(move |node| {
        !small.contains(node.metadata.name.as_str())
            && could_ever_run(snapshot, node, &constraints) == Decision::Fits
    })
}

/// Returns the names of the nodes that are too small for a pod. A node is left out if it has lost
/// the pod's devices, or if a DeviceClass may provide them.
pub(crate) fn small_for_good<'a>(snapshot: &'a Snapshot, spec: &PodSpec) -> BTreeSet<&'a str> {
    let mut devices = requests(spec);
    devices.retain(|(name, _)| name.contains('/'));
    let may_get_devices = |node: &Node| {
        devices.iter().any(|(name, _)| {
            LostDevices::on_node(node, name).is_some()
                || is_provided_by_class(snapshot.device_classes.loaded(), name)
        })
    };
    let small = nodes_too_small(snapshot, spec).into_iter();
    small.filter(|node| !may_get_devices(node)).map(|node| node.metadata.name.as_str()).collect()
}

/// The domains of a required spread in which every node is too small for the pod. They keep 0 pods,
/// so each other domain takes only `maxSkew` (`podtopologyspread/filtering.go`, minMatchNum).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UnusableDomains {
    pub topology_key: String,
    pub values: Vec<String>,
    /// The resource that a node of the first domain has too little of.
    pub resource: String,
}

impl UnusableDomains {
    pub(crate) fn are_nodes(&self) -> bool {
        self.topology_key == HOSTNAME
    }
}

/// Returns `None` for a pod on the host's network or with `minDomains`, which is meant to wait for a
/// domain of its own.
pub(crate) fn unusable_domains(snapshot: &Snapshot, spec: &PodSpec) -> Option<UnusableDomains> {
    if spec.host_network || spec.topology_spread_constraints.is_empty() {
        return None;
    }
    let small = small_for_good(snapshot, spec);
    if small.is_empty() {
        return None;
    }
    let constraints = NodeConstraints::from_spec(spec);
    let (small, large): (Vec<&Node>, Vec<&Node>) = (snapshot.nodes.loaded().iter())
        .filter(|node| could_ever_run(snapshot, node, &constraints) == Decision::Fits)
        .partition(|node| small.contains(node.metadata.name.as_str()));

    let mut required = (spec.topology_spread_constraints.iter())
        .filter(|own| own.when_unsatisfiable == "DoNotSchedule" && own.min_domains.is_none());
    required.find_map(|constraint| {
        let key = &constraint.topology_key;
        let usable: BTreeSet<&str> =
            large.iter().filter_map(|node| node.metadata.labels.get_str(key)).collect();
        let unusable: BTreeMap<&str, &Node> = (small.iter())
            .filter_map(|node| Some((node.metadata.labels.get_str(key)?, *node)))
            .filter(|(value, _)| !usable.contains(value))
            .collect();
        let (_, resource) = capacity_for(unusable.values().next()?, spec)?;
        let values = unusable.into_keys().map(str::to_owned).collect();
        (!usable.is_empty()).then(|| UnusableDomains {
            topology_key: key.clone(),
            values,
            resource,
        })
    })
}

/// Returns whether a required spread over nodes with `maxSkew: 1` would keep some of `replicas` pods
/// Pending for which the nodes are large enough. No node takes two pods more than the smallest holds.
pub(crate) fn spread_would_limit(snapshot: &Snapshot, spec: &PodSpec, replicas: i64) -> bool {
    let nodes = suitable_nodes(snapshot, spec);
    let capacities: Vec<i128> =
        nodes.filter_map(|node| Some(capacity_for(node, spec)?.0)).collect();
    let Some(smallest) = capacities.iter().min() else { return false };
    let with_spread: i128 = capacities.iter().map(|count| (smallest + 1).min(*count)).sum();
    with_spread < i128::from(replicas).min(capacities.iter().sum())
}

#[cfg(test)]
mod tests {
    use super::super::testing::pod;
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn suitable_for_two_gpus(other_objects: &str) -> Vec<String> {
        let nodes = [
            ("cpu", "{allocatable: {cpu: '8'}}"),
            ("large", "{allocatable: {nvidia.com/gpu: '4'}}"),
            ("lost", "{allocatable: {nvidia.com/gpu: '0'}, capacity: {nvidia.com/gpu: '4'}}"),
            ("small", "{allocatable: {nvidia.com/gpu: '1'}, capacity: {nvidia.com/gpu: '1'}}"),
        ];
        let nodes = nodes.map(|(name, status)| {
            format!("{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, status: {status}}}\n---\n")
        });
        let cluster = snapshot(&(nodes.concat() + other_objects));
        let pod =
            pod("{spec: {containers: [{name: c, resources: {requests: {nvidia.com/gpu: '2'}}}]}}");
        suitable_nodes(&cluster, &pod.spec).map(|node| node.metadata.name.clone()).collect()
    }

    fn nodes_with_cpus(nodes: &[(&str, u32)]) -> Snapshot {
        let nodes = nodes.iter().enumerate().map(|(index, (zone, cpus))| {
            format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: n{index}, labels: {{zone: {zone}}}}}, \
                 status: {{allocatable: {{cpu: '{cpus}'}}}}}}\n---\n"
            )
        });
        snapshot(&nodes.collect::<String>())
    }

    const THREE_CPUS: &str = "containers: [{name: c, resources: {requests: {cpu: '3'}}}]";

    #[test]
    fn a_zone_is_unusable_if_all_its_nodes_are_too_small() {
        let cluster = nodes_with_cpus(&[("a", 8), ("a", 2), ("b", 2)]);
        let unusable = |mode: &str| {
            let spread = format!("{{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: {mode}}}");
            let pod =
                pod(&format!("{{spec: {{{THREE_CPUS}, topologySpreadConstraints: [{spread}]}}}}"));
            unusable_domains(&cluster, &pod.spec).map(|found| (found.values, found.resource))
        };
        assert_eq!(unusable("DoNotSchedule"), Some((vec!["b".to_owned()], "cpu".to_owned())));
        assert_eq!(unusable("DoNotSchedule, minDomains: 2"), None);
        assert_eq!(unusable("ScheduleAnyway"), None);
    }

    #[test]
    fn the_smallest_node_limits_a_required_spread() {
        let pod = pod(&format!("{{spec: {{{THREE_CPUS}}}}}"));
        let uneven = nodes_with_cpus(&[("a", 64), ("a", 64), ("a", 4)]);
        assert!(!spread_would_limit(&uneven, &pod.spec, 5));
        assert!(spread_would_limit(&uneven, &pod.spec, 6));
        assert!(!spread_would_limit(&nodes_with_cpus(&[("a", 8), ("a", 8)]), &pod.spec, 100));
    }

    #[test]
    fn a_small_node_is_suitable_only_if_it_may_get_the_devices() {
        assert_eq!(suitable_for_two_gpus(""), ["large", "lost"]);
        let class = "{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}, \
                     spec: {extendedResourceName: nvidia.com/gpu}}";
        assert_eq!(suitable_for_two_gpus(class), ["cpu", "large", "lost", "small"]);
    }
}
