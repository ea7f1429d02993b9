//! Lints values that take a DaemonSet off nodes that need it.

use serde_json::json;

use crate::cluster::objects::{self, DaemonSet, Node, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::gpustack::node_agents::{self, NO_VENDOR, NodeAgent};
use crate::kubernetes::scheduling::NodeConstraints;
use crate::values::reader::{MapEntry, YamlData};

use super::switches::is_in_disabled_component;
use super::{ConfiguredChart, Fault, NodeInfo, join_with_and};

/// The DaemonSets of the operator's chart, and the keys that configure them.
pub(super) const OPERATOR_AGENTS: [(NodeAgent, &str); 5] = [
    (NodeAgent::DeviceManager, "deviceManager"),
    (NodeAgent::ModelManager, "modelManager"),
    (NodeAgent::NfsPlugin, "csi-driver-nfs.node"),
    (NodeAgent::S3Plugin, "csi-driver-s3.node"),
    (NodeAgent::NfdWorker, "node-feature-discovery.worker"),
];

/// Labels that only exclude nodes on which the images would not run.
const PLATFORM_LABELS: [&str; 2] = ["kubernetes.io/os", "kubernetes.io/arch"];

/// The label that tells whether a node has accelerators, by which GPUStack's workers are placed.
const ACCELERATOR_LABEL: &str = "feature.gpustack.ai/acceleratable";

/// The default for `worker.gpuVendors` in GPUStack's chart.
const DEFAULT_VENDOR: &str = "nvidia";

/// Maximum number of nodes that a message names.
const MAX_NAMED_NODES: usize = 3;

pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    faults.extend(global_selector_fault(chart));
    let NodeInfo::Snapshot(snapshot) = chart.nodes else { return };

    // The device manager has no selector or affinity of its own.
    for (agent, key) in &OPERATOR_AGENTS[1..] {
        for field in ["nodeSelector", "affinity"] {
            let path = format!("{key}.{field}");
            if let Some(entry) = chart.get(&path)
                && !is_in_disabled_component(chart, &path)
            {
                faults.extend(placement_fault(chart, *agent, &path, entry));
            }
        }
    }
    faults.extend(vendor_faults(chart, snapshot));
}

/// Reports `global.nodeSelector`, which the chart also adds to its DaemonSets
/// (`templates/device-manager/daemonset.yaml`, `templates/model-manager/daemonset.yaml`).
fn global_selector_fault(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let path = "global.nodeSelector";
    let entry = chart.get(path)?;
    let labels = &entry.value.as_map()?.entries;
    if labels.iter().all(|label| label.key == PLATFORM_LABELS[0]) {
        return None;
    }

    let nodes = match chart.nodes {
        NodeInfo::Snapshot(snapshot) => snapshot.nodes.all().ok(),
        _ => None,
    };
    let place = match nodes {
        Some(nodes) => describe_excluded(nodes.iter(), entry)?,
        None if labels.iter().all(|label| PLATFORM_LABELS.contains(&&*label.key)) => return None,
        None => "all other nodes".to_owned(),
    };
    let message = format!("this also takes the device manager and the model manager off {place}");
    let fault = Fault::at(Code::ValuesRemovesComponent, entry.span, path, message)
        .with_rendered("the selector on the chart's DaemonSets, too")
        .with_consequence(format!("those nodes {}", NodeAgent::DeviceManager.describe_loss()));
    Some(fault.with_advice(format!(
        "give each controller its own selector, such as `{}`",
        chart.full_key("worker.nodeSelector")
    )))
}

/// Reports a `nodeSelector` or an `affinity` that excludes nodes on which the agent runs.
pub(super) fn placement_fault(
    chart: &ConfiguredChart<'_>,
    agent: NodeAgent,
    path: &str,
    entry: &MapEntry,
) -> Option<Fault> {
    let NodeInfo::Snapshot(snapshot) = chart.nodes else { return None };
    let place = describe_excluded(nodes_running(snapshot, agent, |_| true).into_iter(), entry)?;
    let message = format!("this takes {} off {place}", agent.title());
    let fault = Fault::at(Code::ValuesRemovesComponent, entry.span, path, message)
        .with_rendered("as written")
        .with_consequence(format!("those nodes {}", agent.describe_loss()));
    Some(fault.with_advice("label those nodes, or remove the key"))
}

/// Reports accelerator vendors that are removed or get another PCI id, if the cluster has them.
fn vendor_faults(chart: &ConfiguredChart<'_>, snapshot: &Snapshot) -> Vec<Fault> {
    let agent = NodeAgent::DeviceManager;
    let Some(table) = chart.get("global.manufacturers") else { return Vec::new() };
    let entries = match &table.value.data {
        YamlData::Map(vendors) => vendors.entries.iter().collect(),
        _ => vec![table],
    };

    let mut faults = Vec::new();
    for entry in entries {
        let is_table = std::ptr::eq(entry, table);
        let nodes = nodes_running(snapshot, agent, |vendor| is_table || vendor == entry.key);
        let lost: Vec<&Node> = match (&entry.value.data, entry.value.find(&["pciVendorID"])) {
            (YamlData::Null, _) => nodes,
            (_, Some(id)) => {
                let id = id.as_str().map_or_else(|| id.to_json().to_string(), str::to_owned);
                let label = format!("feature.node.kubernetes.io/pci-{id}.present");
                let lacks_label = |node: &&Node| !node.metadata.labels.contains_key(&*label);
                // Without DaemonSets, the vendor's nodes are not known.
                let is_known = snapshot.daemon_sets.all().is_ok();
                nodes.into_iter().filter(|node| is_known && lacks_label(node)).collect()
            }
            _ => Vec::new(),
        };
        let Some(place) = describe_nodes(&lost) else { continue };
        let mut path = "global.manufacturers".to_owned();
        if !is_table {
            path = format!("{path}.{}", entry.key);
        }
        let message = format!("this takes {} off {place}", agent.title());
        let fault = Fault::at(Code::ValuesRemovesComponent, entry.span, path, message)
            .with_consequence(format!("those nodes {}", agent.describe_loss()));
        faults.push(fault.with_advice("remove the key"));
    }
    faults
}

/// Returns the nodes that the agent's DaemonSets select, for the vendors that `is_wanted` accepts.
/// If the DaemonSets were not read, it returns the nodes on which the chart would run them.
pub(super) fn nodes_running(
    snapshot: &Snapshot,
    agent: NodeAgent,
    is_wanted: impl Fn(&str) -> bool,
) -> Vec<&Node> {
    let nodes = snapshot.nodes.loaded().iter();
    let Ok(sets) = snapshot.daemon_sets.all() else {
        let has_worker = |node: &&Node| match node.metadata.labels.get_str(ACCELERATOR_LABEL) {
            Some("false") => is_wanted(NO_VENDOR),
            Some(_) => is_wanted(DEFAULT_VENDOR),
            None => false,
        };
        return nodes.filter(|node| agent != NodeAgent::Worker || has_worker(node)).collect();
    };
    let is_agent = |set: &&DaemonSet| {
        NodeAgent::from_daemon_set(set) == Some(agent) && is_wanted(node_agents::vendor(set))
    };
    let specs = sets.iter().filter(is_agent).map(|set| &set.spec.template.spec);
    let constraints: Vec<_> = specs.map(|spec| NodeConstraints::from_spec(spec)).collect();
    nodes.filter(|node| constraints.iter().any(|known| known.matches(node))).collect()
}

/// Names the nodes that a `nodeSelector` or `affinity` entry excludes, if there are any.
fn describe_excluded<'n>(
    nodes: impl Iterator<Item = &'n Node>,
    entry: &MapEntry,
) -> Option<String> {
    let mut value = entry.value.to_json();
    // Null removes a default.
    value.as_object_mut()?.retain(|_, field| !field.is_null());
    let spec: PodSpec = objects::from_json(&json!({&entry.key: value})).ok()?;
    let constraints = NodeConstraints::from_spec(&spec);
    let excluded: Vec<&Node> = nodes.filter(|node| !constraints.matches(node)).collect();
    describe_nodes(&excluded)
}

/// Names the first nodes and counts the others. Returns `None` if there are none.
pub(super) fn describe_nodes(nodes: &[&Node]) -> Option<String> {
    let more = format!("{} more nodes", nodes.len().saturating_sub(MAX_NAMED_NODES - 1));
    let mut names: Vec<&str> = nodes.iter().map(|node| node.metadata.name.as_str()).collect();
    if names.len() > MAX_NAMED_NODES {
        names.truncate(MAX_NAMED_NODES - 1);
        names.push(&more);
    }
    (!names.is_empty()).then(|| join_with_and(&names))
}

#[cfg(test)]
mod tests {
    use crate::kubernetes::testing::snapshot;
    use crate::values::lint::{NodeInfo, lint_all};
    use crate::values::reader::Values;
    use crate::values::source::SourceFile;

    const CLUSTER: &str = "
{apiVersion: v1, kind: Node, metadata: {name: cpu-1, labels: {pool: infra, all: 'yes'}}}
---
{apiVersion: v1, kind: Node, metadata: {name: gpu-1, labels: {gpu: amd, all: 'yes'}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: worker-amd, namespace: ai, labels: {gpustack.io/runtime: amd}}
spec: {template: {spec: {nodeSelector: {gpu: amd}}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: nfs, namespace: ai, labels: {app.kubernetes.io/name: csi-driver-nfs}}
";

    fn removals(text: &str) -> Vec<String> {
        let values = Values::read(vec![SourceFile::from_text("values.yaml", text)]).unwrap();
        let faults = lint_all(&[values], NodeInfo::Snapshot(&snapshot(CLUSTER)));
        let messages = faults.into_iter().map(|fault| fault.message);
        messages.filter(|message| message.contains(" off ")).collect()
    }

    #[test]
    fn names_the_nodes_that_lose_a_daemon_set() {
        assert_eq!(
            removals("global: {nodeSelector: {pool: infra}}"),
            ["this also takes the device manager and the model manager off gpu-1"]
        );
        assert_eq!(
            removals("csi-driver-nfs: {node: {nodeSelector: {gpu: amd}}}"),
            ["this takes the NFS driver's node plugin off cpu-1"]
        );
        assert_eq!(
            removals("worker: {gpuVendors: [nvidia]}"),
            ["this takes GPUStack's worker off gpu-1"]
        );
    }

    #[test]
    fn values_that_exclude_no_such_node_are_not_reported() {
        for text in [
            "global: {nodeSelector: {all: 'yes'}}",
            "csi-driver-s3: {node: {nodeSelector: {gpu: amd}}}",
            "worker: {gpuVendors: [amd], cpuEnabled: false, nodeSelector: {gpu: amd}}",
        ] {
            assert_eq!(removals(text), [""; 0], "{text}");
        }
    }
}
