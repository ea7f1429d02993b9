//! Weighs the evidence on whether the API server admits a new pod. A dry run counts most, then the
//! rules, the last creation error, and the pods that run.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use jiff::Timestamp;

use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::admission::AdmissionRequest;
use crate::kubernetes::pod_admission::quota::{self, Quota, QuotaUsage};
use crate::kubernetes::pod_admission::{
    self, AdmissionObstacle, last_attempt, pod_security, policies,
};
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::workloads::{self, Owner, WorkloadKey};

use super::{Cause, NewPod, Stage, requests};

/// The labels with which charts name their release.
const RELEASE_LABELS: [&str; 2] = ["app.kubernetes.io/instance", "release"];

#[derive(Debug, Default)]
pub(crate) struct Admission<'a> {
    pub requests: Vec<(Stage, AdmissionRequest<'a>)>,
    /// The message with which the API server rejects the pod until the cluster is changed.
    pub refusal: Option<String>,
    /// The open questions, each with whether the verdict depends on it. It never does for a
    /// replacement, which is simulated with both answers.
    pub doubts: Vec<(AdmissionObstacle, bool)>,
    /// The quotas that count the pod.
    pub quotas: Vec<Quota<'a>>,
    pub charge: QuotaUsage,
}

/// Returns the part of [`super::assess`] that needs no nodes.
pub(crate) fn admit<'a>(snapshot: &'a Snapshot, new: &NewPod<'a, '_>) -> Admission<'a> {
    let IncomingPod { namespace, spec, .. } = new.pod;
    let mut admission = Admission { requests: requests::chain(new), ..Admission::default() };
    let of_quotas = admission.find_quotas(snapshot, new.pod);
    // No dry run reaches the binding.
    admission.add_policies(snapshot, new, Stage::Binding..=Stage::Binding);
    match new.dry_run {
        Some(CreationResult::Denied(denial)) => {
            return Admission { refusal: Some(denial.message.clone()), ..admission };
        }
        // Any other pod may come with a change that the dry run has not seen.
        Some(_) if new.cause == Cause::Replacement => return admission,
        _ => {}
    }

    admission.add(pod_admission::obstacles(snapshot, namespace, spec), false);
    admission.add(of_quotas, false);
    if new.dry_run.is_none() {
        admission.add(pod_security::obstacle(snapshot, new), new.cause != Cause::Replacement);
        admission.add_policies(snapshot, new, Stage::Workload..=Stage::Creation);
        admission.add(last_creation_error(snapshot, new), false);
    }
    if admission.refusal.is_some() {
        admission.doubts.clear();
    }
    admission
}

/// Returns whether any pod of a cluster may be worth a dry run.
pub(crate) fn has_server_rules(snapshot: &Snapshot) -> bool {
    let mut namespaces = snapshot.namespaces.loaded().iter();
    !snapshot.admission_policy_bindings.loaded().is_empty()
        || !snapshot.mutating_policy_bindings.loaded().is_empty()
        || namespaces.any(|namespace| pod_security::is_enforced(snapshot, &namespace.metadata.name))
}

/// Returns the stages at which something that only the API server can evaluate may refuse a request.
pub(crate) fn stages_to_try(snapshot: &Snapshot, new: &NewPod<'_, '_>) -> BTreeSet<Stage> {
    let requests = requests::chain(new).into_iter().filter(|(stage, request)| {
        *stage <= Stage::Creation && has_policy(&policies::denying_policies(snapshot, request, ""))
    });
    let mut stages: BTreeSet<Stage> = requests.map(|(stage, _)| stage).collect();

    // A webhook may mutate a new template into a pod that violates the level.
    let is_new = !new.keeps_template() && pod_security::is_enforced(snapshot, new.pod.namespace);
    if is_new
        || pod_security::obstacle(snapshot, new).is_some()
        || last_creation_error(snapshot, new).is_some()
    {
        stages.insert(Stage::Creation);
    }
    stages
}

fn has_policy(obstacles: &[AdmissionObstacle]) -> bool {
    obstacles.iter().any(|obstacle| matches!(obstacle, AdmissionObstacle::Undecided { .. }))
}

/// Returns the start of the newest running pod of the workload, or of its release.
fn last_admission(snapshot: &Snapshot, new: &NewPod<'_, '_>) -> Option<Timestamp> {
    let release = RELEASE_LABELS.into_iter().find_map(|key| {
        Some((key, new.workload_labels.get_str(key).or(new.pod.labels.get_str(key))?))
    });
    let mut pods: Vec<&Pod> = new.peers.to_vec();
    if let Some((key, name)) = release {
        let neighbors = snapshot.pods.loaded_in_namespace(new.pod.namespace);
        pods.extend(neighbors.filter(|pod| pod.metadata.labels.get_str(key) == Some(name)));
    }
    pods.retain(|pod| snapshot.is_pod_running(pod));
    pods.iter().filter_map(|pod| pod.status.start_time.get()).max()
}

fn last_creation_error(snapshot: &Snapshot, new: &NewPod<'_, '_>) -> Option<AdmissionObstacle> {
    let WorkloadKey { kind, namespace, name } = new.workload;
    if !new.keeps_template() {
        return None;
    }
    // The ReplicaSet of a stalled rollout may have no pod.
    if new.cause != Cause::Replacement && *kind == WorkloadKind::Deployment {
        let mut sets = snapshot.replica_sets.maybe_controlled_by(namespace, name).filter(|set| {
            set.metadata.namespace == namespace.as_str()
                && set
                    .metadata
                    .controller()
                    .is_some_and(|owner| owner.kind == *kind && owner.name == *name)
        });
        return sets.find_map(|set| last_attempt::obstacle(snapshot, set));
    }
    let Owner::ReplicaSet { set, .. } = workloads::resolve_owner(snapshot, new.peers.first()?)
    else {
        return None;
    };
    last_attempt::obstacle(snapshot, set)
}

impl<'a> Admission<'a> {
    /// Keeps the first refusal. An unread list never `decides`, because running pods have passed it.
    fn add(&mut self, obstacles: impl IntoIterator<Item = AdmissionObstacle>, decides: bool) {
        for obstacle in obstacles {
            match obstacle {
                AdmissionObstacle::Refused(why) => _ = self.refusal.get_or_insert(why),
                AdmissionObstacle::Unread { .. } => self.doubts.push((obstacle, false)),
                AdmissionObstacle::Undecided { .. } => self.doubts.push((obstacle, decides)),
            }
        }
    }

    /// Adds the policies for the requests of some stages. One that a running pod has passed
    /// is assumed to admit them again.
    fn add_policies(
        &mut self,
        snapshot: &Snapshot,
        new: &NewPod<'_, '_>,
        stages: RangeInclusive<Stage>,
    ) {
        let requested = format!("new pods of namespace {}", new.pod.namespace);
        let find = |since| -> Vec<AdmissionObstacle> {
            let requests = self.requests.iter().filter(|(stage, _)| stages.contains(stage));
            requests
                .flat_map(|(_, request)| {
                    policies::policies_since(snapshot, request, &requested, since)
                })
                .collect()
        };

        let mut matching = find(None);
        // The creation reports an unread list, unless its dry run has passed.
        if !stages.contains(&Stage::Creation) && !has_policy(&matching) {
            return;
        }
        if new.cause != Cause::Replacement && has_policy(&matching) {
            let untried = find(last_admission(snapshot, new));
            matching.retain(|obstacle| !untried.contains(obstacle));
            self.add(untried, true);
        }
        self.add(matching, false);
    }

    /// Records the quotas that count the pod. Returns why one rejects it whatever is used, or might.
    fn find_quotas(
        &mut self,
        snapshot: &'a Snapshot,
        pod: IncomingPod<'_>,
    ) -> Vec<AdmissionObstacle> {
        let IncomingPod { namespace, spec, .. } = pod;
        let objects = match quota::pod_quotas(snapshot, namespace) {
            Ok(objects) => objects,
            Err(missing) => {
                let what = format!("whether a quota of namespace {namespace} rejects replacements");
                return vec![AdmissionObstacle::Unread { what, missing }];
            }
        };

        let mut obstacles = Vec::new();
        for object in objects {
            let undecided =
                |why: String| quota::undecided_obstacle(namespace, &object.metadata.name, why);
            match (QuotaUsage::for_pod(spec, false), Quota::new(object)) {
                (Err(error), _) => return vec![undecided(error.to_string())],
                (_, Err(why)) => obstacles.push(undecided(why)),
                (_, Ok(quota)) if quota.matches_scopes(spec) == Some(false) => {}
                (Ok(charge), Ok(quota)) => {
                    if quota.matches_scopes(spec).is_none() {
                        obstacles.push(undecided("whether its scopes hold is unknown".to_owned()));
                    }
                    obstacles.extend(quota.missing_resources(spec).map(AdmissionObstacle::Refused));
                    self.quotas.push(quota);
                    self.charge = charge;
                }
            }
        }
        obstacles
    }

    /// Returns the message of a quota that lacks the room for `count` such pods.
    pub(crate) fn exceeded_quota(&self, count: usize) -> Option<String> {
        let mut added = QuotaUsage::zero();
        (0..count).find_map(|_| {
            let message =
                self.quotas.iter().find_map(|quota| quota.rejection_message(&added, &self.charge));
            added.add(&self.charge);
            message
        })
    }
}
