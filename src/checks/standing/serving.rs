//! Webhook redundancy check: `webhook-single-endpoint`.

use std::collections::BTreeMap;

use crate::checks::{finding, first_request, listed, object};
use crate::cluster::objects::Webhook;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::gpustack::install::{Mode, is_worker_configuration};
use crate::kubernetes::admission;
use crate::kubernetes::called::{Answering, CalledKind};

use super::facts::{Facts, called_name};
use super::{gap, remedy, replicas};

/// Reports fail-closed webhooks that are served by a single pod.
pub fn single_endpoint(facts: &Facts<'_>) -> Vec<Finding> {
    let mut found = outside(facts);
    for workload in &facts.workloads {
        let mut services: BTreeMap<(&str, &str), Vec<usize>> = BTreeMap::new();
        for index in &workload.answers {
            let (called, answering) = &facts.called[*index];
            if matches!(answering, Answering::Pods(_, pods) if pods.len() == 1) {
                services.entry(called.service).or_default().push(*index);
            }
        }
        for ((namespace, name), indexes) in services {
            let refusing = |index: &&usize| {
                let called = &facts.called[**index].0;
                called.closed && called.kind != CalledKind::ApiService
            };
            let Some(pod) =
                indexes.iter().find(refusing).and_then(|index| facts.answering(*index)?.first())
            else {
                continue;
            };
            let names: Vec<String> =
                indexes.iter().map(|index| called_name(&facts.called[*index].0)).collect();
            let node = pod.node().unwrap_or_default();
            let mut item = finding(
                Code::WebhookSingleEndpoint,
                gap(facts, workload),
                Certainty::Certain,
                object("Service", namespace, name),
                format!("the API server calls Service {name}, which has only one ready endpoint"),
            )
            .on(node.to_owned())
            .shown_by(vec![
                format!("endpoint {} on {node}", pod.metadata.name),
                format!("called there: {}", listed(&names)),
            ]);
            let affected = affected_requests(facts, (namespace, name));
            item.consequence = if affected.is_empty() {
                format!(
                    "if it fails, the API server rejects the requests that {name} has to approve"
                )
            } else {
                format!(
                    "if it fails, the API server rejects requests to {}",
                    first_request(&affected)
                )
            };
            if workload.desired.is_some_and(|wanted| wanted > 1) {
                item.remedy = remedy(
                    "get its other replicas Ready:",
                    Some(facts.kubectl.line([
                        "describe",
                        &workload.reference(),
                        "-n",
                        &workload.key.namespace,
                    ])),
                    None,
                );
            } else {
                (item.remedy, item.otherwise) = replicas::standbys(facts, workload);
            }
            found.push(item);
        }
    }
    found
}

/// Reports the webhooks of a worker that runs outside the cluster. They are called at one URL,
/// however many workers there are.
fn outside(facts: &Facts<'_>) -> Vec<Finding> {
    if facts.mode() != Some(Mode::Outside) {
        return Vec::new();
    }
    let kinds = [
        ("MutatingWebhookConfiguration", &facts.snapshot.mutating_webhooks),
        ("ValidatingWebhookConfiguration", &facts.snapshot.validating_webhooks),
    ];
    let mut found = Vec::new();
    for (kind, listing) in kinds {
        for configuration in
            listing.seen().iter().filter(|found| is_worker_configuration(&found.metadata.name))
        {
            let address = configuration.webhooks.iter().find_map(|webhook| {
                webhook.client_config.url.as_ref().filter(|_| admission::fails_closed(webhook))
            });
            let Some(address) = address else { continue };
            let name = &configuration.metadata.name;
            let item = finding(
                Code::WebhookSingleEndpoint,
                Severity::AtRisk,
                Certainty::Certain,
                object(kind, "", name),
                format!("the webhooks of {name} are called at one address, {address}"),
            )
            .shown_by(vec!["the worker runs outside of the cluster".to_owned()])
            .so("further workers get no calls. If that one fails, the API server rejects the \
                requests")
            .fix(remedy(
                "keep one worker in this topology. For redundancy, run the worker in the \
                    cluster with the operator's chart",
                None,
                None,
            ));
            found.push(item);
        }
    }
    found
}

/// Describes the requests that the API server rejects while the Service has no endpoints.
fn affected_requests(facts: &Facts<'_>, service: (&str, &str)) -> Vec<String> {
    let snapshot = facts.snapshot;
    let webhooks: Vec<&Webhook> = snapshot
        .mutating_webhooks
        .seen()
        .iter()
        .chain(snapshot.validating_webhooks.seen())
        .flat_map(|configuration| &configuration.webhooks)
        .filter(|webhook| admission::fails_closed(webhook))
        .filter(|webhook| {
            let called = webhook.client_config.service.as_ref();
            called
                .is_some_and(|called| (called.namespace.as_str(), called.name.as_str()) == service)
        })
        .collect();
    admission::affected_requests(snapshot, &webhooks)
}
