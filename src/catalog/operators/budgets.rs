//! Determines which operator manages a PDB and what it does with the PDB during a drain.

use crate::cluster::objects::{OwnerReference, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::selectors;

use super::entry::{Budget, During, Operator, has};
use super::pods::{self, OperatorInfo, applies};
use super::step::{OwningResource, Step};
use super::{OPERATORS, owners};

/// A PDB that is, or may be, managed by an operator.
#[derive(Clone, Debug)]
pub struct Guard<'a> {
    snapshot: &'a Snapshot,
    budget: &'a PodDisruptionBudget,
    operator: Option<&'static Operator>,
    known: Option<&'static Budget>,
    /// The custom resource that reconciles the PDB, if known.
    pub owning_resource: Option<OwningResource<'a>>,
}

/// Identifies the operator that manages a PDB, or returns `None` if a user or a chart created it.
/// The evidence is the PDB's owners, its name and selector, or that it selects only operator-owned
/// pods.
pub fn of_budget<'a>(snapshot: &'a Snapshot, budget: &'a PodDisruptionBudget) -> Option<Guard<'a>> {
    of_budget_over(snapshot, budget, &selected(snapshot, budget))
}

/// Like `of_budget`, for callers that already know which pods the PDB selects.
pub fn of_budget_over<'a>(
    snapshot: &'a Snapshot,
    budget: &'a PodDisruptionBudget,
    pods: &[&'a Pod],
) -> Option<Guard<'a>> {
    let above = owners::above(snapshot, &budget.metadata);
    let fitting = |operator: &&'static Operator| {
        let found = operator.budgets.iter().find(|entry| fits(entry, budget, &above, pods))?;
        Some((*operator, found))
    };
    let known = OPERATORS.iter().find_map(fitting);
    let owner = above.iter().rev().find(|owner| owners::custom(owner));
    let theirs = !pods.is_empty()
        && pods.iter().all(|pod| pod.metadata.controller().is_some_and(owners::custom));
    let info = pods.first().and_then(|pod| pods::of_pod(snapshot, pod));
    let by_user = !theirs
        || by_a_chart(budget)
        || info.as_ref().is_some_and(OperatorInfo::creates_no_budgets);
    if known.is_none() && owner.is_none() && by_user {
        return None;
    }
    let owning_resource = match owner {
        Some(owner) => {
            Some(OwningResource::new(owner, &budget.metadata.namespace, pods::resource(owner)))
        }
        None => info.as_ref().and_then(|info| info.owning_resource.clone()),
    };
    let operator =
        known.map(|(operator, _)| operator).or_else(|| owner.and_then(|owner| of_resource(owner)));
    Some(Guard {
        snapshot,
        budget,
        operator,
        known: known.map(|(_, entry)| entry),
        owning_resource,
    })
}

/// Returns the pods in the snapshot that a PDB selects.
fn selected<'a>(snapshot: &'a Snapshot, budget: &PodDisruptionBudget) -> Vec<&'a Pod> {
    let pods = snapshot.pods.seen_in(&budget.metadata.namespace).iter();
    pods.filter(|pod| {
        let selector = budget.spec.selector.as_ref();
        selector.is_some_and(|selector| selectors::matches(selector, &pod.metadata.labels))
    })
    .collect()
}

fn fits(
    entry: &Budget,
    budget: &PodDisruptionBudget,
    above: &[&OwnerReference],
    pods: &[&Pod],
) -> bool {
    let of_resource = |pod: &&Pod| {
        let owner = pod.metadata.controller();
        owner.is_some_and(|owner| entry.resources.iter().any(|resource| resource.is(owner)))
    };
    let only_theirs = !pods.is_empty() && pods.iter().all(of_resource);
    let selector = budget.spec.selector.clone().unwrap_or_default();
    entry.fits(&budget.metadata.name, &selector.match_labels, above, only_theirs)
}

/// Returns the operator that defines the referenced custom resource.
fn of_resource(owner: &OwnerReference) -> Option<&'static Operator> {
    let names = |operator: &&&'static Operator| {
        let of_pods = operator.pods.iter().flat_map(|pods| pods.resources);
        let of_budgets = operator.budgets.iter().flat_map(|budget| budget.resources);
        of_pods.chain(of_budgets).any(|resource| resource.is(owner))
    };
    OPERATORS.iter().find(names).copied()
}

/// Returns whether Helm installed the PDB.
fn by_a_chart(budget: &PodDisruptionBudget) -> bool {
    let meta = &budget.metadata;
    meta.annotations.contains_key("meta.helm.sh/release-name")
        || has(&meta.labels, &[("app.kubernetes.io/managed-by", "Helm")])
}

impl<'a> Guard<'a> {
    /// Returns the operator's name, if known.
    pub fn operator(&self) -> Option<&'static str> {
        self.operator.map(|operator| operator.name)
    }

    /// Returns whether the PDB is final, meaning that the operator neither lifts it nor moves the
    /// blocked pod. If it is not final, a hang on it is possible but never certain.
    pub fn stands(&self) -> bool {
        match self.known.map(|entry| entry.during) {
            Some(During::Nothing) => true,
            Some(During::MakesRoomAmong(roles)) => self.alone(roles) == Some(true),
            Some(During::MakesRoom) | None => false,
        }
    }

    /// Returns whether there is no other instance to fail over to, or `None` if the namespace's
    /// pods were not all read.
    fn alone(&self, roles: &[&'static str]) -> Option<bool> {
        self.snapshot.pods.in_namespace(&self.budget.metadata.namespace).ok()?;
        let pods = selected(self.snapshot, self.budget);
        let single = |role: &&str| {
            pods.iter().filter(|pod| pod.metadata.labels.text(role) == Some("true")).count() == 1
        };
        match roles {
            [] => pods::of_pod(self.snapshot, pods.first()?)?.alone(),
            roles => Some(roles.iter().any(single)),
        }
    }

    /// Describes what the operator does about the PDB during a drain, without a final period.
    pub fn does(&self) -> String {
        match (self.operator, self.known) {
            (Some(operator), Some(entry)) => format!("{} {}", operator.name, entry.does),
            (Some(operator), None) => {
                format!("{} may move the pod once the node is cordoned", operator.name)
            }
            _ => "its operator may move the pod once the node is cordoned".to_owned(),
        }
    }

    /// Returns the condition under which evictions are still rejected, if known.
    pub fn unless(&self) -> Option<&'static str> {
        self.known.map(|entry| entry.unless)
    }

    /// Returns whether the operator reverts manual changes to the PDB, which rules them out as a
    /// remedy.
    pub fn written_back(&self) -> bool {
        !self.known.is_some_and(|entry| entry.kept)
    }

    /// Returns whether the PDB protects work in progress.
    pub fn guards_work(&self) -> bool {
        self.known.is_some_and(|entry| !entry.guards.is_empty())
    }

    /// Explains why advice must not change the PDB, or returns `None` if it may.
    pub fn forbids_change(&self) -> Option<String> {
        let name = &self.budget.metadata.name;
        match self.known.map_or("", |entry| entry.guards) {
            "" => self.written_back().then(|| {
                format!("{} writes PDB {name} back", self.operator().unwrap_or("its operator"))
            }),
            work => Some(format!("PDB {name} guards {work}")),
        }
    }

    /// Returns at least one remedy for a pod that the PDB blocks, best first. Remedies change the
    /// operator's custom resource, never the PDB itself.
    pub fn steps(&self, held: &Pod) -> Vec<Step> {
        let info = pods::of_pod(self.snapshot, held);
        let mut names = info.as_ref().map(OperatorInfo::names).unwrap_or_default();
        if let Some(resource) = &self.owning_resource {
            (names.kind, names.name, names.argument) =
                (resource.kind, resource.name, &resource.argument);
        }
        (names.namespace, names.pod) = (&self.budget.metadata.namespace, &held.metadata.name);
        let alone = match self.known.map(|entry| entry.during) {
            Some(During::MakesRoomAmong(roles)) => self.alone(roles),
            _ => info.as_ref().and_then(OperatorInfo::alone),
        };
        let advice = self.known.map_or(&[][..], |entry| entry.advice).iter();
        let mut steps: Vec<Step> = advice
            .filter(|advice| applies(advice.when, alone))
            .filter_map(|advice| names.step(advice))
            .collect();
        if steps.is_empty() {
            steps.push(
                self.owning_resource.as_ref().map_or_else(|| self.author(), OwningResource::edit),
            );
        }
        steps
    }

    /// Builds the fallback step for a PDB with no known owner: inspect its field managers.
    fn author(&self) -> Step {
        let meta = &self.budget.metadata;
        let words = [
            "kubectl",
            "get",
            "pdb",
            &meta.name,
            "-n",
            &meta.namespace,
            "-o",
            "yaml",
            "--show-managed-fields",
        ];
        Step {
            text: format!("see who writes {}, and change it there", meta.name),
            command: words.map(str::to_owned).to_vec(),
        }
    }
}
