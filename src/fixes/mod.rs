//! Defines each kind of change once: whether it is allowed, how it is made, and what it costs.
//!
//! A function here returns a [`Fix`] for the owner of the field, or the [`Blocker`] that rules one
//! out. It simulates nothing. The checks and the searches take all of their changes from here, so a
//! safety rule holds in every command.
//!
//! - `owner` says who sets a field, `next_apply` what that owner does after a change, and
//!   `extra_pod` whether a workload tolerates another pod.
//! - `scale`, `restart`, `budget`, `spread`, `strategy`, `node_label` and `exemption` are the kinds of change.
//! - `repair` has the one-time commands, such as an uncordon, and `emergency` those for a dead node.
//! - `one_by_one` drains several nodes in turn.
//! - `admission` checks that the API server admits the pods that a change adds.
//! - `recommended` combines those changes for a component of GPUStack.
//! - `lasting` orders the fixes for each cause.
//!
//! # Add a fix
//!
//! Every command that changes a cluster is built in this folder, or is an operator's own, in its
//! catalog entry. A check attaches a `Fix` with `with_remedy`, and `src/remediation/` turns it into
//! the finding's remedy. One-time commands, such as an uncordon, are in `repair.rs`. `owner.rs`
//! decides who may change a field, and `extra_pod.rs` whether a workload may get another pod. An
//! application that must run alone is a line in `src/catalog/singletons.rs`, and a data directory
//! one in `src/catalog/data_directories.rs`. An application that scales is a line in
//! `src/catalog/scalable.rs`, with its source and its chart's key. Render that key in the oldest
//! and the newest version that you name in `src/catalog/charts.rs`. A fix that values can make has
//! a `ChartGoal`, which the search looks for.
//!
//! 1. Write a function in this folder that returns a `Fix` with its `FixKind`, or a `Blocker`. Ask
//!    `Owner::cost_of_editing` first, and add the cost that it returns. `exemption.rs` is a short
//!    example. `--with` must understand the commands, or the fix cannot be proven. Pass it through
//!    `next_apply::account_for`, which predicts the owner's next apply. A new kind of `Edit` needs
//!    a scenario in `tests/control_plane/fixtures/next-apply.yaml`.
//! 2. Put it among the candidates of its cause, in `lasting.rs`. A new cause is a `Cause`
//!    (`src/document/risk.rs`), which `src/remediation/risks/causes.rs` assigns and `candidates` in
//!    `steps.rs` maps to its fixes. `audit`, `node-failure` and the views then simulate it, and
//!    drains name it.
//! 3. For a rollout, add a `Patch` in `strategy.rs`, and try it in `src/checks/rollout/search.rs`.
//! 4. For a drain's plan, add a `Change` (`src/remediation/change.rs`). Offer it in `search/`,
//!    apply it in `modified_cluster.rs`, word it in `summary.rs`, and take its actions from your
//!    function in `commands.rs`.
//! 5. Add a case in `tests/clusters/advice/`, and a fault in `generate` of
//!    `tests/control_plane/audit.rs`. That trial runs its drains one after another, so a workload
//!    that fits on only two nodes ends up on one, and fails it.
//!
//! For a plan, also add a state to `tests/control_plane/advice/`. The harness runs its plan with
//! the real kubectl.

pub(crate) mod admission;
pub(crate) mod budget;
pub(crate) mod emergency;
pub(crate) mod exemption;
pub(crate) mod extra_pod;
pub(crate) mod lasting;
mod next_apply;
pub(crate) mod node_label;
pub(crate) mod one_by_one;
pub(crate) mod owner;
pub(crate) mod recommended;
pub(crate) mod repair;
pub(crate) mod restart;
pub(crate) mod scale;
pub(crate) mod spread;
pub(crate) mod strategy;
pub(crate) mod unplaced;

use std::collections::BTreeMap;

use serde_json::Value;

use crate::cluster::objects::{Deployment, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{ActionObject, PlanAction, WorkloadTargets};
use crate::document::helm_values::HelmSetting;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;
use crate::gpustack::setting::ValuesLocation;
use crate::kubernetes::workloads::WorkloadKey;

pub(crate) use crate::document::fix::{Applicability, Cost, Fix, FixKind};

/// The cluster that a fix is for.
#[derive(Clone, Copy)]
pub(crate) struct FixContext<'a> {
    pub snapshot: &'a Snapshot,
    pub installs: &'a [Install<'a>],
}

impl<'a> FixContext<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, install: Option<&'a Install<'a>>) -> Self {
        Self { snapshot, installs: install.map_or(&[], std::slice::from_ref) }
    }

    /// Returns the place of a bundled GPUStack component in its chart's values.
    pub(crate) fn component(&self, key: &WorkloadKey) -> Option<(ValuesLocation, ComponentId)> {
        self.deployment(key)?;
        self.installs.iter().find_map(|install| {
            let id = install.component_of(&key.namespace, &key.name)?;
            let location = install.values_location()?;
            (!install.is_separate(id)).then_some((location, id))
        })
    }

    fn install_of(&self, key: &WorkloadKey) -> Option<&'a Install<'a>> {
        self.installs
            .iter()
            .find(|install| install.component_of(&key.namespace, &key.name).is_some())
    }

    /// Returns a setting for a GPUStack component, or `None` if its chart has no such key.
    fn setting(
        &self,
        key: &WorkloadKey,
        build: impl FnOnce(ComponentId) -> Option<HelmSetting>,
    ) -> Option<HelmSetting> {
        let (_, id) = self.component(key)?;
        self.install_of(key)?.setting(|location| location.place(build(id)?))
    }

    fn deployment(&self, key: &WorkloadKey) -> Option<&'a Deployment> {
        let deployment = self.snapshot.deployments.find(&key.namespace, &key.name);
        deployment.filter(|_| key.kind == WorkloadKind::Deployment)
    }
}

/// The reason why there is no fix. The text continues a sentence about the workload.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Blocker {
    #[error("{owner} sets its {field}")]
    Operator { owner: String, field: &'static str },
    #[error("{owner} sets its {field}")]
    Platform { owner: &'static str, field: &'static str },
    #[error("{0} sets the limits of its autoscaler")]
    AutoscalerOwned(String),
    #[error("the proportional autoscaler sets its replicas from ConfigMap {0}")]
    Proportional(String),
    #[error("{0}")]
    BudgetManaged(String),
    #[error("its chart has no value for that")]
    NoHelmValue,
    /// Has the step that gives it another node without a new one, if there is such a step.
    #[error("no other node can run it")]
    NoOtherNode(Option<String>),
    /// The workload has the setting already, or its kind has none.
    #[error("that setting does not apply to it")]
    NotApplicable,
    #[error("it manages other pods, so a second one may compete for them")]
    OwnsPods,
    #[error("no command is known that gives it another replica")]
    NotScalable,
    #[error("it has too many replicas to simulate")]
    Oversized,
    #[error("it already asks for more replicas than it runs")]
    AlreadyLarger,
    #[error("only its leader is Ready, so another pod would be a standby")]
    OnlyLeaderReady,
    #[error("each replica has data of its own, so another one cannot replace it")]
    ClaimPerReplica,
    #[error("another replica would share its volume (claim {0})")]
    SharedClaim(String),
    #[error("it keeps its data in an emptyDir at {0}, so another pod would start empty")]
    EmptyDirData(String),
    #[error("it keeps its data in {0} on its node, so another pod would start empty")]
    HostPathData(String),
    #[error("it may keep data in its emptyDir {0}, whose mount path was not read")]
    MountsNotRead(String),
    #[error("{0}")]
    Singleton(&'static str),
    /// This flag turns it off.
    #[error("its leader election is off, so two pods would both act")]
    LeaderElectionOff(&'static str),
    #[error("it is a StatefulSet, whose application may not tolerate another member")]
    StatefulSet,
    #[error("its update strategy never runs two pods, so it may have to run alone")]
    NeverOverlaps,
    #[error("it runs one replica, and nothing shows that it tolerates two")]
    NoEvidence,
    #[error("its Deployment was not read, so it may have to run alone")]
    StrategyNotRead,
    #[error("a rollout stops all of its pods before the first new one is Ready")]
    RolloutStopsPods,
    #[error("its rollout is paused")]
    Paused,
    #[error("{0} would revert a rollout")]
    TemplateOwned(String),
}

impl From<Blocker> for String {
    fn from(blocker: Blocker) -> Self {
        blocker.to_string()
    }
}

/// Returns a JSON merge patch of a namespaced object.
pub(crate) fn patch(
    resource: &'static str,
    namespace: &str,
    name: &str,
    patch: Value,
) -> PlanAction {
    let object = ActionObject { resource, namespace: namespace.to_owned(), name: name.to_owned() };
    PlanAction::Patch { object, patch }
}

/// Groups workloads that share a namespace and a value, so that one command covers each group.
pub(crate) fn group_workloads_by_namespace<'k, T: Ord>(
    workloads: impl Iterator<Item = (&'k WorkloadKey, T)>,
) -> Vec<(WorkloadTargets, T)> {
    let mut groups: BTreeMap<(String, T), Vec<String>> = BTreeMap::new();
    for (key, value) in workloads {
        groups.entry((key.namespace.clone(), value)).or_default().push(key.kubectl_ref());
    }
    let groups = groups.into_iter();
    groups
        .map(|((namespace, value), references)| (WorkloadTargets { namespace, references }, value))
        .collect()
}

#[cfg(test)]
mod tests;
