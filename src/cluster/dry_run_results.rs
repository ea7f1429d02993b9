//! Results of server-side dry runs of evictions and pod creations.
//!
//! They are stored in the snapshot, and are empty unless dry runs were requested. A temporary
//! rejection, by an exhausted PDB or by a quota that the old pod still uses, does not count as a
//! denial. The simulation predicts those.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::objects::{Pod, PodSpec, PodTemplate, WorkloadKind};

/// A rejection by an admission policy, webhook or plugin.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Denial {
    /// The HTTP status code.
    pub status: u16,
    /// The server's message, which is untrusted.
    pub message: String,
}

impl Denial {
    /// Returns whether `kubectl drain` keeps retrying an eviction with this status
    /// (`k8s.io/kubectl/pkg/drain/drain.go`).
    pub(crate) const fn is_retried(&self) -> bool {
        self.status == 429
    }
}

/// The result of creating a replacement pod in a dry run.
#[derive(Clone, Debug, PartialEq)]
pub enum CreationResult {
    /// The pod is admitted with this spec, which includes all mutations.
    Admitted(Arc<PodSpec>),
    /// The pod passes admission, except for a quota that is currently full.
    QuotaFull,
    /// The pod is rejected for a reason that the drain does not change.
    Denied(Denial),
}

/// A dry run that could not be performed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SkippedDryRun {
    /// What the dry run would have checked.
    pub what: String,
    /// Why it was not performed.
    pub why: String,
}

/// Namespace and name of a pod.
type PodKey = (String, String);

/// Dry-run results, keyed by the pod on the drained node.
#[derive(Clone, Debug, Default)]
pub struct DryRunResults {
    evictions: BTreeMap<PodKey, Result<(), Denial>>,
    replacements: BTreeMap<PodKey, CreationResult>,
    /// The template of a rollout or a hook with its result, by kind, namespace and name.
    new_pods: BTreeMap<(WorkloadKind, String, String), (PodTemplate, CreationResult)>,
    pub skipped: BTreeSet<SkippedDryRun>,
    /// The probed webhooks by name, each with the server's error if its call failed.
    pub webhook_calls: BTreeMap<String, Result<(), String>>,
}

fn pod_key(pod: &Pod) -> PodKey {
    (pod.metadata.namespace.to_string(), pod.metadata.name.clone())
}

impl DryRunResults {
    /// Records whether admission allows the pod's eviction.
    pub(crate) fn record_eviction(&mut self, pod: &Pod, result: Result<(), Denial>) {
        self.evictions.insert(pod_key(pod), result);
    }

    /// Records the result of creating the pod's replacement.
    pub(crate) fn record_replacement(&mut self, pod: &Pod, result: CreationResult) {
        self.replacements.insert(pod_key(pod), result);
    }

    pub(crate) fn record_new_pod(
        &mut self,
        workload: (WorkloadKind, String, String),
        template: PodTemplate,
        result: CreationResult,
    ) {
        self.new_pods.insert(workload, (template, result));
    }

    /// Returns the result of creating a pod of a workload, if that had this template.
    pub(crate) fn new_pod(
        &self,
        kind: &WorkloadKind,
        namespace: &str,
        name: &str,
        template: &PodTemplate,
    ) -> Option<&CreationResult> {
        let (tried, result) =
            self.new_pods.get(&(kind.clone(), namespace.to_owned(), name.to_owned()))?;
        tried.is_same_but_for_restart(template).then_some(result)
    }

    /// Returns whether admission allows the pod's eviction, or `None` if there is no result.
    pub fn eviction(&self, pod: &Pod) -> Option<Result<(), &Denial>> {
        self.evictions.get(&pod_key(pod)).map(|result| result.as_ref().copied())
    }

    /// Returns the result of creating the pod's replacement, if there is one.
    pub fn replacement(&self, pod: &Pod) -> Option<&CreationResult> {
        self.replacements.get(&pod_key(pod))
    }
}

/// The call of a webhook that ended a request, with the webhook's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WebhookCall<'a> {
    Denied(&'a str),
    Failed(&'a str),
}

impl<'a> WebhookCall<'a> {
    /// Reads the message, since the status has no field for the webhook
    /// (`k8s.io/apiserver/pkg/util/webhook/error.go`).
    pub(crate) fn from_message(message: &'a str) -> Option<Self> {
        let (prefix, rest) = message.split_once('"')?;
        let (name, _) = rest.split_once('"')?;
        match prefix {
            "admission webhook " => Some(Self::Denied(name)),
            "Internal error occurred: failed calling webhook " => Some(Self::Failed(name)),
            _ => None,
        }
    }
}
