//! Records what works on a node before its maintenance, and names what it lacks afterwards.
//!
//! A kubelet reports Ready long before the DaemonSets and the devices of its node are back. After a
//! short reboot, its pods even keep their old status for a few seconds.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::cluster::objects::{Node, Pod, ResourceList, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::accelerators::{device_family, is_accelerator};
use crate::kubernetes::quantity::Quantity;
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::workloads::replica_set;
use crate::kubernetes::{autoscaling, health};

use super::records::checksum;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Inventory {
    /// The DaemonSets that were Ready, as `namespace/name`. Each has a checksum of its containers
    /// before the latest work, or 0 if it had none.
    daemon_sets: BTreeMap<String, u32>,
    accelerators: BTreeMap<String, i64>,
    /// The other extended resources that were above 0.
    resources: BTreeSet<String>,
    /// The label that names its pool, as `key=value`. Older records lack it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pool: Option<String>,
}

/// A node as it is now.
#[derive(Clone, Copy)]
pub(crate) struct NodeView<'a> {
    /// Has the pods of the node, and the DaemonSets.
    pub snapshot: &'a Snapshot,
    pub node: &'a Node,
}

/// The state in which a node returns from its work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Return {
    Running,
    Rebooted,
    /// The node is new, and may have another size.
    Replaced,
}

/// How a node differs from its inventory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Comparison {
    /// The DaemonSets and devices that the run waits for.
    pub missing: Vec<Lack>,
    /// The changes that may be intended, as after a new kernel. Each is a clause.
    pub changes: Vec<String>,
}

/// A DaemonSet or a device that is not back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lack {
    pub name: String,
    /// The state of a DaemonSet's pod.
    pub state: Option<String>,
}

impl Lack {
    pub(crate) fn new(name: impl Into<String>) -> Self {
        Self { name: name.into(), state: None }
    }

    pub(crate) fn with_state(&self) -> String {
        match &self.state {
            Some(state) => format!("{} ({state})", self.name),
            None => self.name.clone(),
        }
    }
}

impl Inventory {
    pub(crate) fn of(view: NodeView<'_>) -> Self {
        let ready = view.daemon_pods().filter(|(_, pod)| health::is_serving(view.snapshot, pod));
        let resources = view.node.status.allocatable.keys().filter(|name| {
            is_extended(name) && device_family(name).is_none() && allocatable(view.node, name) > 0
        });
        Self {
            daemon_sets: ready.map(|(name, pod)| (name, containers_checksum(pod))).collect(),
            accelerators: working_accelerators(view.node),
            resources: resources.map(ToString::to_string).collect(),
            pool: autoscaling::pool_label(view.node),
        }
    }

    /// Notes the containers that run before another attempt. What is expected stays the same,
    /// because the failed work may have broken it.
    pub(crate) fn note_containers(&mut self, view: NodeView<'_>) {
        for (name, pod) in view.daemon_pods() {
            if let Some(known) = self.daemon_sets.get_mut(&name) {
                *known = containers_checksum(pod);
            }
        }
    }

    /// Returns it without the checksums, so that nodes of one kind have equal ones.
    pub(crate) fn without_checksums(&self) -> Self {
        let daemon_sets = self.daemon_sets.keys().map(|name| (name.clone(), 0)).collect();
        Self { daemon_sets, ..self.clone() }
    }

    pub(crate) fn only_accelerators(&self) -> Self {
        Self { accelerators: self.accelerators.clone(), ..Self::default() }
    }

    pub(crate) fn has_daemon_sets(&self) -> bool {
        !self.daemon_sets.is_empty()
    }

    pub(crate) fn has_accelerators(&self) -> bool {
        !self.accelerators.is_empty()
    }

    /// Returns whether it has accelerators, and the node has none at all.
    pub(crate) fn lacks_all_accelerators(&self, node: &Node) -> bool {
        self.has_accelerators() && working_accelerators(node).is_empty()
    }

    pub(crate) fn compare(&self, view: NodeView<'_>, how: Return) -> Comparison {
        let mut result = Comparison::default();
        if !view.node.is_ready() {
            result.missing.push(Lack::new("its Ready condition"));
            return result;
        }
        self.compare_devices(view.node, how, &mut result);

        let pods: Vec<(String, &Pod)> = view.daemon_pods().collect();
        for (name, before) in &self.daemon_sets {
            let own: Vec<&Pod> =
                pods.iter().filter(|(set, _)| set == name).map(|(_, pod)| *pod).collect();
            let is_stale = |pod: &Pod| {
                how == Return::Rebooted && *before != 0 && containers_checksum(pod) == *before
            };
            if own.iter().any(|pod| health::is_serving(view.snapshot, pod) && !is_stale(pod)) {
                continue;
            }

            // A pod stays on its node, whatever taints that has gained since.
            let active = own.iter().find(|pod| replica_set::is_active(pod));
            match view.expectation(name) {
                Expectation::Deleted => {}
                Expectation::NoPod if active.is_none() => {
                    result.changes.push(format!("DaemonSet {name} no longer runs"));
                }
                Expectation::NoPod | Expectation::Pod => {
                    let pod = active.or(own.first());
                    let state =
                        pod.map_or("it has no pod there".to_owned(), |pod| describe_state(pod));
                    result
                        .missing
                        .push(Lack { name: format!("DaemonSet {name}"), state: Some(state) });
                }
            }
        }
        result
    }

    fn compare_devices(&self, node: &Node, how: Return, result: &mut Comparison) {
        let now = working_accelerators(node);
        // Other kinds of accelerators, such as other MIG profiles, have other numbers.
        let has_other_kinds = now.keys().any(|name| !self.accelerators.contains_key(name));
        if has_other_kinds && self.has_accelerators() {
            let list = |counts: &BTreeMap<String, i64>| {
                counts.keys().cloned().collect::<Vec<_>>().join(", ")
            };
            let (new, old) = (list(&now), list(&self.accelerators));
            result.changes.push(format!("the accelerators are {new} instead of {old}"));
        }
        if how == Return::Replaced {
            if self.lacks_all_accelerators(node) {
                result.missing.push(Lack::new("an accelerator"));
            }
            return;
        }

        if !has_other_kinds {
            for (name, before) in &self.accelerators {
                let count = now.get(name).copied().unwrap_or(0);
                if count < *before {
                    result
                        .missing
                        .push(Lack::new(format!("{} of {before} {name}", before - count)));
                }
            }
        }
        let lost = self.resources.iter().filter(|name| allocatable(node, name) == 0);
        result.missing.extend(lost.map(Lack::new));
    }
}

/// Counts the working accelerators of each kind that has some.
fn working_accelerators(node: &Node) -> BTreeMap<String, i64> {
    let names = node.status.allocatable.keys().map(|name| name.as_str());
    let names: Vec<&str> = names.filter(|name| is_accelerator(name)).collect();

    let mut counts = BTreeMap::new();
    for name in &names {
        // A kubelet keeps a name that no plugin offers any more, with a capacity of 0.
        let modes: Vec<_> = names
            .iter()
            .filter(|other| {
                device_family(other) == device_family(name)
                    && amount(&node.status.capacity, other) > 0
            })
            .collect();
        // With GPUStack's plugin, a pod that takes a device in one mode lowers `allocatable` in the others.
        let is_offered_in_modes =
            modes.len() > 1 && modes.iter().any(|mode| allocatable(node, mode) > 0);
        let count = if is_offered_in_modes {
            amount(&node.status.capacity, name)
        } else {
            allocatable(node, name)
        };
        if count > 0 {
            counts.insert((*name).to_owned(), count);
        }
    }
    counts
}

/// Returns whether a resource is an extended one (`pkg/apis/core/v1/helper/helpers.go`,
/// IsExtendedResourceName).
fn is_extended(name: &str) -> bool {
    name.contains('/') && !name.contains("kubernetes.io/")
}

fn allocatable(node: &Node, name: &str) -> i64 {
    amount(&node.status.allocatable, name)
}

fn amount(resources: &ResourceList, name: &str) -> i64 {
    let quantity = resources.get(name).and_then(|text| Quantity::try_from(text).ok());
    quantity.map_or(0, |quantity| quantity.value().try_into().unwrap_or(i64::MAX))
}

/// Identifies the current run of a pod's containers without comparing clocks. Each new pod of a
/// DaemonSet has a new name.
fn containers_checksum(pod: &Pod) -> u32 {
    let restarts: Vec<_> =
        pod.status.container_statuses.iter().map(|own| own.restart_count).collect();
    if restarts.is_empty() {
        return 0;
    }
    let last_start = pod.status.times.containers_started;
    checksum(&serde_json::json!([pod.metadata.name, last_start, restarts]).to_string())
}

/// Says why a pod does not count as back.
fn describe_state(pod: &Pod) -> String {
    let statuses = pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses);
    let waiting = statuses.filter_map(|status| status.state.waiting.as_ref()).next();
    let state = match waiting {
        _ if pod.metadata.is_terminating() => "is Terminating".to_owned(),
        _ if pod.is_finished() => "has ended".to_owned(),
        Some(waiting) if !waiting.reason.is_empty() => format!("is in {}", waiting.reason),
        _ if health::has_worked(pod) => "has not restarted".to_owned(),
        _ => "is not Ready".to_owned(),
    };
    format!("pod {} {state}", pod.metadata.name)
}

/// The reaction of a DaemonSet to a node that lacks its pod.
enum Expectation {
    /// It creates one, or may.
    Pod,
    NoPod,
    Deleted,
}

impl<'a> NodeView<'a> {
    fn daemon_pods(&self) -> impl Iterator<Item = (String, &'a Pod)> + use<'a> {
        self.snapshot.pods.loaded_on_node(&self.node.metadata.name).filter_map(|pod| {
            let owner =
                pod.metadata.controller().filter(|owner| owner.kind == WorkloadKind::DaemonSet)?;
            Some((format!("{}/{}", pod.metadata.namespace, owner.name), pod))
        })
    }

    /// `set` is `namespace/name`.
    fn expectation(&self, set: &str) -> Expectation {
        let Some((namespace, name)) = set.split_once('/') else { return Expectation::Deleted };
        match self.snapshot.daemon_sets.find(namespace, name) {
            Some(set) if set.metadata.is_terminating() => Expectation::Deleted,
            Some(set) => {
                let constraints = NodeConstraints::from_spec(&set.spec.template.spec);
                match scheduling::could_ever_run(self.snapshot, self.node, &constraints) {
                    Decision::Refused(_) => Expectation::NoPod,
                    _ => Expectation::Pod,
                }
            }
            None if self.snapshot.daemon_sets.in_namespace(namespace).is_err() => Expectation::Pod,
            None => Expectation::Deleted,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    const SET: &str = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: ingress, namespace: d}, spec: {template: {spec: {SELECTOR}}}}";

    fn cluster(allocatable: &str, ready: &str, restarts: u32, set: &str) -> Snapshot {
        snapshot(&format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: a}}, status: {{allocatable: {{{allocatable}}}, \
             conditions: [{{type: Ready, status: 'True'}}]}}}}\n---\n\
             {{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: d, ownerReferences: \
             [{{apiVersion: apps/v1, kind: DaemonSet, name: ingress, controller: true}}]}}, spec: {{nodeName: a}}, \
             status: {{phase: Running, conditions: [{{type: Ready, status: '{ready}'}}], \
             containerStatuses: [{{name: c, ready: true, restartCount: {restarts}}}]}}}}\n---\n{set}"
        ))
    }

    /// The capacity of a name is the larger of its two amounts.
    fn compare(before: &Snapshot, after: &Snapshot, how: Return) -> Comparison {
        let [mut old, mut new] = [before, after].map(|cluster| cluster.nodes.loaded()[0].clone());
        let mut capacity = (*new.status.allocatable).clone();
        for (name, count) in old.status.allocatable.iter() {
            if amount(&capacity, name) < allocatable(&old, name) {
                capacity.insert(name.clone(), count.clone());
            }
        }
        (old.status.capacity, new.status.capacity) =
            (old.status.allocatable.clone(), capacity.into());
        let inventory = Inventory::of(NodeView { snapshot: before, node: &old });
        inventory.compare(NodeView { snapshot: after, node: &new }, how)
    }

    fn missing(before: &Snapshot, after: &Snapshot, how: Return) -> Vec<String> {
        compare(before, after, how).missing.into_iter().map(|lack| lack.name).collect()
    }

    #[test]
    fn another_pod_or_a_later_start_has_another_checksum() {
        let checksum = |name: &str, minute: u8| {
            let state = serde_json::json!({"running": {"startedAt": format!("2026-01-01T00:0{minute}:00Z")}});
            let status =
                serde_json::json!({"containerStatuses": [{"ready": true, "state": state}]});
            let pod = serde_json::json!({"metadata": {"name": name}, "status": status});
            containers_checksum(&serde_json::from_value(pod).unwrap())
        };
        assert_eq!(checksum("old", 0), checksum("old", 0));
        assert_ne!(checksum("old", 0), checksum("new", 0));
        assert_ne!(checksum("old", 0), checksum("old", 1));
    }

    #[test]
    fn a_daemon_set_is_back_once_its_new_containers_are_ready() {
        let (set, moved) =
            (SET.replace("SELECTOR", ""), SET.replace("SELECTOR", "nodeSelector: {a: b}"));
        for (was_ready, is_ready, restarts, set, how, is_missing) in [
            ("True", "True", 1, set.as_str(), Return::Rebooted, false),
            ("True", "True", 0, &set, Return::Rebooted, true),
            ("True", "True", 0, &set, Return::Running, false),
            ("True", "False", 1, &set, Return::Running, true),
            ("True", "False", 0, &set, Return::Replaced, true),
            ("False", "False", 1, &set, Return::Rebooted, false),
            ("True", "False", 1, "", Return::Rebooted, false),
            ("True", "False", 1, &moved, Return::Rebooted, true),
        ] {
            let (before, after) =
                (cluster("", was_ready, 0, set), cluster("", is_ready, restarts, set));
            let expected = if is_missing { vec!["DaemonSet d/ingress"] } else { vec![] };
            assert_eq!(
                missing(&before, &after, how),
                expected,
                "{was_ready} {is_ready} {restarts} {how:?} {set}"
            );
        }
    }

    #[test]
    fn devices_are_back_in_their_earlier_number() {
        const WHOLE: &str = "nvidia.com/gpu: '2'";
        const MODES: &str =
            "nvidia.com/gpu: '1', nvidia.com/gpu.shared: '10', nvidia.com/gpu.sliced.units: '9'";
        for (before, after, how, expected) in [
            (WHOLE, WHOLE, Return::Rebooted, ""),
            (WHOLE, "nvidia.com/gpu: '1'", Return::Rebooted, "1 of 2 nvidia.com/gpu"),
            (WHOLE, "nvidia.com/gpu: '0', nvidia.com/mig-1g.10gb: '1'", Return::Rebooted, ""),
            (WHOLE, "amd.com/gpu: '1'", Return::Replaced, ""),
            (WHOLE, "", Return::Replaced, "an accelerator"),
            (MODES, "nvidia.com/gpu: '1', nvidia.com/gpu.shared: '0'", Return::Rebooted, ""),
            (
                MODES,
                "nvidia.com/gpu: '0', nvidia.com/gpu.shared: '0'",
                Return::Rebooted,
                "1 of 1 nvidia.com/gpu, 10 of 10 nvidia.com/gpu.shared",
            ),
            (
                "nvidia.com/gpu: '0', nvidia.com/gpu.shared: '32'",
                "nvidia.com/gpu: '0', nvidia.com/gpu.shared: '4'",
                Return::Rebooted,
                "28 of 32 nvidia.com/gpu.shared",
            ),
            ("example.com/nic: '4'", "example.com/nic: '1'", Return::Rebooted, ""),
            ("example.com/nic: '4'", "example.com/nic: '0'", Return::Rebooted, "example.com/nic"),
            ("example.com/nic: '4'", "", Return::Replaced, ""),
            ("", "nvidia.com/gpu: '0'", Return::Rebooted, ""),
        ] {
            let (old, new) = (cluster(before, "False", 0, ""), cluster(after, "False", 0, ""));
            assert_eq!(missing(&old, &new, how).join(", "), expected, "{before} to {after}");
        }
    }
}
