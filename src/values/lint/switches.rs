//! Lints disabled components, which the next upgrade deletes.

use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::gpustack::components::ComponentId;
use crate::gpustack::node_agents::NodeAgent;
use crate::values::reader::{YamlData, YamlNode};

use super::{ConfiguredChart, Fault, NodeInfo};

/// A key that enables or disables a component.
struct Switch {
    key: &'static str,
    title: &'static str,
    /// A description of what is lost if the component is disabled.
    loss: &'static str,
    part: Part,
}

/// The workload that shows whether a cluster has a component.
#[derive(Clone, Copy)]
enum Part {
    Deployment(ComponentId),
    DaemonSet(NodeAgent),
}

impl Part {
    /// Returns whether the cluster is known not to have the workload.
    fn is_absent(self, snapshot: &Snapshot) -> bool {
        match self {
            Self::Deployment(id) => snapshot.deployments.all().is_ok_and(|all| {
                !all.iter().any(|deployment| ComponentId::from_deployment(deployment) == Some(id))
            }),
            Self::DaemonSet(agent) => snapshot.daemon_sets.all().is_ok_and(|all| {
                !all.iter().any(|set| NodeAgent::from_daemon_set(set) == Some(agent))
            }),
        }
    }
}

const SWITCHES: &[Switch] = &[
    Switch {
        key: "worker.enabled",
        title: "the worker",
        loss: "the worker, with GPUStack's API and webhooks",
        part: Part::Deployment(ComponentId::Worker),
    },
    Switch {
        key: "deviceManager.enabled",
        title: "the device manager",
        loss: "the device manager, and no node offers its accelerators to new pods",
        part: Part::DaemonSet(NodeAgent::DeviceManager),
    },
    Switch {
        key: "modelManager.enabled",
        title: "the model manager",
        loss: "the model manager, and no node can mount models",
        part: Part::DaemonSet(NodeAgent::ModelManager),
    },
    Switch {
        key: "kueue.enabled",
        title: "Kueue",
        loss: "Kueue with its definitions, and with them every queue",
        part: Part::Deployment(ComponentId::Kueue),
    },
    Switch {
        key: "node-feature-discovery.enabled",
        title: "Node Feature Discovery",
        loss: "NFD, and new nodes get no labels by which their accelerators are found",
        part: Part::Deployment(ComponentId::NfdMaster),
    },
    Switch {
        key: "node-feature-discovery.master.enable",
        title: "the NFD master",
        loss: "the NFD master, and new nodes get no labels by which their accelerators are found",
        part: Part::Deployment(ComponentId::NfdMaster),
    },
    Switch {
        key: "node-feature-discovery.worker.enable",
        title: "NFD's worker",
        loss: "NFD's worker, and new nodes get no labels by which their accelerators are found",
        part: Part::DaemonSet(NodeAgent::NfdWorker),
    },
    Switch {
        key: "node-feature-discovery.gc.enable",
        title: "the NFD garbage collector",
        loss: "the NFD garbage collector, and what is known of removed nodes stays",
        part: Part::Deployment(ComponentId::NfdGc),
    },
    Switch {
        key: "csi-driver-nfs.enabled",
        title: "the NFS driver",
        loss: "the NFS driver, and its volumes can be neither mounted nor unmounted",
        part: Part::Deployment(ComponentId::NfsController),
    },
    Switch {
        key: "csi-driver-s3.enabled",
        title: "the S3 driver",
        loss: "the S3 driver, and its volumes can be neither mounted nor unmounted",
        part: Part::Deployment(ComponentId::S3Controller),
    },
];

/// The switches that are conditions in `Chart.yaml`.
const SUBCHART_CONDITIONS: [&str; 4] = [
    "kueue.enabled",
    "node-feature-discovery.enabled",
    "csi-driver-nfs.enabled",
    "csi-driver-s3.enabled",
];

/// Appends a fault for each disabled component to `faults`.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    faults.extend(SWITCHES.iter().filter_map(|switch| disabled_component_fault(chart, switch)));
}

fn disabled_component_fault(chart: &ConfiguredChart<'_>, switch: &Switch) -> Option<Fault> {
    let entry = chart.get(switch.key).filter(|entry| is_off(switch.key, &entry.value))?;
    let fault = Fault::at(
        Code::ValuesRemovesComponent,
        entry.span,
        switch.key,
        format!("this switches {} off", switch.title),
    );
    // Nothing is lost if the cluster does not have the component.
    let gone =
        matches!(chart.nodes, NodeInfo::Snapshot(snapshot) if switch.part.is_absent(snapshot));
    let (parent, _) = switch.key.rsplit_once('.')?;
    // An empty `podDisruptionBudget` next to the switch suggests an indentation mistake.
    let slipped = chart.get(&format!("{parent}.podDisruptionBudget"));
    let slipped = slipped.is_some_and(|budget| budget.value.data == YamlData::Null);
    let fault = fault.with_rendered("nothing of it");
    Some(match (gone, slipped) {
        (true, _) => fault
            .with_info_severity()
            .with_consequence("this cluster does not have it")
            .with_advice("leave it so"),
        (_, true) => fault
            .with_consequence(format!("the next upgrade deletes {}", switch.loss))
            .with_advice("indent it below podDisruptionBudget, if it is the PDB that is to be off"),
        _ => fault
            .with_consequence(format!("the next upgrade deletes {}", switch.loss))
            .with_advice(format!(
                "remove the line, or accept it with --accept values-removes-component={}",
                chart.full_key(switch.key)
            )),
    })
}

/// Returns whether this value disables the component. A subchart condition only reacts to `false`,
/// but a template's `if` also treats null as off.
fn is_off(key: &str, value: &YamlNode) -> bool {
    match value.data {
        YamlData::Bool(flag) => !flag,
        YamlData::Null => !SUBCHART_CONDITIONS.contains(&key),
        _ => false,
    }
}

/// Returns whether `path` belongs to a disabled component.
pub(super) fn is_in_disabled_component(chart: &ConfiguredChart<'_>, path: &str) -> bool {
    SWITCHES.iter().any(|switch| {
        let parent = switch.key.rsplit_once('.').map_or("", |(parent, _)| parent);
        let below = path.strip_prefix(parent).is_some_and(|rest| rest.starts_with('.'));
        below && chart.get(switch.key).is_some_and(|entry| is_off(switch.key, &entry.value))
    })
}

/// Returns whether `value` would disable a component if it were moved to `path`.
pub(super) fn would_disable(path: &str, value: &YamlNode) -> bool {
    SWITCHES.iter().any(|switch| {
        let below = match switch.key.strip_prefix(path) {
            Some("") => Some(value),
            Some(rest) => rest
                .strip_prefix('.')
                .and_then(|rest| value.find(&rest.split('.').collect::<Vec<_>>())),
            None => None,
        };
        below.is_some_and(|value| {
            matches!(value.data, YamlData::Bool(false) | YamlData::Null)
                || value.as_str() == Some("false")
        })
    })
}
