//! Asks a pod through the API server's proxy (`pkg/registry/core/pod/rest/subresources.go`).

use std::time::Duration;

use http::StatusCode;

use super::ApiReader;
use super::dry_run::ReadOnlyRequest;
use super::paths::percent_encode;

/// SGLang generates a token for each check.
const TIMEOUT: Duration = Duration::from_secs(10);

impl ApiReader {
    /// Sends a GET request to the first port of a pod. Returns `None` without a response.
    pub(crate) async fn ask_pod(
        &self,
        (namespace, name): (&str, &str),
        path: &str,
    ) -> Option<StatusCode> {
        let path = format!(
            "/api/v1/namespaces/{}/pods/{}/proxy{path}",
            percent_encode(namespace),
            percent_encode(name)
        );
        let request = ReadOnlyRequest::Get(&path).http_request(|request| request).ok()?;
        let response = tokio::time::timeout(TIMEOUT, self.connection.client.send(request)).await;
        Some(response.ok()?.ok()?.status())
    }
}
