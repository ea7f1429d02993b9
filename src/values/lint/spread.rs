//! Lints topology spread constraints: which pods they count, and whether the API server accepts
//! them.

use std::collections::HashMap;

use crate::cluster::objects;
use crate::cluster::objects::{LabelSelector, StringMap};
use crate::document::codes::Code;
use crate::document::helm_values::{HelmValue, ordered_map, to_flow_yaml};
use crate::gpustack::components::{
    COMPONENT_LABEL, ComponentId, INSTANCE_LABEL, NAME_LABEL, PART_OF_LABEL,
};
use crate::gpustack::values::HOSTNAME_LABEL;
use crate::kubernetes::selectors;
use crate::values::reader::{MapEntry, YamlData, YamlNode};

use super::{ConfiguredChart, Fault, TextEdit, join_path, join_with_and};

/// How reliably a component's replicas are kept on different nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Separation {
    /// A working hard constraint separates them.
    Enforced,
    /// A hard constraint exists but is broken, which is reported separately.
    Faulty,
    /// There is no constraint, or only a preference.
    No,
}

/// Appends the topology spread faults to `faults`.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    for id in chart.enabled_components() {
        let Some(path) = id.info().spread_key else { continue };
        let mut seen: Vec<(&str, &str)> = Vec::new();
        for item in chart.get(path).map(|entry| entry.value.items()).unwrap_or_default() {
            if item.as_map().is_none() {
                continue;
            }
            faults.extend(selector_fault(chart, id, path, item));
            let text = |key| item.find(&[key]).and_then(YamlNode::as_str).unwrap_or_default();
            let pair = (text("topologyKey"), text("whenUnsatisfiable"));
            match rejection_reason(item, pair, seen.contains(&pair)) {
                Some(why) => faults.push(rejected_constraint(item, path, &why)),
                None => seen.push(pair),
            }
        }
    }
}

/// Returns the reason why the API server rejects a constraint, if it does.
fn rejection_reason(item: &YamlNode, (key, mode): (&str, &str), repeated: bool) -> Option<String> {
    let skew = item.find(&["maxSkew"]).and_then(YamlNode::as_integer);
    if skew.is_none_or(|skew| skew < 1) {
        return Some("a constraint needs a maxSkew of 1 or more".to_owned());
    }
    if key.is_empty() {
        return Some("a constraint needs a topologyKey".to_owned());
    }
    if !["DoNotSchedule", "ScheduleAnyway"].contains(&mode) {
        return Some(
            "a constraint needs a whenUnsatisfiable: DoNotSchedule or ScheduleAnyway".to_owned(),
        );
    }
    if let Some(count) = item.find(&["minDomains"]).and_then(YamlNode::as_integer) {
        if count < 1 {
            return Some("minDomains has to be 1 or more".to_owned());
        }
        if mode != "DoNotSchedule" {
            return Some("minDomains needs whenUnsatisfiable: DoNotSchedule".to_owned());
        }
    }
    repeated.then(|| format!("there is another {mode} constraint on {key}"))
}

fn rejected_constraint(item: &YamlNode, path: &str, why: &str) -> Fault {
    Fault::at(Code::ValuesRefused, item.span, path, why)
        .with_consequence("the API server rejects the Deployment, and the install or upgrade fails")
        .with_advice("correct the constraint, or remove it")
}

/// Reports a constraint whose label selector is missing, empty or selects the wrong pods.
fn selector_fault(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    path: &str,
    item: &YamlNode,
) -> Option<Fault> {
    let title = id.info().title;
    let entry =
        item.as_map()?.entries.iter().find(|entry| entry.key.eq_ignore_ascii_case("labelSelector"));
    let labels = ordered_map([("matchLabels", own_labels(chart, id))]);
    let suggested = format!("labelSelector: {}", to_flow_yaml(&labels));
    let Some(entry) = entry else {
        // The worker's template adds its own selector.
        if id == ComponentId::Worker {
            return None;
        }
        let fault = Fault::at(
            Code::ValuesMissingSelector,
            item.span,
            path,
            "the constraint has no labelSelector, so it counts no pod",
        );
        let fault = fault
            .with_rendered("the constraint as it is")
            .with_consequence("it spreads nothing, and holds nothing back");
        return Some(
            fault
                .with_advice(format!("add `{suggested}`"))
                .with_edit(add_selector_edit(chart, item, &suggested)),
        );
    };
    if entry.key != "labelSelector" {
        return None;
    }
    let has_only_empty_fields = |node: &YamlNode| {
        node.as_map().is_some_and(|map| map.entries.iter().all(|entry| entry.value.is_empty()))
    };
    if entry.value.is_empty() || has_only_empty_fields(&entry.value) {
        let fault = Fault::at(
            Code::ValuesMissingSelector,
            entry.span,
            join_path(path, "labelSelector"),
            "",
        );
        let written = chart.values.sources[entry.span.file].slice(entry.value.span);
        return Some(if id == ComponentId::Worker {
            Fault {
                message: "the worker's own labelSelector is added next to an empty one".to_owned(),
                ..fault
                    .with_info_severity()
                    .with_rendered("the key twice, of which helm keeps the right one")
                    .with_consequence("post-renderers and strict readers reject the manifest")
                    .with_advice("remove the line")
            }
        } else {
            Fault {
                message: "an empty labelSelector counts no pod".to_owned(),
                ..fault
                    .with_rendered("the constraint as it is")
                    .with_consequence("it spreads nothing, and holds nothing back")
                    .with_advice(format!("write `{suggested}`"))
                    .with_edit(
                        written.starts_with('{').then(|| TextEdit {
                            span: entry.value.span,
                            text: to_flow_yaml(&labels),
                        }),
                    )
            }
        });
    }
    let pod = pod_labels(chart, id);
    let (at, reason) =
        first_mismatch(&pod, entry).or_else(|| other_components_matched(chart, id, entry))?;
    let fault = Fault::at(
        Code::ValuesSelectorMismatch,
        at.0,
        join_path(path, &format!("labelSelector{}", at.1)),
        format!("the constraint does not count {title}'s pods alone: {reason}"),
    );
    let fault = fault
        .with_rendered("the constraint as it is")
        .with_consequence("it keeps no two replicas apart");
    Some(fault.with_advice(format!("write `{suggested}`")))
}

/// Returns the edit that adds a selector to a constraint. In block style, it goes on a new line
/// after the last scalar field.
fn add_selector_edit(
    chart: &ConfiguredChart<'_>,
    item: &YamlNode,
    suggested: &str,
) -> Option<TextEdit> {
    let source = &chart.values.sources[item.span.file];
    if source.slice(item.span).starts_with('{') {
        let end = item.span.end - 1;
        let at = super::Span { start: end, end, ..item.span };
        return Some(TextEdit { span: at, text: format!(", {suggested}") });
    }
    let plain = |entry: &&MapEntry| {
        !matches!(entry.value.data, YamlData::Map(_) | YamlData::List(_) | YamlData::Null)
            && entry.value.span.end > entry.span.end
    };
    let entry = item.as_map()?.entries.iter().rev().find(plain)?;
    let rest = &source.text[entry.value.span.end..];
    let end = entry.value.span.end + rest.find(['\r', '\n']).unwrap_or(rest.len());
    let newline = if source.text[end..].starts_with("\r\n") { "\r\n" } else { "\n" };
    let column = source.excerpt(entry.span.start, entry.span.start).column() - 1;
    let at = super::Span { start: end, end, ..item.span };
    Some(TextEdit { span: at, text: format!("{newline}{:column$}{suggested}", "") })
}

/// Returns the labels that distinguish a component's pods from all others.
fn own_labels(chart: &ConfiguredChart<'_>, id: ComponentId) -> HelmValue {
    let labels = pod_labels(chart, id);
    let identifying = labels.into_iter().filter(|(key, _)| identifies_component(id, key));
    ordered_map(identifying.filter_map(|(key, value)| Some((key, HelmValue::Text(value?)))))
}

/// Returns whether a label key is one of those that identify the component's pods.
fn identifies_component(id: ComponentId, key: &str) -> bool {
    match id {
        ComponentId::NfsController | ComponentId::S3Controller => key == "app",
        ComponentId::Worker => [PART_OF_LABEL, COMPONENT_LABEL].contains(&key),
        _ => [NAME_LABEL, "control-plane", "role"].contains(&key),
    }
}

/// A wildcard prefix in a label value, for the part that depends on the release name.
const WILDCARD: &str = "*";

/// Returns whether `value` matches the pattern `actual`, which may start with the wildcard.
fn label_may_match(actual: &str, value: &str) -> bool {
    match actual.strip_prefix(WILDCARD) {
        Some(end) => value.ends_with(end),
        None => actual == value,
    }
}

/// Returns the labels of a component's pods, in the order of the chart's documentation. A value is
/// `None` if it depends on the release.
fn pod_labels(chart: &ConfiguredChart<'_>, id: ComponentId) -> Vec<(&'static str, Option<String>)> {
    let fixed = |value: &str| Some(value.to_owned());
    let instance = (INSTANCE_LABEL, chart.values.release.name.clone());
    let release = [
        instance.clone(),
        ("app.kubernetes.io/managed-by", fixed("Helm")),
        ("helm.sh/chart", None),
    ];
    let version = ("app.kubernetes.io/version", None);
    match id {
        ComponentId::Worker => {
            let full = chart.get("fullnameOverride").and_then(|entry| entry.value.as_str());
            let name = full.filter(|name| !name.is_empty()).unwrap_or(WILDCARD);
            let own = [
                (PART_OF_LABEL, fixed("gpustack-operator")),
                (COMPONENT_LABEL, fixed("operator")),
                (NAME_LABEL, Some(format!("{name}-worker"))),
                version,
            ];
            own.into_iter().chain(release).collect()
        }
        ComponentId::Kueue => vec![
            (NAME_LABEL, Some(string_or(chart, "kueue.nameOverride", "kueue"))),
            ("control-plane", fixed("controller-manager")),
            instance,
        ],
        ComponentId::NfdMaster | ComponentId::NfdGc => vec![
            (
                NAME_LABEL,
                Some(string_or(
                    chart,
                    "node-feature-discovery.nameOverride",
                    "node-feature-discovery",
                )),
            ),
            ("role", fixed(if id == ComponentId::NfdGc { "gc" } else { "master" })),
            instance,
        ],
        ComponentId::NfsController => {
            let app =
                Some(string_or(chart, "csi-driver-nfs.controller.name", "csi-nfs-controller"));
            let own = [("app", app), (NAME_LABEL, fixed("csi-driver-nfs")), version];
            own.into_iter().chain(release).collect()
        }
        ComponentId::S3Controller => {
            let app = Some(string_or(chart, "csi-driver-s3.controller.name", "csi-s3-controller"));
            let own = [("app", app), (NAME_LABEL, fixed("csi-driver-s3")), version];
            own.into_iter().chain(release).collect()
        }
        ComponentId::SnapshotController => {
            vec![(
                "app",
                Some(string_or(
                    chart,
                    "csi-driver-nfs.externalSnapshotter.name",
                    "snapshot-controller",
                )),
            )]
        }
    }
}

/// Returns the string at `path`, or `default` if it is unset or empty.
fn string_or(chart: &ConfiguredChart<'_>, path: &str, default: &str) -> String {
    let value = chart.get(path).and_then(|entry| entry.value.as_str());
    value.filter(|text| !text.is_empty()).unwrap_or(default).to_owned()
}

/// A span inside a selector, with its path relative to the selector.
type SelectorLocation = (super::Span, String);

/// Returns the first requirement of the selector that the pod labels do not meet.
fn first_mismatch(
    pod: &[(&str, Option<String>)],
    selector: &MapEntry,
) -> Option<(SelectorLocation, String)> {
    let wanted = selector.value.find(&["matchLabels"]).and_then(YamlNode::as_map);
    for entry in wanted.map(|map| map.entries.as_slice()).unwrap_or_default() {
        let value = entry.value.as_str().unwrap_or_default();
        let reason = match pod.iter().find(|(key, _)| *key == entry.key) {
            None => format!("they have no label `{}`", entry.key),
            Some((_, Some(actual))) if !label_may_match(actual, value) => {
                match actual.strip_prefix(WILDCARD) {
                    Some(end) => format!("their `{}` ends in {end}, and is not {value}", entry.key),
                    None => format!("their `{}` is {actual}, not {value}", entry.key),
                }
            }
            Some((INSTANCE_LABEL, None)) if !may_name_release(value) => foreign_instance(value),
            Some(_) => continue,
        };
        return Some(((entry.span, format!(".matchLabels.{}", entry.key)), reason));
    }
    for item in selector.value.find(&["matchExpressions"]).map(YamlNode::items).unwrap_or_default()
    {
        let key = item.find(&["key"]).and_then(YamlNode::as_str).unwrap_or_default();
        let actual = pod.iter().find(|(known, _)| *known == key);
        if let (Some((INSTANCE_LABEL, None)), Some(name)) = (actual, only_foreign_instances(item)) {
            return Some(((item.span, ".matchExpressions".to_owned()), foreign_instance(name)));
        }
        if actual.is_some_and(|(_, value)| {
            value.as_ref().is_none_or(|value| value.starts_with(WILDCARD))
        }) {
            continue;
        }
        let labels = actual.and_then(|(key, value)| Some(((*key).to_owned(), value.clone()?)));
        if !selector_matches(&serde_json::json!({"matchExpressions": [item.to_json()]}), labels) {
            return Some((
                (item.span, ".matchExpressions".to_owned()),
                format!("they do not meet what it says of `{key}`"),
            ));
        }
    }
    None
}

/// Returns whether `name` can be taken for the release's name when that is not known. Selectors are
/// often copied from a separate installation of a subchart, where the release is called `kueue` or
/// `nfd`.
fn may_name_release(name: &str) -> bool {
    name.contains("gpustack")
}

fn foreign_instance(name: &str) -> String {
    format!(
        "their `{INSTANCE_LABEL}` is the name of GPUStack's release. If that is {name}, say so with \
            --release"
    )
}

/// Returns the first value of an `In` requirement, if none of its values may name the release.
fn only_foreign_instances(requirement: &YamlNode) -> Option<&str> {
    let is_in = requirement.find(&["operator"]).and_then(YamlNode::as_str) == Some("In");
    let names = || requirement.find(&["values"]).into_iter().flat_map(YamlNode::items);
    let foreign = !names().filter_map(YamlNode::as_str).any(may_name_release);
    names().find_map(YamlNode::as_str).filter(|_| is_in && foreign)
}

/// Returns where and why an affinity term fails to select the component's own pods.
pub(super) fn term_mismatch(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    term: &YamlNode,
) -> Option<(super::Span, String)> {
    let mut fields = term.as_map()?.entries.iter();
    let selector = fields.find(|entry| entry.key == "labelSelector")?;
    first_mismatch(&pod_labels(chart, id), selector).map(|((at, _), reason)| (at, reason))
}

/// Returns a selector for the component's own pods, in YAML flow style.
pub(super) fn own_selector(chart: &ConfiguredChart<'_>, id: ComponentId) -> String {
    to_flow_yaml(&ordered_map([("matchLabels", own_labels(chart, id))]))
}

/// Returns where and why a selector also matches the pods of other components.
fn other_components_matched(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    selector: &MapEntry,
) -> Option<(SelectorLocation, String)> {
    let others = ComponentId::ALL.iter().copied().filter(|other| *other != id);
    let counted: Vec<&str> = others
        .filter(|other| first_mismatch(&pod_labels(chart, *other), selector).is_none())
        .map(|other| other.info().title)
        .collect();
    let place = (selector.span, String::new());
    (!counted.is_empty())
        .then(|| (place, format!("it counts those of {} too", join_with_and(&counted))))
}

fn selector_matches(selector: &serde_json::Value, labels: Option<(String, String)>) -> bool {
    let selector: Result<LabelSelector, _> = objects::from_json(selector);
    let labels: HashMap<String, String> = labels.into_iter().collect();
    let labels: Result<StringMap, _> = objects::from_json(&labels);
    // Malformed selectors are reported elsewhere.
    match (selector, labels) {
        (Ok(selector), Ok(labels)) => selectors::matches(&selector, &labels),
        _ => true,
    }
}

/// Returns how reliably the values keep a component's replicas on different nodes.
pub(super) fn node_separation(chart: &ConfiguredChart<'_>, id: ComponentId) -> Separation {
    let info = id.info();
    let constraints = info.spread_key.and_then(|path| Some((path, chart.get(path)?)));
    let mut best = Separation::No;
    for item in constraints.map(|(_, entry)| entry.value.items()).unwrap_or_default() {
        let is =
            |key: &str, value: &str| item.find(&[key]).and_then(YamlNode::as_str) == Some(value);
        let one = item.find(&["maxSkew"]).and_then(YamlNode::as_integer).unwrap_or(1) == 1;
        if !is("topologyKey", HOSTNAME_LABEL) || !is("whenUnsatisfiable", "DoNotSchedule") || !one {
            continue;
        }
        let misspelt = item.as_map().is_some_and(|map| {
            map.entries.iter().any(|entry| {
                entry.key != "labelSelector" && entry.key.eq_ignore_ascii_case("labelSelector")
            })
        });
        let faulty = misspelt
            || selector_fault(chart, id, "", item)
                .is_some_and(|fault| fault.severity > crate::document::finding::Severity::Info);
        if !faulty {
            return Separation::Enforced;
        }
        best = Separation::Faulty;
    }
    let affinity = info.affinity_key.and_then(|path| chart.get(path));
    let required =
        affinity.filter(|entry| super::affinity::is_rendered(id, &entry.value)).and_then(|entry| {
            entry.value.find(&["podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"])
        });
    let by_node = |term: &YamlNode| {
        term.find(&["topologyKey"]).and_then(YamlNode::as_str) == Some(HOSTNAME_LABEL)
            && term_mismatch(chart, id, term).is_none()
    };
    if required.is_some_and(|terms| terms.items().iter().any(by_node)) {
        return Separation::Enforced;
    }
    best
}
