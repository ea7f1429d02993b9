//! The facts about an event that its simulation does not know.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::catalog::providers::ProviderIndex;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::{Finding, Remedy};
use crate::document::gap::Gap;
use crate::document::harm::HarmClass;
use crate::gpustack::install::Install;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::eviction::ids::BackendId;
use crate::simulation::eviction::model::Model;
use crate::simulation::frequency::Frequency;

use super::Outage;
use super::autoscaler::{NewNode, NodeSupply};
use super::dependencies::MemberLoss;
use super::workload::{Unavoidable, WorkloadImpact};

/// A Ready pod that an event stops.
#[derive(Clone, Copy)]
pub(crate) struct StoppedPod<'a> {
    pub pod: &'a Pod,
    /// The outage of its workload.
    pub outage: Outage,
}

/// A drain, a failure or a group of rollouts.
pub(crate) struct Event<'a> {
    pub snapshot: &'a Snapshot,
    pub providers: &'a ProviderIndex,
    pub installs: &'a [Install<'a>],
    /// The stopped pods that may be providers or autoscalers.
    pub stopped: Vec<StoppedPod<'a>>,
    pub failed_nodes: &'a [String],
    pub max_downtime: Option<Duration>,
}

/// The facts that autoscalers and providers add to the result of a simulation.
#[derive(Debug, Default)]
pub(crate) struct Circumstances {
    /// The autoscaler's answer to each workload that waits for room.
    pub(super) supply: BTreeMap<WorkloadKey, NodeSupply>,
    /// The effect of each stopped workload on the provider that it is a member of.
    pub(super) members: BTreeMap<WorkloadKey, MemberLoss>,
    /// The outages of the workloads that depend on a provider.
    pub dependent_outages: Vec<Finding>,
    pub gaps: BTreeSet<Gap>,
}

impl Event<'_> {
    /// Collects the facts. `pending` has a pod of each workload that lacks only room.
    pub(crate) fn circumstances(
        mut self,
        pending: impl Iterator<Item = (WorkloadKey, Pod)>,
    ) -> Circumstances {
        let mut facts = Circumstances { supply: self.node_supply(pending), ..Default::default() };
        // A provider that may get a new node may also return to its users.
        for stopped in &mut self.stopped {
            if facts.new_node(&key_of(self.snapshot, stopped.pod)).is_some() {
                stopped.outage = stopped.outage.may_end();
            }
        }
        self.add_dependencies(&mut facts);
        facts
    }

    pub(super) fn is_up(&self, pod: &Pod) -> bool {
        health::is_serving(self.snapshot, pod)
            && !self.stopped.iter().any(|stopped| stopped.pod.key() == pod.key())
    }
}

/// Returns the workload of a pod, or the pod itself if it has none.
pub(crate) fn key_of(snapshot: &Snapshot, pod: &Pod) -> WorkloadKey {
    let (namespace, name) = pod.key();
    workloads::workload_key(snapshot, pod)
        .unwrap_or_else(|| WorkloadKey::new("Pod", namespace, name))
}

impl Circumstances {
    /// Returns the node that an autoscaler may add for a workload.
    pub(crate) fn new_node(&self, key: &WorkloadKey) -> Option<&NewNode> {
        match self.supply.get(key)? {
            NodeSupply::Possible(node) => Some(node),
            NodeSupply::Blocked(_) | NodeSupply::Unproven(_) => None,
        }
    }

    /// Returns whether a workload may get a new node, even one whose shape is not known.
    pub(crate) fn may_get_node(&self, key: &WorkloadKey) -> bool {
        matches!(self.supply.get(key), Some(NodeSupply::Possible(_) | NodeSupply::Unproven(_)))
    }

    /// Returns why nobody notices the loss of a workload's pods, if nobody does.
    pub(crate) fn why_covered(&self, key: &WorkloadKey) -> Option<&str> {
        match self.members.get(key)? {
            MemberLoss::Covered(why) => Some(why),
            MemberLoss::Noticed { .. } => None,
        }
    }

    fn noticed(&self, key: &WorkloadKey) -> Frequency {
        match self.members.get(key) {
            None => Frequency::Always,
            Some(MemberLoss::Covered(_)) => Frequency::Never,
            Some(MemberLoss::Noticed { frequency, .. }) => *frequency,
        }
    }

    /// Returns whether a lasting loss in the simulation certainly lasts and is certainly noticed.
    pub(crate) fn is_loss_final(&self, key: &WorkloadKey) -> bool {
        self.new_node(key).is_none() && self.noticed(key) == Frequency::Always
    }

    /// Adds the facts to the impact that the simulation found.
    pub(crate) fn adjust(&self, key: &WorkloadKey, mut impact: WorkloadImpact) -> WorkloadImpact {
        impact.noticed = self.noticed(key);
        if self.new_node(key).is_some() {
            impact.outage = impact.outage.may_end();
            impact.one_left = impact.one_left.min(Frequency::Sometimes);
            impact.unavoidable = Unavoidable::default();
        }
        impact
    }

    /// Returns the node that an autoscaler may add for a pod behind a backend.
    pub(crate) fn new_node_for_backend(
        &self,
        model: &Model<'_>,
        id: BackendId,
    ) -> Option<&NewNode> {
        let mut controllers = model.backends[id].controllers.iter();
        controllers.find_map(|controller| self.new_node(&model.workload_of(*controller).key))
    }

    /// Adds the facts to the outage of a backend that the simulation found.
    pub(crate) fn adjust_backend(
        &self,
        model: &Model<'_>,
        id: BackendId,
        outage: Outage,
    ) -> Outage {
        if self.new_node_for_backend(model, id).is_some() { outage.may_end() } else { outage }
    }

    /// Words what a workload's loss means for its provider. Leaves the grade as it is.
    pub(crate) fn describe_member(&self, key: &WorkloadKey, mut finding: Finding) -> Finding {
        match self.members.get(key) {
            None => {}
            Some(MemberLoss::Covered(_)) if finding.affects_verdict() => {}
            Some(MemberLoss::Covered(why)) => {
                (finding.is_covered, finding.harm.class) = (true, HarmClass::Degraded);
                finding.why_harmless = Some("other pods do the work");
                finding = finding.with_consequence(why).with_remedy(Remedy::default());
            }
            Some(MemberLoss::Noticed { consequence, effect, remedy, .. }) => {
                (finding.consequence, finding.effect) = (consequence.clone(), *effect);
                if let Some(text) = remedy {
                    finding = finding.with_remedy(Remedy::new(*text));
                }
            }
        }
        finding
    }

    /// Words what an autoscaler does for a workload that waits for room. Leaves the grade as it is.
    pub(crate) fn describe_supply(&self, key: &WorkloadKey, finding: Finding) -> Finding {
        match self.supply.get(key).filter(|_| !finding.is_covered) {
            None => finding,
            Some(supply) => supply.describe(finding),
        }
    }
}
