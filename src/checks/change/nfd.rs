//! Reports a configuration of NFD's worker that may remove a node label which a workload selects
//! (NFD's worker configuration reference; NVIDIA/gpu-operator#1469).

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::document::codes::Code;
use crate::document::harm::HarmClass;
use crate::kubernetes::selectors::required_node_labels;
use crate::kubernetes::workloads::{WorkloadKey, pod_template};
use crate::simulation::apply::edit::array_items;

use super::{ChangeFacts, FieldReport, at_risk};

const LABEL_PREFIX: &str = "feature.node.kubernetes.io/";

/// The settings of `core` that affect no label.
const HARMLESS_CORE_SETTINGS: [&str; 3] = ["klog", "noOwnerRefs", "sleepInterval"];

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    for object in facts.objects {
        let Some(new) = parse(&object.new) else { continue };
        let old = object.old.whole().and_then(parse);
        for (key, label) in selected_labels(facts) {
            let Some(setting) = breaking_setting(old.as_ref(), &new, &label[LABEL_PREFIX.len()..])
            else {
                continue;
            };
            let message = format!(
                "{} may lose its nodes: NFD's new {setting} can remove the label {label}",
                key.name
            );
            let mut finding = at_risk(
                Code::ChangeNotSimulated,
                &key,
                message,
                "first let it select the new label, too",
            )
            .with_fact(format!("ConfigMap {} configures NFD's worker", object.key.name))
            .with_consequence(
                "the pods of a DaemonSet are then deleted, and no new pod can be scheduled",
            );
            finding.harm.class = HarmClass::NeedsAction;
            report.findings.push(finding);
        }
    }
}

fn parse(config_map: &Value) -> Option<Value> {
    Some(
        serde_saphyr::from_str(config_map["data"]["nfd-worker.conf"].as_str()?).unwrap_or_default(),
    )
}

/// Returns the labels of NFD that a node has, and that a workload selects after the change.
fn selected_labels<'a>(facts: &ChangeFacts<'a>) -> Vec<(WorkloadKey, &'a str)> {
    let mut selected = Vec::new();
    for kind in [Kind::DaemonSet, Kind::Deployment, Kind::StatefulSet] {
        for meta in facts.after.objects.metas(kind) {
            let key = WorkloadKey::new(kind.info().kind, &meta.namespace, &meta.name);
            let labels = pod_template(facts.after, &key)
                .into_iter()
                .flat_map(|template| required_node_labels(&template.spec));
            selected.extend(labels.map(|(label, _)| (key.clone(), label)));
        }
    }
    let nodes = facts.before.nodes.all().ok();
    selected.retain(|(_, label)| {
        label.starts_with(LABEL_PREFIX)
            && nodes.is_none_or(|nodes| {
                nodes.iter().any(|node| node.metadata.labels.contains_key(*label))
            })
    });
    selected
}

/// Returns a setting that may remove a feature such as `pci-10de.present`.
fn breaking_setting(old: Option<&Value>, new: &Value, feature: &str) -> Option<String> {
    let (source, name) = feature.split_once('-').unwrap_or(("custom", feature));
    let settings = &new["sources"][source];
    let Some(old) = old else {
        // The name of a PCI label has a part for each field. The default is class and vendor.
        let fields = settings["deviceLabelFields"].as_array().map_or(2, Vec::len);
        return (source == "pci" && name.split('_').count() != fields)
            .then(|| "sources.pci.deviceLabelFields".to_owned());
    };

    if let Some(key) =
        changed_keys(&old["core"], &new["core"]).find(|key| !HARMLESS_CORE_SETTINGS.contains(key))
    {
        return Some(format!("core.{key}"));
    }
    let before = &old["sources"][source];
    if before.is_array() && before != settings {
        return Some(format!("sources.{source}"));
    }
    let only_grows = |key: &str| {
        key.ends_with("Whitelist")
            && before[key].as_array().is_some_and(|all| {
                all.iter().all(|item| array_items(&settings[key]).contains(item))
            })
    };
    changed_keys(before, settings)
        .find(|key| !only_grows(key))
        .map(|key| format!("sources.{source}.{key}"))
}

fn changed_keys<'a>(old: &'a Value, new: &'a Value) -> impl Iterator<Item = &'a str> {
    let keys = [old, new].into_iter().filter_map(Value::as_object).flat_map(|map| map.keys());
    keys.map(String::as_str).filter(|key| old[*key] != new[*key])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_setting_that_can_remove_the_label_counts() {
        let old = json!({"sources": {"pci": {"deviceClassWhitelist": ["03"], "deviceLabelFields": ["vendor"]}}});
        for (patch, with_old, without_old) in [
            (
                json!({"core": {"sleepInterval": "1m"}, "sources": {"usb": {"deviceLabelFields": []}}}),
                false,
                false,
            ),
            (json!({"sources": {"pci": {"deviceClassWhitelist": ["02", "03"]}}}), false, false),
            (json!({"sources": {"pci": {"deviceClassWhitelist": ["02"]}}}), true, false),
            (json!({"core": {"labelSources": ["cpu"]}}), true, false),
            (json!({"sources": {"pci": {"deviceLabelFields": null}}}), true, true),
        ] {
            let mut new = old.clone();
            json_patch::merge(&mut new, &patch);
            let found = [Some(&old), None]
                .map(|old| breaking_setting(old, &new, "pci-10de.present").is_some());
            assert_eq!(found, [with_old, without_old], "{patch}");
        }
    }
}
