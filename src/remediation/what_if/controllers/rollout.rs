//! Rolls out a changed pod template (`pkg/controller/deployment/rolling.go`,
//! `pkg/controller/statefulset/stateful_set_control.go`).
//!
//! Each step deletes the old pods that the strategy allows, creates new ones, and schedules them
//! next to the remaining old ones. A rollout that may stall is an error, because treating it as
//! finished would move pods that in fact stay.

use crate::checks;
use crate::cluster::objects::{Deployment, Pod, PodTemplate, from_json};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::surge::{self, Alone, Surge};
use crate::kubernetes::workloads::{self, WorkloadKey, stateful_set};
use crate::remediation::replicas;
use crate::remediation::what_if::validation::comparable;
use crate::simulation::before::Before;

use super::pods::{self, TEMPLATE_HASH};
use super::{desired, scale_down, scheduler};

/// Number of steps after which the remaining pods are replaced at once, to bound the time.
const MAX_STEPS: usize = 12;

const NO_NODE: &str = "not all of its new pods are sure to get a node";

/// Returns whether an edit starts a rollout. `restart` means that it changed a template field that
/// snapshots do not hold.
pub(super) fn starts(old: &Snapshot, new: &Snapshot, key: &WorkloadKey, restart: bool) -> bool {
    let (Some(before), Some(after)) = (replicas::template(old, key), replicas::template(new, key))
    else {
        return false;
    };
    let WorkloadKey { kind, namespace, name } = key;
    let paused =
        |it: &Snapshot| it.deployments.find(namespace, name).is_some_and(|it| it.spec.paused);
    let changed = restart || !same_template(before, after);
    match kind.as_str() {
        "Deployment" if paused(new) => false,
        "Deployment" => changed || paused(old) && has_outdated_pods(old, key, after),
        "StatefulSet" => {
            let set = new.stateful_sets.find(namespace, name);
            changed && set.is_some_and(|set| set.spec.update_strategy.kind != "OnDelete")
        }
        _ => false,
    }
}

/// Compares templates as the API server stores them, ignoring the template hash.
pub(super) fn same_template(one: &PodTemplate, other: &PodTemplate) -> bool {
    let stored = |template: &PodTemplate| {
        let mut json = comparable(&from_json(template).ok()?);
        json_patch::merge(
            &mut json,
            &serde_json::json!({"metadata": {"labels": {TEMPLATE_HASH: null}}}),
        );
        Some(json)
    };
    one == other || stored(one) == stored(other)
}

fn has_outdated_pods(snapshot: &Snapshot, key: &WorkloadKey, template: &PodTemplate) -> bool {
    pods::active(snapshot, snapshot, key).iter().any(|pod| {
        workloads::owner(snapshot, pod).template().is_some_and(|it| !same_template(it, template))
    })
}

/// Replaces all pods of a Deployment or a StatefulSet.
///
/// # Errors
/// Fails if the rollout may stall.
pub(super) fn run(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    seed: usize,
) -> Result<(), String> {
    let Some(template) = replicas::template(new, key).cloned() else { return Ok(()) };
    let outdated = pods::active(old, new, key);
    let wanted = usize::try_from(desired(new, key)).unwrap_or(0);
    let ready_before = outdated.iter().filter(|pod| pod.ready()).count();
    let model = next_pod(new, key, template, &outdated);
    let mut rollout = Rollout { key, model, wanted, outdated, created: Vec::new(), seed };
    let deployment = new.deployments.find(&key.namespace, &key.name).cloned();
    match deployment.filter(|_| key.kind == "Deployment") {
        Some(deployment) => rollout.roll_deployment(new, &deployment)?,
        None => rollout.roll_stateful_set(new)?,
    }
    match rollout.available(new) < ready_before.min(wanted) {
        true => Err(stalls(key, NO_NODE)),
        false => Ok(()),
    }
}

/// Returns a pod of the new revision.
fn next_pod(new: &mut Snapshot, key: &WorkloadKey, template: PodTemplate, outdated: &[Pod]) -> Pod {
    // After a restart, a running pod shows more than the template: what webhooks add to it.
    let unchanged = outdated.iter().find(|pod| {
        let current = workloads::owner(new, pod).template();
        key.kind == "Deployment" && current.is_some_and(|it| same_template(it, &template))
    });
    let copy = unchanged.map(|pod| pods::like(new, pod));
    let (owner, template) = pods::new_revision(new, key, template);
    let mut pod = pods::from_template(new, key, &template, owner);
    if let Some(copy) = copy {
        pod.spec = copy.spec;
        for (label, value) in copy.metadata.labels.iter().filter(|(it, _)| *it != TEMPLATE_HASH) {
            pod.metadata.labels.insert(label.clone(), value.clone());
        }
    }
    pod
}

/// A rollout in progress.
struct Rollout<'a> {
    key: &'a WorkloadKey,
    /// A pod of the new revision.
    model: Pod,
    wanted: usize,
    /// The old pods that still run.
    outdated: Vec<Pod>,
    /// The names of the new pods.
    created: Vec<String>,
    seed: usize,
}

impl Rollout<'_> {
    fn roll_deployment(
        &mut self,
        new: &mut Snapshot,
        deployment: &Deployment,
    ) -> Result<(), String> {
        self.check_surge(new, deployment)?;
        // `Recreate` is a rolling update in which all pods may be unavailable.
        let count = |number: i64| usize::try_from(number).unwrap_or(0);
        let (surge, unavailable) = surge::fenceposts(deployment)
            .map_or((0, self.wanted), |(surge, unavailable)| (count(surge), count(unavailable)));
        if deployment.spec.strategy.kind == "Recreate" {
            self.require_live_nodes(new)?;
        }
        for step in 0.. {
            let min_available =
                if step < MAX_STEPS { self.wanted.saturating_sub(unavailable) } else { 0 };
            let keep = min_available.saturating_sub(self.available(new));
            let updated = Vec::from_iter(self.updated(new).cloned());
            let deleted =
                scale_down::surplus(new, self.key, &self.outdated, &updated, keep, self.seed);
            self.delete(new, &deleted);
            let max_new = self.wanted.saturating_add(surge).saturating_sub(self.outdated.len());
            let missing = max_new.min(self.wanted).saturating_sub(self.created.len());
            let created = self.create(new, missing)?;
            if self.outdated.is_empty() {
                break;
            }
            if deleted.is_empty() && created == 0 {
                return Err(stalls(self.key, &self.obstacle(new)));
            }
        }
        Ok(())
    }

    /// Replaces one pod at a time, from the highest ordinal down.
    fn roll_stateful_set(&mut self, new: &mut Snapshot) -> Result<(), String> {
        let WorkloadKey { namespace, name, .. } = self.key;
        let Some(set) = new.stateful_sets.find(namespace, name).cloned() else { return Ok(()) };
        let partition = set.spec.update_strategy.rolling_update.partition.unwrap_or(0);
        if partition > 0 && !self.outdated.is_empty() {
            return Err(format!(
                "the rollout of {name} stops at its partition, which is not simulated"
            ));
        }
        let surplus =
            scale_down::surplus(new, self.key, &self.outdated, &[], self.wanted, self.seed);
        self.delete(new, &surplus);
        self.require_live_nodes(new)?;
        let unready = self.outdated.iter().find(|pod| !pod.ready());
        if let Some(pod) = unready.filter(|_| stateful_set::ordered(&set)) {
            return Err(stalls(
                self.key,
                &format!("it waits for {} to be Ready", pod.metadata.name),
            ));
        }
        self.outdated.sort_by_key(|pod| stateful_set::ordinal(&pod.metadata.name));
        for step in 0.. {
            let keep = if step < MAX_STEPS { self.outdated.len().saturating_sub(1) } else { 0 };
            let deleted = self.outdated.split_off(keep);
            self.delete(new, &deleted);
            self.create(new, self.wanted.saturating_sub(keep + self.created.len()))?;
            if self.outdated.is_empty() {
                break;
            }
            if self.available(new) < self.created.len() {
                return Err(stalls(self.key, NO_NODE));
            }
        }
        Ok(())
    }

    /// Fails early, with a precise reason, if the old pods block the first new one.
    fn check_surge(&self, new: &Snapshot, deployment: &Deployment) -> Result<(), String> {
        if self.outdated.is_empty() {
            return Ok(());
        }
        let siblings = Vec::from_iter(&self.outdated);
        match surge::surge(&Before::new(new).placement, &mut Alone::new(new), deployment, &siblings)
        {
            Surge::Stalls(_) => {
                Err(stalls(self.key, "its old pods keep the first new one off every node"))
            }
            Surge::Collides(collision) if collision.certain => {
                Err(stalls(self.key, "its host port is in use on every node"))
            }
            _ => Ok(()),
        }
    }

    /// Fails if an old pod would stay Terminating. Some strategies wait for it forever.
    fn require_live_nodes(&self, new: &Snapshot) -> Result<(), String> {
        match self.outdated.iter().find(|pod| pod.node().is_some() && !new.node_answers(pod)) {
            Some(pod) => {
                Err(stalls(self.key, &format!("no kubelet can stop {}", pod.metadata.name)))
            }
            None => Ok(()),
        }
    }

    fn delete(&mut self, new: &mut Snapshot, deleted: &[Pod]) {
        pods::delete(new, self.key, deleted);
        self.outdated
            .retain(|pod| new.pods.find(&self.key.namespace, &pod.metadata.name).is_some());
    }

    /// Creates up to `missing` pods and runs the scheduler. Returns how many the quotas allowed.
    fn create(&mut self, new: &mut Snapshot, mut missing: usize) -> Result<usize, String> {
        // While old pods remain, a later step frees their quota.
        while let Err(why) =
            replicas::within_quotas(new, self.key, &self.model, checks::count(missing))
        {
            if self.outdated.is_empty() {
                return Err(why);
            }
            missing /= 2;
        }
        let names = pods::create(new, self.key, &self.model, missing)?;
        let created = names.len();
        self.created.extend(names);
        pods::resize_replica_sets(new, self.key);
        if self.updated(new).any(|pod| pod.node().is_none()) {
            scheduler::schedule(new, self.seed)?;
        }
        Ok(created)
    }

    fn updated<'s>(&self, new: &'s Snapshot) -> impl Iterator<Item = &'s Pod> {
        self.created.iter().filter_map(|name| new.pods.find(&self.key.namespace, name))
    }

    fn available(&self, new: &Snapshot) -> usize {
        self.updated(new)
            .filter(|pod| pod.ready() && self.attached_elsewhere(new, pod).is_none())
            .count()
    }

    /// Returns a single-node claim of a new pod that an old pod holds on another node. The scheduler
    /// does not check this, so the new pod gets a node but never starts.
    fn attached_elsewhere<'p>(&self, new: &Snapshot, pod: &'p Pod) -> Option<&'p str> {
        claims(pod).find(|name| {
            let claim = new.claims.find(&self.key.namespace, name);
            let mut holders = self.outdated.iter().filter(|old| claims(old).any(|it| it == *name));
            claim.is_some_and(|it| !it.spec.access_modes.iter().any(|mode| mode.ends_with("Many")))
                && holders.any(|old| old.node().is_some() && old.node() != pod.node())
        })
    }

    /// Explains why no step is possible.
    fn obstacle(&self, new: &Snapshot) -> String {
        let mut scheduled = self.updated(new).filter(|pod| pod.node().is_some());
        if let Some(claim) = scheduled.find_map(|pod| self.attached_elsewhere(new, pod)) {
            return format!("an old pod holds its ReadWriteOnce claim {claim} on another node");
        }
        match replicas::within_quotas(new, self.key, &self.model, 1) {
            Err(why) if self.available(new) == self.created.len() => {
                format!("a new pod is rejected ({why})")
            }
            _ => NO_NODE.to_owned(),
        }
    }
}

fn claims(pod: &Pod) -> impl Iterator<Item = &str> {
    let sources = pod.spec.volumes.iter().flat_map(|volume| &volume.persistent_volume_claim);
    sources.map(|source| source.claim_name.as_str())
}

pub(super) fn stalls(key: &WorkloadKey, why: &str) -> String {
    format!("the rollout of {} may stall, as {why}", key.name)
}
