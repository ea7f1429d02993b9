//! Derives the pod specs of replacements, as admission would store them.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::restarted_with;
use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::objects::{Pod, PodDisruptionBudget, PodSpec, StringMap};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::models;
use crate::gpustack::tenants::{self};
use crate::kubernetes::pod_admission::injected::{self, ResourceOrigin};
use crate::kubernetes::pod_admission::{self};
use crate::kubernetes::scheduling::{self};
use crate::kubernetes::workloads::stateful_set::{self, Revision};
use crate::kubernetes::workloads::{self, Owner};

use super::super::ids::{CandidateId, IdVec};

/// Derived objects that the model borrows but the snapshot does not contain.
#[derive(Debug, Default)]
pub struct PodTemplates {
    pub(super) templates: BTreeMap<(String, String), (Shared<StringMap>, PodSpec)>,
    /// Each owner's pod template after admission, keyed by the owner's kind, namespace and name.
    pub(super) admitted: BTreeMap<(String, String, String), PodSpec>,
    pub(super) names: IdVec<CandidateId, String>,
    /// The placeholder for PDBs that were not read.
    pub(super) unread_budget: PodDisruptionBudget,
    /// The namespace and name of each pod on other nodes that may be preempted or restarted.
    pub(super) victims: BTreeSet<(String, String)>,
    /// Whether `victims` includes the pods that restart with their group.
    pub(super) restarts_groups: bool,
    /// Nodes that later drains will take.
    pub(super) later_nodes: Vec<String>,
    pub(super) effort: Effort,
}

/// Settings for how thoroughly a drain is simulated.
#[derive(Clone, Copy, Debug, Default)]
pub struct Effort {
    /// Whether another drain follows. Replacement placement then matters even if it does not change
    /// the result of this drain.
    pub has_next_drain: bool,
    /// Whether the next drain starts from several states. It then matters which node of a later
    /// drain a pod lands on, even if they are otherwise equivalent.
    pub keeps_several_states: bool,
    /// Whether a few runs are enough.
    pub quick: bool,
}

impl PodTemplates {
    /// Sets the effort, and the nodes that are known to be drained afterwards.
    pub(crate) fn with_later_drains(self, later: &[String], effort: Effort) -> Self {
        Self { later_nodes: later.to_vec(), effort, ..self }
    }

    /// Like [`Self::new`], and adds the pods that restart with the group of a removed pod.
    pub(crate) fn for_drain(
        snapshot: &Snapshot,
        nodes: &[String],
        preempted: &BTreeSet<(String, String)>,
    ) -> Self {
        let on_nodes = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
        let elsewhere =
            preempted.iter().filter_map(|(namespace, name)| snapshot.pods.find(namespace, name));
        let mut victims = preempted.clone();
        for peer in on_nodes.chain(elsewhere).flat_map(|pod| restarted_with(snapshot, pod)) {
            if peer.node().is_some() {
                victims.insert((peer.metadata.namespace.to_string(), peer.metadata.name.clone()));
            }
        }
        Self { restarts_groups: true, ..Self::new(snapshot, nodes, &victims) }
    }

    /// Builds templates and placeholder names for the replacements of the pods on `nodes` and of
    /// `victims`, which are given by namespace and name.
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
        // The order must match that of the candidates, because `names` shares their ids.
        let on_nodes = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
        for pod in on_nodes.chain(preempted.filter(|pod| !drained(pod))) {
            let namespace = pod.metadata.namespace.as_str();
            let key = (namespace.to_owned(), pod.metadata.name.clone());
            pod_templates
                .names
                .add(format!("{}/replacement of {}", pod.metadata.namespace, pod.metadata.name));
            let admitted = |template: &PodSpec, evidence: &Pod, origin: ResourceOrigin| {
                predict_admitted_spec(snapshot, pod, template, (evidence, origin))
            };
            let owner = workloads::resolve_owner(snapshot, pod);
            let (evidence, origin) = admission_evidence(snapshot, &owner, pod);
            match &owner {
                Owner::Bare if models::is_recreated_in_place(snapshot, pod) => {
                    let (labels, spec) = models::replacement_template(pod);
                    pod_templates
                        .templates
                        .insert(key, (labels, admitted(&spec, pod, ResourceOrigin::Admission)));
                }
                // If the owner is unknown, the pod itself serves as the template.
                Owner::Custom(_) | Owner::Unknown(..) => {
                    let (labels, spec) = tenants::replacement_template(snapshot, pod);
                    pod_templates
                        .templates
                        .insert(key, (labels, admitted(&spec, pod, ResourceOrigin::Admission)));
                }
                // A preempted DaemonSet pod keeps its affinity to its own node.
                Owner::DaemonSet(_) if !drained(pod) => {
                    let spec = (*pod.spec).clone();
                    pod_templates.templates.insert(key, (pod.metadata.labels.clone(), spec));
                }
                Owner::StatefulSet(controller)
                    if stateful_set::replacement_revision(snapshot, controller, pod)
                        == Revision::Current =>
                {
                    let mut spec = (*evidence.spec).clone();
                    // Each StatefulSet pod has its own claims.
                    spec.volumes = pod.spec.volumes.clone();
                    pod_templates.templates.insert(key, (pod.metadata.labels.clone(), spec));
                }
                Owner::StatefulSet(controller)
                    if !controller.spec.volume_claim_templates.is_empty() =>
                {
                    let mut spec = admitted(&controller.spec.template.spec, evidence, origin);
                    stateful_set::add_claims(controller, &pod.metadata.name, &mut spec);
                    pod_templates
                        .templates
                        .insert(key, (controller.spec.template.metadata.labels.clone(), spec));
                }
                _ => {
                    let Some(reference) = pod.metadata.controller() else { continue };
                    let key =
                        (reference.kind.to_string(), namespace.to_owned(), reference.name.clone());
                    pod_templates.admitted.entry(key).or_insert_with(|| match owner.template() {
                        Some(template) => admitted(&template.spec, evidence, origin),
                        // If the owner's template is unknown, use the pod's spec without its node.
                        None => (*pod.spec).clone(),
                    });
                }
            }
        }
        pod_templates
    }
}

/// Predicts the spec of a pod's replacement after admission, using the pod `evidence`. What a
/// default class or a controller added to that pod is assumed to be added to the replacement too.
fn predict_admitted_spec(
    snapshot: &Snapshot,
    pod: &Pod,
    template: &PodSpec,
    (evidence, origin): (&Pod, ResourceOrigin),
) -> PodSpec {
    // Prefer the API server's own dry-run result.
    if let Some(CreationResult::Admitted(spec)) = snapshot.dry_runs.replacement(pod) {
        return PodSpec::clone(spec);
    }
    let mut spec = template.clone();
    if spec.priority_class_name.is_none() {
        spec.priority_class_name = pod.spec.priority_class_name.clone();
        spec.priority = pod.spec.priority;
    }
    if !scheduling::is_gang_scheduled(&spec) {
        spec.scheduling_group.clone_from(&pod.spec.scheduling_group);
        spec.workload_ref.clone_from(&pod.spec.workload_ref);
    }
    // Kueue decides the placement again for each pod that it admits, so do not copy it.
    if !tenants::is_managed_by_kueue(pod) {
        injected::add_injected_fields(&mut spec, &evidence.spec);
    }
    let mut spec = pod_admission::apply_mutations(snapshot, &pod.metadata.namespace, &spec);
    // If the PriorityClass was not read, take its value from the running pod.
    spec.priority = spec.priority.or(pod.spec.priority);
    injected::add_resources(&mut spec, template, &evidence.spec, origin);
    spec
}

/// Returns a pod that shows how admission changes the replacement's template, and how reliable that
/// evidence is. This is the pod itself or, if a rollout has not reached it yet, a sibling that was
/// created from that template.
fn admission_evidence<'a>(
    snapshot: &'a Snapshot,
    owner: &Owner<'_>,
    pod: &'a Pod,
) -> (&'a Pod, ResourceOrigin) {
    match owner {
        Owner::StatefulSet(set) => {
            let revision = stateful_set::replacement_revision(snapshot, set, pod);
            if stateful_set::has_revision(set, revision, pod) {
                return (pod, ResourceOrigin::of(snapshot, pod));
            }
            let mut siblings = snapshot.pods.loaded_in_namespace(&pod.metadata.namespace).iter();
            let sibling = siblings.find(|other| {
                other.metadata.controller() == pod.metadata.controller()
                    && stateful_set::has_revision(set, revision, other)
            });
            sibling.map_or((pod, ResourceOrigin::Unsure), |sibling| {
                (sibling, ResourceOrigin::of(snapshot, sibling))
            })
        }
        // The template of a ReplicaSet without a Deployment may have been edited in place.
        Owner::ReplicaSet { deployment: None, .. } => (pod, ResourceOrigin::Unsure),
        _ => (pod, ResourceOrigin::of(snapshot, pod)),
    }
}

/// Returns the spec that the API server would store for the next pod of this pod's controller.
pub fn next_spec(snapshot: &Snapshot, pod: &Pod) -> PodSpec {
    let owner = workloads::resolve_owner(snapshot, pod);
    match owner.template() {
        Some(template) => predict_admitted_spec(
            snapshot,
            pod,
            &template.spec,
            admission_evidence(snapshot, &owner, pod),
        ),
        None => (*pod.spec).clone(),
    }
}
