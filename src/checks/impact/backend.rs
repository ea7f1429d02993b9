//! The rules for a webhook or an aggregated API that loses its endpoints.

use crate::catalog::providers;
use crate::checks::{grade_by_frequency, object_ref};
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity};
use crate::document::harm::{Harm, Importance, NotTolerated};
use crate::gpustack::install::{Install, is_kueue_or_worker_service, is_worker_configuration};
use crate::kubernetes::admission::{self, ConfiguredWebhook};
use crate::kubernetes::api_extensions::{self, ExtensionKind};
use crate::simulation::eviction::ids::BackendId;
use crate::simulation::eviction::model::Model;
use crate::simulation::frequency::Frequency;

use super::{Grade, Outage};

/// How much the API server needs a backend, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Criticality {
    /// Requests succeed without it.
    Optional,
    /// Some requests fail without it.
    Required,
    /// It guards all pods of a namespace, or belongs to GPUStack's worker or Kueue.
    Critical,
}

impl Criticality {
    /// Classifies the Service of an aggregated API or a conversion webhook.
    pub(crate) fn of_api<'i>(
        snapshot: &Snapshot,
        installs: impl IntoIterator<Item = &'i Install<'i>>,
        (namespace, name): (&str, &str),
    ) -> Self {
        let mut installs = installs.into_iter();
        match installs.any(|it| is_kueue_or_worker_service(snapshot, it, namespace, name)) {
            true => Self::Critical,
            false => Self::Required,
        }
    }

    /// Classifies an admission webhook.
    pub(crate) fn of_webhook<'i>(
        snapshot: &Snapshot,
        installs: impl IntoIterator<Item = &'i Install<'i>>,
        configured: &ConfiguredWebhook<'_>,
    ) -> Self {
        let webhook = configured.webhook;
        match &webhook.client_config.service {
            _ if !admission::fails_closed(webhook) => Self::Optional,
            _ if admission::blocks_all_pods(snapshot, webhook) => Self::Critical,
            Some(service) => Self::of_api(snapshot, installs, (&service.namespace, &service.name)),
            None if is_worker_configuration(&configured.configuration.metadata.name) => {
                Self::Critical
            }
            None => Self::Required,
        }
    }

    /// Classifies a backend of a drain or a node failure by its most critical caller. Returns
    /// `None` if the API server does not call it.
    pub(crate) fn in_model(
        model: &Model<'_>,
        install: Option<&Install<'_>>,
        id: BackendId,
    ) -> Option<Self> {
        let (snapshot, backend) = (model.snapshot, &model.backends[id]);
        let hooks = model.webhooks.iter().filter(|hook| hook.backend == Some(id));
        let has_api = model.apis.iter().any(|(_, backend)| *backend == id)
            || model.conversions.iter().any(|(_, backend)| *backend == id);
        let api =
            has_api.then(|| Self::of_api(snapshot, install, (&backend.namespace, &backend.name)));
        hooks.map(|hook| Self::of_webhook(snapshot, install, &hook.configured)).chain(api).max()
    }

    /// Classifies the most critical backend that a pod serves, if it serves any.
    pub(crate) fn of_pod(snapshot: &Snapshot, installs: &[Install<'_>], pod: &Pod) -> Option<Self> {
        let is_served = |namespace: &str, name: &str| {
            snapshot.services.find(namespace, name).is_some_and(|it| providers::selects(it, pod))
        };
        let (webhooks, _) = admission::all_webhooks(snapshot);
        let webhooks = webhooks.iter().filter(|configured| {
            let service = configured.webhook.client_config.service.as_ref();
            service.is_some_and(|service| is_served(&service.namespace, &service.name))
        });
        let apis = api_extensions::all_extensions(snapshot).into_iter().filter(|api| {
            api.kind != ExtensionKind::Webhook && is_served(api.service.0, api.service.1)
        });
        let apis = apis.map(|api| Self::of_api(snapshot, installs, api.service));
        webhooks.map(|webhook| Self::of_webhook(snapshot, installs, webhook)).chain(apis).max()
    }

    pub(crate) fn importance(self) -> Importance {
        match self {
            Self::Optional | Self::Required => Importance::Extension,
            Self::Critical => Importance::Dependency,
        }
    }

    /// Grades an outage of the backend, or returns `None` if it never happens.
    pub(crate) fn grade(self, outage: &Outage) -> Option<Grade> {
        use Severity::{AtRisk, Info, Unsafe};
        let (severity, certainty) = match self {
            Self::Optional => grade_by_frequency(outage.goes_down, Info, Info),
            // Requests fail during the shortest outage, so one that depends on timing counts, too.
            Self::Required => grade_by_frequency(outage.stays_down, Unsafe, AtRisk)
                .or_else(|| grade_by_frequency(outage.goes_down, AtRisk, AtRisk)),
            Self::Critical => grade_by_frequency(outage.goes_down, Unsafe, AtRisk),
        }?;
        Some(Grade { severity, certainty, not_tolerated: Some(NotTolerated::Backend) })
    }
}

/// A webhook, an aggregated API or a conversion webhook that loses its endpoints in any event.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Unserved {
    pub kind: ExtensionKind,
    pub criticality: Criticality,
    pub outage: Outage,
}

impl Unserved {
    /// Builds its finding. The event adds the evidence and the remedy.
    pub(crate) fn finding(self, object: ObjectRef, message: String) -> Finding {
        let Self { kind, criticality, outage } = self;
        let (code, consequence) = match kind {
            ExtensionKind::Webhook if criticality == Criticality::Optional => (
                Code::WebhookUnserved,
                "failurePolicy is Ignore: requests wait for the timeout, then skip this webhook",
            ),
            ExtensionKind::Webhook => {
                (Code::WebhookUnserved, "the API server rejects the requests that need it")
            }
            ExtensionKind::ApiService => (
                Code::ApiServiceUnserved,
                "requests to it get 503, discovery reports errors, and namespaces cannot finish terminating",
            ),
            ExtensionKind::Conversion => (
                Code::ConversionWebhookUnserved,
                "objects stored in another version can be neither read nor written",
            ),
        };
        let grade = criticality.grade(&outage).unwrap_or(Grade::HARMLESS);
        let ends = outage.stays_down == Frequency::Never;
        let harm = Harm::of_outage(criticality.importance(), ends, outage.duration);
        Finding { harm, ..grade.finding(code, object, message).with_consequence(consequence) }
    }
}

/// Returns a caller as an object. A webhook's configuration has one of two kinds.
pub(crate) fn caller_ref(
    kind: ExtensionKind,
    name: &str,
    webhook: Option<&ConfiguredWebhook<'_>>,
) -> ObjectRef {
    let kind = match kind {
        ExtensionKind::Webhook => webhook.map_or("", ConfiguredWebhook::configuration_kind),
        ExtensionKind::ApiService => "APIService",
        ExtensionKind::Conversion => "CustomResourceDefinition",
    };
    object_ref(kind, "", name)
}
