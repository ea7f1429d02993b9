//! The format of a state file: the cluster's objects, the steps to run, and the expected result.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde::Deserialize;
use serde_json::Value;

use crate::observed;

/// A parsed state file. The first YAML document has the settings, and the others are objects.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct State {
    #[allow(dead_code, reason = "it tells people what the file is")]
    kind: String,
    /// A one-line description for the test output.
    pub title: String,
    /// The rule that the state demonstrates.
    #[allow(dead_code, reason = "for the reader of the file")]
    rule: String,
    /// Public reports of the problem, as linked in `tests/reports.md`.
    #[serde(default)]
    #[allow(dead_code, reason = "the table of reports is held against the files")]
    reports: Vec<String>,
    pub nodes: Vec<Node>,
    /// Whether Kueue is simulated or real.
    #[serde(default)]
    pub kueue: Kueue,
    /// The node of each pod, by the `Kind/namespace/name` of the pod or its owner.
    #[serde(default)]
    pub place: BTreeMap<String, Vec<String>>,
    /// The node of each Lease's holder, by Lease name.
    #[serde(default)]
    pub leases: BTreeMap<String, String>,
    /// Replica overrides for included workloads, by `Kind/namespace/name`.
    #[serde(default)]
    replicas: BTreeMap<String, u32>,
    /// Other files with objects, relative to this one.
    #[serde(default)]
    include: Vec<String>,
    /// Steps that run in order once the cluster has settled. The last one is the predicted drain.
    pub steps: Vec<Step>,
    /// Requests that are repeated during the drain to detect outages.
    #[serde(default)]
    pub probe: Vec<Probe>,
    /// Absent in random states, where only the document is compared with the real drain.
    #[serde(default)]
    pub expect: Expect,
    #[serde(skip)]
    pub objects: Vec<Value>,
    /// Number of leading `objects` that come from included files.
    #[serde(skip)]
    pub included: usize,
}

/// Whether Kueue's pods are simulated like all others, or run the real Kueue.
#[derive(Deserialize, Default, PartialEq, Eq, Clone, Copy)]
#[serde(rename_all = "lowercase")]
pub enum Kueue {
    #[default]
    Played,
    Real,
}

/// A node, with its differences from the defaults.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Node {
    pub name: String,
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    #[serde(default)]
    pub taints: Vec<Value>,
    /// Overrides of 16 cpu, 64Gi memory, 110 pods.
    #[serde(default)]
    pub allocatable: BTreeMap<String, String>,
    /// Whether its kubelet stops reporting before the steps run.
    #[serde(default)]
    pub not_ready: bool,
}

/// An action on the cluster. Objects are named as `Kind/namespace/name`.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub enum Step {
    Cordon(Vec<String>),
    Uncordon(Vec<String>),
    Delete(Vec<String>),
    /// Deletes owners without their dependents (`--cascade=orphan`).
    Orphan(Vec<String>),
    Scale(BTreeMap<String, u32>),
    /// Scales workloads down to the number of their scheduled pods.
    Trim,
    Restart(Vec<String>),
    /// Creates or updates objects.
    Apply(Vec<Value>),
    /// Waits until nothing has changed for this many seconds.
    Settle(u64),
    /// A preparatory drain, which is abandoned after 15 s if it does not finish.
    DrainBefore(Drain),
    /// The drain that is predicted.
    Drain(Drain),
}

/// One `kubectl drain`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Drain {
    pub nodes: Vec<String>,
    #[serde(default)]
    pub flags: Vec<String>,
}

/// A request that is repeated while the drain runs.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub enum Probe {
    /// A pod created by dry run in `namespace`, which the named webhook configuration must admit.
    Webhook {
        name: String,
        namespace: String,
        #[serde(default)]
        labels: BTreeMap<String, String>,
    },
    /// The discovery document of an aggregated API, by its APIService's name.
    Apiservice(String),
}

/// The expected prediction and the expected real result. Nothing is checked if `verdict` is empty.
#[derive(Deserialize, Default)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Expect {
    pub verdict: String,
    /// `drain.outcome` of the document.
    pub outcome: String,
    /// Required finding codes.
    #[serde(default)]
    pub findings: Vec<String>,
    /// Forbidden finding codes.
    #[serde(default)]
    pub absent: Vec<String>,
    /// Expectations for the real drain.
    #[serde(default)]
    pub happens: RealityExpectation,
    /// Whether to run the fix that the worst finding suggests afterwards, followed by a reboot if
    /// there are GPUStack models.
    #[serde(default)]
    pub way_out: bool,
    /// The expected findings for a reboot after the drain.
    #[serde(default)]
    pub reboot: ViewExpectation,
    /// The expected findings of each view, for the whole cluster before the drain.
    #[serde(default)]
    pub views: BTreeMap<String, ViewExpectation>,
}

/// The expected findings of a view.
#[derive(Deserialize, Default)]
#[serde(deny_unknown_fields)]
pub struct ViewExpectation {
    /// Required finding codes.
    #[serde(default)]
    pub findings: Vec<String>,
    /// Forbidden finding codes.
    #[serde(default)]
    pub absent: Vec<String>,
}

/// Expectations for the real drain. Omitted fields are not checked.
#[derive(Deserialize, Default)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RealityExpectation {
    /// Needed only if the real outcome may differ from the predicted one, which is the worst case.
    pub outcome: Option<String>,
    /// Whether a race may also let the drain finish.
    #[serde(default)]
    pub may_finish: bool,
    /// Number of pods on the drained nodes that were removed.
    pub gone: Option<usize>,
    /// Number of pods that remain Terminating.
    pub terminating: Option<usize>,
    /// Number of Pending replacements. The next three fields count the other replacement states.
    pub pending: Option<usize>,
    pub crash_looping: Option<usize>,
    pub not_created: Option<usize>,
    pub landed: Option<usize>,
    /// The exact set of webhook configurations and APIServices that fail for a second or longer.
    pub refused: Option<Vec<String>>,
    /// An expected substring of kubectl's output.
    pub words: Option<String>,
}

impl State {
    pub fn read(file: &Path) -> Self {
        let mut documents = documents(file).into_iter();
        let first = documents.next().unwrap_or_default();
        let mut state: Self = serde_json::from_value(first)
            .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        let folder = file.parent().expect("a folder");
        let mut included: Vec<Value> =
            state.include.iter().flat_map(|path| documents_of(&folder.join(path))).collect();
        for object in &mut included {
            if let Some(&count) = state.replicas.get(&observed::object_key(object)) {
                object["spec"]["replicas"] = count.into();
            }
        }
        state.included = included.len();
        state.objects =
            included.into_iter().chain(documents.filter(|document| !document.is_null())).collect();
        state
    }
}

pub fn documents_of(path: &Path) -> Vec<Value> {
    documents(path).into_iter().filter(|document| !document.is_null()).collect()
}

fn documents(path: &Path) -> Vec<Value> {
    let text =
        fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_saphyr::from_multiple(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}
