//! Lints Helm values for keys that the chart ignores, and for settings that do not render what they
//! appear to.
//!
//! `shape` runs first and checks key names and types. Each other rule is a function from the
//! configured [`ConfiguredChart`] to a list of [`Fault`]s. One cause produces one fault, located at
//! the offending key. If it takes keys from two files, the fault points to the later file.

mod affinity;
mod budgets;
mod dotted_keys;
mod foreign_chart;
mod indentation;
mod kueue;
mod node_agents;
mod parent_chart;
mod parent_workloads;
mod quotas;
mod replicas;
mod rollouts;
mod shape;
mod spread;
mod switches;
mod tolerations;

use crate::cluster::objects::{self, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::helm_values::HelmSetting;
use crate::gpustack::components::ComponentId;
use crate::gpustack::setting::ValuesLocation;
use crate::gpustack::values::Field;
use crate::gpustack::values::Hindrance;
use crate::gpustack::values::{CONTROL_PLANE_TAINTS, HOSTNAME_LABEL};
use crate::gpustack::values::{Recommendation, Subject, name_override, recommend};
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::taints;

use super::reader::{MapEntry, Values, YamlData, YamlNode};
use super::source::Span;

/// A problem that the linter found in the values.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub code: Code,
    pub severity: Severity,
    /// The location in the input files.
    pub span: Span,
    /// The dotted path of the key.
    pub path: String,
    /// The path that a wrong key was meant to be.
    intended_path: Option<String>,
    /// A one-sentence description of the problem.
    pub message: String,
    pub renders: String,
    /// The effect on the cluster.
    pub consequence: String,
    /// Advice on how to fix the problem.
    pub advice: String,
    /// The correct setting.
    pub setting: Option<HelmSetting>,
    /// The settings that have to change with it.
    pub more_settings: Vec<HelmSetting>,
    /// Edits that fix the file, if the fix is unambiguous.
    pub edits: Vec<TextEdit>,
}

/// A text replacement in an input file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextEdit {
    /// The span to replace.
    pub span: Span,
    /// The replacement text.
    pub text: String,
}

pub use crate::gpustack::values::NodeInfo;

/// The operator chart as configured by the values, with its defaults for unset keys.
#[derive(Clone, Copy, Debug)]
pub struct ConfiguredChart<'a> {
    pub values: &'a Values,
    pub nodes: NodeInfo<'a>,
}

type LintRule = fn(&ConfiguredChart<'_>, &mut Vec<Fault>);

const RULES: &[LintRule] = &[
    budgets::check,
    spread::check,
    affinity::check,
    replicas::check,
    rollouts::faults,
    tolerations::check,
    kueue::check,
    switches::check,
    node_agents::check,
];

/// Lints all releases, and returns the faults in file order.
pub fn lint_all(releases: &[Values], nodes: NodeInfo<'_>) -> Vec<Fault> {
    let mut faults: Vec<Fault> = Vec::new();
    for values in releases {
        for fault in lint(&ConfiguredChart { values, nodes }) {
            // Report a fault once, even if its file applies to several releases.
            if !faults.iter().any(|known| (known.code, known.span) == (fault.code, fault.span)) {
                faults.push(fault);
            }
        }
    }
    faults.sort_by_key(|fault| fault.span);
    faults
}

/// Lints one release, and returns the faults in file order.
pub fn lint(chart: &ConfiguredChart<'_>) -> Vec<Fault> {
    if let Some(mut fault) = foreign_chart::check(chart) {
        fault.add_subchart_prefix(chart.values.release.location);
        return vec![fault];
    }
    let mut faults = Vec::new();
    // Skip the other rules if the input is not a values file at all.
    if shape::check(chart, &mut faults) {
        RULES.iter().for_each(|rule| rule(chart, &mut faults));
    }
    let is_uneditable = |edit: &TextEdit| chart.values.uneditable.contains(&edit.span);
    for fault in &mut faults {
        fault.edits.retain(|edit| !is_uneditable(edit));
        fault.add_subchart_prefix(chart.values.release.location);
    }
    faults.extend(parent_chart::misplaced_keys(chart));
    faults.extend(dotted_keys::in_parent_chart(chart));
    faults.extend(parent_workloads::check(chart));
    faults.extend(quotas::check(chart));
    if let Some(fault) = parent_chart::ambiguous_chart(chart) {
        // An edit that is right for one chart may break the other.
        faults.iter_mut().for_each(|fault| fault.edits.clear());
        faults.push(fault);
    }
    faults.sort_by_key(|fault| fault.span);
    faults
}

impl Fault {
    /// Adds the subchart prefix to the path and the setting, if the operator is a subchart.
    fn add_subchart_prefix(&mut self, location: ValuesLocation) {
        if location.prefix.is_empty() {
            return;
        }
        self.path = location.full_key(&self.path);
        for setting in self.setting.iter_mut().chain(&mut self.more_settings) {
            setting.path = location.full_key(&setting.path);
        }
    }

    /// Creates a fault at a key, with the default severity for its code.
    fn at(code: Code, at: Span, path: impl Into<String>, message: impl Into<String>) -> Self {
        let severity = match code {
            Code::ValuesBudgetBlocks
            | Code::ValuesType
            | Code::ValuesRefused
            | Code::HostPortCollision => Severity::Unsafe,
            Code::ValuesNoNodeRedundancy => Severity::Info,
            _ => Severity::AtRisk,
        };
        Self {
            code,
            severity,
            span: at,
            path: path.into(),
            intended_path: None,
            message: message.into(),
            renders: String::new(),
            consequence: String::new(),
            advice: String::new(),
            setting: None,
            more_settings: Vec::new(),
            edits: Vec::new(),
        }
    }

    fn meant_as(self, path: &str) -> Self {
        Self { intended_path: Some(path.to_owned()), ..self }
    }

    fn with_info_severity(self) -> Self {
        let severity = Severity::Info;
        Self { severity, ..self }
    }

    fn with_rendered(self, text: impl Into<String>) -> Self {
        let renders = text.into();
        Self { renders, ..self }
    }

    fn with_consequence(self, text: impl Into<String>) -> Self {
        let consequence = text.into();
        Self { consequence, ..self }
    }

    fn with_advice(self, text: impl Into<String>) -> Self {
        let advice = text.into();
        Self { advice, ..self }
    }

    fn with_setting(self, setting: Option<HelmSetting>) -> Self {
        Self { setting, ..self }
    }

    fn with_edit(mut self, edit: Option<TextEdit>) -> Self {
        self.edits.extend(edit);
        self
    }
}

impl<'a> ConfiguredChart<'a> {
    /// Returns the recommendation for a component with the name and the replicas of these values.
    fn recommendation(&self, id: ComponentId) -> Recommendation {
        let name = name_override(id).and_then(|(key, _)| self.get(key)?.value.as_str());
        let mut subject = Subject::planned(id, self.values.release.location, name);
        subject.current.replicas = self.replicas(id).try_into().unwrap_or(1);
        recommend(subject, self.nodes)
    }

    /// Returns the recommended setting that keeps the replicas of a component apart.
    fn placement_setting(&self, id: ComponentId) -> Option<HelmSetting> {
        let recommendation = self.recommendation(id);
        let mut fields = [Field::Spread, Field::Affinity].into_iter();
        recommendation.setting(fields.find(|field| recommendation.changes(*field))?)
    }

    /// Returns a key as the user writes it: with the subchart prefix, if there is one.
    fn full_key(&self, path: &str) -> String {
        self.values.release.location.full_key(path)
    }

    /// Returns the entry at `path`, if it is set and this chart version reads it.
    fn get(&self, path: &str) -> Option<&'a MapEntry> {
        self.values
            .get(path)
            .filter(|_| self.values.release.location.required_version(path).is_none())
    }

    /// Returns a boolean value, or `default` if it is not set.
    fn bool_or(&self, path: &str, default: bool) -> bool {
        match self.get(path).map(|entry| &entry.value.data) {
            Some(YamlData::Bool(flag)) => *flag,
            // A quoted boolean is reported as a type error, so use the intended value here.
            Some(YamlData::Text(text)) => text == "true",
            _ => default,
        }
    }

    /// Returns whether the component is enabled.
    fn is_enabled(&self, id: ComponentId) -> bool {
        match id {
            ComponentId::Worker => self.bool_or("worker.enabled", true),
            ComponentId::Kueue => self.bool_or("kueue.enabled", true),
            ComponentId::NfdMaster => {
                self.bool_or("node-feature-discovery.enabled", true)
                    && self.bool_or("node-feature-discovery.master.enable", true)
            }
            ComponentId::NfdGc => {
                self.bool_or("node-feature-discovery.enabled", true)
                    && self.bool_or("node-feature-discovery.gc.enable", true)
            }
            ComponentId::NfsController => self.bool_or("csi-driver-nfs.enabled", true),
            ComponentId::S3Controller => self.bool_or("csi-driver-s3.enabled", true),
            ComponentId::SnapshotController => {
                self.bool_or("csi-driver-nfs.externalSnapshotter.enabled", false)
            }
        }
    }

    /// Returns the enabled components.
    fn enabled_components(&self) -> impl Iterator<Item = ComponentId> {
        ComponentId::ALL.iter().copied().filter(|id| self.is_enabled(*id))
    }

    /// Returns the component's configured replica count.
    fn replicas(&self, id: ComponentId) -> i64 {
        let value = self.get(id.info().replicas_key).map(|entry| &entry.value);
        value
            .and_then(|value| value.as_integer().or_else(|| value.as_str()?.trim().parse().ok()))
            .unwrap_or(1)
    }

    /// Returns the number of nodes that can run the component, if known.
    fn eligible_node_count(&self, id: ComponentId) -> Option<i64> {
        let count = match self.nodes {
            NodeInfo::Unknown => return None,
            NodeInfo::Count(count) => count,
            NodeInfo::Snapshot(snapshot) => {
                let spec = self.pod_spec(id)?;
                let constraints = NodeConstraints::from_spec(&spec);
                let keys = self.required_topology_keys(id);
                let has_topology_keys = |node: &&objects::Node| {
                    keys.iter().all(|key| node.metadata.labels.contains_key(*key))
                };
                let full = full_nodes(snapshot, id);
                let nodes = snapshot
                    .nodes
                    .all()
                    .ok()?
                    .iter()
                    .filter(|node| node.is_ready() && !full.contains(&node.metadata.name))
                    .filter(|node| !taints::is_being_removed(node))
                    .filter(has_topology_keys);
                nodes
                    .filter(|node| {
                        scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits
                    })
                    .count()
            }
        };
        i64::try_from(count).ok()
    }

    /// Returns the node labels that the component's hard spread constraints require.
    fn required_topology_keys(&self, id: ComponentId) -> Vec<&'a str> {
        let stated = id.info().spread_key.and_then(|path| self.get(path));
        let constraints = stated.map(|entry| entry.value.items()).unwrap_or_default().iter();
        let text = |item: &'a YamlNode, key: &str| item.find(&[key]).and_then(YamlNode::as_str);
        let hard =
            constraints.filter(|item| text(item, "whenUnsatisfiable") == Some("DoNotSchedule"));
        let keys = hard.filter_map(|item| text(item, "topologyKey"));
        // Every kubelet sets the hostname label.
        keys.filter(|key| *key != HOSTNAME_LABEL).collect()
    }

    /// Builds a pod spec with the component's node selector, tolerations and node affinity.
    fn pod_spec(&self, id: ComponentId) -> Option<PodSpec> {
        let written =
            |path: &str| self.get(path).map(|entry| &entry.value).filter(|value| !value.is_empty());
        let info = id.info();
        let selector_key = info.tolerations_key.replace("tolerations", "nodeSelector");
        let selector = written(&selector_key).or_else(|| written("global.nodeSelector"));
        let tolerations = match self.get(info.tolerations_key) {
            Some(entry) => entry.value.to_json(),
            None => CONTROL_PLANE_TAINTS
                .map(|key| serde_json::json!({"key": key, "operator": "Exists"}))
                .to_vec()
                .into(),
        };
        let affinity = info
            .affinity_key
            .and_then(written)
            .and_then(|affinity| affinity.find(&["nodeAffinity"]));
        objects::from_json(&serde_json::json!({
            "nodeSelector": selector.map(YamlNode::to_json).unwrap_or_else(|| serde_json::json!({})),
            "tolerations": if tolerations.is_null() { serde_json::json!([]) } else { tolerations },
            "affinity": {"nodeAffinity": affinity.map(YamlNode::to_json)},
        }))
        .ok()
    }

    /// Picks the entry to report among several that cause a fault together: the one in the latest
    /// file, with ties going to the first in `paths`.
    fn entry_to_report(&self, paths: &[&'a str]) -> Option<(&'a str, &'a MapEntry)> {
        let stated = paths.iter().filter_map(|path| Some((*path, self.get(path)?)));
        stated.rev().max_by_key(|(_, entry)| entry.span.file)
    }
}

/// Returns the nodes that have no room for a pod of an installed component.
fn full_nodes(snapshot: &Snapshot, id: ComponentId) -> Vec<String> {
    let mut deployments = snapshot.deployments.loaded().iter();
    let Some(deployment) = deployments.find(|own| ComponentId::from_deployment(own) == Some(id))
    else {
        return Vec::new();
    };
    let subject = Subject::installed(snapshot, id, ValuesLocation::default(), deployment);
    recommend(subject, NodeInfo::Snapshot(snapshot)).nodes.with(&Hindrance::Full)
}

/// Appends a key to a dotted path.
fn join_path(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") }
}

/// Formats names as "a, b and c".
fn join_with_and(names: &[&str]) -> String {
    match names {
        [] => String::new(),
        [one] => (*one).to_owned(),
        [others @ .., last] => format!("{} and {last}", others.join(", ")),
    }
}
