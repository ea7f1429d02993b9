//! Lints affinities that a chart template drops, or that replace a default.

use crate::document::codes::Code;
use crate::gpustack::components::ComponentId;

use crate::values::reader::{YamlData, YamlNode};

use super::spread::{Separation, node_separation, own_selector, term_mismatch};
use super::{ConfiguredChart, Fault, join_path};

/// Appends the affinity faults to `faults`.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    if chart.is_enabled(ComponentId::Worker) {
        faults.extend(replaced_worker_default(chart));
    }
    for id in [ComponentId::NfsController, ComponentId::S3Controller] {
        if chart.is_enabled(id) {
            faults.extend(csi_affinity_fault(chart, id));
        }
    }
    for id in chart.enabled_components().filter(|id| chart.replicas(*id) > 1) {
        faults.extend(anti_affinity_fault(chart, id));
    }
}

/// Reports an anti-affinity that does not select the component's own pods.
fn anti_affinity_fault(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let path = id.info().affinity_key?;
    let entry = chart.get(path).filter(|entry| is_rendered(id, &entry.value))?;
    let anti_affinity = entry.value.find(&["podAntiAffinity"])?;
    let listed = |key: &str| anti_affinity.find(&[key]).map(YamlNode::items).unwrap_or_default();
    let required = listed("requiredDuringSchedulingIgnoredDuringExecution").iter();
    let preferred = listed("preferredDuringSchedulingIgnoredDuringExecution").iter();
    let terms =
        required.chain(preferred.filter_map(|weighted| weighted.find(&["podAffinityTerm"])));
    // One matching term is enough, because the others may target other pods on purpose.
    let mismatches: Option<Vec<_>> = terms.map(|term| term_mismatch(chart, id, term)).collect();
    let (at, reason) = mismatches?.into_iter().next()?;
    let title = id.info().title;
    let fault = Fault::at(
        Code::ValuesSelectorMismatch,
        at,
        join_path(path, "podAntiAffinity"),
        format!("the anti-affinity does not mean {title}'s own pods: {reason}"),
    );
    let fault = fault
        .with_rendered("the affinity as it is")
        .with_consequence("it keeps no two replicas apart");
    Some(fault.with_advice(format!("write `labelSelector: {}`", own_selector(chart, id))))
}

/// Returns whether the component's template renders the affinity. The CSI driver templates only do
/// so if it contains `nodeSelectorTerms`.
pub(super) fn is_rendered(id: ComponentId, affinity: &YamlNode) -> bool {
    let driver = matches!(id, ComponentId::NfsController | ComponentId::S3Controller);
    !affinity.is_empty() && (!driver || contains_key(affinity, "nodeSelectorTerms"))
}

/// Returns whether `key` occurs at any depth in the value.
fn contains_key(node: &YamlNode, key: &str) -> bool {
    match &node.data {
        YamlData::Map(map) => {
            map.entries.iter().any(|entry| entry.key == key || contains_key(&entry.value, key))
        }
        YamlData::List(items) => items.iter().any(|item| contains_key(item, key)),
        _ => false,
    }
}

/// Reports a custom worker affinity that removes the default anti-affinity.
fn replaced_worker_default(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let id = ComponentId::Worker;
    let entry = chart.get("worker.affinity").filter(|entry| !entry.value.is_empty())?;
    if chart.replicas(id) < 2
        || entry.value.find(&["podAntiAffinity"]).is_some()
        || node_separation(chart, id) != Separation::No
    {
        return None;
    }
    let fault = Fault::at(
        Code::ValuesReplacesDefault,
        entry.span,
        "worker.affinity",
        "this replaces the worker's default podAntiAffinity",
    );
    let fault = fault
        .with_rendered("this affinity alone")
        .with_consequence("replicas may share a node, and be lost with it");
    let spread = chart.full_key("worker.topologySpreadConstraints");
    Some(fault.with_advice(format!("add a podAntiAffinity, or spread them with {spread}")))
}

/// Reports a CSI controller affinity that is dropped, overrides `runOnControlPlane`, or is missing.
fn csi_affinity_fault(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let info = id.info();
    let path = info.affinity_key?;
    let entry = chart.get(path).filter(|entry| !entry.value.is_empty());
    let suggested = chart.placement_setting(id);
    if let Some(entry) = entry {
        if !is_rendered(id, &entry.value) {
            let message = format!("{} drops an affinity without nodeSelectorTerms", info.title);
            let fault = Fault::at(
                Code::ValuesIgnoredKey,
                entry.span,
                path,
                format!("the template of {message}"),
            );
            let fault = fault
                .with_rendered("no affinity")
                .with_consequence("replicas may share a node, and be lost with it");
            return Some(
                fault
                    .with_advice(if info.spread_key.is_some() {
                        "use a topology spread instead, or add a nodeAffinity that every node meets"
                    } else {
                        "put a nodeAffinity that every node meets next to it: then both render"
                    })
                    .with_setting(suggested),
            );
        }
        let below = path.replace("affinity", "runOnControlPlane");
        let on_control_plane = chart.get(&below).filter(|_| chart.bool_or(&below, false))?;
        let fault = Fault::at(
            Code::ValuesIgnoredKey,
            on_control_plane.span,
            below,
            "runOnControlPlane has no effect next to an affinity",
        );
        let fault = fault
            .with_rendered("the affinity alone")
            .with_consequence("the pods may run on any node that it allows");
        let key = chart.full_key(&join_path(path, "nodeAffinity"));
        return Some(fault.with_advice(format!(
            "ask for the label node-role.kubernetes.io/control-plane in {key}"
        )));
    }
    if id != ComponentId::S3Controller || chart.replicas(id) < 2 {
        return None;
    }
    let (path, entry) = chart.entry_to_report(&[info.replicas_key])?;
    let fault = Fault::at(
        Code::ValuesNoNodeRedundancy,
        entry.span,
        path,
        "nothing keeps the S3 CSI controller's replicas on different nodes",
    );
    let fault =
        fault.with_rendered("no affinity").with_consequence("one drain may take all of them");
    Some(
        fault
            .with_advice("add an anti-affinity, next to a nodeAffinity that every node meets")
            .with_setting(suggested),
    )
}
