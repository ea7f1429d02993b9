//! The NodeResourcesFit filter (`pkg/scheduler/framework/plugins/noderesources/fit.go`,
//! `k8s.io/component-helpers/resource/helpers.go` PodRequests).
//!
//! Since 1.36, a DeviceClass can provide an extended resource that the node does not report. The
//! availability of its devices is not modeled.

use litemap::LiteMap;

use super::dynamic_resources::is_device_class_resource;
use super::{Decision, FilterPlugin, NodeState, Rejection, Requests, Undecided};
use crate::cluster::objects::{
    Container, ContainerStatus, DeviceClass, PodSpec, PodStatus, QuantityText, ResourceList,
};
use crate::cluster::objects::{Node, Pod};
use crate::cluster::snapshot::{MISSING_NODE_STATUS, Snapshot};
use crate::kubernetes::cache::address_of;
use crate::kubernetes::quantity::Quantity;

const PLUGIN: FilterPlugin = FilterPlugin::new("NodeResourcesFit").with_retry_on_pod_deletion();

/// Exact amounts by resource. `None` marks an invalid quantity.
type QuantityMap<'a> = LiteMap<&'a str, Option<Quantity>>;

/// Amounts in the scheduler's units: millicores for `cpu` and whole units otherwise. `None` marks
/// an unknown amount.
pub(super) type SchedulerAmounts<'a> = LiteMap<&'a str, Option<i128>>;

/// Returns the amount of a resource, which is 0 if it is not listed.
pub(super) fn amount_of(amounts: &SchedulerAmounts<'_>, resource: &str) -> Option<i128> {
    // The few names mostly differ in length, so a scan beats a binary search.
    amounts.iter().find(|(name, _)| **name == resource).map_or(Some(0), |(_, amount)| *amount)
}

fn parse_quantity(text: &QuantityText) -> Option<Quantity> {
    text.try_into().ok()
}

fn parse_list(resources: &ResourceList) -> QuantityMap<'_> {
    resources.iter().map(|(name, text)| (name.as_str(), parse_quantity(text))).collect()
}

fn merge<'a>(
    list: &mut QuantityMap<'a>,
    other: &QuantityMap<'a>,
    combine: impl Fn(Quantity, Quantity) -> Quantity,
) {
    if list.is_empty() {
        list.clone_from(other);
        return;
    }
    for (name, amount) in other {
        list.entry(name)
            .and_modify(|present| *present = present.zip(*amount).map(|(a, b)| combine(a, b)))
            .or_insert(*amount);
    }
}

/// Returns a container's requests, defaulted from its limits (`pkg/apis/core/v1/defaults.go`,
/// SetDefaults_Pod). During an in-place resize, uses the largest of the desired, allocated and
/// applied values.
fn container_requests<'a>(
    container: &'a Container,
    statuses: &'a [ContainerStatus],
    infeasible: bool,
) -> QuantityMap<'a> {
    let mut requests = parse_list(&container.resources.requests);
    for (name, text) in &container.resources.limits {
        requests.entry(name).or_insert_with(|| parse_quantity(text));
    }
    let status = statuses.iter().find(|status| status.name == container.name);
    if let Some((status, applied)) =
        status.and_then(|status| Some((status, status.resources.as_ref()?)))
    {
        if infeasible {
            requests.clear();
        }
        merge(&mut requests, &parse_list(&applied.requests), Quantity::max);
        merge(&mut requests, &parse_list(&status.allocated_resources), Quantity::max);
    }
    requests
}

/// Returns a pod's effective requests by resource, omitting unknown amounts.
pub fn requests(spec: &PodSpec) -> Vec<(String, i64)> {
    let all = pod_requests(spec, None).into_iter();
    all.filter_map(|(name, amount)| Some((name.to_string(), i64::try_from(amount?).ok()?)))
        .collect()
}

/// Computes a pod's effective requests.
///
/// Takes the larger of two totals: all containers plus sidecars, and the largest init container
/// plus the sidecars started before it. Pod-level requests override that, and overhead is added.
/// During an in-place resize, the larger of the desired and current values is used, unless the
/// resize is infeasible.
pub(super) fn pod_requests<'a>(
    spec: &'a PodSpec,
    status: Option<&'a PodStatus>,
) -> SchedulerAmounts<'a> {
    let infeasible = status.is_some_and(|status| {
        let resize =
            status.conditions.iter().find(|condition| condition.kind == "PodResizePending");
        resize.is_some_and(|condition| condition.reason == "Infeasible")
    });
    let (statuses, init_statuses) = match status {
        Some(status) => {
            (status.container_statuses.as_slice(), status.init_container_statuses.as_slice())
        }
        None => (&[][..], &[][..]),
    };
    let mut total = QuantityMap::new();
    for container in &spec.containers {
        merge(&mut total, &container_requests(container, statuses, infeasible), Quantity::plus);
    }
    let mut sidecars = QuantityMap::new();
    let mut largest = QuantityMap::new();
    for container in &spec.init_containers {
        if container.is_sidecar() {
            let requests = container_requests(container, init_statuses, infeasible);
            merge(&mut total, &requests, Quantity::plus);
            merge(&mut sidecars, &requests, Quantity::plus);
        } else {
            let mut requests = container_requests(container, &[], false);
            merge(&mut requests, &sidecars, Quantity::plus);
            merge(&mut largest, &requests, Quantity::max);
        }
    }
    merge(&mut total, &largest, Quantity::max);
    let resized = status.and_then(|status| {
        let mut held = parse_list(&status.resources.as_ref()?.requests);
        merge(&mut held, &parse_list(&status.allocated_resources), Quantity::max);
        Some(held)
    });
    for (name, wanted) in pod_level_requests(spec, &total) {
        let none = Some(Quantity::default());
        let held = resized.as_ref().map(|held| held.get(name).copied().unwrap_or(none));
        let amount = match held {
            Some(held) if infeasible => held,
            Some(held) => held.zip(wanted).map(|(held, wanted)| held.max(wanted)),
            None => wanted,
        };
        total.insert(name, amount);
    }
    merge(&mut total, &parse_list(&spec.overhead), Quantity::plus);
    to_scheduler_units(&total)
}

/// Returns the pod-level requests. An omitted request defaults to its limit, unless containers
/// request the resource and it can be overcommitted (`pkg/apis/core/v1/defaults.go`,
/// defaultPodRequests).
fn pod_level_requests<'a>(spec: &'a PodSpec, containers: &QuantityMap<'a>) -> QuantityMap<'a> {
    let huge = |name: &str| name.starts_with("hugepages-");
    let mut requests = parse_list(&spec.resources.requests);
    for (name, text) in &spec.resources.limits {
        if huge(name) || !containers.contains_key(name.as_str()) {
            requests.entry(name).or_insert_with(|| parse_quantity(text));
        }
    }
    requests.retain(|name, _| matches!(*name, "cpu" | "memory") || huge(name));
    requests
}

fn to_scheduler_units<'a>(list: &QuantityMap<'a>) -> SchedulerAmounts<'a> {
    list.iter()
        .map(|(name, amount)| {
            (
                *name,
                amount.map(|amount| if *name == "cpu" { amount.milli() } else { amount.value() }),
            )
        })
        .collect()
}

/// Copies amounts, for use as a cache key.
pub(super) fn to_owned(amounts: &SchedulerAmounts<'_>) -> Requests {
    amounts.iter().map(|(name, amount)| ((*name).to_owned(), *amount)).collect()
}

/// Parses a node's allocatable resources.
pub(super) fn parse_allocatable(resources: &ResourceList) -> SchedulerAmounts<'_> {
    to_scheduler_units(&parse_list(resources))
}

/// Adds a pod's requests to a node's total.
pub(super) fn add_requests<'a>(sum: &mut SchedulerAmounts<'a>, requests: &SchedulerAmounts<'a>) {
    for (name, amount) in requests {
        sum.entry(name)
            .and_modify(|present| *present = present.zip(*amount).map(|(a, b)| a.saturating_add(b)))
            .or_insert(*amount);
    }
}

/// Subtracts a pod's requests from a node's total. Returns false if the total is unknown or
/// saturated, and must be recomputed from the remaining pods.
pub(super) fn subtract_requests<'a>(
    sum: &mut SchedulerAmounts<'a>,
    requests: &SchedulerAmounts<'a>,
) -> bool {
    let is_exact = |amount: Option<i128>| {
        amount.is_some_and(|amount| (i128::MIN + 1..i128::MAX).contains(&amount))
    };
    if !requests.keys().all(|name| is_exact(sum.get(name).copied().flatten())) {
        return false;
    }
    for (name, amount) in requests {
        if let (Some(Some(present)), Some(amount)) = (sum.get_mut(name), amount) {
            *present -= amount;
        }
    }
    true
}

/// Returns whether the scheduler checks a resource: CPU, memory, ephemeral storage or a scalar
/// resource (`pkg/scheduler/util/utils.go`, IsScalarResourceName).
fn is_checked_resource(name: &str) -> bool {
    matches!(name, "cpu" | "memory" | "ephemeral-storage")
        || name.contains('/')
        || name.starts_with("hugepages-")
        || name.starts_with("attachable-volumes-")
}

/// Rejects a node that lacks a pod slot or any requested resource. Zero requests are not checked.
pub(super) fn filter(
    node: &NodeState<'_>,
    requests: &SchedulerAmounts<'_>,
    classes: &[DeviceClass],
) -> Decision {
    let mut refused = Rejection {
        message: String::new(),
        plugin: PLUGIN,
        resolvable: true,
        insufficient: Vec::new(),
    };
    let mut unknown = None;
    match node.allocatable.get("pods") {
        None if node.allocatable.is_empty() => {
            unknown = Some(Undecided {
                missing: Some(MISSING_NODE_STATUS),
                ..MISSING_NODE_STATUS.to_string().into()
            })
        }
        Some(Some(slots)) if node.pod_count().saturating_add(1) > *slots => {
            refused.insufficient.push("pods".to_owned())
        }
        Some(Some(_)) => {}
        Some(None) | None => {
            let what = format!("how many pods node {} takes", node.name());
            unknown = Some(format!("{what}: its allocatable pods are not stated").into())
        }
    }
    for (name, wanted) in requests
        .iter()
        .filter(|(name, _)| is_checked_resource(name) && !is_device_class_resource(name))
    {
        let allocatable =
            if node.allocatable.is_empty() { None } else { amount_of(&node.allocatable, name) };
        let used = amount_of(&node.requested, name);
        match (*wanted, allocatable, used) {
            (Some(wanted), ..) if wanted <= 0 => {}
            (Some(_), Some(0), _) if is_provided_by_class(classes, name) => {
                unknown.get_or_insert_with(|| {
                    format!(
                        "whether a device of the class for {name} is free on node {}",
                        node.name()
                    )
                    .into()
                });
            }
            (Some(wanted), Some(allocatable), _) if wanted > allocatable => {
                refused.insufficient.push((*name).to_owned());
                // The request exceeds the node's total capacity, so preemption cannot help.
                refused.resolvable = false;
            }
            (Some(wanted), Some(allocatable), Some(used))
                if wanted > allocatable.saturating_sub(used) =>
            {
                refused.insufficient.push((*name).to_owned())
            }
            (Some(_), Some(_), Some(_)) => {}
            _ => {
                unknown.get_or_insert_with(|| {
                    format!(
                        "whether node {} has room: a quantity of {name} is missing or cannot be \
                            read",
                        node.name()
                    )
                    .into()
                });
            }
        }
    }
    match unknown {
        _ if !refused.insufficient.is_empty() => {
            let messages = refused.insufficient.iter().map(|resource| match resource.as_str() {
                "pods" => "Too many pods".to_owned(),
                _ => format!("Insufficient {resource}"),
            });
            refused.message = messages.collect::<Vec<_>>().join(", ");
            Decision::Refused(refused)
        }
        Some(unknown) => Decision::Unknown(unknown),
        None => Decision::Fits,
    }
}

/// Returns whether one of the DeviceClasses provides an extended resource.
pub(super) fn is_provided_by_class(classes: &[DeviceClass], resource: &str) -> bool {
    let mut names = classes.iter().filter_map(|class| class.spec.extended_resource_name.as_deref());
    names.any(|name| name == resource)
}

/// Returns whether a node has less of a resource than a pod requests.
pub(crate) fn is_too_small(node: &Node, spec: &PodSpec) -> bool {
    matches!(capacity_for(node, spec), Some((0, _)))
}

/// Returns how many such pods an empty node holds, and the resource that limits them. Returns `None`
/// if the pod requests nothing, or if the node's size is unknown.
pub(super) fn capacity_for(node: &Node, spec: &PodSpec) -> Option<(i128, String)> {
    let allocatable = parse_allocatable(&node.status.allocatable);
    if allocatable.is_empty() {
        return None;
    }
    let mut wanted = requests(spec);
    wanted.retain(|(name, amount)| *amount > 0 && is_checked_resource(name));
    let counts = wanted.into_iter().filter_map(|(name, amount)| {
        Some((amount_of(&allocatable, &name)?.max(0) / i128::from(amount), name))
    });
    counts.min()
}

/// The requests of some pods, added up.
#[derive(Clone, Debug, Default)]
pub(crate) struct Demand<'a> {
    requests: SchedulerAmounts<'a>,
    pods: i128,
}

impl<'a> Demand<'a> {
    pub(crate) fn of_pod(pod: &'a Pod) -> Self {
        Self { requests: pod_requests(&pod.spec, Some(&pod.status)), pods: 1 }
    }

    pub(crate) fn of_spec(spec: &'a PodSpec) -> Self {
        Self { requests: pod_requests(spec, None), pods: 1 }
    }

    pub(crate) fn add(&mut self, other: &Self) {
        add_requests(&mut self.requests, &other.requests);
        self.pods += other.pods;
    }
}

/// Returns whether a node has room for the `wanted` pods beside the `present` ones. An amount that is
/// not known counts as enough.
pub(crate) fn has_room<'a>(node: &Node, present: &Demand<'a>, wanted: &Demand<'a>) -> bool {
    let mut total = present.clone();
    total.add(wanted);

    let allocatable = parse_allocatable(&node.status.allocatable);
    let exceeds = |name: &str, amount: Option<i128>| {
        let limit = allocatable.get(name).copied().flatten();
        amount.zip(limit).is_some_and(|(amount, limit)| amount > limit)
    };
    let mut requested = wanted.requests.iter().filter(|(_, amount)| **amount > Some(0));
    !exceeds("pods", Some(total.pods))
        && !requested.any(|(name, _)| exceeds(name, amount_of(&total.requests, name)))
}

/// Returns the nodes that are too small for a pod. It checks only one node of each size.
pub(crate) fn nodes_too_small<'n>(snapshot: &'n Snapshot, spec: &PodSpec) -> Vec<&'n Node> {
    let (nodes, sizes) = (snapshot.nodes.loaded(), snapshot.nodes.cached_summary(group_by_size));
    let small = sizes.iter().filter(|group| is_too_small(&nodes[group[0]], spec));
    small.flatten().map(|index| &nodes[*index]).collect()
}

/// Groups the indexes of nodes that share their list of allocatable resources.
fn group_by_size(nodes: &[Node]) -> Vec<Vec<usize>> {
    let mut groups: foldhash::HashMap<usize, Vec<usize>> = foldhash::HashMap::default();
    for (index, node) in nodes.iter().enumerate() {
        groups.entry(address_of::<ResourceList>(&node.status.allocatable)).or_default().push(index);
    }
    let mut groups: Vec<Vec<usize>> = groups.into_values().collect();
    groups.sort_unstable();
    groups
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results, pod};
    use super::*;

    #[test]
    fn room_counts_running_and_added_pods() {
        let snapshot = cluster("node a {status: {allocatable: {cpu: 3, pods: 4}}}");
        let node = &snapshot.nodes.loaded()[0];
        let one = pod("{spec: {containers: [{name: c, resources: {requests: {cpu: 1}}}]}}");
        let free = pod("{spec: {containers: [{name: c}]}}");
        let fits = |added: usize, new: &Pod| {
            let mut present = Demand::of_pod(&one);
            (0..added).for_each(|_| present.add(&Demand::of_spec(&one.spec)));
            has_room(node, &present, &Demand::of_spec(&new.spec))
        };
        assert_eq!([fits(1, &one), fits(2, &one)], [true, false]);
        assert_eq!([fits(2, &free), fits(3, &free)], [true, false]);
    }

    #[test]
    fn the_scarcest_resource_limits_the_capacity() {
        let snapshot = cluster("node a {status: {allocatable: {cpu: 8, memory: 2Gi, pods: 4}}}");
        let capacity = |requests: &str| {
            let pod = pod(&format!(
                "{{spec: {{containers: [{{name: c, resources: {{requests: {{{requests}}}}}}}]}}}}"
            ));
            capacity_for(&snapshot.nodes.loaded()[0], &pod.spec)
        };
        assert_eq!(capacity("cpu: 1, memory: 1Gi"), Some((2, "memory".to_owned())));
        assert_eq!(capacity("cpu: 9, memory: 1Gi"), Some((0, "cpu".to_owned())));
        assert_eq!(capacity("nvidia.com/gpu: 1"), Some((0, "nvidia.com/gpu".to_owned())));
    }

    fn requests(spec: &str, status: &str) -> Vec<(String, Option<i128>)> {
        let pod = pod(&format!("{{spec: {{{spec}}}, status: {{{status}}}}}"));
        let status = (!status.is_empty()).then_some(&pod.status);
        pod_requests(&pod.spec, status)
            .into_iter()
            .map(|(name, amount)| (name.to_owned(), amount))
            .collect()
    }

    #[test]
    fn computes_effective_pod_requests() {
        let side = "{name: s, restartPolicy: Always, resources: {requests: {cpu: 2}}}";
        let once = |cpu: &str| format!("{{name: o, resources: {{requests: {{cpu: {cpu}}}}}}}");
        let main = "containers: [{name: a, resources: {requests: {cpu: 1}}}, {name: b, resources: \
            {limits: {cpu: 500m}, requests: {}}}]";
        let pod_level = |resources: &str| format!("resources: {{{resources}}}, {main}");
        for (spec, cpu) in [
            (main.to_owned(), 1500),
            (format!("{main}, initContainers: [{}]", once("1")), 1500),
            (format!("{main}, initContainers: [{}]", once("4")), 4000),
            (format!("{main}, initContainers: [{side}, {}]", once("3")), 5000),
            (format!("{main}, initContainers: [{}, {side}]", once("3")), 3500),
            (format!("{main}, initContainers: [{side}, {side}]"), 5500),
            (format!("{main}, overhead: {{cpu: 250m}}"), 1750),
            (pod_level("requests: {cpu: 4}"), 4000),
            (pod_level("requests: {cpu: 4}, limits: {cpu: 8}"), 4000),
            (pod_level("limits: {cpu: 8}"), 1500),
            (format!("overhead: {{cpu: 1}}, {}", pod_level("requests: {cpu: 1}")), 2000),
            ("resources: {limits: {cpu: 8}}, containers: [{name: a}]".to_owned(), 8000),
            (
                "containers: [{name: a, resources: {requests: {cpu: 0}, limits: {cpu: 1}}}]"
                    .to_owned(),
                0,
            ),
            ("containers: [{name: a, resources: {requests: {cpu: 0.0001}}}]".to_owned(), 1),
        ] {
            assert_eq!(requests(&spec, ""), [("cpu".to_owned(), Some(cpu))], "{spec}");
        }
    }

    #[test]
    fn a_resize_in_place_reserves_the_largest() {
        let spec = "containers: [{name: a, resources: {requests: {cpu: 2}}}]";
        for (status, cpu) in [
            (
                "containerStatuses: [{name: a, resources: {requests: {cpu: 3}}, \
                    allocatedResources: {cpu: 1}}]",
                3000,
            ),
            (
                "containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, \
                    allocatedResources: {cpu: 4}}]",
                4000,
            ),
            (
                "containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, \
                    allocatedResources: {cpu: 1}}]",
                2000,
            ),
            ("containerStatuses: [{name: b, resources: {requests: {cpu: 3}}}]", 2000),
            ("containerStatuses: [{name: a, allocatedResources: {cpu: 3}}]", 2000),
            (
                "conditions: [{type: PodResizePending, reason: Infeasible}], containerStatuses: \
                    [{name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}]",
                1000,
            ),
        ] {
            assert_eq!(requests(spec, status), [("cpu".to_owned(), Some(cpu))], "{status}");
        }
    }

    #[test]
    fn a_resize_of_the_whole_pod_reserves_the_largest() {
        let spec = "resources: {requests: {cpu: 2}}, containers: [{name: a}]";
        let infeasible = "conditions: [{type: PodResizePending, reason: Infeasible}], resources: \
            {requests: {cpu: 1}}";
        for (status, cpu) in [
            ("resources: {requests: {cpu: 8}}, allocatedResources: {cpu: 8}", 8000),
            ("resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 3}", 3000),
            ("resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}", 2000),
            ("allocatedResources: {cpu: 8}", 2000),
            (infeasible, 1000),
        ] {
            assert_eq!(requests(spec, status), [("cpu".to_owned(), Some(cpu))], "{status}");
        }
    }

    fn node_with_one_pod(allocatable: &str) -> String {
        format!(
            "node a {{status: {{allocatable: {{{allocatable}}}}}}}\npod d/x @a {{spec: \
                {{containers: [{{name: c, resources: {{requests: {{cpu: 1500m, memory: 1Gi, \
                x/y: 1}}}}}}]}}}}"
        )
    }

    fn pod_with_cpu(cpu: &str) -> String {
        format!("{{spec: {{containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]}}}}")
    }

    #[test]
    fn rejects_insufficient_resources() {
        let usual = "cpu: 2, memory: 2Gi, pods: 2, x/y: 2";
        for (allocatable, wanted, expected) in [
            (usual, "cpu: 500m, memory: 1Gi, x/y: 1", "fits"),
            (usual, "cpu: 501m", "Insufficient cpu"),
            (usual, "cpu: 501m, memory: 1Gi, x/y: 2", "Insufficient cpu, Insufficient x/y"),
            (usual, "memory: 1073741825", "Insufficient memory"),
            (usual, "x/z: 1", "Insufficient x/z"),
            (usual, "ephemeral-storage: 1", "Insufficient ephemeral-storage"),
            (usual, "x/z: 0, hugepages-2Mi: 0, cpu: 0", "fits"),
            (usual, "hugepages-2Mi: 2Mi", "Insufficient hugepages-2Mi"),
            (usual, "storage: 5", "fits"),
            (
                usual,
                "cpu: lots",
                "? whether node a has room: a quantity of cpu is missing or cannot be read",
            ),
            (usual, "cpu: lots, memory: 3Gi", "Insufficient memory"),
            ("cpu: 1, memory: 8Gi, pods: 9", "cpu: 0", "fits"),
            ("cpu: 1, memory: 8Gi, pods: 9", "cpu: 1m", "Insufficient cpu"),
            ("cpu: 2, memory: 2Gi, pods: 1", "", "Too many pods"),
            ("cpu: 2, memory: 2Gi, pods: 1", "cpu: 1", "Too many pods, Insufficient cpu"),
            (
                "cpu: 2, memory: 2Gi",
                "",
                "? how many pods node a takes: its allocatable pods are not stated",
            ),
            ("", "cpu: 1", "? some nodes came without their status"),
            (
                "cpu: much, pods: 5",
                "cpu: 1",
                "? whether node a has room: a quantity of cpu is missing or cannot be read",
            ),
        ] {
            let pod = format!(
                "{{spec: {{containers: [{{name: c, resources: {{requests: {{{wanted}}}}}}}]}}}}"
            );
            assert_eq!(
                filter_results(&cluster(&node_with_one_pod(allocatable)), &pod),
                [expected],
                "{allocatable} | {wanted}"
            );
        }
        // A request above the node's capacity is rejected even if current usage is unknown.
        let there = cluster(&format!("node a\npod d/x @a {}", pod_with_cpu("lots")));
        assert_eq!(filter_results(&there, &pod_with_cpu("5")), ["Insufficient cpu"]);
        assert!(
            filter_results(&there, &pod_with_cpu("4"))[0].starts_with("? whether node a has room")
        );
    }

    #[test]
    fn an_unlisted_amount_is_zero_and_an_invalid_one_is_unknown() {
        let amounts: SchedulerAmounts<'_> =
            [("cpu", Some(250)), ("memory", None)].into_iter().collect();
        let found = ["cpu", "memory", "gpu"].map(|name| amount_of(&amounts, name));
        assert_eq!(found, [Some(250), None, Some(0)]);
    }

    #[test]
    fn every_node_of_a_small_size_is_too_small() {
        let nodes = [("a", 1), ("b", 4), ("c", 1)].map(|(name, cpu)| {
            format!("{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, status: {{allocatable: {{cpu: '{cpu}'}}}}}}")
        });
        let snapshot = crate::kubernetes::testing::snapshot(&nodes.join("\n---\n"));
        let pod = pod("{spec: {containers: [{name: app, resources: {requests: {cpu: '2'}}}]}}");
        let small = nodes_too_small(&snapshot, &pod.spec);
        let names: Vec<&str> = small.iter().map(|node| node.metadata.name.as_str()).collect();
        assert_eq!(names, ["a", "c"]);
    }
}
