//! Admission webhook matching: which requests a webhook intercepts, and where it is served.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{
    LabelSelector, Namespace, StringMap, Webhook, WebhookClientConfig, WebhookConfiguration,
    WebhookRule,
};
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};

use super::selectors::matches;

/// Label that the API server sets on every namespace to the namespace's name
/// (`pkg/apis/core/v1/defaults.go`, `SetDefaults_Namespace`).
const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// A webhook together with the configuration that defines it.
#[derive(Clone, Copy, Debug)]
pub struct ConfiguredWebhook<'a> {
    /// Whether the configuration is a MutatingWebhookConfiguration.
    pub mutating: bool,
    pub configuration: &'a WebhookConfiguration,
    pub webhook: &'a Webhook,
}

impl ConfiguredWebhook<'_> {
    /// Returns the Kubernetes kind of the configuration.
    pub(crate) fn configuration_kind(&self) -> &'static str {
        if self.mutating {
            "MutatingWebhookConfiguration"
        } else {
            "ValidatingWebhookConfiguration"
        }
    }
}

/// Returns all webhooks in the snapshot, and the configuration lists that could not be read. An
/// unread configuration could reject any request.
pub(crate) fn all_webhooks(snapshot: &Snapshot) -> (Vec<ConfiguredWebhook<'_>>, Vec<NotRead>) {
    let mut webhooks = Vec::new();
    let mut missing = Vec::new();
    for (mutating, listing) in
        [(true, &snapshot.mutating_webhooks), (false, &snapshot.validating_webhooks)]
    {
        missing.extend(listing.all().err());
        for configuration in listing.loaded() {
            webhooks.extend(configuration.webhooks.iter().map(|webhook| ConfiguredWebhook {
                mutating,
                configuration,
                webhook,
            }));
        }
    }
    (webhooks, missing)
}

/// An operation in a webhook rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Operation {
    Create,
    /// `UPDATE`, which includes patches.
    Update,
    Delete,
    /// `CONNECT`, such as `exec` and `proxy`.
    Connect,
}

impl Operation {
    pub(crate) const ALL: &[Self] = &[Self::Create, Self::Update, Self::Delete, Self::Connect];

    /// Returns the operation as it is spelled in a webhook rule.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Create => "CREATE",
            Self::Update => "UPDATE",
            Self::Delete => "DELETE",
            Self::Connect => "CONNECT",
        }
    }
}

/// The attributes of an API request that admission webhooks match on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AdmissionRequest<'a> {
    pub operation: Operation,
    /// API group; empty for the core group.
    pub group: &'a str,
    pub version: &'a str,
    /// Plural resource name.
    pub resource: &'a str,
    /// Subresource; empty for the object itself.
    pub subresource: &'a str,
    /// Namespace; `None` for cluster-scoped objects, the object's own name for Namespaces.
    pub namespace: Option<&'a str>,
    /// Labels of the object in the request body. An Eviction has none.
    pub labels: &'a StringMap,
}

impl<'a> AdmissionRequest<'a> {
    /// Builds a request for a pod or one of its subresources.
    pub(crate) fn for_pod(
        operation: Operation,
        subresource: &'a str,
        namespace: &'a str,
        labels: &'a StringMap,
    ) -> Self {
        Self {
            operation,
            group: "",
            version: "v1",
            resource: "pods",
            subresource,
            namespace: Some(namespace),
            labels,
        }
    }
}

/// Whether the API server calls a webhook for a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WebhookMatch {
    Yes,
    No,
    /// The result depends on `matchConditions`, which are not evaluated. Holds the explanation.
    Possibly(String),
    /// The result depends on objects that were not read.
    Unknown(NotRead),
}

/// Returns whether the API server calls the webhook for the request
/// (`k8s.io/apiserver/pkg/admission/plugin/webhook/generic/webhook.go`, `ShouldCallHook`).
///
/// With `matchPolicy: Equivalent`, all versions of a resource match. Equivalence across API groups,
/// which only applies to events, is not modeled.
pub(crate) fn matches_request(
    snapshot: &Snapshot,
    webhook: &Webhook,
    request: &AdmissionRequest<'_>,
) -> WebhookMatch {
    if is_exempt(request)
        || !webhook
            .rules
            .iter()
            .any(|rule| rule_matches(rule, request, requires_exact_version(webhook)))
    {
        return WebhookMatch::No;
    }
    // An empty selector matches even without an object. Any other selector is matched against the
    // object's labels (`predicates/object/matcher.go`).
    if webhook.object_selector.as_ref().is_some_and(|selector| !matches(selector, request.labels)) {
        return WebhookMatch::No;
    }
    match namespace_matches(snapshot, webhook.namespace_selector.as_ref(), request) {
        Ok(false) => return WebhookMatch::No,
        Err(missing) => return WebhookMatch::Unknown(missing),
        Ok(true) => {}
    }
    match webhook.match_conditions.as_slice() {
        [] => WebhookMatch::Yes,
        conditions => {
            let names: Vec<&str> =
                conditions.iter().map(|condition| condition.name.as_str()).collect();
            WebhookMatch::Possibly(format!(
                "its matchConditions ({}) are not evaluated here",
                names.join(", ")
            ))
        }
    }
}

/// Returns whether the request is for admission configuration. The API server never sends those to
/// webhooks, so that a broken webhook can be repaired (`predicates/rules/rules.go`).
fn is_exempt(request: &AdmissionRequest<'_>) -> bool {
    request.group == "admissionregistration.k8s.io"
        && matches!(
            request.resource,
            "mutatingwebhookconfigurations"
                | "validatingwebhookconfigurations"
                | "mutatingadmissionpolicies"
                | "mutatingadmissionpolicybindings"
                | "validatingadmissionpolicies"
                | "validatingadmissionpolicybindings"
        )
}

fn requires_exact_version(webhook: &Webhook) -> bool {
    webhook.match_policy.as_deref() == Some("Exact")
}

/// Returns whether a rule matches the request
/// (`k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/rules/rules.go`).
fn rule_matches(rule: &WebhookRule, request: &AdmissionRequest<'_>, exact_version: bool) -> bool {
    let listed =
        |items: &[String], wanted: &str| items.iter().any(|item| item == "*" || item == wanted);
    // Most rules are for another group.
    if !listed(&rule.api_groups, request.group) {
        return false;
    }
    let scope = match rule.scope.as_deref() {
        None | Some("" | "*") => true,
        Some("Namespaced") => !is_cluster_scoped(request),
        Some("Cluster") => is_cluster_scoped(request),
        Some(_) => false,
    };
    scope
        && listed(&rule.operations, request.operation.as_str())
        // A rule without versions matches nothing, even with `matchPolicy: Equivalent`.
        && (listed(&rule.api_versions, request.version) || !exact_version && !rule.api_versions.is_empty())
        && rule.resources.iter().any(|item| {
            let (resource, subresource) = item.split_once('/').unwrap_or((item, ""));
            (resource == "*" || resource == request.resource) && (subresource == "*" || subresource == request.subresource)
        })
}

fn is_cluster_scoped(request: &AdmissionRequest<'_>) -> bool {
    request.namespace.is_none_or(str::is_empty)
        || request.group.is_empty() && request.resource == "namespaces"
}

/// Returns whether the namespace selector matches the request
/// (`k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/namespace/matcher.go`).
fn namespace_matches(
    snapshot: &Snapshot,
    selector: Option<&LabelSelector>,
    request: &AdmissionRequest<'_>,
) -> Result<bool, NotRead> {
    let Some(selector) = selector.filter(|selector| !is_empty_selector(selector)) else {
        return Ok(true);
    };
    let name = request.namespace.unwrap_or_default();
    if request.resource == "namespaces" {
        // Use the labels in the request, because the stored namespace is outdated or does not exist
        // yet. A DELETE has no body, so it uses the stored labels.
        if request.subresource.is_empty()
            && matches!(request.operation, Operation::Create | Operation::Update)
        {
            return Ok(matches(selector, request.labels));
        }
    } else if name.is_empty() {
        // The namespace selector never exempts other cluster-scoped objects.
        return Ok(true);
    }
    selects_namespace(snapshot, selector, name)
}

/// Returns whether a namespace selector uses any label other than the namespace's name.
pub(crate) fn needs_labels(selector: &LabelSelector) -> bool {
    let expressions = selector.match_expressions.iter().map(|requirement| &requirement.key);
    let mut keys = selector.match_labels.iter().map(|(key, _)| key.as_str());
    keys.any(|key| key != NAMESPACE_NAME_LABEL)
        || expressions.into_iter().any(|key| key != NAMESPACE_NAME_LABEL)
}

/// Returns whether a selector matches a namespace. Requirements on the name label are evaluated
/// even if the namespace was not read.
fn selects_namespace(
    snapshot: &Snapshot,
    selector: &LabelSelector,
    name: &str,
) -> Result<bool, NotRead> {
    let missing = match snapshot.namespaces.get("", name) {
        Ok(Some(namespace)) => return Ok(matches(selector, &namespace_labels(namespace))),
        Ok(None) => NotRead {
            kind: Kind::Namespace,
            scope: Scope::Cluster,
            reason: NotReadReason::Failed(format!("namespace {name} is not among them")),
        },
        Err(missing) => missing,
    };
    let known_labels = StringMap::from([(NAMESPACE_NAME_LABEL, name)]);
    let mut decided = true;
    let mut may_match = |part: &LabelSelector, key: &str| {
        decided &= key == NAMESPACE_NAME_LABEL;
        key != NAMESPACE_NAME_LABEL || matches(part, &known_labels)
    };
    let labels_match = selector.match_labels.iter().all(|(key, value)| {
        may_match(
            &LabelSelector {
                match_labels: StringMap::from([(key.clone(), value.clone())]),
                ..LabelSelector::default()
            },
            key,
        )
    });
    let all_match = labels_match
        && selector.match_expressions.iter().all(|requirement| {
            may_match(
                &LabelSelector {
                    match_expressions: vec![requirement.clone()],
                    ..LabelSelector::default()
                },
                &requirement.key,
            )
        });
    match (all_match, decided) {
        (false, _) => Ok(false),
        (true, true) => Ok(true),
        (true, false) => Err(missing),
    }
}

/// Returns a namespace's labels, including the automatic name label.
fn namespace_labels(namespace: &Namespace) -> StringMap {
    let mut labels = (*namespace.metadata.labels).clone();
    labels.insert(NAMESPACE_NAME_LABEL.into(), namespace.metadata.name.as_str().into());
    labels
}

fn is_empty_selector(selector: &LabelSelector) -> bool {
    selector.match_labels.is_empty() && selector.match_expressions.is_empty()
}

/// Returns whether a failed call rejects the request. `failurePolicy` defaults to `Fail`.
pub(crate) fn fails_closed(webhook: &Webhook) -> bool {
    webhook.failure_policy.as_deref() != Some("Ignore")
}

/// API groups that kubectl and the controllers write to during a drain.
const DRAIN_API_GROUPS: [&str; 6] = ["*", "", "apps", "batch", "discovery.k8s.io", "policy"];

/// Returns whether the webhook matches an API group that a drain writes to. Other webhooks cannot
/// delay any pod.
pub(crate) fn affects_drains(webhook: &Webhook) -> bool {
    let mut groups = webhook.rules.iter().flat_map(|rule| &rule.api_groups);
    groups.any(|group| DRAIN_API_GROUPS.contains(&group.as_str()))
}

/// Returns whether an outage of the webhook rejects every pod CREATE or every pod UPDATE in at
/// least one namespace. That requires failing closed, with no object selector and no match
/// conditions. If Namespaces were not read, the namespace selector is assumed to match one.
pub(crate) fn blocks_all_pods(snapshot: &Snapshot, webhook: &Webhook) -> bool {
    fails_closed(webhook)
        && webhook.match_conditions.is_empty()
        && webhook.object_selector.as_ref().is_none_or(is_empty_selector)
        && [Operation::Create, Operation::Update].into_iter().any(|operation| {
            webhook.rules.iter().any(|rule| {
                rule_matches(rule, &any_pod_request(operation), requires_exact_version(webhook))
            })
        })
        && webhook.namespace_selector.as_ref().is_none_or(|selector| {
            snapshot.namespaces.all().map_or(true, |all| {
                all.is_empty()
                    || all.iter().any(|namespace| matches(selector, &namespace_labels(namespace)))
            })
        })
}

/// Builds a request for an unlabelled pod in an arbitrary namespace.
fn any_pod_request(operation: Operation) -> AdmissionRequest<'static> {
    AdmissionRequest {
        operation,
        group: "",
        version: "v1",
        resource: "pods",
        subresource: "",
        namespace: Some("any"),
        labels: const { &StringMap::new() },
    }
}

/// Maximum number of lines that [`affected_requests`] returns.
const MAX_LINES: usize = 8;
/// Maximum number of names listed on one line.
const MAX_NAMES_PER_LINE: usize = 4;

/// Describes the requests that are rejected while the webhooks are down.
///
/// Pods come first because they matter most. Other resources share a line if the same operations
/// are rejected in the same scope. Webhooks that fail open are ignored.
pub(crate) fn affected_requests(snapshot: &Snapshot, webhooks: &[&Webhook]) -> Vec<String> {
    // Keyed by scope description and resource, to merge the operations of all rules and webhooks.
    let mut rejected: BTreeMap<(String, String), BTreeSet<Operation>> = BTreeMap::new();
    for webhook in webhooks.iter().filter(|webhook| fails_closed(webhook)) {
        for rule in &webhook.rules {
            let Some(place) = describe_scope(snapshot, webhook, rule) else { continue };
            let operations = Operation::ALL.iter().filter(|operation| {
                rule.operations.iter().any(|item| item == "*" || item == operation.as_str())
            });
            let operations: BTreeSet<Operation> = operations.copied().collect();
            for group in &rule.api_groups {
                for resource in &rule.resources {
                    rejected
                        .entry((place.clone(), resource_name(group, resource)))
                        .or_default()
                        .extend(&operations);
                }
            }
        }
    }
    let mut lines: BTreeMap<(bool, String, BTreeSet<Operation>), Vec<String>> = BTreeMap::new();
    for ((place, resource), operations) in rejected {
        lines.entry((resource != "pods", place, operations)).or_default().push(resource);
    }
    let mut lines: Vec<String> = lines
        .into_iter()
        .filter(|((_, _, operations), _)| !operations.is_empty())
        .map(|((_, place, operations), resources)| {
            let operations: Vec<String> =
                operations.into_iter().map(|operation| operation.as_str().to_lowercase()).collect();
            format!("{} {}{place}", operations.join(" or "), abbreviated_list(&resources))
        })
        .collect();
    if lines.len() > MAX_LINES {
        let more = lines.len() - (MAX_LINES - 1);
        lines.truncate(MAX_LINES - 1);
        lines.push(format!("and {more} more"));
    }
    lines
}

/// Returns a sentence suffix naming the namespaces in which every new pod is rejected while the
/// webhooks have no ready endpoint. Returns `None` if no pod is rejected, or only some pods are.
pub(crate) fn pod_creation_outage_scope(
    snapshot: &Snapshot,
    webhooks: &[&Webhook],
) -> Option<String> {
    let all = snapshot.namespaces.all().ok()?;
    let unlabelled = StringMap::default();
    let rejected = all.iter().filter(|namespace| {
        let create =
            AdmissionRequest::for_pod(Operation::Create, "", &namespace.metadata.name, &unlabelled);
        webhooks.iter().any(|webhook| {
            fails_closed(webhook)
                && webhook.object_selector.as_ref().is_none_or(is_empty_selector)
                && matches_request(snapshot, webhook, &create) == WebhookMatch::Yes
        })
    });
    let rejected: Vec<&str> = rejected.map(|namespace| namespace.metadata.name.as_str()).collect();
    match rejected.as_slice() {
        [] => None,
        every if every.len() == all.len() => Some(String::new()),
        [only] => Some(format!(" in namespace {only}")),
        several => Some(format!(" in {} namespaces", several.len())),
    }
}

/// Joins the first few names and counts the rest.
fn abbreviated_list<T: AsRef<str>>(names: &[T]) -> String {
    let shown: Vec<&str> = names.iter().take(MAX_NAMES_PER_LINE).map(AsRef::as_ref).collect();
    match names.len() - shown.len() {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}

/// Formats a rule's resource in kubectl notation.
fn resource_name(group: &str, resource: &str) -> String {
    let (plural, subresource) = resource
        .split_once('/')
        .map_or((resource, None), |(plural, subresource)| (plural, Some(subresource)));
    let plural = match (group, plural) {
        ("*", "*") => "every resource".to_owned(),
        ("*", plural) => format!("{plural} of every group"),
        ("", "*") => "every core resource".to_owned(),
        (group, "*") => format!("every resource of {group}"),
        ("", plural) => plural.to_owned(),
        (group, plural) => format!("{plural}.{group}"),
    };
    match subresource {
        None => plural,
        Some("*") => format!("{plural} with its subresources"),
        Some(subresource) => format!("{plural}/{subresource}"),
    }
}

/// Returns a sentence suffix describing the objects and namespaces that a rule applies to, or
/// `None` if it applies to nothing.
///
/// The namespace selector does not apply to cluster-scoped objects, but rules rarely state whether
/// their resources are cluster-scoped.
fn describe_scope(snapshot: &Snapshot, webhook: &Webhook, rule: &WebhookRule) -> Option<String> {
    let scope = rule.scope.as_deref();
    let mut text = String::new();
    if let Some(selector) =
        webhook.object_selector.as_ref().filter(|selector| !is_empty_selector(selector))
    {
        text.push_str(&format!(" that match {}", selector_text(selector)));
    }
    if let Some(selector) = webhook
        .namespace_selector
        .as_ref()
        .filter(|selector| scope != Some("Cluster") && !is_empty_selector(selector))
    {
        match snapshot.namespaces.all() {
            Ok(all) if !all.is_empty() => {
                let (inside, outside): (Vec<_>, Vec<_>) = all
                    .iter()
                    .partition(|namespace| matches(selector, &namespace_labels(namespace)));
                let count = if inside.len() == 1 {
                    "1 namespace".to_owned()
                } else {
                    format!("{} namespaces", inside.len())
                };
                text.push_str(&match (inside.len(), outside.len()) {
                    (0, _) if scope == Some("Namespaced") => return None,
                    (0, _) => " of no namespace".to_owned(),
                    (_, 0) => " in every namespace".to_owned(),
                    (inside_count, outside_count) if inside_count < outside_count => {
                        format!(" in {count} ({})", namespace_list(&inside))
                    }
                    _ => format!(" in {count} (except {})", namespace_list(&outside)),
                });
            }
            _ => text.push_str(&format!(" in namespaces that match {}", selector_text(selector))),
        }
    }
    if !webhook.match_conditions.is_empty() {
        text.push_str(", if its matchConditions hold");
    }
    Some(text)
}

fn namespace_list(namespaces: &[&Namespace]) -> String {
    abbreviated_list(
        &namespaces.iter().map(|namespace| namespace.metadata.name.as_str()).collect::<Vec<_>>(),
    )
}

/// Formats a selector in kubectl notation.
fn selector_text(selector: &LabelSelector) -> String {
    use crate::cluster::objects::SelectorOperator as Operator;
    let equal = selector.match_labels.iter().map(|(key, value)| format!("{key}={value}"));
    let expressions = selector.match_expressions.iter().map(|requirement| {
        let (key, values) = (&requirement.key, abbreviated_list(&requirement.values));
        match requirement.operator {
            Operator::In => format!("{key} in ({values})"),
            Operator::NotIn => format!("{key} notin ({values})"),
            Operator::Exists => key.clone(),
            Operator::DoesNotExist => format!("!{key}"),
            Operator::Gt => format!("{key} > {values}"),
            Operator::Lt => format!("{key} < {values}"),
            Operator::Unknown => format!("an unknown operator on {key}"),
        }
    });
    equal.chain(expressions).collect::<Vec<_>>().join(",")
}

/// The target of a webhook's `clientConfig`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WebhookTarget<'a> {
    /// A Service in the cluster.
    Service {
        namespace: &'a str,
        name: &'a str,
        /// Port; `None` means 443.
        port: Option<i64>,
    },
    /// A URL.
    Url {
        url: &'a str,
        /// Host of the URL, without brackets or port.
        host: String,
    },
    /// Neither a Service nor a valid URL.
    Broken,
}

/// Returns the target that the API server calls. A Service takes precedence over a URL
/// (`k8s.io/apiserver/pkg/util/webhook/client.go`).
pub(crate) fn webhook_target(config: &WebhookClientConfig) -> WebhookTarget<'_> {
    if let Some(service) = &config.service {
        return WebhookTarget::Service {
            namespace: &service.namespace,
            name: &service.name,
            port: service.port,
        };
    }
    let Some(url) = config.url.as_deref() else {
        return WebhookTarget::Broken;
    };
    let host = url
        .parse::<http::Uri>()
        .ok()
        .and_then(|parsed| parsed.host().map(|host| host.trim_matches(['[', ']']).to_owned()));
    match host {
        Some(host) if !host.is_empty() => WebhookTarget::Url { url, host },
        _ => WebhookTarget::Broken,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    const NAMESPACES: &str = "
{apiVersion: v1, kind: Namespace, metadata: {name: default}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: gpustack-system}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-system, labels: {kubernetes.io/metadata.name: kube-system}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: team, labels: {queued: 'yes'}}}
";
    const EXCLUDED: &str = "{matchExpressions: [{key: kubernetes.io/metadata.name, operator: \
        NotIn, values: [kube-system, gpustack-system]}]}";

    fn hook(operations: &str, group: &str, resources: &str, more: &str) -> Webhook {
        serde_saphyr::from_str(&format!(
            "name: h\nrules: [{{operations: [{operations}], apiGroups: ['{group}'], apiVersions: \
                [v1], resources: [{resources}]}}]\n{more}"
        ))
        .unwrap()
    }

    fn request<'a>(
        operation: Operation,
        resource: &'a str,
        subresource: &'a str,
        labels: &'a StringMap,
    ) -> AdmissionRequest<'a> {
        AdmissionRequest {
            operation,
            group: "",
            version: "v1",
            resource,
            subresource,
            namespace: Some("default"),
            labels,
        }
    }

    fn is_called(resources: &str, resource: &str, subresource: &str) -> bool {
        let webhook = hook("CREATE", "", resources, "");
        matches_request(
            &Snapshot::default(),
            &webhook,
            &request(Operation::Create, resource, subresource, &StringMap::new()),
        ) == WebhookMatch::Yes
    }

    #[test]
    fn matches_resources_and_subresources() {
        assert!(is_called("pods", "pods", ""));
        for rule in ["pods", "'*'", "pods/status"] {
            assert!(!is_called(rule, "pods", "eviction"), "{rule}");
        }
        for rule in ["pods/eviction", "'pods/*'", "'*/eviction'", "'*/*'"] {
            assert!(is_called(rule, "pods", "eviction"), "{rule}");
        }
        // As upstream, `pods/*` and `*/*` also match the resource itself.
        assert!(is_called("'pods/*'", "pods", ""));
        assert!(is_called("'*/*'", "pods", ""));
        assert!(!is_called("'*/eviction'", "pods", ""));
    }

    #[test]
    fn matches_operations_groups_and_versions() {
        let labels = StringMap::new();
        let intercepts = |webhook: &Webhook, request: AdmissionRequest<'_>| {
            matches_request(&Snapshot::default(), webhook, &request) == WebhookMatch::Yes
        };
        let create = request(Operation::Create, "pods", "", &labels);
        assert!(!intercepts(&hook("UPDATE", "", "pods", ""), create));
        assert!(intercepts(&hook("'*'", "", "pods", ""), create));
        assert!(!intercepts(&hook("CREATE", "apps", "pods", ""), create));
        assert!(intercepts(&hook("CREATE", "*", "pods", ""), create));
        let newer = AdmissionRequest { version: "v2", ..create };
        assert!(intercepts(&hook("CREATE", "", "pods", ""), newer));
        assert!(!intercepts(&hook("CREATE", "", "pods", "matchPolicy: Exact"), newer));
        let exempt = AdmissionRequest {
            group: "admissionregistration.k8s.io",
            resource: "mutatingwebhookconfigurations",
            namespace: None,
            ..create
        };
        assert!(!intercepts(&hook("CREATE", "*", "'*'", ""), exempt));
    }

    fn matches_with_scope(scope: &str, request: &AdmissionRequest<'_>) -> bool {
        let mut webhook = hook("CREATE", "", "'*'", "");
        webhook.rules[0].scope = Some(scope.to_owned());
        matches_request(&Snapshot::default(), &webhook, request) == WebhookMatch::Yes
    }

    #[test]
    fn matches_scope() {
        let labels = StringMap::new();
        let pod = request(Operation::Create, "pods", "", &labels);
        let node = AdmissionRequest { namespace: None, resource: "nodes", ..pod };
        let namespace =
            AdmissionRequest { namespace: Some("default"), resource: "namespaces", ..pod };
        assert!(
            matches_with_scope("Namespaced", &pod)
                && !matches_with_scope("Namespaced", &node)
                && !matches_with_scope("Namespaced", &namespace)
        );
        assert!(
            !matches_with_scope("Cluster", &pod)
                && matches_with_scope("Cluster", &node)
                && matches_with_scope("Cluster", &namespace)
        );
        assert!(
            matches_with_scope("*", &pod)
                && matches_with_scope("*", &node)
                && !matches_with_scope("Other", &pod)
        );
    }

    #[test]
    fn namespace_selector_matches_by_name_and_labels() {
        let cluster = snapshot(NAMESPACES);
        let webhook = hook("CREATE", "", "pods, nodes", &format!("namespaceSelector: {EXCLUDED}"));
        let labels = StringMap::new();
        let pod = request(Operation::Create, "pods", "", &labels);
        let in_namespace = |namespace| AdmissionRequest { namespace: Some(namespace), ..pod };
        assert_eq!(
            matches_request(&cluster, &webhook, &in_namespace("default")),
            WebhookMatch::Yes
        );
        assert_eq!(
            matches_request(&cluster, &webhook, &in_namespace("gpustack-system")),
            WebhookMatch::No
        );
        assert_eq!(
            matches_request(
                &cluster,
                &webhook,
                &AdmissionRequest { namespace: None, resource: "nodes", ..pod }
            ),
            WebhookMatch::Yes
        );

        // Selectors on the name label work even if Namespaces were not read.
        let unread = snapshot_without(&[Kind::Namespace], "");
        assert_eq!(matches_request(&unread, &webhook, &in_namespace("default")), WebhookMatch::Yes);
        assert_eq!(
            matches_request(&unread, &webhook, &in_namespace("kube-system")),
            WebhookMatch::No
        );

        let by_label =
            hook("CREATE", "", "pods", "namespaceSelector: {matchLabels: {queued: 'yes'}}");
        assert_eq!(matches_request(&cluster, &by_label, &in_namespace("team")), WebhookMatch::Yes);
        assert_eq!(
            matches_request(&cluster, &by_label, &in_namespace("default")),
            WebhookMatch::No
        );
        assert!(matches!(
            matches_request(&unread, &by_label, &in_namespace("team")),
            WebhookMatch::Unknown(_)
        ));
        let uses_labels =
            |webhook: &Webhook| needs_labels(webhook.namespace_selector.as_ref().unwrap());
        assert!(!uses_labels(&webhook) && uses_labels(&by_label));
        assert!(matches!(
            matches_request(&cluster, &by_label, &in_namespace("absent")),
            WebhookMatch::Unknown(_)
        ));

        let node = AdmissionRequest { namespace: None, resource: "nodes", ..pod };
        assert_eq!(
            matches_request(
                &cluster,
                &hook("CREATE", "", "nodes", "namespaceSelector: {matchLabels: {queued: 'yes'}}"),
                &node
            ),
            WebhookMatch::Yes
        );

        let label_first = hook(
            "CREATE",
            "",
            "pods",
            "namespaceSelector: {matchExpressions: [{key: a, operator: Exists}, {key: \
                kubernetes.io/metadata.name, operator: In, values: [team]}]}",
        );
        assert_eq!(
            matches_request(&unread, &label_first, &in_namespace("default")),
            WebhookMatch::No
        );
        let both = hook(
            "CREATE",
            "",
            "pods",
            "namespaceSelector: {matchLabels: {queued: 'yes', kubernetes.io/metadata.name: team}}",
        );
        assert_eq!(matches_request(&unread, &both, &in_namespace("default")), WebhookMatch::No);
        assert!(matches!(
            matches_request(&unread, &both, &in_namespace("team")),
            WebhookMatch::Unknown(_)
        ));
    }

    #[test]
    fn namespace_is_matched_by_the_labels_in_the_request() {
        let cluster = snapshot(NAMESPACES);
        let webhook = hook(
            "CREATE, DELETE",
            "",
            "namespaces",
            "namespaceSelector: {matchLabels: {queued: 'yes'}}",
        );
        let labels = StringMap::from([("queued".to_owned(), "yes".to_owned())]);
        let create = AdmissionRequest {
            namespace: Some("default"),
            ..request(Operation::Create, "namespaces", "", &labels)
        };
        assert_eq!(matches_request(&cluster, &webhook, &create), WebhookMatch::Yes);
        assert_eq!(
            matches_request(
                &cluster,
                &webhook,
                &AdmissionRequest { operation: Operation::Delete, ..create }
            ),
            WebhookMatch::No
        );
    }

    #[test]
    fn matches_object_selectors_and_conditions() {
        let labels = StringMap::from([("kueue.x-k8s.io/queue-name".to_owned(), "q".to_owned())]);
        let queued = hook(
            "CREATE",
            "",
            "pods",
            "objectSelector: {matchExpressions: [{key: kueue.x-k8s.io/queue-name, operator: \
                Exists}]}",
        );
        let none = StringMap::new();
        assert_eq!(
            matches_request(
                &Snapshot::default(),
                &queued,
                &request(Operation::Create, "pods", "", &labels)
            ),
            WebhookMatch::Yes
        );
        assert_eq!(
            matches_request(
                &Snapshot::default(),
                &queued,
                &request(Operation::Create, "pods", "", &none)
            ),
            WebhookMatch::No
        );
        let conditional =
            hook("CREATE", "", "pods", "matchConditions: [{name: queued, expression: 'true'}]");
        match matches_request(
            &Snapshot::default(),
            &conditional,
            &request(Operation::Create, "pods", "", &none),
        ) {
            WebhookMatch::Possibly(why) => assert!(why.contains("queued")),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn detects_webhooks_that_block_all_pods() {
        let cluster = snapshot(NAMESPACES);
        let covers = |more: &str| blocks_all_pods(&cluster, &hook("UPDATE", "", "pods", more));
        assert!(covers(""));
        assert!(covers("failurePolicy: Fail\nobjectSelector: {}"));
        assert!(!covers("failurePolicy: Ignore"));
        assert!(!covers("objectSelector: {matchLabels: {a: b}}"));
        assert!(!covers("matchConditions: [{name: a}]"));
        assert!(covers("namespaceSelector: {matchLabels: {queued: 'yes'}}"));
        assert!(!covers("namespaceSelector: {matchLabels: {queued: 'no'}}"));
        assert!(!blocks_all_pods(&cluster, &hook("DELETE", "", "pods", "")));
        assert!(!blocks_all_pods(&cluster, &hook("CREATE", "", "pods/status", "")));
        assert!(blocks_all_pods(
            &snapshot_without(&[Kind::Namespace], ""),
            &hook("CREATE", "", "pods", "namespaceSelector: {matchLabels: {queued: 'no'}}")
        ));
    }

    #[test]
    fn affected_requests_merge_operations() {
        let cluster = snapshot(NAMESPACES);
        let excluded = format!("namespaceSelector: {EXCLUDED}");
        let hooks = [
            hook("CREATE", "", "pods", &excluded),
            hook("CREATE, UPDATE", "", "pods", &excluded),
            hook("CREATE, UPDATE", "apps", "deployments, statefulsets", &excluded),
            hook("CREATE, UPDATE", "kueue.x-k8s.io", "workloads, workloads/status", ""),
            hook(
                "CREATE",
                "",
                "pods",
                "objectSelector: {matchExpressions: [{key: kueue.x-k8s.io/queue-name, operator: \
                    Exists}]}",
            ),
            hook("CREATE", "", "configmaps", "failurePolicy: Ignore"),
        ];
        let hooks: Vec<&Webhook> = hooks.iter().collect();
        assert_eq!(
            affected_requests(&cluster, &hooks),
            [
                "create or update pods in 2 namespaces (except gpustack-system, kube-system)",
                "create pods that match kueue.x-k8s.io/queue-name",
                "create or update workloads.kueue.x-k8s.io, workloads.kueue.x-k8s.io/status",
                "create or update deployments.apps, statefulsets.apps in 2 namespaces (except \
                    gpustack-system, kube-system)",
            ]
        );
        for unread in [snapshot_without(&[Kind::Namespace], ""), snapshot("")] {
            assert_eq!(
                affected_requests(&unread, &hooks[..1]),
                ["create pods in namespaces that match kubernetes.io/metadata.name notin \
                        (kube-system, gpustack-system)"]
            );
        }
    }

    fn affected_lines(cluster: &Snapshot, more: &str, scope: Option<&str>) -> Vec<String> {
        let mut webhook = hook("CREATE", "g", "things", more);
        webhook.rules[0].scope = scope.map(str::to_owned);
        affected_requests(cluster, &[&webhook])
    }

    #[test]
    fn affected_requests_with_selectors_matching_nothing_or_everything() {
        let cluster = snapshot(NAMESPACES);
        let nothing = "namespaceSelector: {matchLabels: {queued: 'no'}}";
        assert_eq!(affected_lines(&cluster, nothing, None), ["create things.g of no namespace"]);
        assert!(affected_lines(&cluster, nothing, Some("Namespaced")).is_empty());
        assert_eq!(affected_lines(&cluster, nothing, Some("Cluster")), ["create things.g"]);
        assert_eq!(
            affected_lines(
                &cluster,
                "namespaceSelector: {matchExpressions: [{key: queued, operator: NotIn, values: \
                    ['no']}]}",
                None
            ),
            ["create things.g in every namespace"]
        );
        assert_eq!(
            affected_lines(&cluster, "namespaceSelector: {matchLabels: {queued: 'yes'}}", None),
            ["create things.g in 1 namespace (team)"]
        );
        assert_eq!(
            affected_lines(&cluster, "matchConditions: [{name: a}]", None),
            ["create things.g, if its matchConditions hold"]
        );
    }

    #[test]
    fn affected_requests_are_truncated() {
        let hooks: Vec<Webhook> = (0..12)
            .map(|index| {
                hook(
                    "CREATE",
                    "g",
                    "things",
                    &format!("objectSelector: {{matchLabels: {{a: 'v{index}'}}}}"),
                )
            })
            .collect();
        let lines = affected_requests(&Snapshot::default(), &hooks.iter().collect::<Vec<_>>());
        assert_eq!(lines.len(), 8);
        assert_eq!(lines[7], "and 5 more");
        assert_eq!(
            affected_requests(&Snapshot::default(), &hooks[..8].iter().collect::<Vec<_>>())[7],
            "create things.g that match a=v7"
        );
        let wide = hook("'*'", "*", "'*/*'", "");
        assert_eq!(
            affected_requests(&Snapshot::default(), &[&wide]),
            ["create or update or delete or connect every resource with its subresources"]
        );
        let many = hook("DELETE", "g", "a, b, c, d, e, f", "");
        assert_eq!(
            affected_requests(&Snapshot::default(), &[&many]),
            ["delete a.g, b.g, c.g, d.g and 2 more"]
        );
    }

    #[test]
    fn resolves_webhook_targets() {
        let parse = |yaml: &str| serde_saphyr::from_str::<WebhookClientConfig>(yaml).unwrap();
        let config = parse("{service: {namespace: n, name: s}}");
        assert_eq!(
            webhook_target(&config),
            WebhookTarget::Service { namespace: "n", name: "s", port: None }
        );
        let host = |url: &str| match webhook_target(&parse(&format!("{{url: '{url}'}}"))) {
            WebhookTarget::Url { host, .. } => Some(host),
            _ => None,
        };
        assert_eq!(host("https://10.0.0.7:31443/mutate").as_deref(), Some("10.0.0.7"));
        assert_eq!(host("https://[fd00::1]:443/x").as_deref(), Some("fd00::1"));
        assert_eq!(host("not a url"), None);
        assert_eq!(host("https://[]:443/x"), None);
        assert_eq!(webhook_target(&WebhookClientConfig::default()), WebhookTarget::Broken);
    }

    #[test]
    fn unread_configurations_are_reported() {
        let cluster = snapshot_without(
            &[Kind::ValidatingWebhookConfiguration],
            "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, \
                metadata: {name: m}, webhooks: [{name: a}, {name: b}]}",
        );
        let (webhooks, missing) = all_webhooks(&cluster);
        assert_eq!(webhooks.len(), 2);
        assert!(webhooks.iter().all(|configured| configured.mutating));
        assert_eq!(missing.len(), 1);
    }

    #[test]
    fn only_admission_configuration_is_exempt() {
        let none = StringMap::new();
        for (group, resource, called) in [
            ("admissionregistration.k8s.io", "validatingwebhookconfigurations", false),
            ("admissionregistration.k8s.io", "others", true),
            ("example.com", "validatingwebhookconfigurations", true),
        ] {
            let request = AdmissionRequest {
                group,
                namespace: None,
                ..request(Operation::Create, resource, "", &none)
            };
            let result = super::matches_request(
                &Snapshot::default(),
                &hook("'*'", "*", "'*/*'", ""),
                &request,
            );
            assert_eq!(result == WebhookMatch::Yes, called, "{group} {resource}");
        }
    }

    #[test]
    fn reports_the_configuration_kind() {
        let configuration = WebhookConfiguration::default();
        let webhook = Webhook::default();
        let kind = |mutating| {
            ConfiguredWebhook { mutating, configuration: &configuration, webhook: &webhook }
                .configuration_kind()
        };
        assert_eq!(
            (kind(true), kind(false)),
            ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
        );
    }
}
