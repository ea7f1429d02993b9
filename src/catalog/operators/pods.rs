//! Determines which operator manages a pod, how it is recreated and what its loss means.

use crate::cluster::objects::{OwnerReference, Pod};
use crate::cluster::snapshot::{NotRead, Snapshot};

use super::entry::{Operator, Pods, Recreation, Replicas, Resource, When, has};
use super::step::{Names, OwningResource, Step};
use super::{OPERATORS, owners};

/// A pod and its ownership beyond the built-in controllers.
#[derive(Clone, Debug)]
pub struct OperatorInfo<'a> {
    snapshot: &'a Snapshot,
    pod: &'a Pod,
    known: Option<(&'static Operator, &'static Pods)>,
    above: Vec<&'a OwnerReference>,
    /// Name of the resource or release, or empty if unknown.
    name: &'a str,
    /// The custom resource that reverts manual changes, if any.
    pub owning_resource: Option<OwningResource<'a>>,
}

/// Identifies the operator that manages a pod. Returns `None` if the standard Kubernetes rules
/// fully describe the pod, or if nothing owns it.
///
/// Check [`crate::gpustack::tenants`] first, which handles GPUStack's own pods.
pub fn of_pod<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> Option<OperatorInfo<'a>> {
    let above = owners::above(snapshot, &pod.metadata);
    let labels = &pod.metadata.labels;
    let entries = OPERATORS
        .iter()
        .flat_map(|operator| operator.pods.iter().map(move |pods| (*operator, pods)));
    let known = entries.into_iter().find(|(_, pods)| {
        pod.metadata.namespace.starts_with(pods.namespace_prefix) && pods.fit(&above, labels)
    });
    let labelled = known.and_then(|(_, pods)| labels.text(pods.named)).unwrap_or_default();
    let owning_resource =
        owning_resource(&above, known.map(|(_, pods)| pods), labelled, &pod.metadata.namespace);
    let strange = above.first().is_some_and(|owner| !owners::replaces(owner));
    (known.is_some() || owning_resource.is_some() || strange).then(|| OperatorInfo {
        snapshot,
        pod,
        known,
        name: owning_resource.as_ref().map_or(labelled, |resource| resource.name),
        above,
        owning_resource,
    })
}

/// Returns the outermost custom resource in the owner chain, or the one that a label names if the
/// chain was not read that far.
fn owning_resource<'a>(
    above: &[&'a OwnerReference],
    pods: Option<&Pods>,
    labelled: &'a str,
    namespace: &'a str,
) -> Option<OwningResource<'a>> {
    let named = |resource: Resource| OwningResource {
        kind: resource.kind,
        name: labelled,
        namespace,
        argument: resource.argument.to_owned(),
    };
    let written = pods.and_then(|pods| pods.written).filter(|_| !labelled.is_empty());
    let owner = above.iter().rev().find(|owner| owners::custom(owner));
    match (written, owner) {
        (Some(written), _) => Some(named(written)),
        (None, Some(owner)) => Some(OwningResource::new(owner, namespace, resource(owner))),
        (None, None) if labelled.is_empty() => None,
        (None, None) => pods?.resources.first().copied().map(named),
    }
}

/// Returns the catalog's resource for an owner reference.
pub(super) fn resource(owner: &OwnerReference) -> Option<&'static Resource> {
    let of_pods =
        OPERATORS.iter().flat_map(|operator| operator.pods).flat_map(|pods| pods.resources);
    let of_budgets =
        OPERATORS.iter().flat_map(|operator| operator.budgets).flat_map(|budget| budget.resources);
    of_pods.chain(of_budgets).find(|resource| resource.is(owner))
}

impl<'a> OperatorInfo<'a> {
    /// Returns the operator's name, if known.
    pub fn operator(&self) -> Option<&'static str> {
        self.known.map(|(operator, _)| operator.name)
    }

    /// Returns how the pod is recreated.
    pub fn recreation(&self) -> Recreation {
        match self.known {
            Some((_, pods))
                if !pods.leader.is_empty()
                    && has(&self.pod.metadata.labels, pods.leader)
                    && self.alone() == Some(false) =>
            {
                Recreation::AfterSwitchover
            }
            Some((_, pods)) => pods.recreation,
            None if self.above.first().is_some_and(|owner| owners::replaces(owner)) => {
                Recreation::Kubernetes
            }
            None => Recreation::Unknown,
        }
    }

    /// Describes how the pod is recreated and how long that may take, without a final period.
    pub fn does(&self) -> String {
        let recreation = self.recreation();
        match (self.known, self.above.first()) {
            (Some((_, pods)), Some(owner)) if recreation == Recreation::Kubernetes => {
                format!("its {} {}{}", owner.kind, recreation.told(), taking(pods.takes))
            }
            (Some((operator, pods)), _) => {
                let takes = if pods.leader.is_empty() || recreation == Recreation::AfterSwitchover {
                    pods.takes
                } else {
                    ""
                };
                format!("{} {}{}", operator.name, recreation.told(), taking(takes))
            }
            (None, Some(owner)) if recreation == Recreation::Kubernetes => {
                format!("its {} {}", owner.kind, recreation.told())
            }
            (None, Some(owner)) => format!("{}/{} {}", owner.kind, owner.name, recreation.told()),
            (None, None) => "it has no owner".to_owned(),
        }
    }

    /// Returns whether evicting the pod may lose in-progress work that nothing restarts.
    pub fn loses_work(&self) -> bool {
        self.known.is_some_and(|(_, pods)| pods.loses_work)
    }

    /// Returns whether evicting the pod stops a job that also runs on its peers.
    pub fn stops_job(&self) -> bool {
        self.known.is_some_and(|(_, pods)| pods.stops_job)
    }

    /// Returns what must happen before a replacement becomes Ready, if it does not become Ready on
    /// its own.
    pub fn ready_once(&self) -> Option<&'static str> {
        let (_, pods) = self.known?;
        Some(pods.ready_once).filter(|once| !once.is_empty())
    }

    /// Describes the impact of losing the pod, without a final period. Scans the namespace's pods
    /// for peers.
    pub fn loss(&self) -> String {
        match self.known {
            Some((_, pods)) if self.alone() == Some(true) => pods.alone.to_owned(),
            Some((_, pods)) => pods.loss.to_owned(),
            None => self.strangers_loss(),
        }
    }

    /// Describes the impact of losing a pod whose owner is not in the catalog.
    fn strangers_loss(&self) -> String {
        let owner = self.above.first();
        let policy = self.pod.spec.restart_policy.as_deref().unwrap_or("Always");
        if policy != "Always" && self.recreation() != Recreation::Kubernetes {
            return format!("it is work that runs once (restartPolicy {policy}), and may be lost");
        }
        // A replicated owner gives each pod a distinct name, so a shared name implies a singleton.
        if owner.is_some_and(|owner| owner.name == self.pod.metadata.name) {
            return "it is a single thing with a state of its own, which may be lost".to_owned();
        }
        let loss = match self.alone() {
            Some(false) => Pods::OWNED.loss,
            _ if self.recreation() == Recreation::Kubernetes => Pods::OWNED.alone,
            _ => "nothing of it runs unless it is recreated",
        };
        loss.to_owned()
    }

    /// Returns whether the pod has no peer outside its own group, or `None` if the namespace's pods
    /// were not all read.
    pub fn alone(&self) -> Option<bool> {
        let others = self.others().ok()?;
        Some(others.iter().all(|other| self.same_group(other)))
    }

    /// Returns whether the operator restarts all pods of a group when it loses one.
    pub fn restarts_whole_group(&self) -> bool {
        self.known.is_some_and(|(_, pods)| pods.recreation == Recreation::WholeGroup)
    }

    /// Returns the other pods of its group that are lost with it, including those on other nodes.
    ///
    /// # Errors
    /// The namespace's pods were not read.
    pub fn lost_with_it(&self) -> Result<Vec<&'a Pod>, NotRead> {
        match self.recreation() {
            Recreation::WholeGroup => {
                Ok(self.others()?.into_iter().filter(|other| self.same_group(other)).collect())
            }
            _ => Ok(Vec::new()),
        }
    }

    fn same_group(&self, other: &Pod) -> bool {
        let group = |pod: &Pod| {
            let (_, pods) = self.known?;
            pod.metadata.labels.text(pods.group).map(str::to_owned)
        };
        group(self.pod).is_some_and(|own| group(other) == Some(own))
    }

    /// Returns the pod's peers: pods with the same owner, or the same catalog entry and resource.
    pub fn others(&self) -> Result<Vec<&'a Pod>, NotRead> {
        let pods = self.snapshot.pods.in_namespace(&self.pod.metadata.namespace)?;
        let direct = |pod: &Pod| {
            pod.metadata.controller().or(pod.metadata.owner_references.first()).cloned()
        };
        let own = direct(self.pod);
        let entry = self.known.map(|(_, pods)| std::ptr::from_ref(pods));
        let same = |other: &&Pod| {
            let owner = direct(other);
            let kind =
                |owner: &Option<OwnerReference>| owner.as_ref().map(|owner| owner.kind.clone());
            if other.metadata.name == self.pod.metadata.name
                || other.metadata.terminating()
                || kind(&owner) != kind(&own)
            {
                return false;
            }
            // Pods with the same direct owner are peers without a catalog lookup.
            owner == own && own.is_some()
                || of_pod(self.snapshot, other).is_some_and(|other| {
                    other.name == self.name
                        && other.known.map(|(_, pods)| std::ptr::from_ref(pods)) == entry
                })
        };
        Ok(pods.iter().filter(same).collect())
    }

    /// Builds the step that adds a replica through the owning resource.
    ///
    /// Returns `None` if more replicas do not help, or if there is no
    /// [`OperatorInfo::owning_resource`], in which case the workload is scaled directly. The step
    /// names a replica count only if all pods of the namespace were read, because an undercount
    /// would scale the workload down.
    pub fn one_more(&self) -> Option<Step> {
        let owning_resource = self.owning_resource.as_ref()?;
        let (_, pods) = self.known?;
        match pods.replicas {
            Replicas::Scale => {
                Some(self.count().map_or_else(
                    || owning_resource.edit(),
                    |count| owning_resource.scaled(count + 1),
                ))
            }
            Replicas::Field(field) => {
                Some(owning_resource.edited(format!("raise {field} of {owning_resource}")))
            }
            Replicas::Fixed => None,
        }
    }

    /// Returns the current replica count, in pods or in groups of pods.
    fn count(&self) -> Option<usize> {
        let others = self.others().ok()?;
        let (_, pods) = self.known?;
        if pods.group.is_empty() {
            return Some(others.len() + 1);
        }
        let mut groups: Vec<&str> = others
            .iter()
            .copied()
            .chain([self.pod])
            .filter_map(|pod| pod.metadata.labels.text(pods.group))
            .collect();
        groups.sort_unstable();
        groups.dedup();
        Some(groups.len())
    }

    /// Returns whether the catalog lists the operator without any PDB.
    pub(super) fn creates_no_budgets(&self) -> bool {
        self.known.is_some_and(|(operator, _)| operator.budgets.is_empty())
    }

    /// Returns whether the operator is in the catalog.
    pub fn is_known(&self) -> bool {
        self.known.is_some()
    }

    /// Returns remedies that use the operator's own resource, best first. For an owner that is not
    /// in the catalog, suggests inspecting it.
    pub fn steps(&self) -> Vec<Step> {
        let Some((_, pods)) = self.known else {
            return self.owning_resource.iter().map(look).collect();
        };
        let alone = self.alone();
        let names = self.names();
        pods.advice
            .iter()
            .filter(|advice| applies(advice.when, alone))
            .filter_map(|advice| names.step(advice))
            .collect()
    }

    /// Returns the placeholder values for texts about this pod.
    pub(super) fn names(&self) -> Names<'_> {
        let other =
            self.others().ok().and_then(|others| others.into_iter().find(|other| other.ready()));
        Names {
            name: self.name,
            namespace: &self.pod.metadata.namespace,
            pod: &self.pod.metadata.name,
            node: self.pod.node().unwrap_or_default(),
            other: other.map_or("", |other| &other.metadata.name),
            ..self.owning_resource.as_ref().map(OwningResource::names).unwrap_or_default()
        }
    }
}

/// Returns whether advice applies. If it is unknown whether the pod has peers, assumes that it
/// does.
pub(super) fn applies(when: When, alone: Option<bool>) -> bool {
    match when {
        When::Always => true,
        When::Alone => alone == Some(true),
        When::Among => alone != Some(true),
    }
}

fn taking(time: &str) -> String {
    match time {
        "" => String::new(),
        time => format!(". That takes {time}"),
    }
}

/// Builds the step that inspects an owner that is not in the catalog.
fn look(owning_resource: &OwningResource<'_>) -> Step {
    let resource = format!("{}/{}", owning_resource.argument, owning_resource.name);
    Step {
        text: format!("see whether {owning_resource} replaces its pods"),
        command: ["kubectl", "describe", &resource, "-n", owning_resource.namespace]
            .map(str::to_owned)
            .to_vec(),
    }
}
