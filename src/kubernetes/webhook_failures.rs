//! Finds admission webhooks that have Ready endpoints, but that the API server fails to call.
//!
//! The evidence is a dry run, or else the error in the status of a ReplicaSet. The webhooks behind
//! one Service port share a server and its certificate, so they fail together.

use std::collections::BTreeMap;
use std::fmt;

use jiff::Timestamp;

use super::admission::{self, AdmissionRequest, Operation, WebhookMatch};
use super::clock;
use super::endpoints::{self, Route};
use super::pod_admission::last_attempt;
use crate::cluster::dry_run_results::WebhookCall;
use crate::cluster::objects::{Pod, ReplicaSet, Webhook};
use crate::cluster::snapshot::Snapshot;

/// The longest pause between two attempts of a controller
/// (`k8s.io/client-go/util/workqueue/default_rate_limiters.go`).
const MAX_BACK_OFF_SECONDS: i64 = 1000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CallFailure {
    pub webhook: String,
    pub error: CallError,
    /// The server's message, which is untrusted.
    pub message: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CallError {
    Certificate,
    Timeout,
    NoEndpoint,
    Other,
}

/// The newest failed call of a webhook that a ReplicaSet has recorded.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct RecordedError {
    time: Option<Timestamp>,
    namespace: String,
    message: String,
}

impl CallError {
    /// Classifies the error of Go's HTTP client, which the server passes on only as text.
    fn from_message(message: &str) -> Self {
        let has_any =
            |fragments: &[&str]| fragments.iter().any(|fragment| message.contains(fragment));
        if has_any(&["x509:", "unable to load root certificates"]) {
            Self::Certificate
        } else if has_any(&["no endpoints available", "\" not found"]) {
            Self::NoEndpoint
        } else if has_any(&[
            "deadline exceeded",
            "i/o timeout",
            "handshake timeout",
            "Client.Timeout",
        ]) {
            Self::Timeout
        } else {
            Self::Other
        }
    }
}

impl CallFailure {
    fn new(webhook: &Webhook, message: &str) -> Self {
        Self {
            webhook: webhook.name.clone(),
            error: CallError::from_message(message),
            message: message.to_owned(),
        }
    }

    /// Returns the step that repairs it.
    pub(crate) fn repair(&self) -> String {
        let name = &self.webhook;
        match self.error {
            CallError::Certificate => {
                format!("renew the certificate of webhook {name}, or correct its caBundle")
            }
            _ => format!(
                "check that the API server can reach the pods of webhook {name}, and read their logs"
            ),
        }
    }

    /// Describes it in words that follow `the API server`.
    pub(crate) fn predicate(&self) -> String {
        let name = &self.webhook;
        match self.error {
            CallError::Certificate => format!("does not trust the certificate of webhook {name}"),
            CallError::Timeout => format!("times out when it calls webhook {name}"),
            CallError::NoEndpoint | CallError::Other => format!("fails to call webhook {name}"),
        }
    }
}

impl fmt::Display for CallFailure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "the API server {}", self.predicate())
    }
}

pub(crate) fn of_webhook(snapshot: &Snapshot, webhook: &Webhook) -> Option<CallFailure> {
    let service = webhook.client_config.service.as_ref()?;
    of_service(snapshot, (&service.namespace, &service.name), service.port)
}

/// Returns why the calls to the webhooks behind a Service port fail, although it has endpoints.
pub(crate) fn of_service(
    snapshot: &Snapshot,
    service: (&str, &str),
    port: Option<i64>,
) -> Option<CallFailure> {
    let (probes, recorded) =
        (&snapshot.dry_runs.webhook_calls, snapshot.replica_sets.cached_summary(recorded_errors));
    if recorded.is_empty() && probes.values().all(Result::is_ok) {
        return None;
    }

    let webhooks =
        admission::all_webhooks(snapshot).0.into_iter().map(|configured| configured.webhook);
    let mut behind = webhooks.filter(|webhook| {
        let target = webhook.client_config.service.as_ref();
        admission::fails_closed(webhook)
            && target.is_some_and(|own| {
                ((own.namespace.as_str(), own.name.as_str()), own.port) == (service, port)
            })
    });
    behind.find_map(|webhook| {
        let (message, record) = match probes.get(&webhook.name) {
            Some(result) => (result.as_ref().err()?, None),
            None => recorded.get(&webhook.name).map(|record| (&record.message, Some(record)))?,
        };
        let failure = CallFailure::new(webhook, message);
        let endpoints = serving_pods(snapshot, webhook);
        // Without an endpoint, the state of the pods explains the error, and tells when it ends.
        if endpoints.is_empty() || failure.error == CallError::NoEndpoint {
            return None;
        }
        let is_over = record.is_some_and(|record| {
            record.has_admitted_since(snapshot, webhook)
                || failure.error != CallError::Certificate
                    && record.may_predate(snapshot, &endpoints)
        });
        (!is_over).then_some(failure)
    })
}

pub(crate) fn serving_pods<'a>(snapshot: &'a Snapshot, webhook: &Webhook) -> Vec<&'a Pod> {
    let Some(service) = &webhook.client_config.service else { return Vec::new() };
    let Route::Pods(route) =
        endpoints::resolve_route(snapshot, &service.namespace, &service.name, service.port)
    else {
        return Vec::new();
    };
    snapshot
        .pods
        .loaded_in_namespace(&service.namespace)
        .filter(|pod| route.is_serving(pod) && snapshot.is_kubelet_responsive(pod))
        .collect()
}

/// Returns whether the API server calls a webhook when a pod like this one is created.
pub(crate) fn matches_creation(snapshot: &Snapshot, webhook: &Webhook, pod: &Pod) -> WebhookMatch {
    let request = AdmissionRequest::for_pod(
        Operation::Create,
        "",
        &pod.metadata.namespace,
        &pod.metadata.labels,
    );
    admission::matches_request(snapshot, webhook, &request)
}

fn recorded_errors(sets: &[ReplicaSet]) -> BTreeMap<String, RecordedError> {
    let mut errors = Vec::new();
    for set in sets.iter().filter(|set| set.spec.replicas != Some(0)) {
        if let Some(condition) = last_attempt::failed_creation(set)
            && let Some(WebhookCall::Failed(name)) =
                WebhookCall::from_message(condition.message.unshortened())
        {
            let (namespace, message) =
                (set.metadata.namespace.to_string(), condition.message.to_string());
            errors.push((
                name.to_owned(),
                RecordedError { time: condition.last_transition_time.get(), namespace, message },
            ));
        }
    }
    errors.sort();
    errors.into_iter().collect()
}

impl RecordedError {
    /// The condition keeps its first message until a creation succeeds, so it can outlast the error.
    fn has_admitted_since(&self, snapshot: &Snapshot, webhook: &Webhook) -> bool {
        self.time.is_some()
            && snapshot.pods.loaded_in_namespace(&self.namespace).any(|pod| {
                pod.status.start_time.get() > self.time
                    && matches_creation(snapshot, webhook, pod) == WebhookMatch::Yes
            })
    }

    /// Returns whether an endpoint may have become Ready after the controller's last attempt.
    fn may_predate(&self, snapshot: &Snapshot, endpoints: &[&Pod]) -> bool {
        endpoints.iter().any(|pod| {
            let (Some(error), Some(ready)) = (self.time, pod.status.times.ready) else {
                return true;
            };
            let ready = i64::from(ready.get());
            ready >= error.as_second()
                && clock::now_on(snapshot, pod.node())
                    .is_none_or(|now| now.as_second() - ready <= MAX_BACK_OFF_SECONDS)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_timeout_in_the_url_is_no_error() {
        let classify = |error| {
            CallError::from_message(&format!(
                "Post \"https://hook.a.svc:443/?timeout=10s\": {error}"
            ))
        };
        assert_eq!(
            classify("tls: failed to verify certificate: x509: certificate has expired"),
            CallError::Certificate
        );
        assert_eq!(classify("context deadline exceeded"), CallError::Timeout);
        assert_eq!(classify("no endpoints available for service \"hook\""), CallError::NoEndpoint);
        assert_eq!(
            classify("dial tcp 10.0.0.1:9443: connect: connection refused"),
            CallError::Other
        );
    }
}
