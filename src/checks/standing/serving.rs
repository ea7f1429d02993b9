//! Webhook redundancy check: `webhook-single-endpoint`.

use std::collections::BTreeMap;

use crate::checks::{describe_first_request, join_names, new_finding, object_ref};
use crate::cluster::objects::Webhook;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::gpustack::install::{InstallMode, is_worker_configuration};
use crate::kubernetes::admission;
use crate::kubernetes::api_extensions::{ExtensionBackends, ExtensionKind};

use super::facts::{ClusterFacts, extension_name};
use super::{new_remedy, redundancy_severity, replicas};

/// Reports fail-closed webhooks that are served by a single pod.
pub(crate) fn check_single_endpoint(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = check_external_worker(facts);
    for workload in &facts.workloads {
        let mut services: BTreeMap<(&str, &str), Vec<usize>> = BTreeMap::new();
        for index in &workload.extensions {
            let (extension, backends) = &facts.extensions[*index];
            if matches!(backends, ExtensionBackends::Pods(_, pods) if pods.len() == 1) {
                services.entry(extension.service).or_default().push(*index);
            }
        }
        for ((namespace, name), indexes) in services {
            let fails_closed = |index: &&usize| {
                let extension = &facts.extensions[**index].0;
                extension.fails_closed && extension.kind != ExtensionKind::ApiService
            };
            let Some(pod) = indexes
                .iter()
                .find(fails_closed)
                .and_then(|index| facts.backend_pods(*index)?.first())
            else {
                continue;
            };
            let names: Vec<String> =
                indexes.iter().map(|index| extension_name(&facts.extensions[*index].0)).collect();
            let node = pod.node().unwrap_or_default();
            let mut finding = new_finding(
                Code::WebhookSingleEndpoint,
                redundancy_severity(facts, workload),
                Certainty::Certain,
                object_ref("Service", namespace, name),
                format!("the API server calls Service {name}, which has only one ready endpoint"),
            )
            .on_node(node.to_owned())
            .with_evidence(vec![
                format!("endpoint {} on {node}", pod.metadata.name),
                format!("called there: {}", join_names(&names)),
            ]);
            let affected = describe_affected_requests(facts, (namespace, name));
            finding.consequence = if affected.is_empty() {
                format!(
                    "if it fails, the API server rejects the requests that {name} has to approve"
                )
            } else {
                format!(
                    "if it fails, the API server rejects requests to {}",
                    describe_first_request(&affected)
                )
            };
            if workload.desired.is_some_and(|wanted| wanted > 1) {
                finding.remedy = new_remedy(
                    "get its other replicas Ready",
                    Some(facts.kubectl.read_only_script([
                        "describe",
                        &workload.kubectl_ref(),
                        "-n",
                        &workload.key.namespace,
                    ])),
                    None,
                );
            } else {
                finding = replicas::with_standby_fixes(facts, workload, finding);
            }
            findings.push(finding);
        }
    }
    findings
}

/// Reports the webhooks of a worker that runs outside the cluster. They are called at one URL,
/// however many workers there are.
fn check_external_worker(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    if facts.mode() != Some(InstallMode::Outside) {
        return Vec::new();
    }
    let kinds = [
        ("MutatingWebhookConfiguration", &facts.snapshot.mutating_webhooks),
        ("ValidatingWebhookConfiguration", &facts.snapshot.validating_webhooks),
    ];
    let mut findings = Vec::new();
    for (kind, listing) in kinds {
        for configuration in
            listing.loaded().iter().filter(|it| is_worker_configuration(&it.metadata.name))
        {
            let address = configuration.webhooks.iter().find_map(|webhook| {
                webhook.client_config.url.as_ref().filter(|_| admission::fails_closed(webhook))
            });
            let Some(address) = address else { continue };
            let name = &configuration.metadata.name;
            let finding = new_finding(
                Code::WebhookSingleEndpoint,
                Severity::AtRisk,
                Certainty::Certain,
                object_ref(kind, "", name),
                format!("the webhooks of {name} are called at one address, {address}"),
            )
            .with_evidence(vec!["the worker runs outside of the cluster".to_owned()])
            .with_consequence(
                "further workers get no calls. If that one fails, the API server rejects the \
                requests",
            )
            .with_remedy(new_remedy(
                "keep one worker in this topology. For redundancy, run the worker in the \
                    cluster with the operator's chart",
                None,
                None,
            ));
            findings.push(finding);
        }
    }
    findings
}

/// Describes the requests that the API server rejects while the Service has no endpoints.
fn describe_affected_requests(facts: &ClusterFacts<'_>, service: (&str, &str)) -> Vec<String> {
    let snapshot = facts.snapshot;
    let webhooks: Vec<&Webhook> = snapshot
        .mutating_webhooks
        .loaded()
        .iter()
        .chain(snapshot.validating_webhooks.loaded())
        .flat_map(|configuration| &configuration.webhooks)
        .filter(|webhook| admission::fails_closed(webhook))
        .filter(|webhook| {
            let target = webhook.client_config.service.as_ref();
            target
                .is_some_and(|target| (target.namespace.as_str(), target.name.as_str()) == service)
        })
        .collect();
    admission::affected_requests(snapshot, &webhooks)
}
