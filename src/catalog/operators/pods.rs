//! Determines which operator manages a pod, how it is recreated and what its loss means.

use crate::catalog::models::{self, ModelPods};
use crate::cluster::objects::{OwnerReference, Pod};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::health;

use super::entry::{
    AdviceCondition, CustomResource, Operator, PodClass, Recreation, ScalingMethod, labels_match,
};
use super::step::{OwningResource, Placeholders, RemedyStep};
use super::{OPERATORS, owners};

/// A pod and its ownership beyond the built-in controllers.
#[derive(Clone, Debug)]
pub(crate) struct OperatorInfo<'a> {
    snapshot: &'a Snapshot,
    pod: &'a Pod,
    entry: Option<(&'static Operator, &'static PodClass)>,
    owner_chain: Vec<&'a OwnerReference>,
    /// Name of the resource or release, or empty if unknown.
    name: &'a str,
    /// The custom resource that reverts manual changes, if any.
    pub owning_resource: Option<OwningResource<'a>>,
}

/// Identifies the operator that manages a pod. Returns `None` if the standard Kubernetes rules
/// fully describe the pod, or if nothing owns it.
///
/// Check [`crate::gpustack::tenants`] first, which handles GPUStack's own pods.
pub(crate) fn identify_operator<'a>(
    snapshot: &'a Snapshot,
    pod: &'a Pod,
) -> Option<OperatorInfo<'a>> {
    let owner_chain = owners::owner_chain(snapshot, &pod.metadata);
    let labels = &pod.metadata.labels;
    // Above the direct owner, only a custom resource can change the entry.
    let known = if owner_chain.iter().skip(1).any(|owner| owner.group().contains('.')) {
        find_entry(pod, &owner_chain)
    } else {
        snapshot
            .pods
            .fact_about(pod, |pod| find_entry(pod, owners::direct_owner(&pod.metadata).as_slice()))
    };
    let labeled_name =
        known.and_then(|(_, class)| labels.get_str(class.name_label)).unwrap_or_default();
    let owning_resource = owning_resource(
        &owner_chain,
        known.map(|(_, class)| class),
        labeled_name,
        &pod.metadata.namespace,
    );
    let has_foreign_owner =
        owner_chain.first().is_some_and(|owner| !owners::replaces_lost_pods(owner));
    (known.is_some() || owning_resource.is_some() || has_foreign_owner).then(|| OperatorInfo {
        snapshot,
        pod,
        entry: known,
        name: owning_resource.as_ref().map_or(labeled_name, |resource| resource.name),
        owner_chain,
        owning_resource,
    })
}

fn find_entry(
    pod: &Pod,
    owner_chain: &[&OwnerReference],
) -> Option<(&'static Operator, &'static PodClass)> {
    let mut entries = OPERATORS
        .iter()
        .flat_map(|operator| operator.pods.iter().map(move |class| (*operator, class)));
    entries.find(|(_, class)| {
        pod.metadata.namespace.starts_with(class.namespace_prefix)
            && class.matches_pod(owner_chain, &pod.metadata.labels)
    })
}

/// Returns the outermost custom resource in the owner chain, or the one that a label names if the
/// chain was not read that far.
fn owning_resource<'a>(
    owner_chain: &[&'a OwnerReference],
    class: Option<&PodClass>,
    labeled_name: &'a str,
    namespace: &'a str,
) -> Option<OwningResource<'a>> {
    let user_facing =
        class.and_then(|class| class.user_facing_resource).filter(|_| !labeled_name.is_empty());
    let owner = owner_chain.iter().rev().find(|owner| owners::is_custom_resource(owner));
    match (user_facing, owner) {
        (Some(user_facing), _) => Some(named_resource(user_facing, labeled_name, namespace)),
        (None, Some(owner)) => Some(OwningResource::new(owner, namespace, catalog_resource(owner))),
        (None, None) if labeled_name.is_empty() => None,
        (None, None) => class?
            .resources
            .first()
            .map(|resource| named_resource(*resource, labeled_name, namespace)),
    }
}

fn named_resource<'a>(
    resource: CustomResource,
    name: &'a str,
    namespace: &'a str,
) -> OwningResource<'a> {
    OwningResource {
        kind: resource.kind,
        name,
        namespace,
        kubectl_type: resource.kubectl_type.to_owned(),
    }
}

/// Returns the catalog's resource for an owner reference.
pub(super) fn catalog_resource(owner: &OwnerReference) -> Option<&'static CustomResource> {
    let pod_owners =
        OPERATORS.iter().flat_map(|operator| operator.pods).flat_map(|class| class.resources);
    let budget_owners =
        OPERATORS.iter().flat_map(|operator| operator.budgets).flat_map(|budget| budget.resources);
    pod_owners.chain(budget_owners).find(|resource| resource.matches_owner(owner))
}

impl<'a> OperatorInfo<'a> {
    /// Returns the operator's name, if known.
    pub(crate) fn operator_name(&self) -> Option<&'static str> {
        self.entry.map(|(operator, _)| operator.name)
    }

    /// Returns how the pod is recreated.
    pub(crate) fn recreation(&self) -> Recreation {
        match self.entry {
            Some((_, class))
                if !class.leader.is_empty()
                    && labels_match(&self.pod.metadata.labels, class.leader)
                    && self.has_no_peer() == Some(false) =>
            {
                Recreation::AfterSwitchover
            }
            Some((_, class)) => class.recreation,
            None if self
                .owner_chain
                .first()
                .is_some_and(|owner| owners::replaces_lost_pods(owner)) =>
            {
                Recreation::Kubernetes
            }
            None => Recreation::Unknown,
        }
    }

    /// Describes how the pod is recreated and how long that may take, without a final period.
    pub(crate) fn describe_recreation(&self) -> String {
        let recreation = self.recreation();
        match (self.entry, self.owner_chain.first()) {
            (Some((_, class)), Some(owner)) if recreation == Recreation::Kubernetes => {
                format!(
                    "its {} {}{}",
                    owner.kind,
                    recreation.describe(),
                    duration_sentence(class.time_to_leave)
                )
            }
            (Some((operator, class)), _) => {
                let duration =
                    if class.leader.is_empty() || recreation == Recreation::AfterSwitchover {
                        class.time_to_leave
                    } else {
                        ""
                    };
                format!(
                    "{} {}{}",
                    operator.name,
                    recreation.describe(),
                    duration_sentence(duration)
                )
            }
            (None, Some(owner)) if recreation == Recreation::Kubernetes => {
                format!("its {} {}", owner.kind, recreation.describe())
            }
            (None, Some(owner)) => {
                format!("{}/{} {}", owner.kind, owner.name, recreation.describe())
            }
            (None, None) => "it has no owner".to_owned(),
        }
    }

    /// Returns whether evicting the pod may lose in-progress work that nothing restarts.
    pub(crate) fn loses_work(&self) -> bool {
        self.entry.is_some_and(|(_, class)| class.loses_work)
    }

    /// Returns whether evicting the pod stops a job that also runs on its peers.
    pub(crate) fn stops_job(&self) -> bool {
        self.entry.is_some_and(|(_, class)| class.stops_job)
    }

    /// Returns what must happen before a replacement becomes Ready, if it does not become Ready on
    /// its own.
    pub(crate) fn ready_precondition(&self) -> Option<&'static str> {
        let (_, class) = self.entry?;
        Some(class.ready_precondition).filter(|condition| !condition.is_empty())
    }

    /// Describes the impact of losing the pod, without a final period. Scans the namespace's pods
    /// for peers.
    pub(crate) fn describe_loss(&self) -> String {
        match self.entry {
            Some((_, class)) if self.has_no_peer() == Some(true) => {
                class.loss_without_peers.to_owned()
            }
            Some((_, class)) => class.loss_with_peers.to_owned(),
            None => self.describe_loss_for_unknown_owner(),
        }
    }

    /// Describes the impact of losing a pod whose owner is not in the catalog.
    fn describe_loss_for_unknown_owner(&self) -> String {
        let owner = self.owner_chain.first();
        let policy = self.pod.spec.restart_policy.as_deref().unwrap_or("Always");
        if policy != "Always" && self.recreation() != Recreation::Kubernetes {
            return format!("it is work that runs once (restartPolicy {policy}), and may be lost");
        }
        // A replicated owner gives each pod a distinct name, so a shared name implies a singleton.
        if owner.is_some_and(|owner| owner.name == self.pod.metadata.name) {
            return "it is a single thing with a state of its own, which may be lost".to_owned();
        }
        let loss = match self.has_no_peer() {
            Some(false) => PodClass::OWNED.loss_with_peers,
            _ if self.recreation() == Recreation::Kubernetes => PodClass::OWNED.loss_without_peers,
            _ => "nothing of it runs unless it is recreated",
        };
        loss.to_owned()
    }

    /// Returns whether the pod has no peer outside its own group, or `None` if the namespace's pods
    /// were not all read.
    pub(crate) fn has_no_peer(&self) -> Option<bool> {
        let others = self.peers().ok()?;
        let group = models::group_peers(self.snapshot, self.pod);
        Some(others.iter().all(|other| group.iter().any(|peer| peer.key() == other.key())))
    }

    /// Returns whether the operator restarts all pods of a group when it loses one.
    pub(crate) fn restarts_whole_group(&self) -> bool {
        self.entry.is_some_and(|(_, class)| class.recreation == Recreation::WholeGroup)
    }

    /// Returns the pod's peers: pods with the same owner, or the same catalog entry and resource.
    pub(crate) fn peers(&self) -> Result<Vec<&'a Pod>, NotRead> {
        let pods = self.snapshot.pods.in_namespace(&self.pod.metadata.namespace)?;
        Ok(pods.iter().filter(|other| self.is_peer(other)).collect())
    }

    fn is_peer(&self, other: &Pod) -> bool {
        let owner = owners::direct_owner(&self.pod.metadata);
        let other_owner = owners::direct_owner(&other.metadata);
        if other.metadata.name == self.pod.metadata.name
            || other.metadata.is_terminating()
            || other_owner.map(|it| &it.kind) != owner.map(|it| &it.kind)
        {
            return false;
        }
        let entry = self.entry.map(|(_, class)| std::ptr::from_ref(class));
        // Pods with the same direct owner are peers without a catalog lookup.
        other_owner == owner && owner.is_some()
            || identify_operator(self.snapshot, other).is_some_and(|other| {
                other.name == self.name
                    && other.entry.map(|(_, class)| std::ptr::from_ref(class)) == entry
            })
    }

    /// Builds the step that adds a replica through the owning resource.
    ///
    /// Returns `None` if more replicas do not help, or if there is no
    /// [`OperatorInfo::owning_resource`], in which case the workload is scaled directly. The step
    /// names a replica count only if all pods of the namespace were read, because an undercount
    /// would scale the workload down.
    pub(crate) fn add_replica_step(&self) -> Option<RemedyStep> {
        let owning_resource = self.owning_resource.as_ref()?;
        let (_, class) = self.entry?;
        match class.scaling {
            ScalingMethod::Scale => Some(self.replica_count().map_or_else(
                || owning_resource.generic_edit_step(),
                |count| owning_resource.scale_step(count + 1),
            )),
            ScalingMethod::Field(field) => {
                Some(owning_resource.edit_step(format!("raise {field} of {owning_resource}")))
            }
            ScalingMethod::Fixed => None,
        }
    }

    /// Returns the current replica count, in pods or in groups of pods.
    fn replica_count(&self) -> Option<usize> {
        let others = self.peers().ok()?;
        let model = ModelPods::of(self.snapshot, self.pod);
        Some(model.map_or(others.len() + 1, |model| model.group_count()))
    }

    /// Returns whether the catalog lists the operator without any PDB.
    pub(super) fn creates_no_budgets(&self) -> bool {
        self.entry.is_some_and(|(operator, _)| operator.budgets.is_empty())
    }

    /// Returns whether the operator is in the catalog.
    pub(crate) fn is_known(&self) -> bool {
        self.entry.is_some()
    }

    /// Returns remedies that use the operator's own resource, best first. For an owner that is not
    /// in the catalog, suggests inspecting it.
    pub(crate) fn remedy_steps(&self) -> Vec<RemedyStep> {
        let Some((_, class)) = self.entry else {
            return self.owning_resource.iter().map(inspect_owner_step).collect();
        };
        let has_no_peer = self.has_no_peer();
        let placeholders = self.placeholders();
        class
            .advice
            .iter()
            .filter(|advice| advice_applies(advice.when, has_no_peer))
            .filter_map(|advice| placeholders.build_step(advice))
            .collect()
    }

    /// Returns the placeholder values for texts about this pod.
    pub(super) fn placeholders(&self) -> Placeholders<'_> {
        let other = self.peers().ok().and_then(|others| {
            others.into_iter().find(|other| health::is_serving(self.snapshot, other))
        });
        Placeholders {
            name: self.name,
            namespace: &self.pod.metadata.namespace,
            pod: &self.pod.metadata.name,
            node: self.pod.node().unwrap_or_default(),
            other: other.map_or("", |other| &other.metadata.name),
            ..self.owning_resource.as_ref().map(OwningResource::placeholders).unwrap_or_default()
        }
    }
}

/// Returns whether advice applies. If it is unknown whether the pod has peers, assumes that it
/// does.
pub(super) fn advice_applies(when: AdviceCondition, has_no_peer: Option<bool>) -> bool {
    match when {
        AdviceCondition::Always => true,
        AdviceCondition::WithoutPeers => has_no_peer == Some(true),
        AdviceCondition::WithPeers => has_no_peer != Some(true),
    }
}

fn duration_sentence(time: &str) -> String {
    match time {
        "" => String::new(),
        time => format!(". That takes {time}"),
    }
}

/// Builds the step that inspects an owner that is not in the catalog.
fn inspect_owner_step(owning_resource: &OwningResource<'_>) -> RemedyStep {
    let resource = format!("{}/{}", owning_resource.kubectl_type, owning_resource.name);
    RemedyStep {
        text: format!("see whether {owning_resource} replaces its pods"),
        command: ["kubectl", "describe", &resource, "-n", owning_resource.namespace]
            .map(str::to_owned)
            .to_vec(),
    }
}
