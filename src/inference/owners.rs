//! Reconstructs unread controllers from their pods.

use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{
    DaemonSet, DaemonSetSpec, DaemonSetStatus, Deployment, DeploymentSpec, IntOrPercent, Job,
    JobSpec, LabelSelector, Meta, ObjectMeta, OwnerReference, Pod, PodTemplate, ReplicaSet,
    ReplicaSetSpec, StatefulSet, StatefulSetOrdinals, StatefulSetSpec, StatefulSetStatus,
    StringMap, TemplateMeta, VolumeClaimTemplate, WorkloadStatus,
};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::kubernetes::eviction;
use crate::kubernetes::workloads::{self, replica_set, stateful_set};

/// The label that a Deployment uses to tell the pods of its ReplicaSets apart.
const TEMPLATE_HASH_LABEL: &str = "pod-template-hash";

/// Labels that differ per pod and are not part of a template. The topology labels are copied from
/// the node on binding (`plugin/pkg/admission/podtopologylabels/admission.go`).
const PER_POD_LABELS: [&str; 5] = [
    "apps.kubernetes.io/pod-index",
    "batch.kubernetes.io/job-completion-index",
    "statefulset.kubernetes.io/pod-name",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
];

/// Adds the controllers that pods refer to, for the kinds in `unread`.
pub(super) fn infer_from_pods(snapshot: &mut Snapshot, unread: &[Kind]) {
    let mut pods_by_owner: BTreeMap<(Kind, String, String), Vec<&Pod>> = BTreeMap::new();
    for pod in snapshot.pods.loaded().iter().filter(|pod| !pod.is_finished()) {
        let Some(reference) = pod.metadata.controller() else { continue };
        let is_read = |kind: Kind| {
            snapshot.objects.covered(kind, &Scope::Namespace(pod.metadata.namespace.to_string()))
        };
        let kind = Kind::from_type_meta(&reference.api_version, &reference.kind)
            .filter(|kind| unread.contains(kind) && !is_read(*kind));
        if let Some(kind) = kind {
            let key = (kind, pod.metadata.namespace.to_string(), reference.name.clone());
            pods_by_owner.entry(key).or_default().push(pod);
        }
    }
    // Files may hold some controllers of a kind that does not count as read.
    pods_by_owner.retain(|(kind, namespace, name), _| {
        snapshot.objects.to_json(*kind, namespace, name).is_none()
    });
    let mut controllers = InferredControllers::default();
    for ((kind, _, name), pods) in &pods_by_owner {
        controllers.add(snapshot, *kind, name, pods);
    }
    let inferred_keys = pods_by_owner
        .into_keys()
        .filter(|(kind, ..)| matches!(kind, Kind::Job | Kind::StatefulSet | Kind::DaemonSet));
    let inferred_keys = Vec::from_iter(inferred_keys);
    let sets = controllers.replica_sets.iter().chain(snapshot.replica_sets.loaded());
    let deployments = match unread.contains(&Kind::Deployment) {
        true => infer_deployments(sets, snapshot),
        false => Vec::new(),
    };
    let is_read = |namespace: &str| snapshot.deployments.in_namespace(namespace).is_ok();
    let deployments: Vec<Deployment> = deployments
        .into_iter()
        .filter(|Deployment { metadata, .. }| {
            !is_read(&metadata.namespace)
                && snapshot.deployments.find(&metadata.namespace, &metadata.name).is_none()
        })
        .collect();
    snapshot.inferred.extend(inferred_keys);
    snapshot.inferred.extend(deployments.iter().map(|Deployment { metadata, .. }| {
        (Kind::Deployment, metadata.namespace.to_string(), metadata.name.clone())
    }));
    controllers.replica_sets.into_iter().for_each(|set| snapshot.objects.replica_sets.insert(set));
    controllers
        .replication_controllers
        .into_iter()
        .for_each(|set| snapshot.objects.replication_controllers.insert(set));
    controllers
        .stateful_sets
        .into_iter()
        .for_each(|set| snapshot.objects.stateful_sets.insert(set));
    controllers.daemon_sets.into_iter().for_each(|set| snapshot.objects.daemon_sets.insert(set));
    controllers.jobs.into_iter().for_each(|job| snapshot.objects.jobs.insert(job));
    deployments.into_iter().for_each(|deployment| snapshot.objects.deployments.insert(deployment));
    snapshot.objects.sort_and_dedup();
}

#[derive(Default)]
struct InferredControllers {
    replica_sets: Vec<ReplicaSet>,
    replication_controllers: Vec<ReplicaSet>,
    stateful_sets: Vec<StatefulSet>,
    daemon_sets: Vec<DaemonSet>,
    jobs: Vec<Job>,
}

impl InferredControllers {
    fn add(&mut self, snapshot: &Snapshot, kind: Kind, name: &str, pods: &[&Pod]) {
        // A Terminating pod has already been replaced or is no longer wanted.
        let active = Vec::from_iter(pods.iter().filter(|pod| !pod.metadata.is_terminating()));
        let first = match kind {
            Kind::StatefulSet => newest_revision_pod(pods),
            _ => active.first().map_or(pods[0], |pod| **pod),
        };
        let count = i64::try_from(active.len()).unwrap_or(i64::MAX);
        let template = template_from_pod(first);
        match kind {
            Kind::ReplicaSet | Kind::ReplicationController => {
                let deployment = deployment_name(snapshot, first, name);
                let deployment =
                    deployment.map(|name| controller_reference("apps/v1", "Deployment", &name));
                let set = ReplicaSet {
                    metadata: controller_meta(
                        first,
                        name,
                        deployment.or_else(|| infer_argo_rollout(first, name)),
                    ),
                    spec: ReplicaSetSpec { replicas: Some(count), template },
                    ..ReplicaSet::default()
                };
                match kind {
                    Kind::ReplicaSet => self.replica_sets.push(set),
                    _ => self.replication_controllers.push(set),
                }
            }
            Kind::StatefulSet => {
                self.stateful_sets.push(infer_stateful_set(name, pods, first, template))
            }
            Kind::DaemonSet => self.daemon_sets.push(DaemonSet {
                metadata: controller_meta(first, name, None),
                spec: DaemonSetSpec { template, ..DaemonSetSpec::default() },
                status: DaemonSetStatus {
                    desired_number_scheduled: count,
                    number_ready: count_ready(pods),
                    updated_number_scheduled: count,
                    ..DaemonSetStatus::default()
                },
            }),
            Kind::Job => self.jobs.push(Job {
                metadata: controller_meta(first, name, None),
                spec: JobSpec { parallelism: Some(count), template, ..JobSpec::default() },
                ..Job::default()
            }),
            _ => {}
        }
    }
}

/// Gives each ReplicaSet the pod spec of its Deployment, unless that is rolling out. A pod may have
/// been resized, and has defaults that a template lacks.
pub(super) fn copy_deployment_templates(snapshot: &mut Snapshot) {
    let mut sets = Vec::new();
    for set in snapshot.replica_sets.loaded() {
        let Some(deployment) = replica_set::parent_deployment(snapshot, set) else { continue };
        let has_pods = set.spec.replicas.unwrap_or(1) > 0;
        if has_pods && deployment.status.updated_replicas == deployment.status.replicas {
            let mut set = set.clone();
            set.spec.template.spec.clone_from(&deployment.spec.template.spec);
            sets.push(set);
        }
    }
    snapshot.objects.replica_sets.upsert_all(sets);
}

/// Reconstructs the Deployments that own `sets`. The replica count is the sum over the ReplicaSets,
/// unless a PDB gives the real count during a rollout.
fn infer_deployments<'a>(
    sets: impl Iterator<Item = &'a ReplicaSet>,
    snapshot: &Snapshot,
) -> Vec<Deployment> {
    let mut sets_by_deployment: BTreeMap<(String, String), Vec<&ReplicaSet>> = BTreeMap::new();
    for set in sets.filter(|set| set.spec.replicas.unwrap_or(1) > 0) {
        if let Some(owner) =
            set.metadata.controller().filter(|owner| owner.kind == WorkloadKind::Deployment)
        {
            let key = (set.metadata.namespace.to_string(), owner.name.clone());
            sets_by_deployment.entry(key).or_default().push(set);
        }
    }
    sets_by_deployment
        .into_iter()
        .map(|((namespace, name), sets)| infer_deployment(snapshot, namespace, name, &sets))
        .collect()
}

/// Reconstructs one Deployment from its ReplicaSets, of which there must be at least one.
fn infer_deployment(
    snapshot: &Snapshot,
    namespace: String,
    name: String,
    sets: &[&ReplicaSet],
) -> Deployment {
    let pods = snapshot.pods.loaded_in_namespace(&namespace);
    let total = sets.iter().map(|set| set.spec.replicas.unwrap_or(1)).sum();
    let desired = if sets.len() > 1 {
        replicas_from_pdb(snapshot, &namespace, sets).unwrap_or(total)
    } else {
        total
    };
    let labels = without_labels(&sets[0].spec.template.metadata.labels, &[TEMPLATE_HASH_LABEL]);
    let ready = pods.iter().filter(|pod| pod.is_ready() && is_owned_by_any(pod, sets)).count();
    Deployment {
        metadata: Meta::from(ObjectMeta {
            name,
            namespace: namespace.clone().into(),
            labels: labels.clone().into(),
            ..ObjectMeta::default()
        }),
        spec: DeploymentSpec {
            replicas: Some(desired),
            selector: LabelSelector { match_labels: labels.clone(), ..LabelSelector::default() },
            template: PodTemplate {
                metadata: TemplateMeta { labels: labels.into(), ..TemplateMeta::default() },
                spec: sets[0].spec.template.spec.clone(),
            },
            ..DeploymentSpec::default()
        },
        status: WorkloadStatus {
            replicas: total,
            ready_replicas: i64::try_from(ready).unwrap_or(i64::MAX),
            ..WorkloadStatus::default()
        },
    }
}

/// Returns a Deployment's desired replicas during a rollout, when its ReplicaSets run extra pods. A
/// PDB that selects only its pods has that number in `status.expectedPods`, unless `minAvailable`
/// is an integer (`pkg/controller/disruption/disruption.go`, getExpectedPodCount).
fn replicas_from_pdb(snapshot: &Snapshot, namespace: &str, sets: &[&ReplicaSet]) -> Option<i64> {
    let budget = snapshot.budgets.loaded_in_namespace(namespace).iter().find(|budget| {
        let pods = snapshot.pods.loaded_in_namespace(namespace);
        let mut selected = pods
            .filter(|pod| replica_set::is_active(pod) && eviction::selects(budget, pod))
            .peekable();
        !matches!(budget.spec.min_available, Some(IntOrPercent::Int(_)))
            && selected.peek().is_some()
            && selected.all(|pod| is_owned_by_any(pod, sets))
    })?;
    Some(budget.status.expected_pods).filter(|expected| *expected > 0)
}

fn is_owned_by_any(pod: &Pod, sets: &[&ReplicaSet]) -> bool {
    let owner = pod.metadata.controller();
    owner.is_some_and(|owner| sets.iter().any(|set| set.metadata.name == owner.name))
}

/// Derives the owning Argo Rollout from a ReplicaSet's name (argoproj/argo-rollouts:
/// `rollout/sync.go`).
fn infer_argo_rollout(pod: &Pod, set: &str) -> Option<OwnerReference> {
    let hash = pod.metadata.labels.get_str("rollouts-pod-template-hash")?;
    Some(controller_reference(
        "argoproj.io/v1alpha1",
        "Rollout",
        set.strip_suffix(hash)?.strip_suffix('-')?,
    ))
}

fn controller_reference(api_version: &str, kind: &str, name: &str) -> OwnerReference {
    let [api_version, kind, name] = [api_version, kind, name].map(str::to_owned);
    OwnerReference { api_version, kind: kind.into(), name, uid: String::new(), controller: true }
}

/// Returns the name of the Deployment that owns a pod's ReplicaSet. If none was read, derives it
/// from the ReplicaSet's name.
fn deployment_name(snapshot: &Snapshot, pod: &Pod, set: &str) -> Option<String> {
    let key =
        workloads::workload_key(snapshot, pod).filter(|key| key.kind == WorkloadKind::Deployment);
    if let Some(key) = key {
        return Some(key.name);
    }
    let hash = pod.metadata.labels.get_str(TEMPLATE_HASH_LABEL)?;
    let name = set.strip_suffix(hash)?.strip_suffix('-')?;
    Some(name.to_owned())
}

/// Returns a pod of the revision that a StatefulSet is rolling out, which is the one that started
/// last. Ties go to the highest ordinal, where a rollout begins.
fn newest_revision_pod<'a>(pods: &[&'a Pod]) -> &'a Pod {
    let mut revisions: BTreeMap<Option<&str>, Vec<&Pod>> = BTreeMap::new();
    for pod in pods {
        revisions.entry(stateful_set::pod_revision(pod)).or_default().push(pod);
    }
    let newest = revisions.into_values().max_by_key(|pods| {
        let starts = pods.iter().map(|pod| pod.status.start_time.get().unwrap_or(Timestamp::MAX));
        (starts.min(), pods.iter().map(|pod| stateful_set::ordinal(&pod.metadata.name)).max())
    });
    newest.map_or(pods[0], |pods| pods[0])
}

/// Reconstructs a StatefulSet from its pods. `first` is the pod that `template` was taken from.
fn infer_stateful_set(
    name: &str,
    pods: &[&Pod],
    first: &Pod,
    mut template: PodTemplate,
) -> StatefulSet {
    let ordinals = || pods.iter().filter_map(|pod| stateful_set::ordinal(&pod.metadata.name));
    let start = ordinals().min().unwrap_or(0);
    let update = stateful_set::pod_revision(first);
    let older = pods
        .iter()
        .filter_map(|pod| stateful_set::pod_revision(pod))
        .find(|it| Some(*it) != update);
    let status = older.zip(update).map(|(older, update)| StatefulSetStatus {
        current_revision: older.to_owned(),
        update_revision: update.to_owned(),
        // Assume the default partition of 0.
        current_replicas: 0,
        ..StatefulSetStatus::default()
    });
    // A claim from a volume claim template is named `<volume>-<pod>`.
    let is_template_claim = |volume: &str, claim: &str| {
        claim.strip_prefix(volume).and_then(|rest| rest.strip_prefix('-'))
            == Some(&first.metadata.name)
    };
    let mut claims = Vec::new();
    template.spec.volumes.retain(|volume| {
        let claim =
            volume.persistent_volume_claim.as_ref().map(|source| source.claim_name.as_str());
        let from_template = claim.is_some_and(|claim| is_template_claim(&volume.name, claim));
        if from_template {
            claims.push(VolumeClaimTemplate {
                metadata: Meta::from(ObjectMeta {
                    name: volume.name.clone(),
                    ..ObjectMeta::default()
                }),
                ..VolumeClaimTemplate::default()
            });
        }
        !from_template
    });
    StatefulSet {
        metadata: controller_meta(first, name, None),
        spec: StatefulSetSpec {
            replicas: Some(ordinals().max().unwrap_or(0) - start + 1),
            template,
            volume_claim_templates: claims,
            ordinals: StatefulSetOrdinals { start },
            ..StatefulSetSpec::default()
        },
        status: status.unwrap_or_default(),
    }
}

fn controller_meta(pod: &Pod, name: &str, owner: Option<OwnerReference>) -> Meta {
    Meta::from(ObjectMeta {
        name: name.to_owned(),
        namespace: pod.metadata.namespace.clone(),
        labels: without_labels(&pod.metadata.labels, &PER_POD_LABELS).into(),
        owner_references: Vec::from_iter(owner).into(),
        ..ObjectMeta::default()
    })
}

fn template_from_pod(pod: &Pod) -> PodTemplate {
    PodTemplate {
        metadata: TemplateMeta {
            labels: without_labels(&pod.metadata.labels, &PER_POD_LABELS).into(),
            ..TemplateMeta::default()
        },
        spec: pod.spec.clone(),
    }
}

fn without_labels(labels: &StringMap, names: &[&str]) -> StringMap {
    let kept = labels.iter().filter(|(name, _)| !names.contains(&name.as_str()));
    kept.map(|(name, value)| (name.clone(), value.clone())).collect()
}

fn count_ready(pods: &[&Pod]) -> i64 {
    i64::try_from(pods.iter().filter(|pod| pod.is_ready()).count()).unwrap_or(i64::MAX)
}
