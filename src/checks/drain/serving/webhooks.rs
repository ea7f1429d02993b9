//! Reports `webhook-unserved` and `webhook-deadlock`: a drain takes the last endpoint of an
//! admission webhook.
//!
//! Kueue is the usual case. Its chart runs one replica, and its webhooks with `failurePolicy: Fail`
//! intercept new pods. While that replica is down, the API server rejects the replacements of all
//! other evicted pods. If a webhook also intercepts its own replacement, it never comes back.
//!
//! The check knows no product by name. `outage` decides whether a backend goes down, and
//! `impact::backend` how much that matters.

use std::collections::BTreeMap;

use crate::checks::drain::{CheckContext, missed_mutations};
use crate::checks::impact::backend::Criticality;
use crate::checks::{describe_first_request, describe_rejection, grade_by_frequency, object_ref};
use crate::cluster::objects::Webhook;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::document::phrasing::capitalize;
use crate::document::preflight::OutageEnd;
use crate::document::statement::Statement;
use crate::kubernetes::admission;
use crate::kubernetes::api_extensions::ExtensionKind;
use crate::simulation::eviction::ids::{BackendId, WebhookId};
use crate::simulation::frequency::Frequency;

use super::outage::{BackendOutage, backend_outage, blocks_itself, is_deadlocked};
use super::report::{describe_outage_period, outage_verb, service_name, unserved_finding};

pub(super) fn check_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (backend, hooks) in webhooks_by_backend(context) {
        let Some(outage) = backend_outage(context.trace, backend) else { continue };
        let unserved = UnservedWebhooks { context, backend, hooks, outage }.finding();
        findings.extend(deadlock_finding(context, backend, &unserved));
        findings.push(unserved);
    }
    findings
}

/// Groups the webhooks by backend, because one Service often serves dozens of them.
fn webhooks_by_backend(context: &CheckContext<'_>) -> BTreeMap<BackendId, Vec<WebhookId>> {
    let mut groups: BTreeMap<BackendId, Vec<WebhookId>> = BTreeMap::new();
    for (index, hook) in context.trace.model.webhooks.with_ids() {
        if let Some(backend) = hook.backend {
            groups.entry(backend).or_default().push(index);
        }
    }
    groups
}

/// The webhooks of a backend that has no ready endpoint at some point.
struct UnservedWebhooks<'c, 'a> {
    context: &'c CheckContext<'a>,
    backend: BackendId,
    /// It is never empty.
    hooks: Vec<WebhookId>,
    outage: BackendOutage,
}

impl UnservedWebhooks<'_, '_> {
    fn finding(&self) -> Finding {
        let Self { context, backend, .. } = *self;
        let webhooks = &context.trace.model.webhooks;
        let criticalities = self.hooks.iter().map(|hook| {
            Criticality::of_webhook(context.snapshot, context.install, &webhooks[*hook].configured)
        });
        let caller = (ExtensionKind::Webhook, criticalities.max().unwrap_or(Criticality::Optional));
        let mut finding = unserved_finding(
            context,
            (backend, &self.outage),
            caller,
            self.object(),
            self.message(),
        );
        finding.aliases = self.configurations();

        // With `failurePolicy: Ignore`, nothing is rejected, but a pod may start without its sidecar.
        let mut ignored = self.hooks.clone();
        ignored.retain(|hook| !admission::fails_closed(webhooks[*hook].configured.webhook));
        if finding.severity == Severity::Info
            && let Some(missed) =
                missed_mutations::describe_missed_mutation(context, backend, &ignored)
        {
            let (severity, certainty) = (Severity::AtRisk, Certainty::Possible);
            return Finding { severity, certainty, ..finding.with_consequence(missed) };
        }
        let rejecting = self.rejecting_webhooks();
        if !rejecting.is_empty() {
            let request =
                describe_first_request(&admission::affected_requests(context.snapshot, &rejecting));
            finding.consequence =
                format!("while it is down, the API server rejects requests to {request}");
        }
        finding.with_statement(self.statement())
    }

    /// Returns the webhooks with `failurePolicy: Fail`.
    fn rejecting_webhooks(&self) -> Vec<&Webhook> {
        let webhooks = &self.context.trace.model.webhooks;
        let all = self.hooks.iter().map(|hook| webhooks[*hook].configured.webhook);
        all.filter(|webhook| admission::fails_closed(webhook)).collect()
    }

    /// Returns the configuration of each webhook.
    fn configurations(&self) -> Vec<ObjectRef> {
        let webhooks = &self.context.trace.model.webhooks;
        let all = self.hooks.iter().map(|hook| &webhooks[*hook].configured);
        all.map(|hook| object_ref(hook.configuration_kind(), "", &hook.configuration.metadata.name))
            .collect()
    }

    fn object(&self) -> ObjectRef {
        let model = &self.context.trace.model;
        // A webhook that is called by its URL has no Service.
        if model.webhooks[self.hooks[0]].url.is_some() {
            return self.configurations().swap_remove(0);
        }
        let service = &model.backends[self.backend];
        object_ref("Service", &service.namespace, &service.name)
    }

    fn certainty(&self) -> Certainty {
        match self.outage.any_downtime {
            Frequency::Always => Certainty::Certain,
            _ => Certainty::Possible,
        }
    }

    fn was_down_already(&self) -> bool {
        self.outage.until == OutageEnd::Already
    }

    /// Says what a user notices: the requests that are rejected.
    fn statement(&self) -> Option<Statement> {
        if self.was_down_already() {
            return None;
        }
        let (snapshot, webhooks) = (self.context.snapshot, self.rejecting_webhooks());
        let period = describe_outage_period(self.context, &self.outage);
        describe_rejection(snapshot, &webhooks, self.certainty(), &period)
    }

    fn message(&self) -> String {
        let context = self.context;
        if let Some(failure) = &context.trace.model.backends[self.backend].failure {
            return format!("already before the drain, {failure}");
        }

        let period = describe_outage_period(context, &self.outage);
        let cause = self.describe_missing_endpoint();
        match admission::pod_creation_outage_scope(context.snapshot, &self.rejecting_webhooks()) {
            Some(place) if !self.was_down_already() => {
                let rejects = match self.certainty() {
                    Certainty::Certain => "rejects",
                    Certainty::Possible => "may reject",
                };
                let cause = capitalize(&cause);
                format!("the API server {rejects} new pods{place} {period}. {cause} until then")
            }
            _ => format!("{cause} {period}"),
        }
    }

    fn describe_missing_endpoint(&self) -> String {
        let mut configurations = self.configurations();
        // A chart often gives its mutating and its validating configuration the same name.
        configurations.dedup_by(|one, other| one.name == other.name);
        let subject = match configurations.as_slice() {
            [one] => format!("webhook {}", one.name),
            _ => {
                format!("the webhooks of {}", self.context.trace.model.backends[self.backend].name)
            }
        };
        let has = outage_verb(&self.outage, configurations.len() > 1);
        format!("{subject} {has} no ready endpoint")
    }
}

/// Reports an outage that rejects the very pod that would end it.
fn deadlock_finding(
    context: &CheckContext<'_>,
    backend: BackendId,
    unserved: &Finding,
) -> Option<Finding> {
    let trace = context.trace;
    let frequency = trace.frequency(|end| is_deadlocked(trace, end, backend));
    let (if_certain, if_possible) = (unserved.severity, unserved.severity.min(Severity::AtRisk));
    let (severity, certainty) = grade_by_frequency(frequency, if_certain, if_possible)?;

    let problem = if trace.final_states.iter().any(|end| blocks_itself(trace, end, backend)) {
        "rejects its own replacement"
    } else {
        "and another one reject each other's pods"
    };
    let service = service_name(context, backend);
    Some(Finding {
        code: Code::WebhookDeadlock,
        severity,
        certainty,
        message: format!("the webhook of {service} {problem}, so it stays down"),
        statement: None,
        ..unserved.clone()
    })
}
