//! Turns a simulated drain into findings and the `drain-preflight` document.
//!
//! The two main checks are GPUStack's traps: `serving/webhooks.rs` for Kueue's webhook, and
//! `host_ports.rs` for the port of the NFS controller. `avoided_traps.rs` says when neither applies.
//!
//! `preflight` is the entry point. It simulates the drain once for each set of assumptions about
//! unknown data, runs the checks on each trace, and keeps the findings that all traces share.
//! `one_by_one` repeats that for each node, and `fixes::one_by_one` builds the matching command
//! line.
//!
//! A check is a function from [`CheckContext`] to findings, listed in its file's `CHECKS`. A trace
//! has several final states, because the order of events and the scheduler's choices can vary. A
//! problem that occurs in all of them is certain, and one that occurs in some is possible.
//!
//! Most files check one subject, such as `budgets`, `serving` or `volumes`. `workloads` grades each
//! workload's loss of pods, using the reasons from `causes`, `replacements` and `preemption`.
//! `outcome`, `rows`, `losses` and `aftermath` fill in the other sections of the document.

pub(crate) mod adapted_remedies;
mod aftermath;
mod avoided_traps;
mod awaited;
mod blocking_budgets;
mod budgets;
mod causes;
mod crowding;
mod dependencies;
mod dry_run_denials;
mod eviction_webhooks;
mod host_ports;
mod issue;
mod jobs;
pub(crate) mod leaders;
mod loads;
mod local_traffic;
pub(crate) mod losses;
mod missed_mutations;
pub(crate) mod models;
mod more_replicas;
pub(crate) mod nodes;
pub(crate) mod one_by_one;
pub(crate) mod operators;
mod outages;
pub(crate) mod outcome;
pub(crate) mod pods;
pub(crate) mod preemption;
pub mod preflight;
pub(crate) mod quorum;
mod remaining;
mod replacements;
mod requests;
mod rows;
pub(crate) mod sequence;
pub(crate) mod serving;
pub(crate) mod slow_starts;
mod terminating;
mod unavailable_webhooks;
mod unschedulable;
pub(crate) mod volumes;
mod waits;
mod worker_label;
pub(crate) mod workloads;

use std::time::Duration;

use crate::checks::impact::event::Circumstances;
use crate::checks::impact::workload::Role;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Finding, Remedy};
use crate::document::kubectl::CommandBuilder;
use crate::document::preflight::WorkloadLoss;
use crate::fixes::FixContext;
use crate::fixes::repair;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::ids::{CandidateId, WorkloadId};
use crate::simulation::eviction::state::RunState;
use crate::simulation::eviction::trace::Trace;

/// The input of every check.
#[derive(Debug)]
pub struct CheckContext<'a> {
    /// The cluster before the drain.
    pub snapshot: &'a Snapshot,
    /// The simulated drain.
    pub trace: &'a Trace<'a>,
    /// The GPUStack installation, if exactly one was found.
    pub install: Option<&'a Install<'a>>,
    /// Builder for kubectl commands with the user's connection flags.
    pub kubectl: &'a CommandBuilder,
    /// The drain's flags as command-line arguments.
    pub flag_args: &'a [String],
    pub drained_by: DrainedBy,
    /// The losses under the worst assumptions. Empty while they are being computed.
    losses: &'a [WorkloadLoss],
    /// The longest outage that the user tolerates.
    max_downtime: Option<Duration>,
    /// The facts about autoscalers and providers. Empty while they are being computed.
    circumstances: Circumstances,
    after_uncordon: unschedulable::ReasonsAfterUncordon,
}

/// A function that inspects a simulated drain and returns findings.
pub type DrainCheck = for<'a> fn(&CheckContext<'a>) -> Vec<Finding>;

/// All drain checks, grouped by file.
const CHECKS: &[&[DrainCheck]] = &[
    dry_run_denials::CHECKS,
    blocking_budgets::CHECKS,
    budgets::CHECKS,
    crowding::CHECKS,
    leaders::CHECKS,
    models::CHECKS,
    nodes::CHECKS,
    operators::CHECKS,
    terminating::CHECKS,
    awaited::CHECKS,
    pods::CHECKS,
    local_traffic::CHECKS,
    requests::CHECKS,
    quorum::CHECKS,
    jobs::CHECKS,
    serving::CHECKS,
    eviction_webhooks::CHECKS,
    volumes::CHECKS,
    waits::CHECKS,
    workloads::CHECKS,
];

impl CheckContext<'_> {
    pub(crate) fn fixes(&self) -> FixContext<'_> {
        FixContext::new(self.snapshot, self.install)
    }

    /// Returns the installation's component that this workload implements, if any.
    pub fn component(&self, kind: &str, namespace: &str, name: &str) -> Option<ComponentId> {
        if kind != "Deployment" {
            return None;
        }
        self.install?.component_of(namespace, name)
    }

    fn role(&self, workload: WorkloadId) -> Role {
        let model = &self.trace.model;
        Role::in_model(model, self.install, &model.workloads[workload])
    }

    /// Returns the names of the drained nodes, in drain order.
    fn drained_nodes(&self) -> Vec<&str> {
        let model = &self.trace.model;
        (0..model.nodes.len()).map(|position| model.node_name(position)).collect()
    }

    /// Builds the `kubectl drain` command line.
    pub fn drain_command(&self) -> String {
        let words = std::iter::once("drain").chain(self.drained_nodes());
        self.kubectl.command_line(words.chain(self.flag_args.iter().map(String::as_str)))
    }

    /// Describes what the drainer does when the drain is blocked.
    fn describe_blocked_behavior(&self) -> String {
        match self.trace.model.flags.timeout {
            None if self.drained_by.skips_blocked_nodes => {
                format!("{} leaves the node out", self.drained_by.title)
            }
            None => format!("{} retries until you stop it", self.drained_by.title),
            Some(timeout) => {
                format!("{} stops after {}", self.drained_by.title, format_flag_duration(timeout))
            }
        }
    }

    /// Returns whether the pod is removed in at least one final state.
    fn may_be_removed(&self, candidate: CandidateId) -> bool {
        self.trace.final_states.iter().any(|end| is_terminating_or_gone(end, candidate))
    }

    /// Advises repairing the existing fault that keeps replacements from becoming Ready.
    fn repair_remedy(&self, why: &NeverReady) -> Remedy {
        crate::fixes::repair::of_never_ready(why).with_command(self.kubectl.read_only_script([
            "get",
            "pods",
            "-n",
            &why.namespace,
            "-o",
            "wide",
        ]))
    }

    /// Returns the remedy for a node whose kubelet is unresponsive.
    fn unresponsive_node_remedy(&self, node: &str) -> Remedy {
        Remedy::repair(format!(
            "bring {node} back, or delete the node if its machine is lost and off{}",
            repair::cost_of_deleting(self.snapshot, node)
        ))
        .with_command(self.kubectl.script(repair::delete_node(node)))
    }

    /// Returns the remedy for problems that only arise from draining several nodes at once.
    fn one_by_one_remedy(&self) -> Remedy {
        let first = self.trace.model.node_name(0);
        Remedy::new(format!(
            "drain one node at a time, {first} first, and uncordon it before the next. To \
                check that plan, add --one-by-one"
        ))
        .with_command(self.kubectl.script(repair::drain([
            first,
            "--ignore-daemonsets",
            "--delete-emptydir-data",
        ])))
    }
}

/// Formats a duration like a kubectl flag value, in the largest unit that is exact.
fn format_flag_duration(duration: Duration) -> String {
    match duration.as_secs() {
        seconds if duration.subsec_nanos() > 0 || seconds % 60 > 0 => {
            format!("{}s", duration.as_secs_f64())
        }
        seconds if seconds % 3600 > 0 => format!("{}m", seconds / 60),
        seconds => format!("{}h", seconds / 3600),
    }
}

/// Returns whether the pod is terminating or gone in this state.
fn is_terminating_or_gone(end: &RunState<'_>, candidate: CandidateId) -> bool {
    !end.fates[candidate].is_in_place()
}

/// Returns whether `kubectl scale` supports the workload's kind.
fn is_scalable(key: &WorkloadKey) -> bool {
    matches!(
        key.kind,
        WorkloadKind::Deployment
            | WorkloadKind::StatefulSet
            | WorkloadKind::ReplicaSet
            | WorkloadKind::ReplicationController
    )
}
