//! What a drain does: checks of its trace, and the documents made of them.
//!
//! A check is a function from [`Context`] to findings, and is listed in `CHECKS` of its file.

mod after;
mod answers;
mod awaited;
pub mod budgets;
mod causes;
pub mod ending;
mod held;
pub mod in_turn;
mod issue;
mod jobs;
mod judged;
pub mod leaders;
pub mod losses;
pub mod models;
mod more_replicas;
pub mod nodes;
pub mod one_by_one;
pub mod operators;
pub mod pods;
pub mod preemption;
pub mod preflight;
mod remaining;
mod replacements;
mod rows;
pub mod serving;
mod unanswered;
mod unschedulable;
pub mod volumes;
mod worker_label;
pub mod workloads;

use std::time::Duration;

use crate::cluster::snapshot::Snapshot;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Finding, Remedy};
use crate::document::kubectl::Kubectl;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::ids::CandidateId;
use crate::simulation::state::State;
use crate::simulation::trace::Trace;

/// What checks read.
#[derive(Debug)]
pub struct Context<'a> {
    /// The cluster.
    pub snapshot: &'a Snapshot,
    /// The drain.
    pub trace: &'a Trace<'a>,
    /// The install, where one was found.
    pub install: Option<&'a Install<'a>>,
    /// How the user reaches the cluster.
    pub kubectl: &'a Kubectl,
    /// The flags of the drain, as words.
    pub flag_words: &'a [String],
    pub by: DrainedBy,
    after_uncordon: unschedulable::ReasonsAfterUncordon,
}

/// A check.
pub type Check = for<'a> fn(&Context<'a>) -> Vec<Finding>;

/// The checks of a drain, by their files.
const CHECKS: &[&[Check]] = &[
    answers::CHECKS,
    budgets::CHECKS,
    leaders::CHECKS,
    models::CHECKS,
    nodes::CHECKS,
    operators::CHECKS,
    held::CHECKS,
    awaited::CHECKS,
    pods::CHECKS,
    jobs::CHECKS,
    serving::CHECKS,
    judged::CHECKS,
    volumes::CHECKS,
    workloads::CHECKS,
];

impl Context<'_> {
    /// The component of the install that a workload is.
    pub fn component(&self, kind: &str, namespace: &str, name: &str) -> Option<ComponentId> {
        if kind != "Deployment" {
            return None;
        }
        self.install?.component_of(namespace, name)
    }

    /// The names of the drained nodes, in their order.
    fn drained(&self) -> Vec<&str> {
        let model = &self.trace.model;
        (0..model.nodes.len()).map(|turn| model.node_name(turn)).collect()
    }

    /// The command line of the drain.
    pub fn drain_line(&self) -> String {
        let words = std::iter::once("drain").chain(self.drained());
        self.kubectl.line(words.chain(self.flag_words.iter().map(String::as_str)))
    }

    /// How long kubectl waits for what does not end.
    fn waits(&self) -> String {
        match self.trace.model.flags.timeout {
            None if self.by.skips => format!("{} leaves the node out", self.by.title),
            None => format!("{} retries until you stop it", self.by.title),
            Some(timeout) => format!("{} stops after {}", self.by.title, rounded(timeout)),
        }
    }

    /// Whether the candidate ends on some path.
    fn leaves(&self, candidate: CandidateId) -> bool {
        self.trace.final_states.iter().any(|end| left(end, candidate))
    }

    /// For replacements that do not become Ready, as something is broken already.
    fn repair(&self, why: &NeverReady) -> Remedy {
        Remedy::first(format!("repair {}", why.broken)).command(self.kubectl.line([
            "get",
            "pods",
            "-n",
            &why.namespace,
            "-o",
            "wide",
        ]))
    }

    /// For a node whose kubelet does not answer.
    fn machine_gone(&self, node: &str) -> Remedy {
        Remedy::new("restart its kubelet. If the machine is lost, delete the node instead:")
            .command(self.kubectl.line(["delete", "node", node]))
    }

    /// For what a drain of several nodes does that a drain of the first does not.
    fn one_node_at_a_time(&self) -> Remedy {
        let first = self.trace.model.node_name(0);
        Remedy::new(format!(
            "drain one node at a time, {first} first, and uncordon it before the next. To \
                check that plan, add --one-by-one"
        ))
        .command(self.kubectl.line([
            "drain",
            first,
            "--ignore-daemonsets",
            "--delete-emptydir-data",
        ]))
    }
}

/// A duration as a person would give it to kubectl.
fn rounded(duration: Duration) -> String {
    match duration.as_secs() {
        seconds if duration.subsec_nanos() > 0 || seconds % 60 > 0 => {
            format!("{}s", duration.as_secs_f64())
        }
        seconds if seconds % 3600 > 0 => format!("{}m", seconds / 60),
        seconds => format!("{}h", seconds / 3600),
    }
}

/// Whether the candidate ends on a path, or has ended.
fn left(end: &State<'_>, candidate: CandidateId) -> bool {
    !end.fates[candidate].stands()
}

/// Whether `kubectl scale` is the way to more replicas.
fn scalable(key: &WorkloadKey) -> bool {
    matches!(
        key.kind.as_str(),
        "Deployment" | "StatefulSet" | "ReplicaSet" | "ReplicationController"
    )
}

/// Returns the sentence to append to advice that a GitOps controller would revert.
fn git_reminder(program: Option<&str>) -> String {
    program.map_or_else(String::new, |program| {
        format!(". Set that in git, too, or {program} undoes it")
    })
}
