//! Applies objects of any kind as server-side dry runs.

use http::{Method, StatusCode};
use serde_json::{Value, json};

use crate::cluster::change_lookups::{NotValidated, ObjectId, ServerAnswer};

use super::ApiReader;
use super::decode::{BufferedJson, MAX_OBJECT_BYTES};
use super::dry_run::DryRun;
use super::fault::RequestError;
use super::paths::percent_encode;
use super::refusal::{self, Refusal};

/// How an object is written.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Write {
    pub verb: WriteVerb,
    pub manager: String,
    /// Whether the server refuses unknown fields, instead of dropping them.
    pub is_strict: bool,
    pub body: Value,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WriteVerb {
    Create,
    Replace,
    MergePatch,
    Apply(Force),
}

/// The conflicts that a server-side apply overrides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Force {
    None,
    /// Conflicts with the manager's own earlier updates.
    OwnFields,
    All,
}

const WHOLE_OBJECTS_PER_PAGE: usize = 100;
const MAX_PAGES: usize = 500;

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

    fn request(&self, Write { verb, manager, is_strict, body }: &Write) -> DryRun {
        let (path, mut body) = (self.path(), body.clone());
        if self.id.namespace.is_empty()
            && let Some(metadata) = body.get_mut("metadata").and_then(Value::as_object_mut)
        {
            metadata.remove("namespace");
        }
        let request = match verb {
            WriteVerb::Create => DryRun::new(Method::POST, &self.collection, body),
            WriteVerb::Replace => DryRun::new(Method::PUT, &path, body),
            WriteVerb::MergePatch => DryRun::patch(&path, "application/merge-patch+json", body),
            WriteVerb::Apply(force) => DryRun::patch(&path, "application/apply-patch+yaml", body)
                .with_parameter("force", &(*force == Force::All).to_string()),
        };
        let validation = if *is_strict { "Strict" } else { "Ignore" };
        request
            .with_parameter("fieldManager", manager)
            .with_parameter("fieldValidation", validation)
    }
}

impl WriteVerb {
    /// Returns the RBAC verbs that the request needs.
    fn permissions(self, exists: bool) -> &'static [&'static str] {
        match self {
            Self::Create => &["create"],
            Self::Replace => &["update"],
            Self::Apply(_) if !exists => &["patch", "create"],
            Self::MergePatch | Self::Apply(_) => &["patch"],
        }
    }
}

impl ApiReader {
    /// Lists the resources of an API version. A version that is not served has none.
    ///
    /// # Errors
    /// Says why the list cannot be read.
    pub(crate) async fn api_resources(
        &self,
        api_version: &str,
    ) -> Result<ApiResources, NotValidated> {
        let path = match api_version.split_once('/') {
            Some((group, it)) => format!("/apis/{}/{}", percent_encode(group), percent_encode(it)),
            None => format!("/api/{}", percent_encode(api_version)),
        };
        match self.get_optional(&path).await? {
            None if api_version == "v1" || api_version == "apps/v1" => {
                Err(NotValidated::NoVerdict("the server has no API discovery".to_owned()))
            }
            list => Ok(ApiResources { list: list.unwrap_or_default(), path }),
        }
    }

    /// Reads a whole object, if it exists.
    ///
    /// # Errors
    /// Says why it cannot be read.
    pub(crate) async fn get_object(
        &self,
        endpoint: &Endpoint,
    ) -> Result<Option<Value>, NotValidated> {
        match endpoint.id.name.is_empty() {
            true => Ok(None),
            false => self.get_optional(&endpoint.path()).await,
        }
    }

    /// Lists whole objects, in one namespace or with one name. Returns `None` if they cannot be read.
    pub(crate) async fn whole_objects(
        &self,
        api_version: &str,
        plural: &str,
        namespace: Option<&str>,
        name: Option<&str>,
    ) -> Option<Vec<Value>> {
        let root = if api_version.contains('/') { "apis" } else { "api" };
        let namespace = namespace.map(|name| format!("/namespaces/{}", percent_encode(name)));
        let query = match name {
            Some(name) => format!("fieldSelector=metadata.name%3D{}", percent_encode(name)),
            None => format!("limit={WHOLE_OBJECTS_PER_PAGE}"),
        };
        let first =
            format!("/{root}/{api_version}{}/{plural}?{query}", namespace.unwrap_or_default());

        let (mut path, mut objects) = (first.clone(), Vec::new());
        for _ in 0..MAX_PAGES {
            let mut page = self.get_optional(&path).await.ok()??;
            objects.append(page.get_mut("items")?.as_array_mut()?);
            match page["metadata"]["continue"].as_str() {
                None | Some("") => return Some(objects),
                Some(token) => path = format!("{first}&continue={}", percent_encode(token)),
            }
        }
        None
    }

    async fn get_optional(&self, path: &str) -> Result<Option<Value>, NotValidated> {
        match self.get_with_retries(path, || BufferedJson::with_limit(MAX_OBJECT_BYTES)).await {
            Ok(value) => Ok(Some(value)),
            Err(fault) if fault.response_with_status(StatusCode::NOT_FOUND).is_some() => Ok(None),
            Err(fault) if fault.response_with_status(StatusCode::FORBIDDEN).is_some() => {
                Err(NotValidated::Forbidden)
            }
            Err(fault) => Err(no_verdict(&fault)),
        }
    }

    /// Writes an object in a dry run. `live` is the object as it is now.
    pub(crate) async fn dry_run_write(
        &self,
        endpoint: &Endpoint,
        live: Option<&Value>,
        mut write: Write,
    ) -> ServerAnswer {
        loop {
            let response = match self.send_dry_run(&endpoint.request(&write)).await {
                Ok(object) => return ServerAnswer::Stored { live: live.cloned(), object },
                Err(RequestError::Refused(response)) if response.from_api_server => response,
                Err(fault) => return ServerAnswer::NotValidated(no_verdict(&fault)),
            };
            // Admission answers 403, too.
            if response.status == StatusCode::FORBIDDEN {
                for verb in write.verb.permissions(live.is_some()) {
                    if !self.is_allowed(endpoint, verb).await {
                        return ServerAnswer::NotValidated(NotValidated::Forbidden);
                    }
                }
            }
            let transfers = write.verb == WriteVerb::Apply(Force::OwnFields);
            let transferred = transfers.then_some(write.manager.as_str());
            return match refusal::classify(&endpoint.id, &response, transferred) {
                Refusal::Rejected(rejection) => ServerAnswer::Rejected(rejection),
                Refusal::TransferredConflict => {
                    write.verb = WriteVerb::Apply(Force::All);
                    continue;
                }
                Refusal::NotFound => ServerAnswer::NotValidated(NotValidated::NotFound),
                Refusal::NoVerdict => {
                    ServerAnswer::NotValidated(no_verdict(&RequestError::Refused(response)))
                }
            };
        }
    }

    async fn is_allowed(&self, Endpoint { id, plural, .. }: &Endpoint, verb: &str) -> bool {
        let name = if verb == "create" { "" } else { &id.name };
        self.may(json!({"group": id.group, "resource": plural, "namespace": id.namespace, "name": name, "verb": verb})).await
    }
}

/// Says why the server gave no verdict. Its own message may quote the object.
fn no_verdict(fault: &RequestError) -> NotValidated {
    NotValidated::NoVerdict(match fault {
        RequestError::Refused(refusal) => format!("the server answers {}", refusal.status),
        _ => "the server does not answer".to_owned(),
    })
}
