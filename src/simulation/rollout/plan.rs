//! The input of a simulation: a workload, its strategy, and the pods that it is going to create.

use crate::cluster::ids::NodeId;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{
    DaemonSet, Deployment, DeploymentStrategy, Meta, OwnerReference, Pod, PodSpec, PodStatus,
    PodTemplate, StatefulSet,
};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::tenants;
use crate::kubernetes::pod_admission::injected::ResourceOrigin;
use crate::kubernetes::pod_admission::{self, injected};
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::startup;
use crate::kubernetes::surge;
use crate::kubernetes::versions::STATEFUL_SET_MAX_UNAVAILABLE;
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set, stateful_set};

use super::group_set::{GroupSet, Layout};
use super::{daemon_set, revision};

/// The label that tells the ReplicaSets of a Deployment apart.
pub(crate) const TEMPLATE_HASH: &str = "pod-template-hash";

/// The label that tells the revisions of a StatefulSet apart.
pub(crate) const REVISION_HASH: &str = "controller-revision-hash";

/// Largest number of replicas that is simulated.
pub(super) const MAX_REPLICAS: usize = 10_000;

/// The start-up time that orders the timeline if the real one is unknown.
const DEFAULT_STARTUP_SECONDS: u64 = 10;

/// A workload that can be rolled out.
#[derive(Clone, Debug)]
pub(crate) enum Workload {
    Deployment(Deployment),
    StatefulSet(StatefulSet),
    DaemonSet(DaemonSet),
    Groups(Box<GroupSet>),
}

/// The pods that a rollout replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Replaces {
    /// None: the workload only waits for its additional replicas.
    Nothing,
    /// The pods of earlier templates: a rollout that was waiting goes on.
    Outdated,
    /// All pods: the template has changed.
    All,
}

/// The reason why all pods of a workload are deleted, whatever its strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PodDeletion {
    /// The workload is a hook.
    Hook,
    /// `--recreate-pods`.
    Flag,
    /// An option of Argo CD or Flux deletes the workload, and creates it again.
    Forced,
}

/// A request to replace the pods of a workload.
#[derive(Clone, Debug)]
pub(crate) struct Rollout {
    /// The workload with its new spec.
    pub workload: Workload,
    /// The workload before the change, or `None` if it is new.
    pub previous: Option<Workload>,
    /// The pods that it replaces.
    pub replaces: Replaces,
    /// How long a new pod takes to become Ready. It affects only the timeline.
    pub startup_seconds: Option<u64>,
    pub deleted_by: Option<PodDeletion>,
    /// The clause that says which Secret or ConfigMap the new pods lack.
    pub missing: Option<String>,
    /// The same, if a hook or an edit by hand may supply it.
    pub may_miss: Option<String>,
    /// Whether the change writes a Secret or a ConfigMap that the template names.
    pub changes_config: bool,
    /// The Job or the Pod that a new workload of one replica stands for.
    pub hook: Option<WorkloadKey>,
}

/// An update strategy, with percentages resolved to pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strategy {
    Rolling {
        surge: usize,
        unavailable: usize,
    },
    Recreate,
    /// A StatefulSet's update from the highest ordinal down. The lowest `partition` pods stay.
    Ordered {
        partition: usize,
        unavailable: usize,
    },
    OnDelete,
    /// The workload is paused, or is being deleted.
    Paused,
    /// No pod is replaced.
    ScaleUp,
}

impl Workload {
    /// Looks up a Deployment, a StatefulSet or a DaemonSet.
    pub(crate) fn find(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Self> {
        let WorkloadKey { kind, namespace, name } = key;
        Some(match kind.as_str() {
            "Deployment" => Self::Deployment(snapshot.deployments.find(namespace, name)?.clone()),
            "StatefulSet" => {
                Self::StatefulSet(snapshot.stateful_sets.find(namespace, name)?.clone())
            }
            "DaemonSet" => Self::DaemonSet(snapshot.daemon_sets.find(namespace, name)?.clone()),
            _ => return None,
        })
    }

    pub(crate) fn key(&self) -> WorkloadKey {
        let kind = match self {
            Self::Deployment(_) => WorkloadKind::Deployment,
            Self::StatefulSet(_) => WorkloadKind::StatefulSet,
            Self::DaemonSet(_) => WorkloadKind::DaemonSet,
            Self::Groups(set) => set.kind.clone(),
        };
        let Meta { namespace, name, .. } = self.metadata();
        WorkloadKey { kind, namespace: namespace.to_string(), name: name.clone() }
    }

    pub(crate) fn metadata(&self) -> &Meta {
        match self {
            Self::Deployment(it) => &it.metadata,
            Self::StatefulSet(it) => &it.metadata,
            Self::DaemonSet(it) => &it.metadata,
            Self::Groups(it) => &it.metadata,
        }
    }

    pub(crate) fn template(&self) -> &PodTemplate {
        match self {
            Self::Deployment(it) => &it.spec.template,
            Self::StatefulSet(it) => &it.spec.template,
            Self::DaemonSet(it) => &it.spec.template,
            Self::Groups(it) => it.leader.rollout.workload.template(),
        }
    }

    pub(crate) fn groups(&self) -> Option<&GroupSet> {
        if let Self::Groups(set) = self { Some(set) } else { None }
    }

    /// Returns `spec.replicas`, which a DaemonSet does not have.
    pub(crate) fn replicas(&self) -> Option<i64> {
        match self {
            Self::Deployment(it) => Some(it.spec.replicas.unwrap_or(1)),
            Self::StatefulSet(it) => Some(stateful_set::desired_replicas(it)),
            Self::DaemonSet(_) => None,
            Self::Groups(it) => Some(it.replicas),
        }
    }

    /// Returns whether a pod that crashes counts as available for a moment at each start
    /// (`pkg/api/v1/pod/util.go`, IsPodAvailable). The controller then deletes an old pod.
    pub(crate) fn counts_crashing_pods(&self) -> bool {
        let counts_at_once = match self {
            Self::Deployment(it) => it.spec.min_ready_seconds == 0,
            Self::DaemonSet(set) => set.spec.min_ready_seconds == 0 && self.surges(),
            Self::StatefulSet(_) | Self::Groups(_) => false,
        };
        counts_at_once && startup::is_ready_once_started(&self.template().spec)
    }

    pub(crate) fn is_paused(&self) -> bool {
        matches!(self, Self::Deployment(it) if it.spec.paused)
    }

    /// Returns whether a rollout starts new pods while the old ones still run.
    pub(crate) fn surges(&self) -> bool {
        let strategy = self.update_strategy();
        match self {
            Self::Deployment(it) => surge::fenceposts(it).is_some_and(|(surge, _)| surge > 0),
            Self::StatefulSet(_) => false,
            Self::Groups(it) => {
                matches!(it.resolved_strategy(), Strategy::Rolling { surge: 1.., .. })
            }
            Self::DaemonSet(_) => {
                let surge = strategy.rolling_update.max_surge.as_ref();
                self.updates_pods() && surge.and_then(|it| surge::round_up(it, 1)) > Some(0)
            }
        }
    }

    /// Returns whether the controller replaces pods when the template changes.
    pub(crate) fn updates_pods(&self) -> bool {
        !self.is_paused() && self.update_strategy().kind != "OnDelete"
    }

    pub(crate) fn update_strategy(&self) -> &DeploymentStrategy {
        match self {
            Self::Deployment(it) => &it.spec.strategy,
            Self::StatefulSet(it) => &it.spec.update_strategy,
            Self::DaemonSet(it) => &it.spec.update_strategy,
            Self::Groups(it) => &it.strategy,
        }
    }
}

impl Rollout {
    /// Builds the rollout of `kubectl rollout restart`, or of a new image.
    pub(crate) fn restart(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Self> {
        let workload = match GroupSet::of_leaders(snapshot, key) {
            Some(set) => Workload::Groups(Box::new(set)),
            None => Workload::find(snapshot, key)?,
        };
        Some(Self::update(Some(workload.clone()), workload))
    }

    /// Builds the rollout of a changed template, or of a new workload.
    pub(crate) fn update(previous: Option<Workload>, workload: Workload) -> Self {
        let (startup_seconds, deleted_by, missing, may_miss) = Default::default();
        Self {
            workload,
            previous,
            replaces: Replaces::All,
            startup_seconds,
            deleted_by,
            missing,
            may_miss,
            changes_config: false,
            hook: None,
        }
    }

    /// Builds the wait for the additional replicas of a workload, whose pods must already exist.
    pub(crate) fn scale_up(workload: Workload) -> Self {
        Self { replaces: Replaces::Nothing, ..Self::update(Some(workload.clone()), workload) }
    }

    pub(crate) fn key(&self) -> WorkloadKey {
        self.workload.key()
    }

    pub(crate) fn replaces_pods(&self) -> bool {
        self.replaces != Replaces::Nothing
    }

    /// Returns whether the new pods ask for the same as the old ones.
    pub(super) fn keeps_spec(&self) -> bool {
        if let Some(set) = self.workload.groups() {
            return set.parts().all(|part| part.rollout.keeps_spec());
        }
        let spec = &self.workload.template().spec;
        self.previous.as_ref().is_some_and(|previous| previous.template().spec == *spec)
    }

    /// Returns whether the template stays the same, apart from the time of a restart.
    pub(crate) fn keeps_template(&self) -> bool {
        let new = self.workload.template();
        self.previous
            .as_ref()
            .is_some_and(|previous| previous.template().is_same_but_for_restart(new))
    }

    fn strategy(&self, snapshot: &Snapshot, replicas: usize) -> Strategy {
        let strategy = self.workload.update_strategy();
        let rolling = &strategy.rolling_update;
        let wanted = i64::try_from(replicas).unwrap_or(0);
        match (&self.workload, strategy.kind.as_str()) {
            (Workload::Groups(set), _) => set.resolved_strategy(),
            _ if !self.replaces_pods() => Strategy::ScaleUp,
            _ if self.deleted_by.is_some() => Strategy::Recreate,
            // The controller of a deleted workload only updates its status
            // (`pkg/controller/deployment/deployment_controller.go`, syncDeployment).
            _ if self.workload.is_paused() || self.workload.metadata().is_terminating() => {
                Strategy::Paused
            }
            (Workload::Deployment(it), _) => {
                surge::fenceposts(it).map_or(Strategy::Recreate, |(surge, unavailable)| {
                    Strategy::Rolling { surge: count(surge), unavailable: count(unavailable) }
                })
            }
            (_, "OnDelete") => Strategy::OnDelete,
            (Workload::StatefulSet(_), "Recreate") => Strategy::Recreate,
            (Workload::StatefulSet(_), _) => {
                // Without its gate, the API server drops the field. A stored value shows that the
                // gate is on.
                let stored = self.previous.as_ref().map(|it| &it.update_strategy().rolling_update);
                let is_honored = stored.is_some_and(|it| it.max_unavailable.is_some())
                    || STATEFUL_SET_MAX_UNAVAILABLE.is_enabled(snapshot);
                let share = rolling.max_unavailable.as_ref().filter(|_| is_honored);
                let unavailable = share.and_then(|it| surge::round_down(it, wanted));
                Strategy::Ordered {
                    partition: count(rolling.partition.unwrap_or(0)),
                    unavailable: count(unavailable.unwrap_or(1)).max(1),
                }
            }
            (Workload::DaemonSet(_), _) => {
                let [surge, unavailable] = [&rolling.max_surge, &rolling.max_unavailable]
                    .map(|it| it.as_ref().and_then(|it| surge::round_up(it, wanted)).unwrap_or(0));
                match count(surge) {
                    0 => Strategy::Rolling { surge: 0, unavailable: count(unavailable).max(1) },
                    surge => Strategy::Rolling { surge, unavailable: 0 },
                }
            }
        }
    }
}

pub(super) fn count(number: i64) -> usize {
    usize::try_from(number).unwrap_or(0)
}

/// A rollout with its old and new pods.
#[derive(Debug)]
pub(super) struct Plan<'a> {
    pub rollout: &'a Rollout,
    pub strategy: Strategy,
    pub replicas: usize,
    /// The workload's pods that have not finished, except those in `updated`.
    pub old: Vec<&'a Pod>,
    /// The existing pods that have the new template already. Each is also in `new`.
    pub updated: Vec<&'a Pod>,
    /// A pod of the new template, without the claims of a StatefulSet.
    pub template: Pod,
    /// Every pod that the controller may create. A DaemonSet's has its node.
    pub new: Vec<(Pod, Option<NodeId>)>,
    pub groups: Option<Layout<'a>>,
}

impl<'a> Plan<'a> {
    pub(super) fn new(
        placement: &Placement<'_>,
        rollout: &'a Rollout,
        mut old: Vec<&'a Pod>,
    ) -> Self {
        if matches!(rollout.workload, Workload::DaemonSet(_)) {
            old.retain(|pod| !daemon_set::leaves_with_its_node(placement.snapshot(), pod));
        }
        let template = template_pod(placement.snapshot(), rollout, &old);
        let owner = template.metadata.controller().map_or("", |owner| &owner.name);
        let mut new: Vec<_> = match &rollout.workload {
            Workload::Groups(set) => return Self::of_groups(placement, rollout, set, &old),
            Workload::Deployment(it) => (0..count(it.spec.replicas.unwrap_or(1)).min(MAX_REPLICAS))
                .map(|number| (renamed(&template, format!("{owner}-more-{number}")), None))
                .collect(),
            Workload::StatefulSet(set) => (0..stateful_set::desired_replicas(set))
                .take(MAX_REPLICAS)
                .map(|number| (stateful_pod(set, &template, number), None))
                .collect(),
            Workload::DaemonSet(set) => {
                let suffix = old.iter().map(|pod| pod.metadata.name.matches('+').count()).max();
                let suffix = "+".repeat(suffix.unwrap_or(0) + 1);
                let name =
                    |node: NodeId| format!("{owner}-{}{suffix}", placement.node(node).name());
                // Without the Nodes, only the existing pods show where the DaemonSet runs.
                let runs_on = |node: &NodeId| match placement.check_nodes_read() {
                    Ok(()) => daemon_set::is_eligible(placement, set, placement.node(*node).node()),
                    Err(_) => {
                        old.iter().any(|pod| pod.node() == Some(placement.node(*node).name()))
                    }
                };
                let nodes = placement.ids().filter(runs_on);
                nodes.map(|node| (renamed(&template, name(node)), Some(node))).collect()
            }
        };
        let (mut updated, mut old) = match rollout.replaces {
            Replaces::Outdated => {
                revision::split_by_revision(placement.snapshot(), &rollout.workload, &old)
            }
            Replaces::Nothing | Replaces::All => (Vec::new(), old),
        };
        let mut is_taken = vec![false; new.len()];
        updated.retain(|pod| {
            let is_its_place = |(planned, node): &(Pod, Option<NodeId>)| match rollout.workload {
                Workload::Deployment(_) | Workload::Groups(_) => true,
                Workload::StatefulSet(_) => planned.metadata.name == pod.metadata.name,
                Workload::DaemonSet(_) => {
                    daemon_set::target_node(pod) == node.map(|it| placement.node(it).name())
                }
            };
            let place = (0..new.len()).find(|at| !is_taken[*at] && is_its_place(&new[*at]));
            match place {
                Some(at) => (new[at].0, is_taken[at]) = (Pod::clone(pod), true),
                None => old.push(pod),
            }
            place.is_some()
        });
        let (replicas, snapshot) = (new.len(), placement.snapshot());
        let strategy = rollout.strategy(snapshot, replicas);
        Self { rollout, strategy, replicas, old, updated, template, new, groups: None }
    }

    pub(super) fn existing_pods(&self) -> impl Iterator<Item = &'a Pod> {
        self.old.iter().chain(&self.updated).copied()
    }

    pub(super) fn startup_seconds(&self) -> u64 {
        self.rollout.startup_seconds.unwrap_or(DEFAULT_STARTUP_SECONDS)
    }
}

pub(super) fn renamed(pod: &Pod, name: String) -> Pod {
    let mut pod = pod.clone();
    pod.metadata.name = name;
    pod
}

fn stateful_pod(set: &StatefulSet, template: &Pod, number: i64) -> Pod {
    let ordinal = set.spec.ordinals.start.saturating_add(number);
    let mut pod = renamed(template, format!("{}-{ordinal}", set.metadata.name));
    if !set.spec.volume_claim_templates.is_empty() {
        let mut spec = (*pod.spec).clone();
        stateful_set::add_claims(set, &pod.metadata.name, &mut spec);
        pod.spec = Shared::new(spec);
    }
    pod
}

/// Returns a template hash that none of a Deployment's ReplicaSets has.
pub(crate) fn next_template_hash(snapshot: &Snapshot, key: &WorkloadKey) -> String {
    let name = |hash: &str| format!("{}-{hash}", key.name);
    let mut hashes = std::iter::once("new".to_owned()).chain((2..).map(|it| format!("new{it}")));
    let hash = hashes.find(|it| snapshot.replica_sets.find(&key.namespace, &name(it)).is_none());
    hash.unwrap_or_default()
}

fn template_pod(snapshot: &Snapshot, rollout: &Rollout, old: &[&Pod]) -> Pod {
    let key = rollout.key();
    let evidence = admission_evidence(snapshot, rollout, old);
    let mut labels = rollout.workload.template().metadata.labels.clone();
    if let Some((pod, template)) = evidence {
        // Webhooks add labels, too. Those of a single pod, such as a StatefulSet's pod name, are
        // told apart by their absence from its siblings.
        for (name, value) in pod.metadata.labels.iter() {
            let shared = old.iter().all(|it| it.metadata.labels.get_str(name) == Some(value));
            if shared && !template.metadata.labels.contains_key(name) && !labels.contains_key(name)
            {
                labels.insert(name.clone(), value.clone());
            }
        }
    }
    let mut owner = OwnerReference {
        api_version: "apps/v1".to_owned(),
        kind: key.kind.clone(),
        name: key.name.clone(),
        uid: String::new(),
        controller: true,
    };
    let hash = next_template_hash(snapshot, &key);
    let mut spec = admitted_spec(snapshot, rollout, evidence);
    match rollout.workload {
        Workload::Deployment(_) => {
            (owner.kind, owner.name) = (WorkloadKind::ReplicaSet, format!("{}-{hash}", key.name));
            labels.insert(TEMPLATE_HASH.into(), hash.into());
        }
        Workload::StatefulSet(_) => _ = labels.insert(REVISION_HASH.into(), hash.into()),
        Workload::DaemonSet(_) => spec.tolerations = daemon_set::tolerations(&spec).into(),
        Workload::Groups(_) => {}
    }
    let mut pod = Pod { spec: Shared::new(spec), ..Pod::default() };
    pod.metadata.namespace = key.namespace.into();
    pod.metadata.labels = labels;
    pod.metadata.owner_references = Shared::new(vec![owner]);
    pod.status = evidence.map(|(old, _)| PodStatus::for_replacement(old)).unwrap_or_default();
    pod.status.phase = "Pending".to_owned().into();
    pod
}

/// Returns an existing pod and the template that it was made from. Their difference shows what
/// admission adds.
fn admission_evidence<'p>(
    snapshot: &'p Snapshot,
    rollout: &'p Rollout,
    old: &[&'p Pod],
) -> Option<(&'p Pod, &'p PodTemplate)> {
    let previous = rollout.previous.as_ref()?;
    let mut pods = old.iter().copied().filter(|pod| replica_set::is_active(pod));
    let pod = match previous {
        Workload::StatefulSet(set) => {
            pods.find(|pod| stateful_set::has_revision(set, stateful_set::Revision::Update, pod))?
        }
        _ => pods.max_by_key(|pod| (pod.is_ready(), pod.status.start_time))?,
    };
    let replica_set_template = matches!(previous, Workload::Deployment(_))
        .then(|| workloads::resolve_owner(snapshot, pod).template());
    Some((pod, replica_set_template.flatten().unwrap_or(previous.template())))
}

/// Returns the spec of a new pod after admission.
fn admitted_spec(
    snapshot: &Snapshot,
    rollout: &Rollout,
    evidence: Option<(&Pod, &PodTemplate)>,
) -> PodSpec {
    let namespace = &rollout.workload.metadata().namespace;
    let template = &rollout.workload.template().spec;
    let Some((pod, PodTemplate { spec: old, .. })) = evidence else {
        return pod_admission::apply_mutations(snapshot, namespace, template);
    };
    let mut spec = (**template).clone();
    let mut added = added_by_admission(&pod.spec, old);
    // The DaemonSet controller and Kueue choose the nodes again for each pod.
    if matches!(rollout.workload, Workload::DaemonSet(_)) || tenants::is_managed_by_kueue(pod) {
        (added.affinity, added.node_selector) = Default::default();
    }
    injected::add_injected_fields(&mut spec, &added);
    let mut spec = pod_admission::apply_mutations(snapshot, namespace, &spec);
    if template.priority_class_name == old.priority_class_name {
        spec.priority = spec.priority.or(pod.spec.priority);
    }
    // Requests that the change sets replace whatever admission made of the old ones.
    let mut unchanged = (**template).clone();
    unchanged.init_containers.clear();
    unchanged.containers.retain(|new| {
        old.containers.iter().any(|old| old.name == new.name && old.resources == new.resources)
    });
    let origin = match ResourceOrigin::of(snapshot, pod) {
        ResourceOrigin::Resize => ResourceOrigin::Resize,
        // The pod may come from an older template.
        ResourceOrigin::Admission | ResourceOrigin::Unsure => ResourceOrigin::Unsure,
    };
    injected::add_resources(&mut spec, &unchanged, &pod.spec, origin);
    spec
}

/// Returns a pod's containers and scheduling constraints that its template does not have.
fn added_by_admission(pod: &PodSpec, template: &PodSpec) -> PodSpec {
    let mut added = pod.clone();
    let own = || template.containers.iter().chain(&template.init_containers);
    for containers in [&mut added.containers, &mut added.init_containers] {
        containers.retain(|container| !own().any(|it| it.name == container.name));
    }
    let selector = pod.node_selector.iter();
    let selector = selector.filter(|(key, _)| !template.node_selector.contains_key(key.as_str()));
    added.node_selector = Shared::default();
    for (key, value) in selector {
        added.node_selector.insert(key.clone(), value.clone());
    }
    if template.affinity != Shared::default() {
        added.affinity = Shared::default();
    }
    if !template.topology_spread_constraints.is_empty() {
        added.topology_spread_constraints = Shared::default();
    }
    added
}
