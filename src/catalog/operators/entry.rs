//! The types that describe an operator in the catalog.
//!
//! Texts may contain placeholders: the resource's `{kind}`, `{name}` and `{argument}` (its type as
//! passed to kubectl), `{namespace}`, `{pod}`, the pod's `{node}`, and `{other}`, a Ready peer pod.
//! A text is omitted if one of its placeholders has no known value.

use crate::cluster::objects::{OwnerReference, StringMap};

use super::owners;

/// Label requirements. An empty value matches any value, and `*` in a value is a wildcard.
pub(crate) type LabelRequirements = &'static [(&'static str, &'static str)];

/// Returns whether `labels` satisfies every requirement in `wanted`.
pub(crate) fn labels_match(labels: &StringMap, wanted: LabelRequirements) -> bool {
    wanted.iter().all(|(key, pattern)| label_matches(labels, key, pattern))
}

fn label_matches(labels: &StringMap, key: &str, pattern: &str) -> bool {
    labels
        .get_str(key)
        .is_some_and(|value| pattern.is_empty() || matches_name_pattern(pattern, value))
}

/// A project whose controllers create pods.
#[derive(Clone, Copy, Debug)]
pub struct Operator {
    /// Display name.
    pub name: &'static str,
    /// The kinds of pods it creates. The first matching entry wins.
    pub pods: &'static [PodClass],
    /// The PDBs it creates. The first matching entry wins.
    pub budgets: &'static [BudgetEntry],
    /// The operator's eviction webhook.
    pub webhook: Option<EvictionWebhook>,
    /// Finalizers that it removes from its pods, which stay Terminating while it is down.
    pub finalizers: &'static [&'static str],
    /// The end of the name of its image, if a new version of it restarts all of its pods.
    pub restarting_image: Option<&'static str>,
}

impl Operator {
    /// Defaults for an entry: no pods, PDBs, webhook or finalizers.
    pub(super) const DEFAULTS: Self = Self {
        name: "",
        pods: &[],
        budgets: &[],
        webhook: None,
        finalizers: &[],
        restarting_image: None,
    };
}

/// A kind of custom resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CustomResource {
    /// API group. The version is ignored.
    pub group: &'static str,
    pub kind: &'static str,
    /// The resource type as passed to kubectl.
    pub kubectl_type: &'static str,
}

impl CustomResource {
    /// Returns whether the owner reference points to this kind.
    pub(crate) fn matches_owner(&self, owner: &OwnerReference) -> bool {
        owner.kind.as_str() == self.kind && owner.group() == self.group
    }
}

/// The direct owner of a pod.
#[derive(Clone, Copy, Debug)]
pub enum DirectOwner {
    /// The custom resource.
    Resource,
    /// A built-in object with one of these groups and kinds.
    BuiltIn(&'static [(&'static str, &'static str)]),
    /// The pod has no owner.
    Nobody,
}

/// How a pod is recreated after it is evicted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Recreation {
    /// Recreated by its StatefulSet, ReplicaSet or Job, following the standard rules.
    Kubernetes,
    /// Recreated under the same name once the old pod is gone, on any node its volumes allow.
    SameName,
    /// Like `SameName`, after a switchover to another instance.
    AfterSwitchover,
    /// Replaced by a pod with a new name.
    NewName,
    /// Recreated on the same node immediately, even if the node is cordoned.
    SameNode,
    /// Recreated on the same node after it is uncordoned.
    AfterUncordon,
    /// Recreated along with its whole group, including members on other nodes.
    WholeGroup,
    /// Migrated to another node first. If the migration fails, the pod stays.
    Migrates,
    /// Recreated only if the custom resource, or an owner elsewhere, is configured to do so.
    Conditional,
    /// Never recreated.
    Never,
    /// The behavior is unknown.
    Unknown,
}

impl Recreation {
    /// Returns whether the operator always creates a replacement that can run on any suitable node.
    pub(crate) const fn can_run_elsewhere(self) -> bool {
        matches!(self, Self::SameName | Self::AfterSwitchover | Self::NewName | Self::WholeGroup)
    }

    /// Returns whether the operator always creates a replacement, though perhaps on the same node.
    pub(crate) const fn is_certain(self) -> bool {
        self.can_run_elsewhere() || matches!(self, Self::SameNode | Self::AfterUncordon)
    }

    /// Returns a verb phrase that describes the behavior, to follow the operator's name.
    pub(super) const fn describe(self) -> &'static str {
        match self {
            Self::Kubernetes => "recreates it",
            Self::SameName => "recreates it under the same name, once the old pod is deleted",
            Self::AfterSwitchover => {
                "lets another instance take over, and recreates it under the same name"
            }
            Self::NewName => "makes another pod in its place",
            Self::SameNode => "recreates it on the same node immediately, cordoned or not",
            Self::AfterUncordon => "recreates it on the same node, once that takes pods again",
            Self::WholeGroup => "makes its whole group again, the pods on other nodes too",
            Self::Migrates => "moves it to another node first. If that fails, it stays",
            Self::Conditional => "recreates it only if it is set to",
            Self::Never => "does not recreate it",
            Self::Unknown => "may recreate it, or not",
        }
    }
}

/// How the pods can be scaled up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScalingMethod {
    /// With `kubectl scale`. The resource's scale subresource counts these pods or their groups.
    Scale,
    /// By editing this field of the resource.
    Field(&'static str),
    /// Scaling is impossible or does not help.
    Fixed,
}

/// A class of an operator's pods that behave alike.
#[derive(Clone, Copy, Debug)]
pub struct PodClass {
    /// The pods' direct owner.
    pub direct_owner: DirectOwner,
    /// The custom resources that own the pods, directly or indirectly.
    pub resources: &'static [CustomResource],
    /// Labels that identify the pods if their owners are absent or were not read. Empty if only
    /// owners identify them.
    pub labels: LabelRequirements,
    /// The start of the name of the pods' namespace, for pods whose labels are too common.
    pub namespace_prefix: &'static str,
    /// Additional labels that distinguish these pods from the operator's other pods.
    pub role: LabelRequirements,
    /// The label that holds the name of the resource or release.
    pub name_label: &'static str,
    /// The user-facing resource that `name_label` refers to, if the operator generates the pods'
    /// owner from it.
    pub user_facing_resource: Option<CustomResource>,
    /// How an evicted pod is recreated.
    pub recreation: Recreation,
    /// Labels of the leader, which hands over to another pod.
    pub leader: LabelRequirements,
    /// How long the pod may take to leave the node, if known.
    pub time_to_leave: &'static str,
    /// Extra precondition for a replacement to become Ready, such as unsealing.
    pub ready_precondition: &'static str,
    /// The impact of losing the pod when it has peers.
    pub loss_with_peers: &'static str,
    /// The impact of losing the only pod.
    pub loss_without_peers: &'static str,
    /// Whether in-progress work may be lost permanently, even though the pod is replaced and its
    /// peers keep running.
    pub loses_work: bool,
    /// Whether losing one pod stops a job that also runs on its peers.
    pub stops_job: bool,
    /// How to scale the pods up.
    pub scaling: ScalingMethod,
    /// Remedies, best first.
    pub advice: &'static [Advice],
}

impl PodClass {
    /// Defaults for pods owned directly by a custom resource.
    pub(super) const OWNED: Self = Self {
        direct_owner: DirectOwner::Resource,
        resources: &[],
        labels: &[],
        namespace_prefix: "",
        role: &[],
        name_label: "",
        user_facing_resource: None,
        recreation: Recreation::SameName,
        leader: &[],
        time_to_leave: "",
        ready_precondition: "",
        loss_with_peers: "it runs with one pod less until this one is back",
        loss_without_peers: "it is down until its only pod is back",
        loses_work: false,
        stops_job: false,
        scaling: ScalingMethod::Fixed,
        advice: &[],
    };

    /// Defaults for pods owned through a StatefulSet.
    pub(super) const STATEFUL: Self = Self {
        direct_owner: DirectOwner::BuiltIn(&[("apps", "StatefulSet")]),
        recreation: Recreation::Kubernetes,
        ..Self::OWNED
    };

    /// Defaults for a database, which has a leader or a single instance.
    pub(super) const DATABASE: Self = Self {
        loss_with_peers: "the database has one instance less until it is back. If it led, writes wait until \
            another one does",
        loss_without_peers: "the database is down until its only instance is back",
        ..Self::STATEFUL
    };

    /// Sets the same loss description whether or not the pod has peers.
    pub(super) const fn with_loss(mut self, loss: &'static str) -> Self {
        (self.loss_with_peers, self.loss_without_peers) = (loss, loss);
        self
    }

    /// Returns whether a pod with this owner chain and these labels matches the entry.
    pub(super) fn matches_pod(&self, owner_chain: &[&OwnerReference], labels: &StringMap) -> bool {
        let resource = |owner: &&OwnerReference| {
            self.resources.iter().any(|resource| resource.matches_owner(owner))
        };
        let direct_owner_matches = match self.direct_owner {
            DirectOwner::Resource => owner_chain.first().is_some_and(resource),
            DirectOwner::BuiltIn(kinds) => owner_chain.first().is_some_and(|owner| {
                kinds
                    .iter()
                    .any(|(group, kind)| owner.kind.as_str() == *kind && owner.group() == *group)
            }),
            DirectOwner::Nobody => owner_chain.is_empty(),
        };
        let belongs = || {
            owner_chain.iter().any(resource)
                || !self.labels.is_empty() && labels_match(labels, self.labels)
        };
        direct_owner_matches && belongs() && labels_match(labels, self.role)
    }
}

/// The reaction of an operator to a cordon, or to an eviction that its own PDB rejects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrainReaction {
    /// Nothing, so the PDB alone decides.
    Nothing,
    /// The operator lifts the PDB or moves the pod if it can, so a rejected eviction may succeed
    /// later.
    Unblocks,
    /// Like `Unblocks`, but only if there is another pod to fail over to. If labels are listed,
    /// each must be set to `true` on more than one pod.
    UnblocksWithPeers(&'static [&'static str]),
}

/// A PDB that an operator creates.
#[derive(Clone, Copy, Debug)]
pub struct BudgetEntry {
    /// The custom resources that own it, or whose pods it selects.
    pub resources: &'static [CustomResource],
    /// Name pattern, in which `*` is a wildcard.
    pub name: &'static str,
    /// Labels in its selector.
    pub selector_labels: LabelRequirements,
    /// The reaction of the operator during a drain.
    pub reaction: DrainReaction,
    /// Description of `reaction`, as a verb phrase to follow the operator's name.
    pub behavior: &'static str,
    /// The condition under which evictions are still rejected.
    pub blocking_condition: &'static str,
    /// Whether manual changes to the PDB persist.
    pub keeps_manual_changes: bool,
    /// The work in progress that an eviction would end, if the PDB exists to protect it. Advice
    /// never loosens such a PDB.
    pub protected_work: &'static str,
    /// Remedies, best first.
    pub advice: &'static [Advice],
}

impl BudgetEntry {
    /// Defaults for a PDB that its operator does not adjust during a drain.
    pub(super) const DEFAULTS: Self = Self {
        resources: &[],
        name: "*",
        selector_labels: &[],
        reaction: DrainReaction::Nothing,
        behavior: "does nothing about it during a drain",
        blocking_condition: "not all of its pods are Ready, or it never allows one",
        keeps_manual_changes: false,
        protected_work: "",
        advice: &[],
    };

    /// Returns whether a PDB with this name, selector and owner chain matches the entry.
    /// `selects_only_entry_pods` is true if the PDB selects only pods of the entry's resources.
    pub(super) fn matches_budget(
        &self,
        name: &str,
        match_labels: &StringMap,
        owner_chain: &[&OwnerReference],
        selects_only_entry_pods: bool,
    ) -> bool {
        let owned = owner_chain
            .iter()
            .any(|owner| self.resources.iter().any(|resource| resource.matches_owner(owner)));
        let has_no_custom_owner =
            !owner_chain.iter().any(|owner| owners::is_custom_resource(owner));
        let belongs_to_operator = owned
            || has_no_custom_owner && (selects_only_entry_pods || !self.selector_labels.is_empty());
        belongs_to_operator
            && matches_name_pattern(self.name, name)
            && labels_match(match_labels, self.selector_labels)
    }
}

/// Returns whether a name matches a pattern in which `*` is a wildcard.
fn matches_name_pattern(pattern: &str, name: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else {
        return pattern == name;
    };
    name.strip_prefix(start).is_some_and(|name| {
        name.char_indices()
            .map(|(end, _)| end)
            .chain([name.len()])
            .any(|end| matches_name_pattern(rest, &name[end..]))
    })
}

/// An operator's admission webhook that intercepts evictions of its pods.
#[derive(Clone, Copy, Debug)]
pub struct EvictionWebhook {
    /// The webhook's name in its configuration.
    pub name: &'static str,
    /// Label sets of the pods whose eviction it rejects. Any one set is sufficient.
    pub pods: &'static [LabelRequirements],
    /// HTTP status of the rejection. `kubectl drain` retries only on 429 and fails on any other
    /// status (`k8s.io/kubectl/pkg/drain/drain.go`).
    pub status: u16,
    /// The condition under which it allows the eviction.
    pub allow_condition: &'static str,
    /// What the operator does after a rejection, as a verb phrase to follow its name.
    pub behavior: &'static str,
}

impl EvictionWebhook {
    /// Returns whether the webhook rejects the eviction of a pod with these labels.
    pub(super) fn rejects(&self, labels: &StringMap) -> bool {
        self.pods.iter().any(|wanted| labels_match(labels, wanted))
    }

    /// Returns whether kubectl retries the rejected eviction.
    pub(crate) const fn is_retried(&self) -> bool {
        self.status == 429
    }
}

/// The condition under which a piece of advice applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdviceCondition {
    /// Applies unconditionally.
    Always,
    /// Applies if the pod has no peer to fail over to.
    WithoutPeers,
    /// Applies if the pod has peers.
    WithPeers,
}

/// A remedy that a user can apply through the operator's own resources.
#[derive(Clone, Copy, Debug)]
pub struct Advice {
    /// When the advice applies.
    pub when: AdviceCondition,
    /// Description of the remedy.
    pub text: &'static str,
    /// Space-separated program and arguments, or empty if there is no command.
    pub command: &'static str,
}

impl Advice {
    /// Creates advice that always applies.
    pub(super) const fn always(text: &'static str, command: &'static str) -> Self {
        Self { when: AdviceCondition::Always, text, command }
    }

    /// Creates advice for a pod with no peer to fail over to.
    pub(super) const fn without_peers(text: &'static str, command: &'static str) -> Self {
        Self { when: AdviceCondition::WithoutPeers, text, command }
    }

    /// Creates advice for a pod that has peers.
    pub(super) const fn with_peers(text: &'static str, command: &'static str) -> Self {
        Self { when: AdviceCondition::WithPeers, text, command }
    }
}

#[cfg(test)]
mod tests {
    use super::matches_name_pattern;

    #[test]
    fn name_patterns_support_wildcards() {
        assert!(
            matches_name_pattern("postgres-*-pdb", "postgres-orders-pdb")
                && matches_name_pattern("rook-ceph-osd", "rook-ceph-osd")
                && matches_name_pattern("*", "")
        );
        assert!(
            matches_name_pattern("*-es-default*", "logs-es-default")
                && matches_name_pattern("*-es-default*", "logs-es-default-master")
        );
        assert!(
            !matches_name_pattern("postgres-*-pdb", "postgres-pdb")
                && !matches_name_pattern("*-primary", "orders")
                && !matches_name_pattern("rook-ceph-osd", "rook-ceph-osd-host")
        );
    }
}
