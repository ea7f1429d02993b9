//! Whom the API server calls.

use super::slim::slim;
use super::{Condition, LabelSelector, Meta, Present};

slim! {
    /// A mutating or validating webhook configuration.
    struct WebhookConfiguration {
        metadata: Meta,
        webhooks: Vec<Webhook>,
    }

    /// A webhook.
    struct Webhook {
        name: String,
        /// Where it is called.
        client_config: WebhookClientConfig,
        /// What it is called for.
        rules: Vec<WebhookRule>,
        /// `Fail` (also when absent) or `Ignore`.
        failure_policy: Option<String>,
        /// Namespaces it is called for.
        namespace_selector: Option<LabelSelector>,
        /// Objects it is called for.
        object_selector: Option<LabelSelector>,
        /// CEL conditions.
        match_conditions: Vec<MatchCondition>,
        /// `Equivalent` (also when absent) or `Exact`.
        match_policy: Option<String>,
        /// Seconds that a call may take; absent means 10.
        timeout_seconds: Option<i64>,
    }

    /// A CEL condition on a webhook.
    struct MatchCondition {
        name: String,
        expression: String,
    }

    /// Where a webhook is called.
    struct WebhookClientConfig {
        /// By a Service.
        service: Option<ServiceReference>,
        /// By an address.
        url: Option<String>,
    }

    /// A reference to a Service.
    struct ServiceReference {
        namespace: String,
        name: String,
        /// Port; absent means 443.
        port: Option<i64>,
    }

    /// What a webhook is called for.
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

    /// A registration of an aggregated API.
    struct ApiService {
        metadata: Meta,
        /// What is wanted.
        spec: ApiServiceSpec,
        /// What is there.
        status: ApiServiceStatus,
    }

    /// What is wanted of an aggregated API.
    struct ApiServiceSpec {
        group: String,
        version: String,
        /// Service behind it; absent means the API server itself.
        service: Option<ServiceReference>,
    }

    /// State of an aggregated API.
    struct ApiServiceStatus {
        /// Conditions, `Available` among them.
        conditions: Vec<Condition>,
    }

    /// A custom resource definition.
    struct CustomResourceDefinition {
        metadata: Meta,
        /// What is wanted.
        spec: CustomResourceDefinitionSpec,
    }

    /// What is wanted of a custom resource definition.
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
        /// Whether objects are stored in it.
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
        /// Where it is called.
        client_config: WebhookClientConfig,
    }
}
