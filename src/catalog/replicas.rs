//! Describes how a workload serves: which replicas answer now, how many pods can be Ready, how long
//! a start takes, and how to wait for one. Simulations, cures, plans and the views all ask here.
//!
//! A replica is usually one Ready pod. The exceptions are the groups of `models`, GPUStack's models
//! behind their worker, and workloads of which only the leader is Ready.

use std::collections::BTreeSet;

use crate::cluster::objects::PodTemplate;
use crate::cluster::objects::{Lease, Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::WaitCondition;
use crate::document::models::ModelCount;
use crate::gpustack::components::{COMPONENT_LABEL, ComponentId, PART_OF_LABEL};
use crate::gpustack::models::{self as gpustack, MODEL_KIND};
use crate::kubernetes::patience;
use crate::kubernetes::startup::{self, StartupRange};
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::kubernetes::{health, leases, readiness};

use super::models::{self, ModelPods, ReadyCount};

/// The load of a model of GPUStack, which no object shows. The range is from vllm-project/vllm#2253
/// and #1276.
const MODEL_LOAD: StartupRange = StartupRange { min: 2 * 60, max: 50 * 60 };

/// The default of client-go's users.
const DEFAULT_LEASE_SECONDS: i64 = 15;

/// The replicas of a workload, or of one role of a model.
pub(crate) struct Replicas<'a> {
    snapshot: &'a Snapshot,
    pub key: WorkloadKey,
    pub role: Option<&'a str>,
    pod: &'a Pod,
    model: Option<ModelPods<'a>>,
}

/// The signal that a workload has its replicas back.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    ReadyPods,
    /// One pod is Ready.
    Leader,
    /// A field of its resource has this value.
    Status(ReadyCount),
    /// Its engines answer. The pods have no probe, so they are Ready before the model has loaded.
    Engines,
}

/// The election of a workload of which only the leader is Ready.
pub(crate) struct LeaderOnly<'a> {
    lease: Option<&'a Lease>,
    /// Whether the application is known to work like that. Otherwise its standbys may be stuck.
    pub is_known: bool,
}

/// Returns whether requests reach a pod, as far as objects show.
pub(crate) fn answers(snapshot: &Snapshot, pod: &Pod) -> bool {
    health::is_serving(snapshot, pod) && !gpustack::is_cut_off(snapshot, pod)
}

/// Returns the workload or the model that a pod serves for.
pub(crate) fn workload_of(snapshot: &Snapshot, pod: &Pod) -> Option<WorkloadKey> {
    match gpustack::name_and_role(snapshot, pod) {
        Some((name, _)) => Some(WorkloadKey::new(MODEL_KIND, &pod.metadata.namespace, name)),
        None => models::reported_workload(pod).or_else(|| workloads::workload_key(snapshot, pod)),
    }
}

/// Estimates the start of a replica, from the groups of its model or else from its peers.
pub(crate) fn startup_of<'p>(
    snapshot: &Snapshot,
    model: Option<(&ModelPods<'_>, Option<&str>)>,
    peers: impl IntoIterator<Item = &'p Pod>,
) -> Option<StartupRange> {
    match model {
        Some((model, _)) if model.pods().any(gpustack::is_made_by_gpustack) => Some(MODEL_LOAD),
        Some((model, role)) => model.startup(snapshot, role),
        None => startup::estimate(snapshot, peers),
    }
}

/// Returns the timeout of a wait for these workloads: twice the slowest start, and at least 10 minutes.
/// A rollout may start one pod after the other.
pub(crate) fn wait_minutes<'k>(
    snapshot: &Snapshot,
    keys: impl IntoIterator<Item = &'k WorkloadKey>,
    condition: WaitCondition,
) -> u32 {
    let seconds = |key| {
        let pods = workloads::pods_of(snapshot, key);
        let starts = if condition == WaitCondition::RolledOut {
            u32::try_from(pods.len()).ok()?
        } else {
            1
        };
        Some(Replicas::of(snapshot, pods.first()?)?.startup()?.max.saturating_mul(starts + 1))
    };
    keys.into_iter().filter_map(seconds).max().unwrap_or(0).div_ceil(600).max(1) * 10
}

impl<'a> Replicas<'a> {
    pub(crate) fn of(snapshot: &'a Snapshot, pod: &'a Pod) -> Option<Self> {
        let model = ModelPods::of(snapshot, pod);
        let role = model.as_ref().and_then(|model| model.role_of(pod));
        Some(Self { snapshot, key: workload_of(snapshot, pod)?, role, pod, model })
    }

    /// Returns each of GPUStack's models and roles that has one of these pods.
    pub(crate) fn of_gpustack(
        snapshot: &'a Snapshot,
        pods: impl IntoIterator<Item = &'a Pod>,
    ) -> Vec<Self> {
        let mut seen = BTreeSet::new();
        let distinct = pods.into_iter().filter(|pod| {
            replica_set::is_active(pod)
                && gpustack::parse_model_pod(pod)
                    .is_some_and(|parsed| seen.insert((pod.key().0, parsed.model)))
        });
        distinct.filter_map(|pod| Self::of(snapshot, pod)).collect()
    }

    /// Returns the pods of each replica that answers.
    pub(crate) fn answering(&self) -> Vec<Vec<&'a Pod>> {
        self.complete(|pod| answers(self.snapshot, pod))
    }

    /// Returns the pods of each replica whose pods are all up.
    pub(crate) fn complete(&self, is_up: impl Fn(&'a Pod) -> bool) -> Vec<Vec<&'a Pod>> {
        match &self.model {
            Some(model) => model
                .serving_groups(self.role, is_up)
                .iter()
                .map(|group| group.pods.clone())
                .collect(),
            None => workloads::pods_of(self.snapshot, &self.key)
                .into_iter()
                .filter(|pod| is_up(pod))
                .map(|pod| vec![pod])
                .collect(),
        }
    }

    /// Returns `None` if no pod shows how long a start takes.
    pub(crate) fn startup(&self) -> Option<StartupRange> {
        let model = self.model.as_ref().map(|model| (model, self.role));
        startup_of(self.snapshot, model, self.answering().into_iter().flatten())
    }

    /// Returns the argument of [`Wait::Engines`] for the replicas that answer now.
    pub(crate) fn model_count(&self) -> ModelCount {
        ModelCount {
            namespace: self.key.namespace.clone(),
            model: gpustack::parse_model_pod(self.pod)
                .map_or(self.key.name.as_str(), |parsed| parsed.model)
                .to_owned(),
            replicas: self.answering().len(),
            has_answered: false,
        }
    }

    pub(crate) fn wait(&self) -> Wait {
        if gpustack::is_made_by_gpustack(self.pod) {
            Wait::Engines
        } else if let Some(count) =
            self.model.as_ref().and_then(|model| model.ready_count(self.pod))
        {
            Wait::Status(count)
        } else if LeaderOnly::of(self.snapshot, &self.key).is_some() {
            Wait::Leader
        } else {
            Wait::ReadyPods
        }
    }
}

impl<'a> LeaderOnly<'a> {
    /// Returns `None` if several pods of the workload can be Ready.
    pub(crate) fn of(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<Self> {
        let is_known = workloads::pod_template(snapshot, key)
            .is_some_and(|template| has_unready_standbys(key, template));
        if !is_known && snapshot.leases.loaded_in_namespace(&key.namespace).is_empty() {
            return None;
        }
        let mut pods = workloads::pods_of(snapshot, key);
        pods.retain(|pod| replica_set::is_active(pod));
        let lease = readiness::lease_needed_for_readiness(snapshot, &pods);
        if is_known {
            return (pods.iter().filter(|pod| health::is_serving(snapshot, pod)).count() <= 1)
                .then_some(Self { lease, is_known });
        }

        let lease = Some(lease?);
        let are_starting = pods
            .iter()
            .filter(|pod| !health::has_worked(pod))
            .all(|pod| patience::is_overdue(snapshot, pod) == Some(false));
        // The standbys of GPUStack's components are Ready.
        let component = snapshot
            .deployments
            .find(&key.namespace, &key.name)
            .and_then(ComponentId::from_deployment);
        (!are_starting && component.is_none()).then_some(Self { lease, is_known })
    }

    /// Returns the election that a new pod of a rollout has to win in order to become Ready.
    pub(crate) fn in_rollout(
        snapshot: &'a Snapshot,
        key: &WorkloadKey,
        [old, new]: [&PodTemplate; 2],
        replicas: i64,
    ) -> Option<Self> {
        match [old, new].map(|template| has_unready_standbys(key, template)) {
            [false, false] => Self::of(snapshot, key),
            [true, false] => None,
            _ if startup::is_ready_once_started(&new.spec) => None,
            [true, true] => Self::of(snapshot, key),
            // No old pod holds the Lease, so the first new one leads.
            [false, true] => (replicas > 1).then_some(Self { lease: None, is_known: true }),
        }
    }

    pub(crate) fn lease_name(&self) -> Option<&'a str> {
        Some(&self.lease?.metadata.name)
    }

    /// Returns the most seconds until a standby leads, if the leader stops without a release.
    pub(crate) fn takeover_seconds(&self) -> u32 {
        let duration =
            self.lease.map_or(DEFAULT_LEASE_SECONDS, |lease| lease.spec.lease_duration_seconds);
        u32::try_from(leases::takeover_after_loss(duration, leases::DEFAULT_RETRY_SECONDS)[1])
            .unwrap_or(u32::MAX)
    }
}

/// Recognizes the leader of GPUStack's KV cache (gpustack/gpustack-operator: `docs/modules/kv-cache/leader.md`),
/// and an endpoint picker with an election (kubernetes-sigs/gateway-api-inference-extension#1619).
fn has_unready_standbys(key: &WorkloadKey, template: &PodTemplate) -> bool {
    if key.kind != WorkloadKind::Deployment {
        return false;
    }
    let label = |name| template.metadata.labels.get_str(name);
    let is_cache = label("app.kubernetes.io/name") == Some("kv-cache-backend")
        || label(PART_OF_LABEL) == Some("gpustack-operator-worker")
            && label(COMPONENT_LABEL) != Some("operator");
    let mut arguments = template.spec.containers.iter().flat_map(|container| container.args.iter());
    is_cache && key.name.ends_with("-leader")
        || arguments
            .any(|argument| argument.trim_end_matches("=true") == "--ha-enable-leader-election")
}
