//! Reports `webhook-blocks-eviction` for running webhooks whose purpose is to reject some
//! evictions.

use std::collections::BTreeMap;

use crate::checks::{finding, listed, object};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::ids::{CandidateId, WebhookId};

use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[judged_evictions];

/// Reports available webhooks that intercept evictions and may reject them.
fn judged_evictions(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<WebhookId, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if let Some(hook) = candidate.removal.judged_by.filter(|_| trace.model.removed(candidate)) {
            groups.entry(hook).or_default().push(index);
        }
    }
    let mut found = Vec::new();
    for (hook, pods) in groups {
        if trace.final_states.iter().all(|end| pods.iter().all(|pod| !trace.stuck(end, *pod))) {
            continue;
        }
        let configured = &trace.model.hooks[hook].configured;
        let names = trace.model.names_of(&pods);
        let node = trace.model.node_of(&trace.model.candidates[pods[0]]);
        let item = finding(
            Code::WebhookBlocksEviction,
            Severity::AtRisk,
            Certainty::Possible,
            object(configured.kind(), "", &configured.configuration.metadata.name),
            format!(
                "webhook {} has to approve evictions, and may reject them for {}",
                configured.webhook.name,
                listed(&names)
            ),
        )
        .on(node)
        .shown_by(vec!["its rules name pods/eviction, and it has a ready endpoint".to_owned()])
        .so(format!(
            "{} retries every 5 s after a 429, and fails after any other rejection",
            context.by.title
        ))
        .fix(
            Remedy::new(
                "see whether this dry run passes, which evicts nothing. If so, drain without \
                    --dry-run and --timeout:",
            )
            .command(context.kubectl.line([
                "drain",
                node,
                "--ignore-daemonsets",
                "--delete-emptydir-data",
                "--dry-run=server",
                "--timeout=20s",
            ])),
        );
        found.push(item);
    }
    found
}
