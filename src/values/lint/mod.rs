//! What is wrong with values: keys that nothing reads, and settings that render something else than
//! they seem to.
//!
//! A rule is a function from the [`Chart`] as the values set it to faults. One cause is one fault,
//! and stands on the key that makes it wrong; where that takes two keys of different files, on the
//! later file's.

mod affinity;
mod beside;
mod budgets;
mod kueue;
mod replicas;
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
use super::source::Spot;

/// Something wrong.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub code: Code,
    /// How bad.
    pub severity: Severity,
    /// Where.
    pub at: Spot,
    /// Path of the key, with dots.
    pub path: String,
    /// What is wrong, in one sentence.
    pub message: String,
    pub renders: String,
    /// What that does.
    pub consequence: String,
    /// What to do.
    pub advice: String,
    /// The right setting.
    pub setting: Option<String>,
    /// What mends it in the file, where there is one right way.
    pub edits: Vec<Edit>,
}

/// A change of the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// What is replaced.
    pub at: Spot,
    /// By what.
    pub text: String,
}

/// The nodes that replicas may go to.
#[derive(Clone, Copy, Debug)]
pub enum Nodes<'a> {
    /// Nobody said.
    Unknown,
    /// So many.
    Count(usize),
    /// Those of a cluster.
    Of(&'a Snapshot),
}

/// The chart as the values set it.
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
    tolerations::faults,
    kueue::faults,
    switches::faults,
];

/// Everything that is wrong with releases, in the order of the files.
pub fn lint_all(releases: &[Values], nodes: Nodes<'_>) -> Vec<Fault> {
    let mut found: Vec<Fault> = Vec::new();
    for values in releases {
        for fault in lint(&Chart { values, nodes }) {
            // What one file says of several releases is told once.
            if !found.iter().any(|known| (known.code, known.at) == (fault.code, fault.at)) {
                found.push(fault);
            }
        }
    }
    found.sort_by_key(|fault| fault.at);
    found
}

/// Everything that is wrong with a release, in the order of the files.
pub fn lint(chart: &Chart<'_>) -> Vec<Fault> {
    let mut found = Vec::new();
    // What is no values file at all has no settings to judge.
    if shape::faults(chart, &mut found) {
        RULES.iter().for_each(|rule| rule(chart, &mut found));
    }
    let solid = |edit: &Edit| chart.values.solid.contains(&edit.at);
    for fault in &mut found {
        fault.edits.retain(|edit| !solid(edit));
        fault.settle(chart.values.release.home);
    }
    found.extend(beside::faults(chart));
    found.sort_by_key(|fault| fault.at);
    found
}

/// Keys in a text as the installed chart has them.
fn settled(text: &str, home: Home) -> String {
    let word = |word: &str| {
        let path = word.trim_matches(|letter: char| !letter.is_ascii_alphanumeric());
        let known = path.contains('.') && !path.starts_with("global.");
        match known && keys::takes(path).is_some() {
            true => word.replacen(path, &home.key(path), 1),
            false => word.to_owned(),
        }
    };
    text.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

impl Fault {
    /// Puts the fault where the operator's values are.
    fn settle(&mut self, home: Home) {
        if home.below.is_empty() {
            return;
        }
        for text in [&mut self.message, &mut self.advice] {
            *text = settled(text, home);
        }
        self.path = home.key(&self.path);
        self.setting = self.setting.take().map(|setting| home.key(&setting));
    }

    /// A fault at a key, as bad as its code usually is.
    fn at(code: Code, at: Spot, path: impl Into<String>, message: impl Into<String>) -> Self {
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

    fn so(self, what: impl Into<String>) -> Self {
        let consequence = what.into();
        Self { consequence, ..self }
    }

    fn fix(self, what: impl Into<String>) -> Self {
        let advice = what.into();
        Self { advice, ..self }
    }

    fn set(self, setting: Option<Setting>) -> Self {
        let setting = setting.map(|setting| setting.to_string());
        Self { setting, ..self }
    }

    fn edit(mut self, edit: Option<Edit>) -> Self {
        self.edits.extend(edit);
        self
    }
}

impl<'a> Chart<'a> {
    /// The entry at a path, if the chart reads it.
    fn get(&self, path: &str) -> Option<&'a Entry> {
        self.values.get(path).filter(|_| self.values.release.home.since(path).is_none())
    }

    /// Whether a switch is on; as the chart has it where the values say nothing.
    fn switch(&self, path: &str, default: bool) -> bool {
        match self.get(path).map(|entry| &entry.value.data) {
            Some(Data::Flag(flag)) => *flag,
            // Told as a wrong type, and meant so.
            Some(Data::Text(text)) => text == "true",
            _ => default,
        }
    }

    /// Whether the component is installed.
    fn runs(&self, id: ComponentId) -> bool {
        match id {
            ComponentId::Worker => self.switch("worker.enabled", true),
            ComponentId::Kueue => self.switch("kueue.enabled", true),
            ComponentId::NfdMaster => {
                self.switch("node-feature-discovery.enabled", true)
                    && self.switch("node-feature-discovery.master.enable", true)
            }
            ComponentId::NfdGc => {
                self.switch("node-feature-discovery.enabled", true)
                    && self.switch("node-feature-discovery.gc.enable", true)
            }
            ComponentId::NfsController => self.switch("csi-driver-nfs.enabled", true),
            ComponentId::S3Controller => self.switch("csi-driver-s3.enabled", true),
            ComponentId::SnapshotController => {
                self.switch("csi-driver-nfs.externalSnapshotter.enabled", false)
            }
        }
    }

    /// The components that are installed.
    fn components(&self) -> impl Iterator<Item = ComponentId> {
        ComponentId::ALL.iter().copied().filter(|id| self.runs(*id))
    }

    /// How many replicas are wanted.
    fn replicas(&self, id: ComponentId) -> i64 {
        let value = self.get(id.info().replicas_key).map(|entry| &entry.value);
        value
            .and_then(|value| value.count().or_else(|| value.text()?.trim().parse().ok()))
            .unwrap_or(1)
    }

    /// How many nodes take replicas of the component, where that is known.
    fn nodes(&self, id: ComponentId) -> Option<i64> {
        let count = match self.nodes {
            Nodes::Unknown => return None,
            Nodes::Count(count) => count,
            Nodes::Of(snapshot) => {
                let spec = self.pod(id)?;
                let choice = NodeChoice::of(&spec);
                let keys = self.domains(id);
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

    /// The labels that a node must have for the component's hard spread constraints.
    fn domains(&self, id: ComponentId) -> Vec<&'a str> {
        let stated = id.info().spread_key.and_then(|path| self.get(path));
        let constraints = stated.map(|entry| entry.value.items()).unwrap_or_default().iter();
        let text = |item: &'a Node, key: &str| item.find(&[key]).and_then(Node::text);
        let hard =
            constraints.filter(|item| text(item, "whenUnsatisfiable") == Some("DoNotSchedule"));
        let keys = hard.filter_map(|item| text(item, "topologyKey"));
        // This one every kubelet sets.
        keys.filter(|key| *key != HOST_NAME).collect()
    }

    /// What the component's pods say of their nodes.
    fn pod(&self, id: ComponentId) -> Option<PodSpec> {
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

    /// Of entries that together make something wrong, the one to change: of the latest file, and of
    /// equals the first.
    fn latest(&self, paths: &[&'a str]) -> Option<(&'a str, &'a Entry)> {
        let stated = paths.iter().filter_map(|path| Some((*path, self.get(path)?)));
        stated.rev().max_by_key(|(_, entry)| entry.at.file)
    }
}

/// The keys of a path, joined.
fn join(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") }
}

/// Several names in a sentence.
fn and(names: &[&str]) -> String {
    match names {
        [] => String::new(),
        [one] => (*one).to_owned(),
        [others @ .., last] => format!("{} and {last}", others.join(", ")),
    }
}
