//! Workload controllers: whether, when and from which template a lost pod is recreated.
//!
//! [`resolve_owner`] resolves a pod's controller, and [`workload_key`] names its top-level
//! workload. Each submodule models the replacement rules of one controller.

mod autoscaler;
pub(crate) mod job;
pub(crate) mod replica_set;
pub(crate) mod stateful_set;

use crate::cluster::listing::Object;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{
    DaemonSet, Deployment, Job, OwnerReference, Pod, PodTemplate, ReplicaSet, StatefulSet,
};
use crate::cluster::snapshot::{NotRead, Snapshot};

use super::selectors;

pub(crate) use autoscaler::find_autoscaler;

/// A pod's resolved controller.
#[derive(Clone, Debug)]
pub enum Owner<'a> {
    /// The pod has no controller.
    Bare,
    /// A ReplicaSet or ReplicationController, with its parent Deployment if it has one.
    ReplicaSet {
        set: &'a ReplicaSet,
        /// `ReplicaSet` or `ReplicationController`.
        kind: &'static str,
        /// The Deployment that owns the set.
        deployment: Option<&'a Deployment>,
    },
    StatefulSet(&'a StatefulSet),
    Job(&'a Job),
    DaemonSet(&'a DaemonSet),
    /// A controller of a kind that is not built in.
    Custom(&'a OwnerReference),
    /// The controller no longer exists.
    Gone(&'a OwnerReference),
    /// The controller's kind was not read.
    Unknown(&'a OwnerReference, NotRead),
}

/// When the replacement of an evicted pod is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReplacementTiming {
    /// As soon as the old pod starts terminating.
    OnTerminating,
    /// Once the old pod has stopped, even if a finalizer keeps its object.
    AfterStopped,
    /// Once the old pod's object is gone.
    AfterDeleted,
}

/// The identity of a top-level workload, such as a Deployment rather than its ReplicaSet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WorkloadKey {
    /// Kind, such as `Deployment`.
    pub kind: WorkloadKind,
    pub namespace: String,
    pub name: String,
}

impl WorkloadKey {
    pub fn new(kind: &str, namespace: &str, name: &str) -> Self {
        Self { kind: kind.into(), namespace: namespace.to_owned(), name: name.to_owned() }
    }

    /// Returns the key of a Deployment.
    pub(crate) fn from_deployment(deployment: &Deployment) -> Self {
        Self {
            kind: WorkloadKind::Deployment,
            namespace: deployment.metadata.namespace.to_string(),
            name: deployment.metadata.name.clone(),
        }
    }

    /// Returns `kind/name`, as kubectl accepts it.
    pub(crate) fn kubectl_ref(&self) -> String {
        format!("{}/{}", self.kind.to_lowercase(), self.name)
    }
}

impl std::fmt::Display for WorkloadKey {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}/{}/{}", self.kind.to_lowercase(), self.namespace, self.name)
    }
}

/// Returns whether two pods were created from the same template.
pub(crate) fn same_template(one: &Pod, other: &Pod) -> bool {
    one.metadata.controller() == other.metadata.controller()
        && stateful_set::pod_revision(one) == stateful_set::pod_revision(other)
}

/// Returns whether a reference names one of the controllers that [`resolve_owner`] resolves.
pub(crate) fn is_built_in(owner: &OwnerReference) -> bool {
    matches!(
        (owner.group(), &owner.kind),
        ("apps", WorkloadKind::ReplicaSet | WorkloadKind::StatefulSet | WorkloadKind::DaemonSet)
            | ("batch", WorkloadKind::Job)
            | ("", WorkloadKind::ReplicationController)
    )
}

/// Resolves the controller of a pod.
pub(crate) fn resolve_owner<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> Owner<'a> {
    let Some(reference) = pod.metadata.controller() else {
        return Owner::Bare;
    };
    let namespace = pod.metadata.namespace.as_str();
    match (reference.group(), &reference.kind) {
        ("apps", WorkloadKind::ReplicaSet) => owner_from_lookup(
            snapshot.replica_sets.get(namespace, &reference.name),
            reference,
            |set| Owner::ReplicaSet {
                set,
                kind: "ReplicaSet",
                deployment: replica_set::parent_deployment(snapshot, set),
            },
        ),
        ("", WorkloadKind::ReplicationController) => owner_from_lookup(
            snapshot.replication_controllers.get(namespace, &reference.name),
            reference,
            |set| Owner::ReplicaSet { set, kind: "ReplicationController", deployment: None },
        ),
        ("apps", WorkloadKind::StatefulSet) => owner_from_lookup(
            snapshot.stateful_sets.get(namespace, &reference.name),
            reference,
            Owner::StatefulSet,
        ),
        ("batch", WorkloadKind::Job) => {
            owner_from_lookup(snapshot.jobs.get(namespace, &reference.name), reference, Owner::Job)
        }
        ("apps", WorkloadKind::DaemonSet) => owner_from_lookup(
            snapshot.daemon_sets.get(namespace, &reference.name),
            reference,
            Owner::DaemonSet,
        ),
        _ => Owner::Custom(reference),
    }
}

/// Returns a pod's top-level workload, or `None` for a bare pod. If ReplicaSets were not read, the
/// Deployment is inferred from its selector and the ReplicaSet's name.
pub(crate) fn workload_key(snapshot: &Snapshot, pod: &Pod) -> Option<WorkloadKey> {
    let namespace = pod.metadata.namespace.as_str();
    let owner = resolve_owner(snapshot, pod);
    let inferred_deployment = match &owner {
        Owner::Unknown(reference, _) if reference.kind == WorkloadKind::ReplicaSet => {
            snapshot.deployments.loaded_in_namespace(namespace).iter().find(|deployment| {
                let rest = reference.name.strip_prefix(deployment.metadata.name.as_str());
                rest.is_some_and(|rest| rest.starts_with('-'))
                    && selectors::matches(&deployment.spec.selector, &pod.metadata.labels)
            })
        }
        _ => None,
    };
    match inferred_deployment {
        Some(deployment) => Some(WorkloadKey::from_deployment(deployment)),
        None => owner.workload_key(namespace),
    }
}

/// Returns the pods that were read of a top-level workload, including those that have finished.
pub(crate) fn pods_of<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Vec<&'a Pod> {
    let sets = snapshot.replica_sets.maybe_controlled_by(&key.namespace, &key.name);
    // A Deployment may adopt a ReplicaSet with any name.
    let adopted = sets
        .map(|it| it.metadata.name.as_str())
        .filter(|it| !it.strip_prefix(key.name.as_str()).is_some_and(|rest| rest.starts_with('-')));
    let names = Vec::from_iter(adopted.chain([key.name.as_str()]));
    let pods = snapshot.pods.maybe_controlled_by(&key.namespace, &names);
    pods.filter(|it| workload_key(snapshot, it).as_ref() == Some(key)).collect()
}

/// Converts a lookup by name into an owner. An object with a different UID is not the owner.
fn owner_from_lookup<'a, T: Object>(
    lookup: Result<Option<&'a T>, NotRead>,
    reference: &'a OwnerReference,
    owner: impl FnOnce(&'a T) -> Owner<'a>,
) -> Owner<'a> {
    match lookup {
        Err(missing) => Owner::Unknown(reference, missing),
        Ok(Some(object)) if object.meta().may_be(reference) => owner(object),
        Ok(_) => Owner::Gone(reference),
    }
}

impl<'a> Owner<'a> {
    /// Returns the top-level workload, or `None` for a bare pod.
    pub fn workload_key(&self, namespace: &str) -> Option<WorkloadKey> {
        let key = |kind: &str, name: &str| Some(WorkloadKey::new(kind, namespace, name));
        match self {
            Self::Bare => None,
            Self::ReplicaSet { deployment: Some(deployment), .. } => {
                key("Deployment", &deployment.metadata.name)
            }
            Self::ReplicaSet { set, kind, .. } => key(kind, &set.metadata.name),
            Self::StatefulSet(set) => key("StatefulSet", &set.metadata.name),
            Self::Job(job) => key("Job", &job.metadata.name),
            Self::DaemonSet(set) => key("DaemonSet", &set.metadata.name),
            Self::Custom(reference) | Self::Gone(reference) | Self::Unknown(reference, _) => {
                key(&reference.kind, &reference.name)
            }
        }
    }

    /// Returns whether the controller is being deleted, in which case it creates no more pods
    /// (`syncReplicaSet`, `updateStatefulSet`, `manageJob`).
    pub(crate) fn is_terminating(&self) -> bool {
        match self {
            Self::ReplicaSet { set, .. } => set.metadata.is_terminating(),
            Self::StatefulSet(set) => set.metadata.is_terminating(),
            Self::Job(job) => job.metadata.is_terminating(),
            Self::DaemonSet(set) => set.metadata.is_terminating(),
            _ => false,
        }
    }

    /// Returns the controller's pod template.
    pub fn template(&self) -> Option<&'a PodTemplate> {
        match self {
            Self::ReplicaSet { set, .. } => Some(&set.spec.template),
            Self::StatefulSet(set) => Some(&set.spec.template),
            Self::Job(job) => Some(&job.spec.template),
            Self::DaemonSet(set) => Some(&set.spec.template),
            _ => None,
        }
    }

    /// Returns the top-level workload's desired pod count, which is the Deployment's if there is
    /// one.
    pub(crate) fn workload_desired_replicas(&self) -> Option<i64> {
        match self {
            Self::ReplicaSet { deployment: Some(deployment), .. } => {
                Some(deployment.spec.replicas.unwrap_or(1))
            }
            _ => self.desired_replicas(),
        }
    }

    /// Returns the controller's own desired pod count.
    pub(crate) fn desired_replicas(&self) -> Option<i64> {
        match self {
            Self::ReplicaSet { set, .. } => Some(replica_set::desired_replicas(set)),
            Self::StatefulSet(set) => Some(stateful_set::desired_replicas(set)),
            Self::Job(job) => job::desired_pods(job),
            _ => None,
        }
    }
}

/// The number of pods that a simulation creates for one workload at most.
pub(crate) const MAX_NEW_PODS: i64 = 2_000;

/// Returns whether a workload with this many replicas lacks more pods than a simulation creates.
pub(crate) fn is_oversized(snapshot: &Snapshot, key: &WorkloadKey, replicas: Option<i64>) -> bool {
    let beyond_limit =
        replicas.and_then(|count| usize::try_from(count.saturating_sub(MAX_NEW_PODS)).ok());
    beyond_limit.is_some_and(|count| count > pods_of(snapshot, key).len())
}

/// Returns `spec.replicas` of a workload, or `None` if `kubectl scale` does not apply to it.
pub(crate) fn desired_replicas(snapshot: &Snapshot, key: &WorkloadKey) -> Option<i64> {
    let (namespace, name) = (&key.namespace, &key.name);
    let replicas = match key.kind {
        WorkloadKind::Deployment => snapshot.deployments.find(namespace, name)?.spec.replicas,
        WorkloadKind::StatefulSet => snapshot.stateful_sets.find(namespace, name)?.spec.replicas,
        WorkloadKind::ReplicaSet => snapshot.replica_sets.find(namespace, name)?.spec.replicas,
        WorkloadKind::ReplicationController => {
            snapshot.replication_controllers.find(namespace, name)?.spec.replicas
        }
        _ => return None,
    };
    Some(replicas.unwrap_or(1))
}

/// Returns the pod template of a workload.
pub(crate) fn pod_template<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a PodTemplate> {
    let (namespace, name) = (&key.namespace, &key.name);
    match key.kind {
        WorkloadKind::Deployment => {
            Some(&snapshot.deployments.find(namespace, name)?.spec.template)
        }
        WorkloadKind::ReplicaSet => {
            Some(&snapshot.replica_sets.find(namespace, name)?.spec.template)
        }
        WorkloadKind::ReplicationController => {
            Some(&snapshot.replication_controllers.find(namespace, name)?.spec.template)
        }
        WorkloadKind::StatefulSet => {
            Some(&snapshot.stateful_sets.find(namespace, name)?.spec.template)
        }
        WorkloadKind::Job => Some(&snapshot.jobs.find(namespace, name)?.spec.template),
        WorkloadKind::DaemonSet => Some(&snapshot.daemon_sets.find(namespace, name)?.spec.template),
        WorkloadKind::Pod | WorkloadKind::Node | WorkloadKind::Other(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    const OWNERS: [(&str, &str, &str); 5] = [
        ("apps/v1", "ReplicaSet", "spec: {replicas: 3}"),
        ("v1", "ReplicationController", "spec: {replicas: 3}"),
        ("apps/v1", "StatefulSet", "spec: {replicas: 3}"),
        ("batch/v1", "Job", "spec: {parallelism: 3}"),
        ("apps/v1", "DaemonSet", "spec: {}"),
    ];

    fn pod(version: &str, kind: &str, uid: &str) -> Pod {
        let owner = format!(
            "{{apiVersion: {version}, kind: {kind}, name: o, uid: '{uid}', controller: true}}"
        );
        serde_saphyr::from_str(&format!(
            "{{metadata: {{name: p, namespace: n, ownerReferences: [{owner}]}}}}"
        ))
        .unwrap()
    }

    #[test]
    fn pods_of_a_deployment_include_adopted_sets_and_replacements() {
        let owned = |kind: &str, name: &str, owner_kind: &str, owner: &str| {
            let version = if kind == "Pod" { "v1" } else { "apps/v1" };
            format!(
                "{{apiVersion: {version}, kind: {kind}, metadata: {{name: {name}, namespace: n, \
                ownerReferences: [{{apiVersion: apps/v1, kind: {owner_kind}, name: {owner}, \
                controller: true}}]}}}}"
            )
        };
        let mut objects = Vec::from_iter(["web", "web-2"].map(|name| {
            format!("{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}, namespace: n}}}}")
        }));
        for (pod, set, deployment) in
            [("a", "web-1", "web"), ("b", "old", "web"), ("c", "web-2-1", "web-2")]
        {
            objects.push(owned("ReplicaSet", set, "Deployment", deployment));
            objects.push(owned("Pod", pod, "ReplicaSet", set));
        }
        let mut cluster = snapshot(&objects.join("\n---\n"));
        let names = |cluster: &Snapshot, name: &str| {
            let pods = pods_of(cluster, &WorkloadKey::new("Deployment", "n", name));
            String::from_iter(pods.iter().map(|it| it.metadata.name.as_str()))
        };
        assert_eq!([names(&cluster, "web"), names(&cluster, "web-2")], ["ab", "c"]);
        let mut moved = cluster.pods.at(2.into()).clone();
        "a+".clone_into(&mut moved.metadata.name);
        cluster.objects.pods.replace_pods([0.into()], vec![(0.into(), moved)]);
        assert_eq!([names(&cluster, "web"), names(&cluster, "web-2")], ["b", "a+c"]);
    }

    #[test]
    fn infers_the_deployment_when_replica_sets_are_unread() {
        let deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, \
            namespace: n}, spec: {selector: {matchLabels: {app: web}}}}";
        let unread = snapshot_without(&[Kind::ReplicaSet, Kind::StatefulSet], deployment);
        for (kind, name, app, workload) in [
            ("ReplicaSet", "web-1", "web", "deployment/n/web"),
            ("ReplicaSet", "web-1", "other", "replicaset/n/web-1"),
            ("ReplicaSet", "webs", "web", "replicaset/n/webs"),
            ("StatefulSet", "web-1", "web", "statefulset/n/web-1"),
        ] {
            let owner =
                format!("{{apiVersion: apps/v1, kind: {kind}, name: {name}, controller: true}}");
            let text = format!(
                "{{metadata: {{name: p, namespace: n, labels: {{app: {app}}}, ownerReferences: \
                    [{owner}]}}}}"
            );
            let pod: Pod = serde_saphyr::from_str(&text).unwrap();
            assert_eq!(workload_key(&unread, &pod).unwrap().to_string(), workload);
        }
    }

    fn cluster(version: &str, kind: &str, metadata: &str, spec: &str) -> Snapshot {
        snapshot(&format!(
            "{{apiVersion: {version}, kind: {kind}, metadata: {{name: o, namespace: n, uid: \
                u{metadata}}}, {spec}}}"
        ))
    }

    #[test]
    fn resolves_every_owner_kind() {
        for (version, kind, spec) in OWNERS {
            let (snapshot, pod) = (cluster(version, kind, "", spec), pod(version, kind, "u"));
            let owner = resolve_owner(&snapshot, &pod);
            assert_eq!(owner.workload_key("n").unwrap().kind.as_str(), kind);
            assert!(owner.template().is_some() && !owner.is_terminating(), "{kind}");
            let wanted = (kind != "DaemonSet").then_some(3);
            assert_eq!(
                (owner.desired_replicas(), owner.workload_desired_replicas()),
                (wanted, wanted),
                "{kind}"
            );
            let terminating =
                cluster(version, kind, ", deletionTimestamp: '2026-01-01T00:00:00Z'", spec);
            assert!(super::resolve_owner(&terminating, &pod).is_terminating(), "{kind}");
        }
    }

    #[test]
    fn another_object_of_the_same_name_is_not_the_owner() {
        let snapshot = cluster("apps/v1", "StatefulSet", "", "spec: {}");
        for (uid, gone) in [("u", false), ("", false), ("other", true)] {
            let pod = pod("apps/v1", "StatefulSet", uid);
            assert_eq!(matches!(resolve_owner(&snapshot, &pod), Owner::Gone(_)), gone, "{uid}");
        }
        let without_uid = StatefulSet::default();
        let pod = pod("apps/v1", "StatefulSet", "other");
        let owner = owner_from_lookup(
            Ok(Some(&without_uid)),
            pod.metadata.controller().unwrap(),
            Owner::StatefulSet,
        );
        assert!(matches!(owner, Owner::StatefulSet(_)));
    }

    #[test]
    fn deployment_replicas_apply_during_a_rollout() {
        let set = "{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: o, namespace: n, \
            ownerReferences: [OWNER]}, spec: {replicas: 1}}";
        let deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: \
            n}, spec: {replicas: 4}}";
        for (owner, wanted) in [
            ("{apiVersion: apps/v1, kind: Deployment, name: d, controller: true}", 4),
            ("{apiVersion: example.com/v1, kind: Deployment, name: d, controller: true}", 1),
            ("{apiVersion: apps/v1, kind: Rollout, name: d, controller: true}", 1),
        ] {
            let cluster = snapshot(&format!("{}\n---\n{deployment}", set.replace("OWNER", owner)));
            let pod = pod("apps/v1", "ReplicaSet", "");
            let resolved = super::resolve_owner(&cluster, &pod);
            assert_eq!(
                (resolved.desired_replicas(), resolved.workload_desired_replicas()),
                (Some(1), Some(wanted)),
                "{owner}"
            );
        }
    }

    #[test]
    fn terminating_and_finished_pods_are_inactive() {
        for (metadata, phase, active) in [
            ("", "Running", true),
            ("", "Pending", true),
            ("", "Failed", false),
            ("deletionTimestamp: '2026-01-01T00:00:00Z'", "Running", false),
        ] {
            let pod: Pod = serde_saphyr::from_str(&format!(
                "{{metadata: {{{metadata}}}, status: {{phase: {phase}}}}}"
            ))
            .unwrap();
            assert_eq!(replica_set::is_active(&pod), active, "{metadata} {phase}");
        }
    }

    #[test]
    fn parallel_stateful_set_is_unordered() {
        for (policy, ordered) in [("OrderedReady", true), ("", true), ("Parallel", false)] {
            let set: StatefulSet =
                serde_saphyr::from_str(&format!("{{spec: {{podManagementPolicy: '{policy}'}}}}"))
                    .unwrap();
            assert_eq!(stateful_set::is_ordered(&set), ordered, "{policy}");
        }
    }
}
