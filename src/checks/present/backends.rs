//! Services that the API server calls in vain: `webhook-down`, `apiservice-down`.

use std::collections::BTreeMap;

use crate::checks::impact::backend::Criticality;
use crate::checks::standing::facts::{ClusterFacts, extension_name};
use crate::checks::{
    describe_first_request, describe_rejection, join_names, new_finding, object_ref, workload_ref,
};
use crate::cluster::objects::{Condition, Webhook};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::origin::Fault;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation, WebhookMatch};
use crate::kubernetes::api_extensions::{Extension, ExtensionBackends, ExtensionKind};
use crate::kubernetes::endpoints::{self, PodRoute, Route};
use crate::kubernetes::webhook_failures::{self, CallFailure};
use crate::kubernetes::workloads::{self, WorkloadKey};

use super::cause::{RootCause, inspect};
use super::diagnosis::WorkloadState;

/// The reason of an APIService that has endpoints, but does not answer
/// (`k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go`).
const FAILED_DISCOVERY: &str = "FailedDiscoveryCheck";

/// A Service that does not answer the API server.
struct DeadBackend<'f, 'a> {
    facts: &'f ClusterFacts<'a>,
    /// Never empty. Those that fail closed come first.
    callers: Vec<&'f Extension<'a>>,
    /// The admission webhooks among them that fail closed.
    webhooks: Vec<&'a Webhook>,
    server: Option<WorkloadState<'f, 'a>>,
    symptom: Symptom<'a>,
}

enum Symptom<'a> {
    NoEndpoint,
    /// The Service itself is missing or wrong. Holds the reason.
    NoRoute(String),
    /// The condition of an APIService that is unavailable for another reason.
    Unavailable(&'a Condition),
    /// It has endpoints, but the calls to its webhooks fail.
    CallsFail(CallFailure),
}

/// Reports the webhooks and APIs in the checked namespaces that are down.
pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let backends = dead_backends(facts).into_iter();
    let covered = backends.filter(|backend| {
        let service = backend.callers[0].service;
        facts.covers_namespace(service.0) || facts.is_service_of_component(service)
    });
    covered.filter_map(|backend| backend.finding()).collect()
}

/// Reports the webhooks and APIs of any namespace that are down.
pub(crate) fn all_outages(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    dead_backends(facts).iter().filter_map(DeadBackend::finding).collect()
}

/// Reports the critical backends of any namespace that are down.
pub(super) fn critical_outages(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut backends = dead_backends(facts);
    backends.retain(DeadBackend::is_critical);
    backends.sort_by_key(|backend| backend.webhooks.is_empty());
    backends.iter().filter_map(DeadBackend::finding).collect()
}

/// Returns the cause of a webhook that is down, if the new pods of a workload must pass it.
pub(super) fn cause_of_rejection(state: &WorkloadState<'_, '_>) -> Option<RootCause> {
    dead_backends(state.facts).iter().find_map(|backend| {
        let webhook = backend.webhook_rejecting(&state.key)?;
        let evidence = Some(format!("webhook {} is down, and rejects its new pods", webhook.name));
        Some(RootCause { evidence, ..backend.cause() })
    })
}

fn dead_backends<'f, 'a>(facts: &'f ClusterFacts<'a>) -> Vec<DeadBackend<'f, 'a>> {
    let snapshot = facts.snapshot;
    let mut by_service: BTreeMap<_, DeadBackend<'_, '_>> = BTreeMap::new();
    for (extension, backends) in &facts.extensions {
        let Some(symptom) = symptom(snapshot, extension, backends) else { continue };
        let backend = by_service.entry(extension.service).or_insert_with(|| {
            let server = match backends {
                ExtensionBackends::Pods(route, _) => find_server(snapshot, route),
                ExtensionBackends::NotPods | ExtensionBackends::Unknown(_) => None,
            };
            let server = server.map(|key| WorkloadState::find(facts, &key));
            DeadBackend { facts, callers: Vec::new(), webhooks: Vec::new(), server, symptom }
        });
        backend.callers.push(extension);
        backend.callers.sort_by_key(|caller| !caller.fails_closed);
        backend.webhooks.extend(closed_webhooks(snapshot, extension));
    }
    by_service.into_values().filter(DeadBackend::is_proven).collect()
}

fn symptom<'a>(
    snapshot: &'a Snapshot,
    extension: &Extension<'_>,
    backends: &ExtensionBackends<'_>,
) -> Option<Symptom<'a>> {
    let (namespace, name) = extension.service;
    match backends {
        ExtensionBackends::Pods(_, pods) if pods.is_empty() => return Some(Symptom::NoEndpoint),
        ExtensionBackends::NotPods => {
            match endpoints::resolve_route(snapshot, namespace, name, extension.port) {
                Route::Broken(why) => return Some(Symptom::NoRoute(why)),
                Route::Slices(ready) if ready.is_empty() => return Some(Symptom::NoEndpoint),
                _ => {}
            }
        }
        ExtensionBackends::Pods(..) | ExtensionBackends::Unknown(_) => {}
    }

    if extension.kind == ExtensionKind::Webhook {
        return webhook_failures::of_service(snapshot, extension.service, extension.port)
            .map(Symptom::CallsFail);
    }
    if extension.kind != ExtensionKind::ApiService {
        return None;
    }
    let mut conditions = snapshot.api_services.find("", extension.name)?.status.conditions.iter();
    let condition = conditions
        .find(|condition| condition.kind == "Available" && condition.status == "False")?;
    // The other reasons are about endpoints, and lag behind the pods.
    let is_current =
        condition.reason == FAILED_DISCOVERY || !matches!(backends, ExtensionBackends::Pods(..));
    is_current.then_some(Symptom::Unavailable(condition))
}

fn closed_webhooks<'a>(snapshot: &'a Snapshot, extension: &Extension<'_>) -> Vec<&'a Webhook> {
    let lists = [&snapshot.mutating_webhooks, &snapshot.validating_webhooks];
    let configurations = lists.into_iter().filter_map(|list| list.find("", extension.name));
    let webhooks =
        configurations.flat_map(|configuration| &configuration.webhooks).filter(|webhook| {
            let service = webhook.client_config.service.as_ref();
            let target = service
                .map(|service| ((service.namespace.as_str(), service.name.as_str()), service.port));
            admission::fails_closed(webhook) && target == Some((extension.service, extension.port))
        });
    webhooks.collect()
}

/// Returns the workload behind a Service, even if it has no pods.
fn find_server(snapshot: &Snapshot, route: &PodRoute<'_>) -> Option<WorkloadKey> {
    let namespace = route.service().metadata.namespace.as_str();
    let mut pods = snapshot.pods.loaded_in_namespace(namespace).filter(|pod| !pod.is_finished());
    if let Some(pod) = pods.find(|pod| route.selects(namespace, &pod.metadata.labels, &pod.spec)) {
        return workloads::workload_key(snapshot, pod);
    }

    let deployments = snapshot.deployments.loaded_in_namespace(namespace).iter();
    let sets = snapshot.stateful_sets.loaded_in_namespace(namespace).iter();
    let sets = sets.map(|set| WorkloadKey::new("StatefulSet", namespace, &set.metadata.name));
    deployments.map(WorkloadKey::from_deployment).chain(sets).find(|key| {
        workloads::pod_template(snapshot, key).is_some_and(|template| {
            route.selects(namespace, &template.metadata.labels, &template.spec)
        })
    })
}

impl<'a> DeadBackend<'_, 'a> {
    fn service(&self) -> ObjectRef {
        let (namespace, name) = self.callers[0].service;
        object_ref("Service", namespace, name)
    }

    /// Returns false if the files may merely omit the Service or its pods.
    fn is_proven(&self) -> bool {
        let is_authoritative = self.facts.snapshot.has_whole_lists();
        match (&self.symptom, &self.server) {
            (Symptom::Unavailable(_) | Symptom::CallsFail(_), _) => true,
            (_, Some(server)) => {
                !server.is_partly_read()
                    && (is_authoritative || server.desired == 0 || !server.pods.is_empty())
            }
            (_, None) => is_authoritative,
        }
    }

    fn is_critical(&self) -> bool {
        let (facts, first) = (self.facts, self.callers[0]);
        let of_service = Criticality::of_api(facts.snapshot, facts.install, first.service);
        first.fails_closed && of_service == Criticality::Critical
            || self
                .webhooks
                .iter()
                .any(|webhook| admission::blocks_all_pods(facts.snapshot, webhook))
    }

    fn webhook_rejecting(&self, key: &WorkloadKey) -> Option<&'a Webhook> {
        let snapshot = self.facts.snapshot;
        let labels = &workloads::pod_template(snapshot, key)?.metadata.labels;
        let create = AdmissionRequest::for_pod(Operation::Create, "", &key.namespace, labels);
        let mut webhooks = self.webhooks.iter().copied();
        webhooks.find(|webhook| {
            admission::matches_request(snapshot, webhook, &create) == WebhookMatch::Yes
        })
    }

    fn cause(&self) -> RootCause {
        let cause = match (&self.symptom, &self.server) {
            (Symptom::NoEndpoint, Some(server)) => self.cause_in_server(server),
            _ => None,
        };
        RootCause { is_isolated: false, ..cause.unwrap_or_else(|| self.cause_in_service()) }
    }

    fn cause_in_server(&self, server: &WorkloadState<'_, '_>) -> Option<RootCause> {
        let cause = server.own_cause()?;
        let Some(webhook) = self.webhook_rejecting(&server.key) else { return Some(cause) };
        if server.pods.iter().any(|pod| !pod.metadata.is_terminating()) {
            return Some(cause);
        }

        // The webhook rejects the pods that would serve it, so a scale-up alone does nothing.
        let remedy = Remedy::new(format!(
            "set failurePolicy of webhook {} to Ignore, get a pod of {} Ready, and set it back",
            webhook.name, server.key.name
        ));
        Some(match cause.fault {
            Fault::ScaledToZero | Fault::NodeDown => RootCause { advice: remedy.into(), ..cause },
            _ => RootCause::in_workload(
                server,
                Fault::NotCreated,
                "cannot create a pod while its own webhook is down",
                remedy,
            ),
        })
    }

    fn cause_in_service(&self) -> RootCause {
        let (facts, first) = (self.facts, self.callers[0]);
        let (namespace, name) = first.service;
        let mut step = format!("restore Service {namespace}/{name} and its pods");
        let leftovers = objects_calling(facts.snapshot, first.service);
        if !leftovers.is_empty() {
            step.push_str(&format!(". If they were uninstalled, delete {}", leftovers.join(", ")));
        }
        let restore =
            inspect(facts, step, &["get", "services,pods", "-n", namespace, "-o", "wide"]);

        let (predicate, evidence, remedy) = match &self.symptom {
            Symptom::CallsFail(failure) => {
                let source = self
                    .server
                    .as_ref()
                    .map_or_else(|| format!("service/{name}"), |server| server.key.kubectl_ref());
                let remedy = inspect(
                    facts,
                    failure.repair(),
                    &["logs", &source, "-n", namespace, "--tail=50"],
                );
                let cause =
                    RootCause::new(Fault::NoBackend, self.service(), failure.predicate(), remedy);
                return RootCause {
                    subject: "the API server".to_owned(),
                    evidence: Some(failure.message.clone()),
                    ..cause
                };
            }
            Symptom::NoEndpoint => ("has no ready endpoint", None, restore),
            Symptom::NoRoute(why) => ("cannot be called", Some(why.clone()), restore),
            Symptom::Unavailable(condition) => {
                let step =
                    format!("check the pods of Service {name}, and the API server's route to them");
                let remedy = inspect(facts, step, &["describe", "apiservice", first.name]);
                (
                    "does not answer",
                    Some(format!("{}: {}", condition.reason, condition.message)),
                    remedy,
                )
            }
        };
        let cause = RootCause::new(Fault::NoBackend, self.service(), predicate, remedy);
        RootCause { subject: format!("Service {name}"), evidence, ..cause }
    }

    fn finding(&self) -> Option<Finding> {
        let (snapshot, first, cause) = (self.facts.snapshot, self.callers[0], self.cause());
        let severity = match cause.fault {
            _ if self.is_critical() => Severity::Unsafe,
            _ if !cause.is_stuck && first.fails_closed => Severity::AtRisk,
            _ if !cause.is_stuck => return None,
            _ if !first.fails_closed => Severity::Info,
            // The first is often left over from an uninstalled application. The second may end by itself.
            Fault::NoBackend | Fault::NodeDown => Severity::AtRisk,
            _ => Severity::Unsafe,
        };

        let name = self.webhooks.first().map_or(first.name, |webhook| &webhook.name);
        let (code, message) = match first.kind {
            ExtensionKind::ApiService => {
                (Code::ApiServiceDown, format!("aggregated API {name} is down"))
            }
            ExtensionKind::Conversion => {
                (Code::WebhookDown, format!("the conversion webhook of {name} is down"))
            }
            ExtensionKind::Webhook => {
                match admission::pod_creation_outage_scope(snapshot, &self.webhooks) {
                    Some(scope) => {
                        (Code::WebhookDown, format!("a webhook rejects new pods{scope}"))
                    }
                    None => (Code::WebhookDown, format!("webhook {name} is down")),
                }
            }
        };
        let affected = admission::affected_requests(snapshot, &self.webhooks);
        let consequence = if first.fails_closed {
            format!("the API server rejects requests to {}", describe_first_request(&affected))
        } else {
            "the API server admits requests without it".to_owned()
        };

        let callers: Vec<String> =
            self.callers.iter().map(|caller| extension_name(caller)).collect();
        let keys: Vec<WorkloadKey> = self.server.iter().map(|server| server.key.clone()).collect();
        let mut finding = new_finding(code, severity, Certainty::Certain, self.service(), message)
            .with_fact(format!("called there: {}", join_names(&callers)))
            .with_consequence(consequence);
        finding.aliases = keys.iter().map(workload_ref).collect();
        let mut finding = cause.explain(finding, &keys);
        if let Some(rejection) =
            describe_rejection(snapshot, &self.webhooks, Certainty::Certain, "")
        {
            let why = match (&self.symptom, keys.first()) {
                (Symptom::CallsFail(failure), Some(server)) => {
                    format!("it {}, although {} is Ready", failure.predicate(), server.name)
                }
                (_, Some(server)) if cause.is_about(&server.name) => {
                    format!(
                        "the webhook that must admit them is down, because {}",
                        cause.describe(None)
                    )
                }
                (_, Some(server)) => {
                    format!(
                        "the webhook of {} is down, because {}",
                        server.name,
                        cause.describe(None)
                    )
                }
                (_, None) => format!(
                    "the webhook behind Service {} is down, because {}",
                    self.service().name,
                    cause.describe(None)
                ),
            };
            finding = finding.with_statement(rejection.because(why));
        }
        Some(finding)
    }
}

/// Returns kubectl's names for the webhook configurations and APIServices that call a Service. CRDs
/// are left out, because deleting one would delete its objects.
fn objects_calling(snapshot: &Snapshot, (namespace, name): (&str, &str)) -> Vec<String> {
    let mut names = Vec::new();
    for (kind, configurations) in [
        ("mutatingwebhookconfiguration", snapshot.mutating_webhooks.loaded()),
        ("validatingwebhookconfiguration", snapshot.validating_webhooks.loaded()),
    ] {
        for configuration in configurations {
            let mut services =
                configuration.webhooks.iter().flat_map(|webhook| &webhook.client_config.service);
            if services.any(|service| service.namespace == namespace && service.name == name) {
                names.push(format!("{kind}/{}", configuration.metadata.name));
            }
        }
    }
    for api in snapshot.api_services.loaded() {
        if api
            .spec
            .service
            .as_ref()
            .is_some_and(|service| service.namespace == namespace && service.name == name)
        {
            names.push(format!("apiservice/{}", api.metadata.name));
        }
    }
    names
}
