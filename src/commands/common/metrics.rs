//! `--metrics-to`: delivers metrics to a file or a Pushgateway, without needing other tools in the
//! container.

use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

use bytes::Bytes;
use http::{Method, Request, Uri, header};
use http_body_util::{BodyExt, Full};
use hyper_util::client::legacy::Client;
use hyper_util::rt::TokioExecutor;
use tempfile::NamedTempFile;
use tokio::time::timeout;

use crate::render::page::Report;
use crate::render::prometheus;
use crate::text::escape;

use crate::commands::common::failure::Failure;

/// Timeout for a Pushgateway request.
const PUSH_TIMEOUT: Duration = Duration::from_secs(30);

/// Maximum number of characters of a Pushgateway error response to show.
const MAX_ERROR_CHARS: usize = 300;

/// Writes a document's metrics to a file or a Pushgateway, replacing the previous ones.
///
/// # Errors
/// Fails if the document has no metrics or delivery fails.
pub(crate) async fn deliver(
    document: &impl Report,
    command: &str,
    target: &str,
) -> Result<(), Failure> {
    let Some(metrics) = document.metrics() else { return Err(no_metrics_error()) };
    let mut text = Vec::new();
    let failed = |error: String| {
        let target = escape(target, false);
        Failure::unreadable(format!("cannot deliver the metrics to {target}: {error}"), None)
    };
    prometheus::write(&metrics, &mut text).map_err(|error| failed(error.to_string()))?;
    match target.split_once("://") {
        Some(("http", _)) => push_to_gateway(command, target, text).await.map_err(failed),
        Some(_) => Err(Failure::usage(
            "metrics are written to a file, or pushed to an http:// address",
            None,
        )),
        None => replace_file(Path::new(target), &text).map_err(|error| failed(error.to_string())),
    }
}

/// Builds the error for a command that has no metrics.
pub(crate) fn no_metrics_error() -> Failure {
    let hint = "ask `audit`, `drain-preflight --each`, `verify` or `stuck`".to_owned();
    Failure::usage("there are no metrics of this", Some(hint))
}

/// Replaces a file atomically. The file is world-readable because node-exporter runs as another
/// user.
fn replace_file(path: &Path, text: &[u8]) -> io::Result<()> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
    let mut file = NamedTempFile::new_in(folder.unwrap_or(Path::new(".")))?;
    file.write_all(text)?;
    #[cfg(unix)]
    file.as_file().set_permissions(std::os::unix::fs::PermissionsExt::from_mode(0o644))?;
    file.persist(path).map(drop).map_err(io::Error::from)
}

/// Replaces the metrics of a Pushgateway group (`prometheus/pushgateway`, `README.md`, PUT).
async fn push_to_gateway(command: &str, target: &str, text: Vec<u8>) -> Result<(), String> {
    let address: Uri = target.parse().map_err(|error| format!("{error}"))?;
    let address = match address.path() {
        "" | "/" => format!("{}/metrics/job/gpustack-ha-{command}", target.trim_end_matches('/')),
        _ => target.to_owned(),
    };
    let request = Request::builder()
        .method(Method::PUT)
        .uri(address)
        .header(header::CONTENT_TYPE, "text/plain; version=0.0.4")
        .body(Full::new(Bytes::from(text)))
        .map_err(|error| error.to_string())?;
    let client = Client::builder(TokioExecutor::new()).build_http::<Full<Bytes>>();
    let exchange = async {
        let response = client.request(request).await.map_err(|error| {
            std::error::Error::source(&error).map_or(error.to_string(), ToString::to_string)
        })?;
        if response.status().is_success() {
            return Ok(());
        }
        let status = response.status();
        let body = response.into_body().collect().await.map_err(|error| error.to_string())?;
        let excerpt = String::from_utf8_lossy(&body.to_bytes())
            .chars()
            .take(MAX_ERROR_CHARS)
            .collect::<String>();
        Err(format!("{status}: {}", escape(excerpt.trim(), false)))
    };
    timeout(PUSH_TIMEOUT, exchange).await.unwrap_or_else(|_| Err("no answer in time".to_owned()))
}
