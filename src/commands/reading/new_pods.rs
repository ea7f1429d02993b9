//! Server-side dry runs of the pods of rollouts and hooks.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures::StreamExt;
use serde_json::{Value, json};

use crate::checks::rollout::Change;
use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::live::dry_run::{DryRun, WebhookCall};
use crate::cluster::objects::{OwnerReference, PodTemplate, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::new_pod;
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::workloads::WorkloadKey;

use super::admission::{MAX_CONCURRENT_REQUESTS, creation_result, replacement_manifest};

/// The most pods that one command tries. The others are assessed as in files.
const MAX_DRY_RUNS: usize = 200;

/// The UID of an owner that does not exist yet.
const NO_UID: &str = "00000000-0000-4000-8000-000000000000";

/// The kinds that decide whether a pod is admitted, apart from its namespace and its account.
const POLICY_KINDS: [Kind; 4] = [
    Kind::ValidatingAdmissionPolicy,
    Kind::ValidatingAdmissionPolicyBinding,
    Kind::MutatingAdmissionPolicy,
    Kind::MutatingAdmissionPolicyBinding,
];

/// The other kinds whose change may end a refusal.
const CURING_KINDS: [Kind; 6] = [
    Kind::LimitRange,
    Kind::ResourceQuota,
    Kind::PriorityClass,
    Kind::RuntimeClass,
    Kind::ValidatingWebhookConfiguration,
    Kind::MutatingWebhookConfiguration,
];

struct Candidate<'a> {
    key: WorkloadKey,
    template: &'a PodTemplate,
    keeps_template: bool,
}

/// Tries the pods of a change that something may refuse, and stores the results in the snapshot.
/// `manifests` has the whole objects that the change writes.
pub(crate) async fn dry_run(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    change: &Change,
    manifests: &BTreeMap<WorkloadKey, Value>,
) {
    // A dry run sees none of the other objects of the change.
    let writes_any = |kinds: &[Kind]| {
        manifests.keys().any(|key| kinds.iter().any(|kind| kind.info().kind == key.kind.as_str()))
    };
    let changes_any = |kinds: &[Kind]| {
        writes_any(kinds) || kinds.iter().any(|kind| differs(snapshot, &change.snapshot, *kind))
    };
    if changes_any(&POLICY_KINDS) {
        return;
    }
    let may_cure = changes_any(&CURING_KINDS);

    let cluster = &*snapshot;
    let requests =
        candidates(cluster, change).into_iter().take(MAX_DRY_RUNS).map(async |candidate| {
            let pod =
                pod_manifest(reader, cluster, &candidate, manifests.get(&candidate.key)).await?;
            let outcome = reader.dry_run(&DryRun::creation(&candidate.key.namespace, pod)).await;
            Some((candidate, creation_result(outcome)?))
        });
    let results: Vec<_> =
        futures::stream::iter(requests).buffered(MAX_CONCURRENT_REQUESTS).collect().await;

    for (Candidate { key, template, .. }, result) in results.into_iter().flatten() {
        // The simulation knows when a webhook has an endpoint again.
        if let CreationResult::Denied(denial) = &result
            && (may_cure
                || matches!(WebhookCall::from_denial(denial), Some(WebhookCall::Failed(_))))
        {
            continue;
        }
        Arc::make_mut(&mut snapshot.dry_runs).record_new_pod(
            (key.kind, key.namespace, key.name),
            template.clone(),
            result,
        );
    }
}

/// Returns whether two clusters differ in the objects of a kind.
fn differs(before: &Snapshot, after: &Snapshot, kind: Kind) -> bool {
    let mut metas = before.objects.metas(kind).chain(after.objects.metas(kind));
    metas.any(|meta| {
        let [old, new] = [before, after].map(|cluster| {
            let mut object = cluster.objects.to_json(kind, &meta.namespace, &meta.name)?;
            json_patch::merge(&mut object, &json!({"metadata": null, "status": null}));
            Some(object)
        });
        old != new
    })
}

fn candidates<'a>(snapshot: &Snapshot, change: &'a Change) -> Vec<Candidate<'a>> {
    let hooks = change.effects.hooks.iter().map(|hook| Candidate {
        key: hook.key.clone(),
        template: &hook.template,
        keeps_template: false,
    });
    let rollouts = change.rollouts.iter().filter(|rollout| rollout.workload.groups().is_none());
    let rollouts = rollouts.map(|rollout| Candidate {
        key: rollout.key(),
        template: rollout.workload.template(),
        keeps_template: rollout.keeps_template(),
    });

    let mut all: Vec<Candidate<'a>> = hooks.chain(rollouts).collect();
    all.retain(|Candidate { key, template, keeps_template }| {
        let namespace = &key.namespace;
        let [old, new] = [snapshot, &change.snapshot]
            .map(|cluster| Some(&cluster.namespaces.find("", namespace)?.metadata.labels));
        let pod =
            IncomingPod { namespace, labels: &template.metadata.labels, spec: &template.spec };
        old == new && new_pod::is_worth_a_dry_run(snapshot, pod, *keeps_template)
    });
    all
}

/// Builds the whole pod. Returns `None` if only the fields that snapshots keep are known.
async fn pod_manifest(
    reader: &ApiReader,
    snapshot: &Snapshot,
    candidate: &Candidate<'_>,
    manifest: Option<&Value>,
) -> Option<Value> {
    let WorkloadKey { kind, namespace, name } = &candidate.key;
    let object = match manifest {
        Some(manifest) => manifest.clone(),
        None if candidate.keeps_template => {
            reader.get_full_object(Kind::from_type_meta("apps/v1", kind)?, namespace, name).await?
        }
        None => return None,
    };
    let mut pod = pod_of(&candidate.key, object);

    // The change may create the account. The rules report one that stays missing.
    if let Some(account) = &candidate.template.spec.service_account_name
        && matches!(snapshot.service_accounts.get(namespace, account), Ok(None))
    {
        json_patch::merge(
            &mut pod,
            &json!({"spec": {"serviceAccountName": null, "serviceAccount": null}}),
        );
    }
    Some(pod)
}

fn pod_of(key: &WorkloadKey, mut object: Value) -> Value {
    let (api_version, kind) = match &key.kind {
        WorkloadKind::Pod => {
            let metadata = json!({"name": null, "generateName": format!("{}-", key.name), "resourceVersion": null, "uid": null});
            json_patch::merge(&mut object, &json!({"metadata": metadata}));
            return object;
        }
        WorkloadKind::Deployment => ("apps/v1", WorkloadKind::ReplicaSet),
        WorkloadKind::Job => ("batch/v1", WorkloadKind::Job),
        kind => ("apps/v1", kind.clone()),
    };
    let owner = OwnerReference {
        api_version: api_version.to_owned(),
        kind,
        name: key.name.clone(),
        uid: NO_UID.to_owned(),
        controller: true,
    };
    replacement_manifest(&object, &owner, &format!("{}-0", key.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tried_pod_has_its_controller_and_an_unused_name() {
        let pod =
            |kind, object| pod_of(&WorkloadKey::new(kind, "app", "web"), object)["metadata"].take();
        assert_eq!(pod("Deployment", json!({}))["ownerReferences"][0]["kind"], "ReplicaSet");
        assert_eq!(pod("Job", json!({}))["ownerReferences"][0]["apiVersion"], "batch/v1");
        assert_eq!(
            pod("Pod", json!({"metadata": {"name": "web"}})),
            json!({"generateName": "web-"})
        );
    }
}
