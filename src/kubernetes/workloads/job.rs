//! The Job controller, which counts an evicted pod as failed and replaces it until the backoff
//! limit is reached.
//!
//! Follows `k8s.io/kubernetes/pkg/controller/job/job_controller.go` (`syncJob`, `manageJob`,
//! `isPodFailed`, `onlyReplaceFailedPods`), and `pod_failure_policy.go` and `indexed_job_utils.go`
//! (`isIndexFailed`) in the same package.
//!
//! A process that exits with code 0 on SIGTERM counts as succeeded upstream. That is not predicted.

use super::ReplacementTiming;
use crate::cluster::objects::{Job, OnExitCodes, Pod, PodFailurePolicyRule, SelectorOperator};

/// The finalizer that a Job's pods carry until the Job controller has counted them.
pub(crate) const TRACKING_FINALIZER: &str = "batch.kubernetes.io/job-tracking";

/// Annotation with the number of earlier failures of the pod's index, set with
/// `backoffLimitPerIndex`.
pub(crate) const INDEX_FAILURES_ANNOTATION: &str = "batch.kubernetes.io/job-index-failure-count";

/// The `spec.managedBy` value of the built-in Job controller.
const JOB_CONTROLLER: &str = "kubernetes.io/job-controller";

/// Exit codes after SIGTERM and SIGKILL.
const TERMINATION_EXIT_CODES: [i64; 2] = [143, 137];

/// Returns the desired number of active pods. Returns `None` for a Job without `completions` once a
/// pod has succeeded, since it then lets running pods finish and creates no more.
pub(crate) fn desired_pods(job: &Job) -> Option<i64> {
    let parallelism = job.spec.parallelism.unwrap_or(1);
    match job.spec.completions {
        Some(completions) => Some(parallelism.min(completions - job.status.succeeded).max(0)),
        None if job.status.succeeded > 0 => None,
        None => Some(parallelism),
    }
}

/// Returns when a pod is replaced: immediately by default, or only after it has failed
/// (`onlyReplaceFailedPods`, `IsPodTerminating`). `supports_policy` is whether the server supports
/// `podReplacementPolicy`.
pub(crate) fn replacement_timing(job: &Job, supports_policy: bool) -> ReplacementTiming {
    let waits_for_failure =
        supports_policy && job.spec.pod_replacement_policy.as_deref() == Some("Failed");
    if waits_for_failure || job.spec.pod_failure_policy.is_some() {
        ReplacementTiming::AfterStopped
    } else {
        ReplacementTiming::OnTerminating
    }
}

/// Returns `spec.managedBy` if it names an external controller.
pub(crate) fn external_controller(job: &Job) -> Option<&str> {
    job.spec.managed_by.as_deref().filter(|name| *name != JOB_CONTROLLER)
}

/// Returns the reason if the Job will create no more pods.
pub(crate) fn inactive_reason(job: &Job) -> Option<&'static str> {
    if has_any_condition(job, ["Complete", "SuccessCriteriaMet"]) {
        Some("the Job is complete")
    } else if has_any_condition(job, ["Failed", "FailureTarget"]) {
        Some("the Job has failed")
    } else if job.spec.suspend {
        Some("the Job is suspended")
    } else if desired_pods(job).is_none() {
        Some("one of the Job's pods has succeeded, so it makes no more")
    } else {
        None
    }
}

fn has_any_condition(job: &Job, kinds: [&str; 2]) -> bool {
    let conditions = &job.status.conditions;
    conditions
        .iter()
        .any(|condition| condition.status == "True" && kinds.contains(&condition.kind.as_str()))
}

/// The effect of losing a pod on its Job, from least to most severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FailureEffect {
    /// The failure is not counted.
    Ignored,
    /// The failure counts toward the backoff limit.
    Counted,
    /// The pod's index fails.
    FailsIndex,
    /// The whole Job fails.
    FailsJob,
}

/// Returns the likely and the worst-case effect of losing a pod. They differ if an exit code rule
/// could match. `evicted` distinguishes an eviction, which sets the `DisruptionTarget` condition,
/// from a plain deletion.
pub(crate) fn failure_effects(job: &Job, evicted: bool) -> (FailureEffect, FailureEffect) {
    let Some(policy) = &job.spec.pod_failure_policy else {
        return (FailureEffect::Counted, FailureEffect::Counted);
    };
    let mut by_code = Vec::new();
    let mut by_condition = FailureEffect::Counted;
    for rule in &policy.rules {
        if let Some(codes) = &rule.on_exit_codes {
            if TERMINATION_EXIT_CODES.iter().any(|code| matches_exit_code(codes, *code)) {
                by_code.push(rule_effect(rule));
            }
        } else if matches_condition(rule, evicted) {
            by_condition = rule_effect(rule);
            break;
        }
    }
    by_code.push(by_condition);
    let worst = by_code.iter().copied().max().unwrap_or(by_condition);
    (by_condition, worst)
}

fn rule_effect(rule: &PodFailurePolicyRule) -> FailureEffect {
    match rule.action.as_str() {
        "Ignore" => FailureEffect::Ignored,
        "FailIndex" => FailureEffect::FailsIndex,
        "FailJob" => FailureEffect::FailsJob,
        _ => FailureEffect::Counted,
    }
}

/// Returns whether an exit code rule matches this code in some container.
fn matches_exit_code(codes: &OnExitCodes, code: i64) -> bool {
    match codes.operator {
        SelectorOperator::In => codes.values.contains(&code),
        SelectorOperator::NotIn => !codes.values.contains(&code),
        _ => false,
    }
}

/// Returns whether a rule matches the final conditions of a removed pod.
fn matches_condition(rule: &PodFailurePolicyRule, evicted: bool) -> bool {
    rule.on_pod_conditions.iter().any(|pattern| {
        let wanted = if pattern.status.is_empty() { "True" } else { &pattern.status };
        match pattern.kind.as_str() {
            "DisruptionTarget" => evicted && wanted == "True",
            "Ready" | "ContainersReady" => wanted == "False",
            "PodScheduled" | "Initialized" => wanted == "True",
            _ => false,
        }
    })
}

/// Returns how many more pods can fail without failing the Job.
pub(crate) fn failures_left(job: &Job) -> i64 {
    // `backoffLimit` defaults to 6, or to the maximum when `backoffLimitPerIndex` is set.
    let default_limit =
        if job.spec.backoff_limit_per_index.is_some() { i64::from(i32::MAX) } else { 6 };
    job.spec.backoff_limit.unwrap_or(default_limit) - job.status.failed
}

/// Returns whether losing `lost` pods with this effect fails the Job.
pub(crate) fn loss_fails_job(job: &Job, effect: FailureEffect, lost: i64) -> bool {
    match effect {
        FailureEffect::Ignored => false,
        FailureEffect::FailsJob => lost > 0,
        FailureEffect::Counted | FailureEffect::FailsIndex => lost > failures_left(job),
    }
}

/// Returns whether losing the pod fails its index. The pod is then not replaced, and the Job fails
/// once the other indexes finish.
pub(crate) fn loss_fails_index(job: &Job, pod: &Pod, effect: FailureEffect) -> bool {
    let Some(limit) = job.spec.backoff_limit_per_index else {
        return false;
    };
    effect == FailureEffect::FailsIndex
        || effect == FailureEffect::Counted && index_failures(pod) >= limit
}

/// Returns the number of earlier failures of the pod's index.
pub(crate) fn index_failures(pod: &Pod) -> i64 {
    pod.metadata
        .annotations
        .get_str(INDEX_FAILURES_ANNOTATION)
        .and_then(|text| text.parse().ok())
        .unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn job(spec: &str, status: &str) -> Job {
        serde_saphyr::from_str(&format!(
            "{{metadata: {{name: train}}, spec: {{{spec}}}, status: {{{status}}}}}"
        ))
        .unwrap()
    }

    #[test]
    fn no_more_pods_than_completions_left() {
        for (spec, status, number) in [
            ("", "", Some(1)),
            ("parallelism: 3", "", Some(3)),
            ("parallelism: 3, completions: 5", "succeeded: 3", Some(2)),
            ("completions: 1", "succeeded: 1", Some(0)),
            ("parallelism: 3", "succeeded: 1", None),
        ] {
            assert_eq!(desired_pods(&job(spec, status)), number, "{spec} {status}");
        }
    }

    fn inactive_reason_with_condition(kind: &str) -> Option<&'static str> {
        inactive_reason(&job(
            "completions: 1",
            &format!("conditions: [{{type: {kind}, status: 'True'}}]"),
        ))
    }

    #[test]
    fn finished_or_suspended_job_creates_no_pods() {
        for kind in ["Complete", "SuccessCriteriaMet", "Failed", "FailureTarget"] {
            assert!(inactive_reason_with_condition(kind).is_some(), "{kind}");
        }
        assert_eq!(inactive_reason_with_condition("Suspended"), None);
        assert!(inactive_reason(&job("suspend: true", "")).is_some());
    }

    #[test]
    fn only_failed_pods_are_replaced_by_either_policy() {
        let failed = job("podReplacementPolicy: Failed", "");
        assert_eq!(replacement_timing(&failed, true), ReplacementTiming::AfterStopped);
        assert_eq!(replacement_timing(&failed, false), ReplacementTiming::OnTerminating);
        assert_eq!(
            replacement_timing(&job("podFailurePolicy: {rules: []}", ""), false),
            ReplacementTiming::AfterStopped
        );
        assert_eq!(replacement_timing(&job("", ""), true), ReplacementTiming::OnTerminating);
    }

    #[test]
    fn the_first_rule_that_matches_decides() {
        use FailureEffect::{Counted, FailsIndex, FailsJob, Ignored};
        let target = "{action: ACTION, onPodConditions: [{type: DisruptionTarget}]}";
        let codes =
            |action: &str, codes: &str| format!("{{action: {action}, onExitCodes: {{{codes}}}}}");
        for (rules, evicted, expected) in [
            (String::new(), true, (Counted, Counted)),
            (target.replace("ACTION", "Ignore"), true, (Ignored, Ignored)),
            (target.replace("ACTION", "Ignore"), false, (Counted, Counted)),
            (target.replace("ACTION", "FailJob"), true, (FailsJob, FailsJob)),
            (target.replace("ACTION", "FailIndex"), true, (FailsIndex, FailsIndex)),
            (
                format!(
                    "{}, {}",
                    codes("FailJob", "operator: In, values: [42]"),
                    target.replace("ACTION", "Ignore")
                ),
                true,
                (Ignored, Ignored),
            ),
            (
                format!(
                    "{}, {}",
                    codes("FailJob", "operator: In, values: [137]"),
                    target.replace("ACTION", "Ignore")
                ),
                true,
                (Ignored, FailsJob),
            ),
            (
                format!(
                    "{}, {}",
                    codes("FailJob", "operator: NotIn, values: [42]"),
                    target.replace("ACTION", "Ignore")
                ),
                true,
                (Ignored, FailsJob),
            ),
            (
                format!(
                    "{}, {}",
                    target.replace("ACTION", "Ignore"),
                    codes("FailJob", "operator: In, values: [143]")
                ),
                true,
                (Ignored, Ignored),
            ),
        ] {
            let job = job(&format!("podFailurePolicy: {{rules: [{rules}]}}"), "");
            assert_eq!(failure_effects(&job, evicted), expected, "{rules}");
        }
    }

    #[test]
    fn a_removed_pod_ends_scheduled_and_not_ready() {
        for (kind, status, matches) in [
            ("DisruptionTarget", "", true),
            ("DisruptionTarget", "False", false),
            ("Ready", "False", true),
            ("ContainersReady", "False", true),
            ("Ready", "", false),
            ("PodScheduled", "", true),
            ("Initialized", "True", true),
            ("Initialized", "False", false),
            ("Other", "", false),
        ] {
            let rule = format!(
                "{{action: Ignore, onPodConditions: [{{type: {kind}, status: '{status}'}}]}}"
            );
            let job = job(&format!("podFailurePolicy: {{rules: [{rule}]}}"), "");
            assert_eq!(
                failure_effects(&job, true).0 == FailureEffect::Ignored,
                matches,
                "{kind} {status}"
            );
        }
    }

    #[test]
    fn failures_add_up_to_the_limit() {
        let limited = job("backoffLimit: 2", "failed: 1");
        assert!(
            !loss_fails_job(&limited, FailureEffect::Counted, 1)
                && loss_fails_job(&limited, FailureEffect::Counted, 2)
        );
        assert!(!loss_fails_job(&limited, FailureEffect::Ignored, 9));
        assert!(
            !loss_fails_job(&limited, FailureEffect::FailsJob, 0)
                && loss_fails_job(&limited, FailureEffect::FailsJob, 1)
        );
        assert!(loss_fails_job(&job("backoffLimit: 0", ""), FailureEffect::Counted, 1));
        assert!(!loss_fails_job(&job("backoffLimitPerIndex: 0", ""), FailureEffect::Counted, 99));
    }

    fn pod_with_index_failures(count: &str) -> Pod {
        serde_saphyr::from_str(&format!(
            "{{metadata: {{annotations: {{{INDEX_FAILURES_ANNOTATION}: '{count}'}}}}}}"
        ))
        .unwrap()
    }

    #[test]
    fn index_fails_at_its_backoff_limit() {
        let job = job("backoffLimitPerIndex: 1", "");
        assert!(!loss_fails_index(&job, &pod_with_index_failures("0"), FailureEffect::Counted));
        assert!(loss_fails_index(&job, &pod_with_index_failures("1"), FailureEffect::Counted));
        assert!(!loss_fails_index(&job, &pod_with_index_failures("1"), FailureEffect::Ignored));
        assert!(loss_fails_index(&job, &pod_with_index_failures("0"), FailureEffect::FailsIndex));
    }
}
