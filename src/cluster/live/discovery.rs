//! Asks the API server for its version, and whether it serves a kind.

use serde::Deserialize;

use super::ApiReader;
use super::decode::BufferedJson;
use super::fault::{ErrorResponse, RequestError};
use super::paths::percent_encode;
use crate::cluster::connect::{ConnectError, Unreachable};
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotReadReason, ServerVersion};
use crate::text::quoted::quote;

/// API groups that every cluster serves. A 404 for one of them did not come from an API server.
const REQUIRED_GROUPS: [&str; 3] = ["", "apps", "batch"];

impl ApiReader {
    /// Returns the server version, or `None` if access to `/version` is denied.
    ///
    /// # Errors
    /// Fails if the server is unreachable or rejects the credentials.
    pub(crate) async fn version(&self) -> Result<Option<ServerVersion>, ConnectError> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Version {
            git_version: String,
        }
        match self.get_with_retries("/version", BufferedJson::<Version>::default).await {
            Ok(version) => Ok(Some(ServerVersion { git_version: quote(&version.git_version) })),
            Err(RequestError::Refused(refusal)) if refusal.is_throttling() => {
                Err(ConnectError::Unreachable {
                    server: self.connection.server.clone(),
                    how: Unreachable::Throttled,
                    message: format!("the server answers {}: {}", refusal.status, refusal.message),
                })
            }
            Err(RequestError::Refused(refusal)) if refusal.status.is_client_error() => Ok(None),
            Err(RequestError::Connect(ConnectError::Impersonation { .. })) => Ok(None),
            Err(RequestError::Connect(error)) => Err(error),
            Err(RequestError::Timeout(limit)) => Err(self.connection.timeout_error(limit)),
            Err(RequestError::Malformed(message)) => {
                Err(ConnectError::NotKubernetes { server: self.connection.server.clone(), message })
            }
            Err(fault @ (RequestError::Truncated(_) | RequestError::Refused(_))) => {
                Err(ConnectError::Unreachable {
                    server: self.connection.server.clone(),
                    how: Unreachable::Other,
                    message: match fault.not_read_reason() {
                        NotReadReason::Failed(message) => message,
                        _ => String::new(),
                    },
                })
            }
        }
    }

    /// Checks through API discovery that a 404 means "this cluster has no such objects".
    ///
    /// That holds only if discovery succeeds and no version of the group serves the kind. For
    /// example, servers before 1.30 have no admission policies in
    /// `admissionregistration.k8s.io/v1`. But a server with only `policy/v1beta1` may well have
    /// PDBs, so that is an error.
    pub(super) async fn confirm_not_served(
        &self,
        kind: Kind,
        refusal: &ErrorResponse,
    ) -> Result<(), String> {
        #[derive(Deserialize)]
        struct Groups {
            kind: String,
            groups: Vec<Group>,
        }
        #[derive(Deserialize)]
        struct Group {
            name: String,
            versions: Vec<Version>,
        }
        #[derive(Deserialize)]
        struct Version {
            version: String,
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Resources {
            kind: String,
            group_version: String,
            resources: Vec<Resource>,
        }
        #[derive(Deserialize)]
        struct Resource {
            name: String,
        }
        let info = kind.info();
        let failed = || format!("the server answers 404: {}", refusal.message);
        if REQUIRED_GROUPS.contains(&info.group) {
            return Err(failed());
        }
        let list_resources = async |version: &str| {
            let path = format!("/apis/{}/{}", info.group, percent_encode(version));
            let response = self.get_with_retries(&path, BufferedJson::<Resources>::default).await;
            let response = response.ok().filter(|response| {
                response.kind == "APIResourceList"
                    && response.group_version == format!("{}/{version}", info.group)
            });
            response.map(|response| response.resources)
        };
        // Most groups have only the version that was asked for, so this saves a round trip.
        let (groups, mut own_resources) = tokio::join!(
            self.get_with_retries("/apis", BufferedJson::<Groups>::default),
            list_resources(info.version)
        );
        let groups = groups.ok().filter(|response| response.kind == "APIGroupList");
        let group =
            groups.ok_or_else(failed)?.groups.into_iter().find(|group| group.name == info.group);
        for Version { version } in group.into_iter().flat_map(|group| group.versions) {
            let group_version = format!("{}/{version}", info.group);
            let resources = if version == info.version {
                own_resources.take()
            } else {
                list_resources(&version).await
            };
            let resources = resources.ok_or_else(failed)?;
            let may_serve = resources.is_empty()
                || resources.iter().any(|resource| resource.name == info.plural);
            if may_serve && version == info.version {
                return Err(failed());
            }
            if may_serve {
                let version = quote(&group_version);
                return Err(format!(
                    "the server has {} in {version}, not in {}",
                    info.plural,
                    kind.api_version()
                ));
            }
        }
        Ok(())
    }
}
