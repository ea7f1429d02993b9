//! Collects webhooks, aggregated APIs and Services, and the pods behind them.

use std::collections::BTreeSet;

use foldhash::HashMap;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{ApiService, CustomResourceDefinition, Pod};
use crate::cluster::snapshot::Scope;
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::admission::{self, WebhookTarget};
use crate::kubernetes::endpoints::{self, PodRoute, Route};
use crate::kubernetes::host_ports;
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::webhook_failures::{self, CallFailure};
use crate::kubernetes::workloads::stateful_set::IDENTITY_LABELS;

use super::super::ids::{BackendId, WebhookId};
use super::{Backend, Candidate, DrainScope, Gaps, IdVec, ModelWebhook, OwnerPass};

/// The model pass that collects the services that the API server calls, and their endpoints.
pub(super) struct BackendPass<'p, 'a> {
    scope: &'p DrainScope<'a>,
    owners: &'p OwnerPass<'p, 'a>,
    pub backends: IdVec<BackendId, Backend<'a>>,
    pub webhooks: IdVec<WebhookId, ModelWebhook<'a>>,
    pub apis: Vec<(&'a ApiService, BackendId)>,
    pub conversions: Vec<(&'a CustomResourceDefinition, BackendId)>,
    pub plain_services: Vec<BackendId>,
    pub gaps: Gaps,
}

impl<'p, 'a> BackendPass<'p, 'a> {
    pub(super) fn collect(scope: &'p DrainScope<'a>, owners: &'p OwnerPass<'p, 'a>) -> Self {
        let (backends, webhooks, apis, conversions, plain_services, gaps) = Default::default();
        let mut serving =
            Self { scope, owners, backends, webhooks, apis, conversions, plain_services, gaps };
        if scope.removes_anything() {
            serving.gather_webhooks();
            serving.gather_apis();
        }
        serving.gather_plain_services();
        serving
    }

    fn gather_webhooks(&mut self) {
        let (configured, missing) = admission::all_webhooks(self.scope.snapshot);
        for missing in missing {
            self.gaps
                .insert(Gap::unread("which admission webhooks there are", &missing).decisive());
        }
        for configured in configured {
            let webhook = configured.webhook;
            if admission::fails_closed(webhook)
                && webhook.namespace_selector.as_ref().is_some_and(admission::needs_labels)
                && let Err(missing) = self.scope.snapshot.namespaces.all()
            {
                self.gaps.insert(
                    Gap::unread(
                        format!("in which namespaces webhook {} is called", webhook.name),
                        &missing,
                    )
                    .decisive(),
                );
            }
            let (backend, url) = match admission::webhook_target(&configured.webhook.client_config)
            {
                WebhookTarget::Service { namespace, name, port } => {
                    let failure = webhook_failures::of_webhook(self.scope.snapshot, webhook);
                    let backend = self.service_backend(namespace, name, port, failure);
                    // Unknown endpoints do not matter if the webhook fails open, or only matches
                    // resources that a drain does not touch.
                    if admission::fails_closed(webhook) && admission::affects_drains(webhook) {
                        self.record_backend_gap(backend);
                    }
                    (Some(backend), None)
                }
                WebhookTarget::Url { url, host } => {
                    (self.url_backend(url, &host), Some(url.to_owned()))
                }
                WebhookTarget::Broken => (None, None),
            };
            self.webhooks.add(ModelWebhook { configured, backend, url });
        }
    }

    /// Adds a backend for a webhook URL that a candidate serves, through its pod IP or through a
    /// host port on its node. The backend has no controllers, because a replacement on another node
    /// gets a different address.
    fn url_backend(&mut self, url: &str, host: &str) -> Option<BackendId> {
        let port =
            url.parse::<http::Uri>().ok().and_then(|parsed| parsed.port_u16()).unwrap_or(443);
        let candidates =
            self.scope.candidates.ids_where(|candidate| self.serves_address(candidate, host, port));
        if candidates.is_empty() {
            return None;
        }
        Some(self.backends.add(Backend { name: url.to_owned(), candidates, ..Backend::default() }))
    }

    /// Returns whether a Ready pod that may be removed serves `host:port`.
    fn serves_address(&self, candidate: &Candidate<'_>, host: &str, port: u16) -> bool {
        let (pod, node) = (candidate.pod, self.scope.placement.node(candidate.node).node());
        if !self.scope.may_be_removed(candidate) || !pod.is_ready() {
            return false;
        }
        let mut addresses = node.status.addresses.iter();
        let is_node =
            node.metadata.name == host || addresses.any(|address| address.address == host);
        let mut ports = host_ports::bound_ports(&pod.spec).into_iter();
        !pod.spec.host_network && pod.status.pod_ip == host
            || is_node && ports.any(|bound| bound.port == port && bound.protocol == "TCP")
    }

    fn gather_apis(&mut self) {
        match self.scope.snapshot.api_services.all() {
            Ok(apis) => {
                for api in apis {
                    if let Some(service) = &api.spec.service {
                        let backend = self.service_backend(
                            &service.namespace,
                            &service.name,
                            service.port,
                            None,
                        );
                        self.record_backend_gap(backend);
                        self.apis.push((api, backend));
                    }
                }
            }
            Err(missing) => {
                self.gaps
                    .insert(Gap::unread("which aggregated APIs there are", &missing).decisive());
            }
        }
        match self.scope.snapshot.custom_resources.all() {
            Ok(definitions) => {
                for definition in definitions {
                    if let Some(service) = definition.conversion_service() {
                        let backend = self.service_backend(
                            &service.namespace,
                            &service.name,
                            service.port,
                            None,
                        );
                        self.record_backend_gap(backend);
                        self.conversions.push((definition, backend));
                    }
                }
            }
            Err(missing) => {
                self.gaps.insert(
                    Gap::unread("which custom resources have a conversion webhook", &missing)
                        .decisive(),
                );
            }
        }
    }

    /// Returns the backend for a Service port, adding it on first use.
    fn service_backend(
        &mut self,
        namespace: &str,
        name: &str,
        port: Option<i64>,
        failure: Option<CallFailure>,
    ) -> BackendId {
        if let Some(known) = self.backends.find(|backend| {
            backend.namespace == namespace
                && backend.name == name
                && backend.port == port
                && backend.failure == failure
        }) {
            return known;
        }
        let mut backend = Backend {
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            port,
            ..Backend::default()
        };
        if let Some(failure) = failure {
            return self.backends.add(Backend {
                broken: Some(failure.to_string()),
                failure: Some(failure),
                ..backend
            });
        }
        match endpoints::resolve_route(self.scope.snapshot, namespace, name, port) {
            Route::Pods(route) => self.fill_endpoints(&mut backend, &route),
            Route::Slices(ready) => {
                for endpoint in ready {
                    let matching = self.scope.candidates.find(|candidate| {
                        self.scope.may_be_removed(candidate)
                            && endpoints::endpoint_is_pod(endpoint, namespace, candidate.pod)
                    });
                    match matching {
                        Some(candidate) => backend.candidates.push(candidate),
                        None => {
                            backend.others.push(endpoint.node_name.as_deref().unwrap_or_default())
                        }
                    }
                }
            }
            // A drain cannot remove an external endpoint.
            Route::External => backend.others.push(""),
            Route::Broken(why) => backend.broken = Some(why),
            Route::Unknown(missing) => backend.unknown = Some(missing),
        }
        self.backends.add(backend)
    }

    /// Records a gap if the endpoints of a backend that the drain depends on are unknown.
    fn record_backend_gap(&mut self, backend: BackendId) {
        let Backend { namespace, name, unknown, .. } = &self.backends[backend];
        if let Some(missing) = unknown {
            let gap =
                Gap::unread(format!("who answers behind Service {namespace}/{name}"), missing)
                    .with_class(GapClass::Webhooks);
            // An unread Service can only select pods in its own namespace, but unread
            // EndpointSlices can point anywhere.
            let may_be_endpoint = |candidate: &Candidate<'_>| {
                self.scope.may_be_removed(candidate)
                    && candidate.pod.metadata.namespace == *namespace
            };
            let decisive = missing.kind == Kind::EndpointSlice
                || self.scope.candidates.iter().any(may_be_endpoint);
            self.gaps.insert(if decisive { gap.decisive() } else { gap });
        }
    }

    /// Fills in the backend's endpoints, and the controllers whose replacements become endpoints.
    fn fill_endpoints(&self, backend: &mut Backend<'a>, route: &PodRoute<'a>) {
        if let Err(missing) =
            self.scope.snapshot.pods.covered(&Scope::Namespace(backend.namespace.clone()))
        {
            backend.unknown = Some(missing);
            return;
        }
        for pod in
            self.scope.baseline.endpoint_pods(route).iter().map(|pod| self.scope.baseline.pod(*pod))
        {
            match self.scope.removable_candidate(pod) {
                Some(candidate) => backend.candidates.push(candidate),
                // Pods on an unreachable node do not serve, although they stay Ready until the node
                // controller updates them.
                None if !self.scope.baseline.is_kubelet_reachable(pod) => {}
                None => backend.others.push(pod.node().unwrap_or_default()),
            }
        }
        let evicted: Vec<&Pod> =
            backend.candidates.iter().map(|id| self.scope.candidates[*id].pod).collect();
        let selects = |template: IncomingPod<'_>| {
            route.selects(template.namespace, template.labels, template.spec)
                || evicted.iter().any(|pod| self.passes_its_identity_to(pod, route, template))
        };
        backend.controllers = self
            .owners
            .controllers
            .ids_where(|controller| controller.template.is_some_and(selects));
    }

    /// Returns whether a Service selects a StatefulSet's pod by its identity, and that pod is the only
    /// one that the template replaces.
    fn passes_its_identity_to(
        &self,
        pod: &Pod,
        route: &PodRoute<'_>,
        template: IncomingPod<'_>,
    ) -> bool {
        let mut keys = route.service().spec.selector.keys();
        if !keys.any(|key| IDENTITY_LABELS.contains(&key.as_str())) {
            return false;
        }
        let owner = |pod: &Pod| pod.metadata.controller().map(|owner| owner.name.clone());
        let mut candidates = self.scope.candidates.iter().map(|candidate| candidate.pod);
        let has_sibling =
            candidates.any(|other| other.key() != pod.key() && owner(other) == owner(pod));
        let mut labels =
            template.labels.iter().filter(|(key, _)| key.as_str() != "controller-revision-hash");
        pod.metadata.namespace == template.namespace
            && !has_sibling
            && labels.all(|(key, value)| pod.metadata.labels.get(key) == Some(value))
    }

    fn gather_plain_services(&mut self) {
        let namespaces: BTreeSet<&str> = self
            .scope
            .candidates
            .iter()
            .filter(|candidate| self.scope.may_be_removed(candidate))
            .map(|candidate| candidate.pod.metadata.namespace.as_str())
            .collect();
        let mut by_namespace: HashMap<&str, Vec<&Pod>> = HashMap::default();
        for Candidate { pod, .. } in self.scope.candidates.iter() {
            by_namespace.entry(&pod.metadata.namespace).or_default().push(pod);
        }
        let mut wanted = Vec::new();
        for namespace in namespaces {
            let pods = by_namespace.remove(namespace).unwrap_or_default();
            // Ordinary Services only produce informational findings, so unread ones are no gap.
            let Ok(services) = self.scope.snapshot.services.in_namespace(namespace) else {
                continue;
            };
            for service in services {
                if let Some(route) = PodRoute::for_service(service).next()
                    && pods.iter().any(|pod| route.is_serving(pod))
                {
                    wanted.push((
                        service.metadata.namespace.to_string(),
                        service.metadata.name.clone(),
                        route,
                    ));
                }
            }
        }
        for (namespace, name, route) in wanted {
            let mut backend =
                Backend { namespace, name, port: Some(route.port().port), ..Backend::default() };
            self.fill_endpoints(&mut backend, &route);
            let backend = self.backends.add(backend);
            self.plain_services.push(backend);
        }
    }
}
