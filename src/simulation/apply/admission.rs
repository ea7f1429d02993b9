//! Checks whether the API server would admit a change. An unavailable webhook that fails closed
//! rejects it.

use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::tenants::{self, FinalizerRelease, KUEUE_FINALIZER};
use crate::kubernetes::admission::{self, AdmissionRequest, Operation};
use crate::kubernetes::api_extensions::{self, Extension, ExtensionBackends, ExtensionKind};
use crate::kubernetes::endpoints::{self, Route};
use crate::kubernetes::node_plugins::{self, PluginOutage};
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

/// What keeps a deleted pod Terminating.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TerminationBlocker {
    /// No kubelet confirms that it has stopped.
    DeadNode,
    /// A finalizer whose controller is unknown, and may well remove it.
    UnknownFinalizer(String),
    /// A finalizer that cannot be removed now, and the reason.
    StuckFinalizer(String, String),
    NodePlugin(PluginOutage),
}

/// Returns what may keep a deleted pod from going away in the cluster as it is.
pub(crate) fn termination_blocker(snapshot: &Snapshot, pod: &Pod) -> Option<TerminationBlocker> {
    if pod.node().is_some() && !snapshot.is_kubelet_responsive(pod) {
        return Some(TerminationBlocker::DeadNode);
    }
    if let Some(outage) = node_plugins::blocking_plugin(snapshot, pod) {
        return Some(TerminationBlocker::NodePlugin(outage));
    }
    let meta = &pod.metadata;
    // Kueue releases the pods of a ModelDeployment only when their Workload is deleted.
    let needs_worker = |pod| {
        tenants::classify_tenant(pod)
            .is_some_and(|it| matches!(it.release, FinalizerRelease::WorkerAndKueue(_)))
    };
    meta.finalizers.iter().find_map(|name| {
        let why = match name.as_str() {
            KUEUE_FINALIZER if tenants::is_kueue_down(snapshot) => {
                Some("Kueue has no Ready pod".to_owned())
            }
            TRACKING_FINALIZER | KUEUE_FINALIZER if !needs_worker(pod) => {
                let update =
                    AdmissionRequest::for_pod(Operation::Update, "", &meta.namespace, &meta.labels);
                check_request(snapshot, &update).err()
            }
            _ => return Some(TerminationBlocker::UnknownFinalizer(name.clone())),
        };
        Some(TerminationBlocker::StuckFinalizer(name.clone(), why?))
    })
}

/// Checks that a pod can finish terminating.
///
/// # Errors
/// Describes its [`TerminationBlocker`].
pub(crate) fn check_termination(snapshot: &Snapshot, pod: &Pod) -> Result<(), String> {
    Err(match termination_blocker(snapshot, pod) {
        None => return Ok(()),
        Some(TerminationBlocker::DeadNode) => {
            "the kubelet of its node cannot stop its pods".to_owned()
        }
        Some(TerminationBlocker::UnknownFinalizer(name)) => {
            format!("its pods may stay Terminating: they have the finalizer {name}")
        }
        Some(TerminationBlocker::StuckFinalizer(_, why)) => why,
        Some(TerminationBlocker::NodePlugin(outage)) => {
            format!("a pod may stay Terminating, as {outage}")
        }
    })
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
