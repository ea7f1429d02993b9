//! Reports `pod-awaited` for pods that a drainer other than kubectl waits for.

use crate::catalog::operators::{self, Recreation};
use crate::checks::{grade_by_frequency, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy, Severity};
use crate::fixes::repair;
use crate::kubernetes::drain::{DrainerRule, FilterResult, KeepReason, WaitReason};

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_awaited_pods];

/// Annotation that allows cluster-autoscaler to evict a pod.
const SAFE_TO_EVICT_ANNOTATION: &str = "cluster-autoscaler.kubernetes.io/safe-to-evict=true";

/// Reports pods that the drainer does not evict, but that block the drain until they exit.
fn check_awaited_pods(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let awaited = trace.model.candidates.iter().filter_map(|candidate| {
        let FilterResult::Keep(KeepReason::Awaited(why)) = candidate.filter_result else {
            return None;
        };
        let reached = trace.frequency(|end| end.node_outcomes.len() > candidate.drain_position);
        let (severity, certainty) =
            grade_by_frequency(reached, Severity::Unsafe, Severity::AtRisk)?;
        let meta = &candidate.pod.metadata;
        let (name, namespace) = (&meta.name, &meta.namespace);
        let (until, consequence) = match why {
            WaitReason::DoNotDisruptUntil(end) => {
                (format!(" before {end}"), "or its protection expires")
            }
            _ => (String::new(), "by itself"),
        };
        let finding = new_finding(
            Code::PodAwaited,
            severity,
            certainty,
            object_ref("Pod", namespace, name),
            format!("{name} ({namespace}) is not evicted{until} ({why})"),
        )
        .on_node(trace.model.node_of(candidate))
        .with_evidence(vec![why.to_string()])
        .with_consequence(format!("the node is not free before the pod ends {consequence}"));
        let operator = operators::identify_operator(context.snapshot, candidate.pod);
        if let Some(operator) = operator
            && matches!(operator.recreation(), Recreation::Never | Recreation::Conditional)
        {
            let text =
                format!("let it end by itself. If it is evicted, {}", operator.describe_loss());
            return Some(finding.with_remedy(Remedy::no_fix(text)));
        }
        let overwrite = matches!(why, WaitReason::NotSafeToEvict | WaitReason::OnCompletion);
        let (text, action) = match trace.model.flags.drainer_rule {
            Some(DrainerRule::Movable) => (
                "let cluster-autoscaler evict the pod",
                repair::annotate_pod(namespace, name, SAFE_TO_EVICT_ANNOTATION, overwrite),
            ),
            _ => (
                "once its work may be interrupted, delete the pod",
                repair::delete_pods(namespace, &[name]),
            ),
        };
        Some(finding.with_remedy(Remedy::new(text).with_command(context.kubectl.script(action))))
    });
    awaited.collect()
}
