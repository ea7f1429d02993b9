//! Reports `local-data`: the data that a lost pod's replacement does not have. It is in emptyDir and
//! hostPath volumes, and in claims that are being deleted.

use std::collections::BTreeMap;

use crate::catalog::data_directories::{self, ClassifiedEmptyDir, EmptyDirContent};
use crate::checks::{join_names, new_finding, object_ref, workload_ref};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::harm::HarmClass;
use crate::document::kubectl::CommandBuilder;
use crate::gpustack::models;
use crate::kubernetes::host_paths;
use crate::kubernetes::workloads::WorkloadKey;

/// A pod that may be deleted.
pub(crate) struct LostPod<'a> {
    pub pod: &'a Pod,
    pub workload: Option<&'a WorkloadKey>,
    /// Whether another replica stays Ready all the time.
    pub has_peer: bool,
    /// Whether its replacement may run on another node.
    pub moves: bool,
}

/// An emptyDir of a lost pod.
type DeletedEmptyDir<'c, 'a> = (&'c LostPod<'a>, ClassifiedEmptyDir<'a>);

/// Reports all local data, with one finding for each workload or claim. The informational findings
/// are worded for a drain.
pub(crate) fn findings(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    lost: &[LostPod<'_>],
) -> Vec<Finding> {
    let mut empty_dirs: BTreeMap<ObjectRef, Vec<DeletedEmptyDir<'_, '_>>> = BTreeMap::new();
    let mut left_behind: BTreeMap<ObjectRef, Finding> = BTreeMap::new();
    for lost in lost.iter().filter(|it| !it.pod.is_finished()) {
        let volumes = data_directories::classify_empty_dirs(lost.pod);
        // GPUStack's model pods use an emptyDir for shared memory.
        if !volumes.is_empty() && models::parse_model_pod(lost.pod).is_none() {
            let (namespace, name) = lost.pod.key();
            let object = lost.workload.map_or(object_ref("Pod", namespace, name), workload_ref);
            empty_dirs.entry(object).or_default().extend(volumes.into_iter().map(|it| (lost, it)));
        }
        if lost.moves {
            let claims = host_path_claim_findings(snapshot, kubectl, lost.pod);
            for mut finding in claims.into_iter().chain(host_path_finding(lost)) {
                finding.harm.class = HarmClass::DataLoss;
                left_behind.entry(finding.object.clone()).or_insert(finding);
            }
        }
    }
    let deleted =
        empty_dirs.into_iter().filter_map(|(object, it)| costliest_volumes_finding(object, &it));
    deleted
        .chain(left_behind.into_values())
        .chain(released_claims(snapshot, kubectl, lost))
        .collect()
}

/// Returns what the deletion of a claim does to its volume, as a predicate.
pub(crate) fn fate_of_volume(snapshot: &Snapshot, volume: &str) -> (Severity, &'static str) {
    let volume = snapshot.volumes.find("", volume);
    match volume.map(|volume| volume.spec.persistent_volume_reclaim_policy.as_str()) {
        Some("Delete") => (Severity::Unsafe, "is deleted with its data"),
        Some("Retain") => (Severity::AtRisk, "keeps its data, but no new claim binds to it"),
        _ => (Severity::AtRisk, "may be deleted with its data"),
    }
}

/// Reports the claims that are being deleted, and that only the lost pods keep
/// (`pkg/controller/volume/pvcprotection/pvc_protection_controller.go`).
fn released_claims(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    lost: &[LostPod<'_>],
) -> Vec<Finding> {
    let mut findings = BTreeMap::new();
    // A pod that is stopping releases its claims without the event.
    let pods = lost.iter().map(|lost| lost.pod).filter(|pod| !pod.metadata.is_terminating());
    for pod in pods {
        let (namespace, name) = pod.key();
        let claims =
            pod.spec.claim_names().filter_map(|claim| snapshot.claims.find(namespace, claim));
        for claim in claims.filter(|claim| claim.metadata.is_terminating()) {
            let (claim, volume) = (claim.metadata.name.as_str(), claim.spec.volume_name.as_str());
            let is_kept = snapshot.pods.loaded_in_namespace(namespace).iter().any(|other| {
                other.node().is_some()
                    && other.spec.claim_names().any(|used| used == claim)
                    && lost.iter().all(|lost| lost.pod.key() != other.key())
            });
            if is_kept || volume.is_empty() {
                continue;
            }

            let (severity, fate) = fate_of_volume(snapshot, volume);
            let object = object_ref("PersistentVolumeClaim", namespace, claim);
            let message = format!("{name} loses the data of claim {claim}");
            let show = kubectl.read_only_script(["get", "persistentvolume", volume, "-o", "yaml"]);
            let is_retained = (snapshot.volumes.find("", volume))
                .is_some_and(|volume| volume.spec.persistent_volume_reclaim_policy == "Retain");
            let remedy = if is_retained {
                format!("first save that data, or plan to bind a new claim to volume {volume}")
            } else {
                format!(
                    "first save that data, or make sure that the reclaim policy of volume {volume} is Retain"
                )
            };
            let mut finding =
                new_finding(Code::LocalData, severity, Certainty::Certain, object.clone(), message)
                    .because(format!("that claim is being deleted, and only {name} keeps it"))
                    .on_node(pod.node_name.as_str())
                    .with_fact(format!("claim {claim} is Terminating"))
                    .with_consequence(format!("its volume {fate}"))
                    .with_remedy(Remedy::new(remedy).with_command(show));
            finding.harm.class = HarmClass::DataLoss;
            findings.entry(object).or_insert(finding);
        }
    }
    findings.into_values().collect()
}

/// Like [`findings`], but only for an application's data.
pub(crate) fn application_data_findings(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    lost: &[LostPod<'_>],
) -> Vec<Finding> {
    let mut all = findings(snapshot, kubectl, lost);
    all.retain(|finding| finding.severity > Severity::Info);
    all
}

/// Reports the claims of a pod that are bound to a hostPath volume. The directory might be on a
/// shared file system, but no API object says so.
fn host_path_claim_findings(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    pod: &Pod,
) -> Vec<Finding> {
    let ((namespace, name), node) = (pod.key(), pod.node_name.as_str());
    let mut findings = Vec::new();
    for claim in pod.spec.claim_names() {
        let bound = snapshot.claims.find(namespace, claim).map(|it| &it.spec.volume_name);
        let volume = bound.and_then(|name| snapshot.volumes.find("", name));
        let Some(volume) = volume.filter(|it| it.spec.host_path.is_some()) else { continue };
        let volume = &volume.metadata.name;
        let object = object_ref("PersistentVolumeClaim", namespace, claim);
        let message = format!(
            "the replacement of {name} may start without the data of claim {claim}, which stays on {node}"
        );
        let show = kubectl.read_only_script(["get", "persistentvolume", volume, "-o", "yaml"]);
        let remedy =
            "unless all nodes share that directory, move the data to a network volume first";
        findings.push(
            new_finding(Code::LocalData, Severity::AtRisk, Certainty::Possible, object, message)
                .on_node(node)
                .with_fact(format!(
                    "volume {volume} is a hostPath, and nothing keeps its pods on {node}"
                ))
                .with_consequence("it uses the directory of its new node, which is usually empty")
                .with_remedy(Remedy::new(remedy).with_command(show)),
        );
    }
    findings
}

/// Reports a workload that keeps data directly in a hostPath volume.
fn host_path_finding(LostPod { pod, workload, .. }: &LostPod<'_>) -> Option<Finding> {
    let (path, key) = (host_paths::data_directory(&pod.spec)?, (*workload)?);
    let (name, node) = (&pod.metadata.name, pod.node_name.as_str());
    // Other kinds mostly use a hostPath as a cache, or to read files that every node has.
    let severity =
        if key.kind == WorkloadKind::StatefulSet { Severity::AtRisk } else { Severity::Info };
    let message =
        format!("the replacement of {name} may start without its data in {path} of {node}");
    let remedy = "unless all nodes share that directory or its data is replicated, move the data to a volume first";
    Some(
        new_finding(Code::LocalData, severity, Certainty::Possible, workload_ref(key), message)
            .on_node(node)
            .with_fact(format!("{path} is a hostPath, and the pod has no claim"))
            .with_consequence("it uses the directory of its new node, which is usually empty")
            .with_remedy(Remedy::new(remedy)),
    )
}

/// The cost of deleting an emptyDir, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DeletionCost {
    Scratch,
    /// The replacement copies the data from a peer.
    Resync,
    Unknown,
    Data,
}

fn deletion_cost((lost, volume): &DeletedEmptyDir<'_, '_>) -> DeletionCost {
    match volume.content {
        EmptyDirContent::Scratch => DeletionCost::Scratch,
        EmptyDirContent::Unknown => DeletionCost::Unknown,
        // The replicas of a Deployment are interchangeable, so none has data of its own.
        EmptyDirContent::Data
            if lost.has_peer
                && lost.workload.is_some_and(|it| it.kind == WorkloadKind::Deployment)
                && data_directories::is_generic(&lost.pod.spec, volume) =>
        {
            DeletionCost::Unknown
        }
        EmptyDirContent::ReplicatedData if lost.has_peer => DeletionCost::Resync,
        EmptyDirContent::ReplicatedData | EmptyDirContent::Data => DeletionCost::Data,
    }
}

/// Builds the finding for the volumes whose deletion costs most.
fn costliest_volumes_finding(
    object: ObjectRef,
    deleted: &[DeletedEmptyDir<'_, '_>],
) -> Option<Finding> {
    let highest_cost = deleted.iter().map(deletion_cost).max()?;
    let worst = Vec::from_iter(deleted.iter().filter(|it| deletion_cost(it) == highest_cost));
    let (first, ClassifiedEmptyDir { name, path, .. }) = worst.first()?;
    let pods = join_names(&dedup_names(worst.iter().map(|(it, _)| it.pod.metadata.name.clone())));
    let path = path.unwrap_or(name);
    let message = match highest_cost {
        DeletionCost::Data => format!("the data of {pods} in {path} is deleted"),
        DeletionCost::Resync => {
            format!("the data of {pods} in {path} is copied again from a replica")
        }
        DeletionCost::Scratch => format!("the emptyDir data of {pods} is deleted"),
        DeletionCost::Unknown => {
            let volumes =
                join_names(&dedup_names(worst.iter().map(|(_, volume)| volume.to_string())));
            format!("emptyDir {volumes} of {pods} is deleted")
        }
    };
    let severity =
        if highest_cost == DeletionCost::Data { Severity::AtRisk } else { Severity::Info };
    let mut finding = new_finding(Code::LocalData, severity, Certainty::Certain, object, message)
        .on_node(first.pod.node_name.as_str());
    if highest_cost == DeletionCost::Unknown {
        let volumes = worst.iter().filter(|(_, volume)| !volume.is_named_like_scratch());
        let paths = volumes.map(|(_, volume)| volume.path.unwrap_or(volume.name).to_owned());
        finding.unknown_directories = dedup_names(paths);
    }
    let is_minor = data_directories::is_monitoring(&first.pod.spec)
        || worst.iter().all(|(lost, volume)| {
            lost.workload.is_some_and(|key| key.kind == WorkloadKind::Deployment)
                && data_directories::is_generic(&lost.pod.spec, volume)
        });
    finding.harm.class = if is_minor { HarmClass::MinorDataLoss } else { HarmClass::DataLoss };
    Some(match highest_cost {
        DeletionCost::Data => finding
            .with_fact(format!("volume {name} is an emptyDir"))
            .with_consequence("its replacement starts with an empty data directory")
            .with_remedy(Remedy::no_fix(format!(
                "back up {path} if you need the data, or move it to a PersistentVolumeClaim"
            ))),
        DeletionCost::Resync => finding
            .with_fact(format!("volume {name} is an emptyDir, and another replica stays Ready"))
            .with_consequence("the data exists one time less until the replacement has caught up")
            .with_remedy(Remedy::new(
                "let the replacement catch up before you drain the next node",
            )),
        DeletionCost::Scratch | DeletionCost::Unknown => {
            let names = dedup_names(deleted.iter().map(|(_, volume)| volume.name.to_owned()));
            finding
                .with_fact(format!("volumes: {}", names.join(", ")))
                .with_consequence("the data is deleted with the pod")
                .with_remedy(Remedy::no_fix(
                    "nothing, unless you need the data: --delete-emptydir-data=false makes \
                        kubectl refuse instead",
                ))
        }
    })
}

/// Drops repeated names, and keeps the order.
fn dedup_names(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut unique = Vec::new();
    for name in names {
        if !unique.contains(&name) {
            unique.push(name);
        }
    }
    unique
}
