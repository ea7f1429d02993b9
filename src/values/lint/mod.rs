//! Lints Helm values for keys that the chart ignores, and for settings that do not render what they
//! appear to.
//!
//! `shape` runs first and checks key names and types. Each other rule is a function from the
//! configured [`Chart`] to a list of [`Fault`]s. One cause produces one fault, located at the
//! offending key. If it takes keys from two files, the fault points to the later file.

mod affinity;
mod beside;
mod budgets;
mod indentation;
mod kueue;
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
use crate::gpustack::components::ComponentId;
use crate::gpustack::setting::{Home, Setting};
use crate::gpustack::values::{HOST_NAME, TOLERATED};
use crate::kubernetes::scheduling::{self, Decision, NodeChoice};

use super::keys;
use super::reader::{Data, Entry, Node, Values};
use super::source::Span;

/// A problem that the linter found in the values.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub code: Code,
    pub severity: Severity,
    /// The location in the input files.
    pub at: Span,
    /// The dotted path of the key.
    pub path: String,
    /// A one-sentence description of the problem.
    pub message: String,
    pub renders: String,
    /// The effect on the cluster.
    pub consequence: String,
    /// Advice on how to fix the problem.
    pub advice: String,
    /// The correct setting.
    pub setting: Option<String>,
    /// Edits that fix the file, if the fix is unambiguous.
    pub edits: Vec<Edit>,
}

/// A text replacement in an input file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// The span to replace.
    pub at: Span,
    /// The replacement text.
    pub text: String,
}

/// What is known about the nodes that replicas can run on.
#[derive(Clone, Copy, Debug)]
pub enum Nodes<'a> {
    /// No node information was given.
    Unknown,
    /// Only the number of nodes is known.
    Count(usize),
    /// The nodes of a cluster snapshot.
    Of(&'a Snapshot),
}

/// The operator chart as configured by the values, with its defaults for unset keys.
#[derive(Clone, Copy, Debug)]
pub struct Chart<'a> {
    pub values: &'a Values,
    pub nodes: Nodes<'a>,
}

type Rule = fn(&Chart<'_>, &mut Vec<Fault>);

const RULES: &[Rule] = &[
    budgets::faults,
    spread::faults,
    affinity::faults,
    replicas::faults,
    rollouts::faults,
    tolerations::faults,
    kueue::faults,
    switches::faults,
];

/// Lints all releases, and returns the faults in file order.
pub fn lint_all(releases: &[Values], nodes: Nodes<'_>) -> Vec<Fault> {
    let mut found: Vec<Fault> = Vec::new();
    for values in releases {
        for fault in lint(&Chart { values, nodes }) {
            // Report a fault once, even if its file applies to several releases.
            if !found.iter().any(|known| (known.code, known.at) == (fault.code, fault.at)) {
                found.push(fault);
            }
        }
    }
    found.sort_by_key(|fault| fault.at);
    found
}

/// Lints one release, and returns the faults in file order.
pub fn lint(chart: &Chart<'_>) -> Vec<Fault> {
    let mut found = Vec::new();
    // Skip the other rules if the input is not a values file at all.
    if shape::faults(chart, &mut found) {
        RULES.iter().for_each(|rule| rule(chart, &mut found));
    }
    let solid = |edit: &Edit| chart.values.solid.contains(&edit.at);
    for fault in &mut found {
        fault.edits.retain(|edit| !solid(edit));
        fault.add_subchart_prefix(chart.values.release.home);
    }
    found.extend(beside::faults(chart));
    if let Some(fault) = beside::ambiguous_chart(chart) {
        // An edit that is right for one chart may break the other.
        found.iter_mut().for_each(|fault| fault.edits.clear());
        found.push(fault);
    }
    found.sort_by_key(|fault| fault.at);
    found
}

/// Adds the subchart prefix to each values key that `text` mentions.
fn prefix_keys(text: &str, home: Home) -> String {
    text.split(' ').map(|word| prefix_key(word, home)).collect::<Vec<_>>().join(" ")
}

/// Adds the subchart prefix to a word if it is a values key, keeping any punctuation around it.
fn prefix_key(word: &str, home: Home) -> String {
    let path = word.trim_matches(|letter: char| !letter.is_ascii_alphanumeric());
    let known = path.contains('.') && !path.starts_with("global.");
    match known && keys::takes(path).is_some() {
        true => word.replacen(path, &home.key(path), 1),
        false => word.to_owned(),
    }
}

impl Fault {
    /// Adds the subchart prefix to the keys in the fault, if the operator is a subchart.
    fn add_subchart_prefix(&mut self, home: Home) {
        if home.below.is_empty() {
            return;
        }
        for text in [&mut self.message, &mut self.advice] {
            *text = prefix_keys(text, home);
        }
        self.path = home.key(&self.path);
        self.setting = self.setting.take().map(|setting| home.key(&setting));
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
            at,
            path: path.into(),
            message: message.into(),
            renders: String::new(),
            consequence: String::new(),
            advice: String::new(),
            setting: None,
            edits: Vec::new(),
        }
    }

    fn info(self) -> Self {
        let severity = Severity::Info;
        Self { severity, ..self }
    }

    fn renders(self, what: impl Into<String>) -> Self {
        let renders = what.into();
        Self { renders, ..self }
    }

    fn consequence(self, what: impl Into<String>) -> Self {
        let consequence = what.into();
        Self { consequence, ..self }
    }

    fn advice(self, what: impl Into<String>) -> Self {
        let advice = what.into();
        Self { advice, ..self }
    }

    fn setting(self, setting: Option<Setting>) -> Self {
        let setting = setting.map(|setting| setting.to_string());
        Self { setting, ..self }
    }

    fn edit(mut self, edit: Option<Edit>) -> Self {
        self.edits.extend(edit);
        self
    }
}

impl<'a> Chart<'a> {
    /// Returns the entry at `path`, if it is set and this chart version reads it.
    fn get(&self, path: &str) -> Option<&'a Entry> {
        self.values.get(path).filter(|_| self.values.release.home.since(path).is_none())
    }

    /// Returns a boolean value, or `default` if it is not set.
    fn flag(&self, path: &str, default: bool) -> bool {
        match self.get(path).map(|entry| &entry.value.data) {
            Some(Data::Flag(flag)) => *flag,
            // A quoted boolean is reported as a type error, so use the intended value here.
            Some(Data::Text(text)) => text == "true",
            _ => default,
        }
    }

    /// Returns whether the component is enabled.
    fn is_enabled(&self, id: ComponentId) -> bool {
        match id {
            ComponentId::Worker => self.flag("worker.enabled", true),
            ComponentId::Kueue => self.flag("kueue.enabled", true),
            ComponentId::NfdMaster => {
                self.flag("node-feature-discovery.enabled", true)
                    && self.flag("node-feature-discovery.master.enable", true)
            }
            ComponentId::NfdGc => {
                self.flag("node-feature-discovery.enabled", true)
                    && self.flag("node-feature-discovery.gc.enable", true)
            }
            ComponentId::NfsController => self.flag("csi-driver-nfs.enabled", true),
            ComponentId::S3Controller => self.flag("csi-driver-s3.enabled", true),
            ComponentId::SnapshotController => {
                self.flag("csi-driver-nfs.externalSnapshotter.enabled", false)
            }
        }
    }

    /// Returns the enabled components.
    fn components(&self) -> impl Iterator<Item = ComponentId> {
        ComponentId::ALL.iter().copied().filter(|id| self.is_enabled(*id))
    }

    /// Returns the component's configured replica count.
    fn replicas(&self, id: ComponentId) -> i64 {
        let value = self.get(id.info().replicas_key).map(|entry| &entry.value);
        value
            .and_then(|value| value.count().or_else(|| value.text()?.trim().parse().ok()))
            .unwrap_or(1)
    }

    /// Returns the number of nodes that can run the component, if known.
    fn nodes(&self, id: ComponentId) -> Option<i64> {
        let count = match self.nodes {
            Nodes::Unknown => return None,
            Nodes::Count(count) => count,
            Nodes::Of(snapshot) => {
                let spec = self.pod_spec(id)?;
                let choice = NodeChoice::of(&spec);
                let keys = self.required_topology_keys(id);
                let placed = |node: &&objects::Node| {
                    keys.iter().all(|key| node.metadata.labels.contains_key(*key))
                };
                let nodes =
                    snapshot.nodes.all().ok()?.iter().filter(|node| node.ready()).filter(placed);
                nodes
                    .filter(|node| scheduling::suits(snapshot, node, &choice) == Decision::Fits)
                    .count()
            }
        };
        i64::try_from(count).ok()
    }

    /// Returns the node labels that the component's hard spread constraints require.
    fn required_topology_keys(&self, id: ComponentId) -> Vec<&'a str> {
        let stated = id.info().spread_key.and_then(|path| self.get(path));
        let constraints = stated.map(|entry| entry.value.items()).unwrap_or_default().iter();
        let text = |item: &'a Node, key: &str| item.find(&[key]).and_then(Node::text);
        let hard =
            constraints.filter(|item| text(item, "whenUnsatisfiable") == Some("DoNotSchedule"));
        let keys = hard.filter_map(|item| text(item, "topologyKey"));
        // Every kubelet sets the hostname label.
        keys.filter(|key| *key != HOST_NAME).collect()
    }

    /// Builds a pod spec with the component's node selector, tolerations and node affinity.
    fn pod_spec(&self, id: ComponentId) -> Option<PodSpec> {
        let written =
            |path: &str| self.get(path).map(|entry| &entry.value).filter(|value| !value.is_empty());
        let info = id.info();
        let selector_key = info.tolerations_key.replace("tolerations", "nodeSelector");
        let selector = written(&selector_key).or_else(|| written("global.nodeSelector"));
        let tolerations = match self.get(info.tolerations_key) {
            Some(entry) => entry.value.json(),
            None => TOLERATED
                .map(|key| serde_json::json!({"key": key, "operator": "Exists"}))
                .to_vec()
                .into(),
        };
        let affinity = info
            .affinity_key
            .and_then(written)
            .and_then(|affinity| affinity.find(&["nodeAffinity"]));
        objects::from_json(&serde_json::json!({
            "nodeSelector": selector.map(Node::json).unwrap_or_else(|| serde_json::json!({})),
            "tolerations": if tolerations.is_null() { serde_json::json!([]) } else { tolerations },
            "affinity": {"nodeAffinity": affinity.map(Node::json)},
        }))
        .ok()
    }

    /// Picks the entry to report among several that cause a fault together: the one in the latest
    /// file, with ties going to the first in `paths`.
    fn entry_to_report(&self, paths: &[&'a str]) -> Option<(&'a str, &'a Entry)> {
        let stated = paths.iter().filter_map(|path| Some((*path, self.get(path)?)));
        stated.rev().max_by_key(|(_, entry)| entry.at.file)
    }
}

/// Appends a key to a dotted path.
fn join(path: &str, key: &str) -> String {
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
