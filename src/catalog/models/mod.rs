//! The rule for models that need several pods: a model serves while one of its replicas is complete.
//!
//! A *group* is a set of pods that serve only together, such as the hosts of one replica. A *role*,
//! such as prefill or decode, has its own groups, and is reported on its own. Some systems pair
//! roles only within a *set*, so a group also needs a complete group of each other role there.
//! `systems.rs` has the labels of each system.
//!
//! # Add a model system
//!
//! A project that serves one model from several pods. Its pods need no entry if each serves alone.
//!
//! 1. A `const` of type `System` in `systems.rs`, and its place in `SYSTEMS`. Name the labels of
//!    the model, the role and the group, and cite the files that set them. `GROVE` is a short one
//!    to copy. With `ready_in`, name the status field to wait for between two drains.
//! 2. If a custom resource owns the pods, add its operator to `src/catalog/operators/`. Otherwise
//!    nothing is known to replace them.
//! 3. A state in `tests/clusters/` where a replica loses one pod, a choice in `add_model` of
//!    `tests/offline/seeded.rs`, and a row in `docs/models.md`.
//! 4. To predict its rollouts, add a module to `src/what_if/serving/`, and a line to `predictor`
//!    there. List the fields that it simulates, and return any other as `unsimulated`.

pub(crate) mod ray;
mod systems;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::tenants;
use crate::kubernetes::health;
use crate::kubernetes::startup::{self, StartupRange};
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};

use systems::{Counted, ReportedAs, SYSTEMS, System};
pub(crate) use systems::{
    LEADER_WORKER_SET_GROUP, LEADER_WORKER_SET_INDEX, LEADER_WORKER_SET_NAME,
};

/// The place of a pod in its model. An empty field does not apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Member<'a> {
    pub model: &'a str,
    pub set: &'a str,
    pub role: &'a str,
    pub subrole: &'a str,
    pub group: &'a str,
}

/// Pods that serve only together.
#[derive(Clone, Debug)]
pub(crate) struct Group<'a> {
    set: &'a str,
    /// `None` if the model has only one role.
    role: Option<&'a str>,
    pub pods: Vec<&'a Pod>,
    /// The number of its pods that belong to the workload under which the model is reported.
    counted: i64,
    /// Whether one of its pods does not exist.
    lacks_pods: bool,
}

/// The active pods of a model, in groups.
#[derive(Clone, Debug)]
pub struct ModelPods<'a> {
    system: &'static System,
    groups: Vec<Group<'a>>,
    has_several_sets: bool,
}

/// The value that a status field of a model's resource has while its Ready pods are up.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ReadyCount {
    /// The resource as `TYPE/NAME`.
    pub resource: String,
    pub field: String,
    pub count: usize,
}

fn identify(pod: &Pod) -> Option<(&'static System, Member<'_>)> {
    SYSTEMS.iter().find_map(|system| Some((system, system.member(pod)?)))
}

/// Returns whether a pod belongs to a model that may need several.
pub(crate) fn is_member(pod: &Pod) -> bool {
    identify(pod).is_some()
}

/// Returns whether a pod belongs to a KServe predictor with a `workerSpec`, which cannot be scaled.
pub(crate) fn has_one_replica(pod: &Pod) -> bool {
    systems::KSERVE.member(pod).is_some()
}

/// Returns the workload under which a pod's model is reported, if that may not be the pod's own.
pub(crate) fn reported_workload(pod: &Pod) -> Option<WorkloadKey> {
    let (system, member) = identify(pod)?;
    let ReportedAs::Object { kind, suffix } = system.workload else { return None };
    Some(WorkloadKey::new(kind, &pod.metadata.namespace, &format!("{}{suffix}", member.model)))
}

/// Returns the name of the LeaderWorkerSet whose leaders or workers a workload runs.
pub(crate) fn leader_worker_set<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<&'a str> {
    if key.kind != WorkloadKind::StatefulSet {
        return None;
    }
    let set = snapshot.stateful_sets.find(&key.namespace, &key.name)?;
    set.spec.template.metadata.labels.get_str(LEADER_WORKER_SET_NAME)
}

/// Returns the name of a member's role: the subrole if its role has several, and `None` if the
/// whole model has one role.
fn role_name<'a>(member: &Member<'a>, roles: &BTreeSet<(&str, &str)>) -> Option<&'a str> {
    let subroles = roles.iter().filter(|(role, _)| *role == member.role).count();
    let name = if subroles > 1 { member.subrole } else { member.role };
    (roles.len() > 1 && !name.is_empty()).then_some(name)
}

impl<'a> ModelPods<'a> {
    /// Collects the pods of the model that a pod belongs to, or returns `None` if it belongs to none.
    pub(crate) fn of(snapshot: &'a Snapshot, pod: &Pod) -> Option<Self> {
        let (system, own) = identify(pod)?;
        let neighbors = snapshot.pods.loaded_in_namespace(&pod.metadata.namespace).iter();
        let all = neighbors.filter_map(|other| {
            Some((system.member(other).filter(|member| member.model == own.model)?, other))
        });
        let (mut members, ended): (Vec<_>, Vec<_>) =
            all.partition(|(_, pod)| replica_set::is_active(pod));
        let are_groups_guessed = ray::group_workers(snapshot, &mut members);

        let roles = members.iter().map(|(member, _)| (member.role, member.subrole)).collect();
        let is_one_instance = members.iter().any(|(_, pod)| tenants::is_elastic_master(pod));

        let mut by_name: BTreeMap<_, Vec<&Pod>> = BTreeMap::new();
        for (member, pod) in &members {
            let group = if is_one_instance { "" } else { member.group };
            by_name.entry((member.set, role_name(member, &roles), group)).or_default().push(pod);
        }

        let reported = reported_workload(pod);
        let is_reported = |pod: &Pod| workloads::workload_key(snapshot, pod) == reported;
        let counts_all = reported.is_none() || !members.iter().any(|(_, pod)| is_reported(pod));
        let mut sizes: BTreeMap<_, usize> = BTreeMap::new();
        for ((set, role, _), pods) in &by_name {
            for scope in [Some(*set), None] {
                let size = sizes.entry((scope, *role)).or_default();
                *size = pods.len().max(*size);
            }
        }
        let groups = by_name.into_iter().map(|((set, role, group), pods)| {
            // Sets have different sizes while a change reaches one after the other.
            let has_lost_pod = ended.iter().any(|(member, _)| member.group == group);
            let size = sizes[&(if has_lost_pod { None } else { Some(set) }, role)];
            Group {
                set,
                role,
                counted: pods.iter().map(|pod| i64::from(counts_all || is_reported(pod))).sum(),
                lacks_pods: system.has_equal_groups && !are_groups_guessed && pods.len() < size,
                pods,
            }
        });
        let groups: Vec<Group<'a>> = groups.collect();
        let has_several_sets = groups.iter().any(|group| group.set != groups[0].set);
        Some(Self { system, groups, has_several_sets })
    }

    /// Leaves out the unready pods of each role that has no complete group. Its Ready pods may
    /// serve nevertheless, so their loss must not pass as harmless.
    pub(crate) fn assume_ready_pods_serve(mut self, snapshot: &Snapshot) -> Self {
        let serves = |pod: &Pod| health::is_serving(snapshot, pod);
        let complete = self.groups.iter().filter(|group| group.is_complete(serves));
        let serving_roles: BTreeSet<_> = complete.map(|group| group.role).collect();
        for group in self.groups.iter_mut().filter(|group| !serving_roles.contains(&group.role)) {
            let ready: Vec<&Pod> = group.pods.iter().copied().filter(|pod| serves(pod)).collect();
            if !ready.is_empty() && ready.len() < group.pods.len() {
                group.counted = group.counted.clamp(1, i64::try_from(ready.len()).unwrap_or(1));
                group.pods = ready;
            }
            group.lacks_pods = false;
        }
        self
    }

    /// Returns what shows that a pod's model is whole again, or `None` if its system has no such field
    /// or nothing is Ready.
    pub(super) fn ready_count(&self, pod: &Pod) -> Option<ReadyCount> {
        let (member, field) = (self.system.member(pod)?, self.system.ready_field.as_ref()?);
        let is_complete = |group: &&Group<'_>| group.is_complete(health::has_worked);
        let complete = self.groups.iter().filter(is_complete);
        let mut path = field.name.to_owned();
        let count = match field.counts {
            Counted::CompleteGroups => complete.count(),
            Counted::CompleteGroupsByRole { label } => {
                let role = pod.metadata.labels.get_str(label)?;
                path = format!("roles[?(@.name==\"{role}\")].{path}");
                complete
                    .filter(|group| {
                        group
                            .pods
                            .iter()
                            .any(|own| own.metadata.labels.get_str(label) == Some(role))
                    })
                    .count()
            }
            Counted::CompleteSets => {
                let mut sets: BTreeSet<&str> = self.groups.iter().map(|group| group.set).collect();
                for broken in self.groups.iter().filter(|group| !is_complete(group)) {
                    sets.remove(broken.set);
                }
                sets.len()
            }
            Counted::ReadyPodsOfRole(role) => {
                let has_role =
                    |pod: &Pod| self.system.member(pod).is_some_and(|other| other.role == role);
                self.pods().filter(|pod| has_role(pod) && health::has_worked(pod)).count()
            }
        };
        let resource = format!("{}/{}", field.resource, member.model);
        (count > 0).then_some(ReadyCount { resource, field: path, count })
    }

    /// Returns all pods of the model.
    pub(crate) fn pods(&self) -> impl Iterator<Item = &'a Pod> {
        self.groups.iter().flat_map(|group| group.pods.iter().copied())
    }

    pub(crate) fn group_count(&self) -> usize {
        self.groups.len()
    }

    /// Returns the group of one of its active pods.
    pub(crate) fn group_of(&self, pod: &Pod) -> Option<&Group<'a>> {
        self.groups.iter().find(|group| group.pods.iter().any(|own| own.key() == pod.key()))
    }

    /// Returns the role of one of its pods, or `None` if the model has only one.
    pub(crate) fn role_of(&self, pod: &'a Pod) -> Option<&'a str> {
        let member = self.system.member(pod)?;
        let has_role = |name: &&str| self.groups.iter().any(|group| group.role == Some(*name));
        [member.role, member.subrole].into_iter().find(has_role)
    }

    /// Returns whether nothing shows that the model needs a role, such as one of several worker
    /// groups of a Ray cluster.
    pub(crate) fn may_not_need(&self, pod: &'a Pod) -> bool {
        let subrole = self.system.member(pod).map(|member| member.subrole);
        !self.system.declares_roles && self.role_of(pod) == subrole
    }

    /// Returns whether a Ready pod of a role needs other pods in order to serve.
    pub(crate) fn has_groups(&self, role: Option<&str>) -> bool {
        self.has_several_sets && role.is_some()
            || self.groups_of(role).any(|group| group.pods.len() > 1)
    }

    /// Returns the number of pods with which one replica of a role counts.
    pub(crate) fn replica_size(&self, role: Option<&str>) -> i64 {
        self.groups_of(role).map(|group| group.counted).max().unwrap_or(1).max(1)
    }

    fn groups_of(&self, role: Option<&str>) -> impl Iterator<Item = &Group<'a>> {
        self.groups.iter().filter(move |group| group.role == role)
    }

    /// Returns the groups of a role that serve while the pods for which `is_up` holds are up.
    pub(super) fn serving_groups(
        &self,
        role: Option<&str>,
        is_up: impl Fn(&'a Pod) -> bool,
    ) -> Vec<&Group<'a>> {
        let complete: Vec<&Group<'a>> =
            self.groups.iter().filter(|group| group.is_complete(&is_up)).collect();
        let has_partner = |own: &Group<'_>, role| {
            complete.iter().any(|other| other.set == own.set && other.role == role)
        };
        // With a single set, the loss of another role is reported for that role.
        let is_paired = |own: &Group<'_>| {
            !self.has_several_sets || self.groups.iter().all(|other| has_partner(own, other.role))
        };
        complete.iter().copied().filter(|group| group.role == role && is_paired(group)).collect()
    }

    /// Counts the pods of the reported workload in the groups of a role that serve.
    pub(crate) fn count_serving(&self, role: Option<&str>, is_up: impl Fn(&'a Pod) -> bool) -> i64 {
        self.serving_groups(role, is_up).iter().map(|group| group.counted).sum()
    }

    /// Counts the serving pods of all roles, or returns 0 if one role does not serve. Returns
    /// `None` if each pod serves on its own.
    pub(crate) fn count_serving_in_all_roles(
        &self,
        is_up: impl Fn(&'a Pod) -> bool,
    ) -> Option<i64> {
        let roles: BTreeSet<_> = self.groups.iter().map(|group| group.role).collect();
        if roles.len() == 1 && !self.has_groups(None) {
            return None;
        }
        let counts: Vec<i64> = roles.iter().map(|role| self.count_serving(*role, &is_up)).collect();
        Some(if counts.contains(&0) { 0 } else { counts.iter().sum() })
    }

    /// Estimates the start of a group of a role, which ends with that of its slowest pod.
    pub(super) fn startup(&self, snapshot: &Snapshot, role: Option<&str>) -> Option<StartupRange> {
        startup::estimate_groups(snapshot, self.groups_of(role).map(|group| group.pods.as_slice()))
    }
}

impl<'a> Group<'a> {
    fn is_complete(&self, is_up: impl Fn(&'a Pod) -> bool) -> bool {
        !self.lacks_pods && self.pods.iter().all(|pod| is_up(pod))
    }
}

/// Returns the other pods of a pod's group.
pub(crate) fn group_peers<'a>(snapshot: &'a Snapshot, pod: &Pod) -> Vec<&'a Pod> {
    let Some(model) = ModelPods::of(snapshot, pod) else { return Vec::new() };
    let pods = model.group_of(pod).into_iter().flat_map(|group| &group.pods);
    pods.copied().filter(|other| other.key() != pod.key()).collect()
}

/// Returns the other pods of a pod's group, if its operator deletes them when it loses the pod.
pub(crate) fn restarted_with<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> Vec<&'a Pod> {
    if !is_member(pod) || !replica_set::is_active(pod) {
        return Vec::new();
    }
    // GPUStack's operator rebuilds a replica whole, but an elastic one changes its size instead.
    if tenants::model_member(pod).is_some() {
        let peers = group_peers(snapshot, pod);
        let is_elastic =
            peers.iter().chain([&pod]).any(|member| tenants::is_elastic_master(member));
        return if is_elastic { Vec::new() } else { peers };
    }
    match operators::identify_operator(snapshot, pod) {
        Some(operator) if operator.restarts_whole_group() => group_peers(snapshot, pod),
        _ => Vec::new(),
    }
}
