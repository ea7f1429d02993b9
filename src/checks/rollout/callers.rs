//! Reports the webhooks and APIs that a change points at a Service without pods, and the objects
//! of an upgrade that need a webhook while the same upgrade takes it down.

use crate::checks::impact::Outage;
use crate::checks::impact::backend::{Criticality, Unserved, caller_ref};
use crate::checks::workload_ref;
use crate::cluster::change_lookups::{Rejection, RejectionCause};
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::Remedy;
use crate::document::gap::Gap;
use crate::kubernetes::admission::{
    self, AdmissionRequest, ConfiguredWebhook, Operation, WebhookMatch,
};
use crate::kubernetes::api_extensions::{self, Extension, ExtensionKind};
use crate::kubernetes::endpoints::{self, Route};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::frequency::Frequency;

use super::{Assessment, LateWrite};

fn service_of<'a>(configured: &ConfiguredWebhook<'a>) -> Option<((&'a str, &'a str), Option<i64>)> {
    let service = configured.webhook.client_config.service.as_ref()?;
    Some(((&service.namespace, &service.name), service.port))
}

impl Assessment<'_> {
    /// Checks each new or changed caller of a Service. `configured` has all callers.
    pub(super) fn add_new_callers(&mut self, configured: &Snapshot, has_operator: bool) {
        let old = api_extensions::all_extensions(self.original);
        for caller in api_extensions::all_extensions(configured) {
            let is_same = |it: &Extension<'_>| {
                (it.kind, it.service, it.port) == (caller.kind, caller.service, caller.port)
            };
            if old.iter().any(is_same) {
                continue;
            }
            let why = match endpoints::resolve_route(
                configured,
                caller.service.0,
                caller.service.1,
                caller.port,
            ) {
                // An operator may create the Service and its pods.
                Route::Broken(_) | Route::Pods(_) if has_operator => continue,
                Route::Broken(why) => why,
                Route::Pods(route) if !selects_any_pod(configured, route) => {
                    format!("Service {} selects no pod", caller.service.1)
                }
                Route::Unknown(missing) => {
                    self.gaps.insert(
                        Gap::unread(format!("which pods serve {}", caller.name), &missing)
                            .decisive(),
                    );
                    continue;
                }
                Route::Pods(_) | Route::Slices(_) | Route::External => continue,
            };
            self.add_broken_caller(configured, &caller, &why);
        }
    }

    fn add_broken_caller(&mut self, configured: &Snapshot, caller: &Extension<'_>, why: &str) {
        let mut webhooks = admission::all_webhooks(configured).0;
        webhooks.retain(|it| service_of(it) == Some((caller.service, caller.port)));
        let criticalities =
            webhooks.iter().map(|it| Criticality::of_webhook(configured, &self.installs, it));
        let of_api = Criticality::of_api(configured, &self.installs, caller.service);
        let criticality = match caller.kind {
            ExtensionKind::Webhook => criticalities.max().unwrap_or(of_api),
            _ => of_api,
        };
        let outage =
            Outage { goes_down: Frequency::Always, stays_down: Frequency::Always, duration: None };
        let object = caller_ref(caller.kind, caller.name, webhooks.first());
        let message =
            format!("{} {} has no endpoint after the change: {why}", object.kind, caller.name);
        let finding = Unserved { kind: caller.kind, criticality, outage }.finding(object, message);
        let remedy = Remedy::new("let it call a port of a Service that selects its pods");
        self.findings.push(finding.with_remedy(remedy));
    }

    /// Reports the first object that Helm writes after the workloads, and whose webhook is down then.
    pub(super) fn add_late_writes(
        &mut self,
        writes: &[LateWrite],
        new_bundles: &[String],
        configured: &Snapshot,
    ) {
        let mut webhooks = admission::all_webhooks(configured).0;
        webhooks.retain(|it| admission::fails_closed(it.webhook));
        for webhook in webhooks {
            let (problem, unless) = if self.may_be_down(&webhook) {
                ("which is down during the upgrade", "Helm writes it while a pod is Ready")
            } else if new_bundles.contains(&webhook.configuration.metadata.name) {
                (
                    "whose caBundle changes",
                    "the running pods have a certificate that the new bundle trusts",
                )
            } else {
                continue;
            };
            let is_new = !admission::all_webhooks(self.original)
                .0
                .iter()
                .any(|it| it.webhook.name == webhook.webhook.name);
            // Helm 3 writes the kinds that it does not know in alphabetical order.
            let precedes = |it: &LateWrite| {
                it.key.kind.as_str() == "Ingress"
                    || it.is_sorted_by_kind && it.key.kind.as_str() < webhook.configuration_kind()
            };
            let mut writes = writes.iter().filter(|it| !is_new || !precedes(it));
            let Some(LateWrite { key, .. }) = writes.find(|it| is_called(configured, &webhook, it))
            else {
                continue;
            };
            let subject = format!("{} {}", key.kind, key.name);
            let why = format!("needs webhook {}, {problem}", webhook.webhook.name);
            let rejection =
                Rejection::new(RejectionCause::WebhookDown, subject, why).unless(unless);
            if !self
                .findings
                .iter()
                .any(|it| it.code == Code::RolloutRejected && it.object == workload_ref(key))
            {
                self.findings.push(self.rejected_change_finding(key, &rejection));
            }
        }
    }

    /// Returns whether a webhook's Service has no endpoint before or during the rollouts.
    fn may_be_down(&self, webhook: &ConfiguredWebhook<'_>) -> bool {
        let Some(((namespace, name), port)) = service_of(webhook) else { return false };
        self.unserved.contains(&(namespace.to_owned(), name.to_owned()))
            || match endpoints::resolve_route(self.snapshot, namespace, name, port) {
                Route::Pods(route) => !self
                    .snapshot
                    .pods
                    .loaded_in_namespace(namespace)
                    .any(|it| route.is_serving(it)),
                Route::Broken(_) => true,
                Route::Slices(_) | Route::External | Route::Unknown(_) => false,
            }
    }
}

/// Returns whether a Service selects an existing pod, or the template of a workload.
fn selects_any_pod(snapshot: &Snapshot, route: endpoints::PodRoute<'_>) -> bool {
    let namespace = route.service().metadata.namespace.as_str();
    let mut keys =
        [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet].into_iter().flat_map(|kind| {
            let metas = snapshot.objects.metas(kind).filter(|it| *it.namespace == namespace);
            metas.map(move |it| WorkloadKey::new(kind.info().kind, namespace, &it.name))
        });
    snapshot
        .pods
        .loaded_in_namespace(namespace)
        .any(|it| route.selects(namespace, &it.metadata.labels, &it.spec))
        || keys.any(|key| {
            workloads::pod_template(snapshot, &key)
                .is_some_and(|it| route.selects(namespace, &it.metadata.labels, &it.spec))
        })
}

fn is_called(snapshot: &Snapshot, configured: &ConfiguredWebhook<'_>, write: &LateWrite) -> bool {
    let (group, version) = write.api_version.split_once('/').unwrap_or(("", &write.api_version));
    let mut definitions = snapshot.custom_resources.loaded().iter().map(|it| &it.spec);
    let definition =
        definitions.find(|it| it.group == group && it.names.kind == write.key.kind.as_str());
    let resource = definition
        .map_or_else(|| guess_plural(write.key.kind.as_str()), |it| it.names.plural.clone());
    let operations = [(Operation::Create, false), (Operation::Update, true)].into_iter();
    let mut operations =
        operations.filter(|(_, exists)| write.exists.is_none_or(|it| it == *exists));
    operations.any(|(operation, _)| {
        // A snapshot does not hold the scope of a definition.
        [Some(write.key.namespace.as_str()), None].into_iter().any(|namespace| {
            let request = AdmissionRequest {
                operation,
                group,
                version,
                resource: &resource,
                subresource: "",
                namespace,
                labels: &write.labels,
            };
            (namespace.is_some() || write.key.kind.as_str().starts_with("Cluster"))
                && admission::matches_request(snapshot, configured.webhook, &request)
                    != WebhookMatch::No
        })
    })
}

/// Follows `UnsafeGuessKindToResource` in `k8s.io/apimachinery/pkg/api/meta/restmapper.go`.
fn guess_plural(kind: &str) -> String {
    let singular = kind.to_lowercase();
    match singular.strip_suffix('y') {
        Some(stem) => format!("{stem}ies"),
        None if singular.ends_with('s') => singular + "es",
        None => singular + "s",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plurals_follow_the_api_machinery() {
        assert_eq!(
            ["Policy", "Ingress", "Widget"].map(guess_plural),
            ["policies", "ingresses", "widgets"]
        );
    }
}
