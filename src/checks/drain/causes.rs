//! The causes of a workload's loss of pods, with one function per finding code.

use crate::catalog::operators::owning_resource_of;
use crate::catalog::replicas::LeaderOnly;
use crate::checks::join_names;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Remedy, Severity};
use crate::document::script::Script;
use crate::document::statement::Statement;
use crate::fixes::recommended;
use crate::kubernetes::new_pod;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::model::{Controller, Workload};
use crate::simulation::eviction::state::Preempted;
use crate::simulation::eviction::state::{ReplacementStage, RunState, SimulatedPod};
use crate::simulation::eviction::trace::Trace;
use crate::simulation::frequency::Frequency;
use crate::simulation::health::WorkloadPods;

use super::issue::WorkloadIssue;
use super::leaders::DrainedLeader;
use super::losses::non_kueue_gate;
use super::more_replicas::{add_budget_remedy, add_replica_remedy};
use super::remaining::{describe_loss, describe_pending_loss, ready_after_drain};
use super::replacements::{not_created_issue, not_running_issue, pending_issue};
use super::{CheckContext, host_ports, operators, preemption};

/// Returns the issues that apply to a workload. The order matters: the first one carries the
/// severity of the workload's loss.
pub(super) fn workload_issues(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    leaders: &[DrainedLeader],
) -> Vec<WorkloadIssue> {
    let trace = context.trace;
    // A known cause makes the outage last, so it explains more than the number of replicas does.
    let mut unexplained = never_ready_issue(context, index, entry);
    let explained = unexplained.take_if(|issue| issue.min_severity > Severity::Info);
    let mut untried = untried_template_issue(context, index, &entry.key);
    let is_doubted = trace.model.controllers_of(index).any(|controller| controller.doubt.is_some());
    let doubted = untried.take_if(|_| is_doubted);
    let all = [
        host_ports::port_collision_issue(context, index, entry),
        replacement_frequency(trace, index, |_, replacement| {
            crash_of(trace, replacement) == Some(Crash::ObstacleOnNode)
        })
        .map(|frequency| not_running_issue(context, index, entry, frequency)),
        preemption::preemption_issue(context, index, entry),
        replacement_frequency(trace, index, |_, replacement| replacement.progress.is_waiting())
            .map(|frequency| pending_issue(context, index, entry, frequency)),
        replacement_frequency(trace, index, |_, replacement| {
            replacement.progress == ReplacementStage::NotCreated
        })
        .map(|frequency| not_created_issue(context, index, entry, frequency)),
        replacement_frequency(trace, index, |end, replacement| {
            trace.is_on_drained_node(replacement) && end.is_ready(&trace.model, replacement)
        })
        .map(|frequency| returns_to_node_issue(context, index, entry, frequency)),
        replacement_frequency(trace, index, |_, replacement| {
            replacement.progress == ReplacementStage::Gated
        })
        .map(|frequency| scheduling_gate_issue(context, index, entry, frequency)),
        readiness_gate_controller_issue(context, index, entry),
        explained,
        doubted,
        no_standby_issue(context, index, entry, leaders),
        no_ready_pod_issue(context, index, entry),
        untried,
        unexplained,
    ];
    all.into_iter().flatten().collect()
}

/// Returns how often a replacement of the workload satisfies `predicate` in a final state, or
/// `None` if it never does.
pub(super) fn replacement_frequency<'a>(
    trace: &Trace<'a>,
    workload: WorkloadId,
    predicate: impl Fn(&RunState<'a>, &SimulatedPod) -> bool,
) -> Option<Frequency> {
    unless_never(trace.frequency(|end| {
        let mut replacements = end.replacements_of(workload);
        replacements
            .any(|(_, replacement)| replacement.replaces.is_some() && predicate(end, replacement))
    }))
}

fn unless_never(frequency: Frequency) -> Option<Frequency> {
    (frequency != Frequency::Never).then_some(frequency)
}

/// Why a scheduled replacement fails to run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Crash {
    ObstacleOnNode,
    HostPort,
}

pub(super) fn crash_of(trace: &Trace<'_>, replacement: &SimulatedPod) -> Option<Crash> {
    let ReplacementStage::Placed { crashes: true, node } = replacement.progress else {
        return None;
    };
    let obstacle = trace.model.controllers[replacement.controller].obstacle_on(node);
    Some(if obstacle.is_some() { Crash::ObstacleOnNode } else { Crash::HostPort })
}

/// Builds the command that lists the pods in the workload's namespace.
fn get_pods_command(context: &CheckContext<'_>, key: &WorkloadKey) -> Script {
    context.kubectl.read_only_script(["get", "pods", "-n", &key.namespace, "-o", "wide"])
}

const REMOVE_NODE_NAME_ADVICE: &str = "remove spec.nodeName from its template";

/// Describes a replacement that may start on the drained node again.
fn returns_to_node_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
) -> WorkloadIssue {
    let model = &context.trace.model;
    let (why, fact, remedy) = if model.controllers_of(index).any(Controller::sets_node_name) {
        (
            "its template names the node",
            "spec.nodeName in its template bypasses the scheduler",
            Remedy::new(REMOVE_NODE_NAME_ADVICE)
                .with_alternative(REMOVE_NODE_NAME_ADVICE.to_owned()),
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
            Remedy::new(narrow_tolerations_remedy(context, entry))
                .with_values_key(recommended::tolerations(context.fixes(), &entry.key)),
        )
    };
    let starts = if frequency == Frequency::Always { "starts" } else { "may start" };
    WorkloadIssue {
        statement: None,
        code: Code::ReplacementReturns,
        frequency,
        min_severity: Severity::AtRisk,
        message: format!(
            "{} {starts} on the drained node again, as {why}. It then stops with the machine",
            entry.key.name
        ),
        evidence: vec![fact.to_owned()],
        remedy: remedy.into(),
    }
}

/// Describes a replacement that is held by a scheduling gate.
fn scheduling_gate_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
) -> WorkloadIssue {
    let foreign_gate = non_kueue_gate(context.trace, index);
    WorkloadIssue {
        statement: None,
        code: Code::ReplacementGated,
        frequency,
        min_severity: Severity::Info,
        message: match foreign_gate {
            Some(_) => {
                describe_loss(context.trace, index, entry, frequency, "stays SchedulingGated")
            }
            None => describe_pending_loss(
                context.trace,
                index,
                entry,
                frequency,
                "until Kueue admits its replacement",
            ),
        },
        evidence: vec!["its pods have a scheduling gate".to_owned()],
        remedy: match foreign_gate {
            Some(gate) => Remedy::new(format!(
                "find out which controller removes gate {gate}, and whether it runs"
            ))
            .with_command(context.kubectl.read_only_script(["get", "deployments", "-A"]))
            .into(),
            None => Remedy::no_fix("see whether its ClusterQueue has free quota")
                .with_command(
                    context.kubectl.read_only_script(["describe", "clusterqueues.kueue.x-k8s.io"]),
                )
                .into(),
        },
    }
}

/// Detects replacements that run but stay unready, because the drain also removes the controller
/// that sets their readiness gate.
fn readiness_gate_controller_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<WorkloadIssue> {
    let (trace, model) = (context.trace, &context.trace.model);
    let frequency = replacement_frequency(trace, index, |end, it| {
        end.unavailable_gate_controller(model, it).is_some()
    })?;
    let setter = trace.final_states.iter().find_map(|end| {
        end.replacements_of(index).find_map(|(_, it)| end.unavailable_gate_controller(model, it))
    })?;
    let name = &setter.name;
    Some(WorkloadIssue {
        statement: None,
        code: Code::ReplicaNeverReady,
        frequency,
        min_severity: Severity::Info,
        message: describe_loss(
            trace,
            index,
            entry,
            frequency,
            &format!("is not Ready while {name} is down"),
        ),
        evidence: vec![format!("its readiness gate needs {name}, which the drain evicts too")],
        remedy: Remedy::new(format!("get a replica of {name} Ready on another node first")).into(),
    })
}

/// Detects Leases held by the workload that no other replica can take over.
fn no_standby_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    leaders: &[DrainedLeader],
) -> Option<WorkloadIssue> {
    let without_standby: Vec<&DrainedLeader> = leaders
        .iter()
        .filter(|leader| {
            leader.row.successors.is_empty()
                && context.trace.model.candidates[leader.candidate].workload == Some(index)
        })
        .collect();
    without_standby.first()?;
    let leases: Vec<String> =
        without_standby.iter().map(|leader| leader.row.lease.clone()).collect();
    Some(WorkloadIssue {
        statement: None,
        code: Code::LeaderWithoutStandby,
        frequency: if without_standby.iter().all(|leader| leader.certainty == Certainty::Certain) {
            Frequency::Always
        } else {
            Frequency::Sometimes
        },
        min_severity: Severity::Info,
        message: format!(
            "no other replica of {} can take over lease {} until its replacement is Ready",
            entry.key.name,
            join_names(&leases)
        ),
        evidence: without_standby
            .iter()
            .map(|leader| format!("{} holds lease {}", leader.row.holder, leader.row.lease))
            .collect(),
        remedy: add_replica_remedy(context, entry),
    })
}

/// Detects whether the workload may have no Ready pod at some point during the drain.
fn no_ready_pod_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<WorkloadIssue> {
    let trace = context.trace;
    unless_never(trace.frequency(|end| end.workload_lows[index].possible == 0))?;
    if entry.up_before == 0 || entry.desired == Some(0) {
        return None;
    }
    let always = trace.frequency(|end| end.workload_lows[index].certain == 0) == Frequency::Always;
    let has = if always { "has" } else { "may have" };
    Some(WorkloadIssue {
        statement: None,
        code: Code::SingleReplica,
        frequency: if always { Frequency::Always } else { Frequency::Sometimes },
        min_severity: Severity::Info,
        message: match ready_after_drain(trace, index).most {
            0 if entry.has_groups => {
                format!("the drain takes a pod from each replica of {}", entry.name())
            }
            0 => format!("the drain evicts all Ready pods of {}", entry.name()),
            _ => {
                format!("{} {has} no {} until its replacement is Ready", entry.name(), entry.unit())
            }
        },
        evidence: std::iter::once(why_no_ready_pod(trace, index).to_owned())
            .chain(trace.model.overlooking_budget(entry).map(|budget| {
                format!(
                    "PDB {} does not count the workers of a new leader until they exist",
                    budget.metadata.name
                )
            }))
            .chain(trace.model.doubt_about_role(entry))
            .chain(
                operators::workload_operator(context, index)
                    .filter(|_| !is_recreated(trace, index))
                    .map(|info| {
                        format!("{}; {}", info.describe_recreation(), info.describe_loss())
                    }),
            )
            .collect(),
        remedy: wait_for_starting_pods(context, entry)
            .or_else(|| add_budget_remedy(context, entry))
            .unwrap_or_else(|| add_replica_remedy(context, entry)),
    })
}

/// Advises waiting, if a pod that is starting on another node then keeps the workload up.
pub(super) fn wait_for_starting_pods(
    context: &CheckContext<'_>,
    entry: &Workload<'_>,
) -> Option<Advice> {
    (!entry.starting.is_empty()).then(|| super::waits::remedy(context, &entry.starting).into())
}

/// Returns whether the workload's pods are known to be recreated.
fn is_recreated(trace: &Trace<'_>, workload: WorkloadId) -> bool {
    let mut controllers = trace.model.controllers_of(workload).peekable();
    controllers.peek().is_some() && controllers.all(|controller| !controller.replacement_unknown)
}

fn why_no_ready_pod(trace: &Trace<'_>, workload: WorkloadId) -> &'static str {
    let entry = &trace.model.workloads[workload];
    let is_preempted = |member: &CandidateId| {
        let victim = Preempted::Candidate(*member);
        trace.final_states.iter().flat_map(|end| &end.preempted).any(|(_, pod)| *pod == victim)
    };
    let has_victim = entry.members.iter().any(|member| trace.model.candidates[*member].is_victim);
    if entry.members.iter().any(is_preempted) {
        "pods of a higher priority preempt its Ready pods"
    } else if entry.has_groups && (entry.ready_staying > 0 || has_victim) {
        "its pods on other nodes serve only together with the evicted ones"
    } else if entry.is_only_starting() {
        "the drain evicts its pods while they are still starting"
    } else if trace.model.nodes.len() == 1 {
        "all of its Ready pods are on the drained node"
    } else {
        "all of its Ready pods are on the drained nodes"
    }
}

/// Detects a replacement whose template has never produced a Ready pod, or has a stuck one.
fn untried_template_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    key: &WorkloadKey,
) -> Option<WorkloadIssue> {
    let trace = context.trace;
    let untried = trace.frequency(|end| {
        end.replacements.iter().any(|replacement| {
            let controller = &trace.model.controllers[replacement.controller];
            controller.workload == index
                && controller.becomes_ready
                && !end.becomes_ready(&trace.model, replacement.controller)
        })
    });
    let frequency = unless_never(untried)?;
    if let Some(why) = trace.model.controllers_of(index).find_map(|own| own.doubt.as_ref()) {
        let mut issue = stuck_peer_issue(context, key, frequency, why);
        if let Some(fault) = new_pod::outside_fault(context.snapshot, key) {
            // The workload would lack that pod until somebody acts.
            issue.min_severity = Severity::AtRisk;
            issue.remedy = crate::fixes::repair::of_never_ready(&fault).into();
        }
        return Some(issue);
    }
    let why = match context.snapshot.is_inferred(Kind::StatefulSet, &key.namespace, &key.name) {
        true => "its newer revision has no Ready pod",
        false => "no pod has run its new template yet",
    };
    Some(WorkloadIssue {
        code: Code::ReplicaNeverReady,
        frequency,
        min_severity: Severity::AtRisk,
        statement: Some(
            Statement::new(format!("the replacement of {} may not become Ready", key.name))
                .because(why),
        ),
        message: format!("the replacement of {} may not become Ready: {why}", key.name),
        evidence: vec!["a StatefulSet's pod that is deleted takes part in its rollout".to_owned()],
        remedy: Remedy::new(
            "check that the new template works, or undo the rollout, before you drain",
        )
        .with_command(context.kubectl.read_only_script([
            "rollout",
            "history",
            &format!("statefulset/{}", key.name),
            "-n",
            &key.namespace,
        ]))
        .into(),
    })
}

/// Describes a replacement that may fail as its workload does now. What the workload loses by that
/// decides the severity.
fn stuck_peer_issue(
    context: &CheckContext<'_>,
    key: &WorkloadKey,
    frequency: Frequency,
    why: &str,
) -> WorkloadIssue {
    let effect = format!("the replacement of {} may not become Ready", key.name);
    WorkloadIssue {
        code: Code::ReplicaNeverReady,
        frequency,
        min_severity: Severity::Info,
        message: format!("{effect}: {why}"),
        statement: Some(Statement::new(effect).because(why)),
        evidence: vec![
            "nothing shows that the fault is confined to the pod that has it".to_owned(),
        ],
        remedy: Remedy::repair(format!("repair {}", key.name))
            .with_command(get_pods_command(context, key))
            .into(),
    }
}

/// Detects replacements that will not become Ready, either for a known reason or because no current
/// pod of the workload is Ready.
fn never_ready_issue(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<WorkloadIssue> {
    let model = &context.trace.model;
    let unready = model.controllers.ids_where(|it| it.workload == index && !it.becomes_ready);
    let revision = model.revision(*unready.first()?);
    let why = unready.iter().find_map(|id| model.controllers[*id].never_ready.as_ref());
    if why.is_none() && LeaderOnly::of(context.snapshot, &entry.key).is_some() {
        return None;
    }
    let key = &entry.key;
    let is_starting = WorkloadPods::find(context.snapshot, key).is_on_its_way();
    Some(WorkloadIssue {
        statement: None,
        code: Code::ReplicaNeverReady,
        frequency: Frequency::Always,
        // With a known cause, a pod that was Ready stays down until someone intervenes.
        min_severity: if why.is_some() { Severity::AtRisk } else { Severity::Info },
        message: match why {
            Some(why) => {
                let unready = format!("does not become Ready, as {}", why.reason);
                describe_loss(context.trace, index, entry, Frequency::Always, &unready)
            }
            None => describe_unproven_template(revision.unwrap_or(&key.name), is_starting),
        },
        evidence: vec![format!("{} of {} pods Ready", entry.ready_before, entry.pods_before)],
        remedy: match why {
            Some(why) => context.repair_remedy(why).into(),
            None if is_starting => Remedy::new("wait until it is Ready").into(),
            None => Remedy::new("find out why it is not Ready")
                .with_command(get_pods_command(context, key))
                .into(),
        },
    })
}

/// Says what to expect of a replacement if no pod of its template is Ready.
pub(super) fn describe_unproven_template(name: &str, is_starting: bool) -> String {
    if is_starting {
        format!(
            "{name} is still starting, so it is not known yet whether its replacement becomes Ready"
        )
    } else {
        format!("no pod of {name} is Ready now, so its replacement is not expected to be")
    }
}

/// Advises narrower tolerations, in the custom resource if one owns the Deployment.
fn narrow_tolerations_remedy(context: &CheckContext<'_>, entry: &Workload<'_>) -> String {
    let (snapshot, key) = (context.snapshot, &entry.key);
    let deployment = snapshot
        .deployments
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == WorkloadKind::Deployment);
    let owner = deployment.and_then(|it| owning_resource_of(snapshot, &it.metadata));
    let place = owner.map(|owner| format!(", in {owner}")).unwrap_or_default();
    format!("limit its tolerations to the taints that it needs{place}")
}
