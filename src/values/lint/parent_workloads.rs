//! Lints values of GPUStack's own chart that remove its workloads or run too many of them. The
//! rules follow `charts/gpustack-chart` of GPUStack 2.3.0.

use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::gpustack::node_agents::{NO_VENDOR, NodeAgent};
use crate::gpustack::serving::{self, ServingComponent};
use crate::values::chart::{ChartKind, SUBCHART_KEY};
use crate::values::reader::{MapEntry, YamlData, YamlMap};

use super::node_agents::{describe_nodes, nodes_running, placement_fault};
use super::replicas::no_replica_fault;
use super::{ConfiguredChart, Fault, NodeInfo};

const WORKER_SWITCH: &str = "worker.enabled";
const SERVER_REPLICAS: &str = "server.replicas";

/// The keys besides the operator's that other commands advise. A file with no others is meant to
/// be added to a release's values.
const ADVISED_KEYS: [&str; 2] = ["higress-core", "higressPlugins"];

pub(super) fn check(chart: &ConfiguredChart<'_>) -> Vec<Fault> {
    let mut faults = Vec::new();
    faults.extend(disabled_operator(chart).or_else(|| null_operator_values(chart)));
    if chart.values.release.chart != ChartKind::Gpustack {
        return faults;
    }

    let values = &chart.values.release.parent_values;
    faults.extend(replica_faults(values));
    faults.extend(unknown_gateway_kind(values));
    if let NodeInfo::Snapshot(snapshot) = chart.nodes {
        faults.extend(removed_services(values, snapshot));
        if faults.iter().all(|fault| fault.path != WORKER_SWITCH) {
            faults.extend(removed_workers(values, snapshot));
        }
        let path = "worker.nodeSelector";
        if let Some(entry) = values.find_entry(path) {
            faults.extend(placement_fault(chart, NodeAgent::Worker, path, entry));
        }
    }
    faults
}

/// Returns whether a template's `if` reads the value as false.
fn is_off(entry: &&MapEntry) -> bool {
    matches!(entry.value.data, YamlData::Bool(false) | YamlData::Null)
}

/// Reports values for the operator while `worker.enabled`, the condition of its subchart, is off.
fn disabled_operator(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let release = &chart.values.release;
    let (values, subchart_key) = (&release.parent_values, release.subchart_key?);
    let (span, message) = match values.find_entry(WORKER_SWITCH) {
        Some(entry) if is_off(&entry) => {
            (entry.span, "this also switches the operator off, whose values have no effect then")
        }
        None if release.chart == ChartKind::Gpustack
            && release.other_sources.is_empty()
            && values.entries.iter().any(|entry| !ADVISED_KEYS.contains(&&*entry.key)) =>
        {
            (subchart_key, "the operator is only installed with `worker.enabled`, which is not set")
        }
        _ => return None,
    };
    let fault = Fault::at(Code::ValuesRemovesComponent, span, WORKER_SWITCH, message)
        .with_rendered("no workers and no operator")
        .with_consequence("the next upgrade deletes them, and Kueue with every queue");
    Some(fault.with_advice("set `worker.enabled` to true, or remove `gpustack-operator`"))
}

fn null_operator_values(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let release = &chart.values.release;
    if !release.is_subchart_null {
        return None;
    }
    let message = format!("`{SUBCHART_KEY}` is empty, which takes all of its defaults away");
    let fault =
        Fault::at(Code::ValuesReplacesDefault, release.subchart_key?, SUBCHART_KEY, message)
            .with_consequence("the operator may get other settings than GPUStack gives it");
    Some(fault.with_advice("remove the line"))
}

/// Reports a kind of workload for which Higress's chart has no template.
fn unknown_gateway_kind(values: &YamlMap) -> Option<Fault> {
    let path = "higress-core.gateway.kind";
    let entry = values.find_entry(path)?;
    if matches!(entry.value.as_str(), Some("Deployment" | "DaemonSet")) {
        return None;
    }
    let fault =
        Fault::at(Code::ValuesRemovesComponent, entry.span, path, "this renders no gateway")
            .with_consequence("the next upgrade deletes it, and no request reaches a model");
    Some(fault.with_advice("write Deployment or DaemonSet"))
}

fn replica_faults(values: &YamlMap) -> Vec<Fault> {
    let mut faults = Vec::new();
    let scalable = ServingComponent::SCALABLE.iter().filter_map(|part| part.replicas_key());
    for path in scalable.chain([SERVER_REPLICAS]) {
        let Some(entry) = values.find_entry(path) else { continue };
        match entry.value.as_integer() {
            Some(0) => faults.push(no_replica_fault("this workload", path, entry)),
            Some(2..) if let Some(switch) = enabled_autoscaling(values, path) => {
                faults.push(autoscaled_replicas_fault(path, entry, &switch));
            }
            Some(2..) if path == SERVER_REPLICAS => {
                let message = "GPUStack supports only one server";
                let fault = Fault::at(Code::ValuesTooManyReplicas, entry.span, path, message)
                    .with_rendered("as written")
                    .with_consequence(
                        "each server schedules on its own, by default with its own database",
                    );
                faults.push(fault.with_advice("remove the line"));
            }
            _ => {}
        }
    }
    faults
}

/// Returns the key that makes Higress's chart ignore a replica count, if it is on
/// (`templates/deployment.yaml` and `controller-deployment.yaml` of `higress-core`).
fn enabled_autoscaling(values: &YamlMap, replicas_key: &str) -> Option<String> {
    let part = replicas_key.strip_prefix("higress-core.")?.strip_suffix(".replicas")?;
    let switch = format!("higress-core.{part}.autoscaling.enabled");
    (values.find_entry(&switch)?.value.data == YamlData::Bool(true)).then_some(switch)
}

fn autoscaled_replicas_fault(path: &str, entry: &MapEntry, switch: &str) -> Fault {
    let message = format!("the chart ignores this while `{switch}` is true");
    let advice = if Some(path) == ServingComponent::Gateway.replicas_key() {
        "set `autoscaling.minReplicas` instead"
    } else {
        "set that to false, because the chart has no autoscaler for the controller. If you have \
            your own, raise its minimum instead"
    };
    Fault::at(Code::ValuesIgnoredKey, entry.span, path, message)
        .with_rendered("no replica count")
        .with_consequence("it may keep one replica")
        .with_advice(advice)
}

/// Reports the switches of the server and of Higress, if the cluster runs them.
fn removed_services(values: &YamlMap, snapshot: &Snapshot) -> Vec<Fault> {
    let installed = serving::installed_deployments(snapshot);
    // The plugin server is rendered with the server, whose StatefulSet may not have been read.
    let switches = [
        (
            "server.enabled",
            ServingComponent::PluginServer,
            "the server",
            "with GPUStack's UI and API",
        ),
        (
            "higress-core.enabled",
            ServingComponent::Gateway,
            "Higress",
            "and no request reaches a model",
        ),
    ];

    let mut faults = Vec::new();
    for (path, part, title, loss) in switches {
        if let Some(entry) = values.find_entry(path).filter(is_off)
            && installed.contains(&part)
        {
            let message = format!("this switches {title} off");
            let fault = Fault::at(Code::ValuesRemovesComponent, entry.span, path, message)
                .with_consequence(format!("the next upgrade deletes {title}, {loss}"));
            faults.push(fault.with_advice(remove_or_accept(path)));
        }
    }
    faults
}

/// Reports the values that remove a worker DaemonSet that has nodes.
fn removed_workers(values: &YamlMap, snapshot: &Snapshot) -> Vec<Fault> {
    let agent = NodeAgent::Worker;
    let mut removals = Vec::new();
    if let Some(entry) = values.find_entry(WORKER_SWITCH).filter(is_off) {
        removals.push((WORKER_SWITCH, entry, nodes_running(snapshot, agent, |_| true)));
    }
    let path = "worker.cpuEnabled";
    if let Some(entry) = values.find_entry(path)
        && entry.value.data == YamlData::Bool(false)
    {
        removals.push((path, entry, nodes_running(snapshot, agent, |vendor| vendor == NO_VENDOR)));
    }
    let path = "worker.gpuVendors";
    if let Some(entry) = values.find_entry(path) {
        let is_dropped = |vendor: &str| {
            vendor != NO_VENDOR
                && entry.value.items().iter().all(|item| item.as_str() != Some(vendor))
        };
        removals.push((path, entry, nodes_running(snapshot, agent, is_dropped)));
    }

    let faults = removals.into_iter().filter_map(|(path, entry, nodes)| {
        let message = format!("this takes {} off {}", agent.title(), describe_nodes(&nodes)?);
        let fault = Fault::at(Code::ValuesRemovesComponent, entry.span, path, message)
            .with_consequence(format!("those nodes {}", agent.describe_loss()));
        Some(fault.with_advice(remove_or_accept(path)))
    });
    faults.collect()
}

fn remove_or_accept(path: &str) -> String {
    format!("restore the value, or accept it with --accept values-removes-component={path}")
}
