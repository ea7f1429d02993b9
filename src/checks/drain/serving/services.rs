//! Reports `apiservice-unserved`, `conversion-webhook-unserved` and `service-unserved` for
//! Services that lose their endpoints.

use std::collections::BTreeMap;

use crate::checks::drain::CheckContext;
use crate::checks::impact::backend::Criticality;
use crate::checks::{join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::preflight::OutageEnd;
use crate::simulation::eviction::ids::BackendId;

use super::outage::{BackendOutage, backend_outage};
use super::report::{
    add_endpoint_remedy, describe_endpoints, describe_outage_period, first_removed_endpoint_node,
    grade_outage, outage_verb,
};

/// Reports aggregated APIs that lose their endpoints.
pub(super) fn check_api_services(context: &CheckContext<'_>) -> Vec<Finding> {
    let apis = context.trace.model.apis.iter();
    findings_by_service(
        context,
        apis.map(|(api, backend)| (*backend, api.metadata.name.clone())),
        Code::ApiServiceUnserved,
        ["the aggregated API", "the aggregated APIs"],
        "requests to it get 503, discovery reports errors, and namespaces cannot finish \
            terminating",
    )
}

/// Reports conversion webhooks that lose their endpoints.
pub(super) fn check_conversion_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let definitions = context.trace.model.conversions.iter();
    findings_by_service(
        context,
        definitions.map(|(definition, backend)| (*backend, definition.metadata.name.clone())),
        Code::ConversionWebhookUnserved,
        ["the conversion webhook of", "the conversion webhooks of"],
        "objects stored in another version can be neither read nor written",
    )
}

/// Builds one finding per unavailable Service, naming everything that it serves. `subject` holds
/// the singular and plural description of those objects.
fn findings_by_service(
    context: &CheckContext<'_>,
    named: impl Iterator<Item = (BackendId, String)>,
    code: Code,
    subject: [&str; 2],
    consequence: &str,
) -> Vec<Finding> {
    let mut groups: BTreeMap<BackendId, Vec<String>> = BTreeMap::new();
    for (backend, name) in named {
        groups.entry(backend).or_default().push(name);
    }
    let findings = groups.iter().filter_map(|(backend, names)| {
        let outage = backend_outage(context.trace, *backend)?;
        Some(outage_finding(context, *backend, &outage, code, names, subject, consequence))
    });
    findings.collect()
}

fn outage_finding(
    context: &CheckContext<'_>,
    backend: BackendId,
    outage: &BackendOutage,
    code: Code,
    names: &[String],
    subject: [&str; 2],
    consequence: &str,
) -> Finding {
    let entry = &context.trace.model.backends[backend];
    let criticality =
        Criticality::of_api(context.snapshot, context.install, (&entry.namespace, &entry.name));
    let grade = grade_outage(context, backend, outage, criticality);
    let several = names.len() > 1;
    let subject = subject[usize::from(several)];
    let mut finding = grade
        .finding(
            code,
            object_ref("Service", &entry.namespace, &entry.name),
            format!(
                "{subject} {} {} no ready endpoint {}",
                join_names(names),
                outage_verb(outage, several),
                describe_outage_period(context, outage)
            ),
        )
        .with_evidence(describe_endpoints(context, backend))
        .with_consequence(consequence.to_owned())
        .with_remedy(add_endpoint_remedy(context, backend));
    let kind =
        if code == Code::ApiServiceUnserved { "APIService" } else { "CustomResourceDefinition" };
    finding.aliases = names.iter().map(|name| object_ref(kind, "", name)).collect();
    finding.node = first_removed_endpoint_node(context, backend);
    finding
}

/// Reports ordinary Services that lose their endpoints. These findings are informational.
pub(super) fn check_services(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut findings = Vec::new();
    for backend in trace.model.plain_services.iter().copied() {
        let Some(outage) =
            backend_outage(trace, backend).filter(|outage| outage.until != OutageEnd::Already)
        else {
            continue;
        };
        let entry = &trace.model.backends[backend];
        let finding = new_finding(
            Code::ServiceUnserved,
            Severity::Info,
            outage.any_downtime.certainty().unwrap_or(Certainty::Possible),
            object_ref("Service", &entry.namespace, &entry.name),
            format!(
                "Service {} {} no ready endpoint {}",
                entry.name,
                outage_verb(&outage, false),
                describe_outage_period(context, &outage)
            ),
        )
        .with_evidence(describe_endpoints(context, backend))
        .with_consequence("connections to it fail until then")
        .with_remedy(add_endpoint_remedy(context, backend));
        findings.push(finding);
    }
    findings
}
