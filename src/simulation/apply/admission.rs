//! Checks whether the API server would admit a change. An unavailable webhook that fails closed
//! rejects it.

use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation};
use crate::kubernetes::api_extensions::{self, Extension, ExtensionBackends, ExtensionKind};
use crate::kubernetes::endpoints::{self, Route};
use crate::kubernetes::pod_admission::{self, AdmissionObstacle};
use crate::kubernetes::workloads::job::TRACKING_FINALIZER;

/// Simulates an update of a `v1` object, given its API group and resource.
///
/// # Errors
/// Names the webhook that rejects it.
pub(crate) fn check_update(
    snapshot: &Snapshot,
    (group, resource): (&str, &str),
    meta: &Meta,
) -> Result<(), String> {
    check_request(
        snapshot,
        &AdmissionRequest {
            operation: Operation::Update,
            group,
            version: "v1",
            resource,
            subresource: "",
            namespace: Some(&meta.namespace),
            labels: &meta.labels,
        },
    )
}

/// Simulates the creation of another pod like `pod`.
///
/// # Errors
/// Names what rejects the pod.
pub(crate) fn check_pod_creation(snapshot: &Snapshot, pod: &Pod) -> Result<(), String> {
    let meta = &pod.metadata;
    for obstacle in pod_admission::obstacles(snapshot, &meta.namespace, &meta.labels, &pod.spec) {
        if let AdmissionObstacle::Refused(why) = obstacle {
            return Err(rejection_message(&why));
        }
    }
    check_request(
        snapshot,
        &AdmissionRequest::for_pod(Operation::Create, "", &meta.namespace, &meta.labels),
    )
}

/// Checks that a pod can finish terminating, including the update that removes a Job's finalizer.
///
/// # Errors
/// Fails if the kubelet is unreachable, another finalizer may remain, or a webhook rejects the
/// update.
pub(crate) fn check_termination(snapshot: &Snapshot, pod: &Pod) -> Result<(), String> {
    let meta = &pod.metadata;
    if !snapshot.is_kubelet_responsive(pod) {
        return Err("the kubelet of its node cannot stop its pods".to_owned());
    }
    if meta.finalizers.is_empty() {
        return Ok(());
    }
    if let Some(other) = meta.finalizers.iter().find(|name| *name != TRACKING_FINALIZER) {
        return Err(format!("its pods may stay Terminating: they have the finalizer {other}"));
    }
    check_request(
        snapshot,
        &AdmissionRequest::for_pod(Operation::Update, "", &meta.namespace, &meta.labels),
    )
}

/// Simulates the deletion of a pod by its controller.
///
/// # Errors
/// Names the webhook that rejects it, or what keeps the pod Terminating.
pub(crate) fn check_deletion(snapshot: &Snapshot, pod: &Pod) -> Result<(), String> {
    let meta = &pod.metadata;
    check_request(
        snapshot,
        &AdmissionRequest::for_pod(Operation::Delete, "", &meta.namespace, &meta.labels),
    )?;
    check_termination(snapshot, pod)
}

pub(crate) fn rejection_message(why: &str) -> String {
    format!("the API server rejects its new pods ({why})")
}

fn check_request(snapshot: &Snapshot, request: &AdmissionRequest<'_>) -> Result<(), String> {
    let (webhooks, _) = admission::all_webhooks(snapshot);
    let mut required = webhooks.into_iter().filter(|configured| {
        admission::fails_closed(configured.webhook)
            && admission::matches_request(snapshot, configured.webhook, request)
                != admission::WebhookMatch::No
    });
    let without_endpoint = required.find(|configured| {
        let service = configured.webhook.client_config.service.as_ref();
        service.is_some_and(|service| {
            let route =
                endpoints::resolve_route(snapshot, &service.namespace, &service.name, service.port);
            let extension = Extension {
                kind: ExtensionKind::Webhook,
                name: &configured.configuration.metadata.name,
                service: (&service.namespace, &service.name),
                port: service.port,
                fails_closed: true,
            };
            match (route, api_extensions::resolve_backends(snapshot, &extension)) {
                (Route::Broken(_), _) => true,
                (Route::Slices(ready), _) => ready.is_empty(),
                (_, ExtensionBackends::Pods(_, pods)) => pods.is_empty(),
                _ => false,
            }
        })
    });
    without_endpoint.map_or(Ok(()), |configured| {
        Err(format!(
            "webhook {} has to admit its pods, and has no ready endpoint",
            configured.webhook.name
        ))
    })
}
