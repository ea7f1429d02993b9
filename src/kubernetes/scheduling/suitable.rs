//! Finds the nodes that advice may count on for a workload, whatever runs on them now.

use std::collections::BTreeSet;

use super::resources_fit::{is_provided_by_class, nodes_too_small, requests};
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

    #[test]
    fn a_small_node_is_suitable_only_if_it_may_get_the_devices() {
        assert_eq!(suitable_for_two_gpus(""), ["large", "lost"]);
        let class = "{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}, \
                     spec: {extendedResourceName: nvidia.com/gpu}}";
        assert_eq!(suitable_for_two_gpus(class), ["cpu", "large", "lost", "small"]);
    }
}
