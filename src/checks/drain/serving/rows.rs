//! Builds the table of webhooks, APIs and Services that lose their endpoints.

use std::collections::BTreeMap;

use crate::checks::drain::CheckContext;
use crate::cluster::objects::Webhook;
use crate::document::finding::Certainty;
use crate::document::preflight::{OutageEnd, ServedKind, UnservedRow};
use crate::kubernetes::admission;
use crate::simulation::eviction::ids::BackendId;

use super::outage::backend_outage;
use super::report::service_name;

/// Builds one outage row per webhook configuration, APIService, CRD and Service.
pub(crate) fn outage_rows(context: &CheckContext<'_>) -> Vec<UnservedRow> {
    let model = &context.trace.model;
    let mut configurations: BTreeMap<(&str, bool, BackendId), Vec<&Webhook>> = BTreeMap::new();
    for hook in &model.webhooks {
        if let Some(backend) = hook.backend {
            let name = hook.configured.configuration.metadata.name.as_str();
            let key = (name, hook.configured.mutating, backend);
            configurations.entry(key).or_default().push(hook.configured.webhook);
        }
    }
    let webhooks = configurations.iter().map(|((name, _, backend), webhooks)| {
        let affected = admission::affected_requests(context.snapshot, webhooks);
        let row = outage_row(context, ServedKind::Webhook, name, *backend, affected)?;
        Some(UnservedRow {
            pod_creation_outage: admission::pod_creation_outage_scope(context.snapshot, webhooks),
            ..row
        })
    });
    let apis = model.apis.iter().map(|(api, backend)| {
        let affected = format!("all requests to {}/{}", api.spec.group, api.spec.version);
        outage_row(context, ServedKind::ApiService, &api.metadata.name, *backend, vec![affected])
    });
    let conversions = model.conversions.iter().map(|(definition, backend)| {
        let name = &definition.metadata.name;
        let affected = format!("{name} in other versions than the stored one");
        outage_row(context, ServedKind::Conversion, name, *backend, vec![affected])
    });
    let services = model.plain_services.iter().map(|backend| {
        let name = &model.backends[*backend].name;
        let affected = vec!["connections to the Service".to_owned()];
        outage_row(context, ServedKind::Service, name, *backend, affected)
            .filter(|row| row.until != OutageEnd::Already)
    });
    let mut rows: Vec<UnservedRow> =
        webhooks.chain(apis).chain(conversions).chain(services).flatten().collect();
    rows.sort_by(|a, b| (a.what, &a.name, &a.service).cmp(&(b.what, &b.name, &b.service)));
    rows
}

fn outage_row(
    context: &CheckContext<'_>,
    what: ServedKind,
    name: &str,
    backend: BackendId,
    affected: Vec<String>,
) -> Option<UnservedRow> {
    let outage = backend_outage(context.trace, backend)?;
    let is_service = !context.trace.model.backends[backend].namespace.is_empty();
    Some(UnservedRow {
        what,
        name: name.to_owned(),
        service: is_service.then(|| service_name(context, backend)),
        until: outage.until,
        deadlock: outage.deadlock,
        certainty: outage
            .any_downtime
            .certainty()
            .filter(|_| outage.same_end_in_all_runs)
            .unwrap_or(Certainty::Possible),
        blast: affected,
        pod_creation_outage: None,
    })
}
