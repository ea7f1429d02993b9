//! Checks on individual pods: those that nothing recreates, or that are slow to stop.

use crate::catalog::operators::{self, OperatorInfo, Recreation};
use crate::checks::{grade_by_frequency, new_finding, object_ref};
use crate::cluster::objects::WorkloadKind;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::script::Script;
use crate::gpustack::models;
use crate::kubernetes::drain::{FilterResult, KeepReason};
use crate::kubernetes::workloads::Owner;
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::model::Candidate;
use crate::simulation::eviction::state::PodFate;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[
    check_slow_termination,
    check_unmanaged_pods,
    check_do_not_evict_marks,
    check_daemon_set_pods,
];

pub(super) fn pod_ref(candidate: &Candidate<'_>) -> ObjectRef {
    object_ref("Pod", &candidate.pod.metadata.namespace, &candidate.pod.metadata.name)
}

pub(super) fn pod_name(candidate: &Candidate<'_>) -> String {
    format!("{}/{}", candidate.pod.metadata.namespace, candidate.pod.metadata.name)
}

/// Builds the `kubectl get` command for the pod.
pub(super) fn get_pod_command(
    context: &CheckContext<'_>,
    candidate: &Candidate<'_>,
    output: &str,
) -> Script {
    let meta = &candidate.pod.metadata;
    context.kubectl.read_only_script([
        "get",
        "pod",
        &meta.name,
        "-n",
        &meta.namespace,
        "-o",
        output,
    ])
}

/// Reports `unmanaged-pod` and `orphaned-pod` for pods that no controller recreates.
fn check_unmanaged_pods(context: &CheckContext<'_>) -> Vec<Finding> {
    let candidates = context.trace.model.candidates.with_ids();
    candidates
        .filter_map(|(index, candidate)| unmanaged_pod_finding(context, index, candidate))
        .collect()
}

fn unmanaged_pod_finding(
    context: &CheckContext<'_>,
    index: CandidateId,
    candidate: &Candidate<'_>,
) -> Option<Finding> {
    let trace = context.trace;
    if !trace.model.is_removal_requested(candidate)
        || candidate.pod.is_finished()
        || candidate.pod.metadata.is_terminating()
        || models::is_recreated_in_place(context.snapshot, candidate.pod)
    {
        return None;
    }
    let gone = trace.frequency(|end| !end.fates[index].is_in_place());
    let (severity, certainty) = grade_by_frequency(gone, Severity::AtRisk, Severity::AtRisk)?;
    let (code, message, evidence) = why_not_recreated(candidate)?;
    let finding = new_finding(code, severity, certainty, pod_ref(candidate), message)
        .on_node(trace.model.node_of(candidate))
        .with_evidence(vec![evidence]);
    let info = operators::identify_operator(context.snapshot, candidate.pod)
        .filter(|_| code == Code::UnmanagedPod);
    Some(match info {
        // The pod belongs to its node, like that of a DaemonSet, and returns with it.
        Some(info) if info.recreation() == Recreation::AfterUncordon => return None,
        Some(info) => adjust_for_operator(context, finding, &pod_name(candidate), &info),
        None if super::models::is_created_by_gpustack(candidate) => {
            adjust_for_gpustack(context, finding, candidate)
        }
        None => finding.with_consequence("nothing recreates it").with_remedy(
            Remedy::new("save its manifest if you still need the pod, then drain")
                .with_command(get_pod_command(context, candidate, "yaml")),
        ),
    })
}

/// Returns the code, message and evidence for a pod that no controller recreates.
fn why_not_recreated(candidate: &Candidate<'_>) -> Option<(Code, String, String)> {
    let name = pod_name(candidate);
    Some(match &candidate.owner {
        Owner::Bare => (
            Code::UnmanagedPod,
            format!("pod {name} is deleted permanently: it has no controller"),
            "no owner reference is a controller".to_owned(),
        ),
        Owner::Gone(owner) if owner.kind == WorkloadKind::DaemonSet => (
            Code::OrphanedDaemonSetPod,
            format!("pod {name} is deleted permanently: its DaemonSet no longer exists"),
            format!("DaemonSet {} does not exist", owner.name),
        ),
        Owner::Gone(owner) => (
            Code::OrphanedPod,
            format!("pod {name} is deleted permanently: its {} no longer exists", owner.kind),
            format!("{} {} does not exist", owner.kind, owner.name),
        ),
        owner if owner.is_terminating() => {
            let owner = candidate.pod.metadata.controller()?;
            (
                Code::OrphanedPod,
                format!("pod {name} is deleted permanently: its {} is being deleted", owner.kind),
                format!("{} {} has a deletion timestamp", owner.kind, owner.name),
            )
        }
        _ => return None,
    })
}

/// Adjusts an `unmanaged-pod` finding for a pod that an operator created.
fn adjust_for_operator(
    context: &CheckContext<'_>,
    mut finding: Finding,
    name: &str,
    info: &OperatorInfo<'_>,
) -> Finding {
    if info.recreation().can_run_elsewhere() {
        finding.severity = Severity::Info;
        finding.message = format!("{name} has no controller, and needs none");
    } else if info.recreation() != Recreation::Never {
        finding.certainty = Certainty::Possible;
        finding.message = format!("pod {name} may not be recreated: it has no controller");
    }
    finding.evidence.push(info.describe_recreation());
    finding
        .with_consequence(info.describe_loss())
        .with_remedy(super::operators::first_step_remedy(context.kubectl, info))
}

/// Adjusts an `unmanaged-pod` finding for a pod that GPUStack created.
fn adjust_for_gpustack(
    context: &CheckContext<'_>,
    finding: Finding,
    candidate: &Candidate<'_>,
) -> Finding {
    let node = context.trace.model.node_of(candidate);
    let evidence = match models::parse_model_pod(candidate.pod) {
        Some(_) => format!(
            "no GPUStack worker runs on {node}. Its server moves models to another node \
                with a worker after 5 minutes, if there is room"
        ),
        None => "it serves no model".to_owned(),
    };
    Finding {
        certainty: Certainty::Possible,
        message: format!("GPUStack may not restart pod {}", pod_name(candidate)),
        ..finding
    }
    .with_evidence(vec![evidence])
    .with_consequence("it is down until GPUStack starts it on another node")
    .with_remedy(super::models::skip_models_remedy(context, node))
}

/// Reports `autoscaler-mark-ignored` for evicted pods that opted out of autoscaler disruption.
fn check_do_not_evict_marks(context: &CheckContext<'_>) -> Vec<Finding> {
    const DO_NOT_EVICT_ANNOTATIONS: [&str; 2] =
        ["cluster-autoscaler.kubernetes.io/safe-to-evict", "karpenter.sh/do-not-disrupt"];
    let candidates = context.trace.model.candidates.with_ids();
    let leaving = candidates
        .filter(|(index, candidate)| !candidate.is_victim && context.may_be_removed(*index));
    leaving
        .filter_map(|(_, candidate)| {
            let annotations = &candidate.pod.metadata.annotations;
            // `safe-to-evict` permits eviction with "true", and `do-not-disrupt` with "false".
            let forbids = |(mark, allows): &(&&str, &str)| {
                annotations.get_str(mark).is_some_and(|value| value != *allows)
            };
            let (mark, _) = DO_NOT_EVICT_ANNOTATIONS.iter().zip(["true", "false"]).find(forbids)?;
            let name = &candidate.pod.metadata.name;
            Some(
                new_finding(
                    Code::AutoscalerMarkIgnored,
                    Severity::Info,
                    Certainty::Certain,
                    pod_ref(candidate),
                    format!(
                        "{name} is evicted, though it is marked to be left alone by autoscalers"
                    ),
                )
                .on_node(context.trace.model.node_of(candidate))
                .with_evidence(vec![format!(
                    "annotation {mark}: {}",
                    annotations.get_str(mark).unwrap_or_default()
                )])
                .with_consequence("its owner asked not to interrupt it")
                .with_remedy(Remedy::new("ask its owner, or wait until it has ended")),
            )
        })
        .collect()
}

/// Reports `daemonset-pods`, which lists the DaemonSet pods that stay on each node.
fn check_daemon_set_pods(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut findings = Vec::new();
    for position in 0..trace.model.nodes.len() {
        let pods: Vec<String> = trace
            .model
            .candidates
            .iter()
            .filter(|candidate| {
                candidate.drain_position == position
                    && candidate.filter_result == FilterResult::Keep(KeepReason::DaemonSet)
            })
            .map(pod_name)
            .collect();
        if pods.is_empty() {
            continue;
        }
        let node = trace.model.node_name(position);
        let finding = new_finding(
            Code::DaemonSetPods,
            Severity::Info,
            Certainty::Certain,
            object_ref("Node", "", node),
            format!(
                "{} DaemonSet {} on {node}",
                pods.len(),
                if pods.len() == 1 { "pod stays" } else { "pods stay" }
            ),
        )
        .on_node(node)
        .with_evidence(pods)
        .with_consequence("they keep running, and keep their host ports")
        .with_remedy(Remedy::no_fix("nothing: a drain never evicts them"));
        findings.push(finding);
    }
    findings
}

/// Reports pods that may take longer to terminate than `--timeout` allows.
fn check_slow_termination(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let Some(timeout) = trace.model.flags.timeout else {
        return Vec::new();
    };
    let mut findings = Vec::new();
    for position in 0..trace.model.nodes.len() {
        let evicted: Vec<CandidateId> = trace.model.candidates.ids_where(|candidate| {
            candidate.drain_position == position && trace.model.is_removal_requested(candidate)
        });
        let timed_out = trace.frequency(|end| {
            end.node_outcomes.get(position) == Some(&DrainOutcome::Fails)
                && evicted.iter().all(|index| matches!(end.fates[*index], PodFate::Gone(_)))
        });
        let grace = |index: CandidateId| {
            trace.model.flags.effective_grace_period(trace.model.candidates[index].pod)
        };
        let slowest = evicted.iter().copied().max_by_key(|index| grace(*index));
        let (Some((severity, certainty)), Some(slowest)) =
            (grade_by_frequency(timed_out, Severity::AtRisk, Severity::AtRisk), slowest)
        else {
            continue;
        };
        let seconds = grace(slowest).as_secs();
        let node = trace.model.node_name(position);
        let slow = format!("pods may take up to {seconds} s to stop");
        let (message, remedy) = match context.drained_by.is_kubectl() {
            true => (
                format!("{slow}, and --timeout ends the drain after {} s", timeout.as_secs_f64()),
                format!(
                    "give --timeout more than {seconds} s, and 5 s more for each further round"
                ),
            ),
            // This drainer's time limit is printed before the finding, and is not a user flag.
            false if context.drained_by.can_wait_longer => {
                (slow, format!("give it more time than that, or drain {node} with kubectl first"))
            }
            false => {
                (slow, format!("drain {node} with kubectl first, or shorten that grace period"))
            }
        };
        let finding = new_finding(
            Code::StuckTerminating,
            severity,
            certainty,
            object_ref("Node", "", node),
            message,
        )
        .on_node(node)
        .with_evidence(vec![format!(
            "{} has a grace period of {seconds} s",
            pod_name(&trace.model.candidates[slowest])
        )])
        .with_consequence(format!(
            "{} fails, though its pods are evicted. {}",
            context.drained_by.title,
            context.drained_by.describe_blocked_node(node)
        ))
        .with_remedy(Remedy::new(remedy));
        findings.push(finding);
    }
    findings
}
