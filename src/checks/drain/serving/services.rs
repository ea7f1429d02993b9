//! Reports `apiservice-unserved`, `conversion-webhook-unserved` and `service-unserved` for
//! Services that lose their endpoints.

use std::collections::BTreeMap;

use crate::checks::drain::CheckContext;
use crate::checks::impact::backend::{Criticality, caller_ref};
use crate::checks::{join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::preflight::OutageEnd;
use crate::kubernetes::api_extensions::ExtensionKind;
use crate::simulation::eviction::ids::BackendId;

use super::outage::backend_outage;
use super::report::{
    add_endpoint_remedy, describe_endpoints, describe_outage_period, outage_verb, unserved_finding,
};

/// Reports aggregated APIs that lose their endpoints.
pub(super) fn check_api_services(context: &CheckContext<'_>) -> Vec<Finding> {
    let apis = context.trace.model.apis.iter();
    let named = apis.map(|(api, backend)| (*backend, api.metadata.name.clone()));
    findings_by_service(
        context,
        named,
        ExtensionKind::ApiService,
        ["the aggregated API", "the aggregated APIs"],
    )
}

/// Reports conversion webhooks that lose their endpoints.
pub(super) fn check_conversion_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let definitions = context.trace.model.conversions.iter();
    let named =
        definitions.map(|(definition, backend)| (*backend, definition.metadata.name.clone()));
    let subject = ["the conversion webhook of", "the conversion webhooks of"];
    findings_by_service(context, named, ExtensionKind::Conversion, subject)
}

/// Builds one finding per unavailable Service, naming everything that it serves. `subject` holds
/// the singular and plural description of those objects.
fn findings_by_service(
    context: &CheckContext<'_>,
    named: impl Iterator<Item = (BackendId, String)>,
    kind: ExtensionKind,
    subject: [&str; 2],
) -> Vec<Finding> {
    let mut groups: BTreeMap<BackendId, Vec<String>> = BTreeMap::new();
    for (backend, name) in named {
        groups.entry(backend).or_default().push(name);
    }

    let mut findings = Vec::new();
    for (backend, names) in groups {
        let Some(outage) = backend_outage(context.trace, backend) else { continue };
        let entry = &context.trace.model.backends[backend];
        let criticality =
            Criticality::of_api(context.snapshot, context.install, (&entry.namespace, &entry.name));
        let several = names.len() > 1;
        let message = format!(
            "{} {} {} no ready endpoint {}",
            subject[usize::from(several)],
            join_names(&names),
            outage_verb(&outage, several),
            describe_outage_period(context, &outage)
        );
        let object = object_ref("Service", &entry.namespace, &entry.name);
        let finding =
            unserved_finding(context, (backend, &outage), (kind, criticality), object, message);
        let aliases = names.iter().map(|name| caller_ref(kind, name, None)).collect();
        findings.push(Finding { aliases, ..finding });
    }
    findings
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
