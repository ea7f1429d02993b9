//! The causes of a workload's loss of pods, with one function per finding code.

use crate::catalog::operators::of_object;
use crate::checks::listed;
use crate::cluster::kinds::Kind;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Remedy, Severity};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::ids::WorkloadId;
use crate::simulation::model::{Controller, Workload};
use crate::simulation::state::{Progress, Replacement, State};
use crate::simulation::trace::{Outcomes, Trace};

use super::issue::Applies;
use super::leaders::Leader;
use super::losses::foreign_gate;
use super::more_replicas::{one_after_another, one_more};
use super::remaining::{left_as, left_ready, left_with};
use super::replacements::{collision, not_created, not_running, pending_replacement};
use super::{Context, operators, preemption};

/// Returns the issues that apply to a workload. The order matters: the first one carries the
/// severity of the workload's loss.
pub(super) fn applying(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    leaders: &[Leader],
) -> Vec<Applies> {
    let trace = context.trace;
    let all = [
        ending(trace, index, |_, replacement| crashes(trace, replacement, false))
            .map(|outcomes| collision(context, index, entry, outcomes)),
        ending(trace, index, |_, replacement| crashes(trace, replacement, true))
            .map(|outcomes| not_running(context, index, entry, outcomes)),
        preemption::applies(context, index, entry),
        ending(trace, index, |_, replacement| replacement.progress.waits())
            .map(|outcomes| pending_replacement(context, index, entry, outcomes)),
        ending(trace, index, |_, replacement| replacement.progress == Progress::NotCreated)
            .map(|outcomes| not_created(context, index, entry, outcomes)),
        ending(trace, index, |end, replacement| {
            trace.returns(replacement) && end.ready(&trace.model, replacement)
        })
        .map(|outcomes| returning(context, index, entry, outcomes)),
        ending(trace, index, |_, replacement| replacement.progress == Progress::Gated)
            .map(|outcomes| gated(context, index, entry, outcomes)),
        without_gate_setter(context, index, entry),
        without_standby(context, index, entry, leaders),
        without_ready_pod(context, index, entry),
        by_untried_template(context, index, &entry.key),
        never_ready(context, index, entry),
    ];
    all.into_iter().flatten().collect()
}

/// Returns how often a replacement of the workload satisfies `so` in a final state, or `None` if it
/// never does.
fn ending<'a>(
    trace: &Trace<'a>,
    workload: WorkloadId,
    so: impl Fn(&State<'a>, &Replacement) -> bool,
) -> Option<Outcomes> {
    happens(trace.outcomes(|end| {
        let mut replacements = end.replacements_of(workload);
        replacements.any(|(_, replacement)| replacement.replaces.is_some() && so(end, replacement))
    }))
}

fn happens(outcomes: Outcomes) -> Option<Outcomes> {
    (outcomes != Outcomes::Never).then_some(outcomes)
}

/// Returns whether a scheduled replacement fails to run: because of an obstacle on its node if
/// `by_obstacle` is set, and because of a host port conflict otherwise.
fn crashes(trace: &Trace<'_>, replacement: &Replacement, by_obstacle: bool) -> bool {
    match replacement.progress {
        Progress::Placed { crashes: true, node } => {
            let obstacle = trace.model.controllers[replacement.controller].obstacle(node);
            obstacle.is_some() == by_obstacle
        }
        _ => false,
    }
}

/// Builds the command that lists the pods in the workload's namespace.
fn see_pods(context: &Context<'_>, key: &WorkloadKey) -> String {
    context.kubectl.line(["get", "pods", "-n", &key.namespace, "-o", "wide"])
}

const UNPIN: &str = "remove spec.nodeName from its template";

/// Describes a replacement that may start on the drained node again.
fn returning(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    outcomes: Outcomes,
) -> Applies {
    let model = &context.trace.model;
    let (why, fact, remedy) = if model.controllers_of(index).any(Controller::names_node) {
        (
            "its template names the node",
            "spec.nodeName in its template bypasses the scheduler",
            Remedy::new(UNPIN).instead(UNPIN.to_owned()),
        )
    } else if model.cordon_fails() {
        (
            "the cordon fails",
            "the cordon of the drained node is rejected: see the finding about it",
            Remedy::new("repair the webhook that rejects the cordon, then check again"),
        )
    } else {
        (
            "it tolerates the cordon",
            "it tolerates node.kubernetes.io/unschedulable:NoSchedule",
            Remedy::new(limit_tolerations(context, entry))
                .values_key(tolerations_key(context, entry)),
        )
    };
    let starts = if outcomes == Outcomes::Always { "starts" } else { "may start" };
    Applies {
        code: Code::ReplacementReturns,
        outcomes,
        own: Severity::AtRisk,
        message: format!(
            "{} {starts} on the drained node again, as {why}. It then stops with the machine",
            entry.key.name
        ),
        evidence: vec![fact.to_owned()],
        remedy,
    }
}

/// Describes a replacement that is held by a scheduling gate.
fn gated(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    outcomes: Outcomes,
) -> Applies {
    let foreign = foreign_gate(context.trace, index);
    Applies {
        code: Code::ReplacementGated,
        outcomes,
        own: Severity::Info,
        message: match foreign {
            Some(_) => left_as(context.trace, index, entry, outcomes, "stays SchedulingGated"),
            None => left_with(
                context.trace,
                index,
                entry,
                outcomes,
                "until Kueue admits its replacement",
            ),
        },
        evidence: vec!["its pods have a scheduling gate".to_owned()],
        remedy: match foreign {
            Some(gate) => Remedy::new(format!(
                "find out which controller removes gate {gate}, and whether it runs"
            ))
            .command(context.kubectl.line(["get", "deployments", "-A"])),
            None => Remedy::none("see whether its ClusterQueue has free quota:")
                .command(context.kubectl.line(["describe", "clusterqueues.kueue.x-k8s.io"])),
        },
    }
}

/// Detects replacements that run but stay unready, because the drain also removes the controller
/// that sets their readiness gate.
fn without_gate_setter(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<Applies> {
    let (trace, model) = (context.trace, &context.trace.model);
    let outcomes = ending(trace, index, |end, it| end.awaited_gate_setter(model, it).is_some())?;
    let setter = trace.final_states.iter().find_map(|end| {
        end.replacements_of(index).find_map(|(_, it)| end.awaited_gate_setter(model, it))
    })?;
    let name = &setter.name;
    Some(Applies {
        code: Code::ReplicaNeverReady,
        outcomes,
        own: Severity::Info,
        message: left_as(
            trace,
            index,
            entry,
            outcomes,
            &format!("is not Ready while {name} is down"),
        ),
        evidence: vec![format!("its readiness gate needs {name}, which the drain evicts too")],
        remedy: Remedy::new(format!("get a replica of {name} Ready on another node first")),
    })
}

/// Detects Leases held by the workload that no other replica can take over.
fn without_standby(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    leaders: &[Leader],
) -> Option<Applies> {
    let alone: Vec<&Leader> = leaders
        .iter()
        .filter(|leader| {
            leader.row.successors.is_empty()
                && context.trace.model.candidates[leader.candidate].workload == Some(index)
        })
        .collect();
    alone.first()?;
    let leases: Vec<String> = alone.iter().map(|leader| leader.row.lease.clone()).collect();
    Some(Applies {
        code: Code::LeaderWithoutStandby,
        outcomes: if alone.iter().all(|leader| leader.certainty == Certainty::Certain) {
            Outcomes::Always
        } else {
            Outcomes::Sometimes
        },
        own: Severity::Info,
        message: format!(
            "no other replica of {} can take over lease {} until its replacement is Ready",
            entry.key.name,
            listed(&leases)
        ),
        evidence: alone
            .iter()
            .map(|leader| format!("{} holds lease {}", leader.row.holder, leader.row.lease))
            .collect(),
        remedy: one_more(context, entry),
    })
}

/// Detects whether the workload may have no Ready pod at some point during the drain.
fn without_ready_pod(
    context: &Context<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<Applies> {
    let trace = context.trace;
    happens(trace.outcomes(|end| end.workload_lows[index].possible == 0))?;
    if entry.ready_before == 0 || entry.wanted == Some(0) {
        return None;
    }
    let always = trace.outcomes(|end| end.workload_lows[index].certain == 0) == Outcomes::Always;
    let has = if always { "has" } else { "may have" };
    Some(Applies {
        code: Code::SingleReplica,
        outcomes: if always { Outcomes::Always } else { Outcomes::Sometimes },
        own: Severity::Info,
        message: match left_ready(trace, index).most {
            0 => format!("the drain evicts all Ready pods of {}", entry.name()),
            _ => format!("{} {has} no Ready pod until its replacement is Ready", entry.name()),
        },
        evidence: std::iter::once(why_none_left(trace, index).to_owned())
            .chain(
                operators::of_workload(context, index)
                    .filter(|_| !comes_back(trace, index))
                    .map(|info| format!("{}; {}", info.does(), info.loss())),
            )
            .collect(),
        remedy: one_after_another(context, entry).unwrap_or_else(|| one_more(context, entry)),
    })
}

/// Returns whether the workload's pods are known to be recreated.
fn comes_back(trace: &Trace<'_>, workload: WorkloadId) -> bool {
    let mut its = trace.model.controllers_of(workload).peekable();
    its.peek().is_some() && its.all(|controller| !controller.unknown)
}

fn why_none_left(trace: &Trace<'_>, workload: WorkloadId) -> &'static str {
    let members = &trace.model.workloads[workload].members;
    if members.iter().any(|member| trace.model.candidates[*member].victim) {
        "pods of a higher priority preempt its Ready pods"
    } else if trace.model.workloads[workload].groups.iter().any(|it| it.ready_staying > 0) {
        "its pods on other nodes serve only together with the evicted ones"
    } else if trace.model.nodes.len() == 1 {
        "all of its Ready pods are on the drained node"
    } else {
        "all of its Ready pods are on the drained nodes"
    }
}

/// Detects a replacement that is created from a template that has never produced a Ready pod.
fn by_untried_template(
    context: &Context<'_>,
    index: WorkloadId,
    key: &WorkloadKey,
) -> Option<Applies> {
    let trace = context.trace;
    let untried = trace.outcomes(|end| {
        end.replacements.iter().any(|replacement| {
            let controller = &trace.model.controllers[replacement.controller];
            controller.workload == index
                && controller.becomes_ready
                && !end.becomes_ready(&trace.model, replacement.controller)
        })
    });
    let outcomes = happens(untried)?;
    let why = match context.snapshot.is_inferred(Kind::StatefulSet, &key.namespace, &key.name) {
        true => "its newer revision has no Ready pod",
        false => "no pod has run its new template yet",
    };
    Some(Applies {
        code: Code::ReplicaNeverReady,
        outcomes,
        own: Severity::AtRisk,
        message: format!("the replacement of {} may not become Ready: {why}", key.name),
        evidence: vec!["a StatefulSet's pod that is deleted takes part in its rollout".to_owned()],
        remedy: Remedy::new(
            "check that the new template works, or undo the rollout, before you drain:",
        )
        .command(context.kubectl.line([
            "rollout",
            "history",
            &format!("statefulset/{}", key.name),
            "-n",
            &key.namespace,
        ])),
    })
}

/// Detects replacements that will not become Ready, either for a known reason or because no current
/// pod of the workload is Ready.
fn never_ready(context: &Context<'_>, index: WorkloadId, entry: &Workload<'_>) -> Option<Applies> {
    let model = &context.trace.model;
    let unready = model.controllers.ids_where(|it| it.workload == index && !it.becomes_ready);
    let revision = model.revision(*unready.first()?);
    let why = unready.iter().find_map(|id| model.controllers[*id].never_ready.as_ref());
    let key = &entry.key;
    Some(Applies {
        code: Code::ReplicaNeverReady,
        outcomes: Outcomes::Always,
        // With a known cause, a pod that was Ready stays down until someone intervenes.
        own: if why.is_some() { Severity::AtRisk } else { Severity::Info },
        message: match why {
            Some(why) => {
                let unready = format!("does not become Ready, as {}", why.reason);
                left_as(context.trace, index, entry, Outcomes::Always, &unready)
            }
            None => {
                format!(
                    "no pod of {} is Ready now, so its replacement is not expected to be",
                    revision.unwrap_or(&key.name)
                )
            }
        },
        evidence: vec![format!("{} of {} pods Ready", entry.ready_before, entry.pods_before)],
        remedy: match why {
            Some(why) => context.repair(why),
            None => Remedy::new("find out why it is not Ready:").command(see_pods(context, key)),
        },
    })
}

fn tolerations_key(context: &Context<'_>, entry: &Workload<'_>) -> Option<String> {
    let id = context.component(&entry.key.kind, &entry.key.namespace, &entry.key.name)?;
    Some(context.install?.home()?.key(id.info().tolerations_key))
}

/// Advises narrower tolerations, in the custom resource if one owns the Deployment.
fn limit_tolerations(context: &Context<'_>, entry: &Workload<'_>) -> String {
    let (snapshot, key) = (context.snapshot, &entry.key);
    let deployment =
        snapshot.deployments.find(&key.namespace, &key.name).filter(|_| key.kind == "Deployment");
    let owner = deployment.and_then(|it| of_object(snapshot, &it.metadata));
    let place = owner.map(|owner| format!(", in {owner}")).unwrap_or_default();
    format!("limit its tolerations to the taints that it needs{place}")
}
