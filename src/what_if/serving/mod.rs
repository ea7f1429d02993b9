//! Predicts what the operators of three serving resources do about a change.
//!
//! Each module compares a resource before and after, and returns the edits of its Deployments or
//! the rollout of its groups. Only listed fields are simulated. Any other is named, and reported as
//! `change-not-simulated`.

mod fields;
mod inference_service;
mod leader_worker_set;
mod ray_service;

use serde_json::Value;

use crate::checks::change::Before;
use crate::cluster::change_lookups::ObjectId;
use crate::cluster::objects::{Deployment, Meta, from_json};
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::document::gap::Gap;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::ObjectEdit;
use crate::simulation::rollout::{Rollout, Workload};

use super::manifest::Manifests;

/// Largest number of new pods of a resource that is simulated.
const MAX_PODS: i64 = 1000;

/// An operator's response to a change of its resource.
#[derive(Debug, Default)]
pub(super) struct Reaction {
    /// The objects that it edits, each with whether that restarts its pods.
    pub edits: Vec<(ObjectEdit, bool)>,
    pub rollout: Option<Rollout>,
    /// A changed field whose effect is not simulated.
    pub unsimulated: Option<String>,
    pub gap: Option<Gap>,
    pub assumption: Option<Assumption>,
}

impl Reaction {
    fn unsimulated(field: impl Into<String>) -> Self {
        Self { unsimulated: Some(field.into()), ..Self::default() }
    }
}

/// A resource before and after a change.
struct Update<'a> {
    snapshot: &'a Snapshot,
    id: ObjectId,
    old: &'a Value,
    new: &'a Value,
    /// Whether a field that only `old` has is removed. Otherwise the apply may keep it.
    shows_removals: bool,
}

type Predictor = fn(&Update<'_>) -> Option<Reaction>;

fn predictor(id: &ObjectId) -> Option<Predictor> {
    match (id.group.as_str(), id.kind.as_str()) {
        ("serving.kserve.io", "InferenceService") => Some(inference_service::predict),
        ("leaderworkerset.x-k8s.io", "LeaderWorkerSet") => Some(leader_worker_set::predict),
        ("ray.io", "RayService") => Some(ray_service::predict),
        _ => None,
    }
}

pub(super) fn is_serving_resource(id: &ObjectId) -> bool {
    predictor(id).is_some()
}

/// Returns the reaction to a manifest, or `None` if its kind, its mode or its old state rules out a
/// prediction.
pub(super) fn predict(
    manifests: &Manifests,
    snapshot: &Snapshot,
    manifest: &Value,
) -> Option<Reaction> {
    let id = ObjectId::of(manifest);
    let predict = predictor(&id)?;
    let Before::Whole(old) = manifests.before(snapshot, manifest) else { return None };
    if manifests.is_recreated(manifest) {
        return None;
    }
    let stored = manifests.stored(snapshot, manifest);
    let shows_removals = stored.is_some() || manifests.previous_manifest(manifest).is_some();
    predict(&Update { snapshot, id, old: &old, new: stored.unwrap_or(manifest), shows_removals })
}

/// Returns the predictors that an upgrade of KServe restarts. Version 0.17 adds a variable to each
/// (kserve/kserve be2cb412f).
pub(super) fn restarted_by_upgrade(before: &Snapshot, after: &Snapshot) -> Vec<WorkloadKey> {
    if !matches!((kserve_minor(before), kserve_minor(after)), (Some(..17), Some(17..))) {
        return Vec::new();
    }
    let predictors = after.deployments.loaded().iter().filter(|Deployment { metadata, .. }| {
        metadata.controller().is_some_and(|owner| owner.group() == "serving.kserve.io")
            && metadata.labels.get_str("component") == Some("predictor")
    });
    predictors.map(WorkloadKey::from_deployment).collect()
}

fn kserve_minor(snapshot: &Snapshot) -> Option<u32> {
    let mut containers = snapshot
        .deployments
        .loaded()
        .iter()
        .flat_map(|deployment| &deployment.spec.template.spec.containers);
    containers.find_map(|container| {
        container.image.split_once("kserve-controller:v0.")?.1.split('.').next()?.parse().ok()
    })
}

impl Update<'_> {
    fn metadata(&self) -> Meta {
        let mut meta = Meta::default();
        (meta.namespace, meta.name) = (self.id.namespace.clone().into(), self.id.name.clone());
        meta.labels = from_json(&self.new["metadata"]["labels"]).unwrap_or_default();
        meta
    }

    /// Builds the rollout of a Deployment from one pod template to another. `old` may be null.
    fn template_rollout(&self, old: &Value, new: &Value) -> Option<Rollout> {
        let deployment = |template: &Value| {
            let mut deployment = Deployment { metadata: self.metadata(), ..Deployment::default() };
            deployment.spec.template = from_json(template).ok()?;
            (!deployment.spec.template.spec.containers.is_empty())
                .then_some(Workload::Deployment(deployment))
        };
        Some(Rollout::update(deployment(old), deployment(new)?))
    }
}
