//! Calls the aggregated APIs and the webhooks for new pods during a drill.

use std::collections::BTreeMap;
use std::time::Instant;

use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::commands::execution::child::KubectlRunner;
use crate::commands::reading::probe_pod::ProbePod;
use crate::document::drill_report::ProbeResult;
use crate::kubernetes::admission::{self};

pub(super) struct Probes {
    /// The path of each API, on the kept connection and on new ones.
    apis: Vec<[Tally; 2]>,
    pods: Vec<ProbePod>,
    /// The webhooks for new pods, by name.
    webhooks: BTreeMap<String, Tally>,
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

        for webhook in
            admission::all_webhooks(snapshot).0.iter().map(|configured| configured.webhook)
        {
            let Some(pod) = ProbePod::reaching(snapshot, webhook, pod_namespace) else { continue };
            probes.webhooks.insert(
                webhook.name.clone(),
                Tally::new(format!("webhook {}", webhook.name), "kept"),
            );

            if admission::fails_closed(webhook) && !probes.pods.contains(&pod) {
                probes.pods.push(pod);
            }
        }
        probes
    }

    pub(super) async fn repeat(&mut self, reader: &ApiReader, kubectl: &KubectlRunner) -> ! {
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::cluster::dry_run_results::Denial;
    use crate::cluster::live::dry_run::DryRunOutcome;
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
