//! The header that every document starts with.

use serde::Serialize;

pub use crate::cluster::snapshot::Assumed;
use crate::document::provided::Provided;

/// `apiVersion` of every document.
pub const API_VERSION: &str = "gpustack-ha/v1";

/// The cluster that was asked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClusterInfo {
    /// kubeconfig context.
    pub context: Option<String>,
    /// URL of the API server.
    pub server: Option<String>,
    pub server_version: Option<String>,
}

/// The install that was found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InstallInfo {
    /// Helm release.
    pub release: String,
    pub namespace: String,
    /// Version of the chart, as its labels say.
    pub chart_version: Option<String>,
}

/// What every document starts with.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Header {
    pub api_version: &'static str,
    /// Kind of the document.
    pub kind: &'static str,
    pub tool_version: &'static str,
    pub cluster: ClusterInfo,
    /// `live` or `files`.
    pub source: &'static str,
    /// When the objects were read (RFC 3339), by the API server's clock; `null` for files that do
    /// not say.
    pub observed_at: Option<String>,
    /// Install, or `null` where none was found.
    pub install: Option<InstallInfo>,
    /// What the answer supposes, as it was not read.
    pub assumed: Vec<Assumed>,
    /// What an `unknown` comes to if what is missing changes nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provided: Option<Provided>,
}
