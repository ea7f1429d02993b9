//! Reports `job-interrupted` for Jobs that lose pods.

use std::collections::BTreeMap;

use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref, saturating_i64};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Job;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::fixes::repair;
use crate::kubernetes::workloads::Owner;
use crate::kubernetes::workloads::job::{self, FailureEffect};
use crate::simulation::eviction::ids::{CandidateId, ControllerId};
use crate::simulation::eviction::model::Controller;
use crate::simulation::eviction::trace::Trace;
use crate::simulation::frequency::Frequency;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_interrupted_jobs];

/// Groups the evicted pods by Job, and reports one finding per Job.
fn check_interrupted_jobs(context: &CheckContext<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    let mut groups: BTreeMap<ControllerId, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in model.candidates.with_ids() {
        if let (Owner::Job(_), Some(controller)) = (&candidate.owner, candidate.controller)
            && !candidate.pod.metadata.is_terminating()
            && context.may_be_removed(index)
        {
            groups.entry(controller).or_default().push(index);
        }
    }
    let interrupted = groups.iter().filter_map(|(controller, pods)| {
        interrupted_job_finding(context, &model.controllers[*controller], pods)
    });
    interrupted.collect()
}

/// Builds the finding for a Job that loses `pods`.
fn interrupted_job_finding(
    context: &CheckContext<'_>,
    controller: &Controller<'_>,
    pods: &[CandidateId],
) -> Option<Finding> {
    let Owner::Job(job) = controller.owner else { return None };
    let model = &context.trace.model;
    let (likely, worst) = job::failure_effects(job, !model.flags.disable_eviction);
    let fails = match (
        failure_frequency(context.trace, job, pods, likely),
        failure_frequency(context.trace, job, pods, worst),
    ) {
        _ if controller.replacement_timing.is_none() => Frequency::Never,
        (Frequency::Never, Frequency::Always) => Frequency::Sometimes,
        (Frequency::Never, worst) => worst,
        (likely, _) => likely,
    };
    let (severity, certainty) = grade_by_frequency(fails, Severity::AtRisk, Severity::AtRisk)
        .unwrap_or((Severity::Info, Certainty::Certain));
    let names = join_names(&model.names_of(pods));
    let ignored = likely == FailureEffect::Ignored;
    let (mut message, consequence) =
        describe_interruption(job, &names, fails, controller.why_not_replaced.as_ref(), ignored);
    let meta = &job.metadata;
    let mut evidence = retry_evidence(job);
    if context.snapshot.is_inferred(Kind::Job, &meta.namespace, &meta.name) {
        message = format!(
            "Job {} loses {names}. It starts over, or fails if it has no retry left",
            meta.name
        );
        "its backoffLimit was not read".clone_into(&mut evidence);
    }
    Some(
        new_finding(
            Code::JobInterrupted,
            severity,
            certainty,
            object_ref("Job", &meta.namespace, &meta.name),
            message,
        )
        .on_node(model.node_of(&model.candidates[pods[0]]))
        .with_fact(evidence)
        .with_consequence(consequence)
        .with_remedy(
            Remedy::new("wait for the Job to finish, then drain")
                .with_command(context.kubectl.script(repair::wait_for_job(meta))),
        ),
    )
}

/// Returns how often losing `pods` fails the Job or one of its indexes, when the losses are counted
/// as `effect` specifies.
fn failure_frequency(
    trace: &Trace<'_>,
    job: &Job,
    pods: &[CandidateId],
    effect: FailureEffect,
) -> Frequency {
    trace.frequency(|end| {
        let lost = || pods.iter().filter(|pod| !end.fates[**pod].is_in_place());
        job::loss_fails_job(job, effect, saturating_i64(lost().count()))
            || lost()
                .any(|pod| job::loss_fails_index(job, trace.model.candidates[*pod].pod, effect))
    })
}

/// Returns the message and the consequence for a Job that loses the pods in `names`.
fn describe_interruption(
    job: &Job,
    names: &str,
    fails: Frequency,
    why_not_replaced: Option<&String>,
    ignored: bool,
) -> (String, String) {
    let name = &job.metadata.name;
    match (fails, why_not_replaced) {
        (Frequency::Never, Some(why)) => (
            format!("Job {name} loses {} and creates no replacement: {why}", names),
            "the work of this pod is not repeated".to_owned(),
        ),
        (Frequency::Never, None) if ignored => (
            format!(
                "Job {name} starts over: {} is evicted, which does not count as a failure",
                names
            ),
            "the work of this pod starts again, or continues from its last checkpoint".to_owned(),
        ),
        (Frequency::Never, None) => (
            format!("Job {name} starts over: {} is evicted", names),
            "the work of this pod starts again, or continues from its last checkpoint".to_owned(),
        ),
        (Frequency::Always, _) => (
            format!(
                "Job {name} fails: it allows no further failure, and evicting {} counts as one",
                names
            ),
            "an evicted pod counts as failed: the Job ends as Failed".to_owned(),
        ),
        (Frequency::Sometimes, _) => (
            format!(
                "Job {name} may fail: it allows no further failure, and evicting {} can count \
                    as one",
                names
            ),
            "an evicted pod may count as failed, and then the Job ends as Failed".to_owned(),
        ),
    }
}

/// Describes the Job's retry limits, failure policy and failures so far.
fn retry_evidence(job: &Job) -> String {
    let spec = &job.spec;
    let mut parts = Vec::new();
    match (spec.backoff_limit_per_index, spec.backoff_limit) {
        (Some(limit), None) => parts.push(format!("backoffLimitPerIndex {limit}")),
        (Some(per_index), Some(limit)) => {
            parts.push(format!("backoffLimitPerIndex {per_index}, backoffLimit {limit}"))
        }
        (None, limit) => parts.push(format!("backoffLimit {}", limit.unwrap_or(6))),
    }
    if spec.pod_failure_policy.is_some() {
        parts.push("a podFailurePolicy".to_owned());
    }
    parts.push(format!("failed so far {}", job.status.failed));
    parts.join(", ")
}
