//! Applies objects of any kind as server-side dry runs.

use http::{Method, StatusCode};
use serde_json::{Value, json};

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause, ServerAnswer};
use crate::cluster::connect::sanitize;

use super::ApiReader;
use super::decode::BufferedJson;
use super::dry_run::DryRun;
use super::fault::{ErrorResponse, RequestError, StatusCause};
use super::paths::percent_encode;

/// How an object is written.
#[derive(Debug)]
pub(crate) struct Write {
    pub verb: WriteVerb,
    pub manager: String,
    pub body: Value,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WriteVerb {
    Create,
    Replace,
    MergePatch,
    Apply { force: bool },
}

/// The resources of one API version, as discovery lists them.
#[derive(Debug)]
pub(crate) struct ApiResources {
    path: String,
    list: Value,
}

/// The place of one object in the API.
#[derive(Debug)]
pub(crate) struct Endpoint {
    id: ObjectId,
    plural: String,
    collection: String,
}

impl ApiResources {
    /// Returns the endpoint of an object, or `None` if this version does not serve its kind.
    pub(crate) fn endpoint(&self, object: &Value) -> Option<Endpoint> {
        let mut id = ObjectId::of(object);
        let resource = self.list["resources"].as_array()?.iter().find(|it| {
            it["kind"] == id.kind && it["name"].as_str().is_some_and(|name| !name.contains('/'))
        })?;
        let (plural, mut path) = (percent_encode(resource["name"].as_str()?), self.path.clone());
        match resource["namespaced"] == true {
            true => path = format!("{path}/namespaces/{}", percent_encode(&id.namespace)),
            false => id.namespace.clear(),
        }
        Some(Endpoint { id, collection: format!("{path}/{plural}"), plural })
    }
}

impl Endpoint {
    fn path(&self) -> String {
        format!("{}/{}", self.collection, percent_encode(&self.id.name))
    }
}

impl ApiReader {
    /// Lists the resources of an API version. A version that is not served has none.
    ///
    /// # Errors
    /// Says why the list cannot be read.
    pub(crate) async fn api_resources(&self, api_version: &str) -> Result<ApiResources, String> {
        let path = match api_version.split_once('/') {
            Some((group, it)) => format!("/apis/{}/{}", percent_encode(group), percent_encode(it)),
            None => format!("/api/{}", percent_encode(api_version)),
        };
        match self.get_optional(&path).await? {
            None if api_version == "v1" || api_version == "apps/v1" => {
                Err("the server has no API discovery".to_owned())
            }
            list => Ok(ApiResources { list: list.unwrap_or_default(), path }),
        }
    }

    /// Reads a whole object, if it exists.
    ///
    /// # Errors
    /// Says why it cannot be read.
    pub(crate) async fn get_object(&self, endpoint: &Endpoint) -> Result<Option<Value>, String> {
        match endpoint.id.name.is_empty() {
            true => Ok(None),
            false => self.get_optional(&endpoint.path()).await,
        }
    }

    async fn get_optional(&self, path: &str) -> Result<Option<Value>, String> {
        match self.get_with_retries(path, BufferedJson::<Value>::default).await {
            Ok(value) => Ok(Some(value)),
            Err(fault) if fault.response_with_status(StatusCode::NOT_FOUND).is_some() => Ok(None),
            Err(fault) => Err(describe_failure(&fault)),
        }
    }

    /// Writes an object in a dry run. `live` is the object as it is now.
    pub(crate) async fn dry_run_write(
        &self,
        endpoint: &Endpoint,
        live: Option<Value>,
        Write { verb, manager, mut body }: Write,
    ) -> ServerAnswer {
        if endpoint.id.namespace.is_empty() {
            json_patch::merge(&mut body, &json!({"metadata": {"namespace": null}}));
        }
        let path = endpoint.path();
        let (request, rbac_verb) = match verb {
            WriteVerb::Create => (DryRun::new(Method::POST, &endpoint.collection, body), "create"),
            WriteVerb::Replace => (DryRun::new(Method::PUT, &path, body), "update"),
            WriteVerb::MergePatch => {
                (DryRun::patch(&path, "application/merge-patch+json", body), "patch")
            }
            WriteVerb::Apply { force } => {
                let request = DryRun::patch(&path, "application/apply-patch+yaml", body);
                (request.with_parameter("force", &force.to_string()), "patch")
            }
        };
        let refusal =
            match self.send_dry_run(&request.with_parameter("fieldManager", &manager)).await {
                Ok(object) => return ServerAnswer::Stored { live, object },
                Err(RequestError::Refused(refusal)) if refusal.from_api_server => refusal,
                Err(fault) => return ServerAnswer::NotValidated(describe_failure(&fault)),
            };
        // Admission answers 403, too.
        let is_forbidden =
            refusal.status == StatusCode::FORBIDDEN && !self.is_allowed(endpoint, rbac_verb).await;
        match rejection(&endpoint.id, &refusal).filter(|_| !is_forbidden) {
            Some(rejection) => ServerAnswer::Rejected(rejection),
            None => ServerAnswer::NotValidated(describe_failure(&RequestError::Refused(refusal))),
        }
    }

    async fn is_allowed(&self, Endpoint { id, plural, .. }: &Endpoint, verb: &str) -> bool {
        let name = if verb == "create" { "" } else { &id.name };
        let review = json!({
            "apiVersion": "authorization.k8s.io/v1",
            "kind": "SelfSubjectAccessReview",
            "spec": {"resourceAttributes": {
                "group": id.group, "resource": plural, "namespace": id.namespace, "name": name, "verb": verb,
            }},
        });
        let path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
        let answer = self.send_dry_run(&DryRun::new(Method::POST, path, review)).await;
        answer.is_ok_and(|it| it["status"]["allowed"] == true)
    }
}

/// Says why the server gave no verdict. Its own message may quote the object.
fn describe_failure(fault: &RequestError) -> String {
    match fault {
        RequestError::Refused(refusal) => match refusal.status {
            StatusCode::FORBIDDEN => "you lack the permission for a dry run".to_owned(),
            StatusCode::NOT_FOUND => "the namespace does not exist yet".to_owned(),
            status => format!("the server answers {status}"),
        },
        _ => "the server does not answer".to_owned(),
    }
}

/// Returns the rejection that a response means, or `None` if it is no verdict on the object.
fn rejection(ObjectId { kind, name, .. }: &ObjectId, refusal: &ErrorResponse) -> Option<Rejection> {
    let first = refusal.causes.iter().find(|it| !it.field.is_empty());
    let (cause, why) = match (refusal.status.as_u16(), first) {
        (409, Some(it)) if it.reason == "FieldManagerConflict" => {
            let field = it.field.trim_start_matches('.');
            (RejectionCause::Conflict, format!("has a {} in {field}", it.message))
        }
        (422, Some(it)) => {
            let why = format!("is invalid: {}: {}", it.field, without_value(it));
            (RejectionCause::of_field(kind, &it.field), why)
        }
        // `k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go`
        (400, _) if refusal.message.contains("does not support dry run") => return None,
        (400 | 403 | 422, _) => (RejectionCause::Denied, format!("is denied: {}", refusal.message)),
        _ => return None,
    };
    Some(Rejection { why: sanitize(&format!("{kind} {name} {why}")), cause })
}

/// Returns the reason of a field error, whose message has the form `TYPE: VALUE: DETAIL`
/// (`k8s.io/apimachinery/pkg/util/validation/field/errors.go`).
fn without_value(cause: &StatusCause) -> &str {
    let message = cause.message.as_str();
    match cause.reason.as_str() {
        "FieldValueForbidden" | "FieldValueRequired" => message.lines().next(),
        "FieldValueInvalid" | "FieldValueTypeInvalid" => message.rsplit(": ").next(),
        _ => message.split(':').next(),
    }
    .unwrap_or_default()
}
