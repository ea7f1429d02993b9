//! Sends one request with a timeout, and classifies its response.

use std::pin::pin;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use http::{HeaderMap, StatusCode, header};
use http_body_util::BodyExt;
use hyper_util::client::legacy::connect::capture_connection;
use jiff::Timestamp;
use kube::client::Body;
use serde::Deserialize;

use super::binary::{self, MEDIA_TYPE};
use super::decode::{BodyReceiver, MAX_DOCUMENT_BYTES};
use super::dry_run::ReadOnlyRequest;
use super::fault::{ErrorResponse, RequestError, StatusCause};
use super::{ApiReader, RequestStats};
use crate::cluster::connect::ConnectError;
use crate::cluster::protobuf::fields::STATUS;
use crate::text::quoted::quote;

impl ApiReader {
    /// Sends a GET request, and retries transient failures.
    pub(super) async fn get_with_retries<R: BodyReceiver>(
        &self,
        path: &str,
        receiver: impl Fn() -> R,
    ) -> Result<R::Output, RequestError> {
        self.send_with_retries(ReadOnlyRequest::Get(path), receiver).await
    }

    /// Sends one request and reads the whole response, within the request timeout.
    pub(super) async fn send<R: BodyReceiver>(
        &self,
        outgoing: ReadOnlyRequest<'_>,
        receiver: R,
    ) -> Result<R::Output, RequestError> {
        let started = Instant::now();
        let mut seen = (None, 0);
        let path = outgoing.path();
        let exchange = self.exchange(outgoing, receiver, &mut seen);
        let result = match self.connection.timeout {
            Some(limit) => tokio::time::timeout(limit, exchange)
                .await
                .unwrap_or(Err(RequestError::Timeout(limit))),
            None => exchange.await,
        };
        let (status, bytes) = seen;
        let (requests, time) = (1, started.elapsed());
        self.record_stats(path, &RequestStats { requests, bytes, time, ..RequestStats::default() });
        if self.verbosity > 0 {
            let status = status
                .map_or_else(|| "no answer".to_owned(), |status: StatusCode| status.to_string());
            let milliseconds = time.as_millis();
            crate::tell!(
                "{} {}{path} {status}, {bytes} bytes in {milliseconds} ms",
                outgoing.method(),
                self.connection.server
            );
        }
        result
    }

    /// Sends a request and streams its body to `receiver`. Records the status and the number of
    /// bytes in `seen`, so that the caller still has them after a timeout.
    async fn exchange<R: BodyReceiver>(
        &self,
        outgoing: ReadOnlyRequest<'_>,
        mut receiver: R,
        seen: &mut (Option<StatusCode>, u64),
    ) -> Result<R::Output, RequestError> {
        let agent = concat!("kubectl-gpustack_ha/", env!("CARGO_PKG_VERSION"));
        let mut request = outgoing
            .http_request(|request| {
                request
                    .header(header::ACCEPT, receiver.accept_header())
                    .header(header::USER_AGENT, agent)
            })
            .map_err(|error| {
                RequestError::Malformed(format!("cannot ask for {}: {error}", outgoing.path()))
            })?;
        let connection = capture_connection(&mut request);
        let mut sending = pin!(self.connection.client.send(request));
        let response = tokio::select! {
            response = &mut sending => response,
            () = self.connection.slots.adapt_to(connection) => sending.await,
        };
        let response = response
            .map_err(|error| RequestError::Connect(self.connection.transport_error(&error)))?;
        let status = response.status();
        seen.0 = Some(status);
        if let Some(date) = http_date(response.headers()) {
            self.server_time.get_or_init(|| (date, Timestamp::now()));
        }
        let (head, mut body) = response.into_parts();
        if !status.is_success() {
            return Err(self
                .error_from_response(status, &head.headers, &mut body, &mut seen.1)
                .await);
        }
        if !["application/json", MEDIA_TYPE].contains(&media_type(&head.headers).as_str()) {
            let content_type = head.headers.get(header::CONTENT_TYPE).map_or_else(
                || "no content type".into(),
                |value| String::from_utf8_lossy(value.as_bytes()),
            );
            let message = format!("it answers {} instead of JSON", quote(&content_type));
            return Err(self.not_an_api_server(message));
        }
        self.server_reached.store(true, Ordering::Relaxed);
        while let Some(frame) = body.frame().await {
            let frame = frame.map_err(|error| RequestError::Truncated(root_cause(&error)))?;
            if let Ok(data) = frame.into_data() {
                seen.1 += data.len() as u64;
                receiver.push_chunk(&data).map_err(RequestError::Malformed)?;
            }
        }
        receiver.finish()
    }

    /// Converts a non-2xx response into a [`RequestError`].
    async fn error_from_response(
        &self,
        status: StatusCode,
        headers: &HeaderMap,
        body: &mut Body,
        bytes: &mut u64,
    ) -> RequestError {
        #[derive(Deserialize)]
        struct Status {
            #[serde(default)]
            kind: String,
            message: Option<String>,
            details: Option<Details>,
        }
        #[derive(Deserialize)]
        struct Details {
            name: Option<String>,
            #[serde(default)]
            causes: Vec<StatusCause>,
        }
        let mut text = Vec::new();
        while let Some(Ok(frame)) = body.frame().await {
            if let Ok(data) = frame.into_data() {
                *bytes += data.len() as u64;
                text.extend_from_slice(&data);
            }
            if text.len() > MAX_DOCUMENT_BYTES {
                break;
            }
        }
        // Pod requests accept protobuf, so their errors may be protobuf too.
        let from_api_server = match binary::decode_object::<Status>(&STATUS, &text) {
            Some((kind, parsed)) => Some(Status { kind, ..parsed }),
            None => serde_json::from_slice::<Status>(&text).ok(),
        };
        let from_api_server = from_api_server.filter(|parsed| parsed.kind == "Status");
        let names_object = from_api_server
            .as_ref()
            .and_then(|parsed| parsed.details.as_ref()?.name.as_ref())
            .is_some_and(|name| !name.is_empty());
        // `k8s.io/api/policy/v1/types.go`, DisruptionBudgetCause
        let blocked_by_pdb = from_api_server
            .iter()
            .filter_map(|parsed| parsed.details.as_ref())
            .flat_map(|details| &details.causes)
            .any(|cause| cause.reason == "DisruptionBudget");
        let message = match &from_api_server {
            Some(Status { message: Some(message), .. }) => quote(message),
            _ if text.is_empty() => "nothing more".to_owned(),
            _ => quote(&String::from_utf8_lossy(&text)),
        };
        let server = || self.connection.server.clone();
        if status == StatusCode::UNAUTHORIZED {
            return RequestError::Connect(ConnectError::Unauthorized {
                server: server(),
                credential: self.connection.credential.clone(),
                message,
            });
        }
        if status == StatusCode::FORBIDDEN
            && from_api_server.is_some()
            && message.contains("cannot impersonate")
        {
            return RequestError::Connect(ConnectError::Impersonation {
                server: server(),
                message,
            });
        }
        if status.is_redirection()
            && let Some(location) = headers.get(header::LOCATION)
        {
            // The query of a login page may hold a secret.
            let location = String::from_utf8_lossy(location.as_bytes());
            let target = quote(location.split('?').next().unwrap_or_default());
            return self.not_an_api_server(format!("it redirects to {target} ({status})"));
        }
        if status.is_redirection() || message.contains("HTTP request to an HTTPS server") {
            return self.not_an_api_server(format!("it answers {status}: {message}"));
        }
        if from_api_server.is_some() {
            self.server_reached.store(true, Ordering::Relaxed);
        }
        let retry_after = headers
            .get(header::RETRY_AFTER)
            .and_then(|value| value.to_str().ok()?.trim().parse().ok())
            .map(Duration::from_secs);
        let details = from_api_server.map(|it| it.details);
        let from_api_server = details.is_some();
        RequestError::Refused(ErrorResponse {
            status,
            message,
            from_api_server,
            names_object,
            blocked_by_pdb,
            retry_after,
            causes: details.flatten().map(|it| it.causes).unwrap_or_default(),
        })
    }

    /// Returns the error for a response that is not from an API server. It is fatal before the
    /// first valid response, and fails only the current list afterwards.
    fn not_an_api_server(&self, message: String) -> RequestError {
        if self.server_reached() {
            RequestError::Malformed(message)
        } else {
            RequestError::Connect(ConnectError::NotKubernetes {
                server: self.connection.server.clone(),
                message,
            })
        }
    }
}

/// Returns the `Content-Type` in lowercase, without parameters.
fn media_type(headers: &HeaderMap) -> String {
    let media =
        headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    media.split(';').next().unwrap_or_default().trim().to_ascii_lowercase()
}

fn http_date(headers: &HeaderMap) -> Option<Timestamp> {
    let text = headers.get(header::DATE)?.to_str().ok()?;
    jiff::fmt::rfc2822::parse(text).ok().map(|zoned| zoned.timestamp())
}

/// Returns the sanitized message of the innermost error.
fn root_cause(error: &(dyn std::error::Error + 'static)) -> String {
    let last = std::iter::successors(Some(error), |error: &&(dyn std::error::Error + 'static)| {
        (*error).source()
    })
    .last();
    quote(&last.map(ToString::to_string).unwrap_or_default())
}
