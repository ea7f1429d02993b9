//! Input for the standing checks and the views: workloads with their pods, their leader elections,
//! and the webhooks and APIs that they serve.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

use crate::catalog::idle_pods;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{DaemonSet, Deployment, Lease, Node, Pod, PodSpec, StringMap};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::first_sentence;
use crate::document::placement::ReplicaState;
use crate::fixes::FixContext;
use crate::gpustack::components::{
    ComponentId, Election, INSTANCE_LABEL, NAME_LABEL, PART_OF_LABEL,
};
use crate::gpustack::install::{Install, InstallMode, is_kueue_or_worker_service};
use crate::gpustack::serving;
use crate::kubernetes::api_extensions::{self, Extension, ExtensionBackends, ExtensionKind};
use crate::kubernetes::crash_loops;
use crate::kubernetes::health;
use crate::kubernetes::health::PodFault;
use crate::kubernetes::leases::{self, Holder};
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints, Placement};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::quota_needs::{self, QuotaNeed};

use super::budgets::BudgetAnalyses;
use super::rollout::{self, NextRollout};

/// The Lease that the worker uses to lock its own installations. It is not a leader election.
const INSTALL_LOCK_LEASE: &str = "applications.worker.gpustack.ai";

/// The data that all standing checks share. Expensive parts are computed on first use.
#[derive(Debug)]
pub(crate) struct ClusterFacts<'a> {
    pub snapshot: &'a Snapshot,
    /// The GPUStack install, if one was found.
    pub install: Option<&'a Install<'a>>,
    /// Builder for suggested kubectl commands, with the user's connection flags.
    pub kubectl: &'a CommandBuilder,
    /// The workloads to check: GPUStack's components in catalog order, then the others sorted by
    /// key.
    pub workloads: Vec<WorkloadFacts<'a>>,
    /// Whether to check the whole cluster rather than only GPUStack.
    pub whole_cluster: bool,
    /// The one namespace to which `whole_cluster` is limited.
    pub only: Option<String>,
    /// The only workloads whose next rollout is simulated.
    pub rollouts_of: Option<Vec<WorkloadKey>>,
    /// The webhooks and aggregated APIs that the API server calls, each with its endpoints.
    pub extensions: Vec<(Extension<'a>, ExtensionBackends<'a>)>,
    /// Cached assignment of pods to nodes.
    placement: OnceCell<Placement<'a>>,
    /// Cached predictions of the next rollouts.
    rollouts: OnceCell<BTreeMap<WorkloadKey, NextRollout>>,
    /// Cached evaluation of the PDBs.
    budgets: OnceCell<BudgetAnalyses<'a>>,
    /// Cache for `suitable_nodes`: the nodes of any size that a pod's node constraints accept.
    suitable_nodes: RefCell<HashMap<NodeConstraints, Rc<[&'a Node]>>>,
    /// Cache for `quota_needs`, keyed by namespace.
    quota_needs: RefCell<HashMap<String, Rc<[QuotaNeed]>>>,
}

/// A workload with its pods and leader elections.
#[derive(Debug)]
pub(crate) struct WorkloadFacts<'a> {
    /// The workload's kind, namespace and name.
    pub key: WorkloadKey,
    pub id: Option<ComponentId>,
    /// The Deployment object, if the workload is a Deployment.
    pub deployment: Option<&'a Deployment>,
    /// Labels and spec of the pod template, if it was read.
    pub template: Option<(&'a StringMap, &'a PodSpec)>,
    /// Desired number of replicas, if known.
    pub desired: Option<i64>,
    /// The workload's pods, excluding finished ones.
    pub pods: Vec<&'a Pod>,
    /// Why the pod list is incomplete, if it is.
    pub unread: Option<NotRead>,
    /// The leader elections that the replicas take part in.
    pub elections: Vec<ResolvedElection<'a>>,
    /// Indexes into [`ClusterFacts::extensions`] of the webhooks and APIs that the workload serves.
    pub extensions: Vec<usize>,
}

/// A leader election with its Lease and current holder.
#[derive(Debug)]
pub(crate) struct ResolvedElection<'a> {
    pub rule: Election,
    /// The Lease: `Ok(None)` if it does not exist, `Err` if Leases were not read.
    pub lease: Result<Option<&'a Lease>, NotRead>,
    /// The holder, if the Lease was found.
    pub holder: Option<Holder<'a>>,
}

impl<'a> WorkloadFacts<'a> {
    /// Takes a static pod and its namesakes on other nodes as replicas. The kubelet appends the name of
    /// its node (`pkg/kubelet/config/common.go`, generatePodName).
    pub(crate) fn of_static_pod(snapshot: &'a Snapshot, pod: &'a Pod) -> Option<Self> {
        let prefix = static_name(pod)?;
        let (namespace, name) = pod.key();
        let pods = snapshot
            .pods
            .in_namespace(namespace)
            .ok()?
            .filter(|peer| static_name(peer) == Some(prefix));
        Some(non_deployment_facts(
            snapshot,
            WorkloadKey::new("Pod", namespace, name),
            pods.collect(),
            None,
            None,
        ))
    }
}

fn static_name(pod: &Pod) -> Option<&str> {
    if pod.is_mirror() { pod.metadata.name.strip_suffix(pod.node()?) } else { None }
}

impl<'a> ClusterFacts<'a> {
    pub(crate) fn fixes(&self) -> FixContext<'_> {
        FixContext::new(self.snapshot, self.install)
    }

    /// Collects the facts for the install's components or, with `whole_cluster`, for every workload
    /// except DaemonSets and Jobs.
    pub(crate) fn new(
        snapshot: &'a Snapshot,
        install: Option<&'a Install<'a>>,
        kubectl: &'a CommandBuilder,
        whole_cluster: bool,
    ) -> Self {
        let extensions: Vec<_> = api_extensions::all_extensions(snapshot)
            .into_iter()
            .map(|extension| {
                let backends = api_extensions::resolve_backends(snapshot, &extension);
                (extension, backends)
            })
            .collect();
        let components = install.map(|install| install.components.as_slice()).unwrap_or_default();
        let mut namespaces = namespaces_in_scope(components, whole_cluster, snapshot);
        namespaces.extend(install.map(|install| install.namespace));
        let mut owned = pods_by_owner(snapshot, &namespaces);
        let mut workloads: Vec<WorkloadFacts<'a>> = components
            .iter()
            .map(|(id, deployment)| component_facts(snapshot, Some(*id), deployment, &mut owned))
            .collect();
        if whole_cluster || install.is_some() {
            let taken: BTreeSet<WorkloadKey> =
                workloads.iter().map(|workload| workload.key.clone()).collect();
            let is_gpustack_workload = |workload: &WorkloadFacts<'_>| {
                install.is_some_and(|install| install.namespace == workload.key.namespace)
                    && serving::identify_component(snapshot, &workload.key).is_some()
            };
            let others = other_workloads(snapshot, &taken, &mut owned).into_iter();
            workloads
                .extend(others.filter(|workload| whole_cluster || is_gpustack_workload(workload)));
        }
        for workload in &mut workloads {
            workload.extensions = served_extensions(workload, &extensions);
        }
        Self {
            snapshot,
            install,
            kubectl,
            workloads,
            whole_cluster,
            only: None,
            rollouts_of: None,
            extensions,
            placement: OnceCell::new(),
            rollouts: OnceCell::new(),
            budgets: OnceCell::new(),
            suitable_nodes: RefCell::default(),
            quota_needs: RefCell::default(),
        }
    }

    /// Limits the facts to one namespace, if one is given.
    pub(crate) fn within(mut self, only: Option<&str>) -> Self {
        self.workloads.retain(|workload| only.is_none_or(|only| only == workload.key.namespace));
        Self { only: only.map(str::to_owned), ..self }
    }

    /// Returns the evaluated PDBs.
    pub(crate) fn budgets(&self) -> &BudgetAnalyses<'a> {
        self.budgets.get_or_init(|| BudgetAnalyses::new(self))
    }

    /// Predicts the next rollout of each workload that may stall or break its spread.
    pub(crate) fn rollouts(&self) -> &BTreeMap<WorkloadKey, NextRollout> {
        self.rollouts.get_or_init(|| rollout::predict_next_rollouts(self))
    }

    /// Returns the current assignment of pods to nodes.
    pub(crate) fn placement(&self) -> &Placement<'a> {
        self.placement.get_or_init(|| Placement::new(self.snapshot))
    }

    /// Returns the install's DaemonSets, or all DaemonSets if the whole cluster is checked.
    pub(crate) fn daemon_sets(&self) -> impl Iterator<Item = &'a DaemonSet> {
        let is_in_scope = |set: &&DaemonSet| {
            self.whole_cluster
                || self.install.is_some_and(|install| belongs_to_install(install, set))
        };
        let shown = |set: &&DaemonSet| self.only.iter().all(|only| set.metadata.namespace == *only);
        self.snapshot.daemon_sets.loaded().iter().filter(is_in_scope).filter(shown)
    }

    /// Returns the namespaces of the install and its components, including the separate ones.
    pub(crate) fn namespaces(&self) -> BTreeSet<&'a str> {
        let Some(install) = self.install else { return BTreeSet::new() };
        let components =
            install.components.iter().map(|(_, deployment)| deployment.metadata.namespace.as_str());
        components.chain([install.namespace]).collect()
    }

    pub(crate) fn covers_namespace(&self, namespace: &str) -> bool {
        self.whole_cluster && self.only.as_deref().is_none_or(|only| only == namespace)
            || self.install.is_some_and(|install| install.uses_namespace(namespace))
    }

    /// Returns whether a Service selects the pods of one of the install's components.
    pub(crate) fn is_service_of_component(&self, (namespace, name): (&str, &str)) -> bool {
        self.install.is_some_and(|install| {
            is_kueue_or_worker_service(self.snapshot, install, namespace, name)
        })
    }

    /// Returns the Leases in scope that elect a leader, except those of GPUStack's components.
    pub(crate) fn other_leases(&self) -> impl Iterator<Item = &'a Lease> {
        let elections = self.workloads.iter().flat_map(|workload| &workload.elections);
        let known: BTreeSet<(&str, &str)> = elections
            .map(|election| (election.rule.namespace.as_str(), election.rule.lease.as_str()))
            .collect();
        self.snapshot.leases.loaded().iter().filter(move |lease| {
            let meta = &lease.metadata;
            self.covers_namespace(&meta.namespace)
                && meta.name != INSTALL_LOCK_LEASE
                && !leases::is_heartbeat(lease)
                && !known.contains(&(meta.namespace.as_str(), meta.name.as_str()))
        })
    }

    /// Returns the install's mode, if there is an install.
    pub(crate) fn mode(&self) -> Option<InstallMode> {
        self.install.map(|install| install.mode)
    }

    /// Returns the state of a replica and, if it is not Ready, the reason.
    pub(crate) fn replica_state(&self, pod: &Pod) -> (ReplicaState, Option<String>) {
        if pod.metadata.is_terminating() {
            let until =
                pod.metadata.deletion_timestamp.get().map(|time| format!("may take until {time}"));
            return (ReplicaState::Terminating, until);
        }
        if let Some((port, other)) = health::taken_host_port(self.snapshot, pod) {
            let why = format!("port {} is taken by {}", port.port, other.metadata.name);
            return (ReplicaState::CrashLoops, Some(why));
        }
        if let Some(PodFault::Crash { container }) = health::fault(self.snapshot, pod) {
            let exit =
                crash_loops::find(self.snapshot, pod).and_then(crash_loops::describe_last_exit);
            let why = match exit {
                Some(exit) => format!("container {container} last ended with {exit}"),
                None => format!("container {container}: {}", crash_loops::BACK_OFF),
            };
            return (ReplicaState::CrashLoops, Some(why));
        }
        if pod.status.phase == "Pending" || pod.node().is_none() {
            return (
                ReplicaState::Pending,
                why_pending(pod).or_else(|| describe_waiting_container(pod)),
            );
        }
        if !self.snapshot.is_kubelet_responsive(pod) {
            return (
                ReplicaState::NotReady,
                Some(format!("node {} does not answer", pod.node().unwrap_or_default())),
            );
        }
        if health::has_worked(pod) {
            return (ReplicaState::Ready, None);
        }
        let unready = pod.status.container_statuses.iter().find(|status| !status.ready);
        let why = describe_waiting_container(pod)
            .or_else(|| unready.map(|status| format!("container {} is not ready", status.name)));
        (ReplicaState::NotReady, why)
    }

    /// Returns whether the pod is Ready, is not terminating, and is on a responsive node.
    pub(crate) fn is_ready(&self, pod: &Pod) -> bool {
        health::is_serving(self.snapshot, pod)
    }

    /// Returns the nodes that could run the workload's pods if they were empty and not cordoned.
    ///
    /// # Errors
    ///
    /// Fails if the nodes were not read.
    pub(crate) fn suitable_nodes(
        &self,
        workload: &WorkloadFacts<'_>,
    ) -> Result<Rc<[&'a Node]>, NotRead> {
        let nodes = self.snapshot.nodes.all()?;
        let Some((_, spec)) = workload.template else {
            return Ok(nodes.iter().collect());
        };
        let constraints = NodeConstraints::from_spec(spec);
        let suits = |node: &&Node| {
            scheduling::could_ever_run(self.snapshot, node, &constraints) == Decision::Fits
        };
        let mut cache = self.suitable_nodes.borrow_mut();
        let accepted = cache.entry(constraints.clone());
        let accepted = accepted.or_insert_with(|| nodes.iter().filter(suits).collect());

        let small = scheduling::small_for_good(self.snapshot, spec);
        if small.is_empty() {
            return Ok(accepted.clone());
        }
        let is_large = |node: &&Node| !small.contains(node.metadata.name.as_str());
        Ok(accepted.iter().copied().filter(is_large).collect())
    }

    /// Returns the quotas of a namespace that are too small for its missing pods.
    pub(crate) fn quota_needs(&self, namespace: &str) -> Rc<[QuotaNeed]> {
        let find = || {
            let demands = quota_needs::unmet_demands(self.snapshot, namespace);
            quota_needs::find(self.snapshot, &demands).into()
        };
        self.quota_needs.borrow_mut().entry(namespace.to_owned()).or_insert_with(find).clone()
    }

    /// Returns the pod's node, if it was read.
    pub(crate) fn node_of(&self, pod: &Pod) -> Option<&'a Node> {
        self.snapshot.nodes.find("", pod.node()?)
    }

    /// Returns the pods that serve the webhook or API at `index`, or `None` if they are
    /// unknown or it is not served by pods.
    pub(crate) fn backend_pods(&self, index: usize) -> Option<&[&'a Pod]> {
        match &self.extensions.get(index)?.1 {
            ExtensionBackends::Pods(_, pods) => Some(pods),
            ExtensionBackends::NotPods | ExtensionBackends::Unknown(_) => None,
        }
    }
}

impl<'a> WorkloadFacts<'a> {
    /// Returns `kind/name` for use in a kubectl command.
    pub(crate) fn kubectl_ref(&self) -> String {
        self.key.kubectl_ref()
    }
}

/// Returns the node's zone label, falling back to the deprecated beta label.
pub(crate) fn zone(node: &Node) -> Option<&str> {
    first_label_value(
        node,
        ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"],
    )
}

/// Returns the node's region label, falling back to the deprecated beta label.
pub(crate) fn region(node: &Node) -> Option<&str> {
    first_label_value(
        node,
        ["topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/region"],
    )
}

fn first_label_value<'n>(node: &'n Node, keys: [&str; 2]) -> Option<&'n str> {
    keys.iter().find_map(|key| node.metadata.labels.get_str(key)).filter(|value| !value.is_empty())
}

/// Formats a webhook or API as `webhook/NAME`, `apiservice/NAME` or `conversion/NAME`.
pub(crate) fn extension_name(extension: &Extension<'_>) -> String {
    let kind = match extension.kind {
        ExtensionKind::Webhook => "webhook",
        ExtensionKind::ApiService => "apiservice",
        ExtensionKind::Conversion => "conversion",
    };
    format!("{kind}/{}", extension.name)
}

fn belongs_to_install(install: &Install<'_>, set: &DaemonSet) -> bool {
    let labels = [&set.metadata.labels, &set.spec.template.metadata.labels];
    let has_label = |key: &str, accepts: &dyn Fn(&str) -> bool| {
        labels.iter().any(|labels| labels.get_str(key).is_some_and(accepts))
    };
    let is_nfd = has_label(NAME_LABEL, &|name| name == "node-feature-discovery");
    let master = install.component(ComponentId::NfdMaster);
    if is_nfd && master.is_some_and(|master| master.metadata.namespace == set.metadata.namespace) {
        return true;
    }
    install.uses_namespace(&set.metadata.namespace)
        && (has_label(INSTANCE_LABEL, &|release| release == install.release)
            || has_label(PART_OF_LABEL, &|whole| whole == "gpustack-operator")
            || is_nfd
            || has_label("app", &|app| matches!(app, "csi-nfs-node" | "csi-s3-node")))
}

/// Explains why the pod is not scheduled, based on its `PodScheduled` condition.
fn why_pending(pod: &Pod) -> Option<String> {
    let scheduled =
        pod.status.conditions.iter().find(|condition| condition.kind == "PodScheduled")?;
    if scheduled.status == "True" || pod.node().is_some() {
        return None;
    }
    Some(match (scheduled.reason.as_str(), scheduled.message.to_string().as_str()) {
        ("SchedulingGated", _) => {
            let gates: Vec<&str> =
                pod.spec.scheduling_gates.iter().map(|gate| gate.name.as_str()).collect();
            format!("waits behind {}", gates.join(", "))
        }
        (reason, "") => reason.to_owned(),
        // The later sentences only say that preemption did not help.
        (_, message) => first_sentence(message).to_owned(),
    })
}

/// Describes the first container that is waiting for a reason that `matches_reason` accepts.
fn describe_waiting_container(pod: &Pod) -> Option<String> {
    let mut statuses =
        pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses);
    statuses.find_map(|status| {
        Some(format!("container {}: {}", status.name, status.state.waiting.as_ref()?.reason))
    })
}

fn namespaces_in_scope<'a>(
    components: &[(ComponentId, &'a Deployment)],
    whole_cluster: bool,
    snapshot: &'a Snapshot,
) -> BTreeSet<&'a str> {
    if whole_cluster {
        return snapshot.pods.loaded().iter().map(|pod| pod.metadata.namespace.as_str()).collect();
    }
    components.iter().map(|(_, deployment)| deployment.metadata.namespace.as_str()).collect()
}

/// Groups unfinished pods by their top-level workload, such as a Deployment rather than its
/// ReplicaSet.
fn pods_by_owner<'a>(
    snapshot: &'a Snapshot,
    namespaces: &BTreeSet<&str>,
) -> BTreeMap<WorkloadKey, Vec<&'a Pod>> {
    let mut owned: BTreeMap<WorkloadKey, Vec<&Pod>> = BTreeMap::new();
    for pod in snapshot.pods.loaded() {
        let namespace = pod.metadata.namespace.as_str();
        if pod.is_finished() || !namespaces.contains(namespace) {
            continue;
        }
        if let Some(key) = workloads::workload_key(snapshot, pod) {
            owned.entry(key).or_default().push(pod);
        }
    }
    owned
}

fn component_facts<'a>(
    snapshot: &'a Snapshot,
    id: Option<ComponentId>,
    deployment: &'a Deployment,
    owned: &mut BTreeMap<WorkloadKey, Vec<&'a Pod>>,
) -> WorkloadFacts<'a> {
    let key = WorkloadKey::from_deployment(deployment);
    let pods = owned.remove(&key).unwrap_or_default();
    let elections = id.map(|id| id.elections(deployment)).unwrap_or_default();
    let elections = elections
        .into_iter()
        .map(|election| {
            let lease = snapshot.leases.get(&election.namespace, &election.lease);
            let candidate = |pod: &Pod| pods.iter().any(|own| own.key() == pod.key());
            let holder = match lease {
                Ok(Some(lease)) => {
                    Some(leases::resolve_holder(snapshot, lease, election.holder, &candidate))
                }
                _ => None,
            };
            ResolvedElection { rule: election, lease, holder }
        })
        .collect();
    let template = &deployment.spec.template;
    WorkloadFacts {
        id,
        deployment: Some(deployment),
        template: Some((&template.metadata.labels, &template.spec)),
        desired: Some(deployment.spec.replicas.unwrap_or(1)),
        unread: snapshot.pods.in_namespace(&key.namespace).err(),
        pods,
        elections,
        extensions: Vec::new(),
        key,
    }
}

/// Returns the workloads other than GPUStack components, DaemonSets, Jobs and placeholders.
fn other_workloads<'a>(
    snapshot: &'a Snapshot,
    taken: &BTreeSet<WorkloadKey>,
    owned: &mut BTreeMap<WorkloadKey, Vec<&'a Pod>>,
) -> Vec<WorkloadFacts<'a>> {
    let mut known: BTreeMap<WorkloadKey, WorkloadFacts<'a>> = BTreeMap::new();
    for deployment in snapshot.deployments.loaded() {
        let key = WorkloadKey::from_deployment(deployment);
        if !taken.contains(&key) {
            known.insert(key, component_facts(snapshot, None, deployment, owned));
        }
    }
    for set in snapshot.stateful_sets.loaded() {
        let key = WorkloadKey {
            kind: WorkloadKind::StatefulSet,
            namespace: set.metadata.namespace.to_string(),
            name: set.metadata.name.clone(),
        };
        let template = &set.spec.template;
        let pods = owned.remove(&key).unwrap_or_default();
        let workload = non_deployment_facts(
            snapshot,
            key.clone(),
            pods,
            Some((&template.metadata.labels, &template.spec)),
            Some(set.spec.replicas.unwrap_or(1)),
        );
        known.insert(key, workload);
    }
    for (key, pods) in std::mem::take(owned) {
        // Mirror pods are owned by their Node.
        if matches!(key.kind.as_str(), "DaemonSet" | "Job" | "Node") {
            continue;
        }
        let desired = pods
            .first()
            .and_then(|pod| workloads::resolve_owner(snapshot, pod).workload_desired_replicas());
        known.insert(key.clone(), non_deployment_facts(snapshot, key, pods, None, desired));
    }
    known.retain(|_, workload| {
        !workload.pods.first().is_some_and(|pod| idle_pods::is_placeholder(pod))
    });
    known.into_values().collect()
}

fn non_deployment_facts<'a>(
    snapshot: &'a Snapshot,
    key: WorkloadKey,
    pods: Vec<&'a Pod>,
    template: Option<(&'a StringMap, &'a PodSpec)>,
    desired: Option<i64>,
) -> WorkloadFacts<'a> {
    WorkloadFacts {
        unread: snapshot.pods.in_namespace(&key.namespace).err(),
        id: None,
        deployment: None,
        template,
        desired,
        pods,
        elections: Vec::new(),
        extensions: Vec::new(),
        key,
    }
}

/// Returns the indexes of the webhooks and APIs whose Service selects the workload's pod template.
fn served_extensions(
    workload: &WorkloadFacts<'_>,
    extensions: &[(Extension<'_>, ExtensionBackends<'_>)],
) -> Vec<usize> {
    let Some((labels, spec)) = workload.template else {
        return Vec::new();
    };
    extensions
        .iter()
        .enumerate()
        .filter(|(_, (_, backends))| match backends {
            ExtensionBackends::Pods(route, _) => {
                route.selects(&workload.key.namespace, labels, spec)
            }
            ExtensionBackends::NotPods | ExtensionBackends::Unknown(_) => false,
        })
        .map(|(index, _)| index)
        .collect()
}
