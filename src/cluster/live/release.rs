//! Reads the user-supplied values of a Helm release from its release Secret
//! (`helm.sh/helm/v3/pkg/storage/driver/secrets.go`, `util.go`).

use std::collections::HashMap;
use std::io::Read;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use flate2::read::GzDecoder;
use serde::Deserialize;
use serde_json::Value;

use super::ApiReader;
use super::decode::BufferedJson;
use super::fault::RequestError;
use super::paths::percent_encode;
use crate::cluster::connect::ConnectError;
use crate::cluster::snapshot::NotReadReason;
use crate::text::quoted::quote;

/// Maximum size in bytes of a response with one Secret, which etcd limits to 1.5 MB.
const MAX_RESPONSE_BYTES: usize = 4 << 20;

/// Maximum decompressed size of a release in bytes.
const MAX_RELEASE_BYTES: u64 = 64 << 20;

/// An error from reading the values of a release.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ReleaseError {
    /// The server was never reached.
    #[error(transparent)]
    Connect(#[from] ConnectError),
    /// RBAC forbids listing Secrets in this namespace.
    #[error("not allowed to list secrets in namespace {0}, where helm keeps them")]
    Forbidden(String),
    /// The release does not exist, or Helm uses another storage driver.
    #[error("helm keeps no release {release} in the secrets of namespace {namespace}")]
    Missing { release: String, namespace: String },
    /// The request failed for another reason, or the Secret is malformed.
    #[error("{0}")]
    Other(String),
}

#[derive(Deserialize)]
struct Secrets {
    items: Vec<Secret>,
}

#[derive(Deserialize)]
struct Secret {
    #[serde(default)]
    metadata: Labelled,
    #[serde(default)]
    data: Data,
}

#[derive(Default, Deserialize)]
struct Labelled {
    #[serde(default)]
    labels: HashMap<String, String>,
}

impl Secret {
    /// Returns the release revision from Helm's `version` label.
    fn revision(&self) -> u64 {
        self.metadata.labels.get("version").and_then(|text| text.parse().ok()).unwrap_or_default()
    }
}

#[derive(Default, Deserialize)]
struct Data {
    release: Option<String>,
}

/// The fields of a Helm release record that are needed here.
#[derive(Deserialize)]
struct Release {
    /// The user-supplied values, or `null` if there were none.
    #[serde(default)]
    config: Value,
}

impl ApiReader {
    /// Returns the user-supplied values of the deployed revision of a release.
    ///
    /// # Errors
    /// Fails if the release Secret is missing or unreadable.
    pub(crate) async fn release_values(
        &self,
        namespace: &str,
        release: &str,
    ) -> Result<Value, ReleaseError> {
        let selector = percent_encode(&format!("owner=helm,name={release},status=deployed"));
        let path = format!(
            "/api/v1/namespaces/{}/secrets?labelSelector={selector}",
            percent_encode(namespace)
        );
        let secrets: Secrets = match self
            .get_with_retries(&path, || BufferedJson::with_limit(MAX_RESPONSE_BYTES))
            .await
        {
            Ok(secrets) => secrets,
            Err(RequestError::Connect(error)) => return Err(error.into()),
            Err(fault) => {
                return Err(match fault.not_read_reason() {
                    NotReadReason::Forbidden => ReleaseError::Forbidden(namespace.to_owned()),
                    NotReadReason::Failed(message) => ReleaseError::Other(message),
                    reason => ReleaseError::Other(format!("{reason:?}")),
                });
            }
        };
        // An interrupted upgrade can leave several revisions marked as deployed. Helm uses the
        // latest (`pkg/action/upgrade.go`, `pkg/storage/storage.go`).
        let latest = secrets.items.into_iter().max_by_key(Secret::revision);
        let packed = latest.and_then(|secret| secret.data.release);
        let packed = packed.ok_or_else(|| ReleaseError::Missing {
            release: release.to_owned(),
            namespace: namespace.to_owned(),
        })?;
        decode_values(&packed).map_err(|message| ReleaseError::Other(quote(&message)))
    }
}

/// Decodes a release and returns its values. The payload is gzipped JSON, base64-encoded once by
/// Helm and again by the Secret API.
fn decode_values(packed: &str) -> Result<Value, String> {
    let text = BASE64_STANDARD.decode(packed).map_err(|error| error.to_string())?;
    let bytes = BASE64_STANDARD.decode(text).map_err(|error| error.to_string())?;
    let mut json = Vec::new();
    // Very old releases are not compressed.
    if bytes.starts_with(&[0x1f, 0x8b]) {
        let unpacking =
            GzDecoder::new(bytes.as_slice()).take(MAX_RELEASE_BYTES).read_to_end(&mut json);
        unpacking.map_err(|error| error.to_string())?;
    } else {
        json = bytes;
    }
    let release: Release = serde_json::from_slice(&json).map_err(|error| error.to_string())?;
    Ok(release.config)
}
