//! What becomes of a pod, by whom it belongs to.

use crate::cluster::objects::{OwnerReference, Pod};
use crate::cluster::snapshot::{NotRead, Snapshot};

use super::entry::{Operator, Pods, Recreation, Replicas, Resource, When, has};
use super::step::{Names, OwningResource, Step};
use super::{OPERATORS, owners};

/// A pod, and whom it belongs to beside Kubernetes' own controllers.
#[derive(Clone, Debug)]
pub struct OperatorInfo<'a> {
    snapshot: &'a Snapshot,
    pod: &'a Pod,
    known: Option<(&'static Operator, &'static Pods)>,
    above: Vec<&'a OwnerReference>,
    /// Name of the resource, or of the release; empty where neither is told.
    name: &'a str,
    /// The custom resource that writes back what is changed by hand, if there is one.
    pub owning_resource: Option<OwningResource<'a>>,
}

/// Whom a pod belongs to; `None` where the rules of Kubernetes tell everything, or nobody owns it.
/// GPUStack's own tenants are told by [`crate::gpustack::tenants`], which is to be asked first.
pub fn of_pod<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> Option<OperatorInfo<'a>> {
    let above = owners::above(snapshot, &pod.metadata);
    let labels = &pod.metadata.labels;
    let entries = OPERATORS
        .iter()
        .flat_map(|operator| operator.pods.iter().map(move |pods| (*operator, pods)));
    let known = entries.into_iter().find(|(_, pods)| pods.fit(&above, labels));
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

/// The custom resource at the end of the owners, or the one that a label names where that end was
/// not read.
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

/// The resource of the catalogue that the reference names.
pub(super) fn resource(owner: &OwnerReference) -> Option<&'static Resource> {
    let of_pods =
        OPERATORS.iter().flat_map(|operator| operator.pods).flat_map(|pods| pods.resources);
    let of_budgets =
        OPERATORS.iter().flat_map(|operator| operator.budgets).flat_map(|budget| budget.resources);
    of_pods.chain(of_budgets).find(|resource| resource.is(owner))
}

impl<'a> OperatorInfo<'a> {
    /// The operator's name, if it is known.
    pub fn operator(&self) -> Option<&'static str> {
        self.known.map(|(operator, _)| operator.name)
    }

    /// What becomes of the pod.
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

    /// What becomes of the pod, as a sentence without its end, and how long that may take.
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

    /// Whether it may have work under way that nothing starts again.
    pub fn loses_work(&self) -> bool {
        self.known.is_some_and(|(_, pods)| pods.loses_work)
    }

    /// What must have happened before a replacement is Ready, if more than a start: then it is not
    /// Ready by itself.
    pub fn ready_once(&self) -> Option<&'static str> {
        let (_, pods) = self.known?;
        Some(pods.ready_once).filter(|once| !once.is_empty())
    }

    /// What the loss of the pod means, as a sentence without its end. Looks at the namespace's
    /// pods.
    pub fn loss(&self) -> String {
        match self.known {
            Some((_, pods)) if self.alone() == Some(true) => pods.alone.to_owned(),
            Some((_, pods)) => pods.loss.to_owned(),
            None => self.strangers_loss(),
        }
    }

    /// What the loss of a pod means whose owner nobody here knows.
    fn strangers_loss(&self) -> String {
        let owner = self.above.first();
        let policy = self.pod.spec.restart_policy.as_deref().unwrap_or("Always");
        if policy != "Always" && self.recreation() != Recreation::Kubernetes {
            return format!("it is work that runs once (restartPolicy {policy}), and may be lost");
        }
        // A set gives its pods names of their own.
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

    /// Whether there is no other pod like it; `None` where not all pods of the namespace were read.
    pub fn alone(&self) -> Option<bool> {
        let others = self.others().ok()?;
        Some(others.iter().all(|other| self.same_group(other)))
    }

    /// The pods of its group, which are lost with it: on other nodes too.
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

    /// The other pods of the same owner, or of the same entry and resource.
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
            // What the resource itself makes needs no further look.
            owner == own && own.is_some()
                || of_pod(self.snapshot, other).is_some_and(|other| {
                    other.name == self.name
                        && other.known.map(|(_, pods)| std::ptr::from_ref(pods)) == entry
                })
        };
        Ok(pods.iter().filter(same).collect())
    }

    /// How there come to be more pods like it, in the resource that writes its workload back;
    /// `None` where more do not help. Without a [`OperatorInfo::owning_resource`] the workload is scaled by hand,
    /// as any other. A number is told only where all pods of the namespace were read, as a lower
    /// one would take pods away.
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

    /// How many there are: pods, or groups of them.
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

    /// Whether the operator is one whose habits are known here.
    pub fn is_known(&self) -> bool {
        self.known.is_some()
    }

    /// What helps, the best first: settings of its own resource. Of an owner that nobody here
    /// knows, a look at it.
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

    /// The names that texts about the pod may need.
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

/// Whether an advice helps where there are others, or none, or that is not known.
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

/// The step for an owner that nobody here knows.
fn look(owning_resource: &OwningResource<'_>) -> Step {
    let resource = format!("{}/{}", owning_resource.argument, owning_resource.name);
    Step {
        text: format!("see whether {owning_resource} replaces its pods"),
        command: ["kubectl", "describe", &resource, "-n", owning_resource.namespace]
            .map(str::to_owned)
            .to_vec(),
    }
}
