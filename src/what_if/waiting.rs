//! Collects what Helm needs and waits for before it reports success (`pkg/kube/ready.go`,
//! `pkg/kube/statuswait.go`).

use serde_json::Value;

use crate::checks::rollout::{Awaited, HelmRun};
use crate::checks::{new_finding, object_ref};
use crate::cluster::change_lookups::Readiness;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::kubernetes::pod_admission::quota;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::claims::NO_PROVISIONER;
use super::helm::Release;
use super::manifest::{Manifests, key_of};
use super::references;

const DEFAULT_PROGRESS_DEADLINE: u32 = 600;

/// Returns the run of a release, or `None` if its command is not known.
pub(super) fn helm_run(
    manifests: &Manifests,
    release: &Release,
    after: &Snapshot,
) -> Option<HelmRun> {
    release.previous.as_ref()?;
    let own = manifests.documents().filter(|it| release.owns(it) && release.options.wait.is_some());
    let awaited = own.filter_map(|it| Some((key_of(it), awaited(manifests, release, after, it)?)));
    Some(HelmRun {
        options: release.options,
        is_install: release.is_install,
        awaited: awaited.collect(),
    })
}

/// Reports a quota that has no room for the Secret in which Helm stores the new revision. Helm first
/// deletes an old one if it has ten (`pkg/storage/storage.go`), so the failure is only possible.
pub(super) fn storage_quota_finding(release: &Release, snapshot: &Snapshot) -> Option<Finding> {
    let (namespace, name) = (&release.namespace, &release.name);
    let mut resources = ["secrets", "count/secrets"].into_iter();
    let (quota, resource) = resources.find_map(|resource| {
        Some((&quota::exhausted_by(snapshot, namespace, resource, 1)?.metadata.name, resource))
    })?;

    let object = object_ref("ResourceQuota", namespace, quota);
    let message = format!("Helm may fail to store release {name}");
    let finding =
        new_finding(Code::RolloutRejected, Severity::AtRisk, Certainty::Possible, object, message)
            .because(format!("each revision needs a Secret, and quota {quota} allows no more"))
            .with_fact(format!("{resource} of quota {quota} is used up"))
            .with_consequence("Helm stops before it changes anything");
    Some(finding.with_remedy(Remedy::new(format!("raise {resource} of quota {quota} by 1"))))
}

fn awaited(
    manifests: &Manifests,
    release: &Release,
    after: &Snapshot,
    object: &Value,
) -> Option<Awaited> {
    let seconds =
        |field: &str| object["spec"][field].as_u64().and_then(|it| u32::try_from(it).ok());
    match str_or_empty(&object["kind"]) {
        kind @ ("Deployment" | "StatefulSet" | "DaemonSet") => Some(Awaited::Workload {
            min_ready: seconds("minReadySeconds").unwrap_or(0),
            progress_deadline: (kind == "Deployment")
                .then(|| seconds("progressDeadlineSeconds").unwrap_or(DEFAULT_PROGRESS_DEADLINE)),
        }),
        "PersistentVolumeClaim" => {
            why_never_bound(manifests, after, object).map(Awaited::UnboundClaim)
        }
        "Service" => {
            let needs_address = release.options.wait == Some(Readiness::Legacy)
                && object["spec"]["type"] == "LoadBalancer"
                && array_items(&object["spec"]["externalIPs"]).is_empty();
            needs_address.then_some(Awaited::LoadBalancer)
        }
        "Job" => release.options.wait_for_jobs.then_some(Awaited::Job),
        _ => None,
    }
}

/// Returns why a claim stays unbound, if the cluster shows that.
fn why_never_bound(
    manifests: &Manifests,
    snapshot: &Snapshot,
    object: &Value,
) -> Option<&'static str> {
    let key = key_of(object);
    let claim = snapshot
        .claims
        .find(&key.namespace, &key.name)
        .filter(|it| it.spec.volume_name.is_empty())?;
    let class_name = claim.spec.storage_class_name.as_deref().unwrap_or_default();
    let class = snapshot.storage_classes.get("", class_name).ok()?;
    let has_consumer = manifests.documents().any(|it| {
        let mut volumes = array_items(&references::pod_spec(it)["volumes"]).iter();
        it["kind"] != "CronJob"
            && volumes.any(|it| it["persistentVolumeClaim"]["claimName"] == key.name)
    });
    let has_volume = snapshot.volumes.all().ok()?.iter().any(|volume| {
        volume.spec.storage_class_name == class_name
            && volume.spec.claim_ref.as_ref().is_none_or(|it| it.name == key.name)
    });
    match class {
        Some(it) if it.volume_binding_mode == "WaitForFirstConsumer" && !has_consumer => {
            Some("its class waits for a pod, and no workload mounts it")
        }
        Some(it) if it.provisioner != NO_PROVISIONER => None,
        _ => (!has_volume).then_some("nothing provides a volume for it"),
    }
}
