//! Records what works on a node before its maintenance, and names what it lacks afterwards.
//!
//! A kubelet reports Ready long before the DaemonSets and the devices of its node are back. After a
//! short reboot, its pods even keep their old status for a few seconds.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::cluster::objects::{Node, Pod, ResourceList, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::accelerators::{device_family, is_accelerator};
use crate::kubernetes::health;
use crate::kubernetes::quantity::Quantity;
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};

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
}

/// A node as it is now.
#[derive(Clone, Copy)]
pub(crate) struct NodeView<'a> {
    /// Has the pods of the node, and the DaemonSets.
    pub snapshot: &'a Snapshot,
    pub node: &'a Node,
    /// Its `status.capacity`. It is needed only if [`has_device_modes`] holds.
    pub capacity: &'a ResourceList,
}

/// The state in which a node returns from its work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Return {
    Running,
    Rebooted,
    /// The node is new, and may have another size.
    Replaced,
}

impl Inventory {
    pub(crate) fn of(view: NodeView<'_>) -> Self {
        let ready = view.daemon_pods().filter(|(_, pod)| health::is_serving(view.snapshot, pod));
        let resources = view.node.status.allocatable.keys().filter(|name| {
            is_extended(name) && device_family(name).is_none() && view.allocatable(name) > 0
        });
        Self {
            daemon_sets: ready.map(|(name, pod)| (name, containers_checksum(pod))).collect(),
            accelerators: view.accelerators(),
            resources: resources.map(ToString::to_string).collect(),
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

    pub(crate) fn has_daemon_sets(&self) -> bool {
        !self.daemon_sets.is_empty()
    }

    pub(crate) fn has_accelerators(&self) -> bool {
        !self.accelerators.is_empty()
    }

    /// Names each device and DaemonSet that is not back.
    pub(crate) fn missing(&self, view: NodeView<'_>, how: Return) -> Vec<String> {
        if !view.node.is_ready() {
            return vec!["its Ready condition".to_owned()];
        }
        let mut missing = self.missing_devices(view, how);
        let pods: Vec<(String, &Pod)> = view.daemon_pods().collect();
        for (name, before) in &self.daemon_sets {
            let is_back = pods.iter().any(|(own, pod)| {
                let is_stale = *before != 0 && containers_checksum(pod) == *before;
                own == name
                    && health::is_serving(view.snapshot, pod)
                    && !(how == Return::Rebooted && is_stale)
            });
            if let Some((namespace, name)) = name.split_once('/')
                && !is_back
                && view.is_selected_by(namespace, name)
            {
                missing.push(format!("DaemonSet {name}"));
            }
        }
        missing
    }

    fn missing_devices(&self, view: NodeView<'_>, how: Return) -> Vec<String> {
        let now = view.accelerators();
        if how == Return::Replaced {
            let lacks_any = self.has_accelerators() && now.is_empty();
            return lacks_any.then(|| "an accelerator".to_owned()).into_iter().collect();
        }

        let mut missing = Vec::new();
        // Other kinds of accelerators, such as other MIG profiles, have other numbers.
        if now.keys().all(|name| self.accelerators.contains_key(name)) {
            for (name, before) in &self.accelerators {
                let count = now.get(name).copied().unwrap_or(0);
                if count < *before {
                    missing.push(format!("{} of {before} {name}", before - count));
                }
            }
        }
        missing.extend(self.resources.iter().filter(|name| view.allocatable(name) == 0).cloned());
        missing
    }
}

/// Returns whether a node offers one device in several modes, as GPUStack's plugin does.
pub(crate) fn has_device_modes(node: &Node) -> bool {
    accelerator_names(node).any(|name| modes_of(node, name).count() > 1)
}

fn accelerator_names(node: &Node) -> impl Iterator<Item = &str> {
    node.status.allocatable.keys().map(|name| name.as_str()).filter(|name| is_accelerator(name))
}

fn modes_of<'a>(node: &'a Node, name: &'a str) -> impl Iterator<Item = &'a str> {
    accelerator_names(node).filter(move |other| device_family(other) == device_family(name))
}

/// Returns whether a resource is an extended one (`pkg/apis/core/v1/helper/helpers.go`,
/// IsExtendedResourceName).
fn is_extended(name: &str) -> bool {
    name.contains('/') && !name.contains("kubernetes.io/")
}

fn amount(resources: &ResourceList, name: &str) -> i64 {
    let quantity = resources.get(name).and_then(|text| Quantity::try_from(text).ok());
    quantity.map_or(0, |quantity| quantity.value().try_into().unwrap_or(i64::MAX))
}

/// Identifies the current run of a pod's containers without comparing clocks.
fn containers_checksum(pod: &Pod) -> u32 {
    let statuses = pod.status.container_statuses.iter();
    let runs: Vec<_> =
        statuses.map(|own| (own.restart_count, own.times.running_since.get())).collect();
    if runs.is_empty() {
        return 0;
    }
    checksum(&serde_json::json!([pod.metadata.uid, runs]).to_string())
}

impl<'a> NodeView<'a> {
    fn allocatable(&self, name: &str) -> i64 {
        amount(&self.node.status.allocatable, name)
    }

    /// Counts the working accelerators of each kind that has some.
    fn accelerators(&self) -> BTreeMap<String, i64> {
        let mut counts = BTreeMap::new();
        for name in accelerator_names(self.node) {
            let modes: Vec<&str> = modes_of(self.node, name).collect();
            // A pod that takes a device in one mode lowers `allocatable` in the others.
            let is_offered_in_modes =
                modes.len() > 1 && modes.iter().any(|mode| self.allocatable(mode) > 0);
            let count = if is_offered_in_modes {
                amount(self.capacity, name)
            } else {
                self.allocatable(name)
            };
            if count > 0 {
                counts.insert(name.to_owned(), count);
            }
        }
        counts
    }

    fn daemon_pods(&self) -> impl Iterator<Item = (String, &'a Pod)> + use<'a> {
        self.snapshot.pods.loaded_on_node(&self.node.metadata.name).filter_map(|pod| {
            let owner =
                pod.metadata.controller().filter(|owner| owner.kind == WorkloadKind::DaemonSet)?;
            Some((format!("{}/{}", pod.metadata.namespace, owner.name), pod))
        })
    }

    /// Returns whether a DaemonSet still wants a pod on the node, or may.
    fn is_selected_by(&self, namespace: &str, name: &str) -> bool {
        match self.snapshot.daemon_sets.find(namespace, name) {
            Some(set) if set.metadata.is_terminating() => false,
            Some(set) => {
                let constraints = NodeConstraints::from_spec(&set.spec.template.spec);
                let decision = scheduling::could_ever_run(self.snapshot, self.node, &constraints);
                !matches!(decision, Decision::Refused(_))
            }
            None => self.snapshot.daemon_sets.in_namespace(namespace).is_err(),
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

    fn missing(before: &Snapshot, after: &Snapshot, how: Return) -> Vec<String> {
        let capacity = before.nodes.loaded()[0].status.allocatable.clone();
        let view = |snapshot| NodeView {
            snapshot,
            node: &snapshot.nodes.loaded()[0],
            capacity: &capacity,
        };
        Inventory::of(view(before)).missing(view(after), how)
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
            ("True", "False", 1, &moved, Return::Rebooted, false),
        ] {
            let (before, after) =
                (cluster("", was_ready, 0, set), cluster("", is_ready, restarts, set));
            let expected = if is_missing { vec!["DaemonSet ingress"] } else { vec![] };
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
