//! Extensions that the API server calls: admission webhooks, aggregated APIs and CRD conversion
//! webhooks.

use super::slim::slim;
use super::{Condition, LabelSelector, Meta, Present};

slim! {
    /// A mutating or validating webhook configuration.
    struct WebhookConfiguration {
        metadata: Meta,
        webhooks: Vec<Webhook>,
    }

    /// An admission webhook.
    struct Webhook {
        name: String,
        client_config: WebhookClientConfig,
        /// The operations and resources that it intercepts.
        rules: Vec<WebhookRule>,
        /// `Fail` (also when absent) or `Ignore`.
        failure_policy: Option<String>,
        /// Restricts the webhook to matching namespaces.
        namespace_selector: Option<LabelSelector>,
        /// Restricts the webhook to matching objects.
        object_selector: Option<LabelSelector>,
        /// CEL conditions.
        match_conditions: Vec<MatchCondition>,
        /// `Equivalent` (also when absent) or `Exact`.
        match_policy: Option<String>,
        /// Timeout of a call; absent means 10.
        timeout_seconds: Option<i64>,
    }

    /// A CEL condition on a webhook.
    struct MatchCondition {
        name: String,
        expression: String,
    }

    /// The address of a webhook.
    struct WebhookClientConfig {
        /// Set for a webhook behind a Service.
        service: Option<ServiceReference>,
        /// Set for a webhook that is called by URL: its scheme, host and port.
        url via UrlOrigin: Option<String>,
    }

    /// A reference to a Service.
    struct ServiceReference {
        namespace: String,
        name: String,
        /// Port; absent means 443.
        port: Option<i64>,
    }

    /// The operations and resources that a webhook or an admission policy applies to.
    struct WebhookRule {
        /// `CREATE`, `UPDATE`, `DELETE`, `CONNECT` or `*`.
        operations: Vec<String>,
        /// API groups, or `*`.
        api_groups: Vec<String>,
        /// API versions, or `*`.
        api_versions: Vec<String>,
        /// Resources, such as `pods`, `pods/status`, `*/*`.
        resources: Vec<String>,
        /// `Cluster`, `Namespaced` or `*` (also when absent).
        scope: Option<String>,
    }

    /// An APIService, which registers an aggregated API.
    struct ApiService {
        metadata: Meta,
        spec: ApiServiceSpec,
        status: ApiServiceStatus,
    }

    /// The spec of an APIService.
    struct ApiServiceSpec {
        group: String,
        version: String,
        /// The backing Service; absent if the API server serves the group itself.
        service: Option<ServiceReference>,
    }

    /// The status of an APIService.
    struct ApiServiceStatus {
        /// Conditions, including `Available`.
        conditions: Vec<Condition>,
    }

    /// A custom resource definition.
    struct CustomResourceDefinition {
        metadata: Meta,
        spec: CustomResourceDefinitionSpec,
    }

    /// The spec of a CRD.
    struct CustomResourceDefinitionSpec {
        /// API group.
        group: String,
        names: CustomResourceNames,
        versions: Vec<CustomResourceVersion>,
        /// How objects are converted between versions.
        conversion: CustomResourceConversion,
    }

    /// Names of a custom resource.
    struct CustomResourceNames {
        /// Plural, as in a URL.
        plural: String,
        kind: String,
    }

    /// A version of a custom resource.
    struct CustomResourceVersion {
        name: String,
        served: bool,
        /// Whether this is the storage version.
        storage: bool,
        subresources: CustomResourceSubresources,
    }

    /// Subresources of a version.
    struct CustomResourceSubresources {
        scale: Option<Present>,
    }

    /// How custom objects are converted.
    struct CustomResourceConversion {
        /// `None` or `Webhook`.
        strategy: String,
        webhook: Option<ConversionWebhook>,
    }

    /// A conversion webhook.
    struct ConversionWebhook {
        client_config: WebhookClientConfig,
    }
}

impl CustomResourceDefinition {
    /// Returns the Service of its conversion webhook. With one version, that is never called
    /// (`k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go`).
    pub(crate) fn conversion_service(&self) -> Option<&ServiceReference> {
        let conversion = &self.spec.conversion;
        if conversion.strategy != "Webhook" || self.spec.versions.len() == 1 {
            return None;
        }
        conversion.webhook.as_ref()?.client_config.service.as_ref()
    }
}

/// Returns the scheme, host and port of a URL. Its other parts may be secret.
pub(super) fn url_origin(url: &str) -> String {
    let (scheme, rest) = url.split_at(url.find("://").map_or(0, |index| index + "://".len()));
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    format!("{scheme}{}", authority.rsplit('@').next().unwrap_or_default())
}

/// A URL of which only the origin is kept.
#[derive(Debug, serde::Deserialize)]
pub struct UrlOrigin(String);

impl From<UrlOrigin> for Option<String> {
    fn from(url: UrlOrigin) -> Self {
        Some(url_origin(&url.0))
    }
}
