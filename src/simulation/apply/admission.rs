//! Checks whether the API server would admit a change. An unavailable webhook that fails closed
//! rejects it.

use crate::catalog::operators;
use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::format_age;
use crate::gpustack::tenants::{self, FinalizerRelease, KUEUE_FINALIZER};
use crate::kubernetes::admission::{self, AdmissionRequest, Operation};
use crate::kubernetes::api_extensions::{self, Extension, ExtensionBackends, ExtensionKind};
use crate::kubernetes::endpoints::{self, Route};
use crate::kubernetes::health;
use crate::kubernetes::new_pod::{self, Cause, NewPod, Stage};
use crate::kubernetes::node_plugins::{self, PluginOutage};
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::webhook_failures;
use crate::kubernetes::workloads::job::TRACKING_FINALIZER;
use crate::kubernetes::workloads::{self, WorkloadKey};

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
        Stage::Workload,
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

/// Checks that a workload gets `count` more pods like `pod`, in the cluster as it is.
///
/// # Errors
/// Names what rejects one of the requests.
pub(crate) fn check_new_pods(
    snapshot: &Snapshot,
    (workload, cause): (&WorkloadKey, Cause),
    pod: &Pod,
    count: usize,
) -> Result<(), String> {
    let mut peers = workloads::pods_of(snapshot, workload);
    peers.retain(|peer| peer.metadata.controller() == pod.metadata.controller());
    let dry_run = peers.iter().find_map(|peer| snapshot.dry_runs.replacement(peer)).or_else(|| {
        let WorkloadKey { kind, namespace, name } = workload;
        snapshot.dry_runs.new_pod(
            kind,
            namespace,
            name,
            workloads::pod_template(snapshot, workload)?,
        )
    });
    let meta = operators::workload_metadata(snapshot, workload).unwrap_or(&pod.metadata);
    let new = NewPod {
        cause,
        workload_labels: &meta.labels,
        dry_run,
        ..NewPod::replacement(snapshot, workload, IncomingPod::from_pod(pod), &peers)
    };

    let admission = new_pod::admit(snapshot, &new);
    if let Some(why) = &admission.refusal {
        return Err(format!("the API server rejects its new pods ({why})"));
    }
    // A replacement takes the quota of the pod that it replaces.
    if cause != Cause::Replacement
        && let Some(why) = admission.exceeded_quota(count)
    {
        return Err(why);
    }
    let mut needed = admission.requests.iter().filter(|(stage, _)| *stage <= Stage::Status);
    needed.try_for_each(|(stage, request)| check_request(snapshot, *stage, request))
}

/// What keeps a deleted pod Terminating.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TerminationBlocker {
    /// No kubelet confirms that it has stopped.
    DeadNode,
    /// Its kubelet reports a fault, and may stop no pod until that ends.
    FaultyKubelet,
    /// A finalizer whose controller is unknown, and may well remove it.
    UnknownFinalizer(String),
    /// A finalizer that cannot be removed now, and the reason.
    StuckFinalizer(String, String),
    NodePlugin(PluginOutage),
    /// Its grace period has long ended, although it has no finalizer and its kubelet answers.
    Overdue,
}

/// Returns what may keep a deleted pod from going away in the cluster as it is.
pub(crate) fn termination_blocker(snapshot: &Snapshot, pod: &Pod) -> Option<TerminationBlocker> {
    if pod.node().is_some() && !snapshot.is_kubelet_responsive(pod) {
        return Some(TerminationBlocker::DeadNode);
    }
    let node = pod.node().and_then(|name| snapshot.nodes.find("", name));
    if node.is_some_and(|node| health::fault_that_holds_pods(snapshot, node).is_some()) {
        return Some(TerminationBlocker::FaultyKubelet);
    }
    if let Some(outage) = node_plugins::blocking_plugin(snapshot, pod) {
        return Some(TerminationBlocker::NodePlugin(outage));
    }
    let meta = &pod.metadata;
    if meta.is_terminating()
        && meta.finalizers.is_empty()
        && health::fault(snapshot, pod) == Some(health::PodFault::Terminating)
    {
        return Some(TerminationBlocker::Overdue);
    }
    // Kueue may release the pods of a group only when their Workload is deleted.
    let may_stay = tenants::holding_pod_group(pod).is_some()
        || health::overdue_finalizer(snapshot, pod).is_some()
        || tenants::classify_tenant(pod)
            .is_some_and(|tenant| matches!(tenant.release, FinalizerRelease::WorkerAndKueue(_)));
    let overdue =
        health::overdue_finalizer(snapshot, pod).and(health::seconds_unready(snapshot, pod));
    meta.finalizers.iter().find_map(|name| {
        let why = match name.as_str() {
            KUEUE_FINALIZER if tenants::is_kueue_down(snapshot) => {
                Some("Kueue has no Ready pod".to_owned())
            }
            TRACKING_FINALIZER | KUEUE_FINALIZER if !may_stay => {
                let update =
                    AdmissionRequest::for_pod(Operation::Update, "", &meta.namespace, &meta.labels);
                check_request(snapshot, Stage::Deletion, &update).err()
            }
            _ if let Some(seconds) = overdue => {
                Some(format!("its finalizer {name} has held it for {}", format_age(seconds)))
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
        Some(TerminationBlocker::DeadNode | TerminationBlocker::FaultyKubelet) => {
            "the kubelet of its node cannot stop its pods".to_owned()
        }
        Some(TerminationBlocker::UnknownFinalizer(name)) => {
            format!("its pods may stay Terminating: they have the finalizer {name}")
        }
        Some(TerminationBlocker::StuckFinalizer(_, why)) => why,
        Some(TerminationBlocker::Overdue) => format!("{} stays Terminating", pod.metadata.name),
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
        Stage::Deletion,
        &AdmissionRequest::for_pod(Operation::Delete, "", &meta.namespace, &meta.labels),
    )?;
    check_termination(snapshot, pod)
}

fn check_request(
    snapshot: &Snapshot,
    stage: Stage,
    request: &AdmissionRequest<'_>,
) -> Result<(), String> {
    let (webhooks, _) = admission::all_webhooks(snapshot);
    let mut required = webhooks.into_iter().filter(|configured| {
        admission::fails_closed(configured.webhook)
            && admission::matches_request(snapshot, configured.webhook, request)
                != admission::WebhookMatch::No
    });
    if let Some(failure) = required
        .clone()
        .find_map(|configured| webhook_failures::of_webhook(snapshot, configured.webhook))
    {
        return Err(failure.to_string());
    }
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
            "webhook {} has to admit {}, and has no ready endpoint",
            configured.webhook.name,
            stage.subject()
        ))
    })
}
