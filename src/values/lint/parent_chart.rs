//! Lints operator keys that are set at the top level of the GPUStack chart instead of under its
//! `gpustack-operator` key, and values that mix the keys of both charts.

use crate::document::codes::Code;
use crate::gpustack::setting::SUBCHART_PREFIX;
use crate::values::chart::{ChartEvidence, ChartKind};

use super::{ConfiguredChart, Fault};

/// Subcharts of the operator chart that the GPUStack chart does not include directly.
pub(super) const OPERATOR_SUBCHARTS: [&str; 4] =
    ["kueue", "node-feature-discovery", "csi-driver-nfs", "csi-driver-s3"];

/// Keys of the operator's worker that the GPUStack chart's worker DaemonSets do not have.
const OPERATOR_WORKER_KEYS: [&str; 4] =
    ["replicas", "podDisruptionBudget", "strategyType", "topologySpreadConstraints"];

/// Returns the misplaced keys. Other parent charts are skipped, because their keys are unknown.
pub(super) fn misplaced_keys(chart: &ConfiguredChart<'_>) -> Vec<Fault> {
    let release = &chart.values.release;
    if release.chart != ChartKind::Gpustack {
        return Vec::new();
    }
    let top = release
        .parent_values
        .entries
        .iter()
        .filter(|entry| OPERATOR_SUBCHARTS.contains(&entry.key.as_str()));
    let top =
        top.map(|entry| (Code::ValuesUnknownKey, entry, entry.key.clone(), entry.key.clone()));
    let worker = ["worker", "operator"].into_iter().flat_map(|parent| {
        let map = release.parent_values.get(parent).and_then(|entry| entry.value.as_map());
        let entries = map.into_iter().flat_map(|map| &map.entries);
        entries.filter(|entry| OPERATOR_WORKER_KEYS.contains(&entry.key.as_str())).map(
            move |entry| {
                let key = &entry.key;
                (Code::ValuesWrongKey, entry, format!("{parent}.{key}"), format!("worker.{key}"))
            },
        )
    });
    let faults = top.chain(worker).map(|(code, entry, path, operator_path)| {
        let intended = format!("{SUBCHART_PREFIX}{operator_path}");
        let message = format!("GPUStack's chart does not read `{path}`, but `{intended}`");
        Fault::at(code, entry.span, path, message)
            .with_rendered("the operator's defaults")
            .with_consequence("it has no effect")
            .with_advice(format!("move it to `{intended}`"))
    });
    faults.collect()
}

/// Reports values that have keys of both charts. Some have no effect, whichever chart is installed.
pub(super) fn ambiguous_chart(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let ChartEvidence::Mixed { gpustack, at, operator } = &chart.values.release.evidence else {
        return None;
    };
    let message = format!(
        "the chart is ambiguous: `{gpustack}` is a key of GPUStack's own chart, and `{operator}` \
            one of the operator's"
    );
    let fault = Fault::at(Code::ValuesUnknownKey, *at, gpustack, message)
        .with_consequence("one of the two has no effect, and --fix changes nothing")
        .with_advice("name the chart with --chart gpustack or --chart operator");
    Some(fault)
}
