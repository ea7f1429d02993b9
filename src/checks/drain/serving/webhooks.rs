//! Reports `webhook-unserved` and `webhook-deadlock` for admission webhooks that lose their
//! endpoints.

use std::collections::BTreeMap;

use crate::checks::describe_rejection;
use crate::checks::drain::{CheckContext, missed_mutations};
use crate::checks::impact::Grade;
use crate::checks::impact::backend::Criticality;
use crate::checks::{describe_first_request, grade_by_frequency, object_ref};
use crate::cluster::objects::Webhook;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::phrasing::capitalize_clause;
use crate::document::preflight::OutageEnd;
use crate::kubernetes::admission;
use crate::simulation::eviction::ids::{BackendId, WebhookId};
use crate::simulation::frequency::Frequency;

use super::outage::{BackendOutage, backend_outage, is_deadlocked};
use super::report::{
    add_endpoint_remedy, describe_endpoints, describe_outage_period, first_removed_endpoint_node,
    grade_outage, outage_verb, service_name,
};

/// Reports admission webhooks that lose their endpoints.
pub(super) fn check_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (backend, hooks) in webhooks_by_backend(context) {
        if let Some(outage) = backend_outage(context.trace, backend) {
            findings.extend(webhook_outage_findings(context, backend, &hooks, &outage));
        }
    }
    findings
}

/// Groups the webhooks by backend.
fn webhooks_by_backend(context: &CheckContext<'_>) -> BTreeMap<BackendId, Vec<WebhookId>> {
    let mut groups: BTreeMap<BackendId, Vec<WebhookId>> = BTreeMap::new();
    for (index, hook) in context.trace.model.webhooks.with_ids() {
        if let Some(backend) = hook.backend {
            groups.entry(backend).or_default().push(index);
        }
    }
    groups
}

/// Builds the finding for the webhooks of one unavailable backend, plus a deadlock finding if they
/// reject that backend's replacement.
fn webhook_outage_findings(
    context: &CheckContext<'_>,
    backend: BackendId,
    hooks: &[WebhookId],
    outage: &BackendOutage,
) -> Vec<Finding> {
    let trace = context.trace;
    let webhook = |hook: &WebhookId| trace.model.webhooks[*hook].configured.webhook;
    let (closed, open): (Vec<WebhookId>, Vec<WebhookId>) =
        hooks.iter().partition(|hook| admission::fails_closed(webhook(hook)));
    let missed_mutation = missed_mutations::describe_missed_mutation(context, backend, &open);
    let configured = hooks.iter().map(|hook| &trace.model.webhooks[*hook].configured);
    let criticality =
        configured.clone().map(|it| Criticality::of_webhook(context.snapshot, context.install, it));
    let rejection_grade =
        grade_outage(context, backend, outage, criticality.max().unwrap_or(Criticality::Optional));
    // Report a missed mutation only if the rejected requests are merely informational.
    let missed_mutation = missed_mutation.filter(|_| rejection_grade.severity == Severity::Info);
    let grade = if missed_mutation.is_some() {
        Grade { severity: Severity::AtRisk, certainty: Certainty::Possible, ..rejection_grade }
    } else {
        rejection_grade
    };
    let is_rejection = missed_mutation.is_none() && outage.until != OutageEnd::Already;
    let consequence = match (closed.is_empty(), missed_mutation) {
        (_, Some(missed_mutation)) => missed_mutation,
        (false, _) => {
            let called: Vec<&Webhook> = closed.iter().map(webhook).collect();
            let affected = admission::affected_requests(context.snapshot, &called);
            format!(
                "while it is down, the API server rejects requests to {}",
                describe_first_request(&affected)
            )
        }
        (true, None) => "failurePolicy is Ignore: requests wait for the timeout, then skip this \
            webhook"
            .to_owned(),
    };
    let name = |hook: &WebhookId| {
        trace.model.webhooks[*hook].configured.configuration.metadata.name.clone()
    };
    let mut configurations: Vec<String> = hooks.iter().map(name).collect();
    configurations.dedup();
    let webhooks = format!(
        "{} {} no ready endpoint",
        match configurations.as_slice() {
            [one] => format!("webhook {one}"),
            _ => format!("the webhooks of {}", trace.model.backends[backend].name),
        },
        outage_verb(outage, configurations.len() > 1),
    );
    let called: Vec<&Webhook> = closed.iter().map(webhook).collect();
    let no_new_pods = admission::pod_creation_outage_scope(context.snapshot, &called)
        .filter(|_| outage.until != OutageEnd::Already);
    let rejects = match outage.any_downtime {
        Frequency::Always => "the API server rejects",
        _ => "the API server may reject",
    };
    let certainty = if outage.any_downtime == Frequency::Always {
        Certainty::Certain
    } else {
        Certainty::Possible
    };
    let statement = describe_rejection(
        context.snapshot,
        &called,
        certainty,
        &describe_outage_period(context, outage),
    )
    .filter(|_| is_rejection);
    let (first, entry) = (&trace.model.webhooks[hooks[0]], &trace.model.backends[backend]);
    let mut finding = grade
        .finding(
            Code::WebhookUnserved,
            match first.url {
                Some(_) => {
                    object_ref(first.configured.configuration_kind(), "", &configurations[0])
                }
                None => object_ref("Service", &entry.namespace, &entry.name),
            },
            match no_new_pods {
                _ if let Some(failure) = &entry.failure => {
                    format!("already before the drain, {failure}")
                }
                Some(place) => {
                    format!(
                        "{rejects} new pods{place} {}. {} until then",
                        describe_outage_period(context, outage),
                        capitalize_clause(&webhooks)
                    )
                }
                None => format!("{webhooks} {}", describe_outage_period(context, outage)),
            },
        )
        .with_statement(statement)
        .with_evidence(describe_endpoints(context, backend))
        .with_consequence(consequence)
        .with_remedy(add_endpoint_remedy(context, backend));
    finding.aliases = configured
        .map(|it| object_ref(it.configuration_kind(), "", &it.configuration.metadata.name))
        .collect();
    finding.node = first_removed_endpoint_node(context, backend);
    let deadlocked = trace.frequency(|end| is_deadlocked(trace, end, backend));
    let deadlock =
        grade_by_frequency(deadlocked, grade.severity, grade.severity.min(Severity::AtRisk));
    let problem = match trace
        .final_states
        .iter()
        .any(|end| super::outage::blocks_itself(trace, end, backend))
    {
        true => "rejects its own replacement",
        false => "and another one reject each other's pods",
    };
    let deadlock = deadlock.map(|(severity, certainty)| Finding {
        severity,
        certainty,
        code: Code::WebhookDeadlock,
        message: format!(
            "the webhook of {} {problem}, so it stays down",
            service_name(context, backend)
        ),
        statement: None,
        ..finding.clone()
    });
    deadlock.into_iter().chain([finding]).collect()
}
