//! The observed result of a real drain, in a form that can be stored and compared later.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Everything that was observed during and after a drain.
#[derive(Serialize, Deserialize, Default, Debug)]
#[serde(rename_all = "camelCase")]
pub struct Reality {
    pub nodes: Vec<String>,
    pub flags: Vec<String>,
    /// `finishes`, `refused`, `fails` or `hangs`.
    pub outcome: String,
    pub per_node: Vec<NodeReality>,
    /// The pods that were on the drained nodes.
    pub pods: Vec<PodReality>,
    /// The new pods, by workload (`Kind/namespace/name`). Workloads without any change are omitted.
    pub replacements: BTreeMap<String, Replacements>,
    /// The workloads that have fewer Ready pods afterwards than before.
    #[serde(default)]
    pub short: BTreeSet<String>,
    /// The workloads in `short` that have no Ready pod.
    #[serde(default)]
    pub without_ready: BTreeSet<String>,
    /// The Ready pods of each workload in `short` once the nodes were uncordoned; absent in older
    /// results.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_uncordon: Option<BTreeMap<String, usize>>,
    /// The PDBs, as `namespace/name`, that select pods and allow no eviction afterwards.
    #[serde(default)]
    pub exhausted_budgets: BTreeSet<String>,
    /// The leases, `namespace/name`, whose holder was on a drained node, each with that pod; absent
    /// in older results.
    #[serde(default)]
    pub leaders: Option<BTreeMap<String, String>>,
    /// The results of the probes that ran during the drain.
    pub probes: Vec<ProbeReality>,
    /// The pods, as `namespace/name`, that kubectl was still retrying after the cluster had
    /// settled; absent in older results.
    #[serde(default)]
    pub retried: Option<BTreeSet<String>>,
    /// kubectl's output, without duplicate lines.
    pub kubectl: Vec<String>,
}

/// How one node's drain ended: `finishes`, `refused`, `fails`, `hangs` or `not-reached`.
#[derive(Serialize, Deserialize, Debug)]
pub struct NodeReality {
    pub node: String,
    pub outcome: String,
}

/// The observed result for one pod.
#[derive(Serialize, Deserialize, Debug)]
pub struct PodReality {
    pub namespace: String,
    pub name: String,
    pub node: String,
    /// Its workload as `Kind/namespace/name`, or the pod itself if it has none.
    pub workload: String,
    pub fate: Fate,
    /// Whether it was Terminating before the drain.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ending: bool,
}

/// The state of a pod after the drain.
#[derive(Serialize, Deserialize, PartialEq, Eq, Clone, Copy, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum Fate {
    Gone,
    Terminating,
    Kept,
}

/// The new pods of one workload.
#[derive(Serialize, Deserialize, Default, Debug)]
#[serde(rename_all = "camelCase")]
pub struct Replacements {
    /// The nodes of the new pods that are Ready.
    pub landed: Vec<String>,
    /// The nodes of the new pods that run but are not Ready, for a reason other than a crash.
    pub never_ready: Vec<String>,
    /// The nodes of the new pods that are in CrashLoopBackOff.
    pub crash_looping: Vec<String>,
    /// The nodes that cannot run the new pods, because the kubelet rejects them or cannot mount a
    /// volume. If there are any, no other pods count as missing or not Ready.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub not_running: BTreeSet<String>,
    pub pending: usize,
    pub gated: usize,
    /// Number of desired pods that do not exist, without those already missing before the drain.
    pub not_created: usize,
}

/// The result of a request that was repeated during the drain.
#[derive(Serialize, Deserialize, Debug)]
#[serde(rename_all = "camelCase")]
pub struct ProbeReality {
    /// `webhook` or `apiservice`.
    pub what: String,
    pub name: String,
    /// Whether it already failed before the drain.
    pub before: bool,
    /// The length of the longest run of consecutive failures, from the first to the last.
    pub refused_seconds: f64,
    /// Whether it still failed after the cluster had settled.
    pub at_end: bool,
}

impl ProbeReality {
    /// Returns whether the probe failed continuously for at least a second.
    pub fn had_outage(&self) -> bool {
        self.refused_seconds >= 1.0
    }
}

impl Reality {
    /// Sums `count` over the replacements of all workloads.
    pub fn sum_replacements(&self, count: impl Fn(&Replacements) -> usize) -> usize {
        self.replacements.values().map(count).sum()
    }

    /// Returns whether kubectl waits forever for `pod`, because it stays Terminating or its
    /// eviction is rejected repeatedly.
    pub fn is_stuck(&self, pod: &PodReality) -> bool {
        let name = format!("{}/{}", pod.namespace, pod.name);
        let retried = self.retried.as_ref().is_some_and(|retried| retried.contains(&name));
        self.still_exists(pod) && (pod.fate == Fate::Terminating || retried)
    }

    /// Returns whether kubectl tried to remove `pod` and it still exists. This includes permanent
    /// failures, because kubectl reports those only when it exits.
    pub fn still_exists(&self, pod: &PodReality) -> bool {
        let line = format!("evicting pod {}/{}", pod.namespace, pod.name);
        self.outcome == "hangs"
            && (pod.fate == Fate::Terminating
                || (pod.fate == Fate::Kept && self.kubectl.contains(&line)))
    }

    pub fn pods_with(&self, fate: Fate) -> usize {
        self.pods.iter().filter(|pod| pod.fate == fate).count()
    }

    /// Returns the names of the probes that failed for a second or longer.
    pub fn failed_probes(&self) -> BTreeSet<&str> {
        self.probes
            .iter()
            .filter(|probe| probe.had_outage())
            .map(|probe| probe.name.as_str())
            .collect()
    }
}

/// Returns `Kind/namespace/name` for an object that has a `kind` field.
pub fn object_key(object: &Value) -> String {
    let field = |pointer: &str| object.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    format!("{}/{}/{}", field("/kind"), field("/metadata/namespace"), field("/metadata/name"))
}

/// Returns the key of a pod's workload: its Deployment, its other controller, or the pod itself.
pub fn workload_key(pod: &Value, replica_sets: &[impl Borrow<Value>]) -> String {
    let namespace = pod["metadata"]["namespace"].as_str().unwrap_or_default();
    let Some((kind, name)) = controller(pod) else {
        return format!("Pod/{namespace}/{}", pod["metadata"]["name"].as_str().unwrap_or_default());
    };
    let above = replica_sets
        .iter()
        .map(Borrow::borrow)
        .find(|set: &&Value| {
            kind == "ReplicaSet"
                && set["metadata"]["name"] == name
                && set["metadata"]["namespace"] == namespace
        })
        .and_then(controller);
    let (kind, name) = above.unwrap_or((kind, name));
    format!("{kind}/{namespace}/{name}")
}

fn controller(object: &Value) -> Option<(&str, &str)> {
    let references = object["metadata"]["ownerReferences"].as_array()?;
    let controller = references.iter().find(|reference| reference["controller"] == true)?;
    Some((controller["kind"].as_str()?, controller["name"].as_str()?))
}
