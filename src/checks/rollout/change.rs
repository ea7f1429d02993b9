//! The input of `rollout-preflight`.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::change_lookups::{HelmOptions, Rejection};
use crate::cluster::objects::{PodTemplate, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::Finding;
use crate::document::gap::Gap;
use crate::document::rollout::ChangeSummary;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::{Replaces, Rollout};

/// A change that the API server has stored, and that the controllers have yet to roll out.
#[derive(Debug, Default)]
pub(crate) struct Change {
    pub snapshot: Snapshot,
    pub rollouts: Vec<Rollout>,
    /// The workloads whose template stays the same.
    pub unchanged: Vec<WorkloadKey>,
    /// The objects that the API server rejects, with its message.
    pub rejected: Vec<(WorkloadKey, Rejection)>,
    /// The workloads that cannot create their additional replicas, with the reason.
    pub not_created: Vec<(WorkloadKey, String)>,
    pub effects: SideEffects,
    pub gaps: BTreeSet<Gap>,
    /// `None` without `--with`.
    pub summary: Option<ChangeSummary>,
}

impl Change {
    /// Returns the change that leaves a cluster as it is.
    pub(crate) fn none(snapshot: &Snapshot) -> Self {
        Self { snapshot: snapshot.clone(), ..Self::default() }
    }

    /// Adds a restart of each workload, unless the change replaces its pods anyway.
    pub(crate) fn restart(&mut self, keys: Vec<WorkloadKey>) {
        let mut left: BTreeSet<WorkloadKey> = keys.iter().cloned().collect();
        self.unchanged.retain(|key| !left.contains(key));
        for rollout in &mut self.rollouts {
            if left.remove(&rollout.key()) {
                rollout.replaces = Replaces::All;
            }
        }
        for key in keys {
            if left.remove(&key) {
                self.rollouts.extend(Rollout::restart(&self.snapshot, &key));
            }
        }
    }
}

/// The effects of a change other than its rollouts.
#[derive(Debug, Default)]
pub(crate) struct SideEffects {
    /// The deleted objects that something may depend on.
    pub deletions: Vec<Deletion>,
    pub lowered: Vec<LoweredReplicas>,
    pub hooks: Vec<Hook>,
    /// The changed custom resources that run pods.
    pub custom: Vec<Unsimulated>,
    pub deployers: Vec<Deployer>,
    /// The objects at which a sync of Argo CD stalls, each with the reason.
    pub stalled_waves: Vec<(WorkloadKey, String)>,
    pub late_writes: Vec<LateWrite>,
    /// The webhook configurations that get another `caBundle`.
    pub new_bundles: Vec<String>,
    pub releases: Vec<HelmRun>,
    /// The findings about changed fields that need no simulation.
    pub findings: Vec<Finding>,
    /// The changed cluster with its new webhooks and APIs, which the rollouts do not see.
    pub configured: Snapshot,
}

/// A change of a custom resource whose effect on its pods is not simulated.
#[derive(Debug)]
pub(crate) struct Unsimulated {
    pub key: WorkloadKey,
    /// The field that is not simulated, if others of its kind are.
    pub field: Option<String>,
}

#[derive(Debug)]
pub(crate) struct Deletion {
    pub key: WorkloadKey,
    pub cause: DeletionCause,
    pub usage: Usage,
    pub deleter: Deleter,
}

/// The program that applies a change, and so decides what spares an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Deleter {
    Helm,
    ArgoCd,
    Flux,
}

impl Deleter {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Helm => "Helm",
            Self::ArgoCd => "Argo CD",
            Self::Flux => "Flux",
        }
    }

    /// Returns the annotation with which an object survives its removal from the manifests.
    pub(super) const fn keep_annotation(self) -> &'static str {
        match self {
            Self::Helm => "helm.sh/resource-policy=keep",
            Self::ArgoCd => "argocd.argoproj.io/sync-options=Prune=false",
            Self::Flux => "kustomize.toolkit.fluxcd.io/prune=disabled",
        }
    }
}

/// A resource of Argo CD or Flux that deploys other manifests after a change.
#[derive(Debug)]
pub(crate) struct Deployer {
    pub key: WorkloadKey,
    pub message: String,
    /// The way to a prediction for those manifests.
    pub step: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DeletionCause {
    /// A release drops it, an application prunes it, or a command deletes it.
    Requested,
    /// It is a hook that is deleted after its phase.
    AfterHook,
    /// It is a hook that is deleted and created again.
    Recreated,
    /// It goes with this namespace, definition or owner.
    With(WorkloadKey),
    /// Only this key of a Secret or a ConfigMap is deleted.
    Key(String),
    /// It is the claim of a pod that a StatefulSet with `whenScaled: Delete` removes.
    ScaleDown,
    /// A force option of Argo CD or Flux deletes it, and creates it again.
    Forced,
    /// The same, but the new object is rejected.
    ForcedAndRejected,
}

impl DeletionCause {
    pub(crate) const fn is_recreation(&self) -> bool {
        matches!(self, Self::Recreated | Self::Forced)
    }
}

/// The dependents of a deleted object.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Usage {
    /// It is a workload or a claim, so the snapshot shows that.
    Simulated,
    /// It is a Namespace or a definition.
    Container,
    /// The next pods of these workloads need it.
    NeededBy(BTreeSet<WorkloadKey>),
    /// Its deletion has this consequence.
    Other(String),
}

/// Replicas that a change lowers.
#[derive(Debug)]
pub(crate) struct LoweredReplicas {
    pub key: WorkloadKey,
    pub from: i64,
    pub to: i64,
    pub cause: LoweringCause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LoweringCause {
    /// The new manifest omits `replicas`.
    Omitted,
    OverwritesAutoscaler,
    AutoscalerMaximum,
    /// The upgrade drops values of its release, so the number is probably the chart's default.
    DroppedValues,
    Requested,
}

/// A Job or a Pod that an upgrade creates and waits for.
#[derive(Debug)]
pub(crate) struct Hook {
    pub key: WorkloadKey,
    pub labels: StringMap,
    pub template: PodTemplate,
    /// Whether it runs before the ordinary objects are applied.
    pub runs_first: bool,
    /// The clause that says which Secret or ConfigMap its pod lacks.
    pub missing: Option<String>,
    /// The cluster at the time when it is created.
    pub cluster: Snapshot,
}

/// An object that Helm writes after the workloads.
#[derive(Debug)]
pub(crate) struct LateWrite {
    pub key: WorkloadKey,
    pub api_version: String,
    pub labels: StringMap,
    /// `None` if that is not known.
    pub exists: Option<bool>,
    /// Whether webhook configurations take their turn in alphabetical order, as in Helm 3.
    pub is_sorted_by_kind: bool,
}

/// The real run of a `helm upgrade`.
#[derive(Debug)]
pub(crate) struct HelmRun {
    pub options: HelmOptions,
    pub is_install: bool,
    pub awaited: BTreeMap<WorkloadKey, Awaited>,
}

/// An object that Helm waits for.
#[derive(Debug)]
pub(crate) enum Awaited {
    /// The values are in seconds. Only a Deployment has a progress deadline.
    Workload {
        min_ready: u32,
        progress_deadline: Option<u32>,
    },
    /// A claim that never binds, with the reason.
    UnboundClaim(&'static str),
    /// A Service that must have the address of its load balancer.
    LoadBalancer,
    Job,
}
