//! Calls the aggregated APIs and the webhooks for new pods during a drill.
//!
//! A dry run of a pod reaches only the webhooks that select it, and stops at the first that denies
//! it. So each webhook gets a pod with its labels, and a request counts for a webhook only if the
//! response proves the call.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::time::Instant;

use serde_json::json;

use crate::cluster::live::ApiReader;
use crate::cluster::live::dry_run::{DryRun, DryRunOutcome, WebhookCall};
use crate::cluster::objects::{SelectorOperator, StringMap, Webhook};
use crate::cluster::snapshot::Snapshot;
use crate::commands::execution::child::KubectlRunner;
use crate::document::drill_report::ProbeResult;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation, WebhookMatch};

const POD_NAME: &str = "gpustack-ha-drill";

pub(super) struct Probes {
    /// The path of each API, on the kept connection and on new ones.
    apis: Vec<[Tally; 2]>,
    pods: Vec<ProbePod>,
    /// The webhooks for new pods, by name.
    webhooks: BTreeMap<String, Tally>,
}

#[derive(Debug, PartialEq, Eq)]
struct ProbePod {
    namespace: String,
    labels: StringMap,
    /// The webhooks that must have answered if the pod is admitted.
    webhooks: BTreeSet<String>,
}

struct Tally {
    result: ProbeResult,
    last_success: Instant,
}

impl Tally {
    fn new(name: String, connection: &'static str) -> Self {
        Self {
            result: ProbeResult {
                name,
                connection,
                requests: 0,
                failed: 0,
                longest_gap_seconds: 0.0,
            },
            last_success: Instant::now(),
        }
    }

    fn count(&mut self, is_answered: bool) {
        let result = &mut self.result;
        result.requests += 1;
        result.failed += usize::from(!is_answered);
        if result.failed > 0 {
            result.longest_gap_seconds =
                result.longest_gap_seconds.max(self.last_success.elapsed().as_secs_f64());
        }
        if is_answered {
            self.last_success = Instant::now();
        }
    }
}

impl Probes {
    /// Probes the APIs in `api_namespace`. A pod goes to `pod_namespace` if its webhook selects that.
    pub(super) fn new(snapshot: &Snapshot, api_namespace: &str, pod_namespace: &str) -> Self {
        let apis = snapshot.api_services.loaded().iter().map(|api| &api.spec);
        let apis = apis
            .filter(|api| {
                api.service.as_ref().is_some_and(|service| service.namespace == api_namespace)
            })
            .map(|api| {
                ["kept", "new"].map(|connection| {
                    Tally::new(format!("/apis/{}/{}", api.group, api.version), connection)
                })
            });
        let mut probes = Self { apis: apis.collect(), pods: Vec::new(), webhooks: BTreeMap::new() };

        let all: Vec<&Webhook> = admission::all_webhooks(snapshot)
            .0
            .iter()
            .map(|configured| configured.webhook)
            .collect();
        let others = snapshot
            .namespaces
            .loaded()
            .iter()
            .filter(|namespace| !namespace.metadata.is_terminating());
        let namespaces: Vec<&str> = [pod_namespace, "default"]
            .into_iter()
            .chain(others.map(|namespace| namespace.metadata.name.as_str()))
            .collect();
        for webhook in &all {
            let labels = required_labels(webhook);
            let Some(namespace) = namespaces.iter().find(|namespace| {
                matches(snapshot, webhook, namespace, &labels) != WebhookMatch::No
            }) else {
                continue;
            };
            probes.webhooks.insert(
                webhook.name.clone(),
                Tally::new(format!("webhook {}", webhook.name), "kept"),
            );

            // The API server hides the failure of a webhook with `failurePolicy: Ignore`.
            let called = all.iter().filter(|other| {
                admission::fails_closed(other)
                    && matches(snapshot, other, namespace, &labels) == WebhookMatch::Yes
            });
            let webhooks = called.map(|other| other.name.clone()).collect();
            let pod = ProbePod { namespace: (*namespace).to_owned(), labels, webhooks };
            if admission::fails_closed(webhook) && !probes.pods.contains(&pod) {
                probes.pods.push(pod);
            }
        }
        probes
    }

    pub(super) async fn repeat(
        &mut self,
        reader: &ApiReader,
        kubectl: &KubectlRunner,
    ) -> Infallible {
        loop {
            self.send_all(reader, kubectl).await;
            tokio::time::sleep(super::PROBE_INTERVAL).await;
        }
    }

    pub(super) async fn send_all(&mut self, reader: &ApiReader, kubectl: &KubectlRunner) {
        for [kept, new] in &mut self.apis {
            kept.count(reader.responds_to(&kept.result.name).await);
            new.count(
                kubectl.run(&["get", "--raw", &new.result.name].map(str::to_owned)).await.is_ok(),
            );
        }
        for pod in &self.pods {
            let outcome = reader.dry_run(&pod.request()).await;
            for (name, is_answered) in pod.proven_calls(&outcome) {
                if let Some(tally) = self.webhooks.get_mut(name) {
                    tally.count(is_answered);
                }
            }
        }
    }

    fn all(&self) -> impl Iterator<Item = &ProbeResult> {
        self.apis.iter().flatten().chain(self.webhooks.values()).map(|tally| &tally.result)
    }

    pub(super) fn longest_outage(&self) -> Option<&ProbeResult> {
        let failed = self.all().filter(|result| result.failed > 0);
        // Of equal outages, `min_by` keeps the first.
        failed.min_by(|a, b| b.longest_gap_seconds.total_cmp(&a.longest_gap_seconds))
    }

    /// Returns the results, and the names of the webhooks for which no call was proven.
    pub(super) fn results(&self) -> (Vec<ProbeResult>, Vec<String>) {
        let unreached = self.webhooks.iter().filter(|(_, tally)| tally.result.requests == 0);
        (
            self.all().filter(|result| result.requests > 0).cloned().collect(),
            unreached.map(|(name, _)| name.clone()).collect(),
        )
    }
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
    /// Builds a pod that passes the `restricted` Pod Security level, which is checked before the
    /// validating webhooks.
    fn request(&self) -> DryRun {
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
    fn proven_calls<'a>(&'a self, outcome: &'a DryRunOutcome) -> Vec<(&'a str, bool)> {
        let all =
            |is_answered| self.webhooks.iter().map(|name| (name.as_str(), is_answered)).collect();
        match outcome {
            // A quota is checked after all webhooks.
            DryRunOutcome::Admitted(_) | DryRunOutcome::TemporarilyBlocked => all(true),
            DryRunOutcome::Denied(denial) => match WebhookCall::from_denial(denial) {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::dry_run_results::Denial;
    use crate::kubernetes::testing::snapshot;

    fn probes() -> Probes {
        let rules = "rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]";
        let cluster = snapshot(&format!(
            "{{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {{name: hooks}}, webhooks: [
              {{name: all, {rules}}}, {{name: optional, failurePolicy: Ignore, {rules}}},
              {{name: queue, objectSelector: {{matchExpressions: [{{key: queue, operator: Exists}}]}}, {rules}}}]}}"
        ));
        Probes::new(&cluster, "app", "app")
    }

    #[test]
    fn each_webhook_gets_a_pod_that_it_selects() {
        let (probes, admitted) = (probes(), DryRunOutcome::Admitted(json!({})));
        assert_eq!(probes.pods[0].proven_calls(&admitted), [("all", true)]);
        assert_eq!(probes.pods[1].proven_calls(&admitted), [("all", true), ("queue", true)]);
        assert!(probes.pods[1].labels.contains_key("queue"));
    }

    #[test]
    fn a_lasting_outage_outranks_a_brief_one() {
        let mut probes = probes();
        for (name, seconds) in [("all", 2.0), ("queue", 20.0)] {
            let result = &mut probes.webhooks.get_mut(name).unwrap().result;
            (result.failed, result.longest_gap_seconds) = (1, seconds);
        }
        assert_eq!(probes.longest_outage().unwrap().name, "webhook queue");
    }

    #[test]
    fn a_denial_counts_only_for_the_webhook_that_it_names() {
        for (status, message, expected) in [
            (400, "admission webhook \"queue\" denied the request: no", vec![("queue", true)]),
            (
                500,
                "Internal error occurred: failed calling webhook \"all\": x509",
                vec![("all", false)],
            ),
            (403, "serviceaccount \"default\" not found", vec![]),
        ] {
            let outcome = DryRunOutcome::Denied(Denial { status, message: message.to_owned() });
            assert_eq!(probes().pods[1].proven_calls(&outcome), expected);
        }
    }
}
