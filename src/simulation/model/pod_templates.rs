//! Objects that the model borrows and the snapshot does not hold.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::answers::Replacement;
use crate::cluster::objects::{Pod, PodDisruptionBudget, PodSpec, StringMap};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::models;
use crate::gpustack::tenants::{self};
use crate::kubernetes::creation::injected::{self, Origin};
use crate::kubernetes::creation::{self};
use crate::kubernetes::scheduling::{self};
use crate::kubernetes::workloads::stateful_set::{self, Made};
use crate::kubernetes::workloads::{self, Owner};

use super::super::ids::{CandidateId, List};

/// Objects that the model borrows and the snapshot does not hold.
#[derive(Debug, Default)]
pub struct PodTemplates {
    pub(super) templates: BTreeMap<(String, String), (Shared<StringMap>, PodSpec)>,
    /// By kind, namespace and name of the owner: its template as the API server stores a pod of it.
    pub(super) admitted: BTreeMap<(String, String, String), PodSpec>,
    pub(super) names: List<CandidateId, String>,
    /// Stands in for a budget that was not read.
    pub(super) unread_budget: PodDisruptionBudget,
    /// Namespace and name of pods off the drained nodes that replacements may preempt.
    pub(super) victims: BTreeSet<(String, String)>,
    /// Nodes that are drained afterwards: whatever else makes nodes alike, it matters which of
    /// these a pod is on.
    pub(super) later: Vec<String>,
    pub(super) effort: Effort,
}

/// How thoroughly a drain is played.
#[derive(Clone, Copy, Debug, Default)]
pub struct Effort {
    /// Whether another drain follows: then it matters where replacements go, even where this drain
    /// comes to the same.
    pub followed: bool,
    /// Whether a few plays suffice.
    pub quick: bool,
}

impl PodTemplates {
    /// The same where these nodes are drained afterwards, as far as they are known.
    pub fn before(self, later: &[String], effort: Effort) -> Self {
        Self { later: later.to_vec(), effort, ..self }
    }

    /// Stand-in templates and names for the replacements of the pods on the given nodes, and of
    /// those that may be preempted, by namespace and name.
    pub fn new(
        snapshot: &Snapshot,
        nodes: &[String],
        victims: &BTreeSet<(String, String)>,
    ) -> Self {
        let mut pod_templates = Self { victims: victims.clone(), ..Self::default() };
        let drained =
            |pod: &Pod| pod.node().is_some_and(|node| nodes.iter().any(|name| name == node));
        let preempted =
            victims.iter().filter_map(|(namespace, name)| snapshot.pods.find(namespace, name));
        // In the order of the candidates.
        let on_nodes = nodes.iter().flat_map(|node| snapshot.pods.seen_on(node));
        for pod in on_nodes.chain(preempted.filter(|pod| !drained(pod))) {
            let namespace = pod.metadata.namespace.as_str();
            let key = (namespace.to_owned(), pod.metadata.name.clone());
            pod_templates
                .names
                .add(format!("{}/replacement of {}", pod.metadata.namespace, pod.metadata.name));
            let admitted = |template: &PodSpec, shown: &Pod, origin: Origin| {
                as_admitted(snapshot, pod, template, (shown, origin))
            };
            let owner = workloads::owner(snapshot, pod);
            let (shown, origin) = shown(snapshot, &owner, pod);
            match &owner {
                Owner::Bare if models::returns(snapshot, pod) => {
                    let (labels, spec) = models::template(pod);
                    pod_templates
                        .templates
                        .insert(key, (labels, admitted(&spec, pod, Origin::Admission)));
                }
                // A pod of an owner that is not known stands in for its own replacement.
                Owner::Custom(_) | Owner::Unknown(..) => {
                    let (labels, spec) = tenants::template(snapshot, pod);
                    pod_templates
                        .templates
                        .insert(key, (labels, admitted(&spec, pod, Origin::Admission)));
                }
                // It keeps its affinity to its own node.
                Owner::DaemonSet(_) if !drained(pod) => {
                    let spec = (*pod.spec).clone();
                    pod_templates.templates.insert(key, (pod.metadata.labels.clone(), spec));
                }
                Owner::StatefulSet(controller)
                    if stateful_set::made_again(snapshot, controller, pod)
                        == Made::ByOlderTemplate =>
                {
                    let mut spec = (*shown.spec).clone();
                    // Each has claims of its own.
                    spec.volumes = pod.spec.volumes.clone();
                    pod_templates.templates.insert(key, (pod.metadata.labels.clone(), spec));
                }
                Owner::StatefulSet(controller)
                    if !controller.spec.volume_claim_templates.is_empty() =>
                {
                    let mut spec = admitted(&controller.spec.template.spec, shown, origin);
                    stateful_set::add_claims(controller, &pod.metadata.name, &mut spec);
                    pod_templates
                        .templates
                        .insert(key, (controller.spec.template.metadata.labels.clone(), spec));
                }
                _ => {
                    let Some(reference) = pod.metadata.controller() else { continue };
                    let key =
                        (reference.kind.clone(), namespace.to_owned(), reference.name.clone());
                    pod_templates.admitted.entry(key).or_insert_with(|| match owner.template() {
                        Some(template) => admitted(&template.spec, shown, origin),
                        // A pod stands in for the template of an owner that is not known, but for
                        // where it is.
                        None => (*pod.spec).clone(),
                    });
                }
            }
        }
        pod_templates
    }
}

/// The template of a pod's replacement as the API server stores it, by what it made of the pod that
/// is `shown`: what a default class gave the pod, or its controller, they give its replacement.
fn as_admitted(
    snapshot: &Snapshot,
    pod: &Pod,
    template: &PodSpec,
    (shown, origin): (&Pod, Origin),
) -> PodSpec {
    // The server knows what it makes of it.
    if let Some(Replacement::Admitted(spec)) = snapshot.answers.replacement(pod) {
        return PodSpec::clone(spec);
    }
    let mut spec = template.clone();
    if spec.priority_class_name.is_none() {
        spec.priority_class_name = pod.spec.priority_class_name.clone();
        spec.priority = pod.spec.priority;
    }
    if !scheduling::grouped(&spec) {
        spec.scheduling_group.clone_from(&pod.spec.scheduling_group);
        spec.workload_ref.clone_from(&pod.spec.workload_ref);
    }
    // Where a pod runs that Kueue let in is decided anew for the next.
    if !tenants::admitted_by_kueue(pod) {
        injected::add(&mut spec, &shown.spec);
    }
    let mut spec = creation::admitted(snapshot, &pod.metadata.namespace, &spec);
    // Where its class was not read, the running pod tells what that gives.
    spec.priority = spec.priority.or(pod.spec.priority);
    injected::add_resources(&mut spec, template, &shown.spec, origin);
    spec
}

/// The pod that shows what admission makes of the template by which a pod is made again: the pod
/// itself, or where a rollout has not reached it, one that was made by that template; and how sure
/// that is.
fn shown<'a>(snapshot: &'a Snapshot, owner: &Owner<'_>, pod: &'a Pod) -> (&'a Pod, Origin) {
    match owner {
        Owner::StatefulSet(set) => {
            let made = stateful_set::made_again(snapshot, set, pod);
            if stateful_set::shows(set, made, pod) {
                return (pod, origin(pod));
            }
            let mut siblings = snapshot.pods.seen_in(&pod.metadata.namespace).iter();
            let sibling = siblings.find(|other| {
                other.metadata.controller() == pod.metadata.controller()
                    && stateful_set::shows(set, made, other)
            });
            sibling.map_or((pod, Origin::Unsure), |sibling| (sibling, origin(sibling)))
        }
        // The template of one without a Deployment may have been edited.
        Owner::ReplicaSet { deployment: None, .. } => (pod, Origin::Unsure),
        _ => (pod, origin(pod)),
    }
}

/// The spec of a later generation has changed since admission, or may have
/// (`pkg/registry/core/pod/strategy.go`).
fn origin(pod: &Pod) -> Origin {
    if pod.metadata.generation == 1 { Origin::Admission } else { Origin::Unsure }
}

/// The spec of one more pod of a pod's controller, as the API server would store it now.
pub fn next_spec(snapshot: &Snapshot, pod: &Pod) -> PodSpec {
    let owner = workloads::owner(snapshot, pod);
    match owner.template() {
        Some(template) => as_admitted(snapshot, pod, &template.spec, shown(snapshot, &owner, pod)),
        None => (*pod.spec).clone(),
    }
}
