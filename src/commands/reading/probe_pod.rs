//! The pod whose dry run shows whether a webhook answers.
//!
//! A dry run of a pod reaches only the webhooks that select it, and stops at the first that denies
//! it. So each webhook gets a pod with its labels, and a request counts for a webhook only if the
//! response proves the call.

use crate::cluster::dry_run_results::WebhookCall;
use crate::cluster::live::dry_run::{DryRun, DryRunOutcome};
use crate::cluster::objects::{SelectorOperator, StringMap, Webhook};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation, WebhookMatch};
use serde_json::json;
use std::collections::BTreeSet;

const POD_NAME: &str = "gpustack-ha-drill";

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ProbePod {
    pub(crate) namespace: String,
    pub(crate) labels: StringMap,
    /// The webhooks that must have answered if the pod is admitted.
    pub(crate) webhooks: BTreeSet<String>,
}

fn matches(
    snapshot: &Snapshot,
    webhook: &Webhook,
    namespace: &str,
    labels: &StringMap,
) -> WebhookMatch {
    admission::matches_request(
        snapshot,
        webhook,
        &AdmissionRequest::for_pod(Operation::Create, "", namespace, labels),
    )
}

/// Returns the fewest labels with which a pod passes the object selector of a webhook.
fn required_labels(webhook: &Webhook) -> StringMap {
    let Some(selector) = &webhook.object_selector else { return StringMap::new() };
    let mut labels = selector.match_labels.clone();
    for requirement in &selector.match_expressions {
        let value = match (requirement.operator, requirement.values.first()) {
            (SelectorOperator::In, Some(value)) => value.as_str(),
            (SelectorOperator::Exists, _) if !labels.contains_key(requirement.key.as_str()) => {
                POD_NAME
            }
            _ => continue,
        };
        labels.insert(requirement.key.as_str().into(), value.into());
    }
    labels
}

impl ProbePod {
    /// Returns a pod that a webhook may select, in the preferred namespace if it selects that.
    pub(crate) fn reaching(
        snapshot: &Snapshot,
        webhook: &Webhook,
        preferred: &str,
    ) -> Option<Self> {
        let labels = required_labels(webhook);
        let others = snapshot
            .namespaces
            .loaded()
            .iter()
            .filter(|namespace| !namespace.metadata.is_terminating());
        let mut namespaces = [preferred, "default"]
            .into_iter()
            .chain(others.map(|namespace| namespace.metadata.name.as_str()));
        let namespace = namespaces
            .find(|namespace| matches(snapshot, webhook, namespace, &labels) != WebhookMatch::No)?;

        // The API server hides the failure of a webhook with `failurePolicy: Ignore`.
        let all =
            admission::all_webhooks(snapshot).0.into_iter().map(|configured| configured.webhook);
        let called = all.filter(|other| {
            admission::fails_closed(other)
                && matches(snapshot, other, namespace, &labels) == WebhookMatch::Yes
        });
        let webhooks = called.map(|other| other.name.clone()).collect();
        Some(Self { namespace: namespace.to_owned(), labels, webhooks })
    }

    /// Builds a pod that passes the `restricted` Pod Security level, which is checked before the
    /// validating webhooks.
    pub(crate) fn request(&self) -> DryRun {
        let security = json!({
            "allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]},
            "runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"},
        });
        let pod = json!({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": POD_NAME, "labels": self.labels},
            "spec": {"restartPolicy": "Never", "containers": [{"name": "probe", "image": "none", "securityContext": security}]},
        });
        DryRun::creation(&self.namespace, pod)
    }

    /// Returns the webhooks that a response is about, and whether each has answered.
    pub(crate) fn proven_calls<'a>(&'a self, outcome: &'a DryRunOutcome) -> Vec<(&'a str, bool)> {
        let all =
            |is_answered| self.webhooks.iter().map(|name| (name.as_str(), is_answered)).collect();
        match outcome {
            // A quota is checked after all webhooks.
            DryRunOutcome::Admitted(_) | DryRunOutcome::TemporarilyBlocked => all(true),
            DryRunOutcome::Denied(denial) => match WebhookCall::from_message(&denial.message) {
                Some(WebhookCall::Denied(name)) => vec![(name, true)],
                Some(WebhookCall::Failed(name)) => vec![(name, false)],
                None if denial.status >= 500 => all(false),
                None => Vec::new(),
            },
            DryRunOutcome::Gone | DryRunOutcome::Forbidden(_) | DryRunOutcome::Skipped(_) => {
                all(false)
            }
        }
    }
}
