//! Reports `webhook-blocks-eviction` for evictions that the API server rejected in a dry run.

use std::collections::BTreeMap;

use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::state::PodFate;
use crate::simulation::frequency::Frequency;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_denied_evictions];

/// Reports evictions that admission denied, with one finding per distinct response.
fn check_denied_evictions(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<(u16, &str), Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        // Webhooks of known operators get a more detailed finding in `operators.rs`.
        if let Some(denied) =
            candidate.removal.denied.filter(|_| candidate.removal.operator_webhook.is_none())
        {
            groups.entry((denied.status, &denied.message)).or_default().push(index);
        }
    }
    let mut findings = Vec::new();
    for ((status, message), pods) in groups {
        let first = &trace.model.candidates[pods[0]];
        let refused = trace.frequency(|end| {
            pods.iter().any(|pod| match end.fates[*pod] {
                PodFate::Failed(_) => true,
                PodFate::InPlace => trace.is_stuck(end, *pod) || trace.timed_out(end, *pod),
                _ => false,
            })
        });
        // A 429 is retried, and a later attempt may succeed.
        let refused = match refused {
            Frequency::Never => continue,
            _ if status == 429 => Frequency::Sometimes,
            refused => refused,
        };
        let Some((severity, certainty)) =
            grade_by_frequency(refused, Severity::Unsafe, Severity::AtRisk)
        else {
            continue;
        };
        let names = trace.model.names_of(&pods);
        let node = trace.model.node_of(first);
        let finding = new_finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object_ref("Pod", &first.pod.metadata.namespace, &first.pod.metadata.name),
            format!("the API server rejects the eviction of {}: {message}", join_names(&names)),
        )
        .on_node(node)
        .with_evidence(vec![format!("it answers {status} to the same request as a dry run")])
        .with_consequence(match certainty {
            Certainty::Possible => format!(
                "if the eviction stays rejected, {}, and {}",
                context.describe_blocked_behavior(),
                context.drained_by.describe_blocked_node(node)
            ),
            Certainty::Certain => format!(
                "{} ends with an error, and {} with these pods",
                context.drained_by.title,
                context.drained_by.describe_blocked_node(node)
            ),
        })
        .with_remedy(Remedy::new(
            "do what the message asks for, or exempt these pods from the policy that \
                rejects them",
        ));
        findings.push(finding);
    }
    findings
}
