//! Checks for pods that stay Terminating, and for what blocks their deletion.

use std::collections::BTreeMap;

use crate::catalog::operators;
use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref, present};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::format_age;
use crate::document::phrasing::{capitalize_clause, singular_or_plural};
use crate::kubernetes::health;
use crate::kubernetes::node_plugins::PluginOutage;
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::model::{Candidate, DeletionBlocker};
use crate::simulation::eviction::state::PodFate;
use crate::simulation::eviction::trace::{FinalState, Trace};

use super::pods::{get_pod_command, pod_name, pod_ref};
use super::unavailable_webhooks::UnavailableWebhooks;
use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_terminating_pods];

/// Reports `finalizer-holds-pod`, `node-not-responding`, `node-plugin-down` and `stuck-terminating`.
fn check_terminating_pods(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut findings: Vec<Finding> = Vec::new();
    let mut on_broken_nodes: BTreeMap<usize, Vec<String>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if !trace.model.is_removal_requested(candidate) || candidate.deletion_blockers.is_empty() {
            continue;
        }
        let stays = trace.frequency(|end| stays_terminating(trace, end, index));
        let Some(graded) = grade_by_frequency(stays, Severity::Unsafe, Severity::AtRisk) else {
            findings.extend(delayed_finalizer_finding(context, index, candidate));
            continue;
        };
        let is_held_by_node = candidate.deletion_blockers.iter().any(|blocker| {
            matches!(
                blocker,
                DeletionBlocker::UnreachableNode | DeletionBlocker::FaultyKubelet { .. }
            )
        });
        if is_held_by_node {
            on_broken_nodes.entry(candidate.drain_position).or_default().push(pod_name(candidate));
            continue;
        }
        findings.extend(stuck_pod_finding(context, index, candidate, graded));
    }
    findings.extend(
        on_broken_nodes
            .iter()
            .map(|(position, pods)| unresponsive_node_finding(context, *position, pods)),
    );
    findings
}

fn stays_terminating<'a>(trace: &Trace<'a>, end: &FinalState<'a>, index: CandidateId) -> bool {
    matches!(end.fates[index], PodFate::Terminating(_)) && trace.is_stuck(end, index)
}

/// Builds the finding for a pod that stays Terminating in at least one final state.
fn stuck_pod_finding(
    context: &CheckContext<'_>,
    index: CandidateId,
    candidate: &Candidate<'_>,
    (severity, certainty): (Severity, Certainty),
) -> Option<Finding> {
    let trace = context.trace;
    let end = trace.final_states.iter().find(|end| stays_terminating(trace, end, index))?;
    let blockers = &candidate.deletion_blockers;
    let first_blocker =
        blockers.iter().find(|blocker| !end.blocker_clears(&trace.model, index, blocker))?;
    let pod_group = blockers.iter().find(|blocker| matches!(blocker, DeletionBlocker::PodGroup(_)));
    // A pod group holds the pod even if Kueue wins its race with the drain.
    let blocker = match pod_group {
        Some(pod_group) if certainty != Certainty::Certain => pod_group,
        _ => first_blocker,
    };
    let update_hooks = UnavailableWebhooks::new(trace, end, &candidate.removal.update);
    let deletion_hooks = UnavailableWebhooks::new(trace, end, &candidate.removal.termination);
    let (code, why, remedy) = explain_blocker(context, blocker, &update_hooks, &deletion_hooks)?;
    let inspect = get_pod_command(context, candidate, "jsonpath={.metadata.finalizers}");
    let command = remedy.command.clone().unwrap_or(inspect);
    let code = if candidate.pod.metadata.is_terminating() { Code::StuckTerminating } else { code };
    let mut finding = new_finding(
        code,
        severity,
        certainty,
        pod_ref(candidate),
        format!(
            "pod {} {} Terminating. {}",
            pod_name(candidate),
            if certainty == Certainty::Certain { "stays" } else { "may stay" },
            capitalize_clause(&why)
        ),
    )
    .on_node(trace.model.node_of(candidate))
    .with_consequence(match trace.model.flags.skip_wait_for_delete_timeout {
        0 => format!("the pod is never deleted, so {}", context.describe_blocked_behavior()),
        _ => format!("{} skips the pod and leaves it Terminating", context.drained_by.name()),
    })
    .with_remedy(remedy.with_command(command));
    if !candidate.pod.metadata.finalizers.is_empty() {
        finding
            .evidence
            .push(format!("it is held by {}", candidate.pod.metadata.finalizers.join(", ")));
    }
    let update_hooks = update_hooks.names().into_iter();
    finding.evidence.extend(
        update_hooks.map(|webhook| format!("webhook {webhook} has no ready endpoint then")),
    );
    Some(finding)
}

/// Returns the code, explanation and remedy for a deletion blocker.
///
/// `update_hooks` holds the unavailable webhooks that block updates of the pod. `deletion_hooks`
/// holds those that keep the kubelet from reporting its termination.
fn explain_blocker(
    context: &CheckContext<'_>,
    blocker: &DeletionBlocker,
    update_hooks: &UnavailableWebhooks<'_, '_>,
    deletion_hooks: &UnavailableWebhooks<'_, '_>,
) -> Option<(Code, String, Remedy)> {
    let kueue = &context.trace.model.kueue;
    Some(match blocker {
        DeletionBlocker::Deletion if !deletion_hooks.hooks.is_empty() => (
            Code::WebhookBlocksEviction,
            format!("the kubelet cannot delete it {}", deletion_hooks.describe_outage_period()),
            deletion_hooks
                .repair_remedy(context)
                .unwrap_or_else(|| deletion_hooks.fail_open_remedy(context)),
        ),
        DeletionBlocker::JobTracking => (
            Code::FinalizerHoldsPod,
            format!(
                "the Job controller cannot remove its finalizer {}",
                update_hooks.describe_outage_period()
            ),
            update_hooks
                .repair_remedy(context)
                .unwrap_or_else(|| update_hooks.keep_available_remedy()),
        ),
        DeletionBlocker::Kueue { .. }
            if kueue.others == 0
                && kueue.candidates.is_empty()
                && !kueue.may_be_incomplete
                && update_hooks.hooks.is_empty() =>
        {
            (
                Code::FinalizerHoldsPod,
                "Kueue has to remove its finalizer, and has no Ready pod".to_owned(),
                Remedy::repair("repair Kueue").with_command(context.kubectl.read_only_script([
                    "get",
                    "pods",
                    "-A",
                    "-l",
                    "app.kubernetes.io/name=kueue",
                ])),
            )
        }
        DeletionBlocker::Kueue { worker } if update_hooks.hooks.is_empty() => (
            Code::FinalizerHoldsPod,
            format!(
                "no other node runs {}, which has to remove its finalizer",
                if *worker { "Kueue or the worker" } else { "Kueue" }
            ),
            Remedy::new("keep a replica of Kueue and of the worker on another node"),
        ),
        DeletionBlocker::Kueue { .. } => (
            Code::FinalizerHoldsPod,
            format!("Kueue cannot remove its finalizer {}", update_hooks.describe_outage_period()),
            update_hooks
                .repair_remedy(context)
                .unwrap_or_else(|| update_hooks.keep_available_remedy()),
        ),
        DeletionBlocker::OrphanedFinalizer(finalizer) => (
            Code::FinalizerHoldsPod,
            format!("no running controller removes the finalizer {finalizer}"),
            Remedy::new(
                "once the pod is Terminating, delete its Workload, or remove the finalizer by hand",
            ),
        ),
        DeletionBlocker::Deletion => (
            Code::WebhookBlocksEviction,
            "a validating admission policy may deny what the kubelet writes once it has ended"
                .to_owned(),
            Remedy::new(
                "read the policy, or remove pods/status and the deletion of pods from its rules",
            ),
        ),
        DeletionBlocker::UnknownFinalizer(finalizer) => (
            Code::FinalizerHoldsPod,
            match operators::finalizer_owner(finalizer) {
                Some(operator) => format!(
                    "{} has to remove the finalizer {finalizer}, and may not be running",
                    operator.name
                ),
                None => format!("it is unknown which controller removes the finalizer {finalizer}"),
            },
            Remedy::new(
                "find out which controller removes it, and whether it runs on another node",
            ),
        ),
        DeletionBlocker::PodGroup(group) => (
            Code::FinalizerHoldsPod,
            format!(
                "Kueue keeps its finalizer until the pod is replaced, or its group {group} has finished"
            ),
            Remedy::new(format!(
                "let the group finish, or delete Workload {group}, which stops all pods of the group"
            )),
        ),
        DeletionBlocker::OverdueFinalizer(finalizer, Some(seconds)) => (
            Code::FinalizerHoldsPod,
            format!("its finalizer {finalizer} has held it for {}", format_age(*seconds)),
            Remedy::repair(match operators::finalizer_owner(finalizer) {
                Some(operator) => format!("repair {}, which removes that finalizer", operator.name),
                None => format!("repair the controller that removes finalizer {finalizer}"),
            }),
        ),
        DeletionBlocker::OverdueFinalizer(finalizer, None) => (
            Code::FinalizerHoldsPod,
            format!("it has the finalizer {finalizer}, and the files do not say for how long"),
            Remedy::new("find out from the logs of its controller why it keeps the finalizer"),
        ),
        DeletionBlocker::Overdue => (
            Code::StuckTerminating,
            match context.snapshot.observed_at {
                Some(_) => "it has been Terminating longer than its grace period".to_owned(),
                None => {
                    "it is Terminating already, and the files do not say for how long".to_owned()
                }
            },
            Remedy::new(
                "find out why it does not stop, or skip it with --skip-wait-for-delete-timeout",
            ),
        ),
        DeletionBlocker::NodePlugin(outage) => {
            (Code::NodePluginDown, outage.to_string(), repair_plugin_remedy(context, outage))
        }
        DeletionBlocker::UnreachableNode | DeletionBlocker::FaultyKubelet { .. } => return None,
    })
}

fn repair_plugin_remedy(context: &CheckContext<'_>, outage: &PluginOutage) -> Remedy {
    match outage {
        PluginOutage::Unready { namespace, pod, .. } => Remedy::repair(format!("repair {pod}"))
            .with_command(
                context.kubectl.read_only_script(["describe", "pod", pod, "-n", namespace]),
            ),
        PluginOutage::Missing { driver } => {
            Remedy::repair(format!("run the node plugin of {driver} on that node again"))
                .with_command(context.kubectl.read_only_script(["get", "daemonsets", "-A"]))
        }
    }
}

/// Builds the finding for a node whose kubelet is unresponsive or faulty, and cannot stop `pods`.
fn unresponsive_node_finding(
    context: &CheckContext<'_>,
    position: usize,
    pods: &[String],
) -> Finding {
    let node = context.trace.model.node_name(position);
    let found = context.snapshot.nodes.find("", node);
    let fault = found.and_then(health::reported_fault);
    let may_recover = fault.is_some()
        && !found.is_some_and(|node| health::has_long_been_down(context.snapshot, node));
    let subject = match pods {
        [pod] => format!("pod {pod}"),
        _ => format!("{} pods", pods.len()),
    };
    // A kubelet may recover by itself, for example once its runtime has restarted.
    let (severity, certainty, stay) = if may_recover {
        (Severity::AtRisk, Certainty::Possible, "may stay")
    } else {
        (Severity::Unsafe, Certainty::Certain, singular_or_plural(pods.len(), "stays", "stay"))
    };
    let (fact, remedy) = match fault {
        Some(message) => (
            format!("its kubelet reports \"{}\"", message.clause()),
            Remedy::repair(format!("repair what the kubelet of {node} reports"))
                .with_command(context.kubectl.read_only_script(["describe", "node", node])),
        ),
        None => (
            "the node's Ready condition is Unknown".to_owned(),
            context.unresponsive_node_remedy(node),
        ),
    };

    let mut message = format!("{subject} {stay} Terminating, as {node} is NotReady");
    if fault.is_some() {
        message.push_str(&format!(": {fact}"));
    }
    if let Some(down) = present::summary::down_with_node(context.snapshot, node) {
        message.push_str(&format!(". {down}"));
    }
    new_finding(Code::NodeNotResponding, severity, certainty, object_ref("Node", "", node), message)
        .on_node(node)
        .with_evidence(vec![fact, format!("it has {}", join_names(pods))])
        .with_consequence(format!(
            "evictions are accepted, and {} waits for pods that no kubelet stops",
            context.drained_by.name()
        ))
        .with_remedy(remedy)
}

/// Reports a finalizer whose removal is delayed by a temporary webhook outage.
fn delayed_finalizer_finding(
    context: &CheckContext<'_>,
    index: CandidateId,
    candidate: &Candidate<'_>,
) -> Option<Finding> {
    let trace = context.trace;
    if !candidate.deletion_blockers.iter().any(|blocker| {
        matches!(blocker, DeletionBlocker::JobTracking | DeletionBlocker::Kueue { .. })
    }) {
        return None;
    }
    let hook = candidate
        .removal
        .update
        .webhooks
        .iter()
        .map(|(hook, _)| &trace.model.webhooks[*hook])
        .find(|hook| {
            hook.backend.is_some_and(|backend| {
                trace.final_states.iter().any(|end| {
                    end.backend_lows[backend].certain == 0
                        && matches!(end.fates[index], PodFate::Gone(_))
                })
            })
        })?;
    let name = pod_name(candidate);
    Some(
        new_finding(
            Code::FinalizerHoldsPod,
            Severity::Info,
            Certainty::Certain,
            pod_ref(candidate),
            format!(
                "{name} stays Terminating until webhook {} has a ready endpoint again",
                hook.configured.webhook.name
            ),
        )
        .on_node(trace.model.node_of(candidate))
        .with_evidence(vec![format!(
            "removing {} is an update of the pod",
            candidate.pod.metadata.finalizers.join(", ")
        )])
        .with_consequence("the drain takes that much longer")
        .with_remedy(Remedy::no_fix("nothing: it ends on its own")),
    )
}
