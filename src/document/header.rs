//! The header that every document starts with.

use serde::Serialize;

pub use crate::cluster::snapshot::{Assumption, AssumptionBasis};
use crate::document::conditional::ConditionalResult;

/// `apiVersion` of every document.
pub const API_VERSION: &str = "gpustack-ha/v1";

/// The cluster that was read. A field is `null` if the input does not provide it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "cluster"))]
#[serde(rename_all = "camelCase")]
pub struct ClusterInfo {
    /// The kubeconfig context.
    pub context: Option<String>,
    /// URL of the API server.
    pub server: Option<String>,
    /// Version of the API server, such as `v1.36.3`.
    pub server_version: Option<String>,
}

/// A GPUStack installation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "install"))]
#[serde(rename_all = "camelCase")]
pub struct InstallInfo {
    /// Name of the Helm release.
    pub release: String,
    /// Namespace of the release.
    pub namespace: String,
    /// Version of the chart; `null` if the labels do not give it.
    pub chart_version: Option<String>,
}

/// The fields that all documents about a cluster share.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Header {
    /// Version of the document format.
    pub api_version: &'static str,
    /// Kind of the document.
    pub kind: &'static str,
    /// Version of the tool that wrote the document.
    pub tool_version: &'static str,
    /// The cluster that the objects came from.
    pub cluster: ClusterInfo,
    /// `live`: read from an API server. `files`: read from files.
    #[cfg_attr(test, schemars(extend("enum" = ["live", "files"])))]
    pub source: &'static str,
    /// When the objects were read (RFC 3339), by the API server's clock; `null` for files without a
    /// capture time.
    #[cfg_attr(test, schemars(extend("format" = "date-time")))]
    pub observed_at: Option<String>,
    /// The GPUStack installation; `null` if none was found.
    pub install: Option<InstallInfo>,
    /// Assumptions made about data that was not read.
    pub assumed: Vec<Assumption>,
    /// The present faults that matter to the answer, but that its verdict does not grade, such as an
    /// outage of DNS, of GPUStack's components or of a webhook on pods. Absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub broken_now: Vec<String>,
    /// The other nodes that are NotReady, as a clause, unless `broken_now` names them.
    #[serde(skip)]
    pub other_dead_nodes: Option<String>,
    /// For a prediction: the workloads, as `namespace/name`, that wait for a starting pod on its
    /// nodes. Absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub still_starting: Vec<String>,
    /// The result if the missing information changes nothing; only for an `unknown` verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provided: Option<ConditionalResult>,
}
