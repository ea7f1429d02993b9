//! Server-side dry runs of a drain: each eviction, and each replacement pod as its controller would
//! create it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Instant;

use futures::StreamExt;
use futures::future::join_all;
use serde_json::{Value, json};

use crate::cluster::dry_run_results::{CreationResult, DryRunResults, SkippedDryRun};
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::live::dry_run::{DryRun, DryRunOutcome};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{OwnerReference, Pod, PodSpec, StringMap};
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation, WebhookMatch};
use crate::kubernetes::drain::{self, DrainFlags, FilterResult};
use crate::kubernetes::webhook_failures::serving_pods;
use crate::kubernetes::workloads::stateful_set::Revision;
use crate::kubernetes::workloads::{self, Owner, stateful_set};

/// Maximum number of concurrent requests.
pub(super) const MAX_CONCURRENT_REQUESTS: usize = 6;

/// Returns the verb and resource of each permission that the dry runs need.
pub(crate) fn permissions(flags: &DrainFlags) -> &'static [(&'static str, &'static str)] {
    match flags.disable_eviction {
        true => &[("create", "pods"), ("delete", "pods")],
        false => &[("create", "pods"), ("create", "pods/eviction")],
    }
}

/// Dry-runs the eviction and replacement of each pod that the drain removes. Stores the responses
/// in the snapshot, along with what could not be checked.
pub(crate) async fn dry_run_drain(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
    flags: &DrainFlags,
) {
    let _progress = (reader.verbosity() == 0)
        .then(|| ProgressLine::new("having the API server try the drain", Instant::now()));
    let removed = removed_pods(snapshot, nodes, flags);
    let mut results = DryRunResults::clone(&snapshot.dry_runs);

    dry_run_removals(reader, &removed, flags, &mut results).await;

    let (creations, pods_by_replacement) = creation_requests(reader, snapshot, &removed).await;
    for (pod, outcome) in
        send_dry_runs(reader, creations, "replacements", &mut results.skipped).await
    {
        let Some(replacement) = creation_result(outcome) else { continue };
        for other in pods_by_replacement.get(&replacement_key(pod)).into_iter().flatten() {
            results.record_replacement(other, replacement.clone());
        }
    }
    snapshot.dry_runs = Arc::new(results);
}

/// Dry-runs the evictions that a webhook gets to see, where the role may. A catch-all is assumed
/// to admit them, and only the server can show that it does not.
pub(crate) async fn ask_eviction_webhooks(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
    flags: &DrainFlags,
) {
    let mut pods = removed_pods(snapshot, nodes, flags);
    let (webhooks, no_labels) = (admission::all_webhooks(snapshot).0, StringMap::new());
    pods.retain(|pod| {
        let namespace = &pod.metadata.namespace;
        let request = AdmissionRequest::for_pod(Operation::Create, "eviction", namespace, &no_labels);
        webhooks.iter().map(|configured| configured.webhook).any(|webhook| {
            admission::matches_request(snapshot, webhook, &request) != WebhookMatch::No
                // One that is down would only make each dry run wait.
                && (webhook.client_config.url.is_some() || !serving_pods(snapshot, webhook).is_empty())
        })
    });
    let mut namespaces: BTreeSet<&str> = pods.iter().map(|pod| pod.key().0).collect();
    let allowed =
        join_all(namespaces.iter().map(|namespace| reader.may_evict_pods(namespace))).await;
    let mut allowed = allowed.into_iter();
    namespaces.retain(|_| allowed.next() == Some(true));
    pods.retain(|pod| namespaces.contains(pod.key().0));

    let mut results = DryRunResults::clone(&snapshot.dry_runs);
    dry_run_removals(reader, &pods, flags, &mut results).await;
    snapshot.dry_runs = Arc::new(results);
}

fn removed_pods<'a>(snapshot: &'a Snapshot, nodes: &[String], flags: &DrainFlags) -> Vec<&'a Pod> {
    let now = snapshot.observed_at;
    nodes
        .iter()
        .flat_map(|node| snapshot.pods.on_node(node).into_iter().flatten())
        .filter(|pod| drain::filter_pod(snapshot, pod, flags, now) == FilterResult::Remove)
        .filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
        .collect()
}

async fn dry_run_removals(
    reader: &ApiReader,
    pods: &[&Pod],
    flags: &DrainFlags,
    results: &mut DryRunResults,
) {
    let evictions = pods.iter().map(|pod| (*pod, removal_request(pod, flags))).collect();
    for (pod, outcome) in send_dry_runs(reader, evictions, "evictions", &mut results.skipped).await
    {
        match outcome {
            DryRunOutcome::Admitted(_) | DryRunOutcome::TemporarilyBlocked => {
                results.record_eviction(pod, Ok(()))
            }
            DryRunOutcome::Denied(denied) => results.record_eviction(pod, Err(denied)),
            DryRunOutcome::Gone | DryRunOutcome::Forbidden(_) | DryRunOutcome::Skipped(_) => {}
        }
    }
}

pub(super) fn creation_result(outcome: DryRunOutcome) -> Option<CreationResult> {
    match outcome {
        DryRunOutcome::Admitted(stored) => {
            let spec: PodSpec = serde_json::from_str(&stored["spec"].to_string()).ok()?;
            Some(CreationResult::Admitted(Arc::new(spec)))
        }
        DryRunOutcome::TemporarilyBlocked => Some(CreationResult::QuotaFull),
        DryRunOutcome::Denied(denied) => Some(CreationResult::Denied(denied)),
        DryRunOutcome::Gone | DryRunOutcome::Forbidden(_) | DryRunOutcome::Skipped(_) => None,
    }
}

/// Builds the dry run of the request with which the drain removes the pod.
fn removal_request(pod: &Pod, flags: &DrainFlags) -> DryRun {
    let (namespace, name) = (pod.metadata.namespace.as_str(), pod.metadata.name.as_str());
    match flags.disable_eviction {
        true => DryRun::deletion(namespace, name),
        false => DryRun::eviction(namespace, name),
    }
}

/// Sends the dry-run requests and returns the responses. One request per namespace goes first, and
/// the rest are skipped in namespaces where it lacked permission.
async fn send_dry_runs<'a>(
    reader: &ApiReader,
    requests: Vec<(&'a Pod, DryRun)>,
    what: &str,
    skipped: &mut BTreeSet<SkippedDryRun>,
) -> Vec<(&'a Pod, DryRunOutcome)> {
    let mut namespaces = BTreeSet::new();
    let (first, rest): (Vec<_>, Vec<_>) = requests
        .into_iter()
        .partition(|(pod, _)| namespaces.insert(pod.metadata.namespace.to_string()));
    let (mut outcomes, mut forbidden_namespaces) = (Vec::new(), BTreeSet::new());
    for round in [first, rest] {
        let allowed: Vec<(&Pod, DryRun)> = round
            .into_iter()
            .filter(|(pod, _)| !forbidden_namespaces.contains(pod.metadata.namespace.as_str()))
            .collect();
        let responses = allowed
            .iter()
            .map(|(pod, request)| async move { (*pod, reader.dry_run(request).await) });
        let responses: Vec<(&Pod, DryRunOutcome)> =
            futures::stream::iter(responses).buffered(MAX_CONCURRENT_REQUESTS).collect().await;
        for (pod, outcome) in responses {
            let namespace = pod.metadata.namespace.as_str();
            if let DryRunOutcome::Forbidden(why) | DryRunOutcome::Skipped(why) = &outcome {
                let what = format!("whether the API server admits {what} in namespace {namespace}");
                skipped.insert(SkippedDryRun { what, why: why.clone() });
            }
            if matches!(outcome, DryRunOutcome::Forbidden(_)) {
                forbidden_namespaces.insert(namespace.to_owned());
            }
            outcomes.push((pod, outcome));
        }
    }
    outcomes
}

/// Returns a key shared by pods with identical replacements: the namespace, the controller's kind
/// and name, and for a StatefulSet the pod's name.
fn replacement_key(pod: &Pod) -> (String, WorkloadKind, String, String) {
    let owner = pod.metadata.controller();
    let (kind, name) =
        owner.map(|owner| (owner.kind.clone(), owner.name.clone())).unwrap_or_default();
    let own =
        if kind == WorkloadKind::StatefulSet { pod.metadata.name.clone() } else { String::new() };
    (pod.metadata.namespace.to_string(), kind, name, own)
}

/// Builds one create request per distinct replacement, and returns the pods that each represents.
/// Skips pods of third-party controllers, whose replacements are unknown.
async fn creation_requests<'a>(
    reader: &ApiReader,
    snapshot: &Snapshot,
    removed: &[&'a Pod],
) -> (Vec<(&'a Pod, DryRun)>, BTreeMap<(String, WorkloadKind, String, String), Vec<&'a Pod>>) {
    let mut pods_by_replacement: BTreeMap<_, Vec<&'a Pod>> = BTreeMap::new();
    for pod in removed {
        let is_predictable = match workloads::resolve_owner(snapshot, pod) {
            Owner::ReplicaSet { .. } | Owner::Job(_) => true,
            Owner::StatefulSet(set) => {
                stateful_set::replacement_revision(snapshot, set, pod) == Revision::Update
            }
            _ => false,
        };
        if is_predictable && !super::webhooks::needs_failing_webhook(snapshot, pod) {
            pods_by_replacement.entry(replacement_key(pod)).or_default().push(pod);
        }
    }
    let representatives = pods_by_replacement.values().filter_map(|pods| {
        let pod = *pods.first()?;
        Some((pod, pod.metadata.controller()?))
    });
    let created = representatives.map(|(pod, owner)| async move {
        let namespace = pod.metadata.namespace.as_str();
        let set = reader.get_full_object(controller_kind(owner), namespace, &owner.name).await?;
        Some((
            pod,
            DryRun::creation(namespace, replacement_manifest(&set, owner, &pod.metadata.name)),
        ))
    });
    let created: Vec<Option<(&Pod, DryRun)>> =
        futures::stream::iter(created).buffered(MAX_CONCURRENT_REQUESTS).collect().await;
    (created.into_iter().flatten().collect(), pods_by_replacement)
}

fn controller_kind(owner: &OwnerReference) -> Kind {
    match owner.kind {
        WorkloadKind::ReplicaSet => Kind::ReplicaSet,
        WorkloadKind::StatefulSet => Kind::StatefulSet,
        WorkloadKind::Job => Kind::Job,
        _ => Kind::ReplicationController,
    }
}

/// Builds the pod that a controller would create (`pkg/controller/controller_utils.go`,
/// GetPodFromTemplate; `pkg/controller/statefulset/stateful_set_utils.go`, newStatefulSetPod). The
/// name is always generated, because a StatefulSet's old pod still holds the real one.
pub(super) fn replacement_manifest(set: &Value, owner: &OwnerReference, pod: &str) -> Value {
    let template = &set["spec"]["template"];
    let mut metadata = json!({
        "generateName": format!("{}-", owner.name),
        "labels": template["metadata"]["labels"],
        "annotations": template["metadata"]["annotations"],
        "ownerReferences": [{
            "apiVersion": owner.api_version,
            "kind": owner.kind,
            "name": owner.name,
            "uid": owner.uid,
            "controller": true,
        }],
    });
    let mut spec = template["spec"].clone();
    if owner.kind == WorkloadKind::StatefulSet {
        metadata["generateName"] = json!(format!("{pod}-"));
        metadata["labels"]["statefulset.kubernetes.io/pod-name"] = json!(pod);
        if let Some(ordinal) = stateful_set::ordinal(pod) {
            metadata["labels"]["apps.kubernetes.io/pod-index"] = json!(ordinal.to_string());
        }
        spec["hostname"] = json!(pod);
        spec["subdomain"] = set["spec"]["serviceName"].clone();
        let claims = set["spec"]["volumeClaimTemplates"].as_array();
        let claims: Vec<&str> = claims
            .into_iter()
            .flatten()
            .filter_map(|claim| claim["metadata"]["name"].as_str())
            .collect();
        let mut volumes = spec["volumes"].as_array().cloned().unwrap_or_default();
        volumes.retain(|volume| !claims.iter().any(|claim| volume["name"] == *claim));
        volumes.extend(claims.iter().map(|claim| {
            let claimed = format!("{claim}-{pod}");
            json!({"name": claim, "persistentVolumeClaim": {"claimName": claimed}})
        }));
        spec["volumes"] = json!(volumes);
    }
    json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
}

#[cfg(test)]
mod tests {
    use super::*;

    fn owner(kind: &str) -> OwnerReference {
        OwnerReference {
            api_version: "apps/v1".to_owned(),
            kind: kind.into(),
            name: "db".to_owned(),
            uid: "u".to_owned(),
            ..OwnerReference::default()
        }
    }

    #[test]
    fn a_replacement_is_what_its_controller_creates() {
        let set = json!({"spec": {
            "serviceName": "db",
            "template": {
                "metadata": {"labels": {"app": "db"}, "annotations": {"inject": "yes"}},
                "spec": {"containers": [{"name": "main"}], "volumes": [{"name": "data", "emptyDir": {}}, {"name": "tmp", "emptyDir": {}}]},
            },
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
        }});
        let pod = replacement_manifest(&set, &owner("ReplicaSet"), "db-x2x5k");
        assert_eq!(pod["metadata"]["generateName"], "db-");
        assert_eq!(pod["metadata"]["annotations"], json!({"inject": "yes"}));
        assert_eq!(pod["metadata"]["ownerReferences"][0]["controller"], true);
        assert_eq!(pod["spec"], set["spec"]["template"]["spec"]);

        let pod = replacement_manifest(&set, &owner("StatefulSet"), "db-3");
        assert_eq!(pod["metadata"]["generateName"], "db-3-");
        let labels = json!({"app": "db", "apps.kubernetes.io/pod-index": "3", "statefulset.kubernetes.io/pod-name": "db-3"});
        assert_eq!(pod["metadata"]["labels"], labels);
        assert_eq!(
            (&pod["spec"]["hostname"], &pod["spec"]["subdomain"]),
            (&json!("db-3"), &json!("db"))
        );
        let claimed = json!([{"name": "tmp", "emptyDir": {}}, {"name": "data", "persistentVolumeClaim": {"claimName": "data-db-3"}}]);
        assert_eq!(pod["spec"]["volumes"], claimed);
    }
}
