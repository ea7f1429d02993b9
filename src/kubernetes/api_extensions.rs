//! Services that the API server calls (admission webhooks, conversion webhooks and aggregated
//! APIs), and the pods behind them.

use crate::cluster::objects::{Pod, ServiceReference};
use crate::cluster::snapshot::{NotRead, Snapshot};

use super::admission;
use super::endpoints::{self, PodRoute, Route};

/// The kind of API server extension.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ExtensionKind {
    /// An admission webhook configuration.
    Webhook,
    /// An aggregated API.
    ApiService,
    /// A custom resource's conversion webhook.
    Conversion,
}

/// An API server extension that is served by a Service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Extension<'a> {
    pub kind: ExtensionKind,
    /// Name of the configuration, APIService or CRD.
    pub name: &'a str,
    /// Namespace and name of the Service.
    pub service: (&'a str, &'a str),
    /// Port of the Service; `None` means 443.
    pub port: Option<i64>,
    /// Whether requests are rejected when the Service has no ready backend.
    pub fails_closed: bool,
}

/// Returns the extension kinds whose objects could not be read.
pub(crate) fn unread_extension_kinds(snapshot: &Snapshot) -> Vec<(ExtensionKind, NotRead)> {
    let webhooks =
        [snapshot.mutating_webhooks.all().err(), snapshot.validating_webhooks.all().err()];
    let mut unread: Vec<(ExtensionKind, NotRead)> =
        webhooks.into_iter().flatten().map(|missing| (ExtensionKind::Webhook, missing)).collect();
    unread.extend(
        snapshot.api_services.all().err().map(|missing| (ExtensionKind::ApiService, missing)),
    );
    unread.extend(
        snapshot.custom_resources.all().err().map(|missing| (ExtensionKind::Conversion, missing)),
    );
    unread
}

/// Returns every extension in the snapshot that is served by a Service, once per Service and port.
pub(crate) fn all_extensions(snapshot: &Snapshot) -> Vec<Extension<'_>> {
    fn new_extension<'a>(
        kind: ExtensionKind,
        name: &'a str,
        service: &'a ServiceReference,
        fails_closed: bool,
    ) -> Extension<'a> {
        Extension {
            kind,
            name,
            service: (&service.namespace, &service.name),
            port: service.port,
            fails_closed,
        }
    }
    let mut extensions = Vec::new();
    for configuration in
        snapshot.mutating_webhooks.loaded().iter().chain(snapshot.validating_webhooks.loaded())
    {
        for webhook in &configuration.webhooks {
            if let Some(service) = &webhook.client_config.service {
                let fails_closed = admission::fails_closed(webhook);
                extensions.push(new_extension(
                    ExtensionKind::Webhook,
                    &configuration.metadata.name,
                    service,
                    fails_closed,
                ));
            }
        }
    }
    for api in snapshot.api_services.loaded() {
        if let Some(service) = &api.spec.service {
            extensions.push(new_extension(
                ExtensionKind::ApiService,
                &api.metadata.name,
                service,
                true,
            ));
        }
    }
    for definition in snapshot.custom_resources.loaded() {
        if let Some(service) = definition.conversion_service() {
            extensions.push(new_extension(
                ExtensionKind::Conversion,
                &definition.metadata.name,
                service,
                true,
            ));
        }
    }
    // The webhooks of one configuration mostly share their Service, which leaves few to sort.
    extensions.dedup();
    // Sort fail-closed webhooks first, so that they are the ones that deduplication keeps.
    extensions.sort_by(|a, b| {
        (a.kind, a.name, a.service, a.port, b.fails_closed).cmp(&(
            b.kind,
            b.name,
            b.service,
            b.port,
            a.fails_closed,
        ))
    });
    extensions.dedup_by(|a, b| {
        (a.kind, a.name, a.service, a.port) == (b.kind, b.name, b.service, b.port)
    });
    extensions
}

/// The backends that currently serve an extension.
#[derive(Clone, Debug)]
pub(crate) enum ExtensionBackends<'a> {
    /// Pods selected by the Service.
    Pods(PodRoute<'a>, Vec<&'a Pod>),
    /// The Service is external, broken or has no selector, so no pods can be identified.
    NotPods,
    /// Objects needed to resolve the Service were not read.
    Unknown(NotRead),
}

/// Returns the pods that currently serve an extension.
pub(crate) fn resolve_backends<'a>(
    snapshot: &'a Snapshot,
    extension: &Extension<'_>,
) -> ExtensionBackends<'a> {
    let (namespace, name) = extension.service;
    match endpoints::resolve_route(snapshot, namespace, name, extension.port) {
        Route::Pods(route) => match snapshot.pods.in_namespace(&route.service().metadata.namespace)
        {
            // A pod on an unreachable node stays Ready until the node controller updates it.
            Ok(pods) => ExtensionBackends::Pods(
                route,
                pods.iter()
                    .filter(|pod| route.is_serving(pod) && snapshot.is_kubelet_responsive(pod))
                    .collect(),
            ),
            Err(missing) => ExtensionBackends::Unknown(missing),
        },
        Route::Slices(_) | Route::External | Route::Broken(_) => ExtensionBackends::NotPods,
        Route::Unknown(missing) => ExtensionBackends::Unknown(missing),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    const CLUSTER: &str = "
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: v}, webhooks: [
  {name: a, failurePolicy: Ignore, clientConfig: {service: {namespace: n, name: s}}},
  {name: b, clientConfig: {service: {namespace: n, name: s}}},
  {name: c, clientConfig: {url: 'https://10.0.0.1'}}]}
---
{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.a}, spec: {service: {namespace: n, name: absent}}}
---
{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.}, spec: {}}
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c.x}, spec: {conversion: {strategy: Webhook, webhook: {clientConfig: {service: {namespace: n, name: s}}}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: s, namespace: n}, spec: {selector: {a: b}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: n, labels: {a: b}}, spec: {nodeName: x}, status: {conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: q, namespace: n, labels: {a: b}}, spec: {nodeName: y}, status: {conditions: [{type: Ready, status: 'False'}]}}
";

    fn describe_backends(snapshot: &Snapshot) -> Vec<String> {
        all_extensions(snapshot)
            .iter()
            .map(|extension| {
                let who = match resolve_backends(snapshot, extension) {
                    ExtensionBackends::Pods(_, pods) => pods
                        .iter()
                        .map(|pod| pod.metadata.name.as_str())
                        .collect::<Vec<_>>()
                        .join(","),
                    ExtensionBackends::NotPods => "elsewhere".to_owned(),
                    ExtensionBackends::Unknown(missing) => format!("unknown {}", missing.kind),
                };
                format!("{:?} {} {} {who}", extension.kind, extension.name, extension.fails_closed)
            })
            .collect()
    }

    #[test]
    fn resolves_backends() {
        assert_eq!(
            describe_backends(&snapshot(CLUSTER)),
            ["Webhook v true p", "ApiService v1.a true elsewhere", "Conversion c.x true p"]
        );
        assert_eq!(
            describe_backends(&snapshot_without(&[Kind::Pod], ""))[..],
            Vec::<String>::new()[..]
        );
    }

    #[test]
    fn unread_kinds_are_reported() {
        let unread = super::unread_extension_kinds(&snapshot_without(&[Kind::ApiService], CLUSTER));
        assert_eq!(unread.len(), 1);
        assert_eq!(unread[0].0, ExtensionKind::ApiService);
        assert!(describe_backends(&snapshot_without(&[Kind::Service], ""))[..].is_empty());
    }
}
