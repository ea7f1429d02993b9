//! Server-side dry runs. With `dryRun=All`, the API server runs admission but persists nothing
//! (`k8s.io/apiserver/pkg/endpoints/handlers/{create,delete}.go`,
//! `k8s.io/apiserver/pkg/registry/generic/registry/dryrun.go`).

use http::{Method, Request, header, request};
use kube::client::Body;
use serde_json::{Value, json};

use crate::cluster::dry_run_results::Denial;
use crate::cluster::dry_run_results::WebhookCall;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotReadReason, Scope};

use super::ApiReader;
use super::decode::{BufferedJson, MAX_OBJECT_BYTES};
use super::fault::{ErrorResponse, RequestError};
use super::paths::{list_path, percent_encode};

/// The query parameter that prevents the server from persisting a request.
const DRY_RUN_QUERY: &str = "dryRun=All";

/// A write request that always has `dryRun=All`.
#[derive(Clone, Debug)]
pub(crate) struct DryRun {
    method: Method,
    /// Path and query.
    path: String,
    content_type: &'static str,
    body: Value,
}

impl DryRun {
    pub(super) fn new(method: Method, path: &str, body: Value) -> Self {
        let path = format!("{path}?{DRY_RUN_QUERY}");
        Self { method, path, content_type: "application/json", body }
    }

    pub(super) fn patch(path: &str, content_type: &'static str, body: Value) -> Self {
        Self { content_type, ..Self::new(Method::PATCH, path, body) }
    }

    pub(super) fn with_parameter(self, name: &str, value: &str) -> Self {
        Self { path: format!("{}&{name}={}", self.path, percent_encode(value)), ..self }
    }

    /// Builds the eviction request that `kubectl drain` sends.
    pub(crate) fn eviction(namespace: &str, pod: &str) -> Self {
        Self::new(
            Method::POST,
            &format!(
                "{}/{}/eviction",
                Kind::Pod.list_path(Some(&percent_encode(namespace))),
                percent_encode(pod)
            ),
            json!({
                "apiVersion": "policy/v1",
                "kind": "Eviction",
                "metadata": {"name": pod, "namespace": namespace},
                "deleteOptions": {"dryRun": ["All"]},
            }),
        )
    }

    /// Builds the delete request that `kubectl drain --disable-eviction` sends.
    pub(crate) fn deletion(namespace: &str, pod: &str) -> Self {
        Self::new(
            Method::DELETE,
            &format!(
                "{}/{}",
                Kind::Pod.list_path(Some(&percent_encode(namespace))),
                percent_encode(pod)
            ),
            json!({"apiVersion": "v1", "kind": "DeleteOptions", "dryRun": ["All"]}),
        )
    }

    /// Builds a request that creates an object of `apps/v1`.
    pub(crate) fn apps_creation(plural: &str, namespace: &str, object: Value) -> Self {
        Self::new(
            Method::POST,
            &format!("/apis/apps/v1/namespaces/{}/{plural}", percent_encode(namespace)),
            object,
        )
    }

    /// Builds a merge patch. `subresource` is empty, or starts with a slash.
    pub(crate) fn merge_patch(
        kind: Kind,
        namespace: &str,
        name: &str,
        subresource: &str,
        patch: Value,
    ) -> Self {
        let list = kind.list_path(Some(&percent_encode(namespace)));
        Self::patch(
            &format!("{list}/{}{subresource}", percent_encode(name)),
            "application/merge-patch+json",
            patch,
        )
    }

    /// Builds a request that creates a pod.
    pub(crate) fn creation(namespace: &str, pod: Value) -> Self {
        Self::new(Method::POST, &Kind::Pod.list_path(Some(&percent_encode(namespace))), pod)
    }
}

/// A request that the reader can send. No variant modifies the cluster.
#[derive(Clone, Copy)]
pub(super) enum ReadOnlyRequest<'a> {
    /// A GET request for this path and query.
    Get(&'a str),
    DryRun(&'a DryRun),
}

impl ReadOnlyRequest<'_> {
    pub(super) fn path(&self) -> &str {
        match self {
            Self::Get(path) => path,
            Self::DryRun(dry_run) => &dry_run.path,
        }
    }

    pub(super) fn method(&self) -> &str {
        match self {
            Self::Get(_) => Method::GET.as_str(),
            Self::DryRun(dry_run) => dry_run.method.as_str(),
        }
    }

    /// Builds the HTTP request. `headers` adds the caller's headers.
    pub(super) fn http_request(
        &self,
        headers: impl FnOnce(request::Builder) -> request::Builder,
    ) -> Result<Request<Body>, http::Error> {
        match self {
            Self::Get(path) => headers(Request::get(*path)).body(Body::empty()),
            Self::DryRun(dry_run) => {
                headers(Request::builder().method(&dry_run.method).uri(&dry_run.path))
                    .header(header::CONTENT_TYPE, dry_run.content_type)
                    .body(Body::from(dry_run.body.to_string().into_bytes()))
            }
        }
    }
}

/// The result of a dry run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum DryRunOutcome {
    /// The request is admitted, with this response body.
    Admitted(Value),
    /// The request is blocked only temporarily, for example by a PDB or a quota.
    TemporarilyBlocked,
    /// Admission rejects the request.
    Denied(Denial),
    /// The object no longer exists.
    Gone,
    /// RBAC forbids the request in this namespace.
    Forbidden(String),
    /// The dry run could not be performed, for the given reason.
    Skipped(String),
}

impl ApiReader {
    /// Sends a dry run, and retries transient failures.
    pub(super) async fn send_dry_run(&self, dry_run: &DryRun) -> Result<Value, RequestError> {
        let receiver = || BufferedJson::<Value>::with_limit(MAX_OBJECT_BYTES);
        self.send_with_retries(ReadOnlyRequest::DryRun(dry_run), receiver).await
    }

    /// Sends the dry run of a pod's eviction, deletion or creation.
    pub(crate) async fn dry_run(&self, dry_run: &DryRun) -> DryRunOutcome {
        match self.send_dry_run(dry_run).await {
            Ok(stored) => DryRunOutcome::Admitted(stored),
            Err(RequestError::Refused(it)) if it.from_api_server && !it.is_throttling() => {
                classify_refusal(&it)
            }
            Err(fault) => DryRunOutcome::Skipped(match fault.not_read_reason() {
                NotReadReason::Failed(message) => message,
                _ => "the server does not answer".to_owned(),
            }),
        }
    }

    /// Asks whether the user may create pods in a namespace. Unlike an attempt, this leaves no
    /// forbidden request in the audit log.
    pub(crate) async fn may_create_pods(&self, namespace: &str) -> bool {
        self.creates_pods_everywhere.get() == Some(&true)
            || self.may(json!({"verb": "create", "resource": "pods", "namespace": namespace})).await
    }

    pub(crate) async fn may_evict_pods(&self, namespace: &str) -> bool {
        self.may(json!({"verb": "create", "resource": "pods", "subresource": "eviction", "namespace": namespace})).await
    }

    /// Asks for all namespaces at once, so that [`Self::may_create_pods`] usually needs no request.
    pub(crate) async fn prefetch_pod_permission(&self) {
        let is_allowed = self.may(json!({"verb": "create", "resource": "pods"})).await;
        self.creates_pods_everywhere.get_or_init(|| is_allowed);
    }

    pub(super) async fn may(&self, attributes: Value) -> bool {
        let review = json!({"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": {"resourceAttributes": attributes}});
        let request = DryRun::new(
            Method::POST,
            "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
            review,
        );
        self.send_dry_run(&request).await.is_ok_and(|answer| answer["status"]["allowed"] == true)
    }

    /// Fetches an object with all of its fields. Returns `None` if it cannot be read.
    pub(crate) async fn get_full_object(
        &self,
        kind: Kind,
        namespace: &str,
        name: &str,
    ) -> Option<Value> {
        let path = list_path(kind, &Scope::Namespace(namespace.to_owned()), None);
        let named = percent_encode(&format!("metadata.name={name}"));
        let path = format!("{path}&fieldSelector={named}");
        let mut list = self.get_with_retries(&path, BufferedJson::<Value>::default).await.ok()?;
        list["items"].as_array_mut()?.pop()
    }
}

/// Classifies a rejected dry run as temporary, permanent or inconclusive.
///
/// A rejection by a PDB or a quota implies that the rest of admission passed. Evictions run
/// admission before the PDB check (`pkg/registry/core/pod/storage/eviction.go`), and quota is the
/// last admission plugin (`k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go`).
fn classify_refusal(refusal: &ErrorResponse) -> DryRunOutcome {
    let message = refusal.message.as_str();
    // Drop the prefix with the pod's name, which is generated anew for each request.
    let reason = message.split_once(" is forbidden: ").map_or(message, |(_, why)| why).to_owned();
    let several_budgets = message.contains("more than one PodDisruptionBudget");
    match refusal.status.as_u16() {
        404 => DryRunOutcome::Gone,
        409 => DryRunOutcome::TemporarilyBlocked,
        403 if reason.contains(" cannot create resource ")
            || reason.contains(" cannot patch resource ")
            || reason.contains(" cannot delete ") =>
        {
            DryRunOutcome::Forbidden(reason)
        }
        403 if reason.starts_with("exceeded quota: ") => DryRunOutcome::TemporarilyBlocked,
        429 if refusal.blocked_by_pdb => DryRunOutcome::TemporarilyBlocked,
        500 if several_budgets => DryRunOutcome::TemporarilyBlocked,
        // `k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go`
        400 if message.contains("does not support dry run") => DryRunOutcome::Skipped(reason),
        // A timeout or a storage error says nothing about the request.
        500.. if WebhookCall::from_message(message).is_none() => DryRunOutcome::Skipped(reason),
        status => DryRunOutcome::Denied(Denial { status, message: reason }),
    }
}

#[cfg(test)]
mod tests {
    use http::StatusCode;

    use super::*;

    #[test]
    fn every_request_is_a_dry_run() {
        for (dry_run, path) in [
            (DryRun::eviction("app", "web-1"), "/api/v1/namespaces/app/pods/web-1/eviction"),
            (DryRun::deletion("app", "../x?y"), "/api/v1/namespaces/app/pods/..%2Fx%3Fy"),
            (DryRun::creation("app", json!({})), "/api/v1/namespaces/app/pods"),
        ] {
            assert_eq!(dry_run.path, format!("{path}?dryRun=All"));
        }
    }

    fn classify(status: u16, blocked_by_pdb: bool, message: &str) -> DryRunOutcome {
        classify_refusal(&ErrorResponse {
            status: StatusCode::from_u16(status).unwrap(),
            message: message.to_owned(),
            from_api_server: true,
            names_object: false,
            blocked_by_pdb,
            retry_after: None,
            causes: Vec::new(),
        })
    }

    #[test]
    fn refusals_are_classified() {
        let denied = |status, message: &str| {
            DryRunOutcome::Denied(Denial { status, message: message.to_owned() })
        };
        let webhook = "admission webhook \"guard.example\" denied the request: not now";
        for (status, budget, message, expected) in [
            (429, true, "Cannot evict pod as it would violate the pod's disruption budget.", DryRunOutcome::TemporarilyBlocked),
            (429, false, webhook, denied(429, webhook)),
            (500, false, webhook, denied(500, webhook)),
            (500, false, "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.", DryRunOutcome::TemporarilyBlocked),
            (403, false, "pods \"web-x2\" is forbidden: exceeded quota: q, requested: pods=1, used: pods=3, limited: pods=3", DryRunOutcome::TemporarilyBlocked),
            (403, false, "pods \"web-x2\" is forbidden: failed quota: q: must specify cpu for: main", denied(403, "failed quota: q: must specify cpu for: main")),
            (403, false, "pods \"web-1\" is forbidden: User \"jane\" cannot create resource \"pods/eviction\" in API group \"\" in the namespace \"app\"",
                DryRunOutcome::Forbidden("User \"jane\" cannot create resource \"pods/eviction\" in API group \"\" in the namespace \"app\"".to_owned())),
            (400, false, "admission webhook \"old.example\" does not support dry run", DryRunOutcome::Skipped("admission webhook \"old.example\" does not support dry run".to_owned())),
            (404, false, "pods \"web-1\" not found", DryRunOutcome::Gone),
        ] {
            assert_eq!(classify(status, budget, message), expected, "{message}");
        }
    }
}
