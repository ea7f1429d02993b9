//! Lints tolerations that let pods return to a drained node, or that replace the defaults.

use super::node_agents::OPERATOR_AGENTS;
use crate::document::codes::Code;
use crate::document::helm_values::{HelmSetting, ordered_map};
use crate::gpustack::values::{CONTROL_PLANE_TAINTS, settings::tolerations_setting};
use crate::values::reader::YamlNode;

use super::switches::is_in_disabled_component;
use super::{ConfiguredChart, Fault};

/// Returns whether a toleration is a wildcard for taints that block scheduling or evict pods.
fn tolerates_everything(item: &YamlNode) -> bool {
    let text = |key| item.find(&[key]).and_then(YamlNode::as_str).unwrap_or_default();
    text("key").is_empty()
        && text("operator") == "Exists"
        && text("effect") != "PreferNoSchedule"
        && item.as_map().is_some()
}

/// Reports DaemonSets whose tolerations keep them off nodes that need them.
fn check_node_agents(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    for (agent, key) in OPERATOR_AGENTS {
        let (path, title) = (&format!("{key}.tolerations"), agent.title());
        let Some(entry) = chart.get(path).filter(|_| !is_in_disabled_component(chart, path)) else {
            continue;
        };
        if entry.value.items().iter().any(tolerates_everything) {
            continue;
        }
        let fault = Fault::at(
            Code::ValuesReplacesDefault,
            entry.span,
            path,
            format!("this replaces the toleration of every taint that {title} has by default"),
        );
        let every = ordered_map([("operator", "Exists".into())]);
        faults.push(
            fault
                .with_rendered("this list alone")
                .with_consequence(format!("nodes with other taints {}", agent.describe_loss()))
                .with_advice("tolerate everything there, or remove the key")
                .with_setting(Some(HelmSetting::new(path, vec![every]))),
        );
    }
}

/// Appends the toleration faults to `faults`.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    check_node_agents(chart, faults);
    let mut seen = Vec::new();
    for id in chart.enabled_components() {
        let info = id.info();
        let path = info.tolerations_key;
        // The snapshot controller shares the NFS controller's tolerations.
        if seen.contains(&path) {
            continue;
        }
        seen.push(path);
        let Some(entry) = chart.get(path) else { continue };
        let text = |item: &YamlNode, key| {
            item.find(&[key]).and_then(YamlNode::as_str).unwrap_or_default().to_owned()
        };
        let items = entry.value.items();
        if let Some(item) = items.iter().find(|item| tolerates_everything(item)) {
            let fault = Fault::at(
                Code::ToleratesEverything,
                item.span,
                path,
                format!("{} tolerates every taint, that of a cordon too", info.title),
            );
            let fault = fault
                .with_rendered("as written")
                .with_consequence("evicted pods may be scheduled on the drained node again, and pods on a dead node are never replaced");
            faults.push(
                fault.with_advice("name the taint").with_setting(Some(tolerations_setting(id))),
            );
        } else if !items.is_empty()
            && !items.iter().any(|item| CONTROL_PLANE_TAINTS.contains(&text(item, "key").as_str()))
        {
            let fault = Fault::at(
                Code::ValuesReplacesDefault,
                entry.span,
                path,
                format!(
                    "this replaces the tolerations of control-plane nodes that {} has by default",
                    info.title
                ),
            );
            let fault = fault
                .with_rendered("this list alone")
                .with_consequence("it does not run on control-plane nodes any more");
            faults.push(
                fault
                    .with_advice("state those as well")
                    .with_setting(Some(tolerations_setting(id))),
            );
        }
    }
}
