//! Tenant pods, which are owned by GPUStack's custom resources, and pods admitted by Kueue.

use crate::catalog::models::Member;
use crate::cluster::objects::{OwnerReference, Pod, PodSpec, StringMap, Toleration};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::{health, workloads};

/// The finalizer that Kueue sets on the pods that it admits.
pub(crate) const KUEUE_FINALIZER: &str = "kueue.x-k8s.io/managed";
/// The label that submits a pod to a Kueue queue.
pub(crate) const QUEUE_NAME_LABEL: &str = "kueue.x-k8s.io/queue-name";
/// The label with the name of a pod group, and of its Workload.
const POD_GROUP_LABEL: &str = "kueue.x-k8s.io/pod-group-name";
/// The label that Kueue sets on the pods that it admits.
const KUEUE_MANAGED_LABEL: &str = "kueue.x-k8s.io/managed";
/// The annotation of the master of an elastic expert-parallel deployment, whose pods are all one
/// serving instance (gpustack/gpustack-operator: `docs/modules/model-deployment/elastic-ep.md`).
const ELASTIC_MASTER_ANNOTATION: &str = "worker.gpustack.ai/elastic-boot-width";

/// A GPUStack custom resource kind that owns pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum TenantOwner {
    /// A development environment with a single pod.
    Instance,
    /// A served model, with one or more pods per replica.
    ModelDeployment,
    /// A prefetch that warms model stores, with one pod per node.
    ModelPrefetch,
    /// A cache, which owns only its cleanup pods. A Deployment and DaemonSets own the others.
    KvCacheBackend,
}

/// How a tenant pod is recreated after it is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum TenantRecreation {
    /// The worker's leader creates a pod with the same name once the old one is gone.
    SameName,
    /// The worker's leader creates a pod once the ordinal is free. It must be admitted again.
    SameOrdinal,
    /// The worker's leader creates a pod on the same node, even a cordoned one, as long as the
    /// model is missing from the node's store.
    SameNode,
    /// Unknown, so no replacement is assumed.
    NotKnown,
}

impl TenantOwner {
    /// Returns the kind as it appears in an owner reference.
    pub(crate) const fn kind(self) -> &'static str {
        match self {
            Self::Instance => "Instance",
            Self::ModelDeployment => "ModelDeployment",
            Self::ModelPrefetch => "ModelPrefetch",
            Self::KvCacheBackend => "KVCacheBackend",
        }
    }

    fn from_reference(owner: &OwnerReference) -> Option<Self> {
        let all =
            [Self::Instance, Self::ModelDeployment, Self::ModelPrefetch, Self::KvCacheBackend];
        all.into_iter().find(|candidate| {
            owner.group() == "worker.gpustack.ai" && candidate.kind() == owner.kind.as_str()
        })
    }
}

/// Whether the worker deletes ("sweeps") the Kueue Workload of terminating pods, as newer releases
/// do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum WorkloadCleanup {
    /// The worker deletes the Workload.
    Present,
    /// The Workload must be deleted manually.
    Absent,
    /// The pod does not show which behavior applies.
    Unsure,
}

/// The controllers that must be running for a terminating pod to be removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum FinalizerRelease {
    /// No controller is needed, because the pod has no Kueue finalizer.
    Free,
    /// Kueue's leader is needed, and its pod update webhook must be available.
    KueueLeader,
    /// Kueue is needed, and so is the worker's leader if it deletes the Workload.
    WorkerAndKueue(WorkloadCleanup),
}

/// A pod owned by a GPUStack custom resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Tenant<'a> {
    /// Kind of the owner.
    pub owner: TenantOwner,
    /// Name of the owner.
    pub name: &'a str,
    /// How the pod is recreated.
    pub recreation: TenantRecreation,
    /// Whether its replacement waits for Kueue's admission.
    pub gated: bool,
    /// The controllers that must be running for the pod to be removed.
    pub release: FinalizerRelease,
    /// The pod's finalizers other than Kueue's.
    pub other_finalizers: Vec<&'a str>,
}

/// Classifies a pod as a tenant, if it is one. Pods of a Deployment or DaemonSet that a custom
/// resource created (a router, or a cache's leader and members) are ordinary pods.
pub(crate) fn classify_tenant(pod: &Pod) -> Option<Tenant<'_>> {
    let tenant_reference = pod
        .metadata
        .owner_references
        .iter()
        .find_map(|reference| Some((reference, TenantOwner::from_reference(reference)?)));
    let (reference, owner) = match pod.metadata.controller() {
        Some(controller) => (controller, TenantOwner::from_reference(controller)?),
        // A cache's cleanup pods have an owner reference but no controller.
        None => tenant_reference?,
    };
    let recreation = match owner {
        _ if !reference.controller => TenantRecreation::NotKnown,
        TenantOwner::Instance => TenantRecreation::SameName,
        TenantOwner::ModelDeployment => TenantRecreation::SameOrdinal,
        TenantOwner::ModelPrefetch => TenantRecreation::SameNode,
        TenantOwner::KvCacheBackend => TenantRecreation::NotKnown,
    };
    let release = match owner {
        _ if !has_kueue_finalizer(pod) => FinalizerRelease::Free,
        // A serving pod group never finishes, so Kueue releases its pods only when the Workload is
        // deleted.
        TenantOwner::ModelDeployment => FinalizerRelease::WorkerAndKueue(workload_cleanup(pod)),
        _ => FinalizerRelease::KueueLeader,
    };
    let other_finalizers = pod
        .metadata
        .finalizers
        .iter()
        .map(String::as_str)
        .filter(|finalizer| *finalizer != KUEUE_FINALIZER)
        .collect();
    Some(Tenant {
        owner,
        name: &reference.name,
        recreation,
        gated: is_managed_by_kueue(pod),
        release,
        other_finalizers,
    })
}

/// Returns whether the pod has Kueue's finalizer.
pub(crate) fn has_kueue_finalizer(pod: &Pod) -> bool {
    pod.metadata.finalizers.iter().any(|finalizer| finalizer == KUEUE_FINALIZER)
}

/// Returns the pod group for whose sake Kueue may keep its finalizer on a deleted pod.
///
/// Kueue releases a member only once it is replaced, the group has finished, or its Workload is deleted
/// (`pkg/controller/jobs/pod/pod_controller.go`, FindMatchingWorkloads). The pods of built-in
/// controllers and of GPUStack have rules of their own.
pub(crate) fn holding_pod_group(pod: &Pod) -> Option<&str> {
    // Since 0.18, it may be an annotation (`pkg/util/pod/pod.go`).
    let group = pod.metadata.mark(POD_GROUP_LABEL)?;
    let has_own_rule = pod.metadata.controller().is_some_and(workloads::is_built_in)
        || classify_tenant(pod).is_some();
    (has_kueue_finalizer(pod) && !has_own_rule).then_some(group)
}

/// Returns whether these are the labels of Kueue's controller.
pub(crate) fn is_kueue(labels: &StringMap) -> bool {
    labels.get_str("app.kubernetes.io/name") == Some("kueue")
        && labels.get_str("control-plane") == Some("controller-manager")
}

/// Returns whether Kueue is known to have no Ready pod.
pub(crate) fn is_kueue_down(snapshot: &Snapshot) -> bool {
    let is_working =
        |pod: &Pod| is_kueue(&pod.metadata.labels) && health::is_serving(snapshot, pod);
    snapshot.pods.all().is_ok() && !snapshot.pods.loaded().iter().any(is_working)
}

/// Returns whether Kueue is installed, or may be.
pub(crate) fn may_have_kueue(snapshot: &Snapshot) -> bool {
    snapshot
        .deployments
        .all()
        .map_or(true, |all| all.iter().any(|it| is_kueue(&it.spec.template.metadata.labels)))
}

/// Returns whether Kueue decides when the pod may be scheduled.
pub(crate) fn is_managed_by_kueue(pod: &Pod) -> bool {
    let labels = &pod.metadata.labels;
    labels.get(QUEUE_NAME_LABEL).is_some_and(|queue| !queue.is_empty())
        || labels.get(KUEUE_MANAGED_LABEL).is_some_and(|value| value == "true")
}

/// Infers from a ModelDeployment's pod whether its worker deletes Workloads.
///
/// Without an ordinal label, one Kueue group spans the whole deployment, and those worker versions
/// do not delete Workloads. The member index label on single-pod replicas was introduced together
/// with the deletion. Multi-pod replicas always had that label, so it proves nothing for them.
fn workload_cleanup(pod: &Pod) -> WorkloadCleanup {
    let has = |label: &str| pod.metadata.labels.contains_key(label);
    if !has("modeldeployment.gpustack.ai/pod-ordinal") {
        WorkloadCleanup::Absent
    } else if has("modeldeployment.gpustack.ai/member-index")
        && replica_prefix(&pod.metadata.name).is_none()
    {
        WorkloadCleanup::Present
    } else {
        WorkloadCleanup::Unsure
    }
}

/// Returns the name prefix shared by all members of a replica: `llama-worker-r0` for
/// `llama-worker-r0-m1`. Returns `None` for a single-pod replica, which has a generated name.
fn replica_prefix(name: &str) -> Option<&str> {
    let numbered = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let (replica, member) = name.rsplit_once("-m")?;
    let (_, index) = replica.rsplit_once("-r")?;
    (numbered(member) && numbered(index)).then_some(replica)
}

/// Roles of one kind stand in for each other. Without a kind, each role is taken to be needed.
const ROLE_LABELS: [&str; 2] =
    ["modeldeployment.gpustack.ai/role-kind", "app.kubernetes.io/component"];

/// Returns the place of a ModelDeployment's pod in its model.
pub(crate) fn model_member(pod: &Pod) -> Option<Member<'_>> {
    let (meta, owner) = (&pod.metadata, pod.metadata.controller()?);
    if TenantOwner::from_reference(owner) != Some(TenantOwner::ModelDeployment) {
        return None;
    }
    Some(Member {
        model: &owner.name,
        role: ROLE_LABELS.iter().find_map(|label| meta.labels.get_str(label)).unwrap_or_default(),
        group: replica_prefix(&meta.name).unwrap_or(&meta.name),
        ..Member::default()
    })
}

pub(crate) fn is_elastic_master(pod: &Pod) -> bool {
    pod.metadata.annotations.contains_key(ELASTIC_MASTER_ANNOTATION)
}

/// Approximates the template of the pod's replacement after admission, using the old pod's labels
/// and spec without the fields added after creation.
///
/// Scheduling gates and the node name are removed, except that a ModelPrefetch keeps its node,
/// which is part of its template. Kueue merges a ResourceFlavor into the pods it admits, and
/// without the flavor its fields cannot be told from the pod's own. Such pods get two more changes:
///
/// - The node selector is cleared. Topology-aware scheduling writes the hostname into it, and a new
///   admission chooses again. An Instance that its user pinned to a node therefore looks less
///   constrained than it is. A gated replacement is never assumed certain to be scheduled, so this
///   can turn a certain loss into a possible one but cannot hide a loss.
/// - Wildcard tolerations, which every generated flavor has, are replaced by tolerations of the
///   taints present on the nodes. The taints of cordoned and unresponsive nodes are excluded,
///   because Kueue's topology-aware scheduling skips those nodes. Without topology-aware scheduling
///   a replacement may return to the drained node, but only the flavor would show that.
pub(crate) fn replacement_template(snapshot: &Snapshot, pod: &Pod) -> (Shared<StringMap>, PodSpec) {
    let mut labels = pod.metadata.labels.clone();
    labels.remove(KUEUE_MANAGED_LABEL);
    let mut spec = (*pod.spec).clone();
    spec.scheduling_gates.clear();
    if classify_tenant(pod).is_some_and(|tenant| tenant.recreation == TenantRecreation::SameNode) {
        spec.node_name = pod.node().map(str::to_owned);
    }
    if is_managed_by_kueue(pod) || has_kueue_finalizer(pod) {
        spec.node_selector.clear();
        let narrowed: Vec<Toleration> = spec
            .tolerations
            .iter()
            .flat_map(|toleration| expand_wildcard_toleration(snapshot, toleration))
            .collect();
        spec.tolerations = narrowed.into();
    }
    (labels, spec)
}

/// Expands a wildcard toleration into one per taint key in the cluster, except the taints of
/// cordoned and unresponsive nodes. Other tolerations are returned unchanged.
fn expand_wildcard_toleration(snapshot: &Snapshot, toleration: &Toleration) -> Vec<Toleration> {
    if !toleration.key.is_empty() {
        return vec![toleration.clone()];
    }
    let mut keys: Vec<&str> = snapshot
        .nodes
        .loaded()
        .iter()
        .flat_map(|node| &node.spec.taints)
        .map(|taint| taint.key.as_str())
        .collect();
    keys.sort_unstable();
    keys.dedup();
    keys.into_iter()
        .filter(|key| {
            !matches!(
                *key,
                "node.kubernetes.io/unschedulable"
                    | "node.kubernetes.io/not-ready"
                    | "node.kubernetes.io/unreachable"
            )
        })
        .map(|key| Toleration { key: key.to_owned(), ..toleration.clone() })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn owned(name: &str, kind: &str, labels: &str, more: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: team, labels: {{{labels}}}, finalizers: [kueue.x-k8s.io/managed],
  ownerReferences: [{{apiVersion: worker.gpustack.ai/v1alpha1, kind: {kind}, name: owner, uid: u, controller: true}}]}}, spec: {{nodeName: gpu-1{more}}}}}"
        )
    }

    fn pod(yaml: &str) -> Pod {
        serde_saphyr::from_str(yaml).unwrap()
    }

    #[test]
    fn only_a_group_member_without_its_own_rule_is_held() {
        let group = "kueue.x-k8s.io/pod-group-name: train";
        let member = owned("train-0", "Training", group, "");
        assert_eq!(holding_pod_group(&pod(&member)), Some("train"));

        let without_group = owned("train-0", "Training", "", "");
        let without_finalizer = member.replace("kueue.x-k8s.io/managed", "example.com/other");
        let of_gpustack = owned("llama-x7k2p", "ModelDeployment", group, "");
        let of_job =
            member.replace("worker.gpustack.ai/v1alpha1", "batch/v1").replace("Training", "Job");
        for yaml in [without_group, without_finalizer, of_gpustack, of_job] {
            assert_eq!(holding_pod_group(&pod(&yaml)), None, "{yaml}");
        }
    }

    #[test]
    fn classifies_instance_pods() {
        let pod = pod(&owned(
            "dev",
            "Instance",
            "kueue.x-k8s.io/queue-name: q, kueue.x-k8s.io/managed: 'true'",
            "",
        ));
        let expected = Tenant {
            owner: TenantOwner::Instance,
            name: "owner",
            recreation: TenantRecreation::SameName,
            gated: true,
            release: FinalizerRelease::KueueLeader,
            other_finalizers: Vec::new(),
        };
        assert_eq!(classify_tenant(&pod), Some(expected));
    }

    #[test]
    fn infers_workload_cleanup_from_the_pod() {
        let release_of = |name: &str, labels: &str| {
            classify_tenant(&pod(&owned(name, "ModelDeployment", labels, "")))
                .map(|tenant| tenant.release)
        };
        let ordinal = "modeldeployment.gpustack.ai/pod-ordinal: '0'";
        let both = "modeldeployment.gpustack.ai/pod-ordinal: '0', \
            modeldeployment.gpustack.ai/member-index: '0'";
        assert_eq!(
            release_of("llama-x7k2p", ""),
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Absent))
        );
        assert_eq!(
            release_of("llama-x7k2p", ordinal),
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Unsure))
        );
        assert_eq!(
            release_of("llama-x7k2p", both),
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Present))
        );
        assert_eq!(
            release_of("llama-worker-r0-m1", both),
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Unsure))
        );
        assert_eq!(
            release_of("llama-r-m1", both),
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Present))
        );
    }

    #[test]
    fn classifies_other_owner_kinds() {
        let mut prefetch = pod(&owned("warm", "ModelPrefetch", "", ""));
        prefetch.metadata.finalizers = vec!["example.org/hold".to_owned()].into();
        let tenant = classify_tenant(&prefetch).unwrap();
        assert_eq!(
            (tenant.recreation, tenant.gated, tenant.release, tenant.other_finalizers),
            (TenantRecreation::SameNode, false, FinalizerRelease::Free, vec!["example.org/hold"])
        );

        let mut cleanup = pod(&owned("cleanup", "KVCacheBackend", "", ""));
        cleanup.metadata.owner_references[0].controller = false;
        assert_eq!(
            classify_tenant(&cleanup).map(|tenant| (tenant.owner, tenant.recreation)),
            Some((TenantOwner::KvCacheBackend, TenantRecreation::NotKnown))
        );

        let mut router = pod(&owned("router", "ModelDeployment", "", ""));
        router.metadata.owner_references[0].api_version = "apps/v1".to_owned();
        router.metadata.owner_references[0].kind = "ReplicaSet".into();
        assert_eq!(classify_tenant(&router), None);
        let mut foreign = pod(&owned("dev", "Instance", "", ""));
        foreign.metadata.owner_references[0].api_version = "example.org/v1".to_owned();
        assert_eq!(classify_tenant(&foreign), None);
    }

    #[test]
    fn members_of_a_replica() {
        let names =
            ["llama-worker-r0-m0", "llama-worker-r0-m1", "llama-worker-r1-m0", "llama-x7k2p"];
        let yaml = names.map(|name| owned(name, "ModelDeployment", "", "")).join("\n---\n")
            + "\n---\n"
            + &owned("llama-worker-r0-m2", "Instance", "", "");
        let cluster = snapshot(&yaml);
        let peer_names = |name: &str| {
            let peers = crate::catalog::models::group_peers(
                &cluster,
                cluster.pods.find("team", name).unwrap(),
            );
            peers.iter().map(|pod| pod.metadata.name.as_str()).collect::<Vec<_>>()
        };
        assert_eq!(peer_names("llama-worker-r0-m0"), ["llama-worker-r0-m1"]);
        assert!(
            peer_names("llama-worker-r1-m0").is_empty() && peer_names("llama-x7k2p").is_empty()
        );
    }

    #[test]
    fn approximates_the_replacement_template() {
        let cluster = snapshot(
            "{apiVersion: v1, kind: Node, metadata: {name: gpu-1}, spec: {taints: [{key: gpu, \
                effect: NoSchedule}, {key: node.kubernetes.io/unschedulable, effect: \
                NoSchedule}]}}",
        );
        let queued = pod(&owned(
            "dev",
            "Instance",
            "app: x, kueue.x-k8s.io/queue-name: q, kueue.x-k8s.io/managed: 'true'",
            ", schedulingGates: [{name: kueue.x-k8s.io/admission}], nodeSelector: \
                {kubernetes.io/hostname: gpu-1}, tolerations: [{operator: Exists}, {key: mine, \
                operator: Exists}]",
        ));
        let (labels, spec) = replacement_template(&cluster, &queued);
        assert_eq!(labels.keys().collect::<Vec<_>>(), ["app", "kueue.x-k8s.io/queue-name"]);
        assert!(
            spec.node_name.is_none()
                && spec.scheduling_gates.is_empty()
                && spec.node_selector.is_empty()
        );
        assert_eq!(
            spec.tolerations.iter().map(|toleration| toleration.key.as_str()).collect::<Vec<_>>(),
            ["gpu", "mine"]
        );

        let mut prefetch = pod(&owned("warm", "ModelPrefetch", "", ", nodeSelector: {a: b}"));
        prefetch.metadata.finalizers.clear();
        let (_, spec) = replacement_template(&cluster, &prefetch);
        assert_eq!((spec.node_name.as_deref(), spec.node_selector.len()), (Some("gpu-1"), 1));
    }
}
