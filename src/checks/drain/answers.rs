//! Reports `webhook-blocks-eviction` for evictions that the API server rejected in a dry run.

use std::collections::BTreeMap;

use crate::checks::{finding, graded, listed, object};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::ids::CandidateId;
use crate::simulation::state::PodFate;
use crate::simulation::trace::Outcomes;

use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[denied_evictions];

/// Reports evictions that admission denied, with one finding per distinct response.
fn denied_evictions(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<(u16, &str), Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        // Webhooks of known operators get a more detailed finding in `operators.rs`.
        if let Some(denied) =
            candidate.removal.denied.filter(|_| candidate.removal.moved_by.is_none())
        {
            groups.entry((denied.status, &denied.message)).or_default().push(index);
        }
    }
    let mut found = Vec::new();
    for ((status, message), pods) in groups {
        let first = &trace.model.candidates[pods[0]];
        let refused = trace.outcomes(|end| {
            pods.iter().any(|pod| match end.fates[*pod] {
                PodFate::Failed(_) => true,
                PodFate::Here => trace.stuck(end, *pod) || trace.timed_out(end, *pod),
                _ => false,
            })
        });
        // A 429 is retried, and a later attempt may succeed.
        let refused = match refused {
            Outcomes::Never => continue,
            _ if status == 429 => Outcomes::Sometimes,
            refused => refused,
        };
        let Some((severity, certainty)) = graded(refused, Severity::Unsafe, Severity::AtRisk)
        else {
            continue;
        };
        let names = trace.model.names_of(&pods);
        let node = trace.model.node_of(first);
        let item = finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object("Pod", &first.pod.metadata.namespace, &first.pod.metadata.name),
            format!("the API server rejects the eviction of {}: {message}", listed(&names)),
        )
        .on(node)
        .shown_by(vec![format!("it answers {status} to the same request as a dry run")])
        .so(match certainty {
            Certainty::Possible => format!(
                "if the eviction stays rejected, {}, and {}",
                context.waits(),
                context.by.left(node)
            ),
            Certainty::Certain => format!(
                "{} ends with an error, and {} with these pods",
                context.by.title,
                context.by.left(node)
            ),
        })
        .fix(Remedy::new(
            "do what the message asks for, or exempt these pods from the policy that \
                rejects them",
        ));
        found.push(item);
    }
    found
}
