//! What controllers and the scheduler make of changed objects.

use std::collections::BTreeSet;

use typed_arena::Arena;

use crate::checks;
use crate::cluster::ids::PodId;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{OwnerReference, Pod, PodTemplate, ReplicaSet};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::creation;
use crate::kubernetes::workloads::{self, WorkloadKey, job, replica_set, stateful_set};
use crate::remediation::{admitted, altered, replicas};
use crate::simulation::before::Before;

use super::edit::Edit;
use super::{rollout, scale_down};

/// Makes the changes, and lets the cluster come to rest. What is left to chance is chosen anew for
/// each `draw`.
///
/// # Errors
/// What cannot be simulated.
pub fn react(old: Snapshot, edits: Vec<Edit>, draw: usize) -> Result<Snapshot, String> {
    if edits.is_empty() {
        return Ok(old);
    }
    let mut touched = touched(&old, &edits);
    let mut new = old.clone();
    for edit in edits {
        match edit.object {
            Some(object) => new
                .objects
                .store(edit.kind, object)
                .map_err(|error| format!("{} {}: {error}", edit.kind.info().kind, edit.name))?,
            None => new.objects.remove(edit.kind, &edit.namespace, &edit.name),
        }
        if edit.kind == Kind::HorizontalPodAutoscaler {
            touched.extend(within_bounds(&mut new, &edit.namespace, &edit.name));
        }
    }
    drop_pods_of_missing_nodes(&mut new);
    for key in &touched {
        run_as_many_as_desired(&old, &mut new, key, draw)?;
    }
    let mut new = at_rest(new, draw)?;
    touched.iter().try_for_each(|key| rollout::finished(&old, &new, key))?;
    elect(&old, &mut new);
    Ok(new)
}

/// Hands leases of pods that are gone to another Ready pod of their workload.
fn elect(old: &Snapshot, new: &mut Snapshot) {
    let mut held = Vec::new();
    for lease in new.leases.seen() {
        let (namespace, identity) = (&lease.metadata.namespace, &lease.spec.holder_identity);
        let name = identity.split_once('_').map_or(identity.as_str(), |(name, _)| name);
        let gone =
            old.pods.find(namespace, name).filter(|_| new.pods.find(namespace, name).is_none());
        let Some(workload) = gone.and_then(|pod| workloads::key(old, pod)) else { continue };
        let mut pods = new.pods.seen_in(namespace).filter(|pod| pod.ready());
        if let Some(next) = pods.find(|pod| workloads::key(new, pod).as_ref() == Some(&workload)) {
            let mut lease = lease.clone();
            lease.spec.holder_identity = identity.replacen(name, &next.metadata.name, 1);
            held.push(lease);
        }
    }
    new.objects.leases.exchange(held);
}

/// The workloads whose controllers have something to do.
fn touched(old: &Snapshot, edits: &[Edit]) -> BTreeSet<WorkloadKey> {
    let mut touched = BTreeSet::new();
    for edit in edits {
        let info = edit.kind.info();
        match edit.kind {
            Kind::Deployment
            | Kind::StatefulSet
            | Kind::ReplicaSet
            | Kind::ReplicationController
            | Kind::Job => {
                touched.insert(WorkloadKey {
                    kind: info.kind.to_owned(),
                    namespace: edit.namespace.clone(),
                    name: edit.name.clone(),
                });
            }
            Kind::Pod if edit.object.is_none() => {
                let pod = old.pods.find(&edit.namespace, &edit.name);
                touched.extend(pod.and_then(|pod| workloads::key(old, pod)));
            }
            Kind::Node if edit.object.is_none() => {
                let pods = old.pods.seen_on(&edit.name);
                touched.extend(pods.filter_map(|pod| workloads::key(old, pod)));
            }
            _ => {}
        }
    }
    touched.retain(|key| key.kind != "DaemonSet");
    touched
}

/// Sets the replicas that an autoscaler's new bounds allow; gives its workload.
fn within_bounds(new: &mut Snapshot, namespace: &str, name: &str) -> Option<WorkloadKey> {
    let scaler = new.autoscalers.find(namespace, name)?.clone();
    let target = scaler.spec.scale_target_ref;
    let key = WorkloadKey { kind: target.kind, namespace: namespace.to_owned(), name: target.name };
    let now = replicas::desired(new, &key)?;
    let least = scaler.spec.min_replicas.unwrap_or(1);
    let allowed = now.clamp(least, scaler.spec.max_replicas.max(least));
    set_replicas(new, &key, allowed);
    Some(key)
}

fn set_replicas(new: &mut Snapshot, key: &WorkloadKey, replicas: i64) {
    let (namespace, name) = (&key.namespace, &key.name);
    match key.kind.as_str() {
        "Deployment" => {
            if let Some(mut it) = new.deployments.find(namespace, name).cloned() {
                it.spec.replicas = Some(replicas);
                new.objects.deployments.store(it);
            }
        }
        "StatefulSet" => {
            if let Some(mut it) = new.stateful_sets.find(namespace, name).cloned() {
                it.spec.replicas = Some(replicas);
                new.objects.stateful_sets.store(it);
            }
        }
        _ => {}
    }
}

fn drop_pods_of_missing_nodes(new: &mut Snapshot) {
    let orphaned = |pod: &Pod| pod.node().is_some_and(|node| new.nodes.find("", node).is_none());
    let gone: Vec<PodId> = new.pods.seen().ids().filter(|at| orphaned(new.pods.at(*at))).collect();
    if !gone.is_empty() && !new.nodes.seen().is_empty() {
        new.objects.pods.exchange(gone, Vec::new());
    }
}

/// How many pods the controller runs.
fn desired(new: &Snapshot, key: &WorkloadKey) -> i64 {
    match new.jobs.find(&key.namespace, &key.name).filter(|_| key.kind == "Job") {
        Some(job) if job.spec.suspend => 0,
        Some(job) => job::wanted(job).unwrap_or(1),
        None => replicas::desired(new, key).unwrap_or(0),
    }
}

/// Creates and deletes pods of a workload, as its controller does; all of them where its template
/// has changed.
fn run_as_many_as_desired(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    draw: usize,
) -> Result<(), String> {
    let set = old.replica_sets.find(&key.namespace, &key.name).filter(|_| key.kind == "ReplicaSet");
    if let Some(owner) = set.and_then(|set| set.metadata.controller()) {
        return Err(format!(
            "{} {} writes its ReplicaSets back: change that",
            owner.kind, owner.name
        ));
    }
    if let Some(scaler) = checks::autoscaler(new, key)
        && desired(new, key)
            != desired(old, key)
                .clamp(scaler.spec.min_replicas.unwrap_or(1), scaler.spec.max_replicas)
    {
        return Err(format!(
            "hpa {} sets the replicas: patch its minReplicas",
            scaler.metadata.name
        ));
    }
    let of_workload = |snapshot: &Snapshot| -> Vec<PodId> {
        let is_one = |at: &PodId| {
            let pod = snapshot.pods.at(*at);
            replica_set::active(pod) && workloads::key(old, pod).as_ref() == Some(key)
        };
        snapshot.pods.seen_in(&key.namespace).ids().filter(is_one).collect()
    };
    let now = of_workload(new);
    let Some(template) = replicas::template(new, key).cloned() else {
        new.objects.pods.exchange(now, Vec::new());
        return Ok(());
    };
    let rolled = rollout::replaces_pods(old, new, key);
    if rolled {
        rollout::can_begin(new, key, &now)?;
    }
    let model = of_workload(old).first().map(|at| old.pods.at(*at).clone()).filter(|_| !rolled);
    let kept: Vec<PodId> = match rolled {
        true => Vec::new(),
        false => scale_down::kept(new, key, &now, desired(new, key), draw),
    };
    let gone: Vec<PodId> = now.iter().copied().filter(|at| !kept.contains(at)).collect();
    let owner = owner(new, key, &template, model.as_ref());
    let taken: BTreeSet<&str> =
        kept.iter().map(|at| new.pods.at(*at).metadata.name.as_str()).collect();
    let names = names(new, key, &owner.name);
    let free = names.filter(|name| !taken.contains(name.as_str()));
    let missing = usize::try_from(desired(new, key)).unwrap_or(0).saturating_sub(kept.len());
    let made: Vec<Pod> = free
        .take(missing)
        .map(|name| match &model {
            Some(model) => replicas::another(new, model, name),
            None => first(new, key, &template, &owner, name),
        })
        .map(|pod| with_own_claims(new, key, pod))
        .collect();
    if let Some(pod) = made.first() {
        // What a quota has counted of the workload makes room for as many.
        let more = checks::count(kept.len() + made.len()) - checks::count(of_workload(old).len());
        replicas::within_quotas(new, key, pod, more.max(0))?;
        admitted::another_pod(new, pod)?;
    }
    new.objects.pods.exchange(gone, Vec::new());
    made.into_iter().for_each(|pod| new.objects.pods.store(pod));
    Ok(())
}

/// What owns the pods: of a Deployment its ReplicaSet, a new one for a new template.
fn owner(
    new: &mut Snapshot,
    key: &WorkloadKey,
    template: &PodTemplate,
    model: Option<&Pod>,
) -> OwnerReference {
    if let Some(owner) = model.and_then(|model| model.metadata.controller()) {
        if let Some(mut set) = new.replica_sets.find(&key.namespace, &owner.name).cloned() {
            set.spec.replicas = Some(desired(new, key));
            new.objects.replica_sets.store(set);
        }
        return owner.clone();
    }
    let reference = |kind: &str, name: &str, uid: &str| OwnerReference {
        api_version: if kind == "Job" { "batch/v1" } else { "apps/v1" }.to_owned(),
        kind: kind.to_owned(),
        name: name.to_owned(),
        uid: uid.to_owned(),
        controller: true,
    };
    let deployment = new.deployments.find(&key.namespace, &key.name).cloned();
    let Some(deployment) = deployment.filter(|_| key.kind == "Deployment") else {
        return reference(&key.kind, &key.name, "");
    };
    let above = reference("Deployment", &key.name, &deployment.metadata.uid);
    for set in new.replica_sets.seen_in(&key.namespace).to_vec() {
        if set.metadata.controller().is_some_and(|owner| owner.name == above.name) {
            let mut set = set;
            set.spec.replicas = Some(0);
            new.objects.replica_sets.store(set);
        }
    }
    let mut set = ReplicaSet::default();
    set.metadata.namespace = deployment.metadata.namespace.clone();
    set.metadata.name = format!("{}-new", key.name);
    set.metadata.labels = template.metadata.labels.clone();
    set.metadata.owner_references = Shared::new(vec![above]);
    set.spec.replicas = deployment.spec.replicas;
    set.spec.template = template.clone();
    let name = set.metadata.name.clone();
    new.objects.replica_sets.store(set);
    reference("ReplicaSet", &name, "")
}

/// Names for pods, which some may have already.
fn names(new: &Snapshot, key: &WorkloadKey, owner: &str) -> impl Iterator<Item = String> + use<> {
    let set = new.stateful_sets.find(&key.namespace, &key.name);
    let start = set.filter(|_| key.kind == "StatefulSet").map(|set| set.spec.ordinals.start);
    let owner = owner.to_owned();
    (0_i64..).map(move |number| match start {
        Some(start) => format!("{owner}-{}", start + number),
        None => format!("{owner}-more-{number}"),
    })
}

/// The first pod of a template.
fn first(
    new: &Snapshot,
    key: &WorkloadKey,
    template: &PodTemplate,
    owner: &OwnerReference,
    name: String,
) -> Pod {
    let mut pod = Pod::default();
    pod.metadata.name = name;
    pod.metadata.namespace = key.namespace.clone().into();
    pod.metadata.labels = template.metadata.labels.clone();
    pod.metadata.owner_references = Shared::new(vec![owner.clone()]);
    pod.spec = Pod::asks(creation::admitted(new, &key.namespace, &template.spec), "");
    pod.status.phase = "Pending".to_owned().into();
    pod
}

/// A pod of a StatefulSet with the claims of its own name.
fn with_own_claims(new: &Snapshot, key: &WorkloadKey, mut pod: Pod) -> Pod {
    let set = new.stateful_sets.find(&key.namespace, &key.name);
    if let Some(set) = set.filter(|_| key.kind == "StatefulSet") {
        let mut spec = (*pod.spec).clone();
        stateful_set::add_claims(set, &pod.metadata.name, &mut spec);
        pod.spec = Pod::asks(spec, "");
    }
    pod
}

/// The scheduler places what waits, and budgets are counted anew.
fn at_rest(snapshot: Snapshot, draw: usize) -> Result<Snapshot, String> {
    let arena = Arena::new();
    let before = Before::new(arena.alloc(snapshot));
    let before = altered::strangers_placed(before, &arena, draw);
    let (before, preempts) = altered::settled(before, &arena, draw);
    if preempts {
        return Err("new pods preempt others, which is not simulated".to_owned());
    }
    let mut snapshot = before.snapshot().clone();
    let budgets = snapshot.budgets.seen().iter();
    let budgets = budgets.map(|budget| altered::recounted(&snapshot, budget.clone())).collect();
    snapshot.objects.budgets.exchange(budgets);
    Ok(snapshot)
}
