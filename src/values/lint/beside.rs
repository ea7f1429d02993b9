//! Lints operator keys that are set at the top level of the GPUStack chart instead of under its
//! `gpustack-operator` key.

use crate::document::codes::Code;
use crate::gpustack::setting::CARRIED_BELOW;
use crate::values::chart::Of;

use super::{Chart, Fault};

/// Subcharts of the operator chart that the GPUStack chart does not include directly.
const OPERATOR_SUBCHARTS: [&str; 4] =
    ["kueue", "node-feature-discovery", "csi-driver-nfs", "csi-driver-s3"];

/// Keys of the operator's worker that the GPUStack chart's worker DaemonSets do not have.
const OPERATOR_WORKER_KEYS: [&str; 4] =
    ["replicas", "podDisruptionBudget", "strategyType", "topologySpreadConstraints"];

/// Returns the misplaced keys. Other parent charts are skipped, because their keys are unknown.
pub fn faults(chart: &Chart<'_>) -> Vec<Fault> {
    let release = &chart.values.release;
    if release.of != Of::Gpustack {
        return Vec::new();
    }
    let top = release
        .beside
        .entries
        .iter()
        .filter(|entry| OPERATOR_SUBCHARTS.contains(&entry.key.as_str()));
    let top = top.map(|entry| (Code::ValuesUnknownKey, entry, entry.key.clone()));
    let worker = release.beside.get("worker").and_then(|entry| entry.value.map());
    let worker = worker.map(|map| map.entries.as_slice()).unwrap_or_default().iter();
    let worker = worker
        .filter(|entry| OPERATOR_WORKER_KEYS.contains(&entry.key.as_str()))
        .map(|entry| (Code::ValuesWrongKey, entry, format!("worker.{}", entry.key)));
    let told = top.chain(worker).map(|(code, entry, path)| {
        let meant = format!("{CARRIED_BELOW}{path}");
        let message = format!("GPUStack's chart does not read `{path}`, but `{meant}`");
        Fault::at(code, entry.at, path, message)
            .renders("the operator's defaults")
            .consequence("it has no effect")
            .advice(format!("move it to `{meant}`"))
    });
    told.collect()
}
