//! Reports `host-port-collision`: a replacement starts on a node where its port is in use.
//!
//! GPUStack's NFS controller is the usual case. It runs with `hostNetwork`, and binds a port that
//! only an argument names. The scheduler sees only declared ports, so it may put the replacement
//! on the node of another replica. The new pod then crash-loops, and no controller moves it.
//!
//! `kubernetes::host_ports` finds the ports that a pod binds, and the simulation marks the
//! replacements that crash.

use std::collections::BTreeSet;

use crate::checks::join_names;
use crate::document::codes::Code;
use crate::document::finding::{Remedy, Severity};
use crate::document::statement::Statement;
use crate::fixes::Fix;
use crate::fixes::lasting::{for_host_port, shared_port_step};
use crate::kubernetes::host_ports::{BoundPort, bound_ports, ports_conflict};
use crate::kubernetes::scheduling::Occupant;
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::model::Workload;
use crate::simulation::eviction::state::ReplacementStage;
use crate::simulation::eviction::trace::Trace;
use crate::simulation::frequency::Frequency;

use super::CheckContext;
use super::causes::{Crash, crash_of, replacement_frequency};
use super::issue::WorkloadIssue;
use super::remaining::describe_loss;
use super::replacements::drained_nodes_label;

pub(super) fn port_collision_issue(
    context: &CheckContext<'_>,
    id: WorkloadId,
    workload: &Workload<'_>,
) -> Option<WorkloadIssue> {
    let trace = context.trace;
    let frequency =
        replacement_frequency(trace, id, |_, pod| crash_of(trace, pod) == Some(Crash::HostPort))?;

    // The uncordon does not end the crash loop, so it counts even while other replicas run.
    let (min_severity, crashes, starts) = match frequency {
        Frequency::Always => (Severity::Unsafe, "crash-loops", "starts"),
        _ => (Severity::AtRisk, "may crash-loop", "may start"),
    };

    let taken = TakenPorts::find(trace, id);
    let place = taken.describe();
    let loss = |fate: &str| describe_loss(trace, id, workload, frequency, fate);
    Some(WorkloadIssue {
        code: Code::HostPortCollision,
        frequency,
        min_severity,
        message: loss(&format!("{crashes} {place}")),
        statement: Some(
            Statement::new(loss(crashes)).because(format!("the new pod {starts} {place}")),
        ),
        remedy: remedy(context, workload, &taken).into(),
        evidence: taken.evidence.into_iter().collect(),
    })
}

/// The ports on which existing pods are in the way. It is empty if two replacements collide.
#[derive(Default)]
struct TakenPorts {
    ports: BTreeSet<String>,
    nodes: BTreeSet<String>,
    evidence: BTreeSet<String>,
}

impl TakenPorts {
    fn find(trace: &Trace<'_>, workload: WorkloadId) -> Self {
        let (model, mut taken) = (&trace.model, Self::default());
        for end in &trace.final_states {
            for (_, replacement) in end.replacements_of(workload) {
                let ReplacementStage::Placed { node, crashes: true } = replacement.progress else {
                    continue;
                };
                let wanted = &model.controllers[replacement.controller].ports;
                let node = end.placement.node(node);
                // A simulated pod has no name that the user could look up.
                let existing = node.occupants().filter(|pod| {
                    !pod.terminating && !model.replacement_names.iter().any(|name| name == pod.name)
                });
                for pod in existing {
                    taken.add_conflicts(node.name(), &pod, wanted);
                }
            }
        }
        taken
    }

    fn add_conflicts(&mut self, node: &str, pod: &Occupant<'_>, wanted: &[BoundPort]) {
        for bound in bound_ports(pod.spec) {
            let Some(port) = wanted.iter().find(|port| ports_conflict(port, &bound)) else {
                continue;
            };
            self.ports.insert(port.port.to_string());
            self.nodes.insert(node.to_owned());
            self.evidence.insert(format!(
                "{node}: {}/{} binds {} port {} ({})",
                pod.namespace, pod.name, port.protocol, port.port, bound.source
            ));
        }
    }

    fn describe(&self) -> String {
        if self.nodes.is_empty() {
            return "on a node where its host port is in use".to_owned();
        }
        format!("on {}, where host port {} is in use", list(&self.nodes), list(&self.ports))
    }
}

/// Returns the step after the drain, and the lasting fix as its alternative.
fn remedy(context: &CheckContext<'_>, workload: &Workload<'_>, taken: &TakenPorts) -> Remedy {
    let (key, name) = (&workload.key, &workload.key.name);
    let after_drain = if workload.up_before == 0 {
        // Another node would not help a workload that was down already.
        format!("find out why no pod of {name} is Ready")
    } else {
        let nodes = drained_nodes_label(context.trace);
        format!("delete the crashing pods of {name} after you uncordon {nodes}")
    };

    let spread = for_host_port(context.fixes(), key);
    let lasting = if let Some(spread) = &spread {
        spread.describe()
    } else if let Some(step) = shared_port_step(context.snapshot, key) {
        step
    } else if taken.nodes.is_empty() {
        format!("add a node that can run {name} and has that port free")
    } else {
        let nodes = list(&taken.nodes);
        format!("keep {name} off {nodes} with a spread constraint, and have another node for it")
    };

    Remedy::new(after_drain)
        .after_drain()
        .with_alternative(lasting)
        .with_values(spread.iter().flat_map(Fix::settings))
}

fn list(names: &BTreeSet<String>) -> String {
    join_names(&names.iter().cloned().collect::<Vec<_>>())
}
