//! Server-side dry runs of the pods of rollouts and hooks.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::StreamExt;
use serde_json::{Value, json};

use crate::checks::rollout::{Change, Hook};
use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::dry_run_results::WebhookCall;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::live::dry_run::{DryRun, DryRunOutcome};
use crate::cluster::objects::{OwnerReference, PodSpec, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::object_change::{Field, FieldChange};
use crate::kubernetes::new_pod::{self, Stage};
use crate::kubernetes::workloads;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::Rollout;

use super::admission::{MAX_CONCURRENT_REQUESTS, creation_result, replacement_manifest};

/// The most workloads that one command tries. The others are assessed as in files.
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
    rollout: &'a Rollout,
    /// The stages whose requests are sent.
    stages: BTreeSet<Stage>,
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

    let hooks: Vec<Rollout> = change.effects.hooks.iter().map(Hook::to_rollout).collect();
    let cluster = &*snapshot;
    let candidates = hooks
        .iter()
        .chain(&change.rollouts)
        .filter_map(|rollout| Candidate::new(cluster, &change.snapshot, rollout));
    let requests = candidates.take(MAX_DRY_RUNS).map(async |candidate| {
        let result = candidate.send(reader, cluster, manifests.get(&candidate.key)).await?;
        Some((candidate, result))
    });
    let results: Vec<_> =
        futures::stream::iter(requests).buffered(MAX_CONCURRENT_REQUESTS).collect().await;

    for (Candidate { key, rollout, .. }, result) in results.into_iter().flatten() {
        // The simulation knows when a webhook has an endpoint again.
        if let CreationResult::Denied(denial) = &result
            && (may_cure
                || matches!(
                    WebhookCall::from_message(&denial.message),
                    Some(WebhookCall::Failed(_))
                ))
        {
            continue;
        }
        Arc::make_mut(&mut snapshot.dry_runs).record_new_pod(
            (key.kind, key.namespace, key.name),
            rollout.workload.template().clone(),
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

impl<'a> Candidate<'a> {
    /// Returns `None` if nothing may refuse the rollout, or if a dry run would not show that.
    fn new(before: &Snapshot, after: &Snapshot, rollout: &'a Rollout) -> Option<Self> {
        let key = rollout.owner();
        let [old, new] = [before, after]
            .map(|cluster| Some(&cluster.namespaces.find("", &key.namespace)?.metadata.labels));
        let stages = new_pod::stages_to_try(before, &rollout.new_pod(&key));
        (old == new && rollout.workload.groups().is_none() && !stages.is_empty()).then_some(Self {
            key,
            rollout,
            stages,
        })
    }

    /// Sends the requests until one is denied. Returns `None` if one gets no verdict, or if only the
    /// fields that snapshots keep are known.
    async fn send(
        &self,
        reader: &ApiReader,
        snapshot: &Snapshot,
        manifest: Option<&Value>,
    ) -> Option<CreationResult> {
        let WorkloadKey { kind, namespace, name } = &self.key;
        let object = match manifest {
            Some(manifest) => manifest.clone(),
            None if self.rollout.keeps_template() => {
                reader
                    .get_full_object(Kind::from_type_meta("apps/v1", kind)?, namespace, name)
                    .await?
            }
            None => return None,
        };

        let spec = PodSpec::clone(&self.rollout.workload.template().spec);
        let mut result = CreationResult::Admitted(Arc::new(spec));
        for stage in &self.stages {
            let request = match stage {
                // A manifest has its own dry run.
                Stage::Workload if manifest.is_some() => continue,
                Stage::Workload => self.workload_request()?,
                Stage::Revision => self.revision_request(&object),
                _ => DryRun::creation(namespace, self.pod(snapshot, object.clone())),
            };
            let mut outcome = reader.dry_run(&request).await;
            // Kueue looks up the owner, and answers 404 for that of a new workload
            // (`pkg/controller/jobframework/reconciler.go`, FindAncestorJobManagedByKueue).
            if *stage == Stage::Creation && matches!(outcome, DryRunOutcome::Gone) {
                let mut pod = self.pod(snapshot, object.clone());
                json_patch::merge(&mut pod, &json!({"metadata": {"ownerReferences": null}}));
                outcome = reader.dry_run(&DryRun::creation(namespace, pod)).await;
            }
            match outcome {
                DryRunOutcome::Denied(denial) => return Some(CreationResult::Denied(denial)),
                outcome if *stage == Stage::Creation => result = creation_result(outcome)?,
                DryRunOutcome::Admitted(_) => {}
                _ => return None,
            }
        }
        Some(result)
    }

    /// Builds the request of `kubectl rollout restart` or `kubectl scale`.
    fn workload_request(&self) -> Option<DryRun> {
        let WorkloadKey { kind, namespace, name } = &self.key;
        let (subresource, change) = if self.rollout.replaces_pods() {
            ("", FieldChange::new(Field::RestartedAt, (), jiff::Timestamp::now().to_string()))
        } else {
            ("/scale", FieldChange::new(Field::Replicas, (), self.rollout.workload.replicas()))
        };
        Some(DryRun::merge_patch(
            Kind::from_type_meta("apps/v1", kind)?,
            namespace,
            name,
            subresource,
            change.merge_patch(),
        ))
    }

    fn revision_request(&self, workload: &Value) -> DryRun {
        let WorkloadKey { kind, namespace, name } = &self.key;
        let template = &workload["spec"]["template"];
        let owner = json!({"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": NO_UID, "controller": true});
        let metadata = json!({"generateName": format!("{name}-"), "labels": template["metadata"]["labels"], "ownerReferences": [owner]});

        if *kind == WorkloadKind::Deployment {
            let spec = json!({"replicas": self.rollout.workload.replicas(), "selector": workload["spec"]["selector"], "template": template});
            return DryRun::apps_creation(
                "replicasets",
                namespace,
                json!({"metadata": metadata, "spec": spec}),
            );
        }
        let revision =
            json!({"metadata": metadata, "revision": 1, "data": {"spec": {"template": template}}});
        DryRun::apps_creation("controllerrevisions", namespace, revision)
    }

    fn pod(&self, snapshot: &Snapshot, workload: Value) -> Value {
        let (namespace, mut pod) = (&self.key.namespace, pod_of(&self.key, workload));
        // A webhook may look up the owner, and a policy may require one.
        if let Some(owner) = workloads::pods_of(snapshot, &self.key)
            .iter()
            .find_map(|peer| peer.metadata.controller())
        {
            json_patch::merge(&mut pod, &json!({"metadata": {"ownerReferences": [owner]}}));
        }
        // The change may create the account. The rules report one that stays missing.
        if let Some(account) = &self.rollout.workload.template().spec.service_account_name
            && matches!(snapshot.service_accounts.get(namespace, account), Ok(None))
        {
            json_patch::merge(
                &mut pod,
                &json!({"spec": {"serviceAccountName": null, "serviceAccount": null}}),
            );
        }
        pod
    }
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
