//! Reports `webhook-blocks-eviction` for evictions that an unavailable webhook or an admission
//! policy may reject.

use std::collections::BTreeMap;

use crate::checks::drain::CheckContext;
use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::eviction::ids::{CandidateId, WebhookId};
use crate::simulation::eviction::state::PodFate;
use crate::simulation::eviction::trace::Trace;
use crate::simulation::frequency::Frequency;

use super::outage::backend_outage;
use super::report::add_endpoint_remedy;

/// Reports webhooks that must admit evictions but are, or become, unavailable.
pub(super) fn check_blocked_evictions(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<WebhookId, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        for (hook, _) in &candidate.removal.eviction.webhooks {
            let backend = trace.model.webhooks[*hook].backend;
            let serves_webhook = backend
                .is_some_and(|backend| trace.model.backends[backend].candidates.contains(&index));
            let lost = backend.map_or(trace.model.webhooks[*hook].url.is_none(), |backend| {
                backend_outage(trace, backend).is_some()
            });
            if lost && !serves_webhook {
                groups.entry(*hook).or_default().push(index);
            }
        }
    }
    let mut findings = Vec::new();
    for (hook, pods) in groups {
        let (failed, names) = failed_evictions(trace, &pods);
        // An eviction sent while the last backend pod is terminating may arrive too late.
        let (severity, certainty) = grade_by_frequency(failed, Severity::Unsafe, Severity::AtRisk)
            .unwrap_or((Severity::AtRisk, Certainty::Possible));
        let configured = &trace.model.webhooks[hook].configured;
        let backend = trace.model.webhooks[hook].backend;
        let already_down =
            backend.is_none_or(|backend| trace.model.backends[backend].was_already_down());
        let finding = new_finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object_ref(
                configured.configuration_kind(),
                "",
                &configured.configuration.metadata.name,
            ),
            format!(
                "webhook {} has to approve evictions, but has no ready endpoint{}",
                configured.webhook.name,
                if already_down { "" } else { " once its last pod is evicted" }
            ),
        )
        .on_node(trace.model.node_of(&trace.model.candidates[pods[0]]))
        .with_evidence(vec![format!("it has to approve the eviction of {}", join_names(&names))])
        .with_consequence(format!(
            "{} does not evict these pods, so they stay on the cordoned node",
            context.drained_by.name()
        ))
        .with_remedy(match trace.model.webhooks[hook].backend {
            Some(backend) => add_endpoint_remedy(context, backend),
            None => Remedy::new("get the webhook running first").into(),
        });
        findings.push(finding);
    }
    findings
}

/// Returns how often kubectl gives up on evicting one of the pods, and the pods' names.
fn failed_evictions(trace: &Trace<'_>, pods: &[CandidateId]) -> (Frequency, Vec<String>) {
    let failed =
        trace.frequency(|end| pods.iter().any(|pod| matches!(end.fates[*pod], PodFate::Failed(_))));
    (failed, trace.model.names_of(pods))
}

/// Reports admission policies that may deny evictions, with one finding per namespace.
pub(super) fn check_eviction_policies(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<&str, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if candidate.removal.eviction.gap.is_some() {
            groups.entry(&candidate.pod.metadata.namespace).or_default().push(index);
        }
    }
    let mut findings = Vec::new();
    for (namespace, pods) in groups {
        let (failed, names) = failed_evictions(trace, &pods);
        let Some((severity, certainty)) =
            grade_by_frequency(failed, Severity::Unsafe, Severity::AtRisk)
        else {
            continue;
        };
        let finding = new_finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object_ref("Namespace", "", namespace),
            format!(
                "a validating admission policy may deny the eviction of {}",
                join_names(&names)
            ),
        )
        .with_evidence(vec![
            "a policy with a binding that denies concerns pods/eviction there".to_owned(),
        ])
        .with_consequence(format!(
            "{} does not evict these pods, and the drain fails",
            context.drained_by.name()
        ))
        .with_remedy(Remedy::new("read the policy").with_command(
            context.kubectl.read_only_script(["get", "validatingadmissionpolicies", "-o", "yaml"]),
        ));
        findings.push(finding);
    }
    findings
}
