//! Reports `webhook-blocks-eviction` for running webhooks whose purpose is to reject some
//! evictions.

use std::collections::BTreeMap;

use crate::checks::{join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::fixes::repair;
use crate::simulation::eviction::ids::{CandidateId, WebhookId};

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_eviction_webhooks];

/// Reports available webhooks that intercept evictions and may reject them.
fn check_eviction_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<WebhookId, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if let Some(hook) = candidate
            .removal
            .eviction_webhook
            .filter(|_| trace.model.is_removal_requested(candidate))
        {
            groups.entry(hook).or_default().push(index);
        }
    }
    let mut findings = Vec::new();
    for (hook, pods) in groups {
        if trace.final_states.iter().all(|end| pods.iter().all(|pod| !trace.is_stuck(end, *pod))) {
            continue;
        }
        let configured = &trace.model.webhooks[hook].configured;
        let names = trace.model.names_of(&pods);
        let node = trace.model.node_of(&trace.model.candidates[pods[0]]);
        let finding = new_finding(
            Code::WebhookBlocksEviction,
            Severity::AtRisk,
            Certainty::Possible,
            object_ref(
                configured.configuration_kind(),
                "",
                &configured.configuration.metadata.name,
            ),
            format!(
                "webhook {} has to approve evictions, and may reject them for {}",
                configured.webhook.name,
                join_names(&names)
            ),
        )
        .on_node(node)
        .with_evidence(vec!["its rules name pods/eviction, and it has a ready endpoint".to_owned()])
        .with_consequence(format!(
            "{} retries every 5 s after a 429, and fails after any other rejection",
            context.drained_by.title
        ))
        .with_remedy(
            Remedy::new(
                "see whether this dry run passes, which evicts nothing. If so, drain without \
                    --dry-run and --timeout",
            )
            .with_command(context.kubectl.script(repair::drain([
                node,
                "--ignore-daemonsets",
                "--delete-emptydir-data",
                "--dry-run=server",
                "--timeout=20s",
            ]))),
        );
        findings.push(finding);
    }
    findings
}
