//! Determines which operator manages a PDB and what it does with the PDB during a drain.

use crate::cluster::objects::{OwnerReference, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;
use crate::kubernetes::selectors;

use super::entry::{BudgetEntry, CustomResource, DrainReaction, Operator, labels_match};
use super::pods::{self, OperatorInfo, advice_applies};
use super::step::{OwningResource, RemedyStep};
use super::{OPERATORS, owners};

/// A PDB that is, or may be, managed by an operator.
#[derive(Clone, Debug)]
pub(crate) struct ManagedBudget<'a> {
    snapshot: &'a Snapshot,
    budget: &'a PodDisruptionBudget,
    operator: Option<&'static Operator>,
    entry: Option<&'static BudgetEntry>,
    /// The custom resource that reconciles the PDB, if known.
    pub owning_resource: Option<OwningResource<'a>>,
}

/// Identifies the operator that manages a PDB, or returns `None` if a user or a chart created it.
/// The evidence is the PDB's owners, its name and selector, or that it selects only operator-owned
/// pods.
pub(crate) fn identify_manager<'a>(
    snapshot: &'a Snapshot,
    budget: &'a PodDisruptionBudget,
) -> Option<ManagedBudget<'a>> {
    identify_manager_with_pods(snapshot, budget, &selected_pods(snapshot, budget))
}

/// Like `identify_manager`, for callers that already know which pods the PDB selects.
pub(crate) fn identify_manager_with_pods<'a>(
    snapshot: &'a Snapshot,
    budget: &'a PodDisruptionBudget,
    pods: &[&'a Pod],
) -> Option<ManagedBudget<'a>> {
    let owner_chain = owners::owner_chain(snapshot, &budget.metadata);
    let known = find_entry(budget, &owner_chain, pods);
    let owner = owner_chain.iter().rev().find(|owner| owners::is_custom_resource(owner));
    let selects_operator_pods = !pods.is_empty()
        && pods.iter().all(|pod| pod.metadata.controller().is_some_and(owners::is_custom_resource));
    let info = pods.first().and_then(|pod| pods::identify_operator(snapshot, pod));
    let by_user = !selects_operator_pods
        || is_installed_by_helm(budget)
        || info.as_ref().is_some_and(OperatorInfo::creates_no_budgets);
    if known.is_none() && owner.is_none() && by_user {
        return None;
    }
    let owning_resource = match owner {
        Some(owner) => Some(OwningResource::new(
            owner,
            &budget.metadata.namespace,
            pods::catalog_resource(owner),
        )),
        None => info.as_ref().and_then(|info| info.owning_resource.clone()),
    };
    let operator = known
        .map(|(operator, _)| operator)
        .or_else(|| owner.and_then(|owner| operator_for_resource(owner)));
    Some(ManagedBudget {
        snapshot,
        budget,
        operator,
        entry: known.map(|(_, entry)| entry),
        owning_resource,
    })
}

/// Returns the pods in the snapshot that a PDB selects.
fn selected_pods<'a>(snapshot: &'a Snapshot, budget: &PodDisruptionBudget) -> Vec<&'a Pod> {
    let pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace).iter();
    pods.filter(|pod| {
        let selector = budget.spec.selector.as_ref();
        selector.is_some_and(|selector| selectors::matches(selector, &pod.metadata.labels))
    })
    .collect()
}

/// Returns the first catalog entry that matches the PDB, and its operator.
fn find_entry(
    budget: &PodDisruptionBudget,
    owner_chain: &[&OwnerReference],
    pods: &[&Pod],
) -> Option<(&'static Operator, &'static BudgetEntry)> {
    OPERATORS.iter().find_map(|operator| {
        let entry = operator
            .budgets
            .iter()
            .find(|entry| matches_entry(entry, budget, owner_chain, pods))?;
        Some((*operator, entry))
    })
}

fn matches_entry(
    entry: &BudgetEntry,
    budget: &PodDisruptionBudget,
    owner_chain: &[&OwnerReference],
    pods: &[&Pod],
) -> bool {
    let selects_only_entry_pods =
        !pods.is_empty() && pods.iter().all(|pod| is_controlled_by(pod, entry.resources));
    let selector = budget.spec.selector.clone().unwrap_or_default();
    entry.matches_budget(
        &budget.metadata.name,
        &selector.match_labels,
        owner_chain,
        selects_only_entry_pods,
    )
}

fn is_controlled_by(pod: &Pod, resources: &[CustomResource]) -> bool {
    let owner = pod.metadata.controller();
    owner.is_some_and(|owner| resources.iter().any(|resource| resource.matches_owner(owner)))
}

/// Returns the operator that defines the referenced custom resource.
fn operator_for_resource(owner: &OwnerReference) -> Option<&'static Operator> {
    OPERATORS.iter().find(|operator| defines_resource(operator, owner)).copied()
}

fn defines_resource(operator: &Operator, owner: &OwnerReference) -> bool {
    let pod_owners = operator.pods.iter().flat_map(|class| class.resources);
    let budget_owners = operator.budgets.iter().flat_map(|budget| budget.resources);
    pod_owners.chain(budget_owners).any(|resource| resource.matches_owner(owner))
}

/// Returns whether Helm installed the PDB.
fn is_installed_by_helm(budget: &PodDisruptionBudget) -> bool {
    let meta = &budget.metadata;
    meta.annotations.contains_key("meta.helm.sh/release-name")
        || labels_match(&meta.labels, &[("app.kubernetes.io/managed-by", "Helm")])
}

impl<'a> ManagedBudget<'a> {
    /// Returns the operator's name, if known.
    pub(crate) fn operator_name(&self) -> Option<&'static str> {
        self.operator.map(|operator| operator.name)
    }

    /// Returns whether the PDB is final, meaning that the operator neither lifts it nor moves the
    /// blocked pod. If it is not final, a hang on it is possible but never certain.
    pub(crate) fn is_final(&self) -> bool {
        match self.entry.map(|entry| entry.reaction) {
            Some(DrainReaction::Nothing) => true,
            Some(DrainReaction::UnblocksWithPeers(roles)) => {
                self.has_no_failover_peer(roles) == Some(true)
            }
            Some(DrainReaction::Unblocks) | None => false,
        }
    }

    /// Returns whether there is no other instance to fail over to, or `None` if the namespace's
    /// pods were not all read.
    fn has_no_failover_peer(&self, roles: &[&'static str]) -> Option<bool> {
        self.snapshot.pods.in_namespace(&self.budget.metadata.namespace).ok()?;
        let pods = selected_pods(self.snapshot, self.budget);
        let single = |role: &&str| {
            pods.iter().filter(|pod| pod.metadata.labels.get_str(role) == Some("true")).count() == 1
        };
        match roles {
            [] => Some(
                self.unusable_peers(pods.first()?).is_some()
                    || pods::identify_operator(self.snapshot, pods.first()?)?.has_no_peer()?,
            ),
            roles => Some(roles.iter().any(single)),
        }
    }

    /// Returns the peers of a primary if it has some, and each crashes or is on another node that is
    /// cordoned. CloudNativePG switches over to none of those (`internal/controller/replicas.go`).
    fn unusable_peers(&self, primary: &'a Pod) -> Option<Vec<&'a Pod>> {
        if !matches!(self.entry?.reaction, DrainReaction::UnblocksWithPeers([])) {
            return None;
        }
        let peers = pods::identify_operator(self.snapshot, primary)?.peers().ok()?;
        let is_unusable = |peer: &&Pod| {
            let node = peer.node().and_then(|name| self.snapshot.nodes.find("", name));
            let is_cordoned = node.is_some_and(|node| node.spec.unschedulable);
            is_cordoned && peer.node() != primary.node()
                || health::start_error(self.snapshot, peer).is_some()
        };
        (!peers.is_empty() && peers.iter().all(is_unusable)).then_some(peers)
    }

    /// Returns the step that makes a peer usable for a switchover, if none is.
    fn peer_step(&self, primary: &'a Pod) -> Option<RemedyStep> {
        let peers = self.unusable_peers(primary)?;
        let peer = peers.iter().max_by_key(|peer| health::is_serving(self.snapshot, peer))?;
        let ((namespace, name), node) = (peer.key(), peer.node()?);
        let (text, words) = if health::is_serving(self.snapshot, peer) {
            (
                format!(
                    "uncordon {node} once its maintenance is over, so that {name} can take over"
                ),
                vec!["kubectl", "uncordon", node],
            )
        } else {
            (
                format!("repair {name}, so that it can take over"),
                vec!["kubectl", "describe", "pod", name, "-n", namespace],
            )
        };
        Some(RemedyStep { text, command: words.into_iter().map(str::to_owned).collect() })
    }

    /// Describes what the operator does about the PDB during a drain, without a final period.
    pub(crate) fn describe_behavior(&self) -> String {
        match (self.operator, self.entry) {
            (Some(operator), Some(entry)) => format!("{} {}", operator.name, entry.behavior),
            (Some(operator), None) => {
                format!("{} may move the pod once the node is cordoned", operator.name)
            }
            _ => "its operator may move the pod once the node is cordoned".to_owned(),
        }
    }

    /// Returns the condition under which evictions are still rejected, if known.
    pub(crate) fn blocking_condition(&self) -> Option<&'static str> {
        self.entry.map(|entry| entry.blocking_condition)
    }

    /// Returns whether the operator reverts manual changes to the PDB, which rules them out as a
    /// remedy.
    pub(crate) fn reverts_manual_changes(&self) -> bool {
        !self.entry.is_some_and(|entry| entry.keeps_manual_changes)
    }

    /// Returns whether the PDB protects work in progress.
    pub(crate) fn protects_running_work(&self) -> bool {
        self.entry.is_some_and(|entry| !entry.protected_work.is_empty())
    }

    /// Explains why advice must not change the PDB, or returns `None` if it may.
    pub(crate) fn why_change_is_forbidden(&self) -> Option<String> {
        let name = &self.budget.metadata.name;
        match self.entry.map_or("", |entry| entry.protected_work) {
            "" => self.reverts_manual_changes().then(|| {
                format!("{} writes PDB {name} back", self.operator_name().unwrap_or("its operator"))
            }),
            work => Some(format!("PDB {name} guards {work}")),
        }
    }

    /// Returns at least one remedy for a pod that the PDB blocks, best first. Remedies change the
    /// operator's custom resource, never the PDB itself.
    pub(crate) fn remedy_steps(&self, blocked_pod: &'a Pod) -> Vec<RemedyStep> {
        if let Some(step) = self.repair_step(blocked_pod).or_else(|| self.peer_step(blocked_pod)) {
            return vec![step];
        }
        let info = pods::identify_operator(self.snapshot, blocked_pod);
        let mut placeholders = info.as_ref().map(OperatorInfo::placeholders).unwrap_or_default();
        if let Some(resource) = &self.owning_resource {
            (placeholders.kind, placeholders.name, placeholders.kubectl_type) =
                (resource.kind, resource.name, &resource.kubectl_type);
        }
        (placeholders.namespace, placeholders.pod) =
            (&self.budget.metadata.namespace, &blocked_pod.metadata.name);
        let has_no_peer = match self.entry.map(|entry| entry.reaction) {
            Some(DrainReaction::UnblocksWithPeers(roles)) => self.has_no_failover_peer(roles),
            _ => info.as_ref().and_then(OperatorInfo::has_no_peer),
        };
        let advice = self.entry.map_or(&[][..], |entry| entry.advice).iter();
        let mut steps: Vec<RemedyStep> = advice
            .filter(|advice| advice_applies(advice.when, has_no_peer))
            .filter_map(|advice| placeholders.build_step(advice))
            .collect();
        if steps.is_empty() {
            steps.push(self.owning_resource.as_ref().map_or_else(
                || self.inspect_field_managers_step(),
                |it| match has_no_peer == Some(true) {
                    true => it.edit_step(format!(
                        "run 2 replicas by a setting of {it}, which writes the PDB back"
                    )),
                    false => it.edit_step(format!(
                        "let the PDB allow an eviction by a setting of {it}, which writes it back"
                    )),
                },
            ));
        }
        steps
    }

    /// Returns the repair of a peer that has used up the PDB. An operator should not stop a second
    /// member meanwhile, and Strimzi refuses to (`KafkaAvailability.java`).
    fn repair_step(&self, blocked_pod: &Pod) -> Option<RemedyStep> {
        let pods = selected_pods(self.snapshot, self.budget).into_iter();
        let mut peers = pods.filter(|it| it.key() != blocked_pod.key() && !it.is_finished());
        let (namespace, name) = peers
            .find(|pod| {
                !health::is_serving(self.snapshot, pod)
                    && pod.node().is_some()
                    && health::is_serving(self.snapshot, blocked_pod)
            })?
            .key();
        Some(RemedyStep {
            text: format!(
                "repair {name}, which is not Ready and uses up PDB {}",
                self.budget.metadata.name
            ),
            command: ["kubectl", "describe", "pod", name, "-n", namespace]
                .map(str::to_owned)
                .to_vec(),
        })
    }

    /// Builds the fallback step for a PDB with no known owner: inspect its field managers.
    fn inspect_field_managers_step(&self) -> RemedyStep {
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
        RemedyStep {
            text: format!("see who writes {}, and change it there", meta.name),
            command: words.map(str::to_owned).to_vec(),
        }
    }
}
